# Failures to apply a Raft log entry to the data model.
version: 1

signatures:
  - id: edge-router-taken-for-plain
    title: Controller treated a connecting router as non-edge
    category: controllers
    severity: error
    program: controller
    operation: connect to a controller
    texts:
      - could not determine edge-router membership for connecting router, treating as non-edge # controller/env/broker.go, from 2.1.0-pre2
    capture: [routerId, routerName]
    meaning: >-
      The controller could not determine whether this is an edge router, so it sent no policies or services. Clients
      cannot connect through a router that lacks them.
    causes:
      - cause: The database was closed for a snapshot restore or shutdown.
        check: look for restart or snapshot messages within the same few seconds.
      - cause: The database is unreadable.
        check: read the `error` field.
    steps:
      - repair: Restart the controller to make the router reconnect.
        command: '@restart ziti-controller'
        run-on: the controller's host
        warning: >-
          authentication to this controller fails for a few seconds, but existing connections stay up. Do not restart
          the router instead, which would drop its connections.
        impact: stop
        for: any
      - confirm: Confirm that the router has received its data.
        command: ziti edge list edge-routers 'id="{routerId}"' -j
        expect: '`SYNC_DONE` in `syncStatus`.'
    see-also: The router still appears in `connected routers`.

  - id: router-without-fingerprint
    title: Controller ignored a router that has no certificate fingerprint
    category: controllers
    severity: error
    program: controller
    operation: connect to a controller
    texts:
      - {text: 'router without fingerprints connecting [id: %s], ignoring', values: [routerId]} # controller/env/broker.go
    capture: [routerId, routerName]
    meaning: >-
      The router's record has no fingerprint, so the controller sends it no policies or services. The controller
      normally rejects such a router earlier, with `router enrollment incomplete`.
    causes:
      - cause: A re-enrollment cleared the fingerprint while the router was connecting.
    steps:
      - check: Check whether the router is enrolled, which is shown by `isVerified`.
        command: ziti edge list edge-routers 'id="{routerId}"' -j
        expect: true if its enrollment is complete.
      - repair: If it is not, re-enroll it.
        command: zlog rules show recipe-enrol-router
        with: {router: '{routerId}'}
        warning: the router is offline until the enrollment completes.
        risky: true
      - confirm: Confirm that the router is online.
        command: ziti edge list edge-routers 'id="{routerId}"'
        expect: true in the ONLINE column.
    samples:
      match:
        - '{"level":"error","msg":"router without fingerprints connecting [id: r1], ignoring","routerFingerprint":"","routerId":"r1","routerName":"router1","time":"2026-11-22T20:00:39.842Z"}'

  - id: database-entry-of-newer-release
    title: Controller database contains an unsupported entity type
    category: controllers
    severity: error
    program: controller
    operation: read the database
    texts:
      - cannot load unsupported posture check type [%s] # controller/db/posture_check_store.go
      - unknown authenticator subtype %s # controller/db/authenticator_store.go
    meaning: >-
      This version does not recognize a stored posture check or authenticator type. A request that reads it panics,
      and reading it at startup crashes the controller.
    causes:
      - cause: A newer version wrote the entry, and this controller was downgraded or has not been upgraded yet.
        check: compare versions with `ziti agent cluster list`.
    steps:
      - check: Compare the controllers' versions.
        command: ziti version
        expect: an older version on this controller than on another, or than it ran before.
        run-on: each controller's host
      - repair: Upgrade all controllers to the newer version.
        upgrades: older-controller
        warning: do not restore an older backup. The entry is intact, and you would lose later changes.
      - repair: Start the controller if it is down.
        command: '@start ziti-controller'
        run-on: the controller's host

  - id: authenticator-type-mismatch
    title: Controller panicked while saving an authenticator
    category: controllers
    severity: error
    program: controller
    operation: apply a data model change
    texts:
      - type conversion error setting values for AuthenticatorCert # controller/db/authenticator_store.go
      - type conversion error setting values for AuthenticatorUpdb # controller/db/authenticator_store.go
    meaning: The authenticator's data does not match its method, so the controller panicked without saving it.
    causes:
      - cause: This is an OpenZiti bug.
    steps:
      - repair: Stop any client that repeats the authenticator change.
      - repair: Start the controller if it is down.
        command: '@start ziti-controller'
        run-on: the controller's host
      - prevent: Report the stack trace at https://github.com/openziti/ziti/issues.
    samples:
      match:
        - '{"level":"panic","msg":"type conversion error setting values for AuthenticatorCert","time":"2026-11-22T20:00:39.842Z"}'

  - id: change-panicked
    title: Controller panicked while applying a data model change
    category: controllers
    severity: error
    program: controller
    operation: apply a data model change
    texts:
      - error while dispatching command of type # controller/command/command.go
    capture: [cmdType]
    meaning: >-
      A standalone controller panicked on {cmdType|a command}. An API request fails with status 500, while
      an internal change crashes the controller.
    causes:
      - cause: This is an OpenZiti bug, possibly triggered by a corrupt database entry.
        check: read the stack trace that follows the message.
    steps:
      - check: Run a database integrity check, which is read-only without `-f`.
        command: ziti fabric db start-check-integrity && sleep 30 && ziti fabric db check-integrity-status
        expect: no findings if the database is consistent.
      - prevent: Report the stack trace at https://github.com/openziti/ziti/issues.

  - id: cluster-change-failed-here
    aliases: [apply-error, raft-index-update-failed]
    title: Controller failed to apply a Raft log entry
    category: controllers
    severity: error
    program: controller
    operation: apply a data model change
    when:
      - {msg: applying log resulted in error}
    effect: apply-failed
    texts:
      - applying log resulted in error # controller/raft/fsm.go
      - unable to update raft index in database # controller/raft/fsm.go
    capture: [index, cmdType, error]
    harmless-note: This is harmless if every member logs the same error at the same index, and it is not a disk error.
    harmless:
      - when: # an invalid request cannot make the update of the index fail
          msg: {not: unable to update raft index}
          error: {not: {regex: 'no space|input/output|read-only file|permission denied|quota|mmap|too large|not open'}}
    retried: {}
    meaning: >-
      A committed change could not be written to this controller's database and will not be retried. If other members
      applied the same entry, this controller's data has diverged.
    causes:
      - cause: The request was invalid, for example because of a duplicate name.
        check: every member logs the same `index` and `error`.
      - cause: A disk error made this member miss the change.
        check: no other member logs the error. Run `df -h DATADIR`.
        confirmed-by: [no space left on device]
      - cause: This member's data had already diverged.
        check: only this member logs an error such as `not found` or `must be unique`.
      - {id: no-index, if: {text: [unable to update raft index]}}
    steps:
      - investigate: Find the `index` in the preceding `applying log resulted in error` line.
        for: no-index
      - investigate: Find the error at this index, and compare its `error` field with this controller's.
        command: |-
          @log ziti-controller | @search 'applying log resulted in error' | grep -wE 'index"?[:=]\[?{index}'
        expect: >-
          the same error on every member. A different one, or none although the log covers that time, means that the
          data may have diverged.
        run-on: each of the other members
      - case: every member logged the same error about the request
        repair: Correct or ignore the request, which none applied. Repeat the comparison for each index that failed.
      - case: this is the only controller
        repair: Fix the reported error and repeat the change.
      - case: other members applied the change
        check: Check this controller's disk.
        command: '@df -h {.datadir|the cluster.dataDir path}'
        expect: free space. Otherwise, make room first.
        run-on: the controller that logged the message
      - case: other members applied the change
        repair: Reset this controller's data directory and rejoin it.
        recipe: recipe-rejoin-node
        risky: true
        warning: any change that exists only on this controller will be lost. Do not initialize it after the reset.
    see-also: >-
      If `unable to update raft index in database` follows immediately, the entry was not marked as applied. Freeing
      space and promptly restarting the controller may still apply it.
    references: ["https://github.com/openziti/ziti/issues/2221"]
    samples:
      match:
        - '{"error":"controller with id ctrl1 not found","file":"github.com/openziti/ziti/controller/raft/fsm.go:160","func":"github.com/openziti/ziti/controller/raft.(*BoltDbFsm).Apply","index":66,"level":"error","msg":"applying log resulted in error","time":"2026-11-22T19:34:21.834Z"}'
        - 'time="2026-11-22T19:52:51Z" level=error msg="applying log resulted in error" func="github.com/openziti/ziti/controller/raft.(*BoltDbFsm).Apply" file="github.com/openziti/ziti/controller/raft/fsm.go:160" error="the value ''ctrl2'' for ''name'' is invalid: name must be unique" index=18'
      no-match:
        - '{"file":"github.com/openziti/ziti/controller/raft/fsm.go:147","func":"github.com/openziti/ziti/controller/raft.(*BoltDbFsm).Apply","index":37,"level":"info","msg":"apply log with type *command.CreateEntityCommand[*github.com/openziti/ziti/controller/model.Controller]","time":"2026-11-22T19:34:21.834Z"}'
        - '{"error":"no space left on device","index":37,"level":"fatal","msg":"failed to apply critical base-state command; halting rather than advancing over incomplete state","time":"2026-11-22T19:34:21.834Z"}'

  - id: entity-not-found
    title: Requested entity was not found
    category: model
    severity: warning
    when:
      - {error: ' with id ', text: ' not found', level: [warning, error, fatal, panic]}
      - {error: ' with name ', text: ' not found', level: [warning, error, fatal, panic]}
    harmless-note: This is harmless when a client requests an entity that was deleted or never existed.
    meaning: >-
      The data model has no entity with this type and ID. A missing controller is serious, because a cluster never
      removes its members automatically.
    causes:
      - A client with stale data is causing occasional errors about identities, services or terminators.
      - >-
        Two clusters were merged and their databases differ, if `controller with id X not found` occurs while applying
        a change.
    remedy: >-
      If the entity is a controller, compare `ziti agent cluster list` on all members. If it is a router that is still
      in use, see `router-unknown-to-controller`. Otherwise, no action is needed.
    references: ["https://github.com/openziti/ziti/issues/2221"]
    samples:
      match:
        - '{"error":"controller with id ctrl1 not found","file":"github.com/openziti/ziti/controller/raft/fsm.go:160","func":"github.com/openziti/ziti/controller/raft.(*BoltDbFsm).Apply","index":66,"level":"error","msg":"applying log resulted in error","time":"2026-11-22T19:34:21.834Z"}'
        - '{"error":"service with name echo not found","level":"error","msg":"could not read service","time":"2026-11-22T19:34:21.834Z"}'
      no-match:
        - '{"error":"log not found","file":"github.com/hashicorp/raft@v1.7.1/raft.go","func":"github.com/hashicorp/raft.(*Raft).appendEntries","last-index":0,"level":"warning","msg":"failed to get previous log","previous-index":5,"time":"2026-11-22T19:54:44.632Z"}'
        - '{"error":"duplicate channel with id ctrl2","level":"error","msg":"unable to connect controller, stopping retries.","time":"2026-11-22T20:02:53.474Z"}'

  - id: duplicate-index
    title: Duplicate value in a unique database index
    category: model
    severity: warning
    when:
      - {error: in unique index on}
    harmless-note: This is harmless when all members reject a request for an existing name or key.
    meaning: The database rejected a value that is already in use. The error identifies the value and the store.
    causes:
      - >-
        A client created the same entity twice or concurrently, in which case every member logs the error at the same
        Raft index.
      - The databases have diverged, in which case other members log no error at this Raft index.
    steps:
      - repair: Correct the request.
      - check: In a cluster, check whether the other members logged the same error at this Raft index.
        command: "@log ziti-controller | @search 'applying log resulted in error'"
        expect: the same error on every member. Otherwise, their data may have diverged.
        run-on: each of the other members
        for: clustered
      - repair: If the other members applied this Raft index, reset the member that failed and rejoin it.
        command: zlog rules show recipe-rejoin-node
        warning: any change that exists only on that member will be lost. Do not initialize it after the reset.
        risky: true
    samples:
      match:
        - '{"error":"duplicate value ''dup'' in unique index on identities store","file":"github.com/openziti/ziti/controller/raft/fsm.go:160","func":"github.com/openziti/ziti/controller/raft.(*BoltDbFsm).Apply","index":42,"level":"error","msg":"applying log resulted in error","time":"2026-11-22T19:42:36.897Z"}'
      no-match:
        - '{"error":"the value ''ctrl3'' for ''name'' is invalid: name must be unique","file":"github.com/openziti/ziti/controller/raft/fsm.go:160","func":"github.com/openziti/ziti/controller/raft.(*BoltDbFsm).Apply","index":20,"level":"error","msg":"applying log resulted in error","time":"2026-11-22T20:11:46.217Z"}'

  - id: reference-exists
    title: Controller cannot delete an entity that is still referenced
    category: model
    severity: warning
    when:
      - {error: 'cannot delete '}
    harmless-note: This is expected when a client tries to delete an entity that is in use.
    meaning: The error identifies what still refers to the entity.
    causes:
      - Entities were deleted in the wrong order.
    remedy: Remove the reference from those entities first. Delete them only if they are no longer needed.
    samples:
      match:
        - '{"error":"cannot delete configType with id abc is referenced by config with id(s) [def], field type","level":"error","msg":"applying log resulted in error","index":42,"time":"2026-11-22T19:42:36.897Z"}'
      no-match:
        - '{"error":"could not delete identity","level":"error","msg":"applying log resulted in error","index":42,"time":"2026-11-22T19:42:36.897Z"}'

  - id: invalid-field
    title: Controller rejected an invalid field value
    category: model
    severity: warning
    when:
      - {error: ''' is invalid: ', text: the value }
    unless:
      - {error: must be unique}
    harmless-note: This is expected when a client sends a value that fails validation.
    meaning: The error gives the field, the value and the reason.
    causes:
      - The client sent bad input, in which case every member logs the same error at the same Raft index.
    remedy: Correct the value in the request.
    samples:
      match:
        - '{"error":"the value ''[nothing]'' for ''identityRoles'' is invalid: no identities found with the given ids","file":"github.com/openziti/ziti/controller/model/base_manager.go:168","func":"github.com/openziti/ziti/controller/model.(*baseEntityManager[...]).createEntityInTx","level":"error","msg":"could not create servicePolicy in bolt storage","time":"2026-11-22T19:45:49.569Z"}'
      no-match:
        - '{"error":"the value ''ctrl3'' for ''name'' is invalid: name must be unique","file":"github.com/openziti/ziti/controller/raft/fsm.go:160","func":"github.com/openziti/ziti/controller/raft.(*BoltDbFsm).Apply","index":20,"level":"error","msg":"applying log resulted in error","time":"2026-11-22T20:11:46.217Z"}'
        - '{"error":"token signature is invalid: token is unverifiable: ''none'' signature type is not allowed","level":"error","msg":"error during JWT parsing during API request","time":"2026-11-22T19:45:08.837Z"}'

  - id: entity-exists
    same-as: duplicate-index
    severity: warning
    title: Entity with this ID already exists
    when:
      - {error: an entity of type , text: already exists with id}
    harmless-note: This is expected when a client tries to create an entity with an existing ID.
    meaning: The database rejected a second entity with the same type and ID.
    causes:
      - A client retried a successful create, in which case every member logs the error at the same Raft index.
      - The databases have diverged, in which case only this member logs the error at this Raft index.
    samples:
      match:
        - '{"error":"an entity of type controller already exists with id ctrl2","level":"error","msg":"applying log resulted in error","index":42,"time":"2026-11-22T19:42:36.897Z"}'
      no-match:
        - '{"error":"config type ''intercept.v1'' already exists with id ''abc'', but this controller expects id ''def''","level":"error","msg":"migration failed","time":"2026-11-22T19:42:36.897Z"}'

  - id: create-terminator-sharedid
    title: 'Terminator rejected: instance ID belongs to another identity'
    category: model
    severity: warning
    program: controller
    operation: host a service
    finding: true
    when:
      - {msg: 'validation of terminator failed, shared identity belongs to different identity'}
    capture: [terminatorIdentity, existingIdentity, instanceId, terminatorId, siblingId]
    harmless-note: This is expected for a few minutes after a re-enrollment.
    retried: {limit: 10m}
    meaning: >-
      Another identity already hosts this addressable service with the same `instanceId`, so the controller rejected
      the bind.
    causes:
      - cause: The service's host config sets the same fixed `listenOptions.identity` for every host.
        check: '`terminatorIdentity` and `existingIdentity` are the IDs of two intended hosts.'
      - cause: The host re-enrolled as a new identity, and its old terminator remains.
        check: "`existingIdentity` is the ID of the host's previous identity."
    steps:
      - check: Check whether the two identities are separate hosts or one host's old and new identities.
        command: ziti edge list identities 'id in ["{terminatorIdentity}","{existingIdentity}"]'
        expect: their names. A missing row is an identity that was deleted.
      - case: both should host the service
        repair: Set `listenOptions.identity` to `$tunneler_id.name` in the host config.
        command: '@edit-service-config {.config|the config name}'
        run-on: any host with the ziti CLI
        warning: clients that dial the old fixed name will fail.
      - case: the host re-enrolled
        repair: Stop the client that uses the old identity. Its terminator is removed when it disconnects.
        run-on: the hosting tunneler's host
      - case: the host re-enrolled
        check: Check whether its terminator remains.
        command: ziti edge list terminators 'id="{siblingId}"'
        expect: no row.
      - case: the host re-enrolled
        repair: Delete the old terminator if it remains.
        command: ziti edge delete terminator {siblingId}
        warning: do not delete the terminator of a running host. That interrupts the service.
        risky: true
      - confirm: Confirm that each host has a terminator.
        command: ziti edge list terminators 'limit none'
        expect: a row for each host of the service, with its own value under IDENTITY.
    samples:
      match:
        - '{"file":"github.com/openziti/ziti/controller/model/create_terminator_cmd.go:54","func":"github.com/openziti/ziti/controller/model.(*CreateTerminatorCommand).validateTerminatorIdentity","identity":"host-a","level":"warning","msg":"validation of terminator failed, shared identity belongs to different identity","time":"2026-11-22T19:42:36.897Z"}'
      no-match:
        - '{"file":"github.com/openziti/ziti/controller/model/create_terminator_cmd.go:40","func":"github.com/openziti/ziti/controller/model.(*CreateTerminatorCommand).Apply","level":"info","msg":"validation of terminator failed","time":"2026-11-22T19:42:36.897Z"}'

  - id: apply-decode-failed
    title: Controller skipped a Raft command it could not decode
    category: raft
    severity: critical
    claim: wrong-data
    program: controller
    operation: apply a data model change
    when:
      - {msg: {is: failed to create command}}
    capture: [index, error]
    meaning: >-
      The cluster committed a change that this controller did not apply, so its database has diverged from any
      member that applied it.
    causes:
      - cause: This controller runs an older version than the leader.
        check: compare the Version column in `ziti agent cluster list`.
      - cause: The Raft log entry is corrupt.
        check: all members run the same version.
    steps:
      - check: Compare the controllers' versions.
        command: '@cluster list'
        expect: an older version on this controller than on the leader.
        run-on: any member
      - prevent: Upgrade every controller to the newest version in the cluster.
        upgrades: older-controller
        warning: upgrade one at a time to preserve quorum. The cluster is read-only until all versions match.
      - check: Look for the same error.
        command: "@log ziti-controller | @search 'failed to create command'"
        expect: no output on a member that applied it, if its log covers that time.
        run-on: each of the other members
      - case: other members applied this index
        repair: Reset this member's data directory and rejoin it.
        command: zlog rules show recipe-rejoin-node --ziti-version {.version|the version that now runs}
        warning: this procedure replaces the member's data. Read all of it before you start.
        risky: true
      - recipe: recipe-confirm-replication
    see-also: >-
      `ziti ops cluster recover` prints the same message because it cannot decode data model commands. See
      `zlog rules show recipe-recover-without-quorum`.
    samples:
      match:
        - '{"error":"no decoder for command type 42","file":"github.com/openziti/ziti/controller/raft/fsm.go:252","func":"github.com/openziti/ziti/controller/raft.(*BoltDbFsm).Apply","index":8,"level":"error","msg":"failed to create command","time":"2026-11-22T19:18:07.212Z"}'
        - '{"error":"no decoder for command type 42","file":"github.com/openziti/ziti/v2/controller/raft/fsm.go:332","func":"github.com/openziti/ziti/v2/controller/raft.(*BoltDbFsm).Apply","index":8,"level":"error","msg":"failed to create command","time":"2026-11-22T19:18:07.212Z"}'
      no-match:
        - '{"error":"controller with id ctrl1 not found","file":"github.com/openziti/ziti/controller/raft/fsm.go:160","func":"github.com/openziti/ziti/controller/raft.(*BoltDbFsm).Apply","index":66,"level":"error","msg":"applying log resulted in error","time":"2026-11-22T19:34:21.834Z"}'

  - id: apply-log
    title: Controller is applying a Raft log entry
    category: raft
    severity: info
    when:
      - {"msg": {"prefix": "apply log with type "}}
      - {"msg": {"is": "applying log"}, "cmdType": {"exists": true}, "hint": "applying log"}
    effect: applied
    capture:
      index: index
      type: [{field: msg, regex: 'with type (\S+)'}, cmdType]
    meaning: >-
      Every member applies each entry within milliseconds of the others, and a given index must hold the same command
      on all of them.
    samples:
      match:
        - '{"file":"github.com/openziti/ziti/controller/raft/fsm.go:153","func":"github.com/openziti/ziti/controller/raft.(*BoltDbFsm).Apply","index":3,"level":"info","msg":"apply log with type *command.CreateEntityCommand[*github.com/openziti/ziti/controller/model.Identity]","time":"2026-11-22T19:32:14.390Z"}'
        - '{"cmdType":"*command.SyncSnapshotCommand","index":7,"level":"info","msg":"applying log","time":"2026-11-22T19:32:14.390Z"}'
      no-match:
        - '{"error":"the value is invalid","index":8,"level":"error","msg":"applying log resulted in error","time":"2026-11-22T19:18:07.212Z"}'

  - id: apply-restored-snapshot
    title: Controller is applying a database snapshot from the Raft log
    category: storage
    severity: info
    when:
      - {msg: "type *command.SyncSnapshotCommand", level: info}
      - {msg: {is: '{quote:apply-log}'}, cmdType: {is: '*command.SyncSnapshotCommand'}, hint: "*command.SyncSnapshotCommand"}
    effect: snapshot-applied
    capture: {index: index}
    meaning: >-
      A standalone controller was migrated to a cluster, or an operator restored a snapshot. Each member replaces its
      database and exits so that it can restart with the new one.
    samples:
      match:
        - '{"file":"github.com/openziti/ziti/controller/raft/fsm.go:153","index":4,"level":"info","msg":"apply log with type *command.SyncSnapshotCommand","time":"2026-11-22T19:32:14.390Z"}'
        - '{"cmdType":"*command.SyncSnapshotCommand","index":4,"level":"info","msg":"applying log","time":"2026-11-22T19:32:14.390Z"}'
      no-match:
        - '{"index":3,"level":"info","msg":"apply log with type *raft.InitClusterIdCmd","time":"2026-11-22T19:32:14.390Z"}'
        - '{"cmdType":"*raft.InitClusterIdCmd","index":3,"level":"info","msg":"applying log","time":"2026-11-22T19:32:14.390Z"}'
        - '{"cmdType":"*command.SyncSnapshotCommand","level":"info","msg":"queueing","time":"2026-11-22T19:32:14.390Z"}'

diagnoses:
  - id: duplicate-entity-names
    title: API clients are creating entities with duplicate names
    kind: client
    severity: info
    summary: '{node} logged {rejected.count} errors about a duplicate name.'
    cause: Clients are creating the same entity twice, or concurrently through different controllers.
    remedy:
      - prevent: Change the client to check whether the entity exists before creating it.
    confirm:
      - command: ziti edge list identities 'name="'"${ENTITY_NAME:?the name in the message}"'"'
        expect: exactly one entity
    alternatives:
      - cause: Two controllers share a name.
        check: the failed record would be a controller.
    references: ["https://github.com/openziti/ziti/issues/2221"]
    evidence: [duplicate-name, duplicate-index, cluster-change-failed-here]
    when:
      - confidence: likely
        steps:
          - {see: [duplicate-name, duplicate-index], at: node, as: rejected, times: 2}
          - {absent: controller-record-not-updated, where: {error: "~must be unique"}}
