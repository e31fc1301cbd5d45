# C SDK errors when calling the controller.
version: 1

signatures:
  - id: client-controller-tls-failed
    title: Client's TLS handshake with the controller failed
    category: clients
    severity: warning
    logged-by: dialer
    symptom: true
    program: sdk-c
    operation: call the controller's API
    texts: # while connecting, tlsuv returns this error only for a failed TLS handshake
      - 'request[%s] failed: %s(software caused connection abort)' # ziti-sdk-c/library/ziti_ctrl.c, from 1.9.6
      - 'request failed: %s(software caused connection abort)' # ziti-sdk-c/library/ziti_ctrl.c, from 0.28.10, until 1.9.5
      - CONTROLLER_UNAVAILABLE(software caused connection abort) # ziti-sdk-c/library/ziti_ctrl.c
      - 'CONTROLLER_UNAVAILABLE[%s] software caused connection abort' # ziti-sdk-c/library/ziti.c
      - 'failed to get controller version: %s/software caused connection abort' # ziti-sdk-c/library/ziti.c, from 1.1.0
      - 'request[%s] failed: -103(%s)' # ziti-sdk-c/library/ziti_ctrl.c, from 1.20.1, with the reason
      - 'request[%s] failed: -53(%s)' # the same code on macOS
      - 'request[%s] failed: -4079(%s)' # and on Windows
      - CONTROLLER_UNAVAILABLE(certificate verify failed) # ziti-sdk-c/library/ziti_ctrl.c, from 1.20.1
      - 'failed to get controller version: %s/certificate verify failed' # ziti-sdk-c/library/ziti.c, from 1.20.1
    capture:
      controller: controller
      path: path
      controller-name: {field: text, regex: 'ctrl\[https?://([^:/\]]+)'}
    harmless-note: This is expected for a minute or two after startup, sleep or a network change.
    retried: {limit: 5m}
    meaning: The connection was aborted during the TLS handshake, so the client cannot authenticate or enroll.
    resolved-meaning: >-
      The connection was aborted during the TLS handshake, so the client could not call the controller's API.
    causes:
      - cause: The client does not trust the controller's CA. Enrollment by URL relies on the system trust store.
        check: run `openssl s_client -connect <host>:<port> -showcerts </dev/null`.
        if: {state: tls-fails}
      - cause: The certificate has expired, or the client's clock is wrong.
        check: compare the certificate's dates with `date -u`.
        if: {state: tls-fails}
      - cause: A proxy, load balancer or antivirus product intercepts TLS or closes the connection.
        check: look at the issuer in the openssl output.
        if: {state: [tls-fails, proxied]}
      - cause: An established connection failed while the request was in progress.
        check: no TLS handshake error precedes the message.
    steps:
      - recipe: recipe-served-certificate
        with: {at: the client, may-enroll: 'yes', may-be-cut: 'yes', port: '{.port}'}
        for: tls-fails
    see-also: >-
      At the same time, the controller logs a TLS handshake error, such as `remote error` with `unknown certificate`.
    samples:
      match: ['(7)[       10.095]    WARN ziti-sdk:ziti_ctrl.c:186 ctrl_resp_cb() ctrl[https://c.test:1280] request[/version] failed: -103(wrong version number)']
      no-match: ['(7)[       10.095]    WARN ziti-sdk:ziti_ctrl.c:186 ctrl_resp_cb() ctrl[https://c.test:1280] request[/version] failed: -111(connection refused)']

  - id: client-controller-unreachable
    title: Client cannot reach the controller
    resolved-headline: '{subject|The client} could not reach the controller for {duration}: {error}'
    category: clients
    severity: warning
    logged-by: dialer
    program: sdk-c
    operation: call the controller's API
    texts:
      - 'request[%s] failed: %s(%s)' # ziti-sdk-c/library/ziti_ctrl.c, from 1.9.6
      - 'request failed: %s(%s)' # ziti-sdk-c/library/ziti_ctrl.c, from 0.28.10, until 1.9.5
      - 'failed to get controller version: %s/%s' # ziti-sdk-c/library/ziti.c, from 1.1.0
      - failed to get controller version from %s %s(%s) # ziti-sdk-c/library/ziti.c, until 1.0.12
      - 'auth provider is not available: %s' # ziti-sdk-c/library/ziti.c
      - 'ziti_ctx controller connections failed: ziti controller is not available' # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_tunnel_ctrl.c
      - ztx[%s] failed to connect to controller due to ziti controller is not available # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/ziti-edge-tunnel.c, from 0.17.17
    capture:
      controller: controller
      path: path
      controller-name: {field: text, regex: 'ctrl\[https?://([^:/\]]+)'}
    harmless-note: This is expected for a minute or two after startup, sleep or a network change.
    harmless:
      - {then: [client-reached-router], within: 1m} # the network is back
    retried: {limit: 5m}
    meaning: API requests get no response, so the client cannot authenticate, create sessions or update its services.
    resolved-meaning: >-
      API requests got no response, so the client could not authenticate, create sessions or update its services.
    causes:
      - cause: The TLS handshake failed.
        if: {text: [software caused connection abort], state: tls-fails}
      - id: name-unknown
        cause: The controller's hostname does not resolve.
        resolved-meaning: The controller's hostname did not resolve.
        if: {text: [unknown node or service], state: dns-fails}
      - cause: No connection to the API port could be opened.
        if: {text: [connection refused, connection timed out], state: connect-fails}
      - id: unknown-system-error
        cause: On Windows, a local firewall or another VPN client is blocking the socket.
        if: {text: [Unknown system error -10013], state: connect-fails}
      - {id: lookup-failed, if: {text: [unknown node or service, temporary failure]}}
    steps:
      - check: Check that the hostname is the controller's current one, and look it up.
        command: '@resolve {.name,.host,.controller.host}'
        expect: no address. If you get one, DNS has recovered.
        run-on: the client
        for: name-unknown
      - case: the name is misspelled or outdated
        repair: >-
          Put the current one in `ztAPI` and `ztAPIs` in the identity file, and restart the client. The controller's
          certificate must have that name.
        command: '@change-file'
        run-on: the client
        warning: keep a copy of the identity file, which has the private key.
        for: name-unknown
      - case: the name is right
        repair: Restore its DNS record, or fix the client's resolver.
        for: name-unknown
      - repair: Allow the tunneler through the Windows firewall, or quit the other VPN client.
        warning: stopping another VPN client drops its connections, possibly including your session to this host.
        for: unknown-system-error
        risky: true
      - check: Test the controller's API, at the `ztAPI` address in the identity file.
        command: '@curl -k -m 10 https://{.host,.controller.host}:{.port,.controller.port}/edge/client/v1/version'
        expect: the controller's version, as JSON.
        run-on: the client
        for: not lookup-failed
      - case: the controller is stopped
        repair: Start the controller.
        command: '@start ziti-controller'
        run-on: the controller's host
        for: [not lookup-failed, connect-fails, stopped]
      - case: the controller is running but the test fails
        repair: Open the client API's port in the firewalls, or correct its DNS record if it has moved.
        for: [not lookup-failed, connect-fails]
        risky: true
    see-also: The controller logs either nothing or a TLS handshake error at the same time.

  - id: client-controller-list-not-updated
    title: Client could not update its list of controllers
    category: clients
    severity: info
    program: sdk-c
    operation: call the controller's API
    texts:
      - empty new controller list # ziti-sdk-c/library/ziti_ctrl.c
      - {text: 'failed to get list of HA controllers: %s', generic: true} # ziti-sdk-c/library/ziti_ctrl.c
      - failed to list HA controllers %s/%s # ziti-sdk-c/library/ziti.c
    capture: [controller]
    meaning: >-
      The request failed, or no listed controller has a client API. The client keeps the controllers that it already
      knows.
    samples:
      match: ['(77)[      120.250]    WARN ziti-sdk:ziti_ctrl.c:319 internal_ctrl_list_cb() ctrl[https://ctrl1.example:1280] empty new controller list']

  - id: client-no-endpoint-to-switch-to
    title: Client has no controller endpoint to switch to
    category: clients
    severity: info
    program: sdk-c
    operation: call the controller's API
    texts:
      - empty endpoints map # ziti-sdk-c/library/ziti_ctrl.c
    capture: [controller]
    meaning: The client looked for another controller, but its list is empty, so it keeps the current address.
    samples:
      match:
        - '(7)[       12.000]    WARN ziti-sdk:ziti_ctrl.c:564 ziti_ctrl_next_ep() ctrl[https://ctrl1.example:1280] empty endpoints map'

  - id: client-no-controller-online
    title: Client has no controllers online
    resolved-headline: '{subject|The client} had no controllers online for {duration}'
    category: clients
    severity: error
    program: sdk-c
    operation: call the controller's API
    texts:
      - no controllers are online # ziti-sdk-c/library/ziti_ctrl.c, from 1.1.0
    capture: [controller]
    harmless-note: >-
      This is harmless if requests succeed within a minute or two. With a single controller, it can follow any failed
      request.
    retried: {limit: 5m}
    meaning: Requests to all known controllers failed, so the client cannot authenticate or refresh its sessions.
    resolved-meaning: >-
      Requests to all known controllers failed, so the client could not authenticate or refresh its sessions.
    causes:
      - cause: The client's network is down, in which case all of its identities are affected.
        check: run `curl -k https://<host>:<port>/edge/client/v1/version`.
      - cause: The controllers are down or have moved to a new address.
    steps:
      - check: Check that a controller is reachable, at the `ztAPI` address in the identity file.
        command: '@curl -k -m 10 https://{.host,.controller.host}:{.port,.controller.port}/edge/client/v1/version'
        expect: the controller's version, as JSON.
        run-on: the client
      - case: the controller is stopped
        repair: Start the controller; the client retries automatically.
        command: '@start ziti-controller'
        run-on: the controller's host
      - case: the controller has moved and you control its old DNS name
        repair: Point that name at the new address, and keep it in the SANs.
      - case: it has moved and the old name is lost
        repair: >-
          Stop the tunneler, and back up the identity file. Update `ztAPI` and `ztAPIs` in it, and start the tunneler.
        command: '@change-file'
        run-on: the client
        warning: >-
          stopping the tunneler drops its connections. Keep the backup; the file holds the only copy of the private
          key.
      - case: otherwise
        repair: Restore the client's DNS or its network path to the controller.

  - id: client-controller-address-invalid
    title: Identity file has no valid controller URL
    layer: process
    category: clients
    severity: error
    program: sdk-c
    operation: load an identity
    texts:
      - no valid controllers found # ziti-sdk-c/library/ziti.c, from 1.1.0
      - no ziti controller endpoints # ziti-sdk-c/library/ziti_ctrl.c, from 1.1.0
      - Ziti controller init failed # ziti-sdk-c/library/ziti.c, older releases
    capture: [ctx]
    meaning: The controller URL is missing or malformed, so the identity does not start and the client does not retry.
    steps:
      - repair: >-
          Back up the identity file, then set `ztAPI` and each `ztAPIs` entry to `https://<host>:<port>/edge/client/v1`.
        command: '@edit-identity {.file|the full path of the identity file}'
        run-on: the client (Linux package)
        warning: keep the backup; the file holds the only copy of the private key.
      - repair: Restart the tunneler to reload the file.
        command: '@restart ziti-edge-tunnel'
        run-on: the client (Linux package)
        warning: restarting drops the connections of every identity on this tunneler.
        for: any
      - confirm: Confirm that the identity has its services.
        command: '@tunneler tunnel_status'
        expect: a `Services` list under the identity.
        run-on: the client
    samples:
      match: ['(77)[        0.120]   ERROR ziti-sdk:ziti.c:640 ztx_init_controller() ztx[1] no valid controllers found']

  - id: client-tls-handshake-failed
    title: Client's TLS handshake with a controller or router failed
    category: clients
    severity: warning
    program: sdk-c
    operation: open a TLS connection
    texts:
      - 'TLS handshake failed: %s' # tlsuv/src/tlsuv.c, from 0.27.0
      - 'handshake failed on TLS stream[%s]: %s' # tlsuv/src/http.c, from 0.40.10
      - 'handshake failed status[%s]: %s' # tlsuv/src/http.c, from 0.23.4
      - TLS(%s) handshake error %s # tlsuv/src/tls_link.c
      - 'certificate verify failed: %s' # tlsuv/src/mbedtls/engine.c
      - 'openssl: handshake was terminated: %s' # tlsuv/src/openssl/engine.c, from 0.23.4
      - 'failed to start TLS on socket: %s' # tlsuv/src/http.c
      - verify failed for certificate[%s] # tlsuv/src/openssl/engine.c
      - 'TLS handshake error %s' # tlsuv/src/tls_link.c, until 0.9
    capture: [host]
    retried: {limit: 5m}
    meaning: >-
      The client reached the server's port, but could not establish TLS, so it cannot use that controller or router.
    resolved-meaning: >-
      The client reached the server's port, but could not establish TLS, so it could not use that controller or router.
    causes:
      - cause: If all clients fail, the server's certificate has expired or was issued by an untrusted CA.
        check: run `openssl s_client -connect <host>:<port> -showcerts`.
        if: {state: tls-fails}
      - cause: If only clients on one network fail, a proxy or antivirus product is intercepting TLS.
        check: run `openssl s_client -connect <host>:<port> -showcerts` from that network.
        if: {state: [tls-fails, proxied]}
      - cause: If only clients that were offline for a long time fail, they missed a CA rotation.
        if: {state: tls-fails}
    steps:
      - recipe: recipe-served-certificate
        with: {at: the client, port: '{.port}'}
        for: [tls-fails, error-unknown]
    see-also: The server logs a matching handshake error at the same time.

  - id: client-ca-not-loaded
    title: Client could not load its trusted CA certificates
    category: clients
    severity: warning
    program: sdk-c
    operation: open a TLS connection
    texts:
      - failed to find any of the system CA bundles # tlsuv/src/mbedtls/engine.c
      - 'failed to load CA from file or memory: %s' # tlsuv/src/mbedtls/engine.c
      - 'failed to create Trust object: %s' # tlsuv/src/mbedtls/engine.c
    retried: {limit: 5m}
    meaning: >-
      The TLS library could not load a CA bundle or the system trust store, so it cannot verify servers against it.
    causes:
      - {id: failed-load-ca, if: {text: [failed to load CA]}}
    steps:
      - repair: Restore `id.ca` in the identity file from a backup, or correct the path that it names.
        command: '@change-file'
        run-on: the client
        for: failed-load-ca
      - repair: Install or repair the system's CA certificates, such as the `ca-certificates` package on Linux.
        command: '@change-file'
        run-on: the client
        for: not failed-load-ca
      - repair: Restart the client to reload the certificates.
        run-on: the client
        warning: restarting drops the connections of all of its identities.
        for: any
    samples:
      match:
        - '(7)[       12.000]    WARN tlsuv:engine.c:304 failed to find any of the system CA bundles'

  - id: client-controller-error-answer
    title: Controller rejected a client API request
    category: clients
    severity: info
    program: sdk-c
    operation: call the controller's API
    texts:
      - API request[%s] failed code[%s] message[%s] # ziti-sdk-c/library/ziti_ctrl.c, from 1.3.3
    capture: [controller, path, code]
    meaning: The message gives the request path and error code. The next line shows the effect on the client.

  - id: client-unknown-error-code
    title: Client received an unmapped error code from the controller
    category: clients
    severity: warning
    symptom: true
    program: sdk-c
    operation: call the controller's API
    texts:
      - 'unmapped error code: %s' # ziti-sdk-c/library/ziti_ctrl.c
    capture: [code]
    retried: {}
    meaning: >-
      The controller rejected a request with a code that the SDK does not recognize. Later messages misleadingly
      report it as `WTF: programming error`.
    causes:
      - cause: The controller could not parse or sign the CSR.
        if: {text: [COULD_NOT_PROCESS_CSR, MISSING_OR_INVALID_CSR]}
      - cause: The enrollment token has already been used.
        if: {text: [INVALID_ENROLLMENT_ALREADY_ENROLLED]}
      - cause: No third-party CA is registered, or the token's CA is not enabled for enrollment.
        if: {text: [ENROLLMENT_CA_NOT_VALID, ENROLLMENT_NO_VALID_CAS]}
      - cause: The client's certificate did not reach the controller, has expired or is not from the token's CA.
        if: {text: [CERTIFICATE_FAILED_VALIDATION]}
      - cause: The controller does not support the requested enrollment method.
        if: {text: [INVALID_ENROLL_METHOD]}
      - cause: The controller does not support the authentication method, usually because it is older than the client.
        if: {text: [INVALID_AUTH_METHOD]}
      - cause: The controller did not accept the request's HTTP method or body.
        if: {text: [METHOD_NOT_ALLOWED, COULD_NOT_PARSE_BODY]}
      - id: invalid-field
        cause: >-
          The controller rejected a field of the request, as it does when an identity asks for a session that its
          policies do not allow.
        check: run `ziti edge policy-advisor identities <identity> <service> -q`.
        if: {text: [INVALID_FIELD]}
      - id: enrollment-expired
        cause: The enrollment token has expired.
        check: run `ziti edge list enrollments`.
        if: {text: [ENROLLMENT_EXPIRED]}
      - cause: The controller is overloaded.
        if: {text: [SERVER_TOO_MANY_REQUESTS, TIMEOUT]}
      - id: cluster-no-leader
        cause: The cluster has no leader.
        check: run `ziti agent cluster list` on a controller.
        if: {text: [CLUSTER_NO_LEADER]}
      - cause: The controller hit an internal error, which its log describes.
        if: {text: [UNHANDLED]}
    steps:
      - check: Check the identity's permissions for the service.
        command: ziti edge policy-advisor identities {.identity} {.service} -q
        expect: 'OKAY, with `Dial: Y` for a client or `Bind: Y` for a host. An ERROR row says what is missing.'
        for: invalid-field
      - {recipe: recipe-enroll-expired-token, for: enrollment-expired}
      - investigate: Find out which controllers are disconnected.
        command: '@cluster list'
        run-on: any controller's host
        for: cluster-no-leader
      - investigate: Read the controller's log for details.
        command: '@log-recent ziti-controller 10m'
        run-on: the controller's host

  - id: client-strange-controller-answer
    title: Client received an unexpected response from the controller's address
    category: clients
    severity: warning
    program: sdk-c
    operation: call the controller's API
    texts:
      - 'received unexpected content: %s' # ziti-sdk-c/library/ziti_ctrl.c, from 1.3.3
      - error parsing response data for req[%s] # ziti-sdk-c/library/ziti_ctrl.c, from 0.24.0
      - 'parsing error: %s' # ziti-sdk-c/library/ziti_ctrl.c, from 1.1.0
      - controller did not provide expected(v1) API version path # ziti-sdk-c/library/ziti_ctrl.c, from 0.23.0
      - 'failed to parse controller response for req[%s]' # ziti-sdk-c/library/ziti_ctrl.c, until 1.3
      - 'unexpected content-type: %s' # ziti-sdk-c/library/oidc.c, builds before 1.1.0
      - 'failed to parse HTTP response' # tlsuv/src/http.c
      - 'failed to process[%s %s]: %s' # tlsuv/src/http_req.c
      - unexpected JSON token near '%s' # ziti-sdk-c/library/model_support.c, until 0.36
    capture: [controller, path]
    retried: {limit: 5m}
    meaning: The response is not valid controller API output, so the request failed.
    resolved-meaning: The responses were not valid controller API output, so the requests failed.
    causes:
      - cause: A proxy, load balancer or captive portal responded instead of the controller.
        check: run `curl -k https://<host>:<port>/edge/client/v1/version`.
      - cause: The address or port in the identity file belongs to a different service.
      - cause: The client is much older than the controller.
    steps:
      - check: Check that the address returns the controller's version.
        command: '@curl -k -m 10 https://{.host,.controller.host}:{.port,.controller.port}/edge/client/v1/version'
        expect: the controller's version, as JSON.
        run-on: the client
      - case: another server responds
        repair: Route the address directly to the controller, without a web proxy or captive portal.
      - case: the controller responds correctly
        repair: Upgrade the client.
        run-on: the client

  - id: client-controller-address-changed
    title: Client is switching controller endpoints
    category: clients
    severity: info
    program: sdk-c
    operation: call the controller's API
    texts:
      - {text: 'controller supplied new address[%s]', level: info} # ziti-sdk-c/library/ziti_ctrl.c, from 0.26.21
      - switching to endpoint[%s] # ziti-sdk-c/library/ziti_ctrl.c, from 1.1.0
      - attempting to switch endpoint # ziti-sdk-c/library/ziti_ctrl.c, from 1.1.0
    capture:
      controller: controller
      api-address: {field: msg, regex: 'new address\[https://([^/\]]+)'}
    meaning: >-
      After a failed request, the client tries another known controller, if it has one. A new address that the
      controller supplies also replaces the old one in the identity file.
    see-also: >-
      ziti-edge-tunnel before 1.2.9 may not save the new address; see `defect-ziti-tunnel-sdk-c-1073`. Before 1.23.2,
      it can hang at full CPU after `controller supplied new address` (openziti/ziti-sdk-c#1254).

  - id: client-controller-capability-unknown
    title: Controller reported a capability that the client does not know
    category: clients
    severity: info
    program: sdk-c
    operation: call the controller's API
    texts:
      - 'controller provided unknown capability: %s' # ziti-sdk-c/library/ziti_ctrl.c, from 1.18.3
    capture: [controller]
    meaning: The client ignores the capability and continues. The controller is probably newer than the client.
    samples:
      match: ['(77)[        0.250]    WARN ziti-sdk:ziti_ctrl.c:382 internal_version_cb() ctrl[https://ctrl1.example:1280] controller provided unknown capability: NEW_FEATURE']
