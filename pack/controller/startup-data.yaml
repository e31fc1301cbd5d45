version: 1

signatures:
  - id: cluster-log-not-opened
    was: [data-dir-failed, raft-snapshot-store-failed, raft-store-open-failed]
    title: The cluster's log of changes cannot be opened
    category: controllers
    severity: critical
    program: controller
    attempt: open or upgrade the database
    texts:
      - failed to initialize raft bolt storage # controller/raft/raft.go
      - 'failed to initialize raft snapshot store in: ''%s''' # controller/raft/raft.go
      - {text: failed to initialize data directory, file: controller/raft/raft.go, level: error}
    capture: [dir, snapshotDir, error]
    meaning: A clustered controller cannot open what is in `cluster.dataDir` (`raft.db`, `snapshots`), and ends.
    causes:
      - cause: '`permission denied`: the files belong to root, often after a command that was run as root'
        check: ls -l DATADIR
      - cause: '`no space left on device`, or a disk that is mounted read-only'
        check: df -h DATADIR; findmnt -T DATADIR
      - cause: '`invalid database`, `checksum error`, `version mismatch`: the file `raft.db` is damaged'
        check: the other two are not the cause
    steps:
      - do: See who owns the files, and whether the disk has space.
        command: sudo ls -l {.datadir|the directory of cluster.dataDir}; df -h {.datadir|the directory of cluster.dataDir}
        machine: on the controller's host
      - do: Give the files back to the user of the service, or free some space, and start again.
        command: sudo chown -R --reference={.datadir|the directory of cluster.dataDir} {.datadir|the directory of cluster.dataDir} && sudo systemctl restart ziti-controller
        machine: on the controller's host
        danger: First make sure that the directory itself belongs to that user. Delete nothing in it to free space.
        takes: stop
      - do: If `raft.db` is damaged, leave all files in place, stop the service and copy them.
        command: sudo systemctl stop ziti-controller; sudo cp -a {.datadir|the directory of cluster.dataDir} {.safe-dir|a directory on another disk}/
        machine: on the controller's host
        danger: >-
          If the other members have no leader, this node may have the newest data: then see
          `recipe-recover-without-quorum`, not the next step.
        takes: stop
      - do: 'Only if the others have a leader without this node, let it fetch everything again:'
      - {recipe: recipe-rejoin-node}
    beside: 'If another controller process has the files open, there is no line at all: the start just hangs.'

  - id: upgrade-backup-failed
    title: No copy could be made before the database upgrade
    category: controllers
    severity: critical
    program: controller
    attempt: open or upgrade the database
    texts:
      - 'failed to create bolt db snapshot: %s' # controller/storage/boltz/migration.go
    meaning: >-
      Before it changes the schema of the database, the controller copies the whole file to `<database>-YYYYMMDD-HHMMSS`
      next to it. The copy failed, so the database was not changed, and the controller ends. If the disk was full, an
      unfinished copy stays, and each new start adds another.
    causes:
      - cause: no space for a second copy of the database
        check: df -h DIR; ls -lh DATABASE
      - cause: the service user may not write in the directory of the database
        check: ls -ld DIR
    steps:
      - do: Stop the service, so that no more unfinished copies fill the disk.
        command: sudo systemctl stop ziti-controller
        machine: on the controller's host
        danger: 'It does not run anyway: each start ends here.'
        takes: stop
      - do: 'See what is missing: space for a copy as large as the database, or the right to write there.'
        command: df -h {.dir|the directory}; ls -ld {.dir|the directory}; ls -lh {.dir|the directory}
        machine: on the controller's host
      - do: >-
          To free space, delete the unfinished copies: those named `<database>-YYYYMMDD-HHMMSS` that are dated since this
          line first came.
        danger: 'The older ones are intact copies, and the file without a date is the database itself: keep both.'
      - do: Start the controller. It makes the copy and upgrades the database.
        command: sudo systemctl start ziti-controller
        machine: on the controller's host
    beside: '`snapshotting database to file` names the copy.'

  - id: snapshot-swap-failed
    title: New data from the leader could not be put in place
    category: controllers
    severity: critical
    program: controller
    attempt: load a snapshot
    texts:
      - failed to copy existing db to backup path (%s) # controller/raft/fsm.go, from 1.2.0
      - failed to copy snapshot db to primary db location (%s) # controller/raft/fsm.go, from 1.2.0
      - unable to create gz reader for reading raft snapshot during restore # controller/raft/fsm.go
      - failed to move ziti db back to original location # 1.1.15, until 1.1.20
      - unable to rename current db file [%s] to [%s] (%s) # controller/storage/boltz/db.go
      - unable to rename new db snapshot file [%s] to [%s] (%s) # controller/storage/boltz/db.go
      - unable to write snapshot data to file [%s] (%s) # controller/storage/boltz/db.go
    meaning: >-
      While a snapshot replaced the model database, a file could not be written or renamed. The old database is still
      there as `ctrl-ha.db`, as `ctrl-ha.db.backup` (a snapshot from the leader) or as `ctrl-ha.db.previous` (a restore).
      Be careful with a snapshot from the leader: raft has already noted it. If the controller restarts before the
      exchange succeeds, it works with the old database, and the changes between the two are missing on this member
      forever, without a message. After `failed to copy` it cannot read its data until the exchange succeeds.
    causes:
      - cause: 'no space: the old database, the new one and the packed snapshot must fit side by side'
        check: df -h DATADIR
      - cause: ownership or a read-only volume
        check: ls -l DATADIR; findmnt -T DATADIR
      - cause: a damaged snapshot from the leader
        check: '`gz reader` or `unexpected EOF` in the text'
    steps:
      - do: >-
          Leave the controller running, and free some space or correct the rights. The leader sends its data again by
          itself.
        command: df -h {.datadir|the directory of cluster.dataDir}; sudo ls -l {.datadir|the directory of cluster.dataDir}
        machine: on this controller's host
        danger: 'Do not restart it now: it would work with the old data, and the changes between would be missing forever.'
      - do: 'Wait for `restored snapshot to initialized system`: it means success.'
        command: journalctl -u ziti-controller -f -o cat | grep 'restored snapshot'
        machine: on this controller's host
      - do: 'If that does not come, or the controller was restarted since, give the member fresh data:'
        danger: 'Do not restore `ctrl-ha.db.backup`: the changes since then would be missing.'
      - {recipe: recipe-rejoin-node}
      - do: >-
          If the text has `unable to rename` or `unable to write snapshot data`, a restore failed and the controller has
          ended. Stop the service and save the old database.
        command: sudo systemctl stop ziti-controller; sudo cp -a {.datadir|the directory of cluster.dataDir}/ctrl-ha.db.previous {.safe-dir|a directory on another disk}/
        machine: on this controller's host
        danger: Each further start can overwrite `ctrl-ha.db.previous`.
        takes: stop
      - do: >-
          Then free some space, rename `ctrl-ha.db.previous` to `ctrl-ha.db` if that is missing, and start. The restore
          then runs again by itself.
        command: sudo mv -n {.datadir|the directory of cluster.dataDir}/ctrl-ha.db.previous {.datadir|the directory of cluster.dataDir}/ctrl-ha.db; sudo systemctl start ziti-controller
        machine: on this controller's host
        danger: The saved copy of the step before must be there.

  - id: member-with-new-empty-database
    title: This member works with a new, empty database
    category: controllers
    severity: info
    program: controller
    attempt: open or upgrade the database
    texts:
      - {text: Migrated edge datastore from 0 to %s, level: info} # controller/storage/boltz/migration.go
    normal: >-
      On a new installation, or on a member that joins with an empty data directory. With any other number than 0 the line is
      an ordinary upgrade.
    meaning: >-
      `from 0` says that the model database was created just now. On a node whose raft data (`raft.db`, `snapshots`) is
      older, the model stays empty or gets only the newest changes: the controller is a member of the cluster and answers
      with a nearly empty network. Raft does not load its snapshot at the start.
    causes:
      - cause: '`ctrl-ha.db` was deleted, moved or lost while `raft.db` stayed'
        check: 'ls -l DATADIR: dates of `ctrl-ha.db` and `raft.db`'
      - cause: an exchange of the file failed, see `snapshot-swap-failed`
        check: ls DATADIR/*.backup DATADIR/*.previous
    steps:
      - do: Stop this controller at once.
        command: sudo systemctl stop ziti-controller
        machine: on this controller's host
        danger: Delete nothing, and do not run `cluster init`, though the log proposes that.
        takes: stop
      - do: Copy its whole data.
        command: sudo cp -a {.datadir|the directory of cluster.dataDir} {.safe-dir|a directory on another disk}/
        machine: on this controller's host
      - do: >-
          If the other members have a leader, give it fresh data. In a cluster of two, start it again until it is removed:
      - {recipe: recipe-rejoin-node}
      - do: >-
          If it is the only member, the model is still in its snapshots. Move the empty database away, and unpack the newest
          snapshot in its place.
        command: sudo sh -c 'cd {.datadir|the directory of cluster.dataDir} && mv ctrl-ha.db ctrl-ha.db.empty && gzip -dc snapshots/{.name}/state.bin > ctrl-ha.db && chown --reference=. ctrl-ha.db'
        machine: on this controller's host
        danger: >-
          Only if no snapshot is newer than the loss: a newer one contains the empty model. Do not use an older
          `ctrl-ha.db` from another place: the changes since then would be missing forever.
      - do: Start it. It adds the changes made since the snapshot by itself.
        command: sudo systemctl start ziti-controller
        machine: on this controller's host
        danger: >-
          If it was one of several and the others are gone, it finds no leader: see `recipe-recover-without-quorum`. The
          changes since the snapshot are lost then.
      - do: >-
          If a snapshot is newer than the loss: unpack the last one from before it to another place, start the controller,
          and use that file with `recipe-restore-cluster`.
        danger: The changes since that snapshot are lost.
    beside: >-
      `initial configuration` of raft with several servers, or an `index` far above 0, in the same start proves that the node
      had data. `has not yet been initialized, no default admin exists` on an old member says the same.

  - id: edge-start-gave-up
    title: The controller gave up while it started
    category: controllers
    severity: critical
    program: controller
    attempt: start a controller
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
      - cannot sync raft to database as cluster has not settled within timeout # controller/controller.go, older releases
    capture: [enforcerName, cause]
    meaning: >-
      A step of the start failed that cannot fail with an intact program and a readable database, and the controller
      ended.
    causes:
      - cause: the model database cannot be read (`could not check if a default admin exists`)
        check: the `error` field
    steps:
      - do: Read `error` or `cause`. If it names a file or a setting, correct that and start again.
        command: journalctl -u ziti-controller -n 50 --no-pager -o cat
        machine: on the controller's host
      - do: If it names neither, leave the data as it is, and copy it while the controller is stopped.
        command: sudo systemctl stop ziti-controller; sudo cp -a {.datadir|the directory of cluster.dataDir} {.safe-dir|a directory on another disk}/
        machine: on the controller's host
        danger: Nobody can log in at this controller until it runs again.
        takes: stop
      - do: Report the line with its stack, at https://github.com/openziti/ziti/issues.
      - do: >-
          Go back to the release that worked only if the newer one has not changed the database yet: since its first start
          there is no such line.
        command: journalctl -u ziti-controller --no-pager | grep 'Migrated'
        machine: on the controller's host
        danger: 'If there is one, the older release refuses the database: see `older-program-on-newer-database` first.'
