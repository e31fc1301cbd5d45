version: 1

signatures:
  - id: go-service-not-found
    title: This identity does not know the service
    category: tunnel
    severity: error
    program: sdk
    attempt: dial a service
    texts:
      - service not available for service # sdk-golang/ziti/edge/conn_error.go, from 2.0.0-pre4
      - service '%s' not found # sdk-golang/ziti/ziti.go, until 1.9.0
      - service '%s' not found in ziti network # sdk-golang/ziti/ziti.go, from 0.21.2
      - service %s not found # sdk-golang/ziti/ziti.go, from 1.2.8
    capture: [error]
    normal: For up to 5 minutes after the permission was given. `ziti tunnel proxy` has to be restarted.
    harmless:
      - {lasts: 5m}
    meaning: 'The identity does not have this service in its list: for it, the service does not exist.'
    causes:
      - cause: no Dial policy (or Bind policy, for a host) joins this identity and the service
        check: ziti edge policy-advisor identities IDENTITY SERVICE -q
      - cause: the name is mistyped; capitals count
        check: ziti edge list services 'name="SERVICE"'
      - cause: >-
          the permission is new, and the program has not asked for changes yet: `ziti tunnel` asks every 15 seconds (with
          `proxy` only at its start), most applications every 5 minutes
        check: it works after a restart of the program
    steps:
      - do: 'See whether this identity may use the service: `Dial: Y` to reach it, `Bind: Y` to host it.'
        command: ziti edge policy-advisor identities {.identity} {.service} -q
        machine: any machine where you are logged in
      - do: See whether the service exists under exactly this name.
        command: ziti edge list services 'name="{.service}"'
        machine: any machine where you are logged in
      - do: If it should use the service, give it a policy; `Bind` instead of `Dial` for a host.
        command: ziti edge create service-policy {.name|a name for the policy} Dial --identity-roles @{.identity} --service-roles @{.service}
        machine: any machine where you are logged in
        danger: The identity has access at once.
    beside: >-
      The text is in the `error` of `tunnel failed` or of the application's own line, usually after `unable to dial
      service`.

  - id: go-address-without-service
    title: No service of this identity has the address
    category: tunnel
    severity: error
    program: sdk
    attempt: dial a service
    texts:
      - address [%s:%s:%s] is not intercepted by any ziti context # sdk-golang/ziti/dialer.go
      - no service for address[%s:%s:%s] # sdk-golang/ziti/ziti.go
    capture: [error]
    harmless:
      - {lasts: 1m}
    meaning: >-
      The application dials by address. None of the services that its identities may use is intercepted at this protocol, name
      and port.
    causes:
      - cause: no Dial policy joins the identity and the service
        check: ziti edge policy-advisor identities IDENTITY SERVICE -q
      - cause: the service has no intercept.v1 config, or another address, port or protocol in it
        check: ziti edge list service configs SERVICE -j
    steps:
      - do: 'See whether this identity may use the service (`Dial: Y`).'
        command: ziti edge policy-advisor identities {.identity} {.service} -q
        machine: any machine where you are logged in
      - do: Compare the address in the line with the service's intercept config.
        command: ziti edge list service configs {.service} -j
        machine: any machine where you are logged in
    beside: >-
      An application with a fallback dialer writes nothing: it connects to the address over the ordinary network
      (openziti/sdk-golang#489).

  - id: go-router-refused-dial
    title: An edge router refused the connection
    category: tunnel
    severity: error
    program: sdk
    attempt: dial a service
    texts:
      - access denied for service # sdk-golang/ziti/edge/conn_error.go, from 2.0.0-pre4
      - posture check failed for service # sdk-golang/ziti/edge/conn_error.go, from 2.0.0-pre4
      - session invalid for service # sdk-golang/ziti/edge/conn_error.go, from 2.0.0-pre4
    capture: [error]
    normal: '`session invalid` once, after a restart of controller or router.'
    harmless:
      - {lasts: 1m}
    meaning: >-
      The edge router named in the text refused the dial (or the hosting). `access denied`: no policy. `posture check
      failed`: there is a policy, but this device does not pass its posture checks; the text lists the ids of the failed
      checks. `session invalid`: the login or session was not accepted.
    causes:
      - cause: the policy was removed a moment ago
        check: ziti edge policy-advisor identities IDENTITY SERVICE -q
      - cause: the device lacks a process, a domain, an operating system version or a fresh MFA code
        check: ziti edge list posture-checks 'id="ID"'
      - cause: the login ended or was revoked; the program gets a new one at the next try
        check: it works seconds later
    steps:
      - do: 'Read the text. With `session invalid`, try again: the program logs in again by itself.'
      - do: With `access denied`, see whether this identity may use the service.
        command: ziti edge policy-advisor identities {.identity} {.service} -q
        machine: any machine where you are logged in
      - do: With `posture check failed`, see what the check requires. The text has its id.
        command: ziti edge list posture-checks 'id="{.id}"'
        machine: any machine where you are logged in
      - do: 'Fulfil it on the device: start the program, update the system or enter a new MFA code.'
        machine: the device of the user
    beside: The router named in the text writes the same refusal with `connId`.

  - id: go-no-edge-router
    title: No edge router could be reached
    category: tunnel
    severity: error
    program: sdk
    attempt: dial a service
    texts:
      - 'no edge routers connected in time: %s' # sdk-golang/ziti/ziti.go, from 1.5.0
      - no edge routers available, refresh yielded no new edge routers # sdk-golang/ziti/ziti.go
      - 'no edge routers available, refresh errored: %s' # sdk-golang/ziti/ziti.go
      - no edge routers available # sdk-golang/ziti/ziti.go
      - unable to list edge routers for service '%s' (%s) # sdk-golang/ziti/ziti.go, from 2.0.0-pre1
      - failed to parse url[%s] # sdk-golang/ziti/ziti.go
    capture: [router, error]
    normal: Once, right after the start of the program.
    harmless:
      - {start: 1m}
      - {lasts: 2m}
    meaning: >-
      The program has no connection to an edge router that it may use for this service. `available`: the policies leave
      none, or none is online. `connected in time`: there are some, but no connection was ready before the dial's time ran
      out (5 seconds unless set otherwise).
    causes:
      - cause: '`available`: identity and service have no online edge router in common'
        check: ziti edge policy-advisor identities IDENTITY SERVICE -q
      - cause: '`connected in time`: a firewall, a wrong advertised address of the router, a proxy'
        check: nc -vz ROUTER_ADDRESS PORT (the address is in `ziti edge list edge-routers -j`)
      - cause: the router's certificate is not accepted, or the router refuses this login
        check: lines with the key `router` shortly before
    steps:
      - do: See whether this identity and the service have an edge router in common that is online.
        command: ziti edge policy-advisor identities {.identity} {.service} -q
        machine: any machine where you are logged in
      - do: 'See the addresses of the routers: `hostname` and `supportedProtocols`.'
        command: ziti edge list edge-routers 'limit none' -j
        machine: any machine where you are logged in
      - do: Test such an address from this host.
        command: nc -vz {.router-address} {.port}
        machine: the program's host
      - do: Start a router that both may use, or make its address reachable from this host.
    beside: >-
      The reason for each router is in its own error line: the whole message is the reason (`dial tcp …`), and the key
      `router` has the router's name.

  - id: sdk-edge-router-unreachable
    title: The program cannot reach an edge router
    category: tunnel
    severity: error
    program: sdk
    attempt: connect to an edge router
    when: # the message is nothing but the error: sdk-golang/ziti/ziti.go
      - {func: .connectEdgeRouter, level: error, msg: {not: failed to parse url}}
    capture: {router: router}
    harmless:
      - {works: 5m}
      - {lasts: 2m, same: [router]}
    meaning: >-
      The program is logged in to the controller, but has no connection to this edge router. Without any router it can
      neither use nor host a service: a share or service seems to exist, and nobody can use it.
    causes:
      - cause: the router's port is not open to this machine, or not published by its container
        check: nc -vz HOST PORT
      - cause: the router advertises an address that does not lead there from here
        check: ziti edge list edge-routers -j
    steps:
      - do: See whether the address in the line can be reached from this machine.
        command: nc -vz {.host} {.port}
        machine: where the program runs
      - do: If not, open that port in the firewalls, and publish it if the router runs in a container.
        machine: on the router's host
      - do: If the address is wrong, correct `advertise` of the edge listener in the router's configuration, and restart the router.
        machine: on the router's host
        danger: The restart cuts off the connections that run through this router.
    samples:
      match:
        - '[  15.794]   ERROR sdk-golang/ziti.(*ContextImpl).connectEdgeRouter: {router=[edge1]} dial tcp 198.51.100.7:3022: i/o timeout'
        - '{"file":"github.com/openziti/sdk-golang@v1.1.0/ziti/ziti.go:1500","func":"github.com/openziti/sdk-golang/ziti.(*ContextImpl).connectEdgeRouter","level":"error","msg":"dial tcp 198.51.100.7:3022: connect: connection refused","router":"edge1","time":"2026-11-22T03:00:04.000Z"}'
      other:
        - '{"file":"github.com/openziti/sdk-golang@v1.1.0/ziti/ziti.go:1500","func":"github.com/openziti/sdk-golang/ziti.(*ContextImpl).connectEdgeRouter","level":"error","msg":"failed to parse url[x]","time":"2026-11-22T03:00:04.000Z"}'

  - id: sdk-controllers-not-listed
    title: The controller did not give its list of controllers
    category: tunnel
    severity: warning
    program: sdk
    attempt: call the controller's API
    texts:
      - 'error listing controllers, continuing with %s default configured controller' # sdk-golang/edge-apis/clients.go
    harmless:
      - {works: 5m}
    meaning: >-
      The program could not read the list of controllers and uses those of its identity file. In a network with one
      controller this alone does no harm. With `401` the controller did not accept the login for it: if nothing else works
      either, that is the problem.
    steps:
      - do: 'See whether the program goes on: if it does, nothing needs to be done.'
        machine: where the program runs
      - do: >-
          If not, and it began to fail after an update, go back to the release before it, or bring controller and program
          to releases of the same time.
        machine: where the program runs
