# Diagnoses of dials that fail at the hosting application or its backend server.
version: 1

recipes:
  - id: recipe-see-hosts
    title: List a service's terminators
    steps:
      - do: List the service's terminators. An empty list means that it is not hosted.
        command: ziti edge list terminators 'service.name="{service|the service}" or service.id="{service|the service}"'

  - id: recipe-see-access
    title: Check an identity's access to a service
    steps:
      - do: Run the policy advisor to find any missing policies.
        command: ziti edge policy-advisor identities {client|the client identity} {service|the service}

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
      The tunneler on {dial.host|the hosting side}, which hosts {dial.services}, was stopped at
      {dial.stopped|an unknown time} and has not restarted. {dial.whom}
    cause: No other identity hosts the service, so the controller cannot create circuits.
    remedy:
      - do: Start the tunneler.
        command: '@start ziti-edge-tunnel'
        run-on: '{dial.host|the hosting tunneler}'
      - recipe: recipe-see-hosts
        with: {service: '{dial.service}'}
    confirm:
      - command: ziti edge list terminators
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
    cause: Its tunneler therefore intercepts the service instead of hosting it.
    remedy:
      - do: Confirm the missing policy with the policy advisor.
        command: ziti edge policy-advisor identities {dial.host|the hosting identity} {dial.service}
      - do: Create a Bind policy for the identity. Hosting starts within seconds.
        command: ziti edge create service-policy {dial.service}-bind Bind --identity-roles @{dial.host|the hosting identity} --service-roles @{dial.service}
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
    summary: >-
      Dials to {dial.services} have failed since {dial.since|the start of the logs} because no identity is hosting it.
      {dial.whom}
    cause: >-
      The hosting tunneler may be stopped, disconnected from its edge router or missing a Bind policy. These logs do
      not show which.
    remedy:
      - recipe: recipe-see-hosts
        with: {service: '{dial.service}'}
      - do: Check that ziti-edge-tunnel is running.
        command: '@status ziti-edge-tunnel'
        run-on: '{dial.host|the hosting tunneler}'
      - do: If it is running, check that its identity has Bind access.
        command: ziti edge policy-advisor services {dial.service} -q
      - do: 'If it shows `Bind: N` for the identity that should host the service, create a Bind policy.'
        command: ziti edge create service-policy {policy|a name for the policy} Bind --identity-roles @{dial.host|the hosting identity} --service-roles @{dial.service}
        warning: verify the identity first, because it will receive the service's traffic.
    confirm:
      - command: ziti edge list terminators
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
    headline: "Dials to {dial.services} fail: the backend server refuses connections"
    resolved-headline: "Dials to {dial.services} failed: the backend server refused connections"
    program: any
    kind: fault
    severity: error
    summary: >-
      Dials to {dial.services} have failed since {dial.since|the start of the logs} with connection refused from
      {dial.server|the backend server}. {dial.whom}
    cause: >-
      The overlay is delivering dials to the hosting tunneler, but the server is down or listening on a different
      address or port.
    remedy:
      - do: Test the connection to the backend server.
        command: '@test-port {dial.server.host|the server} {dial.server.port|the port}'
        run-on: '{dial.host|the hosting tunneler}'
      - do: Start the server, or correct its address in the service's host config.
    confirm:
      - command: '@test-port {dial.server.host|the server} {dial.server.port|the port}'
        expect: connection refused from the hosting side
    alternatives:
      - cause: A firewall is rejecting the connections.
        check: the same connection test would succeed on the server itself.
    references: ["https://netfoundry.io/docs/openziti/support/circuit-create-error-codes"]
    evidence: [client-dial-failed, sdk-code-conn-closed, host-refused-the-client]
    when: [{confidence: certain, steps: [{see: "fact:dial-fails", as: dial, where: {why: refused}}]}]

  - id: dial-server-name-unknown
    title: Hosting tunneler cannot resolve the backend server's hostname
    layer: backend
    headline: "Dials to {dial.services} fail: the backend hostname does not resolve"
    resolved-headline: "Dials to {dial.services} failed: the backend hostname did not resolve"
    program: any
    kind: fault
    severity: error
    summary: >-
      Dials to {dial.services} have failed since {dial.since|the start of the logs} because DNS lookup of
      {dial.server|the server's hostname} fails on the hosting side. {dial.whom}
    cause: The overlay is delivering the dials, but the name in the service's host config does not resolve there.
    remedy:
      - do: Resolve the server's hostname.
        command: '@resolve {dial.server.host,dial.server|the server name}'
        run-on: '{dial.host|the hosting tunneler}'
      - do: Restore the DNS record, or correct the hostname in the service's host config.
    confirm:
      - command: '@resolve {dial.server.host,dial.server|the server name}'
        expect: no result on the hosting side
    alternatives:
      - cause: The DNS server was briefly unavailable.
        check: the name would resolve now.
    references: ["https://netfoundry.io/docs/openziti/learn/core-concepts/services/overview"]
    evidence: [client-dial-failed, sdk-code-conn-closed, host-refused-the-client]
    when: [{confidence: certain, steps: [{see: "fact:dial-fails", as: dial, where: {why: name-unknown}}]}]

  - id: dial-server-silent
    title: Connections to the service's backend server time out
    layer: backend
    headline: "Dials to {dial.services} fail: connections to the backend server time out"
    resolved-headline: "Dials to {dial.services} failed: connections to the backend server timed out"
    program: any
    kind: fault
    severity: error
    summary: >-
      Dials to {dial.services} have failed since {dial.since|the start of the logs} because {dial.server|the backend
      server} is not responding to the hosting tunneler. {dial.whom}
    cause: The overlay is delivering the dials, but the server is down or hung, or a firewall is dropping packets.
    remedy:
      - do: Test the connection to the backend server.
        command: '@test-port {dial.server.host|the server} {dial.server.port|the port}'
        run-on: '{dial.host|the hosting tunneler}'
      - do: Check the server and any firewalls between it and the hosting tunneler.
    confirm:
      - command: '@test-port {dial.server.host|the server} {dial.server.port|the port}'
        expect: a timeout from the hosting side
    alternatives:
      - cause: The hosting tunneler is hung.
        check: its log would not mention the dial.
    references: ["https://netfoundry.io/docs/openziti/support/circuit-create-error-codes"]
    evidence: [client-dial-failed, sdk-code-conn-closed, host-refused-the-client]
    when: [{confidence: likely, steps: [{see: "fact:dial-fails", as: dial, where: {step: server, why: no-answer}}]}]

  - id: dial-egress-offline
    title: 'Service has no online terminators: its router is offline'
    layer: control
    headline: "Service {dial.service} is unreachable: its terminating router is offline"
    resolved-headline: "Service {dial.service} was unreachable: its terminating router was offline"
    program: any
    kind: fault
    severity: error
    summary: >-
      Dials to {dial.services} have failed since {dial.since|the start of the logs} because {dial.egress|the
      terminating router} is not connected to the controller. {dial.whom}
    cause: Either the router or its control channel is down.
    remedy:
      - do: Check which routers are online.
        command: ziti edge list edge-routers
      - do: Start the router, or restore its connectivity to the controller's control port.
        run-on: '{dial.egress|the terminating router}'
    confirm:
      - command: ziti edge list edge-routers
        expect: the terminating router is offline
    alternatives:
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
      Router {dial.egress|on the hosting side} was stopped at {dial.stopped|an unknown time} and has not restarted, so
      dials to {dial.services} have failed since {dial.since|the start of the logs}. {dial.whom}
    cause: No other router has a terminator for the service.
    remedy:
      - do: Start the router.
        command: '@start ziti-router'
        run-on: '{dial.egress|the terminating router}'
      - recipe: recipe-see-hosts
        with: {service: '{dial.service}'}
    prevention: Host each service through at least two routers.
    confirm:
      - command: ziti edge list edge-routers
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
      {dial.host|The hosting tunneler} lost its connection to {dial.egress|its edge router} at {dial.lost|an unknown
      time}, and dials to {dial.services} have failed since {dial.since|then}. {dial.whom}
    cause: The tunneler is running, but it cannot host a service without a connection to an edge router.
    remedy:
      - do: Check that the router is online, and which address it advertises.
        command: ziti edge list edge-routers 'name="{dial.egress|the name of the router}"' -j
      - do: If it is online, test that address. The tunneler reconnects automatically once it is reachable.
        command: '@test-port "${ROUTER:?the advertised hostname}" "${PORT:?its port}"'
        run-on: '{dial.host|the hosting tunneler}'
    prevention: Give the hosting identity access to at least two edge routers.
    confirm:
      - command: ziti edge list terminators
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
      Dials to {dial.services} have failed since {dial.since|the start of the logs}. They reach the terminating router
      but get no response from the hosting tunneler. {dial.whom}
    cause: The tunneler's host is asleep or hung, or its router connection is dead.
    remedy:
      - do: Check the hosting application, and restart it if it is hung.
        run-on: '{dial.host|the hosting tunneler}'
      - recipe: recipe-see-hosts
        with: {service: '{dial.service}'}
    confirm:
      - command: ziti edge list terminators
        expect: the terminator is still listed
    alternatives:
      - cause: The backend server is slow.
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
      Dials to {dial.services} have failed since {dial.since|the start of the logs}, although they reach the hosting
      application. {dial.whom}
    cause: It could not connect to the backend server or declined to, for a reason recorded in its own log.
    remedy:
      - do: Read the hosting application's log for the time of the failure.
    confirm:
      - command: ziti edge list terminators
        expect: the terminator is listed
    alternatives:
      - cause: The hosting application has just disconnected.
        check: the router would report that the terminator was not found.
    references: ["https://netfoundry.io/docs/openziti/support/circuit-create-error-codes"]
    evidence: [client-dial-failed, sdk-code-conn-closed, host-refused-the-client]
    when: [{confidence: likely, steps: [{see: "fact:dial-fails", as: dial, where: {why: host-refused}}]}]

  - id: dial-address-not-allowed
    title: Service's host config does not allow the dialed address
    layer: backend
    headline: "Host config of service {dial.service} does not allow the dialed address"
    resolved-headline: "Host config of service {dial.service} did not allow the dialed address"
    program: any
    kind: fault
    severity: error
    summary: >-
      Dials to {dial.services} have failed since {dial.since|the start of the logs} because the client requested an
      address, port or protocol that is not allowed. {dial.whom}
    cause: The service's intercept config covers more than its host config permits.
    remedy:
      - do: Compare the addresses and ports in the intercept and host configs.
        command: ziti edge list configs
    confirm:
      - command: ziti edge list configs
        expect: '`intercept.v1` has addresses, ports or protocols that `host.v1` does not allow'
    alternatives:
      - cause: The backend server is refusing connections.
        check: the hosting tunneler would log a connection attempt.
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
    summary: >-
      Dials to {dial.services} have failed since {dial.since|the start of the logs} because the hosting application is
      no longer connected to its router. {dial.whom}
    cause: The controller was not notified but should detect this within minutes. Delete the terminator if it remains.
    remedy:
      - {recipe: recipe-see-hosts, with: {service: '{dial.service}'}}
    confirm:
      - command: ziti edge list terminators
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
    summary: >-
      Dials to {dial.services} have failed since {dial.since|the start of the logs} because {dial.host|the hosting
      tunneler} has no API session.
    cause: >-
      Its log shows the reason, typically a rejected certificate, a disabled or deleted identity, or an unreachable
      controller.
    remedy:
      - do: Check that the hosting identity exists and is enabled and enrolled.
        command: ziti edge list identities 'name="{dial.host|the name}"'
      - recipe: recipe-see-hosts
        with: {service: '{dial.service}'}
    confirm:
      - command: ziti edge list identities
        expect: the identity is missing or disabled
    alternatives:
      - cause: The hosting tunneler cannot reach the controller.
        check: its log would show connection errors, and the identity would be valid.
    references: ["https://netfoundry.io/docs/openziti/support/circuit-create-error-codes"]
    evidence: [client-dial-failed, sdk-code-conn-closed, dial-service-no-terminators]
    when: [{confidence: likely, steps: [{see: "fact:dial-fails", as: dial, where: {why: host-not-logged-in}}]}]

  - id: dial-host-barred
    title: Hosting identity is not authorized to bind the service
    layer: bind
    headline: "Service {dial.service} has no terminators: no policy allows {dial.host} to bind it"
    resolved-headline: "Service {dial.service} had no terminators: no policy allowed {dial.host} to bind it"
    program: any
    kind: fault
    severity: error
    summary: >-
      Dials to {dial.services} have failed since {dial.since|the start of the logs} because bind requests from
      {dial.host|the hosting tunneler} are being rejected.
    cause: The identity has lost its Bind policy or has no edge router in common with the service.
    remedy:
      - do: Run the policy advisor to find the missing policy.
        command: ziti edge policy-advisor identities {dial.host|the hosting identity} {dial.service}
      - do: 'If it shows `Bind: N`, create a Bind policy for the identity.'
        command: ziti edge create service-policy {dial.service}-bind Bind --identity-roles @{dial.host|the hosting identity} --service-roles @{dial.service}
        warning: verify the identity first, because it will receive the service's traffic.
      - do: >-
          If it shows no common routers, list those of the identity and of the service to find which policy is
          missing.
        command: ziti edge list identity edge-routers {dial.host|the hosting identity}; ziti edge list service edge-routers {dial.service}
    confirm:
      - command: ziti edge policy-advisor identities {dial.host|the hosting identity} {dial.service|the service}
        expect: '`Bind: N`, or no common routers'
    alternatives:
      - cause: The bind was attempted before the policy was added.
        check: 'the policy advisor would show `Bind: Y`.'
    references: ["https://netfoundry.io/docs/openziti/learn/core-concepts/security/authorization/policies/overview"]
    evidence: [client-dial-failed, sdk-code-conn-closed, dial-service-no-terminators]
    when: [{confidence: certain, steps: [{see: "fact:dial-fails", as: dial, where: {why: host-barred}}]}]
