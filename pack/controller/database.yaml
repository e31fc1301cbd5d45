version: 1

signatures:
  - id: db-not-open
    title: Model database is closed while the process runs
    category: storage
    severity: warning
    when:
      - {error: database not open}
      - {msg: database not open}
    normal: >-
      Between a snapshot restore and the restart that follows within about five seconds, and during a shutdown, the database
      is closed on purpose.
    meaning: >-
      Some part of the controller used the model database after it was closed. If it lasts longer than ten seconds the
      planned restart did not happen: the process runs, is listed as connected, and does no work.
    causes:
      - a restart follows after a snapshot restore - `restored snapshot` just before it, and the process ends soon
      - shutdown - shutdown lines just before it
      - a failed snapshot restore (1.1) - `failed to restore snapshot` before it, and these lines go on every two seconds
    remedy: >-
      Nothing if the process ends within seconds; make sure that a service manager starts it again. If the lines go on,
      restart it. If that does not help, give the member fresh data; `zlog rules show recipe-rejoin-node` tells the
      steps.
    references: ["https://netfoundry.io/docs/openziti/reference/ha/operations"]
    samples:
      match:
        - '{"error":"database not open","file":"github.com/openziti/ziti/controller/db/eventual_eventer.go:538","func":"github.com/openziti/ziti/controller/db.(*EventualEventerBbolt).resolveEventualEvents","level":"error","msg":"error during EventualEventerBbolt processing, could not query events","time":"2026-11-22T20:12:03.835Z"}'
        - '{"file":"github.com/openziti/ziti/controller/internal/policy/api_session_enforcer.go:91","func":"github.com/openziti/ziti/controller/internal/policy.(*ApiSessionEnforcer).Run","level":"error","msg":"encountered error querying for API sessions to remove: database not open","time":"2026-11-22T20:12:05.830Z"}'
      other:
        - '{"error":"failed to init FSM (unable to open controller database [/var/lib/ziti/ctrl3/ctrl-ha.db] (invalid database))","file":"github.com/openziti/ziti/controller/controller.go:283","func":"github.com/openziti/ziti/controller.NewController","level":"panic","msg":"error starting raft","time":"2026-11-22T19:59:41.447Z"}'

  - id: db-invalid
    title: Database file is damaged or not a database
    category: storage
    severity: critical
    when:
      - {error: invalid database}
      - msg: {regex: '^panic: .*invalid database'}
        hint: invalid database
    meaning: >-
      Neither of the two header pages of the file is valid. The file was cut off, overwritten, or is something else. Other
      damage is found only later, when a damaged page is read, and then ends in a panic about pages.
    causes:
      - crash or power loss on storage that reports writes before they are done - it happened at a restart after an outage
      - incomplete copy - the file was restored or copied while the controller ran
      - wrong file - size and `file <path>` do not fit a database
    remedy: >-
      Keep the file. A member: give it fresh data; `zlog rules show recipe-rejoin-node` tells the steps. If it is the only
      node, it needs its last backup; see `zlog rules show recipe-restore-alone`.
    references: ["https://netfoundry.io/docs/openziti/reference/ha/operations"]
    samples:
      match:
        - '{"error":"failed to init FSM (unable to open controller database [/var/lib/ziti/ctrl3/ctrl-ha.db] (invalid database))","file":"github.com/openziti/ziti/controller/controller.go:283","func":"github.com/openziti/ziti/controller.NewController","level":"panic","msg":"error starting raft","time":"2026-11-22T19:59:41.447Z"}'
        - |-
          panic: unable to open controller database [/var/lib/ziti/ctrl.db] (invalid database)

          goroutine 1 [running]:
          github.com/openziti/ziti/ziti/run.(*ControllerAction).Run(0xfcd39ba80f0, 0xfcd3a3f9b78?, {0xfcd39ba85a0, 0x1, 0x0?})
      other:
        - '{"error":"database not open","file":"github.com/openziti/ziti/controller/db/eventual_eventer.go:538","func":"github.com/openziti/ziti/controller/db.(*EventualEventerBbolt).resolveEventualEvents","level":"error","msg":"error during EventualEventerBbolt processing, could not query events","time":"2026-11-22T20:12:03.835Z"}'

  - id: page-damaged
    title: Broken page in a database file
    category: storage
    severity: critical
    when:
      - {msg: "assertion failed: Page expected to be"}
      - msg: {regex: '^panic: (assertion failed: )?page \d+ already freed'}
        hint: " already freed"
      - msg: {prefix: "panic: invalid freelist page"}
      - msg: {prefix: "panic: invalid page type"}
      - msg: {prefix: "panic: freepages: failed to get all reachable pages"}
    meaning: >-
      The database code met a damaged page, and ended the process. The header of the file is intact, so the controller
      starts and ends as soon as it reads the damaged page, often again after each restart.
    causes:
      - damaged storage - I/O errors in `dmesg`, other files affected too
      - incomplete copy or restore of `ctrl-ha.db` or `raft.db` - the file was copied while in use
    remedy: >-
      Do not restart it again and again, and keep the files. A member: give it fresh data; `zlog rules show
      recipe-rejoin-node` tells the steps. If it is the only node, it needs its last backup; see `zlog rules show
      recipe-restore-alone`.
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
      other:
        - |-
          panic: unable to load identity (open /etc/ziti/server.chain.pem: no such file or directory)

          goroutine 1 [running]:
          github.com/openziti/ziti/ziti/run.(*ControllerAction).Run(0xfcd39ba80f0, 0xfcd3a3f9b78?, {0xfcd39ba85a0, 0x1, 0x0?})

  - id: db-version-unsupported
    title: This program is too old for the database
    category: storage
    severity: critical
    program: controller
    attempt: open or upgrade the database
    when:
      - {error: Unsupported edge datastore version}
      - {msg: Unsupported edge datastore version}
    meaning: >-
      An older program was started on a database that a newer one has upgraded. It refuses it and ends, but each attempt
      first leaves a full copy of the database next to it (`snapshotting database to file`): under `Restart=always` the
      copies fill the disk within minutes or hours. Schema numbers: 36 = 1.0 to 1.1.9, 37 = 1.1.10 to 1.5, 38 to 40 =
      1.6.0 to 1.6.7, 41 = 1.6.8 and later 1.6, 43 = 1.7.0 and 1.7.1, 44 = 1.7.2 and 2.0, 47 and 48 = the pre-releases of
      2.1. A number below 13 means the opposite: the database is too old for this program.
    causes:
      - cause: a downgrade, or an old package or image was installed again
        check: the number in the text against the release in the start line
      - cause: two releases use the same volume in turn
        check: '`starting ziti-controller` with changing `version`'
    steps:
      - do: 'Stop the service: each further start leaves another full copy of the database.'
        command: sudo systemctl stop ziti-controller
        machine: on the controller's host
        danger: Delete none of the copies yet. You need one of them to go back.
        takes: stop
      - do: Install the newer program again, and start it. Nothing is lost that way, and nothing else is needed.
        command: sudo systemctl start ziti-controller
        machine: on the controller's host
      - do: 'Only to go back to the older release permanently: copy the directory of the database.'
        command: sudo cp -a {.dir|the directory} {.safe-dir|a directory on another disk}/
        machine: on every controller, while it is stopped
      - do: >-
          On a standalone controller restore the backup that the upgrade made. Its time is that of the first start of the
          newer release, whose log has `Migrated edge datastore from`.
        command: sudo cp -a {.database|the database file}-{.yyyymmdd}-{.hhmmss} {.database|the database file}
        machine: on the controller's host
        danger: >-
          All changes since the upgrade are lost, and access that was removed since then comes back. The present file is
          overwritten: the copy of the step before must be there.
      - do: >-
          In a cluster stop all members. Build the cluster again with the older release from the backup made before the
          upgrade, as if no member were left:
        danger: >-
          All changes since the upgrade are lost. Never replace `ctrl-ha.db` alone: the members would differ without a
          message.
      - {recipe: recipe-restore-cluster}
      - do: When the controller runs, delete the copies made since the older program was started.
        danger: 'Keep all older ones: you need them to go back.'
    beside: >-
      `ziti ops db get-db-version FILE` (from 2.0 on) shows the number of a file. Use a copy of the file, because the
      command opens it for writing.
    references: ["https://netfoundry.io/docs/openziti/reference/ha/upgrading"]
    samples:
      match:
        - '{"error":"failed to init FSM (Unsupported edge datastore version: 45)","file":"github.com/openziti/ziti/controller/controller.go:283","func":"github.com/openziti/ziti/controller.NewController","level":"panic","msg":"error starting raft","time":"2026-11-22T19:59:41.447Z"}'
        - |-
          panic: Unsupported edge datastore version: 45

          goroutine 1 [running]:
          github.com/openziti/ziti/ziti/run.(*ControllerAction).Run(0xfcd39ba80f0, 0xfcd3a3f9b78?, {0xfcd39ba85a0, 0x1, 0x0?})
      other:
        - '{"file":"github.com/openziti/storage@v0.3.2/boltz/migration.go:95","func":"github.com/openziti/ziti/controller/db.RunMigrations.(*migrationManager).Migrate.func1","level":"info","msg":"Migrated edge datastore from 0 to 37","time":"2026-11-22T19:44:53.813Z"}'

  - id: db-migrated
    title: Database schema was created or upgraded
    category: storage
    severity: info
    when:
      - msg: {regex: '^Migrated \S+ datastore from \d+ to \d+'}
        hint: " datastore from "
    capture:
      from: [{field: msg, regex: 'datastore from (\d+) to'}]
    meaning: >-
      The database was brought to the schema of this program. From 0 means that it was empty; from a higher number, that an
      older database was upgraded, after which an older program can no longer use it.
    causes:
      - upgrade - from a number above 0, at the first start of a new version
      - new node - from 0
      - lost or misplaced data directory - from 0 on a node that had data before
    remedy: If it says from 0 on an old node, stop it and look for the right data directory before the node joins anything.
    references: ["https://netfoundry.io/docs/openziti/reference/ha/upgrading"]
    samples:
      match:
        - '{"file":"github.com/openziti/storage@v0.3.2/boltz/migration.go:95","func":"github.com/openziti/ziti/controller/db.RunMigrations.(*migrationManager).Migrate.func1","level":"info","msg":"Migrated edge datastore from 0 to 37","time":"2026-11-22T19:44:53.813Z"}'
        - '{"file":"github.com/openziti/ziti/v2/controller/storage/boltz/migration.go:95","func":"github.com/openziti/ziti/v2/controller/db.RunMigrations.(*migrationManager).Migrate.func1","level":"info","msg":"Migrated edge datastore from 41 to 45","time":"2026-11-22T19:44:53.813Z"}'
      other:
        - '{"file":"github.com/openziti/storage@v0.3.2/boltz/migration.go:100","func":"github.com/openziti/ziti/controller/db.RunMigrations.(*migrationManager).Migrate.func1","level":"info","msg":"edge datastore is up to date at version 37","time":"2026-11-22T19:44:53.813Z"}'

  - id: db-up-to-date
    title: Database is open and has the schema of this program
    category: storage
    severity: info
    when:
      - {msg: " datastore is up to date at version "}
    effect: model-opened
    meaning: >-
      The model database could be opened, and its schema is the one that this program needs. A controller that stands
      alone has no raft store, so this is its first sign that no other process has its database open.
    causes:
      - every start - expected
    samples:
      match:
        - '{"file":"github.com/openziti/storage@v0.3.2/boltz/migration.go:100","func":"github.com/openziti/ziti/controller/db.RunMigrations.(*migrationManager).Migrate.func1","level":"info","msg":"edge datastore is up to date at version 37","time":"2026-11-22T19:44:53.813Z"}'
      other:
        - '{"file":"github.com/openziti/storage@v0.3.2/boltz/migration.go:95","func":"github.com/openziti/ziti/controller/db.RunMigrations.(*migrationManager).Migrate.func1","level":"info","msg":"Migrated edge datastore from 0 to 37","time":"2026-11-22T19:44:53.813Z"}'

  - id: db-snapshot-failed
    title: Requested database snapshot failed
    category: storage
    severity: error
    when:
      - {msg: failed to snapshot db}
    meaning: >-
      Somebody asked for a database snapshot, and the controller could not write it. There is no backup from this attempt.
      The path is that of the controller process, not of your shell.
    causes:
      - the controller may not write there - `permission denied`, `no such file or directory` or a private temporary directory
      - disk full - `no space left on device`
    remedy: >-
      Repeat it without a path, and it writes next to the database: `ziti agent controller snapshot-db`. One copy a minute
      is the limit.
    references: ["https://netfoundry.io/docs/openziti/reference/ha/operations"]
    samples:
      match:
        - '{"error":"open /var/backups/ziti/backup.db: permission denied","file":"github.com/openziti/ziti/controller/agent.go:78","func":"github.com/openziti/ziti/controller.(*Controller).agentOpSnapshotDb","level":"error","msg":"failed to snapshot db","time":"2026-11-22T20:12:03.835Z"}'
      other:
        - '{"error":"failed to create snapshot: write /etc/ziti/small/ctrl3/snapshots/2-108-1795376563912.tmp/meta.json: no space left on device","file":"github.com/hashicorp/raft@v1.7.3/snapshot.go","func":"github.com/hashicorp/raft.(*Raft).runSnapshots","level":"error","msg":"failed to take snapshot","time":"2026-11-22T19:42:43.913Z"}'

  - id: integrity-error
    title: The database check found a contradiction
    category: storage
    severity: warning
    program: controller
    attempt: check or watch the network
    when:
      - {msg: data integrity error reported. fixed}
    normal: With `true`.
    meaning: The check that somebody started found an inconsistency; the text ends in `true` if it was repaired.
    causes:
      - cause: left over from a defect of an earlier release
        check: 'the whole list: `ziti fabric db check-integrity-status`'
    steps:
      - do: Read the whole list. Lines that end in `true` are already repaired.
        command: ziti fabric db check-integrity-status
      - do: Leave it as it is unless you see a problem.
      - do: If you do, let the controller repair what it can, when few people work.
        command: ziti fabric db start-check-integrity -f
        machine: where you are logged in
        danger: >-
          It removes references to things that no longer exist, and blocks all changes while it runs. It first copies the
          database next to itself. In a cluster it changes only the controller that you are logged in to: run it on each,
          one after the other, and check again.
    samples:
      match:
        - '{"error":"service policy abc is missing role attribute link","file":"github.com/openziti/ziti/controller/api_impl/database_router.go:195","func":"github.com/openziti/ziti/controller/api_impl.(*DatabaseRouter).runDataIntegrityCheck.func1","level":"warning","msg":"data integrity error reported. fixed? false","time":"2026-11-22T20:12:03.835Z"}'
      other:
        - '{"file":"github.com/openziti/ziti/controller/api_impl/database_router.go:180","func":"github.com/openziti/ziti/controller/api_impl.(*DatabaseRouter).runDataIntegrityCheck","level":"info","msg":"data integrity check started","time":"2026-11-22T20:12:03.835Z"}'

  - id: eventual-events-failed
    title: Background cleanup could not read its queue
    category: storage
    severity: warning
    when:
      - {msg: "EventualEventerBbolt processing, could not query events"}
    normal: >-
      With the error `database not open` it only shows that the database is closed: a restart follows, or the program is
      stopping. The queue is processed after the restart.
    meaning: >-
      The task that finishes deletions in the background runs every few seconds and could not read the model database.
    causes:
      - database closed for a restart or shutdown - ends within seconds
      - database closed permanently after a failed snapshot restore - repeats every two seconds; restart the process
      - disk problem - another error text
    remedy: >-
      If it goes on for more than ten seconds, restart the controller.
    samples:
      match:
        - '{"error":"database not open","file":"github.com/openziti/ziti/controller/db/eventual_eventer.go:538","func":"github.com/openziti/ziti/controller/db.(*EventualEventerBbolt).resolveEventualEvents","level":"error","msg":"error during EventualEventerBbolt processing, could not query events","time":"2026-11-22T20:12:03.835Z"}'
      other:
        - '{"file":"github.com/openziti/ziti/controller/internal/policy/api_session_enforcer.go:91","func":"github.com/openziti/ziti/controller/internal/policy.(*ApiSessionEnforcer).Run","level":"error","msg":"encountered error querying for API sessions to remove: database not open","time":"2026-11-22T20:12:05.830Z"}'

  - id: timeline-check
    title: Identity of the data model was checked
    category: storage
    severity: info
    when:
      - {msg: checking timeline id. reset required}
    meaning: >-
      Routers keep a copy of the data model, and the timeline id tells them whether they may still update it. With `reset
      required? true` the id changes and all routers load the whole model again. All members of a cluster must have the
      same id.
    causes:
      - start of a controller - `false`
      - restore or migration from a file - `true`
    samples:
      match:
        - '{"file":"github.com/openziti/storage@v0.4.26/boltz/db.go:400","func":"github.com/openziti/storage/boltz.(*DbImpl).GetTimelineId.func1","level":"info","msg":"checking timeline id. reset required? true timelineId: nil","time":"2026-11-22T19:48:50.780Z"}'
        - '{"file":"github.com/openziti/ziti/v2/controller/storage/boltz/db.go:418","func":"github.com/openziti/ziti/v2/controller/storage/boltz.(*DbImpl).GetTimelineId.func1","level":"info","msg":"checking timeline id. reset required? false timelineId: rqgGnnRdg","time":"2026-11-22T19:48:50.780Z"}'
      other:
        - '{"file":"github.com/openziti/ziti/controller/controller.go:781","func":"github.com/openziti/ziti/controller.(*Controller).RaftRestoreFromBoltDb","level":"info","msg":"restoring from bolt db","path":"/etc/ziti/snap.db","time":"2026-11-22T19:48:50.781Z","timelineId":"rqgGnnRdg"}'

  - id: restoring-from-bolt-db
    title: Model of the whole cluster is being replaced from a file
    category: storage
    severity: warning
    when:
      - msg: {is: restoring from bolt db}
    meaning: >-
      Somebody restores or migrates a database file (`path`) into the cluster. All changes since that file was made are
      lost. Every member gets the new data and restarts, so for a short time many processes end and there is no leader.
    causes:
      - "`ziti agent cluster restore-from-db <path>` - no restart just before it"
      - "`db:` setting of a new cluster - at the first start"
    remedy: >-
      If it was planned, make sure that every member comes back (`ziti agent cluster list`). If not, find out who ran the
      command; the old state is only in database snapshots.
    references: ["https://netfoundry.io/docs/openziti/reference/ha/operations"]
    samples:
      match:
        - '{"file":"github.com/openziti/ziti/controller/controller.go:781","func":"github.com/openziti/ziti/controller.(*Controller).RaftRestoreFromBoltDb","level":"info","msg":"restoring from bolt db","path":"/etc/ziti/snap.db","time":"2026-11-22T19:48:50.781Z","timelineId":"rqgGnnRdg"}'
      other:
        - '{"file":"github.com/openziti/ziti/controller/raft/fsm.go:202","func":"github.com/openziti/ziti/controller/raft.(*BoltDbFsm).Restore","level":"info","msg":"restoring from snapshot","time":"2026-11-22T20:12:01.899Z"}'

  - id: storage-denied
    title: "The data directory may not be written"
    category: storage
    severity: critical
    when:
      - {error: {contains: 'raft.db: permission denied'}}
      - {error: {contains: 'raft.db: operation not permitted'}}
      - {error: {regex: 'unable to open controller database \[.*(permission denied|operation not permitted)'}, hint: 'unable to open controller database ['}
      - {error: {regex: '^mkdir \S+: (permission denied|operation not permitted)'}, msg: failed to initialize data directory}
    meaning: "The service's user has no right to write where the controller keeps its data."
    causes:
      - 'the files belong to another user, often root after a start by hand - `ls -l <dataDir>`'
      - 'a security profile or an immutable flag - `operation not permitted` although the owner is right; `lsattr`'
    remedy: 'Give the data directory to the service''s user, and start the service only through its unit.'
    samples:
      match:
        - '{"error":"open /var/lib/ziti/ctrl3/raft.db: permission denied","level":"error","msg":"failed to initialize raft bolt storage","time":"2026-11-22T19:32:15.525Z"}'
        - '{"error":"open /var/lib/ziti/ctrl3/raft.db: operation not permitted","level":"error","msg":"failed to initialize raft bolt storage","time":"2026-11-22T19:32:15.525Z"}'
        - '{"error":"failed to init FSM (unable to open controller database [/var/lib/ziti/ctrl3/ctrl-ha.db] (open /var/lib/ziti/ctrl3/ctrl-ha.db: permission denied))","level":"panic","msg":"error starting raft","time":"2026-11-22T19:32:15.525Z"}'
        - '{"error":"unable to open controller database [/var/lib/ziti/ctrl.db] (open /var/lib/ziti/ctrl.db: operation not permitted)","level":"error","msg":"unable to create fabric controller","time":"2026-11-22T19:32:15.525Z"}'
        - '{"error":"unable to open controller database [/persistent/bbolt.db] (open /persistent/bbolt.db: permission denied)","level":"error","msg":"error starting ziti-controller","time":"2026-11-22T19:32:15.525Z"}'
        - '{"error":"mkdir /var/lib/ziti/ctrl3: permission denied","level":"error","msg":"failed to initialize data directory","time":"2026-11-22T19:32:15.525Z"}'
        - '{"error":"mkdir /var/lib/ziti/ctrl3: operation not permitted","level":"error","msg":"failed to initialize data directory","time":"2026-11-22T19:32:15.525Z"}'
      other:
        - '{"error":"open /etc/ziti/ctrl1.yml: permission denied","level":"error","msg":"error starting ziti-controller","time":"2026-11-22T19:32:15.525Z"}'
        - '{"error":"mkdir /run/ziti: permission denied","level":"error","msg":"unable to start CLI agent","time":"2026-11-22T19:32:15.525Z"}'
