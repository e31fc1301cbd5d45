# DNS errors in ziti tunnel and a router's built-in tunneler.
version: 1

signatures:
  - id: tunnel-dns-server-not-started
    title: Router tunneler failed to start its DNS resolver
    category: tunnel
    severity: error
    program: tunnel
    operation: resolve DNS names locally
    texts:
      - failed to start DNS resolver. using dummy resolver # router/xgress_edge_tunnel/tunneler.go, from 0.33.0
      - {text: failed to start DNS resolver, file: router/xgress_edge_tunnel/tunneler.go, level: error} # until 0.32.2
      - 'dns server failed to start: %s' # tunnel/dns/dns_linux.go, from 0.31.1
      - invalid resolver configuration '%s'. must be 'file://' or 'udp://' URL # tunnel/dns/server.go
      - dns server stopped prematurely # tunnel/dns/dns_linux.go
      - 'failed to parse resolver configuration ''%s'': %s' # tunnel/dns/server.go
    unless: [{msg: failed to start DNS resolver, level: fatal}] # ziti tunnel; see tunnel-cannot-start
    capture: [error]
    harmless:
      - {after: [router-hosts-only], within: 1m}
    meaning: The router runs without DNS until it is restarted, so in `tproxy` mode it cannot intercept hostnames.
    causes:
      - id: address-already-in
        cause: >-
          Another process, such as dnsmasq, named or a second tunneler, is using port 53. The systemd-resolved stub on
          127.0.0.53 does not conflict with 127.0.0.1.
        check: run `sudo ss -lunp 'sport = :53'`.
        if: {text: [address already in use]}
      - id: permission-denied
        cause: >-
          The router is missing CAP_NET_BIND_SERVICE, which the Linux package grants only when the router's or
          controller's port is below 1024.
        check: run `systemctl show ziti-router -p AmbientCapabilities`.
        if: {text: [permission denied]}
      - cause: The `resolver` address does not exist on this host or is not up yet at boot.
        check: run `ip -br addr`.
        if: {text: [cannot assign requested address]}
      - cause: In 2.1, a `resolver` list also binds the default 127.0.0.1:53, and one failed address stops all of them.
        check: run `sudo ss -lunp 'sport = :53'`.
        if: {versions: '>=2.1'}
      - id: invalid-resolver-configuration
        cause: A resolver or upstream DNS setting is invalid.
        if: {text: [invalid resolver configuration, failed to parse resolver configuration, invalid dns upstream mode, unsupported upstream DNS scheme]}
    steps:
      - check: Check the tunneler's `mode`.
        command: '@read-config ziti-router | grep -A 4 "binding: *tunnel"'
        expect: '`tproxy`, which is also the default. With `host` or `proxy`, no action is needed.'
        run-on: the tunneler's host
      - repair: Correct the setting that the error names. `resolver` takes `udp://<address>:<port>` or `file://<path>`.
        command: '@change-config'
        run-on: the tunneler's host
        for: invalid-resolver-configuration
      - check: Find the process that is using port 53.
        command: '@show-port 53'
        expect: its name and PID. No row means that the port is free again.
        run-on: the tunneler's host
        for: address-already-in
      - case: the process on port 53 can move
        repair: Move that process to a different address or port.
        run-on: the tunneler's host
        warning: if it is the host's DNS server, do not simply stop it; name resolution fails while it is down.
        for: address-already-in
      - case: that process must keep its address
        repair: >-
          Set `resolver: udp://<address>:53` to another local address, and list it ahead of the host's other DNS
          servers.
        command: '@change-config'
        run-on: the tunneler's host
        warning: never leave `resolver` empty in `tproxy` mode; the process crashes on the first service connection.
        for: address-already-in
      - case: the router lacks permission to bind port 53
        repair: Grant the router these capabilities, leaving the other lines unchanged.
        command: '@allow-interception ziti-router'
        run-on: the tunneler's host
        for: permission-denied
        risky: true
      - case: the resolver's address cannot be used
        repair: >-
          Set `resolver: udp://<address>:53` to another local address, and list it ahead of the host's other DNS
          servers.
        command: '@change-config'
        run-on: the tunneler's host
        warning: never leave `resolver` empty in `tproxy` mode; the process crashes on the first service connection.
        for: not invalid-resolver-configuration or address-already-in
      - repair: Restart the router, which does not retry automatically.
        command: '@restart ziti-router'
        run-on: the tunneler's host
        warning: restarting drops every connection through the tunneler and, on a router, those of its other clients.
        for: any
      - confirm: Confirm that a service's hostname resolves.
        command: '@resolve {.service-hostname|the hostname of a service}'
        expect: an address in the tunneler's range, which is 100.64.0.0/10 by default.
        run-on: the tunneler's host
    see-also: >-
      The router then repeatedly logs `dummy resolver does not store hostname/ip mappings`. An empty `resolver` in
      `tproxy` mode crashes the process at the first intercepted name or connection. `ziti tunnel` exits instead of
      continuing without DNS; see `tunnel-cannot-start`.

  - id: router-hosts-only
    title: Router tunneler is running in host or proxy mode
    category: tunnel
    severity: info
    program: router
    when:
      - {msg: creating interceptor, mode: {in: [host, proxy]}}
    meaning: >-
      These modes do not need a DNS resolver, although versions before 1.2.0 try to start one (openziti/ziti#2482).
    samples:
      match:
        - '{"file":"github.com/openziti/ziti/router/xgress_edge_tunnel/tunneler.go:71","func":"github.com/openziti/ziti/router/xgress_edge_tunnel.(*tunneler).Start","level":"info","mode":"host","msg":"creating interceptor","time":"2026-11-22T20:04:17.355Z"}'
      no-match:
        - '{"file":"github.com/openziti/ziti/router/xgress_edge_tunnel/tunneler.go:71","func":"github.com/openziti/ziti/router/xgress_edge_tunnel.(*tunneler).Start","level":"info","mode":"tproxy","msg":"creating interceptor","time":"2026-11-22T20:04:17.355Z"}'

  - id: tunnel-dummy-resolver
    title: Router tunneler is using the dummy DNS resolver
    category: tunnel
    severity: info
    program: tunnel
    operation: resolve DNS names
    texts:
      - dummy resolver does not store hostname/ip mappings # tunnel/dns/dummy.go, from 0.33.0
    harmless-note: This is harmless in `host` and `proxy` mode, in which routers before 1.2.0 also start a resolver.
    meaning: >-
      The real resolver failed at startup, so services intercepted by hostname are unreachable through this router.
      The message repeats for every hostname and intercepted connection.
    causes:
      - cause: The DNS resolver failed to start, and the reason was logged only once.
        check: search for `failed to start DNS resolver. using dummy resolver`.
    steps:
      - investigate: Find the resolver's startup error.
        command: "@log ziti-router | @search 'failed to start DNS resolver'"
        run-on: the tunneler's host
      - repair: Fix that error, which is usually a conflict on port 53.
        command: '@show-port 53'
        run-on: the tunneler's host
      - repair: Restart the router.
        command: '@restart ziti-router'
        run-on: the tunneler's host
        warning: restarting drops every connection through the tunneler and, on a router, those of its other clients.
        for: any

  - id: tunnel-dns-not-asked
    title: System resolver is not using the tunneler's DNS server
    category: tunnel
    severity: error
    program: tunnel
    texts: # no operation: the inner error adds nothing
      - 'system resolver test failed: %s' # tunnel/dns/dns_linux.go
      - 'system resolver test failed: %s: no such host' # tunnel/dns/dns_linux.go, with the error of Go's resolver
    harmless-note: >-
      This is harmless on a gateway that serves only other hosts. It is also expected on Windows and macOS before
      1.4.0, which ran this Linux-only test.
    harmless:
      - {after: [router-side-not-on-linux]}
    meaning: >-
      The tunneler could not resolve its own test name, ziti-tunnel.resolver.test, so local applications cannot resolve
      service hostnames either.
    causes:
      - cause: The tunneler is not the host's first DNS server.
        check: run `resolvectl status` and `cat /etc/resolv.conf`.
      - cause: A DNS server from DHCP or the cloud image takes precedence or is queried in parallel.
        check: run `resolvectl dns`.
      - id: container-dns
        cause: The container sends its queries to the container engine's DNS server.
        check: run `cat /etc/resolv.conf`.
        confirmed-by: [127.0.0.11:53]
      - {id: systemd-resolved, confirmed-by: ['127.0.0.53:53']}
      - {id: linux-resolver, if: {text: ['127.0.0.11:53', '127.0.0.53:53']}}
    steps:
      - case: the tunneler runs on Windows or macOS, or in `host` or `proxy` mode
        repair: Ignore this error and stop here. Only `tproxy` mode on Linux needs the resolver.
        for: not linux-resolver
      - case: the tunneler runs in a Kubernetes pod
        repair: >-
          Set the pod's `dnsPolicy` and `dnsConfig`, which are values of the router's chart. Add any search domains that
          the pod needs.
        write: |
          dnsPolicy: None
          dnsConfig:
            nameservers: [127.0.0.1, <cluster-dns-address>]
        warning: this replaces the pod. Without the cluster's DNS server, the controller's name may not resolve.
        if: {only-for: [kubernetes], not-text: ['127.0.0.11:53']}
      - case: the tunneler runs in Docker
        repair: >-
          Recreate the container with `--dns 127.0.0.1 --dns <server>` (`dns` in Compose), where `<server>` is your
          usual DNS server.
        warning: without `<server>`, the controller's name may not resolve. Files that are not in a volume are lost.
        if: {only-for: [docker]}
        for: container-dns
      - case: the host uses systemd-resolved
        repair: Make the tunneler's address, 127.0.0.1 by default, the first DNS server in /etc/systemd/resolved.conf.
        write: |
          [Resolve]
          DNS=127.0.0.1 <usual-server>
        warning: keep your usual server second, or other names stop resolving on the whole host. Back up the file first.
        if: {only-for: [package, docker]}
        for: systemd-resolved
      - case: the host uses systemd-resolved
        repair: Restart systemd-resolved.
        command: sudo systemctl restart systemd-resolved
        run-on: the tunneler's host
        warning: DNS is briefly unavailable on the whole host.
        if: {only-for: [package, docker]}
        for: systemd-resolved
      - case: otherwise
        repair: Make the tunneler's address, 127.0.0.1 by default, the first DNS server in /etc/resolv.conf.
        command: '@change-resolver'
        write: |
          nameserver 127.0.0.1
          nameserver <usual-server>
        warning: keep your usual server second, or other names stop resolving on the whole host. Back up the file first.
        if: {only-for: [package, docker]}
      - confirm: Confirm that a service's hostname resolves, inside the container if there is one.
        command: '@resolve {.service-hostname|the hostname of a service}'
        expect: an address in the tunneler's range, which is 100.64.0.0/10 by default.
        run-on: the tunneler's host
    see-also: >-
      In 0.32 and earlier, routers wrap this error in `failed to start DNS resolver`, even though the resolver did
      start. The message's dhclient.conf advice applies only to hosts that use dhclient.

  - id: tunnel-hosts-file-not-updated
    title: Tunneler could not add a service hostname to the hosts file
    category: tunnel
    severity: error
    program: tunnel
    operation: resolve DNS names
    texts:
      - 'failed to add host/ip mapping to resolver: %s -> %s' # tunnel/intercept/iputils.go
    capture: [error]
    meaning: The tunneler could not write to the file of its `file://` resolver, so the hostname does not resolve.
    causes:
      - {id: read-only-file, if: {text: [read-only file system]}}
      - id: not-writable
        cause: The tunneler's user lacks permission to write to the file.
        if: {text: [permission denied]}
      - id: no-file
        cause: The file that `resolver` names does not exist.
        if: {text: [no such file or directory]}
    steps:
      - repair: Make the file in `resolver` writable by the tunneler's user, and by no other unprivileged user.
        run-on: the tunneler's host
        for: not-writable
        if: {only-for: [package, macos, windows]}
      - repair: Run the container as root, because its /etc/hosts belongs to root and is recreated at each start.
        command: '@run-as-root ziti-router'
        run-on: the tunneler's host
        warning: this replaces the container, which drops its connections, and gives the process root privileges in it.
        risky: true
        for: not-writable
        if: {except-for: [package, macos, windows]}
      - repair: >-
          Make the file writable by the tunneler's user only, and add it to `ReadWritePaths=` under `[Service]`. In a
          container, mount it read-write.
        command: '@allow-writes ziti-router'
        run-on: the tunneler's host
        for: read-only-file
      - repair: Create the file, or correct its path in `resolver`.
        run-on: the tunneler's host
        for: no-file
      - repair: Restart the tunneler.
        command: '@recreate ziti-router'
        run-on: the tunneler's host
        warning: restarting drops every connection through the tunneler and, on a router, those of its other clients.
        for: any
      - confirm: Confirm that a service's hostname resolves.
        command: '@resolve {.service-hostname|the hostname of a service}'
        expect: an address in the tunneler's range, which is 100.64.0.0/10 by default.
        run-on: the tunneler's host
    samples:
      match:
        - '{"error":"open /etc/hosts: permission denied","level":"error","msg":"failed to add host/ip mapping to resolver: wiki.ziti -> 100.64.0.2"}'

  - id: tunnel-dns-cache-not-flushed
    title: Tunneler could not flush the host's DNS cache
    category: tunnel
    severity: info
    program: tunnel
    texts:
      - unable to flush dns caches, consider adding a dns flush to your restart process # tunnel/dns/dns_linux.go
      - unable to find systemd-resolve or resolvectl in path, consider adding a dns flush to your restart process # tunnel/dns/dns_linux.go
    harmless-note: This is expected in containers and on hosts without systemd-resolved.
    meaning: Cached answers for service hostnames stay until their TTL of one minute expires.
    steps:
      - repair: If a service hostname resolves to an old address after a restart, wait a minute.
    samples:
      match:
        - '{"error":"exit status 1","level":"warning","msg":"unable to flush dns caches, consider adding a dns flush to your restart process"}'

  - id: tunnel-dns-range-invalid
    title: 'Tunneler exited: invalid DNS service IP range'
    category: tunnel
    severity: critical
    program: tunnel
    operation: load the configuration
    texts:
      - 'invalid dns service IP range %s: %s' # router/xgress_edge_tunnel/tunneler.go
    meaning: >-
      The `dnsSvcIpRange` or `--dnsSvcIpRange` value, which supplies addresses for intercepted hostnames, is not valid
      CIDR notation.
    causes:
      - cause: The prefix length is missing or is written as a netmask, such as 255.192.0.0.
    steps:
      - repair: >-
          Set `dnsSvcIpRange` in the router's tunnel listener (`--dnsSvcIpRange` for `ziti tunnel`) to a CIDR such as
          `100.64.0.1/10`, or remove it.
        command: '@change-config'
        run-on: the tunneler's host
      - repair: Start the tunneler.
        command: '@start ziti-router'
        run-on: the tunneler's host
        for: any
    see-also: >-
      In 1.6.17 and earlier and in 2.0.0 to 2.0.1, `ziti tunnel` ignores this option when configuring the loopback
      interface (openziti/ziti#4137).

  - id: tunnel-dns-range-taken-from-network
    title: Tunneler reserved its DNS intercept IP range
    category: tunnel
    severity: info
    program: tunnel
    operation: resolve DNS names
    texts:
      - 'dns intercept IP range: %s - %s' # tunnel/intercept/iputils.go, from 0.33.0
    meaning: >-
      This is expected at startup. In `tproxy` mode the whole range becomes local, so real hosts inside it, such as
      carrier, cloud or VPN addresses in 100.64.0.0/10, silently become unreachable.
    causes:
      - cause: The range overlaps a real network.
        check: '`ip route get <address>` shows `local` and `dev lo`.'
    steps:
      - check: If a real host in this range is unreachable, check whether its route shows `local` and `dev lo`.
        command: ip route get {.address}
        run-on: the tunneler's host
      - repair: >-
          Set `dnsSvcIpRange` in the router's tunnel listener (`--dnsSvcIpRange` for `ziti tunnel`) to an unused
          range, then restart the tunneler.
        command: '@edit-config ziti-router && @restart ziti-router'
        run-on: the tunneler's host
        warning: >-
          restarting drops every connection through the tunneler and, on a router, those of its other clients. Update
          any firewall rules that refer to the old range.
