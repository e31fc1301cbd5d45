# Findings from terminator and edge router lists. See members.yaml.
version: 1

diagnoses:
  - id: router-fingerprint-differs
    title: A router's client certificate does not match its enrolled fingerprint
    headline: "The certificate of router {f.router} does not match its enrolled fingerprint"
    kind: fault
    severity: error
    summary: >-
      The client certificate in {f.file} has the ID of router {f.router}, but its fingerprint differs from the one that
      the controller has on record.
    cause: >-
      The controller closes the router's control channel, so the router stays offline. This happens when the router's
      files or the controller's database are restored from before a renewal or re-enrollment.
    remedy:
      - check: "Check whether another host holds a newer certificate and key for this router. If so, use those files."
      - repair: "Otherwise, re-enroll {f.router}."
        command: zlog rules show recipe-enrol-router
        with: {router: '{f.router}'}
        warning: Re-enrolling invalidates the enrolled certificate, and locks out any host that is using it.
        risky: true
    confirm:
      - command: '@check-stored-pem "${CERT:?the identity.cert path}" x509 -noout -fingerprint -sha1'
        expect: a different fingerprint from the one in the edge router list
    alternatives: [{cause: The router renewed its certificate after one of the files was saved, check: the router is online}]
    references: ["https://netfoundry.io/docs/openziti/learn/core-concepts/security/enrollment"]
    explains: [router-unknown, router-connection-unsteady, terminators-on-offline-routers]
    evidence: [router-fp-mismatch]
    when: [{confidence: certain, steps: [{see: "fact:router-fingerprint-differs", as: f}]}]

  - id: terminators-on-offline-routers
    title: A service has terminators only on offline routers
    headline: "No online terminators for {f.services}"
    kind: fault
    severity: error
    summary: "Every terminator of {f.services} is on {f.routers}, which is offline."
    cause: A terminator takes no dials until its router reconnects to the controller.
    remedy:
      - case: the router is stopped
        repair: Start the router.
        command: '@start ziti-router'
        run-on: '{f.routers}'
      - case: it is running
        check: Look for control channel errors in its log, and restore its connection to the controller.
        command: '@log-last ziti-router 200'
        run-on: '{f.routers}'
      - confirm: Confirm that the router is online again.
        command: ziti edge list edge-routers 'true limit none'
        expect: true under Online.
        run-on: any host with the ziti CLI
      - prevent: Host each service through at least two routers.
    confirm: [{command: ziti edge list edge-routers 'true limit none', expect: "ONLINE is false for {f.routers}"}]
    alternatives: [{cause: The router is connected only to other controllers, check: a list from another controller shows it as online}]
    references: ["https://netfoundry.io/docs/openziti/support/circuit-create-error-codes"]
    explains: [dial-egress-offline, dial-nobody-hosts]
    when:
      - confidence: certain
        steps: [{see: "fact:terminators-on-offline-routers", as: f, where: {router-count: "1", unfiltered: "true"}}]
      - confidence: certain
        summary: "Every terminator of {f.services} is on one of the offline routers {f.routers}."
        steps: [{see: "fact:terminators-on-offline-routers", as: f, where: {router-count: ">1", unfiltered: "true"}}]
      - confidence: likely
        headline: "Every listed terminator of {f.services} is on an offline router"
        summary: >-
          The router list shows {f.routers} as offline. If the terminator list had a filter, {f.services} may have
          other terminators.
        steps: [{see: "fact:terminators-on-offline-routers", as: f, where: {unfiltered: "false"}}]

  - id: listed-routers-all-offline
    title: Every listed router is offline
    headline: "Every listed router is offline: {f.routers}"
    kind: fault
    severity: error
    summary: "The controller has no connection from {f.routers}."
    cause: Clients need an online edge router to dial or host a service.
    remedy:
      - check: Check that the router is enrolled and running. Its log shows why it cannot reach the controller.
        command: |-
          @status ziti-router
          @log-last ziti-router 50
        expect: an empty log or a missing certificate if it was never enrolled.
        run-on: each router's host
      - case: the router was never enrolled
        repair: Run the openziti-router package's setup script with the enrollment token, and start the router.
        command: sudo /opt/openziti/etc/router/bootstrap.bash && @enable ziti-router
        run-on: each router's host
      - case: the router is stopped
        repair: Start it.
        command: '@start ziti-router'
        run-on: each router's host
      - case: otherwise
        check: Analyze its log.
        command: '@log ziti-router | zlog'
        run-on: each router's host
      - confirm: Confirm that the routers are online.
        command: ziti edge list edge-routers 'true limit none'
        expect: true in the ONLINE column.
        run-on: any host with the ziti CLI
    confirm: [{command: ziti edge list edge-routers 'true limit none', expect: ONLINE is false in every row}]
    alternatives: [{cause: The routers are connected only to other controllers, check: a list from another controller shows them as online}]
    references: ["https://netfoundry.io/docs/openziti/support/circuit-create-error-codes"]
    explains: [common-edge-routers-offline]
    when: [{confidence: certain, steps: [{see: "fact:listed-routers-all-offline", as: f}]}]

  - id: listed-service-has-no-terminators
    title: A service's list of terminators is empty
    headline: "No terminators are listed for service {f.service}"
    kind: fault
    severity: error
    summary: "The controller knows of no host for {f.service}, so dials to it cannot succeed."
    cause: A service loses its terminators when its host stops, loses its edge router or has no Bind policy.
    remedy:
      - check: Check who may host {f.service}.
        command: ziti edge policy-advisor services {f.service} -q
        expect: 'OKAY and `Bind: Y` for the hosting identity. A misspelled service name also gives an empty list.'
        run-on: any host with the ziti CLI
      - case: the hosting tunneler has stopped
        repair: Start the tunneler.
        command: '@start ziti-edge-tunnel'
        run-on: the hosting tunneler
      - case: otherwise
        check: Analyze the log of the tunneler, router or application that should host the service.
        command: '@log ziti-edge-tunnel | zlog'
        run-on: the host of the hosting tunneler or router
      - confirm: Confirm that the service has a terminator.
        command: ziti edge list service terminators {f.service}
        expect: at least one row.
        run-on: any host with the ziti CLI
    confirm: [{command: 'ziti edge list service terminators {f.service}', expect: no rows}]
    alternatives: [{cause: No service has that name, check: "`ziti edge list services 'limit none'` does not list it"}]
    references: ["https://netfoundry.io/docs/openziti/support/circuit-create-error-codes"]
    when: [{confidence: likely, steps: [{see: "fact:listed-service-has-no-terminators", as: f}]}]

  - id: terminator-fails-validation
    title: A router reports a terminator as invalid
    headline: "Router {f.router} reports a terminator as invalid"
    kind: fault
    severity: warning
    summary: "The controller lists terminator {f.terminator}, but router {f.router} cannot use it."
    cause: A dial that selects an invalid terminator fails or is retried on another one.
    remedy:
      - repair: Delete the terminators that are still invalid.
        command: ziti fabric validate terminators --fix-invalid
        for: any
        warning: A service that loses its last terminator cannot be dialed until its host binds again.
        risky: true
        run-on: any host with the ziti CLI
      - confirm: Confirm that each service still has a terminator. Restart the hosting application of one that has none.
        command: ziti edge list terminators 'true limit none'
        run-on: any host with the ziti CLI
    confirm: [{command: ziti fabric validate terminators, expect: the same terminator is invalid}]
    alternatives: [{cause: The host was disconnecting during the validation, check: a second validation does not list the terminator}]
    references: ["https://netfoundry.io/docs/openziti/support/circuit-create-error-codes"]
    when: [{confidence: certain, steps: [{see: "fact:terminator-fails-validation", as: f}]}]
