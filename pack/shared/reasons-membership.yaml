# Reasons: why a controller rejects a cluster command. Their steps only remove the cause, because the rules in
# pack/controller/failed-*.yaml repeat the command. There, {subject} and {leader} are those of the attempt.
version: 1

reasons:
  - id: peer-address-unsupported
    summary: the controller's address is not in the format tls:host:port
    owner: operator
    texts:
      - unsupported peer address format # controller/raft/member.go
    meaning: '`ziti agent cluster add` needs the `tls:` prefix, and accepts neither an ID nor a URL.'
    steps:
      - repair: Put `tls:` before the host and port in the command.

  - id: peer-standalone
    summary: it is standalone, not in clustered mode
    owner: operator
    texts:
      - did not supply advertise address # controller/raft/mesh/mesh.go
    meaning: >-
      That controller responded without an advertise address, so its configuration has no `cluster` section (`raft`
      before 1.4).
    steps:
      - repair: >-
          Restart {subject|the new controller} empty, with a `cluster` section and its `dataDir` in place of `db:`.
          Its address must be in its SANs.
        command: zlog rules show recipe-leave-standalone
        with: {node: '{subject}'}
        warning: >-
          back up its database, which the cluster does not get. If it has the network's data, migrate it instead, and add
          the others to it.

  - id: member-not-bootstrapped
    summary: the other controller is not initialized either
    owner: operator
    texts:
      - node not member of bootstrapped cluster # controller/handler_peer_ctrl/add_peer.go
    meaning: >-
      An uninitialized controller cannot add peers. Either the initialization of the first controller was skipped or
      failed unnoticed, or the address is not that of a member.
    steps:
      - recipe: recipe-initialize-first
        with: {node: '{waiting}'}
        if: {unknown: live-cluster}

  - id: peer-address-not-retrieved
    summary: cannot connect to the cluster member in the command
    owner: network
    passing: true
    texts:
      - unable to retrieve peer advertise address # controller/agent.go, from 2.0.0
    meaning: >-
      An uninitialized controller could not connect to the member that it was to join. The underlying error is not
      logged, and the cluster is unchanged.
    steps:
      - investigate: Run `ziti agent cluster add` on a member instead, with the new controller's address. It prints the reason.

  - id: only-voter
    summary: it is the cluster's only voter
    owner: operator
    texts:
      - need at least one voter in configuration # hashicorp/raft configuration.go
    meaning: >-
      Raft never removes the last voter. Adding it again with another address or voter status would remove it first, and
      fails too.
    steps:
      - repair: Make another controller a voter, by adding it without `--voter=false`. Wait until it is connected.
        command: '@cluster add "${NEW_VOTER:?the advertised address of that controller, such as tls:host:6262}"'
        run-on: '{subject|the leader}'
        warning: if that makes two voters, writes fail whenever either is down.
      - repair: Transfer leadership to the new voter, and run the remaining steps there.
        command: '@cluster transfer-leadership'
        run-on: '{subject|the leader}'
        warning: writes pause for a few seconds during the election.

  - id: not-a-voter
    summary: that controller is a non-voter
    owner: operator
    texts:
      - is not a voting member # controller/raft/member.go
    meaning: Only a voter can become the leader.
    steps:
      - case: another voter may lead instead
        check: Choose one whose VOTER and CONNECTED columns are true.
        command: '@cluster list'
        run-on: '{leader|the leader}'
      - case: '{subject|that member} must lead'
        repair: Promote the non-voter by adding it again. Before OpenZiti 1.2.1, remove it from the cluster first.
        command: '@cluster add {address|its advertised address, such as tls:host:6262}'
        run-on: '{leader|the leader}'
        warning: one more voter can raise the number that quorum requires.

  - id: member-id-unknown
    summary: no cluster member has that ID
    owner: operator
    texts:
      - no cluster node found with id # controller/raft/member.go
    meaning: The command needs the value in the ID column of the member list, not a hostname or an address.
    steps:
      - check: Look up the member's ID.
        command: '@cluster list'
        run-on: '{leader|any member}'
        expect: the member, with true in its VOTER and CONNECTED columns.

  - id: transfer-timed-out
    summary: the next leader did not take over in time
    owner: target
    passing: true
    texts:
      - leadership transfer timeout # hashicorp/raft raft.go
    meaning: The next leader must be connected and have all Raft entries within the election timeout.
    steps:
      - check: Check that the intended leader is connected.
        command: '@cluster list'
        run-on: '{leader|the leader}'
        expect: true in its CONNECTED column. Otherwise, start it or choose another voter.

  - id: transfer-to-leader
    summary: that controller is already the leader
    owner: operator
    texts:
      - cannot transfer leadership to itself # hashicorp/raft raft.go
    meaning: The command takes the ID of the next leader, not of the current one.
    steps:
      - check: Choose the next leader. If the current one is meant to lead, you are done.
        command: '@cluster list'
        run-on: '{leader|the leader}'
        expect: another member with true in its VOTER and CONNECTED columns.

  - id: transfer-without-voter
    summary: the cluster has no other voter
    owner: operator
    texts:
      - 'error transferring leadership: cannot find peer' # hashicorp/raft raft.go
    meaning: Only a voter can become the leader.
    steps:
      - repair: Make another controller a voter, by adding it without `--voter=false`. Wait until it is connected.
        command: '@cluster add "${NEW_VOTER:?the advertised address of that controller, such as tls:host:6262}"'
        run-on: '{leader|the leader}'
        warning: if that makes two voters, writes fail whenever either is down.

  - id: raft-shut-down
    summary: Raft has shut down on this controller
    owner: self
    texts:
      - raft is already shutdown # hashicorp/raft api.go
    meaning: The controller is stopping, or has removed itself from the cluster. It accepts no cluster commands.
    steps:
      - check: Find the current leader, and repeat the command there.
        command: '@cluster list'
        run-on: another member
