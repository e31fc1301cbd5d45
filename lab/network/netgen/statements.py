"""Log statements, with the level and source position that the real programs print.

Versions: ziti 1.6.8 (channel 4.2.28, transport 2.0.188, sdk-golang 1.2.3, raft 1.7.3) and
ziti-edge-tunnel 1.18.7 (ziti-sdk-c 1.18.7, tlsuv 0.42).
"""

from typing import NamedTuple


class Statement(NamedTuple):
    language: str  # "go", "c" or "systemd"
    level: str
    place: str
    func: str
    text: str  # a %-format if the caller passes arguments


def _go(module):
    return lambda level, place, func, text: Statement("go", level, f"{module}/{place}", func, text)


def _c(module):
    return lambda level, place, func, text: Statement("c", level, f"{module}:{place}", func, text)


def systemd(text):
    return Statement("systemd", "", "", "", text)


ziti = _go("github.com/openziti/ziti")
channel = _go("github.com/openziti/channel/v4@v4.2.28")
transport = _go("github.com/openziti/transport/v2@v2.0.188")
identity = _go("github.com/openziti/identity@v1.0.111")
xweb = _go("github.com/openziti/xweb/v2@v2.3.4")
go_sdk = _go("github.com/openziti/sdk-golang@v1.2.3")
raft = _go("github.com/hashicorp/raft@v1.7.3")
c_sdk, tlsuv, tunnel_cbs, edge_tunnel = map(_c, ("ziti-sdk", "tlsuv", "tunnel-cbs", "ziti-edge-tunnel"))

# systemd
UNIT_STOPPING = systemd("Stopping %s.service - %s...")
UNIT_DEACTIVATED = systemd("%s.service: Deactivated successfully.")
UNIT_STOPPED = systemd("Stopped %s.service - %s.")
UNIT_STARTED = systemd("Started %s.service - %s.")
UNIT_OOM = systemd("%s.service: A process of this unit has been killed by the OOM killer.")
UNIT_EXITED = systemd("%s.service: Main process exited, code=%s")
UNIT_FAILED = systemd("%s.service: Failed with result '%s'.")
UNIT_RESTART = systemd("%s.service: Scheduled restart job, restart counter is at %d.")

# Listeners and channels
HANDSHAKE_FAILED = transport("error", "tls/listener.go:260", "(*sharedListener).processConn", "handshake failed")
LISTENER_CLOSED = transport("info", "tls/listener.go:286", "(*sharedListener).runAccept", "listener closed, exiting")
LISTENER_EXITED = transport("info", "tls/listener.go:287", "(*sharedListener).runAccept", "exited")
HELLO_REFUSED = channel(
    "error",
    "classic_listener.go:213",
    "(*classicListener).acceptConnection.func1",
    "connection handler error for [tls:%s] (%s)",
)
DEADLINE_NOT_CLEARED = channel(
    "error",
    "classic_listener.go:193",
    "(*classicListener).acceptConnection.func1.1",
    "could not clear connection deadline for [tls:%s] (set tcp %s: use of closed network connection)",
)
RX_ERROR = channel("error", "impl.go:331", "(*channelImpl).rxer", "rx error")
MULTI_RX_ERROR = channel("error", "multi.go:506", "(*multiChannelImpl).Rxer", "rx error")
RELOADING = identity("info", "identity.go:635", "(*ID).queueReload.func1", "reloading identity configuration")

# Controller: life cycle
CTRL_STARTING = ziti("info", "ziti/run/run_controller.go:73", "(*ControllerAction).Run", "starting ziti-controller")
CTRL_EDGE_STARTING = ziti("info", "controller/server/controller.go:215", "(*Controller).Run", "starting edge")
CTRL_API_STARTING = xweb(
    "info",
    "server.go:203",
    "(*Server).Start",
    "starting ApiConfig to listen and serve tls on 0.0.0.0:%d for server %s with APIs: [%s]",
)
CTRL_NETWORK_STARTED = ziti("info", "controller/network/network.go:946", "(*Network).Run", "started")
CTRL_EDGE_READY = ziti(
    "info", "controller/server/controller.go:271", "(*Controller).checkEdgeInitialized", "edge initialized"
)
CTRL_STOPPING = ziti(
    "info", "ziti/run/run_controller.go:117", "(*ControllerAction).waitForShutdown", "shutting down ziti-controller"
)
CTRL_EDGE_STOPPED = ziti(
    "info", "controller/server/controller.go:284", "(*Controller).Shutdown", "edge controller: stopped"
)
CTRL_ACCEPT_CLOSED = channel(
    "error", "accept_dispatcher.go:63", "(*UnderlayDispatcher).Run", "error accepting connection"
)
CTRL_DISPATCHER_EXITED = channel("warning", "accept_dispatcher.go:65", "(*UnderlayDispatcher).Run", "exited")
CTRL_NETWORK_EXITED = ziti("info", "controller/network/network.go:971", "(*Network).Run", "exited")

