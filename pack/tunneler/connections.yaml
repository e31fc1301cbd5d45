# Connection errors in ziti tunnel and a router's built-in tunneler.
version: 1

signatures:
  - id: tunnel-dial-failed
    title: Tunneler failed to dial a service
    category: tunnel
    severity: error
    program: tunnel
    operation: dial a service
    texts:
      - {text: tunnel failed, file: tunnel/tunnel.go, generic: true}
    capture: [service, src, error]
    retried: {subject: [service]}
    meaning: An intercepted connection could not reach {service|its service}.
    resolved-meaning: Intercepted connections could not reach {service|their service}.
    causes:
      - id: context-deadline-exceeded
        cause: >-
          The dial exceeded `dialOptions.connectTimeoutSeconds` in the service's intercept.v1 config, or its default.
        check: run `ziti edge list service configs <service> -j`.
        if: {text: [context deadline exceeded]}
      - id: no-terminators
        cause: The service has no terminators.
        check: run `ziti edge list terminators 'service.name="<service>"'`.
        if: {text: ['dial failed: service … has no terminators']}
      - cause: The dial reached the hosting application, which rejected it and logs the reason.
        if: {text: ['dial failed: exceeded maximum … retries creating circuit … rejected by application']}
      - id: no-edge-routers
        cause: None of the identity's edge routers connected before the dial timed out.
        check: run `ziti edge policy-advisor identities <identity> <service> -q`.
        if: {text: [no edge routers connected in time]}
      - id: service-not-found
        cause: The service is not in the identity's list, which has only those that a service policy gives it.
        check: run `ziti edge policy-advisor identities <identity> <service> -q`.
        if: {text: [service '…' not found]}
      - id: no-controller-available
        cause: The router had no usable control channel on which to request a circuit.
        check: look for control channel errors in the router's log.
        if: {text: ['no controller available, cannot create circuit']}
      - cause: The controller did not respond to the router in time.
        if: {text: [timeout waiting for message reply]}
      - {id: rejected-by-application, if: {text: [rejected by application]}}
    steps:
      - check: Look up `connectTimeoutSeconds` for the service.
        command: ziti edge list service configs {service} -j
        expect: 0 if the config is at fault. Otherwise, the hosting side is slow, so diagnose its log instead.
        for: context-deadline-exceeded
      - repair: >-
          If it is 0 and a router intercepts the service, remove it from the intercept.v1 config, because 0 fails
          every dial there. `ziti tunnel` treats 0 as 15 seconds.
        command: '@edit-service-config {.config|the config name}'
        run-on: any host with the ziti CLI
        warning: the change reaches every service that uses this config.
        for: context-deadline-exceeded
      - repair: Start the tunneler or application that hosts the service, and check that it has a Bind policy.
        command: ziti edge policy-advisor services '{service}' -q
        expect: 'OKAY and "Bind: Y" for the hosting identity.'
        for: no-terminators
      - repair: >-
          Find the backend error in the hosting application's log, and start the server or correct the host config.
        for: rejected-by-application
      - repair: Start one of the identity's edge routers, or make its advertised address reachable from this host.
        command: ziti edge list identity edge-routers {.identity}
        expect: the routers that it may use, and whether each is online.
        for: no-edge-routers
      - repair: If the identity should have access, create a Dial policy for it.
        command: '@create-service-policy {.identity}-{service}-dial Dial @{.identity} @{service}'
        for: service-not-found
        risky: true
      - recipe: recipe-reach-controller
        for: no-controller-available
      - check: Check that the service has terminators, and that their hosts respond.
        command: ziti edge list terminators 'service.name="{service}"'
        expect: at least one row. Otherwise, start the hosting tunneler or application.
      - check: Check the identity's permissions and routers for the service.
        command: ziti edge policy-advisor identities {.identity} '{service}' -q
        expect: 'OKAY and "Dial: Y". An error says which policy is missing.'
        for: no-service-policy or no-router-policy or router-offline
    see-also: >-
      `[c/…]` in the error is the `circuitId` used in controller and router logs. A router's built-in tunneler logs
      the same message.

  - id: tunnel-udp-packet-not-taken
    title: Tunneler could not accept an intercepted UDP packet
    category: tunnel
    severity: warning
    program: tunnel
    operation: intercept a service
    texts:
      - 'error while handling udp event: %s' # tunnel/udp_vconn/manager.go
      - 'error while getting original destination packet: %s' # tunnel/intercept/tproxy/tproxy_linux.go
    capture:
      listen-port: {field: text, regex: 'listen (?:tcp|udp)\d? \S*:(\d+): '}
    harmless-note: This is harmless with `use of closed network connection`.
    harmless:
      - {when: {text: use of closed network connection}}
    retried: {}
    meaning: The UDP flow failed. The message does not identify the service.
    causes:
      - id: port-in-use
        cause: >-
          A local process has bound the same UDP port on all addresses, such as a DNS server when a service intercepts
          port 53.
        check: run `sudo ss -lunp`.
        if: {not-text: [too many open files, use of closed network connection, original destination]}
        confirmed-by: [address already in use]
      - id: too-many-open
        cause: The tunneler ran out of file descriptors; each UDP flow holds one for several minutes.
        check: run `grep 'open files' /proc/PID/limits`.
        if: {text: [too many open files]}
      - id: use-closed-network
        cause: The tunneler had closed the listener itself, as it does when a service is removed or changed.
        check: '`stopping UDP read loop` precedes the error.'
        if: {text: [use of closed network connection]}
      - id: original-destination
        cause: The kernel delivered the packet without its original IPv4 destination.
        if: {text: [original destination]}
    steps:
      - prevent: >-
          If the error persists, report it to OpenZiti with the kernel version and the service's intercept config.
        for: original-destination
      - check: Check whether a process has bound the service's port on all addresses.
        command: '@show-port {listen-port}'
        expect: a row with `0.0.0.0` or `*` as its local address, which names the conflicting process.
        run-on: the tunneler's host
        for: port-in-use
      - repair: If so, bind that process to a specific address.
        run-on: the tunneler's host
        warning: clients that reach it through the host's other addresses will lose access.
        for: port-in-use
      - prevent: >-
          If the load needs more descriptors than `LimitNOFILE` allows (65535 in the router package), raise it and
          restart the tunneler. Otherwise, look for a leak.
        command: '@set-open-files ziti-router 262144 && @restart ziti-router'
        run-on: the tunneler's host
        warning: restarting drops every connection through the tunneler and, on a router, those of its other clients.
        for: too-many-open
      - confirm: Send the UDP traffic again, and confirm that the tunneler does not log this error.

  - id: tunnel-udp-packets-dropped
    title: 'Tunneler dropped UDP packets: read buffer full'
    category: tunnel
    severity: warning
    program: tunnel
    operation: intercept a service
    texts:
      - 'udp->ziti: read buffer full, dropping packet' # tunnel/udp_vconn/conn.go, from 2.0.0
    capture: [udpConnId]
    harmless-note: A few drops are expected at the start of a flow.
    retried: {noise: 20}
    meaning: >-
      More than 16 packets from {udpConnId|one sender} were waiting to enter the overlay, so the tunneler discarded the
      rest.
    causes:
      - cause: A burst arrived before the dial completed.
        check: the drops occur only at the start of the flow.
      - cause: The dial got no response, or the application sends faster than the network can carry.
        check: look for `tunnel failed` with the same address in `src`.
    steps:
      - check: Look for failed dials with the sender's address in `src`.
        command: "@log ziti-router | @search 'tunnel failed'"
        expect: lines to pipe into zlog for the repair. Without any, lower the application's sending rate.
        run-on: the tunneler's host
      - confirm: Send the UDP traffic again, and confirm that the drops have stopped.

  - id: tunnel-dns-upstream-no-answer
    title: Tunneler's upstream DNS query failed
    category: tunnel
    severity: warning
    program: tunnel
    operation: resolve DNS names
    texts:
      - {text: 'upstream query to %s failed: %s', values: [endpoint, _]} # tunnel/dns/server.go, from 2.0.0
    harmless-note: Occasional failures are harmless if another upstream responds.
    retried: {noise: 10}
    meaning: An upstream server did not answer a forwarded query for a name that belongs to no service.
    causes:
      - cause: The `dnsUpstream` server is down or unreachable.
        check: query it with `dig`.
      - cause: Queries are looping because the upstream is the tunneler itself or forwards back to it.
        check: compare `dnsUpstream` with `resolver` and `resolvectl dns`.
    steps:
      - check: Query the upstream server directly.
        command: dig @{.host} -p {.port} example.com
        expect: an answer. A timeout means that the server is down, or that queries are looping.
        run-on: the tunneler's host
      - repair: >-
          If it does not answer, set `dnsUpstream` (`--dnsUpstream` for `ziti tunnel`) to a working server that does not
          forward to this host, then restart the tunneler.
        command: '@edit-config ziti-router && @restart ziti-router'
        run-on: the tunneler's host
        warning: restarting drops every connection through the tunneler and, on a router, those of its other clients.
      - confirm: Confirm that the tunneler resolves other names. Its default address is 127.0.0.1.
        command: dig @127.0.0.1 example.com
        expect: status NOERROR and an address. REFUSED or SERVFAIL means that the upstream still fails.
        run-on: the tunneler's host

  - id: tunnel-wildcard-shared
    title: Two services intercept the same wildcard domain
    category: tunnel
    severity: warning
    program: tunnel
    operation: intercept a service
    texts:
      - domain[%s] is overwriting registered domain # tunnel/dns/server.go, from 0.32.2
    meaning: >-
      The service registered last receives all matching queries. Removing either service unregisters the wildcard for
      both.
    causes:
      - cause: Two `intercept.v1` configs contain the same wildcard domain.
        check: >-
          run `ziti edge list config-type configs intercept.v1 'limit none' -j`, then `ziti edge list config services
          <config>`.
    steps:
      - check: Find the configs that share the wildcard domain.
        command: ziti edge list config-type configs intercept.v1 'limit none' -j
        expect: >-
          two configs with that domain in `addresses`. `ziti edge list config services <config>` lists their services.
      - repair: >-
          Edit one config. Assign the wildcard to one service that covers all required ports, or use exact hostnames.
        command: '@edit-service-config {.config|the config name}'
        run-on: any host with the ziti CLI
        warning: the wildcard stops resolving on every affected tunneler until it restarts.
      - repair: Restart every tunneler that logged this message to register the wildcard again.
        command: '@restart ziti-router'
        run-on: the tunneler's host
        warning: restarting drops every connection through the tunneler and, on a router, those of its other clients.
        for: any
      - confirm: Confirm the fix by connecting to both services through this tunneler.

  - id: tunnel-service-withdrawn
    title: Tunneler stopped handling a service
    category: tunnel
    severity: warning
    program: tunnel
    operation: refresh the service list
    texts:
      - {text: 'stopping tunnel for unavailable service: %s', level: info} # tunnel/intercept/svcpoll.go
    harmless-note: This is expected at shutdown, and harmless if the service is re-added within seconds.
    harmless:
      - {then: [story-tunnel-service-hosted, story-tunnel-service-intercepted], within: 1m}
      - {stop: 1m}
      - {then: [story-tunnel-stopped], within: 1m}
      - {times: 2, in: 1h} # a normal policy change
    meaning: >-
      The identity lost access to the service, or the service changed and was removed in order to be re-added. On a
      router, any change to its identity reloads all services.
    causes:
      - cause: The service, its config or the router's identity was updated.
        check: >-
          `checking if we can intercept newly available service` or `Hosting newly available service` follows for the
          same service.
      - cause: A policy, role attribute or posture check changed.
        check: run `ziti edge policy-advisor identities <identity> <service> -q`.
      - cause: The service was deleted.
        check: run `ziti edge list services 'name="<service>"'`.
      - cause: The tunneler is shutting down, which removes all services at once.
    steps:
      - check: If the service is not re-added, check the identity's access to it.
        command: ziti edge policy-advisor identities {.identity} {.service} -q
        expect: OKAY, with Y for Dial or Bind. Otherwise, pipe this output into zlog for the policy to restore.
      - confirm: If the identity should have access, confirm that the service works through this tunneler again.

  - id: service-settings-not-readable
    title: Tunneler cannot decode a service config
    category: tunnel
    severity: error
    program: tunnel
    operation: refresh the service list
    texts:
      - 'unable to decode service config structure: %s' # tunnel/entities/service.go
    capture:
      service: service
      serviceName: serviceName
      service-name: {field: msg, regex: 'config of type \S+ for service (.+)'}
    meaning: >-
      One of the service's configs, such as `intercept.v1` or `host.v1`, contains a value that this tunneler cannot
      parse.
    causes:
      - id: bad-value
        cause: The field named in the message has a value that only the schema accepts, such as the duration `1d12h`.
        check: run `ziti edge list service configs <service> -j`.
        confirmed-by: [in duration, invalid duration]
      - cause: The config was written for a newer tunneler version.
    steps:
      - check: Inspect the field named in the message.
        command: ziti edge list service configs {service,service-name} -j
        expect: the config's name, and the value that the error rejects.
        for: bad-value
      - repair: Correct the value in the config.
        command: '@edit-service-config {.config|the config name}'
        run-on: any host with the ziti CLI
        warning: the change reaches every client and host of the service immediately, so a mistake breaks all of them.
        for: bad-value
      - confirm: Confirm that the service works through this tunneler.

  - id: story-tunnel-stopped
    title: Tunneler is shutting down cleanly
    category: tunnel
    severity: info
    program: tunnel
    operation: shut down
    texts:
      - {text: removing iptables '%s' link '%s' --> '%s', level: info} # tunnel/intercept/tproxy/tproxy_linux.go
    meaning: The tunneler removes its services and then its iptables rules.

  - id: tunnel-intercept-leftovers
    title: Tunneler could not fully clean up a service's intercept
    category: tunnel
    severity: info
    program: tunnel
    operation: stop intercepting a service
    texts:
      - failed to remove iptables rule for service %s # tunnel/intercept/tproxy/tproxy_linux.go
      - failed to remove route %s for service %s # tunnel/intercept/tproxy/tproxy_linux.go
      - failed to clean up intercept configuration # tunnel/intercept/tproxy/tproxy_linux.go
      - 'failed to stop intercepting service: %s' # tunnel/intercept/svcpoll.go
      - error stopping existing proxied service listeners # tunnel/intercept/proxy/proxy.go, from 1.7.0
      - failed to close TCP listener # tunnel/intercept/tproxy/tproxy_linux.go
      - failed to close UDP listener # tunnel/intercept/tproxy/tproxy_linux.go
    capture: [service, route, error]
    harmless-note: This is expected with `cannot assign requested address` and at shutdown.
    meaning: >-
      This is usually harmless. The tunneler removes a service's local address once per port or protocol, and only the
      first attempt succeeds.
    causes:
      - cause: The address had already been removed.
        if: {text: [cannot assign requested address]}
      - cause: The rule was already missing from the NF-INTERCEPT chain, as it is after a firewall reload.
        check: run `sudo iptables -t mangle -S NF-INTERCEPT`.
        if: {text: ['does a matching rule exist in that chain?']}
    steps:
      - repair: >-
          If other services on the same IP address stopped working, restart the tunneler. In 0.33 and later, removing
          one service also removes a shared address.
        command: '@restart ziti-router'
        run-on: the tunneler's host
        warning: restarting drops every connection through the tunneler and, on a router, those of its other clients.

  - id: tunnel-firewall-not-cleaned
    title: Tunneler left iptables rules or routes behind
    category: tunnel
    severity: info
    program: tunnel
    operation: shut down
    texts:
      - failed to unlink chain # tunnel/intercept/tproxy/tproxy_linux.go
      - failed to clear chain # tunnel/intercept/tproxy/tproxy_linux.go
      - failed to delete chain # tunnel/intercept/tproxy/tproxy_linux.go
      - failed to remove route for dns IP range '%s' on 'lo' # tunnel/intercept/tproxy/tproxy_linux.go, from 0.33.0
    capture: [chain, error]
    harmless-note: This is harmless if it is the host's only tunneler and will be restarted.
    meaning: >-
      At shutdown, the tunneler could not remove the NF-INTERCEPT chain or its DNS range from the loopback interface.
    causes:
      - cause: A second `tproxy` tunneler shares the chain, and stopping one removes the other's rules.
        check: run `ps -C ziti -o pid,args`.
      - cause: Something else, such as a firewall reload, had already removed the rules.
        check: run `sudo iptables -t mangle -S`.
    steps:
      - check: Check for a second tunneler.
        command: ps -C ziti -o pid,args
        expect: a `ziti tunnel` or `ziti router` process if there is one.
        run-on: the tunneler's host
      - case: one is running
        repair: Restart it to restore its rules.
        command: '@restart ziti-router'
        run-on: the tunneler's host
        warning: restarting drops every connection through the tunneler and, on a router, those of its other clients.
      - case: none is running and you need the intercepted addresses back
        check: List the leftover rules and addresses.
        command: sudo iptables -t mangle -S NF-INTERCEPT; ip addr show lo
        run-on: the tunneler's host
      - case: none is running and you need the intercepted addresses back
        repair: Start and stop the tunneler once more, which usually removes them.
        command: '@start ziti-router && sleep 20 && @stop ziti-router'
        run-on: the tunneler's host
        warning: >-
          the router rejoins the network while it runs, and stopping it drops any connections that it has picked up.

  - id: tunnel-source-address-not-set
    title: Tunneler could not expand an intercept.v1 template
    category: tunnel
    severity: warning
    program: tunnel
    operation: intercept a service
    texts:
      - failed interpreting source ip # tunnel/intercept/svcpoll.go
      - error interpreting dialOptions.identity # tunnel/intercept/svcpoll.go
    capture: [serviceId, serviceName, error]
    meaning: >-
      The service is still intercepted, but without that option. Without `sourceIp`, the server sees the hosting
      tunneler's address; without `dialOptions.identity`, dials do not target a specific terminator.
    causes:
      - id: unclosed
        cause: The template is missing a closing bracket.
        check: run `ziti edge list service configs <service> -j`.
        if: {text: ['unclosed $tunneler_id.appData[']}
        headline: 'Tunneler could not expand an intercept.v1 template: a closing bracket is missing'
      - cause: The tunneler could not fetch its identity from the controller.
        check: look for controller errors at the same time.
    steps:
      - check: Inspect `sourceIp` and `dialOptions.identity` in the service's `intercept.v1` config.
        command: ziti edge list service configs {serviceId} -j
        expect: a closing bracket for each opening one.
      - case: a template is malformed
        repair: Correct the template; tunnelers pick up the change automatically.
        command: '@edit-service-config {.config|the config name}'
        run-on: any host with the ziti CLI
        warning: this changes every service that uses the config.
      - case: otherwise
        repair: Restart the tunneler once the controller is reachable.
        command: '@restart ziti-router'
        run-on: the tunneler's host
        warning: restarting drops every connection through the tunneler and, on a router, those of its other clients.
        for: not unclosed
      - confirm: >-
          Connect to the service, and confirm that the intended server responds and sees the intended source address.
    see-also: >-
      Without `dialOptions.identity`, dials fail with `has no terminators for instanceId` if every host binds with a
      name.
