version: 1

signatures:
  - id: critical-command-failed
    title: Basic data of the cluster could not be written
    category: process
    severity: critical
    program: controller
    attempt: apply a change to the model
    versions: ">=2.0"
    when:
      - {msg: failed to apply critical base-state command; halting rather than advancing over incomplete state}
    capture: [index, cmdType, error]
    meaning: >-
      The controller could not write basic data (a restored copy, or the id of the cluster). It ends on purpose instead of
      working with half of it, and tries the same again at each start.
    causes:
      - cause: no space, or no right to write, in the data directory
        check: df -h DATADIR; ls -l DATADIR
      - cause: the restored copy cannot be used
        check: '`error`'
    steps:
      - do: See whether the disk has space, and who owns the files.
        command: df -h {.datadir|the directory of cluster.dataDir}; sudo ls -l {.datadir|the directory of cluster.dataDir}
        machine: on this controller's host
      - do: Fix what `error` names, and start the controller. It goes on where it stopped.
        command: sudo systemctl restart ziti-controller
        machine: on this controller's host
        danger: Do not touch the files in the data directory.
        takes: stop
    references: ["https://github.com/openziti/ziti/issues/4104"]
    samples:
      match:
        - '{"cmdType":"*model.SyncSnapshotCommand","error":"no space left on device","file":"github.com/openziti/ziti/v2/controller/raft/fsm.go:326","func":"github.com/openziti/ziti/v2/controller/raft.(*BoltDbFsm).Apply","index":37,"level":"fatal","msg":"failed to apply critical base-state command; halting rather than advancing over incomplete state","time":"2026-11-22T19:34:21.834Z"}'
      other:
        - '{"error":"controller with id ctrl1 not found","file":"github.com/openziti/ziti/controller/raft/fsm.go:160","func":"github.com/openziti/ziti/controller/raft.(*BoltDbFsm).Apply","index":66,"level":"error","msg":"applying log resulted in error","time":"2026-11-22T19:34:21.834Z"}'

  - id: snapshot-restart-required
    title: The controller ends itself to load a snapshot
    category: process
    severity: info
    when:
      - {msg: 'restored snapshot to initialized system, restart required'}
    effect: restart-due
    meaning: >-
      This member was away for longer than the leader keeps log entries, got a whole snapshot instead, and must restart to
      use it. It ends by itself after 5 seconds, with exit status 0; 'database not open' errors until then belong to it.
      Release 1.1 does the same without any line.
    causes:
      - "the member was down or cut off for a long time: ordinary"
      - "it comes back again and again: the member loses its data at every start, or never catches up"
    remedy: >-
      Make sure that it is started again: `systemctl restart ziti-controller`. The unit needs `Restart=always`, because
      status 0 does not count as a failure. In 2.x `cluster.restartSelfOnSnapshot: true` does it.
    samples:
      match:
        - '{"currentIndex":41,"file":"github.com/openziti/ziti/controller/raft/fsm.go:352","func":"github.com/openziti/ziti/controller/raft.(*BoltDbFsm).Restore","level":"info","msg":"restored snapshot to initialized system, restart required. exiting in 5s","newIndex":141,"time":"2026-11-22T19:48:55.814Z"}'
        - '{"currentIndex":41,"level":"info","msg":"restored snapshot to initialized system, restart required, exiting in 5s","newIndex":141,"time":"2026-11-22T19:48:55.814Z"}'
        - '{"currentIndex":41,"level":"info","msg":"restored snapshot to initialized system, restart required, restarting now","newIndex":141,"time":"2026-11-22T19:48:55.814Z"}'
      other:
        - '{"level":"info","msg":"restored snapshot to uninitialized system, ok to continue","time":"2026-11-22T19:48:55.814Z"}'

  - id: snapshot-self-restart-failed
    title: The controller took over new data and stayed down
    category: process
    severity: error
    program: controller
    attempt: start a controller
    versions: ">=2.0"
    when:
      - {msg: 'failed to restart controller, exiting now'}
    capture: [error]
    meaning: >-
      After it got a copy of the data the controller wanted to restart itself and could not. It has ended, with status 0,
      so a service manager that restarts only after failures does not start it again.
    causes:
      - cause: the program file was replaced or moved meanwhile
        check: '`error`'
    steps:
      - do: 'Start the controller. Nothing is lost: the old database is next to the new one as `ctrl-ha.db.backup`.'
        command: sudo systemctl start ziti-controller
        machine: on this controller's host
      - do: 'Let systemd start it each time: set `Restart=always`, as the package does.'
        command: sudo systemctl edit ziti-controller
        machine: on this controller's host
    samples:
      match:
        - '{"error":"fork/exec /usr/bin/ziti: no such file or directory","level":"error","msg":"failed to restart controller, exiting now","time":"2026-11-22T19:48:55.814Z"}'
      other:
        - '{"level":"info","msg":"new controller process started, exiting current process","time":"2026-11-22T19:48:55.814Z"}'

  - id: db-restore-restart
    title: The controller ends itself to load a restored database
    category: process
    severity: info
    when:
      - {msg: database restore requires controller restart}
    effect: restart-due
    meaning: >-
      An operator restored a database. Every member loads it and ends after 5 seconds, with exit status 0, to start with
      it.
    causes:
      - "`ziti agent cluster restore-from-db` (1.1: `ziti agent controller init-from-db`) or a restore through the API"
    remedy: Make sure that every member is started again; the units need `Restart=always`.
    samples:
      match:
        - '{"file":"github.com/openziti/ziti/controller/network/network.go:1364","func":"github.com/openziti/ziti/controller/network.(*Network).RestoreSnapshot.func2","level":"info","msg":"database restore requires controller restart. exiting...","time":"2026-11-22T19:48:55.814Z"}'
      other:
        - '{"level":"info","msg":"restored snapshot to uninitialized system, ok to continue","time":"2026-11-22T19:48:55.814Z"}'

