version: 1

signatures:
  - id: router-side-underlay-late
    title: A second connection of a link came when the link was closed
    category: routers
    severity: info
    when:
      - {msg: dial of new underlay failed}
    normal: >-
      From 1.7 on a link between routers has several connections. One that is made while the link is being closed, or replaced
      after a restart of either router, is refused.
    meaning: A further connection of a link was not accepted. The link itself is dialled again if it is wanted.
    samples:
      match:
        - 'time="2026-11-22T19:49:18Z" level=error msg="dial of new underlay failed" func="github.com/openziti/channel/v4.(*multiChannelImpl).DialUnderlay" file="github.com/openziti/channel/v4@v4.3.11/multi.go:540" _context="ch{l/6r5}->u{classic}->i{hlHa/f1c4}" error="new underlay for ''f1c4'' not accepted: multi-channel is closed" underlayType=link.default'
      other:
        - 'time="2026-11-22T19:49:18Z" level=error msg="dial failed" func="github.com/openziti/channel/v4.(*multiChannelImpl).DialUnderlay" error="EOF"'

  - id: router-disconnected
    title: A router's control connection closed
    category: routers
    severity: warning
    when:
      - {msg: {is: disconnected}, func: handler_ctrl.(*closeHandler).HandleClose}
    capture:
      router: routerId
    normal: >-
      When the router or this controller restarts, a control connection closes once and comes back. Only many routers at
      once, or one router again and again, mean a problem.
    meaning: >-
      The control connection between this controller and the router in `routerId` has ended. The line does not say which
      side closed it. Traffic on existing circuits goes on over the links.
    causes:
      - "the router restarted or was deleted: one routerId, and it comes back or is deleted in the same second"
      - "the controller closed it: 'heartbeat not received in time' or 'router deleted' directly before"
      - "network between them: one routerId on this controller only, while other controllers keep it"
      - "this controller or its network: many routerIds in one second"
    remedy: >-
      Check with `ziti fabric list routers` whether the router is back. If not, read the router's own log for the same
      second.
    samples:
      match:
        - '{"file":"github.com/openziti/ziti/controller/handler_ctrl/close.go:36","func":"github.com/openziti/ziti/controller/handler_ctrl.(*closeHandler).HandleClose","level":"warning","msg":"disconnected","routerId":"3waMmq7w7","time":"2026-11-22T19:48:57.911Z"}'
        - '{"file":"github.com/openziti/ziti/v2/controller/handler_ctrl/close.go:36","func":"github.com/openziti/ziti/v2/controller/handler_ctrl.(*closeHandler).HandleClose","level":"warning","msg":"disconnected","routerId":"SNF8BGSQV","time":"2026-11-22T20:02:53.029Z"}'
      other:
        - '{"file":"github.com/openziti/ziti/controller/raft/mesh/mesh.go:500","func":"github.com/openziti/ziti/controller/raft/mesh.(*impl).PeerDisconnected","level":"info","msg":"peer disconnected","peerId":"ctrl2","time":"2026-11-22T19:48:57.911Z"}'
        - '{"file":"github.com/openziti/ziti/controller/model/router_manager.go:312","func":"github.com/openziti/ziti/controller/model.(*RouterManager).HandleRouterDelete","level":"warning","msg":"connected router deleted, disconnecting router","routerId":"3waMmq7w7","time":"2026-11-22T19:48:57.912Z"}'

  - id: router-replaced
    title: A router's connection was replaced by a new one
    category: routers
    severity: warning
    when:
      - {msg: 'router already connected, but churn threshold met. replacing connection'}
    normal: >-
      The router came back before this controller noticed that the old connection was dead, and the new one replaced it.
      That is right.
    meaning: >-
      A router connected while the controller still had an older connection of the same id. The new connection replaces
      it.
    causes:
      - "a reconnect after the network was interrupted: once"
      - "two routers with the same identity: the line comes back every minute or so, from two source addresses"
    remedy: 'Nothing once. If it repeats for one router, look for a second process with its identity.'
    samples:
      match:
        - '{"file":"github.com/openziti/ziti/controller/handler_ctrl/connect.go:99","func":"github.com/openziti/ziti/controller/handler_ctrl.(*ConnectHandler).HandleConnection","level":"warning","msg":"router already connected, but churn threshold met. replacing connection","routerId":"SNF8BGSQV","routerName":"router1","time":"2026-11-22T20:02:53.476Z"}'
      other:
        - '{"file":"github.com/openziti/ziti/controller/handler_ctrl/connect.go:96","func":"github.com/openziti/ziti/controller/handler_ctrl.(*ConnectHandler).HandleConnection","level":"error","msg":"router already connected and churn threshold not met","routerId":"SNF8BGSQV","routerName":"router1","time":"2026-11-22T20:02:53.476Z"}'

  - id: router-fp-mismatch
    title: The router shows another certificate than expected
    category: routers
    severity: error
    program: controller
    attempt: connect to a controller
    when:
      - {msg: router fingerprint mismatch}
      - {msg: incorrect fingerprint/unenrolled router}
      - {error: incorrect fingerprint/unenrolled router}
    capture: [routerId, fp, givenFp, givenFps]
    meaning: >-
      The router shows another certificate than the one the controller has on record. fp is the expected fingerprint, givenFp
      (givenFps up to 1.6) the shown one.
    causes:
      - cause: the router had renewed its certificate, and older files came back (container without a lasting volume, backup)
        check: openssl x509 -noout -fingerprint -sha1 -dates -in the router's certificate file
      - cause: two machines run under the same router id, and one has renewed
        check: 'givenFp differs from line to line, or the router is online anyway: ziti edge list edge-routers'
      - cause: the controller's database was restored to a state before the renewal
        check: several routers at once, since the restore
    steps:
      - do: Stop any second machine that runs under this id. If the right one then connects, nothing else is needed.
        command: sudo systemctl stop ziti-router
        machine: the second machine
        danger: 'Make sure which one is the copy: the certificate of the right one has the fingerprint in `fp`.'
      - do: >-
          Look for the right certificate in backups and old volumes. Its fingerprint, without colons and in lower case,
          must be the one in `fp`.
        command: openssl x509 -noout -fingerprint -sha1 -in {.file|the certificate file}
        machine: the router's machine
      - do: If you find it, replace the present one with it, and restart the router.
        command: sudo systemctl restart ziti-router
        machine: the router's machine
        danger: First copy the present file to another place. This cuts the connections that run over the router.
      - do: Only if there is none, get a token to enrol the router again. Its id, its policies and its terminators stay.
        command: ziti edge re-enroll edge-router {routerId} -o {.file|a name for the token file}.jwt
        machine: where you are logged in
        danger: From then on every older certificate of this router is no longer valid.
      - do: >-
          Stop the router, and copy the directory with its certificate files to another place. With the Linux packages the
          directory is /var/lib/ziti-router.
        command: sudo systemctl stop ziti-router && sudo cp -an {.dir|the directory}/. {.dir|the directory}.old
        machine: the router's machine
        danger: All connections that still run over the router end.
      - do: Enrol the router with the new token.
        command: sudo ziti router enroll {.config|its configuration file} --jwt {.file|the token file without .jwt}.jwt
        machine: the router's machine, in the directory where the service runs
        danger: >-
          This overwrites the certificate files. They must still belong to the service's user afterwards (ls -l),
          otherwise the router cannot read them.
      - do: Start the router.
        command: sudo systemctl start ziti-router
        machine: the router's machine
    beside: >-
      The router only sees that the connection is closed: `unable to connect controller` with `EOF`. The controller
      repeats the reason in `connection handler error`.
    samples:
      match:
        - '{"file":"github.com/openziti/ziti/controller/handler_ctrl/connect.go:108","fp":"66d0d8f3","func":"github.com/openziti/ziti/controller/handler_ctrl.(*ConnectHandler).HandleConnection","givenFps":["4fe1e720"],"level":"error","msg":"router fingerprint mismatch","routerId":"SNF8BGSQV","time":"2026-11-22T20:02:53.476Z"}'
        - '{"_context":"tls:127.0.2.1:6262","file":"github.com/openziti/channel/v4@v4.2.28/classic_listener.go:213","func":"github.com/openziti/channel/v4.(*classicListener).acceptConnection.func1","level":"error","msg":"connection handler error for [tls:127.0.0.1:52034] (incorrect fingerprint/unenrolled router, routerId: SNF8BGSQV, given fingerprints: [4fe1e720])","time":"2026-11-22T20:02:53.476Z"}'
        - '{"error":"incorrect fingerprint/unenrolled router, routerId: SNF8BGSQV, given fingerprint: 4fe1e720","level":"error","msg":"connection handler error","time":"2026-11-22T20:02:53.476Z"}'
      other:
        - '{"_context":"tls:127.0.3.1:6262","file":"github.com/openziti/channel/v3@v3.0.5/classic_listener.go:216","func":"github.com/openziti/channel/v3.(*classicListener).acceptConnection.func1","level":"error","msg":"connection handler error for [tls:127.0.0.1:53152] (unknown/unenrolled router, routerId: 3waMmq7w7)","time":"2026-11-22T19:48:57.923Z"}'

  - id: router-enroll-incomplete
    title: The router's new enrolment was not finished
    category: routers
    severity: error
    program: controller
    attempt: connect to a controller
    when:
      - {msg: router enrollment incomplete}
      - {error: router enrollment incomplete}
    capture:
      router: [routerId, {field: msg, regex: 'routerId: ([^):\s]+)'}, {field: error, regex: 'routerId: ([^):\s]+)'}]
    meaning: >-
      The controller knows the router but has no certificate for it: a new enrolment was begun and not finished. The old
      certificate is no longer valid.
    causes:
      - cause: '`ziti edge re-enroll edge-router` was called and its token not used yet'
        check: ziti edge list edge-routers 'id="ROUTERID"' -j (isVerified is false, enrollmentExpiresAt)
    steps:
      - do: >-
          Find out whether somebody is enrolling it at the moment, and whether the token is still valid
          (enrollmentExpiresAt).
        command: ziti edge list edge-routers 'id="{routerId}"' -j
      - do: If the token is lost or has expired, get another one. The router's id and its policies stay.
        command: ziti edge re-enroll edge-router {routerId} -o {.file|a name for the token file}.jwt
        machine: where you are logged in
        danger: The earlier token is no longer valid from then on.
      - do: >-
          Stop the router, and copy the directory with its certificate files to another place. With the Linux packages the
          directory is /var/lib/ziti-router.
        command: sudo systemctl stop ziti-router && sudo cp -an {.dir|the directory}/. {.dir|the directory}.old
        machine: the router's machine
        danger: All connections that still run over the router end.
      - do: Enrol the router with the new token.
        command: sudo ziti router enroll {.config|its configuration file} --jwt {.file|the token file without .jwt}.jwt
        machine: the router's machine, in the directory where the service runs
        danger: >-
          This overwrites the certificate files. They must still belong to the service's user afterwards (ls -l),
          otherwise the router cannot read them.
      - do: Start the router.
        command: sudo systemctl start ziti-router
        machine: the router's machine
    beside: >-
      The router only sees that the connection is closed: `unable to connect controller` with `EOF`. The controller
      repeats the reason in `connection handler error`.
    samples:
      match:
        - '{"file":"github.com/openziti/ziti/controller/handler_ctrl/connect.go:104","func":"github.com/openziti/ziti/controller/handler_ctrl.(*ConnectHandler).HandleConnection","level":"error","msg":"router enrollment incomplete","routerId":"SNF8BGSQV","time":"2026-11-22T20:02:53.476Z"}'
        - '{"error":"router enrollment incomplete, routerId: SNF8BGSQV","level":"error","msg":"connection handler error","time":"2026-11-22T20:02:53.476Z"}'
      other:
        - '{"file":"github.com/openziti/ziti/ziti/enroll/enroll_edge_router.go:64","func":"github.com/openziti/ziti/ziti/enroll.(*enrollEdgeRouterAction).enrollEdgeRouter","level":"fatal","msg":"enrollment failure: (enrollment response did not contain a cert)","time":"2026-11-22T20:02:53.476Z"}'

  - id: router-disabled
    title: A disabled router dials in
    category: routers
    severity: error
    when:
      - {msg: {is: router disabled}, func: 'ConnectHandler).HandleConnection'}
      - {msg: 'router disabld, routerId'}
    normal: >-
      Somebody disabled this router, so it is refused until it is enabled again. The controller does what it was told.
    meaning: >-
      The router is known and enrolled, but marked as disabled. The second line of the pair is mistyped `disabld` in every
      release.
    causes:
      - "an operator disabled the router"
    remedy: >-
      If it should run: `ziti fabric update router <id> --disabled=false`.
    samples:
      match:
        - '{"file":"github.com/openziti/ziti/controller/handler_ctrl/connect.go:112","func":"github.com/openziti/ziti/controller/handler_ctrl.(*ConnectHandler).HandleConnection","level":"error","msg":"router disabled","routerId":"SNF8BGSQV","time":"2026-11-22T20:02:53.476Z"}'
        - '{"_context":"tls:127.0.2.1:6262","file":"github.com/openziti/channel/v4@v4.2.28/classic_listener.go:213","func":"github.com/openziti/channel/v4.(*classicListener).acceptConnection.func1","level":"error","msg":"connection handler error for [tls:127.0.0.1:52034] (router disabld, routerId: SNF8BGSQV)","time":"2026-11-22T20:02:53.476Z"}'
      other:
        - '{"file":"github.com/openziti/ziti/controller/model/router_manager.go:340","func":"github.com/openziti/ziti/controller/model.(*RouterManager).UpdateCachedRouter","level":"warning","msg":"connected router disabled, disconnecting router","routerId":"SNF8BGSQV","time":"2026-11-22T20:02:53.476Z"}'

  - id: router-cert-unverified
    title: A router's certificate is not accepted
    category: routers
    severity: error
    when:
      - {msg: 'connection handler error for [', text: '(x509: '}
      - {msg: 'unable to verify dialer, routerId'}
      - {error: 'unable to verify dialer, routerId'}
    capture:
      router: [routerId, {field: msg, regex: 'routerId: ([^):\s]+)'}]
      error: [error, msg]
    meaning: >-
      A router got through TLS, but its certificate failed the controller's own check, so the controller closed the
      connection. The text in brackets says why. 1.x does not name the router; 2.x gives its `routerId`.
    causes:
      - >-
        'has expired or is not yet valid': the router's certificate has expired, or a clock is wrong; the text has both
        times
      - "'signed by unknown authority': the signing CA was replaced, or the router belongs to another network"
      - "'no certificates provided': something that is not a router, or a proxy that ends TLS in between"
    remedy: >-
      An expired router certificate cannot renew itself any more: `ziti edge re-enroll edge-router <id>`, then enrol the
      router again. For an unknown authority, add the router's root to the bundle in the controllers' `identity.ca`.
    samples:
      match:
        - '{"_context":"tls:127.0.2.1:6262","file":"github.com/openziti/channel/v4@v4.2.28/classic_listener.go:213","func":"github.com/openziti/channel/v4.(*classicListener).acceptConnection.func1","level":"error","msg":"connection handler error for [tls:127.0.0.1:52034] (x509: certificate has expired or is not yet valid: current time 2026-11-22T20:02:53Z is after 2026-11-17T20:02:53Z)","time":"2026-11-22T20:02:53.476Z"}'
        - '{"_context":"tls:127.0.2.1:6262","file":"github.com/openziti/channel/v4@v4.3.11/classic_listener.go:213","func":"github.com/openziti/channel/v4.(*classicListener).acceptConnection.func1","level":"error","msg":"connection handler error for [tls:127.0.0.1:52034] (unable to verify dialer, routerId: SNF8BGSQV: x509: certificate signed by unknown authority)","time":"2026-11-22T20:02:53.476Z"}'
        - '{"error":"no certificates provided, unable to verify dialer, routerId: SNF8BGSQV","level":"error","msg":"connection handler error","time":"2026-11-22T20:02:53.476Z"}'
      other:
        - '{"_context":"tls:127.0.3.1:6262","file":"github.com/openziti/channel/v3@v3.0.5/classic_listener.go:216","func":"github.com/openziti/channel/v3.(*classicListener).acceptConnection.func1","level":"error","msg":"connection handler error for [tls:127.0.0.1:53152] (unknown/unenrolled router, routerId: 3waMmq7w7)","time":"2026-11-22T19:48:57.923Z"}'
        - '{"error":"no certificates provided, unable to verify dialer","level":"error","msg":"error accepting link","time":"2026-11-22T20:02:53.476Z"}'

  - id: router-ctrl-addr-sync-failed
    title: A router did not get the list of controllers
    category: routers
    severity: error
    program: controller
    attempt: keep the list of controllers
    when:
      - {msg: unable to update controller endpoints on router}
      - {msg: error sending UpdateCtrlAddresses}
    capture: [routerId, index, error]
    normal: When a router disconnects.
    meaning: A router asked for the list of controllers and did not get it; it asks again after 30 seconds.
    causes:
      - "the router's connection closed in between: 'disconnected' for it in the same second"
      - "the router reads messages too slowly: timeouts for one router"
    remedy: >-
      The list is sent again at the next connection. Restart the router if its endpoints file is still out of date after
      that.
    samples:
      match:
        - '{"error":"channel closed","file":"github.com/openziti/ziti/controller/controller.go:655","func":"github.com/openziti/ziti/controller.(*Controller).routerDispatchCallback","level":"error","msg":"unable to update controller endpoints on router","routerId":"SNF8BGSQV","time":"2026-11-22T20:02:53.476Z"}'
        - '{"error":"timeout","file":"github.com/openziti/ziti/controller/settings.go:92","func":"github.com/openziti/ziti/controller.(*OnConnectCtrlAddressesUpdateHandler).RouterConnected","level":"error","msg":"error sending UpdateCtrlAddresses on router connect","time":"2026-11-22T20:02:53.476Z"}'
      other:
        - '{"error":"channel closed","file":"github.com/openziti/ziti/controller/controller.go:627","func":"github.com/openziti/ziti/controller.(*Controller).notifyLeaderChange","level":"error","msg":"unable to update cluster leader on router","routerId":"SNF8BGSQV","time":"2026-11-22T20:02:53.476Z"}'

  - id: router-leader-update-failed
    title: A router was not told who leads the cluster
    category: routers
    severity: error
    when:
      - {msg: unable to update cluster leader on router}
    normal: The router uses the former leader until the next message; its requests are sent on to the new leader until then.
    meaning: >-
      After a change of leader this controller could not tell a connected router about it.
    causes:
      - "the router's connection was closing at that moment"
    remedy: >-
      Nothing; the router is told again at the next change of members or of the leader, from 2.0 on also when it
      reconnects.
    samples:
      match:
        - '{"error":"channel closed","file":"github.com/openziti/ziti/controller/controller.go:627","func":"github.com/openziti/ziti/controller.(*Controller).notifyLeaderChange","level":"error","msg":"unable to update cluster leader on router","routerId":"SNF8BGSQV","time":"2026-11-22T20:02:53.476Z"}'
      other:
        - '{"error":"channel closed","file":"github.com/openziti/ziti/controller/controller.go:655","func":"github.com/openziti/ziti/controller.(*Controller).routerDispatchCallback","level":"error","msg":"unable to update controller endpoints on router","routerId":"SNF8BGSQV","time":"2026-11-22T20:02:53.476Z"}'

  - id: channel-message-dropped
    title: A message without a handler was dropped
    category: routers
    severity: warning
    when:
      - {msg: 'dropped message. type ['}
    normal: >-
      A message came on a connection that has no handler for its type. Around a connect or a close that is a late or an
      early message and nothing is lost.
    meaning: A message came whose type nothing on this connection handles, and it was dropped.
    causes:
      - "a connection that is just being made or closed: single lines"
      - "different releases on both ends: the same type again and again"
    remedy: 'Nothing for single lines. If one type comes again and again, bring both ends to one release.'
    samples:
      match:
        - '{"_context":"ch{G3kos-7L7}-\u003eu{classic}-\u003ei{RvY8}","file":"github.com/openziti/channel/v3@v3.0.5/impl.go:359","func":"github.com/openziti/channel/v3.(*channelImpl).rxer","level":"warning","msg":"dropped message. type [-33], sequence [-1], replyFor [-1]","time":"2026-11-22T19:38:21.139Z"}'
      other:
        - '{"_context":"u{reconnecting}-\u003ei{nrZn}","error":"EOF","file":"github.com/openziti/channel/v3@v3.0.5/reconnecting_impl.go:44","func":"github.com/openziti/channel/v3.(*reconnectingImpl).Rx","level":"error","msg":"rx error. closed peer and starting reconnection process","time":"2026-11-22T19:37:40.978Z"}'

  - id: rdm-out-of-order
    title: A change to the router data model was not newer than the model
    category: routers
    severity: error
    when:
      - {error: 'out of order event detected, currentIndex'}
      - {msg: 'out of order event detected, currentIndex'}
    normal: >-
      The change is not newer than the router's data, so it is skipped. Controllers write it while they catch up with the
      log after a start, and 1.1 routers write a few with receivedIndex 0 whenever they connect.
    meaning: >-
      The router data model accepts changes only in the order of the raft index. The index of this one is not above the
      current one.
    causes:
      - "start or reconnect: a few lines, currentIndex equal to or above receivedIndex, then no more"
      - >-
        a 1.6 controller that started while it was behind the log and keeps an old model: lines with every later change,
        and routers that never get new policies
    remedy: >-
      If it does not stop, check `ziti fabric validate router-data-model <router filter>`; if the differences stay, restart
      this controller once it has caught up, and upgrade.
    references: ["https://github.com/openziti/ziti/issues/4439"]
    samples:
      match:
        - '{"error":"out of order event detected, currentIndex: 40, receivedIndex: 0, type :*common.ForgetfulEventCache","file":"github.com/openziti/ziti/common/router_data_model.go:250","func":"github.com/openziti/ziti/common.(*RouterDataModel).ApplyChangeSet","index":0,"level":"error","msg":"could not store identity event","time":"2026-11-22T19:48:48.246Z"}'
        - '{"action":"Create","entries":1,"error":"out of order event detected, currentIndex: 43, receivedIndex: 43, type :*common.LoggingEventCache","file":"github.com/openziti/ziti/common/router_data_model.go:444","func":"github.com/openziti/ziti/common.(*RouterDataModel).ApplyChangeSet","index":43,"level":"error","msg":"could not apply change set","synthetic":false,"time":"2026-11-22T19:35:31.288Z","type":"*edge_ctrl_pb.DataState_Event_PublicKey"}'
        - '{"level":"error","msg":"could not apply change set: out of order event detected, currentIndex: 43, receivedIndex: 43, type :*common.RouterDataModelSender","time":"2026-11-22T19:35:31.288Z"}'
      other:
        - '{"error":"log not found","file":"github.com/hashicorp/raft@v1.7.1/raft.go","func":"github.com/hashicorp/raft.(*Raft).appendEntries","last-index":0,"level":"warning","msg":"failed to get previous log","previous-index":5,"time":"2026-11-22T19:54:44.632Z"}'

  - id: circuit-retries-exceeded
    title: A client could not be connected to the service
    category: routers
    severity: warning
    program: controller
    attempt: dial a service
    finding: true
    vague: true
    when:
      - {error: 'retries creating circuit ['}
      - {msg: 'retries creating circuit ['}
      - {msg: 'circuit creation failed after ['}
    capture: [circuitId, serviceId, serviceName, sessionId, apiSessionId, attemptNumber, error]
    normal: While the server behind the service or its host restarts, if later dials of the service succeed.
    meaning: All attempts to connect the client with a host failed; the client's dial has failed.
    causes:
      - cause: the host's application, see the innermost reason
        check: the lines `route attempt for circuit failed` with the same circuitId
      - cause: a router that does not answer
        check: the reason is `timeout creating routes`
    steps:
      - do: Read the reason of the attempts, in the innermost brackets, and act on it.
        command: journalctl -u ziti-controller -o cat --since '1 hour ago' | grep {circuitId}
        machine: the controller's machine
    beside: >-
      The whole chain is in one text, also in the dialling router's `failed to dial fabric` and at the client: exceeded
      maximum … [c/CIRCUIT] … error creating route for [s/CIRCUIT] on [r/ROUTER] (REASON). Up to 1.4 the parts are joined
      by a colon, from 1.5 the inner one is in brackets.
    samples:
      match:
        - '{"circuitId":"hX1bmPsTt","file":"github.com/openziti/ziti/controller/network/network.go:674","func":"github.com/openziti/ziti/controller/network.(*Network).CreateCircuit","level":"warning","msg":"circuit creation failed after [2] attempts, sending cleanup unroutes","time":"2026-11-22T20:02:53.476Z"}'
        - '{"error":"exceeded maximum [2] retries creating circuit [c/hX1bmPsTt] (error creating route for [s/hX1bmPsTt] on [r/SNF8BGSQV])","level":"error","msg":"responded with error","operation":"create.circuit","time":"2026-11-22T20:02:53.476Z"}'
        - '{"level":"error","msg":"ch{ctrl} error performing create.circuit: (exceeded maximum [2] retries creating circuit [c/hX1bmPsTt])","time":"2026-11-22T20:02:53.476Z"}'
      other:
        - '{"attemptNumber":1,"circuitId":"hX1bmPsTt","error":"error creating route for [s/hX1bmPsTt] on [r/SNF8BGSQV] (dial tcp 127.0.0.1:8080: connect: connection refused)","file":"github.com/openziti/ziti/controller/network/network.go:665","func":"github.com/openziti/ziti/controller/network.(*Network).CreateCircuit","level":"warning","msg":"route attempt for circuit failed","time":"2026-11-22T20:02:53.476Z"}'
