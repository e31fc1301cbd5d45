# Tokens that a controller signs with a key that it has not published.
version: 1

signatures:
  - id: controller-token-key-unknown
    title: Controller rejected a token with an unknown key ID
    category: certificates
    severity: info
    finding: false
    when: [{msg: {is: '{quote:controller-refused-request}'}, error: 'keyfunc: invalid kid'}]
    harmless-note: A few are expected for tokens that were issued before a certificate renewal.
    meaning: The token was signed with a certificate whose key the controllers have not published.
    samples:
      match: ['{"error":"token is unverifiable: error while executing keyfunc: invalid kid: 70759507","level":"error","msg":"responded with error","operation":"create.circuit"}']
      no-match: ['{"error":"token has invalid claims: token is expired","level":"error","msg":"responded with error","operation":"create.circuit"}']

  - id: router-token-key-unknown
    title: Router rejected a token with an unknown key ID
    category: certificates
    severity: info
    finding: false
    when: [{error: '{quote:key-not-found}'}]
    capture: {signer: {text: controller}} # routers reload their certificates too
    harmless-note: A few are expected for tokens that were issued before a certificate renewal.
    meaning: The token was signed with a certificate whose key the router has not received.
    samples:
      match: ['{"error":"token is unverifiable: error while executing keyfunc: public key not found","level":"error","msg":"failed to create api session from JWT"}']
      no-match: ['{"error":"token has invalid claims: token is expired","level":"error","msg":"failed to create api session from JWT"}']

diagnoses:
  # ziti 1.6.8: env/appenv.go:254 signs with the current certificate. sync_strats/sync_instant.go:884 publishes its key
  # at startup, and env/broker.go:98 when the leader changes or a peer connects.
  - id: controller-certificate-renewed-without-restart
    title: Controller certificate was renewed without a restart
    headline: 'Controllers reject new tokens (invalid kid): a certificate was renewed without a restart'
    resolved-headline: 'Controllers rejected new tokens (invalid kid): a certificate was renewed without a restart'
    layer: api
    program: any
    kind: fault
    severity: error
    summary: >-
      {renewed} reloaded its certificate while it was running. A controller signs new tokens with the key ID of the new
      certificate, but a reload does not publish that ID. Sessions from before the renewal still work.
    resolved-summary: >-
      {renewed} reloaded its certificate while it was running. A controller signs new tokens with the key ID of the new
      certificate, but a reload does not publish that ID. A restart does.
    remedy:
      - repair: Restart the controller. Once it has rejoined, do the same on any other that was renewed.
        command: '@restart ziti-controller'
        run-on: '{renewed}'
        warning: with one controller, new dials pause.
        cluster-warning: In a cluster, never restart two at once, or quorum may be lost.
        impact: stop
        member: '{renewed}'
      - confirm: Connect to a service from a client that was rejected, and confirm that the errors have stopped.
      - prevent: Make the renewal job restart the controllers, one at a time.
    confirm:
      - command: "@log ziti-controller | @search 'reloading identity'"
        expect: a reload before the first error
    alternatives:
      - cause: The tokens were signed with the previous certificate.
        check: the errors stop once the affected clients re-authenticate.
    references: ["https://github.com/openziti/ziti/issues/4116"]
    evidence: [controller-token-key-unknown, router-token-key-unknown, client-token-refused-by-router]
    symptoms: [router-token-key-unknown]
    labels: {identity-reload: the renewal}
    retried: {limit: 5m}
    when:
      - confidence: likely
        blame: [renewed]
        starts-at: rejected
        steps:
          - {see: controller-token-key-unknown, at: renewed, as: rejected}
          - {see: identity-reload, at: renewed, as: reload, within: {of: rejected, from: -24h, to: 0s}}
          - {see: controller-token-key-unknown, times: 3, within: {of: rejected, from: -10m, to: 10m}}
          - {absent: start-controller, at: renewed, after: reload, before: rejected}
      - name: rejected by routers
        confidence: likely
        headline: "Routers reject new tokens (public key not found): the certificate of {renewed} was renewed without a restart"
        resolved-headline: "Routers rejected new tokens (public key not found): the certificate of {renewed} was renewed without a restart"
        blame: [renewed]
        starts-at: rejected
        steps:
          - {see: identity-reload, at: renewed, as: reload}
          - {absent: router-token-key-unknown, within: {of: reload, from: -10m, to: 0s}}
          # Access tokens last 30 minutes, so clients have new ones within an hour.
          - {see: router-token-key-unknown, where: {signer: $renewed.kind}, within: {of: reload, from: 0s, to: 1h}, times: 3}
          - {see: router-token-key-unknown, as: rejected, after: reload}
          - {absent: start-controller, at: renewed, after: reload, before: rejected}
