version: 1

signatures:
  - id: dial-service-no-terminators
    title: Nobody hosts the service
    category: circuits
    severity: error
    program: controller
    attempt: dial a service
    texts:
      - service %s has no terminators # controller/network/network.go
    capture: [error, routerId, operation, token]
    normal: For some seconds after the host or its router was restarted.
    harmless:
      - {lasts: 5m, same: [error]}
      - {after: [dial-router-disconnected], within: 2m} # its host connects to another router
    meaning: >-
      Nobody hosts the service at the moment: no router and no client has a terminator for it. The record names the service by
      id only.
    causes:
      - cause: the hosting tunneler or application is not running, or has no connection to an edge router
        check: ziti edge list service terminators NAME
      - cause: the hosting identity has no Bind policy for the service
        check: ziti edge policy-advisor services NAME -q (Bind must be Y for the host)
      - cause: the host may not use any router that the service may use (edge router policy, service edge router policy)
        check: ziti edge policy-advisor identities HOST NAME -q
      - cause: the service has no host.v1 / host.v2 configuration, so a tunneler that may bind it does not host it
        check: ziti edge list service configs NAME
    steps:
      - do: Start the tunneler or application that hosts the service.
        machine: the host's machine
      - do: See whether the service has a host now. The id from the text will do as the service.
        command: ziti edge list service terminators {.service}
      - do: >-
          If the host runs and the list stays empty, see what is missing: Bind must be Y, and there must be a common
          router.
        command: ziti edge policy-advisor identities {.host} {.service} -q
      - do: If Bind is N, give the host a Bind policy.
        command: ziti edge create service-policy {.policy} Bind --service-roles @{.service} --identity-roles @{.host}
        machine: where you are logged in
        danger: This host can then host the service, and clients are sent to it. Make sure that it is the right identity.
      - do: If there is no common router, let the service use a router that the host may use.
        command: ziti edge create service-edge-router-policy {.policy} --service-roles @{.service} --edge-router-roles @{.router}
        machine: where you are logged in
      - do: >-
          If all that is right, see whether the service has a host.v1 or host.v2 configuration. A tunneler does not host it
          without one.
        command: ziti edge list service configs {.service}
    beside: >-
      The router the client is connected to repeats the reason in `failed to dial fabric`; a C client writes `failed to
      connect, reason=…` and then `ziti dial failed`, a Go client `unable to dial service`. The controller's circuit event
      carries the cause NO_TERMINATORS.

  - id: dial-no-terminator-for-instance
    title: No host has the instance name that the client asked for
    category: circuits
    severity: error
    program: controller
    attempt: dial a service
    texts:
      - service %s has no terminators for instanceId %s # controller/network/network.go
    capture: [error, routerId, operation, token]
    normal: While the one host that was asked for restarts.
    harmless:
      - {lasts: 5m, same: [error]}
    meaning: >-
      The service is hosted, but not under the name (instance id) that the client asked for. An empty instance id means that
      the client asked for no name, and every host registered with one.
    causes:
      - cause: >-
          the hosts use their identity's name (listenOptions.bindUsingEdgeIdentity or identity), and the client dials
          without one
        check: ziti edge list service terminators NAME (column Identity)
      - cause: the client asks for one certain host (dialOptions.identity, identity@service) that is offline at the moment
        check: ziti edge list service terminators NAME
      - cause: the name asked for is spelt differently from the host's name
        check: ziti edge list service terminators NAME (column Identity)
    steps:
      - do: Look under which names the service is hosted (column Identity).
        command: ziti edge list service terminators {.service}
      - do: If the host that you want is missing in the list, start it.
        machine: the host's machine
      - do: >-
          If the names differ, let the client ask for one that is in the list: `dialOptions.identity` in intercept.v1, or
          NAME@SERVICE in a program.
      - do: >-
          Or host the service without its own name: take `bindUsingEdgeIdentity` and `identity` out of `listenOptions` in
          host.v1.
        danger: Clients that ask for one particular host by its name fail from then on.
    beside: >-
      The router the client is connected to repeats the reason in `failed to dial fabric`; a C client writes `failed to
      connect, reason=…` and then `ziti dial failed`, a Go client `unable to dial service`. Circuit event: NO_TERMINATORS. A
      service without any terminator gives the shorter text that ends in `has no terminators`.

  - id: dial-hosting-router-offline
    was: [router-offline-terminator]
    title: The router of the host is offline
    category: circuits
    severity: error
    program: controller
    attempt: dial a service
    texts:
      - service %s has no online terminators for instanceId %s # controller/network/network.go
      - router with id=%s on terminator with id=%s for service name=%s is not online # controller/network/network.go
    capture: [error, routerId, operation, token]
    normal: During a restart of the router or of a controller; it ends with the reconnect.
    harmless:
      - {lasts: 5m, same: [error]}
    meaning: The service has terminators, but each is on a router that this controller has no connection to.
    causes:
      - cause: the hosting router is down or has lost the controller
        check: ziti edge list service terminators NAME (column Router); ziti edge list edge-routers (column Online)
      - cause: 'in a cluster: the hosting router is connected to other controllers, not with the one that was asked'
        check: ziti fabric inspect connected-routers
      - cause: the router thinks that it is connected, but the controller lost its registration in a quick reconnect
        check: the controller's log has `disconnected` for the router and no later `accepted new router connection`
    steps:
      - do: Find the router of the service (column Router).
        command: ziti edge list service terminators {.service}
      - do: See whether the controller shows it as online (column Online).
        command: ziti edge list edge-routers
      - do: If it is offline, start it, or repair its connection to the controller.
        command: sudo systemctl start ziti-router
        machine: that router's machine
      - do: If its own log says that it is connected, restart it.
        command: sudo systemctl restart ziti-router
        machine: that router's machine
        danger: 'This cuts the connections that run over the router. Wait a minute first: it may come back by itself.'
      - do: Later, let each host use several routers. Then one may fail.
    beside: >-
      Controller: `disconnected` or `heartbeat not received in time` with the hosting router's routerId. At debug, the second
      text names router and terminator. Circuit event: NO_ONLINE_TERMINATORS. Known defect: openziti/ziti#4196: a reconnected
      router can stay unregistered until it is restarted; fixed in 2.1.0, not yet in 2.0.3

  - id: dial-no-path-between-routers
    was: [no-path]
    title: No link joins the two routers
    category: circuits
    severity: error
    program: controller
    attempt: dial a service
    texts:
      - can't route from %s -> %s # controller/network/network_path.go
      - can't route from %s -> %s. destination unreachable # controller/network/network_path.go
      - not routable (!srcR||!dstR) # controller/network/network_path.go
    capture: [error, routerId, operation, token]
    normal: For seconds after a router or a link came up.
    harmless:
      - {lasts: 5m, same: [error]}
    meaning: >-
      Both the client's router and the hosting router are online, but no chain of links joins them. The two ids are router
      ids. With several hosting routers there is one such text for each, with line breaks between them.
    causes:
      - cause: >-
          none of the two routers has a link listener that the other can reach (two private routers and no public one between
          them)
        check: ziti fabric list links; ziti fabric list routers
      - cause: a firewall, a wrong advertised link address or an expired certificate keeps the link from coming up
        check: the routers' logs about link dials; ziti fabric inspect links
      - cause: >-
          a router lost the controller for a moment and controller and routers have disagreed about its links since (reported
          with 2.0.0)
        check: >-
          controller: `heartbeat not received in time` for that router before; ziti fabric validate router-links
          'name="ROUTER"'
      - cause: the only router between them is set to no-traversal
        check: ziti fabric list routers (column No Traversal)
      - cause: link groups of dialling side and listener do not match
        check: link.dialers.groups and link.listeners.groups in the routers' configurations
    steps:
      - do: See which links there are. The two ids in the text are the routers to look for.
        command: ziti fabric list links
      - do: >-
          If there is none between them, make one possible: one of them must reach the port on which the other one listens
          for links, or both must reach a third router.
      - do: If there should be one, compare what the controller and the router know.
        command: ziti fabric validate router-links 'name="{.router}"'
      - do: If they differ, restart that router.
        command: sudo systemctl restart ziti-router
        machine: that router's machine
        danger: This cuts the connections that run over the router.
    beside: >-
      Debug line of the controller: `error while calculating path for service`. Circuit event: NO_PATH. Known defect:
      openziti/ziti#4198: no route after a lost control channel, until the router is restarted; reported with 2.0.0, open in
      August 2026. Probably the same as openziti/ziti#4196, which is fixed in 2.1.0, not yet in 2.0.3

  - id: dial-link-gone-meanwhile
    title: A link broke while a client was connecting
    category: circuits
    severity: warning
    program: controller
    attempt: dial a service
    texts:
      - no link from r/%s to r/%s # controller/network/network.go
    capture: [error, routerId, operation, token]
    normal: Once, when a router restarts.
    harmless:
      - {lasts: 2m}
    meaning: A path was found, but a link on it was lost before it was used. The dial fails without a second attempt.
    causes:
      - cause: a link went down in the same instant (router restart, network break)
        check: 'controller: `link fault`, `removing failed link` with the linkId of these routers'
    steps:
      - do: Let the client try again.
      - do: 'If it happens again and again, find out why links come and go: look for `link fault` in the log of the controller.'
        command: journalctl -u ziti-controller -o cat --since '1 hour ago' | grep 'link fault'
        machine: the controller's machine
    beside: 'Circuit event: PATH_MISSING_LINK.'

  - id: dial-terminator-strategy-unusable
    title: The terminator strategy does not work
    category: circuits
    severity: error
    program: controller
    attempt: dial a service
    texts:
      - terminatorStrategy with name %s not found # controller/xt/registry.go
      - 'strategy %s errored selecting terminator for service %s: %s' # controller/network/network.go
      - strategy %s did not select terminator for service %s # controller/network/network.go
    capture: [error, routerId, operation, token]
    meaning: The service's terminator strategy could not choose a host, or this controller does not know the strategy.
    causes:
      - cause: >-
          the service names a strategy that this controller does not have; the error is then `terminatorStrategy with name …
          not found`
        check: ziti edge list services 'name="NAME"' (column Terminator Strategy)
    steps:
      - do: See which rule the service names (column Terminator Strategy).
        command: ziti edge list services 'name="{.service}"'
      - do: If it is none of smartrouting, weighted, random and sticky, set the default one.
        command: ziti edge update service {.service} --terminator-strategy smartrouting
        machine: where you are logged in
        danger: >-
          Clients may then be sent to other hosts than before. Note the old strategy, in case a special build of the
          controller has it.
    beside: >-
      Circuit event: INVALID_STRATEGY for an unknown one, otherwise STRATEGY_ERR. Known strategies: smartrouting,
      weighted, random, sticky.

  - id: controller-refused-request
    title: The controller refused a request of a router
    category: circuits
    severity: error
    program: controller
    attempt: dial a service
    texts:
      - {text: responded with error, weak: true} # controller/handler_edge_ctrl/common.go
    capture: [routerId, operation, token, error, terminatorId, serviceId, service]
    normal: Single lines while hosts or routers restart.
    harmless:
      - {lasts: 5m, same: [error]}
    meaning: >-
      The controller refused a request that a router made for a client, a host or itself. `error` has the reason,
      `operation` what was asked: create.circuit (dial), tunnel.create.circuit and .v2 (dial by a router's own tunneler),
      tunnel.create.terminator and .v2 (a router's tunneler hosts), remove., update., health.event. Without `operation`
      but with terminatorId it is a client that wants to host.
    causes:
      - cause: the text in `error` is the reason
    steps:
      - do: Read the reason in `error` and act on that one; `operation` says what was asked.
    beside: >-
      This is the one error line that the controller writes for a dial that failed before it had a path. `token` is the
      client's session token (up to 1.6 the same string as in the router's `failed to dial fabric`; from 2.0 a whole JWT):
      it connects the two logs, and is a secret.

  - id: dial-service-unknown-to-controller
    title: The service is gone, or may not be used
    category: circuits
    severity: error
    program: controller
    attempt: dial a service
    texts:
      - invalid service # controller/handler_edge_ctrl/errors.go
      - service not found # controller/handler_edge_ctrl/common.go
    capture: [serviceId, serviceName, sessionId, apiSessionId, operation, router, error, token]
    normal: Within seconds of a change of the service or its policies.
    harmless:
      - {lasts: 5m, same: [serviceId, token]}
    meaning: >-
      The request names a service that the controller does not have, or (connect-v2, and a router's tunneler that wants to
      host) that the identity may not use.
    causes:
      - cause: the service was deleted or made again a moment ago; the client still has the old id
        check: ziti edge list services 'id="ID"'
      - cause: 'operation tunnel.create.terminator.v2: the router''s identity has no Bind policy any more'
        check: ziti edge policy-advisor identities ROUTER SERVICE -q
    steps:
      - do: See whether the service still exists. It gets a new id when it is made again.
        command: ziti edge list services 'id="{.id}"'
      - do: 'If it was made again, wait a minute: the client fetches the new list by itself.'
      - do: If the client goes on asking for the old one, restart it.
        machine: the client's machine
        danger: Its open connections end.
      - do: >-
          If `operation` is tunnel.create.terminator.v2, the router itself wants to host the service. See whether it may: Bind
          must be Y.
        command: ziti edge policy-advisor identities {.router} {.service} -q
    beside: 'Circuit event, if one was begun: INVALID_SERVICE.'

  - id: dial-session-unknown-to-controller
    title: The client's session for the service is not valid
    category: circuits
    severity: error
    program: controller
    attempt: dial a service
    texts:
      - invalid session # controller/handler_edge_ctrl/common.go
      - session does not belong to api session # controller/handler_edge_ctrl/common.go, from 2.0.3
      - service access token invalid; treating as invalid session # controller/handler_edge_ctrl/common.go, from 2.0.3
      - legacy api session detected, but session token is not durable # controller/handler_edge_ctrl/common.go, from 1.7.0
      - access and service tokens do not match, got access identity id %s and service identity id %s # controller/handler_edge_ctrl/common.go, from 0.32.0-alpha-1
    capture: [operation, sessionId, apiSessionId, sessionApiSessionId, error, token]
    normal: >-
      Once for each client after a policy change. Not if it goes on: ziti-edge-tunnel and the desktop and mobile clients may
      need a restart.
    harmless:
      - {lasts: 2m, same: [token]}
    meaning: >-
      The client's session for this service is not valid at this controller: it was deleted, has expired, or was made with
      another login.
    causes:
      - cause: the client lost access for a moment (policy, posture check) and the controller deleted its sessions
        check: ziti edge policy-advisor identities IDENTITY SERVICE -q
      - cause: the controller's database was restored or replaced, clients still carry old sessions
        check: 'restart a client: it works at once'
      - cause: a client that logged in before an upgrade to 2.0.0-2.0.2
        check: the controller's release
    steps:
      - do: 'See whether the client may still use the service: Dial must be Y.'
        command: ziti edge policy-advisor identities {.identity} {.service} -q
      - do: >-
          If Dial is Y and the client still fails, restart it. Go programs ask for a new session by themselves;
          ziti-edge-tunnel and the desktop and mobile clients may not.
        machine: the client's machine
        danger: Its open connections end.
      - do: If all clients fail since an upgrade of the controller to 2.0.0, 2.0.1 or 2.0.2, upgrade it to 2.0.3.
        machine: the controller's machine
        danger: >-
          Nobody can log in or open a connection while the controller restarts. Save its data first: ziti agent controller
          snapshot-db FILE
        versions: '>=2.0.0 <2.0.3'
    beside: >-
      Next line of the controller: `responded with error` with `invalid session`. C clients compare with the old spelling
      `Invalid Session`, so they report `failed to connect, reason=invalid session` and do not renew the session by themselves
      (read in ziti-sdk-c 1.18.7). Known defect: openziti/ziti#4145 (sessions from before an upgrade refused) and #4125 (token
      with an id that has no session), both fixed in 2.0.3 and 2.1.0; openziti/ziti#4141 (valid sessions deleted at each
      start), fixed in 2.0.3 and 2.1.0

  - id: dial-login-unknown-to-controller
    title: The controller does not know the client's login
    category: circuits
    severity: error
    program: controller
    attempt: dial a service
    texts:
      - invalid api-session # controller/handler_edge_ctrl/common.go
      - invalid api session # controller/handler_edge_ctrl/errors.go
    capture: [operation, error, token]
    normal: Once for each client after a controller's restart with a fresh database.
    harmless:
      - {lasts: 5m, same: [token]}
    meaning: The client's login (API session) is not known to this controller any more.
    causes:
      - cause: the login expired or was removed (identity changed, `ziti edge delete api-session`)
        check: ziti edge list api-sessions (column Identity Name)
      - cause: >-
          in a cluster: the client logged in to another controller, with the old kind of login, which is not replicated
        check: ctrlId says which controller the router asks; compare it with the one that the client logged in to
    steps:
      - do: 'Wait a minute: the client logs in again by itself.'
      - do: If it does not, restart it.
        machine: the client's machine
        danger: Its open connections end.
    beside: 'Router: `failed to dial fabric` with `invalid api session`.'
