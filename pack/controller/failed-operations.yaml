# Cluster commands other than an add that failed. attempts.yaml has the lines, and docs/design/facts.md the captures.
# Each plan is the repair of the error's reason, the command again, and a confirmation.
version: 1

diagnoses:
  - id: cluster-init-failed
    title: Cluster initialization failed
    headline: '{attempt.subject|The controller} could not be initialized: {reason}'
    consequence: '{attempt.subject|The controller} could not be initialized'
    kind: fault
    severity: error
    routine: true
    needs-repair: true
    summary: '`cluster init` failed, so the controller has no administrator and serves no routers or clients.'
    cause: The CLI exits with status 0 on this error, so a script may have missed it.
    causes:
      - id: credentials
        if: {text: [password must be, username must be]}
        headline: '{attempt.subject|The controller} could not be initialized: the admin username or password is too short or too long'
        cause: The username must have 4 to 100 characters and the password 5 to 100. An empty variable gives this error too.
      - id: has-peers
        if: {text: [refusing to bootstrap a new cluster]}
        headline: '{attempt.subject|The controller} was not initialized, because it is connected to an existing cluster'
        cause: The refusal prevented a second cluster. This controller must be added to the existing one instead.
      - {id: has-state, if: {text: [bootstrap only works on new clusters]}}
      - {id: too-few-voters, if: {text: [init.edge…cluster has no leader]}} # `controller init`, before 1.4
    remedy:
      - {recipe: inner-error, for: not too-few-voters}
      - check: Find the disconnected controllers.
        command: '@cluster list'
        expect: false under Connected for each. A leader needs more than half of the voters.
        run-on: '{attempt.subject|the first controller}'
        versions: '>=1.2'
        for: too-few-voters
      - repair: If members are not connected, start them, or restore the network to them.
        command: '@start ziti-controller'
        run-on: each missing member
        warning: do not remove or initialize those members; either makes the outage worse.
        versions: '>=1.2'
        for: too-few-voters
      - {recipe: recipe-add-first-voters, with: {node: '{attempt.subject}'}, for: too-few-voters}
      - repair: Initialize the controller. The password needs at least five characters.
        command: '@controller init "${ADMIN_USER:?a username}" "${ADMIN_PASSWORD:?a password}" "${ADMIN_NAME:?a display name}"'
        run-on: '{attempt.subject|the first controller}'
        warning: do not initialize more than one controller. Add the others uninitialized.
        expect: success.
        if: {unknown: attempt.live-cluster}
        versions: <1.4
        for: [any, not has-peers or has-state]
        resumes: true
      - repair: Initialize the controller. The password needs at least five characters.
        command: '@cluster init "${ADMIN_USER:?a username}" "${ADMIN_PASSWORD:?a password}" "${ADMIN_NAME:?a display name}"'
        run-on: '{attempt.subject|the first controller}'
        warning: do not initialize more than one controller. Add the others uninitialized.
        expect: success. After a timeout, wait for the next step instead of repeating it.
        if: {unknown: attempt.live-cluster}
        versions: '>=1.4'
        for: [any, not has-peers or has-state]
        resumes: true
      - repair: >-
          Only if the network has no cluster to join, stop the controller, move its data directory aside, start it and
          repeat the initialization.
        warning: do not initialize it if any other controller lists voters. That bootstraps a second cluster.
        if: {unknown: attempt.live-cluster}
        for: has-state
      - confirm: Confirm that the cluster exists.
        command: '@cluster list'
        run-on: '{attempt.subject|the first controller}'
        expect: one leader, and this controller among the members.
        if: {unknown: attempt.live-cluster}
        for: not has-peers or has-state
        resumes: true
      - confirm: Confirm that the controller belongs to a cluster.
        command: '@cluster list'
        run-on: '{attempt.subject|the first controller}'
        expect: one leader, and this controller among the members.
        if: {unknown: attempt.live-cluster}
        for: has-state
      - recipe: recipe-repeat-add
        with: {node: '{attempt.subject}', address: '{attempt.address}', other: '{attempt.live-cluster}', logged: '{attempt.ran-on}', voter: '{attempt.voter}'}
        if: {known: attempt.live-cluster}
        for: [any, not has-peers]
      - recipe: recipe-repeat-add
        with: {node: '{attempt.subject}', address: '{attempt.address}', other: '{attempt.live-cluster}', logged: '{attempt.ran-on}', voter: '{attempt.voter}'}
        for: has-peers
    confirm:
      - command: '@cluster list'
        expect: no voters
    alternatives:
      - cause: The command succeeded after these logs end.
        check: 'the administrator could log in.'
    references: ["https://netfoundry.io/docs/openziti/reference/ha/operations"]
    explains: [not-initialized]
    evidence: [agent-op-failed, cluster-command-failed, leaderless-threshold]
    resolved-by:
      - {see: fact:operation-succeeded, where: {action: init, subject: $attempt.subject}}
    when:
      - confidence: certain
        steps:
          - {see: fact:operation-failed, as: attempt, where: {outcome: open, action: init, standalone: '', error: '!~did not bootstrap in time'}}

  # The bootstrap has happened, so other controllers can join, and their state is no consequence of this.
  - id: cluster-init-incomplete
    title: Cluster was bootstrapped without an administrator
    headline: '{attempt.subject|The controller} bootstrapped a cluster, but `cluster init` timed out before it created the administrator'
    kind: fault
    severity: warning
    routine: true
    needs-repair: true
    summary: No one can log in until the command is repeated.
    cause: The controller did not elect itself within ten seconds, as on a slow or busy host.
    remedy:
      - repair: Once `cluster list` shows a leader, repeat the initialization, which now creates only the administrator.
        command: '@cluster init "${ADMIN_USER:?a username}" "${ADMIN_PASSWORD:?a password}" "${ADMIN_NAME:?a display name}"'
        run-on: '{attempt.subject|the same controller}'
        warning: do not run this on an uninitialized controller. That bootstraps a second cluster.
        expect: success.
        versions: '>=1.4'
      - repair: Once `cluster list` shows a leader, repeat the initialization, which now creates only the administrator.
        command: '@controller init "${ADMIN_USER:?a username}" "${ADMIN_PASSWORD:?a password}" "${ADMIN_NAME:?a display name}"'
        run-on: '{attempt.subject|the same controller}'
        warning: do not run this on an uninitialized controller. That bootstraps a second cluster.
        expect: success.
        versions: <1.4
      - confirm: Confirm that the administrator can log in.
        command: ziti edge login {.api|the host and port of the management API}
        expect: a saved login, and no authentication error.
    confirm:
      - command: '@cluster list'
        expect: a leader, although logins fail
    alternatives:
      - cause: The command succeeded after these logs end.
        check: the administrator could log in.
    references: ["https://netfoundry.io/docs/openziti/reference/ha/bootstrapping/initialization"]
    evidence: [agent-op-failed, cluster-command-failed, login-unknown-username]
    resolved-by:
      - {see: fact:operation-succeeded, where: {action: init, subject: $attempt.subject}, after: attempt}
    when:
      - confidence: certain
        steps:
          - {see: fact:operation-failed, as: attempt, where: {outcome: open, action: init, error: '~did not bootstrap in time'}}

  - id: member-removal-failed
    title: Cluster member could not be removed
    headline: '{attempt.subject|A member} could not be removed from the cluster: {reason}'
    consequence: '{attempt.subject|A member} could not be removed from the cluster'
    kind: fault
    severity: error
    routine: true
    needs-repair: true
    summary: '`cluster remove` failed, so the member list is unchanged.'
    cause: Nothing retries the command.
    causes:
      - id: unreported
        if: {text: ['[400]…&{Error']}
        headline: '{attempt.subject|A member} could not be removed from the cluster, and the CLI does not show why'
        cause: >-
          This version of the CLI prints pointers instead of the error, and the controller does not log it. A removal
          most often fails because the cluster has no leader.
    remedy:
      - recipe: inner-error
      - repair: >-
          If you still want to retire that member, repeat the removal once the cluster has a leader, unless it named the
          wrong member. Stop the removed controller only afterward.
        command: '@cluster remove {.member-id,attempt.id|the ID of the member to remove}'
        run-on: '{attempt.leader|a member that stays}'
        warning: a wrong ID removes a healthy member.
        expect: success, even for an unknown ID. Pass any error to zlog.
        risky: true
        for: any
        resumes: true
      - confirm: Confirm that the member was removed.
        command: '@cluster list'
        run-on: '{attempt.leader|a member that stays}'
        expect: one leader, and no row for that member, or VOTER false while it is still connected.
        resumes: true
    confirm:
      - command: '@cluster list'
        expect: the member still listed
    alternatives:
      - cause: The command succeeded after these logs end.
        check: 'the leader would no longer list the member as a voter.'
    references: ["https://netfoundry.io/docs/openziti/reference/ha/operations"]
    evidence: [agent-op-failed, cluster-command-failed, remove-request]
    resolved-by:
      - {see: fact:operation-succeeded, where: {action: remove}, after: attempt}
    when:
      - confidence: certain
        steps:
          - {see: fact:operation-failed, as: attempt, where: {outcome: open, action: remove, standalone: '', uncommitted: ''}}
      - name: leadership was lost during the commit
        confidence: certain
        headline: Leadership was lost during a cluster remove, so its outcome is unknown
        summary: The member may have been removed despite the error.
        steps:
          - {see: fact:operation-failed, as: attempt, where: {outcome: open, action: remove, uncommitted: 'yes'}}

  - id: leadership-transfer-failed
    title: Leadership transfer failed
    headline: 'Leadership transfer to {attempt.subject|another voter} failed: {reason}'
    consequence: The leadership transfer failed
    kind: fault
    severity: warning
    routine: true
    needs-repair: true
    summary: '{attempt.leader|The same controller} still leads, so do not stop it yet.'
    cause: The CLI exits with status 0 on this error, so a script may have missed it.
    causes:
      - id: unreported
        if: {text: ['[400]…&{Error']}
        headline: Leadership transfer failed, and the CLI does not show why
        cause: This version of the CLI prints pointers instead of the error. `ziti agent` prints the reason.
    remedy:
      - recipe: inner-error
      - repair: Repeat the transfer, to a voter that is connected.
        command: '@cluster transfer-leadership "${NODE_ID:?the listed ID of the next leader}"'
        run-on: '{attempt.leader|the leader}'
        warning: writes pause for a few seconds during the election.
        for: any
        resumes: true
      - confirm: Confirm that leadership has moved.
        command: '@cluster list'
        run-on: '{attempt.leader|any member}'
        expect: true in the LEADER column of that voter.
        resumes: true
    confirm:
      - command: '@cluster list'
        expect: the same leader as before
    alternatives:
      - cause: The command succeeded after these logs end.
        check: 'another member would be the leader.'
    references: ["https://netfoundry.io/docs/openziti/reference/ha/operations"]
    evidence: [agent-op-failed, cluster-command-failed, transfer-request]
    resolved-by:
      - {see: fact:operation-succeeded, where: {action: transfer}, after: attempt}
    when:
      - confidence: certain
        steps:
          - {see: fact:operation-failed, as: attempt, where: {outcome: open, action: transfer, standalone: ''}}

  - id: database-restore-failed
    title: Database restore failed
    headline: 'Database restore failed on {attempt.ran-on|the controller}: {reason}'
    consequence: The database restore failed
    kind: fault
    severity: error
    routine: true
    needs-repair: true
    summary: The cluster still has its previous data.
    cause: The CLI exits with status 0 on this error, so a script may have missed it.
    causes:
      - id: not-found
        if: {text: [source db not found]}
        headline: 'Database restore failed: {attempt.ran-on|the controller} cannot find the path {attempt.path|in the command}'
        cause: >-
          The controller opens the path itself, as its own user and in its own working directory. It does not see the
          /tmp or the home directories of your shell.
      - id: empty
        if: {text: [not a valid initialized controller database]}
        headline: 'Database restore failed: {attempt.path|the backup} is not an initialized controller database'
        cause: The file has no default administrator, so it is empty or was never in use.
      - id: unreadable
        if: {text: [permission denied], not-text: [source db not found]}
        headline: 'Database restore failed: {attempt.ran-on|the controller} lacks permission to open the backup'
        cause: The controller opens the file for writing, as its own user.
      - id: invalid
        if: {text: [invalid database, checksum error, version mismatch]}
        headline: 'Database restore failed: the backup is corrupt or is not a database'
        cause: The file must be an uncompressed copy, as `snapshot-db` writes it.
    remedy:
      - check: >-
          Find the right backup. `snapshot-db` writes dated files into the data directory, of about the size of the
          database.
        run-on: '{attempt.ran-on|the controller that has the backup}'
        for: empty or invalid
      - recipe: inner-error
      - repair: >-
          Back up the database, copy the file to restore into the data directory, and repeat `restore-from-db`, or
          `init-from-db` before 1.4.
        command: zlog rules show recipe-restore-cluster
        with: {node: '{attempt.ran-on}'}
        warning: >-
          all members lose every change since the backup, and access revoked since then is restored. Skip this step if
          a later attempt has succeeded.
        if: {unknown: attempt.uninitialized}
        risky: true
        for: any
        resumes: true
      - repair: Restore the data into a new cluster, in the way that this version requires.
        command: zlog rules show recipe-restore-alone
        with: {node: '{attempt.ran-on}'}
        warning: >-
          this stops every member, and changes since the backup will be lost. Do not simply repeat `restore-from-db`:
          2.0.3 and later would silently drop the writes that follow.
        if: {known: attempt.uninitialized}
        risky: true
        for: any
        resumes: true
      - confirm: Confirm that the cluster is back.
        command: '@cluster list'
        run-on: '{attempt.ran-on|the leader}'
        expect: one leader, and every member connected.
        resumes: true
    confirm:
      - command: '@cluster list'
        expect: the cluster running with its previous data
    alternatives:
      - cause: The command succeeded after these logs end.
        check: 'the controller would log `restoring from bolt db` or `initializing from bolt db`.'
    references: ["https://netfoundry.io/docs/openziti/reference/ha/operations"]
    explains: [not-initialized]
    evidence: [agent-op-failed, cluster-command-failed]
    resolved-by:
      - {see: fact:operation-succeeded, where: {action: restore}, after: attempt}
    when:
      - confidence: certain
        steps:
          - {see: fact:operation-failed, as: attempt, where: {outcome: open, action: restore, standalone: '', uncommitted: ''}}
      - name: leadership was lost during the commit
        confidence: certain
        headline: Leadership was lost during a database restore, so its outcome is unknown
        summary: The backup may have been restored despite the error.
        steps:
          - {see: fact:operation-failed, as: attempt, where: {outcome: open, action: restore, uncommitted: 'yes'}}

  - id: database-backup-failed
    title: Database backup failed
    headline: 'Database backup failed on {attempt.subject|the controller}: {reason}'
    consequence: The database backup failed
    kind: fault
    severity: error
    routine: true
    needs-repair: true
    summary: '`snapshot-db` did not create the backup.'
    cause: The controller keeps running.
    causes:
      - id: path
        if: {text: [permission denied, no such file or directory, read-only file system]}
        headline: 'Database backup failed: {attempt.subject|the controller} cannot write {attempt.path|the file}'
        cause: >-
          The controller opens the path itself, as its own user. Its service may see other directories as missing or
          read-only.
      - id: no-space
        if: {text: [no space left on device]}
        cause: The volume has no room for a copy of the database.
    remedy:
      - repair: 'Make room for a copy of the database: move old logs and dated backups off its volume, or enlarge it.'
        run-on: '{attempt.subject|the controller''s host}'
        warning: keep the newest backup, and do not move or delete anything else in the data directory.
        for: no-space
      - recipe: inner-error
      - repair: Back up without a path, which writes next to the database.
        command: '@controller snapshot-db'
        expect: the backup's path. Copy the file from there, and make any backup job do the same.
        run-on: '{attempt.subject|the controller''s host}'
        for: any
        resumes: true
      - confirm: Confirm that the file at the printed path is about the size of the database.
        run-on: '{attempt.subject|the controller''s host}'
    confirm:
      - command: '@cluster list'
        expect: a working controller, or an error if it is standalone
    alternatives:
      - cause: The command succeeded after these logs end.
        check: 'the controller would log `snapshotting database to file`.'
    references: ["https://netfoundry.io/docs/openziti/reference/ha/operations"]
    evidence: [agent-op-failed, cluster-command-failed, db-snapshot-failed]
    resolved-by:
      - {see: fact:operation-succeeded, where: {action: backup, subject: $attempt.subject}, after: attempt}
    when:
      - confidence: certain
        steps:
          - {see: fact:operation-failed, as: attempt, where: {outcome: open, action: backup}}

  - id: cluster-command-on-standalone
    title: Cluster command failed on a standalone controller
    headline: 'Cluster command failed: {attempt.ran-on|the controller} is standalone, not in clustered mode'
    kind: fault
    severity: warning
    routine: true
    needs-repair: true
    summary: Nothing was changed.
    cause: >-
      The controller's configuration has `db` and no `cluster` section (`raft` before 1.4). A standalone controller
      must be migrated before it can have members.
    remedy:
      - case: it is meant to stay standalone
        repair: Stop here, because cluster commands do not apply to it.
      - case: it has the network's data
        repair: Back up its database, and migrate it by adding a `cluster` section with a `dataDir` beside `db`.
        command: zlog rules show recipe-migrate-controller
        with: {node: '{attempt.ran-on}'}
        warning: >-
          without a SPIFFE ID in its certificate, it then cannot start. Do not run `cluster init`, which creates an empty
          network.
      - case: it is new, and is to join another cluster
        repair: Replace `db` with a `cluster` section, and start it empty.
        command: zlog rules show recipe-leave-standalone
        with: {node: '{attempt.ran-on}'}
        warning: if `db` remains, it bootstraps a second cluster.
      - repair: Repeat the command, unless it was `cluster init`. Add a new controller with `--voter=false` at first.
      - confirm: Confirm that the controller is in a cluster.
        command: '@cluster list'
        run-on: '{attempt.ran-on|that controller}'
        expect: one leader, and each intended member connected.
    confirm:
      - command: '@cluster list'
        expect: an error that the controller is not running in clustered mode
    alternatives:
      - cause: The command reached another controller than intended.
        check: 'several controllers would run on that host, so that it needs `--pid` or `--app-addr`.'
    references: ["https://netfoundry.io/docs/openziti/reference/ha/bootstrapping/initialization"]
    explains: [not-initialized]
    evidence: [agent-op-failed, cluster-command-failed, cli-not-clustered, leaderless-threshold]
    resolved-by:
      - {see: fact:leader, at: node, after: attempt}
    when:
      - name: an add
        confidence: certain
        headline: 'Cluster add failed: {attempt.ran-on|the controller} is standalone, not in clustered mode'
        steps:
          - {see: fact:operation-failed, at: node, as: attempt, where: {outcome: open, standalone: 'yes', action: 'add|join'}}
      - name: an init
        confidence: certain
        headline: 'Cluster init failed: {attempt.ran-on|the controller} is standalone, not in clustered mode'
        steps:
          - {see: fact:operation-failed, at: node, as: attempt, where: {outcome: open, standalone: 'yes', action: init}}
      - name: another command
        confidence: certain
        steps:
          - {see: fact:operation-failed, at: node, as: attempt, where: {outcome: open, standalone: 'yes', action: 'remove|transfer|restore|unknown'}}

  - id: cluster-command-timed-out
    title: Cluster command timed out in the CLI
    headline: 'Cluster {attempt.action} timed out in the CLI, so its outcome is unknown'
    kind: fault
    severity: warning
    summary: The CLI stops waiting after five seconds, while the controller goes on with the command.
    cause: Only the log of that controller shows how it ended.
    causes:
      - {id: add, if: {known: attempt.adding}}
      - {id: other, if: {unknown: attempt.adding}}
    remedy:
      - check: Check whether the command has taken effect. If it has, you are done.
        command: '@cluster list'
        run-on: the controller that ran the command
        warning: do not repeat an init or a restore before you know how it ended.
      - investigate: Read the reason in the controller's log.
        command: '@log ziti-controller | zlog'
        run-on: the controller that ran the command
        expect: the reason, and a plan that repeats the command. Follow it.
        for: other
      - check: Test the new controller's advertised port, which the leader must dial wherever the command runs.
        command: '@test-port {.host|the hostname of the new controller} {.port|its port}'
        run-on: the leader
        expect: a connection. After a timeout, open that port in the firewall.
        for: add
      - repair: Repeat the `cluster add` on a member with `--timeout 30s`, so that it prints the reason if it fails.
        warning: do not initialize the new controller. That would bootstrap a second cluster.
        for: add
      - confirm: Confirm the result.
        command: '@cluster list'
        run-on: the leader
        expect: the leader and the members that you intended.
    confirm:
      - command: '@cluster list'
        expect: the change, if the command has completed since
    alternatives:
      - cause: The controller is hung.
        check: '`cluster list` would time out too.'
    references: ["https://netfoundry.io/docs/openziti/reference/ha/operations"]
    evidence: [cluster-command-failed]
    when:
      - confidence: certain
        steps:
          - {see: fact:operation-failed, as: attempt, where: {outcome: unknown}}
