# The control channel as the router logs it.
version: 1

signatures:
  - id: router-side-started
    title: Router started
    category: routers
    severity: info
    when:
      - {msg: {is: '{quote:router-starting}'}}
    effect: router-starting
    capture:
      release: version
      router-id: routerId
    meaning: The router loaded its config and logged its ID and version.
    samples:
      match:
        - '{"arch":"amd64","build-date":"2020-01-01 01:01:01","configFile":"/etc/ziti/router1/router.yml","file":"github.com/openziti/ziti/ziti/run/run_router.go:76","func":"github.com/openziti/ziti/ziti/run.(*RouterAction).Run","go-version":"go1.26.8","level":"info","msg":"starting ziti router","os":"linux","revision":"local","routerId":"SNF8BGSQV","time":"2026-11-22T20:02:43.141Z","version":"v0.0.0"}'
      no-match:
        - '{"arch":"amd64","build-date":"2020-01-01 01:01:01","file":"github.com/openziti/ziti/ziti/run/run_controller.go:73","func":"github.com/openziti/ziti/ziti/run.(*ControllerAction).Run","go-version":"go1.26.8","level":"info","msg":"starting ziti-controller","nodeId":"ctrl1","os":"linux","revision":"local","time":"2026-11-22T20:02:29.351Z","version":"v0.0.0"}'

  - id: router-side-not-on-linux
    title: Router is running on Windows or macOS
    category: routers
    severity: info
    when:
      - {msg: {is: '{quote:router-starting}'}, os: [windows, darwin]}
    meaning: >-
      On these platforms, the router can forward traffic and host services but not intercept them, so its DNS server
      is unused.
    samples:
      match:
        - '{"arch":"amd64","configFile":"router.yml","level":"info","msg":"starting ziti router","os":"windows","routerId":"SNF8BGSQV","time":"2026-11-22T20:02:43.141Z","version":"v1.3.3"}'
        - '{"arch":"arm64","configFile":"router.yml","level":"info","msg":"starting ziti router","os":"darwin","routerId":"SNF8BGSQV","time":"2026-11-22T20:02:43.141Z","version":"v1.3.3"}'
      no-match:
        - '{"arch":"amd64","configFile":"router.yml","level":"info","msg":"starting ziti router","os":"linux","routerId":"SNF8BGSQV","time":"2026-11-22T20:02:43.141Z","version":"v1.3.3"}'
        - '{"arch":"amd64","level":"info","msg":"starting ziti-controller","nodeId":"ctrl1","os":"windows","time":"2026-11-22T20:02:29.351Z","version":"v1.3.3"}'

  - id: router-side-hello-refused
    operation: connect to a controller
    title: Controller closed the router's connection with EOF
    category: routers
    severity: error
    logged-by: dialer
    when:
      - {msg: '{quote:connect-failed}', error: 'error connecting ctrl (EOF)'}
      - {msg: '{quote:hello-failed}', text: '(EOF)'}
      - {msg: '{quote:router-side-underlay-late}', _context: {prefix: 'ch{ctrl/'}, error: {suffix: EOF}}
    meaning: >-
      TLS succeeded, but the controller closed the connection after the router's hello. This is how it rejects a
      router; only the controller's log gives the reason.
    causes:
      - The router is not in the controller's database, and the controller logs `unknown/unenrolled router`.
      - >-
        The router's certificate is expired or untrusted, and the controller logs `connection handler error` with
        `x509:`.
      - The certificate is not the enrolled one, and the controller logs `router fingerprint mismatch`.
      - The controller still holds an older connection and logs `router already connected` for up to a minute.
      - The controller was shutting down, if `connection refused` follows.
    steps:
      - investigate: Find out why the controller rejected the connection.
        command: |-
          @log ziti-controller |
            @search-pattern 'handler error|fingerprint mismatch|router disabled|enrollment incomplete|unenrolled' |
            tail
        expect: a line from the same time, with the reason.
        run-on: the controller's host
      - case: other controllers accept the router
        repair: Run zlog on the logs of all controllers together, because the data or CA bundle of this one differs.
      - case: its certificate has expired
        repair: Rule out an expired signing CA, and re-enroll the router.
        command: zlog rules show recipe-enrol-router
        with: {router: '{node.routerId}', host: '{node.name}', expired: 'yes'}
        warning: this invalidates the router's certificate immediately.
        risky: true
      - case: its certificate is mismatched
        repair: Re-enroll the router.
        recipe: recipe-enrol-router
        with: {router: '{node.routerId}'}
        warning: this invalidates the router's certificate immediately.
        risky: true
      - case: the router is disabled
        repair: Enable it, unless it was disabled on purpose.
        command: ziti fabric update router {node.routerId|the router ID} --disabled=false
        risky: true
      - case: the router was deleted by mistake
        repair: Recreate the router and enroll it.
        command: zlog rules show recipe-recreate-router
        with: {host: '{node.name}'}
        warning: enrolling replaces the router's certificates and drops its connections.
      - confirm: Confirm that the router is online.
        command: ziti fabric list routers 'limit none'
        expect: true in its ONLINE column.
    samples:
      match:
        - '{"endpoint":"tls:127.0.2.2:6262","error":"error connecting ctrl (EOF)","file":"github.com/openziti/ziti/router/env/ctrls.go:208","func":"github.com/openziti/ziti/router/env.(*networkControllers).connectToControllerWithBackoff.func2","level":"error","msg":"unable to connect controller","time":"2026-11-22T20:02:53.474Z"}'
        - '{"_context":"u{reconnecting}-\u003ei{NzKG} @tls:127.0.3.1:6262","file":"github.com/openziti/channel/v3@v3.0.5/reconnecting_dialer.go:123","func":"github.com/openziti/channel/v3.(*reconnectingDialer).Reconnect","level":"error","msg":"hello attempt [#1] failed (EOF)","time":"2026-11-22T19:48:57.923Z"}'
        - '{"time":"2026-04-02T08:00:00.000Z","level":"error","msg":"dial of new underlay failed","func":"github.com/openziti/channel/v5.(*channelImpl).dialUnderlay","_context":"ch{ctrl/ctrl1}->u{classic}->i{ctrl1/aaaa}","underlayType":"ctrl.default","error":"EOF"}'
      no-match:
        - '{"endpoint":"tls:127.0.3.3:6262","error":"error connecting ctrl (dial tcp 127.0.3.3:6262: connect: connection refused)","file":"github.com/openziti/ziti/router/env/ctrls.go:129","func":"github.com/openziti/ziti/router/env.(*networkControllers).connectToControllerWithBackoff.func2","level":"error","msg":"unable to connect controller","time":"2026-11-22T19:49:38.087Z"}'
        - '{"_context":"u{reconnecting}-\u003ei{nrZn}","error":"EOF","file":"github.com/openziti/channel/v3@v3.0.5/reconnecting_impl.go:44","func":"github.com/openziti/channel/v3.(*reconnectingImpl).Rx","level":"error","msg":"rx error. closed peer and starting reconnection process","time":"2026-11-22T19:37:40.978Z"}'

  - id: router-side-tls-failed
    title: TLS handshake between the router and controller failed
    category: routers
    severity: error
    when:
      - {msg: '{quote:connect-failed}', error: 'x509: '}
      - {msg: '{quote:connect-failed}', error: 'tls: '}
      - {msg: '{quote:reconnect-failed}', text: 'x509: '}
      - {msg: '{quote:reconnect-failed}', text: 'tls: '}
      - {msg: '{quote:router-side-underlay-late}', _context: {prefix: 'ch{ctrl/'}, error: 'x509: '}
      - {msg: '{quote:router-side-underlay-late}', _context: {prefix: 'ch{ctrl/'}, error: 'tls: '}
    capture:
      error: [error, msg]
      endpoint: [endpoint, {field: _context, regex: '@(\S+)$'}, {field: _context, regex: '^ch\{ctrl/([^}]+)'}]
    meaning: >-
      An `x509:` error means that the router rejected the controller's certificate. `remote error: tls:` about a
      certificate means that the controller rejected the router's.
    causes:
      - id: unknown-authority
        cause: The router's CA bundle does not contain the controllers' root CA.
        if: {text: [unknown authority]}
      - id: expired
        cause: The controller's certificate has expired, or this host's clock is wrong.
        if: {text: [has expired or is not yet valid]}
      - id: address-not-listed
        cause: The controller's endpoint address is not in its certificate's SANs.
        if: {text: [certificate is valid for, cannot validate certificate for, not valid for any names]}
      - id: own-certificate-rejected
        cause: The controller rejected the router's own certificate.
        if: {text: [bad certificate, expired certificate, unknown certificate authority]}
    steps:
      - check: Compare the error with the controller's log at the same time.
        recipe: inner-error
      - confirm: Confirm that the router is online.
        command: ziti fabric list routers 'limit none'
        expect: true in its ONLINE column.
    samples:
      match:
        - '{"endpoint":"tls:127.0.2.2:6262","error":"error connecting ctrl (x509: certificate signed by unknown authority)","file":"github.com/openziti/ziti/router/env/ctrls.go:208","level":"error","msg":"unable to connect controller","time":"2026-11-22T19:33:06.328Z"}'
        - '{"_context":"u{reconnecting}-\u003ei{nrZn} @tls:127.0.3.3:6262","file":"github.com/openziti/channel/v3@v3.0.5/reconnecting_dialer.go:128","level":"error","msg":"reconnection attempt [#3] failed (x509: certificate signed by unknown authority)","time":"2026-11-22T19:33:06.328Z"}'
        - '{"_context":"u{reconnecting}-\u003ei{nrZn} @tls:127.0.3.3:6262","file":"github.com/openziti/channel/v3@v3.0.5/reconnecting_dialer.go:128","level":"error","msg":"reconnection attempt [#3] failed (remote error: tls: bad certificate)","time":"2026-11-22T19:33:06.328Z"}'
        - '{"endpoint":"tls:127.0.2.2:6262","error":"error connecting ctrl (tls: failed to verify certificate: x509: certificate signed by unknown authority)","file":"github.com/openziti/ziti/router/env/ctrls.go:208","func":"github.com/openziti/ziti/router/env.(*networkControllers).connectToControllerWithBackoff.func2","level":"error","msg":"unable to connect controller","time":"2026-11-22T20:02:53.474Z"}'
        - '{"endpoint":"tls:127.0.2.2:6262","error":"error connecting ctrl (remote error: tls: bad certificate)","file":"github.com/openziti/ziti/router/env/ctrls.go:208","func":"github.com/openziti/ziti/router/env.(*networkControllers).connectToControllerWithBackoff.func2","level":"error","msg":"unable to connect controller","time":"2026-11-22T20:02:53.474Z"}'
        - '{"_context":"u{reconnecting}-\u003ei{nrZn} @tls:127.0.3.3:6262","file":"github.com/openziti/channel/v3@v3.0.5/reconnecting_dialer.go:128","func":"github.com/openziti/channel/v3.(*reconnectingDialer).Reconnect","level":"error","msg":"reconnection attempt [#3] failed (tls: failed to verify certificate: x509: certificate has expired or is not yet valid: current time 2026-11-22T20:02:53Z is after 2026-11-17T20:02:53Z)","time":"2026-11-22T19:37:40.979Z"}'
        - '{"time":"2026-04-02T08:00:00.000Z","level":"error","msg":"dial of new underlay failed","func":"github.com/openziti/channel/v5.(*channelImpl).dialUnderlay","_context":"ch{ctrl/ctrl1}->u{classic}->i{ctrl1/aaaa}","underlayType":"ctrl.default","error":"tls: failed to verify certificate: x509: certificate signed by unknown authority"}'
      no-match:
        - '{"endpoint":"tls:127.0.2.2:6262","error":"error connecting ctrl (EOF)","file":"github.com/openziti/ziti/router/env/ctrls.go:208","func":"github.com/openziti/ziti/router/env.(*networkControllers).connectToControllerWithBackoff.func2","level":"error","msg":"unable to connect controller","time":"2026-11-22T20:02:53.474Z"}'
        - '{"_context":"u{reconnecting}-\u003ei{nrZn} @tls:127.0.3.3:6262","file":"github.com/openziti/channel/v3@v3.0.5/reconnecting_dialer.go:128","func":"github.com/openziti/channel/v3.(*reconnectingDialer).Reconnect","level":"error","msg":"reconnection attempt [#1] failed (dial tcp 127.0.3.3:6262: connect: connection refused)","time":"2026-11-22T19:37:40.979Z"}'

  - id: router-side-retries-stopped
    title: Router stopped retrying a controller endpoint
    category: routers
    severity: error
    program: router
    operation: connect to a controller
    when:
      - {msg: 'unable to connect controller, stopping retries.'}
    capture: [ctrlId, detail, endpoint, error]
    harmless-note: This is harmless if `ziti fabric inspect connected-routers` shows the router on every controller.
    meaning: The router abandoned this address, usually because it is no longer needed.
    causes:
      - cause: The controller was removed from the cluster.
        check: look for `removing old ctrl`.
        if: {text: [controller removed before connection established]}
      - cause: The router is already connected to that controller through another address or attempt (2.0 and earlier).
        check: run `ziti fabric inspect router-controllers <router-id>`.
        if: {text: [duplicate channel with id]}
    steps:
      - check: Check that every controller lists the router.
        command: ziti fabric inspect connected-routers
        expect: the router's ID under each controller that it is connected to.
      - repair: If one does not and the router has logged nothing about it since, restart the router.
        command: '@restart ziti-router'
        run-on: the router's host
        warning: this drops connections through the router until clients reconnect.
    see-also: Before 1.6.23 and 2.0.4, a reconnected router could remain unregistered until it restarted (openziti/ziti#4196).
    samples:
      match:
        - '{"endpoint":"tls:127.0.2.2:6262","error":"duplicate channel with id ctrl2","file":"github.com/openziti/ziti/router/env/ctrls.go:217","func":"github.com/openziti/ziti/router/env.(*networkControllers).connectToControllerWithBackoff.func3","level":"error","msg":"unable to connect controller, stopping retries.","time":"2026-11-22T20:02:53.474Z"}'
      no-match:
        - '{"endpoint":"tls:127.0.3.3:6262","error":"error connecting ctrl (dial tcp 127.0.3.3:6262: connect: connection refused)","file":"github.com/openziti/ziti/router/env/ctrls.go:129","func":"github.com/openziti/ziti/router/env.(*networkControllers).connectToControllerWithBackoff.func2","level":"error","msg":"unable to connect controller","time":"2026-11-22T19:49:38.087Z"}'

  - id: router-side-no-controller-at-start
    title: Router exited because it could not connect to any controller
    resolved-headline: '{subject|The router} exited at startup until it could connect to a controller'
    category: routers
    severity: critical
    symptom: true
    program: router
    operation: connect to a controller
    when:
      - {msg: unable to connect to any controllers before timeout}
    capture: [startupTimeout, everConnected, connectedCount]
    harmless-note: One or two occurrences are expected while the only controller restarts.
    finding: true
    retried: {once: true}
    meaning: >-
      No control channel came up within `ctrl.startupTimeout` (30 seconds by default). The router exits at every start
      until a controller accepts it.
    resolved-meaning: >-
      No control channel came up within `ctrl.startupTimeout` (30 seconds by default), so the router exited.
    causes:
      - cause: All controllers are down, or unreachable because of a firewall or DNS.
        check: read `error` in the preceding `unable to connect controller`.
      - cause: >-
          The controller rejects the router because it is deleted or disabled, or has an expired or unrecognized
          certificate.
        check: that `error` is `EOF`, and the controller's log gives the reason.
      - cause: The saved endpoints file, which overrides the config, has outdated addresses.
        check: inspect the file named in `loading controller endpoints from`.
      - cause: Neither the config nor the endpoints file has a controller address.
        check: look for `router configured with 0 controller endpoints`.
      - cause: In 2.0 and earlier, the check ran while a previously connected router was reconnecting.
        check: '`{quote:router-connected}` appears within those 30 seconds.'
    steps:
      - investigate: Find the most recent connection error.
        command: "@log ziti-router | @search 'unable to connect controller' | tail -3"
        expect: the address that the router dialed, and why that failed.
        run-on: the router's host
      - case: the address is outdated or missing
        repair: Correct `ctrl.endpoint` in the router's config. Then move aside the saved endpoints, which override it.
        command: |-
          @set-controller-endpoint &&
          @stop ziti-router &&
          @forget-endpoints;
          @start ziti-router
        run-on: the router's host
        warning: >-
          do this only if `ctrl.endpoint` is set and correct, or the router will have no controller address. The
          restart drops its connections.
      - case: the connection is refused or times out
        repair: Start the controller. If it is already running, open its port in the firewall.
        command: '@start ziti-controller'
        run-on: the controller's host
        risky: true
      - case: the error is `EOF`
        investigate: Find out why the controller rejects the router.
        command: '@log-recent ziti-controller 1h | zlog'
        run-on: the controller's host
      - case: otherwise
        investigate: Get the repair for that error.
        command: "@log ziti-router | @search 'unable to connect controller' | tail -3 | zlog"
        run-on: the router's host
      - repair: Start the router if it has not restarted automatically.
        command: '@start ziti-router'
        run-on: the router's host
        for: any
      - confirm: Confirm that the router is online.
        command: ziti fabric list routers 'limit none'
        expect: true in its ONLINE column.
    see-also: >-
      `{quote:router-connected}` confirms recovery. The false timeout during a reconnect is
      openziti/ziti#4248, fixed in 2.0.4.
    samples:
      match:
        - '{"file":"github.com/openziti/ziti/router/router.go:760","func":"github.com/openziti/ziti/router.(*Router).startControlPlane.func1","level":"fatal","msg":"unable to connect to any controllers before timeout","time":"2026-11-22T20:02:53.474Z"}'
      no-match:
        - '{"endpoint":"tls:127.0.3.3:6262","error":"error connecting ctrl (dial tcp 127.0.3.3:6262: connect: connection refused)","file":"github.com/openziti/ziti/router/env/ctrls.go:129","func":"github.com/openziti/ziti/router/env.(*networkControllers).connectToControllerWithBackoff.func2","level":"error","msg":"unable to connect controller","time":"2026-11-22T19:49:38.087Z"}'

  - id: router-control-channel-closed
    title: Router lost its control channel
    headline: Router lost its control channel to {peers}
    resolved-headline: Router had no control channel to {peers} for {duration}
    category: routers
    severity: error
    program: router
    operation: maintain a control channel
    finding: true
    when: # common/ctrlchan/channel.go, from 2.0.0
      - {msg: {is: underlay closed}, func: {contains: DialCtrlChannel}, underlays: {in: ["{}", "map[]"]}}
    capture:
      ctrlId: {field: id, regex: '->i\{([^/}]+)/'}
      connection-type: {text: control-channel}
      state: {text: down}
      remote: {field: id, regex: '->i\{([^/}]+)/'}
    retried: {subject: [ctrlId], once: true}
    harmless:
      - {when: {channelClosed: {is: "true"}}}
      - {then: [router-cannot-reach-controller], within: 1m, same: [ctrlId]} # that one has the reason
    harmless-note: This is expected when the controller restarts or the router shuts down.
    meaning: >-
      The last connection to this controller closed. The router redials, but OpenZiti 2.0 does not log why an attempt
      fails.
    resolved-meaning: During the outage, the controller could not route new circuits through the router.
    causes:
      - The controller is not running.
      - The controller's host is down, or a firewall blocks its control port.
      - The controller's hostname does not resolve, or its certificate is not valid.
      - cause: The controller rejects the router, which may be deleted or disabled.
        check: the controller logs `connection handler error`, `unknown/unenrolled router` or `router disabled`.
    steps:
      - check: Check whether the controller is running.
        command: '@status ziti-controller'
        expect: it is running. Otherwise, start it; the router reconnects automatically.
        run-on: the controller's host
        for: stopped
      - check: Test the controller's address, which is under `ctrl:` in the router's config.
        command: '@test-port {.host|the hostname of the controller} {.port|its control port}'
        expect: >-
          a successful connection. If it is refused or times out, restore the route or the firewall rule for that port.
        run-on: the router's host
      - investigate: If the controller was reachable, find out whether it rejected the connection.
        command: |-
          @log ziti-controller |
            @search-pattern 'handler error|fingerprint mismatch|router disabled|enrollment incomplete|unenrolled' |
            tail
        expect: a line with the reason if it did. Pipe that line into zlog for the repair.
        run-on: the controller's host
      - confirm: Confirm that the router has connected.
        command: ziti fabric inspect connected-routers
        expect: the router in every controller's list.
    samples:
      match:
        - '{"func":"ctrlchan.(*DialCtrlChannel).HandleUnderlayClose","id":"ch{ctrl/ctrl1}->u{classic}->i{ctrl1/aaaa}","level":"info","msg":"underlay closed","time":"2026-04-02T08:00:00.000Z","underlays":{}}'
      no-match:
        - '{"func":"ctrlchan.(*DialCtrlChannel).HandleUnderlayClose","level":"info","msg":"underlay closed","time":"2026-04-02T08:00:00.000Z","underlays":{"ctrl.high":1}}'

  - id: router-side-connection-lost
    title: Router lost its control channel and is reconnecting
    category: routers
    severity: error
    when:
      - {msg: '{quote:connection-control-channel-down}'}
      - {msg: 'tx error (', text: starting reconnection process}
      - {msg: 'unable to ping (', func: reconnectingDialer}
      - {msg: error closing peer after rx error}
    harmless-note: This is expected whenever a controller restarts or the router shuts down.
    meaning: >-
      `EOF` means that the controller closed the connection, and `use of closed network connection` that the router
      did. `reset by peer` means that the controller exited or a network device dropped it.
    causes:
      - The controller stopped or restarted, if `connection refused` and then a reconnect follow.
      - The controller is rejecting this router, if `hello attempt ... (EOF)` keeps repeating.
      - The router is shutting down, if these are its last messages.
    remedy: If the router does not reconnect within seconds, check the controller at the logged address.
    samples:
      match:
        - '{"_context":"u{reconnecting}-\u003ei{nrZn}","error":"EOF","file":"github.com/openziti/channel/v3@v3.0.5/reconnecting_impl.go:44","func":"github.com/openziti/channel/v3.(*reconnectingImpl).Rx","level":"error","msg":"rx error. closed peer and starting reconnection process","time":"2026-11-22T19:37:40.978Z"}'
        - '{"_context":"u{reconnecting}-\u003ei{nrZn}","file":"github.com/openziti/channel/v3@v3.0.5/reconnecting_impl.go:70","func":"github.com/openziti/channel/v3.(*reconnectingImpl).Tx","level":"error","msg":"tx error (use of closed network connection). starting reconnection process","time":"2026-11-22T19:37:50.485Z"}'
        - '{"_context":"u{reconnecting}-\u003ei{nrZn} @tls:127.0.3.3:6262","file":"github.com/openziti/channel/v3@v3.0.5/reconnecting_dialer.go:100","func":"github.com/openziti/channel/v3.(*reconnectingDialer).Reconnect","level":"error","msg":"unable to ping (use of closed network connection)","time":"2026-11-22T19:37:40.979Z"}'
        - '{"_context":"u{reconnecting}-\u003ei{ctrl3/VKpD}","error":"use of closed network connection","file":"github.com/openziti/channel/v4@v4.2.28/reconnecting_impl.go:42","func":"github.com/openziti/channel/v4.(*reconnectingImpl).Rx","level":"error","msg":"error closing peer after rx error","time":"2026-11-22T20:02:53.026Z"}'
      no-match:
        - '{"_context":"u{reconnecting}-\u003ei{NzKG} @tls:127.0.3.1:6262","file":"github.com/openziti/channel/v3@v3.0.5/reconnecting_dialer.go:123","func":"github.com/openziti/channel/v3.(*reconnectingDialer).Reconnect","level":"error","msg":"hello attempt [#1] failed (EOF)","time":"2026-11-22T19:48:57.923Z"}'

  - id: router-side-reconnect-failed
    title: Router failed to reconnect to a controller
    category: routers
    severity: error
    when:
      - {msg: {prefix: '{quote:reconnect-failed}'}}
      - {msg: {prefix: '{quote:hello-failed}'}}
    unless:
      - {text: '(EOF)'}
      - {text: 'x509: '}
      - {text: 'tls: '}
    harmless-note: A few failed attempts are expected during every controller restart.
    meaning: The message shows the number of attempts since the disconnect and the latest dial error.
    causes:
      - cause: Nothing accepted connections at the controller's address.
        if: {text: [connection refused], state: connect-fails}
      - cause: The controller or a device on the path reset the connection.
        if: {text: [reset by peer]}
      - cause: Nothing responded at the controller's address.
        if: {text: [i/o timeout, no route to host], state: connect-fails}
    remedy: If the attempt count keeps rising, check the controller and the network path to it.
    samples:
      match:
        - '{"_context":"u{reconnecting}-\u003ei{nrZn} @tls:127.0.3.3:6262","file":"github.com/openziti/channel/v3@v3.0.5/reconnecting_dialer.go:128","func":"github.com/openziti/channel/v3.(*reconnectingDialer).Reconnect","level":"error","msg":"reconnection attempt [#1] failed (dial tcp 127.0.3.3:6262: connect: connection refused)","time":"2026-11-22T19:37:40.979Z"}'
        - '{"_context":"u{reconnecting}-\u003ei{j56X} @tls:127.0.3.1:6262","file":"github.com/openziti/channel/v3@v3.0.5/reconnecting_dialer.go:128","func":"github.com/openziti/channel/v3.(*reconnectingDialer).Reconnect","level":"error","msg":"reconnection attempt [#1] failed (read tcp 127.0.0.1:36394-\u003e127.0.3.1:6262: read: connection reset by peer)","time":"2026-11-22T19:38:11.076Z"}'
        - '{"_context":"u{reconnecting}-\u003ei{NzKG} @tls:127.0.3.1:6262","file":"github.com/openziti/channel/v3@v3.0.5/reconnecting_dialer.go:123","func":"github.com/openziti/channel/v3.(*reconnectingDialer).Reconnect","level":"error","msg":"hello attempt [#2] failed (i/o timeout)","time":"2026-11-22T19:48:57.923Z"}'
      no-match:
        - '{"_context":"u{reconnecting}-\u003ei{NzKG} @tls:127.0.3.1:6262","file":"github.com/openziti/channel/v3@v3.0.5/reconnecting_dialer.go:123","func":"github.com/openziti/channel/v3.(*reconnectingDialer).Reconnect","level":"error","msg":"hello attempt [#1] failed (EOF)","time":"2026-11-22T19:48:57.923Z"}'

  - id: router-side-reconnected
    aliases: [dial-control-channel-up]
    title: Router reconnected to a controller
    category: routers
    severity: info
    when:
      - {msg: {is: reconnected}, func: '.(*reconnectingImpl).'}
    capture: {connection-type: {text: control-channel}, state: {text: up}}
    meaning: The control channel has been restored.
    samples:
      match:
        - '{"_context":"u{reconnecting}-\u003ei{nrZn} @tls:127.0.3.3:6262","func":"github.com/openziti/channel/v4.(*reconnectingImpl).Rx","level":"info","msg":"reconnected","time":"2026-11-22T19:38:02.484Z"}'
      no-match:
        - '{"func":"github.com/openziti/ziti/router/link.(*linkRegistryImpl).run","level":"info","msg":"resending link states after reconnect","time":"2026-11-22T19:38:02.484Z"}'

  - id: router-side-heartbeat-send-failed
    title: Router or controller failed to send a heartbeat
    category: routers
    severity: error
    when:
      - {msg: pulse failed to send heartbeat}
      - {msg: handleUnresponded failed to send heartbeat}
    harmless-note: This is expected while that connection is being re-established.
    meaning: The heartbeat could not be written to the connection in time.
    causes:
      - The peer is restarting, if `reconnection attempt` messages appear nearby.
      - The connection is busy, so its send queue is full. `handleUnresponded` waits only 10 ms.
      - The connection is hung, if `pulse failed` repeats every few seconds with no reconnect attempts.
    remedy: If traffic still flows, look at the connection's load. Otherwise, wait for it to be re-established automatically.
    samples:
      match:
        - '{"channelId":"ch{ctrl}-\u003eu{reconnecting}-\u003ei{lR7Y}","error":"timeout waiting for message to be written to wire: context deadline exceeded","file":"github.com/openziti/channel/v3@v3.0.5/heartbeater.go:180","func":"github.com/openziti/channel/v3.(*heartbeater).sendHeartbeat","level":"error","msg":"pulse failed to send heartbeat","time":"2026-11-22T19:38:02.484Z"}'
        - '{"channelId":"ch{l/5LXnjQEcgKMM2xT4BFj3pD}-\u003eu{classic}-\u003ei{5LXnjQEcgKMM2xT4BFj3pD/Rm2W}","error":"context deadline exceeded","file":"github.com/openziti/channel/v3@v3.0.26/heartbeater.go:189","func":"github.com/openziti/channel/v3.(*heartbeater).sendHeartbeatIfQueueFree","level":"error","msg":"handleUnresponded failed to send heartbeat","time":"2026-11-22T21:44:28.514Z"}'
      no-match:
        - '{"file":"github.com/openziti/ziti/router/state/manager.go:817","func":"github.com/openziti/ziti/router/state.(*ManagerImpl).StartHeartbeat.func1","level":"error","msg":"error during heartbeat runner","time":"2026-11-22T19:38:02.484Z"}'

  - id: router-side-cert-expired
    same-as: router-certificate-expired
    severity: critical
    title: Router's client certificate has expired
    when:
      - {msg: error while running certchecker, error: client certificate has expired}
    samples:
      match:
        - '{"error":"could not determine enrollent extension wait time: client certificate has expired","file":"github.com/openziti/ziti/router/state/certchecker.go:82","func":"github.com/openziti/ziti/router/state.NewCertExpirationChecker.func1","level":"error","msg":"error while running certchecker","time":"2026-11-22T20:02:53.424Z"}'
      no-match:
        - '{"error":"already running","file":"github.com/openziti/ziti/router/state/certchecker.go:82","func":"github.com/openziti/ziti/router/state.NewCertExpirationChecker.func1","level":"error","msg":"error while running certchecker","time":"2026-11-22T20:02:53.424Z"}'

  - id: router-side-enroll-failed
    title: Router enrollment failed
    category: routers
    severity: error
    when:
      - {msg: '{quote:enrollment-failure}'}
      - {msg: '{quote:jwt-unparsable}', level: fatal}
      - {msg: '{quote:router-enrolment-no-ca}'}
      - {msg: '{quote:router-enrolment-input-missing}'}
    meaning: >-
      `ziti router enroll` did not complete. `failed to parse JWT` can also mean a connection failure, because the
      token is verified against its controller.
    causes:
      - cause: The JWT was already used or has expired (after 3 hours by default).
        confirmed-by: ['HTTP status [400', 'HTTP status [404']
      - cause: The controller named in the JWT is unreachable.
        confirmed-by: [dial tcp, no such host, i/o timeout]
      - cause: The JWT is malformed, if `cause` mentions segments or a signature.
        confirmed-by: [invalid number of segments]
      - cause: A file could not be read or written.
        if: {text: [unable to write, could not load JWT file]}
    remedy: >-
      Fix the error in parentheses or in `cause`, and enroll again. If the JWT has expired or was used, create a new one
      with `ziti edge re-enroll edge-router <id>`. That invalidates the router's certificate, so do not do it to a
      working router.
    references: ["https://github.com/openziti/ziti/issues/2898"]
    samples:
      match:
        - '{"file":"github.com/openziti/ziti/ziti/enroll/enroll_edge_router.go:64","func":"github.com/openziti/ziti/ziti/enroll.(*enrollEdgeRouterAction).enrollEdgeRouter","level":"fatal","msg":"enrollment failure: (enrollment failed received HTTP status [400 Bad Request]: {\"error\":{\"code\":\"INVALID_ENROLLMENT_TOKEN\"}})","time":"2026-11-22T20:02:53.424Z"}'
        - '{"cause":"could not contact remote server [https://ctrl1:1280], got an error: dial tcp: lookup ctrl1: no such host","file":"github.com/openziti/ziti/router/enroll/enroll.go:77","func":"github.com/openziti/ziti/router/enroll.(*RestEnroller).Enroll","level":"fatal","msg":"failed to parse JWT","time":"2026-11-22T20:02:53.424Z"}'
        - '{"file":"github.com/openziti/ziti/router/enroll/enroll.go:88","func":"github.com/openziti/ziti/router/enroll.(*RestEnroller).Enroll","level":"fatal","msg":"no valid root CAs were found","time":"2026-11-22T20:02:53.424Z"}'
        - '{"file":"github.com/openziti/ziti/ziti/enroll/enroll_edge_router.go:60","func":"github.com/openziti/ziti/ziti/enroll.(*enrollEdgeRouterAction).enrollEdgeRouter","level":"panic","msg":"could not load JWT file from path [/etc/ziti/router1/r.jwt]","time":"2026-11-22T20:02:53.424Z"}'
      no-match:
        - '{"file":"github.com/openziti/ziti/router/enroll/enroll.go:190","func":"github.com/openziti/ziti/router/enroll.(*RestEnroller).Enroll","level":"info","msg":"registration complete","time":"2026-11-22T20:02:53.424Z"}'
        - '{"file":"github.com/openziti/ziti/v2/router/enroll/enroll.go:211","func":"github.com/openziti/ziti/v2/router/enroll.(*RestEnroller).Enroll","level":"warning","msg":"failed to parse JWT for custom claims: token is malformed","time":"2026-11-22T20:02:53.424Z"}'

  - id: router-side-config-invalid
    title: Router cannot load its config file
    resolved-headline: '{subject} could not load its config file for {duration}: {error}'
    category: routers
    severity: critical
    program: router
    operation: load the configuration
    when:
      - {msg: error loading ziti router config}
    capture: [configFile, error, version]
    meaning: The router exits at every start until the error is corrected.
    resolved-meaning: The router exited at every start until the error was corrected.
    causes:
      - cause: The file is missing or not readable by the service user.
        check: run `ls -l` on the path in `configFile`.
        if: {text: [no such file or directory, permission denied], not-text: [unable to load identity]}
      - cause: Typical YAML mistakes are a tab, bad indentation and a missing quote.
        resolved-meaning: The file was not valid YAML.
        confirmed-by: ['yaml: line']
      - cause: A certificate or key file is missing, as it is until the router is enrolled.
        if: {text: [unable to load identity … no such file or directory]}
      - cause: A setting is missing or has an invalid value.
        check: '`error` names the setting.'
      - cause: A setting has the wrong type, such as a quoted number.
        check: >-
          the router logs only `panic: interface conversion`, with both types, in `router/env.LoadConfigWithOptions`
          or `LoadEdgeConfigFromMap`.
      - {id: yaml-line, if: {text: ['yaml: line']}}
    steps:
      - repair: Correct {configFile|the config file} at or just before the line that the error names.
        command: '@edit-config ziti-router'
        run-on: the affected host
        for: yaml-line
      - repair: Correct the setting or path that the error names in {configFile|the config file}.
        command: '@edit-config ziti-router'
        run-on: the affected host
        for: not yaml-line
      - repair: Start the router if it has not restarted automatically.
        command: '@start ziti-router'
        run-on: the affected host
        for: any
      - confirm: Confirm that the router stays up.
        command: '@status ziti-router'
        expect: >-
          it is still running after a minute. Otherwise, compare the file with the output of `ziti create config
          router edge --routerName example`.
        run-on: the router's host
    see-also: The router exits before logging `starting ziti router`.
    samples:
      match:
        - '{"arch":"amd64","configFile":"/etc/ziti/router1/router.yml","error":"unable to load identity (open /etc/ziti/router1/cert.pem: no such file or directory)","file":"github.com/openziti/ziti/ziti/run/run_router.go:69","func":"github.com/openziti/ziti/ziti/run.(*RouterAction).Run","level":"error","msg":"error loading ziti router config","os":"linux","time":"2026-11-22T20:02:53.424Z","version":"v1.6.8"}'
        - '{"configFile":"/etc/ziti/router1/router.yml","error":"yaml: line 3: did not find expected key","level":"fatal","msg":"error loading ziti router config","time":"2026-11-22T20:02:53.424Z"}'
      no-match:
        - '{"arch":"amd64","error":"yaml: line 3: did not find expected key","file":"github.com/openziti/ziti/ziti/controller/run.go:56","func":"github.com/openziti/ziti/ziti/controller.run","level":"error","msg":"error starting ziti-controller","os":"linux","time":"2026-11-22T19:50:32.621Z","version":"v0.0.0"}'

  - id: router-side-config-panic
    title: 'Router panicked at startup: invalid configuration'
    category: routers
    severity: critical
    when:
      - {msg: {prefix: 'panic: '}, frames: 'router/env.LoadConfig'}
      - {msg: {prefix: 'panic: '}, frames: 'ziti/router.LoadConfig'}
      - {msg: {prefix: 'panic: '}, frames: {regex: '^github\.com/openziti/ziti/(v2/)?ziti/(run\.\(\*RouterAction\)\.Run|router\.run)(\n|$)'}, hint: 'goroutine '}
      - {msg: {prefix: 'panic: '}, frames: '.(*enrollEdgeRouterAction).enrollEdgeRouter'}
    effect: panicked
    meaning: >-
      The router reports a configuration error as a Go panic and exits. The message after `panic:` identifies the
      problem; the stack trace does not indicate a bug.
    causes:
      - The configuration file has an invalid setting, which the message names.
      - cause: A required file is missing, or the router has not been enrolled.
        confirmed-by: [no such file or directory]
      - cause: A value is empty or has the wrong type.
        confirmed-by: [interface conversion]
      - cause: 'The file does not have `v: 3` at the top.'
        confirmed-by: [config version mismatch]
    remedy: Correct the configuration, then restart the router. If the panic names no setting, review the last edit.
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
      no-match:
        - |-
          panic: runtime error: invalid memory address or nil pointer dereference
          [signal SIGSEGV: segmentation violation code=0x1 addr=0x0 pc=0x16a9fd9]

          goroutine 77 [running]:
          github.com/openziti/ziti/router/xgress_edge.(*edgeClientConn).processConnect(0xfcd39ba80f0)
          	github.com/openziti/ziti/router/xgress_edge/listener.go:164 +0xd73

  - id: router-side-panic-recovered
    title: Router recovered from a panic in a worker
    category: routers
    severity: error
    program: router
    operation: run a router
    when:
      - {msg: panic during xgress dial}
      - {msg: panic during link dial}
      - {msg: panic during terminator validation operation}
      - {msg: panic during rate limited operation}
      - {msg: panic during router data model event}
    capture: [error, backtrace]
    meaning: >-
      A bug aborted one operation, such as a dial, terminator validation or a router data model update. The router kept
      running, but that operation was lost.
    causes:
      - cause: The router has a bug.
        check: the `error` and `backtrace` fields show where it panicked.
      - {id: router-data-model, if: {text: [router data model event]}}
    steps:
      - recipe: recipe-resync-router-model
        with: {router: '{node.routerId}'}
        for: router-data-model
      - prevent: Upgrade the router. If it already runs the latest version, report the bug with the backtrace.
        upgrades: router
        run-on: the router's host
        warning: upgrading restarts the router and drops all of its connections.
      - confirm: Confirm that the panic does not recur.
    see-also: After `panic during xgress dial`, the controller logs `timeout creating routes` for the same dial.
    samples:
      match:
        - '{"backtrace":"goroutine 77 [running]:\n","error":"runtime error: invalid memory address or nil pointer dereference","file":"github.com/openziti/ziti/router/handler_ctrl/bind.go:61","func":"github.com/openziti/ziti/router/handler_ctrl.NewBindHandler.func1","level":"error","msg":"panic during xgress dial","time":"2026-11-22T20:02:53.029Z"}'
        - '{"backtrace":"goroutine 77 [running]:\n","error":"runtime error: index out of range","level":"error","msg":"panic during link dial","time":"2026-11-22T20:02:53.029Z"}'
        - '{"backtrace":"goroutine 77 [running]:\n","error":"runtime error: index out of range","level":"error","msg":"panic during terminator validation operation","time":"2026-11-22T20:02:53.029Z"}'
        - '{"backtrace":"goroutine 77 [running]:\n","error":"runtime error: index out of range","level":"error","msg":"panic during rate limited operation","time":"2026-11-22T20:02:53.029Z"}'
        - '{"backtrace":"goroutine 77 [running]:\n","error":"runtime error: index out of range","level":"error","msg":"panic during router data model event","time":"2026-11-22T20:02:53.029Z"}'
      no-match:
        - '{"backtrace":"goroutine 77 [running]:\n","error":"runtime error: index out of range","file":"github.com/openziti/ziti/controller/network/network.go:211","func":"github.com/openziti/ziti/controller/network.NewNetwork.func1","level":"error","msg":"panic during message send to router","time":"2026-11-22T20:02:53.029Z"}'

  - id: router-side-stopped
    title: Router shut down cleanly
    category: routers
    severity: warning
    when:
      - {msg: '{quote:router-stopping}'}
      - {msg: {is: '{quote:forwarder-exited}'}, func: 'router/forwarder.(*'}
      - {msg: '{quote:accept-failed}', text: (closed), func: xgress_edge}
      - {msg: {is: exiting}, func: xgress_edge.(*Acceptor).Run}
    effect: router-stopping
    harmless-note: These messages are part of a clean shutdown, even those logged as errors.
    meaning: The router received a stop signal and closed its components in order.
    causes:
      - An operator or systemd stopped the router; the preceding lines show the signal.
    remedy: Take no action if the shutdown was intended.
    samples:
      match:
        - '{"file":"github.com/openziti/ziti/router/router.go:301","func":"github.com/openziti/ziti/router.(*Router).ListenForShutdownSignal","level":"info","msg":"shutting down ziti router","time":"2026-11-22T20:03:23.195Z"}'
        - '{"file":"github.com/openziti/ziti/router/forwarder/faulter.go:126","func":"github.com/openziti/ziti/router/forwarder.(*Faulter).run","level":"error","msg":"exited","time":"2026-11-22T20:03:23.196Z"}'
        - '{"file":"github.com/openziti/ziti/router/xgress_edge/accept.go:231","func":"github.com/openziti/ziti/router/xgress_edge.(*Acceptor).Run","level":"error","msg":"error accepting (closed)","time":"2026-11-22T20:03:23.203Z"}'
        - '{"file":"github.com/openziti/ziti/router/xgress_edge/accept.go:233","func":"github.com/openziti/ziti/router/xgress_edge.(*Acceptor).Run","level":"warning","msg":"exiting","time":"2026-11-22T20:03:23.203Z"}'
      no-match:
        - '{"file":"github.com/openziti/channel/v3@v3.0.5/accept_dispatcher.go:65","func":"github.com/openziti/channel/v3.(*UnderlayDispatcher).Run","level":"warning","msg":"exited","time":"2026-11-22T19:49:37.941Z"}'
        - '{"file":"github.com/openziti/ziti/ziti/run/run_controller.go:117","func":"github.com/openziti/ziti/ziti/run.(*ControllerAction).waitForShutdown","level":"info","msg":"shutting down ziti-controller","time":"2026-11-22T20:08:22.782Z"}'
