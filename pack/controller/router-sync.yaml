# Synchronization of the data model and links with routers.
version: 1

signatures:
  - id: router-greeting-not-delivered
    aliases: [router-hello-timeout, router-sync-disconnected]
    title: Controller could not complete the hello exchange with a router
    category: access
    severity: warning
    program: controller
    operation: connect to a controller
    texts:
      - timed out sending serverHello message for edge router, queuing again # controller/sync_strats/sync_instant.go
      - timed out sending serverHello message for edge router, connection closed, giving up # controller/sync_strats/sync_instant.go
      - could not marshal serverHello # controller/sync_strats/sync_instant.go
      - {text: 'connecting router has closed control channel [id: %s], ignoring', values: [routerId]} # controller/sync_strats/sync_instant.go
      - attempting to start synchronization with edge router, but it has disconnected # controller/sync_strats/sync_instant.go
    capture: [routerName, routerId, routerChannelIsOpen]
    harmless-note: One occurrence per reconnect is expected.
    retried: {subject: [routerId]}
    meaning: A controller advertises a router to clients only after this exchange succeeds.
    causes:
      - cause: The router restarted or lost its connection.
        check: 'it reconnects within seconds, followed by `exiting synchronization, final status: SYNC_DONE`.'
      - cause: The network is slow or the router is overloaded.
        check: '`queuing again` repeats for the same `routerName`.'
    steps:
      - check: Check whether the router has completed a later exchange.
        command: ziti edge list edge-routers 'id="{routerId}"' -j
        expect: '`syncStatus` SYNC_DONE, in which case nothing needs repair.'
      - repair: If it has not, diagnose the router's log, and follow that answer.
        command: '@log-recent ziti-router 1h | zlog'
        run-on: the router's host
      - confirm: List the router again, and confirm that `syncStatus` is SYNC_DONE.
    see-also: The router logs `{quote:server-hello}` once it has connected.

  - id: router-answer-dropped
    title: Controller dropped a sync message from a router
    category: access
    severity: warning
    program: controller
    operation: connect to a controller
    texts:
      - received hello from router that is currently not tracked by the strategy, dropping hello # controller/sync_strats/sync_instant.go
      - received resync from router that is currently not tracked by the strategy, dropping resync # controller/sync_strats/sync_instant.go
      - received subscribe from router that is not connected, dropping subscribe # controller/sync_strats/sync_instant.go, from 2.1.0
      - could not determine edge-router membership for subscribing router, dropping subscribe # controller/sync_strats/sync_instant.go, from 2.1.0
    capture: [routerName, routerId]
    harmless-note: This is harmless if the router reconnects immediately.
    retried: {subject: [routerId]}
    meaning: >-
      The controller ignored a router's hello, resync or subscribe request. Until a later one succeeds, the router may
      appear online while it has stale data or is not advertised to clients.
    causes:
      - cause: The controller no longer tracked the connection, as happens when a router reconnects repeatedly.
        check: look for nearby `disconnect event` messages for the same router.
        if: {not-text: [could not determine edge-router membership]}
      - id: record-unreadable
        cause: The controller could not read the router's record from its database.
        if: {text: [could not determine edge-router membership]}
    steps:
      - check: Check the disk that holds the controller's database.
        command: '@df -h'
        expect: free space. Otherwise, make room, without deleting anything in the controller's data directory.
        run-on: the controller's host
        for: record-unreadable
      - check: Compare the router's edge status with its fabric status.
        command: ziti edge list edge-routers 'id="{routerId}"'; ziti fabric list routers 'id="{routerId}"'
        expect: online in both lists.
      - repair: >-
          If the router stays offline in the edge list but connected in the fabric list for several minutes, restart
          it.
        command: '@restart ziti-router'
        run-on: the router's host
        warning: this drops connections through the router, and its hosted services are down until it is back.
        for: not record-unreadable
      - confirm: After five minutes, confirm that the controller has not logged this error again.
    see-also: The open bug openziti/ziti#844 describes this state after a dropped connection.

  - id: router-greeting-crashed
    aliases: [router-msg-panic]
    title: Controller panicked while syncing an edge router
    category: access
    severity: error
    program: controller
    operation: connect to a controller
    texts:
      - "router connect worker panic, worker recovering: %s\n%s" # controller/sync_strats/sync_instant.go
      - panic during edge router connection, sync failed # controller/sync_strats/sync_instant.go
      - "sync worker panic, worker recovering: %s\n%s" # controller/sync_strats/sync_instant.go
      - panic during edge router sync, sync failed # controller/sync_strats/sync_instant.go
    capture: [routerName, routerId]
    meaning: >-
      The controller recovered from the panic, but the router's hello exchange or API session sync is incomplete, so
      clients may be unable to use it until it reconnects.
    causes:
      - cause: A controller bug was triggered, often by one router's data or version.
        check: read the runtime error and stack trace in the message.
    steps:
      - repair: Restart the router at a quiet time to force a full sync.
        command: '@restart ziti-router'
        run-on: the router's host
        warning: this drops connections through the router, and its hosted services are down until it is back.
      - confirm: Confirm that the router has synchronized with the controller.
        command: ziti edge list edge-routers 'limit none' -j
        expect: '`isOnline` true and `syncStatus` SYNC_DONE for the router.'
      - prevent: If the panic recurs, report it with the stack trace and both the router and controller versions.

  - id: router-rules-not-sent
    aliases: [rdm-send-failed, router-model-unsent]
    title: Controller failed to send data model updates to a router
    category: access
    severity: warning
    program: controller
    operation: maintain the router data model
    texts:
      - could not send data state event # controller/sync_strats/rtx.go, from 0.34.0
      - failure sending full data state # controller/sync_strats/rtx.go, from 0.34.0
      - error sending data state to router # controller/sync_strats/sync_instant.go, from 0.34.0
      - could not send public keys data state event for peers # controller/sync_strats/sync_instant.go, from 1.6.0
      - could not send current router data model index # controller/sync_strats/rtx.go, from 1.3.0
    capture: [routerId, currentIndex]
    harmless-note: One or two occurrences are expected when a router disconnects.
    harmless:
      - {stop: 30s}
    retried: {subject: [routerId]}
    meaning: >-
      The router may have missed identity, service, policy or signing key changes. Until it catches up, new identities
      may be denied, and revoked ones may retain access.
    causes:
      - cause: The control channel dropped.
        check: look for `disconnected` with the same `routerId`.
      - {id: no-router-logged, if: {text: [could not send public keys]}}
    steps:
      - check: Find the `routerId` in the `exiting synchronization` message that follows.
        for: no-router-logged
      - repair: If the errors continue and the router runs 2.0.0 or earlier, restart it, so that it synchronizes again.
        command: '@restart ziti-router'
        run-on: the router's host
        warning: restarting drops all connections through this router.
      - check: If it runs a later version, or the restart did not help, validate the router data model.
        command: ziti fabric validate router-data-model 'id="{routerId}"'
        expect: '"0 errors found" if the router has caught up.'
        warning: this can crash a router that runs 1.3.0 to 2.0.0 (`defect-ziti-4058`).
        versions: '>=1.1.8'
      - repair: If only the router differs, resync it from the controller.
        command: ziti fabric validate router-data-model 'id="{routerId}"' --fix
        warning: >-
          do not run this if a controller is also listed; the router would copy its incorrect state. See
          `change-not-passed-to-routers`.
        versions: '>=1.3'
      - check: If the message keeps recurring, diagnose the router's log for a failing control channel.
        command: '@log-recent ziti-router 1h | zlog'
        run-on: the router's host
      - confirm: After five minutes, confirm that the controller has not logged this error again.

  - id: router-session-list-not-sent
    aliases: [session-to-proto]
    title: Controller failed to sync API sessions to a router
    category: access
    severity: warning
    program: controller
    operation: maintain the router data model
    texts:
      - failure synchronizing api sessions # controller/sync_strats/sync_instant.go
      - 'error querying api session [%s]: %s' # controller/sync_strats/sync_instant.go
      - 'error turning apiSession [%s] into proto: %s' # controller/sync_strats/sync_instant.go
      - 'error for individual api session added, could not convert to proto: %s' # controller/sync_strats/sync_instant.go
    capture: [routerName, routerId, apiSessionId]
    harmless-note: This is harmless if the error is `not found` or the router is disconnecting.
    harmless:
      - {when: {text: not found}}
    retried: {subject: [routerId]}
    meaning: >-
      The router missed some or all API sessions. A router rejects a client whose API session it does not know, unless
      the client uses OIDC.
    causes:
      - cause: The router disconnected during the sync.
        confirmed-by: [channel is closed]
        if: {not-text: [error querying api session, into proto, convert to proto]}
      - cause: The API session had just ended, which is harmless.
        if: {text: [not found]}
      - {id: all-routers, if: {text: [individual api session added]}}
    steps:
      - check: Check that the router is online. It resyncs API sessions when it reconnects.
        command: ziti edge list edge-routers 'id="{routerId}"'
        expect: true in the ONLINE column. Otherwise, run zlog on the router's log.
        for: not all-routers
      - repair: If an online router rejects a client, restart that client so that it re-authenticates.
      - confirm: Confirm that a client that the router rejected can now connect to a service.

  - id: change-not-passed-to-routers
    title: Committed change is missing from the router data model
    category: access
    severity: error
    program: controller
    operation: maintain the router data model
    texts:
      - could not process post commit service policy change, could not acquire index # controller/sync_strats/sync_instant.go, from 2.0.0
      - could not process post commit create for %s, could not acquire index # controller/sync_strats/sync_instant.go, from 0.34.0
      - could not process post commit update for %s, could not acquire index # controller/sync_strats/sync_instant.go, from 0.34.0
      - could not process post commit delete for %s, could not acquire index # controller/sync_strats/sync_instant.go, from 0.34.0
      - unable to marshal config json # controller/sync_strats/sync_instant.go, from 1.1.8
      - Failed to marshal app data # controller/sync_strats/sync_instant.go, from 1.1.0
    capture: [configId]
    meaning: >-
      The change is in the database but will not reach routers intact. They keep the previous version of that
      identity, service, config or policy, or receive the identity without its app data.
    causes:
      - cause: The change had no Raft index, or the index could not be saved.
        if: {text: [could not acquire index]}
      - cause: A config or an identity's app data cannot be serialized as JSON.
        if: {text: [unable to marshal config json, Failed to marshal app data]}
    steps:
      - check: Check whether the controller's router data model differs from its database. The filter skips all routers.
        command: ziti fabric validate router-data-model 'id="none"'
        expect: no differences if the data model is intact.
        versions: '>=1.1.8'
      - repair: If the changed entity still exists, make a small edit to it, so that it is published again.
      - repair: If the controller still differs, restart it to rebuild the router data model.
        command: '@restart ziti-controller'
        run-on: the controller's host
        warning: >-
          do not use `--fix`, which would copy the controller's incorrect state to the routers. The restart interrupts
          authentication and new connections.
        impact: stop
      - check: Once the controller is correct, validate the routers and resync those that differ.
        command: zlog rules show router-rules-not-sent
        warning: >-
          validating can crash a router that runs 1.3.0 to 2.0.0, and an older one needs a restart, which drops its
          connections.
      - confirm: Confirm that the change now takes effect for the clients that it concerns.

  - id: router-data-not-built
    title: Controller cannot build the router data model
    category: access
    severity: critical
    program: controller
    operation: start a controller
    texts:
      - could not build initial data model for router synchronization # controller/sync_strats/sync_instant.go, from 0.34.0
      - could not load initial index # controller/sync_strats/sync_instant.go, from 0.34.0
    meaning: Startup cannot continue without the model, so the controller exits.
    causes:
      - cause: The controller could not read or store the model's index in its database.
        check: read `error`, and run `df -h` on the database's volume.
        if: {text: [could not load initial index]}
      - id: record-unreadable
        cause: The controller could not load the model's records from its database.
        check: '`error` identifies the same record at every startup.'
        if: {text: [could not build initial data model]}
    steps:
      - check: Check whether the database's disk is full or read-only.
        command: '@df -h; @in-data ls -l {.dbfile|the database file}'
        expect: free space, and a file that the service user can write to.
        run-on: the controller's host
        for: not record-unreadable
      - case: the disk is full or read-only
        repair: Free space or restore write access, then start the controller.
        command: '@start ziti-controller'
        run-on: the controller's host
        warning: do not free space by deleting files in the controller's data directory; that would lose data.
        for: not record-unreadable
      - case: a record is unreadable
        repair: Keep the controller stopped. Other cluster members continue to run.
        command: '@stop ziti-controller'
        run-on: the controller's host
        warning: do not delete anything or copy data from another controller yet; you could lose data.
        impact: stop
        unguarded: the controller has failed to start
      - case: a record is unreadable
        repair: >-
          Back up the database: the `db` file, or in a cluster `ctrl-ha.db`, `raft.db` and `snapshots` in `dataDir`.
        command: '@back-up-data {.dbfile|the database file} {.safe-dir|a directory on another disk}'
        run-on: the controller's host
      - case: a record is unreadable
        repair: Report the `error` to the OpenZiti maintainers before changing anything.
        warning: restoring an older backup discards every change made since.

  - id: link-partner-not-verified
    title: Router verification failed for a new link
    category: circuits
    severity: warning
    program: controller
    operation: establish a link
    texts:
      - router verification failed # controller/handler_ctrl/verify_router.go
    capture: [routerId, error]
    harmless-note: This is expected for a few seconds around a certificate renewal.
    retried: {}
    meaning: >-
      A router asked the controller to verify its link peer. Verification failed, so the link was not established.
    causes:
      - cause: The peer renewed its certificate, and this controller does not have the new one yet.
        check: '`error` is `could not verify fingerprint for router`, and the failures soon stop.'
        if: {not-text: [not found, not yet enrolled]}
      - cause: The peer is an unknown or cloned router.
        check: look up the logged `routerId`.
      - id: unenrolled
        cause: The controller has no enrolled router with that ID.
        if: {text: [not found, not yet enrolled]}
    steps:
      - repair: Wait a minute for any certificate renewal to propagate.
        for: [just-began, not unenrolled]
      - check: If failures continue, look up the router's registered fingerprint.
        command: ziti edge list edge-routers 'id="{routerId}"' -j
        expect: a `fingerprint` value.
        for: not unenrolled
      - check: Compare it with the fingerprint of the certificate that the router uses, ignoring colons.
        command: '@check-pem {.file|the certificate file} x509 -noout -fingerprint -sha1'
        expect: the same value for the file in `identity.cert`.
        run-on: that router's host
        for: not unenrolled
      - repair: >-
          If they differ, restore the router's correct certificate. If you do not recognize the router, find out who
          owns its host.
        command: zlog rules show router-fp-mismatch
        warning: that procedure restarts the router, and re-enrolling invalidates its earlier certificates.
        for: not unenrolled
      - check: Check whether the router was deleted or is awaiting enrollment.
        command: ziti fabric list routers 'id="{routerId}"'
        expect: no row if it was deleted.
        for: unenrolled
      - repair: If it is listed, see `zlog rules show router-enroll-incomplete`. Otherwise, find out who runs it.
        for: unenrolled
      - confirm: Confirm that the link comes up. The next dial can take five minutes.
        command: ziti fabric list links 'true limit none'
        expect: a row with both routers and the status up.
    see-also: >-
      The router logs `unable to verify link`, and dials with no other path fail with `can't route from A -> B`.

  - id: router-certificate-not-renewed
    title: Router certificate renewal failed
    category: circuits
    severity: error
    program: controller
    operation: renew a certificate
    texts:
      - request to extend the enrollment without certificate # controller/handler_edge_ctrl/extend_enrollment.go
      - request to extend edge router enrollment failed # controller/handler_edge_ctrl/extend_enrollment.go
      - request to extend router enrollment failed # controller/handler_edge_ctrl/extend_enrollment.go
      - request to extend route enrollment failed, router not found by fingerprint # controller/handler_edge_ctrl/extend_enrollment.go
      - request to extend router enrollment failed to marshal client certificate to PEM format # controller/handler_edge_ctrl/extend_enrollment.go
      - request to extend router enrollment failed to marshal server certificate to PEM format # controller/handler_edge_ctrl/extend_enrollment.go
      - request to extend router enrollment failed to marshal enrollment certificate response message # controller/handler_edge_ctrl/extend_enrollment.go
      - request to extend router enrollment failed to send enrollment certificate response # controller/handler_edge_ctrl/extend_enrollment.go
      - could not convert message as enroll extend # controller/handler_edge_ctrl/extend_enrollment.go
    capture: [routerId, routerName, fingerprint, channel, error]
    harmless-note: This is expected while the cluster has no leader.
    retried: {limit: 1h, subject: [routerId]}
    meaning: >-
      The controller could not extend the router's enrollment. If the certificate expires, the router is locked out
      until it is re-enrolled.
    causes:
      - cause: >-
          The controller cannot sign or store the certificate because of its signing key, its database or a missing
          leader.
        check: read `error`.
        if: {not-text: [not found by fingerprint, failed to send enrollment certificate response, enrollment without certificate, could not convert message]}
      - id: not-found-by
        cause: The router was renewed or re-enrolled after this control channel opened with its previous certificate.
        if: {text: [not found by fingerprint]}
      - cause: The control channel closed before the new certificates were sent.
        if: {text: [failed to send enrollment certificate response]}
      - id: bad-request
        cause: The request came without a client certificate or could not be decoded.
        if: {text: [enrollment without certificate, could not convert message]}
      - {id: error-logged, if: {text: [enrollment failed]}}
    steps:
      - check: Compare the router's certificate with the `fingerprint` in `ziti edge list edge-routers 'limit none' -j`.
        command: '@check-pem {.file|the certificate file} x509 -noout -fingerprint -sha1 -enddate'
        expect: the same value, ignoring case and colons.
        run-on: the router's host
        for: not-found-by
      - repair: If they match, restart the router. Otherwise, see `zlog rules show router-fp-mismatch`.
        command: '@restart ziti-router'
        run-on: the router's host
        warning: this drops connections through the router, and locks it out if the fingerprints differ.
        for: not-found-by
      - check: Check when the current certificate expires.
        command: '@check-pem {.file|the certificate file} x509 -noout -enddate'
        expect: the date by which the new certificate must be in use.
        run-on: the router's host
      - check: In a cluster, check that the controllers can store the new certificate.
        command: '@cluster list'
        expect: one leader, and one version. Otherwise, start the disconnected voters, or finish the upgrade.
        run-on: the controller's host
        for: not bad-request
      - repair: >-
          If the error is about signing, restore the certificate and key in `edge.enrollment.signingCert`, and restart
          the controller.
        command: '@restart-with-files ziti-controller'
        run-on: the controller's host
        warning: restarting interrupts logins and new dials through this controller.
        impact: stop
        for: [error-logged, not not-found-by]
      - repair: If the message recurs, report it with the router and controller versions.
        for: not error-logged
      - confirm: Wait for `{quote:router-renewed}`. The router retries only in the certificate's last week.
        command: '@log-follow ziti-router'
        run-on: the router's host
        warning: do not wait past the expiry date, or the router will be locked out and need re-enrollment.
    see-also: The router logs `could not extend enrollment` or `error during enrollment extension…`.

  - id: router-renewal-not-confirmed
    title: Controller could not confirm a router's certificate renewal
    category: circuits
    severity: error
    program: controller
    operation: renew a certificate
    texts:
      - 'could not send enrollment verification response, channel error: %s' # controller/handler_edge_ctrl/extend_enrollment_verify.go
    harmless-note: This is harmless if the router reconnects and later logs `{quote:router-renewed}`.
    retried: {limit: 1h}
    meaning: >-
      The router saves its new certificate only after this response. If the controller had already recorded that
      certificate, it rejects the router's old one at the next connection.
    causes:
      - cause: The control channel closed during the renewal.
        check: look for `disconnected` at the same time, which gives the `routerId`.
    steps:
      - investigate: Check whether a router has been rejected since.
        command: "@log-recent ziti-controller 1h | @search 'incorrect fingerprint'"
        expect: no output, or a line with the ID of the rejected router.
        run-on: the controller's host
      - repair: If so, re-enroll that router. Otherwise, the router retries the renewal automatically.
        command: zlog rules show recipe-enrol-router
        warning: re-enrolling invalidates the router's certificates, so confirm that you have the right router.
        risky: true
      - confirm: Confirm that the router is online.
        command: ziti fabric list routers 'limit none'
        expect: true in its ONLINE column.
    samples:
      match: ['{"level":"error","msg":"could not send enrollment verification response, channel error: channel closed","time":"2026-04-02T08:00:00.000Z"}']

  - id: routers-not-told-about-each-other
    aliases: [router-states-not-sent]
    title: Controller failed to send peer state changes to a router
    category: circuits
    severity: warning
    program: controller
    operation: establish a link
    texts:
      - failed to send peer state changes to router # controller/network/router_messaging.go
      - failed to check if router exists # controller/network/router_messaging.go, from 0.32.1
    capture: [routerId, notifyRouterId, error]
    harmless-note: This is expected when a router disconnects.
    retried: {}
    meaning: >-
      The router was not notified that a peer connected, disconnected or changed address. Links to that peer may be
      missing until a later update reaches the router.
    causes:
      - cause: The router's control channel is slow or has just dropped.
        check: look for `disconnected` or `heartbeat not received in time` in the controller's log.
        if: {not-text: [failed to check if router exists]}
      - id: record-unreadable
        cause: The controller could not read the peer's record from its database.
        if: {text: [failed to check if router exists]}
    steps:
      - check: Check the disk that holds the controller's database.
        command: '@df -h'
        expect: free space. Otherwise, make room, without deleting anything in the controller's data directory.
        run-on: the controller's host
        for: record-unreadable
      - repair: Wait a minute for the controller to retry.
        for: [just-began, not record-unreadable]
      - check: If the message persists, check that the router is online.
        command: ziti fabric list routers 'id="{routerId}"'
        expect: true in the ONLINE column. Otherwise, run zlog on the router's log.
      - confirm: After five minutes, confirm that the controller has not logged this error again.
    see-also: Dials that have no other path fail with `can't route from A -> B`.

  - id: router-order-failed
    title: Controller could not apply a router's update request
    category: circuits
    severity: warning
    program: controller
    operation: update a router
    texts:
      - router quiesce failed # controller/handler_ctrl/quiesce_router.go
      - router dequiesce failed # controller/handler_ctrl/dequiesce_router.go
      - router decommission failed # controller/handler_ctrl/decommission.go, from 0.31.3
      - could not update router interfaces # controller/handler_ctrl/update_router_interfaces.go, from 1.6.3
    capture: [routerId, error]
    meaning: A quiesce, dequiesce, decommission or network interface update sent by the router was not saved.
    causes:
      - cause: The cluster has no leader or is read-only.
        confirmed-by: [no leader, readonly state]
    steps:
      - repair: Restore the controller's ability to write. In a cluster, that needs a leader and matching versions.
        recipe: inner-error
      - repair: Once writes succeed again, rerun any quiesce, dequiesce or decommission command that failed.
        for: any
      - confirm: After five minutes, confirm that the controller has not logged this error again.

  - id: client-activity-not-recorded
    title: Controller failed to record API session activity
    category: circuits
    severity: warning
    program: controller
    operation: keep an API session alive
    texts:
      - 'unable to set activity for heartbeat: %s' # controller/handler_edge_ctrl/heartbeat.go
      - unexpected error while marking api session activity # controller/handler_edge_ctrl/common_tunnel.go
      - failed to cache new api session on router identity # controller/handler_edge_ctrl/common_tunnel.go
      - failure while validating session tokens # controller/handler_edge_ctrl/validate_sessions.go
    capture: [routerId, operation, router, error]
    harmless-note: This is expected during controller shutdown.
    harmless:
      - {when: {text: database not open}}
      - {stop: 30s}
    retried: {}
    meaning: >-
      A database operation failed while the controller tracked or validated a router's sessions. If this persists, API
      sessions may expire while in use, or the router may keep sessions that have ended.
    causes:
      - cause: The database is closed, as during a snapshot install, or is failing.
        check: read `error` and the controller's other errors.
    steps:
      - check: Check the disk that holds the controller's database.
        command: '@df -h'
        expect: free space. Otherwise, make room, without deleting anything in the controller's data directory.
        run-on: the controller's host
      - confirm: After five minutes, confirm that the controller has not logged this error again.

  - id: old-router-tunneler-gets-no-services
    title: Controller failed to list services for a router's tunneler
    category: circuits
    severity: warning
    program: controller
    operation: run a router's tunneler
    texts:
      - {text: could not load identity, file: controller/handler_edge_ctrl/list_tunnel_services.go}
      - could not create service list query # controller/handler_edge_ctrl/list_tunnel_services.go
      - failed to parse config data for service # controller/handler_edge_ctrl/list_tunnel_services.go
      - failed to parse tag data for service # controller/handler_edge_ctrl/list_tunnel_services.go
      - failed to marshal last update time # controller/handler_edge_ctrl/list_tunnel_services.go
      - failed to marshal services list # controller/handler_edge_ctrl/list_tunnel_services.go
      - failed to send services list # controller/handler_edge_ctrl/list_tunnel_services.go
      - list service request too long, exiting channel. len=%s # controller/handler_edge_ctrl/list_tunnel_services.go
      - 'failed to parse last update time: %s' # controller/handler_edge_ctrl/list_tunnel_services.go
    capture: [router, service, error]
    harmless-note: This is expected when a router disconnects.
    retried: {}
    meaning: >-
      The controller hit an error on a service list request from the tunneler in a 1.x router. Unless the error
      concerns only the `last update time`, the tunneler gets no response and keeps using its previous list.
    causes:
      - id: not-a-tunneler
        cause: Tunneling is not enabled for the router.
        if: {text: [tunneling not enabled]}
      - id: malformed-config
        cause: A service has a malformed config.
        check: the `service` field identifies it.
        if: {text: [failed to parse config data]}
      - cause: The request was too long, so the controller closed the control channel.
        if: {text: [request too long]}
      - id: no-error-logged
        if: {text: [failed to marshal services list, failed to send services list, request too long]}
    steps:
      - case: the router should run a tunneler
        repair: Enable tunneling for it.
        command: ziti edge update edge-router {router|the router ID} --tunneler-enabled=true
        warning: >-
          this creates an identity for the router, which gains access from every policy that matches `#all` identities.
        risky: true
        for: not-a-tunneler
      - case: otherwise
        repair: 'Remove the `binding: tunnel` listener from its configuration, and restart it.'
        command: '@edit-config ziti-router'
        run-on: the router's host
        warning: restarting drops all connections through the router.
        for: not-a-tunneler
      - check: List the service's configs.
        command: ziti edge list service configs {service}
        expect: their names.
        for: malformed-config
      - repair: If one has the value that the error rejects, correct it.
        command: '@edit-service-config {.config|the config name}'
        run-on: any host with the ziti CLI
        warning: this changes every service that uses the config.
        for: malformed-config
      - check: Check that the router is connected. If it is and the message recurs, report it as an OpenZiti bug.
        command: ziti fabric list routers 'true limit none'
        expect: true in the ONLINE column.
        for: not not-a-tunneler or malformed-config
      - confirm: After five minutes, confirm that the controller has not logged this error again.