# Controller: routers, links, terminators and circuits
ROUTER_ACCEPTED = ziti(
    "info", "controller/handler_ctrl/accept.go:128", "(*CtrlAccepter).Bind", "accepted new router connection"
)
BROKER_CONNECTED = ziti(
    "info",
    "controller/env/broker.go:141",
    "(*Broker).RouterConnected",
    "broker detected edge router with id %s connecting",
)
ROUTER_DISCONNECTED = ziti(
    "warning", "controller/handler_ctrl/close.go:36", "(*closeHandler).HandleClose", "disconnected"
)
BROKER_DISCONNECTED = ziti(
    "info",
    "controller/env/broker.go:162",
    "(*Broker).RouterDisconnected.func1",
    "broker detected router with id %s disconnecting",
)
ROUTER_SILENT = ziti(
    "error",
    "controller/handler_ctrl/bind.go:149",
    "(*heartbeatCallback).CheckHeartBeat",
    "heartbeat not received in time, closing control channel connection",
)
SUBSCRIPTION_RECEIVED = ziti(
    "info",
    "controller/handler_edge_ctrl/subscribe_to_data_model.go:54",
    "(*subscribeToDataModelHandler).HandleReceive",
    "data model subscription request received",
)
LINK_ADDED = ziti(
    "info", "controller/network/network.go:520", "(*Network).NotifyExistingLink", "router reported link added"
)
LINK_REMOVED = ziti("info", "controller/network/network.go:547", "(*Network).LinkFaulted", "removing failed link")
LINK_FAULT = ziti("info", "controller/handler_ctrl/fault.go:144", "(*faultHandler).handleFaultedLink", "link fault")
TERMINATOR_CREATED = ziti(
    "info",
    "controller/handler_edge_ctrl/create_terminator_v2.go:172",
    "(*createTerminatorV2Handler).CreateTerminatorV2",
    "created terminator",
)
TERMINATOR_REFUSED = ziti(
    "error",
    "controller/handler_edge_ctrl/create_terminator_v2.go:206",
    "(*createTerminatorV2Handler).returnError",
    "responded with error",
)
TERMINATORS_REMOVED = ziti(
    "info",
    "controller/handler_ctrl/remove_terminators.go:92",
    "(*removeTerminatorsHandler).handleRemoveTerminators",
    "removed terminators",
)
ROUTE_STATUS_FAILED = ziti(
    "warning",
    "controller/network/routesender.go:197",
    "(*routeSender).handleRouteSend",
    "received failed route status from [r/%s] for attempt [#%d] of [s/%s] (%s)",
)
ROUTE_ATTEMPT_FAILED = ziti(
    "warning", "controller/network/network.go:665", "(*Network).CreateCircuit", "route attempt for circuit failed"
)
CIRCUIT_FAILED = ziti(
    "warning",
    "controller/network/network.go:674",
    "(*Network).CreateCircuit",
    "circuit creation failed after [%d] attempts, sending cleanup unroutes",
)
REQUEST_REFUSED = ziti(
    "error", "controller/handler_edge_ctrl/common.go:83", "(*baseRequestHandler).returnError", "responded with error"
)
INVALID_SESSION = ziti(
    "error",
    "controller/handler_edge_ctrl/common.go:308",
    "(*baseSessionRequestContext).loadFromBolt",
    "invalid session",
)
WRONG_PASSWORD = ziti(
    "error",
    "controller/model/authenticator_mod_updb.go:202",
    "(*AuthModuleUpdb).Process",
    "could not authenticate, password does not match",
)
JWTS_FAILED = ziti(
    "error",
    "controller/model/authenticator_mod_ext_jwt.go:422",
    "(*AuthModuleExtJwt).process",
    "encountered %d candidate JWTs and all failed to validate for %s authentication, see the following log messages",
)
JWT_FAILED = ziti(
    "error",
    "controller/model/authenticator_mod_ext_jwt.go:88",
    "(*candidateResult).LogResult",
    "failed to validate candidate JWT at index %d",
)
ROUTER_DELETING = ziti(
    "info", "controller/model/router_manager.go:353", "(*RouterManager).HandleRouterDelete", "processing router delete"
)

