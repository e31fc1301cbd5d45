# Controller startup failures in listeners and web APIs.
version: 1

signatures:
  - id: management-api-listening
    title: Controller is starting its management API
    category: config
    severity: info
    when:
      - {msg: {regex: '^starting ApiConfig to listen and serve tls on .* with APIs: .*edge-management'}, hint: starting ApiConfig to listen}
    capture:
      api-port: {field: msg, regex: 'serve tls on \S*:(\d+) for server'}
    meaning: The controller is about to serve its management API at this address.
    causes:
      - A controller logs this at every startup.
    samples:
      match:
        - '{"level":"info","msg":"starting ApiConfig to listen and serve tls on 127.0.3.2:1280 for server all-apis with APIs: [health-checks fabric edge-management edge-client edge-oidc]"}'
      no-match:
        - '{"level":"info","msg":"starting ApiConfig to listen and serve tls on 0.0.0.0:443 for server public with APIs: [edge-client edge-oidc]"}'

  - id: controller-did-not-start
    aliases: [fabric-create-failed, edge-create-failed, fabric-exited-error]
    title: Controller failed to start
    resolved-headline: '{nodes} failed to start'
    category: controllers
    severity: critical
    program: controller
    operation: start a controller
    when:
      - {msg: unable to create fabric controller}
      - {msg: unable to create edge controller}
      - {msg: fabric controller exited with error}
    effect: panicked
    texts:
      - {text: error starting ziti-controller, quote: controller-start-failed} # ziti/run/run_controller.go
      - unable to create fabric controller # ziti/run/run_controller.go
      - unable to create edge controller # ziti/run/run_controller.go, from 2.0.0
      - fabric controller exited with error # ziti/run/run_controller.go, from 2.0.0
    capture: [nodeId, cause, error]
    meaning: >-
      The controller exited during its startup. `error starting ziti-controller` points to the config file, `unable to
      create` to the database, certificates or cluster, and `exited with error` usually to a port.
    resolved-meaning: The controller exited during its startup, so it served no clients or routers in that time.
    causes:
      - cause: A setting, file or certificate is invalid.
        check: read the error after its last colon.
      - cause: The service user cannot read a file.
        check: run `ls -l` on the file named in the error.
        if: {text: [permission denied]}
      - cause: A second controller or another process is using the port.
        check: run `sudo ss -ltnp`.
        if: {text: [address already in use]}
      - cause: The disk is full.
        check: run `df -h` on the data directory.
        if: {text: [no space left on device]}
    steps:
      - repair: Correct the setting, file or certificate named after the error's last colon.
        recipe: inner-error
      - repair: Start the controller again.
        command: '@restart ziti-controller'
        run-on: the controller's host
        warning: do not delete or replace data to make the controller start. Data is rarely the cause.
        impact: stop
        unguarded: the controller has failed to start
        for: any
    see-also: In 1.7 and earlier, a panic repeats the same error.
    samples:
      match:
        - '{"cause":"could not find [edge.api.address] value [ctrl.example.com:1280] as a bind point any instance of ApiConfig [edge-client]","error":"could not find [edge.api.address] value [ctrl.example.com:1280] as a bind point any instance of ApiConfig [edge-client]","level":"fatal","msg":"unable to create fabric controller","nodeId":"ctrl1","time":"2026-11-22T20:04:17.355Z"}'
        - '{"cause":"invalid edge configuration","error":"could not create edge controller: invalid edge configuration","level":"fatal","msg":"unable to create edge controller","nodeId":"ctrl1","time":"2026-11-22T20:04:17.355Z"}'
        - '{"cause":"listen tcp 127.0.3.1:6262: bind: address already in use","error":"listen tcp 127.0.3.1:6262: bind: address already in use","level":"fatal","msg":"fabric controller exited with error","nodeId":"ctrl1","time":"2026-11-22T20:04:17.355Z"}'
      no-match:
        - '{"level":"info","msg":"starting ziti-controller","time":"2026-11-22T20:04:17.355Z"}'

  - id: upgrade-config-type-name-taken
    title: 'Database migration failed: config type already exists'
    category: controllers
    severity: critical
    program: controller
    operation: open or upgrade the database
    texts:
      - config type '%s' already exists with id '%s', but this controller expects id '%s' # controller/db/migration_initialize.go, from 2.0.0, until 2.0.8
    capture:
      cause: cause
      type: {field: text, regex: "config type '([^']+)' already exists"}
    meaning: The new version needs that name for a built-in type, so it cannot start.
    causes:
      - cause: An administrator created a config type with this name before the upgrade.
        check: run `ziti edge list config-types` on the previous version.
        confirmed-by: [already exists with id]
      - {id: config-type-l2, if: {text: [config type 'l2.]}}
    steps:
      - repair: Reinstall the previous version and start the controller.
        run-on: the controller's host
        warning: >-
          do not roll back if the new version has since started successfully; the old one cannot use a migrated
          database.
        for: not config-type-l2
      - repair: Roll back the controller, and its database too if the new version migrated it before it failed.
        command: zlog rules show recipe-roll-back
        with: {node: '{node.name}'}
        warning: do not roll back if the new version has since started successfully; later changes would be lost.
        for: config-type-l2
      - repair: Rename the conflicting config type. Its configs are preserved.
        command: ziti edge update config-type {type|the type name} -n {type|the type name}-old
        warning: applications that request this type by its old name will no longer receive its configs.
        for: any
      - repair: Release any held packages with `apt-mark unhold`, and repeat the upgrade.
        run-on: the controller's host
        for: any
    see-also: >-
      The error appears after `edge datastore migrations failed` in `unable to create fabric controller`. A conflict
      with `interfaces.v1`, `host-interfaces.v1`, `proxy.v1` or `router.link.v1` leaves the database unchanged.
      Version 2.0.3 checks `l2.host.v1` and `l2.intercept.v1` only after migrating it. See openziti/ziti#3464.

  - id: web-port-not-opened
    title: Controller cannot open or serve a web listener port
    category: controllers
    severity: critical
    program: controller
    operation: listen on a port
    texts:
      - 'error creating listener for server: %s at %s, %s' # xweb/v3 server.go:194, from 2.0.0
      - 'error running server: %s at %s, %s' # xweb/v3 server.go:198, from 2.0.0
    capture:
      listen-port: {field: text, regex: 'listen tcp \S*:(\d+): '}
    meaning: >-
      Clients cannot reach the APIs of that `web` entry. If its listener failed to bind, 2.0 and later then panic with a
      nil pointer dereference, which is only a side effect.
    causes:
      - id: address-already-in
        cause: Another process is using the port.
        check: find the process with `sudo ss -ltnp 'sport = :1280'` and its service with `systemctl status <pid>`.
        if: {text: [address already in use]}
      - cause: >-
          Two of the controller's own listeners use the port with different addresses, such as `0.0.0.0:1280` and
          `127.0.0.1:1280`.
        check: >-
          compare `ctrl.listener` with each `web[].bindPoints[].interface`. Sharing a port requires identical
          addresses.
        if: {text: [address already in use]}
      - cause: The `interface` address does not belong to this host.
        check: run `ip addr`.
        confirmed-by: [cannot assign requested address]
        if: {not-text: [error running server]}
      - id: permission-denied
        cause: The service lacks permission to bind a port below 1024.
        check: run `systemctl show ziti-controller -p AmbientCapabilities`.
        if: {text: [permission denied]}
      - {id: cannot-assign-requested, if: {text: [cannot assign requested address]}}
      - {id: stopped-serving, if: {text: [error running server]}}
    steps:
      - repair: Restart the controller to reopen the listener.
        command: '@restart ziti-controller'
        run-on: the controller's host
        warning: any other listeners of this controller are unavailable during the restart.
        impact: stop
        for: stopped-serving
      - check: Find the process listening on the `interface` port, usually 1280.
        command: '@show-port {.port,listen-port|the port}'
        expect: its name and PID.
        run-on: the controller's host
        for: not permission-denied or cannot-assign-requested or stopped-serving
      - case: it is another controller
        check: Find out which one has the correct config and data, and stop the other.
        command: '@status {.pid|the process ID}'
        run-on: the controller's host
        warning: stopping the wrong controller takes down the working network.
        for: not permission-denied or cannot-assign-requested or stopped-serving
      - case: otherwise
        repair: Correct `web[].bindPoints[].interface` and restart. Any nil pointer panic is only a side effect.
        command: '@edit-config ziti-controller && @restart ziti-controller'
        run-on: the controller's host
        warning: restart only the controller that fails to start. Restarting a working one can cause an outage.
        impact: stop
        for: not permission-denied or stopped-serving
      - repair: Give the service the capability to use ports below 1024, and restart it.
        command: '@allow-low-ports ziti-controller && @restart ziti-controller'
        run-on: the controller's host
        warning: any other listeners of this controller are unavailable during the restart.
        impact: stop
        for: permission-denied
        risky: true
      - confirm: Confirm that the controller listens on the port.
        command: '@show-port {.port,listen-port|the port}'
        expect: a row for this controller's process, or for its container runtime. If it moved, use the new port.
        run-on: the controller's host
    see-also: >-
      The preceding `failed to register with shared listener` has the same cause. Versions 1.7 and earlier log `error
      starting server NAME: error listening: …` and keep running without that API.

  - id: controller-port-not-permitted
    title: 'Cannot bind a privileged port: permission denied'
    category: controllers
    severity: critical
    program: common
    operation: listen on a port
    texts:
      - 'listen tcp %s: bind: permission denied' # controller/controller.go
    capture: {unit: {shared: crashed-unit}}
    meaning: The service user is not allowed to listen on ports below 1024, such as 443.
    causes:
      - cause: The service lacks `CAP_NET_BIND_SERVICE`.
        check: run `systemctl show UNIT -p User -p AmbientCapabilities`.
        confirmed-by: [permission denied]
    steps:
      - case: to keep the port
        repair: Give the service the capability to bind it.
        command: '@allow-low-ports {unit,.unit|the systemd unit, such as ziti-router}'
        run-on: '{.at|the affected host}'
        risky: true
        for: any
      - case: to avoid that on a new installation
        repair: Configure port 1024 or higher.
        command: '@change-config'
        warning: do not change the port on an existing network; routers and clients would keep dialing the old one.
      - repair: Restart the service, which may have kept running without that port.
        command: '@restart {unit,.unit|the systemd unit, such as ziti-router}'
        run-on: '{.at|the affected host}'
        warning: restarting drops the connections on its other ports.
        for: any
      - confirm: Confirm that the service now listens on the port.
        command: '@show-port {.port}'
        expect: a row for `ziti`, or for its container runtime. If you changed the port, test the new one.
        run-on: '{.at|the affected host}'

  - id: web-protocol-twice
    title: Two listeners use the same port and protocol
    category: controllers
    severity: critical
    program: common
    operation: listen on a port
    texts:
      - handler for protocol[%s] already exists # transport/v2 tls/listener.go:207
    meaning: >-
      Listeners can share a port only with different ALPN protocols. The control channel (`ziti-ctrl`) can share with
      one `web` entry (`h2`, `http/1.1`), but two `web` entries, or a router's two link or edge listeners,
      cannot.
    causes:
      - cause: Two `web` bind points, or two listeners of a router, have the same address.
        check: compare `interface`, `bind` and `address` in the config file.
    steps:
      - check: Find the duplicate addresses.
        command: "@search-config {.configuration|the configuration file} -nE '(interface|bind|address):'"
        expect: two entries with the same port.
        run-on: '{.at|the affected host}'
      - repair: Merge the two entries, or move the newer one to another port.
        run-on: in the configuration
        warning: do not change a port that routers and clients already use; they would lose connectivity.
      - repair: Restart the service.
        command: '@restart {.unit|the systemd unit, such as ziti-router}'
        run-on: '{.at|the affected host}'
        warning: if it is still running, this drops its connections.
        impact: stop
        for: any
    see-also: In 2.0 and later, a nil pointer panic follows (`web-port-not-opened`).

  - id: web-address-not-in-certificate
    title: Controller's API address is not in its certificate's SANs
    category: controllers
    severity: critical
    program: controller
    operation: load the configuration
    texts:
      - 'address not valid %s: %s' # common/bindpoints/underlay.go, from 2.0.0
      - 'identity is not valid for provided host: [%s]. is valid for: [%s]' # identity identity.go:926, from 1.4.0
    unless:
      - {msg: ctrl/options/advertiseAddress is invalid}
      - {msg: {prefix: identity is not valid for provided host}, text: /router/}
      - {msg: {prefix: identity is not valid for provided host}, level: {not: [warning, error, fatal, panic]}}
    meaning: >-
      The server certificate is not valid for `web[].bindPoints[].address`, so the controller panics at startup. The
      error lists the valid names.
    causes:
      - cause: The address was changed, or is an IP address while the certificate has only DNS names.
        check: run `openssl x509 -noout -ext subjectAltName -in SERVER_CERT`.
      - cause: The certificate was reissued without this name.
        check: compare its SANs with those of the previous certificate.
      - cause: The `web` entry has its own `identity`, issued for a different name.
        check: look for `identity:` inside that entry.
      - cause: The controller was upgraded from a version before 1.4, which skipped this check.
        check: the config file has not changed.
    steps:
      - case: clients use a name that the error lists as valid
        repair: >-
          Set `address` under `web` to it, and `edge.api.address` if it has the same value. Then start the controller.
        command: '@edit-config ziti-controller && @start ziti-controller'
        run-on: the controller's host
        warning: enrolled clients keep dialing their current name, and stay locked out unless the certificate has it.
      - case: otherwise
        repair: Reissue the server certificate with its existing SANs plus the new name.
        command: zlog rules show recipe-controller-certificate
        with: {node: '{node.name}'}
        warning: keep the same CA and SPIFFE ID, or routers, clients and peers will reject the new certificate.
      - confirm: After a minute, confirm that the service has stayed up.
        command: '@status ziti-controller'
        expect: running, with no restart since yours.
        run-on: the controller's host
    see-also: >-
      The same check on the control channel address logs `provided value for ctrl/options/advertiseAddress is
      invalid`.

  - id: web-section-invalid
    title: Config file has an invalid web entry
    category: controllers
    severity: critical
    program: common
    operation: load the configuration
    texts:
      - 'error parsing web configuration [%s] at index [%s]: %s' # xweb/v3 instance_config.go:108
      - 'could not validate server at %s[%s]: %s' # xweb/v3 instance_config.go:152
      - 'invalid bindPoint at index [%s]: %s' # xweb/v3 server_config.go:170, from 2.0.0
      - 'invalid ApiConfig at index [%s]: invalid binding %s' # xweb/v3 server_config.go:155
      - error parsing bindPoint configuration at index [%s] # xweb/v3 server_config.go:85
      - 'error validating ApiConfig binding %s: %s' # xweb/v3 instance_config.go:174
      - 'encountered error building handler for api binding [%s]: %s' # xweb/v3 server.go:101
      - too many default handlers found, ensure that only one handler is marked as the default # xweb/v3 demux.go:145
      - '%s must be supplied in the %s options' # controller/webapis/spa.go, from 1.3.0
    capture: {unit: {shared: crashed-unit}, binding: {field: text, regex: 'invalid binding ([\w-]+)'}}
    meaning: The controller or router exits because it cannot load an entry in the `web` section.
    causes:
      - id: error-parsing-identity
        cause: An entry with its own `identity` section needs `cert` and `key` as well as the server certificate.
        if: {text: ['error parsing identity: required configuration value']}
      - cause: The binding is misspelled, or this version does not support it.
        check: compare with the output of this version's `ziti create config controller`.
        confirmed-by: [invalid binding]
      - cause: The `spa` or `zac` binding is missing `location` or `path`.
        confirmed-by: [must be supplied]
      - cause: More than one API is marked as the default, for example `edge-client` listed twice in one entry.
        if: {text: [too many default handlers]}
      - cause: No `edge-client` entry has a bind point whose `address` equals `edge.api.address`.
        if: {text: [as a bind point any instance]}
      - cause: The `ca` file in the entry's identity is missing or unreadable.
        if: {text: [to retrieve CA PEMs]}
      - cause: >-
          An address is not HOST:PORT, a timeout has no unit, a TLS version is invalid, or the indentation is wrong.
        check: read the end of the error.
      - {id: console-options, if: {text: [must be supplied]}}
    steps:
      - repair: >-
          Complete that `web` entry's `identity` section. You can copy `cert` and `key` from the top-level `identity`.
        command: '@edit-config ziti-controller'
        write: |
          identity:
            cert: <client-certificate>
            key: <client-key>
            server_cert: <server-certificate>
            server_key: <server-key>
            ca: <ca-bundle>
        run-on: '{.at|the affected host}'
        for: error-parsing-identity
      - repair: >-
          Under `web` in the configuration, correct the setting at the end of the error. An index in the error counts
          entries from 0.
        command: '@edit-config ziti-controller'
        run-on: '{.at|the affected host}'
        if: {unknown: binding}
        for: not error-parsing-identity or console-options
      - repair: 'Under `web` in the configuration, correct or remove the entry with `binding: {binding}`.'
        command: '@edit-config ziti-controller'
        run-on: '{.at|the affected host}'
        if: {known: binding}
      - repair: Give that binding the directory of the console's files and, for `spa`, its URL path.
        command: '@edit-config ziti-controller'
        write: |
          options:
            location: <console-directory>
            path: zac
        run-on: '{.at|the affected host}'
        for: console-options
      - repair: Start the service.
        command: '@start {unit,.unit|the systemd unit, such as ziti-router}'
        run-on: '{.at|the affected host}'
        for: any
      - confirm: After a minute, confirm that the service has stayed up.
        command: '@status {unit,.unit|the systemd unit, such as ziti-router}'
        expect: running, with no restart since yours.
        run-on: '{.at|the affected host}'

  - id: config-value-unreadable
    aliases: [router-config-value-unusable]
    title: Config file has an invalid value
    category: controllers
    severity: critical
    program: common
    operation: load the configuration
    texts:
      - failed to parse raft.snapshotInterval value '%s # controller/config/config.go
      - failed to parse raft.electionTimeout value '%s # controller/config/config.go
      - failed to parse raft.heartbeatTimeout value '%s # controller/config/config.go
      - failed to parse raft.leaderLeaseTimeout value '%s # controller/config/config.go
      - failed to parse raft.commitTimeout value '%s # controller/config/config.go
      - failed to parse raft.applyTimeout value '%s # controller/config/config.go, from 1.6.15
      - failed to parse healthChecks.bolt.interval value '%s # controller/config/config.go
      - failed to parse tls.handshakeTimeout value '%s # controller/config/config.go, router/env/config.go, from 0.32.0
      - 'invalid duration string %s, cannot parse as duration (e.g. 1m): %s' # controller/config/config_edge.go
      - 'invalid cluster.dialer.minRetryInterval: %s' # controller/config/config.go, from 2.1.0-pre1
      - 'invalid ctrl.dialer.dialDelay: %s' # controller/config/config.go, from 2.0.0
      - invalid value %s for command.background.queueSize, must be at least %s # controller/config/config.go, from 2.0.0
      - invalid value type %s for command.background.queueSize, must be integer value # controller/config/config.go, from 2.0.0
      - invalid value %s for commandRateLimiter, must be at least %s # controller/config/config.go
      - invalid value %s for authRateLimiter.maxSize, must be at least %s # controller/config/config_edge.go, from 0.32.0
      - invalid value for raft.logLevel [%s] # controller/config/config.go
      - invalid 'network' stanza (%s) # controller/config/config.go
      - invalid network.minRouterCost value. Must be between 0 and %s # controller/config/config_network.go
      - invalid network.minRouterCost value. Must be between number between 0 and %s # controller/config/config_network.go
      - 'error loading channel options for [ctrl/options] (%s)' # controller/config/config.go, router/env/config.go
      - invalid 'forwarder' stanza (%s) # router/env/config.go
      - unable to load control channel options # router/env/config.go
      - invalid value for ctrl.defaultRequestTimeout # router/env/config.go
      - invalid value for ctrl.startupTimeout # router/env/config.go, from 0.32.1
      - invalid value for metrics.reportInterval # router/env/config.go
      - invalid value for metrics.intervalAgeThreshold # router/env/config.go
      - invalid value for metrics.messageQueueSize # router/env/config.go
      - invalid value for metrics.eventQueueSize # router/env/config.go, from 1.1.17
      - invalid value %s for ctrl.rateLimiter.maxSize, must be at least %s # router/env/config.go, from 0.33.0
      - invalid value %s for ctrl.rateLimiter.maxSize, must be at most %s # router/env/config.go, from 0.33.0
      - invalid value %s for ctrl.rateLimiter.minSize, must be at least %s # router/env/config.go, from 0.33.0, until 2.0.6
      - invalid value %s for ctrl.rateLimiter.minSize, must be at most %s # router/env/config.go, from 0.33.0
      - invalid type for ctrl.rateLimiter, should be map instead of %s # router/env/config.go, from 0.33.0
      - failed to parse healthChecks.ctrlPingCheck.interval value '%s # router/env/config.go
      - failed to parse healthChecks.ctrlPingCheck.timeout value '%s # router/env/config.go
      - failed to parse healthChecks.ctrlPingCheck.initialDelay value '%s # router/env/config.go
      - failed to parse healthChecks.linkCheck.interval value '%s # router/env/config.go
      - failed to parse healthChecks.linkCheck.initialDelay value '%s # router/env/config.go
      - invalid interfaceDiscovery value, should be map # router/env/config.go, from 1.6.3
      - 'invalid value: interfaceDiscovery.checkInterval value should be a valid duration' # router/env/config.go, from 1.6.3
      - 'invalid value: interfaceDiscovery.checkInterval value should be a string representing a duration' # router/env/config.go, from 1.6.3
      - 'invalid value: interfaceDiscovery.minReportInterval value should be a valid duration' # router/env/config.go, from 1.6.3
      - 'invalid value: interfaceDiscovery.minReportInterval value should be a string representing a duration' # router/env/config.go, from 1.6.3
      - invalid duration value for sessionValidateMinInterval # router/env/config_edge.go
      - invalid duration value for sessionValidateMaxInterval # router/env/config_edge.go
      - required value [edge.apiProxy.listener] is missing # router/env/config_edge.go, until 1.6.22 and 2.0.8
      - required value [edge.apiProxy.upstream] is missing # router/env/config_edge.go, until 1.6.22 and 2.0.8
      - '[managedConfig] must be a map, got %s' # router/env/config_managed.go, from 2.1.0-pre1
      - '[managedConfig/allow] must be a list, got %s' # router/env/config_managed.go, from 2.1.0-pre1
      - '[managedConfig/allow][%s] must be a string, got %s' # router/env/config_managed.go, from 2.1.0-pre1
      - '[dialer] must provide [binding] (%s)' # router/env/config.go
      - heartbeat %sInterval (%s) must be %s # common/config/heartbeats.go, from 2.0.4
    meaning: >-
      The named setting has no valid value, so the controller or router exits. In the error, `raft.`
      means the `cluster` section in 1.4 and later, and `healthChecks.bolt` means `healthChecks.boltCheck`.
    causes:
      - cause: A duration has no unit, such as `5` instead of `5s`.
        confirmed-by: [missing unit in duration]
        if: {not-text: [minRouterCost, must be at least, must be at most, messageQueueSize, eventQueueSize, is missing, must provide, be map, be a map, be a list, must be a string, logLevel]}
      - cause: A number is quoted, or the value is not numeric.
        confirmed-by: [must be integer value]
        if: {not-text: [Must be between 0, must be at least, must be at most, duration, is missing, must provide, be map, be a map, be a list, must be a string, logLevel]}
      - id: min-size-omitted
        cause: Before 2.0.7, a `ctrl.rateLimiter` section without `minSize` fails too, so set it (openziti/ziti#4470).
        if: {text: ['invalid value 1 for ctrl.rateLimiter.minSize']}
      - cause: The value is out of range.
        check: the error states the limit.
        if: {not-text: [duration, between number between, messageQueueSize, eventQueueSize, is missing, must provide, be map, be a map, be a list, must be a string, logLevel]}
    steps:
      - repair: >-
          In the configuration file, correct the setting that the error names, or remove an optional one to use its
          default. Write durations with a unit, such as `30s`, and numbers without quotes.
        command: '@change-config'
        run-on: '{.at|the affected host}'
      - repair: Start the service.
        command: '@start {.unit|the systemd unit, such as ziti-router}'
        run-on: '{.at|the affected host}'
        for: any
      - confirm: After a minute, confirm that the service has stayed up.
        command: '@status {.unit|the systemd unit, such as ziti-router}'
        expect: running, with no restart since yours.
        run-on: '{.at|the affected host}'
    see-also: >-
      This usually appears in the `error` field of `error starting ziti-controller` or
      `error loading ziti router config`. `[dialer]` means an item in the router's `dialers` list.

  - id: config-no-version
    aliases: [router-config-without-version]
    title: Config version is missing or unsupported
    category: controllers
    severity: critical
    program: common
    operation: load the configuration
    texts:
      - 'no config version: see docs for information on config' # controller/config/config.go
      - 'config version mismatch: no configuration version specified' # router/env/config.go
      - 'config version mismatch: see docs for information on config updates' # controller/config/config.go, router/env/config.go
    meaning: 'The controller or router requires `v: 3` in its config file and panics at startup without it.'
    causes:
      - cause: The file is truncated or not a config file, such as an identity or values file.
        check: run `head <file>`.
      - cause: 'The `v: 3` line was removed, indented or set to another number.'
        check: run `grep -n "v:" <file>`.
    steps:
      - check: Inspect the start of the file.
        command: '@in-data head {.file|the configuration file}'
        expect: 'a line `v: 3`.'
        run-on: '{.at|the affected host}'
      - case: it is the wrong file
        repair: Pass the correct config path.
        command: '@change-unit'
      - case: it is truncated
        repair: Restore it from a backup.
        command: '@change-file'
      - case: only the version is missing or mistyped
        repair: 'Set an unindented `v: 3` at the top.'
        command: '@change-config'
      - repair: Start the service.
        command: '@start {.unit|the systemd unit, such as ziti-router}'
        run-on: '{.at|the affected host}'
        for: any

  - id: enrollment-signer-not-loaded
    title: Controller cannot load its enrollment signing certificate
    category: controllers
    severity: critical
    program: controller
    operation: load certificates
    texts:
      - {text: 'unable to read [edge.enrollment.cert]', quote: signer-unreadable} # controller/config/config_edge.go
      - 'error loading [edge.enrollment.signingCert]: %s' # controller/config/config_edge.go
      - could not read file CA file from [edge.enrollment.signingCert.ca] # controller/config/config_edge.go
      - required configuration value [edge.enrollment.cert] is missing # controller/config/config_edge.go
      - required configuration value [edge.enrollment.key] is missing # controller/config/config_edge.go
    meaning: >-
      The controller exits without the certificate and key that sign router and client certificates. The settings are
      `cert`, `key` and the optional `ca` in `edge.enrollment.signingCert`.
    causes:
      - cause: The path is wrong, or is relative to a different working directory.
        check: see the paths under `signingCert`. The Linux package runs in /var/lib/ziti-controller.
        if: {not-text: [required configuration value]}
      - cause: The service user cannot read the file.
        check: run `namei -l` on the file.
        confirmed-by: [permission denied]
        if: {not-text: [required configuration value]}
      - cause: The path has a `file:` or `pem:` prefix, which `cert` and `ca` do not support.
        check: look for the prefix under `signingCert`.
        if: {not-text: [required configuration value]}
      - id: setting-missing
        cause: The `signingCert` section lacks `cert` or `key`.
        if: {text: [required configuration value]}
    steps:
      - check: Check that the file exists and is readable.
        command: '@trace-path {.file|the full path of the file}'
        expect: a file that the service user can read, in directories that it can enter.
        run-on: the controller's host
        for: not setting-missing
      - repair: Set absolute paths that the service user can read, then restart the controller.
        run-on: in `edge.enrollment.signingCert`
      - repair: If the files are missing, restore them from a backup.
        command: '@change-file'
        warning: do not create a new signing certificate; existing router and client certificates depend on the old one.

  - id: controller-ca-file-unreadable
    title: Controller cannot read its identity CA file
    category: controllers
    severity: critical
    program: controller
    operation: load certificates
    texts:
      - 'could not read controller identity CA file: %s: %s' # controller/server/controller.go
    meaning: >-
      The identity loaded, but the controller also reads `identity.ca` as a plain file. That read failed, so it exits.
    causes:
      - cause: '`identity.ca` is not set.'
        check: 'the logged path is empty: `file: : open : no such file`.'
        if: {text: ['open : no such file']}
      - cause: '`identity.ca` has an unsupported `file:` or `pem:` prefix.'
        check: the prefix appears in the logged path.
        if: {not-text: ['open : no such file']}
    steps:
      - repair: >-
          If `identity.ca` is missing or has a `file:` or `pem:` prefix, set it to the absolute path of the CA bundle.
          Then start the controller.
        command: '@start-reconfigured ziti-controller'
        run-on: the controller's host

  - id: api-key-type-unsupported
    title: Controller's server key type cannot sign JWTs
    category: controllers
    severity: critical
    program: controller
    operation: load certificates
    texts:
      - could not set default client api certificate # controller/env/appenv.go, from 1.6.8
      - failed to set root controller identity signer # controller/env/appenv.go, from 1.6.8
      - 'unsupported EC key size: %s' # controller/jwtsigner/jwt.go
      - unknown certificate type, unable to determine signing method # controller/jwtsigner/jwt.go
    meaning: The controller signs tokens with its server certificate's key, and exits if that key type is unsupported.
    causes:
      - cause: The key is Ed25519, or uses a curve other than P-256, P-384 or P-521.
        check: run `openssl x509 -noout -text -in SERVER_CERT | grep -A2 "Public Key Algorithm"`.
    steps:
      - check: Check the key type.
        command: '@check-stored-pem {.server-cert|the server certificate} x509 -noout -text | grep -A2 "Public Key Algorithm"'
        expect: an unsupported type, such as ED25519. Only RSA, P-256, P-384 and P-521 work.
        run-on: the controller's host
      - repair: >-
          If it is unsupported, issue a server certificate with a new RSA key and the same SANs. Set `IP_ADDRESSES` if
          it has IP SANs.
        command: |-
          @pki create server --pki-root {.pki-root|the PKI directory} --ca-name {.ca|the name of its CA} \
            --server-file {.new|an unused file name} --dns {.names|its comma-separated hostnames} --ip "${IP_ADDRESSES-}"
        run-on: the controller's host
        warning: use the original CA, because routers and clients trust no other.
        cluster-warning: In a cluster, add `--spiffe-id controller/NODE_ID`, or the controller will not start.
      - repair: >-
          Set `server_cert` to the new chain file and `server_key` to its key in each `identity` that has the old
          certificate, including under `web`. Make them readable by the service user, and start the controller.
        command: '@start-reconfigured ziti-controller'
        run-on: the controller's host
