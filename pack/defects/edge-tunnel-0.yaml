version: 1

signatures:
  - id: defect-ziti-sdk-c-647
    title: Tunneler crashes on an answer without a length
    category: defects
    severity: critical
    program: edge-tunnel
    frames:
      - ctrl_body_cb
    panic: Segmentation fault
    defect: {issue: openziti/ziti-sdk-c#647, fixed: [0.22.31], sure: false}
    meaning: The controller, or a proxy in front of it, answers without giving the length of its answer.
    steps:
      - do: Let the service manager start it again.

  - id: defect-ziti-sdk-c-614
    title: Dials fail after an edge router was replaced
    category: defects
    severity: error
    program: edge-tunnel
    texts:
      - 'connect timeout: no suitable edge router'
    defect: {issue: openziti/ziti-sdk-c#614, fixed: [0.22.21], sure: false}
    meaning: >-
      An edge router was added or replaced, and the client keeps the old list of routers for services that it has dialled
      before. If no router can be reached, the line is right.
    steps:
      - do: Restart the tunneler.

  - id: defect-ziti-tunnel-sdk-c-773
    title: Tunneler crashes on a DNS request for SRV, MX or TXT
    category: defects
    severity: critical
    program: edge-tunnel
    panic: Segmentation fault
    texts:
      - failed to establish proxy resolve connection for domain
    defect: {issue: openziti/ziti-tunnel-sdk-c#773, fixed: [0.22.20], sure: false}
    meaning: A program asks for an MX, SRV or TXT record of a wildcard domain, and the host of that service cannot be reached.
    steps:
      - do: Let the service manager start it again.

  - id: defect-ziti-tunnel-sdk-c-770
    title: Hosting tunneler crashes when a client sends its address
    category: defects
    severity: critical
    program: edge-tunnel
    frames:
      - do_bind
    panic: Segmentation fault
    defect: {issue: openziti/ziti-tunnel-sdk-c#770, fixed: [0.22.19], since: '0.22.13'}
    meaning: It happens when a client asks the host to use its own source address (sourceIp in the intercept configuration).
    steps:
      - do: Take sourceIp out of the intercept configuration until the upgrade, if the server does not need it.

  - id: defect-ziti-tunnel-sdk-c-761
    title: Hosting tunneler crashes on a dial from an SDK application
    category: defects
    severity: critical
    program: edge-tunnel
    frames:
      - compute_dst_protocol
    panic: Segmentation fault
    defect: {issue: openziti/ziti-tunnel-sdk-c#761, fixed: [0.22.15], since: '0.22.13'}
    meaning: >-
      It happens when something other than a tunneler, such as an application with the SDK, dials a service that this
      tunneler hosts.
    steps:
      - do: Upgrade to 0.22.15 or later.

  - id: defect-ziti-sdk-c-570
    title: Hosting tunneler crashes when a router restarts
    category: defects
    severity: critical
    program: edge-tunnel
    frames:
      - process_bindings
    panic: 'Assertion failed: (ch == b->ch)'
    defect: {issue: openziti/ziti-sdk-c#570, fixed: [0.22.13], since: '0.22.8'}
    meaning: >-
      The edge router is restarted, and the host tries to host its services again. Packages write no assertion but may
      crash, or leave the service without terminators.
    steps:
      - do: Restart the hosting tunneler.

  - id: defect-ziti-tunnel-sdk-c-734
    title: set_log_level without a level crashes the tunneler
    category: defects
    severity: critical
    program: edge-tunnel
    frames:
      - process_tunnel_commands
    panic: Segmentation fault
    defect: {issue: openziti/ziti-tunnel-sdk-c#734, fixed: [0.22.9]}
    meaning: 'Somebody ran `ziti-edge-tunnel set_log_level` without a level: the running tunneler crashes.'
    steps:
      - do: 'Name the level: ziti-edge-tunnel set_log_level -l LEVEL.'

  - id: defect-ziti-tunnel-sdk-c-717
    title: Tunneler crashes when it edits /etc/resolv.conf
    category: defects
    severity: critical
    program: edge-tunnel
    frames:
      - dns_update_etc_resolv
    panic: double free detected
    defect: {issue: openziti/ziti-tunnel-sdk-c#717, fixed: [0.22.6], since: '0.22.0', sure: false}
    meaning: >-
      It happens at the start, right after the tunneler has entered its DNS server in /etc/resolv.conf: the same memory is
      freed twice.
    steps:
      - do: Let the service manager start it again. It then finds the entry and works.

  - id: defect-ziti-tunnel-sdk-c-698
    title: Tunneler ends if resolvectl is missing
    category: defects
    severity: critical
    program: edge-tunnel
    texts:
      - could not find a way to configure systemd-resolved
      - Could not find a way to configure systemd-resolved
    defect: {issue: openziti/ziti-tunnel-sdk-c#698, fixed: [0.22.1], sure: false}
    meaning: >-
      systemd-resolved runs, but neither resolvectl nor systemd-resolve is installed. The whole tunneler ends, with exit
      status 1. Later releases write the line as a warning, and go on.
    steps:
      - do: Install resolvectl, which belongs to the system's systemd packages.

  - id: defect-ziti-tunnel-sdk-c-611
    title: Tunneler runs out of packet buffers
    category: defects
    severity: error
    program: edge-tunnel
    texts:
      - pbuf_alloc failed
    defect: {issue: openziti/ziti-tunnel-sdk-c#611, fixed: [0.20.23], sure: false}
    meaning: >-
      Each write to the network that fails, and each DNS request that cannot be read, keeps a packet buffer. When all are
      used up the tunneler accepts no traffic any more. Under heavy load the line comes now and then by itself.
    steps:
      - do: Restart the tunneler.

  - id: defect-ziti-tunnel-sdk-c-601
    title: Tunneler crashes when a router has stopped answering
    category: defects
    severity: critical
    program: edge-tunnel
    panic: Segmentation fault
    texts:
      - no read traffic on channel since before latency probe was sent, closing channel
    defect: {issue: openziti/ziti-tunnel-sdk-c#601, fixed: [0.20.21], since: '0.20.18'}
    meaning: >-
      An edge router has been silent for a while, for instance after sleep or on an idle connection, and the tunneler
      closes that connection.
    steps:
      - do: Let the service manager start it again.

  - id: defect-ziti-tunnel-sdk-c-561
    title: Service names do not resolve on systems with an old systemd-resolved
    category: defects
    severity: error
    program: edge-tunnel
    texts:
      - Unknown method 'SetLink
    defect: {issue: openziti/ziti-tunnel-sdk-c#561, fixed: [0.20.10]}
    meaning: >-
      The system's systemd-resolved is too old to know one of the settings. The tunneler gives up there and its DNS server
      is not entered, so names of services are not found.
    steps:
      - do: >-
          Until the upgrade, tell the system to ask the tunneler's DNS server: systemd-resolve --interface=TUN
          --set-dns=ADDRESS.

  - id: defect-ziti-sdk-c-475
    title: Tunneler freezes when a service's settings change
    category: defects
    severity: error
    program: edge-tunnel
    frames:
      - model_cmp
    defect: {issue: openziti/ziti-sdk-c#475, fixed: [0.20.9], since: '0.20.0'}
    meaning: >-
      The configuration of a service has changed. The tunneler compares old and new endlessly, uses a whole core and
      serves nothing.
    steps:
      - do: Restart the tunneler. Change service configurations only when nobody works.

  - id: defect-ziti-tunnel-sdk-c-519
    title: Service names do not resolve if the tunneler runs in a container
    category: defects
    severity: error
    program: edge-tunnel
    texts:
      - could not find a way to configure system resolver. Ziti DNS functionality will be impaired
    defect: {issue: openziti/ziti-tunnel-sdk-c#519, fixed: [0.20.4], sure: false}
    meaning: >-
      The tunneler runs in a container and does not recognise the host's systemd-resolved, so names of services are not
      found. On systems without any known resolver the line is right.
    steps:
      - do: Run the tunneler on the host itself, or enter its DNS server there by hand.

  - id: defect-ziti-sdk-c-456
    title: Hosted service is given up after a router was lost
    category: defects
    severity: error
    program: edge-tunnel
    texts:
      - failed to get session for service
    defect: {issue: openziti/ziti-sdk-c#456, fixed: [0.20.1], sure: false}
    meaning: >-
      The tunneler lost its edge router and cannot get a session for a service that it hosts. It never tries again. Later
      releases write the line too, and try again.
    steps:
      - do: Restart the hosting tunneler.

  - id: defect-ziti-tunnel-sdk-c-504
    title: DNS requests use up all UDP connections
    category: defects
    severity: error
    program: edge-tunnel
    texts:
      - unable to allocate UDP pcb - UDP connection limit is
    defect: {issue: openziti/ziti-tunnel-sdk-c#504, fixed: [0.20.0], sure: false}
    meaning: >-
      Each DNS request keeps a connection for five seconds. With many requests no new one is possible, for DNS and for UDP
      services.
    steps:
      - do: Let a DNS cache on the machine ask the tunneler.

  - id: defect-ziti-tunnel-sdk-c-374
    title: Tunneler sets no route to the services' addresses
    category: defects
    severity: error
    program: edge-tunnel
    texts:
      - Invalid prefix for given prefix length
    defect: {issue: openziti/ziti-tunnel-sdk-c#374, fixed: [0.19.11]}
    meaning: >-
      On Linux the range of addresses is given as an address with a length, such as 100.64.0.1/10, which is no network
      address. `ip route add` refuses it, and intercepted traffic does not reach the tunneler.
    steps:
      - do: Set the route by hand, ip route add 100.64.0.0/10 dev tun0, or give --dns-ip-range a true network address.

  - id: defect-ziti-tunnel-sdk-c-472
    title: Tunneler crashes on a damaged DNS request
    category: defects
    severity: critical
    program: edge-tunnel
    panic: Segmentation fault
    texts:
      - failed to parse DNS message
    defect: {issue: openziti/ziti-tunnel-sdk-c#472, fixed: [0.19.9]}
    meaning: It happens when a program sends the tunneler's DNS server something that is no DNS request.
    steps:
      - do: Let the service manager start it again.

  - id: defect-ziti-tunnel-sdk-c-469
    title: Settings of identities are not saved
    category: defects
    severity: error
    program: edge-tunnel
    texts:
      - due to semaphore lock not initialized error
    defect: {issue: openziti/ziti-tunnel-sdk-c#469, fixed: [0.19.8], since: '0.18.0'}
    meaning: >-
      Settings and states of identities are not saved, because the tunneler did not prepare its lock. They are lost at the
      next restart.
    steps:
      - do: Upgrade to 0.19.8 or later.

  - id: defect-ziti-tunnel-sdk-c-454
    title: run-host with a single identity file crashes at start
    category: defects
    severity: critical
    program: edge-tunnel
    frames:
      - get_log_level
    panic: Segmentation fault
    defect: {issue: openziti/ziti-tunnel-sdk-c#454, fixed: [0.19.3], since: '0.19.2'}
    meaning: '`ziti-edge-tunnel run-host` with a single identity file (-i) ends at once, before any line in the log.'
    steps:
      - do: 'Name the directory instead of the file: --identity-dir FOLDER.'

  - id: defect-ziti-tunnel-sdk-c-821
    title: Adding an identity crashes a tunneler without --identity-dir
    category: defects
    severity: critical
    program: edge-tunnel
    frames:
      - process_tunnel_commands
    panic: Segmentation fault
    defect: {issue: openziti/ziti-tunnel-sdk-c#821, fixed: [0.22.25]}
    meaning: It happens when an identity is added to a tunneler that runs without --identity-dir, or without name or token.
    steps:
      - do: Start the tunneler with --identity-dir.

  - id: defect-ziti-tunnel-sdk-c-757
    title: Tunneler crashes on an empty DNS name
    category: defects
    severity: critical
    program: edge-tunnel
    frames:
      - parse_dns_q
    panic: Segmentation fault
    defect: {issue: openziti/ziti-tunnel-sdk-c#757, fixed: [0.22.13], sure: false}
    meaning: It happens when a program asks the tunneler's DNS for an empty name.
    steps:
      - do: Let the service manager start it again.
