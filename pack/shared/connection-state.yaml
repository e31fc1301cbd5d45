# Connections going up and down, for dial tracing, `zlog state` and the timeline. These signatures never produce a
# finding.
#
# Captures: `connection-type`, where `router` and `reported-link` are a control channel and a link in the controller's
# log; `state`, which is up, down, failed (an attempt to connect), removed or cut (a circuit was dropped); `remote`, the
# other end; `origin`, the router that dialed a reported link; `channel`, the number by which a tunneler refers to an
# edge router; and `instance` and `iteration`, which distinguish parallel connections to the same remote.
version: 1

signatures:
  - id: connection-router-accepted
    aliases: [dial-router-online]
    title: A router connected to the controller
    category: dial
    severity: info
    effect: dial-name
    when: [{msg: {is: accepted new router connection}}]
    capture: {connection-type: {text: router}, state: {text: up}, remote: routerId}
    harmless-note: This is a routine message.
    meaning: The router's control channel to this controller is up.
    samples:
      match: ['{"level":"info","msg":"accepted new router connection","routerId":"ra","time":"2026-04-02T08:00:00.000Z"}']
      no-match: ['{"level":"info","msg":"accepted new link","routerId":"ra","time":"2026-04-02T08:00:00.000Z"}']

  - id: connection-control-channel-up
    title: The router connected to a controller
    category: dial
    severity: info
    effect: dial-name
    when:
      - {msg: {is: successfully connected to controller}}
      - {msg: {is: resending link states after reconnect}}
    capture: {connection-type: {text: control-channel}, state: {text: up}, remote: ctrlId}
    harmless-note: This is a routine message.
    meaning: The control channel to this controller is up.
    samples:
      match:
        - '{"level":"info","msg":"successfully connected to controller","time":"2026-04-02T08:00:00.000Z"}'
        - '{"ctrlId":"ctrl1","level":"info","msg":"resending link states after reconnect","time":"2026-04-02T08:00:00.000Z"}'
      no-match: ['{"level":"info","msg":"starting connection attempts","time":"2026-04-02T08:00:00.000Z"}']

  - id: connection-control-channel-down
    title: The router lost its connection to a controller
    layer: control
    category: dial
    severity: info
    effect: dial-name
    when:
      - {msg: {is: rx error. closed peer and starting reconnection process}}
      - {msg: {is: underlay closed}, func: {contains: DialCtrlChannel}, underlays: {in: ["{}", "map[]"]}}
    capture:
      connection-type: {text: control-channel}
      state: {text: down}
      remote: [{field: id, regex: '->i\{([^/}]+)/'}, {field: _context, regex: '->i\{([^/}]+)/'}]
    harmless-note: This is expected when the controller restarts.
    meaning: The control channel to this controller has closed. The router reconnects automatically.
    samples:
      match:
        - '{"_context":"u{reconnecting}->i{ctrl1/VKpD}","error":"EOF","level":"error","msg":"rx error. closed peer and starting reconnection process","time":"2026-04-02T08:00:00.000Z"}'
        - '{"func":"ctrlchan.(*DialCtrlChannel).HandleUnderlayClose","id":"ch{ctrl/ctrl1}->u{classic}->i{ctrl1/aaaa}","level":"info","msg":"underlay closed","time":"2026-04-02T08:00:00.000Z","underlays":{}}'
      no-match:
        - '{"func":"ctrlchan.(*DialCtrlChannel).HandleUnderlayClose","level":"info","msg":"underlay closed","time":"2026-04-02T08:00:00.000Z","underlays":{"ctrl.high":1}}'

  - id: connection-authenticated
    title: The tunneler authenticated
    category: dial
    severity: info
    effect: dial-name
    when:
      - {msg: {regex: 'ziti_ctx\[.*\] connected to controller'}, hint: "connected to controller"}
      - {msg: "] authorization successful"}
    capture: {connection-type: {text: authentication}, state: {text: up}}
    harmless-note: This is a routine message.
    meaning: The identity has an API session, although a second factor may still be pending.
    samples:
      match:
        - '(77)[        1.000]    INFO tunnel-cbs:ziti_tunnel_ctrl.c:1000 on_ziti_event() ziti_ctx[anna] connected to controller'
        - '(77)[        1.000]    INFO tunnel-cbs:ziti_tunnel_ctrl.c:1000 on_ziti_event() ztx[/ids/anna.json/anna] authorization successful: (null)'
      no-match: ['(77)[        1.000]    INFO ziti-sdk:ziti.c:2219 version_pre_auth_cb() ztx[0] connected to controller https://ctrl.example:1280 version v2.0.3']

  - id: connection-authentication-failed
    title: The tunneler failed to authenticate
    category: dial
    severity: info
    effect: dial-name
    when:
      - {msg: "auth error: "}
      - {msg: "failed to connect to controller due to"}
    capture: {connection-type: {text: authentication}, state: {text: down}}
    harmless-note: This is expected while the controller restarts.
    meaning: The identity could not get an API session.
    samples:
      match:
        - '(77)[        1.000]    WARN ziti-sdk:ziti.c:220 ziti_set_unauthenticated() ztx[0] auth error: The authentication request failed'
        - '(77)[        1.000]   ERROR ziti-edge-tunnel:ziti-edge-tunnel.c:560 on_event() ztx[anna] failed to connect to controller due to failed to authenticate'
      no-match: ['(77)[        1.000]    INFO ziti-sdk:ziti.c:2229 version_pre_auth_cb() ztx[0] using OIDC authentication method']

  - id: connection-edge-router
    title: The tunneler's connection to an edge router changed
    category: dial
    severity: info
    effect: dial-name
    when:
      - {msg: {regex: '^ztx\[.*\] router .+ (connected|disconnected|removed)$'}, hint: on_ziti_event}
    capture:
      connection-type: {text: edge-router}
      state: [{field: msg, regex: ' connected$', text: up}, {field: msg, regex: ' removed$', text: removed}, {text: down}]
      remote: {field: msg, regex: '\] router (.+) \w+$'}
    harmless-note: This is expected at startup, and when a router restarts.
    meaning: The tunneler connected to this edge router or disconnected from it.
    samples:
      match: ['(77)[        1.000]    INFO tunnel-cbs:ziti_tunnel_ctrl.c:1125 on_ziti_event() ztx[anna] router er-a connected']
      no-match: ['(77)[        1.000]    INFO tunnel-cbs:ziti_tunnel_ctrl.c:1120 on_ziti_event() ztx[anna] added edge router er-a@er-a.example']

  - id: connection-hosting-started
    title: The tunneler started hosting a service
    category: dial
    severity: info
    effect: dial-name
    when:
      - {msg: "hosting server_address["}
      - {msg: Hosting newly available service}
    capture:
      connection-type: {text: hosting}
      state: {text: up}
      remote: [serviceName, {field: msg, regex: ' service\[(.*)\]'}]
    harmless-note: This is a routine message.
    meaning: The tunneler is binding this service.
    samples:
      match:
        - '(77)[        1.000]    INFO tunnel-cbs:ziti_tunnel_ctrl.c:900 on_service() hosting server_address[tcp:10.0.0.1:80] service[billing]'
        - '{"level":"info","msg":"Hosting newly available service","serviceName":"billing","time":"2026-04-02T08:00:00.000Z"}'
      no-match: ['(77)[        1.000]    INFO tunnel-cbs:ziti_tunnel_ctrl.c:900 on_service() starting intercepting for service[billing]']

  - id: connection-hosting-stopped
    title: A service is no longer available to the tunneler
    category: dial
    severity: info
    effect: dial-name
    when:
      - {msg: "service event (removed) - "}
      - {msg: "stopping tunnel for unavailable service: "}
    capture:
      connection-type: {text: hosting}
      state: {text: removed}
      remote: [{field: msg, regex: '\(removed\) - (.*):[^: ]+ =*$'}, {field: msg, regex: 'unavailable service: (.+)$'}]
    harmless-note: This is expected after a change to the service or its policies.
    meaning: The tunneler no longer hosts or intercepts the service, unless it is added again, as after an update.
    samples:
      match:
        - '(77)[        1.000]    INFO ziti-edge-tunnel:ziti-edge-tunnel.c:608 on_event() =============== service event (removed) - billing:sv1 ==============='
        - '{"level":"info","msg":"stopping tunnel for unavailable service: billing","time":"2026-04-02T08:00:00.000Z"}'
      no-match: ['(77)[        1.000]    INFO ziti-edge-tunnel:ziti-edge-tunnel.c:635 on_event() =============== service event (added) - billing:sv1 ===============']
