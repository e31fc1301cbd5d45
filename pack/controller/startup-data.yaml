# Controller startup failures caused by stored data.
version: 1

signatures:
  - id: cluster-log-not-opened
    aliases: [data-dir-failed, raft-snapshot-store-failed, raft-store-open-failed]
    title: Controller cannot open its Raft storage
    category: controllers
    severity: critical
    claim: cannot-serve
    program: controller
    operation: open or upgrade the database
    texts:
      - failed to initialize raft bolt storage # controller/raft/raft.go
      - 'failed to initialize raft snapshot store in: ''%s''' # controller/raft/raft.go
      - {text: failed to initialize data directory, file: controller/raft/raft.go, level: error, quote: data-dir-unusable}
    capture:
      dir: dir
      snapshotDir: snapshotDir
      error: error
      directory: [{field: snapshotDir, regex: '^(/.+)'}, {field: error, regex: ' (/\S+)/raft\.db: '}]
    meaning: The controller exits because it cannot open `raft.db` or `snapshots` in `cluster.dataDir`.
    causes:
      - cause: The service user lacks permission to open the files.
        check: run `ls -l DATADIR`.
        if: {text: [permission denied]}
      - cause: The disk is full or mounted read-only.
        check: run `df -h DATADIR` and `findmnt -T DATADIR`.
        confirmed-by: [no space left on device, read-only file system]
      - cause: The `raft.db` file is corrupt.
        check: rule out ownership and disk space first.
        if: {text: [invalid database, checksum error, version mismatch]}
      - {id: no-directory, if: {text: [failed to initialize data directory]}}
      - {id: file-system, if: {text: [data directory, raft snapshot store, permission denied, no space left on device, read-only file system]}}
    steps:
      - check: Find the part of the path that is missing or unusable.
        command: '@trace-path {dir|the cluster.dataDir path}'
        expect: each directory's owner and mode, down to the first that is missing.
        run-on: the controller's host
        for: no-directory
      - repair: >-
          Correct `cluster.dataDir`, mount its volume or create the directory for the service user. Then start
          the controller.
        command: '@start-reconfigured ziti-controller'
        run-on: the controller's host
        warning: if this controller has run before, find its data first. It would start empty in a new directory.
        for: no-directory
      - check: Check file ownership and disk space.
        command: '@in-data ls -l {.datadir,directory|the cluster.dataDir path}; @df -h {.datadir,directory|the cluster.dataDir path}'
        expect: the service user as the owner of every file, and free space.
        run-on: the controller's host
        for: not no-directory
      - case: the owner is wrong or the disk is full
        repair: Make the service user the owner of the Raft files or free disk space, then restart the controller.
        command: '@give-raft-files-only {directory|the cluster.dataDir path}; @restart ziti-controller'
        expect: no error. If a file is yet to be created, move the data to a directory of its own, and set `cluster.dataDir`.
        run-on: the controller's host
        warning: do not change the owner of the directory itself, which other software may use, or delete its contents.
        if: {known: directory.well-known}
        impact: stop
        unguarded: the controller has failed to start
        for: not no-directory
      - case: the owner is wrong or the disk is full
        repair: Restore the service user's ownership or free disk space, then restart the controller.
        command: '@give-raft-files {.datadir,directory|the cluster.dataDir path}; @restart ziti-controller'
        expect: no error, except for a file that does not exist yet.
        run-on: the controller's host
        warning: >-
          if another user owns the directory itself, give it to the service user first, or the controller stays locked
          out. Do not delete its contents to free space; that loses data.
        if: {unknown: directory.well-known}
        impact: stop
        unguarded: the controller has failed to start
        for: not no-directory
      - case: '`raft.db` is corrupt'
        repair: Stop the controller and back up the data directory unchanged.
        command: '@stop ziti-controller && @back-up-data {.datadir,directory|the cluster.dataDir path} {.safe-dir|a directory on another disk}'
        run-on: the controller's host
        warning: >-
          if the other members have no leader, this controller may hold the newest data. Do not reset it then; restore
          their quorum first.
        impact: stop
        unguarded: the controller has failed to start
        for: not file-system
      - case: '`raft.db` is corrupt'
        check: Check that the other members have a leader.
        command: '@cluster list'
        expect: one leader. Do not continue without one.
        run-on: another member
        for: not file-system
      - case: '`raft.db` is corrupt'
        repair: Reset this controller and rejoin it.
        recipe: recipe-rejoin-node
        risky: true
        for: not file-system
        warning: any change that exists only on this controller will be lost. Do not initialize it after the reset.
    see-also: If another controller process holds the files open, startup hangs without a message.

  - id: upgrade-backup-failed
    title: Controller could not back up its database before a migration
    category: controllers
    severity: critical
    program: controller
    operation: open or upgrade the database
    texts:
      - 'failed to create bolt db snapshot: %s' # controller/storage/boltz/migration.go
    capture:
      directory: {field: text, regex: ' (/\S+)/[^/\s]+-\d{8}-\d{6}: '}
    meaning: >-
      The controller must copy the database to `<database>-YYYYMMDD-HHMMSS` before a schema migration. The copy
      failed, so it exited with the database unchanged. On a full disk, each restart leaves another partial copy.
    causes:
      - cause: The disk has no room for a second copy of the database.
        check: compare the free space in `df -h` with the size of the database.
      - cause: The service user cannot write to the database directory.
        check: run `ls -ld` on that directory.
    steps:
      - {recipe: recipe-stop-migrating, with: {node: the controller's host}}
      - {repair: Make the database's directory writable., recipe: inner-error}
      - recipe: recipe-make-room-for-migration
        with: {node: the controller's host, stopped: 'yes'}
        for: any
    see-also: The `snapshotting database to file` message shows the backup's path.

  - id: snapshot-swap-failed
    title: Controller could not replace its database with a snapshot
    category: controllers
    severity: critical
    program: controller
    operation: load a snapshot
    texts:
      - failed to copy existing db to backup path (%s) # controller/raft/fsm.go, from 1.2.0
      - failed to copy snapshot db to primary db location (%s) # controller/raft/fsm.go, from 1.2.0
      - unable to create gz reader for reading raft snapshot during restore # controller/raft/fsm.go
      - failed to move ziti db back to original location # 1.1.15, until 1.1.20
    meaning: >-
      The old database survives as `ctrl-ha.db` or `ctrl-ha.db.backup`. Raft has already recorded the leader's
      snapshot as installed, so restarting now would silently and permanently lose the intervening changes on this
      member. After `failed to copy`, reads fail until the swap succeeds.
    causes:
      - cause: The disk cannot hold the old database, the new one and the compressed snapshot together.
        check: run `df -h DATADIR`.
        if: {not-text: [gz reader]}
      - cause: File ownership is wrong, or the volume is read-only.
        check: run `ls -l DATADIR` and `findmnt -T DATADIR`.
        if: {not-text: [gz reader]}
      - id: corrupt
        cause: The snapshot is corrupt or unreadable.
        if: {text: [gz reader, unexpected EOF]}
    steps:
      - repair: >-
          If the disk is full or another user owns the files, correct that while the controller keeps running. The
          leader resends the snapshot automatically.
        command: '@df -h {.datadir,node.datadir|the cluster.dataDir path}; @in-data ls -l {.datadir,node.datadir|the cluster.dataDir path}'
        expect: room for two more copies of `ctrl-ha.db`, and the service user as the owner of every file.
        run-on: the controller's host
        warning: >-
          do not restart the controller. It would use the old database and permanently miss the intervening changes.
        for: not corrupt
      - check: Check this controller's host and the leader's for disk errors that made the snapshot unreadable.
        command: sudo journalctl -k -p err
        expect: no output if the disks are healthy.
        warning: >-
          do not restart the controller. It would use the old database and permanently miss the intervening changes.
        for: corrupt
      - check: >-
          Wait a few minutes for `restored snapshot to initialized system`, which confirms success in 1.2 and later.
        command: "@log-follow ziti-controller | @search 'restored snapshot'"
        run-on: the controller's host
      - repair: >-
          If that message does not appear or the controller restarted before it, reset and rejoin the controller:
        warning: do not restore `ctrl-ha.db.backup`; it is missing the later changes.
        risky: true
      - recipe: recipe-rejoin-node
        risky: true
      - confirm: Confirm that this member lists the same identities and services as the leader.

  - id: restore-swap-failed
    title: Controller could not replace its database with a restored backup
    category: controllers
    severity: critical
    claim: cannot-serve
    program: controller
    operation: load a snapshot
    texts:
      - unable to rename current db file [%s] to [%s] (%s) # controller/storage/boltz/db.go
      - unable to rename new db snapshot file [%s] to [%s] (%s) # controller/storage/boltz/db.go
      - unable to write snapshot data to file [%s] (%s) # controller/storage/boltz/db.go
    capture:
      directory: {field: text, regex: 'file \[(/[^\]]+)/ctrl-ha\.db'}
    meaning: >-
      A write or rename failed during a restore, and the controller panicked. The old database survives as
      `ctrl-ha.db` or `ctrl-ha.db.previous`, and the controller retries the restore at startup.
    causes:
      - cause: The disk cannot hold both the old database and the new one.
        check: run `df -h DATADIR`.
      - cause: File ownership is wrong, or the volume is read-only.
        check: run `ls -l DATADIR` and `findmnt -T DATADIR`.
    steps:
      - repair: Stop the service and back up the data directory.
        command: '@stop ziti-controller && @back-up-data {.datadir,directory|the cluster.dataDir path} {.safe-dir|a directory on another disk}'
        run-on: the controller's host
        warning: >-
          each further startup can overwrite `ctrl-ha.db.previous`, which may be the only copy of the old database.
        impact: stop
        unguarded: the controller has failed to start
      - repair: Free disk space or fix the permissions. You can delete any partial `ctrl-ha.db.snapshot.*` files.
        recipe: inner-error
      - repair: If `ctrl-ha.db` is missing, put the old database back.
        command: '@in-data mv -n {.datadir,directory|the cluster.dataDir path}/ctrl-ha.db.previous {.datadir,directory|the cluster.dataDir path}/ctrl-ha.db'
        run-on: the controller's host
        warning: do not start the controller without `ctrl-ha.db`; it would create an empty database.
      - repair: Start the controller to retry the restore.
        command: '@start ziti-controller'
        run-on: the controller's host
        for: any
    samples:
      match: ['panic: unable to rename current db file [/srv/raft/ctrl-ha.db] to [/srv/raft/ctrl-ha.db.previous] (rename /srv/raft/ctrl-ha.db /srv/raft/ctrl-ha.db.previous: permission denied)']

  - id: member-with-new-empty-database
    title: Controller started with a new, empty database
    category: controllers
    severity: info
    program: controller
    operation: open or upgrade the database
    texts:
      - {text: Migrated edge datastore from 0 to %s, level: info} # controller/storage/boltz/migration.go
    harmless-note: >-
      This is expected on a new installation or a member joining with an empty data directory. A migration from any
      other number is a routine upgrade.
    meaning: >-
      A migration `from 0` means that the database was just created. Raft does not load its snapshot at startup, so a
      member with older `raft.db` and `snapshots` applies only recent changes and serves an almost empty network.
    causes:
      - cause: '`ctrl-ha.db` was deleted, moved or lost while `raft.db` remained.'
        check: compare the two files' dates with `ls -l DATADIR`.
      - cause: A snapshot install failed to replace the database (`snapshot-swap-failed`).
        check: run `ls DATADIR/*.backup DATADIR/*.previous`.
    steps:
      - repair: If this controller held data before, stop it immediately.
        command: '@stop ziti-controller'
        run-on: the controller's host
        warning: >-
          do not delete anything, and do not run `cluster init` even though the log suggests it. Either could lose the
          cluster's data.
        impact: stop
        unguarded: each minute with an empty database adds to the damage
      - repair: Back up the entire data directory.
        command: '@back-up-data {.datadir,node.datadir|the cluster.dataDir path} {.safe-dir|a directory on another disk}'
        run-on: the controller's host
      - check: Check whether the cluster has other members, and whether they have a leader.
        command: '@cluster list'
        expect: a leader other than this controller, unless it is the only member.
        run-on: another member
      - case: the other members have a leader
        repair: Reset this controller and rejoin it. In a two-member cluster, run it again until it has been removed.
        recipe: recipe-rejoin-node
        risky: true
      - case: this is the only member and no snapshot postdates the loss
        repair: Recover the database from the newest Raft snapshot.
        command: zlog rules show recipe-model-from-snapshot
        with: {node: '{node.name}'}
        warning: >-
          do this only if no snapshot postdates the loss, because such a snapshot is empty too. Do not substitute an
          older `ctrl-ha.db`; later changes would be lost permanently. If the controller had peers that are now gone, it
          cannot elect a leader, and rebuilding the cluster from it loses the changes since the snapshot.
      - case: this is the only member and a snapshot postdates the loss
        repair: Extract the last earlier one elsewhere, start the controller and restore that file.
        command: zlog rules show recipe-restore-cluster
        warning: changes made after that snapshot are lost.
    see-also: >-
      The node previously held data if the same startup logs a Raft `initial configuration` with several servers or an
      `index` well above 0. An affected member also logs `has not yet been initialized, no default admin exists`.

  - id: edge-start-gave-up
    title: Controller exited with an internal error at startup
    category: controllers
    severity: critical
    program: controller
    operation: start a controller
    texts:
      - could not check if a default admin exists # controller/server/controller.go
      - could not start EventualEventer # controller/server/controller.go
      - edge not initialized # controller/server/controller.go
      - error starting policy engine # controller/server/controller.go
      - could not add service policy enforcer # controller/server/controller.go
      - 'error initializing persistence: %s' # controller/server/controller.go
      - 'could not prepare version headers: %s' # controller/controller.go
      - {text: failed to create health checker, file: controller/controller.go, level: fatal}
      - failed to create single page application factory # controller/controller.go, from 0.33.0
      - failed to create legacy ZAC factory # controller/controller.go, from 2.0.0
    capture: [enforcerName, cause]
    meaning: A required startup step failed. Possible causes include an unreadable database and a bug.
    causes:
      - cause: The database is unreadable.
        check: read the logged error.
        if: {text: [could not check if a default admin exists, error initializing persistence]}
    steps:
      - check: Read the whole message, and correct any file or setting that it names.
        command: '@log-last ziti-controller 50'
        run-on: the controller's host
      - repair: If it names neither, stop the controller and back up its data unchanged.
        command: '@stop ziti-controller && @back-up-data {.datadir,node.datadir|the cluster.dataDir path, or the db file if standalone} {.safe-dir|a directory on another disk}'
        run-on: the controller's host
        warning: clients cannot authenticate with this controller while it is stopped.
        impact: stop
        unguarded: the controller has failed to start
      - check: If this began with an upgrade, check whether the database was migrated.
        command: "@log ziti-controller | @search 'Migrated'"
        expect: no line since the upgrade, in which case you can reinstall the last working version.
        run-on: the controller's host
        warning: >-
          do not roll back after a migration; the older version rejects the database. See `zlog rules show
          db-version-unsupported` first.
      - recipe: recipe-start
      - confirm: After a minute, confirm that the service has stayed up.
        command: '@status ziti-controller'
        expect: running. Otherwise, report the message and any stack trace at https://github.com/openziti/ziti/issues.
        run-on: the controller's host

  - id: import-without-leader
    title: Controller could not import a database because no leader was elected
    category: controllers
    severity: critical
    claim: cannot-serve
    program: controller
    operation: start a controller
    texts:
      - cannot sync raft to database as cluster has not settled within timeout # controller/controller.go, until 1.2.0
    meaning: >-
      The controller waited 30 seconds for a leader before importing the `db:` file or a backup, then panicked.
      Nothing was imported, and the file is unchanged.
    causes:
      - cause: '`raft.minClusterSize` is above 1, so the controller waits for other members.'
        check: review `raft` in the configuration.
      - cause: The controller is already a member, and too few of the other voters are running.
        check: look for `error dialing peer`.
    steps:
      - case: this controller should join an existing cluster
        repair: Remove `db:`, which would bootstrap a second cluster, and start the controller.
        command: zlog rules show recipe-start-as-member
        with: {node: '{node.name}'}
        warning: do not initialize it. To start without `db`, the 1.x package must stop renewing its certificates.
      - case: it is the first member of a new or restored cluster
        repair: Set `raft.minClusterSize` to 1.
        command: '@edit-config ziti-controller'
        run-on: the controller's host
        warning: do not do this on any other member. It would bootstrap a second cluster.
      - case: it is already a member
        repair: Start the other voters and repeat the import once there is a leader.
        command: zlog rules show recipe-restore-cluster
        warning: this replaces the data on every member.
      - recipe: recipe-start
    samples:
      match: ['{"level":"panic","msg":"cannot sync raft to database as cluster has not settled within timeout","time":"2026-03-04T03:00:31.000Z"}']
