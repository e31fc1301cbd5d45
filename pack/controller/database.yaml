# Database corruption, migration and integrity errors.
version: 1

signatures:
  - id: db-not-open
    title: Controller database is not open
    category: storage
    severity: warning
    when:
      - {error: database not open}
      - {msg: database not open}
    harmless-note: >-
      This is expected during shutdown, and for about five seconds between a snapshot restore and the restart that
      follows.
    meaning: >-
      The controller tried to use its database after closing it. If this lasts more than ten seconds, a planned
      restart failed: the controller still appears connected but cannot do any work.
    causes:
      - A snapshot was restored, in which case `restored snapshot` appears just before and the process soon exits.
      - The controller is shutting down.
      - A snapshot restore failed, in which case this message repeats after `failed to restore snapshot`.
    steps:
      - check: In a cluster, check whether this member failed to restore a snapshot.
        command: "@log ziti-controller | @search 'failed to restore snapshot'"
        expect: no output if no restore failed.
        run-on: the controller's host
        for: clustered
      - case: no restore failed and the messages continue
        repair: Restart the controller.
        command: '@restart ziti-controller'
        run-on: the controller's host
        warning: do not restart it if it logged `failed to restore snapshot`, after which a restart loses changes.
        risky: true
        impact: stop
      - case: a cluster member's restore failed, or a restart does not help it
        repair: Reset it and rejoin it.
        command: zlog rules show recipe-rejoin-node
        warning: any change that exists only on that member will be lost. Do not initialize it after the reset.
        risky: true
      - prevent: Make sure that the controller restarts automatically after it exits to load a snapshot.
    references: ["https://netfoundry.io/docs/openziti/reference/ha/operations"]
    samples:
      match:
        - '{"error":"database not open","file":"github.com/openziti/ziti/controller/db/eventual_eventer.go:538","func":"github.com/openziti/ziti/controller/db.(*EventualEventerBbolt).resolveEventualEvents","level":"error","msg":"error during EventualEventerBbolt processing, could not query events","time":"2026-11-22T20:12:03.835Z"}'
        - '{"file":"github.com/openziti/ziti/controller/internal/policy/api_session_enforcer.go:91","func":"github.com/openziti/ziti/controller/internal/policy.(*ApiSessionEnforcer).Run","level":"error","msg":"encountered error querying for API sessions to remove: database not open","time":"2026-11-22T20:12:05.830Z"}'
      no-match:
        - '{"error":"failed to init FSM (unable to open controller database [/var/lib/ziti/ctrl3/ctrl-ha.db] (invalid database))","file":"github.com/openziti/ziti/controller/controller.go:283","func":"github.com/openziti/ziti/controller.NewController","level":"panic","msg":"error starting raft","time":"2026-11-22T19:59:41.447Z"}'

  - id: db-invalid
    title: Controller database file is invalid or corrupt
    category: storage
    severity: critical
    claim: corrupt-data
    when:
      - {error: invalid database}
      - msg: {regex: '^panic: .*invalid database'}
        hint: invalid database
      - error: {regex: 'unable to open controller database \[.*\]:? \(?(?:checksum error|version mismatch)'}
        hint: unable to open controller database
      - msg: {regex: '^panic: .*unable to open controller database \[.*\]:? \(?(?:checksum error|version mismatch)'}
        hint: unable to open controller database
    unless: # the leader logs a follower's error
      - {msg: failed to install snapshot}
      - {msg: failed to send snapshot to}
      - {text: ".stage]"} # a staged snapshot
      - {msg: error bootstrapping raft} # the source of a migration
    capture:
      db: # only a standalone controller reports this error unwrapped
        - {field: error, regex: '^unable to open controller database \[(/[^\]]+)\]'}
        - {field: msg, regex: '^panic: unable to open controller database \[(/[^\]]+)\]'}
    meaning: Both meta pages are invalid, so the file is truncated, overwritten or not a database.
    causes:
      - A crash or power loss occurred on storage that acknowledges writes before persisting them.
      - The file was copied or restored while the controller was running.
      - The path points to the wrong file, as shown by its size and the `file` command.
    steps:
      - repair: Preserve the file.
      - check: >-
          Check that the configured path names the database and not another file. If it does, the database is corrupt.
      - case: the file belongs to one of several cluster members
        repair: Reset that member and rejoin it.
        command: zlog rules show recipe-rejoin-node
        warning: any change that exists only on that member will be lost. Do not initialize it after the reset.
        risky: true
      - case: this is the cluster's only member
        repair: Restore the latest backup.
        command: zlog rules show recipe-restore-alone
        warning: all changes since the backup will be lost.
        risky: true
      - case: this is a standalone controller
        repair: Put the latest backup in place of its `db:` file, with the same owner.
        command: '@change-file'
        warning: all changes since the backup will be lost.
        risky: true
    references: ["https://netfoundry.io/docs/openziti/reference/ha/operations"]
    samples:
      match:
        - |-
          panic: unable to open controller database [/srv/ctrl.db] (checksum error)

          goroutine 1 [running]:
        - '{"error":"unable to open controller database [/srv/ctrl.db] (checksum error)","level":"error","msg":"error starting ziti-controller","time":"2026-11-22T19:59:41.447Z"}'
        - '{"error":"failed to init FSM (unable to open controller database [/var/lib/ziti/ctrl3/ctrl-ha.db] (invalid database))","file":"github.com/openziti/ziti/controller/controller.go:283","func":"github.com/openziti/ziti/controller.NewController","level":"panic","msg":"error starting raft","time":"2026-11-22T19:59:41.447Z"}'
        - |-
          panic: unable to open controller database [/var/lib/ziti/ctrl.db] (invalid database)

          goroutine 1 [running]:
          github.com/openziti/ziti/ziti/run.(*ControllerAction).Run(0xfcd39ba80f0, 0xfcd3a3f9b78?, {0xfcd39ba85a0, 0x1, 0x0?})
      no-match:
        - '{"error":"unable to open controller database [/srv/raft/ctrl-ha.db.stage] (invalid database)","level":"error","msg":"failed to restore snapshot","time":"2026-11-22T19:32:15.525Z"}'
        - '{"error":"unable to open controller database [/srv/standalone.db] (invalid database)","level":"panic","msg":"error bootstrapping raft","time":"2026-11-22T19:32:15.525Z"}'
        - '{"error":"failed to restore snapshot: unable to open controller database [/srv/raft/ctrl-ha.db] (invalid database)","level":"error","msg":"failed to install snapshot","time":"2026-11-22T19:32:15.525Z"}'
        - '{"error":"database not open","file":"github.com/openziti/ziti/controller/db/eventual_eventer.go:538","func":"github.com/openziti/ziti/controller/db.(*EventualEventerBbolt).resolveEventualEvents","level":"error","msg":"error during EventualEventerBbolt processing, could not query events","time":"2026-11-22T20:12:03.835Z"}'

  - id: page-damaged
    title: Controller panicked on a corrupt database page
    category: storage
    severity: critical
    claim: corrupt-data
    when:
      - {msg: "assertion failed: Page expected to be"}
      - msg: {regex: '^panic: (assertion failed: )?page \d+ already freed'}
        hint: " already freed"
      - msg: {prefix: "panic: invalid freelist page"}
      - msg: {prefix: "panic: invalid page type"}
      - msg: {prefix: "panic: freepages: failed to get all reachable pages"}
    meaning: >-
      The file's header is intact, but the controller panics when it reads the corrupt page, often after every
      restart.
    causes:
      - The storage is failing, in which case `dmesg` shows I/O errors and other files are affected.
      - A copy of `ctrl-ha.db` or `raft.db` was taken while the file was in use.
    steps:
      - repair: Stop restarting the controller, and preserve its files.
      - case: the cluster has other members
        repair: Reset this controller and rejoin it.
        command: zlog rules show recipe-rejoin-node
        warning: any change that exists only on this controller will be lost. Do not initialize it after the reset.
        impact: reset
        risky: true
        for: any
      - case: this is the cluster's only member
        repair: Restore the latest backup.
        command: zlog rules show recipe-restore-alone
        warning: all changes since the backup will be lost.
        impact: reset
        risky: true
        for: any
      - case: this is a standalone controller
        repair: Put the latest backup in place of its `db:` file, with the same owner.
        command: '@change-file'
        warning: all changes since the backup will be lost.
        risky: true
        for: any
    references: ["https://netfoundry.io/docs/openziti/reference/ha/operations"]
    samples:
      match:
        - "panic: assertion failed: page 13 already freed\n\ngoroutine 1 [running]:\ngo.etcd.io/bbolt.(*freelist).free(0xc7ef94c9900)\n\tgithub.com/openziti/ziti/x.go:57 +0xd47"
        - |-
          panic: assertion failed: Page expected to be: 13, but self identifies as 6250083533901971102

          goroutine 1 [running]:
          go.etcd.io/bbolt._assert(...)
          	go.etcd.io/bbolt@v1.3.11/db.go:1389
          go.etcd.io/bbolt.(*page).fastCheck(0x7f48f020d000, 0xd)
          	go.etcd.io/bbolt@v1.3.11/page.go:57 +0x1c6
        - |-
          panic: page 13 already freed

          goroutine 19 [running]:
          go.etcd.io/bbolt.(*freelist).free(0x23220e85c010, 0x7, 0x7f48f020d000)
        - |-
          panic: invalid freelist page: 3, page type is leaf

          goroutine 1 [running]:
          go.etcd.io/bbolt.(*freelist).read(0x23220e85c010, 0x7f48f020d000)
        - |-
          panic: invalid page type: 13: 10

          goroutine 1 [running]:
          go.etcd.io/bbolt.(*Cursor).search(0x23220e85c010, {0x23220e85c060, 0x5, 0x20}, 0x200220ea196d0?)
          	go.etcd.io/bbolt@v1.3.11/cursor.go:281 +0x45
        - |-
          panic: freepages: failed to get all reachable pages (page 13: multiple references (stack: [13]))

          goroutine 19 [running]:
          go.etcd.io/bbolt.(*DB).freepages.func2()
      no-match:
        - |-
          panic: unable to load identity (open /etc/ziti/server.chain.pem: no such file or directory)

          goroutine 1 [running]:
          github.com/openziti/ziti/ziti/run.(*ControllerAction).Run(0xfcd39ba80f0, 0xfcd3a3f9b78?, {0xfcd39ba85a0, 0x1, 0x0?})

  - id: db-version-unsupported
    title: Controller does not support the datastore version
    category: storage
    severity: critical
    claim: cannot-serve
    program: controller
    operation: open or upgrade the database
    when:
      - {error: Unsupported edge datastore version}
      - {msg: Unsupported edge datastore version}
    meaning: >-
      A newer version upgraded this database, so the older controller exits. Each attempt first writes a full copy
      (`snapshotting database to file`), which can fill the disk within minutes under `Restart=always`. A schema
      version below 13 instead means that the database is too old.
    causes:
      - cause: The controller was downgraded, or an old package or image was reinstalled.
        check: >-
          compare the schema in the error with the running version: 36 is 1.0 to 1.1.9, 37 is 1.1.10 to 1.5, 38 to 40
          are 1.6.0 to 1.6.7, 41 is 1.6.8 and later 1.6, 43 is 1.7.0 and 1.7.1, 44 is 1.7.2 and 2.0, and 47 to 50 are
          2.1 prereleases.
      - cause: Two different versions take turns using the same volume.
        check: '`version` changes between `starting ziti-controller` messages.'
    steps:
      - {recipe: recipe-repair-downgrade, with: {node: '{node.name}'}}
    see-also: >-
      In 2.0 and later, `ziti ops db get-db-version <file>` prints a file's schema version. Run it on a copy, because it
      opens the file for writing.
    references: ["https://netfoundry.io/docs/openziti/reference/ha/upgrading"]
    samples:
      match:
        - '{"error":"failed to init FSM (Unsupported edge datastore version: 45)","file":"github.com/openziti/ziti/controller/controller.go:283","func":"github.com/openziti/ziti/controller.NewController","level":"panic","msg":"error starting raft","time":"2026-11-22T19:59:41.447Z"}'
        - |-
          panic: Unsupported edge datastore version: 45

          goroutine 1 [running]:
          github.com/openziti/ziti/ziti/run.(*ControllerAction).Run(0xfcd39ba80f0, 0xfcd3a3f9b78?, {0xfcd39ba85a0, 0x1, 0x0?})
      no-match:
        - '{"file":"github.com/openziti/storage@v0.3.2/boltz/migration.go:95","func":"github.com/openziti/ziti/controller/db.RunMigrations.(*migrationManager).Migrate.func1","level":"info","msg":"Migrated edge datastore from 0 to 37","time":"2026-11-22T19:44:53.813Z"}'

  - id: db-migrated
    title: Controller created or migrated its database schema
    category: storage
    severity: info
    when:
      - msg: {regex: '^Migrated \S+ datastore from \d+ to \d+'}
        hint: " datastore from "
    effect: model-migrated
    capture:
      from: [{field: msg, regex: 'datastore from (\d+) to'}]
    meaning: >-
      A migration from 0 means that the database was empty. A migration from any other number is an upgrade, after
      which older versions cannot use the database.
    causes:
      - A new version started for the first time, if the original schema is above 0.
      - The controller is new, if the original schema is 0.
      - The data directory is lost or misconfigured, if an existing controller migrates from 0.
    remedy: If an existing controller migrates from 0, stop it and locate its data directory before it joins a cluster.
    references: ["https://netfoundry.io/docs/openziti/reference/ha/upgrading"]
    samples:
      match:
        - '{"file":"github.com/openziti/storage@v0.3.2/boltz/migration.go:95","func":"github.com/openziti/ziti/controller/db.RunMigrations.(*migrationManager).Migrate.func1","level":"info","msg":"Migrated edge datastore from 0 to 37","time":"2026-11-22T19:44:53.813Z"}'
        - '{"file":"github.com/openziti/ziti/v2/controller/storage/boltz/migration.go:95","func":"github.com/openziti/ziti/v2/controller/db.RunMigrations.(*migrationManager).Migrate.func1","level":"info","msg":"Migrated edge datastore from 41 to 45","time":"2026-11-22T19:44:53.813Z"}'
      no-match:
        - '{"file":"github.com/openziti/storage@v0.3.2/boltz/migration.go:100","func":"github.com/openziti/ziti/controller/db.RunMigrations.(*migrationManager).Migrate.func1","level":"info","msg":"edge datastore is up to date at version 37","time":"2026-11-22T19:44:53.813Z"}'

  - id: db-up-to-date
    title: Controller database schema is up to date
    category: storage
    severity: info
    when:
      - {msg: " datastore is up to date at version "}
    effect: model-opened
    capture:
      to: [{field: msg, regex: 'at version (\d+)'}]
    meaning: >-
      The database opened with the expected schema. For a standalone controller, this also confirms that no other
      process has it locked.
    causes:
      - The controller logs this at every startup.
    samples:
      match:
        - '{"file":"github.com/openziti/storage@v0.3.2/boltz/migration.go:100","func":"github.com/openziti/ziti/controller/db.RunMigrations.(*migrationManager).Migrate.func1","level":"info","msg":"edge datastore is up to date at version 37","time":"2026-11-22T19:44:53.813Z"}'
      no-match:
        - '{"file":"github.com/openziti/storage@v0.3.2/boltz/migration.go:95","func":"github.com/openziti/ziti/controller/db.RunMigrations.(*migrationManager).Migrate.func1","level":"info","msg":"Migrated edge datastore from 0 to 37","time":"2026-11-22T19:44:53.813Z"}'

  - id: db-snapshot-failed
    title: Controller failed to write a database snapshot
    category: storage
    severity: error
    when:
      - {msg: failed to snapshot db}
    finding: false
    effect: operation-failed
    capture:
      action: {text: backup}
      error: error
      path: {shared: attempt-path}
      needless: {shared: attempt-needless}
    meaning: >-
      The requested backup was not created. The controller process resolves the path, so it may differ from what your
      shell sees.
    remedy: >-
      A minute or more after the last backup, run `ziti agent controller snapshot-db` without a path, which writes next
      to the database.
    references: ["https://netfoundry.io/docs/openziti/reference/ha/operations"]
    samples:
      match:
        - '{"error":"open /var/backups/ziti/backup.db: permission denied","file":"github.com/openziti/ziti/controller/agent.go:78","func":"github.com/openziti/ziti/controller.(*Controller).agentOpSnapshotDb","level":"error","msg":"failed to snapshot db","time":"2026-11-22T20:12:03.835Z"}'
      no-match:
        - '{"error":"failed to create snapshot: write /etc/ziti/small/ctrl3/snapshots/2-108-1795376563912.tmp/meta.json: no space left on device","file":"github.com/hashicorp/raft@v1.7.3/snapshot.go","func":"github.com/hashicorp/raft.(*Raft).runSnapshots","level":"error","msg":"failed to take snapshot","time":"2026-11-22T19:42:43.913Z"}'

  - id: integrity-error
    title: Database integrity check found an error
    category: storage
    severity: warning
    program: controller
    operation: inspect the network
    when:
      - {msg: data integrity error reported. fixed}
    harmless-note: No action is needed when the message ends in `true`.
    meaning: A requested integrity check found inconsistent data. The message ends in `true` if the error was fixed.
    causes:
      - cause: A bug in an earlier version left inconsistent data.
        check: list all findings with `ziti fabric db check-integrity-status`.
    steps:
      - check: Review the findings. Those ending in `true` are already fixed.
        command: ziti fabric db check-integrity-status
      - repair: Leave the data unchanged unless it causes a problem.
      - repair: If it does cause a problem, run the check in fix mode during a quiet period.
        command: ziti fabric db start-check-integrity -f
        warning: >-
          fix mode copies the database, then deletes dangling references and blocks all writes while it runs. It
          repairs only the controller you are logged in to, so run it on each member in turn and recheck.
    samples:
      match:
        - '{"error":"service policy abc is missing role attribute link","file":"github.com/openziti/ziti/controller/api_impl/database_router.go:195","func":"github.com/openziti/ziti/controller/api_impl.(*DatabaseRouter).runDataIntegrityCheck.func1","level":"warning","msg":"data integrity error reported. fixed? false","time":"2026-11-22T20:12:03.835Z"}'
      no-match:
        - '{"file":"github.com/openziti/ziti/controller/api_impl/database_router.go:180","func":"github.com/openziti/ziti/controller/api_impl.(*DatabaseRouter).runDataIntegrityCheck","level":"info","msg":"data integrity check started","time":"2026-11-22T20:12:03.835Z"}'

  - id: eventual-events-failed
    title: Controller could not read its background cleanup queue
    category: storage
    severity: warning
    when:
      - {msg: "EventualEventerBbolt processing, could not query events"}
    harmless-note: >-
      The error `database not open` is harmless during a restart or shutdown. The queue is processed after the next
      startup.
    meaning: The task that completes deletions every few seconds could not query the database.
    causes:
      - cause: The database is closed for a restart or shutdown, in which case the messages stop within seconds.
        if: {text: [database not open]}
      - cause: A failed snapshot restore left the database closed, in which case the message repeats every two seconds.
        if: {text: [database not open]}
      - cause: The disk has a problem.
        if: {not-text: [database not open]}
    remedy: >-
      If the messages continue for more than ten seconds, restart the controller, unless it logged `failed to restore
      snapshot`. A restart then loses changes, so follow `zlog rules show snapshot-swap-failed` instead.
    samples:
      match:
        - '{"error":"database not open","file":"github.com/openziti/ziti/controller/db/eventual_eventer.go:538","func":"github.com/openziti/ziti/controller/db.(*EventualEventerBbolt).resolveEventualEvents","level":"error","msg":"error during EventualEventerBbolt processing, could not query events","time":"2026-11-22T20:12:03.835Z"}'
      no-match:
        - '{"file":"github.com/openziti/ziti/controller/internal/policy/api_session_enforcer.go:91","func":"github.com/openziti/ziti/controller/internal/policy.(*ApiSessionEnforcer).Run","level":"error","msg":"encountered error querying for API sessions to remove: database not open","time":"2026-11-22T20:12:05.830Z"}'

  - id: timeline-check
    title: Controller checked its data model timeline ID
    category: storage
    severity: info
    when:
      - {msg: checking timeline id. reset required}
    meaning: >-
      Routers use the timeline ID, which all members must share, to decide whether their copy of the data model can be
      updated incrementally. With `reset required? true`, the ID changes and every router reloads the full model.
    causes:
      - The controller started normally, if the result is `false`.
      - The database was restored or migrated from a file, if the result is `true`.
    samples:
      match:
        - '{"file":"github.com/openziti/storage@v0.4.26/boltz/db.go:400","func":"github.com/openziti/storage/boltz.(*DbImpl).GetTimelineId.func1","level":"info","msg":"checking timeline id. reset required? true timelineId: nil","time":"2026-11-22T19:48:50.780Z"}'
        - '{"file":"github.com/openziti/ziti/v2/controller/storage/boltz/db.go:418","func":"github.com/openziti/ziti/v2/controller/storage/boltz.(*DbImpl).GetTimelineId.func1","level":"info","msg":"checking timeline id. reset required? false timelineId: rqgGnnRdg","time":"2026-11-22T19:48:50.780Z"}'
      no-match:
        - '{"file":"github.com/openziti/ziti/controller/controller.go:781","func":"github.com/openziti/ziti/controller.(*Controller).RaftRestoreFromBoltDb","level":"info","msg":"restoring from bolt db","path":"/etc/ziti/snap.db","time":"2026-11-22T19:48:50.781Z","timelineId":"rqgGnnRdg"}'

  - id: restoring-from-bolt-db
    title: Controller is restoring the cluster from a database file
    category: storage
    severity: info
    when:
      - msg: {is: restoring from bolt db}
    effect: operation-succeeded
    capture: {action: {text: restore}}
    meaning: >-
      The cluster's data is replaced with {field.path|the file}, discarding all later changes. Every member restarts, so
      the cluster briefly has no leader.
    causes:
      - An operator ran `ziti agent cluster restore-from-db <path>`, if no restart precedes the message.
      - A new cluster is migrating from its `db:` setting at first startup.
    remedy: >-
      If this was planned, confirm with `ziti agent cluster list` that every member returns. Otherwise, find out who ran
      it. The previous data survives in backups and in `ctrl-ha.db.previous`, so copy that file before another restore
      overwrites it.
    references: ["https://netfoundry.io/docs/openziti/reference/ha/operations"]
    samples:
      match:
        - '{"file":"github.com/openziti/ziti/controller/controller.go:781","func":"github.com/openziti/ziti/controller.(*Controller).RaftRestoreFromBoltDb","level":"info","msg":"restoring from bolt db","path":"/etc/ziti/snap.db","time":"2026-11-22T19:48:50.781Z","timelineId":"rqgGnnRdg"}'
      no-match:
        - '{"file":"github.com/openziti/ziti/controller/raft/fsm.go:202","func":"github.com/openziti/ziti/controller/raft.(*BoltDbFsm).Restore","level":"info","msg":"restoring from snapshot","time":"2026-11-22T20:12:01.899Z"}'

  - id: storage-denied
    title: 'Controller cannot write to its data directory: permission denied'
    category: storage
    severity: critical
    when:
      - {error: {contains: 'raft.db: permission denied'}}
      - {error: {contains: 'raft.db: operation not permitted'}}
      - {error: {regex: 'unable to open controller database \[.*(permission denied|operation not permitted)'}, hint: 'unable to open controller database ['}
      - {error: {regex: '^mkdir \S+: (permission denied|operation not permitted)'}, msg: '{quote:data-dir-unusable}'}
    capture:
      why: {field: text, regex: '(permission denied|operation not permitted)'}
      dir: [{field: error, regex: 'open (/[^:]+)/(?:raft|ctrl-ha)\.db: '}, {field: error, regex: '^mkdir (/\S+): '}]
      db: {field: error, regex: '^unable to open controller database \[([^\]]+)\]'}
    meaning: The service user lacks permission to write the controller's database files.
    causes:
      - Another user owns the files, often root after a manual start, as shown by `ls -l`.
      - cause: A security profile or an immutable flag (see `lsattr`) blocks access despite correct ownership.
        confirmed-by: [operation not permitted]
    remedy: >-
      Make the service user the owner of the data directory, and always start the controller through its systemd unit.
    samples:
      match:
        - '{"error":"open /var/lib/ziti/ctrl3/raft.db: permission denied","level":"error","msg":"failed to initialize raft bolt storage","time":"2026-11-22T19:32:15.525Z"}'
        - '{"error":"open /var/lib/ziti/ctrl3/raft.db: operation not permitted","level":"error","msg":"failed to initialize raft bolt storage","time":"2026-11-22T19:32:15.525Z"}'
        - '{"error":"failed to init FSM (unable to open controller database [/var/lib/ziti/ctrl3/ctrl-ha.db] (open /var/lib/ziti/ctrl3/ctrl-ha.db: permission denied))","level":"panic","msg":"error starting raft","time":"2026-11-22T19:32:15.525Z"}'
        - '{"error":"unable to open controller database [/var/lib/ziti/ctrl.db] (open /var/lib/ziti/ctrl.db: operation not permitted)","level":"error","msg":"unable to create fabric controller","time":"2026-11-22T19:32:15.525Z"}'
        - '{"error":"unable to open controller database [/persistent/bbolt.db] (open /persistent/bbolt.db: permission denied)","level":"error","msg":"error starting ziti-controller","time":"2026-11-22T19:32:15.525Z"}'
        - '{"error":"mkdir /var/lib/ziti/ctrl3: permission denied","level":"error","msg":"failed to initialize data directory","time":"2026-11-22T19:32:15.525Z"}'
        - '{"error":"mkdir /var/lib/ziti/ctrl3: operation not permitted","level":"error","msg":"failed to initialize data directory","time":"2026-11-22T19:32:15.525Z"}'
      no-match:
        - '{"error":"open /etc/ziti/ctrl1.yml: permission denied","level":"error","msg":"error starting ziti-controller","time":"2026-11-22T19:32:15.525Z"}'
        - '{"error":"mkdir /run/ziti: permission denied","level":"error","msg":"unable to start CLI agent","time":"2026-11-22T19:32:15.525Z"}'
