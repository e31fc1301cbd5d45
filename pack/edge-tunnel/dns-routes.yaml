version: 1

signatures:
  - id: tunneler-no-network-interface
    title: The tunneler could not create its network interface
    category: clients
    severity: critical
    program: edge-tunnel
    attempt: set up interception
    texts:
      - 'failed to open network interface: %s' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/ziti-edge-tunnel.c
      - 'tun initialization failed: %s' # edge/tunnel/intercept/tun/tun.go, until 0.17
    capture: [reason]
    meaning: The tunneler could not create its network interface and ended. Nothing is intercepted or hosted on this machine.
    causes:
      - cause: '`open /dev/net/tun`: a container without the device, a missing kernel module, or no right to open it'
        check: ls -l /dev/net/tun
      - cause: '`failed to open tun device` or `utun device`, `Operation not permitted`: not root and no NET_ADMIN'
        check: id
      - cause: >-
          Windows, `Failed to load wintun.dll`, `Failed to create adapter`: an incomplete installation, or another VPN program
          in the way
    steps:
      - do: See whether the device is there.
        command: ls -l /dev/net/tun
        machine: on the client (Linux)
      - do: If it is missing, load the kernel's module for it.
        command: sudo modprobe tun
        machine: on the client (Linux, not in a container)
      - do: Start the tunneler through its service, or as root.
        command: sudo systemctl start ziti-edge-tunnel
        machine: on the client (Linux package)
      - do: Start a container with the device and the right to use it.
        command: docker run --device /dev/net/tun --cap-add NET_ADMIN -v {.volume}:/ziti-edge-tunnel openziti/ziti-edge-tunnel
        machine: on the container's machine
        danger: If the old container has no volume, its identity is lost with it. Copy /ziti-edge-tunnel out of it first.
      - do: To host services only, start it with `run-host`, which needs neither.
        command: ziti-edge-tunnel run-host -I {.directory}
        machine: on the client

  - id: tunneler-dns-refused-by-system
    title: The system refuses the tunneler's DNS server
    category: clients
    severity: error
    program: edge-tunnel
    attempt: resolve names
    texts:
      - 'Failure calling method: %s for link: (%s): (%s, %s)' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/netif_driver/linux/resolvers.c, from 0.20.10
      - 'cmd{/usr/bin/resolvectl dns %s} failed: %s/%s/%s' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/netif_driver/linux/tun.c
      - 'Attempted to call unknown method: %s for link: (%s)' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/netif_driver/linux/resolvers.c
      - 'Could not connect to system DBus: %s' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/netif_driver/linux/resolvers.c
      - 'Could not read DBus reply: %s' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/netif_driver/linux/resolvers.c
      - 'Could not retrieve DBus bus names: (%s, %s)' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/netif_driver/linux/resolvers.c
      - 'Could not retrieve systemd-resolved domains: (%s, %s)' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/netif_driver/linux/resolvers.c
      - 'Did not find DBus acquired bus name: %s. Falling back to legacy resolvers...' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/netif_driver/linux/resolvers.c, older releases
      - 'Error detecting systemd-resolved domain configuration: %s' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/netif_driver/linux/resolvers.c
      - 'Failure composing DBus message: (%s, %s)' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/netif_driver/linux/resolvers.c
      - 'Failure exiting DBus message container: %s' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/netif_driver/linux/resolvers.c
      - 'Failure in method invocation: %s for link: (%s): (%s, %s)' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/netif_driver/linux/resolvers.c, older releases
      - 'Failure reading DBus message: %s' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/netif_driver/linux/resolvers.c
    capture: [method, interface]
    meaning: >-
      The system's resolver did not let the tunneler register itself. Services that are intercepted by name do not resolve;
      those by IP address work.
    causes:
      - cause: >-
          `interactive authentication required`, `access denied`: the polkit rule for the user `ziti` is missing or does not
          fit the distribution
        check: ls /usr/share/polkit-1/rules.d /var/lib/polkit-1/localauthority/10-vendor.d
      - cause: systemd older than 243 cannot give such rights at all
        check: systemctl --version
    steps:
      - do: See whether the package's rule is there (`ziti-edge-tunnel.rules` or `.pkla`).
        command: sudo ls /usr/share/polkit-1/rules.d /var/lib/polkit-1/localauthority/10-vendor.d
        machine: on the client (Linux package)
      - do: See how old systemd is; before 243 no rule can help.
        command: systemctl --version
        machine: on the client (Linux package)
      - do: If the rule is missing, put it back. Polkit before 0.106 needs the `.pkla` file, in the other directory.
        command: sudo cp /opt/openziti/share/ziti-edge-tunnel.rules.sample /usr/share/polkit-1/rules.d/ziti-edge-tunnel.rules
        machine: on the client (Linux package)
      - do: 'With systemd before 243, run the service as root: add `[Service]` and `User=root`.'
        command: sudo systemctl edit ziti-edge-tunnel
        machine: on the client (Linux package)
        danger: The tunneler then has all rights on this machine.
      - do: Restart the tunneler.
        command: sudo systemctl restart ziti-edge-tunnel
        machine: on the client (Linux package)
        danger: All connections through this tunneler are cut, those of its other identities too.
    beside: >-
      `resolvectl status` shows no DNS server for the tun interface. `Attempted to call unknown method` next to it is
      harmless: an option that this systemd does not have. Known defect: openziti/ziti-tunnel-sdk-c#752 lists
      distributions where the rule does not work.

  - id: tunneler-dns-no-way
    title: 'The tunneler ended: it cannot set up DNS'
    category: clients
    severity: critical
    program: edge-tunnel
    attempt: resolve names
    texts:
      - Refusing to alter DNS configuration. /etc/resolv.conf is a symlink to systemd-resolved, but no systemd resolver succeeded # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/netif_driver/linux/tun.c, from 0.20.4
    meaning: The tunneler found no way to register as resolver and ended. Nothing is intercepted or hosted on this machine.
    causes:
      - cause: /etc/resolv.conf points to systemd-resolved, but that does not run
        check: systemctl status systemd-resolved
      - cause: a container that cannot reach the system bus
        check: ls -l /var/run/dbus/system_bus_socket
    steps:
      - do: See whether systemd-resolved runs.
        command: systemctl status systemd-resolved
        machine: on the client
      - do: If not, start it. The tunneler's service then starts by itself.
        command: sudo systemctl enable --now systemd-resolved
        machine: on the client
      - do: In a container, mount the host's `/var/run/dbus/system_bus_socket`.
        command: docker run --network host --device /dev/net/tun --cap-add NET_ADMIN -v /var/run/dbus/system_bus_socket:/var/run/dbus/system_bus_socket -v {.volume}:/ziti-edge-tunnel openziti/ziti-edge-tunnel
        machine: on the container's machine
        danger: If the old container has no volume, its identity is lost with it. Copy /ziti-edge-tunnel out of it first.
      - do: To host services only, start it with `run-host`, which needs no DNS.
        command: ziti-edge-tunnel run-host -I {.directory}
        machine: on the client

  - id: tunneler-dns-not-set
    title: Service names do not resolve on this machine
    category: clients
    severity: error
    program: edge-tunnel
    attempt: resolve names
    texts:
      - {text: 'cannot open %s: %s', file: ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/netif_driver/linux/resolvers.c} # from 0.22.0
      - 'run as ''root'' or manually update your resolver configuration. Ziti DNS must be the first resolver: %s' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/netif_driver/linux/resolvers.c, from 0.22.0
      - 'Backup location: %s' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/netif_driver/linux/resolvers.c
      - DNS dnsmasq option should be `--dns=dnsmasq:<hosts-dir> # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/ziti-edge-tunnel.c, older releases
      - DNS setting '%s' is not supported # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/ziti-edge-tunnel.c, older releases
      - 'EOF received while appending to: %s' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/netif_driver/linux/resolvers.c
      - EOF received while restoring file. # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/netif_driver/linux/resolvers.c
      - EOF received while writing file. Attempting to restore file to original content... # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/netif_driver/linux/resolvers.c
      - Error during file stream operation or EOF received. # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/netif_driver/linux/resolvers.c
      - 'Failed running command (%s): (%s, %s)' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/netif_driver/linux/resolvers.c
      - 'Failed to translate DNS address. Received: %s' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/netif_driver/linux/resolvers.c
      - 'Failed to translate dns address. Received: %s' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/netif_driver/linux/resolvers.c, older releases
      - 'could not create copy[%s]: %s' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/netif_driver/linux/resolvers.c
      - 'error allocating %s remaining content buffer: %s' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/netif_driver/linux/resolvers.c
      - 'error allocating replace buffer: %s' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/netif_driver/linux/resolvers.c
    capture: [address]
    meaning: >-
      The tunneler may not change /etc/resolv.conf, so services that are intercepted by name do not resolve on this machine.
    causes:
      - cause: no systemd-resolved, and the service runs as the user `ziti`, as packages set it up
        check: ls -l /etc/resolv.conf
    steps:
      - do: See what /etc/resolv.conf is and holds.
        command: ls -l /etc/resolv.conf; cat /etc/resolv.conf
        machine: on the client
      - do: Save it, then put `nameserver` and the address from the line first. Keep the other servers below.
        command: sudo cp -n /etc/resolv.conf /etc/resolv.conf.old && sudo sed -i --follow-symlinks '1i nameserver {address}' /etc/resolv.conf
        machine: on the client
        danger: >-
          While the tunneler is stopped, every name takes seconds to resolve. Remove the line when you remove the
          tunneler. DHCP or NetworkManager may write the file again.
      - do: 'Or use systemd-resolved, or run the tunneler as root: then it does this by itself.'
        machine: on the client
        danger: As root the tunneler has all rights on this machine.

  - id: tunneler-dns-fallback
    title: The tunneler entered itself in /etc/resolv.conf
    category: clients
    severity: info
    program: edge-tunnel
    attempt: resolve names
    texts:
      - Adding ziti resolver to /etc/resolv.conf. Ziti DNS functionality may be impaired # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/netif_driver/linux/tun.c, from 0.20.4
      - libsystemd resolver unsuccessful. Falling back to legacy resolvers # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/netif_driver/linux/resolvers.c, from 0.20.11
    meaning: >-
      There is no systemd-resolved to talk to; the tunneler writes itself into /etc/resolv.conf instead. Names work until
      another program (DHCP, NetworkManager) writes that file again.

  - id: tunneler-dns-addresses-used-up
    title: No IP addresses are left for service names
    category: clients
    severity: error
    program: edge-tunnel
    attempt: resolve names
    texts:
      - DNS ip pool exhausted (%s IPs). Try rerunning with larger DNS range. # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_dns.c, from 0.19.10
      - no IPs available after scanning entire pool # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_dns.c, from 0.19.10
    capture: [count]
    meaning: Each intercepted host name gets its own IP address, and there are none left; further names do not resolve.
    causes:
      - cause: the range was set too small (`--dns-ip-range`, ZITI_DNS_IP_RANGE)
      - cause: a wildcard domain is asked for very many names
    steps:
      - do: See which range is set; the default 100.64.0.1/10 holds millions.
        command: grep ZITI_DNS_IP_RANGE /opt/openziti/etc/ziti-edge-tunnel.env
        machine: on the client (Linux package)
      - do: Set a larger one there, or with `--dns-ip-range`.
        command: sudo sed -i 's|^ZITI_DNS_IP_RANGE=.*|ZITI_DNS_IP_RANGE=100.64.0.1/10|' /opt/openziti/etc/ziti-edge-tunnel.env
        machine: on the client (Linux package)
        danger: 'The range must not overlap with a network that this machine uses: that network would be cut off.'
      - do: Restart the tunneler.
        command: sudo systemctl restart ziti-edge-tunnel
        machine: on the client (Linux package)
        danger: >-
          All connections through this tunneler are cut, those of its other identities too. Names get new addresses; programs
          that remember old ones must be restarted.

  - id: tunneler-dns-upstream-failed
    title: The ordinary DNS server does not answer
    category: clients
    severity: warning
    program: edge-tunnel
    attempt: resolve names
    texts:
      - failed to query[%s] upstream DNS server # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_dns.c, from 0.17.24
      - 'DNS resolve error: %s' # ziti-tunnel-sdk-c/lib/ziti-tunnel/ziti_tunnel.c, older releases
      - cannot set non-IPv4 upstream on IPv4 only socket # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_dns.c
      - 'failed again to query[%s] upstream DNS server: %s(%s)' # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_dns.c, older releases
      - 'failed to reconnect upstream: %s/%s' # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_dns.c, older releases
      - got response for unknown query[%s] (rc=%s) # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_dns.c, older releases
      - 'invalid upstream DNS server port: %s' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/ziti-edge-tunnel.c, older releases
      - query[%s] is stale # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_dns.c
      - 'unexpected DNS response: too large' # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_dns.c
      - upstream address[%s] is not IP format # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_dns.c
    capture: [server]
    normal: While the network changes.
    harmless:
      - {then: [client-reached-controller, client-reached-router], within: 10m}
      - {lasts: 5m}
    meaning: >-
      The tunneler forwards a name that is no service's to the ordinary DNS server, which could not be reached. Ordinary
      names may fail on this machine.
    causes:
      - cause: the machine has no network at that moment
      - cause: the upstream server was set by hand and is wrong, or belongs to another network (`--dns-upstream`)
    steps:
      - do: See whether the machine has a network at all.
        command: ip route
        machine: on the client
      - do: If a server was set with `--dns-upstream`, correct it or leave the option out.
        machine: on the client
        danger: The tunneler must be restarted for it, which cuts its connections.

  - id: tunneler-dns-proxy-failed
    title: DNS requests through a service fail
    category: clients
    severity: warning
    program: edge-tunnel
    attempt: resolve names
    texts:
      - failed to establish proxy resolve connection for domain[%s] # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_dns.c, from 0.17.25
      - 'proxy resolve connection failed: %s(%s)' # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_dns.c, from 0.17.25
      - 'failed to establish proxy resolver connection: %s' # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_tunnel_cbs.c
      - 'failed to write proxy resolve request[%s]: %s' # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_dns.c
      - 'proxy resolve write failed: %s/%s' # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_dns.c
    capture: [domain]
    harmless:
      - {lasts: 5m, same: [domain]}
    meaning: >-
      MX, SRV and TXT records of a wildcard domain are looked up by the host of the service, and it could not be reached.
      Plain addresses of the domain are not affected.
    causes:
      - cause: nobody hosts the service at the moment
        check: ziti edge list terminators 'service.name="SERVICE"'
      - cause: the host is a program that does not answer such requests
    steps:
      - do: If nobody needs MX, SRV or TXT records of that domain, ignore it.
      - do: Otherwise see whether somebody hosts the service of this domain.
        command: ziti edge list terminators 'service.name="{.service}"'

  - id: tunneler-routes-failed
    title: The tunneler could not set a route
    category: clients
    severity: warning
    vague: true
    program: edge-tunnel
    attempt: set up interception
    texts:
      - 'cmd{%s} failed: %s/%s/%s' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/netif_driver/linux/utils.c
      - 'cmd{%s} failed: %s/%s/File exists' # the same: the number is left over from an earlier call, and no reason
      - 'cmd{ip route add %s dev %s} failed: %s/%s/%s' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/netif_driver/linux/tun.c
      - route updates failed %s/%s # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/netif_driver/linux/tun.c, from 0.22.0
      - failed to retrieve destination route # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/netif_driver/linux/tun.c, from 0.22.0
      - 'failed to create exclusion route[%s]: %s(%s)' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/netif_driver/windows/tun.c, from 0.17.14
      - 'failed to create exclusion route: %s(%s)' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/netif_driver/windows/tun.c, from 0.17.14
      - 'failed to update route[%s]: %s(%s)' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/netif_driver/windows/tun.c, from 1.7.7
      - no default route found # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/netif_driver/windows/tun.c, from 1.7.7
      - 'Could not find interface index for: %s' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/netif_driver/linux/resolvers.c, older releases
      - could not find default route # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/netif_driver/linux/tun.c, older releases
      - failed to add route %s err=%s # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/netif_driver/windows/tun.c
      - failed to create temp file for route updates %s/%s # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/netif_driver/linux/tun.c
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
    capture: [route]
    normal: >-
      On Windows the same line at a steady pace means that the exclusion was never set; it matters only if an intercepted
      range contains the controller or a router. `completed successfully` in it is not the reason.
    harmless:
      - {when: {text: completed successfully}}
      - {start: 1m}
      - {lasts: 5m}
    meaning: >-
      A route could not be set. `cmd{…}` shows the command; with resolvectl, systemd-resolve or busctl in it, it is about
      DNS, not a route. Either an intercepted address does not lead to the tunneler, or a controller or router inside an
      intercepted range cannot be reached directly.
    causes:
      - cause: no network at that moment
      - cause: another VPN program owns the routes
        check: 'ip route # Windows: route print'
      - cause: not enough rights (NET_ADMIN)
      - cause: the same route exists already
        check: >-
          `RTNETLINK answers: File exists` just before; the `File exists` at the end of the line itself is a left-over and
          says nothing
      - cause: the command was refused for another reason
        check: the line of `ip` just before, such as `Invalid prefix for given prefix length`
    steps:
      - do: If all services work, do nothing.
      - do: If one does not, see whether its address is routed to the tunneler's interface.
        command: ip route get {.address}
        machine: 'on the client (Windows: route print)'
      - do: If another VPN program owns the route, end that program and try again.
        machine: on the client
        danger: Connections through that VPN are cut.

  - id: tunneler-packets-with-wrong-length
    title: The tunneler drops packets because of their length
    category: clients
    severity: error
    program: edge-tunnel
    attempt: intercept a service
    texts:
      - IP (len %s) is longer than pbuf (len %s), IP packet dropped # ziti-tunnel-sdk-c/lib/ziti-tunnel/lwip/lwiphooks_ip4.c
    capture: {len1: {field: msg, regex: 'IP \(len (\d+)\)'}, len2: {field: msg, regex: 'pbuf \(len (\d+)\)'}}
    normal: Now and then a single packet.
    harmless:
      - {times: 5, in: 1h}
    meaning: >-
      The tunneler gets intercepted packets from the system, reads a length in them that is greater than what came, and
      drops them. If that happens to every packet, no service can be reached from this machine.
    causes:
      - cause: >-
          the binary was built for the wrong byte order (endianness): one length is the other with its two bytes swapped, such
          as 15360 for 60
        check: printf '%04x %04x\n' LEN1 LEN2
      - cause: 'single packets: one was cut off on its way'
        check: other packets pass
    steps:
      - do: 'Compare the two lengths: with swapped bytes, such as `3c00 003c`, the build is wrong.'
        command: printf '%04x %04x\n' {len1} {len2}
      - do: >-
          Build the tunneler again with the byte order of this machine's CPU (source 0.20.7 or later takes it from the
          compiler), or install a binary made for this CPU.
        command: lscpu | grep -i endian
        machine: on the client
    beside: It is printed without time and level, between lines of `netif_shim_input`.

  - id: tunneler-nrpt-not-effective
    title: Windows does not apply the tunneler's DNS rules
    category: clients
    severity: info
    program: edge-tunnel
    attempt: resolve names
    texts:
      - NRPT policies are ineffective in this system # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/windows-scripts.c, from 0.18.0
      - 'Add domains NRPT script: %s(err=%s)' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/windows-scripts.c, from 1.3.2
    meaning: >-
      Windows does not apply the tunneler's DNS rules, usually because a group policy sets its own. The tunneler registers
      as DNS server of its interface instead; if names fail, this is the reason to check first.

  - id: tunneler-network-device-failed
    title: The tunneler lost its network device
    category: clients
    severity: error
    program: edge-tunnel
    attempt: run a tunneler
    texts:
      - 'failed to get ReadWaitEvent from(%s) err=%s' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/netif_driver/windows
      - 'failed waiting for wintun read event(%s) from(%s) %s' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/netif_driver/windows
      - 'failed to open netlink socket: %s' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/netif_driver/linux
      - 'failed to run event loop%s' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/ziti-edge-tunnel.c
    meaning: The tunneler cannot use the network device that gives it the traffic to services.
    steps:
      - do: Restart the tunneler.
        command: sudo systemctl restart ziti-edge-tunnel
        machine: on the client (Linux package)
        danger: The restart cuts off the connections that run through this program.
