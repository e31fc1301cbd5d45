version: 1

signatures:
  - id: router-unknown-to-controller
    was: [router-not-found-bind, router-unknown]
    title: The controller does not know this router
    category: circuits
    severity: error
    program: controller
    attempt: connect to a controller
    when:
      - {msg: unknown/unenrolled router}
      - {error: unknown/unenrolled router}
      - {msg: with multi-underlay, error: {regex: '^router with id \S+ not found$'}, hint: router with id}
      - {msg: failed to create multi-underlay channel, error: {regex: '^router with id \S+ not found$'}, hint: router with id}
    unless:
      - {msg: incorrect fingerprint/unenrolled router}
    texts:
      - unknown/unenrolled router # controller/handler_ctrl/connect.go
      - no router with id [%s] found, closing connection # controller/handler_ctrl/accept.go, from 0.31.0, until 2.1.0-pre1
      - could not find router closing channel # controller/handler_edge_ctrl/common.go
    capture:
      routerId: routerId
      router: [router, routerId, {field: msg, regex: 'routerId: ([^)\s]+)'}, {field: error, regex: '^router with id (\S+) not found$'}]
      operation: operation
      error: error
    harmless:
      - {lasts: 2m, same: [routerId]}
    meaning: >-
      A router with an id that this controller does not have tries to connect. It is refused, and everything that is
      hosted on it cannot be reached.
    causes:
      - cause: the router was deleted, its program still runs
        check: only this one id is refused; ziti edge list edge-routers 'id="ROUTERID"' is empty
      - cause: the controller runs on another database (restored, replaced, empty)
        check: many ids are refused at once
      - cause: the router's configuration leads to the wrong controller
        check: '`ctrl:` in the router''s configuration'
    steps:
      - do: >-
          See how many routers are refused. If there are several, leave them as they are and look at the controller's
          database: it is the wrong one or an old one.
        command: journalctl -u ziti-controller -o cat --since '1 hour ago' | grep 'unknown/unenrolled router'
        machine: the controller's machine
      - do: 'If it is only one, make sure that it is really missing: this list must be empty.'
        command: ziti edge list edge-routers 'id="{routerId}"'
      - do: If it was deleted on purpose, stop its program.
        command: sudo systemctl disable --now ziti-router
        machine: the router's machine
        danger: All connections that still run over the router end.
      - do: If it was deleted by mistake, create it again. Add -t if it was a tunneler, and -a for its attributes.
        command: ziti edge create edge-router {.name|a name for the router} -o {.file|a name for the token file}.jwt
        machine: where you are logged in
        danger: >-
          It gets a new id. Policies that named it with @, and terminators that were made by hand, have to be set up
          again.
      - do: >-
          Stop the router, and copy the directory with its certificate files to another place. With the Linux packages the
          directory is /var/lib/ziti-router.
        command: sudo systemctl stop ziti-router && sudo cp -an {.dir|the directory}/. {.dir|the directory}.old
        machine: the router's machine
        danger: All connections that still run over the router end.
      - do: Enrol the router with the new token.
        command: sudo ziti router enroll {.config|its configuration file} --jwt {.file|the token file without .jwt}.jwt
        machine: the router's machine, in the directory where the service runs
        danger: >-
          This overwrites the certificate files. They must still belong to the service's user afterwards (ls -l),
          otherwise the router cannot read them.
      - do: Start the router.
        command: sudo systemctl start ziti-router
        machine: the router's machine
    beside: >-
      The router only sees that the connection is closed: `unable to connect controller` with `EOF`. The controller
      repeats the reason in `connection handler error`.
    samples:
      match:
        - '{"file":"github.com/openziti/ziti/controller/handler_ctrl/connect.go:117","func":"github.com/openziti/ziti/controller/handler_ctrl.(*ConnectHandler).HandleConnection","level":"error","msg":"unknown/unenrolled router","routerId":"3waMmq7w7","time":"2026-11-22T19:48:57.923Z"}'
        - '{"_context":"tls:127.0.3.1:6262","file":"github.com/openziti/channel/v3@v3.0.5/classic_listener.go:216","func":"github.com/openziti/channel/v3.(*classicListener).acceptConnection.func1","level":"error","msg":"connection handler error for [tls:127.0.0.1:53152] (unknown/unenrolled router, routerId: 3waMmq7w7)","time":"2026-11-22T19:48:57.923Z"}'
        - '{"error":"unknown/unenrolled router, routerId: 3waMmq7w7","level":"error","msg":"connection handler error","time":"2026-11-22T19:48:57.923Z"}'
        - '{"error":"router with id Hmcj3sRVRz not found","file":"github.com/openziti/ziti/v2/controller/handler_ctrl/accept.go:96","func":"github.com/openziti/ziti/v2/controller/handler_ctrl.(*CtrlAccepter).HandleGroupedUnderlay","level":"error","msg":"failure accepting ctrl channel u{classic}-\u003ei{Hmcj3sRVRz/o2MA-4} with multi-underlay","time":"2026-11-22T21:52:30.273Z"}'
        - '{"error":"router with id Hmcj3sRVRz not found","isGrouped":true,"level":"error","msg":"failed to create multi-underlay channel","time":"2026-11-22T21:52:30.273Z","underlayId":"o2MA-4","underlayType":"ctrl.high"}'
      other:
        - '{"error":"router with id Hmcj3sRVRz not found","level":"error","msg":"could not find router","time":"2026-11-22T21:52:30.273Z"}'
        - '{"error":"channel closed","isGrouped":true,"level":"error","msg":"failed to create multi-underlay channel","time":"2026-11-22T21:52:30.273Z"}'
        - '{"error":"channel closed","level":"error","msg":"failure accepting ctrl channel u{classic}-\u003ei{Hmcj3sRVRz/o2MA-4} with multi-underlay","time":"2026-11-22T21:52:30.273Z"}'
        - '{"_context":"tls:127.0.2.1:6262","file":"github.com/openziti/channel/v4@v4.2.28/classic_listener.go:213","func":"github.com/openziti/channel/v4.(*classicListener).acceptConnection.func1","level":"error","msg":"connection handler error for [tls:127.0.0.1:52034] (incorrect fingerprint/unenrolled router, routerId: SNF8BGSQV, given fingerprints: [4fe1e720])","time":"2026-11-22T20:02:53.476Z"}'
        - '{"file":"github.com/openziti/ziti/controller/handler_ctrl/connect.go:104","func":"github.com/openziti/ziti/controller/handler_ctrl.(*ConnectHandler).HandleConnection","level":"error","msg":"router enrollment incomplete","routerId":"SNF8BGSQV","time":"2026-11-22T20:02:53.476Z"}'

  - id: router-refused-certificate-expired
    was: [dialer-cert-expired]
    title: A router's certificate has expired
    category: circuits
    severity: error
    program: controller
    attempt: connect to a controller
    when:
      - {"msg": {"regex": "connection handler error for .*certificate has expired.* is after "}, "hint": "connection handler error for"}
    texts:
      - 'connection handler error for [%s] (x509: certificate has expired or is not yet valid: current time %s is after %s' # channel classic_listener.go:213
    capture:
      address: [{field: msg, regex: 'error for \[([^\]]+)\]'}]
    meaning: >-
      A router tries to connect with an expired certificate, and is refused. It cannot renew it by itself, since that
      needs this connection: it has to be enrolled again.
    causes:
      - cause: the router was off or cut off during the last week of its certificate, in which it renews by itself
        check: the last day in the text; the address in the square brackets says which machine it is
      - cause: this controller's clock is ahead
        check: '`current time` in the text; timedatectl'
    steps:
      - do: 'Find the router: it has the address in the square brackets, and is offline in this list.'
        command: ziti edge list edge-routers
      - do: Get a new enrolment token for it. Its id and its policies stay.
        command: ziti edge re-enroll edge-router {.router} -o {.file|a name for the token file}.jwt
        machine: where you are logged in
        danger: Every certificate that this router has is no longer valid afterwards. Make sure that it is the right router.
      - do: Enrol the router with the new token, then start it.
        command: sudo ziti router enroll {.config|its configuration file} --jwt {.file|the token file without .jwt}.jwt
        machine: the router's machine, in the directory where the service runs
        danger: >-
          This overwrites the certificate files: copy them to another place first. They must still belong to the service's
          user afterwards (ls -l), otherwise the router cannot read them.
    beside: 'The router only sees that the connection is closed: `unable to connect controller` with `EOF`.'
    samples:
      match:
        - '{"file":"github.com/openziti/channel/v4@v4.2.28/multi_listener.go:1","level":"error","msg":"connection handler error for [tls:127.0.0.1:36244] (x509: certificate has expired or is not yet valid: current time 2026-11-22T20:03:01Z is after 2026-11-20T20:02:59Z)","time":"2026-11-22T20:03:01.000Z"}'
        - '{"level":"error","msg":"connection handler error for [tls:127.0.0.1:36244] (unable to verify dialer, routerId: PY79yLmzs: leaf certificate not trusted: x509: certificate has expired or is not yet valid: current time 2026-11-22T20:03:01Z is after 2026-11-20T20:02:59Z)","time":"2026-11-22T20:03:01.000Z"}'
      other:
        - '{"level":"error","msg":"connection handler error for [tls:127.0.0.1:36244] (x509: certificate has expired or is not yet valid: current time 2026-11-22T20:03:01Z is before 2026-11-23T20:02:59Z)","time":"2026-11-22T20:03:01.000Z"}'
        - '{"file":"github.com/openziti/channel/v4@v4.2.28/multi_listener.go:1","level":"error","msg":"connection handler error for [tls:127.0.0.1:36244] (unknown/unenrolled router, routerId: abc)","time":"2026-11-22T20:03:01.000Z"}'

  - id: dial-router-disabled
    title: The router is disabled in the controller
    category: circuits
    severity: warning
    program: controller
    attempt: connect to a controller
    texts:
      - router disabled # controller/handler_ctrl/connect.go
    capture: [routerId]
    normal: If it should be off.
    meaning: Somebody disabled this router in the controller.
    causes:
      - cause: '`disabled` is set'
        check: ziti fabric list routers (column Disabled)
    steps:
      - do: Find out who disabled it, and why.
      - do: If it may come back, enable it.
        command: ziti edge update edge-router {routerId} --disabled=false
        machine: where you are logged in
        danger: If the machine was lost or stolen, this lets it back into the network.
    beside: >-
      The router only sees that the connection is closed: `unable to connect controller` with `EOF`. The controller
      repeats the reason in `connection handler error`.

  - id: router-connects-a-second-time
    was: [router-already-connected]
    title: The router connects while it still counts as connected
    category: circuits
    severity: warning
    program: controller
    attempt: connect to a controller
    when:
      - {msg: router already connected and churn threshold not met}
      - {msg: connection handler error, text: 'router already connected id: '}
    texts:
      - router already connected and churn threshold not met # controller/handler_ctrl/connect.go
    capture:
      routerId: routerId
      routerName: routerName
      router: [routerId, {field: msg, regex: 'already connected id: ([^,)\s]+)'}, {field: error, regex: 'already connected id: ([^,)\s]+)'}]
    normal: For a minute after a broken connection or a quick restart of the router.
    harmless:
      - {works: 2m, lasts: 2m, same: [routerId]}
    meaning: >-
      A router connects while the controller thinks that it is already connected. Within a minute of the last connect
      (network.routerConnectChurnLimit) it is refused; later the controller drops the old connection and accepts the new
      one.
    causes:
      - cause: the network between them broke; the router noticed first
        check: once or twice, then `accepted new router connection`
      - cause: two router processes with the same identity push each other out
        check: goes on forever, every minute; compare addresses in `connection handler error`
    steps:
      - do: 'Wait two minutes: after a broken connection or a quick restart it ends by itself.'
      - do: >-
          If it goes on, two machines run under one id. Find the second one: compare the addresses in `connection handler
          error`.
        command: journalctl -u ziti-controller -o cat --since '1 hour ago' | grep 'connection handler error'
        machine: the controller's machine
      - do: Stop the copy.
        command: sudo systemctl disable --now ziti-router
        machine: the second machine
        danger: All connections over the copy end. Make sure that it is not the original.
      - do: If you need both, create a router of its own for the copy, and enrol it.
        command: ziti edge create edge-router {.name|a name for the router} -o {.file|a name for the token file}.jwt
        machine: where you are logged in
        danger: 'Do not use `re-enroll` on the existing router for it: that would lock the original out.'
    beside: Each replacement cuts the router's links and moves its connections.
    samples:
      match:
        - '{"file":"github.com/openziti/ziti/controller/handler_ctrl/connect.go:96","func":"github.com/openziti/ziti/controller/handler_ctrl.(*ConnectHandler).HandleConnection","level":"error","msg":"router already connected and churn threshold not met","routerId":"SNF8BGSQV","routerName":"router1","time":"2026-11-22T20:02:53.476Z"}'
        - '{"_context":"tls:127.0.2.1:6262","file":"github.com/openziti/channel/v4@v4.2.28/classic_listener.go:213","func":"github.com/openziti/channel/v4.(*classicListener).acceptConnection.func1","level":"error","msg":"connection handler error for [tls:127.0.0.1:52034] (router already connected id: SNF8BGSQV, name: router1)","time":"2026-11-22T20:02:53.476Z"}'
        - '{"address":"tls:127.0.0.1:52034","context":"tls:127.0.2.1:6262","error":"router already connected id: SNF8BGSQV, name: router1","level":"ERROR","msg":"connection handler error","time":"2026-11-22T19:53:02.476Z"}'
      other:
        - '{"file":"github.com/openziti/ziti/controller/handler_ctrl/connect.go:99","func":"github.com/openziti/ziti/controller/handler_ctrl.(*ConnectHandler).HandleConnection","level":"warning","msg":"router already connected, but churn threshold met. replacing connection","routerId":"SNF8BGSQV","routerName":"router1","time":"2026-11-22T20:02:53.476Z"}'

  - id: connection-not-queued
    title: A connection came and was not taken
    category: circuits
    severity: warning
    program: common
    attempt: open a port
    texts:
      - failed to queue connection accept # channel classic_listener.go, from 5.0
    normal: While the program ends.
    harmless:
      - {lasts: 2m}
    meaning: >-
      Somebody connected, and the program had no room to greet them: too many connections came at once, or it is about to
      end. Who was refused tries again.
    causes:
      - cause: very many routers or clients connect at once, as after an outage of the network
        check: many `accepted` lines at that time
      - cause: somebody scans or floods the port
        check: many `error receiving hello` lines with foreign addresses
    steps:
      - do: Wait some minutes. If it goes on, see who connects.
        command: sudo ss -tn state established '( sport = :6262 )'

  - id: connection-of-another-joins
    title: A connection joins a channel that another program began
    category: circuits
    severity: info
    program: common
    attempt: open a port
    texts:
      - new underlay has different id than channel owner # channel impl.go, from 5.0
    meaning: The two ends call themselves by different names. It works all the same.

  - id: router-silent
    was: [router-heartbeat-timeout]
    title: A router has not answered for 30 seconds
    category: circuits
    severity: warning
    program: controller
    attempt: keep a connection to a controller
    texts:
      - heartbeat not received in time, closing control channel connection # controller/handler_ctrl/bind.go
      - error while closing control channel connection # controller/handler_ctrl/bind.go
    capture: [channelId, channelType]
    normal: Once, when a router's machine is switched off.
    harmless:
      - {lasts: 2m}
    meaning: >-
      A router has not answered for 30 seconds, and the controller drops the connection. Services hosted on it cannot be
      dialled until it is back.
    causes:
      - cause: its machine or the network between is down, or it sleeps
        check: 'the router''s log: a gap or reconnects'
      - cause: the router is overloaded
        check: ziti fabric inspect metrics (ctrl.latency:ROUTERID)
      - cause: 'the controller itself froze: then many routers are silent in the same second'
        check: channelId of the lines
    steps:
      - do: See whether the router runs, and whether its machine is online.
        command: systemctl status ziti-router
        machine: the router's machine
      - do: See whether it can reach the controller. The address is under `ctrl:` in its configuration.
        command: nc -vz {.controller|the host of the controller} {.port}
        machine: the router's machine
      - do: >-
          If many routers stopped answering in the same second, look at the machine of the controller instead: load, disk,
          sleep.
        command: uptime; df -h
        machine: the controller's machine
    beside: Then `disconnected` with the routerId (channelId here), and `service … has no online terminators` for its services.

  - id: dial-router-disconnected
    title: A router lost its connection to the controller
    category: circuits
    severity: warning
    program: controller
    attempt: keep a connection to a controller
    texts:
      - {text: disconnected, file: controller/handler_ctrl/close.go}
    capture: [routerId]
    normal: >-
      With a restart of the router or of the controller, and when the old connection of a router closes that has already
      connected again.
    harmless:
      - {works: 10m, lasts: 10m, same: [routerId]}
      - {after: [router-connects-a-second-time, router-accepted], within: 1m, same: [routerId]}
      - {stop: 30s}
    meaning: >-
      The control connection of a router has ended. The controller moves connections off its links; those that begin or
      end at that router may be cut. Its terminators stay but count as offline.
    causes:
      - cause: the router was stopped or restarted
        check: the router's log
      - cause: the controller closed the connection
        check: '`heartbeat not received in time` or `router already connected` just before'
    steps:
      - do: >-
          See whether it is back: then `accepted new router connection` with the same routerId follows, and you need to do
          nothing.
        command: journalctl -u ziti-controller -o cat --since '1 hour ago' | grep 'accepted new router connection'
        machine: the controller's machine
      - do: If it is not, start the router, or repair its connection to the controller.
        command: systemctl status ziti-router
        machine: the router's machine
    beside: >-
      Connections that only pass through the router move to another path, if there is one: `rerouting circuit`, `rerouted
      circuit`.

  - id: router-newer-than-controller
    title: The router is 2.x, but its controller is still 1.x
    category: circuits
    severity: critical
    program: router
    attempt: connect to a controller
    texts:
      - controller does not support JWT format legacy sessions, use with controller versions 2.0+ # router/handler_ctrl/bind.go, from 2.0.0-pre1
    capture: [ctrlId]
    normal: >-
      While the controllers of a cluster are being upgraded one after the other, as long as the router has a 2.x controller.
    harmless:
      - {lasts: 1h}
    meaning: >-
      This router is 2.x and the controller in ctrlId is 1.x; the router will not work with it. If it has no 2.x controller,
      it serves nobody.
    causes:
      - cause: the router was upgraded before the controllers
        check: ziti version on the router's machine; ziti edge version for the controller
    steps:
      - do: >-
          Install the 1.x release that the router had before, and start it with the configuration file of that time. Its
          certificate files and its enrolment stay valid; nothing is lost.
        machine: the router's machine
        danger: >-
          If the router also has a 2.x controller, it still works: leave it as it is, otherwise the connections over it
          are cut.
      - do: As the lasting solution, first upgrade all controllers to 2.x, from the newest 1.6 on.
        machine: the controllers' machines
        danger: >-
          While it restarts, nobody can log in or open a connection. Open connections go on. Save the data first: ziti
          agent controller snapshot-db FILE
      - do: Then upgrade the routers, one by one.
        machine: the routers' machines
        danger: Each upgrade cuts the connections that run over that router.
    beside: >-
      The router tries again by itself, after seconds or minutes: once the controller is 2.x it connects without a
      restart. The controller may log each try as a connection that breaks.

  - id: controller-cannot-dial-router
    was: [dial-pool-full]
    title: The controller cannot reach a router
    category: circuits
    severity: warning
    program: controller
    attempt: connect to a controller
    texts:
      - dial attempt failed, will retry with backoff # controller/handler_ctrl/dial_events.go, from 2.0.0-pre4
      - unable to queue dial, pool full # controller/handler_ctrl/dialer.go, from 2.0.0-pre4
      - error parsing ctrl chan listener address # controller/handler_ctrl/dialer.go, from 2.0.0-pre4
      - error loading router # controller/handler_ctrl/dialer.go, from 2.0.0-pre4
      - error listing routers for ctrl dialer scan # controller/handler_ctrl/dialer.go, from 2.0.0-pre4
      - failed to create dial pool # controller/handler_ctrl/dialer.go, from 2.0.0-pre4
      - error closing underlay after multi channel creation failure # controller/handler_ctrl/dialer.go, from 2.0.0-pre4
    capture: [routerId, address, retryDelay, nextDial, component, error]
    normal: While the router restarts.
    harmless:
      - {works: 10m, lasts: 10m, same: [routerId]}
      - {lasts: 10m, same: [routerId]}
    meaning: >-
      From 2.0 a controller can itself open the connection to routers that ask for it, and could not. It tries again with
      growing pauses.
    causes:
      - cause: the router is down, or its control listener is not reachable from the controller
        check: address; try it from the controller's machine
      - cause: the address that was set for the router is wrong
        check: ziti edge list edge-routers 'id="ROUTERID"' -j (ctrlChanListeners)
      - cause: the router is already connected to this controller, in the other direction
        check: '`error` has `already current`; nothing to do'
    steps:
      - do: 'If `error` has `already current`, do nothing: the two are connected in the other direction.'
      - do: Try the address in the record from the controller's machine.
        command: nc -vz {.host} {.port}
        machine: the controller's machine
      - do: If it is the right address, start the router, or open that port for the controller.
        machine: the router's machine
      - do: If it is wrong, set the right one.
        command: ziti edge update edge-router {routerId} --bootstrap-ctrl-chan-listener tls:{.host}:{.port}
        machine: where you are logged in
        danger: This replaces all such addresses of the router. Give the option once for each address.
        versions: '>=2.0'

  - id: router-connection-refused-by-controller
    title: A router's connection could not be set up
    category: circuits
    severity: warning
    program: controller
    attempt: connect to a controller
    texts:
      - {text: failure accepting ctrl channel %s with multi-underlay, file: controller/handler_ctrl/accept.go, level: error} # from 2.0.0-pre1
      - unable to unmarshall listeners value # controller/handler_ctrl/accept.go
      - unable to unmarshal ctrl chan listeners value # controller/handler_ctrl/accept.go, from 2.0.0-pre4
      - unable to unmarshall router metadata value # controller/handler_ctrl/accept.go, until 1.8.0-pre5
    capture: [routerId, version, error]
    normal: Once, after a broken connection.
    harmless:
      - {works: 2m, lasts: 2m}
      - {lasts: 2m}
    meaning: >-
      A router had passed the first checks, but its connection could not be set up, or it described its listeners in a way
      that the controller cannot read.
    causes:
      - cause: another connection of the same router is in use; the router dials again
        check: '`error` has `another connection is already current`'
      - cause: the controller cannot read what the router says about its release or its listeners
        check: '`error`; compare ziti version on both machines'
    steps:
      - do: 'Wait a minute: the router tries again by itself.'
      - do: If it does not come online, act on `error`, and compare the releases of both sides.
        command: ziti fabric list routers
