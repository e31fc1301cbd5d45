# Raft log replication.
version: 1

signatures:
  - id: raft-append-rejected
    title: Raft follower rejected entries, so the leader is sending older ones
    category: raft
    severity: warning
    when:
      - {msg: "appendEntries rejected, sending older logs"}
    effect: append-rejected
    capture:
      peer: {shared: peer}
      address: {shared: address}
      next: next
    harmless: [{then: [raft-pipelining], within: 1m, same: [peer]}]
    harmless-note: >-
      This is expected while a follower catches up. It has done so once `pipelining replication` appears for that
      peer.
    meaning: >-
      {peer|The follower} is missing the previous entry, has a conflicting one or could not store the new ones. The
      leader resends from an earlier entry, or from the first if the follower's log is empty.
    causes:
      - A new member joined, which causes one message with `next` 1 right after `added peer, starting replication`.
      - A member restarted or was offline, which causes one message with `next` just past its last index.
      - >-
        The logs have diverged, in which case `next` keeps decreasing by one and the peer logs `previous log term
        mis-match`.
      - The follower's disk is full, in which case the message keeps recurring for that peer.
    steps:
      - check: If `pipelining replication` does not follow, check the peer's log.
      - repair: If the peer's history has diverged, reset the peer and rejoin it.
        command: zlog rules show recipe-rejoin-node
        warning: any change that exists only on the peer will be lost. Do not initialize it after the reset.
        risky: true
    samples:
      match:
        - '{"file":"github.com/hashicorp/raft@v1.7.1/replication.go","func":"github.com/hashicorp/raft.(*Raft).replicateTo","level":"warning","msg":"appendEntries rejected, sending older logs","next":1,"peer":{"Suffrage":0,"ID":"ctrl2","Address":"tls:127.0.1.2:6262"},"time":"2026-11-22T19:45:00.395Z"}'
        - '[71618.794] WARNING github.com/hashicorp/raft.(*Raft).replicateTo: {peer=[{Voter ctrl2 tls:127.0.3.2:6262}] next=[1]} appendEntries rejected, sending older logs'
      no-match:
        - '{"error":"EOF","file":"github.com/hashicorp/raft@v1.7.1/replication.go","func":"github.com/hashicorp/raft.(*Raft).replicateTo","level":"error","msg":"failed to appendEntries to","peer":{"Suffrage":0,"ID":"ctrl3","Address":"tls:127.0.1.3:6262"},"time":"2026-11-22T20:10:59.948Z"}'

  - id: raft-prev-log-term-mismatch
    title: Raft log term mismatch between follower and leader
    category: raft
    severity: error
    when:
      - {msg: previous log term mis-match}
    meaning: >-
      The follower and the leader have an entry at the same index, but from different terms. A few mismatches can be a
      former leader's uncommitted writes. Many, or any on a separately bootstrapped controller, mean that two histories
      were joined.
    causes:
      - >-
        A former leader rejoined with uncommitted writes, in which case one `clearing log suffix` follows, above every
        applied index.
      - >-
        The controller bootstrapped its own cluster, in which case it logged `entering leader state` before the join
        and applied entries are deleted.
      - A member's data directory was restored from backup, in which case its term or index went backward at a restart.
    steps:
      - check: Check whether this controller's data differs from the leader's.
        command: zlog rules show recipe-compare-clusters
        expect: no differences if only uncommitted entries were deleted. No repair is needed then.
      - repair: If it differs, and the leader has the data to keep, reset this controller and rejoin it.
        command: zlog rules show recipe-rejoin-node
        warning: any change that exists only on this controller will be lost. Do not initialize it after the reset.
        impact: reset
        risky: true
      - recipe: recipe-confirm-replication
    references: ["https://github.com/openziti/ziti/issues/2221"]
    samples:
      match:
        - '{"file":"github.com/hashicorp/raft@v1.7.1/raft.go","func":"github.com/hashicorp/raft.(*Raft).appendEntries","level":"warning","msg":"previous log term mis-match","ours":5,"remote":2,"time":"2026-11-22T20:11:48.416Z"}'
      no-match:
        - '{"candidate":"tls:127.0.3.2:6262","file":"github.com/hashicorp/raft@v1.7.1/raft.go","func":"github.com/hashicorp/raft.(*Raft).requestPreVote","last-candidate-term":5,"last-term":6,"level":"warning","msg":"rejecting pre-vote request since our last term is greater","time":"2026-11-22T19:40:06.072Z"}'

  - id: raft-clearing-log-suffix
    title: Raft follower truncated conflicting log entries
    category: raft
    severity: error
    when:
      - {msg: clearing log suffix}
    capture: [from, to]
    meaning: >-
      The entries from {from|one index} through {to|the last} conflicted with the leader's, which is harmless if they
      were uncommitted. Any that were already applied remain in the database, which then silently diverges from the
      leader's.
    resolved-meaning: >-
      The entries from {from|one index} through {to|the last} conflicted with the leader's, which was harmless if they
      were uncommitted. Any that had been applied were not removed from the database.
    causes:
      - A former leader had uncommitted writes, in which case `from` is above its highest applied index.
      - >-
        A separately bootstrapped controller joined the cluster, in which case `from` is at or below an index it had
        applied.
    steps:
      - check: Check whether this controller's data differs from the leader's.
        command: zlog rules show recipe-compare-clusters
        expect: no differences if only uncommitted entries were deleted. No repair is needed then.
      - repair: If it differs, and the leader has the data to keep, reset this controller and rejoin it.
        command: zlog rules show recipe-rejoin-node
        warning: any change that exists only on this controller will be lost. Do not initialize it after the reset.
        impact: reset
        risky: true
      - recipe: recipe-confirm-replication
    references: ["https://github.com/openziti/ziti/issues/2221"]
    samples:
      match:
        - '{"file":"github.com/hashicorp/raft@v1.7.1/raft.go","from":14,"func":"github.com/hashicorp/raft.(*Raft).appendEntries","level":"warning","msg":"clearing log suffix","time":"2026-11-22T20:11:48.425Z","to":22}'
      no-match:
        - '{"file":"github.com/hashicorp/raft@v1.7.3/snapshot.go","from":1,"func":"github.com/hashicorp/raft.(*Raft).compactLogsWithTrailing","level":"info","msg":"compacting logs","time":"2026-11-22T20:07:33.986Z","to":121}'

  - id: raft-get-log-not-found-leader
    title: Raft leader has compacted an entry that a follower needs
    category: raft
    severity: warning
    when:
      - {msg: {is: failed to get log}, error: log not found, func: setPreviousLog}
      - {msg: {is: failed to get log}, error: log not found, func: setNewLogs}
    harmless-note: Raft logs this error whenever it falls back to sending a snapshot.
    meaning: >-
      The follower is too far behind to catch up from the log, so the leader sends a snapshot. The follower normally
      exits within seconds of receiving it, to restart with the new database.
    causes:
      - The follower was down or partitioned during many writes.
      - A new member joined after the log was compacted.
      - >-
        The snapshot install keeps failing, in which case this repeats every few seconds with `failed to install
        snapshot`.
    remedy: >-
      Make sure that the follower restarts automatically. If this recurs, fix its connectivity or retain more entries
      with `trailingLogs` and `snapshotThreshold` under `cluster` (`raft` before 1.4).
    samples:
      match:
        - '{"error":"log not found","file":"github.com/hashicorp/raft@v1.7.1/replication.go","func":"github.com/hashicorp/raft.(*Raft).setPreviousLog","index":40,"level":"error","msg":"failed to get log","time":"2026-11-22T20:10:31.067Z"}'
        - 'time="2026-11-22T19:43:06Z" level=error msg="failed to get log" error="log not found" file=github.com/hashicorp/raft@v1.7.3/replication.go func="github.com/hashicorp/raft.(*Raft).setNewLogs" index=121'
      no-match:
        - '{"error":"log not found","file":"github.com/hashicorp/raft@v1.7.3/api.go","func":"github.com/hashicorp/raft.NewRaft","index":40,"level":"error","msg":"failed to get log","time":"2026-11-22T20:10:31.067Z"}'
        - '{"error":"log not found","file":"github.com/hashicorp/raft@v1.7.1/raft.go","func":"github.com/hashicorp/raft.(*Raft).appendEntries","last-index":0,"level":"warning","msg":"failed to get previous log","previous-index":5,"time":"2026-11-22T19:45:00.395Z"}'

  - id: raft-log-entry-missing
    title: Controller cannot read an entry in its own Raft log
    category: raft
    severity: critical
    claim: cannot-serve
    when:
      - {msg: {is: failed to get log}, func: raft.NewRaft}
      - {msg: {is: failed to get log}, func: processLogs}
    meaning: The local log has a gap or is corrupt, so the controller exits.
    causes:
      - The `raft.db` file was replaced, truncated or restored without its snapshots.
      - cause: The disk has read errors, or the file is corrupt.
        if: {not-text: [log not found]}
    steps:
      - check: Check for disk errors. Do not try to repair the file.
        command: '@show-disk-errors'
        expect: no output. Otherwise, replace the disk first.
        run-on: the controller's host
      - check: Check that the other members have a leader.
        command: '@cluster list'
        expect: a leader other than this controller. Do not continue without one.
        run-on: another member
      - repair: If the other members have a leader, reset this controller and rejoin it.
        command: zlog rules show recipe-rejoin-node
        warning: any change that exists only on this controller will be lost. Do not initialize it after the reset.
        impact: reset
        risky: true
      - recipe: recipe-confirm-replication
    samples:
      match:
        - '{"error":"log not found","file":"github.com/hashicorp/raft@v1.7.3/api.go","func":"github.com/hashicorp/raft.NewRaft","index":40,"level":"error","msg":"failed to get log","time":"2026-11-22T20:10:31.067Z"}'
        - '{"error":"log not found","file":"github.com/hashicorp/raft@v1.7.3/raft.go","func":"github.com/hashicorp/raft.(*Raft).processLogs","index":41,"level":"error","msg":"failed to get log","time":"2026-11-22T20:10:31.067Z"}'
      no-match:
        - '{"error":"log not found","file":"github.com/hashicorp/raft@v1.7.1/replication.go","func":"github.com/hashicorp/raft.(*Raft).setPreviousLog","index":40,"level":"error","msg":"failed to get log","time":"2026-11-22T20:10:31.067Z"}'

  - id: raft-newer-term-stop-replication
    title: Raft leader found a peer with a newer term
    category: raft
    severity: warning
    when:
      - {msg: "peer has newer term, stopping replication"}
    effect: newer-term
    capture:
      peer: {shared: peer}
      address: {shared: address}
    harmless-note: This is expected during a transfer or failover, even though Raft logs it as an error.
    meaning: >-
      The leader stops replicating and steps down. If this immediately follows `updating configuration` for the same
      peer, the added controller has its own Raft history.
    causes:
      - Leadership moved normally, in which case another controller logs `election won` with the higher term.
      - The leader was paused or partitioned and missed an election, in which case its log has a gap just before.
      - >-
        The newly added controller had bootstrapped its own cluster, if this comes within a second of `updating
        configuration`.
    steps:
      - check: If the peer was just added, check whether it had led a cluster of its own before that.
        command: "@log ziti-controller | @search 'entering leader state'"
        expect: no line from before it was added, unless it led its own cluster.
        run-on: the peer's host
      - repair: >-
          If the peer had bootstrapped its own cluster and its data is not needed, reset the peer and rejoin it. A
          leader change needs no action.
        command: zlog rules show recipe-rejoin-node
        warning: any change that exists only on the peer will be lost. Do not initialize it after the reset.
        risky: true
    references: ["https://github.com/openziti/ziti/issues/2221"]
    samples:
      match:
        - '{"file":"github.com/hashicorp/raft@v1.7.1/replication.go","func":"github.com/hashicorp/raft.(*Raft).handleStaleTerm","level":"error","msg":"peer has newer term, stopping replication","peer":{"Suffrage":0,"ID":"ctrl3","Address":"tls:127.0.3.3:6262"},"time":"2026-11-22T20:11:46.179Z"}'
      no-match:
        - '{"file":"github.com/hashicorp/raft@v1.7.1/raft.go","func":"github.com/hashicorp/raft.(*Raft).startStopReplication","last-index":40,"level":"info","msg":"removed peer, stopping replication","peer":"ctrl3","time":"2026-11-22T20:12:02.860Z"}'

  - id: raft-heartbeat-failed
    title: Raft leader failed to send a heartbeat
    category: raft
    severity: warning
    when:
      - {msg: failed to heartbeat to}
    harmless-note: >-
      Expect about one every two seconds while a member is down or restarting. The cluster works as long as it has
      quorum.
    meaning: >-
      The leader cannot reach the follower at {field.peer|its advertised address}. A single down member can generate
      thousands of these messages.
    causes:
      - cause: Nothing accepts connections at the follower's address, as when it is stopped.
        confirmed-by: [connection refused]
        if: {state: connect-fails}
      - cause: The network or a firewall is dropping traffic, or the follower's host has stalled.
        confirmed-by: [i/o timeout, context deadline exceeded]
        if: {state: connect-fails}
      - cause: The controllers do not trust each other's certificates.
        confirmed-by: [x509, 'remote error: tls']
        if: {state: tls-fails}
      - cause: The follower stalled or closed the connection, which does not indicate corrupt data.
        confirmed-by: [EOF, connection closed, msgpack decode error]
      - cause: This controller is older than 1.2.1, and the newer follower rejects its connection.
        if: {text: [no conn id in connect request]}
    remedy: Start the follower, open its port, fix the certificates or align the versions, depending on the error.
    samples:
      match:
        - '{"backoff time":10000000,"error":"error dialing peer tls:127.0.1.3:6262: dial tcp 127.0.1.3:6262: connect: connection refused","file":"github.com/hashicorp/raft@v1.7.1/replication.go","func":"github.com/hashicorp/raft.(*Raft).heartbeat","level":"error","msg":"failed to heartbeat to","peer":"tls:127.0.1.3:6262","time":"2026-11-22T19:38:00.334Z"}'
        - '{"backoff time":10000000,"error":"msgpack decode error [pos 3680]: timeout","file":"github.com/hashicorp/raft@v1.7.1/replication.go","func":"github.com/hashicorp/raft.(*Raft).heartbeat","level":"error","msg":"failed to heartbeat to","peer":"tls:10.99.1.3:6262","time":"2026-11-22T19:36:35.716Z"}'
      no-match:
        - '{"file":"github.com/hashicorp/raft@v1.7.1/raft.go","func":"github.com/hashicorp/raft.(*Raft).runFollower","last-leader-addr":"","last-leader-id":"","level":"warning","msg":"heartbeat timeout reached, starting election","time":"2026-11-22T19:44:55.367Z"}'

  - id: raft-appendentries-failed
    title: Raft leader failed to replicate entries to a follower
    category: raft
    severity: warning
    when:
      - {msg: failed to appendEntries to}
      - {msg: failed to pipeline appendEntries}
      - {msg: failed to start pipeline replication to}
    harmless-note: This is expected alongside failed heartbeats while a member is down or restarting.
    meaning: >-
      {field.peer.ID|The follower} falls behind until replication resumes.
    causes:
      - The follower is unreachable, in which case heartbeats to it fail with the same error.
      - cause: Both controllers dialed simultaneously, and the duplicate connection was harmlessly dropped.
        if: {text: [already present]}
    remedy: If the follower has not recovered, resolve the problem reported in `error`.
    samples:
      match:
        - '{"error":"error dialing peer tls:127.0.1.3:6262: dial tcp 127.0.1.3:6262: connect: connection refused","file":"github.com/hashicorp/raft@v1.7.1/replication.go","func":"github.com/hashicorp/raft.(*Raft).replicateTo","level":"error","msg":"failed to appendEntries to","peer":{"Suffrage":0,"ID":"ctrl3","Address":"tls:127.0.1.3:6262"},"time":"2026-11-22T19:38:00.096Z"}'
        - '{"error":"connection closed","file":"github.com/hashicorp/raft@v1.7.1/replication.go","func":"github.com/hashicorp/raft.(*Raft).pipelineSend","level":"error","msg":"failed to pipeline appendEntries","peer":{"Suffrage":0,"ID":"ctrl3","Address":"tls:127.0.1.3:6262"},"time":"2026-11-22T19:37:59.998Z"}'
        - '{"error":"EOF","file":"github.com/hashicorp/raft@v1.7.3/replication.go","func":"github.com/hashicorp/raft.(*Raft).replicate","level":"error","msg":"failed to start pipeline replication to","peer":{"Suffrage":0,"ID":"ctrl3","Address":"tls:127.0.1.3:6262"},"time":"2026-11-22T19:37:59.998Z"}'
      no-match:
        - '{"file":"github.com/hashicorp/raft@v1.7.1/replication.go","func":"github.com/hashicorp/raft.(*Raft).replicateTo","level":"warning","msg":"appendEntries rejected, sending older logs","next":1,"peer":{"Suffrage":0,"ID":"ctrl2","Address":"tls:127.0.1.2:6262"},"time":"2026-11-22T19:45:00.395Z"}'
        - '{"file":"github.com/hashicorp/raft@v1.7.1/replication.go","func":"github.com/hashicorp/raft.(*Raft).pipelineReplicate","level":"info","msg":"aborting pipeline replication","peer":{"Suffrage":0,"ID":"ctrl1","Address":"tls:127.0.3.1:6262"},"time":"2026-11-22T19:55:10.629Z"}'

  - id: raft-peer-added
    title: Raft leader started replicating to a member
    category: raft
    severity: info
    when:
      - {msg: "added peer, starting replication"}
    effect: member-added
    capture:
      peer: {shared: peer}
      address: {shared: address}
    meaning: A new leader logs this for every other member, and an existing leader logs it when a member is added.
    causes:
      - A member was added, if `updating configuration` appears just before.
      - A leader was elected, if `entering leader state` appears just before.
    samples:
      match:
        - '{"file":"github.com/hashicorp/raft@v1.7.1/raft.go","func":"github.com/hashicorp/raft.(*Raft).startStopReplication","level":"info","msg":"added peer, starting replication","peer":"ctrl2","time":"2026-11-22T19:45:00.378Z"}'
        - '[71618.777]    INFO github.com/hashicorp/raft.(*Raft).startStopReplication: {peer=[ctrl2]} added peer, starting replication'
      no-match:
        - '{"file":"github.com/hashicorp/raft@v1.7.1/raft.go","func":"github.com/hashicorp/raft.(*Raft).startStopReplication","last-index":40,"level":"info","msg":"removed peer, stopping replication","peer":"ctrl3","time":"2026-11-22T20:12:02.860Z"}'

  - id: raft-initial-config
    title: Controller loaded its initial Raft configuration
    category: raft
    severity: info
    when:
      - {msg: {is: initial configuration}}
    effect: configured
    capture:
      servers: servers
      index: index
    meaning: >-
      The message shows the membership stored on disk. Index 0 with servers `[[]]` means that the data directory is
      empty.
    causes:
      - >-
        The controller started. On an existing member, index 0 indicates lost data, and the same index at every
        startup means that its configuration has not advanced.
    samples:
      match:
        - '{"file":"github.com/hashicorp/raft@v1.7.1/api.go","func":"github.com/hashicorp/raft.NewRaft","index":0,"level":"info","msg":"initial configuration","servers":"[[]]","time":"2026-11-22T19:44:53.783Z"}'
        - '[71611.249]    INFO github.com/hashicorp/raft.NewRaft: {servers=[[[]]] index=[0]} initial configuration'
      no-match:
        - '{"command":0,"file":"github.com/hashicorp/raft@v1.7.1/raft.go","func":"github.com/hashicorp/raft.(*Raft).appendConfigurationEntry","level":"info","msg":"updating configuration","server-addr":"tls:127.0.1.2:6262","server-id":"ctrl2","servers":"[[{Suffrage:Voter ID:ctrl1 Address:tls:127.0.1.1:6262} {Suffrage:Voter ID:ctrl2 Address:tls:127.0.1.2:6262}]]","time":"2026-11-22T19:45:00.376Z"}'

  - id: raft-transfer-timeout
    title: Raft leadership transfer failed
    category: raft
    severity: warning
    symptom: true # its reason says why, and leadership-transfer-failed repeats a failed command
    when:
      - {error: error transferring leadership}
      - {msg: error transferring leadership}
      - {msg: cannot transfer leadership to itself}
      - {error: no cluster node found with id}
      - {msg: no cluster node found with id}
      - {error: is not a voting member}
      - {msg: is not a voting member}
    unless:
      - {msg: leadership transfer to preferred leader failed}
    meaning: The transfer was rejected or did not finish in time.
    steps:
      - check: Choose a new leader.
        command: '@cluster list'
        expect: another member with VOTER and CONNECTED true. If there is none, start or add one first.
        run-on: the leader
      - repair: Transfer leadership to that member.
        command: '@cluster transfer-leadership {.node-id|its ID in the member list}'
        run-on: the leader
        warning: writes fail for a few seconds.
      - confirm: Confirm that it has taken over.
        command: '@cluster list'
        expect: true in its LEADER column.
        run-on: any member
    samples:
      match:
        - '{"error":"error transferring leadership: leadership transfer timeout","level":"error","msg":"failed to transfer leadership","time":"2026-11-22T19:33:06.328Z"}'
        - '{"error":"no cluster node found with id ctrl9","level":"error","msg":"failed to transfer leadership","time":"2026-11-22T19:33:06.328Z"}'
        - '{"error":"cluster node ctrl4 is not a voting member","level":"error","msg":"failed to transfer leadership","time":"2026-11-22T19:33:06.328Z"}'
        - '{"_context":"ch{agent}-\u003eu{existing}-\u003ei{PKoP}","file":"github.com/openziti/ziti/v2/common/handler_common/common.go:35","func":"github.com/openziti/ziti/v2/common/handler_common.SendOpResult","level":"error","msg":"agent error performing cluster.transfer-leadership: (cluster node ctrl4 is not a voting member)","operation":"cluster.transfer-leadership","time":"2026-11-22T19:33:06.328Z"}'
        - '{"_context":"ch{agent}-\u003eu{existing}-\u003ei{PKoP}","file":"github.com/openziti/ziti/common/handler_common/common.go:34","func":"github.com/openziti/ziti/common/handler_common.SendOpResult","level":"error","msg":"agent error performing cluster.transfer-leadership: (error transferring leadership: leadership transfer timeout)","operation":"cluster.transfer-leadership","time":"2026-11-22T19:33:06.328Z"}'
        - '{"_context":"ch{agent}-\u003eu{existing}-\u003ei{PKoP}","file":"github.com/openziti/ziti/common/handler_common/common.go:34","func":"github.com/openziti/ziti/common/handler_common.SendOpResult","level":"error","msg":"agent error performing cluster.transfer-leadership: (no cluster node found with id ctrl9)","operation":"cluster.transfer-leadership","time":"2026-11-22T19:33:06.328Z"}'
        - '{"file":"github.com/hashicorp/raft@v1.7.3/raft.go","func":"github.com/hashicorp/raft.(*Raft).initiateLeadershipTransfer","level":"info","msg":"cannot transfer leadership to itself","time":"2026-11-22T19:33:06.328Z"}'
      no-match:
        - '{"error":"error transferring leadership: leadership transfer timeout","file":"github.com/openziti/ziti/v2/controller/raft/raft.go:783","func":"github.com/openziti/ziti/v2/controller/raft.(*Controller).transferToPreferredLeader","level":"warning","msg":"leadership transfer to preferred leader failed, will try next","targetPeer":"ctrl2","time":"2026-11-22T19:33:06.328Z"}'
        - '{"_context":"ch{ctrl.mesh}-\u003eu{classic}-\u003ei{6Obr}","file":"github.com/openziti/ziti/controller/handler_peer_ctrl/transfer_leadership.go:59","func":"github.com/openziti/ziti/controller/handler_peer_ctrl.(*transferLeadershipHandler).handleTransferLeadership","level":"info","msg":"received transfer leadership id: ctrl2","time":"2026-11-22T20:12:02.858Z"}'

  - id: raft-cant-bootstrap
    title: 'Cluster bootstrap failed: Raft state already exists'
    category: raft
    severity: error
    when:
      - {error: bootstrap only works on new clusters}
      - {msg: bootstrap only works on new clusters}
    meaning: The controller's Raft log is empty, but it has a term from an existing cluster. Nothing was changed.
    causes:
      - A leader already lists this controller as a member and has contacted it, so it should join instead.
      - Part of an old data directory remains, or `raft.db` was replaced.
    steps:
      - check: If the controller should join a cluster, do not initialize it, and check whether it is already listed.
        command: '@cluster list'
        run-on: a member of the cluster
      - repair: If it should join an existing cluster and holds unneeded data from an old installation, reset it.
        command: zlog rules show recipe-fresh-data
        warning: any change that exists only on this controller will be lost. Do not initialize it after the reset.
        impact: reset
        risky: true
    samples:
      match:
        - '{"_context":"ch{agent}-\u003eu{existing}-\u003ei{PKoP}","file":"github.com/openziti/ziti/common/handler_common/common.go:34","func":"github.com/openziti/ziti/common/handler_common.SendOpResult","level":"error","msg":"agent error performing init.edge: (unable to bootstrap command dispatcher (failed to bootstrap cluster (bootstrap only works on new clusters)))","operation":"init.edge","time":"2026-11-22T19:33:06.328Z"}'
        - '{"error":"failed to bootstrap cluster: bootstrap only works on new clusters","level":"panic","msg":"error bootstrapping raft","time":"2026-11-22T19:33:06.328Z"}'
      no-match:
        - '{"file":"github.com/openziti/ziti/controller/raft/raft.go:685","func":"github.com/openziti/ziti/controller/raft.(*Controller).Bootstrap","level":"info","msg":"raft already bootstrapped","time":"2026-11-22T20:10:58.894Z"}'

  - id: raft-transport-decode-error
    title: Raft connection closed in the middle of a message
    category: raft
    severity: warning
    when:
      - {msg: failed to decode incoming command}
      - {msg: failed to flush response}
    harmless-note: >-
      This is expected around restarts, elections and brief stalls, and does not indicate corruption. Raft reconnects
      automatically.
    meaning: >-
      A request could not be fully read, or its response could not be sent. `unknown rpc type` means that the
      remainder of an abandoned message was read as a new one.
    causes:
      - The peer stopped or changed roles, in which case `peer disconnected` or an election appears in the same second.
      - One of the controllers stalled, in which case timeouts to the same peer appear just before.
      - The controllers run incompatible versions, if the errors persist without restarts.
    remedy: If the errors persist outside restarts and elections, compare the controllers' versions.
    samples:
      match:
        - '{"error":"unknown rpc type 160","file":"github.com/hashicorp/raft@v1.7.1/net_transport.go","func":"github.com/hashicorp/raft.(*NetworkTransport).handleConn","level":"error","msg":"failed to decode incoming command","time":"2026-11-22T19:40:06.766Z"}'
        - '{"error":"connection closed","file":"github.com/hashicorp/raft@v1.7.1/net_transport.go","func":"github.com/hashicorp/raft.(*NetworkTransport).handleConn","level":"error","msg":"failed to flush response","time":"2026-11-22T20:11:46.183Z"}'
      no-match:
        - '{"error":"invalid message type","file":"github.com/openziti/ziti/controller/raft/fsm.go:252","func":"github.com/openziti/ziti/controller/raft.(*BoltDbFsm).Apply","index":8,"level":"error","msg":"failed to create command","time":"2026-11-22T19:18:07.212Z"}'

  - id: raft-msgpack-decode
    title: Raft could not read a peer's message (msgpack decode error)
    category: raft
    severity: warning
    when:
      - {error: "msgpack decode error [pos "}
    harmless-note: Occasional errors are harmless and do not indicate corrupt data. Raft reconnects automatically.
    meaning: >-
      Raft reports read timeouts as decode errors. `timeout` means that the peer did not respond, and `invalid byte
      descriptor` means that a late response to an earlier request arrived.
    causes:
      - The peer is stalled or overloaded, in which case it also misses heartbeats.
      - The peer just restarted or disconnected, if there are only a few messages.
    remedy: Check the unresponsive peer's CPU, disk and network.
    samples:
      match:
        - '{"backoff time":10000000,"error":"msgpack decode error [pos 3680]: timeout","file":"github.com/hashicorp/raft@v1.7.1/replication.go","func":"github.com/hashicorp/raft.(*Raft).heartbeat","level":"error","msg":"failed to heartbeat to","peer":"tls:10.99.1.3:6262","time":"2026-11-22T19:36:35.716Z"}'
        - '{"error":"msgpack decode error [pos 68]: invalid byte descriptor for decoding bytes, got: 0x0","file":"github.com/hashicorp/raft@v1.7.1/raft.go","func":"github.com/hashicorp/raft.(*Raft).preElectSelf.(*Raft).preElectSelf.func1.func2","level":"error","msg":"failed to make requestVote RPC","target":{"Suffrage":0,"ID":"ctrl1","Address":"tls:127.0.1.1:6262"},"term":3,"time":"2026-11-22T19:38:03.230Z"}'
      no-match:
        - '{"error":"unknown rpc type 160","file":"github.com/hashicorp/raft@v1.7.1/net_transport.go","func":"github.com/hashicorp/raft.(*NetworkTransport).handleConn","level":"error","msg":"failed to decode incoming command","time":"2026-11-22T19:40:06.766Z"}'

  - id: raft-pipelining
    title: Raft replication to a follower is healthy
    category: raft
    severity: info
    when:
      - {"msg": {"is": "pipelining replication"}}
    effect: replicating
    capture:
      peer: {shared: peer}
      address: {shared: address}
      suffrage: {shared: suffrage}
    meaning: The follower accepted the leader's entries and now receives new ones continuously.
    samples:
      match:
        - '{"file":"github.com/hashicorp/raft@v1.7.1/replication.go","func":"github.com/hashicorp/raft.(*Raft).pipelineReplicate","level":"info","msg":"pipelining replication","peer":{"Suffrage":0,"ID":"ctrl2","Address":"tls:127.0.2.2:6262"},"time":"2026-11-22T19:32:20.139Z"}'
      no-match:
        - '{"file":"github.com/hashicorp/raft@v1.7.1/replication.go","func":"github.com/hashicorp/raft.(*Raft).pipelineReplicate","level":"info","msg":"aborting pipeline replication","peer":{"Suffrage":0,"ID":"ctrl2","Address":"tls:127.0.2.2:6262"},"time":"2026-11-22T19:32:32.235Z"}'
