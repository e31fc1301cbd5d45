version: 1

signatures:
  - id: connection-encryption-failed
    title: The two ends cannot agree on encryption
    category: clients
    severity: error
    program: sdk-c
    attempt: dial a service
    texts:
      - 'failed to establish encryption: crypto method mismatch: peer[%s] != local[%s]' # ziti-sdk-c/library/connect.c, from 1.17.0
      - 'failed to establish crypto: crypto method mismatch: peer[%s] != local[%s]' # ziti-sdk-c/library/bind.c, from 1.17.0
      - 'failed to establish encryption: no peer key sent' # ziti-sdk-c/library/connect.c, from 1.17.0
      - 'failed to establish crypto for encrypted service: did not receive peer key' # ziti-sdk-c/library/bind.c
      - 'failed to establish encryption: crypto error' # ziti-sdk-c/library/connect.c
      - failed to initialize e2ee for mode[%s] # ziti-sdk-c/library/bind.c, from 1.17.0
      - AES-GCM decryption counter overflow # ziti-sdk-c/library/e2ee/e2ee_aes_gcm_ossl.c
      - AES-GCM encryption counter overflow # ziti-sdk-c/library/e2ee/e2ee_aes_gcm_ossl.c
      - 'BCryptDeriveKey(RAW_SECRET) failed: 0x%s (written=%s)' # ziti-sdk-c/library/e2ee/e2ee_aes_gcm_wincrypto.c
      - 'BCryptExportKey(ECCPUBLIC_BLOB) failed: 0x%s (blob_len=%s)' # ziti-sdk-c/library/e2ee/e2ee_aes_gcm_wincrypto.c
      - 'BCryptFinalizeKeyPair(P-256) failed: 0x%s' # ziti-sdk-c/library/e2ee/e2ee_aes_gcm_wincrypto.c
      - 'BCryptGenerateKeyPair(P-256) failed: 0x%s' # ziti-sdk-c/library/e2ee/e2ee_aes_gcm_wincrypto.c
      - 'BCryptGenerateSymmetricKey(HKDF IKM) failed: 0x%s' # ziti-sdk-c/library/e2ee/e2ee_aes_gcm_wincrypto.c
      - 'BCryptGenerateSymmetricKey(rx) failed: 0x%s' # ziti-sdk-c/library/e2ee/e2ee_aes_gcm_wincrypto.c
      - 'BCryptGenerateSymmetricKey(tx) failed: 0x%s' # ziti-sdk-c/library/e2ee/e2ee_aes_gcm_wincrypto.c
      - 'BCryptImportKeyPair(peer pub) failed: 0x%s' # ziti-sdk-c/library/e2ee/e2ee_aes_gcm_wincrypto.c
      - 'BCryptKeyDerivation failed: 0x%s' # ziti-sdk-c/library/e2ee/e2ee_aes_gcm_wincrypto.c
      - 'BCryptSecretAgreement failed: 0x%s' # ziti-sdk-c/library/e2ee/e2ee_aes_gcm_wincrypto.c
      - 'BCryptSetProperty(SALT_AND_FINALIZE) failed: 0x%s' # ziti-sdk-c/library/e2ee/e2ee_aes_gcm_wincrypto.c
      - 'BCryptSetProperty(SHA-256) failed: 0x%s' # ziti-sdk-c/library/e2ee/e2ee_aes_gcm_wincrypto.c
      - Failed to allocate AES-GCM cipher contexts # ziti-sdk-c/library/e2ee/e2ee_aes_gcm_ossl.c
      - 'Failed to derive session keys: %s' # ziti-sdk-c/library/e2ee/e2ee_aes_gcm_ossl.c
      - 'Failed to initialize AES-GCM cipher contexts: %s' # ziti-sdk-c/library/e2ee/e2ee_aes_gcm_ossl.c
      - 'aes-gcm encryption failed: %s' # ziti-sdk-c/library/e2ee/e2ee_aes_gcm_ossl.c
      - 'aes-gcm encryption failed: 0x%s (written=%s, expected=%s)' # ziti-sdk-c/library/e2ee/e2ee_aes_gcm_wincrypto.c
      - cannot clone aes-gcm e2ee after init was called # ziti-sdk-c/library/e2ee/e2ee_aes_gcm_ossl.c
      - cannot establish crypto in state[%s] # ziti-sdk-c/library/connect.c
      - crypto header write failed with status[%s] # ziti-sdk-c/library/connect.c, older releases
      - 'encryption failed: %s' # ziti-sdk-c/library/connect.c
      - 'failed to allocate aes-gcm e2ee: out of memory' # ziti-sdk-c/library/e2ee/e2ee_aes_gcm_ossl.c
      - 'failed to allocate libsodium e2ee: out of memory' # ziti-sdk-c/library/e2ee/e2ee_libsodium.c
      - failed to allocate plaintext buffer # ziti-sdk-c/library/connect.c
      - failed to duplicate aes-gcm keypair # ziti-sdk-c/library/e2ee/e2ee_aes_gcm_ossl.c
      - failed to generate P-256 keypair # ziti-sdk-c/library/e2ee/e2ee_aes_gcm_ossl.c
      - failed to get public key from P-256 keypair # ziti-sdk-c/library/e2ee/e2ee_aes_gcm_ossl.c
      - failed to init P-256 keygen # ziti-sdk-c/library/e2ee/e2ee_aes_gcm_ossl.c
      - 'failed to initialize libsodium e2ee: crypto error' # ziti-sdk-c/library/e2ee/e2ee_libsodium.c
      - failed to set P-256 curve # ziti-sdk-c/library/e2ee/e2ee_aes_gcm_ossl.c
      - invalid peer P-256 public key (len=%s, first byte=0x%s) # ziti-sdk-c/library/e2ee/e2ee_aes_gcm_wincrypto.c
      - 'message/state corruption hash[%s' # ziti-sdk-c/library/connect.c
      - 'crypto failed: %s' # sdk-golang/ziti/edge/impl, until 0.13
    capture: [ctx, connId, marker, service]
    normal: Once after the service's encryption setting was changed.
    harmless:
      - {lasts: 1m, same: [service]}
    meaning: Client and host could not agree on end-to-end encryption, so the connection was dropped.
    causes:
      - cause: >-
          `no peer key`: the service requires encryption, but the other end sends no key: a terminator with binding
          `transport`, or an end that still has the service's old setting
        check: ziti edge list terminators 'service.name="SERVICE"'
      - cause: '`crypto method mismatch`: one end is set to another method, or is too old to know it'
      - cause: >-
          `crypto method mismatch` between a Go program (`ziti tunnel`, zrok) and ziti-edge-tunnel: a defect of routers
          2.1.0-pre1 and 2.1.0-pre2
        check: ziti edge list edge-routers -j
    steps:
      - do: See who hosts the service. A host with binding `transport` cannot encrypt end to end.
        command: ziti edge list terminators 'service.name="{service}"'
      - do: For such a host, let a tunneler (also the router's own) host the service.
        danger: 'Do not turn encryption off instead: the routers between them could then read the data.'
      - do: If the encryption setting was just changed, restart the host's tunneler.
        command: sudo systemctl restart ziti-edge-tunnel
        machine: on the host of the service
        danger: All connections through this tunneler are cut, those of its other identities too.
      - do: With routers of 2.1.0-pre1 or 2.1.0-pre2, move the routers to another release.
        danger: A router's restart cuts the connections that run over it.
        versions: '>=2.1.0-pre1 <=2.1.0-pre2'
      - do: Otherwise bring both ends to the same release and encryption method.
        danger: An update restarts the tunneler and cuts its connections.
    beside: >-
      The other end has the same marker in its line. Known defect: openziti/ziti-sdk-c#644: dials failed with `crypto
      error` until the host reconnected (2024). openziti/ziti#4287: routers 2.1.0-pre1 and 2.1.0-pre2 make encrypted
      connections between Go and C programs fail; releases up to 2.0.3 are not affected.

  - id: connection-data-corrupt
    title: Data arrived damaged, so the connection was closed
    category: clients
    severity: error
    program: sdk-c
    attempt: carry data
    texts:
      - message/state corruption hash[%s] # ziti-sdk-c/library/connect.c, from 0.36.4
      - 'decryption failed: %s' # ziti-sdk-c/library/connect.c, from 1.17.0
    capture: [ctx, connId, marker, service]
    meaning: >-
      Data of an open connection could not be decrypted and the connection was closed. Bytes were lost, repeated or changed on
      the way.
    causes:
      - cause: '`payload corruption`: the data was changed between the two ends'
      - cause: '`crypto state corruption`: a message was lost or came twice, for instance when a circuit was rerouted'
    steps:
      - do: Open the connection again. There is nothing to set.
      - do: >-
          If it repeats, collect the logs of both ends and of the routers for this connection and report it at
          github.com/openziti/ziti-sdk-c.
    beside: The other end has the same marker; the routers have the circuit under connId.

  - id: connection-leftovers
    title: A connection ended before all was sent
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
      - unexpected msg_seq[%s] previous[%s] # ziti-sdk-c/library/connect.c, from 0.36.4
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
    meaning: >-
      One side of a connection had closed while the other still had something to send. Normal when programs close or reset
      their connections, and after a router or login was lost.

  - id: router-answer-too-late
    title: A router's answer came after the client had given up
    category: clients
    severity: info
    program: sdk-c
    attempt: dial a service
    texts:
      - could not find waiter for reply_to = %s ct[%s] # ziti-sdk-c/library/channel.c, from 1.5.0
    capture: [channel, replyTo]
    meaning: >-
      An edge router answered a request that the client no longer waited for: usually a dial that had reached its time
      limit of 10 seconds. `StateClosedType`: the dial failed. `StateConnectedType`: it succeeded, too late.
    beside: >-
      `reply_to` is the `chSeq` of that dial in the router's records; `failed to dial fabric` there has the reason. Before it
      the client has `failed to establish connection to service[…]` with the same ch[N].

  - id: intercept-write-failed
    title: A connection to a service broke
    category: clients
    severity: info
    program: edge-tunnel
    attempt: carry data
    texts:
      - 'ziti_write failed: service=%s, client=%s, ret=%s' # ziti-tunnel-sdk-c/lib/ziti-tunnel/tunnel_tcp.c
      - 'ziti_write(ziti_conn[%s]) failed: %s' # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_tunnel_cbs.c
    capture: [service, client]
    meaning: An open intercepted connection ended because its path through the network was lost; the program sees a reset.
    beside: 'Many at once: the edge router or the login was lost in the same second.'

  - id: tunneler-connection-limit
    title: The tunneler has no room for more connections
    category: clients
    severity: error
    program: edge-tunnel
    attempt: dial a service
    texts:
      - failed to allocate tcp pcb - TCP connection limit is %s # ziti-tunnel-sdk-c/lib/ziti-tunnel/tunnel_tcp.c
      - unable to allocate UDP pcb - UDP connection limit is %s # ziti-tunnel-sdk-c/lib/ziti-tunnel/tunnel_udp.c
    capture: [limit]
    meaning: The tunneler has as many intercepted connections as it can handle; new ones are dropped without an answer.
    causes:
      - cause: a program opens connections and does not close them
        check: ziti-edge-tunnel ip_dump
      - cause: really that many users behind one tunneler (512 each for TCP and UDP in the vendor's builds)
    steps:
      - do: See which service holds the connections.
        command: ziti-edge-tunnel ip_dump
        machine: 'on the tunneler''s machine (Linux: with sudo)'
        versions: '>=1.1.4'
      - do: Find the program that keeps them open, and close it.
        machine: on the tunneler's machine
        danger: Its open connections are lost.
      - do: If so many users are normal, spread them over more tunnelers, or use a router's tunneler.
    beside: The program sees a connect that times out; nothing else is written.

  - id: tunneler-buffers-exhausted
    title: The tunneler gets more data than it can pass on
    category: clients
    severity: warning
    program: edge-tunnel
    attempt: carry data
    texts:
      - pbuf_alloc failed. dropping packets until pbufs become available # ziti-tunnel-sdk-c/lib/ziti-tunnel/lwip/netif_shim.c, from 1.5.3
      - 'ziti_write stalled: dropping UDP packets until buffers are released service=%s, client=%s, ret=%s' # ziti-tunnel-sdk-c/lib/ziti-tunnel/ziti_tunnel.c, from 1.5.3
      - 'ziti_write stalled: dropping UDP packet service=%s, client=%s, ret=%s' # ziti-tunnel-sdk-c/lib/ziti-tunnel/tunnel_udp.c, until 1.5.2
      - sndqueuelen limit reached (%s > %s) # ziti-tunnel-sdk-c/lib/ziti-tunnel/tunnel_tcp.c
    capture: [service, client]
    normal: Short bursts; `pbufs are now available` or `ziti_write un-stalled` ends them.
    harmless:
      - {then: [client-buffers-free], within: 1m}
    meaning: The tunneler gets packets faster than it can send them on, and drops some.
    causes:
      - cause: 'the network to the edge router is slow: look for `write delay`'
      - cause: a UDP program sends more than the network can carry
      - cause: >-
          `sndqueuelen limit reached`: here it is the other direction: a program on this machine reads more slowly than
          data arrives; its connection may be closed
        check: ziti-edge-tunnel ip_dump
    steps:
      - do: 'Look for `write delay` in the same log: it means that the network to the edge router is slow.'
        command: journalctl -u ziti-edge-tunnel -o cat | grep 'write delay'
        machine: on the tunneler's machine (Linux package)
      - do: Reduce the traffic, or the load of the machine. TCP recovers by itself; lost UDP packets stay lost.

  - id: host-connection-trouble
    title: A connection to a hosted service broke at the host
    category: clients
    severity: warning
    program: edge-tunnel
    attempt: connect to the server behind a service
    texts:
      - 'closing server fd[%s]: failed to accept client [%s/%s]' # ziti-sdk-c/library/zitilib.c
      - 'failed to bridge ziti connection: %s' # ziti-sdk-c/library/conn_bridge.c
      - ziti_accept failed! # ziti-sdk-c/library/zitilib.c
      - ziti_accept() failed unexpectedly # ziti-sdk-c/library/zitilib.c
      - error reading from server %s hosted_server[%s] uv_err[%s] # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_hosting.c, older releases
      - error reading from server [%s](%s) # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_hosting.c, older releases
      - error receiving data from hosted service %s # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_hosting.c, older releases
      - failed to bridge client[%s] with hosted_service[%s] # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_hosting.c, older releases
      - 'failed to bridge client[%s] with hosted_service[%s] fd[%s]: %s' # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_hosting.c
      - 'failed to bridge client[%s] with hosted_service[%s] laddr[%s:%s] fd[%s]: %s' # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_hosting.c
      - hosted_service[%s] client[%s] failed to create io context # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_hosting.c
      - hosted_service[%s] client[%s] unsupported protocol %s when binding source address # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_hosting.c
      - 'hosted_service[%s] client[%s]: failed to parse app_data_json ''%s''' # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_hosting.c
      - 'hosted_service[%s] client[%s]: uv_udp_recv_start failed: %s' # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_hosting.c, older releases
      - 'hosted_service[%s], client[%s]: failed to parse app_data_json ''%s''' # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_hosting.c, older releases
      - 'hosted_service[%s], client[%s]: failed to set TCP keepalive' # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_hosting.c
      - 'hosted_service[%s], client[%s]: failed to set TCP nodelay' # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_hosting.c
      - 'incoming connection to service[%s] failed: %s' # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_hosting.c, older releases
      - 'uv_tcp_getsockname failed: %s (%s)' # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_hosting.c
      - 'uv_tcp_open failed: %s (e=%s)' # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_hosting.c
      - 'uv_udp_getsockname failed: %s (%s)' # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_hosting.c
      - 'uv_udp_send failed: %s' # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_hosting.c, older releases
      - 'uv_write failed: %s' # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_hosting.c, older releases
      - 'ziti write error: %s(%s), stop reading peer' # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_hosting.c, older releases
      - ziti_accept failed # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_hosting.c
      - 'ziti_accept failed: %s' # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_hosting.c
      - 'ziti_write failed: %s' # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_hosting.c, older releases
      - 'ziti_write to %s failed: %s' # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_hosting.c, older releases
    normal: Single lines, when the client or the server closes the connection at that moment.
    harmless:
      - {lasts: 5m}
      - {times: 10, in: 1h}
    meaning: >-
      This machine hosts a service. A connection that came in for it could not be connected to the server behind it, or
      broke while data was sent. The service itself is still hosted.
    causes:
      - cause: the caller or the server closed the connection at that moment
        check: single lines, and the next connections work
      - cause: the server closes connections at once, or is overloaded
        check: the server's own log at that time
      - cause: this machine has no sockets or memory left
        check: ulimit -n; free -m
    steps:
      - do: Try the server by hand from this machine.
        command: nc -vz {.host} {.port}
        machine: the host of the service
      - do: If that works and the lines go on, read the server's log of that moment.

  - id: client-address-without-service
    title: No service of this identity has the address
    category: clients
    severity: error
    program: sdk-c
    attempt: dial a service
    texts:
      - no service for target address[%s:%s] # ziti-sdk-c/library/zitilib/zl_connect.c
      - no service for target address[%s:%s:%s] # ziti-sdk-c/library/zitilib.c
      - 'no service for target address[%s:%s:%s]: %s' # ziti-sdk-c/library/zitilib/zl_connect.c
    meaning: >-
      A program asked for an address, and no service that its identity may use is intercepted at this protocol, name and
      port.
    causes:
      - cause: no Dial policy joins the identity and the service
        check: ziti edge policy-advisor identities IDENTITY SERVICE -q
      - cause: the service has no intercept.v1 config, or another address, port or protocol in it
        check: ziti edge list service configs SERVICE -j
    steps:
      - do: 'See whether this identity may use the service (`Dial: Y`).'
        command: ziti edge policy-advisor identities {.identity} {.service} -q
        machine: any machine where you are logged in
      - do: Compare the address in the line with the service's intercept config.
        command: ziti edge list service configs {.service} -j
        machine: any machine where you are logged in
