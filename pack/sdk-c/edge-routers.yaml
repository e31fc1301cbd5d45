version: 1

signatures:
  - id: client-edge-router-unreachable
    title: The client cannot reach a router
    category: clients
    severity: warning
    program: sdk-c
    attempt: connect to an edge router
    texts:
      - failed to connect to ER[%s] [%s/%s] # ziti-sdk-c/library/channel.c, from 0.32.4
      - ch[%s] failed to connect [%s/%s] # ziti-sdk-c/library/connect.c, until 0.36.4
      - ch[%s] connect timeout # ziti-sdk-c/library/channel.c
      - 'connect rejected: %s %s' # ziti-sdk-c/library/channel.c
      - connect timeout # ziti-sdk-c/library/channel.c
      - 'diagnostics: no conn_req in connect timeout' # ziti-sdk-c/library/channel.c
      - failed to connect [%s/%s] # ziti-sdk-c/library/channel.c, older releases
      - ziti context is not authenticated, delaying re-connect # ziti-sdk-c/library/channel.c, older releases
    capture: [router, channel]
    normal: For routers that are for other sites; pauses between tries grow to 160 seconds.
    harmless:
      - {works: 10m}
    meaning: The client cannot reach this edge router. If there are others, they carry the traffic.
    causes:
      - cause: the router is down or its edge port is closed
        check: ziti edge list edge-routers
      - cause: the address that the router advertises does not resolve or does not lead there from this machine
        check: ziti edge list edge-routers 'name="ROUTER"' -j
      - cause: 'the TLS handshake failed: the line of `tlsuv` before it says why'
      - cause: another VPN or firewall on the machine
    steps:
      - do: See whether the router is online and which address it gives to clients.
        command: ziti edge list edge-routers 'name="{router}"' -j
      - do: Do nothing if that address is meant for other sites only.
      - do: Try that address and port from the client; if it fails, correct name, port or firewall.
        command: nc -vz {.host} {.port}
        machine: on the client
      - do: If the address itself is wrong, correct `advertise` in the router's config and restart the router.
        command: sudo systemctl restart ziti-router
        machine: on that router's machine
        danger: All connections over this router are cut.
    beside: A router that was deleted stays in the list until the next refresh.

  - id: client-tls-connection-broke
    title: A connection of the client broke
    category: clients
    severity: warning
    program: sdk-c
    attempt: keep a TLS connection
    texts:
      - 'TLS read %s(%s)' # tlsuv/src/tls_link.c
      - 'openssl read[%s]: %s/%s' # tlsuv/src/openssl/engine.c
    normal: After sleep, a change of network, a planned restart.
    harmless:
      - {works: 10m}
    meaning: >-
      A connection to a controller or an edge router stood, and then ended. This line has the reason; the lines after it say which connection
      it was.

  - id: client-edge-router-lost
    title: The client lost its connection to a router
    category: clients
    severity: warning
    vague: true
    program: sdk-c
    attempt: keep a connection to an edge router
    texts:
      - disconnected from edge router[%s] %s(%s) # ziti-sdk-c/library/channel.c, from 1.6.4
      - {text: 'channel disconnected [%s/%s]', level: info} # ziti-sdk-c/library/channel.c, from 0.36.4
      - write failed [%s/%s] # ziti-sdk-c/library/channel.c
      - {text: 'ztx[%s] router %s disconnected', level: info} # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_tunnel_ctrl.c, from 0.17.14
    capture: [router, channel, identity]
    normal: After sleep, a change of network, a planned restart.
    harmless:
      - {works: 10m, times: 20, in: 1h}
    meaning: The connection to an edge router broke, and with it every connection to a service that ran over it.
    causes:
      - cause: 'the router was restarted or stopped: other clients lose it in the same second'
      - cause: 'the client''s network changed or went away: it loses all routers at once'
      - cause: the router closed it, for instance because the login had ended
    steps:
      - do: Wait some seconds. If `connected. EdgeRouter version` follows, nothing needs to be done.
      - do: If the same router is lost again and again, look at its log and at the network to it.
        command: journalctl -u ziti-router --since '1 hour ago'
        machine: on that router's machine
    beside: '`connected. EdgeRouter version` ends it.'

  - id: client-edge-router-hung-up
    title: A router ended the connection before it answered
    category: clients
    severity: warning
    vague: true
    program: sdk-c
    attempt: connect to an edge router
    texts:
      - failed to receive Hello response due to %s(%s) # ziti-sdk-c/library/channel.c
    capture: [router, channel]
    normal: After sleep, a change of network, a restart of the router.
    harmless:
      - {works: 10m}
    meaning: The client reached an edge router, and the connection ended before the router had accepted the login.
    causes:
      - cause: the router was being restarted, or the client's network changed
      - cause: the router refused the login
        check: its log at that time
      - cause: a load balancer or firewall in front of the router lets TLS through and nothing more
    steps:
      - do: Wait some seconds. If `connected. EdgeRouter version` follows, nothing needs to be done.
      - do: If it goes on, read what the router says at that time.
        command: journalctl -u ziti-router --since '1 hour ago'
        machine: on that router's machine

  - id: client-edge-router-refuses
    title: The router does not accept the client's login
    category: clients
    severity: error
    program: sdk-c
    attempt: connect to an edge router
    texts:
      - 'connect rejected: %s %s[%s]' # ziti-sdk-c/library/channel.c, from 1.18.1
      - 'failed to update token: %s' # ziti-sdk-c/library/channel.c, from 1.1.0
      - api session invalidated, while connecting # ziti-sdk-c/library/channel.c, from 0.26.5
    capture: [router, channel]
    normal: Once, in the second after a login or a controller's restart.
    harmless:
      - {works: 10m}
    meaning: The edge router does not accept this client's login, so no service works over it.
    causes:
      - cause: 'the router does not know the login yet: it is behind the controller or has lost it'
        check: ziti edge list edge-routers
      - cause: the login has ended
      - cause: the client's certificate does not belong to the login, or has expired
    steps:
      - do: See whether only this router refuses, and whether it is online.
        command: ziti edge list edge-routers 'name="{router}"'
      - do: If only this one does, look at its connection to the controllers.
        command: journalctl -u ziti-router --since '1 hour ago'
        machine: on that router's machine
      - do: If all do, let the identity log in again.
        command: ziti-edge-tunnel on_off_identity -i {.file|the full path of the identity file} -o f && ziti-edge-tunnel on_off_identity -i {.file|the full path of the identity file} -o t
        machine: 'on the client (Linux: with sudo)'
        danger: All connections of this identity are cut. If it uses MFA or a browser login, somebody must log in again.
    beside: >-
      The usual sign is no error at all: `connected. EdgeRouter version` and `channel disconnected` within the same second,
      again and again. The router writes `no api session found for token` or `invalid client certificate for api session`.

  - id: client-edge-router-silent
    title: A router stopped answering the client
    category: clients
    severity: warning
    program: sdk-c
    attempt: keep a connection to an edge router
    texts:
      - no read/write traffic on channel since before latency probe was sent, closing channel # ziti-sdk-c/library/channel.c, from 0.31.1
    capture: [channel]
    normal: Once after sleep.
    harmless:
      - {works: 10m, times: 20, in: 1h}
    meaning: The edge router stopped answering although the connection looked open; the client closes it and connects again.
    causes:
      - cause: a firewall or NAT dropped the idle connection
      - cause: the machine slept or changed networks
      - cause: 'the router is overloaded or hangs: then other clients say the same'
    steps:
      - do: 'Wait: the client connects again by itself.'
      - do: If it repeats at fixed intervals, raise the idle timeout of the firewall in between.
      - do: If other clients say the same, look at the router.
        command: journalctl -u ziti-router --since '1 hour ago'
        machine: on that router's machine

  - id: client-slow-uplink
    title: The line from the client to the router is slow
    category: clients
    severity: warning
    program: sdk-c
    attempt: carry data
    texts:
      - write delay = %s q=%s qs=%s # ziti-sdk-c/library/channel.c, from 0.31.1
    capture: [channel]
    normal: A single line in a large transfer.
    harmless:
      - {times: 5, in: 1h}
      - {lasts: 5m}
    meaning: Data waited more than a second before it could be sent to the edge router.
    causes:
      - cause: the network to the router is full or loses packets
      - cause: the machine is too busy to send
    steps:
      - do: Measure the network to the router.
        command: ping -c 20 {.host}
        machine: on the client
      - do: 'Look for large transfers of other programs: they are the usual reason.'
        machine: on the client

  - id: client-waits-for-login-before-routers
    title: The client waits for its login before it connects
    category: clients
    severity: info
    program: sdk-c
    attempt: connect to an edge router
    texts:
      - ztx[%s] is not fully authenticated (auth_state[%s]), delaying re-connect # ziti-sdk-c/library/channel.c, from 1.1.0
      - ziti context is not fully authenticated # ziti-sdk-c/library/channel.c, from 0.26.5, until 1.6.3
    capture: [ctx, channel]
    meaning: The client connects to edge routers only after it has logged in. The login is the problem, not the routers.

  - id: client-login-begins
    title: The client begins to log in
    category: clients
    severity: info
    program: sdk-c
    attempt: log in
    texts:
      - starting to re-auth with ctlr[%s] # ziti-sdk-c/library/ziti.c, until 0.34
    normal: At every start, and whenever a login has run out.
    meaning: Older clients write it as a warning. What comes of it stands in the next lines.

  - id: client-edge-router-removed
    title: The client may no longer use a router
    category: clients
    severity: info
    program: sdk-c
    attempt: connect to an edge router
    texts:
      - 'removing channel[%s]: no longer available' # ziti-sdk-c/library/ziti.c, from 0.26.0
      - ztx[%s] router %s removed # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_tunnel_ctrl.c, from 0.17.14
      - no edge routers found # ziti-sdk-c/library/ziti.c
    capture: [router, identity]
    meaning: The identity may no longer use this edge router, or it was deleted.
    beside: If it was the last one, dials end with `no suitable edge router`.
