version: 1

signatures:
  - id: raft-updating-config
    title: Leader changes the member list
    category: membership
    severity: info
    when:
      - {msg: {is: updating configuration}}
    effect: members-changed
    capture:
      servers: servers
      command: command
      member: server-id
      address: server-addr
    meaning: >-
      The leader writes a new member list: `command` 0 adds a voter, 1 adds a non-voter, 2 removes the vote, 3 removes the
      member. `server-id` is what the operator typed, `servers` is the new list. A removal whose server-id was not in the
      list before changes nothing, although the command reports success.
    causes:
      - "`ziti agent cluster add` or `remove`."
      - "A member added again with another address or vote: first a removal, then an addition."
    remedy: >-
      Nothing by itself. After a removal check that `removed peer, stopping replication` follows; if not, the id was wrong.
    samples:
      match:
        - '{"command":0,"file":"github.com/hashicorp/raft@v1.7.1/raft.go","func":"github.com/hashicorp/raft.(*Raft).appendConfigurationEntry","level":"info","msg":"updating configuration","server-addr":"tls:127.0.1.2:6262","server-id":"ctrl2","servers":"[[{Suffrage:Voter ID:ctrl1 Address:tls:127.0.1.1:6262} {Suffrage:Voter ID:ctrl2 Address:tls:127.0.1.2:6262}]]","time":"2026-11-22T19:45:00.376Z"}'
        - '{"command":3,"file":"github.com/hashicorp/raft@v1.7.3/raft.go","func":"github.com/hashicorp/raft.(*Raft).appendConfigurationEntry","level":"info","msg":"updating configuration","server-addr":"","server-id":"tls:localhost:27363","servers":"[[{Suffrage:Voter ID:ctrl1 Address:tls:localhost:27361}]]","time":"2026-11-22T19:45:00.376Z"}'
      other:
        - '{"file":"github.com/hashicorp/raft@v1.7.1/api.go","func":"github.com/hashicorp/raft.NewRaft","index":0,"level":"info","msg":"initial configuration","servers":"[[]]","time":"2026-11-22T19:44:53.783Z"}'

  - id: members-updated
    title: Node stored a new member list
    category: membership
    severity: info
    versions: ">=2.0.0"
    when:
      - {msg: updated servers configuration}
    capture:
      list: configuration
      first: [{field: configuration, regex: '"ID":"([^"]+)"'}, {field: configuration, regex: 'Servers: ([^\s>,\]]+)->'}] # of its members; a blank node of 2.1 writes a list without any
      second: [{field: configuration, regex: '"ID":"[^"]+".*"ID":"([^"]+)"'}, {field: configuration, regex: 'Servers: [^\s>,\]]+->[^\s,\]]+,? ([^\s>,\]]+)->'}]
    meaning: >-
      The node uses the member list in `configuration`. All nodes must have the same list at the same index. A blank node
      of 2.1 writes the line with an empty list when it starts, which means nothing.
    causes:
      - "A membership change, or the first list after a start."
    samples:
      match:
        - '{"configuration":"ServersWithIndex[Index: 13, Servers: ctrl1->tls:localhost:27361, ctrl2->tls:localhost:27362]","file":"github.com/openziti/ziti/v2/controller/raft/fsm.go:304","func":"github.com/openziti/ziti/v2/controller/raft.(*BoltDbFsm).StoreConfiguration","level":"info","msg":"updated servers configuration","time":"2026-11-22T19:45:00.376Z"}'
      other:
        - '{"configuration":{"Servers":[],"Index":0},"file":"github.com/openziti/ziti/v2/controller/raft/fsm.go:274","func":"github.com/openziti/ziti/v2/controller/raft.(*BoltDbFsm).GetCurrentState","level":"info","msg":"initialized servers configuration","time":"2026-11-22T19:45:00.376Z"}'

  - id: already-member
    title: Add request had nothing to do
    category: membership
    severity: info
    when:
      - {msg: already member of cluster}
    meaning: The node with this id and address is already a member; the request reports success and changes nothing.
    causes:
      - "The add was run twice."
      - "The operator tries to repair a member by adding it again: that has no effect, it must be removed first."
    samples:
      match:
        - '{"file":"github.com/openziti/ziti/controller/raft/member.go:111","func":"github.com/openziti/ziti/controller/raft.(*Controller).HandleAddPeerAsLeader","level":"info","msg":"node ctrl2 at tls:127.0.1.2:6262 already member of cluster, ignoring join request","time":"2026-11-22T19:45:00.376Z"}'
        - '{"file":"github.com/openziti/ziti/v2/controller/raft/member.go:151","func":"github.com/openziti/ziti/v2/controller/raft.(*Controller).HandleAddPeerAsLeader","level":"info","msg":"node ctrl2 at tls:127.0.1.2:6262 already member of cluster matching request, ignoring join request","time":"2026-11-22T19:45:00.376Z"}'
      other:
        - '{"_context":"ch{agent}-\u003eu{existing}-\u003ei{PKoP}","file":"github.com/openziti/ziti/common/handler_common/common.go:34","func":"github.com/openziti/ziti/common/handler_common.SendOpResult","level":"error","msg":"agent error performing cluster.join: (node not member of bootstrapped cluster, unable to add peers)","operation":"cluster.join","time":"2026-11-22T19:33:06.328Z"}'

  - id: join-request
    title: Node got a request to add a member
    category: membership
    severity: info
    when:
      - {msg: "received join request id:"}
    meaning: >-
      Another controller asked this node to add a member. The word `voter:` in the line is printed the wrong way round in
      every release so far: `voter: false` means that a voter should be added.
    causes:
      - "`ziti agent cluster add` was run on a follower, which sends it to the leader."
      - "It was run on the blank node itself, which then asks a member."
    samples:
      match:
        - '{"_context":"ch{ctrl.mesh}-\u003eu{classic}-\u003ei{ctrl1/zpLz}","file":"github.com/openziti/ziti/controller/handler_peer_ctrl/add_peer.go:59","func":"github.com/openziti/ziti/controller/handler_peer_ctrl.(*addPeerHandler).handleAddPeer","level":"info","msg":"received join request id: ctrl1, addr: tls:127.0.2.1:6262, voter: false","time":"2026-11-22T19:33:06.328Z"}'
      other:
        - '{"_context":"ch{ctrl.mesh}-\u003eu{classic}-\u003ei{6Obr}","file":"github.com/openziti/ziti/controller/handler_peer_ctrl/remove_peer.go:58","func":"github.com/openziti/ziti/controller/handler_peer_ctrl.(*removePeerHandler).handleRemovePeer","level":"info","msg":"received remove request id: ctrl3","time":"2026-11-22T20:12:02.858Z"}'

  - id: agent-op-failed
    title: A cluster command of the operator failed
    category: membership
    severity: error
    when:
      - {msg: " error performing cluster."}
      - {msg: " error performing init.edge"}
      - {msg: " error performing raft."}
      - {msg: " error performing db.snapshot"}
    capture:
      operation: operation
      peer: {shared: peer}
      address: {shared: address}
    meaning: >-
      A `ziti agent` command was refused or failed on this node; the reason is in brackets. The v1.1 command line prints
      the error but ends with exit code 0, so a script may not have noticed.
    causes:
      - >-
        The reason in brackets says why: no leader, a node that cannot be dialled, a cluster id that differs, a node that
        is not initialised.
      - >-
        controller not running in clustered mode: the configuration has no `cluster` section (v1.1: `raft`), or it is
        mistyped.
    remedy: Fix the reason and run the command again; check the result with `ziti agent cluster list`.
    samples:
      match:
        - '{"_context":"ch{agent}-\u003eu{existing}-\u003ei{PKoP}","file":"github.com/openziti/ziti/common/handler_common/common.go:34","func":"github.com/openziti/ziti/common/handler_common.SendOpResult","level":"error","msg":"agent error performing cluster.join: (node not member of bootstrapped cluster, unable to add peers)","operation":"cluster.join","time":"2026-11-22T19:33:06.328Z"}'
        - '{"_context":"ch{agent}-\u003eu{existing}-\u003ei{PKoP}","file":"github.com/openziti/ziti/v2/common/handler_common/common.go:35","func":"github.com/openziti/ziti/v2/common/handler_common.SendOpResult","level":"error","msg":"agent error performing init.edge: (controller not running in clustered mode)","operation":"init.edge","time":"2026-11-22T19:33:06.328Z"}'
        - '{"_context":"ch{agent}-\u003eu{existing}-\u003ei{PKoP}","file":"github.com/openziti/ziti/common/handler_common/common.go:34","func":"github.com/openziti/ziti/common/handler_common.SendOpResult","level":"error","msg":"agent error performing raft.join: (no leader, unable to forward request)","operation":"raft.join","time":"2026-11-22T19:33:06.328Z"}'
        - '{"_context":"ch{agent}-\u003eu{existing}-\u003ei{PKoP}","file":"github.com/openziti/ziti/common/handler_common/common.go:34","func":"github.com/openziti/ziti/common/handler_common.SendOpResult","level":"error","msg":"agent error performing db.snapshot: (open /backup/ctrl.db: permission denied)","operation":"db.snapshot","time":"2026-11-22T19:33:06.328Z"}'
      other:
        - '{"_context":"ch{ctrl}-\u003eu{classic}-\u003ei{WRHO}","file":"github.com/openziti/ziti/common/handler_common/common.go:34","func":"github.com/openziti/ziti/common/handler_common.SendOpResult","level":"error","msg":"router-1 error performing create.terminator: (invalid service id)","operation":"create.terminator","time":"2026-11-22T19:33:06.328Z"}'

  - id: join-target-not-member
    title: The member that was asked to add a node is blank itself
    category: membership
    severity: error
    versions: ">=1.2.1"
    when:
      - {msg: "node not member of bootstrapped cluster, unable to add peers"}
      - {error: "node not member of bootstrapped cluster, unable to add peers"}
    meaning: >-
      Both controllers are blank: neither of them belongs to a cluster, so none can add the other. It is the usual sign
      that the init of the first node never happened or failed unnoticed.
    causes:
      - "The init was forgotten, or ran before the first controller's agent was ready: no `raft cluster bootstrap complete` on any node."
      - "The wrong address was given: another node does have a cluster."
    remedy: >-
      On the first node only: `ziti agent cluster init <user> <password> <name>`. Then add the others with
      `ziti agent cluster add tls:<host>:<port>`.
    samples:
      match:
        - '{"error":"node not member of bootstrapped cluster, unable to add peers","level":"error","msg":"failed to join cluster","time":"2026-11-22T19:33:06.328Z"}'
        - '{"_context":"ch{agent}-\u003eu{existing}-\u003ei{PKoP}","file":"github.com/openziti/ziti/common/handler_common/common.go:34","func":"github.com/openziti/ziti/common/handler_common.SendOpResult","level":"error","msg":"agent error performing cluster.join: (node not member of bootstrapped cluster, unable to add peers)","operation":"cluster.join","time":"2026-11-22T19:33:06.328Z"}'
      other:
        - '{"_context":"ch{agent}-\u003eu{existing}-\u003ei{mxAZ}","file":"github.com/openziti/ziti/common/handler_common/common.go:34","func":"github.com/openziti/ziti/common/handler_common.SendOpResult","level":"error","msg":"agent error performing cluster.remove-peer: (no leader, unable to forward request)","operation":"cluster.remove-peer","time":"2026-11-22T19:52:19.181Z"}'

  - id: join-peer-unreachable
    title: Node to be added cannot be reached
    category: membership
    severity: error
    when:
      - {msg: "error performing cluster.add-peer: (unable to dial"}
      - {msg: "error performing cluster.add-peer: (unable to reach peer"}
      - {error: unable to reach peer at}
      - {msg: "error performing cluster.join: (unable to dial"}
      - {msg: unable to retrieve peer advertise address}
    unless:
      - {msg: match peer cluster id}
      - {error: match peer cluster id}
    meaning: >-
      The controller that adds the new node must connect to it first, and that failed. From 1.6 on that is the leader;
      before, it is the member on which the command was run. Nothing was changed in the cluster.
    causes:
      - "connection refused: the new controller is not running, or the port is wrong."
      - "i/o timeout: a firewall, or a node that accepts no incoming connections."
      - "no such host: the name does not resolve on the controller that adds it."
      - "tls or x509 in the text: the two nodes do not trust each other's certificates."
    remedy: >-
      Check from the machine of that controller that the advertise address of the new node can be reached. From v2.1 a
      node behind a firewall can be added by running `ziti agent cluster add` on the joining node.
    references: ["https://github.com/openziti/ziti/issues/3841"]
    samples:
      match:
        - '{"_context":"ch{agent}-\u003eu{existing}-\u003ei{PKoP}","file":"github.com/openziti/ziti/v2/common/handler_common/common.go:35","func":"github.com/openziti/ziti/v2/common/handler_common.SendOpResult","level":"error","msg":"agent error performing cluster.join: (unable to dial tls:127.0.3.3:6262: EOF)","operation":"cluster.join","time":"2026-11-22T19:33:06.328Z"}'
        - '{"error":"unable to reach peer at ''tls:127.0.3.3:6262'' to add it to the cluster","level":"error","msg":"failed to add member","time":"2026-11-22T19:33:06.328Z"}'
        - '{"_context":"ch{agent}-\u003eu{existing}-\u003ei{wRgZ}","file":"github.com/openziti/ziti/common/handler_common/common.go:34","func":"github.com/openziti/ziti/common/handler_common.SendOpResult","level":"error","msg":"agent error performing cluster.add-peer: (unable to dial tls:127.0.3.3:6262: dial tcp 127.0.3.3:6262: connect: connection refused)","operation":"cluster.add-peer","time":"2026-11-22T20:03:11.901Z"}'
        - '{"_context":"ch{agent}-\u003eu{existing}-\u003ei{wRgZ}","file":"github.com/openziti/ziti/v2/common/handler_common/common.go:35","func":"github.com/openziti/ziti/v2/common/handler_common.SendOpResult","level":"error","msg":"agent error performing cluster.add-peer: (unable to reach peer at ''tls:127.0.3.3:6262'' to add it to the cluster; if this node has no inbound ports open (e.g. behind a firewall), run the join from the joining node instead (''ziti agent cluster add -i \u003cjoining-node\u003e \u003cjoining-node-advertise-addr\u003e''): unable to dial tls:127.0.3.3:6262: dial tcp 127.0.3.3:6262: i/o timeout)","operation":"cluster.add-peer","time":"2026-11-22T20:03:11.901Z"}'
        - '{"_context":"ch{agent}-\u003eu{existing}-\u003ei{wRgZ}","file":"github.com/openziti/ziti/v2/common/handler_common/common.go:35","func":"github.com/openziti/ziti/v2/common/handler_common.SendOpResult","level":"error","msg":"agent error performing cluster.join: (unable to retrieve peer advertise address)","operation":"cluster.join","time":"2026-11-22T20:03:11.901Z"}'
      other:
        - '{"_context":"ch{agent}-\u003eu{existing}-\u003ei{9O79}","file":"github.com/openziti/ziti/common/handler_common/common.go:34","func":"github.com/openziti/ziti/common/handler_common.SendOpResult","level":"error","msg":"agent error performing cluster.add-peer: (unable to dial tls:127.0.3.2:6262: local cluster id c8297388-d397-4580-bc22-6844e5e36efe doesn''t match peer cluster id 667898f7-d99a-4c9b-8206-4a32a0c4dfab)","operation":"cluster.add-peer","time":"2026-11-22T19:36:28.397Z"}'
        - '{"address":"tls:127.0.2.3:6262","error":"error dialing peer tls:127.0.2.3:6262: dial tcp 127.0.2.3:6262: connect: connection refused","file":"github.com/openziti/ziti/controller/raft/mesh/mesh.go:402","func":"github.com/openziti/ziti/controller/raft/mesh.(*impl).Dial","level":"error","msg":"unable to get or connect raft peer channel","time":"2026-11-22T20:07:53.200Z"}'

  - id: add-peer-failed
    title: The cluster did not accept a membership change
    category: membership
    severity: error
    when:
      - {error: add peer failed}
      - {msg: add peer failed}
      - {error: error removing existing node}
      - {msg: error removing existing node}
    meaning: >-
      The leader asked raft to add or remove a member, and raft refused or did not get it confirmed. The member list may
      or may not have changed: a member that comes with a new address, id or vote is first removed and then added, and
      only the first half may be done.
    causes:
      - "node is not the leader, leadership lost: another node became leader in between."
      - >-
        leadership lost, after a wait: no majority can be reached. The leader waits forever for the change before it, and
        for this one.
      - >-
        need at least one voter in configuration: somebody wanted to remove the only voter, or to add a lone node again
        with another address or id. Raft never allows that.
    remedy: >-
      Look at `ziti agent cluster list` on the leader, make sure that a majority is connected, and repeat the command.
    samples:
      match:
        - '{"error":"add peer failed: leadership lost while committing log","level":"error","msg":"failed to add member","time":"2026-11-22T19:33:06.328Z"}'
        - '{"error":"error removing existing node ctrl3: leadership lost while committing log","level":"error","msg":"failed to remove member","time":"2026-11-22T19:33:06.328Z"}'
        - '{"_context":"ch{agent}-\u003eu{existing}-\u003ei{PKoP}","file":"github.com/openziti/ziti/common/handler_common/common.go:34","func":"github.com/openziti/ziti/common/handler_common.SendOpResult","level":"error","msg":"agent error performing cluster.add-peer: (add peer failed: node is not the leader)","operation":"cluster.add-peer","time":"2026-11-22T19:33:06.328Z"}'
        - '{"_context":"ch{agent}-\u003eu{existing}-\u003ei{PKoP}","file":"github.com/openziti/ziti/v2/common/handler_common/common.go:35","func":"github.com/openziti/ziti/v2/common/handler_common.SendOpResult","level":"error","msg":"agent error performing cluster.remove-peer: (error removing existing node ctrl3: leadership lost while committing log)","operation":"cluster.remove-peer","time":"2026-11-22T19:33:06.328Z"}'
      other:
        - '{"_context":"ch{agent}-\u003eu{existing}-\u003ei{wRgZ}","file":"github.com/openziti/ziti/common/handler_common/common.go:34","func":"github.com/openziti/ziti/common/handler_common.SendOpResult","level":"error","msg":"agent error performing cluster.add-peer: (unable to dial tls:127.0.3.3:6262: dial tcp 127.0.3.3:6262: connect: connection refused)","operation":"cluster.add-peer","time":"2026-11-22T20:03:11.901Z"}'

  - id: unsupported-peer-address
    title: Address in the add command is not usable
    category: membership
    severity: error
    versions: ">=1.6.0"
    when:
      - {error: unsupported peer address format}
      - {msg: unsupported peer address format}
    meaning: >-
      The address given to `ziti agent cluster add` could not be read. It must have the form tls:host:port.
    causes:
      - "The `tls:` in front is missing, or an id or a URL was given."
    remedy: >-
      `ziti agent cluster add tls:<host>:<port>` with the advertise address of the new node.
    samples:
      match:
        - '{"error":"unsupported peer address format ''ctrl2:6262''","level":"error","msg":"failed to add member","time":"2026-11-22T19:33:06.328Z"}'
        - '{"_context":"ch{agent}-\u003eu{existing}-\u003ei{PKoP}","file":"github.com/openziti/ziti/common/handler_common/common.go:34","func":"github.com/openziti/ziti/common/handler_common.SendOpResult","level":"error","msg":"agent error performing cluster.add-peer: (unsupported peer address format ''ctrl2:6262'')","operation":"cluster.add-peer","time":"2026-11-22T19:33:06.328Z"}'
      other:
        - '{"_context":"ch{agent}-\u003eu{existing}-\u003ei{wRgZ}","file":"github.com/openziti/ziti/common/handler_common/common.go:34","func":"github.com/openziti/ziti/common/handler_common.SendOpResult","level":"error","msg":"agent error performing cluster.add-peer: (unable to dial tls:127.0.3.3:6262: dial tcp 127.0.3.3:6262: connect: connection refused)","operation":"cluster.add-peer","time":"2026-11-22T20:03:11.901Z"}'

  - id: no-advertise-address
    title: The dialled node did not tell its cluster address
    category: membership
    severity: error
    when:
      - {error: did not supply advertise address}
      - {msg: did not supply advertise address}
    capture:
      address: [{field: error, regex: 'peer at (\S+) did not supply'}, {field: msg, regex: 'peer at (\S+) did not supply'}]
    meaning: >-
      The connection worked and the certificate names a controller, but the other side runs without a cluster: it did not
      send the address at which the members can reach it.
    causes:
      - >-
        The port belongs to a controller without a `cluster` section (before 1.4 `raft`), or to one whose section is
        mistyped.
    remedy: >-
      Check the address. If the controller there should be a member, give it the `cluster` section (before 1.4 `raft`) and
      `ctrl.options.advertiseAddress`, start it, and add it with that address. The data of its own database is not copied.
    samples:
      match:
        - '{"_context":"ch{agent}-\u003eu{existing}-\u003ei{PKoP}","file":"github.com/openziti/ziti/common/handler_common/common.go:34","func":"github.com/openziti/ziti/common/handler_common.SendOpResult","level":"error","msg":"agent error performing cluster.add-peer: (peer at tls:127.0.3.3:6262 did not supply advertise address)","operation":"cluster.add-peer","time":"2026-11-22T19:33:06.328Z"}'
        - '{"error":"peer at tls:127.0.3.3:6262 did not supply advertise address","file":"github.com/openziti/ziti/controller/raft/raft.go:729","func":"github.com/openziti/ziti/controller/raft.(*Controller).addConfiguredBootstrapMembers","level":"error","msg":"unable to get id for bootstrap member [tls:127.0.3.3:6262]","time":"2026-11-22T19:33:06.328Z"}'
      other:
        - '{"file":"github.com/openziti/ziti/v2/controller/agent.go:210","func":"github.com/openziti/ziti/v2/controller.(*Controller).agentOpRaftJoinCluster","level":"info","msg":"using peer advertise address ''tls:ctrl1.example.com:6262'' instead of given address ''tls:127.0.2.1:6262''","time":"2026-11-22T19:33:06.328Z"}'

  - id: using-peer-advertise
    title: Join goes on with the peer's own address
    category: membership
    severity: info
    versions: ">=2.0.0"
    when:
      - {msg: using peer advertise address}
    meaning: >-
      The operator gave another name or address for the peer than the one that it advertises. The join uses the
      advertised one, so this node must be able to reach that.
    causes:
      - "An alias or an IP address was typed."
    references: ["https://github.com/openziti/fabric/issues/606"]
    samples:
      match:
        - '{"file":"github.com/openziti/ziti/v2/controller/agent.go:210","func":"github.com/openziti/ziti/v2/controller.(*Controller).agentOpRaftJoinCluster","level":"info","msg":"using peer advertise address ''tls:ctrl1.example.com:6262'' instead of given address ''tls:127.0.2.1:6262''","time":"2026-11-22T19:33:06.328Z"}'
      other:
        - '{"_context":"ch{agent}-\u003eu{existing}-\u003ei{wRgZ}","file":"github.com/openziti/ziti/v2/common/handler_common/common.go:35","func":"github.com/openziti/ziti/v2/common/handler_common.SendOpResult","level":"error","msg":"agent error performing cluster.join: (unable to retrieve peer advertise address)","operation":"cluster.join","time":"2026-11-22T20:03:11.901Z"}'

