# Known bugs in the router, 1.0 to 1.5. See "Known bugs" in docs/rules.md.
version: 1

signatures:
  - id: defect-foundation-452
    title: Router stops applying policy and service updates
    category: defects
    severity: error
    program: router
    frames:
      - goroutines.(*pool).queueImpl
      - router/state.(*dataStateChangeSetHandler).HandleReceive
    bug: {issue: openziti/foundation#452, fixed: [1.5.7, 1.6.9, 1.7.0], since: '1.3.0', conclusive: false}
    meaning: >-
      The router's queue of 1,000 data model changes is full, so it enforces stale policies. Its control channel is
      blocked too, as a goroutine dump shows.
    steps:
      - repair: Restart the router.
        command: '@restart ziti-router'
        run-on: "{.at|the router's host}"
        warning: restarting drops all connections through this router.

  - id: defect-ziti-2692
    title: Router loses all controller endpoints after a controller upgrade
    category: defects
    severity: error
    program: router
    texts:
      - removing old ctrl endpoint
    bug: {issue: openziti/ziti#2692, fixed: [1.3.2], since: '1.3.0', conclusive: false}
    meaning: >-
      The controller sends an empty list, and the router disconnects and saves it, so a restart does not help. The
      message is legitimate if a controller really was removed. Healthy logs have the same info message, so zlog does
      not report this bug from a log.
    steps:
      - prevent: Upgrade the controller to 1.3.2 or a later patch release.
        upgrades: controller
      - check: >-
          Check whether the router's endpoints file (by default, `endpoints` beside its config) lists any controller.
      - repair: >-
          If it lists none, stop the router, delete the file, and start the router to reload the addresses from its
          config.
        command: '@change-file'
        warning: >-
          stopping drops all connections through this router. Confirm that the addresses in its config are current.
        risky: true

  - id: defect-ziti-2947
    title: Router with no edge or tunnel binding panics after four hours
    category: defects
    severity: critical
    program: router
    frames:
      - common.(*RouterDataModel).GetTerminatorIdCache
      - router/xgress_edge_tunnel_v2.(*hostedServiceRegistry).pruneTerminatorIdCache
    panic: invalid memory address or nil pointer dereference
    bug: {issue: openziti/ziti#2947, fixed: [1.5.4], since: '1.4.0'}
    meaning: >-
      Four hours after startup, the router prunes its terminator ID cache. A router with no `edge` section in its config
      hits a nil pointer dereference in `GetTerminatorIdCache`.
    steps:
      - prevent: Upgrade the router to 1.5.4 or a later patch release.
        upgrades: router

  - id: defect-ziti-2934
    title: Router rejects valid API session certificates
    category: defects
    severity: error
    program: router
    texts:
      - invalid client certificate for api session
    bug: {issue: openziti/ziti#2934, fixed: [1.5.1], since: '1.1.9', conclusive: false}
    meaning: >-
      Clients that authenticate through OIDC with a password or external JWT cannot connect; certificate-enrolled
      clients are unaffected. A certificate from a different API session causes the same error.
    steps:
      - prevent: Upgrade the routers to 1.5.1 or a later patch release.
        upgrades: router

  - id: defect-ziti-2860
    title: Router health checks are disabled by a SAN mismatch
    category: defects
    severity: error
    program: router
    texts:
      - unable to validate XWeb configuration. Router may be unstable
    bug: {issue: openziti/ziti#2860, fixed: [1.4.2], since: '1.4.1', conclusive: false}
    meaning: >-
      The health check listener's address is not in the router's certificate. Fixed versions log the same message but
      run the checks.
    steps:
      - repair: Set the host in the bind point's `address` under `web` to a SAN, often `localhost`, and restart.
        command: '@edit-config ziti-router && @restart ziti-router'
        run-on: "{.at|the router's host}"
        warning: restarting drops all connections through this router.

  - id: defect-ziti-2845
    title: 'Router fails to start: health check address is not in its SANs'
    category: defects
    severity: critical
    program: router
    panic: error starting
    texts:
      - identity is not valid for provided host
    bug: {issue: openziti/ziti#2845, fixed: [1.4.1], since: '1.4.0', conclusive: false}
    meaning: >-
      The router's certificate is not valid for the health check listener. Fixed versions log the same error but still
      start.
    steps:
      - repair: >-
          Set the host in the bind point's `address` under `web` to a SAN, often `localhost`, and start the router.
        command: '@edit-config ziti-router'

  - id: defect-ziti-2774
    title: Router rejects valid API session certificates
    category: defects
    severity: error
    program: router
    texts:
      - invalid client certificate for api session
    bug: {issue: openziti/ziti#2774, fixed: [1.4.0], since: '1.1.9', conclusive: false}
    meaning: >-
      Clients that authenticate through OIDC with a password or external JWT cannot connect; certificate-enrolled
      clients are unaffected. A certificate from a different API session causes the same error.
    steps:
      - prevent: >-
          Upgrade the routers to 1.5.1 or later, because 1.4.0 to 1.5.0 fail in the same way (openziti/ziti#2934).
        upgrades: router
        upgrades-to: '1.5.1'

  - id: defect-ziti-2482
    title: Router tries to start a DNS resolver in host or proxy mode
    category: defects
    severity: error
    program: router
    texts:
      - failed to start DNS resolver. using dummy resolver
    bug: {issue: openziti/ziti#2482, fixed: [1.2.0], conclusive: false}
    meaning: >-
      These modes do not need the resolver. In tproxy mode, the same error means that service names will not resolve.
    steps:
      - check: Check the `mode` of the router's tunnel binding. Unless it starts with `tproxy`, ignore the error.
      - repair: >-
          In tproxy mode, free port 53, correct `resolver` or, for `permission denied`, grant CAP_NET_BIND_SERVICE.
        command: '@change-config'
        risky: true

  - id: defect-ziti-2424
    title: Router reports a valid healthChecks section as invalid
    category: defects
    severity: info
    program: router
    texts:
      - invalid [healthChecks] stanza
    bug: {issue: openziti/ziti#2424, fixed: [1.1.14], since: '0.28.0', conclusive: false}
    meaning: >-
      Any configured health check triggers the message at startup. In fixed versions, it indicates a real config
      error.
    steps:
      - repair: Ignore this message.

  - id: defect-ziti-2374
    title: 'Router rejects valid JWTs: invalid audience'
    category: defects
    severity: error
    program: router
    texts:
      - 'provided a token with invalid audience ''[openziti]'', expected: %s'
      - 'provided a token with invalid audience ''[native]'', expected: %s'
    bug: {issue: openziti/ziti#2374, fixed: [1.1.10], since: '1.1.9'}
    meaning: The router requires both accepted audiences instead of either one.
    steps:
      - prevent: Upgrade the routers to 1.1.10 or a later patch release.
        upgrades: router

  - id: defect-ziti-2064
    title: Router panics when a link closes during setup
    category: defects
    severity: critical
    program: router
    frames:
      - channel.(*channelImpl).Close
      - router/xlink_transport.(*splitImpl).Close
      - router/handler_link.(*closeHandler).HandleClose.func1.1
    panic: invalid memory address or nil pointer dereference
    bug: {issue: openziti/ziti#2064, fixed: [1.1.3]}
    meaning: The link's second channel was probably still being established.
    steps:
      - repair: Restart the router if it has not restarted automatically.
        command: '@start ziti-router'
        run-on: "{.at|the router's host}"
        for: stopped
