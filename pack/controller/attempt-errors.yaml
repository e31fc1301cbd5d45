# Single errors of cluster commands. A failed command is reported by the rules in failed-*.yaml, and explained by its
# reason in pack/shared/reasons-membership.yaml. These IDs exist so that users' filters and overrides can name an error.
version: 1

signatures:
  - id: join-target-not-member
    title: 'Cluster join failed: neither controller is initialized'
    severity: error
    same-as: agent-op-failed
    when: [{text: 'node not member of bootstrapped cluster, unable to add peers'}]
    samples:
      match: ['{"level":"error","msg":"agent error performing cluster.join: (node not member of bootstrapped cluster, unable to add peers)"}']
      no-match: ['{"level":"error","msg":"agent error performing cluster.join: (address not supplied)"}']

  - id: join-peer-unreachable
    title: 'Cluster add failed: joining controller is unreachable'
    severity: error
    same-as: agent-op-failed
    when: [{msg: {regex: 'error performing cluster\.(?:add-peer|join): \(unable to (?:dial|reach peer)'}, hint: error performing cluster.}]
    samples:
      match: ['{"level":"error","msg":"agent error performing cluster.add-peer: (unable to dial tls:ctrl3.example:6262: EOF)"}']
      no-match: ['{"level":"error","msg":"agent error performing cluster.join: (address not supplied)"}']

  - id: join-member-unreachable
    title: 'Cluster join failed: the existing member is unreachable'
    severity: error
    same-as: agent-op-failed
    when: [{text: 'unable to retrieve peer advertise address'}]
    samples:
      match: ['{"level":"error","msg":"agent error performing cluster.join: (unable to retrieve peer advertise address)"}']
      no-match: ['{"level":"error","msg":"agent error performing cluster.join: (address not supplied)"}']

  - id: add-peer-failed
    title: 'Raft cluster membership change failed'
    severity: error
    same-as: agent-op-failed
    when: [{text: 'add peer failed: '}, {text: error removing existing node}]
    samples:
      match:
        - '{"level":"error","msg":"agent error performing cluster.add-peer: (add peer failed: node is not the leader)"}'
        - '{"level":"error","msg":"agent error performing cluster.remove-peer: (error removing existing node ctrl3: node is not the leader)"}'
      no-match: ['{"level":"error","msg":"agent error performing cluster.join: (address not supplied)"}']

  - id: unsupported-peer-address
    title: 'Cluster add failed: unsupported peer address format'
    severity: error
    same-as: agent-op-failed
    when: [{text: 'unsupported peer address format'}]
    samples:
      match: ['{"level":"error","msg":"agent error performing cluster.add-peer: (unsupported peer address format ''ctrl2:6262'')"}']
      no-match: ['{"level":"error","msg":"agent error performing cluster.join: (address not supplied)"}']

  - id: no-advertise-address
    title: 'Peer controller did not supply an advertise address'
    severity: error
    same-as: agent-op-failed
    finding: true # 1.1 also logs it for a bootstrap member
    when: [{text: 'did not supply advertise address'}]
    samples:
      match: ['{"level":"error","msg":"agent error performing cluster.add-peer: (peer at tls:ctrl3.example:6262 did not supply advertise address)"}']
      no-match: ['{"level":"error","msg":"agent error performing cluster.join: (address not supplied)"}']

  - id: cli-join-node-not-empty
    title: 'Controller cannot join the cluster: already initialized'
    severity: error
    same-as: agent-op-failed
    aliases: [already-initialized-join]
    when: [{text: 'Only uninitialized nodes may be joined to a cluster'}]
    samples:
      match: ['{"level":"error","msg":"agent error performing cluster.join: (Local instance is already initialized. Only uninitialized nodes may be joined to a cluster. )"}']
      no-match: ['{"level":"error","msg":"agent error performing cluster.join: (address not supplied)"}']
