# Steps for a controller or router that a provider runs. The value `hosted` in defaults.yaml recognizes its name.
version: 1

recipes:
  - id: recipe-reach-hosted-server
    title: Reach a hosted controller or router
    inline: true
    steps:
      - check: Find out what keeps the connection in your own network. The error names a proxy or a private address.
        command: '@resolve {host}'
        expect: a public address.
        run-on: the affected host
        if: {known: diverted}
      - case: the address is private
        repair: Remove the entry for that name from the hosts file, the DNS server or the tunneler's intercepts.
        command: '@change-resolver'
        if: {known: diverted}
      - case: otherwise
        repair: Restore the proxy, or correct the process's proxy setting.
        command: '@change-unit'
        if: {known: diverted}
      - check: Check the host's routes.
        command: '@show-routes'
        expect: a default route.
        run-on: the affected host
        if: {known: no-route, unknown: diverted}
      - case: the error names an IPv6 address, and the host or its container has only IPv4
        repair: Find out why the name's IPv4 address is not used, or enable IPv6 there.
        if: {known: no-route, unknown: diverted}
      - case: otherwise
        repair: Reconnect the cable, Wi-Fi or VPN, or restore the default route or the gateway's uplink.
        if: {known: no-route, unknown: diverted}
      - check: Check the hosted server's name and port, and repeat that on another network, such as a phone's hotspot.
        command: |-
          @resolve {host};
          @test-port {host} {port|the port}
        expect: an address and a connection.
        run-on: the affected host
        if: {unknown: [diverted, no-route]}
      - case: the name resolves only on the other network
        repair: Give the host a working DNS server, or exempt the name from DNS filtering.
        if: {unknown: [diverted, no-route]}
      - case: the name resolves on neither
        repair: >-
          Ask the network's operator for the current name. Correct it in the router's configuration and endpoints file,
          and restart the router.
        command: '@change-config'
        warning: restarting drops its remaining connections.
        if: {known: is-router, unknown: [diverted, resolves]}
      - case: the name resolves on neither
        repair: Ask the network's operator whether the network has moved, and for a new enrollment if it has.
        if: {unknown: [diverted, resolves, is-router]}
      - case: the port is reachable only from the other network
        repair: Restore the host's own connection, or allow that name and port in your firewall, proxy or VPN.
        risky: true
        if: {unknown: [diverted, no-route]}
      - case: otherwise
        repair: Send the error and its time to the network's operator. NetFoundry hosts this server, so you cannot repair it.
        if: {unknown: [diverted, no-route]}
      - confirm: Confirm that the error has stopped. If a command or process exited with it, start that again.

  # The provider holds the CA and the server's certificate. Only the path, the clock and the identity are the reader's.
  - id: recipe-hosted-certificate
    title: Find out why a certificate is rejected in a hosted network
    inline: true
    steps:
      - recipe: recipe-hosted-server-rejected
        with: {host: '{host}', port: '{port}', is-router: '{is-router}'}
        if: {not-text: ['remote error: tls', alert]}
      - recipe: recipe-rejected-by-hosted-server
        with: {host: '{host}', is-router: '{is-router}'}
        if: {text: ['remote error: tls', alert]}

  - id: recipe-hosted-server-rejected
    title: Find out why a hosted server's certificate is rejected
    inline: true
    steps:
      - check: Check who issued the certificate that arrives, and repeat that on another network, such as a phone's hotspot.
        command: '@show-served-dates {host|the hostname} {port|the port} -alpn ziti-ctrl'
        expect: the same issuer on both, and dates that include the host's own time.
        run-on: the affected host
        if: {known: is-router}
      - check: Check who issued the certificate that arrives, and repeat that on another network, such as a phone's hotspot.
        command: '@show-served-dates {host|the hostname} {port|the port} -showcerts'
        expect: the same issuer on both, and dates that include the host's own time.
        run-on: the affected host
        if: {unknown: is-router}
      - case: the issuer differs, or is a proxy, a firewall or antivirus software
        repair: Exempt {host|that name} from its TLS inspection, or correct a DNS entry that leads there.
      - case: the host's clock is wrong
        repair: Correct that clock.
        if: {not-text: [unknown authority, is valid for]}
      - case: otherwise
        repair: >-
          Send the error and that output to the network's operator. NetFoundry hosts this server, so only they can repair
          its certificate, or tell you to enroll again under a new CA.
      - confirm: Confirm that the error has stopped. If a command or process exited with it, start that again.

  - id: recipe-rejected-by-hosted-server
    title: Find out why a hosted server rejects a certificate
    inline: true
    steps:
      - check: Check the issuer and dates of the router's `identity.cert`.
        command: '@check-pem {cert-file|the identity.cert path} x509 -noout -issuer -dates'
        expect: a future notAfter date, and this network's CA.
        run-on: the affected host
        if: {known: is-router}
      - check: Check the issuer and dates of the certificate in the identity file.
        command: "@on-host sudo jq -r '.id.cert | ltrimstr(\"pem:\")' {identity-file|the identity file} | openssl x509 -noout -issuer -dates"
        expect: a future notAfter date, and this network's CA.
        run-on: the affected host
        if: {unknown: is-router}
      - case: it has expired, or is from another network
        repair: Re-enroll the router, with a token from NetFoundry's console if you have no CLI access.
        command: zlog rules show recipe-enrol-router
        warning: the router is offline until the enrollment completes.
        if: {known: is-router}
        risky: true
      - case: it has expired, or is from another network
        repair: Get a new enrollment token from NetFoundry's console or the network's operator, and enroll again.
        warning: keep the old identity file until the new one works; it may hold the only copy of the private key.
        if: {unknown: is-router}
      - case: otherwise
        repair: >-
          Send the error and its time to the network's operator. NetFoundry hosts {host|the server}, so only they can read
          its log or change what it trusts.
      - confirm: Confirm that the error has stopped. If a command or process exited with it, start that again.

  - id: recipe-ask-operator
    title: Hand a fault to the operator of a hosted network
    inline: true
    steps:
      - repair: >-
          If the error persists, send it and its time to the network's operator. NetFoundry hosts {host|the controller},
          so only they can read its log or change it.

  - id: recipe-ask-operator-why
    title: Ask the operator of a hosted network for the cause of a fault
    inline: true
    steps:
      - check: >-
          Find out the cause before you change anything. Look in NetFoundry's console, or send the error and its time to
          the network's operator, who can read the log of {host|the controller}.
        expect: the reason for the failure. If no step below fits it, the operator must repair it.
