version: 1

signatures:
  - id: entering-readonly
    title: 'One controller runs another release: read-only'
    category: membership
    severity: warning
    program: controller
    attempt: apply a change to the model
    when:
      - {msg: "entering read-only mode"}
    effect: read-only
    capture:
      peer: [{field: msg, regex: 'peer (\S+) has version'}]
      version: [{field: msg, regex: '(v\d+\.\d+\.\d+\S*)'}]
    normal: During a rolling upgrade, if `cluster back at uniform version, exiting read-only mode` follows within the hour.
    meaning: >-
      The peer that the line names has another release than the controller that wrote it. While the versions differ the
      cluster is read-only: no change is accepted, and routers cannot register new hosts of a service. Open connections go
      on.
    causes:
      - cause: an upgrade is under way, or one controller was forgotten
        check: the column `Version` in ziti agent cluster list
    steps:
      - do: See which controllers have an old release.
        command: ziti agent cluster list
        machine: on a controller's host, as root
      - do: Upgrade those to the newest of the releases, one after the other. The cluster leaves the read-only mode by itself.
        machine: on the hosts that are behind
        danger: >-
          Save the data first (`ziti agent controller snapshot-db`). Do not go back to the older release: it may not read
          the newer data.
    beside: >-
      Refused changes say `In a readonly state: different versions detected in cluster`. The local version is printed as `{}`.
    samples:
      match:
        - '{"file":"github.com/openziti/ziti/controller/raft/mesh/mesh.go:737","func":"github.com/openziti/ziti/controller/raft/mesh.(*impl).updateClusterState","level":"info","msg":"peer ctrl3 has version \u0026{v1.6.7 local 2020-01-01 01:01:01 linux amd64}, not matching local version {}, entering read-only mode","time":"2026-11-22T19:33:52.529Z"}'
      other:
        - '{"file":"github.com/openziti/ziti/controller/raft/mesh/mesh.go:750","func":"github.com/openziti/ziti/controller/raft/mesh.(*impl).updateClusterState","level":"info","msg":"cluster back at uniform version, exiting read-only mode","time":"2026-11-22T19:33:52.516Z"}'

  - id: exiting-readonly
    was: [cluster-peers-come-and-go]
    title: Node takes writes again
    category: membership
    severity: info
    when:
      - {msg: "cluster back at uniform version, exiting read-only mode"}
    effect: read-write
    meaning: >-
      All controllers that are connected to this node run its release. It also comes when the differing one merely
      disconnected, so it does not prove that the upgrade is finished.
    causes:
      - "The upgrade is done."
      - "The differing peer disconnected: `peer disconnected` for it in the same moment. Read-only mode returns with it."
    samples:
      match:
        - '{"file":"github.com/openziti/ziti/controller/raft/mesh/mesh.go:750","func":"github.com/openziti/ziti/controller/raft/mesh.(*impl).updateClusterState","level":"info","msg":"cluster back at uniform version, exiting read-only mode","time":"2026-11-22T19:33:52.516Z"}'
      other:
        - '{"file":"github.com/openziti/ziti/controller/raft/mesh/mesh.go:737","func":"github.com/openziti/ziti/controller/raft/mesh.(*impl).updateClusterState","level":"info","msg":"peer ctrl3 has version \u0026{v1.6.7 local 2020-01-01 01:01:01 linux amd64}, not matching local version {}, entering read-only mode","time":"2026-11-22T19:33:52.529Z"}'

  - id: readonly-write-refused
    title: Write refused because the releases differ
    category: membership
    severity: error
    when:
      - {error: "In a readonly state: different versions detected in cluster"}
      - {msg: "In a readonly state: different versions detected in cluster"}
    meaning: >-
      A change was refused because a connected controller runs another release. Reading and existing sessions still work;
      nothing was saved.
    causes:
      - "A rolling upgrade is under way."
      - "One node was not upgraded, or was upgraded alone."
      - "A node of another release is connected without being a member."
    remedy: >-
      Upgrade all controllers to one release (Version column of `ziti agent cluster list` on every node), then repeat the
      change.
    samples:
      match:
        - '{"error":"unable to execute command. In a readonly state: different versions detected in cluster","file":"github.com/openziti/ziti/controller/api/responder.go:133","func":"github.com/openziti/ziti/controller/api.(*ResponderImpl).RespondWithError.func1","level":"error","msg":"unhandled error returned to REST API","time":"2026-11-22T19:33:56.880Z","uri":"/edge/management/v1/identities"}'
        - '{"_context":"ch{agent}-\u003eu{existing}-\u003ei{PKoP}","file":"github.com/openziti/ziti/common/handler_common/common.go:34","func":"github.com/openziti/ziti/common/handler_common.SendOpResult","level":"error","msg":"agent error performing init.edge: (unable to execute command. In a readonly state: different versions detected in cluster)","operation":"init.edge","time":"2026-11-22T19:33:06.328Z"}'
      other:
        - '{"error":"unable to execute command, cluster has no leader","file":"github.com/openziti/ziti/controller/model/controller_manager.go:261","func":"github.com/openziti/ziti/controller/model.(*ControllerManager).PeersConnected","level":"error","msg":"could not update controller during peer(s) connection","time":"2026-11-22T20:11:46.179Z"}'

  - id: raft-transport-incompatible
    title: "Two releases whose raft transports do not understand each other"
    category: raft
    severity: error
    when:
      - {error: no conn id in connect request}
      - {msg: no conn id in data request}
    effect: incompatible
    capture:
      peer: {shared: peer}
      address: {shared: address}
    meaning: >-
      From 1.2 on a raft connection starts with a connection id. An older release sends none: the newer one refuses its
      connections and drops its data, so no entry ever reaches the other side.
    causes:
      - 'one node was left at a release before 1.2, or a new one was installed from an old package - `VERSION` in `ziti agent cluster list`'
    remedy: >-
      Install the release of the others on the odd controller, and restart it. If it gets no data then, give it fresh
      data; `zlog rules show recipe-rejoin-node` tells the steps.
    samples:
      match:
        - '{"error":"connect failed: no conn id in connect request","file":"github.com/hashicorp/raft@v1.7.1/replication.go","func":"github.com/hashicorp/raft.(*Raft).replicateTo","level":"error","msg":"failed to appendEntries to","peer":{"Suffrage":0,"ID":"ctrl3","Address":"tls:127.0.1.3:6262"},"time":"2026-11-22T20:09:47.718Z"}'
        - '{"file":"github.com/openziti/ziti/controller/raft/mesh/mesh.go:189","func":"github.com/openziti/ziti/controller/raft/mesh.(*Peer).handleReceiveData","level":"error","msg":"no conn id in data request","peerId":"ctrl3","time":"2026-11-22T20:09:47.718Z"}'
      other:
        - '{"connId":3,"file":"github.com/openziti/ziti/controller/raft/mesh/mesh.go:182","func":"github.com/openziti/ziti/controller/raft/mesh.(*Peer).handleReceiveData","level":"error","msg":"invalid conn id in data request","peerId":"ctrl2","time":"2026-11-22T19:51:30.832Z"}'

