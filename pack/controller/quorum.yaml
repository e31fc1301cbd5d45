# Quorum loss and clusters without a leader.
version: 1

signatures:
  - id: raft-node-not-leader
    title: 'Raft write failed: node is not the leader'
    category: raft
    severity: warning
    when:
      - {error: node is not the leader}
      - {msg: node is not the leader}
    harmless-note: This is expected during a leader change, and the client can safely retry.
    meaning: >-
      The write reached a controller that is not, or is no longer, the leader, and was definitely not applied. In 1.3
      and later, API clients receive `CLUSTER_NO_LEADER` with this as the cause.
    causes:
      - An election or transfer is in progress, which causes a few messages within a second or two.
      - A controller that led its own cluster was just added to another cluster.
      - The forwarding controller has a stale leader address, if the messages persist.
    remedy: >-
      Retry the write. If the error persists, compare `ziti agent cluster list` on every controller and check for
      quorum loss.
    samples:
      match:
        - '{"_context":"ch{agent}-\u003eu{existing}-\u003ei{PKoP}","file":"github.com/openziti/ziti/v2/common/handler_common/common.go:35","func":"github.com/openziti/ziti/v2/common/handler_common.SendOpResult","level":"error","msg":"agent error performing cluster.add-peer: (node is not the leader)","operation":"cluster.add-peer","time":"2026-11-22T19:33:06.328Z"}'
        - '{"error":"node is not the leader","file":"github.com/openziti/ziti/controller/model/controller_manager.go:295","func":"github.com/openziti/ziti/controller/model.(*ControllerManager).PeersConnected","level":"error","msg":"could not create controller during peer(s) connection","time":"2026-11-22T19:32:37.623Z"}'
      no-match:
        - '{"file":"github.com/hashicorp/raft@v1.7.1/raft.go","from":"tls:127.0.3.2:6262","func":"github.com/hashicorp/raft.(*Raft).requestPreVote","level":"warning","msg":"rejecting pre-vote request since node is not a voter","time":"2026-11-22T20:11:47.371Z"}'

  - id: cluster-no-leader
    title: 'Write rejected: cluster has no leader'
    resolved-headline: Writes were rejected while the cluster had no leader
    category: raft
    severity: error
    retried: {limit: 1m}
    when:
      - {msg: "Cluster has no leader, unable to make model updates"}
      - {error: "Cluster has no leader, unable to make model updates"}
      - {error: "unable to execute command, cluster has no leader"}
      - {msg: "unable to execute command, cluster has no leader"}
      - {error: "no leader, unable to forward request"}
      - {msg: "no leader, unable to forward request"}
    texts:
      - no leader, unable to forward request # controller/raft/member.go, until 1.2; also logged by clients
      - Cluster has no leader, unable to make model updates # controller/apierror/messages.go; also logged by clients
    capture:
      enrollment: {field: msg, regex: '(enroll)(?:ment fail| with controller| error|\])'}
    effect: write-failed
    harmless:
      - {after: [raft-removed-self], within: 1m} # until the former leader is stopped
    meaning: >-
      Without a leader, a controller cannot commit or forward a change. In 1.3.0 and later, API clients receive HTTP 503
      `CLUSTER_NO_LEADER`. Reads do not need a leader.
    resolved-meaning: >-
      The controller had no leader to commit its changes, so they were not saved. Reads were not affected.
    causes:
      - An election is in progress, in which case a controller logs `election won` within seconds.
      - The cluster has lost quorum, in which case `Election timeout reached` repeats with no winner.
      - Only this controller is partitioned, in which case the others still have a leader.
      - This controller led its own cluster and was then added to another or removed.
    steps:
      - check: Find the missing voters.
        command: '@cluster list'
        expect: false under CONNECTED for each. If a member has LEADER true, the election is over, so retry the change.
        run-on: the controller's host
      - repair: Start the controller or, if it is running, restore the network to it.
        command: '@start ziti-controller'
        run-on: each missing member
        warning: >-
          do not remove members, reset their data or run `cluster init`. Any of these can prolong the outage or lose
          data.
      - recipe: recipe-confirm-leader
      - {recipe: recipe-enroll-valid-token, if: {known: enrollment}}
      - investigate: Put every controller's full log in logs/, and analyze them together.
        command: zlog logs/
        expect: which voters were missing, and why.
        for: resolved
    references: ["https://github.com/openziti/ziti/issues/2548"]
    samples:
      match:
        - '{"_context":"ch{agent}-\u003eu{existing}-\u003ei{PKoP}","file":"github.com/openziti/ziti/v2/common/handler_common/common.go:35","func":"github.com/openziti/ziti/v2/common/handler_common.SendOpResult","level":"error","msg":"agent error performing cluster.add-peer: (unable to execute command, cluster has no leader)","operation":"cluster.add-peer","time":"2026-11-22T19:33:06.328Z"}'
        - '{"error":"no leader, unable to forward request","level":"error","msg":"could not update controller during peer(s) connection","time":"2026-11-22T19:33:06.328Z"}'
        - '{"_context":"ch{agent}-\u003eu{existing}-\u003ei{PKoP}","file":"github.com/openziti/ziti/v2/common/handler_common/common.go:35","func":"github.com/openziti/ziti/v2/common/handler_common.SendOpResult","level":"error","msg":"agent error performing cluster.add-peer: (CLUSTER_NO_LEADER: Cluster has no leader, unable to make model updates.)","operation":"cluster.add-peer","time":"2026-11-22T19:33:06.328Z"}'
        - '{"error":"unable to execute command, cluster has no leader","file":"github.com/openziti/ziti/controller/model/controller_manager.go:261","func":"github.com/openziti/ziti/controller/model.(*ControllerManager).PeersConnected","level":"error","msg":"could not update controller during peer(s) connection","time":"2026-11-22T20:11:46.179Z"}'
        - '{"_context":"ch{agent}-\u003eu{existing}-\u003ei{mxAZ}","file":"github.com/openziti/ziti/common/handler_common/common.go:34","func":"github.com/openziti/ziti/common/handler_common.SendOpResult","level":"error","msg":"agent error performing cluster.remove-peer: (no leader, unable to forward request)","operation":"cluster.remove-peer","time":"2026-11-22T19:52:19.181Z"}'
        - '{"error":"CLUSTER_NO_LEADER: Cluster has no leader, unable to make model updates.","file":"github.com/openziti/ziti/controller/model/controller_manager.go:379","func":"github.com/openziti/ziti/controller/model.(*ControllerManager).UpdateSelfOnNewLeader","level":"error","msg":"could not update self","time":"2026-11-22T19:33:52.537Z"}'
      no-match:
        - '{"file":"github.com/openziti/ziti/controller/raft/raft.go:728","func":"github.com/openziti/ziti/controller/raft.(*Controller).ObserveLeaderChanges.func1","level":"warning","msg":"cluster running without leader for longer than configured threshold","time":"2026-11-22T19:34:05.775Z","timeSinceLeader":"1m0.029770269s"}'

  - id: leaderless-threshold
    title: Controller has no leader
    resolved-headline: '{subject|The controller} had no leader for {duration}'
    category: raft
    severity: critical
    program: controller
    operation: elect a leader
    versions: ">=1.3.0"
    when:
      - {msg: cluster running without leader for longer than configured threshold}
    effect: leaderless
    capture:
      elapsed: timeSinceLeader
    harmless-note: This is expected on a new controller that is waiting to be added.
    finding: true
    meaning: >-
      This controller has had no leader for longer than `warnWhenLeaderlessFor` (one minute by default), so writes
      through it fail, including enrollment and terminator creation.
    resolved-meaning: >-
      This controller had no leader for longer than `warnWhenLeaderlessFor` (one minute by default), so writes through
      it failed, including enrollment and terminator creation.
    causes:
      - cause: The cluster lost quorum because at least half of its voters are down or unreachable.
        check: compare the Voter and Connected columns of `ziti agent cluster list` on several members.
      - cause: Only this member is partitioned.
        check: '`ziti agent cluster list` on another member shows a leader.'
      - cause: This controller is new and has not been initialized or added to a cluster.
        check: it has never had data.
    steps:
      - check: Look for a leader, and for missing voters.
        command: '@cluster list'
        expect: LEADER false in every row if the cluster has lost quorum, and CONNECTED false for the missing voters.
        run-on: another member
      - case: there is a leader, and this controller is a member
        repair: >-
          Restore the network between it and the leader. If its listed address is outdated, add it again on the leader
          at its new one, keeping its `--voter` value.
      - case: there is a leader, but this controller is not a member
        repair: >-
          Stop it if it was removed. If it is new and uninitialized, add it on the leader, with `--voter=false` at
          first.
      - case: the missing voters can be brought back
        repair: Start the controller or, if it is running, restore the network to it.
        command: '@start ziti-controller'
        run-on: each missing member
        warning: >-
          do not remove members, reset their data or run `cluster init`. Any of these can prolong the outage or lose
          data.
      - case: no member has a leader, and the missing voters are permanently lost
        repair: Recover the cluster.
        recipe: recipe-recover-without-quorum
        risky: true
      - recipe: recipe-confirm-leader
      - investigate: Put every controller's full log in logs/, and analyze them together.
        command: zlog logs/
        expect: which voters were missing, and why.
        for: resolved
    references: ["https://github.com/openziti/ziti/issues/2548"]
    samples:
      match:
        - '{"file":"github.com/openziti/ziti/controller/raft/raft.go:728","func":"github.com/openziti/ziti/controller/raft.(*Controller).ObserveLeaderChanges.func1","level":"warning","msg":"cluster running without leader for longer than configured threshold","time":"2026-11-22T19:34:05.775Z","timeSinceLeader":"1m0.029770269s"}'
        - '{"file":"github.com/openziti/ziti/v2/controller/raft/raft.go:903","func":"github.com/openziti/ziti/v2/controller/raft.(*Controller).eventLoop","level":"warning","msg":"cluster running without leader for longer than configured threshold","time":"2026-11-22T19:34:05.775Z","timeSinceLeader":"1m2s"}'
      no-match:
        - '{"error":"unable to execute command, cluster has no leader","file":"github.com/openziti/ziti/controller/model/controller_manager.go:261","func":"github.com/openziti/ziti/controller/model.(*ControllerManager).PeersConnected","level":"error","msg":"could not update controller during peer(s) connection","time":"2026-11-22T20:11:46.179Z"}'

  - id: raft-failed-to-contact
    title: Raft leader failed to contact a voter
    category: raft
    severity: warning
    when:
      - {msg: {is: failed to contact}}
    effect: contact-missed
    capture:
      peer: {shared: peer}
      address: {shared: address}
      # The wait in milliseconds, if below 300. JSON logs nanoseconds; other formats log a duration.
      elapsed: [{field: fields.time, regex: '^([12]?\d{1,2})\d{6}$'}, {field: fields.time, regex: '^([12]?\d{1,2})(?:\.\d+)?ms$'}]
    harmless-note: >-
      A few messages with gaps of up to a few seconds are expected during a member restart or load spike. The cluster
      works as long as it has quorum.
    meaning: >-
      {peer|A voter} has not responded to the leader for {field.fields.time.duration|longer than the lease timeout}.
      Raft stops logging this after three lease timeouts, so silence does not indicate recovery.
    causes:
      - The voter stopped or crashed, in which case the leader's dials fail with `connection refused`.
      - The network is partitioned, in which case the dials time out.
      - >-
        The voter stalled because of a VM pause, disk or load, in which case there are msgpack timeouts and a gap in
        its log.
      - The leader itself is at fault or is about to lose quorum, if several voters are affected.
    remedy: Restart the voter or restore network connectivity to it.
    samples:
      match:
        - '{"fields.time":500408954,"file":"github.com/hashicorp/raft@v1.7.1/raft.go","func":"github.com/hashicorp/raft.(*Raft).checkLeaderLease","level":"warning","msg":"failed to contact","server-id":"ctrl3","time":"2026-11-22T19:38:00.471Z"}'
      no-match:
        - '{"file":"github.com/hashicorp/raft@v1.7.1/raft.go","func":"github.com/hashicorp/raft.(*Raft).checkLeaderLease","level":"warning","msg":"failed to contact quorum of nodes, stepping down","time":"2026-11-22T20:15:32.372Z"}'

  - id: raft-stepping-down-quorum
    title: Raft leader lost quorum and stepped down
    resolved-headline: Raft leader lost contact with its voters and stepped down
    category: raft
    severity: critical
    operation: elect a leader
    when:
      - {msg: "failed to contact quorum of nodes, stepping down"}
    effect: stepped-down
    meaning: >-
      The leader could not contact a majority of voters within its lease timeout. Writes fail while a cluster has no
      leader.
    resolved-meaning: >-
      The leader could not contact a majority of voters within its lease timeout. Writes failed until a leader was
      elected.
    causes:
      - Most voters are down or unreachable, in which case no election succeeds afterward.
      - Only this controller is partitioned, in which case another soon logs `election won`.
      - This controller stalled because of a VM pause, disk or CPU, in which case its log has a gap just before.
      - The Raft timeouts are too short, if this happens repeatedly to every leader.
    steps:
      - check: Find the missing voters.
        command: '@cluster list'
        expect: voters that are not connected. A leader needs a majority.
        run-on: each controller
      - case: they can be brought back
        repair: Start the controller or, if it is running, restore the network to it.
        command: '@start ziti-controller'
        run-on: each missing member
        warning: >-
          do not remove members, reset their data or run `cluster init`. Any of these can prolong the outage or lose
          data.
      - case: no member has a leader, and the missing voters are permanently lost
        repair: Recover the cluster.
        command: zlog rules show recipe-recover-without-quorum
        warning: changes that had not reached the surviving members will be lost.
        risky: true
      - recipe: recipe-confirm-leader
      - investigate: Put every controller's full log in logs/, and analyze them together.
        command: zlog logs/
        expect: which voters were missing, and why.
        for: resolved
    harmless:
      - {restart: 1m}
    samples:
      match:
        - '{"file":"github.com/hashicorp/raft@v1.7.1/raft.go","func":"github.com/hashicorp/raft.(*Raft).checkLeaderLease","level":"warning","msg":"failed to contact quorum of nodes, stepping down","time":"2026-11-22T20:15:32.372Z"}'
      no-match:
        - '{"fields.time":500408954,"file":"github.com/hashicorp/raft@v1.7.1/raft.go","func":"github.com/hashicorp/raft.(*Raft).checkLeaderLease","level":"warning","msg":"failed to contact","server-id":"ctrl3","time":"2026-11-22T19:38:00.471Z"}'

