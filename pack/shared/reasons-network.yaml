# Reasons: TCP, UDP and DNS errors.
version: 1

reasons:
  - id: refused
    summary: connection refused
    passing: true
    class: refused
    owner: target
    texts:
      - 'connect: connection refused'
      - connection refused
      - No connection could be made because the target machine actively refused it.
      - The remote computer refused the network connection.
    meaning: The host at that address, or a firewall on the path, rejected the connection.
    resolved-meaning: The host at that address or a firewall on the path rejected the connection.
    see-also: >-
      With `read udp` or `write udp`, an earlier packet reached a closed UDP port. With `lookup NAME`, the DNS server
      refused the connection; see `dns-failing`.
    causes:
      - cause: The target process is not running.
        check: run `ss -ltnp` on the target host.
        if: {state: connect-fails}
      - cause: The process listens on a different port, or only on 127.0.0.1.
        check: read its listen address in `ss -ltnp`.
        if: {state: connect-fails}
      - cause: The hostname resolves to the wrong host.
        check: run `getent hosts <name>`.
      - cause: A firewall is rejecting the connection.
        check: the port works locally but not from other hosts.
        if: {state: connect-fails}
    steps:
      - check: List the listening ports.
        command: '@show-ports'
        expect: the dialed port if the server is running. On 127.0.0.1, it accepts only local connections.
        run-on: "{.peer|the peer's host}"
        for: [connect-fails, not others-succeed]
      - case: the server is not running
        repair: Start the server.
        command: '@start {.peer-unit|the systemd unit of the peer}'
        run-on: "{.peer|the peer's host}"
        warning: >-
          do not start a process that was stopped on purpose, such as a controller that was removed from its cluster.
        if: {only-for: [controller, router, cli]}
        for: [connect-fails, stopped, not others-succeed]
      - case: the server is not running
        repair: Start the server.
        command: '@start {.peer-unit|the systemd unit of the peer}'
        run-on: "{.peer|the peer's host}"
        warning: do not start a process that was stopped on purpose.
        if: {except-for: [controller, router, cli]}
        for: [connect-fails, stopped, not others-succeed]
      - case: it listens on a different address or port
        repair: Correct the dialed address, and restart the dialing process.
        run-on: '{.at|the affected host}'
        warning: restarting drops all connections through this process.
        for: [connect-fails, not others-succeed]
      - case: it listens there
        repair: Correct the DNS record that leads to another host, or the firewall rule that rejects the port.
        for: [connect-fails, not loopback]
      - confirm: Confirm that the port accepts connections.
        command: '@test-port {.host} {.port}'
        expect: a successful connection.
        run-on: '{.at|the affected host}'
        for: connect-fails

  - id: timed-out
    summary: connection timed out
    passing: true
    class: silence
    owner: network
    texts:
      - i/o timeout
      - connection timed out
      - operation timed out
      - '] connect timeout' # ziti-sdk-c/library/channel.c
      - A connection attempt failed because the connected party did not properly respond after a period of time, or established connection failed because connected host has failed to respond.
      - The semaphore timeout period has expired.
      - operation did not complete in time
      - 'http2: client connection lost'
    meaning: The peer did not respond in time.
    resolved-meaning: The peer did not respond in time.
    see-also: >-
      On `dial`, the connection was never established; on `read` or `write`, an open connection stalled. `lookup NAME:
      i/o timeout` is a DNS timeout; see `dns-failing`. `context deadline exceeded` is the application's own timeout.
    causes:
      - cause: A firewall or cloud security group is dropping the packets.
        check: run `nc -vz -w 5 <host> <port>` from here and from the target's own network.
        if: {state: connect-fails}
      - cause: The target host is down, or its address is wrong or private.
        check: run `ping <host>` and `ip route get <ip>`.
        if: {state: connect-fails}
      - cause: An open connection stalled, as happens with a NAT timeout, a VPN change, sleep or an overloaded peer.
        check: the peer logs nothing at that time.
        if: {text: [read, write]}
      - cause: An MTU problem is dropping large packets.
        check: small requests work but TLS handshakes hang; test with `ping -M do -s 1472 <host>`.
    steps:
      - check: Check that the host is up and listens on the dialed port.
        command: '@show-ports'
        expect: that port, on an address that the dialing host can reach.
        run-on: "{.peer|the peer's host}"
        for: connect-fails
      - case: the host or the server is down
        repair: Start it.
        for: connect-fails
      - case: the dialed address is outdated or private
        repair: Correct it where it is configured or advertised, or in DNS.
        command: '@change-config'
        for: connect-fails
      - case: the server listens at that address
        repair: Open the port in the firewalls and security groups on the path.
        warning: open only this port, and only to the addresses that need it.
        for: [connect-fails, not loopback]
        risky: true
      - confirm: Confirm that the port is reachable.
        command: '@test-port {.host} {.port}'
        expect: a successful connection.
        run-on: '{.at|the affected host}'
        for: connect-fails

  - id: udp-timed-out
    summary: UDP read timed out
    passing: true
    class: silence
    owner: network
    texts:
      - 'read udp %s: i/o timeout'
    meaning: No datagram arrived in time.
    causes:
      - cause: The peer is down, or a firewall is dropping the UDP packets.
    steps:
      - check: Check that the peer is running, and that the firewalls on the path pass UDP to its port.

  - id: wait-timed-out # for a command or a queue as well as a connection, so only the wrapper can advise
    summary: timed out
    passing: true
    class: silence
    owner: target
    texts:
      - {text: timed out, generic: true}
    meaning: The operation did not finish in time.
    resolved-meaning: The operation did not finish in time.

  - id: deadline-exceeded
    summary: context deadline exceeded
    passing: true
    class: silence
    owner: target
    texts:
      - context deadline exceeded
      - Client.Timeout exceeded while awaiting headers
      - Client.Timeout or context cancellation while reading body
      - 'net/http: timeout awaiting response headers'
      - 'http2: timeout awaiting response headers'
    meaning: The operation exceeded the application's own timeout.
    resolved-meaning: The operation exceeded the application's own timeout.
    see-also: >-
      `awaiting headers` means that no HTTP response had started, or that the connection was still being established.
    causes:
      - cause: The peer is slow or overloaded.
        check: review its load and its log at that time.
      - cause: Packets are being dropped on the path.
        check: run `nc -vz -w 5 <host> <port>`.
        if: {state: connect-fails}
      - cause: A controller is waiting for the cluster to elect a leader.
        check: run `ziti agent cluster list` on a controller.
        if: {only-for: [controller, router, cli]}
    steps:
      - check: Check that the peer is reachable.
        command: '@test-port {.host} {.port}'
        expect: a successful connection.
        run-on: '{.at|the affected host}'
        for: connect-fails
      - investigate: Check the peer's load and its log at that time.
        command: |-
          @show-load
          @log-since {.peer-unit|the systemd unit of the peer} "{.time}"
        expect: a load below the number of CPUs, and no errors.
        run-on: "{.peer|the peer's host}"
      - repair: >-
          If the peer is unreachable, start it, or correct its address or the firewall. If it is overloaded, add CPUs.
          If it logs errors, run zlog on that log.
      - prevent: >-
          If the peer responds but is slow, raise the timeout. This can mask an overload and let requests pile up.

  - id: tls-handshake-timeout
    summary: TLS handshake timeout
    passing: true
    class: silence
    owner: target
    texts:
      - 'net/http: TLS handshake timeout'
    meaning: The port accepted the connection, but the handshake did not complete in time.
    resolved-meaning: The port accepted the connections, but the handshakes did not complete in time.
    causes:
      - cause: The server is overloaded, for example by many clients reconnecting at once.
        check: review its load at that time.
      - cause: An MTU problem, common with VPNs and PPPoE, is dropping large packets.
        check: run `ping -M do -s 1472 <host>`.
      - cause: The port belongs to a process that expects a different protocol.
        check: run `openssl s_client -connect <host>:<port>`.
    steps:
      - check: Check the server's load.
        command: '@show-load'
        expect: a load below the number of CPUs.
        run-on: the server
      - check: Test whether large packets get through.
        command: |-
          @ping 3 {.host}
          ping -c 3 -M do -s 1472 {.host}
        expect: replies to both.
        run-on: '{.at|the affected host}'
      - case: the load is high
        repair: Wait for clients to finish reconnecting, and add CPUs if the load stays high.
        warning: do not restart the server; that triggers another reconnect storm.
      - case: only the large packets are lost
        repair: Lower the interface's MTU.
        command: sudo ip link set dev {.interface} mtu 1300
        run-on: '{.at|the affected host}'
        warning: >-
          this affects all traffic on the interface until reboot. Record the current MTU from `ip link` so that you can
          revert.
      - case: otherwise
        repair: Correct the dialed port, or the proxy that accepts the connection without forwarding it.

  - id: canceled
    summary: operation canceled
    passing: true
    owner: self
    texts:
      - context canceled
      - operation was canceled
      - operation canceled
      - 'net/http: request canceled'
      - The I/O operation has been aborted because of either a thread exit or an application request.
    meaning: The process abandoned an operation that it no longer needed. This error is a symptom, not a root cause.
    causes:
      - cause: The process is shutting down, or the connection was replaced.
        check: read the preceding lines.
      - cause: The client disconnected before the server finished.
        check: compare the request's duration with the client's timeout.
      - cause: A related concurrent operation failed first.
        check: find the first error in the same second.
    steps:
      - investigate: Find the root cause in the first of the preceding errors.

  - id: no-hello
    summary: connected, but no response to the hello message
    class: silence
    owner: target
    texts:
      - failed to receive Hello response due to -20(operation did not complete in time) # ziti-sdk-c/library/channel.c
    meaning: The TCP and TLS handshakes succeeded, but the router did not answer.
    causes:
      - cause: The router is hung or overloaded.
        check: read its log.
      - cause: The path to the router loses most packets.
        check: other clients stay connected.
    steps:
      - investigate: Read the router's log.
        command: '@log-recent ziti-router 1h'
        expect: no recent lines if it is hung. If it serves other clients, look for packet loss on this client's path.
        run-on: that router's host
      - repair: If the router is hung, restart it.
        command: '@restart ziti-router'
        run-on: that router's host
        warning: restarting drops all connections through the router.

  - id: closed-abruptly
    summary: connection closed abruptly
    passing: true
    owner: target
    texts: # on an established connection, this is any TLS read error
      - channel disconnected [-103/software caused connection abort] # ziti-sdk-c/library/channel.c
      - '] -103(software caused connection abort)' # ziti-sdk-c/library/channel.c, after the name of the router
    meaning: An established connection ended without a TLS shutdown.
    resolved-meaning: An established connection ended without a TLS shutdown.
    causes:
      - cause: The router exited or restarted, or a device on the path dropped the connection.
        check: read the router's log at that time.
    steps:
      - investigate: Check whether the router exited or restarted at that time.
        command: '@status ziti-router'
        expect: >-
          running since before the error, in which case a device on the path dropped the connection. If it is stopped,
          start it.
        run-on: "{.peer|the router's host}"

  - id: reset
    summary: connection reset by peer
    passing: true
    owner: target
    texts:
      - connection reset by peer
      - '] err = -104' # ziti-sdk-c/library/conn_bridge.c
      - An existing connection was forcibly closed by the remote host.
      - The specified network name is no longer available.
    meaning: The peer or a device on the path sent a TCP reset.
    resolved-meaning: The peer or a device on the path sent a TCP reset.
    causes:
      - cause: The peer process exited, crashed or restarted.
        check: read its log at that time.
      - cause: A firewall, load balancer or NAT device dropped an idle or disallowed connection.
        check: connections always drop after the same interval, such as 60, 350 or 3600 seconds.
      - cause: If the reset comes immediately after connecting, a network filter is blocking the protocol or hostname.
        check: run `openssl s_client -connect <host>:<port>` from another network.
    steps:
      - investigate: Check whether the peer process exited or restarted at that time.
        command: '@log-since {.peer-unit|the systemd unit of the peer} "{.time}"'
        expect: a shutdown, a crash or a rejection. Otherwise, a device on the path reset the connection.
        run-on: "{.peer|the peer's host}"
      - prevent: >-
          If the peer kept running and idle connections drop, raise the idle timeouts of load balancers, firewalls and
          NAT devices on the path.

  - id: aborted-here
    summary: connection aborted by the local host
    passing: true
    owner: self
    texts:
      - 'read: software caused connection abort'
      - 'write: software caused connection abort'
      - 'connect: software caused connection abort'
      - An established connection was aborted by the software in your host machine.
      - The network connection was aborted by the local system.
    meaning: The local operating system closed the connection.
    causes:
      - cause: The host slept, switched Wi-Fi networks or toggled a VPN.
        check: read the system event log.
      - cause: Antivirus software or a local firewall blocked the connection.
        check: look for the process in that product's log.
      - cause: A client disconnected before its connection was accepted.
        if: {text: [accept]}
    steps:
      - repair: Wait a minute for the connection to recover.
        for: just-began
      - check: >-
          If the error persists, check whether the log of the antivirus or firewall software shows that it blocked
          this executable.
      - repair: If it did, add an exception for this executable.
        run-on: '{.at|the affected host}'
        warning: do not disable the protection; exempt only this executable.
        risky: true

  - id: broken-pipe
    summary: broken pipe
    passing: true
    owner: target
    texts:
      - broken pipe
      - The pipe has been ended.
      - The pipe is being closed.
    meaning: The process wrote to a connection or pipe that the peer had already closed.
    resolved-meaning: The process wrote to a connection or pipe that the peer had already closed.
    causes:
      - cause: The peer had just closed the connection.
        check: look for a preceding `EOF` or `reset` with the same address.
      - cause: A client gave up before the response was sent.
        check: review the client's timeout.
      - cause: The process that collects the log output has exited.
        check: review the status of the logging service.
        if: {text: [write /dev/stdout]}
    steps:
      - investigate: Read the peer's log to find out why it closed the connection.
        command: '@log-since {.peer-unit|the systemd unit of the peer} "{.time}"'
        expect: >-
          a shutdown, a crash or a rejection at that time. If there is none, suspect a proxy or load balancer on the
          path.
        run-on: "{.peer|the peer's host}"
        for: peer-error-unknown

  - id: closed-by-peer
    summary: connection closed by peer (EOF)
    passing: true
    owner: target
    texts:
      - {text: EOF, at-end: true}
      - unexpected EOF
      - failed (EOF)
      - {text: end of file, at-end: true}
      - unexpected eof while reading
      - {text: end of data, at-end: true}
      - 'http: server closed idle connection'
      - 'http2: server sent GOAWAY and closed the connection'
    meaning: The peer closed the connection.
    resolved-meaning: The peer closed the connection.
    see-also: >-
      `unexpected EOF` means that it did so mid-message. After `json:`, `yaml:` or a path, EOF means an empty or
      truncated file; see `json-malformed`.
    causes:
      - cause: The peer stopped, or rejected this client.
        check: read the peer's log at that time.
      - cause: A load balancer or health check is probing the port.
        check: the same remote address appears at regular intervals.
        if: {only-for: [controller, router]}
      - cause: If the message names a file, that file is truncated.
        check: run `ls -l <file>`.
        if: {not-text: [tcp, tls, http, https, channel, connection, disconnected, link]}
    steps:
      - investigate: Read the peer's log, which is the only one that records the reason.
        command: '@log-since {.peer-unit|the systemd unit of the peer} "{.time}"'
        expect: >-
          a shutdown, a crash or a rejection at that time. If there is none, suspect a proxy or load balancer on the
          path.
        run-on: "{.peer|the peer's host}"
        for: peer-error-unknown

  - id: closed-here
    summary: connection was already closed locally
    passing: true
    owner: self
    texts:
      - use of closed network connection
      - channel closed
      - underlay closed
      - 'http: Server closed'
      - file already closed
      - 'http2: client conn is closed'
      - connection closed
      - {text: closed, generic: true}
    meaning: >-
      The process used a connection, listener or file that was already closed. This is a symptom, not a root cause.
    see-also: In C SDK logs, `connection is closed` (code -24) means a rejected dial; see `sdk-code-conn-closed`.
    causes:
      - cause: The process is shutting down.
        check: look for shutdown messages nearby.
      - cause: An earlier error closed the connection.
    steps:
      - investigate: Find the root cause in an earlier message with the same address or channel.

  - id: not-connected
    summary: socket is not connected
    passing: true
    owner: target
    texts:
      - transport endpoint is not connected
      - socket is not connected
      - A request to send or receive data was disallowed because the socket is not connected and (when sending on a datagram socket using a sendto call) no address was supplied.
    meaning: >-
      The process tried to use or close a connection that had already ended. This error is a symptom, not a root
      cause.
    causes:
      - cause: Both ends closed the connection at the same time.
        if: {text: [shutdown, close]}
      - cause: The peer had just closed the connection.
        check: look for `EOF` or `reset` with the same address.

  - id: no-such-host
    summary: hostname does not resolve
    class: dns
    owner: operator
    texts:
      - The remote name could not be resolved
      - no such host
      - No such host is known.
      - unknown node or service
      - The requested name is valid, but no data of the requested type was found.
      - Name or service not known
      - nodename nor servname provided, or not known
      - No address associated with hostname
    meaning: The DNS server reported that the name does not exist or has no record of the requested type.
    resolved-meaning: The DNS server reported that the name did not exist or had no record of the requested type.
    causes:
      - cause: The hostname is mistyped, or its DNS record was deleted.
        check: run `getent hosts <name>` and `nslookup <name>`.
        if: {state: dns-fails}
      - cause: The name is internal, and this host is outside the network or off the VPN.
        check: run `nslookup <name> <internal-server>`.
        if: {state: dns-fails}
      - cause: The name belongs to an OpenZiti service, and the local tunneler is stopped or does not intercept it.
        check: review the tunneler's status on this host.
        if: {only-for: [controller, router, tunneler, cli], state: dns-fails}
      - cause: This host was offline, or its DNS server is failing or filtering the name.
        check: the name resolves later, or on another network.
        if: {state: dns-fails}
      - cause: The name belongs to a container and resolves only inside its Docker network.
        check: run `docker network inspect <network>`.
        if: {only-for: [docker, kubernetes], state: dns-fails}
    steps:
      - check: Check the hostname's spelling and look it up.
        command: '@resolve {.name}'
        expect: no address. If you get one, DNS has recovered, so retry what failed.
        run-on: '{.at|the affected host}'
        for: dns-fails
      - case: the name is misspelled or outdated
        repair: >-
          Put the right one in `ctrl.endpoint`, as `tls:HOST:PORT`, move the router's endpoints file aside, which overrides
          that, and restart the router.
        command: '@restart-at-endpoint'
        run-on: '{.at|the affected host}'
        warning: restarting drops all connections through this router.
        if: {text: [connecting ctrl, 'u{reconnecting']}
        for: dns-fails
      - case: the name is misspelled or outdated
        repair: Correct the configuration and restart the process.
        command: '@change-config'
        run-on: '{.at|the affected host}'
        warning: restarting drops all connections through this process.
        if: {not-text: [connecting ctrl, 'u{reconnecting']}
        for: dns-fails
      - case: it resolves on other hosts
        repair: Restore this host's network or VPN connection, or give it a DNS server that has the name.
        for: dns-fails
      - case: it resolves nowhere
        repair: Create or restore its DNS record.
        if: {only-for: [controller, router, tunneler, cli]}
        for: dns-fails
      - case: it resolves nowhere
        repair: Ask the server's operator for its current name.
        if: {except-for: [controller, router, tunneler, cli]}
        for: dns-fails

  - id: dns-failing
    summary: DNS lookup failed
    passing: true
    class: dns
    owner: network
    texts:
      - server misbehaving
      - no answer from DNS server
      - lame referral
      - cannot unmarshal DNS message
      - 'dial tcp: lookup %s: i/o timeout'
      - 'lookup %s: read udp %s: i/o timeout'
      - 'lookup %s: read udp %s: connection refused'
      - {text: temporary failure, at-end: true}
      - Temporary failure in name resolution
      - This is usually a temporary error during hostname resolution and means that the local server did not receive a response from an authoritative server.
      - A non-recoverable error occurred during a database lookup.
    meaning: The DNS server did not respond or returned an error. The hostname itself may be valid.
    resolved-meaning: The DNS server did not respond or returned an error. The hostname itself may have been valid.
    causes:
      - cause: The network was not up yet, as happens at boot.
        check: the errors stop within seconds.
        if: {state: [dns-fails, just-began]}
      - cause: The DNS server is down or unreachable.
        check: run `nslookup <name> <server>` with a server from /etc/resolv.conf.
        if: {state: dns-fails}
      - cause: A tunneler is acting as the DNS server and has no upstream.
        check: run `resolvectl status`.
        if: {state: dns-fails}
    steps:
      - check: Check which DNS server the host uses and whether it responds.
        command: |-
          @show-resolvers
          @resolve {.name}
        expect: >-
          the DNS servers, and then an address if they work. For 127.0.0.53, `resolvectl status` names the real ones.
        run-on: '{.at|the affected host}'
        for: dns-fails
      - case: the host is offline
        repair: Restore its network connection.
        for: dns-fails
      - case: only this name fails, and it is misspelled or outdated
        repair: Correct it where it is configured, and restart the process.
        command: '@change-config'
        warning: restarting drops all connections through this process.
        for: dns-fails
      - case: only this name fails, because it is internal to another host or network
        repair: Have its node advertise a name that resolves here, and that is in its certificate's SANs.
        # In a Docker network, the circumstance `bare-name` has this repair.
        if: {text: [server misbehaving, temporary failure], not-text: [zrok.io, '127.0.0.11:53']}
        for: dns-fails
      - case: the DNS server is down or failing
        repair: Restore that server, or configure a working one.
        command: '@change-resolver'
        warning: a wrong entry breaks DNS for the whole host, so keep a copy of the current setting.
        for: dns-fails
      - case: lookups fail only at boot
        prevent: Make the service wait for the network.
        command: '@override-unit {.unit|the systemd unit, such as ziti-router}'
        write: |
          [Unit]
          After=network-online.target
          Wants=network-online.target
        run-on: '{.at|the affected host}'
        if: {only-for: [linux]}
        for: [dns-fails, just-began]

  - id: no-route
    summary: no route to host
    passing: true
    class: silence
    owner: network
    texts:
      - no route to host
      - host is unreachable
      - {text: host is down, at-end: true}
      - A socket operation was attempted to an unreachable host.
    meaning: The local host or a gateway on the path reported that the target is unreachable.
    resolved-meaning: The local host or a gateway on the path reported that the target was unreachable.
    causes:
      - cause: The target host is down, or its address is not in use on that network.
        check: run `ping <host>` and `ip neigh`.
        if: {state: connect-fails}
      - cause: A firewall such as firewalld is rejecting the connection.
        check: ping works but the port does not; run `firewall-cmd --list-all` on the target.
        if: {state: connect-fails}
    steps:
      - check: Check whether the target responds to ping.
        command: '@ping 3 {.host}'
        expect: replies if the host is up, in which case a firewall rejects the port.
        run-on: '{.at|the affected host}'
        for: connect-fails
      - case: it does not respond
        repair: Start the host or correct the address.
        for: connect-fails
      - case: it responds
        repair: Open the port in the firewall.
        run-on: "{.peer|the peer's host}"
        warning: open only this port, and only to the addresses that need it.
        for: connect-fails
        risky: true
      - confirm: Confirm that the port is reachable.
        command: '@test-port {.host} {.port}'
        expect: a successful connection.
        run-on: '{.at|the affected host}'
        for: connect-fails

  - id: network-unreachable
    summary: network is unreachable
    passing: true
    class: silence
    owner: self
    texts:
      - network is unreachable
      - network is down
      - A socket operation was attempted to an unreachable network.
      - A socket operation encountered a dead network.
      - The network location cannot be reached. For information about network troubleshooting, see Windows Help.
      - address family not supported by protocol
      - An address incompatible with the requested protocol was used.
    meaning: The local routing table had no route to the target address.
    resolved-meaning: The local routing table had no route to the target address.
    causes:
      - cause: The network is not up yet, or the cable, Wi-Fi or VPN is disconnected.
        check: run `ip route get <ip>`.
        if: {state: connect-fails}
      - cause: If the target is an IPv6 address, this host has no IPv6 connectivity.
        check: run `ip -6 route`.
        if: {state: connect-fails}
    steps:
      - check: Check the host's routes.
        command: '@show-routes'
        expect: a default route, or one that covers the target.
        run-on: '{.at|the affected host}'
        for: connect-fails
      - case: there is none
        repair: Reconnect the cable, Wi-Fi or VPN, or restore the default route.
        for: connect-fails
      - case: the target is an IPv6 address and the host has only IPv4
        repair: Remove the name's AAAA record, or configure the IPv4 address.
        for: connect-fails
      - case: otherwise
        repair: Restore the uplink of the gateway that the route names.
        for: connect-fails
      - confirm: Confirm that the port is reachable.
        command: '@test-port {.host} {.port}'
        expect: a successful connection.
        run-on: '{.at|the affected host}'
        for: connect-fails

  - id: address-in-use
    summary: address already in use
    owner: self
    texts:
      - address already in use
      - Only one usage of each socket address (protocol/network address/port) is normally permitted.
    meaning: Another process, or another listener in this one, has already bound the port.
    resolved-meaning: Another process, or another listener in this one, had already bound the port.
    causes:
      - cause: A second instance is running, often one started manually alongside the service.
        check: run `sudo ss -ltnp`, or `netstat -ano` on Windows.
      - cause: Two listeners in the configuration use the same port.
        check: search the configuration for the port number.
      - cause: Port 53 is the DNS port, which a local resolver such as systemd-resolved or dnsmasq also binds.
        check: run `sudo ss -lunp "sport = :53"`.
        if: {text: [':53: bind'], only-for: [linux]}
    steps:
      - check: Find the process that is using the port.
        command: '@show-port {.port}'
        expect: the process that holds it.
        run-on: '{.at|the affected host}'
      - case: it is a second instance
        repair: Stop the one that is not needed.
        warning: >-
          stopping the live instance drops its connections, so identify it first. Never run two instances on the same
          data.
      - case: another application needs the port
        repair: Move one of the two, and update its advertised address and firewall.
        warning: moving a controller's port locks out enrolled routers and clients until they are reconfigured.
      - case: nothing holds it
        repair: Look for two listeners with that port in the configuration, and change one.
        command: '@change-config'
      - repair: Restart the process that failed, which may still be running, unless it was the duplicate.

  - id: socket-file-in-use
    summary: socket file already exists
    owner: self
    texts:
      - 'listen unix %s: bind: address already in use'
    meaning: Another process is listening on that Unix socket, or one that was killed left the file behind.
    resolved-meaning: Another process was listening on that Unix socket, or one that was killed had left the file behind.
    steps:
      - check: Check whether a process listens on the socket that the error names.
        command: sudo ss -xlp
        expect: no row with its path if the file is stale.
        run-on: '{.at|the affected host}'
      - case: no process does
        repair: Remove the stale file, and start the process that failed.
      - case: a second instance does
        repair: Keep that one, or stop it first.
        warning: stopping the live instance drops its connections. Never run two instances on the same data.

  - id: address-not-on-this-host
    summary: cannot assign requested address
    owner: operator
    texts:
      - cannot assign requested address
      - can't assign requested address
      - address not available
      - The requested address is not valid in its context.
    meaning: The host had no usable local address or port for this socket.
    see-also: >-
      On `listen`, the address does not belong to this host. On `dial`, the host has lost its address, run out of
      ephemeral ports or has no IPv6 address for an IPv6 target.
    causes:
      - cause: Thousands of connections to one target have exhausted the host's ephemeral ports.
        check: run `ss -s`.
        if: {not-text: [listen]}
      - cause: A laptop or phone was asleep or switching networks or VPNs.
        check: later connections succeed.
        if: {not-text: [listen, hosted_service]}
      - cause: The listener is bound to a public NAT or cloud address that is not on any local interface.
        check: run `ip addr`.
        if: {not-text: [dial, connect]}
      - cause: The process started at boot before the address was assigned.
        check: restarting the process fixes it.
        if: {not-text: [hosted_service]}
      - cause: The target is an IPv6 address such as `[::1]`, and IPv6 is disabled.
        check: run `ip -6 addr`.
      - {id: listen, if: {text: [listen]}}
    steps:
      - check: Check the host's addresses and connection counts.
        command: |-
          ip -br addr
          ss -s
        expect: an interface that is up with the address in use, and fewer than about 28,000 connections.
        run-on: '{.at|the affected host}'
      - repair: Bind to a local address or 0.0.0.0, advertise the public address, and start the process.
        run-on: '{.at|the affected host}'
        warning: binding 0.0.0.0 exposes the port on every interface, so review the firewall first.
        for: listen
      - case: the host has no address of the target's kind, IPv4 or IPv6
        repair: Restore its network connection, or dial the other kind.
        for: not listen
      - case: there are tens of thousands of connections
        repair: Find the process that uses up the ephemeral ports, and stop it or widen `net.ipv4.ip_local_port_range`.
        command: sudo ss -tanp
        run-on: '{.at|the affected host}'
        for: not listen

  - id: socket-forbidden
    summary: socket access forbidden by Windows
    owner: self
    texts:
      - An attempt was made to access a socket in a way forbidden by its access permissions.
      - Unknown system error -10013
    meaning: Windows denied the process the use of this socket.
    see-also: On Linux, the equivalent error for a port below 1024 is `permission denied`.
    causes:
      - cause: The local firewall, antivirus software or a VPN client is blocking the process.
        check: look for the process in that product's log.
      - cause: On Windows, Hyper-V, WSL or Docker has reserved a range that includes the port.
        check: run `netsh int ipv4 show excludedportrange protocol=tcp`.
        if: {not-text: [connectex, 'ctrl[']}
      - cause: Another process has exclusive use of the port.
        check: run `netstat -ano`.
        if: {not-text: [connectex, 'ctrl[']}
    steps:
      - check: Check whether the Windows firewall, antivirus software or a VPN client's kill switch blocks this executable.
        run-on: '{.at|the affected host}'
        if: {not-text: [listen]}
      - check: Check whether the port is in a reserved range.
        command: netsh int ipv4 show excludedportrange protocol=tcp
        expect: no range that includes the port.
        run-on: '{.at|the affected host}'
        if: {text: [listen]}
      - case: it is reserved
        repair: Choose a port outside those ranges, and update the advertised address.
        warning: moving a controller's port locks out enrolled routers and clients until they are reconfigured.
        if: {text: [listen]}
      - case: another VPN client is running
        repair: Exempt this executable in it, or quit it.
        warning: stopping a VPN client drops its connections, possibly including your session to this host.
        if: {not-text: [listen]}
      - case: the firewall or antivirus software blocks it
        repair: Add an exception for this executable.
        warning: do not disable the protection; exempt only this executable.
        risky: true
      - case: otherwise
        repair: >-
          Use another port if `netstat -ano` shows a process on it, or `netsh int ipv4 show excludedportrange protocol=tcp`
          a range that includes it.
        if: {not-text: [connectex, 'ctrl[']}
