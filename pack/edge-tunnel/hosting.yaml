version: 1

signatures:
  - id: host-cannot-offer-service
    title: This machine does not host the service
    category: clients
    severity: error
    program: edge-tunnel
    attempt: host a service
    texts:
      - 'unable to host service %s: %s' # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_hosting.c
      - not authorized to Bind service[%s] # ziti-sdk-c/library/bind.c, from 0.33.0
      - service[%s] is not available # ziti-sdk-c/library/bind.c, from 1.4.4
      - 'hosted_service[%s] incoming connection failed: %s' # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_hosting.c, from 0.22.13
    capture: [service, reason]
    normal: Right after the Bind permission was removed or the identity was disabled on purpose.
    harmless:
      - {then: [client-reached-controller], within: 5m}
    meaning: This machine does not host the service, so nobody reaches it through this host.
    causes:
      - cause: '`service not available`: the identity has no Bind permission (any more), or the service is gone'
        check: ziti edge policy-advisor services SERVICE -q
      - cause: '`not authorized`, `invalid state`: the login was lost at that moment'
      - cause: '`ziti context is disabled`: the identity is disabled on this machine'
        check: ziti-edge-tunnel tunnel_status
    steps:
      - do: See whether its identity may host the service (Bind).
        command: ziti edge policy-advisor services {service} -q
      - do: If it may not, but should, give it a Bind policy. The tunneler then hosts the service by itself.
        command: ziti edge create service-policy {.policy} Bind --identity-roles '@{.host}' --service-roles '@{service}'
        machine: where you are logged in
        danger: Anyone who has this identity can then answer everybody who uses the service. Name only the right one.
      - do: After `ziti context is disabled`, enable the identity again.
        command: ziti-edge-tunnel on_off_identity -i {.file|the full path of the identity file} -o t
        machine: 'on the host of the service (Linux: with sudo)'
    beside: >-
      Clients see `service … has no terminators`. `incoming connection failed` sounds like one client's problem, but it
      means that the host has stopped hosting the service.

  - id: host-session-refused
    title: The host may not offer the service at the moment
    category: clients
    severity: error
    vague: true
    program: sdk-c
    attempt: host a service
    texts:
      - 'failed to get session for service[%s]: %s/%s' # ziti-sdk-c/library/bind.c, from 0.33.0
      - failed to get service[%s] details, scheduling re-try # ziti-sdk-c/library/bind.c, from 0.33.0
      - 'failed to list routers: %s' # ziti-sdk-c/library/bind.c, from 1.1.3
    capture: [ctx, connId, service, code]
    normal: >-
      Once around a renewed login or a controller's restart. `failed to list routers` alone, if its reason is that the
      controller does not find what was asked for: it is older than the client.
    harmless:
      - {then: [client-reached-controller], within: 5m}
      - {lasts: 5m, same: [service]}
    meaning: The host got no session for the service from the controller and cannot host it now. Open connections go on.
    causes:
      - cause: '`NOT_FOUND`, `UNAUTHORIZED`: the Bind permission was taken away, or the login ended'
        check: ziti edge policy-advisor services SERVICE -q
      - cause: '`NO_EDGE_ROUTERS_AVAILABLE`: no online router is allowed for both identity and service'
        check: ziti edge policy-advisor services SERVICE -q
      - cause: '`CONTROLLER_UNAVAILABLE`: the controller does not answer'
    steps:
      - do: 'Wait half a minute: the host tries again by itself.'
      - do: See whether the service is hosted again.
        command: ziti edge list terminators 'service.name="{service}"'
      - do: 'If not, see what the host''s identity lacks: the Bind permission, or a router that is online.'
        command: ziti edge policy-advisor services {service} -q
      - do: 'After `unable to host service`, change what is missing: the host waits until its list of services changes.'
    beside: '`ziti edge list terminators` shows whether the service is still hosted.'

  - id: host-bind-rejected
    title: A router did not accept the host's service
    category: clients
    severity: warning
    program: sdk-c
    attempt: host a service
    texts:
      - 'bind request rejected on router[%s]: ct[%s] %s' # ziti-sdk-c/library/bind.c, from 1.10.6
      - 'bind request failed on router[%s]: %s/%s' # ziti-sdk-c/library/bind.c, from 1.10.6
      - 'binding failed: %s/%s' # ziti-sdk-c/library/bind.c, from 0.33.0
    capture: [ctx, connId, service, router]
    normal: Around restarts of routers and controllers.
    harmless:
      - {then: [client-reached-router], within: 10m}
      - {lasts: 5m, same: [service]}
    meaning: >-
      One edge router did not accept the host. The service can still be reached over the others (three by default); if all
      refuse, nobody reaches it.
    causes:
      - cause: 'the router has lost the controller or is behind it: its text says so'
        check: ziti edge list edge-routers
      - cause: '`invalid session`, `no policies provide access`: the Bind permission was changed'
        check: ziti edge policy-advisor services SERVICE -q
      - cause: 'the connection to the router broke: look for `disconnected from edge router`'
    steps:
      - do: See whether the service is still hosted over other routers.
        command: ziti edge list terminators 'service.name="{service}"'
      - do: 'Wait half a minute: the host tries again by itself.'
      - do: If the same router refuses for long, look at its connection to the controllers.
        command: journalctl -u ziti-router --since '1 hour ago'
        machine: on that router's machine
      - do: If all refuse, see whether the host's identity may still host the service.
        command: ziti edge policy-advisor services {service} -q
    beside: >-
      A successful bind writes nothing at INFO; `ziti edge list terminators` is the proof. The router has the same connId and,
      from 2.0, identityId.

  - id: host-server-unreachable
    title: The host cannot reach the server behind the service
    category: clients
    severity: error
    program: edge-tunnel
    attempt: connect to the server behind a service
    texts:
      - 'hosted_service[%s] client[%s]: connect to %s:%s failed: %s' # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_hosting.c, from 1.14.7
      - 'hosted_service[%s], client[%s]: connect to %s failed: %s' # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_hosting.c, until 1.14.6
      - 'connect failed: %s' # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_hosting.c
      - 'hosted_service[%s] client[%s] dst[%s:%s:%s] failed to initialize underlay handle: %s' # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_hosting.c
      - 'hosted_service[%s], client[%s]: uv_tcp_connect failed: %s' # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_hosting.c, older releases
      - 'hosted_service[%s], client[%s]: uv_udp_connect failed: %s' # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_hosting.c
      - 'proxy connect failed: %s (e=%s)' # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_hosting.c, older releases
      - 'hosted_service[%s] client[%s] dst[%s] failed to initialize underlay handle: %s' # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_hosting.c
      - 'connect hosted service %s to %s failed: %s' # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_hosting.c, until 0.15
      - 'client failed to connect to hosted service %s: %s' # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_hosting.c, until 0.15
    capture: [service, client, address]
    harmless:
      - {lasts: 5m, same: [address]}
    meaning: >-
      A client reached the host, but the host could not open a connection to the server behind the service. Network and
      policies are fine up to here.
    causes:
      - cause: '`connection refused`: the server is not running, or listens on another port or only on another address'
        check: ss -ltn
      - cause: '`connection timed out`, `no route to host`: a firewall between host and server'
      - cause: '`unknown node or service`: the name does not resolve on the host''s machine'
        check: getent hosts NAME
      - cause: 'address or port in the host config are wrong: they are seen from the host''s machine, not from the client''s'
        check: ziti edge list service configs SERVICE -j
    steps:
      - do: Try the address and port of the line from the host.
        command: nc -vz {.address} {.port}
        machine: on the host of the service
      - do: See whether the server runs and listens there.
        command: ss -ltn
        machine: on the server's machine
      - do: See which address the host config names.
        command: ziti edge list service configs {service} -j
      - do: Start the server, open the firewall, or correct the host config.
        danger: The host config applies to every host of the service.
    beside: >-
      `client[…]` is the client's identity; `client_src_addr[…]`, only from ziti-edge-tunnel and similar programs, is the
      program's address there. The client sees `exceeded maximum … retries creating circuit … rejected by application`.

  - id: host-server-name-unknown
    title: The host cannot resolve the server's name
    category: clients
    severity: error
    program: edge-tunnel
    attempt: connect to the server behind a service
    texts:
      - 'hosted_service[%s] client[%s]: getaddrinfo(%s:%s:%s) failed: %s' # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_hosting.c, from 0.22.13
      - 'hosted_service[%s] client[%s] getaddrinfo(%s:%s:%s) failed: %s' # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_hosting.c, from 0.22.13
      - 'hosted_service[%s], client[%s]: getaddrinfo(%s,%s) failed: %s' # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_hosting.c, until 0.22.12
      - 'hosted_service[%s] client[%s] getnameinfo failed: %s' # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_hosting.c
      - 'hosted_service[%s], client[%s]: getaddrinfo(%s) failed: %s' # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_hosting.c
      - 'hosted_service[%s],getaddrinfo(%s,%s) failed: %s' # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_hosting.c, older releases
    capture: [service, client, address]
    harmless:
      - {lasts: 5m, same: [address]}
    meaning: The host cannot resolve the name of the server behind the service (from 1.14.7 on these lines are for UDP only).
    causes:
      - cause: 'the name is known only elsewhere: it must resolve on the host''s machine'
        check: getent hosts NAME
      - cause: the host's DNS does not answer
      - cause: 'with `forwardAddress` the client''s name is used as it is: the host must know it too'
    steps:
      - do: Look up the name on the host.
        command: getent hosts {.name}
        machine: on the host of the service
      - do: Make the name known there, or put an IP address into the host config.
        danger: The host config applies to every host of the service.
    beside: The client sees `rejected by application`.

  - id: host-address-not-allowed
    title: The host config does not allow the address
    category: clients
    severity: error
    program: edge-tunnel
    attempt: connect to the server behind a service
    texts:
      - 'hosted_service[%s] client[%s] failed to compute destination protocol: %s' # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_hosting.c, from 0.22.13
      - 'hosted_service[%s] client[%s] failed to compute destination address: %s' # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_hosting.c, from 0.22.13
      - 'hosted_service[%s] client[%s] failed to compute destination port: %s' # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_hosting.c, from 0.22.13
      - hosted_service[%s], client[%s] client requested source IP %s is not allowed # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_hosting.c, from 0.18.11
      - hosted_service[%s] client requested address '%s' is not allowed # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_hosting.c, older releases
    capture: [service, client]
    meaning: The client asked for an address, port, protocol or source address that the host config does not allow.
    causes:
      - cause: the intercept config covers more than the host config allows
        check: ziti edge list service configs SERVICE -j
      - cause: >-
          `client didn't send …`: the caller is an SDK application or an old tunneler that does not say where it wanted to go,
          but the host config forwards what the client names
      - cause: the name was entered in one config and the IP address in the other
    steps:
      - do: See what intercept config and host config say.
        command: ziti edge list service configs {service} -j
      - do: >-
          Make them agree: widen `allowedAddresses`, `allowedPortRanges`, `allowedProtocols` or `allowedSourceAddresses`, or
          narrow the intercept config.
        danger: Everybody who may use the service can then reach through the host what you allow here.
    beside: The client sees `rejected by application`.

  - id: host-source-address-failed
    title: The host does not have the source address
    category: clients
    severity: error
    program: edge-tunnel
    attempt: connect to the server behind a service
    texts:
      - 'hosted_service[%s] client[%s]: bind failed: %s' # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_hosting.c, from 0.22.13
      - 'hosted_service[%s], client[%s]: uv_tcp_bind failed: %s' # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_hosting.c, until 0.22.12
      - 'hosted_service[%s] client[%s]: uv_udp_bind failed: %s' # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_hosting.c, until 0.22.12
    capture: [service, client]
    meaning: The host should connect to the server from a certain source address, but cannot use that address.
    causes:
      - cause: the address is on no interface of the host
        check: ip addr
    steps:
      - do: See which addresses the host has.
        command: ip addr
        machine: on the host of the service
      - do: Give the host the address that is asked for, or take `sourceIp` out of the intercept config.
        danger: The server may accept only that source address.
    beside: The client sees `rejected by application`.

  - id: host-config-invalid
    title: The service's host config contradicts itself
    category: clients
    severity: error
    program: edge-tunnel
    attempt: host a service
    texts:
      - hosted_service[%s] specifies 'forwardAddress' with zero-length 'allowedAddresses' # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_hosting.c, from 0.15.3
      - hosted_service[%s] specifies 'forwardProtocol' with zero-length 'allowedProtocols' # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_hosting.c, from 0.15.3
      - hosted_service[%s] specifies 'forwardPort' with zero-length 'allowedPortRanges' # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_hosting.c, from 0.15.3
      - hosted_service[%s] cannot use hostname '%s' as `allowed_source_address` # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_hosting.c, from 0.18.11
      - hosted_service[%s] could not parse host.v1 proxy address '%s' as '<host>:<port>' # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_hosting.c, from 0.22.31
      - hosted_service[%s] client[%s] cannot use proxy for udp. dropping connection # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_hosting.c, from 0.22.31
      - listen_opts for service[%s] specifies 'identity' and 'bind_using_edge_identity'; ignoring 'identity' # ziti-sdk-c/library/connect.c, older releases
      - dial_options.connect_timeout_seconds has non-numeric type %s # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_tunnel_cbs.c
      - dial_options.identity has non-string type %s # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_tunnel_cbs.c
      - hosted_service[%s] failed to parse allowed_address '%s' # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_hosting.c, older releases
      - hosted_service[%s] failed to parse allowed_source_address '%s' # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_hosting.c, older releases
      - invalid protocol %s in server config for service %s # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_hosting.c, older releases
      - listen options specifies both 'identity=%s' and 'bindUsingEdgeIdentity=true' # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_hosting.c, older releases
      - unexpected cfg_type %s # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_hosting.c
      - unsupported terminator precedence '%s' # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_hosting.c
      - 'hosted_service[%s] client[%s] unsupported protocol %s' # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_hosting.c
      - 'cannot host service %s: %s' # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_hosting.c, until 0.15
      - 'unexpected protocol id %s for service %s' # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_hosting.c
      - 'service %s is hostable but no server config of type %s is available' # tunnel/intercept, until 0.19
    capture: [service]
    meaning: >-
      The service's host config contradicts itself, so the host does not host the service, or drops the affected
      connections.
    causes:
      - cause: '`forwardX` is set but nothing is allowed'
        check: ziti edge list service configs SERVICE -j
      - cause: a host name where only an IP address or range may stand
      - cause: a proxy is configured for a UDP service
    steps:
      - do: Read the host config.
        command: ziti edge list service configs {service} -j
      - do: Correct it on the controller. The host reads it by itself.
        command: ziti edge update config {.config|the name of the configuration} -f new.json
        machine: where you are logged in
        danger: The file replaces the whole config. Save the old one first; it applies to every service that uses it.
      - do: After the line about `forwardPort`, restart the tunneler once as well.
        command: sudo systemctl restart ziti-edge-tunnel
        machine: on the host of the service
        danger: All connections through this tunneler are cut, those of its other identities too.

  - id: host-client-gave-up
    title: The client gave up before the server answered
    category: clients
    severity: info
    program: edge-tunnel
    attempt: connect to the server behind a service
    texts:
      - client closed before server connection was established # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_hosting.c
      - 'hosted_service[%s] client[%s] failed to connect: %s' # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_hosting.c
    capture: [service, client]
    meaning: The client had left before the host reached the server. If it repeats, the server answers too slowly.
