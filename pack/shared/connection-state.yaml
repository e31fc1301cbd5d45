# Connections going up and down, for dial tracing, `zlog state` and the timeline. Any signature can have these
# captures, as those in success.yaml do. The signatures here never produce a finding.
#
# Captures: `connection-type`, where `router` and `reported-link` are a control channel and a link in the controller's
# log; `state`, which is up, down, failed (an attempt to connect), removed or cut (a circuit was dropped); `remote`, the
# other end; `origin`, the router that dialed a reported link; `channel`, the number by which a tunneler refers to an
# edge router; and `instance` and `iteration`, which distinguish parallel links. The `instance` of a control channel is
# the address that the router dialed. `identity-file` and `identity-state`, which is enrolling, authenticated, failing or
# off, tell the identities of one tunneler apart.
version: 1

signatures:
  - id: connection-control-channel-down
    title: The router lost its connection to a controller
    layer: control
    category: dial
    severity: info
    effect: dial-name
    when:
      - {msg: {is: rx error. closed peer and starting reconnection process}}
    capture:
      connection-type: {text: control-channel}
      state: {text: down}
      remote: {field: _context, regex: '->i\{([^/}]+)/'}
    harmless-note: This is expected when the controller restarts.
    meaning: The control channel to this controller has closed. The router reconnects automatically.
    samples:
      match:
        - '{"_context":"u{reconnecting}->i{ctrl1/VKpD}","error":"EOF","level":"error","msg":"rx error. closed peer and starting reconnection process","time":"2026-04-02T08:00:00.000Z"}'
      no-match:
        - '{"level":"info","msg":"starting connection attempts","time":"2026-04-02T08:00:00.000Z"}'

  - id: connection-edge-router
    title: The tunneler's connection to an edge router opened or closed
    category: dial
    severity: info
    effect: dial-name
    when:
      - {msg: {prefix: '{quote:edge-disconnected}'}, hint: on_ziti_event}
      - {msg: {prefix: '{quote:edge-router-up}'}, hint: on_ziti_event}
      - {msg: {prefix: '{quote:edge-removed}'}, hint: on_ziti_event}
    capture:
      connection-type: {text: edge-router}
      state: [{field: msg, regex: ' removed$', text: removed}, {field: msg, regex: ' connected$', text: up}, {text: down}]
      remote: {field: msg, regex: '\] router (.+) \w+$'}
      own-identity: {field: msg, regex: '^ztx\[(.+?)\] router '}
    harmless-note: This is expected when a router restarts.
    meaning: The tunneler can dial and host services through this edge router only while they are connected.
    samples:
      match:
        - '(77)[        1.000]    INFO tunnel-cbs:ziti_tunnel_ctrl.c:1125 on_ziti_event() ztx[anna] router er-a disconnected'
        - '(77)[        1.000]    INFO tunnel-cbs:ziti_tunnel_ctrl.c:1125 on_ziti_event() ztx[anna] router er-a removed'
        - '(77)[        1.000]    INFO tunnel-cbs:ziti_tunnel_ctrl.c:1125 on_ziti_event() ztx[anna] router er-a connected'
      no-match: ['(77)[        1.000]    INFO tunnel-cbs:ziti_tunnel_ctrl.c:1120 on_ziti_event() ztx[anna] added edge router er-a@er-a.example']

  - id: connection-hosting-started
    title: The tunneler started hosting a service
    category: dial
    severity: info
    effect: dial-name
    when: [{msg: '{quote:hosting-started}'}]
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
      - {msg: '{quote:service-unavailable}'}
      - {msg: '{quote:tunnel-service-withdrawn}'}
    capture:
      connection-type: {text: hosting}
      state: {text: removed}
      remote: [{field: msg, regex: '^service unavailable: (.+)$'}, {field: msg, regex: 'unavailable service: (.+)$'}]
    harmless-note: This is expected after a change to the service or its policies.
    meaning: The tunneler no longer hosts or intercepts the service.
    samples:
      match:
        - '(77)[        1.000]    INFO tunnel-cbs:ziti_tunnel_cbs.c:611 ziti_sdk_c_on_service() service unavailable: billing'
        - '{"level":"info","msg":"stopping tunnel for unavailable service: billing","time":"2026-04-02T08:00:00.000Z"}'
      no-match: ['(77)[        1.000]    INFO ziti-edge-tunnel:ziti-edge-tunnel.c:635 on_event() =============== service event (added) - billing:sv1 ===============']

  - id: connection-identity-state
    title: The tunneler began to enroll or use an identity
    category: dial
    severity: info
    effect: dial-name
    when:
      - {msg: '{quote:identity-ok}'}
      - {msg: '{quote:enrollment-started}'}
    capture:
      identity-file: [{field: msg, regex: '^ztx\[([^\]]+)\]'}, {field: msg, regex: 'written to: (.+)$'}]
      identity-state: [{field: msg, regex: ^enrollment, text: enrolling}, {text: authenticated}]
    harmless-note: This is a routine message.
    meaning: Each identity file of a tunneler has its own API session and services.
    samples:
      match:
        - '(77)[        1.000]    INFO ziti-edge-tunnel:ziti-edge-tunnel.c:504 on_event() ztx[/ids/anna.json] context event : status is OK'
        - '(77)[        1.000]    INFO ziti-edge-tunnel:process_cmd.c:416 enroll_ziti_async() enrollment started. identity file will be written to: /ids/anna.json'
      no-match: ['(77)[        1.000]    INFO ziti-edge-tunnel:ziti-edge-tunnel.c:504 on_event() ztx[/ids/anna.json] context event : status is failed to authenticate']
