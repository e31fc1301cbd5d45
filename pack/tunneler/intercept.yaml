# Intercept errors in ziti tunnel and a router's built-in tunneler.
version: 1

signatures:
  - id: tunnel-intercept-failed
    title: Tunneler failed to intercept a service
    category: tunnel
    severity: error
    program: tunnel
    operation: intercept a service
    texts:
      - 'failed to intercept service: %s' # tunnel/intercept/svcpoll.go
    capture:
      serviceId: serviceId
      serviceName: serviceName
      service: serviceName
      taken-address: {field: msg, regex: 'listen tcp\d? (\S+): bind: address already in use'}
    harmless-note: '`can not intercept services in host mode` is expected on tunnelers that only host.'
    harmless:
      - {when: {text: can not intercept services in host mode}}
    retried: {once: true}
    meaning: The intercept was not fully set up, and local applications cannot reach a service without one.
    causes:
      - id: can-not-intercept
        cause: The tunneler runs in `host` mode.
        check: see `tunnel-host-mode-does-not-intercept`.
        if: {text: [can not intercept services in host mode]}
      - cause: The tunneler could not open a local listener for the service.
        check: see `tunnel-intercept-port-not-opened`.
        if: {text: [failed to create … listener, has no supported protocols]}
      - cause: No intercept IP address could be assigned to one of the service's hostnames.
        check: see `tunnel-intercept-address-unusable`.
        if: {text: [invalid IP address or unresolvable hostname]}
      - cause: The service's proxy port could not be opened.
        check: see `tunnel-proxy-port-not-opened`.
        if: {text: [unable to proxy service]}
      - id: port-shared
        cause: Two services of this tunneler have the same port.
        headline: Tunneler cannot offer {service}, because {.port-holder} has its port
        if: {text: [address already in use], known: .port-holder}
    steps:
      - repair: >-
          Move {service|the service} or {.port-holder} to a free port, in its `proxy.v1` config or in the tunneler's
          service list. A change to that list needs a restart.
        warning: restarting drops every connection through the tunneler and, on a router, those of its other clients.
        for: port-shared
      - prevent: Keep {service|the service} and {.port-holder} on different ports.
        for: [port-shared, resolved]
      - repair: >-
          Run the tunneler in `tproxy` mode, or remove its identity from the service's Dial policy if it should only
          host.
        command: '@change-unit'
        warning: without CAP_NET_ADMIN, a `tproxy` router fails to start, taking its links and clients down.
        for: can-not-intercept
      - repair: If the error names an address, port or protocol, correct it in the service's intercept config.
        recipe: inner-error
      - confirm: Confirm the fix by connecting to {service,.service|the service} through this tunneler.
    see-also: A router's built-in tunneler logs the same message.

  - id: tunnel-intercept-rule-missing
    title: Tunneler could not add an intercept rule or route
    category: tunnel
    severity: error
    program: tunnel
    operation: intercept a service
    texts:
      - {text: 'failed for service %s, intercepting proto: %s, cidr: %s, ports: %s:%s', level: debug} # tunnel/intercept/tproxy/tproxy_linux.go
      - failed to add local route %s # tunnel/intercept/tproxy/tproxy_linux.go
      - failed to insert rule # tunnel/intercept/tproxy/tproxy_linux.go
    meaning: One of the service's addresses is not intercepted, so connections to it time out or are refused.
    causes:
      - cause: The address is IPv6, which `tproxy` mode does not intercept.
        check: run `ziti edge list service configs <service> -j`.
        if: {not-text: ['cidr: %s.%s.%s.%s/']}
        confirmed-by: ['cidr: %s::']
      - cause: >-
          The NF-INTERCEPT chain was removed by a firewall reload, by a second tunneler or, before OpenZiti 0.27.9, with
          the last service.
        check: run `sudo iptables -t mangle -S NF-INTERCEPT`.
      - cause: The kernel has no TPROXY target, in which case no services are intercepted.
        check: run `sudo modprobe xt_TPROXY` on the host, not in a container.
    steps:
      - check: List the tunneler's intercept rules.
        command: sudo iptables -t mangle -S NF-INTERCEPT
        expect: a TPROXY rule for each address. "No chain" means that it was removed, which a restart repairs.
        run-on: the tunneler's host
      - repair: If the address is IPv6, use an IPv4 address in the service's intercept config.
        if: {not-text: ['cidr: %s.%s.%s.%s/']}
      - repair: If the chain exists but has no TPROXY rule, load the kernel module.
        command: sudo modprobe xt_TPROXY
        run-on: the tunneler's host
      - repair: Restart the tunneler to recreate the chain and its rules.
        command: '@restart ziti-router'
        run-on: the tunneler's host
        warning: restarting drops every connection through the tunneler and, on a router, those of its other clients.
        for: any
      - confirm: Confirm that the rule exists.
        command: sudo iptables -t mangle -S NF-INTERCEPT
        expect: a TPROXY rule for the service's address.
        run-on: the tunneler's host
    see-also: >-
      `Adding rule iptables -t mangle …` is logged before the attempt and does not indicate success. The lost chain
      (openziti/ziti#1073) is fixed in 0.27.9. If two services share a hostname, a rule can be missing without this
      message; see `defect-ziti-3867`.

  - id: tunnel-intercepted-address-becomes-local
    title: Tunneler is adding an iptables intercept rule
    category: tunnel
    severity: info
    program: tunnel
    operation: intercept a service
    texts:
      - {text: 'Adding rule iptables -t %s -A %s %s', level: info} # tunnel/intercept/tproxy/tproxy_linux.go
    capture:
      port: {field: msg, regex: '--on-port=(\d+)'}
    samples:
      match:
        - '{"level":"info","msg":"Adding rule iptables -t mangle -A NF-INTERCEPT [-j TPROXY --on-port=40001]","time":"2026-04-02T08:00:00.000Z"}'
      no-match: ['{"level":"info","msg":"Removing rule iptables -t mangle","time":"2026-04-02T08:00:00.000Z"}']
    meaning: >-
      This is expected. In `tproxy` mode an intercepted IP address or subnet becomes local, so connections to its
      other ports are refused even if the real server is reachable without OpenZiti.
    causes:
      - cause: The intercept is too broad, such as a subnet that contains a controller or router.
        check: '`ip route get <address>` shows `local` and `dev lo`.'
    steps:
      - check: If an unrelated host has become unreachable, check whether its route shows `local` and `dev lo`.
        command: ip route get {.address}
        run-on: the tunneler's host
      - repair: Narrow the addresses in the service's `intercept.v1` config.
        command: '@edit-service-config {.config|the config name}'
        run-on: any host with the ziti CLI
        warning: this changes every service that uses the config.

  - id: tunnel-lan-clients-blocked
    title: Tunneler has no lanIf and did not open the firewall
    category: tunnel
    severity: info
    program: tunnel
    operation: set up interception
    texts:
      - no lan interface specified with '-lanIf'. please ensure firewall accepts intercepted service addresses # tunnel/intercept/tproxy/tproxy_linux.go
    meaning: >-
      This is harmless if only local applications use the services. On a gateway whose firewall drops inbound traffic
      by default, LAN clients time out with no logged error.
    causes:
      - cause: The firewall's INPUT chain drops traffic by default.
        check: run `sudo iptables -S INPUT`.
    steps:
      - check: If LAN clients cannot connect through this gateway, check the INPUT chain's policy.
        command: sudo iptables -S INPUT
        expect: '`-P INPUT ACCEPT`, or a rule that accepts the LAN clients.'
        run-on: the tunneler's host
      - repair: >-
          Set `lanIf` (`--lanIf` for `ziti tunnel tproxy`) to the LAN interface and restart, so that the tunneler
          allows the service addresses.
        command: '@change-config && @restart ziti-router'
        run-on: the tunneler's host
        warning: >-
          restarting drops every connection through the tunneler and, on a router, those of its other clients. A
          mistyped interface prevents startup, so confirm the name with `ip -br link`.

  - id: tunnel-host-mode-does-not-intercept
    title: Tunneler in host mode does not intercept services
    category: tunnel
    severity: info
    program: tunnel
    operation: intercept a service
    texts:
      - can not intercept services in host mode # tunnel/intercept/host/host.go
    capture: [serviceId, serviceName]
    harmless-note: This is expected on tunnelers that only host.
    meaning: >-
      The identity can dial a service that has an intercept config, but `host` mode ignores it. Generated router
      configurations use this mode.
    causes:
      - cause: The identity has an unnecessary Dial policy.
        check: run `ziti edge policy-advisor identities <identity> <service> -q`.
      - cause: The tunneler should intercept, but its `mode` is `host`.
        check: "look at `mode:` under `binding: tunnel` in the router's configuration."
    steps:
      - check: >-
          Check whether the identity should have Dial permission. If the router only hosts services, no action is
          needed.
        command: ziti edge policy-advisor identities {.identity} -q
      - repair: If this router should intercept traffic, first grant it these capabilities.
        command: '@allow-interception ziti-router'
        run-on: the tunneler's host
        warning: without these capabilities, a `tproxy` router fails to start, taking its links and clients down.
        risky: true
      - repair: "To intercept traffic, set `mode: tproxy` in the router's tunnel listener and restart it."
        command: '@edit-config ziti-router && @restart ziti-router'
        run-on: the tunneler's host
        warning: restarting drops every connection through the tunneler and, on a router, those of its other clients.
    see-also: This error is wrapped in `failed to intercept service`.

  - id: tunnel-intercept-address-unusable
    title: Tunneler cannot assign an intercept IP address to a hostname
    category: tunnel
    severity: error
    program: tunnel
    operation: intercept a service
    texts:
      - 'invalid IP address or unresolvable hostname: %s' # tunnel/intercept/iputils.go
      - failed to get intercept IP address for %s # tunnel/intercept/interceptor.go
      - cannot add wildcard domain[%s] to hostfile resolver # tunnel/dns/file.go
      - 'cannot allocate ip address: ip range exhausted' # tunnel/intercept/iputils.go, from 0.33.0
    capture: [serviceId, serviceName]
    meaning: This hostname and all later addresses in the service's config are not intercepted.
    causes:
      - cause: >-
          The DNS IP range is exhausted, which is common with a small `dnsSvcIpRange` or wildcards. The message
          usually hides this reason.
        check: compare the number of `adding … to resolver` messages with `dns intercept IP range`.
        confirmed-by: [ip range exhausted]
      - id: hosts-file
        cause: The service uses a wildcard domain, which a `file://` resolver does not support.
        check: review the tunneler's `resolver` setting.
        confirmed-by: [to hostfile resolver]
        if: {not-text: [unresolvable hostname, ip range exhausted]}
    steps:
      - investigate: Compare the size of the range with the number of hostnames in use.
        command: "@log ziti-router | @search-pattern 'dns intercept IP range|to resolver'"
        expect: the first and last address of the range, then a line for each address in use.
        run-on: the tunneler's host
        for: not hosts-file
      - repair: If the DNS IP range is full, enlarge `dnsSvcIpRange`.
        command: '@change-config'
        run-on: the tunneler's host
        warning: choose an unused range; real hosts inside it become unreachable.
        for: not hosts-file
      - repair: If you changed the range, restart the tunneler.
        command: '@restart ziti-router'
        run-on: the tunneler's host
        warning: restarting drops every connection through the tunneler and, on a router, those of its other clients.
        for: not hosts-file
      - repair: For a `file://` resolver, replace the wildcards in the service's intercept config with hostnames.
        command: '@edit-service-config {.config|the config name}'
        run-on: any host with the ziti CLI
        warning: this changes every service that uses the config.
        for: hosts-file
      - confirm: Confirm that the hostname that failed now resolves.
        command: '@resolve {.service-hostname|the hostname of a service}'
        expect: an address in the tunneler's range, which is 100.64.0.0/10 by default.
        run-on: the tunneler's host
    see-also: >-
      This error is wrapped in `failed to intercept service`. Wildcard names get an address on their first query; if
      none is left, the query is REFUSED and nothing is logged.

  - id: tunnel-intercept-port-not-opened
    title: Tunneler cannot create an intercept listener
    category: tunnel
    severity: error
    program: tunnel
    operation: intercept a service
    texts:
      - 'failed to create TCP listener for service: %s' # tunnel/intercept/tproxy/tproxy_linux.go
      - 'failed to create UDP listener for service: %s' # tunnel/intercept/tproxy/tproxy_linux.go
      - 'error setting IP_TRANSPARENT socket option: %s' # tunnel/intercept/tproxy/tproxy_linux.go
      - {text: 'service %s has no supported protocols (tcp, udp). Service protocols: %s', values: [service, _]} # tunnel/intercept/tproxy/tproxy_linux.go, from 0.32.0
    capture: [serviceId, serviceName]
    meaning: Without a local listener, the service is not intercepted on this host.
    causes:
      - cause: The process is missing CAP_NET_ADMIN.
        check: run `systemctl show ziti-router -p AmbientCapabilities`.
        if: {text: ['error setting IP_TRANSPARENT socket option: operation not permitted']}
      - id: too-many-open
        cause: >-
          The tunneler ran out of file descriptors. Each service uses one or two, and each connection at least one
          more.
        check: compare `grep 'open files' /proc/PID/limits` with `ls /proc/PID/fd | wc -l`.
        if: {text: [too many open files]}
      - id: no-supported-protocols
        cause: The intercept config lists neither `tcp` nor `udp`.
        check: run `ziti edge list service configs <service> -j`.
        if: {text: [has no supported protocols]}
    steps:
      - check: Check the service's capabilities and file descriptor limit.
        command: '@show-unit ziti-router -p AmbientCapabilities -p LimitNOFILE'
        expect: '`cap_net_admin`, and a limit of at least 65535.'
        run-on: the tunneler's host
        for: not no-supported-protocols
      - repair: If CAP_NET_ADMIN is missing, grant it.
        command: '@allow-interception ziti-router'
        run-on: the tunneler's host
        for: not too-many-open or no-supported-protocols
        risky: true
      - repair: Raise the open file limit.
        command: '@set-open-files ziti-router 262144'
        run-on: the tunneler's host
        for: too-many-open
      - repair: Restart the tunneler.
        command: '@restart ziti-router'
        run-on: the tunneler's host
        warning: restarting drops every connection through the tunneler and, on a router, those of its other clients.
        for: [not no-supported-protocols, any]
      - check: Find the name of the service's intercept config.
        command: ziti edge list service configs {serviceId,service}
        expect: a config of type intercept.v1.
        for: no-supported-protocols
      - repair: Add `tcp` or `udp` to the service's `intercept.v1` config; no restart is needed.
        command: '@edit-service-config {.config|the config name}'
        run-on: any host with the ziti CLI
        warning: this changes every service that uses the config.
        for: no-supported-protocols
      - confirm: Confirm the fix by connecting to {.service|the service} through this tunneler.
    see-also: This error is wrapped in `failed to intercept service`.

  - id: tunnel-proxy-listening
    title: Tunneler opened a service's proxy port
    category: tunnel
    severity: info
    program: tunnel
    when: [{msg: {is: service is listening}, func: handleTCP}] # tunnel/intercept/proxy/proxy.go
    capture: {service: service, offered-at: addr}
    meaning: Local applications can now reach the service at this address.
    samples:
      match: ['{"addr":"0.0.0.0:8080","func":"github.com/openziti/ziti/tunnel/intercept/proxy.(*interceptor).handleTCP","level":"info","msg":"service is listening","service":"wiki","time":"2026-04-02T08:00:00.000Z"}']
      no-match: ['{"addr":"0.0.0.0:8080","func":"github.com/openziti/ziti/tunnel/intercept/proxy.(*interceptor).handleTCP","level":"info","msg":"service stopped","service":"wiki","time":"2026-04-02T08:00:00.000Z"}']

  - id: tunnel-proxy-port-not-opened
    title: Tunneler cannot open a service's proxy port
    category: tunnel
    severity: error
    program: tunnel
    operation: intercept a service
    texts:
      - {text: 'alert: %s', file: tunnel/intercept/proxy/proxy.go} # from 1.7.0
      - unable to proxy service # tunnel/intercept/proxy/proxy.go, from 1.7.0
      - unable to resolve binding '%s' on service '%s' for tcp proxy (%s) # tunnel/intercept/proxy/proxy.go, from 1.7.0
      - unable to resolve binding '%s' on service '%s' for udp proxy (%s) # tunnel/intercept/proxy/proxy.go, from 1.7.0
      - unexpected proxy protocol '%s' for service '%s' # tunnel/intercept/proxy/proxy.go, from 1.7.0
    capture:
      details: details
      relatedEntities: relatedEntities
      listen-port: {field: text, regex: 'listen (?:tcp|udp)\d? \S*:(\d+): '}
    meaning: The listener did not start, and without it the service is unreachable through this host.
    causes:
      - cause: Another process or service is using the port.
        check: run `sudo ss -ltunp`.
        if: {text: [address already in use]}
      - id: permission-denied
        cause: The port is below 1024, and the process is missing CAP_NET_BIND_SERVICE.
        check: run `systemctl show ziti-router -p AmbientCapabilities`.
        if: {text: [permission denied]}
      - id: unable-resolve-binding
        cause: The `binding` in `proxy.v1` is not an interface or IPv4 address on this host.
        check: run `ip -br addr`.
        if: {text: [unable to resolve binding]}
      - id: unexpected-proxy-protocol
        cause: The `proxy.v1` config lists a protocol other than `tcp` or `udp`.
        if: {text: [unexpected proxy protocol]}
    steps:
      - repair: Use a port of 1024 or above, or give the process CAP_NET_BIND_SERVICE.
        command: '@allow-low-ports ziti-router'
        run-on: the tunneler's host
        for: permission-denied
        risky: true
      - repair: Set `binding` in the `proxy.v1` config to an IPv4 address or an interface of this host.
        warning: anyone who can reach that address can use the service without an identity.
        for: unable-resolve-binding
      - repair: List only `tcp` or `udp` under `protocols` in the `proxy.v1` config.
        for: unexpected-proxy-protocol
      - check: Find the process that is using the port.
        command: '@show-port {listen-port}'
        expect: its name and PID. No row means that the port is free again.
        run-on: the tunneler's host
        for: not permission-denied or unable-resolve-binding or unexpected-proxy-protocol
      - repair: Free the port, or change it in the `proxy.v1` config or the tunneler's service list.
        run-on: the tunneler's host
        warning: >-
          applications that use the old port will fail until they are updated. Do not stop another process until you
          know what depends on it.
        for: not permission-denied or unable-resolve-binding or unexpected-proxy-protocol
      - repair: >-
          Restart the tunneler, unless you changed the service's config. `ziti tunnel proxy` always needs a restart.
        command: '@restart ziti-router'
        run-on: the tunneler's host
        warning: restarting drops every connection through the tunneler and, on a router, those of its other clients.
        for: any
      - confirm: Confirm the fix by connecting to {.service|the service} through this tunneler.
    see-also: >-
      Routers send this alert to the controllers as an alert event instead of logging it. `failed to intercept
      service` gives the same reason.

  - id: tunnel-interception-stopped
    title: Tunneler stopped accepting connections for a service
    category: tunnel
    severity: warning
    program: tunnel
    operation: intercept a service
    texts:
      - 'error while accepting: %s' # tunnel/intercept/tproxy/tproxy_linux.go
      - {text: accept failed, file: tunnel/intercept/proxy/proxy.go}
      - failure while reading udp message. stopping UDP read loop # tunnel/intercept/tproxy/tproxy_linux.go
      - EOF detected. stopping UDP event loop # tunnel/udp_vconn/manager.go
    unless: [{msg: 'accept failed, exiting'}] # a router's own listener; see accept-failed-exit
    capture: [service, addr, error]
    harmless-note: This is harmless with `use of closed network connection`.
    harmless:
      - {when: {text: use of closed network connection}}
      - {stop: 10s}
    meaning: >-
      The listener exits on its first error, so new connections to its port hang or are refused until the process
      restarts.
    resolved-meaning: The listener exited on its first error, so new connections to its port hung or were refused.
    causes:
      - id: use-closed-network
        cause: >-
          The tunneler closed the listener itself because the service was removed or changed, or because it is
          shutting down.
        check: look for `removing service`, `updating service` or `stopping tunnel for unavailable service` nearby.
        if: {text: [use of closed network connection]}
      - id: too-many-open
        cause: The process reached its file descriptor limit.
        check: compare `grep 'open files' /proc/PID/limits` with `ls /proc/PID/fd | wc -l`.
        if: {text: [too many open files]}
    steps:
      - repair: Take no action; the listener was closed intentionally.
        for: use-closed-network
      - check: Compare the limit with the number of open descriptors.
        command: grep 'open files' /proc/{.pid|the process ID}/limits; sudo ls /proc/{.pid|the process ID}/fd | wc -l
        expect: a count near the limit, unless connections have closed since.
        run-on: the tunneler's host
        for: too-many-open
      - repair: If the load needs more descriptors, raise the limit. The router package already allows 65535.
        command: '@set-open-files ziti-router 262144'
        run-on: the tunneler's host
        for: too-many-open
      - recipe: inner-error
        for: not use-closed-network or too-many-open
      - repair: Restart the tunneler, which does not reopen the listener automatically.
        command: '@restart ziti-router'
        run-on: the tunneler's host
        warning: restarting drops every connection through the tunneler and, on a router, those of its other clients.
        for: [not use-closed-network, any]
      - confirm: Confirm the fix by connecting to {.service|the service} through this tunneler.
