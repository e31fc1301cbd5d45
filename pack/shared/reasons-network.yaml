version: 1

reasons:
  - id: refused
    because: nothing listens on that port
    whose: target
    texts:
      - 'connect: connection refused'
      - connection refused
      - No connection could be made because the target machine actively refused it.
      - The remote computer refused the network connection.
    meaning: The host answered, and nothing listens on that port.
    beside: >-
      On UDP (`read udp …`, `write udp …`) it answers an earlier packet: nothing listens on that UDP port. With `lookup
      NAME` it is the DNS server, see `dns-failing`.
    causes:
      - cause: the program there is not running or has just stopped
        check: ss -ltnp on that host
      - cause: it listens on another port or only on 127.0.0.1
        check: the address in the output of ss
      - cause: the name leads to another host
        check: getent hosts NAME
      - cause: a firewall that refuses instead of dropping
        check: it works on the host itself and not from outside
    steps:
      - do: See whether the program runs there, and on which address and port it listens.
        command: sudo ss -ltnp
        machine: on the host that was dialled
      - do: If it does not run, start it.
        command: sudo systemctl start {.service}
        machine: on the host that was dialled
        danger: First ask whether somebody stopped it on purpose, such as a controller that was removed from its cluster.
      - do: >-
          If it listens on another port or address, correct the address in the configuration of the side that dials, and
          restart that side.
        machine: on {.at|the host that wrote the line}
        danger: The restart cuts off the connections that run through this program.

  - id: timed-out
    because: no answer came
    whose: network
    texts:
      - i/o timeout
      - connection timed out
      - operation timed out
      - A connection attempt failed because the connected party did not properly respond after a period of time, or established connection failed because connected host has failed to respond.
      - The semaphore timeout period has expired.
      - operation did not complete in time
      - 'http2: client connection lost'
      - {text: timed out, weak: true}
    meaning: >-
      No answer came in time. With `dial`, no packet came back at all; with `read` or `write`, an open connection stopped
      answering.
    beside: >-
      `lookup NAME: i/o timeout` is the DNS server that does not answer, see `dns-failing`. `context deadline exceeded` is
      a limit that the program set itself.
    causes:
      - cause: a firewall or cloud rule drops the packets
        check: nc -vz -w 5 HOST PORT from here and from the same network as the host
      - cause: the host is off or the address is wrong or private
        check: ping HOST; ip route get IP
      - cause: '`read` or `write`: the connection was lost without a message: NAT, VPN, standby, an overloaded peer'
        check: the peer logs nothing at that time
      - cause: large packets are lost on the way
        check: 'small requests work, the TLS handshake hangs: ping -M do -s 1400 HOST'
    steps:
      - do: Try the same port by hand.
        command: nc -vz -w 5 {.host} {.port}
        machine: on {.at|the host that wrote the line}
      - do: If that fails, see whether the other host runs and listens on this port.
        command: sudo ss -ltnp
        machine: on the host that was dialled
      - do: >-
          If it listens, open the port in the firewalls and cloud rules between the two. If not, correct the address or
          start the program.
        danger: Open this port only, and only for the addresses that need it.

  - id: deadline-exceeded
    because: no answer came within its time limit
    whose: target
    texts:
      - context deadline exceeded
      - Client.Timeout exceeded while awaiting headers
      - Client.Timeout or context cancellation while reading body
      - 'net/http: timeout awaiting response headers'
      - 'http2: timeout awaiting response headers'
    meaning: >-
      The program had set a time limit for the task, and it ran out. `awaiting headers`: the server had the request, or
      the connection was still being made, but there was no answer.
    beside: '`i/o timeout` names the network itself.'
    causes:
      - cause: the other side is slow or overloaded
        check: its load, and its lines in the same seconds
      - cause: the packets are dropped on the way
        check: nc -vz -w 5 HOST PORT
      - cause: a clustered controller waits for a leader
        check: ziti agent cluster list on a controller
    steps:
      - do: See whether the other side can be reached at all.
        command: nc -vz -w 5 {.host} {.port}
        machine: on {.at|the host that wrote the line}
      - do: If it can, read its log of the same seconds, and look at its load.
        command: uptime; sudo journalctl -u {.service} --since "{.time}"
        machine: on the other side's host
      - do: Raise the time limit only if the other side answers, but slowly.
        danger: 'A longer limit hides the problem: more and more requests wait.'

  - id: tls-handshake-timeout
    because: the TLS handshake did not finish in time
    whose: target
    texts:
      - 'net/http: TLS handshake timeout'
    meaning: The port is open and accepted the connection, but the TLS handshake did not finish in time.
    causes:
      - cause: the server is overloaded, as when all clients come back at once
        check: its load at that time
      - cause: large packets are lost on the way, often with VPN or PPPoE
        check: ping -M do -s 1400 HOST
      - cause: another program uses the port and waits for another protocol
        check: openssl s_client -connect HOST:PORT
    steps:
      - do: Look at the load of the server. If it is high, wait until all clients are back.
        command: uptime; top -b -n 1 | head -15
        machine: on the server
        danger: 'Do not restart it: all clients would come back at once again.'
      - do: 'See whether large packets get through: the answer may be lost because of its size.'
        command: ping -M do -s 1400 {.host}
        machine: on {.at|the host that wrote the line}
      - do: Only if large packets are lost, lower the packet size (MTU) of this host.
        command: sudo ip link set dev {.interface} mtu 1300
        machine: on {.at|the host that wrote the line}
        danger: >-
          It changes all traffic of that interface, until the next restart of the host. Note the old value first (`ip
          link`).

  - id: canceled
    because: it was cancelled before it ended
    whose: self
    texts:
      - context canceled
      - operation was canceled
      - operation canceled
      - 'net/http: request canceled'
      - The I/O operation has been aborted because of either a thread exit or an application request.
    meaning: The program cancelled the task itself because it was no longer needed. This is an effect, not a cause.
    causes:
      - cause: the process stops or the connection was replaced
        check: the lines before it
      - cause: the client closed the connection while the server was still working
        check: the time that the request took
      - cause: another attempt in the same group failed first
        check: the first error in the same second
    steps:
      - do: 'Look for the first error in the lines just before it: that is the cause.'

  - id: reset
    because: the other side reset the connection
    whose: target
    texts:
      - connection reset by peer
      - An existing connection was forcibly closed by the remote host.
      - The specified network name is no longer available.
    meaning: The other side, or a device in the network, reset the connection.
    causes:
      - cause: the process there ended, crashed or was restarted
        check: its log at that time
      - cause: a firewall, load balancer or NAT ended an idle or unwanted connection
        check: the connection breaks after equal times, such as 60, 350 or 3600 seconds
      - cause: 'directly after the start of a connection: a filter that blocks this protocol or name'
        check: openssl s_client -connect HOST:PORT from another network
    steps:
      - do: See whether the process there ended or was restarted at that time.
        command: systemctl status {.service}; sudo journalctl -u {.service} --since "{.time}"
        machine: on the other side's host
      - do: >-
          If it did not stop, look at the devices between them (load balancer, firewall, NAT): they often close idle
          connections too early.

  - id: aborted-here
    because: this machine aborted the connection
    whose: self
    texts:
      - software caused connection abort
      - An established connection was aborted by the software in your host machine.
      - The network connection was aborted by the local system.
    meaning: The system of this host aborted the connection.
    causes:
      - cause: 'the network changed: another Wi-Fi, VPN on or off, standby'
        check: the event log of the system
      - cause: virus protection or a local firewall
        check: its log names the program
      - cause: 'with `accept`: a client closed the connection before the program accepted it'
        check: nothing else is wrong
    steps:
      - do: 'Wait a minute: if it connects again by itself, nothing needs to be done.'
      - do: If it does not, ask the administrator of the virus protection or firewall to allow this program.
        machine: on {.at|the host that wrote the line}
        danger: 'Do not switch the protection off: allow this one program.'

  - id: broken-pipe
    because: the other side had already closed the connection
    whose: target
    texts:
      - broken pipe
      - The pipe has been ended.
      - The pipe is being closed.
    meaning: The program wrote to a connection or pipe that the other side had closed before.
    causes:
      - cause: the peer closed the connection shortly before
        check: an `EOF` or `reset` for the same address just before
      - cause: a client did not wait for the answer
        check: its time limit
      - cause: '`write /dev/stdout`: the program that read the log has ended'
        check: the log service
    steps:
      - do: 'Find out why the other side closed: read its log of that second.'
        command: sudo journalctl -u {.service} --since "{.time}"
        machine: on the other side's host

  - id: closed-by-peer
    because: the other side closed the connection
    whose: target
    texts:
      - {text: EOF, end: true}
      - unexpected EOF
      - {text: end of file, end: true}
      - unexpected eof while reading
      - {text: end of data, end: true}
      - 'http: server closed idle connection'
      - 'http2: server sent GOAWAY and closed the connection'
    meaning: 'The other side closed the connection in an orderly way. `unexpected`: in the middle of a message.'
    beside: After `json:` or `yaml:` or with a path it is an empty or cut-off file, see `json-malformed`.
    causes:
      - cause: the process there stopped, or refused this client and closed
        check: 'its log at that time: only that log has the reason'
      - cause: a load balancer or health check that opens and closes a port
        check: the remote address; equal pauses between the lines
      - cause: a file is cut off
        check: 'with a path: ls -l FILE'
    steps:
      - do: 'Read the log of the other side at that second: only that log has the reason.'
        command: sudo journalctl -u {.service} --since "{.time}"
        machine: on the other side's host

  - id: closed-here
    because: its own connection was already closed
    whose: self
    texts:
      - use of closed network connection
      - channel closed
      - underlay closed
      - 'http: Server closed'
      - file already closed
      - 'http2: client conn is closed'
      - connection closed
      - {text: closed, weak: true}
    meaning: This program had already closed the connection or port that it then used. This is an effect, not a cause.
    beside: >-
      `connection is closed` in lines of the C SDK (code -24) is a dial that the other side refused: see
      `sdk-code-conn-closed`.
    causes:
      - cause: the process stops
        check: the lines around it
      - cause: the connection was closed for another reason
        check: the line before it with the same address or channel
    steps:
      - do: 'Look for the line before it with the same address or channel: that is the cause.'

  - id: not-connected
    because: the connection had already ended
    whose: target
    texts:
      - transport endpoint is not connected
      - socket is not connected
      - A request to send or receive data was disallowed because the socket is not connected and (when sending on a datagram socket using a sendto call) no address was supplied.
    meaning: The program wanted to use or end a connection that was already gone. This is an effect, not a cause.
    causes:
      - cause: 'with `shutdown` or `close`: both sides ended it at the same time'
        check: nothing else is wrong
      - cause: the other side closed it just before
        check: an `EOF` or `reset` for the same address

  - id: no-such-host
    because: that name does not resolve
    whose: operator
    texts:
      - The remote name could not be resolved
      - no such host
      - No such host is known.
      - unknown node or service
      - The requested name is valid, but no data of the requested type was found.
      - Name or service not known
      - nodename nor servname provided, or not known
      - No address associated with hostname
    meaning: 'The DNS server answered: this name does not exist, or has no address of this kind.'
    causes:
      - cause: a typing mistake, or the record was removed
        check: getent hosts NAME; nslookup NAME
      - cause: an internal name, asked from outside or without the VPN
        check: nslookup NAME INTERNAL_SERVER
      - cause: a name of the Ziti network itself, and the tunneler there does not run or does not offer the service
        check: the tunneler on this host
      - cause: a container name, asked outside its Docker network
        check: docker network inspect NETWORK
    steps:
      - do: Look up the name by hand, and check its spelling.
        command: getent hosts {.name}; nslookup {.name}
        machine: on {.at|the host that wrote the line}
      - do: If the name is right, ask the administrator of the DNS server to create or restore its record.
      - do: If it is wrong, correct it in the configuration and restart the program.
        machine: on {.at|the host that wrote the line}
        danger: The restart cuts off the connections that run through this program.

  - id: dns-failing
    because: the DNS server could not answer
    whose: network
    texts:
      - server misbehaving
      - no answer from DNS server
      - lame referral
      - cannot unmarshal DNS message
      - 'dial tcp: lookup %s: i/o timeout'
      - 'lookup %s: read udp %s: i/o timeout'
      - 'lookup %s: read udp %s: connection refused'
      - {text: temporary failure, end: true}
      - Temporary failure in name resolution
      - This is usually a temporary error during hostname resolution and means that the local server did not receive a response from an authoritative server.
      - A non-recoverable error occurred during a database lookup.
    meaning: The DNS server did not answer or could not. Nothing is known about the name itself.
    causes:
      - cause: the network is not up yet, as at the start of the host
        check: it ends after seconds
      - cause: the DNS server is down or not reachable from here
        check: nslookup NAME SERVER; cat /etc/resolv.conf
      - cause: a tunneler has entered itself as the DNS server and has no other to ask
        check: resolvectl status
    steps:
      - do: See which DNS server this host asks, and whether it answers.
        command: cat /etc/resolv.conf; nslookup {.name}
        machine: on {.at|the host that wrote the line}
      - do: If it does not answer, repair it, or enter one that does.
        danger: With a wrong entry no program on this host finds names any more. Keep the old one to go back.
      - do: >-
          If it happens only at the start of the host, let the service wait for the network: add `After=network-online.target`
          and `Wants=network-online.target` below `[Unit]`.
        command: sudo systemctl edit {.service}
        machine: on {.at|the host that wrote the line}

  - id: no-route
    because: the network says that the host cannot be reached
    whose: network
    texts:
      - no route to host
      - host is unreachable
      - {text: host is down, end: true}
      - A socket operation was attempted to an unreachable host.
    meaning: A router or this host itself reported that the target cannot be reached.
    causes:
      - cause: the host is off, or the address is not in use in this network
        check: ping HOST; ip neigh
      - cause: a firewall that answers in this way (firewalld does)
        check: 'ping works, the port does not: firewall-cmd --list-all on that host'
    steps:
      - do: See whether the host answers at all.
        command: ping -c 3 {.host}
        machine: on {.at|the host that wrote the line}
      - do: If it does not, start it, or correct the address.
      - do: 'If it does, a firewall refuses the port: look at its rules, and open this port.'
        command: sudo firewall-cmd --list-all
        machine: on the host that was dialled
        danger: Open this port only, and only for the addresses that need it.

  - id: network-unreachable
    because: this host has no route to that address
    whose: self
    texts:
      - network is unreachable
      - network is down
      - A socket operation was attempted to an unreachable network.
      - A socket operation encountered a dead network.
      - The network location cannot be reached. For information about network troubleshooting, see Windows Help.
      - address family not supported by protocol
      - An address incompatible with the requested protocol was used.
    meaning: This host has no route to that address at all.
    causes:
      - cause: the network is not up yet, or the cable, Wi-Fi or VPN is down
        check: ip route get IP
      - cause: the address is IPv6 and this host has none or has disabled it
        check: the address has colons in brackets; ip -6 route
    steps:
      - do: See whether this host has a network and a route.
        command: ip -br addr; ip route get {.ip}
        machine: on {.at|the host that wrote the line}
      - do: If the network is down, repair it.
        machine: on {.at|the host that wrote the line}
      - do: If only IPv6 has no route, ignore the line when a try with IPv4 follows. Otherwise use the IPv4 address.

  - id: address-in-use
    because: another program already uses that port
    whose: self
    texts:
      - address already in use
      - Only one usage of each socket address (protocol/network address/port) is normally permitted.
    meaning: Another process, or another part of this one, uses the port.
    causes:
      - cause: a second instance runs, often started by hand next to the service
        check: 'sudo ss -ltnp (Windows: netstat -ano)'
      - cause: two entries of the configuration want the same port
        check: grep for the port in the configuration
      - cause: 'port 53: systemd-resolved or another DNS server'
        check: sudo ss -lunp "sport = :53"
    steps:
      - do: Find out which program uses the port.
        command: sudo ss -ltnp "sport = :{.port}"; sudo ss -lunp "sport = :{.port}"
        machine: on {.at|the host that wrote the line}
      - do: If it is a second instance of the same program, stop the one that was started by hand, and start the service.
        machine: on {.at|the host that wrote the line}
        danger: >-
          Make sure that you do not stop the instance in service: its connections would be cut. Never let two controllers
          run on the same data.
      - do: If it is another program that you need, choose another port in the configuration.
        danger: >-
          Everybody who uses the old port no longer finds this program: change the advertised address and the firewall,
          too.

  - id: address-not-on-this-host
    because: this host has no suitable network address
    whose: operator
    texts:
      - cannot assign requested address
      - can't assign requested address
      - address not available
      - The requested address is not valid in its context.
    meaning: >-
      With `listen`: the address does not belong to this host. Of a program that connects to another: this host's own address is
      gone, there is no free local port left, or the target is an IPv6 address and this host has none.
    causes:
      - cause: a laptop or phone that was asleep, or was just changing its network or VPN
        check: later lines connect again
      - cause: the public address of a cloud server or NAT was given to `listen`
        check: ip addr
      - cause: the address comes later than the program at boot
        check: it works after a restart
      - cause: '`dial` to an address in brackets such as `[::1]`: IPv6 is off here, as in many containers'
        check: ip -6 addr
      - cause: '`dial`: thousands of connections to one target'
        check: ss -s
    steps:
      - do: See which addresses this host has, and how many connections are open.
        command: ip -br addr; ss -s
        machine: on {.at|the host that wrote the line}
      - do: 'With `listen`: let the program listen on one of these addresses or on 0.0.0.0, and advertise the public one.'
        machine: on {.at|the host that wrote the line}
        danger: 'With 0.0.0.0 the port is open on every network of this host: check the firewall first.'
      - do: 'With `dial` and thousands of connections: find out which program opens them.'
        command: sudo ss -tnp dst {.host}
        machine: on {.at|the host that wrote the line}

  - id: socket-forbidden
    because: Windows does not allow the use of that port
    whose: self
    texts:
      - An attempt was made to access a socket in a way forbidden by its access permissions.
      - Unknown system error -10013
    meaning: Windows does not let the program use this port.
    beside: On Linux the same with a port below 1024 is `permission denied`.
    causes:
      - cause: Windows (Hyper-V, WSL, Docker) has reserved a range with this port
        check: netsh int ipv4 show excludedportrange protocol=tcp
      - cause: another program uses the port exclusively
        check: netstat -ano
      - cause: virus protection or the firewall blocks the program
        check: its log names the program
    steps:
      - do: See whether the port is in a reserved range.
        command: netsh int ipv4 show excludedportrange protocol=tcp
        machine: on {.at|the host that wrote the line}
      - do: If it does, choose a port outside these ranges.
        danger: 'Everybody who uses the old port no longer finds this program: change the advertised address, too.'
      - do: If not, ask the administrator of the protection software to allow this program.
        danger: 'Do not switch the protection off: allow this one program.'
