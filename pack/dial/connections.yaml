# The connections that a dial depends on. They let `zlog dial` follow a symptom, such as "no terminators", to its origin.
# The captures are those of pack/shared/connection-state.yaml.
version: 1

signatures:
  - id: dial-edge-router-down
    title: Tunneler is not connected to an edge router
    layer: edge
    category: dial
    severity: info
    effect: dial-change
    when:
      - {msg: '{quote:edge-lost}'}
      - {msg: '{quote:edge-connect-failed}'}
    capture:
      connection-type: {text: edge-router}
      channel: {field: msg, regex: 'ch\[(\d+)\]'}
      state: [{field: msg, regex: 'failed to connect', text: failed}, {text: down}]
      remote: {field: msg, regex: '(?:edge router|ER)\[(.*?)\]'}
      error: {field: msg, regex: 'to ER\[.*?\] \[(.*)\]'}
    harmless-note: This is expected while the router restarts.
    meaning: The tunneler cannot dial or host services through this router until it reconnects.
    samples:
      match:
        - '(9)[      900.100]    WARN ziti-sdk:channel.c:996 on_channel_close() ch[0] disconnected from edge router[er-b] -4095(end of file)'
        - '(9)[      903.100]   ERROR ziti-sdk:channel.c:1124 on_tls_connect() ch[0] failed to connect to ER[er-b] [-111/connection refused]'
        - '(9)[      900.100]    INFO ziti-sdk:channel.c:820 on_channel_data() ch[0] channel disconnected [-4095/end of file]'
      no-match: ['(9)[        1.000]    INFO ziti-sdk:channel.c:846 hello_reply_cb() ch[0] connected. EdgeRouter version: v2.0.3']

  - id: dial-control-channel-down
    title: Router is not connected to a controller
    layer: control
    category: dial
    severity: info
    effect: dial-change
    when:
      - {msg: {prefix: '{quote:connect-failed}'}}
      - {msg: '{quote:heartbeat-missed}'}
    capture: {connection-type: {text: control-channel}, state: [{field: msg, regex: '^unable to connect', text: failed}, {text: down}], instance: endpoint, error: error}
    harmless-note: This is expected while a controller restarts.
    meaning: A router without a control channel cannot create circuits, and its terminators count as offline.
    samples:
      match:
        - '{"endpoint":"tls:ctrl1:6262","error":"error connecting ctrl (dial tcp 10.0.0.1:6262: i/o timeout)","level":"error","msg":"unable to connect controller","time":"2026-04-02T08:00:00.000Z"}'
        - '{"level":"error","msg":"no heartbeat response from controller in time, closing control channel","time":"2026-04-02T08:00:00.000Z"}'
        - '{"level":"error","msg":"no heartbeat response from controller in time, reconnecting control channel","time":"2026-04-02T08:00:00.000Z"}'
      no-match: ['{"endpoint":"tls:ctrl1:6262","level":"info","msg":"successfully connected to controller","time":"2026-04-02T08:00:00.000Z"}']

  - id: dial-router-stopped
    title: Router is shutting down
    category: dial
    severity: info
    effect: dial-name
    when: [{msg: {is: '{quote:router-stopping}'}}]
    capture: {self: {text: router}}
    harmless-note: This is expected when the router is stopped or restarted.
    meaning: The router carries no circuits until it restarts.
    samples:
      match: ['{"level":"info","msg":"shutting down ziti router","time":"2026-04-02T08:00:00.000Z"}']
      no-match: ['{"level":"info","msg":"shutting down ziti-controller","time":"2026-04-02T08:00:00.000Z"}']

  - id: dial-router-identified
    title: Router established a terminator
    category: dial
    severity: info
    effect: dial-name
    when: [{msg: {is: '{quote:terminator-up}'}, routerId: {exists: true}}]
    capture: {self: {text: router}, router-id: routerId}
    harmless-note: This is a routine message.
    meaning: The message includes the router's own ID, which identifies a log that does not include the startup.
    samples:
      match: ['{"level":"info","msg":"terminator established","routerId":"rb","terminatorId":"t1","time":"2026-04-02T08:00:00.000Z"}']
      no-match: ['{"level":"info","msg":"created terminator","routerId":"rb","terminatorId":"t1","time":"2026-04-02T08:00:00.000Z"}']

  - id: dial-link-lost
    aliases: [connection-link-down]
    title: Router link went down
    layer: link
    category: dial
    severity: info
    effect: dial-change
    when:
      - {msg: {is: link fault}, func: {contains: "(*faultHandler)"}}
      - {msg: {is: '{quote:link-closed}'}, func: {contains: "(*closeHandler).HandleClose"}, linkId: {exists: true}}
    capture:
      touches: {text: path}
      router: routerId
      connection-type: [{field: msg, regex: '^link closed', text: link}, {text: reported-link}]
      state: {text: down}
      remote: routerId
      instance: linkId
      iteration: iteration
    harmless-note: This is expected when either router restarts.
    meaning: Circuits cannot use the link until it is re-established.
    samples:
      match:
        - '{"func":"github.com/openziti/ziti/controller/handler_ctrl.(*faultHandler).handleFaultedLink","level":"info","linkId":"l1","msg":"link fault","routerId":"ra","time":"2026-04-02T08:00:00.000Z"}'
        - '{"func":"github.com/openziti/ziti/router/handler_link.(*closeHandler).HandleClose","level":"info","linkId":"l1","msg":"link closed","routerId":"rb","time":"2026-04-02T08:00:00.000Z"}'
      no-match: ['{"level":"info","linkId":"l1","msg":"accepted new link","time":"2026-04-02T08:00:00.000Z"}']

  - id: dial-link-up
    aliases: [connection-link-up]
    title: A router reported a new link
    category: dial
    severity: info
    effect: dial-change
    when:
      - {msg: {is: router reported link added}}
    capture:
      connection-type: {text: reported-link}
      state: {text: up}
      origin: routerId
      remote: destRouterId
      instance: linkId
      iteration: iteration
    harmless-note: This is a routine message.
    meaning: Circuits can now use the link.
    samples:
      match:
        - '{"destRouterId":"rb","level":"info","linkId":"l1","msg":"router reported link added","routerId":"ra","time":"2026-04-02T08:00:00.000Z"}'
      no-match: ['{"level":"info","linkId":"l1","msg":"link closed","time":"2026-04-02T08:00:00.000Z"}']

  - id: dial-link-cut
    title: Circuit was removed after a link failure
    category: dial
    severity: info
    effect: dial-change
    when: [{msg: {is: '{quote:reroute-failed}'}, linkId: {exists: true}}]
    capture: {connection-type: {text: reported-link}, state: {text: cut}, instance: linkId}
    harmless-note: This is expected when a router restarts.
    meaning: The controller could not reroute the circuit to an alternate path.
    samples:
      match: ['{"circuitId":"c1","error":"can''t route from ra -\u003e rb","level":"error","linkId":"l1","msg":"error rerouting circuit, removing","time":"2026-04-02T08:00:00.000Z"}']
      no-match: ['{"circuitId":"c1","level":"info","linkId":"l1","msg":"circuit uses link","time":"2026-04-02T08:00:00.000Z"}']

  - id: dial-edge-router-added
    title: Tunneler learned the address of an edge router
    category: dial
    severity: info
    effect: dial-name
    when: [{msg: '{quote:edge-router-added}'}]
    capture:
      router: {field: msg, regex: 'added edge router (.+)@'}
      router-host: {field: msg, regex: '@([\w.-]+)$'}
    harmless-note: This is a routine message.
    meaning: The controller listed this edge router for the identity.
    samples:
      match: ['(77)[        1.000]    INFO tunnel-cbs:ziti_tunnel_ctrl.c:1120 on_ziti_event() ztx[anna] added edge router er-a@er-a.example']
      no-match: ['(77)[        1.000]    INFO tunnel-cbs:ziti_tunnel_ctrl.c:1125 on_ziti_event() ztx[anna] router er-a connected']