# Controller: cluster
APPLY_LOG = ziti("info", "controller/raft/fsm.go:256", "(*BoltDbFsm).Apply", "apply log with type %s")
PEER_CONNECTED = ziti("info", "controller/raft/mesh/mesh.go:653", "(*impl).PeerConnected", "peer connected")
PEER_DISCONNECTED = ziti("info", "controller/raft/mesh/mesh.go:721", "(*impl).PeerDisconnected", "peer disconnected")
PEER_DIALING = ziti("info", "controller/raft/mesh/mesh.go:399", "(*impl).Dial", "dialing raft peer channel")
PEER_DIAL_FAILED = ziti(
    "error", "controller/raft/mesh/mesh.go:402", "(*impl).Dial", "unable to get or connect raft peer channel"
)
NO_LEADER = ziti(
    "warning",
    "controller/raft/raft.go:728",
    "(*Controller).ObserveLeaderChanges.func1",
    "cluster running without leader for longer than configured threshold",
)
RAFT_CONFIGURATION = raft("info", "api.go", "NewRaft", "initial configuration")
RAFT_FOLLOWER = raft("info", "raft.go", "(*Raft).runFollower", "entering follower state")
RAFT_TIMEOUT = raft("warning", "raft.go", "(*Raft).runFollower", "heartbeat timeout reached, starting election")
RAFT_CANDIDATE = raft("info", "raft.go", "(*Raft).runCandidate", "entering candidate state")
RAFT_VOTE_FAILED = raft(
    "error", "raft.go", "(*Raft).preElectSelf.(*Raft).preElectSelf.func1.func2", "failed to make requestVote RPC"
)
RAFT_PREVOTE_LOST = raft(
    "info", "raft.go", "(*Raft).runCandidate", "pre-vote campaign failed, waiting for election timeout"
)
RAFT_PREVOTE_WON = raft("info", "raft.go", "(*Raft).runCandidate", "pre-vote successful, starting election")
RAFT_ELECTION_TIMEOUT = raft(
    "warning", "raft.go", "(*Raft).runCandidate", "Election timeout reached, restarting election"
)
RAFT_WON = raft("info", "raft.go", "(*Raft).runCandidate", "election won")
RAFT_LEADER = raft("info", "raft.go", "(*Raft).runLeader", "entering leader state")
RAFT_NO_CONTACT = raft("warning", "raft.go", "(*Raft).checkLeaderLease", "failed to contact")
RAFT_STEP_DOWN = raft(
    "warning", "raft.go", "(*Raft).checkLeaderLease", "failed to contact quorum of nodes, stepping down"
)
RAFT_HEARTBEAT_FAILED = raft("error", "replication.go", "(*Raft).heartbeat", "failed to heartbeat to")
RAFT_APPEND_FAILED = raft("error", "replication.go", "(*Raft).replicateTo", "failed to appendEntries to")
RAFT_PIPELINE = raft("info", "replication.go", "(*Raft).pipelineReplicate", "pipelining replication")
RAFT_PIPELINE_ABORTED = raft("info", "replication.go", "(*Raft).pipelineReplicate", "aborting pipeline replication")
READ_ONLY = ziti(
    "info",
    "controller/raft/mesh/mesh.go:737",
    "(*impl).updateClusterState",
    "peer %s has version %s, not matching local version %s, entering read-only mode",
)
READ_WRITE = ziti(
    "info",
    "controller/raft/mesh/mesh.go:750",
    "(*impl).updateClusterState",
    "cluster back at uniform version, exiting read-only mode",
)
RAFT_REJECTED = raft("warning", "replication.go", "(*Raft).replicateTo", "appendEntries rejected, sending older logs")
BOOTSTRAPPING = ziti("info", "controller/raft/raft.go:795", "(*Controller).Bootstrap", "bootstrapping cluster")
BOOTSTRAPPED = ziti("info", "controller/raft/raft.go:807", "(*Controller).Bootstrap", "raft cluster bootstrap complete")
CLUSTER_ID_SET = ziti("info", "controller/raft/raft.go:827", "(*Controller).Bootstrap", "cluster id initialized")
PEER_REFUSED = channel(
    "error",
    "accept_dispatcher.go:83",
    "(*UnderlayDispatcher).Run",
    "error handling incoming connection, closing connection",
)
RESTORE_EXIT = ziti(
    "info",
    "controller/network/network.go:1364",
    "(*Network).RestoreSnapshot.func2",
    "database restore requires controller restart. exiting...",
)
SNAPSHOT_SENT = raft("info", "replication.go", "(*Raft).sendLatestSnapshot", "installing snapshot on")
SNAPSHOT_COPIED = raft("info", "raft.go", "(*Raft).installSnapshot", "copied to local snapshot")
SNAPSHOT_INSTALLED = raft("info", "raft.go", "(*Raft).installSnapshot", "Installed remote snapshot")
RESTORING = ziti("info", "controller/raft/fsm.go:309", "(*BoltDbFsm).Restore", "restoring from snapshot")
EXITING_SOON = ziti(
    "info",
    "controller/raft/fsm.go:352",
    "(*BoltDbFsm).Restore",
    "restored snapshot to initialized system, restart required. exiting in 5s",
)
EXITING_NOW = ziti(
    "info",
    "controller/raft/fsm.go:354",
    "(*BoltDbFsm).Restore.func1",
    "restored snapshot to initialized system, restart required. exiting now",
)
FSM_INITIALIZING = ziti("info", "controller/raft/fsm.go:74", "(*BoltDbFsm).Init", "initializing fsm")
NOT_INITIALIZED = ziti(
    "warning",
    "controller/server/controller.go:260",
    "(*Controller).checkEdgeInitialized",
    "the controller has not been initialized, no default admin exists. Add this node to a cluster using 'ziti "
    "agent cluster add %s' "
    "against an existing cluster member, or if this is the bootstrap node, run 'ziti agent cluster init' to "
    "configure the default "
    "admin and bootstrap the cluster",
)
RAFT_NO_PEERS = raft("warning", "raft.go", "(*Raft).runFollower", "no known peers, aborting election")
RAFT_RECONFIGURING = raft("info", "raft.go", "(*Raft).appendConfigurationEntry", "updating configuration")
PEER_ESTABLISHING = ziti(
    "info", "controller/raft/mesh/mesh.go:423", "(*impl).GetOrConnectPeer", "establishing new raft peer channel"
)
PEER_ESTABLISHED = ziti(
    "info", "controller/raft/mesh/mesh.go:520", "(*impl).GetOrConnectPeer", "established new raft peer channel"
)
RAFT_PEER_REMOVED = raft("info", "raft.go", "(*Raft).startStopReplication", "removed peer, stopping replication")

