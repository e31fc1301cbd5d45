version: 1

signatures:
  - id: not-initialized
    title: Controller waits to be initialised or joined
    category: startup
    severity: warning
    when:
      - {msg: "been initialized, no default admin exists"}
    effect: waiting
    capture:
      address: [{field: msg, regex: "cluster add (tls:[^' ]+)' against"}]
    normal: >-
      A new clustered node prints this until it founds a cluster or is added to one. Once it has its data it stops.
    meaning: >-
      The model database of this node has no default administrator: it belongs to no initialised cluster yet. 1.x repeats
      the line about once a minute while it waits.
    causes:
      - new node before its join - it ends within minutes, when the join succeeds
      - the join never worked - it goes on; look at the log of the node that was asked to add it
      - the data directory was lost - this node id was a member before
    remedy: >-
      To join: `ziti agent cluster add tls:<this node's advertise address>` on an existing member. To found a new
      cluster, on one node only: `ziti agent cluster init <user> <password> <name>` (before 1.4: `ziti agent controller
      init <user> <password> <name>`). Never found a cluster on a node that should join one.
    references: ["https://netfoundry.io/docs/openziti/reference/ha/bootstrapping/initialization"]
    samples:
      match:
        - '{"file":"github.com/openziti/ziti/controller/server/controller.go:275","func":"github.com/openziti/ziti/controller/server.(*Controller).checkEdgeInitialized","level":"warning","msg":"the Ziti Edge has not been initialized, no default admin exists. Please run ''ziti agent controller init'' to configure the default admin''","time":"2026-11-22T19:44:57.906Z"}'
        - '{"file":"github.com/openziti/ziti/controller/server/controller.go:260","func":"github.com/openziti/ziti/controller/server.(*Controller).checkEdgeInitialized","level":"warning","msg":"the controller has not been initialized, no default admin exists. Add this node to a cluster using ''ziti agent cluster add tls:127.0.2.1:6262'' against an existing cluster member, or if this is the bootstrap node, run ''ziti agent cluster init'' to configure the default admin and bootstrap the cluster","time":"2026-11-22T19:45:32.001Z"}'
        - '{"file":"github.com/openziti/ziti/v2/controller/server/controller.go:271","func":"github.com/openziti/ziti/v2/controller/server.(*Controller).checkEdgeInitialized","level":"warning","msg":"the controller has not yet been initialized, no default admin exists. Add this node to a cluster using ''ziti agent cluster add tls:127.0.2.1:6262'' against an existing cluster member, or if this is the bootstrap node, run ''ziti agent cluster init'' to configure the default admin and bootstrap the cluster","time":"2026-11-22T19:45:32.001Z"}'
      other:
        - '{"file":"github.com/openziti/ziti/controller/server/controller.go:250","func":"github.com/openziti/ziti/controller/server.(*Controller).checkEdgeInitialized","level":"fatal","msg":"the Ziti Edge has not been initialized via ''ziti controller edge init'', no default admin exists","time":"2026-11-22T19:45:32.001Z"}'
        - '{"file":"github.com/openziti/ziti/controller/server/controller.go:283","func":"github.com/openziti/ziti/controller/server.(*Controller).checkEdgeInitialized","level":"info","msg":"edge initialized","time":"2026-11-22T19:44:58.908Z"}'

  - id: raft-start-failed
    title: Raft or its storage could not start, so the process ends
    category: startup
    severity: critical
    when:
      - msg: {is: error starting raft}
    effect: panicked
    capture:
      error: error
    meaning: >-
      The controller could not start its raft storage, its database or raft itself. The `error` field has the reason.
      After it comes only `panic: (*logrus.Entry)`, which adds nothing.
    causes:
      - "`failed to init FSM` - the model database; see the last parentheses"
      - "`raft.db` or `mkdir` - data directory, ownership or volume"
      - "`failed to initialise raft` - timing settings or a damaged snapshot"
      - "`failed to load cluster id` - the model database cannot be read"
    remedy: Act on `error`. If you restart it without a change, it ends in the same way.
    samples:
      match:
        - '{"error":"failed to init FSM (unable to open controller database [/var/lib/ziti/ctrl3/ctrl-ha.db] (invalid database))","file":"github.com/openziti/ziti/controller/controller.go:283","func":"github.com/openziti/ziti/controller.NewController","level":"panic","msg":"error starting raft","time":"2026-11-22T19:59:41.447Z"}'
        - '{"error":"mkdir /etc/ziti/vol/none: read-only file system","file":"github.com/openziti/ziti/controller/controller.go:283","func":"github.com/openziti/ziti/controller.NewController","level":"panic","msg":"error starting raft","time":"2026-11-22T20:00:13.949Z"}'
      other:
        - '{"error":"source db not found at [/var/lib/ziti/ctrl.db], either remove ''db'' config setting or fix path : stat /var/lib/ziti/ctrl.db: no such file or directory","file":"github.com/openziti/ziti/controller/controller.go:314","func":"github.com/openziti/ziti/controller.NewController","level":"panic","msg":"error bootstrapping raft","time":"2026-11-22T20:00:03.276Z"}'

  - id: raft-bootstrap-panic
    title: Migration from a standalone database failed at start
    category: startup
    severity: critical
    when:
      - msg: {is: error bootstrapping raft}
    effect: panicked
    capture:
      error: error
    meaning: >-
      With `db:` and `cluster` both set, a new clustered controller founds a cluster and fills it from that database. This
      failed and the process ends. It may have founded the cluster already; then the next start does not try again.
    causes:
      - "`source db not found` - wrong path"
      - "`source db has no default admin identity` - wrong or empty file (2.x)"
      - no leader within ten seconds - the node is not alone, or its storage is very slow
    remedy: >-
      Correct `db:` and start again. Remove `db:` after a successful migration. Do not empty the data directory of a
      cluster that was already founded.
    references: ["https://github.com/openziti/ziti/issues/1973", "https://github.com/openziti/ziti/issues/4104"]
    samples:
      match:
        - '{"error":"source db not found at [/var/lib/ziti/ctrl.db], either remove ''db'' config setting or fix path : stat /var/lib/ziti/ctrl.db: no such file or directory","file":"github.com/openziti/ziti/controller/controller.go:314","func":"github.com/openziti/ziti/controller.NewController","level":"panic","msg":"error bootstrapping raft","time":"2026-11-22T20:00:03.276Z"}'
      other:
        - '{"error":"mkdir /etc/ziti/vol/none: read-only file system","file":"github.com/openziti/ziti/controller/controller.go:283","func":"github.com/openziti/ziti/controller.NewController","level":"panic","msg":"error starting raft","time":"2026-11-22T20:00:13.949Z"}'

  - id: db-setting-ignored
    title: Old db setting is ignored
    category: startup
    severity: warning
    versions: ">=2.0.3"
    when:
      - {msg: is set but this clustered controller is already initialized}
    normal: >-
      The setting only serves the first start of a migration. The controller ignores it and works.
    meaning: >-
      The configuration still names the database from which this cluster was once migrated. It becomes dangerous if the
      data directory is lost: the node would then found its own cluster from that old file.
    causes:
      - left over from a migration - on the node that founded the cluster
      - copied configuration - on a node that joined later
    remedy: >-
      Remove `db:` from the configuration.
    references: ["https://github.com/openziti/ziti/issues/4104"]
    samples:
      match:
        - '{"file":"github.com/openziti/ziti/v2/controller/controller.go:322","func":"github.com/openziti/ziti/v2/controller.NewController","level":"warning","msg":"''db'' is set but this clustered controller is already initialized; the ''db'' setting is ignored and should be removed from the configuration","time":"2026-11-22T20:00:03.276Z"}'
      other:
        - '{"error":"source db not found at [/var/lib/ziti/ctrl.db], either remove ''db'' config setting or fix path : stat /var/lib/ziti/ctrl.db: no such file or directory","file":"github.com/openziti/ziti/controller/controller.go:314","func":"github.com/openziti/ziti/controller.NewController","level":"panic","msg":"error bootstrapping raft","time":"2026-11-22T20:00:03.276Z"}'

  - id: start-controller
    title: Controller process starts
    category: startup
    severity: info
    when:
      - msg: {is: starting ziti-controller}
    effect: started
    capture:
      id: nodeId
      version: version
    meaning: >-
      A controller process read its configuration and starts. The line says which node wrote the log (`nodeId`) and its
      version. Each one is a new process; a second one without a shutdown before it means a crash, a kill, or a second
      process in the same log.
    causes:
      - operator or service manager started it - one line
      - restart loop - several in a few minutes; the reason is before each of them
    samples:
      match:
        - '{"arch":"amd64","build-date":"2020-01-01 01:01:01","file":"github.com/openziti/ziti/ziti/controller/run.go:61","func":"github.com/openziti/ziti/ziti/controller.run","go-version":"go1.26.8","level":"info","msg":"starting ziti-controller","nodeId":"ctrl1","os":"linux","revision":"local","time":"2026-11-22T19:44:53.762Z","version":"v0.0.0"}'
        - 'time="2026-11-22T19:54:49Z" level=info msg="starting ziti-controller" func=github.com/openziti/ziti/ziti/controller.run file="github.com/openziti/ziti/ziti/controller/run.go:61" arch=amd64 build-date="2020-01-01 01:01:01" go-version=go1.26.8 nodeId=ctrl1 os=linux revision=local version=v0.0.0'
      other:
        - '{"arch":"amd64","build-date":"2020-01-01 01:01:01","error":"yaml: line 3: did not find expected key","file":"github.com/openziti/ziti/ziti/controller/run.go:56","func":"github.com/openziti/ziti/ziti/controller.run","go-version":"go1.26.8","level":"error","msg":"error starting ziti-controller","os":"linux","revision":"local","time":"2026-11-22T19:32:15.525Z","version":"v0.0.0"}'

  - id: start-failed-config
    title: Configuration could not be loaded, so the process ends
    category: startup
    severity: critical
    when:
      - msg: {is: error starting ziti-controller}
    effect: start-failed
    capture:
      error: error
    meaning: >-
      The controller could not use its configuration file; `error` has the reason. The line has no node id, because the
      name comes from the certificate that was not loaded yet. 1.x adds a panic with the same text (exit status 2); 2.x
      just exits with 1.
    causes:
      - "`no such file or directory` without `identity` - wrong path of the configuration file"
      - "`yaml: line N` - syntax; tabs or indentation near that line"
      - "`unable to load identity` - certificate or key files"
      - "a text with a setting in brackets - that setting is missing or wrong"
    remedy: >-
      Correct what `error` names and start again. Compare with a node that works; the section is called `cluster` from
      1.4 on and `raft` before.
    references: ["https://netfoundry.io/docs/openziti/reference/ha/bootstrapping/configuration"]
    samples:
      match:
        - '{"arch":"amd64","build-date":"2020-01-01 01:01:01","error":"yaml: line 3: did not find expected key","file":"github.com/openziti/ziti/ziti/controller/run.go:56","func":"github.com/openziti/ziti/ziti/controller.run","go-version":"go1.26.8","level":"error","msg":"error starting ziti-controller","os":"linux","revision":"local","time":"2026-11-22T19:32:15.525Z","version":"v0.0.0"}'
        - '{"arch":"amd64","build-date":"2020-01-01 01:01:01","error":"open /etc/ziti/ctrl1.yml: no such file or directory","file":"github.com/openziti/ziti/ziti/run/run_controller.go:68","func":"github.com/openziti/ziti/ziti/run.(*ControllerAction).Run","go-version":"go1.26.8","level":"error","msg":"error starting ziti-controller","os":"linux","revision":"local","time":"2026-11-22T20:07:35.837Z","version":"v0.0.0"}'
      other:
        - '{"arch":"amd64","build-date":"2020-01-01 01:01:01","file":"github.com/openziti/ziti/ziti/controller/run.go:61","func":"github.com/openziti/ziti/ziti/controller.run","go-version":"go1.26.8","level":"info","msg":"starting ziti-controller","nodeId":"ctrl1","os":"linux","revision":"local","time":"2026-11-22T19:44:53.762Z","version":"v0.0.0"}'

  - id: addr-in-use
    title: Port is already in use
    category: startup
    severity: critical
    when:
      - {error: address already in use}
      - {msg: address already in use}
    unless:
      - {msg: unable to start CLI agent}
    capture:
      address: [{field: error, regex: 'listen tcp (\S+): bind'}, {field: msg, regex: 'listen tcp (\S+): bind'}]
    meaning: >-
      Another process listens on a port that this controller needs. If it is the control port, the process ends. If it is
      a web port, 1.6 keeps running without that API and looks healthy to its peers.
    causes:
      - a second controller process - `ss -ltnp` shows another ziti
      - the old process is still shutting down - it works some seconds later
      - another service uses the port - `ss -ltnp` names it
    remedy: Find the program with `ss -ltnp` and stop it, or change the port. Restart the controller also if it still runs.
    samples:
      match:
        - '{"_context":"classic/tls:127.0.3.1:6262","error":"listen tcp 127.0.3.1:6262: bind: address already in use","file":"github.com/openziti/transport/v2@v2.0.146/tls/listener.go:76","func":"github.com/openziti/transport/v2/tls.Listen","level":"error","msg":"failed to register with shared listener","time":"2026-11-22T19:32:22.766Z"}'
        - |-
          panic: listen tcp 127.0.3.1:6262: bind: address already in use

          goroutine 1 [running]:
          github.com/openziti/ziti/controller.(*Controller).Run(0x15f006b64000)
          	github.com/openziti/ziti/controller/controller.go:380 +0xf58
      other:
        - '{"error":"listen unix /run/ziti/gops-agent.sock: bind: address already in use","file":"github.com/openziti/ziti/ziti/run/run_controller.go:99","func":"github.com/openziti/ziti/ziti/run.(*ControllerAction).Run","level":"error","msg":"unable to start CLI agent","time":"2026-11-22T19:32:22.766Z"}'
        - '{"error":"dial tcp 127.0.3.1:6262: connect: connection refused","file":"github.com/openziti/transport/v2@v2.0.146/tls/dialer.go:76","func":"github.com/openziti/transport/v2/tls.Dial","level":"error","msg":"dial failed","time":"2026-11-22T19:32:22.766Z"}'

  - id: addr-not-local
    title: The address to listen on is not this host's
    category: startup
    severity: critical
    when:
      - {error: 'bind: cannot assign requested address'}
      - {msg: 'bind: cannot assign requested address'}
    unless:
      - {error: 'dial '}
      - {msg: 'dial '}
    capture:
      address: [{field: error, regex: 'listen \w+ (\S+): bind'}, {field: msg, regex: 'listen \w+ (\S+): bind'}]
    meaning: >-
      No network interface of this host has the address that a listener of this controller should use, so the listener
      cannot open. With the control listener the process ends.
    causes:
      - the configuration names another host's or an old address - `ip addr` does not list it
      - the address is not there yet - a floating address, or an interface that comes up after the service
    remedy: >-
      Let the listener use an address of this host, or `0.0.0.0`; peers and clients dial the advertised address, which may
      be another. Start the service after the network.
    samples:
      match:
        - '{"_context":"classic/tls:192.0.2.7:6262","error":"listen tcp 192.0.2.7:6262: bind: cannot assign requested address","file":"github.com/openziti/transport/v2@v2.0.215/tls/listener.go:88","level":"error","msg":"failed to register with shared listener","time":"2026-11-22T19:32:22.766Z"}'
        - |-
          panic: listen tcp 192.0.2.7:6262: bind: cannot assign requested address

          goroutine 1 [running]:
          github.com/openziti/ziti/controller.(*Controller).Run(0x15f006b64000)
          	github.com/openziti/ziti/controller/controller.go:380 +0xf58
      other:
        - '{"error":"listen tcp 127.0.3.1:6262: bind: address already in use","level":"error","msg":"failed to register with shared listener","time":"2026-11-22T19:32:22.766Z"}'
        - '{"error":"dial tcp 192.0.2.9:0->192.0.2.7:6262: bind: cannot assign requested address","level":"error","msg":"dial failed","time":"2026-11-22T19:32:22.766Z"}'
        - '{"level":"error","msg":"dial failed: dial tcp 192.0.2.9:0->192.0.2.7:6262: bind: cannot assign requested address","time":"2026-11-22T19:32:22.766Z"}'

  - id: listener-register-failed
    title: TLS port could not be opened
    category: startup
    severity: critical
    when:
      - {msg: failed to register with shared listener}
    meaning: >-
      A listener of this controller could not open its port; `_context` names it and `error` has the reason. Several
      services can share one port inside one process, which is why the text is about a shared listener.
    causes:
      - "`address already in use` - another process uses the port"
      - "`cannot assign requested address` - the address is not on this host"
      - "`permission denied` - a port below 1024 without the right to use it"
    remedy: >-
      Free the port (`ss -ltnp`) or correct the address in `ctrl.listener` or `web[].bindPoints`.
    samples:
      match:
        - '{"_context":"classic/tls:127.0.3.1:6262","error":"listen tcp 127.0.3.1:6262: bind: address already in use","file":"github.com/openziti/transport/v2@v2.0.146/tls/listener.go:76","func":"github.com/openziti/transport/v2/tls.Listen","level":"error","msg":"failed to register with shared listener","time":"2026-11-22T19:32:22.766Z"}'
      other:
        - '{"_context":"tls:127.0.1.1:6262","error":"EOF","file":"github.com/openziti/transport/v2@v2.0.146/tls/listener.go:257","func":"github.com/openziti/transport/v2/tls.(*sharedListener).processConn","level":"error","msg":"handshake failed","remote":"127.0.0.1:57840","time":"2026-11-22T19:45:08.694Z"}'

  - id: xweb-start-error
    title: API server did not start
    category: startup
    severity: critical
    when:
      - {msg: "error starting server "}
    meaning: >-
      One of the web servers of this controller, with its APIs, did not start. The controller itself may keep running:
      raft and routers work while logins and the API on this port fail.
    causes:
      - "`address already in use` - another process uses the port"
      - a TLS or certificate text - the `identity` of that web section
    remedy: >-
      Correct what the text names, then restart the controller, also if it still runs.
    samples:
      match:
        - '{"file":"github.com/openziti/xweb/v2@v2.3.4/instance.go:162","func":"github.com/openziti/xweb/v2.(*InstanceImpl).Run.func1","level":"error","msg":"error starting server client-management: error listening: listen tcp 0.0.0.0:1280: bind: address already in use","time":"2026-11-22T19:32:22.766Z"}'
      other:
        - '{"arch":"amd64","build-date":"2020-01-01 01:01:01","error":"yaml: line 3: did not find expected key","file":"github.com/openziti/ziti/ziti/controller/run.go:56","func":"github.com/openziti/ziti/ziti/controller.run","go-version":"go1.26.8","level":"error","msg":"error starting ziti-controller","os":"linux","revision":"local","time":"2026-11-22T19:32:15.525Z","version":"v0.0.0"}'

  - id: xweb-binding-unknown
    title: Unknown API binding in the web section
    category: startup
    severity: critical
    when:
      - {msg: which has no associated factory registered}
    effect: panicked
    capture:
      error: msg
    meaning: >-
      `web[].apis[].binding` names an API that this version does not have, and the process ends. The name is in brackets.
    causes:
      - typing mistake - compare with a working node
      - binding of another version - the configuration was made for a newer or older release
    remedy: >-
      Correct or remove the binding and start again.
    references: ["https://netfoundry.io/docs/openziti/reference/ha/bootstrapping/configuration"]
    samples:
      match:
        - '{"file":"github.com/openziti/xweb/v2@v2.3.4/server.go:110","func":"github.com/openziti/xweb/v2.NewServer","level":"fatal","msg":"encountered api binding [edge-oidcc] which has no associated factory registered","time":"2026-11-22T19:32:22.766Z"}'
      other:
        - '{"file":"github.com/openziti/xweb/v2@v2.3.4/server.go:106","func":"github.com/openziti/xweb/v2.NewServer","level":"fatal","msg":"encountered error building handler for api binding [zac]: location not found","time":"2026-11-22T19:32:22.766Z"}'

  - id: edge-address-not-found
    title: edge.api.address is not among the web bind points
    category: startup
    severity: critical
    when:
      - {error: "could not find [edge.api.address] value ["}
      - {msg: "could not find [edge.api.address] value ["}
    capture:
      error: [error, {field: msg, regex: '^panic: (.*)'}]
    meaning: >-
      The address that clients should use for the edge API must equal the `address` of a bind point that has
      `edge-client`. None does, so the start is aborted.
    causes:
      - host or port was changed in one of the two places only
      - the binding `edge-client` is missing from the web section with that address
    remedy: >-
      Make `edge.api.address` and `web[].bindPoints[].address` equal, including the port, and start again.
    references: ["https://netfoundry.io/docs/openziti/reference/ha/bootstrapping/configuration"]
    samples:
      match:
        - '{"cause":"could not find [edge.api.address] value [ctrl.example.com:1280] as a bind point any instance of ApiConfig [edge-client]","error":"could not find [edge.api.address] value [ctrl.example.com:1280] as a bind point any instance of ApiConfig [edge-client]","level":"fatal","msg":"unable to create fabric controller","nodeId":"ctrl1","time":"2026-11-22T20:04:17.355Z"}'
        - |-
          panic: could not find [edge.api.address] value [ctrl.example.com:1280] as a bind point any instance of ApiConfig [edge-client]

          goroutine 1 [running]:
          github.com/openziti/ziti/ziti/run.(*ControllerAction).Run(0xfcd39ba80f0)
      other:
        - '{"file":"github.com/openziti/ziti/v2/controller/controller.go:494","func":"github.com/openziti/ziti/v2/controller.(*Controller).ensureOidcOnClientApiServer","level":"warning","msg":"edge OIDC API not explicitly configured; no edge-client bind point matched [edge.api.address] value [ctrl.example.com:1280]; automatically added to ''client-management'' web listener","time":"2026-11-22T20:04:17.355Z"}'
