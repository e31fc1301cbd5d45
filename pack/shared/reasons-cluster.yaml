# Reasons: errors from the database and from Raft.
version: 1

reasons:
  - id: database-in-use
    summary: database is locked by another process
    owner: self
    texts:
      - unable to open controller database [%s] (timeout)
      - 'unable to open controller database [%s]: timeout'
    meaning: >-
      A bbolt database can be opened by only one process at a time, and the controller timed out waiting for the lock.
    causes:
      - cause: A second controller is running, often one started manually alongside the service.
        check: run `sudo fuser -v <database>`.
      - cause: A command such as `ziti controller edge init` or `ziti ops db` was run while the controller was up.
        check: run `sudo fuser -v <database>`.
    steps:
      - check: Find the process that holds the database open.
        command: '@find-holder {.database|the database file}'
        expect: the PID of a second controller, or of a `ziti` command.
        run-on: the controller's host
      - repair: Stop the duplicate controller or the command.
        run-on: the controller's host
        warning: >-
          stopping the live controller causes an outage. Identify the service's PID first.

  - id: database-unusable
    summary: database file is corrupt or invalid
    owner: self
    texts:
      - unable to open controller database [%s] (invalid database)
      - 'unable to open controller database [%s]: invalid database'
      - unable to open controller database [%s] (version mismatch)
      - 'unable to open controller database [%s]: version mismatch'
      - unable to open controller database [%s] (checksum error)
      - 'unable to open controller database [%s]: checksum error'
    meaning: The file could not be opened as a bbolt database.
    see-also: '`config version mismatch` refers to the configuration file, not the database.'
    causes:
      - cause: The file was corrupted by a full disk, a power failure or being copied while in use.
        check: run `ls -l <database>` and read the kernel log.
      - cause: The configuration points to the wrong file.
        check: compare the logged path with `db` in the configuration.
      - {id: staged-copy, if: {text: ['.stage]', error bootstrapping raft, agent error performing]}}
    steps:
      - investigate: Check the path, free disk space and kernel I/O errors.
        command: |-
          @in-data ls -l {.database|the database file}
          @df -h {.database|the database file}
          @show-kernel-log
        expect: the intended file, free space and no I/O errors. Fix a full or failing disk first.
        run-on: the controller's host
      - recipe: recipe-check-failing
        for: not staged-copy
      - repair: Stop the controller, and back up its entire data directory.
        command: |-
          @stop ziti-controller &&
          @back-up-data {.datadir|the directory of the database} {.safe-dir|a directory on another disk}
        run-on: the controller's host
        warning: >-
          do not delete or replace anything in the data directory yet; it may be the only copy.
        impact: stop
        for: not staged-copy
      - case: the path is wrong
        repair: Correct it in the configuration, and start the controller.
        command: '@edit-config ziti-controller'
        for: not staged-copy
      - case: the controller is standalone, and the backup is in its volume
        repair: Replace its `db:` file with that backup.
        recipe: recipe-restore-standalone
        with: {node: "the controller's host", db: '{.database}', intended: 'yes', in-volume: 'yes'}
        if: {except-for: [package, macos, windows]}
        for: [any, not staged-copy]
        risky: true
      - case: the controller is standalone
        repair: Replace its `db:` file with the backup.
        recipe: recipe-restore-standalone
        with: {node: "the controller's host", db: '{.database}', intended: 'yes'}
        for: [any, not staged-copy]
        risky: true
      - case: the file is a cluster member's ctrl-ha.db and the others have a leader
        repair: Reset that member and rejoin it.
        command: zlog rules show recipe-rejoin-node
        warning: >-
          any change that exists only on that member will be lost. Do not reset it unless the remaining members have a
          leader.
        for: [any, not staged-copy]
        risky: true

  - id: database-closed
    summary: database not open
    owner: self
    texts:
      - database not open
      - tx closed
    meaning: The controller had just closed its bbolt database. This error is a symptom of another event.
    causes:
      - cause: The controller is shutting down or restoring a snapshot.
    steps:
      - investigate: Read the surrounding log lines to find out why the database was closed.

  - id: openssl-library-name-only
    summary: unspecified OpenSSL error
    owner: pki
    texts:
      - {text: SSL routines, at-end: true}
      - {text: X509 V3 routines, at-end: true}
      - {text: PEM routines, at-end: true}
    meaning: The C SDK and desktop tunnelers sometimes log only the OpenSSL component that failed, without a reason.
    causes:
      - cause: >-
          TLS failed, usually because of an untrusted CA, a hostname mismatch, an expired certificate or a dropped
          connection.
        check: run `openssl s_client -connect <host>:<port> -CAfile <ca>`.
    steps:
      - investigate: Look for a more specific error in the preceding line.
      - check: If there is none, verify the server's certificate.
        command: '@verify-server {.host} {.port} -verify_quiet -verifyCAfile {.ca|the CA}'
        expect: a "verify error" that names the fault, if the certificate has one.
        run-on: '{.at|the affected host}'
        for: tls-fails

  - id: no-leader
    summary: cluster has no leader
    owner: target
    texts:
      - cluster has no leader
      - ClusterHasNoLeaderError
      - no leader, unable to forward request # controller/raft/member.go, in 1.1
    meaning: >-
      Electing a leader requires a quorum of more than half of the voters. Until then, writes fail.
    causes:
      - cause: Quorum was lost because at least half of the voters are down or partitioned.
        check: run `ziti agent cluster list` on a controller.
      - cause: A leader election was in progress.
        check: the errors stop within seconds.
    steps:
      - check: Find the disconnected controllers.
        command: '@cluster list'
        expect: false under Connected for each. A leader needs more than half of the voters.
        run-on: any controller's host
      - repair: Start the controllers that are down, or restore the network between the controllers.
        command: '@start ziti-controller'
        run-on: each missing member
        warning: do not run `cluster init` or remove members; either makes the outage worse.

  - id: leader-changed
    summary: cluster leadership changed
    owner: target
    texts:
      - node is not the leader
      - leadership lost while committing log
    meaning: >-
      The controller was not the leader, or lost leadership during the request. In the second case, the write may still
      have been applied.
    causes:
      - cause: The previous leader stopped or lost contact with its peers.
        check: read all controllers' logs at that time.
      - cause: A slow disk or an overloaded host is causing repeated elections.
        check: count how often the leader changes.
    steps:
      - check: Check that the cluster has a leader again.
        command: '@cluster list'
        expect: one member with true under Leader.
        run-on: any controller's host
      - check: Check whether the change was applied before you retry it.

  - id: controllers-of-different-releases
    summary: cluster is read-only because controller versions differ
    owner: operator
    texts:
      - 'In a readonly state: different versions detected in cluster'
    meaning: The cluster rejects writes until all controllers run the same version.
    causes:
      - cause: A rolling upgrade is in progress or was not finished.
        check: review the Version column of `ziti agent cluster list`.
    steps: [{recipe: recipe-finish-upgrade}]

  - id: controller-too-old-for-the-other
    summary: controller version is too old for its peer
    owner: operator
    texts:
      - no conn id in connect request
      - no conn id in disconnect request
    meaning: >-
      This controller is older than 1.2.1 and its peer is not, so they cannot replicate. The peer stays empty or falls
      behind.
    causes:
      - cause: A cluster upgrade was not finished, or a newer controller was added to an old cluster.
        check: run `ziti version` on each controller.
    steps: [{recipe: recipe-finish-upgrade}]

  - id: controller-too-busy
    summary: controller cannot keep up
    owner: target
    texts:
      - Too many requests to alter state have been issued
      - The requested operation took too much time to reply
      - timed out enqueuing operation
    meaning: The controller cannot commit writes as fast as they arrive. Either there are too many, or its disk is slow.
    causes:
      - cause: All clients or routers are reconnecting at once, typically after a restart.
        check: the errors stop within minutes.
      - cause: A script or a misbehaving client is flooding the controller.
        check: find the most frequent addresses or identities in the controller's log.
      - cause: The disk is slow, or the host is undersized.
        check: run `uptime` and `iostat -x 1 3`.
    steps:
      - investigate: Check the disk latency and the load. In a cluster, the leader's disk matters most.
        command: |-
          @show-disk-latency
          @show-load
        expect: a `w_await` of a few milliseconds, and a load below the number of CPUs.
        run-on: the controller's host
      - case: the controller or network was just restarted
        repair: Wait a few minutes.
        warning: do not restart the controller; that triggers another reconnect storm.
        for: restarted
      - case: the leader's disk is slow
        repair: Transfer leadership to another voter, and then repair or replace the storage.
        command: '@cluster transfer-leadership'
        run-on: the leader
        warning: writes fail for a few seconds, until the new leader takes over.
      - case: the disk keeps up
        repair: Find the client that sends the most requests in the controller's log, and stop it.
        warning: confirm first that nothing depends on it, or you will cause an outage.

  - id: database-operation-repeated
    summary: database snapshot or integrity check was repeated too soon
    owner: operator
    texts:
      - rate limit has been exceeded
    meaning: The controller allows one database snapshot per minute and one integrity check at a time.
    causes:
      - cause: Backup jobs overlap, or an integrity check is still running.
        check: run `ziti fabric db check-integrity-status`.
    steps:
      - repair: Wait a minute and retry.

  - id: name-taken
    summary: name or value must be unique
    owner: operator
    texts:
      - duplicate value '%s' in unique index on %s store
      - 'the value ''%s'' for ''%s'' is invalid: name must be unique'
    meaning: Another entity of this type already has the same name, external ID or username. Nothing was changed.
    causes:
      - cause: Another administrator or an earlier attempt already created the entity.
        check: run `ziti edge list identities 'name="<name>"'`.
      - cause: A script tries to create the entity on every run.
        check: the same name appears repeatedly.
    steps:
      - check: Check whether the existing entity is the one that you need, replacing `identities` with its type.
        command: ziti edge list identities 'name="{.name,.value}"'
      - repair: If it is not, choose a different name.

  - id: thing-missing
    summary: entity not found
    owner: operator
    texts:
      - with id %s not found
      - with name %s not found
      - no %s found with the given ids
    meaning: The request refers to a service, identity, router or other entity that does not exist.
    causes:
      - cause: The entity was deleted.
      - cause: The ID or name is mistyped.
      - {id: router-with, if: {text: [router with]}}
    steps:
      - check: Check whether the router exists.
        command: ziti fabric list routers 'limit none'
        expect: a row for it if it exists.
        for: router-with
      - check: Check whether the entity exists.
        command: ziti edge list {.type|its type, such as services or identities} 'limit none'
        expect: a row for it if it exists.
        for: not router-with
      - case: it is listed under another name or ID
        repair: Use that one.
      - case: it was deleted
        repair: Recreate it, or remove any remaining references to it.

  - id: value-refused
    summary: invalid field value
    owner: operator
    texts:
      - the value '%s' for '%s' is invalid
      - INVALID_FIELD
    meaning: The controller does not accept the value given for a field.
    causes:
      - cause: The request had an invalid value, or one that must be unique and is already in use.
      - cause: If the error came from a dial or bind, the identity no longer has that permission.
        check: run `ziti edge policy-advisor identities <identity> <service> -q`.
    steps:
      - repair: Correct the value and retry.

  - id: program-stopping
    summary: process is shutting down
    owner: self
    texts:
      - rate limiter shutting down
      - raft is already shutdown
    meaning: Pending work was canceled during shutdown. This error is a symptom, not a root cause.
    causes:
      - cause: An operator or the service manager stopped the process.
        check: look for shutdown messages nearby.
      - cause: >-
          Raft had already stopped, as it does when the controller shuts down or is removed from the cluster while it is
          the leader.
        check: it logged `removed ourself, shutting down`.
        if: {text: [raft is already shutdown]}

  - id: change-missing-in-cluster-data
    summary: Raft log entry not found
    owner: target
    texts:
      - log not found
    meaning: >-
      This controller's Raft log is missing an entry that the leader expects it to have. The leader normally sends it
      within seconds; if the error persists, the two controllers may belong to different clusters.
    causes:
      - cause: The follower is catching up after downtime.
        check: the message stops within seconds or minutes.
      - cause: The follower bootstrapped its own cluster before it was added to this one.
        check: both controllers logged a cluster bootstrap before the join.
    steps:
      - check: If the message keeps appearing, check that all controllers are connected.
        command: '@cluster list'
        expect: one leader, and every member connected.
        run-on: any controller's host
        warning: do not run `cluster init` on any of them; it bootstraps a new cluster.
      - repair: If the error persists, back up both databases before changing anything.
        command: '@controller snapshot-db'
        run-on: both controllers' hosts

  - id: cluster-message-unreadable
    summary: malformed Raft message
    owner: self
    texts:
      - unknown rpc type %d
      - msgpack decode error
    meaning: >-
      A controller could not decode a message from a peer, usually just after a reconnect. This also happens in
      healthy clusters.
    causes:
      - cause: The connection between the controllers had just dropped.
        check: look for a disconnect in the preceding lines.

  - id: already-connected
    summary: peer connection already present
    owner: self
    texts:
      - connection from peer %s @ %s already present
    meaning: Two controllers dialed each other at the same time, and the duplicate connection was dropped.
    causes:
      - cause: Both controllers dialed at once, typically after a restart.

  - id: program-starting
    summary: controller is still starting
    owner: self
    texts:
      - bindHandler not initialized, cannot initialize new channels
      - bindHandler not initialized, can't accept controller connection
    meaning: The controller was not yet ready for peer connections. The connection is retried automatically.
    causes:
      - cause: The controller had only just started.
        check: the errors stop within seconds.

  - id: nothing-new-to-save
    summary: nothing new to snapshot
    owner: self
    texts:
      - nothing new to snapshot
    meaning: Raft skipped a snapshot because no entries have been applied since the controller started.
