# Circuit events from a controller's event stream (controller/event/circuits.go), with one signature for each failure
# cause (controller/network/circuit_lifecycle.go, v2.0.3). Every attempt emits an event, and retries share a circuit ID.
# `texts` lets `zlog explain` recognize a bare code. See trace.yaml for the captures.
version: 1

captures:
  circuit-ingress: [{field: path.nodes, regex: '^\[\s*"([^"]+)"'}]
  circuit-egress: [{field: path.nodes, regex: '"([^"]+)"\s*\]$'}]

signatures:
  - id: circuit-event-created
    title: Circuit created
    category: dial
    severity: info
    effect: dial
    when: [{namespace: circuit, event_type: {is: created}, circuit_id: {exists: true}, hint: terminator_id}]
    capture: {at: {text: controller}, event: {text: "yes"}, went: {text: ok}, circuit: circuit_id, service-id: service_id}
    harmless-note: Always.
    meaning: The controller established a circuit from the client's router to a terminator.
    samples:
      match:
        - '{"namespace":"circuit","timestamp":"2026-04-02T08:00:00.1Z","event_type":"created","circuit_id":"c1","service_id":"sv1","terminator_id":"t1"}'
        - '{"namespace":"fabric.circuits","timestamp":"2026-04-02T08:00:00.1Z","event_type":"created","circuit_id":"c1","service_id":"sv1","terminator_id":"t1"}'
      no-match: ['{"namespace":"circuit","timestamp":"2026-04-02T08:00:00.1Z","event_type":"deleted","circuit_id":"c1","service_id":"sv1"}']

  - id: circuit-invalid-service
    title: "Circuit failed: the service does not exist"
    category: dial
    severity: error
    program: controller
    effect: dial
    when: [{failure_cause: {is: INVALID_SERVICE}}]
    texts: [INVALID_SERVICE]
    capture: {at: {text: controller}, event: {text: "yes"}, why: {text: controller service-unknown}, cause: failure_cause,
      circuit: circuit_id, service-id: service_id, router: {shared: circuit-ingress}, egress: {shared: circuit-egress}}
    harmless-note: Right after a service is deleted.
    meaning: >-
      The controller has no service with the requested ID or name. A router's `proxy` or `transport` listener asked
      for an unknown service, or it was deleted during the dial.
    steps:
      - check: Check that the service exists.
        command: ziti fabric list services 'limit none'
        expect: a row for it if it exists.
      - repair: If the failures persist, create the service, or correct its name in the listener's config or its client.
        command: '@change-config'
    samples:
      match: ['{"namespace":"circuit","timestamp":"2026-04-02T08:00:00.1Z","event_type":"failed","circuit_id":"c1","service_id":"sv1","failure_cause":"INVALID_SERVICE"}']
      no-match: ['{"namespace":"circuit","timestamp":"2026-04-02T08:00:00.1Z","event_type":"created","circuit_id":"c1","service_id":"sv1","terminator_id":"t1"}']

  - id: circuit-id-generation-err
    title: "Circuit failed: the controller could not generate a circuit ID"
    category: dial
    severity: error
    program: controller
    effect: dial
    when: [{failure_cause: {is: ID_GENERATION_ERR}}]
    texts: [ID_GENERATION_ERR]
    capture: {at: {text: controller}, event: {text: "yes"}, why: {text: controller internal-error}, cause: failure_cause,
      circuit: circuit_id, service-id: service_id, router: {shared: circuit-ingress}, egress: {shared: circuit-egress}}
    harmless-note: Never.
    meaning: The controller failed to generate an ID for the circuit.
    steps:
      - investigate: Read the controller's log for the underlying error.
        command: "@log ziti-controller | @search 'responded with error'"
        run-on: the controller's host
    samples:
      match: ['{"namespace":"circuit","timestamp":"2026-04-02T08:00:00.1Z","event_type":"failed","circuit_id":"c1","service_id":"sv1","failure_cause":"ID_GENERATION_ERR"}']
      no-match: ['{"namespace":"circuit","timestamp":"2026-04-02T08:00:00.1Z","event_type":"created","circuit_id":"c1","service_id":"sv1","terminator_id":"t1"}']

  - id: circuit-no-terminators
    title: "Circuit failed: the service has no terminators"
    category: dial
    severity: error
    program: controller
    effect: dial
    when: [{failure_cause: {is: NO_TERMINATORS}}]
    texts: [NO_TERMINATORS]
    capture: {at: {text: controller}, event: {text: "yes"}, why: {text: host nobody-hosts}, cause: failure_cause,
      circuit: circuit_id, service-id: service_id, router: {shared: circuit-ingress}, egress: {shared: circuit-egress}}
    harmless-note: For a few seconds while the hosting tunneler or its router restarts.
    meaning: >-
      No identity or router is hosting the service. The hosting tunneler may be stopped, disconnected from its edge
      router or missing a Bind policy. If the event has an `instance_id`, only terminators with that identity count.
    steps:
      - check: Check who may host the service.
        command: ziti edge policy-advisor services {service-id|the service} -q
        expect: 'OKAY and `Bind: Y` for the hosting identity.'
        for: no-service-policy or no-router-policy or router-offline
      - case: the hosting tunneler has stopped
        repair: Start the tunneler.
        command: '@start ziti-edge-tunnel'
        run-on: the hosting tunneler
        for: stopped
      - case: 'the identity that should host the service is not listed or shows `Bind: N`'
        repair: Create a Bind policy.
        command: >-
          @create-service-policy {policy|a name for the policy} Bind
          @{host|the hosting identity} @{service-id|the service}
        warning: verify the identity first, because it will receive the service's traffic.
        for: no-service-policy
        risky: true
      - case: the service has no host config
        repair: Add a host config.
        command: zlog rules show recipe-add-host-config
        with: {service: '{service-id}'}
        for: no-host-config
      - case: the advisor reports an error about routers
        recipe: recipe-give-output-back
        for: no-router-policy or router-offline
      - confirm: Confirm that the service has a terminator again.
        command: ziti edge list service terminators {service-id|the service}
        expect: at least one row.
    samples:
      match: ['{"namespace":"circuit","timestamp":"2026-04-02T08:00:00.1Z","event_type":"failed","circuit_id":"c1","service_id":"sv1","failure_cause":"NO_TERMINATORS"}']
      no-match: ['{"namespace":"circuit","timestamp":"2026-04-02T08:00:00.1Z","event_type":"created","circuit_id":"c1","service_id":"sv1","terminator_id":"t1"}']

  - id: circuit-no-online-terminators
    title: "Circuit failed: the service has no online terminators"
    category: dial
    severity: error
    program: controller
    effect: dial
    when: [{failure_cause: {is: NO_ONLINE_TERMINATORS}}]
    texts: [NO_ONLINE_TERMINATORS]
    capture: {at: {text: controller}, event: {text: "yes"}, why: {text: egress-router router-gone}, cause: failure_cause,
      circuit: circuit_id, service-id: service_id, router: {shared: circuit-ingress}, egress: {shared: circuit-egress}}
    harmless-note: While the terminating router or a controller restarts.
    meaning: The service has terminators, but none of their routers is connected to the controller.
    steps:
      - check: List the service's terminators to find its routers.
        command: ziti edge list service terminators {service-id|the service}
      - repair: Start the offline routers, or restore their connection to the controller.
      - confirm: Confirm that those routers are back.
        command: ziti fabric list routers 'true limit none'
        expect: true under Online for each.
    samples:
      match: ['{"namespace":"circuit","timestamp":"2026-04-02T08:00:00.1Z","event_type":"failed","circuit_id":"c1","service_id":"sv1","failure_cause":"NO_ONLINE_TERMINATORS"}']
      no-match: ['{"namespace":"circuit","timestamp":"2026-04-02T08:00:00.1Z","event_type":"created","circuit_id":"c1","service_id":"sv1","terminator_id":"t1"}']

  - id: circuit-no-path
    title: "Circuit failed: no path to the terminating router"
    category: dial
    severity: error
    program: controller
    effect: dial
    when: [{failure_cause: {is: NO_PATH}, hint: failure_cause}]
    texts: [NO_PATH]
    capture: {at: {text: controller}, event: {text: "yes"}, why: {text: path no-path}, cause: failure_cause,
      circuit: circuit_id, service-id: service_id, router: {shared: circuit-ingress}, egress: {shared: circuit-egress}}
    harmless-note: For a few seconds after a router restarts.
    meaning: The terminating router is online, but the controller has no usable path to it from the initiating router.
    causes:
      - cause: No links connect the two routers, directly or through others.
        check: run `ziti fabric list links`.
      - cause: An intermediate router is set to no-traversal.
        check: look at the No Traversal column in `ziti fabric list routers`.
      - cause: An intermediate router is disconnected from this controller.
        check: look at the Online column in `ziti fabric list routers`, logged in to this controller.
    steps:
      - check: List the links between routers.
        command: ziti fabric list links 'true limit none'
        expect: a chain of links from the client's router to the terminator's.
      - case: a link is missing
        repair: Make one router's link listener reachable from the other.
      - case: the links exist
        check: Check that each intermediate router is online and allows traversal.
        command: ziti fabric list routers 'true limit none'
        expect: true under Online, and false under No Traversal.
    samples:
      match: ['{"namespace":"circuit","timestamp":"2026-04-02T08:00:00.1Z","event_type":"failed","circuit_id":"c1","service_id":"sv1","failure_cause":"NO_PATH"}']
      no-match: ['{"namespace":"circuit","timestamp":"2026-04-02T08:00:00.1Z","event_type":"created","circuit_id":"c1","service_id":"sv1","terminator_id":"t1"}']

  - id: circuit-path-missing-link
    title: "Circuit failed: a link on the path is missing"
    category: dial
    severity: error
    program: controller
    effect: dial
    when: [{failure_cause: {is: PATH_MISSING_LINK}}]
    texts: [PATH_MISSING_LINK]
    capture: {at: {text: controller}, event: {text: "yes"}, why: {text: path no-path}, cause: failure_cause,
      circuit: circuit_id, service-id: service_id, router: {shared: circuit-ingress}, egress: {shared: circuit-egress}}
    harmless-note: Once, when a link goes down.
    meaning: The controller chose a path, but two adjacent routers on it have no usable link.
    steps:
      - check: List the links between routers.
        command: ziti fabric list links 'true limit none'
        expect: a link with the status "up" between the routers, directly or through others.
      - repair: If the failures persist, restore the link that is missing or down.
    samples:
      match: ['{"namespace":"circuit","timestamp":"2026-04-02T08:00:00.1Z","event_type":"failed","circuit_id":"c1","service_id":"sv1","failure_cause":"PATH_MISSING_LINK"}']
      no-match: ['{"namespace":"circuit","timestamp":"2026-04-02T08:00:00.1Z","event_type":"created","circuit_id":"c1","service_id":"sv1","terminator_id":"t1"}']

  - id: circuit-invalid-strategy
    title: "Circuit failed: unknown terminator strategy"
    category: dial
    severity: error
    program: controller
    effect: dial
    when: [{failure_cause: {is: INVALID_STRATEGY}}]
    texts: [INVALID_STRATEGY]
    capture: {at: {text: controller}, event: {text: "yes"}, why: {text: controller bad-strategy}, cause: failure_cause,
      circuit: circuit_id, service-id: service_id, router: {shared: circuit-ingress}, egress: {shared: circuit-egress}}
    harmless-note: Never.
    meaning: The service refers to a terminator strategy that the controller does not have.
    steps:
      - check: Check the service's terminator strategy.
        command: ziti edge list services 'id="{service-id|the service ID}"'
        expect: a built-in strategy, such as `smartrouting`, `weighted` or `random`.
      - repair: Set a valid strategy.
        command: ziti edge update service {service-id|the service} --terminator-strategy smartrouting
    samples:
      match: ['{"namespace":"circuit","timestamp":"2026-04-02T08:00:00.1Z","event_type":"failed","circuit_id":"c1","service_id":"sv1","failure_cause":"INVALID_STRATEGY"}']
      no-match: ['{"namespace":"circuit","timestamp":"2026-04-02T08:00:00.1Z","event_type":"created","circuit_id":"c1","service_id":"sv1","terminator_id":"t1"}']

  - id: circuit-strategy-err
    title: "Circuit failed: the terminator strategy returned an error"
    category: dial
    severity: error
    program: controller
    effect: dial
    when: [{failure_cause: {is: STRATEGY_ERR}}]
    texts: [STRATEGY_ERR]
    capture: {at: {text: controller}, event: {text: "yes"}, why: {text: controller bad-strategy}, cause: failure_cause,
      circuit: circuit_id, service-id: service_id, router: {shared: circuit-ingress}, egress: {shared: circuit-egress}}
    harmless-note: Never.
    meaning: The service's terminator strategy failed while selecting a terminator.
    steps:
      - investigate: Read the controller's log for the underlying error.
        command: "@log ziti-controller | @search 'responded with error'"
        run-on: the controller's host
      - check: Check the service's terminator strategy.
        command: ziti edge list services 'id="{service-id|the service ID}"'
        expect: a built-in strategy, such as `smartrouting`, `weighted` or `random`.
    samples:
      match: ['{"namespace":"circuit","timestamp":"2026-04-02T08:00:00.1Z","event_type":"failed","circuit_id":"c1","service_id":"sv1","failure_cause":"STRATEGY_ERR"}']
      no-match: ['{"namespace":"circuit","timestamp":"2026-04-02T08:00:00.1Z","event_type":"created","circuit_id":"c1","service_id":"sv1","terminator_id":"t1"}']

  - id: circuit-router-response-timeout
    title: "Circuit failed: a router did not confirm its route in time"
    category: dial
    severity: error
    program: controller
    effect: dial
    when: [{failure_cause: {is: ROUTER_RESPONSE_TIMEOUT}}]
    texts: [ROUTER_RESPONSE_TIMEOUT]
    capture: {at: {text: controller}, event: {text: "yes"}, why: {text: path routers-silent}, cause: failure_cause,
      circuit: circuit_id, service-id: service_id, router: {shared: circuit-ingress}, egress: {shared: circuit-egress}}
    harmless-note: Once, while a router restarts.
    meaning: >-
      A router on the path did not respond before the route timeout. It is overloaded or hung, its control channel is
      slow, or it is still dialing the backend server.
    steps:
      - check: Check which routers are online.
        command: ziti fabric list routers 'true limit none'
        expect: true in the ONLINE column.
      - check: Check the load on the routers in the event's path, and their connections to the controller.
    samples:
      match: ['{"namespace":"circuit","timestamp":"2026-04-02T08:00:00.1Z","event_type":"failed","circuit_id":"c1","service_id":"sv1","failure_cause":"ROUTER_RESPONSE_TIMEOUT"}']
      no-match: ['{"namespace":"circuit","timestamp":"2026-04-02T08:00:00.1Z","event_type":"created","circuit_id":"c1","service_id":"sv1","terminator_id":"t1"}']

  - id: circuit-router-err-generic
    title: "Circuit failed: a router reported an unclassified error"
    category: dial
    severity: error
    program: controller
    effect: dial
    when: [{failure_cause: {is: ROUTER_ERR_GENERIC}}]
    texts: [ROUTER_ERR_GENERIC]
    capture: {at: {text: controller}, event: {text: "yes"}, why: {text: unsure route-error}, cause: failure_cause,
      circuit: circuit_id, service-id: service_id, router: {shared: circuit-ingress}, egress: {shared: circuit-egress}}
    harmless-note: Once, while the hosting tunneler restarts.
    meaning: >-
      A router could not complete the circuit, and its error has no more specific code, as with a terminator's unknown
      binding or malformed address. Before 2.0 this includes dials that the hosting application rejects and DNS
      failures, and before 0.33.0 also dial timeouts.
    steps:
      - investigate: Analyze the terminating router's log, which has the underlying error.
        command: '@log ziti-router | zlog'
        run-on: the terminating router
    samples:
      match: ['{"namespace":"circuit","timestamp":"2026-04-02T08:00:00.1Z","event_type":"failed","circuit_id":"c1","service_id":"sv1","failure_cause":"ROUTER_ERR_GENERIC"}']
      no-match: ['{"namespace":"circuit","timestamp":"2026-04-02T08:00:00.1Z","event_type":"created","circuit_id":"c1","service_id":"sv1","terminator_id":"t1"}']

  - id: circuit-router-err-invalid-terminator
    title: "Circuit failed: the terminator is stale"
    category: dial
    severity: error
    program: controller
    effect: dial
    when: [{failure_cause: {is: ROUTER_ERR_INVALID_TERMINATOR}}]
    texts: [ROUTER_ERR_INVALID_TERMINATOR]
    capture: {at: {text: controller}, event: {text: "yes"}, why: {text: host host-left}, cause: failure_cause,
      circuit: circuit_id, service-id: service_id, router: {shared: circuit-ingress}, egress: {shared: circuit-egress}}
    harmless-note: Once, after the hosting tunneler disconnects.
    meaning: >-
      The terminating router no longer has the hosting connection behind this terminator. The controller deletes the
      terminator.
    steps:
      - check: Check that the service has another terminator.
        command: ziti edge list service terminators {service-id|the service}
        expect: at least one row.
      - repair: If there is none and the tunneler has stopped, start it.
        command: '@start ziti-edge-tunnel'
        run-on: the hosting tunneler
    samples:
      match: ['{"namespace":"circuit","timestamp":"2026-04-02T08:00:00.1Z","event_type":"failed","circuit_id":"c1","service_id":"sv1","failure_cause":"ROUTER_ERR_INVALID_TERMINATOR"}']
      no-match: ['{"namespace":"circuit","timestamp":"2026-04-02T08:00:00.1Z","event_type":"created","circuit_id":"c1","service_id":"sv1","terminator_id":"t1"}']

  - id: circuit-router-err-misconfigured-terminator
    title: "Circuit failed: the terminator is misconfigured"
    category: dial
    severity: error
    program: controller
    effect: dial
    when: [{failure_cause: {is: ROUTER_ERR_MISCONFIGURED_TERMINATOR}}]
    texts: [ROUTER_ERR_MISCONFIGURED_TERMINATOR]
    capture: {at: {text: controller}, event: {text: "yes"}, why: {text: egress-router misconfigured}, cause: failure_cause,
      circuit: circuit_id, service-id: service_id, router: {shared: circuit-ingress}, egress: {shared: circuit-egress}}
    harmless-note: Never.
    meaning: >-
      The terminating router reported a manually created terminator as invalid, so the controller set its precedence
      to `failed`.
    steps:
      - check: Check the binding and address of each terminator.
        command: ziti edge list service terminators {service-id|the service}
      - repair: Replace the terminator that is wrong.
        warning: create the new terminator first, or the service may be left without one.
    samples:
      match: ['{"namespace":"circuit","timestamp":"2026-04-02T08:00:00.1Z","event_type":"failed","circuit_id":"c1","service_id":"sv1","failure_cause":"ROUTER_ERR_MISCONFIGURED_TERMINATOR"}']
      no-match: ['{"namespace":"circuit","timestamp":"2026-04-02T08:00:00.1Z","event_type":"created","circuit_id":"c1","service_id":"sv1","terminator_id":"t1"}']

  - id: circuit-router-err-dial-timed-out
    title: "Circuit failed: the terminating router's dial timed out"
    category: dial
    severity: error
    program: controller
    effect: dial
    when: [{failure_cause: {is: ROUTER_ERR_DIAL_TIMED_OUT}}]
    texts: [ROUTER_ERR_DIAL_TIMED_OUT]
    capture: {at: {text: controller}, event: {text: "yes"}, why: {text: unsure route-timeout}, cause: failure_cause,
      circuit: circuit_id, service-id: service_id, router: {shared: circuit-ingress}, egress: {shared: circuit-egress}}
    harmless-note: Once, while the backend server restarts.
    meaning: >-
      The terminating router got no response from the backend server, or from the hosting application if there is one.
    steps:
      - investigate: Analyze the terminating router's log, which has the underlying error.
        command: '@log ziti-router | zlog'
        run-on: the terminating router
      - check: Find the backend address in the host config, and test it from the hosting side.
        command: ziti edge list service configs {service-id|the service} -j
        expect: "`address` and `port` in the config of type host.v1 or host.v2."
      - repair: If the server does not respond, start it, or correct its address or the firewall in front of it.
    samples:
      match: ['{"namespace":"circuit","timestamp":"2026-04-02T08:00:00.1Z","event_type":"failed","circuit_id":"c1","service_id":"sv1","failure_cause":"ROUTER_ERR_DIAL_TIMED_OUT"}']
      no-match: ['{"namespace":"circuit","timestamp":"2026-04-02T08:00:00.1Z","event_type":"created","circuit_id":"c1","service_id":"sv1","terminator_id":"t1"}']

  - id: circuit-router-err-conn-refused
    title: "Circuit failed: the backend server refused the connection"
    category: dial
    severity: error
    program: controller
    effect: dial
    when: [{failure_cause: {is: ROUTER_ERR_CONN_REFUSED}}]
    texts: [ROUTER_ERR_CONN_REFUSED]
    capture: {at: {text: controller}, event: {text: "yes"}, why: {text: server refused}, cause: failure_cause,
      circuit: circuit_id, service-id: service_id, router: {shared: circuit-ingress}, egress: {shared: circuit-egress}}
    harmless-note: While the backend server restarts.
    meaning: >-
      The terminating router connected to the service's backend address and got connection refused. The server is down
      or listening on a different port. Versions before 0.28.1 also used this code for a router timeout.
    steps:
      - check: Find the backend address in the host config.
        command: ziti edge list service configs {service-id|the service} -j
        expect: "`address` and `port` in the config of type host.v1 or host.v2."
      - repair: Start the server, or correct the address and port in the host config.
        for: server-down
    samples:
      match: ['{"namespace":"circuit","timestamp":"2026-04-02T08:00:00.1Z","event_type":"failed","circuit_id":"c1","service_id":"sv1","failure_cause":"ROUTER_ERR_CONN_REFUSED"}']
      no-match: ['{"namespace":"circuit","timestamp":"2026-04-02T08:00:00.1Z","event_type":"created","circuit_id":"c1","service_id":"sv1","terminator_id":"t1"}']

  - id: circuit-router-err-rejected-by-application
    title: "Circuit failed: the hosting application rejected the dial"
    category: dial
    severity: error
    program: controller
    effect: dial
    when: [{failure_cause: {is: ROUTER_ERR_REJECTED_BY_APPLICATION}}]
    texts: [ROUTER_ERR_REJECTED_BY_APPLICATION]
    capture: {at: {text: controller}, event: {text: "yes"}, why: {text: unsure host-refused}, cause: failure_cause,
      circuit: circuit_id, service-id: service_id, router: {shared: circuit-ingress}, egress: {shared: circuit-egress}}
    harmless-note: While the backend server restarts.
    meaning: >-
      The dial reached the hosting application, which rejected it. A tunneler does this when it cannot connect to the
      backend server.
    steps:
      - investigate: Read the hosting tunneler's log for the time of the failure.
        command: '@log-last ziti-edge-tunnel 200'
        run-on: the hosting tunneler
      - repair: If it cannot connect, start the backend server, or correct its address in the host config.
        for: server-down
    samples:
      match: ['{"namespace":"circuit","timestamp":"2026-04-02T08:00:00.1Z","event_type":"failed","circuit_id":"c1","service_id":"sv1","failure_cause":"ROUTER_ERR_REJECTED_BY_APPLICATION"}']
      no-match: ['{"namespace":"circuit","timestamp":"2026-04-02T08:00:00.1Z","event_type":"created","circuit_id":"c1","service_id":"sv1","terminator_id":"t1"}']

  - id: circuit-router-err-dns-resolution-failed
    title: "Circuit failed: the backend hostname does not resolve"
    category: dial
    severity: error
    program: controller
    effect: dial
    when: [{failure_cause: {is: ROUTER_ERR_DNS_RESOLUTION_FAILED}}]
    texts: [ROUTER_ERR_DNS_RESOLUTION_FAILED]
    capture: {at: {text: controller}, event: {text: "yes"}, why: {text: server name-unknown}, cause: failure_cause,
      circuit: circuit_id, service-id: service_id, router: {shared: circuit-ingress}, egress: {shared: circuit-egress}}
    harmless-note: During a brief DNS outage.
    meaning: The terminating router could not resolve the hostname of the backend server.
    steps:
      - check: Find the hostname in the host config, and resolve it on the terminating router.
        command: ziti edge list service configs {service-id|the service} -j
        expect: "`address` and `port` in the config of type host.v1 or host.v2."
      - repair: Restore the DNS record or the resolver, or correct the hostname.
    samples:
      match: ['{"namespace":"circuit","timestamp":"2026-04-02T08:00:00.1Z","event_type":"failed","circuit_id":"c1","service_id":"sv1","failure_cause":"ROUTER_ERR_DNS_RESOLUTION_FAILED"}']
      no-match: ['{"namespace":"circuit","timestamp":"2026-04-02T08:00:00.1Z","event_type":"created","circuit_id":"c1","service_id":"sv1","terminator_id":"t1"}']

  - id: circuit-router-err-port-not-allowed
    title: "Circuit failed: the dialed port is not allowed"
    category: dial
    severity: error
    program: controller
    effect: dial
    when: [{failure_cause: {is: ROUTER_ERR_PORT_NOT_ALLOWED}}]
    texts: [ROUTER_ERR_PORT_NOT_ALLOWED]
    capture: {at: {text: controller}, event: {text: "yes"}, why: {text: host not-allowed}, cause: failure_cause,
      circuit: circuit_id, service-id: service_id, router: {shared: circuit-ingress}, egress: {shared: circuit-egress}}
    harmless-note: When a client scans ports.
    meaning: The dialed port is outside the allowed port ranges in the service's host config.
    steps:
      - check: Compare the ports in the intercept and host configs.
        command: ziti edge list service configs {service-id|the service} -j
        expect: the `name` of each config, and a port in `portRanges` that `allowedPortRanges` lacks.
      - repair: Add the port to `allowedPortRanges`, or remove it from the intercept config.
        command: '@edit-service-config {.config|the name of that config}'
        run-on: any host with the ziti CLI
        warning: every identity that can dial the service gains access to what you add.
        risky: true
    samples:
      match: ['{"namespace":"circuit","timestamp":"2026-04-02T08:00:00.1Z","event_type":"failed","circuit_id":"c1","service_id":"sv1","failure_cause":"ROUTER_ERR_PORT_NOT_ALLOWED"}']
      no-match: ['{"namespace":"circuit","timestamp":"2026-04-02T08:00:00.1Z","event_type":"created","circuit_id":"c1","service_id":"sv1","terminator_id":"t1"}']

  - id: circuit-router-err-invalid-link-destination
    title: "Circuit failed: a router does not have the link in its route"
    category: dial
    severity: error
    program: controller
    effect: dial
    when: [{failure_cause: {is: ROUTER_ERR_INVALID_LINK_DESTINATION}}]
    texts: [ROUTER_ERR_INVALID_LINK_DESTINATION]
    capture: {at: {text: controller}, event: {text: "yes"}, why: {text: path link-gone}, cause: failure_cause,
      circuit: circuit_id, service-id: service_id, router: {shared: circuit-ingress}, egress: {shared: circuit-egress}}
    harmless-note: Once, when a link goes down.
    meaning: The controller routed the circuit over a link that one of the routers no longer has.
    steps:
      - check: Compare the controller's links with those of the routers.
        command: ziti fabric validate router-links
        expect: no errors if the routers and the controller agree on the links.
      - repair: If a mismatch persists, restart that router so that it reports its links again.
        warning: restarting drops all connections through that router.
    samples:
      match: ['{"namespace":"circuit","timestamp":"2026-04-02T08:00:00.1Z","event_type":"failed","circuit_id":"c1","service_id":"sv1","failure_cause":"ROUTER_ERR_INVALID_LINK_DESTINATION"}']
      no-match: ['{"namespace":"circuit","timestamp":"2026-04-02T08:00:00.1Z","event_type":"created","circuit_id":"c1","service_id":"sv1","terminator_id":"t1"}']

  - id: circuit-router-err-resources-not-available
    title: "Circuit failed: the terminating router is out of resources"
    category: dial
    severity: error
    program: controller
    effect: dial
    when: [{failure_cause: {is: ROUTER_ERR_RESOURCES_NOT_AVAILABLE}}]
    texts: [ROUTER_ERR_RESOURCES_NOT_AVAILABLE]
    capture: {at: {text: controller}, event: {text: "yes"}, why: {text: egress-router no-resources}, cause: failure_cause,
      circuit: circuit_id, service-id: service_id, router: {shared: circuit-ingress}, egress: {shared: circuit-egress}}
    harmless-note: Never.
    meaning: >-
      The terminating router ran out of file descriptors or socket buffers while connecting to the backend server.
    steps:
      - check: >-
          Compare the router's open files with its limit. If the count keeps growing, report a leak; otherwise, raise
          the limit.
        command: sudo grep 'open files' /proc/"${PID:?the PID of the router}"/limits; sudo ls /proc/"$PID"/fd | wc -l
        run-on: the terminating router
      - investigate: Read the terminating router's log for the underlying error.
        command: "@log ziti-router | @search 'failure while handling route update'"
        run-on: the terminating router
    samples:
      match: ['{"namespace":"circuit","timestamp":"2026-04-02T08:00:00.1Z","event_type":"failed","circuit_id":"c1","service_id":"sv1","failure_cause":"ROUTER_ERR_RESOURCES_NOT_AVAILABLE"}']
      no-match: ['{"namespace":"circuit","timestamp":"2026-04-02T08:00:00.1Z","event_type":"created","circuit_id":"c1","service_id":"sv1","terminator_id":"t1"}']

