version: 1

signatures:
  - id: hosting-router-could-not-build-route
    title: The router could not connect a client with the host
    category: circuits
    severity: error
    program: router
    attempt: dial a service
    texts:
      - {text: failure while handling route update, weak: true} # router/handler_ctrl/route.go
    capture: [circuitId, attempt, attemptNumber, binding, destination, serviceId, sessionId, apiSessionId, context, error]
    normal: If the controller's second attempt works, or while the server behind the service restarts.
    harmless:
      - {lasts: 5m, same: [destination]}
    meaning: >-
      This router should have connected a client to the service that is hosted here (binding and destination are given),
      or should have passed a connection on (no binding), and could not. `error` has the reason.
    causes:
      - cause: 'binding edge: a client program hosts the service; it refused, did not answer or is gone'
        check: the host's own log, at the same second
      - cause: 'binding tunnel: this router''s own tunneler hosts the service and could not reach the server'
        check: '`error` has the address; try it from the router''s machine'
      - cause: 'binding edge_transport or transport: a terminator made by hand; `destination` is the server''s address'
        check: try the address from the router's machine
      - cause: 'no binding: a link is missing'
        check: '`error` is `invalid link destination …`'
    steps:
      - do: 'Read the reason in `error`: it is the real one. The controller and the client only repeat it.'
      - do: If `binding` is `edge`, look at the log of the hosting program at the same second.
        machine: the host's machine
      - do: If `binding` is `tunnel`, `edge_transport` or `transport`, try the server from this router.
        command: nc -vz {.host} {.port}
        machine: the router's machine
    beside: >-
      The controller writes `route attempt for circuit failed` with the same circuitId; the dialling router and the client
      have the same text inside a longer one. attempt counts from 0, attemptNumber is the controller's count.

  - id: terminator-outlived-its-host
    title: A terminator is left over from a host that has gone
    category: circuits
    severity: warning
    program: router
    attempt: dial a service
    texts:
      - host for terminator address '%s' not found # router/xgress_edge/dialer.go
      - tunnel terminator for destination %s not found # router/xgress_edge_tunnel/dialer.go
      - router is not hosting tunnel services, terminator for destination %s not found # router/xgress_edge_tunnel_v2/dialer.go, from 1.6.20, until 1.6.20
    capture: [circuitId, binding, destination, serviceId, sessionId, error]
    normal: Single dials after a host or router restart; the client's dial may still succeed on the next terminator.
    harmless:
      - {lasts: 5m, same: [destination]}
    meaning: >-
      The controller sent a dial to a host that this router does not have any more. The controller deletes the terminator and
      tries another one.
    causes:
      - cause: the host disconnected a moment before
        check: 'router: `terminator removed from router set` with the same terminatorId, at info'
      - cause: this router was restarted and its hosts have not come back yet
        check: the router started within the last minutes
      - cause: the router cannot make the controller forget old terminators
        check: 'router: `remove terminator failed`'
    steps:
      - do: 'Wait, if these are single lines: the controller removes the terminator by itself.'
      - do: If they go on, see which terminators the routers do not know any more.
        command: ziti fabric validate terminators --filter 'service.name="{.service}"'
      - do: Read that list, then let the controller delete what it calls invalid.
        command: ziti fabric validate terminators --filter 'service.name="{.service}"' --fix-invalid
        machine: where you are logged in
        danger: Terminators of running hosts stay. One that was made by hand does not come back, so note it down first.
    beside: 'Circuit event: ROUTER_ERR_INVALID_TERMINATOR.'

  - id: host-refused-the-client
    title: The host refused the connection
    category: circuits
    severity: error
    program: router
    attempt: dial a service
    texts:
      - 'failed to establish connection with terminator address %s. error: (%s)' # router/xgress_edge/dialer.go
    capture: [circuitId, destination, terminatorAddress, bindConnId, connId, serviceId, sessionId, error]
    harmless:
      - {lasts: 5m, same: [destination]}
    meaning: The program that hosts the service was reached and refused; its own reason is in the brackets.
    causes:
      - cause: '`dial tcp …`: a Go tunneler (ziti tunnel, zrok) could not reach the server behind it'
        check: 'host''s log: `dial failed` at the same second'
      - cause: '`rejected by application`: a host built on the C SDK could not reach the server behind it'
        check: 'host''s log: `connect to … failed` at the same second'
      - cause: '`invalid token`, `application closed connection`: the host has just ended or restarted its listener'
        check: it ends by itself
      - cause: >-
          `did not receive peer crypto key`, `crypto method mismatch`, `failed to establish crypto`: client and host disagree
          about encryption
        check: releases of client and host SDK
    steps:
      - do: 'Read the host''s log at the same second: it has the reason.'
        machine: the host's machine
      - do: If the reason is `dial tcp …`, start the server behind the host, or repair the network between them.
        command: nc -vz {.host} {.port}
        machine: the host's machine
      - do: If the reason is about crypto, upgrade the older one of client and host.
        danger: The upgraded program restarts, and its open connections end.
    beside: >-
      The same text is written at info with connId and terminatorAddress just before. Go hosts write the circuitId too; C
      hosts do not. Circuit event: ROUTER_ERR_GENERIC, from 2.0 more exact for some texts, but never `connection refused`.

  - id: host-rejected-by-application
    title: The host could not reach the server behind it
    category: circuits
    severity: error
    program: router
    attempt: dial a service
    texts:
      - rejected by application # ziti-sdk-c/library/connect.c
    capture: [circuitId, destination, serviceId, sessionId, error]
    harmless:
      - {lasts: 5m, same: [destination]}
    meaning: >-
      A host built on the C SDK (ziti-edge-tunnel, the desktop and mobile tunnelers) closed the new connection before it
      was ready. For a tunneler this nearly always means that it could not reach the server behind the service.
    causes:
      - cause: the server is down, refuses or is slow
        check: 'host''s log: `hosted_service[…] client[…]: connect to … failed: REASON`'
      - cause: the server's name does not resolve on the host
        check: 'host''s log: `connect to … failed: unknown node or service`, for UDP `getaddrinfo(…) failed`'
      - cause: host.v1 does not allow the address, port or protocol
        check: 'host''s log: `failed to compute destination address`'
    steps:
      - do: 'Read the host''s log at the same second: only it has the real reason.'
        command: journalctl -u ziti-edge-tunnel --since '1 hour ago' | grep hosted_service
        machine: the host's machine
      - do: Try the server from there.
        command: nc -vz {.host} {.port}
        machine: the host's machine
      - do: Start the server, or correct its address in host.v1.
    beside: 'Circuit event: ROUTER_ERR_REJECTED_BY_APPLICATION from 2.0, ROUTER_ERR_GENERIC before.'

  - id: host-does-not-answer
    title: The host does not answer
    category: circuits
    severity: error
    program: router
    attempt: dial a service
    texts:
      - 'error creating route for [c/%s]: timeout waiting for message reply' # router/xgress_edge/dialer.go
    capture: [circuitId, destination, serviceId, sessionId, error]
    harmless:
      - {lasts: 5m, same: [destination]}
      - {times: 10, in: 1h}
    meaning: >-
      The router sent the client's dial to the hosting program over its open connection, and got no answer within 5
      seconds.
    causes:
      - cause: the host's machine sleeps or lost its network; the router has not noticed yet
        check: 'host''s log: a gap, then a reconnect'
      - cause: the hosting program hangs or is overloaded
        check: its CPU and its log
      - cause: a Go tunneler waits longer for the server behind it than the router waits for the tunneler
        check: host.v1 listenOptions.connectTimeout above 5 s
    steps:
      - do: See whether the host's machine is awake and online, and whether the program runs there.
        machine: the host's machine
      - do: If the program hangs, restart it.
        machine: the host's machine
        danger: Its open connections end.
      - do: >-
          If it waits for a slow server behind it, repair that server. A `listenOptions.connectTimeout` below 5s in
          host.v1 makes the host name the reason in time.
    beside: >-
      Just before, at info: `sending dial request to sdk` with the circuitId and no result after it. Circuit event:
      ROUTER_ERR_DIAL_TIMED_OUT.

  - id: router-could-not-reach-server
    title: The router cannot reach the server of the service
    category: circuits
    severity: error
    program: router
    attempt: dial a service
    texts:
      - 'error creating route for [c/%s]: dial %s' # router/handler_ctrl/route.go
    capture: [circuitId, binding, destination, serviceId, sessionId, error]
    normal: While the server behind the service restarts, if later dials of the service succeed.
    harmless:
      - {lasts: 5m, same: [destination]}
    meaning: >-
      The router could not open the connection to the server behind the service. It hosts the service itself, with its own
      tunneler or a terminator made by hand. After `dial` come the protocol, the address and the system's reason.
    causes:
      - cause: the server is not running, or listens on another address or port
        check: 'from the router''s machine or container: nc -vz HOST PORT'
      - cause: '`no such host`: the name in host.v1 does not resolve on the router'
        check: getent hosts NAME on the router
      - cause: '`127.0.0.1` in host.v1 means the router''s own machine or container'
        check: the address in the text
      - cause: '`too many open files`: the router has no sockets left; the server is not the cause'
        check: ulimit -n of the router's service; raise LimitNOFILE
    steps:
      - do: Try the address in the text from the router. In a container, try it inside the container.
        command: nc -vz {.host} {.port}
        machine: "{.at|the router's machine}"
      - do: Start the server, or open the port to it.
      - do: If the address is wrong, correct it in host.v1. There, 127.0.0.1 means the router itself.
        command: ziti edge list service configs {.service}
      - do: >-
          If the text says `too many open files`, the server is not the cause: raise `LimitNOFILE` for the router and
          restart it.
        command: sudo systemctl edit ziti-router
        machine: "{.at|the router's machine}"
        danger: The restart cuts the connections that run over the router.
    beside: >-
      Circuit event up to 1.7: ROUTER_ERR_CONN_REFUSED for a refusal, ROUTER_ERR_DIAL_TIMED_OUT for every other network error,
      even `no such host`; from 2.0 also DNS_RESOLUTION_FAILED and RESOURCES_NOT_AVAILABLE. Known defect: openziti/ziti#3364,
      #3543: wrong cause code in events; fixed in 2.0.0

  - id: host-config-forbids-destination
    title: The host config does not allow this address
    category: circuits
    severity: error
    program: router
    attempt: dial a service
    texts:
      - address '%s' is not in allowed addresses # tunnel/entities/service.go
      - port %s is not in allowed port ranges # tunnel/entities/service.go
      - protocol '%s' is not in allowed protocols # tunnel/entities/service.go
      - '%s required but not provided' # tunnel/entities/service.go
    capture: [circuitId, binding, destination, serviceId, error]
    meaning: >-
      The service forwards whatever address the client asked for, and its host.v1 configuration does not allow this one.
      `required but not provided`: the client did not say which address it wants.
    causes:
      - cause: intercept.v1 covers more addresses, ports or protocols than host.v1 allows
        check: >-
          ziti edge list service configs SERVICE; compare intercept.v1 with allowedAddresses, allowedPortRanges,
          allowedProtocols
      - cause: '`required but not provided`: the client dials by SDK or proxy mode, without an intercepted address'
        check: forwardAddress / forwardPort in host.v1
    steps:
      - do: >-
          Find the two configurations of the service: intercept.v1 (what clients may ask for) and host.v1 (what the host
          allows).
        command: ziti edge list service configs {.service}
      - do: Save the host.v1 one to a file.
        command: ziti edge show config {.config|the name of the configuration} > {.file|a name for the file}.json
      - do: Add the address, port or protocol to a copy of that file, and store the copy. Or take it out of intercept.v1.
        command: ziti edge update config {.config|the name of the configuration} -f {.copy|the file of the copy}.json
        machine: where you are logged in
        danger: >-
          This replaces the whole configuration, for every service that uses it. Keep FILE.json to go back. Everybody who
          may dial the service can reach what you add.
    beside: >-
      With a tunneler as the host the text is in that tunneler's log, and here inside `failed to establish connection with
      terminator address`. Circuit event from 2.0: ROUTER_ERR_PORT_NOT_ALLOWED for ports.

  - id: router-lacks-binding
    title: The router does not have the binding that the terminator needs
    category: circuits
    severity: error
    program: router
    attempt: dial a service
    texts:
      - xgress factory [%s] not found # router/env/registry.go
      - cannot dial on invalid address [%s] # router/xgress_transport/dialer.go
      - unable to create dialer for [c/%s] # router/handler_ctrl/route.go
    capture: [circuitId, binding, destination, serviceId, error]
    meaning: >-
      The terminator asks for a kind of hosting (binding) that this router does not know or cannot set up, or its address
      cannot be read.
    causes:
      - cause: a terminator that was made by hand has a mistyped binding, or an address without `tcp:`
        check: ziti fabric list terminators 'service.name="NAME"' (columns Binding, Address)
      - cause: '`unable to create dialer`: no `edge:` section, or wrong options under `dialers:`'
        check: the router's configuration
    steps:
      - do: Look for the wrong terminator (columns Binding and Address).
        command: ziti fabric list terminators 'service.id="{serviceId}"'
      - do: Make a right one first.
        command: ziti fabric create terminator {.service} {.router} tcp:{.host}:{.port}
        machine: where you are logged in
      - do: Then delete the wrong one by its own id.
        command: ziti fabric delete terminator {.id|the ID of the terminator}
        machine: where you are logged in
        danger: >-
          A deleted terminator does not come back by itself. Do not touch those with binding `edge` and `tunnel`: hosts
          and routers manage them.
      - do: >-
          If the text says `unable to create dialer`, correct the router's configuration instead: `edge:` must be there, and
          the options under `dialers:` must be right. Then restart the router.
        command: sudo systemctl restart ziti-router
        machine: the router's machine
        danger: This cuts the connections that run over the router.
    beside: 'Controller: `unhandled error code`, then the reason.'

  - id: route-over-lost-link
    title: A connection was sent over a link that is gone
    category: circuits
    severity: warning
    program: router
    attempt: dial a service
    texts:
      - invalid link destination %s # router/forwarder/forwarder.go
      - failed to notify of invalid link # router/forwarder/faulter.go
    capture: [circuitId, ctrlId, linkId, error]
    normal: Single lines next to a broken link.
    harmless:
      - {lasts: 5m, same: [linkId]}
    meaning: >-
      The controller sent a connection over a link that this router does not have any more. The router tells the
      controllers, which remove the link and try another path.
    causes:
      - cause: the link broke a moment before
        check: 'router: `link closed` with that id'
      - cause: controller and router disagree about their links
        check: ziti fabric validate router-links 'name="ROUTER"'
    steps:
      - do: 'Wait, if these are single lines: the controller drops the link and takes another path.'
      - do: If they go on, see whether controller and router agree about the links.
        command: ziti fabric validate router-links 'name="{.router}"'
      - do: If they still differ, restart the router.
        command: sudo systemctl restart ziti-router
        machine: the router's machine
        danger: This cuts the connections that run over the router.
    beside: >-
      Controller: `link fault`, `removing failed link`. Circuit event from 2.0: ROUTER_ERR_INVALID_LINK_DESTINATION. Known
      defect: openziti/ziti#1580: no cause code of its own; fixed in 2.0.0

  - id: router-route-queue-full
    title: Too many connections wait to be opened at the router
    category: circuits
    severity: error
    program: router
    attempt: dial a service
    texts:
      - error queuing route processing to pool # router/handler_ctrl/route.go
    capture: [circuitId, attempt, binding, destination, serviceId, error]
    harmless:
      - {lasts: 1m}
    meaning: >-
      More dials are waiting at the router than it can take, and it dropped one without an answer. The controller runs
      into its timeout.
    causes:
      - cause: servers behind the router do not answer, so that each dial keeps a worker busy
        check: many `i/o timeout` in `failure while handling route update`
      - cause: more dials a second than 128 workers and a queue of 1000 can take
        check: ziti fabric inspect metrics ROUTERID (pool.route.handler.queue_size, .busy_workers)
    steps:
      - do: 'Find the server that does not answer: its address is in front of `i/o timeout`.'
        command: journalctl -u ziti-router -o cat --since '1 hour ago' | grep 'i/o timeout'
        machine: the router's machine
      - do: Repair that server. Then the queue empties by itself.
      - do: >-
          If there are simply too many clients, raise `xgressDialWorkerCount` and `xgressDialQueueLength` under `forwarder:`,
          and restart the router.
        command: sudo systemctl restart ziti-router
        machine: the router's machine
        danger: This cuts the connections that run over the router.
      - do: Or spread the hosts over more routers.
    beside: 'Controller, 10 seconds later: `timeout creating routes`.'

  - id: router-route-answer-not-sent
    title: The router could not report to the controller
    category: circuits
    severity: warning
    program: router
    attempt: dial a service
    texts:
      - send response failed # router/handler_ctrl/route.go
      - send failure response failed # router/handler_ctrl/route.go
    capture: [circuitId, attempt, binding, destination, error]
    normal: Once, while the controller restarts.
    harmless:
      - {lasts: 5m}
      - {stop: 30s}
    meaning: The router did its part of a dial but could not tell the controller.
    causes:
      - cause: the control channel broke or is overloaded
        check: router's lines about the ctrl channel
    steps:
      - do: See whether the router can reach the controller. The address is under `ctrl:` in its configuration.
        command: nc -vz {.controller|the host of the controller} {.port}
        machine: the router's machine
      - do: Repair the connection between router and controller.
    beside: 'Controller: `timeout creating routes` with the same circuitId.'
