version: 1

signatures:
  - id: tunnel-dial-failed
    title: A connection to a service failed
    category: tunnel
    severity: error
    program: tunnel
    attempt: dial a service
    texts:
      - {text: tunnel failed, file: tunnel/tunnel.go, weak: true}
    capture: [service, src, error]
    harmless:
      - {lasts: 5m, same: [service]}
    meaning: >-
      An intercepted connection did not reach its service. The record names the service and the program's address; `error`
      says what failed.
    causes:
      - cause: >-
          `context deadline exceeded`: the time limit for the connection ended first. It is `dialOptions.connectTimeoutSeconds` in
          the service's intercept.v1 config; with 0 each dial fails at once
        check: ziti edge list service configs SERVICE -j
      - cause: '`dial failed: service … has no terminators`: nobody hosts it'
        check: ziti edge list terminators 'service.name="SERVICE"'
      - cause: >-
          `dial failed: exceeded maximum … retries creating circuit … rejected by application`: the host cannot reach the
          server; see the host's log
      - cause: '`no edge routers connected in time`: no router that this identity may use can be reached'
        check: ziti edge policy-advisor identities IDENTITY SERVICE -q
      - cause: '`service ''…'' not found`: no Dial policy (any more)'
        check: ziti edge policy-advisor identities IDENTITY SERVICE -q
      - cause: '`no controller available, cannot create circuit`: this router has reached no controller since its start'
        check: the router's lines about its controllers
      - cause: '`timeout waiting for message reply`: the controller did not answer the router in time'
    steps:
      - do: With `context deadline exceeded`, see which time limit the service's intercept.v1 config sets.
        command: ziti edge list service configs {service} -j
        machine: any machine where you are logged in
      - do: 'Read `error`: it names the step that failed.'
      - do: See whether anybody hosts the service.
        command: ziti edge list terminators 'service.name="{service}"'
        machine: any machine where you are logged in
      - do: See whether this identity may use the service, and over which routers.
        command: ziti edge policy-advisor identities {.identity} '{service}' -q
        machine: any machine where you are logged in
    beside: >-
      [c/…] in the error is the circuitId of the controller's and routers' records. Routers with a tunneler write the same
      line.

  - id: tunnel-udp-packet-not-taken
    title: UDP traffic to a service did not get through
    category: tunnel
    severity: warning
    program: tunnel
    attempt: intercept a service
    texts:
      - 'error while handling udp event: %s' # tunnel/udp_vconn/manager.go
      - 'error while getting original destination packet: %s' # tunnel/intercept/tproxy/tproxy_linux.go
    normal: With `use of closed network connection`.
    harmless:
      - {when: {text: use of closed network connection}}
      - {lasts: 1m}
    meaning: >-
      A UDP packet for an intercepted service could not be accepted, so this exchange fails. The line does not name the
      service.
    causes:
      - cause: >-
          `address already in use`: a program on this host listens on the same UDP port on all addresses, for example a DNS
          server while a service intercepts port 53
        check: sudo ss -lunp 'sport = :PORT'
      - cause: '`too many open files`: each UDP exchange takes a file for some minutes'
        check: grep 'open files' /proc/PID/limits
      - cause: '`use of closed network connection`: the service was removed or changed'
        check: the line before says `stopping UDP read loop`
    steps:
      - do: See which program uses the port of the service on all addresses.
        command: sudo ss -lunp 'sport = :{.port}'
        machine: the tunneler's host
      - do: Bind that program to its own address instead of all.
        machine: the tunneler's host
        danger: Clients that use another address of this host can no longer reach it.
      - do: With `too many open files`, raise `LimitNOFILE` under `[Service]` and restart.
        command: sudo systemctl edit ziti-router
        machine: the tunneler's host, for a packaged router
        danger: >-
          Every connection through this tunneler ends, on a router those of other devices too. Programs must connect again.

  - id: tunnel-udp-packets-dropped
    title: Packets to a service were thrown away
    category: tunnel
    severity: warning
    program: tunnel
    attempt: intercept a service
    texts:
      - 'udp->ziti: read buffer full, dropping packet' # tunnel/udp_vconn/conn.go, from 2.0.0
    capture: [udpConnId]
    normal: A few at the start of an exchange.
    harmless:
      - {times: 20, in: 1h}
      - {lasts: 1m}
    meaning: >-
      UDP packets of a program were dropped, because more than 16 of them waited for the connection through OpenZiti.
      `udpConnId` is the address of the program that sent them.
    causes:
      - cause: 'the connection to the service is not made yet: the first packets of a burst'
        check: a single burst at the beginning
      - cause: nobody answers the dial, or the network is slower than the program sends
        check: '`tunnel failed` with the same address in `src`'
    steps:
      - do: >-
          If it goes on, see whether the connection itself failed: look for `tunnel failed` with the same address in
          `src`. Programs that repeat lost packets can lose a few at the start.
        command: sudo journalctl -u ziti-router | grep 'tunnel failed'
        machine: the tunneler's host, for a packaged router

  - id: tunnel-dns-upstream-no-answer
    title: Another DNS server does not answer
    category: tunnel
    severity: warning
    program: tunnel
    attempt: resolve names
    texts:
      - 'upstream query to %s failed: %s' # tunnel/dns/server.go, from 2.0.0
    normal: Now and then, if another upstream answers.
    harmless:
      - {times: 10, in: 1h}
      - {lasts: 5m}
    meaning: >-
      The tunneler sent a request for a name that it does not know to another DNS server and got no answer. If none of the
      servers answers, the program gets REFUSED (or what `dnsUnanswerable` says). Names of services are not affected.
    causes:
      - cause: the server in `dnsUpstream` is down or cannot be reached from here
        check: dig @SERVER example.com
      - cause: 'the upstream is this tunneler itself, or a resolver that asks the tunneler: the request goes in a circle'
        check: '`dnsUpstream` beside `resolver`; resolvectl dns'
    steps:
      - do: Ask that server directly.
        command: dig @{.server} example.com
        machine: the tunneler's host
      - do: >-
          Correct `dnsUpstream` (router) or `--dnsUpstream` (`ziti tunnel`): take a server that does not ask this host. Then
          restart the tunneler.
        command: sudo systemctl restart ziti-router
        machine: the tunneler's host, for a packaged router
        danger: >-
          Every connection through this tunneler ends, on a router those of other devices too. Programs must connect again.

  - id: tunnel-wildcard-shared
    title: Two services claim the same wildcard name
    category: tunnel
    severity: warning
    program: tunnel
    attempt: intercept a service
    texts:
      - domain[%s] is overwriting registered domain # tunnel/dns/server.go, from 0.32.2
    meaning: >-
      Two services intercept the same wildcard name. The last one gets all requests for names from now on; the other gets
      none. When either of the two is removed, the wildcard is gone for both.
    causes:
      - cause: two `intercept.v1` configurations have the same *.domain
        check: ziti edge list config-type configs intercept.v1 'limit none' -j; then `ziti edge list config services CONFIG`
    steps:
      - do: Find the configurations that have the same `*.` name.
        command: ziti edge list config-type configs intercept.v1 'limit none' -j
        machine: any machine where you are logged in
      - do: See which services use them.
        command: ziti edge list config services {.config|the name of the configuration}
        machine: any machine where you are logged in
      - do: Give each wildcard to one service, with all ports that you need, or use exact names.
        command: ziti edge update config {.config|the name of the configuration} -f config.json
        machine: any machine where you are logged in
        danger: >-
          The file replaces the whole configuration. Save the old one first: ziti edge show config its configuration file >
          its configuration file.json
      - do: If names stopped working after one of the two services was removed, restart the tunneler.
        command: sudo systemctl restart ziti-router
        machine: the tunneler's host, for a packaged router
        danger: >-
          Every connection through this tunneler ends, on a router those of other devices too. Programs must connect again.

  - id: tunnel-service-withdrawn
    title: A service was removed or set up again
    category: tunnel
    severity: warning
    program: tunnel
    attempt: follow the list of services
    texts:
      - {text: 'stopping tunnel for unavailable service: %s', level: info} # tunnel/intercept/svcpoll.go
    normal: When the same service is set up again within seconds, and when the tunneler stops.
    harmless:
      - {then: [story-tunnel-service-hosted, story-tunnel-service-intercepted], within: 1m}
      - {stop: 1m}
      - {then: [story-tunnel-stopped], within: 1m}
      - {times: 2, in: 1h} # somebody manages access
    meaning: >-
      The tunneler removes a service. Either the identity lost it, or something about it changed: then the tunneler sets
      it up again at once. On a router any change of the router's own identity does this to all services.
    causes:
      - cause: the service, its configuration or (on a router) the identity was changed
        check: >-
          `checking if we can intercept newly available service` or `Hosting newly available service` follows for the same
          service
      - cause: a policy, role attribute or posture check changed
        check: ziti edge policy-advisor identities IDENTITY SERVICE -q
      - cause: the service was deleted
        check: ziti edge list services 'name="SERVICE"'
      - cause: 'the tunneler stops: then all services go at once'
    steps:
      - do: 'Only if no line about setting it up again follows: see what is missing.'
        command: ziti edge policy-advisor identities {.identity} {.service} -q
        machine: any machine where you are logged in

  - id: service-settings-not-readable
    title: The settings of a service cannot be used
    category: tunnel
    severity: error
    program: tunnel
    attempt: follow the list of services
    texts:
      - 'unable to decode service config structure: %s' # tunnel/entities/service.go
    capture: [service, serviceName]
    meaning: A configuration of the service (`intercept.v1`, `host.v1` or another) has a value that this program cannot read.
    causes:
      - cause: a value has the wrong kind, such as a text for a port; the words at the end name it
        check: ziti edge list service configs SERVICE -j
      - cause: the configuration is for a newer release than this program is
    steps:
      - do: Look at the value that the line names.
        command: ziti edge list service configs {service} -j
        machine: any machine where you are logged in
      - do: Correct it there.
        danger: All clients and hosts of the service take it at once.

  - id: story-tunnel-stopped
    title: The tunneler stops in good order
    category: tunnel
    severity: info
    program: tunnel
    attempt: stop a program
    texts:
      - {text: removing iptables '%s' link '%s' --> '%s', level: info} # tunnel/intercept/tproxy/tproxy_linux.go
    meaning: 'It was told to stop: it first takes its services back, then its rules.'

  - id: tunnel-intercept-leftovers
    title: Cleanup after a removed service was incomplete
    category: tunnel
    severity: info
    program: tunnel
    attempt: stop intercepting a service
    texts:
      - failed to remove iptables rule for service %s # tunnel/intercept/tproxy/tproxy_linux.go
      - failed to remove route %s for service %s # tunnel/intercept/tproxy/tproxy_linux.go
      - failed to clean up intercept configuration # tunnel/intercept/tproxy/tproxy_linux.go
      - 'failed to stop intercepting service: %s' # tunnel/intercept/svcpoll.go
      - error stopping existing proxied service listeners # tunnel/intercept/proxy/proxy.go, from 1.7.0
      - failed to close TCP listener # tunnel/intercept/tproxy/tproxy_linux.go
      - failed to close UDP listener # tunnel/intercept/tproxy/tproxy_linux.go
    capture: [service, route, error]
    normal: With `cannot assign requested address`, and when the tunneler stops.
    meaning: >-
      The cleanup after a removed or changed service was not complete. Usually this is noise: the local address of a
      service with several ports or protocols is removed once for each of them, and only the first time succeeds.
    causes:
      - cause: '`cannot assign requested address`: the address was removed already'
      - cause: >-
          `does a matching rule exist in that chain?`: somebody else emptied the chain NF-INTERCEPT (firewall reload, second
          tunneler)
        check: sudo iptables -t mangle -S NF-INTERCEPT
    steps:
      - do: >-
          Only if other services on the same IP address stopped working at that moment, restart the tunneler: since 0.33
          the local address is removed with the first service, even if others still need it.
        command: sudo systemctl restart ziti-router
        machine: the tunneler's host, for a packaged router
        danger: >-
          Every connection through this tunneler ends, on a router those of other devices too. Programs must connect again.

  - id: tunnel-firewall-not-cleaned
    title: The tunneler left firewall settings behind
    category: tunnel
    severity: info
    program: tunnel
    attempt: stop a program
    texts:
      - failed to unlink chain # tunnel/intercept/tproxy/tproxy_linux.go
      - failed to clear chain # tunnel/intercept/tproxy/tproxy_linux.go
      - failed to delete chain # tunnel/intercept/tproxy/tproxy_linux.go
      - failed to remove route for dns IP range '%s' on 'lo' # tunnel/intercept/tproxy/tproxy_linux.go, from 0.33.0
    capture: [chain, error]
    normal: If no other tunneler runs on the host and it is started again anyway.
    meaning: >-
      When it stopped, the tunneler could not remove its chain NF-INTERCEPT or its address range from the loopback interface.
    causes:
      - cause: >-
          a second tunneler in `tproxy` mode on the same host uses the same chain; the one that stops removes the other's
          rules
        check: ps -C ziti -o pid,args
      - cause: somebody else removed them first, for example a firewall reload
        check: sudo iptables -t mangle -S
    steps:
      - do: See whether another tunneler runs on this host.
        command: ps -C ziti -o pid,args
        machine: the tunneler's host
      - do: 'If another one runs, restart that one now: its rules may be gone.'
        command: sudo systemctl restart ziti-router
        machine: the tunneler's host, for a packaged router
        danger: >-
          Every connection through this tunneler ends, on a router those of other devices too. Programs must connect again.
      - do: If none runs and the addresses should work without OpenZiti again, see what is left.
        command: sudo iptables -t mangle -S NF-INTERCEPT; ip addr show lo
        machine: the tunneler's host
      - do: Start and stop the tunneler once more. That usually removes it.
        command: sudo systemctl start ziti-router && sleep 20 && sudo systemctl stop ziti-router
        machine: the tunneler's host, for a packaged router
        danger: >-
          While the router runs, it takes part in the network again. When you stop it, the connections that it has by then
          end.

  - id: tunnel-source-address-not-set
    title: A setting of a service could not be filled in
    category: tunnel
    severity: warning
    program: tunnel
    attempt: intercept a service
    texts:
      - failed interpreting source ip # tunnel/intercept/svcpoll.go
      - error interpreting dialOptions.identity # tunnel/intercept/svcpoll.go
    capture: [serviceId, serviceName, error]
    meaning: >-
      The service is intercepted, but a template in its `intercept.v1` could not be filled in: `sourceIp` (the server then
      sees the host's address instead of the client's) or `dialOptions.identity` (the dial then asks for no particular
      host).
    causes:
      - cause: '`unclosed $tunneler_id.appData[`: a bracket is missing in the template'
        check: ziti edge list service configs SERVICE -j
      - cause: the tunneler could not ask the controller about its own identity
        check: errors about the controller at the same time
    steps:
      - do: See the templates `sourceIp` and `dialOptions.identity` in the service's `intercept.v1` configuration.
        command: ziti edge list service configs {serviceId} -j
        machine: any machine where you are logged in
      - do: Save the configuration that is wrong to a file.
        command: ziti edge show config {.config|the name of the configuration} > config.json
        machine: any machine where you are logged in
      - do: Correct the template and write it back. Tunnelers read the change by themselves.
        command: ziti edge update config {.config|the name of the configuration} -f config.json
        machine: any machine where you are logged in
        danger: The file replaces the whole configuration, for every service that uses it. Keep a copy of the old one.
      - do: If the template is right and the controller did not answer at that time, restart the tunneler.
        command: sudo systemctl restart ziti-router
        machine: the tunneler's host, for a packaged router
        danger: >-
          Every connection through this tunneler ends, on a router those of other devices too. Programs must connect again.
    beside: >-
      With `dialOptions.identity` missing, dials fail with `has no terminators for instanceId` if all hosts register under a
      name.
