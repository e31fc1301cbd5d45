version: 1

signatures:
  - id: defect-ziti-4198
    title: No path to a router after its control connection broke
    category: defects
    severity: error
    program: controller
    texts:
      - can't route from %v -> %v
    defect: {issue: openziti/ziti#4198, fixed: [], since: '2.0.0', sure: false}
    meaning: >-
      A router's control channel broke after missed heartbeats and came back, but the links of that router are not
      corrected on both sides. This is probably the same as openziti/ziti#4196, which 2.1.0 fixes. If the two routers
      really have no link to each other, the line is simply true.
    steps:
      - do: >-
          Restart the router named in the line; for the 2.0 line look for openziti/ziti#4264 in the notes of releases after
          2.0.3.

  - id: defect-ziti-4116-4
    title: Logins fail at random after a certificate renewal
    category: defects
    severity: error
    program: controller
    texts:
      - 'invalid kid: '
    defect: {issue: openziti/ziti#4116, fixed: [], sure: false}
    meaning: >-
      Another controller's certificate was renewed while it ran (the Linux packages of 2.0 do this monthly by a timer). It
      signs with the new key at once, and nobody else knows that key. In a cluster new sessions fail at random.
    steps:
      - do: >-
          Restart the controllers one after the other, now and after each renewal; systemctl list-timers names the next one
          (ziti-controller-cert-renewal)

  - id: defect-ziti-4196
    title: Controller ignores a router that has connected again
    category: defects
    severity: error
    program: controller
    texts:
      - ignoring links message processed from old router connection
    defect: {issue: openziti/ziti#4196, fixed: [2.1.0], sure: false}
    meaning: >-
      A router's control channel breaks and comes back quickly. The late end of the old one removes the new one's entry
      and links with it. The router works, but the controller sends nothing over it. Once or twice after a reconnect the
      line is normal.
    steps:
      - do: Restart the router; for the 2.0 line look for openziti/ziti#4264 in the notes of releases after 2.0.3.

  - id: defect-ziti-4196-2
    title: Controller ignores a router that has connected again
    category: defects
    severity: error
    program: controller
    texts:
      - ignoring links message processed after router disconnected
    defect: {issue: openziti/ziti#4196, fixed: [2.1.0], sure: false}
    meaning: >-
      A router's control channel breaks and comes back quickly. The late end of the old one removes the new one's entry
      with it, and the controller acts as if the router were away. During a real disconnect the line is normal.
    steps:
      - do: Restart the router; for the 2.0 line look for openziti/ziti#4264 in the notes of releases after 2.0.3.

  - id: defect-ziti-4141
    title: Every start of the controller deletes all sessions
    category: defects
    severity: error
    program: controller
    texts:
      - invalid session
    defect: {issue: openziti/ziti#4141, fixed: [2.0.3, 2.1.0], since: '2.0.0', sure: false}
    meaning: >-
      After each start the controller deletes the service sessions of all clients that log in the older way and are no
      administrators, as if no policy covered them. Dials fail until the clients have new sessions. Now and then the line
      is normal.
    steps:
      - do: Restart the clients that do not recover by themselves.

  - id: defect-ziti-4104
    title: Cluster member keeps running after a failed restore
    category: defects
    severity: error
    program: controller
    when:
      - {msg: applying log resulted in error, error: snapshot}
      - {msg: applying log resulted in error, error: restor}
    samples:
      match:
        - '{"error":"unable to create gz reader for reading raft snapshot during restore: EOF","index":7,"level":"error","msg":"applying log resulted in error","time":"2026-11-22T19:32:20.163Z"}'
        - '{"error":"restore failed: no space left on device","index":7,"level":"error","msg":"applying log resulted in error","time":"2026-11-22T19:32:20.163Z"}'
      other:
        - '{"error":"database not open","index":7,"level":"error","msg":"applying log resulted in error","time":"2026-11-22T19:32:20.163Z"}'
    defect: {issue: openziti/ziti#4104, fixed: [2.0.3, 2.1.0], sure: false}
    meaning: >-
      A cluster member cannot load a restored or migrated database, but notes the step as done, and goes on with
      incomplete data.
    steps:
      - do: >-
          Only if you were restoring or migrating: do not enter new data through this controller, and compare its lists
          with those of another one.

  - id: defect-ziti-4149
    title: Controller lacks its system user after a package upgrade
    category: defects
    severity: critical
    program: controller
    texts:
      - 'ziti-controller.service: Main process exited, code=exited, status=217/USER'
    defect: {issue: openziti/ziti#4149, fixed: [2.0.2, 2.1.0], since: '2.0.0'}
    meaning: >-
      The Linux package was upgraded from 1.x to 2.0 while the controller ran. The system user that the service needs was
      not created, and the service does not start. The data is unchanged.
    steps:
      - do: Install the same package again, now that the service is stopped.

  - id: defect-ziti-3759
    title: Controller crashes at start without an advertiseAddress
    category: defects
    severity: critical
    program: controller
    frames:
      - controller/config.LoadConfig
    panic: 'interface conversion: interface {} is nil, not string'
    defect: {issue: openziti/ziti#3759, fixed: [2.0.0], since: '1.4.0', sure: false}
    meaning: >-
      It happens at the start, when the ctrl section has options but no advertiseAddress among them; an empty db or
      dataDir gives the same trace.
    steps:
      - do: Add options/advertiseAddress to the ctrl section, with an address that the certificate names.

  - id: defect-xweb-32
    title: Web listener keeps its old certificate after a renewal
    category: defects
    severity: error
    program: controller
    texts:
      - 'remote error: tls: expired certificate'
    defect: {issue: openziti/xweb#32, fixed: [2.0.0], sure: false}
    meaning: >-
      A web listener with its own identity keeps the old certificate after a renewal. Clients refuse it once it has
      expired. If the files were not renewed, the line is simply true.
    steps:
      - do: Restart the controller after each renewal of that certificate.

  - id: defect-ziti-3777
    title: Controller crashes while it looks for better paths
    category: defects
    severity: critical
    program: controller
    frames:
      - controller/network.(*Network).calculateCircuitCost
    panic: invalid memory address or nil pointer dereference
    defect: {issue: openziti/ziti#3777, fixed: [2.0.0], since: '2.0.0-pre8'}
    meaning: 'It happens in pre-releases of 2.0: the controller looks for better paths while a circuit is still being built.'
    steps:
      - do: Upgrade to 2.0.0 or later.

  - id: defect-ziti-4442
    title: Controller crashes when a router dials an unknown service
    category: defects
    severity: critical
    program: controller
    frames:
      - controller/handler_edge_ctrl.(*baseTunnelRequestContext).loadServiceForName
      - controller/handler_edge_ctrl.(*createTunnelCircuitV2Handler).CreateCircuit
    panic: invalid memory address or nil pointer dereference
    defect: {issue: openziti/ziti#4442, fixed: []}
    meaning: >-
      A router's tunneler dials a service name that the controller cannot resolve, for instance one just deleted or renamed.
    steps:
      - do: >-
          Let the service manager restart the controller. Correct tunneler settings that name a missing service. In
          September 2026 no release had the fix: look for this number in newer release notes.

  - id: defect-ziti-4442-2
    title: Start-up check panics when a controller restores a snapshot
    category: defects
    severity: critical
    program: controller
    frames:
      - controller/server.(*Controller).checkEdgeInitialized
    texts:
      - could not check if a default admin exists
    defect: {issue: openziti/ziti#4442, fixed: []}
    meaning: >-
      A clustered controller restores a snapshot and stops for it while its start-up check still reads the closed
      database. The restart itself is intended, only the panic is wrong.
    steps:
      - do: 'Nothing is lost: let the service manager start it again. The lines before show that a snapshot was restored.'

  - id: defect-ziti-4229
    title: Enrolment through a CA fails and hides the true error
    category: defects
    severity: error
    program: controller
    frames:
      - controller/model.(*EnrollModuleCa).completeCertAuthenticatorEnrollment
    panic: index out of range [0] with length 0
    defect: {issue: openziti/ziti#4229, fixed: []}
    meaning: >-
      An automatic enrolment through a CA cannot save the new identity, usually because the CA's identity roles begin with
      # or @. The real error is lost.
    steps:
      - do: >-
          Write the CA's roles without # and @. Give all of them, since the list is replaced: ziti edge update ca NAME -a
          ROLE1,ROLE2.

  - id: defect-ziti-4193
    title: Misleading error when a router may not host a service
    category: defects
    severity: error
    program: controller
    texts:
      - invalid edge router for session
    defect: {issue: openziti/ziti#4193, fixed: [2.1.0], sure: false}
    meaning: >-
      A router that hosts services itself lacks an edge router policy or a service edge router policy. The text is about a
      session that does not exist, and the router's own log says nothing. For a client's session the text is right: it may
      not use this router for the service.
    steps:
      - do: 'See which policy is missing: ziti edge policy-advisor services SERVICE IDENTITY.'

  - id: defect-ziti-4160
    title: Hosted service lacks terminators after a change of leader
    category: defects
    severity: error
    program: controller
    texts:
      - cluster has no leader, unable to handle create terminator request
    defect: {issue: openziti/ziti#4160, fixed: [2.0.3, 2.1.0], since: '2.0.0', sure: false}
    meaning: >-
      The members of the cluster change and it has no leader for a moment. The request is dropped and the hosted service
      has no terminators for minutes. If the line does not stop, the cluster has really lost its leader.
    steps:
      - do: >-
          Wait some minutes for the router's next attempt, or restart the host. If the line goes on, look at: ziti agent
          cluster list.

  - id: defect-ziti-4125
    title: Client gets a session token that the controller refuses
    category: defects
    severity: error
    program: controller
    texts:
      - invalid session
    defect: {issue: openziti/ziti#4125, fixed: [2.0.3, 2.1.0], since: '1.7.0', sure: false}
    meaning: >-
      A client with a legacy session gets an existing session again, but a token made for another one. It fails and
      retries endlessly, usually after a single controller became a cluster. Now and then the line is normal: the session
      has ended.
    steps:
      - do: Restart the client so that it logs in again.

  - id: defect-ziti-4063
    title: Enrolment by external JWT fails if the role claim is missing
    category: defects
    severity: error
    program: controller
    texts:
      - could not resolve json pointer
    defect: {issue: openziti/ziti#4063, fixed: [2.0.3, 2.1.0], since: '2.0.0', sure: false}
    meaning: >-
      Somebody enrols with an external JWT that does not have the attribute claim. A missing claim for the name or the id
      gives the same text and is no defect.
    steps:
      - do: Have the identity provider always send the claim, if only as an empty list.

  - id: defect-ziti-3992
    title: Controller crashes when a web listener cannot open its port
    category: defects
    severity: critical
    program: controller
    frames:
      - xweb.(*Server).Start.func1
    panic: invalid memory address or nil pointer dereference
    texts:
      - 'error creating listener for server: %s at %s, %v'
    defect: {issue: openziti/ziti#3992, fixed: [2.1.0], since: '2.0.0'}
    meaning: >-
      One web listener cannot be opened: its address is in use, or, on an overlay bind point, the login is refused because
      its redirect URI is not among redirectURIs.
    steps:
      - do: >-
          Fix the cause that the line just before the panic names: free the port, or add the callback URI to redirectURIs.

  - id: defect-ziti-4145
    title: Sessions from before the upgrade are refused as malformed
    category: defects
    severity: error
    program: controller
    texts:
      - 'token is malformed: token contains an invalid number of segments'
    defect: {issue: openziti/ziti#4145, fixed: [2.0.3, 2.1.0], since: '1.7.0', sure: false}
    meaning: >-
      After an upgrade to 1.7 or 2.0 clients come with service sessions from before it. They are refused and not told to
      get new ones. Any other damaged token gives the same text.
    steps:
      - do: Restart the clients.

  - id: defect-ziti-4247
    title: Controller refuses a router because it keeps a dead connection
    category: defects
    severity: error
    program: controller
    texts:
      - no existing channel found for underlay, but isFirstGroupConnection not set, closing connection
    defect: {issue: openziti/ziti#4247, fixed: [2.1.0], since: '2.0.0', sure: false}
    meaning: >-
      The controller vanished without closing the control channel, and a router kept the dead channel for up to 15
      minutes. The controller that came back refuses what the router dials. The defect is the router's: its release
      counts. Once or twice after a restart the line is normal.
    steps:
      - do: Restart the router that dials.

  - id: defect-ziti-3613
    title: Controller crashes when its database is moved to a cluster
    category: defects
    severity: critical
    program: controller
    frames:
      - controller/env.(*AppEnv).InitTimelineId
      - controller.(*Controller).InitTimelineId
      - controller/raft.(*InitClusterIdCmd).Apply
      - controller/raft.(*BoltDbFsm).Apply
    panic: timelineId initialization attempted after startup
    defect: {issue: openziti/ziti#3613, fixed: [2.0.0], since: '2.0.0-pre1'}
    meaning: >-
      It happens in pre-releases of 2.0, when an existing database named by db: in the configuration becomes a cluster.
    steps:
      - do: Upgrade to 2.0.0 or later.

  - id: defect-ziti-3575
    title: JWT without a key id causes a panic
    category: defects
    severity: error
    program: controller
    frames:
      - controller/env.(*AppEnv).JwtSignerKeyFunc
    panic: 'interface conversion: interface {} is nil, not string'
    defect: {issue: openziti/ziti#3575, fixed: [2.0.0]}
    meaning: It happens when a request has a JWT without kid in its header.
    steps:
      - do: Others are not affected. Find the client that sends the token.

  - id: defect-ziti-3746
    title: Controller's memory grows each time a router reconnects
    category: defects
    severity: error
    program: controller
    frames:
      - controller/handler_edge_ctrl.(*connectEventsHandler).processEvents
    defect: {issue: openziti/ziti#3746, fixed: [2.0.0], since: '1.8.0-pre1', sure: false}
    meaning: >-
      In pre-releases of 2.0 every connect of a router leaves a goroutine behind; with routers that reconnect often the
      controller's memory grows (seen in a goroutine dump: one per connected router is normal)
    steps:
      - do: Upgrade to 2.0.0 or later.

  - id: defect-ziti-3333
    title: Correct passwords count as failed and lock the identity
    category: defects
    severity: error
    program: controller
    texts:
      - updb auth failed, max attempts exceeded
    defect: {issue: openziti/ziti#3333, fixed: [2.0.0], sure: false}
    meaning: >-
      Successful logins with user name and password count as failed ones, and the identity is locked. Wrong passwords give
      the same line.
    steps:
      - do: >-
          A restart of the controller sets the count to zero. Wait until the lock ends, or enable the identity through the
          management API (identities/ID/enable). If needed, raise the limit for a while: ziti edge update auth-policy NAME
          --primary-updb-max-attempts N.
