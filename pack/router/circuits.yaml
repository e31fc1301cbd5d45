version: 1

signatures:
  - id: controller-operation-failed
    title: The controller did not accept a router's report
    category: circuits
    severity: warning
    program: controller
    attempt: host a service
    texts:
      - {text: operation failed, weak: true} # controller/handler_edge_ctrl/common.go
    capture: [routerId, operation, token, error]
    normal: health.event next to a host that stops.
    harmless:
      - {when: {operation: health.event}}
      - {lasts: 5m, same: [operation]}
    meaning: >-
      A router's report or request (see `operation`: health.event, tunnel.health.event, tunnel.create.terminator) was not
      accepted; `error` has the reason.
    causes:
      - cause: the terminator or session it is about has gone already
        check: '`error`'
    steps:
      - do: 'If `operation` is tunnel.create.terminator, act on the reason in `error`: the router does not host that service.'
      - do: For the others do nothing, unless they go on.

  - id: circuit-cut-for-lack-of-path
    title: A live connection was cut because no other path was left
    category: circuits
    severity: error
    program: controller
    attempt: carry data
    texts:
      - error rerouting circuit, removing # controller/network/network.go
      - error re-routing circuit # controller/network/network.go
      - error sending route to [r/%s] # controller/network/network.go
      - error sending smart route update to router # controller/network/network.go
    capture: [circuitId, linkId, routerId, attempt, error]
    normal: 'When a router was stopped or restarted: connections that begin or end there are lost in any case.'
    harmless:
      - {lasts: 5m}
    meaning: >-
      A live connection lost its path and no other was found, or a router did not accept the new one. After `error
      rerouting circuit, removing` it is cut and the client must connect again. After the other texts a further try can
      still save it, except for `error re-routing circuit` with attempt 1: that was the last one.
    causes:
      - cause: the only link or the only router between client and host went down
        check: '`error` is `can''t route from A -> B`; ziti fabric list links'
      - cause: the client's or the host's own router disconnected
        check: 'controller: `disconnected` with its routerId'
    steps:
      - do: See which links and routers are left between client and host.
        command: ziti fabric list links
      - do: Bring back the link or the router that went down. The client then connects again.
      - do: Give the two routers a second path, over another router, so that one may fail.
    beside: >-
      Clients see their connection close. In releases before 2.1.0 the new path may go over the router that just left:
      openziti/ziti#4079. Known defect: openziti/ziti#4079, fixed in 2.1.0

  - id: router-cannot-reach-owning-controller
    title: The router cannot report that connections ended
    category: circuits
    severity: warning
    program: router
    attempt: end a connection
    texts:
      - no ctrl channel, cannot request circuit confirmations # router/forwarder/scanner.go
      - error sending confirmation request # router/forwarder/scanner.go
      - unable to report circuit fault, no control channel for controller # router/forwarder/faulter.go, from 1.8.0-pre1
      - no control channel for controller # router/forwarder/faulter.go, until 1.7.2
      - error sending fault report # router/forwarder/faulter.go
      - control channel not available # router/handler_xgress/close.go
      - error sending fault # router/handler_xgress/close.go
      - error sending link fault # router/handler_ctrl/dial.go, until 1.8.0-pre5
    capture: [ctrlId, circuitId, error]
    normal: While a controller restarts.
    harmless:
      - {lasts: 10m, same: [ctrlId]}
      - {stop: 30s}
    meaning: >-
      The router cannot tell the controller that made a connection that it has ended or is broken: there is no channel to
      it. Dead connections stay in the lists until it is back.
    causes:
      - cause: that controller is down or unreachable
        check: ctrlId; ziti fabric inspect connected-routers
      - cause: 'cluster: the controller was removed permanently'
        check: ziti fabric list controllers
    steps:
      - do: See which controller it is (ctrlId), and whether the router is connected to it.
        command: ziti fabric inspect connected-routers
      - do: Start that controller again. Open connections go on.
        command: systemctl status ziti-controller
        machine: that controller's machine

  - id: tunnelled-data-cannot-be-decrypted
    title: A connection broke because its data could not be decrypted
    category: circuits
    severity: warning
    program: router
    attempt: carry data
    texts:
      - crypto failed on msg of size=%s, headers=%s # router/xgress_common/connection.go
    capture: [error]
    harmless:
      - {lasts: 1m}
    meaning: >-
      The router's own tunneler got data of an encrypted connection that it cannot decrypt; that connection is
      interrupted.
    causes:
      - cause: data was lost or reordered on the way, or the client's SDK has a fault
        check: releases of client and router; whether it is always the same client
    steps:
      - do: Let the client connect again.
      - do: If it happens again, upgrade the older one of client and router.
        danger: The upgraded program restarts, and its open connections end.

  - id: circuit-cleanup-not-delivered
    title: A router was not told to remove a connection
    category: circuits
    severity: info
    program: controller
    attempt: end a connection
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
    normal: Always, when a router left.
    meaning: >-
      The controller could not tell a router to remove a connection that has ended. The router finds out by itself within
      a minute or two.

  - id: answer-to-client-not-sent
    title: A client left before it got its answer
    category: circuits
    severity: info
    program: router
    attempt: dial a service
    texts:
      - failed to send state response # router/xgress_edge/listener.go
      - failed to send state closed # router/xgress_edge/listener.go, from 1.6.0
      - failed to send state closed message # router/xgress_edge/listener.go, from 1.7.0
      - unable to send close msg to edge client # router/xgress_edge/fabric.go
      - unable to send FIN to edge client on fabric-to-xgress close # router/xgress_edge/fabric.go, from 2.1.0-pre1
      - failed to send hop response # router/xgress_edge/listener.go
      - 'failed to dispatch to fabric: (%s)' # router/xgress_edge/fabric.go
    capture: [connId, circuitId, error]
    normal: When a client disconnects.
    meaning: The client left or reads too slowly; the router could not tell it that a connection opened or closed.

  - id: client-protocol-trouble
    title: A client sent a message that fits no connection
    category: circuits
    severity: info
    program: router
    attempt: dial a service
    texts:
      - error adding to msg mux # router/xgress_edge/listener.go
      - connId not set. unable to process connect message # router/xgress_edge/listener.go
      - connId not set. unable to process connectv2 message # router/xgress_edge/listener.go, from 2.1.0-pre1
      - connId not set. unable to process bind message # router/xgress_edge/listener.go
      - unexpected message type, closing connection # router/xgress_edge/fabric.go
      - received edge data message for unknown conn id, data may be from a non-xgress client on an xgress circuit # router/xgress_edge/listener.go, from 2.0.0-pre10
      - tried to iterate msg mux sink, but it wasn't edgeXgressConn, instead was %s # router/xgress_edge/listener.go, from 2.0.0-pre1
    capture: [connId, identityId, channel, error]
    normal: Single lines at the end of connections.
    meaning: >-
      A client sent something that fits no connection: a number that is in use, a missing number, or data for a connection
      that is already closed.
    causes:
      - cause: data was still on its way when the connection closed
      - cause: a client program with a defect of its own
        check: the same identity again and again

  - id: router-listener-client-trouble
    title: A client closed the connection at a port of the router
    category: circuits
    severity: info
    program: router
    attempt: dial a service
    texts:
      - error receiving request from peer (%s) # router/xgress_transport/listener.go
      - error sending response (%s) # router/xgress_transport/listener.go
      - error closing transport connection (%s) # router/xgress_transport/listener.go
      - failure sending response (%s) # router/xgress_transport_udp/listener.go
      - failure closing packet conn. (%s) # router/xgress_transport_udp/listener.go
      - error closing packet connection (%s) # router/xgress_proxy_udp/listener.go
      - error reading packet (%s) # router/xgress_proxy_udp/listener.go
      - {text: dropping, file: router/xgress_proxy_udp/listener.go}
    normal: Port scanners and health checks cause these.
    meaning: >-
      There was a problem with a client that connected to a port of the router that leads to a service: it closed the
      connection, sent invalid data, or sent UDP packets before the service could be dialled.

  - id: host-bookkeeping
    title: A host left while it was being registered
    category: circuits
    severity: info
    program: router
    attempt: host a service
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
    normal: When hosts connect and disconnect.
    meaning: A host left while it was being registered, checked or removed; the router cleans up by itself.

  - id: terminator-checks-hampered
    title: A check of the terminators was not finished
    category: circuits
    severity: info
    program: controller
    attempt: host a service
    texts:
      - failed to get terminators for router # controller/network/network.go
      - failed to send validate terminators request to router # controller/network/router_messaging.go, from 0.33.0
      - unable to queue terminator deletes # controller/network/router_messaging.go, from 1.2.1
      - unable to queue inspect # router/handler_ctrl/validate_terminators_v2.go, from 0.33.0
      - failed to send validate terminators v2 response # router/handler_ctrl/validate_terminators_v2.go, from 0.31.1
    capture: [routerId, terminatorId, error]
    normal: When a router disconnects.
    meaning: Controller and router compare which terminators still exist, and one step failed. It is repeated.

  - id: circuit-moved-to-another-path
    title: A live connection was moved to another path
    category: circuits
    severity: info
    program: controller
    attempt: carry data
    texts:
      - rerouting circuit # controller/network/network.go
    capture: [circuitId]
    normal: 'If `rerouted circuit` (info) follows: the users notice at most a short pause.'
    meaning: A link in use has gone; the controller moves a live connection to another path.
    causes:
      - cause: a link or a router on the way went down
        check: '`link fault`, `circuit uses link` with the linkId just before'
    steps:
      - do: Do nothing, unless it happens often. Then find out why links come and go.
        command: ziti fabric list links
    beside: 'Routers: `link closed`.'

  - id: circuit-removal-trouble
    title: A connection was gone before it was removed
    category: circuits
    severity: info
    program: controller
    attempt: end a connection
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
    normal: 'Nearly always: both ends close at the same time.'
    meaning: The controller wanted to remove a connection that was already gone, or its service has been deleted in between.

  - id: circuit-closed-for-idleness
    title: An idle connection was closed
    category: circuits
    severity: info
    program: controller
    attempt: carry data
    texts:
      - removing idle circuit, idle time of %s exceeds max idle time of %s # controller/handler_ctrl/circuit_confirmation.go, from 0.31.3
      - service for circuit gone, removing idle circuit # controller/handler_ctrl/circuit_confirmation.go, from 0.31.3
    capture: [circuitId, routerId, idleTime, maxIdleTime]
    normal: As configured.
    meaning: >-
      The controller ended a connection that was idle for longer than the service allows (maxIdleTime), or whose service
      no longer exists.
    causes:
      - cause: long silent sessions (ssh, databases) on a service with a maximum idle time
        check: ziti edge list services 'name="NAME"' -j (maxIdleTimeMillis)
    steps:
      - do: Let the application send keepalives.
      - do: Or allow a longer idle time; 0 means no limit.
        command: ziti edge update service {.service} --max-idle-time 8h
        machine: where you are logged in
    beside: 'Router: `circuit exceeds idle threshold` before, `circuit unrouted` after.'

  - id: data-for-a-closed-connection
    was: [router-side-no-forwarder]
    title: Data came for a connection that had ended
    category: circuits
    severity: info
    program: router
    attempt: carry data
    texts:
      - reported forwarding faults # router/forwarder/faulter.go, from 2.0.0
      - unable to forward payload # router/handler_xgress/data_plane.go, from 1.7.0
      - unable to forward control # router/handler_xgress/data_plane.go, from 1.7.0
      - failed to forward payload # router/xgress_edge/listener.go, from 2.0.0
      - no xgress edge forwarder for circuit # router/xgress_edge/listener.go, from 2.0.0
      - no edge forwarder found for edge circuit # router/xgress_edge/listener.go, from 1.6.0
      - failed to forward acknowledgement # router/xgress_edge/listener.go, from 1.6.0
      - no edge forwarder found for xgress control # router/xgress_edge/listener.go, from 2.1.0-pre1
      - failed to forward xgress control # router/xgress_edge/listener.go, from 2.1.0-pre1
    capture: [circuitId, seq, origin, ctrlId, circuitCount, error]
    normal: At the end of connections.
    meaning: >-
      Data arrived for a connection that this router has closed or does not know. Up to 1.7 these lines come at warning or
      error level at the end of ordinary connections, later at debug.
    causes:
      - cause: one end closed while the other was still sending
      - cause: a router in the middle was restarted and lost its connections
        check: the router's start just before; then many at once
    steps:
      - do: Do nothing about single lines. If there are many at once, see whether a router was restarted just before.
    beside: 'Known defect: openziti/ziti#3265 and #3337: needless lines, at debug level from 1.7.0 and 2.0.0 on'
    references: ["https://github.com/openziti/ziti/issues/3337"]
