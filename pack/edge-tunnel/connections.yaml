# ziti-edge-tunnel connection errors.
version: 1

signatures:
  - id: connection-encryption-failed
    title: End-to-end encryption setup failed
    category: clients
    severity: error
    program: sdk-c
    operation: dial a service
    texts:
      - 'failed to establish encryption: crypto method mismatch: peer[%s] != local[%s]' # ziti-sdk-c/library/connect.c, from 1.17.0
      - 'failed to establish crypto: crypto method mismatch: peer[%s] != local[%s]' # ziti-sdk-c/library/bind.c, from 1.17.0
      - 'failed to establish encryption: no peer key sent' # ziti-sdk-c/library/connect.c, from 1.17.0
      - 'failed to establish crypto for encrypted service: did not receive peer key' # ziti-sdk-c/library/bind.c
      - 'failed to establish encryption: crypto error' # ziti-sdk-c/library/connect.c
      - 'conn[%s](%s) e2ee handshake did not complete in %ss on ch[%s]' # ziti-sdk-c/library/connect.c, from 1.20.0
      - closed before the e2ee handshake completed # ziti-sdk-c/library/connect.c, from 1.20.0
    capture: [ctx, connId, marker, service]
    harmless-note: One failure is expected after changing the service's encryption setting.
    retried: {subject: [service]}
    meaning: The client and the hosting application could not negotiate encryption, so the connection was closed.
    causes:
      - cause: The service's encryption setting has changed, and one end still has the old setting.
      - cause: One end uses a different encryption method or is too old to support this one.
        if: {text: [crypto method mismatch]}
      - cause: >-
          A bug in routers 2.1.0-pre1 and 2.1.0-pre2 breaks encryption between Go clients (`ziti tunnel`, zrok) and
          `ziti-edge-tunnel`.
        check: see the router versions in `ziti edge list edge-routers -j`.
        if: {text: [crypto method mismatch]}
      - {id: no-peer-key, if: {text: [no peer key, did not receive peer key]}}
    steps:
      - case: the encryption setting has just changed
        repair: Restart the hosting tunneler, then the client if needed.
        command: '@restart ziti-edge-tunnel'
        run-on: the hosting tunneler's host
        warning: this drops all connections through the tunneler, for every identity.
      - case: any routers run 2.1.0-pre1 or 2.1.0-pre2
        repair: Move them to a different version.
        warning: restarting a router drops the connections through it.
        for: not no-peer-key
      - case: otherwise
        repair: Run the same version and encryption method on both ends.
        warning: do not disable encryption as a workaround; routers on the path could then read the traffic.
    see-also: >-
      The peer logs the same marker. Related bugs: openziti/ziti-sdk-c#644 (2024) caused `crypto error` until the
      hosting tunneler reconnected, and openziti/ziti#4287 affects routers 2.1.0-pre1 and 2.1.0-pre2 but not 2.0.3 or
      earlier.

  - id: connection-crypto-library-failed
    title: End-to-end encryption failed in the crypto library
    category: clients
    severity: error
    program: sdk-c
    operation: forward data
    texts:
      - AES-GCM decryption counter overflow # ziti-sdk-c/library/e2ee/e2ee_aes_gcm_ossl.c, until 1.19.3
      - AES-GCM encryption counter overflow # ziti-sdk-c/library/e2ee/e2ee_aes_gcm_ossl.c, until 1.19.3
      - Failed to allocate AES-GCM cipher contexts # ziti-sdk-c/library/e2ee/e2ee_aes_gcm_ossl.c, until 1.19.3
      - 'Failed to derive session keys: %s' # ziti-sdk-c/library/e2ee/e2ee_aes_gcm_ossl.c, until 1.19.3
      - 'Failed to initialize AES-GCM cipher contexts: %s' # ziti-sdk-c/library/e2ee/e2ee_aes_gcm_ossl.c, until 1.19.3
      - 'aes-gcm encryption failed: %s' # ziti-sdk-c/library/e2ee/e2ee_aes_gcm_ossl.c, until 1.19.3
      - cannot clone aes-gcm e2ee after init was called # ziti-sdk-c/library/e2ee/e2ee_aes_gcm_ossl.c, until 1.19.3
      - 'failed to allocate aes-gcm e2ee: out of memory' # ziti-sdk-c/library/e2ee/e2ee_aes_gcm_ossl.c, until 1.19.3
      - failed to duplicate aes-gcm keypair # ziti-sdk-c/library/e2ee/e2ee_aes_gcm_ossl.c, until 1.19.3
      - failed to generate P-256 keypair # ziti-sdk-c/library/e2ee/e2ee_aes_gcm_ossl.c, until 1.19.3
      - failed to get public key from P-256 keypair # ziti-sdk-c/library/e2ee/e2ee_aes_gcm_ossl.c, until 1.19.3
      - failed to init P-256 keygen # ziti-sdk-c/library/e2ee/e2ee_aes_gcm_ossl.c, until 1.19.3
      - failed to set P-256 curve # ziti-sdk-c/library/e2ee/e2ee_aes_gcm_ossl.c, until 1.19.3
      - 'BCryptDeriveKey(RAW_SECRET) failed: 0x%s (written=%s)' # ziti-sdk-c/library/e2ee/e2ee_aes_gcm_wincrypto.c, until 1.19.3
      - 'BCryptExportKey(ECCPUBLIC_BLOB) failed: 0x%s (blob_len=%s)' # ziti-sdk-c/library/e2ee/e2ee_aes_gcm_wincrypto.c, until 1.19.3
      - 'BCryptFinalizeKeyPair(P-256) failed: 0x%s' # ziti-sdk-c/library/e2ee/e2ee_aes_gcm_wincrypto.c, until 1.19.3
      - 'BCryptGenerateKeyPair(P-256) failed: 0x%s' # ziti-sdk-c/library/e2ee/e2ee_aes_gcm_wincrypto.c, until 1.19.3
      - 'BCryptGenerateSymmetricKey(HKDF IKM) failed: 0x%s' # ziti-sdk-c/library/e2ee/e2ee_aes_gcm_wincrypto.c, until 1.19.3
      - 'BCryptGenerateSymmetricKey(rx) failed: 0x%s' # ziti-sdk-c/library/e2ee/e2ee_aes_gcm_wincrypto.c, until 1.19.3
      - 'BCryptGenerateSymmetricKey(tx) failed: 0x%s' # ziti-sdk-c/library/e2ee/e2ee_aes_gcm_wincrypto.c, until 1.19.3
      - 'BCryptImportKeyPair(peer pub) failed: 0x%s' # ziti-sdk-c/library/e2ee/e2ee_aes_gcm_wincrypto.c, until 1.19.3
      - 'BCryptKeyDerivation failed: 0x%s' # ziti-sdk-c/library/e2ee/e2ee_aes_gcm_wincrypto.c, until 1.19.3
      - 'BCryptSecretAgreement failed: 0x%s' # ziti-sdk-c/library/e2ee/e2ee_aes_gcm_wincrypto.c, until 1.19.3
      - 'BCryptSetProperty(SALT_AND_FINALIZE) failed: 0x%s' # ziti-sdk-c/library/e2ee/e2ee_aes_gcm_wincrypto.c, until 1.19.3
      - 'BCryptSetProperty(SHA-256) failed: 0x%s' # ziti-sdk-c/library/e2ee/e2ee_aes_gcm_wincrypto.c, until 1.19.3
      - 'aes-gcm encryption failed: 0x%s (written=%s, expected=%s)' # ziti-sdk-c/library/e2ee/e2ee_aes_gcm_wincrypto.c, until 1.19.3
      - invalid peer P-256 public key (len=%s, first byte=0x%s) # ziti-sdk-c/library/e2ee/e2ee_aes_gcm_wincrypto.c, until 1.19.3
      - 'failed to allocate libsodium e2ee: out of memory' # ziti-sdk-c/library/e2ee/e2ee_libsodium.c
      - 'failed to initialize libsodium e2ee: crypto error' # ziti-sdk-c/library/e2ee/e2ee_libsodium.c
      - failed to initialize e2ee for mode[%s] # ziti-sdk-c/library/bind.c, from 1.17.0, until 1.18.7
      - failed to allocate plaintext buffer # ziti-sdk-c/library/connect.c
      - 'encryption failed: %s' # ziti-sdk-c/library/connect.c
      - failed to initialize crypto method[%s] # ziti-sdk-c/library/bind.c and connect.c, from 1.18.8
      - no TLS context to create e2ee engine from # ziti-sdk-c/library/e2ee/e2ee_tls.c
      - 'failed to allocate e2ee engine: out of memory' # ziti-sdk-c/library/e2ee/e2ee_tls.c
      - failed to create %s TLS engine for e2ee # ziti-sdk-c/library/e2ee/e2ee_tls.c
    capture: [ctx, connId, marker, service]
    retried: {subject: [service]}
    meaning: A local cryptographic operation failed, so the connection was closed or the process aborted.
    causes:
      - id: allocate
        cause: The host is out of memory.
        if: {text: [allocate]}
      - cause: The SDK hit a bug, or this build or operating system does not support the encryption method.
        if: {not-text: [allocate, invalid peer]}
      - cause: The peer sent an invalid public key.
        if: {text: [invalid peer, peer pub, derive session keys]}
    steps:
      - repair: Free memory on the host, and start the process if it has exited.
        for: allocate
      - repair: Run the same version and encryption method on both ends.
        for: not allocate
      - prevent: If the error persists, report it at github.com/openziti/ziti-sdk-c with the operating system's version.
        for: not allocate
      - confirm: Confirm the fix by connecting to the service again from the client.
    samples:
      match:
        - '(7)[       12.000]   ERROR ziti-sdk:e2ee_aes_gcm_wincrypto.c:181 derive_session_keys() BCryptSecretAgreement failed: 0xc000000d'

  - id: connection-data-corrupt
    title: Connection closed after a decryption failure
    category: clients
    severity: error
    program: sdk-c
    operation: forward data
    texts:
      - message/state corruption hash[%s] # ziti-sdk-c/library/connect.c, from 0.36.4
      - 'decryption failed: %s' # ziti-sdk-c/library/connect.c, from 1.17.0
      - 'message/state corruption hash[%s' # ziti-sdk-c/library/connect.c
      - 'crypto failed: %s' # sdk-golang/ziti/edge/impl, until 0.13
    capture: [ctx, connId, marker, service]
    meaning: Data on an established connection could not be decrypted, as happens if some is lost, duplicated or modified.
    steps:
      - repair: Reconnect. No config change is needed.
      - prevent: >-
          If the error recurs, report it at github.com/openziti/ziti-sdk-c with logs from both ends and the routers.
      - confirm: Confirm that the new connection completes the transfer that failed.
    see-also: The peer logs the same marker, and routers log the circuit under `connId`.

  - id: connection-leftovers
    title: Connection closed with data still in flight
    category: clients
    severity: info
    program: sdk-c
    texts:
      - closing with %s unprocessed messaged # ziti-sdk-c/library/connect.c, from 0.27.3
      - dumping %s bytes of undelivered data # ziti-sdk-c/library/connect.c
      - inbound data on closed connection # ziti-sdk-c/library/connect.c
      - received connect reply for closed/timedout # ziti-sdk-c/library/connect.c
      - connection attempt was already completed # ziti-sdk-c/library/connect.c
      - received message without conn_id or for unknown connection ct[%s] conn_id[%s] # ziti-sdk-c/library/channel.c, from 1.5.0
      - client indicated error[%s] accepting data (%s bytes buffered) # ziti-sdk-c/library/connect.c
      - attempted write in invalid state[%s] # ziti-sdk-c/library/connect.c
      - 'closing bridge due to error: %s(%s)' # ziti-sdk-c/library/conn_bridge.c, from 0.31.5
      - 'ziti_write failed: %s/%s' # ziti-sdk-c/library/conn_bridge.c, from 0.31.5
      - 'shutdown failed: %s(%s)' # ziti-sdk-c/library/conn_bridge.c, from 0.27.0
      - client=%s err=%s, terminating connection # ziti-tunnel-sdk-c/lib/ziti-tunnel/tunnel_tcp.c
      - null io. underlay connection possibly leaked. ziti_conn[%s] status[%s] # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_tunnel_cbs.c
      - tcp connection with %s is no longer viable # ziti-tunnel-sdk-c/lib/ziti-tunnel/tunnel_tcp.c, from 1.1.4
      - failed to write to client # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_tunnel_cbs.c
      - conn was closed err=%s # ziti-tunnel-sdk-c/lib/ziti-tunnel/tunnel_tcp.c
      - crypto header write failed with status[%s] # ziti-sdk-c/library/connect.c, older releases
      - cannot establish crypto in state[%s] # ziti-sdk-c/library/connect.c
    unless:
      - {msg: {regex: 'dumping \d{9,} bytes'}} # defect-ziti-tunnel-sdk-c-1378
    meaning: >-
      One end closed while the other was still sending. This is routine when an application closes or resets a
      connection, or after losing a router or API session.

  - id: client-dial-unanswered
    title: Tunneler aborts intercepted connections
    headline: 'Intercepted connections on {subject} are being aborted'
    resolved-headline: 'Intercepted connections on {subject} were aborted for {duration}'
    category: clients
    severity: error
    symptom: true
    program: edge-tunnel
    operation: dial a service
    texts:
      - {text: 'client=%s err=-13, terminating connection', quote: connection-given-up} # ziti-tunnel-sdk-c/lib/ziti-tunnel/tunnel_tcp.c
    harmless-note: A few are expected after sleep or a network change.
    retried: {noise: 30}
    meaning: >-
      The tunneler logs this error (ERR_ABRT) when a dial gets no response for about 40 seconds, and also after a failed
      write or an expired TCP keepalive. The local application loses its connection.
    resolved-meaning: >-
      Local applications lost their connections. The tunneler logs this error (ERR_ABRT) when a dial gets no response
      for about 40 seconds, and also after a failed write or an expired TCP keepalive.
    causes:
      - cause: The client is not connected to an edge router, or loses packets on the way to it.
        check: look for `{quote:edge-lost}` in this log.
      - cause: The edge router is hung. A busy client does not notice that.
        check: read the router's log, and that of an idle client.
      - cause: The dial succeeded, but a later write to the service failed.
        check: look for `ziti_write failed` with the same `client` just before the error.
      - cause: The connection's source stopped answering TCP keepalives, as when a LAN client goes offline.
        check: new connections to the same service work.
    steps:
      - check: Measure the packet loss to each edge router. `ziti edge list edge-routers -j` shows their addresses.
        command: '@ping 20 {.router-address|the address of an edge router}'
        expect: no lost packets on a healthy path.
        run-on: the affected host
      - case: packets to several routers are lost
        repair: Repair the client's Wi-Fi, VPN or uplink, or move the client to another network.
      - case: a router does not reply at all
        check: Check that the client's edge routers are online, and start any that is stopped.
        command: ziti edge list edge-routers 'true limit none'
        expect: ONLINE true.
        for: [router-offline, own-router-down]
      - case: new connections always work
        repair: Reconnect the application. If this recurs, run zlog on the hosting tunneler's log.
      - case: otherwise
        repair: Read the log, and restart a busy router that has stopped logging.
        command: '@log-recent ziti-router 1h'
        run-on: each edge router that the client uses
        warning: restarting drops all connections through the router.
      - investigate: >-
          Look in the system log for a Wi-Fi, VPN or address change at that time. If there is none, read the edge
          routers' logs.
        command: sudo journalctl --since "{.time}"
        run-on: the affected host
        for: resolved
    samples:
      match: ['(7)[      161.686]   ERROR tunnel-sdk:tunnel_tcp.c:191 on_tcp_client_err() client=tcp:100.64.0.1:58420 err=-13, terminating connection']
      no-match: ['(7)[      161.686]   ERROR tunnel-sdk:tunnel_tcp.c:191 on_tcp_client_err() client=tcp:100.64.0.1:58420 err=-14, terminating connection']

  - id: host-server-breaks-connections
    title: Backend server breaks connections that it has accepted
    headline: 'A backend server of {subject} breaks the connections that it accepts: {error}'
    resolved-headline: 'A backend server of {subject} broke the connections that it accepted for {duration}: {error}'
    category: clients
    severity: warning
    program: edge-tunnel
    operation: connect to a backend server
    effect: backend-broke
    when: [{msg: {regex: '^br\[[\d.]+\] err = -\d+$'}, level: [warning], hint: '] err = -'}] # ziti-sdk-c/library/conn_bridge.c
    capture:
      reset: {field: msg, regex: 'err = -(?:104|54|4077)$', text: 'yes'} # ECONNRESET on Linux, macOS and Windows
    finding: true
    harmless-note: A small, steady share is expected, because some servers end a connection with a reset.
    retried: {noise: 30}
    meaning: >-
      The hosting tunneler connected to the server, but reading from it failed. The line does not name the service, and
      the client logs nothing.
    resolved-meaning: >-
      The hosting tunneler connected to the server, but reading from it failed, so clients lost those connections.
    causes:
      - cause: The server crashes or rejects the request, or a proxy in front of it has no working backend.
        check: read the server's log.
      - cause: The service uses UDP, and nothing listens on the server's port.
        if: {text: [err = -111]}
    steps:
      - investigate: Find the service and its backend server.
        command: '@log-recent ziti-edge-tunnel 1h | @search-pattern ''incoming connection|err = -'''
        expect: >-
          the service and the server's `dst_addr` in the line before each error, if they are only milliseconds apart.
        run-on: the affected host
      - investigate: Read the log of the backend server of {services|the affected service}, at the time of an error.
      - case: the server crashes or rejects the requests
        repair: Repair the server as its log indicates. OpenZiti needs no change.
      - case: the server logs nothing
        repair: >-
          Restore the backends of the proxy in front of it, or correct the firewall rule that resets the connections.
      - confirm: Send a request to the service from a client, and confirm that it gets a complete response.
    samples:
      match: ['(7)[      130.113]    WARN ziti-sdk:conn_bridge.c:312 on_input() br[1.25] err = -104']
      no-match: ['(7)[      130.113]    WARN ziti-sdk:conn_bridge.c:312 on_input() br[1.25] closing']

  - id: host-udp-server-refuses
    title: UDP backend server refuses datagrams
    headline: 'A UDP backend server of {subject} refuses datagrams'
    resolved-headline: 'A UDP backend server of {subject} refused datagrams for {duration}'
    category: clients
    severity: warning
    program: edge-tunnel
    operation: connect to a backend server
    texts:
      - br[%s] err = %s/connection refused # ziti-sdk-c/library/conn_bridge.c, in on_udp_input
    harmless-note: A few are expected while the server restarts.
    retried: {}
    meaning: >-
      The server's host answered with ICMP port unreachable. The line does not name the service, and the client logs
      nothing.
    resolved-meaning: >-
      The server's host answered with ICMP port unreachable, as it does while nothing listens on the port.
    steps:
      - investigate: Find the service and its backend server.
        command: '@log-recent ziti-edge-tunnel 1h | @search-pattern ''incoming connection|connection refused'''
        expect: >-
          the service and the server's `dst_addr` in the line before each error, if they are only milliseconds apart.
          Otherwise, check each hosted UDP service.
        run-on: the affected host
      - check: Check that the server listens on that UDP port, and start it if not.
        command: sudo ss -lunp
        expect: a row with that port. If the server uses another port, correct the service's host config.
        run-on: the backend's host
        for: server-down
      - confirm: Send a request to the service from a client, and confirm that the server receives it.
    samples:
      match: ['(7)[      130.163]    WARN ziti-sdk:conn_bridge.c:488 on_udp_input() br[1.38] err = -111/connection refused']
      no-match: ['(7)[      130.113]    WARN ziti-sdk:conn_bridge.c:312 on_input() br[1.25] err = -104']

  - id: connection-sequence-gap
    title: Message arrived with an unexpected sequence number
    category: clients
    severity: info
    program: sdk-c
    operation: forward data
    texts:
      - unexpected msg_seq[%s] previous[%s] # ziti-sdk-c/library/connect.c, from 0.36.4
    meaning: >-
      The SDK still processes the message. If encrypted data was lost or duplicated, a decryption failure follows.
    samples:
      match:
        - '(7)[       12.000]    WARN ziti-sdk:connect.c:1498 process_edge_message() conn[0.4/a1B2c3D4/Connected](billing) unexpected msg_seq[7] previous[5]'

  - id: router-answer-too-late
    title: Edge router's reply arrived after the client timed out
    category: clients
    severity: info
    program: sdk-c
    operation: dial a service
    texts:
      - could not find waiter for reply_to = %s ct[%s] # ziti-sdk-c/library/channel.c, from 1.5.0
    capture: [channel, replyTo]
    meaning: >-
      The request was usually a dial that timed out. `StateClosedType` means that the dial failed;
      `StateConnectedType` means that it succeeded too late.
    see-also: >-
      `reply_to` matches `chSeq` in the router's log, where `failed to dial fabric` gives the reason. The client first
      logs `failed to establish connection to service[…]` with the same `ch[N]`.

  - id: intercept-write-failed
    title: Tunneler failed to write to an intercepted connection
    category: clients
    severity: info
    program: edge-tunnel
    operation: forward data
    texts:
      - 'ziti_write failed: service=%s, client=%s, ret=%s' # ziti-tunnel-sdk-c/lib/ziti-tunnel/tunnel_tcp.c
      - 'ziti_write(ziti_conn[%s]) failed: %s' # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_tunnel_cbs.c
    capture: [service, client]
    meaning: The connection lost its path through the overlay, so the application sees a reset.
    see-also: A burst of these means that the edge router connection or API session was lost.

  - id: tunneler-connection-limit
    title: Tunneler reached its connection limit
    resolved-headline: '{subject|The tunneler} was at its connection limit for {duration}'
    category: clients
    severity: error
    program: edge-tunnel
    operation: dial a service
    texts:
      - failed to allocate tcp pcb - TCP connection limit is %s # ziti-tunnel-sdk-c/lib/ziti-tunnel/tunnel_tcp.c
      - unable to allocate UDP pcb - UDP connection limit is %s # ziti-tunnel-sdk-c/lib/ziti-tunnel/tunnel_udp.c
    capture: [limit]
    meaning: At this limit, the tunneler silently drops new intercepted connections.
    resolved-meaning: At this limit, the tunneler silently dropped new intercepted connections.
    causes:
      - cause: An application is leaking connections.
        check: run `ziti-edge-tunnel ip_dump`.
      - cause: Legitimate traffic exceeds the limit, which is 512 TCP and 512 UDP connections in official builds.
    steps:
      - check: Find the service with the most open connections (ziti-edge-tunnel 1.1.4 and later).
        command: '@tunneler ip_dump'
        expect: one row per connection, with its service under `Ziti Service`.
        run-on: the tunneler's host (with sudo on Linux)
      - case: the load is legitimate, such as a batch job
        repair: >-
          Limit its concurrent connections, spread it over more tunnelers or use a router's built-in tunneler.
      - case: otherwise
        repair: Stop the application that is holding the connections open, once you know what depends on it.
        run-on: the tunneler's host
      - confirm: During the next peak, confirm that new connections succeed.
        command: '@tunneler ip_dump'
        expect: fewer connections than the limit.
        run-on: the tunneler's host (with sudo on Linux)
      - prevent: If the load is legitimate, spread it over more tunnelers or use a router's built-in tunneler.
        for: resolved
    see-also: Applications see only a connection timeout.

  - id: tunneler-buffers-exhausted
    title: 'Tunneler is dropping packets: buffers exhausted'
    category: clients
    severity: warning
    program: edge-tunnel
    operation: forward data
    texts:
      - pbuf_alloc failed. dropping packets until pbufs become available # ziti-tunnel-sdk-c/lib/ziti-tunnel/lwip/netif_shim.c, from 1.5.3
      - 'ziti_write stalled: dropping UDP packets until buffers are released service=%s, client=%s, ret=%s' # ziti-tunnel-sdk-c/lib/ziti-tunnel/ziti_tunnel.c, from 1.5.3
      - 'ziti_write stalled: dropping UDP packet service=%s, client=%s, ret=%s' # ziti-tunnel-sdk-c/lib/ziti-tunnel/tunnel_udp.c, until 1.5.2
      - sndqueuelen limit reached (%s > %s) # ziti-tunnel-sdk-c/lib/ziti-tunnel/tunnel_tcp.c
    capture: [service, client]
    harmless-note: Short bursts that end with `{quote:buffers-free}` or `ziti_write un-stalled` are harmless.
    harmless:
      - {then: [client-buffers-free], within: 1m}
    meaning: Packets arrived faster than the tunneler could forward them.
    resolved-meaning: Packets arrived faster than the tunneler could forward them.
    causes:
      - cause: The path to the edge router is slow, which also produces `write delay` messages.
      - cause: A UDP application is sending faster than the network allows.
      - id: slow-reader
        cause: The queue of data for a local application was full, so its connection may be closed.
        check: run `ziti-edge-tunnel ip_dump`.
        if: {text: [sndqueuelen limit reached]}
    steps:
      - investigate: Search the log for `write delay`, which indicates a slow path to the edge router.
        command: "@log ziti-edge-tunnel | @search 'write delay'"
        expect: no output if the path keeps up.
        run-on: the tunneler's host (Linux package)
        for: not slow-reader
      - investigate: Find the slow application among the open connections (ziti-edge-tunnel 1.1.4 and later).
        command: '@tunneler ip_dump'
        run-on: the tunneler's host (with sudo on Linux)
        for: slow-reader
      - prevent: >-
          Limit the rate of the largest transfers, or give the host a faster path to its edge router. TCP recovers
          automatically, but dropped UDP packets are not resent.
      - confirm: During the next peak, confirm that the tunneler no longer logs this error.

  - id: host-connection-trouble
    title: Hosted service connection failed at the hosting tunneler
    category: clients
    severity: warning
    program: edge-tunnel
    operation: connect to a backend server
    texts:
      - 'failed to bridge ziti connection: %s' # ziti-sdk-c/library/conn_bridge.c
      - ziti_accept failed! # ziti-sdk-c/library/zitilib.c, until 1.23.1
      - ziti_accept() failed unexpectedly # ziti-sdk-c/library/zitilib.c, until 1.23.1
      - error reading from server %s hosted_server[%s] uv_err[%s] # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_hosting.c, older releases
      - error reading from server [%s](%s) # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_hosting.c, older releases
      - error receiving data from hosted service %s # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_hosting.c, older releases
      - failed to bridge client[%s] with hosted_service[%s] # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_hosting.c, older releases
      - 'failed to bridge client[%s] with hosted_service[%s] fd[%s]: %s' # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_hosting.c
      - 'failed to bridge client[%s] with hosted_service[%s] laddr[%s:%s] fd[%s]: %s' # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_hosting.c
      - hosted_service[%s] client[%s] failed to create io context # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_hosting.c
      - 'hosted_service[%s] client[%s]: uv_udp_recv_start failed: %s' # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_hosting.c, older releases
      - 'uv_tcp_open failed: %s (e=%s)' # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_hosting.c
      - 'uv_udp_send failed: %s' # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_hosting.c, older releases
      - 'uv_write failed: %s' # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_hosting.c, older releases
      - 'ziti write error: %s(%s), stop reading peer' # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_hosting.c, older releases
      - ziti_accept failed # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_hosting.c
      - 'ziti_accept failed: %s' # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_hosting.c
      - 'ziti_write failed: %s' # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_hosting.c, older releases
      - 'ziti_write to %s failed: %s' # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_hosting.c, older releases
      - 'hosted_service[%s] client[%s] dst[%s:%s:%s] failed to initialize underlay handle: %s' # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_hosting.c
      - 'hosted_service[%s] client[%s] dst[%s] failed to initialize underlay handle: %s' # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_hosting.c
    harmless-note: Isolated messages are expected when a client or server closes its connection.
    retried: {noise: 10}
    meaning: >-
      One inbound connection could not be bridged to the backend server, or broke mid-transfer. The service is still
      hosted.
    resolved-meaning: >-
      Inbound connections could not be bridged to the backend server, or broke mid-transfer. The service remained
      hosted.
    causes:
      - cause: The client or server closed the connection.
        check: the messages are isolated, and later connections succeed.
      - cause: The server is overloaded or closes connections immediately.
        check: read the server's log for the same time.
      - cause: The host is out of file descriptors or memory.
        check: compare `/proc/PID/limits` with `ls /proc/PID/fd | wc -l`, and run `free -m`.
      - {id: too-many-open, if: {text: [too many open files]}}
      - id: client-side
        cause: The connection that failed was the one to the client, through the edge router.
        if: {text: [ziti_accept, ziti_write, ziti write error, failed to bridge ziti connection]}
      - id: no-socket
        cause: The tunneler could not set up a socket, so it never contacted the server.
        if: {text: [failed to create io context]}
    steps:
      - prevent: Raise the tunneler's open file limit, which applies from its next restart.
        command: '@set-open-files ziti-edge-tunnel 65535'
        run-on: the affected host
        for: too-many-open
      - check: Test the connection to the backend server.
        command: '@test-port {.host} {.port}'
        expect: >-
          a successful connection. A refusal means that nothing listens there, and a timeout suggests a firewall.
        run-on: the hosting tunneler's host
        for: [connect-fails, not client-side or no-socket]
      - investigate: If the backend server was reachable, read its log for the same time.
        for: not client-side or no-socket
      - investigate: Find out whether the client or this tunneler lost its edge router at that time.
        for: client-side
      - investigate: Read the tunneler's preceding message, which gives the reason.
        for: no-socket
      - confirm: Send a request to the service from a client, and confirm that it gets a complete response.

  - id: host-dial-data-invalid
    title: Hosting tunneler cannot parse a dial's app data
    category: clients
    severity: warning
    program: edge-tunnel
    operation: connect to a backend server
    texts:
      - 'hosted_service[%s] client[%s]: failed to parse app_data_json ''%s''' # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_hosting.c
      - 'hosted_service[%s], client[%s]: failed to parse app_data_json ''%s''' # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_hosting.c, older releases
    capture: [service, client]
    meaning: The client sent app data that is not the JSON that tunnelers exchange, so the dial was rejected.
    causes:
      - cause: An SDK application sets its own app data when it dials a service that a tunneler hosts.
        check: the message shows the client's identity and the data.
    steps:
      - repair: Change the dialing application to send no app data, or a JSON object with keys such as `dst_port`.
    samples:
      match:
        - '(7)[       12.000]   ERROR tunnel-cbs:ziti_hosting.c:700 on_hosted_client_connect() hosted_service[billing] client[anna]: failed to parse app_data_json ''hello'''

  - id: host-socket-option-failed
    title: Hosting tunneler could not set or read a socket property
    category: clients
    severity: info
    program: edge-tunnel
    operation: connect to a backend server
    texts:
      - 'hosted_service[%s], client[%s]: failed to set TCP keepalive' # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_hosting.c
      - 'hosted_service[%s], client[%s]: failed to set TCP nodelay' # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_hosting.c
      - 'uv_tcp_getsockname failed: %s (%s)' # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_hosting.c
      - 'uv_udp_getsockname failed: %s (%s)' # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_hosting.c
      - 'hosted_service[%s] client[%s] getnameinfo failed: %s' # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_hosting.c
    meaning: The tunneler could not set a TCP option or look up an address for its log. It keeps the connection open.
    samples:
      match:
        - '(7)[       12.000]    WARN tunnel-cbs:ziti_hosting.c:256 complete_hosted_tcp_connection() hosted_service[billing], client[anna]: failed to set TCP keepalive'

  - id: client-address-without-service
    title: No service matches the target address
    category: clients
    severity: error
    program: sdk-c
    operation: dial a service
    texts:
      - no service for target address[%s:%s] # ziti-sdk-c/library/zitilib/zl_connect.c
      - no service for target address[%s:%s:%s] # ziti-sdk-c/library/zitilib.c
      - 'no service for target address[%s:%s:%s]: %s' # ziti-sdk-c/library/zitilib/zl_connect.c
    meaning: This identity has no service that it can dial for the requested protocol, host and port.
    causes:
      - cause: No Dial policy grants the identity access to the service.
        check: run `ziti edge policy-advisor identities <identity> <service> -q`.
      - cause: The service's `intercept.v1` config is missing or has a different address, port or protocol.
        check: run `ziti edge list service configs <service> -j`.
      - id: identity-off
        cause: A service matches the address, but the application has disabled the identity.
        headline: 'Dial failed: the identity is disabled in the application'
        if: {text: [context is disabled]}
    steps:
      - repair: Make the application enable its identity before it connects.
        for: identity-off
      - check: Check the identity's access to the service that should have this address.
        command: ziti edge policy-advisor identities {.identity} {.service} -q
        expect: '`Dial: Y`. With `Dial: N`, the identity has no access.'
        for: no-service-policy
      - check: Check that the service's intercept config covers the dialed address.
        command: ziti edge list service configs {.service} -j
        expect: the dialed host in `addresses`, and its port in `portRanges`.
      - case: the identity should have access but has none
        repair: Create a Dial policy.
        command: '@create-service-policy {.identity}-{.service}-dial Dial @{.identity} @{.service}'
        warning: this grants access immediately, so confirm first that the identity is meant to have it.
        risky: true
      - case: otherwise
        repair: Add this address and port to the intercept.v1 config, unless the application dials the wrong one.
        command: '@edit-service-config {.config|the config name}'
        run-on: any host with the ziti CLI
        warning: this changes every service that uses the config.
