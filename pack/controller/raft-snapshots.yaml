# Raft snapshots that are sent to followers.
version: 1

signatures:
  - id: raft-installing-snapshot
    title: Raft leader is sending a snapshot to a follower
    category: raft
    severity: info
    when:
      - {msg: installing snapshot on}
      - {msg: {is: opening snapshot}}
    meaning: >-
      {field.peer|The follower} is too far behind to catch up from the log. Versions before 1.5 do not log this, except
      1.1.19 and 1.1.20.
    causes:
      - The follower was offline during many writes.
      - A new member joined after the log was compacted.
      - The follower cannot load the snapshot, if this repeats every few seconds with `failed to install snapshot`.
    samples:
      match:
        - '{"file":"github.com/hashicorp/raft@v1.7.3/replication.go","func":"github.com/hashicorp/raft.(*Raft).sendLatestSnapshot","id":"2-286-1795376582331","level":"info","msg":"installing snapshot on","peer":"ctrl3","size":219207,"time":"2026-11-22T19:43:06.849Z"}'
        - '{"file":"github.com/hashicorp/raft@v1.7.3/replication.go","func":"github.com/hashicorp/raft.(*Raft).sendLatestSnapshot","id":"2-286-1795376582331","level":"info","msg":"opening snapshot","time":"2026-11-22T19:43:06.849Z"}'
      no-match:
        - '{"file":"github.com/hashicorp/raft@v1.7.3/file_snapshot.go","func":"github.com/hashicorp/raft.(*FileSnapshotStore).Create","level":"info","msg":"creating new snapshot","path":"/var/lib/ziti/ctrl2/snapshots/2-219-1795378053975.tmp","time":"2026-11-22T20:07:33.975Z"}'

  - id: raft-install-snapshot-failed
    title: Raft leader failed to install a snapshot on a follower
    category: raft
    severity: error
    retried: {limit: 10m, success: [raft-pipelining]}
    when:
      - {msg: failed to install snapshot}
      - {msg: failed to send snapshot to}
    capture:
      address: {shared: address}
      error: error
    meaning: A follower that needs a snapshot cannot catch up without a successful transfer.
    causes:
      - cause: Nothing accepts connections at the follower's address, as when it is stopped.
        confirmed-by: [connection refused]
        if: {state: connect-fails}
      - cause: >-
          The connection closed, which is not necessarily a network failure. The follower may have exited after
          receiving the snapshot or failed to unpack it.
        if: {text: [EOF]}
      - cause: The follower's disk is full.
        if: {text: [no space left on device]}
      - id: crc-mismatch
        cause: The leader's own snapshot is corrupt or missing.
        if: {text: [CRC mismatch, no snapshots found]}
      - cause: The transfer timed out, as it does if the snapshot is too large for the network or the follower stalls.
        confirmed-by: [timeout]
    steps:
      - repair: Transfer leadership to another voter, which sends its own snapshot.
        command: '@cluster transfer-leadership'
        run-on: the leader
        warning: writes fail for a few seconds.
        for: crc-mismatch
      - investigate: Check the follower's log at the same timestamp, and search it for `failed to restore snapshot`.
      - repair: Depending on the error, start the follower, free its disk space or fix the network.
        warning: >-
          do not restart a follower that logged `failed to restore snapshot`, or it will permanently miss changes.
      - check: Check whether the follower keeps failing to restore the snapshot.
        command: "@log ziti-controller | @search 'failed to restore snapshot'"
        expect: no output if no restore failed.
        run-on: the follower's host
      - repair: If the follower receives the whole snapshot but keeps failing to restore it, reset and rejoin it.
        command: zlog rules show recipe-rejoin-node
        warning: any change that exists only on the follower will be lost. Do not initialize it after the reset.
        risky: true
        last-resort: If the follower keeps failing to load a complete snapshot, continue with the full procedure that --verbose shows.
    samples:
      match:
        - '{"error":"EOF","file":"github.com/hashicorp/raft@v1.7.1/replication.go","func":"github.com/hashicorp/raft.(*Raft).sendLatestSnapshot","id":"2-174-1795378243956","level":"error","msg":"failed to install snapshot","time":"2026-11-22T20:10:59.948Z"}'
        - '{"error":"EOF","file":"github.com/hashicorp/raft@v1.7.1/replication.go","func":"github.com/hashicorp/raft.(*Raft).replicateTo","level":"error","msg":"failed to send snapshot to","peer":{"Suffrage":0,"ID":"ctrl3","Address":"tls:127.0.1.3:6262"},"time":"2026-11-22T20:10:59.948Z"}'
      no-match:
        - '{"error":"failed to restore snapshot 2-205-1795378321883: unable to create gz reader for reading raft snapshot during restore: gzip: invalid header","file":"github.com/hashicorp/raft@v1.7.1/raft.go","func":"github.com/hashicorp/raft.(*Raft).installSnapshot","level":"error","msg":"failed to restore snapshot","time":"2026-11-22T20:12:01.902Z"}'
        - '{"error":"nothing new to snapshot","file":"github.com/hashicorp/raft@v1.7.1/snapshot.go","func":"github.com/hashicorp/raft.(*Raft).runSnapshots","level":"error","msg":"failed to take snapshot","time":"2026-11-22T20:11:36.113Z"}'

  - id: raft-snapshot-installed
    title: Follower installed a Raft snapshot from the leader
    category: raft
    severity: info
    when:
      - {msg: Installed remote snapshot}
    meaning: >-
      The follower has caught up. A controller that was already running exits with status 0 about five seconds later,
      to restart with the new database.
    causes:
      - The follower was offline for a long time or joined after the log was compacted.
    remedy: Make sure that the controller restarts automatically after exit status 0 (`Restart=always` in systemd).
    samples:
      match:
        - '{"file":"github.com/hashicorp/raft@v1.7.3/raft.go","func":"github.com/hashicorp/raft.(*Raft).installSnapshot","level":"info","msg":"Installed remote snapshot","time":"2026-11-22T20:10:59.913Z"}'
      no-match:
        - '{"bytes":114040,"file":"github.com/hashicorp/raft@v1.7.1/raft.go","func":"github.com/hashicorp/raft.(*Raft).installSnapshot","level":"info","msg":"copied to local snapshot","time":"2026-11-22T20:10:59.913Z"}'

  - id: raft-skipping-old-log
    title: Raft skipped an entry that was already applied
    category: raft
    severity: warning
    when:
      - {msg: skipping application of old log}
    harmless-note: This is harmless and prevents an entry from being applied twice.
    meaning: The controller had previously applied this entry.
    causes:
      - A snapshot was just restored.
    remedy: No action is needed.
    samples:
      match:
        - '{"file":"github.com/hashicorp/raft@v1.7.3/raft.go","func":"github.com/hashicorp/raft.(*Raft).processLogs","index":40,"level":"warning","msg":"skipping application of old log","time":"2026-11-22T20:10:59.913Z"}'
      no-match:
        - '{"file":"github.com/openziti/ziti/controller/raft/fsm.go:130","func":"github.com/openziti/ziti/controller/raft.(*BoltDbFsm).Apply","index":40,"level":"debug","msg":"skipping replay of command","time":"2026-11-22T20:10:59.913Z"}'

  - id: snapshot-restoring
    title: Controller is restoring its database from a Raft snapshot
    category: raft
    severity: info
    when:
      - {msg: {is: restoring from snapshot}}
    meaning: >-
      The snapshot comes from the leader; a controller does not load its own at startup. A running 1.1 controller then
      exits with status 0 without logging anything else.
    causes:
      - The controller was far behind, so the leader sent a snapshot.
      - >-
        The restore never completes, a known problem in 1.1, if the controller exits after this message at every
        startup.
    steps:
      - prevent: Make sure that the controller restarts automatically after exit status 0.
      - check: Check whether the controller exits after this message at every startup.
      - repair: If this controller keeps looping, reset it and rejoin it.
        command: zlog rules show recipe-rejoin-node
        warning: any change that exists only on this controller will be lost. Do not initialize it after the reset.
        impact: reset
        risky: true
    samples:
      match:
        - '{"file":"github.com/openziti/ziti/controller/raft/fsm.go:202","func":"github.com/openziti/ziti/controller/raft.(*BoltDbFsm).Restore","level":"info","msg":"restoring from snapshot","time":"2026-11-22T20:10:59.922Z"}'
        - '{"file":"github.com/openziti/ziti/v2/controller/raft/fsm.go:395","func":"github.com/openziti/ziti/v2/controller/raft.(*BoltDbFsm).Restore","level":"info","msg":"restoring from snapshot","time":"2026-11-22T20:10:59.922Z"}'
      no-match:
        - '{"currentIndex":40,"file":"github.com/openziti/ziti/controller/raft/fsm.go:328","func":"github.com/openziti/ziti/controller/raft.(*BoltDbFsm).Restore","level":"info","msg":"snapshot index is \u003c= current index, no need to restore snapshot","newIndex":40,"time":"2026-11-22T20:10:59.922Z"}'

  - id: snapshot-not-newer
    title: 'Controller skipped a snapshot restore: database is current'
    category: raft
    severity: info
    versions: ">=1.2.0"
    when:
      - {msg: "current index, no need to restore snapshot"}
    meaning: The database is at least as recent as the snapshot.
    causes:
      - The leader resent a snapshot that this controller had already applied.
    samples:
      match:
        - '{"currentIndex":40,"file":"github.com/openziti/ziti/controller/raft/fsm.go:328","func":"github.com/openziti/ziti/controller/raft.(*BoltDbFsm).Restore","level":"info","msg":"snapshot index is \u003c= current index, no need to restore snapshot","newIndex":40,"time":"2026-11-22T20:10:59.922Z"}'
      no-match:
        - '{"currentIndex":40,"file":"github.com/openziti/ziti/controller/raft/fsm.go:326","func":"github.com/openziti/ziti/controller/raft.(*BoltDbFsm).Restore","level":"info","msg":"new index is greater than current index, restoring snapshot","newIndex":67,"time":"2026-11-22T20:10:59.922Z"}'

  - id: raft-snapshot-received
    title: Follower received a Raft snapshot from the leader
    category: raft
    severity: info
    when:
      - {"msg": {"is": "copied to local snapshot"}}
    effect: snapshot-received
    meaning: The follower needed entries that the leader had compacted, so the leader sent its full state.
    samples:
      match:
        - '{"bytes":114040,"file":"github.com/hashicorp/raft@v1.7.1/raft.go","func":"github.com/hashicorp/raft.(*Raft).installSnapshot","level":"info","msg":"copied to local snapshot","time":"2026-11-22T20:10:59.913Z"}'
      no-match:
        - '{"file":"github.com/hashicorp/raft@v1.7.1/snapshot.go","level":"info","msg":"starting snapshot up to","index":67,"time":"2026-11-22T20:10:29.991Z"}'
