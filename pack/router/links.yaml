# Links between routers.
version: 1

signatures:
  - id: link-address-told
    title: Router received a link address update for a known link
    category: routers
    severity: info
    program: router
    when:
      - {msg: {is: link already known}}
    capture:
      key: linkKey
      router: routerId
      ip: {field: address, regex: '^\w+:([0-9.]+|net-\d+\.ip-\d+):\d+$'} # also matches the redacted form
    meaning: >-
      The controller resent the link listener address of {router|another router}. In 1.6.6 and earlier, the router
      ignores a changed address and keeps dialing the old one.
    samples:
      match:
        - '{"address":"tls:192.0.2.40:6000","file":"github.com/openziti/ziti/router/link/link_events.go:123","func":"github.com/openziti/ziti/router/link.(*linkDestUpdate).ApplyListenerChanges","level":"info","linkKey":"default->tls:r9Kd->default","msg":"link already known","routerId":"r9Kd","time":"2026-11-22T20:02:53.424Z"}'
      no-match:
        - '{"address":"tls:192.0.2.40:6000","file":"github.com/openziti/ziti/router/link/link_events.go:120","func":"github.com/openziti/ziti/router/link.(*linkDestUpdate).ApplyListenerChanges","level":"info","linkKey":"default->tls:r9Kd->default","msg":"new potential link","routerId":"r9Kd","time":"2026-11-22T20:02:53.424Z"}'

  - id: link-dial-fails
    aliases: [router-side-link-failed]
    title: Router cannot establish a link
    resolved-headline: '{subject|The router} could not establish a link to {peers} for {duration}: {error}'
    category: routers
    severity: error
    logged-by: dialer
    program: router
    operation: establish a link
    texts:
      - error dialing link # router/link/link_registry.go
      - error dialing outgoing link [l/%s@%s] # router/xlink_transport/dialer.go, from 0.32.0
      - error parsing link address [%s] # router/xlink_transport/dialer.go
      - error accepting link [l/%s@%s] # router/xlink_transport/dialer.go, from 0.32.0
    capture:
      key: key
      target: {field: key, regex: '->\w+:([\w.-]+?)->'}
      linkId: linkId
      iteration: iteration
      error: error
      dialled: {field: error, regex: 'dial tcp ([0-9.]+|net-\d+\.ip-\d+):'}
      address: {field: error, regex: 'dial tcp (\S+:\d+): '}
    harmless-note: >-
      This is expected while the peer restarts. If the two routers can reach each other through a third, dials still
      succeed over a longer path.
    retried: {limit: 10m, once: true, subject: [target]}
    meaning: Circuits cannot use the link to {.peer|a peer router} until a dial succeeds.
    resolved-meaning: Circuits could not use the link to {.peer|a peer router} during the outage.
    causes:
      - id: malformed
        cause: The peer advertises a malformed link address.
        if: {text: [error parsing link address … not parsed]}
      - id: no-network-interface
        cause: The interface or address in this router's `link.dialers.bind` no longer exists.
        if: {text: [no network interface found]}
      - cause: The peer router is down or restarting.
        check: review the Online column of `ziti fabric list routers 'limit none'`.
        if: {state: connect-fails}
      - cause: The peer's advertised address is unreachable because it is private, firewalled or not port-forwarded.
        check: >-
          find the address in the Listeners column of `ziti fabric list routers`, or in `new potential link` with the
          same `linkKey`.
        after: [link-address-changed]
        if: {state: connect-fails}
      - id: eof
        cause: >-
          The remote end closed the connection, as a router does with a dial that is meant for another router or that it
          cannot verify. So does a proxy that does not forward it.
        resolved-meaning: >-
          The remote end closed the connection, as a router does with a dial that it does not accept, and a proxy with
          one that it does not forward.
        check: at the same time, the peer logs `router id mismatch`, `unable to verify` or `connection handler error`.
        if: {text: [EOF, connection reset by peer]}
      - id: expired
        cause: The server certificate of that router, or a CA in its chain, is past its expiry date.
        resolved-meaning: The server certificate of that router, or a CA in its chain, was past its expiry date.
        check: compare `current time` in the error with the real time.
        if: {text: [is after], state: tls-fails}
      - cause: This router could not verify the peer's certificate.
        check: inspect the chain with `openssl s_client -connect <host>:<port> -alpn ziti-link -showcerts </dev/null`.
        if: {text: [x509], not-text: [is after], state: tls-fails}
      - cause: The routers share a link group but are not meant to link.
        check: compare `groups` under `link.dialers` and `link.listeners` on both routers.
    steps:
      - repair: Restore the interface or address named in the error; the router redials automatically.
        run-on: the router's host
        for: no-network-interface
      - recipe: recipe-served-certificate
        with: {expired: 'yes', port: '{.port}', peer: 'the router {target|at the other end}', peer-id: '{target}'}
        for: expired
      - check: Find the advertised address of {target|the peer router}.
        command: ziti fabric list routers 'limit none'
        expect: an address in the Listeners column that leads to that router, and that no other router has.
        for: eof
      - case: the address leads elsewhere
        repair: Correct the DNS record, the port forwarding or `link.listeners.advertise`, which needs a restart.
        command: '@set-link-listener'
        run-on: the other router's host
        warning: >-
          restarting drops that router's connections, and 1.4 and later exit if the address is not in its SANs. In 1.6.6
          and earlier, restart the routers that dial it too.
        for: eof
      - case: otherwise
        check: Read why the peer rejected the link.
        command: "@log ziti-router | @search-pattern 'router id mismatch|unable to verify|connection handler error' | tail"
        expect: >-
          a line with the reason; pipe it into zlog for the repair. If there is none, make the proxy or load balancer in
          front of that router pass TLS through unchanged.
        run-on: the other router's host
        for: eof
      - check: Look up the peer router.
        command: ziti fabric list routers 'id="{target|the ID of the peer router}"'
        expect: >-
          true under ONLINE, and an address under Listeners that this router can reach. Start the peer if it is
          offline.
        for: not eof or expired
      - check: Check that the advertised address is reachable.
        command: '@test-port {.host} {.port}'
        expect: a successful connection. "Refused" means that nothing listens there, and a timeout suggests a firewall.
        run-on: the router's host
        for: [connect-fails, not loopback, not malformed or eof]
      - case: the address is wrong
        repair: Correct `link.listeners.advertise` and restart the router.
        command: '@set-link-listener && @restart ziti-router'
        run-on: the other router's host
        warning: >-
          restarting drops that router's connections, and 1.4 and later exit if the address is not in its SANs. In 1.6.6
          and earlier, restart the routers that dial it too.
        for: not eof or expired
      - case: the routers should not link
        repair: Assign them different `groups` under `link.dialers` and `link.listeners`.
        command: '@edit-config ziti-router'
        run-on: both routers' hosts
        warning: each router also loses its links to every other router that shares no group with it.
        for: not eof or expired
      - case: the port is unreachable
        repair: Open or forward the link listener's port.
        run-on: the other router's host
        for: [not loopback, not malformed or no-network-interface or eof or expired, any]
        risky: true
      - confirm: Confirm that the link comes up. The next dial can take five minutes.
        command: ziti fabric list links 'true limit none'
        expect: a row with both routers and the status up.
    see-also: >-
      Retries back off from 5 seconds to 5 minutes, or to 1 hour while the peer is offline.
      `key` identifies the peer as DIALER->tls:ROUTERID->LISTENER, and `iteration` counts the retries.
      `{quote:link-up}` with the same router ID in `dest` marks recovery, and `ziti fabric inspect links` shows each
      router's view. Dials that need this link fail with `can't route from A -> B`. In 1.6.6 and earlier, routers dial
      an old address until restarted (openziti/ziti#3199).

  - id: link-heartbeat-missing
    title: Router link heartbeat timed out
    resolved-headline: Link heartbeats of {nodes|the router} timed out for {duration}
    class: silence
    category: routers
    severity: warning
    program: router
    operation: maintain a link
    texts:
      - heartbeat not received in time, link may be unhealthy # router/handler_link/bind.go
      - heartbeat not received in time, closing router link connection # router/handler_link/bind.go
      - error while closing router link connection # router/handler_link/bind.go
    capture: [channelId, error]
    harmless-note: >-
      This is expected when the peer loses power or connectivity. A link that was already replaced can log it about 30
      times.
    retried: {subject: [channelId]}
    meaning: >-
      No heartbeat response arrived for 30 seconds. Circuits on an unresponsive link stall, and it closes after a minute
      (`link.heartbeats.closeUnresponsiveTimeout`).
    resolved-meaning: The peer router's heartbeat responses stopped arriving, which stalled any circuits on that link.
    causes:
      - cause: The peer's host is down or suspended, or the network path has failed.
        check: find the link from `channelId` in `ziti fabric list links`.
      - cause: A firewall or NAT device silently dropped the connection.
      - cause: The link is too congested to deliver heartbeats.
        check: both routers are up, and `link.<link-id>.queue_time` is high in `ziti fabric inspect metrics`.
    steps:
      - check: Check whether the link is back up; routers re-establish links automatically.
        command: ziti fabric list links 'true limit none'
        expect: a row with both routers and the status up.
        for: no-link
      - check: If the link is still down, look up the peer router.
        command: ziti fabric list routers 'true limit none'
        expect: true under ONLINE, and its link address under Listeners. If it is offline, start it or its host.
      - check: If the peer is online, test the link address.
        command: '@test-port {.host} {.port}'
        expect: >-
          a successful connection. If it is refused or times out, restore the route or the firewall rule for that port.
        run-on: the dialing router's host
      - confirm: Confirm that the link comes up. The next dial can take five minutes.
        command: ziti fabric list links 'true limit none'
        expect: a row with both routers and the status up.
    see-also: '`link closed` follows, then `{quote:link-up}` on recovery.'

  - id: link-broken-off
    aliases: [router-side-link-failed]
    title: Router link failed
    resolved-headline: '{subject|The router} lost a link: {error}'
    category: routers
    severity: warning
    program: router
    operation: maintain a link
    texts:
      - link error, closing # router/handler_link/error.go
      - {text: error while closing link, file: router/handler_link/error.go, level: error}
    capture: [linkId, routerId, error]
    harmless-note: One occurrence is expected each time the peer router restarts.
    retried: {limit: 10m, once: true}
    meaning: A write to an active link failed, so the router closed the link, which interrupted its circuits.
    resolved-meaning: A write to the link failed, so the router closed it, which interrupted its circuits.
    causes:
      - cause: The peer router may have stopped or restarted.
        check: read the log of the router in `routerId`.
        confirmed-by: [broken pipe, EOF]
      - cause: The peer router or the network failed, or a firewall dropped the connection.
        confirmed-by: [connection reset by peer, timed out]
      - cause: This router closed the link itself.
        if: {text: [use of closed network connection]}
    steps:
      - check: Check whether the link is back up; routers redial automatically.
        command: ziti fabric list links 'true limit none'
        expect: a row with both routers and the status up.
        for: no-link
      - repair: >-
          If the link is down or keeps failing, test the peer's link port. `ziti fabric list routers` shows it under
          Listeners.
        command: '@test-port {.link-host|the link address} {.link-port|its port}'
        expect: >-
          a successful connection. If it is refused, start the peer; if it times out, restore the route or firewall
          rule.
        run-on: the dialing router's host
      - confirm: Confirm that the link comes up. The next dial can take five minutes.
        command: ziti fabric list links 'true limit none'
        expect: a row with both routers and the status up.
    see-also: '`link closed` follows.'

  - id: link-dialled-to-wrong-router
    title: 'Link dial reached the wrong router: router ID mismatch'
    category: routers
    severity: warning
    states-cause: true
    program: router
    operation: establish a link
    texts:
      - router id mismatch on incoming link dial, dropping link connection # router/xlink_transport/connect.go, from 1.7.0
      - {text: 'received a link dial meant for a different router: ''%s'', closing connection', values: [dialedRouterId]} # router/xlink_transport/connect.go, from 1.7.0
    capture: [routerId, dialedRouterId]
    harmless-note: This is expected for a few minutes after addresses are reassigned.
    retried: {limit: 10m}
    meaning: >-
      A peer dialed {dialedRouterId|a different router} but reached {routerId|this one} instead. The dial was rejected,
      so the intended link was not established.
    causes:
      - cause: Two routers advertise the same address, for example one public IP with a single forwarded port.
        check: compare `link.listeners.advertise` on both routers.
      - cause: The intended router's address now points to this router.
        check: review DNS records and port forwarding.
      - cause: This router was enrolled under a new ID, and its peers still dial the old ID.
        check: >-
          `ziti fabric list routers 'limit none'` shows the old router as offline.
    steps:
      - check: Find the address of {dialedRouterId|the intended router} in the Listeners column.
        command: ziti fabric list routers 'limit none'
        expect: an address that no other router has, and that leads to that router's host.
      - case: an offline router with the same address has been decommissioned
        repair: Delete it.
        command: ziti edge delete edge-router {.old-router-id|the ID of the old router}
        warning: >-
          this cannot be undone. A router that is still running will be locked out, and the services that it hosts
          will go down.
        risky: true
      - case: the address is right but leads to the wrong host
        repair: Correct its DNS record or port forwarding.
      - case: otherwise
        repair: Set `link.listeners.advertise` to the router's own address, and restart it.
        command: '@set-link-listener && @restart ziti-router'
        run-on: '{dialedRouterId|the intended router}'
        warning: restarting drops that router's connections, and 1.4 and later exit if the address is not in its SANs.
      - confirm: Confirm that the link comes up. The next dial can take five minutes.
        command: ziti fabric list links 'true limit none'
        expect: a row with both routers and the status up.
    see-also: The dialing router logs `error dialing link` with `EOF`.

  - id: link-not-accepted
    aliases: [router-side-link-failed]
    title: Router rejected an incoming link
    category: routers
    severity: warning
    program: router
    operation: establish a link
    texts:
      - failure accepting link channel %s with mult-underlay # router/xlink_transport/listener.go, from 1.6.6
      - error creating link channel # router/xlink_transport/listener.go, from 0.32.0
      - unable to verify link [%s] # router/handler_link/bind.go
      - unable to verify link %s, no controller available # router/handler_link/bind.go
      - unable to verify router %s for link %s # router/handler_link/bind.go
      - unable to verify router for link %s # router/handler_link/bind.go, from 1.6.20
      - error binding link channel # router/xlink_transport/listener.go
      - error accepting incoming Xlink # router/xlink_transport/listener.go
      - error closing partial split link # router/xlink_transport/listener.go, from 0.32.1
    capture: [error, linkId, routerId, routerVersion, connId]
    harmless-note: This is expected for a few seconds while either router or the controller starts.
    retried: {limit: 10m}
    meaning: >-
      A peer router dialed this one, but link setup failed. The router must verify each dialing peer with a controller
      before it accepts the link.
    causes:
      - id: no-controller
        cause: This router is not connected to any controller.
        check: it also logs `unable to connect controller`.
        if: {text: [no controller available]}
      - cause: The controller does not recognize the dialing router or its certificate.
        check: the controller logs `router verification failed`.
        if: {text: [unable to verify link], not-text: [no controller available]}
      - cause: The controller did not respond within 10 seconds, or the control channel closed.
        if: {text: [unable to verify router … for link], not-text: [unable to verify router for link]}
      - cause: The link listener had just closed, or the peer disconnected.
        confirmed-by: [link listener is closed, EOF]
    steps:
      - recipe: recipe-reach-controller
        for: no-controller
      - check: Check whether the link is up now; the peer redials automatically.
        command: ziti fabric list links 'true limit none'
        expect: a row with both routers and the status up.
        for: no-link
      - check: If the link is still down, check whether a controller rejected the peer's certificate.
        command: "@log ziti-controller | @search-pattern 'router verification failed|fingerprint mismatch' | tail"
        expect: a line with the peer's ID if it was rejected.
        run-on: the controller's host
        for: not no-controller
      - case: a controller rejected it
        repair: Re-enroll the peer, or stop it if it does not belong to this network.
        command: zlog rules show recipe-enrol-router
        warning: re-enrolling invalidates the peer's certificate, and stopping it drops all of its connections.
        risky: true
        for: not no-controller
      - case: otherwise
        repair: Check this router's control channel, without which it cannot verify a peer.
        command: zlog rules show recipe-reach-controller
        for: not no-controller
      - confirm: Confirm that the link comes up. The next dial can take five minutes.
        command: ziti fabric list links 'true limit none'
        expect: a row with both routers and the status up.
    see-also: The dialing router logs `error dialing link` or sees the link close immediately.

  - id: link-news-not-sent-by-router
    title: Router failed to report its links after reconnecting
    category: routers
    severity: warning
    program: router
    operation: establish a link
    texts:
      - gave up announcing link states after reconnect; this controller cannot route over or prune this router's links until it reconnects # router/link/link_registry.go, from 2.0.4, until 2.0.7
      - failed to send router links on reconnect # router/link/link_registry.go, until 1.6.21 and 2.0.7
    capture: [ctrlId, error]
    harmless-note: In 2.0.4 to 2.0.7, `failed to send` is harmless unless `gave up` follows.
    harmless:
      - {when: {msg: failed to send router links on reconnect}, without: [link-news-not-sent-by-router], within: 10m}
    retried: {}
    meaning: >-
      {ctrlId|A controller} missed a link update, so it may ignore working links or route over dead ones. The router does
      not keep retrying, which is a known bug (openziti/ziti#4453), fixed in 1.6.22 and 2.0.8.
    causes:
      - cause: The control channel was congested or dropped again immediately.
        check: look for `unable to connect controller` or `disconnected` nearby.
    steps:
      - check: Check whether the controller is missing any of the router's links.
        command: ziti fabric validate router-links 'id="{node.routerId|the ID that ziti fabric list routers shows}"'
        expect: no errors if the routers and the controller agree on the links.
      - repair: If links are missing, restart the router during a quiet period so that it reports them again.
        command: '@restart ziti-router'
        run-on: the router's host
        warning: restarting drops all connections through this router.
      - confirm: Repeat the validation, and confirm that it reports no errors.

  - id: link-dial-queue-full
    title: Router could not queue a link dial
    category: routers
    severity: warning
    program: router
    operation: establish a link
    texts:
      - unable to queue link dial, see pool error # router/link/link_registry.go
    capture: [key, linkId, iteration, error]
    harmless-note: This is expected for a few minutes after startup in a large network.
    harmless:
      - {start: 10m}
    retried: {}
    meaning: Too many link dials were in progress, so the router deferred this one for a retry.
    causes:
      - cause: Dials to many slow or unreachable routers are piling up.
        check: count the `error dialing link` messages.
    steps:
      - case: some routers cannot or need not link
        repair: Give them different `groups` under `link.dialers` and `link.listeners`, and restart them.
        command: '@edit-config ziti-router'
        run-on: the routers' hosts
        warning: routers that share no group lose their link, and restarting drops their connections.
      - case: otherwise
        repair: >-
          Raise `forwarder.linkDialQueueLength` (default 1000) and `forwarder.linkDialWorkerCount` (default 32), each to
          at most 10000. Then restart the router.
        command: '@edit-config ziti-router && @restart ziti-router'
        run-on: the router's host
        warning: restarting drops all connections through this router.
      - confirm: Ten minutes after the restart, confirm that the router no longer logs this error.

  - id: link-bookkeeping
    title: Cleanup of a closed or duplicate link
    category: routers
    severity: info
    program: router
    operation: establish a link
    texts:
      - unable to mark link as %s, link destination not present in registry # router/link/link_events.go, until 1.6.21 and 2.0.7
      - unable to mark link as %s, link state not present in registry # router/link/link_events.go, until 2.1.0-pre2
      - error closing link # router/link/link_events.go
      - error closing existing link # router/link/link_events.go, from 1.6.7
      - link was re-applied, should not happen, not making any changes # router/link/link_registry.go, from 0.32.1
      - error closing duplicate link # router/link/link_registry.go
      - error closing xlink listener # router/link/subsystem.go, from 2.1.0-pre2
      - error closing link after accept error # router/xlink_transport/dialer.go
      - closing dialed link, its destination is not present in registry # router/link/link_events.go, from 1.6.22 and 2.0.8
      - closing dialed link, its state is not present in registry # router/link/link_events.go, from 1.6.22 and 2.0.8
    capture: [linkId, linkKey, linkDest, ctrlId, error]
    meaning: The router hit a minor error while closing or replacing a link or a link listener.

  - id: link-report-not-delivered
    title: Router could not report a link change to a controller
    category: routers
    severity: info
    program: router
    operation: establish a link
    texts:
      - error sending link fault # router/handler_ctrl/dial.go, until 1.8.0-pre5
      - failed to notify of invalid link # router/forwarder/faulter.go
      - failed to send router fault when duplicate link detected # router/link/link_registry.go
      - error sending router link message # router/link/link_registry.go, until 2.1.0-pre2
      - error sending router link state message # router/link/link_registry.go, from 1.6.6
      - failed to queue send of router link state message # router/link/link_registry.go, from 1.6.6
      - timeout sending new router links # router/link/link_registry.go, from 0.32.0
      - timeout sending link fault # router/link/link_registry.go, from 0.32.0
      - link states not yet announced after reconnect, will retry # router/link/link_registry.go, from 1.6.22 and 2.0.8
      - failed to send fault for closed detached link # router/link/link_registry.go, from 2.1.0-pre4
    capture: [linkId, ctrlId, error]
    harmless-note: This is expected while a controller restarts.
    meaning: >-
      The control channel was down or congested. The controller's link table can be stale until the router retries or
      reconnects.
    steps:
      - check: If this persists, check whether the router is connected to the controller in `ctrlId`.
        command: ziti fabric inspect connected-routers
        expect: the router's ID under each controller that it is connected to.
      - check: Once it is connected, validate the router's links against the controller.
        command: ziti fabric validate router-links 'id="{node.routerId|the ID that ziti fabric list routers shows}"'
        expect: no errors if the routers and the controller agree on the links.
    samples:
      match:
        - '{"ctrlId":"ctrl1","linkId":"5LXnjQEcgKMM2xT4BFj3pD","file":"github.com/openziti/ziti/v2/router/link/link_registry.go:847","level":"error","msg":"timeout sending link fault","time":"2026-11-22T20:02:53.424Z"}'

  - id: link-measurement-and-messages
    aliases: [queue-time-check-skipped]
    title: Router could not measure a link's queue time
    category: routers
    severity: info
    program: router
    operation: maintain a link
    texts:
      - {text: 'unable to check queue time, too many check already running', file: router/handler_link/bind.go, level: warning}
      - {text: unable to send queue time tracer, file: router/handler_link/bind.go, level: error}
    capture: [linkId, error]
    meaning: The router skipped one measurement. Repeated messages for one link indicate congestion.

  - id: link-message-malformed
    title: Router could not parse a message on a link
    category: routers
    severity: info
    program: router
    operation: maintain a link
    texts:
      - error unmarshalling ack # router/handler_link/ack.go
      - {text: error unmarshalling payload, file: router/handler_link/payload.go, level: error}
      - unexpected error marshalling control instance # router/handler_link/control.go
      - no circuit id in payload # router/metrics/peekhandler.go, from 1.1.17
      - Failed to unmarshal payload # router/metrics/peekhandler.go
    capture: [linkId, routerId, error]
    meaning: A payload, acknowledgment or control message was malformed, so it was dropped or left out of usage metrics.
    steps:
      - investigate: If this recurs, compare the versions of the routers at both ends of the link.
        command: ziti fabric list routers 'true limit none'
      - prevent: If both routers run the same version, report the message as a bug.
    samples:
      match:
        - '{"linkId":"5LXnjQEcgKMM2xT4BFj3pD","routerId":"r9Kd","file":"github.com/openziti/ziti/v2/router/handler_link/ack.go:49","level":"error","msg":"error unmarshalling ack","time":"2026-11-22T20:02:53.424Z"}'
