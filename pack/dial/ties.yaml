# IDs that both a router and its controller log. They identify a router whose log does not include its startup.
# `tie` is the shared ID, and `router-id` the router that it belongs to, if the line says so.
version: 1

signatures:
  - id: dial-terminator-owned
    title: Controller logged the router of a terminator
    category: dial
    severity: info
    effect: dial-name
    when:
      - {msg: {is: '{quote:terminator-created}'}, terminatorId: {exists: true}, routerId: {exists: true}}
      - {msg: {is: terminator already exists}, terminatorId: {exists: true}, routerId: {exists: true}}
      - {msg: {is: '{quote:dial-host-removed}'}, terminatorIds: {exists: true}, routerId: {exists: true}}
    capture: {tie: [terminatorId, terminatorIds], router-id: routerId}
    harmless-note: This is a routine message.
    meaning: zlog uses this message to identify the log of the router that has the terminator.
    samples:
      match:
        - '{"level":"info","msg":"created terminator","routerId":"rb","terminatorId":"t1","time":"2026-04-02T08:00:00.000Z"}'
        - '{"level":"info","msg":"terminator already exists","routerId":"rb","terminatorId":"t1","time":"2026-04-02T08:00:00.000Z"}'
        - '{"level":"info","msg":"removed terminators","routerId":"rb","terminatorIds":["t1","t2"],"time":"2026-04-02T08:00:00.000Z"}'
      no-match: ['{"level":"info","msg":"created terminator","terminatorId":"t1","time":"2026-04-02T08:00:00.000Z"}']

  - id: dial-terminator-held
    title: Router logged one of its terminators
    category: dial
    severity: info
    effect: dial-name
    when: [{text: router/xgress_edge, level: info, terminatorId: {exists: true}, hint: terminatorId}]
    capture: {tie: terminatorId}
    harmless-note: A router logs each change to a terminator.
    meaning: zlog uses the terminator's ID to identify the router.
    samples:
      match:
        - '{"file":"github.com/openziti/ziti/router/xgress_edge/hosted.go:412","level":"info","msg":"terminator removed from router set","terminatorId":"t1","time":"2026-04-02T08:00:00.000Z"}'
      no-match:
        - '{"file":"github.com/openziti/ziti/controller/handler_edge_ctrl/common.go:1","level":"info","msg":"terminator already exists","terminatorId":"t1","time":"2026-04-02T08:00:00.000Z"}'

  # A controller names the channel after the router, and gives it the connection ID that ends both contexts.
  - id: dial-control-channel-owned
    title: Controller logged the connection ID of a control channel
    category: dial
    severity: info
    effect: dial-name
    when:
      - {msg: {is: closing Xctrl instances}, text: 'u{classic}'}
      - {msg: {is: '{quote:terminator-created}'}, text: 'u{classic}'}
      - {msg: {is: '{quote:dial-host-removed}'}, text: 'u{classic}'}
      - {msg: {is: responded with error}, text: 'u{classic}'}
    capture:
      tie: {field: text, regex: 'u\{classic\}-(?:>|\\u003e)i\{(?:[^{}]*/)?(\w+(?:-\d+)?)\}'}
      router-id: {field: text, regex: 'ch\{([\w.-]+)\}-(?:>|\\u003e)u\{classic\}'}
    harmless-note: A controller logs this ID with many messages about a router.
    meaning: zlog uses the connection ID to identify the log of that router.
    samples:
      match:
        - '{"_context":"ch{rb}-\u003eu{classic}-\u003ei{rb/W6LD}","level":"info","msg":"closing Xctrl instances","time":"2026-04-02T08:00:00.000Z"}'
        - '{"_context":"ch{rb}->u{classic}->i{W6LD}","level":"info","msg":"created terminator","time":"2026-04-02T08:00:00.000Z"}'
        - '{"_context":"ch{rb}->u{classic}->i{W6LD}","level":"info","msg":"removed terminators","time":"2026-04-02T08:00:00.000Z"}'
        - '{"_context":"ch{rb}->u{classic}->i{W6LD}","error":"service sv1 has no terminators","level":"error","msg":"responded with error","time":"2026-04-02T08:00:00.000Z"}'
      no-match: ['{"_context":"ch{rb}","level":"info","msg":"closing Xctrl instances","time":"2026-04-02T08:00:00.000Z"}']

  - id: dial-control-channel-held
    title: Router logged the connection ID of its control channel
    category: dial
    severity: info
    effect: dial-name
    when:
      - {msg: {is: '{quote:connection-control-channel-down}'}}
      - {msg: '{quote:reconnect-failed}'}
      - {msg: '{quote:hello-failed}'}
      - {msg: {is: '{quote:router-side-reconnected}'}, text: 'u{reconnecting}'}
      - {msg: '{quote:hosting-router-could-not-build-route}', text: 'ch{ctrl'}
    capture:
      tie: # a pattern that begins with a literal is much faster
        - {field: text, regex: 'u\{reconnecting\}-(?:>|\\u003e)i\{(?:[^{}]*/)?(\w+(?:-\d+)?)\}'}
        - {field: text, regex: 'ch\{ctrl/[^{}]*\}-(?:>|\\u003e)u\{\w+\}-(?:>|\\u003e)i\{(?:[^{}]*/)?(\w+(?:-\d+)?)\}'}
      tie-issuer:
        - {field: text, regex: 'u\{reconnecting\}-(?:>|\\u003e)i\{([^{}]*)/\w+(?:-\d+)?\}'}
        - {field: text, regex: 'ch\{ctrl/[^{}]*\}-(?:>|\\u003e)u\{\w+\}-(?:>|\\u003e)i\{([^{}]*)/\w+(?:-\d+)?\}'}
    harmless-note: A router logs this ID with many messages about the channel.
    meaning: zlog uses the connection ID to identify the router.
    samples:
      match:
        - '{"_context":"u{reconnecting}-\u003ei{ctrl1/W6LD}","level":"info","msg":"reconnected","time":"2026-04-02T08:00:00.000Z"}'
        - '{"_context":"u{reconnecting}->i{ctrl1/W6LD}","level":"error","msg":"rx error. closed peer and starting reconnection process","time":"2026-04-02T08:00:00.000Z"}'
        - '{"_context":"u{reconnecting}->i{ctrl1/W6LD}","level":"error","msg":"reconnection attempt [#1] failed (EOF)","time":"2026-04-02T08:00:00.000Z"}'
        - '{"_context":"u{reconnecting}->i{ctrl1/W6LD}","level":"error","msg":"hello attempt [#1] failed (EOF)","time":"2026-04-02T08:00:00.000Z"}'
        - '{"_context":"ch{ctrl/ctrl1}->u{classic}->i{ctrl1/W6LD}","level":"error","msg":"failure while handling route update","time":"2026-04-02T08:00:00.000Z"}'
      no-match: ['{"_context":"ch{edge}-\u003eu{classic}-\u003ei{laptop/W6LD}","level":"info","msg":"closed","time":"2026-04-02T08:00:00.000Z"}']
