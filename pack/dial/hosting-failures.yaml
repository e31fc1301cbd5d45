# Diagnoses of dials that fail at the hosting application or its backend server.
version: 1

recipes:
  - id: recipe-see-hosts
    title: List a service's terminators
    purpose: check
    steps:
      - do: List the service's terminators. An empty list means that it is not hosted.
        command: ziti edge list terminators 'service.name="{service|the service}" or service="{service|the service}"'

  - id: recipe-see-access
    title: Check an identity's access to a service
    purpose: check
    steps:
      - do: Run the policy advisor to find any missing policies.
        command: ziti edge policy-advisor identities {client|the client identity} {service|the service}

  - id: recipe-add-host-config
    title: Add a host config to a service
    purpose: repair
    summary: Tell the hosting tunneler which backend server to connect to.
    steps:
      - do: Save the backend server's address, as the hosting tunneler reaches it, in host.json.
        write: |
          { "protocol": "tcp", "address": "<server>", "port": <port> }
      - do: Create the config and attach it to the service.
        command: |-
          ziti edge create config {service|the service}-host host.v1 -f host.json &&
          ziti edge update service {service|the service} \
            --configs {service|the service}-host,"${CONFIGS:?its current configs, separated by commas}"
        warning: an update replaces the list of configs, so clients lose any that you leave out.

  - id: recipe-correct-backend-address
    title: Correct the address of a service's backend server
    purpose: repair
    steps:
      - do: Find the service's host config, whose type is host.v1 or host.v2.
        command: ziti edge list service configs {service|the service}
      - do: Set its `address` to that of the server, in place of any `forwardAddress`, and check its `port`.
        command: '@edit-service-config {config|the name of the host config}'
        run-on: any host with the ziti CLI
        warning: this changes every service that uses the config.

