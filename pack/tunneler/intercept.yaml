version: 1

signatures:
  - id: tunnel-intercept-failed
    title: A service could not be set up on this computer
    category: tunnel
    severity: error
    program: tunnel
    attempt: intercept a service
    texts:
      - 'failed to intercept service: %s' # tunnel/intercept/svcpoll.go
    capture: [serviceId, serviceName]
    normal: With `can not intercept services in host mode`, on tunnelers that only host.
    harmless:
      - {when: {text: can not intercept services in host mode}}
    meaning: >-
      The service was not set up on this machine, or only in part, so programs here do not reach it. The reason is after
      the colon.
    causes:
      - cause: '`can not intercept services in host mode`: this tunneler only hosts'
        check: see `tunnel-host-mode-does-not-intercept`
      - cause: '`failed to create … listener`, `has no supported protocols`: the local port for the service'
        check: see `tunnel-intercept-port-not-opened`
      - cause: '`invalid IP address or unresolvable hostname`: no address is left for a name of the service'
        check: see `tunnel-intercept-address-unusable`
      - cause: '`unable to proxy service`: the port on which this host offers the service'
        check: see `tunnel-proxy-port-not-opened`
    steps:
      - do: Read the reason after the colon. It says what to fix.
      - do: See the settings of the service.
        command: ziti edge list service configs {serviceId} -j
        machine: any machine where you are logged in
    beside: Routers with a tunneler write the same line.

  - id: tunnel-intercept-rule-missing
    title: An address of a service is not caught here
    category: tunnel
    severity: error
    program: tunnel
    attempt: intercept a service
    texts:
      - {text: 'failed for service %s, intercepting proto: %s, cidr: %s, ports: %s:%s', level: debug} # tunnel/intercept/tproxy/tproxy_linux.go
      - failed to add local route %s # tunnel/intercept/tproxy/tproxy_linux.go
      - failed to insert rule # tunnel/intercept/tproxy/tproxy_linux.go
    meaning: >-
      An address of a service is not intercepted: its iptables rule or local route could not be set. The tunneler says so
      only at debug, and without the reason. At the usual level everything looks right, and the program that connects only
      times out or is refused.
    causes:
      - cause: 'the address is IPv6: `tproxy` mode intercepts IPv4 only'
        check: ziti edge list service configs SERVICE -j
      - cause: >-
          somebody else emptied the chain NF-INTERCEPT: a firewall reload, or a second tunneler on this host that was stopped
        check: sudo iptables -t mangle -S NF-INTERCEPT
      - cause: the kernel lacks the TPROXY target; then no service at all is intercepted
        check: sudo modprobe xt_TPROXY (on the host, not in a container)
      - cause: two services share a name, and the release is older than 1.6.18 or 2.0.1
        check: '`hostname … already assigned` at info, and one rule for two services'
    steps:
      - do: See which rules are set, and compare them with the ports of the service.
        command: sudo iptables -t mangle -S NF-INTERCEPT
        machine: the tunneler's host
      - do: See the addresses and ports of the service.
        command: ziti edge list service configs {.service} -j
        machine: any machine where you are logged in
      - do: >-
          If rules are missing, restart the tunneler: it sets them all again. This does not help with IPv6 addresses, nor
          with names that two services share before 1.6.18 and 2.0.1. In these cases upgrade.
        command: sudo systemctl restart ziti-router
        machine: the tunneler's host, for a packaged router
        danger: >-
          Every connection through this tunneler ends, on a router those of other devices too. Programs must connect again.
    beside: >-
      The line before it, at info, is `Adding rule iptables -t mangle …`; it comes before the attempt and proves nothing.
      Known defect: openziti/ziti#3867 (shared names), fixed in 1.6.18, 2.0.1 and 2.1.0; openziti/ziti#1073 (chain gone),
      open

  - id: tunnel-intercepted-address-becomes-local
    title: An address of a service is now caught here
    category: tunnel
    severity: info
    program: tunnel
    attempt: intercept a service
    texts:
      - Adding rule iptables -t %s -A %s %s # tunnel/intercept/tproxy/tproxy_linux.go
    meaning: >-
      Normal: the interception of one address is being set up. Note that in `tproxy` mode an intercepted IP address or network
      becomes this host's own, with all its ports: ports that the service does not name are refused here, even if the real
      server is reachable without OpenZiti.
    causes:
      - cause: an intercept address covers more than the service, for instance a whole network with a controller or router in it
        check: ip route get ADDRESS (says `local` and `dev lo`)
    steps:
      - do: >-
          Only if you can no longer reach something that is not a service: see whether the tunneler has its address. Then
          it says `local` and `dev lo`.
        command: ip route get {.address}
        machine: the tunneler's host
      - do: Save the service's `intercept.v1` configuration to a file.
        command: ziti edge show config {.config|the name of the configuration} > config.json
        machine: any machine where you are logged in
      - do: Reduce its addresses and write it back.
        command: ziti edge update config {.config|the name of the configuration} -f config.json
        machine: any machine where you are logged in
        danger: >-
          The file replaces the whole configuration, for every service and every client that uses it. Keep a copy of the old
          one.

  - id: tunnel-lan-clients-blocked
    title: No firewall opening was made for other computers
    category: tunnel
    severity: info
    program: tunnel
    attempt: set up interception
    texts:
      - no lan interface specified with '-lanIf'. please ensure firewall accepts intercepted service addresses # tunnel/intercept/tproxy/tproxy_linux.go
    meaning: >-
      Fine if only programs on this host use the services. If this host is a gateway for others and its firewall drops unknown
      incoming traffic, their connections to services time out, and no line says so.
    causes:
      - cause: the firewall's INPUT chain drops by default
        check: sudo iptables -S INPUT
    steps:
      - do: >-
          Only if this host is a gateway for others and they cannot connect: see whether the firewall drops unknown
          traffic.
        command: sudo iptables -S INPUT
        machine: the tunneler's host
      - do: >-
          Set `lanIf` (router) or `--lanIf` (`ziti tunnel tproxy`) to the interface of the local network, and restart. The
          tunneler then allows exactly the addresses of the services.
        command: sudo systemctl restart ziti-router
        machine: the tunneler's host, for a packaged router
        danger: >-
          Every connection through this tunneler ends, on a router those of other devices too. Programs must connect
          again. With a mistyped interface it does not start: see the names with `ip -br link`.

  - id: tunnel-host-mode-does-not-intercept
    title: This tunneler only hosts services
    category: tunnel
    severity: info
    program: tunnel
    attempt: intercept a service
    texts:
      - can not intercept services in host mode # tunnel/intercept/host/host.go
    capture: [serviceId, serviceName]
    normal: Always, on tunnelers that only host.
    meaning: >-
      The tunneler runs in `host` mode (what generated router configurations have): it hosts services and intercepts none.
      This identity may also dial a service with an intercept configuration, so the tunneler says that it ignores it.
    causes:
      - cause: the identity has a Dial policy that it does not need
        check: ziti edge policy-advisor identities IDENTITY SERVICE -q
      - cause: interception was wanted, but `mode` is `host`
        check: '`mode:` under `binding: tunnel` in the router''s configuration'
    steps:
      - do: >-
          Only if this host should also intercept traffic, give the rights to a router from a package: in the editor that
          opens, write `AmbientCapabilities=CAP_NET_ADMIN CAP_NET_BIND_SERVICE` under `[Service]`.
        command: sudo systemctl edit ziti-router
        machine: the tunneler's host, for a packaged router
        danger: Without this right a router in `tproxy` mode does not start at all, and its links and clients are down too.
      - do: 'Then set `mode: tproxy` in the router''s tunnel listener, and restart it.'
        command: sudo systemctl restart ziti-router
        machine: the tunneler's host, for a packaged router
        danger: >-
          Every connection through this tunneler ends, on a router those of other devices too. Programs must connect again.
    beside: 'It ends the line `failed to intercept service: …`.'

  - id: tunnel-intercept-address-unusable
    title: A name of a service got no address here
    category: tunnel
    severity: error
    program: tunnel
    attempt: intercept a service
    texts:
      - 'invalid IP address or unresolvable hostname: %s' # tunnel/intercept/iputils.go
      - failed to get intercept IP address for %s # tunnel/intercept/interceptor.go
      - cannot add wildcard domain[%s] to hostfile resolver # tunnel/dns/file.go
      - 'cannot allocate ip address: ip range exhausted' # tunnel/intercept/iputils.go, from 0.33.0
    capture: [serviceId, serviceName]
    meaning: >-
      One address of the service got no address on this host. This address and those after it in the configuration are not
      intercepted.
    causes:
      - cause: >-
          the range for names is used up; the text hides this reason. Frequent with a small `dnsSvcIpRange` or with wildcards
        check: 'how many names: `adding … to resolver` at info; how large the range: `dns intercept IP range`'
      - cause: 'a wildcard such as *.example.com with `resolver: file://…`, which cannot do wildcards'
        check: the tunneler's `resolver` setting
    steps:
      - do: See how large the range is, and how many names are in use.
        command: sudo journalctl -u ziti-router | grep -E 'dns intercept {.ip} range|to resolver'
        machine: the tunneler's host, for a packaged router
      - do: >-
          Choose a larger `dnsSvcIpRange`; for wildcards use `resolver: udp://ADDRESS:53` instead of a file. Then restart the
          tunneler.
        command: sudo systemctl restart ziti-router
        machine: the tunneler's host, for a packaged router
        danger: >-
          Every connection through this tunneler ends, on a router those of other devices too. Programs must connect
          again. Choose a range that no real network here uses: the tunneler takes all its addresses.
    beside: >-
      The text is in `failed to intercept service: …`. Names under a wildcard get their address when somebody first asks
      for them: if none is left, the DNS answer is just REFUSED, without a line.

  - id: tunnel-intercept-port-not-opened
    title: The tunneler cannot open a port for a service
    category: tunnel
    severity: error
    program: tunnel
    attempt: intercept a service
    texts:
      - 'failed to create TCP listener for service: %s' # tunnel/intercept/tproxy/tproxy_linux.go
      - 'failed to create UDP listener for service: %s' # tunnel/intercept/tproxy/tproxy_linux.go
      - 'error setting IP_TRANSPARENT socket option: %s' # tunnel/intercept/tproxy/tproxy_linux.go
      - 'service %s has no supported protocols (tcp, udp). Service protocols: %s' # tunnel/intercept/tproxy/tproxy_linux.go, from 0.32.0
    capture: [serviceId, serviceName]
    meaning: >-
      The tunneler could not open the local port on which it takes the service's connections, so the service is not
      intercepted on this host.
    causes:
      - cause: '`error setting IP_TRANSPARENT socket option: operation not permitted`: CAP_NET_ADMIN is missing'
        check: systemctl show ziti-router -p AmbientCapabilities
      - cause: '`too many open files`: every service takes one or two files, every connection at least one more'
        check: grep 'open files' /proc/PID/limits; ls /proc/PID/fd | wc -l
      - cause: '`has no supported protocols`: the intercept configuration names neither tcp nor udp'
        check: ziti edge list service configs SERVICE -j
    steps:
      - do: See the rights and the limit of open files.
        command: systemctl show ziti-router -p AmbientCapabilities -p LimitNOFILE
        machine: the tunneler's host, for a packaged router
      - do: >-
          Give what is missing to a router from a package: in the editor that opens, write
          `AmbientCapabilities=CAP_NET_ADMIN CAP_NET_BIND_SERVICE` or a higher `LimitNOFILE=` under `[Service]`.
        command: sudo systemctl edit ziti-router
        machine: the tunneler's host, for a packaged router
        danger: Do not change the other lines of that file.
      - do: Restart the tunneler.
        command: sudo systemctl restart ziti-router
        machine: the tunneler's host, for a packaged router
        danger: >-
          Every connection through this tunneler ends, on a router those of other devices too. Programs must connect again.
      - do: >-
          With `has no supported protocols`, add `tcp` or `udp` to the service's `intercept.v1` configuration instead. No
          restart is needed.
        command: ziti edge list service configs {serviceId} -j
        machine: any machine where you are logged in
    beside: 'The text is in `failed to intercept service: …`.'

  - id: tunnel-proxy-port-not-opened
    title: The port for a service could not be opened
    category: tunnel
    severity: error
    program: tunnel
    attempt: intercept a service
    texts:
      - {text: 'alert: %s', file: tunnel/intercept/proxy/proxy.go} # from 1.7.0
      - unable to proxy service # tunnel/intercept/proxy/proxy.go, from 1.7.0
      - unable to resolve binding '%s' on service '%s' for tcp proxy (%s) # tunnel/intercept/proxy/proxy.go, from 1.7.0
      - unable to resolve binding '%s' on service '%s' for udp proxy (%s) # tunnel/intercept/proxy/proxy.go, from 1.7.0
      - unexpected proxy protocol '%s' for service '%s' # tunnel/intercept/proxy/proxy.go, from 1.7.0
    capture: [details, relatedEntities]
    meaning: >-
      The port on which this host should offer a service (`proxy` mode, or a `proxy.v1` configuration) could not be opened, so
      the service cannot be reached here. `details` has the reason for each protocol.
    causes:
      - cause: '`address already in use`: another program or another service has the port'
        check: sudo ss -ltunp 'sport = :PORT'
      - cause: '`permission denied`: a port below 1024 without CAP_NET_BIND_SERVICE'
        check: systemctl show ziti-router -p AmbientCapabilities
      - cause: '`unable to resolve binding`: `binding` in `proxy.v1` is no interface or address of this host'
        check: ip -br addr
      - cause: 'an IPv6 binding: not supported here'
        check: '`details` says so'
    steps:
      - do: See which program uses the port.
        command: sudo ss -ltunp 'sport = :{.port}'
        machine: the tunneler's host
      - do: Free the port, or choose another in the service's `proxy.v1` configuration or in the list of services at the start.
        machine: the tunneler's host
        danger: Programs that use the old port must use the new one.
      - do: 'If the service does not change, restart the tunneler: otherwise it does not try again.'
        command: sudo systemctl restart ziti-router
        machine: the tunneler's host, for a packaged router
        danger: >-
          Every connection through this tunneler ends, on a router those of other devices too. Programs must connect again.
    beside: >-
      A router sends the alert to the controllers instead of writing it, as an event of the kind alert; `failed to intercept
      service: …` has the same reason in both.

  - id: tunnel-interception-stopped
    title: One service takes no new connections here
    category: tunnel
    severity: warning
    program: tunnel
    attempt: intercept a service
    texts:
      - 'error while accepting: %s' # tunnel/intercept/tproxy/tproxy_linux.go
      - {text: accept failed, file: tunnel/intercept/proxy/proxy.go}
      - failure while reading udp message. stopping UDP read loop # tunnel/intercept/tproxy/tproxy_linux.go
      - EOF detected. stopping UDP event loop # tunnel/udp_vconn/manager.go
    capture: [service, addr, error]
    normal: With `use of closed network connection`.
    harmless:
      - {when: {text: use of closed network connection}}
      - {stop: 10s}
    meaning: >-
      The tunneler no longer accepts connections (or UDP packets) for one service. It stops at the first error and does
      not start again by itself: until the service changes or the tunneler is restarted, new connections hang or are
      refused.
    causes:
      - cause: >-
          `use of closed network connection`: the tunneler closed the port itself, because the service was removed or changed
          or the process stops. This is the usual case
        check: '`removing service`, `updating service` or `stopping tunnel for unavailable service` next to it'
      - cause: '`too many open files`: the process has reached its limit'
        check: grep 'open files' /proc/PID/limits; ls /proc/PID/fd | wc -l
    steps:
      - do: 'Read `error`: with `use of closed network connection` there is nothing to do.'
      - do: With `too many open files`, compare the limit with the number of open files.
        command: grep 'open files' /proc/{.pid|the process id}/limits; sudo ls /proc/{.pid|the process id}/fd | wc -l
        machine: the tunneler's host
      - do: Raise `LimitNOFILE` under `[Service]`.
        command: sudo systemctl edit ziti-router
        machine: the tunneler's host, for a packaged router
        danger: Do not change the other lines of that file.
      - do: With any other reason than `use of closed network connection`, fix the cause, then restart the tunneler.
        command: sudo systemctl restart ziti-router
        machine: the tunneler's host, for a packaged router
        danger: >-
          Every connection through this tunneler ends, on a router those of other devices too. Programs must connect again.
