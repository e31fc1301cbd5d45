version: 1

diagnoses:
  - id: raft-log-lost
    title: A member came back without its raft log
    kind: fault
    severity: error
    summary: "{node} was a member, and started with an empty raft store but an old model database."
    cause: "raft.db was deleted, or the directory was restored from a backup without it. The leader sends the log again; until then the node's vote may contradict one it gave before."
    remedy:
      - {do: "Find out what removed or replaced raft.db. Make sure that the data directory is on persistent storage.", command: 'sudo ls -lR "${DATADIR:?the directory of cluster.dataDir}"; findmnt -T "$DATADIR"', machine: "{node}"}
      - {do: "It may vote against its own earlier vote, and its data may lack changes. Give it fresh data, as follows."}
      - {recipe: recipe-rejoin-node, with: {node: "{node}", id: "{node.id}", address: "{node.address}"}}
      - {do: "Only if it is the sole member: its model is in ctrl-ha.db. Restore that file like a backup. This tells the steps.", command: "zlog rules show recipe-restore-alone", danger: "Do not initialise it, though its log proposes that: changes would be lost without a message"}
    confirm: [{command: "ziti agent cluster list", expect: "on the leader: the member is connected and a voter"}]
    rivals:
      - {cause: "A new member", tell: "no member list would have named it before"}
      - {cause: "The whole data directory lost", tell: "the model database would be created again, too"}
    references: ["https://netfoundry.io/docs/openziti/reference/ha/operations"]
    explains: [divergent-state]
    hides: [not-initialized]
    shows: [raft-prev-log-not-found, raft-append-rejected]
    over:
      - {see: raft-pipelining, where: {peer: $node.id}}
      - {see: raft-entering-follower, at: node, where: {leader: "!"}}
    when:
      - confidence: certain
        steps:
          - {see: fact:blank-again, at: node, as: lost}
          - {absent: db-migrated, at: node, where: {from: "0"}, within: {of: lost, from: -3s, to: 15s}}
      - name: an older copy was put back
        confidence: certain
        summary: >-
          {node} had applied raft entry {back.had}, and came back with a raft log that ends at {back.last}: its data was
          replaced by an older copy.
        steps:
          - {see: fact:rolled-back, at: node, as: back}

  - id: data-dir-lost
    title: A member started on an empty data directory
    kind: fault
    severity: warning
    summary: "{node} was a member, and started with nothing on disk; the leader filled it again."
    cause: "The data directory was deleted, or is not on persistent storage (a container without a volume, a mount that was missing)."
    remedy:
      - {do: "See where the data directory is. Put it on persistent storage, and let the service start only when that is mounted.", command: 'findmnt -T "${DATADIR:?the directory of cluster.dataDir}"', machine: "{node}", danger: "Until then each restart deletes a voter's data, and with it the votes that it gave"}
      - {do: "Only if it is the sole member: mount the disk with its data, and restart it. If the data is gone, restore the latest backup. This tells the steps.", command: "zlog rules show recipe-restore-alone", danger: "Do not initialise it, though its log proposes that: it would found a new network"}
    confirm: [{command: "ziti agent cluster list", expect: "on the leader: the member is connected and a voter"}]
    rivals:
      - {cause: "A wipe on purpose after a removal", tell: "the removal of the member would come before"}
      - {cause: "Only raft's store lost", tell: "the model database would not be created again"}
    references: ["https://netfoundry.io/docs/openziti/reference/ha/operations"]
    explains: [raft-log-lost]
    hides: [not-initialized]
    shows: [raft-prev-log-not-found, raft-append-rejected]
    over:
      - {see: raft-pipelining, where: {peer: $node.id}}
      - {see: raft-entering-follower, at: node, where: {leader: "!"}}
    when:
      - confidence: certain
        steps:
          - {see: fact:blank-again, at: node, as: lost, where: {removal: none}}
          - {see: db-migrated, at: node, where: {from: "0"}, within: {of: lost, from: -3s, to: 15s}}
      - name: the log of who led then, which would show a removal, is not here
        confidence: possible
        severity: info
        summary: >-
          {node} was a member, and started with nothing on disk. That is right if it was removed from the cluster first;
          only the log of the leader of that time shows that.
        steps:
          - {see: fact:blank-again, at: node, as: lost, where: {removal: unseen}}
          - {see: db-migrated, at: node, where: {from: "0"}, within: {of: lost, from: -3s, to: 15s}}

  - id: model-database-lost
    title: A member lost its model database but kept its raft log
    kind: fault
    severity: warning
    summary: "{node} created its model database again while it still had its raft log; it applies the log to it again."
    cause: >-
      ctrl-ha.db was deleted or replaced by an empty file. At a start raft replays only the entries after its last
      snapshot and does not read the snapshot itself. So everything in the snapshot is missing from the model, without an
      error. The model is complete only if there was no snapshot yet.
    remedy:
      - {do: "See whether the node has snapshots from before the loss. If it has none, its model is complete, and the rest is not needed.", command: 'sudo ls -lR "${DATADIR:?the directory of cluster.dataDir}"', machine: "{node}", danger: "Until it has fresh data it may answer with a nearly empty network: let nobody make changes there"}
      - {do: "Give it fresh data from the others, as follows."}
      - {recipe: recipe-rejoin-node, with: {node: "{node}", id: "{node.id}", address: "{node.address}"}}
      - {do: "Only if it is the sole member: its model is still in its snapshots. This tells how to take it from there.", command: "zlog rules show recipe-model-from-snapshot"}
    confirm:
      - {command: 'sudo ls -l "${DATADIR:?the directory of cluster.dataDir}/snapshots"', expect: "there is a snapshot: then the model lacks everything in it"}
    rivals:
      - {cause: "A new member", tell: "its raft store would be empty, too"}
    references: ["https://netfoundry.io/docs/openziti/reference/ha/operations"]
    hides: [divergent-state]
    shows: [rdm-out-of-order]
    when:
      - confidence: certain
        steps:
          - {see: raft-initial-config, at: node, as: config, where: {servers: "~Voter"}}
          - {see: db-migrated, at: node, where: {from: "0"}, within: {of: config, from: -3s, to: 20s}}
      - name: raft's lines are in no log, and no peer told of the members
        confidence: likely
        steps:
          - {see: db-migrated, at: node, as: built, where: {from: "0"}}
          - {see: members-updated, at: node, as: known, where: {second: "!"}, within: {of: built, from: 0s, to: 5s}}
          - {absent: [peer-connected, mesh-raft-stream-asked, raft-initial-config], at: node, within: {of: known, from: -5s, to: 0s}}
          - {absent: members-updated, at: node, within: {of: known, from: -5s, to: -1ms}} # a blank node writes an empty list first, a founder one of itself

  - id: divergent-state
    title: Members applied different histories
    kind: fault
    severity: critical
    summary: "At raft index {conflict.index} {node} applied another command than {conflict.other}."
    cause: >-
      Two members hold different entries under one index: a split brain. Their databases differ, and no replication will
      repair that.
    remedy:
      - {do: "Find out which member is right: log in to each, and compare what they have.", command: "ziti edge list identities", machine: "where you are logged in", danger: "Change nothing until all members agree"}
      - {recipe: recipe-copy-model, with: {node: "each member"}}
      - {do: "Give fresh data to the member that is wrong, as follows.", danger: "Data that only that member has is lost to the cluster; its backup keeps it"}
      - {recipe: recipe-rejoin-node, with: {node: "the member that is wrong"}}
    confirm: [{command: "ziti edge list identities", expect: "logged in to each member in turn, the lists differ, or those of services, routers or policies do"}]
    rivals:
      - {cause: "The same error on every member", tell: "then the request was wrong, and all members agree"}
    references: ["https://github.com/openziti/ziti/issues/2221"]
    when:
      - confidence: certain
        blame: [node]
        steps:
          - {see: fact:history-conflict, at: node, as: conflict}
      - name: an entry failed on one node only
        summary: "{node} failed to apply raft index {failure.index} ({failure.error}), which {failure.other} applied without an error."
        confidence: likely
        blame: [node]
        steps:
          # a closed database takes neither the entry nor its index, so that the next start applies it
          - {see: fact:apply-disagreement, at: node, as: failure, where: {error: "!~database not open"}}
