# Failures to store the Raft log or a snapshot.
version: 1

signatures:
  - id: raft-take-snapshot-failed
    title: Raft failed to take a snapshot
    category: storage
    severity: error
    when:
      - {msg: failed to take snapshot}
    unless:
      - {error: nothing new to snapshot}
    meaning: The controller cannot compact its log, so `raft.db` keeps growing.
    causes:
      - cause: The disk is full.
        if: {text: [no space left on device]}
      - cause: The data directory is read-only or has the wrong permissions.
        confirmed-by: [permission denied, read-only file system]
      - id: database-not-open
        cause: The database is closed, pending a restart after a snapshot install.
        if: {text: [database not open]}
      - id: cannot-take-snapshot
        cause: A membership change has not been applied yet.
        if: {text: [cannot take snapshot now]}
    steps:
      - repair: Wait for Raft to retry.
        for: cannot-take-snapshot
      - repair: Check the data directory with `df -h` and `ls -l`, and fix its space or permissions. Raft then retries.
        for: not database-not-open
      - check: Check whether this member failed to restore a snapshot.
        command: "@log ziti-controller | @search 'failed to restore snapshot'"
        expect: no output if no restore failed.
        run-on: the controller's host
      - repair: If no restore failed and the message persists, restart the controller.
        warning: do not restart it if it logged `failed to restore snapshot`, after which a restart loses changes.
    references: ["https://netfoundry.io/docs/openziti/reference/ha/monitoring-and-troubleshooting"]
    samples:
      match:
        - '{"error":"failed to create snapshot: write /etc/ziti/small/ctrl3/snapshots/2-108-1795376563912.tmp/meta.json: no space left on device","file":"github.com/hashicorp/raft@v1.7.3/snapshot.go","func":"github.com/hashicorp/raft.(*Raft).runSnapshots","level":"error","msg":"failed to take snapshot","time":"2026-11-22T19:42:43.913Z"}'
      no-match:
        - '{"error":"nothing new to snapshot","file":"github.com/hashicorp/raft@v1.7.1/snapshot.go","func":"github.com/hashicorp/raft.(*Raft).runSnapshots","level":"error","msg":"failed to take snapshot","time":"2026-11-22T20:11:36.113Z"}'

  - id: raft-nothing-to-snapshot
    title: Raft has nothing new to snapshot
    category: storage
    severity: info
    when:
      - {error: nothing new to snapshot, msg: failed to take snapshot}
    harmless-note: This is expected shortly after startup, even though Raft logs it as an error.
    meaning: No entries have been applied since the controller started, so there is no state to save.
    causes:
      - The controller has just started and has not applied its backlog yet, if there are only one or two messages.
      - The controller has had no leader since it started, if the message repeats.
    remedy: If the message repeats, run `ziti agent cluster list` and restore its connection to the leader.
    samples:
      match:
        - '{"error":"nothing new to snapshot","file":"github.com/hashicorp/raft@v1.7.1/snapshot.go","func":"github.com/hashicorp/raft.(*Raft).runSnapshots","level":"error","msg":"failed to take snapshot","time":"2026-11-22T20:11:36.113Z"}'
      no-match:
        - '{"error":"failed to create snapshot: write /etc/ziti/small/ctrl3/snapshots/2-108-1795376563912.tmp/meta.json: no space left on device","file":"github.com/hashicorp/raft@v1.7.3/snapshot.go","func":"github.com/hashicorp/raft.(*Raft).runSnapshots","level":"error","msg":"failed to take snapshot","time":"2026-11-22T19:42:43.913Z"}'

  - id: raft-temp-snapshot
    title: Incomplete Raft snapshot found
    category: storage
    severity: info
    when:
      - msg: {is: found temporary snapshot}
    harmless-note: This is harmless because Raft ignores incomplete snapshots.
    meaning: >-
      A crash, a full disk or an interrupted transfer left a `.tmp` directory among the snapshots. It only wastes disk
      space.
    causes:
      - The controller crashed or was killed during an earlier snapshot, and logs this whenever it lists snapshots.
      - The disk is full, in which case `failed to take snapshot` is also logged.
    remedy: To reclaim the space, stop the controller and delete the `.tmp` directory.
    samples:
      match:
        - '{"file":"github.com/hashicorp/raft@v1.7.3/file_snapshot.go","func":"github.com/hashicorp/raft.(*FileSnapshotStore).getSnapshots","level":"warning","msg":"found temporary snapshot","name":"2-108-1795376563912.tmp","time":"2026-11-22T19:43:09.400Z"}'
      no-match:
        - '{"error":"failed to create snapshot: write /etc/ziti/small/ctrl3/snapshots/2-108-1795376563912.tmp/meta.json: no space left on device","file":"github.com/hashicorp/raft@v1.7.3/snapshot.go","func":"github.com/hashicorp/raft.(*Raft).runSnapshots","level":"error","msg":"failed to take snapshot","time":"2026-11-22T19:42:43.913Z"}'

  - id: raft-commit-logs-failed
    title: Controller cannot write to the Raft log
    category: storage
    severity: critical
    claim: cannot-write
    when:
      - msg: {is: failed to commit logs}
      - msg: {is: failed to append to logs}
    meaning: >-
      Writes to `raft.db` are failing. A leader logs `failed to commit logs` and steps down. A follower logs `failed
      to append to logs` and no longer counts toward the write quorum.
    causes:
      - cause: The disk is full.
        confirmed-by: [no space left on device]
      - cause: The disk is failing or mounted read-only.
        confirmed-by: [input/output error, read-only file system]
      - The controller has just logged a shutdown and already closed `raft.db`, which is harmless.
    steps:
      - repair: Free disk space or repair the volume, without touching the files in the data directory.
        command: '@df -h'
        expect: usage well below 100% on the volume of the data directory.
        run-on: the controller's host
      - check: Check whether this member failed to restore a snapshot.
        command: "@log ziti-controller | @search 'failed to restore snapshot'"
        expect: no output if no restore failed.
        run-on: the controller's host
      - repair: If no restore failed, restart the controller.
        command: '@restart ziti-controller'
        run-on: the controller's host
        warning: do not restart it if it logged `failed to restore snapshot`, after which a restart loses changes.
        impact: stop
      - repair: If the log then reports that `raft.db` is corrupt, reset this controller and rejoin it.
        command: zlog rules show recipe-rejoin-node
        warning: any change that exists only on this controller will be lost. Do not initialize it after the reset.
        impact: reset
        risky: true
        last-resort: If `raft.db` is corrupt, continue with the full procedure that --verbose shows.
        for: any
    references: ["https://netfoundry.io/docs/openziti/reference/ha/operations"]
    samples:
      match:
        - '{"error":"write /etc/ziti/small/ctrl3/raft.db: no space left on device","file":"github.com/hashicorp/raft@v1.7.3/raft.go","func":"github.com/hashicorp/raft.(*Raft).appendEntries","level":"error","msg":"failed to append to logs","time":"2026-11-22T19:42:35.955Z"}'
        - '{"error":"write /var/lib/ziti/ctrl1/raft.db: input/output error","file":"github.com/hashicorp/raft@v1.7.3/raft.go","func":"github.com/hashicorp/raft.(*Raft).dispatchLogs","level":"error","msg":"failed to commit logs","time":"2026-11-22T19:42:35.955Z"}'
      no-match:
        - '{"error":"error dialing peer tls:127.0.1.3:6262: dial tcp 127.0.1.3:6262: connect: connection refused","file":"github.com/hashicorp/raft@v1.7.1/replication.go","func":"github.com/hashicorp/raft.(*Raft).replicateTo","level":"error","msg":"failed to appendEntries to","peer":{"Suffrage":0,"ID":"ctrl3","Address":"tls:127.0.1.3:6262"},"time":"2026-11-22T19:38:00.096Z"}'

  - id: raft-persist-vote-failed
    same-as: raft-commit-logs-failed
    severity: critical
    title: Controller cannot persist its Raft vote
    when:
      - {msg: failed to persist vote}
    meaning: >-
      Raft must record a vote in `raft.db` before casting it. That write failed, so this controller does not count in
      leader elections.
    causes:
      - cause: The disk is full.
        confirmed-by: [no space left on device]
      - cause: The disk is failing or mounted read-only.
        confirmed-by: [input/output error, read-only file system]
    samples:
      match:
        - '{"error":"write /var/lib/ziti/ctrl3/raft.db: no space left on device","file":"github.com/hashicorp/raft@v1.7.3/raft.go","func":"github.com/hashicorp/raft.(*Raft).requestVote","level":"error","msg":"failed to persist vote","time":"2026-11-22T19:42:35.955Z"}'
      no-match:
        - '{"error":"error dialing peer tls:127.0.3.2:6262: dial tcp 127.0.3.2:6262: connect: connection refused","file":"github.com/hashicorp/raft@v1.7.1/raft.go","func":"github.com/hashicorp/raft.(*Raft).preElectSelf.(*Raft).preElectSelf.func1.func2","level":"error","msg":"failed to make requestVote RPC","target":{"Suffrage":0,"ID":"ctrl2","Address":"tls:127.0.3.2:6262"},"term":3,"time":"2026-11-22T20:15:34.263Z"}'

  - id: raft-restore-snapshot-failed
    title: Controller failed to restore a Raft snapshot
    category: storage
    severity: critical
    claim: cannot-write
    when:
      - msg: {prefix: failed to restore snapshot}
      - {msg: failed to load any existing snapshots}
      - msg: {prefix: failed to open snapshot}
    meaning: >-
      A follower that cannot load a snapshot may be left with its database closed, applying nothing while still listed
      as connected. A leader that cannot open its snapshot cannot bring a lagging follower up to date.
    causes:
      - cause: The snapshot is corrupt or truncated.
        confirmed-by: [CRC checksum failed, unexpected EOF, 'gzip: invalid header']
      - >-
        The controller is in the 1.1 snapshot restart loop, where it exits with status 0 after several `restoring from
        snapshot` messages and the last restore fails.
      - The file named in the error is on a full disk or has the wrong permissions.
    steps:
      - check: Check whether the controller has restarted since the failure, or restored a snapshot.
        command: "@log ziti-controller | @search-pattern 'starting ziti-controller|(restored?|open) snapshot' | tail"
        expect: >-
          the failure as the last line if it has done neither. A later `restored snapshot` (1.2 and later) means that it
          recovered, so stop here.
        run-on: the controller's host
      - case: this controller is the leader
        repair: Transfer leadership, so that another member sends the snapshot. The database is unaffected.
        command: '@cluster transfer-leadership'
        run-on: the controller's host
        warning: writes fail for a few seconds.
      - case: it has not restarted
        repair: Fix its disk space or permissions and let the leader resend the snapshot.
        warning: do not restart it first, or it will permanently miss changes.
      - case: it has restarted, or does not catch up
        repair: Reset it and rejoin it.
        command: zlog rules show recipe-rejoin-node
        warning: any change that exists only on this controller will be lost. Do not initialize it after the reset.
        impact: reset
        risky: true
      - recipe: recipe-confirm-replication
    references: ["https://netfoundry.io/docs/openziti/reference/ha/operations"]
    samples:
      match:
        - '{"error":"failed to restore snapshot 2-205-1795378321883: unable to create gz reader for reading raft snapshot during restore: gzip: invalid header","file":"github.com/hashicorp/raft@v1.7.1/raft.go","func":"github.com/hashicorp/raft.(*Raft).installSnapshot","level":"error","msg":"failed to restore snapshot","time":"2026-11-22T20:12:01.902Z"}'
        - '{"error":"failed to load any existing snapshots","file":"github.com/hashicorp/raft@v1.7.3/api.go","func":"github.com/hashicorp/raft.(*Raft).restoreSnapshot","level":"error","msg":"failed to load any existing snapshots","time":"2026-11-22T20:12:01.902Z"}'
        - '{"error":"open /var/lib/ziti/ctrl3/snapshots/2-205-1795378321883/state.bin: no such file or directory","file":"github.com/hashicorp/raft@v1.7.3/api.go","func":"github.com/hashicorp/raft.(*Raft).restoreSnapshot","id":"2-205-1795378321883","level":"error","msg":"failed to open snapshot","time":"2026-11-22T20:12:01.902Z"}'
      no-match:
        - '{"error":"EOF","file":"github.com/hashicorp/raft@v1.7.1/replication.go","func":"github.com/hashicorp/raft.(*Raft).sendLatestSnapshot","id":"2-205-1795378307929","level":"error","msg":"failed to install snapshot","time":"2026-11-22T20:12:01.903Z"}'
        - '{"file":"github.com/openziti/ziti/controller/raft/fsm.go:202","func":"github.com/openziti/ziti/controller/raft.(*BoltDbFsm).Restore","level":"info","msg":"restoring from snapshot","time":"2026-11-22T20:12:01.899Z"}'

  - id: raft-crc-failed
    title: 'Raft snapshot is corrupt: CRC checksum failed'
    category: storage
    severity: critical
    claim: corrupt-data
    when:
      - {msg: CRC checksum failed}
    meaning: >-
      The snapshot file changed after it was written, so it cannot be sent or installed. The database is a separate file
      and may be intact.
    causes:
      - The disk is failing, which usually also causes I/O errors in the kernel log.
      - This controller's files were copied or restored manually.
    steps:
      - check: Check for disk errors.
        command: '@show-disk-errors'
        expect: no output. Otherwise, replace the disk first.
        run-on: the controller's host
      - recipe: recipe-copy-model
        with: {node: the controller's host}
      - check: Find the leader.
        command: '@cluster list'
        expect: one leader. Do not continue without one.
        run-on: another member
      - case: this controller is the leader
        repair: >-
          Transfer leadership, so that another member sends its snapshot. The next snapshot replaces the corrupt one.
        command: '@cluster transfer-leadership'
        run-on: the controller's host
        warning: writes fail for a few seconds.
      - case: this controller is a follower and keeps logging this
        repair: Reset it and rejoin it.
        command: zlog rules show recipe-rejoin-node
        warning: any change that exists only on this controller will be lost. Do not initialize it after the reset.
        impact: reset
        risky: true
      - recipe: recipe-confirm-replication
    samples:
      match:
        - '{"computed":"3b1f9a20","file":"github.com/hashicorp/raft@v1.7.3/file_snapshot.go","func":"github.com/hashicorp/raft.(*FileSnapshotStore).Open","level":"error","msg":"CRC checksum failed","stored":"9f00e1aa","time":"2026-11-22T20:12:01.902Z"}'
      no-match:
        - '{"error":"failed to restore snapshot 2-205-1795378321883: unable to create gz reader for reading raft snapshot during restore: gzip: invalid header","file":"github.com/hashicorp/raft@v1.7.1/raft.go","func":"github.com/hashicorp/raft.(*Raft).installSnapshot","level":"error","msg":"failed to restore snapshot","time":"2026-11-22T20:12:01.902Z"}'
