version: 1

signatures:
  - id: terminator-precedence-not-changed
    title: A failing terminator was not marked as failed
    category: access
    severity: warning
    program: controller
    attempt: keep the network in order
    texts:
      - unable to update precedence for terminator %s to %s (%s) # controller/model/terminator_manager.go
    normal: '`not found`.'
    harmless:
      - {when: {text: not found}}
      - {lasts: 1m}
    meaning: >-
      A router said that it cannot serve a terminator, because its configuration lacks the binding. The terminator should
      be marked as failed, but that could not be saved: clients are still sent there.
    causes:
      - cause: the terminator was just removed
        check: '`not found` in the text: harmless'
      - cause: no cluster leader
        check: the reason in the text
    steps:
      - do: 'Read the end of the text: after `not found` nothing needs to be done.'
      - do: Otherwise see what state the terminator is in. Clients are still sent there.
        command: ziti fabric list terminators 'id="{.terminatorid}"'
      - do: 'See whether the cluster has a leader: without one nothing can be changed.'
        command: ziti agent cluster list
        machine: the controller's host
      - do: 'Correct the router''s configuration: it lacks the binding that the terminator names.'
        machine: the router's host

  - id: service-config-type-missing
    title: A config type of a service has no name
    category: access
    severity: info
    program: controller
    attempt: follow the list of services
    texts:
      - name for config type %s not found! # controller/model/edge_service_manager.go
    normal: Always when the text shows a type's name.
    meaning: While the controller made a client's list of services, it found no name for a configuration type.
    causes:
      - cause: 'harmless: the program looks up a name that it has just entered itself'
        check: the text shows a type's name, such as `host.v1`
      - cause: >-
          the configuration's type is gone from the database, and clients get the configuration under an id that they do not
          understand
        check: the text shows an id; ziti edge list config-types 'id="ID"' finds nothing
    steps:
      - do: See what the text shows. After a name such as `host.v1` nothing needs to be done.
      - do: After an id, see whether that type exists.
        command: ziti edge list config-types 'id="{.id}"'
      - do: If it does not, create the configuration again with an existing type, and attach it to the service.
        command: ziti edge create config {.name|a name for the configuration} {.type} {.json|its settings as JSON} && ziti edge update service {.service} -c {.name|a name for the configuration}
        machine: where you are logged in
        danger: 'The option `-c` replaces the service''s whole list of configurations: name the other ones too.'

  - id: router-deleted-in-use
    was: [router-removed-or-disabled]
    title: A router was deleted while it was in use
    category: access
    severity: info
    program: controller
    attempt: change a router
    texts:
      - connected router deleted, disconnecting router # controller/model/router_manager.go
      - deleted router in connected cache doesn't have a connected control channel # controller/model/router_manager.go
    capture: [routerId]
    normal: When it was on purpose.
    meaning: A connected router has been deleted and is disconnected. Its clients, links and hosted services end now.
    causes:
      - cause: somebody deleted it, by hand or by a script
        check: '`ziti fabric stream events --entity-change` will show who does it next time'
    steps:
      - do: 'Ask who deleted it, and whether that was on purpose. If it was, stop the router''s program: it goes on trying.'
      - do: If it was a mistake, create it again; add `-t` if it was a tunneler.
        command: ziti edge create edge-router {.name|a name for the router} -a {.attributes} -o {.file|a name for the token file}.jwt
        machine: where you are logged in
        danger: >-
          It gets a new id: policies that named the old one directly, and terminators made by hand, have to be set up again.
      - do: >-
          Stop the router, copy its certificates and keys to another place, enrol it with the token, and start it. Its
          configuration file can stay.
        command: ziti router enroll {.config|its configuration file} --jwt {.file|the token file without .jwt}.jwt
        machine: the router's host, as the service's user
        danger: The old certificate and key are overwritten.
      - do: 'Let this run: next time it shows who changes what.'
        command: ziti fabric stream events --entity-change
    beside: The router keeps trying to connect and is refused each time.

  - id: router-disabled-in-use
    was: [router-removed-or-disabled]
    title: A router was disabled while it was in use
    category: access
    severity: info
    program: controller
    attempt: change a router
    texts:
      - connected router disabled, disconnecting router # controller/model/router_manager.go
    capture: [routerId]
    normal: When it was on purpose.
    meaning: A connected router was disabled (`disabled`) and is disconnected.
    causes:
      - cause: somebody disabled it
        check: ziti edge list edge-routers 'id="ID"' -j
    steps:
      - do: Ask who disabled it, and why.
      - do: If it was a mistake, enable it. It connects again by itself.
        command: ziti fabric update router {routerId} --disabled=false
        machine: where you are logged in

  - id: tunneling-router-without-identity
    title: A router has lost its own identity
    category: access
    severity: warning
    program: controller
    attempt: run a router's tunneler
    texts:
      - er/t is missing associated identity # controller/model/router_manager.go, from 1.6.3
    meaning: >-
      A router with the built-in tunneler has lost the identity with the same id. It can neither host nor intercept
      services for itself.
    causes:
      - cause: that identity was removed from the database
        check: ziti edge list identities 'id="ROUTERID"'
    steps:
      - do: 'Find the router: its tunneler is on, and no identity has its id.'
        command: ziti edge list edge-routers -j 'isTunnelerEnabled=true limit none'; ziti edge list identities 'id="{.routerid}"'
      - do: See whether another identity has the router's name; if so, rename that one first.
        command: ziti edge list identities 'name="{.routername}"'
      - do: 'Disable the router''s tunneler and enable it again: this creates the identity again.'
        command: ziti edge update edge-router {.router} --tunneler-enabled=false && ziti edge update edge-router {.router} --tunneler-enabled=true
        machine: where you are logged in
        danger: The new identity has no role attributes, and policies that named the old one directly do not know it.
      - do: Give it its role attributes again, and add it to the policies that named it directly.
        command: ziti edge update identity {.routername} -a {.attributes}
        machine: where you are logged in
      - do: Restart the router when few people work. Until then it works for its other clients.
        command: systemctl restart ziti-router
        machine: the router's host
        danger: The connections through it end, and the services that it hosts stop, until it is back.
    beside: >-
      The record does not name the router. To find it, look for edge routers with `isTunnelerEnabled` true in ziti edge list
      edge-routers -j that have no identity of the same id.

  - id: controller-record-not-updated
    was: [controller-delete-failed, controller-update-failed, controller-create-failed]
    title: The list of controllers is not up to date
    category: access
    severity: warning
    program: controller
    attempt: keep the list of controllers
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
    capture:
      ctrlId: ctrlId
      error: error
      id: ctrlId
      name: [{field: error, regex: "^the value '([^']+)' for 'name'"}]
    normal: A few lines around a change of leader, a join, a start or a stop.
    harmless:
      - {lasts: 2m}
      - {start: 2m}
      - {stop: 30s}
      - {after: [raft-entering-leader, raft-entering-follower], within: 1m}
    meaning: >-
      The list of controllers that clients and routers get was not updated: addresses, certificate or online state of one
      controller may be old.
    causes:
      - cause: leadership was changing, or the node is stopping
        check: >-
          `node is not the leader`, `leadership lost`, `cluster has no leader`, `rate limiter shutting down` in `error`; the
          next leader repeats it
      - cause: the controllers run different releases, so the cluster is read-only
        check: '`readonly state: different versions detected`'
      - cause: the node did not know the controller yet, while it joined
        check: '`controller with id X not found`'
      - cause: two controllers have the same common name in their certificates
        check: '`name must be unique`'
    steps:
      - do: >-
          See whether there is a leader and whether all controllers run the same release. Around a change of leader nothing
          needs to be done.
        command: ziti agent cluster list
        machine: the controller's host
      - do: 'If the releases differ, finish the upgrade: until then nothing can be changed.'
      - do: >-
          If `error` says `name must be unique`, two controllers have the same common name: issue one of them a
          certificate with a name of its own, from the same CA and with all its old addresses.
        machine: the host of one of the two
        danger: >-
          Keep a copy of the old certificate and key. The controller must be restarted: one at a time, and only while there is
          a leader.
      - do: After a certificate was renewed, restart that controller, so that the others learn the new one.
        command: systemctl restart ziti-controller
        machine: the host of that controller
        danger: One at a time, and only while there is a leader. Logins and new connections through it wait until it is back.
        takes: stop
        member: "{.another}"
    beside: >-
      `ziti fabric list controllers` (from 1.4) shows the list, and so does `GET /edge/client/v1/controllers`. Known
      defect: openziti/ziti#4116 (open): if a certificate is renewed while the controller runs, it is not sent to the
      others until a restart
    references: ["https://github.com/openziti/ziti/pull/3850", "https://github.com/openziti/ziti/issues/2221"]
    samples:
      match:
        - '{"error":"leadership lost while committing log","file":"github.com/openziti/ziti/controller/model/controller_manager.go:295","func":"github.com/openziti/ziti/controller/model.(*ControllerManager).PeersConnected","level":"error","msg":"could not create controller during peer(s) connection","time":"2026-11-22T20:11:46.179Z"}'
        - '{"file":"github.com/openziti/ziti/controller/model/controller_manager.go:265","func":"github.com/openziti/ziti/controller/model.(*ControllerManager).PeersConnected","level":"error","msg":"could not create controller during peer(s) connection, no server certificate provided","time":"2026-11-22T20:11:46.158Z"}'
        - '{"ctrlId":"ctrl3","error":"unable to execute command. In a readonly state: different versions detected in cluster","file":"github.com/openziti/ziti/controller/model/controller_manager.go:258","func":"github.com/openziti/ziti/controller/model.(*ControllerManager).UpdateControllerState","level":"error","msg":"could not create controller during peer(s) connection","time":"2026-11-22T19:33:52.531Z"}'
      other:
        - '{"level":"info","msg":"starting ziti-controller","time":"2026-11-22T20:04:17.355Z"}'

  - id: invalid-terminators-not-deleted
    title: Invalid terminators could not be deleted
    category: access
    severity: info
    program: controller
    attempt: check or watch the network
    texts:
      - unable to batch delete invalid terminators # controller/model/terminator_manager.go, from 0.31.1
    meaning: '`ziti fabric validate terminators` could not delete the terminators that it found to be invalid.'
    steps:
      - do: See whether the cluster has a leader, then run the check again.
        command: ziti agent cluster list
        machine: the controller's host

  - id: router-record-not-refreshed
    title: A router's version or address was not saved
    category: access
    severity: info
    program: controller
    attempt: report to a controller
    texts:
      - router not found # controller/model/router_manager.go, from 2.0.0
      - router ctrl listeners update failed # controller/model/router_manager.go, from 2.0.0
      - router changed, halting attempts to update control channel listeners # controller/model/router_manager.go, from 2.0.0
      - failed to read router for cache update # controller/model/router_manager.go
      - failed to persist router reported capabilities/version # controller/sync_strats/sync_instant.go, from 2.1.0
      - router capabilities mask uses %s bits; only bits 0-62 are persisted # controller/sync_strats/sync_instant.go, from 2.1.0
    capture: [routerId, listeners, attempt]
    normal: During a change of leader or right after a router was deleted.
    meaning: >-
      Version, capabilities or control addresses of a router were not saved. The router works; the controller tries it
      again.
    causes:
      - cause: no cluster leader
        check: '`error`'

  - id: controller-without-certificate
    title: A controller is missing in the list that clients get
    category: access
    severity: info
    program: controller
    attempt: keep the list of controllers
    texts:
      - peer %s has no certificate # controller/model/controller_manager.go, from 1.2.1
      - could not create controller during peer(s) connection, no server certificate provided # controller/model/controller_manager.go, from 0.34.0, until 1.2.0
    normal: One line after a change of leader.
    meaning: >-
      The leader does not have this controller's certificate and leaves the controller out of the list for clients and
      routers. The controller announces itself again when there is a new leader.
    causes:
      - cause: the other side opened the connection
        check: one line after a join or a change of leader
    steps:
      - do: See whether that controller is in the list. One line after a change of leader needs nothing.
        command: ziti fabric list controllers
        versions: '>=1.4'
      - do: If clients do not learn about that controller, restart it.
        command: systemctl restart ziti-controller
        machine: the host of that controller
        danger: One at a time, and only while there is a leader. Logins and new connections through it wait until it is back.
        takes: stop
        member: "{.another}"
    beside: 'Known defect: openziti/ziti#2785, fixed in 1.4.0; the line still occurs in 1.6.8'

  - id: router-send-after-close
    was: [router-duplicate-sync]
    title: Messages for a router that has just left were dropped
    category: access
    severity: info
    program: controller
    attempt: keep a router's copy of the policies
    texts:
      - cannot send to router [%s], rtx'er is stopped # controller/sync_strats/rtx.go
      - cannot send to router [%s], rtx's channel is closed # controller/sync_strats/rtx.go
      - 'duplicate router connection detected [id: %s], channels are the same, ignoring' # controller/sync_strats/sync_instant.go, until 2.0.3
    capture: [routerName, routerId]
    meaning: Messages for a router that has just disconnected are dropped; it gets everything when it returns.
