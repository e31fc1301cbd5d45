# Errors from a running controller's background tasks.
version: 1

signatures:
  - id: private-key-in-log
    title: Controller logged a non-CA PEM block, possibly a private key
    category: controllers
    severity: error
    program: controller
    operation: load certificates
    texts:
      - encountered an invalid PEM block type loading configured CAs, block will be ignored # controller/config/config_edge.go
      - block could not be parsed as a certificate, block will be ignored # controller/config/config_edge.go
      - block is not a CA, block will be ignored # controller/config/config_edge.go
    capture: [type, block]
    harmless-note: >-
      The message `block is not a CA` is harmless for an extra certificate. If it refers to the signing certificate,
      certificates issued by the controller will not be trusted.
    harmless:
      - {when: {text: block is not a CA}}
    meaning: >-
      The controller ignored an unexpected block in `identity.ca`, `edge.enrollment.signingCert.cert` or
      `edge.enrollment.signingCert.ca`, but logged it in full. If `type` ends in `PRIVATE KEY`, that key is exposed
      wherever the log is sent.
    causes:
      - cause: One of those files contains a private key.
        check: run `grep -c "PRIVATE KEY" <file>`.
        if: {text: [PRIVATE KEY]}
      - cause: The CA bundle contains a server or client certificate.
        check: run `openssl storeutl -noout -text -certs <file> | grep -E "Subject:|CA:"`.
        if: {text: [not a CA]}
      - cause: A certificate in one of those files could not be parsed.
        headline: Controller ignored a CA certificate that it cannot parse
        if: {text: ['x509:']}
      - {id: certificate, if: {text: [could not be parsed as a certificate, block is not a CA]}}
    steps:
      - check: Check each CA file for a private key. An extra certificate can stay.
        command: grep -c "PRIVATE KEY" {.file}
        expect: 0 for a file without a key.
        run-on: the controller's host
        warning: >-
          if the rejected block is the signing certificate, replace it with a CA certificate. Nothing signed by a non-CA
          certificate will be trusted.
        for: not certificate
      - repair: If a key was logged, remove it from the CA file immediately and review who can read the log.
        command: '@change-file'
        run-on: the controller's host
        warning: >-
          if the configuration refers to that key, move it to a separate file. The controller will not start without
          it.
        for: not certificate
      - case: it was a server or client key
        repair: Issue a new key and certificate from the same CA. Treat the exposed key as lost.
        command: zlog rules show recipe-controller-certificate
        warning: keep the SANs and the SPIFFE ID, or peers and clients will reject the controller.
        for: not certificate
      - case: it was a CA or signing key
        repair: Plan a CA rotation, because anyone with the key can create valid identities.
        warning: >-
          rotation requires new certificates for all routers and clients. Keep trusting the old CA until they have all
          migrated, or they will be locked out.
        for: not certificate
      - repair: Purge the messages from the log and from every log collector.
        for: not certificate
      - repair: Find the logged `block` in those files. If the network needs that CA, install a valid copy.
        command: '@change-file'
        run-on: the controller's host
        warning: >-
          if the rejected block is the signing certificate, replace it with a CA certificate. Nothing signed by a non-CA
          certificate will be trusted.
        for: certificate
      - confirm: Confirm that the controller does not log the block at its next startup.

  - id: delayed-cleanup-repeats
    title: Controller is stuck in a background cleanup loop
    category: controllers
    severity: error
    program: controller
    operation: clean up expired API sessions
    texts:
      - could not delete event # controller/db/eventual_eventer.go
    capture:
      id: id
      database: {field: error, regex: ' (/[^\s:]+): '}
    harmless-note: A few messages with `database not open` are expected during a shutdown or snapshot restore.
    harmless:
      - {when: {text: database not open}}
      - {stop: 30s}
    retried: {}
    meaning: >-
      A completed cleanup task, such as deleting an API session's service sessions, could not be removed from the
      queue. It repeats continuously, flooding the log and consuming a CPU core.
    causes:
      - cause: The disk is full or read-only.
        check: run `df -h` and `findmnt -T` on the database file.
        confirmed-by: [no space left on device, read-only file system]
      - cause: The database is corrupt.
        check: run `ziti fabric db start-check-integrity`, then `ziti fabric db check-integrity-status`.
    steps:
      - check: Check whether the disk is full or read-only.
        command: '@df -h {.database,database|the database file}; @show-mount {.database,database|the database file}'
        expect: free space, and `rw` among the options.
        run-on: the controller's host
      - repair: If it is full or read-only, free up space or remount it, then restart the controller.
        command: '@restart ziti-controller'
        run-on: the controller's host
        warning: authentication to this controller fails for a few seconds, but existing connections stay up.
        impact: stop
      - recipe: recipe-repair-integrity
      - confirm: Confirm that the controller has stopped logging this message.
    see-also: Other writes fail at about the same time.

  - id: cleanup-task-failed
    title: Controller could not queue or load a background cleanup task
    category: controllers
    severity: error
    program: controller
    operation: clean up expired API sessions
    texts:
      - '%s event records were queried and only %s events were loaded' # controller/db/eventual_eventer.go
      - error could not load event id %s # controller/db/eventual_eventer.go
      - error adding event for EventualEventerBbolt # controller/db/eventual_eventer.go
    capture: [id]
    harmless-note: A few messages with `database not open` are expected during a shutdown or snapshot restore.
    harmless:
      - {when: {text: database not open}}
      - {stop: 30s}
    retried: {}
    meaning: >-
      If the task could not be added, deleting the API session failed too. If it could not be loaded, it is discarded,
      and the deleted API session's service sessions remain in the database.
    causes:
      - cause: The database is corrupt.
        check: run `ziti fabric db start-check-integrity`, then `ziti fabric db check-integrity-status`.
    steps:
      - recipe: recipe-repair-integrity
      - confirm: Confirm that the controller has stopped logging this message.
    samples:
      match:
        - '{"eventCount":2,"level":"warning","msg":"3 event records were queried and only 2 events were loaded","queriedCount":3,"time":"2026-11-22T19:35:05.123Z"}'

  - id: events-sender-reconnects
    title: Controller lost its connection to Service Bus
    category: controllers
    severity: info
    program: controller
    texts:
      - {text: Need to attempt reconnect to service bus, level: info} # controller/events/servicebus_logger.go, from 1.7.0
    harmless-note: One is expected after Service Bus has closed an idle connection.
    meaning: Sending an event failed with a connection error, which the controller does not log.
    samples:
      match: ['{"level":"info","msg":"Need to attempt reconnect to service bus","time":"2026-04-02T08:00:00.000Z"}']

  - id: event-refused-by-broker
    title: Service Bus repeatedly rejects a controller event
    category: controllers
    severity: error
    program: controller
    operation: write events
    texts:
      - error sending message to service bus # controller/events/servicebus_logger.go, from 1.7.0
    capture: [body, destination, status_code]
    retried: {}
    meaning: >-
      The controller retries the same event indefinitely with no delay, flooding the log with copies of `body`. Later
      events queue up and are eventually dropped.
    causes:
      - cause: The event exceeds the broker's size limit.
        check: compare the size of `body` with the queue's limit.
      - cause: The queue is full or disabled for writes.
        check: read the `error` field.
    steps:
      - repair: >-
          If the Service Bus queue is full or disabled, let its consumers catch up or enable it. If the logged `body`
          exceeds its message size limit, raise that limit.
      - repair: If the messages continue, restart the controller to discard the stuck event.
        command: '@restart ziti-controller'
        run-on: the controller's host
        warning: all queued events are lost too, and authentication to this controller fails for a few seconds.
        impact: stop
      - repair: If the problem recurs, remove this event type from the handler's subscriptions.
        run-on: in the `events` configuration
      - confirm: Confirm that new events reach the broker.
    see-also: >-
      Later events log `failed to output event` with `queue full`. The AMQP equivalent is `error sending message to
      amqp`. The network is unaffected.

  - id: certificate-renewal-not-noticed
    title: Certificate file watcher failed, so renewals need a restart
    category: controllers
    severity: warning
    program: common
    operation: renew a certificate
    texts:
      - could not enable file watching on identity # controller/config/config.go
      - 'could not enable file watching on enrollment signing cert: %s%s' # controller/config/config_edge.go, from 1.1.5
      - 'could not enable file watching on bind point identity: %s' # xweb/v3
      - could not enable file watching on default identity # xweb/v3
      - identity file watcher received an error # identity identity_watcher.go:80
      - identity file watcher received !ok from events, no further information # identity identity_watcher.go
      - identity file watcher received !ok from errors, no further information # identity identity_watcher.go
    capture: # with the message, which tells inotify's limits from those on file descriptors and disk space
      error:
        - {field: error, regex: too many open files, text: 'could not enable file watching: too many open files'}
        - {field: error, regex: no space left on device, text: 'could not enable file watching: no space left on device'}
        - error
    harmless-note: The `!ok` messages are expected during shutdown.
    harmless:
      - {when: {msg: 'received !ok'}, stop: 30s}
    meaning: >-
      The process may miss changes to its certificate and key files, and then keeps using the loaded certificate until
      it restarts.
    causes:
      - cause: The user has reached the inotify limits.
        check: run `sysctl fs.inotify.max_user_instances fs.inotify.max_user_watches`.
        confirmed-by: [too many open files, no space left on device]
      - cause: A watched file is missing or unreadable.
        check: read the `error` field.
      - {id: too-many-open, if: {text: [too many open files, no space left on device]}}
    steps:
      - prevent: >-
          Raise the inotify limits for the next startup, unless they are already higher. Keep them in /etc/sysctl.d.
        command: sudo sysctl fs.inotify.max_user_instances=1024 fs.inotify.max_user_watches=1048576
        run-on: the affected host
        for: too-many-open
      - check: Check the certificate's expiration date.
        command: '@check-pem {.cert|the certificate} x509 -noout -enddate'
        expect: the date by which the new certificate must be in use.
        run-on: the affected host
        for: not too-many-open
      - repair: If the certificate is renewed while this process runs, restart it before the old one expires.
        command: '@restart {.unit|the systemd unit, such as ziti-router}'
        run-on: the affected host
        warning: restarting a router drops all connections through it.
        impact: stop
        member: '{.another}'
      - confirm: Confirm that the message does not recur after the next restart.
    see-also: >-
      A working watcher logs `identity file watcher received event, queuing reload` at info level. Even then, it never
      watches the CA file, and it loses track of a file once that file is replaced instead of overwritten, as `mv`,
      Kubernetes secrets and most certificate tools do.

  - id: upgrade-found-inconsistency
    title: Database migration found integrity errors
    category: controllers
    severity: warning
    program: controller
    operation: open or upgrade the database
    texts:
      - 'unfixable error during authenticator index rebuild:' # controller/db/migrations.go, from 1.6.8
      - unfixable error during policy role-attribute index rebuild # controller/db/migration_policy_role_attr_indexes.go, from 2.1.0-pre1
      - unfixable service store integrity issue during edge service collapse # controller/db/migration_collapse_fabric_edge_services.go, from 2.1.0-pre1
      - unexpectedly fixed service store integrity issue during edge service collapse # controller/db/migration_collapse_fabric_edge_services.go, from 2.1.0-pre1
      - 'service collapse migration: replaced unexpected pre-existing %s "%s" on service %s with edge service data' # controller/db/migration_collapse_fabric_edge_services.go, from 2.1.0-pre1
      - 'unfixable error during orphaned ottca enrollment integrity check: %s' # controller/db/migration_v16.go
    capture: [error, store, field]
    harmless-note: Messages containing `unexpectedly fixed` or `replaced` report successful repairs.
    harmless:
      - {when: {msg: unexpectedly fixed}}
      - {when: {msg: replaced unexpected pre-existing}}
    meaning: The upgrade continued, but the entities in the message may be incorrect or missing.
    causes:
      - cause: The database had an undetected inconsistency before the upgrade.
        check: run `ziti fabric db start-check-integrity`, then `ziti fabric db check-integrity-status`.
    steps:
      - check: Locate and keep the pre-upgrade backup, `<database>-YYYYMMDD-HHMMSS`.
        command: '@in-data ls -l {.datadir|the directory of the database}'
        run-on: the controller's host
      - recipe: recipe-repair-integrity
      - confirm: Repeat the read-only check, and confirm that it finds no errors.
    see-also: >-
      The `snapshotting database to file` message gives the backup's path. The migration already attempted a repair, so
      recreate any entity whose `unfixable` error remains.

  - id: model-reference-missing
    title: Controller database has a dangling reference
    category: controllers
    severity: warning
    program: controller
    operation: apply a data model change
    texts:
      - identity for router with id %s not found # controller/db/edge_router_store.go
      - identity matching router with name %s is not a router identity, not updating name # controller/db/edge_router_store.go
      - config id %s was referenced by identity %s, but no longer exists # controller/db/identity_store.go
      - could not get terminators service %s for terminator %s while deleting terminator # controller/db/terminator_store.go
      - could not find strategy %s on service %s for terminator %s while deleting terminator # controller/db/terminator_store.go
      - could not find service %s for terminator %s while deleting # controller/db/terminator_store.go
    harmless-note: A single message is expected when a service and its terminators are deleted concurrently.
    retried: {}
    meaning: An entity refers to another that is missing or unusable. The operation continued without it.
    causes:
      - cause: An earlier version or a database repair left inconsistent data.
        check: run `ziti fabric db start-check-integrity`, then `ziti fabric db check-integrity-status`.
      - {id: no-identity, if: {text: [identity for router with id]}}
    steps:
      - recipe: recipe-repair-integrity
        for: not no-identity
      - repair: Get the procedure that recreates the router's identity.
        command: zlog rules show tunneling-router-without-identity
        warning: that procedure restarts the router. On the wrong router, it deletes a working identity's attributes.
        for: no-identity
      - confirm: Confirm that the controller has stopped logging this message.

  - id: agent-listener-gone
    title: CLI agent listener has closed
    category: controllers
    severity: warning
    program: common
    operation: handle a request
    texts:
      - error accepting gops connection, closing gops listener # common/agent/agent.go
      - error closing gops listener # common/agent/agent.go
    capture: [error]
    harmless-note: This is expected during shutdown.
    harmless:
      - {stop: 30s}
      - {when: {error: use of closed network connection}} # closed only at shutdown
    meaning: >-
      The controller, router or tunneler will not respond to `ziti agent` until it restarts.
    causes:
      - cause: The process ran out of file descriptors.
        check: run `ls /proc/<pid>/fd | wc -l`.
        confirmed-by: [too many open files]
    steps:
      - repair: If you need `ziti agent`, restart the process during a quiet period.
        command: '@restart {.unit|the systemd unit, such as ziti-router}'
        run-on: the affected host
        warning: restarting a router drops all connections through it.
        impact: stop
        member: '{.another}'
        for: any
      - confirm: Confirm that the process responds to `ziti agent` again.

  - id: first-administrator-input
    title: Controller init failed to create the default admin
    category: controllers
    severity: warning
    program: controller
    operation: initialize a controller
    texts:
      - Name must be 4 or more characters # controller/subcmd/init.go
      - Name must be 100 or less characters # controller/subcmd/init.go
      - passwords did not match # controller/subcmd/init.go
      - could not read configuration file [%s] # controller/subcmd/init.go
      - could not request or did not receive the username from shell # controller/subcmd/init.go
      - could not request or did not receive the password from shell # controller/subcmd/init.go
      - could not request or did not confirmed the password from shell # controller/subcmd/init.go
    unless: # enrollment and authenticator commands print the same words
      - {msg: 'failed to complete enrollment, passwords did not match'}
      - {text: 'Error: passwords did not match'}
      - {text: 'error: passwords did not match'}
    meaning: >-
      `ziti controller edge init`, or `ziti setup controller database`, did not complete. The command works only on a
      stopped, standalone controller.
    causes:
      - cause: The display name (`-n`) has an invalid length.
        if: {text: [or more characters, or less characters]}
      - cause: The password and its confirmation differed.
        if: {text: [passwords did not match]}
      - cause: The command cannot prompt because it has no terminal, as in a script or container.
        check: it succeeds with `-u <user> -p <password>`.
        confirmed-by: [from shell]
      - cause: The configuration file is missing or invalid, as the `error` field shows.
        if: {text: [could not read configuration file]}
    steps:
      - case: the controller is standalone
        repair: Stop the service.
        command: '@stop ziti-controller'
        run-on: the controller's host
        warning: >-
          do not stop it if the configuration has a `cluster` or `raft` section. Use `ziti agent cluster init`
          instead.
        impact: stop
        unguarded: the controller has failed to start
      - case: the controller is standalone
        repair: Correct any configuration error and run the init command without prompts.
        command: sudo sh -c 'cd /var/lib/ziti-controller && { ziti controller edge init config.yml -u "$1" -p "$2"; chown -R --reference=. .; }' sh {.user|the username} {.password}
        run-on: the controller's host
        warning: keep the final `chown`. Without it, root owns the database and the service cannot start.
      - case: the controller is standalone
        repair: Start the controller.
        command: '@start ziti-controller'
        run-on: the controller's host
      - case: this is the first member of a new cluster
        repair: Initialize it while it is running. The administrator replicates to the other members.
        command: '@cluster init {.user|the username} {.password} {.name|a display name}'
        run-on: the controller's host
        warning: >-
          do not run this on a controller that should join an existing cluster. It would bootstrap a second cluster.
        versions: '>=1.4'
      - confirm: Confirm that the new administrator can log in with `ziti edge login`.

  - id: quickstart-failed
    title: Quickstart network hit a startup error or exited
    category: controllers
    severity: warning
    program: controller
    operation: run a quickstart
    texts:
      - 'timed out waiting for controller: %s' # ziti/run/quickstart.go, from 0.34.0
      - 'timed out waiting for router on port: %s' # ziti/run/quickstart.go, from 1.5.0
      - failed to join cluster after %s attempt(s) # ziti/run/quickstart.go, from 2.1.0-pre1
      - 'controller exited with error: %s' # ziti/run/quickstart.go, from 2.0.0
      - 'router exited with error: %s' # ziti/run/quickstart.go, from 2.0.0
      - 'join attempt %s failed: %s, retrying' # ziti/run/quickstart.go, from 2.1.0-pre1
      - 'could not check for root-ca: %s' # ziti/run/quickstart.go, from 1.2.1
    harmless-note: 'The message `join attempt N failed: …, retrying` is expected while the first controller starts.'
    harmless:
      - {when: {msg: ', retrying'}}
    meaning: >-
      Without `--home`, `ziti edge quickstart` deletes the whole network on exit, even after a failed startup
      (`Removing temp directory at: …`).
    causes:
      - id: root-ca-unreadable
        cause: The quickstart cannot access its root CA certificate, and continues by trying to create a new CA.
        if: {text: [could not check for root-ca]}
      - cause: An earlier quickstart is using port 1280 or 3022.
        check: run `ss -ltnp`.
      - cause: The address does not resolve to this host.
        check: run `getent hosts <address>`.
        if: {state: dns-fails}
      - cause: The `--home` directory was created with different addresses or by another version.
        check: list the directory's contents.
    steps:
      - repair: If the error names a path, make it accessible to the user that runs the quickstart.
        for: root-ca-unreadable
      - check: Read the preceding controller or router messages, which give the reason.
        for: not root-ca-unreadable
      - check: Check whether an earlier quickstart is using the ports.
        command: '@show-ports'
        expect: a `ziti` process on those ports if one is still running.
        run-on: the affected host
        for: not root-ca-unreadable
      - repair: Retry with different ports and a new `--home` directory, which starts an empty network and keeps it.
        command: ziti edge quickstart --home {.dir|the directory} --ctrl-port {.ctrl-port|a free port for the controller} --router-port {.router-port|a free port for the router}
        run-on: the affected host
        warning: >-
          do not stop an earlier quickstart that is still needed, because without `--home` its data is deleted on exit.
        for: not root-ca-unreadable
      - confirm: Confirm that the quickstart now starts its controller and router, and keeps running.

  - id: quickstart-address-not-read
    title: Quickstart could not read an address from its saved configuration
    category: controllers
    severity: warning
    program: controller
    operation: run a quickstart
    texts:
      - could not read persisted controller address from '%s', using flag/default values # ziti/run/quickstart.go, from 2.1.0-pre1
      - could not read persisted router address from '%s', using flag/default values # ziti/run/quickstart.go, from 2.1.0-pre1
    meaning: >-
      The quickstart continues with the address from its flags or the default. If the saved network uses another, the
      quickstart waits at the wrong address and times out.
    causes:
      - cause: The file in the message is missing, unreadable or was edited.
    steps:
      - repair: >-
          Repair the file, or pass the original `--ctrl-address`, `--ctrl-port`, `--router-address` and `--router-port`.
        run-on: the affected host
      - confirm: Confirm that the quickstart now starts its controller and router, and keeps running.
    samples:
      match:
        - '{"level":"warning","msg":"could not read persisted controller address from ''/home/ops/quickstart/ctrl.yaml'', using flag/default values","time":"2026-11-22T19:35:05.123Z"}'

  - id: quickstart-stop-timed-out
    title: Quickstart cluster nodes did not stop in time
    category: controllers
    severity: warning
    program: controller
    operation: run a quickstart
    texts:
      - not all nodes stopped within %s, leaving the environment in place rather than deleting it under a running node # ziti/run/quickstart_cluster.go, from 2.1.0-pre1
    meaning: The quickstart exited without deleting its directory. A node may still be running and holding its ports.
    steps:
      - check: Find the remaining quickstart processes by their ports, and stop them before the next run.
        command: '@show-ports'
        expect: a `ziti` process on those ports if one is still running.
        run-on: the affected host
        warning: another controller or router may use the same ports. Stop only the processes of this quickstart.
      - confirm: Confirm that those ports are free, and run the quickstart again.
    samples:
      match:
        - '{"level":"warning","msg":"not all nodes stopped within 30s, leaving the environment in place rather than deleting it under a running node","time":"2026-11-22T19:35:05.123Z"}'

  - id: log-queue-full
    aliases: [log-lines-dropped]
    title: Log messages were dropped
    category: controllers
    severity: warning
    program: common
    operation: write the log
    when:
      - {msg: message drop summary}
    effect: lines-dropped
    texts:
      - logging queue full, message drop summary # foundation logging/handler.go:273, from 2.1.0-pre1
      - 'logging: downstream handler error: %s' # foundation logging, from 2.1.0-pre1
    capture: [info, debug, trace, since, drain_errors]
    retried: {}
    meaning: >-
      The process is logging faster than its output can accept, or a write failed, so the log is incomplete for this
      period. The fields count dropped messages by level. By default, a full queue drops only `info` and below.
    causes:
      - id: downstream-handler-error
        cause: The process could not write to its log output.
        if: {text: [downstream handler error]}
      - cause: The log consumer is slow, such as a pipe, busy journal or remote log driver.
        check: run `journalctl --disk-usage` and review the log service's load.
      - cause: The log level is `debug` or `trace`.
        check: the drops stop after `ziti agent set-log-level info --pid <pid>`.
    steps:
      - repair: Free space on the log's disk, or restart the program that reads the log.
        for: downstream-handler-error
      - repair: If the log level is `debug` or `trace`, set it to `info`.
        command: '@agent set-log-level info --pid {.pid|the process ID}'
        run-on: the affected host
      - prevent: >-
          If drops continue, raise `--log-queue-size` (default 4096, no maximum), or set `--log-block-threshold info` to block
          instead of dropping `info` messages, which slows the process.
        command: '@change-unit'
        run-on: in the service's command line
      - confirm: Confirm that the process reports no more dropped messages.
    samples:
      match:
        - '{"time":"2026-11-22T19:35:05.123456789Z","level":"WARN","msg":"logging queue full, message drop summary","channel":"logging","dropped":120}'
      no-match:
        - '{"time":"2026-11-22T19:35:05.123456789Z","level":"WARN","msg":"amqp queue full. Message dropped","channel":"events"}'

  - id: cleaner-failed
    title: Controller's periodic cleanup (policy enforcer) failed
    category: controllers
    severity: warning
    program: controller
    operation: clean up expired API sessions
    texts:
      - error running policy enforcer # controller/server/controller.go
    capture: [enforcerName, cause]
    harmless-note: The error `database not open` is expected during a shutdown or snapshot restore.
    harmless:
      - {when: {text: database not open}}
      - {stop: 30s}
    meaning: >-
      The cleanup could not read the database, so service sessions that no policy allows any longer may remain. It runs
      again at the next startup.
    causes:
      - cause: A session refers to an API session or identity that was deleted.
        confirmed-by: [not found]
      - cause: The database is closed or corrupt.
        check: read the `cause` field.
    steps:
      - recipe: recipe-repair-integrity
      - confirm: Confirm that the message does not recur at the controller's next startup.

  - id: enforcer-not-started
    title: Controller could not schedule a periodic cleanup
    category: controllers
    severity: warning
    program: controller
    operation: clean up expired API sessions
    texts:
      - could not add revocation enforcer # controller/server/controller.go, from 1.6.15
      - could not add session enforcer # controller/server/controller.go
    capture: [enforcerName, cause]
    meaning: Without that cleanup, expired revocations or API sessions accumulate in the database.
    causes:
      - cause: The `edge.oidc.revocationEnforcerFrequency` setting exceeds one hour.
        if: {text: [could not add revocation enforcer]}
        confirmed-by: [frequency too large]
      - {id: could-not-add, if: {text: [could not add revocation enforcer]}}
      - {id: could-not-add-session, if: {text: [could not add session enforcer]}}
    steps:
      - repair: Set `edge.oidc.revocationEnforcerFrequency` to one hour or less and restart the controller.
        command: '@edit-config ziti-controller && @restart ziti-controller'
        run-on: the controller's host
        warning: authentication to this controller fails for a few seconds.
        impact: stop
        for: could-not-add
      - prevent: Report the message as an OpenZiti bug, because no setting affects the session enforcer's schedule.
        for: could-not-add-session
      - confirm: Confirm that the message does not recur at the controller's next startup.
    samples:
      match:
        - '{"cause":"error frequency too large, must be smaller than 1h0m0s","enforcerName":"RevocationEnforcer","level":"error","msg":"could not add revocation enforcer","time":"2026-11-22T19:35:05.123Z"}'

  - id: request-refused
    title: Controller could not complete a router or CLI request
    category: controllers
    severity: info
    program: controller
    operation: handle a request
    texts:
      - {text: '%s error performing %s: (%s)', generic: true} # common/handler_common/common.go
      - {text: '%s error (%s)', file: common/handler_common/common.go}
    unless: # covered by agent-op-failed and server-busy
      - {msg: " error performing cluster."}
      - {msg: " error performing init.edge"}
      - {msg: " error performing raft."}
      - {msg: " error performing db.snapshot"}
      - {msg: (server too busy)}
    capture: [operation]
    harmless-note: This is expected for a mistyped command.
    retried: {subject: [operation]}
    meaning: >-
      The message shows the channel (`agent`, `ctrl` or `mgmt`), the operation and, in parentheses, the reason that
      the caller also received.
    steps:
      - repair: Resolve the error in parentheses.

  - id: preferred-leader-not-used
    aliases: [no-preferred-connected, preferred-transfer-failed]
    title: Leadership could not be transferred to a preferred leader
    category: controllers
    severity: info
    program: controller
    operation: elect a leader
    texts:
      - leadership transfer to preferred leader failed, will try next # controller/raft/raft.go, from 2.0.0
      - no preferred leader peers are connected, retaining leadership # controller/raft/raft.go, from 2.0.0
    capture: [targetPeer, error]
    harmless-note: This message is always harmless.
    meaning: No preferred controller could take over, so the current leader remains. The cluster is operating normally.
    causes:
      - cause: No controller sets `preferredLeader`, which is the default.
        if: {text: [no preferred leader peers]}
      - cause: The preferred controllers are down or disconnected.
        check: run `ziti agent cluster list`.
    steps:
      - repair: No action is needed. Leadership moves automatically when a preferred controller connects.

  - id: quickstart-leftovers
    title: Quickstart could not remove a JWT or open a log file
    category: controllers
    severity: info
    program: controller
    operation: run a quickstart
    texts:
      - 'failed to remove router JWT after enrollment: %s' # ziti/run/quickstart.go, from 2.0.0
      - 'could not open log file for node %s: %s' # ziti/run/quickstart_cluster.go, from 2.1.0-pre1
    meaning: The network is running. A node without a log file logs only to the terminal.
    causes:
      - cause: Another user owns the directory, usually because of an earlier run with sudo.
        check: run `ls -l <dir>`.
        confirmed-by: [permission denied]
      - {id: failed-remove-router, if: {text: [failed to remove router JWT]}}
    steps:
      - repair: Fix the directory's ownership before the next run.
        command: '@on-host sudo chown -R "$USER" {.folder|the directory}'
        warning: this changes everything in the directory, so use it only on one that the quickstart created.
        run-on: the affected host
      - repair: >-
          If a router enrollment token was left behind, delete only that `.jwt` file so that the next run does not
          enroll with it again.
        run-on: in that directory
        for: failed-remove-router
        risky: true

  - id: settings-replaced-by-limits
    title: Controller overrode an invalid configuration value
    category: controllers
    severity: info
    program: controller
    operation: load the configuration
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
    meaning: A setting was invalid, so the controller is using the logged value or the default.

  - id: start-delayed
    title: Controller startup is delayed by DELAY_START_SECONDS
    category: controllers
    severity: info
    program: controller
    texts:
      - could not parse DELAY_START_SECONDS, using default value of 10s # ziti/run/run_controller.go, from 2.0.0
      - invalid value '%s' for DELAY_START_SECONDS, using default value of 10s # ziti/run/run_controller.go, from 2.0.0
    meaning: >-
      A value that is not a number delays startup by ten seconds. The `invalid value` message is misleading, because the
      controller does use that value: `600` delays startup by ten minutes.

