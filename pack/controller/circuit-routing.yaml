# Failures while the controller routes a circuit.
version: 1

signatures:
  - id: circuit-attempt-failed
    aliases: [circuit-failed]
    title: Circuit route attempt failed
    category: circuits
    severity: warning
    program: controller
    operation: dial a service
    texts:
      - {text: route attempt for circuit failed, generic: true, quote: route-attempt-failed} # controller/network/network.go
      - {text: 'received failed route status from [r/%s] for attempt [#%s] of [s/%s] (%s)', generic: true, quote: route-failed, values: [_, _, circuitId]} # controller/network/routesender.go
      - {text: 'error creating route for [s/%s] on [r/%s] (%s)', generic: true, values: [circuitId]} # controller/network/routesender.go
    capture: [circuitId, serviceId, serviceName, sessionId, apiSessionId, attemptNumber, error]
    harmless-note: This is harmless if the retry succeeds.
    harmless:
      - {without: [circuit-retries-exceeded], within: 2m, same: [circuitId]}
    retried: {}
    meaning: >-
      A router could not set up its part of the circuit. The
      controller makes two attempts by default (`network.createCircuitRetries`) and may choose another terminator.
    causes:
      - cause: The application behind the service rejected the connection or timed out.
        confirmed-by: [connection refused, rejected by application, i/o timeout]
      - cause: The hosting application disconnected and left a stale terminator.
        confirmed-by: [host for terminator address … not found]
    steps:
      - investigate: >-
          Search for `circuit creation failed after` with this circuit ID. A retry that finds no terminator or path
          logs only `responded with error`, without the ID.
        command: '@log-recent ziti-controller 1h | grep -wF {circuitId}'
        run-on: the controller's host
      - repair: If dials keep failing, analyze the log of the router that reported the error.
        command: '@log-recent ziti-router 1h | zlog'
        run-on: that router's host
    see-also: >-
      The terminating router logs `failure while handling route update` for the same circuit, whose ID appears in
      `[s/…]`. In 1.x, `attemptNumber` runs 1, 2 and then 3 in the final message. In 2.0 and later, it runs 1, 1, 2.

  - id: routers-did-not-answer-in-time
    title: Controller timed out creating routes for a circuit
    resolved-headline: 'Dials failed for {duration}: the controller timed out creating routes'
    category: circuits
    severity: error
    program: controller
    operation: dial a service
    texts:
      - {text: 'timeout creating routes for [s/%s]', values: [circuitId]} # controller/network/routesender.go
    capture: [circuitId, serviceId, serviceName, sessionId, attemptNumber, error]
    harmless-note: A single timeout is expected when a router goes down.
    retried: {}
    meaning: A router on the path did not confirm its route within `network.routeTimeoutSeconds` (10 by default).
    resolved-meaning: >-
      A router on the path did not confirm its routes within `network.routeTimeoutSeconds` (10 by default).
    causes:
      - cause: >-
          The server behind a manually created `edge_transport` or `transport` terminator drops packets, so the router
          waits for the OS connect timeout.
        check: the terminating router logs `failure while handling route update` for this circuit a minute or two later.
      - cause: The terminating router is overloaded.
        check: it logs `error queuing route processing to pool`.
      - cause: A router's control channel is congested or down.
        check: >-
          the controller logs `failure sending route message` or `heartbeat not received in time` for a router on the
          path.
    steps:
      - investigate: Search the terminating router's log for the circuit. The error may appear a minute or two later.
        command: '@log-recent ziti-router 1h | grep -wF {circuitId}'
        expect: a dial error that names the backend server, or nothing if the route never arrived.
        run-on: the terminating router's host
      - case: it names the backend server
        check: Test the connection to that server.
        command: '@test-port {.host} {.port}'
        expect: a timeout. Start its host, or correct the firewall or route in front of it.
        run-on: the terminating router's host
      - case: otherwise
        check: Search the controller's log for missed heartbeats from routers on the path.
        command: "@log-recent ziti-controller 1h | @search 'heartbeat not received'"
        expect: the router that is overloaded or has a poor connection. Run zlog on its log.
        run-on: the controller's host
      - prevent: >-
          If the terminator uses `edge_transport` or `transport`, set `connectTimeout: 5s` in that binding's `options`
          under `dialers:` so that the router reports errors in time.
        command: '@change-config'
        run-on: the terminating router's host
        warning: this requires a router restart, which drops all connections through it.
    see-also: >-
      At debug level, the controller logs `received successful route status from [r/…]` for each router that
      responded. A late response appears as `not routing circuit (and not smart re-route)`. The circuit event's cause
      is `ROUTER_RESPONSE_TIMEOUT`.

  - id: terminator-misconfigured
    title: Terminator has an invalid binding or address
    category: circuits
    severity: error
    program: controller
    operation: dial a service
    texts:
      - unhandled error code # controller/network/routesender.go
    capture: [circuitId, serviceId, sessionId, attemptNumber, errorCode]
    meaning: >-
      With `errorCode` 2, the terminating router cannot use the terminator, so dials fail until it is corrected. Text
      logs may print the code as a memory address.
    causes:
      - cause: A manually created terminator has a misspelled binding or an address without `tcp:`.
        check: review the Binding and Address columns in `ziti fabric list terminators 'limit none'` for the service.
      - cause: The router's configuration has no `edge:` section or has invalid `dialers:` options.
        check: the next message contains `unable to create dialer`.
      - cause: A 2.x router reported another dial error with a code that a 1.x controller does not know.
        check: '`errorCode` is 5 or higher. The terminator itself is then valid.'
        if: {versions: <2.0}
    steps:
      - investigate: Read the next log message, which identifies the router and the reason.
      - case: it reports `unable to create dialer`
        repair: Fix the router's `edge:` section and `dialers:` options, then restart it.
        command: '@edit-config ziti-router && @restart ziti-router'
        run-on: that router's host
        warning: restarting drops all connections through the router.
      - case: it mentions an `xgress factory` or `invalid address`
        check: Find the terminator with the wrong binding or address.
        command: ziti fabric list terminators 'service="{serviceId}"'
        expect: a misspelled binding, or an address that is not `tcp:<host>:<port>`.
      - case: it mentions an `xgress factory` or `invalid address`
        repair: Create a replacement, adding any `--instance-id`, `--cost` and `--precedence` that it has.
        command: ziti fabric create terminator {serviceId} {.router} tcp:{.host}:{.port}
        expect: the new terminator's ID. Do not continue without it.
      - case: it mentions an `xgress factory` or `invalid address`
        repair: Delete the faulty terminator.
        command: ziti fabric delete terminator {.id|the ID of the terminator}
        warning: >-
          deleting a terminator is permanent. Do not delete `edge` or `tunnel` terminators, which hosting applications
          and routers manage.
        risky: true
    see-also: >-
      The next message contains `xgress factory […] not found` or `cannot dial on invalid address`. The circuit event
      reports only `ROUTER_ERR_GENERIC`.

  - id: late-answer-of-a-router
    title: Controller received a late route response from a router
    category: circuits
    severity: info
    program: controller
    operation: dial a service
    texts:
      - did not find route sender for [s/%s] # controller/network/routesender.go
      - not routing circuit (and not smart re-route), sending unroute # controller/handler_ctrl/route_result.go
      - 'received successful route status from [r/%s] for alien attempt [#%s (not #%s)] of [s/%s]' # controller/network/routesender.go
      - {text: 'received failed route status from [r/%s] for alien attempt [#%s (not #%s)] of [s/%s]', quote: route-failed} # controller/network/routesender.go
    capture: [circuitId, routerId]
    harmless-note: >-
      The message `did not find route sender` alone is always harmless. The others are side effects of an earlier dial
      failure.
    meaning: >-
      The controller was no longer waiting for this response. On its own, `did not find route sender` means that a
      live circuit was rerouted. If `not routing circuit` follows, the dial had already failed and its partial routes
      are being removed.
    causes:
      - cause: Another router on the path had already rejected the route.
        check: '`route attempt for circuit failed` appears just before with the same `circuitId`.'
      - cause: The router responded after the route timeout.
        check: '`timeout creating routes` appears seconds earlier for the same circuit.'
    steps:
      - investigate: Investigate the earlier dial failure, if there is one. These messages need no action.
    see-also: A `rerouting circuit` or `rerouted circuit` message with the same circuit ID confirms a reroute.

  - id: route-message-not-sent
    title: Controller failed to send a route message to a router
    category: circuits
    severity: error
    program: controller
    operation: dial a service
    texts:
      - failure sending route message # controller/network/routesender.go
      - error sending route message # controller/network/network.go
    capture: [routerId, circuitId, sessionId, serviceId, attemptNumber, timeout, error]
    harmless-note: A single failure is expected when a router disconnects.
    retried: {}
    meaning: >-
      The route could not be sent within a few seconds. `error sending route message` is about the reroute of an
      existing circuit, and can also mean that the router did not respond in time.
    causes:
      - cause: The router's control channel just closed.
        check: the controller logs `disconnected` for this `routerId`.
      - cause: A slow network or an overloaded router is congesting the control channel.
        check: look for `heartbeat not received in time` or `unable to check queue time`.
    steps:
      - check: Check whether the router is online.
        command: ziti fabric list routers 'id="{routerId}"'
        expect: true in the ONLINE column.
      - check: >-
          If the router is offline or the error persists, test its connection to the controller address under `ctrl:`
          in its configuration.
        command: '@test-port {.controller|the controller hostname} {.port}'
        expect: a connection. A refusal means that nothing is listening, and a timeout points to a firewall or route.
        run-on: the router's host
    see-also: After `failure sending route message`, the attempt fails with `timeout creating routes`.

  - id: circuit-response-not-delivered
    title: Controller could not send a circuit response to a router
    category: circuits
    severity: warning
    program: controller
    operation: dial a service
    texts:
      - failed to send create circuit response # controller/handler_edge_ctrl/create_circuit.go
      - failed to send create circuit v3 response # controller/handler_edge_ctrl/create_circuit_v3.go, from 2.0.0-pre8
      - failed to send CreateCircuitForServiceResponse # controller/handler_edge_ctrl/create_tunnel_circuit.go
      - failed to send CreateTunnelCircuitV2Response # controller/handler_edge_ctrl/create_tunnel_circuit_V2.go, from 1.1.0
      - unable to respond with success to create circuit request for circuit %s (%s) # controller/handler_ctrl/circuit_request.go
      - unable to respond with failure to create circuit request for service # controller/handler_ctrl/circuit_request.go
      - failed to send error response # controller/handler_edge_ctrl/common.go
    capture: [token, routerId, serviceId, service, sendError, error]
    harmless-note: A single failure next to a `disconnected` message is expected.
    retried: {subject: [routerId]}
    meaning: The result of a dial or bind could not be sent over the control channel, so the request times out.
    causes:
      - cause: The router disconnected while the dial was in progress.
        check: the controller logs `disconnected` for this `routerId`.
    steps:
      - investigate: Find the router's `disconnected` message to learn why its control channel closed.
        command: '@log-recent ziti-controller 1h | @search disconnected'
        expect: a line with the router's ID at that time. Run zlog on that router's log for the reason.
        run-on: the controller's host