diagnoses:
  - id: snapshot-install-restart
    title: A follower took a snapshot and restarted
    kind: transient
    severity: info
    summary: "{node} was far behind, got the leader's snapshot and restarts once."
    cause: "This is by design: the model database was replaced, and the process ends so that it starts with the new one."
    remedy:
      - {do: "Make sure that the service manager starts it again after exit status 0, too: this must say always.", command: "systemctl show -p Restart ziti-controller", machine: "{node}"}
    confirm: [{command: "ziti agent cluster list", expect: "on the leader: the member is connected"}]
    rivals:
      - {cause: "A crash", tell: "it would not have got a snapshot just before"}
    references: ["https://github.com/openziti/ziti/issues/3501"]
    shows: [raft-snapshot-received, raft-snapshot-installed, db-not-open]
    when:
      - {confidence: certain, steps: [{see: snapshot-restart-required, at: node}]}
      - {confidence: likely, steps: [{see: raft-snapshot-received, at: node, as: got}, {see: start-controller, at: node, within: {of: got, from: 0s, to: 5m}}]}

  - id: snapshot-install-loop
    title: A follower receives a snapshot again and again
    kind: fault
    severity: error
    summary: "{node} got a snapshot {count} times and never finishes with it."
    cause: >-
      The follower ends after each snapshot (with exit status 0 and without a message in 1.1) and has not moved on when it
      starts again, so the leader sends the snapshot once more. It may end up running with its database closed while it is
      listed as connected.
    remedy:
      - {do: "Upgrade: from 1.2 on a controller passes over a snapshot that its database already holds.", versions: "<1.2", danger: "One controller after the other; while their releases differ nothing can be changed"}
      - {do: "If it goes on, give the member fresh data, as follows."}
      - {recipe: recipe-rejoin-node, with: {node: "{node}", id: "{node.id}", address: "{node.address}"}}
    confirm: [{command: "ziti agent cluster list", expect: "the member's raft index does not move"}]
    rivals:
      - {cause: "A network fault", tell: "the leader's 'EOF' comes right after the whole snapshot was sent"}
      - {cause: "One restart after a snapshot", tell: "it happens once, by design"}
    references: ["https://github.com/openziti/ziti/issues/3501"]
    explains: [restart-loop, snapshot-install-restart, killed-without-trace]
    shows: [raft-install-snapshot-failed, raft-restore-snapshot-failed, snapshot-restoring, db-not-open]
    when:
      - confidence: certain
        steps:
          - {see: raft-snapshot-received, at: node, as: got, times: 3, in: 30m}
      - confidence: certain
        steps:
          - {see: raft-snapshot-received, at: node, as: got}
          - {see: raft-restore-snapshot-failed, at: node, after: got}
      - name: seen from the leader
        confidence: possible
        blame: [leader]
        steps:
          - {see: raft-install-snapshot-failed, at: leader, as: got, times: 6, in: 10m, where: {error: "!~dialing peer"}} # who cannot be dialed gets none
          - {absent: [disk-full, raft-snapshot-received], within: {of: got, from: -10m, to: 10m}}

  - id: operator-snapshot-restore
    title: A database snapshot was restored through the cluster
    kind: transient
    severity: info
    summary: "An operator restored a snapshot; {nodes} replaced the model database and restart."
    cause: "By design every controller takes the restored database and ends, to start on it."
    remedy:
      - {do: "Make sure that the service manager starts the controllers again after exit status 0, too: this must say always.", command: "systemctl show -p Restart ziti-controller", machine: "each controller's host"}
      - {recipe: recipe-test-changes}
    confirm: [{command: "ziti agent cluster list", expect: "on the leader: every member is connected"}]
    rivals:
      - {cause: "A crash of all controllers", tell: "each says that it restarts on a restored database"}
    references: ["https://netfoundry.io/docs/openziti/reference/ha/upgrading"]
    explains: [snapshot-install-restart]
    hides: [killed-without-trace, failover, restart-loop]
    shows: [restoring-from-bolt-db, db-restore-restart, db-not-open]
    when:
      - {confidence: certain, steps: [{see: db-restore-restart, at: node, as: due}, {absent: bootstrap-start, at: node, within: {of: due, from: -1m, to: 0s}}]}
      # from 2.0.3 on the move to a cluster says this, too, just before it founds one
      - {confidence: certain, steps: [{see: restoring-from-bolt-db, at: node, as: restored}, {absent: bootstrap-start, at: node, within: {of: restored, from: -2s, to: 5s}}]}
