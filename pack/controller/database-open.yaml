# Failures to open the controller's database.
version: 1

signatures:
  - id: db-open-failed
    title: Controller cannot open its database
    category: storage
    severity: critical
    claim: cannot-serve
    when:
      - {error: "unable to open controller database ["}
      - {msg: "unable to open controller database ["}
    unless: # the leader logs a follower's error
      - {msg: failed to install snapshot}
      - {msg: failed to send snapshot to}
      - {text: ".stage]"} # a staged snapshot
    capture:
      path: [{field: error, regex: 'database \[([^\]]+)\]'}, {field: msg, regex: 'database \[([^\]]+)\]'}]
    meaning: The controller exits, unless the file is a backup to restore.
    resolved-meaning: The controller exited, unless the file was a backup to restore.
    causes:
      - id: timeout
        cause: Another process holds the file lock, and the one-second wait timed out.
        if: {text: [timeout]}
      - cause: The file is corrupt or is not a database.
        if: {text: [invalid database]}
      - id: permission-denied
        cause: The service user cannot write the file.
        if: {text: [permission denied]}
      - id: no-space-left
        cause: The volume is full or read-only.
        if: {text: [no space left on device, read-only file system]}
      - {id: agent-error-performing, if: {text: [agent error performing]}}
      - {id: agent-error-performing-2, if: {text: [agent error performing, error bootstrapping raft]}}
      - {id: error-bootstrapping-raft, if: {text: [error bootstrapping raft]}}
    steps:
      - check: Find the process that has the database open.
        command: '@find-holder {path|the database file}'
        expect: the PID that holds the lock.
        run-on: the controller's host
        for: timeout
      - repair: Stop that process, and start the controller.
        run-on: the controller's host
        warning: >-
          if it is another controller, it may be the one that serves the network. Do not delete the database. If it is a
          backup or another tool, let it finish.
        for: timeout
      - repair: Make the service user the owner of the file and its directory, and start the controller.
        command: '@change-file'
        run-on: the controller's host
        for: [permission-denied, not agent-error-performing]
      - repair: Free up space or make the volume writable, and start the controller.
        run-on: the controller's host
        warning: do not delete files in the data directory.
        for: no-space-left
      - check: Check the path and its permissions.
        command: '@trace-path {path|the database file}'
        expect: a file that the service user can write to. If so, `invalid database` means that the file is corrupt.
        run-on: the controller's host
        for: not timeout or permission-denied or no-space-left
      - case: the file is corrupt and the cluster has other members
        repair: Reset this controller and rejoin it.
        command: zlog rules show recipe-rejoin-node
        warning: any change that exists only on this controller will be lost. Do not initialize it after the reset.
        impact: reset
        for: not timeout or permission-denied or no-space-left or agent-error-performing-2
        risky: true
      - case: the file is corrupt and this is the cluster's only member
        repair: Restore the latest backup.
        command: zlog rules show recipe-restore-alone
        warning: all changes since the backup will be lost.
        impact: reset
        for: not timeout or permission-denied or no-space-left or agent-error-performing-2
        risky: true
      - case: the file is corrupt and this is a standalone controller
        repair: Move the file aside and put the latest backup in its place.
        command: '@change-file'
        warning: all changes since the backup will be lost.
        for: not timeout or permission-denied or no-space-left or agent-error-performing-2
        risky: true
      - repair: >-
          Repeat the restore with an intact copy that the service user can write. The controller's data is unchanged.
        for: agent-error-performing
      - repair: If the `db:` file to migrate is corrupt, replace it with an intact copy.
        command: '@change-file'
        warning: to join an existing cluster, remove `db:` instead, or this controller will bootstrap a second cluster.
        for: [error-bootstrapping-raft, not timeout or permission-denied or no-space-left]
    references: ["https://netfoundry.io/docs/openziti/reference/ha/operations"]
    samples:
      match:
        - '{"error":"failed to init FSM (unable to open controller database [/var/lib/ziti/ctrl3/ctrl-ha.db] (invalid database))","file":"github.com/openziti/ziti/controller/controller.go:283","func":"github.com/openziti/ziti/controller.NewController","level":"panic","msg":"error starting raft","time":"2026-11-22T19:59:41.447Z"}'
        - |-
          panic: unable to open controller database [/var/lib/ziti/ctrl.db] (open /var/lib/ziti/ctrl.db: permission denied)

          goroutine 1 [running]:
          github.com/openziti/ziti/ziti/run.(*ControllerAction).Run(0xfcd39ba80f0, 0xfcd3a3f9b78?, {0xfcd39ba85a0, 0x1, 0x0?})
      no-match:
        - '{"level":"error","msg":"failed to restore snapshot: unable to open controller database [/srv/raft/ctrl-ha.db.stage] (invalid database)","time":"2026-11-22T19:32:15.525Z"}'
        - '{"error":"unable to open controller database [/srv/raft/ctrl-ha.db.stage] (invalid database)","level":"error","msg":"failed to restore snapshot","time":"2026-11-22T19:32:15.525Z"}'
        - '{"error":"failed to restore snapshot: unable to open controller database [/srv/raft/ctrl-ha.db] (invalid database)","level":"error","msg":"failed to install snapshot","time":"2026-11-22T19:32:15.525Z"}'
        - '{"error":"open /etc/ziti/vol/ctrl3/raft.db: read-only file system","file":"github.com/openziti/ziti/controller/raft/raft.go:565","func":"github.com/openziti/ziti/controller/raft.(*Controller).Init","level":"error","msg":"failed to initialize raft bolt storage","time":"2026-11-22T20:00:03.276Z"}'

  - id: db-folder-missing
    title: Controller's database directory does not exist
    category: storage
    severity: critical
    when:
      - error: {regex: 'unable to open controller database \[.*no such file or directory'}
        hint: "unable to open controller database ["
      - msg: {regex: 'unable to open controller database \[.*no such file or directory'}
        hint: "unable to open controller database ["
    capture:
      path: [{field: error, regex: 'database \[([^\]]+)\]'}, {field: msg, regex: 'database \[([^\]]+)\]'}]
    meaning: The controller creates a missing database file, but not the directory that contains it.
    causes:
      - The data volume was not mounted at startup.
      - The path is relative, and the service has a different working directory.
      - The `db` setting was changed or misspelled. A cluster member creates a missing `dataDir` instead.
    remedy: >-
      Locate the original database and make it available at the configured path. Do not create an empty directory, or
      the controller will start without its data.
    samples:
      match:
        - '{"error":"unable to open controller database [/persistent/ctrl.db] (open /persistent/ctrl.db: no such file or directory)","level":"error","msg":"error starting ziti-controller","time":"2026-11-22T19:32:15.525Z"}'
        - 'panic: unable to open controller database [/persistent/ctrl.db] (open /persistent/ctrl.db: no such file or directory)'
      no-match:
        - '{"error":"open /etc/ziti/ctrl1.yml: no such file or directory","level":"error","msg":"error starting ziti-controller","time":"2026-11-22T19:32:15.525Z"}'
        - 'panic: unable to open controller database [/persistent/ctrl.db] (timeout)'

  - id: db-lock-timeout
    title: Controller database is locked by another process
    category: storage
    severity: critical
    when:
      - error: {regex: 'unable to open controller database \[.*\] \(timeout\)'}
        hint: "unable to open controller database ["
      - msg: {regex: 'unable to open controller database \[.*\] \(timeout\)'}
        hint: "unable to open controller database ["
    capture:
      path: [{field: error, regex: 'database \[([^\]]+)\]'}, {field: msg, regex: 'database \[([^\]]+)\]'}]
    meaning: >-
      The controller timed out waiting for the file lock. This is rare in a cluster, where a second process instead
      hangs silently on `raft.db` after `starting ziti-controller`.
    causes:
      - A second controller is using the same data directory, in which case `fuser -v` on the file shows it.
      - The previous process is still shutting down, in which case a retry succeeds within seconds.
      - A backup or inspection tool has the file open.
    remedy: >-
      Run `sudo fuser -v` on the file in the error to find the process. Stop it, unless it is the controller that serves
      the network or a backup that is still running.
    samples:
      match:
        - '{"error":"failed to init FSM (unable to open controller database [/var/lib/ziti/ctrl3/ctrl-ha.db] (timeout))","file":"github.com/openziti/ziti/controller/controller.go:283","func":"github.com/openziti/ziti/controller.NewController","level":"panic","msg":"error starting raft","time":"2026-11-22T19:59:41.447Z"}'
        - |-
          panic: unable to open controller database [/var/lib/ziti/ctrl.db] (timeout)

          goroutine 1 [running]:
          github.com/openziti/ziti/ziti/run.(*ControllerAction).Run(0xfcd39ba80f0, 0xfcd3a3f9b78?, {0xfcd39ba85a0, 0x1, 0x0?})
      no-match:
        - '{"error":"failed to init FSM (unable to open controller database [/var/lib/ziti/ctrl3/ctrl-ha.db] (invalid database))","file":"github.com/openziti/ziti/controller/controller.go:283","func":"github.com/openziti/ziti/controller.NewController","level":"panic","msg":"error starting raft","time":"2026-11-22T19:59:41.447Z"}'
        - '{"error":"msgpack decode error [pos 0]: timeout","file":"github.com/hashicorp/raft@v1.7.1/replication.go","func":"github.com/hashicorp/raft.(*Raft).heartbeat","level":"error","msg":"failed to heartbeat to","peer":"tls:127.0.3.3:6262","time":"2026-11-22T19:50:22.448Z"}'

  - id: storage-opened
    title: Controller is opening its database
    category: storage
    severity: info
    when:
      - msg: {is: initializing fsm}
    effect: storage-opened
    meaning: >-
      A clustered controller has locked `raft.db` and is opening {field.dbPath|its database}. This normally follows
      `starting ziti-controller` within a second. If it never appears, the controller is silently waiting for another
      process to release `raft.db`.
    causes:
      - A clustered controller logs this at every startup.
    samples:
      match:
        - '{"dbPath":"/var/lib/ziti/ctrl2/ctrl-ha.db","file":"github.com/openziti/ziti/controller/raft/fsm.go:58","func":"github.com/openziti/ziti/controller/raft.(*BoltDbFsm).Init","level":"info","msg":"initializing fsm","time":"2026-11-22T19:54:37.563Z"}'
      no-match:
        - '{"error":"failed to init FSM (unable to open controller database [/var/lib/ziti/ctrl3/ctrl-ha.db] (invalid database))","file":"github.com/openziti/ziti/controller/controller.go:283","func":"github.com/openziti/ziti/controller.NewController","level":"panic","msg":"error starting raft","time":"2026-11-22T19:59:41.447Z"}'

  - id: migration-source-empty
    title: 'Cluster migration failed: source database is empty'
    category: storage
    severity: error
    claim: cannot-serve
    versions: ">=2.0.3"
    when:
      - {error: source db has no default admin identity}
      - {msg: source db has no default admin identity}
    meaning: >-
      The source has no default admin, so the controller rejected it and changed nothing. Older versions migrate such a
      file without warning.
    causes:
      - >-
        The path in `db:` or on the command line names an empty file or the database of a controller that was never
        initialized.
      - The path points to a different location inside the container or service than in your shell.
      - {id: by-command, if: {text: [agent error performing]}}
    steps:
      - case: to join an existing cluster
        repair: Remove `db:`, which would bootstrap a second cluster, and start the controller.
        command: zlog rules show recipe-start-as-member
        with: {node: '{node.name}'}
        warning: do not initialize it. To start without `db`, the 1.x package must stop renewing its certificates.
        for: not by-command
      - case: to migrate a standalone controller
        repair: Repeat the import with the absolute path of the file that `db:` named in its original configuration.
      - case: to rebuild a cluster
        repair: Restore the latest backup.
        command: zlog rules show recipe-restore-alone
        warning: all changes since the backup will be lost.
      - confirm: Confirm that the cluster has your data.
        command: ziti edge list identities
        expect: the identities of the original network.
    references: ["https://github.com/openziti/ziti/issues/4104"]
    samples:
      match:
        - '{"error":"source db has no default admin identity; it is empty or was never a fully initialized controller","file":"github.com/openziti/ziti/v2/controller/controller.go:325","func":"github.com/openziti/ziti/v2/controller.NewController","level":"panic","msg":"error bootstrapping raft","time":"2026-11-22T20:00:03.276Z"}'
        - '{"_context":"ch{agent}-\u003eu{existing}-\u003ei{wRgZ}","file":"github.com/openziti/ziti/v2/common/handler_common/common.go:34","func":"github.com/openziti/ziti/v2/common/handler_common.SendOpResult","level":"error","msg":"agent error performing init.from.db: (source db has no default admin identity; it is empty or was never a fully initialized controller)","operation":"init.from.db","time":"2026-11-22T20:03:11.901Z"}'
      no-match:
        - '{"error":"source db not found at [/var/lib/ziti/ctrl.db], either remove ''db'' config setting or fix path : stat /var/lib/ziti/ctrl.db: no such file or directory","file":"github.com/openziti/ziti/controller/controller.go:314","func":"github.com/openziti/ziti/controller.NewController","level":"panic","msg":"error bootstrapping raft","time":"2026-11-22T20:00:03.276Z"}'

  - id: migration-source-missing
    title: Source database for migration or restore not found
    category: storage
    severity: error
    when:
      - {error: "source db not found at ["}
      - {msg: "source db not found at ["}
    meaning: >-
      The controller process opens this path, so it must exist from the controller's point of view instead of your
      shell's.
    causes:
      - A relative path was resolved against the controller's working directory.
      - The controller runs in a container or has a private temporary directory, so it cannot see the file.
      - An obsolete `db:` setting points to a deleted file.
      - {id: by-command, if: {text: [agent error performing]}}
    steps:
      - case: to start a member of an existing cluster
        repair: Remove `db:`, which would bootstrap a second cluster, and start the controller.
        command: zlog rules show recipe-start-as-member
        with: {node: '{node.name}'}
        warning: do not initialize it. To start without `db`, the 1.x package must stop renewing its certificates.
        for: not by-command
      - case: to migrate or restore
        repair: Put a copy of the file where the controller can write it, and repeat the import with its absolute path.
        command: zlog rules show recipe-place-copy
        with: {node: '{node.name}'}
        warning: an import replaces the data on every member.
      - confirm: Confirm that the cluster has your data.
        command: ziti edge list identities
        expect: the identities of the original network.
    references: ["https://netfoundry.io/docs/openziti/reference/ha/operations"]
    samples:
      match:
        - '{"error":"source db not found at [/var/lib/ziti/ctrl.db], either remove ''db'' config setting or fix path : stat /var/lib/ziti/ctrl.db: no such file or directory","file":"github.com/openziti/ziti/controller/controller.go:314","func":"github.com/openziti/ziti/controller.NewController","level":"panic","msg":"error bootstrapping raft","time":"2026-11-22T20:00:03.276Z"}'
        - '{"_context":"ch{agent}-\u003eu{existing}-\u003ei{wRgZ}","file":"github.com/openziti/ziti/common/handler_common/common.go:34","func":"github.com/openziti/ziti/common/handler_common.SendOpResult","level":"error","msg":"agent error performing cluster.restore-from-db: (source db not found at [snap.db]: stat snap.db: no such file or directory)","operation":"cluster.restore-from-db","time":"2026-11-22T20:03:11.901Z"}'
      no-match:
        - '{"error":"source db has no default admin identity; it is empty or was never a fully initialized controller","file":"github.com/openziti/ziti/v2/controller/controller.go:325","func":"github.com/openziti/ziti/v2/controller.NewController","level":"panic","msg":"error bootstrapping raft","time":"2026-11-22T20:00:03.276Z"}'

