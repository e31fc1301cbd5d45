version: 1

signatures:
  - id: tunnel-cannot-start
    title: The tunneler ended at its start
    category: tunnel
    severity: critical
    program: tunnel
    attempt: start a tunneler
    texts:
      - {text: failed to start DNS resolver, file: ziti/tunnel/root.go, level: fatal} # from 0.31.1
      - {text: 'tproxy initialization failed: %s', level: info} # ziti/tunnel/run.go
    capture: [error]
    meaning: >-
      `ziti tunnel` ended at its start, because it could not open its DNS server (`DNS resolver`) or set up the interception
      (`interceptor`).
    causes:
      - cause: '`address already in use`: another program has port 53 of the resolver''s address, 127.0.0.1 by default'
        check: sudo ss -lunp 'sport = :53'
      - cause: '`permission denied`, `operation not permitted`: it was not started as root'
        check: id
    steps:
      - do: With `address already in use`, see which program uses port 53.
        command: sudo ss -lunp 'sport = :53'
        machine: the tunneler's host
      - do: With `permission denied` or `operation not permitted`, start the tunneler as root.
        command: sudo ziti tunnel tproxy -i {.identity}.json
        machine: the tunneler's host
      - do: With `address already in use`, give the tunneler another address.
        command: sudo ziti tunnel tproxy -i {.identity}.json --resolver udp://127.0.0.2:53
        machine: the tunneler's host
      - do: With `address already in use`, make that address the machine's first DNS server.
        machine: the tunneler's host
        danger: >-
          With a wrong DNS server this machine finds no names at all. Keep a copy of the old settings and a second DNS
          server, and test with `getent hosts NAME` before you log out.
      - do: >-
          If this machine does not need to intercept traffic, use `ziti tunnel host` (to host only) or `ziti tunnel proxy`
          (fixed ports). Neither needs a DNS server or, with ports from 1024 up, root.
        command: ziti tunnel host -i {.identity}.json
        machine: the tunneler's host
    beside: The other reasons of the DNS server are those of `tunnel-dns-server-not-started`.

  - id: tunnel-without-interception
    title: The tunneler found no way to intercept traffic
    category: tunnel
    severity: critical
    vague: true
    program: tunnel
    attempt: set up interception
    texts:
      - failed to initialize an interceptor # ziti/tunnel/run.go
    meaning: '`ziti tunnel run` tried each way that it knows, and ended. The lines before, `… initialization failed:`, say why.'
    steps:
      - do: Read the lines before.
        command: ziti tunnel tproxy -i {.identity}.json
        machine: the tunneler's host, as root

  - id: tunnel-may-not-change-network
    title: The tunneler may not change the network settings
    category: tunnel
    severity: critical
    program: tunnel
    attempt: set up interception
    texts:
      - unable to add %s to lo # tunnel/intercept/tproxy/tproxy_linux.go, from 0.33.0
      - 'failed to initialize tproxy interceptor: %s' # ziti/tunnel/tproxy.go
      - failed to initialize tproxy interceptor # router/xgress_edge_tunnel/tunneler.go
    capture: [error]
    meaning: >-
      In `tproxy` mode the tunneler first gives the range for intercepted names (100.64.0.1/10 unless set otherwise) to
      the loopback interface. The system refused, so the process ends: a router with `error starting`, `ziti tunnel` with
      an ordinary text on the terminal.
    causes:
      - cause: >-
          `netlink receive: operation not permitted`: the process lacks CAP_NET_ADMIN. The Linux package of the router does
          not grant it by itself, not even with ZITI_ROUTER_MODE=tproxy
        check: systemctl show ziti-router -p AmbientCapabilities
      - cause: 'in a container: not root, or without NET_ADMIN'
        check: docker inspect -f '{{.Config.User}} {{.HostConfig.CapAdd}}' CONTAINER
      - cause: 'the error names iptables or a lanIf: the address was accepted, a later step failed'
        check: see `tunnel-iptables-unusable` and `tunnel-lan-interface-unknown`
    steps:
      - do: See which user and rights the router has.
        command: systemctl show ziti-router -p User -p AmbientCapabilities
        machine: the tunneler's host, for a packaged router
      - do: >-
          Give the rights to a router from a package: in the editor that opens, write `AmbientCapabilities=CAP_NET_ADMIN
          CAP_NET_BIND_SERVICE` under `[Service]`. The second is for the DNS server on port 53.
        command: sudo systemctl edit ziti-router
        machine: the tunneler's host, for a packaged router
        danger: Do not change the other lines of that file.
      - do: Start the router again.
        command: sudo systemctl start ziti-router
        machine: the tunneler's host, for a packaged router
      - do: 'In a container, set `user: root` and `cap_add: [NET_ADMIN]` and create the container again.'
        command: docker compose up -d
        machine: the container's host
        danger: If the router's files are not in a volume, they are lost with the old container.
      - do: Start `ziti tunnel tproxy` as root.
        command: sudo ziti tunnel tproxy -i {.identity}.json
        machine: the tunneler's host
      - do: >-
          If this router does not need to intercept traffic, set `mode: host` in its tunnel listener instead, and start
          it.
        machine: the tunneler's host
        danger: Programs that reach services through this router by name or address can then no longer do so.
    beside: With systemd the router starts again and again; until the cause is fixed its links and its clients are down too.

  - id: tunnel-iptables-unusable
    title: The tunneler cannot use the firewall program
    category: tunnel
    severity: critical
    program: tunnel
    attempt: set up interception
    texts:
      - 'tproxy: failed to initialize iptables handle' # tunnel/intercept/tproxy/tproxy_linux.go
      - 'failed to list iptables %s chains: %s' # tunnel/intercept/tproxy/tproxy_linux.go
      - 'failed to create iptables chain: %s' # tunnel/intercept/tproxy/tproxy_linux.go
      - 'failed to create ''%s'' link: ''%s'' --> ''%s''' # tunnel/intercept/tproxy/tproxy_linux.go
    capture: [error]
    meaning: >-
      In `tproxy` mode the tunneler intercepts traffic with the program `iptables`, and that did not work. The process
      ends: a router with `error starting`, `ziti tunnel` with an ordinary text on the terminal.
    causes:
      - cause: '`executable file not found in $PATH`: iptables is not installed, or /usr/sbin is not in the PATH of this user'
        check: command -v iptables
      - cause: '`Permission denied (you must be root)`, `Operation not permitted`: the process may not change the firewall'
        check: systemctl show ziti-router -p User -p AmbientCapabilities
      - cause: >-
          `can't open lock file /run/xtables.lock`: the older kind of iptables (`legacy`) wants a file that only root may
          write
        check: iptables -V
      - cause: '`Table does not exist`: the kernel lacks the mangle table, usually in containers and small kernels'
        check: sudo iptables -t mangle -S
    steps:
      - do: See whether `iptables` is installed, and which kind.
        command: iptables -V
        machine: the tunneler's host
      - do: Install the package `iptables` if it is missing. Its nft variant works too. Only nftables without it does not.
        command: sudo apt-get install iptables
        machine: the tunneler's host
      - do: >-
          If rights are missing, give them to a router from a package: in the editor that opens, write
          `AmbientCapabilities=CAP_NET_ADMIN CAP_NET_BIND_SERVICE` under `[Service]`. In a container use `user: root` and
          `cap_add: [NET_ADMIN]`.
        command: sudo systemctl edit ziti-router
        machine: the tunneler's host, for a packaged router
        danger: Do not change the other lines of that file.
      - do: If `iptables -V` says `legacy`, run the tunneler as root, or switch the host to the nft variant.
        command: sudo update-alternatives --set iptables /usr/sbin/iptables-nft
        machine: the tunneler's host
        danger: >-
          Rules that other programs (Docker, Kubernetes, a firewall) set with the old variant still work, but the new one
          neither shows nor removes them. Switch only where nothing else uses iptables, or restart the host afterwards.
      - do: If a table is missing, load it on the host, not in the container.
        command: sudo modprobe iptable_mangle
        machine: the host itself
      - do: Start the tunneler again.
        command: sudo systemctl start ziti-router
        machine: the tunneler's host, for a packaged router
    beside: >-
      The text is in the `error` of `error starting` (router), after `failed to initialize tproxy interceptor:` (`ziti
      tunnel tproxy`) or after `tproxy initialization failed:` (`ziti tunnel run`).

  - id: tunnel-lan-interface-unknown
    title: The tunneler's network interface does not exist
    category: tunnel
    severity: critical
    program: tunnel
    attempt: set up interception
    texts:
      - invalid lanIf '%s' # tunnel/intercept/tproxy/tproxy_linux.go
    capture: [error]
    meaning: The network interface named in `lanIf` does not exist on this host (at this moment), and the process ends.
    causes:
      - cause: a typing mistake, or the interface was renamed (new kernel, new network card, cloned machine)
        check: ip -br link
      - cause: the interface comes up later than the tunneler at boot
        check: it works when the service is started by hand
    steps:
      - do: See the names of the interfaces.
        command: ip -br link
        machine: the tunneler's host
      - do: >-
          Correct `lanIf`: in the options of the router's tunnel listener, or `ziti tunnel tproxy --lanIf NAME`. It also
          starts without `lanIf`.
        machine: the tunneler's host
        danger: >-
          Without `lanIf` the tunneler opens no firewall for other machines: you must add rules that allow the addresses
          of the services in the host's firewall.
      - do: Start the tunneler again.
        command: sudo systemctl start ziti-router
        machine: the tunneler's host, for a packaged router
    beside: The text is in the `error` of `error starting` (router) or after `failed to initialize tproxy interceptor:`.

  - id: tunnel-diverter-failed
    title: The program that steers the traffic failed
    category: tunnel
    severity: error
    program: tunnel
    attempt: set up interception
    texts:
      - 'failed to launch external tproxy diverter %s: %s' # tunnel/intercept/tproxy/tproxy_linux.go
      - 'diverter command failed. output: %s' # tunnel/intercept/tproxy/tproxy_linux.go
    capture: [command, error]
    meaning: >-
      An external program (`mode: tproxy:PROGRAM`, `--diverter PROGRAM`) should intercept the traffic instead of iptables,
      and it failed. `failed to launch` ends the process at its start. `diverter command failed` comes later, when a
      service was removed or changed: one of its old rules still works.
    causes:
      - cause: the program is not at that path or may not be executed by this user
        check: ls -l PROGRAM; PROGRAM -V
      - cause: the program itself reports an error, for example missing rights for eBPF
        check: '`output:` has its words; in the line at the start they are a list of character codes'
    steps:
      - do: Run the program by hand as the tunneler's user.
        command: '{.program} -V'
        machine: the tunneler's host
      - do: 'To work without it, set `mode: tproxy`, which uses iptables, and restart the tunneler.'
        command: sudo systemctl restart ziti-router
        machine: the tunneler's host, for a packaged router
        danger: >-
          Every connection through this tunneler ends, on a router those of other devices too. Programs must connect again.
    beside: >-
      If the program refuses a new address, there is no line above debug: compare the `diverter command succeeded` lines with
      the service's addresses.

  - id: tunnel-config-unreadable
    title: The settings of a service cannot be read
    category: tunnel
    severity: error
    program: tunnel
    attempt: intercept a service
    texts:
      - error decoding service config of type %s for service %s # tunnel/intercept/svcpoll.go
      - error loading dynamic service proxy configuration # tunnel/intercept/proxy/proxy.go, from 1.7.0
    capture: [service, error]
    meaning: >-
      A configuration of the service does not have the form that the tunneler expects, so the service is not intercepted or
      only in part. The text names the kind of configuration.
    causes:
      - cause: >-
          a value of the wrong kind, for example a port as text; possible where the configuration type has no schema or
          another one
        check: ziti edge list service configs SERVICE -j
    steps:
      - do: See the configuration of the kind that the text names.
        command: ziti edge list service configs {.service} -j
        machine: any machine where you are logged in
      - do: Save the configuration that is wrong to a file.
        command: ziti edge show config {.config|the name of the configuration} > config.json
        machine: any machine where you are logged in
      - do: >-
          Correct the file and write it back. Tunnelers read the change by themselves; only `ziti tunnel proxy` has to be
          restarted.
        command: ziti edge update config {.config|the name of the configuration} -f config.json
        machine: any machine where you are logged in
        danger: The file replaces the whole configuration, for every service that uses it. Keep a copy of the old one.

  - id: tunnel-agent-not-started
    title: Maintenance commands do not reach this tunneler
    category: tunnel
    severity: info
    program: tunnel
    attempt: start a tunneler
    texts:
      - failed to start CLI agent # ziti/tunnel/root.go, from 1.7.0
      - failed to register agent log-level handlers # ziti/tunnel/root.go, from 2.1.0-pre1
    capture: [error]
    meaning: >-
      `ziti tunnel` works, but `ziti agent` commands cannot reach it or cannot set its log level. Usually the temporary
      directory cannot be written, or the address given with --cli-agent-addr is in use.

  - id: tunnel-start-options-invalid
    title: The tunneler was started with a wrong option
    category: tunnel
    severity: critical
    program: tunnel
    attempt: read the configuration
    texts:
      - failed to initialize proxy interceptor # ziti/tunnel/proxy.go
      - unsupported tunnel mode '%s' # router/xgress_edge_tunnel/tunneler.go
    capture: [error]
    meaning: >-
      An option has a value that the tunneler cannot use, and the process ends; the end of the text repeats the value. In
      `proxy` mode it is the list of services.
    causes:
      - cause: >-
          a service is not written as NAME:PORT, NAME:PORT:tcp or NAME:PORT:udp; names with a colon cannot be given this way
        check: '`invalid argument`, `invalid port`, `invalid protocol`'
    steps:
      - do: Correct the value at the end of the text. A service is written NAME:PORT, NAME:PORT:tcp or NAME:PORT:udp.
        machine: the tunneler's host
      - do: Start the tunneler again.
        command: sudo systemctl start ziti-router
        machine: the tunneler's host, for a packaged router
      - do: Or give the service its port in a `proxy.v1` configuration instead. Names with a colon need that.
        versions: '>=1.7'

  - id: story-tunnel-started
    title: A tunneler starts
    category: tunnel
    severity: info
    program: tunnel
    attempt: start a tunneler
    texts:
      - 'loading identity: %s' # ziti/tunnel/root.go
    meaning: '`ziti tunnel` starts and loads an identity. In the middle of a log it means a restart.'

  - id: story-tunnel-service-intercepted
    was: [tunneler-service-set-up]
    title: The tunneler sets up access to a service
    category: tunnel
    severity: info
    program: tunnel
    attempt: intercept a service
    texts:
      - {text: checking if we can intercept newly available service %s, level: info} # tunnel/intercept/svcpoll.go
    capture: [serviceId, serviceName]
    meaning: >-
      The identity may dial the service, and the tunneler starts to intercept its addresses, if it has an intercept
      configuration. If that fails, `failed to intercept service` follows.

  - id: story-tunnel-service-hosted
    was: [tunneler-service-set-up]
    title: This computer begins to offer a service
    category: tunnel
    severity: info
    program: tunnel
    attempt: host a service
    texts:
      - {text: Hosting newly available service, level: info} # tunnel/intercept/svcpoll.go
      - hosting service, waiting for connections # tunnel/provider.go
    capture: [service]
    meaning: >-
      This machine starts to host the service. At info no line says that the routers accepted it; `ziti edge list service
      terminators SERVICE` shows it.

  - id: story-tunnel-connection
    title: A connection was opened or closed
    category: tunnel
    severity: info
    program: tunnel
    attempt: carry data
    texts:
      - tunnel started # tunnel/tunnel.go
      - 'tunnel closed: %s bytes sent; %s bytes received' # tunnel/tunnel.go
      - successful connection %s->%s # tunnel/provider.go
    capture: [service, circuitId]
    meaning: >-
      A connection was opened or closed, with its circuitId; `successful connection` is written at the host, which has
      reached the server behind the service.

  - id: story-tunnel-name-resolved
    title: The name of a service got its address
    category: tunnel
    severity: info
    program: tunnel
    attempt: resolve names
    texts:
      - adding %s = %s to resolver # tunnel/dns/server.go
      - dns server running at %s # tunnel/dns/dns_linux.go
    meaning: The tunneler's DNS server runs, or the name of a service got its address there.

  - id: tunnel-internal-messages
    title: An unimportant message from inside the tunneler
    category: tunnel
    severity: info
    program: tunnel
    texts:
      - failed to close hosts file # tunnel/dns/file.go, from 1.7.1
      - {text: 'write failed: %s', file: tunnel/dns/server.go}
      - invalid wildcard domain '%s' # tunnel/dns/server.go, from 0.33.0
      - unable to flush dns caches, consider adding a dns flush to your restart process # tunnel/dns/dns_linux.go
      - unable to find systemd-resolve or resolvectl in path, consider adding a dns flush to your restart process # tunnel/dns/dns_linux.go
      - 'coding error, check was of incorrect type: %s' # tunnel/health/health.go
      - no health check context found for %s # tunnel/health/health.go
      - "current fail duration: %s, required duration: %s\n" # tunnel/health/checks.go
      - Failed to set DNS intercept range # tunnel/intercept/iputils.go, from 0.33.0
      - 'failed to add host/ip mapping to resolver: %s -> %s' # tunnel/intercept/iputils.go
      - failed to get dial IP # tunnel/intercept/hosting.go
      - failed to remove local address # tunnel/intercept/hosting.go
      - not implemented # tunnel/intercept/hosting_resolv.go
      - 'unhandled service change event type: %s' # tunnel/intercept/svcpoll.go
      - 'invalid state: no tcp listener for tproxy[%s]' # tunnel/intercept/tproxy/tproxy_linux.go
      - 'invalid state: no udp listener for tproxy[%s]' # tunnel/intercept/tproxy/tproxy_linux.go
      - unknown proto[%s] for tproxy[%s] # tunnel/intercept/tproxy/tproxy_linux.go
      - failed to marshal tunnel dump # ziti/tunnel/agent.go, from 2.0.0
      - failed to unmarshal inspect request # ziti/tunnel/agent.go, from 2.0.0
      - failed to marshal inspect response # ziti/tunnel/agent.go, from 2.0.0
      - {text: failed to send inspect response, file: ziti/tunnel/agent.go, level: error} # from 2.0.0
      - 'failed to listing file %s: %s' # ziti/tunnel/root.go
      - close of ziti connection failed # tunnel/provider.go
      - close of external connection failed # tunnel/provider.go
      - failure closing netlink connection (%s) # tunnel/router/router_linux.go
      - unable to marshal appInfo # tunnel/tunnel.go
      - error while closing udp connection # tunnel/udp_vconn/conn.go
      - utils.AllInterfaceAddrs is not implemented on this operating system # tunnel/utils/ifaddrs_other.go
      - failed to close geneve interface - udp # router/xgress_geneve/listener_linux.go, from 1.7.1
      - failed to close geneve interface - fd # router/xgress_geneve/listener_linux.go, from 1.7.1
      - closing geneve interface # router/xgress_geneve/listener_linux.go
      - {text: copy failed, file: tunnel/tunnel.go} # from 1.6.6
      - {text: stopping pipe, file: tunnel/tunnel.go}
      - GOT SERVICE LIST BEFORE INITIALIZATION COMPLETE. SHOULD NOT HAPPEN! # router/xgress_edge_tunnel/servicepoll.go, older releases
      - could not convert active sessions to map # router/fabric/manager.go, older releases
      - could not create signer keys on edge router connect # controller/sync_strats/sync_instant.go, older releases
      - could not marshal data state change set message # router/state/dataStateChangeSetEvent.go, older releases
      - could not marshal data state event message # router/handler_edge_ctrl/dataState.go, older releases
      - could not marshal signing certs message # router/handler_edge_ctrl/signingCertAdded.go, older releases
      - could not parse signer public key # router/fabric/manager.go, older releases
      - could not unmarshal public key signers # router/handler_edge_ctrl/hello.go, older releases
      - could not unmarshal services list # router/handler_edge_ctrl/serviceList.go, older releases
      - provided a token with invalid type '%s' # router/fabric/manager.go, older releases
    meaning: >-
      This is a check that should never fail, a connection that was already closed, or an answer to a program that no
      longer waits. If the DNS caches of the host could not be emptied, old answers disappear after a minute or as long as
      their owner allows.
