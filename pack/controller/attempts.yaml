# The lines about an operator's cluster commands, from which internal/model/cluster/attempts.go builds the fact
# operation-failed. None is a finding itself. They rely on this behavior of OpenZiti 1.1.15, 1.6.8 and 2.0.3:
# - Only the controller on which `ziti agent` ran logs a failure, and it does not log the arguments.
# - `cluster add` is `cluster.join` on an uninitialized controller. Either way, the leader dials the new controller.
#   In 1.1, the controller that ran the command dials it.
# - A forwarded request is logged where it arrives, without its outcome.
# - `ziti ops cluster` and `ziti fabric raft` log nothing.
#
# Captures: `action`; `error`; `member` and `address`, which name the subject; `via`, the member that the writer dialed;
# `argument`, the address in a pasted add, which may be either controller's; `typed-at`, which identifies the host or
# container of a pasted command; and `path`. These are "yes" or empty:
#   forwarding    the writer could not reach the member that was to handle the request
#   direct        the writer dialed the subject itself
#   misaddressed  the argument may be a typo, so a success with another one may correct it
#   needs-leader  the cluster had no leader
#   no-cluster    the controller that was asked is uninitialized too
#   needless      there was nothing to do
#   standalone    the writer is not in clustered mode
#   uncommitted   the change may have been applied despite the error
#   pasted        the line is the output of the CLI
#   pending       the CLI stopped waiting, and the operation went on
version: 1

captures:
  attempt-address:
    - {field: msg, regex: 'unable to dial (\S+?): '}
    - {field: msg, regex: "(?:unsupported peer address format|unable to reach peer at) '([^']+)'"}
    - {field: msg, regex: 'peer at (\S+) did not supply'}
    - {field: msg, regex: 'error removing existing node \S+ at (\S+?): '}
  attempt-argument: [{field: command-line, regex: '^ziti \w+ \w+ add\b.* (tls:[\w.:\[\]-]+)'}]
  attempt-member:
    - {field: msg, regex: 'cluster node (\S+) is not a voting member'}
    - {field: msg, regex: 'no cluster node found with id ([^\s)"]+)'}
    - {field: msg, regex: 'error removing existing node ([^\s:]+)[: ]'}
  attempt-via: [{field: msg, regex: 'error dialing peer (\S+?): '}]
  attempt-path: [{field: msg, regex: 'source db (?:not found at )?\[([^\]]+)\]'}, {field: text, regex: '\bopen (/[^\s:]+): '}]
  attempt-forwarding: [{field: msg, regex: 'error dialing peer |unable to retrieve peer advertise address', text: 'yes'}]
  attempt-direct: [{field: msg, regex: id not supplied and unable to retrieve, text: 'yes'}]
  attempt-misaddressed:
    - field: msg
      regex: 'no such host|unsupported peer address|certificate is valid for|cannot validate certificate|no cluster node found|unable to dial \w+:[\d.]+:\d'
      text: 'yes'
  attempt-needs-leader: [{field: text, regex: 'CLUSTER_NO_LEADER|no leader, unable to forward', text: 'yes'}]
  attempt-no-cluster: [{field: msg, regex: not member of bootstrapped cluster, text: 'yes'}]
  attempt-needless: [{field: text, regex: 'default admin already defined|at most once per minute|Local instance is already initialized', text: 'yes'}]
  attempt-standalone: [{field: msg, regex: 'not running in (?:clustered|HA) mode', text: 'yes'}]
  attempt-uncommitted: [{field: text, regex: leadership lost while committing, text: 'yes'}]

