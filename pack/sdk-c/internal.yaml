# Internal C SDK errors.
version: 1

signatures:
  - id: client-internal-messages
    title: C SDK hit an unexpected internal state
    category: clients
    severity: info
    program: sdk-c
    texts:
      - SHOULD NOT BE here hs_state = %s # tlsuv/src/tls_link.c
      - already closing # tlsuv/src/tlsuv.c
      - 'openssl read: unexpected err[%s] code[%s]' # tlsuv/src/openssl/engine.c
      - 'unknown cmd: BIO[%s], cmd[%s], larg[%s]' # tlsuv/src/openssl/engine.c
      - connect retry in invalid state # ziti-sdk-c/library/connect.c
      - data[%s bytes] received in state[%s] # ziti-sdk-c/library/connect.c
      - disconnecting from state[%s] # ziti-sdk-c/library/connect.c
      - 'dropping unexpected extra data after JSON payload: %s' # ziti-sdk-c/library/ziti_ctrl.c
      - expected ContentType[%s] # ziti-sdk-c/library/channel.c
      - in unexpected state[%s] # ziti-sdk-c/library/connect.c
      - invalid latency probe result ct[%s] # ziti-sdk-c/library/channel.c
      - invalid message received in state[%s] # ziti-sdk-c/library/connect.c
      - invalid state, mismatch req->conn[%s] != ch->conn[%s] # ziti-sdk-c/library/channel.c
      - invalid state, mismatch tls[%s] != ch->connection[%s] # ziti-sdk-c/library/channel.c
      - 'invalid state: refresh timer is %s' # ziti-sdk-c/library/oidc.c
      - lost hello reply waiter # ziti-sdk-c/library/channel.c
      - queue is not empty at shutdown # ziti-sdk-c/library/zitilib/daemon.c
      - received message without conn_id ct[%s] # ziti-sdk-c/library/channel.c
      - received unexpected content_type[%s] # ziti-sdk-c/library/connect.c
      - received unexpected message ct[%s] in Connecting state # ziti-sdk-c/library/channel.c
      - response info not found, posture check obsolete? id[%s] # ziti-sdk-c/library/posture.c
      - 'short header metadata: %s' # ziti-sdk-c/library/message.c
      - should not be here -- possible memory leak # ziti-sdk-c/library/posture.c
      - 'should not be here: %s' # ziti-sdk-c/library/channel.c
      - some handles still active at shutdown # ziti-sdk-c/library/zitilib/daemon.c
      - 'state check: timer is in the past!' # ziti-sdk-c/library/channel.c
      - 'state check: timer is too far into the future!' # ziti-sdk-c/library/channel.c
      - 'state check: timer not active!' # ziti-sdk-c/library/channel.c
      - 'state check: unexpected callback(%s)!' # ziti-sdk-c/library/channel.c
      - timeout in unexpected state[%s] # ziti-sdk-c/library/connect.c
      - unexpected ContentType[%s] # ziti-sdk-c/library/channel.c
      - unexpected connection on bridge socket # ziti-sdk-c/library/zitilib/zl_connect.c
      - unexpected content_type[%s] # ziti-sdk-c/library/connect.c
      - 'unexpected error: %s' # ziti-sdk-c/library/ziti_src.c
      - 'unexpected msg for in state[%s]: %s' # ziti-sdk-c/library/connect.c
      - unexpected msg[%s] for bound conn[%s] # ziti-sdk-c/library/bind.c
      - unsupported content type [%s] # ziti-sdk-c/library/channel.c
      - unsupported mod[%s] for field[%s] # ziti-sdk-c/library/model_support.c
      - ztx disabled, posture check obsolete id[%s] # ziti-sdk-c/library/posture.c
      - 'WTF: accounting error' # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_hosting.c
      - 'failed to send command response: handle is closing' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/ipc_cmd.c
      - no method to initiate tunnel reader, maybe it's ok # ziti-tunnel-sdk-c/lib/ziti-tunnel/ziti_tunnel.c
      - null handle or io_ctx # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_hosting.c
      - null intercept_ctx # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_tunnel_cbs.c
      - null service_ctx # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_hosting.c
      - null service_name # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_hosting.c
      - null tunneler io context # ziti-tunnel-sdk-c/lib/ziti-tunnel/ziti_tunnel.c
      - 'something bad had happened: incorrect context' # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_tunnel_ctrl.c
      - 'unexpected API event: new_ctrl_address is missing' # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_tunnel_ctrl.c
      - 'unexpected config event: config is missing' # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_tunnel_ctrl.c
      - unexpected uv handle type %s # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_hosting.c
      - unexpected ziti_intercept.cfg_type[%s] # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_tunnel_cbs.c
      - 'unhandled event received: %s' # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_tunnel_ctrl.c
      - unhandled event type[%s] # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_tunnel_ctrl.c
      - unhandled response type[%s] # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_dns.c
      - unknown ziti_address type %s # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_hosting.c
      - ziti context already loaded for %s # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_tunnel_ctrl.c
      - 'unhandled auth event %s' # ziti-sdk-c/library/ziti.c
      - 'cannot configure while another request is in progress' # ziti-sdk-c/library/oidc.c
      - 'received unexpected message ct[%s] in %s state' # ziti-sdk-c/library/channel.c
      - 'invalid state, mismatch %s' # ziti-sdk-c/library/channel.c
      - 'attempt to send body for inactive request' # tlsuv/src/http.c
      - 'received %s bytes without active request' # tlsuv/src/http.c
      - 'src connected for client in state[%s]' # tlsuv/src/http.c
      - 'unexpected handshake status[%s]' # tlsuv/src/http.c
      - token callback is not set # ziti-sdk-c/library/oidc.c
      - 'failed to store pubkey to keychain: %s' # tlsuv/src/apple/keychain.c
      - 'failed to store cert to pkcs#11 token: %s/%s' # tlsuv/src/p11.c
      - 'failed to generate PEM for private key: %s/%s' # tlsuv/src/openssl/keys.c
      - 'unable to parse ''%s'' as ziti_config' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel
      - 'ztx[%s] MFA unknown status : %s' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/ziti-edge-tunnel.c
      - malformed multipart message[%s bytes] # ziti-sdk-c/library/connect.c
    meaning: >-
      This is a diagnostic message, often from a connection that closed mid-operation. A failure that affects users is
      normally logged separately.

  - id: client-json-not-parsed
    title: C SDK could not parse a JSON document
    category: clients
    severity: info
    program: sdk-c
    texts:
      - did not consume all parsing int # ziti-sdk-c/library/model_support.c
      - 'json parse error: %s' # ziti-sdk-c/library/model_support.c
      - 'parsing[%s] error: unexpected token starting at `%s''' # ziti-sdk-c/library/model_support.c
      - 'parsing[map] error: unexpected token starting at `%s''' # ziti-sdk-c/library/model_support.c
      - unexpected JSON token near '%s', expecting object # ziti-sdk-c/library/model_support.c
      - unexspected JSON token near '%s', expecting object # ziti-sdk-c/library/model_support.c
      - 'unexpected content-type[%s]: %s' # ziti-sdk-c/library/oidc.c
      - unexpected token, array as expected # ziti-sdk-c/library/model_support.c
      - 'unexpected token: object as expected, received %s' # ziti-sdk-c/library/model_support.c
      - unhandled escape seq '\%s' # ziti-sdk-c/library/model_support.c
      - 'failed to parse json command: %s, received[%s]' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/ziti-edge-tunnel.c
    meaning: An identity file, service config, API response or IPC command is not the JSON that the SDK expects.
    steps:
      - repair: Find the document in the surrounding lines, and correct it at its source.
    samples:
      match:
        - '(77)[        1.250]    WARN ziti-sdk:model_support.c:202 model_parse() json parse error: unexpected character'

  - id: client-sdk-call-invalid
    title: C SDK rejected a call
    category: clients
    severity: info
    program: sdk-c
    texts:
      - already loading ztx[%s] # ziti-sdk-c/library/zitilib.c
      - can not dial in state[%s] # ziti-sdk-c/library/connect.c
      - socket %s already connecting/connected # ziti-sdk-c/library/zitilib.c
      - 'unknown socket type fd[%s]: %s(%s)' # ziti-sdk-c/library/zitilib.c
      - 'unsupported address family: %s' # ziti-sdk-c/library/zitilib/zl_connect.c
      - unsupported fd type # ziti-sdk-c/library/conn_bridge.c
      - unsupported input fd type # ziti-sdk-c/library/conn_bridge.c
      - unsupported output fd type # ziti-sdk-c/library/conn_bridge.c
      - 'unsupported socket type: %s' # ziti-sdk-c/library/zitilib/zl_connect.c
      - 'attempted write after ziti_close_write()' # ziti-sdk-c/library/connect.c
      - 'cannot bridge unconnected socket: %s/%s' # ziti-sdk-c/library/conn_bridge.c
      - unknown enroll_mode=%s # ziti-sdk-c/library/external_auth.c
      - unexpected NULL MFA code # ziti-sdk-c/library/auth_queries.c
    meaning: >-
      The call had an unsupported argument, or the identity or connection was in the wrong state for it. The caller can
      be the application or the SDK itself.
    steps:
      - prevent: If the application's connections fail, upgrade its SDK, or report this message to its developers.
    samples:
      match:
        - '(77)[        1.250]   ERROR ziti-sdk:conn_bridge.c:192 ziti_conn_bridge_fd() unsupported fd type'

  - id: client-requirement-unsupported
    title: Client does not support a required authentication or posture check
    category: clients
    severity: warning
    program: sdk-c
    texts:
      - unknown auth query type[%s] # ziti-sdk-c/library/oidc.c
      - unknown posture query type for id[%s] # ziti-sdk-c/library/posture.c
    meaning: The client cannot answer this type of query, so the authentication or posture check cannot succeed.
    steps:
      - prevent: Upgrade the client.
        run-on: the client
      - confirm: Confirm the fix by opening a new connection to one of the identity's services.
    samples:
      match:
        - '(77)[        1.250]    WARN ziti-sdk:posture.c:299 ziti_send_posture_data() ztx[0] unknown posture query type for id[3kQ9xTb2]'

  - id: tunneler-dump-not-written
    title: Tunneler could not create a dump file
    category: clients
    severity: info
    program: edge-tunnel
    texts:
      - 'ziti dump to file failed. Unable to Read / Write / Create File' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel
    meaning: The diagnostic dump was not written. Traffic is unaffected.
    steps:
      - repair: Repeat the dump with an existing directory that the tunneler's user can write.
    samples:
      match:
        - '(77)[        1.250]   ERROR tunnel-cbs:ziti_tunnel_ctrl.c:190 ziti_dump_to_file() ziti dump to file failed. Unable to Read / Write / Create File'

  - id: client-routine-notice
    title: Routine C SDK or tunneler notice
    category: clients
    severity: info
    program: sdk-c
    texts:
      - multiple enrollToCert providers available, using '%s' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/ziti-edge-tunnel.c, older releases
      - updated config file with new URL # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_tunnel_ctrl.c, older releases
      - 'no mfa status callback provided, mfa was a success, status was: %s' # ziti-sdk-c/library/auth_queries.c, older releases
      - 'external JWT iss[%s] matches no known external signer: %s' # ziti-sdk-c/library/external_auth.c
      - ignoring a request to the login listener that is not %s # ziti-sdk-c/library/ext_oidc.c, from 1.24.0
    meaning: The message is logged as a warning or an error, but nothing failed.
    samples:
      match:
        - '(77)[        1.250]   ERROR tunnel-cbs:ziti_tunnel_ctrl.c:1100 update_config_done() updated config file with new URL'

  - id: client-connection-not-made
    title: Client's connection to a controller or edge router failed
    category: clients
    severity: warning
    program: sdk-c
    operation: call the controller's API
    texts:
      - 'connect failed: %s(%s)' # tlsuv/src/tcp_src.c
      - 'failed to connect: %s(%s)' # tlsuv/src/http.c
      - {text: 'http[%s](%s): connection failed: %s', values: [endpoint]} # tlsuv/src/http.c
      - 'failed connect: %s/%s' # tlsuv/src/tlsuv.c
      - 'connection error before active request could complete %s (%s)' # tlsuv/src/http.c
      - 'error[%s/%s] before active request[%s %s] could complete' # tlsuv/src/http.c
      - 'ztx[%s] failed to get session from ctrl[%s] CONTROLLER_UNAVAILABLE[%s] %s' # ziti-sdk-c/library/ziti.c, until 0.26
      - 'failed to login: CONTROLLER_UNAVAILABLE[%s](%s)' # ziti-sdk-c/library/ziti.c, until 0.20
      - 'failed to get controller version from %s' # ziti-sdk-c/library/ziti.c, until 0.20
    retried: {}
    meaning: >-
      A connection could not be opened or was interrupted. Without a controller, authentication and service updates are
      delayed.
    resolved-meaning: Connections to a controller or edge router could not be opened or were interrupted.
    causes:
      - cause: The host has no network connection, or its DNS server is not responding.
        check: run `getent hosts <host>`.
        if: {state: dns-fails}
      - cause: The server is down or has moved to a new address.
        if: {state: connect-fails}
      - {id: any-server, if: {text: ['failed connect:']}}
    steps:
      - check: Check that the controller's hostname and port are reachable.
        command: '@test-port {.host} {.port}'
        expect: >-
          a successful connection. A refusal means that nothing listens there, and a timeout suggests a firewall.
        run-on: the client
        for: [not any-server, connect-fails]
      - repair: Restore DNS or the network path, or start the controller. The client retries automatically.
        for: not any-server
      - check: Read the lines that follow to find the controller or edge router that failed, and test its port.
        command: '@test-port {.host} {.port}'
        expect: >-
          a successful connection. A refusal means that nothing listens there, and a timeout suggests a firewall.
        run-on: the client
        for: any-server
      - repair: Restore DNS or the network path, or start that server. The client retries automatically.
        for: any-server
      - confirm: Confirm that the client connects, and that this message stops.
        for: any-server

  - id: client-identity-files-unusable
    title: Client cannot load its identity files
    category: clients
    severity: error
    program: sdk-c
    operation: load an identity
    texts:
      - 'ziti_context_init failed: %s' # ziti-tunnel-sdk-c/lib
      - 'invalid CA bundle reference[%s' # ziti-sdk-c/library/ziti.c
      - 'no certificate matching the private key was found' # tlsuv/src/openssl/engine.c
      - 'failed to find leaf certificate matching private key' # tlsuv/src/openssl/engine.c
      - 'cert/key mismatch' # tlsuv/src/win32crypto/engine.c
      - {text: 'failed to load certs from [%s]', values: [file]} # tlsuv/src/openssl/engine.c
      - {text: 'cert bundle[%s] is not a regular file', values: [file]} # tlsuv/src/openssl/engine.c
      - 'failed to parse private key info: %s' # tlsuv/src/win32crypto/keys.c
      - 'controller URL should be provided' # ziti-sdk-c/library/ziti.c
      - 'config or controller/tls has to be set' # ziti-sdk-c/library/ziti.c
      - no leaf cert found # tlsuv/src/openssl/keys.c
      - no leaf cert found in store # tlsuv/src/openssl/keys.c
      - failed to load identity CA bundle # ziti-sdk-c/library/ziti.c, from 1.20.0
      - oidc[internal] failed to load CA bundle # ziti-sdk-c/library/oidc.c, from 1.20.0
      - 'legacy_auth: failed to load CA bundle' # ziti-sdk-c/library/legacy_auth.c, from 1.25.0
    meaning: The identity file, or a certificate or key that it references, could not be loaded.
    causes:
      - cause: An interrupted enrollment left an empty or partial file.
        check: run `ls -l <identity>.json`.
      - cause: The file was moved and still references the old certificate and key paths.
      - cause: The certificate does not match the private key.
        confirmed-by: [no certificate matching the private key, leaf certificate matching, cert/key mismatch]
      - id: no-controller-url
        cause: The file has no controller URL in `ztAPI`.
        if: {text: [controller URL should be provided, controller/tls has to be set]}
    steps:
      - repair: Set `ztAPI` in the identity file to `https://<host>:<port>/edge/client/v1`, and load the identity again.
        command: '@change-file'
        warning: keep a copy of the current file; it may hold the only copy of the private key.
        for: no-controller-url
      - check: Check that the identity file is complete and that the files it references exist.
        command: ls -l {.file|the full path of the identity file}
        expect: a file of several kilobytes, unless it only references other files.
        run-on: the client
      - case: a path in the file is wrong, or the file has a `.bak` copy
        repair: Correct the path or restore the copy, and load the identity again.
        warning: keep a copy of the current file; it may hold the only copy of the private key.
      - case: otherwise
        recipe: recipe-enroll-identity
        with: {identity: '{.identity}'}

  - id: client-refused-with-reason
    aliases: [client-dial-refused]
    title: Dial or bind was rejected
    category: clients
    severity: error
    program: sdk-c
    operation: dial a service
    texts:
      - {text: 'failed to connect, reason=%s', quote: dial-refused} # ziti-sdk-c/library/connect.c
      - 'failed to %s, reason=%s' # ziti-sdk-c/library/connect.c, until 0.30
      - 'failed to bind [%s/%s]' # ziti-sdk-c/library/connect.c, until 0.30
    capture: [ctx, connId]
    retried: {}
    meaning: The edge router or the hosting application did not accept the request.
    causes:
      - cause: The hosting application could not reach the backend server.
        check: read its log at the same time.
      - cause: The service has no terminators, or this identity has no access to it.
        check: run `ziti edge policy-advisor identities <identity> <service> -q`.
      - id: router-lost
        cause: The edge router connection closed before the router answered.
        headline: 'Bind failed: the edge router connection closed'
        if: {text: ['failed to bind [']}
    steps:
      - repair: Start the edge router, or restore the hosting application's connection to it.
        for: router-lost
      - confirm: Confirm that the service has a terminator.
        command: ziti edge list service terminators {.service}
        expect: at least one row.
        for: router-lost
      - investigate: Compare the error after `reason=` with the hosting application's log at the same time.
        run-on: the hosting tunneler's host
      - repair: >-
          Start the backend server or the hosting application, or restore the identity's access, as the error
          indicates.

  - id: client-out-of-memory
    title: Client ran out of memory
    category: clients
    severity: critical
    program: sdk-c
    operation: run a tunneler
    texts:
      - 'failed to allocate %s bytes. Prepare for crash' # ziti-sdk-c/library/utils.c
      - 'OOM dropping frame of %s bytes' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/netif_driver
      - 'pcap: OOM dropping frame of %s bytes' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/netif_driver/windows/pcap.c
      - 'pcap: OOM dropping frame of %s bytes on ''%s''' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/netif_driver/pcap_common.c
      - 'tap: OOM dropping frame of %s bytes' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/netif_driver/windows/tap.c
    meaning: A memory allocation failed, so the client will drop packets or crash.
    resolved-meaning: A memory allocation failed, so the client dropped packets or crashed.
    steps:
      - check: List the processes that use the most memory.
        command: ps aux --sort=-rss | head
        expect: the largest first, with its size in KiB under RSS.
        run-on: the client
      - case: the client is the largest
        repair: Restart it to release its memory.
        warning: restarting drops all of its connections.
      - case: otherwise
        repair: Add memory to the host or container, or reduce what the largest process uses.
      - prevent: If the client's memory use grows steadily, upgrade it.
      - confirm: Confirm that the client logs no more allocation failures.

  - id: tun-device-poll-failed
    title: The tunneler stopped reading from its TUN device
    layer: process
    category: clients
    severity: error
    program: sdk-c
    texts:
      - not sure why status is %s # ziti-tunnel-sdk-c/lib/ziti-tunnel/ziti_tunnel.c
    meaning: >-
      Polling the TUN device failed, so the tunneler no longer reads packets from it. The process keeps running, but
      intercepted services are unreachable until it is restarted.
    steps:
      - repair: Restart the tunneler.
        command: '@restart ziti-edge-tunnel'
        run-on: the device
        warning: all connections through this tunneler are dropped, including those to services that it hosts.
      - confirm: Confirm that an intercepted service is reachable from the device.

  - id: python-sdk-frame
    title: Traceback passes through OpenZiti's Python SDK
    category: clients
    severity: info
    finding: false
    texts: # ziti-sdk-py/src/openziti/zitilib.py
      - {text: 'File "%szitilib.py", line %d, in check_error', level: info}
    meaning: A call to the C SDK failed. The last line of the traceback has its error.
    samples:
      match: ['  File "/srv/env/lib/python3.12/site-packages/openziti/zitilib.py", line 253, in check_error']
      no-match: ['  File "/srv/env/lib/python3.12/site-packages/other/lib.py", line 253, in check_error']

  - id: python-error-without-code
    title: Python application failed without an error code
    category: clients
    severity: error
    texts: ['OSError: [Errno 0] %s'] # Python
    meaning: A library reported a failure, but set no error code. The last frame of the traceback names that library.
    steps:
      - investigate: Turn on that library's log, and repeat the call.
    samples:
      match: ['OSError: [Errno 0] Success']
      no-match: ['OSError: [Errno 107] Transport endpoint is not connected']

diagnoses:
  - id: python-sdk-gives-no-reason
    title: Call to OpenZiti's Python SDK failed without an error code
    program: any
    kind: fault
    severity: error
    summary: >-
      The Python SDK raised this exception in `check_error`, because a call to the C SDK failed and left no error code.
    remedy:
      - check: Run the application with `ZITI_LOG=4`, repeat the call, and run zlog on its output.
        expect: an error from the C SDK before the traceback.
      - repair: If the C SDK logs none, upgrade the `openziti` package, and report the traceback if it returns.
      - confirm: Confirm that the call succeeds.
    confirm:
      - command: zlog new-logs/
        expect: the C SDK's own error, if the application ran with `ZITI_LOG=4`
    alternatives:
      - cause: The identity is not loaded, or has no service for that address.
        check: the C SDK logs that at `ZITI_LOG=4`.
    references: ["https://github.com/openziti/ziti-sdk-py"]
    when:
      - confidence: likely
        steps:
          - {see: python-error-without-code, at: node, as: error}
          - {see: python-sdk-frame, at: node, within: {of: error, from: -1s, to: 0s}}
