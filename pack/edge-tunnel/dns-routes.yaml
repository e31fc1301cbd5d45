# ziti-edge-tunnel DNS, route and network interface errors.
version: 1

signatures:
  - id: tunneler-no-network-interface
    title: Tunneler cannot create its TUN interface
    resolved-headline: '{subject} could not create its TUN interface for {duration}'
    category: clients
    severity: critical
    program: edge-tunnel
    operation: set up interception
    effect: crashed
    texts:
      - 'failed to open network interface: %s' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/ziti-edge-tunnel.c
      - 'tun initialization failed: %s' # edge/tunnel/intercept/tun/tun.go, until 0.17
    meaning: The process exited, because it cannot intercept or host services in this mode without the interface.
    resolved-meaning: The tunneler exited at startup, so it did not intercept or host any services.
    causes:
      - id: device-not-opened
        cause: It could not open /dev/net/tun.
        check: run `ls -l /dev/net/tun` where the tunneler runs.
        if: {text: [open /dev/net/tun]}
      - cause: Creating the interface requires root or `NET_ADMIN`.
        check: run `id`.
        if: {text: [failed to open tun device, utun device, Operation not permitted]}
      - cause: The Wintun installation on Windows is incomplete or conflicts with another VPN client.
        if: {platform: windows}
        confirmed-by: [Failed to load wintun.dll, Failed to create adapter]
      - {id: wintun, if: {text: [wintun, Failed to create adapter]}}
      - {id: utun-device, if: {text: [utun device]}}
      - {id: not-privileged, confirmed-by: [failed to open tun device]}
      - id: other-error
        if: {not-text: [failed to open tun device, utun device, wintun, adapter, start session, set IP address]}
    steps:
      - repair: Reinstall the tunneler to restore wintun.dll, quit other VPN clients, and start it as administrator.
        run-on: the affected host
        warning: stopping another VPN client drops its connections, possibly including your session to this host.
        for: wintun
        risky: true
      - repair: Start the tunneler with `sudo`.
        run-on: the affected host
        for: utun-device
        risky: true
      - case: the tunneler runs in a container
        repair: >-
          Recreate the container with the device: `--device /dev/net/tun --cap-add NET_ADMIN` in Docker, or a
          `hostPath` volume and a privileged container in Kubernetes.
        warning: >-
          if the old container has no volume, copy /ziti-edge-tunnel out of it first, or its identity will be lost.
        if: {only-for: [docker, kubernetes]}
        for: device-not-opened
        risky: true
      - case: '/dev/net/tun is missing on a Linux host'
        repair: Load the `tun` kernel module, now and at every boot, and start the tunneler.
        command: |-
          sudo modprobe tun &&
          echo tun | sudo tee /etc/modules-load.d/tun.conf &&
          @start ziti-edge-tunnel
        run-on: the affected host
        if: {platform: linux}
        for: device-not-opened or other-error
      - case: the tunneler runs outside a container
        repair: Run the tunneler as root or as the Linux package's service, which has `CAP_NET_ADMIN`.
        command: '@start ziti-edge-tunnel'
        run-on: the affected host
        if: {platform: package}
        for: not-privileged
        risky: true
      - case: it runs in Docker
        repair: >-
          Recreate the container with `--device /dev/net/tun --cap-add NET_ADMIN` (`devices` and `cap_add` in
          Compose).
        warning: >-
          if the old container has no volume, copy /ziti-edge-tunnel out of it first, or its identity will be lost.
        if: {platform: docker}
        for: not-privileged
        risky: true
      - case: it runs in Kubernetes
        repair: Give the container /dev/net/tun and `NET_ADMIN`.
        command: '@allow-tun-device ziti-edge-tunnel'
        if: {platform: kubernetes}
        for: not-privileged
        risky: true
      - repair: >-
          If that is not possible and you only host services, start the tunneler with `run-host` instead of `run`. That
          mode needs no TUN device or privileges.
        command: '@change-unit'
        for: any
      - confirm: Confirm that the tunneler stays up.
        command: '@tunneler tunnel_status'
        expect: its status, with a list of identities.
        run-on: the affected host

  - id: tunneler-dns-refused-by-system
    title: Tunneler cannot register its nameserver with systemd-resolved
    category: clients
    severity: error
    program: edge-tunnel
    operation: resolve DNS names
    texts:
      - 'Failure calling method: %s for link: (%s): (%s, %s)' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/netif_driver/linux/resolvers.c, from 0.20.10
      - 'cmd{/usr/bin/resolvectl dns %s} failed: %s/%s/%s' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/netif_driver/linux/tun.c
      - 'Could not connect to system DBus: %s' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/netif_driver/linux/resolvers.c
      - 'Could not retrieve systemd-resolved domains: (%s, %s)' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/netif_driver/linux/resolvers.c
      - 'Error detecting systemd-resolved domain configuration: %s' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/netif_driver/linux/resolvers.c
      - 'Failure composing DBus message: (%s, %s)' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/netif_driver/linux/resolvers.c
      - 'Failure exiting DBus message container: %s' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/netif_driver/linux/resolvers.c
      - 'Failure in method invocation: %s for link: (%s): (%s, %s)' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/netif_driver/linux/resolvers.c, older releases
      - 'Failure reading DBus message: %s' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/netif_driver/linux/resolvers.c
      - 'Could not find interface index for: %s' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/netif_driver/linux/resolvers.c, older releases
    capture: [method, interface]
    meaning: The tunneler's DNS setup did not finish, so intercepted hostnames may not resolve on this host.
    resolved-meaning: >-
      The tunneler's DNS setup did not finish, so intercepted hostnames may not have resolved on this host.
    causes:
      - id: polkit-rule-missing
        cause: No working polkit rule allows the tunneler's user to change the DNS settings.
        headline: '{subject|Tunneler} cannot register its nameserver with systemd-resolved: no polkit rule allows it'
        check: run `ls /usr/share/polkit-1/rules.d /var/lib/polkit-1/localauthority/10-vendor.d`.
        confirmed-by: [interactive authentication required, access denied]
      - id: access-not-permitted
        cause: systemd before 243 allows only root to change these settings, whatever the polkit rules say.
        check: run `systemctl --version`.
        if: {text: ['Access to … not permitted']}
      - cause: systemd-resolved is not running, or the tunneler cannot reach the system D-Bus.
        check: run `resolvectl status`.
        if: {not-text: [interactive authentication required, access denied, Access to … not permitted]}
      - id: refused
        if: {text: [interactive authentication required, access denied, Access to … not permitted]}
      - id: domains-unread
        cause: >-
          The tunneler set its nameserver, but could not read systemd-resolved's domains to choose its routing domain.
        headline: Tunneler cannot set its routing domain in systemd-resolved
        if: {text: [DBus message, systemd-resolved domain]}
      - id: no-bus
        if: {text: [Could not connect to system DBus]}
      - cause: Nothing is listening on the system D-Bus socket.
        if: {text: ['system DBus: No such file', 'system DBus: Connection refused']}
      - {id: no-interface, if: {text: [Could not find interface index]}}
    steps:
      - repair: Start D-Bus, or give the tunneler access to /run/dbus/system_bus_socket.
        run-on: the client (Linux package)
        for: no-bus
      - repair: Run the service as root.
        command: '@set-root-user ziti-edge-tunnel'
        run-on: the client (Linux package)
        warning: this gives the tunneler full root privileges on the host.
        for: access-not-permitted
        risky: true
      - check: Check that systemd-resolved responds, and that systemd is 243 or later.
        command: resolvectl status; systemctl --version
        expect: a list of links and their DNS servers.
        run-on: the client (Linux package)
        for: not refused
      - case: systemd-resolved does not respond
        repair: Start it.
        for: not refused or no-interface
      - case: systemd is older than 243
        repair: Run the service as root.
        command: '@set-root-user ziti-edge-tunnel'
        run-on: the client (Linux package)
        warning: this gives the tunneler full root privileges on the host.
        for: not refused or domains-unread or no-bus or no-interface
        risky: true
      - case: '`pkaction --version` shows polkit before 0.106, as in Ubuntu 22.04'
        repair: Install the `.pkla` rule.
        command: |-
          sudo install -D -m 644 /opt/openziti/share/ziti-edge-tunnel.pkla.sample \
            /var/lib/polkit-1/localauthority/10-vendor.d/ziti-edge-tunnel.pkla
        run-on: the client (Linux package)
        for: [polkit-rule-missing, not domains-unread or no-bus or no-interface]
        risky: true
      - case: polkit is newer
        repair: Install the JavaScript rule.
        command: |-
          sudo install -m 644 /opt/openziti/share/ziti-edge-tunnel.rules.sample \
            /usr/share/polkit-1/rules.d/ziti-edge-tunnel.rules
        run-on: the client (Linux package)
        for: [polkit-rule-missing, not domains-unread or no-bus or no-interface]
        risky: true
      - repair: Restart the tunneler.
        command: '@restart ziti-edge-tunnel'
        run-on: the client (Linux package)
        warning: this drops all connections through the tunneler, for every identity.
        for: any
      - confirm: Confirm that an intercepted hostname resolves.
        command: '@resolve {.intercepted-name|an intercepted hostname}'
        expect: an address in the tunneler's DNS range, by default 100.64.0.0/10.
        run-on: the client
    see-also: >-
      `resolvectl status` shows no DNS server on the TUN interface. See openziti/ziti-tunnel-sdk-c#752 for
      distributions where the rule fails.

  - id: tunneler-dns-option-skipped
    title: Tunneler skipped an optional systemd-resolved call
    category: clients
    severity: info
    program: edge-tunnel
    operation: resolve DNS names
    texts:
      - 'Attempted to call unknown method: %s for link: (%s)' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/netif_driver/linux/resolvers.c
      - 'Failed running command (%s): (%s, %s)' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/netif_driver/linux/resolvers.c
    meaning: systemd-resolved does not support a link setting or did not reset its cache. DNS setup continues.
    samples:
      match:
        - '(7)[       12.000]    WARN ziti-edge-tunnel:resolvers.c:316 set_systemd_resolved_link_setting() Attempted to call unknown method: SetLinkDNSOverTLS for link: (ziti0)'

  - id: tunneler-dns-no-way
    title: Tunneler exited because it cannot configure DNS
    category: clients
    severity: critical
    program: edge-tunnel
    operation: resolve DNS names
    texts:
      - Refusing to alter DNS configuration. /etc/resolv.conf is a symlink to systemd-resolved, but no systemd resolver succeeded # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/netif_driver/linux/tun.c, from 0.20.4
    meaning: The tunneler could not register as a resolver, without which it intercepts and hosts no services.
    causes:
      - cause: /etc/resolv.conf links to systemd-resolved, which is not running.
        check: run `systemctl status systemd-resolved`.
      - cause: The tunneler cannot reach the system D-Bus.
        check: run `ls -l /var/run/dbus/system_bus_socket`.
    steps:
      - check: Check that systemd-resolved is running.
        command: systemctl status systemd-resolved
        expect: active (running).
        run-on: the affected host
      - case: systemd-resolved is stopped
        repair: Enable it. The tunneler service then starts automatically.
        command: sudo systemctl enable --now systemd-resolved
        run-on: the affected host
      - case: it is running
        repair: Install and start D-Bus, or give the tunneler access to the system bus socket.
        run-on: the affected host
      - case: neither is possible and you only host services
        repair: Start the tunneler with `run-host` instead of `run`. That mode does not configure DNS.
        command: '@change-unit'
        run-on: the affected host
      - confirm: Confirm that the tunneler stays up.
        command: '@tunneler tunnel_status'
        expect: its status, with a list of identities.
        run-on: the affected host

  - id: tunneler-dns-not-set
    title: Tunneler cannot update /etc/resolv.conf
    category: clients
    severity: error
    program: edge-tunnel
    operation: resolve DNS names
    retried: {once: true, success: [story-name-resolved]} # only an answered query is read from logs
    texts:
      - {text: 'cannot open %s: %s', file: resolvers.c} # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/netif_driver/linux/resolvers.c, from 0.22.0
      - 'cannot open /etc/resolv.conf: %s' # pasted without its source file
      - 'run as ''root'' or manually update your resolver configuration. Ziti DNS must be the first resolver: %s' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/netif_driver/linux/resolvers.c, from 0.22.0
      - 'Backup location: %s' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/netif_driver/linux/resolvers.c
      - 'EOF received while appending to: %s' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/netif_driver/linux/resolvers.c
      - EOF received while restoring file. # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/netif_driver/linux/resolvers.c
      - EOF received while writing file. Attempting to restore file to original content... # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/netif_driver/linux/resolvers.c
      - Error during file stream operation or EOF received. # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/netif_driver/linux/resolvers.c
      - 'error allocating %s remaining content buffer: %s' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/netif_driver/linux/resolvers.c
      - 'cmd{sed %s /etc/resolv.conf} failed: %s/%s/No such file or directory' # the error number is stale
      - 'cmd{sed %s /etc/resolv.conf} failed: %s/%s/%s' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/netif_driver/linux/utils.c
      - 'error allocating replace buffer: %s' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/netif_driver/linux/resolvers.c
    capture:
      address:
        - address
        - {field: msg, regex: 'nameserver (\d+(?:\.\d+){3})'}
        - {field: msg, regex: 'first resolver: (\d+(?:\.\d+){3})'}
    meaning: >-
      The tunneler could not register its nameserver, without which intercepted hostnames do not resolve on this host.
    resolved-meaning: >-
      The tunneler could not register its nameserver, so intercepted hostnames did not resolve on this host.
    causes:
      - id: not-writable
        cause: The tunneler is not using systemd-resolved, and its user cannot write the file.
        check: run `ls -l /etc/resolv.conf`.
        confirmed-by: ['cmd{sed', Permission denied, run as 'root']
      - cause: Writing the file failed.
        check: run `df -h /etc`.
        if: {text: [while writing file]}
      - cause: Reading or writing the file failed, and the tunneler exited.
        check: run `df -h /etc`.
        if: {text: [while appending, while restoring file, file stream operation, Backup location, error allocating]}
      - {id: backup-location, if: {text: [Backup location, while restoring file]}}
    steps:
      - repair: If the failed write damaged /etc/resolv.conf, restore it from /etc/resolv.conf.bkp.
        warning: >-
          the tunneler never refreshes that backup, so check its nameservers first; stale ones break DNS on the host.
        for: backup-location
      - repair: >-
          Back up /etc/resolv.conf and add {address|the tunneler's nameserver, by default 100.64.0.2,} as the first
          `nameserver`, keeping the others.
        command: |-
          sudo cp -n /etc/resolv.conf /etc/resolv.conf.old;
          sudo vi /etc/resolv.conf
        write: |
          nameserver {address|<address>}
        run-on: the client
        warning: >-
          all DNS lookups stall for seconds while the tunneler is stopped, so remove the entry if you uninstall it.
          DHCP or NetworkManager may overwrite the file.
        for: not-writable
        if: {only-for: [package, macos, windows]}
      - repair: >-
          Make {address|the tunneler's nameserver, by default 100.64.0.2,} the first nameserver, keeping the others. With
          host networking, back up and edit the host's /etc/resolv.conf; otherwise, set `dns` in the Compose file. Then
          recreate the container.
        command: '@recreate ziti-edge-tunnel'
        run-on: the client
        warning: >-
          this drops the tunneler's connections. All DNS lookups stall for seconds while it is stopped, so remove the
          entry if you uninstall it. DHCP or NetworkManager may overwrite the host's file.
        for: not-writable
        if: {only-for: [docker], except-for: [package, macos, windows]}
      - repair: Restore the chart's defaults, with which the tunneler configures the node's resolver.
        command: '@allow-node-dns'
        run-on: the client
        warning: this replaces the pod, which drops its connections, and gives it full privileges on the node.
        risky: true
        for: not-writable
        if: {except-for: [package, docker, macos, windows]}
      - repair: >-
          For pods, have CoreDNS forward the intercepted domains to {address|the tunneler's nameserver, by default 100.64.0.2}.
        for: not-writable
        if: {except-for: [package, docker, macos, windows]}
      - prevent: >-
          To have DNS configured automatically instead, make systemd-resolved the host's resolver, and restart the
          tunneler.
        run-on: the client
        warning: running as root also works, but gives the tunneler full privileges on the host.
        for: resolved or not-writable
        if: {only-for: [package, macos, windows]}
      - confirm: Confirm that an intercepted hostname resolves.
        command: '@resolve {.intercepted-name|an intercepted hostname}'
        expect: an address in the tunneler's DNS range, by default 100.64.0.0/10.
        run-on: the client
    samples:
      match:
        - '(77)[        0.050]   ERROR ziti-edge-tunnel:resolvers.c:523 dns_update_etc_resolv() cannot open /etc/resolv.conf: Permission denied'

  - id: tunneler-dns-address-invalid
    title: Tunneler's nameserver address is invalid
    category: clients
    severity: error
    program: edge-tunnel
    operation: resolve DNS names
    texts:
      - 'Failed to translate DNS address. Received: %s' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/netif_driver/linux/resolvers.c
      - 'Failed to translate dns address. Received: %s' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/netif_driver/linux/resolvers.c, older releases
    meaning: >-
      The address is not an IPv4 address, so it was not registered with systemd-resolved. Intercepted hostnames do not
      resolve on this host.
    steps:
      - repair: Set a valid IPv4 range, from which the address is derived, in the env file or in `--dns-ip-range`.
        command: '@set-default-dns-range'
        run-on: the client (Linux package)
        warning: an overlapping network becomes unreachable. Tailscale and carrier-grade NAT also use this default range.
      - repair: Restart the tunneler.
        command: '@restart ziti-edge-tunnel'
        run-on: the client (Linux package)
        warning: this drops all connections through the tunneler, for every identity.
        for: any
      - confirm: Confirm that an intercepted hostname resolves.
        command: '@resolve {.intercepted-name|an intercepted hostname}'
        expect: an address in the tunneler's DNS range, by default 100.64.0.0/10.
        run-on: the client
    samples:
      match:
        - '(7)[       12.000]   ERROR ziti-edge-tunnel:resolvers.c:423 dns_update_systemd_resolved() Failed to translate DNS address. Received: 100.64.0'

  - id: tunneler-resolv-conf-not-copied
    title: Tunneler could not back up /etc/resolv.conf
    category: clients
    severity: info
    program: edge-tunnel
    operation: resolve DNS names
    texts:
      - 'could not create copy[%s]: %s' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/netif_driver/linux/resolvers.c
    meaning: The tunneler still tries to edit the file, and logs another error if that fails too.
    samples:
      match:
        - '(7)[       12.000]    WARN ziti-edge-tunnel:resolvers.c:478 make_copy() could not create copy[/etc/resolv.conf.bkp]: permission denied'

  - id: tunneler-dns-fallback
    title: Tunneler fell back to another method of configuring DNS
    category: clients
    severity: info
    program: edge-tunnel
    operation: resolve DNS names
    texts:
      - Adding ziti resolver to /etc/resolv.conf. Ziti DNS functionality may be impaired # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/netif_driver/linux/tun.c, from 0.20.4
      - libsystemd resolver unsuccessful. Falling back to legacy resolvers # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/netif_driver/linux/resolvers.c, from 0.20.11
      - 'Did not find DBus acquired bus name: %s. Falling back to legacy resolvers...' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/netif_driver/linux/resolvers.c, older releases
      - 'Could not read DBus reply: %s' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/netif_driver/linux/resolvers.c
      - 'Could not retrieve DBus bus names: (%s, %s)' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/netif_driver/linux/resolvers.c
    harmless-note: This is expected at startup on a host without systemd-resolved.
    harmless: [{after: [tunneler-starts], within: 1m}]
    meaning: >-
      The tunneler could not reach systemd-resolved over D-Bus, so it tries `resolvectl`, `resolvconf` and finally
      editing /etc/resolv.conf. DHCP or NetworkManager may overwrite that edit.

  - id: tunneler-has-no-dns-pool
    title: Tunneler in run-host mode cannot intercept a hostname
    category: clients
    severity: info
    program: edge-tunnel
    when: [{msg: 'pool exhausted (0 IPs)'}] # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_dns.c
    harmless-note: This does not affect hosted services.
    meaning: >-
      `ziti-edge-tunnel run-host` has no DNS server, so its IP pool is empty whatever the DNS range. It logs this error
      when a Dial policy gives its identity a service with a hostname. Only `ziti-edge-tunnel run` intercepts services.
    samples:
      match: ['(7)[       16.120]   ERROR tunnel-cbs:ziti_dns.c:125 next_ipv4() DNS ip pool exhausted (0 IPs). Try rerunning with larger DNS range.']
      no-match: ['(7)[       16.120]   ERROR tunnel-cbs:ziti_dns.c:125 next_ipv4() DNS ip pool exhausted (30 IPs). Try rerunning with larger DNS range.']

  - id: tunneler-dns-addresses-used-up
    title: Tunneler's DNS IP pool is exhausted
    resolved-headline: '{subject|The tunneler} had no free address in its DNS IP pool for {duration}'
    category: clients
    severity: error
    program: edge-tunnel
    operation: resolve DNS names
    texts:
      - DNS ip pool exhausted (%s IPs). Try rerunning with larger DNS range. # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_dns.c, from 0.19.10
      - no IPs available after scanning entire pool # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_dns.c, from 0.19.10
    unless: [{msg: '(0 IPs)'}] # tunneler-has-no-dns-pool
    capture: [count]
    meaning: Every intercepted hostname needs an address from the pool, so additional names do not resolve.
    resolved-meaning: The pool had no address left, so additional intercepted hostnames did not resolve.
    causes:
      - cause: The range in `--dns-ip-range` or `ZITI_DNS_IP_RANGE` is too small.
      - cause: Clients are querying a very large number of names in a wildcard domain.
    steps:
      - repair: Set a larger, unused range, such as the default below, in the env file or in `--dns-ip-range`.
        command: '@set-default-dns-range'
        run-on: the client (Linux package)
        warning: >-
          an overlapping network becomes unreachable. Tailscale and carrier-grade NAT also use the default range.
      - repair: Restart the tunneler. Intercepted names get new addresses, so also restart applications that cache them.
        command: '@restart ziti-edge-tunnel'
        run-on: the client (Linux package)
        warning: this drops all connections through the tunneler, for every identity.
        for: any
      - prevent: >-
          Unless the range has been enlarged since, set a larger one, or it will run out again. It applies from the next
          restart.
        command: '@set-default-dns-range'
        run-on: the client (Linux package)
        warning: >-
          an overlapping network becomes unreachable. Tailscale and carrier-grade NAT also use this default range.
        for: resolved
      - confirm: Confirm that an intercepted hostname resolves.
        command: '@resolve {.intercepted-name|an intercepted hostname}'
        expect: an address in the tunneler's DNS range, by default 100.64.0.0/10.
        run-on: the client

  - id: tunneler-dns-upstream-failed
    title: Tunneler cannot query its upstream DNS server
    category: clients
    severity: warning
    program: edge-tunnel
    operation: resolve DNS names
    texts:
      - failed to query[%s] upstream DNS server # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_dns.c, from 0.17.24
      - 'DNS resolve error: %s' # ziti-tunnel-sdk-c/lib/ziti-tunnel/ziti_tunnel.c, older releases
      - 'failed again to query[%s] upstream DNS server: %s(%s)' # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_dns.c, older releases
      - 'failed to reconnect upstream: %s/%s' # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_dns.c, older releases
    capture: [server]
    harmless-note: This is expected during a network change.
    retried: {limit: 10m, success: [client-reached-controller, client-reached-router]}
    meaning: Queries for non-Ziti names are forwarded upstream, so ordinary DNS resolution may fail on this host.
    resolved-meaning: >-
      The tunneler could not forward queries for non-Ziti names, so ordinary DNS lookups may have failed on this host.
    causes:
      - cause: The host is offline.
      - cause: The `--dns-upstream` address is wrong or belongs to a different network.
    steps:
      - check: Check that the host has a network route.
        command: '@show-routes'
        expect: a default route. Without one, the host is offline.
        run-on: the client
      - case: the host is offline
        repair: Restore its network connection.
      - case: otherwise
        repair: >-
          Set `--dns-upstream` to a DNS server that this network reaches, or remove the option, and restart the
          tunneler.
        command: '@recreate ziti-edge-tunnel'
        run-on: the client
        warning: this drops all connections through the tunneler, for every identity.
      - confirm: Confirm that a hostname outside OpenZiti resolves, and that the tunneler no longer logs this error.
        command: '@resolve {.other-name|a hostname outside OpenZiti}'
        expect: an address.
        run-on: the client

  - id: tunneler-dns-upstream-invalid
    title: Tunneler's upstream DNS setting may be unusable
    category: clients
    severity: warning
    program: edge-tunnel
    operation: resolve DNS names
    texts:
      - cannot set non-IPv4 upstream on IPv4 only socket # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_dns.c
      - 'invalid upstream DNS server port: %s' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/ziti-edge-tunnel.c, older releases
      - upstream address[%s] is not IP format # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_dns.c
    meaning: Queries for non-Ziti names fail if the tunneler has no usable upstream server.
    causes:
      - cause: The upstream includes a port, or is a hostname, which must resolve when the tunneler applies it.
        if: {text: [not IP format]}
      - cause: The upstream is not an IPv4 address, and the tunneler could not open an IPv6 socket.
        if: {text: [non-IPv4]}
      - cause: The port is out of range.
        if: {text: [server port]}
    steps:
      - repair: >-
          In the tunneler's command, unit, Compose file or Helm values, set `--dns-upstream` to an IPv4 address, without a port.
        run-on: the client
      - repair: Restart the tunneler.
        command: '@recreate ziti-edge-tunnel'
        run-on: the client (Linux package)
        warning: this drops all connections through the tunneler, for every identity.
        for: any
      - confirm: >-
          Confirm that a hostname outside OpenZiti resolves through the tunneler, whose nameserver is 100.64.0.2 by
          default.
        command: nslookup {.other-name|a hostname outside OpenZiti} {.nameserver|the nameserver of the tunneler}
        expect: an address, rather than a timeout or REFUSED.
        run-on: the client
    samples:
      match:
        - '(7)[       12.000]    WARN tunnel-cbs:ziti_dns.c:262 ziti_dns_set_upstream() upstream address[dns.example.com] is not IP format'

  - id: tunneler-dns-answer-dropped
    title: Tunneler dropped a DNS response
    category: clients
    severity: info
    program: edge-tunnel
    operation: resolve DNS names
    texts:
      - got response for unknown query[%s] (rc=%s) # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_dns.c, older releases
      - query[%s] is stale # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_dns.c
      - 'unexpected DNS response: too large' # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_dns.c
    meaning: >-
      The response arrived after the application had stopped waiting, or did not fit the tunneler's buffer. Only that
      query is affected.
    samples:
      match:
        - '(7)[       12.000]    WARN tunnel-cbs:ziti_dns.c:908 complete_dns_req() query[1a2b] is stale'

  - id: tunneler-dns-proxy-failed
    title: Tunneler cannot proxy DNS queries for a wildcard domain
    category: clients
    severity: warning
    program: edge-tunnel
    operation: resolve DNS names
    texts:
      - failed to establish proxy resolve connection for domain[%s] # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_dns.c, from 0.17.25
      - 'proxy resolve connection failed: %s(%s)' # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_dns.c, from 0.17.25
      - 'failed to establish proxy resolver connection: %s' # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_tunnel_cbs.c
      - 'failed to write proxy resolve request[%s]: %s' # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_dns.c
      - 'proxy resolve write failed: %s/%s' # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_dns.c
    capture: [domain]
    retried: {subject: [domain]}
    meaning: MX, SRV and TXT queries fail because they cannot be passed to the service's hosting tunneler, which resolves them.
    causes:
      - cause: The service has no terminators.
        check: run `ziti edge list terminators 'service.name="<service>"'`.
      - cause: The hosting application does not support proxied DNS queries.
    steps:
      - check: If you need the domain's MX, SRV or TXT records, check that its service has a terminator.
        command: ziti edge list terminators 'service.name="{.service}"'
        expect: at least one row. Without one, nothing hosts the service.
      - repair: If the service has no terminator, start the hosting tunneler.
        command: '@start ziti-edge-tunnel'
        run-on: the hosting tunneler's host
        for: stopped
      - confirm: Repeat the MX, SRV or TXT query on the client, and confirm that it returns the records.

  - id: tunneler-routes-failed
    title: Tunneler failed to update a route
    category: clients
    severity: warning
    symptom: true
    program: edge-tunnel
    operation: set up interception
    texts:
      - 'cmd{%s} failed: %s/%s/%s' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/netif_driver/linux/utils.c
      - 'cmd{%s} failed: %s/%s/File exists' # the error number is stale and does not give the cause
      - 'cmd{ip route add %s dev %s} failed: %s/%s/%s' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/netif_driver/linux/tun.c
      - failed to retrieve destination route # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/netif_driver/linux/tun.c, from 0.22.0
      - 'failed to create exclusion route[%s]: %s(%s)' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/netif_driver/windows/tun.c, from 0.17.14
      - 'failed to create exclusion route: %s(%s)' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/netif_driver/windows/tun.c, from 0.17.14
      - 'failed to update route[%s]: %s(%s)' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/netif_driver/windows/tun.c, from 1.7.7
      - no default route found # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/netif_driver/windows/tun.c, from 1.7.7
      - could not find default route # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/netif_driver/linux/tun.c, older releases
      - failed to add route %s err=%s # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/netif_driver/windows/tun.c
      - failed to delete route %s err=%s # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/netif_driver/windows/tun.c
      - failed to get default gateway # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/netif_driver/darwin/utun.c
      - 'failed to get default route: %s(%s)' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/netif_driver/windows/tun.c, older releases
      - 'failed to get forward table: %s(%s)' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/netif_driver/windows/tun.c
      - 'failed to register route cleanup: %s' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/netif_driver/darwin/utun.c
      - invalid IPV4 route spec[%s] # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/netif_driver/windows/tun.c
      - invalid route spec[%s] # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/netif_driver/windows/tap.c
      - ip route cmd I/O failed [%s:%s] # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/netif_driver/linux/tun.c
      - ip route cmd failed[%s:%s] # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/netif_driver/linux/tun.c, older releases
      - ip route cmd popen(%s) failed [%s:%s] # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/netif_driver/linux/tun.c
      - 'tap: failed to add route ''%s'': %s' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/netif_driver/windows/tap.c
      - 'tap: failed to delete route ''%s'': %s' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/netif_driver/windows/tap.c
      - 'failed to create exclusion route: %d' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/netif_driver/windows/tun.c
      - 'failed to create exclusion route[%s]: %d' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/netif_driver/windows/tun.c
    capture: [route]
    harmless-note: >-
      On Windows, a steadily repeating exclusion route failure is harmless unless an intercepted range contains a
      controller or router. Disregard `completed successfully` in the error.
    harmless:
      - {when: {text: completed successfully}}
      - {start: 1m}
    retried: {}
    meaning: >-
      A route may be missing or left behind. Without a route, intercepted traffic may bypass the tunneler, or a
      controller or router inside an intercepted range may be unreachable.
    causes:
      - cause: The host was offline.
      - id: route-spec
        cause: The address is not IPv4, and the Windows tunneler can parse only IPv4 routes.
        if: {text: [route spec]}
      - cause: Another VPN client controls the routes.
        check: run `ip route`, or `route print` on Windows.
      - cause: The tunneler lacks `NET_ADMIN`.
        if: {only-for: [linux], not-text: [tap, exclusion route, forward table, route spec]}
      - cause: The route already exists.
        check: >-
          `RTNETLINK answers: File exists` comes just before. A trailing `File exists` in this message is stale and
          proves nothing.
        if: {not-text: [failed to add route, failed to delete route, route cleanup, route spec]}
      - cause: The `ip` command failed for another reason.
        check: read its output just before this message, such as `Invalid prefix for given prefix length`.
        if: {only-for: [linux], not-text: [tap, exclusion route, forward table, route spec]}
      - id: dns-command
        cause: The command that failed configures DNS.
        headline: Tunneler's command to configure DNS failed
        if: {text: [resolvectl, systemd-resolve, busctl, resolvconf]}
    steps:
      - repair: >-
          If intercepted hostnames do not resolve, fix the error that the command printed just before this message, and
          restart the tunneler.
        for: dns-command
      - repair: >-
          If the address is in a service's intercept config, add an IPv4 address or a hostname for Windows clients.
        for: route-spec
      - check: >-
          If a service fails, check that its address routes to the tunneler's interface. Use `route print` on Windows.
        command: ip route get {.address}
        expect: the tunneler's interface, such as ziti0. If all services work, no repair is needed.
        run-on: the client
      - case: another VPN client owns the route
        repair: Stop that client and retry.
        run-on: the client
        warning: stopping another VPN client drops its connections, possibly including your session to this host.
      - case: otherwise
        repair: >-
          Restart the tunneler while the host is online, so that it adds its routes again. If the preceding error names
          an invalid address, first correct that in the intercept config.
        command: '@restart ziti-edge-tunnel'
        run-on: the client
        warning: this drops all connections through the tunneler, for every identity.
      - confirm: Confirm the fix by connecting to an intercepted service from this host.

  - id: tunneler-routes-file-failed
    title: Tunneler cannot write its route updates to /tmp
    category: clients
    severity: warning
    program: edge-tunnel
    operation: set up interception
    texts:
      - failed to create temp file for route updates %s/%s # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/netif_driver/linux/tun.c
      - 'failed to create temp file for route updates %s' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/netif_driver/linux
      - route updates failed %s/%s # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/netif_driver/linux/tun.c, from 0.22.0
    meaning: The tunneler passes routes to `ip` in a temporary file. Without it, traffic may bypass the tunneler.
    causes:
      - id: tmp-unusable
        cause: /tmp is full, missing or read-only.
        check: run `df -h /tmp; ls -ld /tmp` where the tunneler runs.
        confirmed-by: [read-only file system, no space left, no such file]
    steps:
      - repair: Make /tmp writable and free space in it. In a read-only container, mount a tmpfs there.
        run-on: the client
        for: tmp-unusable
      - repair: Restart the tunneler to add the missing routes.
        command: '@restart ziti-edge-tunnel'
        run-on: the client (Linux package)
        warning: this drops all connections through the tunneler, for every identity.
        for: tmp-unusable
      - confirm: Confirm the fix by connecting to an intercepted service from this host.
    samples:
      match:
        - '(7)[       12.000]   ERROR ziti-edge-tunnel:tun.c:135 process_routes_updates() failed to create temp file for route updates -30/read-only file system'

  - id: tunneler-packets-with-wrong-length
    title: Tunneler is dropping IP packets with an invalid length
    category: clients
    severity: error
    program: edge-tunnel
    operation: intercept a service
    texts:
      - IP (len %s) is longer than pbuf (len %s), IP packet dropped # ziti-tunnel-sdk-c/lib/ziti-tunnel/lwip/lwiphooks_ip4.c
    capture: {len1: {field: msg, regex: 'IP \(len (\d+)\)'}, len2: {field: msg, regex: 'pbuf \(len (\d+)\)'}}
    harmless-note: An occasional dropped packet is harmless.
    harmless:
      - {times: 5, in: 1h}
    meaning: The length in the IP header exceeds the data received, so these packets never reach their service.
    causes:
      - id: byte-swapped
        cause: The two lengths are byte-swapped, so the binary was built for the wrong endianness.
        check: run `printf '%04x %04x\n' LEN1 LEN2`.
        confirmed-by: [len 15360…len 60, len 13312…len 52, len 16384…len 64, len 10240…len 40]
      - cause: An individual packet was truncated.
        check: other packets get through.
    steps:
      - check: Compare the two lengths in hex. Swapped bytes, such as `3c00 003c`, indicate a bad build.
        command: printf '%04x %04x\n' {len1|the IP length} {len2|the pbuf length}
      - repair: >-
          If the lengths are byte-swapped, install or build a tunneler for this CPU's byte order, which `lscpu` shows.
          In ziti-edge-tunnel 0.20.7 and later, the build detects it from the compiler.
        for: byte-swapped
      - confirm: Confirm the fix by connecting to an intercepted service from this host.
    see-also: The message has no timestamp or level and appears among `netif_shim_input` messages.

  - id: tunneler-nrpt-not-effective
    title: Tunneler's NRPT rules are ineffective on Windows
    category: clients
    severity: info
    program: edge-tunnel
    operation: resolve DNS names
    texts:
      - NRPT policies are ineffective in this system # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/windows-scripts.c, from 0.18.0
    meaning: >-
      A group policy is usually overriding them, so the tunneler sets itself as its interface's DNS server instead.
      Check this first if intercepted names do not resolve.

  - id: tunneler-network-device-failed
    title: Tunneler's network device, netlink socket or event loop failed
    category: clients
    severity: error
    program: edge-tunnel
    operation: run a tunneler
    texts:
      - 'failed to get ReadWaitEvent from(%s) err=%s' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/netif_driver/windows
      - 'failed waiting for wintun read event(%s) from(%s) %s' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/netif_driver/windows
      - 'failed to open netlink socket: %s' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/netif_driver/linux
      - 'failed to run event loop%s' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/ziti-edge-tunnel.c
    meaning: The tunneler cannot receive some or all of its network events until it restarts.
    causes:
      - cause: The tunneler stopped reading packets from the Wintun adapter, so interception has stopped.
        if: {text: [ReadWaitEvent, wintun read event]}
      - cause: The tunneler cannot watch for link changes, so it does not reapply its DNS settings after one.
        if: {text: [netlink socket]}
      - cause: The event loop stopped unexpectedly, and the tunneler exited.
        if: {text: [failed to run event loop]}
    steps:
      - repair: Restart the tunneler.
        command: '@restart ziti-edge-tunnel'
        run-on: the client (Linux package)
        warning: this drops connections through the tunneler.
      - confirm: Confirm the fix by connecting to an intercepted service from this host.
