# Steps that the planner adds to the plan of a rule.
version: 1

recipes:
  # These end the plan of an ongoing incident whose rule has no confirmation. plan/confirm.go chooses one.
  - id: recipe-confirm-fix
    title: Confirm a fix
    steps:
      - confirm: Export fresh logs into new-logs/, and confirm the fix by comparing them with the logs just analyzed.
        command: zlog new-logs/ --after "${LOGS:?the path of these logs}"
        expect: this problem listed as resolved.

  - id: recipe-confirm-files
    title: Confirm a fix in the changed files
    steps:
      - confirm: Confirm the fix by running zlog on the changed files. The finding then disappears.

  - id: recipe-confirm-command
    title: Confirm that a command succeeds
    steps:
      - confirm: Confirm that the command now succeeds.

  - id: recipe-confirm-cluster
    title: Confirm that a cluster has recovered
    steps:
      - confirm: Confirm that the cluster has recovered.
        command: '@cluster list'
        run-on: the leader
        expect: one leader, and every member connected.

  - id: recipe-confirm-status
    title: Confirm that a controller or router stays up
    steps:
      - repair: If the process is still down, start it.
        command: '@start {unit}'
        run-on: the affected host
        if: {known: left-down}
      - confirm: Confirm after a few minutes that the process has stayed up.
        command: '@status {unit}'
        run-on: the affected host
        expect: it is running, and has not restarted in those minutes.

  - id: recipe-confirm-control-channel
    title: Confirm that a router reaches its controller
    steps:
      - confirm: Confirm that {all-from} can connect to {to}.
        command: ziti fabric list routers 'limit none'
        expect: ONLINE is true. In a cluster, log in to that controller first.

  - id: recipe-confirm-link
    title: Confirm that two routers have a link
    steps:
      - confirm: Confirm that {from} has a link to {to}.
        command: ziti fabric list links 'limit none'
        expect: a link between the two routers, with the status "up".

  - id: recipe-confirm-dial-arrives
    title: Confirm that a dial reaches its host
    steps:
      - confirm: Confirm the fix by connecting to {services} from {client|an affected client}.
        expect: a response, and a new incoming connection in the log on {hosts}.

  - id: recipe-confirm-any-dial
    title: Confirm that a dial succeeds
    steps:
      - confirm: Confirm the fix by connecting to {services} from {client|an affected client}.

  # The two steps of each of the next three recipes are printed as one. The call of --after is dropped after a pipe.
  - id: recipe-confirm-startup
    title: Confirm from new logs that a process stays up
    steps:
      - confirm: Confirm that {nodes} can start and stay up for a few minutes.
      - recipe: recipe-compare-new-logs

  - id: recipe-confirm-connection
    title: Confirm from new logs that a node connects
    steps:
      - confirm: Confirm that {from} connects to {to}.
      - recipe: recipe-compare-new-logs

  - id: recipe-confirm-logged-attempt
    title: Confirm from new logs that an operation succeeds
    steps:
      - confirm: Confirm that the next attempt to {operation} succeeds.
      - recipe: recipe-compare-new-logs

  - id: recipe-compare-new-logs
    title: Compare new logs with the old ones
    steps:
      - confirm: Export fresh logs into new-logs/, and compare them with the logs just analyzed.
        command: zlog new-logs/ --after "${LOGS:?the path of these logs}"
        expect: this problem listed as resolved.

  - id: recipe-confirm-zrok-retry
    title: Confirm that a zrok command succeeds
    steps:
      - confirm: Confirm the fix by repeating the zrok command or request that failed.

  - id: recipe-confirm-attempt
    title: Confirm that an operation succeeds
    steps:
      - confirm: Confirm that the next attempt to {operation} succeeds, with no new error on {named-hosts}.
        if: {known: named-hosts}
      - confirm: Confirm that the next attempt to {operation} succeeds.
        if: {unknown: named-hosts}

  - id: recipe-confirm-new-version
    title: Confirm that an upgrade fixed a bug
    steps:
      - confirm: Confirm that the new version is running, and that repeating what failed no longer logs this error.

  - id: recipe-export-full-log # joins the plan of an excerpt that does not show whether its errors persisted
    title: Analyze the full log
    steps:
      - investigate: >-
          Export the full log on each controller, each under a different file name, and run `zlog` on them together.
        command: '@log ziti-controller > controller-full.log'
        if: {known: of-controller}
      - investigate: Export the router's full log, and run `zlog` on that file.
        command: '@log ziti-router > router-full.log'
        if: {known: of-router}
      - investigate: Export the tunneler's full log into logs/, and analyze it.
        command: zlog logs/
        if: {known: of-tunneler}
      - investigate: Export the full log of the process that logged these lines into logs/, and analyze it.
        command: zlog logs/
        if: {known: of-other}

  - id: recipe-start-after-bug # begins the plan of a crash whose known bug has only steps for prevention
    title: Start a process after a known crash
    steps:
      - restore: If the process is still down, start it. It can fail again until the next steps are done.
        command: '@start {unit}'
        run-on: the affected host
        if: {known: unit}
      - restore: If the process is still down, start it. It can fail again until the next steps are done.
        run-on: the affected host
        if: {unknown: unit}

  - id: recipe-start-exited-router # precedes the confirmation, if a fault outside the router made it exit
    title: Start a router that has exited
    steps:
      - repair: If the router is still down, and should run, start it.
        command: '@start {unit}'
        run-on: the router's host
        if: {only-for: [package, docker, macos, windows]} # Kubernetes restarts a pod by itself

  - id: recipe-restore-leader # precedes a step that needs a leader, if the cluster has none
    title: Restore a leader before changing the members
    steps:
      - restore: >-
          Bring back {missing}, because the cluster has no leader and cannot be changed without one. A majority of the
          voters must be running and reachable at their stored addresses.
        if: {known: missing}
      - restore: Repair what keeps the voters from electing a leader, because the cluster cannot be changed without one.
        if: {unknown: missing}
      - check: Wait until `ziti agent cluster list` shows a leader.

  - id: recipe-leave-retired # replaces a plan that would start a removed member
    title: Keep a removed controller stopped
    steps:
      - repair: Disable the controller instead of repairing it, because it was removed from the cluster.
        command: '@disable ziti-controller'
        run-on: '{retired|the removed controller}'
        warning: >-
          never start it with its old data, which conflicts with the cluster's. To use it again, reset its data
          directory and add it back.
        impact: stop
        member: '{retired}'
      - confirm: Confirm that the remaining members are connected.
        command: '@cluster list'
        expect: one leader, and no row for {retired|the removed controller}.
        run-on: the leader

  - id: recipe-find-past-cause # begins the plan of a resolved incident whose rule has nothing to investigate
    title: Find the cause of a resolved incident
    steps:
      - investigate: Find out what changed when the failures began, and what ended them.
        command: "@show-changes '{start|the start time}' '{end|the end time}'"
        run-on: '{place|the affected host}'

  - id: recipe-scheduled-job # the plan of an incident that recurs at a fixed interval
    title: Stop a scheduled job from causing an outage
    steps:
      - investigate: Find the scheduled job that runs every {every|few hours}, last at {last|the start of the outage}.
        command: systemctl list-timers --all
        run-on: '{place|the affected host}'
        expect: >-
          a backup, a scan, a batch job or a restart. Otherwise, look in cron, on the clients, and on the hosts that
          share this one's network link.
      - prevent: >-
          Limit the job's bandwidth and concurrent connections, or add capacity for it. If it restarts or pauses
          something, move it to a quiet time.
      - confirm: After the job's next run, confirm with fresh logs that the failures did not return.

  - id: recipe-search-supplied-log
    title: Read what a peer logged at the time of a failure
    inline: true
    steps:
      - investigate: Read what {peer|the peer} logged at the time of the failure.
        command: >-
          zlog search '' --node {peer|the name of the peer} "${LOGS:?the path of these logs}"
          --since {from|a minute before the failure} --until {until|a minute after it}
