# Internal controller errors.
version: 1

signatures:
  - id: program-inconsistency
    title: Controller failed an internal consistency check
    category: access
    severity: info
    program: controller
    texts:
      - unexpected type %s when filling model %s # controller/model/authenticator_model.go
      - unexpected type assertion failure to updb authenticator conversion to bolt model for type %s # controller/model/authenticator_model.go
      - unexpected type assertion failure to cert authenticator conversion to bolt model for type %s # controller/model/authenticator_model.go
      - unexpected type %s when converting to bolt model authenticator # controller/model/authenticator_model.go
      - could not parse build info date for swagger spec # controller/internal/routes/spec_router.go
      - could not parse edge client server JSON spec # controller/internal/routes/spec_router.go
      - could not parse edge management server JSON spec # controller/internal/routes/spec_router.go
      - MaxQueuedRouterConnects for InstantStrategy cannot be less than 1, got %s # controller/sync_strats/sync_instant.go
      - MaxQueuedClientHellos for InstantStrategy cannot be less than 1, got %s # controller/sync_strats/sync_instant.go
      - RouterConnectWorkerCount for InstantStrategy cannot be less than 1, got %s # controller/sync_strats/sync_instant.go
      - SyncWorkerCount for InstantStrategy cannot be less than 1, got %s # controller/sync_strats/sync_instant.go
      - RouterTxBufferSize for InstantStrategy cannot be less than 0, got %s # controller/sync_strats/sync_instant.go
      - SessionChunkSize for InstantStrategy cannot be less than 1, got %s # controller/sync_strats/sync_instant.go
      - could not create background command worker pool # controller/model/command.go, from 2.0.0
      - sessionTimeout can not be less than 60 seconds # controller/internal/policy/api_session_enforcer.go
      - error while getting CaId # controller/model/authenticator_manager.go
      - 'attempting to set MFA status for identity [%s] but existing/new values was not posture data: existing [%s] new [%s]' # controller/model/posture_response_manager.go
      - posture checks had no links to service policies # controller/model/posture_response_model.go
      - service policies had no link to identities # controller/model/posture_response_model.go
      - invalid attempt to apply endpoint state posture, empty API Session id # controller/model/posture_response_model_endpoint_state.go
      - could not convert posture data process (%s) to subtype, got %s # controller/internal/routes/posture_data_api_model.go, from 0.32.0
      - could not convert posture data domain to subtype, got %s # controller/internal/routes/posture_data_api_model.go, from 0.32.0
      - could not convert posture data mac to subtype, got %s # controller/internal/routes/posture_data_api_model.go, from 0.32.0
      - could not convert failure values of %s for posture check %s, expected process # controller/internal/routes/posture_data_api_model.go
      - could not convert failure values of %s for posture check %s, expected process multi # controller/internal/routes/posture_data_api_model.go
      - could not convert failure values of %s for posture check %s, expected domain # controller/internal/routes/posture_data_api_model.go
      - could not convert failure values of %s for posture check %s, expected mac # controller/internal/routes/posture_data_api_model.go
      - could not convert failure values of %s for posture check %s, expected mfa # controller/internal/routes/posture_data_api_model.go
    meaning: >-
      An internal assertion failed or a detail was omitted from a response. The controller keeps running unless the
      level is fatal or panic.

  - id: panic-in-a-controller-worker
    aliases: [router-msg-panic]
    title: Controller recovered from a panic in a worker
    category: circuits
    severity: error
    program: controller
    operation: synchronize network state
    texts:
      - panic during message send to router # controller/network/network.go
      - 'panic in connect events handler: %s' # controller/handler_edge_ctrl/connect_events.go, from 2.0.0-pre12
      - 'panic in dial worker: %s' # controller/handler_ctrl/dialer.go, from 2.0.0-pre4
      - panic during command processing # controller/handler_peer_ctrl/command.go
    capture: [backtrace, routerId, component, error]
    meaning: >-
      A bug aborted one task, such as a router message or cluster command. The task is lost, but the controller keeps
      running.
    causes:
      - cause: This is an OpenZiti bug.
        check: read the `error` and `backtrace` fields.
    steps:
      - do: Check whether the requested change was applied, and retry it if not.
        if: {text: [panic during command processing]}
      - do: Save the log message, including its `backtrace`.
      - do: Upgrade the controller. If it already runs the latest version, report the bug with that message.
        run-on: the controller's host
        warning: >-
          authentication and new connections fail during the restart, but existing connections stay up. Back up first
          with `ziti agent controller snapshot-db`.

  - id: forwarded-error-unreadable
    title: Controller could not decode an error from the leader
    category: controllers
    severity: info
    program: controller
    texts:
      - 'invalid api error encoding, unable to decode: %s' # controller/raft/raft.go
      - 'invalid api error encoding, invalid code, not string: %s' # controller/raft/raft.go
      - 'invalid api error encoding, no code: %s' # controller/raft/raft.go
      - 'invalid api error encoding, invalid code, not int: %s' # controller/raft/raft.go
      - 'invalid api error encoding, no status: %s' # controller/raft/raft.go
      - 'invalid api error encoding, no message: %s' # controller/raft/raft.go
      - 'invalid api error encoding, invalid message, not string: %s' # controller/raft/raft.go
      - 'invalid api error encoding, no cause: %s' # controller/raft/raft.go
    meaning: >-
      The leader rejected a forwarded change with a response in an unexpected format, which can happen with mixed
      versions. The original response follows the colon.

  - id: agent-request-unreadable
    title: CLI agent received an invalid request
    category: controllers
    severity: info
    program: common
    texts:
      - unable to read gops request # common/agent/agent.go
      - invalid magic number on gops connection%s # common/agent/agent.go
      - unable to set read deadline on gops connection # common/agent/agent.go
    meaning: >-
      A probe, scanner or other tool connected to the `ziti agent` socket and sent no valid request within a second.
      It was ignored.

  - id: cluster-answer-not-sent
    title: Controller could not send a response to a peer
    category: controllers
    severity: info
    program: controller
    operation: handle a request
    texts:
      - error while sending success response # controller/handler_peer_ctrl/add_peer.go
      - error while sending error response # controller/handler_peer_ctrl/response.go
      - unable to encode api error # controller/handler_peer_ctrl/response.go
    capture: [error, apiErr]
    harmless-note: This is expected while a controller shuts down.
    meaning: >-
      The request was processed, but the peer will time out even if its change was applied. After `unable to encode api
      error`, it receives the error as plain text instead.

  - id: snapshot-leftover
    title: Controller left a temporary database snapshot on disk
    category: controllers
    severity: info
    program: controller
    texts:
      - failed to remove temporary snapshot db file # controller/raft/fsm.go, from 1.2.0
      - failed to close temporary snapshot db file # controller/raft/fsm.go, from 1.2.0
      - error closing snapshot db # controller/raft/fsm.go, from 1.2.0
      - failed to removed snapshot after failing to mark snapshot # controller/storage/boltz/db.go
    meaning: >-
      The file is shown in `path`. Delete it only if its name ends in `.stage`, the controller is stopped, and
      `ctrl-ha.db` is in the same directory and last started successfully. Do not delete any other file.

  - id: session-cleanup-failed
    title: Controller failed to clean up after a deleted API session
    category: controllers
    severity: info
    program: controller
    texts:
      - error querying for session associated to an api session during onEventualDelete # controller/db/api_session_store.go
      - error deleting for api session index associated to an api session during onEventualDelete # controller/db/api_session_store.go
      - error deleting for session associated to an api session during onEventualDelete # controller/db/api_session_store.go
      - error while cleanup after api-session delete # controller/db/api_session_store.go, from 0.33.0
      - failed to initialize eventual eventer outstanding events from bbolt # controller/db/eventual_eventer.go
      - panic caught during asynchronous event %s handler %s # controller/db/eventual_eventer.go
      - event has no handlers # controller/db/eventual_eventer.go
    meaning: >-
      The leftover service sessions grant no access but remain in the database. Frequent messages indicate that the
      database is not writable.

  - id: model-events-incomplete
    title: Entity change or terminator events may be lost or duplicated
    category: controllers
    severity: info
    program: controller
    texts:
      - unable to delete event bucket for tx # controller/events/dispatcher_entity_change.go
      - error while flushing committed tx entity change events # controller/events/dispatcher_entity_change.go
      - failure while generating terminator events for %s with terminator %s on router %s # controller/events/dispatcher_terminator.go
      - failure while generating terminator events for %s for router %s # controller/events/dispatcher_terminator.go
    meaning: The changes were applied, but event subscribers may miss them or receive them twice.

  - id: profile-not-written
    title: Profiler cannot write its output file
    category: controllers
    severity: info
    program: common
    texts:
      - unexpected error launching cpu profiling (%s) # controller/controller.go
      - error capturing memory profile (%s) # common/profiler/memory.go
      - profiler failed to close # common/profiler/memory.go, from 1.7.1
    meaning: The file configured under `profile` could not be written. Nothing else is affected.

  - id: database-copied-or-upgraded
    title: Controller wrote a database snapshot
    category: controllers
    severity: info
    program: controller
    operation: open or upgrade the database
    texts:
      - snapshotting database to file # controller/storage/boltz/db.go
    capture: [path]
    meaning: >-
      The database was copied to `path` before an upgrade or repair, or on request. This is a problem only if repeated
      restarts each create a copy: see `older-program-on-newer-database`.

  - id: settings-sent
    title: Controller sent settings to a router and logged a false error
    category: controllers
    severity: info
    program: controller
    texts:
      - error sending settings on router connect # controller/settings.go
    meaning: >-
      Despite its wording, this message is logged on success, with an empty `error`. It appears for every router that
      connects while `ctrl.options.newListener` is set.

  - id: leftovers-of-a-stop
    title: Controller failed to close a resource during shutdown
    category: controllers
    severity: info
    program: controller
    texts:
      - failed to close ctrl channel listener # controller/controller.go
      - failed to close mgmt channel listener # controller/controller.go
      - failed to close db # controller/controller.go
      - failed to shutdown raft # controller/controller.go, from 1.4.0
      - error closing migration source bolt db # controller/controller.go
      - error closing db snapshot buffer # controller/controller.go, from 2.0.0
      - 'error closing amqp connections: %s' # controller/events/amqp_logger.go
      - 'error closing service bus connections: %s' # controller/events/servicebus_logger.go, from 1.7.0
    meaning: The resource was already closed or was closed too late.

  - id: answer-not-delivered
    title: Requester disconnected before the controller responded
    category: controllers
    severity: info
    program: controller
    texts:
      - {text: failed to send inspect response, file: controller/agent.go, level: error} # from 2.0.0
      - failed to marshal inspect error response # controller/agent.go, from 2.0.0
      - failed to send inspect error response # controller/agent.go, from 2.0.0
      - failure sending raft member list response # controller/agent.go
      - unable to parse InitRequest, closing channel # controller/agent.go, from 1.2.1
      - error closing mgmt channel # controller/agent.go
      - failed to send result # common/handler_common/common.go
    meaning: >-
      The calling command reports a closed connection or a timeout. The request was still carried out, unless it could
      not be parsed.

  - id: peer-channel-closing
    title: Controller logged an error while closing a peer channel
    category: controllers
    severity: info
    program: controller
    texts:
      - {text: failed to close channel, file: controller/raft/mesh/mesh.go, level: error} # from 0.31.1
      - failed to close raft peer channel # controller/raft/mesh/mesh.go, from 1.2.1
      - result from disconnect was not success, closing channel # controller/raft/mesh/mesh.go, from 1.2.1
      - failed to close ctrl mesh peer channel # controller/raft/mesh/mesh.go, from 1.4.0
      - error closing peer channel with mismatched cluster id # controller/raft/mesh/mesh.go, from 2.0.3
      - error closing replaced peer channel # controller/raft/mesh/mesh.go, from 2.1.0-pre1
      - error closing channel to non-member peer # controller/raft/mesh/mesh.go, from 1.4.0
      - error closing channel to removed peer # controller/raft/mesh/peer_dialer.go, from 2.1.0-pre1
      - could not unmarshal api address header # controller/raft/mesh/mesh.go, from 0.34.2
      - could not parse peer api addresses header # controller/raft/mesh/mesh.go, from 0.34.2
      - failed to parse address # controller/raft/mesh/mesh.go
      - {text: failed to close channel, file: controller/handler_mgmt/validate_circuits.go, level: error} # from 0.31.1
    meaning: >-
      The channel was already closed or was missing a nonessential detail, so look at nearby messages for the cause of
      the disconnect. An interrupted `ziti fabric validate …` also causes `failed to close channel`.

  - id: internal-consistency-messages
    aliases: [config-future-error, mesh-invalid-connid, mesh-listener-closed, mesh-send-response-failed]
    title: Controller logged an internal diagnostic message
    category: controllers
    severity: info
    program: controller
    texts:
      - could not retrieve request context # controller/env/appenv.go
      - request context was nil # controller/env/appenv.go, from 2.0.0
      - could not mark metrics for REST ApiConfig endpoint, request context start time is zero # controller/env/appenv.go
      - failed to retrieve request context # controller/env/helpers.go
      - during broker apiSessionFullyAuthenticated could not cast arg[0] to *persistence.ApiSession # controller/env/broker.go
      - could not process API Session certificate event, failed to query for parent API Session # controller/env/broker.go
      - failed to unmarshal command which returned non-nil, non-error value # controller/raft/raft.go
      - command return non-nil, non-error value # controller/raft/raft.go
      - 'unhandled cluster event type: %s' # controller/raft/raft.go
      - app env not available while making service policy changes # controller/db/policy_common.go, from 2.0.0
      - error resetting posture check os values # controller/db/posture_check_os.go, from 1.1.11
      - unknown symbol %s, should have been caught in symbol validation # controller/storage/boltz/query_cursor.go
      - attempting to iterate non-set symbol %s, should have been caught in symbol validation pass # controller/storage/boltz/query_cursor.go
      - '%s can''t mark unknown symbol %s public' # controller/storage/boltz/store_query.go
      - cannot evaluate transitory untyped query node %s # controller/storage/ast/node_query.go
      - unhandled string binary expression type %s # controller/storage/ast/node_expr.go
      - failed to convert time for %s to time.Time # controller/storage/boltz/typed_bucket.go
      - posture check %s -> service %s - included? %s # controller/db/policy_common.go
      - entity of type %s is named, but store doesn't implement the NamedIndexStore interface # controller/models/base_model.go, from 1.1.8
      - cannot evaluate transitory binary op node %s # controller/storage/ast/node_convert.go
      - unhandled int64 binary expression type %s # controller/storage/ast/node_expr.go
      - error getting configuration future # controller/raft/fsm.go
      - failed to send raft peer connect error response # controller/raft/mesh/mesh.go, from 1.2.1
      - failed to send raft peer connect response # controller/raft/mesh/mesh.go, from 1.2.1
      - failed to send close response, closing channel # controller/raft/mesh/mesh.go, from 1.2.1
      - invalid conn id in data request # controller/raft/mesh/mesh.go, from 1.2.1
      - return error from raft peer mesh listener accept, listener closed # controller/raft/mesh/mesh.go, from 1.2.1
      - {text: exited, file: controller/raft/mesh/mesh.go, level: warning}
      - received data for closed channel from %s at %s # controller/raft/mesh/peerconn.go
      - cannot evaluate transitory binary bool op node %s # controller/storage/ast/node_convert.go, from 2.0.0
      - cannot evaluate transitory in node %s # controller/storage/ast/node_convert.go, from 2.0.0
      - cannot evaluate transitory between node %s # controller/storage/ast/node_convert.go, from 2.0.0
      - cannot evaluate transitory untyped not node %s # controller/storage/ast/node_convert.go, from 2.0.0
      - unhandled boolean binary expression type %s # controller/storage/ast/node_expr.go, from 2.0.0
      - unhandled datetime binary expression type %s # controller/storage/ast/node_expr.go, from 2.0.0
      - unhandled float64 binary expression type %s # controller/storage/ast/node_expr.go, from 2.0.0
      - unhandled binary expression type %s # controller/storage/ast/node_expr.go, from 2.0.0
      - unknown symbol %s, should have been caught in symbol validation pass # controller/storage/boltz/query_cursor.go, from 2.0.0
      - could not convery posture data domain to subtype, got %s # controller/internal/routes/posture_data_api_model.go, older releases
      - could not convery posture data mac to subtype, got %s # controller/internal/routes/posture_data_api_model.go, older releases
      - could not convery posture data process (%s) to subtype, got %s # controller/internal/routes/posture_data_api_model.go, older releases
      - could not find router %s, closing channel # controller/handler_edge_ctrl/hello.go, older releases
      - could not handle %s for %s # controller/sync_strats/sync_instant.go, older releases
      - could not handle new peer(s) connection, existing controller could not be read # controller/model/controller_manager.go, older releases
      - could not list controllers to handle new peer(s) connection # controller/model/controller_manager.go, older releases
      - encountered error checking for session that was not expected; returning masking unauthorized response # controller/env/appenv.go, older releases
      - entity of type %s is named, but store doesn't have name index # controller/models/base_model.go, older releases
      - error handling link fault # controller/handler_ctrl/fault.go, older releases
      - 'error on external signature create for authentication module %s: expected %s got %s' # controller/model/authenticator_mod_ext_jwt.go, older releases
      - 'error on external signature update for authentication module %s: could not read entity: %s' # controller/model/authenticator_mod_ext_jwt.go, older releases
      - error parsing client cert raw during enrollment # controller/model/enrollment_manager.go, older releases
      - error processing env info # controller/internal/routes/authenticate_router.go, older releases
      - error processing sdk info # controller/internal/routes/authenticate_router.go, older releases
      - failed to close backup database file %s # controller/network/network.go, older releases
      - failed to marshal create circuit response # controller/handler_edge_ctrl/create_circuit.go, older releases
      - failed to notify strategy %s of circuit end. invalid strategy (%s) # controller/network/network.go, older releases
      - failed to send connect response # controller/raft/mesh/mesh.go, older releases
      - failed to send create terminator response # controller/handler_edge_ctrl/create_terminator.go, older releases
      - failed to set index after restore # controller/network/network.go, older releases
      - failed to update sdk/env info on identity [%s] auth # controller/internal/routes/authenticate_router.go, older releases
      - missing link enumeration failed # controller/network/assembly.go, older releases
      - missing router for circuit cleanup # controller/network/network.go, older releases
      - missing router for circuit, abandoned cleanup # controller/network/network.go, older releases
      - principal expected to be an ApiSession and was not # controller/env/appenv.go, older releases
      - requestWrapper overridden more than once # controller/api_impl/wrapper.go, older releases
      - unable to get current snapshot id # controller/network/network.go, older releases
      - unable to get current timeline id # controller/network/network.go
      - unable to patch re-enrolling edge router # controller/model/edge_router_manager.go, older releases
      - unable to read current raft index before DB restore # controller/network/network.go, older releases
      - unable to unmarshal inspect response from sdk client # router/xgress_edge/fabric.go, older releases
      - unexpected error adding router reported link # controller/handler_ctrl/router_link.go, older releases
      - 'unexpected error closing channel for router flagged for re-enrollment: %s' # controller/model/edge_router_manager.go, older releases
      - unexpected error marking link connected # controller/handler_ctrl/link_connected.go, older releases
      - unexpected error rerouting link # controller/network/network.go
      - unexpected error sending ValidateTerminatorsRequest # controller/network/network.go, older releases
      - unexpected error sending dial # controller/network/assembly.go, older releases
      - unexpected error transmitting link fault # router/handler_link/close.go, older releases
    meaning: >-
      This is an internal check, leftover trace output or an interrupted peer response, and needs no action. Every
      accepted peer connection logs `exited`. Report any other message to OpenZiti if it is frequent.

  - id: shared-internal-messages
    aliases: [agent-conn-error]
    title: Process logged an internal diagnostic message
    category: controllers
    severity: info
    program: common
    texts:
      - initialized marked complete more than once # common/concurrency/initialized_notifier.go, from 1.1.9
      - Could not set TMPDIR environment variable # common/config/env.go, from 1.3.0
      - 'Failed to encode metrics message: %s' # common/trace/channel_peekhandler.go
      - 'Failed to send trace message: %s' # common/trace/channel_peekhandler.go
      - Could not set TMP environment variable # common/config/env.go, from 1.3.0
      - error while processing gops request # common/agent/agent.go, from 2.1.0-pre1
      - failed to close file %s # common/agent/agent.go, from 2.1.0-pre1
      - Could not set TEMP environment variable # common/config/env.go, from 1.3.0
      - failed to copy dest file (%s) # common/getziti/extract.go
      - failed to removed downloaded release archive %s # common/getziti/github.go
      - error processing security token headers # common/security_tokens.go, from 2.0.0
    meaning: This is an internal check or a minor startup, tracing or `ziti agent` error, and needs no action.
