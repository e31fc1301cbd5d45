# Go SDK dial errors.
version: 1

signatures:
  - id: go-service-not-found
    title: Service not found for this identity
    category: tunnel
    severity: error
    program: sdk
    operation: dial a service
    texts:
      - service not available for service # sdk-golang/ziti/edge/conn_error.go, from 2.0.0-pre4
      - {text: "service '%s' not found", values: [service]} # sdk-golang/ziti/ziti.go, until 1.9.0
      - service '%s' not found in ziti network # sdk-golang/ziti/ziti.go, from 0.21.2
      - {text: 'service %s not found', distinctive: false} # sdk-golang/ziti/ziti.go, from 1.2.8
    unless:
      - {text: error creating circuit} # a router's listener, which needs no policy
      - {msg: {prefix: failure creating Bind session}} # see go-hosted-service-gone
      - {msg: {prefix: failed to create bind session}}
    capture:
      error: error
      service-name:
        - {field: msg, regex: '\bservice ([^\s"'']+) not found'}
        - {field: error, regex: '\bservice ([^\s"'']+) not found'}
        - {field: msg, regex: 'not available for service "([^"]+)"'}
        - {field: error, regex: 'not available for service "([^"]+)"'}
    harmless-note: >-
      This is expected for up to 5 minutes after access is granted. `ziti tunnel proxy` must be restarted to see new
      services.
    retried: {}
    meaning: The service is not in the identity's service list, so the identity cannot dial or bind it.
    resolved-meaning: The service was not in the identity's service list, so the identity could not dial or bind it.
    causes:
      - id: error-dialing
        cause: The zrok share has ended, or its token is wrong.
        if: {text: ["error dialing '", 'error proxying:']}
      - cause: No Dial or Bind policy links the identity to the service.
        check: run `ziti edge policy-advisor identities <identity> <service> -q`.
      - cause: The service name is mistyped; names are case-sensitive.
        check: compare it with the names in `ziti edge list services`.
      - cause: >-
          The client has not refreshed its services since access was granted. `ziti tunnel` polls every 15 seconds (in
          proxy mode, only at startup), and most applications every 5 minutes.
        check: restarting the client fixes it.
    steps:
      - repair: Start the zrok share again. For a private share, restart `zrok access` with the current token.
        for: error-dialing
      - check: Check that a service with exactly this name exists.
        command: ziti edge list services 'name="{.service,service-name}"'
        expect: one row. Otherwise, correct the name that the application uses, or create the service.
      - check: Check the identity's access to it.
        command: ziti edge policy-advisor identities {.identity} {.service,service-name} -q
        expect: >-
          `Dial: Y` for a client or `Bind: Y` for a host. If so, the client's list is stale; wait five minutes or
          restart it.
      - repair: >-
          If the identity should have access but does not, create a policy, using `Bind` instead of `Dial` for hosting.
        command: '@create-service-policy {.name|a name for the policy} Dial @{.identity} @{.service,service-name}'
        warning: this grants access immediately, so confirm first that the identity is meant to have it.
        for: not error-dialing
        risky: true
    see-also: >-
      This error is wrapped in `tunnel failed` or the application's own message, usually after `unable to dial
      service`.

  - id: go-address-without-service
    same-as: client-address-without-service
    severity: error
    title: Dialed address is not intercepted by any service
    category: tunnel
    program: sdk
    operation: dial a service
    texts:
      - address [%s:%s:%s] is not intercepted by any ziti context # sdk-golang/ziti/dialer.go
      - no service for address[%s:%s:%s] # sdk-golang/ziti/ziti.go
    capture:
      error: error
      target:
        - {field: msg, regex: 'address ?\[((?:tcp|udp):[^\]]+)\]'}
        - {field: error, regex: 'address ?\[((?:tcp|udp):[^\]]+)\]'}
    retried: {}
    meaning: >-
      None of the application's identities has a service whose intercept config matches {target|this protocol,
      hostname and port}.
    see-also: >-
      An application with a fallback dialer logs nothing and connects outside OpenZiti instead
      (openziti/sdk-golang#489).

  - id: go-router-refused-dial
    title: Edge router rejected a dial or bind
    category: tunnel
    severity: error
    program: sdk
    operation: dial a service
    texts:
      - {text: access denied for service, distinctive: false} # sdk-golang/ziti/edge/conn_error.go, from 2.0.0-pre4
      - posture check failed for service # sdk-golang/ziti/edge/conn_error.go, from 2.0.0-pre4
      - session invalid for service # sdk-golang/ziti/edge/conn_error.go, from 2.0.0-pre4
    capture:
      error: error
      service-name:
        - {field: msg, regex: 'for service "([^"]+)"'}
        - {field: error, regex: 'for service "([^"]+)"'}
      check-id:
        - {field: msg, regex: 'failing posture checks: \[([^\s\]]+)'}
        - {field: error, regex: 'failing posture checks: \[([^\s\]]+)'}
    harmless-note: One `session invalid` is expected after a controller or router restart.
    retried: {}
    meaning: >-
      The client reached the edge router, which checks the session, the policies and the posture for each request, and
      denied this one.
    resolved-meaning: >-
      The client reached the edge router, which denied the request because of its session, a policy or posture.
    causes:
      - id: access-denied
        cause: The identity failed its access check for the service, as when no service policy grants access.
        check: run `ziti edge policy-advisor identities <identity> <service> -q`.
        if: {text: [access denied]}
      - id: posture-check-failed
        cause: The device fails a process, domain, OS version or MFA posture check.
        check: look up the IDs from the message in `ziti edge list posture-checks`.
        if: {text: [posture check failed]}
      - id: session-invalid
        cause: The API session or service session is invalid, or the policies do not allow this edge router.
        check: a retry succeeds a few seconds later.
        if: {text: [session invalid]}
    steps:
      - repair: Retry, because the client replaces an invalid session automatically.
        for: session-invalid
      - check: If the error persists, check that the identity and the service have an edge router in common.
        command: ziti edge policy-advisor identities {.identity} {.service,service-name} -q
        expect: a number above 0 after `Common Routers`.
        for: session-invalid
      - check: Check that the identity has access to the service.
        command: ziti edge policy-advisor identities {.identity} {.service,service-name} -q
        expect: 'OKAY, with `Dial: Y` for a client or `Bind: Y` for a host. An ERROR row says what is missing.'
        for: [access-denied, no-service-policy]
      - repair: If it should have access, create a policy. For a host, use `Bind` instead of `Dial`.
        command: '@create-service-policy {.identity}-{.service,service-name}-dial Dial @{.identity} @{.service,service-name}'
        warning: this grants access immediately, so confirm first that the identity is meant to have it.
        for: access-denied
        risky: true
      - check: Look up the failed posture check by the ID in the message.
        command: ziti edge list posture-checks 'id="{check-id}"'
        for: posture-check-failed
      - repair: Meet the requirement, for example by starting the process, updating the OS or entering an MFA code.
        run-on: the user's device
        for: posture-check-failed
    see-also: The router logs the same rejection with the `connId`.

  - id: go-no-edge-router
    title: Go SDK client has no edge router for the service
    category: tunnel
    severity: error
    program: sdk
    operation: dial a service
    texts:
      - 'no edge routers connected in time: %s' # sdk-golang/ziti/ziti.go, from 1.5.0
      - no edge routers connected in time # sdk-golang/ziti/ziti.go, before 1.5.0
      - no edge routers available, refresh yielded no new edge routers # sdk-golang/ziti/ziti.go
      - 'no edge routers available, refresh errored: %s' # sdk-golang/ziti/ziti.go
      - no edge routers available # sdk-golang/ziti/ziti.go
      - unable to list edge routers for service '%s' (%s) # sdk-golang/ziti/ziti.go, from 2.0.0-pre1
    capture: [router, error]
    harmless-note: One occurrence is expected just after startup.
    harmless:
      - {start: 1m}
    retried: {}
    meaning: >-
      A dial needs a connection to an edge router that both the identity and the service may use. The client had none,
      so the request never reached the service.
    resolved-meaning: >-
      The client had no connection to an edge router that both the identity and the service may use, so its dials never
      reached the service.
    causes:
      - cause: The identity and the service have no online edge router in common.
        check: run `ziti edge policy-advisor identities <identity> <service> -q`.
        if: {text: [available], not-text: [refresh errored, unable to list edge routers]}
      - id: list-failed
        cause: The request to the controller for the service's routers failed with the error in the message.
        if: {text: [refresh errored, unable to list edge routers], not-text: [NO_EDGE_ROUTERS_AVAILABLE]}
      - cause: A firewall, a proxy or a wrong advertised address keeps the client from reaching the routers.
        check: run `nc -vz <router-address> <port>` with an address from `ziti edge list edge-routers -j`.
        if: {text: [connected in time], state: connect-fails}
      - cause: The routers are stopped or overloaded.
        check: look at the Online column in `ziti edge list edge-routers 'limit none'`.
        if: {text: [connected in time], state: connect-fails}
      - cause: The client does not trust the router's certificate, or the router rejects its API session.
        check: read the preceding errors that have a `router` field.
        if: {not-text: [no edge routers available, unable to list edge routers]}
      - cause: The policies give the identity and the service no edge router in common.
        if: {text: [refresh errored … NO_EDGE_ROUTERS_AVAILABLE, unable to list edge routers … NO_EDGE_ROUTERS_AVAILABLE]}
    steps:
      - check: Check that the identity and the service have an online edge router in common.
        command: ziti edge policy-advisor identities {.identity} {.service} -q
        expect: 'a router count after each name, and `Common Routers: (online/total)`. A 0 shows what is missing.'
        for: no-router-policy or router-offline
      - case: the identity has no routers
        repair: Create an edge router policy. To cover a group, use its `#attribute` instead of a name.
        command: |-
          ziti edge create edge-router-policy {.identity}-routers \
            --identity-roles @{.identity} --edge-router-roles @{.router|the name of an edge router}
        risky: true
      - case: the service has none of the identity's routers
        repair: Create a service edge router policy.
        command: |-
          ziti edge create service-edge-router-policy {.service}-routers \
            --service-roles @{.service} --edge-router-roles @{.router|the name of an edge router}
        risky: true
      - case: the common routers are offline
        repair: Start an edge router that both may use.
        command: '@start ziti-router'
        run-on: the router's host
        for: [router-offline, stopped]
      - case: they have an online router in common
        check: Find the routers' addresses in `hostname` and `supportedProtocols`.
        command: ziti edge list edge-routers 'limit none' -j
        for: not list-failed
      - case: they have an online router in common
        check: Test one of those addresses.
        command: '@test-port {.router-address} {.port}'
        expect: a successful connection. Otherwise, fix DNS, the firewall or the router's advertised address.
        run-on: the affected host
        for: [connect-fails, not list-failed]
    see-also: >-
      Each router's connection error, such as `dial tcp …`, is logged separately, with the router's name in the
      `router` field.

  - id: go-edge-router-url-invalid
    title: Go SDK client cannot parse an edge router's URL
    category: tunnel
    severity: error
    program: sdk
    operation: dial a service
    texts:
      - {text: 'failed to parse url[%s]', distinctive: false} # sdk-golang/ziti/ziti.go
      - {text: 'address (ws%s) not parsed', file: ziti/ziti.go, generic: true} # unsupported, and not malformed
    capture: [router, error]
    harmless-note: This is harmless if the client connects through another URL or router.
    harmless:
      - {start: 1m}
    retried: {}
    meaning: The client skipped a URL that an edge router advertises.
    causes:
      - id: websocket
        cause: The listener uses a protocol that the application does not support, such as `wss`.
        confirmed-by: ['address (ws:', 'address (wss:']
        headline: Go SDK client does not support an edge router's WebSocket listener
      - cause: The listener's `advertise` value is not a valid HOST:PORT.
    steps:
      - check: Look up the addresses that the router advertises.
        command: ziti edge list edge-routers 'limit none' -j
        expect: a `tls` URL under `supportedProtocols`. If there is one, the client uses it and needs no repair.
        for: websocket
      - repair: If there is none, add or correct a `tls` edge listener under `listeners`, and restart the router.
        command: '@restart-reconfigured ziti-router'
        run-on: the router's host
        warning: >-
          the router will not start unless its certificate includes the advertised name. Add a new name to
          `edge.csr.sans` and re-enroll first. Restarting drops all connections through this router.
        for: websocket
    samples:
      match:
        - '{"error":"address (wss:er1.example.com:3023) not parsed","file":"github.com/openziti/sdk-golang/ziti/ziti.go:1412","level":"error","msg":"failed to parse url[wss:er1.example.com:3023]","router":"er1","time":"2026-11-22T20:02:53.424Z"}'

  - id: sdk-edge-router-unreachable
    title: Go SDK client cannot connect to an edge router
    category: tunnel
    severity: error
    logged-by: dialer
    program: sdk
    operation: connect to an edge router
    when: # the message is the bare error: sdk-golang/ziti/ziti.go
      - {func: .connectEdgeRouter, level: error, msg: {not: failed to parse url}}
    unless: # a closure of that function probes the established connection
      - {msg: {prefix: latency timeout after}}
      - {msg: latency probe}
    capture: {router: router}
    retried: {subject: [router]}
    meaning: The client is authenticated, but cannot dial or host through this router.
    resolved-meaning: The client could not dial or host through this router.
    causes:
      - id: own-host
        cause: The router advertises a loopback address, such as `localhost`, so the client dials its own host.
        resolved-meaning: The router advertised a loopback address, so the client dialed its own host.
        if: {text: ['dial tcp [::1]:', dial tcp 127.], not-text: [lookup, proxy], state: loopback}
      - cause: The router's port is firewalled or not published by its container.
        check: run `nc -vz <host> <port>`.
        if: {state: connect-fails}
      - cause: The router advertises an address that is unreachable from the client.
        check: run `ziti edge list edge-routers -j`.
        if: {state: connect-fails}
    steps:
      - check: Check that the router's address is reachable.
        command: '@test-port {.host} {.port}'
        expect: a successful connection.
        run-on: the affected host
        for: [connect-fails, not loopback]
      - case: the client and the router are on different hosts or in different containers
        repair: Add a name that clients can reach to `edge.csr.sans`, renew the certificate, and then advertise that name.
        command: zlog rules show recipe-rename-router
        with: {router: '{router}', peers: clients}
        warning: restarting drops all connections through this router.
        for: own-host
      - case: they share a host
        repair: Start the router if it is stopped. If it is running, make it advertise the port on which it listens.
        command: '@change-config && @start ziti-router'
        run-on: the router's host
        for: own-host
      - case: the address is wrong
        repair: Add the right name to `edge.csr.sans`, renew the certificate, and then advertise that name.
        command: zlog rules show recipe-rename-router
        with: {router: '{router}', peers: clients}
        warning: restarting drops all connections through this router.
        for: not own-host
      - case: the router is stopped
        repair: Start the router.
        command: '@start ziti-router'
        run-on: the router's host
        for: [connect-fails, stopped, not loopback]
      - case: it is running but unreachable
        repair: Open the port in the firewall, and publish it from the router's container, if any.
        run-on: the router's host
        for: [connect-fails, not loopback]
        risky: true
      - case: the router was reachable
        investigate: Find out why it rejected the connection.
        command: '@log-recent ziti-router 1h'
        run-on: the router's host
        for: not own-host
    samples:
      match:
        - '[  15.794]   ERROR sdk-golang/ziti.(*ContextImpl).connectEdgeRouter: {router=[edge1]} dial tcp 198.51.100.7:3022: i/o timeout'
        - '{"file":"github.com/openziti/sdk-golang@v1.1.0/ziti/ziti.go:1500","func":"github.com/openziti/sdk-golang/ziti.(*ContextImpl).connectEdgeRouter","level":"error","msg":"dial tcp 198.51.100.7:3022: connect: connection refused","router":"edge1","time":"2026-11-22T03:00:04.000Z"}'
      no-match:
        - '{"file":"github.com/openziti/sdk-golang@v1.1.0/ziti/ziti.go:1500","func":"github.com/openziti/sdk-golang/ziti.(*ContextImpl).connectEdgeRouter","level":"error","msg":"failed to parse url[x]","time":"2026-11-22T03:00:04.000Z"}'
        - '{"func":"github.com/openziti/sdk-golang/ziti.(*ContextImpl).connectEdgeRouter.func1.3","level":"error","msg":"latency timeout after [10s]","time":"2026-11-22T03:00:04.000Z"}'

  - id: go-dial-backend-name-unknown
    title: Hosting side of a service cannot resolve the backend server's hostname
    category: tunnel
    severity: error
    program: sdk
    symptom: true
    when: # sdk-golang/ziti/ziti.go, as an application prints it
      - msg: {prefix: "unable to dial service '"}
        text: {regex: 'dial failed: .*dial (tcp|udp)\d?: lookup \S+.*: no such host'}
    capture:
      service: {field: msg, regex: "unable to dial service '(.*?)'"}
      host: {field: msg, regex: 'lookup ([^\s:]+)'}
    meaning: >-
      The client only relays this error. The dial reached the tunneler or router that hosts {service|the service},
      whose DNS server does not know {host|the backend's hostname}.
    causes:
      - cause: The hostname in the service's host.v1 config is mistyped, or its DNS record was deleted.
        check: compare the hostname with the service's config.
      - cause: >-
          The name is internal to a cluster or a container network, and the hosting side uses a different DNS server.
        check: compare the DNS server in the error with the one that knows the name.
    steps:
      - check: Look up the hostname, from inside the container if the tunneler runs in one.
        command: '@resolve {host|the hostname}'
        expect: no address. If you get one, DNS has recovered, so retry what failed.
        run-on: the hosting tunneler's host
      - case: the name is misspelled or outdated
        recipe: recipe-correct-backend-address
        with: {service: '{service}'}
      - case: the name is correct
        repair: >-
          Give the hosting side a DNS server that knows it, or use an IP address in host.v1. A name that is internal to
          Kubernetes or a container network resolves only through that network's DNS server.
      - confirm: Dial the service again, and confirm that it connects.
    samples:
      match:
        - '{"level":"error","msg":"unable to dial service ''wiki'' (dial failed: dial tcp: lookup wiki.lan on 10.0.0.2:53: no such host)"}'
      no-match:
        - '{"level":"error","msg":"unable to dial service ''wiki'' (Post \"https://ctrl1:1280\": dial tcp: lookup ctrl1: no such host)"}'

  - id: sdk-controllers-not-listed
    title: Client could not list the cluster's controllers
    category: tunnel
    severity: warning
    logged-by: dialer
    program: sdk
    operation: call the controller's API
    texts:
      - 'error listing controllers, continuing with %s default configured controller' # sdk-golang/edge-apis/clients.go
    retried: {once: true}
    meaning: >-
      The client falls back to the controllers in its identity file, which is harmless with a single controller. If it
      gets a `401` and other requests fail too, the problem is authentication. Recent SDK versions log this only at
      debug level.
    steps:
      - check: Check whether the application works; if so, no action is needed.
        run-on: the affected host
      - repair: If other requests fail too, troubleshoot their errors. Otherwise, only controller failover is affected.
