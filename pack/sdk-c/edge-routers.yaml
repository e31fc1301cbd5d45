# C SDK connections to edge routers.
version: 1

signatures:
  - id: client-edge-router-many-attempts
    title: Client has tried to reconnect to an edge router ten times or more
    category: clients
    severity: info
    when: [{msg: {regex: 'reconnecting in \d+ms \(attempt = [1-9]\d\)'}, hint: 'ms (attempt = '}]
    capture: {persists: {text: "yes"}} # the failure is older than an excerpt shows
    harmless-note: This is expected for routers that serve other sites.
    meaning: The client has been unable to reach this edge router, or to authenticate, for several minutes.
    samples:
      match: ['(9)[      931.719]    INFO ziti-sdk:channel.c:775 reconnect_channel() ch[0] reconnecting in 41000ms (attempt = 12)']
      no-match: ['(9)[      931.719]    INFO ziti-sdk:channel.c:775 reconnect_channel() ch[0] reconnecting in 900ms (attempt = 2)']

  - id: client-edge-router-unreachable
    title: Client cannot connect to an edge router
    resolved-headline: '{subject|The client} could not connect to {peers} for {duration}: {error}'
    category: clients
    severity: warning
    logged-by: dialer
    program: sdk-c
    operation: connect to an edge router
    texts:
      - {text: 'failed to connect to ER[%s] [%s/%s]', quote: edge-connect-failed} # ziti-sdk-c/library/channel.c, from 0.32.4
      - ch[%s] failed to connect [%s/%s] # ziti-sdk-c/library/connect.c, until 0.36.4
      - ch[%s] connect timeout # ziti-sdk-c/library/channel.c
      - connect timeout # ziti-sdk-c/library/channel.c
      - 'diagnostics: no conn_req in connect timeout' # ziti-sdk-c/library/channel.c
      - failed to connect [%s/%s] # ziti-sdk-c/library/channel.c, older releases
    capture: {router: router, channel: channel, er: {field: msg, regex: '\bER\[([^\]]+)\]'}}
    harmless-note: This is expected for routers that serve other sites. Retries back off to 160 seconds.
    retried: {limit: 10m, subject: [channel], once: true, success: [client-edge-router-given-up]}
    meaning: The client cannot use {er|this edge router}, and keeps retrying.
    resolved-meaning: The client could not use {er|this edge router}.
    causes:
      - id: connection-refused
        cause: Nothing accepted connections at the address that the client has for it.
        resolved-meaning: Nothing accepted connections at the address that the client had for it.
        if: {text: [connection refused]}
      - cause: The router is down, or its edge port is blocked.
        check: run `ziti edge list edge-routers`.
        if: {state: connect-fails}
      - cause: The router's advertised address does not resolve or is unreachable from the client.
        resolved-meaning: The router's advertised address did not resolve or was unreachable from the client.
        check: look up that address in `ziti edge list edge-routers -j`.
        if: {state: connect-fails}
      - cause: The TLS handshake failed; the preceding `tlsuv` message gives the reason.
        resolved-meaning: The TLS handshake failed for the reason in the preceding `tlsuv` message.
        if: {state: tls-fails}
      - cause: A local firewall or another VPN client is blocking the connection.
        if: {state: connect-fails}
    steps:
      - check: Check whether the router is online, and find its advertised address.
        command: ziti edge list edge-routers 'name="{router,er}"' -j
        expect: >-
          `isOnline` true, and an address under `supportedProtocols`. If it is meant only for other sites, ignore the
          error.
      - check: Test that address.
        command: '@test-port {.host} {.port}'
        expect: a successful connection.
        run-on: the client
        for: [connect-fails, not loopback]
      - case: the router is offline and has not been replaced
        repair: Start the router.
        command: '@start ziti-router'
        run-on: '{router|the router''s host}'
        for: [connect-fails, stopped, not loopback]
      - case: the router is running but the test fails
        repair: >-
          Fix DNS, open that port in any firewall or VPN, including the client's, or correct `advertise` in its edge
          listener and restart it.
        command: '@change-config'
        run-on: "{router|the router's host}"
        warning: restarting drops its connections. Add a new name to its certificate first, or it may not start.
        for: [connect-fails, not loopback]
        risky: true
      - case: a proxy, ingress or load balancer is in front of the router
        repair: Make it pass TLS through (SSL passthrough; in HAProxy, TCP mode without `ssl` on `bind`), without the PROXY protocol.
        if: {text: [eof, end of file, connection reset, application protocol]}
        for: [proxied, not loopback]
      - case: the test succeeds, and a `tlsuv` error precedes this one
        repair: Pass that line to `zlog explain` for its repair.
        for: [tls-fails, not loopback or connection-refused]
      - case: the router was replaced and the client keeps dialing the old one
        repair: Restart the tunneler.
        command: '@restart ziti-edge-tunnel'
        run-on: the client (Linux package)
        warning: restarting drops the connections of every identity on this tunneler.
        for: not loopback
      - case: the router advertises a loopback address
        repair: Add a name that clients can reach to `edge.csr.sans`, renew the certificate, and then advertise that name.
        command: zlog rules show recipe-rename-router
        with: {router: '{router}', peers: clients}
        warning: restarting drops its connections.
        for: loopback
    see-also: >-
      A deleted router stays in the client's list until the next refresh, 10 seconds by default in the tunneler.

  - id: client-tls-connection-broke
    title: Client's TLS connection dropped
    category: clients
    severity: warning
    program: sdk-c
    operation: maintain a TLS connection
    texts:
      - 'TLS read %s(%s)' # tlsuv/src/tls_link.c
      - 'openssl read[%s]: %s/%s' # tlsuv/src/openssl/engine.c
      - 'TLS write error: %s' # tlsuv/src/tls_link.c
      - 'tls connection error: %s' # tlsuv/src/tlsuv.c
      - 'aborting after TLS engine error: %s' # tlsuv/src/tls_link.c
      - 'openssl: write error: %s' # tlsuv/src/openssl/engine.c
      - 'openssl: write[%s] error: %s' # tlsuv/src/openssl/engine.c
      - 'openssl read: %s' # tlsuv/src/openssl/engine.c
    harmless-note: This is expected after sleep, a network change or a planned restart.
    retried: {limit: 10m, once: true}
    meaning: >-
      An established connection to a controller or edge router closed, which interrupted the requests that were using
      it.
    resolved-meaning: >-
      An established connection to a controller or edge router closed, which interrupted the requests that were using
      it.
    steps:
      - repair: Wait a minute for the client to reconnect.
        for: just-began
      - investigate: >-
          Find the controller or router in the lines that follow the error, and look for a restart in its log. If there
          is none, look for a timeout on a proxy or firewall on the path.
      - confirm: >-
          Confirm that the client stays connected, with no new error, for longer than the usual time between the
          failures.

  - id: client-edge-router-lost
    title: Client disconnected from an edge router
    resolved-headline: '{subject|The client} lost its connection to {peers|an edge router} for {duration}'
    category: clients
    severity: warning
    symptom: true
    program: sdk-c
    operation: maintain an edge router connection
    texts:
      - {text: 'disconnected from edge router[%s] %s(%s)', quote: edge-lost} # ziti-sdk-c/library/channel.c, from 1.6.4
      - {text: 'channel disconnected [%s/%s]', level: info, quote: edge-lost} # ziti-sdk-c/library/channel.c, from 0.36.4
      - write failed [%s/%s] # ziti-sdk-c/library/channel.c
      - {text: 'ztx[%s] router %s disconnected', level: info, quote: edge-disconnected} # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_tunnel_ctrl.c, from 0.17.14
      - 'failed to parse incoming message: %s' # ziti-sdk-c/library/channel.c
      - unhandled error on_data [%s/%s] # ziti-sdk-c/library/channel.c
      - 'unhandled error on_data [%s]' # ziti-sdk-c/library/channel.c
      - 'failed to update token: -%s[%s]' # ziti-sdk-c/library/channel.c; a connection error, not a rejection
    capture: [router, channel, identity]
    harmless-note: This is expected after sleep, a network change or a planned restart.
    retried: {limit: 10m, subject: [channel], once: true, success: [client-edge-router-given-up]}
    meaning: All service connections that used this router were dropped.
    resolved-meaning: All service connections that used this router were dropped.
    causes:
      - cause: The router stopped or restarted.
        check: other clients disconnected at the same time.
      - cause: The client's network changed or went down.
        check: the client lost all of its routers at once.
      - cause: The router rejected the API session, because it expired or the router's clock is wrong.
        check: the router logs `token is expired` or `no api session found`.
      - cause: The client closed the connection after it received a malformed message.
        if: {text: [failed to parse incoming message]}
    steps:
      - investigate: Find the reason in the router's log.
        command: '@log-recent ziti-router 1h'
        expect: >-
          a shutdown or a rejected token at that time. If there is neither, the connection was dropped on the path.
        run-on: '{router|that router''s host}'
        for: peer-error-unknown
      - case: the router is stopped
        repair: Start the router.
        command: '@start ziti-router'
        run-on: "{router|that router's host}"
        for: stopped
      - case: the router rejects tokens as expired
        check: Check its clock, and correct it.
        command: '@show-clock'
        expect: the real time, to within a few seconds.
        run-on: '{router|that router''s host}'
      - case: the disconnects come at regular intervals
        repair: Raise the connection timeout of the load balancer or firewall in front of the router.
      - case: otherwise
        check: 'Check the client''s own network path: its Wi-Fi, VPN or uplink.'
      - confirm: >-
          Confirm that the client stays connected, with no new error, for longer than the usual time between the
          failures.

  - id: client-edge-router-hung-up
    title: Edge router connection closed before the hello response
    category: clients
    severity: warning
    symptom: true
    program: sdk-c
    operation: connect to an edge router
    texts:
      - failed to receive Hello response due to %s(%s) # ziti-sdk-c/library/channel.c
      - unexpected Hello response ct[%s] # ziti-sdk-c/library/channel.c
    capture: [router, channel]
    harmless-note: This is expected after sleep, a network change or a router restart.
    retried: {limit: 10m, once: true, success: [client-edge-router-given-up]}
    meaning: The client reached the router, but the connection closed before the router accepted its API session.
    resolved-meaning: >-
      The client reached the router, but the connection closed before the router accepted its API session.
    causes:
      - cause: The router was restarting, or the client's network changed.
      - cause: The router rejected the API session.
        check: read the router's log at that time.
      - cause: A load balancer or firewall allows the TLS handshake but blocks the traffic that follows.
      - cause: The client closed the connection because the reply to its hello had the wrong message type.
        if: {text: [unexpected Hello response]}
    steps:
      - repair: Wait a few seconds for `{quote:edge-connected}`, which confirms recovery.
        for: just-began
      - investigate: Analyze the router's log.
        command: '@log-recent ziti-router 1h | zlog'
        expect: >-
          a restart or a rejected API session, and its repair. If there is neither, look for a load balancer or firewall
          that closes the connection.
        run-on: that router's host

  - id: client-edge-router-refuses
    title: Edge router rejected the client's API session
    category: clients
    severity: error
    program: sdk-c
    operation: connect to an edge router
    texts:
      - 'connect rejected: %s %s[%s]' # ziti-sdk-c/library/channel.c, from 1.18.1
      - 'connect rejected: %s %s' # ziti-sdk-c/library/channel.c
      - 'failed to update token: %s' # ziti-sdk-c/library/channel.c, from 1.1.0
    capture: [router, channel]
    harmless-note: One occurrence is expected just after authentication or a controller restart.
    retried: {limit: 10m, once: true}
    meaning: The client cannot use any service through this router.
    resolved-meaning: The client could not use any service through this router.
    causes:
      - cause: The router has not synced the API session because it is lagging or has lost its control channel.
        check: run `ziti edge list edge-routers`.
      - cause: The API session has expired.
      - cause: The client's certificate has expired or does not match the API session.
    steps:
      - check: Check that the router is online.
        command: ziti edge list edge-routers 'name="{router}"'
        expect: ONLINE true. An offline router does not learn of new API sessions.
      - case: the router is offline, or is the only one that rejects the client
        check: Analyze its log for a lost control channel or a wrong clock.
        command: '@log-recent ziti-router 1h | zlog'
        run-on: that router's host
      - case: the router reports an expired or invalid client certificate
        recipe: recipe-renew-identity
        with: {identity: '{.identity,node.identity}'}
      - case: every router rejects it
        repair: Turn the identity off and on to re-authenticate.
        command: |-
          @tunneler on_off_identity -i {.file,.identity-file|the full path of the identity file} -o f &&
          @tunneler on_off_identity -i {.file,.identity-file|the full path of the identity file} -o t
        run-on: the client (with sudo on Linux)
        warning: this drops its connections, including SSH over it, and the user must repeat any MFA or browser login.
    see-also: >-
      Often the client logs no error, only repeated `{quote:edge-connected}` and `channel disconnected` in the
      same second. The router logs `no api session found for token` or `invalid client certificate for api session`.

  - id: client-edge-router-silent
    title: Edge router stopped responding to the client
    resolved-headline: '{peers} stopped responding to {subject|the client} for {duration}'
    class: silence
    category: clients
    severity: warning
    program: sdk-c
    operation: maintain an edge router connection
    texts:
      - no read/write traffic on channel since before latency probe was sent, closing channel # ziti-sdk-c/library/channel.c, from 0.31.1
    capture: [channel]
    harmless-note: One occurrence is expected after sleep.
    retried: {limit: 10m, once: true, success: [client-edge-router-given-up]}
    meaning: A latency probe went unanswered, so the client closed the connection in order to reconnect.
    resolved-meaning: A latency probe went unanswered, so the client closed the connection.
    causes:
      - cause: A firewall or NAT device dropped the idle connection.
      - cause: The device slept or changed networks.
      - cause: If other clients report the same error, the router is overloaded or hung.
    steps:
      - repair: Wait for the client to reconnect.
        for: just-began
      - check: If the client lost several routers, check its own network path for packet loss.
        command: '@ping 20 {.router-address|the address of an edge router}'
        expect: no lost packets, and steady round-trip times. Otherwise, repair or change its Wi-Fi, VPN or uplink.
        run-on: the client
      - prevent: If this recurs at regular intervals, raise the idle timeout on the firewall.
      - investigate: If other clients are affected, analyze the router's log.
        command: '@log-recent ziti-router 1h | zlog'
        run-on: that router's host
      - confirm: >-
          Confirm that the client stays connected, with no new error, for longer than the usual time between the
          failures.

  - id: client-slow-uplink
    title: Client's writes to an edge router are delayed
    category: clients
    severity: warning
    program: sdk-c
    operation: forward data
    texts:
      - write delay = %s q=%s qs=%s # ziti-sdk-c/library/channel.c, from 0.31.1
    capture: [channel]
    harmless-note: An isolated occurrence is expected during a large transfer.
    retried: {noise: 5}
    meaning: Outgoing data was queued for more than a second, which slows every service connection through this router.
    resolved-meaning: >-
      Outgoing data was queued for more than a second, which slowed every service connection through this router.
    causes:
      - cause: The network path to the router is congested or losing packets.
      - cause: The client's host is overloaded.
    steps:
      - check: Measure latency and packet loss to the router.
        command: '@ping 20 {.host}'
        expect: no lost packets, and steady round-trip times.
        run-on: the client
      - case: packets are lost or delayed
        repair: Pause any large transfers, and repair or change the client's Wi-Fi, VPN or uplink.
      - case: otherwise
        repair: Find what keeps the CPU or the disk busy, and reduce that load.
        run-on: the client
      - confirm: During the next large transfer, confirm that the client logs no more write delays.

  - id: client-waits-for-login-before-routers
    title: Client is delaying router connections until it authenticates
    category: clients
    severity: info
    program: sdk-c
    operation: connect to an edge router
    texts:
      - ztx[%s] is not fully authenticated (auth_state[%s]), delaying re-connect # ziti-sdk-c/library/channel.c, from 1.1.0
      - ziti context is not fully authenticated # ziti-sdk-c/library/channel.c, from 0.26.5, until 1.6.3
      - ziti context is not authenticated, delaying re-connect # ziti-sdk-c/library/channel.c, older releases
      - api session invalidated, while connecting # ziti-sdk-c/library/channel.c, from 0.26.5
    capture: [ctx, channel]
    meaning: >-
      Edge router connections require a fully authenticated API session. If this persists, troubleshoot authentication
      rather than the routers.

  - id: client-login-begins
    title: Client is starting authentication
    category: clients
    severity: info
    program: sdk-c
    operation: authenticate
    texts:
      - starting to re-auth with ctlr[%s] # ziti-sdk-c/library/ziti.c, until 0.34
    harmless-note: This is expected at startup and whenever the API session expires.
    meaning: Older clients log this as a warning. The following lines show the result.

  - id: client-edge-router-given-up
    title: Client closed its channel to an edge router for good
    category: clients
    severity: info
    program: sdk-c
    when: [{msg: {regex: '^ch\[\d+\] closing\[.*\]$'}, hint: 'ziti-sdk:channel.c'}] # ziti-sdk-c/library/channel.c
    capture: {channel: {field: msg, regex: '\bch\[(\d+)\]'}}
    meaning: The router is no longer on the identity's list, so the client stops reconnecting to it.
    samples:
      match: ['(9)[      130.702]    INFO ziti-sdk:channel.c:297 ziti_channel_close() ch[1] closing[er-b]']
      no-match: ['(9)[      130.702]    INFO ziti-sdk:channel.c:768 reconnect_channel() ch[1] reconnecting NOW']

  - id: client-edge-router-removed
    title: Edge router was removed from the client's list
    category: clients
    severity: info
    program: sdk-c
    operation: connect to an edge router
    texts:
      - {text: 'removing channel[%s]: no longer available', level: info} # ziti-sdk-c/library/ziti.c, from 0.26.0
      - {text: 'ztx[%s] router %s removed', quote: edge-removed} # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_tunnel_ctrl.c, from 0.17.14
      - no edge routers found # ziti-sdk-c/library/ziti.c
    capture:
      router: [router, {field: msg, regex: 'removing channel\[(.*)\]:'}, {field: msg, regex: '\] router (.+) removed$'}]
      identity: identity
      # The tunneler also logs a removal when an identity is turned off or loses its API session.
      unlisted: {field: msg, regex: 'no longer available$', text: "yes"}
    meaning: The router was deleted, or policies no longer allow the identity to use it.
    see-also: If no routers remain, dials fail with `no suitable edge router`.
