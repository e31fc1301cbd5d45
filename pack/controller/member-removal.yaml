version: 1

signatures:
  - id: raft-peer-removed
    title: Leader stopped serving a removed member
    category: membership
    severity: info
    when:
      - {msg: "removed peer, stopping replication"}
    effect: member-removed
    capture:
      peer: {shared: peer}
      address: {shared: address}
    meaning: >-
      The removal of the member `peer` succeeded. Only the leader prints it, and it is the proof: the removal command
      itself reports success even for an id that does not exist. The removed process is not stopped by it.
    causes:
      - "`ziti agent cluster remove <id>`."
      - "The member is added again with another address or vote, which first removes it."
    remedy: >-
      Stop the removed controller: left running, it keeps asking for votes. To use it again give it fresh data; `zlog
      rules show recipe-fresh-data` tells the steps.
    samples:
      match:
        - '{"file":"github.com/hashicorp/raft@v1.7.1/raft.go","func":"github.com/hashicorp/raft.(*Raft).startStopReplication","last-index":40,"level":"info","msg":"removed peer, stopping replication","peer":"ctrl3","time":"2026-11-22T20:12:02.860Z"}'
      other:
        - '{"file":"github.com/hashicorp/raft@v1.7.1/replication.go","func":"github.com/hashicorp/raft.(*Raft).handleStaleTerm","level":"error","msg":"peer has newer term, stopping replication","peer":{"Suffrage":0,"ID":"ctrl3","Address":"tls:127.0.3.3:6262"},"time":"2026-11-22T20:11:46.179Z"}'
        - '{"file":"github.com/hashicorp/raft@v1.7.1/raft.go","func":"github.com/hashicorp/raft.(*Raft).startStopReplication","level":"info","msg":"added peer, starting replication","peer":"ctrl2","time":"2026-11-22T19:45:00.378Z"}'

  - id: raft-removed-self
    title: Leader removed itself
    category: membership
    severity: warning
    when:
      - {msg: "removed ourself, transitioning to follower"}
      - {msg: "removed ourself, shutting down"}
    meaning: >-
      A removal named the current leader. Its raft stops; the others elect a new leader. The process keeps running without
      a cluster, and after a restart it would start with the old member list.
    causes:
      - "An operator removed the leader, on purpose or by the wrong id: `updating configuration` with command 3 and the leader's own id just before."
    remedy: >-
      On purpose: stop the process. By mistake: add it again with fresh data; `zlog rules show recipe-fresh-data` tells
      the steps.
    samples:
      match:
        - '{"file":"github.com/hashicorp/raft@v1.7.3/raft.go","func":"github.com/hashicorp/raft.(*Raft).leaderLoop","level":"info","msg":"removed ourself, transitioning to follower","time":"2026-11-22T20:12:02.860Z"}'
        - '{"file":"github.com/hashicorp/raft@v1.7.1/raft.go","func":"github.com/hashicorp/raft.(*Raft).leaderLoop","level":"info","msg":"removed ourself, shutting down","time":"2026-11-22T20:12:02.860Z"}'
      other:
        - '{"file":"github.com/hashicorp/raft@v1.7.1/raft.go","func":"github.com/hashicorp/raft.(*Raft).startStopReplication","last-index":40,"level":"info","msg":"removed peer, stopping replication","peer":"ctrl3","time":"2026-11-22T20:12:02.860Z"}'

  - id: remove-request
    title: Leader got a request to remove a member
    category: membership
    severity: info
    when:
      - {msg: "received remove request id:"}
    meaning: >-
      Another controller asked the leader to remove the member with this id. The text is used as it was typed; an address
      or an unknown id is accepted, reported as success, and removes nothing.
    causes:
      - "`ziti agent cluster remove` was run on a follower."
    remedy: >-
      Check that `removed peer, stopping replication` follows on the leader. If not, run
      `ziti agent cluster list` and remove again by the id shown there.
    samples:
      match:
        - '{"_context":"ch{ctrl.mesh}-\u003eu{classic}-\u003ei{6Obr}","file":"github.com/openziti/ziti/controller/handler_peer_ctrl/remove_peer.go:58","func":"github.com/openziti/ziti/controller/handler_peer_ctrl.(*removePeerHandler).handleRemovePeer","level":"info","msg":"received remove request id: ctrl3","time":"2026-11-22T20:12:02.858Z"}'
      other:
        - '{"_context":"ch{ctrl.mesh}-\u003eu{classic}-\u003ei{ctrl1/zpLz}","file":"github.com/openziti/ziti/controller/handler_peer_ctrl/add_peer.go:59","func":"github.com/openziti/ziti/controller/handler_peer_ctrl.(*addPeerHandler).handleAddPeer","level":"info","msg":"received join request id: ctrl1, addr: tls:127.0.2.1:6262, voter: false","time":"2026-11-22T19:33:06.328Z"}'

  - id: non-member-disconnect
    title: A new controller was not taken into the cluster
    category: membership
    severity: warning
    program: controller
    attempt: connect to another controller
    versions: ">=1.4.0"
    when:
      - {msg: disconnecting non-member peer after}
    capture: [peer, grace]
    finding: true
    normal: While a new controller is being set up, until it is added.
    harmless:
      - {then: [raft-peer-added], same: [peer]}
    meaning: >-
      Another controller connected to the leader and had not become a member of the cluster a minute later, so the leader
      closed the connection. It gets no data.
    causes:
      - cause: nobody has added it yet (`ziti agent cluster add`), or it was removed and still runs
        check: no `received join request` before
      - cause: >-
          the leader cannot reach the address that the new one advertises: a firewall, a port or a name; up to 2.0 it must
          dial that address before it adds anybody
        check: '`received join request` just before; nc -vz HOST PORT on the leader''s host'
    steps:
      - do: See whether the leader reaches the address of the new controller, and open the port if not.
        command: nc -vz {.host|the host in the line received join request or in peerAddr} {.port|the port of the new controller}
        machine: on the leader's host
      - do: Add it again.
        command: ziti agent cluster add tls:{.host}:{.port}
        machine: on a member of the cluster, as root
        danger: If it was removed on purpose, stop it instead of adding it.
    beside: >-
      A failed dial of the leader leaves no line there; `ziti agent cluster add` prints it. Known defect: openziti/ziti#3841:
      from 2.1.0 on the leader uses the connection that the new controller opened
    references: ["https://github.com/openziti/ziti/issues/3841"]
    samples:
      match:
        - '{"file":"github.com/openziti/ziti/controller/raft/mesh/mesh.go:833","func":"github.com/openziti/ziti/controller/raft/mesh.(*impl).AcceptUnderlay.func1.1","level":"info","msg":"disconnecting non-member peer after 1 minute","peer":"ctrl3","time":"2026-11-22T19:33:52.516Z"}'
        - '{"file":"github.com/openziti/ziti/v2/controller/raft/mesh/mesh.go:1143","func":"github.com/openziti/ziti/v2/controller/raft/mesh.(*impl).AcceptUnderlay.func1.1","grace":60000000000,"level":"info","msg":"disconnecting non-member peer after grace period","peer":"ctrl3","time":"2026-11-22T19:33:52.516Z"}'
      other:
        - '{"error":"closed","file":"github.com/openziti/ziti/controller/raft/mesh/mesh.go:835","func":"github.com/openziti/ziti/controller/raft/mesh.(*impl).AcceptUnderlay.func1.1","level":"error","msg":"error closing channel to non-member peer","time":"2026-11-22T19:33:52.516Z"}'