diagnoses:
  - id: dial-host-stopped
    title: 'Service has no terminators: its hosting tunneler is stopped'
    layer: process
    headline: "Service {dial.service} has no terminators: its hosting tunneler is stopped"
    resolved-headline: "Service {dial.service} had no terminators: its hosting tunneler was stopped"
    program: any
    kind: fault
    severity: error
    summary: >-
      The tunneler {dial.host|on the hosting side}, which hosts {dial.services}, was stopped at
      {dial.stopped|an unknown time}. {dial.whom}
    resolved-summary: >-
      The tunneler {dial.host|on the hosting side}, which hosts {dial.services}, was stopped at {dial.stopped|an
      unknown time}. Dials failed until the service was hosted again.
    cause: Without a terminator, the controller cannot create circuits.
    remedy:
      - restore: Start the tunneler, unless it was stopped on purpose.
        command: '@start ziti-edge-tunnel'
        run-on: '{dial.host|the hosting tunneler}'
      - confirm: Confirm that the service has a terminator again.
        command: ziti edge list service terminators {dial.service|the service}
        expect: at least one row.
      - investigate: Find out who or what stopped the tunneler.
        command: '@log-since ziti-edge-tunnel "{incident-start|the start time}"'
        run-on: '{dial.host|the hosting tunneler}'
        for: resolved
      - prevent: Host the service on a second tunneler, so that it survives a stop.
        for: resolved
    confirm:
      - command: ziti edge list terminators 'true limit none'
        expect: no terminators for the service
    alternatives:
      - cause: The hosting tunneler is running but disconnected from its routers.
        check: its log would continue past the stop time.
    references: ["https://netfoundry.io/docs/openziti/support/circuit-create-error-codes"]
    evidence: [client-dial-failed, sdk-code-conn-closed, dial-service-no-terminators]
    when: [{confidence: certain, steps: [{see: "fact:dial-fails", as: dial, where: {why: host-stopped}}]}]

  - id: dial-host-lacks-policy
    title: 'Service has no terminators: the hosting identity has no Bind policy'
    layer: bind
    headline: "Service {dial.service} has no terminators: {dial.host} has no Bind policy"
    resolved-headline: "Service {dial.service} had no terminators: {dial.host} had no Bind policy"
    program: any
    kind: fault
    severity: error
    summary: '{dial.host} has Dial access to {dial.service} but not Bind access.'
    resolved-summary: >-
      {dial.host} had Dial access to {dial.service} but not Bind access, so it intercepted the service instead of
      hosting it.
    cause: Its tunneler therefore intercepts the service instead of hosting it.
    labels:
      dial-service-intercepted: intercepts instead of hosting
    remedy:
      - repair: >-
          If {dial.host|this identity} is meant to host the service, create a Bind policy. Hosting starts within
          seconds.
        command: '@create-service-policy {dial.service}-bind Bind @{dial.host|the hosting identity} @{dial.service}'
        warning: this identity will receive the service's traffic.
        for: any
        risky: true
      - confirm: Confirm that the service has a terminator again.
        command: ziti edge list service terminators {dial.service|the service}
        expect: at least one row.
      - {recipe: recipe-find-policy-change, for: resolved}
    confirm:
      - command: ziti edge policy-advisor identities {dial.host|the hosting identity} {dial.service|the service}
        expect: '`Bind: N`'
    alternatives:
      - cause: The hosting tunneler is disconnected from its routers.
        check: 'the policy advisor would show `Bind: Y`.'
    references: ["https://netfoundry.io/docs/openziti/learn/core-concepts/security/authorization/policies/overview"]
    evidence: [client-dial-failed, sdk-code-conn-closed, dial-service-no-terminators]
    when: [{confidence: likely, steps: [{see: "fact:dial-fails", as: dial, where: {why: host-may-not}}]}]

  - id: dial-nobody-hosts
    title: Service has no terminators
    layer: dial
    headline: "Service {dial.service} has no terminators"
    resolved-headline: "Service {dial.service} had no terminators"
    program: any
    kind: fault
    severity: error
    summary: The controller knew of no host for {dial.services}, so it could not create circuits. {dial.whom}
    resolved-summary: No host had a terminator for {dial.services}. {dial.changed| }
    cause: A service loses its terminators when its host stops, loses its edge router or has no Bind policy.
    causes:
      - {cause: The hosting identity has no Bind policy., if: {state: no-service-policy}}
      - {cause: The hosting identity has no online edge router., if: {state: no-router-policy or router-offline}}
      - cause: >-
          The policies allow the service to be hosted, so its host is stopped, is not connected or has no host config.
    remedy:
      - check: Check who may host {dial.service|the service}, and how.
        command: |-
          ziti edge policy-advisor services {dial.service} -q
          ziti edge list service configs {dial.service}
        expect: 'OKAY and `Bind: Y` for the hosting identity, and a host.v1 or host.v2 config.'
        for: no-service-policy or no-router-policy or router-offline
      - case: the hosting tunneler or application has stopped
        repair: Start the process.
        command: '@start ziti-edge-tunnel'
        run-on: '{dial.host|the hosting tunneler}'
        for: stopped
      - case: 'the hosting identity is missing or shows `Bind: N`'
        repair: Create a Bind policy.
        command: '@create-service-policy {dial.service}-bind Bind @{dial.host|the hosting identity} @{dial.service}'
        warning: verify the identity first, because it will receive the service's traffic.
        for: no-service-policy
        risky: true
      - case: a tunneler hosts the service and it has no host config
        repair: Add a host config.
        command: zlog rules show recipe-add-host-config
        with: {service: '{dial.service}'}
        for: no-host-config
      - case: the advisor reports an error about routers
        recipe: recipe-give-output-back
        for: no-router-policy or router-offline
      - case: otherwise
        check: Analyze its log. If that shows no bind error, the hosting tunneler or application may need a restart.
        command: '@log ziti-edge-tunnel | zlog'
        run-on: '{dial.host|the hosting tunneler}'
      - confirm: Confirm that the service has a terminator again.
        command: ziti edge list service terminators {dial.service|the service}
        expect: at least one row.
      - investigate: Find out why the hosting tunneler had no terminator.
        command: '@log-since ziti-edge-tunnel "{incident-start|the start time}"'
        run-on: '{dial.host|the hosting tunneler}'
        for: resolved
    confirm:
      - command: ziti edge list terminators 'true limit none'
        expect: no terminators for the service
    alternatives:
      - cause: The service is hosted under a terminator identity that the client is not dialing.
        check: the terminator list would show an entry with an identity.
    references: ["https://netfoundry.io/docs/openziti/support/circuit-create-error-codes"]
    evidence: [client-dial-failed, sdk-code-conn-closed, dial-service-no-terminators]
    when: [{confidence: certain, steps: [{see: "fact:dial-fails", as: dial, where: {why: nobody-hosts}}]}]

  - id: dial-server-refuses
    title: Service's backend server is refusing connections
    layer: backend
    headline: "Dials to {dial.services} fail: the {backend-server|backend server} refuses connections"
    resolved-headline: "Dials to {dial.services} failed: the {backend-server|backend server} refused connections"
    program: any
    kind: fault
    severity: error
    summary: >-
      The overlay delivers dials to {dial.services}, but {dial.server|the backend server} responds with connection
      refused. That address is therefore reachable, and nothing there accepts the connections. {dial.whom}
    resolved-summary: >-
      The overlay delivered dials to {dial.services}, but {dial.server|the backend server} responded with connection
      refused. {dial.changed| }
    remedy:
      - check: >-
          Compare how {dial.host|the hosting tunneler} resolves and reaches the server with {working-host|a host},
          whose dials succeed.
        command: '@resolve {backend-host,dial.server.host|the server name}'
        expect: the same address on both. If so, a firewall rejects only this host.
        run-on: '{dial.host|the hosting tunneler}'
        for: others-succeed
      - repair: Correct the DNS entry or the firewall rule that differs for {dial.host|the hosting tunneler}.
        for: others-succeed
      - repair: >-
          Start the server at {dial.server|the service's backend address} if it is not running. If it has moved, correct
          `address` and `port` in the service's host.v1 or host.v2 config.
        for: not others-succeed
      - confirm: Confirm that the server accepts connections.
        command: '@test-port {backend-host,dial.server.host|the server} {backend-port,dial.server.port|the port}'
        expect: >-
          a successful connection. If a running server still refuses, correct its listen address or its firewall. In a
          container, localhost is the container itself. If the server has moved, test its new address instead.
        run-on: '{dial.host|the hosting tunneler}'
      - investigate: >-
          Find out from its own log whether the server at {dial.server|the service's backend address} was listening.
        for: resolved
      - prevent: Have the server restart automatically, and monitor its port.
        for: [resolved, not others-succeed]
    confirm:
      - command: '@test-port {dial.server.host|the server} {dial.server.port|the port}'
        expect: connection refused from the hosting side
    alternatives:
      - cause: The server is down, or listens on a different address or port.
        check: list the listening ports on its host.
      - cause: A firewall is rejecting the connections.
        check: the same connection test would succeed on the server itself.
    references: ["https://netfoundry.io/docs/openziti/support/circuit-create-error-codes"]
    evidence: [client-dial-failed, sdk-code-conn-closed, host-refused-the-client]
    yields-to: [host-server-unreachable]
    when: [{confidence: certain, steps: [{see: "fact:dial-fails", as: dial, where: {why: refused}}]}]

  - id: dial-server-name-unknown
    title: Hostname of the service's backend server does not resolve
    layer: backend
    headline: "Dials to {dial.services} fail: the backend hostname does not resolve"
    resolved-headline: "Dials to {dial.services} failed: the backend hostname did not resolve"
    program: any
    kind: fault
    severity: error
    summary: >-
      The DNS lookup of {dial.server.host,dial.server|the backend's hostname} fails where {dial.service} is hosted.
      {dial.whom}
    resolved-summary: >-
      The overlay delivered dials to {dial.services}, but the DNS lookup of
      {dial.server.host,dial.server|the backend's hostname} failed on the hosting side. {dial.changed| }
    cause: >-
      The overlay delivers the dials, and the hosting side looks the name up with its own resolver, so the client's DNS
      plays no part.
    remedy:
      - check: Look up the name where the service is hosted.
        command: '@resolve {backend-host,dial.server.host,dial.server|the server name}'
        expect: no address if the name or DNS is at fault.
        run-on: '{dial.host|the hosting tunneler}'
      - case: the name is misspelled, or is only the name that clients dial
        recipe: recipe-correct-backend-address
        with: {service: '{dial.service}'}
      - case: it does not resolve
        repair: Restore its DNS record or the resolver.
      - case: it resolves and dials still fail
        repair: Upgrade OpenZiti on {dial.host|the hosting tunneler}, or use the IP address in the host config.
      - confirm: Confirm that {dial.client|the client} can connect to {dial.service|the service}.
      - investigate: >-
          Find out what changed in the DNS record of {backend-host,dial.server.host,dial.server|the server}, or in the
          resolver of {dial.host|the hosting tunneler}.
        for: resolved
    confirm:
      - command: '@resolve {dial.server.host,dial.server|the server name}'
        expect: no result on the hosting side
    alternatives:
      - cause: The DNS server was briefly unavailable.
        check: the name would resolve now.
    references: ["https://netfoundry.io/docs/openziti/learn/core-concepts/services/overview"]
    evidence: [client-dial-failed, sdk-code-conn-closed, host-refused-the-client]
    yields-to: [host-server-unreachable, host-server-name-unknown]
    when: [{confidence: certain, steps: [{see: "fact:dial-fails", as: dial, where: {why: name-unknown}}]}]

  - id: dial-server-silent
    title: Connections to the service's backend server time out
    layer: backend
    headline: "Dials to {dial.services} fail: connections to the {backend-server|backend server} time out"
    resolved-headline: "Dials to {dial.services} failed: connections to the {backend-server|backend server} timed out"
    program: any
    kind: fault
    severity: error
    summary: >-
      The overlay delivers dials to {dial.services}, but {dial.server|the backend server} does not respond. {dial.whom}
    resolved-summary: >-
      The overlay delivered dials to {dial.services}, but {dial.server|the backend server} did not respond.
      {dial.changed| }
    remedy:
      - check: >-
          Check that the host at {dial.server|the service's backend address} is up, and test the port from its own
          network.
        command: '@test-port {backend-host,dial.server.host|the server} {backend-port,dial.server.port|the port}'
        expect: a successful connection if only the path from {dial.host|the hosting tunneler} is blocked.
      - case: the server or its host is down
        repair: Start the server at {dial.server|the service's backend address}.
        for: server-down
      - case: the server has moved
        recipe: recipe-correct-backend-address
        with: {service: '{dial.service}'}
        for: not others-succeed
      - case: otherwise
        repair: >-
          Allow connections from {dial.host|the hosting tunneler} in the firewalls on the path, or restore the route.
        risky: true
      - confirm: Confirm that the server accepts connections.
        command: '@test-port {backend-host,dial.server.host|the server} {backend-port,dial.server.port|the port}'
        expect: a successful connection. If the server has moved, test its new address instead.
        run-on: '{dial.host|the hosting tunneler}'
      - investigate: >-
          Find out whether the server at {dial.server|the service's backend address} was down, or a firewall or route in
          front of it changed.
        for: resolved
    confirm:
      - command: '@test-port {dial.server.host|the server} {dial.server.port|the port}'
        expect: a timeout from the hosting side
    alternatives:
      - cause: The server's host is down or hung.
        check: it does not respond to any other host.
      - cause: A firewall is dropping packets.
        check: the same connection succeeds on the server itself.
      - cause: The host config has a wrong address.
        check: compare it with the server's current address.
    references: ["https://netfoundry.io/docs/openziti/support/circuit-create-error-codes"]
    evidence: [client-dial-failed, sdk-code-conn-closed, host-refused-the-client]
    yields-to: [host-server-unreachable]
    when: [{confidence: likely, steps: [{see: "fact:dial-fails", as: dial, where: {step: server, why: no-answer}}]}]

  - id: dial-server-unreachable
    title: Service's backend server is unreachable from its host
    layer: backend
    headline: "Dials to {dial.services} fail: there is no route to the {backend-server|backend server}"
    resolved-headline: "Dials to {dial.services} failed: there was no route to the {backend-server|backend server}"
    program: any
    kind: fault
    severity: error
    summary: >-
      The overlay delivers dials to {dial.services}, but the hosting side reports {dial.server|the backend server} as
      unreachable. The error comes from the network on that side, and not from the server's application. {dial.whom}
    resolved-summary: >-
      The overlay delivered dials to {dial.services}, but the hosting side reported {dial.server|the backend server} as
      unreachable. {dial.changed| }
    remedy:
      - check: Check whether the host at {dial.server|the service's backend address} is up, and still has that address.
      - case: the host is down
        repair: Start the host and its server.
        for: server-down
      - case: the server has moved
        recipe: recipe-correct-backend-address
        with: {service: '{dial.service}'}
        for: not others-succeed
      - case: otherwise
        repair: >-
          Restore the route from {dial.host|the hosting tunneler}, or allow the port in the firewall that rejects it.
        risky: true
      - confirm: Confirm that the server accepts connections.
        command: '@test-port {backend-host,dial.server.host|the server} {backend-port,dial.server.port|the port}'
        expect: a successful connection. If the server has moved, test its new address instead.
        run-on: '{dial.host|the hosting tunneler}'
      - investigate: >-
          Find out whether the server at {dial.server|the service's backend address} was down, or a firewall or route in
          front of it changed.
        for: resolved
    confirm:
      - command: '@test-port {dial.server.host|the server} {dial.server.port|the port}'
        expect: no route to the host from the hosting side
    alternatives:
      - cause: The server's host is down.
        check: it does not respond to any other host.
      - cause: A route is missing, or a firewall rejects the connections.
        check: other hosts can reach the server.
      - cause: The host config has a wrong address.
        check: the server would have another address than the one in the log.
    references: ["https://netfoundry.io/docs/openziti/support/circuit-create-error-codes"]
    evidence: [client-dial-failed, sdk-code-conn-closed, host-refused-the-client]
    yields-to: [host-server-unreachable]
    when: [{confidence: certain, steps: [{see: "fact:dial-fails", as: dial, where: {step: server, why: unreachable}}]}]

  - id: dial-egress-offline
    title: 'Service has no online terminators: its router is offline'
    layer: control
    headline: "Service {dial.service} is unreachable: its terminating router is offline"
    resolved-headline: "Service {dial.service} was unreachable: its terminating router was offline"
    program: any
    kind: fault
    severity: error
    summary: >-
      {dial.egress|The terminating router}, through which {dial.service} is hosted, is not connected to the controller.
      The terminators still exist, but the controller cannot route circuits to them. {dial.whom}
    resolved-summary: >-
      {dial.egress|The terminating router}, through which {dial.service} is hosted, was not connected to the
      controller. {dial.changed| }
    remedy:
      - check: Find the service's terminating router.
        command: ziti edge list service terminators {dial.service|the service}
        expect: its name in the Router column.
        if: {unknown: dial.egress}
      - case: the router is not running
        repair: Start the router.
        command: '@start ziti-router'
        run-on: '{dial.egress|the terminating router}'
        for: stopped
      - case: the router is running
        check: Find out why it cannot connect, and restore its access to the control port.
        command: '@log-last ziti-router 50'
        expect: the line with which the control channel closed, or the errors of its attempts to reconnect.
        run-on: '{dial.egress|the terminating router}'
        for: not stopped
      - confirm: Confirm that the router is back.
        command: ziti edge list edge-routers 'limit none'
        expect: true under Online for {dial.egress|that router}.
    confirm:
      - command: ziti edge list edge-routers 'true limit none'
        expect: the terminating router is offline
    alternatives:
      - cause: The router is down.
        check: check its status.
      - cause: The router cannot connect to the controller.
        check: its log shows control channel errors.
      - cause: The controller restarted and its routers are still reconnecting.
        check: the routers would be online within a minute.
    references: ["https://netfoundry.io/docs/openziti/support/circuit-create-error-codes"]
    evidence: [dial-router-disconnected, router-silent, client-dial-failed, sdk-code-conn-closed, dial-service-no-terminators]
    when: [{confidence: certain, steps: [{see: "fact:dial-fails", as: dial, where: {why: router-gone}}]}]

  - id: dial-egress-stopped
    title: Service's terminating router is stopped
    layer: process
    headline: "Service {dial.service} is unreachable: router {dial.egress} is stopped"
    resolved-headline: "Service {dial.service} was unreachable: router {dial.egress} was stopped"
    program: any
    kind: fault
    severity: error
    summary: >-
      Router {dial.egress|on the hosting side}, through which {dial.service} is hosted, was stopped at {dial.stopped|an
      unknown time}. {dial.whom}
    resolved-summary: >-
      Router {dial.egress|on the hosting side} was stopped at {dial.stopped|an unknown time}. Dials to {dial.services}
      failed.
    cause: A stopped router cannot serve its terminators.
    remedy:
      - restore: Start the router, unless it was stopped on purpose.
        command: '@start ziti-router'
        run-on: '{dial.egress|the terminating router}'
      - confirm: Confirm that the router is back, and then connect to {dial.service|the service}.
        command: ziti edge list edge-routers 'limit none'
        expect: true in its ONLINE column.
      - investigate: Find out who or what stopped {dial.egress|the router}.
        for: resolved
      - prevent: Host each service through at least two routers.
    confirm:
      - command: ziti edge list edge-routers 'true limit none'
        expect: the terminating router is offline
    alternatives:
      - cause: The router was restarted, and its new log is not included.
        check: the router would be online.
    references: ["https://netfoundry.io/docs/openziti/support/circuit-create-error-codes"]
    evidence: [dial-router-disconnected, router-silent, client-dial-failed, sdk-code-conn-closed, dial-service-no-terminators,
      client-edge-router-lost, client-edge-router-unreachable]
    when: [{confidence: certain, steps: [{see: "fact:dial-fails", as: dial, where: {why: router-stopped}}]}]

  - id: dial-host-lost-router
    title: Hosting tunneler lost its edge router
    layer: edge
    headline: "Service {dial.service} has no terminators: {dial.host} lost its edge router"
    resolved-headline: "Service {dial.service} had no terminators: {dial.host} lost its edge router"
    program: any
    kind: fault
    severity: error
    summary: >-
      {dial.host|The hosting tunneler}, which hosts {dial.services}, lost its connection to {dial.egress|its edge
      router} at {dial.lost|an unknown time}. {dial.whom}
    resolved-summary: >-
      {dial.host|The hosting tunneler} lost its connection to {dial.egress|its edge router} at {dial.lost|an unknown
      time}, and could not host {dial.services} until it reconnected. {dial.changed| }
    cause: A tunneler cannot host a service without a connection to an edge router.
    remedy:
      - check: Check whether the router is online, and which address it advertises.
        command: ziti edge list edge-routers 'name="{dial.egress|the name of the router}"' -j
        expect: '`isOnline` true, and the address under `supportedProtocols`.'
      - case: the router is offline
        repair: Start the router.
        command: '@start ziti-router'
        run-on: '{dial.egress|the terminating router}'
        for: stopped
      - case: the router is online
        check: Test that address.
        command: '@test-port {router-host|the advertised hostname} {router-port|its port}'
        expect: >-
          a successful connection. Otherwise, correct the firewall or the address. The tunneler reconnects
          automatically.
        run-on: '{dial.host|the hosting tunneler}'
      - prevent: Give the hosting identity access to at least two edge routers.
      - confirm: Confirm that the service has a terminator again.
        command: ziti edge list service terminators {dial.service|the service}
        expect: at least one row.
    confirm:
      - command: ziti edge list terminators 'true limit none'
        expect: no terminators for the service
    alternatives:
      - cause: The router itself is down.
        check: the edge router list would show it as offline.
    references: ["https://netfoundry.io/docs/openziti/support/circuit-create-error-codes"]
    evidence: [client-dial-failed, sdk-code-conn-closed, dial-service-no-terminators, client-edge-router-lost,
      client-edge-router-unreachable]
    when: [{confidence: certain, steps: [{see: "fact:dial-fails", as: dial, where: {why: host-lost-router}}]}]

  - id: dial-host-silent
    title: Hosting tunneler is not responding to dials
    layer: bind
    headline: "Dials to {dial.services} time out at the hosting tunneler"
    resolved-headline: "Dials to {dial.services} timed out at the hosting tunneler"
    program: any
    kind: fault
    severity: error
    summary: >-
      Dials to {dial.services} reach the terminating router, but get no response from the hosting tunneler. The router
      still has the terminator, so the controller keeps routing dials there. {dial.whom}
    resolved-summary: >-
      Dials to {dial.services} reached the terminating router, but got no response from the hosting tunneler.
      {dial.changed| }
    remedy:
      - check: Check whether the hosting tunneler logs these dials.
        command: '@log-last ziti-edge-tunnel 50'
        expect: errors that name the backend server, unless the tunneler itself is hung.
        run-on: '{dial.host|the hosting tunneler}'
      - case: it does
        repair: Restore the backend server that it is connecting to.
      - case: otherwise
        repair: Wake the host, or restart the tunneler.
        command: '@restart ziti-edge-tunnel'
        run-on: '{dial.host|the hosting tunneler}'
        warning: restarting drops the connections to all services that it hosts.
      - confirm: Confirm that {dial.client|the client} can connect to {dial.service|the service}.
      - investigate: Find out what the hosting tunneler logged while the dials timed out.
        command: '@log-since ziti-edge-tunnel "{incident-start|the start time}"'
        run-on: '{dial.host|the hosting tunneler}'
        for: resolved
    confirm:
      - command: ziti edge list terminators 'true limit none'
        expect: the terminator is still listed
    alternatives:
      - cause: The tunneler is hung or asleep, or has a dead router connection.
        check: its log does not mention the dial.
      - cause: The backend server is slow or does not respond.
        check: the hosting tunneler's log would mention the dial.
    references: ["https://netfoundry.io/docs/openziti/support/circuit-create-error-codes"]
    evidence: [client-dial-failed, sdk-code-conn-closed]
    when: [{confidence: certain, steps: [{see: "fact:dial-fails", as: dial, where: {why: host-silent}}]}]

  - id: dial-host-refuses
    title: Hosting application is rejecting dials
    layer: dial
    headline: "Dials to {dial.services} are rejected by the hosting application"
    resolved-headline: "Dials to {dial.services} were rejected by the hosting application"
    program: any
    kind: fault
    severity: error
    summary: >-
      Dials to {dial.services} reach the hosting application, so the policies and the path through the overlay work. The
      application then rejects them. {dial.whom}
    resolved-summary: Dials to {dial.services} reached the hosting application, which rejected them. {dial.changed| }
    remedy:
      - investigate: Read the reason in the hosting application's log.
        command: '@log-last ziti-edge-tunnel 50'
        expect: a failed connection to the backend server, or a destination that is not allowed.
        run-on: '{dial.host|the hosting tunneler}'
        for: peer-error-unknown
      - case: the host cannot connect
        repair: Start the backend server, or correct its address in the service's host config.
        for: server-down
      - case: the destination is not allowed but should be
        repair: Add it to `allowedAddresses`, `allowedPortRanges` or `allowedProtocols` in the host config.
        warning: every identity that can dial the service gains access to it.
        risky: true
      - confirm: Confirm that {dial.client|the client} can connect to {dial.service|the service}.
    confirm:
      - command: ziti edge list terminators 'true limit none'
        expect: the terminator is listed
    alternatives:
      - cause: The hosting tunneler cannot connect to the backend server.
        check: its log has the error.
      - cause: The hosting application has just disconnected.
        check: the router would report that the terminator was not found.
    references: ["https://netfoundry.io/docs/openziti/support/circuit-create-error-codes"]
    evidence: [client-dial-failed, sdk-code-conn-closed, host-refused-the-client]
    when: [{confidence: likely, steps: [{see: "fact:dial-fails", as: dial, where: {why: host-refused}}]}]

  - id: dial-address-not-allowed
    title: Service's host config does not allow the requested connection
    layer: backend
    headline: Host config of service {dial.service} does not allow the requested connection
    resolved-headline: Host config of service {dial.service} did not allow the requested connection
    program: any
    kind: fault
    severity: error
    summary: Dials to {dial.services} reach the hosting side, which rejects them. {dial.whom}
    resolved-summary: Dials to {dial.services} reached the hosting side, which rejected them. {dial.changed| }
    causes:
      - id: allowed-port-ranges
        cause: The destination port is not in `allowedPortRanges`.
        headline: Host config of service {dial.service} does not allow the dialed port
        if: {text: [allowedPortRanges, allowed port ranges, ROUTER_ERR_PORT_NOT_ALLOWED]}
      - id: source-ip
        cause: The source IP that the client requested is not in `allowedSourceAddresses`.
        headline: Host config of service {dial.service} does not allow the requested source IP
        if: {text: [requested source IP]}
      - cause: The destination address is not in `allowedAddresses`.
        headline: Host config of service {dial.service} does not allow the dialed address
        if: {text: [allowedAddresses, allowed addresses, requested address]}
      - cause: The protocol is not in `allowedProtocols`.
        headline: Host config of service {dial.service} does not allow the dialed protocol
        if: {text: [allowedProtocols, allowed protocols]}
      - id: no-destination
        cause: The host config is set to forward a destination that the client did not send.
        headline: Dials to {dial.service} lack the destination that its host config forwards
        if: {text: [client didn't send …]}
    remedy:
      - check: Compare the ports in the intercept config of {dial.service|the service} with those of its host config.
        command: ziti edge list service configs {dial.service|the service name} -j
        expect: the `name` of each config, and a port in `portRanges` that `allowedPortRanges` lacks.
        for: [allowed-port-ranges, port-not-allowed]
      - repair: >-
          Add the requested port to `allowedPortRanges` in the host config. If it should stay blocked, remove it from
          the intercept config instead.
        command: '@edit-service-config {.config|the name of that config}'
        run-on: any host with the ziti CLI
        warning: every identity that can dial the service gains access to what you add.
        for: allowed-port-ranges
        risky: true
      - check: Check the allow lists in the host config of {dial.service|the service}.
        command: ziti edge list service configs {dial.service|the service name} -j
        expect: the `name` of the host config, and a list that lacks the value in the error.
        for: not allowed-port-ranges or source-ip or no-destination
      - repair: >-
          Add the rejected value to `allowedAddresses` or `allowedProtocols`, as the error says.
          If it should stay blocked, remove it from the intercept config instead.
        command: '@edit-service-config {.config|the name of that config}'
        run-on: any host with the ziti CLI
        warning: every identity that can dial the service gains access to what you add.
        for: not allowed-port-ranges or source-ip or no-destination
        risky: true
      - check: Compare `sourceIp` in the intercept config with `allowedSourceAddresses` in the host config.
        command: ziti edge list service configs {dial.service|the service name} -j
        expect: the `name` of each config, and a `sourceIp` that the list does not cover.
        for: source-ip
      - repair: If that source IP is intended, add it to `allowedSourceAddresses`. Otherwise, correct `sourceIp`.
        command: '@edit-service-config {.config|the name of that config}'
        run-on: any host with the ziti CLI
        warning: every identity that can dial the service can then reach the server from that address.
        for: source-ip
        risky: true
      - repair: Have the application send its destination as app data, or give it a service with a fixed destination.
        for: no-destination
    confirm:
      - command: ziti edge list configs 'limit none'
        expect: 'with `-j`, `intercept.v1` has addresses, ports or protocols that `host.v1` does not allow'
    alternatives:
      - cause: The intercept config covers more than the host config allows.
        check: compare the two configs.
    references: ["https://netfoundry.io/docs/openziti/learn/core-concepts/services/overview"]
    evidence: [client-dial-failed, sdk-code-conn-closed]
    when: [{confidence: certain, steps: [{see: "fact:dial-fails", as: dial, where: {why: not-allowed}}]}]

  - id: dial-host-left
    title: Dials are routed to a stale terminator
    layer: bind
    headline: "Dials to {dial.services} are routed to a stale terminator"
    resolved-headline: "Dials to {dial.services} were routed to a stale terminator"
    program: any
    kind: fault
    severity: error
    summary: The controller routes dials to {dial.services} to a terminator that its router no longer has. {dial.whom}
    resolved-summary: >-
      The controller routed dials to {dial.services} to a terminator that its router no longer had. {dial.changed| }
    cause: The controller normally deletes such a terminator after the first failed dial.
    remedy:
      - repair: If the hosting application is not running, start it.
        run-on: '{dial.host|the hosting tunneler}'
        for: stopped
      - check: Ask the routers which of the service's terminators they no longer have.
        command: ziti fabric validate terminators --filter 'service.name="{dial.service}" or service="{dial.service}"'
        expect: >-
          the ID of each stale one, with the state InvalidUnknownTerminator. The state Unknown means only that its
          router did not answer.
      - repair: If the stale terminator remains, delete it.
        command: ziti edge delete terminator "${TERMINATOR:?its ID}"
        warning: deleting a working terminator stops dials to its host.
        risky: true
      - confirm: Confirm that {dial.client|the client} can connect to {dial.service|the service}.
    confirm:
      - command: ziti edge list terminators 'true limit none'
        expect: a terminator whose hosting application is not running
    alternatives:
      - cause: The hosting application is connected but hung.
        check: dials would time out instead.
    references: ["https://netfoundry.io/docs/openziti/support/circuit-create-error-codes"]
    evidence: [client-dial-failed, sdk-code-conn-closed]
    when: [{confidence: certain, steps: [{see: "fact:dial-fails", as: dial, where: {why: host-left}}]}]

  - id: dial-host-not-logged-in
    title: 'Service has no terminators: its hosting tunneler is not authenticated'
    layer: api
    headline: "Service {dial.service} has no terminators: {dial.host} is not authenticated"
    resolved-headline: "Service {dial.service} had no terminators: {dial.host} was not authenticated"
    program: any
    kind: fault
    severity: error
    summary: '{dial.host|The hosting tunneler} has no API session, because it cannot authenticate with the controller.'
    resolved-summary: >-
      {dial.host|The hosting tunneler} had no API session, so it could not host {dial.services}. {dial.changed| }
    cause: Without an API session, a tunneler cannot host any service.
    remedy:
      - recipe: recipe-reach-login-address
        with: {tunneler: '{dial.host}', host: '{dial.unanswered.host}', port: '{dial.unanswered.port}'}
        if: {known: dial.unanswered}
      - check: Check whether the identity exists and is enabled.
        if: {unknown: dial.unanswered}
        command: ziti edge list identities 'name="{dial.host|the name of the identity}"' -j
        expect: one identity, with `disabled` false. An empty list means that it was deleted.
      - case: it is disabled and should have access
        if: {unknown: dial.unanswered}
        repair: Wait until its `disabledUntil` time, or enable it.
        command: zlog rules show recipe-enable-identity
        risky: true
      - case: it was deleted by mistake
        if: {unknown: dial.unanswered}
        repair: Create it again, with a token to enroll the tunneler.
        command: ziti edge create identity {dial.host|the name of the identity} -a "${ATTRIBUTES:?its role attributes}" -o new.jwt
        risky: true
      - case: it was deleted by mistake
        if: {unknown: dial.unanswered}
        recipe: recipe-replace-identity
        with: {host: '{dial.host|the hosting tunneler}'}
        risky: true
      - case: otherwise
        if: {unknown: dial.unanswered}
        check: Analyze the controller's log for the reason of the rejection.
        command: '@log-recent ziti-controller 1h | zlog'
        expect: a failed authentication. Otherwise, look for a certificate or connection error in the tunneler's log.
        run-on: the controller's host
      - confirm: Confirm that the service has a terminator again.
        command: ziti edge list service terminators {dial.service|the service}
        expect: at least one row.
    confirm:
      - command: ziti edge list identities 'true limit none'
        expect: the identity is missing or disabled
    alternatives:
      - cause: The hosting tunneler cannot reach the controller.
        check: its log would show connection errors, and the identity would be valid.
    references: ["https://netfoundry.io/docs/openziti/support/circuit-create-error-codes"]
    evidence: [client-dial-failed, sdk-code-conn-closed, dial-service-no-terminators]
    when:
      - name: no response
        confidence: likely
        summary: '{dial.host|The hosting tunneler} has no API session, because it could not connect to {dial.unanswered} to authenticate.'
        steps: [{see: "fact:dial-fails", as: dial, where: {why: host-not-logged-in, unanswered: "!"}}]
      - {confidence: likely, steps: [{see: "fact:dial-fails", as: dial, where: {why: host-not-logged-in, unanswered: ""}}]}

  - id: dial-instance-not-hosted
    title: No host of the service has the instance ID that clients dial
    layer: dial
    headline: "Service {dial.service} is hosted, but not under the instance ID that clients dial"
    resolved-headline: "Service {dial.service} was hosted, but not under the instance ID that clients dialed"
    program: any
    kind: fault
    severity: error
    summary: >-
      {dial.service} had terminators at the time of these dials, but none with the requested instance ID
      ({dial.instance-id|none was given}). A dial never falls back to a terminator with another ID. {dial.whom}
    remedy:
      - check: List the instance IDs of the service, shown in the Identity column.
        command: ziti edge list terminators 'service.name="{dial.service}"'
        expect: one row for each connected host.
        for: no-terminator
      - check: Compare the instance IDs in the service's configs.
        command: ziti edge list service configs {dial.service|the service} -j
        expect: >-
          `dialOptions.identity` in the intercept config matches `listenOptions.identity` in the host config or, with
          `bindUsingEdgeIdentity`, the name of a hosting identity.
      - case: they differ
        repair: Make `dialOptions.identity` and `listenOptions` match, or remove the ID from both.
        command: '@edit-service-config {.config|the config name}'
        run-on: any host with the ziti CLI
        warning: these configs apply to every client and host of the service, so a mistake breaks it for all of them.
      - case: otherwise
        repair: Start the host that has the requested ID.
      - confirm: Confirm that {dial.client|the client} can connect to {dial.service|the service}.
    confirm:
      - command: ziti edge list terminators 'true limit none'
        expect: terminators for the service, with other identities
    alternatives:
      - cause: '`dialOptions.identity` in the intercept config does not match `listenOptions` in the host config.'
        check: compare the two configs.
      - cause: The host with that ID is offline or restarting.
        check: its terminator would be back within a minute.
    evidence: [client-dial-failed, sdk-code-conn-closed, dial-no-terminator-for-instance, client-dial-no-terminators]
    references: ["https://netfoundry.io/docs/openziti/support/circuit-create-error-codes"]
    when: [{confidence: certain, steps: [{see: "fact:dial-fails", as: dial, where: {why: no-instance}}]}]

  - id: dial-host-config-missing
    title: Hosting tunneler has no host config for the service
    layer: bind
    headline: "Service {dial.service} has no terminators: {dial.host} has no host config for it"
    resolved-headline: "Service {dial.service} had no terminators: {dial.host} had no host config for it"
    program: any
    kind: fault
    severity: error
    summary: >-
      {dial.host|The hosting tunneler} received {dial.services} and hosted its other services, but neither hosted nor
      intercepted this one.
    cause: A tunneler hosts a service only if it has a valid `host.v1` config.
    labels:
      dial-service-seen: "{by} has access"
    remedy:
      - check: List the service's configs.
        command: ziti edge list service configs {dial.service}
        expect: none of type `host.v1`.
      - case: it has none
        repair: Add a host config.
        recipe: recipe-add-host-config
        with: {service: '{dial.service}'}
      - case: it has one
        check: Check that the identity may host the service.
        command: ziti edge policy-advisor services {dial.service} -q
        expect: '`Bind: Y`. Otherwise, it needs a Bind policy.'
        for: no-service-policy
      - confirm: Confirm that the service has a terminator again.
        command: ziti edge list service terminators {dial.service|the service}
        expect: at least one row.
    confirm:
      - command: ziti edge list configs 'true limit none'
        expect: none of the service's configs has the type host.v1
    alternatives:
      - cause: Another identity is meant to host the service, and its log is missing.
        check: 'the policy advisor would show `Bind: N` for this one.'
    evidence: [client-dial-failed, sdk-code-conn-closed, dial-service-no-terminators]
    references: ["https://netfoundry.io/docs/openziti/learn/core-concepts/services/overview"]
    when: [{confidence: likely, steps: [{see: "fact:dial-fails", as: dial, where: {why: no-host-config}}]}]

  - id: dial-host-intercept-only
    title: 'Service has no terminators: its hosting tunneler is intercept-only'
    headline: 'Service {dial.service} has no terminators: {host} is intercept-only'
    resolved-headline: 'Service {dial.service} had no terminators while {host} was intercept-only'
    program: any
    layer: bind
    states-cause: true
    kind: fault
    severity: error
    summary: '{host} may bind {dial.service}, but is set to host no services.'
    resolved-summary: '{host} had Bind access to {dial.service}, but was set to host no services.'
    cause: Without a terminator, the controller cannot create circuits to the service.
    labels:
      host-intercept-only: the cause
    remedy:
      - repair: If this tunneler should host services, turn that mode off. If it runs with `-O`, restart it without that flag instead.
        command: '@tunneler set_intercept_only off'
        run-on: '{host}'
      - confirm: Confirm that the service has a terminator.
        command: ziti edge list service terminators {dial.service}
        expect: at least one row.
    confirm:
      - command: ziti edge list service terminators {dial.service}
        expect: no rows
    alternatives:
      - cause: Another tunneler is meant to host the service, and is down.
        check: '`ziti edge policy-advisor services` shows `Bind: Y` for another identity.'
    references: ["https://github.com/openziti/ziti-tunnel-sdk-c"]
    explains: [dial-nobody-hosts]
    resolved-by:
      - {see: dial-service-hosted, at: host, where: {service: $dial.service}}
    when:
      - confidence: likely
        blame: [host]
        steps:
          - {see: "fact:dial-fails", as: dial, where: {why: nobody-hosts}}
          - {see: host-intercept-only, at: host, as: mode, where: {service: $dial.service}, before: dial}
          - {absent: dial-service-hosted, at: host, where: {service: $dial.service}, after: mode, before: dial}

  - id: dial-host-barred
    title: Hosting identity is not authorized to bind the service
    layer: bind
    headline: "Service {dial.service} has no terminators: no policy allows {dial.host} to bind it"
    resolved-headline: "Service {dial.service} had no terminators: no policy allowed {dial.host} to bind it"
    program: any
    kind: fault
    severity: error
    summary: >-
      {dial.host|The hosting tunneler} is not authorized to bind {dial.services}. Without Bind access, a tunneler cannot
      create a terminator, so the controller has nowhere to route the dials.
    resolved-summary: >-
      {dial.host|The hosting tunneler} was not authorized to bind {dial.services}, so dials failed. {dial.changed| }
    labels:
      dial-service-taken: "{by} loses access"
      dial-service-withdrawn: "{by} loses access"
    remedy:
      - check: Run the policy advisor to find the missing policy.
        command: ziti edge policy-advisor identities {dial.host|the hosting identity} {dial.service}
        expect: '`Bind: N`, or no common routers.'
        for: no-service-policy or no-router-policy
      - case: 'it shows `Bind: N`'
        repair: Create a Bind policy for the identity.
        command: '@create-service-policy {dial.service}-bind Bind @{dial.host|the hosting identity} @{dial.service}'
        warning: verify the identity first, because it will receive the service's traffic.
        for: no-service-policy
        risky: true
      - case: it shows no common routers
        repair: Let zlog name the missing router policy.
        command: ziti edge policy-advisor identities {dial.host|the hosting identity} {dial.service} | zlog
        run-on: any host with the ziti CLI
        for: no-router-policy
      - confirm: Confirm that the service has a terminator again.
        command: ziti edge list service terminators {dial.service|the service}
        expect: at least one row.
      - {recipe: recipe-find-policy-change, for: resolved}
    confirm:
      - command: ziti edge policy-advisor identities {dial.host|the hosting identity} {dial.service|the service}
        expect: '`Bind: N`, or no common routers'
    alternatives:
      - cause: The identity has lost its Bind policy.
        check: the policy advisor reports no Bind access.
      - cause: The identity has no edge router in common with the service.
        check: the policy advisor reports no common router.
      - cause: The bind was attempted before the policy was added.
        check: 'the policy advisor would show `Bind: Y`.'
    references: ["https://netfoundry.io/docs/openziti/learn/core-concepts/security/authorization/policies/overview"]
    evidence: [client-dial-failed, sdk-code-conn-closed, dial-service-no-terminators]
    when: [{confidence: certain, steps: [{see: "fact:dial-fails", as: dial, where: {why: host-barred}}]}]
