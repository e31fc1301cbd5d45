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
      - {msg: "disconnected from edge router["}
      - {msg: "failed to connect to ER["}
      - {msg: {regex: '^ch\[\d+\] channel disconnected \['}, hint: "channel disconnected ["}
    capture:
      connection-type: {text: edge-router}
      channel: {field: msg, regex: 'ch\[(\d+)\]'}
      state: [{field: msg, regex: 'failed to connect', text: failed}, {text: down}]
      remote: {field: msg, regex: '(?:edge router|ER)\[(.*?)\]'}
      error: {field: msg, regex: 'to ER\[.*?\] \[(.*)\]'}
    harmless-note: While the router restarts.
    meaning: The tunneler cannot dial or host services through this router until it reconnects.
    samples:
      match:
        - '(9)[      900.100]    WARN ziti-sdk:channel.c:996 on_channel_close() ch[0] disconnected from edge router[er-b] -4095(end of file)'
        - '(9)[      903.100]   ERROR ziti-sdk:channel.c:1124 on_tls_connect() ch[0] failed to connect to ER[er-b] [-111/connection refused]'
        - '(9)[      900.100]    INFO ziti-sdk:channel.c:820 on_channel_data() ch[0] channel disconnected [-4095/end of file]'
      no-match: ['(9)[        1.000]    INFO ziti-sdk:channel.c:846 hello_reply_cb() ch[0] connected. EdgeRouter version: v2.0.3']

  - id: dial-edge-router-up
    title: Tunneler connected to an edge router
    category: dial
    severity: info
    effect: dial-change
    when: [{msg: "connected. EdgeRouter version"}]
    capture:
      connection-type: {text: edge-router}
      channel: {field: msg, regex: 'ch\[(\d+)\]'}
      state: {text: up}
    harmless-note: Always.
    meaning: The tunneler can dial and host services through this router.
    samples:
      match: ['(9)[        1.000]    INFO ziti-sdk:channel.c:846 hello_reply_cb() ch[0] connected. EdgeRouter version: v2.0.3']
      no-match: ['(9)[      900.100]    WARN ziti-sdk:channel.c:996 on_channel_close() ch[0] disconnected from edge router[er-b] -4095(end of file)']

  - id: dial-control-channel-down
    title: Router is not connected to a controller
    layer: control
    category: dial
    severity: info
    effect: dial-change
    when:
      - {msg: {prefix: unable to connect controller}}
      - {msg: no heartbeat response from controller in time}
    capture: {connection-type: {text: control-channel}, state: [{field: msg, regex: '^unable to connect', text: failed}, {text: down}], error: error}
    harmless-note: While a controller restarts.
    meaning: A router without a control channel cannot create circuits, and its terminators count as offline.
    samples:
      match:
        - '{"endpoint":"tls:ctrl1:6262","error":"error connecting ctrl (dial tcp 10.0.0.1:6262: i/o timeout)","level":"error","msg":"unable to connect controller","time":"2026-04-02T08:00:00.000Z"}'
        - '{"level":"error","msg":"no heartbeat response from controller in time, closing control channel","time":"2026-04-02T08:00:00.000Z"}'
      no-match: ['{"endpoint":"tls:ctrl1:6262","level":"info","msg":"successfully connected to controller","time":"2026-04-02T08:00:00.000Z"}']

  - id: dial-control-channel-up
    title: Router connected to a controller
    category: dial
    severity: info
    effect: dial-change
    when:
      - {msg: {prefix: control channel reconnected}}
      - {msg: {is: reconnected}, func: '.(*reconnectingImpl).'}
    capture: {connection-type: {text: control-channel}, state: {text: up}}
    harmless-note: Always.
    meaning: The router can create circuits.
    samples:
      match:
        - '{"level":"info","msg":"control channel reconnected, re-establishing hosted services","time":"2026-04-02T08:00:00.000Z"}'
        - '{"func":"github.com/openziti/channel/v4.(*reconnectingImpl).Rx","level":"info","msg":"reconnected","time":"2026-04-02T08:00:00.000Z"}'
      no-match: ['{"error":"EOF","level":"error","msg":"unable to connect controller","time":"2026-04-02T08:00:00.000Z"}']

  - id: dial-router-stopped
    title: Router is shutting down
    category: dial
    severity: info
    effect: dial-name
    when: [{msg: {is: shutting down ziti router}}]
    capture: {ends: {text: router}}
    harmless-note: When the router is stopped or restarted.
    meaning: The router carries no circuits until it restarts.
    samples:
      match: ['{"level":"info","msg":"shutting down ziti router","time":"2026-04-02T08:00:00.000Z"}']
      no-match: ['{"level":"info","msg":"shutting down ziti-controller","time":"2026-04-02T08:00:00.000Z"}']

  - id: dial-router-identified
    title: Router established a terminator
    category: dial
    severity: info
    effect: dial-name
    when: [{msg: {is: terminator established}, routerId: {exists: true}}]
    capture: {self: {text: router}, router-id: routerId}
    harmless-note: Always.
    meaning: The message includes the router's own ID, which identifies a log that does not include the startup.
    samples:
      match: ['{"level":"info","msg":"terminator established","routerId":"rb","terminatorId":"t1","time":"2026-04-02T08:00:00.000Z"}']
      no-match: ['{"level":"info","msg":"created terminator","routerId":"rb","terminatorId":"t1","time":"2026-04-02T08:00:00.000Z"}']
