version: 1

signatures:
  - id: raft-node-not-leader
    title: A write reached a node that is no longer leader
    category: raft
    severity: warning
    when:
      - {error: node is not the leader}
      - {msg: node is not the leader}
    normal: >-
      While the leadership moves, writes can still arrive at the old leader. It refuses them, nothing was saved, and the
      client can try again.
    meaning: >-
      Raft refused a write because this node is not the leader, or stopped being it a moment ago. Unlike a lost
      leadership during a commit, the write was certainly not stored. From 1.3 on an API client is told
      CLUSTER_NO_LEADER for it, and this text is the cause.
    causes:
      - "An election or a transfer is under way: few lines within a second or two."
      - >-
        The node was absorbed by another cluster's leader: the lines come when a node that was leader on its own is added
        to a cluster.
      - "The node that sends the change has an old leader address: the lines go on."
    remedy: >-
      Repeat the write. If it goes on, compare `ziti agent cluster list` on every node and look for a lost quorum.
    samples:
      match:
        - '{"_context":"ch{agent}-\u003eu{existing}-\u003ei{PKoP}","file":"github.com/openziti/ziti/v2/common/handler_common/common.go:35","func":"github.com/openziti/ziti/v2/common/handler_common.SendOpResult","level":"error","msg":"agent error performing cluster.add-peer: (node is not the leader)","operation":"cluster.add-peer","time":"2026-11-22T19:33:06.328Z"}'
        - '{"error":"node is not the leader","file":"github.com/openziti/ziti/controller/model/controller_manager.go:295","func":"github.com/openziti/ziti/controller/model.(*ControllerManager).PeersConnected","level":"error","msg":"could not create controller during peer(s) connection","time":"2026-11-22T19:32:37.623Z"}'
      other:
        - '{"file":"github.com/hashicorp/raft@v1.7.1/raft.go","from":"tls:127.0.3.2:6262","func":"github.com/hashicorp/raft.(*Raft).requestPreVote","level":"warning","msg":"rejecting pre-vote request since node is not a voter","time":"2026-11-22T20:11:47.371Z"}'

  - id: cluster-no-leader
    title: "Write refused: the cluster has no leader"
    category: raft
    severity: error
    when:
      - {msg: "Cluster has no leader, unable to make model updates"}
      - {error: "Cluster has no leader, unable to make model updates"}
      - {error: "unable to execute command, cluster has no leader"}
      - {msg: "unable to execute command, cluster has no leader"}
      - {error: "no leader, unable to forward request"}
      - {msg: "no leader, unable to forward request"}
    texts:
      - no leader, unable to forward request # controller/command, until 1.2; clients repeat it
      - Cluster has no leader, unable to make model updates # controller/apierror/messages.go; clients repeat it
    effect: write-failed
    meaning: >-
      The node knows no leader, so it can neither save the change nor send it on. Since v1.3.0 API clients get HTTP 503
      with the code CLUSTER_NO_LEADER; reading and existing sessions still work.
    causes:
      - "An election is under way: it ends within seconds with `election won` somewhere."
      - "The quorum is lost: `Election timeout reached` repeats and no node wins."
      - "Only this node is cut off: other nodes have a leader at the same time."
      - "A node with its own cluster was absorbed or removed: it was leader on its own before."
    remedy: >-
      Wait a few seconds for the election. If no leader comes, start the missing voters; `ziti agent cluster list` on
      every node shows who sees whom.
    references: ["https://github.com/openziti/ziti/issues/2548"]
    samples:
      match:
        - '{"_context":"ch{agent}-\u003eu{existing}-\u003ei{PKoP}","file":"github.com/openziti/ziti/v2/common/handler_common/common.go:35","func":"github.com/openziti/ziti/v2/common/handler_common.SendOpResult","level":"error","msg":"agent error performing cluster.add-peer: (unable to execute command, cluster has no leader)","operation":"cluster.add-peer","time":"2026-11-22T19:33:06.328Z"}'
        - '{"error":"no leader, unable to forward request","level":"error","msg":"could not update controller during peer(s) connection","time":"2026-11-22T19:33:06.328Z"}'
        - '{"_context":"ch{agent}-\u003eu{existing}-\u003ei{PKoP}","file":"github.com/openziti/ziti/v2/common/handler_common/common.go:35","func":"github.com/openziti/ziti/v2/common/handler_common.SendOpResult","level":"error","msg":"agent error performing cluster.add-peer: (CLUSTER_NO_LEADER: Cluster has no leader, unable to make model updates.)","operation":"cluster.add-peer","time":"2026-11-22T19:33:06.328Z"}'
        - '{"error":"unable to execute command, cluster has no leader","file":"github.com/openziti/ziti/controller/model/controller_manager.go:261","func":"github.com/openziti/ziti/controller/model.(*ControllerManager).PeersConnected","level":"error","msg":"could not update controller during peer(s) connection","time":"2026-11-22T20:11:46.179Z"}'
        - '{"_context":"ch{agent}-\u003eu{existing}-\u003ei{mxAZ}","file":"github.com/openziti/ziti/common/handler_common/common.go:34","func":"github.com/openziti/ziti/common/handler_common.SendOpResult","level":"error","msg":"agent error performing cluster.remove-peer: (no leader, unable to forward request)","operation":"cluster.remove-peer","time":"2026-11-22T19:52:19.181Z"}'
        - '{"error":"CLUSTER_NO_LEADER: Cluster has no leader, unable to make model updates.","file":"github.com/openziti/ziti/controller/model/controller_manager.go:379","func":"github.com/openziti/ziti/controller/model.(*ControllerManager).UpdateSelfOnNewLeader","level":"error","msg":"could not update self","time":"2026-11-22T19:33:52.537Z"}'
      other:
        - '{"file":"github.com/openziti/ziti/controller/raft/raft.go:728","func":"github.com/openziti/ziti/controller/raft.(*Controller).ObserveLeaderChanges.func1","level":"warning","msg":"cluster running without leader for longer than configured threshold","time":"2026-11-22T19:34:05.775Z","timeSinceLeader":"1m0.029770269s"}'

  - id: leaderless-threshold
    title: The cluster has no leader
    category: raft
    severity: critical
    program: controller
    attempt: choose a leader
    versions: ">=1.3.0"
    when:
      - {msg: cluster running without leader for longer than configured threshold}
    effect: leaderless
    capture:
      elapsed: timeSinceLeader
    normal: On a new controller that waits to be added.
    finding: true
    meaning: >-
      For more than a minute this controller has seen no leader. Existing connections go on and data can be read, but nothing
      can be changed: no new identities or services, no enrolment, and hosts that restart cannot register. The line comes once
      each time.
    causes:
      - cause: half of the voting controllers or more are down or cannot be reached
        check: ziti agent cluster list (columns Voter and Connected, on several members)
      - cause: only this member is cut off from the others
        check: ziti agent cluster list on another member shows a leader
      - cause: this controller is new and was neither initialised nor added to a cluster
        check: it never had data; then it is normal
    steps:
      - do: See which voters are missing.
        command: ziti agent cluster list
        machine: on several members, as root
      - do: >-
          Start the missing controllers, or repair the network between them. The cluster then works again by itself, and
          nothing else is needed.
        command: sudo systemctl start ziti-controller
        machine: on each missing member
        danger: 'Do not remove members, empty their data or run `cluster init`: each makes it worse.'
      - do: 'Only if they are gone forever:'
      - {recipe: recipe-recover-without-quorum}
    references: ["https://github.com/openziti/ziti/issues/2548"]
    samples:
      match:
        - '{"file":"github.com/openziti/ziti/controller/raft/raft.go:728","func":"github.com/openziti/ziti/controller/raft.(*Controller).ObserveLeaderChanges.func1","level":"warning","msg":"cluster running without leader for longer than configured threshold","time":"2026-11-22T19:34:05.775Z","timeSinceLeader":"1m0.029770269s"}'
        - '{"file":"github.com/openziti/ziti/v2/controller/raft/raft.go:903","func":"github.com/openziti/ziti/v2/controller/raft.(*Controller).eventLoop","level":"warning","msg":"cluster running without leader for longer than configured threshold","time":"2026-11-22T19:34:05.775Z","timeSinceLeader":"1m2s"}'
      other:
        - '{"error":"unable to execute command, cluster has no leader","file":"github.com/openziti/ziti/controller/model/controller_manager.go:261","func":"github.com/openziti/ziti/controller/model.(*ControllerManager).PeersConnected","level":"error","msg":"could not update controller during peer(s) connection","time":"2026-11-22T20:11:46.179Z"}'

  - id: raft-failed-to-contact
    title: Leader does not hear a voter
    category: raft
    severity: warning
    when:
      - {msg: {is: failed to contact}}
    effect: contact-missed
    capture:
      peer: {shared: peer}
      address: {shared: address}
      # milliseconds, of a wait below 300: JSON has nanoseconds, the other formats a duration
      elapsed: [{field: fields.time, regex: '^([12]?\d{1,2})\d{6}$'}, {field: fields.time, regex: '^([12]?\d{1,2})(?:\.\d+)?ms$'}]
    normal: >-
      A few lines with some hundred milliseconds to a few seconds without contact belong to every restart of a member or a
      short load peak. The cluster works while the leader still hears a majority.
    meaning: >-
      The leader has heard nothing from the voter `server-id` for the time in `fields.time` (nanoseconds). It ends
      after three lease times even if the voter stays silent, so its end is no sign of recovery.
    causes:
      - "The voter was stopped or crashed: connection refused when the leader dials it."
      - "The network is cut: timeouts instead."
      - "The voter hangs (paused VM, disk, overload): msgpack timeouts, and a gap in the voter's log."
      - "Several voters at once: the cause is probably at the leader, or the quorum is about to be lost."
    remedy: Start that voter again, or repair the network to it.
    samples:
      match:
        - '{"fields.time":500408954,"file":"github.com/hashicorp/raft@v1.7.1/raft.go","func":"github.com/hashicorp/raft.(*Raft).checkLeaderLease","level":"warning","msg":"failed to contact","server-id":"ctrl3","time":"2026-11-22T19:38:00.471Z"}'
      other:
        - '{"file":"github.com/hashicorp/raft@v1.7.1/raft.go","func":"github.com/hashicorp/raft.(*Raft).checkLeaderLease","level":"warning","msg":"failed to contact quorum of nodes, stepping down","time":"2026-11-22T20:15:32.372Z"}'

  - id: raft-stepping-down-quorum
    title: Leader lost the majority and steps down
    category: raft
    severity: critical
    when:
      - {msg: "failed to contact quorum of nodes, stepping down"}
    effect: stepped-down
    meaning: >-
      The leader heard no majority of the voters within the lease time and gave up the leadership. No writes are
      possible until a leader is elected.
    causes:
      - "Most voters are down or cut off: no other node wins an election afterwards."
      - "Only this node is cut off: another node logs `election won` soon after."
      - "This node froze (VM pause, disk, CPU): its log has a gap just before."
      - "The timeouts are too short for the machines: it happens again and again on any leader."
    remedy: >-
      Start the voters again. `ziti agent cluster list` on every node shows who sees whom; the leader's list counts. If
      the other voters are lost forever, v2.1 and later have `ziti ops cluster recover <controller-config>` for a stopped
      survivor.
    harmless:
      - {restart: 1m}
    samples:
      match:
        - '{"file":"github.com/hashicorp/raft@v1.7.1/raft.go","func":"github.com/hashicorp/raft.(*Raft).checkLeaderLease","level":"warning","msg":"failed to contact quorum of nodes, stepping down","time":"2026-11-22T20:15:32.372Z"}'
      other:
        - '{"fields.time":500408954,"file":"github.com/hashicorp/raft@v1.7.1/raft.go","func":"github.com/hashicorp/raft.(*Raft).checkLeaderLease","level":"warning","msg":"failed to contact","server-id":"ctrl3","time":"2026-11-22T19:38:00.471Z"}'