diagnoses:
  - id: member-removal-without-effect
    title: A removal was answered with success but removed nobody
    kind: fault
    severity: error
    summary: "{leader} committed the removal of {removal.member}, but no member with that id was removed."
    cause: >-
      The command removes a member by its id. It also accepts any other text, such as an address or a wrong id, and
      reports success, but changes nothing.
    remedy:
      - {do: "Look up the member's id. Only the id works. With an address or a wrong id the command also reports success, but removes nobody.", command: "ziti agent cluster list", machine: "{leader}, as root"}
      - {recipe: recipe-agent}
      - do: "Remove it by that id, and make sure that the list no longer has it as a voter."
        command: 'ziti agent cluster remove "${NODE_ID:?its id in that list}"; ziti agent cluster list'
        machine: "{leader}, as root"
        danger: >-
          A wrong id removes a healthy member; if there are only two members, the one that you remove must run until it is
          removed
    confirm:
      - {command: "ziti agent cluster list", expect: "the member is still listed as a voter"}
    rivals:
      - {cause: "The member was removed and is only still connected", tell: "then it is listed with VOTER false; stop its process"}
    references: ["https://github.com/openziti/ziti/issues/2221"]
    shows: [remove-request]
    when:
      - confidence: certain
        blame: [leader]
        steps:
          - {see: raft-updating-config, at: leader, as: removal, where: {command: "3|RemoveServer"}}
          - {absent: raft-peer-removed, at: leader, where: {peer: $removal.member}, within: {of: removal, from: -1s, to: 3s}}
          - {absent: [raft-removed-self, shutdown-begin], at: leader, within: {of: removal, from: -1s, to: 3s}}

  - id: removed-member-still-running
    title: A removed controller goes on running
    kind: fault
    severity: warning
    summary: "A controller that is no longer a member still asks for votes; {voter} refuses them."
    cause: >-
      Removing a member changes the cluster's configuration, not the process. A node that was down (or cut off) when it
      was removed does not know it, and asks for votes with its old configuration when it comes back.
    remedy:
      - do: "Make sure that the list has no voter at {refusal.address,removed.address|its address}."
        command: "ziti agent cluster list"
        machine: "{voter|a member of the cluster}, as root"
        danger: "If it has one, that controller is a member: do not touch it"
      - {recipe: recipe-agent}
      - do: "Stop the removed controller, and keep it from starting again."
        command: "sudo systemctl disable --now ziti-controller"
        machine: "{removed,refusal.address.name,refusal.address|the removed controller}"
        danger: "Routers and clients that know only this controller cannot log in any more"
        takes: stop
        member: "{removed,refusal.address.name,refusal.address}"
      - {do: "Only if it should come back: give it fresh data and add it, as follows.", danger: "It must never start again with its old data"}
      - {recipe: recipe-start-fresh, with: {node: "{removed,refusal.address.name,refusal.address|the removed controller}", address: "{refusal.address,removed.address}"}}
    confirm:
      - {command: "ziti agent cluster list", expect: "on a member, the removed one is absent or has VOTER false; on the removed node, the old list"}
    rivals:
      - {cause: "A controller of another cluster that dials by mistake", tell: "it would be refused for its cluster id or its certificate, not for its vote"}
    references: ["https://netfoundry.io/docs/openziti/reference/ha/operations"]
    shows: [raft-reject-vote-not-in-config, raft-not-in-stable-config, non-member-disconnect]
    over:
      - {see: shutdown-begin, at: removed}
      - {see: raft-peer-added, at: voter, where: {address: $refusal.address}}
    when:
      - confidence: certain
        steps:
          - {see: raft-reject-vote-not-in-config, at: voter, as: refusal, times: 3}
      - name: it connects again after its removal # who never was a member is turned away with the same line
        confidence: likely
        steps:
          - {see: raft-peer-removed, as: removal, bind: {peer: member}}
          - {see: non-member-disconnect, at: voter, as: refusal, after: removal, where: {peer: $member}}
      - name: its own log goes on
        confidence: likely
        blame: [removed]
        summary: "{removed} was removed from the cluster and still runs, {refusal.for} so far."
        steps:
          - {see: fact:removed-running, at: removed, as: refusal}
          - {maybe: raft-peer-removed, where: {peer: $removed.id}}
