version: 1

signatures:
  - id: link-address-told
    title: The controller told the address of another router's links
    category: routers
    severity: info
    program: router
    when:
      - {msg: {is: link already known}}
    capture:
      key: linkKey
      router: routerId
      ip: {field: address, regex: '^\w+:([0-9.]+|net-\d+\.ip-\d+):\d+$'} # also as zlog redacts it
    meaning: >-
      The controller repeats the link address of the router in `routerId`. Up to 1.6.6 an address that differs from the
      one known before is not used: this router keeps dialling the old one.
    samples:
      match:
        - '{"address":"tls:192.0.2.40:6000","file":"github.com/openziti/ziti/router/link/link_events.go:123","func":"github.com/openziti/ziti/router/link.(*linkDestUpdate).ApplyListenerChanges","level":"info","linkKey":"default->tls:r9Kd->default","msg":"link already known","routerId":"r9Kd","time":"2026-11-22T20:02:53.424Z"}'
      other:
        - '{"address":"tls:192.0.2.40:6000","file":"github.com/openziti/ziti/router/link/link_events.go:120","func":"github.com/openziti/ziti/router/link.(*linkDestUpdate).ApplyListenerChanges","level":"info","linkKey":"default->tls:r9Kd->default","msg":"new potential link","routerId":"r9Kd","time":"2026-11-22T20:02:53.424Z"}'

  - id: link-dial-fails
    was: [router-side-link-failed]
    title: Two routers cannot build a link
    category: routers
    severity: error
    program: router
    attempt: build a link
    texts:
      - error dialing link # router/link/link_registry.go
      - error dialing outgoing link [l/%s@%s] # router/xlink_transport/dialer.go, from 0.32.0
      - error parsing link address [%s] # router/xlink_transport/dialer.go
      - error accepting link [l/%s@%s] # router/xlink_transport/dialer.go, from 0.32.0
    capture:
      key: key
      linkId: linkId
      iteration: iteration
      error: error
      dialled: {field: error, regex: 'dial tcp ([0-9.]+|net-\d+\.ip-\d+):'}
      address: {field: error, regex: 'dial tcp (\S+:\d+): '}
    normal: >-
      While the other router restarts. Also permanently, if the two reach each other over a third router: then the path is
      longer, and dials do not fail.
    harmless:
      - {works: 10m, lasts: 10m}
    meaning: >-
      This router tried to build a link to another router and failed. `key` has the form DIALLER->tls:ROUTERID->LISTENER,
      with the id of the other router in the middle; `iteration` counts the attempts. It tries again by itself, after 5
      seconds at first and up to every 5 minutes, or up to every hour while the controller reports that router as offline.
    causes:
      - cause: the other router is down or restarting
        check: ziti fabric list routers (column Online)
      - cause: >-
          the address that the other router announces cannot be reached from here: private address, firewall, port not
          forwarded
        check: >-
          `new potential link` has `address` for the same `linkKey`; ziti fabric list routers (column Listeners) shows the
          announced address
      - cause: >-
          `EOF` or `connection reset by peer`: the other router closed the connection: the address leads to a wrong
          router, or it could not verify this one
        check: 'the other router''s log at that second: `router id mismatch`, `unable to verify`, `connection handler error`'
      - cause: '`x509:` in `error`: this router does not accept the other one''s certificate'
        check: openssl s_client -connect HOST:PORT -showcerts </dev/null
      - cause: the two routers were never meant to have a link, but are in the same link group
        check: '`groups` in `link.dialers` and `link.listeners` of both'
    steps:
      - do: See whether the other router is online, and which address it announces (column Listeners).
        command: ziti fabric list routers
        machine: any machine where you are logged in
      - do: If it is online, see whether that address can be reached.
        command: nc -vz {.host} {.port}
        machine: the router's host
      - do: 'If not, open the port: firewall or port forwarding.'
        machine: the other router's host
      - do: If the address itself is wrong, correct `link.listeners.advertise` on the other router and restart that one.
        command: sudo systemctl restart ziti-router
        machine: the other router's host
        danger: >-
          All connections over that router end. Up to 1.6.6 the routers that dial it must be restarted, too, or they keep
          using the old address.
      - do: If the two should not have a link, give them different `groups` in `link.dialers` and `link.listeners`.
        machine: both routers' hosts
        danger: A router that shares no group with any other one has no link at all.
    beside: >-
      It is over with `link registered` for the same id in `dest`. What each router sees: ziti fabric inspect links. Dials
      that need this link fail with `can't route from A -> B`. Known defect: openziti/ziti#3199: up to 1.6.6 the other
      routers keep dialling an old address until they are restarted

  - id: link-heartbeat-missing
    title: The router at the other end of a link is silent
    category: routers
    severity: warning
    program: router
    attempt: keep a link
    texts:
      - heartbeat not received in time, link may be unhealthy # router/handler_link/bind.go
      - heartbeat not received in time, closing router link connection # router/handler_link/bind.go
      - error while closing router link connection # router/handler_link/bind.go
    capture: [channelId, error]
    normal: >-
      Once, when the other router's machine is switched off or its network breaks. Up to some thirty lines for an old link
      that was already replaced.
    harmless:
      - {lasts: 2m}
    meaning: >-
      The router at the other end of a link has not answered for 30 seconds. After a minute
      (`link.heartbeats.closeUnresponsiveTimeout`) the link is closed. Until then its connections hang; afterwards the
      controller moves them to another path, if there is one.
    causes:
      - cause: the other router's machine or the network between is down or suspended
        check: '`channelId` names the link; ziti fabric list links'
      - cause: a firewall or NAT silently dropped the connection
        check: always after the same time of little traffic
      - cause: the link is so full that the heartbeats do not get through
        check: both routers are up; ziti fabric inspect metrics (link.LINKID.queue_time)
    steps:
      - do: See which link it is and whether it is up. The routers build it again by themselves.
        command: ziti fabric list links
        machine: any machine where you are logged in
      - do: Look at the other router and at the network between the two.
        command: ziti fabric list routers
        machine: any machine where you are logged in
    beside: Then `link closed`, and `link registered` when it is back.

  - id: link-broken-off
    was: [router-side-link-failed]
    title: A link between two routers broke
    category: routers
    severity: warning
    program: router
    attempt: keep a link
    texts:
      - link error, closing # router/handler_link/error.go
      - {text: error while closing link, file: router/handler_link/error.go, level: error}
    capture: [linkId, routerId, error]
    normal: Once for each restart of the other router.
    harmless:
      - {works: 10m, lasts: 10m}
    meaning: >-
      A link broke while in use and is closed. The controller moves its connections to another path, if there is one; the
      router that dialled the link builds it again at once.
    causes:
      - cause: the other router was stopped or restarted
        check: '`EOF`; the log of the router in `routerId`'
      - cause: the network between broke, or a firewall cut the connection
        check: '`connection reset by peer` or `timed out`'
      - cause: this router closed the link itself, and the reader noticed it
        check: '`use of closed network connection`'
    steps:
      - do: See whether the link is back. If links break again and again, look at the network between the two routers.
        command: ziti fabric list links
        machine: any machine where you are logged in
    beside: Then `link closed`.

  - id: link-dialled-to-wrong-router
    title: A router reached this one instead of another
    category: routers
    severity: warning
    program: router
    attempt: build a link
    texts:
      - router id mismatch on incoming link dial, dropping link connection # router/xlink_transport/connect.go, from 1.7.0
      - 'received a link dial meant for a different router: ''%s'', closing connection' # router/xlink_transport/connect.go, from 1.7.0
    capture: [routerId, dialedRouterId]
    normal: For minutes after addresses were moved.
    harmless:
      - {lasts: 10m}
    meaning: >-
      Another router wanted a link to the router `dialedRouterId` but reached this one (`routerId`). The connection is
      refused, and those two get no link.
    causes:
      - cause: both routers announce the same address, for example behind one public IP with one forwarded port
        check: '`link.listeners.advertise` on both'
      - cause: an address that belonged to the other router now belongs to this one
        check: DNS and port forwarding
      - cause: this router was enrolled again under another id, and the others still know the old one
        check: ziti fabric list routers (the old one is offline)
    steps:
      - do: See which routers announce the same address (column Listeners).
        command: ziti fabric list routers
        machine: any machine where you are logged in
      - do: Give each router its own address or port in `link.listeners.advertise`, and restart the one that you changed.
        command: sudo systemctl restart ziti-router
        machine: the changed router's host
        danger: All connections over that router end.
      - do: Delete the old entry of a router only if that router is really gone.
        command: ziti edge delete edge-router {.old-router-id}
        machine: any machine where you are logged in
        danger: 'It cannot be undone: a router that still runs is locked out, and services hosted on it are lost.'
    beside: The dialling router writes `error dialing link` with `EOF`.

  - id: link-not-accepted
    was: [router-side-link-failed]
    title: A link from another router was not accepted
    category: routers
    severity: warning
    program: router
    attempt: build a link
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
      - error closing link after accept error # router/xlink_transport/dialer.go
    capture: [error, linkId, routerId, routerVersion, connId]
    normal: For some seconds while this router, the other one or the controller starts.
    harmless:
      - {works: 10m, lasts: 10m}
      - {lasts: 2m}
    meaning: >-
      Another router wanted a link to this one, and it was not accepted. Before it accepts a link, a router asks a
      controller whether the other one is genuine.
    causes:
      - cause: '`no controller available`: this router has no controller at the moment'
        check: '`unable to connect controller`'
      - cause: '`unable to verify link`: the controller does not know that router, or not with this certificate'
        check: 'controller: `router verification failed`'
      - cause: '`unable to verify router … for link`: the controller did not answer within 10 seconds'
        check: '`timeout` in `error`'
      - cause: the listener was just closed or the other side had gone
        check: '`link listener is closed`, `EOF`'
    steps:
      - do: 'See whether the link is up by now: the other router dials again.'
        command: ziti fabric list links
        machine: any machine where you are logged in
      - do: If not, see whether a controller refuses that router's certificate.
        command: journalctl -u ziti-controller | grep -E 'router verification failed|fingerprint mismatch' | tail
        machine: the controller's host
    beside: The dialling router writes `error dialing link`, or sees the link end at once.

  - id: link-news-not-sent-by-router
    title: A controller does not know all links of the router
    category: routers
    severity: warning
    program: router
    attempt: build a link
    texts:
      - gave up announcing link states after reconnect; this controller cannot route over or prune this router's links until it reconnects # router/link/link_registry.go, from 2.1.0-pre2
      - failed to send router links on reconnect # router/link/link_registry.go
    capture: [ctrlId, error]
    normal: From 2.1 on `failed to send` alone, if `gave up` does not follow.
    harmless:
      - {when: {msg: failed to send router links on reconnect}, without: [link-news-not-sent-by-router], within: 10m}
      - {lasts: 1m}
    meaning: >-
      After a reconnect the router could not tell the controller `ctrlId` which links it has. That controller does not use
      these links when it looks for a path, or still uses dead ones. `gave up` means that three attempts failed, and
      nothing more is tried until the next reconnect. Up to 2.0 there is one attempt only, and `failed to send` means that
      it is over.
    causes:
      - cause: the control connection is overloaded or broke again at once
        check: '`error`; `unable to connect controller` or `disconnected` nearby'
    steps:
      - do: See whether links are missing.
        command: ziti fabric validate router-links 'name="{.router}"'
        machine: any machine where you are logged in
      - do: If so, restart the router when few people work. It then reports all its links again.
        command: sudo systemctl restart ziti-router
        machine: the router's host
        danger: All connections over this router end; clients connect again.

  - id: link-dial-queue-full
    title: Too many links should be built at the same time
    category: routers
    severity: warning
    program: router
    attempt: build a link
    texts:
      - unable to queue link dial, see pool error # router/link/link_registry.go
    capture: [key, linkId, iteration, error]
    normal: For some minutes after a start in a large network.
    harmless:
      - {start: 10m}
      - {lasts: 5m}
    meaning: Too many links are dialled at the same time, so this one has to wait. It is tried again later.
    causes:
      - cause: very many routers, and many of them slow or unreachable, so that the dials pile up
        check: count `error dialing link`
    steps:
      - do: If it goes on, use link groups, so that fewer pairs of routers are dialled.
        machine: the routers' hosts
        danger: Routers that share no group get no link.
      - do: Or raise `forwarder.linkDialQueueLength` (1000) and `forwarder.linkDialWorkerCount` (32), and restart the router.
        command: sudo systemctl restart ziti-router
        machine: the router's host
        danger: All connections over this router end; clients connect again.

  - id: link-bookkeeping
    title: Loose ends of links that were closed or doubled
    category: routers
    severity: info
    program: router
    attempt: build a link
    texts:
      - unable to mark link as %s, link destination not present in registry # router/link/link_events.go
      - unable to mark link as %s, link state not present in registry # router/link/link_events.go
      - error closing link # router/link/link_events.go
      - error closing existing link # router/link/link_events.go, from 1.6.7
      - link was re-applied, should not happen, not making any changes # router/link/link_registry.go, from 0.32.1
      - error closing duplicate link # router/link/link_registry.go
      - failed to send router fault when duplicate link detected # router/link/link_registry.go
      - error sending router link message # router/link/link_registry.go
      - error sending router link state message # router/link/link_registry.go, from 1.6.6
      - failed to queue send of router link state message # router/link/link_registry.go, from 1.6.6
      - timeout sending new router links # router/link/link_registry.go, from 0.32.0
      - timeout sending link fault # router/link/link_registry.go, from 0.32.0
      - error closing xlink listener # router/link/subsystem.go, from 2.1.0-pre2
    capture: [linkId, linkKey, linkDest, ctrlId, error]
    meaning: >-
      These are details around links that were closed, doubled or replaced, or a message about a link that did not reach a
      controller at once. The router sends such messages again, and corrects the rest by itself.

  - id: link-measurement-and-messages
    was: [queue-time-check-skipped]
    title: A link is very busy, or one message was unreadable
    category: routers
    severity: info
    program: router
    attempt: keep a link
    texts:
      - {text: 'unable to check queue time, too many check already running', file: router/handler_link/bind.go, level: warning}
      - {text: unable to send queue time tracer, file: router/handler_link/bind.go, level: error}
      - error unmarshalling ack # router/handler_link/ack.go
      - {text: error unmarshalling payload, file: router/handler_link/payload.go, level: error}
      - unexpected error marshalling control instance # router/handler_link/control.go
      - no circuit id in payload # router/metrics/peekhandler.go, from 1.1.17
      - Failed to unmarshal payload # router/metrics/peekhandler.go
    capture: [linkId, error]
    meaning: >-
      A link is so busy that the router skips measuring its delay, or a single message on it could not be read and is left
      out. Many `queue time` lines for one link mean that it is overloaded.
