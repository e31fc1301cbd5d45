version: 1

signatures:
  - id: router-identity-not-loaded
    title: The router cannot load its own certificate or key
    category: routers
    severity: critical
    program: router
    attempt: load certificates
    texts:
      - unable to load identity (%s) # router/env/config.go
      - 'unable to load identity: %s' # router/env/config.go
      - identity section not found # router/env/config.go
      - no key specified for identity cert # identity identity.go:674
    capture: [error]
    meaning: >-
      The router cannot load its own certificate or key, which the section `identity` of its configuration names, and ends.
    causes:
      - cause: 'the router was not enrolled yet: the certificate files appear only then'
        check: '`no such file or directory` with the name of a certificate; ls -l on the paths in `identity`'
      - cause: the paths are relative, and the router was started from another directory
        check: compare the path in `error` with `systemctl show ziti-router -p WorkingDirectory`
      - cause: the service's user may not read the files, for example after an enrolment as root
        check: '`permission denied`; ls -l'
      - cause: a file is empty or cut, for example after a full disk
        check: ls -l; head on the file
    steps:
      - do: See which of its files exist and who owns them.
        command: sudo ls -l /var/lib/ziti-router/
        machine: the router's host
      - do: If they belong to another user, such as root, give them back to the service's user.
        command: sudo chown -R --reference=/var/lib/ziti-router/ /var/lib/ziti-router/
        machine: the router's host
      - do: If the router was never enrolled, enrol it with its token.
        command: sudo sh -c 'cd /var/lib/ziti-router && ziti router enroll config.yml --jwt /{.path|the directory of the token file}/{.file|the token file without .jwt}.jwt'
        machine: the router's host
        danger: >-
          It overwrites the router's certificate files. Run it in the directory where the service runs, here that of the
          Linux package. In another directory the new certificate may be written to a wrong place, and the token is used
          up.
      - do: >-
          If files are damaged or lost, restore the whole set that was last in use: `cert`, `server_cert`, `key` and `ca`.
        machine: the router's host
        danger: >-
          An older set is refused if the router has renewed its certificate since. Keep a copy of the files that are there.
      - do: Only if there is no such set, get a new token, and enrol the router with it as in step 3.
        command: ziti edge re-enroll edge-router {.router} -o {.file|a name for the token file}.jwt
        machine: any machine where you are logged in
        danger: >-
          The router's present certificate is no longer valid at once. An open connection goes on. Once it breaks, the
          router is locked out until it is enrolled with the new token, which is valid for 3 hours. Name, id and policies
          stay.
      - do: Start the router, unless its service manager does so by itself.
        command: sudo systemctl start ziti-router
        machine: the router's host
    beside: >-
      The text is in the `error` of `error loading ziti router config`. If a key does not belong to its certificate, there
      is no line here: the router starts, and the controller refuses its connection.

  - id: router-config-without-csr
    title: The configuration lacks the names for the certificate
    category: routers
    severity: critical
    program: router
    attempt: read the configuration
    texts:
      - root [csr] not found, root [edge] not found to check for [edge.csr], could not load any CSR # router/env/config_edge.go, from 1.2.0
      - root [csr] not found, root [edge] found but was not a map/object # router/env/config_edge.go, from 1.2.0
      - root [csr] not found, root [edge] found but [edge.csr] is not defined, could not load any CSR # router/env/config_edge.go, from 1.2.0
      - root [csr] not found, [edge.csr] not found, could not locate any CSR definition # router/env/config_edge.go, from 1.2.0
      - could not load csr [%s] was found but is not an object/map # router/env/config_edge.go, from 1.2.0
      - 'failed to load [csr]: %s' # router/env/config_edge.go, from 1.2.0
      - 'failed to load [edge.csr]: %s' # router/env/config_edge.go, from 1.2.0
      - 'invalid SAN URI encountered in configuration file: %s' # router/env/config_edge.go, from 0.32.0
      - 'invalid SAN IP address encountered in configuration file: %s' # router/env/config_edge.go, from 0.32.0
      - could not load [edge.csr] nor [csr] sections, see warnings # router/internal/edgerouter/config.go, until 1.1.20
    capture: [error]
    meaning: >-
      The section that says what the router's certificates contain (`csr`, at the top or inside `edge`) is missing or has
      a value that cannot be read, and the router ends. From 1.4 on every router needs it, also one without edge
      functions.
    causes:
      - cause: an old configuration of a transit router meets a newer release
        check: grep -n csr CONFIG
      - cause: wrong indentation puts `csr` under another section
        check: compare with a fresh configuration
      - cause: a DNS name is in the list `ip`, or an address with a port
        check: the value at the end of the text
    steps:
      - do: >-
          Add `csr` with `sans`: the lists `dns` and `ip` with all names and addresses of the router. Or correct the value
          that the text names.
        command: 'sudo grep -n -A14 csr: {.config|its configuration file}'
        machine: the router's host
      - do: Compare with a fresh configuration of the same release. This command only prints one.
        command: ziti create config router edge --routerName {.router}
        machine: the router's host
      - do: Start the router, unless its service manager does so by itself.
        command: sudo systemctl start ziti-router
        machine: the router's host
    beside: >-
      The text is in the `error` of `error loading ziti router config`. A `csr` without `sans` has no such text: it ends
      in only a nil pointer panic with `parseCsr` below it.

  - id: router-edge-listener-config-invalid
    title: The configuration has no usable port for clients
    category: routers
    severity: critical
    program: router
    attempt: read the configuration
    texts:
      - section [listeners] is required to be an array # router/env/config_edge.go
      - value [listeners[%s]] is not a map # router/env/config_edge.go
      - required value [listeners[%s].address] for edge binding was not a string or was not found # router/env/config_edge.go
      - required value [listeners[%s].address] for edge binding was not a valid address # router/env/config_edge.go
      - 'error parsing edge listener[%s]: %s' # router/env/config_edge.go, from 0.32.0
      - required value [listeners.edge.address] was not found # router/env/config_edge.go
      - required binding [edge] not found in [listeners], at least one edge binding is required # router/env/config_edge.go
      - port number for [listeners[%s].address] for edge binding could not be parssed # router/env/config_edge.go
      - required section [listeners[%s].options] for edge binding is not a map # router/env/config_edge.go
      - required value [listeners[%s].options.advertise] for edge binding was not a string or was not found # router/env/config_edge.go
      - port number for [listeners[%s].options.advertise] for edge binding could not be parssed # router/env/config_edge.go
      - required value [listeners[%s].options.advertise]for edge binding was not found # router/env/config_edge.go
      - required value [listeners[%s].options] for edge binding not found # router/env/config_edge.go
      - expected map as edge configuration # router/env/config_edge.go
      - expected map as transport configuration # router/env/config_edge.go
      - '[listener] must provide [binding] (%s)' # router/env/config.go
    capture: [error]
    meaning: >-
      The configuration has a section `edge`, but no usable listener for clients, and the router ends. The number in brackets
      counts the entries of `listeners` from 0.
    causes:
      - cause: '`listeners` has no entry with `binding: edge`, `address` and `options.advertise`'
        check: grep -n -A6 '^listeners' CONFIG
      - cause: '`advertise` begins with `tls:`, or its port is no number: it must read NAME:PORT'
        check: the `advertise` line
      - cause: '`address` lacks its first part: it must read tls:0.0.0.0:PORT'
        check: the `address` line
      - cause: the router should serve no clients at all, but `edge` was left in
        check: grep -n '^edge' CONFIG
    steps:
      - do: 'Complete the entry with `binding: edge` in `listeners`.'
        command: sudo grep -n -A6 '^listeners' {.config|its configuration file}
        machine: the router's host
      - do: If the router should serve no clients, remove `edge`, and move the `csr` in it to the top level.
        machine: the router's host
        danger: Without `csr` the router does not start. Before 1.5.4 the router's own tunneler needs `edge`, too.
      - do: Start the router, unless its service manager does so by itself.
        command: sudo systemctl start ziti-router
        machine: the router's host
    beside: >-
      The text is in the `error` of `error loading ziti router config`. An `advertise` without any port has no such text:
      it ends in only a panic, `index out of range`, with `parseEdgeListenerOptions` below it.

  - id: router-controller-address-invalid
    title: The controller's address cannot be read
    category: routers
    severity: critical
    program: router
    attempt: read the configuration
    texts:
      - cannot parse [ctrl/endpoint] (%s) # router/env/config.go
      - cannot parse [ctrl/endpoints] value at position %s # router/env/config.go
      - '[ctrl/endpoints] value at position %s is not a string. value: %s' # router/env/config.go
      - cannot parse [ctrl/endpoints], must be list # router/env/config.go
      - cannot parse [ctrl/bind] (%s) # router/env/config.go
    capture: [error]
    meaning: >-
      The controller's address in the section `ctrl` cannot be read, or `ctrl.bind` names a network interface that this host
      does not have, and the router ends.
    causes:
      - cause: the address is not written as tls:NAME:PORT, for example with https:// or without port
        check: grep -n -A4 '^ctrl' CONFIG
      - cause: '`ctrl.bind` names an interface or address that is gone, or that is not up yet at boot'
        check: ip addr
    steps:
      - do: 'Write the address as `endpoint: tls:NAME:PORT`, with the controller''s control port.'
        command: sudo grep -n -A4 '^ctrl' {.config|its configuration file}
        machine: the router's host
      - do: If the text names `ctrl/bind`, correct `ctrl.bind` or remove it. This lists the interfaces of the host.
        command: ip addr
        machine: the router's host
      - do: Start the router, unless its service manager does so by itself.
        command: sudo systemctl start ziti-router
        machine: the router's host
    beside: The text is in the `error` of `error loading ziti router config`.

  - id: router-link-config-invalid
    was: [router-side-start-failed]
    title: The settings for links to other routers are wrong
    category: routers
    severity: critical
    program: router
    attempt: read the configuration
    texts:
      - '[link/listeners] must provide string [binding] (%s)' # router/env/config.go
      - '[link/listeners] must provide [binding] (%s)' # router/env/config.go
      - '[link/listeners] must express a map (%s)' # router/env/config.go
      - '[link/listenrs] must provide at least one listener (%s)' # router/env/config.go
      - '[link/dialers] must provide string [binding] (%s)' # router/env/config.go
      - '[link/dialers] must provide [binding] (%s)' # router/env/config.go
      - '[link/dialers] must express a map (%s)' # router/env/config.go
      - '[link/dialers] must provide at least one dialer (%s)' # router/env/config.go
      - '[link/payloadSenderQueueSize] must be at least 1, got %s' # router/env/config.go, from 2.0.0-pre11
      - '[link/payloadSenderQueueSize] must be an integer, got %s' # router/env/config.go, from 2.0.0-pre11
      - '[link/ackSenderQueueSize] must be at least 1, got %s' # router/env/config.go, from 2.0.0-pre11
      - '[link/ackSenderQueueSize] must be an integer, got %s' # router/env/config.go, from 2.0.0-pre11
      - 'translate local link config: %s' # router/router.go, from 2.1.0-pre2
      - missing 'bind' address in listener config # router/xlink_transport/config.go
      - error parsing 'bind' address in listener config (%s) # router/xlink_transport/config.go
      - error parsing 'advertise' address in listener config # router/xlink_transport/config.go
      - failed to parse link listener options # router/xlink_transport/config.go
      - failed to parse link dialer options # router/xlink_transport/config.go
      - failed to parse healthyDialBackoff config # router/xlink_transport/config.go
      - failed to parse unhealthyDialBackoff config # router/xlink_transport/config.go
      - no network interface found for %s # transport address.go:384
      - error creating Xlink dialer (%s) # router/router.go, until 2.1.0-pre1
      - error creating Xlink listener (%s) # router/router.go, until 2.1.0-pre1
    capture: [error]
    meaning: >-
      The section `link`, which says how this router builds links to other routers, cannot be used, and the router ends.
    causes:
      - cause: 'an entry lacks `binding: transport` or, for a listener, `bind`'
        check: grep -n -A12 '^link' CONFIG
      - cause: an address is not written as tls:NAME:PORT
        check: the address in the text
      - cause: '`bind` of a dialling side names an interface or address that this host does not have'
        check: '`no network interface found for`; ip addr'
      - cause: a time without unit or a number out of range
        check: the end of the text
    steps:
      - do: Correct the entry that the text names. A router that only dials needs no `link.listeners`.
        command: sudo grep -n -A12 '^link' {.config|its configuration file}
        machine: the router's host
      - do: Start the router, unless its service manager does so by itself.
        command: sudo systemctl start ziti-router
        machine: the router's host
    beside: >-
      From 2.1 on the errors of the link section are in the `error` of `error starting`, before in the fatal lines above.

  - id: router-not-started
    title: The router could not start
    category: routers
    severity: critical
    program: router
    attempt: start a router
    texts:
      - error starting # ziti/run/run_router.go
      - router unable to load plugin at path %s # router/router.go
      - router plugin at %s does not contain Initialize symbol # router/router.go
      - error initializing router plugin at %s # router/router.go
      - error registering edge in framework (%s) # router/router.go, from 1.6.8
      - error registering edge tunnel in framework (%s) # router/router.go, from 1.6.8
      - 'could not load config: %s' # ziti-router/subcmd/enrollgw.go, older releases
      - error loading configuration # ziti-router/subcmd/run.go, older releases
      - error loading ziti-router config # ziti-router/subcmd/run.go, older releases
      - {text: "startup error", file: ziti/run/run_router.go} # older releases
    capture: [error]
    meaning: The router read its configuration but could not start, and ends. `error` names the reason.
    causes:
      - cause: a port for links or for the control channel is taken, or its address is not on this host
        check: '`apply local link config` or `error starting ctrl channel listener` in `error`'
      - cause: a plugin named in `plugins` cannot be loaded; plugins must be built for this very release
        check: '`plugin` in `error`'
      - cause: the section `web` (health checks) cannot be used
        check: '`web` or `bindPoint` in `error`'
    steps:
      - do: 'Correct what the end of the line names: a port, a plugin or the section `web`.'
        machine: the router's host
      - do: Start the router, unless its service manager does so by itself.
        command: sudo systemctl start ziti-router
        machine: the router's host
    beside: After `starting ziti router`.

  - id: router-link-port-not-opened
    was: [router-side-start-failed]
    title: The port for links to other routers cannot be opened
    category: routers
    severity: critical
    program: router
    attempt: open a port
    texts:
      - 'apply local link config: %s' # router/router.go, from 2.1.0-pre2
      - 'listener[%s]: listen: %s' # router/link/subsystem.go, from 2.1.0-pre2
      - error listening on Xlink (%s) # router/router.go, until 2.1.0-pre1
    capture: [error]
    meaning: The router cannot open the port on which other routers build links to it, and ends.
    causes:
      - cause: another process has the port, often a second router on the same host
        check: sudo ss -ltnp
      - cause: the address in `link.listeners.bind` is not on this host, or not yet at boot
        check: ip addr
      - cause: a port below 1024 without the right to use it
        check: systemctl show ziti-router -p AmbientCapabilities
      - cause: '`apply local link config` without `listen`: the entry itself cannot be used'
        check: the rest of the text
    steps:
      - do: See which program uses the port.
        command: sudo ss -ltnp 'sport = :{.port}'
        machine: the router's host
      - do: >-
          If it is another one, free the port, or give this router another one in `link.listeners`, in `bind` and in
          `advertise`.
        machine: the router's host
        danger: Before you stop another program, find out who needs it. A new port must be open in the firewall, too.
      - do: 'If the address is not on this host, write `bind: tls:0.0.0.0:PORT`, which listens everywhere.'
        machine: the router's host
      - do: >-
          If the port is below 1024 and the text says `permission denied`, allow it: put
          `AmbientCapabilities=CAP_NET_BIND_SERVICE` under `[Service]`.
        command: sudo systemctl edit ziti-router
        machine: the router's host
      - do: Start the router, unless its service manager does so by itself.
        command: sudo systemctl start ziti-router
        machine: the router's host
    beside: From 2.1 on the text is in the `error` of `error starting`. The number in brackets counts the listeners from 0.

  - id: router-client-port-not-opened
    was: [router-side-start-failed]
    title: The router cannot open one of its ports
    category: routers
    severity: critical
    program: router
    attempt: open a port
    texts:
      - error listening [%s] (%s) # router/router.go
      - error creating xgress listener [%s] (%s) # router/router.go
      - error getting xgress factory [%s] (%s) # router/router.go
      - edge listener enabled but required configuration section [edge] is missing # router/xgress_edge/factory.go
    meaning: >-
      An entry of `listeners` could not be started, and the router ends. Its binding is in the brackets: edge is the port
      for clients, tunnel the router's own tunneler.
    causes:
      - cause: another process has the port
        check: '`address already in use`; sudo ss -ltnp'
      - cause: the address in `address` is not on this host
        check: '`cannot assign requested address`; ip addr'
      - cause: a port below 1024 without the right to use it, such as 443
        check: '`permission denied`; systemctl show ziti-router -p AmbientCapabilities'
      - cause: '`binding` is mistyped or unknown to this release'
        check: '`xgress factory … not found`'
      - cause: an option of the entry cannot be used, or the section `edge` is missing
        check: the text in the round brackets
    steps:
      - do: See which program uses the port.
        command: sudo ss -ltnp 'sport = :{.port}'
        machine: the router's host
      - do: >-
          If it is another one, free the port, or give this router another one in `listeners`, in `address` and in
          `advertise`.
        machine: the router's host
        danger: Before you stop another program, find out who needs it. A new port must be open in the firewall, too.
      - do: Otherwise correct the entry after the text in the round brackets.
        command: sudo grep -n -A12 '^listeners' {.config|its configuration file}
        machine: the router's host
      - do: >-
          If the port is below 1024 and the text says `permission denied`, allow it: put
          `AmbientCapabilities=CAP_NET_BIND_SERVICE` under `[Service]`.
        command: sudo systemctl edit ziti-router
        machine: the router's host
      - do: Start the router, unless its service manager does so by itself.
        command: sudo systemctl start ziti-router
        machine: the router's host
    beside: 'When it works: `created xgress listener`.'

  - id: router-control-port-not-opened
    title: The router cannot open its port for controllers
    category: routers
    severity: critical
    program: router
    attempt: open a port
    texts:
      - error starting ctrl channel listener on %s (%s) # router/router.go, from 2.0.0-pre4
      - 'error loading ctrl listener config: %s' # router/env/config.go, from 2.0.0-pre4
      - '[ctrl/listeners] must be a list' # router/env/config.go, from 2.0.0-pre4
      - '[ctrl/listeners] entry must be a map' # router/env/config.go, from 2.0.0-pre4
      - missing 'bind' address in ctrl listener config # router/env/config.go, from 2.0.0-pre4
      - error parsing 'bind' address in ctrl listener config (%s) # router/env/config.go, from 2.0.0-pre4
      - error parsing 'advertise' address in ctrl listener config (%s) # router/env/config.go, from 2.0.0-pre4
    capture: [error]
    meaning: >-
      From 2.0 a router can let controllers connect to it (`ctrl.listeners`). That port could not be opened, or its entry
      cannot be used, and the router ends.
    causes:
      - cause: another process has the port
        check: sudo ss -ltnp
      - cause: the address is not on this host, or not written as tls:ADDRESS:PORT
        check: ip addr; grep -n -A8 '^ctrl' CONFIG
    steps:
      - do: See which program uses the port.
        command: sudo ss -ltnp 'sport = :{.port}'
        machine: the router's host
      - do: >-
          Free the port, or correct the entry in `ctrl.listeners`. A router that connects to its controllers itself needs
          none.
        command: sudo grep -n -A8 '^ctrl' {.config|its configuration file}
        machine: the router's host
        danger: >-
          Before you stop another program, find out who needs it. Remove the entry only if the router can reach a controller
          itself.
      - do: Start the router, unless its service manager does so by itself.
        command: sudo systemctl start ziti-router
        machine: the router's host

  - id: router-address-not-in-certificate
    was: [router-side-start-failed]
    title: The router's address is not in its certificate
    category: routers
    severity: critical
    program: router
    attempt: read the configuration
    texts:
      - 'one or more advertise addresses are invalid: %s' # router/env/config.go, from 1.4.0
      - 'one or more advertise addresses are invalid: %s error: identity is not valid for provided host: [%s]. is valid for: [%s]' # router/env/config.go, from 1.4.0
      - 'invalid link.listeners.advertise: %s, error: %s' # router/env/config.go, from 1.4.0
      - 'invalid listeners.binding.advertise: %s, error: %s' # router/env/config.go, from 1.4.0
    meaning: >-
      An address at which clients or other routers reach this router is not in its certificate, so nobody could verify it.
      The router ends. The text lists the names that the certificate has.
    causes:
      - cause: '`advertise` was changed after the enrolment, for example to a new host name or IP'
        check: grep -n advertise CONFIG; openssl x509 -noout -ext subjectAltName -in SERVER_CERT
      - cause: the name was missing in `csr.sans` at the enrolment
        check: grep -n -A14 'csr:' CONFIG
      - cause: an upgrade from before 1.4, which did not check this
        check: the configuration did not change
    steps:
      - do: Set `advertise` back to a name that the text lists, and start the router.
        command: sudo grep -n advertise {.config|its configuration file}
        machine: the router's host
        danger: The old name must still lead to this router, or nobody reaches it.
      - do: >-
          If you want the new name, add it to `csr.sans`, and restart the router with `--extend` at the end of its
          command. The Linux package does that by itself.
        command: sudo systemctl restart ziti-router
        machine: the router's host
        danger: All connections over this router end; clients connect again. A controller must be reachable.
        versions: '>=1.5'
      - do: Wait for the line `enrollment extension done`.
        command: journalctl -u ziti-router -n 50 -f
        machine: the router's host
        versions: '>=1.5'
      - do: Then set the new `advertise`, and restart the router.
        command: sudo systemctl restart ziti-router
        machine: the router's host
        danger: All connections over this router end; clients connect again.
        versions: '>=1.5'
      - do: In 1.4, where `--extend` does nothing, add the name to `csr.sans` and get a new token instead.
        command: ziti edge re-enroll edge-router {.router} -o {.file|a name for the token file}.jwt
        machine: any machine where you are logged in
        danger: >-
          The router's present certificate is no longer valid at once. An open connection goes on. Once it breaks, the
          router is locked out until it is enrolled with the new token, which is valid for 3 hours. Name, id and policies
          stay.
        versions: '>=1.4 <1.5'
      - do: Enrol the router with that token, set the new `advertise`, and start it.
        command: sudo sh -c 'cd /var/lib/ziti-router && ziti router enroll config.yml --jwt /{.path|the directory of the token file}/{.file|the token file without .jwt}.jwt'
        machine: the router's host
        danger: >-
          It overwrites the router's certificate files. Run it in the directory where the service runs, here that of the
          Linux package. In another directory the new certificate may be written to a wrong place, and the token is used
          up.
        versions: '>=1.4 <1.5'
