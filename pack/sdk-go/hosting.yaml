# Go SDK errors when hosting a service.
version: 1

signatures:
  - id: go-host-lost-permission
    title: Application stopped hosting a service
    category: tunnel
    severity: error
    program: sdk
    operation: host a service
    texts:
      - service access denied, stopping listener # sdk-golang/ziti/ziti.go, from 1.5.2
      - service access lost, closing service listener # sdk-golang/ziti/ziti.go, from 1.2.8
      - {text: "identity does not have permission to bind service '%s', or service does not exist", values: [service]} # sdk-golang/ziti/ziti.go, from 1.2.8
      - {text: 'router indicated unfixable hosting error, closing listener', level: info} # sdk-golang/ziti/ziti.go, from 1.4.0
      - closing listener for service # tunnel/provider.go
      - disconnected for longer than configured connect timeout. closing # sdk-golang/ziti/ziti.go, older releases
    capture: [service, error]
    harmless-note: '`closing listener for service` alone is expected at shutdown or after a service change.'
    harmless:
      - {when: {msg: closing listener for service, error: listener is closed}}
    meaning: >-
      The SDK stopped binding the service. An application does not rebind automatically; `ziti tunnel` rebinds when
      the service returns to its list.
    resolved-meaning: The SDK stopped binding the service, so clients could not reach it through this application.
    causes:
      - cause: Bind permission was revoked, or the service was deleted.
        check: run `ziti edge policy-advisor identities <identity> <service> -q`.
        confirmed-by: [service access denied, service access lost, does not have permission to bind]
      - id: router-error
        cause: A router reported a non-retriable hosting error.
        check: the preceding `router reported hosting error` gives the reason.
        if: {text: [unfixable hosting error]}
      - cause: The listener closed, as it does at shutdown, on a service change or after a hosting error.
        check: look for `stopping tunnel for unavailable service` nearby.
        if: {text: [closing listener for service], not-text: [does not have permission to bind]}
      - cause: The application had no Bind session or edge router for longer than its connect timeout.
        if: {text: [disconnected for longer]}
    steps:
      - check: Find the reason in the preceding `router reported hosting error` line.
        for: router-error
      - check: Check the identity's access to the service.
        command: ziti edge policy-advisor identities {.identity} '{service}' -q
        expect: '`Bind: Y`. `Bind: N` means that its permission was removed.'
        for: no-service-policy
      - repair: If Bind permission was removed by mistake, restore it.
        command: '@create-service-policy {.name|a name for the policy} Bind @{.identity} @{service}'
        warning: the identity can then receive the service's traffic immediately, so confirm first that it should.
        risky: true
      - repair: If hosting does not resume within a minute, restart the application.
        run-on: the affected host
        warning: restarting drops the application's connections.
      - confirm: Confirm that the service has a terminator.
        command: ziti edge list service terminators '{service}'
        expect: at least one row.
    see-also: If no other identity hosts the service, dials fail with `has no terminators`.

  - id: go-host-session-invalid
    title: 'Application cannot bind a service: its session is invalid'
    category: tunnel
    severity: warning
    program: sdk
    operation: host a service
    texts:
      - 'bind request resulted in disconnect. msg: (invalid session)' # sdk-golang/ziti/edge/network/conn.go
      - 'creating listener failed after %sms: attempt to use closed connection: invalid session' # sdk-golang/ziti/ziti.go
      - {text: 'attempt to use closed connection: invalid session'} # sdk-golang/ziti/edge/network/conn.go
    capture: [service, serviceName, router]
    harmless-note: This is expected for a moment when zrok stops a share, because it deletes the service first.
    retried: {}
    meaning: >-
      The router rejected the bind because the service session no longer existed. zrok logs a burst of these when it
      stops a share, which is harmless.
    resolved-meaning: The router rejected the bind because the service session no longer existed.
    causes:
      - cause: The service was deleted.
      - cause: The identity lost Bind access to the service, or its API session ended.
    steps:
      - check: >-
          If you stopped the share or deleted the service, ignore the error. Otherwise, check that the service has a
          terminator.
        command: ziti edge list service terminators {.service}
        expect: at least one row. Without one, nothing hosts the service.
      - repair: If it has none, restart the hosting application.
        warning: restarting drops all connections through this application.
    samples:
      match: ['{"level":"error","msg":"creating listener failed after 2ms: attempt to use closed connection: invalid session"}']

  - id: go-host-offer-trouble
    title: Application failed to bind a service
    category: tunnel
    severity: warning
    program: sdk
    operation: host a service
    texts:
      - failed to create session to bind service, will retry # sdk-golang/ziti/ziti.go, from 1.5.2
      - 'creating listener failed after %sms: %s' # sdk-golang/ziti/ziti.go
      - {text: 'failure refreshing bind session even after re-authenticating api session. service %s', values: [service]} # sdk-golang/ziti/ziti.go
      - failed to to refresh session %s # sdk-golang/ziti/ziti.go
      - failed to create bind session for service %s # sdk-golang/ziti/ziti.go
      - {text: 'failure creating Bind session to service %s', values: [service]} # sdk-golang/ziti/ziti.go, from 0.20.7
      - 'router reported hosting error: %s' # sdk-golang/ziti/edge/network/hosting_conn.go, from 1.4.0
      - failed to bind # sdk-golang/ziti/edge/network/hosting_conn.go
      - 'bind request resulted in disconnect. msg: (%s)' # sdk-golang/ziti/edge/network/hosting_conn.go
      - {text: 'unexpected response to connect attempt: %s', distinctive: false} # sdk-golang/ziti/edge/network/hosting_conn.go
      - {text: failed to establish listener, distinctive: false} # sdk-golang/ziti/edge/network/factory.go, from 0.20.139
      - listener was not established in time, closing # sdk-golang/ziti/edge/network/listener.go, from 1.5.2
      - {text: router indicated need to restart hosting, level: info} # sdk-golang/ziti/ziti.go, from 1.4.0
    capture: [service, serviceName, router, routerName, connId, errorCode, retryHint, error]
    harmless-note: This is expected for about a minute during restarts.
    retried: {}
    meaning: >-
      The application may have no terminator on one or more routers. While it runs, the SDK retries unless the error is
      permanent.
    resolved-meaning: The application may have had no terminator on one or more routers.
    causes:
      - cause: The router or controller is restarting or overloaded.
        check: review the Online column of `ziti edge list edge-routers`.
      - cause: The API session or service session expired and is being replaced.
      - cause: The policies give the identity and the service no edge router in common.
        check: run `ziti edge policy-advisor identities <identity> <service> -q`.
        if: {text: [NO_EDGE_ROUTERS_AVAILABLE]}
      - cause: Bind permission was revoked, in which case a lost-access message follows.
        check: run `ziti edge policy-advisor identities <identity> <service> -q`.
    steps:
      - check: Check whether the service has a terminator.
        command: ziti edge list service terminators {.service}
        expect: at least one row if a retry has succeeded. Without one, nothing hosts the service.
      - check: If it has none, check the identity's Bind permission and routers.
        command: ziti edge policy-advisor identities {.identity} {.service} -q
        expect: >-
          OKAY and `Bind: Y`. With `Bind: N`, restore its Bind policy. For an ERROR row, add `| zlog` to get the repair.
        for: no-service-policy or no-router-policy or router-offline
    see-also: The router logs the same `connId`.

  - id: go-hosted-service-gone
    title: Application failed to bind a service that was deleted or withdrawn
    category: tunnel
    severity: error
    program: sdk
    operation: host a service
    when: # sdk-golang/ziti/ziti.go
      - {msg: {prefix: 'failure creating Bind session to service '}, error: {regex: 'service with id \S+ not found'}}
      - {msg: {prefix: 'failed to create bind session for service '}, error: {regex: 'service with id \S+ not found'}}
    capture:
      service: {field: msg, regex: 'session to service (.+)'}
    retried: {}
    meaning: The application had {service|the service} in its list, but the controller no longer finds it for this identity.
    resolved-meaning: >-
      The application had {service|the service} in its list, but the controller no longer found it for this identity.
    causes:
      - cause: The service or the zrok share was deleted, or the identity lost its access to it.
        confirmed-by: [service with id]
    steps:
      - check: Check whether the service still exists. For a zrok share, run `zrok2 overview` (`zrok overview` before 2.0).
        command: ziti edge list services 'name="{.service}"'
        expect: one row. A different ID from the logged one means that the service was recreated.
      - case: it was deleted
        repair: Create the service or the share again, and restart the application.
        warning: restarting drops the application's connections.
      - case: it was recreated
        repair: Restart the application so that it binds the new ID.
        warning: restarting drops the application's connections.
      - case: otherwise
        check: Check the identity's access to the service.
        command: ziti edge policy-advisor identities {.identity} {.service} -q
        expect: >-
          OKAY and `Bind: Y`. With `Bind: N`, restore its Bind policy. For an ERROR row, add `| zlog` to get the repair.
    samples:
      match:
        - '{"error":"NOT_FOUND: service with id s1 not found","level":"error","msg":"failed to create bind session for service 0xc000123456","time":"2026-04-02T08:00:00.000Z"}'
        - '{"error":"error for request r1: NOT_FOUND: The resource requested was not found or is no longer available, caused by: error for request : UNHANDLED: service with id s1 not found","level":"warning","msg":"failure creating Bind session to service wiki","time":"2026-04-02T08:00:00.000Z"}'
      no-match: ['{"error":"context deadline exceeded","level":"warning","msg":"failure creating Bind session to service wiki","time":"2026-04-02T08:00:00.000Z"}']

  - id: go-host-crashed-without-identity
    title: Application panicked while binding a service with its identity
    category: tunnel
    severity: critical
    program: sdk
    operation: host a service
    texts:
      - could not get identity during run # sdk-golang/ziti/ziti.go
    meaning: >-
      The SDK could not get the identity needed for `bindUsingEdgeIdentity` or `identity`, and the process exited.
    causes:
      - cause: >-
          The application authenticates with a password or token, and could not obtain the required certificate from
          the controller.
        check: look for controller errors in the preceding lines.
    steps:
      - check: Check that the controller is reachable.
        command: '@curl -k -m 10 https://{.controller|the controller hostname and port}/edge/client/v1/version'
        expect: the controller's version. Otherwise, start the controller or restore the path to it.
        run-on: the affected host
      - repair: Restart the application once the controller responds.
        run-on: the affected host
      - repair: If the panic recurs, bind without a terminator identity or use an enrolled identity file.
      - confirm: Confirm that the service has a terminator.
        command: ziti edge list service terminators {.service}
        expect: at least one row.

  - id: go-host-name-unsigned
    title: Application could not sign its terminator identity
    category: tunnel
    severity: info
    program: sdk
    operation: host a service
    texts:
      - failed to sign identity # sdk-golang/ziti/ziti.go
    capture: [service, error]
    meaning: Signing with the private key failed, so the service is hosted without the signature.
    causes:
      - cause: The key is neither RSA nor ECDSA, or is stored in a hardware module.
        check: look at `key` in the identity file.
    steps:
      - repair: If the router rejects the bind, use an identity with a file-based RSA or ECDSA key.

  - id: go-host-refused-dial
    title: Hosting application rejected an incoming dial
    category: tunnel
    severity: warning
    program: sdk
    operation: dial a service
    texts:
      - {text: invalid token, file: sdk-golang/ziti/edge/network/hosting_conn.go} # from 1.4.0
      - failed to construct child connection # sdk-golang/ziti/edge/network/hosting_conn.go, from 2.0.0-pre1
      - invalid conn id, already in use # sdk-golang/ziti/edge/network/hosting_conn.go
      - failed to establish crypto session # sdk-golang/ziti/edge/network/hosting_conn.go
      - {text: failed to start connection, distinctive: false} # sdk-golang/ziti/edge/network/hosting_conn.go, from 1.4.0
      - invalid connection id, already in use # sdk-golang/ziti/edge/network/hosting_conn.go, from 1.4.0
      - {text: Failed to establish connection, distinctive: false} # sdk-golang/ziti/edge/network/conn_legacy.go
      - no listener for conn id [%s] # sdk-golang/ziti/edge/msg_mux.go, from 2.0.0-pre4
      - {text: "listener not found", file: sdk-golang/ziti/edge/impl/conn.go} # older releases
      - failed to start flow control # sdk-golang/ziti/edge/network/hosting_conn.go, older releases
    capture: [connId, parentConnId, circuitId, marker, error]
    harmless-note: This is expected for a minute after a restart or a permission change.
    retried: {}
    meaning: >-
      The client's dial failed. `invalid token`, `no listener` and `listener not found` mean that the dial used a
      terminator that the application has since replaced or closed.
    causes:
      - cause: The controller still has a stale terminator.
        check: run `ziti edge list service terminators <service>`.
        if: {not-text: [Failed to establish connection, crypto session, already in use, failed to start, child connection]}
      - id: failed-establish-connection
        cause: The application itself failed the dial, as a tunneler does when it cannot connect to the backend server.
        check: look for `dial failed` nearby.
        if: {text: [Failed to establish connection]}
    steps:
      - repair: Start the backend server, or make the address in the error reachable from the hosting application.
        for: [failed-establish-connection, server-down]
      - check: If the errors persist, list the service's terminators.
        command: ziti edge list service terminators {.service}
        expect: at least one row. Without one, nothing hosts the service.
      - repair: If the error lasts more than a few minutes, restart the hosting application.
        run-on: the affected host
        warning: restarting drops the application's connections.
        for: not failed-establish-connection

  - id: go-not-end-to-end-encrypted
    title: Connection is not end-to-end encrypted
    category: tunnel
    severity: warning
    program: sdk
    texts:
      - connection is not end-to-end-encrypted # sdk-golang/ziti/edge/network/factory.go
      - client did not send its key. connection is not end-to-end encrypted # sdk-golang/ziti/edge/network/hosting_conn.go
      - unable to setup encryption for service[%s] %s # sdk-golang/ziti/edge/network/factory.go, from 2.0.0-pre1
    capture: [connId, serviceId, circuitId, marker, error]
    meaning: >-
      The application expected end-to-end encryption, but one side sent no key. If the connection is established, TLS
      protects it in transit, but routers can read the data.
    causes:
      - cause: Encryption was turned off for the service after the application loaded it.
        if: {not-text: [unable to setup encryption]}
      - cause: The dial came from a router's `proxy` or `transport` listener, which sends no key.
        if: {not-text: [end-to-end-encrypted, unable to setup encryption]}
      - id: unable-setup-encryption
        cause: The application could not generate a key.
        if: {text: [unable to setup encryption]}
      - {id: end-end-encrypted, if: {text: [end-to-end-encrypted]}}
    steps:
      - check: Check whether the service still requires encryption.
        command: ziti edge list services 'name="{.service,serviceId}" or id="{.service,serviceId}"'
        expect: >-
          true in the ENCRYPTION REQUIRED column. If it was turned off by mistake, turn it on with a `PUT` of the
          service on the management API; `ziti edge update service` cannot change it.
      - repair: If encryption was turned off on purpose, or no key could be generated, restart the application.
        warning: restarting drops the application's connections.
      - repair: If clients connect through a router's listener, have them use a tunneler or an SDK instead.
        for: not unable-setup-encryption or end-end-encrypted
      - confirm: Open a new connection, and confirm that this message does not recur.
    see-also: >-
      While a service requires encryption, the controller rejects an SDK's or tunneler's dial if either side sends no
      key, with `encryption required on service`.

  - id: go-encryption-failed
    title: End-to-end encryption failed on a connection
    category: tunnel
    severity: warning
    program: sdk
    operation: dial a service
    texts:
      - {text: crypto failure, file: sdk-golang/ziti/edge/network/factory.go, level: error}
      - crypto failed on chunk of size=%s err=(%s) # sdk-golang/ziti/edge/network/chunk_reader.go, from 2.0.0-pre1
      - crypto failed on msg of size=%s, headers=%s err=(%s) # sdk-golang/ziti/edge/network/conn.go, until 1.9.0
      - failed to write crypto header # sdk-golang/ziti/edge/network/conn_legacy.go
    capture: [connId, circuitId, marker, error]
    harmless-note: Isolated occurrences are expected when an application stops while connecting.
    harmless:
      - {when: {error: connection closed}}
    retried: {}
    meaning: >-
      Key exchange or decryption failed between the client and the hosting application. Only this connection was
      dropped.
    causes:
      - cause: Data was lost or reordered on the path.
        check: search the routers' logs for this `circuitId`.
        if: {not-text: [crypto failure, failed to write crypto header]}
      - cause: The peer closed the connection during setup.
        confirmed-by: [EOF, closed]
    steps:
      - repair: Retry the connection.
      - investigate: >-
          If one service keeps failing, compare the client, hosting application and router versions, and search for a
          known bug.
        command: ziti version
        run-on: each of their hosts