diagnoses:
  # The facts behind these diagnoses come from the table in internal/model/cluster/situations.go, which counts the voters.
  - id: quorum-loss
    title: Cluster lost quorum
    includes: [killed-without-trace]
    headline: 'The cluster has lost quorum: {missing-members}'
    resolved-headline: 'The cluster lost quorum for {duration}: {missing-members}'
    kind: fault
    severity: critical
    ends-with-activity: true
    summary: '{voter-count} {member-losses}'
    cause: Without quorum, a controller has no leader and accepts no writes, such as new terminators.
    resolved-summary: >-
      {voter-count} {member-losses} Until a leader was elected, the cluster accepted no writes, such as new terminators.
    causes:
      - {id: not-parsed, if: {text: [not parsed]}}
      - {id: few-voters, if: {known: loss.too-few-voters}}
    remedy:
      - restore: Start the controller, which restores quorum.
        command: '@start ziti-controller'
        run-on: '{loss.start}'
        warning: do not remove, reset or initialize a member, which can prolong the outage or lose data.
        if: {known: loss.start}
        for: not not-parsed
      - restore: Start the controller. Quorum also needs one of the unreachable voters.
        command: '@start ziti-controller'
        run-on: '{loss.start-first}'
        if: {known: loss.start-first}
        for: not not-parsed
      - restore: Start the controller, so that the cluster can tolerate another failure.
        command: '@start ziti-controller'
        run-on: '{loss.start-later}'
        if: {known: loss.start-later}
        for: not not-parsed
      - restore: If the host is down or the controller is not running, start it.
        command: '@start ziti-controller'
        run-on: '{loss.unreachable}'
        warning: do not remove, reset or initialize a member, which can prolong the outage or lose data.
        if: {known: loss.unreachable, unknown: loss.start}
        for: [not not-parsed, stopped]
      - {recipe: recipe-unblock-pod, if: {unknown: [loss.one-sided, loss.candidates]}, for: not not-parsed}
      - check: Test the control port of any running voter that is still missing.
        command: '@test-port {loss.address.host|the hostname} {loss.address.port|the port}'
        expect: >-
          a timeout if a firewall rule or route needs repair. If it connects, the controller is hung or rejects its
          peers; run zlog on its log.
        run-on: '{node}'
        if: {known: loss.unreachable, unknown: loss.start}
        for: not not-parsed
      - restore: If the host is down or the controller is not running, start it. Its vote may complete a majority.
        command: '@start ziti-controller'
        run-on: '{loss.away}'
        warning: do not remove, reset or initialize a member, which can prolong the outage or lose data.
        if: {known: loss.away}
      - investigate: >-
          Check for a slow disk, swapping or CPU steal, in the columns `wa`, `si` and `st`. Raft must store each vote
          before the election times out.
        command: '@show-activity'
        expect: values near 0. Otherwise, give the host faster storage, more memory or dedicated CPU.
        run-on: '{loss.candidates}'
        if: {known: loss.candidates}
      - check: Check for a stalled disk or memory pressure, which keeps the controller from voting.
        command: '@show-stalls'
        expect: a line that names the stalled resource. No output suggests that the process or its VM was paused.
        run-on: '{loss.hung}'
        if: {known: loss.hung}
        for: not not-parsed
      - repair: Once there is a leader, add {loss.removed} back, unless you meant to retire it.
        command: '@cluster add {loss.removed.address|the address that it advertises, such as tls:host:6262}'
        run-on: '{node}'
        expect: success. If you need to remove another member, do that afterward.
        if: {known: loss.removed}
        for: not not-parsed
      - case: '{loss.spare} can be brought back'
        repair: >-
          Start its host and controller, or restore the network to it, so that the cluster can tolerate another failure.
        if: {known: loss.spare}
        for: not not-parsed
      - case: a voter is gone for good
        repair: Remove it once there is a leader, so that it no longer counts toward quorum.
        command: '@cluster remove {.node-id|its ID in the member list}'
        run-on: the leader
        warning: a wrong ID removes a healthy member.
        if: {known: loss.spare}
        for: [not not-parsed, any]
        risky: true
      - repair: >-
          Only if too few voters can ever be brought back, recover from the member with the newest data. The procedure
          starts with a backup.
        command: zlog rules show recipe-recover-without-quorum
        warning: >-
          changes that had not reached that member will be lost. Never restart the lost members with their old data.
        if: {unknown: [loss.merely-stopped, loss.exited, loss.one-sided, loss.candidates]}
        for: [not not-parsed, any]
        risky: true
      - repair: To get a leader, rebuild the cluster from {node}.
        command: zlog rules show recipe-recover-without-quorum
        warning: changes that had not reached {node} will be lost. Never restart the other members with their old data.
        for: not-parsed
        risky: true
      - recipe: inner-error
      - investigate: Check the system journal for a shutdown, a reboot, an OOM kill or a network outage.
        command: sudo journalctl -S '{incident-start|the start time}' -U '{incident-end|the end time}'
        expect: the reason, just before the controller's log ends or its connections fail.
        run-on: '{loss.members}'
        if: {known: loss.members, unknown: loss.all-stopped}
        for: resolved
      - investigate: If the shutdown was not planned, find out who or what stopped the controller.
        command: sudo journalctl -S '{incident-start|the start time}' -U '{incident-end|the end time}'
        expect: a stop command, an upgrade or a reboot just before the shutdown.
        run-on: '{loss.members}'
        if: {known: loss.all-stopped}
        for: resolved
      - prevent: >-
          Make the service or container restart after every exit (`Restart=always`), because a controller exits with
          status 0 to load a snapshot.
        run-on: '{loss.exited}'
        if: {known: loss.exited}
      - prevent: >-
          To retire a voter, wait for a leader, run `ziti agent cluster remove <id>`, and only then stop the controller.
        if: {known: loss.all-stopped}
        for: [few-voters, not resolved]
      - prevent: If they failed together, move them to separate hosts, power supplies or networks.
        if: {unknown: [loss.merely-stopped, loss.candidates, loss.too-few-voters]}
        for: resolved
      - prevent: Stop only one voter at a time, and only while the others can form a majority.
        if: {known: loss.merely-stopped, unknown: loss.too-few-voters}
        for: resolved
      - prevent: Run three voters, so that the cluster keeps quorum while one is down.
        if: {known: loss.too-few-voters}
        for: resolved
    confirm:
      - command: '@cluster list'
        expect: no leader, and CONNECTED false for the missing members
    alternatives:
      - cause: Only this controller was partitioned.
        check: another controller would have won an election in the meantime.
    references: ["https://netfoundry.io/docs/openziti/reference/ha/monitoring-and-troubleshooting"]
    suppresses: [failover]
    explains: [member-list-has-no-leader]
    evidence: [raft-stepping-down-quorum, raft-failed-to-contact, leaderless-threshold, cluster-no-leader, raft-leadership-lost-committing, raft-election-timeout, raft-requestvote-failed, cluster-peer-not-connected, other-controller-silent]
    resolved-by:
      - {see: fact:recovered, where: {trouble: $loss.trouble}}
    when:
      - confidence: certain
        steps:
          - {see: fact:quorum-lost, at: node, as: loss}
      - confidence: likely
        steps:
          - {see: fact:quorum-unreachable, at: node, as: loss, where: {one-sided: ""}}
      - name: the unreachable voters may have a leader
        title: Controller has no leader
        confidence: possible
        headline: '{node|This controller} has no leader, and quorum may be lost: {missing-members}'
        resolved-headline: >-
          {node|This controller} had no leader for {duration|a time}, and quorum may have been lost: {missing-members}
        summary: '{voter-count} The logs of {loss.unreachable} would show whether {node} is merely cut off.'
        resolved-summary: >-
          {voter-count} The logs of {loss.unreachable} would show whether {node} was merely cut off. It accepted no
          writes in the meantime.
        steps:
          - {see: fact:quorum-unreachable, at: node, as: loss, where: {one-sided: "yes"}}
      - name: enough voters are running
        title: Cluster cannot elect a leader
        confidence: certain
        headline: 'The cluster has no leader: elections among {loss.candidates} keep failing'
        resolved-headline: 'The cluster had no leader for {duration}: elections among {loss.candidates} kept failing'
        summary: By the last member list in the logs, enough voters are running, but none wins a quorum of votes.
        resolved-summary: >-
          By the member list in the logs, enough voters were running, but none won a quorum of votes. The cluster
          accepted no writes in the meantime.
        steps:
          - {see: fact:elections-failed, at: node, as: loss}

  - id: member-down
    title: Cluster member is down or unreachable
    headline: '{missing-members}; the cluster still has quorum'
    resolved-headline: '{missing-members} for {duration}; the cluster kept quorum'
    routine: true
    kind: fault
    severity: warning
    ends-with-activity: true
    summary: '{member-losses} {voter-count}'
    cause: A missing member serves no routers or clients, and receives no updates.
    resolved-summary: >-
      {member-losses} {voter-count} Routers and clients had to rely on the other controllers in the meantime.
    causes:
      - {id: restart-required, if: {text: [restart required]}}
      - {id: no-version, if: {text: [no version header supplied]}}
    remedy:
      - restore: Unless it is meant to stay down, start the controller.
        command: '@start ziti-controller'
        run-on: '{away.start}'
        if: {known: away.start}
      - prevent: Make the service restart after every exit, because a controller exits with status 0 to load a snapshot.
        command: '@override-unit ziti-controller'
        write: |
          [Service]
          Restart=always
        run-on: '{away.member}'
        if: {except-for: [docker, kubernetes]}
        for: restart-required
      - prevent: >-
          Set the container's restart policy to `always`, because a controller exits with status 0 to load a snapshot.
        run-on: '{away.member}'
        if: {only-for: [docker, kubernetes]}
        for: restart-required
      - restore: If the host is down or the controller is not running, start it.
        command: '@start ziti-controller'
        run-on: '{away.unreachable}'
        if: {known: away.unreachable}
        for: [stopped, not no-version]
      - check: If {away.unreachable} was already running, test its control port.
        command: '@test-port {away.address.host|the hostname} {away.address.port|the port}'
        expect: >-
          a timeout if a firewall rule or route needs repair. If it connects, the controller is hung or rejects its
          peers; run zlog on its log.
        run-on: '{away.witness}'
        if: {known: away.unreachable}
        for: not no-version
      - check: >-
          Find out which program and version listens at the member's address. It responded, but without the version
          that a controller sends.
        command: '@show-ports'
        expect: a `ziti` process on the member's port.
        run-on: '{away.member}'
        for: no-version
      - repair: If it is not the controller, free the port or correct the address. Otherwise, upgrade the controller.
        upgrades: older-controller
        for: no-version
      - recipe: inner-error
      - {recipe: recipe-unblock-pod, for: not restart-required or no-version}
      - repair: If {away.member} is gone for good, remove it from the cluster. A voter counts toward quorum until then.
        command: '@cluster remove {away.id|the listed ID}'
        run-on: the leader
        warning: if it starts again, it keeps requesting votes until it is stopped or added back.
        impact: remove
        member: '{away.member}'
        for: [not restart-required or no-version, any]
        risky: true
      - investigate: Check the system journal for a shutdown, a reboot, an OOM kill or a network outage.
        command: sudo journalctl -S '{incident-start|the start time}' -U '{incident-end|the end time}'
        expect: the reason, just before the controller's log ends or its connections fail.
        run-on: '{away.member}'
        for: [not restart-required, resolved]
    confirm:
      - command: '@cluster list'
        expect: CONNECTED false for the missing member, when run on the leader
    alternatives:
      - cause: The member is running, and a network fault cuts it off.
        check: its own log would continue, with one election after another.
    references: ["https://netfoundry.io/docs/openziti/reference/ha/monitoring-and-troubleshooting"]
    evidence: [raft-failed-to-contact, peer-conn-refused, peer-timeout, peer-no-route, peer-dns, peer-dial-closed, cluster-peer-not-connected, other-controller-silent, leaderless-threshold]
    resolved-by:
      - {see: fact:recovered, where: {trouble: $away.trouble}}
    when:
      - name: exited to load a snapshot
        confidence: certain
        headline: '{away.member} exited to load a Raft snapshot and was not restarted'
        resolved-headline: '{away.member} exited to load a Raft snapshot and was not restarted in time'
        resolved-summary: >-
          {away.member} had fallen behind, and had to restart to load the snapshot that it received. It exited with
          status 0, which `Restart=on-failure` ignores. {voter-count}
        steps:
          - {see: fact:member-away, at: node, as: away, where: {state: exited}}
      - name: removed while it was away
        confidence: certain
        headline: '{away.member} was removed from the cluster after {duration} without contact'
        resolved-headline: '{away.member} was removed from the cluster after {duration} without contact'
        steps:
          - {see: fact:member-away, at: node, as: away, where: {removed: "yes"}}
      - confidence: certain
        steps:
          - {see: fact:member-away, at: node, as: away, where: {leader: "yes"}}
      - name: no log shows a leader
        confidence: likely
        headline: '{missing-members}'
        steps:
          - {see: fact:member-away, at: node, as: away, where: {leader: "no"}}

  - id: events-tell-of-no-leader
    title: Cluster events show a period with no leader
    headline: The cluster has no leader
    resolved-headline: The cluster had no leader for {duration} and has recovered
    kind: fault
    severity: error
    ends-with-activity: true
    summary: '{node} had no leader for over a minute, so it could not accept writes.'
    cause: >-
      Electing a leader requires a connected majority. The event stream does not show why it was lost, but the
      controller logs will.
    resolved-summary: >-
      {node} could not accept writes in the meantime. The event stream does not show why the majority was lost, but the
      controller logs will.
    remedy:
      - check: Check that all members are connected and that there is a leader.
        command: '@cluster list'
        expect: one leader. Otherwise, start the disconnected voters, or restore the network to them.
        run-on: '{node}'
      - investigate: Diagnose the controller's log for that period.
        command: '@log ziti-controller | zlog'
        run-on: each controller's host
    confirm:
      - command: '@cluster list'
        expect: no leader, if the outage is ongoing
    alternatives:
      - cause: Only this controller was partitioned.
        check: another controller's events would show a leader during that time.
    references: ["https://netfoundry.io/docs/openziti/reference/ha/monitoring-and-troubleshooting"]
    explains: [failover]
    evidence: [event-leaderless, event-leadership-lost]
    resolved-by: [{see: event-has-leader, at: node}, {see: event-leadership-gained, at: node}]
    when:
      - confidence: likely
        starts-at: gone
        steps:
          - {see: event-leaderless, at: node, as: gone}
          - {see: [event-has-leader, event-leadership-gained], at: node, before: gone}
          - {absent: [event-has-leader, event-leadership-gained], at: node, within: {of: gone, from: 0s, to: 1m}}

  - id: network-partition
    title: Network partition isolated a controller
    headline: A network partition cut {link.members} off from {link.others}
    resolved-headline: A network partition cut {link.members} off from {link.others} for {duration}
    kind: fault
    severity: critical
    ends-with-activity: true
    retried: {limit: 20s, once: true}
    summary: 'Both sides kept running, but their connections timed out or had no route. {voter-count}'
    cause: A controller that is cut off from the majority has no leader and accepts no writes.
    resolved-summary: >-
      Both sides kept running, but their connections timed out or had no route. {voter-count} The isolated side had no
      leader and accepted no writes.
    remedy:
      - check: Test the connection to {link.peer,peer|the peer}.
        command: '@test-port {link.address.host,peer.address.host,.host|the hostname} {link.address.port,peer.address.port,.port|the port}'
        expect: a timeout or "No route to host" while the partition lasts. If it connects, the network has recovered.
        run-on: '{link.member,node}'
      - case: that controller is stopped
        repair: Start the controller.
        command: '@start ziti-controller'
        run-on: "{link.peer,peer|the other controller's host}"
        for: stopped
      - case: '{link.members} is no longer at {link.address|the address that the cluster dials}'
        repair: Give it that address back, or add it again at its new one.
        command: zlog rules show recipe-move-member
        warning: a new name must be in the SANs of the certificate.
        if: {known: inbound.scope}
      - case: the test fails
        repair: >-
          Restore the path between the controllers: check firewalls and security groups for the control port, then
          routes and MTU. They catch up automatically.
        warning: do not remove, reset or initialize any controller. An isolated one may have the newest data.
      - investigate: Look for a firewall, route or link change. The cluster needs no repair.
        command: sudo journalctl -S '{incident-start|the start time}' -U '{incident-end|the end time}'
        expect: a change when the partition began. Otherwise, check the other hosts and the network between them.
        run-on: '{link.member,node}'
        for: resolved
    confirm:
      - command: '@cluster list'
        expect: >-
          CONNECTED false for members across the partition, when run on each side (before 2.1, also between healthy
          followers)
    alternatives:
      - cause: The controller was down.
        check: its port would refuse connections and its log would stop.
      - cause: The controller stalled.
        check: its log would have a gap for the entire period.
    references: ["https://netfoundry.io/docs/openziti/reference/ha/monitoring-and-troubleshooting"]
    explains: [leadership-flapping]
    suppresses: [failover]
    evidence: [peer-timeout, raft-failed-to-contact, raft-stepping-down-quorum, leaderless-threshold, cluster-no-leader, raft-leadership-lost-committing, raft-reject-vote-has-leader, cluster-peer-not-connected, other-controller-silent]
    resolved-by:
      - {see: fact:recovered, where: {trouble: $link.trouble}}
      - {see: peer-connected, at: node, where: {peer: $peer}}
    symptoms: [peer-timeout]
    when:
      - confidence: certain
        steps:
          - {see: fact:partition, at: node, as: link, where: {scope: all, leader: "!no"}}
      - name: neither side has a majority
        confidence: certain
        headline: 'The cluster lost quorum: a network partition cut {link.members} off from {link.others}'
        resolved-headline: 'The cluster lost quorum: a network partition cut {link.members} off from {link.others}'
        summary: Both sides kept running, but their connections timed out or had no route. Neither side elected a leader.
        resolved-summary: >-
          Both sides kept running, but their connections timed out or had no route. Neither side elected a leader, so
          the cluster accepted no writes.
        steps:
          - {see: fact:partition, at: node, as: link, where: {leader: "no"}}
      - name: the member may have moved before the logs begin
        title: Running controller is unreachable
        confidence: possible
        headline: '{link.members} kept running, but may not be reachable at the address that the cluster dials'
        resolved-headline: >-
          {link.members} kept running, but may not have been reachable at the address that the cluster dialed
        summary: >-
          Connections from {link.others} to {link.address|that address} timed out or had no route. The logs begin
          too late to tell a changed address from a network fault.
        resolved-summary: >-
          Connections from {link.others} to {link.address|that address} timed out or had no route. The logs begin too
          late to tell a changed address from a network fault.
        steps:
          - {see: fact:partition, at: node, as: link, where: {scope: inbound}}
          - {maybe: fact:partition, at: node, as: inbound, where: {trouble: $link.trouble}} # a step depends on it
      - name: connection drops repeatedly
        title: Connection between controllers keeps timing out
        confidence: possible
        severity: warning
        headline: The connection between {node|this controller} and {peer|a peer} keeps timing out, which may be a network fault
        resolved-headline: >-
          The connection between {node|this controller} and {peer|a peer} kept timing out, which may have been a network
          fault
        summary: '{node} repeatedly closed its connection to {peer} after missed heartbeats.'
        resolved-summary: >-
          {node} repeatedly closed its connection to {peer} after missed heartbeats.
        steps:
          - {see: other-controller-silent, at: node, as: silent, times: 4, in: 15m, bind: {peer: peer}}
          - {absent: [fact:frozen, fact:restart-loop], within: {of: silent, from: -1m, to: 15m}}

  - id: asymmetric-network-partition
    title: Partial network partition between two controllers
    headline: A partial network partition cut {link.members} off from {link.others}
    resolved-headline: A partial network partition cut {link.members} off from {link.others} for {duration}
    kind: fault
    severity: error
    ends-with-activity: true
    retried: {limit: 20s, once: true}
    summary: '{link.member} and {link.peer} have been out of contact for {link.for}, although both can reach other members.'
    cause: >-
      One network path failed, possibly in only one direction. The affected follower keeps starting elections, which
      it cannot win while the others have a leader.
    resolved-summary: >-
      {link.member} and {link.peer} lost contact for {link.for}, although both could reach other members. One network
      path failed, possibly in only one direction.
    remedy:
      - check: Test the connection to {link.peer}.
        command: '@test-port {link.address.host|the hostname} {link.address.port|the port}'
        expect: a timeout if this direction is blocked.
        run-on: '{link.member}'
      - check: Test the reverse direction.
        command: '@test-port {link.member-address.host|the hostname of the first controller} {link.member-address.port|the port}'
        expect: a timeout if that one is blocked. If both connect, the network has recovered.
        run-on: '{link.peer}'
      - repair: Fix the firewall rule, route or ARP entry for the failing direction. The cluster recovers automatically.
        warning: >-
          do not remove, reset or initialize either controller during the partition, or you may lose data or quorum.
      - investigate: Look for a firewall, route or link change. The cluster needs no repair.
        command: sudo journalctl -S '{incident-start|the start time}' -U '{incident-end|the end time}'
        expect: a change when the partition began. Otherwise, check the network between the hosts.
        run-on: '{link.member} and {link.peer}'
        for: resolved
    confirm:
      - command: '@cluster list'
        expect: >-
          CONNECTED false only between this pair, when run on each controller (before 2.1, also between healthy
          followers)
    alternatives:
      - cause: A controller is partitioned from all members.
        check: it would lose contact with every peer.
      - cause: A controller stalled.
        check: its log would have a gap.
    references: ["https://netfoundry.io/docs/openziti/reference/ha/monitoring-and-troubleshooting"]
    explains: [leadership-flapping]
    suppresses: [failover]
    evidence: [peer-timeout, raft-failed-to-contact, raft-reject-vote-has-leader, leaderless-threshold, cluster-no-leader, cluster-peer-not-connected, other-controller-silent]
    resolved-by:
      - {see: fact:recovered, where: {trouble: $link.trouble}}
    when:
      - confidence: certain
        steps:
          - {see: fact:partition, at: node, as: link, where: {scope: one, leader: "!no"}}
