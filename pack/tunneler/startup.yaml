# Startup errors in ziti tunnel and a router's built-in tunneler.
version: 1

signatures:
  - id: tunnel-cannot-start
    title: ziti tunnel failed to start
    category: tunnel
    severity: critical
    program: tunnel
    operation: start a tunneler
    texts:
      - {text: failed to start DNS resolver, file: ziti/tunnel/root.go, level: fatal} # from 0.31.1
      - {text: 'dns server failed to start: %s', file: ziti/tunnel/root.go, level: fatal} # tunnel/dns/dns_linux.go
    capture: [error]
    meaning: The tunneler exited because it could not start its DNS resolver.
    causes:
      - id: address-already-in
        cause: Another process is using port 53 on the resolver's address, 127.0.0.1 by default.
        check: run `sudo ss -lunp 'sport = :53'`.
        if: {text: [address already in use]}
      - id: permission-denied
        cause: The operating system denied the operation, which needs root or the equivalent capabilities.
        check: run `id`.
        if: {text: [permission denied, operation not permitted]}
      - {id: resolver-configuration, if: {text: [resolver configuration, upstream, unanswerable]}}
    steps:
      - repair: Correct the option that the error names. `--resolver` takes `udp://<address>:<port>` or `file://<path>`.
        command: '@change-unit'
        for: resolver-configuration
      - check: Find the process that is using port 53.
        command: '@show-port 53'
        expect: its name and PID. No row means that the port is free again.
        run-on: the tunneler's host
        for: address-already-in
      - repair: Run the tunneler as root.
        command: sudo ziti tunnel tproxy -i {.file|the identity file}
        run-on: the tunneler's host
        for: permission-denied
        risky: true
      - repair: >-
          If the process on port 53 listens on all addresses, bind it to specific ones. Then start the tunneler with a
          different resolver address.
        command: sudo ziti tunnel tproxy -i {.file|the identity file} --resolver udp://127.0.0.2:53
        run-on: the tunneler's host
        for: address-already-in
      - repair: Make that address the host's first DNS server.
        run-on: the tunneler's host
        warning: >-
          a wrong entry breaks DNS for the whole host. Back up the settings, keep a second DNS server, and test with
          `getent hosts <name>` before you log out.
        for: address-already-in
      - repair: >-
          If you do not need interception, use `ziti tunnel host` or `ziti tunnel proxy`. Neither needs DNS, nor root
          for ports 1024 and above.
        command: ziti tunnel host -i {.file|the identity file}
        run-on: the tunneler's host
        warning: '`proxy` listens on all interfaces, so anyone who can reach its ports can use those services.'
    see-also: For a router's built-in tunneler, see `tunnel-dns-server-not-started`.
    samples:
      match:
        - '{"error":"dns server failed to start: listen udp 127.0.0.1:53: bind: address already in use","file":"github.com/openziti/ziti/ziti/tunnel/root.go:161","level":"fatal","msg":"failed to start DNS resolver"}'

  - id: tunnel-without-interception
    title: Tunneler failed to initialize an interceptor
    category: tunnel
    severity: critical
    symptom: true
    program: tunnel
    operation: set up interception
    texts:
      - failed to initialize an interceptor # ziti/tunnel/run.go
    meaning: >-
      `ziti tunnel run` could not set up `tproxy` mode and exited. The preceding `tproxy initialization failed` message
      gives the reason.
    steps:
      - check: Run `tproxy` mode directly to see why it fails.
        command: ziti tunnel tproxy -i {.file|the identity file}
        expect: the error that stops it. Pipe that line into zlog for the repair.
        run-on: the tunneler's host, as root

  - id: tunnel-may-not-change-network
    title: Tunneler failed to initialize the tproxy interceptor
    category: tunnel
    severity: critical
    program: tunnel
    operation: set up interception
    texts:
      - unable to add %s to lo # tunnel/intercept/tproxy/tproxy_linux.go, from 0.33.0
      - 'failed to initialize tproxy interceptor: %s' # ziti/tunnel/tproxy.go
      - failed to initialize tproxy interceptor # router/xgress_edge_tunnel/tunneler.go
      - {text: 'tproxy initialization failed: %s', level: info} # ziti/tunnel/run.go
    unless: # these have rules of their own
      - msg: {regex: 'tproxy initialization failed: .*failed to (?:\w+ iptables|create .* link|launch external tproxy)'}
      - msg: {regex: 'tproxy initialization failed: .*invalid lanIf'}
    capture: [error]
    meaning: The process exited because it could not set up interception.
    resolved-meaning: The process exited at every start until it could set up interception.
    causes:
      - cause: >-
          The process is missing CAP_NET_ADMIN, which the router's Linux package does not grant, even with
          `ZITI_ROUTER_MODE=tproxy`.
        check: run `systemctl show ziti-router -p AmbientCapabilities`.
        resolved-meaning: It was missing CAP_NET_ADMIN.
        if: {text: ['netlink receive: operation not permitted'], only-for: [router]}
      - cause: '`ziti tunnel` needs root or CAP_NET_ADMIN to intercept traffic.'
        resolved-meaning: It was missing CAP_NET_ADMIN.
        if: {text: ['netlink receive: operation not permitted'], except-for: [router]}
      - cause: In a container, the process is not root or is missing NET_ADMIN.
        check: run `docker inspect -f '{{.Config.User}} {{.HostConfig.CapAdd}}' <container>`.
        if: {not-text: [lanIf, fork/exec, executable file not found]}
      - cause: The range was added, but iptables or `lanIf` setup failed.
        check: see `tunnel-iptables-unusable` and `tunnel-lan-interface-unknown`.
        if: {text: [iptables, lanIf]}
      - {id: denied, confirmed-by: [operation not permitted, permission denied]}
      - {id: other-error, if: {text: [lanIf, fork/exec, executable file not found, Table does not exist]}}
      - id: other-os
        cause: The `tproxy` mode works only on Linux.
        if: {text: [tproxy not supported on]}
    steps:
      - check: Check whether the process is root or has CAP_NET_ADMIN.
        command: '@show-unit ziti-router -p User -p AmbientCapabilities'
        expect: '`cap_net_admin`, or root as the user.'
        run-on: the tunneler's host
        if: {only-for: [router]}
        for: not denied or other-error or other-os
      - check: Check which user runs the tunneler.
        expect: root, or one with CAP_NET_ADMIN.
        if: {except-for: [router]}
        for: not denied or other-error or other-os
      - repair: >-
          Follow `zlog rules show` for the part that the error names: `tunnel-iptables-unusable`,
          `tunnel-lan-interface-unknown` or `tunnel-diverter-failed`.
        for: other-error
      - repair: To intercept traffic on this host, use ziti-edge-tunnel or Ziti Desktop Edge instead.
        for: other-os
      - case: the router does not need to intercept traffic
        repair: 'Set `mode: host` in its tunnel listener and start it.'
        command: '@edit-config ziti-router && @start ziti-router'
        run-on: the tunneler's host
        warning: applications that rely on this router's intercepts will lose access.
        if: {only-for: [router]}
        for: any
      - case: applications can use a local port instead of the service's address
        repair: Run `ziti tunnel proxy`, which needs no privileges.
        command: ziti tunnel proxy -i {.file|the identity file} {.service-and-port|the service and a local port, as in wiki:8080}
        run-on: the tunneler's host
        warning: it listens on every interface, so anyone who can reach that port can use the service.
        if: {except-for: [router]}
        for: any
      - case: you run `ziti tunnel` outside a container
        repair: Run the tunneler as root.
        run-on: the tunneler's host
        if: {only-for: [client, package]}
        risky: true
        for: [denied, not other-error or other-os]
      - case: the router runs from the Linux package
        repair: Grant the router these capabilities, and start it.
        command: '@allow-interception ziti-router && @start ziti-router'
        run-on: the tunneler's host
        if: {platform: package, only-for: [router]}
        risky: true
        for: [denied, not other-error or other-os]
      - case: it runs in Docker
        repair: 'Set `user: root` and `cap_add: [NET_ADMIN]`, then recreate the container.'
        command: docker compose up -d
        run-on: the container host
        warning: recreating the container destroys any files that are not in a volume.
        if: {platform: docker}
        risky: true
        for: [denied, not other-error or other-os]
      - case: it runs in Kubernetes
        repair: Run the container as root and add `NET_ADMIN` to its `securityContext`.
        if: {platform: kubernetes}
        risky: true
        for: [denied, not other-error or other-os]
    see-also: >-
      A router logs this in `error starting` and enters a restart loop under systemd, with its links and clients down.
      `ziti tunnel` prints it on the terminal.

  - id: tunnel-iptables-unusable
    title: Tunneler cannot use iptables
    category: tunnel
    severity: critical
    program: tunnel
    operation: set up interception
    texts:
      - 'tproxy: failed to initialize iptables handle' # tunnel/intercept/tproxy/tproxy_linux.go
      - {text: 'tproxy initialization failed: %sfailed to initialize iptables handle', level: info} # ziti/tunnel/run.go
      - 'failed to list iptables %s chains: %s' # tunnel/intercept/tproxy/tproxy_linux.go
      - 'failed to create iptables chain: %s' # tunnel/intercept/tproxy/tproxy_linux.go
      - 'failed to create ''%s'' link: ''%s'' --> ''%s''' # tunnel/intercept/tproxy/tproxy_linux.go
      - {text: 'tproxy initialization failed: %sfailed to list iptables', level: info} # ziti/tunnel/run.go
      - {text: 'tproxy initialization failed: %sfailed to create iptables chain', level: info} # ziti/tunnel/run.go
      - {text: 'tproxy initialization failed: %sfailed to create ''%s'' link', level: info} # ziti/tunnel/run.go
    capture: [error]
    meaning: The `tproxy` mode depends on iptables to intercept traffic, so the process exited.
    causes:
      - id: not-installed
        cause: The `iptables` command is not installed, or /usr/sbin is not on the user's PATH.
        check: run `command -v iptables`.
        if: {text: [executable file not found in $PATH]}
      - cause: The process lacks permission to change firewall rules.
        check: run `systemctl show ziti-router -p User -p AmbientCapabilities`.
        if: {text: [Permission denied (you must be root), Operation not permitted]}
      - cause: Legacy iptables needs a lock file that only root can write.
        check: run `iptables -V`.
        if: {text: [can't open lock file /run/xtables.lock]}
      - id: no-mangle-table
        cause: The kernel has no mangle table, which is common in containers and minimal kernels.
        check: run `sudo iptables -t mangle -S`.
        if: {text: [Table does not exist]}
      - {id: permission-denied, if: {text: [permission denied, operation not permitted]}}
      - {id: xtables-lock, confirmed-by: [xtables.lock]}
    steps:
      - check: Check that iptables can read the mangle table.
        command: sudo iptables -t mangle -S
        expect: a list of chains. Otherwise, install the `iptables` package, or load the `iptable_mangle` kernel module.
        run-on: the tunneler's host
      - repair: Install the `iptables` package. Its nft variant works, but nftables alone does not.
        command: sudo apt-get install iptables
        run-on: the tunneler's host
        for: not-installed
      - repair: >-
          Grant the tunneler these capabilities. In a container, use `user: root` and `cap_add: [NET_ADMIN]` instead.
        command: '@allow-interception ziti-router'
        run-on: the tunneler's host
        if: {only-for: [router]}
        for: permission-denied
        risky: true
      - repair: 'Run the tunneler as root. In a container, also add the NET_ADMIN capability.'
        if: {except-for: [router]}
        for: permission-denied
        risky: true
      - repair: If `iptables -V` shows `legacy`, run the tunneler as root or switch the host to the nft variant.
        command: sudo update-alternatives --set iptables /usr/sbin/iptables-nft
        run-on: the tunneler's host
        warning: >-
          legacy rules from Docker, Kubernetes or a firewall stay active but become invisible and cannot be removed.
          Switch only if nothing else uses iptables, or reboot afterward.
        for: [not no-mangle-table or not-installed, xtables-lock]
        risky: true
      - repair: Load the mangle table module outside the container.
        command: sudo modprobe iptable_mangle
        run-on: the host itself
        for: no-mangle-table
      - repair: Start the tunneler. If you ran it from a terminal, repeat that command instead.
        command: '@start ziti-router'
        run-on: the tunneler's host
        if: {only-for: [router]}
        for: any
      - repair: Start `ziti tunnel` again.
        if: {except-for: [router]}
        for: any
    see-also: >-
      This error is wrapped in `error starting` (router), `failed to initialize tproxy interceptor` (`ziti tunnel
      tproxy`) or `tproxy initialization failed` (`ziti tunnel run`).

  - id: tunnel-lan-interface-unknown
    title: 'Tunneler exited: lanIf interface not found'
    category: tunnel
    severity: critical
    program: tunnel
    operation: set up interception
    texts:
      - invalid lanIf '%s' # tunnel/intercept/tproxy/tproxy_linux.go
      - {text: 'tproxy initialization failed: %sinvalid lanIf', level: info} # ziti/tunnel/run.go
    capture: [error]
    meaning: The interface named in `lanIf` did not exist at startup.
    causes:
      - cause: The name is mistyped, or it changed with a new kernel, a new adapter or a cloned host.
        check: run `ip -br link`.
      - cause: The interface comes up after the tunneler at boot.
        check: starting the service manually works.
    steps:
      - check: List the network interfaces.
        command: ip -br link
        expect: >-
          the LAN interface's name in the first column. If `lanIf` already matches, the interface came up too late at
          boot, so skip the next step.
        run-on: the tunneler's host
      - repair: >-
          Correct `lanIf` in the router's tunnel listener options, or `--lanIf` for `ziti tunnel tproxy`. Without it,
          your own firewall rules must accept the service addresses.
        command: '@change-config'
        run-on: the tunneler's host
      - repair: Start the tunneler.
        command: '@start ziti-router'
        run-on: the tunneler's host
        if: {only-for: [router]}
        for: any
      - repair: Start `ziti tunnel` again.
        if: {except-for: [router]}
        for: any
    see-also: This error is wrapped in `error starting` (router) or `failed to initialize tproxy interceptor`.

  - id: tunnel-diverter-failed
    title: External tproxy diverter failed
    category: tunnel
    severity: error
    program: tunnel
    operation: set up interception
    texts:
      - 'failed to launch external tproxy diverter %s: %s' # tunnel/intercept/tproxy/tproxy_linux.go
      - 'diverter command failed. output: %s' # tunnel/intercept/tproxy/tproxy_linux.go
      - {text: 'tproxy initialization failed: %sfailed to launch external tproxy diverter', level: info} # ziti/tunnel/run.go
    capture: [command, error]
    meaning: >-
      The diverter set by `mode: tproxy:PROGRAM` or `--diverter` returned an error. `failed to launch` is fatal at
      startup; `diverter command failed` leaves a stale rule after a service is removed or changed.
    causes:
      - cause: The diverter is missing from that path or is not executable by this user.
        check: run the logged command as the tunneler's user.
      - cause: The diverter itself failed, for example because it lacks eBPF privileges.
        check: read `output:`, which the startup message prints as a list of character codes.
    steps:
      - check: Run the diverter manually as the tunneler's user.
        command: '{.program|the path of the diverter} -V'
        expect: its version. Otherwise, correct its path or permissions, and restart the tunneler.
        run-on: the tunneler's host
      - repair: >-
          If the diverter still fails, use iptables instead: set `mode: tproxy` or omit `--diverter`, and restart the
          tunneler.
        command: '@change-config && @restart ziti-router'
        run-on: the tunneler's host
        warning: restarting drops every connection through the tunneler and, on a router, those of its other clients.
      - confirm: Confirm the fix by connecting to a service through this tunneler.
    see-also: >-
      A failure to add an address is logged only at debug level. Compare the `diverter command succeeded` messages
      with the service's addresses.

  - id: tunnel-config-unreadable
    title: Tunneler cannot decode a service's intercept config
    category: tunnel
    severity: error
    program: tunnel
    operation: intercept a service
    texts:
      - {text: 'error decoding service config of type %s for service %s', values: [_, service]} # tunnel/intercept/svcpoll.go
      - error loading dynamic service proxy configuration # tunnel/intercept/proxy/proxy.go, from 1.7.0
    capture: [service, error]
    meaning: >-
      The config is malformed, so the service is not intercepted or is only partly intercepted. A proxy ignores a
      malformed `proxy.v1` config and keeps the service's existing port.
    causes:
      - cause: A value has the wrong type, such as a string for a port, and the config type's schema did not catch it.
        check: run `ziti edge list service configs <service> -j`.
    steps:
      - check: Inspect the config of the type named in the message, or `proxy.v1` for a proxy.
        command: ziti edge list service configs {.service} -j
        expect: the config's name, and the value that the error rejects.
      - repair: >-
          Correct the invalid config. Tunnelers pick up the change automatically, except `ziti tunnel proxy`, which
          needs a restart.
        command: '@edit-service-config {.config|the config name}'
        run-on: any host with the ziti CLI
        warning: this changes every service that uses the config.
      - confirm: Confirm the fix by connecting to {.service|the service} through this tunneler.

  - id: tunnel-agent-not-started
    same-as: agent-start-failed
    severity: info
    title: Tunneler failed to start its CLI agent
    category: tunnel
    program: tunnel
    operation: start a tunneler
    texts:
      - failed to start CLI agent # ziti/tunnel/root.go, from 1.7.0
      - failed to register agent log-level handlers # ziti/tunnel/root.go, from 2.1.0-pre1
    capture: [error]
    meaning: Traffic is unaffected, but `ziti agent` cannot reach the tunneler or change its log level.
    remedy: If you need `ziti agent`, restart the tunneler with a different `--cli-agent-addr`.
    references: []

  - id: tunnel-start-options-invalid
    title: 'Tunneler exited: invalid mode or proxy service list'
    category: tunnel
    severity: critical
    program: tunnel
    operation: load the configuration
    texts:
      - failed to initialize proxy interceptor # ziti/tunnel/proxy.go
      - unsupported tunnel mode '%s' # router/xgress_edge_tunnel/tunneler.go
    capture: [error]
    meaning: The message ends with the startup option value that the tunneler could not use.
    causes:
      - id: service-list
        cause: >-
          A proxied service is not in the form `<name>:<port>`, with an optional `:tcp` or `:udp`, or its name contains
          a colon.
        confirmed-by: [invalid argument, invalid port, invalid protocol]
        if: {not-text: [unsupported tunnel mode]}
      - id: unknown-mode
        cause: The tunnel listener's `mode` is not `tproxy`, `host` or `proxy`.
        if: {text: [unsupported tunnel mode]}
    steps:
      - repair: Set `mode` in the router's tunnel listener to `tproxy`, `host` or `proxy`.
        command: '@edit-config ziti-router'
        run-on: the tunneler's host
        for: unknown-mode
      - repair: >-
          Correct the logged value. Specify proxied services as `<name>:<port>`, `<name>:<port>:tcp` or
          `<name>:<port>:udp`.
        command: '@change-unit'
        run-on: the tunneler's host
        for: service-list
      - repair: If the service name contains a colon, set its port in a `proxy.v1` config instead.
        versions: '>=1.7'
        for: service-list
      - repair: Start the tunneler.
        command: '@start ziti-router'
        run-on: the tunneler's host
        for: any

  - id: tunnel-working-directory-missing
    title: 'Tunneler exited: cannot resolve a relative identity directory'
    category: tunnel
    severity: critical
    program: tunnel
    texts:
      - 'failed to listing file %s: %s' # ziti/tunnel/root.go
    meaning: The path in `--identity-dir` is relative, and `ziti tunnel` could not determine its working directory.
    causes:
      - cause: The working directory was deleted.
        if: {text: ['getwd: no such file or directory']}
    steps:
      - repair: Start the tunneler with an absolute path in `--identity-dir`.
        command: '@change-unit'
        run-on: the tunneler's host
    samples:
      match: ['{"level":"fatal","msg":"failed to listing file anna.json: getwd: no such file or directory"}']

  - id: story-tunnel-started
    title: Tunneler started
    category: tunnel
    severity: info
    program: tunnel
    operation: start a tunneler
    texts:
      - 'loading identity: %s' # ziti/tunnel/root.go
    meaning: '`ziti tunnel` is loading an identity. In the middle of a log, this indicates a restart.'

  - id: story-tunnel-service-intercepted
    aliases: [tunneler-service-set-up]
    title: Tunneler is setting up a service intercept
    category: tunnel
    severity: info
    program: tunnel
    operation: intercept a service
    texts:
      - {text: checking if we can intercept newly available service %s, level: info, quote: intercept-started} # tunnel/intercept/svcpoll.go
    capture: [serviceId, serviceName]
    meaning: >-
      The identity can dial a new service, which is intercepted if it has an intercept config. On failure, `failed to
      intercept service` follows.

  - id: story-tunnel-service-hosted
    aliases: [tunneler-service-set-up]
    title: Tunneler started hosting a service
    category: tunnel
    severity: info
    program: tunnel
    operation: host a service
    texts:
      - {text: Hosting newly available service, level: info, quote: hosting-started} # tunnel/intercept/svcpoll.go
      - hosting service, waiting for connections # tunnel/provider.go
    capture: [service]
    meaning: Success is not logged at info level; confirm it with `ziti edge list service terminators SERVICE`.

  - id: story-tunnel-connection
    title: Tunneled connection opened or closed
    category: tunnel
    severity: info
    program: tunnel
    operation: forward data
    texts:
      - {text: tunnel started, quote: tunnel-opened} # tunnel/tunnel.go
      - 'tunnel closed: %s bytes sent; %s bytes received' # tunnel/tunnel.go
      - {text: successful connection %s->%s, quote: backend-reached} # tunnel/provider.go
      - {text: stopping pipe, file: tunnel/tunnel.go}
    capture: [service, circuitId]
    meaning: >-
      The circuit ID identifies the connection. A hosting tunneler logs `successful connection` once it reaches the
      backend server.

  - id: story-tunnel-name-resolved
    title: Tunneler started DNS or registered a hostname
    category: tunnel
    severity: info
    program: tunnel
    operation: resolve DNS names
    texts:
      - adding %s = %s to resolver # tunnel/dns/server.go
      - {text: dns server running at %s, level: info} # tunnel/dns/dns_linux.go
    meaning: The resolver is listening, or it assigned an intercept IP address to a service hostname.

  - id: tunnel-internal-messages
    title: Tunneler hit a minor internal error
    category: tunnel
    severity: info
    program: tunnel
    texts:
      - failed to close hosts file # tunnel/dns/file.go, from 1.7.1
      - {text: 'write failed: %s', file: tunnel/dns/server.go}
      - invalid wildcard domain '%s' # tunnel/dns/server.go, from 0.33.0
      - 'coding error, check was of incorrect type: %s' # tunnel/health/health.go
      - no health check context found for %s # tunnel/health/health.go
      - "current fail duration: %s, required duration: %s\n" # tunnel/health/checks.go
      - Failed to set DNS intercept range # tunnel/intercept/iputils.go, from 0.33.0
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
      - GOT SERVICE LIST BEFORE INITIALIZATION COMPLETE. SHOULD NOT HAPPEN! # router/xgress_edge_tunnel/servicepoll.go, older releases
      - could not convert active sessions to map # router/fabric/manager.go, older releases
      - could not create signer keys on edge router connect # controller/sync_strats/sync_instant.go, older releases
      - could not marshal signing certs message # router/handler_edge_ctrl/signingCertAdded.go, older releases
      - could not parse signer public key # router/fabric/manager.go, older releases
      - could not unmarshal public key signers # router/handler_edge_ctrl/hello.go, older releases
      - could not unmarshal services list # router/handler_edge_ctrl/serviceList.go, older releases
    meaning: An internal check or cleanup failed, a connection had already closed or a client stopped waiting.
