version: 1

signatures:
  - id: private-key-in-log
    title: A file with CAs holds something else, and it is logged
    category: controllers
    severity: error
    program: controller
    attempt: load certificates
    texts:
      - encountered an invalid PEM block type loading configured CAs, block will be ignored # controller/config/config_edge.go
      - block could not be parsed as a certificate, block will be ignored # controller/config/config_edge.go
      - block is not a CA, block will be ignored # controller/config/config_edge.go
    capture: [type, block]
    normal: >-
      `block is not a CA` for an extra certificate. If it is the signing certificate itself, nobody will trust the
      certificates that the controller issues.
    harmless:
      - {when: {text: block is not a CA}}
    meaning: >-
      One of the files with CA certificates (`identity.ca`, `edge.enrollment.signingCert.cert` or `.ca`) also contains
      something else. The controller does not use that part, but prints it in full in the field `block`. If `type` ends in
      `PRIVATE KEY`, a private key is now in the log, and everywhere the log is sent.
    causes:
      - cause: certificate and key are in one file
        check: grep -c "PRIVATE KEY" FILE
      - cause: '`not a CA`: a server or client certificate in the bundle'
        check: openssl storeutl -noout -text -certs FILE | grep -E "Subject:|CA:"
    steps:
      - do: >-
          Look at `type`. If it has no `PRIVATE KEY`, just remove the extra certificate from the file. Nothing else is
          needed.
        command: grep -c "PRIVATE KEY" {.file}
        machine: on the controller's host, for each of the files named above
        danger: >-
          If it is the signing certificate itself, do not remove it but put the right one there: this one is no CA, so
          nobody trusts what the controller signs with it.
      - do: Otherwise remove the key from the CA file at once, and see who can read the log.
        machine: on the controller's host
        danger: 'If a setting names the key, keep it in a file of its own: the controller does not start without it.'
      - do: If it was the key of a server or client certificate, make a new key and certificate with the same CA.
      - do: >-
          If it was the key of a CA, such as the signing certificate, plan a new CA: anybody who has the key can make
          valid identities.
        danger: >-
          A new CA means new certificates for all routers and clients. Keep the old one among the trusted CAs until all
          have changed, or they are cut off.
      - do: Then remove the lines from the log and from every place that collects it.

  - id: delayed-cleanup-repeats
    title: The controller repeats the same cleanup endlessly
    category: controllers
    severity: error
    program: controller
    attempt: clean up after ended sessions
    texts:
      - could not delete event # controller/db/eventual_eventer.go
      - '%s event records were queried and only %s events were loaded' # controller/db/eventual_eventer.go
      - error could not load event id %s # controller/db/eventual_eventer.go
      - error adding event for EventualEventerBbolt # controller/db/eventual_eventer.go
    capture: [id]
    normal: A few lines with `database not open` while the controller stops or loads a snapshot.
    harmless:
      - {when: {text: database not open}}
      - {stop: 30s}
      - {lasts: 1m}
    meaning: >-
      The controller keeps a list of later cleanups in its database, such as deleting the sessions of an ended login. One
      was done but could not be removed from the list. The same cleanups then run again at once, without a pause, so the
      log fills and a processor core stays busy.
    causes:
      - cause: the disk is full or read-only
        check: df -h DIR; findmnt -T DATABASE
      - cause: the database is damaged
        check: '`ziti fabric db start-check-integrity`, then `ziti fabric db check-integrity-status`'
    steps:
      - do: See whether the disk is full or read-only.
        command: df -h {.dir|the directory}; findmnt -T {.database|the database file}
        machine: on the controller's host
      - do: Make the database writable again, and restart the controller.
        command: sudo systemctl restart ziti-controller
        machine: on the controller's host
        danger: Nobody can log in to it for some seconds. Connections go on.
        takes: stop
      - do: Check the database. This changes nothing. If it finds errors, see `model-reference-missing`.
        command: ziti fabric db start-check-integrity && sleep 30 && ziti fabric db check-integrity-status
        machine: where you are logged in
    beside: Other writes fail in the same minute.

  - id: event-refused-by-broker
    title: The message broker refuses an event, again and again
    category: controllers
    severity: error
    program: controller
    attempt: write events
    texts:
      - error sending message to service bus # controller/events/servicebus_logger.go, from 1.7.0
    capture: [body, destination, status_code]
    harmless:
      - {lasts: 1m}
    meaning: >-
      The message broker refuses one event, and the controller sends the same event again at once and forever. Every event
      after it waits and is then lost, and the log fills with copies of `body`.
    causes:
      - cause: the event is larger than the broker allows
        check: size of `body` against the limit of the queue
      - cause: the queue is full or closed for writing
        check: '`status_code` and `error`'
    steps:
      - do: 'Find out why: compare the size of `body` with the limit of the queue, and read `status_code` and `error`.'
      - do: Change the limit or the queue at the broker.
      - do: Restart the controller to drop the event that is stuck.
        command: sudo systemctl restart ziti-controller
        machine: on the controller's host
        danger: The events that wait behind it are lost with it. Nobody can log in to this controller for some seconds.
        takes: stop
      - do: If it happens again, leave this type of event out of the handler.
        machine: in the configuration, section `events`
    beside: >-
      `failed to output event` with `queue full` follows for the events after it. `error sending message to amqp` is the
      same with the other kind of broker. The network itself is not affected.

  - id: certificate-renewal-not-noticed
    title: A renewed certificate will not be noticed by itself
    category: controllers
    severity: warning
    program: common
    attempt: renew a certificate
    texts:
      - 'could not enable file watching on enrollment signing cert: %s%s' # controller/config/config_edge.go, from 1.1.5
      - 'could not enable file watching on bind point identity: %s' # xweb/v3
      - could not enable file watching on default identity # xweb/v3
      - identity file watcher received an error # identity identity_watcher.go:80
      - identity file watcher received !ok from events, no further information # identity identity_watcher.go
      - identity file watcher received !ok from errors, no further information # identity identity_watcher.go
    normal: The `!ok` lines while the process stops.
    harmless:
      - {when: {msg: 'received !ok'}, stop: 30s}
    meaning: >-
      The process watches its certificate and key files to load a new certificate without a restart, and this does not
      work now. It uses the certificate that it has, until that expires.
    causes:
      - cause: the system has no more file watches for this user
        check: >-
          sysctl fs.inotify.max_user_instances fs.inotify.max_user_watches; the `error` then says `too many open files` or `no
          space left on device`
      - cause: a file is missing or cannot be read
        check: the `error` field
    steps:
      - do: See when the certificate expires.
        command: openssl x509 -noout -enddate -in {.cert|the certificate}
        machine: on the host of the program
      - do: After each renewal restart the program, before the old certificate expires.
        command: sudo systemctl restart ziti-controller
        machine: on the host; with `router` for a router
        danger: A router's restart cuts the connections that run through it.
        takes: stop
        member: "{.another}"
    beside: >-
      `identity file watcher received event, queuing reload` (info) shows that it works. Even then the controller can miss
      a renewal: if a file is replaced and not overwritten (`mv`, Kubernetes secrets, most certificate tools), it is no
      longer watched after the first time, and the CA file is never watched.

  - id: upgrade-found-inconsistency
    title: The upgrade found contradictions in the database
    category: controllers
    severity: warning
    program: controller
    attempt: open or upgrade the database
    texts:
      - 'unfixable error during authenticator index rebuild:' # controller/db/migrations.go, from 1.6.8
      - unfixable error during policy role-attribute index rebuild # controller/db/migration_policy_role_attr_indexes.go, from 2.1.0-pre1
      - unfixable service store integrity issue during edge service collapse # controller/db/migration_collapse_fabric_edge_services.go, from 2.1.0-pre1
      - unexpectedly fixed service store integrity issue during edge service collapse # controller/db/migration_collapse_fabric_edge_services.go, from 2.1.0-pre1
      - 'service collapse migration: replaced unexpected pre-existing %s "%s" on service %s with edge service data' # controller/db/migration_collapse_fabric_edge_services.go, from 2.1.0-pre1
      - 'unfixable error during orphaned ottca enrollment integrity check: %s' # controller/db/migration_v16.go
    capture: [error, store, field]
    normal: The texts with `unexpectedly fixed` and `replaced` are repairs that succeeded.
    harmless:
      - {when: {msg: unexpectedly fixed}}
      - {when: {msg: replaced unexpected pre-existing}}
    meaning: >-
      While the database was upgraded, entries were found that contradict each other. The upgrade went on; what the text names
      may be wrong or missing.
    causes:
      - cause: an old inconsistency that nobody had noticed
        check: '`ziti fabric db start-check-integrity`, then `ziti fabric db check-integrity-status`'
    steps:
      - do: Keep the copy `<database>-YYYYMMDD-HHMMSS` that was made before the upgrade.
        command: sudo ls -l {.datadir|the directory of cluster.dataDir}
        machine: on the controller's host
      - do: Check the database, and read the result. This changes nothing.
        command: ziti fabric db start-check-integrity && sleep 30 && ziti fabric db check-integrity-status
        machine: where you are logged in
      - do: To repair, run the check with `-f`. It copies the database first.
        command: ziti fabric db start-check-integrity -f
        machine: where you are logged in; in a cluster on each member, one after the other
        danger: >-
          It removes or corrects references to things that no longer exist, and it changes only the controller that you
          are logged in to: repair all members, or they will differ.
    beside: '`snapshotting database to file` names the copy.'

  - id: model-reference-missing
    title: An entry of the database refers to a missing one
    category: controllers
    severity: warning
    program: controller
    attempt: apply a change to the model
    texts:
      - identity for router with id %s not found # controller/db/edge_router_store.go
      - identity matching router with name %s is not a router identity, not updating name # controller/db/edge_router_store.go
      - config id %s was referenced by identity %s, but no longer exists # controller/db/identity_store.go
      - could not get terminators service %s for terminator %s while deleting terminator # controller/db/terminator_store.go
      - could not find strategy %s on service %s for terminator %s while deleting terminator # controller/db/terminator_store.go
      - could not find service %s for terminator %s while deleting # controller/db/terminator_store.go
    normal: Once, when a service and its terminators were deleted at the same moment.
    harmless:
      - {lasts: 1m}
    meaning: An entry of the database refers to another one that is not there. The change itself was made.
    causes:
      - cause: an inconsistency from an earlier release or a repaired database
        check: '`ziti fabric db start-check-integrity`, then `ziti fabric db check-integrity-status`'
    steps:
      - do: Check the database, and read the result. This changes nothing.
        command: ziti fabric db start-check-integrity && sleep 30 && ziti fabric db check-integrity-status
        machine: where you are logged in
      - do: To repair, run the check with `-f`. It copies the database first.
        command: ziti fabric db start-check-integrity -f
        machine: where you are logged in; in a cluster on each member, one after the other
        danger: >-
          It removes or corrects references to things that no longer exist, and it changes only the controller that you
          are logged in to: repair all members, or they will differ.

  - id: agent-listener-gone
    title: The program no longer answers `ziti agent`
    category: controllers
    severity: warning
    program: common
    attempt: answer a request
    texts:
      - error accepting gops connection, closing gops listener # common/agent/agent.go
      - error closing gops listener # common/agent/agent.go
    capture: [error]
    normal: While the process stops.
    harmless:
      - {stop: 30s}
      - {when: {error: use of closed network connection}} # which it closes only then
    meaning: >-
      The process no longer answers `ziti agent …` until it is restarted. Everything else works. It is the same for
      controller, router and tunneler.
    causes:
      - cause: the process has no more file handles
        check: '`too many open files` in `error`; ls /proc/PID/fd | wc -l'
    steps:
      - do: Restart the program when few people work. Everything else goes on.
        command: sudo systemctl restart ziti-controller
        machine: on its host; with `router` for a router
        danger: A router's restart cuts the connections that run through it.
        takes: stop
        member: "{.another}"

  - id: first-administrator-input
    title: The first administrator was not created
    category: controllers
    severity: warning
    program: controller
    attempt: set up a new controller
    texts:
      - Name must be 4 or more characters # controller/subcmd/init.go
      - Name must be 100 or less characters # controller/subcmd/init.go
      - passwords did not match # controller/subcmd/init.go
      - could not read configuration file [%s] # controller/subcmd/init.go
      - could not request or did not receive the username from shell # controller/subcmd/init.go
      - could not request or did not receive the password from shell # controller/subcmd/init.go
      - could not request or did not confirmed the password from shell # controller/subcmd/init.go
    meaning: >-
      `ziti controller edge init` (also `ziti setup controller database`) did not create the administrator. It is only for
      a standalone controller, and the controller must be stopped while it runs.
    causes:
      - cause: the name or the repeated password does not fit
        check: the text
      - cause: no terminal to ask on, as in a script or container
        check: give `-u USER -p PASSWORD`
      - cause: 'the controller still runs: then the command ends in a panic `unable to open controller database … (timeout)`'
        check: systemctl is-active ziti-controller
    steps:
      - do: On a standalone controller stop the service first.
        command: sudo systemctl stop ziti-controller
        machine: on the controller's host
        danger: 'If the configuration has a section `cluster` or `raft`, do not stop it: do the last step instead.'
        takes: stop
      - do: Run the command with all its answers. The end of the line gives the files back to the user of the service.
        command: sudo sh -c 'cd /var/lib/ziti-controller && { ziti controller edge init config.yml -u {.user|the user name} -p {.password}; chown -R --reference=. .; }'
        machine: on the controller's host
        danger: Without the end of this command the database belongs to root, and the service cannot open it.
      - do: Start the controller.
        command: sudo systemctl start ziti-controller
        machine: on the controller's host
      - do: >-
          On the first node of a new cluster do this instead, while the controller runs. The other nodes get the administrator
          from there.
        command: ziti agent cluster init {.user|the user name} {.password} {.name}
        machine: on the controller's host, as root
        danger: 'Not on a node that should join a cluster: it would found a second one.'
        versions: '>=1.4'

  - id: quickstart-failed
    title: The trial network did not come up
    category: controllers
    severity: warning
    program: controller
    attempt: run a quickstart
    texts:
      - 'timed out waiting for controller: %s' # ziti/run/quickstart.go, from 0.34.0
      - 'timed out waiting for router on port: %s' # ziti/run/quickstart.go, from 1.5.0
      - failed to join cluster after %s attempt(s) # ziti/run/quickstart.go, from 2.1.0-pre1
      - 'controller exited with error: %s' # ziti/run/quickstart.go, from 2.0.0
      - 'router exited with error: %s' # ziti/run/quickstart.go, from 2.0.0
      - 'join attempt %s failed: %s, retrying' # ziti/run/quickstart.go, from 2.1.0-pre1
      - 'could not check for root-ca: %s' # ziti/run/quickstart.go, from 1.2.1
      - could not read persisted controller address from '%s', using flag/default values # ziti/run/quickstart.go, from 2.1.0-pre1
      - could not read persisted router address from '%s', using flag/default values # ziti/run/quickstart.go, from 2.1.0-pre1
      - not all nodes stopped within %s, leaving the environment in place rather than deleting it under a running node # ziti/run/quickstart_cluster.go, from 2.1.0-pre1
    normal: '`join attempt N failed: …, retrying` while the first node starts.'
    harmless:
      - {when: {msg: ', retrying'}}
    meaning: >-
      The network of `ziti edge quickstart` did not start or ended. The reason is in the lines of the controller or router
      before it. Without `--home` the whole network is deleted at the end, after a failed start too (`Removing temp
      directory at: …`).
    causes:
      - cause: ports 1280 or 3022 are taken by an earlier quickstart
        check: ss -ltnp
      - cause: the address does not resolve to this host
        check: getent hosts ADDRESS
      - cause: '`--home` was made with other addresses or by another release'
        check: ls HOME
    steps:
      - do: See whether an earlier quickstart uses the ports.
        command: ss -ltnp
        machine: on this host
      - do: Choose other ports, and a directory for everything that you want to keep.
        command: ziti edge quickstart --home {.dir|the directory} --ctrl-port {.port} --router-port {.port}
        machine: on this host
        danger: >-
          Stop an earlier quickstart only if nobody needs its network: without `--home` all its data is deleted when it
          ends. Do not use a quickstart for real work.

  - id: log-queue-full
    was: [log-lines-dropped]
    title: Lines are missing from this log
    category: controllers
    severity: warning
    program: common
    attempt: write the log
    when:
      - {msg: message drop summary}
    effect: lines-dropped
    texts:
      - logging queue full, message drop summary # foundation logging/handler.go:273, from 2.1.0-pre1
      - 'logging: downstream handler error: %s' # foundation logging, from 2.1.0-pre1
    capture: [info, debug, trace, since, drain_errors]
    harmless:
      - {lasts: 5m}
    meaning: >-
      The process logs faster than the output can take it, and left out lines since the last summary; the fields count
      them by level. With the default settings only `info` and below are dropped, warnings and above never. For that time
      a missing `info` line proves nothing. It is the same for controller, router and tunneler.
    causes:
      - cause: 'a slow reader: a pipe, a busy journal, a remote log driver'
        check: journalctl --disk-usage; load of the log service
      - cause: '`debug` or `trace` is on'
        check: ziti agent set-log-level info --pid PID
    steps:
      - do: Set a lower log level.
        command: ziti agent set-log-level info --pid {.pid|the process id}
        machine: on the host of the program, as root
      - do: >-
          If that is not enough, start it with a longer queue (`--log-queue-size`, normally 4096), or with
          `--log-block-threshold info`, which waits with `info` lines instead of dropping them.
        machine: in the command of the service
        danger: While it waits for a slow log, the program itself becomes slow.
    samples:
      match:
        - '{"time":"2026-11-22T19:35:05.123456789Z","level":"WARN","msg":"logging queue full, message drop summary","channel":"logging","dropped":120}'
      other:
        - '{"time":"2026-11-22T19:35:05.123456789Z","level":"WARN","msg":"amqp queue full. Message dropped","channel":"events"}'

  - id: cleaner-failed
    title: A regular cleanup failed
    category: controllers
    severity: warning
    program: controller
    attempt: clean up after ended sessions
    texts:
      - error running policy enforcer # controller/server/controller.go
      - could not add revocation enforcer # controller/server/controller.go, from 1.6.15
      - could not add session enforcer # controller/server/controller.go
    capture: [enforcerName, cause]
    normal: '`database not open` while the controller stops or loads a snapshot.'
    harmless:
      - {when: {text: database not open}}
      - {stop: 30s}
    meaning: >-
      A regular cleanup, named in `enforcerName`, failed this time and runs again by itself. With `could not add …` it was
      never set up: then ended sessions or revocations stay in the database, which grows.
    causes:
      - cause: the database cannot be read or written
        check: the `cause` field
      - cause: the cluster has no leader, so nothing can be changed
        check: other changes fail too; ziti agent cluster list
      - cause: '`could not add revocation enforcer`: `edge.oidc.revocationEnforcerFrequency` is above one hour'
        check: '`error frequency too large` in `cause`'
    steps:
      - do: 'Act on `cause`: restore the leader of the cluster, or make the database writable.'
        command: ziti agent cluster list; df -h {.datadir|the directory of cluster.dataDir}
        machine: on the controller's host, as root
      - do: >-
          After `could not add revocation enforcer` set `edge.oidc.revocationEnforcerFrequency` to one hour or less, and
          restart.
        command: sudo systemctl restart ziti-controller
        machine: on the controller's host
        danger: Nobody can log in to it for some seconds.
        versions: '>=1.6.15'
        takes: stop

  - id: request-refused
    title: The controller refused a request
    category: controllers
    severity: info
    program: controller
    attempt: answer a request
    texts:
      - {text: '%s error performing %s: (%s)', weak: true} # common/handler_common/common.go
      - {text: '%s error (%s)', file: common/handler_common/common.go}
    capture: [operation]
    normal: 'A typing mistake in a command, and `(server too busy)` for some minutes after a restart: routers ask again.'
    harmless:
      - {start: 10m, when: {text: server too busy}}
      - {lasts: 5m, same: [operation]}
    meaning: >-
      A router, `ziti agent …` or another command asked for something that could not be done. First comes who asked
      (`agent`, `ctrl`, `mgmt`), then what, then the reason in parentheses; the one who asked gets the same reason.
    causes:
      - cause: '`(server too busy)`: more changes wait than the controller allows, as after a restart with many hosted services'
        check: metric `command.limiter.queued_count`; the line stops by itself
      - cause: any other reason
        check: the text in parentheses
    steps:
      - do: 'Act on the reason in parentheses. `(server too busy)` needs nothing: routers ask again.'

  - id: preferred-leader-not-used
    was: [no-preferred-connected, preferred-transfer-failed]
    title: Another controller leads than the preferred one
    category: controllers
    severity: info
    program: controller
    attempt: choose a leader
    texts:
      - leadership transfer to preferred leader failed, will try next # controller/raft/raft.go, from 2.0.0
      - no preferred leader peers are connected, retaining leadership # controller/raft/raft.go, from 2.0.0
    capture: [targetPeer, error]
    normal: Always.
    meaning: The leader is not marked as preferred, and no preferred controller could take over. The cluster works normally.
    causes:
      - cause: the preferred controllers are down or not connected
        check: ziti agent cluster list
    steps:
      - do: Later, if you want, let the preferred one lead.
        command: ziti agent cluster transfer-leadership {.node-id|the id of the node}
        machine: on any member, as root
        danger: For some seconds nothing can be changed.

  - id: quickstart-leftovers
    title: A file of the trial network could not be handled
    category: controllers
    severity: info
    program: controller
    attempt: run a quickstart
    texts:
      - 'failed to remove router JWT after enrollment: %s' # ziti/run/quickstart.go, from 2.0.0
      - 'could not open log file for node %s: %s' # ziti/run/quickstart_cluster.go, from 2.1.0-pre1
    meaning: >-
      A file of the quickstart could not be removed or opened. The network runs; a node without its log file writes to the
      terminal only.
    causes:
      - cause: the directory belongs to another user, usually after an earlier run with sudo
        check: ls -l FOLDER
    steps:
      - do: Correct the owner of the directory before the next start.
        command: sudo chown -R "$USER" {.folder|the directory}
        machine: on this host
      - do: 'If an enrolment token was left, delete that one .jwt file: with it the next start can enrol again.'
        machine: in that directory

  - id: settings-replaced-by-limits
    title: A setting was out of range and was replaced
    category: controllers
    severity: info
    program: controller
    attempt: read the configuration
    texts:
      - field [edge.oidc.accessTokenDuration] is too short, setting to 1m # controller/config/config_edge.go, from 1.6.2
      - field [edge.oidc.idTokenDuration] is too short, setting to 1m # controller/config/config_edge.go, from 1.6.2
      - field [edge.oidc.refreshTokenDuration] is too short [%s], must be larger than access token duration by 1 minute, setting to %s # controller/config/config_edge.go, from 1.6.2
      - field [edge.oidc.revocationBucketInterval] is too short, setting to 1s # controller/config/config_edge.go, from 1.6.15
      - field [edge.oidc.revocationEnforcerFrequency] is too short, setting to 10s # controller/config/config_edge.go, from 1.6.15
      - invalid value '%s' for identity status config scan interval, must be at least %s # controller/config/config_edge.go, from 1.2.0
      - invalid value '%s' for identity status config scan interval # controller/config/config_edge.go, from 1.2.0
      - invalid value '%s' for identity status config unknown timeout # controller/config/config_edge.go, from 1.2.0
      - 'invalid value ''%s'' for identity status config source, valid values: [''heartbeats'', ''connect-events'', ''hybrid'']' # controller/config/config_edge.go, from 1.2.0
      - invalid or empty 'smart' stanza # controller/config/config_network.go
      - invalid 'routerMessaging' stanza # controller/config/config_network.go
    meaning: >-
      A setting in the configuration was out of range or unreadable. The controller replaced it by the value in the text or by
      its default, and goes on.

  - id: start-delayed
    title: The controller waits before it starts
    category: controllers
    severity: info
    program: controller
    texts:
      - could not parse DELAY_START_SECONDS, using default value of 10s # ziti/run/run_controller.go, from 2.0.0
      - invalid value '%s' for DELAY_START_SECONDS, using default value of 10s # ziti/run/run_controller.go, from 2.0.0
      - failed to set DELAY_START_SECONDS in env for child controller process # controller/raft/fsm.go, from 2.0.0
    meaning: >-
      The controller waits before it starts because the variable `DELAY_START_SECONDS` says so. The second text is wrong:
      the controller does use the value in it, so `600` waits ten minutes.
