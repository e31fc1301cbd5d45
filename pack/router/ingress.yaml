# Dial failures on the initiating router.
version: 1

signatures:
  - id: client-never-came-to-its-circuit
    title: Circuit was closed because its start message never arrived
    category: circuits
    severity: warning
    program: router
    operation: dial a service
    texts:
      - xgress circuit not started in time, closing # sdk-golang/xgress/xgress.go, from 1.6.0
    capture: [xgress]
    harmless-note: Isolated occurrences are harmless.
    retried: {noise: 10}
    meaning: The terminating side waited 3 minutes for the initiating side's start message, then closed the circuit.
    causes:
      - cause: The client gave up or exited during the dial, which is common when dials are slow.
        check: the controller logs `timeout creating routes`.
      - cause: Payloads are being lost on the links between the routers.
        check: look for forwarding errors in the routers' logs.
    steps:
      - investigate: >-
          If this happens often, check the controller's log for route timeouts. Ignore occasional occurrences.
        command: "@log-recent ziti-controller 1h | @search 'timeout creating routes'"
        expect: lines that name the router that is slow to respond. Without any, suspect the links.
        run-on: the controller's host
      - repair: Put the logs of the controller and of the routers on the path in logs/, and follow that answer.
        command: zlog logs/
    see-also: >-
      The `xgress` field, `{c/CIRCUIT|@/ADDRESS}<Terminator>`, contains the circuit ID to search for in other logs.

  - id: client-dial-failed-at-router
    title: Service dial failed at the initiating router
    category: circuits
    severity: error
    symptom: true
    program: router
    operation: dial a service
    texts:
      - {text: failed to dial fabric, generic: true} # router/xgress_edge/listener.go
    capture: [connId, identityId, token, service, ctrlId, src, error]
    harmless-note: Occasional failures are expected while hosting applications restart.
    retried: {subject: [service, token]}
    meaning: The controller rejected or could not create the circuit, so the dial failed.
    resolved-meaning: The controller rejected or could not create the circuits, so those dials failed.
    causes:
      - id: timeout-waiting-for
        cause: >-
          The controller's response did not arrive in time. The timeout is 30s for SDK clients; the built-in tunneler
          uses `dialOptions.connectTimeoutSeconds` from intercept.v1, 5s by default.
        check: read the controller's log at that time. A `connectTimeoutSeconds` of 0 fails immediately.
        if: {text: [timeout waiting for message reply]}
    steps:
      - investigate: Diagnose the controller's log to find out why it did not respond in time.
        command: '@log-recent ziti-controller 1h | zlog'
        run-on: the controller's host
        for: timeout-waiting-for
      - repair: Diagnose the controller's log, which shows where the circuit failed, and follow that answer.
        command: '@log-recent ziti-controller 1h | zlog'
        run-on: the controller's host
        for: error-unknown
    see-also: >-
      In 1.3 and later, `_context` ends in `i{CLIENT/…}`, where CLIENT is the identity ID (Go SDK) or
      `ziti-sdk-c[N]@HOSTNAME` (C SDK); 2.0 adds `identityId`. `connId` matches `conn[CONTEXT.CONNID/…]` in the C
      SDK's log. For SDK dials, the service ID appears only in the error or the controller's log. In 2.1.0 and later,
      `error` starts with `code: N, message:`.

  - id: router-has-no-controller-for-dial
    title: Router has no controller available to create a circuit
    resolved-headline: '{subject|The router} had no controller available to create circuits for {duration}'
    category: circuits
    severity: error
    program: router
    operation: dial a service
    texts:
      - no controller available, cannot create circuit # router/xgress_edge/listener.go
    capture: [connId, identityId, token, service]
    harmless-note: >-
      This is expected for a few seconds after the router starts and, from 2.0.4, while its only controller restarts.
    harmless:
      - {start: 1m}
    retried: {limit: 10m, success: [router-reached-controller]}
    meaning: Only a controller can create a circuit. The router had no usable control channel, so it rejected the dial.
    resolved-meaning: Without a usable control channel, the router rejected its clients' dials.
    causes:
      - cause: >-
          The controller has been unreachable since the router started or, in 2.0.4 and later, unresponsive for 30
          seconds.
        check: >-
          the router logs `unable to connect controller`, and `ziti edge list edge-routers 'limit none'` shows it as
          offline.
      - cause: The router did not recover from a controller restart, as seen in 1.6.14 and earlier after long uptime.
        check: the router logs a successful reconnect, but every new client still fails.
      - cause: In an HA cluster, the controller that issued the client's legacy API session is offline.
        check: compare `ctrlId` in nearby messages.
    steps:
      - check: Check whether the controller sees this router.
        command: ziti edge list edge-routers 'limit none'
        expect: true in its ONLINE column.
      - case: the command cannot connect
        repair: Start the controller.
        command: '@start ziti-controller'
        run-on: the controller's host
      - case: the router keeps logging `unable to connect controller`
        repair: Get the repair for that error.
        command: "@log ziti-router | @search 'unable to connect controller' | tail -3 | zlog"
        run-on: the router's host
      - case: otherwise
        repair: Restart the router.
        command: '@restart ziti-router'
        run-on: the router's host
        warning: restarting drops all connections through this router.
      - prevent: Upgrade the router; 1.6.15 and earlier can permanently lose a controller that restarts.
        upgrades: router
        run-on: the router's host
        warning: upgrading restarts the router and drops its connections.
        versions: <1.6.16
    see-also: >-
      Existing circuits are unaffected. In 2.0 and earlier, losing a controller after startup instead causes `failed
      to dial fabric` with `timeout waiting for message reply` after 30 seconds. The reconnect bug
      (openziti/ziti#3769, reported in 1.6.14) is addressed in 1.6.16 and 2.0.0, which keep the channel ID across
      reconnects (openziti/channel#242).

  - id: router-denied-access
    title: Router denied access to a service
    category: circuits
    severity: error
    program: router
    operation: dial a service
    texts:
      - {text: access denied, file: router/xgress_edge/listener.go, quote: access-denied} # from 2.0.0-pre1
      - no policies provide access # router/posture/errors.go, from 0.32.0-alpha-1
      - 'policy %s [%s] failed due to %s error(s): %s' # router/posture/errors.go, from 0.32.0-alpha-1
      - no access to service, failed %s access check # router/xgress_edge/listener.go, from 1.7.0
      - identity not found by id # common/router_data_model.go
      - {text: service not found by id, file: router/xgress_edge/listener.go} # from 0.32.0-alpha-1
    capture: [connId, identityId, error]
    harmless-note: This is expected for a few seconds after the identity, service or policy is created.
    retried: {subject: [identityId]}
    meaning: The router, which enforces service policies for OIDC clients, denied this client's dial or bind.
    resolved-meaning: The router, which enforces service policies for OIDC clients, denied this client's dials or binds.
    causes:
      - cause: No service policy of the required type, Dial or Bind, links the identity to the service.
        check: run `ziti edge policy-advisor identities <identity> <service> -q`.
        if: {text: [no policies provide access]}
      - id: posture-check-failed
        cause: The client fails the posture check named in the message.
        check: compare `ziti edge list posture-checks` with the client's MFA and process state.
        if: {text: [policy … failed due to … posture check …]}
      - id: not-found
        cause: The identity or service is not in this router's copy of the data model.
        check: the same identity and service work through other routers.
        if: {text: [identity not found by id, service not found by id]}
    steps:
      - check: Look up the posture check and have the user satisfy it (MFA, process or operating system).
        command: ziti edge list posture-checks 'true limit none'
        expect: the requirement of the check that the error names.
        for: posture-check-failed
      - check: Check the identity's access to the service.
        command: ziti edge policy-advisor identities {identityId} {.service} -q
        expect: '"Dial: Y" for a client, or "Bind: Y" for a host.'
      - case: the identity should have access but does not
        repair: Create a service policy. For a host, change Dial to Bind.
        command: '@create-service-policy {identityId}-{.service}-dial Dial @{identityId} @{.service}'
        for: not posture-check-failed or not-found
        risky: true
      - case: the policies are correct
        recipe: recipe-resync-router-model
        with: {router: '{node.routerId}'}
    see-also: >-
      The controller is not consulted and logs nothing. The client logs the same error after `failed to connect,
      reason=`.

  - id: service-token-refused-by-router
    title: Router rejected a client's service session token
    category: circuits
    severity: error
    program: router
    operation: dial a service
    texts:
      - 'failed to create service token from JWT: %s' # router/state/manager.go, from 1.7.0
      - api session id (%s) does not match service session api session id (%s) # router/state/token.go, from 1.7.0
      - unable to get service token either by JWT parsing or id lookup # router/state/manager.go, from 1.7.0
      - no such service session token # router/xgress_edge/listener.go, from 1.7.0
    capture: [connId, identityId]
    harmless-note: One occurrence per client is expected after an upgrade.
    retried: {subject: [identityId]}
    meaning: The client's service session token was invalid or unknown to the router, so the request failed.
    causes:
      - cause: >-
          The client re-authenticated but kept a service session from its old API session
          (openziti/ziti-tunnel-sdk-c#1215).
        if: {text: [does not match service session]}
      - cause: The service session token has expired.
        confirmed-by: [token is expired]
      - cause: The client may still hold a session from before the controller was upgraded to 2.0.
        check: restarting the client fixes it.
        confirmed-by: [unable to get service token either by]
      - cause: The router is missing the token's signing key.
        confirmed-by: [public key not found]
    steps:
      - case: every client of one router fails
        recipe: recipe-resync-router-model
        with: {router: '{node.routerId}'}
      - case: otherwise
        repair: Restart the client.
        run-on: the client's host
      - prevent: If the error recurs, upgrade the client.
        run-on: the client's host
    see-also: The client logs the same error after `failed to connect, reason=`. See openziti/ziti-tunnel-sdk-c#1215.

  - id: connect-v2-refused-by-router
    title: Router rejected a connect-v2 dial
    category: circuits
    severity: error
    program: router
    operation: dial a service
    texts:
      - connect-v2 requires an OIDC API session; legacy sessions must use the V1 dial path # router/xgress_edge/listener.go, from 2.1.0-pre1
      - service header not set in ConnectV2 request # router/xgress_edge/listener.go, from 2.1.0-pre1
      - service not found by name # router/xgress_edge/listener.go, from 2.1.0-pre1
    capture: [connId, identityId, serviceName]
    meaning: >-
      A connect-v2 dial requires an OIDC API session and a service known to the router. This request did not meet
      those requirements.
    causes:
      - cause: The client uses a legacy API session.
        check: review the OIDC settings of the client's SDK.
        if: {text: [requires an OIDC API session]}
      - id: service-not-found
        cause: The router's copy of the data model has no service with that name.
        check: look for `serviceName` in `ziti edge list services 'limit none'`.
        if: {text: [service not found by name]}
      - id: no-service-header
        cause: The client's request named no service.
        if: {text: [service header not set]}
    steps:
      - check: Check that a service with exactly this name exists.
        command: ziti edge list services 'name="{serviceName}"'
        expect: a row for it. Otherwise, correct the name that the application dials.
        for: service-not-found
      - repair: If the service exists, resync the router data model.
        command: ziti fabric validate router-data-model 'id="{node.routerId|the ID that ziti fabric list routers shows}"' --fix
        for: service-not-found
      - repair: Configure the client to authenticate with OIDC or to use the V1 dial path.
        for: not service-not-found or no-service-header
      - repair: If the application passes a service name to its dial, upgrade its SDK or report the error as a bug.
        for: no-service-header

  - id: client-login-unknown-to-router
    title: Router rejected a client with an unknown API session
    resolved-headline: '{subject|The router} rejected clients with unknown API sessions for {duration}'
    category: circuits
    severity: error
    program: router
    operation: connect to an edge router
    texts:
      - 'no api session found for token [%s], fingerprint: [%s], subjects [%s]' # router/xgress_edge/connections.go
    capture: [error]
    harmless-note: A burst is expected after the controller or router restarts.
    retried: {subject: [error]}
    meaning: >-
      The router found no API session for the client's token and closed the connection. The message may contain the
      token, so redact it before sharing.
    resolved-meaning: >-
      The router found no API session for the client's token. The message may contain the token, so redact it before
      sharing.
    causes:
      - cause: The client is reusing an API session that expired or was deleted.
        check: '`subjects` identifies the client, and `ziti edge list api-sessions` lists legacy API sessions.'
      - cause: The router has not synced API sessions because it just started or lost its control channel.
        check: look for `sync` and control channel messages in the router's log.
      - cause: In an HA cluster, the client authenticated with a controller that this router is not connected to.
        check: run `ziti fabric inspect connected-routers`.
    steps:
      - check: Check whether the router is connected to a controller.
        command: ziti edge list edge-routers 'limit none'
        expect: true in its ONLINE column.
      - case: the router is offline
        repair: Restore its control channel.
        command: zlog rules show recipe-reach-controller
      - case: one client is still rejected after a minute
        repair: Restart it so that it re-authenticates.
        run-on: the client's host
      - case: all clients are rejected
        repair: Restart the router.
        command: '@restart ziti-router'
        run-on: the router's host
        warning: restarting drops all connections through this router.
      - confirm: >-
          Connect to a service from a client that was rejected, and confirm that the router does not log this error
          again.
    see-also: C SDK clients log the same error after `connect rejected:`.

  - id: client-connection-not-accepted
    title: Router could not accept a client connection
    category: circuits
    severity: error
    program: router
    operation: connect to an edge router
    texts:
      - {text: failure accepting edge channel %s with underlay, generic: true} # router/xgress_edge/accept.go, from 1.6.0
      - {text: failure accepting edge channel %s with mult-underlay, generic: true} # router/xgress_edge/accept.go, from 1.6.0
      - {text: error accepting (%s), quote: accept-failed} # router/xgress_edge/accept.go, until 2.0.3
    unless: [{msg: error accepting (closed)}] # see router-side-stopped
    capture: [error]
    harmless-note: This is expected when a client disconnects while connecting.
    retried: {subject: [error]}
    meaning: The edge listener dropped an incoming connection during setup, for the reason in the error.
    steps:
      - investigate: >-
          If a client cannot connect, analyze its log together with the router's. If none is affected, the connections
          probably come from a scanner or health check.
      - confirm: >-
          Connect to a service from a client that was rejected, and confirm that the router does not log this error
          again.
    samples:
      match:
        - '{"error":"no token attribute provided","file":"github.com/openziti/ziti/v2/router/xgress_edge/accept.go:288","level":"error","msg":"failure accepting edge channel u{classic}->i{Qx3k} with underlay","time":"2026-11-22T20:02:53.424Z"}'
      no-match:
        - '{"error":"no api session found for token [7c1f], fingerprint: [ab12], subjects [[CN=Qx3k]]","file":"github.com/openziti/ziti/v2/router/xgress_edge/accept.go:288","level":"error","msg":"failure accepting edge channel u{classic}->i{Qx3k} with underlay","time":"2026-11-22T20:02:53.424Z"}'
        - '{"level":"error","msg":"error accepting (closed)","time":"2026-11-22T20:02:53.424Z"}'

  - id: client-certificate-not-of-its-login
    title: Router rejected the client certificate for an API session
    category: circuits
    severity: error
    states-cause: true
    program: router
    operation: connect to an edge router
    texts:
      - invalid client certificate for api session # router/xgress_edge/connections.go
    capture: [error]
    meaning: >-
      The router found the API session, but could not verify that the client's certificate belongs to it, so it rejected
      the connection.
    causes:
      - cause: The router does not recognize the signing CA or intermediate that issued the certificate.
        check: >-
          only clients that authenticated with one controller fail, or all clients whose CA is not the controllers'
          own.
      - cause: The client renewed or replaced its certificate after authenticating.
        check: restarting the client fixes it.
      - cause: The client has no certificate of its own, and the router is older than 1.5.1.
        check: clients enrolled with a token can connect.
    steps:
      - repair: Restart the client so that it re-authenticates.
        run-on: the client's host
      - repair: If the error returns, upgrade the controllers to the latest version, then the routers one at a time.
        upgrades: controller
        warning: back up the database first. Upgrading restarts each router and drops its connections.
      - confirm: >-
          Connect to a service from a client that was rejected, and confirm that the router does not log this error
          again.
    see-also: C SDK clients log the same error after `connect rejected:`.

  - id: client-certificate-expired-at-router
    title: Router rejected an expired client certificate
    resolved-headline: '{subject|The router} rejected an expired client certificate for {duration}'
    category: circuits
    severity: error
    states-cause: true
    program: router
    operation: connect to an edge router
    texts:
      - client certificate is expired and auth policy does not allow expired certs # router/xgress_edge/connections.go, from 2.0.0-pre12
    capture: [error]
    meaning: According to the router's clock, the client's certificate has expired or is not yet valid.
    resolved-meaning: By the router's clock, the client's certificate had expired or was not yet valid.
    causes:
      - cause: The client did not renew its certificate in time.
        check: run `openssl x509 -noout -enddate -in <certificate>`.
      - cause: The router's clock is wrong.
        check: run `date -u` on the router.
    steps:
      - check: Check the router's clock and correct it if necessary.
        command: '@show-clock'
        expect: the real time, to within a few seconds.
        run-on: the router's host
        for: clock-wrong
      - {case: the certificate has really expired, recipe: recipe-issue-token}
      - case: the certificate has really expired
        repair: Add the token in the device's tunneler, or enroll to a new identity file and start the client with it.
        command: '@enroll-to-new-file'
        run-on: the client's host
      - confirm: >-
          Connect to a service from a client that was rejected, and confirm that the router does not log this error
          again.

  - id: api-session-certificate-expired-at-router
    title: Router rejected an expired API session certificate
    resolved-headline: '{subject|The router} rejected an expired API session certificate for {duration}'
    category: circuits
    severity: error
    states-cause: true
    program: router
    operation: connect to an edge router
    texts:
      - API session certificate is expired # router/xgress_edge/connections.go, from 2.0.0-pre12
    capture: [error]
    meaning: >-
      According to the router's clock, the short-lived certificate of the client's API session has expired or is not
      yet valid. The identity does not need to be re-enrolled.
    resolved-meaning: >-
      By the router's clock, the short-lived certificate of the client's API session had expired or was not yet valid.
    steps:
      - check: Check the clocks for skew, and correct them if necessary.
        command: '@show-clock'
        expect: the real time, to within a few seconds.
        run-on: the router's host and the controllers' hosts
        for: clock-wrong
      - repair: Restart the client so that it requests a new certificate.
        run-on: the client's host
      - confirm: >-
          Connect to a service from a client that was rejected, and confirm that the router does not log this error
          again.
    samples:
      match:
        - '{"error":"API session certificate is expired","file":"github.com/openziti/ziti/v2/router/xgress_edge/accept.go:288","level":"error","msg":"failure accepting edge channel u{classic}->i{Qx3k} with underlay","time":"2026-11-22T20:02:53.424Z"}'

  - id: router-listener-dial-failed
    title: Router listener could not dial its service
    category: circuits
    severity: error
    program: router
    operation: dial a service
    texts:
      - error creating circuit (%s) # router/xgress_proxy/listener.go
      - {text: 'error creating circuit (service with id %s not found)', values: [service]} # router/xgress_proxy/listener.go
      - {text: 'error creating session (service with id %s not found)', values: [service]} # router/xgress_proxy_udp/listener.go
      - error creating session (%s) # router/xgress_proxy_udp/listener.go
      - failure creating circuit # router/xgress_router/request.go
      - failed to send CircuitRequest message (%s) # router/xgress_router/request.go
      - unexpected controller response to circuit request, response content type [%s] # router/xgress_router/request.go
      - {text: dropping, file: router/xgress_proxy_udp/listener.go}
    retried: {}
    meaning: >-
      A client connected to a `proxy`, `proxy_udp` or `transport` listener, but the router could not create a circuit
      to the configured service.
    causes:
      - cause: The reason is shown in `error creating circuit (…)` or `error creating session (…)`.
        if: {not-text: [unexpected controller response]}
      - id: ctrl-not-ready
        cause: The router is not connected to a controller, or the controller did not respond.
        check: look for control channel errors in the router's log.
        if: {text: [ctrl not ready, failed to send CircuitRequest]}
      - cause: The listener is configured with the wrong service name.
        check: review the listener's `service:` option.
        confirmed-by: [service with id]
        if: {not-text: [unexpected controller response]}
      - {id: service-with-id, if: {text: [service with id]}}
      - id: unexpected-response
        cause: The router did not recognize the type of the controller's response.
        if: {text: [unexpected controller response]}
    steps:
      - repair: If the router's version differs from the controller's, upgrade the older one. Otherwise, report a bug.
        upgrades: controller
        warning: back up the controller's database first. Restarting a router drops all of its connections.
        for: unexpected-response
      - recipe: recipe-reach-controller
        for: ctrl-not-ready
      - check: Check that the service in the listener's `service:` option exists.
        command: ziti fabric list services 'name="{.service}" or id="{.service}"'
        expect: one row.
      - repair: If the name is wrong, correct it and restart the router.
        command: '@restart-reconfigured ziti-router'
        run-on: the router's host
        warning: restarting drops all connections through this router.
      - repair: If the service exists, diagnose the controller's log, which shows where the circuit failed.
        command: '@log-recent ziti-controller 1h | zlog'
        run-on: the controller's host
        for: not service-with-id
    see-also: >-
      `failure creating circuit` has an empty error; the reason is in the next line or the controller's log. For these
      dials, the controller logs `route attempt for circuit failed` but not `responded with error`.
