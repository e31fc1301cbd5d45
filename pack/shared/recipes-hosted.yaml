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
        if: {known: diverted}
      - case: otherwise
        repair: Restore the proxy, or correct the process's proxy setting.
        if: {known: diverted}
      - check: Test the hosted server's name and port, and repeat that on another network, such as a phone's hotspot.
        command: |-
          @resolve {host};
          @test-port {host} {port|the port}
        expect: an address and a connection.
        run-on: the affected host
        if: {unknown: diverted}
      - case: the name resolves only on the other network
        repair: Give the host a working DNS server, or exempt the name from DNS filtering.
        if: {unknown: diverted}
      - case: the port is reachable only from the other network
        repair: Restore the host's own connection, or allow that name and port in your firewall, proxy or VPN.
        risky: true
        if: {unknown: diverted}
      - case: otherwise
        repair: Send the error and its time to the network's operator. NetFoundry hosts this server, so you cannot repair it.
        if: {unknown: diverted}
      - confirm: Confirm that the error has stopped. If a command or process exited with it, start that again.

  - id: recipe-ask-operator
    title: Hand a fault to the operator of a hosted network
    inline: true
    steps:
      - repair: >-
          If the error persists, send it and its time to the network's operator. NetFoundry hosts {host|the controller},
          so only they can read its log or change it.
