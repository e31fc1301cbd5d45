# What to do about a certificate that a TLS handshake rejects. A rule includes recipe-peer-certificate if its node
# rejected the certificate, and recipe-own-certificate if its node presented it. It passes the logged reason, if any, as
# `expired`, `untrusted` or `misnamed`, which leaves out the branches for the other reasons.
version: 1

actions:
  # Unlike -CAfile, -verifyCAfile does not also trust the system's CAs, which may have issued a proxy's certificate.
  - name: verify-server
    args: [host, port, ...options]
    command: |-
      openssl s_client -connect {host.bracketed}:{port} \
        -verify_{host.san-type} {host} -verify_quiet \
        {options} </dev/null |
        openssl x509 -noout -issuer -dates -ext subjectAltName
    also: [docker, kubernetes]
    by-name: true
    forms:
      - in: macos
        command: |-
          openssl s_client -connect {host.bracketed}:{port} \
            -verify_{host.san-type} {host} -verify_quiet \
            {options} </dev/null |
            openssl x509 -noout -text
        note: Use OpenSSL, such as Homebrew's, because the LibreSSL of macOS lacks these options.

recipes:
  - id: recipe-peer-certificate
    title: Repair a peer's certificate
    inline: true
    steps:
      - recipe: recipe-served-certificate
        with: {expired: '{expired}', untrusted: '{untrusted}', port: '{port}', router: '{router-id}'}
        if: {not-text: [connection handler error, client certificate, verify dialer, validate peer connection, processConn, handshake error from]}
      - recipe: recipe-client-certificate
        with: {at: the connecting node}
        if: {text: [connection handler error, client certificate, verify dialer, validate peer connection, processConn, handshake error from]}

  # The address in a listener's line is that of the client, so it must not become the `host`.
  - id: recipe-own-certificate
    title: Repair a certificate that peers reject
    inline: true
    steps:
      - recipe: recipe-served-certificate
        with: {own: 'yes', expired: '{expired}', host: '{server-host}', port: '{server-port}', node: '{node}',
          router: '{router-id}', peer: '{node,at}', peer-unit: '{unit}'}
        if: {only-for: [controller, router], not-text: [dial, dialing, dialUnderlay, connecting ctrl, 'u{reconnecting}', rx error, 'https://', tlsuv]}
      - recipe: recipe-client-certificate
        with: {own: 'yes', at: '{node,at}', node: '{node}', router: '{router-id}'}
        if: {only-for: [controller, router], text: [dial, dialing, dialUnderlay, connecting ctrl, 'u{reconnecting}', rx error, 'https://', tlsuv]}
      - recipe: recipe-identity-certificate
        if: {except-for: [controller, router]}

  # Listeners that share a port can have different certificates, and ALPN selects one (transport/tls/listener.go).
  - id: recipe-inspect-served-certificate
    title: Verify the certificate that a server presents
    purpose: check
    inline: true
    steps:
      - do: Find the host and port of the router's link listener.
        command: ziti fabric list routers 'limit none'
        expect: its address under Listeners.
        if: {unknown: port, text: [dialing link]}
      - do: Find the host and port that the router advertises to clients.
        command: ziti edge list edge-routers 'limit none' -j
        expect: its address under `supportedProtocols`.
        if: {unknown: port, text: [channel.c, connectEdgeRouter]}
      - do: Verify the chain of {host|the controller (with `-verify_ip` for an IP address)} against a copy of `identity.ca`.
        command: '@verify-server {host|the hostname} {port|the port} -alpn ziti-ctrl -verifyCAfile {ca-file|the CA bundle}'
        expect: a "verify error" or "bad signature". Ignore "certificate required".
        run-on: '{at|the affected host}'
        if: {unknown: own, text: [connecting ctrl, ctrlId, dialing peer, cluster.add-peer, 'u{reconnecting}', 'ch{ctrl'], not-text: [dialing link]}
      - do: Verify the chain of {host|the router (with `-verify_ip` for an IP address)} against a copy of `identity.ca`.
        command: '@verify-server {host|the hostname} {port|the port} -alpn ziti-link -verifyCAfile {ca-file|the CA bundle}'
        expect: a "verify error" or "bad signature". Ignore "certificate required".
        run-on: '{at|the affected host}'
        if: {unknown: own, text: [dialing link]}
      - do: >-
          Verify the chain of {host|the router (with `-verify_ip` for an IP address)} against the client's CA bundle,
          which `jq -r '.id.ca[4:]'` prints from its identity file.
        command: '@verify-server {host|the hostname} {port|the port} -alpn ziti-edge -verifyCAfile {ca-file|the CA bundle}'
        expect: a "verify error" or "bad signature". Ignore "certificate required".
        run-on: '{at|the affected host}'
        if: {unknown: own, text: [channel.c, connectEdgeRouter]}
      - do: >-
          Verify the chain of {host|the server (with `-verify_ip` for an IP address)} against the client's CA bundle,
          which `jq -r '.id.ca[4:]'` prints from an identity file. Omit `-verifyCAfile` if it uses the system's CAs.
        command: '@verify-server {host|the hostname} {port|the port} -verifyCAfile {ca-file|the CA bundle}'
        expect: a "verify error" or "bad signature" that names the fault.
        run-on: '{at|the affected host}'
        if: {unknown: own, not-text: [connecting ctrl, ctrlId, dialing peer, cluster.add-peer, 'u{reconnecting}', 'ch{ctrl', dialing link, channel.c, connectEdgeRouter]}
      - do: >-
          Verify the chain at the name that peers dial (with `-verify_ip` for an IP address) against a peer's
          `identity.ca`. Omit `-verifyCAfile` for a public certificate.
        command: '@verify-server {host|the hostname} {port|the port} -verifyCAfile {ca-file|the CA bundle}'
        expect: >-
          a "verify error" or "bad signature". Otherwise, add `-alpn ziti-ctrl` for a controller, or `-alpn ziti-edge`
          or `-alpn ziti-link` for a router.
        run-on: any host
        if: {known: own}

  # `at` rejects the certificate of `peer`. With `own`, the line is the server's, and its program shows the owner.
  - id: recipe-served-certificate
    title: Repair the certificate that a server presents
    inline: true
    steps:
      - recipe: recipe-inspect-served-certificate
        with: {host: '{host}', port: '{port}', at: '{at}', own: '{own}'}
        for: not clock-wrong
      - case: the rejecting host's clock is wrong
        repair: Correct that clock.
        if: {unknown: [untrusted, misnamed, own]}
        for: clock-wrong
      - case: the certificate is a proxy's, a firewall's or another server's
        repair: Make that device pass TLS through without inspection, or correct the address.
        if: {unknown: [expired, own]}
      - case: you are enrolling by URL
        repair: Enroll with a JWT, or add the network's CA to the client's system trust store.
        warning: take that CA only from your administrator; the host will trust everything that it signs.
        if: {known: may-enroll, not-text: [current-identity, current-api-session]}
      - recipe: recipe-served-chain
        with: {expired: '{expired}', untrusted: '{untrusted}'}
        if: {known: [expired, untrusted]}
        for: not clock-wrong
      - case: the error is about an issuer, a signature or a depth above 0
        repair: Repair the server's chain or key.
        command: zlog rules show recipe-served-chain
        with: {peer: '{peer}', peer-unit: '{peer-unit}'}
        warning: never give a CA a new key; no peer would trust it.
        if: {unknown: [expired, untrusted, misnamed]}
        for: not clock-wrong
      - case: the router was enrolled under another network's CA, or a lost one
        repair: Re-enroll it.
        command: zlog rules show recipe-enrol-router
        with: {router: '{router}'}
        warning: this invalidates its certificate immediately.
        if: {known: untrusted, text: [connecting ctrl, 'u{reconnecting}', 'ch{ctrl']}
        for: any
        risky: true
      - case: the client's identity is from another network, or a lost CA
        repair: Give it a new enrollment.
        if: {known: untrusted, not-text: [connecting ctrl, 'u{reconnecting}', 'ch{ctrl', dialing peer, dialing link]}
      - case: it comes from a new or private CA of yours
        repair: Append that root to the rejecting node's CA bundle, and restart that node.
        warning: copy the root from the server's own files, because an attacker could supply one over the network.
        if: {known: untrusted}
      - case: the server is reachable by one of its SANs
        repair: Dial or advertise that name instead.
        if: {known: misnamed}
      - case: the server's file is already renewed
        repair: Only restart the server.
        if: {known: expired}
      - case: it is from an outside CA (`alt_server_certs`)
        repair: Renew it there.
        if: {known: expired}
      - recipe: recipe-replace-controller-leaf
        with: {misnamed: '{misnamed}'}
        if: {unknown: [own, untrusted], not-text: [dialing link, channel.c, connectEdgeRouter, edge router, jwks]}
        for: not clock-wrong
      - recipe: recipe-replace-controller-leaf
        with: {node: '{node}'}
        if: {known: own, only-for: [controller]}
        for: not clock-wrong
      - recipe: recipe-replace-router-leaf
        with: {expired: '{expired}', misnamed: '{misnamed}', peer: '{peer}'}
        if: {unknown: [own, untrusted], not-text: [ctrl, ctrlId, controller, dialing peer, 'u{reconnecting}', edge/client, edge/management, jwks]}
        for: not clock-wrong
      - recipe: recipe-replace-router-leaf
        with: {expired: '{expired}', peer: '{peer}', node: '{node}', router: '{router}'}
        if: {known: own, only-for: [router]}
        for: not clock-wrong
      - case: it is valid
        repair: Correct the clock of the peer that rejects it.
        if: {known: own, text: [expired]}
        for: clock-wrong
      - case: otherwise
        check: Run zlog on the logs of both ends. The client may be at fault, or only need a restart.
        if: {unknown: [expired, untrusted, misnamed]}
        for: not clock-wrong
      - repair: If its certificates changed since it started, restart the server.
        command: '@restart {peer-unit|the systemd unit of the server}'
        run-on: "{peer|the server's host}"
        warning: restarting drops its connections, so do one node at a time.
        if: {known: [expired, untrusted]}
        for: not clock-wrong
      - confirm: Verify again, and confirm that it prints the certificate and no such error.
        for: not clock-wrong

  # Without a logged reason, a plan only refers to these rarer faults.
  - id: recipe-served-chain
    title: Repair a server's certificate chain or key
    purpose: repair
    inline: true
    steps:
      - case: a CA has expired (a depth above 0)
        do: Renew that CA with its existing key and subject, and update the chain files and CA bundles.
        warning: a new key would lock out everything that it has signed.
        if: {unknown: untrusted}
      - case: it says "unable to verify the first certificate", and your intermediate CA is the issuer
        do: Append that intermediate to the server's `server_cert` file.
        if: {unknown: expired}
      - case: the server's CA was replaced by mistake
        do: Back up its certificate, key and CA files, and restore the previous ones.
        if: {unknown: expired}
      - case: it says "bad signature"
        do: Point `server_key` to the key that belongs to the certificate, or restore the previous certificate.
        if: {unknown: [expired, untrusted]}
      - case: otherwise
        do: Add the root from the server's own files to the client's CA bundle, or give the client a new enrollment.
        if: {unknown: [expired, untrusted]}
      - do: If you changed its files, restart the server.
        command: '@restart {peer-unit|the systemd unit of the server}'
        run-on: "{peer|the server's host}"
        warning: restarting drops its connections, so do one node at a time.
        if: {unknown: [expired, untrusted]}

  - id: recipe-replace-controller-leaf
    title: Renew or reissue a controller's certificate
    inline: true
    steps:
      - case: it has expired, and a controller's package, image or chart issued it
        repair: Renew it.
        command: zlog rules show recipe-renew-certificates
        with: {node: '{node}'}
        warning: this restarts the controller. Do not create a new CA.
        if: {unknown: misnamed}
      - case: a controller's certificate, under `identity` or `web`, has expired or lacks the name
        repair: Reissue it.
        command: zlog rules show recipe-controller-certificate
        with: {node: '{node}'}
        warning: keep the same CA, SANs and SPIFFE ID, or peers will reject it.

  # From 1.4, a router whose certificate lacks an advertised name exits before --extend can renew it.
  - id: recipe-replace-router-leaf
    title: Replace a router's server certificate
    inline: true
    steps:
      - case: a router's server certificate has expired, but `openssl x509 -enddate` shows that `identity.cert` has not
        repair: Renew the certificate by restarting with `--extend`, which the package, image and chart pass.
        command: '@restart ziti-router'
        run-on: "{peer|that router's host}"
        warning: this drops its connections. With an expired `identity.cert`, it could not reconnect.
        if: {unknown: misnamed}
      - case: both of a router's certificates have expired
        repair: Re-enroll that router.
        command: zlog rules show recipe-enrol-router
        with: {router: '{router}', host: '{node}', expired: 'yes'}
        warning: the router is offline until the enrollment completes.
        if: {known: expired}
        for: any
        risky: true
      - case: a router's certificate has expired or lacks the name
        repair: Re-enroll {peer|that router}, after adding any missing name to `edge.csr.sans`.
        command: zlog rules show recipe-enrol-router
        with: {router: '{router}', host: '{node}', invalid: 'yes'}
        warning: keep its other SANs. The router is offline until the enrollment completes.
        if: {unknown: expired}
        for: any
        risky: true

  # No port presents a client certificate, so it is verified in its file.
  - id: recipe-client-certificate
    title: Repair the client certificate of a controller or router
    inline: true
    steps:
      - check: Verify `identity.cert` against a copy of the rejecting node's `identity.ca`.
        command: '@verify-chain {ca-file|the copy of that CA bundle} {cert-file|the identity.cert path}'
        expect: an error that names the fault. After OK, check the clocks, and restart a node whose files have changed.
        run-on: '{at|the affected host}'
      - case: a CA has expired (a depth above 0)
        repair: Renew that CA with its existing key and subject, and update the chain files and CA bundles.
        warning: a new key would lock out everything that it has signed.
      - case: its issuer is not found, but is a CA of this network
        repair: Append that CA to the rejecting node's bundle, and restart that node.
        warning: restarting drops its connections.
      - case: this router's certificate is invalid
        repair: Re-enroll the router.
        command: zlog rules show recipe-enrol-router
        with: {router: '{router}', host: '{node}'}
        warning: the router is offline until the enrollment completes.
        if: {known: own, only-for: [router]}
        risky: true
      - case: the certificate of one of your routers is invalid
        repair: Re-enroll that router.
        command: zlog rules show recipe-enrol-router
        warning: the router is offline until the enrollment completes.
        if: {unknown: own}
        risky: true
      - case: it is that of a client, in its identity file
        repair: Give that identity a new enrollment.
        if: {unknown: own}
      - recipe: recipe-replace-controller-leaf
        with: {node: '{node}'}
        if: {only-for: [controller]}
      - case: a controller's certificate is from another CA
        repair: Run zlog on the logs of all controllers together, which show whose CA differs.
        if: {only-for: [controller]}
      - confirm: Verify again, and confirm that it prints OK and that the node connects.

  - id: recipe-identity-certificate
    title: Repair the certificate of a client's identity
    inline: true
    steps:
      - check: Check the issuer and dates of the certificate in the identity file.
        command: "@on-host jq -r '.id.cert[4:]' {identity-file|the identity file} | openssl x509 -noout -issuer -dates"
        expect: a past notAfter date, or another network's CA. Otherwise, check the server's clock and CA bundle.
        run-on: the client
      - repair: If it is no longer valid, re-enroll the identity.
        command: zlog rules show recipe-renew-identity
        warning: keep the old identity file until the new one works; it may hold the only copy of the private key.
        risky: true
