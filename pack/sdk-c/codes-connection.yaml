# C SDK error codes for connections.
# errors.c logs nothing, so a text with that `file` matches only when it is pasted alone. Such a text is too short to
# be recognized within a message.
version: 1

signatures:
  - id: sdk-code-controller-unavailable
    title: Controller is unavailable (ZITI_CONTROLLER_UNAVAILABLE)
    category: clients
    severity: warning
    symptom: true
    program: sdk-c
    texts:
      - ziti controller is not available # ziti-sdk-c/library/errors.c, from 0.33.0
      - Ziti Controller is not available # ziti-sdk-c/includes/ziti/error_defs.h, until 0.32.8
    harmless-note: This is expected for a minute after startup or sleep.
    retried: {limit: 10m, success: [client-reached-controller]}
    meaning: The client did not get a usable response from the controller (error -16).
    resolved-meaning: >-
      The client got no usable response from the controller, so it could not authenticate or update its services.
    causes:
      - cause: The network or controller is down, the address is wrong or the TLS handshake failed.
      - cause: The controller returned an error because it is overloaded or has no leader.
    steps:
      - check: Check that the controller is reachable at the `ztAPI` address in the identity file.
        command: '@curl -k -m 10 https://{.host}:{.port}/edge/client/v1/version'
        expect: the controller's version. Otherwise, start the controller or restore the path to it.
        run-on: the client
      - investigate: Read the preceding log line for the underlying DNS, network, TLS or API error.
        command: '@log-last ziti-edge-tunnel 50'
        run-on: the client (Linux package)

  - id: sdk-code-gateway-unavailable
    title: No edge router is available (ZITI_GATEWAY_UNAVAILABLE)
    category: clients
    severity: error
    symptom: true
    program: sdk-c
    texts:
      - ziti edge router is not available # ziti-sdk-c/library/errors.c, from 0.33.0
      - Ziti Edge Router is not available # ziti-sdk-c/includes/ziti/error_defs.h, until 0.32.8
    retried: {success: [client-reached-router], once: true}
    meaning: The identity had no usable edge router for the service, or lost the one that it was using (error -17).
    causes:
      - cause: No router is allowed by both an edge router policy and a service edge router policy.
        check: run `ziti edge policy-advisor identities <identity> <service> -q`.
      - cause: Every router that the policies allow is offline.
        check: review the Online column of `ziti edge list edge-routers`.
        if: {state: router-offline}
      - cause: >-
          If the line starts with `ch[N]`, that router did not answer the hello message or was removed from the
          client's list.
        check: run `ziti edge list edge-routers`.
    steps:
      - check: Check whether the identity and the service have an online router in common.
        command: ziti edge policy-advisor identities {.identity} {.service} -q
        expect: 'a router count after each name, and `Common Routers: (online/total)`. A 0 shows what is missing.'
        for: no-router-policy or router-offline
      - case: the identity has no routers
        repair: Create an edge router policy. To cover a group, use its `#attribute` instead of a name.
        command: |-
          ziti edge create edge-router-policy {.identity}-routers \
            --identity-roles @{.identity} --edge-router-roles @{.router|the name of an edge router}
        warning: every identity that the policy matches gains access to that router.
        risky: true
      - case: the service has none of the identity's routers
        repair: Create a service edge router policy.
        command: |-
          ziti edge create service-edge-router-policy {.service}-routers \
            --service-roles @{.service} --edge-router-roles @{.router|the name of an edge router}
        risky: true
      - case: an allowed router is down and was not stopped on purpose
        repair: Start it.
        command: '@start ziti-router'
        run-on: the router's host
        for: [router-offline, stopped]
      - confirm: Confirm that the policies allow the connection.
        command: ziti edge policy-advisor identities {.identity} {.service} -q
        expect: OKAY. Otherwise, add what it still reports as missing.

  - id: sdk-code-service-unavailable
    title: Service is not available to the identity
    category: clients
    severity: error
    symptom: true
    program: sdk-c
    texts:
      - service not available # ziti-sdk-c/library/errors.c, from 0.33.0
      - Service not available # ziti-sdk-c/includes/ziti/error_defs.h, until 0.32.8
    meaning: >-
      The identity cannot see the service or lacks permission to dial or bind it (ZITI_SERVICE_UNAVAILABLE, error
      -18).
    causes:
      - cause: The identity has no Dial or Bind policy, or the service was deleted or renamed.
        check: run `ziti edge policy-advisor identities <identity> <service> -q`.
      - cause: >-
          The client's session was rejected repeatedly, as shown by a preceding `failed to connect after N retries`.
    steps:
      - check: Check the identity's Dial and Bind permissions for the service.
        command: ziti edge policy-advisor identities {.identity} {.service} -q
        expect: 'OKAY, with `Dial: Y` for a client or `Bind: Y` for a host. An ERROR row says what is missing.'
      - repair: >-
          If the identity should have access but has none, create a policy. For a host, use `Bind` instead of `Dial`.
        command: '@create-service-policy {.identity}-{.service}-dial Dial @{.identity} @{.service}'
        warning: this grants access immediately, so confirm first that the identity is meant to have it.
        risky: true
      - confirm: Confirm the fix by connecting to the service again from the client.

  - id: sdk-code-eof
    title: Peer closed the connection (ZITI_EOF)
    category: clients
    severity: info
    symptom: true
    program: sdk-c
    texts:
      - {text: end of data, file: ziti-sdk-c/library/errors.c} # from 0.33.0
      - Connection closed # ziti-sdk-c/includes/ziti/error_defs.h, until 0.32.8
    meaning: The peer finished sending data and closed the connection normally (error -19).

  - id: sdk-code-timeout
    title: Client operation timed out (ZITI_TIMEOUT)
    category: clients
    severity: error
    symptom: true
    program: sdk-c
    texts:
      - operation did not complete in time # ziti-sdk-c/library/errors.c, from 0.33.0
      - Operation did not complete in time # ziti-sdk-c/includes/ziti/error_defs.h, until 0.32.8
    harmless-note: One timeout after sleep or a network change is harmless if the next attempt succeeds.
    retried: {}
    meaning: The client received no response before its deadline (error -20).
    resolved-meaning: The client received no response before its deadline (error -20).
    causes:
      - cause: The client was not connected to any edge router.
      - cause: The hosting application or its backend server is slow.
    steps:
      - investigate: Read the preceding log line to find out what timed out.
        command: '@log-last ziti-edge-tunnel 50'
        run-on: the client (Linux package)
      - check: If the client had no edge router, check that one is online.
        command: ziti edge list edge-routers
        expect: ONLINE true. Otherwise, start a router.
      - check: If a router was connected, check the load on the hosting application and its backend server.
        command: '@show-load'
        expect: a load average below the number of CPU cores. A higher one means that the host is overloaded.
        run-on: the hosting tunneler's host

  - id: sdk-code-connabort
    title: Client lost its edge router connection (ZITI_CONNABORT)
    category: clients
    severity: warning
    symptom: true
    program: sdk-c
    texts:
      - connection to edge router terminated # ziti-sdk-c/library/errors.c, from 0.33.0
      - Connection to edge router terminated # ziti-sdk-c/includes/ziti/error_defs.h, until 0.32.8
    harmless-note: This is expected after sleep or a planned restart.
    retried: {limit: 10m, success: [client-reached-router, client-edge-router-given-up]}
    meaning: The connection to the edge router closed unexpectedly (error -21).
    resolved-meaning: >-
      The connection to the edge router closed unexpectedly, which dropped the service connections that used it.
    causes:
      - cause: The router restarted, the network changed or the TLS handshake failed.
    steps:
      - repair: Wait a few seconds for the client to reconnect.
        for: just-began
      - check: If the client does not reconnect, check that the router is online.
        command: ziti edge list edge-routers 'true limit none'
        expect: ONLINE true. Otherwise, start the router.
      - investigate: If the router was running, analyze its log for the reason.
        command: '@log-recent ziti-router 1h | zlog'
        run-on: that router's host

  - id: sdk-code-invalid-state
    title: Client is in an invalid state (ZITI_INVALID_STATE)
    category: clients
    severity: error
    symptom: true
    program: sdk-c
    texts:
      - {text: invalid state, file: ziti-sdk-c/library/errors.c}
    harmless-note: This is expected during startup or re-authentication.
    retried: {success: [client-reached-controller]}
    meaning: The identity was not authenticated at the time, or the application used a closed connection (error -22).
    causes:
      - cause: The API session was lost, or authentication has not finished.
      - cause: >-
          A proxy or another server answered for the controller, as shown by a preceding
          `INVALID_CONTROLLER_RESPONSE`.
        check: run `curl -k https://<host>:<port>/edge/client/v1/version`.
      - cause: The application has a bug.
    steps:
      - check: Check whether the identity is authenticated or is waiting for MFA or a browser login.
        command: '@tunneler tunnel_status'
        expect: '`MfaNeeded` or `NeedsExtAuth` true if it is waiting.'
        run-on: the client (with sudo on Linux)
      - check: If it is not authenticated, read the preceding authentication messages.
        command: '@log-last ziti-edge-tunnel 50'
        run-on: the client (Linux package)

  - id: sdk-code-crypto-fail
    title: End-to-end encryption failed (ZITI_CRYPTO_FAIL)
    category: clients
    severity: error
    symptom: true
    program: sdk-c
    texts:
      - {text: crypto failure, file: ziti-sdk-c/library/errors.c}
    meaning: >-
      An encrypted connection could not be established, or its data could not be encrypted or decrypted (error -23).
    causes:
      - cause: The client and the hosting application use different encryption modes, or one of them sent no key.
    steps:
      - investigate: Read the preceding log line to tell a method mismatch from a missing key.
        command: '@log-last ziti-edge-tunnel 50'
        run-on: the client (Linux package)
      - repair: >-
          Install the same version and use the same encryption mode. After a missing key, restart both so that they
          reload the service's encryption setting.
        run-on: the client and the hosting tunneler
        warning: restarting drops all connections through the tunneler.
      - confirm: Confirm the fix by connecting to the service again from the client.

  - id: sdk-code-conn-closed
    title: Connection to the service was closed (ZITI_CONN_CLOSED)
    category: clients
    severity: error
    symptom: true
    program: sdk-c
    texts:
      - connection is closed # ziti-sdk-c/library/errors.c
    harmless-note: For an established connection, this is a normal close.
    retried: {}
    meaning: The dial was rejected or interrupted, or the connection had already closed (error -24).
    causes:
      - cause: The dial failed for the reason given after `reason=` in the preceding line.
      - cause: The edge router connection dropped during the dial, as shown by a preceding `failed to connect [`.
    steps:
      - investigate: Analyze the tunneler's full log, in which a preceding `failed to connect` line has the reason.
        command: '@log-recent ziti-edge-tunnel 1h | zlog'
        run-on: the client

  - id: sdk-code-alloc-failed
    title: Client is out of memory (ZITI_ALLOC_FAILED)
    category: clients
    severity: error
    symptom: true
    program: sdk-c
    texts:
      - memory allocation failed # ziti-sdk-c/library/errors.c, from 1.3.2
    meaning: A memory allocation failed, and the affected connection was closed (error -38).
    causes:
      - cause: The host or container has run out of memory.
        check: run `free -m`.
    steps:
      - check: Check free memory and the largest processes.
        command: free -m; ps aux --sort=-rss | head
        expect: the free memory under `available`, and the largest processes first.
        run-on: the client
      - repair: Add memory to the host or container, or stop unneeded processes.
        run-on: the client
        warning: do not stop another process until you know what depends on it.

  - id: sdk-code-not-supported
    same-as: router-without-posture-updates
    severity: info
    title: Edge router does not support posture data (ZITI_NOT_SUPPORTED)
    symptom: true
    program: sdk-c
    texts:
      - Operation is not supported # ziti-sdk-c/library/errors.c, from 1.18.1
    meaning: The router is too old to accept posture data, so the client sends it to the controller instead (error -43).

  - id: sdk-code-wtf
    title: Client received an unmapped controller error (ZITI_WTF)
    category: clients
    severity: warning
    symptom: true
    program: sdk-c
    texts:
      - 'WTF: programming error' # ziti-sdk-c/library/errors.c
    retried: {}
    meaning: >-
      The SDK reports any error code that it does not recognize as `WTF: programming error` (error -111). This is
      usually an ordinary rejection rather than a bug.
    causes:
      - cause: >-
          The controller rejected the request with the code in the preceding `unmapped error code` message, such as
          ENROLLMENT_EXPIRED.
      - cause: If no such message precedes it, the client has a bug.
    steps:
      - investigate: >-
          Analyze the tunneler's full log, in which a preceding `unmapped error code` line has the real error.
        command: '@log-recent ziti-edge-tunnel 1h | zlog'
        run-on: the client
