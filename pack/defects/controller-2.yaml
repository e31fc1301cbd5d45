# Known bugs in the controller, 2.x. See "Known bugs" in docs/rules.md.
version: 1

signatures:
  - id: defect-ziti-4198
    title: Controller cannot route to a router after a heartbeat timeout
    category: defects
    severity: error
    program: controller
    texts:
      - can't route from %v -> %v
    bug: {issue: openziti/ziti#4198, fixed: [2.0.4, 2.1.0], since: '2.0.0', conclusive: false}
    meaning: >-
      The router's links were not reconciled after its control channel reconnected. This is probably
      openziti/ziti#4196. The error is legitimate if the routers really have no link.
    steps:
      - repair: Of the two routers in the message, restart the one that reconnected.
        warning: restarting drops all connections through this router.

  - id: defect-ziti-4116-4
    same-as: defect-ziti-4116
    severity: error
    title: Controller does not know the key that signed a token
    program: controller
    texts:
      - 'invalid kid: '
    meaning: >-
      Sessions with such a token fail. If a controller's certificate is renewed at runtime, as the 2.0 Linux packages
      do monthly, it signs with a key that its peers do not know.

  - id: defect-ziti-4196
    title: Controller ignores a router's links after a fast reconnect
    category: defects
    severity: error
    program: controller
    texts:
      - {text: 'ignoring links message processed from old router connection', level: info}
    capture: [routerId, linkId]
    harmless: [{times: 10, same: [routerId, linkId]}]
    bug: {issue: openziti/ziti#4196, fixed: [1.6.23, 2.0.4, 2.1.0], conclusive: false}
    meaning: >-
      Late cleanup of the old control channel removed the new connection and its links, so the controller routes
      nothing through a healthy router. One or two of these messages after a reconnect are normal.
    steps:
      - repair: >-
          Restart the router whose ID is {routerId|in `routerId`}; `ziti fabric list routers 'limit none'` shows its
          name.
        command: '@restart ziti-router'
        run-on: the router's host
        warning: restarting drops all connections through this router.
      - confirm: Confirm that the controller has the router's links.
        command: ziti fabric list links 'limit none'
        expect: links to or from that router, with the status "up".

  - id: defect-ziti-4196-2
    same-as: defect-ziti-4196
    severity: error
    title: Controller treats a reconnected router as disconnected
    program: controller
    texts:
      - {text: 'ignoring links message processed after router disconnected', level: info}
    capture: [routerId, linkId]
    harmless: [{times: 10, same: [routerId, linkId]}]
    meaning: >-
      Late cleanup of the old control channel also removed the new connection's entry. The message is normal during a
      real disconnect.

  - id: defect-ziti-4141
    title: Controller deletes legacy service sessions at every startup
    category: defects
    severity: error
    program: controller
    texts:
      - invalid session
    unless: [{program: zrok}]
    bug: {issue: openziti/ziti#4141, fixed: [2.0.3, 2.1.0], since: '2.0.0', conclusive: false}
    meaning: >-
      Sessions of non-admin clients that use legacy authentication are wrongly treated as having no policy. Dials fail
      until the clients create new ones. An occasional `invalid session` is normal.
    steps:
      - repair: Restart any clients that do not recover automatically.

  - id: defect-ziti-4104
    title: Controller keeps running with incomplete data after a failed restore
    category: defects
    severity: error
    claim: wrong-data
    program: controller
    when:
      - {msg: applying log resulted in error, error: snapshot}
      - {msg: applying log resulted in error, error: restor}
    samples:
      match:
        - '{"error":"unable to create gz reader for reading raft snapshot during restore: EOF","index":7,"level":"error","msg":"applying log resulted in error","time":"2026-11-22T19:32:20.163Z"}'
        - '{"error":"restore failed: no space left on device","index":7,"level":"error","msg":"applying log resulted in error","time":"2026-11-22T19:32:20.163Z"}'
      no-match:
        - '{"error":"database not open","index":7,"level":"error","msg":"applying log resulted in error","time":"2026-11-22T19:32:20.163Z"}'
    bug: {issue: openziti/ziti#4104, fixed: [2.0.3, 2.1.0], conclusive: false}
    meaning: >-
      A cluster member failed to load a restored or migrated database, but recorded the Raft entry as applied. It keeps
      running with incomplete data.
    steps:
      - check: >-
          If a restore or migration was in progress, stop writing through this controller and compare its data with
          another member's.
      - repair: If its data is incomplete and the other members have a leader, reset this controller and rejoin it.
        command: zlog rules show recipe-rejoin-node
        warning: this discards the controller's data. First confirm that the other members have a complete copy.
        risky: true

  - id: defect-ziti-4149
    title: Controller service fails with 217/USER after a package upgrade
    category: defects
    severity: critical
    program: controller
    texts:
      - 'ziti-controller.service: Main process exited, code=exited, status=217/USER'
    bug: {issue: openziti/ziti#4149, fixed: [2.0.2, 2.1.0], since: '2.0.0'}
    meaning: >-
      Upgrading the Linux package from 1.x to 2.0 while the controller is running skips creating its system user. The
      service cannot start, but its data is intact.
    steps:
      - repair: Rerun the package's setup, which creates the user. On an RPM host, use `dnf reinstall`.
        command: sudo dpkg --configure openziti-controller || sudo apt install --reinstall openziti-controller
        run-on: the controller's host
        warning: >-
          decline if prompted to configure the service; setup would create a new network. Reinstalling also installs
          any newer version, and a cluster is read-only while its versions differ.
      - repair: Start the controller.
        command: '@start ziti-controller'
        run-on: the controller's host
        for: any
      - confirm: Confirm that the controller stays up.
        command: '@status ziti-controller'
        expect: running, with no restart since yours.
        run-on: the controller's host

  - id: defect-ziti-3759
    title: Controller panics at startup without an advertiseAddress
    category: defects
    severity: critical
    program: controller
    frames:
      - controller/config.LoadConfig
    panic: 'interface conversion: interface {} is nil, not string'
    bug: {issue: openziti/ziti#3759, fixed: [2.0.0], since: '1.4.0', conclusive: false}
    meaning: >-
      The `ctrl` section has `options` but no `advertiseAddress`. An empty `db` or `dataDir` causes the same stack
      trace.
    steps:
      - repair: >-
          Set `ctrl.options.advertiseAddress` to `tls:<host>:<port>`, with a host in the certificate's SANs. If it is
          already set, fill in the empty `db` or `dataDir`.
        command: '@edit-config ziti-controller'
        run-on: the controller's host
        warning: a member whose address changes is unreachable until it is re-added to the cluster.

  - id: defect-xweb-32
    title: Web listener keeps serving its old certificate after renewal
    category: defects
    severity: error
    program: controller
    texts:
      - 'remote error: tls: expired certificate'
    bug: {issue: openziti/xweb#32, fixed: [2.0.0], conclusive: false}
    meaning: >-
      A listener with its own `identity` does not reload the certificate, and clients reject it after expiry. The
      error is legitimate if the files were never renewed.
    steps:
      - repair: Restart the controller, now and whenever that certificate is renewed.
        warning: restarting interrupts logins and new dials through this controller.
        cluster-warning: In a cluster, restart one at a time, to keep quorum.

  - id: defect-ziti-3777
    title: Controller panics during smart rerouting
    category: defects
    severity: critical
    program: controller
    frames:
      - controller/network.(*Network).calculateCircuitCost
    panic: invalid memory address or nil pointer dereference
    bug: {issue: openziti/ziti#3777, fixed: [2.0.0], since: '2.0.0-pre8'}
    meaning: In 2.0 pre-releases, the controller calculates the cost of a circuit that is still being created.
    steps:
      - prevent: Upgrade the controller to the latest 2.0 patch release, which has the fix from 2.0.0.
        upgrades: controller

  - id: defect-ziti-4442
    title: Controller panics when a router's tunneler dials an unknown service
    category: defects
    severity: critical
    program: controller
    frames:
      - controller/handler_edge_ctrl.(*baseTunnelRequestContext).loadServiceForName
      - controller/handler_edge_ctrl.(*createTunnelCircuitV2Handler).CreateCircuit
    panic: invalid memory address or nil pointer dereference
    bug: {issue: openziti/ziti#4442, fixed: [1.6.22, 2.0.7, 2.1.0]}
    meaning: The service name cannot be resolved, for example because it was just deleted or renamed.
    steps:
      - repair: Restart the controller if it has not restarted automatically.
        command: '@start ziti-controller'
        run-on: "{.at|the controller's host}"
        for: stopped
      - prevent: Until you upgrade, avoid deleting or renaming a service while a router's tunneler dials it.

  - id: defect-ziti-4442-2
    same-as: defect-ziti-4442
    severity: critical
    title: Controller's startup check panics during a snapshot restore
    program: controller
    frames:
      - controller/server.(*Controller).checkEdgeInitialized
    texts:
      - could not check if a default admin exists
    meaning: >-
      The default admin check reads the database after a snapshot restore has closed it. In that case, the controller
      had to restart anyway.
    steps:
      - repair: Restart the controller if it has not restarted automatically.
        command: '@start ziti-controller'
        run-on: "{.at|the controller's host}"
        for: stopped
      - investigate: If no restore precedes the panic, investigate the database error in the message.

  - id: defect-ziti-4542
    title: Controller deadlocks when a connected router is disabled
    category: defects
    severity: critical
    program: controller
    frames:
      - controller/model.(*RouterManager).UpdateCachedRouter
      - controller/network.(*Network).DisconnectRouter
    panic: Mutex
    bug: {issue: openziti/ziti#4542, fixed: [2.0.8, 2.1.0], since: '2.0.4'}
    meaning: >-
      The controller waits for a lock that it holds itself, so it applies no more changes and creates no circuits.
      Every member that the router was connected to hangs in the same way.
    steps:
      - repair: Restart each controller that hangs.
        command: '@restart ziti-controller'
        run-on: "{.at|the controller's host}"
        warning: restarting interrupts logins and new dials through this controller.
        cluster-warning: In a cluster, restart one at a time, to keep quorum.
        impact: stop
      - prevent: Until you upgrade, stop a router before you disable it.

  - id: defect-ziti-4611
    title: Controller deadlocks when posture data changes
    category: defects
    severity: error
    program: controller
    frames:
      - controller/model.(*PostureResponseManager).postureDataUpdated.func1
      - bbolt.(*DB).beginTx
    panic: Mutex
    bug: {issue: openziti/ziti#4611, fixed: [1.6.23, 2.0.9, 2.1.0]}
    meaning: >-
      For an identity with legacy API sessions, the controller opens one database transaction inside another. If the
      database file grows between the two, all reads and writes stop.
    steps:
      - repair: Restart the controller.
        command: '@restart ziti-controller'
        run-on: "{.at|the controller's host}"
        warning: restarting interrupts logins and new dials through this controller.
        cluster-warning: In a cluster, restart one at a time, to keep quorum.
        impact: stop

  - id: defect-ziti-4714
    title: Controller panics on a PUT of a fabric router
    category: defects
    severity: critical
    program: controller
    frames:
      - controller/model.(*RouterManager).ApplyUpdate
    panic: invalid memory address or nil pointer dereference
    bug: {issue: openziti/ziti#4714, fixed: [1.6.23, 2.0.9, 2.1.0], since: '1.6.3'}
    meaning: >-
      A client of the fabric API replaced a router with `PUT`. In a cluster, each member panics when it applies that
      change, and again after every restart.
    steps:
      - repair: Restart the controller if it has not restarted automatically.
        command: '@start ziti-controller'
        run-on: "{.at|the controller's host}"
        for: stopped
      - prevent: Until you upgrade, change routers with `PATCH`, as `ziti fabric update router` does.

  - id: defect-ziti-4229
    title: CA auto-enrollment panics and hides the real error
    category: defects
    severity: error
    program: controller
    frames:
      - controller/model.(*EnrollModuleCa).completeCertAuthenticatorEnrollment
    panic: index out of range [0] with length 0
    bug: {issue: openziti/ziti#4229, fixed: []}
    meaning: The new identity could not be saved, for example because the CA's identity roles start with `#` or `@`.
    steps:
      - repair: >-
          Set the roles without `#` or `@`, listing all of them because the list is replaced: `ziti edge update ca
          <name> -a <role1>,<role2>`.
        warning: >-
          on controllers 1.6.17 and earlier, 1.7 and 2.0.0, this adds an empty external ID claim to a CA that had
          none, which blocks new enrollments. Clear it with `ziti edge update ca <name> --clear-external-id-claim`
          (CLI 1.6.18 or 2.0.1 and later).
      - confirm: Confirm that a device with a certificate from this CA can enroll and authenticate.

  - id: defect-ziti-4193
    title: 'Router cannot host a service: invalid edge router for session'
    category: defects
    severity: error
    program: controller
    texts:
      - invalid edge router for session
    bug: {issue: openziti/ziti#4193, fixed: [2.1.0], conclusive: false}
    meaning: >-
      A hosting router is missing an edge router policy or service edge router policy; no session is involved, and the
      router logs nothing. For a client session, the error correctly means that it cannot use this router for the
      service.
    steps:
      - check: Find the missing policy with `ziti edge policy-advisor services <service> <identity>`.
      - repair: If the identity should host the service through that router, create the missing policy.
        warning: >-
          name only that identity, service and router in its roles. A service policy without `--posture-check-roles`
          bypasses the service's posture checks.
        risky: true

  - id: defect-ziti-4160
    title: Service has no terminators after a leader change
    category: defects
    severity: error
    program: controller
    texts:
      - cluster has no leader, unable to handle create terminator request
    bug: {issue: openziti/ziti#4160, fixed: [2.0.3, 2.1.0], since: '1.8.0-pre3', conclusive: false}
    meaning: >-
      The controller dropped a terminator request while the cluster had no leader. The router waits minutes before it
      retries, even if a leader is back sooner.
    steps:
      - repair: >-
          If the service is still down, confirm with `ziti agent cluster list` that there is a leader, then restart the
          hosting application.
      - confirm: Confirm that the service is hosted again.
        command: ziti edge list terminators 'limit none'
        expect: a row for the service.

  - id: defect-ziti-4125
    title: Legacy client loops on invalid session errors
    category: defects
    severity: error
    program: controller
    texts:
      - invalid session
    unless: [{program: zrok}]
    bug: {issue: openziti/ziti#4125, fixed: [2.0.3, 2.1.0], since: '1.7.0', conclusive: false}
    meaning: >-
      The controller returns an existing session with a token issued for a different one, so the client retries
      indefinitely. This was seen after a migration from standalone to HA. An occasional `invalid session` is normal.
    steps:
      - repair: Restart the client to force re-authentication.

  - id: defect-ziti-4063
    title: External JWT enrollment fails when the attribute claim is missing
    category: defects
    severity: error
    program: controller
    texts:
      - 'could not resolve attribute claim property %s: could not resolve json pointer'
    bug: {issue: openziti/ziti#4063, fixed: [2.0.3, 2.1.0], since: '1.8.0-pre1', conclusive: false}
    meaning: >-
      The controller wrongly requires the role attribute claim. It discards this error and logs only `no valid
      candidate tokens were found`, which zlog reports as `enroll-token-refused`.
    steps:
      - prevent: Until you upgrade, configure the identity provider to always send the claim, even as an empty list.

  - id: defect-ziti-3992
    title: Controller panics when a web listener fails to open
    category: defects
    severity: critical
    program: controller
    frames:
      - xweb.(*Server).Start.func1
    panic: invalid memory address or nil pointer dereference
    texts:
      - 'error creating listener for server: %s at %s, %v'
    bug: {issue: openziti/ziti#3992, fixed: [2.1.0], since: '1.8.0-pre1'}
    meaning: >-
      The listener failed for the reason in `error creating listener for server`. For example, its address is in use,
      or an overlay bind point failed to authenticate because its redirect URI is not in `redirectURIs`.
    steps:
      - repair: >-
          Fix the error logged just before the panic, and start the controller. If a redirect URI was rejected, append
          it to `redirectURIs` and keep the other entries. If the list is new, also include the defaults, because it
          replaces them; see `zlog rules show oidc-request-refused`.
        command: '@change-config'

  - id: defect-ziti-4145
    title: 'Pre-upgrade sessions are rejected: token is malformed'
    category: defects
    severity: error
    program: controller
    texts:
      - 'token is malformed: token contains an invalid number of segments'
    bug: {issue: openziti/ziti#4145, fixed: [2.0.3, 2.1.0], since: '1.7.0', conclusive: false}
    meaning: >-
      After an upgrade to 1.7 or 2.0, the controller rejects older service sessions without telling clients to replace
      them. Any other malformed token causes the same error.
    steps:
      - repair: Restart the affected clients.

  - id: defect-ziti-4247
    title: Router with a stale control channel cannot reconnect
    category: defects
    severity: error
    program: controller
    texts:
      - text: no existing channel found for underlay, but isFirstGroupConnection not set, closing connection
        level: info
    capture: [underlayId]
    harmless: [{times: 10, same: [underlayId]}]
    bug: {issue: openziti/ziti#4247, fixed: [2.0.4, 2.1.0], since: '2.0.0', conclusive: false}
    meaning: >-
      If a control channel dies without the router noticing, the router holds it for about 15 minutes and its new
      underlays are rejected. The fix is in the router. One or two of these messages after a restart are normal.
    steps:
      - repair: Restart the router.
        command: '@restart ziti-router'
        run-on: the dialing router's host
        warning: restarting drops all connections through this router.
      - confirm: Confirm that the router is online.
        command: ziti fabric list routers 'limit none'
        expect: true in its ONLINE column.

  - id: defect-ziti-3613
    title: Controller panics migrating a standalone database to a cluster
    category: defects
    severity: critical
    program: controller
    frames:
      - controller/env.(*AppEnv).InitTimelineId
      - controller.(*Controller).InitTimelineId
      - controller/raft.(*InitClusterIdCmd).Apply
      - controller/raft.(*BoltDbFsm).Apply
    panic: timelineId initialization attempted after startup
    bug: {issue: openziti/ziti#3613, fixed: [2.0.0], since: '2.0.0-pre1'}
    meaning: In 2.0 pre-releases, bootstrapping a cluster from the database in `db:` triggers the panic.
    steps:
      - repair: Upgrade the controller to the latest 2.0 patch release, which has the fix from 2.0.0, and start it.
        upgrades: controller
      - repair: >-
          If the cluster then starts without the data, import the database as `zlog rules show raft-bootstrap-panic`
          describes.

  - id: defect-ziti-3575
    title: Controller panics on a JWT with no kid header
    category: defects
    severity: error
    program: controller
    frames:
      - controller/env.(*AppEnv).JwtSignerKeyFunc
    panic: 'interface conversion: interface {} is nil, not string'
    bug: {issue: openziti/ziti#3575, fixed: [2.0.0]}
    meaning: >-
      An API request with such a token fails, and the controller keeps running. If a router forwards the token, the
      controller exits.
    steps:
      - investigate: Identify the client that sends the token.

  - id: defect-ziti-3746
    title: Controller leaks a goroutine on every router reconnect
    category: defects
    severity: error
    program: controller
    when: [{goroutines: {exists: true}, frames: '(*connectEventsHandler).processEvents'}]
    capture: {count: [{field: goroutines}]}
    bug: {issue: openziti/ziti#3746, fixed: [2.0.0], since: '1.8.0-pre1'}
    meaning: >-
      In 1.8 and 2.0 pre-releases, memory use grows when routers reconnect often. The dump shows {count|hundreds of}
      goroutines in `processEvents`, and a healthy controller has one per connected router.
    steps:
      - prevent: Upgrade the controller to the latest 2.0 patch release, which has the fix from 2.0.0.
        upgrades: controller
    samples:
      match:
        - |-
          goroutine 100 [select]:
          github.com/openziti/ziti/v2/controller/handler_edge_ctrl.(*connectEventsHandler).processEvents(0xc000123000)
          	github.com/openziti/ziti/v2/controller/handler_edge_ctrl/connect_events.go:80 +0x8a
          ...5000 goroutines have this stack
      no-match:
        - |-
          goroutine 100 [select]:
          github.com/openziti/ziti/v2/controller/handler_edge_ctrl.(*connectEventsHandler).processEvents(0xc000123000)
          	github.com/openziti/ziti/v2/controller/handler_edge_ctrl/connect_events.go:80 +0x8a

  - id: defect-ziti-3333
    title: Successful password logins count as failures and lock the identity
    category: defects
    severity: error
    program: controller
    texts:
      - updb auth failed, max attempts exceeded
    bug: {issue: openziti/ziti#3333, fixed: [2.0.0], conclusive: false}
    meaning: >-
      The controller counts valid UPDB authentications toward the attempt limit. Incorrect passwords cause the same
      message.
    steps:
      - repair: >-
          Rule out password guessing, restart the controller to reset the count, and unlock the identity. For the
          procedure, see `zlog rules show login-locked-after-failures`.
        warning: restarting interrupts logins and new dials through this controller.
        cluster-warning: In a cluster, restart one at a time, to keep quorum.
