version: 1

signatures:
  - id: router-greeting-not-delivered
    was: [router-hello-timeout, router-sync-disconnected]
    title: A router left before its connection was complete
    category: access
    severity: warning
    program: controller
    attempt: connect to a controller
    texts:
      - timed out sending serverHello message for edge router, queuing again # controller/sync_strats/sync_instant.go
      - timed out sending serverHello message for edge router, connection closed, giving up # controller/sync_strats/sync_instant.go
      - could not marshal serverHello # controller/sync_strats/sync_instant.go
      - 'connecting router has closed control channel [id: %s], ignoring' # controller/sync_strats/sync_instant.go
      - attempting to start synchronization with edge router, but it has disconnected # controller/sync_strats/sync_instant.go
    capture: [routerName, routerId, routerChannelIsOpen]
    normal: Once per reconnection.
    harmless:
      - {works: 2m, same: [routerId]}
      - {lasts: 2m, same: [routerId]}
    meaning: >-
      A router connected but left or did not answer before the connection was complete. Until that works, clients get no
      address for it.
    causes:
      - cause: the router restarted or its connection broke
        check: 'it connects again within seconds and `exiting synchronization, final status: SYNC_DONE` follows'
      - cause: the network is slow or the router overloaded
        check: '`queuing again` again and again for one `routerName`'
    steps:
      - do: See whether it is online by now.
        command: ziti edge list edge-routers 'name="{routerName}"'
      - do: >-
          If not, or if the line comes again and again, look at the router's log, its load and its connection to the
          controller.
        command: journalctl -u ziti-router --since -1h
        machine: the router's host
    beside: The router writes `received server hello, replying` when it has connected.

  - id: router-answer-dropped
    title: A router's answer came too late
    category: access
    severity: warning
    program: controller
    attempt: connect to a controller
    texts:
      - received hello from router that is currently not tracked by the strategy, dropping hello # controller/sync_strats/sync_instant.go
      - received resync from router that is currently not tracked by the strategy, dropping resync # controller/sync_strats/sync_instant.go
      - received subscribe from router that is not connected, dropping subscribe # controller/sync_strats/sync_instant.go, from 2.1.0
      - could not determine edge-router membership for subscribing router, dropping subscribe # controller/sync_strats/sync_instant.go, from 2.1.0
    capture: [routerName, routerId]
    normal: When a new connection follows at once.
    harmless:
      - {works: 2m, same: [routerId]}
      - {lasts: 2m, same: [routerId]}
    meaning: >-
      A router's answer came after the controller had given that connection up. If no new connection follows, the router
      looks online but clients get no address for it.
    causes:
      - cause: the router reconnected in quick succession
        check: '`disconnect event` lines for the same router around it'
    steps:
      - do: See whether the two lists agree about this router.
        command: ziti edge list edge-routers 'id="{routerId}"'; ziti fabric list routers 'id="{routerId}"'
      - do: >-
          Only if the first list shows it offline and the second one connected, and this stays so for minutes, restart the
          router.
        command: systemctl restart ziti-router
        machine: the router's host
        danger: The connections through it end, and the services that it hosts stop, until it is back.
    beside: 'Known defect: openziti/ziti#844 (open) describes that state after a broken connection'

  - id: router-greeting-crashed
    was: [router-msg-panic]
    title: The controller crashed while it took in a router
    category: access
    severity: error
    program: controller
    attempt: connect to a controller
    texts:
      - "router connect worker panic, worker recovering: %s\n%s" # controller/sync_strats/sync_instant.go
      - panic during edge router connection, sync failed # controller/sync_strats/sync_instant.go
      - "sync worker panic, worker recovering: %s\n%s" # controller/sync_strats/sync_instant.go
      - panic during edge router sync, sync failed # controller/sync_strats/sync_instant.go
    capture: [routerName, routerId]
    meaning: >-
      The program crashed while it handled this router's connection. The controller goes on, but clients get no address
      for the router until it connects again.
    causes:
      - cause: a defect in the program, often set off by one router's data or release
        check: the Go error and stack in the text
    steps:
      - do: Save the Go error and the stack from the log. You need them for a report.
        machine: the controller's host
      - do: Restart the router when few people work, so that it connects completely.
        command: systemctl restart ziti-router
        machine: the router's host
        danger: The connections through it end, and the services that it hosts stop, until it is back.
      - do: If it happens again, compare the releases of router and controller, and report the stack.

  - id: router-rules-not-sent
    was: [rdm-send-failed, router-model-unsent]
    title: A router did not get the latest policies
    category: access
    severity: warning
    program: controller
    attempt: keep a router's copy of the policies
    texts:
      - could not send data state event # controller/sync_strats/rtx.go, from 0.34.0
      - failure sending full data state # controller/sync_strats/rtx.go, from 0.34.0
      - error sending data state to router # controller/sync_strats/sync_instant.go, from 0.34.0
      - could not send public keys data state event for peers # controller/sync_strats/sync_instant.go, from 1.6.0
      - could not send current router data model index # controller/sync_strats/rtx.go, from 1.3.0
    capture: [routerId, currentIndex]
    normal: One or two lines when a router goes away.
    harmless:
      - {lasts: 2m, same: [routerId]}
      - {stop: 30s}
    meaning: >-
      Changes of identities, services or policies did not reach this router. It keeps using the old policies: new people
      may be refused, removed ones may still have access.
    causes:
      - cause: the connection to the router broke
        check: the router reconnects and `router synced data model to index` follows
      - cause: the router cannot take data as fast as it comes
        check: '`timeout` in `error`, again and again'
    steps:
      - do: See whether routers still differ from the controller. This only reads. If nothing is listed, all is well.
        command: ziti fabric validate router-data-model
        versions: '>=1.1.8'
      - do: If only routers are listed, let them take the controller's state.
        command: ziti fabric validate router-data-model --fix
        machine: where you are logged in
        danger: 'If a controller is listed too, stop: the routers would copy its error. See `change-not-passed-to-routers`.'
        versions: '>=1.3'
      - do: If the line comes again and again with `timeout`, look at the router's load and its connection to the controller.
        machine: the router's host

  - id: router-session-list-not-sent
    was: [session-to-proto]
    title: A router did not get the list of logins
    category: access
    severity: warning
    program: controller
    attempt: keep a router's copy of the policies
    texts:
      - failure synchronizing api sessions # controller/sync_strats/sync_instant.go
      - 'error querying api session [%s]: %s' # controller/sync_strats/sync_instant.go
      - 'error turning apiSession [%s] into proto: %s' # controller/sync_strats/sync_instant.go
      - 'error for individual api session added, could not convert to proto: %s' # controller/sync_strats/sync_instant.go
    capture: [routerName, routerId, apiSessionId]
    normal: '`not found`; a router that goes away.'
    harmless:
      - {when: {text: not found}}
      - {lasts: 2m, same: [routerId]}
    meaning: >-
      A router did not get the list of logins, or one login is missing in it. It refuses these clients until they log in
      again. Logins by OIDC do not need the list.
    causes:
      - cause: the router disconnected meanwhile
        check: '`channel is closed` in `error`'
      - cause: the login had just ended
        check: '`not found` in `error`: harmless'
    steps:
      - do: 'See whether the router is online: when it reconnects, it gets the list again.'
        command: ziti edge list edge-routers 'id="{routerId}"'
      - do: If a client is refused although the router is online, let it log in again.
        machine: the device

  - id: change-not-passed-to-routers
    title: A change was saved, but the routers do not know it
    category: access
    severity: error
    program: controller
    attempt: keep a router's copy of the policies
    texts:
      - could not process post commit service policy change, could not acquire index # controller/sync_strats/sync_instant.go, from 2.0.0
      - could not process post commit create for %s, could not acquire index # controller/sync_strats/sync_instant.go, from 0.34.0
      - could not process post commit update for %s, could not acquire index # controller/sync_strats/sync_instant.go, from 0.34.0
      - could not process post commit delete for %s, could not acquire index # controller/sync_strats/sync_instant.go, from 0.34.0
      - unable to marshal config json # controller/sync_strats/sync_instant.go, from 1.1.8
      - Failed to marshal app data # controller/sync_strats/sync_instant.go, from 1.1.0
    capture: [configId]
    meaning: >-
      A change was saved in the database but not in the data that routers get. The routers keep the old state of that
      identity, service, configuration or policy.
    causes:
      - cause: the change was written without a number in the cluster's log, or the number could not be saved
        check: '`could not acquire index`; `error` says why'
      - cause: a configuration or an identity's app data cannot be written as JSON
        check: '`configId`, or `Failed to marshal app data`'
    steps:
      - do: See whether the controller itself differs from its database. This only reads.
        command: ziti fabric validate router-data-model
        versions: '>=1.1.8'
      - do: Save the change once more, with a small difference; the text or `configId` says what it was.
      - do: 'If the controller still differs, restart it: it then builds its data again.'
        command: systemctl restart ziti-controller
        machine: the controller's host
        danger: >-
          Do not use `--fix`: it only brings the routers to the controller's state, which is the wrong one. Logins and new
          connections through this controller wait until it is back. In a cluster restart only one at a time.
        takes: stop

  - id: router-data-not-built
    title: The controller cannot build the routers' data
    category: access
    severity: critical
    program: controller
    attempt: start a controller
    texts:
      - could not build initial data model for router synchronization # controller/sync_strats/sync_instant.go, from 0.34.0
      - could not load initial index # controller/sync_strats/sync_instant.go, from 0.34.0
    meaning: The controller cannot build the data for the routers and stops at its start.
    causes:
      - cause: >-
          `could not load initial index`, only without a cluster: the database cannot be written, because the disk is full or
          read-only
        check: '`error` of the record; `df -h` for the disk with the database'
      - cause: '`could not build initial data model`: one record in the database cannot be read'
        check: '`error` says which; it stays the same at each start'
    steps:
      - do: Read `error`, and see whether the disk with the database is full or read-only.
        command: df -h; ls -l {.dbfile|the database file}
        machine: the controller's host
      - do: If it is, free space or let the service write there, and start the controller.
        command: systemctl start ziti-controller
        machine: the controller's host
        danger: 'Free space elsewhere: delete nothing in the controller''s data directory.'
      - do: If a record cannot be read, leave the controller stopped. In a cluster the others go on.
        command: systemctl stop ziti-controller
        machine: the controller's host
        danger: Delete nothing, and do not take data from another controller yet.
        takes: stop
      - do: >-
          Copy the database file: `db` in the configuration; in a cluster `ctrl-ha.db`, `raft.db` and `snapshots` in the
          `dataDir`.
        command: cp -a {.dbfile|the database file} /var/tmp/
        machine: the controller's host
      - do: Report `error` to the vendor before you change anything.
        danger: If you go back to an older backup, every change made since then is lost.
    beside: The cluster's other controllers, if there are any, still work.

  - id: link-partner-not-verified
    title: A router is refused as the other end of a link
    category: circuits
    severity: warning
    program: controller
    attempt: build a link
    texts:
      - router verification failed # controller/handler_ctrl/verify_router.go
    capture: [routerId, error]
    normal: For seconds around a renewal.
    harmless:
      - {lasts: 2m}
    meaning: >-
      A router asked whether the router at the other end of a new link is genuine, and the controller said no. The link is
      not made.
    causes:
      - cause: that router renewed its certificate and this controller does not have the new one yet
        check: '`error`; compare with `router fingerprint mismatch`'
      - cause: an unknown or copied router
        check: routerId
    steps:
      - do: 'Wait a minute: after the renewal of a certificate this stops by itself.'
      - do: >-
          If it goes on, compare that router's certificate with the one on record (fingerprint; the same digits without
          colons).
        command: ziti edge list edge-routers 'id="{routerId}"' -j
      - do: The certificate that it uses is on its own machine.
        command: openssl x509 -noout -fingerprint -sha1 -in {.file|the certificate file}
        machine: that router's machine
      - do: >-
          If they differ, look for `router fingerprint mismatch` with that routerId in the controller's log: the router needs
          its right certificate back. If you do not know the router, find out whose machine it is.
        command: journalctl -u ziti-controller -o cat --since '1 hour ago' | grep 'fingerprint mismatch'
        machine: the controller's machine
    beside: 'Router: `unable to verify link`; dials between these two: `can''t route from A -> B`.'

  - id: router-certificate-not-renewed
    title: A router's certificate could not be renewed
    category: circuits
    severity: error
    program: controller
    attempt: renew a certificate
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
      - 'could not send enrollment verification response, channel error: %s' # controller/handler_edge_ctrl/extend_enrollment_verify.go
    capture: [routerId, routerName, fingerprint, channel, error]
    normal: While the cluster has no leader.
    harmless:
      - {works: 1h}
      - {lasts: 10m, same: [routerId]}
    meaning: >-
      A router asked for a new certificate and did not get one. It works until the old one expires; after that it is
      locked out and must be enrolled again. Routers ask from one week before the end.
    causes:
      - cause: the controller cannot sign or cannot store (signing key, database, cluster without leader)
        check: '`error`'
      - cause: '`not found by fingerprint`: the router shows a certificate that the controller does not know'
        check: '`router fingerprint mismatch`'
    steps:
      - do: See how long the old one is still valid.
        command: openssl x509 -noout -enddate -in {.file|the certificate file}
        machine: the router's machine
      - do: Read `error` and fix that reason before then. In a cluster, see whether there is a leader.
        command: ziti agent cluster list
        machine: the controller's machine
      - do: 'Wait: the router asks again by itself. `enrollment extension done` in its log means that it worked.'
        machine: the router's machine
        danger: If the old certificate expires before that, the router is locked out and has to be enrolled again.
    beside: >-
      Router: `could not extend enrollment`, or `error during enrollment extension…`; `enrollment extension done` (info) when
      it worked.

  - id: routers-not-told-about-each-other
    was: [router-states-not-sent]
    title: A router was not told about another one
    category: circuits
    severity: warning
    program: controller
    attempt: build a link
    texts:
      - failed to send peer state changes to router # controller/network/router_messaging.go
      - failed to check if router exists # controller/network/router_messaging.go, from 0.32.1
    capture: [routerId, notifyRouterId, error]
    normal: When a router disconnects.
    harmless:
      - {lasts: 5m}
    meaning: >-
      The controller could not tell a router that another one came, left or changed its address; it tries again. Until
      then the router may not build the link that dials need.
    causes:
      - cause: the connection to that router is slow or just broke
        check: 'controller: `disconnected`, `heartbeat not received in time`'
    steps:
      - do: 'Wait a minute: the controller tries again.'
      - do: If it goes on, see whether the router is online.
        command: ziti fabric list routers 'id="{routerId}"'
    beside: 'Dials between the two: `can''t route from A -> B`.'

  - id: router-order-failed
    title: A change to a router could not be stored
    category: circuits
    severity: warning
    program: controller
    attempt: change a router
    texts:
      - router quiesce failed # controller/handler_ctrl/quiesce_router.go
      - router dequiesce failed # controller/handler_ctrl/dequiesce_router.go
      - router decommission failed # controller/handler_ctrl/decommission.go, from 0.31.3
      - could not update router interfaces # controller/handler_ctrl/update_router_interfaces.go, from 1.6.3
    capture: [routerId, error]
    meaning: >-
      Somebody asked, on the router's machine, to take the router out of use (quiesce), to use it again, or to delete it,
      or the router reported its network interfaces. The controller could not save it.
    causes:
      - cause: the cluster has no leader, or is read-only
        check: '`error`'
    steps:
      - do: See whether the cluster has a leader.
        command: ziti agent cluster list
        machine: the controller's machine
      - do: When it has one, repeat the command.

  - id: client-activity-not-recorded
    title: The controller could not note which clients are active
    category: circuits
    severity: warning
    program: controller
    attempt: keep a login alive
    texts:
      - 'unable to set activity for heartbeat: %s' # controller/handler_edge_ctrl/heartbeat.go
      - unexpected error while marking api session activity # controller/handler_edge_ctrl/common_tunnel.go
      - failed to cache new api session on router identity # controller/handler_edge_ctrl/common_tunnel.go
      - failure while validating session tokens # controller/handler_edge_ctrl/validate_sessions.go
    capture: [routerId, operation, router, error]
    normal: During its shutdown.
    harmless:
      - {when: {text: database not open}}
      - {stop: 30s}
      - {lasts: 1m}
    meaning: >-
      The controller could not save that clients are still active. If it goes on, their logins expire although they are in
      use.
    causes:
      - cause: the database cannot be written, or too much is waiting
        check: '`error`; other errors of the controller'
    steps:
      - do: Look at the disk and the load of the controller.
        command: df -h; uptime
        machine: the controller's machine

  - id: old-router-tunneler-gets-no-services
    title: A router's tunneler got no list of services
    category: circuits
    severity: warning
    program: controller
    attempt: run a router's tunneler
    texts:
      - could not load identity # controller/handler_edge_ctrl/list_tunnel_services.go
      - could not create service list query # controller/handler_edge_ctrl/list_tunnel_services.go
      - failed to parse config data for service # controller/handler_edge_ctrl/list_tunnel_services.go
      - failed to parse tag data for service # controller/handler_edge_ctrl/list_tunnel_services.go
      - failed to marshal last update time # controller/handler_edge_ctrl/list_tunnel_services.go
      - failed to marshal services list # controller/handler_edge_ctrl/list_tunnel_services.go
      - failed to send services list # controller/handler_edge_ctrl/list_tunnel_services.go
      - list service request too long, exiting channel. len=%s # controller/handler_edge_ctrl/list_tunnel_services.go
      - 'failed to parse last update time: %s' # controller/handler_edge_ctrl/list_tunnel_services.go
    capture: [router, service, error]
    normal: When a router disconnects.
    harmless:
      - {lasts: 5m}
    meaning: >-
      The tunneler inside a router of 1.x asked which services it may dial and host, and got no answer. It keeps its old
      list.
    causes:
      - cause: the router may not be a tunneler
        check: '`error`: `tunneling not enabled`'
      - cause: a service with a damaged configuration
        check: service in the record
    steps:
      - do: Read `error` and act on that reason.
      - do: If the record names a service, look at its configuration.
        command: ziti edge list service configs {service}
