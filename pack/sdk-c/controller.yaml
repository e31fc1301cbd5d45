version: 1

signatures:
  - id: client-controller-tls-failed
    title: No TLS connection between client and controller
    category: clients
    severity: warning
    vague: true
    program: sdk-c
    attempt: call the controller's API
    texts: # tlsuv gives this error for a TLS handshake that fails, and for nothing else in a connection that begins
      - 'request[%s] failed: %s(software caused connection abort)' # ziti-sdk-c/library/ziti_ctrl.c, from 1.9.6
      - 'request failed: %s(software caused connection abort)' # ziti-sdk-c/library/ziti_ctrl.c, from 0.28.10, until 1.9.5
      - CONTROLLER_UNAVAILABLE(software caused connection abort) # ziti-sdk-c/library/ziti_ctrl.c
      - 'CONTROLLER_UNAVAILABLE[%s] software caused connection abort' # ziti-sdk-c/library/ziti.c
      - 'failed to get controller version: %s/software caused connection abort' # ziti-sdk-c/library/ziti.c, from 1.1.0
    capture: [controller, path]
    normal: For a minute or two after a start, a resume from sleep or a change of network.
    harmless:
      - {works: 10m}
      - {lasts: 5m}
    meaning: >-
      Something answers at the controller's address, but the TLS handshake with it failed: usually this machine does not
      trust the certificate. Until that is fixed the client cannot log in or enrol.
    causes:
      - cause: >-
          the controller's certificate is not trusted here: with an enrolment by address (URL) the machine's own list of CAs
          decides
        check: openssl s_client -connect HOST:PORT -showcerts </dev/null
      - cause: the certificate has expired, or this machine's clock is wrong
        check: date -u
      - cause: a proxy, a load balancer or virus protection answers with its own certificate, or closes the connection
        check: the issuer in what openssl prints
    steps:
      - do: 'Read the line of `tlsuv` just before, if there is one: it names the reason.'
      - do: See which certificate comes from the controller's address, who issued it, and until when it is valid.
        command: openssl s_client -connect {.host}:{.port} -showcerts </dev/null
        machine: on the client
      - do: >-
          For an enrolment by address, put the network's CA into the machine's list of trusted CAs, or enrol with a token
          (a .jwt file), which brings the CA along.
        machine: on the client
        danger: Only a CA that you got from the administrator of the network. This machine trusts everything that it signs.
      - do: If the certificate has expired, renew it on the controller.
    beside: The controller's log has a TLS handshake error of the same second, such as `remote error` with `unknown certificate`.

  - id: client-controller-unreachable
    title: The client gets no answer from the controller
    category: clients
    severity: warning
    program: sdk-c
    attempt: call the controller's API
    texts:
      - 'request[%s] failed: %s(%s)' # ziti-sdk-c/library/ziti_ctrl.c, from 1.9.6
      - 'request failed: %s(%s)' # ziti-sdk-c/library/ziti_ctrl.c, from 0.28.10, until 1.9.5
      - 'failed to get controller version: %s/%s' # ziti-sdk-c/library/ziti.c, from 1.1.0
      - failed to get controller version from %s %s(%s) # ziti-sdk-c/library/ziti.c, until 1.0.12
      - Ziti controller init failed # ziti-sdk-c/library/ziti.c, older releases
      - empty endpoints map # ziti-sdk-c/library/ziti_ctrl.c
      - empty new controller list # ziti-sdk-c/library/ziti_ctrl.c
      - 'failed to get list of HA controllers: %s' # ziti-sdk-c/library/ziti_ctrl.c
      - failed to list HA controllers %s/%s # ziti-sdk-c/library/ziti.c
    capture: [controller, path]
    normal: For a minute or two after a start, a resume from sleep or a change of network.
    harmless:
      - {works: 10m}
      - {then: [client-reached-router], within: 1m} # the network is back
      - {lasts: 5m}
    meaning: >-
      A call to the controller got no answer. At a start nothing works until it does; later, open connections go on, but new
      services, sessions and logins wait.
    causes:
      - cause: >-
          `software caused connection abort` (-103, on Windows -4079): the TLS handshake failed; the line of `tlsuv` just
          before says why: certificate expired, unknown authority, wrong name
      - cause: '`unknown node or service` (-3008): the controller''s name does not resolve'
      - cause: '`connection refused`, `connection timed out`: controller down, wrong port or a firewall'
      - cause: '`Unknown system error -10013` (Windows): a local firewall or another VPN client forbids the socket'
    steps:
      - do: Try the controller's address from that machine.
        command: curl -k https://{.host}:{.port}/edge/client/v1/version
        machine: on the client
      - do: 'If there is a line of `tlsuv` just before, act on that one: it has the reason.'
      - do: Otherwise check the name, the port, firewalls and proxies.
        command: nc -vz {.host} {.port}
        machine: on the client
      - do: See whether the controller runs.
        command: systemctl status ziti-controller
        machine: on the controller
    beside: The controller's log has nothing, or a TLS handshake error of the same second.

  - id: client-no-controller-online
    title: No controller answers the client
    category: clients
    severity: error
    program: sdk-c
    attempt: call the controller's API
    texts:
      - no controllers are online # ziti-sdk-c/library/ziti_ctrl.c, from 1.1.0
      - no valid controllers found # ziti-sdk-c/library/ziti.c, from 1.1.0
      - no ziti controller endpoints # ziti-sdk-c/library/ziti_ctrl.c, from 1.1.0
    capture: [controller]
    normal: 'If calls succeed again within a minute or two: with a single controller this line follows each failed call.'
    harmless:
      - {works: 10m}
      - {lasts: 5m}
    meaning: None of the controllers that the client knows answers, so it can neither log in nor renew anything.
    causes:
      - cause: 'the client''s own network is down: every identity of the machine complains'
        check: curl -k https://HOST:PORT/edge/client/v1/version
      - cause: the controllers are down, or the one it knows has moved
      - cause: '`no ziti controller endpoints`: the identity file names no controller'
    steps:
      - do: See whether a controller can be reached from that machine.
        command: curl -k https://{.host}:{.port}/edge/client/v1/version
        machine: on the client
      - do: Repair the network, or start the controller. The client goes on trying by itself.
        command: sudo systemctl start ziti-controller
        machine: on the controller
      - do: If the controller has moved, let its old name lead to the new address.
      - do: Only if that is impossible, stop the tunneler.
        command: sudo systemctl stop ziti-edge-tunnel
        machine: on the client (Linux package)
        danger: All connections through this tunneler are cut, those of its other identities too.
      - do: Copy the identity file, correct host and port in its `ztAPI` and `ztAPIs`, and start the tunneler again.
        command: sudo cp -pn {.file|the full path of the identity file} {.file|the full path of the identity file}.old
        machine: on the client (Linux package)
        danger: 'Keep the copy: the file holds the only private key.'

  - id: client-tls-handshake-failed
    title: No TLS connection to a controller or router
    category: clients
    severity: warning
    program: sdk-c
    attempt: open a TLS connection
    texts:
      - 'TLS handshake failed: %s' # tlsuv/src/tlsuv.c, from 0.27.0
      - 'handshake failed on TLS stream[%s]: %s' # tlsuv/src/http.c, from 0.40.10
      - 'handshake failed status[%s]: %s' # tlsuv/src/http.c, from 0.23.4
      - TLS(%s) handshake error %s # tlsuv/src/tls_link.c
      - 'certificate verify failed: %s' # tlsuv/src/mbedtls/engine.c
      - 'openssl: handshake was terminated: %s' # tlsuv/src/openssl/engine.c, from 0.23.4
      - failed to find any of the system CA bundles # tlsuv/src/mbedtls/engine.c
      - 'failed to load CA from file or memory: %s' # tlsuv/src/mbedtls/engine.c
      - 'failed to start TLS on socket: %s' # tlsuv/src/http.c
      - 'tls connection error: %s' # tlsuv/src/tlsuv.c
      - verify failed for certificate[%s] # tlsuv/src/openssl/engine.c
      - 'TLS handshake error %s' # tlsuv/src/tls_link.c, until 0.9
      - 'TLS write error: %s' # tlsuv/src/tls_link.c
      - 'aborting after TLS engine error: %s' # tlsuv/src/tls_link.c
      - 'openssl: write error: %s' # tlsuv/src/openssl/engine.c
      - 'openssl: write[%s] error: %s' # tlsuv/src/openssl/engine.c
      - 'openssl read: %s' # tlsuv/src/openssl/engine.c
    capture: [host]
    harmless:
      - {works: 10m}
      - {lasts: 2m}
    meaning: >-
      No TLS connection to a controller or an edge router could be made. This line has the real reason; the lines after it
      say only that a connection was aborted.
    causes:
      - cause: >-
          `certificate verify failed`, all clients say it: the server's certificate has expired, or comes from a CA that
          clients do not know
        check: openssl s_client -connect HOST:PORT -showcerts
      - cause: 'only clients behind one network say it: a proxy or virus scanner there replaces certificates'
        check: openssl s_client -connect HOST:PORT -showcerts
      - cause: 'only clients that were off for long say it: the network''s CA was replaced meanwhile'
    steps:
      - do: See who issued the server's certificate and until when it is valid.
        command: openssl s_client -connect {.host}:{.port} </dev/null 2>/dev/null | openssl x509 -noout -subject -issuer -dates
        machine: on the client
      - do: If it has expired or the network did not issue it, correct the server's certificate.
        machine: on the controller or router that the line names
      - do: If it comes from a proxy or a virus scanner, exempt the address from inspection.
      - do: Do not enrol clients again for this. That helps only clients that were off while the network's CA was replaced.
    beside: The other end writes its own handshake error in the same second.

  - id: client-controller-error-answer
    title: The controller refused a request
    category: clients
    severity: info
    program: sdk-c
    attempt: call the controller's API
    texts:
      - API request[%s] failed code[%s] message[%s] # ziti-sdk-c/library/ziti_ctrl.c, from 1.3.3
    capture: [controller, path, code]
    meaning: The controller refused a call; path and code say which and why. The next line says what it meant for the client.

  - id: client-unknown-error-code
    title: The controller refused with an error code that the client does not know
    category: clients
    severity: warning
    vague: true
    program: sdk-c
    attempt: call the controller's API
    texts:
      - 'unmapped error code: %s' # ziti-sdk-c/library/ziti_ctrl.c
    capture: [code]
    harmless:
      - {lasts: 1m}
    meaning: >-
      The controller answered with a code that the SDK does not know. The lines after it call this `WTF: programming
      error`, which hides an ordinary refusal.
    causes:
      - cause: >-
          `COULD_NOT_PROCESS_CSR`, `MISSING_OR_INVALID_CSR`: the controller could not read or sign the request for a certificate; its
          signing certificate may have expired
      - cause: '`INVALID_ENROLLMENT_ALREADY_ENROLLED`: the enrolment token was used already'
      - cause: >-
          `ENROLLMENT_CA_NOT_VALID`, `ENROLLMENT_NO_VALID_CAS`: the CA behind the token was removed, or is not enabled for
          enrolment
      - cause: '`INVALID_ENROLL_METHOD`: token and command are for different kinds of enrolment'
      - cause: >-
          `INVALID_AUTH_METHOD`: this controller does not know the login method, usually because it is older than the
          client
      - cause: '`ENROLLMENT_EXISTS`: there is an enrolment token for this identity already'
      - cause: '`METHOD_NOT_ALLOWED`, `COULD_NOT_PARSE_BODY`: a proxy or another release is between client and controller'
      - cause: 'INVALID_FIELD when a service is dialled or hosted: the identity has no such permission any more'
        check: ziti edge policy-advisor identities IDENTITY SERVICE -q
      - cause: '`ENROLLMENT_EXPIRED`: the enrolment token is too old'
        check: ziti edge list enrollments
      - cause: '`RATE_LIMITED`, `SERVER_TOO_MANY_REQUESTS`, `TIMEOUT`: the controller is overloaded'
      - cause: '`CLUSTER_NO_LEADER`: the controllers have no leader'
        check: 'ziti agent cluster list # on a controller''s machine'
      - cause: 'UNHANDLED: an error inside the controller; its log has it'
    steps:
      - do: 'Look at the code in the line: the causes say what each one means.'
      - do: For INVALID_FIELD see what the identity may do with the service.
        command: ziti edge policy-advisor identities {.identity} {.service} -q
      - do: For ENROLLMENT_EXPIRED find the old token and delete it.
        command: ziti edge delete enrollment {.id|the ID of the enrolment}
        machine: where you are logged in
        danger: >-
          A deleted token is no longer valid. Delete only one of this identity that nobody is about to use. `ziti edge
          list enrollments` shows its ID.
      - do: Then make a new one. It is valid for 30 minutes.
        command: ziti edge create enrollment ott {.identity} -o new.jwt
        machine: where you are logged in
      - do: For CLUSTER_NO_LEADER see which controllers are missing.
        command: ziti agent cluster list
        machine: on one of the controllers
      - do: For the others read the controller's log.
        command: journalctl -u ziti-controller --since '10 minutes ago'
        machine: on the controller

  - id: client-strange-controller-answer
    title: Another server answers at the controller's address
    category: clients
    severity: warning
    program: sdk-c
    attempt: call the controller's API
    texts:
      - 'received unexpected content: %s' # ziti-sdk-c/library/ziti_ctrl.c, from 1.3.3
      - error parsing response data for req[%s] # ziti-sdk-c/library/ziti_ctrl.c, from 0.24.0
      - 'parsing error: %s' # ziti-sdk-c/library/ziti_ctrl.c, from 1.1.0
      - controller did not provide expected(v1) API version path # ziti-sdk-c/library/ziti_ctrl.c, from 0.23.0
      - 'failed to parse controller response for req[%s]' # ziti-sdk-c/library/ziti_ctrl.c, until 1.3
      - 'unexpected content-type: %s' # ziti-sdk-c/library/ziti_ctrl.c, until 1.3
      - 'failed to parse HTTP response' # tlsuv/src/http.c
      - 'failed to process[%s %s]: %s' # tlsuv/src/http_req.c
      - unexpected JSON token near '%s' # ziti-sdk-c/library/model_support.c, until 0.36
      - 'failed to parse incoming message: %s' # ziti-sdk-c/library/channel.c
    capture: [controller, path]
    harmless:
      - {works: 10m}
      - {lasts: 5m}
    meaning: The answer from the controller's address is not that of a controller.
    causes:
      - cause: a proxy, load balancer or captive portal answers instead
        check: curl -k https://HOST:PORT/edge/client/v1/version
      - cause: the address or port in the identity file belongs to another service
      - cause: the client is much older than the controller
    steps:
      - do: 'See what answers there: a controller sends its version.'
        command: curl -k https://{.host}:{.port}/edge/client/v1/version
        machine: on the client
      - do: Make the address lead to the controller, without a web proxy or login page in between.
      - do: 'If a controller does answer, update the client: it may be too old.'
        machine: on the client
        danger: An update restarts the tunneler and cuts its connections.

  - id: client-controller-address-changed
    title: The client now uses another controller address
    category: clients
    severity: info
    program: sdk-c
    attempt: call the controller's API
    texts:
      - controller supplied new address[%s] # ziti-sdk-c/library/ziti_ctrl.c, from 0.26.21
      - switching to endpoint[%s] # ziti-sdk-c/library/ziti_ctrl.c, from 1.1.0
      - attempting to switch endpoint # ziti-sdk-c/library/ziti_ctrl.c, from 1.1.0
    capture: [controller]
    meaning: >-
      The client now talks to another controller, or to the same one under the new address that it announced; the identity
      file is updated.
