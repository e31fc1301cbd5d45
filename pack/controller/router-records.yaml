# Errors in router, terminator and service records.
version: 1

signatures:
  - id: terminator-precedence-not-changed
    title: Controller could not mark a terminator as failed
    category: access
    severity: warning
    program: controller
    operation: synchronize network state
    texts:
      - {text: 'unable to update precedence for terminator %s to %s (%s)', values: [terminatorid]} # controller/model/terminator_manager.go
    harmless-note: This is harmless if the error is `not found`.
    harmless:
      - {when: {text: not found}}
    retried: {}
    meaning: >-
      A router reported a terminator as invalid during a dial. The controller could not save the `failed`
      precedence, so it still routes clients there.
    causes:
      - id: not-found
        cause: The terminator had just been deleted, which is harmless.
        if: {text: [not found]}
      - cause: The cluster has no leader.
        confirmed-by: [no leader]
    steps:
      - repair: 'Ignore this message: the terminator no longer exists.'
        for: not-found
      - check: Check the terminator's current state.
        command: ziti fabric list terminators 'id="{.terminatorid|the terminator ID}"'
        expect: no row if it was deleted.
      - check: Check that the cluster has a leader, which all writes require.
        command: '@cluster list'
        expect: one leader. Otherwise, start the disconnected voters, or restore the network to them.
        run-on: the controller's host
      - confirm: After five minutes, confirm that the controller has not logged this error again.

  - id: service-config-type-missing
    title: Config type name not found for a service
    category: access
    severity: info
    program: controller
    operation: refresh the service list
    texts:
      - name for config type %s not found! # controller/model/edge_service_manager.go
    harmless-note: This is harmless whenever the message shows a type name rather than an ID.
    meaning: The controller could not resolve a config type's name while building a client's service list.
    causes:
      - cause: The controller looked up a name that it had already resolved, which is harmless.
        check: the message shows a type name such as `host.v1`.
      - cause: >-
          The config type is missing from the database, so clients receive the config under an ID they do not
          recognize.
        check: the message shows an ID, and `ziti edge list config-types 'id="<id>"'` returns nothing.
    steps:
      - repair: If the message shows a type name such as `host.v1`, ignore it.
      - check: If the message shows an ID, check whether that config type exists.
        command: ziti edge list config-types 'id="{.id}"'
        expect: a row for it if it exists.
      - repair: If the type is missing, recreate the config with an existing type and attach it to the service.
        command: ziti edge create config {.name|a name for the configuration} {.type} {.json|the settings as JSON} && ziti edge update service {.service} -c {.name|a name for the configuration}
        warning: "`-c` replaces the service's entire config list. Include its other configs, or they will be detached."

  - id: router-deleted
    title: Router was deleted
    category: access
    severity: info
    when:
      - {msg: {is: processing router delete}} # controller/model/router_manager.go; older releases log it at level debug
    capture: [routerId]
    effect: router-deleted
    meaning: An administrator or a script deleted the router. Each controller logs this, even if the router is offline.
    samples:
      match: ['{"level":"info","msg":"processing router delete","routerId":"r1","time":"2026-04-02T08:00:00.000Z"}']
      no-match: ['{"level":"info","msg":"accepted new router connection","routerId":"r1","time":"2026-04-02T08:00:00.000Z"}']

  - id: router-deleted-in-use
    aliases: [router-removed-or-disabled]
    title: Connected router was deleted
    category: access
    severity: info
    program: controller
    operation: update a router
    texts:
      - connected router deleted, disconnecting router # controller/model/router_manager.go
      - deleted router in connected cache doesn't have a connected control channel # controller/model/router_manager.go
    capture: [routerId]
    headline: '{subject} was deleted'
    produces: [trust, control, link, edge, bind, dial]
    harmless-note: This is expected if the deletion was intentional.
    meaning: The controller disconnected the router, dropping its clients, links and hosted services.
    resolved-meaning: The controller disconnected the router, which dropped its clients, links and hosted services.
    causes:
      - cause: An administrator or a script deleted the router.
        check: run `ziti fabric stream events --entity-change` to see who makes future changes.
    steps:
      - case: the deletion was intentional
        repair: Stop the router, so that it stops retrying. You are then done.
        command: '@disable ziti-router'
        run-on: the router's host
        warning: this drops its remaining connections.
      - case: otherwise
        repair: Recreate the router and enroll it.
        recipe: recipe-recreate-router
        with: {name: '{subject|the router name}'}
      - prevent: Stream entity change events to identify who makes future changes.
        command: ziti fabric stream events --entity-change
        for: resolved
      - confirm: If you recreated the router, confirm that it is online.
        command: ziti edge list edge-routers 'true limit none'
        expect: true in its ONLINE column.
    see-also: The controller rejects each of the router's reconnect attempts.

  - id: router-disabled-in-use
    aliases: [router-removed-or-disabled]
    title: Connected router was disabled
    category: access
    severity: info
    program: controller
    operation: update a router
    texts:
      - connected router disabled, disconnecting router # controller/model/router_manager.go, until 1.6.22 and 2.0.7
      - connected router disabled, disconnected router # controller/model/router_manager.go, from 1.6.23 and 2.0.8
      - connected router disabled, error reported while disconnecting router # controller/model/router_manager.go, from 1.6.23 and 2.0.8
    capture: [routerId]
    headline: '{subject} was disabled'
    produces: [trust, control, link, edge, bind, dial]
    harmless-note: This is expected if the change was intentional.
    meaning: The controller disconnected the router, dropping its clients, links and hosted services.
    resolved-meaning: The controller disconnected the router, which dropped its clients, links and hosted services.
    causes:
      - cause: An administrator disabled the router.
        check: run `ziti edge list edge-routers 'id="<id>"' -j`.
    steps:
      - investigate: Ask the other administrators why the router was disabled. The log does not record who did it.
      - repair: If the change was a mistake, enable the router. It reconnects automatically.
        command: ziti fabric update router {routerId} --disabled=false
        risky: true
        warning: do not enable a router whose host was lost or stolen; it would regain access to the network.

  - id: tunneling-router-without-identity
    title: Tunneler-enabled router is missing its identity
    category: access
    severity: warning
    program: controller
    operation: run a router's tunneler
    texts:
      - er/t is missing associated identity # controller/model/router_manager.go, from 1.6.3
    meaning: >-
      The identity that shares the router's ID no longer exists, so its built-in tunneler cannot host or intercept
      services.
    causes:
      - cause: The identity was deleted from the database.
        check: run `ziti edge list identities 'id="<router-id>"'`.
    steps:
      - check: Find the tunneler-enabled router that has no identity with the same ID.
        command: |-
          ziti edge list edge-routers -j 'isTunnelerEnabled=true limit none';
          ziti edge list identities 'type="Router" limit none'
        expect: an ID that only the first list has.
      - repair: >-
          Disable and re-enable the router's tunneler to recreate the identity. If another identity has the router's
          name, rename that identity first.
        command: ziti edge update edge-router {.routername|the router name} --tunneler-enabled=false && ziti edge update edge-router {.routername|the router name} --tunneler-enabled=true
        warning: on a router that has its identity, this deletes the identity's attributes and policy references.
        risky: true
      - repair: Restore the identity's role attributes and its direct policy references.
        command: ziti edge update identity {.routername|the router name} -a {.attributes}
      - repair: Restart the router at a quiet time. It keeps serving other clients until then.
        command: '@restart ziti-router'
        run-on: the router's host
        warning: this drops connections through the router, and its hosted services are down until it is back.
        for: any
      - confirm: Confirm that the router has its identity.
        command: ziti edge list identities 'type="Router" limit none'
        expect: a row with the router's ID and role attributes.
    see-also: The message does not identify the router.

  - id: controller-record-not-updated
    aliases: [controller-delete-failed, controller-update-failed, controller-create-failed]
    title: Controller list could not be updated
    category: access
    severity: warning
    program: controller
    operation: update controller endpoints
    when:
      - {msg: could not create controller during peer(s) connection}
    texts:
      - could not create controller during peer(s) connection # controller/model/controller_manager.go, from 0.34.0
      - could not update controller during peer(s) connection # controller/model/controller_manager.go, from 0.34.0
      - could not update controller marking peer disconnected # controller/model/controller_manager.go, from 1.5.0
      - could not update controller during peer(s) disconnection # controller/model/controller_manager.go, from 0.34.0
      - could not delete controller during cluster member change # controller/model/controller_manager.go, from 1.6.0
      - could not update self # controller/model/controller_manager.go, from 1.6.7
      - failed to list controllers # controller/model/controller_manager.go, from 1.2.1
      - could not handle new peer(s) connection, existing controller could not be read # controller/model/controller_manager.go, older releases
      - could not list controllers to handle new peer(s) connection # controller/model/controller_manager.go, older releases
    capture:
      ctrlId: ctrlId
      error: error
      id: ctrlId
      name: [{field: error, regex: "^the value '([^']+)' for 'name'"}]
    harmless-note: A few of these are expected around a leader change, join, startup or shutdown.
    harmless:
      - {start: 2m}
      - {stop: 30s}
      - {after: [raft-entering-leader, raft-entering-follower], within: 1m}
    retried: {}
    meaning: Clients and routers may receive a stale address, certificate or online status for one controller.
    causes:
      - cause: Leadership was changing or the controller was stopping, and the next leader will repeat the update.
        confirmed-by: [node is not the leader, leadership lost, cluster has no leader, rate limiter shutting down]
      - cause: The cluster is read-only because the controllers run different versions.
        if: {text: [different versions detected]}
      - cause: The controller had no record, as is normal while it joins.
        if: {text: [controller with id … not found]}
      - cause: Two controllers have the same common name in their server certificates.
        if: {text: [must be unique]}
      - cause: The leader had no certificate for that peer.
        if: {text: [no server certificate provided]}
      - id: apply-timed-out
        cause: This controller did not apply the change in time.
        headline: Controller timed out waiting to apply a change to the controller list
        if: {text: ['"error":"timed out"', 'error=[timed out]', 'error="timed out"']}
      - {id: name-must-unique, if: {text: [name must be unique]}}
    steps:
      - check: Check that the cluster has a leader and that all controllers run the same version.
        command: '@cluster list'
        expect: one leader. Otherwise, start the disconnected voters, or restore the network to them.
        run-on: the controller's host
      - repair: If the versions differ, finish the upgrade. The cluster is read-only until then.
        upgrades: older-controller
        for: not apply-timed-out
      - repair: >-
          Find out what slows the cluster, usually a disk or the network. Put every controller's log in logs/, and
          follow that answer.
        command: zlog logs/
        for: apply-timed-out
      - repair: >-
          Reissue one of the two controllers' server certificates with a unique common name (`--server-name`), keeping
          the same CA, SANs and SPIFFE ID.
        command: zlog rules show recipe-controller-certificate
        run-on: one of the two hosts
        warning: >-
          back up the old certificate and key. This needs a restart: restart one controller at a time, and only while
          there is a leader, to preserve quorum.
        for: name-must-unique
      - repair: Restart the controller, so that its peers learn the new certificate.
        command: '@restart ziti-controller'
        run-on: any controller whose certificate was renewed while it ran
        warning: >-
          restart one controller at a time, and only while there is a leader. It cannot serve authentication or new
          connections until it is back.
        impact: stop
        member: '{.another}'
        for: not apply-timed-out
      - confirm: After five minutes, confirm that the controller has not logged this error again.
    see-also: >-
      `ziti fabric list controllers` (1.4 and later) and `GET /edge/client/v1/controllers` show the list. A
      certificate renewed at runtime does not reach peers until a restart (open bug openziti/ziti#4116).
    references: ["https://github.com/openziti/ziti/pull/3850", "https://github.com/openziti/ziti/issues/2221"]
    samples:
      match:
        - '{"error":"leadership lost while committing log","file":"github.com/openziti/ziti/controller/model/controller_manager.go:295","func":"github.com/openziti/ziti/controller/model.(*ControllerManager).PeersConnected","level":"error","msg":"could not create controller during peer(s) connection","time":"2026-11-22T20:11:46.179Z"}'
        - '{"file":"github.com/openziti/ziti/controller/model/controller_manager.go:265","func":"github.com/openziti/ziti/controller/model.(*ControllerManager).PeersConnected","level":"error","msg":"could not create controller during peer(s) connection, no server certificate provided","time":"2026-11-22T20:11:46.158Z"}'
        - '{"ctrlId":"ctrl3","error":"unable to execute command. In a readonly state: different versions detected in cluster","file":"github.com/openziti/ziti/controller/model/controller_manager.go:258","func":"github.com/openziti/ziti/controller/model.(*ControllerManager).UpdateControllerState","level":"error","msg":"could not create controller during peer(s) connection","time":"2026-11-22T19:33:52.531Z"}'
      no-match:
        - '{"level":"info","msg":"starting ziti-controller","time":"2026-11-22T20:04:17.355Z"}'

  - id: invalid-terminators-not-deleted
    title: Controller failed to delete invalid terminators
    category: access
    severity: info
    program: controller
    operation: inspect the network
    texts:
      - unable to batch delete invalid terminators # controller/model/terminator_manager.go, from 0.31.1
    meaning: '`ziti fabric validate terminators` found invalid terminators, but the batch delete failed.'
    steps:
      - check: Check that the cluster has a leader, then rerun the validation.
        command: '@cluster list'
        expect: one member with true in the LEADER column.
        run-on: the controller's host

  - id: router-record-not-refreshed
    title: Controller failed to update a router's record
    category: access
    severity: info
    program: controller
    operation: report to a controller
    texts:
      - router not found # controller/model/router_manager.go, from 2.0.0
      - router ctrl listeners update failed # controller/model/router_manager.go, from 2.0.0
      - router changed, halting attempts to update control channel listeners # controller/model/router_manager.go, from 2.0.0
      - failed to persist router reported capabilities/version # controller/sync_strats/sync_instant.go, from 2.1.0
      - router capabilities mask uses %s bits; only bits 0-62 are persisted # controller/sync_strats/sync_instant.go, from 2.1.0
    capture: [routerId, listeners, attempt]
    harmless-note: This is expected during a leader change or just after a router is deleted.
    meaning: >-
      The router's version, capabilities or control channel listeners were not saved. The router keeps working, and
      reports them again when it reconnects.
    causes:
      - cause: The cluster has no leader.
        confirmed-by: [no leader]
      - cause: The router was just deleted.
        if: {text: [not found]}
      - cause: The router reports more capabilities than this controller version can store.
        if: {text: [only bits 0-62]}

  - id: router-cache-not-refreshed
    title: Controller failed to refresh its cached copy of a router
    category: access
    severity: info
    program: controller
    operation: update a router
    texts:
      - failed to read router for cache update # controller/model/router_manager.go
    capture: [routerId, error]
    harmless-note: This is harmless if the router was just deleted.
    meaning: >-
      A change to the router was saved, but the controller could not read it back. This controller may keep using the
      router's old name, cost, fingerprint or disabled flag.
    causes:
      - cause: The router was deleted just after the change.
        if: {text: [not found]}
      - cause: The database was closed, as during a shutdown or a snapshot install.
        confirmed-by: [database not open]
    steps:
      - repair: If the router still exists and the controller has not restarted since, repeat the change.
    samples:
      match: ['{"error":"database not open","routerId":"ra","level":"error","msg":"failed to read router for cache update","time":"2026-04-02T08:00:00.000Z"}']

  - id: controller-without-certificate
    title: 'Peer controller left out of the controller list: no certificate'
    category: access
    severity: info
    program: controller
    operation: update controller endpoints
    texts:
      - {text: peer %s has no certificate, quote: peer-without-certificate} # controller/model/controller_manager.go, from 1.2.1
      - could not create controller during peer(s) connection, no server certificate provided # controller/model/controller_manager.go, from 0.34.0, until 1.2.0
    harmless-note: One occurrence is expected after a leader change.
    meaning: >-
      The leader has no certificate for the peer, so it does not advertise that controller to clients and routers. The
      peer announces itself again after the next leader change.
    causes:
      - cause: The connection was inbound from the peer.
        check: the message appears once, after a join or a leader change.
    steps:
      - check: Check that the peer appears in the controller list.
        command: ziti fabric list controllers
        versions: '>=1.4'
      - repair: If clients still do not discover the peer, restart it.
        command: '@restart ziti-controller'
        run-on: that controller
        warning: >-
          restart one controller at a time, and only while there is a leader. It cannot serve authentication or new
          connections until it is back.
        impact: stop
        member: '{.another}'
    see-also: The related bug openziti/ziti#2785 was fixed in 1.4.0, but 1.6.8 still logs this message.

  - id: router-send-after-close
    title: Controller dropped messages for a disconnected router
    category: access
    severity: info
    program: controller
    operation: maintain the router data model
    texts:
      - cannot send to router [%s], rtx'er is stopped # controller/sync_strats/rtx.go
      - cannot send to router [%s], rtx's channel is closed # controller/sync_strats/rtx.go
    capture: [routerName, routerId]
    meaning: The router will receive a full sync when it reconnects.

  - id: router-duplicate-sync
    title: Controller ignored a duplicate router connection event
    category: access
    severity: info
    program: controller
    operation: maintain the router data model
    texts:
      - 'duplicate router connection detected [id: %s], channels are the same, ignoring' # controller/sync_strats/sync_instant.go, until 2.0.3
    capture: [routerName, routerId]
    meaning: The same control channel was reported as connected twice. The router stays connected.
    samples:
      match: ['{"level":"error","msg":"duplicate router connection detected [id: ra], channels are the same, ignoring","time":"2026-04-02T08:00:00.000Z"}']

  - id: superseded-control-channel-not-closed
    title: Controller hit an error while closing a router's old control channel
    category: routers
    severity: info
    program: controller
    operation: maintain a control channel
    texts:
      - error closing superseded control channel while rejecting connect # controller/network/network.go, from 2.1.0-pre2
    capture: [routerId]
    meaning: >-
      The router connected while its old control channel was still registered. The controller discards the old one
      despite the error, so the router's next attempt can succeed.
    samples:
      match: ['{"error":"use of closed network connection","level":"error","msg":"error closing superseded control channel while rejecting connect","routerId":"ra","time":"2026-04-02T08:00:00.000Z"}']

recipes:
  - id: recipe-recreate-router
    title: Recreate a deleted router
    purpose: repair
    summary: Create a new record for the router, and enroll the existing installation with it.
    requires:
      - Log in as an administrator with `ziti edge login`.
    steps:
      - do: >-
          Recreate the router, with `-a` for its role attributes and `-t` if it was a tunneler. If it has already been
          created again, skip this command, and save its token as router.jwt.
        command: ziti edge create edge-router {name|the router name} -o router.jwt
      - do: Copy router.jwt to the current directory, enroll the router and restart it.
        command: |-
          @back-up-router &&
          @enroll-router "$PWD/router.jwt" &&
          @restore-owner ziti-router &&
          @restart ziti-router
        run-on: "{host|the router's host}"
        warning: >-
          this overwrites the router's certificates and drops its connections. Enroll only in the service's working
          directory, or the token is wasted.
      - do: Update the policies that named the router directly, and recreate its manual terminators. Its ID is new.
