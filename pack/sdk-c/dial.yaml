# C SDK dial errors.
version: 1

signatures:
  - id: client-dial-failed
    title: Tunneler failed to dial a service
    category: clients
    severity: error
    symptom: true
    program: edge-tunnel
    operation: dial a service
    texts:
      - 'ziti dial failed: %s' # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_tunnel_cbs.c
      - ziti_dial failed # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_tunnel_cbs.c
    capture: [reason]
    harmless-note: This is expected for a few seconds after sleep or a network change, provided that later dials succeed.
    retried: {success: [client-reached-router]}
    meaning: An intercepted connection could not reach its service.
    resolved-meaning: Intercepted connections could not reach their service.
    causes:
      - cause: The router or hosting application rejected the dial; see the preceding `failed to connect, reason=`.
        if: {text: [connection is closed]}
      - cause: No edge router was connected, or the hosting application did not respond.
        if: {text: [operation did not complete in time]}
      - id: service-not-available
        cause: >-
          The identity has no Dial permission, or the service was deleted; see the preceding `not authorized to Dial`
          or `is not available for`.
        check: run `ziti edge policy-advisor identities <identity> <service> -q`.
        if: {text: [service not available]}
      - cause: The identity was not authenticated at the time.
        if: {text: [invalid state]}
      - id: ziti-edge-router
        cause: The client had no usable edge router for the service.
        check: run `ziti edge policy-advisor identities <identity> <service> -q`.
        if: {text: [ziti edge router is not available]}
      - id: failed-posture-check
        cause: The device fails one of the policy's posture checks.
        if: {text: [failed posture check]}
      - cause: End-to-end encryption could not be negotiated.
        if: {text: [crypto failure]}
      - cause: The controller returned a code that the SDK does not recognize; see the preceding `unmapped error code`.
        if: {text: ['WTF: programming error']}
      - id: identity-off
        cause: The identity is disabled in the tunneler, so the dial did not start.
        if: {text: [ziti_dial failed]}
    steps:
      - investigate: Find the service and the reason in the preceding log lines.
        command: "@log ziti-edge-tunnel | grep -B 3 'ziti dial failed'"
        run-on: the client (Linux package)
        for: [not identity-off, error-unknown]
      - repair: Enable the identity in the desktop client or with the CLI.
        command: '@tunneler on_off_identity -i {.file,.identity-file|the full path of the identity file} -o t'
        run-on: the client
        for: identity-off
      - repair: If the identity should have access, create a Dial policy for the service.
        command: '@create-service-policy {.identity,node.identity}-{.service}-dial Dial @{.identity,node.identity} @{.service}'
        warning: this grants access immediately, so confirm first that the identity is meant to have it.
        for: service-not-available
        risky: true
      - repair: >-
          Start an edge router that the identity and the service are both allowed to use. To find a missing router
          policy, run `ziti edge policy-advisor identities <identity> <service> -q | zlog`.
        for: ziti-edge-router
      - repair: Meet the posture check, for example by entering an MFA code or starting the required process.
        for: failed-posture-check
    see-also: The application sees a refused connection. Successful dials are not logged at INFO level.

  - id: sdk-application-dial-failed
    title: C SDK application failed to dial a service
    category: clients
    severity: error
    program: sdk-c
    operation: dial a service
    texts:
      - 'failed to establish ziti connection: %s(%s)' # ziti-sdk-c/library/zitilib.c, older releases
    symptom: true
    retried: {success: [client-reached-router]}
    meaning: The application's `Ziti_connect` call failed for the reason in parentheses.
    causes:
      - cause: The dial was rejected, or the edge router connection dropped during it.
        headline: C SDK application's dial was rejected or interrupted
        if: {text: [connection is closed]}
    steps:
      - investigate: Find the service and the reason in the preceding `failed to connect` line of the application's log.
        run-on: the client
      - check: Check the identity's permissions and routers for the service.
        command: ziti edge policy-advisor identities {.identity} {.service} -q
        expect: 'OKAY and `Dial: Y`. For an ERROR row, add `| zlog` to get the repair.'
        for: no-service-policy or no-router-policy or router-offline
    samples:
      match:
        - '(7)[       12.000]    WARN ziti-sdk:zitilib.c:628 on_ziti_connect() failed to establish ziti connection: -24(connection is closed)'

  - id: client-dial-no-terminators
    title: 'Dial failed: service has no terminators'
    category: clients
    severity: error
    program: sdk-c
    operation: dial a service
    texts:
      - failed to connect, reason=service %s has no terminators # ziti-sdk-c/library/connect.c
      - failed to connect, reason=service %s has no terminators for instanceId %s # ziti-sdk-c/library/connect.c
    capture: [ctx, connId, marker, service, serviceId]
    harmless-note: This is expected for a few seconds after the hosting application or its router restarts.
    retried: {subject: [service, serviceId]}
    meaning: The controller found no terminator for the dial, so it could not create a circuit.
    resolved-meaning: The controller found no terminator for the dials, so it could not create their circuits.
    causes:
      - cause: The hosting tunneler or application is stopped, unauthenticated or not connected to a router.
        check: look for the logged service in `ziti edge list terminators`.
        if: {not-text: [for instanceId]}
      - cause: The hosting identity has no Bind policy, or the service has no host config.
        check: run `ziti edge policy-advisor services` with the logged service.
        after: [write-service-policy, dial-policy-changed]
        if: {not-text: [for instanceId]}
      - id: for-instance-id
        headline: 'Dial failed: the service has terminators, but none with the requested instance ID'
        cause: >-
          No terminator matches the intercept config's `dialOptions.identity`. An empty instance ID means that every
          host binds with a name but the client requested none.
        check: look for the logged service in `ziti edge list terminators`.
        if: {text: [for instanceId]}
    steps:
      - check: List the service's terminators, whose instance IDs are in the Identity column.
        command: ziti edge list service terminators {service,serviceId|the service}
        expect: a row for each connected host.
        for: for-instance-id
      - repair: >-
          If the dialed host is stopped, start it. Otherwise, make `dialOptions.identity` in the intercept config
          match `listenOptions.identity` or `bindUsingEdgeIdentity` in the host config.
        warning: these configs apply to every client and host of the service, so a mistake breaks it for all of them.
        for: for-instance-id
      - confirm: Confirm that a terminator has the requested instance ID.
        command: ziti edge list service terminators {service,serviceId|the service}
        expect: the ID that follows `instanceId` in the error, in the Identity column.
        for: for-instance-id
      - check: Check who may host the service.
        command: ziti edge policy-advisor services {service} -q
        expect: 'OKAY and `Bind: Y` for the hosting identity.'
        for: no-service-policy or no-router-policy or router-offline
      - case: the hosting tunneler or application has stopped
        repair: Start the process.
        command: '@start ziti-edge-tunnel'
        run-on: the hosting tunneler's host (ziti-edge-tunnel)
        for: stopped
      - case: 'the hosting identity is missing or shows `Bind: N`'
        repair: Create a Bind policy.
        command: >-
          @create-service-policy {.policy} Bind
          @{.hosting-identity|the name of the hosting identity} @{service}
        warning: grant Bind only to the intended identity; whoever holds it can receive the service's traffic.
        for: no-service-policy
        risky: true
      - case: a tunneler hosts it and `ziti edge list service configs` shows no host config
        repair: Add a host config.
        command: zlog rules show recipe-add-host-config
        with: {service: '{service}'}
        for: no-host-config
      - case: otherwise
        investigate: Look for a bind or edge router error in the log.
        command: '@log-last ziti-edge-tunnel 200'
        run-on: the hosting tunneler's host
      - confirm: Confirm that the service has a terminator.
        command: ziti edge list terminators 'service.name="{service}"'
        expect: at least one row.
        for: not for-instance-id
    see-also: >-
      The controller logs the same error in `responded with error`, with the `routerId`. On the hosting tunneler, look
      for `unable to host service` or `failed to get session for service`. The Go SDK and `ziti tunnel` wrap it in
      `tunnel failed`.

  - id: client-dial-host-offline
    title: 'Dial failed: service has no online terminators'
    resolved-headline: 'Dials to {services} failed for {duration}: no terminator was online'
    category: clients
    severity: error
    program: sdk-c
    operation: dial a service
    texts:
      - failed to connect, reason=service %s has no online terminators for instanceId %s # ziti-sdk-c/library/connect.c
    capture: [ctx, connId, marker, service, serviceId]
    harmless-note: This is expected for a few seconds while a router or the controller restarts.
    retried: {subject: [service, serviceId]}
    meaning: >-
      The service has terminators, but all of their routers are disconnected from the controller, which cannot route
      circuits to an offline router.
    resolved-meaning: The service had terminators, but all of their routers were disconnected from the controller.
    causes:
      - cause: The terminating router is down or has lost its control channel.
        check: run `ziti edge list edge-routers`.
    steps:
      - check: Find the routers that terminate the service, and their status.
        command: |-
          ziti edge list terminators 'service.name="{service}" or service="{service}"'
          ziti edge list edge-routers 'limit none'
        expect: ONLINE false for the routers in the first list.
      - case: the router is stopped
        repair: Start the router.
        command: '@start ziti-router'
        run-on: that router's host
        for: stopped
      - case: the router is running
        investigate: Find out why it has no control channel.
        command: '@log-recent ziti-router 1h | zlog'
        run-on: that router's host
      - prevent: For redundancy, host the service through a second router.
        for: resolved
    see-also: The controller logs the routers' disconnects shortly before.

  - id: client-dial-circuit-failed
    title: 'Dial failed: exceeded maximum retries creating circuit'
    category: clients
    severity: error
    program: sdk-c
    operation: dial a service
    texts:
      - failed to connect, reason=exceeded maximum [%s] retries creating circuit [c/%s] (%s) # ziti-sdk-c/library/connect.c
    capture: [ctx, connId, marker, service, circuitId, routerId]
    harmless-note: One occurrence is expected just after a hosting application disconnects.
    retried: {subject: [service]}
    meaning: The controller found a terminator and a path, but every attempt to create the circuit failed.
    resolved-meaning: The controller found a terminator and a path, but every attempt to create the circuit failed.
    causes:
      - cause: The hosting tunneler could not reach the backend server, or its host config does not allow the address.
        if: {text: [rejected by application]}
      - id: connection-refused
        cause: A router that hosts the service cannot reach the backend server.
        if: {text: [connection refused, i/o timeout]}
      - id: timeout-creating-routes
        cause: A router on the path did not respond in time.
        if: {text: [timeout creating routes]}
      - cause: 'The terminator was stale: its router no longer had a connection from the hosting application.'
        check: run `ziti edge list terminators 'service.name="<service>"'`.
        if: {text: [host for terminator address … not found]}
    steps:
      - investigate: Find the failed connection in the hosting tunneler's log.
        command: '@log ziti-edge-tunnel | @search hosted_service'
        expect: a `failed` line with the backend server's address and the error.
        run-on: the hosting tunneler's host
        for: not connection-refused or timeout-creating-routes
      - repair: >-
          Check the load and the control channel of the routers on the path, and restart one that does not respond.
        warning: restarting drops all connections through that router.
        for: timeout-creating-routes
      - check: Look up the backend address in the service's host config.
        command: ziti edge list service configs {service} -j
        expect: the server's `address` and `port`, in the host.v1 or host.v2 config.
        for: not timeout-creating-routes
      - check: Test the backend server's address and port.
        command: '@test-port {.address} {.port}'
        expect: a successful connection.
        run-on: the host of the hosting tunneler or router
        for: not timeout-creating-routes
      - repair: If that fails, start the backend server, or correct its address in the host config.
        warning: the host config applies to every host of the service, so a mistake breaks all of them.
        for: [not timeout-creating-routes, server-down]
    see-also: >-
      `[c/…]` and `[s/…]` hold the `circuitId`, and `[r/…]` the `routerId`, used in controller and router logs. The
      hosting tunneler logs `connect to … failed` with the service name and the client's identity.

  - id: client-dial-controller-slow
    title: 'Dial failed: edge router got no response from a controller'
    category: clients
    severity: error
    program: sdk-c
    operation: dial a service
    texts:
      - 'failed to connect, reason=timeout waiting for message reply: %s' # ziti-sdk-c/library/connect.c
      - failed to connect, reason=no controller available, cannot create circuit # ziti-sdk-c/library/connect.c
    capture: [ctx, connId, marker, service]
    harmless-note: One or two failures are expected while a controller restarts.
    retried: {}
    meaning: The router accepted the dial but could not get a circuit created.
    resolved-meaning: The router accepted the dials but could not get circuits created.
    causes:
      - cause: The controller is overloaded or restarting.
      - cause: The router has lost its control channel.
        check: run `ziti edge list edge-routers`.
    steps:
      - check: Check that the controller is running.
        command: '@status ziti-controller'
        expect: that it is running, and has not just restarted.
        run-on: the controller's host
        for: stopped
      - check: Check that the router is online.
        command: ziti edge list edge-routers 'true limit none'
        expect: true in the ONLINE column.
        for: router-offline
      - case: the controller is stopped
        repair: Start it. Leave routers and clients running so that existing connections survive.
        command: '@start ziti-controller'
        run-on: the controller's host
        for: stopped
      - case: the router is offline
        check: Analyze its log to find out why it has no control channel.
        command: '@log-recent ziti-router 1h | zlog'
        run-on: that router's host
        for: router-offline
      - case: otherwise
        check: Analyze the controller's log to find out why it is slow.
        command: '@log-recent ziti-controller 1h | zlog'
        run-on: the controller's host
    see-also: >-
      The router logs `failed to dial fabric` or `no controller available, cannot create circuit` with the same
      `connId`. Because the router waits 30 seconds and the client only 10, the client usually logs `failed to
      establish connection to service[…] in 10s` instead.

  - id: client-dial-access-denied
    title: Dial denied by service policy or posture check
    category: clients
    severity: error
    program: sdk-c
    operation: dial a service
    texts:
      - failed to connect, reason=no policies provide access # ziti-sdk-c/library/connect.c
      - 'failed to connect, reason=%s policies failed: %s' # ziti-sdk-c/library/connect.c
    capture: [ctx, connId, marker, service, policy]
    harmless-note: This is expected for a few seconds after a policy is created, because routers receive it later than clients.
    retried: {subject: [service]}
    meaning: >-
      The edge router checks service policies and posture before it requests a circuit, so the dial never reached the
      hosting side.
    resolved-meaning: >-
      The edge router denied the dials by service policy or posture, so they never reached the hosting side.
    causes:
      - cause: The router knows of no Dial policy that gives this identity access to the service.
        check: run `ziti edge policy-advisor identities <identity> <service> -q`.
        if: {text: [no policies provide access]}
      - id: policies-failed
        cause: The device fails an MFA, process, OS, domain or MAC posture check.
        check: run `ziti edge list posture-checks`.
        if: {text: [policies failed]}
    steps:
      - check: Check that the identity has Dial permission for the service.
        command: ziti edge policy-advisor identities {.identity} {service} -q
        expect: 'OKAY and `Dial: Y`. An ERROR row says what is missing.'
        for: [no-service-policy, not policies-failed]
      - repair: If the identity should have access but has no Dial policy, create one.
        command: '@create-service-policy {.identity,node.identity}-{service}-dial Dial @{.identity,node.identity} @{service}'
        warning: this grants access immediately, so confirm first that the identity is meant to have it.
        for: not policies-failed
        risky: true
      - recipe: recipe-meet-posture-check
        with: {service: '{.service}'}
        for: policies-failed
    see-also: >-
      The router logs `access denied` with the `connId` and `identityId`. This applies only to OIDC API sessions; with
      legacy ones, the client logs `failed to get 'Dial' session`.

  - id: client-dial-session-invalid
    title: 'Dial failed: invalid service session'
    category: clients
    severity: warning
    program: sdk-c
    operation: dial a service
    texts:
      - failed to connect, reason=invalid session # ziti-sdk-c/library/connect.c
      - session for service[%s] became invalid # ziti-sdk-c/library/connect.c, until 1.19.1
      - failed to connect after %s retries # ziti-sdk-c/library/connect.c
      - 'conn[%s](%s) session became invalid' # ziti-sdk-c/library/connect.c, from 1.19.2
    capture: [ctx, connId, marker, service]
    harmless-note: One occurrence is expected after a policy change.
    retried: {subject: [service]}
    meaning: The client's session for the service, or its request for a new one, was rejected.
    resolved-meaning: The client's session for the service, or its request for a new one, was rejected.
    causes:
      - cause: The identity's policies or posture changed.
        check: run `ziti edge policy-advisor identities` with the identity and the logged service.
      - cause: The API session expired, for example during sleep.
      - cause: The identity was deleted.
    steps:
      - check: Retry the connection. If it fails again, check the identity's access.
        command: ziti edge policy-advisor identities {.identity} {service} -q
        expect: 'OKAY and `Dial: Y`. For an ERROR row, add `| zlog` to get the repair.'
        for: no-service-policy
      - case: the advisor does not know the identity, which was deleted by mistake
        repair: Create and enroll it again.
        command: zlog rules show recipe-recreate-identity
        with: {identity: '{.identity}'}
        risky: true
      - case: 'it shows `Dial: N`, and the identity should have access'
        repair: Restore its Dial policy or role attribute, or make the device pass its posture checks.
        for: no-service-policy
      - case: the client is an SDK application rather than a tunneler
        repair: Restart it.
        run-on: the client
      - case: otherwise
        repair: Turn the identity off and on.
        command: |-
          @tunneler on_off_identity -i {.file,.identity-file|the full path of the identity file} -o f &&
          @tunneler on_off_identity -i {.file,.identity-file|the full path of the identity file} -o t
        run-on: the client (with sudo on Linux)
        warning: this drops its connections, including SSH over it, and the user must repeat any MFA or browser login.
    see-also: The controller logs `responded with error` with `invalid session`.

  - id: client-dial-no-edge-router
    title: 'Dial timed out: no suitable edge router'
    symptom: true
    category: clients
    severity: error
    program: sdk-c
    operation: dial a service
    texts:
      - {text: 'connect timeout: no suitable edge router for service[%s]', quote: no-suitable-router, values: [service]} # ziti-sdk-c/library/connect.c, from 0.35.3, until 1.19.1
      - {text: 'connect timeout: no suitable edge router', quote: no-suitable-router} # ziti-sdk-c/library/connect.c, until 0.35.2
      - channel did not connect in time # ziti-sdk-c/library/connect.c
      - {text: 'conn[%s](%s) connect timeout: no suitable edge router for service', quote: no-suitable-router, values: [_, service]} # ziti-sdk-c/library/connect.c, from 1.19.2
    capture: [ctx, connId, service]
    harmless-note: This is expected for a few seconds after startup or sleep.
    harmless:
      - {start: 1m}
    retried: {success: [client-reached-router]}
    meaning: The client was not connected to any edge router that is allowed to carry this service.
    resolved-meaning: The client was not connected to any edge router that was allowed to carry this service.
    causes:
      - cause: The routers are unreachable from the client, as shown by a preceding `failed to connect to ER[…]`.
      - cause: Every router allowed for the identity and the service is offline.
        check: run `ziti edge policy-advisor identities` with the identity and the logged service.
        if: {state: router-offline}
      - cause: A router was just added or replaced, and the client's list is stale.
    steps:
      - check: Check that the identity and the service have an online router in common.
        command: ziti edge policy-advisor identities {.identity} {service} -q
        expect: 'a router count after each name, and `Common Routers: (online/total)`. A 0 shows what is missing.'
        for: no-router-policy or router-offline
      - case: the identity has no routers
        repair: Create an edge router policy. To cover a group, use its `#attribute` instead of a name.
        command: |-
          ziti edge create edge-router-policy {.identity,node.identity}-routers \
            --identity-roles @{.identity,node.identity} --edge-router-roles @{.router|the name of an edge router}
        risky: true
      - case: the service has none of the identity's routers
        repair: Create a service edge router policy.
        command: |-
          ziti edge create service-edge-router-policy {service}-routers \
            --service-roles @{service} --edge-router-roles @{.router|the name of an edge router}
        risky: true
      - case: the common routers are offline
        repair: Start an edge router that both may use.
        command: '@start ziti-router'
        run-on: the router's host
        for: [router-offline, stopped]
      - case: they have an online router in common
        check: Look up that router's advertised address.
        command: ziti edge list edge-routers 'name="{.router}"' -j
        expect: a host and port under `supportedProtocols`.
      - case: they have an online router in common
        check: Test that address, and fix DNS or the firewall if it is unreachable.
        command: '@test-port {.host} {.port}'
        expect: a successful connection. If so, turn the identity off and on to refresh its list of routers.
        run-on: the client
    see-also: >-
      `ziti dial failed: operation did not complete in time` follows. The routers log nothing because the client never
      reached them.

  - id: client-bind-no-edge-router
    title: 'Bind timed out: no suitable edge router'
    category: clients
    severity: error
    program: sdk-c
    operation: host a service
    texts:
      - 'bind timeout: no suitable edge router' # ziti-sdk-c/library/connect.c, older releases
    capture: [ctx, connId]
    symptom: true
    harmless:
      - {start: 1m}
    retried: {success: [client-reached-router]}
    meaning: The hosting application was not connected to any edge router that is allowed to carry the service.
    steps:
      - check: Check that the hosting identity and the service have an online router in common.
        command: ziti edge policy-advisor identities {.identity} {.service} -q
        expect: 'a router count after each name, and `Common Routers: (online/total)`. A 0 shows what is missing.'
        for: no-router-policy or router-offline
      - case: the identity has no routers
        repair: Create an edge router policy. To cover a group, use its `#attribute` instead of a name.
        command: |-
          ziti edge create edge-router-policy {.identity,node.identity}-routers \
            --identity-roles @{.identity,node.identity} --edge-router-roles @{.router|the name of an edge router}
        risky: true
      - case: the service has none of the identity's routers
        repair: Create a service edge router policy.
        command: |-
          ziti edge create service-edge-router-policy {.service}-routers \
            --service-roles @{.service} --edge-router-roles @{.router|the name of an edge router}
        risky: true
      - case: the common routers are offline
        repair: Start an edge router that both may use.
        command: '@start ziti-router'
        run-on: the router's host
        for: [router-offline, stopped]
      - case: they have an online router in common
        repair: Make its advertised address reachable from the hosting application.
      - confirm: Confirm that the service has a terminator.
        command: ziti edge list service terminators {.service}
        expect: at least one row.
    samples:
      match:
        - '(7)[       12.000]    WARN ziti-sdk:connect.c:345 connect_timeout() conn[0.1/Binding] bind timeout: no suitable edge router'

  - id: client-dial-no-answer
    title: Dial timed out waiting for the service
    category: clients
    severity: error
    program: sdk-c
    operation: dial a service
    texts:
      - failed to establish connection to service[%s] in %ss on ch[%s] # ziti-sdk-c/library/connect.c, from 0.36.1, until 1.19.1
      - failed to establish connection in %sms on ch[%s] # ziti-sdk-c/library/connect.c, from 0.26.15, until 0.35.2
      - 'conn[%s](%s) failed to establish connection in %ss on ch[%s]' # ziti-sdk-c/library/connect.c, from 1.19.2
    capture: [ctx, connId, marker, service, channel]
    retried: {subject: [service]}
    meaning: >-
      The client sent the dial to an edge router but got no reply before the timeout shown in the message.
    resolved-meaning: The client sent the dial to an edge router, but got no reply in time.
    causes:
      - cause: The hosting application or its backend server is slow.
        check: look for the logged service in `ziti edge list terminators`.
      - cause: The controller is slow to create circuits.
      - cause: >-
          The router has lost its control channel; `could not find waiter for reply_to` follows 30 seconds after the
          dial began.
        check: the router logs `failed to dial fabric` with `timeout waiting for message reply`.
      - cause: The connection to the edge router has stalled, as shown by `no read/write traffic` on the same `ch[N]`.
    steps:
      - investigate: Check whether the hosting tunneler received the dial at that time.
        command: "@log ziti-edge-tunnel | @search 'incoming connection'"
        expect: a line for each dial that arrived, with the backend server in `dst_addr`.
        run-on: the hosting tunneler's host
      - case: the dial arrived
        check: Test the connection to that backend server.
        command: '@test-port {.server-host|the host in dst_addr} {.server-port|its port}'
        expect: an immediate connection. Otherwise, the server is down or overloaded, or a firewall drops the packets.
        run-on: the hosting tunneler's host
      - case: otherwise
        check: Analyze the controller's log for slow circuits or a disconnected router.
        command: '@log-recent ziti-controller 1h | zlog'
        run-on: the controller's host
    see-also: >-
      `ch[N] (ROUTER) new channel` maps the channel number to a router. The router's `connId` is the N in
      `conn[Z.N/…]`. ziti-edge-tunnel ignores the intercept config's `dialOptions.connectTimeoutSeconds`.

  - id: client-dial-not-logged-in
    title: 'Dial failed: client is not authenticated'
    category: clients
    severity: error
    program: sdk-c
    operation: dial a service
    texts:
      - ziti context is not authenticated, cannot connect to service[%s] # ziti-sdk-c/library/connect.c, from 0.23.0, until 1.19.1
      - 'conn[%s](%s) ziti context is not authenticated, cannot connect' # ziti-sdk-c/library/connect.c, from 1.19.2
    capture: [ctx, connId, service]
    harmless-note: This is expected during startup, after sleep or while re-authenticating.
    retried: {success: [client-reached-controller]}
    meaning: The identity had no API session when it dialed the service.
    resolved-meaning: The identity had no API session when it dialed the service.
    causes:
      - cause: The API session expired, or the controller is unreachable.
      - cause: The identity is waiting for an MFA code or a browser login.
        check: run `ziti-edge-tunnel tunnel_status`.
    steps:
      - check: Check whether the identity is waiting for MFA or a browser login.
        command: '@tunneler tunnel_status'
        expect: '`MfaNeeded` or `NeedsExtAuth` set to true. If so, complete that login.'
        run-on: the client (with sudo on Linux)
      - investigate: >-
          If no login was pending, analyze the tunneler's full log, whose earlier lines say why authentication failed.
        command: '@log-recent ziti-edge-tunnel 1h | zlog'
        run-on: the client
    see-also: '`ziti dial failed: invalid state` follows.'

  - id: client-dial-not-permitted
    title: Identity is not authorized to dial the service
    category: clients
    severity: error
    program: sdk-c
    operation: dial a service
    texts:
      - not authorized to Dial # ziti-sdk-c/library/connect.c, from 0.30.5
      - {text: 'service[%s] is not available for ztx[%s]', values: [service, identity]} # ziti-sdk-c/library/connect.c, from 0.33.0, until 1.19.1
      - {text: 'conn[%s](%s) service is not available for ztx[%s]', values: [_, service, identity]} # ziti-sdk-c/library/connect.c, from 1.19.2
    capture: [ctx, connId, service, identity]
    meaning: The identity has only Bind permission for the service, or cannot see it at all.
    resolved-meaning: The identity had only Bind permission for the service, or could not see it at all.
    causes:
      - cause: No Dial policy links the identity to the service.
        check: run `ziti edge policy-advisor identities` with the identity and the logged service.
      - cause: The service was deleted or renamed.
        check: look for the logged service in `ziti edge list services`.
    steps:
      - check: Check the identity's permissions for the service.
        command: ziti edge policy-advisor identities {identity} {service} -q
        expect: 'OKAY, with `Dial: Y` for a client or `Bind: Y` for a host. An ERROR row says what is missing.'
        for: no-service-policy
      - repair: If the identity should have access, create a Dial policy.
        command: '@create-service-policy {identity}-{service}-dial Dial @{identity} @{service}'
        warning: this grants access immediately, so confirm first that the identity is meant to have it.
        risky: true
    see-also: The dial never reaches a router, and the controller logs nothing at INFO level.

  - id: client-session-refused
    title: Client could not get a session for the service
    category: clients
    severity: error
    symptom: true
    program: sdk-c
    operation: dial a service
    texts:
      - {text: 'failed to get ''%s'' session for service[%s]: %s(%s)', quote: session-refused, values: [_, service]} # ziti-sdk-c/library/connect.c, from 0.30.1, until 1.19.1
      - {text: failed to get session for service, generic: true} # ziti-sdk-c/library/connect.c, until 1.19.1
      - {text: 'failed to load service[%s]: %s/%s', values: [service]} # ziti-sdk-c/library/connect.c, from 0.33.0, until 1.19.1
      - {text: 'conn[%s](%s) failed to get ''%s'' session : %s(%s)', quote: session-refused, values: [_, service]} # ziti-sdk-c/library/connect.c, from 1.19.2
      - {text: 'conn[%s](%s) failed to load service: %s/%s', values: [_, service]} # ziti-sdk-c/library/connect.c, from 1.19.2
    capture: [ctx, connId, service, code]
    harmless-note: A single UNAUTHORIZED is expected during re-authentication.
    harmless:
      - {when: {text: UNAUTHORIZED}, then: [client-reached-controller], within: 5m}
    retried: {subject: [service]}
    meaning: The controller issued no session for the service, so the client cannot dial it.
    resolved-meaning: The controller issued no session for the service, so the client could not dial it.
    causes:
      - id: no-edge-routers
        cause: The policies give the identity and the service no edge router in common.
        resolved-meaning: The policies gave the identity and the service no edge router in common.
        check: run `ziti edge policy-advisor identities` with the identity and the logged service.
        if: {text: [NO_EDGE_ROUTERS_AVAILABLE]}
      - id: invalid-posture
        cause: The device fails one of the policy's posture checks.
        resolved-meaning: The device failed one of the policy's posture checks.
        check: run `ziti edge list posture-checks`.
        if: {text: [INVALID_POSTURE]}
      - id: unauthorized
        cause: The controller no longer accepted the API session, which makes the client re-authenticate.
        if: {text: [UNAUTHORIZED]}
      - id: not-found
        cause: The service is not among those that this identity may dial.
        resolved-meaning: The service was not among those that this identity was allowed to dial.
        check: run `ziti edge policy-advisor identities` with the identity and the logged service.
        if: {text: [NOT_FOUND, INVALID_FIELD]}
      - id: controller-unavailable
        cause: The controller did not respond.
        if: {text: [CONTROLLER_UNAVAILABLE]}
    steps:
      - repair: Retry the connection; the client re-authenticates automatically.
        for: unauthorized
      - repair: Meet the posture check, for example by entering an MFA code or starting the required process.
        for: invalid-posture
      - repair: If the service exists and the identity should have access, create a Dial policy.
        command: '@create-service-policy {.identity,node.identity}-{service}-dial Dial @{.identity,node.identity} @{service}'
        warning: this grants access immediately, so confirm first that the identity is meant to have it.
        for: not-found
        risky: true
      - repair: Start the controller, or restore the client's connection to it.
        for: controller-unavailable
      - check: Check the identity's permissions and routers for the service.
        command: ziti edge policy-advisor identities {.identity} {service} -q
        expect: 'OKAY and `Dial: Y`. For an ERROR row, add `| zlog` to get the repair.'
        for: [not no-edge-routers, no-service-policy or no-router-policy or router-offline]
      - check: Find out whether it is the identity or the service that has no router.
        command: ziti edge policy-advisor identities {.identity} {service} -q
        expect: 'a router count after each name, and `Common Routers: (online/total)`. A 0 shows what is missing.'
        for: [no-edge-routers, no-router-policy or router-offline]
      - case: the identity has no routers
        repair: Create an edge router policy. To cover a group, use its `#attribute` instead of a name.
        command: |-
          ziti edge create edge-router-policy {.identity,node.identity}-routers \
            --identity-roles @{.identity,node.identity} --edge-router-roles @{.router|the name of an edge router}
        for: no-edge-routers
        risky: true
      - case: the service has none of the identity's routers
        repair: Create a service edge router policy.
        command: |-
          ziti edge create service-edge-router-policy {service}-routers \
            --service-roles @{service} --edge-router-roles @{.router|the name of an edge router}
        for: no-edge-routers
        risky: true
    see-also: In C SDK 1.3.3 and later, `API request[/sessions] failed code[…]` precedes this error.

  - id: client-dial-no-routers-for-service
    title: No edge routers are available for the service
    category: clients
    severity: error
    program: sdk-c
    operation: dial a service
    texts:
      - {text: 'no edge routers available for service[%s] session[%s]', values: [service]} # ziti-sdk-c/library/connect.c, until 1.19.1
      - {text: 'conn[%s](%s) no edge routers available for session[%s]', values: [_, service]} # ziti-sdk-c/library/connect.c, from 1.19.2
    capture: [ctx, connId, service, sessionId]
    meaning: The controller authorized the dial but returned no edge routers to carry it.
    causes:
      - cause: Every router that the policies allow is offline.
        check: run `ziti edge list edge-routers`.
        if: {state: router-offline}
      - cause: The edge router policy or service edge router policy no longer matches any router.
        check: run `ziti edge policy-advisor identities` with the identity and the logged service.
        after: [write-edge-router-policy, write-service-edge-router-policy, dial-router-policy-changed]
    steps:
      - check: Check whether the identity and the service have a router in common.
        command: ziti edge policy-advisor identities {.identity} {service} -q
        expect: 'a router count after each name, and `Common Routers: (online/total)`. A 0 shows what is missing.'
        for: no-router-policy or router-offline
      - case: the identity has no routers
        repair: Create an edge router policy. To cover a group, use its `#attribute` instead of a name.
        command: |-
          ziti edge create edge-router-policy {.identity,node.identity}-routers \
            --identity-roles @{.identity,node.identity} --edge-router-roles @{.router|the name of an edge router}
        risky: true
      - case: the service has none of the identity's routers
        repair: Create a service edge router policy.
        command: |-
          ziti edge create service-edge-router-policy {service}-routers \
            --service-roles @{service} --edge-router-roles @{.router|the name of an edge router}
        risky: true
      - case: the common routers are offline
        repair: Start an edge router that both may use.
        command: '@start ziti-router'
        run-on: the router's host
        for: [router-offline, stopped]
      - confirm: Confirm that the policies allow the connection.
        command: ziti edge policy-advisor identities {.identity} {.service} -q
        expect: OKAY. Otherwise, add what it still reports as missing.
    see-also: '`ziti dial failed: ziti edge router is not available` follows.'
