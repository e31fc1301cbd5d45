version: 1

signatures:
  - id: controller-did-not-start
    was: [fabric-create-failed, edge-create-failed, fabric-exited-error]
    title: The controller did not start
    category: controllers
    severity: critical
    program: controller
    attempt: start a controller
    when:
      - {msg: unable to create fabric controller}
      - {msg: unable to create edge controller}
      - {msg: fabric controller exited with error}
    effect: panicked
    texts:
      - error starting ziti-controller # ziti/run/run_controller.go
      - unable to create fabric controller # ziti/run/run_controller.go
      - unable to create edge controller # ziti/run/run_controller.go, from 2.0.0
      - fabric controller exited with error # ziti/run/run_controller.go, from 2.0.0
    capture: [nodeId, cause, error]
    meaning: >-
      The controller ended. `cause`, or the end of `error`, says why; this line only ends the report. `error starting
      ziti-controller`: the configuration could not be used, and the line does not name the node. `unable to create`: the
      database, the certificates or the cluster. `exited with error`: usually a port.
    causes:
      - cause: a setting, a file or a certificate that the text names
        check: the text, from the last colon on
      - cause: '`permission denied`: the service user may not read it, often after a command was run as root'
        check: ls -l on the file in the text
      - cause: '`address already in use`: a second controller, or another program'
        check: sudo ss -ltnp
      - cause: '`no space left on device`'
        check: df -h on the data directory
    steps:
      - do: 'Read the text after its last colon: it names the setting, the file or the certificate.'
        command: journalctl -u ziti-controller -n 50 --no-pager -o cat
        machine: on the controller's host
      - do: Correct that, and start the controller.
        command: sudo systemctl restart ziti-controller
        machine: on the controller's host
        danger: 'Do not delete or replace data to make the controller start: the data is almost never the cause.'
        takes: stop
    beside: Up to 1.7 a panic with the same text follows; it is not a second error.
    samples:
      match:
        - '{"cause":"could not find [edge.api.address] value [ctrl.example.com:1280] as a bind point any instance of ApiConfig [edge-client]","error":"could not find [edge.api.address] value [ctrl.example.com:1280] as a bind point any instance of ApiConfig [edge-client]","level":"fatal","msg":"unable to create fabric controller","nodeId":"ctrl1","time":"2026-11-22T20:04:17.355Z"}'
        - '{"cause":"invalid edge configuration","error":"could not create edge controller: invalid edge configuration","level":"fatal","msg":"unable to create edge controller","nodeId":"ctrl1","time":"2026-11-22T20:04:17.355Z"}'
        - '{"cause":"listen tcp 127.0.3.1:6262: bind: address already in use","error":"listen tcp 127.0.3.1:6262: bind: address already in use","level":"fatal","msg":"fabric controller exited with error","nodeId":"ctrl1","time":"2026-11-22T20:04:17.355Z"}'
      other:
        - '{"level":"info","msg":"starting ziti-controller","time":"2026-11-22T20:04:17.355Z"}'

  - id: upgrade-config-type-name-taken
    title: The upgrade stops at a config type made by hand
    category: controllers
    severity: critical
    program: controller
    attempt: open or upgrade the database
    texts:
      - config type '%s' already exists with id '%s', but this controller expects id '%s' # controller/db/migration_initialize.go, from 2.0.0
    capture: [cause]
    meaning: >-
      The new release brings its own config types (`interfaces.v1`, `host-interfaces.v1`, `proxy.v1`, from 2.1 on
      `router.link.v1`), and the database has one with the same name and another id. The whole upgrade of the database was
      stopped, so the data is as before; the controller does not start.
    causes:
      - cause: somebody made a config type with this name before the upgrade
        check: ziti edge list config-types, with the old release
    steps:
      - do: 'Install the old release again, and start the controller: the database still has the old form.'
        command: sudo systemctl start ziti-controller
        machine: on the controller's host
        danger: Only if no start with the new release has succeeded since.
      - do: Give the config type that the text names another name. Its configs stay.
        command: ziti edge update config-type {.type} -n {.type}-old
        machine: wherever you are logged in as an administrator
        danger: Programs that ask for configs of this type by its old name no longer find them.
      - do: Upgrade again.
        machine: on the controller's host
    beside: >-
      The text is in `cause` of `unable to create fabric controller`, after `edge datastore migrations failed`. Known
      defect: openziti/ziti#3464

  - id: web-port-not-opened
    title: A port of the controller cannot be opened
    category: controllers
    severity: critical
    program: controller
    attempt: open a port
    texts:
      - 'error creating listener for server: %s at %s, %s' # xweb/v3 server.go:194, from 2.0.0
      - 'error running server: %s at %s, %s' # xweb/v3 server.go:198, from 2.0.0
    meaning: >-
      A port of the `web` section could not be opened; the text names the entry, its advertised address and the reason.
      From 2.0 on the controller then tries to use the listener that it does not have, and crashes: `panic: runtime error:
      invalid memory address or nil pointer dereference` with `net/http.(*Server).Serve` and `xweb/v3.(*Server).Start`
      below it.
    causes:
      - cause: another process, often a second controller, has the port
        check: ss -ltnp 'sport = :1280' names its process; `systemctl status PID` says which service it is
      - cause: >-
          the controller itself has it: two sections share a port only if both write the address in the same way
          (`0.0.0.0:1280` and `127.0.0.1:1280` collide)
        check: compare `ctrl.listener` with every `web[].bindPoints[].interface`
      - cause: the address in `interface` is not on this host
        check: ip addr
      - cause: a port below 1024 without the right to use it
        check: systemctl show ziti-controller -p AmbientCapabilities
    steps:
      - do: See which process has the port of `interface`, normally 1280.
        command: sudo ss -ltnp 'sport = :{.port}'
        machine: on the controller's host
      - do: If it is another controller, find out which of the two has the right configuration and data before you stop one.
        command: systemctl status {.pid|the process id}
        machine: on the controller's host
        danger: If you stop the wrong one, you cut off the network that works.
      - do: Otherwise correct `web[].bindPoints[].interface` in the configuration, and start again.
        command: sudo systemctl restart ziti-controller
        machine: on the controller's host
        danger: The nil pointer is only a result of this line; do not look for an error in the data.
        takes: stop
      - do: >-
          For a port below 1024 let the service use it: `[Service]` and `AmbientCapabilities=CAP_NET_BIND_SERVICE`. Then start
          again.
        command: sudo systemctl edit ziti-controller
        machine: on the controller's host
    beside: >-
      The line before it, `failed to register with shared listener`, has the same reason. Up to 1.7 the text is `error
      starting server NAME: error listening: …`, and the process goes on without that API.

  - id: controller-port-not-permitted
    title: The controller may not use a port below 1024
    category: controllers
    severity: critical
    program: controller
    attempt: open a port
    texts:
      - 'listen tcp %s: bind: permission denied' # controller/controller.go
    meaning: >-
      The controller's port is below 1024, such as 443, and the service's user has no right to listen there. The
      controller ends with this panic.
    causes:
      - cause: the service has no right to low ports (CAP_NET_BIND_SERVICE)
        check: systemctl show ziti-controller -p User -p AmbientCapabilities
    steps:
      - do: 'Allow it for the service: put `AmbientCapabilities=CAP_NET_BIND_SERVICE` under `[Service]`.'
        command: sudo systemctl edit ziti-controller
        machine: on the controller's host
      - do: Start it again.
        command: sudo systemctl start ziti-controller
        machine: on the controller's host
      - do: Or use a port from 1024 up.
        machine: in the configuration
        danger: 'Routers and clients know the old port: do this only with a new installation.'

  - id: web-protocol-twice
    title: Two web entries want the same port
    category: controllers
    severity: critical
    program: controller
    attempt: open a port
    texts:
      - handler for protocol[%s] already exists # transport/v2 tls/listener.go:207
    meaning: >-
      Two parts of the same process want the same protocol on the same port. Sections may share a port only if their
      protocols differ: the control channel (`ziti-ctrl`) and one web entry (`h2`, `http/1.1`) can share it, two web
      entries cannot.
    causes:
      - cause: two entries of `web`, or two bind points of one entry, have the same `interface`
        check: grep -n "interface:" on the configuration
    steps:
      - do: Find the two entries with the same `interface`.
        command: sudo grep -n 'interface:' {.config|its configuration file}
        machine: on the controller's host
      - do: Put the APIs of both into one entry, or give the entry that was added last another port. Then start again.
        machine: in the configuration
        danger: Do not change the port that routers and clients already use.
    beside: From 2.0 on a nil pointer panic follows, see `web-port-not-opened`.

  - id: web-address-not-in-certificate
    title: The certificate does not have the address of the API
    category: controllers
    severity: critical
    program: controller
    attempt: read the configuration
    texts:
      - 'could not validate server at %s[%s]: %s' # xweb/v3 instance_config.go:152
      - 'invalid bindPoint at index [%s]: %s' # xweb/v3 server_config.go:170, from 2.0.0
      - 'address not valid %s: %s' # common/bindpoints/underlay.go, from 2.0.0
      - 'identity is not valid for provided host: [%s]. is valid for: [%s]' # identity identity.go:926, from 1.4.0
    meaning: >-
      The advertised address of a web entry (`web[].bindPoints[].address`) is not among the names of its server
      certificate, and the controller ends with only a panic. The text lists the names that the certificate has. A router
      accepts such an address without a message.
    causes:
      - cause: the address was changed, or is an IP while the certificate has names
        check: openssl x509 -noout -ext subjectAltName -in SERVER_CERT
      - cause: the certificate was issued again without this name
        check: the same
      - cause: the entry has an `identity` of its own that belongs to another name
        check: look for `identity:` inside that web entry
      - cause: an upgrade from before 1.4, which did not check this
        check: the configuration did not change
    steps:
      - do: See which names the certificate has.
        command: openssl x509 -noout -ext subjectAltName -in {.server-cert|the server certificate}
        machine: on the controller's host
      - do: Put `address` back to one of these names, and start. That needs no new certificate.
        machine: in the configuration
      - do: 'Only if you want the new name: copy the old certificate file first.'
        command: sudo cp -an {.server-cert|the server certificate} {.server-cert|the server certificate}.old
        machine: on the controller's host
      - do: >-
          Issue the server certificate again, with all its old names and the new one, give the file to the service user, and
          start.
        command: ziti pki create server --pki-root {.dir|the directory} --ca-name {.ca|the CA} --key-file {.key} --server-file {.name} --dns {.names} --ip {.addresses} --allow-overwrite
        machine: on the controller's host
        danger: >-
          Use the CA that signed the old one: routers and clients trust no other. In a cluster add `--spiffe-id
          controller/NODE_ID`, or the controller will not start.
      - do: >-
          If the package renews the certificate each month, add the new name there too. Otherwise the next renewal loses
          it.
        command: sudo systemctl edit --full ziti-controller-cert-renewal.service
        machine: on the controller's host
        versions: '>=2.0'
    beside: '`provided value for ctrl/options/advertiseAddress is invalid` is the same check for the control address.'

  - id: web-section-invalid
    title: An entry of the web section is wrong
    category: controllers
    severity: critical
    program: controller
    attempt: read the configuration
    texts:
      - 'error parsing web configuration [%s] at index [%s]: %s' # xweb/v3 instance_config.go:108
      - 'invalid ApiConfig at index [%s]: invalid binding %s' # xweb/v3 server_config.go:155
      - error parsing bindPoint configuration at index [%s] # xweb/v3 server_config.go:85
      - 'error validating ApiConfig binding %s: %s' # xweb/v3 instance_config.go:174
      - 'encountered error building handler for api binding [%s]: %s' # xweb/v3 server.go:101
      - too many default handlers found, ensure that only one handler is marked as the default # xweb/v3 demux.go:145
      - '%s must be supplied in the %s options' # controller/webapis/spa.go, from 1.3.0
    meaning: >-
      An entry of the `web` section cannot be used, and the controller ends. The numbers in brackets count from 0: `web[1]` is
      the second entry. An unknown `binding` ends here, before the text about a missing factory can come.
    causes:
      - cause: a binding that this release does not have (`edge-oidc` and `spa` are newer than `zac`)
        check: compare with `ziti create config controller` of this release
      - cause: '`spa` or `zac` without `location` or `path`'
        check: the text names the option
      - cause: two APIs that both want to be the default, for example `edge-client` twice in one entry
        check: the text lists them
      - cause: a timeout without unit, a wrong TLS version, or wrong indentation
        check: the end of the text
    steps:
      - do: Correct the entry that the text counts, starting with 0, and start again.
        command: sudo systemctl start ziti-controller
        machine: on the controller's host

  - id: config-value-unreadable
    was: [router-config-value-unusable]
    title: A setting has a value that cannot be read
    category: controllers
    severity: critical
    program: common
    attempt: read the configuration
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
      - invalid value %s for ctrl.rateLimiter.minSize, must be at least %s # router/env/config.go, from 0.33.0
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
      - required value [edge.apiProxy.listener] is missing # router/env/config_edge.go
      - required value [edge.apiProxy.upstream] is missing # router/env/config_edge.go
      - '[managedConfig] must be a map, got %s' # router/env/config_managed.go, from 2.1.0-pre1
      - '[managedConfig/allow] must be a list, got %s' # router/env/config_managed.go, from 2.1.0-pre1
      - '[managedConfig/allow][%s] must be a string, got %s' # router/env/config_managed.go, from 2.1.0-pre1
      - '[dialer] must provide [binding] (%s)' # router/env/config.go
    meaning: >-
      A setting has a value that cannot be read or is out of range, and the controller or router ends before it logs its
      name. The text names the setting. If it says `raft.`, look in the section `cluster` (that is its name from 1.4 on), and
      `healthChecks.bolt` is `healthChecks.boltCheck`.
    causes:
      - cause: 'a time without a unit: write `5s`, not `5`'
        check: '`missing unit in duration` at the end of the text'
      - cause: a number in quotes, or a word where a number belongs
        check: '`must be integer value`'
      - cause: a value outside the allowed range
        check: the text says the limit
    steps:
      - do: Correct the value that the text names, or remove the setting to get its default. Then start again.
        command: sudo systemctl start {.service}
        machine: on {.at|the host that wrote the line}
    beside: The text is in the `error` of `error starting ziti-controller` or `error loading ziti router config`.

  - id: config-no-version
    was: [router-config-without-version]
    title: The configuration file is wrong, empty or cut
    category: controllers
    severity: critical
    program: common
    attempt: read the configuration
    texts:
      - 'no config version: see docs for information on config' # controller/config/config.go
      - 'config version mismatch: no configuration version specified' # router/env/config.go
      - 'config version mismatch: see docs for information on config updates' # controller/config/config.go, router/env/config.go
    meaning: >-
      The file does not begin with `v: 3`, so the controller or router does not accept it as a configuration, and ends with
      only a panic.
    causes:
      - cause: 'another file was given: an identity, a values file, an empty or cut file'
        check: head FILE
      - cause: '`v: 3` was removed or indented'
        check: grep -n "v:" FILE
    steps:
      - do: See what the file contains.
        command: head {.file|the configuration file}
        machine: on {.at|the host that wrote the line}
      - do: If it is another file, give the program the right one.
      - do: If it is empty or cut off, restore the last backup of it.
      - do: 'If only the line is missing, put `v: 3` at its top, not indented.'

  - id: enrollment-signer-not-loaded
    title: The certificate that signs others cannot be loaded
    category: controllers
    severity: critical
    program: controller
    attempt: load certificates
    texts:
      - unable to read [edge.enrollment.cert] # controller/config/config_edge.go
      - 'error loading [edge.enrollment.signingCert]: %s' # controller/config/config_edge.go
      - could not read file CA file from [edge.enrollment.signingCert.ca] # controller/config/config_edge.go
      - required configuration value [edge.enrollment.cert] is missing # controller/config/config_edge.go
      - required configuration value [edge.enrollment.key] is missing # controller/config/config_edge.go
    meaning: >-
      The certificate or key with which the controller signs the certificates of routers and clients cannot be loaded, so the
      controller ends. The texts shorten the names: the settings are `edge.enrollment.signingCert.cert` and `.key`.
    causes:
      - cause: wrong path, or a relative path that the service resolves elsewhere
        check: the `error` has the path; the package works in /var/lib/ziti-controller
      - cause: the service user may not read the file
        check: ls -l FILE; namei -l FILE
      - cause: >-
          the path begins with `file:` or `pem:`, which other identity settings allow: this certificate is also read as a
          plain file
        check: the `error` repeats the prefix
    steps:
      - do: See whether the file exists, and who may read it.
        command: sudo namei -l {.file|the full path of the file}
        machine: on the controller's host
      - do: Give full paths that the service user can read, and start again.
        machine: in the configuration, `edge.enrollment.signingCert`
      - do: If the files are gone, restore them from a backup.
        danger: 'Do not make a new signing certificate instead: routers and clients have certificates from the old one.'

  - id: controller-ca-file-unreadable
    title: The file with the trusted CAs cannot be read
    category: controllers
    severity: critical
    program: controller
    attempt: load certificates
    texts:
      - 'could not read controller identity CA file: %s: %s' # controller/server/controller.go
    meaning: >-
      The controller could load its identity but could not read `identity.ca` a second time as an ordinary file, and ends.
    causes:
      - cause: '`identity.ca` is not set'
        check: 'the path in the text is empty: `file: : open : no such file`'
      - cause: '`identity.ca` begins with `file:` or `pem:`, which is not understood here'
        check: the path in the text shows it
    steps:
      - do: Set `identity.ca` to the full path of the file with the CA certificates, and start again.
        command: sudo systemctl start ziti-controller
        machine: on the controller's host

  - id: api-key-type-unsupported
    title: The key of the server certificate cannot sign logins
    category: controllers
    severity: critical
    program: controller
    attempt: load certificates
    texts:
      - could not set default client api certificate # controller/env/appenv.go, from 1.6.8
      - failed to set root controller identity signer # controller/env/appenv.go, from 1.6.8
      - 'unsupported EC key size: %s' # controller/jwtsigner/jwt.go
      - unknown certificate type, unable to determine signing method # controller/jwtsigner/jwt.go
    meaning: >-
      The controller signs tokens with the key of its server certificate, and this kind of key cannot sign them. It ends.
    causes:
      - cause: the key is Ed25519, or an elliptic curve other than P-256, P-384 and P-521
        check: openssl x509 -noout -text -in SERVER_CERT | grep -A2 "Public Key Algorithm"
    steps:
      - do: See what kind the key is. RSA, P-256, P-384 and P-521 can sign.
        command: openssl x509 -noout -text -in {.server-cert|the server certificate} | grep -A2 "Public Key Algorithm"
        machine: on the controller's host
      - do: >-
          Issue a server certificate with a new RSA key, by the same CA, with the same names, and under a new file name, so
          that the old pair stays.
        command: ziti pki create server --pki-root {.dir|the directory} --ca-name {.ca|the CA} --server-file {.new|a name for the certificate} --dns {.names} --ip {.addresses}
        machine: on the controller's host
        danger: >-
          Routers and clients trust no other CA. In a cluster add `--spiffe-id controller/NODE_ID`, or the controller will not
          start.
      - do: Enter both files in `identity.server_cert` and `identity.server_key`, let the service user read them, and start.
        command: sudo systemctl start ziti-controller
        machine: on the controller's host