signatures:
  - id: agent-op-failed
    title: ziti agent cluster or snapshot operation failed
    category: membership
    severity: error
    finding: false
    when:
      - {msg: " error performing cluster."}
      - {msg: " error performing init.edge"}
      - {msg: " error performing raft."}
      - {msg: " error performing db.snapshot"}
    effect: operation-failed
    capture:
      operation: operation
      action:
        - {field: msg, regex: 'add peer failed: raft is already shutdown', text: demote}
        - {field: msg, regex: 'performing (?:cluster\.add-peer|raft\.join):', text: add}
        - {field: msg, regex: 'performing cluster\.join:', text: join}
        - {field: msg, regex: 'performing (?:cluster\.remove-peer|raft\.remove):', text: remove}
        - {field: msg, regex: 'performing \w+\.transfer-leadership:', text: transfer}
        - {field: msg, regex: 'performing (?:cluster\.(?:restore|init)-from-db|raft\.initFromDb):', text: restore}
        - {field: msg, regex: 'performing init\.edge:', text: init}
        - {field: msg, regex: 'performing db\.snapshot:', text: backup}
        - {field: msg, regex: 'performing raft\.list: \(controller not running', text: unknown} # 1.1, for any command
      error: {field: msg, regex: '(?s)error performing \S+: \((.*?)\)?$'}
      peer: {shared: peer}
      address: {shared: attempt-address}
      member: {shared: attempt-member}
      via: {shared: attempt-via}
      path: {shared: attempt-path}
      forwarding: {shared: attempt-forwarding}
      direct: {shared: attempt-direct}
      misaddressed: {shared: attempt-misaddressed}
      needs-leader: {shared: attempt-needs-leader}
      needless: {shared: attempt-needless}
      no-cluster: {shared: attempt-no-cluster}
      standalone: {shared: attempt-standalone}
      uncommitted: {shared: attempt-uncommitted}
    harmless-note: A failure is harmless if the command succeeded when it was repeated.
    meaning: >-
      The controller could not complete the command, for the reason in parentheses. The CLI can exit with status 0 on
      this error, so scripts may miss it.
    remedy: Resolve the reported error and repeat the command. Confirm a membership change with `ziti agent cluster list`.
    samples:
      match:
        - '{"_context":"ch{agent}-\u003eu{existing}-\u003ei{PKoP}","file":"github.com/openziti/ziti/common/handler_common/common.go:34","func":"github.com/openziti/ziti/common/handler_common.SendOpResult","level":"error","msg":"agent error performing cluster.join: (node not member of bootstrapped cluster, unable to add peers)","operation":"cluster.join","time":"2026-11-22T19:33:06.328Z"}'
        - '{"_context":"ch{agent}-\u003eu{existing}-\u003ei{PKoP}","file":"github.com/openziti/ziti/v2/common/handler_common/common.go:35","func":"github.com/openziti/ziti/v2/common/handler_common.SendOpResult","level":"error","msg":"agent error performing init.edge: (controller not running in clustered mode)","operation":"init.edge","time":"2026-11-22T19:33:06.328Z"}'
        - '{"_context":"ch{agent}-\u003eu{existing}-\u003ei{PKoP}","file":"github.com/openziti/ziti/common/handler_common/common.go:34","func":"github.com/openziti/ziti/common/handler_common.SendOpResult","level":"error","msg":"agent error performing raft.join: (no leader, unable to forward request)","operation":"raft.join","time":"2026-11-22T19:33:06.328Z"}'
        - '{"_context":"ch{agent}-\u003eu{existing}-\u003ei{PKoP}","file":"github.com/openziti/ziti/common/handler_common/common.go:34","func":"github.com/openziti/ziti/common/handler_common.SendOpResult","level":"error","msg":"agent error performing db.snapshot: (open /backup/ctrl.db: permission denied)","operation":"db.snapshot","time":"2026-11-22T19:33:06.328Z"}'
      no-match:
        - '{"_context":"ch{ctrl}-\u003eu{classic}-\u003ei{WRHO}","file":"github.com/openziti/ziti/common/handler_common/common.go:34","func":"github.com/openziti/ziti/common/handler_common.SendOpResult","level":"error","msg":"router-1 error performing create.terminator: (invalid service id)","operation":"create.terminator","time":"2026-11-22T19:33:06.328Z"}'

  - id: cluster-command-failed
    aliases: [cluster-add-command-failed]
    title: ziti CLI reported that a cluster command failed
    category: membership
    severity: info # so that it matches beside a signature for the reason
    program: cli
    texts:
      - cluster add failed # ziti/cmd/agentcli/agent_cluster_add.go
    when:
      - {text: MemberAddBadRequest}
      - {text: MemberRemoveBadRequest}
      - {text: TransferLeadershipBadRequest}
      - {msg: unable to add cluster member for supplied address} # 2.0 prints the API error, which is parsed
      - {command-line: {prefix: ziti ops cluster}, level: error}
      # The other commands print only the reason, so they are known by the command line above it, or by the reason.
      - {command-line: {prefix: ziti agent c}, msg: {regex: '^(?:[Ee]rror: |timeout waiting for message reply)'}}
      - {command-line: {prefix: ziti agent c}, level: error}
      - {msg: {regex: '^error: (?:cluster node \S+ is not a voting|no cluster node found)'}, hint: cluster node}
      - {msg: {regex: '^[Ee]rror: add peer failed: '}, hint: 'rror: add peer failed: '}
      - {msg: {prefix: 'error: error removing existing node '}}
      - {msg: {prefix: 'error: error transferring leadership'}}
      - {msg: {prefix: 'error: source db not found'}}
      - {msg: {prefix: 'error: id not supplied and unable to retrieve'}}
    effect: operation-failed
    capture:
      pasted: {text: 'yes'}
      action:
        - {field: text, regex: 'add peer failed: raft is already shutdown', text: demote}
        - {field: text, regex: 'cluster add failed: (?:error dialing peer|unable to retrieve peer|node not member)', text: join}
        - {field: text, regex: 'cluster add failed|add peer failed|MemberAddBadRequest|unable to add cluster member|id not supplied and', text: add}
        - {field: command-line, regex: '^ziti \w+ \w+ (?:add|join)', text: add}
        - {field: command-line, regex: '^ziti \w+ \w+ (?:restore|init-from-db)', text: restore}
        - {field: command-line, regex: '^ziti \w+ \w+ (init|remove|transfer)'}
        - {field: command-line, regex: snapshot-db, text: backup}
        - {field: text, regex: 'MemberRemoveBadRequest|error removing existing node', text: remove}
        - {field: text, regex: 'source db not found', text: restore}
        - {text: transfer}
      error:
        - {field: text, regex: 'for supplied address: \[(.*?)\](?:"|$)'}
        - {field: text, regex: '(?s)BadRequest.*?"message": ?"([^"]+)"'}
        - {field: text, regex: '(\w+BadRequest)'}
        - {field: msg, regex: 'cluster add failed: (.*)'}
        - {field: msg, regex: '^[Ee]rror: (.*)'}
        - {field: text, regex: '^(?:[Ee]rror: )?(.*)'}
      # The argument of `ziti agent cluster add` may be either controller, so only the error says which is the subject.
      address:
        - {shared: attempt-address}
        - {field: command-line, regex: '^ziti (?:ops|fabric) \w+ add\S* (\S+)'}
      member:
        - {shared: attempt-member}
        - {field: command-line, regex: '^ziti \w+ \w+ (?:remove|transfer)\S* (\S+)'}
      via: {shared: attempt-via}
      path: {shared: attempt-path}
      forwarding: {shared: attempt-forwarding}
      direct: {shared: attempt-direct}
      misaddressed: {shared: attempt-misaddressed}
      needs-leader: {shared: attempt-needs-leader}
      needless: {shared: attempt-needless}
      no-cluster: {shared: attempt-no-cluster}
      standalone: {shared: attempt-standalone}
      uncommitted: {shared: attempt-uncommitted}
      argument: {shared: attempt-argument}
      typed-at: command-place
      pending: {field: text, regex: '^(?:Error: )?timeout waiting for message reply', text: 'yes'}
    meaning: >-
      The controller rejected the command, for the reason that follows. Except for `cluster add`, `ziti agent` still
      exits with status 0.
    remedy: Resolve the reported error and repeat the command. Confirm a membership change with `ziti agent cluster list`.
    samples:
      match:
        - '{"level":"error","msg":"cluster add failed: error dialing peer tls:ctrl1.example:6262"}'
        - '{"level":"error","msg":"Error: [POST /cluster/add-member][400] clusterMemberAddBadRequest  &{Error:0xc000a1e3c0 Meta:0xc000b52180}"}'
        - '{"level":"error","msg":"Error: [POST /raft/remove-member][400] raftMemberRemoveBadRequest  &{Error:0xc000712a80 Meta:0xc0004be140}"}'
        - '{"level":"error","msg":"Error: [POST /cluster/transfer-leadership][400] clusterTransferLeadershipBadRequest  &{Error:0xc000712a80}"}'
        - '{"level":"error","msg":"unable to add cluster member for supplied address: [unable to dial tls:ctrl2.example:6262: EOF]","command-line":"ziti ops cluster add tls:ctrl2.example:6262"}'
        - '{"level":"error","msg":"error: no leader, unable to forward request","command-line":"ziti agent cluster remove ctrl2"}'
        - '{"level":"error","msg":"error: add peer failed: leadership lost while committing log"}'
        - '{"level":"error","msg":"error: cluster node ctrl4 is not a voting member"}'
        - '{"level":"error","msg":"error: error removing existing node ctrl1: need at least one voter in configuration: {[]}"}'
        - '{"level":"error","msg":"error: error transferring leadership: leadership transfer timeout"}'
        - '{"level":"error","msg":"error: source db not found at [ctrl.db]: stat ctrl.db: no such file or directory"}'
        - '{"level":"error","msg":"error: id not supplied and unable to retrieve [unable to dial tls:ctrl2.example:6262: EOF]"}'
      no-match:
        - '{"level":"error","msg":"error: no identities found"}'

  - id: cluster-command-succeeded
    title: ziti CLI reported that a cluster command succeeded
    category: membership
    severity: info
    program: cli
    when:
      - {command-line: {prefix: ziti agent c}, msg: {regex: '^success|^/\S+$'}} # a backup prints its path
      - {msg: {prefix: 'success, added '}}
      - {msg: {prefix: 'success, removed '}}
    effect: operation-succeeded
    capture:
      pasted: {text: 'yes'}
      action:
        - {field: msg, regex: '^success, added', text: add}
        - {field: msg, regex: '^success, removed', text: remove}
        - {field: msg, regex: '^success, initialized from', text: restore}
        - {field: command-line, regex: '^ziti \w+ \w+ (init|transfer)'}
        - {field: command-line, regex: snapshot-db, text: backup}
      address: {field: msg, regex: '^success, added .*at (\S+) to cluster'}
      argument: {shared: attempt-argument}
      typed-at: command-place
      member: {field: msg, regex: '^success, removed (\S+) from cluster'}
    meaning: >-
      The controller accepted the command. A removal reports success even if no member has that ID, so check the member
      list.
    samples:
      match:
        - '{"level":"info","msg":"success, removed ctrl2 from cluster"}'
        - '{"level":"info","msg":"success, added peer at tls:ctrl2.example:6262 to cluster"}'
        - '{"level":"info","msg":"success","command-line":"ziti agent cluster transfer-leadership ctrl2"}'
      no-match:
        - '{"level":"info","msg":"successfully connected to controller"}'

  - id: join-request
    title: Controller received a cluster join request
    category: membership
    severity: info
    when:
      - {msg: "received join request id:"}
    effect: operation-requested
    capture:
      action: {text: add}
      member: {field: msg, regex: 'request id: ([^\s,]+),'}
      address: {field: msg, regex: 'addr: (\S+),'}
    meaning: >-
      A peer asked this controller to add a member. Before 2.0.9 and 2.1.0-pre3, the `voter:` value is inverted, so
      `voter: false` requests a voter.
    causes:
      - A follower forwarded a `ziti agent cluster add` command to the leader.
      - The command was run on the joining controller, which contacted a member.
    samples:
      match:
        - '{"_context":"ch{ctrl.mesh}-\u003eu{classic}-\u003ei{ctrl1/zpLz}","file":"github.com/openziti/ziti/controller/handler_peer_ctrl/add_peer.go:59","func":"github.com/openziti/ziti/controller/handler_peer_ctrl.(*addPeerHandler).handleAddPeer","level":"info","msg":"received join request id: ctrl1, addr: tls:127.0.2.1:6262, voter: false","time":"2026-11-22T19:33:06.328Z"}'
      no-match:
        - '{"_context":"ch{ctrl.mesh}-\u003eu{classic}-\u003ei{6Obr}","file":"github.com/openziti/ziti/controller/handler_peer_ctrl/remove_peer.go:58","func":"github.com/openziti/ziti/controller/handler_peer_ctrl.(*removePeerHandler).handleRemovePeer","level":"info","msg":"received remove request id: ctrl3","time":"2026-11-22T20:12:02.858Z"}'

  - id: already-member
    title: Controller is already a cluster member
    category: membership
    severity: info
    when:
      - {msg: already member of cluster}
    effect: operation-succeeded
    capture:
      action: {text: add}
      member: {field: msg, regex: '^node (\S+) at '}
      address: {field: msg, regex: ' at (\S+) already'}
    meaning: A member with this ID and address exists, so the add request succeeded without changing anything.
    causes:
      - The add command was run twice.
      - An operator tried to repair a member by re-adding it, which has no effect unless it is removed first.
    samples:
      match:
        - '{"file":"github.com/openziti/ziti/controller/raft/member.go:111","func":"github.com/openziti/ziti/controller/raft.(*Controller).HandleAddPeerAsLeader","level":"info","msg":"node ctrl2 at tls:127.0.1.2:6262 already member of cluster, ignoring join request","time":"2026-11-22T19:45:00.376Z"}'
        - '{"file":"github.com/openziti/ziti/v2/controller/raft/member.go:151","func":"github.com/openziti/ziti/v2/controller/raft.(*Controller).HandleAddPeerAsLeader","level":"info","msg":"node ctrl2 at tls:127.0.1.2:6262 already member of cluster matching request, ignoring join request","time":"2026-11-22T19:45:00.376Z"}'
      no-match:
        - '{"_context":"ch{agent}-\u003eu{existing}-\u003ei{PKoP}","file":"github.com/openziti/ziti/common/handler_common/common.go:34","func":"github.com/openziti/ziti/common/handler_common.SendOpResult","level":"error","msg":"agent error performing cluster.join: (node not member of bootstrapped cluster, unable to add peers)","operation":"cluster.join","time":"2026-11-22T19:33:06.328Z"}'