diagnoses:
  - id: dial-circuits-fail
    title: Circuits for a service fail
    layer: dial
    headline: "Circuits for {dial.subject} fail with {dial.cause}"
    resolved-headline: "Circuits for {dial.subject} failed with {dial.cause}"
    program: any
    kind: fault
    severity: error
    summary: Dials to {dial.services} have failed since {dial.since|the start of the events}. {dial.whom}
    cause: The event stream records only this code, and not the underlying error.
    remedy:
      - investigate: Look up the code and its remedy.
        command: zlog explain {dial.cause}
      - investigate: Add the logs from the controller, the terminating router and the hosting tunneler.
        command: zlog dial {dial.service} "${LOGS:?the path of these logs}" "${LOG_DIR:?a directory with the added logs}"
    confirm:
      - command: zlog dial {dial.service|the service} "${EVENTS:?a fresh event log}"
        expect: the latest circuits in a fresh event log still fail
    alternatives:
      - cause: Later circuits succeeded on another controller.
        check: its event stream would show them.
    references: ["https://netfoundry.io/docs/openziti/support/circuit-create-error-codes"]
    when:
      - name: service unknown
        confidence: certain
        summary: >-
          Dials to {dial.services} have failed since {dial.since|the start of the events} because the controller has
          no service with that ID.
        steps: [{see: "fact:dial-fails", as: dial, where: {why: service-unknown, cause: "!"}}]
      - name: internal error
        confidence: certain
        summary: >-
          Dials to {dial.services} have failed since {dial.since|the start of the events} because the controller
          cannot generate circuit IDs.
        steps: [{see: "fact:dial-fails", as: dial, where: {why: internal-error, cause: "!"}}]
      - name: bad strategy
        confidence: certain
        summary: >-
          Dials to {dial.services} have failed since {dial.since|the start of the events} because the terminator
          strategy is invalid or fails.
        steps: [{see: "fact:dial-fails", as: dial, where: {why: bad-strategy, cause: "!"}}]
      - name: route error
        confidence: certain
        summary: >-
          Dials to {dial.services} have failed since {dial.since|the start of the events} because a router cannot
          complete the circuit.
        steps: [{see: "fact:dial-fails", as: dial, where: {why: route-error, cause: "!"}}]
      - name: route timeout
        confidence: certain
        summary: >-
          Dials to {dial.services} have failed since {dial.since|the start of the events} because {dial.egress|the
          terminating router} gets no response from the backend server or the hosting application.
        steps: [{see: "fact:dial-fails", as: dial, where: {why: route-timeout, cause: "!"}}]
      - name: no resources
        confidence: certain
        summary: >-
          Dials to {dial.services} have failed since {dial.since|the start of the events} because {dial.egress|the
          terminating router} is out of file descriptors or socket buffers.
        steps: [{see: "fact:dial-fails", as: dial, where: {why: no-resources, cause: "!"}}]
