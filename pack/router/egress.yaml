# Dial failures on the terminating router.
version: 1

signatures:
  - id: hosting-router-could-not-build-route
    title: Router failed to create a route
    category: circuits
    severity: error
    program: router
    operation: dial a service
    texts:
      - {text: failure while handling route update, generic: true} # router/handler_ctrl/route.go
    capture: [circuitId, attempt, attemptNumber, binding, destination, serviceId, sessionId, apiSessionId, context, error]
    harmless-note: This is harmless if the controller's retry succeeds, and expected while the backend server restarts.
    retried: {subject: [destination]}
    meaning: The router could not set up its part of a circuit, so the dial attempt failed.
    resolved-meaning: The router could not set up its part of the circuits, so those dials failed.
    causes:
      - cause: With binding `edge`, the hosting application rejected the dial, did not respond or has disconnected.
        check: read the hosting application's log at the same time.
      - cause: With binding `tunnel`, the router's built-in tunneler could not reach the backend server.
        check: test the address in `error` from the router's host.
      - cause: With binding `edge_transport` or `transport`, the router could not reach a static terminator's address.
        check: test the address in `destination` from the router's host.
      - cause: The link to the next hop is missing.
        if: {text: [invalid link destination]}
    steps:
      - investigate: If an application or tunneler hosts the service (`binding` is `edge`), run zlog on its log.
        run-on: the hosting tunneler's host
      - check: If the router hosts the service itself, test the connection to the backend server.
        command: '@test-port {.host} {.port}'
        expect: a successful connection. "Refused" means that nothing listens there, and a timeout suggests a firewall.
        run-on: the router's host
        for: connect-fails
      - repair: If the hosting application or the backend server is down, start it.
    see-also: >-
      The controller logs `route attempt for circuit failed` with the same `circuitId`, and the initiating router and
      the client log the same error, wrapped. `attempt` counts from 0; `attemptNumber` is the controller's count.

  - id: terminator-outlived-its-host
    title: Dial was routed to a stale terminator
    resolved-headline: Dials to {services} were routed to a stale terminator for {duration}
    category: circuits
    severity: warning
    program: router
    operation: dial a service
    texts:
      - host for terminator address '%s' not found # router/xgress_edge/dialer.go
      - tunnel terminator for destination %s not found # router/xgress_edge_tunnel/dialer.go
      - router is not hosting tunnel services, terminator for destination %s not found # router/xgress_edge_tunnel_v2/dialer.go, from 1.6.20, until 1.6.20
    capture: [circuitId, binding, destination, serviceId, sessionId, error]
    harmless-note: >-
      Occasional failures are expected after a hosting application or router restarts, and the dial may still succeed
      on another terminator.
    retried: {subject: [destination]}
    meaning: >-
      The router no longer has this terminator. The controller deletes it and tries another one.
    resolved-meaning: The controller still listed a terminator that the router no longer had.
    causes:
      - cause: The hosting application had just disconnected.
        check: the router logs `terminator removed from router set` at info level with the same `terminatorId`.
        if: {not-text: [terminator for destination]}
      - cause: The router restarted, and its hosting applications have not rebound yet.
        check: the router started within the last few minutes.
      - cause: The router cannot remove old terminators from the controller.
        check: the router logs `remove terminator failed`.
    steps:
      - check: List the service's invalid terminators.
        command: ziti fabric validate terminators --filter 'service="{serviceId|the service ID}"'
        expect: none if the controller has already removed the stale one, which ends the errors.
      - repair: If that lists terminators whose hosts are gone, delete the invalid terminators.
        command: ziti fabric validate terminators --filter 'service="{serviceId|the service ID}"' --fix-invalid
        warning: record any static terminators first; they are not recreated after deletion.
        risky: true
    see-also: The circuit event's failure cause is `ROUTER_ERR_INVALID_TERMINATOR`.

  - id: host-refused-the-client
    title: Hosting application rejected the dial
    resolved-headline: Hosting application rejected dials to {services} for {duration}
    category: circuits
    severity: error
    program: router
    operation: dial a service
    texts:
      - 'failed to establish connection with terminator address %s. error: (%s)' # router/xgress_edge/dialer.go
    capture: [circuitId, destination, terminatorAddress, bindConnId, connId, serviceId, sessionId, error]
    retried: {subject: [destination]}
    meaning: The dial reached the application that hosts the service, which rejected it.
    resolved-meaning: The dials crossed the overlay and reached the application that hosts the service.
    causes:
      - id: dial-tcp
        cause: A Go tunneler (ziti tunnel or zrok) could not reach the backend server.
        check: the hosting tunneler logs `dial failed` at the same time.
        if: {text: [dial tcp …]}
      - cause: >-
          The C SDK gives no reason, but a tunneler logs one, such as an unreachable backend server or a destination
          that its host config does not allow.
        check: it logs `connect to … failed` at the same time.
        if: {text: [rejected by application]}
      - cause: The application had closed the connection, or the listener that the dial was meant for.
        check: the errors stop without intervention.
        if: {text: [invalid token, application closed connection]}
      - cause: The client and the hosting application disagree on end-to-end encryption.
        check: compare their SDK versions.
        if: {text: [did not receive peer crypto key, crypto method mismatch, failed to establish crypto]}
      - {id: crypto, if: {text: [crypto]}}
    steps:
      - investigate: Run zlog on the hosting application's log, which has the reason, and follow that answer.
        run-on: the hosting tunneler's host
        for: peer-error-unknown
      - check: Check that the backend server is running and reachable.
        command: '@test-port {.host} {.port}'
        expect: a successful connection. "Refused" means that nothing listens there, and a timeout suggests a firewall.
        run-on: the hosting tunneler's host
        for: dial-tcp
      - repair: Start the backend server, or correct its address in host.v1.
        for: [dial-tcp, server-down]
      - prevent: Upgrade the client or the hosting application, whichever is older.
        warning: upgrading restarts the application and drops its connections.
        for: crypto
    see-also: >-
      The same error is logged just before at info level, with `connId` and `terminatorAddress`. Go SDK hosts also log
      the `circuitId`; C SDK hosts do not. The circuit event's failure cause is `ROUTER_ERR_GENERIC`; 2.0 and later
      are more specific for some errors, but not for `connection refused`.

  - id: host-rejected-by-application
    title: Dial rejected by the hosting application
    category: circuits
    severity: error
    program: router
    operation: dial a service
    texts:
      - rejected by application # ziti-sdk-c/library/connect.c
    capture: [circuitId, destination, serviceId, sessionId, error]
    retried: {subject: [destination]}
    meaning: >-
      A C SDK application, such as ziti-edge-tunnel or a desktop or mobile tunneler, closed the connection during
      setup. For a tunneler, this almost always means that it could not reach the backend server.
    resolved-meaning: >-
      A C SDK application, such as ziti-edge-tunnel, closed the connection during setup. For a tunneler, this almost
      always means that it could not reach the backend server.
    causes:
      - cause: The backend server is down, refusing connections or slow.
        check: 'the hosting tunneler logs `hosted_service[…] client[…]: connect to … failed: REASON`.'
      - cause: The hosting tunneler cannot resolve the backend server's hostname.
        check: 'it logs `connect to … failed: unknown node or service` or, for UDP, `getaddrinfo(…) failed`.'
      - cause: The host.v1 config does not allow the address, port or protocol.
        check: the hosting tunneler logs `failed to compute destination address`.
    steps:
      - investigate: Read the hosting tunneler's log, which is the only one that records the reason.
        command: '@log-recent ziti-edge-tunnel 1h | @search hosted_service'
        expect: >-
          the backend server's address and the error. If the host config does not allow the destination, pipe these
          lines into zlog for the repair.
        run-on: the hosting tunneler's host
        for: peer-error-unknown
      - check: Test the connection to the backend server.
        command: '@test-port {.host} {.port}'
        expect: a successful connection. "Refused" means that nothing listens there, and a timeout suggests a firewall.
        run-on: the hosting tunneler's host
      - repair: If that fails, start the backend server, or correct its address in host.v1.
        for: server-down
    see-also: >-
      The circuit event's failure cause is `ROUTER_ERR_REJECTED_BY_APPLICATION` in 2.0 and later, and
      `ROUTER_ERR_GENERIC` in earlier versions.

  - id: host-does-not-answer
    title: Dial timed out waiting for the hosting application
    resolved-headline: Dials to {services} timed out waiting for the hosting application for {duration}
    category: circuits
    severity: error
    program: router
    operation: dial a service
    texts:
      - 'error creating route for [c/%s]: timeout waiting for message reply' # router/xgress_edge/dialer.go
    capture: [circuitId, destination, serviceId, sessionId, error]
    retried: {subject: [destination], noise: 10}
    meaning: The router forwarded the dial to the hosting application but received no reply within 5 seconds.
    resolved-meaning: The router forwarded the dials to the hosting application, which did not reply within 5 seconds.
    causes:
      - cause: The application's host is asleep or offline, and the router has not detected it yet.
        check: the application's log has a gap followed by a reconnect.
      - cause: The hosting application is hung or overloaded.
        check: review its CPU usage and log.
      - cause: The tunneler is still waiting for the backend server, which is offline or behind a firewall.
        check: >-
          run `nc -vz -w 5 <host> <port>` on the hosting tunneler's host. A Go tunneler reports that error in time only
          if `listenOptions.connectTimeout` in host.v1 is below 5s.
    steps:
      - investigate: Read the hosting tunneler's log from the time of the dial.
        command: '@log-recent ziti-edge-tunnel 1h'
        expect: an error about the backend server. Silence suggests that the tunneler is hung or was asleep.
        run-on: the hosting tunneler's host
      - case: the hosting application is stopped, or its host is asleep or offline
        repair: Bring the hosting application back online.
        for: stopped
      - case: the backend server does not respond
        repair: Start that server, or restore the route or firewall rule between it and the hosting tunneler.
      - case: the hosting application is hung
        repair: Restart it. This command is for ziti-edge-tunnel.
        command: '@restart ziti-edge-tunnel'
        run-on: the hosting tunneler's host
        warning: restarting drops the application's connections.
    see-also: >-
      The router first logs `sending dial request to sdk` at info level with the `circuitId`, and no result. The
      circuit event's failure cause is `ROUTER_ERR_DIAL_TIMED_OUT`.

  - id: router-could-not-reach-server
    title: Router cannot reach the service's backend server
    category: circuits
    severity: error
    program: router
    operation: dial a service
    texts:
      - 'error creating route for [c/%s]: dial %s' # router/handler_ctrl/route.go
    capture: [circuitId, binding, destination, serviceId, sessionId, error]
    harmless-note: This is expected while the backend server restarts, provided that later dials succeed.
    retried: {subject: [destination]}
    meaning: The router hosts this service itself, and its connection to the backend failed.
    resolved-meaning: The dials reached the router that hosted the service, but its connections to the backend failed.
    causes:
      - cause: The backend server is down or listens on a different address or port.
        check: test the address in the error from the router's host or container.
        if: {not-text: [no such host], state: connect-fails}
      - id: name-unknown
        cause: The router cannot resolve the hostname in host.v1.
        check: run `getent hosts` with that name on the router.
        if: {text: [no such host], state: dns-fails}
      - cause: The host.v1 config uses `127.0.0.1`, which is the router's own host or container.
        if: {text: [127.0.0.1]}
      - id: too-many-open
        cause: The router has run out of file descriptors.
        check: review `LimitNOFILE` for the router's service.
        if: {text: [too many open files]}
    steps:
      - repair: Raise the open file limit, which is 65535 in the package, and restart the router.
        command: '@set-open-files ziti-router 262144 && @restart ziti-router'
        run-on: "{.at|the router's host}"
        warning: restarting drops all connections through this router.
        for: too-many-open
      - investigate: If the limit is reached again, find the service that holds the connections open.
        command: ziti fabric list circuits 'limit none'
        expect: far more rows for one service than for the others.
        for: too-many-open
      - check: Test the connection to the backend server, from inside the container if the router runs in one.
        command: '@test-port {.host} {.port}'
        expect: a successful connection. "Refused" means that nothing listens there, and a timeout suggests a firewall.
        run-on: "{.at|the router's host}"
        for: [not too-many-open or name-unknown, connect-fails]
      - repair: If the backend server does not accept connections, start it, or open its port in the firewall.
        for: [not too-many-open or name-unknown, connect-fails, server-down, any]
        risky: true
      - repair: If the server's name is right, restore its DNS record, or fix the router's resolver.
        if: {text: [no such host]}
        for: not too-many-open
      - repair: >-
          If the server is at a different address, correct it in the service's host.v1 config or static terminator.
          127.0.0.1 is the router itself.
        command: zlog rules show recipe-correct-backend-address
        for: not too-many-open
    see-also: >-
      In 1.7 and earlier, circuit events report `ROUTER_ERR_CONN_REFUSED` for a refused connection and
      `ROUTER_ERR_DIAL_TIMED_OUT` for any other network error, even `no such host`. 2.0.0 fixes this by adding
      `DNS_RESOLUTION_FAILED` and `RESOURCES_NOT_AVAILABLE` (openziti/ziti#3364, #3543).

  - id: host-config-forbids-destination
    title: Destination is not allowed by the service's host.v1 config
    category: circuits
    severity: error
    program: router
    operation: dial a service
    texts:
      - address '%s' is not in allowed addresses # tunnel/entities/service.go
      - port %s is not in allowed port ranges # tunnel/entities/service.go
      - protocol '%s' is not in allowed protocols # tunnel/entities/service.go
      - '%s required but not provided' # tunnel/entities/service.go
    capture:
      circuitId: circuitId
      binding: binding
      destination: destination
      serviceId: serviceId
      error: error
      rejected-port: {field: text, regex: 'port (\d+) is not in'}
      requested: {field: text, regex: "((?:address|port|protocol) \\S+) is not in allowed"}
      setting:
        - {field: text, regex: not in allowed addresses, text: allowedAddresses}
        - {field: text, regex: not in allowed port ranges, text: allowedPortRanges}
        - {field: text, regex: not in allowed protocols, text: allowedProtocols}
    meaning: >-
      The service forwards the destination that the client requests, and the hosting side rejected {requested|the
      request}.
    resolved-meaning: >-
      The service forwarded the client's destination, and the hosting side rejected {requested|the request}.
    causes:
      - cause: The intercept.v1 config covers more addresses, ports or protocols than host.v1 allows.
        check: >-
          compare the service's intercept.v1 with `allowedAddresses`, `allowedPortRanges` and `allowedProtocols`.
        resolved-meaning: The intercept.v1 config covered more than host.v1 allowed.
        if: {text: [is not in allowed]}
      - id: required-but-not
        cause: The client sent no destination to forward, as happens when it dials through an SDK or in proxy mode.
        check: host.v1 sets `forwardAddress` or `forwardPort`.
        if: {text: [required but not provided]}
    steps:
      - check: Find the name of the service's host config.
        command: ziti edge list service configs {.service,serviceId|the service}
        expect: a config of type host.v1 or host.v2.
        for: any
      - repair: >-
          Add {requested|the destination} to `{setting|allowedAddresses}` in host.v1. If it should stay blocked,
          remove it from intercept.v1 instead.
        command: '@edit-service-config {.config|the config name}'
        run-on: any host with the ziti CLI
        warning: every identity that can dial a service with this config gains access to what you add.
        for: not required-but-not
        risky: true
      - repair: >-
          If the client cannot dial through an intercept, replace the `forward` and `allowed` settings in host.v1 with a
          fixed `address`, `port` and `protocol`.
        command: '@edit-service-config {.config|the config name}'
        run-on: any host with the ziti CLI
        warning: fixed values send every client of this config to that one destination.
        for: required-but-not
    see-also: >-
      To edit a config, save it with `ziti edge show config NAME` and apply a copy with `ziti edge update config NAME -f
      FILE`, which replaces all of it. A hosting tunneler logs this error itself, and the router wraps it in
      `failed to establish connection with
      terminator address`. In 2.0 and later, circuit events report `ROUTER_ERR_PORT_NOT_ALLOWED` for ports.

  - id: router-lacks-binding
    title: Router cannot use the terminator's binding or address
    category: circuits
    severity: error
    program: router
    operation: dial a service
    texts:
      - 'error creating route for [c/%s]: xgress factory [%s] not found' # router/handler_ctrl/route.go
      - {text: 'xgress factory [%s] not found', generic: true} # router/env/registry.go; also for a listener at startup
      - cannot dial on invalid address [%s] # router/xgress_transport/dialer.go
      - unable to create dialer for [c/%s] # router/handler_ctrl/route.go
    capture:
      circuitId: circuitId
      binding: binding
      destination: destination
      serviceId: serviceId
      error: error
      routerId: {field: text, regex: ' on \[r/([^\]]+)\]'} # if the error is relayed from another router
      backend: {field: destination, regex: '^((?:tcp|udp):[\w.-]+:\d+)$'} # only if it is well formed
    meaning: >-
      The terminator's xgress binding is unknown or misconfigured on this router, or its address cannot be parsed.
      Dials to this terminator fail.
    causes:
      - cause: A static terminator has a mistyped binding or an address without the `tcp:` prefix.
        check: review the Binding and Address columns of `ziti fabric list terminators`.
      - cause: The address of the terminator is not in the form `tcp:HOST:PORT` or `udp:HOST:PORT`.
        if: {text: [not parsed]}
      - id: unable-create-dialer
        cause: The router's configuration has no `edge:` section or has invalid options under `dialers:`.
        if: {text: [unable to create dialer]}
    steps:
      - repair: >-
          Add the `edge:` section or fix the `dialers:` options in the router's configuration, then restart the
          router.
        command: '@edit-config ziti-router && @restart ziti-router'
        run-on: the router's host
        warning: restarting drops all connections through this router.
        for: unable-create-dialer
      - check: Find the terminator with the wrong Binding or Address.
        command: ziti fabric list terminators 'service="{serviceId}"'
        expect: for a static terminator, a binding such as `transport` and an address such as `tcp:HOST:PORT`.
      - repair: >-
          Create a replacement with the intended `--binding` and the old `--cost`, `--precedence` and `--instance-id`.
        command: ziti fabric create terminator {.service,serviceId|the service} {routerId,node.routerId|the ID that ziti fabric list routers shows} {backend|the address as tcp:HOST:PORT}
      - check: Check that the replacement is listed, and note the ID of the incorrect terminator.
        command: ziti edge list service terminators {.service,serviceId|the service}
        expect: both terminators.
      - repair: Once the replacement exists, delete the incorrect terminator.
        command: ziti fabric delete terminator {.id|the ID of the terminator}
        warning: >-
          deletion is permanent. Do not delete `edge` or `tunnel` terminators, which hosting applications and routers
          manage.
        risky: true
    see-also: The controller logs `unhandled error code`, followed by the reason.
    samples:
      match:
        - '{"error":"error creating route for [c/Qx3k]: xgress factory [tunel] not found","file":"github.com/openziti/ziti/v2/router/handler_ctrl/route.go:130","level":"error","msg":"failure while handling route update","time":"2026-11-22T20:02:53.424Z"}'
      no-match:
        - '{"file":"github.com/openziti/ziti/v2/router/router.go:845","level":"fatal","msg":"error getting xgress factory [egde] (xgress factory [egde] not found)","time":"2026-11-22T20:02:53.424Z"}'

  - id: route-over-lost-link
    title: Circuit was routed over a link that no longer exists
    resolved-headline: Circuits were routed over a link that had closed
    category: circuits
    severity: warning
    program: router
    operation: dial a service
    texts:
      - invalid link destination %s # router/forwarder/forwarder.go
    capture:
      circuitId: circuitId
      ctrlId: ctrlId
      linkId: linkId
      error: error
      routerId: {field: text, regex: ' on \[r/([^\]]+)\]'} # if the error is relayed from another router
    harmless-note: Isolated occurrences are expected just after a link fails.
    retried: {subject: [linkId]}
    meaning: >-
      The controller chose a link that this router has already closed. The router reports the fault, and the
      controller removes the link and tries an alternate path.
    resolved-meaning: The controller still listed a link that this router had closed, so routes over it failed.
    causes:
      - cause: The link had just failed.
        check: the router logs `link closed` with the same link ID.
      - cause: The controller's and the router's link tables are out of sync.
        check: run `ziti fabric validate router-links 'name="<router>"'`.
    steps:
      - check: Validate the router's links against the controller.
        command: ziti fabric validate router-links 'id="{routerId,node.routerId|the ID that ziti fabric list routers shows}"'
        expect: no errors if the link had only just failed. The controller then reroutes automatically.
      - repair: If differences remain, restart the router.
        command: '@restart ziti-router'
        run-on: the router's host
        warning: restarting drops all connections through this router.
    see-also: >-
      The controller logs `link fault` and `removing failed link`. In 2.0.0 and later, circuit events report
      `ROUTER_ERR_INVALID_LINK_DESTINATION`; earlier versions have no specific cause code (openziti/ziti#1580).

  - id: router-route-queue-full
    title: Router could not queue a route request
    category: circuits
    severity: error
    program: router
    operation: dial a service
    texts:
      - error queuing route processing to pool # router/handler_ctrl/route.go
    capture: [circuitId, attempt, binding, destination, serviceId, error]
    retried: {}
    meaning: The router dropped a route request without responding, so the controller times out creating the circuit.
    causes:
      - cause: Unresponsive backend servers are tying up the dial workers.
        check: many `failure while handling route update` messages contain `i/o timeout`.
      - cause: The dial rate exceeds the capacity of 128 workers and a queue of 1,000.
        check: review `pool.route.handler.queue_size` and `.busy_workers` in `ziti fabric inspect metrics <router-id>`.
    steps:
      - investigate: Look for an unresponsive backend server, whose address precedes `i/o timeout`.
        command: "@log-recent ziti-router 1h | @search 'i/o timeout'"
        expect: many lines with one address. No output means that the dial rate itself is too high.
        run-on: the router's host
      - case: a server is unresponsive
        repair: Start it, or restore the route to it, so that the queue can drain.
      - case: otherwise
        repair: >-
          Raise `xgressDialWorkerCount` (default 128) and `xgressDialQueueLength` (default 1000) under `forwarder:`, each
          to at most 10000, and restart the router.
        command: '@edit-config ziti-router && @restart ziti-router'
        run-on: the router's host
        warning: restarting drops all connections through this router.
      - prevent: If the queue still fills, spread the hosted services across more routers.
    see-also: The controller logs `timeout creating routes` 10 seconds later.

  - id: router-route-answer-not-sent
    title: Router could not send a route response to the controller
    category: circuits
    severity: warning
    program: router
    operation: dial a service
    texts:
      - send response failed # router/handler_ctrl/route.go
      - send failure response failed # router/handler_ctrl/route.go
    capture: [circuitId, attempt, binding, destination, error]
    harmless-note: One occurrence is expected while the controller restarts.
    harmless:
      - {stop: 30s}
    retried: {}
    meaning: The router processed a route request, but the controller never received the result.
    causes:
      - cause: The control channel is down or congested.
        check: look for control channel errors in the router's log.
    steps:
      - check: Check that the controller is reachable at the address under `ctrl:` in the router's configuration.
        command: '@test-port {.controller|the controller hostname} {.control-port|its control port}' # the line's port is the backend's
        expect: >-
          a successful connection. A refusal means that nothing listens there, and a timeout suggests a firewall.
        run-on: the router's host
        for: connect-fails
      - repair: If the controller is unreachable, start it, or restore the route or firewall rule for its control port.
    see-also: The controller logs `timeout creating routes` with the same `circuitId`.
