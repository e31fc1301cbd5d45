# A service for which the tproxy interceptor opened a listener, but added no iptables rule.
version: 1

signatures:
  - id: tproxy-listening
    title: Tunneler opened a tproxy listener for a service
    category: tunnel
    severity: info
    program: tunnel
    when:
      - {msg: {prefix: 'tproxy listening on '}, level: [info]} # tunnel/intercept/tproxy/tproxy_linux.go
    capture:
      port: {field: msg, regex: ':(\d+)$'}
    meaning: An iptables rule for each of the service's addresses should follow, with this port as `--on-port`.
    samples:
      match: ['{"level":"info","msg":"tproxy listening on tcp:127.0.0.1:40001","time":"2026-04-02T08:00:00.000Z"}']
      no-match: ['{"level":"info","msg":"listening on tcp:127.0.0.1:40001","time":"2026-04-02T08:00:00.000Z"}']

  - id: tunnel-hostname-reused
    title: Tunneler reused the IP address of an intercepted hostname
    category: tunnel
    severity: info
    program: tunnel
    when:
      - {msg: {regex: '^hostname \S+ already assigned'}, level: [info], hint: ' already assigned ('} # tunnel/dns/server.go
    capture:
      hostname: {field: msg, regex: '^hostname (\S+)'}
      persists: {text: "yes"} # a missing rule is no brief disruption
    meaning: >-
      Several services intercept the same hostname. That is harmless if each of them gets an iptables rule; see
      `defect-ziti-3867`.
    samples:
      match: ['{"level":"info","msg":"hostname app.test already assigned (100.64.0.9)","time":"2026-04-02T08:00:00.000Z"}']
      no-match: ['{"level":"info","msg":"adding app.test = 100.64.0.9 to resolver","time":"2026-04-02T08:00:00.000Z"}']

diagnoses:
  - id: shared-hostname-not-intercepted
    title: Tunneler intercepts only one of the services that share a hostname
    headline: 'Tunneler intercepts only one of the services that share the hostname {reuse.hostname}'
    layer: bind
    program: any
    kind: fault
    severity: error
    summary: >-
      The tunneler opened a listener for a second service with the hostname {reuse.hostname}, but added no iptables
      rule for it. Connections to that service time out without an error.
    resolved-summary: >-
      The tunneler added no iptables rule for a second service with the hostname {reuse.hostname}, so connections to
      that service timed out. This is a known bug (openziti/ziti#3867), fixed in OpenZiti 1.6.18, 2.0.1 and 2.1.0.
    cause: This is a known bug (openziti/ziti#3867), fixed in OpenZiti 1.6.18, 2.0.1 and 2.1.0.
    remedy:
      - check: List the tunneler's intercept rules.
        command: sudo iptables -t mangle -S NF-INTERCEPT
        expect: a rule for only one of the services.
        run-on: '{node}'
      - case: you can upgrade now
        repair: Upgrade to the latest patch release of OpenZiti 1.6 or 2.0.
        upgrades: affected-node
        warning: restarting drops all connections through this process.
      - case: otherwise
        repair: Give each service a unique hostname until you can.
        warning: clients that use the old hostname lose access to the renamed service.
      - confirm: Confirm that both services are intercepted.
        command: sudo iptables -t mangle -S NF-INTERCEPT
        expect: a rule for each service.
        run-on: '{node}'
      - prevent: Upgrade to the latest patch release of OpenZiti 1.6 or 2.0.
        upgrades: affected-node
        warning: restarting drops all connections through this process.
        for: resolved
    confirm:
      - command: ziti version
        expect: a version without the fix
    alternatives:
      - cause: The lines about the rule were left out of the log.
        check: '`iptables -t mangle -S NF-INTERCEPT` would list the rule.'
    references: ["https://github.com/openziti/ziti/issues/3867"]
    resolved-by:
      - {see: [tunneler-starts, router-side-started], at: node}
    when:
      - confidence: likely
        steps:
          - {see: tunnel-hostname-reused, at: node, as: reuse}
          # Nothing slow happens in between unless iptables runs.
          - {see: tproxy-listening, at: node, as: listener, within: {of: reuse, from: -50ms, to: 0s}, bind: {port: port}}
          - {absent: tunnel-intercepted-address-becomes-local, at: node, where: {port: $port}}
          # A service with only a wildcard domain gets its rules later, so its listener must not be taken for this one.
          - {absent: tunnel-intercepted-address-becomes-local, at: node, after: listener, before: reuse}
