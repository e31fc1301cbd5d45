# Messages that show that an operation succeeded, and so end an incident. Those that capture `connection-type` also
# set the state of a connection; see connection-state.yaml.
#
# Only the texts with `level: info` are read from logs. The others are there for `zlog explain`, and some prove less.
# Before you give a text a level, check in the source that no failure leads to it, or list that failure in `despite`.
version: 1

signatures:
  - id: router-accepted
    aliases: [connection-router-accepted, dial-router-online]
    title: Controller accepted a router connection
    category: circuits
    severity: info
    program: controller
    operation: connect to a controller
    texts:
      - {text: accepted new router connection, level: info, quote: router-accepted} # controller/handler_ctrl/accept.go
      - {text: successfully connected to router ctrl channel, level: info} # controller/handler_ctrl/dial_events.go, from 2.0.0
    capture: {routerId: routerId, router-version: version, connection-type: {text: router}, state: {text: up}, remote: routerId}
    meaning: The control channel to this router is up.

  - id: router-reached-controller
    aliases: [story-router-connected, connection-control-channel-up]
    title: Router connected to a controller
    category: routers
    severity: info
    program: router
    operation: connect to a controller
    texts:
      - {text: successfully connected to controller, level: info, quote: router-connected} # router/env/ctrls.go
      - {text: 'received server hello, replying', level: info, quote: server-hello} # router/state/hello.go
      - {text: resending link states after reconnect, level: info} # router/link/link_registry.go
      - {text: controller registered, level: info} # router/env/ctrls.go, from 2.0.4
      - startup connection check passed # router/router.go, from 2.0.4
      - {text: 'control channel reconnected, re-establishing hosted services', level: info} # router/xgress_edge/factory.go
    capture:
      ctrlId: ctrlId
      endpoint: endpoint
      address: address
      remote-address: {field: address, regex: '^\w+:((?:[^l1\[]|l[^o]|lo[^c]|1[^2]|12[^7]).*)'} # not a loopback address
      connection-type: {text: control-channel}
      state: {text: up}
      remote: ctrlId
      instance: endpoint
    meaning: >-
      The control channel is up, which resolves any earlier `unable to connect controller` errors for that controller.
      The startup check is an exception: it passes if the router has been connected at any time since it started.

  - id: router-got-logins
    title: Router finished synchronizing API sessions
    category: routers
    severity: info
    program: router
    operation: connect to an edge router
    texts:
      - {text: 'finished synchronizing api sessions [count: %s', level: info} # router/state/apiSessionAdded.go
      - 'finished synchronizing api sessions [count: %s, syncId: %s, duration: %s]' # router/state/apiSessionAdded.go, from 0.32.0
    meaning: The router received the controller's full list of API sessions.

  - id: router-got-policies
    aliases: [story-policy-copy-current]
    title: Router data model is synchronized
    category: routers
    severity: info
    program: router
    operation: maintain the router data model
    texts:
      - {text: finished processing full router data model state, level: info, quote: data-model-loaded} # router/state/dataState.go, from 1.2.0
      - received full router data model state # router/state/dataState.go, from 0.32.0-alpha-1
      - subscribed to new controller for router data model changes # router/state/manager.go, from 1.3.0
    despite: [token-key-unreadable]
    capture: [ctrlId, index, renew]
    meaning: >-
      The router has received its data model, or asked to renew its subscription, which it does every 5 minutes without
      waiting for a response. The index of the data model should be nearly the same on all routers.

  - id: router-data-model-cache-read
    title: Router looked for its cached data model
    category: routers
    severity: info
    program: router
    texts:
      - {text: loaded router model from file, level: info, quote: model-cache-loaded} # router/state/manager.go, from 1.3.0
      - router data model file does not exist [%s] # router/state/manager.go, from 1.1.8
    capture: [index, path]
    meaning: >-
      At startup, the router loads the data model that it last saved, which may be out of date until a controller
      updates it. `file does not exist` is expected on first startup.
    samples:
      match: ['{"index":12,"level":"info","msg":"loaded router model from file","path":"config.yml.proto.gzip"}']

  - id: router-certificate-renewed
    aliases: [story-router-certificate-renewed]
    title: Router certificate renewal completed
    category: routers
    severity: info
    program: router
    operation: renew a certificate
    texts:
      - {text: enrollment extension done, level: info, quote: router-renewed} # router/state/extendEnrollmentCerts.go
    despite: [router-new-certificate-not-in-use]
    capture: [newFingerprint]
    meaning: The new certificate is in use, unless an error directly precedes this message.

  - id: router-enrolled
    aliases: [story-router-enrolled]
    title: Router enrollment succeeded
    category: routers
    severity: info
    program: router
    operation: enroll a router
    texts:
      - {text: registration complete, level: info} # router/enroll/enroll.go
      - deleting existing router data model save file # router/enroll/enroll.go, from 2.0.0-pre1
    meaning: The certificates have been saved, and the router is ready to start.

  - id: link-registered
    aliases: [story-link-established]
    title: Router link established
    category: routers
    severity: info
    program: router
    operation: establish a link
    texts:
      - {text: link registered, level: info, quote: link-up} # router/link/link_registry.go, router/xlink_transport/listener.go
      - {text: accepted new link, level: info} # router/accepter.go, from 0.32.0
      - {text: accepted link, file: router/xlink_transport/listener.go}
      - notified controller of new link # router/link/link_registry.go, from 0.32.0
      - successfully verified router for link # router/handler_link/bind.go
    capture:
      dest: [dest, destId]
      target: [dest, destId] # as link-dial-fails names the peer
      linkId: [linkId, newLinkId]
      newLinkId: newLinkId
      destId: destId
      routerId: routerId
      iteration: [iteration, newLinkIteration]
      dialed: dialed
      ctrlId: ctrlId
      connection-type: {text: link}
      state: {text: up}
      remote: [dest, destId]
      instance: [linkId, newLinkId]
    meaning: >-
      The link to {dest,routerId|the other router} is up, which resolves any earlier `error dialing link` for it. The
      controller can route over the link once notified. A link can still fail after its router has been verified, and a
      notification is also logged if it could not be sent.
    samples:
      match:
        - '{"destId":"rb","level":"info","linkId":"l1","msg":"accepted new link","time":"2026-04-02T08:00:00.000Z"}'
        - '{"dest":"rb","dialed":true,"level":"info","msg":"link registered","newLinkId":"l1","time":"2026-04-02T08:00:00.000Z"}'
      no-match: ['{"level":"info","linkId":"l1","msg":"link closed","time":"2026-04-02T08:00:00.000Z"}']

  - id: host-registered
    title: Terminator established
    category: circuits
    severity: info
    program: router
    operation: host a service
    texts:
      - {text: terminator established, level: info, quote: terminator-up} # router/xgress_edge/hosted.go
    capture: [terminatorId]
    meaning: >-
      An application or the built-in tunneler is hosting a service through this router, and the controller has
      registered it.

  - id: terminator-created
    title: Controller created a terminator
    category: circuits
    severity: info
    program: controller
    when:
      - {msg: {is: created terminator}, serviceId: {exists: true}}
    capture: [serviceId]
    meaning: A router, tunneler or application started hosting the service.
    samples:
      match:
        - '{"level":"info","msg":"created terminator","routerId":"rb","service":"billing","serviceId":"sv1","time":"2026-04-02T08:00:00.000Z"}'
      no-match:
        - '{"level":"info","msg":"created terminator","terminatorId":"t1","time":"2026-04-02T08:00:00.000Z"}'

  - id: tunnel-terminator-created
    title: Controller created the terminator that a router requested
    category: circuits
    severity: info
    program: controller
    when:
      - {msg: {is: '{quote:terminator-created}'}, routerId: {exists: true}, terminatorId: {exists: true}}
    capture: {routerId: routerId, retried-terminator: terminatorId}
    meaning: The controller accepted the request, which ends any earlier refusal of the same terminator.
    samples:
      match:
        - '{"func":"github.com/openziti/ziti/controller/handler_edge_ctrl.(*createTunnelTerminatorV2Handler).CreateTerminator","level":"info","msg":"created terminator","routerId":"rb","terminatorId":"t1","time":"2026-04-02T08:00:00.000Z"}'
        - '{"func":"github.com/openziti/ziti/controller/handler_edge_ctrl.(*createTerminatorV2Handler).CreateTerminatorV2","level":"info","msg":"created terminator","routerId":"rb","terminatorId":"t1","time":"2026-04-02T08:00:00.000Z"}'
      no-match:
        - '{"level":"info","msg":"created terminator","routerId":"rb","serviceId":"sv1","time":"2026-04-02T08:00:00.000Z"}'

  - id: events-broker-reached
    title: Controller connected to the event broker
    category: controllers
    severity: info
    program: controller
    operation: write events
    texts:
      - {text: 'connected to amqp server at: %s', level: info} # controller/events/amqp_logger.go
    meaning: Events are being published to AMQP.

  - id: events-sender-created
    title: Controller prepared to send events to Service Bus
    category: controllers
    severity: info
    program: controller
    operation: write events
    texts:
      - {text: 'connected to service bus %s', level: info} # controller/events/servicebus_logger.go
    capture: {destination: {field: msg, regex: 'service bus (.+)'}}
    meaning: >-
      The connection string is well formed. This does not show that events arrive, because the controller also logs it
      after each connection error.
    samples:
      match: ['{"level":"info","msg":"connected to service bus topic: audit","time":"2026-04-02T08:00:00.000Z"}']

  - id: client-reached-controller
    aliases: [story-logged-in, connection-authenticated]
    title: Client authenticated with the controller
    category: clients
    severity: info
    program: edge-tunnel
    operation: call the controller's API
    texts:
      - {text: 'ziti_ctx[%s] connected to controller', level: info, quote: client-connected} # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_tunnel_ctrl.c
      - {text: 'api session set, setting api_session_timer to %ss', level: info} # ziti-sdk-c/library/ziti.c, until 1.0
    capture: {identity: identity, connection-type: {text: authentication}, state: {text: up}}
    meaning: >-
      This resolves earlier controller and authentication errors, unless `partially authenticated` follows to request
      MFA or a browser login. With OIDC, `{quote:client-authorized}` also appears at every token refresh.

  - id: client-reached-router
    aliases: [story-edge-router-connected, dial-edge-router-up]
    title: Client connected to an edge router
    category: clients
    severity: info
    program: sdk-c
    operation: connect to an edge router
    texts:
      - {text: 'connected. EdgeRouter version: %s', level: info, quote: edge-connected} # ziti-sdk-c/library/channel.c
      - {text: 'ztx[%s] router %s connected', quote: edge-router-up} # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_tunnel_ctrl.c, from 0.17.14
    capture:
      channel: {field: msg, regex: '\bch\[(\d+)\]'}
      router: router
      ctx: ctx
      identity: identity
      connection-type: {text: edge-router}
      state: {text: up}
      remote: {field: msg, regex: '\] router (.+) connected$'}
    meaning: The connection to this edge router is up.

  - id: client-added-router
    title: Client added an edge router to its list
    category: clients
    severity: info
    program: sdk-c
    texts:
      - {text: '(%s) new channel for ztx[%s] identity[%s]', quote: channel-created} # ziti-sdk-c/library/channel.c
      - {text: 'ztx[%s] added edge router %s@%s', level: info, quote: edge-router-added} # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_tunnel_ctrl.c, from 0.17.14
    meaning: >-
      This precedes the first connection attempt, and does not show that it succeeded. `new channel` maps `ch[N]` to
      the router's name and `ztx[N]` to the identity's name.
    samples:
      match:
        - '(77)[        1.000]    INFO tunnel-cbs:ziti_tunnel_ctrl.c:1120 on_ziti_event() ztx[anna] added edge router er-a@er-a.example.com'

  - id: client-logged-in-by-browser
    title: Client is fully authenticated
    category: clients
    severity: info
    program: edge-tunnel
    operation: authenticate with an identity provider
    texts:
      - {text: 'authorization successful: %s', level: info, quote: client-authorized} # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_tunnel_ctrl.c
    capture: {periodic: {text: "yes"}} # with OIDC, at every token refresh
    meaning: >-
      The identity passed every required step, including any browser login. Any authentication method logs this.

  - id: client-certificate-renewed
    title: Client renewed its certificate
    category: clients
    severity: info
    program: sdk-c
    operation: renew a certificate
    texts:
      - {text: successfully verified extended cert, level: info, quote: client-renewed} # ziti-sdk-c/library/ziti.c
    meaning: The controller verified the new certificate, which is now in use.

  - id: client-buffers-free
    title: Tunneler resumed accepting data
    category: clients
    severity: info
    program: edge-tunnel
    operation: forward data
    texts:
      - {text: pbufs are now available, level: info, quote: buffers-free} # ziti-tunnel-sdk-c/lib/ziti-tunnel/lwip/netif_shim.c
      - {text: 'ziti_write un-stalled: service=%s', level: info} # ziti-tunnel-sdk-c/lib/ziti-tunnel/ziti_tunnel.c
    meaning: Buffers are available again after a stall.

  - id: windows-monitor-connected
    title: Windows monitor connected to the tunneler
    category: clients
    severity: info
    program: edge-tunnel
    operation: run a tunneler
    texts:
      - {text: successfully connected to service, level: info} # ZitiUpdateService/UpdateService.cs
    meaning: The tunneler is running and responding to the Windows client's monitor service.
