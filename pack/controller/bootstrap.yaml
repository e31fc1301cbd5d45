version: 1

diagnoses:
  - id: cluster-id-mismatch
    title: Two clusters with different ids met
    kind: fault
    severity: critical
    summary: "{node} refused a peer of another cluster: its own cluster id is {refusal.ours}, the peer's is {refusal.theirs}."
    cause: >-
      Both nodes already belong to a cluster, and not to the same one: each was initialised (or restored) on its own. From
      1.2.1 on controllers compare cluster ids before anything is exchanged, so nothing was mixed.
    remedy:
      - do: >-
          Find out which of the two clusters has the real data: log in to a controller of each. Nothing was mixed, so
          there is time.
        command: "ziti edge list identities"
        machine: "where you are logged in"
        danger: "Change nothing in the one with the real data"
      - {recipe: recipe-copy-model, with: {node: "a controller of the other cluster"}}
      - {do: "Only if nothing in that one is needed any more: give its controllers fresh data and add them to the real cluster, one after the other, as follows.", danger: "Their own cluster no longer exists afterwards"}
      - {recipe: recipe-fresh-data, with: {node: "the controller that is to join"}}
    prevention: "Initialise exactly one controller; start every other one blank and add it."
    confirm:
      - {command: "ziti agent cluster list", expect: "each of the two nodes lists its own cluster, without the other"}
    rivals:
      - {cause: "Certificates of another trust root", tell: "that fails in the TLS handshake, before any cluster id is compared"}
    references: ["https://github.com/openziti/ziti/issues/4104"]
    explains: [not-initialized, member-removal-without-effect]
    hides: [divergent-state, two-bootstrapped-clusters-joined, join-unreachable, failover, duplicate-controller-id]
    shows: [agent-op-failed, cluster-id-initialized, cluster-no-leader, incoming-conn-error, peer-of-another-cluster]
    over:
      - {see: peer-connected, at: node, where: {address: $refusal.address}}
      - {see: peer-connected, at: node, where: {peer: $refusal.peer}}
    when:
      - confidence: certain
        steps:
          - {see: peer-of-another-cluster, at: node, as: refusal}
      - confidence: certain
        steps:
          - {see: peer-of-another-cluster, at: node, as: refusal}

  - id: clusters-never-joined
    title: Two clusters never joined
    kind: fault
    severity: warning
    summary: "{node} founded its own cluster and, as far as these logs show, never met {apart.others}."
    cause: >-
      If they are two on purpose, nothing needs to be done. Otherwise more than the first controller was initialised: each
      founds a cluster then, and clusters do not find each other.
    remedy:
      - do: "If they should be one cluster, find out which has the real data: log in to a controller of each."
        command: "ziti edge list identities"
        machine: "where you are logged in"
        danger: "Do not add one to the other as it is: that mixes two databases. Change nothing in the one with the real data"
      - {recipe: recipe-copy-model, with: {node: "a controller of the other cluster"}}
      - {do: "Only if nothing in that one is needed any more: give its controllers fresh data and add them to the real cluster, one after the other, as follows.", danger: "Their own cluster no longer exists afterwards"}
      - {recipe: recipe-fresh-data, with: {node: "the controller that is to join"}}
    prevention: "Initialise exactly one controller; start every other one blank and add it."
    confirm:
      - {command: "ziti agent cluster list", expect: "each controller lists its own cluster, without the other"}
    rivals:
      - {cause: "They joined later", tell: "the logs after these show it: give them, too"}
    references: ["https://netfoundry.io/docs/openziti/reference/ha/monitoring-and-troubleshooting"]
    when:
      - confidence: possible # the clusters may be separate on purpose
        steps:
          - {see: fact:never-met, on: node, as: apart}

  - id: not-initialized
    title: A controller waits to be initialised or joined
    kind: fault
    severity: warning
    summary: "{nodes} runs but belongs to no cluster: its log shows neither an initialisation nor a join."
    cause: >-
      A blank controller does nothing until it is either initialised (the first of a cluster, and only that one) or added to a
      cluster by one of its members.
    remedy:
      - do: >-
          First see whether it had data before. If there is anything in snapshots, its disk is probably not mounted. The
          files alone prove nothing, because the first start makes them.
        command: 'sudo ls -lR "${DATADIR:?the directory of cluster.dataDir}"'
        machine: "{node}"
        danger: "If it had data, restore the data and start it again, and leave out the rest"
      - {recipe: recipe-add-member, with: {do: "If it should join an existing cluster, add it.", address: "{node.address}"}}
      - {recipe: recipe-agent}
      - do: "Only if it is the first controller of a new network: found its cluster."
        command: 'ziti agent controller init "${ADMIN_USER:?a name for the administrator}" "${ADMIN_PASSWORD:?a password}" "${ADMIN_NAME:?the full name}"'
        machine: "{node}, as root"
        danger: "Anywhere else this founds a second cluster, which cannot be merged with the first"
        versions: "<1.4"
      - do: "Only if it is the first controller of a new network: found its cluster."
        command: 'ziti agent cluster init "${ADMIN_USER:?a name for the administrator}" "${ADMIN_PASSWORD:?a password}" "${ADMIN_NAME:?the full name}"'
        machine: "{node}, as root"
        danger: "Anywhere else this founds a second cluster, which cannot be merged with the first"
        versions: ">=1.4"
    confirm:
      - {command: "ziti agent cluster list", expect: "no members, or an error that there is no cluster"}
    rivals:
      - {cause: "A member that lost its data directory", tell: "it was in the member list before; look for its id in another node's log"}
      - {cause: "It was added, but under an address that the members cannot reach", tell: "the leader's log has its id among the members, and dials that fail"}
    references: ["https://netfoundry.io/docs/openziti/reference/ha/monitoring-and-troubleshooting"]
    shows: [not-initialized, raft-no-known-peers, leaderless-threshold, agent-op-failed, login-unknown-username]
    when:
      - name: the log of who may have added it is not here
        confidence: likely
        steps:
          - {see: not-initialized, at: node, as: waits}
          - {absent: [fact:took-part, edge-initialized, peer-connected, mesh-raft-stream-asked, raft-election-timeout], at: node} # who asks for votes in vain has members
          - {absent: members-updated, at: node, where: {first: "!"}}
          - {absent: raft-initial-config, at: node, where: {servers: "~Voter"}}
          - {absent: peer-connected, at: node, within: {of: waits, from: 0s, to: 30s}} # a log that ends before may end before the join
          - {maybe: leaderless-threshold, at: node}
      - name: there is no cluster
        confidence: certain
        steps:
          - {see: not-initialized, at: node, as: waits}
          - {absent: [fact:took-part, edge-initialized, mesh-raft-stream-asked, raft-election-timeout], at: node}
          - {absent: members-updated, at: node, where: {first: "!"}}
          - {absent: raft-initial-config, at: node, where: {servers: "~Voter"}}
          - {absent: members-updated, at: node, where: {first: "!"}, within: {of: waits, from: 0s, to: 30s}} # a log that ends before may end before the join
          - {absent: fact:took-part}
          - {maybe: leaderless-threshold, at: node}
      - name: a leader is here that did not add it
        confidence: certain
        begins: waits
        steps:
          - {see: not-initialized, at: node, as: waits}
          - {absent: [fact:took-part, edge-initialized, peer-connected, mesh-raft-stream-asked, raft-election-timeout], at: node}
          - {absent: members-updated, at: node, where: {first: "!"}}
          - {absent: raft-initial-config, at: node, where: {servers: "~Voter"}}
          - {absent: peer-connected, at: node, within: {of: waits, from: 0s, to: 30s}} # a log that ends before may end before the join
          - {see: raft-entering-leader, not-at: [node]}
          - {maybe: leaderless-threshold, at: node}
      - name: only that it has known no leader is left
        confidence: possible
        begins: waits
        steps:
          - {see: leaderless-threshold, at: node, as: waits}
          - {absent: [fact:took-part, edge-initialized, peer-connected, raft-failed-to-contact, raft-entering-candidate], at: node}
          - {absent: members-updated, at: node, where: {first: "!"}}
          - {absent: raft-initial-config, at: node, where: {servers: "~Voter"}}
          - {see: raft-entering-leader, not-at: [node]}
      - name: founded but never given an administrator
        confidence: likely
        steps:
          - {see: not-initialized, at: node, as: waits}
          - {see: raft-election-won, at: node, as: won, where: {tally: "1"}}
          - {absent: [edge-initialized, raft-updating-config, raft-already-bootstrapped, raft-election-timeout], at: node}
          - {absent: edge-initialized, at: node, within: {of: won, from: 0s, to: 30s}} # it is given one seconds after it founded
          - {absent: fact:took-part, where: {how: "!led"}}