# Router: life cycle and control channel
ROUTER_STARTING = ziti("info", "ziti/run/run_router.go:76", "(*RouterAction).Run", "starting ziti router")
ROUTER_LISTENING = ziti(
    "info",
    "router/router.go:736",
    "(*Router).startXgressListeners",
    "created xgress listener [edge] at [tls:0.0.0.0:%d]",
)
ROUTER_ENDPOINTS = ziti(
    "info", "router/router.go:747", "(*Router).startControlPlane", "router configured with %d controller endpoints"
)
ROUTER_GIVES_UP = ziti(
    "fatal",
    "router/router.go:760",
    "(*Router).startControlPlane.func1",
    "unable to connect to any controllers before timeout",
)
ROUTER_STOPPING = ziti("info", "router/router.go:301", "(*Router).ListenForShutdownSignal", "shutting down ziti router")
FAULTER_EXITED = ziti("error", "router/forwarder/faulter.go:126", "(*Faulter).run", "exited")
SCANNER_EXITED = ziti("warning", "router/forwarder/scanner.go:61", "(*Scanner).run", "exited")
EDGE_ACCEPT_CLOSED = ziti("error", "router/xgress_edge/accept.go:231", "(*Acceptor).Run", "error accepting (closed)")
CTRL_DIAL_STARTING = ziti(
    "info",
    "router/env/ctrls.go:213",
    "(*networkControllers).connectToControllerWithBackoff",
    "starting connection attempts",
)
CTRL_DIAL_FAILED = ziti(
    "error",
    "router/env/ctrls.go:208",
    "(*networkControllers).connectToControllerWithBackoff.func2",
    "unable to connect controller",
)
CTRL_DIALED = ziti(
    "info",
    "router/env/ctrls.go:219",
    "(*networkControllers).connectToControllerWithBackoff.func3",
    "successfully connected to controller",
)
CTRL_RX_ERROR = channel(
    "error",
    "reconnecting_impl.go:44",
    "(*reconnectingImpl).Rx",
    "rx error. closed peer and starting reconnection process",
)
CTRL_PING_FAILED = channel(
    "error",
    "reconnecting_dialer.go:103",
    "(*reconnectingDialer).Reconnect",
    "unable to ping (use of closed network connection)",
)
CTRL_HELLO_FAILED = channel(
    "error", "reconnecting_dialer.go:130", "(*reconnectingDialer).Reconnect", "hello attempt [#%d] failed (%s)"
)
CTRL_REDIAL_FAILED = channel(
    "error", "reconnecting_dialer.go:135", "(*reconnectingDialer).Reconnect", "reconnection attempt [#%d] failed (%s)"
)
CTRL_RECONNECTED = channel("info", "reconnecting_impl.go:54", "(*reconnectingImpl).Rx", "reconnected")
LINKS_RESENT = ziti(
    "info",
    "router/link/link_registry.go:403",
    "(*linkRegistryImpl).NotifyOfReconnect",
    "resending link states after reconnect",
)
HOSTING_RESUMED = ziti(
    "info",
    "router/xgress_edge/factory.go:85",
    "(*Factory).NotifyOfReconnect",
    "control channel reconnected, re-establishing hosted services",
)
SERVER_HELLO = ziti(
    "info", "router/state/hello.go:81", "(*helloHandler).HandleReceive.func1", "received server hello, replying"
)
SUBSCRIPTION_EXPIRED = ziti(
    "info",
    "router/state/manager.go:259",
    "(*ManagerImpl).checkRouterDataModelSubscription",
    "current data model subscription expired, resubscribing",
)
SUBSCRIBED = ziti(
    "info",
    "router/state/manager.go:307",
    "(*ManagerImpl).subscribeToDataModelUpdates",
    "subscribed to new controller for router data model changes",
)
CSR_LOADED = ziti(
    "info",
    "router/env/config_edge.go:398",
    "(*EdgeConfig).loadCsr",
    "loaded csr info from configuration file at path [edge.csr]",
)
HEARTBEAT_DEFAULT = ziti(
    "warning",
    "router/env/config_edge.go:159",
    "(*EdgeConfig).LoadEdgeConfigFromMap",
    "Invalid heartbeat interval [0] (min: 60, max: 10), setting to default [60]",
)

