# Messages that a router cannot deliver to its controllers.
version: 1

signatures:
  - id: control-channel-clogged
    aliases: [queue-time-check-skipped]
    title: Control channel is congested
    category: circuits
    severity: info
    program: controller
    operation: synchronize network state
    texts:
      - {text: 'unable to check queue time, too many check already running', file: controller/handler_ctrl/bind.go, level: warning}
      - {text: 'unable to check queue time, too many check already running', file: controller/handler_peer_ctrl/bind.go, level: warning}
      - {text: unable to send queue time tracer, file: controller/handler_ctrl/bind.go, level: error}
      - {text: unable to send queue time tracer, file: controller/handler_peer_ctrl/bind.go, level: error}
    capture: [channelId, channelType, error]
    harmless-note: Isolated occurrences are harmless.
    meaning: >-
      The controller skipped a queue time measurement because messages to a router or peer controller (see
      `channelType`) are backed up.
    causes:
      - cause: The network is slow, or the peer is overloaded.
        check: review `ctrl.queue_time:<router-id>` in `ziti fabric inspect metrics`.
    steps:
      - check: If this persists, check the peer's load and the network path before the channel drops and dials fail.
        command: ziti fabric inspect metrics

  - id: router-without-controller-list
    title: Router could not request the cluster members from the leader
    category: circuits
    severity: info
    program: router
    operation: update controller endpoints
    texts:
      - error sending request for latest cluster members to leader # router/handler_ctrl/update_ctrl_addresses.go, from 2.0.0-pre1, until 2.0.8
      - error sending request for latest cluster members # router/handler_ctrl/update_ctrl_addresses.go, from 2.0.9
      - too many controller endpoint lists waiting, dropped them and requesting latest set from leader # router/handler_ctrl/update_ctrl_addresses.go, from 2.0.9
    capture: [ctrlId, error]
    harmless-note: Isolated occurrences are harmless.
    meaning: The router repeats the request every 30 seconds, and uses the controllers that it knows until then.

  - id: router-ignored-controller-message
    title: Router ignored a message from a controller
    category: circuits
    severity: info
    program: router
    operation: synchronize network state
    texts:
      - got peer state change message for myself, ignoring # router/handler_ctrl/peer_state.go
      - unknown setting type, ignored # router/handler_ctrl/settings.go
      - unhandled fault subject # router/handler_ctrl/fault.go
      - older syncId [%s], ignoring # router/state/apiSessionAdded.go
      - new controller address is empty, ignored # router/handler_ctrl/settings.go, from 1.6.23 and 2.0.9
    capture: [routerId, subject]
    meaning: >-
      The message was outdated, described the router itself or had a type that this router version does not handle.
    samples:
      match:
        - '{"file":"github.com/openziti/ziti/router/handler_ctrl/settings.go:59","level":"error","msg":"unknown setting type, ignored","time":"2026-11-22T20:02:53.424Z"}'

  - id: link-news-not-passed-on
    title: Controller could not forward a link fault to a router
    category: circuits
    severity: info
    program: controller
    operation: synchronize network state
    texts:
      - failed to forward link fault to other router # controller/handler_ctrl/fault.go
      - failed to send link fault to router on link removal # controller/network/network.go
    capture: [linkId, routerId, faultDestRouterId, error]
    harmless-note: This is expected when a router disconnects.
    meaning: The router was not notified of the failed link, but detects the failure itself.

  - id: link-latency-from-other-router
    title: Controller ignored a link latency report
    category: circuits
    severity: info
    program: controller
    operation: synchronize network state
    texts:
      - link not for router # controller/network/network.go
    meaning: >-
      A router reported latency for a link between two other routers, so the controller left the link's cost
      unchanged.
    samples:
      match:
        - '{"file":"github.com/openziti/ziti/controller/network/network.go:1215","level":"warning","msg":"link not for router","time":"2026-11-22T20:02:53.424Z"}'

  - id: link-fault-trouble-at-router
    title: Router could not close a faulted link
    category: circuits
    severity: info
    program: router
    operation: synchronize network state
    texts:
      - failure closing link # router/handler_ctrl/fault.go
    capture: [linkId, error]
    harmless-note: This is almost always harmless because the link is already closed.
    meaning: The controller reported a link fault, and closing this end of the link returned an error.

  - id: router-has-no-link-dialer
    title: Router cannot dial a link because it has no link dialer
    category: circuits
    severity: info
    program: router
    operation: establish a link
    texts:
      - invalid Xlink dialers configuration # router/handler_ctrl/dial.go, until 1.8.0-pre5
    capture: [linkId]
    harmless-note: This is harmless if the router is meant only to accept links.
    meaning: A controller asked this 1.x router to dial a link, but its configuration has no `link.dialers` entry.
    steps:
      - repair: 'If the router should dial links, add a `binding: transport` entry under `link.dialers`.'
        command: '@edit-config ziti-router'
        run-on: the router's host
      - repair: Restart the router to apply the change.
        command: '@restart ziti-router'
        run-on: the router's host
        warning: restarting drops all connections through this router.
        for: any
    samples:
      match:
        - '{"file":"github.com/openziti/ziti/router/handler_ctrl/dial.go:55","level":"error","msg":"invalid Xlink dialers configuration","time":"2026-11-22T20:02:53.424Z"}'

  - id: client-connection-news-not-sent
    title: Router could not send connect events to a controller
    category: circuits
    severity: info
    program: router
    operation: report to a controller
    texts:
      - error sending connect events # router/xgress_edge/connections.go, from 1.2.0
    capture: [ctrlId, error]
    harmless-note: This is expected when a controller restarts.
    meaning: "`ziti edge list identities` may show connected clients as offline until the router's next full sync."

  - id: client-channel-not-closed
    title: Router hit an error while disconnecting a client
    category: circuits
    severity: info
    program: router
    operation: close a connection
    texts:
      - {text: failed to close channel, file: router/xgress_edge/listener.go, level: error} # from 2.0.0-pre1
      - could not close channel during api session removal # router/xgress_edge/connections.go
      - failed to close conn # router/state/manager.go, from 1.7.0
    capture: [connId, error]
    meaning: >-
      The client's identity was deleted or disabled, or its session was removed, and closing its connection returned
      an error.
    samples:
      match:
        - '{"error":"use of closed network connection","file":"github.com/openziti/ziti/router/xgress_edge/connections.go:672","level":"error","msg":"could not close channel during api session removal","time":"2026-11-22T20:02:53.424Z"}'

  - id: route-status-contradicts-itself
    title: Controller received an inconsistent route result
    category: circuits
    severity: info
    program: controller
    operation: dial a service
    texts:
      - 'route status success and error code differ. Success: %s ErrorCode: %s' # controller/network/routesender.go
      - error reading attempt number from route result # controller/handler_ctrl/route_result.go
      - missing attempt header in route result # controller/handler_ctrl/route_result.go
    capture: [routerId, circuitId, error]
    meaning: A router's response to a route request was incomplete or contradictory.
    causes:
      - cause: The router and controller versions are too far apart.
        check: compare the Version column of `ziti fabric list routers 'limit none'` with the controller's version.

  - id: controller-cannot-read-message
    title: Controller could not decode a message
    category: circuits
    severity: info
    program: controller
    operation: handle a request
    texts:
      - error unmarshalling circuit confirmation # controller/handler_ctrl/circuit_confirmation.go
      - {text: unexpected error (%s), file: controller/handler_ctrl/circuit_request.go, level: error}
      - {text: unexpected error (%s), file: controller/handler_ctrl/metrics.go, level: error}
      - failed to unmarshal create terminator message # controller/handler_ctrl/create_terminator.go
      - {text: failed to unmarshal fault message, file: controller/handler_ctrl/fault.go, level: error}
      - failed to unmarshal inspect message # controller/handler_ctrl/inspect.go
      - failed to unmarshal link state message # controller/handler_ctrl/link_state.go, from 1.6.6
      - failed to unmarshal remove terminator message # controller/handler_ctrl/remove_terminator.go
      - failed to unmarshal link message # controller/handler_ctrl/router_link.go
      - unexpected error decoding trace message (%s) # controller/handler_ctrl/trace.go
      - unable to unmarshal UpdateLinkListeners # controller/handler_ctrl/update_link_listeners.go, from 2.1.0-pre2
      - could not unmarshal update router interfaces request # controller/handler_ctrl/update_router_interfaces.go, from 1.6.3
      - failed to unmarshal update terminator message # controller/handler_ctrl/update_terminator.go
      - failed to unmarshal verify link message # controller/handler_ctrl/verify_router.go
      - unexpected error unmarshalling alert # controller/handler_ctrl/alert.go, from 1.7.0
      - could not convert message to ConnectEvents # controller/handler_edge_ctrl/connect_events.go, from 1.2.0
      - could not unmarshal CreateCircuitRequest # controller/handler_edge_ctrl/create_circuit.go
      - could not decode CreateCircuitRequest # controller/handler_edge_ctrl/create_circuit_v2.go, from 0.32.2
      - could not decode CreateCircuitV3Request # controller/handler_edge_ctrl/create_circuit_v3.go, from 2.0.0-pre8
      - could not unmarshal CreateTerminatorV2Request # controller/handler_edge_ctrl/create_terminator_v2.go
      - could not unmarshal CreateApiSessionRequest # controller/handler_edge_ctrl/create_tunnel_api_session.go
      - could not unmarshal CreateCircuitForServiceRequest # controller/handler_edge_ctrl/create_tunnel_circuit.go
      - could not unmarshal CreateTunnelCircuitV2Request # controller/handler_edge_ctrl/create_tunnel_circuit_V2.go, from 1.1.0
      - could not unmarshal CreateTerminatorRequest # controller/handler_edge_ctrl/create_tunnel_terminator.go
      - could not unmarshal CreateTunnelTerminatorRequestV2 # controller/handler_edge_ctrl/create_tunnel_terminator_v2.go, from 1.1.8
      - could not unmarshal health event # controller/handler_edge_ctrl/health_event.go
      - could not convert message as session heartbeat # controller/handler_edge_ctrl/heartbeat.go
      - could not unmarshal clientHello after serverHello # controller/handler_edge_ctrl/hello.go
      - could not unmarshal RemoveTerminator # controller/handler_edge_ctrl/remove_terminator.go
      - could not unmarshal RequestClientReSync # controller/handler_edge_ctrl/resync.go
      - could not unmarshal SubscribeToDataModelRequest # controller/handler_edge_ctrl/subscribe_to_data_model.go, from 1.3.0
      - could not unmarshal UpdateTerminator # controller/handler_edge_ctrl/update_terminator.go
      - could not unmarshal ValidateSessionsRequest # controller/handler_edge_ctrl/validate_sessions.go
      - failed to unmarshal add peer message # controller/handler_peer_ctrl/add_peer.go
      - failed to unmarshal remove peer message # controller/handler_peer_ctrl/remove_peer.go
      - failed to unmarshal transfer leadership message # controller/handler_peer_ctrl/transfer_leadership.go
      - unable to unmarshall validate terminators v2 response # controller/network/router_messaging.go, from 0.31.1
      - failed to unmarshal request # controller/handler_mgmt/validate_circuits.go, from 1.1.8
      - {text: unexpected error (%s), file: common/pb/ctrl_pb/decoder.go, level: error}
      - unexpected subject (%s) # controller/handler_ctrl/fault.go
    capture: [routerId, error]
    meaning: The controller dropped a malformed or unrecognized message from a router, a peer controller or the CLI.
    causes:
      - cause: The sender and controller versions are too far apart.
        check: compare the Version column of `ziti fabric list routers 'limit none'` with the controller's version.
    steps:
      - check: If the error recurs, compare versions and upgrade the older component.
        command: ziti fabric list routers 'true limit none'
        expect: the same minor version on routers and controllers.

  - id: connect-events-not-queued
    title: Controller dropped a router's connect events
    category: circuits
    severity: info
    program: controller
    operation: handle a request
    texts:
      - failed to queue connect events for processing # controller/handler_edge_ctrl/connect_events.go, from 2.0.0-pre11
    capture: [routerId, error]
    meaning: >-
      The controller could not queue the events, so the online status of identities may be stale until the router's
      next full sync.
    samples:
      match:
        - '{"error":"cannot queue: pool shutdown","file":"github.com/openziti/ziti/v2/controller/handler_edge_ctrl/connect_events.go:80","level":"error","msg":"failed to queue connect events for processing","time":"2026-11-22T20:02:53.424Z"}'

  - id: connect-events-pool-not-created
    title: Controller could not create a connect events pool and exited
    category: circuits
    severity: critical
    program: controller
    operation: handle a request
    texts:
      - failed to create connect events pool # controller/handler_edge_ctrl/connect_events.go, from 2.0.0-pre11
    capture: [routerId, error]
    meaning: When a router connected, the controller could not create the worker pool for that router's connect events.
    steps:
      - restore: Start the controller if systemd has not already restarted it.
        command: '@start ziti-controller'
        run-on: the controller's host
        for: stopped
      - prevent: Report the error as a bug; no setting causes it.
    samples:
      match:
        - '{"file":"github.com/openziti/ziti/v2/controller/handler_edge_ctrl/connect_events.go:57","level":"fatal","msg":"failed to create connect events pool","routerId":"Xq3TbW9k","time":"2026-11-22T20:02:53.424Z"}'

  - id: router-cannot-read-message
    same-as: controller-cannot-read-message
    severity: info
    title: Router could not unmarshal a message
    program: router
    operation: handle a request
    texts:
      - error unmarshaling # router/handler_ctrl/route.go
      - error unmarshalling # router/handler_ctrl/settings.go
      - error unmarshalling peer state change message # router/handler_ctrl/peer_state.go
      - {text: failed to unmarshal fault message, file: router/handler_ctrl/fault.go, level: error}
      - {text: unexpected error (%s), file: router/handler_ctrl/unroute.go, level: error}
      - error unmarshaling validate terminators msg (%s) # router/handler_ctrl/validate_terminators.go
      - error unmarshaling validate terminators V2 msg (%s) # router/handler_ctrl/validate_terminators_v2.go, from 0.31.1
      - error unmarshalling create terminator v2 response # router/xgress_edge/hosted.go, from 0.31.1
      - failed to unmarshal posture responses # router/xgress_edge/listener.go, from 1.7.0
      - failed to unmarshal SubscribeToServiceUpdates # router/xgress_edge/listener.go, from 2.1.0-pre1
      - failed to unmarshal xgress payload # router/xgress_edge/listener.go, from 1.6.0
      - failed to unmarshal xgress control from sdk # router/xgress_edge/listener.go, from 2.1.0-pre1
      - error unmarshalling create tunnel terminator response # router/xgress_edge_tunnel/fabric.go, until 1.8.0-pre5
      - could not unmarshal validate data state request # router/state/validate.go, from 1.3.0
    capture: [connId, error]
    meaning: The router dropped a malformed message from a controller or client.
    causes:
      - cause: The sender and router versions are too far apart.
        check: compare the Version column of `ziti fabric list routers 'limit none'` with the controller's version.

  - id: router-tunneler-data-unreadable
    title: Router tunneler could not parse a service config or app data
    category: circuits
    severity: info
    program: router
    operation: run a router's tunneler
    texts:
      - failed to unmarshal config data # router/xgress_edge_tunnel/tunneler.go, from 1.1.8
      - failed to unmarshal app data # router/xgress_edge_tunnel/tunneler.go, from 1.1.8
    capture: [configId, identity, error]
    meaning: >-
      A service config, or the `appData` of the router's identity, is not a JSON object. The built-in tunneler continues
      without it.
    causes:
      - {id: config-data, if: {text: [config data]}}
      - {id: app-data, if: {text: [app data]}}
    steps:
      - check: Inspect the config's `data`.
        command: ziti edge list configs 'id="{configId}"' -j
        for: config-data
      - check: Inspect the `appData` of the router's identity.
        command: ziti edge list identities 'id="{identity}"' -j
        for: app-data
      - repair: Replace the invalid value with a JSON object.
        for: any
    samples:
      match:
        - '{"error":"unexpected end of JSON input","file":"github.com/openziti/ziti/router/xgress_edge_tunnel/tunneler.go:201","level":"error","msg":"failed to unmarshal config data","time":"2026-11-22T20:02:53.424Z"}'

  - id: controller-answer-not-sent
    title: Controller could not send a response to a router
    category: circuits
    severity: info
    program: controller
    operation: handle a request
    texts:
      - failed to send response # controller/handler_edge_ctrl/create_tunnel_api_session.go
      - failed to marshal CreateCircuitForServiceResponse # controller/handler_edge_ctrl/create_tunnel_circuit.go
      - failed to marshal CreateTunnelCircuitV2Response # controller/handler_edge_ctrl/create_tunnel_circuit_V2.go, from 1.1.0
      - failed to marshal CreateTunnelTerminatorResponse # controller/handler_edge_ctrl/create_terminator_v2.go
      - failed to send CreateTunnelTerminatorResponse # controller/handler_edge_ctrl/create_terminator_v2.go
      - failed to marshal CreateTunnelTerminatorResponseV2 # controller/handler_edge_ctrl/create_tunnel_terminator_v2.go, from 1.1.8
      - failed to send CreateTunnelTerminatorResponseV2 # controller/handler_edge_ctrl/create_tunnel_terminator_v2.go, from 1.1.8
      - failed to send remove terminator response # controller/handler_edge_ctrl/remove_terminator.go
      - failed to send remove tunnel terminator response # controller/handler_edge_ctrl/remove_tunnel_terminator.go
      - failed to send update terminator response # controller/handler_edge_ctrl/update_terminator.go
      - failed to send update tunnel terminator response # controller/handler_edge_ctrl/update_tunnel_terminator.go
      - failed to marshal sessions removed # controller/handler_edge_ctrl/validate_sessions.go
      - {text: failed to send validate sessions request, file: controller/handler_edge_ctrl/validate_sessions.go, level: error}
      - unable to respond to inspect request(%s) # controller/handler_ctrl/inspect.go
      - unexpected error marshalling response (%s) # controller/handler_ctrl/inspect.go
      - error marshalling unroute to router for circuit # controller/handler_ctrl/circuit_confirmation.go
      - error generating create circuit response # controller/handler_edge_ctrl/create_circuit.go, from 0.32.2
      - error generating create circuit v3 response # controller/handler_edge_ctrl/create_circuit_v3.go, from 2.0.0-pre8
    capture: [routerId, terminatorId, token, error]
    harmless-note: This is expected when a router disconnects.
    meaning: >-
      The controller handled the request, usually a terminator operation, but could not encode or send the response.

  - id: destination-exists
    title: Circuit destination already exists on the router
    category: circuits
    severity: info
    program: router
    operation: dial a service
    texts:
      - destination exists for [%s] # router/handler_ctrl/route.go
    capture: [circuitId, attempt, binding, destination]
    harmless-note: This is always harmless.
    meaning: The router received a repeated route request for a circuit that is already connected, and continued.

  - id: idle-circuits-checked
    title: Router is confirming an idle circuit with the controller
    category: circuits
    severity: info
    program: router
    operation: forward data
    texts:
      - circuit exceeds idle threshold # router/forwarder/scanner.go
      - sent confirmation for circuits # router/forwarder/scanner.go
    capture: [circuitId, ctrlId, idleTime, idleThreshold, circuitCount]
    harmless-note: This is always harmless.
    meaning: >-
      After a circuit has been idle for a minute, the router checks that it still exists. The warning repeats every
      minute while the circuit is idle.
    see-also: >-
      The controller logs `received circuit confirmation request` at info level. The circuit was stale only if
      `circuit unrouted` follows.

  - id: router-scanner-ended
    title: Router's idle circuit scanner or fault reporter stopped
    category: circuits
    severity: info
    program: router
    operation: synchronize network state
    texts:
      - scanner disabled # router/forwarder/forwarder.go
      - {text: exited, file: router/forwarder/faulter.go, level: error, quote: forwarder-exited}
      - {text: exited, file: router/forwarder/scanner.go, level: warning, quote: forwarder-exited}
      - nil faulter, cannot accept forwarding fault report # router/forwarder/forwarder.go
    harmless-note: This is expected at shutdown, although `exited` is logged as an error.
    meaning: The background task is not running because the router is shutting down or was started without it.

  - id: operator-hung-up
    aliases: [router-check-answer-lost]
    title: Response to an inspect, validate or stream command was not sent
    category: circuits
    severity: info
    program: common
    operation: inspect the network
    texts:
      - unexpected error serializing InspectResponse (%s) # controller/handler_mgmt/inspect.go
      - unexpected error sending InspectResponse (%s) # controller/handler_mgmt/inspect.go
      - error while closing stream event handler # controller/handler_mgmt/stream_events.go
      - unexpected error sending StreamEventsEvent (%s) # controller/handler_mgmt/stream_events.go
      - failure while closing handler # controller/handler_mgmt/stream_events.go
      - unexpected error unmarshalling ChannelMessage (%s) # controller/handler_mgmt/stream_traces.go
      - unexpected error sending ChannelMessage (%s) # controller/handler_mgmt/stream_traces.go
      - unexpected error while closing mgmt channel # controller/handler_mgmt/stream_traces.go
      - send of router circuit details failed, closing channel # controller/handler_mgmt/validate_circuits.go, from 1.6.3
      - unexpected error sending response # controller/handler_mgmt/validate_circuits.go, from 1.2.0
      - unexpected error serializing ValidateControllerDialersResponse # controller/handler_mgmt/validate_controller_dialers.go, from 2.0.0-pre4
      - unexpected error sending ValidateControllerDialersResponse # controller/handler_mgmt/validate_controller_dialers.go, from 2.0.0-pre4
      - send of controller dialer detail failed, closing channel # controller/handler_mgmt/validate_controller_dialers.go, from 2.0.0-pre4
      - send of router edge connections detail failed, closing channel # controller/handler_mgmt/validate_identity_connection_statuses.go, from 1.2.0
      - send of router data model detail failed, closing channel # controller/handler_mgmt/validate_router_data_model.go, from 1.1.8
      - unexpected error serializing ValidateRouterDataModelResponse # controller/handler_mgmt/validate_router_data_model.go, from 1.1.8
      - unexpected error sending ValidateRouterDataModelResponse # controller/handler_mgmt/validate_router_data_model.go, from 1.1.8
      - send of ert terminators detail failed, closing channel # controller/handler_mgmt/validate_router_ert_terminators.go, from 1.4.0
      - unexpected error serializing ValidateRouterErtTerminatorsResponse # controller/handler_mgmt/validate_router_ert_terminators.go, from 1.4.0
      - unexpected error sending ValidateRouterErtTerminatorsResponse # controller/handler_mgmt/validate_router_ert_terminators.go, from 1.4.0
      - send of link detail failed, closing channel # controller/handler_mgmt/validate_router_links.go, from 0.32.0
      - unexpected error serializing ValidateRouterLinksResponse # controller/handler_mgmt/validate_router_links.go, from 0.32.0
      - unexpected error sending ValidateRouterLinksResponse # controller/handler_mgmt/validate_router_links.go, from 0.32.0
      - send of sdk terminators detail failed, closing channel # controller/handler_mgmt/validate_router_sdk_terminators.go, from 0.33.0
      - unexpected error serializing ValidateRouterSdkTerminatorsResponse # controller/handler_mgmt/validate_router_sdk_terminators.go, from 0.33.0
      - unexpected error sending ValidateRouterSdkTerminatorsResponse # controller/handler_mgmt/validate_router_sdk_terminators.go, from 0.33.0
      - send of terminator detail failed, closing channel # controller/handler_mgmt/validate_terminators.go, from 0.31.1
      - send of invalid terminator host status failed, closing channel # controller/handler_mgmt/validate_terminators.go, from 1.8.0-pre3
      - unexpected error serializing ValidateTerminatorsResponse # controller/handler_mgmt/validate_terminators.go, from 0.31.1
      - unexpected error sending ValidateTerminatorsResponse # controller/handler_mgmt/validate_terminators.go, from 0.31.1
      - unexpected error serializing InspectResponse # controller/handler_peer_ctrl/inspect.go, router/inspect/inspect.go
      - unexpected error sending InspectResponse # same source
      - failed to send validate router data model response # router/state/validate.go, from 1.3.0
    capture: [error]
    harmless-note: Only the output of that command is affected.
    meaning: >-
      Usually, a `ziti fabric validate`, `inspect` or `stream` command was interrupted before it finished. With
      `serializing` or `unmarshalling`, the response could not be encoded instead.

  - id: router-news-to-client-not-sent
    title: Router could not send an update to a client
    category: circuits
    severity: info
    program: router
    operation: refresh the service list
    texts:
      - SubscribeToServiceUpdates received with no identity id # router/xgress_edge/listener.go, from 2.1.0-pre1
      - failed to marshal ServiceChangeSet snapshot # router/xgress_edge/listener.go, from 2.1.0-pre1
      - failed to send ServiceChangeSet snapshot # router/xgress_edge/listener.go, from 2.1.0-pre1
      - failed to marshal full sync ServiceChangeSet # router/xgress_edge/listener.go, from 2.1.0-pre1
      - failed to send full sync ServiceChangeSet # router/xgress_edge/listener.go, from 2.1.0-pre1
      - failed to marshal PostureStateChange # router/xgress_edge/listener.go, from 2.1.0-pre1
      - failed to send PostureStateChange # router/xgress_edge/listener.go, from 2.1.0-pre1
      - failed to marshal incremental ServiceChangeSet # router/xgress_edge/listener.go, from 2.1.0-pre1
      - failed to send incremental ServiceChangeSet # router/xgress_edge/listener.go, from 2.1.0-pre1
      - 'failed to send error: %s' # router/xgress_edge/listener.go, from 1.8.0-pre4
      - error responding to token update request with success # router/xgress_edge/listener.go, from 1.1.1
    capture: [connId, error]
    harmless-note: This is harmless; the client receives the full state when it reconnects.
    meaning: >-
      The router could not send a service update, posture state or token refresh response, usually because the client
      had disconnected.

  - id: router-trace-request-failed
    title: Router could not complete a trace request
    category: circuits
    severity: info
    program: router
    operation: inspect the network
    texts:
      - {text: ctrl error (%s), file: router/handler_ctrl/toggle_pipe_traces.go}
      - failed to send response to toggle pipe traces # router/handler_ctrl/toggle_pipe_traces.go
      - error sending trace error response # router/forwarder/forwarder.go
      - unable to send trace error response as destination for source not found # router/forwarder/forwarder.go
    capture: [circuitId, error]
    meaning: >-
      A request to toggle pipe traces was invalid, or the response to it or to a traceroute could not be sent. Only
      the trace is affected.
    samples:
      match:
        - '{"file":"github.com/openziti/ziti/router/handler_ctrl/toggle_pipe_traces.go:100","level":"error","msg":"failed to send response to toggle pipe traces","time":"2026-11-22T20:02:53.424Z"}'
