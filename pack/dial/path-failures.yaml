# Diagnoses of dials that fail between routers.
version: 1

diagnoses:
  - id: dial-no-path
    title: No route between the initiating and terminating routers
    layer: link
    headline: "Dials to {dial.services} fail: no route between the routers"
    resolved-headline: "Dials to {dial.services} failed: no route between the routers"
    program: any
    kind: fault
    severity: error
    summary: >-
      The controller has no path from {dial.from|the initiating router} to {dial.to|the terminating router}.
      {dial.whom}
    resolved-summary: >-
      The controller had no path from {dial.from|the initiating router} to {dial.to|the terminating router}.
      {dial.changed| }
    cause: It knows of no link between the two, directly or through an online router that allows traversal.
    remedy:
      - check: Check the link listeners of the two routers.
        command: ziti fabric list routers 'true limit none'
        expect: an address under Listeners for at least one of them.
      - case: neither has one
        repair: Add a listener to the config of one and a dialer to that of the other, and restart both.
        command: '@set-link-listener'
        write: |
          link:
            dialers:
              - binding: transport
            listeners:
              - binding: transport
                bind: tls:0.0.0.0:<port>
                advertise: tls:<hostname>:<port>
        warning: restarting drops their connections. Advertise a name in the router's SANs, or it may not start.
      - case: the other router cannot reach that address
        repair: Open the port in the firewalls or VPN, or advertise a correct name from the listener's SANs.
        command: '@change-config'
        risky: true
      - case: otherwise
        repair: Give the other router a `link.dialers` entry whose `groups` match the listener's, and restart it.
        command: '@change-config'
        warning: restarting drops its connections.
      - confirm: Confirm that the routers are linked.
        command: ziti fabric list links 'limit none'
        expect: a link between the two, with the status up.
    confirm:
      - command: ziti fabric list links 'true limit none'
        expect: no link between the two routers
    alternatives:
      - cause: An intermediate router is set to no-traversal.
        check: look at the No Traversal column in `ziti fabric list routers`.
      - cause: An intermediate router is disconnected from this controller.
        check: look at the Online column in `ziti fabric list routers`, logged in to this controller.
      - cause: The controller has lost track of a link that is still up.
        check: a router's log would show the link established and never closed.
    references: ["https://netfoundry.io/docs/openziti/support/circuit-create-error-codes"]
    evidence: [client-dial-failed, sdk-code-conn-closed, dial-no-path-between-routers]
    when: [{confidence: certain, steps: [{see: "fact:dial-fails", as: dial, where: {why: no-path}}]}]

  - id: dial-router-without-controller
    title: Client's edge router cannot reach a controller
    layer: control
    headline: "Dials to {dial.services} fail: the client's router cannot reach a controller"
    resolved-headline: "Dials to {dial.services} failed: the client's router could not reach a controller"
    program: any
    kind: fault
    severity: error
    depends-on: [connect to a controller]
    summary: >-
      {dial.router|The initiating router} accepts clients, but no controller answers its circuit requests. Only a
      controller can create a circuit. {dial.whom}
    resolved-summary: >-
      {dial.router|The initiating router} accepted clients, but no controller answered its circuit requests.
      {dial.changed| }
    remedy:
      - check: Test connectivity to the controller's control port.
        command: '@test-port {controller-host|the hostname of a controller} {control-port|its control port}'
        expect: a successful connection.
        run-on: '{dial.router|the initiating router}'
      - case: the connection is refused
        repair: Start the controller.
        command: '@start ziti-controller'
        run-on: the controller's host
      - case: it times out
        repair: Start the controller's host, or open that port in the firewall.
        risky: true
      - case: the port is reachable and the router does not reconnect
        repair: Restart it.
        command: '@restart ziti-router'
        run-on: '{dial.router|the initiating router}'
        warning: the restart drops connections through this router.
      - confirm: Confirm that {dial.client|the client} can connect to {dial.service|the service}.
    confirm:
      - command: ziti edge list edge-routers 'true limit none'
        expect: the initiating router is offline
    alternatives:
      - cause: The router's control channel is down.
        check: the router is listed as offline.
      - cause: The controllers are hung.
        check: other routers would be affected too.
    references: ["https://netfoundry.io/docs/openziti/support/circuit-create-error-codes"]
    evidence: [client-dial-failed, sdk-code-conn-closed, sdk-code-timeout, client-dial-failed-at-router, client-dial-no-answer]
    when: [{confidence: certain, steps: [{see: "fact:dial-fails", as: dial, where: {step: controller, why: "no-answer|no-controller"}}]}]

  - id: dial-routers-silent
    title: Router on the circuit path did not confirm its route
    layer: control
    headline: "Dials to {dial.services} fail: a router on the path did not confirm its route"
    resolved-headline: "Dials to {dial.services} failed: a router on the path did not confirm its route"
    program: any
    kind: fault
    severity: error
    summary: >-
      A router did not confirm its route in time, or no longer has the link that the route uses. A circuit needs a route
      on every router of its path. {dial.whom}
    resolved-summary: >-
      A router did not confirm its route in time, or no longer had the link that the route used. {dial.changed| }
    remedy:
      - check: Check that the routers on the path are online and linked.
        command: |-
          ziti fabric list routers 'limit none'
          ziti fabric list links 'limit none'
        expect: true under Online for each router, and links with the status up.
      - case: a router or link is down
        repair: Start that router, or restore the network path to it.
      - case: all are up
        repair: Check the load of each router on the path, and restart any that is hung.
        warning: restarting drops all connections through that router.
      - confirm: Confirm that {dial.client|the client} can connect to {dial.service|the service}.
    confirm:
      - command: ziti fabric list routers 'true limit none'
        expect: a router on the path is missing or offline
    alternatives:
      - cause: A router is overloaded, or its control channel is slow.
        check: check the load and latency of the routers on the path.
      - cause: The hosting application is not responding.
        check: the error would name a terminator.
    references: ["https://netfoundry.io/docs/openziti/support/circuit-create-error-codes"]
    evidence: [client-dial-failed, sdk-code-conn-closed]
    when: [{confidence: likely, steps: [{see: "fact:dial-fails", as: dial, where: {why: "routers-silent|link-gone"}}]}]

  - id: dial-egress-misconfigured
    title: Terminating router is misconfigured for the terminator
    layer: bind
    headline: "Dials to {dial.services} fail: the terminator is misconfigured"
    resolved-headline: "Dials to {dial.services} failed: the terminator was misconfigured"
    program: any
    kind: fault
    severity: error
    summary: The terminating router cannot dial the terminator of {dial.services}. {dial.whom}
    resolved-summary: The terminating router could not dial the terminator of {dial.services}. {dial.changed| }
    cause: >-
      The terminator has an unknown binding or a malformed address, or the router's config for that binding is
      invalid.
    remedy:
      - check: List the service's terminators.
        recipe: recipe-see-hosts
        with: {service: '{dial.service}'}
      - case: a manually created terminator has a mistyped binding or address
        repair: >-
          Create a replacement, and then delete the faulty one. Use `udp:` for a UDP server, and add the `--binding`,
          `--cost` and `--instance-id` that it should keep.
        command: |-
          ziti fabric create terminator {dial.service|the service} {dial.egress|the name of its router} \
            tcp:{.server|the host and port of the backend server} &&
          ziti fabric delete terminator {.id|the ID of the faulty terminator}
        warning: deleting a working terminator stops dials to its host.
        risky: true
      - case: otherwise
        repair: Correct the setting in the router's config that the error names, and restart the router.
        command: '@restart-reconfigured ziti-router'
        run-on: '{dial.egress|the terminating router}'
        warning: restarting drops all connections through the router.
      - confirm: Confirm that {dial.client|the client} can connect to {dial.service|the service}.
    confirm:
      - command: ziti edge list terminators 'true limit none'
        expect: an unknown binding or a malformed address
    alternatives:
      - cause: The backend server is refusing connections.
        check: the error would describe a failed connection.
    references: ["https://netfoundry.io/docs/openziti/support/circuit-create-error-codes"]
    evidence: [client-dial-failed, sdk-code-conn-closed]
    when: [{confidence: certain, steps: [{see: "fact:dial-fails", as: dial, where: {why: misconfigured}}]}]

  - id: dial-link-forgotten-by-controller
    title: Controller lost track of an active router link
    layer: link
    headline: "Dials to {dial.services} fail: the controller lost track of a router link"
    resolved-headline: "Dials to {dial.services} failed: the controller lost track of a router link"
    program: any
    kind: fault
    severity: error
    summary: >-
      The controller has no route from {dial.from|the initiating router} to {dial.to|the terminating router}, although
      their link was never logged as closed. {dial.whom}
    resolved-summary: >-
      The controller had no route from {dial.from|the initiating router} to {dial.to|the terminating router}, although
      their link was never logged as closed (openziti/ziti#4196, #4198). {dial.changed| }
    remedy:
      - repair: Restart the router so that it reports its links again.
        command: '@restart ziti-router'
        run-on: '{dial.router|the initiating router}'
        warning: this drops connections through the router.
      - prevent: >-
          Upgrade the controllers, then the routers, to the latest patch release of 1.6 or 2.0. Versions 1.6.23 and
          2.0.4 fixed openziti/ziti#4196.
        upgrades: controller
        upgrades-to: latest
        versions: '<2.0.4'
      - confirm: Confirm that the routers are linked.
        command: ziti fabric list links 'limit none'
        expect: a link between the two, with the status up.
    confirm:
      - command: ziti fabric list links 'true limit none'
        expect: no link between the routers, although both have logged one
    alternatives:
      - cause: >-
          After a fast router reconnect, cleanup of the old control channel removed the router's links
          (openziti/ziti#4196, #4198).
        check: the link is listed again after the router restarts.
      - cause: The link is really down.
        check: a router would have logged the link closing.
    references: ["https://github.com/openziti/ziti/issues/4196", "https://github.com/openziti/ziti/issues/4198"]
    evidence: [client-dial-failed, sdk-code-conn-closed, dial-no-path-between-routers]
    when: [{confidence: likely, steps: [{see: "fact:dial-fails", as: dial, where: {why: link-forgotten}}]}]

  - id: link-unsteady
    title: Router link is flapping
    layer: link
    headline: "Router link from {link.from} to {link.to} is flapping"
    resolved-headline: "Router link from {link.from} to {link.to} was flapping"
    program: any
    kind: fault
    severity: warning
    summary: >-
      The link has dropped and recovered {link.times} times since {link.since}. Each time, its circuits must move to
      another path, and fail if there is none. {link.cut| }
    resolved-summary: >-
      The link from {link.from|one router} to {link.to|another} dropped and recovered {link.times} times after
      {link.since}. {link.cut| }
    remedy:
      - check: Measure packet loss between the routers for several minutes, while the link is failing.
        command: mtr --report -c 300 {peer-host|the hostname of the other router}
        expect: loss or long delays at the last hop if the path is at fault.
        run-on: '{link.from|one of the routers}'
      - case: a backup or other bulk transfer fills the uplink at those times
        repair: Throttle that transfer.
      - case: packets are lost
        repair: Have the network repaired from the hop where the loss begins.
      - case: otherwise
        repair: Raise the connection timeouts of firewalls, VPNs and load balancers on the path.
      - confirm: After the link would usually have failed, confirm that it has stayed up.
        command: "@log-recent ziti-router 24h | @search 'link closed'"
        expect: no line since the repair with the ID of {link.to|the other router} in `routerId`.
        run-on: '{link.from|one of the routers}'
      - investigate: Check the connection timeouts of firewalls, VPNs and load balancers on the path.
        for: resolved
    confirm:
      - command: ziti fabric list links 'true limit none'
        expect: the link is currently up
    alternatives:
      - cause: The path loses packets, or a firewall times the connection out.
        check: both routers stay up as the link drops.
      - cause: One of the routers is in a restart loop.
        check: its log would show a startup at each drop.
    references: ["https://netfoundry.io/docs/openziti/reference/ha/monitoring-and-troubleshooting"]
    evidence: [link-heartbeat-missing, link-broken-off, link-dial-fails, circuit-cut-for-lack-of-path, dial-no-path-between-routers]
    when: [{confidence: likely, steps: [{see: "fact:link-unsteady", as: link}]}]

  - id: link-down
    title: Router link is down
    layer: link
    headline: "Router link from {link.from} to {link.to} is down"
    resolved-headline: "Router link from {link.from} to {link.to} was down"
    program: any
    kind: fault
    severity: error
    depends-on: [establish a link]
    summary: >-
      The link from {link.from|one router} to {link.to|another} dropped at {link.since} and cannot be re-established.
      {link.cut| }
    resolved-summary: >-
      The link from {link.from|one router} to {link.to|another} dropped at {link.since}, and redials failed.
      {link.cut| }
    cause: Circuits between the two routers need a path through a third.
    remedy:
      - check: Test the peer's link port.
        command: '@test-port {fails.address.host|the other router} {fails.address.port|the port}'
        expect: a timeout or a refusal, unless the port is open.
        run-on: "{link.from|the dialing router's host}"
      - case: the connection is refused
        repair: Start the router.
        command: '@start ziti-router'
        run-on: "{link.to|the other router's host}"
        for: stopped
      - case: the test times out
        repair: >-
          Open the port in the firewalls or VPN on the path. The link recovers within five minutes, or an hour if the
          peer is marked unhealthy.
        risky: true
      - case: it connects, but the link stays down
        check: Analyze the other router's log, which shows why it rejects the link.
        command: '@log-recent ziti-router 1h | zlog'
        run-on: "{link.to|the other router's host}"
      - confirm: Confirm that the routers are linked.
        command: ziti fabric list links 'limit none'
        expect: a link between the two, with the status up.
    confirm:
      - command: ziti fabric list links 'true limit none'
        expect: no link between the two routers
    alternatives:
      - cause: The peer router was decommissioned.
        check: it would be missing from the router list.
    references: ["https://netfoundry.io/docs/openziti/reference/ha/monitoring-and-troubleshooting"]
    explains: [dial-no-path]
    evidence: [link-heartbeat-missing, link-broken-off, link-dial-fails, circuit-cut-for-lack-of-path]
    when:
      - name: dials depend on it
        headline: "Dials to {dial.services} fail: the link from {link.from} to {link.to} is down"
        confidence: certain
        summary: >-
          The link dropped at {link.since} and cannot be re-established. {dial.whom}
        steps: [{see: "fact:link-lost", as: link, where: {now: "yes"}}, {see: link-dial-fails, at: node, as: fails, within: {of: link, from: 2m, to: 10000h}}, {see: "fact:dial-fails", as: dial, where: {why: no-path, from: $link.from, to: $link.to}}]
      - name: dials depend on it in reverse
        headline: "Dials to {dial.services} fail: the link from {link.from} to {link.to} is down"
        confidence: certain
        summary: >-
          The link dropped at {link.since} and cannot be re-established. {dial.whom}
        steps: [{see: "fact:link-lost", as: link, where: {now: "yes"}}, {see: link-dial-fails, at: node, as: fails, within: {of: link, from: 2m, to: 10000h}}, {see: "fact:dial-fails", as: dial, where: {why: no-path, from: $link.to, to: $link.from}}]
      - {name: link failure only, confidence: certain, steps: [{see: "fact:link-lost", as: link, where: {now: "yes"}}, {see: link-dial-fails, at: node, as: fails, within: {of: link, from: 2m, to: 10000h}}]}

  - id: link-was-down
    title: Router link went down and has recovered
    resolved-headline: "Routers {link.from} and {link.to} had no link for {link.for}"
    program: any
    layer: link
    kind: transient
    severity: info
    summary: >-
      The link from {link.from|one router} to {link.to|another} was down from {link.since} to {link.until}.
      {link.cut| }
    remedy:
      - investigate: Match any reports of dropped connections to this window.
      - investigate: Check the link port and the certificate of the router that accepts the link.
    confirm:
      - command: ziti fabric list links 'true limit none'
        expect: the link is up
    alternatives:
      - cause: The network between the routers failed, or one rejected the certificate of the other.
        check: the dialing router logs the error.
      - cause: One of the routers restarted.
        check: its log shows a startup at that time.
    references: ["https://netfoundry.io/docs/openziti/reference/ha/monitoring-and-troubleshooting"]
    when:
      - name: several links
        confidence: certain
        headline: "Router links were down: {link.links}"
        resolved-headline: "Router links were down: {link.links}"
        summary: >-
          Several outages of router links overlapped ({link.links}). The first began at {link.first}, and the last ended
          at {link.last}.
        steps: [{see: "fact:link-lost", as: link, where: {now: "no", overlaps: "yes"}}]
      - {name: one link, confidence: certain, steps: [{see: "fact:link-lost", as: link, where: {now: "no"}}]}
