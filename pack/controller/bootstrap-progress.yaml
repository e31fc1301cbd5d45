# Messages that record a cluster's bootstrap.
version: 1

signatures:
  - id: refuse-bootstrap-connected
    title: 'Cluster bootstrap rejected: controller already has peers'
    category: membership
    severity: error
    versions: ">=2.0.3"
    when:
      - {error: "refusing to bootstrap a new cluster: node is already connected to"}
      - {msg: "refusing to bootstrap a new cluster: node is already connected to"}
    meaning: >-
      The controller rejected an init command because other controllers are connected to it. Bootstrapping would have
      created a second cluster with separate data.
    causes:
      - The init command was run on a controller that should join instead.
      - Members of another cluster still dial this address.
    steps:
      - check: Check whether the cluster that dials this controller lists it as a member.
        command: '@cluster list'
        expect: a row for it. With VOTER true, it has joined and needs no initialization.
        run-on: a peer that the message names
      - case: to join that cluster
        repair: Add this controller, unless it has joined.
        command: zlog rules show recipe-add-member
      - case: to start a separate network
        repair: Remove this controller from that cluster, and repeat the init command once its peers have disconnected.
        command: '@cluster remove {.node-id|its ID in the member list}'
        run-on: that cluster's leader
        warning: a wrong ID removes a healthy member. The two clusters can never be merged.
        risky: true
      - recipe: recipe-confirm-leader
    references: ["https://github.com/openziti/ziti/issues/4104"]
    samples:
      match:
        - '{"_context":"ch{agent}-\u003eu{existing}-\u003ei{PKoP}","file":"github.com/openziti/ziti/v2/common/handler_common/common.go:35","func":"github.com/openziti/ziti/v2/common/handler_common.SendOpResult","level":"error","msg":"agent error performing init.edge: (unable to bootstrap command dispatcher (refusing to bootstrap a new cluster: node is already connected to 1 cluster peer(s) [tls:127.0.2.1:6262]; this node should join the existing cluster (e.g. ''ziti agent cluster add'' from a current member), not initialize a new one))","operation":"init.edge","time":"2026-11-22T19:33:06.328Z"}'
        - '{"error":"unable to bootstrap cluster (refusing to bootstrap a new cluster: node is already connected to 2 cluster peer(s) [tls:127.0.2.1:6262 tls:127.0.2.3:6262]; this node should join the existing cluster)","level":"panic","msg":"error bootstrapping raft","time":"2026-11-22T19:33:06.328Z"}'
      no-match:
        - '{"file":"github.com/openziti/ziti/controller/raft/raft.go:795","func":"github.com/openziti/ziti/controller/raft.(*Controller).Bootstrap","level":"info","msg":"bootstrapping cluster","time":"2026-11-22T19:45:30.091Z"}'

  - id: bootstrap-start
    title: Controller is bootstrapping a cluster
    category: membership
    severity: info
    when:
      - {msg: {is: bootstrapping cluster}}
      - {msg: "min cluster member count met, bootstrapping cluster"}
    effect: founding
    capture:
      id: [{field: msg, regex: 'server id=(\S+),'}]
    meaning: >-
      Only one controller per network should ever log this, and all others must be added. Version 1.1 bootstraps
      automatically once `minClusterSize` is met, so a value of 1 makes every controller bootstrap its own cluster.
    causes:
      - >-
        The trigger was `ziti agent cluster init`, the first startup on 1.1, a restore to an empty controller or a
        `db:` migration.
      - >-
        If two controllers log this, one that should have joined was initialized or started with `minClusterSize` 1 on
        1.1.
    samples:
      match:
        - '{"file":"github.com/openziti/ziti/controller/raft/raft.go:795","func":"github.com/openziti/ziti/controller/raft.(*Controller).Bootstrap","level":"info","msg":"bootstrapping cluster","time":"2026-11-22T19:45:30.091Z"}'
        - '{"file":"github.com/openziti/ziti/controller/raft/raft.go:812","func":"github.com/openziti/ziti/controller/raft.(*Controller).tryBootstrap","level":"info","msg":"min cluster member count met, bootstrapping cluster","time":"2026-11-22T19:44:54.863Z"}'
        - '[71613.431]    INFO ziti/controller/raft.(*Controller).tryBootstrap: min cluster member count met, bootstrapping cluster'
      no-match:
        - '{"file":"github.com/openziti/ziti/controller/raft/raft.go:685","func":"github.com/openziti/ziti/controller/raft.(*Controller).Bootstrap","level":"info","msg":"raft already bootstrapped","time":"2026-11-22T20:10:58.894Z"}'
        - '{"file":"github.com/openziti/ziti/controller/raft/raft.go:818","func":"github.com/openziti/ziti/controller/raft.(*Controller).tryBootstrap","level":"info","msg":"raft cluster bootstrap complete","time":"2026-11-22T19:44:54.896Z"}'

  - id: bootstrap-complete
    title: Raft cluster bootstrap complete
    category: membership
    severity: info
    when:
      - {msg: raft cluster bootstrap complete}
    effect: founded
    meaning: >-
      The controller is now the only voter in a new cluster. In 1.1, the cluster also includes any `bootstrapMembers`,
      and the members that were added to reach `minClusterSize`.
    causes:
      - The first controller was initialized. The same message on a second controller means that there are two clusters.
    samples:
      match:
        - '{"file":"github.com/openziti/ziti/controller/raft/raft.go:818","func":"github.com/openziti/ziti/controller/raft.(*Controller).tryBootstrap","level":"info","msg":"raft cluster bootstrap complete","time":"2026-11-22T19:44:54.896Z"}'
        - '[71613.437]    INFO ziti/controller/raft.(*Controller).tryBootstrap: raft cluster bootstrap complete'
      no-match:
        - '{"file":"github.com/openziti/ziti/controller/raft/raft.go:812","func":"github.com/openziti/ziti/controller/raft.(*Controller).tryBootstrap","level":"info","msg":"min cluster member count met, bootstrapping cluster","time":"2026-11-22T19:44:54.863Z"}'

  - id: bootstrap-timeout
    title: Cluster bootstrap timed out waiting for a leader
    category: membership
    severity: error
    versions: ">=1.2.0"
    when:
      - {error: node did not bootstrap in time}
      - {msg: node did not bootstrap in time}
    meaning: >-
      The controller did not become leader within ten seconds of bootstrapping. The init command failed, but the Raft
      data has already been created.
    causes:
      - The `heartbeatTimeout` setting is five seconds or more. The first election waits up to twice that long.
      - A slow disk is delaying the election.
    remedy: >-
      Check `heartbeatTimeout` and disk latency. Once the controller is the leader, repeat the init or restore
      command. Before 2.0.3, the cluster can then be left without a cluster ID. Only if it has never held data, you can
      start over instead: stop it, move ctrl-ha.db, raft.db and snapshots out of the data directory and start it.
    samples:
      match:
        - '{"_context":"ch{agent}-\u003eu{existing}-\u003ei{PKoP}","file":"github.com/openziti/ziti/common/handler_common/common.go:34","func":"github.com/openziti/ziti/common/handler_common.SendOpResult","level":"error","msg":"agent error performing init.edge: (unable to bootstrap command dispatcher (node did not bootstrap in time))","operation":"init.edge","time":"2026-11-22T19:33:06.328Z"}'
        - '{"error":"unable to bootstrap cluster (node did not bootstrap in time)","level":"panic","msg":"error bootstrapping raft","time":"2026-11-22T19:33:06.328Z"}'
      no-match:
        - '{"file":"github.com/openziti/ziti/controller/raft/raft.go:807","func":"github.com/openziti/ziti/controller/raft.(*Controller).Bootstrap","level":"info","msg":"raft cluster bootstrap complete","time":"2026-11-22T19:45:30.191Z"}'

  - id: min-cluster-not-met
    title: Controller cannot reach a bootstrap member
    category: membership
    severity: warning
    versions: "<1.4.0"
    when:
      - {msg: unable to get id for bootstrap member}
    harmless-note: >-
      This is expected while the controllers of a new cluster are still starting. The controller retries every six
      seconds.
    meaning: A controller listed in `raft.bootstrapMembers`, or `raft.initialMembers` in 1.2 and 1.3, is not responding.
    causes:
      - cause: The other controller has not started yet.
        confirmed-by: [connection refused]
        if: {state: connect-fails}
      - cause: The listed address is wrong or blocked.
        confirmed-by: [no such host, timeout]
      - cause: The controllers do not accept each other's certificates.
        confirmed-by: [x509, 'remote error: tls']
        if: {state: tls-fails}
    remedy: Start the other controller, or correct its address in the member list.
    samples:
      match:
        - '{"error":"unable to dial tls:127.0.3.3:6262: dial tcp 127.0.3.3:6262: connect: connection refused","file":"github.com/openziti/ziti/controller/raft/raft.go:729","func":"github.com/openziti/ziti/controller/raft.(*Controller).addConfiguredBootstrapMembers","level":"error","msg":"unable to get id for bootstrap member [tls:127.0.3.3:6262]","time":"2026-11-22T19:33:06.328Z"}'
      no-match:
        - '{"file":"github.com/openziti/ziti/controller/raft/raft.go:717","func":"github.com/openziti/ziti/controller/raft.(*Controller).addBootstrapServer","level":"info","msg":"adding bootstrap server id=ctrl2, addr=tls:127.0.3.2:6262","time":"2026-11-22T19:54:39.481Z"}'

  - id: cluster-id-initialized
    title: Cluster ID initialized
    category: membership
    severity: info
    versions: ">=1.2.1"
    when:
      - {msg: {is: cluster id initialized}}
    effect: cluster-id
    capture:
      cluster: clusterId
    meaning: >-
      The bootstrapping controller generated the cluster ID that all members share. Two different IDs in one network's
      logs indicate two clusters.
    causes:
      - The first controller was initialized. The same message on a second controller means that there are two clusters.
    samples:
      match:
        - '{"clusterId":"d46ce8b2-9bff-4a83-99b1-c6ae1f538cc8","file":"github.com/openziti/ziti/controller/raft/raft.go:827","func":"github.com/openziti/ziti/controller/raft.(*Controller).Bootstrap","level":"info","msg":"cluster id initialized","time":"2026-11-22T19:45:32.320Z"}'
      no-match:
        - '{"clusterId":"d46ce8b2-9bff-4a83-99b1-c6ae1f538cc8","file":"github.com/openziti/ziti/v2/controller/raft/raft.go:816","func":"github.com/openziti/ziti/v2/controller/raft.(*Controller).backfillClusterId","level":"info","msg":"cluster has no cluster id; backfilling one on leadership acquisition","time":"2026-11-22T19:45:32.320Z"}'

  - id: cluster-id-backfill
    title: Leader is backfilling a missing cluster ID
    category: membership
    severity: info
    versions: ">=2.0.3"
    when:
      - {msg: cluster has no cluster id; backfilling one on leadership acquisition}
    meaning: >-
      The version that bootstrapped or migrated this cluster assigned no ID. The leader generates one so that members
      can detect peers from other clusters.
    causes:
      - This is the first leader elected since an upgrade.
    references: ["https://github.com/openziti/ziti/issues/4104"]
    samples:
      match:
        - '{"clusterId":"d46ce8b2-9bff-4a83-99b1-c6ae1f538cc8","file":"github.com/openziti/ziti/v2/controller/raft/raft.go:816","func":"github.com/openziti/ziti/v2/controller/raft.(*Controller).backfillClusterId","level":"info","msg":"cluster has no cluster id; backfilling one on leadership acquisition","time":"2026-11-22T19:45:32.320Z"}'
      no-match:
        - '{"clusterId":"d46ce8b2-9bff-4a83-99b1-c6ae1f538cc8","error":"CLUSTER_NO_LEADER: Cluster has no leader, unable to make model updates.","level":"error","msg":"failed to backfill cluster id","time":"2026-11-22T19:45:32.320Z"}'

  - id: cluster-id-kept
    title: Controller ignored a second cluster ID
    category: membership
    severity: warning
    versions: ">=2.0.3"
    when:
      - {msg: cluster id already set; keeping existing value}
    effect: cluster-id
    capture:
      cluster: existingClusterId
    harmless-note: >-
      The bootstrap and the first leader can each generate an ID at the same time. Every member then keeps the first
      and logs this once.
    meaning: The Raft log contains two cluster IDs, and the controller kept the first. The message shows both.
    causes:
      - The cluster was just bootstrapped, in which case every member logs the same two IDs.
      - The databases come from different clusters, in which case the IDs differ between members.
    remedy: >-
      Compare the IDs on all members. If they match, no action is needed. If they differ, do not join any more
      controllers, because there are two clusters.
    samples:
      match:
        - '{"existingClusterId":"12daf68c-ee97-4997-86c4-9581f2176ac7","file":"github.com/openziti/ziti/v2/controller/db/db.go:93","func":"github.com/openziti/ziti/v2/controller/db.InitClusterId.func1","ignoredClusterId":"d3c2e537-13de-45ab-8446-e1b3e046ebbb","level":"warning","msg":"cluster id already set; keeping existing value and ignoring the new one","time":"2026-11-27T00:07:52.398Z"}'
      no-match:
        - '{"clusterId":"d46ce8b2-9bff-4a83-99b1-c6ae1f538cc8","level":"info","msg":"cluster has no cluster id; backfilling one on leadership acquisition","time":"2026-11-22T19:45:32.320Z"}'

  - id: bootstrap-server
    title: Controller is adding itself as the Raft bootstrap server
    category: membership
    severity: info
    when:
      - {msg: {prefix: adding bootstrap server id=}}
    effect: named
    capture:
      id: [{field: msg, regex: 'id=([^,]+),'}]
      address: [{field: msg, regex: 'addr=(\S+)'}]
    meaning: Versions before 1.2 log their ID and address just before bootstrapping a cluster.
    samples:
      match:
        - '{"file":"github.com/openziti/ziti/controller/raft/raft.go:1","level":"info","msg":"adding bootstrap server id=ctrl1, addr=tls:127.0.2.1:6262","time":"2026-11-22T19:32:10.394Z"}'
      no-match:
        - '{"file":"github.com/openziti/ziti/controller/raft/raft.go:1","level":"info","msg":"min cluster member count met, bootstrapping cluster","time":"2026-11-22T19:32:10.394Z"}'

  - id: raft-blank
    title: Controller started with no Raft state
    category: raft
    severity: info
    when:
      - {msg: '{quote:raft-initial-config}', servers: '[[]]'}
      - {msg: '{quote:raft-initial-config}', servers: {is: '[]'}}
    effect: blank
    meaning: The Raft store is empty, so the controller is either new or has lost its data directory.
    samples:
      match:
        - '{"file":"github.com/hashicorp/raft@v1.7.1/api.go","func":"github.com/hashicorp/raft.NewRaft","index":0,"level":"info","msg":"initial configuration","servers":"[[]]","time":"2026-11-22T19:32:15.525Z"}'
        - '2026-11-22T19:22:42.208Z [INFO]  raft: initial configuration: index=0 servers=[]'
      no-match:
        - '{"file":"github.com/hashicorp/raft@v1.7.1/api.go","func":"github.com/hashicorp/raft.NewRaft","index":29,"level":"info","msg":"initial configuration","servers":"[[{Suffrage:Voter ID:ctrl1 Address:tls:127.0.2.1:6262}]]","time":"2026-11-22T19:32:15.525Z"}'
        - '2026-11-22T19:22:42.208Z [INFO]  raft: initial configuration: index=29 servers="[{Suffrage:Voter ID:ctrl1 Address:tls:127.0.2.1:6262}]"'
        - '{"level":"info","msg":"updating configuration","servers":"[]","time":"2026-11-22T19:32:15.525Z"}'
        - '{"level":"info","msg":"updating configuration","servers":"[[]]","time":"2026-11-22T19:32:15.525Z"}'

  - id: raft-already-bootstrapped
    title: Controller already has Raft state
    category: raft
    severity: info
    when:
      - {"msg": {"is": "raft already bootstrapped"}}
    meaning: >-
      The Raft store was not empty, so the controller did not bootstrap a cluster. Version 1.1 logs this at startup, and
      later versions when asked to initialize or to restore a database.
    samples:
      match:
        - '{"file":"github.com/openziti/ziti/controller/raft/raft.go:1","level":"info","msg":"raft already bootstrapped","time":"2026-11-22T19:32:37.748Z"}'
      no-match:
        - '{"file":"github.com/openziti/ziti/controller/raft/raft.go:1","level":"info","msg":"raft cluster bootstrap complete","time":"2026-11-22T19:32:10.401Z"}'
