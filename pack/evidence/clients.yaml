# Findings from a tunneler's identity dump and status, and from the route table of its host. See members.yaml.
version: 1

diagnoses:
  - id: client-identity-turned-off
    title: An identity is disabled in its tunneler
    headline: "Identity {f.subject} is disabled in the tunneler"
    kind: fault
    severity: warning
    summary: "Identity {f.subject} was turned off on the device when its state was saved."
    cause: >-
      The tunneler neither authenticates with a disabled identity nor intercepts its services.
    remedy:
      - repair: "If its services are needed, enable the identity in the app or, on Linux, with this command."
        command: '@tunneler on_off_identity -i "${IDENTITY:?its Identifier in tunnel_status}" -o t'
        run-on: the client
    confirm: [{command: '@tunneler tunnel_status', expect: '"Active": false'}]
    alternatives: [{cause: It was turned off on purpose, check: ask the user}]
    references: ["https://netfoundry.io/docs/openziti/reference/tunnelers"]
    when: [{confidence: certain, steps: [{see: "fact:client-identity-turned-off", as: f}]}]

  - id: client-awaits-external-login
    title: An identity is waiting for an external login
    headline: "Identity {f.subject} is waiting for an external login (OIDC)"
    kind: fault
    severity: error
    summary: "Identity {f.subject} needed a JWT from its identity provider when its state was saved."
    cause: >-
      Its services are unavailable until the user logs in with that provider.
    remedy:
      - repair: "Log in from the app or, on Linux, open the URL that this command prints."
        command: '@tunneler ext-jwt-login -i "${IDENTITY:?its Identifier in tunnel_status}"'
        run-on: the client
    confirm: [{command: '@tunneler tunnel_status', expect: '"NeedsExtAuth": true'}]
    alternatives: [{cause: The state changed after it was saved, check: save it again}]
    references: ["https://netfoundry.io/docs/openziti/reference/tunnelers"]
    explains: [client-has-no-api-session]
    evidence: [client-browser-login-needed, sdk-code-external-login-required]
    when: [{confidence: certain, steps: [{see: "fact:client-awaits-external-login", as: f}]}]

  - id: client-awaits-mfa
    title: An identity is waiting for an MFA code
    headline: "Identity {f.subject} is waiting for an MFA code"
    kind: fault
    severity: error
    summary: "Identity {f.subject} had not completed MFA when its state was saved."
    cause: >-
      The services that require MFA, or all of them at login, are unavailable until the user enters a TOTP code.
    remedy:
      - repair: "If the identity has no authenticator app yet, enroll it in MFA first."
      - repair: "Enter the code in the app or, on Linux, with this command."
        command: '@tunneler submit_mfa -i "${IDENTITY:?its Identifier in tunnel_status}" -c "${CODE:?the TOTP code}"'
        run-on: the client
    confirm: [{command: '@tunneler tunnel_status', expect: '"MfaNeeded": true'}]
    alternatives: [{cause: The state changed after it was saved, check: save it again}]
    references: ["https://netfoundry.io/docs/openziti/reference/tunnelers"]
    explains: [client-has-no-api-session]
    evidence: [client-mfa-code-needed]
    when: [{confidence: certain, steps: [{see: "fact:client-awaits-mfa", as: f}]}]

  - id: client-has-no-api-session
    title: An identity has no API session
    headline: "Identity {f.subject} is not authenticated"
    kind: fault
    symptom: true
    severity: error
    summary: "Identity {f.subject} had no API session when its state was saved."
    cause: >-
      It cannot dial any service. The state does not show why; the tunneler's log does.
    remedy:
      - repair: "Analyze the tunneler's log from the same time, for the controller's response."
      - check: "Check that the identity exists and is enabled on the controller."
        command: >-
          ziti edge list identities 'true limit none'
    confirm: [{command: '@tunneler dump', expect: 'an auth_state other than FullyAuthenticated'}]
    alternatives: [{cause: The tunneler had only just started, check: save the state again}]
    references: ["https://netfoundry.io/docs/openziti/reference/tunnelers"]
    when: [{confidence: certain, steps: [{see: "fact:client-has-no-api-session", as: f}]}]

  - id: client-fails-posture-check
    title: A device fails the posture checks of a service
    headline: "A failing posture check blocks {f.names} for {f.subject}"
    kind: fault
    severity: error
    summary: "Every policy that grants {f.subject} access to {f.names} has a posture check that the device did not pass."
    cause: >-
      Dials are rejected until the device passes all checks of one policy.
    remedy:
      - check: "List the posture checks, and compare those of the quoted type with the device."
        command: >-
          ziti edge list posture-checks 'true limit none'
      - repair: "Bring the device into compliance, or correct the check if it is out of date."
    confirm: [{command: '@tunneler tunnel_status', expect: '"IsPassing": false'}]
    alternatives: [{cause: The device is not meant to have access, check: review the service policy}]
    references: ["https://netfoundry.io/docs/openziti/reference/tunnelers"]
    explains: [dial-posture-refused]
    evidence: [dial-access-lost-to-posture, sdk-code-invalid-posture]
    when: [{confidence: certain, steps: [{see: "fact:client-fails-posture-check", as: f}]}]

  - id: client-has-no-router-connected
    title: A client is connected to no edge router
    headline: "Identity {f.subject} is not connected to any edge router"
    kind: fault
    symptom: true
    severity: error
    summary: "Identity {f.subject} was authenticated, but disconnected from {f.names} when the dump was saved."
    cause: >-
      Every dial needs an edge router. The dump does not show why they are disconnected; the tunneler's log does.
    remedy:
      - check: Check whether the routers are online.
        command: ziti edge list edge-routers 'true limit none'
        expect: true under Online for each.
      - case: a router is offline
        repair: Start it, or restore its connection to the controller.
      - case: otherwise
        check: Test each advertised address that the dump lists.
        command: '@test-port {.host} {.port}'
        expect: a successful connection.
        run-on: the client
      - case: otherwise
        repair: Correct any address that fails, its DNS record or the firewall.
    confirm: [{command: '@tunneler dump', expect: 'connected[N] for every channel'}]
    alternatives: [{cause: The device had just woken up, check: save the dump again}]
    references: ["https://netfoundry.io/docs/openziti/reference/tunnelers"]
    when: [{confidence: certain, steps: [{see: "fact:client-has-no-router-connected", as: f}]}]

  - id: client-has-router-disconnected
    title: A client is disconnected from some of its edge routers
    headline: "Identity {f.subject} is not connected to {f.names}"
    kind: fault
    symptom: true
    severity: info
    summary: "Identity {f.subject} was disconnected from {f.names} when the dump was saved, but had another edge router."
    cause: >-
      This matters only for a service that none of the connected routers may carry.
    remedy:
      - check: Check whether the routers are online.
        command: ziti edge list edge-routers 'true limit none'
        expect: true under Online for each.
      - case: a router is offline
        repair: Start it, or restore its connection to the controller.
      - case: otherwise
        check: Test each advertised address that the dump lists.
        command: '@test-port {.host} {.port}'
        expect: a successful connection. Otherwise, correct that address, its DNS record or the firewall.
        run-on: the client
    confirm: [{command: '@tunneler dump', expect: 'connected[N] for some channels'}]
    alternatives: [{cause: The state changed after it was saved, check: save it again}]
    references: ["https://netfoundry.io/docs/openziti/reference/tunnelers"]
    when: [{confidence: certain, steps: [{see: "fact:client-has-router-disconnected", as: f}]}]

  - id: client-route-taken
    title: Another adapter's route overrides the tunneler's
    headline: "Adapter {f.first} takes the route to {f.subject} from the tunneler"
    kind: fault
    severity: error
    summary: "The route table sends traffic for {f.subject} to adapter {f.first}, whose route is preferred to the tunneler's."
    cause: >-
      That traffic never reaches the tunneler, so nothing is logged. Usually another VPN uses the same range.
    remedy:
      - case: to use only OpenZiti
        repair: Disconnect the VPN that owns the adapter, and try again.
      - case: to use both
        repair: Move the tunneler's DNS range or the service's intercept address out of the other range.
    confirm: [{command: route print, expect: 'a route of another adapter with a longer prefix or a lower metric'}]
    alternatives: [{cause: The state changed after it was saved, check: save it again}]
    references: ["https://netfoundry.io/docs/openziti/reference/tunnelers"]
    when: [{confidence: certain, steps: [{see: "fact:client-route-taken", as: f}]}]
