# Mixed controller versions and read-only mode.
version: 1

signatures:
  - id: entering-readonly
    title: Cluster is read-only because controller versions differ
    category: membership
    severity: warning
    program: controller
    operation: apply a data model change
    when:
      - {msg: "entering read-only mode"}
    effect: read-only
    capture:
      peer: [{field: msg, regex: 'peer (\S+) has version'}]
      version: [{field: msg, regex: '(v\d+\.\d+\.\d+[^\s,]*)'}]
      local: [{field: msg, regex: 'local version (v\d+\.\d+\.\d+[^\s,]*)'}]
    harmless-note: >-
      This is expected during a rolling upgrade if `cluster back at uniform version, exiting read-only mode` follows
      within an hour.
    meaning: >-
      The named peer connected with a different version from this controller's. While versions differ, all writes are
      rejected, including new terminators. They resume automatically once the versions match.
    causes:
      - cause: An upgrade is in progress or skipped a controller.
        check: see the `Version` column of `ziti agent cluster list`.
    steps: [{recipe: recipe-finish-upgrade}]
    see-also: >-
      Rejected writes report `In a readonly state: different versions detected in cluster`. The local version is
      logged as `{}`.
    samples:
      match:
        - '{"file":"github.com/openziti/ziti/controller/raft/mesh/mesh.go:737","func":"github.com/openziti/ziti/controller/raft/mesh.(*impl).updateClusterState","level":"info","msg":"peer ctrl3 has version \u0026{v1.6.7 local 2020-01-01 01:01:01 linux amd64}, not matching local version {}, entering read-only mode","time":"2026-11-22T19:33:52.529Z"}'
      no-match:
        - '{"file":"github.com/openziti/ziti/controller/raft/mesh/mesh.go:750","func":"github.com/openziti/ziti/controller/raft/mesh.(*impl).updateClusterState","level":"info","msg":"cluster back at uniform version, exiting read-only mode","time":"2026-11-22T19:33:52.516Z"}'

  - id: exiting-readonly
    aliases: [cluster-peers-come-and-go]
    title: Controller left read-only mode
    category: membership
    severity: info
    when:
      - {msg: "cluster back at uniform version, exiting read-only mode"}
    effect: read-write
    meaning: >-
      All connected peers now run this controller's version. This does not prove that an upgrade is complete, because
      disconnected peers are not counted.
    causes:
      - The upgrade has finished.
      - The mismatched peer dropped out (`peer disconnected`), and read-only mode will resume when it reconnects.
    samples:
      match:
        - '{"file":"github.com/openziti/ziti/controller/raft/mesh/mesh.go:750","func":"github.com/openziti/ziti/controller/raft/mesh.(*impl).updateClusterState","level":"info","msg":"cluster back at uniform version, exiting read-only mode","time":"2026-11-22T19:33:52.516Z"}'
      no-match:
        - '{"file":"github.com/openziti/ziti/controller/raft/mesh/mesh.go:737","func":"github.com/openziti/ziti/controller/raft/mesh.(*impl).updateClusterState","level":"info","msg":"peer ctrl3 has version \u0026{v1.6.7 local 2020-01-01 01:01:01 linux amd64}, not matching local version {}, entering read-only mode","time":"2026-11-22T19:33:52.529Z"}'

  - id: readonly-write-refused
    title: 'Write rejected: cluster is read-only due to a version mismatch'
    resolved-headline: Writes were rejected while controller versions differed
    category: membership
    severity: error
    when:
      - {error: "In a readonly state: different versions detected in cluster"}
      - {msg: "In a readonly state: different versions detected in cluster"}
    meaning: >-
      A connected controller runs a different version, so the change was not saved.
    resolved-meaning: >-
      A connected controller ran a different version, so the cluster was read-only. The rejected changes were not saved.
    causes:
      - A rolling upgrade is in progress.
      - One controller was skipped in an upgrade, or was the only one upgraded.
      - A non-member controller with a different version is connected.
    steps:
      - check: Find the controllers that run an older version.
        command: '@cluster list'
        expect: different values in the VERSION column. If a removed controller has the odd one, just stop it.
        run-on: the controller's host
      - recipe: recipe-copy-model
        with: {node: any member}
      - repair: Upgrade the older controllers to the newest version in the cluster.
        upgrades: older-controller
        warning: do not downgrade; an older version may not read the newer data.
        cluster-warning: Restart one controller at a time, to keep quorum.
      - confirm: Confirm that the versions match, and retry the change.
        command: '@cluster list'
        expect: every member connected, with the same version.
        run-on: the leader
      - investigate: Repeat any change of yours that was rejected.
        for: resolved
    samples:
      match:
        - '{"error":"unable to execute command. In a readonly state: different versions detected in cluster","file":"github.com/openziti/ziti/controller/api/responder.go:133","func":"github.com/openziti/ziti/controller/api.(*ResponderImpl).RespondWithError.func1","level":"error","msg":"unhandled error returned to REST API","time":"2026-11-22T19:33:56.880Z","uri":"/edge/management/v1/identities"}'
        - '{"_context":"ch{agent}-\u003eu{existing}-\u003ei{PKoP}","file":"github.com/openziti/ziti/common/handler_common/common.go:34","func":"github.com/openziti/ziti/common/handler_common.SendOpResult","level":"error","msg":"agent error performing init.edge: (unable to execute command. In a readonly state: different versions detected in cluster)","operation":"init.edge","time":"2026-11-22T19:33:06.328Z"}'
      no-match:
        - '{"error":"unable to execute command, cluster has no leader","file":"github.com/openziti/ziti/controller/model/controller_manager.go:261","func":"github.com/openziti/ziti/controller/model.(*ControllerManager).PeersConnected","level":"error","msg":"could not update controller during peer(s) connection","time":"2026-11-22T20:11:46.179Z"}'

  - id: raft-transport-incompatible
    title: Controllers have incompatible Raft transport versions
    category: raft
    severity: error
    when:
      - {error: no conn id in connect request}
      - {msg: no conn id in data request}
    effect: incompatible
    capture:
      peer: {shared: peer}
      address: {shared: address}
    meaning: '{change:raft-transport} The newer controller rejects connections and data that lack a connection ID.'
    causes:
      - One controller runs a version before 1.2.1, as the `VERSION` column of `ziti agent cluster list` shows.
    steps:
      - prevent: Upgrade the older controller to the newest version in the cluster.
        upgrades: older-controller
      - check: A few minutes after the upgrade, check that the controller is connected.
        command: '@cluster list'
        expect: true in its CONNECTED column.
        run-on: the leader
      - repair: If the upgraded controller still does not replicate, reset it and rejoin it.
        command: zlog rules show recipe-rejoin-node --ziti-version {.version|the version that now runs}
        warning: any change that exists only on that controller will be lost. Do not initialize it after the reset.
        risky: true
        last-resort: If the upgraded controller still does not replicate, continue with the full procedure that --verbose shows.
    samples:
      match:
        - '{"error":"connect failed: no conn id in connect request","file":"github.com/hashicorp/raft@v1.7.1/replication.go","func":"github.com/hashicorp/raft.(*Raft).replicateTo","level":"error","msg":"failed to appendEntries to","peer":{"Suffrage":0,"ID":"ctrl3","Address":"tls:127.0.1.3:6262"},"time":"2026-11-22T20:09:47.718Z"}'
        - '{"file":"github.com/openziti/ziti/controller/raft/mesh/mesh.go:189","func":"github.com/openziti/ziti/controller/raft/mesh.(*Peer).handleReceiveData","level":"error","msg":"no conn id in data request","peerId":"ctrl3","time":"2026-11-22T20:09:47.718Z"}'
      no-match:
        - '{"connId":3,"file":"github.com/openziti/ziti/controller/raft/mesh/mesh.go:182","func":"github.com/openziti/ziti/controller/raft/mesh.(*Peer).handleReceiveData","level":"error","msg":"invalid conn id in data request","peerId":"ctrl2","time":"2026-11-22T19:51:30.832Z"}'

