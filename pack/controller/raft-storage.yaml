version: 1

signatures:
  - id: raft-take-snapshot-failed
    title: Raft could not take a snapshot
    category: storage
    severity: error
    when:
      - {msg: failed to take snapshot}
    unless:
      - {error: nothing new to snapshot}
    meaning: >-
      The regular snapshot of this node failed, so old log entries cannot be dropped and `raft.db` grows. This fills a
      full disk even more.
    causes:
      - disk full - the error says `no space left on device`
      - permissions or a read-only mount on the data directory - the error names the file
      - the model database is closed - `database not open`; a restart is pending after a snapshot install
    remedy: >-
      Free space or repair permissions in the data directory (`df -h`, `ls -l`), then restart the controller. Remove
      leftover `*.tmp` directories under `snapshots` only while it is stopped.
    references: ["https://netfoundry.io/docs/openziti/reference/ha/monitoring-and-troubleshooting"]
    samples:
      match:
        - '{"error":"failed to create snapshot: write /etc/ziti/small/ctrl3/snapshots/2-108-1795376563912.tmp/meta.json: no space left on device","file":"github.com/hashicorp/raft@v1.7.3/snapshot.go","func":"github.com/hashicorp/raft.(*Raft).runSnapshots","level":"error","msg":"failed to take snapshot","time":"2026-11-22T19:42:43.913Z"}'
      other:
        - '{"error":"nothing new to snapshot","file":"github.com/hashicorp/raft@v1.7.1/snapshot.go","func":"github.com/hashicorp/raft.(*Raft).runSnapshots","level":"error","msg":"failed to take snapshot","time":"2026-11-22T20:11:36.113Z"}'

  - id: raft-nothing-to-snapshot
    title: Raft found nothing to snapshot
    category: storage
    severity: info
    when:
      - {error: nothing new to snapshot, msg: failed to take snapshot}
    normal: >-
      The log has grown but this process has not applied anything new since its last snapshot, which is normal shortly
      after a start. The next attempt works.
    meaning: >-
      Raft wanted to shorten its log, but the database is no newer than the last snapshot. It is printed as an error, yet
      nothing failed. If it goes on, this node receives entries and does not apply them.
    causes:
      - shortly after a start, before the old entries are applied - one or two lines
      - >-
        the node does not apply entries any more - repeats, with `database not open` or without any applied entries on
        this node
    remedy: >-
      Nothing for single lines. If it repeats, restart the controller and see whether it catches up.
    samples:
      match:
        - '{"error":"nothing new to snapshot","file":"github.com/hashicorp/raft@v1.7.1/snapshot.go","func":"github.com/hashicorp/raft.(*Raft).runSnapshots","level":"error","msg":"failed to take snapshot","time":"2026-11-22T20:11:36.113Z"}'
      other:
        - '{"error":"failed to create snapshot: write /etc/ziti/small/ctrl3/snapshots/2-108-1795376563912.tmp/meta.json: no space left on device","file":"github.com/hashicorp/raft@v1.7.3/snapshot.go","func":"github.com/hashicorp/raft.(*Raft).runSnapshots","level":"error","msg":"failed to take snapshot","time":"2026-11-22T19:42:43.913Z"}'

  - id: raft-temp-snapshot
    title: Leftover of an unfinished snapshot found
    category: storage
    severity: info
    when:
      - msg: {is: found temporary snapshot}
    normal: >-
      A snapshot that was being written when the process or the disk failed leaves a `.tmp` directory. Raft ignores it.
    meaning: >-
      The snapshot directory has a snapshot that was never completed. It is not used, but it takes disk space and shows
      that there was a crash, a full disk or an interrupted transfer.
    causes:
      - an earlier crash or kill during a snapshot - once per start
      - a full disk - together with `failed to take snapshot`
    remedy: Stop the controller and delete the `.tmp` directory if you need the space.
    samples:
      match:
        - '{"file":"github.com/hashicorp/raft@v1.7.3/file_snapshot.go","func":"github.com/hashicorp/raft.(*FileSnapshotStore).getSnapshots","level":"warning","msg":"found temporary snapshot","name":"2-108-1795376563912.tmp","time":"2026-11-22T19:43:09.400Z"}'
      other:
        - '{"error":"failed to create snapshot: write /etc/ziti/small/ctrl3/snapshots/2-108-1795376563912.tmp/meta.json: no space left on device","file":"github.com/hashicorp/raft@v1.7.3/snapshot.go","func":"github.com/hashicorp/raft.(*Raft).runSnapshots","level":"error","msg":"failed to take snapshot","time":"2026-11-22T19:42:43.913Z"}'

  - id: raft-commit-logs-failed
    title: Raft log could not be written
    category: storage
    severity: critical
    when:
      - msg: {is: failed to commit logs}
      - msg: {is: failed to append to logs}
    meaning: >-
      This node could not save log entries in `raft.db`. A leader (`failed to commit logs`) gives up leadership; a
      follower (`failed to append to logs`) cannot confirm entries and does not count for the quorum of writes.
    causes:
      - disk full - the error says `no space left on device`
      - failing or read-only disk - `input/output error` or `read-only file system`
      - the process is shutting down and `raft.db` is closed - shutdown lines are just before it; ignore it then
    remedy: >-
      Free space or repair the volume, then restart the controller. If `raft.db` is damaged, give the node fresh data;
      `zlog rules show recipe-rejoin-node` tells the steps.
    references: ["https://netfoundry.io/docs/openziti/reference/ha/operations"]
    samples:
      match:
        - '{"error":"write /etc/ziti/small/ctrl3/raft.db: no space left on device","file":"github.com/hashicorp/raft@v1.7.3/raft.go","func":"github.com/hashicorp/raft.(*Raft).appendEntries","level":"error","msg":"failed to append to logs","time":"2026-11-22T19:42:35.955Z"}'
        - '{"error":"write /var/lib/ziti/ctrl1/raft.db: input/output error","file":"github.com/hashicorp/raft@v1.7.3/raft.go","func":"github.com/hashicorp/raft.(*Raft).dispatchLogs","level":"error","msg":"failed to commit logs","time":"2026-11-22T19:42:35.955Z"}'
      other:
        - '{"error":"error dialing peer tls:127.0.1.3:6262: dial tcp 127.0.1.3:6262: connect: connection refused","file":"github.com/hashicorp/raft@v1.7.1/replication.go","func":"github.com/hashicorp/raft.(*Raft).replicateTo","level":"error","msg":"failed to appendEntries to","peer":{"Suffrage":0,"ID":"ctrl3","Address":"tls:127.0.1.3:6262"},"time":"2026-11-22T19:38:00.096Z"}'

  - id: raft-persist-vote-failed
    title: Vote could not be stored
    category: storage
    severity: critical
    when:
      - {msg: failed to persist vote}
    meaning: >-
      A voter must write its vote to `raft.db` before it answers, so that it cannot vote twice in a term. It could not
      write it and gave no vote: this node does not count in elections.
    causes:
      - disk full - the error says `no space left on device`
      - failing or read-only disk - `input/output error` or `read-only file system`
    remedy: >-
      Free space or repair the volume, then restart the controller. If `raft.db` is damaged, give the node fresh data;
      `zlog rules show recipe-rejoin-node` tells the steps.
    samples:
      match:
        - '{"error":"write /var/lib/ziti/ctrl3/raft.db: no space left on device","file":"github.com/hashicorp/raft@v1.7.3/raft.go","func":"github.com/hashicorp/raft.(*Raft).requestVote","level":"error","msg":"failed to persist vote","time":"2026-11-22T19:42:35.955Z"}'
      other:
        - '{"error":"error dialing peer tls:127.0.3.2:6262: dial tcp 127.0.3.2:6262: connect: connection refused","file":"github.com/hashicorp/raft@v1.7.1/raft.go","func":"github.com/hashicorp/raft.(*Raft).preElectSelf.(*Raft).preElectSelf.func1.func2","level":"error","msg":"failed to make requestVote RPC","target":{"Suffrage":0,"ID":"ctrl2","Address":"tls:127.0.3.2:6262"},"term":3,"time":"2026-11-22T20:15:34.263Z"}'

  - id: raft-restore-snapshot-failed
    title: Snapshot could not be restored
    category: storage
    severity: critical
    when:
      - msg: {prefix: failed to restore snapshot}
      - {msg: failed to load any existing snapshots}
      - msg: {prefix: failed to open snapshot}
    meaning: >-
      A snapshot could not be read or applied. On a follower it is the one that the leader sent: its model database may be
      closed afterwards, so that the process keeps running and is still listed as a connected voter while it applies
      nothing. `failed to open snapshot` from a leader (next to `failed to send snapshot to`) is about its own copy, which
      it cannot send to a follower that needs it.
    causes:
      - "damaged or truncated snapshot - `CRC checksum failed`, `unexpected EOF` or `gzip: invalid header` in the error"
      - "snapshot restart loop of 1.1 - the process ended with status 0 after several `restoring from snapshot` lines, and the last restore failed"
      - disk full or permissions - the error names the file
    remedy: >-
      Give the node fresh data from the others; `zlog rules show recipe-rejoin-node` tells the steps. If it is the only
      node, it needs its last backup; see `zlog rules show recipe-restore-alone`.
    references: ["https://netfoundry.io/docs/openziti/reference/ha/operations"]
    samples:
      match:
        - '{"error":"failed to restore snapshot 2-205-1795378321883: unable to create gz reader for reading raft snapshot during restore: gzip: invalid header","file":"github.com/hashicorp/raft@v1.7.1/raft.go","func":"github.com/hashicorp/raft.(*Raft).installSnapshot","level":"error","msg":"failed to restore snapshot","time":"2026-11-22T20:12:01.902Z"}'
        - '{"error":"failed to load any existing snapshots","file":"github.com/hashicorp/raft@v1.7.3/api.go","func":"github.com/hashicorp/raft.(*Raft).restoreSnapshot","level":"error","msg":"failed to load any existing snapshots","time":"2026-11-22T20:12:01.902Z"}'
        - '{"error":"open /var/lib/ziti/ctrl3/snapshots/2-205-1795378321883/state.bin: no such file or directory","file":"github.com/hashicorp/raft@v1.7.3/api.go","func":"github.com/hashicorp/raft.(*Raft).restoreSnapshot","id":"2-205-1795378321883","level":"error","msg":"failed to open snapshot","time":"2026-11-22T20:12:01.902Z"}'
      other:
        - '{"error":"EOF","file":"github.com/hashicorp/raft@v1.7.1/replication.go","func":"github.com/hashicorp/raft.(*Raft).sendLatestSnapshot","id":"2-205-1795378307929","level":"error","msg":"failed to install snapshot","time":"2026-11-22T20:12:01.903Z"}'
        - '{"file":"github.com/openziti/ziti/controller/raft/fsm.go:202","func":"github.com/openziti/ziti/controller/raft.(*BoltDbFsm).Restore","level":"info","msg":"restoring from snapshot","time":"2026-11-22T20:12:01.899Z"}'

  - id: raft-crc-failed
    title: Snapshot file is damaged
    category: storage
    severity: critical
    when:
      - {msg: CRC checksum failed}
    meaning: >-
      The content of a saved snapshot does not match its checksum. The file changed or was cut off after it was written,
      so the snapshot cannot be used.
    causes:
      - disk error - other I/O errors in the kernel log
      - the files were copied or restored by hand - only the copied node is affected
    remedy: >-
      Check the disk. A member: give it fresh data; `zlog rules show recipe-rejoin-node` tells the steps. If it is the
      only node, it needs its last backup; see `zlog rules show recipe-restore-alone`.
    samples:
      match:
        - '{"computed":"3b1f9a20","file":"github.com/hashicorp/raft@v1.7.3/file_snapshot.go","func":"github.com/hashicorp/raft.(*FileSnapshotStore).Open","level":"error","msg":"CRC checksum failed","stored":"9f00e1aa","time":"2026-11-22T20:12:01.902Z"}'
      other:
        - '{"error":"failed to restore snapshot 2-205-1795378321883: unable to create gz reader for reading raft snapshot during restore: gzip: invalid header","file":"github.com/hashicorp/raft@v1.7.1/raft.go","func":"github.com/hashicorp/raft.(*Raft).installSnapshot","level":"error","msg":"failed to restore snapshot","time":"2026-11-22T20:12:01.902Z"}'
