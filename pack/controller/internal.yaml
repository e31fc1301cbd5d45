version: 1

signatures:
  - id: program-inconsistency
    title: An internal check of the program failed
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
      These are checks inside the program that a released build does not fail, or details left out of an output. Nobody
      loses access by them.

  - id: panic-in-a-controller-worker
    was: [router-msg-panic]
    title: An internal error of the controller stopped one task
    category: circuits
    severity: error
    program: controller
    attempt: keep the network in order
    texts:
      - panic during message send to router # controller/network/network.go
      - 'panic in connect events handler: %s' # controller/handler_edge_ctrl/connect_events.go, from 2.0.0-pre12
      - 'panic in dial worker: %s' # controller/handler_ctrl/dialer.go, from 2.0.0-pre4
      - panic during command processing # controller/handler_peer_ctrl/command.go
    capture: [backtrace, routerId, component, error]
    meaning: >-
      A defect in the program itself hit one task of the controller (a message to a router, a command of the cluster). The
      controller goes on, the task is lost.
    causes:
      - cause: a defect of the product
        check: '`error` and `backtrace`'
    steps:
      - do: After `panic during command processing`, see whether the change that somebody made is there. Repeat it if not.
      - do: Save the record with its `backtrace`.
      - do: Upgrade the controller. If it has the newest release already, report the defect with the record.
        machine: the controller's machine
        danger: >-
          While it restarts, nobody can log in or open a connection. Open connections go on. Save its data first: ziti
          agent controller snapshot-db FILE

  - id: forwarded-error-unreadable
    title: The leader's refusal came in an unknown form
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
      The leader refused a change that this member had sent to it, and its answer was not in the expected form, as between
      members of different releases. The leader's real answer is after the colon.

  - id: agent-request-unreadable
    title: A request on the socket of `ziti agent` was no request
    category: controllers
    severity: info
    program: common
    texts:
      - unable to read gops request # common/agent/agent.go
      - invalid magic number on gops connection%s # common/agent/agent.go
      - unable to set read deadline on gops connection # common/agent/agent.go
    meaning: >-
      Something connected to the socket of `ziti agent` and sent no proper request within a second: a probe, a scanner, or
      another tool. Nothing was done.

  - id: cluster-answer-not-sent
    title: An answer to another controller could not be sent
    category: controllers
    severity: info
    program: controller
    attempt: answer a request
    texts:
      - error while sending success response # controller/handler_peer_ctrl/add_peer.go
      - error while sending error response # controller/handler_peer_ctrl/response.go
      - unable to encode api error # controller/handler_peer_ctrl/response.go
    capture: [error, apiErr]
    normal: When a controller stops.
    meaning: >-
      A controller had done (or refused) what another one asked, and could not answer. The other one runs into a timeout
      although the change may have been made.

  - id: snapshot-leftover
    title: A temporary copy of the database was left over
    category: controllers
    severity: info
    program: controller
    texts:
      - failed to remove temporary snapshot db file # controller/raft/fsm.go, from 1.2.0
      - failed to close temporary snapshot db file # controller/raft/fsm.go, from 1.2.0
      - error closing snapshot db # controller/raft/fsm.go, from 1.2.0
      - failed to removed snapshot after failing to mark snapshot # controller/storage/boltz/db.go
    meaning: >-
      A temporary copy of the database was left on the disk; `path` names it. You may delete a name that ends in `.stage`
      while the controller is stopped, if `ctrl-ha.db` is next to it and the last start of the controller with it
      succeeded. Delete no other file for this line.

  - id: session-cleanup-failed
    title: Ended sessions could not be cleaned up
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
      Sessions of an ended login could not be cleaned up. They give no access any more, but stay in the database. Frequent
      lines mean that the database cannot be written.

  - id: model-events-incomplete
    title: Events about changes may be missing or come twice
    category: controllers
    severity: info
    program: controller
    texts:
      - unable to delete event bucket for tx # controller/events/dispatcher_entity_change.go
      - error while flushing committed tx entity change events # controller/events/dispatcher_entity_change.go
      - failure while generating terminator events for %s with terminator %s on router %s # controller/events/dispatcher_terminator.go
      - failure while generating terminator events for %s for router %s # controller/events/dispatcher_terminator.go
    meaning: >-
      Events about changes of the model or about terminators may be missing or come twice in what subscribers get. The changes
      themselves were made.

  - id: profile-not-written
    title: A file with performance data cannot be written
    category: controllers
    severity: info
    program: common
    texts:
      - unexpected error launching cpu profiling (%s) # controller/controller.go
      - error capturing memory profile (%s) # common/profiler/memory.go
      - profiler failed to close # common/profiler/memory.go, from 1.7.1
    meaning: Profiling is enabled (`profile` in the configuration) and its file cannot be written. Nothing else is affected.

  - id: database-copied-or-upgraded
    title: The database was copied
    category: controllers
    severity: info
    program: controller
    attempt: open or upgrade the database
    texts:
      - snapshotting database to file # controller/storage/boltz/db.go
    capture: [path]
    meaning: >-
      The controller wrote a copy of its database to the file in `path`: before an upgrade or a repair, or because an
      administrator asked for it. It is only a problem if many starts each make a copy, see `older-program-on-newer-database`.

  - id: settings-sent
    title: Settings were sent to a router
    category: controllers
    severity: info
    program: controller
    texts:
      - error sending settings on router connect # controller/settings.go
    meaning: >-
      The text is wrong: the line comes when the settings were sent to the router without an error (`error` is empty), and
      not when that failed. It comes with every router that connects while `ctrl.options.newListener` is set.

  - id: leftovers-of-a-stop
    title: Something was closed twice while the controller stopped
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
    meaning: Something was closed twice or too late while the controller stopped.

  - id: answer-not-delivered
    title: The asker was gone before the answer came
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
      The controller did what was asked, but the other side had left before the answer came. The command there reports a
      closed connection or a timeout.

  - id: peer-channel-closing
    title: A connection between two controllers was closed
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
      A connection between two controllers that should be closed was already gone, or had a detail that is not needed.
      Other lines say why the connection was lost. `failed to close channel` can also mean a `ziti fabric validate …` that
      was ended early.

  - id: internal-consistency-messages
    was: [config-future-error, mesh-invalid-connid, mesh-listener-closed, mesh-send-response-failed]
    title: An internal message of the controller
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
      These are checks of the program on itself, forgotten trace lines, and connections between two controllers that ended
      in the middle of an answer. An operator can neither cause nor prevent them. `exited` comes with every accepted
      connection of another controller. One line means nothing; report it to the vendor if there are many of one kind.

  - id: shared-internal-messages
    was: [agent-conn-error]
    title: An internal message of the program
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
    meaning: >-
      These are checks of the program on itself, and details around a start, a trace or a `ziti agent` command that an
      operator can neither cause nor prevent.