diagnoses:
  - id: duplicate-controller-id
    title: Two controllers have the same id
    kind: fault
    severity: critical
    summary: "Two controllers say that they are {id}; one replaces the other in the cluster."
    cause: >-
      A controller's id is the last part of the SPIFFE id in its certificate, not a setting. A second controller with a copy of
      the certificate (or one made with the same id) replaces the first in the member list without a warning.
    remedy:
      - do: >-
          Find out which of the two processes the cluster needs: usually the older one, at {swap.old|its old address}, not
          the one at {swap.new|the new address}.
        command: 'sudo ls -lR "${DATADIR:?the directory of cluster.dataDir}"'
        machine: "both hosts"
      - do: "Stop the other one, and keep it from starting again."
        command: "sudo systemctl disable --now ziti-controller"
        machine: "the host of the one that should not be"
        danger: "Stopping the right one can cost the cluster its majority. If the cluster has only two members, do the next step first: without a leader nobody can be added"
        takes: stop
        member: "{.another}"
      - {recipe: recipe-add-member, with: {do: "See whether the list has the id with the right one's address. If not, add that one: it comes back with its data.", address: "{swap.old}"}}
      - {recipe: recipe-agent}
      - {do: "Only if you need the second controller too: issue its certificates again with an id of its own, and add it with fresh data. These tell the steps.", command: "zlog rules show recipe-controller-certificate; zlog rules show recipe-fresh-data", danger: "With its old certificate it pushes the first one out again"}
    confirm:
      - {command: "ziti agent cluster list", expect: "the id is listed once, with the address of one of the two"}
    rivals:
      - {cause: "A member that moved to another address", tell: "the old process would have stopped before the new one joined"}
    references: ["https://netfoundry.io/docs/openziti/reference/ha/bootstrapping/certificates"]
    explains: [duplicate-controller-name, not-initialized, advertise-address-changed, quorum-loss, raft-log-lost, removed-member-still-running]
    hides: [database-locked]
    shows: [raft-updating-config, raft-peer-removed]
    when:
      - confidence: certain
        blame: [leader]
        steps:
          - {see: fact:member-replaced, at: leader, as: swap, bind: {member: id}}
      - confidence: likely
        steps:
          - {see: fact:same-id, at: node, as: swap, bind: {id: id}}
          - {see: storage-opened, at: node}
          - {absent: fact:start-stuck, where: {id: $id}}

  - id: duplicate-controller-name
    title: Two controllers have the same name
    kind: fault
    severity: error
    summary: "The record of a controller could not be saved: {failure.error}"
    cause: >-
      Controllers are stored with the name from their certificate, and names are unique. Every update of the second one's
      record is refused.
    remedy:
      - {do: "Issue the server certificate of one of the two again, as follows: it gets a common name of its own, and keeps its id."}
      - {recipe: recipe-controller-certificate, with: {node: "one of the two controllers"}}
    confirm:
      - {command: "ziti agent cluster list", expect: "two members, or one member with the id of the other"}
    rivals:
      - {cause: "API clients that create entities of one name", tell: "the failed command would be about an identity or a service, not about a controller"}
    references: ["https://netfoundry.io/docs/openziti/reference/ha/bootstrapping/certificates"]
    shows: [controller-record-not-updated, cluster-change-failed-here]
    when:
      - confidence: likely
        steps:
          # a record that is stored twice while the leadership moves fails once, too, and bears the member's own id as name
          - {see: controller-record-not-updated, at: leader, as: failure, where: {error: "~must be unique", id: "!$self.name"}}
          - {absent: raft-entering-leader, at: leader, within: {of: failure, from: -5s, to: 1s}}

  - id: join-unreachable
    title: A member was added at an address that cannot be reached
    kind: fault
    severity: error
    summary: "{leader} added {member} at {added.address}, but nothing answers there."
    cause: >-
      Every other member dials the address that a member advertises. Older releases store it without a check, so a wrong
      host or port shows only afterwards, and the new voter counts for the quorum at once.
    remedy:
      - do: "Try the port of the new controller."
        command: "nc -vz -w 5 {added.address.host,member.host|its host} {added.address.port,member.port|its port}"
        machine: "{leader}"
      - {do: "If nothing answers, see whether it runs, and where it listens. Its own log says why not.", command: "systemctl status ziti-controller; sudo ss -ltnp", machine: "the new controller's host"}
      - {do: "Open the port, or correct ctrl.options.advertiseAddress there and restart it.", machine: "the new controller's host"}
      - {do: "If a controller answers that stands alone: give it the section cluster (raft before 1.4) with an empty dataDir, and start it.", machine: "the new controller's host", danger: "The database that it has is not copied into the cluster: back it up first, and remove the line db:"}
      - do: "Only if the list has it with a wrong address: remove it, by its id."
        command: "ziti agent cluster remove {member.id|its id in the list}"
        machine: "{leader}, as root"
        danger: >-
          A wrong id removes a healthy member. Without a leader nobody can be removed: then let that address lead to the
          new controller
        takes: remove
        member: "{member}"
      - {recipe: recipe-agent}
      - {recipe: recipe-add-member, with: {do: "Add it again, with its right address.", address: "{right-address|its address, such as tls:host:6262}"}}
    confirm:
      - {command: "ziti agent cluster list", expect: "the member is listed with CONNECTED false"}
    rivals:
      - {cause: "A member that is only down for a while", tell: "it would have been connected before, and its own log would show the stop"}
      - {cause: "The controller there did not start, or does not listen yet", tell: "its own log says why, or that it started in those seconds; then add it again"}
    references: ["https://github.com/openziti/ziti/issues/3841"]
    explains: [quorum-loss]
    hides: [not-initialized]
    shows: [peer-conn-refused, peer-timeout, peer-dns, join-peer-unreachable, agent-op-failed, no-type-header]
    when:
      - confidence: certain
        blame: [leader]
        steps:
          - {see: raft-updating-config, at: leader, as: added, where: {command: "0|AddVoter"}, bind: {member: member}}
          - {see: [peer-conn-refused, peer-timeout, peer-dns, peer-no-route], at: leader, where: {address: $added.address}, within: {of: added, from: -1s, to: 15s}, as: failed}
          - {absent: [raft-pipelining, peer-connected], at: leader, where: {peer: $member}, after: added}
      - name: what answers there is no member of a cluster
        confidence: certain
        blame: [leader]
        summary: "{leader} could not add the controller at {added.address}: it answers there, but runs without a cluster section."
        steps:
          - {see: no-advertise-address, at: leader, as: added}
          - {absent: peer-connected, at: leader, where: {address: $added.address}, after: added}
      - name: the join itself failed
        confidence: likely
        blame: [leader]
        steps:
          - {see: agent-op-failed, at: leader, as: added, where: {operation: "~add-peer"}, bind: {address: member}}
          - {absent: peer-connected, at: leader, where: {address: $member}}
          - {see: [peer-conn-refused, peer-timeout, peer-dns, peer-no-route], at: leader, where: {address: $member}}