diagnoses:
  - id: version-mismatch-read-only
    title: Controllers of different versions are connected, and the cluster is read-only
    kind: fault
    severity: warning
    summary: "{node} became read-only because a peer runs another version."
    cause: "While the versions of connected controllers differ, writes are refused, so that no controller gets a command that it does not know."
    remedy:
      - {do: "See which controllers have an old release.", command: "ziti agent cluster list", machine: "any member, as root"}
      - {recipe: recipe-agent}
      - {do: "Upgrade those to the newest of the releases, one after the other. The cluster then accepts changes again by itself.", machine: "the controllers that are behind", danger: "Back up the model first (`ziti agent controller snapshot-db`), and do not go back to the older release: it may not read the newer data", takes: stop, member: "{.another}"}
    confirm: [{command: "ziti agent cluster list", expect: "the VERSION column differs between members"}]
    rivals:
      - {cause: "A rolling upgrade under way", tell: "it ends by itself when the last node is upgraded"}
    shows: [readonly-write-refused, entering-readonly, exiting-readonly]
    references: ["https://netfoundry.io/docs/openziti/reference/ha/upgrading", "https://netfoundry.io/docs/openziti/reference/ha/monitoring-and-troubleshooting"]
    over:
      - {see: exiting-readonly, at: node}
    when:
      - name: it was writable again
        confidence: certain
        kind: transient
        severity: info
        blame: [node]
        summary: "{node} was read-only for a while, because a peer ran another version."
        steps:
          - {see: entering-readonly, at: node, as: entered}
          - {see: exiting-readonly, at: node, as: left, after: entered}
          - {absent: entering-readonly, after: left}
          - {absent: [shutdown-begin, start-controller], within: {of: left, from: -5s, to: 5s}} # a peer that is gone for a while ends it, too
          - {absent: fact:versions-differ, where: {over: "no"}}
      - confidence: certain
        blame: [node]
        steps:
          - {see: entering-readonly, at: node, as: entered}
          - {maybe: readonly-write-refused}

  - id: rolling-upgrade
    title: Controllers were upgraded one at a time
    kind: transient
    severity: info
    summary: "{node} went from {old.version} to {new.version}; the cluster was read-only while versions differed."
    cause: "An upgrade makes the cluster read-only from the first node to the last."
    remedy: [{do: "Nothing, once every node has the new version."}]
    confirm: [{command: "ziti agent cluster list", expect: "one version for all members"}]
    rivals:
      - {cause: "A node that was forgotten", tell: "its version stays different at the end of the logs"}
    references: ["https://netfoundry.io/docs/openziti/reference/ha/upgrading"]
    hides: [version-mismatch-read-only]
    shows: [readonly-write-refused, entering-readonly, exiting-readonly]
    when:
      - name: read-only until the last node followed
        confidence: certain
        blame: [node]
        begins: new
        steps:
          - {see: start-controller, at: node, as: old}
          - {see: start-controller, at: node, as: new, after: old, where: {version: "!$old.version"}}
          - {see: exiting-readonly, at: node, after: new}
          - {absent: fact:versions-differ, where: {over: "no"}}
      - name: the last node, or one that others were not connected to
        confidence: certain
        blame: [node]
        begins: new
        steps:
          - {see: start-controller, at: node, as: old}
          - {see: start-controller, at: node, as: new, after: old, where: {version: "!$old.version"}}
          - {absent: entering-readonly, at: node, after: new}
          - {absent: fact:versions-differ, where: {over: "no"}}

  - id: incompatible-versions
    title: A controller's release is too old or too new for the others
    kind: fault
    severity: error
    summary: "{node} and {refusal.peer} cannot exchange raft entries: their releases are too far apart."
    cause: >-
      The raft transport changed between releases. The odd node is accepted as a voter but never receives an entry, and
      waits as if nobody had added it.
    remedy:
      - {do: "See whose release differs most from the others.", command: "ziti agent cluster list", machine: "any member, as root"}
      - {recipe: recipe-agent}
      - {do: "Install the release of the others there, and restart it. It then gets its data by itself.", command: "sudo systemctl restart ziti-controller", machine: "the controller of the odd release", danger: "Do not change the others to the release of the odd one: they have the data", takes: stop, member: "{.another}"}
      - {do: "Only if the list does not show it as connected after some minutes: give it fresh data. This tells the steps.", command: "zlog rules show recipe-rejoin-node"}
    confirm: [{command: "ziti agent cluster list", expect: "the VERSION column shows releases that are far apart"}]
    rivals:
      - {cause: "A node that was never joined", tell: "the leader would not try to send it entries"}
    references: ["https://netfoundry.io/docs/openziti/reference/ha/upgrading"]
    explains: [not-initialized, quorum-loss, version-mismatch-read-only]
    shows: [raft-transport-incompatible]
    over:
      - {see: raft-pipelining, at: node, where: {peer: $refusal.peer}}
    when:
      - {confidence: certain, steps: [{see: raft-transport-incompatible, at: node, as: refusal}, {absent: fact:versions-differ, where: {over: "yes"}}]}
