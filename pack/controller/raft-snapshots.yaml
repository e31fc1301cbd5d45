version: 1

signatures:
  - id: raft-installing-snapshot
    title: Leader sends a snapshot to a follower
    category: raft
    severity: info
    when:
      - {msg: installing snapshot on}
      - {msg: {is: opening snapshot}}
    meaning: >-
      The follower `peer` is so far behind that the leader sends the whole database. Raft up to 1.7.1 (OpenZiti v1.1)
      does not print these two lines.
    causes:
      - "The follower was away while many writes came in."
      - "A new member joined a cluster that has shortened its log."
      - "It returns every few seconds: the follower cannot load it; see `failed to install snapshot`."
    samples:
      match:
        - '{"file":"github.com/hashicorp/raft@v1.7.3/replication.go","func":"github.com/hashicorp/raft.(*Raft).sendLatestSnapshot","id":"2-286-1795376582331","level":"info","msg":"installing snapshot on","peer":"ctrl3","size":219207,"time":"2026-11-22T19:43:06.849Z"}'
        - '{"file":"github.com/hashicorp/raft@v1.7.3/replication.go","func":"github.com/hashicorp/raft.(*Raft).sendLatestSnapshot","id":"2-286-1795376582331","level":"info","msg":"opening snapshot","time":"2026-11-22T19:43:06.849Z"}'
      other:
        - '{"file":"github.com/hashicorp/raft@v1.7.3/file_snapshot.go","func":"github.com/hashicorp/raft.(*FileSnapshotStore).Create","level":"info","msg":"creating new snapshot","path":"/var/lib/ziti/ctrl2/snapshots/2-219-1795378053975.tmp","time":"2026-11-22T20:07:33.975Z"}'

  - id: raft-install-snapshot-failed
    title: Snapshot did not reach the follower
    category: raft
    severity: error
    when:
      - {msg: failed to install snapshot}
      - {msg: failed to send snapshot to}
    capture:
      error: error
    meaning: >-
      The leader could not send a snapshot to a follower; the follower stays behind until it works. The `error` can
      mislead: EOF looks like a network failure, but it also comes when the follower ended itself after it got the
      snapshot, or could not unpack it.
    causes:
      - "connection refused: the follower is down."
      - "EOF: the follower ended during the transfer; look for `restoring from snapshot` as the last line of its log, or for `failed to restore snapshot`."
      - "no space left on device: the follower's disk is full; the error comes from the follower."
      - "timeout: the snapshot is too big for the network, or the follower hangs."
    remedy: >-
      Read the follower's log of the same second. Free its disk, repair the network, or restart it. If it gets the same
      snapshot again and again, give it fresh data; `zlog rules show recipe-rejoin-node` tells the steps.
    samples:
      match:
        - '{"error":"EOF","file":"github.com/hashicorp/raft@v1.7.1/replication.go","func":"github.com/hashicorp/raft.(*Raft).sendLatestSnapshot","id":"2-174-1795378243956","level":"error","msg":"failed to install snapshot","time":"2026-11-22T20:10:59.948Z"}'
        - '{"error":"EOF","file":"github.com/hashicorp/raft@v1.7.1/replication.go","func":"github.com/hashicorp/raft.(*Raft).replicateTo","level":"error","msg":"failed to send snapshot to","peer":{"Suffrage":0,"ID":"ctrl3","Address":"tls:127.0.1.3:6262"},"time":"2026-11-22T20:10:59.948Z"}'
      other:
        - '{"error":"failed to restore snapshot 2-205-1795378321883: unable to create gz reader for reading raft snapshot during restore: gzip: invalid header","file":"github.com/hashicorp/raft@v1.7.1/raft.go","func":"github.com/hashicorp/raft.(*Raft).installSnapshot","level":"error","msg":"failed to restore snapshot","time":"2026-11-22T20:12:01.902Z"}'
        - '{"error":"nothing new to snapshot","file":"github.com/hashicorp/raft@v1.7.1/snapshot.go","func":"github.com/hashicorp/raft.(*Raft).runSnapshots","level":"error","msg":"failed to take snapshot","time":"2026-11-22T20:11:36.113Z"}'

  - id: raft-snapshot-installed
    title: Follower took a snapshot
    category: raft
    severity: info
    when:
      - {msg: Installed remote snapshot}
    meaning: >-
      The follower has caught up with a snapshot from the leader. A controller that was already working ends its process
      about five seconds later, with exit code 0, to start again with the new database.
    causes:
      - "The node was away for long, or joined after the log was shortened."
    remedy: 'Make sure that a service manager restarts the controller also after exit code 0 (systemd: Restart=always).'
    samples:
      match:
        - '{"file":"github.com/hashicorp/raft@v1.7.3/raft.go","func":"github.com/hashicorp/raft.(*Raft).installSnapshot","level":"info","msg":"Installed remote snapshot","time":"2026-11-22T20:10:59.913Z"}'
      other:
        - '{"bytes":114040,"file":"github.com/hashicorp/raft@v1.7.1/raft.go","func":"github.com/hashicorp/raft.(*Raft).installSnapshot","level":"info","msg":"copied to local snapshot","time":"2026-11-22T20:10:59.913Z"}'

  - id: raft-skipping-old-log
    title: Entry was applied already
    category: raft
    severity: warning
    when:
      - {msg: skipping application of old log}
    normal: >-
      Raft skips an entry that the node has applied already, so that nothing is applied twice.
    meaning: Raft was asked to apply `index` although the node has already applied it.
    causes:
      - "After a snapshot was restored."
    remedy: 'Nothing.'
    samples:
      match:
        - '{"file":"github.com/hashicorp/raft@v1.7.3/raft.go","func":"github.com/hashicorp/raft.(*Raft).processLogs","index":40,"level":"warning","msg":"skipping application of old log","time":"2026-11-22T20:10:59.913Z"}'
      other:
        - '{"file":"github.com/openziti/ziti/controller/raft/fsm.go:130","func":"github.com/openziti/ziti/controller/raft.(*BoltDbFsm).Apply","index":40,"level":"debug","msg":"skipping replay of command","time":"2026-11-22T20:10:59.913Z"}'

  - id: snapshot-restoring
    title: Controller restores its database from a snapshot
    category: raft
    severity: info
    when:
      - {msg: {is: restoring from snapshot}}
    meaning: >-
      The controller replaces its database with a snapshot, from the leader or from its own disk at a start. A v1.1
      controller that was already running prints only this and then ends with exit code 0, without another message.
    causes:
      - "A snapshot came from the leader because the node was far behind."
      - "The node found a snapshot on its disk at the start."
      - "It comes at every start and the process ends each time: the restore does not finish; v1.1 is known for this."
    remedy: >-
      Make sure that a service manager restarts the controller also after exit code 0. If it happens again and again, give
      it fresh data; `zlog rules show recipe-rejoin-node` tells the steps.
    samples:
      match:
        - '{"file":"github.com/openziti/ziti/controller/raft/fsm.go:202","func":"github.com/openziti/ziti/controller/raft.(*BoltDbFsm).Restore","level":"info","msg":"restoring from snapshot","time":"2026-11-22T20:10:59.922Z"}'
        - '{"file":"github.com/openziti/ziti/v2/controller/raft/fsm.go:395","func":"github.com/openziti/ziti/v2/controller/raft.(*BoltDbFsm).Restore","level":"info","msg":"restoring from snapshot","time":"2026-11-22T20:10:59.922Z"}'
      other:
        - '{"currentIndex":40,"file":"github.com/openziti/ziti/controller/raft/fsm.go:328","func":"github.com/openziti/ziti/controller/raft.(*BoltDbFsm).Restore","level":"info","msg":"snapshot index is \u003c= current index, no need to restore snapshot","newIndex":40,"time":"2026-11-22T20:10:59.922Z"}'

  - id: snapshot-not-newer
    title: Snapshot is not newer than the database
    category: raft
    severity: info
    versions: ">=1.2.0"
    when:
      - {msg: "current index, no need to restore snapshot"}
    meaning: >-
      The controller found a snapshot, but its database is already as new (`newIndex` and `currentIndex`), so it keeps the
      database.
    causes:
      - "An ordinary restart."
    samples:
      match:
        - '{"currentIndex":40,"file":"github.com/openziti/ziti/controller/raft/fsm.go:328","func":"github.com/openziti/ziti/controller/raft.(*BoltDbFsm).Restore","level":"info","msg":"snapshot index is \u003c= current index, no need to restore snapshot","newIndex":40,"time":"2026-11-22T20:10:59.922Z"}'
      other:
        - '{"currentIndex":40,"file":"github.com/openziti/ziti/controller/raft/fsm.go:326","func":"github.com/openziti/ziti/controller/raft.(*BoltDbFsm).Restore","level":"info","msg":"new index is greater than current index, restoring snapshot","newIndex":67,"time":"2026-11-22T20:10:59.922Z"}'

  - id: raft-snapshot-received
    title: "A follower took over a snapshot from the leader"
    category: raft
    severity: info
    when:
      - {"msg": {"is": "copied to local snapshot"}}
    effect: snapshot-received
    meaning: "The follower was further behind than the leader's log reaches back, so the leader sent its whole state."
    samples:
      match:
        - '{"bytes":114040,"file":"github.com/hashicorp/raft@v1.7.1/raft.go","func":"github.com/hashicorp/raft.(*Raft).installSnapshot","level":"info","msg":"copied to local snapshot","time":"2026-11-22T20:10:59.913Z"}'
      other:
        - '{"file":"github.com/hashicorp/raft@v1.7.1/snapshot.go","level":"info","msg":"starting snapshot up to","index":67,"time":"2026-11-22T20:10:29.991Z"}'
