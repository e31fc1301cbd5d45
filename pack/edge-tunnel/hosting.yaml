# ziti-edge-tunnel errors when hosting a service.
version: 1

signatures:
  - id: host-cannot-offer-service
    title: Tunneler is unable to host a service
    category: clients
    severity: error
    program: edge-tunnel
    operation: host a service
    texts:
      - {text: 'unable to host service %s: %s', quote: bind-failed, values: [service]} # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_hosting.c
      - {text: 'not authorized to Bind service[%s]', quote: bind-failed, values: [service]} # ziti-sdk-c/library/bind.c, from 0.33.0
      - {text: 'service[%s] is not available', values: [service]} # ziti-sdk-c/library/bind.c, from 1.4.4, until 1.19.1
      - {text: 'hosted_service[%s] incoming connection failed: %s', values: [service]} # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_hosting.c, from 0.22.13
      - 'closing server fd[%s]: failed to accept client [%s/%s]' # ziti-sdk-c/library/zitilib.c
      - {text: 'incoming connection to service[%s] failed: %s', values: [service]} # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_hosting.c, older releases
      - {text: 'server[%s](%s) service is not available', values: [_, service]} # ziti-sdk-c/library/bind.c, from 1.19.2
      - {text: 'hosted_service[%s] failed to bind: %s', quote: bind-failed, values: [service]} # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_hosting.c, from 1.20.0
      - {text: 'not hosting service[%s]: %s', values: [service]} # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_tunnel_cbs.c, from 1.23.0
    capture: [service, reason]
    harmless-note: This is expected after intentionally revoking Bind access or disabling the identity.
    retried: {success: [client-reached-controller], once: true}
    meaning: Clients cannot reach a service through a tunneler that has not bound it.
    resolved-meaning: The bind failed, so clients could not reach the service through this tunneler.
    causes:
      - cause: The identity has no Bind access, or the service was deleted.
        check: run `ziti edge policy-advisor services -q`, and find the service.
        if: {text: [not available, not authorized to Bind]}
      - cause: The tunneler had just lost its API session.
        if: {text: [not authorized, invalid state], not-text: [to Bind]}
      - id: ziti-context-disabled
        cause: The identity is disabled in the tunneler.
        check: run `ziti-edge-tunnel tunnel_status`.
        if: {text: [ziti context is disabled]}
    steps:
      - check: Check that the identity has Bind access to the service.
        command: ziti edge policy-advisor services {service} -q
        expect: '`Bind: Y` for the hosting identity.'
        for: no-service-policy
      - repair: If Bind access is missing, create a policy. The tunneler starts hosting automatically.
        command: '@create-service-policy {.identity|the name of the hosting identity}-{service}-bind Bind @{.identity|the name of the hosting identity} @{service}'
        warning: >-
          anyone holding this identity can then receive the service's traffic, so grant Bind only to the intended
          identity.
        for: not ziti-context-disabled
        risky: true
      - repair: Re-enable the identity.
        command: '@tunneler on_off_identity -i {.file|the full path of the identity file} -o t'
        run-on: the hosting tunneler's host (with sudo on Linux)
        for: ziti-context-disabled
      - confirm: Confirm that the service has a terminator.
        command: ziti edge list service terminators {service}
        expect: at least one row.
    see-also: >-
      Clients see `service … has no terminators`. Despite its wording, `incoming connection failed` means that hosting
      has stopped for all clients.

  - id: host-session-refused
    title: Hosting application cannot get a Bind session or service details
    category: clients
    severity: error
    symptom: true
    program: sdk-c
    operation: host a service
    texts:
      - 'failed to get session for service[%s]: %s/%s' # ziti-sdk-c/library/bind.c, from 0.33.0, until 1.19.1
      - failed to get service[%s] details, scheduling re-try # ziti-sdk-c/library/bind.c, from 0.33.0, until 1.19.1
      - 'failed to list routers: %s' # ziti-sdk-c/library/bind.c, from 1.1.3
      - 'server[%s](%s) failed to get session: %s/%s' # ziti-sdk-c/library/bind.c, from 1.19.2
      - failed to get service details, scheduling re-try # ziti-sdk-c/library/bind.c, from 1.19.2
    capture:
      ctx: ctx
      connId: connId
      service: service
      code: code
      bound: {shared: conn-service}
    harmless-note: >-
      One failure is expected around re-authentication or a controller restart. A lone `failed to list routers` with a
      not-found error only means that the controller is older than the client.
    retried: {subject: [service], success: [client-reached-controller]}
    meaning: A request for the service's Bind session, details or edge routers failed, so the service may not be bound.
    resolved-meaning: A request for the service's Bind session, details or edge routers failed.
    causes:
      - cause: The controller did not accept the API session, or did not find the service or session for this identity.
        check: run `ziti edge policy-advisor services -q`, and find the service.
        if: {text: [NOT_FOUND, UNAUTHORIZED]}
      - id: no-edge-routers
        cause: The policies give the identity and the service no edge router in common.
        resolved-meaning: The policies gave the identity and the service no edge router in common.
        check: run `ziti edge policy-advisor services -q`, and find the service.
        if: {text: [NO_EDGE_ROUTERS_AVAILABLE]}
      - id: controller-unavailable
        cause: The controller is not responding.
        resolved-meaning: The controller did not respond.
        if: {text: [CONTROLLER_UNAVAILABLE]}
    steps:
      - repair: >-
          Start an edge router that the identity and the service are both allowed to use. If there is none, review their
          edge router policies.
        for: no-edge-routers
      - repair: Start the controller, or restore this host's connection to it.
        for: controller-unavailable
      - check: Check the identity's Bind access and online routers.
        command: ziti edge policy-advisor services {service,bound} -q
        expect: >-
          OKAY and `Bind: Y` for the hosting identity. If it is not listed or shows `Bind: N`, restore its Bind policy.
          For an ERROR row, add `| zlog` to get the repair.
        for: no-service-policy or no-router-policy or router-offline
      - repair: >-
          If access is in order but hosting does not resume, restart the hosting application. After `unable to host
          service`, it retries only when its service list changes.
        warning: restarting drops all of its connections.
      - confirm: Confirm that the service has a terminator.
        command: ziti edge list terminators 'service.name="{service,bound}"'
        expect: at least one row.
    see-also: Before C SDK 1.20.0, a service can stay unbound after `failed to list routers` (openziti/ziti-sdk-c#1165).

  - id: host-bind-rejected
    title: Bind on an edge router failed or was rejected
    category: clients
    severity: warning
    program: sdk-c
    operation: host a service
    texts:
      - {text: 'bind request rejected on router[%s]: ct[%s] %s', quote: bind-failed} # ziti-sdk-c/library/bind.c, from 1.10.6
      - 'bind request failed on router[%s]: %s/%s' # ziti-sdk-c/library/bind.c, from 1.10.6
      - 'binding failed: %s/%s' # ziti-sdk-c/library/bind.c, from 0.33.0
    capture:
      ctx: ctx
      connId: connId
      service: service
      router: router
      bound: {shared: conn-service}
    harmless-note: This is expected around router and controller restarts.
    retried: {limit: 10m, subject: [service], success: [client-reached-router]}
    meaning: >-
      The service has no terminator on this router. Clients can reach it only if another router accepted the bind.
    resolved-meaning: The service was not hosted through this router.
    causes:
      - cause: The router is disconnected from the controller or out of sync with it.
        check: read the router's error, and run `ziti edge list edge-routers`.
      - cause: The Bind session is no longer valid, as happens when the identity's Bind access changes.
        check: run `ziti edge policy-advisor services -q`, and find the service.
        if: {text: [invalid session, no policies provide access]}
      - cause: The router connection dropped, which also logs `disconnected from edge router`.
    steps:
      - check: Check that the service has terminators on other routers.
        command: ziti edge list terminators 'service.name="{service,bound}"'
        expect: rows with a different router. Without any, the service is down.
      - repair: Wait 30 seconds for the automatic retry.
        for: just-began
      - case: other routers have terminators
        check: Analyze the router's log for a lost control channel.
        command: '@log-recent ziti-router 1h | zlog'
        run-on: the rejecting router's host
      - case: there are no terminators
        check: Check that the identity still has Bind access.
        command: ziti edge policy-advisor services {service,bound} -q
        expect: >-
          OKAY and `Bind: Y` for the hosting identity. If it is not listed or shows `Bind: N`, restore its Bind policy.
          For an ERROR row, add `| zlog` to get the repair.
        for: no-service-policy
      - confirm: Confirm that the service has a terminator.
        command: ziti edge list terminators 'service.name="{service,bound}"'
        expect: a row for the router that rejected the bind.
    see-also: >-
      Successful binds are not logged at INFO; confirm with `ziti edge list terminators`. The router logs the same
      `connId` and, in 2.0 and later, the `identityId`.

  - id: host-server-unreachable
    title: Hosting tunneler cannot connect to the backend server
    headline: '{subject|The hosting tunneler} cannot connect to the backend server of {services}: {error}'
    resolved-headline: '{subject|The hosting tunneler} could not connect to the backend server of {services} for {duration}: {error}'
    category: clients
    severity: error
    program: edge-tunnel
    operation: connect to a backend server
    texts:
      - {text: 'hosted_service[%s] client[%s]: connect to %s:%s failed: %s', quote: backend-unreachable} # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_hosting.c, from 1.14.7
      - {text: 'hosted_service[%s], client[%s]: connect to %s failed: %s', quote: backend-unreachable} # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_hosting.c, until 1.14.6
      - {text: 'hosted_service[%s], client[%s]: uv_tcp_connect failed: %s', quote: backend-unreachable} # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_hosting.c, older releases
      - {text: 'hosted_service[%s], client[%s]: uv_udp_connect failed: %s', quote: backend-unreachable} # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_hosting.c
      - 'proxy connect failed: %s (e=%s)' # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_hosting.c, older releases
      - {text: 'connect hosted service %s to %s failed: %s', values: [service, endpoint]} # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_hosting.c, until 0.15
    capture:
      service: [service, {field: msg, regex: 'hosted_service\[([^\]]+)\]'}]
      client: client
      address: address
      server: {field: msg, regex: 'connect to (?:tcp:|udp:)?(\S+:\d+) failed'}
      ipv6-loopback: {field: msg, regex: 'connect to (?:tcp:|udp:)?\[?::1\]?:\d+ failed', text: 'yes'}
    retried: {subject: [service]}
    meaning: Dials reach the hosting tunneler, but its connection to {server|the backend server or its proxy} fails.
    resolved-meaning: Dials reached the hosting tunneler, but its connection to {server|the backend server} failed.
    causes:
      - id: connection-refused
        cause: The connections were rejected, as they are when no server is listening.
        resolved-meaning: The connections were rejected, as they are when no server is listening.
        check: run `ss -ltn` on the server.
        if: {text: [connection refused], state: [connect-fails, server-down]}
      - id: connection-timed-out
        cause: Nothing responded at that address.
        resolved-meaning: Nothing responded at that address, as happens when its host is down or a firewall drops packets.
        if: {text: [connection timed out, no route to host, host is unreachable], state: connect-fails}
      - id: name-unknown
        cause: The server's hostname did not resolve on the tunneler's host.
        check: run `getent hosts` with the name in the message.
        if: {text: [unknown node or service], state: dns-fails}
      - id: denied
        cause: The tunneler's own host denied the connection.
        if: {text: [permission denied, operation not permitted]}
      - cause: From this tunneler's host, the address and port in the host config do not lead to the server.
        check: compare the service's configs with the message.
        after: [write-service-config, dial-config-changed]
      - {id: no-local-port, if: {text: [address not available]}}
      - id: known-error
        if: {text: [connection refused, connection timed out, no route to host, host is unreachable, unknown node or service]}
      - id: local-error
        if: {text: [permission denied, operation not permitted, too many open files, no buffer space available, not enough memory, address already in use, invalid argument]}
      - {id: through-proxy, cause: The connection through the proxy in the host config failed., if: {text: [proxy connect failed]}}
    steps:
      - check: Test the `proxy` that the service's host config names.
        command: '@curl -v -m 10 -p -x {.proxy-address|the host and port of the proxy} http://{.backend-address|the host and port of the server}'
        expect: status 200 in response to CONNECT.
        run-on: the affected host
        for: through-proxy
      - case: the proxy does not respond
        repair: Start it, or correct `proxy.address` in the host config.
        for: through-proxy
      - case: otherwise
        repair: >-
          Read the proxy's log. Allow CONNECT to the backend server if it was denied, or else start that server.
        for: through-proxy
      - repair: If the connection should be allowed, permit it in that host's outbound firewall, SELinux or AppArmor.
        for: denied
      - repair: >-
          If the server is running but listens only on IPv4, set `address` in the service's host config to 127.0.0.1.
          The tunneler dialed the IPv6 address ::1, and before 1.14.7 it tries only the first address of `localhost`.
        if: {known: ipv6-loopback}
        for: [connection-refused, not through-proxy]
      - repair: >-
          Start the server at {server|the service's address} if it is not running, and find out why it stopped. If it
          has moved, correct `address` and `port` in the service's host.v1 or host.v2 config.
        run-on: '{server.host|the server''s host}'
        for: [connection-refused, server-down, not through-proxy]
      - confirm: Confirm that the server accepts connections, and then retry the service.
        command: '@test-port {.address,.host} {.port}'
        expect: >-
          a successful connection. If a running server still refuses, correct its listen address or its firewall. In a
          container, localhost is the container itself.
        run-on: the affected host
        for: [connection-refused, server-down, not through-proxy]
      - investigate: Read the log of the server, to find out why it was not listening.
        run-on: "{server.host|the server's host}"
        for: [resolved, connection-refused, not through-proxy]
      - check: Test the connection to the backend server.
        command: '@test-port {.address,.host} {.port}'
        expect: the same error while the fault lasts. If it connects, retry the service before you change anything.
        run-on: the affected host
        for: [connection-timed-out, server-down, not through-proxy]
      - repair: >-
          Start {server.host|the server's host} if it is down. Otherwise, allow the tunneler's connections to
          {server|the server's port} through the firewalls between them. If the server has moved, correct `address` and
          `port` in the service's host.v1 or host.v2 config.
        for: [connection-timed-out, server-down, not through-proxy]
        risky: true
      - investigate: >-
          Find out whether {server.host|the server's host} was down at that time. If it was up, look for a firewall or
          route change between it and the tunneler.
        for: [resolved, connection-timed-out, not through-proxy]
      - check: Look up the name where the service is hosted. The client's DNS plays no part.
        command: '@resolve {server.host,.host|the server name}'
        expect: no address while the fault lasts.
        run-on: the affected host
        for: [name-unknown, not through-proxy]
      - case: the name is misspelled, or is only the name that clients dial
        recipe: recipe-correct-backend-address
        with: {service: '{service}'}
        for: [name-unknown, not through-proxy]
      - case: otherwise
        repair: Restore the DNS record of {server.host|the server}, or fix the resolver on the tunneler's host.
        for: [name-unknown, not through-proxy]
      - repair: >-
          Look up the server's name, and compare it with the result on {.working-host|another host of the service},
          whose dials succeed. If the addresses differ, correct the failing host's DNS or hosts entry.
        command: '@resolve {.address,.host}'
        run-on: the affected host
        for: [others-succeed, not local-error or no-local-port or through-proxy or name-unknown]
      - repair: >-
          If they are the same, give {node.name|the failing host} the same firewall rules and routes to the server as
          {.working-host|the one that works}.
        for: [others-succeed, not local-error or no-local-port or through-proxy or name-unknown]
      - check: Test the connection to the backend server.
        command: '@test-port {.address,.host} {.port}'
        expect: a successful connection.
        run-on: the affected host
        for: [not name-unknown or no-local-port or through-proxy, connect-fails]
      - repair: If that fails, start the server or open the firewall.
        for: [not known-error or local-error or through-proxy, server-down]
        risky: true
      - repair: >-
          If the server has a different address or port, correct them in the host config, which all hosting tunnelers
          share. This command shows that config.
        command: ziti edge list service configs {service} -j
        for: [server-down, not through-proxy or name-unknown]
    see-also: >-
      `client[…]` is the dialing identity, and `client_src_addr[…]` is its application's address when a tunneler
      dialed. The client sees `exceeded maximum … retries creating circuit … rejected by application`.

  - id: host-server-name-unknown
    title: Hosting tunneler cannot resolve the backend server's hostname
    resolved-headline: '{subject|The tunneler} could not resolve the backend server of {services|a service} for {duration}'
    category: clients
    severity: error
    program: edge-tunnel
    operation: connect to a backend server
    texts:
      - 'hosted_service[%s] client[%s]: getaddrinfo(%s:%s:%s) failed: %s' # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_hosting.c, from 0.22.13
      - 'hosted_service[%s] client[%s] getaddrinfo(%s:%s:%s) failed: %s' # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_hosting.c, from 0.22.13
      - 'hosted_service[%s], client[%s]: getaddrinfo(%s,%s) failed: %s' # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_hosting.c, until 0.22.12
      - 'hosted_service[%s],getaddrinfo(%s,%s) failed: %s' # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_hosting.c, older releases
    capture: [service, client, address]
    retried: {subject: [service]}
    meaning: The DNS lookup failed on the hosting side, so the dial was rejected.
    resolved-meaning: The DNS lookup failed on the hosting side, so the dials were rejected.
    causes:
      - cause: The name resolves elsewhere but not on the tunneler's host.
        check: run `getent hosts` with the name in the message.
        if: {state: dns-fails}
      - cause: The host's DNS server is not responding.
        if: {state: dns-fails}
      - cause: >-
          The host config uses `forwardAddress`, so the name that the client dialed must also resolve on the hosting
          side.
    steps:
      - check: Resolve the server's hostname.
        command: '@resolve {.name}'
        expect: an address. No output means that the name does not resolve.
        run-on: the hosting tunneler's host
        for: dns-fails
      - case: the name resolves on other hosts
        repair: Give the tunneler's host a DNS server that has the name, or an entry in its hosts file.
        command: '@change-resolver'
      - case: otherwise
        repair: >-
          Add a DNS record for the name, or use an IP address in the host config, which all hosting tunnelers share.
    see-also: The client sees `rejected by application`.

  - id: host-address-not-allowed
    title: Service's host config does not allow the requested connection
    resolved-headline: The host config of {services} did not allow the requested connections for {duration}
    category: clients
    severity: error
    program: edge-tunnel
    operation: connect to a backend server
    texts:
      - 'hosted_service[%s] client[%s] failed to compute destination protocol: %s' # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_hosting.c, from 0.22.13
      - 'hosted_service[%s] client[%s] failed to compute destination address: %s' # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_hosting.c, from 0.22.13
      - 'hosted_service[%s] client[%s] failed to compute destination port: %s' # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_hosting.c, from 0.22.13
      - hosted_service[%s], client[%s] client requested source IP %s is not allowed # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_hosting.c, from 0.18.11
      - hosted_service[%s] client requested address '%s' is not allowed # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_hosting.c, older releases
    capture:
      service: [service, {field: msg, regex: 'hosted_service\[(.*?)\]'}]
      client: client
      rejected-port: {field: msg, regex: 'port \D?(\d+)\D? is not in'}
      rejected-protocol: {field: msg, regex: 'requested (protocol \D?(?:tcp|udp)\D?) is not in'}
    meaning: >-
      The hosting tunneler rejected the dial because of its
      {rejected-protocol|destination address, port, protocol or source address}.
    resolved-meaning: >-
      The dials reached the hosting tunneler, which rejected their
      {rejected-protocol|destination address, port, protocol or source address}.
    causes:
      - cause: The intercept config covers more than the host config allows.
        check: compare the service's configs with the message.
      - id: client-didnt-send
        cause: >-
          The host config forwards the client's destination, but an SDK application or old tunneler did not send one.
        if: {text: [client didn't send …]}
      - cause: The `sourceIp` of the intercept config is not in `allowedSourceAddresses`.
        if: {text: [requested source IP]}
      - cause: One config uses a hostname and the other an IP address.
    steps:
      - check: Compare the intercept and host configs.
        command: ziti edge list service configs {service} -j
        expect: >-
          an address, port or protocol that the intercept config covers, but that the host config's `allowed…` lists do
          not.
      - repair: >-
          Widen the host config's `allowedAddresses`, `allowedPortRanges`, `allowedProtocols` or
          `allowedSourceAddresses`. If the connection should stay blocked, narrow the intercept config instead.
        command: '@edit-service-config {.config|the config name}'
        run-on: any host with the ziti CLI
        warning: every client of the service can reach whatever you allow here, so keep the ranges narrow.
        for: not client-didnt-send
        risky: true
      - repair: Have the application send its destination as app data, or give it a service with a fixed destination.
        for: client-didnt-send
    see-also: The client sees `rejected by application`.

  - id: host-source-address-failed
    title: Hosting tunneler cannot bind the requested source address
    category: clients
    severity: error
    program: edge-tunnel
    operation: connect to a backend server
    texts:
      - 'hosted_service[%s] client[%s]: bind failed: %s' # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_hosting.c, from 0.22.13
      - 'hosted_service[%s], client[%s]: uv_tcp_bind failed: %s' # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_hosting.c, until 0.22.12
      - 'hosted_service[%s] client[%s]: uv_udp_bind failed: %s' # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_hosting.c, until 0.22.12
      - 'hosted_service[%s], client[%s]: getaddrinfo(%s) failed: %s' # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_hosting.c
      - hosted_service[%s] client[%s] unsupported protocol %s when binding source address # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_hosting.c
    capture: [service, client]
    meaning: >-
      The service connects to its backend server from the source address in its config, and this host cannot bind that
      address.
    causes:
      - cause: The address is not assigned to any local interface.
        check: run `ip addr`.
        confirmed-by: [EADDRNOTAVAIL, address not available]
      - id: eaddrinuse
        cause: Another connection is using the same source address and port.
        if: {text: [EADDRINUSE, address already in use]}
      - id: getaddrinfo
        cause: The requested source address is not a valid IP address and port.
        if: {text: [getaddrinfo]}
    steps:
      - repair: Remove the fixed port from `sourceIp` in the intercept config.
        for: eaddrinuse
      - repair: Set `sourceIp` in the intercept config to an IP address, with an optional port.
        for: getaddrinfo
      - check: Look up `sourceIp` in the service's intercept config.
        command: ziti edge list service configs {service} -j
        expect: an address, or a variable such as `$src_ip` for the client's own address.
      - case: the server does not need that source address
        repair: Remove `sourceIp` from the intercept config.
        command: '@edit-service-config {.config|the config name}'
        run-on: any host with the ziti CLI
        warning: this locks clients out if the server accepts only that source address.
        for: not eaddrinuse or getaddrinfo
      - case: otherwise
        repair: Add that address to the loopback interface. It lasts until the next reboot.
        command: sudo ip addr add "${SOURCE_IP:?the source address}" dev lo
        run-on: the hosting tunneler's host
        warning: this host can no longer reach a real machine that has that address.
        for: not eaddrinuse or getaddrinfo
    see-also: The client sees `rejected by application`.

  - id: host-config-invalid
    title: Service's host config is invalid
    category: clients
    severity: error
    program: edge-tunnel
    operation: host a service
    texts:
      - hosted_service[%s] specifies 'forwardAddress' with zero-length 'allowedAddresses' # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_hosting.c, from 0.15.3
      - hosted_service[%s] specifies 'forwardProtocol' with zero-length 'allowedProtocols' # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_hosting.c, from 0.15.3
      - hosted_service[%s] specifies 'forwardPort' with zero-length 'allowedPortRanges' # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_hosting.c, from 0.15.3
      - hosted_service[%s] cannot use hostname '%s' as `allowed_source_address` # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_hosting.c, from 0.18.11
      - hosted_service[%s] could not parse host.v1 proxy address '%s' as '<host>:<port>' # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_hosting.c, from 0.22.31
      - hosted_service[%s] client[%s] cannot use proxy for udp. dropping connection # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_hosting.c, from 0.22.31
      - listen_opts for service[%s] specifies 'identity' and 'bind_using_edge_identity'; ignoring 'identity' # ziti-sdk-c/library/connect.c, older releases
      - hosted_service[%s] failed to parse allowed_address '%s' # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_hosting.c, older releases
      - hosted_service[%s] failed to parse allowed_source_address '%s' # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_hosting.c, older releases
      - {text: 'invalid protocol %s in server config for service %s', values: [_, service]} # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_hosting.c, older releases
      - listen options specifies both 'identity=%s' and 'bindUsingEdgeIdentity=true' # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_hosting.c, older releases
      - unexpected cfg_type %s # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_hosting.c
      - unsupported terminator precedence '%s' # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_hosting.c
      - 'hosted_service[%s] client[%s] unsupported protocol %s' # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_hosting.c
      - {text: 'cannot host service %s: %s', values: [service]} # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_hosting.c, until 0.15
      - {text: 'unexpected protocol id %s for service %s', values: [_, service]} # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_hosting.c
      - hosted_service[%s] failed to resolve listen identity '%s' # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_hosting.c, from 1.22.0
    capture: [service]
    meaning: >-
      Depending on the setting, the tunneler ignores it, drops the affected connections or does not host the service.
    causes:
      - cause: A `forward…` option is enabled with an empty allow list.
        check: compare the service's configs with the message.
        if: {text: [zero-length]}
      - cause: A hostname is used where an IP address or range is required.
        if: {text: [cannot use hostname]}
      - cause: A proxy is configured for a UDP service.
        if: {text: [cannot use proxy for udp]}
      - {id: forward-port, if: {text: [forwardPort]}}
      - cause: The port is missing or not positive.
        if: {text: [invalid port]}
    steps:
      - check: Find the service's host config.
        command: ziti edge list service configs {service} -j
        expect: one of type host.v1 or host.v2, with its `name` and, under `data`, the setting that the error quotes.
      - repair: Correct that setting. The tunneler picks up the change automatically.
        command: '@edit-service-config {.config|the config name}'
        run-on: any host with the ziti CLI
        warning: this changes every service that uses the config.
      - repair: Restart the tunneler after correcting `forwardPort`.
        command: '@restart ziti-edge-tunnel'
        run-on: the hosting tunneler's host
        warning: this drops all connections through the tunneler, for every identity.
        for: forward-port

  - id: intercept-dial-option-invalid
    title: Service's intercept config has an invalid dial option
    category: clients
    severity: warning
    program: edge-tunnel
    operation: intercept a service
    texts:
      - dial_options.connect_timeout_seconds has non-numeric type %s # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_tunnel_cbs.c
      - dial_options.identity has non-string type %s # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_tunnel_cbs.c
    meaning: The tunneler ignores the option, so it dials with the default timeout or without a terminator identity.
    steps:
      - check: Find `dialOptions` in the service's intercept config.
        command: ziti edge list service configs {.service} -j
        expect: the config's `name`, and an `identity` that is not a string or a timeout that is not a number.
      - repair: Make the identity a string, or the timeout a number.
        command: '@edit-service-config {.config|the config name}'
        run-on: any host with the ziti CLI
        warning: this changes every service that uses the config.
      - confirm: Connect to the service again, and confirm that the tunneler no longer logs this error.
    samples:
      match:
        - '(7)[       12.000]    WARN tunnel-cbs:ziti_tunnel_cbs.c:297 dial_opts_from_model_map() dial_options.identity has non-string type 2'

  - id: host-client-gave-up
    title: Client's connection ended before the hosting tunneler accepted it
    category: clients
    severity: info
    program: edge-tunnel
    operation: connect to a backend server
    texts:
      - client closed before server connection was established # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_hosting.c
      - 'hosted_service[%s] client[%s] failed to connect: %s' # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_hosting.c
      - 'client failed to connect to hosted service %s: %s' # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_hosting.c, until 0.15
      - {text: 'connect failed: %s', file: ziti_hosting.c} # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_hosting.c, layer 2 services
    capture: [service, client]
    meaning: >-
      The client closed or timed out, or the edge router connection dropped. Repeated occurrences can indicate a slow
      backend server.
