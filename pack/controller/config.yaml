# Messages about the controller's configuration file.
version: 1

signatures:
  - id: no-datadir
    title: Controller configuration is missing dataDir
    category: startup
    severity: critical
    when:
      - {error: dataDir configuration missing}
      - {msg: dataDir configuration missing}
    meaning: The `cluster` section (`raft` before 1.4) has no data directory, so the controller exits.
    causes:
      - The `dataDir` key is missing, misspelled or incorrectly indented.
    remedy: >-
      Set `cluster.dataDir` (`raft.dataDir` before 1.4) to an absolute path on persistent storage. An existing
      controller must keep its original directory.
    references: ["https://netfoundry.io/docs/openziti/reference/ha/bootstrapping/configuration"]
    samples:
      match:
        - '{"arch":"amd64","build-date":"2020-01-01 01:01:01","error":"raft dataDir configuration missing","file":"github.com/openziti/ziti/ziti/controller/run.go:56","func":"github.com/openziti/ziti/ziti/controller.run","go-version":"go1.26.8","level":"error","msg":"error starting ziti-controller","os":"linux","revision":"local","time":"2026-11-22T19:50:32.621Z","version":"v0.0.0"}'
        - |-
          panic: cluster dataDir configuration missing

          goroutine 1 [running]:
          github.com/openziti/ziti/ziti/run.(*ControllerAction).Run(0xfcd39ba80f0)
      no-match:
        - '{"dir":"/etc/ziti/vol/none/ctrl3","error":"mkdir /etc/ziti/vol/none: read-only file system","file":"github.com/openziti/ziti/controller/raft/raft.go:550","func":"github.com/openziti/ziti/controller/raft.(*Controller).Init","level":"error","msg":"failed to initialize data directory","time":"2026-11-22T20:00:13.949Z"}'

  - id: config-section-missing
    title: Controller configuration is missing a required setting
    category: startup
    severity: critical
    when:
      - {error: "required configuration section ["}
      - {error: "required configuration value ["}
      - {error: "required value ["}
      - {error: {is: identity section not found}}
      - {msg: "panic: controllerConfig must provide [ctrl"}
    unless: # router settings
      - {error: "required value [listeners"}
      - {error: "required value [edge.apiProxy."}
      - {error: edge listener enabled but}
    capture:
      error: [error, {field: msg, regex: '^panic: (.*)'}]
    meaning: The controller exits before logging its ID. The error shows the missing section or value in brackets.
    causes:
      - The section is missing, or is ignored because of a typo or incorrect indentation.
    remedy: Add the reported setting, using a working controller's configuration as a reference.
    references: ["https://netfoundry.io/docs/openziti/reference/ha/bootstrapping/configuration"]
    samples:
      match:
        - '{"error":"required configuration section [edge.api] missing","file":"github.com/openziti/ziti/ziti/run/run_controller.go:68","func":"github.com/openziti/ziti/ziti/run.(*ControllerAction).Run","level":"error","msg":"error starting ziti-controller","time":"2026-11-22T20:07:35.837Z"}'
        - '{"error":"required configuration value [edge.enrollment.cert] is missing","level":"error","msg":"error starting ziti-controller","time":"2026-11-22T20:07:35.837Z"}'
        - '{"error":"required value [edge.api.address] is required","level":"error","msg":"error starting ziti-controller","time":"2026-11-22T20:07:35.837Z"}'
        - '{"error":"identity section not found","level":"error","msg":"error starting ziti-controller","time":"2026-11-22T20:07:35.837Z"}'
        - |-
          panic: controllerConfig must provide [ctrl/listener]

          goroutine 1 [running]:
          github.com/openziti/ziti/controller/config.LoadConfig({0x7ffc3edc5d84?, 0x32753a95d860?})
      no-match:
        - '{"error":"required value [listeners[0].options] for edge binding not found","level":"error","msg":"error loading ziti router config","time":"2026-11-22T19:32:15.525Z"}'
        - '{"error":"required value [edge.apiProxy.listener] is missing","level":"error","msg":"error loading ziti router config","time":"2026-11-22T19:32:15.525Z"}'
        - '{"error":"edge listener enabled but required configuration section [edge] is missing","level":"error","msg":"error starting","time":"2026-11-22T19:32:15.525Z"}'
        - '{"error":"yaml: line 3: did not find expected key","level":"error","msg":"error starting ziti-controller","time":"2026-11-22T19:32:15.525Z"}'
        - |-
          panic: controllerConfig must provide [db] or [cluster]

          goroutine 1 [running]:
          github.com/openziti/ziti/controller/config.LoadConfig({0x7ffc3edc5d84?, 0x32753a95d860?})

  - id: no-db-section
    title: Controller configuration has no db or cluster section
    category: startup
    severity: critical
    when:
      - {msg: "controllerConfig must provide [db] or"}
    meaning: >-
      The controller panics before logging its ID. The message shows the expected section: `[cluster]` in 1.4 and
      later, or `[raft]` in earlier versions.
    causes:
      - 'The section has the wrong name for this version: `cluster` before 1.4, or `raft` in 1.4 and later.'
      - The section is missing, misspelled or incorrectly indented.
    remedy: >-
      Rename the section to match the message. Restore `db:` only on a standalone controller; a cluster member would
      leave its data behind.
    references: ["https://netfoundry.io/docs/openziti/reference/ha/bootstrapping/configuration"]
    samples:
      match:
        - |-
          panic: controllerConfig must provide [db] or [raft]

          goroutine 1 [running]:
          github.com/openziti/ziti/controller/config.LoadConfig({0x7fffc4aa7d6f?, 0x19765df69890?})
          	github.com/openziti/ziti/controller/config/config.go:327 +0x3658
        - |-
          panic: controllerConfig must provide [db] or [cluster]

          goroutine 1 [running]:
          github.com/openziti/ziti/controller/config.LoadConfig({0x7fffc4aa7d6f?, 0x19765df69890?})
      no-match:
        - |-
          panic: [ctrl/options/advertiseAddress] is required when raft is enabled

          goroutine 1 [running]:
          github.com/openziti/ziti/ziti/controller.run(0x19765e243c00?, {0x19765d834500, 0x1, 0x3bd0a7e?})

  - id: no-advertise-config
    title: Clustered controller has no advertiseAddress
    category: startup
    severity: critical
    when:
      - {error: "[ctrl/options/advertiseAddress] is required when raft is enabled"}
      - {msg: "[ctrl/options/advertiseAddress] is required when raft is enabled"}
    meaning: >-
      The controller exits because it needs `ctrl.options.advertiseAddress` to tell peers where to connect. In 1.4 to
      1.8, an `options:` section that has only other keys causes an `interface conversion` panic instead.
    causes:
      - The `advertiseAddress` key is missing or incorrectly indented under `ctrl.options`.
    remedy: >-
      Set `ctrl.options.advertiseAddress` to `tls:<name>:<port>`, using a hostname that all peers can resolve and that
      is in the server certificate's SANs. Before 2.0.9, an existing member must keep the address in `ziti agent cluster
      list`, or be re-added.
    references: ["https://netfoundry.io/docs/openziti/reference/ha/bootstrapping/configuration"]
    samples:
      match:
        - '{"arch":"amd64","build-date":"2020-01-01 01:01:01","error":"[ctrl/options/advertiseAddress] is required when raft is enabled","file":"github.com/openziti/ziti/ziti/controller/run.go:56","func":"github.com/openziti/ziti/ziti/controller.run","go-version":"go1.26.8","level":"error","msg":"error starting ziti-controller","os":"linux","revision":"local","time":"2026-11-22T19:50:32.621Z","version":"v0.0.0"}'
        - |-
          panic: [ctrl/options/advertiseAddress] is required when raft is enabled

          goroutine 1 [running]:
          github.com/openziti/ziti/ziti/controller.run(0x19765e243c00?, {0x19765d834500, 0x1, 0x3bd0a7e?})
      no-match:
        - '{"file":"github.com/openziti/ziti/controller/config/config.go:588","func":"github.com/openziti/ziti/controller/config.LoadConfig","level":"fatal","msg":"provided value for ctrl/options/advertiseAddress is invalid (identity is not valid for provided host: [127.0.2.3]. is valid for: [192.0.2.10, ctrl3.example.com])","time":"2026-11-22T20:04:17.355Z"}'

  - id: bad-advertise
    title: Controller's advertise address is not in its certificate's SANs
    category: startup
    severity: critical
    versions: ">=1.4"
    when:
      - {msg: provided value for ctrl/options/advertiseAddress is invalid}
    effect: start-failed
    meaning: >-
      The controller exits because its server certificate is not valid for the host in
      `ctrl.options.advertiseAddress`. Before 1.4, the controller starts and its peers reject the certificate instead.
    causes:
      - The certificate was renewed without this hostname or IP address.
      - The advertise address changed or is misspelled, in which case the error lists the original name.
      - The certificate belongs to another node, in which case the error lists that node's names.
    steps:
      - case: '`ctrl.options.advertiseAddress` is wrong'
        repair: Set it to a name in the SANs and restart the controller.
      - case: '`ctrl.options.advertiseAddress` is wrong'
        repair: Add an existing member to the cluster again, at its new address.
        command: zlog rules show recipe-move-member
      - case: otherwise
        repair: Add the host to the certificate's SANs.
        command: zlog rules show recipe-controller-certificate
        with: {node: '{node.name}'}
        warning: keep the cluster's CA, the other SANs and the SPIFFE ID, or peers will reject the new certificate.
    references: ["https://netfoundry.io/docs/openziti/reference/ha/bootstrapping/certificates"]
    samples:
      match:
        - '{"file":"github.com/openziti/ziti/controller/config/config.go:588","func":"github.com/openziti/ziti/controller/config.LoadConfig","level":"fatal","msg":"provided value for ctrl/options/advertiseAddress is invalid (identity is not valid for provided host: [127.0.2.3]. is valid for: [192.0.2.10, ctrl3.example.com])","time":"2026-11-22T20:04:17.355Z"}'
      no-match:
        - '{"error":"error parsing value ''ctrl1.example.com:6262'' for [ctrl/options/advertiseAddress]: address (ctrl1.example.com:6262) not parsed","file":"github.com/openziti/ziti/ziti/run/run_controller.go:68","func":"github.com/openziti/ziti/ziti/run.(*ControllerAction).Run","level":"error","msg":"error starting ziti-controller","time":"2026-11-22T20:07:35.837Z"}'

  - id: advertise-unparsable
    title: Controller's advertiseAddress is malformed
    category: startup
    severity: critical
    when:
      - {error: "for [ctrl/options/advertiseAddress]"}
      - {error: "error loading advertiseAddress for [ctrl/options]"}
      - {msg: "for [ctrl/options/advertiseAddress]"}
    capture:
      error: [error, msg]
    meaning: The controller exits because it cannot parse `ctrl.options.advertiseAddress`.
    causes:
      - The address does not start with `tls:`.
      - The port is missing or not numeric.
      - The value is not a string, for example a bare number.
    remedy: Use the format `tls:<name>:<port>` and restart the controller.
    references: ["https://netfoundry.io/docs/openziti/reference/ha/bootstrapping/configuration"]
    samples:
      match:
        - '{"error":"error parsing value ''ctrl1.example.com:6262'' for [ctrl/options/advertiseAddress]: address (ctrl1.example.com:6262) not parsed","file":"github.com/openziti/ziti/ziti/run/run_controller.go:68","func":"github.com/openziti/ziti/ziti/run.(*ControllerAction).Run","level":"error","msg":"error starting ziti-controller","time":"2026-11-22T20:07:35.837Z"}'
        - '{"error":"error loading advertiseAddress for [ctrl/options] (must be a string)","file":"github.com/openziti/ziti/ziti/run/run_controller.go:68","func":"github.com/openziti/ziti/ziti/run.(*ControllerAction).Run","level":"error","msg":"error starting ziti-controller","time":"2026-11-22T20:07:35.837Z"}'
        - |-
          panic: error parsing value 'ctrl1.example.com:6262' for [ctrl/options/advertiseAddress]: address (ctrl1.example.com:6262) not parsed

          goroutine 1 [running]:
          github.com/openziti/ziti/ziti/controller.run(0x19765e243c00?, {0x19765d834500, 0x1, 0x3bd0a7e?})
      no-match:
        - '{"arch":"amd64","build-date":"2020-01-01 01:01:01","error":"[ctrl/options/advertiseAddress] is required when raft is enabled","file":"github.com/openziti/ziti/ziti/controller/run.go:56","func":"github.com/openziti/ziti/ziti/controller.run","go-version":"go1.26.8","level":"error","msg":"error starting ziti-controller","os":"linux","revision":"local","time":"2026-11-22T19:50:32.621Z","version":"v0.0.0"}'

  - id: raft-timing-invalid
    title: Controller's Raft timeout settings are invalid
    category: startup
    severity: critical
    when:
      - {error: ElectionTimeout is too low}
      - {error: HeartbeatTimeout is too low}
      - {error: "LeaderLeaseTimeout "}
      - {error: must be equal or greater than Heartbeat Timeout}
    capture:
      error: error
    meaning: >-
      Raft rejected the configured timeouts, so the controller exits. The heartbeat timeout must lie between the
      leader lease timeout and the election timeout.
    causes:
      - The timeout in the error was changed without adjusting the others.
      - cause: A timeout is below 5 milliseconds.
        confirmed-by: [is too low]
    remedy: >-
      Set `electionTimeout` >= `heartbeatTimeout` >= `leaderLeaseTimeout` identically in every controller's `cluster`
      section (`raft` before 1.4), or remove all three to use the defaults.
    references: ["https://netfoundry.io/docs/openziti/reference/ha/bootstrapping/configuration"]
    samples:
      match:
        - '{"error":"failed to initialise raft (ElectionTimeout is too low)","file":"github.com/openziti/ziti/controller/controller.go:283","func":"github.com/openziti/ziti/controller.NewController","level":"panic","msg":"error starting raft","time":"2026-11-22T19:59:41.447Z"}'
        - '{"error":"failed to initialise raft (HeartbeatTimeout is too low)","file":"github.com/openziti/ziti/controller/controller.go:283","func":"github.com/openziti/ziti/controller.NewController","level":"panic","msg":"error starting raft","time":"2026-11-22T19:59:41.447Z"}'
        - '{"error":"failed to initialise raft (LeaderLeaseTimeout (3s) cannot be larger than heartbeat timeout (1s))","file":"github.com/openziti/ziti/controller/controller.go:283","func":"github.com/openziti/ziti/controller.NewController","level":"panic","msg":"error starting raft","time":"2026-11-22T19:59:41.447Z"}'
        - '{"error":"failed to initialise raft (ElectionTimeout (1s) must be equal or greater than Heartbeat Timeout (3s))","file":"github.com/openziti/ziti/controller/controller.go:283","func":"github.com/openziti/ziti/controller.NewController","level":"panic","msg":"error starting raft","time":"2026-11-22T19:59:41.447Z"}'
      no-match:
        - '{"error":"failed to init FSM (unable to open controller database [/var/lib/ziti/ctrl3/ctrl-ha.db] (invalid database))","file":"github.com/openziti/ziti/controller/controller.go:283","func":"github.com/openziti/ziti/controller.NewController","level":"panic","msg":"error starting raft","time":"2026-11-22T19:59:41.447Z"}'

  - id: leaderless-config-low
    title: Controller ignored a warnWhenLeaderlessFor value that is too low
    category: startup
    severity: info
    versions: ">=1.3"
    when:
      - {msg: "for raft.warnWhenLeaderlessFor, must be"}
    meaning: The minimum is ten seconds, so the controller uses the default of one minute.
    causes:
      - The value is too small or has the wrong unit, such as milliseconds.
    remedy: Set `warnWhenLeaderlessFor` to at least `10s`, or remove it.
    samples:
      match:
        - '{"file":"github.com/openziti/ziti/controller/config/config.go:304","func":"github.com/openziti/ziti/controller/config.LoadConfig","level":"info","msg":"invalid value 5s for raft.warnWhenLeaderlessFor, must be \u003e= 10s","time":"2026-11-22T19:59:41.447Z"}'
      no-match:
        - '{"file":"github.com/openziti/ziti/controller/config/config_edge.go:244","func":"github.com/openziti/ziti/controller/config.(*EdgeConfig).loadApiSection","level":"warning","msg":"[edge.api.sessionTimeout] defaulted to 30m0s","time":"2026-11-22T19:44:53.762Z"}'

  - id: session-timeout-default
    title: Controller is using the default API session timeout
    category: startup
    severity: info
    when:
      - {msg: "[edge.api.sessionTimeout] defaulted to"}
    effect: starting
    harmless-note: The setting is optional, and almost every controller logs this warning first at startup.
    meaning: >-
      `edge.api.sessionTimeout` is unset or below one minute, so the logged default applies. For example, `30s`
      becomes 30 minutes.
    causes:
      - The setting is absent, which is typical.
      - The configured value is below one minute.
    samples:
      match:
        - '{"file":"github.com/openziti/ziti/controller/config/config_edge.go:244","func":"github.com/openziti/ziti/controller/config.(*EdgeConfig).loadApiSection","level":"warning","msg":"[edge.api.sessionTimeout] defaulted to 30m0s","time":"2026-11-22T19:44:53.762Z"}'
        - 'time="2026-11-22T19:54:49Z" level=warning msg="[edge.api.sessionTimeout] defaulted to 30m0s" func="github.com/openziti/ziti/controller/config.(*EdgeConfig).loadApiSection" file="github.com/openziti/ziti/controller/config/config_edge.go:244"'
      no-match:
        - '{"file":"github.com/openziti/ziti/controller/config/config.go:214","func":"github.com/openziti/ziti/controller/config.LoadConfig","level":"warning","msg":"invalid or empty ''network'' stanza","time":"2026-11-22T19:44:53.762Z"}'

  - id: network-stanza-invalid
    title: Controller ignored an invalid network or healthChecks section
    category: startup
    severity: warning
    when:
      - msg: {regex: '^invalid or empty .network. stanza'}
        hint: "invalid or empty "
      - {msg: 'invalid [healthChecks'}
    harmless-note: An empty section is harmless.
    meaning: The section is not a map of settings, so the controller uses the defaults.
    causes:
      - The section is empty or contains only comments.
      - The settings are indented at the wrong level.
    remedy: Fix the indentation or remove the section.
    samples:
      match:
        - '{"file":"github.com/openziti/ziti/controller/config/config.go:214","func":"github.com/openziti/ziti/controller/config.LoadConfig","level":"warning","msg":"invalid or empty ''network'' stanza","time":"2026-11-22T19:44:53.762Z"}'
        - '{"file":"github.com/openziti/ziti/controller/config/config.go:638","func":"github.com/openziti/ziti/controller/config.LoadConfig","level":"warning","msg":"invalid [healthChecks] stanza","time":"2026-11-22T19:44:53.762Z"}'
        - '{"file":"github.com/openziti/ziti/controller/config/config.go:634","func":"github.com/openziti/ziti/controller/config.LoadConfig","level":"warning","msg":"invalid [healthChecks.bolt] stanza","time":"2026-11-22T19:44:53.762Z"}'
      no-match:
        - '{"file":"github.com/openziti/ziti/controller/config/config_edge.go:244","func":"github.com/openziti/ziti/controller/config.(*EdgeConfig).loadApiSection","level":"warning","msg":"[edge.api.sessionTimeout] defaulted to 30m0s","time":"2026-11-22T19:44:53.762Z"}'

  - id: oidc-auto-added
    title: Controller added the OIDC API automatically
    category: startup
    severity: info
    versions: ">=2.0"
    when:
      - {msg: edge OIDC API not explicitly configured}
    harmless-note: This is harmless, and client failover works with the added API.
    meaning: >-
      Clients need OIDC to use one API session across a cluster, so 2.x adds it to a web listener when it is not
      configured. A warning means that no bind point matched `edge.api.address` and the controller guessed.
    causes:
      - The configuration was written for an older version, which is typical.
      - No bind point matches `edge.api.address`, if the message is a warning.
    remedy: Add an `edge-oidc` binding to the web listener that has `edge-client`.
    references: ["https://netfoundry.io/docs/openziti/reference/ha/bootstrapping/configuration"]
    samples:
      match:
        - '{"file":"github.com/openziti/ziti/v2/controller/controller.go:482","func":"github.com/openziti/ziti/v2/controller.(*Controller).ensureOidcOnClientApiServer","level":"info","msg":"edge OIDC API not explicitly configured; automatically added to ''client-management'' web listener","time":"2026-11-22T20:04:17.355Z"}'
        - '{"file":"github.com/openziti/ziti/v2/controller/controller.go:494","func":"github.com/openziti/ziti/v2/controller.(*Controller).ensureOidcOnClientApiServer","level":"warning","msg":"edge OIDC API not explicitly configured; no edge-client bind point matched [edge.api.address] value [ctrl.example.com:1280]; automatically added to ''client-management'' web listener","time":"2026-11-22T20:04:17.355Z"}'
      no-match:
        - '{"error":"could not find [edge.api.address] value [ctrl.example.com:1280] as a bind point any instance of ApiConfig [edge-client]","level":"fatal","msg":"unable to create fabric controller","nodeId":"ctrl1","time":"2026-11-22T20:04:17.355Z"}'

  - id: api-factory-fatal
    title: Controller failed to create an API factory and exited
    category: startup
    severity: critical
    when:
      - {msg: '{quote:health-api-failed}'}
      - {msg: failed to create management api factory}
      - {msg: failed to create metrics api factory}
      - {msg: failed to create Edge Management API factory}
      - {msg: failed to create Edge Client API factory}
      - {msg: failed to create OIDC API factory}
    meaning: An API could not be registered at startup, before any port was opened.
    causes:
      - Two APIs use the same binding name, which is a bug in this version or custom build.
    remedy: Revert to the last working version, and report the error. No setting causes it.
    samples:
      match:
        - '{"error":"factory already registered","file":"github.com/openziti/ziti/controller/controller.go:340","func":"github.com/openziti/ziti/controller.(*Controller).initWeb","level":"fatal","msg":"failed to create health checks api factory","time":"2026-11-22T20:04:17.355Z"}'
        - '{"error":"factory already registered","file":"github.com/openziti/ziti/controller/controller.go:345","func":"github.com/openziti/ziti/controller.(*Controller).initWeb","level":"fatal","msg":"failed to create management api factory","time":"2026-11-22T20:04:17.355Z"}'
        - '{"error":"factory already registered","file":"github.com/openziti/ziti/controller/controller.go:349","func":"github.com/openziti/ziti/controller.(*Controller).initWeb","level":"fatal","msg":"failed to create metrics api factory","time":"2026-11-22T20:04:17.355Z"}'
        - '{"file":"github.com/openziti/ziti/v2/controller/controller.go:398","func":"github.com/openziti/ziti/v2/controller.(*Controller).initWeb","level":"fatal","msg":"failed to create Edge Management API factory: factory already registered","time":"2026-11-22T20:04:17.355Z"}'
        - '{"file":"github.com/openziti/ziti/v2/controller/controller.go:402","func":"github.com/openziti/ziti/v2/controller.(*Controller).initWeb","level":"fatal","msg":"failed to create Edge Client API factory: factory already registered","time":"2026-11-22T20:04:17.355Z"}'
        - '{"file":"github.com/openziti/ziti/v2/controller/controller.go:406","func":"github.com/openziti/ziti/v2/controller.(*Controller).initWeb","level":"fatal","msg":"failed to create OIDC API factory: factory already registered","time":"2026-11-22T20:04:17.355Z"}'
      no-match:
        - '{"file":"github.com/openziti/ziti/controller/webapis/fabric-management-api.go:62","func":"github.com/openziti/ziti/controller/webapis.NewFabricManagementApiFactory","level":"info","msg":"initializing fabric management api factory with 1 xmgmt instances","time":"2026-11-22T20:04:17.355Z"}'

  - id: agent-start-failed
    aliases: [router-agent-not-started]
    title: CLI agent failed to start
    category: startup
    severity: info
    program: common
    texts:
      - unable to start CLI agent # ziti/run/run_controller.go, router/router.go
    harmless-note: Only `ziti agent` commands are affected. The process otherwise runs normally.
    meaning: >-
      The process could not open its local agent socket. Commands such as `ziti agent cluster list` will fail until it
      restarts.
    causes:
      - cause: The socket's directory is not writable.
        confirmed-by: [permission denied, read-only file system]
      - cause: Another process uses the same fixed agent address.
        if: {text: [address already in use]}
    remedy: >-
      Restart with a different `--cli-agent-addr`. Until then, use `ziti ops cluster list` (`ziti fabric raft
      list-members` before 1.4), which uses the REST API.
    references: ["https://netfoundry.io/docs/openziti/reference/ha/operations"]

  - id: agent-log-levels-not-registered
    title: CLI agent could not register its log level commands
    category: startup
    severity: info
    program: common
    texts:
      - {text: unable to register agent log-level handlers, level: error} # ziti/run/run_controller.go, router/router.go, from 2.1.0-pre1
    harmless-note: The process and the other `ziti agent` commands work normally.
    meaning: The agent lacks its newer log level commands, which is an OpenZiti bug.
    samples:
      match:
        - '{"level":"error","msg":"unable to register agent log-level handlers","time":"2026-11-22T20:00:39.842Z"}'

  - id: edge-initialized
    title: Controller is initialized and has a default admin
    category: startup
    severity: info
    when:
      - msg: {is: edge initialized}
        func: checkEdgeInitialized
    meaning: The controller was initialized, joined a cluster or started with existing data. Only 1.x logs this message.
    causes:
      - An initialized controller has just started.
      - An initialization or join has just completed, if `has not been initialized` messages precede this one.
    samples:
      match:
        - '{"file":"github.com/openziti/ziti/controller/server/controller.go:283","func":"github.com/openziti/ziti/controller/server.(*Controller).checkEdgeInitialized","level":"info","msg":"edge initialized","time":"2026-11-22T19:44:58.908Z"}'
      no-match:
        - '{"file":"github.com/openziti/ziti/controller/server/controller.go:275","func":"github.com/openziti/ziti/controller/server.(*Controller).checkEdgeInitialized","level":"warning","msg":"the Ziti Edge has not been initialized, no default admin exists. Please run ''ziti agent controller init'' to configure the default admin''","time":"2026-11-22T19:44:57.906Z"}'

  - id: raft-recover-exit
    title: Raft configuration was reset to the local controller only
    category: startup
    severity: warning
    versions: "<2.1"
    when:
      - {msg: raft configuration reset to only include local node}
    meaning: >-
      A recovery removed all other members, and the process exited deliberately. No official version has a setting for
      this, so the message comes from a custom build. In 2.1 and later, `ziti ops cluster recover <controller-config>`
      does the same on a stopped controller.
    causes:
      - A custom recovery build was run, as shown by `version` and `revision` in the startup message.
    steps:
      - repair: Start this controller with an official build, so that it does not repeat the recovery and exit.
      - repair: Reset each of the other controllers and add it back.
        command: zlog rules show recipe-fresh-data
        warning: any change that exists only on those controllers will be lost. Do not start them with their old data.
        risky: true
        for: any
    references: ["https://github.com/openziti/ziti/issues/3849", "https://github.com/openziti/ziti/pull/3850"]
    samples:
      match:
        - '{"file":"github.com/openziti/ziti/controller/raft/raft.go:605","func":"github.com/openziti/ziti/controller/raft.(*Controller).Init","level":"info","msg":"raft configuration reset to only include local node. exiting.","time":"2026-11-22T20:04:17.355Z"}'
      no-match:
        - '{"file":"github.com/hashicorp/raft@v1.7.3/api.go","func":"github.com/hashicorp/raft.NewRaft","index":0,"level":"info","msg":"initial configuration","servers":"[[]]","time":"2026-11-22T20:04:17.355Z"}'

  - id: web-listener-absent
    title: Controller panicked after failing to open its web listener
    category: startup
    severity: critical
    when:
      - {msg: {prefix: 'panic: runtime error: '}, frames: {regex: 'onceCloseListener\)\.Accept(.|\n)*xweb/v\d+\.\(\*Server\)\.Start'}, hint: onceCloseListener}
    effect: panicked
    meaning: >-
      In 2.0 and later, the web server starts even if it cannot bind, and then panics. The preceding message has the
      bind error, although 2.1.0-pre2 exits before logging it.
    causes:
      - Another process, possibly an earlier instance of this controller, is using the port.
      - The address in `web.bindPoints.interface` is not assigned to this host.
      - The port is below 1024, and the service lacks `CAP_NET_BIND_SERVICE`.
    remedy: >-
      Check the port with `ss -ltnp` and the host's addresses with `ip addr`. For a port below 1024, set
      `AmbientCapabilities=CAP_NET_BIND_SERVICE` in the systemd unit.
    samples:
      match:
        - "panic: runtime error: invalid memory address or nil pointer dereference\n[signal SIGSEGV: segmentation violation code=0x1 addr=0x28 pc=0x923d5e]\n\ngoroutine 71 [running]:\nnet/http.(*onceCloseListener).close(...)\n\tnet/http/server.go:3940\npanic({0x2865c40?, 0x5466be0?})\n\truntime/panic.go:860 +0x13a\nnet/http.(*onceCloseListener).Accept(0x33ad988?)\n\t<autogenerated>:1 +0x15\nnet/http.(*Server).Serve(0x1c07688e1b00, {0x0, 0x0})\n\tnet/http/server.go:3434 +0x30c\ngithub.com/openziti/xweb/v3.(*Server).Start.func1()\n\tgithub.com/openziti/xweb/v3@v3.0.5/server.go:196 +0x338"
      no-match:
        - "panic: runtime error: invalid memory address or nil pointer dereference\n\ngoroutine 71 [running]:\ngithub.com/openziti/ziti/v2/controller/model.(*EntityManager).Read(0x1)\n\tgithub.com/openziti/ziti/v2/controller/model/x.go:42 +0x4\nnet/http.(*Server).Serve(0x1c07688e1b00, {0x0, 0x0})\n\tnet/http/server.go:3434 +0x30c"
        - "panic: unable to bind\n\ngoroutine 71 [running]:\nnet/http.(*onceCloseListener).Accept(0x33ad988?)\n\t<autogenerated>:1 +0x15\ngithub.com/openziti/xweb/v3.(*Server).Start.func1()\n\tgithub.com/openziti/xweb/v3@v3.0.5/server.go:196 +0x338"

  - id: config-yaml-invalid
    title: Configuration file is not valid YAML
    category: startup
    severity: critical
    when:
      - {error: {prefix: 'yaml: '}, msg: '{quote:controller-start-failed}'}
      - {error: {regex: ': yaml: '}, msg: '{quote:controller-start-failed}'}
      - {msg: {prefix: 'panic: yaml: '}}
    capture:
      error: [error, {field: msg, regex: '^panic: (.*)'}]
    meaning: The controller cannot start. The error usually gives the line where parsing failed.
    causes:
      - There is a tab, incorrect indentation or a missing colon at or just above that line.
      - A template variable was not expanded, leaving `{{` in the file.
    remedy: Fix the line and validate the file with a YAML parser before restarting.
    samples:
      match:
        - '{"error":"yaml: line 3: did not find expected key","level":"error","msg":"error starting ziti-controller","time":"2026-11-22T19:32:15.525Z"}'
        - '{"error":"unable to parse configuration: yaml: line 3: did not find expected key","level":"error","msg":"error starting ziti-controller","time":"2026-11-22T19:32:15.525Z"}'
        - 'panic: yaml: line 3: did not find expected key'
      no-match:
        - '{"error":"open /etc/ziti/ctrl1.yml: no such file or directory","level":"error","msg":"error starting ziti-controller","time":"2026-11-22T19:32:15.525Z"}'
        - '{"error":"yaml: line 3: did not find expected key","level":"error","msg":"could not read policy","time":"2026-11-22T19:32:15.525Z"}'
        - '{"error":"policy: yaml: line 3: did not find expected key","level":"error","msg":"could not read policy","time":"2026-11-22T19:32:15.525Z"}'

  - id: config-value-wrong
    title: Controller configuration has an invalid value
    category: startup
    severity: critical
    when:
      - {msg: {prefix: 'panic: interface conversion: '}, frames: controller/config.}
      - {error: 'time: ', msg: '{quote:controller-start-failed}'}
      - {error: cannot unmarshal, msg: '{quote:controller-start-failed}'}
      - {error: 'invalid value ', msg: '{quote:controller-start-failed}'}
    unless:
      - {msg: 'is nil, not string'}
    capture:
      error: [error, {field: msg, regex: '^panic: (.*)'}]
    meaning: >-
      A setting is empty, out of range or of the wrong type. Many such values cause a panic that does not name the
      setting.
    causes:
      - A duration has no unit, or a numeric setting contains text.
      - A string setting contains an unquoted number.
      - A key has no value.
    remedy: Correct the value reported in the error. After a panic, review the settings that changed most recently.
    samples:
      match:
        - "panic: interface conversion: interface {} is int, not string\n\ngoroutine 1 [running]:\ngithub.com/openziti/ziti/controller/config.LoadConfig({0x7fff, 0x1})\n\tgithub.com/openziti/ziti/controller/config/config.go:420 +0x49e8"
        - '{"error":"time: invalid duration \"5x\"","level":"error","msg":"error starting ziti-controller","time":"2026-11-22T19:32:15.525Z"}'
        - '{"error":"json: cannot unmarshal string into Go value","level":"error","msg":"error starting ziti-controller","time":"2026-11-22T19:32:15.525Z"}'
        - '{"error":"invalid value ''x'' for ctrl.options.outQueueSize","level":"error","msg":"error starting ziti-controller","time":"2026-11-22T19:32:15.525Z"}'
      no-match:
        - '{"error":"yaml: line 3: did not find expected key","level":"error","msg":"error starting ziti-controller","time":"2026-11-22T19:32:15.525Z"}'
        - '{"error":"time: invalid duration \"5x\"","level":"error","msg":"could not read policy","time":"2026-11-22T19:32:15.525Z"}'
        - '{"error":"json: cannot unmarshal string into Go value","level":"error","msg":"could not read policy","time":"2026-11-22T19:32:15.525Z"}'
        - '{"error":"invalid value ''x''","level":"error","msg":"could not read policy","time":"2026-11-22T19:32:15.525Z"}'
        - "panic: interface conversion: interface {} is nil, not string\n\ngoroutine 1 [running]:\ngithub.com/openziti/ziti/controller/config.LoadConfig({0x7fff, 0x1})\n\tgithub.com/openziti/ziti/controller/config/config.go:420 +0x49e8"
        - "panic: interface conversion: interface {} is int, not string\n\ngoroutine 7 [running]:\ngithub.com/openziti/ziti/controller/model.(*EntityManager).Read(0x1)\n\tgithub.com/openziti/ziti/controller/model/x.go:42 +0x4"

  - id: config-nil-text
    title: Controller panicked on a missing configuration value
    category: startup
    severity: critical
    when:
      - {msg: 'panic: interface conversion: interface {} is nil, not string', frames: controller/config.LoadConfig}
    capture:
      error: [{field: msg, regex: '^panic: (.*)'}]
      major: [{field: text, regex: 'openziti/ziti/v(\d+)/controller/config'}] # the panic precedes the version line
    meaning: >-
      Versions 1.4 to 1.8 panic if `ctrl.options` has no `advertiseAddress`. In any version, a `dataDir`, `db` or
      `ctrl.listener` key with no value causes the same panic.
    causes:
      - The `advertiseAddress` setting is commented out or misspelled.
      - The `dataDir`, `db` or `listener` key has no value.
    remedy: Add the missing value. For `dataDir` or `db`, use the previous path, where the controller's data is.
    samples:
      match:
        - "panic: interface conversion: interface {} is nil, not string\n\ngoroutine 1 [running]:\ngithub.com/openziti/ziti/controller/config.LoadConfig({0x7fff, 0x1})\n\tgithub.com/openziti/ziti/controller/config/config.go:585 +0x45fa"
      no-match:
        - "panic: interface conversion: interface {} is int, not string\n\ngoroutine 1 [running]:\ngithub.com/openziti/ziti/controller/config.LoadConfig({0x7fff, 0x1})\n\tgithub.com/openziti/ziti/controller/config/config.go:420 +0x49e8"
        - "panic: interface conversion: interface {} is nil, not string\n\ngoroutine 7 [running]:\ngithub.com/openziti/ziti/controller/model.(*EntityManager).Read(0x1)\n\tgithub.com/openziti/ziti/controller/model/x.go:42 +0x4"

  - id: config-file-unreadable
    title: Controller cannot read its configuration file
    category: startup
    severity: critical
    when:
      - {error: {regex: '^open \S+: no such file or directory$'}, msg: '{quote:controller-start-failed}'}
      - {error: {regex: '^open \S+: permission denied$'}, msg: '{quote:controller-start-failed}'}
      - {error: {regex: '^(open|read) \S+: is a directory$'}, msg: '{quote:controller-start-failed}'}
    capture:
      path: [{field: error, regex: '^(?:open|read) (\S+|/[^:]+):'}]
      problem: [{field: error, regex: '(no such file or directory|permission denied|is a directory)'}]
    meaning: The file specified on the command line is missing or unreadable.
    causes:
      - The path is wrong on the command line or in the unit shown by `systemctl cat ziti-controller`.
      - cause: The service user lacks permission to read the file.
        if: {text: [permission denied]}
      - cause: A volume was not yet mounted at startup.
        if: {not-text: [permission denied]}
    remedy: Correct the path or file permissions, and make the service start after its mounts.
    samples:
      match:
        - '{"error":"open /etc/ziti/ctrl1.yml: no such file or directory","level":"error","msg":"error starting ziti-controller","time":"2026-11-22T19:32:15.525Z"}'
        - '{"error":"open /etc/ziti/ctrl1.yml: permission denied","level":"error","msg":"error starting ziti-controller","time":"2026-11-22T19:32:15.525Z"}'
        - '{"error":"read /etc/ziti: is a directory","level":"error","msg":"error starting ziti-controller","time":"2026-11-22T19:32:15.525Z"}'
        - '{"error":"open /etc/ziti: is a directory","level":"error","msg":"error starting ziti-controller","time":"2026-11-22T19:32:15.525Z"}'
      no-match:
        - '{"error":"unable to load identity (open /etc/ziti/server.chain.pem: no such file or directory)","level":"error","msg":"error starting ziti-controller","time":"2026-11-22T19:32:15.525Z"}'
        - '{"error":"open /etc/ziti/x: no such file or directory","level":"error","msg":"could not load plugin","time":"2026-11-22T19:32:15.525Z"}'
        - '{"error":"open /etc/ziti/x: permission denied","level":"error","msg":"could not load plugin","time":"2026-11-22T19:32:15.525Z"}'
        - '{"error":"read /etc/ziti/x: is a directory","level":"error","msg":"could not load plugin","time":"2026-11-22T19:32:15.525Z"}'
