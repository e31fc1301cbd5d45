# Hosting errors in ziti tunnel and a router's built-in tunneler.
version: 1

signatures:
  - id: tunnel-no-host-config
    title: Service has no host config
    category: tunnel
    severity: info
    program: tunnel
    operation: host a service
    texts:
      - 'service is hostable but no compatible host config found. supported types: [%s, %s, %s]' # tunnel/intercept/svcpoll.go
      - 'service %s is hostable but no server config of type %s is available' # tunnel/intercept, until 0.19
    capture: [serviceId, serviceName]
    harmless-note: This is expected for services hosted by an SDK application.
    meaning: The identity has Bind permission, but the tunneler cannot host a service without a host config.
    causes:
      - cause: The host config was never attached or was removed.
        check: run `ziti edge list service configs <service>`.
      - cause: An SDK application hosts the service, so no config is needed.
    steps:
      - check: List the service's configs.
        command: ziti edge list service configs {serviceId}
        expect: none of type host.v1 or host.v2. Note the names of the others.
      - case: this identity should not host the service
        check: Find the policy that grants it Bind permission, and change that policy or the identity's role attributes.
        command: ziti edge list identity service-policies {.identity} -j
        warning: changing the policy also affects every other identity and service that it covers.
      - case: otherwise
        repair: Add a host config.
        recipe: recipe-add-host-config
        with: {service: '{serviceId}'}
    see-also: ziti-edge-tunnel logs this only at DEBUG level.

  - id: tunnel-host-source-address-failed
    title: Tunneler cannot add routes for allowedSourceAddresses
    category: tunnel
    severity: error
    program: tunnel
    operation: host a service
    texts:
      - 'failed to add local route for allowed source address ''%s'': %s' # tunnel/intercept/hosting.go
      - 'failed adding routes for allowed source addresses: %s' # tunnel/intercept/hosting.go
    capture: [service]
    meaning: >-
      The service's `host.v1` config requires these addresses on the loopback interface. Adding them failed, so the
      tunneler is not hosting the service.
    causes:
      - id: operation-not-permitted
        cause: The process is missing CAP_NET_ADMIN, which this option needs even in `host` mode.
        check: run `systemctl show ziti-router -p AmbientCapabilities`.
        if: {text: ['netlink receive: operation not permitted']}
      - cause: An `allowedSourceAddresses` entry is not a valid IP address or CIDR.
        check: run `ziti edge list service configs <service> -j`.
        if: {text: [failed to parse allowed source address]}
      - id: other-os
        cause: This option is supported only on Linux.
        if: {text: [not implemented on this operating system]}
    steps:
      - repair: >-
          Grant the router these capabilities. In a container, use `user: root` and `cap_add: [NET_ADMIN]` instead;
          run `ziti tunnel` as root.
        command: '@allow-interception ziti-router'
        run-on: the tunneler's host
        warning: the addresses then become local, so this host can no longer reach real machines that have them.
        for: operation-not-permitted
        risky: true
      - repair: Restart the tunneler.
        command: '@restart ziti-router'
        run-on: the tunneler's host
        warning: restarting drops every connection through the tunneler and, on a router, those of its other clients.
        for: operation-not-permitted
      - check: Inspect `allowedSourceAddresses` in the service's host config.
        command: ziti edge list service configs {.service} -j
        expect: the config's name, and only IP addresses or CIDRs in that list.
        for: not other-os or operation-not-permitted
      - repair: >-
          Correct `allowedSourceAddresses` in `host.v1`, or remove it if the backend does not need client addresses.
        command: '@edit-service-config {.config|the config name}'
        run-on: any host with the ziti CLI
        warning: if you remove it, also remove `sourceIp` from the intercept config, or those clients will be rejected.
        for: not other-os
      - repair: Host the service on Linux, or remove `allowedSourceAddresses` from `host.v1`.
        warning: >-
          if you remove it, also remove `sourceIp` from the intercept config, or those clients will be rejected.
        for: other-os
      - confirm: Confirm that the service is hosted.
        command: ziti edge list service terminators {.service,serviceId|the service}
        expect: a terminator for this host within 3 minutes.
    see-also: >-
      In text logs, `service` may be a pointer (0xc…); the preceding `Hosting newly available service` gives the name.
      Use `ziti edge list service terminators SERVICE` to see whether it is hosted.

  - id: tunnel-host-config-invalid
    title: 'Tunneler cannot host a service: invalid host config'
    category: tunnel
    severity: error
    program: tunnel
    operation: host a service
    texts:
      - configuration specifies 'ForwardProtocol` with zero-lengh 'AllowedProtocols' # tunnel/intercept/hosting.go
      - configuration specifies 'ForwardAddress` with zero-lengh 'AllowedAddresses' # tunnel/intercept/hosting.go
      - configuration specifies 'ForwardPort` with zero-length 'AllowedPortRanges' # tunnel/intercept/hosting.go
      - service is hostable but unable to decode server config of type %s # tunnel/intercept/svcpoll.go
      - failed to parse 'From' address translation '%s' # tunnel/intercept/hosting.go, from 1.6.1
      - failed to parse 'To' address translation '%s' # tunnel/intercept/hosting.go, from 1.6.1
      - failed to setup options # tunnel/intercept/hosting.go
    capture: [service, serviceId, serviceName, error]
    meaning: The service's `host.v1` or `host.v2` config is inconsistent or contains an invalid value.
    causes:
      - cause: The config sets `forwardAddress`, `forwardPort` or `forwardProtocol` with an empty allow list.
        check: run `ziti edge list service configs <service> -j`.
        if: {text: [zero-lengh, zero-length]}
      - cause: The value that `error` names is malformed, such as the duration `1m30` instead of `1m30s`.
        check: run `ziti edge list service configs <service> -j`.
        if: {text: [unable to decode]}
      - cause: A `from` or `to` value in `forwardAddressTranslations` is not an IP address.
        check: run `ziti edge list service configs <service> -j`.
        if: {text: [address translation]}
      - cause: A template in `listenOptions.identity` is missing its closing bracket.
        check: run `ziti edge list service configs <service> -j`.
        if: {text: [failed to setup options]}
    steps:
      - check: Inspect the service's host config.
        command: ziti edge list service configs {.service,serviceId} -j
        expect: the config's name, and the value that the error rejects.
      - repair: Correct the invalid config; the tunneler picks up the change automatically.
        command: '@edit-service-config {.config|the config name}'
        run-on: any host with the ziti CLI
        warning: this changes every service that uses the config.
      - confirm: Confirm that the service is hosted.
        command: ziti edge list service terminators {.service,serviceId|the service}
        expect: a terminator for this host within 3 minutes.
    see-also: >-
      In text logs, `service` may be a pointer (0xc…); the preceding `Hosting newly available service` gives the name.

  - id: tunnel-host-address-not-translated
    title: Tunneler failed to translate a forwarded address
    category: tunnel
    severity: warning
    program: tunnel
    operation: connect to a backend server
    texts:
      - failed to translate address %s # tunnel/intercept/hosting.go, from 1.6.1
    capture: [error]
    meaning: >-
      A matching `forwardAddressTranslations` rule could not be applied. The tunneler tries the next rule, then falls
      back to the original address.
    causes:
      - cause: The rule translates from IPv6 to IPv4.
        check: run `ziti edge list service configs <service> -j`.
    steps:
      - check: Inspect `forwardAddressTranslations` in the service's `host.v1` config.
        command: ziti edge list service configs {.service} -j
        expect: the config's name, and the same IP version in each rule's `from` and `to`.
      - repair: If a rule is wrong, correct it; the tunneler picks up the change automatically.
        command: '@edit-service-config {.config|the config name}'
        run-on: any host with the ziti CLI
        warning: this changes every service that uses the config.
      - confirm: Connect to the service from a client, and confirm that the intended server responds.
    see-also: A rule from IPv4 to IPv6 logs nothing, but connects to the wrong address.

  - id: tunnel-host-identity-unknown
    title: Tunneler could not fetch its identity to host a service
    category: tunnel
    severity: error
    program: tunnel
    operation: host a service
    texts:
      - error getting current identity information # tunnel/intercept/svcpoll.go
    capture: [service, error]
    meaning: >-
      `ziti tunnel` gave up after five minutes, during which it set up no other services. It will not host this
      service until the service changes or the tunneler restarts.
    causes:
      - cause: The controller was unreachable or rejected authentication at startup.
        check: read the preceding five minutes of the log.
    steps:
      - repair: Restore the tunneler's connection to the controller.
        recipe: inner-error
      - repair: If the service still has no terminator, restart `ziti tunnel` once the controller responds.
        run-on: the tunneler's host
        warning: restarting drops all connections through the tunneler.
      - confirm: Confirm that the service is hosted.
        command: ziti edge list service terminators {.service,serviceId|the service}
        expect: a terminator for this host within 3 minutes.

  - id: tunnel-host-offer-failed
    title: Tunneler failed to bind a service
    category: tunnel
    severity: error
    program: tunnel
    operation: host a service
    texts:
      - error listening for service # tunnel/intercept/svcpoll.go
    capture: [service, error]
    meaning: The tunneler does not retry until the service changes or the tunneler restarts.
    causes:
      - cause: The service was no longer in the identity's list when the tunneler tried to bind it.
        check: run `ziti edge policy-advisor identities <identity> <service> -q`.
        if: {text: [service '…' not found]}
      - cause: The API session was lost, or authentication failed.
        check: look for authentication errors nearby.
    steps:
      - check: Check the identity's access to the service.
        command: ziti edge policy-advisor identities {.identity} '{service}' -q
        expect: 'OKAY and "Bind: Y".'
        for: no-service-policy
      - repair: 'If it shows `Bind: N` for the identity that should host the service, create a Bind policy.'
        command: '@create-service-policy {.identity}-{service}-bind Bind @{.identity} @{service}'
        warning: verify the identity first, because it will receive the service's traffic.
        risky: true
      - repair: Restart `ziti tunnel` to retry the bind.
        run-on: the tunneler's host
        warning: restarting drops all connections through the tunneler.
      - confirm: Confirm that the service is hosted.
        command: ziti edge list service terminators {.service,serviceId|the service}
        expect: a terminator for this host within 3 minutes.
    see-also: Each failure is logged twice.

  - id: tunnel-host-health-checks-invalid
    title: Tunneler could not set up a service's health checks
    category: tunnel
    severity: warning
    program: tunnel
    operation: host a service
    texts:
      - error setting up health checks # tunnel/intercept/svcpoll.go
      - invalid health check action %s # tunnel/health/checks.go
    capture: [service, error]
    meaning: >-
      The service is hosted without health checks, so it receives dials even when the backend is down. In a `host.v2`
      config, any later entries are not hosted.
    causes:
      - cause: >-
          A health check action is not one of `mark healthy`, `mark unhealthy`, `send event`, `increase cost N` or
          `decrease cost N`, with N from 1 to 65535.
        check: run `ziti edge list service configs <service> -j`.
        if: {text: [invalid health check action, invalid action]}
      - cause: A health check has an invalid value, such as a malformed `url`.
        if: {not-text: [invalid health check action, invalid action]}
    steps:
      - check: Inspect `portChecks` and `httpChecks` in the service's host config.
        command: ziti edge list service configs '{service}' -j
        expect: the config's name, and the value that the error rejects.
      - repair: If a check has that value, correct it; the tunneler picks up the change automatically.
        command: '@edit-service-config {.config|the config name}'
        run-on: any host with the ziti CLI
        warning: this changes every service that uses the config.
      - confirm: Confirm that the tunneler hosts the service again without logging this error.
    see-also: >-
      The tunneler also removes any `allowedSourceAddresses`, so connections that use the client's source address
      fail.

  - id: tunnel-health-check-failed
    title: Backend server failed its health check
    resolved-headline: Backend server of {services|a service} failed its health check for {duration}
    category: tunnel
    severity: warning
    program: tunnel
    operation: run a service health check
    texts:
      - health check failed # tunnel/health/health.go
    capture:
      name: name
      error: error
      service-name: {field: name, regex: '^(.+)_\d+_\d+$'}
    harmless-note: This is expected while the backend restarts, provided that a later check passes.
    retried: {subject: [name]}
    meaning: >-
      Depending on the host config, the tunneler marks its terminator as failed or raises its cost, so that other
      terminators are preferred.
    resolved-meaning: Depending on the host config, dials preferred other terminators while the check was failing.
    causes:
      - cause: The backend server is down or slow.
        check: the error is connection refused, no route to host or a timeout.
      - cause: The health check has the wrong address or expected response.
        check: run `ziti edge list service configs <service> -j`.
    steps:
      - check: Test the connection to the backend server.
        command: '@test-port {.host} {.port}'
        expect: a successful connection. "Refused" means that nothing listens there, and a timeout suggests a firewall.
        run-on: the tunneler's host
        for: connect-fails
      - case: the connection fails
        repair: Start the backend server, or restore connectivity to it.
        for: [connect-fails, server-down]
      - case: the backend is healthy
        check: Compare `portChecks` and `httpChecks` in the service's host config with the server.
        command: ziti edge list service configs {.service,service-name} -j
        expect: the config's name, and the server's address and response in each check.
      - case: the backend is healthy
        repair: Correct the health check.
        command: '@edit-service-config {.config|the config name}'
        run-on: any host with the ziti CLI
        warning: this changes every service that uses the config.
      - confirm: After the next health check, confirm that the tunneler no longer logs `health check failed`.
    see-also: '`ziti edge list terminators` shows precedence `failed` or a higher cost.'

  - id: tunnel-health-not-reported
    title: Tunneler could not report a health check result
    category: tunnel
    severity: warning
    program: tunnel
    operation: run a service health check
    texts:
      - error sending health event # tunnel/health/health.go
      - error updating cost/precedence on service # tunnel/health/health.go
      - health check result dropped! # tunnel/health/health.go
    capture: [service, hostContext, isHealth, nextCost, nextPrecedence, error]
    harmless-note: Isolated occurrences are expected during restarts.
    retried: {subject: [service]}
    meaning: >-
      A health event, check result or terminator update was lost. If the terminator's cost and precedence are now
      stale, dials may go to a failed backend or avoid one that has recovered.
    causes:
      - cause: The connection to the edge router or controller was down.
        check: look for connection errors nearby.
        if: {not-text: [result dropped]}
      - cause: Health check results arrived faster than the tunneler could process them.
        if: {text: [result dropped]}
    steps:
      - check: Review the terminator's cost and precedence after the next health check.
        command: ziti edge list service terminators '{service}'
        expect: a raised cost or the precedence `failed` only if the backend is down.
      - repair: If they are still wrong, restart the hosting tunneler.
        command: '@restart ziti-router'
        run-on: the tunneler's host
        warning: restarting drops every connection through the tunneler and, on a router, those of its other clients.
      - confirm: List the terminators again, and confirm that they reflect the backend's health.

  - id: tunnel-host-allowed-address-invalid
    title: Host config has an invalid wildcard in allowedAddresses
    category: tunnel
    severity: warning
    program: tunnel
    operation: connect to a backend server
    texts:
      - failed to parse allowed address # tunnel/entities/service.go
    capture: [error]
    meaning: The tunneler ignores the entry, so dials to those names fail with `is not in allowed addresses`.
    causes:
      - cause: The entry has the form `*domain` instead of `*` or `*.domain`.
        check: run `ziti edge list service configs <service> -j`.
    steps:
      - check: Inspect `allowedAddresses` in the service's host config.
        command: ziti edge list service configs {.service} -j
        expect: the config's name, and an entry such as `*example.com`, which should be `*.example.com`.
      - repair: Correct the entry; the tunneler picks up the change automatically.
        command: '@edit-service-config {.config|the config name}'
        run-on: any host with the ziti CLI
        warning: this changes every service that uses the config.
      - confirm: Confirm the fix by connecting from a client to a name that the entry covers.
    see-also: Other invalid entries, such as 10.0.0.0/33, are silently treated as hostnames.

  - id: tunnel-hosted-server-dial-failed
    title: Hosting tunneler failed to connect to the backend server
    category: tunnel
    severity: error
    program: tunnel
    operation: connect to a backend server
    texts:
      - {text: dial failed, file: tunnel/provider.go}
    capture: [service, error]
    harmless-note: This is expected while the backend server restarts.
    retried: {subject: [service], success: [dial-reached-tunnel-server]}
    meaning: A dial reached this tunneler, but the connection to the backend server did not complete.
    resolved-meaning: Dials reached this tunneler, but the connections to the backend server did not complete.
    causes:
      - cause: The fault is between this host and the server's address, and not in the overlay.
        check: run `nc -vz <address> <port>` from the tunneler's host.
        if: {text: [connection refused, i/o timeout, no such host]}
      - cause: The intercept config covers more than the host config allows.
        check: run `ziti edge list service configs <service> -j`.
        if: {text: [is not in allowed addresses, port ranges, protocols]}
      - id: required-but-not
        cause: The host config forwards the client's destination, but the client did not provide one.
        check: run `ziti edge list service configs <service> -j`.
        if: {text: [required but not provided]}
      - id: bind-cannot-assign
        cause: The client's `sourceIp` is not a local address. The tunneler adds only those in `allowedSourceAddresses`.
        check: run `ziti edge list service configs <service> -j`.
        if: {text: ['bind: cannot assign requested address']}
      - {id: not-in-allowed, if: {text: [is not in allowed, cannot assign requested address]}}
    steps:
      - repair: >-
          If the source address is intended, add it to `allowedSourceAddresses`. Otherwise, remove `sourceIp` from the
          intercept config.
        warning: >-
          allowed source addresses become local on this host, which can then no longer reach real machines that have
          them.
        for: bind-cannot-assign
        risky: true
      - check: Test the connection to the backend server.
        command: '@test-port {.address} {.port}'
        expect: a successful connection. "Refused" means that nothing listens there, and a timeout suggests a firewall.
        run-on: the tunneler's host
        for: [not required-but-not or not-in-allowed, connect-fails]
      - repair: If the test fails, start the server, or fix the firewall or DNS.
        for: [not required-but-not or not-in-allowed, connect-fails, server-down]
      - check: If the server is not at fault, compare the destination in the error with the service's host config.
        command: ziti edge list service configs '{service}' -j
        expect: the server's address, port and protocol, either fixed or in the `allowed` lists.
      - repair: If the config is wrong, correct it.
        command: '@edit-service-config {.config|the config name}'
        run-on: any host with the ziti CLI
        warning: >-
          this changes every service that uses the config, and their clients gain access to any destination that you
          add.
    see-also: The client receives the same error after `failed to establish connection with terminator address`.

  - id: tunnel-hosted-dial-not-confirmed
    title: Hosting tunneler could not confirm a dial to the router
    category: tunnel
    severity: info
    program: tunnel
    texts:
      - complete accept success failed # tunnel/provider.go
    capture: [service, error]
    harmless-note: This is expected occasionally, when clients exit while connecting.
    meaning: The tunneler connected to the backend server, but could not complete the dial and closed both connections.
    causes:
      - cause: The client exited, or the connection to the edge router closed.
      - cause: The backend took longer to accept than the router waits, which is at most 5 seconds.
        check: time a direct connection to the backend.
    steps:
      - check: If it is frequent, check whether the backend is slow to accept; a longer client timeout does not help.
    samples:
      match: ['{"error":"connection closed","level":"error","msg":"complete accept success failed","service":"wiki"}']

  - id: tunnel-session-not-prepared
    title: Tunneler could not prefetch a service session
    category: tunnel
    severity: info
    program: tunnel
    operation: intercept a service
    texts:
      - failed to acquire network session # tunnel/provider.go
    capture: [error]
    harmless-note: This is harmless if connections succeed.
    meaning: '`ziti tunnel proxy` still opens its port and retries on the first connection.'
    causes:
      - cause: The identity has no Dial permission or no edge router for the service.
        check: run `ziti edge policy-advisor identities <identity> <service> -q`.
    steps:
      - check: If connections fail, check the identity's permissions and routers for the service.
        command: ziti edge policy-advisor identities {.identity} {.service} -q
        expect: 'OKAY, with `Dial: Y` for a client or `Bind: Y` for a host. An ERROR row says what is missing.'
        for: no-service-policy or no-router-policy or router-offline