diagnoses:
  - id: version-mismatch-read-only
    title: Cluster is read-only because controller versions differ
    layer: raft
    headline: 'The cluster is read-only: controller versions differ ({versions})'
    resolved-headline: >-
      The cluster was read-only for {duration}: versions differed ({entered.peer|a peer} ran {entered.version|one},
      {node} ran {entered.local|another})
    kind: fault
    severity: warning
    retried: {limit: 1h, once: true}
    summary: '{node} entered read-only mode after connecting to {entered.peer|a peer}.'
    cause: In that mode a controller rejects writes, including new terminators, until the versions match.
    resolved-summary: >-
      {node} was read-only while {entered.peer|a peer} ran a different version, so it could accept no writes, such as
      new terminators.
    remedy:
      - check: Find out why the controller keeps disconnecting, before you change any other member.
        command: '@log ziti-controller | zlog'
        expect: no crashes. Otherwise, stop here and follow that answer, or the others may crash on its version too.
        run-on: '{rejoined.peer}'
        if: {known: rejoined.peer}
      - repair: Back up the database.
        command: '@controller snapshot-db'
        expect: the backup's path.
        run-on: any member
      - repair: >-
          Upgrade {behind|each controller that is behind} to {newest-version|the newest version in the cluster}:
          install that package, image or binary, and restart.
        upgrades: older-controller
        upgrades-to: '{newest-version|latest}'
        warning: do not downgrade; an older version may not read the newer data.
        cluster-warning: Restart one controller at a time, to keep quorum.
        impact: stop
        member: '{.another}'
      - investigate: Confirm that every controller runs the same version, and upgrade any that is behind.
        upgrades: older-controller
        command: '@cluster list'
        run-on: the leader
        for: resolved
      - confirm: Confirm that the versions match. Writes then resume automatically.
        command: '@cluster list'
        expect: every member connected, with the same version.
        run-on: the leader
    confirm:
      - command: '@cluster list'
        expect: different values in the `VERSION` column
    alternatives:
      - cause: A rolling upgrade is in progress.
        check: read-only mode ends when the last controller is upgraded.
    evidence: [readonly-write-refused, entering-readonly, exiting-readonly]
    references: ["https://netfoundry.io/docs/openziti/reference/ha/upgrading", "https://netfoundry.io/docs/openziti/reference/ha/monitoring-and-troubleshooting"]
    resolved-by:
      - {see: exiting-readonly, at: node}
      - {see: start-controller, at: node} # it logs the mismatch again if there still is one
    when:
      - name: writes resumed
        confidence: certain
        kind: transient
        severity: info
        blame: [node]
        summary: '{node} was temporarily read-only while a peer ran a different version.'
        steps:
          - {see: entering-readonly, at: node, as: entered}
          - {see: exiting-readonly, at: node, as: left, after: entered}
          - {absent: entering-readonly, after: left}
          - {absent: [shutdown-begin, start-controller], within: {of: left, from: -5s, to: 5s}} # it also ends when the peer stays disconnected
          - {absent: fact:versions-differ, where: {over: "no"}}
      - name: the peer keeps disconnecting
        confidence: certain
        blame: [node]
        summary: '{node} entered read-only mode each time that {rejoined.peer} reconnected.'
        steps:
          - {see: entering-readonly, at: node, as: entered}
          - {see: entering-readonly, at: node, as: rejoined, times: 4, in: 10m, where: {peer: $entered.peer}}
          - {see: peer-disconnected, at: node, after: entered, times: 3, in: 10m, where: {peer: $entered.peer}}
          - {maybe: readonly-write-refused}
      - confidence: certain
        blame: [node]
        steps:
          - {see: entering-readonly, at: node, as: entered}
          - {maybe: readonly-write-refused}

  - id: rolling-upgrade
    title: Controllers were upgraded or downgraded
    layer: raft
    resolved-headline: 'The cluster was read-only for {duration} while its controllers were {change.direction} one at a time'
    kind: transient
    severity: info
    summary: '{nodes} was {change.direction} from {change.from|an older version} to {change.to}.'
    cause: The cluster is read-only for as long as the versions of its controllers differ.
    remedy:
      - investigate: Confirm that every controller runs the same version.
    confirm:
      - command: '@cluster list'
        expect: the same version on all members
    alternatives:
      - cause: The upgrade skipped a controller.
        check: its version still differs at the end of the logs.
    references: ["https://netfoundry.io/docs/openziti/reference/ha/upgrading"]
    suppresses: [version-mismatch-read-only]
    evidence: [readonly-write-refused, entering-readonly, exiting-readonly]
    when:
      - name: read-only until the last upgrade
        confidence: certain
        blame: [node]
        starts-at: change
        summary: The controllers were {change.direction} from {change.from|an older version} to {change.to}.
        steps:
          - {see: fact:version-changed, at: node, as: change, where: {kind: controller}}
          - {see: exiting-readonly, at: node, after: change}
          - {absent: fact:versions-differ, where: {over: "no"}}
      - name: last or disconnected controller
        confidence: certain
        resolved-headline: '{nodes} was {change.direction} from {change.from|an older version} to {change.to}'
        blame: [node]
        starts-at: change
        steps:
          - {see: fact:version-changed, at: node, as: change, where: {kind: controller}}
          - {absent: entering-readonly, at: node, after: change}
          - {absent: fact:versions-differ, where: {over: "no"}}

  - id: incompatible-versions
    title: Controller versions are incompatible for Raft replication
    headline: '{node} and {refusal.peer} run incompatible OpenZiti versions'
    resolved-headline: '{node} and {refusal.peer} ran incompatible OpenZiti versions'
    kind: fault
    severity: error
    summary: At least one controller is older than 1.2.1.
    cause: '{change:raft-transport}'
    resolved-summary: >-
      {node} could not replicate to {refusal.peer} while they ran versions with different Raft transports.
    remedy:
      - check: Find the controllers older than 1.2.1 before you restart any.
        command: '@cluster list'
        expect: >-
          every voter connected, with its VERSION. Otherwise, run `ziti version` on that voter's host, and start its
          controller if it is down.
        guards: stop # the standard guard asks for a spare voter, which an incompatible member cannot be
        run-on: the leader
      - recipe: recipe-copy-model
        with: {node: the leader}
      - repair: >-
          Upgrade each of those controllers to {newest-version|the version that the newer ones run}, and restart it.
        upgrades: older-controller
        upgrades-to: '{newest-version|latest}'
        warning: do not downgrade the newer controllers; an older version may not read their data.
        cluster-warning: Restart one controller at a time, to keep quorum. Writes may fail until all are upgraded.
        impact: stop
        member: '{.another}'
      - repair: If one has not caught up after a few minutes, reset it and rejoin it.
        command: zlog rules show recipe-rejoin-node --ziti-version {.version|the version that now runs}
        warning: any change that exists only on this member will be lost. Do not initialize it after the reset.
        risky: true
        last-resort: >-
          If one still logs the error after a few minutes, continue with the full procedure that --verbose shows.
        for: any
      - confirm: Confirm that every member has connected.
        command: '@cluster list'
        expect: every member connected, with the same version.
        run-on: the leader
    confirm:
      - command: '@cluster list'
        expect: widely differing values in the `VERSION` column
    alternatives:
      - cause: The controller was never added to the cluster.
        check: the leader would not be trying to replicate to it.
    references: ["https://netfoundry.io/docs/openziti/reference/ha/upgrading"]
    explains: [not-initialized, quorum-loss, member-down, version-mismatch-read-only]
    evidence: [raft-transport-incompatible]
    resolved-by:
      - {see: [raft-pipelining, raft-peer-removed], at: node, where: {peer: $refusal.peer}}
    when:
      - {confidence: certain, steps: [{see: raft-transport-incompatible, at: node, as: refusal}, {absent: fact:versions-differ, where: {over: "yes"}}]}