diagnoses:
  - id: quorum-loss
    title: The cluster has lost its quorum
    kind: fault
    severity: critical
    summary: "{node} could not reach {loss.gone} of {loss.voters} voters for {loss.for}; a leader needs {loss.need}."
    cause: >-
      So many voters are gone that no leader can be elected. Reads still work; every write fails until enough of them are
      back.
    remedy:
      - {do: "See which controllers do not run. If all run, the cluster works again, and you only need to find out what stopped them.", command: "systemctl status ziti-controller", machine: "each controller's host"}
      - do: "Start those. They get the missing data by themselves, and nothing is lost."
        command: "sudo systemctl start ziti-controller"
        machine: "each controller that does not run"
        danger: "Do not remove, empty or initialise a member: each makes it worse. Do not start one that was removed"
      - {do: "If all run, try the port of each from the others, and repair the network between them.", command: 'nc -vz -w 5 "${PEER_HOST:?the host of another controller}" "${PEER_PORT:?the port in its ctrl.options.advertiseAddress}"', machine: "each controller's host"}
      - do: >-
          Only if half of the voters or more are gone forever: the cluster can be restored from the member with the newest
          data. This tells the steps, which begin with a backup.
        command: "zlog rules show recipe-recover-without-quorum"
        danger: "Changes that had not reached that member are lost, and the lost members must never start again with their old data"
    confirm:
      - {command: "ziti agent cluster list", expect: "no member is marked as leader; the missing ones have CONNECTED false"}
    rivals:
      - {cause: "Only this node is cut off", tell: "then another node would have won an election in that time"}
    references: ["https://netfoundry.io/docs/openziti/reference/ha/monitoring-and-troubleshooting"]
    explains: [killed-without-trace]
    hides: [failover]
    shows: [raft-stepping-down-quorum, raft-failed-to-contact, leaderless-threshold, cluster-no-leader, raft-leadership-lost-committing, raft-election-timeout, raft-requestvote-failed, cluster-peer-not-connected]
    over:
      - {see: raft-entering-leader}
      - {see: raft-entering-follower, at: node, where: {leader: "!"}}
    when:
      - confidence: certain
        steps:
          - {see: fact:quorum-lost, at: node, as: loss}
          - {absent: fact:shut-out, at: node, within: {of: loss, from: -5s, to: 5s}}
      - confidence: likely
        steps:
          - {see: fact:quorum-unreachable, at: node, as: loss}
          - {absent: [fact:frozen, fact:flapping], during: loss}
      - name: too many voters stand still
        confidence: likely
        steps:
          - {see: fact:quorum-unreachable, at: node, as: loss}
          - {see: fact:frozen, nodes: 2, during: loss}
          - {absent: fact:flapping, during: loss}

  - id: events-tell-of-no-leader
    title: The cluster had no leader
    kind: fault
    severity: error
    summary: "{node} saw no leader for more than a minute. Nothing could be changed in that time; what was connected went on."
    cause: "More than half of the controllers must reach each other to elect a leader. Its event stream tells that there was none, and not why: the controllers' logs do."
    remedy:
      - {do: "See whether all members are there, and which one leads.", command: "ziti agent cluster list", machine: "{node}"}
      - {do: "Read what the controllers wrote at that time.", command: "sudo journalctl -u ziti-controller -o cat", machine: "each controller's host"}
    confirm: [{command: "ziti agent cluster list", expect: "no member is marked as leader, if it goes on"}]
    rivals: [{cause: "Only this controller was cut off", tell: "the events of another one would name a leader in that time"}]
    references: ["https://netfoundry.io/docs/openziti/reference/ha/monitoring-and-troubleshooting"]
    explains: [failover]
    shows: [event-leaderless, event-leadership-lost]
    over: [{see: event-has-leader, at: node}, {see: event-leadership-gained, at: node}]
    when:
      - confidence: likely
        begins: gone
        steps:
          - {see: event-leaderless, at: node, as: gone}
          - {see: [event-has-leader, event-leadership-gained], at: node, before: gone}
          - {absent: [event-has-leader, event-leadership-gained], at: node, within: {of: gone, from: 0s, to: 1m}}

  - id: network-partition
    title: The network cuts a controller off from the others
    kind: fault
    severity: critical
    summary: "{node} and {link.peer} both ran but could not reach each other for {link.for}."
    cause: >-
      Packets between running controllers were lost: dials run into timeouts (a dead process would refuse at once). The
      side with the majority elects a leader and goes on; the other side cannot write and shows a stale view.
    remedy:
      - {do: "Try the port of {link.peer,peer|the other controller}. If it answers, the network works again, and the controllers need nothing.", command: "nc -vz -w 5 {link.address.host,peer.address.host|its host} {link.address.port,peer.address.port|its port}", machine: "{node}"}
      - {do: "If it does not answer, see whether the controller there runs and listens.", command: "systemctl status ziti-controller; sudo ss -ltnp", machine: "{link.peer,peer|the other controller's host}"}
      - do: >-
          If it listens, repair what is between them: routes, firewalls, security groups, MTU. The side that was cut off
          then catches up by itself.
        danger: >-
          Do not remove, empty or initialise a controller until then: the one that is cut off may have the newest data
    confirm:
      - {command: "ziti agent cluster list", expect: "run on each side: the other side's members have CONNECTED false (before 2.1 also healthy followers to each other)"}
    rivals:
      - {cause: "The process was down", tell: "its port would refuse connections, and its log would stop"}
      - {cause: "The process was frozen", tell: "its own log would be silent for the whole time"}
    references: ["https://netfoundry.io/docs/openziti/reference/ha/monitoring-and-troubleshooting"]
    explains: [leadership-flapping]
    hides: [asymmetric-network-partition, failover, quorum-loss]
    shows: [peer-timeout, raft-failed-to-contact, raft-stepping-down-quorum, leaderless-threshold, raft-reject-vote-has-leader, cluster-peer-not-connected, other-controller-silent]
    over:
      - {see: fact:link-up, at: node, where: {peer: $link.peer}}
      - {see: raft-entering-follower, at: node, where: {leader: "!"}}
      - {see: peer-connected, at: node, where: {peer: $peer}}
    when:
      - confidence: certain
        steps:
          - {see: fact:link-down, at: node, as: link, where: {why: timeout, scope: all, peer-state: up, for: ">=6"}}
          - {absent: fact:frozen, during: link}
      - name: the other side's log is not here
        confidence: likely
        steps:
          - {see: fact:link-down, at: node, as: link, where: {why: timeout, scope: all, peer-state: unseen, for: ">=6"}}
          - {absent: fact:frozen, during: link}
      - name: the other side's log is not here, and it may be one link or the whole node
        confidence: possible
        summary: >-
          {link.peer} did not answer {node} for {link.for}: it was cut off, from {node} or from all, or its host was down.
          Only its own log shows which.
        steps:
          - {see: fact:link-down, at: node, as: link, where: {why: timeout, scope: one, peer-state: unseen, for: ">=6"}}
          - {absent: fact:frozen, during: link}
          - {absent: raft-reject-vote-has-leader, where: {address: $link.address}, within: {of: link, from: 2s, to: 25s}}
      - name: a connection that breaks again and again
        confidence: possible
        severity: warning
        summary: "{node} closed its connection to {peer} again and again, because {peer} did not answer its heartbeats."
        steps:
          - {see: other-controller-silent, at: node, as: silent, times: 4, in: 15m, bind: {peer: peer}}
          - {absent: [fact:frozen, fact:restart-loop], within: {of: silent, from: -1m, to: 15m}}

  - id: asymmetric-network-partition
    title: Two controllers cannot reach each other, but both reach the rest
    kind: fault
    severity: error
    summary: "{node} and {link.peer} lost contact for {link.for}, while both could reach the others."
    cause: >-
      Only one path is broken, perhaps in one direction only: a firewall rule, a route, an ARP entry. The follower behind
      it hears no leader and starts elections again and again; the others refuse it because they have one.
    remedy:
      - {do: "Try the port of {link.peer}. If it answers, and in the other direction too, the network works again.", command: "nc -vz -w 5 {link.address.host|its host} {link.address.port|its port}", machine: "{node}"}
      - {do: "Try the other direction.", command: "nc -vz -w 5 {node.address.host|the host of the first} {node.address.port|its port}", machine: "{link.peer}"}
      - do: "Repair the direction that fails: a firewall rule, a route, an ARP entry. The cluster needs nothing else."
        danger: "Do not remove, empty or initialise one of the two until then"
    confirm:
      - {command: "ziti agent cluster list", expect: "run on each node: only this pair shows CONNECTED false for each other (before 2.1 also healthy followers)"}
    rivals:
      - {cause: "A node that is cut off from all", tell: "it would miss every peer, not one"}
      - {cause: "A frozen process", tell: "its own log would have a gap"}
    references: ["https://netfoundry.io/docs/openziti/reference/ha/monitoring-and-troubleshooting"]
    explains: [leadership-flapping]
    hides: [failover, quorum-loss]
    shows: [peer-timeout, raft-failed-to-contact, raft-reject-vote-has-leader, leaderless-threshold, cluster-peer-not-connected, other-controller-silent]
    over:
      - {see: fact:link-up, at: node, where: {peer: $link.peer}}
    when:
      - confidence: certain
        steps:
          - {see: fact:link-down, at: node, as: link, where: {why: timeout, scope: one, peer-state: up, for: ">=6"}}
          - {absent: fact:frozen, during: link}
      - name: the other side's log is not here, and another node refuses its vote meanwhile, so it runs and reaches that one
        confidence: likely
        steps:
          - {see: fact:link-down, at: node, as: link, where: {why: timeout, scope: one, peer-state: unseen, for: ">=6"}}
          - {see: raft-reject-vote-has-leader, where: {address: $link.address}, within: {of: link, from: 2s, to: 25s}}
          - {absent: fact:frozen, during: link}
