version: 1

signatures:
  - id: router-side-started
    title: Router started
    category: routers
    severity: info
    when:
      - {msg: {is: starting ziti router}}
    effect: router-starting
    capture:
      release: version
    meaning: >-
      This is the first line of a router that has read its configuration; `routerId` and `version` say which router and
      release.
    samples:
      match:
        - '{"arch":"amd64","build-date":"2020-01-01 01:01:01","configFile":"/etc/ziti/router1/router.yml","file":"github.com/openziti/ziti/ziti/run/run_router.go:76","func":"github.com/openziti/ziti/ziti/run.(*RouterAction).Run","go-version":"go1.26.8","level":"info","msg":"starting ziti router","os":"linux","revision":"local","routerId":"SNF8BGSQV","time":"2026-11-22T20:02:43.141Z","version":"v0.0.0"}'
      other:
        - '{"arch":"amd64","build-date":"2020-01-01 01:01:01","file":"github.com/openziti/ziti/ziti/run/run_controller.go:73","func":"github.com/openziti/ziti/ziti/run.(*ControllerAction).Run","go-version":"go1.26.8","level":"info","msg":"starting ziti-controller","nodeId":"ctrl1","os":"linux","revision":"local","time":"2026-11-22T20:02:29.351Z","version":"v0.0.0"}'

  - id: router-side-not-on-linux
    title: The router runs on Windows or macOS
    category: routers
    severity: info
    when:
      - {msg: {is: starting ziti router}, os: [windows, darwin]}
    meaning: The router can carry and host services here, but intercept none, so nothing uses its DNS server.
    samples:
      match:
        - '{"arch":"amd64","configFile":"router.yml","level":"info","msg":"starting ziti router","os":"windows","routerId":"SNF8BGSQV","time":"2026-11-22T20:02:43.141Z","version":"v1.3.3"}'
        - '{"arch":"arm64","configFile":"router.yml","level":"info","msg":"starting ziti router","os":"darwin","routerId":"SNF8BGSQV","time":"2026-11-22T20:02:43.141Z","version":"v1.3.3"}'
      other:
        - '{"arch":"amd64","configFile":"router.yml","level":"info","msg":"starting ziti router","os":"linux","routerId":"SNF8BGSQV","time":"2026-11-22T20:02:43.141Z","version":"v1.3.3"}'
        - '{"arch":"amd64","level":"info","msg":"starting ziti-controller","nodeId":"ctrl1","os":"windows","time":"2026-11-22T20:02:29.351Z","version":"v1.3.3"}'

  - id: router-side-hello-refused
    attempt: connect to a controller
    title: A controller closes the connection to this router
    category: routers
    severity: error
    when:
      - {msg: unable to connect controller, error: 'error connecting ctrl (EOF)'}
      - {msg: 'hello attempt [#', text: '(EOF)'}
    meaning: >-
      TCP and TLS worked, the router sent its hello, and the controller closed the connection without a message. That is
      how a controller refuses a router, but `EOF` never says why; the controller's log of the same second does.
    causes:
      - "the router is not in that controller's model: 'unknown/unenrolled router' there"
      - "the certificate is expired or not trusted: 'x509:' in 'connection handler error' there"
      - "the certificate is not the enrolled one: 'router fingerprint mismatch' there"
      - "the controller still has an older connection: 'router already connected' there, gone after a minute"
      - "the controller was just stopping: one line, then 'connection refused'"
    remedy: >-
      Read the controller's log at the same second and search it for the router's id. Then enrol the router again
      (`ziti edge re-enroll edge-router <id>`, `ziti router enroll <config> --jwt <token file>`), or repair the controller
      if the others accept this router.
    samples:
      match:
        - '{"endpoint":"tls:127.0.2.2:6262","error":"error connecting ctrl (EOF)","file":"github.com/openziti/ziti/router/env/ctrls.go:208","func":"github.com/openziti/ziti/router/env.(*networkControllers).connectToControllerWithBackoff.func2","level":"error","msg":"unable to connect controller","time":"2026-11-22T20:02:53.474Z"}'
        - '{"_context":"u{reconnecting}-\u003ei{NzKG} @tls:127.0.3.1:6262","file":"github.com/openziti/channel/v3@v3.0.5/reconnecting_dialer.go:123","func":"github.com/openziti/channel/v3.(*reconnectingDialer).Reconnect","level":"error","msg":"hello attempt [#1] failed (EOF)","time":"2026-11-22T19:48:57.923Z"}'
      other:
        - '{"endpoint":"tls:127.0.3.3:6262","error":"error connecting ctrl (dial tcp 127.0.3.3:6262: connect: connection refused)","file":"github.com/openziti/ziti/router/env/ctrls.go:129","func":"github.com/openziti/ziti/router/env.(*networkControllers).connectToControllerWithBackoff.func2","level":"error","msg":"unable to connect controller","time":"2026-11-22T19:49:38.087Z"}'
        - '{"_context":"u{reconnecting}-\u003ei{nrZn}","error":"EOF","file":"github.com/openziti/channel/v3@v3.0.5/reconnecting_impl.go:44","func":"github.com/openziti/channel/v3.(*reconnectingImpl).Rx","level":"error","msg":"rx error. closed peer and starting reconnection process","time":"2026-11-22T19:37:40.978Z"}'

  - id: router-side-tls-failed
    title: This router and a controller do not trust each other's certificates
    category: routers
    severity: error
    when:
      - {msg: unable to connect controller, error: 'x509: '}
      - {msg: unable to connect controller, error: 'tls: '}
      - {msg: 'reconnection attempt [#', text: 'x509: '}
      - {msg: 'reconnection attempt [#', text: 'tls: '}
    capture:
      error: [error, msg]
      endpoint: [endpoint, {field: _context, regex: '@(\S+)$'}]
    meaning: >-
      The TLS handshake with the controller failed. `x509:` means that the router does not accept the controller's
      certificate; `remote error: tls:` means that the controller did not accept the router's.
    causes:
      - "'x509: ... unknown authority': the CA file of the router's identity lacks the controllers' root"
      - >-
        'x509: ... has expired or is not yet valid': the controller's certificate has expired, or this host's clock is
        wrong; the text has both times
      - "'x509: certificate is valid for ...': the endpoint address of the controller is not in its certificate"
      - >-
        'remote error: tls: bad certificate', 'expired certificate' or 'unknown certificate authority': the router's own
        certificate is the cause
    remedy: >-
      Compare `openssl s_client -connect <host>:<port> -showcerts` with the router's CA file. For the router's own
      certificate: `ziti edge re-enroll edge-router <id>` and enrol again.
    samples:
      match:
        - '{"endpoint":"tls:127.0.2.2:6262","error":"error connecting ctrl (x509: certificate signed by unknown authority)","file":"github.com/openziti/ziti/router/env/ctrls.go:208","level":"error","msg":"unable to connect controller","time":"2026-11-22T19:33:06.328Z"}'
        - '{"_context":"u{reconnecting}-\u003ei{nrZn} @tls:127.0.3.3:6262","file":"github.com/openziti/channel/v3@v3.0.5/reconnecting_dialer.go:128","level":"error","msg":"reconnection attempt [#3] failed (x509: certificate signed by unknown authority)","time":"2026-11-22T19:33:06.328Z"}'
        - '{"_context":"u{reconnecting}-\u003ei{nrZn} @tls:127.0.3.3:6262","file":"github.com/openziti/channel/v3@v3.0.5/reconnecting_dialer.go:128","level":"error","msg":"reconnection attempt [#3] failed (remote error: tls: bad certificate)","time":"2026-11-22T19:33:06.328Z"}'
        - '{"endpoint":"tls:127.0.2.2:6262","error":"error connecting ctrl (tls: failed to verify certificate: x509: certificate signed by unknown authority)","file":"github.com/openziti/ziti/router/env/ctrls.go:208","func":"github.com/openziti/ziti/router/env.(*networkControllers).connectToControllerWithBackoff.func2","level":"error","msg":"unable to connect controller","time":"2026-11-22T20:02:53.474Z"}'
        - '{"endpoint":"tls:127.0.2.2:6262","error":"error connecting ctrl (remote error: tls: bad certificate)","file":"github.com/openziti/ziti/router/env/ctrls.go:208","func":"github.com/openziti/ziti/router/env.(*networkControllers).connectToControllerWithBackoff.func2","level":"error","msg":"unable to connect controller","time":"2026-11-22T20:02:53.474Z"}'
        - '{"_context":"u{reconnecting}-\u003ei{nrZn} @tls:127.0.3.3:6262","file":"github.com/openziti/channel/v3@v3.0.5/reconnecting_dialer.go:128","func":"github.com/openziti/channel/v3.(*reconnectingDialer).Reconnect","level":"error","msg":"reconnection attempt [#3] failed (tls: failed to verify certificate: x509: certificate has expired or is not yet valid: current time 2026-11-22T20:02:53Z is after 2026-11-17T20:02:53Z)","time":"2026-11-22T19:37:40.979Z"}'
      other:
        - '{"endpoint":"tls:127.0.2.2:6262","error":"error connecting ctrl (EOF)","file":"github.com/openziti/ziti/router/env/ctrls.go:208","func":"github.com/openziti/ziti/router/env.(*networkControllers).connectToControllerWithBackoff.func2","level":"error","msg":"unable to connect controller","time":"2026-11-22T20:02:53.474Z"}'
        - '{"_context":"u{reconnecting}-\u003ei{nrZn} @tls:127.0.3.3:6262","file":"github.com/openziti/channel/v3@v3.0.5/reconnecting_dialer.go:128","func":"github.com/openziti/channel/v3.(*reconnectingDialer).Reconnect","level":"error","msg":"reconnection attempt [#1] failed (dial tcp 127.0.3.3:6262: connect: connection refused)","time":"2026-11-22T19:37:40.979Z"}'

  - id: router-side-retries-stopped
    title: The router gave up one address of a controller
    category: routers
    severity: error
    program: router
    attempt: connect to a controller
    when:
      - {msg: 'unable to connect controller, stopping retries.'}
    capture: [ctrlId, detail, endpoint, error]
    normal: If `ziti fabric inspect connected-routers` shows the router at every controller, as is usual.
    meaning: The router does not try this address any longer. Usually there is no need to; `error` says why.
    causes:
      - cause: '`controller removed before connection established`: the controller was taken out of the cluster''s list'
        check: '`removing old ctrl`'
      - cause: >-
          `duplicate channel with id`: the router is connected to that controller already, over another address or attempt
          (up to 2.0)
        check: ziti fabric inspect router-controllers ROUTERID
    steps:
      - do: See whether each controller lists the router. Then nothing needs to be done.
        command: ziti fabric inspect connected-routers
        machine: any machine where you are logged in
      - do: If one does not, and the line was the last one about that controller, restart the router.
        command: sudo systemctl restart ziti-router
        machine: the router's host
        danger: All connections over this router end; clients connect again.
    beside: >-
      Known defect: openziti/ziti#4196: up to 2.0 a reconnected router could stay unregistered until it was restarted; fixed
      in 2.1.0
    samples:
      match:
        - '{"endpoint":"tls:127.0.2.2:6262","error":"duplicate channel with id ctrl2","file":"github.com/openziti/ziti/router/env/ctrls.go:217","func":"github.com/openziti/ziti/router/env.(*networkControllers).connectToControllerWithBackoff.func3","level":"error","msg":"unable to connect controller, stopping retries.","time":"2026-11-22T20:02:53.474Z"}'
      other:
        - '{"endpoint":"tls:127.0.3.3:6262","error":"error connecting ctrl (dial tcp 127.0.3.3:6262: connect: connection refused)","file":"github.com/openziti/ziti/router/env/ctrls.go:129","func":"github.com/openziti/ziti/router/env.(*networkControllers).connectToControllerWithBackoff.func2","level":"error","msg":"unable to connect controller","time":"2026-11-22T19:49:38.087Z"}'

  - id: router-side-no-controller-at-start
    title: The router finds no controller and ends
    category: routers
    severity: critical
    vague: true
    program: router
    attempt: connect to a controller
    when:
      - {msg: unable to connect to any controllers before timeout}
    capture: [startupTimeout, everConnected, connectedCount]
    normal: Once or twice while the only controller restarts.
    finding: true
    harmless:
      - {works: 5m}
    meaning: >-
      30 seconds after its start (`ctrl.startupTimeout`) the router had no connection to any controller, and ends. A
      service manager starts it again, so this repeats until a controller answers. Until then nobody can use this router.
    causes:
      - cause: every controller is down, or a firewall or DNS keeps the router from them
        check: the `error` of `unable to connect controller` just before
      - cause: >-
          the controller closes the connection: the router was deleted or disabled, or its certificate has expired or is
          not the enrolled one
        check: '`EOF` in that `error`; the controller''s log at the same second names the reason'
      - cause: 'the router asks old addresses: it prefers the list that it saved in its endpoints file over the configuration'
        check: '`loading controller endpoints from`; look into that file'
      - cause: neither the configuration nor the saved list has an address
        check: '`router configured with 0 controller endpoints`'
      - cause: 'up to 2.0: the router had been connected and was between two connections'
        check: '`successfully connected to controller` within those 30 seconds'
    steps:
      - do: 'Read why: the line just before this one has the reason.'
        command: journalctl -u ziti-router | grep 'unable to connect controller' | tail -3
        machine: the router's host
      - do: See which addresses the router asks.
        command: sudo cat /var/lib/ziti-router/endpoints.yml
        machine: the router's host
      - do: Make sure that `ctrl.endpoint` is in the router's configuration and is right.
        command: sudo grep -n -A4 '^ctrl' {.config|its configuration file}
        machine: the router's host
      - do: >-
          If the saved addresses are old, move them aside and restart the router. It writes a new list when a controller
          sends it one.
        command: sudo systemctl stop ziti-router; sudo mv --backup=numbered /var/lib/ziti-router/endpoints.yml /var/lib/ziti-router/endpoints.yml.old; sudo systemctl start ziti-router
        machine: the router's host
        danger: >-
          Do it only if `ctrl.endpoint` is in the configuration and is right: some configurations have none, and then the
          router knows no controller at all. All connections over this router end.
    beside: >-
      Proof that it is over: `successfully connected to controller`. Known defect: openziti/ziti#4248: the check also
      ended routers that were only between two connections; fixed in 2.1.0
    samples:
      match:
        - '{"file":"github.com/openziti/ziti/router/router.go:760","func":"github.com/openziti/ziti/router.(*Router).startControlPlane.func1","level":"fatal","msg":"unable to connect to any controllers before timeout","time":"2026-11-22T20:02:53.474Z"}'
      other:
        - '{"endpoint":"tls:127.0.3.3:6262","error":"error connecting ctrl (dial tcp 127.0.3.3:6262: connect: connection refused)","file":"github.com/openziti/ziti/router/env/ctrls.go:129","func":"github.com/openziti/ziti/router/env.(*networkControllers).connectToControllerWithBackoff.func2","level":"error","msg":"unable to connect controller","time":"2026-11-22T19:49:38.087Z"}'

  - id: router-side-connection-lost
    title: This router lost a connection and dials again
    category: routers
    severity: error
    when:
      - {msg: rx error. closed peer and starting reconnection process}
      - {msg: 'tx error (', text: starting reconnection process}
      - {msg: 'unable to ping (', func: reconnectingDialer}
      - {msg: error closing peer after rx error}
    normal: >-
      The router noticed that a connection ended and dials again by itself. Every restart of a controller, and the
      router's own stop, leaves such lines.
    meaning: >-
      A control connection broke while reading or writing. `EOF` means that the controller closed it, `use of closed
      network connection` that this router did, `reset by peer` that the other process ended or a device in the network
      cut it.
    causes:
      - "the controller stopped or restarted: then 'connection refused', then connected again"
      - "the controller disconnected this router: then 'hello attempt ... (EOF)' forever"
      - "the router itself is stopping: last lines of its log"
    remedy: Nothing if it is back within seconds; otherwise look at the controller at that address.
    samples:
      match:
        - '{"_context":"u{reconnecting}-\u003ei{nrZn}","error":"EOF","file":"github.com/openziti/channel/v3@v3.0.5/reconnecting_impl.go:44","func":"github.com/openziti/channel/v3.(*reconnectingImpl).Rx","level":"error","msg":"rx error. closed peer and starting reconnection process","time":"2026-11-22T19:37:40.978Z"}'
        - '{"_context":"u{reconnecting}-\u003ei{nrZn}","file":"github.com/openziti/channel/v3@v3.0.5/reconnecting_impl.go:70","func":"github.com/openziti/channel/v3.(*reconnectingImpl).Tx","level":"error","msg":"tx error (use of closed network connection). starting reconnection process","time":"2026-11-22T19:37:50.485Z"}'
        - '{"_context":"u{reconnecting}-\u003ei{nrZn} @tls:127.0.3.3:6262","file":"github.com/openziti/channel/v3@v3.0.5/reconnecting_dialer.go:100","func":"github.com/openziti/channel/v3.(*reconnectingDialer).Reconnect","level":"error","msg":"unable to ping (use of closed network connection)","time":"2026-11-22T19:37:40.979Z"}'
        - '{"_context":"u{reconnecting}-\u003ei{ctrl3/VKpD}","error":"use of closed network connection","file":"github.com/openziti/channel/v4@v4.2.28/reconnecting_impl.go:42","func":"github.com/openziti/channel/v4.(*reconnectingImpl).Rx","level":"error","msg":"error closing peer after rx error","time":"2026-11-22T20:02:53.026Z"}'
      other:
        - '{"_context":"u{reconnecting}-\u003ei{NzKG} @tls:127.0.3.1:6262","file":"github.com/openziti/channel/v3@v3.0.5/reconnecting_dialer.go:123","func":"github.com/openziti/channel/v3.(*reconnectingDialer).Reconnect","level":"error","msg":"hello attempt [#1] failed (EOF)","time":"2026-11-22T19:48:57.923Z"}'

  - id: router-side-reconnect-failed
    title: This router's attempt to reconnect failed
    category: routers
    severity: error
    when:
      - {msg: {prefix: 'reconnection attempt [#'}}
      - {msg: {prefix: 'hello attempt [#'}}
    unless:
      - {text: '(EOF)'}
      - {text: 'x509: '}
      - {text: 'tls: '}
    normal: >-
      While a controller restarts it cannot be reached, and the router tries again every few seconds until it can. A few of
      these lines belong to every restart.
    meaning: >-
      The router lost a controller and dials it again. The number counts the attempts since the loss; the reason of the
      failed dial is in the bracket.
    causes:
      - "'connection refused': the controller's process is not up (yet)"
      - "'reset by peer': it was just going down"
      - "'i/o timeout', 'no route to host': network or firewall; high numbers that never end"
    remedy: If the number keeps growing, check the controller and the network to it.
    samples:
      match:
        - '{"_context":"u{reconnecting}-\u003ei{nrZn} @tls:127.0.3.3:6262","file":"github.com/openziti/channel/v3@v3.0.5/reconnecting_dialer.go:128","func":"github.com/openziti/channel/v3.(*reconnectingDialer).Reconnect","level":"error","msg":"reconnection attempt [#1] failed (dial tcp 127.0.3.3:6262: connect: connection refused)","time":"2026-11-22T19:37:40.979Z"}'
        - '{"_context":"u{reconnecting}-\u003ei{j56X} @tls:127.0.3.1:6262","file":"github.com/openziti/channel/v3@v3.0.5/reconnecting_dialer.go:128","func":"github.com/openziti/channel/v3.(*reconnectingDialer).Reconnect","level":"error","msg":"reconnection attempt [#1] failed (read tcp 127.0.0.1:36394-\u003e127.0.3.1:6262: read: connection reset by peer)","time":"2026-11-22T19:38:11.076Z"}'
        - '{"_context":"u{reconnecting}-\u003ei{NzKG} @tls:127.0.3.1:6262","file":"github.com/openziti/channel/v3@v3.0.5/reconnecting_dialer.go:123","func":"github.com/openziti/channel/v3.(*reconnectingDialer).Reconnect","level":"error","msg":"hello attempt [#2] failed (i/o timeout)","time":"2026-11-22T19:48:57.923Z"}'
      other:
        - '{"_context":"u{reconnecting}-\u003ei{NzKG} @tls:127.0.3.1:6262","file":"github.com/openziti/channel/v3@v3.0.5/reconnecting_dialer.go:123","func":"github.com/openziti/channel/v3.(*reconnectingDialer).Reconnect","level":"error","msg":"hello attempt [#1] failed (EOF)","time":"2026-11-22T19:48:57.923Z"}'

  - id: router-side-reconnected
    title: This router has reconnected
    category: routers
    severity: info
    when:
      - {msg: {is: reconnected}, func: '.(*reconnectingImpl).'}
    meaning: The lost connection to a controller is there again.
    samples:
      match:
        - '{"_context":"u{reconnecting}-\u003ei{nrZn} @tls:127.0.3.3:6262","func":"github.com/openziti/channel/v4.(*reconnectingImpl).Rx","level":"info","msg":"reconnected","time":"2026-11-22T19:38:02.484Z"}'
      other:
        - '{"func":"github.com/openziti/ziti/router/link.(*linkRegistryImpl).run","level":"info","msg":"resending link states after reconnect","time":"2026-11-22T19:38:02.484Z"}'

  - id: router-side-heartbeat-send-failed
    title: A heartbeat could not be sent
    category: routers
    severity: error
    when:
      - {msg: pulse failed to send heartbeat}
      - {msg: handleUnresponded failed to send heartbeat}
    normal: >-
      The connection that the heartbeat belongs to is being dialled again at that moment, so there is nothing to send it on.
    meaning: A heartbeat could not be sent in time. `channelId` says on which connection.
    causes:
      - "the other side is restarting: 'reconnection attempt' lines next to it"
      - "the connection hangs: no reconnect lines, the line comes back every few seconds"
    remedy: Nothing; the connection is dialled again.
    samples:
      match:
        - '{"channelId":"ch{ctrl}-\u003eu{reconnecting}-\u003ei{lR7Y}","error":"timeout waiting for message to be written to wire: context deadline exceeded","file":"github.com/openziti/channel/v3@v3.0.5/heartbeater.go:180","func":"github.com/openziti/channel/v3.(*heartbeater).sendHeartbeat","level":"error","msg":"pulse failed to send heartbeat","time":"2026-11-22T19:38:02.484Z"}'
        - '{"channelId":"ch{l/5LXnjQEcgKMM2xT4BFj3pD}-\u003eu{classic}-\u003ei{5LXnjQEcgKMM2xT4BFj3pD/Rm2W}","error":"context deadline exceeded","file":"github.com/openziti/channel/v3@v3.0.26/heartbeater.go:189","func":"github.com/openziti/channel/v3.(*heartbeater).sendHeartbeatIfQueueFree","level":"error","msg":"handleUnresponded failed to send heartbeat","time":"2026-11-22T21:44:28.514Z"}'
      other:
        - '{"file":"github.com/openziti/ziti/router/state/manager.go:817","func":"github.com/openziti/ziti/router/state.(*ManagerImpl).StartHeartbeat.func1","level":"error","msg":"error during heartbeat runner","time":"2026-11-22T19:38:02.484Z"}'

  - id: router-side-cert-expired
    title: This router's client certificate has expired
    category: routers
    severity: critical
    when:
      - {msg: error while running certchecker, error: client certificate has expired}
    meaning: >-
      The router found at its start, or when it should have renewed it, that its own certificate has already expired.
      Renewal needs a valid certificate, so the router cannot help itself: every controller will refuse it.
    causes:
      - "the router was off, or cut off from all controllers, during the last week of the certificate"
      - "renewal failed again and again: 'could not extend enrollment' earlier in the log"
      - "the clock of this host is ahead: compare it with the controllers"
    remedy: >-
      `ziti edge re-enroll edge-router <id>`, then `ziti router enroll <config> --jwt <token file>` on the router and start
      it. Check the host's clock first.
    samples:
      match:
        - '{"error":"could not determine enrollent extension wait time: client certificate has expired","file":"github.com/openziti/ziti/router/state/certchecker.go:82","func":"github.com/openziti/ziti/router/state.NewCertExpirationChecker.func1","level":"error","msg":"error while running certchecker","time":"2026-11-22T20:02:53.424Z"}'
      other:
        - '{"error":"already running","file":"github.com/openziti/ziti/router/state/certchecker.go:82","func":"github.com/openziti/ziti/router/state.NewCertExpirationChecker.func1","level":"error","msg":"error while running certchecker","time":"2026-11-22T20:02:53.424Z"}'

  - id: router-side-enroll-failed
    title: Router enrolment failed
    category: routers
    severity: error
    when:
      - {msg: 'enrollment failure: ('}
      - {msg: failed to parse JWT, level: fatal}
      - {msg: no valid root CAs were found}
      - {msg: 'could not load JWT file from path ['}
    meaning: >-
      `ziti router enroll` did not finish. `failed to parse JWT` often misleads: the token is checked with the controller
      that it names, so a failed connection to that controller ends in the same words.
    causes:
      - "the token was used already or has expired (24 hours by default): 'HTTP status [400' or '[404' in the text"
      - "the controller named in the token cannot be reached: `cause` is about dial, lookup, i/o timeout or tls"
      - "the token is damaged: `cause` is about segments or signature"
      - "a file cannot be written or read: 'unable to write' or 'could not load JWT file'"
    remedy: >-
      Read the text in brackets or `cause`. Try `curl -k https://<controller>:<port>/edge/client/v1/version` from the router's
      host; then make a new token with `ziti edge re-enroll edge-router <id>`.
    references: ["https://github.com/openziti/ziti/issues/2898"]
    samples:
      match:
        - '{"file":"github.com/openziti/ziti/ziti/enroll/enroll_edge_router.go:64","func":"github.com/openziti/ziti/ziti/enroll.(*enrollEdgeRouterAction).enrollEdgeRouter","level":"fatal","msg":"enrollment failure: (enrollment failed received HTTP status [400 Bad Request]: {\"error\":{\"code\":\"INVALID_ENROLLMENT_TOKEN\"}})","time":"2026-11-22T20:02:53.424Z"}'
        - '{"cause":"could not contact remote server [https://ctrl1:1280], got an error: dial tcp: lookup ctrl1: no such host","file":"github.com/openziti/ziti/router/enroll/enroll.go:77","func":"github.com/openziti/ziti/router/enroll.(*RestEnroller).Enroll","level":"fatal","msg":"failed to parse JWT","time":"2026-11-22T20:02:53.424Z"}'
        - '{"file":"github.com/openziti/ziti/router/enroll/enroll.go:88","func":"github.com/openziti/ziti/router/enroll.(*RestEnroller).Enroll","level":"fatal","msg":"no valid root CAs were found","time":"2026-11-22T20:02:53.424Z"}'
        - '{"file":"github.com/openziti/ziti/ziti/enroll/enroll_edge_router.go:60","func":"github.com/openziti/ziti/ziti/enroll.(*enrollEdgeRouterAction).enrollEdgeRouter","level":"panic","msg":"could not load JWT file from path [/etc/ziti/router1/r.jwt]","time":"2026-11-22T20:02:53.424Z"}'
      other:
        - '{"file":"github.com/openziti/ziti/router/enroll/enroll.go:190","func":"github.com/openziti/ziti/router/enroll.(*RestEnroller).Enroll","level":"info","msg":"registration complete","time":"2026-11-22T20:02:53.424Z"}'
        - '{"file":"github.com/openziti/ziti/v2/router/enroll/enroll.go:211","func":"github.com/openziti/ziti/v2/router/enroll.(*RestEnroller).Enroll","level":"warning","msg":"failed to parse JWT for custom claims: token is malformed","time":"2026-11-22T20:02:53.424Z"}'

  - id: router-side-config-invalid
    title: The router cannot use its configuration file
    category: routers
    severity: critical
    program: router
    attempt: read the configuration
    when:
      - {msg: error loading ziti router config}
    capture: [configFile, error, version]
    meaning: >-
      The router cannot use its configuration file and ends at once. `error` names the reason. Up to 2.0 the line is an error
      and a panic with the same text follows. A service manager starts the router again every few seconds, so the line
      repeats.
    causes:
      - cause: the file is not there or may not be read by the service's user
        check: '`no such file or directory` or `permission denied` in `error`; ls -l CONFIG'
      - cause: 'the file is not valid YAML: a tab, a wrong indentation, a missing quote'
        check: '`yaml: line N` in `error`'
      - cause: the router was never enrolled, so its certificate files are missing
        check: '`unable to load identity` in `error`'
      - cause: a setting is missing or has a value that cannot be used
        check: the setting's name in `error`
      - cause: >-
          a setting has the wrong type, for example a number in quotes: then there is no such line, only `panic: interface
          conversion` with `router/env.LoadConfigWithOptions` or `LoadEdgeConfigFromMap` below it
        check: the two types in the panic's text
    steps:
      - do: Correct what the end of the line names.
        machine: the router's host
      - do: Compare with a fresh configuration of the same release. This command only prints one.
        command: ziti create config router edge --routerName {.router}
        machine: the router's host
      - do: Start the router, unless its service manager does so by itself.
        command: sudo systemctl start ziti-router
        machine: the router's host
    beside: No line `starting ziti router` follows.
    samples:
      match:
        - '{"arch":"amd64","configFile":"/etc/ziti/router1/router.yml","error":"unable to load identity (open /etc/ziti/router1/cert.pem: no such file or directory)","file":"github.com/openziti/ziti/ziti/run/run_router.go:69","func":"github.com/openziti/ziti/ziti/run.(*RouterAction).Run","level":"error","msg":"error loading ziti router config","os":"linux","time":"2026-11-22T20:02:53.424Z","version":"v1.6.8"}'
        - '{"configFile":"/etc/ziti/router1/router.yml","error":"yaml: line 3: did not find expected key","level":"fatal","msg":"error loading ziti router config","time":"2026-11-22T20:02:53.424Z"}'
      other:
        - '{"arch":"amd64","error":"yaml: line 3: did not find expected key","file":"github.com/openziti/ziti/ziti/controller/run.go:56","func":"github.com/openziti/ziti/ziti/controller.run","level":"error","msg":"error starting ziti-controller","os":"linux","time":"2026-11-22T19:50:32.621Z","version":"v0.0.0"}'

  - id: router-side-config-panic
    title: Router panicked over its configuration
    category: routers
    severity: critical
    when:
      - {msg: {prefix: 'panic: '}, frames: 'router/env.LoadConfig'}
      - {msg: {prefix: 'panic: '}, frames: 'ziti/router.LoadConfig'}
      - {msg: {prefix: 'panic: '}, frames: {regex: '^github\.com/openziti/ziti/(v2/)?ziti/(run\.\(\*RouterAction\)\.Run|router\.run)(\n|$)'}, hint: 'goroutine '}
      - {msg: {prefix: 'panic: '}, frames: '.(*enrollEdgeRouterAction).enrollEdgeRouter'}
    effect: panicked
    meaning: >-
      Releases 1.x end with a Go panic when they cannot use their configuration. Read the text after `panic:`. You do not
      need the stack below it, and nothing is broken in the program.
    causes:
      - "a mistake in the file: the text names the key"
      - "a missing file, or a router that was not enrolled: 'no such file or directory'"
      - "'interface conversion' or 'config version mismatch': a value is empty or of the wrong type, or `v: 3` is missing at the top"
    remedy: >-
      Correct what the text names and start the router again.
    samples:
      match:
        - "panic: config version mismatch\n\ngoroutine 1 [running]:\ngithub.com/openziti/ziti/v2/ziti/run.(*RouterAction).Run(0xc7ef94c9900)\n\tgithub.com/openziti/ziti/x.go:57 +0xd47"
        - "panic: config version mismatch\n\ngoroutine 1 [running]:\ngithub.com/openziti/ziti/ziti/router.run(0xc7ef94c9900)\n\tgithub.com/openziti/ziti/x.go:57 +0xd47"
        - |-
          panic: unable to load identity (open /etc/ziti/router1/cert.pem: no such file or directory)

          goroutine 1 [running]:
          github.com/openziti/ziti/ziti/run.(*RouterAction).Run(0xfcd39ba80f0, 0xfcd3a3f9b78?, {0xfcd39ba85a0, 0x1, 0x0?})
          	github.com/openziti/ziti/ziti/run/run_router.go:70 +0xd73
          github.com/spf13/cobra.(*Command).execute(0xfcd39a97508, {0xfcd39ba8460, 0x5, 0x5})
          	github.com/spf13/cobra@v1.9.1/command.go:1019 +0xafb
        - |-
          panic: config version mismatch: no configuration version specified

          goroutine 1 [running]:
          github.com/openziti/ziti/router/env.LoadConfigWithOptions({0x7ffc3edc5d84?, 0x32753a95d860?}, 0x1)
          	github.com/openziti/ziti/router/env/config.go:384 +0x49e8
          github.com/openziti/ziti/ziti/run.(*RouterAction).Run(0x32753a06caf0, 0x32753a95db78?, {0x32753a0aa230, 0x1, 0x0?})
          	github.com/openziti/ziti/ziti/run/run_router.go:66 +0x56a
        - |-
          panic: config version mismatch: no configuration version specified

          goroutine 1 [running]:
          github.com/openziti/ziti/router.LoadConfigWithOptions({0x7ffc3edc5d84?, 0x32753a95d860?}, 0x1)
          	github.com/openziti/ziti/router/config.go:384 +0x49e8
          github.com/openziti/ziti/ziti/router.run(0x15f0075c3800?, {0x15f006a70a00, 0x1, 0x3bd0a7e?})
          	github.com/openziti/ziti/ziti/router/run.go:66 +0x56a
        - |-
          panic: open /etc/ziti/router1/router.yml: no such file or directory

          goroutine 1 [running]:
          github.com/openziti/ziti/ziti/enroll.(*enrollEdgeRouterAction).enrollEdgeRouter(0xfcd39ba80f0, 0xfcd3a3f9b78?, {0xfcd39ba85a0, 0x1, 0x0?})
          	github.com/openziti/ziti/ziti/enroll/enroll_edge_router.go:67 +0xd73
      other:
        - |-
          panic: runtime error: invalid memory address or nil pointer dereference
          [signal SIGSEGV: segmentation violation code=0x1 addr=0x0 pc=0x16a9fd9]

          goroutine 77 [running]:
          github.com/openziti/ziti/router/xgress_edge.(*edgeClientConn).processConnect(0xfcd39ba80f0)
          	github.com/openziti/ziti/router/xgress_edge/listener.go:164 +0xd73

  - id: router-side-panic-recovered
    title: A defect in the program stopped one task of the router
    category: routers
    severity: error
    program: router
    attempt: run a router
    when:
      - {msg: panic during xgress dial}
      - {msg: panic during link dial}
      - {msg: panic during terminator validation operation}
      - {msg: panic during rate limited operation}
      - {msg: panic during router data model event}
    capture: [error, backtrace]
    meaning: >-
      A defect in the program itself hit one task of the router: a dial, a check of terminators, a link dial, a message to
      a controller, or a change of its copy of the policies. The router goes on, the task is lost.
    causes:
      - cause: a defect of the product
        check: '`error` and `backtrace`'
    steps:
      - do: After `router data model event`, compare the router's copy of the policies with the controllers' data.
        command: ziti fabric validate router-data-model 'name="{.router}"'
        machine: any machine where you are logged in
      - do: Upgrade the router. If it has the newest release, report the defect with the backtrace.
        command: ziti version
        machine: the router's host
        danger: An upgrade restarts the router, and all connections over it end.
    beside: After `panic during xgress dial` the controller runs into `timeout creating routes` for that dial.
    samples:
      match:
        - '{"backtrace":"goroutine 77 [running]:\n","error":"runtime error: invalid memory address or nil pointer dereference","file":"github.com/openziti/ziti/router/handler_ctrl/bind.go:61","func":"github.com/openziti/ziti/router/handler_ctrl.NewBindHandler.func1","level":"error","msg":"panic during xgress dial","time":"2026-11-22T20:02:53.029Z"}'
        - '{"backtrace":"goroutine 77 [running]:\n","error":"runtime error: index out of range","level":"error","msg":"panic during link dial","time":"2026-11-22T20:02:53.029Z"}'
        - '{"backtrace":"goroutine 77 [running]:\n","error":"runtime error: index out of range","level":"error","msg":"panic during terminator validation operation","time":"2026-11-22T20:02:53.029Z"}'
        - '{"backtrace":"goroutine 77 [running]:\n","error":"runtime error: index out of range","level":"error","msg":"panic during rate limited operation","time":"2026-11-22T20:02:53.029Z"}'
        - '{"backtrace":"goroutine 77 [running]:\n","error":"runtime error: index out of range","level":"error","msg":"panic during router data model event","time":"2026-11-22T20:02:53.029Z"}'
      other:
        - '{"backtrace":"goroutine 77 [running]:\n","error":"runtime error: index out of range","file":"github.com/openziti/ziti/controller/network/network.go:211","func":"github.com/openziti/ziti/controller/network.NewNetwork.func1","level":"error","msg":"panic during message send to router","time":"2026-11-22T20:02:53.029Z"}'

  - id: router-side-stopped
    title: Router stopped in good order
    category: routers
    severity: warning
    when:
      - {msg: shutting down ziti router}
      - {msg: {is: exited}, func: 'router/forwarder.(*'}
      - {msg: 'error accepting (closed)', func: xgress_edge}
      - {msg: {is: exiting}, func: xgress_edge.(*Acceptor).Run}
    effect: router-stopping
    normal: >-
      These lines, some of them marked as errors, are what a router writes when it is told to stop.
    meaning: >-
      The router got a stop signal and its parts end one after another.
    causes:
      - 'the service manager or an operator stopped it - a signal in the lines before'
    remedy: Nothing, if the stop was on purpose.
    samples:
      match:
        - '{"file":"github.com/openziti/ziti/router/router.go:301","func":"github.com/openziti/ziti/router.(*Router).ListenForShutdownSignal","level":"info","msg":"shutting down ziti router","time":"2026-11-22T20:03:23.195Z"}'
        - '{"file":"github.com/openziti/ziti/router/forwarder/faulter.go:126","func":"github.com/openziti/ziti/router/forwarder.(*Faulter).run","level":"error","msg":"exited","time":"2026-11-22T20:03:23.196Z"}'
        - '{"file":"github.com/openziti/ziti/router/xgress_edge/accept.go:231","func":"github.com/openziti/ziti/router/xgress_edge.(*Acceptor).Run","level":"error","msg":"error accepting (closed)","time":"2026-11-22T20:03:23.203Z"}'
        - '{"file":"github.com/openziti/ziti/router/xgress_edge/accept.go:233","func":"github.com/openziti/ziti/router/xgress_edge.(*Acceptor).Run","level":"warning","msg":"exiting","time":"2026-11-22T20:03:23.203Z"}'
      other:
        - '{"file":"github.com/openziti/channel/v3@v3.0.5/accept_dispatcher.go:65","func":"github.com/openziti/channel/v3.(*UnderlayDispatcher).Run","level":"warning","msg":"exited","time":"2026-11-22T19:49:37.941Z"}'
        - '{"file":"github.com/openziti/ziti/ziti/run/run_controller.go:117","func":"github.com/openziti/ziti/ziti/run.(*ControllerAction).waitForShutdown","level":"info","msg":"shutting down ziti-controller","time":"2026-11-22T20:08:22.782Z"}'
