# Routers that cannot reach a controller.
version: 1

signatures:
  - id: router-cannot-reach-controller
    aliases: [router-side-connect-failed]
    title: Router cannot connect to a controller
    headline: 'Router cannot connect to {peers}: {error}'
    resolved-headline: 'Router could not connect to {peers} for {duration}: {error}'
    category: routers
    severity: error
    logged-by: dialer
    program: router
    operation: connect to a controller
    texts:
      - {text: unable to connect controller, quote: connect-failed} # router/env/ctrls.go
      - error connecting ctrl (%s) # router/env/ctrls.go
      - {text: 'reconnection attempt [#%s] failed (%s)', quote: reconnect-failed} # channel/reconnecting_dialer.go
      - {text: 'hello attempt [#%s] failed (%s)', quote: hello-failed} # channel/reconnecting_dialer.go
    when: # channel/impl.go, from 2.1.0. In 2.0, this message only means that the channel had closed meanwhile.
      - {msg: '{quote:router-side-underlay-late}', _context: {prefix: 'ch{ctrl/'}, error: {not: not accepted}}
    capture:
      endpoint: [endpoint, {field: _context, regex: ' @(\S+)$'}]
      ctrlId: [ctrlId, {field: _context, regex: '^ch\{ctrl/([^}]+)'}]
      detail: detail
      error: error
      _context: _context
    harmless-note: >-
      This is expected while a controller restarts. If it persists in an HA cluster, circuits created by the
      unreachable controller cannot use this router.
    retried: {limit: 10m, subject: [endpoint]}
    meaning: Without a control channel, the controller cannot route new circuits through this router.
    resolved-meaning: During the outage, the controller could not route new circuits through the router.
    causes:
      - cause: >-
          Connection refused means that the address is reachable, but that nothing accepts connections on that port.
        resolved-meaning: The address was reachable, but nothing accepted connections on that port.
        if: {text: [connection refused], not-text: [lookup], state: connect-fails}
      - cause: No response arrives from that address.
        resolved-meaning: No response arrived from that address.
        if: {text: [i/o timeout, no route to host], not-text: [lookup], state: connect-fails}
      - id: eof
        cause: >-
          The connection was accepted and then closed. If the controller closed it, its log has the reason, such as a
          router that is unknown or disabled, or a certificate that has expired or changed.
        resolved-meaning: >-
          The connection was accepted and then closed. If the controller closed it, its log has the reason. Otherwise, a
          proxy did.
        check: >-
          at the same time, the controller logs `connection handler error`, `unknown/unenrolled router`, `router
          fingerprint mismatch` or `router disabled`.
        if: {text: [EOF, connection reset by peer]}
      - cause: The controller's server certificate, or a CA in its chain, is past its expiry date.
        resolved-meaning: The controller's server certificate, or a CA in its chain, was past its expiry date.
        check: compare `current time` in the error with the real time.
        if: {text: [is after], state: tls-fails}
      - cause: By the router's clock, the controller's certificate is not valid yet.
        resolved-meaning: By the router's clock, the controller's certificate was not valid yet.
        check: compare `current time` in the error with the real time.
        if: {text: [is before], state: tls-fails}
      - cause: The router dials an address that the controller's server certificate does not list.
        resolved-meaning: The router dialed an address that the controller's server certificate did not list.
        if: {text: [certificate is valid for, valid for any names, contain any IP SANs], state: tls-fails}
      - cause: The router could not verify the controller's server certificate.
        check: inspect the chain with `openssl s_client -connect <host>:<port> -alpn ziti-ctrl -showcerts </dev/null`.
        if: {text: [x509], not-text: [is after, is before, certificate is valid for, valid for any names, contain any IP SANs], state: tls-fails}
      - cause: Two connection attempts overlapped, and the control channel is already up.
        check: the error does not recur for this endpoint.
        if: {text: [already connected on another channel, duplicate channel]}
      - id: does-not-support
        cause: The router runs 2.x but the controller runs 1.x. Controllers must be upgraded first.
        check: run `ziti version` on both hosts.
        if: {text: [does not support JWT format legacy sessions]}
      - {id: refused, if: {text: [connection refused]}}
      - {id: lookup, if: {text: [lookup]}}
      - {id: not-a-rejection, if: {text: [x509, dial tcp, already connected, duplicate channel, JWT format legacy sessions]}}
      - {id: answered, if: {text: [already connected, duplicate channel, JWT format legacy sessions]}}
    steps:
      - repair: Upgrade the controllers to 2.x, or return the router to 1.x.
        upgrades: controller
        upgrades-to: '2.0.9'
        for: does-not-support
      - repair: If the controller is not running, start it.
        command: '@start ziti-controller'
        run-on: the controller's host
        for: [refused, not lookup, connect-fails, stopped]
      - check: Check that the controller's port is reachable.
        command: '@test-port {.host,endpoint.host} {.port,endpoint.port}'
        expect: a successful connection. "Refused" means that nothing listens there, and a timeout suggests a firewall.
        run-on: the router's host
        for: [not eof or lookup or answered, connect-fails, any]
      - repair: >-
          If it is unreachable, start the controller's host if that is down, or open the port in the firewall. If the
          controller has moved, correct `ctrl.endpoint` and {node.endpointsFile|the router's saved endpoints file},
          which overrides it.
        command: '@change-config'
        for: [not eof or lookup or answered, connect-fails, any]
        risky: true
      - investigate: Find out why the controller rejected the connection.
        command: |-
          @log ziti-controller |
            @search-pattern 'handler error|fingerprint mismatch|router disabled|enrollment incomplete|unenrolled' |
            tail
        expect: a line from the same time, with the reason. No line suggests that a proxy closed the connection.
        run-on: the controller's host
        for: not not-a-rejection
      - case: the router is disabled
        repair: Enable it, unless it was disabled on purpose.
        command: ziti fabric update router {node.routerId|the router ID} --disabled=false
        for: not not-a-rejection
        risky: true
      - case: its certificate has expired
        repair: Rule out an expired signing CA, and re-enroll the router.
        command: zlog rules show recipe-enrol-router
        with: {router: '{node.routerId}', host: '{node.name}', expired: 'yes'}
        warning: this invalidates the router's certificate immediately.
        for: not not-a-rejection
        risky: true
      - case: its certificate is mismatched
        repair: Re-enroll the router.
        recipe: recipe-enrol-router
        with: {router: '{node.routerId}'}
        warning: >-
          this invalidates the router's certificate immediately. Do not re-enroll for a refused connection or a
          timeout.
        for: not not-a-rejection
        risky: true
      - case: it was deleted by mistake
        repair: Recreate the router and enroll it.
        command: zlog rules show recipe-recreate-router
        with: {host: '{node.name}'}
        warning: enrolling replaces the router's certificates and drops its connections.
        for: not not-a-rejection
      - confirm: Confirm that the router has connected.
        command: ziti fabric inspect connected-routers
        expect: the router in every controller's list.
    see-also: >-
      A saved endpoints file, named in `loading controller endpoints from`, overrides `ctrl.endpoint`; move it aside
      when you change the address. The router retries with a backoff of up to 5 minutes, and existing circuits keep
      working.
      `{quote:router-connected}` marks recovery. For the current state, run `ziti agent inspect
      router-controllers` on the router (2.0 and later) or `ziti fabric inspect router-controllers` (1.1.6 and later).
    samples:
      match:
        - '{"time":"2026-04-02T08:00:00.000Z","level":"error","msg":"dial of new underlay failed","func":"github.com/openziti/channel/v5.(*channelImpl).dialUnderlay","_context":"ch{ctrl/ctrl1}->u{classic}->i{ctrl1/aaaa}","underlayType":"ctrl.default","error":"dial tcp 192.0.2.1:6262: connect: connection refused"}'
      no-match:
        - '{"time":"2026-04-02T08:00:00.000Z","level":"error","msg":"dial of new underlay failed","func":"github.com/openziti/channel/v5.(*channelImpl).dialUnderlay","_context":"ch{l/6r5}->u{classic}->i{6r5/aaaa}","underlayType":"link.default","error":"EOF"}'
        - '{"time":"2026-04-02T08:00:00.000Z","level":"error","msg":"dial of new underlay failed","func":"github.com/openziti/channel/v5.(*channelImpl).dialUnderlay","_context":"ch{ctrl/ctrl1}->u{classic}->i{ctrl1/aaaa}","underlayType":"ctrl.default","error":"new underlay for ''aaaa'' not accepted: multi-channel is closed"}'

  - id: router-controller-address-unusable
    title: Router received an invalid controller endpoint
    category: routers
    severity: error
    program: router
    operation: connect to a controller
    texts:
      - controller has no endpoints, unable to connect # router/env/ctrls.go, from 2.0.0-pre4
      - unable to parse endpoint address, trying next # router/env/ctrls.go, from 2.0.0-pre4
      - unable to parse endpoint address, ignoring # router/env/ctrls.go, until 2.0.0-pre3
    capture: [ctrlId, endpoint, detail, error]
    meaning: >-
      A controller's endpoint address is empty or cannot be parsed. Unless that controller has another valid endpoint,
      the router cannot connect to it, and that controller's circuits cannot use this router.
    causes:
      - cause: A cluster member advertises a malformed address.
        check: run `ziti agent cluster list` on a controller and read the Address column.
      - cause: The router's endpoints file was edited manually.
        check: inspect the file named in `loading controller endpoints from`.
    steps:
      - check: Check the addresses of the cluster members.
        command: '@cluster list'
        expect: '`tls:<host>:<port>` for every member.'
        run-on: the controller's host
      - case: a member's address is wrong
        repair: >-
          Correct that member's `ctrl.options.advertiseAddress`, restart it, and record the new address in the cluster.
        command: zlog rules show recipe-move-member
        warning: the name must be in its certificate's SANs.
        cluster-warning: In a cluster, check before the restart that the other voters have quorum.
      - case: otherwise
        repair: >-
          Make sure that `ctrl.endpoint` is correct in the router's config. Then move the endpoints file aside and
          restart the router.
        command: |-
          @set-controller-endpoint &&
          @stop ziti-router &&
          @forget-endpoints;
          @start ziti-router
        run-on: the router's host
        warning: >-
          do not do this without a correct `ctrl.endpoint` in the configuration, or the router will have no controller
          to connect to. Restarting drops all of its connections.
      - confirm: Confirm that the router has connected.
        command: ziti fabric inspect connected-routers
        expect: the router in every controller's list.

  - id: controller-stopped-answering
    title: Controller stopped responding to the router's heartbeats
    resolved-headline: Controller did not respond to the router's heartbeats for {duration}
    category: routers
    severity: warning
    program: router
    operation: maintain a control channel
    texts:
      - {text: 'no heartbeat response from controller in time, closing control channel', quote: heartbeat-missed} # router/env/ctrl.go, from 2.0.4, until 2.0.6 and 2.1.0-pre2
      - error closing unresponsive control channel # router/env/ctrl.go, from 2.0.4
      - {text: 'no heartbeat response from controller in time, reconnecting control channel', quote: heartbeat-missed} # router/env/ctrl.go, from 2.0.7
      - {text: 'no heartbeat response from controller since reconnecting, closing control channel', quote: heartbeat-missed} # router/env/ctrl.go, from 2.0.7
      - error reconnecting unresponsive control channel # router/env/ctrl.go, from 2.0.7
    capture: [address, timeSinceLastResponse, error]
    harmless-note: One occurrence is expected when a controller's host goes down.
    retried: {limit: 10m, once: true}
    meaning: >-
      The controller did not respond within `ctrl.heartbeats.closeUnresponsiveTimeout` (30 seconds by default), so the
      router dropped the connection.
    resolved-meaning: The router closed the silent control channel, and later reconnected.
    causes:
      - cause: The controller's host is down or suspended, or the network path has failed.
        check: '`unable to connect controller` errors follow.'
      - cause: The controller is overloaded or hung.
        check: many routers log this in the same second.
      - cause: A firewall or NAT device silently dropped the connection.
        check: the connection always drops after the same interval.
    steps:
      - recipe: recipe-reach-controller
        with: {controller: '{.host}', control-port: '{.port}'}
    see-also: >-
      `{quote:router-connected}` marks recovery. Before 2.0.4, a router may keep a dead control channel
      for about 15 minutes without logging this message (openziti/ziti#4247).

  - id: router-gave-up-controller
    title: Router will not reconnect to a controller
    category: routers
    severity: info
    program: router
    texts:
      - {text: 'controller is no longer known, not reconnecting', level: info} # router/env/ctrls.go, from 2.0.4
    capture: [ctrlId]
    meaning: >-
      The control channel closed, and {ctrlId|the controller} is not in the router's list of controllers, so the router
      does not dial it again. That does no harm as the router shuts down, or if that controller dials the router.
    samples:
      match: ['{"ctrlId":"ctrl1","level":"info","msg":"controller is no longer known, not reconnecting"}']

  - id: saved-controller-list-unusable
    aliases: [router-side-endpoints-file]
    title: Router cannot use its controller endpoints file
    category: routers
    severity: warning
    program: router
    operation: update controller endpoints
    texts:
      - unable to read endpoints file, falling back to initial endpoints from config # router/router.go, from 1.3.2
      - unable to unmarshall endpoints file, falling back to initial endpoints from config # router/router.go, from 1.3.2
      - no controller endpoints found in [%s], consider deleting file # router/router.go, until 1.3.1
      - failed to initialize directory for endpoints file # router/router.go, from 1.4.0
      - {text: failed to initialize data directory, file: router/router.go, level: error} # until 1.3.3
    capture:
      dir: dir
      error: error
    meaning: >-
      The router saves the controllers' addresses in this file, and falls back to `ctrl.endpoint` if it is unreadable.
      It exits if the directory cannot be created or, in 1.3.1 and earlier, if the file is empty.
    causes:
      - cause: The file is empty or truncated, for example because the disk filled up.
        check: inspect the file named in `loading controller endpoints from`.
        if: {not-text: [failed to initialize]}
      - cause: The service account lacks permission to read the file or create the directory.
        check: run `ls -l` on the path.
        confirmed-by: [permission denied]
      - {id: no-directory, if: {text: [failed to initialize]}}
      - {id: bad-file, if: {text: [falling back, no controller endpoints found]}}
    steps:
      - repair: Create {dir|the directory}, make it writable by the service account and start the router.
        run-on: the router's host
        for: [not bad-file, any]
      - check: Confirm that the router's configuration has a correct `ctrl.endpoint`.
        command: "@search-config {.configuration|the configuration file} -n -A4 '^ctrl'"
        expect: '`tls:<host>:<port>`, with the controller''s current name and control port.'
        run-on: the router's host
      - repair: If another user owns the directory or file, give them back to the service account.
        command: '@repair-owner ziti-router'
        run-on: the router's host
        if: {unknown: .denied-file}
      - recipe: recipe-give-router-file
        with: {file: '{.denied-file}'}
        if: {known: .denied-file}
        for: not no-directory
      - recipe: recipe-give-router-file
        with: {file: '{.denied-file}'}
        if: {known: .denied-file.packaged}
        for: no-directory
      - repair: Let the router's user write to the volume.
        command: '@repair-owner ziti-router'
        run-on: the router's host
        if: {known: .denied-file, unknown: .denied-file.packaged, except-for: [package, docker, macos, windows]}
        for: no-directory
      - repair: >-
          If the file is corrupt, move it aside and restart the router, which recreates it from the controller's list.
        command: |-
          @stop ziti-router &&
          @forget-endpoints;
          @start ziti-router
        run-on: the router's host
        warning: >-
          do not do this without a correct `ctrl.endpoint` in the configuration, or the router will have no controller
          to connect to. Restarting drops all of its connections.
        for: not no-directory
      - confirm: Confirm that the router's next start does not log this error, and that it connects.
        command: ziti fabric inspect connected-routers
        expect: the router in every controller's list.

  - id: controller-list-not-saved
    aliases: [router-side-endpoints-file]
    title: Router cannot save its controller endpoints file
    category: routers
    severity: warning
    program: router
    operation: update controller endpoints
    texts:
      - unable to save updated controller details # router/router.go, from 2.0.0-pre4
      - unable to save updated endpoints file # router/router.go, from 1.4.0, until 2.0.0-pre3
      - unable to marshal updated controller endpoints to yaml # router/router.go, until 1.3.3
      - unable to write updated controller endpoints to file # router/router.go, until 1.3.3
    capture:
      error: error
    meaning: >-
      The updated controller list is held only in memory. After a restart, the router will use the old endpoints and
      cannot connect if none of them still works.
    causes:
      - cause: The service account lacks permission to write the file or its directory.
        if: {text: [permission denied], known: .denied-file, unknown: .denied-file.packaged}
      - cause: >-
          The service account lacks write permission, or the disk is full or read-only, as with a read-only
          configuration mount in a container.
        check: run `ls -l` and `df -h` on the path in `error`.
    steps:
      - check: Check for free space, and who owns the router's files.
        command: '@df -h; @list-data ziti-router'
        expect: free space, and files that belong to the service account. If the disk is full, make room.
        run-on: the router's host
        if: {unknown: .denied-file}
      - check: Check who has access to the file.
        command: '@trace-path {.denied-file}'
        expect: the owner and mode of the file, and of each directory above it.
        run-on: the router's host
        if: {known: .denied-file}
      - repair: If another user owns the files, give them back to the service account.
        command: '@repair-owner ziti-router'
        run-on: the router's host
        if: {unknown: .denied-file}
      - recipe: recipe-give-router-file
        with: {file: '{.denied-file}'}
        if: {known: .denied-file}
      - repair: >-
          If the file cannot be made writable, point `ctrl.endpointsFile` at a writable path and restart the router.
        command: '@edit-config ziti-router && @restart ziti-router'
        run-on: the router's host
        warning: >-
          restarting drops all connections through this router. If the configuration has no `ctrl.endpoint`, copy the
          current file to the new location first, or the router will have no controller.
        versions: '>=1.4'
      - repair: If the directory cannot be made writable, point `ctrl.dataDir` at a writable one and restart the router.
        command: '@edit-config ziti-router && @restart ziti-router'
        run-on: the router's host
        warning: >-
          restarting drops all connections through this router. If the configuration has no `ctrl.endpoint`, copy the
          current file to the new location first, or the router will have no controller.
        versions: <1.4
      - confirm: After the router's next start, confirm that it does not log this error again.

recipes:
  - id: recipe-reach-controller
    title: Restore a router's connection to a controller
    purpose: repair
    summary: Find out whether the controller is down, unreachable or rejecting the router, which redials automatically.
    steps:
      - check: >-
          Test the controller's control port. Its address is in the router's endpoints file or, without one, under
          `ctrl:` in its config.
        command: '@test-port {controller|the controller hostname} {control-port|its control port}'
        expect: a connection, a refusal or a timeout.
        run-on: the router's host
      - case: the connection is refused
        repair: Start the controller. If it is already running, correct the address or the firewall rule.
        command: '@start ziti-controller'
        run-on: the controller's host
      - case: the test fails in another way
        repair: >-
          Bring the controller's host back online, or restore the DNS record, route or firewall rule for that address.
      - case: it connects
        repair: Diagnose the controller's log for a rejection, a hang or an overload, and follow that answer.
        command: '@log-recent ziti-controller 1h | zlog'
        run-on: the controller's host
      - confirm: Confirm that the router has connected.
        command: ziti fabric inspect connected-routers
        expect: the router in every controller's list.
