version: 1

signatures:
  - id: transfer-request
    title: Leader got a request to hand over the leadership
    category: membership
    severity: info
    when:
      - {msg: "received transfer leadership id:"}
    effect: transfer
    meaning: >-
      This is a planned change of the leader; the election that follows is no failure. It is printed only if the command
      was run on a follower: if it is run on the leader itself, there is no such line.
    causes:
      - "`ziti agent cluster transfer-leadership` was run on a follower."
    samples:
      match:
        - '{"_context":"ch{ctrl.mesh}-\u003eu{classic}-\u003ei{6Obr}","file":"github.com/openziti/ziti/controller/handler_peer_ctrl/transfer_leadership.go:59","func":"github.com/openziti/ziti/controller/handler_peer_ctrl.(*transferLeadershipHandler).handleTransferLeadership","level":"info","msg":"received transfer leadership id: ctrl2","time":"2026-11-22T20:12:02.858Z"}'
      other:
        - '{"_context":"ch{ctrl.mesh}-\u003eu{classic}-\u003ei{6Obr}","file":"github.com/openziti/ziti/controller/handler_peer_ctrl/remove_peer.go:58","func":"github.com/openziti/ziti/controller/handler_peer_ctrl.(*removePeerHandler).handleRemovePeer","level":"info","msg":"received remove request id: ctrl3","time":"2026-11-22T20:12:02.858Z"}'
        - '{"file":"github.com/hashicorp/raft@v1.7.3/raft.go","func":"github.com/hashicorp/raft.(*Raft).initiateLeadershipTransfer","level":"info","msg":"cannot transfer leadership to itself","time":"2026-11-22T19:33:06.328Z"}'

  - id: non-preferred-leader
    title: A node that is not preferred became leader
    category: membership
    severity: info
    versions: ">=2.0.0"
    when:
      - {msg: "non-preferred controller gained leadership, scheduling transfer in 10s"}
      - {msg: "non-preferred controller is already leader at setup time, scheduling transfer in 10s"}
    effect: leads
    meaning: >-
      The leader is not marked as preferred. After ten seconds it hands over to a connected preferred node, if there is one.
    causes:
      - "The election picked this node. With no node marked preferred, which is the default, it comes with every election."
      - "It comes again every few seconds: the preferred node gets the leadership and loses it again."
    samples:
      match:
        - '{"file":"github.com/openziti/ziti/v2/controller/raft/raft.go:729","func":"github.com/openziti/ziti/v2/controller/raft.(*Controller).setupPreferredLeaderTransfer.func1","level":"info","msg":"non-preferred controller gained leadership, scheduling transfer in 10s","time":"2026-11-22T19:33:52.516Z"}'
        - '{"file":"github.com/openziti/ziti/v2/controller/raft/raft.go:732","func":"github.com/openziti/ziti/v2/controller/raft.(*Controller).setupPreferredLeaderTransfer","level":"info","msg":"non-preferred controller is already leader at setup time, scheduling transfer in 10s (safety net)","time":"2026-11-22T19:33:52.516Z"}'
      other:
        - '{"file":"github.com/openziti/ziti/v2/controller/raft/raft.go:722","func":"github.com/openziti/ziti/v2/controller/raft.(*Controller).setupPreferredLeaderTransfer","level":"info","msg":"this controller is NOT a preferred leader, setting up leadership transfer handlers","time":"2026-11-22T19:33:52.516Z"}'

  - id: preferred-transfer
    title: Leader hands over to the preferred node
    category: membership
    severity: info
    versions: ">=2.0.0"
    when:
      - {msg: {is: "transferring leadership to preferred leader"}}
      - {msg: {is: "leadership transfer to preferred leader succeeded"}}
    normal: >-
      It follows every election that a node wins which is not preferred. It is one more change of the leader, and no
      problem.
    meaning: >-
      The leader is not marked as preferred, a preferred node (`targetPeer`) is connected, and the leader hands over to it.
    causes:
      - "The preferred node came back after a restart, and gets the leadership again. Expected."
      - "It comes again every minute: the preferred node gets the leadership and loses it; look at that node."
    samples:
      match:
        - '{"file":"github.com/openziti/ziti/v2/controller/raft/raft.go:777","func":"github.com/openziti/ziti/v2/controller/raft.(*Controller).transferToPreferredLeader","level":"info","msg":"transferring leadership to preferred leader","targetPeer":"ctrl2","time":"2026-11-22T19:33:02.328Z"}'
        - '{"file":"github.com/openziti/ziti/v2/controller/raft/raft.go:787","func":"github.com/openziti/ziti/v2/controller/raft.(*Controller).transferToPreferredLeader","level":"info","msg":"leadership transfer to preferred leader succeeded","targetPeer":"ctrl2","time":"2026-11-22T19:33:06.328Z"}'
      other:
        - '{"error":"error transferring leadership: leadership transfer timeout","file":"github.com/openziti/ziti/v2/controller/raft/raft.go:783","func":"github.com/openziti/ziti/v2/controller/raft.(*Controller).transferToPreferredLeader","level":"warning","msg":"leadership transfer to preferred leader failed, will try next","targetPeer":"ctrl2","time":"2026-11-22T19:33:06.328Z"}'

  - id: acting-as-leader
    title: Leader updates the table of controllers
    category: membership
    severity: info
    when:
      - {msg: "acting as leader, updating controllers"}
    meaning: >-
      A leader writes the connected controllers into the data model, from which routers and clients learn them. A node
      that prints this before it was added to a cluster was the leader of its own cluster.
    causes:
      - "A controller connected to the leader, or a node became leader."
    references: ["https://github.com/openziti/ziti/issues/2221"]
    samples:
      match:
        - '{"file":"github.com/openziti/ziti/controller/model/controller_manager.go:226","func":"github.com/openziti/ziti/controller/model.(*ControllerManager).PeersConnected","level":"info","msg":"acting as leader, updating controllers with peers, self: 8d78063563749dbcd334d31c5c67f236d827f943, peers: 2787815592df42c28f51fce5e6d8effb561fd495","time":"2026-11-22T19:45:01.835Z"}'
        - '{"file":"github.com/openziti/ziti/controller/model/controller_manager.go:222","func":"github.com/openziti/ziti/controller/model.(*ControllerManager).UpdateControllerState","level":"info","msg":"acting as leader, updating controllers from peers, connectEvt? true, self: 8d78063563749dbcd334d31c5c67f236d827f943, peer count: 1, peers: fccb669cbc6da8fcde8e039c36a53007bfd1f715","time":"2026-11-22T19:45:33.564Z"}'
      other:
        - '{"error":"controller with id ctrl1 not found","file":"github.com/openziti/ziti/controller/model/controller_manager.go:320","func":"github.com/openziti/ziti/controller/model.(*ControllerManager).PeersDisconnected","level":"error","msg":"could not update controller during peer(s) disconnection","time":"2026-11-22T20:11:46.205Z"}'

  - id: raft-new-leader-stepping-down
    title: Leader saw a newer leader and steps down
    category: raft
    severity: warning
    when:
      - {msg: "new leader elected, stepping down"}
    normal: >-
      A leader that finds a newer one must step down; that keeps the cluster at one leader. It comes with a transfer or
      with a failover that this node missed.
    meaning: >-
      The leader asked the others whether it still leads, and a majority did not confirm it. Raft asks only when it is
      told to, and no release of the controller up to 2.1 does that, so the line means a changed build.
    causes:
      - "Failover while this node was cut off or paused: another node logs `election won` with a higher term."
      - "A leadership transfer: a transfer request just before."
    remedy: Nothing once; if it repeats within minutes, find out what makes the leader slow.
    samples:
      match:
        - '{"file":"github.com/hashicorp/raft@v1.7.3/raft.go","func":"github.com/hashicorp/raft.(*Raft).leaderLoop","level":"warning","msg":"new leader elected, stepping down","time":"2026-11-22T20:15:32.372Z"}'
      other:
        - '{"file":"github.com/hashicorp/raft@v1.7.1/raft.go","func":"github.com/hashicorp/raft.(*Raft).checkLeaderLease","level":"warning","msg":"failed to contact quorum of nodes, stepping down","time":"2026-11-22T20:15:32.372Z"}'

