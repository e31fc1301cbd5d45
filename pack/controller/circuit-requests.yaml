# Circuit requests that fail for lack of a terminator or a path.
version: 1

signatures:
  - id: dial-service-no-terminators
    title: Service has no terminators
    resolved-headline: 'Dials to {services} failed for {duration}: there were no terminators'
    category: circuits
    severity: error
    program: controller
    operation: dial a service
    texts:
      - service %s has no terminators # controller/network/network.go
    capture:
      error: error
      routerId: routerId
      operation: operation
      token: token
      serviceId: [{field: error, regex: 'service (\S+) has no terminators'}, {field: msg, regex: 'service (\S+) has no terminators'}]
    harmless-note: This is expected for a few seconds after the hosting application or its router restarts.
    harmless:
      - {after: [dial-router-disconnected], within: 2m} # the hosting application moves to another router
    retried: {subject: [serviceId], success: [terminator-created]}
    meaning: No router, tunneler or application had a terminator for the service when it was dialed.
    resolved-meaning: >-
      No router, tunneler or application was hosting the service, so the controller could not create circuits.
    causes:
      - cause: The hosting tunneler or application is stopped or not connected to an edge router.
        check: run `ziti edge list service terminators` for the service.
      - cause: The hosting identity has no Bind policy for the service.
        check: '`ziti edge policy-advisor services -q` should show Bind as Y for the host and the service.'
        after: [write-service-policy, dial-policy-changed]
      - cause: Edge router and service edge router policies give the host and the service no router in common.
        check: run `ziti edge policy-advisor identities -q` for the hosting identity and the service.
        after: [write-edge-router-policy, write-service-edge-router-policy, dial-router-policy-changed]
      - cause: The service has no `host.v1` or `host.v2` config, which a tunneler needs to host it.
        check: run `ziti edge list service configs` for the service.
    steps:
      - check: Check who may host the service.
        command: ziti edge policy-advisor services {.service,serviceId|the service} -q
        expect: 'OKAY and "Bind: Y" for the hosting identity.'
        for: no-service-policy or no-router-policy or router-offline
      - case: the hosting tunneler or application has stopped
        repair: Start it.
        command: '@start ziti-edge-tunnel'
        run-on: the hosting tunneler's host
      - case: 'the hosting identity is missing or shows "Bind: N"'
        repair: Create a Bind policy for the hosting identity.
        command: >-
          @create-service-policy bind-{serviceId|the service} Bind
          @{.identity|the hosting identity} @{serviceId|the service}
        warning: verify the identity first, because it will receive the service's client traffic.
        risky: true
        for: no-service-policy
      - case: there is no common router
        repair: Assign one of the hosting identity's routers to the service.
        command: |-
          ziti edge create service-edge-router-policy {.policy} \
            --service-roles @{serviceId|the service} --edge-router-roles @{.router}
        risky: true
        for: no-router-policy
      - case: otherwise
        check: Check the service's configs.
        command: ziti edge list service configs {.service,serviceId|the service}
        expect: >-
          a `host.v1` or `host.v2` config, which tunnelers require. If it has none, add one with the backend address.
          Otherwise, run zlog on the host's log.
        for: no-host-config
      - confirm: Confirm that the service has a terminator.
        command: ziti edge list service terminators {serviceId|the service name or ID}
        expect: at least one row.
    see-also: >-
      The initiating router repeats the error in `failed to dial fabric`. C SDK clients log `failed to connect,
      reason=…` and `ziti dial failed`, and Go clients log `unable to dial service`. The circuit event's cause is
      `NO_TERMINATORS`.

  - id: dial-no-terminator-for-instance
    title: Service has no terminators for the requested instance ID
    category: circuits
    severity: error
    program: controller
    operation: dial a service
    texts:
      - service %s has no terminators for instanceId %s # controller/network/network.go
    capture:
      error: error
      routerId: routerId
      operation: operation
      token: token
      instance-id: {field: text, regex: 'has no terminators for instanceId ([\w.@-]+)'}
    harmless-note: This is expected while the requested host restarts.
    retried: {subject: [error]}
    meaning: >-
      The service is hosted, but not under the instance ID that the client dialed ({instance-id|none}). Such a dial
      never falls back to another terminator.
    resolved-meaning: The service was hosted, but not under the instance ID that the client dialed ({instance-id|none}).
    causes:
      - cause: >-
          The hosts set `listenOptions.bindUsingEdgeIdentity` or `listenOptions.identity`, but the client dials
          without an instance ID.
        check: look at the Identity column in `ziti edge list service terminators` for the service.
        if: {unknown: instance-id}
      - cause: The host selected by `dialOptions.identity` or the SDK's identity dial option is offline.
        check: run `ziti edge list service terminators` for the service.
        if: {known: instance-id}
      - cause: The host binds with a different instance ID, or with none.
        check: compare it with the Identity column in `ziti edge list service terminators` for the service.
        if: {known: instance-id}
    steps:
      - check: List the service's instance IDs.
        command: ziti edge list service terminators {.service} 'limit none'
        expect: one for each connected host, in the Identity column.
        for: no-terminator
      - case: '{instance-id|the ID} is the right host, but is not listed'
        repair: >-
          Start its tunneler or application. If that runs, make it bind with this ID, as in `listenOptions.identity`.
        if: {known: instance-id}
      - case: clients should reach one specific host
        repair: Dial a listed ID, using `dialOptions.identity` in `intercept.v1` or the SDK's identity dial option.
      - case: any host may serve any client
        repair: Remove `bindUsingEdgeIdentity` and `identity` from `listenOptions` in `host.v1`.
        warning: clients that dial a specific host by name will then fail.
    see-also: >-
      The initiating router repeats the error in `failed to dial fabric`. C SDK clients log `failed to connect,
      reason=…` and `ziti dial failed`, and Go clients log `unable to dial service`. The circuit event's cause is
      `NO_TERMINATORS`.

  - id: dial-hosting-router-offline
    aliases: [router-offline-terminator]
    title: Service has no online terminators
    resolved-headline: 'Dials to {services} failed for {duration}: no terminator was online'
    category: circuits
    severity: error
    program: controller
    operation: dial a service
    texts:
      - service %s has no online terminators for instanceId %s # controller/network/network.go
      - {text: 'router with id=%s on terminator with id=%s for service name=%s is not online', values: [offline-id, _, service]} # controller/network/network.go
    capture: [error, routerId, operation, token]
    harmless-note: This is expected during a router or controller restart, until the router reconnects.
    retried: {subject: [error]}
    meaning: >-
      Dials fail because every terminator for the service is on a router that is not connected to this controller, or
      to which the error reports no route.
    resolved-meaning: >-
      Every terminator for the service was on a router that was not connected to this controller, or to which it had no
      route.
    causes:
      - cause: The terminating router is down or has lost its control channel.
        check: >-
          find it with `ziti edge list service terminators`, then look at Online in `ziti fabric list routers
          'name="ROUTER"'`.
      - cause: The terminating router is connected only to other controllers in the cluster.
        check: run `ziti fabric inspect connected-routers`.
      - cause: >-
          The controller lost the router's registration during a fast reconnect, although the router considers itself
          connected.
        check: the controller logs `disconnected` for the router with no later `{quote:router-accepted}`.
    steps:
      - check: Find the service's terminating router.
        command: ziti edge list service terminators {.service}
        expect: its name in the Router column.
      - check: Check whether that router is online, and that it is not disabled.
        command: ziti fabric list routers 'name="{.router}"'
        expect: ONLINE is true, and DISABLED is false.
        if: {unknown: offline-id}
      - check: Check whether the router in the error is back online, and that it is not disabled.
        command: ziti fabric list routers 'id="{offline-id|the router ID}"'
        expect: ONLINE is true, and DISABLED is false.
        if: {known: offline-id}
      - case: the router is offline
        repair: Start the router, or restore its connection to the controller.
        command: '@start ziti-router'
        run-on: that router's host
        for: stopped
      - case: the router's log shows that it is connected
        repair: Wait a minute for it to recover, then restart it.
        command: '@restart ziti-router'
        run-on: that router's host
        warning: restarting drops all connections through the router.
      - prevent: Give each hosting identity several routers so that it can tolerate a router failure.
    see-also: >-
      The controller logs `disconnected` or `heartbeat not received in time` for the router, and names the router and
      terminator at debug level. The circuit event's cause is `NO_ONLINE_TERMINATORS`. The lost registration is
      openziti/ziti#4196, fixed in 1.6.23 and 2.0.4.

  - id: dial-no-path-between-routers
    aliases: [no-path]
    title: Controller cannot find a route between routers
    resolved-headline: 'Dials failed for {duration}: the controller had no route between two routers'
    category: circuits
    severity: error
    program: controller
    operation: dial a service
    texts:
      - {text: "can't route from %s -> %s", values: [source-id, destination-id]} # controller/network/network_path.go
      - {text: "can't route from %s -> %s. destination unreachable", values: [source-id, destination-id]} # controller/network/network_path.go
      - not routable (!srcR||!dstR) # controller/network/network_path.go
    capture: [error, routerId, operation, token]
    harmless-note: This is expected for a few seconds after a router or link comes up.
    retried: {subject: [error]}
    meaning: >-
      No usable path connects the initiating and terminating routers, so dials fail. The error lists one pair of router
      IDs per terminator.
    resolved-meaning: No usable path connected the initiating and terminating routers, so dials failed.
    causes:
      - cause: Neither router has a link listener that the other can reach, and no public router connects them.
        check: run `ziti fabric list links` and `ziti fabric list routers 'limit none'`.
      - cause: A firewall, wrong advertised address or expired certificate is blocking the link.
        check: look for link dial errors in the router logs, and run `ziti fabric inspect links`.
      - cause: >-
          The controller's link state has been out of sync since a brief control channel loss, as reported in 2.0.0.
        check: >-
          the controller logged `heartbeat not received in time` for the router earlier. Run `ziti fabric validate
          router-links 'name="ROUTER"'`.
      - cause: The only intermediate router is set to no-traversal.
        check: look at the No Traversal column in `ziti fabric list routers 'limit none'`.
      - cause: An intermediate router is disconnected from this controller.
        check: look at the Online column in `ziti fabric list routers 'limit none'`, logged in to this controller.
      - cause: The dialer and listener have no link group in common.
        check: compare `link.dialers.groups` with `link.listeners.groups` in the router configurations.
    steps:
      - check: Look up the names of the two routers in the error, and list the links.
        command: |-
          ziti fabric list routers 'limit none'
          ziti fabric list links 'limit none'
        expect: a link between them, or a chain of links through other routers.
        for: no-link
      - case: they have no link, and no router has an address under Listeners
        repair: Add a listener to the existing `link` section of a router that both can reach, and restart it.
        command: '@set-link-listener'
        write: |
          link:
            listeners:
              - binding: transport
                bind: tls:0.0.0.0:<port>
                advertise: tls:<hostname>:<port>
        warning: restarting drops its connections. Advertise a name in the router's SANs, or it may not start.
      - case: they have no link
        check: Find out why the link listener cannot be reached.
        command: '@log ziti-router | zlog'
        expect: >-
          a link dial error, such as a timeout at a firewall, and its repair. Without one, give the router a
          `link.dialers` entry whose `groups` match the listener's.
        run-on: both routers' hosts
      - case: otherwise
        check: Validate both routers' links against the controller.
        command: ziti fabric validate router-links 'id="{source-id|the first router ID}" or id="{destination-id|the second router ID}"'
        expect: no mismatch.
      - case: otherwise
        repair: Restart any router that has a mismatch.
        command: '@restart ziti-router'
        run-on: that router's host
        warning: restarting drops all connections through the router.
    see-also: >-
      The controller logs `error while calculating path for service` at debug level, and the circuit event's cause is
      `NO_PATH`. Missing routes after a control channel loss are tracked in openziti/ziti#4198 (2.0.0, open as of
      August 2026). That is probably a duplicate of openziti/ziti#4196, fixed in 1.6.23 and 2.0.4.

  - id: dial-link-gone-meanwhile
    title: 'Dial failed: a link on the selected path went down'
    category: circuits
    severity: warning
    program: controller
    operation: dial a service
    texts:
      - no link from r/%s to r/%s # controller/network/network.go
    capture: [error, routerId, operation, token]
    harmless-note: A single failure is expected when a router restarts.
    retried: {}
    meaning: The controller lost a link between choosing the path and using it. It does not retry the dial.
    causes:
      - cause: A router restart or network interruption dropped the link at that moment.
        check: the controller logs `link fault` or `removing failed link` for these routers' link.
    steps:
      - repair: Retry the connection from the client.
        for: just-began
      - investigate: Search the controller's log for flapping links.
        command: "@log-recent ziti-controller 1h | @search 'link fault'"
        expect: repeated faults of one link. Run zlog on the logs of its two routers to find out why it drops.
        run-on: the controller's host
    see-also: The circuit event's cause is `PATH_MISSING_LINK`.

  - id: dial-terminator-strategy-unusable
    title: Service's terminator strategy is unknown or failed
    category: circuits
    severity: error
    program: controller
    operation: dial a service
    texts:
      - terminatorStrategy with name %s not found # controller/xt/registry.go
      - {text: 'strategy %s errored selecting terminator for service %s: %s', values: [_, service]} # controller/network/network.go
      - {text: 'strategy %s did not select terminator for service %s', values: [_, service]} # controller/network/network.go
    capture: [error, routerId, operation, token]
    meaning: The controller could not select a terminator, so the dial failed.
    causes:
      - cause: The service specifies a strategy that this controller does not support.
        check: look at the Terminator Strategy column in `ziti edge list services 'name="<name>"'`.
        if: {text: [terminatorStrategy with name … not found]}
    steps:
      - check: Check the service's Terminator Strategy column.
        command: ziti edge list services 'name="{.service}" or id="{.service}"'
        expect: a built-in strategy, such as `smartrouting`, `weighted` or `random`.
      - repair: If it is not smartrouting, reset it to that default, which can change the host that clients reach.
        command: ziti edge update service {.service} --terminator-strategy smartrouting
    see-also: The circuit event's cause is `INVALID_STRATEGY` for an unknown strategy, and `STRATEGY_ERR` otherwise.

  - id: controller-refused-request
    title: Controller rejected a router request
    category: circuits
    severity: error
    program: controller
    operation: dial a service
    texts:
      - {text: responded with error, generic: true} # controller/handler_edge_ctrl/common.go
    capture: [routerId, operation, token, error, terminatorId, serviceId, service]
    harmless-note: Occasional messages are expected while hosting applications or routers restart.
    retried: {subject: [error]}
    meaning: The dial or bind for which the router made the request fails.
    resolved-meaning: The dials or binds for which the router made the requests failed.
    steps:
      - investigate: Look up the message in the `error` field.
        command: zlog explain {error|the text of the error field}
        for: error-unknown
    see-also: >-
      This is often the controller's only error for a dial that fails before routing. The `token` field is the
      client's session token, a full JWT in 2.0 and later, so keep it secret. In 1.6 and earlier, it matches the token
      in the router's `failed to dial fabric`.

  - id: dial-service-unknown-to-controller
    title: Service not found or not authorized
    category: circuits
    severity: error
    program: controller
    operation: dial a service
    texts:
      - invalid service # controller/handler_edge_ctrl/errors.go
      - service not found # controller/handler_edge_ctrl/common.go
    unless:
      - {text: invalid service bus} # controller/events/servicebus_logger.go
    capture: [serviceId, serviceName, sessionId, apiSessionId, operation, router, error, token]
    harmless-note: This is expected for a few seconds after a service or policy change.
    retried: {subject: [serviceId, token]}
    meaning: >-
      The controller returns this error for a service that does not exist. For connect-v2 dials and router tunneler
      binds, it returns the same error if the identity lacks access.
    causes:
      - cause: The service was just deleted or recreated, and the client still has the old ID.
        check: look for the service in `ziti edge list services 'limit none'`.
      - cause: No service policy gives the identity access to the service.
        check: run `ziti edge policy-advisor identities -q` for the identity and the service.
        if: {not-text: [tunnel.create.terminator.v2, createTunnelTerminatorV2Handler, controller rejected create terminator]}
      - id: tunnel-create-terminator
        cause: If the service still exists, the router's identity no longer has a Bind policy for it.
        check: run `ziti edge policy-advisor identities ROUTER SERVICE -q`.
        if: {text: [tunnel.create.terminator.v2, createTunnelTerminatorV2Handler, controller rejected create terminator]}
      - {id: rejected-terminator, if: {text: [controller rejected create terminator]}}
    steps:
      - check: Check whether the service ID still exists. A recreated service has a new ID.
        command: ziti edge list services 'id="{serviceId|the service ID}"'
        expect: one row. None means that it was deleted or recreated.
        if: {unknown: serviceName}
        for: not rejected-terminator
      - check: Check whether the service still exists.
        command: ziti edge list services 'name="{.service}"'
        expect: one row. None means that it was deleted or renamed.
        for: rejected-terminator
      - check: Check whether the service still exists.
        command: ziti edge list services 'name="{serviceName|the service name}"'
        expect: one row. None means that it was deleted or renamed.
        if: {known: serviceName}
      - check: If the service exists, check the identity's policies.
        command: ziti edge policy-advisor identities {.identity} {.service} -q
        expect: 'OKAY, with "Dial: Y" for a client or "Bind: Y" for a host.'
        for: [not tunnel-create-terminator, no-service-policy]
      - case: 'the client shows "Dial: N" and should have access'
        repair: Create a Dial policy.
        command: '@create-service-policy {.identity}-{.service,serviceName,serviceId|the service}-dial Dial @{.identity} @{.service,serviceName,serviceId|the service}'
        risky: true
        for: [not tunnel-create-terminator, no-service-policy]
      - case: the advisor reports another error
        check: Add `| zlog` to that command to get the repair.
        for: [not tunnel-create-terminator, no-service-policy]
      - case: the service was recreated
        repair: Wait a minute for the client to refresh its service list.
        for: [just-began, not rejected-terminator]
      - case: the client keeps using the old ID
        repair: Restart it, which drops its connections.
        run-on: the client's host
        for: not tunnel-create-terminator
      - repair: If the policy advisor shows Bind as N for the router, restore its Bind policy.
        command: ziti edge policy-advisor identities {routerId,router} {.service} -q
        for: tunnel-create-terminator
        risky: true
      - confirm: After 3 minutes, confirm that the router has a terminator for the service.
        command: ziti edge list terminators 'service.name="{.service}"'
        expect: a row with this router.
        for: rejected-terminator
    see-also: If a circuit event is emitted, its cause is `INVALID_SERVICE`.

  - id: dial-session-unknown-to-controller
    title: Controller rejected an invalid service session
    resolved-headline: The controller rejected invalid service sessions for {duration}
    category: circuits
    severity: error
    program: controller
    operation: dial a service
    texts:
      - invalid session # controller/handler_edge_ctrl/common.go
      - session does not belong to api session # controller/handler_edge_ctrl/common.go, from 2.0.3
      - service access token invalid; treating as invalid session # controller/handler_edge_ctrl/common.go, from 2.0.3
      - legacy api session detected, but session token is not durable # controller/handler_edge_ctrl/common.go, from 1.7.0
      - access and service tokens do not match, got access identity id %s and service identity id %s # controller/handler_edge_ctrl/common.go, from 0.32.0-alpha-1
    capture: [operation, sessionId, apiSessionId, sessionApiSessionId, error, token]
    harmless-note: >-
      One message per client is expected after a policy change. If it persists, ziti-edge-tunnel and the desktop and
      mobile clients may need a restart.
    retried: {subject: [token]}
    meaning: The client's session for this service was deleted, has expired or belongs to a different API session.
    resolved-meaning: >-
      The client's session for the service had been deleted, had expired or belonged to a different API session.
    causes:
      - cause: A policy or posture check briefly removed the client's access, which deleted its sessions.
        check: run `ziti edge policy-advisor identities IDENTITY SERVICE -q`.
      - cause: Clients still hold sessions from before a database restore or replacement.
        check: restarting a client fixes it immediately.
      - cause: The client authenticated before the controller was upgraded to a version from 2.0.0 to 2.0.2.
        check: confirm the controller's version.
        if: {versions: '>=2.0.0 <2.0.3'}
      - {id: hosting, if: {text: [create.terminator]}}
    steps:
      - check: Check the client's access.
        command: ziti edge policy-advisor identities {.identity} {.service} -q
        expect: '"Dial: Y". Otherwise, pipe the output to zlog for the missing policy.'
        for: [no-service-policy, not hosting]
      - check: Check the hosting identity's access.
        command: ziti edge policy-advisor identities {.hosting-identity} {.service} -q
        expect: '"Bind: Y". Otherwise, pipe the output to zlog for the missing policy.'
        for: hosting
      - repair: If Bind is Y, restart the hosting tunneler or application, which drops its connections.
        for: hosting
      - repair: >-
          If Dial is Y, restart the client, which drops its connections. Go SDK clients renew sessions automatically,
          but ziti-edge-tunnel and the desktop and mobile clients may not.
        run-on: the client's host
        for: not hosting
      - prevent: If all clients have failed since an upgrade to 2.0.0, 2.0.1 or 2.0.2, install the latest 2.0 patch release.
        run-on: the controller's host
        warning: >-
          authentication and new connections fail while the controller restarts. Back up first with `ziti agent
          controller snapshot-db`.
        versions: '>=2.0.0 <2.0.3'
    see-also: >-
      The controller then logs `responded with error` with `invalid session`. The C SDK expects the old
      spelling `Invalid Session`, so it logs `failed to connect, reason=invalid session` without renewing. Three
      related bugs are fixed in 2.0.3 and 2.1.0: openziti/ziti#4145 (pre-upgrade sessions rejected), #4125 (token ID
      with no session) and #4141 (valid sessions deleted at startup).

  - id: dial-login-unknown-to-controller
    title: Controller rejected an invalid API session
    resolved-headline: The controller rejected invalid API sessions for {duration}
    category: circuits
    severity: error
    program: controller
    operation: dial a service
    texts:
      - invalid api-session # controller/handler_edge_ctrl/common.go
      - invalid api session # controller/handler_edge_ctrl/errors.go
    capture: [operation, error, token]
    harmless-note: One message per client is expected after a controller restarts with a new database.
    retried: {subject: [token]}
    meaning: The controller did not accept the client's API session, so the client must re-authenticate.
    resolved-meaning: The controller did not accept the client's API session, so the client had to re-authenticate.
    causes:
      - cause: The API session expired or was removed by an identity change or `ziti edge delete api-session`.
        check: look for the identity in `ziti edge list api-sessions`.
      - cause: The client has a legacy API session from another cluster member, and legacy sessions are not replicated.
        check: the identity appears in `ziti edge list api-sessions` only on another member.
    steps:
      - repair: Wait a minute for the client to re-authenticate automatically.
        for: just-began
      - repair: If the client does not recover, restart it, which drops its connections.
        run-on: the client's host
    see-also: The router logs `failed to dial fabric` with `invalid api session`.
