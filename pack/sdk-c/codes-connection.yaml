version: 1

signatures:
  - id: sdk-code-controller-unavailable
    title: The controller does not answer
    category: clients
    severity: warning
    vague: true
    program: sdk-c
    texts:
      - ziti controller is not available # ziti-sdk-c/library/errors.c, from 0.33.0
      - Ziti Controller is not available # ziti-sdk-c/includes/ziti/error_defs.h, until 0.32.8
    normal: For a minute after a start or after sleep.
    harmless:
      - {then: [client-reached-controller], within: 10m}
      - {lasts: 2m}
    meaning: 'ZITI_CONTROLLER_UNAVAILABLE: The controller gave no answer, or no useful one. Its number is -16.'
    causes:
      - cause: no network, controller down, wrong address, TLS failure; the line before says which
      - cause: it answered with an error, as when it is overloaded or has no leader; the line before names it
    steps:
      - do: See whether the controller can be reached from here.
        command: curl -k https://{.host}:{.port}/edge/client/v1/version
        machine: on the client
      - do: 'If not, read the line just before it: it says whether the name, the network or the certificate is the problem.'
        command: journalctl -u ziti-edge-tunnel -o cat -n 50
        machine: on the client (Linux package)

  - id: sdk-code-gateway-unavailable
    title: No edge router for this service
    category: clients
    severity: error
    vague: true
    program: sdk-c
    texts:
      - ziti edge router is not available # ziti-sdk-c/library/errors.c, from 0.33.0
      - Ziti Edge Router is not available # ziti-sdk-c/includes/ziti/error_defs.h, until 0.32.8
    harmless:
      - {then: [client-reached-router], within: 5m}
    meaning: >-
      ZITI_GATEWAY_UNAVAILABLE: No edge router may or can carry this service for this identity (NO_EDGE_ROUTERS_AVAILABLE).
      Its number is -17.
    causes:
      - cause: no online router is allowed by both policies
        check: ziti edge policy-advisor identities IDENTITY SERVICE -q
      - cause: 'in lines of `ch[N]`: that router did not answer the hello, or is no longer on the client''s list'
        check: ziti edge list edge-routers
    steps:
      - do: See which routers this identity may use for the service, and whether one of them is online.
        command: ziti edge policy-advisor identities {.identity} {.service} -q
        machine: wherever you are logged in as an administrator
      - do: Start a router that both policies allow.
        command: sudo systemctl start ziti-router
        machine: on the router's host
        danger: First ask whether somebody stopped it on purpose.
      - do: If none is allowed, add a router to the edge router policy of the identity or of the service.
        command: ziti edge list edge-router-policies; ziti edge list service-edge-router-policies
        machine: wherever you are logged in as an administrator
        danger: A wider policy lets more clients use that router.

  - id: sdk-code-service-unavailable
    title: The identity may not use the service
    category: clients
    severity: error
    vague: true
    program: sdk-c
    texts:
      - service not available # ziti-sdk-c/library/errors.c, from 0.33.0
      - Service not available # ziti-sdk-c/includes/ziti/error_defs.h, until 0.32.8
    meaning: >-
      ZITI_SERVICE_UNAVAILABLE: The identity does not see the service, or has no permission for what it tried. Its number
      is -18.
    causes:
      - cause: no Dial (or, for a host, no Bind) policy, or the service was deleted or renamed
        check: ziti edge policy-advisor identities IDENTITY SERVICE -q
      - cause: '`failed to connect after N retries` before it: the login or the session was refused again and again'
    steps:
      - do: See whether the identity may dial or host the service.
        command: ziti edge policy-advisor identities {.identity} {.service} -q
        machine: wherever you are logged in as an administrator
      - do: See which roles the policies of the service name.
        command: ziti edge list service-policies
        machine: wherever you are logged in as an administrator
      - do: If the identity should have access, give it such a role, together with the roles that it has.
        command: ziti edge update identity {.identity} -a {.old-role},{.new-role}
        machine: wherever you are logged in as an administrator
        danger: >-
          The list replaces all roles of the identity: if you leave one out, the identity loses the access that it gave.
          `ziti edge list identities` shows the old ones. First see what else the new role allows.

  - id: sdk-code-eof
    title: The other side has sent everything
    category: clients
    severity: info
    vague: true
    program: sdk-c
    texts:
      - {text: end of data, file: ziti-sdk-c/library/errors.c} # from 0.33.0
      - Connection closed # ziti-sdk-c/includes/ziti/error_defs.h, until 0.32.8
    meaning: 'ZITI_EOF: The other side has sent everything: an ordinary end. Its number is -19.'

  - id: sdk-code-timeout
    title: Nobody answered in time
    category: clients
    severity: error
    vague: true
    program: sdk-c
    texts:
      - operation did not complete in time # ziti-sdk-c/library/errors.c, from 0.33.0
      - Operation did not complete in time # ziti-sdk-c/includes/ziti/error_defs.h, until 0.32.8
    normal: Once after the machine slept or changed its network, if the next attempt works.
    harmless:
      - {lasts: 5m}
    meaning: 'ZITI_TIMEOUT: Nobody answered within the time allowed. Its number is -20.'
    causes:
      - cause: no edge router was connected
      - cause: the host or the server behind it is slow
    steps:
      - do: 'Read the line just before it: it says whether a router was missing or the other side did not answer.'
        command: journalctl -u ziti-edge-tunnel -o cat -n 50
        machine: on the client (Linux package)
      - do: If no router was connected, see whether one is online.
        command: ziti edge list edge-routers
        machine: wherever you are logged in as an administrator
      - do: If one was, see whether the host and the server behind it are overloaded.
        command: uptime
        machine: on the service's host

  - id: sdk-code-connabort
    title: The connection to the edge router broke
    category: clients
    severity: warning
    vague: true
    program: sdk-c
    texts:
      - connection to edge router terminated # ziti-sdk-c/library/errors.c, from 0.33.0
      - Connection to edge router terminated # ziti-sdk-c/includes/ziti/error_defs.h, until 0.32.8
    normal: After sleep and planned restarts.
    harmless:
      - {then: [client-reached-router], within: 10m}
      - {lasts: 2m}
    meaning: 'ZITI_CONNABORT: The connection to the edge router broke. Its number is -21.'
    causes:
      - cause: router restarted, network changed, or the TLS handshake failed
    steps:
      - do: 'Wait some seconds: if the client is connected again, nothing needs to be done.'
      - do: If it is not, see whether the router is online.
        command: ziti edge list edge-routers
        machine: wherever you are logged in as an administrator

  - id: sdk-code-invalid-state
    title: The identity was not logged in at that moment
    category: clients
    severity: error
    vague: true
    program: sdk-c
    texts:
      - {text: invalid state, file: ziti-sdk-c/library/errors.c}
    normal: During a start or the renewal of the login.
    harmless:
      - {then: [client-reached-controller], within: 5m}
      - {lasts: 2m}
    meaning: >-
      ZITI_INVALID_STATE: The identity was not logged in at that moment, or a connection was used after its end. Its number is
      -22.
    causes:
      - cause: the login was lost or is not done yet
      - cause: '`INVALID_CONTROLLER_RESPONSE` before it: something other than the controller answered, such as a proxy'
        check: curl -k https://HOST:PORT/edge/client/v1/version
      - cause: a defect in the application
    steps:
      - do: See whether the identity is logged in, or waits for a code or a browser login.
        command: ziti-edge-tunnel tunnel_status
        machine: 'on the client (Linux: with sudo)'
      - do: If it is not logged in, read the lines about the login just before it.
        command: journalctl -u ziti-edge-tunnel -o cat -n 50
        machine: on the client (Linux package)

  - id: sdk-code-crypto-fail
    title: Client and host cannot agree on encryption
    category: clients
    severity: error
    vague: true
    program: sdk-c
    texts:
      - {text: crypto failure, file: ziti-sdk-c/library/errors.c}
    meaning: 'ZITI_CRYPTO_FAIL: End-to-end encryption failed between client and host. Its number is -23.'
    causes:
      - cause: different modes, or one end sends no key
    steps:
      - do: 'Read the line just before it: it says whether the methods differ or the key is missing.'
        command: journalctl -u ziti-edge-tunnel -o cat -n 50
        machine: on the client (Linux package)
      - do: See whether the service requires encryption.
        command: ziti edge list services 'name="{.service}"'
        machine: wherever you are logged in as an administrator
      - do: Bring client and host to the same release and the same encryption mode.
        machine: on the client and the host
        danger: An update restarts the program and cuts its connections.

  - id: sdk-code-conn-closed
    title: The connection to the service was refused
    category: clients
    severity: error
    vague: true
    program: sdk-c
    texts:
      - connection is closed # ziti-sdk-c/library/errors.c
    normal: 'For connections that were already in use: an ordinary end.'
    harmless:
      - {lasts: 5m}
    meaning: 'ZITI_CONN_CLOSED: The dial was refused by the router or the hosting side. Its number is -24.'
    causes:
      - cause: the reason is in the line before, after `reason=`
    steps:
      - do: Read the line just before it, after `reason=`, and act on that reason.
        command: journalctl -u ziti-edge-tunnel -o cat -n 50
        machine: on the client (Linux package)

  - id: sdk-code-alloc-failed
    title: The client is out of memory
    category: clients
    severity: error
    vague: true
    program: sdk-c
    texts:
      - memory allocation failed # ziti-sdk-c/library/errors.c, from 1.3.2
    meaning: >-
      ZITI_ALLOC_FAILED: The program got no memory for a connection or a message; that connection is closed. Its number is
      -38.
    causes:
      - cause: the machine or container is out of memory
        check: free -m
    steps:
      - do: See how much memory is free, and which program uses it.
        command: free -m; ps aux --sort=-rss | head
        machine: on the client
      - do: Give the machine or container more memory, or end programs that use it and are not needed.
        machine: on the client

  - id: sdk-code-not-supported
    title: The edge router does not accept reports about the device
    category: clients
    severity: info
    vague: true
    program: sdk-c
    texts:
      - Operation is not supported # ziti-sdk-c/library/errors.c, from 1.18.1
    meaning: >-
      ZITI_NOT_SUPPORTED: The edge router is too old to accept posture data. The client sends it to the controller
      instead. Its number is -43.

  - id: sdk-code-wtf
    title: The controller refused, and the client hides why
    category: clients
    severity: warning
    vague: true
    program: sdk-c
    texts:
      - 'WTF: programming error' # ziti-sdk-c/library/errors.c
    harmless:
      - {lasts: 1m}
    meaning: >-
      ZITI_WTF: The controller answered with a code that the SDK does not know: usually an ordinary refusal, not a defect.
      Its number is -111.
    causes:
      - cause: >-
          `unmapped error code: CODE` before it: go by that code, for instance ENROLLMENT_EXPIRED: the enrolment token is too
          old
      - cause: 'without such a line: a defect in the program'
    steps:
      - do: Read the line `unmapped error code` just before it, and act on that code.
        command: journalctl -u ziti-edge-tunnel -o cat -n 50
        machine: on the client (Linux package)