diagnoses:
  - id: cluster-command-note
    title: Cluster command failed, and needs no action now
    kind: transient
    severity: info
    summary: A cluster command succeeded after a failed attempt.
    cause: The error no longer applies.
    remedy:
      - investigate: If you still intend a change that was not made, check the members before you repeat it.
        command: '@cluster list'
        run-on: any member
    confirm:
      - command: '@cluster list'
        expect: the members that you intended
    alternatives:
      - cause: The later success was that of another command.
        check: the controller that you meant would be missing from the list.
    references: ["https://netfoundry.io/docs/openziti/reference/ha/operations"]
    evidence: [agent-op-failed, cluster-command-failed, join-request, db-snapshot-failed, non-member-disconnect]
    when:
      - name: the joining controller was initialized instead
        confidence: certain
        summary: >-
          {attempt.subject} failed to join an uninitialized controller. It was then initialized itself, and added a member.
        steps: [{see: fact:operation-failed, as: attempt, where: {outcome: superseded, action: join, subject: '!'}}]
      - name: another address was added
        confidence: certain
        summary: >-
          The add of {attempt.address} failed, so that controller is missing unless the next add corrected a typo.
        steps: [{see: fact:operation-failed, as: attempt, where: {outcome: superseded, action: '!join', address: '!'}}]
      - name: the error names no controller
        confidence: certain
        summary: >-
          A cluster {attempt.action} failed for {attempt.argument|an unnamed controller}, and the one that later
          succeeded may have been for another.
        steps: [{see: fact:operation-failed, as: attempt, where: {outcome: superseded, address: ''}}]
      - name: a backup succeeded
        confidence: certain
        summary: A database backup succeeded after a failed attempt.
        steps: [{see: fact:operation-failed, as: attempt, where: {outcome: succeeded, action: backup}}]
      - name: an add succeeded
        confidence: certain
        summary: A cluster add succeeded after a failed attempt.
        steps: [{see: fact:operation-failed, as: attempt, where: {outcome: succeeded, action: 'add|join|promote|demote'}}]
      - name: another command succeeded
        confidence: certain
        summary: A cluster {attempt.action} succeeded after a failed attempt.
        steps: [{see: fact:operation-failed, as: attempt, where: {outcome: succeeded, action: 'init|remove|transfer|restore'}}]
      - name: a backup came too soon
        confidence: certain
        summary: A database backup was refused, because another had been taken less than a minute before.
        steps: [{see: fact:operation-failed, as: attempt, where: {outcome: needless, action: backup}}]
      - name: it was initialized already
        confidence: certain
        summary: A cluster {attempt.action} was refused, because the controller was already initialized.
        steps: [{see: fact:operation-failed, as: attempt, where: {outcome: needless, action: '!backup'}}]
      - name: it was not repeated
        confidence: certain
        summary: 'Hours before these logs end, a cluster {attempt.action} failed and was not repeated: {reason|no reason was logged}.'
        steps: [{see: fact:operation-failed, as: attempt, where: {outcome: abandoned}}]