# Router: links
LINK_DIALING = ziti(
    "info", "router/link/link_registry.go:625", "(*linkRegistryImpl).evaluateLinkState.func1", "dialing link"
)
LINK_DIAL_FAILED = ziti(
    "error", "router/link/link_registry.go:628", "(*linkRegistryImpl).evaluateLinkState.func1", "error dialing link"
)
LINK_REGISTERED = ziti("info", "router/link/link_registry.go:291", "(*linkRegistryImpl).applyLink", "link registered")
LINK_CLOSED = ziti("info", "router/handler_link/close.go:56", "(*closeHandler).HandleClose.func1", "link closed")
LINK_UNHEALTHY = ziti(
    "warning",
    "router/handler_link/bind.go:173",
    "(*heartbeatCallback).CheckHeartBeat",
    "heartbeat not received in time, link may be unhealthy",
)
LINK_SILENT = ziti(
    "error",
    "router/handler_link/bind.go:178",
    "(*heartbeatCallback).CheckHeartBeat",
    "heartbeat not received in time, closing router link connection",
)

# Router: clients, terminators and circuits
EDGE_REFUSED = ziti(
    "error",
    "router/xgress_edge/accept.go:260",
    "(*Acceptor).handleGroupedUnderlay",
    "failure accepting edge channel %s with mult-underlay",
)
TERMINATOR_REQUESTED = ziti(
    "info",
    "router/xgress_edge/hosted.go:571",
    "(*hostedServiceRegistry).establishTerminator",
    "sending create terminator v2 request",
)
TERMINATOR_ESTABLISHED = ziti(
    "info", "router/xgress_edge/hosted.go:977", "(*markEstablishedEvent).handle", "terminator established"
)
TERMINATOR_STATE = ziti("info", "router/xgress_edge/fabric.go:114", "(*edgeTerminator).setState", "updated state")
TERMINATOR_REMOVED = ziti(
    "info",
    "router/xgress_edge/hosted.go:263",
    "(*hostedServiceRegistry).RemoveTerminatorsRateLimited.func1",
    "remove terminator succeeded",
)
NO_CONTROLLER = ziti(
    "error",
    "router/xgress_edge/listener.go:336",
    "(*edgeClientConn).processConnect",
    "no controller available, cannot create circuit",
)
DIAL_FABRIC_FAILED = ziti(
    "warning", "router/xgress_edge/listener.go:1146", "(*nonXgConnectHandler).FinishConnect", "failed to dial fabric"
)
DIAL_SENT = ziti("info", "router/xgress_edge/dialer.go:142", "(*dialer).Dial", "sending dial request to sdk")
DIAL_REFUSED = ziti(
    "info",
    "router/xgress_edge/dialer.go:159",
    "(*dialer).Dial",
    "failed to establish connection with terminator address %s. error: (%s)",
)
ROUTE_FAILED = ziti(
    "error", "router/handler_ctrl/route.go:140", "(*routeHandler).fail", "failure while handling route update"
)
CIRCUIT_IDLE = ziti("warning", "router/forwarder/scanner.go:85", "(*Scanner).scan", "circuit exceeds idle threshold")
IDLE_CONFIRMED = ziti("warning", "router/forwarder/scanner.go:100", "(*Scanner).scan", "sent confirmation for circuits")
PAYLOAD_DROPPED = ziti(
    "error", "router/handler_xgress/data_plane.go:58", "(*dataPlaneAdapter).ForwardPayload", "unable to forward payload"
)
FAULTS_REPORTED = ziti("warning", "router/forwarder/faulter.go:107", "(*Faulter).run", "reported forwarding faults")

