version: 1

signatures:
  - id: circuit-attempt-failed
    was: [circuit-failed]
    title: One attempt to reach the host failed
    category: circuits
    severity: warning
    program: controller
    attempt: dial a service
    texts:
      - {text: route attempt for circuit failed, weak: true} # controller/network/network.go
      - {text: 'received failed route status from [r/%s] for attempt [#%s] of [s/%s] (%s)', weak: true} # controller/network/routesender.go
      - {text: 'error creating route for [s/%s] on [r/%s] (%s)', weak: true} # controller/network/routesender.go
    capture: [circuitId, serviceId, serviceName, sessionId, apiSessionId, attemptNumber, error]
    normal: If no `circuit creation failed after` with the same circuitId follows, the next attempt worked.
    harmless:
      - {without: [circuit-retries-exceeded], within: 2m, same: [circuitId]}
      - {lasts: 5m}
    meaning: >-
      One attempt to build a connection failed at the router named in [r/…]; the text in the innermost brackets is that
      router's reason. The controller tries twice by default (network.createCircuitRetries), the second time perhaps with
      another host.
    causes:
      - cause: the application behind the service refused or did not answer
        check: 'the innermost text: `connection refused`, `rejected by application`, `i/o timeout`'
      - cause: the host has just gone, its terminator was still there
        check: 'innermost text: `host for terminator address … not found`'
    steps:
      - do: >-
          See whether the next attempt worked: then no `circuit creation failed after` with this circuitId follows, and
          you need to do nothing.
        command: journalctl -u ziti-controller -o cat --since '1 hour ago' | grep {circuitId}
        machine: the controller's machine
      - do: If it failed as well, act on the text in the innermost brackets, at the router named in [r/…].
    beside: >-
      The hosting router's log has `failure while handling route update` with the same circuitId. attemptNumber: 1.x counts 1,
      2 (and 3 in the closing line); from 2.0 it is 1, 1 and 2. [s/…] is the circuit id, not a session.

  - id: routers-did-not-answer-in-time
    title: A router did not answer in time
    category: circuits
    severity: error
    program: controller
    attempt: dial a service
    texts:
      - timeout creating routes for [s/%s] # controller/network/routesender.go
    capture: [circuitId, serviceId, serviceName, sessionId, attemptNumber, error]
    normal: Once, while a router goes down.
    harmless:
      - {lasts: 2m}
    meaning: >-
      One of the routers on the path did not report within network.routeTimeoutSeconds (10 by default) that its part of
      the connection is ready.
    causes:
      - cause: >-
          a terminator made by hand (binding edge_transport or transport): the router waits for the server as long as its
          operating system does, and the server drops packets silently
        check: 'hosting router: `failure while handling route update` with this circuitId, a minute or two later'
      - cause: the hosting router is overloaded
        check: 'hosting router: `error queuing route processing to pool`'
      - cause: the control channel to a router is overloaded or dead
        check: 'controller: `failure sending route message`, `heartbeat not received in time` with a routerId of the path'
    steps:
      - do: First look at the router in front of the host. It may write only a minute or two later why it failed.
        command: journalctl -u ziti-router -o cat --since '1 hour ago' | grep {circuitId}
        machine: the hosting router's machine
      - do: See whether the server behind it answers.
        command: nc -vz {.host} {.port}
        machine: the hosting router's machine
      - do: >-
          See whether the routers on the way are overloaded or cut off: look for `heartbeat not received in time` in the
          controller's log.
        command: journalctl -u ziti-controller -o cat --since '1 hour ago' | grep 'heartbeat not received'
        machine: the controller's machine
      - do: >-
          If somebody made the terminator by hand (binding edge_transport or transport), set `connectTimeout: 5s` under
          `options` of that binding in `dialers:`. Then the reason comes in time.
        machine: the hosting router's machine
        danger: The router must be restarted for it, which cuts the connections that run over it.
    beside: >-
      At debug the controller writes `received successful route status from [r/…]` for each router that did answer. A late
      answer shows as `not routing circuit (and not smart re-route)`. Circuit event: ROUTER_RESPONSE_TIMEOUT.

  - id: terminator-misconfigured
    title: The terminator is set up wrongly
    category: circuits
    severity: error
    program: controller
    attempt: dial a service
    texts:
      - unhandled error code # controller/network/routesender.go
    capture: [circuitId, serviceId, sessionId, attemptNumber, errorCode]
    meaning: >-
      The hosting router cannot use the terminator at all: it does not know the binding, or the address is no address.
      Dials fail until somebody corrects it. errorCode is 2; in text logs it may show as a memory address.
    causes:
      - cause: a terminator that was made by hand has a mistyped binding, or an address without `tcp:`
        check: ziti fabric list terminators 'service.name="NAME"' (columns Binding, Address)
      - cause: the router's configuration has no `edge:` section, or wrong options under `dialers:`
        check: the next line says `unable to create dialer`
    steps:
      - do: 'Read the next line of this log: it names the router and the reason.'
      - do: >-
          If it names an `xgress factory` or an `invalid address`, look for the wrong terminator (columns Binding and
          Address).
        command: ziti fabric list terminators 'service.id="{serviceId}"'
      - do: Make a right one first.
        command: ziti fabric create terminator {.service} {.router} tcp:{.host}:{.port}
        machine: where you are logged in
      - do: Then delete the wrong one by its own id.
        command: ziti fabric delete terminator {.id|the ID of the terminator}
        machine: where you are logged in
        danger: >-
          A deleted terminator does not come back by itself. Do not touch those with binding `edge` and `tunnel`: hosts
          and routers manage them.
      - do: >-
          If it says `unable to create dialer`, correct that router's configuration instead: `edge:` must be there, and the
          options under `dialers:` must be right. Then restart the router.
        command: sudo systemctl restart ziti-router
        machine: that router's machine
        danger: This cuts the connections that run over the router.
    beside: >-
      The next line names router and reason: `xgress factory […] not found` or `cannot dial on invalid address`. The circuit
      event says only ROUTER_ERR_GENERIC.

  - id: late-answer-of-a-router
    title: A router's answer came too late to count
    category: circuits
    severity: info
    program: controller
    attempt: dial a service
    texts:
      - did not find route sender for [s/%s] # controller/network/routesender.go
      - not routing circuit (and not smart re-route), sending unroute # controller/handler_ctrl/route_result.go
      - 'received successful route status from [r/%s] for alien attempt [#%s (not #%s)] of [s/%s]' # controller/network/routesender.go
      - 'received failed route status from [r/%s] for alien attempt [#%s (not #%s)] of [s/%s]' # controller/network/routesender.go
    capture: [circuitId, routerId]
    normal: '`did not find route sender` alone: always. The others: they only follow a dial that had failed already.'
    meaning: >-
      A router's answer about a connection came when the controller no longer waited for it. `did not find route sender`
      alone comes whenever a live connection is moved to another path: nothing is wrong. With `not routing circuit` after
      it, the dial had failed before, and the unfinished parts are removed.
    causes:
      - cause: another router on the path had already refused
        check: 'just before, with the same circuitId: `route attempt for circuit failed` with a reason'
      - cause: the router was slower than the controller waits
        check: 'some seconds before: `timeout creating routes` with the same circuit id'
    steps:
      - do: These lines need nothing. If a dial had failed before, act on that one.
    beside: '`rerouting circuit` or `rerouted circuit` with the same circuit id means a moved connection.'

  - id: route-message-not-sent
    title: A router was not told about a connection
    category: circuits
    severity: error
    program: controller
    attempt: dial a service
    texts:
      - failure sending route message # controller/network/routesender.go
      - error sending route message # controller/network/network.go
    capture: [routerId, circuitId, sessionId, serviceId, attemptNumber, timeout, error]
    normal: Once, at the moment a router goes away.
    harmless:
      - {lasts: 2m}
    meaning: >-
      The controller could not send a router its part of a connection within some seconds. `error sending route message`
      also comes when the router got it but did not answer in time.
    causes:
      - cause: the control channel to the router just broke
        check: 'controller: `disconnected` with the routerId'
      - cause: the control channel is overloaded (slow network, overloaded router)
        check: '`heartbeat not received in time`, `unable to check queue time`'
    steps:
      - do: See whether the router is online.
        command: ziti fabric list routers 'id="{routerId}"'
      - do: >-
          If it is offline, or this goes on, repair the connection between router and controller. Test it from the router;
          the address is under `ctrl:` in its configuration.
        command: nc -vz {.controller|the host of the controller} {.port}
        machine: the router's machine
    beside: >-
      Ends in `timeout creating routes` for the dial. The text is the same for a connection that is moved to another path
      (`rerouting circuit` before it).

  - id: circuit-response-not-delivered
    title: The controller's answer did not reach a router
    category: circuits
    severity: warning
    program: controller
    attempt: dial a service
    texts:
      - failed to send create circuit response # controller/handler_edge_ctrl/create_circuit.go
      - failed to send create circuit v3 response # controller/handler_edge_ctrl/create_circuit_v3.go, from 2.0.0-pre8
      - failed to send CreateCircuitForServiceResponse # controller/handler_edge_ctrl/create_tunnel_circuit.go
      - failed to send CreateTunnelCircuitV2Response # controller/handler_edge_ctrl/create_tunnel_circuit_V2.go, from 1.1.0
      - unable to respond with success to create circuit request for circuit %s (%s) # controller/handler_ctrl/circuit_request.go
      - unable to respond with failure to create circuit request for service # controller/handler_ctrl/circuit_request.go
      - failed to send error response # controller/handler_edge_ctrl/common.go
    capture: [token, routerId, serviceId, service, sendError, error]
    normal: Once, next to `disconnected`.
    harmless:
      - {lasts: 2m, same: [routerId]}
    meaning: >-
      The controller had finished a dial, with or without success, and could not tell the router because their connection
      had broken. The client runs into its timeout.
    causes:
      - cause: the control channel closed in that moment
        check: 'controller: `disconnected` with the routerId'
    steps:
      - do: 'Find out why the router lost the controller at that moment: look for `disconnected` with the same routerId.'
        command: journalctl -u ziti-controller -o cat --since '1 hour ago' | grep disconnected
        machine: the controller's machine
