# Internal controller errors.
version: 1

signatures:
  - id: program-inconsistency
    title: Controller failed an internal consistency check
    category: access
    severity: info
    program: controller
    texts:
      - could not parse build info date for swagger spec # controller/internal/routes/spec_router.go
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
      - could not convery posture data domain to subtype, got %s # controller/internal/routes/posture_data_api_model.go, older releases
      - could not convery posture data mac to subtype, got %s # controller/internal/routes/posture_data_api_model.go, older releases
      - could not convery posture data process (%s) to subtype, got %s # controller/internal/routes/posture_data_api_model.go, older releases
    meaning: An internal check failed, so a posture update or a detail of an API response may be missing.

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
      - {text: panic during command processing, quote: command-panicked} # controller/handler_peer_ctrl/command.go
    capture: [backtrace, routerId, component, error]
    meaning: >-
      A bug aborted one task, such as a router message or cluster command. The task is lost, but the controller keeps
      running.
    causes:
      - cause: This is an OpenZiti bug.
        check: read the panic value in the message or its `error` field.
      - {id: panic-during-command, if: {text: [panic during command processing]}}
    steps:
      - check: Check whether the requested change was applied, and retry it if not.
        for: panic-during-command
      - prevent: >-
          Upgrade the controller. If it already runs the latest version, report the bug with the log message and its
          `backtrace`.
        upgrades: controller
        run-on: the controller's host
        warning: >-
          authentication and new connections fail during the restart, but existing connections stay up. Back up first
          with `ziti agent controller snapshot-db`.
      - confirm: Confirm that the controller logs no further panic.

  - id: forwarded-error-unreadable
    title: Controller could not decode an error from the leader
    category: controllers
    severity: info
    program: controller
    texts:
      - 'invalid api error encoding, unable to decode: %s' # controller/raft/raft.go
      - 'invalid api error encoding, invalid code, not string: %s' # controller/raft/raft.go, until 2.0.8
      - 'invalid api error encoding, no code: %s' # controller/raft/raft.go, until 2.0.8
      - 'invalid api error encoding, invalid code, not int: %s' # controller/raft/raft.go, until 2.0.8
      - 'invalid api error encoding, no status: %s' # controller/raft/raft.go
      - 'invalid api error encoding, no message: %s' # controller/raft/raft.go, until 2.0.8
      - 'invalid api error encoding, invalid message, not string: %s' # controller/raft/raft.go, until 2.0.8
      - 'invalid api error encoding, no cause: %s' # controller/raft/raft.go, until 2.0.8
      - 'invalid api error encoding, %s missing or not a string: %s' # controller/raft/api_error_codec.go, from 2.0.9
      - 'invalid api error encoding, status not an int: %s' # controller/raft/api_error_codec.go, from 2.0.9
      - unable to parse api error cause of type %s # controller/raft/api_error_codec.go, from 2.0.9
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
    title: Controller could not close or remove a temporary database snapshot
    category: controllers
    severity: info
    program: controller
    texts:
      - failed to remove temporary snapshot db file # controller/raft/fsm.go, from 1.2.0
      - failed to close temporary snapshot db file # controller/raft/fsm.go, from 1.2.0
      - error closing snapshot db # controller/raft/fsm.go, from 1.2.0
      - failed to removed snapshot after failing to mark snapshot # controller/storage/boltz/db.go
    meaning: >-
      The message names the file. Delete it only if its name ends in `.stage`, the controller is stopped, and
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
      - panic caught during asynchronous event %s handler %s # controller/db/eventual_eventer.go
      - event has no handlers # controller/db/eventual_eventer.go
    meaning: The leftover service sessions grant no access but remain in the database.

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
      - {text: snapshotting database to file, level: info} # controller/storage/boltz/db.go
    effect: operation-succeeded
    capture: {path: path, action: {text: backup}}
    meaning: >-
      The database was copied to {field.path|another file} before an upgrade or repair, or on request. This is a problem
      only if repeated restarts each create a copy: see `database-too-new`.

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
    title: Controller failed to close a resource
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
    meaning: The error occurred during a shutdown, or while cleaning up after a database import, and needs no action.

  - id: answer-not-delivered
    title: Controller could not respond to a request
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
      The calling command reports a closed connection or a timeout. The request may still have been carried out, unless
      it could not be parsed.

  - id: peer-channel-closing
    aliases: [mesh-invalid-connid, mesh-listener-closed, mesh-send-response-failed]
    title: Controller logged an error on a closing peer channel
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
      - {text: failed to close channel, file: controller/handler_mgmt/validate_circuits.go, level: error} # from 0.31.1
      - failed to send raft peer connect error response # controller/raft/mesh/mesh.go, from 1.2.1
      - failed to send raft peer connect response # controller/raft/mesh/mesh.go, from 1.2.1
      - failed to send close response, closing channel # controller/raft/mesh/mesh.go, from 1.2.1
      - invalid conn id in data request # controller/raft/mesh/mesh.go, from 1.2.1
      - return error from raft peer mesh listener accept, listener closed # controller/raft/mesh/mesh.go, from 1.2.1
      - received data for closed channel from %s at %s # controller/raft/mesh/peerconn.go
      - failed to send connect response # controller/raft/mesh/mesh.go, older releases
    meaning: >-
      A peer channel or Raft stream was closing or had already closed, so look at nearby messages for the cause of the
      disconnect. An interrupted `ziti fabric validate …` also causes `failed to close channel`.

  - id: internal-assertion-panicked
    title: Process panicked on an internal assertion
    category: controllers
    severity: error
    program: common
    texts:
      - unexpected type %s when filling model %s # controller/model/authenticator_model.go
      - unexpected type assertion failure to updb authenticator conversion to bolt model for type %s # controller/model/authenticator_model.go
      - unexpected type assertion failure to cert authenticator conversion to bolt model for type %s # controller/model/authenticator_model.go
      - unexpected type %s when converting to bolt model authenticator # controller/model/authenticator_model.go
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
      - initialized marked complete more than once # common/concurrency/initialized_notifier.go, from 1.1.9
    meaning: >-
      An OpenZiti bug caused a panic or a fatal error. The process exits, unless the panic occurred in an API request or
      a worker that recovers from it.
    steps:
      - repair: If the process exited, start it.
        command: '@start ziti-controller'
        run-on: the affected host
        for: stopped
      - prevent: Report the message to OpenZiti with the version and any stack trace that follows it.
    samples:
      match:
        - '{"level":"panic","msg":"initialized marked complete more than once","time":"2026-11-22T19:35:05.123Z"}'

  - id: database-record-not-read
    title: Controller could not read a record from its database
    category: controllers
    severity: info
    program: controller
    texts:
      - error while getting CaId # controller/model/authenticator_manager.go
      - failed to initialize eventual eventer outstanding events from bbolt # controller/db/eventual_eventer.go
      - could not process API Session certificate event, failed to query for parent API Session # controller/env/broker.go
      - failed to convert time for %s to time.Time # controller/storage/boltz/typed_bucket.go
      - could not handle %s for %s # controller/sync_strats/sync_instant.go, older releases
      - encountered error checking for session that was not expected; returning masking unauthorized response # controller/env/appenv.go, older releases
      - 'error on external signature update for authentication module %s: could not read entity: %s' # controller/model/authenticator_mod_ext_jwt.go, older releases
      - unable to get current snapshot id # controller/network/network.go, older releases
      - unable to get current timeline id # controller/network/network.go
      - unable to read current raft index before DB restore # controller/network/network.go, older releases
    meaning: >-
      The operation in the message failed or continued without the record. A single message is expected if the record
      was just deleted, or during a shutdown or snapshot restore.
    steps:
      - investigate: >-
          If the message recurs, run a read-only integrity check. If it finds errors, see `model-reference-missing`.
        command: ziti fabric db start-check-integrity && sleep 30 && ziti fabric db check-integrity-status
    samples:
      match:
        - '{"error":"database not open","level":"error","msg":"unable to get current timeline id","time":"2026-11-22T19:35:05.123Z"}'

  - id: restore-index-not-stored
    title: Controller could not store the Raft index after a database restore
    category: controllers
    severity: warning
    claim: doubtful-data
    program: controller
    texts:
      - failed to set index after restore # controller/network/network.go, older releases
    meaning: >-
      The restored database keeps the Raft index of its source, if it had one. After the restart that follows, this
      member can skip or replay changes.
    steps:
      - repair: If the data volume is full, move old logs off it or enlarge it.
        run-on: the controller's host
      - check: In a cluster, log in to this member and to another, and compare their data.
        command: |-
          ziti edge login {.member|the API address of this member} -i first &&
          ziti edge login {.other|the API address of another} -i second &&
          @compare-exports
        expect: the same entities. A write during the comparison also shows as a difference, so repeat it to be sure.
        for: clustered
      - repair: If this member's data differs from that of the other members, reset it and rejoin it.
        command: zlog rules show recipe-rejoin-node
        warning: any change that exists only on this member will be lost. Do not initialize it after the reset.
        impact: reset
        risky: true
      - confirm: Confirm that a new change appears on this member and on the others.
    samples:
      match:
        - '{"error":"database not open","level":"error","msg":"failed to set index after restore","time":"2026-11-22T19:35:05.123Z"}'

  - id: backup-file-not-closed
    title: Controller could not close a database backup file
    category: controllers
    severity: warning
    program: controller
    texts:
      - {text: 'failed to close backup database file %s', values: [path]} # controller/network/network.go, older releases
    meaning: The backup {path|in the message} may be incomplete.
    steps:
      - repair: Resolve the problem in the `error` field, such as a full disk.
        recipe: inner-error
      - repair: Back up the database again.
        command: '@controller snapshot-db'
        expect: the backup's path.
        run-on: the controller's host
        for: any
    samples:
      match:
        - '{"error":"close /backup/ctrl.db: disk quota exceeded","level":"error","msg":"failed to close backup database file /backup/ctrl.db","time":"2026-11-22T19:35:05.123Z"}'

  - id: identity-info-not-updated
    title: Controller could not process a client's SDK or environment info
    category: access
    severity: info
    program: controller
    texts:
      - error processing env info # controller/internal/routes/authenticate_router.go, older releases
      - error processing sdk info # controller/internal/routes/authenticate_router.go, older releases
      - failed to update sdk/env info on identity [%s] auth # controller/internal/routes/authenticate_router.go, older releases
    meaning: Authentication continued, but the identity's recorded SDK version or OS may be outdated.
    steps:
      - check: If the message recurs, read the `error` field. Upgrade a client whose info cannot be decoded.
    samples:
      match:
        - '{"error":"1 error(s) decoding","level":"error","msg":"error processing sdk info","time":"2026-11-22T19:35:05.123Z"}'

  - id: control-message-not-sent
    title: Link or terminator message was not sent on a control channel
    category: routers
    severity: info
    program: common
    texts:
      - failed to send create terminator response # controller/handler_edge_ctrl/create_terminator.go, older releases
      - unexpected error sending ValidateTerminatorsRequest # controller/network/network.go, older releases
      - unexpected error sending dial # controller/network/assembly.go, older releases
      - unexpected error transmitting link fault # router/handler_link/close.go, older releases
      - failed to send remove terminators v2 response # controller/handler_ctrl/remove_terminators_v2.go, from 2.0.7
    meaning: The channel between a router and a controller was closed or congested, which is expected when either stops.
    steps:
      - check: If the message recurs, check that the router stays connected.
        command: ziti fabric list routers 'true limit none'
        expect: true in the ONLINE column.
    samples:
      match:
        - '{"error":"channel closed","level":"error","msg":"unexpected error sending dial","time":"2026-11-22T19:35:05.123Z"}'

  - id: router-or-link-already-gone
    title: Controller handled a router or link that was no longer available
    category: routers
    severity: info
    program: controller
    texts:
      - could not find router %s, closing channel # controller/handler_edge_ctrl/hello.go, older releases
      - missing router for circuit cleanup # controller/network/network.go, older releases
      - missing router for circuit, abandoned cleanup # controller/network/network.go, older releases
      - unexpected error adding router reported link # controller/handler_ctrl/router_link.go, older releases
      - unexpected error marking link connected # controller/handler_ctrl/link_connected.go, older releases
      - 'unexpected error closing channel for router flagged for re-enrollment: %s' # controller/model/edge_router_manager.go, older releases
      - discarding link report, this connection is not the router's current one # controller/handler_ctrl/router_link.go, from 2.1.0-pre3
    meaning: >-
      The router had disconnected or been deleted, or the link had been removed or changed state. This is expected while
      routers restart or re-enroll.
    steps:
      - check: If the message recurs, check that the router stays connected.
        command: ziti fabric list routers 'true limit none'
        expect: true in the ONLINE column.
    samples:
      match:
        - '{"level":"error","msg":"missing router for circuit cleanup","routerId":"er1","time":"2026-11-22T19:35:05.123Z"}'

  - id: peer-api-addresses-unreadable
    title: Controller could not parse a peer's API addresses
    category: controllers
    severity: info
    program: controller
    texts:
      - could not unmarshal api address header # controller/raft/mesh/mesh.go, from 0.34.2
      - could not parse peer api addresses header # controller/raft/mesh/mesh.go, from 0.34.2
    meaning: The peer connection stays open, but this controller does not learn the addresses of the peer's APIs.
    steps:
      - check: Compare the controllers' versions. If they match, report the message to OpenZiti.
        command: ziti version
        expect: the same version on every controller.
        run-on: each controller's host
    samples:
      match:
        - '{"error":"unexpected end of JSON input","level":"error","msg":"could not parse peer api addresses header","time":"2026-11-22T19:35:05.123Z"}'

  - id: peer-address-not-parsed
    title: Controller could not parse a peer's address
    category: controllers
    severity: info
    program: controller
    texts:
      - failed to parse address # controller/raft/mesh/mesh.go
    meaning: >-
      {field.address|The address} is not of the form `tls:host:port`, so the controller did not contact that peer.
    steps:
      - repair: Correct the address in the `ziti agent cluster add` command or the configured member list, and retry.
    samples:
      match:
        - '{"address":"ctrl2:6262","level":"error","msg":"failed to parse address","time":"2026-11-22T19:35:05.123Z"}'

  - id: internal-consistency-messages
    aliases: [config-future-error]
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
      - posture check %s -> service %s - included? %s # controller/db/policy_common.go, until 2.1.0-pre2
      - entity of type %s is named, but store doesn't implement the NamedIndexStore interface # controller/models/base_model.go, from 1.1.8
      - cannot evaluate transitory binary op node %s # controller/storage/ast/node_convert.go
      - unhandled int64 binary expression type %s # controller/storage/ast/node_expr.go
      - error getting configuration future # controller/raft/fsm.go
      - {text: exited, file: controller/raft/mesh/mesh.go, level: warning}
      - cannot evaluate transitory binary bool op node %s # controller/storage/ast/node_convert.go, from 2.0.0
      - cannot evaluate transitory in node %s # controller/storage/ast/node_convert.go, from 2.0.0
      - cannot evaluate transitory between node %s # controller/storage/ast/node_convert.go, from 2.0.0
      - cannot evaluate transitory untyped not node %s # controller/storage/ast/node_convert.go, from 2.0.0
      - unhandled boolean binary expression type %s # controller/storage/ast/node_expr.go, from 2.0.0
      - unhandled datetime binary expression type %s # controller/storage/ast/node_expr.go, from 2.0.0
      - unhandled float64 binary expression type %s # controller/storage/ast/node_expr.go, from 2.0.0
      - unhandled binary expression type %s # controller/storage/ast/node_expr.go, from 2.0.0
      - unknown symbol %s, should have been caught in symbol validation pass # controller/storage/boltz/query_cursor.go, from 2.0.0
      - entity of type %s is named, but store doesn't have name index # controller/models/base_model.go, older releases
      - error handling link fault # controller/handler_ctrl/fault.go, until 1.6.21
      - 'error on external signature create for authentication module %s: expected %s got %s' # controller/model/authenticator_mod_ext_jwt.go, older releases
      - failed to marshal create circuit response # controller/handler_edge_ctrl/create_circuit.go, older releases
      - failed to notify strategy %s of circuit end. invalid strategy (%s) # controller/network/network.go, older releases
      - missing link enumeration failed # controller/network/assembly.go, older releases
      - principal expected to be an ApiSession and was not # controller/env/appenv.go, older releases
      - requestWrapper overridden more than once # controller/api_impl/wrapper.go, older releases
      - unexpected error rerouting link # controller/network/network.go
      - failed to set DELAY_START_SECONDS in env for child controller process # controller/raft/fsm.go, from 2.0.0
      - renaming system config type back to its system name # controller/db/config_type_sync.go, from 1.6.23 and 2.0.9
      - leader barrier failed, local reads will not be treated as caught up # controller/raft/raft.go, from 2.0.9
    meaning: >-
      This is an internal check or leftover trace output, and needs no action. Peer connections routinely log `exited`,
      and policy changes log `included?`. Report any other message to OpenZiti if it is frequent.

  - id: shared-internal-messages
    aliases: [agent-conn-error]
    title: Process logged an internal diagnostic message
    category: controllers
    severity: info
    program: common
    texts:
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
      - unable to unmarshal inspect response from sdk client # router/xgress_edge/fabric.go, older releases
    meaning: >-
      This is an internal check or a minor startup or tracing error, and needs no action. If a `ziti agent` command or a
      release download logged it, repeat that command.
