version: 1

signatures:
  - id: tunnel-dns-server-not-started
    title: The router cannot answer for names of services
    category: tunnel
    severity: error
    program: tunnel
    attempt: resolve names
    texts:
      - failed to start DNS resolver. using dummy resolver # router/xgress_edge_tunnel/tunneler.go, from 0.33.0
      - {text: failed to start DNS resolver, file: router/xgress_edge_tunnel/tunneler.go, level: error} # until 0.32.2
      - 'dns server failed to start: %s' # tunnel/dns/dns_linux.go, from 0.31.1
      - invalid resolver configuration '%s'. must be 'file://' or 'udp://' URL # tunnel/dns/server.go
      - dns server stopped prematurely # tunnel/dns/server.go, older releases
      - 'failed to parse resolver configuration ''%s'': %s' # tunnel/dns/server.go, older releases
    capture: [error]
    harmless:
      - {after: [router-hosts-only], within: 1m}
    meaning: >-
      The router's tunneler could not open its DNS server, and runs without it until it is restarted. If the router
      intercepts (mode `tproxy`), services intercepted by name cannot be reached, because nobody answers for their names;
      those intercepted by IP address work. In mode `host` or `proxy` it needs no DNS server, and nothing is lost.
    causes:
      - cause: >-
          `address already in use`: another program has port 53 (dnsmasq, named, a second tunneler). The stub of
          systemd-resolved on 127.0.0.53 does not collide with 127.0.0.1
        check: sudo ss -lunp 'sport = :53'
      - cause: >-
          `permission denied`: a port below 1024 without CAP_NET_BIND_SERVICE; the Linux package of the router grants it only
          if the router's or controller's port is below 1024
        check: systemctl show ziti-router -p AmbientCapabilities
      - cause: '`cannot assign requested address`: the address in `resolver` is not on this host, or not yet at boot'
        check: ip -br addr
      - cause: >-
          2.1 with a list in `resolver`: the default 127.0.0.1:53 stays in front of the list and must be free as well; one
          address that fails stops all
        check: ss as above
      - cause: >-
          a setting that cannot be read: `invalid resolver configuration`, `invalid dns upstream mode`, `unsupported upstream
          DNS scheme`
        check: the text names it
    steps:
      - do: >-
          Look up the `mode` of the tunneler in the router's configuration. With `host` or `proxy` nothing is lost, and nothing
          needs to be done.
        command: 'sudo grep -A 4 "binding: *tunnel" /var/lib/ziti-router/config.yml'
        machine: the tunneler's host, for a packaged router
      - do: With `address already in use`, see which program uses port 53.
        command: sudo ss -lunp 'sport = :53'
        machine: the tunneler's host
      - do: With `address already in use`, give that program another address or port.
        machine: the tunneler's host
        danger: >-
          If it is the host's own DNS server, the host finds no names while it is stopped. Move it, do not just stop it.
      - do: >-
          Or let the tunneler listen on another address of this host (`resolver: udp://ADDRESS:53`), and let the host ask
          that address for names.
        machine: the tunneler's host
        danger: 'Never leave `resolver` empty in `tproxy` mode: the process then crashes at the first connection to a service.'
      - do: >-
          With `permission denied`, give the rights to a router from a package: in the editor that opens, write
          `AmbientCapabilities=CAP_NET_ADMIN CAP_NET_BIND_SERVICE` under `[Service]`.
        command: sudo systemctl edit ziti-router
        machine: the tunneler's host, for a packaged router
        danger: Do not change the other lines of that file.
      - do: 'Restart the router: it does not try again by itself.'
        command: sudo systemctl restart ziti-router
        machine: the tunneler's host, for a packaged router
        danger: >-
          Every connection through this tunneler ends, on a router those of other devices too. Programs must connect again.
    beside: >-
      The router then writes `dummy resolver does not store hostname/ip mappings` again and again. Do not leave `resolver`
      empty in `tproxy` mode: the process then crashes at the first intercepted name or connection. `ziti tunnel` ends in the
      same case, see `tunnel-cannot-start`.

  - id: router-hosts-only
    title: The router's tunneler hosts, and intercepts nothing
    category: tunnel
    severity: info
    program: router
    when:
      - {msg: creating interceptor, mode: {in: [host, proxy]}}
    meaning: It needs no DNS server. Releases before 1.2.0 try to open one all the same (openziti/ziti#2482).
    samples:
      match:
        - '{"file":"github.com/openziti/ziti/router/xgress_edge_tunnel/tunneler.go:71","func":"github.com/openziti/ziti/router/xgress_edge_tunnel.(*tunneler).Start","level":"info","mode":"host","msg":"creating interceptor","time":"2026-11-22T20:04:17.355Z"}'
      other:
        - '{"file":"github.com/openziti/ziti/router/xgress_edge_tunnel/tunneler.go:71","func":"github.com/openziti/ziti/router/xgress_edge_tunnel.(*tunneler).Start","level":"info","mode":"tproxy","msg":"creating interceptor","time":"2026-11-22T20:04:17.355Z"}'

  - id: tunnel-dummy-resolver
    title: The router runs without its DNS server
    category: tunnel
    severity: info
    program: tunnel
    attempt: resolve names
    texts:
      - dummy resolver does not store hostname/ip mappings # tunnel/dns/dummy.go, from 0.33.0
    normal: Always with `ziti tunnel host`, which intercepts nothing.
    meaning: >-
      The router runs without its own DNS server, because that could not be opened at the start. Services that are
      intercepted by name cannot be reached through this router. The line comes for every such name and every intercepted
      connection.
    causes:
      - cause: the reason was written once, at the start of the router
        check: look for `failed to start DNS resolver. using dummy resolver`
    steps:
      - do: Find the reason, which was written once, at the start of the router.
        command: sudo journalctl -u ziti-router | grep 'failed to start DNS resolver'
        machine: the tunneler's host, for a packaged router
      - do: 'Fix what that line names: usually another program uses port 53.'
        command: sudo ss -lunp 'sport = :53'
        machine: the tunneler's host
      - do: Restart the router.
        command: sudo systemctl restart ziti-router
        machine: the tunneler's host, for a packaged router
        danger: >-
          Every connection through this tunneler ends, on a router those of other devices too. Programs must connect again.

  - id: tunnel-dns-not-asked
    title: This computer does not ask the tunneler for names
    category: tunnel
    severity: error
    program: tunnel
    texts: # no attempt: why the test name was not found says nothing
      - 'system resolver test failed: %s' # tunnel/dns/dns_linux.go
    normal: >-
      On a gateway whose services only other machines use. On Windows and macOS, where releases before 1.4.0 made this test
      although the DNS server is for Linux only.
    harmless:
      - {after: [router-side-not-on-linux]}
    meaning: >-
      The tunneler's DNS server runs, but this host does not ask it: a test name did not come back with the test address.
      Programs on this host cannot resolve the names of services; services by IP address work, and so do other machines that
      use this server.
    causes:
      - cause: the host's DNS settings do not name the tunneler's address first
        check: resolvectl status; cat /etc/resolv.conf
      - cause: >-
          another DNS server comes first or is asked at the same time, for example one that a cloud image or DHCP puts in
        check: resolvectl dns
      - cause: 'in a container: the DNS server of the container engine is asked'
        check: cat /etc/resolv.conf
    steps:
      - do: See which DNS servers this host asks.
        command: resolvectl status; cat /etc/resolv.conf
        machine: the tunneler's host
      - do: >-
          Put the tunneler's address first. With systemd-resolved: `DNS=ADDRESS` under `[Resolve]` in
          /etc/systemd/resolved.conf. Without it: `nameserver ADDRESS` as the first line of /etc/resolv.conf. In a container:
          `dns: [ADDRESS]`.
        machine: the tunneler's host
        danger: >-
          With a wrong DNS server this host finds no names at all. Keep a copy of the file, and test before you log out.
      - do: With systemd-resolved, let it read the change.
        command: sudo systemctl restart systemd-resolved
        machine: the tunneler's host
        danger: For a second no names are found.
      - do: >-
          Test it: after the failed test the tunneler still knows the test name. The answer must be 19.65.28.94; no restart of
          the tunneler is needed.
        command: getent hosts ziti-tunnel.resolver.test
        machine: the tunneler's host
      - do: 'Keep a second DNS server for all other names: the tunneler refuses them.'
        machine: the tunneler's host
      - do: 'Or let the tunneler ask one for them: name it in `dnsUpstream` (`--dnsUpstream` with `ziti tunnel`) and restart.'
        command: sudo systemctl restart ziti-router
        machine: the tunneler's host, for a packaged router
        danger: >-
          Every connection through this tunneler ends, on a router those of other devices too. Programs must connect again.
        versions: '>=1.7'
    beside: >-
      Up to 0.32 a router has it in the `error` of `failed to start DNS resolver`: this is then the cause, and the DNS server
      itself had started. The advice about dhclient.conf in the same message fits only hosts that use dhclient.

  - id: tunnel-dns-range-invalid
    title: The address range for names is written wrongly
    category: tunnel
    severity: critical
    program: tunnel
    attempt: read the configuration
    texts:
      - 'invalid dns service IP range %s: %s' # router/xgress_edge_tunnel/tunneler.go
    meaning: >-
      The range from which intercepted names get their addresses (`dnsSvcIpRange`, `--dnsSvcIpRange`) is not written as
      address/length, and the process ends.
    causes:
      - cause: the length is missing, or a mask such as 255.192.0.0 was given
        check: the text repeats the value
    steps:
      - do: >-
          Write it like `100.64.0.1/10`, or leave the setting out: `dnsSvcIpRange` in the router's tunnel listener,
          `--dnsSvcIpRange` with `ziti tunnel`.
        machine: the tunneler's host
      - do: Start the tunneler again.
        command: sudo systemctl start ziti-router
        machine: the tunneler's host, for a packaged router
    beside: >-
      Up to 1.6.17 and 2.0.1 `ziti tunnel` ignored the option when it set up the loopback interface (openziti/ziti#4137).

  - id: tunnel-dns-range-taken-from-network
    title: The tunneler has reserved its address range
    category: tunnel
    severity: info
    program: tunnel
    attempt: resolve names
    texts:
      - 'dns intercept IP range: %s - %s' # tunnel/intercept/iputils.go, from 0.33.0
    meaning: >-
      Normal at the start. But from now on, in `tproxy` mode, all addresses of this range belong to this host. If the real
      network uses some of them (carrier or cloud networks in 100.64.0.0/10, other VPNs), those hosts can no longer be
      reached from here, and no line says so.
    causes:
      - cause: the range overlaps with a real network
        check: ip route get ADDRESS (says `local` and `dev lo` if the tunneler has it)
    steps:
      - do: >-
          Only if a real host in this range cannot be reached from here: see whether the tunneler has its address. Then it
          says `local` and `dev lo`.
        command: ip route get {.address}
        machine: the tunneler's host
      - do: >-
          Choose a free range: `dnsSvcIpRange` in the router's tunnel listener, `--dnsSvcIpRange` with `ziti tunnel`. Then
          restart it.
        command: sudo systemctl restart ziti-router
        machine: the tunneler's host, for a packaged router
        danger: >-
          Every connection through this tunneler ends, on a router those of other devices too. Programs must connect again.
          Firewall rules of your own that name the old range must be changed too.
