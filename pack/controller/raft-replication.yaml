version: 1

signatures:
  - id: raft-append-rejected
    title: Leader steps back to an older entry for a follower
    category: raft
    severity: warning
    when:
      - {msg: "appendEntries rejected, sending older logs"}
    effect: append-rejected
    capture:
      peer: {shared: peer}
      address: {shared: address}
      next: next
    normal: >-
      A follower is catching up, and this is the leader's line for it: the follower said that its log is shorter, and the
      leader resends from index `next`. When `pipelining replication` follows for the same peer, the follower has caught
      up.
    meaning: >-
      A follower refused entries because it lacks the one before them, has another one in its place, or could not store
      them. The leader resends from index `next`; next 1 means that the follower's log is empty.
    causes:
      - "An empty member joined: next is 1, once, right after `added peer, starting replication`. Normal."
      - "A member was restarted or was away: one line, next is its last index plus one. Normal."
      - >-
        The two logs differ: many lines for one peer with next falling by one each time, next to `previous log term
        mis-match` on that peer.
      - "The follower cannot store what it gets (disk full): the line returns again and again for the same peer."
    remedy: >-
      Nothing if `pipelining replication` follows. If the line goes on for one peer, look at that peer's log first; if
      its history differs, give it fresh data; `zlog rules show recipe-rejoin-node` tells the steps.
    samples:
      match:
        - '{"file":"github.com/hashicorp/raft@v1.7.1/replication.go","func":"github.com/hashicorp/raft.(*Raft).replicateTo","level":"warning","msg":"appendEntries rejected, sending older logs","next":1,"peer":{"Suffrage":0,"ID":"ctrl2","Address":"tls:127.0.1.2:6262"},"time":"2026-11-22T19:45:00.395Z"}'
        - '[71618.794] WARNING github.com/hashicorp/raft.(*Raft).replicateTo: {peer=[{Voter ctrl2 tls:127.0.3.2:6262}] next=[1]} appendEntries rejected, sending older logs'
      other:
        - '{"error":"EOF","file":"github.com/hashicorp/raft@v1.7.1/replication.go","func":"github.com/hashicorp/raft.(*Raft).replicateTo","level":"error","msg":"failed to appendEntries to","peer":{"Suffrage":0,"ID":"ctrl3","Address":"tls:127.0.1.3:6262"},"time":"2026-11-22T20:10:59.948Z"}'

  - id: raft-prev-log-term-mismatch
    title: "Two histories: same index, different term"
    category: raft
    severity: error
    when:
      - {msg: previous log term mis-match}
    meaning: >-
      Follower and leader both have an entry at the same index, but it was written in different terms (`ours` and
      `remote`). Inside one cluster this can only be a few writes that an old leader never got confirmed. Many such
      lines, or lines on a node that had a cluster of its own, mean that two histories were joined.
    causes:
      - "An old leader returns with writes that nobody confirmed: a few lines, then one `clearing log suffix` above every applied index."
      - >-
        The node founded its own cluster before it was added: it logged `entering leader state` before the join, and
        applied entries are deleted.
      - "The data directory of one member was restored from a backup: its terms or indexes went back at a restart."
    remedy: If applied entries are deleted, give the node fresh data; `zlog rules show recipe-rejoin-node` tells the steps.
    references: ["https://github.com/openziti/ziti/issues/2221"]
    samples:
      match:
        - '{"file":"github.com/hashicorp/raft@v1.7.1/raft.go","func":"github.com/hashicorp/raft.(*Raft).appendEntries","level":"warning","msg":"previous log term mis-match","ours":5,"remote":2,"time":"2026-11-22T20:11:48.416Z"}'
      other:
        - '{"candidate":"tls:127.0.3.2:6262","file":"github.com/hashicorp/raft@v1.7.1/raft.go","func":"github.com/hashicorp/raft.(*Raft).requestPreVote","last-candidate-term":5,"last-term":6,"level":"warning","msg":"rejecting pre-vote request since our last term is greater","time":"2026-11-22T19:40:06.072Z"}'

  - id: raft-clearing-log-suffix
    title: Follower throws away the end of its own log
    category: raft
    severity: error
    when:
      - {msg: clearing log suffix}
    meaning: >-
      The entries `from` to `to` conflict with the leader's and are deleted. That is harmless only for entries that were
      never confirmed. Entries that this node had already applied stay in its database, because the database never goes
      back: from then on the node has other data than the leader, without a message.
    causes:
      - "An old leader had writes that were not confirmed when it lost the leadership: `from` is above the highest index that the node applied."
      - "A node with its own cluster was added to another one: `from` is at or below an index that it applied before the join."
    remedy: >-
      Compare `from` with the highest `index` in the node's apply lines. If applied entries were dropped, give the node
      fresh data; `zlog rules show recipe-rejoin-node` tells the steps.
    references: ["https://github.com/openziti/ziti/issues/2221"]
    samples:
      match:
        - '{"file":"github.com/hashicorp/raft@v1.7.1/raft.go","from":14,"func":"github.com/hashicorp/raft.(*Raft).appendEntries","level":"warning","msg":"clearing log suffix","time":"2026-11-22T20:11:48.425Z","to":22}'
      other:
        - '{"file":"github.com/hashicorp/raft@v1.7.3/snapshot.go","from":1,"func":"github.com/hashicorp/raft.(*Raft).compactLogsWithTrailing","level":"info","msg":"compacting logs","time":"2026-11-22T20:07:33.986Z","to":121}'

  - id: raft-get-log-not-found-leader
    title: Leader no longer has the entry a follower needs
    category: raft
    severity: warning
    when:
      - {msg: {is: failed to get log}, error: log not found, func: setPreviousLog}
      - {msg: {is: failed to get log}, error: log not found, func: setNewLogs}
    normal: >-
      The leader deletes old log entries once they are in a snapshot. A follower that needs a deleted entry gets the whole
      snapshot instead; raft prints this error when it decides so.
    meaning: >-
      The follower is further behind than the leader's log reaches back. The leader sends a snapshot, and the follower
      normally ends its process a few seconds after it got it, so that it starts again with the new database.
    causes:
      - "The follower was away longer than the retained log: it was down or cut off while many writes came in."
      - "A new member joined a cluster that has already shortened its log."
      - "The follower never finishes the snapshot: the line returns every few seconds next to `failed to install snapshot`."
    remedy: >-
      Nothing if the follower comes back by itself; make sure that a service manager restarts it. If it happens again for
      the same follower, repair what keeps it away, or keep more log with `trailingLogs` and `snapshotThreshold` in the
      `cluster` section (before 1.4 `raft`).
    samples:
      match:
        - '{"error":"log not found","file":"github.com/hashicorp/raft@v1.7.1/replication.go","func":"github.com/hashicorp/raft.(*Raft).setPreviousLog","index":40,"level":"error","msg":"failed to get log","time":"2026-11-22T20:10:31.067Z"}'
        - 'time="2026-11-22T19:43:06Z" level=error msg="failed to get log" error="log not found" file=github.com/hashicorp/raft@v1.7.3/replication.go func="github.com/hashicorp/raft.(*Raft).setNewLogs" index=121'
      other:
        - '{"error":"log not found","file":"github.com/hashicorp/raft@v1.7.3/api.go","func":"github.com/hashicorp/raft.NewRaft","index":40,"level":"error","msg":"failed to get log","time":"2026-11-22T20:10:31.067Z"}'
        - '{"error":"log not found","file":"github.com/hashicorp/raft@v1.7.1/raft.go","func":"github.com/hashicorp/raft.(*Raft).appendEntries","last-index":0,"level":"warning","msg":"failed to get previous log","previous-index":5,"time":"2026-11-22T19:45:00.395Z"}'

  - id: raft-log-entry-missing
    title: A node cannot read an entry of its own raft log
    category: raft
    severity: critical
    when:
      - {msg: {is: failed to get log}, func: raft.NewRaft}
      - {msg: {is: failed to get log}, func: processLogs}
    meaning: >-
      The node needs an entry of its own log, at the start or while it applies entries, and cannot read it. Its raft log
      has a gap or is damaged, and the process ends. The same message from a leader about a follower is harmless; this one
      is about the node's own files.
    causes:
      - "raft.db was replaced, cut off or restored without the snapshots next to it."
      - "The disk returns read errors or the file is damaged: the `error` is then not `log not found`."
    remedy: >-
      Do not repair the file. Check the disk, and give the node fresh data; `zlog rules show recipe-rejoin-node` tells
      the steps.
    samples:
      match:
        - '{"error":"log not found","file":"github.com/hashicorp/raft@v1.7.3/api.go","func":"github.com/hashicorp/raft.NewRaft","index":40,"level":"error","msg":"failed to get log","time":"2026-11-22T20:10:31.067Z"}'
        - '{"error":"log not found","file":"github.com/hashicorp/raft@v1.7.3/raft.go","func":"github.com/hashicorp/raft.(*Raft).processLogs","index":41,"level":"error","msg":"failed to get log","time":"2026-11-22T20:10:31.067Z"}'
      other:
        - '{"error":"log not found","file":"github.com/hashicorp/raft@v1.7.1/replication.go","func":"github.com/hashicorp/raft.(*Raft).setPreviousLog","index":40,"level":"error","msg":"failed to get log","time":"2026-11-22T20:10:31.067Z"}'

  - id: raft-newer-term-stop-replication
    title: A peer is in a newer term than the leader
    category: raft
    severity: warning
    when:
      - {msg: "peer has newer term, stopping replication"}
    effect: newer-term
    capture:
      peer: {shared: peer}
      address: {shared: address}
    normal: >-
      During a transfer or a failover the old leader learns from a peer that a newer term has begun, and steps down. Raft
      prints that as an error although it is right.
    meaning: >-
      The leader got an answer with a higher term than its own, so it is no longer the leader. Right after `added peer,
      starting replication` for the same peer it means something else: the added node has its own history, with more
      elections than this cluster.
    causes:
      - "A transfer or an election elsewhere: another node logs `election won` with the higher term. Normal."
      - "The leader was paused or cut off and missed the election: a gap in its log just before."
      - "The node that was just added had founded its own cluster: the line follows within a second of `added peer, starting replication`."
    remedy: >-
      With an added node: give it fresh data; `zlog rules show recipe-rejoin-node` tells the steps. Otherwise nothing.
    references: ["https://github.com/openziti/ziti/issues/2221"]
    samples:
      match:
        - '{"file":"github.com/hashicorp/raft@v1.7.1/replication.go","func":"github.com/hashicorp/raft.(*Raft).handleStaleTerm","level":"error","msg":"peer has newer term, stopping replication","peer":{"Suffrage":0,"ID":"ctrl3","Address":"tls:127.0.3.3:6262"},"time":"2026-11-22T20:11:46.179Z"}'
      other:
        - '{"file":"github.com/hashicorp/raft@v1.7.1/raft.go","func":"github.com/hashicorp/raft.(*Raft).startStopReplication","last-index":40,"level":"info","msg":"removed peer, stopping replication","peer":"ctrl3","time":"2026-11-22T20:12:02.860Z"}'

  - id: raft-heartbeat-failed
    title: Leader cannot deliver a heartbeat
    category: raft
    severity: warning
    when:
      - {msg: failed to heartbeat to}
    normal: >-
      While one member is down or restarts, the leader prints one or two of these a second until it is back; ten to twenty
      for each planned restart. The cluster works with a majority.
    meaning: >-
      A heartbeat to the address in `peer` failed; `error` gives the reason. Count these lines by peer and reason; one
      dead member can produce thousands.
    causes:
      - "connection refused: the member's process is down."
      - "i/o timeout, context deadline exceeded: network, firewall or a frozen machine."
      - "tls or x509 in the error: certificates or the CA differ."
      - "EOF, connection closed, msgpack decode error: the member hangs or closed the connection; not damaged data."
      - "no conn id in connect request: this node runs a release before 1.2, and the member a newer one that refuses it."
    remedy: >-
      It depends on the reason: start the member, open the port, repair the certificates, or bring all nodes to one
      release.
    samples:
      match:
        - '{"backoff time":10000000,"error":"error dialing peer tls:127.0.1.3:6262: dial tcp 127.0.1.3:6262: connect: connection refused","file":"github.com/hashicorp/raft@v1.7.1/replication.go","func":"github.com/hashicorp/raft.(*Raft).heartbeat","level":"error","msg":"failed to heartbeat to","peer":"tls:127.0.1.3:6262","time":"2026-11-22T19:38:00.334Z"}'
        - '{"backoff time":10000000,"error":"msgpack decode error [pos 3680]: timeout","file":"github.com/hashicorp/raft@v1.7.1/replication.go","func":"github.com/hashicorp/raft.(*Raft).heartbeat","level":"error","msg":"failed to heartbeat to","peer":"tls:10.99.1.3:6262","time":"2026-11-22T19:36:35.716Z"}'
      other:
        - '{"file":"github.com/hashicorp/raft@v1.7.1/raft.go","func":"github.com/hashicorp/raft.(*Raft).runFollower","last-leader-addr":"","last-leader-id":"","level":"warning","msg":"heartbeat timeout reached, starting election","time":"2026-11-22T19:44:55.367Z"}'

  - id: raft-appendentries-failed
    title: Leader cannot send entries to a follower
    category: raft
    severity: warning
    when:
      - {msg: failed to appendEntries to}
      - {msg: failed to pipeline appendEntries}
      - {msg: failed to start pipeline replication to}
    normal: They come next to the failed heartbeats whenever a member is down or restarts, and end when it is back.
    meaning: >-
      The leader could not send log entries to the follower in `peer`; `error` gives the reason. The follower falls behind
      until it works again.
    causes:
      - "The same reasons as for failed heartbeats; the heartbeat lines to the same peer carry the same error."
      - "connection ... already present: both controllers dialled each other at once; one of the two connections is dropped. Normal."
    remedy: It depends on the reason in `error`; nothing if the follower is back.
    samples:
      match:
        - '{"error":"error dialing peer tls:127.0.1.3:6262: dial tcp 127.0.1.3:6262: connect: connection refused","file":"github.com/hashicorp/raft@v1.7.1/replication.go","func":"github.com/hashicorp/raft.(*Raft).replicateTo","level":"error","msg":"failed to appendEntries to","peer":{"Suffrage":0,"ID":"ctrl3","Address":"tls:127.0.1.3:6262"},"time":"2026-11-22T19:38:00.096Z"}'
        - '{"error":"connection closed","file":"github.com/hashicorp/raft@v1.7.1/replication.go","func":"github.com/hashicorp/raft.(*Raft).pipelineSend","level":"error","msg":"failed to pipeline appendEntries","peer":{"Suffrage":0,"ID":"ctrl3","Address":"tls:127.0.1.3:6262"},"time":"2026-11-22T19:37:59.998Z"}'
        - '{"error":"EOF","file":"github.com/hashicorp/raft@v1.7.3/replication.go","func":"github.com/hashicorp/raft.(*Raft).replicate","level":"error","msg":"failed to start pipeline replication to","peer":{"Suffrage":0,"ID":"ctrl3","Address":"tls:127.0.1.3:6262"},"time":"2026-11-22T19:37:59.998Z"}'
      other:
        - '{"file":"github.com/hashicorp/raft@v1.7.1/replication.go","func":"github.com/hashicorp/raft.(*Raft).replicateTo","level":"warning","msg":"appendEntries rejected, sending older logs","next":1,"peer":{"Suffrage":0,"ID":"ctrl2","Address":"tls:127.0.1.2:6262"},"time":"2026-11-22T19:45:00.395Z"}'
        - '{"file":"github.com/hashicorp/raft@v1.7.1/replication.go","func":"github.com/hashicorp/raft.(*Raft).pipelineReplicate","level":"info","msg":"aborting pipeline replication","peer":{"Suffrage":0,"ID":"ctrl1","Address":"tls:127.0.3.1:6262"},"time":"2026-11-22T19:55:10.629Z"}'

  - id: raft-peer-added
    title: Leader starts to serve a member
    category: raft
    severity: info
    when:
      - {msg: "added peer, starting replication"}
    effect: member-added
    capture:
      peer: {shared: peer}
      address: {shared: address}
    meaning: >-
      The leader starts to send its log to the member `peer`. It comes for every other member each time a node becomes
      leader, and for a new member when it is added.
    causes:
      - "A member was added: `updating configuration` just before."
      - "A node became leader: `entering leader state` just before."
    samples:
      match:
        - '{"file":"github.com/hashicorp/raft@v1.7.1/raft.go","func":"github.com/hashicorp/raft.(*Raft).startStopReplication","level":"info","msg":"added peer, starting replication","peer":"ctrl2","time":"2026-11-22T19:45:00.378Z"}'
        - '[71618.777]    INFO github.com/hashicorp/raft.(*Raft).startStopReplication: {peer=[ctrl2]} added peer, starting replication'
      other:
        - '{"file":"github.com/hashicorp/raft@v1.7.1/raft.go","func":"github.com/hashicorp/raft.(*Raft).startStopReplication","last-index":40,"level":"info","msg":"removed peer, stopping replication","peer":"ctrl3","time":"2026-11-22T20:12:02.860Z"}'

  - id: raft-initial-config
    title: Member list found at the start
    category: raft
    severity: info
    when:
      - {msg: {is: initial configuration}}
    effect: configured
    capture:
      servers: servers
      index: index
    meaning: >-
      This is what the node found on its disk when it started: `index` and the member list `servers`. Index 0 and servers
      [[]] mean an empty data directory.
    causes:
      - >-
        Every start. On a node that ran before, index 0 means that its data is gone; the same index at every start means
        that it never gets any further.
    samples:
      match:
        - '{"file":"github.com/hashicorp/raft@v1.7.1/api.go","func":"github.com/hashicorp/raft.NewRaft","index":0,"level":"info","msg":"initial configuration","servers":"[[]]","time":"2026-11-22T19:44:53.783Z"}'
        - '[71611.249]    INFO github.com/hashicorp/raft.NewRaft: {servers=[[[]]] index=[0]} initial configuration'
      other:
        - '{"command":0,"file":"github.com/hashicorp/raft@v1.7.1/raft.go","func":"github.com/hashicorp/raft.(*Raft).appendConfigurationEntry","level":"info","msg":"updating configuration","server-addr":"tls:127.0.1.2:6262","server-id":"ctrl2","servers":"[[{Suffrage:Voter ID:ctrl1 Address:tls:127.0.1.1:6262} {Suffrage:Voter ID:ctrl2 Address:tls:127.0.1.2:6262}]]","time":"2026-11-22T19:45:00.376Z"}'

  - id: raft-transfer-timeout
    title: Leadership transfer failed
    category: raft
    severity: warning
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
    meaning: >-
      The leadership was not transferred. The text after it says why: the target did not take over in time, is unknown,
      has no vote, or is already the leader.
    causes:
      - "leadership transfer timeout: the target is behind, down or too slow to take over within the election timeout."
      - "cannot find peer: there is no other voter that could become leader."
      - "no cluster node found with id: the id is wrong; ids are case-sensitive and are not addresses."
      - "is not a voting member: the target is a non-voter."
      - "cannot transfer leadership to itself: the target is the leader."
    remedy: >-
      `ziti agent cluster list`, then `ziti agent cluster transfer-leadership <id>` to a connected voter.
    samples:
      match:
        - '{"error":"error transferring leadership: leadership transfer timeout","level":"error","msg":"failed to transfer leadership","time":"2026-11-22T19:33:06.328Z"}'
        - '{"error":"no cluster node found with id ctrl9","level":"error","msg":"failed to transfer leadership","time":"2026-11-22T19:33:06.328Z"}'
        - '{"error":"cluster node ctrl4 is not a voting member","level":"error","msg":"failed to transfer leadership","time":"2026-11-22T19:33:06.328Z"}'
        - '{"_context":"ch{agent}-\u003eu{existing}-\u003ei{PKoP}","file":"github.com/openziti/ziti/v2/common/handler_common/common.go:35","func":"github.com/openziti/ziti/v2/common/handler_common.SendOpResult","level":"error","msg":"agent error performing cluster.transfer-leadership: (cluster node ctrl4 is not a voting member)","operation":"cluster.transfer-leadership","time":"2026-11-22T19:33:06.328Z"}'
        - '{"_context":"ch{agent}-\u003eu{existing}-\u003ei{PKoP}","file":"github.com/openziti/ziti/common/handler_common/common.go:34","func":"github.com/openziti/ziti/common/handler_common.SendOpResult","level":"error","msg":"agent error performing cluster.transfer-leadership: (error transferring leadership: leadership transfer timeout)","operation":"cluster.transfer-leadership","time":"2026-11-22T19:33:06.328Z"}'
        - '{"_context":"ch{agent}-\u003eu{existing}-\u003ei{PKoP}","file":"github.com/openziti/ziti/common/handler_common/common.go:34","func":"github.com/openziti/ziti/common/handler_common.SendOpResult","level":"error","msg":"agent error performing cluster.transfer-leadership: (no cluster node found with id ctrl9)","operation":"cluster.transfer-leadership","time":"2026-11-22T19:33:06.328Z"}'
        - '{"file":"github.com/hashicorp/raft@v1.7.3/raft.go","func":"github.com/hashicorp/raft.(*Raft).initiateLeadershipTransfer","level":"info","msg":"cannot transfer leadership to itself","time":"2026-11-22T19:33:06.328Z"}'
      other:
        - '{"error":"error transferring leadership: leadership transfer timeout","file":"github.com/openziti/ziti/v2/controller/raft/raft.go:783","func":"github.com/openziti/ziti/v2/controller/raft.(*Controller).transferToPreferredLeader","level":"warning","msg":"leadership transfer to preferred leader failed, will try next","targetPeer":"ctrl2","time":"2026-11-22T19:33:06.328Z"}'
        - '{"_context":"ch{ctrl.mesh}-\u003eu{classic}-\u003ei{6Obr}","file":"github.com/openziti/ziti/controller/handler_peer_ctrl/transfer_leadership.go:59","func":"github.com/openziti/ziti/controller/handler_peer_ctrl.(*transferLeadershipHandler).handleTransferLeadership","level":"info","msg":"received transfer leadership id: ctrl2","time":"2026-11-22T20:12:02.858Z"}'

  - id: raft-cant-bootstrap
    title: Init refused because raft data exists
    category: raft
    severity: error
    when:
      - {error: bootstrap only works on new clusters}
      - {msg: bootstrap only works on new clusters}
    meaning: >-
      Somebody wanted to found a new cluster on a node whose raft log is empty, but which still has the term of a cluster.
      Nothing was changed. A node that has a log writes `raft already bootstrapped` instead.
    causes:
      - >-
        A leader that has this node in its member list has already contacted it, so it has that cluster's term: the node
        should join, not found a cluster.
      - "A part of an older data directory was left there, or `raft.db` was replaced."
    remedy: >-
      If the node should join, do not init it: look for it in `ziti agent cluster list` on a member. If its data is from
      an older installation and you do not need it, give it fresh data; `zlog rules show recipe-fresh-data` tells the
      steps.
    samples:
      match:
        - '{"_context":"ch{agent}-\u003eu{existing}-\u003ei{PKoP}","file":"github.com/openziti/ziti/common/handler_common/common.go:34","func":"github.com/openziti/ziti/common/handler_common.SendOpResult","level":"error","msg":"agent error performing init.edge: (unable to bootstrap command dispatcher (failed to bootstrap cluster (bootstrap only works on new clusters)))","operation":"init.edge","time":"2026-11-22T19:33:06.328Z"}'
        - '{"error":"failed to bootstrap cluster: bootstrap only works on new clusters","level":"panic","msg":"error bootstrapping raft","time":"2026-11-22T19:33:06.328Z"}'
      other:
        - '{"file":"github.com/openziti/ziti/controller/raft/raft.go:685","func":"github.com/openziti/ziti/controller/raft.(*Controller).Bootstrap","level":"info","msg":"raft already bootstrapped","time":"2026-11-22T20:10:58.894Z"}'

  - id: raft-transport-decode-error
    title: A raft connection broke in the middle of a message
    category: raft
    severity: warning
    when:
      - {msg: failed to decode incoming command}
      - {msg: failed to flush response}
    normal: >-
      The other side closed the connection or gave up waiting; raft opens a new one. It comes with restarts, elections
      and short stalls and does not mean damaged data.
    meaning: >-
      A raft request could not be read completely, or the answer could not be sent any more. `unknown rpc type` means that
      the rest of an abandoned message was read as a new one.
    causes:
      - "The peer stopped, was killed or changed its role: `peer disconnected` or an election in the same second."
      - "One side froze: timeouts to the same peer just before."
      - "It never ends, also without restarts: the two nodes run releases that do not understand each other."
    remedy: 'Nothing around restarts and elections. If it never ends, compare the releases of the two nodes.'
    samples:
      match:
        - '{"error":"unknown rpc type 160","file":"github.com/hashicorp/raft@v1.7.1/net_transport.go","func":"github.com/hashicorp/raft.(*NetworkTransport).handleConn","level":"error","msg":"failed to decode incoming command","time":"2026-11-22T19:40:06.766Z"}'
        - '{"error":"connection closed","file":"github.com/hashicorp/raft@v1.7.1/net_transport.go","func":"github.com/hashicorp/raft.(*NetworkTransport).handleConn","level":"error","msg":"failed to flush response","time":"2026-11-22T20:11:46.183Z"}'
      other:
        - '{"error":"invalid message type","file":"github.com/openziti/ziti/controller/raft/fsm.go:252","func":"github.com/openziti/ziti/controller/raft.(*BoltDbFsm).Apply","index":8,"level":"error","msg":"failed to create command","time":"2026-11-22T19:18:07.212Z"}'

  - id: raft-msgpack-decode
    title: Raft answer came too late or not at all
    category: raft
    severity: warning
    when:
      - {error: "msgpack decode error [pos "}
    normal: >-
      It looks like damaged data but is only a late answer: the peer did not answer in time, or its late answer was read
      as the next one. Raft opens a new connection.
    meaning: >-
      Raft reports a read timeout on its connection as a decoding error. `timeout` means that the peer did not answer;
      `invalid byte descriptor` means that an old, late answer came instead.
    causes:
      - "The peer hangs or is overloaded: the same peer also misses heartbeats."
      - "The peer was just restarted or disconnected: a few lines."
    remedy: >-
      Treat it as a peer that does not answer: look at that peer's CPU, disk and network.
    samples:
      match:
        - '{"backoff time":10000000,"error":"msgpack decode error [pos 3680]: timeout","file":"github.com/hashicorp/raft@v1.7.1/replication.go","func":"github.com/hashicorp/raft.(*Raft).heartbeat","level":"error","msg":"failed to heartbeat to","peer":"tls:10.99.1.3:6262","time":"2026-11-22T19:36:35.716Z"}'
        - '{"error":"msgpack decode error [pos 68]: invalid byte descriptor for decoding bytes, got: 0x0","file":"github.com/hashicorp/raft@v1.7.1/raft.go","func":"github.com/hashicorp/raft.(*Raft).preElectSelf.(*Raft).preElectSelf.func1.func2","level":"error","msg":"failed to make requestVote RPC","target":{"Suffrage":0,"ID":"ctrl1","Address":"tls:127.0.1.1:6262"},"term":3,"time":"2026-11-22T19:38:03.230Z"}'
      other:
        - '{"error":"unknown rpc type 160","file":"github.com/hashicorp/raft@v1.7.1/net_transport.go","func":"github.com/hashicorp/raft.(*NetworkTransport).handleConn","level":"error","msg":"failed to decode incoming command","time":"2026-11-22T19:40:06.766Z"}'

  - id: raft-pipelining
    title: "The leader replicates to a member without trouble"
    category: raft
    severity: info
    when:
      - {"msg": {"is": "pipelining replication"}}
    effect: replicating
    capture:
      peer: {shared: peer}
      address: {shared: address}
    meaning: "The member accepted the leader's entries and now gets new ones as they come."
    samples:
      match:
        - '{"file":"github.com/hashicorp/raft@v1.7.1/replication.go","func":"github.com/hashicorp/raft.(*Raft).pipelineReplicate","level":"info","msg":"pipelining replication","peer":{"Suffrage":0,"ID":"ctrl2","Address":"tls:127.0.2.2:6262"},"time":"2026-11-22T19:32:20.139Z"}'
      other:
        - '{"file":"github.com/hashicorp/raft@v1.7.1/replication.go","func":"github.com/hashicorp/raft.(*Raft).pipelineReplicate","level":"info","msg":"aborting pipeline replication","peer":{"Suffrage":0,"ID":"ctrl2","Address":"tls:127.0.2.2:6262"},"time":"2026-11-22T19:32:32.235Z"}'
