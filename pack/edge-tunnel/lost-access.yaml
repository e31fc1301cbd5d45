# Changes that take services away from a running tunneler, and that its own log states.
version: 1

signatures:
  - id: identity-turned-off
    title: Identity was turned off in the tunneler
    headline: 'An identity was turned off in {subject}'
    resolved-headline: 'An identity was turned off in {subject} for {duration}'
    layer: bind
    category: clients
    severity: warning
    program: sdk-c
    operation: authenticate
    texts:
      - {text: disabling Ziti Context, level: info} # ziti-sdk-c/library/ziti.c
    finding: true
    harmless-note: This is expected when the client stops, or if a user meant to turn the identity off.
    harmless:
      - {stop: 1m}
      - {without: [service-withdrawn], within: 1m}
    retried: {once: true}
    meaning: >-
      A user or a script turned the identity off on this host, or removed it. The tunneler then stops intercepting and
      hosting its services, whatever the policies allow.
    resolved-meaning: The tunneler neither intercepted nor hosted the identity's services until it was turned on again.
    steps:
      - check: Find the identity that is off.
        command: '@tunneler tunnel_status'
        expect: '`Active` set to false, and the path of its file under `Identifier`.'
        run-on: the client (with sudo on Linux)
      - case: it is listed and should be in use
        repair: Turn the identity on.
        command: '@tunneler on_off_identity -i {.file|the full path of the identity file} -o t'
        run-on: the client (with sudo on Linux)
      - case: it was removed by mistake
        repair: Enroll it again.
        command: zlog rules show recipe-enroll-identity
      - confirm: Confirm that the identity has its services.
        command: '@tunneler tunnel_status'
        expect: a `Services` list under the identity.
        run-on: the client (with sudo on Linux)
      - investigate: Find out whether the identity was turned off deliberately.
        for: resolved
    samples:
      match: ['(116)[      118.717]    INFO ziti-sdk:ziti.c:469 ziti_stop_internal() ztx[1] disabling Ziti Context']
      no-match: ['(116)[      143.130]    INFO ziti-sdk:ziti.c:545 ziti_start_internal() ztx[1] enabling Ziti Context']

  - id: intercept-addresses-read
    title: Tunneler read the addresses that a service intercepts
    category: clients
    severity: info
    program: edge-tunnel
    operation: intercept a service
    when: [{msg: '{quote:intercept-config}'}]
    capture:
      service: {field: msg, regex: 'for service\[(.*?)\] with '}
      first-address: {field: msg, regex: '"addresses": ?\[ ?"([^"]+)"'}
      domain: {field: msg, regex: '"addresses": ?\[[^\]]*?"\*\.([^"]+)"'}
    meaning: The host will resolve these names, and any name in a wildcard domain, to the tunneler.
    samples:
      match: ['(7)[        1.076]    INFO tunnel-cbs:ziti_tunnel_cbs.c:453 new_ziti_intercept() creating intercept for service[wiki] with intercept.v1 = { "addresses": [ "*.corp.ziti" ] }']
      no-match: ['(7)[        1.076]    INFO tunnel-cbs:ziti_dns.c:465 ziti_dns_register_hostname() registered wildcard domain[*.corp.ziti]']

  - id: intercept-name-assigned
    title: Tunneler assigned an intercept address to a hostname
    category: clients
    severity: info
    program: edge-tunnel
    operation: resolve DNS names
    when: [{msg: '{quote:name-registered}'}]
    capture:
      name: {field: msg, regex: 'entry (\S+) -> '}
      domain: {field: msg, regex: 'entry [^. ]+\.(\S+) -> '}
      intercept: {field: msg, regex: ' -> (\S+)$'}
    meaning: The host now resolves this name to the tunneler, on every port.
    samples:
      match: ['(7)[        1.076]    INFO tunnel-cbs:ziti_dns.c:349 new_ipv4_entry() registered DNS entry wiki.corp.ziti -> 100.64.0.7']
      no-match: ['(7)[        1.076]    INFO tunnel-cbs:ziti_dns.c:465 ziti_dns_register_hostname() registered wildcard domain[*.corp.ziti]']

  - id: intercept-name-released
    title: Tunneler stopped intercepting a hostname
    category: clients
    severity: info
    program: edge-tunnel
    operation: resolve DNS names
    texts:
      - {text: 'DNS mapping %s -> %s is now inactive', level: info} # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_dns.c
    capture:
      name: {field: msg, regex: 'mapping (\S+) -> '}
    meaning: No service intercepts this name any more. If its config was only edited, the name is registered again.
    samples:
      match: ['(7)[      241.076]    INFO tunnel-cbs:ziti_dns.c:430 ziti_dns_deregister_intercept() DNS mapping wiki.corp.ziti -> 100.64.0.5 is now inactive']
      no-match: ['(7)[        1.076]    INFO tunnel-cbs:ziti_dns.c:349 new_ipv4_entry() registered DNS entry wiki.corp.ziti -> 100.64.0.7']

