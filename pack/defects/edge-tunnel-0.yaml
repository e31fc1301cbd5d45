# Known bugs in ziti-edge-tunnel and the C SDK, 0.x. See "Known bugs" in docs/rules.md.
version: 1

signatures:
  - id: defect-ziti-sdk-c-647
    title: Tunneler crashes on an HTTP response without Content-Length
    category: defects
    severity: critical
    program: edge-tunnel
    frames:
      - ctrl_body_cb
    panic: Segmentation fault
    bug: {issue: openziti/ziti-sdk-c#647, fixed: [0.22.31], conclusive: false}
    meaning: The controller, or a proxy in front of it, omitted the response length.
    steps:
      - repair: Restart the tunneler if it has not restarted automatically.
        command: '@start ziti-edge-tunnel'
        run-on: "{.at|the tunneler's host}"
        for: stopped

  - id: defect-ziti-sdk-c-614
    title: Dials time out after an edge router is replaced
    category: defects
    severity: error
    program: edge-tunnel
    texts:
      - 'connect timeout: no suitable edge router'
    bug: {issue: openziti/ziti-sdk-c#614, fixed: [0.22.21], conclusive: false}
    meaning: >-
      The client keeps a stale router list for services it has already dialed. `no suitable edge router` is legitimate
      if no router is reachable.
    steps:
      - repair: Restart the tunneler.
        command: '@restart ziti-edge-tunnel'
        run-on: "{.at|the tunneler's host}"
        warning: restarting drops all connections through this tunneler.

  - id: defect-ziti-tunnel-sdk-c-773
    title: Tunneler crashes on a DNS query for a wildcard domain
    category: defects
    severity: critical
    program: edge-tunnel
    panic: Segmentation fault
    texts:
      - failed to establish proxy resolve connection for domain
    bug: {issue: openziti/ziti-tunnel-sdk-c#773, fixed: [0.22.20], conclusive: false}
    meaning: >-
      Queries other than A and AAAA are forwarded to the hosting tunneler. The crash occurs when that dial fails
      immediately, for example without an API session.
    steps:
      - repair: Restart the tunneler if it has not restarted automatically.
        command: '@start ziti-edge-tunnel'
        run-on: "{.at|the tunneler's host}"
        for: stopped

  - id: defect-ziti-tunnel-sdk-c-770
    title: Hosting tunneler crashes on a dial with sourceIp
    category: defects
    severity: critical
    program: edge-tunnel
    frames:
      - do_bind
    panic: Segmentation fault
    bug: {issue: openziti/ziti-tunnel-sdk-c#770, fixed: [0.22.19], since: '0.22.13'}
    meaning: The crash occurs when the intercept config asks the hosting tunneler to use a specific source address.
    steps:
      - prevent: Remove `sourceIp` from the intercept config until you upgrade, if the server does not need it.

  - id: defect-ziti-tunnel-sdk-c-761
    title: Hosting tunneler segfaults on a dial from an SDK application
    category: defects
    severity: critical
    program: edge-tunnel
    frames:
      - compute_dst_protocol
    panic: Segmentation fault
    bug: {issue: openziti/ziti-tunnel-sdk-c#761, fixed: [0.22.15], since: '0.22.13'}
    meaning: >-
      The dial lacks the app data that tunnelers send, and the service's host config does not set `forwardProtocol`.
    steps:
      - prevent: Upgrade to ziti-edge-tunnel 0.22.15 or later.

  - id: defect-ziti-sdk-c-570
    title: Hosting tunneler crashes when an edge router restarts
    category: defects
    severity: critical
    program: edge-tunnel
    frames:
      - process_bindings
    panic: 'Assertion failed: (ch == b->ch)'
    bug: {issue: openziti/ziti-sdk-c#570, fixed: [0.22.13], since: '0.22.8', conclusive: false}
    meaning: >-
      An assertion fails while the tunneler rebinds its services. Packaged builds do not log the assertion, but may
      crash or leave services without terminators.
    steps:
      - repair: Restart the hosting tunneler.
        command: '@restart ziti-edge-tunnel'
        run-on: "{.at|the hosting tunneler's host}"
        warning: restarting drops all connections through this tunneler.

  - id: defect-ziti-tunnel-sdk-c-734
    title: set_log_level without a level crashes the tunneler
    category: defects
    severity: critical
    program: edge-tunnel
    frames:
      - process_tunnel_commands
    panic: Segmentation fault
    bug: {issue: openziti/ziti-tunnel-sdk-c#734, fixed: [0.22.9], conclusive: false}
    meaning: The running tunneler segfaults when `ziti-edge-tunnel set_log_level` has no argument.
    steps:
      - repair: >-
          Start the tunneler if it is still down, and specify the level: `ziti-edge-tunnel set_log_level -l <level>`.

  - id: defect-ziti-tunnel-sdk-c-717
    title: Tunneler crashes with a double free after updating /etc/resolv.conf
    category: defects
    severity: critical
    program: edge-tunnel
    frames:
      - dns_update_etc_resolv
    panic: double free detected
    bug: {issue: openziti/ziti-tunnel-sdk-c#717, fixed: [0.22.6], since: '0.22.0', conclusive: false}
    meaning: >-
      The crash occurs at startup, just after the tunneler adds its nameserver. The next startup finds the entry and
      succeeds.
    steps:
      - repair: Restart the tunneler if it has not restarted automatically.
        command: '@start ziti-edge-tunnel'
        run-on: "{.at|the tunneler's host}"
        for: stopped

  - id: defect-ziti-tunnel-sdk-c-698
    title: Tunneler exits when resolvectl is not installed
    category: defects
    severity: critical
    program: edge-tunnel
    texts:
      - could not find a way to configure systemd-resolved
      - Could not find a way to configure systemd-resolved
    bug: {issue: openziti/ziti-tunnel-sdk-c#698, fixed: [0.22.1], conclusive: false}
    meaning: >-
      systemd-resolved is running without `resolvectl` or `systemd-resolve`, so the tunneler exits with status 1.
      Fixed versions log a warning and continue.
    steps:
      - repair: Install `resolvectl` from your distribution's systemd packages, and start the tunneler.

  - id: defect-ziti-tunnel-sdk-c-611
    title: 'Tunneler leaks packet buffers: pbuf_alloc failed'
    category: defects
    severity: error
    program: edge-tunnel
    texts:
      - pbuf_alloc failed
    bug: {issue: openziti/ziti-tunnel-sdk-c#611, fixed: [0.20.23], conclusive: false}
    meaning: >-
      Each failure to forward TCP data leaks a buffer, until the tunneler stops accepting traffic. In 0.19.9 to 0.20.21,
      unparsable DNS queries also leak. Occasional failures under heavy load are normal.
    steps:
      - repair: Restart the tunneler.
        command: '@restart ziti-edge-tunnel'
        run-on: "{.at|the tunneler's host}"
        warning: restarting drops all connections through this tunneler.

  - id: defect-ziti-tunnel-sdk-c-601
    title: Tunneler crashes when closing an unresponsive router connection
    category: defects
    severity: critical
    program: edge-tunnel
    panic: Segmentation fault
    texts:
      - no read traffic on channel since before latency probe was sent, closing channel
    bug: {issue: openziti/ziti-tunnel-sdk-c#601, fixed: [0.20.21], since: '0.20.18'}
    meaning: The latency probe timed out, for example after sleep or on an idle connection.
    steps:
      - repair: Restart the tunneler if it has not restarted automatically.
        command: '@start ziti-edge-tunnel'
        run-on: "{.at|the tunneler's host}"
        for: stopped

  - id: defect-ziti-tunnel-sdk-c-561
    title: Service names do not resolve with an old systemd-resolved
    category: defects
    severity: error
    program: edge-tunnel
    texts:
      - Unknown method 'SetLink
    bug: {issue: openziti/ziti-tunnel-sdk-c#561, fixed: [0.20.10]}
    capture:
      link: {field: msg, regex: 'for link: \(([\w.-]+)\)'}
    meaning: >-
      The tunneler aborts DNS setup when systemd-resolved does not support one of its settings, so its nameserver is
      never registered.
    steps:
      - prevent: >-
          Until you upgrade, register the tunneler's nameserver (100.64.0.2 by default) after each startup with
          `systemd-resolve --interface={link|<interface>} --set-dns=100.64.0.2`.
      - confirm: Confirm that a service's hostname resolves on the tunneler's host.

  - id: defect-ziti-sdk-c-475
    title: Tunneler hangs at 100% CPU after a service config change
    category: defects
    severity: error
    program: edge-tunnel
    frames:
      - model_cmp
    bug: {issue: openziti/ziti-sdk-c#475, fixed: [0.20.9], since: '0.20.0'}
    meaning: Comparing the old and new configs loops indefinitely, and all traffic stops.
    steps:
      - repair: Restart the tunneler.
        command: '@restart ziti-edge-tunnel'
        run-on: "{.at|the tunneler's host}"
        warning: restarting drops all connections through this tunneler.
      - prevent: Until you upgrade, change service configs only in a maintenance window.
      - confirm: Confirm that the tunneler's CPU use is back to normal, and that you can connect to a service.

  - id: defect-ziti-tunnel-sdk-c-519
    title: Containerized tunneler cannot configure the system resolver
    category: defects
    severity: error
    program: edge-tunnel
    texts:
      - could not find a way to configure system resolver. Ziti DNS functionality will be impaired
    bug: {issue: openziti/ziti-tunnel-sdk-c#519, fixed: [0.20.4], conclusive: false}
    meaning: >-
      The tunneler does not detect the host's systemd-resolved and falls back to editing /etc/resolv.conf, so service
      names may not resolve. The error is legitimate on systems with no supported resolver.
    steps:
      - repair: Run the tunneler directly on the host, or add its nameserver to the host manually.
      - confirm: Confirm that a service's hostname resolves on the tunneler's host.

  - id: defect-ziti-sdk-c-456
    title: Tunneler can stop hosting a service after a session request fails
    category: defects
    severity: error
    program: edge-tunnel
    texts:
      - connect retry in invalid state
    bug: {issue: openziti/ziti-sdk-c#456, fixed: [0.20.1], conclusive: false}
    meaning: If the API session is invalid during a rebind, the tunneler never retries that bind.
    steps:
      - repair: Restart the hosting tunneler if the service has no terminators.
        command: '@restart ziti-edge-tunnel'
        run-on: "{.at|the tunneler's host}"
        warning: restarting drops all connections through this tunneler.

  - id: defect-ziti-tunnel-sdk-c-504
    title: DNS queries exhaust the tunneler's UDP connection limit
    category: defects
    severity: error
    program: edge-tunnel
    texts:
      - unable to allocate UDP pcb - UDP connection limit is
    bug: {issue: openziti/ziti-tunnel-sdk-c#504, fixed: [0.20.0], conclusive: false}
    meaning: >-
      Each query holds a connection for five seconds, so a high query rate blocks new DNS and UDP service traffic.
    steps:
      - prevent: Until you upgrade, put a local caching resolver in front of the tunneler.

  - id: defect-ziti-tunnel-sdk-c-374
    title: 'Tunneler cannot add its route: invalid prefix'
    category: defects
    severity: error
    program: edge-tunnel
    texts:
      - Invalid prefix for given prefix length
    bug: {issue: openziti/ziti-tunnel-sdk-c#374, fixed: [0.19.8], conclusive: false}
    meaning: >-
      On Linux, `ip route add` rejects a range with host bits set, such as a DNS range of 100.64.0.1/10, so its traffic
      never reaches the tunneler. Such a range in an intercept config causes the same error in any version.
    steps:
      - repair: >-
          If the range is in an intercept config, change it to a network address. For the DNS range, add the route after
          each startup, by default with `sudo ip route add 100.64.0.0/10 dev tun0`.

  - id: defect-ziti-tunnel-sdk-c-472
    title: Tunneler crashes on a malformed DNS query
    category: defects
    severity: critical
    program: edge-tunnel
    panic: Segmentation fault
    texts:
      - failed to parse DNS message
    bug: {issue: openziti/ziti-tunnel-sdk-c#472, fixed: [0.19.9], conclusive: false}
    meaning: >-
      An application sent non-DNS data to the tunneler's nameserver. Fixed versions log the same error and continue.
    steps:
      - repair: Restart the tunneler if it has not restarted automatically.
        command: '@start ziti-edge-tunnel'
        run-on: "{.at|the tunneler's host}"
        for: stopped

  - id: defect-ziti-tunnel-sdk-c-469
    title: Tunneler started without --identity-dir cannot save its status file
    category: defects
    severity: info
    program: edge-tunnel
    texts:
      - due to semaphore lock not initialized error
    bug: {issue: openziti/ziti-tunnel-sdk-c#469, fixed: [0.19.8], since: '0.17.33'}
    meaning: >-
      The lock for the status file is initialized only with `--identity-dir`. Identity files and traffic are unaffected.
    steps:
      - repair: Ignore this message, or start the tunneler with `--identity-dir`.
        command: '@change-unit'

  - id: defect-ziti-tunnel-sdk-c-454
    title: run-host crashes at startup with a single identity file
    category: defects
    severity: critical
    program: edge-tunnel
    frames:
      - get_log_level
    panic: Segmentation fault
    bug: {issue: openziti/ziti-tunnel-sdk-c#454, fixed: [0.19.3], since: '0.19.2'}
    meaning: '`ziti-edge-tunnel run-host -i` segfaults before logging anything.'
    steps:
      - repair: Upgrade to ziti-edge-tunnel 0.19.3 or later, and start it.

  - id: defect-ziti-tunnel-sdk-c-821
    title: Tunneler crashes when adding an identity without --identity-dir
    category: defects
    severity: critical
    program: edge-tunnel
    frames:
      - process_tunnel_commands
    panic: Segmentation fault
    bug: {issue: openziti/ziti-tunnel-sdk-c#821, fixed: [0.22.25], conclusive: false}
    meaning: An add request with no name or token causes the same crash.
    steps:
      - repair: Start the tunneler with `--identity-dir`.
        command: '@change-unit'

  - id: defect-ziti-tunnel-sdk-c-757
    title: Tunneler crashes on a DNS query for an empty name
    category: defects
    severity: critical
    program: edge-tunnel
    frames:
      - parse_dns_q
    panic: Segmentation fault
    bug: {issue: openziti/ziti-tunnel-sdk-c#757, fixed: [0.22.13], conclusive: false}
    meaning: The tunneler's nameserver segfaults while parsing the query.
    steps:
      - repair: Restart the tunneler if it has not restarted automatically.
        command: '@start ziti-edge-tunnel'
        run-on: "{.at|the tunneler's host}"
        for: stopped
