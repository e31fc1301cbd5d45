version: 1

signatures:
  - id: refuse-bootstrap-connected
    title: Init refused because the node has peers
    category: membership
    severity: error
    versions: ">=2.0.3"
    when:
      - {error: "refusing to bootstrap a new cluster: node is already connected to"}
      - {msg: "refusing to bootstrap a new cluster: node is already connected to"}
    meaning: >-
      Somebody ran an init on a node that other controllers are already connected to. A second cluster there would have
      split the data, so the controller refused.
    causes:
      - "The init was run on a node that should join."
      - "The members of another cluster still dial this address."
    remedy: >-
      Run `ziti agent cluster add tls:<this node>:<port>` on a member. If it really should be a new cluster, first remove
      the node from the list of the cluster that dials it.
    references: ["https://github.com/openziti/ziti/issues/4104"]
    samples:
      match:
        - '{"_context":"ch{agent}-\u003eu{existing}-\u003ei{PKoP}","file":"github.com/openziti/ziti/v2/common/handler_common/common.go:35","func":"github.com/openziti/ziti/v2/common/handler_common.SendOpResult","level":"error","msg":"agent error performing init.edge: (unable to bootstrap command dispatcher (refusing to bootstrap a new cluster: node is already connected to 1 cluster peer(s) [tls:127.0.2.1:6262]; this node should join the existing cluster (e.g. ''ziti agent cluster add'' from a current member), not initialize a new one))","operation":"init.edge","time":"2026-11-22T19:33:06.328Z"}'
        - '{"error":"refusing to bootstrap a new cluster: node is already connected to 2 cluster peer(s) [tls:127.0.2.1:6262 tls:127.0.2.3:6262]; this node should join the existing cluster","level":"error","msg":"error starting ziti-controller","time":"2026-11-22T19:33:06.328Z"}'
      other:
        - '{"file":"github.com/openziti/ziti/controller/raft/raft.go:795","func":"github.com/openziti/ziti/controller/raft.(*Controller).Bootstrap","level":"info","msg":"bootstrapping cluster","time":"2026-11-22T19:45:30.091Z"}'

  - id: bootstrap-start
    title: Node founds a cluster
    category: membership
    severity: info
    when:
      - {msg: {is: bootstrapping cluster}}
      - {msg: "min cluster member count met, bootstrapping cluster"}
    effect: founding
    capture:
      id: [{field: msg, regex: 'server id=(\S+),'}]
    meaning: >-
      The node starts its own cluster. Only one node of an installation may ever print this; every other one must be
      added. v1.1 does it at its first start without any command, as soon as `minClusterSize` is met, so with
      minClusterSize 1 every node founds its own cluster.
    causes:
      - "`ziti agent cluster init` (v1.1: at the start), a restore into an empty node, or a migration with `db:`."
      - 'A node that should join was started with minClusterSize 1 (v1.1) or was initialised: the line is on two nodes.'
    samples:
      match:
        - '{"file":"github.com/openziti/ziti/controller/raft/raft.go:795","func":"github.com/openziti/ziti/controller/raft.(*Controller).Bootstrap","level":"info","msg":"bootstrapping cluster","time":"2026-11-22T19:45:30.091Z"}'
        - '{"file":"github.com/openziti/ziti/controller/raft/raft.go:812","func":"github.com/openziti/ziti/controller/raft.(*Controller).tryBootstrap","level":"info","msg":"min cluster member count met, bootstrapping cluster","time":"2026-11-22T19:44:54.863Z"}'
        - '[71613.431]    INFO ziti/controller/raft.(*Controller).tryBootstrap: min cluster member count met, bootstrapping cluster'
      other:
        - '{"file":"github.com/openziti/ziti/controller/raft/raft.go:685","func":"github.com/openziti/ziti/controller/raft.(*Controller).Bootstrap","level":"info","msg":"raft already bootstrapped","time":"2026-11-22T20:10:58.894Z"}'
        - '{"file":"github.com/openziti/ziti/controller/raft/raft.go:818","func":"github.com/openziti/ziti/controller/raft.(*Controller).tryBootstrap","level":"info","msg":"raft cluster bootstrap complete","time":"2026-11-22T19:44:54.896Z"}'

  - id: bootstrap-complete
    title: Cluster founded
    category: membership
    severity: info
    when:
      - {msg: raft cluster bootstrap complete}
    effect: founded
    meaning: >-
      The node is now a cluster with one voter, or, in v1.1 with `bootstrapMembers`, with those members.
    causes:
      - "The init of the first node. On a second node it means a second cluster."
    samples:
      match:
        - '{"file":"github.com/openziti/ziti/controller/raft/raft.go:818","func":"github.com/openziti/ziti/controller/raft.(*Controller).tryBootstrap","level":"info","msg":"raft cluster bootstrap complete","time":"2026-11-22T19:44:54.896Z"}'
        - '[71613.437]    INFO ziti/controller/raft.(*Controller).tryBootstrap: raft cluster bootstrap complete'
      other:
        - '{"file":"github.com/openziti/ziti/controller/raft/raft.go:812","func":"github.com/openziti/ziti/controller/raft.(*Controller).tryBootstrap","level":"info","msg":"min cluster member count met, bootstrapping cluster","time":"2026-11-22T19:44:54.863Z"}'

  - id: bootstrap-timeout
    title: New cluster did not get a leader within ten seconds
    category: membership
    severity: error
    versions: ">=1.2.0"
    when:
      - {error: node did not bootstrap in time}
      - {msg: node did not bootstrap in time}
    meaning: >-
      The cluster was founded, but the node did not become its leader in time. The init reports an error although the
      raft data already exists.
    causes:
      - "`electionTimeout` is set very long."
      - "The disk is very slow: the election lines come late."
    remedy: >-
      Check `cluster.electionTimeout` and the disk, and restart it. Only a controller that never had data may start from
      the beginning: move ctrl-ha.db, raft.db and snapshots out of its data directory, start it, and initialise it again.
    samples:
      match:
        - '{"_context":"ch{agent}-\u003eu{existing}-\u003ei{PKoP}","file":"github.com/openziti/ziti/common/handler_common/common.go:34","func":"github.com/openziti/ziti/common/handler_common.SendOpResult","level":"error","msg":"agent error performing init.edge: (unable to bootstrap command dispatcher (node did not bootstrap in time))","operation":"init.edge","time":"2026-11-22T19:33:06.328Z"}'
        - '{"error":"unable to bootstrap cluster (node did not bootstrap in time)","level":"error","msg":"error starting ziti-controller","time":"2026-11-22T19:33:06.328Z"}'
      other:
        - '{"file":"github.com/openziti/ziti/controller/raft/raft.go:807","func":"github.com/openziti/ziti/controller/raft.(*Controller).Bootstrap","level":"info","msg":"raft cluster bootstrap complete","time":"2026-11-22T19:45:30.191Z"}'

  - id: min-cluster-not-met
    title: Member named for the founding cannot be reached
    category: membership
    severity: warning
    versions: "<1.4.0"
    when:
      - {msg: unable to get id for bootstrap member}
    normal: >-
      While the nodes of a new cluster start one after the other, the later ones cannot be reached yet. The node tries
      again every six seconds.
    meaning: >-
      The node founds a cluster with the members in `raft.bootstrapMembers`, or (1.2 and 1.3, `raft.initialMembers`) has
      founded it and wants to add them, and one of them does not answer. The `error` gives the reason.
    causes:
      - "connection refused: the other node is not up yet."
      - "no such host or a timeout: the address in that list is wrong or blocked."
      - "tls or x509 in the error: the certificates do not fit."
    remedy: >-
      Start the other node, or correct its address in that list.
    samples:
      match:
        - '{"error":"unable to dial tls:127.0.3.3:6262: dial tcp 127.0.3.3:6262: connect: connection refused","file":"github.com/openziti/ziti/controller/raft/raft.go:729","func":"github.com/openziti/ziti/controller/raft.(*Controller).addConfiguredBootstrapMembers","level":"error","msg":"unable to get id for bootstrap member [tls:127.0.3.3:6262]","time":"2026-11-22T19:33:06.328Z"}'
      other:
        - '{"file":"github.com/openziti/ziti/controller/raft/raft.go:717","func":"github.com/openziti/ziti/controller/raft.(*Controller).addBootstrapServer","level":"info","msg":"adding bootstrap server id=ctrl2, addr=tls:127.0.3.2:6262","time":"2026-11-22T19:54:39.481Z"}'

  - id: cluster-id-initialized
    title: New cluster got its id
    category: membership
    severity: info
    versions: ">=1.2.1"
    when:
      - {msg: {is: cluster id initialized}}
    effect: cluster-id
    capture:
      cluster: clusterId
    meaning: >-
      The founding node made the id `clusterId` that all members share. Two different ids in the logs of one
      installation mean two clusters.
    causes:
      - "The init of the first node. On a second node it means a second cluster."
    samples:
      match:
        - '{"clusterId":"d46ce8b2-9bff-4a83-99b1-c6ae1f538cc8","file":"github.com/openziti/ziti/controller/raft/raft.go:827","func":"github.com/openziti/ziti/controller/raft.(*Controller).Bootstrap","level":"info","msg":"cluster id initialized","time":"2026-11-22T19:45:32.320Z"}'
      other:
        - '{"clusterId":"d46ce8b2-9bff-4a83-99b1-c6ae1f538cc8","file":"github.com/openziti/ziti/v2/controller/raft/raft.go:816","func":"github.com/openziti/ziti/v2/controller/raft.(*Controller).backfillClusterId","level":"info","msg":"cluster has no cluster id; backfilling one on leadership acquisition","time":"2026-11-22T19:45:32.320Z"}'

  - id: cluster-id-backfill
    title: Leader gives an old cluster its id
    category: membership
    severity: info
    versions: ">=2.0.3"
    when:
      - {msg: cluster has no cluster id; backfilling one on leadership acquisition}
    meaning: >-
      The cluster was founded or migrated by a release that gave it no id. The new leader makes one, so that other
      clusters can be recognised from now on.
    causes:
      - "First leader after an upgrade."
    references: ["https://github.com/openziti/ziti/issues/4104"]
    samples:
      match:
        - '{"clusterId":"d46ce8b2-9bff-4a83-99b1-c6ae1f538cc8","file":"github.com/openziti/ziti/v2/controller/raft/raft.go:816","func":"github.com/openziti/ziti/v2/controller/raft.(*Controller).backfillClusterId","level":"info","msg":"cluster has no cluster id; backfilling one on leadership acquisition","time":"2026-11-22T19:45:32.320Z"}'
      other:
        - '{"clusterId":"d46ce8b2-9bff-4a83-99b1-c6ae1f538cc8","error":"CLUSTER_NO_LEADER: Cluster has no leader, unable to make model updates.","level":"error","msg":"failed to backfill cluster id","time":"2026-11-22T19:45:32.320Z"}'

  - id: cluster-id-kept
    title: A second cluster id was ignored
    category: membership
    severity: warning
    versions: ">=2.0.3"
    when:
      - {msg: cluster id already set; keeping existing value}
    effect: cluster-id
    capture:
      cluster: existingClusterId
    normal: >-
      While a cluster is founded, its first leader may make an id for it at the same moment as the founding does. Every
      member then keeps the first of the two and says so once.
    meaning: The raft log has a second id for this cluster. The node keeps the first one; the fields name both.
    causes:
      - "Right after the founding, on every member with the same two ids: expected."
      - "Two ids that differ between members: their databases do not come from one cluster."
    remedy: >-
      Nothing, if every member names the same two ids. If members differ, they come from two clusters; do not join any
      more of them.
    samples:
      match:
        - '{"existingClusterId":"12daf68c-ee97-4997-86c4-9581f2176ac7","file":"github.com/openziti/ziti/v2/controller/db/db.go:93","func":"github.com/openziti/ziti/v2/controller/db.InitClusterId.func1","ignoredClusterId":"d3c2e537-13de-45ab-8446-e1b3e046ebbb","level":"warning","msg":"cluster id already set; keeping existing value and ignoring the new one","time":"2026-11-27T00:07:52.398Z"}'
      other:
        - '{"clusterId":"d46ce8b2-9bff-4a83-99b1-c6ae1f538cc8","level":"info","msg":"cluster has no cluster id; backfilling one on leadership acquisition","time":"2026-11-22T19:45:32.320Z"}'

  - id: bootstrap-server
    title: "The controller names itself as the first server of its raft cluster"
    category: membership
    severity: info
    when:
      - {msg: {prefix: adding bootstrap server id=}}
    effect: named
    capture:
      id: [{field: msg, regex: 'id=([^,]+),'}]
      address: [{field: msg, regex: 'addr=(\S+)'}]
    meaning: "A release before 1.4 is about to found a raft cluster. The line has its id and address."
    samples:
      match:
        - '{"file":"github.com/openziti/ziti/controller/raft/raft.go:1","level":"info","msg":"adding bootstrap server id=ctrl1, addr=tls:127.0.2.1:6262","time":"2026-11-22T19:32:10.394Z"}'
      other:
        - '{"file":"github.com/openziti/ziti/controller/raft/raft.go:1","level":"info","msg":"min cluster member count met, bootstrapping cluster","time":"2026-11-22T19:32:10.394Z"}'

  - id: raft-blank
    title: "Raft found no state on this node"
    category: raft
    severity: info
    when:
      - {msg: initial configuration, servers: '[[]]'}
      - {msg: initial configuration, servers: {is: '[]'}}
    effect: blank
    meaning: "The raft store is empty: this is a new node, or one whose data directory is gone."
    samples:
      match:
        - '{"file":"github.com/hashicorp/raft@v1.7.1/api.go","func":"github.com/hashicorp/raft.NewRaft","index":0,"level":"info","msg":"initial configuration","servers":"[[]]","time":"2026-11-22T19:32:15.525Z"}'
        - '2026-11-22T19:22:42.208Z [INFO]  raft: initial configuration: index=0 servers=[]'
      other:
        - '{"file":"github.com/hashicorp/raft@v1.7.1/api.go","func":"github.com/hashicorp/raft.NewRaft","index":29,"level":"info","msg":"initial configuration","servers":"[[{Suffrage:Voter ID:ctrl1 Address:tls:127.0.2.1:6262}]]","time":"2026-11-22T19:32:15.525Z"}'
        - '2026-11-22T19:22:42.208Z [INFO]  raft: initial configuration: index=29 servers="[{Suffrage:Voter ID:ctrl1 Address:tls:127.0.2.1:6262}]"'
        - '{"level":"info","msg":"updating configuration","servers":"[]","time":"2026-11-22T19:32:15.525Z"}'
        - '{"level":"info","msg":"updating configuration","servers":"[[]]","time":"2026-11-22T19:32:15.525Z"}'

  - id: raft-already-bootstrapped
    title: "The node has raft state from before"
    category: raft
    severity: info
    when:
      - {"msg": {"is": "raft already bootstrapped"}}
    meaning: "At this start the raft store already had a configuration."
    samples:
      match:
        - '{"file":"github.com/openziti/ziti/controller/raft/raft.go:1","level":"info","msg":"raft already bootstrapped","time":"2026-11-22T19:32:37.748Z"}'
      other:
        - '{"file":"github.com/openziti/ziti/controller/raft/raft.go:1","level":"info","msg":"raft cluster bootstrap complete","time":"2026-11-22T19:32:10.401Z"}'
