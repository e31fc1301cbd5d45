version: 1

signatures:
  - id: no-datadir
    title: Data directory is not configured
    category: startup
    severity: critical
    when:
      - {error: dataDir configuration missing}
      - {msg: dataDir configuration missing}
    meaning: >-
      The configuration has a `cluster` section (before 1.4 `raft`) without `dataDir`, so the controller does not know where to keep
      its data, and ends.
    causes:
      - "`dataDir` missing, mistyped or wrongly indented in that section"
    remedy: >-
      Set `cluster.dataDir` (before 1.4: `raft.dataDir`) to an absolute path on persistent storage. On an old node it must be the
      old directory.
    references: ["https://netfoundry.io/docs/openziti/reference/ha/bootstrapping/configuration"]
    samples:
      match:
        - '{"arch":"amd64","build-date":"2020-01-01 01:01:01","error":"raft dataDir configuration missing","file":"github.com/openziti/ziti/ziti/controller/run.go:56","func":"github.com/openziti/ziti/ziti/controller.run","go-version":"go1.26.8","level":"error","msg":"error starting ziti-controller","os":"linux","revision":"local","time":"2026-11-22T19:50:32.621Z","version":"v0.0.0"}'
        - |-
          panic: cluster dataDir configuration missing

          goroutine 1 [running]:
          github.com/openziti/ziti/ziti/run.(*ControllerAction).Run(0xfcd39ba80f0)
      other:
        - '{"dir":"/etc/ziti/vol/none/ctrl3","error":"mkdir /etc/ziti/vol/none: read-only file system","file":"github.com/openziti/ziti/controller/raft/raft.go:550","func":"github.com/openziti/ziti/controller/raft.(*Controller).Init","level":"error","msg":"failed to initialize data directory","time":"2026-11-22T20:00:13.949Z"}'

  - id: config-section-missing
    title: Required part of the configuration is missing
    category: startup
    severity: critical
    when:
      - {error: "required configuration section ["}
      - {error: "required configuration value ["}
      - {error: "required value ["}
      - {error: {is: identity section not found}}
      - {msg: "panic: controllerConfig must provide [ctrl"}
    capture:
      error: [error, {field: msg, regex: '^panic: (.*)'}]
    meaning: >-
      The configuration lacks a section or a value that every controller needs; it is in brackets. The process ends before
      it logs its name.
    causes:
      - the section is missing, mistyped or wrongly indented - then everything in it is ignored
    remedy: >-
      Add what the text names; compare with the configuration of a controller that works.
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
      other:
        - '{"error":"yaml: line 3: did not find expected key","level":"error","msg":"error starting ziti-controller","time":"2026-11-22T19:32:15.525Z"}'
        - |-
          panic: controllerConfig must provide [db] or [cluster]

          goroutine 1 [running]:
          github.com/openziti/ziti/controller/config.LoadConfig({0x7ffc3edc5d84?, 0x32753a95d860?})

  - id: no-db-section
    title: Configuration has neither a database nor a cluster section
    category: startup
    severity: critical
    when:
      - {msg: "controllerConfig must provide [db] or"}
    meaning: >-
      The controller found neither `db` nor its cluster section and ends with only a panic before it logs its name. The
      text names the section that this version expects: `[cluster]` from 1.4 on, `[raft]` before.
    causes:
      - the section has the name of another version - `cluster` before 1.4, or `raft` from 1.4 on
      - the section is missing, mistyped or wrongly indented
    remedy: >-
      Rename the section as the text says. Do not add `db:` to get past it: that would start a standalone controller or a
      migration.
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
      other:
        - |-
          panic: [ctrl/options/advertiseAddress] is required when raft is enabled

          goroutine 1 [running]:
          github.com/openziti/ziti/ziti/controller.run(0x19765e243c00?, {0x19765d834500, 0x1, 0x3bd0a7e?})

  - id: no-advertise-config
    title: Advertise address is not configured
    category: startup
    severity: critical
    when:
      - {error: "[ctrl/options/advertiseAddress] is required when raft is enabled"}
      - {msg: "[ctrl/options/advertiseAddress] is required when raft is enabled"}
    meaning: >-
      A clustered controller must tell its peers where they can reach it, and this one has no
      `ctrl.options.advertiseAddress`, so it ends. If `options:` exists but is empty, 1.6 ends with only an `interface
      conversion` panic instead.
    causes:
      - "`advertiseAddress` missing or wrongly indented under `ctrl.options`"
    remedy: >-
      Set `ctrl.options.advertiseAddress` to `tls:<name>:<port>` with a name that all peers resolve and that the server
      certificate covers.
    references: ["https://netfoundry.io/docs/openziti/reference/ha/bootstrapping/configuration"]
    samples:
      match:
        - '{"arch":"amd64","build-date":"2020-01-01 01:01:01","error":"[ctrl/options/advertiseAddress] is required when raft is enabled","file":"github.com/openziti/ziti/ziti/controller/run.go:56","func":"github.com/openziti/ziti/ziti/controller.run","go-version":"go1.26.8","level":"error","msg":"error starting ziti-controller","os":"linux","revision":"local","time":"2026-11-22T19:50:32.621Z","version":"v0.0.0"}'
        - |-
          panic: [ctrl/options/advertiseAddress] is required when raft is enabled

          goroutine 1 [running]:
          github.com/openziti/ziti/ziti/controller.run(0x19765e243c00?, {0x19765d834500, 0x1, 0x3bd0a7e?})
      other:
        - '{"file":"github.com/openziti/ziti/controller/config/config.go:588","func":"github.com/openziti/ziti/controller/config.LoadConfig","level":"fatal","msg":"provided value for ctrl/options/advertiseAddress is invalid (identity is not valid for provided host: [127.0.2.3]. is valid for: [192.0.2.10, ctrl3.example.com])","time":"2026-11-22T20:04:17.355Z"}'

  - id: bad-advertise
    title: Own certificate does not cover the advertise address
    category: startup
    severity: critical
    versions: ">=1.4"
    when:
      - {msg: provided value for ctrl/options/advertiseAddress is invalid}
    effect: start-failed
    meaning: >-
      The controller checks that its own server certificate covers the host of `ctrl.options.advertiseAddress`, and ends
      if not. The text says invalid, but the form of the address is right, and the controller does not even resolve its
      name. Before 1.4 nothing checks this; there the peers refuse the certificate.
    causes:
      - certificate renewed without this name or IP - the list in the text lacks it
      - advertise address changed or mistyped - the list has the old name
      - files of another node are used - the list has another node's names
    remedy: >-
      Issue the server certificate with the host (`ziti pki create server ... --dns <name> --ip <ip>`), or correct
      `ctrl.options.advertiseAddress`, then start again. A member that changes its address must be removed and added again.
    references: ["https://netfoundry.io/docs/openziti/reference/ha/bootstrapping/certificates"]
    samples:
      match:
        - '{"file":"github.com/openziti/ziti/controller/config/config.go:588","func":"github.com/openziti/ziti/controller/config.LoadConfig","level":"fatal","msg":"provided value for ctrl/options/advertiseAddress is invalid (identity is not valid for provided host: [127.0.2.3]. is valid for: [192.0.2.10, ctrl3.example.com])","time":"2026-11-22T20:04:17.355Z"}'
      other:
        - '{"error":"error parsing value ''ctrl1.example.com:6262'' for [ctrl/options/advertiseAddress]: address (ctrl1.example.com:6262) not parsed","file":"github.com/openziti/ziti/ziti/run/run_controller.go:68","func":"github.com/openziti/ziti/ziti/run.(*ControllerAction).Run","level":"error","msg":"error starting ziti-controller","time":"2026-11-22T20:07:35.837Z"}'

  - id: advertise-unparsable
    title: Advertise address has the wrong form
    category: startup
    severity: critical
    when:
      - {error: "for [ctrl/options/advertiseAddress]"}
      - {error: "error loading advertiseAddress for [ctrl/options]"}
      - {msg: "for [ctrl/options/advertiseAddress]"}
    capture:
      error: [error, msg]
    meaning: '`ctrl.options.advertiseAddress` is set but cannot be read as an address, so the controller ends.'
    causes:
      - the protocol is missing - it must start with `tls:`
      - the port is missing or not a number
      - the value is not a text - for example only a number
    remedy: >-
      Write it as `tls:<name>:<port>` and start again.
    references: ["https://netfoundry.io/docs/openziti/reference/ha/bootstrapping/configuration"]
    samples:
      match:
        - '{"error":"error parsing value ''ctrl1.example.com:6262'' for [ctrl/options/advertiseAddress]: address (ctrl1.example.com:6262) not parsed","file":"github.com/openziti/ziti/ziti/run/run_controller.go:68","func":"github.com/openziti/ziti/ziti/run.(*ControllerAction).Run","level":"error","msg":"error starting ziti-controller","time":"2026-11-22T20:07:35.837Z"}'
        - '{"error":"error loading advertiseAddress for [ctrl/options] (must be a string)","file":"github.com/openziti/ziti/ziti/run/run_controller.go:68","func":"github.com/openziti/ziti/ziti/run.(*ControllerAction).Run","level":"error","msg":"error starting ziti-controller","time":"2026-11-22T20:07:35.837Z"}'
        - |-
          panic: error parsing value 'ctrl1.example.com:6262' for [ctrl/options/advertiseAddress]: address (ctrl1.example.com:6262) not parsed

          goroutine 1 [running]:
          github.com/openziti/ziti/ziti/controller.run(0x19765e243c00?, {0x19765d834500, 0x1, 0x3bd0a7e?})
      other:
        - '{"arch":"amd64","build-date":"2020-01-01 01:01:01","error":"[ctrl/options/advertiseAddress] is required when raft is enabled","file":"github.com/openziti/ziti/ziti/controller/run.go:56","func":"github.com/openziti/ziti/ziti/controller.run","go-version":"go1.26.8","level":"error","msg":"error starting ziti-controller","os":"linux","revision":"local","time":"2026-11-22T19:50:32.621Z","version":"v0.0.0"}'

  - id: raft-timing-invalid
    title: Raft timing settings rejected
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
      Raft refused the timeouts in the configuration, and the process ends. An election timeout must not be shorter than
      the heartbeat timeout, and the leader lease must not be longer than it.
    causes:
      - one of the values was changed alone - the text names the wrong one
      - a value without unit or far too small - `is too low`
    remedy: >-
      Keep `electionTimeout` >= `heartbeatTimeout` >= `leaderLeaseTimeout` in the `cluster` section, the same on all
      controllers, or remove all three to get the defaults.
    references: ["https://netfoundry.io/docs/openziti/reference/ha/bootstrapping/configuration"]
    samples:
      match:
        - '{"error":"failed to initialise raft (ElectionTimeout is too low)","file":"github.com/openziti/ziti/controller/controller.go:283","func":"github.com/openziti/ziti/controller.NewController","level":"panic","msg":"error starting raft","time":"2026-11-22T19:59:41.447Z"}'
        - '{"error":"failed to initialise raft (HeartbeatTimeout is too low)","file":"github.com/openziti/ziti/controller/controller.go:283","func":"github.com/openziti/ziti/controller.NewController","level":"panic","msg":"error starting raft","time":"2026-11-22T19:59:41.447Z"}'
        - '{"error":"failed to initialise raft (LeaderLeaseTimeout (3s) cannot be larger than heartbeat timeout (1s))","file":"github.com/openziti/ziti/controller/controller.go:283","func":"github.com/openziti/ziti/controller.NewController","level":"panic","msg":"error starting raft","time":"2026-11-22T19:59:41.447Z"}'
        - '{"error":"failed to initialise raft (ElectionTimeout (1s) must be equal or greater than Heartbeat Timeout (3s))","file":"github.com/openziti/ziti/controller/controller.go:283","func":"github.com/openziti/ziti/controller.NewController","level":"panic","msg":"error starting raft","time":"2026-11-22T19:59:41.447Z"}'
      other:
        - '{"error":"failed to init FSM (unable to open controller database [/var/lib/ziti/ctrl3/ctrl-ha.db] (invalid database))","file":"github.com/openziti/ziti/controller/controller.go:283","func":"github.com/openziti/ziti/controller.NewController","level":"panic","msg":"error starting raft","time":"2026-11-22T19:59:41.447Z"}'

  - id: leaderless-config-low
    title: Setting of the leaderless warning is too low and ignored
    category: startup
    severity: info
    versions: ">=1.3"
    when:
      - {msg: "for raft.warnWhenLeaderlessFor, must be"}
    meaning: >-
      `warnWhenLeaderlessFor` is below ten seconds and is ignored. The warning about a missing leader then comes after the
      default of one minute.
    causes:
      - the value is too small, or its unit is wrong (milliseconds)
    remedy: >-
      Set it to `10s` or more, or remove it.
    samples:
      match:
        - '{"file":"github.com/openziti/ziti/controller/config/config.go:304","func":"github.com/openziti/ziti/controller/config.LoadConfig","level":"info","msg":"invalid value 5s for raft.warnWhenLeaderlessFor, must be \u003e= 10s","time":"2026-11-22T19:59:41.447Z"}'
      other:
        - '{"file":"github.com/openziti/ziti/controller/config/config_edge.go:244","func":"github.com/openziti/ziti/controller/config.(*EdgeConfig).loadApiSection","level":"warning","msg":"[edge.api.sessionTimeout] defaulted to 30m0s","time":"2026-11-22T19:44:53.762Z"}'

  - id: session-timeout-default
    title: Default session timeout is used
    category: startup
    severity: info
    when:
      - {msg: "[edge.api.sessionTimeout] defaulted to"}
    effect: starting
    normal: >-
      The setting is optional. Nearly every controller prints this warning as the first line of its log.
    meaning: >-
      `edge.api.sessionTimeout` is not set or is below one minute, and API sessions end after the time in the text. A
      value such as `30s` becomes 30 minutes, not one minute. The line comes before the controller logs its name, so it
      also marks the very beginning of a start.
    causes:
      - the setting is not set - usual
      - its value is below one minute
    samples:
      match:
        - '{"file":"github.com/openziti/ziti/controller/config/config_edge.go:244","func":"github.com/openziti/ziti/controller/config.(*EdgeConfig).loadApiSection","level":"warning","msg":"[edge.api.sessionTimeout] defaulted to 30m0s","time":"2026-11-22T19:44:53.762Z"}'
        - 'time="2026-11-22T19:54:49Z" level=warning msg="[edge.api.sessionTimeout] defaulted to 30m0s" func="github.com/openziti/ziti/controller/config.(*EdgeConfig).loadApiSection" file="github.com/openziti/ziti/controller/config/config_edge.go:244"'
      other:
        - '{"file":"github.com/openziti/ziti/controller/config/config.go:214","func":"github.com/openziti/ziti/controller/config.LoadConfig","level":"warning","msg":"invalid or empty ''network'' stanza","time":"2026-11-22T19:44:53.762Z"}'

  - id: network-stanza-invalid
    title: Section of the configuration is ignored
    category: startup
    severity: warning
    when:
      - msg: {regex: '^invalid or empty .network. stanza'}
        hint: "invalid or empty "
      - {msg: "invalid [healthChecks"}
    normal: >-
      An empty section only means that the defaults are used.
    meaning: >-
      The section `network` or `healthChecks` exists, but it is not a list of settings. Everything in it is ignored and
      the defaults are used.
    causes:
      - the section is empty or all its lines are comments
      - wrong indentation - the settings are at the wrong level
    remedy: >-
      Correct the indentation or remove the section.
    samples:
      match:
        - '{"file":"github.com/openziti/ziti/controller/config/config.go:214","func":"github.com/openziti/ziti/controller/config.LoadConfig","level":"warning","msg":"invalid or empty ''network'' stanza","time":"2026-11-22T19:44:53.762Z"}'
        - '{"file":"github.com/openziti/ziti/controller/config/config.go:638","func":"github.com/openziti/ziti/controller/config.LoadConfig","level":"warning","msg":"invalid [healthChecks] stanza","time":"2026-11-22T19:44:53.762Z"}'
        - '{"file":"github.com/openziti/ziti/controller/config/config.go:634","func":"github.com/openziti/ziti/controller/config.LoadConfig","level":"warning","msg":"invalid [healthChecks.bolt] stanza","time":"2026-11-22T19:44:53.762Z"}'
      other:
        - '{"file":"github.com/openziti/ziti/controller/config/config_edge.go:244","func":"github.com/openziti/ziti/controller/config.(*EdgeConfig).loadApiSection","level":"warning","msg":"[edge.api.sessionTimeout] defaulted to 30m0s","time":"2026-11-22T19:44:53.762Z"}'

  - id: oidc-auto-added
    title: OIDC API was added automatically
    category: startup
    severity: info
    versions: ">=2.0"
    when:
      - {msg: edge OIDC API not explicitly configured}
    normal: >-
      The controller adds the missing API by itself, and clients that fail over between controllers work.
    meaning: >-
      Clients need the OIDC API to use their sessions on every controller of a cluster. The configuration does not list it, so
      2.x adds it to a web listener. As a warning it says that no bind point matched `edge.api.address` and that it was a guess.
    causes:
      - configuration from an older release - usual
      - "`edge.api.address` fits no bind point - the text says so"
    remedy: Add the binding `edge-oidc` to the web section that has `edge-client`.
    references: ["https://netfoundry.io/docs/openziti/reference/ha/bootstrapping/configuration"]
    samples:
      match:
        - '{"file":"github.com/openziti/ziti/v2/controller/controller.go:482","func":"github.com/openziti/ziti/v2/controller.(*Controller).ensureOidcOnClientApiServer","level":"info","msg":"edge OIDC API not explicitly configured; automatically added to ''client-management'' web listener","time":"2026-11-22T20:04:17.355Z"}'
        - '{"file":"github.com/openziti/ziti/v2/controller/controller.go:494","func":"github.com/openziti/ziti/v2/controller.(*Controller).ensureOidcOnClientApiServer","level":"warning","msg":"edge OIDC API not explicitly configured; no edge-client bind point matched [edge.api.address] value [ctrl.example.com:1280]; automatically added to ''client-management'' web listener","time":"2026-11-22T20:04:17.355Z"}'
      other:
        - '{"error":"could not find [edge.api.address] value [ctrl.example.com:1280] as a bind point any instance of ApiConfig [edge-client]","level":"fatal","msg":"unable to create fabric controller","nodeId":"ctrl1","time":"2026-11-22T20:04:17.355Z"}'

  - id: api-factory-fatal
    title: An API could not be prepared, so the process ends
    category: startup
    severity: critical
    when:
      - {msg: failed to create health checks api factory}
      - {msg: failed to create management api factory}
      - {msg: failed to create metrics api factory}
      - {msg: failed to create Edge Management API factory}
      - {msg: failed to create Edge Client API factory}
      - {msg: failed to create OIDC API factory}
    meaning: >-
      The controller could not register one of its APIs at its start, before any port is opened. The reason is in `error`
      or at the end of the text.
    causes:
      - a defect of the program or of a changed build - the same configuration works with another version
      - a web section of another version - see the reason
    remedy: >-
      Go back to the version that worked, and report it with the `web` section of the configuration.
    samples:
      match:
        - '{"error":"factory already registered","file":"github.com/openziti/ziti/controller/controller.go:340","func":"github.com/openziti/ziti/controller.(*Controller).initWeb","level":"fatal","msg":"failed to create health checks api factory","time":"2026-11-22T20:04:17.355Z"}'
        - '{"error":"factory already registered","file":"github.com/openziti/ziti/controller/controller.go:345","func":"github.com/openziti/ziti/controller.(*Controller).initWeb","level":"fatal","msg":"failed to create management api factory","time":"2026-11-22T20:04:17.355Z"}'
        - '{"error":"factory already registered","file":"github.com/openziti/ziti/controller/controller.go:349","func":"github.com/openziti/ziti/controller.(*Controller).initWeb","level":"fatal","msg":"failed to create metrics api factory","time":"2026-11-22T20:04:17.355Z"}'
        - '{"file":"github.com/openziti/ziti/v2/controller/controller.go:398","func":"github.com/openziti/ziti/v2/controller.(*Controller).initWeb","level":"fatal","msg":"failed to create Edge Management API factory: factory already registered","time":"2026-11-22T20:04:17.355Z"}'
        - '{"file":"github.com/openziti/ziti/v2/controller/controller.go:402","func":"github.com/openziti/ziti/v2/controller.(*Controller).initWeb","level":"fatal","msg":"failed to create Edge Client API factory: factory already registered","time":"2026-11-22T20:04:17.355Z"}'
        - '{"file":"github.com/openziti/ziti/v2/controller/controller.go:406","func":"github.com/openziti/ziti/v2/controller.(*Controller).initWeb","level":"fatal","msg":"failed to create OIDC API factory: factory already registered","time":"2026-11-22T20:04:17.355Z"}'
      other:
        - '{"file":"github.com/openziti/ziti/controller/webapis/fabric-management-api.go:62","func":"github.com/openziti/ziti/controller/webapis.NewFabricManagementApiFactory","level":"info","msg":"initializing fabric management api factory with 1 xmgmt instances","time":"2026-11-22T20:04:17.355Z"}'

  - id: agent-start-failed
    was: [router-agent-not-started]
    title: '`ziti agent` cannot reach this program'
    category: startup
    severity: info
    program: common
    texts:
      - unable to start CLI agent # ziti/run/run_controller.go, router/router.go
      - {text: unable to register agent log-level handlers, level: error} # ziti/run/run_controller.go, router/router.go, from 2.1.0-pre1
    normal: >-
      The controller works; only `ziti agent` commands cannot reach this process.
    meaning: >-
      The local socket for `ziti agent` could not be opened. `ziti agent cluster list` and the other local commands fail for
      this process until it is restarted.
    causes:
      - the socket's directory is not writable - `permission denied` or `read-only file system`
      - fixed agent address used twice - `address already in use`
    remedy: >-
      Give another address with `--cli-agent-addr` and restart, or use the REST commands until then (`ziti ops cluster
      list`; before 1.4: `ziti fabric raft list-members`).
    references: ["https://netfoundry.io/docs/openziti/reference/ha/operations"]

  - id: edge-initialized
    title: Controller has its administrator
    category: startup
    severity: info
    when:
      - msg: {is: edge initialized}
        func: checkEdgeInitialized
    meaning: >-
      The model of this node has a default administrator: it was initialised, has joined a cluster, or has an old data
      directory. Only 1.x prints it.
    causes:
      - start of an initialised node - right after the start
      - end of an init or a join - after `has not been initialized` lines
    samples:
      match:
        - '{"file":"github.com/openziti/ziti/controller/server/controller.go:283","func":"github.com/openziti/ziti/controller/server.(*Controller).checkEdgeInitialized","level":"info","msg":"edge initialized","time":"2026-11-22T19:44:58.908Z"}'
      other:
        - '{"file":"github.com/openziti/ziti/controller/server/controller.go:275","func":"github.com/openziti/ziti/controller/server.(*Controller).checkEdgeInitialized","level":"warning","msg":"the Ziti Edge has not been initialized, no default admin exists. Please run ''ziti agent controller init'' to configure the default admin''","time":"2026-11-22T19:44:57.906Z"}'

  - id: raft-recover-exit
    title: Member list was reset to this node alone
    category: startup
    severity: warning
    versions: "<2.1"
    when:
      - {msg: raft configuration reset to only include local node}
    meaning: >-
      A recovery reset the raft member list to this node only, and the process ended on purpose. No setting of the
      released versions does this, so it comes from a changed build. From 2.1 on `ziti ops cluster recover
      <controller-config>` does this on a stopped node.
    causes:
      - a build that was changed for a recovery - `version` and `revision` in the start line
    remedy: >-
      Start this node again, then add the other controllers, each with fresh data; `zlog rules show recipe-fresh-data`
      tells the steps. Do not start them with their old data.
    references: ["https://github.com/openziti/ziti/issues/3849", "https://github.com/openziti/ziti/pull/3850"]
    samples:
      match:
        - '{"file":"github.com/openziti/ziti/controller/raft/raft.go:605","func":"github.com/openziti/ziti/controller/raft.(*Controller).Init","level":"info","msg":"raft configuration reset to only include local node. exiting.","time":"2026-11-22T20:04:17.355Z"}'
      other:
        - '{"file":"github.com/hashicorp/raft@v1.7.3/api.go","func":"github.com/hashicorp/raft.NewRaft","index":0,"level":"info","msg":"initial configuration","servers":"[[]]","time":"2026-11-22T20:04:17.355Z"}'

  - id: web-listener-absent
    title: "The web API has no listener, and the process panics on it"
    category: startup
    severity: critical
    when:
      - {msg: {prefix: 'panic: runtime error: '}, frames: {regex: 'onceCloseListener\)\.Accept(.|\n)*xweb/v\d+\.\(\*Server\)\.Start'}, hint: onceCloseListener}
    effect: panicked
    meaning: >-
      From 2.0 on the web server goes on without a listener if it cannot open one, and Go's HTTP server then panics. The
      line before says why; 2.1.0-pre2 ends before it is written.
    causes:
      - another process, or an older one of this controller, uses the port
      - 'the address in `web.bindPoints.interface` is not one of this host'
    remedy: 'See which process uses the port, and whether the host has the address: `ss -ltnp`, `ip addr`.'
    samples:
      match:
        - "panic: runtime error: invalid memory address or nil pointer dereference\n[signal SIGSEGV: segmentation violation code=0x1 addr=0x28 pc=0x923d5e]\n\ngoroutine 71 [running]:\nnet/http.(*onceCloseListener).close(...)\n\tnet/http/server.go:3940\npanic({0x2865c40?, 0x5466be0?})\n\truntime/panic.go:860 +0x13a\nnet/http.(*onceCloseListener).Accept(0x33ad988?)\n\t<autogenerated>:1 +0x15\nnet/http.(*Server).Serve(0x1c07688e1b00, {0x0, 0x0})\n\tnet/http/server.go:3434 +0x30c\ngithub.com/openziti/xweb/v3.(*Server).Start.func1()\n\tgithub.com/openziti/xweb/v3@v3.0.5/server.go:196 +0x338"
      other:
        - "panic: runtime error: invalid memory address or nil pointer dereference\n\ngoroutine 71 [running]:\ngithub.com/openziti/ziti/v2/controller/model.(*EntityManager).Read(0x1)\n\tgithub.com/openziti/ziti/v2/controller/model/x.go:42 +0x4\nnet/http.(*Server).Serve(0x1c07688e1b00, {0x0, 0x0})\n\tnet/http/server.go:3434 +0x30c"
        - "panic: unable to bind\n\ngoroutine 71 [running]:\nnet/http.(*onceCloseListener).Accept(0x33ad988?)\n\t<autogenerated>:1 +0x15\ngithub.com/openziti/xweb/v3.(*Server).Start.func1()\n\tgithub.com/openziti/xweb/v3@v3.0.5/server.go:196 +0x338"

  - id: config-yaml-invalid
    title: "The configuration is not valid YAML"
    category: startup
    severity: critical
    when:
      - {error: {prefix: 'yaml: '}, msg: error starting ziti-controller}
      - {error: {regex: ': yaml: '}, msg: error starting ziti-controller}
      - {msg: {prefix: 'panic: yaml: '}}
    capture:
      error: [error, {field: msg, regex: '^panic: (.*)'}]
    meaning: "The YAML parser stopped at the line that the text names."
    causes:
      - 'a tab, a wrong indent or a missing colon - at or just above the line in the text'
      - 'a template was not filled in - braces or a dollar sign at that line'
    remedy: 'Correct the line and check the file with a YAML parser before the next start.'
    samples:
      match:
        - '{"error":"yaml: line 3: did not find expected key","level":"error","msg":"error starting ziti-controller","time":"2026-11-22T19:32:15.525Z"}'
        - '{"error":"unable to parse configuration: yaml: line 3: did not find expected key","level":"error","msg":"error starting ziti-controller","time":"2026-11-22T19:32:15.525Z"}'
        - 'panic: yaml: line 3: did not find expected key'
      other:
        - '{"error":"open /etc/ziti/ctrl1.yml: no such file or directory","level":"error","msg":"error starting ziti-controller","time":"2026-11-22T19:32:15.525Z"}'
        - '{"error":"yaml: line 3: did not find expected key","level":"error","msg":"could not read policy","time":"2026-11-22T19:32:15.525Z"}'
        - '{"error":"policy: yaml: line 3: did not find expected key","level":"error","msg":"could not read policy","time":"2026-11-22T19:32:15.525Z"}'

  - id: config-value-wrong
    title: "A value in the configuration has the wrong kind"
    category: startup
    severity: critical
    when:
      - {msg: {prefix: 'panic: interface conversion: '}, frames: controller/config.}
      - {error: 'time: ', msg: error starting ziti-controller}
      - {error: cannot unmarshal, msg: error starting ziti-controller}
      - {error: 'invalid value ', msg: error starting ziti-controller}
    unless:
      - {msg: 'is nil, not string'}
    capture:
      error: [error, {field: msg, regex: '^panic: (.*)'}]
    meaning: "A setting is empty, or has text where a number or a section is expected. Older releases panic on it."
    causes:
      - 'a duration without a unit, or text where a number belongs'
      - 'a number where a text belongs - quote it'
      - 'a key with nothing after it'
    remedy: 'Correct the value that the text names.'
    samples:
      match:
        - "panic: interface conversion: interface {} is int, not string\n\ngoroutine 1 [running]:\ngithub.com/openziti/ziti/controller/config.LoadConfig({0x7fff, 0x1})\n\tgithub.com/openziti/ziti/controller/config/config.go:420 +0x49e8"
        - '{"error":"time: invalid duration \"5x\"","level":"error","msg":"error starting ziti-controller","time":"2026-11-22T19:32:15.525Z"}'
        - '{"error":"json: cannot unmarshal string into Go value","level":"error","msg":"error starting ziti-controller","time":"2026-11-22T19:32:15.525Z"}'
        - '{"error":"invalid value ''x'' for ctrl.options.outQueueSize","level":"error","msg":"error starting ziti-controller","time":"2026-11-22T19:32:15.525Z"}'
      other:
        - '{"error":"yaml: line 3: did not find expected key","level":"error","msg":"error starting ziti-controller","time":"2026-11-22T19:32:15.525Z"}'
        - '{"error":"time: invalid duration \"5x\"","level":"error","msg":"could not read policy","time":"2026-11-22T19:32:15.525Z"}'
        - '{"error":"json: cannot unmarshal string into Go value","level":"error","msg":"could not read policy","time":"2026-11-22T19:32:15.525Z"}'
        - '{"error":"invalid value ''x''","level":"error","msg":"could not read policy","time":"2026-11-22T19:32:15.525Z"}'
        - "panic: interface conversion: interface {} is nil, not string\n\ngoroutine 1 [running]:\ngithub.com/openziti/ziti/controller/config.LoadConfig({0x7fff, 0x1})\n\tgithub.com/openziti/ziti/controller/config/config.go:420 +0x49e8"
        - "panic: interface conversion: interface {} is int, not string\n\ngoroutine 7 [running]:\ngithub.com/openziti/ziti/controller/model.(*EntityManager).Read(0x1)\n\tgithub.com/openziti/ziti/controller/model/x.go:42 +0x4"

  - id: config-nil-text
    title: "A setting that must be a text is absent"
    category: startup
    severity: critical
    when:
      - {msg: 'panic: interface conversion: interface {} is nil, not string', frames: controller/config.LoadConfig}
    meaning: >-
      Releases 1.4 to 1.8 read ctrl.options.advertiseAddress without checking whether it is set. It is the only setting
      that ends so when it is missing; dataDir, db or ctrl.listener do only if they are there with an empty value.
    causes:
      - a key was commented out, mistyped or left empty - `advertiseAddress`, `listener` or `dataDir`
    remedy: Add what is missing; the first OpenZiti function of the dump shows which part of the file was being read.
    samples:
      match:
        - "panic: interface conversion: interface {} is nil, not string\n\ngoroutine 1 [running]:\ngithub.com/openziti/ziti/controller/config.LoadConfig({0x7fff, 0x1})\n\tgithub.com/openziti/ziti/controller/config/config.go:585 +0x45fa"
      other:
        - "panic: interface conversion: interface {} is int, not string\n\ngoroutine 1 [running]:\ngithub.com/openziti/ziti/controller/config.LoadConfig({0x7fff, 0x1})\n\tgithub.com/openziti/ziti/controller/config/config.go:420 +0x49e8"
        - "panic: interface conversion: interface {} is nil, not string\n\ngoroutine 7 [running]:\ngithub.com/openziti/ziti/controller/model.(*EntityManager).Read(0x1)\n\tgithub.com/openziti/ziti/controller/model/x.go:42 +0x4"

  - id: config-file-unreadable
    title: "The configuration file could not be read"
    category: startup
    severity: critical
    when:
      - {error: {regex: '^open \S+: no such file or directory$'}, msg: error starting ziti-controller}
      - {error: {regex: '^open \S+: permission denied$'}, msg: error starting ziti-controller}
      - {error: {regex: '^(open|read) \S+: is a directory$'}, msg: error starting ziti-controller}
    capture:
      path: [{field: error, regex: '^open (\S+):'}]
    meaning: "The file that the command line names does not exist or may not be read."
    causes:
      - 'the path on the command line or in the unit is wrong - `systemctl cat ziti-controller`'
      - 'the service''s user may not read it - `ls -l`'
      - 'a mount is missing at the time of the start'
    remedy: Correct the path, or allow the service's user to read the file; start the service after its mounts.
    samples:
      match:
        - '{"error":"open /etc/ziti/ctrl1.yml: no such file or directory","level":"error","msg":"error starting ziti-controller","time":"2026-11-22T19:32:15.525Z"}'
        - '{"error":"open /etc/ziti/ctrl1.yml: permission denied","level":"error","msg":"error starting ziti-controller","time":"2026-11-22T19:32:15.525Z"}'
        - '{"error":"read /etc/ziti: is a directory","level":"error","msg":"error starting ziti-controller","time":"2026-11-22T19:32:15.525Z"}'
        - '{"error":"open /etc/ziti: is a directory","level":"error","msg":"error starting ziti-controller","time":"2026-11-22T19:32:15.525Z"}'
      other:
        - '{"error":"unable to load identity (open /etc/ziti/server.chain.pem: no such file or directory)","level":"error","msg":"error starting ziti-controller","time":"2026-11-22T19:32:15.525Z"}'
        - '{"error":"open /etc/ziti/x: no such file or directory","level":"error","msg":"could not load plugin","time":"2026-11-22T19:32:15.525Z"}'
        - '{"error":"open /etc/ziti/x: permission denied","level":"error","msg":"could not load plugin","time":"2026-11-22T19:32:15.525Z"}'
        - '{"error":"read /etc/ziti/x: is a directory","level":"error","msg":"could not load plugin","time":"2026-11-22T19:32:15.525Z"}'
