# Findings from the rows of "ziti edge policy-advisor". See members.yaml.
version: 1

diagnoses:
  - id: policies-grant-no-access
    title: No service policy grants access to a service
    headline: "No service policy grants {f.identity} access to {f.service}"
    kind: fault
    severity: error
    summary: "The policy advisor shows that {f.identity} can neither dial nor host {f.service}."
    cause: An identity sees a service only if a Dial or Bind service policy matches them both.
    remedy:
      - check: Check whether an existing policy needs a role attribute that the identity or the service is missing.
        command: ziti edge list service-policies 'true limit none'
        expect: a policy whose identity roles match the identity, and whose service roles match the service.
        run-on: any host with the ziti CLI
      - repair: If the identity should have access, create a policy. Use `Bind` instead of `Dial` for hosting.
        risky: true
        command: '@create-service-policy {.name|a name for the policy} Dial @{f.identity} @{f.service}'
        run-on: any host with the ziti CLI
    confirm: [{command: ziti edge list service-policies 'true limit none', expect: no policy matches both the identity and the service}]
    alternatives: [{cause: The policies changed after the output was saved, check: run the policy advisor again}]
    references: ["https://netfoundry.io/docs/openziti/learn/core-concepts/security/authorization/policies/overview"]
    when:
      - confidence: certain
        steps: [{see: "fact:policies-grant-no-access", as: f, where: {problem: pair}}]
      - confidence: certain
        headline: "No service policy grants {f.identity} access to any service"
        summary: >-
          The policy advisor shows that {f.identity} has no services, which is normal only for an administrator or a
          router.
        steps: [{see: "fact:policies-grant-no-access", as: f, where: {problem: identity}}]
      - confidence: certain
        headline: "No service policy grants any identity access to {f.service}"
        summary: "The policy advisor shows that no identity can dial or host {f.service}."
        steps: [{see: "fact:policies-grant-no-access", as: f, where: {problem: service}}]

  - id: policies-assign-no-common-router
    title: An identity and a service have no edge router in common
    headline: "Identity {f.identity} and service {f.service} have no edge router in common"
    kind: fault
    severity: error
    summary: "Policies assign edge routers to {f.identity} and to {f.service}, but the two sets do not overlap."
    cause: An identity can dial or host a service only through an edge router that both are allowed to use.
    remedy:
      - check: "List the edge routers of {f.service}."
        command: ziti edge list service edge-routers {f.service} 'limit none'
        run-on: any host with the ziti CLI
        for: not service-has-none
      - repair: "Give {f.identity} one of those routers that is online."
        command: |-
          ziti edge create edge-router-policy {f.identity}-routers \
            --identity-roles @{f.identity} --edge-router-roles @{.router|the name of the router}
        run-on: any host with the ziti CLI
        for: not service-has-none
        risky: true
      - check: "List the edge routers of {f.identity}."
        command: ziti edge list identity edge-routers {f.identity} 'limit none'
        run-on: any host with the ziti CLI
        for: service-has-none
      - repair: "Assign {f.service} one of those routers that is online."
        command: |-
          ziti edge create service-edge-router-policy {f.service}-routers \
            --service-roles @{f.service} --edge-router-roles @{.router|the name of the router}
        run-on: any host with the ziti CLI
        for: service-has-none
        risky: true
      - confirm: Confirm that the policy advisor shows a common router.
        command: ziti edge policy-advisor services {f.service} -q
        expect: >-
          a number above 0 after `Common Routers` for {f.identity} and the hosting identity. Pass any row with an error
          to zlog.
        run-on: any host with the ziti CLI
    causes: [{id: service-has-none, if: {text: [problem=service]}}]
    confirm: [{command: "ziti edge policy-advisor identities {f.identity} {f.service} -q", expect: "Common Routers: (0/0)"}]
    alternatives: [{cause: The policies changed after the output was saved, check: run the policy advisor again}]
    references: ["https://netfoundry.io/docs/openziti/learn/core-concepts/security/authorization/policies/overview"]
    when:
      - confidence: certain
        steps: [{see: "fact:policies-assign-no-common-router", as: f, where: {problem: pair}}]
      - confidence: certain
        headline: "No edge router policy gives {f.identity} an edge router"
        summary: "The policy advisor shows that identity {f.identity} has no edge routers, so it cannot use any service."
        steps: [{see: "fact:policies-assign-no-common-router", as: f, where: {problem: identity}}]
      - confidence: certain
        headline: "No service edge router policy gives {f.service} an edge router"
        summary: "The policy advisor shows that service {f.service} has no edge routers, so no identity can use it."
        steps: [{see: "fact:policies-assign-no-common-router", as: f, where: {problem: service}}]

  - id: common-edge-routers-offline
    title: All edge routers that an identity and a service have in common are offline
    headline: "All edge routers that {f.identity} can use for {f.service} are offline"
    kind: fault
    severity: error
    summary: "Policies give {f.identity} and {f.service} a common edge router, but none is connected to the controller."
    cause: Dials and binds fail until one of those routers reconnects.
    remedy:
      - check: Find the offline routers of {f.service}.
        command: ziti edge list service edge-routers {f.service} 'limit none'
        expect: false under Online.
        run-on: any host with the ziti CLI
      - repair: Start the router. If it was running, its log shows why it cannot reach the controller.
        command: |-
          @start ziti-router
          @log-last ziti-router 50
        run-on: the router's host
    confirm: [{command: "ziti edge list service edge-routers {f.service} 'limit none'", expect: ONLINE is false for the common routers}]
    alternatives: [{cause: The routers are connected only to other controllers, check: a list from another controller shows them as online}]
    references: ["https://netfoundry.io/docs/openziti/learn/core-concepts/security/authorization/policies/overview"]
    when: [{confidence: certain, steps: [{see: "fact:common-edge-routers-offline", as: f}]}]
