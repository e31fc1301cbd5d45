version: 1

signatures:
  - id: edge-router-taken-for-plain
    title: A router got no policies from the controller
    category: controllers
    severity: error
    program: controller
    attempt: connect to a controller
    texts:
      - could not determine edge-router membership for connecting router, treating as non-edge # controller/env/broker.go, from 2.1.0-pre2
      - 'router without fingerprints connecting [id: %s], ignoring' # controller/env/broker.go
    capture: [routerId, routerName]
    meaning: >-
      The controller could not read what kind of router this is and treats it as one without clients. The router gets no
      policies and no list of services from it, so clients there cannot connect.
    causes:
      - cause: the database was closed at that moment, because a snapshot was loaded or the controller stopped
        check: lines about a restart or snapshot in the same seconds
      - cause: the database cannot be read
        check: the `error` field
    steps:
      - do: 'After `router without fingerprints` the router was never enrolled: enrol it, and nothing else is needed.'
        command: ziti router enroll {.config|its configuration file} --jwt {.file|the name of the token file}
        machine: on the router's host
        danger: It overwrites the certificates that the router has.
      - do: Otherwise let the router connect again, by a restart of the controller.
        command: sudo systemctl restart ziti-controller
        machine: on the controller's host
        danger: >-
          Nobody can log in to it for some seconds; connections go on. A restart of the router would cut those that run
          through it.
        takes: stop
    beside: '`connected routers` still lists it as connected.'

  - id: database-entry-of-newer-release
    title: The database has an entry that this release cannot read
    category: controllers
    severity: error
    program: controller
    attempt: read the database
    texts:
      - cannot load unsupported posture check type [%s] # controller/db/posture_check_store.go
      - unknown authenticator subtype %s # controller/db/authenticator_store.go
      - type conversion error setting values for AuthenticatorCert # controller/db/authenticator_store.go
      - type conversion error setting values for AuthenticatorUpdb # controller/db/authenticator_store.go
    meaning: >-
      An entry of the database has a kind that this program does not know. The request that needed it ends in a panic; if it
      is read at the start, the controller ends.
    causes:
      - cause: a newer release wrote it, and an older one runs now or is still a member of the cluster
        check: '`version` of every controller: `ziti agent cluster list`'
    steps:
      - do: Compare the releases of all controllers.
        command: ziti agent cluster list
        machine: on any member; on a sole controller `ziti version`, as root
      - do: Upgrade all controllers to the newer release.
        danger: 'Do not restore an older backup of the database for this: it would lose changes, and the entry is intact.'

  - id: change-panicked
    title: A change made the controller panic
    category: controllers
    severity: error
    program: controller
    attempt: apply a change to the model
    texts:
      - error while dispatching command of type # controller/command/command.go
    capture: [cmdType]
    meaning: >-
      On a standalone controller a change to the model ended in a panic. `cmdType` is the kind of change. The request gets an
      error 500, or the controller ends when the change came from itself.
    causes:
      - cause: a defect of the product, usually with an entry that is damaged
        check: the stack below the line
    steps:
      - do: Check the database. This changes nothing without `-f`.
        command: ziti fabric db start-check-integrity && sleep 30 && ziti fabric db check-integrity-status
        machine: where you are logged in
      - do: Report the stack below the line, at https://github.com/openziti/ziti/issues.

  - id: cluster-change-failed-here
    was: [apply-error, raft-index-update-failed]
    title: A change of the cluster could not be made here
    category: controllers
    severity: error
    program: controller
    attempt: apply a change to the model
    when:
      - {msg: applying log resulted in error}
    effect: apply-failed
    texts:
      - applying log resulted in error # controller/raft/fsm.go
      - unable to update raft index in database # controller/raft/fsm.go
    capture: [index, cmdType, error]
    normal: If all members have the same line, and its `error` is about the request and not about the disk.
    harmless:
      - {when: {error: {not: {regex: 'no space|input/output|read-only file|permission denied|quota|mmap|too large|not open'}}}}
      - {lasts: 1m}
    meaning: >-
      A change that the cluster had agreed on could not be made in this controller's database, and is not tried again. Whether
      that is bad depends on the other members: `index` is the same on all of them.
    causes:
      - cause: >-
          the same `index` and `error` on every member: the request itself was wrong, for example a name that exists already
        check: grep the index in the logs of the others
      - cause: 'only here, `no space left on device` or another disk error: this member now lacks the change'
        check: df -h DATADIR
      - cause: 'only here, something like `not found` or `must be unique`: this member''s data already differs from the others'''
        check: the same request works on the others
    steps:
      - do: See whether the other members have the same `index` with the same `error`.
        command: journalctl -u ziti-controller --no-pager -o cat | grep 'applying log resulted in error' | grep {index}
        machine: on each of the other members
      - do: 'If all have it, the request itself was wrong: correct it, or do nothing.'
      - do: If only this one has it, free some space first.
        command: df -h {.datadir|the directory of cluster.dataDir}
        machine: on this controller's host
      - do: If it is the only controller, make the change again. Nothing else is needed.
      - do: 'With other members, give this one fresh data from them:'
      - {recipe: recipe-rejoin-node}
    beside: >-
      If `unable to update raft index in database` follows at once, the change is not marked as done: free some space and
      restart this controller soon, and it may still be applied.
    references: ["https://github.com/openziti/ziti/issues/2221"]
    samples:
      match:
        - '{"error":"controller with id ctrl1 not found","file":"github.com/openziti/ziti/controller/raft/fsm.go:160","func":"github.com/openziti/ziti/controller/raft.(*BoltDbFsm).Apply","index":66,"level":"error","msg":"applying log resulted in error","time":"2026-11-22T19:34:21.834Z"}'
        - 'time="2026-11-22T19:52:51Z" level=error msg="applying log resulted in error" func="github.com/openziti/ziti/controller/raft.(*BoltDbFsm).Apply" file="github.com/openziti/ziti/controller/raft/fsm.go:160" error="the value ''ctrl2'' for ''name'' is invalid: name must be unique" index=18'
      other:
        - '{"file":"github.com/openziti/ziti/controller/raft/fsm.go:147","func":"github.com/openziti/ziti/controller/raft.(*BoltDbFsm).Apply","index":37,"level":"info","msg":"apply log with type *command.CreateEntityCommand[*github.com/openziti/ziti/controller/model.Controller]","time":"2026-11-22T19:34:21.834Z"}'
        - '{"error":"no space left on device","index":37,"level":"fatal","msg":"failed to apply critical base-state command; halting rather than advancing over incomplete state","time":"2026-11-22T19:34:21.834Z"}'

  - id: entity-not-found
    title: Something named in a request does not exist
    category: model
    severity: warning
    when:
      - {error: ' with id ', text: ' not found', level: [warning, error, fatal, panic]}
      - {error: ' with name ', text: ' not found', level: [warning, error, fatal, panic]}
    normal: A client asked for an entity that has been deleted or never existed, and got this answer.
    meaning: >-
      The model has no entity of this type with this id. For controllers it means more: a cluster never loses its own
      members by itself.
    causes:
      - "a client with old data: single lines about identities, services or terminators"
      - "'controller with id X not found' while a change is applied: the databases of the members differ, two clusters were merged"
    remedy: >-
      For controllers compare `ziti agent cluster list` on all members; otherwise nothing.
    references: ["https://github.com/openziti/ziti/issues/2221"]
    samples:
      match:
        - '{"error":"controller with id ctrl1 not found","file":"github.com/openziti/ziti/controller/raft/fsm.go:160","func":"github.com/openziti/ziti/controller/raft.(*BoltDbFsm).Apply","index":66,"level":"error","msg":"applying log resulted in error","time":"2026-11-22T19:34:21.834Z"}'
        - '{"error":"service with name echo not found","level":"error","msg":"could not read service","time":"2026-11-22T19:34:21.834Z"}'
      other:
        - '{"error":"log not found","file":"github.com/hashicorp/raft@v1.7.1/raft.go","func":"github.com/hashicorp/raft.(*Raft).appendEntries","last-index":0,"level":"warning","msg":"failed to get previous log","previous-index":5,"time":"2026-11-22T19:54:44.632Z"}'
        - '{"error":"duplicate channel with id ctrl2","level":"error","msg":"unable to connect controller, stopping retries.","time":"2026-11-22T20:02:53.474Z"}'

  - id: duplicate-index
    title: A value is already taken
    category: model
    severity: warning
    when:
      - {error: in unique index on}
    normal: A request wanted to create something with a name or key that already exists, and all members refused it.
    meaning: >-
      The database refused a second entry for a value that must be unique; the text names the value and the store.
    causes:
      - "a client or script creates the same object twice, or two at once: the same index on every member"
      - "databases that differ: the line is at an index where other members have no error"
    remedy: >-
      Correct the request. If other members do not have the error at this index, rebuild this member.
    samples:
      match:
        - '{"error":"duplicate value ''dup'' in unique index on identities store","file":"github.com/openziti/ziti/controller/raft/fsm.go:160","func":"github.com/openziti/ziti/controller/raft.(*BoltDbFsm).Apply","index":42,"level":"error","msg":"applying log resulted in error","time":"2026-11-22T19:42:36.897Z"}'
      other:
        - '{"error":"the value ''ctrl3'' for ''name'' is invalid: name must be unique","file":"github.com/openziti/ziti/controller/raft/fsm.go:160","func":"github.com/openziti/ziti/controller/raft.(*BoltDbFsm).Apply","index":20,"level":"error","msg":"applying log resulted in error","time":"2026-11-22T20:11:46.217Z"}'

  - id: reference-exists
    title: Something in use cannot be deleted
    category: model
    severity: warning
    when:
      - {error: 'cannot delete '}
    normal: >-
      A request wanted to delete something that others still refer to, and was refused.
    meaning: Something else still refers to the entity; the text names it.
    causes:
      - "a request in the wrong order"
    remedy: >-
      Delete what refers to it first.
    samples:
      match:
        - '{"error":"cannot delete configType with id abc is referenced by config with id(s) [def], field type","level":"error","msg":"applying log resulted in error","index":42,"time":"2026-11-22T19:42:36.897Z"}'
      other:
        - '{"error":"could not delete identity","level":"error","msg":"applying log resulted in error","index":42,"time":"2026-11-22T19:42:36.897Z"}'

  - id: invalid-field
    title: A request carries a value that is not allowed
    category: model
    severity: warning
    when:
      - {error: ''' is invalid: ', text: the value }
    unless:
      - {error: must be unique}
    normal: >-
      A client sent a value that the model does not accept, and was told which one and why.
    meaning: >-
      The text names the field, the value and what is wrong with it.
    causes:
      - "a mistake of the client: the same error at the same index on every member"
    remedy: >-
      Correct the request.
    samples:
      match:
        - '{"error":"the value ''[nothing]'' for ''identityRoles'' is invalid: no identities found with the given ids","file":"github.com/openziti/ziti/controller/model/base_manager.go:168","func":"github.com/openziti/ziti/controller/model.(*baseEntityManager[...]).createEntityInTx","level":"error","msg":"could not create servicePolicy in bolt storage","time":"2026-11-22T19:45:49.569Z"}'
      other:
        - '{"error":"the value ''ctrl3'' for ''name'' is invalid: name must be unique","file":"github.com/openziti/ziti/controller/raft/fsm.go:160","func":"github.com/openziti/ziti/controller/raft.(*BoltDbFsm).Apply","index":20,"level":"error","msg":"applying log resulted in error","time":"2026-11-22T20:11:46.217Z"}'
        - '{"error":"token signature is invalid: token is unverifiable: ''none'' signature type is not allowed","level":"error","msg":"error during JWT parsing during API request","time":"2026-11-22T19:45:08.837Z"}'

  - id: entity-exists
    title: An id is already in use
    category: model
    severity: warning
    when:
      - {error: an entity of type , text: already exists with id}
    normal: A request wanted to create something with an id that already exists, and was refused.
    meaning: The database already has an entity of this type and id.
    causes:
      - "a client repeats a create that had worked: the same index on every member"
      - "databases that differ: only this member has the error at this index"
    remedy: >-
      Correct the request. If other members do not have the error at this index, rebuild this member.
    samples:
      match:
        - '{"error":"an entity of type controller already exists with id ctrl2","level":"error","msg":"applying log resulted in error","index":42,"time":"2026-11-22T19:42:36.897Z"}'
      other:
        - '{"error":"config type ''intercept.v1'' already exists with id ''abc'', but this controller expects id ''def''","level":"error","msg":"migration failed","time":"2026-11-22T19:42:36.897Z"}'

  - id: create-terminator-sharedid
    title: Two hosts use the same name for one service
    category: model
    severity: warning
    program: controller
    attempt: host a service
    finding: true
    when:
      - {msg: 'validation of terminator failed, shared identity belongs to different identity'}
    capture: [terminatorIdentity, existingIdentity, instanceId, terminatorId, siblingId]
    normal: For minutes after a re-enrolment.
    harmless:
      - {lasts: 10m}
    meaning: >-
      A host wants to host the service with an instance name (`instanceId`, for addressable services) that another
      identity already uses for the same service. It is refused.
    causes:
      - cause: the service's host configuration gives every host the same fixed `identity` under `listenOptions`
        check: >-
          both identities belong to machines that should host: ziti edge list identities 'id in
          ["TERMINATORIDENTITY","EXISTINGIDENTITY"]'
      - cause: the machine was enrolled again as another identity and its old terminator is still there
        check: one of the two identities is the machine's old one; ziti edge list terminators 'instanceId="INSTANCEID"'
    steps:
      - do: 'See who the two are: two machines that should both host, or one machine under an old and a new identity.'
        command: ziti edge list identities 'id in ["{terminatorIdentity}","{existingIdentity}"]'
      - do: >-
          If both should host, write `$tunneler_id.name` as `identity` under `listenOptions` in the service's host
          configuration; edit it in the console, or give the CLI the whole new text.
        command: ziti edge update config {.name|the name of the configuration} -d {.json|the new text}
        machine: where you are logged in
        danger: >-
          The new text replaces the old one: copy that first (`ziti edge list configs -j`). Clients that ask for a host by the
          old fixed name no longer find it.
      - do: >-
          If the machine was enrolled again, stop the client that still runs under the old identity: its terminator ends
          with its connection.
        machine: the hosting machine
      - do: If the old terminator stays although nothing runs under the old identity any more, delete it.
        command: ziti edge delete terminator {siblingId}
        machine: where you are logged in
        danger: If the host still runs, this stops the service.
    samples:
      match:
        - '{"file":"github.com/openziti/ziti/controller/model/create_terminator_cmd.go:54","func":"github.com/openziti/ziti/controller/model.(*CreateTerminatorCommand).validateTerminatorIdentity","identity":"host-a","level":"warning","msg":"validation of terminator failed, shared identity belongs to different identity","time":"2026-11-22T19:42:36.897Z"}'
      other:
        - '{"file":"github.com/openziti/ziti/controller/model/create_terminator_cmd.go:40","func":"github.com/openziti/ziti/controller/model.(*CreateTerminatorCommand).Apply","level":"info","msg":"validation of terminator failed","time":"2026-11-22T19:42:36.897Z"}'

  - id: apply-decode-failed
    title: This controller left out a change that it does not know
    category: raft
    severity: critical
    program: controller
    attempt: apply a change to the model
    when:
      - {msg: {is: failed to create command}}
    capture: [index, error]
    meaning: >-
      This controller does not understand a change that the cluster agreed on and has left it out. Its data now differs from
      that of the others.
    causes:
      - cause: it is older than the controller that leads
        check: ziti agent cluster list (column Version)
      - cause: the entry is damaged
        check: all members have the same release
    steps:
      - do: Compare the releases of all controllers.
        command: ziti agent cluster list
        machine: on any member, as root
      - do: Upgrade all of them to the newest release that one of them has.
        danger: >-
          One after the other: more than half of the voters must run, and nothing can be changed until all have the same
          release.
      - do: 'Then give this member fresh data:'
      - {recipe: recipe-rejoin-node}
    beside: >-
      On the terminal of `ziti ops cluster recover` the same text has another cause: that command does not know changes of
      the model. See `recipe-recover-without-quorum`.
    samples:
      match:
        - '{"error":"no decoder for command type 42","file":"github.com/openziti/ziti/controller/raft/fsm.go:252","func":"github.com/openziti/ziti/controller/raft.(*BoltDbFsm).Apply","index":8,"level":"error","msg":"failed to create command","time":"2026-11-22T19:18:07.212Z"}'
        - '{"error":"no decoder for command type 42","file":"github.com/openziti/ziti/v2/controller/raft/fsm.go:332","func":"github.com/openziti/ziti/v2/controller/raft.(*BoltDbFsm).Apply","index":8,"level":"error","msg":"failed to create command","time":"2026-11-22T19:18:07.212Z"}'
      other:
        - '{"error":"controller with id ctrl1 not found","file":"github.com/openziti/ziti/controller/raft/fsm.go:160","func":"github.com/openziti/ziti/controller/raft.(*BoltDbFsm).Apply","index":66,"level":"error","msg":"applying log resulted in error","time":"2026-11-22T19:34:21.834Z"}'

  - id: apply-log
    title: "An entry of the raft log is applied"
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
      Every node applies every entry. So the same index on two nodes is the same moment, up to milliseconds, and must be
      the same command.
    samples:
      match:
        - '{"file":"github.com/openziti/ziti/controller/raft/fsm.go:153","func":"github.com/openziti/ziti/controller/raft.(*BoltDbFsm).Apply","index":3,"level":"info","msg":"apply log with type *command.CreateEntityCommand[*github.com/openziti/ziti/controller/model.Identity]","time":"2026-11-22T19:32:14.390Z"}'
        - '{"cmdType":"*command.SyncSnapshotCommand","index":7,"level":"info","msg":"applying log","time":"2026-11-22T19:32:14.390Z"}'
      other:
        - '{"error":"the value is invalid","index":8,"level":"error","msg":"applying log resulted in error","time":"2026-11-22T19:18:07.212Z"}'

  - id: apply-restored-snapshot
    title: "A restored database comes through the raft log"
    category: storage
    severity: info
    when:
      - {msg: {prefix: "apply log with type *command.SyncSnapshotCommand"}}
      - {msg: {is: "applying log"}, cmdType: {is: '*command.SyncSnapshotCommand'}, hint: "*command.SyncSnapshotCommand"}
    effect: snapshot-applied
    meaning: >-
      A standalone controller became the first of a cluster, or an operator restored a snapshot: each member replaces its
      database with the one in this entry, and ends to start with it. 2.1.0-pre2 ends before the lines that say so are
      written.
    samples:
      match:
        - '{"file":"github.com/openziti/ziti/controller/raft/fsm.go:153","index":4,"level":"info","msg":"apply log with type *command.SyncSnapshotCommand","time":"2026-11-22T19:32:14.390Z"}'
        - '{"cmdType":"*command.SyncSnapshotCommand","index":4,"level":"info","msg":"applying log","time":"2026-11-22T19:32:14.390Z"}'
      other:
        - '{"index":3,"level":"info","msg":"apply log with type *raft.InitClusterIdCmd","time":"2026-11-22T19:32:14.390Z"}'
        - '{"cmdType":"*raft.InitClusterIdCmd","index":3,"level":"info","msg":"applying log","time":"2026-11-22T19:32:14.390Z"}'
        - '{"cmdType":"*command.SyncSnapshotCommand","level":"info","msg":"queueing","time":"2026-11-22T19:32:14.390Z"}'

diagnoses:
  - id: duplicate-entity-names
    title: Clients try to create things whose names are taken
    kind: client
    severity: info
    summary: "{count} new entities were refused because the name is taken; the cluster works."
    cause: "API clients create the same entity twice, or at the same time through several controllers."
    remedy:
      - {do: "Change the client so that it looks for the entity before it creates it."}
    confirm:
      - {command: 'ziti edge list identities ''name="''"${ENTITY_NAME:?the name in the line}"''"''', expect: "one entity"}
    rivals:
      - {cause: "Two controllers of one name", tell: "the failed record would be a controller's"}
    references: ["https://github.com/openziti/ziti/issues/2221"]
    shows: [duplicate-name, duplicate-index, cluster-change-failed-here]
    when:
      - confidence: likely
        steps:
          - {see: [duplicate-name, duplicate-index], at: node, times: 2}
          - {absent: controller-record-not-updated, where: {error: "~must be unique"}}
