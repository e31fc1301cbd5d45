# The causes that the output of the ziti CLI confirms or refutes; decide/settle has the test for each. A confirmed
# cause replaces the text of its finding, unless it has no headline. The claim is quoted if the cause is ruled out.
#
# {names} are the identities at fault, {name} the first of them, and {roles} all of them as a policy's roles. {access} is
# Dial or Bind, and {verb} dial or host. {host} is {name} if that hosts the service. {router} is an online router that they
# used before. For an instance ID, {instance} is the one that clients dial, and {names} are those that are hosted.
version: 1

network:
  faults:
    - id: bind-policy-missing
      claim: no identity may host {service}
      # For these rules, every question is about the hosting identity.
      symptoms: [dial-service-no-terminators, client-dial-no-terminators, dial-nobody-hosts, circuit-no-terminators,
        dial-host-barred, dial-host-config-missing, host-cannot-offer-service, host-session-refused, host-bind-rejected,
        host-lost-bind-access, client-bind-no-edge-router, go-host-lost-permission, router-tunneler-may-not-host,
        tunnel-host-offer-failed]
      headline: 'Service {service} has no terminators: no Bind policy allows an identity to host it'
      summary: >-
        The policy advisor lists no identity with Bind access to {service}. Without that access, a tunneler or
        application cannot create a terminator, so dials have nowhere to go.
      steps:
        - repair: Create a Bind policy for the identity that should host {service}.
          command: '@create-service-policy {service}-bind Bind @{host|the hosting identity} @{service}'
          warning: verify the identity first, because it will receive the service's traffic.
          for: no-service-policy
          risky: true
        - confirm: Confirm that the service has a terminator.
          command: ziti edge list terminators 'service.name="{service}"'
          expect: at least one row.
    - id: service-policy-missing
      claim: no policy allows {names} to {verb} {service}
      headline: No {access} policy allows {names} to {verb} {service}
      summary: >-
        The policy advisor shows no {access} access to {service} for {names}. Access requires a {access} policy whose
        roles match both the identity and the service.
      steps:
        - repair: Unless the access was revoked on purpose, create a {access} policy.
          command: '@create-service-policy {service}-{verb} {access} {roles} @{service}'
          risky: true
          for: no-service-policy
        - confirm: 'Confirm that the policy advisor shows `{access}: Y`.'
          command: ziti edge policy-advisor identities {name} {service} -q
    - id: edge-router-policy-missing
      claim: no edge router policy gives {names} a router
      headline: No edge router policy gives {names} an edge router
      summary: An identity without an edge router cannot dial or host any service.
      steps:
        - check: Choose an online router of {service|the service}.
          command: ziti edge list service edge-routers {service|the service} 'limit none'
          if: {unknown: router}
        - repair: Create an edge router policy.
          command: ziti edge create edge-router-policy {name}-routers --identity-roles {roles} --edge-router-roles @{router|the name of the router}
          risky: true
          for: no-router-policy
        - confirm: Confirm that the policy advisor shows a common router.
          command: ziti edge policy-advisor identities {name} {service|the service} -q
          expect: a number above 0 after `Common Routers`.
    - id: service-router-policy-missing
      claim: no service edge router policy gives {service} a router
      headline: No service edge router policy gives {service} an edge router
      summary: No identity can dial or host a service that has no edge router.
      steps:
        - check: Choose an online router that the clients and hosts of {service} can use.
          command: ziti edge list edge-routers 'limit none'
          if: {unknown: router}
        - repair: Create a service edge router policy.
          command: ziti edge create service-edge-router-policy {service}-routers --service-roles @{service} --edge-router-roles @{router|the name of the router}
          risky: true
          for: no-router-policy
        - confirm: Confirm that the policy advisor shows common routers.
          command: ziti edge policy-advisor services {service} -q
          expect: a number above 0 after `Common Routers`.
    - id: router-policies-disjoint
      claim: the router policies give {names} no router for {service}
      headline: The router policies give {names} no edge router in common with {service}
      summary: >-
        Edge router policies give routers to {names}, and service edge router policies give others to {service}. A dial
        or a bind needs a router that is in both sets.
      steps:
        - check: Choose an online router of {name}.
          command: ziti edge list identity edge-routers {name} 'limit none'
          if: {unknown: router}
        - repair: Allow {service} on that router.
          command: ziti edge create service-edge-router-policy {service}-routers --service-roles @{service} --edge-router-roles @{router|the name of the router}
          risky: true
          for: no-router-policy
          if: {unknown: router}
        - repair: Allow {service} on {router}, which {name} used before.
          command: ziti edge create service-edge-router-policy {service}-routers --service-roles @{service} --edge-router-roles @{router}
          risky: true
          for: no-router-policy
          if: {known: router}
        - confirm: Confirm that the policy advisor shows a common router.
          command: ziti edge policy-advisor identities {name} {service} -q
          expect: a number above 0 after `Common Routers`.
    - id: allowed-routers-offline
      claim: the edge routers of {names|the identity} are offline
      headline: All edge routers that {names|the identity} can use for {service|the service} are offline
      summary: >-
        The policies allow these routers, but none of them is connected to the controller. An identity needs an online
        edge router to dial or host a service.
      steps:
        - check: Find the offline routers of {service|the service}.
          command: ziti edge list service edge-routers {service|the service} 'limit none'
          expect: false under Online for each that {names|the identity} can use.
        - repair: Start the router. If it was running, its log shows why it cannot reach the controller.
          command: |-
            @start ziti-router
            @log-last ziti-router 50
          run-on: each of those routers
        - confirm: >-
            Confirm that each identity has an online router. One with no routers at all also needs an edge router
            policy.
          command: ziti edge policy-advisor services {service|the service} -q
          expect: OKAY in each row.
    - id: host-config-missing
      claim: '{service} has no host config'
      headline: Service {service} has no host config, so no tunneler hosts it
      summary: A tunneler hosts a service only if it has a `host.v1` or `host.v2` config. An SDK application needs none.
      steps:
        - check: Look for the host config that {service} had.
          command: ziti edge list configs 'limit none'
          expect: one of type host.v1 or host.v2, unless it was deleted.
        - case: it exists
          repair: Attach it to the service.
          command: ziti edge update service {service} --configs {configs|all configs of the service, separated by commas}
          warning: this replaces the service's list of configs, so include its intercept config.
        - case: otherwise
          repair: Create one.
          command: zlog rules show recipe-add-host-config
          with: {service: '{service}'}
        - confirm: Confirm that the service has a terminator.
          command: ziti edge list terminators 'service.name="{service}"'
          expect: at least one row.
    - id: intercepted-port-not-allowed
      claim: the host config of {service} does not allow the dialed ports
      symptoms: [host-address-not-allowed, host-config-forbids-destination] # the rules that capture rejected-port
      headline: 'Clients dial {service} on ports that its host config does not allow: {names}'
      summary: The hosting side forwards the dialed port only if it is in `allowedPortRanges`, and rejects other dials.
      steps:
        - repair: >-
            Add {names} to `allowedPortRanges` in the host config. If a port should stay blocked, remove it from the
            intercept config instead. `ziti edge list service configs SERVICE` shows their names.
          command: '@edit-service-config {.config|the name of that config}'
          run-on: any host with the ziti CLI
          warning: every identity that can dial the service gains access to what you add.
          for: port-not-allowed
          risky: true
    - id: instance-id-unused
      claim: only one side of {service} uses instance IDs
      headline: The clients and hosts of {service} disagree on whether to use instance IDs
      summary: >-
        Clients dial {instance|no instance ID}, and the terminators of {service} have {names|none}. A dial uses only
        terminators with the same ID, which tunnelers take from `dialOptions.identity` in the intercept config and
        `listenOptions` in the host config.
      steps:
        - repair: Remove `dialOptions.identity` from the intercept config, or set `listenOptions.identity` to match it.
          command: ziti edge list service configs {service} -j
          warning: these configs apply to every client and host of the service, so a mistake breaks it for all of them.
          if: {known: instance}
        - repair: If the configs are right, start the host that should bind as {instance}.
          if: {known: instance}
        - repair: >-
            Set `dialOptions.identity` in the intercept config, or remove `identity` and `bindUsingEdgeIdentity` from
            `listenOptions`.
          command: ziti edge list service configs {service} -j
          warning: these configs apply to every client and host of the service, so a mistake breaks it for all of them.
          if: {unknown: instance}
    - id: instance-not-bound
      claim: '{service} still has no host with the instance ID {instance}'
      symptoms: [dial-instance-not-hosted, dial-no-terminator-for-instance] # the rules that capture instance-id
      headline: The host of {service} with the instance ID {instance} is not connected
      summary: >-
        {service} has terminators only for {names}. A dial that names an instance ID never falls back to another.
      steps:
        - case: a tunneler or application should bind as {instance}
          repair: Start it.
        - case: no host has that ID
          repair: Correct it in the client or in `dialOptions.identity` of the intercept config.
        - confirm: Confirm that {instance} is listed.
          command: ziti edge list terminators 'service.name="{service}"'
    - id: terminator-missing
      claim: '{service|the service} still has no terminators'
    - id: link-missing
      claim: 'there is still no link between {routers|the routers}'

    # The output shows what the failing lines missed. It has no time, so the incident stays open until a retry succeeds.
    - id: router-available-now
      claim: an online router is available to {names} for {service}
      symptoms: [no-edge-router-for-identity, dial-router-not-allowed, client-dial-no-routers-for-service]
      headline: No edge router was available to {names} for {service}, but one is now
      summary: >-
        The logged attempts had no allowed router, but the output of the ziti CLI shows one. If the output is newer than
        the errors, a policy has changed or a router has reconnected.
      steps:
        - check: Retry {service} from {names}.
        - confirm: If any identity or service still fails, run the policy advisor for that pair.
          command: ziti edge policy-advisor identities {failing-identity|the identity} {failing-service|the service} -q
    - id: access-granted-now
      claim: a policy allows {names} to {verb} {service}
      symptoms: [service-withdrawn, dial-not-offered, client-not-offered-service, dial-no-policy,
        client-dial-not-permitted, host-lost-bind-access]
      headline: A {access} policy now allows {names} to {verb} {service}
      summary: The logs show a loss of access, but the policy advisor shows access. It does not evaluate posture checks.
      steps:
        - check: Retry {service} from {names}.
        - confirm: If it still fails, look for posture checks in the policies of {service}.
          command: ziti edge list service-policies 'true limit none'
    - id: terminator-listed-now
      claim: '{service} has a terminator'
      symptoms: [dial-service-no-terminators, client-dial-no-terminators, dial-nobody-hosts, circuit-no-terminators]
      headline: Service {service} had no terminators, but one is listed now
      summary: If the list is newer than the errors, a host has bound {service} since then.
      steps:
        - check: Retry a dial to {service}.
        - confirm: If any service still fails, list the terminators again, and add the log of its hosting tunneler.
          command: ziti edge list terminators 'limit none'
    - id: terminator-still-missing
      claim: '{service} still has no usable terminator'
      headline: Service {service} still has no usable terminator
      summary: The list shows a terminator for another service that failed, so retry that service.
      steps:
        - case: the tunneler or application that hosts {service} is stopped
          repair: Start it.
        - case: it is running
          check: Check that its identity has Bind access and an online edge router.
          command: ziti edge policy-advisor services {service} -q
          expect: 'OKAY and `Bind: Y` for that identity.'
        - confirm: Confirm that the service has a terminator.
          command: ziti edge list terminators 'service.name="{service}"'
          expect: at least one row.
    - id: port-allowed-now
      claim: the host config of {service} allows the dialed ports
      symptoms: [dial-address-not-allowed]
      headline: 'The host config of {service} now allows the ports that were rejected: {names}'
      summary: If the output is newer than the errors, the config has changed since then.
      steps:
        - confirm: Retry a dial to {service}.

recipes:
  - id: recipe-give-output-back
    title: Give zlog the output of a check
    purpose: check
    steps:
      - do: Save those commands and their output in checks.txt, and let zlog find the cause.
        command: zlog "${LOGS:?the path of these logs}" checks.txt