# ziti tunnel (Go)
GO_UPDATE_CHECK_FAILED = go_sdk(
    "error", "ziti/ziti.go:691", "(*ContextImpl).refreshServices", "failed to check if service list update is available"
)
GO_UPDATE_FAILED = go_sdk("error", "ziti/ziti.go:849", "(*ContextImpl).runRefreshes", "failed to load service updates")
GO_ROUTER_FAILED = go_sdk("error", "ziti/ziti.go:1457", "(*ContextImpl).connectEdgeRouter", "%s")
GO_TUNNEL_FAILED = ziti("error", "tunnel/tunnel.go:49", "DialAndRun", "tunnel failed")
GO_TUNNEL_STARTED = ziti("info", "tunnel/tunnel.go:91", "Run", "tunnel started")
GO_TUNNEL_CLOSED = ziti("info", "tunnel/tunnel.go:114", "Run", "tunnel closed: %d bytes sent; %d bytes received")

# ziti-edge-tunnel: life cycle and controller
C_STARTING = c_sdk("INFO", "utils.c:169", "ziti_log_init", "Ziti C SDK version %s @%s(HEAD) starting at (%s)")
C_SIGNAL = edge_tunnel("WARN", "ziti-edge-tunnel.c:1165", "on_exit_signal", "received signal: %s")
C_CONTROLLER_VERSION = c_sdk(
    "INFO", "ziti.c:2219", "version_pre_auth_cb", "ztx[0] connected to controller %s version %s(%s %s)"
)
C_CONNECTED = tunnel_cbs("INFO", "ziti_tunnel_ctrl.c:1042", "on_ziti_event", "ziti_ctx[%s] connected to controller")
C_STATUS = edge_tunnel("INFO", "ziti-edge-tunnel.c:504", "on_event", "ztx[%s] context event : status is %s")
C_CONNECTIONS_FAILED = tunnel_cbs(
    "WARN", "ziti_tunnel_ctrl.c:1056", "on_ziti_event", "ziti_ctx controller connections failed: %s"
)
C_CONTROLLER_FAILED = edge_tunnel(
    "ERROR", "ziti-edge-tunnel.c:563", "on_event", "ztx[%s] failed to connect to controller due to %s"
)
C_REQUEST_FAILED = c_sdk("WARN", "ziti_ctrl.c:178", "ctrl_resp_cb", "ctrl[%s] request[%s] failed: %d(%s)")
C_SWITCH_ATTEMPT = c_sdk("INFO", "ziti_ctrl.c:181", "ctrl_resp_cb", "ctrl[%s] attempting to switch endpoint")
C_SWITCHED = c_sdk("INFO", "ziti_ctrl.c:184", "ctrl_resp_cb", "ctrl[%s] switching to endpoint[%s]")
C_NONE_ONLINE = c_sdk("WARN", "ziti_ctrl.c:605", "ziti_ctrl_next_ep", "ctrl[%s] no controllers are online")
C_API_ERROR = c_sdk("ERROR", "ziti_ctrl.c:527", "ctrl_body_cb", "ctrl[%s] API request[%s] failed code[%s] message[%s]")
C_IDENTITY_FAILED = c_sdk("ERROR", "ziti.c:1761", "update_identity_data", "ztx[0] failed to get identity_data: %s[%s]")
C_REAUTHENTICATE = c_sdk(
    "WARN", "ziti.c:1763", "update_identity_data", "ztx[0] api session is no longer valid. Trying to re-auth"
)
C_AUTH_ERROR = c_sdk("WARN", "ziti.c:236", "ztx_set_unauthenticated", "ztx[0] auth error: %s")
C_ROUTERS_FAILED = c_sdk(
    "ERROR", "ziti.c:1680", "edge_routers_cb", "ztx[0] failed to get current edge routers: code[%d] %s/%s"
)
C_POLL_FAILED = c_sdk(
    "WARN", "ziti.c:1627", "check_service_update", "ztx[0] failed to poll service updates: code[%d] err[%d/%s]"
)
C_SESSION_TIMER = c_sdk("INFO", "legacy_auth.c:322", "legacy_session_cb", "legacy_auth[%s]: %s in %d s")
C_SESSION_EXPIRED = c_sdk(
    "WARN", "legacy_auth.c:333", "legacy_timer_cb", "legacy_auth[%s]: session expired according to local clock"
)
C_HANDSHAKE_ENDED = tlsuv("ERROR", "engine.c:900", "", "openssl: handshake was terminated: %s")
C_HANDSHAKE_FAILED = tlsuv("ERROR", "tlsuv.c:294", "", "tls[%s@%s]TLS handshake failed: %s")
C_HTTP_HANDSHAKE_FAILED = tlsuv(
    "ERROR", "http.c:348", "", "http[%s:%d/edge/client/v1](%s): handshake failed on TLS stream[%s]: %s"
)
C_HTTP_FAILED = tlsuv("ERROR", "http.c:440", "", "http[%s:%d/edge/client/v1](%s): connection failed: %s")