diagnoses:
  - id: all-edge-routers-removed
    title: Identity has lost access to all of its edge routers
    layer: edge
    headline: 'Tunneler {node} has lost access to all of its edge routers'
    resolved-headline: 'Tunneler {node} had access to no edge router for {duration}'
    program: any
    kind: fault
    severity: error
    summary: >-
      The controller removed {gone.routers|the last router} from the list of edge routers that {node} may use. Without
      an edge router, a tunneler cannot dial or host services.
    resolved-summary: >-
      The controller removed {gone.routers|the last router} from the list of edge routers that {node} may use, so the
      tunneler could not dial or host services.
    remedy:
      - check: List the edge routers that the policies give the identity.
        command: ziti edge list identity edge-routers {.identity}
        expect: none if it has lost its edge router policy. Otherwise, routers that are offline or disabled.
      - case: the list is empty
        repair: Restore the edge router policy or the role attribute that granted access, or create a policy.
        command: |-
          ziti edge create edge-router-policy {.identity}-routers \
            --identity-roles @{.identity} --edge-router-roles @{.router|the name of an edge router}
        warning: every identity that the policy matches gains access to that router.
        risky: true
      - case: its routers are offline or disabled
        repair: Start or enable one of them.
      - confirm: Confirm that the tunneler reconnects, and that any services that it hosts have terminators.
        command: ziti edge list terminators 'limit none'
        expect: a terminator for each hosted service. If one is missing, the tunneler needs a restart to bind it.
      - investigate: Find out which edge router policy or role attribute changed, by its `updatedAt`.
        command: ziti edge list edge-router-policies 'limit none' -j
        for: resolved
    confirm:
      - command: ziti edge list identity edge-routers {.identity}
        expect: no routers
    alternatives:
      - cause: An edge router policy or a role attribute changed.
        check: the routers would still be in `ziti edge list edge-routers`.
      - cause: The routers were deleted or disabled.
        check: other identities would have lost them too.
    references: ["https://netfoundry.io/docs/openziti/learn/core-concepts/security/authorization/policies/overview"]
    retried: {limit: 5m, once: true}
    symptoms: [client-edge-router-removed]
    resolved-by:
      - {see: client-reached-router, at: node}
    when:
      - confidence: certain
        blame: [node]
        steps:
          - {see: "fact:routers-removed", at: node, as: gone}
          - {see: client-edge-router-removed, at: node, where: {unlisted: "yes"}, within: {of: gone, from: -2s, to: 2s}}

  - id: intercept-captures-controller
    title: A service intercepts the controller's own hostname
    layer: api
    headline: "Tunneler {node} intercepts its own controller's hostname, {entry.name}"
    resolved-headline: "Tunneler {node} intercepted its own controller's hostname, {entry.name}, for {duration}"
    program: any
    states-cause: true
    kind: fault
    severity: error
    summary: >-
      The intercept config of {config.service|a service} matches {entry.name}, so that name now resolves to
      {entry.intercept} on {node}. The tunneler's API requests go to itself, and it cannot authenticate or refresh its sessions.
    resolved-summary: >-
      The intercept config of {config.service|a service} matched {entry.name}, so the API requests of {node} went to
      the tunneler itself.
    remedy:
      - check: Find each intercept config whose `addresses` match {entry.name}.
        command: ziti edge list configs 'limit none' -j
        expect: that name, or a wildcard domain that includes it.
      - repair: Narrow its `addresses` so that they include neither the controller nor an edge router.
        command: '@edit-service-config {.config|the name of the intercept config}'
        run-on: any host with the ziti CLI
        warning: this changes every service that uses the config.
      - repair: Restart the tunneler, which cannot fetch the change while it intercepts the controller.
        command: '@restart ziti-edge-tunnel'
        run-on: '{node}'
        warning: restarting drops the connections of every identity on this tunneler.
      - confirm: Confirm that the name resolves to the controller.
        command: '@resolve {entry.name}'
        expect: the controller's own address, and not {entry.intercept}.
        run-on: '{node}'
      - prevent: Keep the hostnames of controllers and edge routers out of every intercepted domain.
        for: resolved
    confirm:
      - command: '@resolve {entry.name}'
        expect: the intercept address, on the tunneler's host
    alternatives:
      - cause: The controller is down.
        check: clients without this service could not reach it either.
    references: ["https://netfoundry.io/docs/openziti/learn/core-concepts/services/overview"]
    retried: {limit: 5m, once: true}
    evidence: [client-controller-unreachable, client-controller-tls-failed, client-no-controller-online, client-login-lost, client-login-refused]
    resolved-by:
      - {see: client-reached-controller, at: node}
    when:
      - name: by a wildcard
        confidence: likely
        blame: [node]
        starts-at: entry
        steps:
          - {see: intercept-name-assigned, at: node, as: entry}
          - {see: [client-controller-unreachable, client-controller-tls-failed], at: node, where: {controller-name: $entry.name}, within: {of: entry, from: 0s, to: 10m}}
          - {see: intercept-addresses-read, at: node, as: config, where: {domain: $entry.domain}, before: entry}
          - {absent: intercept-addresses-read, at: node, where: {service: $config.service, domain: '!$entry.domain'}, after: config, before: entry}
      - name: by another address
        confidence: likely
        blame: [node]
        steps:
          - {see: intercept-name-assigned, at: node, as: entry}
          - {see: [client-controller-unreachable, client-controller-tls-failed], at: node, where: {controller-name: $entry.name}, within: {of: entry, from: 0s, to: 10m}}
          - {maybe: intercept-addresses-read, at: node, as: config, where: {first-address: $entry.name}, within: {of: entry, from: -2s, to: 2s}}

  # A tunneler that keeps Bind access logs nothing else when it loses Dial access.
  - id: hostname-no-longer-intercepted
    title: Tunneler no longer intercepts a service's hostname
    program: any
    kind: transient
    severity: info
    summary: '{node} no longer intercepts {gone.name}, so its applications cannot dial that service.'
    cause: The identity lost Dial access to the service, or the name left its intercept config.
    remedy:
      - investigate: Confirm that the change was planned.
    confirm:
      - command: ziti edge policy-advisor identities {.identity} -q
        expect: '`Dial: N` for the service, if a policy changed'
    alternatives:
      - cause: A Dial policy and a Bind policy were swapped.
        check: the tunneler would now host the service.
    references: ["https://netfoundry.io/docs/openziti/learn/core-concepts/security/authorization/policies/overview"]
    when:
      - confidence: certain
        steps:
          - {see: intercept-name-released, at: node, as: gone}
          - {absent: [service-withdrawn, tunneler-stopped], at: node, within: {of: gone, from: -2s, to: 0s}}
          - {absent: intercept-name-assigned, at: node, where: {name: $gone.name}, after: gone}