diagnoses:
  # A send that succeeds logs nothing. An idle connection closes after ten minutes, so each handler may reconnect that
  # often. Only the `connected` message tells the handlers apart.
  - id: events-not-sent-to-service-bus
    title: Controller cannot send events to Service Bus
    program: any
    kind: fault
    severity: error
    retried: {}
    summary: >-
      {node} keeps reconnecting to Service Bus, as it does when sending an event fails with a connection error. Its
      `connected` message involves no traffic. Events are dropped once the buffer is full.
    resolved-summary: >-
      {node} kept reconnecting to Service Bus, as it does when sending an event fails with a connection error.
    remedy:
      - check: Test the outbound connection to the `Endpoint` of the handler's `connectionString`.
        command: '@test-port {namespace-host|the host in the connection string} 5671'
        expect: a successful connection.
        run-on: '{node}'
      - case: the test fails
        repair: Correct that `Endpoint`, or allow outbound connections to its port 5671.
        risky: true
      - case: otherwise
        repair: Add this host to the network rules of the Service Bus namespace.
        risky: true
      - confirm: Confirm that new messages arrive in the queue or topic.
    confirm:
      - command: '@log-recent ziti-controller 1h | @search reconnect'
        expect: a reconnect about once a minute
    alternatives:
      - cause: A firewall or proxy blocks port 5671, or the connection string names the wrong host.
        check: test that port from the controller's host.
    references: ["https://github.com/openziti/ziti/blob/main/controller/events/servicebus_logger.go"]
    when:
      - confidence: likely
        steps:
          - {see: events-sender-reconnects, at: node, as: lost, times: 8, in: 10m}
          - {see: events-sender-created, at: node, bind: {destination: destination}, times: 8, in: 10m, within: {of: lost, from: 0s, to: 30m}}
