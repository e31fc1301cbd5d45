# Router connections as the controller logs them.
version: 1

signatures:
  - id: router-side-underlay-late
    title: Could not add an underlay to a channel
    category: routers
    severity: info
    when:
      - {msg: dial of new underlay failed}
    unless: # a redial of the control channel; see router-cannot-reach-controller
      - {_context: {prefix: 'ch{ctrl/'}, error: {not: not accepted}}
    harmless-note: >-
      In 1.6.6 and later, links use several underlays. A failure is expected while a link is closing or its peer is
      restarting.
    meaning: >-
      An additional connection for a link, control channel or edge connection failed or was rejected. It is retried
      while the channel stays open.
    samples:
      match:
        - 'time="2026-11-22T19:49:18Z" level=error msg="dial of new underlay failed" func="github.com/openziti/channel/v4.(*multiChannelImpl).DialUnderlay" file="github.com/openziti/channel/v4@v4.3.11/multi.go:540" _context="ch{l/6r5}->u{classic}->i{hlHa/f1c4}" error="new underlay for ''f1c4'' not accepted: multi-channel is closed" underlayType=link.default'
      no-match:
        - 'time="2026-11-22T19:49:18Z" level=error msg="dial failed" func="github.com/openziti/channel/v4.(*multiChannelImpl).DialUnderlay" error="EOF"'
        - '{"time":"2026-04-02T08:00:00.000Z","level":"error","msg":"dial of new underlay failed","func":"github.com/openziti/channel/v5.(*channelImpl).dialUnderlay","_context":"ch{ctrl/ctrl1}->u{classic}->i{ctrl1/aaaa}","underlayType":"ctrl.default","error":"dial tcp 192.0.2.1:6262: connect: connection refused"}'

  - id: router-disconnected
    title: Router control channel closed
    category: routers
    severity: warning
    when:
      - {msg: {is: '{quote:dial-router-disconnected}'}, func: handler_ctrl.(*closeHandler).HandleClose}
    capture:
      router: routerId
    harmless-note: >-
      One disconnect is expected when the router or controller restarts. Investigate only if many routers disconnect
      together or one does so repeatedly.
    meaning: >-
      The controller lost its connection to {router|a router}; the message does not show which end closed it. It
      reroutes the circuits that use the router's links, and removes those that have no other path.
    causes:
      - The router restarted or was deleted, in which case only one `routerId` is affected.
      - The controller closed the channel, just after logging `heartbeat not received in time` or `router deleted`.
      - The network path failed, if other controllers stayed connected to the router.
      - This controller or its network failed, if many routers disconnected in the same second.
    remedy: >-
      Run `ziti fabric list routers` to check whether the router has reconnected. If it has not, read its log for the
      same time.
    samples:
      match:
        - '{"file":"github.com/openziti/ziti/controller/handler_ctrl/close.go:36","func":"github.com/openziti/ziti/controller/handler_ctrl.(*closeHandler).HandleClose","level":"warning","msg":"disconnected","routerId":"3waMmq7w7","time":"2026-11-22T19:48:57.911Z"}'
        - '{"file":"github.com/openziti/ziti/v2/controller/handler_ctrl/close.go:36","func":"github.com/openziti/ziti/v2/controller/handler_ctrl.(*closeHandler).HandleClose","level":"warning","msg":"disconnected","routerId":"SNF8BGSQV","time":"2026-11-22T20:02:53.029Z"}'
      no-match:
        - '{"file":"github.com/openziti/ziti/controller/raft/mesh/mesh.go:500","func":"github.com/openziti/ziti/controller/raft/mesh.(*impl).PeerDisconnected","level":"info","msg":"peer disconnected","peerId":"ctrl2","time":"2026-11-22T19:48:57.911Z"}'
        - '{"file":"github.com/openziti/ziti/controller/model/router_manager.go:312","func":"github.com/openziti/ziti/controller/model.(*RouterManager).HandleRouterDelete","level":"warning","msg":"connected router deleted, disconnecting router","routerId":"3waMmq7w7","time":"2026-11-22T19:48:57.912Z"}'

  - id: router-replaced
    title: New router connection replaced an existing control channel
    category: routers
    severity: warning
    when:
      - {msg: 'router already connected, but churn threshold met. replacing connection'}
    capture: [routerId, routerName]
    harmless-note: This is expected when a router reconnects before the controller detects that the old connection is dead.
    meaning: The controller still had a connection for the same router ID and dropped it in favor of the new one.
    causes:
      - The router reconnected after a network interruption, if the message appears once.
      - Two routers share one identity, if the message recurs about every minute from two source addresses.
    remedy: If this repeats for one router, look for a second process using its identity.
    samples:
      match:
        - '{"file":"github.com/openziti/ziti/controller/handler_ctrl/connect.go:99","func":"github.com/openziti/ziti/controller/handler_ctrl.(*ConnectHandler).HandleConnection","level":"warning","msg":"router already connected, but churn threshold met. replacing connection","routerId":"SNF8BGSQV","routerName":"router1","time":"2026-11-22T20:02:53.476Z"}'
      no-match:
        - '{"file":"github.com/openziti/ziti/controller/handler_ctrl/connect.go:96","func":"github.com/openziti/ziti/controller/handler_ctrl.(*ConnectHandler).HandleConnection","level":"error","msg":"router already connected and churn threshold not met","routerId":"SNF8BGSQV","routerName":"router1","time":"2026-11-22T20:02:53.476Z"}'

  - id: router-fp-mismatch
    title: Router certificate fingerprint mismatch
    resolved-headline: Controller rejected {peers|a router} because of a certificate fingerprint mismatch
    category: routers
    severity: error
    states-cause: true
    program: controller
    operation: connect to a controller
    when:
      - {msg: router fingerprint mismatch}
      - {msg: incorrect fingerprint/unenrolled router}
      - {error: incorrect fingerprint/unenrolled router}
    capture:
      fp: fp
      givenFp: givenFp
      givenFps: givenFps
      rejected-router: [routerId, {field: text, regex: 'unenrolled router, routerId: ([\w.-]+)'}]
      given: [{field: text, regex: '(?:given fingerprints?: |givenFps?\W+)\[?([0-9a-f]{40})'}]
      host: [{field: msg, regex: 'error for \[\w+:(.+):\d+\]'}]
      routerId: [routerId, {field: text, regex: 'routerId: ([^,)\s]+)'}]
      router: [routerId, {field: text, regex: 'routerId: ([^,)\s]+)'}]
    meaning: The router presented a certificate that the controller does not have on record, and was rejected.
    resolved-meaning: The router presented a certificate that the controller did not have on record.
    causes:
      - cause: >-
          The router reverted to a certificate from before its last renewal, through a restored backup or a container
          without a persistent volume.
        check: run `openssl x509 -noout -fingerprint -sha1 -dates -in <file>` on the router's certificate.
      - cause: Two hosts share the router ID, and only one has the renewed certificate.
        check: >-
          `ziti edge list edge-routers 'limit none'` shows the router online while the rejections continue.
      - cause: The controller's database was restored from a backup that predates the renewal.
        check: several routers have been rejected since the restore.
    steps:
      - check: Check that the router is still offline before you change its certificate.
        command: ziti fabric list routers 'id="{routerId}"'
        expect: >-
          false in its ONLINE column. Otherwise, leave its certificate alone, and only stop a second router with this
          ID if the rejections continue.
        guards: re-enroll
      - check: >-
          Search backups and old volumes for the certificate whose fingerprint matches `fp`, ignoring case and colons.
        command: '@check-pem {.file|the certificate file} x509 -noout -fingerprint -sha1'
        expect: a match in an old copy, or on another host if two routers share this ID.
        run-on: the router's host
      - case: two routers use this ID
        repair: Stop the duplicate.
        command: '@stop ziti-router'
        run-on: the second host
        warning: stopping the original causes an outage. The original's certificate has the fingerprint in `fp`.
      - case: you find that certificate
        repair: Back up the current certificate and key, and restore it with its own key.
        run-on: the router's host
      - case: you find that certificate
        repair: Restart the router to load that certificate.
        command: '@restart ziti-router'
        run-on: the router's host
        warning: the restart drops connections through the router.
      - case: the certificate is lost
        repair: Re-enroll the router, which keeps its ID, policies and terminators.
        recipe: recipe-enrol-router
        with: {router: '{routerId}'}
        warning: this invalidates the router's certificate immediately.
        risky: true
      - confirm: Confirm that the router has connected.
        command: ziti fabric list routers 'id="{routerId}"'
        expect: true in the ONLINE column.
    see-also: >-
      The router logs only `unable to connect controller` with `EOF`. The controller also logs the reason in
      `connection handler error`.
    samples:
      match:
        - '{"file":"github.com/openziti/ziti/controller/handler_ctrl/connect.go:108","fp":"66d0d8f3","func":"github.com/openziti/ziti/controller/handler_ctrl.(*ConnectHandler).HandleConnection","givenFps":["4fe1e720"],"level":"error","msg":"router fingerprint mismatch","routerId":"SNF8BGSQV","time":"2026-11-22T20:02:53.476Z"}'
        - '{"_context":"tls:127.0.2.1:6262","file":"github.com/openziti/channel/v4@v4.2.28/classic_listener.go:213","func":"github.com/openziti/channel/v4.(*classicListener).acceptConnection.func1","level":"error","msg":"connection handler error for [tls:127.0.0.1:52034] (incorrect fingerprint/unenrolled router, routerId: SNF8BGSQV, given fingerprints: [4fe1e720])","time":"2026-11-22T20:02:53.476Z"}'
        - '{"error":"incorrect fingerprint/unenrolled router, routerId: SNF8BGSQV, given fingerprint: 4fe1e720","level":"error","msg":"connection handler error","time":"2026-11-22T20:02:53.476Z"}'
      no-match:
        - '{"_context":"tls:127.0.3.1:6262","file":"github.com/openziti/channel/v3@v3.0.5/classic_listener.go:216","func":"github.com/openziti/channel/v3.(*classicListener).acceptConnection.func1","level":"error","msg":"connection handler error for [tls:127.0.0.1:53152] (unknown/unenrolled router, routerId: 3waMmq7w7)","time":"2026-11-22T19:48:57.923Z"}'

  - id: router-enroll-incomplete
    title: Router enrollment is incomplete
    resolved-headline: Controller rejected {peers|a router} until its enrollment was completed
    category: routers
    severity: error
    states-cause: true
    program: controller
    operation: connect to a controller
    when:
      - {msg: router enrollment incomplete}
      - {error: router enrollment incomplete}
    capture:
      router: [routerId, {field: msg, regex: 'routerId: ([^):\s]+)'}, {field: error, regex: 'routerId: ([^):\s]+)'}]
    meaning: >-
      The record of router {router|in the error} has no certificate fingerprint, so the router cannot connect until it
      finishes enrolling.
    resolved-meaning: >-
      The record of router {router|in the error} had no certificate fingerprint, so the router could not connect until
      it had enrolled.
    causes:
      - cause: The JWT that was issued when the router was created or re-enrolled has not been used.
        check: >-
          `ziti edge list edge-routers 'limit none' -j` shows its `isVerified` as false and an `enrollmentExpiresAt`
          time.
        confirmed-by: [router enrollment incomplete]
    steps:
      - repair: Issue a new enrollment token. If you still have an unexpired one, save it as router.jwt instead.
        command: ziti edge re-enroll edge-router {router,routerId|the router ID} -o router.jwt
        warning: a wrong ID locks out a working router.
        risky: true
        for: any
      - recipe: recipe-use-router-token
        with: {router: '{router}'}
    see-also: >-
      The router logs only `unable to connect controller` with `EOF`. The controller also logs the reason in
      `connection handler error`.
    samples:
      match:
        - '{"file":"github.com/openziti/ziti/controller/handler_ctrl/connect.go:104","func":"github.com/openziti/ziti/controller/handler_ctrl.(*ConnectHandler).HandleConnection","level":"error","msg":"router enrollment incomplete","routerId":"SNF8BGSQV","time":"2026-11-22T20:02:53.476Z"}'
        - '{"error":"router enrollment incomplete, routerId: SNF8BGSQV","level":"error","msg":"connection handler error","time":"2026-11-22T20:02:53.476Z"}'
      no-match:
        - '{"file":"github.com/openziti/ziti/ziti/enroll/enroll_edge_router.go:64","func":"github.com/openziti/ziti/ziti/enroll.(*enrollEdgeRouterAction).enrollEdgeRouter","level":"fatal","msg":"enrollment failure: (enrollment response did not contain a cert)","time":"2026-11-22T20:02:53.476Z"}'

  - id: router-disabled
    same-as: dial-router-disabled
    title: Disabled router tried to connect to the controller
    category: routers
    severity: error
    states-cause: true
    when:
      - {msg: {is: '{quote:dial-router-disabled}'}, func: 'ConnectHandler).HandleConnection'}
      - {msg: 'router disabld, routerId'}
    meaning: >-
      The router is enrolled but marked as disabled, so the controller rejects it. All versions misspell the second
      message as `disabld`.
    steps:
      - investigate: Ask the other administrators why the router was disabled. The log does not record who did it.
      - repair: If the router should be in service, enable it.
        command: ziti fabric update router {.router} --disabled=false
        warning: do not enable a router whose host was lost or stolen; it would regain access to the network.
        risky: true
      - confirm: Confirm that the router is online.
        command: ziti fabric list routers 'limit none'
        expect: true in its ONLINE column.
    samples:
      match:
        - '{"file":"github.com/openziti/ziti/controller/handler_ctrl/connect.go:112","func":"github.com/openziti/ziti/controller/handler_ctrl.(*ConnectHandler).HandleConnection","level":"error","msg":"router disabled","routerId":"SNF8BGSQV","time":"2026-11-22T20:02:53.476Z"}'
        - '{"_context":"tls:127.0.2.1:6262","file":"github.com/openziti/channel/v4@v4.2.28/classic_listener.go:213","func":"github.com/openziti/channel/v4.(*classicListener).acceptConnection.func1","level":"error","msg":"connection handler error for [tls:127.0.0.1:52034] (router disabld, routerId: SNF8BGSQV)","time":"2026-11-22T20:02:53.476Z"}'
      no-match:
        - '{"file":"github.com/openziti/ziti/controller/model/router_manager.go:340","func":"github.com/openziti/ziti/controller/model.(*RouterManager).UpdateCachedRouter","level":"warning","msg":"connected router disabled, disconnecting router","routerId":"SNF8BGSQV","time":"2026-11-22T20:02:53.476Z"}'

  - id: router-cert-unverified
    title: Controller cannot verify a router's certificate
    category: routers
    severity: error
    states-cause: true
    when:
      - {msg: 'connection handler error for [', text: '(x509: '} # until 2.1.0-pre2
      - {msg: {is: connection handler error}, error: {prefix: 'x509: '}}
      - {msg: 'unable to verify dialer, routerId'}
      - {error: 'unable to verify dialer, routerId'}
    capture:
      router: [routerId, {field: text, regex: 'routerId: ([^):\s]+)'}]
      error: [error, msg]
    meaning: >-
      The TLS handshake succeeded, but the controller's own certificate verification failed and it closed the
      connection. Older versions do not log the router's ID.
    causes:
      - cause: The router's certificate has expired or a clock is wrong; the error shows both times.
        if: {not-text: [no certificates provided]}
      - cause: The signing CA was replaced, or the router belongs to a different network.
        if: {not-text: [no certificates provided]}
      - The peer is not a router, or a proxy is terminating TLS.
      - A router rejected a link for one of these reasons, if the message is in a router's log.
      - {id: no-certificate, if: {text: [no certificates provided]}}
    steps:
      - repair: If a proxy terminates TLS in front of the control port, configure it for TLS passthrough.
        for: no-certificate
      - check: Read the verification error at the end of the message.
        for: not no-certificate
      - case: the clock is right and the router's own certificate has expired
        repair: Re-enroll the router.
        command: zlog rules show recipe-enrol-router
        with: {expired: 'yes'}
        warning: re-enrolling invalidates the router's current certificate.
        risky: true
        for: not no-certificate
      - case: the authority is unknown
        repair: >-
          Enroll the router with this network. Add its CA to `identity.ca` only if that is this network's own signing
          CA.
        command: '@change-file'
        warning: re-enrolling invalidates the router's current certificate.
        risky: true
        for: not no-certificate
    samples:
      match:
        - '{"_context":"tls:127.0.2.1:6262","file":"github.com/openziti/channel/v4@v4.2.28/classic_listener.go:213","func":"github.com/openziti/channel/v4.(*classicListener).acceptConnection.func1","level":"error","msg":"connection handler error for [tls:127.0.0.1:52034] (x509: certificate has expired or is not yet valid: current time 2026-11-22T20:02:53Z is after 2026-11-17T20:02:53Z)","time":"2026-11-22T20:02:53.476Z"}'
        - '{"_context":"tls:127.0.2.1:6262","file":"github.com/openziti/channel/v4@v4.3.11/classic_listener.go:213","func":"github.com/openziti/channel/v4.(*classicListener).acceptConnection.func1","level":"error","msg":"connection handler error for [tls:127.0.0.1:52034] (unable to verify dialer, routerId: SNF8BGSQV: x509: certificate signed by unknown authority)","time":"2026-11-22T20:02:53.476Z"}'
        - '{"error":"no certificates provided, unable to verify dialer, routerId: SNF8BGSQV","level":"error","msg":"connection handler error","time":"2026-11-22T20:02:53.476Z"}'
        - '{"address":"tls:192.0.2.7:40112","error":"x509: certificate signed by unknown authority","level":"error","msg":"connection handler error"}'
      no-match:
        - '{"_context":"tls:127.0.3.1:6262","file":"github.com/openziti/channel/v3@v3.0.5/classic_listener.go:216","func":"github.com/openziti/channel/v3.(*classicListener).acceptConnection.func1","level":"error","msg":"connection handler error for [tls:127.0.0.1:53152] (unknown/unenrolled router, routerId: 3waMmq7w7)","time":"2026-11-22T19:48:57.923Z"}'
        - '{"error":"no certificates provided, unable to verify dialer","level":"error","msg":"error accepting link","time":"2026-11-22T20:02:53.476Z"}'

  - id: router-ctrl-addr-sync-failed
    title: Controller failed to send its endpoint list to a router
    category: routers
    severity: error
    program: controller
    operation: update controller endpoints
    when:
      - {msg: unable to update controller endpoints on router}
      - {msg: error sending UpdateCtrlAddresses}
    capture: [routerId, index, error]
    harmless-note: This is expected when a router disconnects.
    meaning: The router did not receive the current controller addresses, and keeps using the ones it has.
    causes:
      - The control channel closed, and `disconnected` is logged for the router in the same second.
    remedy: >-
      Wait for the next connection, which resends the list. If the router's endpoints file is still outdated, restart
      the router.
    samples:
      match:
        - '{"error":"channel closed","file":"github.com/openziti/ziti/controller/controller.go:655","func":"github.com/openziti/ziti/controller.(*Controller).routerDispatchCallback","level":"error","msg":"unable to update controller endpoints on router","routerId":"SNF8BGSQV","time":"2026-11-22T20:02:53.476Z"}'
        - '{"error":"timeout","file":"github.com/openziti/ziti/controller/settings.go:92","func":"github.com/openziti/ziti/controller.(*OnConnectCtrlAddressesUpdateHandler).RouterConnected","level":"error","msg":"error sending UpdateCtrlAddresses on router connect","time":"2026-11-22T20:02:53.476Z"}'
      no-match:
        - '{"error":"channel closed","file":"github.com/openziti/ziti/controller/controller.go:627","func":"github.com/openziti/ziti/controller.(*Controller).notifyLeaderChange","level":"error","msg":"unable to update cluster leader on router","routerId":"SNF8BGSQV","time":"2026-11-22T20:02:53.476Z"}'

  - id: router-leader-update-failed
    title: Controller failed to notify a router of the new leader
    category: routers
    severity: error
    when:
      - {msg: unable to update cluster leader on router}
    harmless-note: 'This is harmless: the router keeps using the former leader, which forwards its requests.'
    meaning: The cluster leader changed, and the update could not be sent to a connected router.
    causes:
      - The router's control channel was closing.
    remedy: Wait for the next membership or leader change, which updates the router.
    samples:
      match:
        - '{"error":"channel closed","file":"github.com/openziti/ziti/controller/controller.go:627","func":"github.com/openziti/ziti/controller.(*Controller).notifyLeaderChange","level":"error","msg":"unable to update cluster leader on router","routerId":"SNF8BGSQV","time":"2026-11-22T20:02:53.476Z"}'
      no-match:
        - '{"error":"channel closed","file":"github.com/openziti/ziti/controller/controller.go:655","func":"github.com/openziti/ziti/controller.(*Controller).routerDispatchCallback","level":"error","msg":"unable to update controller endpoints on router","routerId":"SNF8BGSQV","time":"2026-11-22T20:02:53.476Z"}'

  - id: channel-message-dropped
    title: Channel dropped a message with no handler
    category: routers
    severity: warning
    when:
      - {msg: 'dropped message. type ['} # until 2.1.0-pre2
      - {msg: {is: dropped message}, replyFor: {exists: true}} # from 2.1
    harmless-note: Early or late messages are harmless while a connection is opening or closing.
    meaning: No handler is registered for this message type on the connection.
    causes:
      - The connection was opening or closing, if the messages are isolated.
      - The peers run different versions, if the same type keeps recurring.
    remedy: If one message type keeps recurring, run the same version on both ends.
    samples:
      match:
        - '{"level":"warning","msg":"dropped message","replyFor":-1,"sequence":7,"time":"2026-11-22T19:33:52.529Z","type":1016}'
        - '{"_context":"ch{G3kos-7L7}-\u003eu{classic}-\u003ei{RvY8}","file":"github.com/openziti/channel/v3@v3.0.5/impl.go:359","func":"github.com/openziti/channel/v3.(*channelImpl).rxer","level":"warning","msg":"dropped message. type [-33], sequence [-1], replyFor [-1]","time":"2026-11-22T19:38:21.139Z"}'
      no-match:
        - '{"_context":"u{reconnecting}-\u003ei{nrZn}","error":"EOF","file":"github.com/openziti/channel/v3@v3.0.5/reconnecting_impl.go:44","func":"github.com/openziti/channel/v3.(*reconnectingImpl).Rx","level":"error","msg":"rx error. closed peer and starting reconnection process","time":"2026-11-22T19:37:40.978Z"}'

  - id: rdm-out-of-order
    title: Router data model skipped an out-of-order event
    category: routers
    severity: error
    when:
      - {error: 'out of order event detected, currentIndex'}
      - {msg: 'out of order event detected, currentIndex'}
    unless:
      - {type: DataState_Event_PublicKey, error: 'receivedIndex: 0,'} # router-skipped-known-keys
    harmless: [{after: [router-reached-controller], within: 10s}]
    harmless-note: >-
      A few are expected when a reconnect replays old events. Routers on 1.1 also log a few with `receivedIndex` 0 on
      every connect.
    meaning: Events must arrive in Raft index order, and this event's index is not higher than the current one.
    causes:
      - >-
        A startup or reconnect replayed old events, producing a few messages with `currentIndex` at or above
        `receivedIndex`.
      - >-
        A 1.6 controller started with unapplied Raft entries and left those changes out of the model that it sends to
        routers. The messages stop, but the changes stay missing.
    remedy: >-
      If the messages persist, or a 1.6 controller logs them at startup, run `ziti fabric validate router-data-model
      'id="none"'`, which checks only the controller. If it finds differences, restart this controller after it has
      caught up, then resync the routers (`router-rules-not-sent`). Fixed in 2.0.
    references: ["https://github.com/openziti/ziti/issues/4439"]
    samples:
      match:
        - '{"error":"out of order event detected, currentIndex: 40, receivedIndex: 0, type :*common.ForgetfulEventCache","file":"github.com/openziti/ziti/common/router_data_model.go:250","func":"github.com/openziti/ziti/common.(*RouterDataModel).ApplyChangeSet","index":0,"level":"error","msg":"could not store identity event","time":"2026-11-22T19:48:48.246Z"}'
        - '{"action":"Create","entries":1,"error":"out of order event detected, currentIndex: 43, receivedIndex: 43, type :*common.LoggingEventCache","file":"github.com/openziti/ziti/common/router_data_model.go:444","func":"github.com/openziti/ziti/common.(*RouterDataModel).ApplyChangeSet","index":43,"level":"error","msg":"could not apply change set","synthetic":false,"time":"2026-11-22T19:35:31.288Z","type":"*edge_ctrl_pb.DataState_Event_PublicKey"}'
        - '{"level":"error","msg":"could not apply change set: out of order event detected, currentIndex: 43, receivedIndex: 43, type :*common.RouterDataModelSender","time":"2026-11-22T19:35:31.288Z"}'
      no-match:
        - '{"error":"log not found","file":"github.com/hashicorp/raft@v1.7.1/raft.go","func":"github.com/hashicorp/raft.(*Raft).appendEntries","last-index":0,"level":"warning","msg":"failed to get previous log","previous-index":5,"time":"2026-11-22T19:54:44.632Z"}'

  - id: circuit-retries-exceeded
    title: Circuit creation failed after all retries
    category: routers
    severity: warning
    program: controller
    operation: dial a service
    finding: true
    symptom: true
    when:
      - {error: 'retries creating circuit ['}
      - {msg: 'retries creating circuit ['}
      - {msg: 'circuit creation failed after ['}
    capture:
      serviceId: serviceId
      serviceName: serviceName
      sessionId: sessionId
      apiSessionId: apiSessionId
      attemptNumber: attemptNumber
      error: error
      circuitId: [circuitId, {field: text, regex: 'creating circuit \[c/([^\]]+)\]'}]
    harmless-note: This is expected while the backend server or its hosting tunneler restarts, provided later dials succeed.
    meaning: The controller could not route the circuit to a terminator, so the client's dial failed.
    resolved-meaning: The controller could not route circuits to a terminator, so those dials failed.
    causes:
      - cause: The hosting application failed the dial, for the reason in the innermost error.
        check: find `route attempt for circuit failed` with the same `circuitId`.
      - cause: A router is not responding.
        confirmed-by: [timeout creating routes]
    steps:
      - investigate: Find the circuit's failed attempts.
        command: '@log-recent ziti-controller 1h | grep -wF {circuitId}'
        expect: the reason in the innermost parentheses. Pipe these lines into zlog for the repair.
        run-on: the controller's host
    see-also: >-
      The initiating router (`failed to dial fabric`) and the client log the same error chain: `exceeded maximum …
      [c/CIRCUIT] … error creating route for [s/CIRCUIT] on [r/ROUTER] (REASON)`. In 1.4 and earlier, colons separate
      the parts.
    samples:
      match:
        - '{"circuitId":"hX1bmPsTt","file":"github.com/openziti/ziti/controller/network/network.go:674","func":"github.com/openziti/ziti/controller/network.(*Network).CreateCircuit","level":"warning","msg":"circuit creation failed after [2] attempts, sending cleanup unroutes","time":"2026-11-22T20:02:53.476Z"}'
        - '{"error":"exceeded maximum [2] retries creating circuit [c/hX1bmPsTt] (error creating route for [s/hX1bmPsTt] on [r/SNF8BGSQV])","level":"error","msg":"responded with error","operation":"create.circuit","time":"2026-11-22T20:02:53.476Z"}'
        - '{"level":"error","msg":"ch{ctrl} error performing create.circuit: (exceeded maximum [2] retries creating circuit [c/hX1bmPsTt])","time":"2026-11-22T20:02:53.476Z"}'
      no-match:
        - '{"attemptNumber":1,"circuitId":"hX1bmPsTt","error":"error creating route for [s/hX1bmPsTt] on [r/SNF8BGSQV] (dial tcp 127.0.0.1:8080: connect: connection refused)","file":"github.com/openziti/ziti/controller/network/network.go:665","func":"github.com/openziti/ziti/controller/network.(*Network).CreateCircuit","level":"warning","msg":"route attempt for circuit failed","time":"2026-11-22T20:02:53.476Z"}'
