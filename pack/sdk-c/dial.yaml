version: 1

signatures:
  - id: client-dial-failed
    title: A connection to a service failed
    category: clients
    severity: error
    vague: true
    program: edge-tunnel
    attempt: dial a service
    texts:
      - 'ziti dial failed: %s' # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_tunnel_cbs.c
      - 'failed to establish ziti connection: %s(%s)' # ziti-sdk-c/library/zitilib.c, older releases
      - ziti_dial failed # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_tunnel_cbs.c
    capture: [reason]
    normal: For some seconds after the machine slept or changed its network, if later dials of the same service succeed.
    harmless:
      - {then: [client-reached-router], within: 5m}
      - {lasts: 5m}
    meaning: >-
      An intercepted connection did not reach its service. The line gives only the last error code; the C SDK's line just
      before it names the service and the reason.
    causes:
      - cause: >-
          `connection is closed` (-24): the router or the hosting side refused; the reason is before it after `failed to
          connect, reason=`
      - cause: '`operation did not complete in time` (-20): no edge router was connected, or the other side did not answer'
      - cause: >-
          `service not available` (-18): no Dial permission, or the service is gone; before it `not authorized to Dial` or `is
          not available for`
        check: ziti edge policy-advisor identities IDENTITY SERVICE -q
      - cause: '`invalid state` (-22): the identity was not logged in at that moment'
      - cause: '`ziti edge router is not available` (-17): no online router may carry this service for this identity'
        check: ziti edge policy-advisor identities IDENTITY SERVICE -q
      - cause: '`failed posture check` (-25): the device does not meet a posture check of the policy'
      - cause: '`crypto failure` (-23): the two ends could not agree on encryption'
      - cause: >-
          `WTF: programming error` (-111): the controller answered with a code that the SDK does not know; before it `unmapped
          error code`
    steps:
      - do: 'Read the line just before this one: it names the service and the reason. Act on that line.'
        command: journalctl -u ziti-edge-tunnel -o cat | grep -B 3 'ziti dial failed'
        machine: on the client (Linux package)
    beside: The application sees its connection refused. A successful dial writes nothing at INFO.

  - id: client-dial-no-terminators
    title: Nobody hosts the service
    category: clients
    severity: error
    program: sdk-c
    attempt: dial a service
    texts:
      - failed to connect, reason=service %s has no terminators # ziti-sdk-c/library/connect.c
      - failed to connect, reason=service %s has no terminators for instanceId %s # ziti-sdk-c/library/connect.c
    capture: [ctx, connId, marker, service, serviceId]
    normal: For seconds after the host or its router restarts.
    harmless:
      - {lasts: 5m, same: [service, serviceId]}
    meaning: Nobody hosts the service at the moment, or nobody under the name that was asked for.
    causes:
      - cause: the hosting tunneler or application is not running, not logged in or not connected to a router
        check: ziti edge list terminators 'service.name="SERVICE"'
      - cause: the hosting identity has no Bind policy, or no host config
        check: ziti edge policy-advisor services SERVICE -q
      - cause: >-
          `for instanceId X`: the intercept config's `dialOptions.identity` names a host that does not offer the service under
          that name; an empty name means that all hosts bind with one
        check: ziti edge list terminators 'service.name="SERVICE"'
    steps:
      - do: See whether anybody hosts the service now, and under which name.
        command: ziti edge list terminators 'service.name="{service}"'
      - do: If nobody does, start the program that hosts it.
        command: sudo systemctl start ziti-edge-tunnel
        machine: on the host of the service, if ziti-edge-tunnel hosts it
      - do: If it runs, see whether its identity may host the service (Bind).
        command: ziti edge policy-advisor services {service} -q
      - do: If it may not, but should, give it a Bind policy.
        command: ziti edge create service-policy {.policy} Bind --identity-roles '@{.host}' --service-roles '@{service}'
        machine: where you are logged in
        danger: Anyone who has this identity can then answer everybody who uses the service. Name only the right one.
      - do: See whether the service has a host config; without one a tunneler does not host it.
        command: ziti edge list service configs {service} -j
      - do: >-
          If the line ends in `for instanceId …`, make `dialOptions.identity` in the intercept config and `listenOptions`
          (`bindUsingEdgeIdentity`, `identity`) in the host config agree.
        danger: Both configs apply to all clients and hosts of the service.
    beside: >-
      The controller writes `responded with error` with this text as its error and the routerId; on the host look for
      `unable to host service` or `failed to get session for service`. Go SDK and `ziti tunnel` have it in the error of
      `tunnel failed` as `dial failed: service … has no terminators`.

  - id: client-dial-host-offline
    title: The routers that lead to the host are offline
    category: clients
    severity: error
    program: sdk-c
    attempt: dial a service
    texts:
      - failed to connect, reason=service %s has no online terminators for instanceId %s # ziti-sdk-c/library/connect.c
    capture: [ctx, connId, marker, service, serviceId]
    normal: For seconds while a router or the controller restarts.
    harmless:
      - {lasts: 5m, same: [service, serviceId]}
    meaning: The service is hosted, but every router that leads to a host is disconnected from the controller.
    causes:
      - cause: the hosting router is down or has lost the controller
        check: ziti edge list edge-routers
    steps:
      - do: See which routers lead to a host of the service.
        command: ziti edge list terminators 'service.name="{service}"'
      - do: See which of them are offline.
        command: ziti edge list edge-routers
      - do: Start that router, or repair its connection to the controller.
        command: sudo systemctl start ziti-router
        machine: on that router's machine
      - do: To be safe next time, let the host reach a second router.
    beside: >-
      `ziti edge list terminators 'service.name="SERVICE"'` names the routers; the controller's log has their disconnect just
      before.

  - id: client-dial-circuit-failed
    title: The connection failed on the host's side
    category: clients
    severity: error
    program: sdk-c
    attempt: dial a service
    texts:
      - failed to connect, reason=exceeded maximum [%s] retries creating circuit [c/%s] (%s) # ziti-sdk-c/library/connect.c
    capture: [ctx, connId, marker, service, circuitId, routerId]
    normal: Once, in the seconds after a host left.
    harmless:
      - {lasts: 5m, same: [service]}
    meaning: >-
      The controller found a host and a path, but the last step failed each time it was tried. The brackets at the end say
      what the hosting side answered.
    causes:
      - cause: >-
          `rejected by application`: the hosting tunneler could not reach the server behind the service, or its host config
          does not allow the address; the host's log of the same second says which
      - cause: '`connection refused` or `i/o timeout` with an address: a router that hosts the service cannot reach the server'
      - cause: '`timeout creating routes`: a router on the path did not answer in time'
      - cause: '`host for terminator address … not found`: the host has just gone, the controller did not know yet'
        check: ziti edge list terminators 'service.name="SERVICE"'
    steps:
      - do: 'Read what the host wrote in the same second: it says what it could not reach.'
        command: journalctl -u ziti-edge-tunnel -o cat | grep hosted_service
        machine: on the host of the service (ziti-edge-tunnel)
      - do: See which address the host is told to connect to.
        command: ziti edge list service configs {service} -j
      - do: Try that address and port from the host.
        command: nc -vz {.address} {.port}
        machine: on the host of the service
      - do: Start the server there, or correct the address in the host config.
        danger: The host config applies to every host of the service.
    beside: >-
      [c/…] and [s/…] are the circuitId in the controller's and the routers' records, [r/…] the routerId; the host's log has
      `connect to … failed` at that moment, with the service's name and the caller's identity.

  - id: client-dial-controller-slow
    title: The router got no answer from a controller
    category: clients
    severity: error
    program: sdk-c
    attempt: dial a service
    texts:
      - 'failed to connect, reason=timeout waiting for message reply: %s' # ziti-sdk-c/library/connect.c
      - failed to connect, reason=no controller available, cannot create circuit # ziti-sdk-c/library/connect.c
    capture: [ctx, connId, marker, service]
    normal: Once or twice around a controller's restart.
    harmless:
      - {lasts: 5m}
    meaning: >-
      The edge router took the dial, but got no answer from a controller, so no circuit was made. The client's own network and
      policies are fine.
    causes:
      - cause: the controller is overloaded, restarting or without a leader
        check: 'ziti agent cluster list # on a controller''s machine'
      - cause: the router has lost its controller
        check: ziti edge list edge-routers
    steps:
      - do: See whether the controller runs.
        command: systemctl status ziti-controller
        machine: on the controller
      - do: If there are several controllers, see whether they have a leader.
        command: ziti agent cluster list
        machine: on one of the controllers
      - do: See whether the router is connected to a controller.
        command: ziti edge list edge-routers
      - do: 'Leave routers and clients running until then: open connections go on.'
    beside: >-
      The router writes `failed to dial fabric` or `no controller available, cannot create circuit` with the same connId.
      It waits for 30 seconds and the client for 10, so a lost controller usually shows as `failed to establish connection
      to service[…] in 10s` instead.

  - id: client-dial-access-denied
    title: The router denies the device access
    category: clients
    severity: error
    program: sdk-c
    attempt: dial a service
    texts:
      - failed to connect, reason=no policies provide access # ziti-sdk-c/library/connect.c
      - 'failed to connect, reason=%s policies failed: %s' # ziti-sdk-c/library/connect.c
    capture: [ctx, connId, marker, service, policy]
    normal: 'For seconds after a policy was created: routers get it a little later than clients.'
    harmless:
      - {lasts: 5m, same: [service]}
    meaning: >-
      The router refuses the dial: no service policy lets this identity dial the service, or the policies allow it but the
      device does not pass their posture checks.
    causes:
      - cause: '`no policies provide access`: the Dial policy was removed, or the router has not received it yet'
        check: ziti edge policy-advisor identities IDENTITY SERVICE -q
      - cause: '`N policies failed`: a posture check (MFA, process, OS, domain, MAC) is not met'
        check: ziti edge list posture-checks
    steps:
      - do: See whether the identity may use the service (Dial).
        command: ziti edge policy-advisor identities {.identity} {service} -q
      - do: If the line says `policies failed`, see what the posture checks require, and fulfil them on the device.
        command: ziti edge list posture-checks
      - do: If no Dial policy is left, and the identity should have access, create one.
        command: ziti edge create service-policy {.policy} Dial --identity-roles '@{.identity}' --service-roles '@{service}'
        machine: where you are logged in
        danger: This gives the identity access to the service. First ask whether it should have access.
    beside: >-
      The router writes `access denied` with connId and identityId. Only with OIDC logins; otherwise the controller refuses
      the session and the client writes `failed to get 'Dial' session`.

  - id: client-dial-session-invalid
    title: The session for the service has ended
    category: clients
    severity: warning
    program: sdk-c
    attempt: dial a service
    texts:
      - failed to connect, reason=invalid session # ziti-sdk-c/library/connect.c
      - session for service[%s] became invalid # ziti-sdk-c/library/connect.c
      - failed to connect after %s retries # ziti-sdk-c/library/connect.c
    capture: [ctx, connId, marker, service]
    normal: Once after a policy change.
    harmless:
      - {lasts: 2m, same: [service]}
    meaning: >-
      The session that the client had stored for the service is no longer valid: it was removed with a policy change, a
      posture change or a login that ended.
    causes:
      - cause: policies or posture of the identity changed while the client had the session
        check: ziti edge policy-advisor identities IDENTITY SERVICE -q
      - cause: the identity's login expired, for instance after sleep
    steps:
      - do: Try the connection again.
      - do: If it fails again, see whether the identity may still use the service.
        command: ziti edge policy-advisor identities {.identity} {service} -q
      - do: If it may, switch the identity off and on.
        command: ziti-edge-tunnel on_off_identity -i {.file|the full path of the identity file} -o f && ziti-edge-tunnel on_off_identity -i {.file|the full path of the identity file} -o t
        machine: 'on the client (Linux: with sudo)'
        danger: All connections of this identity are cut. If it uses MFA or a browser login, somebody must log in again.
      - do: In another program with this SDK, restart the program.
        machine: on the client
        danger: Its connections are cut.
    beside: The controller writes `responded with error` with error `invalid session`.

  - id: client-dial-no-edge-router
    title: The client reaches no router for this service
    vague: true
    category: clients
    severity: error
    program: sdk-c
    attempt: dial a service
    texts:
      - 'connect timeout: no suitable edge router for service[%s]' # ziti-sdk-c/library/connect.c, from 0.35.3
      - 'connect timeout: no suitable edge router' # ziti-sdk-c/library/connect.c, until 0.35.2
      - 'bind timeout: no suitable edge router' # ziti-sdk-c/library/connect.c, older releases
      - channel did not connect in time # ziti-sdk-c/library/connect.c
    capture: [ctx, connId, service]
    normal: In the first seconds after a start or a resume from sleep.
    harmless:
      - {start: 1m}
      - {then: [client-reached-router], within: 5m}
      - {lasts: 5m}
    meaning: The dial gave up because the client was not connected to any of the edge routers that may carry this service.
    causes:
      - cause: 'the routers cannot be reached from here: before it `failed to connect to ER[…]`'
      - cause: the identity or the service may use only routers that are offline
        check: ziti edge policy-advisor identities IDENTITY SERVICE -q
      - cause: the router was added or replaced a moment ago and the client has the old list
    steps:
      - do: See whether identity and service share a router that is online.
        command: ziti edge policy-advisor identities {.identity} {service} -q
      - do: If they do, look up that router's address.
        command: ziti edge list edge-routers 'name="{.router}"' -j
      - do: Try it from the client; if it fails, correct name, port or firewall.
        command: nc -vz {.host} {.port}
        machine: on the client
      - do: If they have none in common, let the identity use a router that is online.
        command: ziti edge create edge-router-policy {.policy} --identity-roles '@{.identity}' --edge-router-roles '@{.router}'
        machine: where you are logged in
      - do: Let the service use the same router.
        command: ziti edge create service-edge-router-policy {.policy} --service-roles '@{service}' --edge-router-roles '@{.router}'
        machine: where you are logged in
    beside: >-
      `ziti dial failed: operation did not complete in time` follows. The routers' logs have nothing: the client never
      reached them.

  - id: client-dial-no-answer
    title: The service did not answer in time
    category: clients
    severity: error
    program: sdk-c
    attempt: dial a service
    texts:
      - failed to establish connection to service[%s] in %ss on ch[%s] # ziti-sdk-c/library/connect.c, from 0.36.1
      - failed to establish connection in %sms on ch[%s] # ziti-sdk-c/library/connect.c, from 0.26.15, until 0.35.2
    capture: [ctx, connId, marker, service, channel]
    harmless:
      - {lasts: 5m, same: [service]}
    meaning: >-
      The edge router got the dial, but no answer came within the time allowed (10 seconds, or `connectTimeoutSeconds` of
      the intercept config).
    causes:
      - cause: the host or the server behind it is slow to answer
        check: ziti edge list terminators 'service.name="SERVICE"'
      - cause: the controller is slow to make circuits
      - cause: 'the router has lost its controller: 20 seconds later comes `could not find waiter for reply_to`'
        check: 'router: `failed to dial fabric` with `timeout waiting for message reply`'
      - cause: 'the connection to the edge router is stuck: look for `no read/write traffic` on the same ch[N]'
    steps:
      - do: Look for the same marker in the host's log.
        command: journalctl -u ziti-edge-tunnel -o cat | grep -F -e '{marker}'
        machine: on the host of the service (ziti-edge-tunnel)
      - do: 'If it is not there, look at the controller: it may be slow.'
        command: systemctl status ziti-controller
        machine: on the controller
      - do: Only if the answer does come, but late, raise `connectTimeoutSeconds` in the intercept config.
    beside: >-
      ch[N] is the router of the last line `ch[N] (ROUTER) new channel`; in the router's records the connId is the middle
      number of `conn[Z.N/…]`.

  - id: client-dial-not-logged-in
    title: The client was not logged in
    category: clients
    severity: error
    program: sdk-c
    attempt: dial a service
    texts:
      - ziti context is not authenticated, cannot connect to service[%s] # ziti-sdk-c/library/connect.c, from 0.23.0
    capture: [ctx, connId, service]
    normal: During a start, a resume from sleep or the renewal of the login.
    harmless:
      - {then: [client-reached-controller], within: 5m}
      - {lasts: 2m}
    meaning: The identity was not logged in to the controller when it dialled.
    causes:
      - cause: 'the login was lost: controller unreachable, session expired; the lines before say which'
      - cause: the identity waits for an MFA code or a browser login
        check: ziti-edge-tunnel tunnel_status
    steps:
      - do: See whether the identity waits for a code or for a login in the browser.
        command: ziti-edge-tunnel tunnel_status
        machine: 'on the client (Linux: with sudo)'
      - do: 'If not, read the lines before: they say why the login was lost. The service itself is not the problem.'
    beside: '`ziti dial failed: invalid state` follows.'

  - id: client-dial-not-permitted
    title: The identity may not use the service
    category: clients
    severity: error
    program: sdk-c
    attempt: dial a service
    texts:
      - not authorized to Dial # ziti-sdk-c/library/connect.c, from 0.30.5
      - service[%s] is not available for ztx[%s] # ziti-sdk-c/library/connect.c, from 0.33.0
    capture: [ctx, connId, service, identity]
    meaning: 'The identity may not dial this service: it sees it only to host it, or does not see it at all.'
    causes:
      - cause: no Dial policy joins this identity and this service
        check: ziti edge policy-advisor identities IDENTITY SERVICE -q
      - cause: the service was deleted or renamed
        check: ziti edge list services 'name="SERVICE"'
      - cause: a posture check takes the service away
    steps:
      - do: See what is missing.
        command: ziti edge policy-advisor identities {identity} {service} -q
      - do: If the identity should have access, add it or the service to a Dial policy.
        command: ziti edge create service-policy {.policy} Dial --identity-roles '@{identity}' --service-roles '@{service}'
        machine: where you are logged in
        danger: This gives the identity access to the service. First ask whether it should have access.
    beside: The controller has nothing at INFO; nobody asked the routers.

  - id: client-session-refused
    title: The controller refuses access to the service
    category: clients
    severity: error
    vague: true
    program: sdk-c
    attempt: dial a service
    texts:
      - 'failed to get ''%s'' session for service[%s]: %s(%s)' # ziti-sdk-c/library/connect.c, from 0.30.1
      - 'failed to load service[%s]: %s/%s' # ziti-sdk-c/library/connect.c, from 0.33.0
    capture: [ctx, connId, service, code]
    normal: UNAUTHORIZED once, when the login is renewed.
    harmless:
      - {when: {text: UNAUTHORIZED}, then: [client-reached-controller], within: 5m}
      - {lasts: 5m, same: [service]}
    meaning: The controller refused the session that the client needs before it can dial. The code says why.
    causes:
      - cause: '`NO_EDGE_ROUTERS_AVAILABLE`: no online edge router is allowed for both the identity and the service'
        check: ziti edge policy-advisor identities IDENTITY SERVICE -q
      - cause: '`INVALID_POSTURE`: the device does not meet a posture check of the policies'
        check: ziti edge list posture-checks
      - cause: 'UNAUTHORIZED: the login has expired; this dial fails, and the client logs in again shortly after'
      - cause: 'NOT_FOUND or INVALID_FIELD: the service is gone, or no longer in a Dial policy'
        check: ziti edge policy-advisor identities IDENTITY SERVICE -q
      - cause: '`CONTROLLER_UNAVAILABLE`: the controller did not answer'
    steps:
      - do: 'Look at the code in the line. After UNAUTHORIZED just try again: the client then logs in by itself.'
      - do: For the other codes see what is missing.
        command: ziti edge policy-advisor identities {.identity} {service} -q
      - do: For NO_EDGE_ROUTERS_AVAILABLE let the identity use a router that is online.
        command: ziti edge create edge-router-policy {.policy} --identity-roles '@{.identity}' --edge-router-roles '@{.router}'
        machine: where you are logged in
      - do: Let the service use the same router.
        command: ziti edge create service-edge-router-policy {.policy} --service-roles '@{service}' --edge-router-roles '@{.router}'
        machine: where you are logged in
    beside: '`API request[/sessions] failed code[…]` comes just before (C SDK 1.3.3 and later).'

  - id: client-dial-no-routers-for-service
    title: No router may carry the service
    category: clients
    severity: error
    program: sdk-c
    attempt: dial a service
    texts:
      - no edge routers available for service[%s] session[%s] # ziti-sdk-c/library/connect.c
    capture: [ctx, connId, service, sessionId]
    meaning: The controller allowed the dial but named no edge router that could carry it.
    causes:
      - cause: all routers that the policies allow are offline
        check: ziti edge list edge-routers
      - cause: the edge router policy or the service edge router policy lost its last router
        check: ziti edge policy-advisor identities IDENTITY SERVICE -q
    steps:
      - do: See which routers identity and service share.
        command: ziti edge policy-advisor identities {.identity} {service} -q
      - do: See which routers are online.
        command: ziti edge list edge-routers
      - do: Start a router that both may use.
        command: sudo systemctl start ziti-router
        machine: on that router's machine
      - do: If there is none, let the identity use a router that is online.
        command: ziti edge create edge-router-policy {.policy} --identity-roles '@{.identity}' --edge-router-roles '@{.router}'
        machine: where you are logged in
      - do: Let the service use the same router.
        command: ziti edge create service-edge-router-policy {.policy} --service-roles '@{service}' --edge-router-roles '@{.router}'
        machine: where you are logged in
    beside: '`ziti dial failed: ziti edge router is not available` follows.'