# ziti-edge-tunnel: routers, services and dials
C_NEW_CHANNEL = c_sdk("INFO", "channel.c:356", "new_ziti_channel", "ch[%d] (%s) new channel for ztx[0] identity[%s]")
C_CHANNEL_UP = c_sdk("INFO", "channel.c:846", "hello_reply_cb", "ch[%d] connected. EdgeRouter version: %s")
C_CHANNEL_READ_ERROR = c_sdk("INFO", "channel.c:1072", "on_channel_data", "ch[%d] channel disconnected [%d/%s]")
C_CHANNEL_SILENT = c_sdk(
    "ERROR",
    "channel.c:799",
    "latency_timeout",
    "ch[%d] no read/write traffic on channel since before latency probe was sent, closing channel",
)
C_CHANNEL_DOWN = c_sdk("WARN", "channel.c:996", "on_channel_close", "ch[%d] disconnected from edge router[%s] %d(%s)")
C_CHANNEL_RETRY = c_sdk("INFO", "channel.c:981", "reconnect_channel", "ch[%d] reconnecting in %dms (attempt = %d)")
C_CHANNEL_FAILED = c_sdk("ERROR", "channel.c:1124", "on_tls_connect", "ch[%d] failed to connect to ER[%s] [%d/%s]")
C_CHANNEL_TIMEOUT = c_sdk("ERROR", "channel.c:919", "ch_connect_timeout", "ch[%d] connect timeout")
C_ROUTER_UP = tunnel_cbs("INFO", "ziti_tunnel_ctrl.c:1125", "on_ziti_event", "ztx[%s] router %s connected")
C_ROUTER_DOWN = tunnel_cbs("INFO", "ziti_tunnel_ctrl.c:1129", "on_ziti_event", "ztx[%s] router %s disconnected")
C_SERVICE_ADDED = edge_tunnel(
    "INFO", "ziti-edge-tunnel.c:635", "on_event", "=============== service event (added) - %s:%s ==============="
)
C_INTERCEPTING = tunnel_cbs("INFO", "ziti_tunnel_ctrl.c:999", "on_service", "starting intercepting for service[%s]")
C_HOSTING = tunnel_cbs("INFO", "ziti_tunnel_ctrl.c:1014", "on_service", "hosting server_address[%s] service[%s]")
C_BINDING_FAILED = c_sdk("WARN", "bind.c:516", "on_message", "binding failed: %d/%s")
C_INCOMING = tunnel_cbs(
    "INFO",
    "ziti_hosting.c:751",
    "on_hosted_client_connect",
    "hosted_service[%s] client[%s] dst_addr[tcp:%s:%d]: incoming connection",
)
C_BACKEND_FAILED = tunnel_cbs(
    "ERROR",
    "ziti_hosting.c:275",
    "on_hosted_tcp_connector_connect",
    "hosted_service[%s] client[%s]: connect to %s:%d failed: %s",
)
C_NO_ROUTER = c_sdk(
    "WARN", "connect.c:380", "connect_timeout", "%s connect timeout: no suitable edge router for service[%s]"
)
C_DIAL_TIMEOUT = c_sdk(
    "WARN", "connect.c:382", "connect_timeout", "%s failed to establish connection to service[%s] in %ds on ch[%d]"
)
C_DIAL_REFUSED = c_sdk("ERROR", "connect.c:1098", "connect_reply_cb", "%s failed to %s, reason=%s")
C_DIAL_FAILED = tunnel_cbs("ERROR", "ziti_tunnel_cbs.c:128", "on_ziti_connect", "ziti dial failed: %s")
C_SERVICE_UNAVAILABLE = tunnel_cbs("INFO", "ziti_tunnel_cbs.c:679", "ziti_sdk_c_on_service", "service unavailable: %s")
C_SERVICE_REMOVED = edge_tunnel(
    "INFO", "ziti-edge-tunnel.c:608", "on_event", "=============== service event (removed) - %s:%s ==============="
)
C_CHANNEL_REMOVED = c_sdk("INFO", "ziti.c:1731", "edge_routers_cb", "ztx[0] removing channel[%s]: no longer available")
C_NO_API_SESSION = c_sdk("WARN", "ziti_ctrl.c:753", "verify_api_session", "ctrl[%s] no API session")
C_DNS_WILDCARD = tunnel_cbs("INFO", "ziti_dns.c:465", "ziti_dns_register_hostname", "registered wildcard domain[%s]")
C_DNS_ENTRY = tunnel_cbs("INFO", "ziti_dns.c:349", "new_ipv4_entry", "registered DNS entry %s -> %s")
C_DNS_ANSWER = tunnel_cbs("INFO", "ziti_dns.c:566", "format_resp", "found record[%s] for query[1:%s]")
C_NO_DIAL_SESSION = c_sdk(
    "WARN", "connect.c:489", "connect_get_net_session_cb", "%s failed to get 'Dial' session for service[%s]: %s(%s)"
)
C_INTERCEPT_CONFIG = tunnel_cbs(
    "INFO", "ziti_tunnel_cbs.c:453", "new_ziti_intercept", "creating intercept for service[%s] with intercept.v1 = %s"
)