diagnoses:
  - id: database-folder-missing
    title: Controller's database directory is missing
    layer: process
    headline: '{node} cannot start: its database directory does not exist'
    resolved-headline: '{node} failed to start without its database directory'
    kind: fault
    severity: critical
    summary: >-
      {node} expects its database at {gone.path}. A controller creates a missing database file, but not its directory.
    resolved-summary: '{node} did not start because the directory for {gone.path} did not exist.'
    remedy:
      - check: Find the missing part of the path and locate any database files on the host.
        command: '@trace-path {gone.path}; @find-databases'
        expect: the first missing directory, and then any database that is elsewhere.
        run-on: '{node}'
      - repair: >-
          Mount the data volume, or set `db:` in the configuration to the file's real path. Then start the controller.
        command: '@start-reconfigured ziti-controller'
        run-on: '{node}'
        warning: >-
          do not create the directory. The controller would start with an empty database and no identities or
          services.
      - confirm: Confirm that the controller stays up.
        command: '@status ziti-controller'
        expect: it is still running a minute after its start.
        run-on: '{node}'
    confirm:
      - {command: '@in-data ls -ld {gone.path}', expect: "no such file or directory"}
    alternatives:
      - cause: The data volume is not mounted.
        check: run `findmnt`.
      - cause: The configured path has changed.
        check: compare it with the previous config.
    references: ["https://netfoundry.io/docs/openziti/reference/ha/operations"]
    suppresses: [controller-panic, restart-loop]
    evidence: [db-folder-missing, db-open-failed, start-failed-config, raft-start-failed, panic-logged, go-panic, panic-at-start, controller-did-not-start, peer-conn-refused]
    claim: cannot-start
    when:
      - {confidence: certain, steps: [{see: db-folder-missing, at: node, as: gone}]}

  - id: database-corrupt
    title: Controller database is corrupt
    layer: process
    headline: "{node} has a corrupt database"
    resolved-headline: "{node} had a corrupt database"
    kind: fault
    severity: critical
    summary: '{node} found corrupt pages in its database file. The damage is on disk, so a restart does not repair it.'
    resolved-summary: '{node} found corrupt pages in its database file.'
    causes:
      - {id: clustered, if: {text: [ctrl-ha.db, raft.db, error starting raft]}}
      - {id: standalone, if: {text: [unable to open controller database], not-text: [ctrl-ha.db, raft.db]}}
    remedy:
      - investigate: Check the disk for errors before reusing it.
        command: '@show-disk-errors'
        expect: no output. Otherwise, replace the disk first.
        run-on: '{node}'
        warning: do not modify or delete the corrupt files. The most recent data may be stored with them.
      - case: this is a standalone controller, and the backup is in its volume
        repair: Replace its `db:` file with that backup.
        recipe: recipe-restore-standalone
        with: {node: '{node}', db: '{bad.db}', in-volume: 'yes'}
        if: {unknown: node.other-voters, except-for: [package, macos, windows]}
        for: not clustered
        risky: true
      - case: this is a standalone controller
        repair: Replace its `db:` file with the backup.
        recipe: recipe-restore-standalone
        with: {node: '{node}', db: '{bad.db}'}
        if: {unknown: node.other-voters}
        for: not clustered
        risky: true
      - case: this is the cluster's only member
        repair: Restore the latest backup.
        command: zlog rules show recipe-restore-alone
        warning: all changes since the backup will be lost.
        if: {unknown: node.other-voters}
        impact: reset
        member: '{node}'
        for: not standalone
        risky: true
      - case: otherwise
        repair: Reset {node} and rejoin it.
        recipe: recipe-rejoin-node
        with: {node: '{node}', id: '{node.id}', address: '{node.address}'}
        warning: anything that exists only on {node} will be lost.
        for: not standalone
        risky: true
    confirm:
      - command: bbolt check "${DATADIR:?the cluster.dataDir path}/ctrl-ha.db"
        expect: errors for this file or for raft.db, with the controller stopped
    alternatives:
      - cause: The disk failed or filled up.
        check: the kernel log has I/O errors, or the volume is full.
      - cause: The file was copied while the controller was running.
        check: it came from a file backup instead of a snapshot.
    references: ["https://netfoundry.io/docs/openziti/reference/ha/operations"]
    explains: [divergent-state]
    suppresses: [controller-panic, restart-loop, data-dir-lost]
    evidence: [db-invalid, raft-start-failed, db-open-failed, raft-crc-failed, go-panic, panic-database, panic-logged, cluster-log-not-opened, peer-conn-refused]
    claim: corrupt-data
    when:
      - {confidence: certain, steps: [{see: [db-invalid, page-damaged, panic-database], at: node, as: bad}]}

  - id: database-locked
    title: Controller's data directory is locked by another process
    layer: process
    headline: "The database of {node} is locked by another process"
    resolved-headline: "The database of {node} was locked by another process"
    kind: fault
    severity: error
    summary: '{node} could not open its storage at startup because another process holds the lock.'
    cause: It cannot start until that process releases the lock.
    resolved-summary: '{node} could not open its storage while another process held the lock. It has since opened it.'
    remedy:
      - check: List the processes that have the database open, before you stop one.
        command: '@find-holder {lock.path,.database|the raft.db or db file}'
        expect: the PID that holds the lock. Otherwise, the lock is free again, so stop nothing.
        guards: stop
        run-on: '{node}'
        if: {known: lock.path}
      - check: List the controller processes, with their start times and services, before you stop one.
        command: ps -C ziti -o pid,lstart,unit,args
        expect: two controllers with the same data directory. The older one holds the lock. Otherwise, stop nothing.
        guards: stop
        run-on: '{node}'
        if: {unknown: lock.path}
      - repair: >-
          Stop the lock's holder if it is a leftover, or let it finish if it is a backup. If it is the working
          controller, leave it running, and disable whatever starts the second one.
        command: sudo kill "${PID:?its PID}"
        run-on: '{node}'
        warning: do not stop the controller that is serving the network, and do not use `kill -9`.
        impact: stop
        member: '{.another}'
        if: {known: lock.path}
      - repair: >-
          Stop the extra process: the newer one, unless the older is a leftover. If a service starts it, disable that
          service or give it its own data directory.
        command: sudo kill "${PID:?its PID}"
        run-on: '{node}'
        warning: do not stop the controller that is serving the network, and do not use `kill -9`.
        impact: stop
        member: '{.another}'
        if: {unknown: lock.path}
      - repair: Start the controller's service, unless it is running.
        command: '@start ziti-controller'
        run-on: '{node}'
        for: any
      - confirm: After a minute, confirm that only one controller is running.
        command: ps -C ziti -o pid,lstart,unit,args
        expect: one row with `controller run`, which started at least a minute ago.
        run-on: '{node}'
    confirm:
      - command: '@find-holder "${DATADIR:?the cluster.dataDir path}/raft.db"'
        expect: two processes
    alternatives:
      - cause: The disk is slow.
        check: '`initializing fsm` would eventually be logged.'
    references: ["https://netfoundry.io/docs/openziti/reference/ha/bootstrapping/configuration"]
    suppresses: [config-file-missing, controller-panic, restart-loop, duplicate-controller-id, killed-without-trace]
    evidence: [db-lock-timeout, db-open-failed, peer-conn-refused]
    resolved-by:
      - {see: [storage-opened, db-up-to-date], at: node}
    when:
      - {confidence: certain, steps: [{see: db-lock-timeout, at: node, as: lock}]}
      - confidence: likely
        headline: "{node} is stuck at startup, probably because another process has locked its database"
        summary: '{node} logged nothing after it began to start. That is how it waits for a lock on its storage.'
        steps: [{see: fact:start-stuck, at: node}]

  - id: database-too-new
    title: Controller database was upgraded by a newer version
    layer: process
    headline: '{node} cannot open a database written by a newer version'
    resolved-headline: '{node} could not open a database written by a newer version'
    kind: fault
    severity: error
    summary: '{node} is running an older version that cannot read the migrated schema.'
    cause: This happens when a controller is downgraded.
    resolved-summary: '{node} ran an older version that could not read the migrated schema.'
    remedy:
      - recipe: recipe-repair-downgrade
        with: {node: '{node}', nodes: '{failing-nodes}', disk-full: '{full.count}'}
    confirm:
      - command: ziti --version
        expect: a version older than the one that wrote the database
    alternatives:
      - cause: The database is corrupt.
        check: the error would not mention a version.
    references: ["https://netfoundry.io/docs/openziti/reference/ha/upgrading"]
    explains: [disk-full]
    # After an empty start, the rollback's plan puts the original database back.
    suppresses: [controller-panic, restart-loop, data-dir-lost, standalone-database-lost]
    evidence: [db-version-unsupported, upgrade-backup-failed, panic-at-start, peer-conn-refused]
    claim: cannot-serve
    when:
      - confidence: certain
        steps:
          - {see: db-version-unsupported, at: node}
          - {maybe: upgrade-backup-failed, at: node, as: full}
