# Known bugs in the router, 2.x. See "Known bugs" in docs/rules.md.
version: 1

signatures:
  - id: defect-ziti-4116
    title: Router rejects sessions after a controller certificate renewal
    category: defects
    severity: error
    program: router
    texts:
      - public key not found
    bug: {issue: openziti/ziti#4116, fixed: [], conclusive: false}
    meaning: >-
      A controller's certificate was renewed at runtime, as the 2.0 Linux packages do monthly. Routers and peers do
      not learn its new signing key, so new sessions fail until it restarts. A few `public key not found` errors are
      normal just after a controller joins.
    steps:
      - repair: Restart the controllers one at a time.
        command: '@restart ziti-controller'
        run-on: each controller's host
        warning: with one controller, authentication and dials pause.
        cluster-warning: In a cluster, wait for each controller to rejoin, to preserve quorum.
        impact: stop
        member: '{.another}'
      - confirm: Reconnect an affected client, and confirm that it can dial a service.
      - prevent: >-
          Schedule a rolling restart of the controllers after each certificate renewal. `systemctl list-timers` shows
          the next `ziti-controller-cert-renewal` run.

  - id: defect-ziti-4348
    title: Process posture check with no signer denies all OIDC clients
    category: defects
    severity: error
    program: router
    texts:
      - 'valid signer not found, given: %v, expected one of: %v'
    unless: # the check lists a signer, so the denial is genuine
      - {text: {regex: 'Fingerprints: *\\*"[0-9A-Fa-f]+\\*", given: '}}
    bug: {issue: openziti/ziti#4348, fixed: [2.0.6, 2.1.0], conclusive: false}
    meaning: >-
      The router requires an empty signer when a single-process check specifies none. If the check does list signers,
      the denial may be correct, although the error shows hashes instead of signers.
    steps:
      - repair: If the check lists no signer, replace it with a `process-multi` check, which is unaffected.
        warning: >-
          copy its OS, path, hashes and attributes, and add the new check to its policies before deleting the old one.
          Without hashes, any binary at that path passes.
    samples:
      no-match:
        - '{"level":"error","msg":"access denied","error":"the state did not match because valid signer not found, given: [ab12], expected one of: [], expected: OsType:\"Windows\" Path:\"a.exe\" Fingerprints:\"cd34\", given: <nil>"}'

  - id: defect-ziti-4319
    title: OS posture check with no version denies all OIDC clients
    category: defects
    severity: error
    program: router
    texts:
      - 'none of the given values were in the valid values, given: %v, valid: []'
    bug: {issue: openziti/ziti#4319, fixed: [2.0.5, 2.1.0]}
    meaning: The router treats an empty version list as allowing no versions.
    steps:
      - repair: Add a catch-all version range, such as `>=0.0.0`, to the check.
        warning: an update replaces the whole OS list, so repeat its other entries.

  - id: defect-ziti-4320
    title: MAC address posture check fails for C SDK clients that use OIDC
    category: defects
    severity: error
    program: router
    texts:
      - 'none of the given values were in the valid values, given: %v, valid: %v'
    unless: # an OS check fails with the same text
      - {text: {regex: 'valid values, given: \[[^:\]]*\]'}}
    bug: {issue: openziti/ziti#4320, fixed: [2.0.5, 2.1.0], conclusive: false}
    meaning: >-
      The router compares `aa:bb:cc` with `aabbcc`, so `ziti-edge-tunnel` and the desktop clients never match. Clients
      that use legacy authentication are unaffected.
    samples:
      no-match:
        - '{"level":"error","msg":"access denied","error":"none of the given values were in the valid values, given: [Linux], valid: [Windows]"}'

  - id: defect-ziti-4260
    title: Router panics on a MAC posture check with no client data
    category: defects
    severity: critical
    program: router
    frames:
      - router/posture.MacCheck.Evaluate
    panic: invalid memory address or nil pointer dereference
    bug: {issue: openziti/ziti#4260, fixed: [2.0.3, 2.1.0], since: '1.7.0'}
    meaning: A client that had reported no MAC addresses tried to dial or bind a service that requires the check.
    steps:
      - repair: Restart the router if it has not restarted automatically.
        command: '@start ziti-router'
        run-on: "{.at|the router's host}"
        warning: do not weaken the posture check to avoid the panic; that admits unchecked devices.
        for: stopped

  - id: defect-ziti-4260-2
    same-as: defect-ziti-4260
    severity: critical
    title: Router panics on a domain posture check with no client data
    program: router
    frames:
      - router/posture.(*DomainCheck).Evaluate
    panic: invalid memory address or nil pointer dereference
    meaning: A client that had reported no domain tried to dial or bind a service that requires the check.

  - id: defect-ziti-4318
    title: Router logs a stack trace for missing posture data
    category: defects
    severity: info
    program: router
    texts:
      - posture check evaluation panicked, treating as failed
    bug: {issue: openziti/ziti#4318, fixed: [2.0.5, 2.1.0], since: '2.0.3', conclusive: false}
    meaning: >-
      The client reported no value for a MAC or domain posture check. The denial is correct; only the stack trace is
      spurious.
    steps:
      - investigate: Check whether the client is outdated or lacks permission to read the value.

  - id: defect-ziti-4094
    title: Router rejects client certificates from a separate signing root
    category: defects
    severity: error
    program: router
    texts:
      - invalid client certificate for api session
    bug: {issue: openziti/ziti#4094, fixed: [2.0.4, 2.1.0], since: '2.0.0', conclusive: false}
    meaning: >-
      The enrollment signing CA has a different root from the controllers' own certificates, and the router does not
      recognize the clients it issued.
    steps:
      - prevent: Upgrade the controllers as well as the routers, because the fix needs both.

  - id: defect-ziti-4149-2
    same-as: defect-ziti-4149
    severity: critical
    title: Router service fails with 217/USER after a package upgrade
    program: router
    texts:
      - 'ziti-router.service: Main process exited, code=exited, status=217/USER'
    meaning: >-
      Upgrading the Linux package from 1.x to 2.0 while the router is running skips creating its system user. The
      service cannot start, but its identity is intact.
    steps:
      - repair: Reinstall the package, which creates the user. On an RPM host, use `dnf reinstall`.
        command: sudo dpkg --configure openziti-router || sudo apt install --reinstall openziti-router
        run-on: the router's host
      - repair: Start the router.
        command: '@start ziti-router'
        run-on: the router's host
        for: any
      - confirm: Confirm that the router stays up.
        command: '@status ziti-router'
        expect: running, with no restart since yours.
        run-on: the router's host

  - id: defect-ziti-4058
    title: Validating the router data model crashes routers
    category: defects
    severity: critical
    program: router
    frames:
      - common.(*RouterDataModel).Diff
      - router/state.(*ValidateDataStateRequestHandler).HandleReceive
    panic: cannot handle unexported field at
    bug: {issue: openziti/ziti#4058, fixed: [2.0.1, 2.1.0], since: '1.3.0'}
    meaning: >-
      `ziti fabric validate router-data-model` panics every router it queries if a session is revoked or an identity
      has a service config override.
    steps:
      - prevent: Avoid `ziti fabric validate router-data-model` until the routers are upgraded.

  - id: defect-ziti-3857
    title: Router rejects external JWT clients after a controller failover
    category: defects
    severity: error
    program: router
    texts:
      - invalid client certificate for api session
    bug: {issue: openziti/ziti#3857, fixed: [2.0.0], since: '2.0.0-pre12', conclusive: false}
    meaning: This affects 2.0 pre-release clusters in which each controller has its own signing certificate.
    steps:
      - prevent: Upgrade the router to the latest 2.0 patch release, which has the fix from 2.0.0.
        upgrades: router

  - id: defect-ziti-3493
    title: Controller routes circuits over stale links
    category: defects
    severity: error
    program: router
    texts:
      - invalid link destination %v
    bug: {issue: openziti/ziti#3493, fixed: [1.6.22, 2.0.0], conclusive: false}
    meaning: >-
      Links closed while a router was disconnected for a long time, but the controller still uses them. The fix needs
      both controllers and routers upgraded. `invalid link destination` is normal just after a link closes.
    steps:
      - repair: If the error persists for one link, restart the controllers one at a time.
        warning: with one controller, authentication and dials pause.
        cluster-warning: In a cluster, wait for each controller to rejoin, to preserve quorum.

  - id: defect-ziti-3778
    title: Router deadlocks on a full data model update
    category: defects
    severity: error
    program: router
    frames:
      - router/state.(*ManagerImpl).RouterDataModel
      - router/state.(*ManagerImpl).SetRouterDataModel
    bug: {issue: openziti/ziti#3778, fixed: [2.0.0], since: '2.0.0-pre4'}
    meaning: >-
      In 2.0 pre-releases, the router stops hosting or intercepting new services. A goroutine dump shows it sleeping
      indefinitely.
    steps:
      - prevent: Upgrade the router to the latest 2.0 patch release, which has the fix from 2.0.0.
        upgrades: router

  - id: defect-ziti-4248
    title: Router exits at startup despite having reached a controller
    category: defects
    severity: critical
    program: router
    texts:
      - unable to connect to any controllers before timeout
    bug: {issue: openziti/ziti#4248, fixed: [2.0.4, 2.1.0], conclusive: false}
    meaning: >-
      The startup check can run between a disconnect and a reconnect, and wrongly time out. Usually, however, this
      message means that no controller was reachable.
    steps:
      - check: Check that a controller is reachable. If the router had connected before this message, restart it.

  - id: defect-ziti-4011
    title: Router closes healthy terminators hosted by older Go SDKs
    category: defects
    severity: error
    program: router
    texts:
      - 'post-create inspect: timed out waiting for response, closing terminator'
    bug: {issue: openziti/ziti#4011, fixed: [2.0.1, 2.1.0], since: '2.0.0', conclusive: false}
    meaning: >-
      The router does not recognize inspect responses from sdk-golang 1.1.0 to 1.5.3, and closes the terminator after
      about 10 minutes. The service is unreachable until it is rebound. An unresponsive hosting application causes the
      same message.
    steps:
      - prevent: If you cannot upgrade the router yet, rebuild hosting applications with sdk-golang 1.5.4 or later.

  - id: defect-ziti-4202
    title: Router's wss edge listener rejects all connections
    category: defects
    severity: error
    program: router
    texts:
      - no client certificate presented
    unless:
      - {text: OIDC cert PoP failed}
    bug: {issue: openziti/ziti#4202, fixed: [2.0.5, 2.1.0], since: '2.0.0'}
    meaning: Every connection fails with `no client certificate presented` after the outer handshake.
    steps:
      - repair: Until you upgrade, move non-browser clients to a `tls` listener.
    samples:
      no-match: ['{"level":"warning","msg":"OIDC cert PoP failed: no client certificate presented"}']

  - id: defect-ziti-4543
    title: Router deadlocks when it receives a new data model
    category: defects
    severity: error
    program: router
    frames:
      - common.syncAllSubscribersEvent.process
      - common.(*RouterDataModel).UnsubscribeFromIdentityChanges
    panic: Mutex
    bug: {issue: openziti/ziti#4543, fixed: [2.0.8, 2.1.0], since: '2.0.0'}
    meaning: >-
      A connected client's identity was deleted or disabled while the router was out of sync. The router then stops
      applying changes to identities and their services.
    steps:
      - repair: Restart the router.
        command: '@restart ziti-router'
        run-on: "{.at|the router's host}"
        warning: restarting drops all connections through this router.

  - id: defect-ziti-4552
    title: Router's UDP listener stops forwarding
    category: defects
    severity: error
    program: router
    frames:
      - router/xgress_udp.(*PacketSession).Close
      - (*listener).rx
    panic: chan send
    bug: {issue: openziti/ziti#4552, fixed: [2.0.9, 2.1.0]}
    meaning: >-
      A `proxy_udp` or `transport_udp` listener closed a session from its own event loop, which then waits for itself.
    steps:
      - repair: Restart the router.
        command: '@restart ziti-router'
        run-on: "{.at|the router's host}"
        warning: restarting drops all connections through this router.

  - id: defect-ziti-4489
    title: Router panics reporting a link to an unregistered controller
    category: defects
    severity: critical
    program: router
    frames:
      - router/link.(*linkRegistryImpl).syncRequiredLinkStates.func1
    panic: invalid memory address or nil pointer dereference
    bug: {issue: openziti/ziti#4489, fixed: [1.6.23, 2.0.9, 2.1.0]}
    meaning: >-
      The router tried to send a link's state over a control channel that it had already unregistered.
    steps:
      - repair: Restart the router if it has not restarted automatically.
        command: '@start ziti-router'
        run-on: "{.at|the router's host}"
        for: stopped

  - id: defect-ziti-4489-2
    same-as: defect-ziti-4489
    title: Router recovers from a panic while reporting a link to an unregistered controller
    severity: error
    program: router
    when: [{msg: panic during rate limited operation, backtrace: syncRequiredLinkStates.func1}]
    steps:
      - check: Check that the router has reconnected to its controllers. It then reports the link again.
        command: ziti fabric list routers 'limit none'
        expect: true in its ONLINE column.
    samples:
      match: ['{"backtrace":"goroutine 7 [running]:\npanic({0x1})\ngithub.com/openziti/ziti/v2/router/link.(*linkRegistryImpl).syncRequiredLinkStates.func1()","error":"runtime error: invalid memory address or nil pointer dereference","level":"error","msg":"panic during rate limited operation"}']
      no-match: ['{"backtrace":"goroutine 7 [running]:\npanic({0x1})","level":"error","msg":"panic during rate limited operation"}']

  - id: defect-ziti-4454
    title: Router panics on a half-established split link
    category: defects
    severity: critical
    program: router
    frames:
      - router/xlink_transport.(*splitImpl).IsClosed
    panic: invalid memory address or nil pointer dereference
    bug: {issue: openziti/ziti#4454, fixed: [1.6.22, 2.0.8, 2.1.0]}
    meaning: >-
      The router checked a split link while only one of its two channels had arrived.
    steps:
      - repair: Restart the router if it has not restarted automatically.
        command: '@start ziti-router'
        run-on: "{.at|the router's host}"
        for: stopped

  - id: defect-channel-301
    title: Process panics on a message with a malformed ReplyFor header
    category: defects
    severity: critical
    program: common
    frames:
      - .(*MessageHeader).IsReply
    panic: invalid memory address or nil pointer dereference
    bug: {issue: openziti/channel#301, product: OpenZiti, fixed: [1.6.21, 2.0.6, 2.1.0]}
    meaning: >-
      A peer sent a header of the wrong length, and any client that can connect can send another.
    steps:
      - repair: Restart the process if it has not restarted automatically.

  - id: defect-channel-246
    title: Failed hello exchanges leak file descriptors
    category: defects
    severity: error
    program: router
    texts:
      - too many open files
    bug: {issue: openziti/channel#246, fixed: [2.1.0], conclusive: false}
    meaning: >-
      A dial to a controller or router that fails during the hello can leave a socket open. More often, `too many open
      files` means that the limit is too low for the number of clients.
    steps:
      - repair: Fix any recurring dial errors and restart the process. If there are none, raise the open file limit.
        command: '@change-unit'
        warning: restarting drops all connections through this process.

  - id: defect-ziti-3444
    title: Router panics when OIDC and legacy clients share an identity
    category: defects
    severity: critical
    program: router
    frames:
      - router/state.(*ManagerImpl).HandleClientApiSessionTokenUpdate
      - router/xgress_edge.(*edgeClientConn).processTokenUpdate
    panic: invalid memory address or nil pointer dereference
    bug: {issue: openziti/ziti#3444, fixed: [2.0.0], since: '1.7.0'}
    meaning: The panic occurs when the OIDC client refreshes its token while both are connected.
    steps:
      - prevent: Until you upgrade, give each client its own identity.

  - id: defect-ziti-3511
    title: Router cannot proxy a service bound to 0.0.0.0
    category: defects
    severity: error
    program: router
    texts:
      - unable to resolve binding '0.0.0.0' on service
    bug: {issue: openziti/ziti#3511, fixed: [2.0.0], since: '1.7.0'}
    meaning: The router cannot resolve `0.0.0.0` as the binding in a `proxy.v1` config.
    steps:
      - repair: Set `binding` to an interface name. The proxy listens on that interface's first address.

  - id: defect-ziti-3337
    title: Router logs a spurious missing forwarder warning
    category: defects
    severity: info
    program: router
    texts:
      - no xgress edge forwarder for circuit
    bug: {issue: openziti/ziti#3337, fixed: [1.6.23, 2.0.0], since: '1.6.6'}
    meaning: Data arrived just after its circuit closed, which is routine. Fixed versions log this at debug level.
    steps:
      - repair: Ignore this message.
