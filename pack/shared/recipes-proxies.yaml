# What to do if something other than its target may answer a connection. `at` dials `peer`.
version: 1

recipes:
  - id: recipe-find-router-address
    title: Find the address at which a router is dialed
    purpose: check
    inline: true
    steps:
      - do: Find the host and port of the link listener on {peer|the peer router}.
        command: ziti fabric list routers 'limit none'
        expect: its address under Listeners.
        if: {unknown: port, text: [dialing link]}
      - do: Find the host and port that the router advertises to clients.
        command: ziti edge list edge-routers 'limit none' -j
        expect: its address under `supportedProtocols`.
        if: {unknown: port, text: [channel.c, connectEdgeRouter]}

  # Without ALPN, a proxy that shares no protocol with OpenZiti still presents its certificate.
  - id: recipe-identify-server
    title: Find out who answers at an address
    inline: true
    steps:
      - recipe: recipe-find-router-address
        with: {port: '{port}', peer: '{peer}'}
      - check: Find out who answers at that address.
        command: '@inspect-certificate {host|the hostname} {port|the port}'
        expect: >-
          another server's certificate, or none. If it is that of {peer|the peer}, and no proxy has a copy, run zlog
          again with that node's unfiltered log.
        run-on: '{at|the affected host}'
        if: {unknown: inferred}
      - check: Find out who answers at that address.
        command: '@inspect-certificate {host|the hostname} {port|the port}'
        expect: another server's certificate, or none.
        run-on: '{at|the affected host}'
        if: {known: inferred}
      - case: the certificate is that of {peer|the peer} (`server_cert` or `alt_server_certs`), and no proxy has a copy
        repair: Repair the logged error instead.
        recipe: inner-error
        if: {known: inferred}

  - id: recipe-reach-target
    title: Make TLS connections reach their target unchanged
    inline: true
    steps:
      - recipe: recipe-identify-server
        with: {host: '{host}', port: '{port}', at: '{at}', peer: '{peer}', inferred: '{inferred}'}
      - case: an ingress is in front of {peer|the peer}
        repair: >-
          Make it pass TLS through for {host|that hostname}. ingress-nginx needs both the `ssl-passthrough` annotation
          and `--enable-ssl-passthrough`, and Traefik needs an IngressRouteTCP with `tls.passthrough`. Both route by
          hostname, so peers must not dial an IP address.
        warning: restarting an ingress drops its connections. Do not trust the CA that arrives.
        if: {only-for: [kubernetes]}
      - case: a proxy or load balancer is in front of {peer|the peer}
        repair: >-
          Make it pass TLS through (SSL passthrough; in HAProxy, TCP mode without `ssl` on `bind`) for {host|that hostname}, to the listening port of
          {peer|the peer}, without the PROXY protocol.
        warning: reconfiguring it can drop every connection through it. Do not trust the CA that arrives.
      - case: the name or the port leads to another server
        repair: Correct the DNS record, the forwarded port or the configured address, so that it leads to {peer|the peer}.
      - case: otherwise
        repair: Exempt that address from TLS inspection in the firewall on the side of {at|the affected host}.
