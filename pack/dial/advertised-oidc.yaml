# A hosting tunneler that cannot connect to the OIDC address, which a controller takes from the `address` of each bind
# point that serves edge-oidc (controller/internal/routes/version_router.go).
version: 1

diagnoses:
  - id: dial-host-cannot-reach-oidc
    title: "Service has no terminators: its hosting tunneler cannot reach the controller's OIDC address"
    layer: api
    headline: >-
      Service {dial.service} has no terminators: its hosting tunneler cannot reach the OIDC address {oidc.unreached}
    resolved-headline: >-
      Service {dial.service} had no terminators: its hosting tunneler could not reach the OIDC address {oidc.unreached}
    program: any
    kind: fault
    severity: error
    summary: >-
      The controller advertises {oidc.unreached} for OIDC. {dial.host|The hosting tunneler} could not connect there, so it
      cannot authenticate.
    resolved-summary: >-
      The controller advertised {oidc.unreached} for OIDC. {dial.host|The hosting tunneler} could not connect there, so it
      could not authenticate.
    cause: Without an API session, a tunneler cannot host any service.
    remedy:
      - check: Request the OIDC discovery document.
        command: '@curl -ksSi -m 10 https://{oidc.unreached}/oidc/.well-known/openid-configuration'
        expect: the same error. After status 200, skip the repair, and diagnose the tunneler's latest lines instead.
        run-on: '{dial.host|the hosting tunneler}'
      - case: that address is meant for clients
        repair: Restore its DNS record, start the controller, or make that port reachable, as the error indicates.
      - case: otherwise
        recipe: recipe-advertise-api-address
      - confirm: Confirm that the service has a terminator again. If the tunneler does not retry, restart it.
        command: ziti edge list service terminators {dial.service|the service}
        expect: at least one row.
    confirm:
      - command: ziti edge list identities 'true limit none'
        expect: the identity exists and is enabled
    alternatives:
      - cause: The controller is stopped.
        check: its other ports would not respond either.
    references: ["https://netfoundry.io/docs/openziti/support/circuit-create-error-codes"]
    includes: [dial-host-not-logged-in]
    evidence: [client-oidc-login-not-served, client-login-refused, client-dial-failed, sdk-code-conn-closed, dial-service-no-terminators]
    when:
      - confidence: likely
        steps:
          - {see: "fact:dial-fails", at: tunneler, as: dial, where: {why: host-not-logged-in}}
          - {see: client-oidc-login-not-served, at: tunneler, as: oidc, where: {unreached: "!"},
            within: {of: dial, from: -5s, to: 10000h}}
          - {absent: dial-client-named, at: tunneler, after: oidc}
          - {absent: client-identity-refused, at: tunneler, after: oidc}
          - {absent: client-login-refused, at: tunneler, after: oidc, where: {oidc-answer: "!"}}

recipes:
  - id: recipe-advertise-api-address
    title: Give a controller's client API and OIDC an address that clients can reach
    inline: true
    steps:
      - recipe: recipe-add-controller-name
      - repair: >-
          Put the host and port at which clients reach the controller in `edge.api.address`, and in the `address` of the
          `web` listener that serves `edge-client`. Serve `edge-oidc` only there, and restart the controller.
        command: '@advertise-api-address'
        run-on: the controller's host
        warning: >-
          it does not start if the two addresses differ, or its certificate lacks the name. Restart the members of a
          cluster one at a time.

actions:
  - name: advertise-api-address
    does: restart
    command: "sudoedit /var/lib/ziti-controller/config.yml &&\nsudo systemctl restart ziti-controller"
    forms:
      - {in: docker, command: '@restart-reconfigured ziti-controller'}
      - {in: kubernetes, command: '@set-api-host'}
