# Messages that trace one dial from the client to the backend server. `zlog dial` and the dial diagnoses correlate them
# across logs, so none is a finding on its own. They quote each message from the signature that explains it.
#
# Effects:
#   dial         the dial reached the stage `at`; `went` is ok or failed, and `why` is the failed stage and the reason
#   dial-change  a component on the path started, stopped or changed
#   dial-name    the line links a name to an ID, identifies the log, or lists the services that a client sees or hosts
#
# Stages: intercept, client-login, client-session, ingress-router, controller, path, egress-router, host and server.
# `unsure` marks an error that does not identify the stage.
version: 1

signatures:
  # The client
  - id: dial-refused-to-client
    title: Edge router reported a failed dial to the client
    category: dial
    severity: info
    effect: dial
    when: [{msg: '{quote:dial-refused}'}]
    capture:
      at: {text: client}
      went: {text: failed}
      why: {shared: dial-why}
      instance-id: {shared: dial-instance}
      check: {shared: dial-check}
      server: {shared: dial-server}
      given: {shared: dial-given}
      valid: {shared: dial-valid}
      from: {shared: dial-from}
      to: {shared: dial-to}
      service: {field: msg, regex: '^conn\[[^\]]*\]\((.*?)\) failed to connect'}
      service-id: {shared: dial-service-id}
      conn: {field: msg, regex: '^conn\[\d+\.(\d+)'}
      circuit: {shared: dial-circuit}
    harmless-note: One failure is expected while the hosting tunneler restarts.
    meaning: >-
      The logged reason comes from whichever component rejected the dial: the router or one further along the path.
    samples:
      match: ['(77)[      120.250]   ERROR ziti-sdk:connect.c:1098 connect_reply_cb() conn[0.4/a1B2c3D4/Connecting](billing) failed to connect, reason=service sv1 has no terminators']
      no-match: ['(77)[      120.250]   ERROR tunnel-cbs:ziti_tunnel_cbs.c:128 on_ziti_connect() ziti dial failed: connection is closed']

  - id: dial-unanswered
    title: Client's dial timed out
    category: dial
    severity: info
    effect: dial
    when: [{msg: '{quote:client-dial-no-answer}'}]
    capture:
      at: {text: client}
      went: {text: failed}
      why: {text: unsure unanswered}
      service: {shared: conn-service}
      conn: {field: msg, regex: '^conn\[\d+\.(\d+)'}
    harmless-note: One timeout is expected while a component on the path restarts.
    meaning: The client received no response. Its edge router's log shows which component was slow.
    samples:
      match:
        - '(77)[      120.250]    WARN ziti-sdk:connect.c:382 connect_timeout() conn[0.4/a1B2c3D4/Connecting](billing) failed to establish connection to service[billing] in 10s on ch[0]'
        - '[      120.250]    WARN ziti-sdk:connect.c:334 connect_timeout() conn[0.4/Connecting] failed to establish connection in 10000ms on ch[0]'
        - '(77)[      120.250]    WARN ziti-sdk:connect.c:424 connect_timeout() conn[0.4/-/Connecting](billing) failed to establish connection in 10s on ch[0]'
      no-match: ['(77)[      120.250]   ERROR tunnel-cbs:ziti_tunnel_cbs.c:128 on_ziti_connect() ziti dial failed: operation did not complete in time']

  - id: dial-given-up
    title: Client gave up a connection whose dial had no answer
    category: dial
    severity: info
    effect: dial
    when: [{msg: '{quote:connection-given-up}'}]
    capture:
      at: {text: client}
      went: {text: failed}
      why: {text: unsure unanswered}
      socket: {field: msg, regex: 'client=tcp:(\S+)'} # the host logs it as the dial arrives
    harmless-note: One is expected after sleep or a network change.
    meaning: The line does not name the service.
    samples:
      match: ['(7)[      161.686]   ERROR tunnel-sdk:tunnel_tcp.c:191 on_tcp_client_err() client=tcp:100.64.0.1:58420 err=-13, terminating connection']
      no-match: ['(7)[      161.686]   ERROR tunnel-sdk:tunnel_tcp.c:191 on_tcp_client_err() client=tcp:100.64.0.1:58420 err=-14, terminating connection']

  - id: dial-without-router
    title: Client has no edge router for the dial
    category: dial
    severity: info
    effect: dial
    when:
      - {msg: '{quote:no-suitable-router}'}
      - {msg: '{quote:client-dial-no-routers-for-service}'}
    capture:
      at: {text: client}
      went: {text: failed}
      why: {text: ingress-router no-router}
      service: {shared: conn-service}
      conn: {field: msg, regex: '^conn\[\d+\.(\d+)'}
    harmless-note: This is expected just after startup or while the router restarts.
    meaning: The client is not connected to any router that it can use for this service.
    samples:
      match:
        - '(77)[      120.250]    WARN ziti-sdk:connect.c:380 connect_timeout() conn[0.4/a1B2c3D4/Connecting](billing) connect timeout: no suitable edge router for service[billing]'
        - '(77)[      120.250]   ERROR ziti-sdk:connect.c:557 process_connect() conn[0.4/a1B2c3D4/Connecting](billing) no edge routers available for service[billing] session[se1]'
        - '(77)[      120.250]   ERROR ziti-sdk:connect.c:622 process_connect() conn[0.4/-/Connecting](billing) no edge routers available for session[se1]'
      no-match: ['(77)[      120.250]    INFO ziti-sdk:channel.c:846 hello_reply_cb() ch[0] connected. EdgeRouter version: v2.0.3']

  - id: dial-without-session
    title: Client could not get a Dial session
    category: dial
    severity: info
    effect: dial
    when: [{msg: '{quote:session-refused}', text: {regex: 'Dial\S+ session'}}]
    capture:
      at: {text: client}
      went: {text: failed}
      why: [{field: msg, regex: '(?i)posture', text: client-session posture}, {text: client-session no-session}]
      service: {shared: conn-service}
      conn: {field: msg, regex: '^conn\[\d+\.(\d+)'}
      error: {field: msg, regex: ' session (?:for service\[.*?\])?: (.*)$'}
    harmless-note: This is expected just after an API session ends.
    meaning: The controller issued no session for the service, so the dial was never sent.
    samples:
      match:
        - '(77)[      120.250]    WARN ziti-sdk:connect.c:489 connect_get_net_session_cb() conn[0.4/a1B2c3D4/Initial](billing) failed to get ''Dial'' session for service[billing]: INVALID_POSTURE(posture check failed)'
        - '(77)[      120.250]    WARN ziti-sdk:connect.c:541 connect_get_net_session_cb() conn[0.4/-/Connecting](billing) failed to get ''Dial'' session : INVALID_POSTURE(posture check failed)'
      no-match: ['(77)[      120.250]    WARN ziti-sdk:bind.c:250 session_cb() server[0.1](billing) failed to get session for service[billing]: NOT_FOUND/none']

  - id: dial-not-permitted
    title: Client is not authorized to dial the service
    category: dial
    severity: info
    effect: dial
    when: [{msg: '{quote:client-dial-not-permitted}'}]
    capture:
      at: {text: client}
      went: {text: failed}
      why: {text: intercept not-permitted}
      service: {shared: conn-service}
    harmless-note: This is expected just after a policy change.
    meaning: The identity's service list does not include Dial access to this service.
    samples:
      match:
        - '(77)[      120.250]    WARN ziti-sdk:connect.c:447 process_connect() conn[0.4/a1B2c3D4/Initial](billing) not authorized to Dial'
        - '(77)[      120.250]   ERROR ziti-sdk:connect.c:463 process_connect() conn[0.4/a1B2c3D4/Initial](billing) service[billing] is not available for ztx[0]'
        - '(77)[      120.250]   ERROR ziti-sdk:connect.c:510 connect_get_service_cb() conn[0.4/-/Connecting](billing) service is not available for ztx[0]'
      no-match:
        - '(77)[      120.250]    WARN ziti-sdk:bind.c:321 bind_service() server[0.1](billing) not authorized to Bind service[billing]'
        - '(77)[      120.250]    WARN ziti-sdk:bind.c:336 get_service_cb() server[0.1](billing) service is not available'

  - id: dial-without-login
    title: Client cannot dial because it is not authenticated
    category: dial
    severity: info
    effect: dial
    when: [{msg: '{quote:client-dial-not-logged-in}'}]
    capture:
      at: {text: client}
      went: {text: failed}
      why: {text: client-login not-logged-in}
      service: {shared: conn-service}
    harmless-note: This is expected for a few seconds after startup.
    meaning: The client has no API session with a controller.
    samples:
      match:
        - '(77)[      120.250]   ERROR ziti-sdk:connect.c:524 do_ziti_dial() conn[0.4/a1B2c3D4/Initial](billing) ziti context is not authenticated, cannot connect to service[billing]'
        - '(77)[      120.250]   ERROR ziti-sdk:connect.c:581 process_connect() conn[0.4/-/Connecting](billing) ziti context is not authenticated, cannot connect'
      no-match: ['(77)[      120.250]    INFO tunnel-cbs:ziti_tunnel_ctrl.c:1042 on_ziti_event() ziti_ctx[anna] connected to controller']

  - id: dial-failed-in-tunnel
    title: Client failed to dial the service
    category: dial
    severity: info
    effect: dial
    when:
      - {error: "unable to dial service '"}
      - {msg: "unable to dial service '"}
      - {msg: {is: '{quote:tunnel-dial-failed}'}, service: {exists: true}, error: {exists: true}}
    capture:
      at: {text: client}
      went: {text: failed}
      why: {shared: dial-why}
      instance-id: {shared: dial-instance}
      check: {shared: dial-check}
      server: {shared: dial-server}
      given: {shared: dial-given}
      valid: {shared: dial-valid}
      from: {shared: dial-from}
      to: {shared: dial-to}
      service: [service, {field: text, regex: 'unable to dial service ''(.*?)'''}]
      service-id: {shared: dial-service-id}
      circuit: {shared: dial-circuit}
    harmless-note: One failure is expected while the hosting tunneler restarts.
    meaning: The logged reason comes from the component that rejected the dial.
    samples:
      match:
        - '{"error":"unable to dial service ''billing'' (dial failed: service sv1 has no terminators)","level":"error","msg":"tunnel failed","time":"2026-04-02T08:00:00.000Z"}'
        - '{"level":"error","msg":"proxy failed: unable to dial service ''billing'' (no apiSession, authentication attempt failed: 401)","time":"2026-04-02T08:00:00.000Z"}'
        - '{"error":"can''t route from ra -\u003e rb","level":"error","msg":"tunnel failed","service":"billing","time":"2026-04-02T08:00:00.000Z"}'
      no-match: ['{"error":"EOF","level":"error","msg":"copy failed","service":"billing","time":"2026-04-02T08:00:00.000Z"}']

  - id: dial-worked-in-tunnel
    title: Client's tunneler dialed the service successfully
    category: dial
    severity: info
    effect: dial
    when: [{msg: {is: '{quote:tunnel-opened}'}, dst-local: {regex: 'sourceIdentity=$'}}]
    capture:
      at: {text: client}
      went: {text: ok}
      service: {field: dst-local, regex: 'svcId=(.*) sourceIdentity='}
      circuit: circuitId
    harmless-note: This is a routine message.
    meaning: The path to the backend server is working.
    samples:
      match: ['{"circuitId":"c1","dst-local":"zitiConn connId=1 svcId=billing sourceIdentity=","level":"info","msg":"tunnel started","time":"2026-04-02T08:00:00.000Z"}']
      no-match: ['{"circuitId":"c1","dst-local":"zitiConn connId=1 svcId=billing sourceIdentity=anna","level":"info","msg":"tunnel started","time":"2026-04-02T08:00:00.000Z"}']

  - id: dial-worked-in-edge-tunnel
    title: Client's tunneler reported a successful dial
    category: dial
    severity: info
    effect: dial
    # ziti_tunnel.c, at debug level. A service such as ziti:dns-resolver is the tunneler's own.
    when: [{msg: 'ziti dial succeeded: client['}]
    unless: [{msg: 'service[ziti:'}]
    capture:
      at: {text: client}
      went: {text: ok}
      service: {field: msg, regex: 'service\[(.*?)\]'}
    harmless-note: This is a routine message.
    meaning: The path to the backend server is working.
    samples:
      match: ['(77)[      120.250]   DEBUG tunnel-sdk:ziti_tunnel.c:300 ziti_tunneler_dial_completed() ziti dial succeeded: client[tcp:100.64.0.1:41426] service[billing]']
      no-match: ['(77)[      120.250]   DEBUG tunnel-sdk:ziti_tunnel.c:300 ziti_tunneler_dial_completed() ziti dial succeeded: client[udp:100.64.0.1:37944] service[ziti:dns-resolver]']

  # The initiating router
  - id: dial-answered-by-router
    title: Edge router completed a client's dial
    category: dial
    severity: info
    effect: dial
    when: [{msg: {prefix: sending connected response}}]
    capture: {at: {text: ingress-router}, went: {text: ok}, circuit: circuitId, peer: {shared: dial-peer}, client-id: identityId}
    harmless-note: This is a routine message.
    meaning: The path to the hosting application is working.
    samples:
      match: ['{"_context":"ch{edge}-\u003eu{classic}-\u003ei{ziti-sdk-c[0]@pc7/Kd3f}","circuitId":"c1","connId":4,"identityId":"id1","level":"info","msg":"sending connected response with legacy edge data flow","time":"2026-04-02T08:00:00.000Z"}']
      no-match: ['{"_context":"ch{edge}-\u003eu{classic}-\u003ei{ziti-sdk-c[0]@pc7/Kd3f}","connId":4,"identityId":"id1","level":"info","msg":"client using legacy edge data flow","time":"2026-04-02T08:00:00.000Z"}']

  - id: dial-failed-at-router
    title: Dial failed at the initiating router
    category: dial
    severity: info
    effect: dial
    when:
      - {msg: '{quote:client-dial-failed-at-router}'}
      - {msg: {is: '{quote:access-denied}'}, type: {prefix: EdgeConnect}}
      - {msg: '{quote:router-has-no-controller-for-dial}'}
      - {msg: '{quote:key-not-found}', type: {prefix: EdgeConnect}}
    capture:
      at: {text: ingress-router}
      went: {text: failed}
      why: {shared: dial-why}
      instance-id: {shared: dial-instance}
      check: {shared: dial-check}
      server: {shared: dial-server}
      given: {shared: dial-given}
      valid: {shared: dial-valid}
      from: {shared: dial-from}
      to: {shared: dial-to}
      circuit: {shared: dial-circuit}
      service: service # from a router's built-in tunneler
      service-id: {shared: dial-service-id}
      conn: connId
      peer: {shared: dial-peer}
      client-id: identityId
      error: error
    harmless-note: One failure is expected while the hosting tunneler restarts.
    meaning: The router denied the client or could not get a circuit for it.
    samples:
      match:
        - '{"_context":"ch{edge}-\u003eu{classic}-\u003ei{ziti-sdk-c[0]@pc7/Kd3f}","connId":4,"error":"service sv1 has no terminators","level":"warning","msg":"failed to dial fabric","time":"2026-04-02T08:00:00.000Z"}'
        - '{"_context":"ch{edge}-\u003eu{classic}-\u003ei{ziti-sdk-c[0]@pc7/Kd3f}","connId":4,"error":"no policies provide access","level":"error","msg":"access denied","time":"2026-04-02T08:00:00.000Z","type":"EdgeConnectType"}'
        - '{"_context":"ch{edge}-\u003eu{classic}-\u003ei{ziti-sdk-c[0]@pc7/Kd3f}","connId":4,"level":"error","msg":"no controller available, cannot create circuit","time":"2026-04-02T08:00:00.000Z"}'
        - '{"_context":"ch{edge}-\u003eu{classic}-\u003ei{ziti-sdk-c[0]@pc7/Kd3f}","connId":4,"level":"error","msg":"token is unverifiable: error while executing keyfunc: public key not found","time":"2026-04-02T08:00:00.000Z","type":"EdgeConnectType"}'
      no-match: ['{"_context":"ch{edge}-\u003eu{classic}-\u003ei{ziti-sdk-c[0]@pc7/Kd3f}","connId":4,"error":"no policies provide access","level":"error","msg":"access denied","time":"2026-04-02T08:00:00.000Z","type":"EdgeBindType"}']

  # The controller
  - id: dial-refused-by-controller
    title: Controller could not create a circuit
    category: dial
    severity: info
    effect: dial
    when:
      - {msg: {is: '{quote:controller-refused-request}'}, operation: circuit}
      - {msg: {is: '{quote:controller-refused-request}'}, operation: {exists: false}, terminatorId: {exists: false}} # with one, a bind failed
    capture:
      at: {text: controller}
      went: {text: failed}
      why: {shared: dial-why}
      instance-id: {shared: dial-instance}
      check: {shared: dial-check}
      server: {shared: dial-server}
      given: {shared: dial-given}
      valid: {shared: dial-valid}
      from: {shared: dial-from}
      to: {shared: dial-to}
      circuit: {shared: dial-circuit}
      service-id: {shared: dial-service-id}
      router: routerId
      error: error
    harmless-note: One failure is expected while the hosting tunneler restarts.
    meaning: The controller returned an error to a router's circuit request.
    samples:
      match:
        - '{"error":"service sv1 has no terminators","level":"error","msg":"responded with error","operation":"create.circuit","routerId":"ra","time":"2026-04-02T08:00:00.000Z"}'
        - '{"error":"service sv1 has no terminators","level":"error","msg":"responded with error","routerId":"ra","time":"2026-04-02T08:00:00.000Z"}'
      no-match:
        - '{"error":"invalid session","level":"error","msg":"responded with error","operation":"create.terminator","routerId":"ra","time":"2026-04-02T08:00:00.000Z"}'
        - '{"error":"invalid session","level":"error","msg":"responded with error","routerId":"ra","terminatorId":"t1","time":"2026-04-02T08:00:00.000Z"}'

  - id: dial-route-failed
    title: Router failed to set up its route for a circuit
    category: dial
    severity: info
    effect: dial
    when: [{msg: '{quote:route-failed}'}]
    capture:
      at: {text: controller}
      went: {text: failed}
      why: {shared: dial-why}
      instance-id: {shared: dial-instance}
      circuit: {shared: dial-circuit}
      service-id: {shared: dial-service-id}
      egress: {field: msg, regex: 'from \[r/([^\]]+)\]'}
    harmless-note: One failure is expected while the hosting tunneler restarts.
    meaning: The named router reported the reason to the controller.
    samples:
      match: ['{"circuitId":"c1","level":"warning","msg":"received failed route status from [r/rb] for attempt [#0] of [s/c1] (error creating route for [c/c1]: failed to establish connection with terminator address t1. error: (rejected by application))","serviceId":"sv1","time":"2026-04-02T08:00:00.000Z"}']
      no-match: ['{"circuitId":"c1","level":"debug","msg":"received successful route status from [r/rb] for attempt [#0] of [s/c1]","serviceId":"sv1","time":"2026-04-02T08:00:00.000Z"}']

  # The terminating router
  - id: dial-sent-to-host
    title: Terminating router sent a dial to the hosting application
    category: dial
    severity: info
    effect: dial
    when: [{msg: sending dial request to sdk}]
    capture: {at: {text: egress-router}, went: {text: ok}, circuit: circuitId, service-id: {shared: dial-service-id}}
    harmless-note: This is a routine message.
    meaning: The dial has crossed the overlay.
    samples:
      match: ['{"circuitId":"c1","level":"info","msg":"sending dial request to sdk","serviceId":"sv1","terminatorAddress":"t1","time":"2026-04-02T08:00:00.000Z"}']
      no-match: ['{"circuitId":"c1","level":"debug","msg":"handled route","serviceId":"sv1","time":"2026-04-02T08:00:00.000Z"}']

  - id: dial-failed-at-egress
    title: Dial failed at the terminating router
    category: dial
    severity: info
    effect: dial
    when: [{msg: '{quote:hosting-router-could-not-build-route}'}]
    capture:
      at: {text: egress-router}
      went: {text: failed}
      why: {shared: dial-why}
      instance-id: {shared: dial-instance}
      server: {shared: dial-server}
      circuit: {shared: dial-circuit}
      service-id: {shared: dial-service-id}
      binding: binding
      error: error
    harmless-note: One failure is expected while the hosting tunneler restarts.
    meaning: The hosting application, the backend server or a link on the path rejected the dial.
    samples:
      match: ['{"circuitId":"c1","error":"error creating route for [c/c1]: failed to establish connection with terminator address t1. error: (rejected by application)","level":"error","msg":"failure while handling route update","serviceId":"sv1","time":"2026-04-02T08:00:00.000Z"}']
      no-match: ['{"level":"info","msg":"circuit unrouted","circuitId":"c1","time":"2026-04-02T08:00:00.000Z"}']

  # The host
  - id: dial-came-to-host
    title: Hosting tunneler received a dial
    category: dial
    severity: info
    effect: dial
    when: [{msg: {suffix: '{quote:story-connection}'}}]
    capture:
      at: {text: host}
      went: {text: ok}
      service: {field: msg, regex: 'hosted_service\[(.*?)\]'}
      client: {field: msg, regex: ' client\[(.*?)\]'}
      socket: {field: msg, regex: 'client_src_addr\[tcp:(.*?)\]'}
      server: {field: msg, regex: 'dst_addr\[(?:\w+:)?(.*?)\]: incoming'}
    harmless-note: This is a routine message.
    meaning: The tunneler will now connect to the backend server.
    samples:
      match: ['(9)[      900.100]    INFO tunnel-cbs:ziti_hosting.c:751 on_hosted_client_connect() hosted_service[billing] client[anna] client_src_addr[tcp:100.64.0.1:40000] dst_addr[tcp:10.1.1.5:5432]: incoming connection']
      no-match: ['(9)[      900.100]    INFO tunnel-cbs:ziti_tunnel_ctrl.c:1014 on_service() hosting server_address[tcp:10.1.1.5:5432] service[billing]']

  - id: dial-failed-at-server
    title: Hosting tunneler could not connect to the backend server
    category: dial
    severity: info
    effect: dial
    when:
      - {msg: '{quote:backend-unreachable}', level: [warning, error]}
      - {msg: '{quote:host-server-name-unknown}', level: [warning, error]}
      - {msg: '{quote:host-address-not-allowed}', level: [warning, error]}
      - {msg: '{quote:host-source-address-failed}', level: [warning, error]}
    capture:
      at: {text: host}
      went: {text: failed}
      why: {shared: dial-why}
      instance-id: {shared: dial-instance}
      service: {field: msg, regex: 'hosted_service\[(.*?)\]'}
      client: {field: msg, regex: ' client\[(.*?)\]'}
      socket: {field: msg, regex: 'client_src_addr\[tcp:(.*?)\]'} # the same in each attempt of one dial
      server: [{field: msg, regex: 'connect to (\S+) failed'}, {field: msg, regex: 'getaddrinfo\((?:(?:tcp|udp):)?([^,)]+)'}]
      destination: {field: msg, regex: 'requested address ''([^'']+)'''} # it was rejected, so it is no server
      error: {field: msg, regex: '(?:failed|protocol|address|port): (.*)$'}
    harmless-note: One failure is expected while the server restarts.
    meaning: The dial crossed the overlay and failed on the last hop.
    samples:
      match:
        - '(9)[      900.100]   ERROR tunnel-cbs:ziti_hosting.c:275 on_hosted_tcp_connector_connect() hosted_service[billing] client[anna]: connect to 10.1.1.5:5432 failed: connection refused'
        - '(9)[      900.100]   ERROR tunnel-cbs:ziti_hosting.c:783 on_hosted_client_connect() hosted_service[billing] client[anna]: getaddrinfo(udp:db.lan:53) failed: unknown node or service'
        - '(9)[      900.100]   ERROR tunnel-cbs:ziti_hosting.c:726 on_hosted_client_connect() hosted_service[billing] client[anna] failed to compute destination address: requested address 10.9.9.9 is not allowed'
        - '(9)[      900.100]   ERROR tunnel-cbs:ziti_hosting.c:537 on_hosted_client_connect() hosted_service[billing], client[anna] client requested source IP 10.9.9.9 is not allowed'
        - '(9)[      900.100]   ERROR tunnel-cbs:ziti_hosting.c:690 do_bind() hosted_service[billing] client[anna]: bind failed: address not available'
      no-match: ['(9)[      900.100]   ERROR tunnel-cbs:ziti_hosting.c:854 hosted_listen_cb() unable to host service billing: connection is closed']

  # A zrok share does not name its service in these two lines. See cmd/zrok2/sharePublic.go and
  # endpoints/proxy/backend.go.
  - id: dial-came-to-zrok-share
    title: zrok share received a request
    category: dial
    severity: info
    effect: dial
    when: [{func: {prefix: 'main.(*share'}, msg: {regex: '^\[[^\]]*\] -> [A-Z]+ '}, hint: 'main.(*share'}]
    capture:
      at: {text: host}
      went: {text: ok}
    harmless-note: This is a routine message.
    meaning: zrok will now pass the request to the share's target.
    samples:
      match: ['{"func":"main.(*sharePublicCommand).shareLocal","level":"info","msg":"[203.0.113.7] -\u003e GET /","time":"2026-04-02T08:00:00.000Z"}']
      no-match: ['{"func":"main.(*accessPrivateCommand).accessLocal","level":"info","msg":"[] -\u003e GET /","time":"2026-04-02T08:00:00.000Z"}']

  - id: dial-failed-at-zrok-target
    title: zrok share could not pass a request to its target
    category: dial
    severity: info
    effect: dial
    when: [{func: newReverseProxy, msg: {prefix: '{quote:proxy-failed}'}}]
    unless: [{msg: context canceled}]
    capture:
      at: {text: host}
      went: {text: failed}
      why: {shared: dial-why}
      instance-id: {shared: dial-instance}
      server: {field: msg, regex: 'dial tcp (\S+): '}
    harmless-note: One failure is expected while the target restarts.
    meaning: The request crossed the overlay and failed on the last hop.
    samples:
      match: ['{"func":"github.com/openziti/zrok/endpoints/proxy.newReverseProxy.func2","level":"error","msg":"error proxying: dial tcp 127.0.0.1:8080: connect: connection refused","time":"2026-04-02T08:00:00.000Z"}']
      no-match: ['{"func":"github.com/openziti/zrok/endpoints/proxy.newReverseProxy.func2","level":"error","msg":"error proxying: context canceled","time":"2026-04-02T08:00:00.000Z"}']

  - id: dial-failed-at-tunnel-server
    title: Hosting tunneler could not connect to the backend server
    category: dial
    severity: info
    effect: dial
    when: [{msg: {is: '{quote:tunnel-hosted-server-dial-failed}'}, level: [warning, error], service: {exists: true}}]
    capture:
      at: {text: host}
      went: {text: failed}
      why: {shared: dial-why}
      instance-id: {shared: dial-instance}
      service: service
      server: [{field: error, regex: 'lookup (\S+)'}, {field: error, regex: 'dial (?:tcp|udp) (\S+): '}]
      error: error
    harmless-note: One failure is expected while the server restarts.
    meaning: The dial crossed the overlay and failed on the last hop.
    samples:
      match: ['{"error":"dial tcp 10.1.1.5:5432: connect: connection refused","level":"error","msg":"dial failed","service":"billing","time":"2026-04-02T08:00:00.000Z"}']
      no-match: ['{"error":"dial tcp 10.1.1.5:5432: connect: connection refused","level":"error","msg":"dial failed","time":"2026-04-02T08:00:00.000Z"}']

  - id: dial-reached-tunnel-server
    aliases: [tunnel-server-reached]
    title: Hosting tunneler connected to the backend server
    category: dial
    severity: info
    effect: dial
    when: [{msg: {prefix: '{quote:backend-reached}'}, service: {exists: true}}]
    capture:
      at: {text: server}
      went: {text: ok}
      service: service
      client: {field: msg, regex: 'sourceIdentity=(.*?)->'}
    harmless-note: This is a routine message.
    meaning: The path is working end to end.
    samples:
      match: ['{"level":"info","msg":"successful connection zitiConn connId=7 svcId=billing sourceIdentity=anna-\u003eziti-edge-router connId=7, logical=r","service":"billing","time":"2026-04-02T08:00:00.000Z"}']
      no-match: ['{"level":"info","msg":"hosting service, waiting for connections","service":"billing","time":"2026-04-02T08:00:00.000Z"}']
