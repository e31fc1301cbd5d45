# Circuit failures on a router.
version: 1

signatures:
  - id: controller-operation-failed
    title: Controller rejected a router's request
    category: circuits
    severity: warning
    program: controller
    operation: host a service
    texts:
      - {text: operation failed, generic: true} # controller/handler_edge_ctrl/common.go
    capture: [routerId, operation, token, error]
    harmless-note: A failed `health.event` is expected while a hosting application stops.
    harmless:
      - {when: {operation: health.event}}
    retried: {subject: [operation]}
    meaning: >-
      The controller could not complete {operation|a request} for a router. A failed health event only affects counters,
      but without its terminator, a router does not host the service.
    causes:
      - cause: The terminator or session no longer exists.
        check: read `error`.
      - {id: tunnel-create-terminator, if: {text: [tunnel.create.terminator]}}
    steps:
      - repair: Find the policy that the router's identity lacks for the service, and follow that answer.
        command: ziti edge policy-advisor identities {routerId} {.service} -q | zlog
        for: tunnel-create-terminator
      - check: If the operation is a health event, investigate only if the failures persist.
        for: not tunnel-create-terminator

  - id: circuit-cut-for-lack-of-path
    title: Controller could not reroute a circuit
    resolved-headline: Controller could not reroute circuits for {duration}
    category: circuits
    severity: error
    program: controller
    operation: forward data
    texts:
      - {text: 'error rerouting circuit, removing', quote: reroute-failed} # controller/network/network.go
      - error re-routing circuit # controller/network/network.go
      - error sending route to [r/%s] # controller/network/network.go
      - error sending smart route update to router # controller/network/network.go
    capture: [circuitId, linkId, routerId, attempt, error]
    harmless-note: This is expected when a router stops or restarts, for circuits that start or end there.
    retried: {}
    meaning: >-
      There was no alternate path for the circuit, or a router did not accept the new route. The client of a circuit
      that was removed must reconnect.
    resolved-meaning: >-
      There was no alternate path, or a router did not accept the new route. The clients of removed circuits had to
      reconnect.
    causes:
      - cause: No link or transit router is left between the circuit's routers.
        check: run `ziti fabric list links`.
        confirmed-by: [can't route from]
        if: {not-text: [smart route update]}
      - cause: The initiating or terminating router disconnected.
        check: the controller logs `disconnected` with that `routerId`.
      - cause: Smart routing was moving the circuit to a cheaper path, so its old path may still work.
        if: {text: [smart route update]}
    steps:
      - check: List the remaining links between the initiating and terminating routers.
        command: ziti fabric list links 'true limit none'
        expect: a chain of links between them with the status up. A gap shows which link or router failed.
      - repair: If a link is missing, put the logs of its two routers in logs/, and follow that answer.
        command: zlog logs/
      - confirm: Connect again from an affected client, and confirm that the connection stays up.
      - prevent: Add a redundant path through another router.
    see-also: >-
      Clients see their connection close. Before 2.1.0, a reroute can choose the router that just disconnected
      (openziti/ziti#4079).

  - id: router-cannot-reach-owning-controller
    title: Router cannot report circuit faults to a controller
    category: circuits
    severity: warning
    program: router
    operation: close a connection
    texts:
      - no ctrl channel, cannot request circuit confirmations # router/forwarder/scanner.go
      - error sending confirmation request # router/forwarder/scanner.go
      - unable to report circuit fault, no control channel for controller # router/forwarder/faulter.go, from 1.8.0-pre1
      - no control channel for controller # router/forwarder/faulter.go, until 1.7.2
      - error sending fault report # router/forwarder/faulter.go
      - control channel not available # router/handler_xgress/close.go, until 2.0.8
      - error sending fault # router/handler_xgress/close.go, until 2.0.8
      - giving up on circuit fault, controller may still hold the circuit # router/forwarder/endpoint_faulter.go, from 2.0.9
      - cannot report circuit endpoint fault, no controller for circuit # router/forwarder/faulter.go, from 2.0.9
    capture: [ctrlId, circuitId, error]
    harmless-note: This is expected while a controller restarts.
    harmless:
      - {stop: 30s}
    retried: {limit: 10m, subject: [ctrlId]}
    meaning: >-
      The router could not report failed or idle circuits, because it had no control channel to the controller or the
      send failed. Dead circuits can remain listed on that controller.
    causes:
      - cause: The controller in `ctrlId` is down or unreachable.
        check: run `ziti fabric inspect connected-routers`.
      - cause: The controller was removed from the cluster.
        check: run `ziti fabric list controllers`.
    steps:
      - check: Check whether the router is connected to {ctrlId|each controller}.
        command: ziti fabric inspect connected-routers
        expect: >-
          the router in every controller's list. If a running controller lacks it, check the firewall and route between
          them.
      - repair: If a controller is down and has not been removed from the cluster, start it.
        command: '@start ziti-controller'
        run-on: the controller's host
        for: stopped
      - confirm: Confirm that the router no longer logs this error.

  - id: tunnelled-data-cannot-be-decrypted
    title: Router's tunneler could not decrypt a message
    category: circuits
    severity: warning
    program: router
    operation: forward data
    texts:
      - crypto failed on msg of size=%s, headers=%s # router/xgress_common/connection.go
    capture: [error]
    retried: {}
    meaning: The affected end-to-end encrypted connection was closed.
    causes:
      - cause: Data was lost or reordered in transit, or the client's SDK has a bug.
        check: compare client and router versions, and note whether it is always the same client.
    steps:
      - repair: If the application has not reconnected, open its connection again.
      - confirm: Repeat the transfer, and confirm that it completes.
      - prevent: If the error recurs, upgrade the client or router, whichever is older.
        upgrades: router
        warning: the upgrade restarts that process and drops its connections.

  - id: circuit-cleanup-not-delivered
    title: Controller could not send an unroute to a router
    category: circuits
    severity: info
    program: controller
    operation: close a connection
    texts:
      - error sending cleanup unroute for circuit # controller/network/network.go
      - router for circuit cleanup not connected # controller/network/network.go, from 0.34.0
      - error sending abandoned cleanup unroute for circuit to router # controller/network/network.go
      - router not connected for circuit, abandoned cleanup # controller/network/network.go, from 0.34.0
      - error sending unroute to [r/%s] (%s) # controller/network/network.go
      - error sending unroute to removed path node [r/%s] # controller/network/network.go, from 2.0.0-pre4
      - error sending unroute for circuit to router in response to forwarding fault # controller/network/fault.go
      - error sending unroute to router for circuit # controller/handler_ctrl/circuit_confirmation.go
      - error sending unroute message to router # controller/handler_ctrl/route_result.go
    capture: [circuitId, routerId]
    harmless-note: This is expected whenever a router disconnects.
    meaning: The router will clean up the closed circuit automatically within a minute or two.

  - id: answer-to-client-not-sent
    title: Router could not send a control message to a client
    category: circuits
    severity: info
    program: router
    operation: dial a service
    texts:
      - failed to send state response # router/xgress_edge/listener.go
      - failed to send state closed # router/xgress_edge/listener.go, from 1.6.0
      - failed to send state closed message # router/xgress_edge/listener.go, from 1.7.0
      - unable to send close msg to edge client # router/xgress_edge/fabric.go
      - unable to send FIN to edge client on fabric-to-xgress close # router/xgress_edge/fabric.go, from 2.1.0-pre1
      - failed to send hop response # router/xgress_edge/listener.go
    capture: [connId, circuitId, error]
    harmless-note: This is expected when a client disconnects.
    meaning: The client had disconnected or was reading too slowly to receive a state change or traceroute response.

  - id: client-protocol-trouble
    title: Router received a client message with an invalid type or connection ID
    category: circuits
    severity: info
    program: router
    operation: dial a service
    texts:
      - error adding to msg mux # router/xgress_edge/listener.go
      - connId not set. unable to process connect message # router/xgress_edge/listener.go
      - connId not set. unable to process connectv2 message # router/xgress_edge/listener.go, from 2.1.0-pre1
      - connId not set. unable to process bind message # router/xgress_edge/listener.go
      - unexpected message type, closing connection # router/xgress_edge/fabric.go
      - received edge data message for unknown conn id, data may be from a non-xgress client on an xgress circuit # router/xgress_edge/listener.go, from 2.0.0-pre10
    capture: [connId, identityId, channel, error]
    harmless-note: Isolated messages are expected as connections close.
    meaning: The message had an unexpected type, or its connection ID was missing, already in use or unknown.
    causes:
      - cause: Data was in flight when the connection closed.
      - cause: The client application has a bug.
        check: the same identity appears repeatedly.

  - id: router-skipped-client-connection
    title: Router skipped a connection while iterating over a client's circuits
    category: circuits
    severity: info
    program: router
    operation: run a router
    texts:
      - tried to iterate msg mux sink, but it wasn't edgeXgressConn, instead was %s # router/xgress_edge/listener.go, from 2.0.0-pre1
    meaning: >-
      The connection had an unexpected internal type, which indicates a router bug. The router skipped it, for example
      when it rechecked the client's access.
    steps:
      - prevent: If this recurs on the latest version, report it with the type in the message.
    samples:
      match:
        - '{"file":"github.com/openziti/ziti/v2/router/xgress_edge/listener.go:564","level":"error","msg":"tried to iterate msg mux sink, but it wasn''t edgeXgressConn, instead was *xgress_edge.edgeTerminator","time":"2026-11-22T20:02:53.424Z"}'

  - id: router-listener-client-trouble
    title: Client connection failed on a router's service listener
    category: circuits
    severity: info
    program: router
    operation: dial a service
    texts:
      - error receiving request from peer (%s) # router/xgress_transport/listener.go
      - error sending response (%s) # router/xgress_transport/listener.go
      - error closing transport connection (%s) # router/xgress_transport/listener.go
      - failure sending response (%s) # router/xgress_transport_udp/listener.go
    harmless-note: This is expected from port scans and health checks.
    meaning: The client disconnected or sent an invalid request.

  - id: router-udp-listener-socket-error
    title: Router's UDP listener could not read or close its socket
    category: circuits
    severity: info
    program: router
    operation: listen on a port
    texts:
      - failure closing packet conn. (%s) # router/xgress_transport_udp/listener.go
      - error closing packet connection (%s) # router/xgress_proxy_udp/listener.go
      - error reading packet (%s) # router/xgress_proxy_udp/listener.go
    harmless-note: This is expected while the router stops.
    meaning: A socket operation failed on a `proxy_udp` or `transport_udp` listener, for the reason in parentheses.
    steps:
      - check: If the errors continue while the router is running, check that the listener's port is still open.
        command: sudo ss -lunp
        run-on: the router's host
    samples:
      match:
        - '{"file":"github.com/openziti/ziti/v2/router/xgress_proxy_udp/listener.go:90","level":"error","msg":"error reading packet (read udp 0.0.0.0:5353: use of closed network connection)","time":"2026-11-22T20:02:53.424Z"}'

  - id: host-bookkeeping
    title: Terminator operation was interrupted
    category: circuits
    severity: info
    program: router
    operation: host a service
    texts:
      - no terminator found for id # router/xgress_edge/hosted.go
      - failed to send bind success # router/xgress_edge/fabric.go, from 0.31.3
      - failed to send bind success response # router/xgress_edge/listener.go, from 1.6.0
      - unable to check terminator status with sdk client # router/xgress_edge/fabric.go, from 2.0.0-pre4
      - 'post-create inspect: error sending inspect request, removing' # router/xgress_edge/hosted.go, from 2.0.0-pre4
      - unable to queue terminator event, hosted service registry has been shutdown # router/xgress_edge/hosted.go, from 0.32.2
      - terminator was replaced after being put into deleting state?! # router/xgress_edge_tunnel/hosted.go, from 0.33.0
      - unable to unmarshal conn inspect response from sdk client # router/xgress_edge/listener.go, from 2.0.0-pre4
      - edge terminator closing, but no terminator id set, so can't remove on controller # router/xgress_edge/fabric.go, until 2.0.0-pre3
      - unable to send close msg to edge client for hosted service # router/xgress_edge/fabric.go, until 2.0.0-pre3
      - error, cancelling processing # router/xgress_edge/listener.go, from 0.33.0
    capture: [terminatorId, connId, routerId, error]
    harmless-note: This is expected as hosting applications connect and disconnect.
    meaning: >-
      The hosting application disconnected or did not respond properly, the terminator had already been removed or
      replaced, or the router was stopping.

  - id: terminator-checks-hampered
    title: Terminator validation did not complete
    category: circuits
    severity: info
    program: controller
    operation: host a service
    texts:
      - failed to get terminators for router # controller/network/network.go
      - failed to send validate terminators request to router # controller/network/router_messaging.go, from 0.33.0
      - unable to queue terminator deletes # controller/network/router_messaging.go, from 1.2.1
    capture: [routerId, terminatorId, error]
    harmless-note: This is expected when a router disconnects.
    meaning: >-
      The controller could not list, check or delete a router's terminators. Stale ones can remain until the next
      validation.

  - id: router-terminator-validation-incomplete
    title: Router could not complete a terminator validation request
    category: circuits
    severity: info
    program: router
    operation: host a service
    texts:
      - unable to queue inspect # router/handler_ctrl/validate_terminators_v2.go, from 0.33.0
      - failed to send validate terminators v2 response # router/handler_ctrl/validate_terminators_v2.go, from 0.31.1
    capture: [terminatorId, error]
    harmless-note: This is expected when the router is busy or its control channel drops.
    meaning: The router could not queue a check or send the results, so the controller may keep stale terminators.
    steps:
      - check: If dials fail, list the service's invalid terminators.
        command: ziti fabric validate terminators --filter 'service.name="{.service}"'
    samples:
      match:
        - '{"error":"timed out","terminatorId":"4mWc7Rt","file":"github.com/openziti/ziti/v2/router/handler_ctrl/validate_terminators_v2.go:109","level":"error","msg":"unable to queue inspect","time":"2026-11-22T20:02:53.424Z"}'

  - id: circuit-moved-to-another-path
    title: Controller is rerouting a circuit
    category: circuits
    severity: info
    program: controller
    operation: forward data
    texts:
      - rerouting circuit # controller/network/network.go
    capture: [circuitId]
    harmless-note: This is harmless if `rerouted circuit` follows; users notice at most a brief pause.
    meaning: A link failed or a router reported a forwarding fault, so the controller is recomputing the path.
    causes:
      - cause: A link or router on the path went down.
        check: '`link fault` or `circuit uses link` comes just before, with the `linkId`.'
    steps:
      - check: If reroutes are frequent, look for flapping links.
        command: ziti fabric list links 'true limit none'
    see-also: The routers log `link closed`.

  - id: circuit-removal-trouble
    title: Controller logged an error while removing a circuit
    category: circuits
    severity: info
    program: controller
    operation: close a connection
    texts:
      - error removing circuit after reroute failure # controller/network/network.go
      - failure while removing circuit after failed re-route attempt # controller/network/network.go
      - unable to remove circuit after router was deleted # controller/network/network.go
      - failed to remove circuit # controller/handler_edge_ctrl/common.go, from 1.6.0
      - unable to remove circuit # controller/handler_ctrl/circuit_request.go
      - error handling ingress fault (%s) # controller/handler_ctrl/fault.go
      - error handling egress fault (%s) # controller/handler_ctrl/fault.go
      - unable to get service for circuit # controller/network/network.go, from 0.31.3
      - failed to notify strategy of circuit end, invalid strategy # controller/network/network.go, from 0.31.3
      - error removing idle circuit with no service # controller/handler_ctrl/circuit_confirmation.go, from 0.31.3
      - error removing idle circuit which has exceeded max idle time # controller/handler_ctrl/circuit_confirmation.go, from 0.31.3
    capture: [circuitId, routerId, error]
    harmless-note: This is almost always harmless, because both ends often close at the same time.
    meaning: The circuit had already been removed, or its service or terminator strategy could not be found.

  - id: circuit-closed-for-idleness
    title: Controller removed an idle circuit
    category: circuits
    severity: info
    program: controller
    operation: forward data
    texts:
      - {text: 'removing idle circuit, idle time of %s exceeds max idle time of %s', level: info} # controller/handler_ctrl/circuit_confirmation.go, from 0.31.3
      - service for circuit gone, removing idle circuit # controller/handler_ctrl/circuit_confirmation.go, from 0.31.3
    capture: [circuitId, routerId, idleTime, maxIdleTime]
    harmless-note: This is expected when the service has an idle timeout.
    meaning: The circuit exceeded the service's `maxIdleTime`, or its service was deleted.
    causes:
      - cause: A long-lived SSH or database session exceeded the service's idle timeout.
        check: see `maxIdleTimeMillis` in `ziti edge list services 'name="<name>"' -j`.
        if: {not-text: [service for circuit gone]}
    steps:
      - prevent: Enable keepalives in the application.
      - prevent: If keepalives are not an option, increase the idle timeout. A value of 0 disables it.
        command: ziti edge update service {.service} --max-idle-time 8h
    see-also: The router logs `circuit exceeds idle threshold` before this and `circuit unrouted` after it.

  - id: data-for-a-closed-connection
    aliases: [router-side-no-forwarder]
    title: Router received data for a closed circuit
    category: circuits
    severity: info
    program: router
    operation: forward data
    texts:
      - reported forwarding faults # router/forwarder/faulter.go
      - unable to forward payload # router/handler_xgress/data_plane.go
      - unable to forward control # router/handler_xgress/data_plane.go
      - failed to forward payload # router/xgress_edge/listener.go
      - no xgress edge forwarder for circuit # router/xgress_edge/listener.go
      - no edge forwarder found for edge circuit # router/xgress_edge/listener.go, from 1.6.0
      - failed to forward acknowledgement # router/xgress_edge/listener.go, from 1.6.0
      - no edge forwarder found for xgress control # router/xgress_edge/listener.go, from 2.1.0-pre1
      - failed to forward xgress control # router/xgress_edge/listener.go, from 2.1.0-pre1
      - 'failed to dispatch to fabric: (%s)' # router/xgress_edge/fabric.go
    capture: [circuitId, seq, origin, ctrlId, circuitCount, error]
    harmless-note: This is expected as connections close.
    meaning: >-
      The router has already removed the circuit or does not know it. Versions 1.7 and earlier log this as a warning
      or error even for normal closes.
    causes:
      - cause: One end closed while the other was still sending.
      - cause: A transit router restarted and lost its circuits.
        check: a burst of these messages follows the router's startup.
    steps:
      - investigate: If many appear together, check for a recent router restart.
    see-also: Several of these messages moved to debug level in 1.7.0 (openziti/ziti#3265) and 2.0.0 (#3337).
    references: ["https://github.com/openziti/ziti/issues/3337"]

diagnoses:
  - id: idle-circuits-removed
    title: Controller removed circuits that exceeded maxIdleTime
    program: any
    kind: client
    severity: info
    summary: >-
      {node} removed {idle.count} circuits that were idle for longer than their service's `maxIdleTime` ({limit}),
      which may be intended.
    cause: Removing a circuit closes the application's connection.
    remedy:
      - investigate: If users lose idle sessions, find the service by its `maxIdleTimeMillis`.
        command: ziti edge list services 'limit none' -j
      - prevent: To keep such sessions, enable keepalives in the application, or raise the service's `maxIdleTime`.
    confirm:
      - command: ziti edge list services 'limit none' -j
        expect: a service whose `maxIdleTimeMillis` is not 0
    alternatives:
      - cause: The applications had abandoned these connections.
        check: no user reports a dropped session.
    references: ["https://github.com/openziti/ziti/blob/main/controller/handler_ctrl/circuit_confirmation.go"]
    when:
      - confidence: certain
        steps:
          - {see: circuit-closed-for-idleness, at: node, as: idle, where: {maxIdleTime: "!"}, bind: {maxIdleTime: limit}, times: 10, in: 1h}
