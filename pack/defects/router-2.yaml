version: 1

signatures:
  - id: defect-ziti-4116
    title: Sessions are refused after a controller renewed its certificate
    category: defects
    severity: error
    program: router
    texts:
      - public key not found
    defect: {issue: openziti/ziti#4116, fixed: [], sure: false}
    meaning: >-
      A controller's certificate was renewed while it ran (the Linux packages of 2.0 do this monthly by a timer). It signs
      with the new key at once, but routers and other controllers do not know that key. Every new session is refused until
      a restart. Right after a new controller has joined, a few such lines are normal.
    steps:
      - do: >-
          Restart the controllers one after the other, now and after each renewal; systemctl list-timers names the next one
          (ziti-controller-cert-renewal)

  - id: defect-ziti-4348
    title: Process check without a signer refuses every device
    category: defects
    severity: error
    program: router
    texts:
      - 'valid signer not found, given: %v, expected one of: %v'
    defect: {issue: openziti/ziti#4348, fixed: [2.1.0], sure: false}
    meaning: >-
      A posture check for a single process names no signer. The router asks for an empty one and refuses everybody who
      logs in by OIDC. If the check does name signers, the line can be right; the list in it shows the hashes, not the
      signers.
    steps:
      - do: >-
          Use a process-multi check for this process: it does not have this defect. For the 2.0 line look for
          openziti/ziti#4348 in the notes of releases after 2.0.4.

  - id: defect-ziti-4319
    title: Operating system check without a version refuses every device
    category: defects
    severity: error
    program: router
    texts:
      - 'none of the given values were in the valid values, given: %v, valid: []'
    defect: {issue: openziti/ziti#4319, fixed: [2.0.5, 2.1.0]}
    meaning: A posture check names an operating system without any version. The router then accepts no version.
    steps:
      - do: Add a version range that covers all, such as >=0.0.0, to the check.

  - id: defect-ziti-4320
    title: MAC check always fails for clients with the C SDK
    category: defects
    severity: error
    program: router
    texts:
      - 'none of the given values were in the valid values, given: %v, valid: %v'
    defect: {issue: openziti/ziti#4320, fixed: [2.0.5, 2.1.0], sure: false}
    meaning: >-
      A MAC posture check applies to clients with the C SDK, such as ziti-edge-tunnel and the desktop clients. The router
      compares aa:bb:cc with aabbcc, and they never match. Other values than MAC addresses in the line mean an ordinary
      refusal.

  - id: defect-ziti-4260
    title: Router crashes on a MAC check without addresses
    category: defects
    severity: critical
    program: router
    frames:
      - router/posture.MacCheck.Evaluate
    panic: invalid memory address or nil pointer dereference
    defect: {issue: openziti/ziti#4260, fixed: [2.0.3, 2.1.0], since: '1.7.0'}
    meaning: It happens when a MAC posture check applies to a dial or bind and the client has reported no addresses.
    steps:
      - do: Let the service manager restart the router, then upgrade it. Leave the posture check as it is.

  - id: defect-ziti-4260-2
    title: Router crashes on a domain check without a domain
    category: defects
    severity: critical
    program: router
    frames:
      - router/posture.(*DomainCheck).Evaluate
    panic: invalid memory address or nil pointer dereference
    defect: {issue: openziti/ziti#4260, fixed: [2.0.3, 2.1.0], since: '1.7.0'}
    meaning: It happens when a domain posture check applies to a dial or bind and the client has reported no domain.
    steps:
      - do: Let the service manager restart the router, then upgrade it. Leave the posture check as it is.

  - id: defect-ziti-4318
    title: Log has a stack trace for missing posture data
    category: defects
    severity: info
    program: router
    texts:
      - posture check evaluation panicked, treating as failed
    defect: {issue: openziti/ziti#4318, fixed: [2.0.5, 2.1.0], since: '2.0.3', sure: false}
    meaning: >-
      The client has not reported what a MAC or domain posture check asks for. The refusal is right; only the stack in the
      log is more than an ordinary message.
    steps:
      - do: 'Find out why the client does not report the value: it is an old client, or it may not read the value.'

  - id: defect-ziti-4094
    title: Clients refused if their CA differs from the controllers'
    category: defects
    severity: error
    program: router
    texts:
      - invalid client certificate for api session
    defect: {issue: openziti/ziti#4094, fixed: [2.0.4, 2.1.0], since: '2.0.0', sure: false}
    meaning: >-
      The controllers sign clients' certificates with a CA that has another root than their own certificates. The router
      does not recognise such a client.

  - id: defect-ziti-4149-2
    title: Router lacks its system user after a package upgrade
    category: defects
    severity: critical
    program: router
    texts:
      - 'ziti-router.service: Main process exited, code=exited, status=217/USER'
    defect: {issue: openziti/ziti#4149, fixed: [2.0.2, 2.1.0], since: '2.0.0'}
    meaning: >-
      The Linux package was upgraded from 1.x to 2.0 while the router ran. The system user that the service needs was not
      created, and the service does not start. Its identity is unchanged.
    steps:
      - do: Install the same package again, now that the service is stopped.

  - id: defect-ziti-4058
    title: Comparing the data model crashes every router that is asked
    category: defects
    severity: critical
    program: router
    frames:
      - common.(*RouterDataModel).Diff
      - router/state.(*ValidateDataStateRequestHandler).HandleReceive
    panic: cannot handle unexported field at
    defect: {issue: openziti/ziti#4058, fixed: [2.0.1, 2.1.0], since: '1.3.0'}
    meaning: >-
      Somebody compares the routers' data model with the controller's (ziti fabric validate router-data-model) while a
      session is revoked or an identity has its own service configuration. All routers that are asked crash together.
    steps:
      - do: Do not run this command before the upgrade.

  - id: defect-ziti-3857
    title: Clients are refused when another controller takes over
    category: defects
    severity: error
    program: router
    texts:
      - invalid client certificate for api session
    defect: {issue: openziti/ziti#3857, fixed: [2.0.0], since: '2.0.0-pre12', sure: false}
    meaning: >-
      It happens in pre-releases of 2.0, in a cluster where each controller signs with its own certificate: a client that
      logs in by an external JWT is refused when another controller takes over.
    steps:
      - do: Upgrade to 2.0.0 or later.

  - id: defect-ziti-3493
    title: Controller routes over links that no longer exist
    category: defects
    severity: error
    program: router
    texts:
      - invalid link destination %v
    defect: {issue: openziti/ziti#3493, fixed: [2.0.0], sure: false}
    meaning: >-
      A router was cut off from the controller for long, and links ended in between. The controller keeps them and sends
      circuits over them. Just after a link has ended the line is normal.
    steps:
      - do: Restart the controller, in a cluster one after the other.

  - id: defect-ziti-3778
    title: Router freezes when it gets a new data model
    category: defects
    severity: error
    program: router
    frames:
      - router/state.(*ManagerImpl).RouterDataModel
      - router/state.(*ManagerImpl).SetRouterDataModel
    defect: {issue: openziti/ziti#3778, fixed: [2.0.0], since: '2.0.0-pre5'}
    meaning: >-
      In pre-releases of 2.0 the router gets a whole new data model and waits for itself. It hosts and intercepts nothing
      new (seen in a goroutine dump, in a sleep that does not end).
    steps:
      - do: Upgrade to 2.0.0 or later.

  - id: defect-ziti-4248
    title: Router gives up at start although it had a controller
    category: defects
    severity: critical
    program: router
    texts:
      - unable to connect to any controllers before timeout
    defect: {issue: openziti/ziti#4248, fixed: [2.1.0], sure: false}
    meaning: >-
      Usually the line is simply true: no controller could be reached for the whole startup timeout. The defect: the check
      happens between two control channels, although a controller had been reached.
    steps:
      - do: >-
          Make sure that a controller can be reached. If the router was connected before this line, let the service
          manager restart it.

  - id: defect-ziti-4011
    title: Router closes good terminators of hosts with an older SDK
    category: defects
    severity: error
    program: router
    texts:
      - 'post-create inspect: timed out waiting for response, closing terminator'
    defect: {issue: openziti/ziti#4011, fixed: [2.0.1, 2.1.0], since: '2.0.0', sure: false}
    meaning: >-
      About 12 minutes after a terminator was created the router closes it if its host has sdk-golang 1.1.0 to 1.5.3,
      because it does not recognise the host's answer. The service cannot be reached until the host binds again. A host
      that really does not answer gives the same line.
    steps:
      - do: Run hosts with sdk-golang 1.5.4 or later.

  - id: defect-ziti-4202
    title: Every connection to a wss edge listener is refused
    category: defects
    severity: error
    program: router
    texts:
      - no client certificate presented
    defect: {issue: openziti/ziti#4202, fixed: [2.1.0], since: '2.0.0'}
    meaning: The router has an edge listener of type wss. It refuses every connection to it after the outer handshake.
    steps:
      - do: >-
          Clients other than browsers can use a tls listener; for the 2.0 line look for openziti/ziti#4289 in the notes of
          releases after 2.0.3.

  - id: defect-channel-246
    title: Failed connection attempts use up the open files
    category: defects
    severity: error
    program: router
    texts:
      - too many open files
    defect: {issue: openziti/channel#246, fixed: [2.1.0], sure: false}
    meaning: >-
      A controller or router answers when it is dialled, but its hello fails, again and again. Each attempt leaves a
      connection open. More often the limit is simply too low for the number of clients.
    steps:
      - do: >-
          Fix the cause of the failed connections (the error of the dial names it) and restart. Without such errors raise
          the limit.

  - id: defect-ziti-3444
    title: Router crashes when one identity has two kinds of login
    category: defects
    severity: critical
    program: router
    frames:
      - router/state.(*ManagerImpl).HandleClientApiSessionTokenUpdate
      - router/xgress_edge.(*edgeClientConn).processTokenUpdate
    panic: invalid memory address or nil pointer dereference
    defect: {issue: openziti/ziti#3444, fixed: [2.0.0], since: '1.7.0'}
    meaning: An OIDC client and a legacy client use one identity at the same time, and the OIDC client renews its token.
    steps:
      - do: Give each client its own identity.

  - id: defect-ziti-3511
    title: Service with the proxy binding 0.0.0.0 does not start
    category: defects
    severity: error
    program: router
    texts:
      - unable to resolve binding '0.0.0.0' on service
    defect: {issue: openziti/ziti#3511, fixed: [2.0.0], since: '1.7.0'}
    meaning: It happens when a proxy.v1 configuration binds to 0.0.0.0.
    steps:
      - do: Name an interface or its address as binding.

  - id: defect-ziti-3337
    title: Harmless warning at the end of a circuit
    category: defects
    severity: info
    program: router
    texts:
      - no xgress edge forwarder for circuit
    defect: {issue: openziti/ziti#3337, fixed: [2.0.0], since: '1.6.6'}
    meaning: >-
      This is late data of a circuit that has just ended. It is usual at the end of a circuit; later releases write it at
      debug level only.
    steps:
      - do: Ignore it.
