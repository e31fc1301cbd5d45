version: 1

signatures:
  - id: raft-heartbeat-timeout
    title: Follower heard no leader and starts an election
    category: raft
    severity: warning
    when:
      - {msg: "heartbeat timeout reached, starting election"}
    effect: lost-leader
    capture:
      leader: last-leader-id
    normal: >-
      With an empty last-leader-id the node knew no leader: it is its first election after a start or an init, or it was
      the leader itself until just before. With a named leader, this is how a cluster replaces a leader that stopped: one
      line and a new leader within seconds is normal.
    meaning: >-
      No heartbeat came within the heartbeat timeout. `last-leader-id` names the leader that stopped answering and is
      empty if there was none. The line says nothing about the reason: look at that leader or at the network to it.
    causes:
      - "First election after start or init: last-leader-id is empty. Normal."
      - "The leader stopped or crashed: its log ends or shows a shutdown just before."
      - "The network to the leader is cut: the leader keeps running and reports `failed to contact` for this node."
      - "The leader, or this node, froze (CPU, disk, VM pause): its log has a gap at that time."
      - >-
        The node was the leader and stepped down: last-leader-id is empty, and `failed to contact quorum of nodes,
        stepping down` is before it.
    remedy: >-
      Look at the log of the named leader at that second. Start it again or repair the network. Change `heartbeatTimeout`,
      `electionTimeout` and `leaderLeaseTimeout` (in the `cluster` section, before 1.4 `raft`) only for slow long-distance
      networks.
    samples:
      match:
        - '{"file":"github.com/hashicorp/raft@v1.7.1/raft.go","func":"github.com/hashicorp/raft.(*Raft).runFollower","last-leader-addr":"","last-leader-id":"","level":"warning","msg":"heartbeat timeout reached, starting election","time":"2026-11-22T19:44:55.367Z"}'
        - '[71614.201] WARNING github.com/hashicorp/raft.(*Raft).runFollower: {last-leader-id=[] last-leader-addr=[]} heartbeat timeout reached, starting election'
      other:
        - '{"file":"github.com/hashicorp/raft@v1.7.1/raft.go","func":"github.com/hashicorp/raft.(*Raft).runFollower","level":"warning","msg":"heartbeat timeout reached, not part of a stable configuration or a non-voter, not triggering a leader election","time":"2026-11-22T20:12:05.330Z"}'

  - id: raft-nonvoter-no-election
    title: A node without a vote lost the leader
    category: raft
    severity: warning
    when:
      - {msg: "heartbeat timeout reached, not part of a stable configuration or a non-voter, not triggering a leader election"}
    normal: >-
      A non-voter may not start elections, so it only logs that the leader does not answer, and waits. The voters elect
      the next leader.
    meaning: >-
      The node heard no leader for the heartbeat timeout. The newest member list in its log, which may not be committed
      yet, gives it no vote, so it only waits.
    causes:
      - >-
        The node was removed from the cluster and still runs: it never learns that its own removal is committed. The
        leader logged `removed peer, stopping replication` for it, and no leader ever comes back.
      - "A non-voter that was just started or just added, while the leader changes: the voters log an election at the same time."
    remedy: >-
      Nothing if a leader returns. If the node was removed, stop it; to use it again give it fresh data; `zlog rules
      show recipe-fresh-data` tells the steps.
    samples:
      match:
        - '{"file":"github.com/hashicorp/raft@v1.7.1/raft.go","func":"github.com/hashicorp/raft.(*Raft).runFollower","level":"warning","msg":"heartbeat timeout reached, not part of a stable configuration or a non-voter, not triggering a leader election","time":"2026-11-22T20:12:05.330Z"}'
      other:
        - '{"file":"github.com/hashicorp/raft@v1.7.1/raft.go","func":"github.com/hashicorp/raft.(*Raft).runFollower","last-leader-addr":"","last-leader-id":"","level":"warning","msg":"heartbeat timeout reached, starting election","time":"2026-11-22T19:44:55.367Z"}'

  - id: raft-no-known-peers
    title: Blank node waits to be initialised or added
    category: raft
    severity: warning
    when:
      - {msg: "no known peers, aborting election"}
    effect: waiting
    normal: >-
      A node with an empty data directory has no member list and may not elect itself. It prints this once after its
      start and waits for the init or for its join.
    meaning: >-
      The node has no raft configuration: it was neither initialised nor added to a cluster, or it does not find its old
      data.
    causes:
      - "A fresh node before its init or join. Normal."
      - "An existing member that lost its data: the directory was emptied, is not mounted, or the path in the configuration changed. An earlier start of the same node shows `initial configuration` with an index above 0."
    remedy: >-
      Fresh node: `ziti agent cluster add tls:<host>:<port>` from a member, or on the very first node
      `ziti agent cluster init <user> <password> <name>` (v1.1: `ziti agent controller init`). Existing member: restore
      the volume or the `dataDir` path before you do anything else, and do not run an init on it.
    samples:
      match:
        - '{"file":"github.com/hashicorp/raft@v1.7.1/raft.go","func":"github.com/hashicorp/raft.(*Raft).runFollower","level":"warning","msg":"no known peers, aborting election","time":"2026-11-22T19:44:55.415Z"}'
        - '[71612.436] WARNING github.com/hashicorp/raft.(*Raft).runFollower: no known peers, aborting election'
      other:
        - '{"file":"github.com/hashicorp/raft@v1.7.1/raft.go","func":"github.com/hashicorp/raft.(*Raft).runFollower","level":"warning","msg":"not part of stable configuration, aborting election","time":"2026-11-22T19:32:53.301Z"}'

  - id: raft-not-in-stable-config
    title: A node without a vote lost the leader
    category: raft
    severity: warning
    when:
      - {msg: "not part of stable configuration, aborting election"}
    normal: >-
      A non-voter may not start elections. When the leader stops it writes this line and waits until the voters have
      elected another one.
    meaning: >-
      The node heard no leader for the heartbeat timeout, and its member list gives it no vote: it is a non-voter there,
      or it is not in the list at all. It starts no election and waits. Raft prints this once for each time without a
      leader. The text says "not part", but a non-voter that is a normal member writes it, too.
    causes:
      - >-
        A real non-voter while the leader changes: `Suffrage:Nonvoter` next to its id in `initial configuration` or
        `updating configuration`, and a leader comes back.
      - "The node was removed with `ziti agent cluster remove` and left running: the leader logged `removed peer, stopping replication` for it."
      - "Two clusters were joined, and the list that was kept does not name this node."
    remedy: >-
      Look for the node in `ziti agent cluster list` on the leader. Listed, with VOTER false and connected: nothing.
      Removed: stop it; to use it again give it fresh data; `zlog rules show recipe-fresh-data` tells the steps.
    samples:
      match:
        - '{"file":"github.com/hashicorp/raft@v1.7.1/raft.go","func":"github.com/hashicorp/raft.(*Raft).runFollower","level":"warning","msg":"not part of stable configuration, aborting election","time":"2026-11-22T19:32:53.301Z"}'
      other:
        - '{"file":"github.com/hashicorp/raft@v1.7.1/raft.go","func":"github.com/hashicorp/raft.(*Raft).runFollower","level":"warning","msg":"no known peers, aborting election","time":"2026-11-22T19:44:55.415Z"}'
        - '{"file":"github.com/hashicorp/raft@v1.7.1/raft.go","func":"github.com/hashicorp/raft.(*Raft).runFollower","level":"warning","msg":"heartbeat timeout reached, not part of a stable configuration or a non-voter, not triggering a leader election","time":"2026-11-22T20:12:05.330Z"}'

  - id: raft-entering-candidate
    title: Node asks for votes
    category: raft
    severity: info
    when:
      - {msg: {is: entering candidate state}}
    effect: became-candidate
    capture:
      self: {field: node, regex: '^Node at (\S+) '}
      term: term
    meaning: >-
      The node started an election for `term`. Each repetition is another try. If the term stays the same, not even the
      trial vote before the election found a majority.
    causes:
      - "The leader stopped answering: `heartbeat timeout reached` just before."
      - "First election after a start or an init."
      - "A leadership transfer: the target is told to start an election at once."
    samples:
      match:
        - '{"file":"github.com/hashicorp/raft@v1.7.1/raft.go","func":"github.com/hashicorp/raft.(*Raft).runCandidate","level":"info","msg":"entering candidate state","node":{},"term":2,"time":"2026-11-22T19:44:55.367Z"}'
        - '[71614.201]    INFO github.com/hashicorp/raft.(*Raft).runCandidate: {node=[Node at tls:127.0.3.1:6262 [Candidate]] term=[2]} entering candidate state'
      other:
        - '{"file":"github.com/hashicorp/raft@v1.7.1/raft.go","func":"github.com/hashicorp/raft.(*Raft).runLeader","leader":{},"level":"info","msg":"entering leader state","time":"2026-11-22T19:44:55.373Z"}'

  - id: raft-election-timeout
    title: Election brought no winner
    category: raft
    severity: warning
    when:
      - {msg: "Election timeout reached, restarting election"}
    effect: became-candidate
    normal: >-
      A few of these while members start, restart or ask for votes at the same moment belong to an ordinary election; the
      next try succeeds or a leader appears.
    meaning: >-
      The candidate did not get a majority within the election timeout and tries again. If the term in `entering
      candidate state` does not rise, it does not even get through the trial vote: a majority cannot be reached, or
      refuses.
    causes:
      - "Most voters are down or cannot be reached: `failed to make requestVote RPC` names them, and the line goes on."
      - "Two candidates split the votes: one or two lines, then `election won`."
      - "The others still have a leader and refuse: they log `rejecting pre-vote request since we have a leader`."
      - "The timeouts are too short for the machines or the network: it happens all the time, on every node."
    remedy: >-
      Start the voters that cannot be reached, or repair the network to them; `ziti agent cluster list` on every node
      shows who sees whom.
    samples:
      match:
        - '{"file":"github.com/hashicorp/raft@v1.7.1/raft.go","func":"github.com/hashicorp/raft.(*Raft).runCandidate","level":"warning","msg":"Election timeout reached, restarting election","time":"2026-11-22T19:38:03.229Z"}'
      other:
        - '{"file":"github.com/hashicorp/raft@v1.7.1/raft.go","func":"github.com/hashicorp/raft.(*Raft).runCandidate","level":"info","msg":"pre-vote campaign failed, waiting for election timeout","refused":2,"tally":1,"term":2,"time":"2026-11-22T19:38:01.641Z","votesNeeded":2}'
        - '{"file":"github.com/hashicorp/raft@v1.7.1/raft.go","func":"github.com/hashicorp/raft.(*Raft).runFollower","last-leader-addr":"","last-leader-id":"","level":"warning","msg":"heartbeat timeout reached, starting election","time":"2026-11-22T19:44:55.367Z"}'

  - id: raft-prevote-failed
    title: Trial vote found no majority
    category: raft
    severity: warning
    when:
      - {msg: "pre-vote campaign failed, waiting for election timeout"}
    normal: >-
      The trial vote stops a node that cannot win from disturbing the cluster. A few failed ones around a start or a
      restart do no harm.
    meaning: >-
      Before an election the node asks the others whether they would vote for it; they refused or did not answer, so
      the term stays as it is. The field `refused` also counts voters that could not be reached, so it does not prove a refusal.
    causes:
      - "The other voters cannot be reached: `failed to make requestVote RPC` for them at the same time."
      - >-
        The others still hear a leader: they log `rejecting pre-vote request since we have a leader`. Only this node, or
        its network to the leader, is the cause.
    remedy: >-
      Repair the connection of this node to the voters named in the failing requests.
    samples:
      match:
        - '{"file":"github.com/hashicorp/raft@v1.7.1/raft.go","func":"github.com/hashicorp/raft.(*Raft).runCandidate","level":"info","msg":"pre-vote campaign failed, waiting for election timeout","refused":2,"tally":1,"term":2,"time":"2026-11-22T19:38:01.641Z","votesNeeded":2}'
      other:
        - '{"file":"github.com/hashicorp/raft@v1.7.1/raft.go","func":"github.com/hashicorp/raft.(*Raft).runCandidate","level":"info","msg":"pre-vote successful, starting election","refused":0,"tally":2,"term":3,"time":"2026-11-22T19:38:01.641Z","votesNeeded":2}'

  - id: raft-election-won
    title: Node won the election
    category: raft
    severity: info
    when:
      - {msg: {is: election won}}
    effect: election-won
    capture:
      term: term
      tally: tally
    meaning: >-
      The node becomes leader of `term` with `tally` votes. A tally of 1 means that it is the only voter of its own
      member list: a one-node cluster.
    causes:
      - "Ordinary election: tally is a majority of the voters."
      - "The first node of a new cluster: tally 1, right after its init. If two nodes have it, there are two clusters."
    samples:
      match:
        - '{"file":"github.com/hashicorp/raft@v1.7.1/raft.go","func":"github.com/hashicorp/raft.(*Raft).runCandidate","level":"info","msg":"election won","tally":1,"term":2,"time":"2026-11-22T19:44:55.373Z"}'
        - '[71614.208]    INFO github.com/hashicorp/raft.(*Raft).runCandidate: {term=[2] tally=[1]} election won'
      other:
        - '{"file":"github.com/hashicorp/raft@v1.7.1/raft.go","func":"github.com/hashicorp/raft.(*Raft).runCandidate","level":"info","msg":"pre-vote successful, starting election","refused":0,"tally":2,"term":3,"time":"2026-11-22T19:38:01.641Z","votesNeeded":2}'

  - id: raft-entering-leader
    title: Node is leader
    category: raft
    severity: info
    when:
      - {msg: {is: entering leader state}}
    effect: became-leader
    capture:
      self: {field: leader, regex: '^Node at (\S+) '}
    meaning: >-
      The node is leader from here on. Once for each start of the cluster or failover is normal. Three or more within ten
      minutes over all nodes, without restarts or transfers, mean that the leader changes too often.
    causes:
      - "It won an election, or leadership was transferred to it."
      - "On a node that is later added to another cluster, it proves that the node had a cluster of its own."
    samples:
      match:
        - '{"file":"github.com/hashicorp/raft@v1.7.1/raft.go","func":"github.com/hashicorp/raft.(*Raft).runLeader","leader":{},"level":"info","msg":"entering leader state","time":"2026-11-22T19:44:55.373Z"}'
        - 'time="2026-11-22T19:44:55Z" level=info msg="entering leader state" file=github.com/hashicorp/raft@v1.7.1/raft.go func="github.com/hashicorp/raft.(*Raft).runLeader" leader="Node at tls:127.0.3.1:6262 [Leader]"'
      other:
        - '{"file":"github.com/hashicorp/raft@v1.7.1/raft.go","follower":{},"func":"github.com/hashicorp/raft.(*Raft).runFollower","leader-address":"","leader-id":"","level":"info","msg":"entering follower state","time":"2026-11-22T19:44:53.791Z"}'

  - id: raft-entering-follower
    title: Node is follower
    category: raft
    severity: info
    when:
      - {msg: {is: entering follower state}}
    effect: became-follower
    capture:
      self: {field: follower, regex: '^Node at (\S+) '}
      leader: leader-id
      address: leader-address
    meaning: >-
      The node follows. `leader-id` is empty at a start and right after stepping down, and filled when it follows a
      leader. If a leader starts to follow a named leader at once, without an election anywhere, another cluster has
      absorbed it.
    causes:
      - "Start of the process: leader-id empty."
      - "It lost an election or stepped down: a higher term elsewhere."
      - "It was added to another cluster while it led its own: it was leader before, and no election came in between."
    samples:
      match:
        - '{"file":"github.com/hashicorp/raft@v1.7.1/raft.go","follower":{},"func":"github.com/hashicorp/raft.(*Raft).runFollower","leader-address":"","leader-id":"","level":"info","msg":"entering follower state","time":"2026-11-22T19:44:53.791Z"}'
        - '[71611.250]    INFO github.com/hashicorp/raft.(*Raft).runFollower: {leader-address=[] leader-id=[] follower=[Node at tls:127.0.3.1:6262 [Follower]]} entering follower state'
      other:
        - '{"file":"github.com/hashicorp/raft@v1.7.1/raft.go","func":"github.com/hashicorp/raft.(*Raft).runCandidate","level":"info","msg":"entering candidate state","node":{},"term":2,"time":"2026-11-22T19:44:55.367Z"}'

  - id: raft-reject-vote-has-leader
    title: Vote refused because there is a leader
    category: raft
    severity: warning
    when:
      - {msg: rejecting vote request since we have a leader}
      - {msg: rejecting pre-vote request since we have a leader}
    capture:
      address: from
    normal: >-
      The node protects a working leader: somebody asked for votes although this node still hears the leader. A few such
      lines come with every restart or short interruption.
    meaning: >-
      The node in `from` lost the leader and asks for votes, while this one still hears the leader named in `leader-id`.
      The problem is at `from`, not here.
    causes:
      - "The member in `from` was restarted or froze for a moment: a few lines, then it follows again."
      - "The member in `from` reaches this node but not the leader: the lines go on (a network failure in one direction)."
    remedy: >-
      Repair the network between `from` and the leader. (A node that was removed and still runs gets another refusal: it
      is not in the configuration.)
    samples:
      match:
        - '{"file":"github.com/hashicorp/raft@v1.7.1/raft.go","from":"tls:127.0.1.3:6262","func":"github.com/hashicorp/raft.(*Raft).requestPreVote","leader":"tls:127.0.1.1:6262","leader-id":"ctrl1","level":"warning","msg":"rejecting pre-vote request since we have a leader","time":"2026-11-22T19:38:01.641Z"}'
        - '{"file":"github.com/hashicorp/raft@v1.7.1/raft.go","from":"tls:127.0.3.3:6262","func":"github.com/hashicorp/raft.(*Raft).requestVote","leader":"tls:127.0.3.2:6262","leader-id":"ctrl2","level":"warning","msg":"rejecting vote request since we have a leader","time":"2026-11-22T19:55:10.646Z"}'
      other:
        - '{"file":"github.com/hashicorp/raft@v1.7.1/raft.go","from":"tls:127.0.3.2:6262","func":"github.com/hashicorp/raft.(*Raft).requestPreVote","level":"warning","msg":"rejecting pre-vote request since node is not in configuration","time":"2026-11-22T20:11:47.371Z"}'

  - id: raft-reject-vote-not-in-config
    title: A node that is no member asks for votes
    category: raft
    severity: warning
    when:
      - {msg: rejecting vote request since node is not in configuration}
      - {msg: rejecting pre-vote request since node is not in configuration}
    effect: vote-refused
    capture:
      address: from
    meaning: >-
      The node in `from` thinks that it is a member, but it is not in this node's member list. Either it was removed and
      still runs with its old list, or the nodes have different lists.
    causes:
      - "A member was removed while it was down or was not stopped: the leader logged `removed peer, stopping replication` for it."
      - "Two clusters were joined: `ziti agent cluster list` differs from node to node."
    remedy: >-
      Compare `ziti agent cluster list` on every node. Stop the node that does not belong there. If you need it, give it
      fresh data and add it; `zlog rules show recipe-fresh-data` tells the steps.
    references: ["https://github.com/openziti/ziti/issues/2221"]
    samples:
      match:
        - '{"file":"github.com/hashicorp/raft@v1.7.1/raft.go","from":"tls:127.0.3.2:6262","func":"github.com/hashicorp/raft.(*Raft).requestPreVote","level":"warning","msg":"rejecting pre-vote request since node is not in configuration","time":"2026-11-22T20:11:47.371Z"}'
        - '{"file":"github.com/hashicorp/raft@v1.7.1/raft.go","from":"tls:127.0.3.2:6262","func":"github.com/hashicorp/raft.(*Raft).requestVote","level":"warning","msg":"rejecting vote request since node is not in configuration","time":"2026-11-22T20:11:47.376Z"}'
      other:
        - '{"file":"github.com/hashicorp/raft@v1.7.1/raft.go","from":"tls:127.0.1.3:6262","func":"github.com/hashicorp/raft.(*Raft).requestPreVote","leader":"tls:127.0.1.1:6262","leader-id":"ctrl1","level":"warning","msg":"rejecting pre-vote request since we have a leader","time":"2026-11-22T19:38:01.641Z"}'

  - id: raft-reject-vote-nonvoter
    title: A node without a vote asks for votes
    category: raft
    severity: warning
    when:
      - {msg: rejecting vote request since node is not a voter}
      - {msg: rejecting pre-vote request since node is not a voter}
    normal: >-
      The sender has an older member list in which it could vote. Its request is refused, and it learns the new list as
      soon as a leader reaches it.
    meaning: >-
      The node in `from` thinks that it is a voter, but this node knows it as a non-voter. One of the two has an old
      member list.
    causes:
      - "The member was changed to a non-voter while it was away: the lines end when it has caught up."
      - "It never catches up: no leader can reach it."
    remedy: >-
      Let it catch up; if it does not, check that the leader can reach it.
    references: ["https://github.com/hashicorp/raft/issues/502"]
    samples:
      match:
        - '{"file":"github.com/hashicorp/raft@v1.7.3/raft.go","from":"tls:127.0.3.2:6262","func":"github.com/hashicorp/raft.(*Raft).requestPreVote","level":"warning","msg":"rejecting pre-vote request since node is not a voter","time":"2026-11-22T20:11:47.371Z"}'
        - '{"file":"github.com/hashicorp/raft@v1.7.1/raft.go","from":"tls:127.0.3.2:6262","func":"github.com/hashicorp/raft.(*Raft).requestVote","level":"warning","msg":"rejecting vote request since node is not a voter","time":"2026-11-22T20:11:47.371Z"}'
      other:
        - '{"file":"github.com/hashicorp/raft@v1.7.1/raft.go","from":"tls:127.0.3.2:6262","func":"github.com/hashicorp/raft.(*Raft).requestPreVote","level":"warning","msg":"rejecting pre-vote request since node is not in configuration","time":"2026-11-22T20:11:47.371Z"}'

  - id: raft-reject-vote-log-newer
    title: Candidate has an older log than the voter
    category: raft
    severity: warning
    when:
      - {msg: rejecting vote request since our last term is greater}
      - {msg: rejecting vote request since our last index is greater}
      - {msg: rejecting pre-vote request since our last term is greater}
      - {msg: rejecting pre-vote request since our last index is greater}
    normal: >-
      The refusal protects confirmed writes: a node with an older log may not become leader. A voter with the newest log
      wins instead, usually within seconds.
    meaning: >-
      The node in `candidate` asks for votes but its log is older than this node's, so this node does not vote for it. It
      can still win with the votes of others, and this node, or another with a newer log, can win instead: one node of a
      reachable majority always has the newest log.
    causes:
      - "The candidate was away or frozen and has not caught up: another node wins soon."
      - "No majority is left: the refusals go on, and `failed to make requestVote RPC` names the voters that are missing."
      - >-
        The candidate's data directory was replaced by an older one: its last-candidate-index is lower than what it had
        before.
    remedy: >-
      Nothing if a leader is elected within seconds. If none is, start the missing voters. Do not delete data directories
      while there is no leader.
    samples:
      match:
        - '{"candidate":"tls:127.0.3.2:6262","file":"github.com/hashicorp/raft@v1.7.3/raft.go","func":"github.com/hashicorp/raft.(*Raft).requestVote","last-candidate-term":5,"last-term":6,"level":"warning","msg":"rejecting vote request since our last term is greater","time":"2026-11-22T19:33:06.328Z"}'
        - '{"candidate":"tls:127.0.3.2:6262","file":"github.com/hashicorp/raft@v1.7.3/raft.go","func":"github.com/hashicorp/raft.(*Raft).requestPreVote","last-candidate-index":40,"last-index":44,"level":"warning","msg":"rejecting pre-vote request since our last index is greater","time":"2026-11-22T19:33:06.328Z"}'
        - '{"candidate":"tls:127.0.3.2:6262","file":"github.com/hashicorp/raft@v1.7.1/raft.go","func":"github.com/hashicorp/raft.(*Raft).requestPreVote","last-candidate-term":5,"last-term":6,"level":"warning","msg":"rejecting pre-vote request since our last term is greater","time":"2026-11-22T19:40:06.072Z"}'
        - '{"candidate":"tls:127.0.3.2:6262","file":"github.com/hashicorp/raft@v1.7.3/raft.go","func":"github.com/hashicorp/raft.(*Raft).requestVote","last-candidate-index":40,"last-index":44,"level":"warning","msg":"rejecting vote request since our last index is greater","time":"2026-11-22T19:40:06.072Z"}'
      other:
        - '{"file":"github.com/hashicorp/raft@v1.7.1/raft.go","func":"github.com/hashicorp/raft.(*Raft).appendEntries","level":"warning","msg":"previous log term mis-match","ours":5,"remote":2,"time":"2026-11-22T20:11:48.416Z"}'

  - id: raft-requestvote-failed
    title: Vote request could not be delivered
    category: raft
    severity: warning
    when:
      - {msg: failed to make requestVote RPC}
    normal: >-
      One member that is down or restarting is enough for these lines in every election; the election succeeds as long
      as a majority answers.
    meaning: >-
      A candidate could not ask the voter in `target`. The `error` gives the reason; EOF and msgpack errors only say that
      the voter did not answer properly in time.
    causes:
      - "connection refused: the voter is down."
      - "i/o timeout, no route to host: the network or a firewall."
      - "tls or x509 in the error: certificates or the CA differ."
      - "EOF or msgpack decode error: the voter hangs, or closed the connection."
    remedy: >-
      Count the different targets. If they are a majority of the voters, no leader can be elected until they are back.
    samples:
      match:
        - '{"error":"EOF","file":"github.com/hashicorp/raft@v1.7.1/raft.go","func":"github.com/hashicorp/raft.(*Raft).preElectSelf.(*Raft).preElectSelf.func1.func2","level":"error","msg":"failed to make requestVote RPC","target":{"Suffrage":0,"ID":"ctrl1","Address":"tls:127.0.1.1:6262"},"term":3,"time":"2026-11-22T20:09:12.648Z"}'
        - '{"error":"error dialing peer tls:127.0.3.2:6262: dial tcp 127.0.3.2:6262: connect: connection refused","file":"github.com/hashicorp/raft@v1.7.1/raft.go","func":"github.com/hashicorp/raft.(*Raft).preElectSelf.(*Raft).preElectSelf.func1.func2","level":"error","msg":"failed to make requestVote RPC","target":{"Suffrage":0,"ID":"ctrl2","Address":"tls:127.0.3.2:6262"},"term":3,"time":"2026-11-22T20:15:34.263Z"}'
      other:
        - '{"file":"github.com/hashicorp/raft@v1.7.1/raft.go","func":"github.com/hashicorp/raft.(*Raft).requestVote","level":"info","msg":"duplicate requestVote for same term","term":4,"time":"2026-11-22T19:54:50.644Z"}'

  - id: raft-vote-asked-twice
    title: A candidate asks for a vote that it has
    category: raft
    severity: info
    when:
      - {msg: {is: duplicate requestVote from}}
    normal: >-
      The candidate in `candidate` asked twice in one term, usually because its first request or the answer was late. It
      gets the same vote again.
    meaning: It is harmless in itself. Many of them mean that answers come later than the candidate waits for them.
    causes:
      - "Raft's timeouts are short for this network, or the machine is loaded."
    remedy: >-
      Nothing, unless the leadership changes again and again.
    samples:
      match:
        - '{"candidate":"tls:127.0.3.1:6262","file":"github.com/hashicorp/raft@v1.7.3/raft.go","func":"github.com/hashicorp/raft.(*Raft).requestVote","level":"warning","msg":"duplicate requestVote from","time":"2026-11-27T03:53:33.859Z"}'
      other:
        - '{"file":"github.com/hashicorp/raft@v1.7.1/raft.go","func":"github.com/hashicorp/raft.(*Raft).requestVote","level":"info","msg":"duplicate requestVote for same term","term":4,"time":"2026-11-22T19:54:50.644Z"}'
