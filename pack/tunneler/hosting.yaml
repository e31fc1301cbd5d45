version: 1

signatures:
  - id: tunnel-no-host-config
    title: A service has no settings for hosting it
    category: tunnel
    severity: info
    program: tunnel
    attempt: host a service
    texts:
      - 'service is hostable but no compatible host config found. supported types: [%s, %s, %s]' # tunnel/intercept/svcpoll.go
    capture: [serviceId, serviceName]
    normal: For services that applications host themselves.
    meaning: This identity may host the service, but the service has no host config, so the tunneler does not host it.
    causes:
      - cause: the config was forgotten or removed
        check: ziti edge list service configs SERVICE
      - cause: 'an application should host it with an SDK: then all is well'
    steps:
      - do: Unless an application hosts the service itself, see which configurations the service has.
        command: ziti edge list service configs {serviceId}
        machine: any machine where you are logged in
      - do: Create a `host.v1` configuration from a file that names protocol, address and port of the server.
        command: ziti edge create config {.config|its configuration file} host.v1 -f {.config|its configuration file}.json
        machine: any machine where you are logged in
      - do: Attach it. The host reads it by itself.
        command: ziti edge update service {serviceId} --configs {.old-config},{.config|the name of the configuration}
        machine: any machine where you are logged in
        danger: >-
          The list replaces the old one. Name every configuration that the service should keep, or clients no longer reach
          it.
      - do: >-
          If nothing else hosts with this identity, you can remove its Bind permission instead: change the role attributes
          or the policy.
        command: ziti edge list identity service-policies {.identity}
        machine: any machine where you are logged in
        danger: Other identities and services under the same policy lose their permission too.
    beside: ziti-edge-tunnel says the same only at DEBUG.

  - id: tunnel-host-source-address-failed
    title: The host cannot take on the callers' addresses
    category: tunnel
    severity: error
    program: tunnel
    attempt: host a service
    texts:
      - 'failed to add local route for allowed source address ''%s'': %s' # tunnel/intercept/hosting.go
      - 'failed adding routes for allowed source addresses: %s' # tunnel/intercept/hosting.go
    capture: [service]
    meaning: >-
      The service's `host.v1` has `allowedSourceAddresses`. For these the host must add addresses to its loopback
      interface, and that failed: this host does not host the service.
    causes:
      - cause: '`netlink receive: operation not permitted`: CAP_NET_ADMIN is missing; needed here even in `host` mode'
        check: systemctl show ziti-router -p AmbientCapabilities
      - cause: '`failed to parse allowed source address`: it is neither an IP address nor a network'
        check: ziti edge list service configs SERVICE -j
      - cause: '`not implemented on this operating system`: only Linux can do it'
    steps:
      - do: Read the reason at the end of the line.
      - do: >-
          With `operation not permitted`, give the rights to a router from a package: in the editor that opens, write
          `AmbientCapabilities=CAP_NET_ADMIN CAP_NET_BIND_SERVICE` under `[Service]`. In a container use `user: root` and
          `cap_add: [NET_ADMIN]`; run `ziti tunnel` as root.
        command: sudo systemctl edit ziti-router
        machine: the tunneler's host, for a packaged router
        danger: Do not change the other lines of that file.
      - do: Then restart the tunneler.
        command: sudo systemctl restart ziti-router
        machine: the tunneler's host, for a packaged router
        danger: >-
          Every connection through this tunneler ends, on a router those of other devices too. Programs must connect again.
      - do: >-
          Or correct `allowedSourceAddresses` in the service's `host.v1` configuration, or remove it if the server does
          not need to see the clients' addresses.
        command: ziti edge list service configs {.service} -j
        machine: any machine where you are logged in
        danger: 'Without it, clients whose configuration has `sourceIp` are refused: remove that as well.'
    beside: >-
      In a text log `service` may be a memory address (0xc…); the name is in `Hosting newly available service` just
      before. No second line says that the service is not hosted; `ziti edge list service terminators SERVICE` shows it.

  - id: tunnel-host-config-invalid
    title: The settings for hosting a service are wrong
    category: tunnel
    severity: error
    program: tunnel
    attempt: host a service
    texts:
      - configuration specifies 'ForwardProtocol` with zero-lengh 'AllowedProtocols' # tunnel/intercept/hosting.go
      - configuration specifies 'ForwardAddress` with zero-lengh 'AllowedAddresses' # tunnel/intercept/hosting.go
      - configuration specifies 'ForwardPort` with zero-length 'AllowedPortRanges' # tunnel/intercept/hosting.go
      - service is hostable but unable to decode server config of type %s # tunnel/intercept/svcpoll.go
      - failed to parse 'From' address translation '%s' # tunnel/intercept/hosting.go, from 1.6.1
      - failed to parse 'To' address translation '%s' # tunnel/intercept/hosting.go, from 1.6.1
      - failed to setup options # tunnel/intercept/hosting.go
    capture: [service, serviceId, serviceName, error]
    meaning: >-
      This host does not host the service, because its `host.v1` or `host.v2` configuration contradicts itself or has a
      value that cannot be used.
    causes:
      - cause: >-
          `zero-lengh`, `zero-length`: `forwardAddress`, `forwardPort` or `forwardProtocol` is set, but the list of what is
          allowed is empty
        check: ziti edge list service configs SERVICE -j
      - cause: '`unable to decode`: a value of the wrong kind, for example a port as text'
        check: '`error`; ziti edge list service configs SERVICE -j'
      - cause: '`address translation`: `from` or `to` in `forwardAddressTranslations` is no IP address'
        check: ziti edge list service configs SERVICE -j
      - cause: '`failed to setup options`: a template in `listenOptions.identity` has no closing bracket'
        check: ziti edge list service configs SERVICE -j
    steps:
      - do: See the service's `host.v1` or `host.v2` configuration.
        command: ziti edge list service configs {.service} -j
        machine: any machine where you are logged in
      - do: Save the configuration that is wrong to a file.
        command: ziti edge show config {.config|the name of the configuration} > config.json
        machine: any machine where you are logged in
      - do: Correct the file and write it back. The host reads the change by itself.
        command: ziti edge update config {.config|the name of the configuration} -f config.json
        machine: any machine where you are logged in
        danger: The file replaces the whole configuration, for every service that uses it. Keep a copy of the old one.
    beside: >-
      In a text log `service` may be a memory address (0xc…); the name is in `Hosting newly available service` just
      before.

  - id: tunnel-host-address-not-translated
    title: A rule for changing addresses cannot be applied
    category: tunnel
    severity: warning
    program: tunnel
    attempt: connect to the server behind a service
    texts:
      - failed to translate address %s # tunnel/intercept/hosting.go, from 1.6.1
    capture: [error]
    meaning: >-
      A rule in `forwardAddressTranslations` fits the address that the client asked for but cannot be applied. The host tries
      the next rule and, without one, connects to the untranslated address.
    causes:
      - cause: '`from` is an IPv6 address and `to` an IPv4 address'
        check: ziti edge list service configs SERVICE -j
    steps:
      - do: See `forwardAddressTranslations` in the service's `host.v1` configuration.
        command: ziti edge list service configs {.service} -j
        machine: any machine where you are logged in
      - do: Save the configuration that is wrong to a file.
        command: ziti edge show config {.config|the name of the configuration} > config.json
        machine: any machine where you are logged in
      - do: Correct the rule and write it back. The host reads the change by itself.
        command: ziti edge update config {.config|the name of the configuration} -f config.json
        machine: any machine where you are logged in
        danger: The file replaces the whole configuration, for every service that uses it. Keep a copy of the old one.
    beside: 'In the other case, `from` IPv4 and `to` IPv6, there is no line: the host connects to a wrong address.'

  - id: tunnel-host-identity-unknown
    title: 'A service is not offered: the controller was silent'
    category: tunnel
    severity: error
    program: tunnel
    attempt: host a service
    texts:
      - error getting current identity information # tunnel/intercept/svcpoll.go
    capture: [service, error]
    meaning: >-
      `ziti tunnel` could not ask the controller about its own identity, tried for five minutes and gave up: this host
      does not host the service until the service changes or the tunneler is restarted. During those minutes it set up no
      other service either.
    causes:
      - cause: the controller could not be reached, or refused the login, when the tunneler started
        check: the lines of those minutes
    steps:
      - do: See whether the controller answers.
        command: curl -k https://{.controller|the host of the controller}/edge/client/v1/version
        machine: the tunneler's host
      - do: See whether the host hosts the service by now.
        command: ziti edge list service terminators '{service}'
        machine: any machine where you are logged in
      - do: If not, restart `ziti tunnel` in the same way as you started it, once the controller answers.
        machine: the tunneler's host
        danger: Connections through this program end and must be made again.
    beside: '`ziti edge list service terminators SERVICE` shows whether the host is there.'

  - id: tunnel-host-offer-failed
    title: A service could not be offered by this host
    category: tunnel
    severity: error
    program: tunnel
    attempt: host a service
    texts:
      - error listening for service # tunnel/intercept/svcpoll.go
    capture: [service, error]
    meaning: >-
      This host could not host the service, and the tunneler does not try again until the service changes or it is
      restarted.
    causes:
      - cause: '`service ''…'' not found`: the Bind permission was removed at that moment'
        check: ziti edge policy-advisor identities IDENTITY SERVICE -q
      - cause: the login was lost or refused
        check: errors of the login next to it
    steps:
      - do: 'See whether this identity may host the service: `Bind: Y`.'
        command: ziti edge policy-advisor identities {.identity} '{service}' -q
        machine: any machine where you are logged in
      - do: 'Then restart `ziti tunnel` in the same way as you started it: it does not try again by itself.'
        machine: the tunneler's host
        danger: Connections through this program end and must be made again.
    beside: Written twice for one failure.

  - id: tunnel-host-health-checks-invalid
    title: A hosted server is not checked
    category: tunnel
    severity: warning
    program: tunnel
    attempt: host a service
    texts:
      - error setting up health checks # tunnel/intercept/svcpoll.go
      - invalid health check action %s # tunnel/health/checks.go
    capture: [service, error]
    meaning: >-
      The host hosts the service, but without its health checks: clients are sent here even if the server is down. With
      several entries in `host.v2`, those after this one are not hosted.
    causes:
      - cause: an action is not one of `mark healthy`, `mark unhealthy`, `send event`, `increase cost N`, `decrease cost N`
        check: ziti edge list service configs SERVICE -j
    steps:
      - do: See `portChecks` and `httpChecks` in the service's host configuration.
        command: ziti edge list service configs '{service}' -j
        machine: any machine where you are logged in
      - do: Save the configuration that is wrong to a file.
        command: ziti edge show config {.config|the name of the configuration} > config.json
        machine: any machine where you are logged in
      - do: Correct the action and write it back. The host reads the change by itself.
        command: ziti edge update config {.config|the name of the configuration} -f config.json
        machine: any machine where you are logged in
        danger: The file replaces the whole configuration, for every service that uses it. Keep a copy of the old one.
    beside: >-
      If the configuration has `allowedSourceAddresses`, the host also gives up those addresses: connections that use the
      client's address then fail.

  - id: tunnel-health-check-failed
    title: The server behind a service does not answer
    category: tunnel
    severity: warning
    program: tunnel
    attempt: check the server behind a service
    texts:
      - health check failed # tunnel/health/health.go
    capture: [name, error]
    normal: While the server that is checked restarts, if a later check passes.
    harmless:
      - {lasts: 5m, same: [name]}
    meaning: >-
      The host's own check says that the server behind the service does not answer. As the host config says, this host is then
      marked failed or made more expensive, so that others are preferred.
    causes:
      - cause: the server is down or slow
      - cause: the check's address or expected answer is wrong
        check: ziti edge list service configs SERVICE -j
    steps:
      - do: Connect to the server from this host.
        command: nc -vz {.address} {.port}
        machine: the tunneler's host
      - do: Start the server, or make it reachable from this host.
      - do: If the server works, correct the check in the host configuration of the service.
        command: ziti edge list service configs {.service} -j
        machine: any machine where you are logged in
    beside: '`ziti edge list terminators` shows precedence `failed` or a higher cost.'

  - id: tunnel-health-not-reported
    title: The network does not know the state of a server
    category: tunnel
    severity: warning
    program: tunnel
    attempt: check the server behind a service
    texts:
      - error sending health event # tunnel/health/health.go
      - error updating cost/precedence on service # tunnel/health/health.go
      - health check result dropped! # tunnel/health/health.go
    capture: [service, hostContext, isHealth, nextCost, nextPrecedence, error]
    normal: Single lines around restarts.
    harmless:
      - {lasts: 5m, same: [service]}
    meaning: >-
      A health check changed its result, but the network does not know: clients may still be sent to a server that is
      down, or not to one that works again.
    causes:
      - cause: the connection to the edge router or controller was lost at that moment
        check: errors next to it
    steps:
      - do: Wait some minutes, then see cost and precedence of the service. They are sent again with the next check.
        command: ziti edge list service terminators '{service}'
        machine: any machine where you are logged in
      - do: If the state is still wrong, restart the host.
        command: sudo systemctl restart ziti-router
        machine: the tunneler's host, for a packaged router
        danger: >-
          Every connection through this tunneler ends, on a router those of other devices too. Programs must connect again.

  - id: tunnel-host-allowed-address-invalid
    title: An allowed address of a service is written wrongly
    category: tunnel
    severity: warning
    program: tunnel
    attempt: connect to the server behind a service
    texts:
      - failed to parse allowed address # tunnel/entities/service.go
    capture: [error]
    meaning: >-
      An entry of `allowedAddresses` in the host configuration is left out, because it begins with a star but is no wildcard.
      Clients that ask for such names are refused with `is not in allowed addresses`.
    causes:
      - cause: a wildcard must be `*` or `*.domain`; `*domain` is neither
        check: ziti edge list service configs SERVICE -j
    steps:
      - do: See `allowedAddresses` in the service's host configuration.
        command: ziti edge list service configs {.service} -j
        machine: any machine where you are logged in
      - do: Save the configuration that is wrong to a file.
        command: ziti edge show config {.config|the name of the configuration} > config.json
        machine: any machine where you are logged in
      - do: Correct the entry and write it back. The host reads the change by itself.
        command: ziti edge update config {.config|the name of the configuration} -f config.json
        machine: any machine where you are logged in
        danger: The file replaces the whole configuration, for every service that uses it. Keep a copy of the old one.
    beside: >-
      Other mistakes give no line: a value that is no IP address or network counts as a host name, for example
      10.0.0.0/33.

  - id: tunnel-hosted-server-dial-failed
    title: The hosted server does not answer
    category: tunnel
    severity: error
    program: tunnel
    attempt: connect to the server behind a service
    texts:
      - {text: dial failed, file: tunnel/provider.go}
      - complete accept success failed # tunnel/provider.go
    capture: [service, error]
    normal: '`complete accept success failed` now and then, when programs are stopped while they connect.'
    harmless:
      - {when: {msg: complete accept success failed}}
      - {lasts: 5m, same: [service]}
    meaning: >-
      A client reached this host, but the connection to the server behind the service failed (`dial failed`), or the
      client had left when it succeeded (`complete accept success failed`).
    causes:
      - cause: '`connection refused`, `i/o timeout`, `no such host`: the server is down, elsewhere or behind a firewall'
        check: 'from this host: nc -vz ADDRESS PORT'
      - cause: >-
          `is not in allowed addresses`, `port ranges`, `protocols`: the client's intercept covers more than the host
          configuration allows
        check: ziti edge list service configs SERVICE -j
      - cause: >-
          `required but not provided`: the host configuration forwards what the client asks for, and the client did not say
          where it wants to go
        check: ziti edge list service configs SERVICE -j
      - cause: >-
          `bind: cannot assign requested address`: the client's address is passed on (`sourceIp`), but
          `allowedSourceAddresses` does not cover it
        check: ziti edge list service configs SERVICE -j
      - cause: >-
          `complete accept success failed`: the client gave up because the server took too long; 5 seconds unless set
          otherwise
        check: how long the server takes to accept
    steps:
      - do: Connect to the server from this host.
        command: nc -vz {.address} {.port}
        machine: the tunneler's host
      - do: If that fails, start the server, or open the firewall between this host and the server.
      - do: >-
          If it works, compare the address, port and protocol in `error` with the host configuration of the service, and
          correct that.
        command: ziti edge list service configs '{service}' -j
        machine: any machine where you are logged in
    beside: The client gets the error's text, after `rejected by application`.

  - id: tunnel-session-not-prepared
    title: A service could not be prepared in advance
    category: tunnel
    severity: info
    program: tunnel
    attempt: intercept a service
    texts:
      - failed to acquire network session # tunnel/provider.go
    capture: [error]
    normal: If connections work.
    meaning: '`ziti tunnel proxy` still opens its port and asks again at the first connection.'
    causes:
      - cause: the service may not be dialled, or no edge router is available for it
        check: ziti edge policy-advisor identities IDENTITY SERVICE -q
    steps:
      - do: 'Only if connections fail: see whether this identity may use the service, and over which routers.'
        command: ziti edge policy-advisor identities {.identity} {.service} -q
        machine: any machine where you are logged in
