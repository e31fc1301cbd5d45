version: 1

reasons:
  - id: database-in-use
    because: another program has the database open
    whose: self
    texts:
      - unable to open controller database [%s] (timeout)
      - 'unable to open controller database [%s]: timeout'
    meaning: Another process has the database file (bbolt) open. Only one may.
    causes:
      - cause: a second controller, often started by hand next to the service
        check: sudo fuser -v DATABASE
      - cause: a command such as `ziti controller edge init` or `ziti ops db`, run on the file while the controller runs
        check: the same
    steps:
      - do: See which program has the file open.
        command: sudo fuser -v {.database|the database file}
        machine: on the controller's host
      - do: Stop the second controller or the command.
        machine: on the controller's host
        danger: >-
          Not the controller in service: first see which of them the service started (`systemctl status ziti-controller`).

  - id: database-unusable
    because: the file is damaged or is not a database
    whose: self
    texts:
      - unable to open controller database [%s] (invalid database)
      - 'unable to open controller database [%s]: invalid database'
      - unable to open controller database [%s] (version mismatch)
      - 'unable to open controller database [%s]: version mismatch'
      - unable to open controller database [%s] (checksum error)
      - 'unable to open controller database [%s]: checksum error'
    meaning: The file is damaged, or is no database (bbolt).
    beside: '`config version mismatch` is about the configuration file.'
    causes:
      - cause: damaged by a full disk, a power cut or a copy of the running file
        check: ls -l DATABASE; the kernel log
      - cause: the setting names another file
        check: the path in the text; `db` in the configuration
    steps:
      - do: See whether the path is right, and the disk is neither full nor failing.
        command: sudo ls -l {.database|the database file}; df -h {.database|the database file}; sudo dmesg | tail -50
        machine: on the controller's host
      - do: Stop the controller, so that it does not try again and again.
        command: sudo systemctl stop ziti-controller
        machine: on the controller's host
        danger: Delete and replace nothing in its data directory.
        takes: stop
      - do: Copy its whole data directory before anything else.
        command: sudo cp -anT {.datadir|the directory of cluster.dataDir} {.datadir|the directory of cluster.dataDir}.damaged
        machine: on the controller's host
        danger: If the disk is full or failing, copy it to another disk.
      - do: 'A single controller can start from its newest snapshot: put that in the place of the database, and start it.'
        command: sudo cp {.snapshot} {.database|the database file} && sudo chown --reference={.datadir|the directory of cluster.dataDir} {.database|the database file} && sudo systemctl start ziti-controller
        machine: on the controller's host
        danger: >-
          All changes since that snapshot are lost. Not in a cluster: there the other members usually have newer data.
      - do: 'A member of a cluster gets its data again from the others: follow the steps of `recipe-rejoin-node`.'
        machine: on the controller's host
        danger: Only while the other members have a leader.

  - id: database-closed
    because: the database was just closed
    whose: self
    texts:
      - database not open
      - tx closed
    meaning: The controller had closed its database (bbolt) a moment before. This is an effect, not a cause.
    causes:
      - cause: the controller stops, or replaces the file with a snapshot
        check: the lines around it
    steps:
      - do: Look at the lines around it for the reason.

  - id: openssl-library-name-only
    because: TLS failed, and the line does not say why
    whose: pki
    texts:
      - {text: SSL routines, end: true}
      - {text: X509 V3 routines, end: true}
      - {text: PEM routines, end: true}
    meaning: >-
      The C SDK and the desktop tunnelers sometimes print only the name of the part of OpenSSL that failed, not the reason.
    causes:
      - cause: 'any TLS error: usually trust, name, date or a lost connection'
        check: the line just before it, and `openssl s_client -connect HOST:PORT -CAfile CA`
    steps:
      - do: Look at the line just before it.
      - do: 'If it does not say more, try the connection by hand: the last lines of the output say what is wrong.'
        command: openssl s_client -connect {.host}:{.port} -CAfile {.ca|the CA} </dev/null
        machine: on {.at|the host that wrote the line}

  - id: no-leader
    because: the controllers have no leader
    whose: target
    texts:
      - cluster has no leader
    meaning: >-
      More than half of the controllers must be connected to agree on a leader. Without one nothing can be changed; open
      connections go on.
    causes:
      - cause: half of the controllers or more are down or cannot reach each other
        check: ziti agent cluster list on a controller
      - cause: the leader has just changed
        check: it ends after seconds
    steps:
      - do: See which controllers are missing.
        command: ziti agent cluster list
        machine: on a controller's host
      - do: Start the missing ones, or repair the network between them.
        command: sudo systemctl start ziti-controller
        machine: on each missing controller's host
        danger: 'Do not run `cluster init`, and do not remove members: both make it worse.'

  - id: leader-changed
    because: the controllers were changing their leader
    whose: target
    texts:
      - node is not the leader
      - leadership lost while committing log
    meaning: >-
      Another controller became leader at that moment. `leadership lost while committing log`: the change may have been
      saved, or not.
    causes:
      - cause: the old leader was stopped or lost the connection to the others
        check: the lines of all controllers in that second
      - cause: 'a slow disk or an overloaded host: the leader changes again and again'
        check: how often it happens
    steps:
      - do: See whether there is a leader again.
        command: ziti agent cluster list
        machine: on a controller's host
      - do: See whether the change was made, and repeat it only if it was not.

  - id: controllers-of-different-releases
    because: the controllers have different releases
    whose: operator
    texts:
      - 'In a readonly state: different versions detected in cluster'
    meaning: While the controllers of a cluster have different releases, nothing can be changed. Open connections go on.
    causes:
      - cause: an upgrade is under way, or stopped half way
        check: the column `Version` in ziti agent cluster list
    steps:
      - do: See which controllers have an old release.
        command: ziti agent cluster list
        machine: on a controller's host
      - do: Upgrade those to the newest of the releases, one after the other.
        machine: on the hosts that are behind
        danger: >-
          Save the data first (`ziti agent controller snapshot-db`). Do not go back to the older release: it may not read
          the newer data. Wait until each is connected again before the next.

  - id: controller-too-old-for-the-other
    because: its release is too old for the other controller
    whose: operator
    texts:
      - no conn id in connect request
      - no conn id in disconnect request
    meaning: >-
      The controller that wrote the line is older than 1.2.1, the other one is not. They cannot exchange data: the other one
      stays empty or falls behind.
    causes:
      - cause: an upgrade of the cluster stopped half way, or a newer controller was added to an old cluster
        check: '`ziti version` on each controller''s host'
    steps:
      - do: See which release each controller has.
        command: ziti version
        machine: on each controller's host
      - do: Upgrade the older ones to the release of the newest, one after the other.
        machine: on the hosts that are behind
        danger: >-
          Save the data first (`ziti agent controller snapshot-db`). Do not go back to the older release: it may not read
          the newer data. Wait until each is connected again before the next.

  - id: controller-too-busy
    because: the controller is overloaded
    whose: target
    texts:
      - Too many requests to alter state have been issued
      - rate limit has been exceeded
      - The requested operation took too much time to reply
      - timed out enqueuing operation
      - '429 Too Many Requests'
    meaning: The controller refuses requests, or does not finish them in time, because too many come at once.
    causes:
      - cause: all clients or routers come back at once, as after a restart
        check: it ends after minutes
      - cause: a script or a broken client sends requests all the time
        check: the addresses or identities that are in its log most often
      - cause: a slow disk or too small a host
        check: uptime; iostat -x 1 3
    steps:
      - do: Wait some minutes if the controller or the network has just been restarted.
        danger: 'Do not restart the controller again: all clients would come back at once again.'
      - do: If it stays, look at the load of its host.
        command: uptime; top -b -n 1 | head -15
        machine: on the controller's host
      - do: Stop the script or client that sends requests all the time.
        danger: Make sure that nobody needs it at the moment.

  - id: name-taken
    because: that name or value is already in use
    whose: operator
    texts:
      - duplicate value '%s' in unique index on %s store
      - 'the value ''%s'' for ''%s'' is invalid: name must be unique'
    meaning: Another object of this kind already has this name, external id or user name. Nothing was changed.
    causes:
      - cause: it was made before, by somebody else or in an earlier try
        check: ziti edge list identities 'name="NAME"'
      - cause: a script creates it again at each run
        check: the same name again and again
    steps:
      - do: 'See what already has the name: it may be just what you need.'
        command: ziti edge list identities 'name="{.name}"'
        machine: any machine where you are logged in
      - do: Otherwise choose another name.

  - id: thing-missing
    because: something that it refers to does not exist
    whose: operator
    texts:
      - with id %s not found
      - with name %s not found
      - no %s found with the given ids
    meaning: The request names a service, identity, router or another object that does not exist.
    causes:
      - cause: it was deleted in the meantime
        check: ziti edge list services 'id="ID"'
      - cause: a typing mistake
        check: the value in the text
    steps:
      - do: See whether it exists, with the word in front of `with` as its kind.
        command: ziti edge list services 'id="{.id}"'
        machine: any machine where you are logged in
      - do: If it was deleted, remove it from everything that still names it.

  - id: value-refused
    because: a value in the request is not allowed
    whose: operator
    texts:
      - the value '%s' for '%s' is invalid
      - INVALID_FIELD
    meaning: >-
      The controller refused a request because of one value in it. Nothing was changed. The words after the last colon say
      what is wrong.
    causes:
      - cause: a mistake of the person or script that asked
        check: the value in the text
      - cause: '`INVALID_FIELD` when a client dials or hosts a service: the identity may not do that any more'
        check: ziti edge policy-advisor identities IDENTITY SERVICE -q
    steps:
      - do: Correct the value and ask again.

  - id: program-stopping
    because: the program was just stopping
    whose: self
    texts:
      - rate limiter shutting down
      - raft is already shutdown
    meaning: The program was being stopped, and cancelled its tasks. This is an effect, not a cause.
    causes:
      - cause: somebody or the service manager stopped it
        check: the lines around it

  - id: change-missing-in-cluster-data
    because: it lacks a change that the others build on
    whose: target
    texts:
      - log not found
    meaning: >-
      The data of a controller lacks an older change that the leader builds on. Usually the leader then sends what is
      missing, and it is over within seconds. If it never ends, the two may belong to different clusters.
    causes:
      - cause: it was down for a while and is catching up
        check: the lines end within seconds or minutes
      - cause: it had founded a cluster of its own before it was added to this one
        check: an early line on each of the two says that it founds a cluster
    steps:
      - do: See whether the lines go on, and whether all controllers are connected.
        command: ziti agent cluster list
        machine: on a controller's host
        danger: 'Do not run `cluster init` on any of them: that would found another cluster.'
      - do: If they go on, save the data of both before you change anything.
        command: ziti agent controller snapshot-db
        machine: on both controllers' hosts

  - id: cluster-message-unreadable
    because: it got a message that it could not read
    whose: self
    texts:
      - unknown rpc type %d
      - msgpack decode error
    meaning: >-
      A message between two controllers could not be read, usually after their connection broke and was made again.
      Healthy clusters have such lines, too.
    causes:
      - cause: the connection between the two broke just before
        check: the lines before it

  - id: already-connected
    because: the two are already connected
    whose: self
    texts:
      - connection from peer %s @ %s already present
    meaning: Two controllers dialled each other at the same time, and one of the two connections is enough.
    causes:
      - cause: both dialled at once, as after a restart
        check: nothing else is wrong

  - id: program-starting
    because: the program was still starting
    whose: self
    texts:
      - bindHandler not initialized, cannot initialize new channels
      - bindHandler not initialized, can't accept controller connection
    meaning: The controller was not ready for connections to other controllers yet. It tries again by itself.
    causes:
      - cause: it was started just before
        check: it ends after seconds

  - id: nothing-new-to-save
    because: nothing has changed since the last copy
    whose: self
    texts:
      - nothing new to snapshot
    meaning: A copy of the data was asked for, and the last one is still up to date.