diagnoses:
  - id: leadership-flapping
    title: Leadership changes again and again
    kind: fault
    severity: error
    summary: "The leader changed {flap.times} times, about every {flap.every}."
    cause: >-
      Each election stops writes for its length. If changes repeat, the cause is outside raft: the network, a host that
      hangs, or timeouts that are too short.
    remedy:
      - {do: "Look at the leader each time it is lost. If its log stops, its host hangs. If it misses one peer, the network is the cause.", command: "sudo journalctl -k | grep -iE 'hung|stall|oom|i/o error' | tail", machine: "the host of each leader"}
      - {do: "Until then let the most stable member lead: a voter that the leader's list shows as connected.", command: 'ziti agent cluster transfer-leadership "${NODE_ID:?its id in ziti agent cluster list}"', machine: "any member, as root", danger: "For some seconds nothing can be changed; a node with preferredLeader soon becomes leader again"}
      - {recipe: recipe-agent}
    confirm:
      - {command: "ziti agent cluster list", expect: "run it some times: the leader changes"}
    rivals:
      - {cause: "One failover", tell: "the leader changes once and stays"}
      - {cause: "Transfers by an operator", tell: "the new leader starts an election without having missed the old one"}
    references: ["https://netfoundry.io/docs/openziti/reference/ha/monitoring-and-troubleshooting"]
    hides: [failover]
    shows: [raft-stepping-down-quorum, raft-entering-leader, raft-failed-to-contact, raft-heartbeat-timeout]
    when:
      - confidence: certain
        blame: [node]
        steps:
          - {see: fact:flapping, at: node, as: flap}

  - id: timeouts-too-tight
    title: The raft timeouts are set too low
    kind: fault
    severity: error
    summary: "{leader} gives up on a follower after {miss.elapsed} ms without an answer; ordinary delays start elections."
    cause: "heartbeatTimeout, electionTimeout or leaderLeaseTimeout are far below their defaults. A pause of some milliseconds (garbage collection, a busy disk) already looks like a dead peer."
    remedy:
      - {do: "Find the timeouts in the configuration.", command: "sudo grep -nE '(heartbeat|election|leaderLease)Timeout' \"${CONFIG:?its configuration file}\"", machine: "each controller's host"}
      - {do: "Remove all these lines, or set them well above the longest pause that you see.", machine: "each controller's host", danger: "With electionTimeout below heartbeatTimeout, or leaderLeaseTimeout above it, a controller does not start; without these lines they are 5, 3 and 3 seconds"}
      - {recipe: recipe-restart-each}
    confirm:
      - {command: "ziti agent cluster list", expect: "the leader changes while no process restarts"}
    rivals:
      - {cause: "A network that loses packets", tell: "contact would be missed after the default times, not after milliseconds"}
    references: ["https://netfoundry.io/docs/openziti/reference/ha/bootstrapping/configuration"]
    explains: [leadership-flapping]
    hides: [failover, process-frozen, quorum-loss]
    shows: [raft-failed-to-contact, raft-stepping-down-quorum]
    when:
      - confidence: certain
        blame: [leader]
        steps:
          - {see: raft-failed-to-contact, at: leader, as: miss, where: {elapsed: "!"}, times: 5}
          - {see: [fact:leader-changed, raft-stepping-down-quorum], within: {of: miss, from: -1m, to: 1h}}
      - name: one loss is enough if the wait tells how short the time-out is
        confidence: certain
        blame: [leader]
        steps:
          - {see: raft-failed-to-contact, at: leader, as: miss, where: {elapsed: "!"}}
          - {see: raft-stepping-down-quorum, at: leader, within: {of: miss, from: 0s, to: 1s}}

  - id: failover
    title: Another controller took over as leader
    kind: transient
    severity: info
    summary: "{taken.from} lost the leadership and {node} became leader in term {taken.term}."
    cause: >-
      The leader went away or was too slow, and a follower won the election. That is what raft is for; nothing needs to be
      repaired.
    remedy:
      - {do: "Nothing, if it happens only once. Repeat the changes that failed in between."}
    confirm:
      - {command: "ziti agent cluster list", expect: "on the leader: one leader, every member connected"}
    rivals:
      - {cause: "Flapping", tell: "it repeats within minutes"}
    references: ["https://netfoundry.io/docs/openziti/reference/ha/monitoring-and-troubleshooting"]
    shows: [raft-heartbeat-timeout, raft-election-won, raft-leadership-lost-committing]
    when:
      - confidence: certain
        blame: [node]
        steps:
          - {see: fact:failover, at: node, as: taken, where: {term: "!"}}
      - name: no line tells the term
        confidence: certain
        blame: [node]
        summary: "{taken.from} lost the leadership and {node} became leader."
        steps:
          - {see: fact:failover, at: node, as: taken}
      - name: the old leader's log is not here
        confidence: likely
        blame: [node]
        summary: "{node} lost its leader, {lost.leader}, and became leader itself."
        steps:
          - {see: raft-heartbeat-timeout, at: node, as: lost, where: {leader: "!"}}
          - {see: raft-entering-leader, at: node, as: taken, within: {of: lost, from: 0s, to: 30s}}
          - {absent: [raft-entering-leader, shutdown-begin], not-at: [node], before: lost}

  - id: leadership-transfer
    title: Leadership was moved on purpose
    kind: transient
    severity: info
    summary: "{node} became leader on request."
    cause: "An operator, or the preferred-leader setting, asked for it."
    remedy: [{do: "Nothing."}]
    confirm: [{command: "ziti agent cluster list", expect: "the new leader"}]
    rivals:
      - {cause: "A failover", tell: "the new leader would first report a missed heartbeat"}
    references: ["https://netfoundry.io/docs/openziti/reference/ha/operations"]
    hides: [failover]
    shows: [transfer-request]
    when:
      - {confidence: certain, blame: [node], steps: [{see: fact:leader-moved, at: node}]}
      - {confidence: certain, blame: [node], steps: [{see: transfer-request, at: node}]}

  - id: planned-restart
    title: A controller was stopped cleanly and started again
    kind: transient
    severity: info
    summary: "{nodes} stopped cleanly and came back."
    cause: "A stop by signal or by the service manager, and a new start."
    remedy: [{do: "Nothing."}]
    confirm: [{command: "ziti agent cluster list", expect: "on the leader: every member connected"}]
    rivals:
      - {cause: "A crash", tell: "there would be no shutdown lines"}
    references: ["https://netfoundry.io/docs/openziti/reference/ha/upgrading"]
    when:
      - {confidence: certain, steps: [{see: fact:restart, at: node, where: {how: clean}}]}

  - id: process-frozen
    title: A controller froze
    program: any
    kind: fault
    severity: warning
    summary: "{node} wrote nothing for {pause.for} while its peers missed it, then went on without a restart."
    cause: >-
      The process or its machine was stopped for a while: a suspended or migrated VM, a slow disk, memory pressure, a
      debugger. From outside it looks like a network failure.
    remedy:
      - {do: "Look at the host for that time: hypervisor events, steal time, disk latency, memory pressure.", command: "sudo journalctl -k | grep -iE 'hung|stall|oom|i/o error|clocksource' | tail", machine: "{node}"}
    confirm:
      - {command: "ziti agent stack", expect: "answers at once if the process runs again"}
    rivals:
      - {cause: "A network partition", tell: "the node's own log would go on during it"}
    explains: [leadership-flapping, quorum-loss]
    hides: [network-partition, asymmetric-network-partition, failover]
    shows: [raft-failed-to-contact, raft-stepping-down-quorum, peer-timeout, cluster-peer-not-connected, other-controller-silent, cluster-change-failed-here, controller-record-not-updated]
    references: ["https://netfoundry.io/docs/openziti/reference/ha/monitoring-and-troubleshooting"]
    over:
      - {see: [raft-entering-follower, raft-entering-leader, peer-connected, raft-pipelining], at: node}
    when:
      - {confidence: likely, blame: [node], steps: [{see: fact:frozen, at: node, as: pause}]}
