# The variants of two-bootstrapped-clusters-joined that need Raft's history. The diagnosis is in rules.yaml.
version: 1

variants:
  - id: two-bootstraps-in-raft-history
    when:
      - name: seen from both nodes
        confidence: certain
        blame: [joiner, leader]
        starts-at: added
        steps:
          # A node won an election with only its own vote. "at" names the node and "as" names the match.
          - {see: raft-election-won, at: joiner, as: led, where: {tally: "1"}}
          # Later, a different node added it as a voter.
          - {see: raft-updating-config, at: leader, not-at: [joiner], as: added, where: {command: "0|AddVoter", member: $joiner.id}, after: led}
          # In between, it was neither reset nor removed.
          - {absent: raft-blank, at: joiner, after: led, before: added}
          - {absent: raft-updating-config, where: {command: "3|RemoveServer", member: $joiner.id}, after: led, before: added}
          - {see: raft-entering-leader, at: joiner, within: {of: led, from: -2s, to: 5s}}
          # These lines are optional, and are quoted as evidence if present.
          - {maybe: [bootstrap-complete, raft-already-bootstrapped, cluster-id-initialized], at: joiner, before: added}
          - {maybe: [bootstrap-complete, raft-already-bootstrapped], at: leader, before: added}
          - {maybe: [raft-peer-added], at: leader, within: {of: added, from: -1s, to: 5s}}
          - {maybe: [raft-entering-follower, raft-prev-log-not-found], at: joiner, within: {of: added, from: -1s, to: 10s}}
          - {maybe: [raft-newer-term-stop-replication, raft-append-rejected, raft-leadership-lost-committing], at: leader, within: {of: added, from: -1s, to: 10s}}
          - {maybe: [fact:history-conflict]}
      - name: seen from the joining controller
        summary: >-
          {joiner} bootstrapped its own Raft cluster before it was added to {absorbed.leader}'s.
        confidence: likely
        blame: [joiner]
        starts-at: absorbed
        steps:
          - {see: raft-election-won, at: joiner, as: led, where: {tally: "1"}}
          - {see: raft-entering-follower, at: joiner, as: absorbed, where: {leader: "!"}, after: led}
          - {see: [raft-prev-log-not-found, raft-node-not-leader, raft-leadership-lost-committing, controller-record-not-updated, cluster-change-failed-here], at: joiner, within: {of: absorbed, from: -10s, to: 60s}}
          - {absent: [raft-blank, raft-peer-added, start-controller], at: joiner, after: led, before: absorbed}
      - name: seen from the leader, the new member's Raft log is not empty
        summary: >-
          {joiner} already had a Raft history of its own when {leader} added it to the cluster.
        confidence: likely
        blame: [leader]
        steps:
          - {see: raft-updating-config, at: leader, as: added, where: {command: "0|AddVoter"}, bind: {member: joiner}}
          - {see: raft-append-rejected, at: leader, as: rewound, where: {peer: $joiner, next: ">1"}, within: {of: added, from: -1s, to: 5s}}
          # An uninitialized node is rewound to index 1 first; later rejections are storage failures.
          - {absent: raft-append-rejected, at: leader, where: {peer: $joiner, next: "1"}, after: added, before: rewound}
          - {absent: [raft-peer-removed, peer-disconnected], at: leader, where: {peer: $joiner}, before: added}
          - {absent: raft-peer-removed, at: leader, where: {peer: $joiner}, within: {of: added, from: -1h, to: 0s}}
          - {absent: raft-initial-config, at: leader, where: {servers: "~$joiner"}, before: added}
          # A node that requested votes earlier is a former member that is returning with its old data.
          - {absent: raft-reject-vote-not-in-config, at: leader, where: {address: $added.address}, before: added}
      - name: seen from the leader, the new member has a higher term
        summary: >-
          {joiner} already had a Raft history of its own when {leader} added it to the cluster.
        confidence: certain
        blame: [leader]
        steps:
          - {see: raft-updating-config, at: leader, as: added, where: {command: "0|AddVoter"}, bind: {member: joiner}}
          - {see: raft-newer-term-stop-replication, at: leader, as: newer, where: {peer: $joiner}, within: {of: added, from: -1s, to: 10s}}
          # A node that accepted entries before its term rose was elected normally, by a leadership transfer.
          - {absent: raft-pipelining, at: leader, where: {peer: $joiner}, after: added, before: newer}
          - {absent: raft-peer-removed, at: leader, where: {peer: $joiner}, before: added}
          - {absent: raft-initial-config, at: leader, where: {servers: "~$joiner"}, before: added}
          - {absent: raft-reject-vote-not-in-config, at: leader, where: {address: $added.address}, before: added}
          - {maybe: raft-leadership-lost-committing, at: leader, within: {of: added, from: -1s, to: 10s}}
      - name: seen from the leader, the new member is still acting as a leader
        summary: >-
          {joiner} already had a Raft history of its own when {leader} added it to the cluster.
        confidence: likely
        blame: [leader]
        steps:
          - {see: raft-updating-config, at: leader, as: added, where: {command: "0|AddVoter"}, bind: {member: joiner}}
          - {see: cluster-change-failed-here, at: leader, as: taken, where: {error: "~'{joiner}' for 'name'"}, within: {of: added, from: -1s, to: 10s}}
          # Rule out an uninitialized node, and a record that was stored twice during a leadership change.
          - {absent: raft-append-rejected, at: leader, where: {peer: $joiner, next: "1"}, within: {of: added, from: -1s, to: 10s}}
          - {absent: [raft-entering-leader, raft-stepping-down-quorum], at: leader, within: {of: taken, from: -8s, to: 1s}}
          - {absent: raft-peer-removed, at: leader, where: {peer: $joiner}, before: added}
      - name: both were sole voters, and one rejects the other's vote request
        confidence: likely
        blame: [joiner, leader]
        starts-at: refusal
        steps:
          - {see: raft-election-won, at: joiner, as: led, where: {tally: "1"}}
          - {see: raft-election-won, at: leader, not-at: [joiner], where: {tally: "1"}}
          - {see: raft-reject-vote-not-in-config, at: joiner, as: refusal, where: {address: $leader.address}, after: led}
          - {see: fact:history-conflict}
          - {absent: raft-blank, at: joiner, after: led, before: refusal}
      - name: a sole voter rejects a vote request from an unknown address
        summary: >-
          {joiner} bootstrapped its own Raft cluster. The controller at {refusal.address} was never a member of it, but
          requests its vote, so it may have added {joiner} to another cluster.
        confidence: possible
        headline: Two separately bootstrapped clusters may have been joined
        blame: [joiner]
        starts-at: refusal
        steps:
          - {see: raft-election-won, at: joiner, as: led, where: {tally: "1"}}
          - {see: raft-reject-vote-not-in-config, at: joiner, as: refusal, after: led}
          # Only the leader of the time logs that a member was added or removed.
          - {absent: raft-updating-config, where: {address: $refusal.address}}
          - {absent: raft-initial-config, at: joiner, where: {servers: "~{refusal.address}"}}
          - {absent: raft-blank, at: joiner, after: led, before: refusal}
          - {absent: peer-connected, at: joiner, where: {address: $refusal.address}}
      - name: a sole voter rejects a vote request from a peer that was never a member
        summary: >-
          {joiner} bootstrapped its own Raft cluster. The controller at {refusal.address} was never a member of it, but
          requests its vote, so it may have added {joiner} to another cluster.
        confidence: possible
        headline: Two separately bootstrapped clusters may have been joined
        blame: [joiner]
        starts-at: refusal
        steps:
          - {see: raft-election-won, at: joiner, as: led, where: {tally: "1"}}
          - {see: raft-reject-vote-not-in-config, at: joiner, as: refusal, after: led}
          # Only the leader of the time logs that a member was added or removed.
          - {absent: raft-updating-config, where: {address: $refusal.address}}
          - {absent: raft-initial-config, at: joiner, where: {servers: "~{refusal.address}"}}
          - {absent: raft-blank, at: joiner, after: led, before: refusal}
          # Compare IDs too: a removed member may have moved to a new address.
          - {see: peer-connected, at: joiner, where: {address: $refusal.address}, bind: {peer: caller}, before: refusal}
          - {absent: raft-updating-config, where: {member: $caller}}
          - {absent: raft-initial-config, at: joiner, where: {servers: "~$caller"}}
      # This one is for excerpts, like the two in rules.yaml.
      - name: a leader receives entries from another leader
        confidence: possible
        headline: Two separately bootstrapped clusters may have been joined
        summary: >-
          This controller acted as a leader with Raft entries of its own while another leader sent it entries, which
          suggests that each bootstrapped its own cluster.
        blame: [joiner]
        steps:
          - {see: acting-as-leader, at: joiner, as: leading}
          - {see: raft-prev-log-not-found, at: joiner, where: {last: ">0"}, within: {of: leading, from: 0s, to: 1s}}
          - {absent: [raft-stepping-down-quorum, raft-failed-to-contact, raft-heartbeat-failed, transfer-request, raft-commit-logs-failed], within: {of: leading, from: -1m, to: 0s}}
          - {absent: raft-election-won, where: {tally: ">1"}, within: {of: leading, from: -1m, to: 0s}}
