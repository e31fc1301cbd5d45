version: 1

signatures:
  - id: router-accepted
    title: A router is connected to this controller
    category: circuits
    severity: info
    program: controller
    attempt: connect to a controller
    texts:
      - {text: accepted new router connection, level: info} # controller/handler_ctrl/accept.go
      - {text: successfully connected to router ctrl channel, level: info} # controller/handler_ctrl/dial_events.go, from 2.0.0
    capture: [routerId]
    meaning: The controller and this router are connected.

  - id: router-reached-controller
    was: [story-router-connected]
    title: The router is connected to a controller
    category: routers
    severity: info
    program: router
    attempt: connect to a controller
    texts:
      - {text: successfully connected to controller, level: info} # router/env/ctrls.go
      - {text: 'received server hello, replying', level: info} # router/state/hello.go
      - {text: resending link states after reconnect, level: info} # router/link/link_registry.go
      - controller registered # router/env/ctrls.go, from 2.1.0-pre2
      - startup connection check passed # router/router.go, from 2.1.0-pre2
      - control channel reconnected, re-establishing hosted services # router/xgress_edge/factory.go
    capture: [ctrlId, endpoint, address]
    meaning: >-
      The router is connected to a controller (again). This is the proof that `unable to connect controller` is over for
      that controller.

  - id: router-got-logins
    title: The router has the list of logins
    category: routers
    severity: info
    program: router
    attempt: connect to an edge router
    texts:
      - {text: 'finished synchronizing api sessions [count: %s', level: info} # router/state/apiSessionAdded.go
    meaning: The router got the whole list of clients that are logged in.

  - id: router-got-policies
    was: [story-policy-copy-current]
    title: The router has the policies
    category: routers
    severity: info
    program: router
    attempt: keep a router's copy of the policies
    texts:
      - {text: finished processing full router data model state, level: info} # router/state/dataState.go, from 1.2.0
      - received full router data model state # router/state/dataState.go, from 0.32.0-alpha-1
      - subscribed to new controller for router data model changes # router/state/manager.go, from 1.3.0
      - loaded router model from file # router/state/manager.go, from 1.3.0
      - router data model file does not exist [%s] # router/state/manager.go, from 1.1.8
      - 'finished synchronizing api sessions [count: %s, syncId: %s, duration: %s]' # router/state/apiSessionAdded.go, from 0.32.0
    capture: [ctrlId, index, renew, path]
    meaning: >-
      The router has the policies, or the list of logins, as the controller has them, or follows their changes (`subscribed`,
      every 5 minutes). `index` is the state it has; all routers should show nearly the same. `file does not exist` is normal
      at a first start.

  - id: router-certificate-renewed
    was: [story-router-certificate-renewed]
    title: The router's certificate was renewed
    category: routers
    severity: info
    program: router
    attempt: renew a certificate
    texts:
      - {text: enrollment extension done, level: info} # router/state/extendEnrollmentCerts.go
      - waiting %s to renew certificates # router/state/certchecker.go
    capture: [newFingerprint]
    meaning: >-
      `enrollment extension done`: the router has a new certificate and uses it. `waiting …` at each start says in how many
      hours it will ask for the next one, a week before the end. `waiting 0s` means at once: that week has begun, or the
      router was started with `--extend`, as by the Linux package.

  - id: router-enrolled
    was: [story-router-enrolled]
    title: The router is enrolled
    category: routers
    severity: info
    program: router
    attempt: enrol a router
    texts:
      - {text: registration complete, level: info} # router/enroll/enroll.go
      - deleting existing router data model save file # router/enroll/enroll.go, from 2.0.0-pre1
    meaning: The enrolment succeeded and the certificate files are written. The router can be started.

  - id: link-registered
    was: [story-link-established]
    title: A link to another router is up
    category: routers
    severity: info
    program: router
    attempt: build a link
    texts:
      - {text: link registered, level: info} # router/link/link_registry.go, router/xlink_transport/listener.go
      - accepted new link # router/accepter.go, from 0.32.0
      - {text: accepted link, file: router/xlink_transport/listener.go}
      - notified controller of new link # router/link/link_registry.go, from 0.32.0
      - successfully verified router for link # router/handler_link/bind.go
    capture:
      dest: dest
      linkId: [linkId, newLinkId]
      newLinkId: newLinkId
      destId: destId
      routerId: routerId
      iteration: iteration
      dialed: dialed
      ctrlId: ctrlId
    meaning: >-
      The link to the router in `dest`, `destId` or `routerId` is up. This is the proof that `error dialing link` is over
      for that router. The controller uses the link as soon as it has been notified.

  - id: host-registered
    title: A host offers its service
    category: circuits
    severity: info
    program: router
    attempt: host a service
    texts:
      - {text: terminator established, level: info} # router/xgress_edge/hosted.go
    capture: [terminatorId]
    meaning: A client or the router's own tunneler hosts a service over this router, and the controller knows it.

  - id: events-broker-reached
    title: The message broker for events is connected
    category: controllers
    severity: info
    program: controller
    attempt: write events
    texts:
      - {text: 'connected to amqp server at: %s', level: info} # controller/events/amqp_logger.go
      - {text: 'connected to service bus %s', level: info} # controller/events/servicebus_logger.go
    meaning: Events go to the broker.

  - id: client-reached-controller
    was: [story-logged-in]
    title: The client is connected to its controller
    category: clients
    severity: info
    program: edge-tunnel
    attempt: call the controller's API
    texts:
      - {text: 'ziti_ctx[%s] connected to controller', level: info} # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_tunnel_ctrl.c
      - 'ztx[%s/%s] authorization successful: %s' # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_tunnel_ctrl.c, from 1.18.0
      - {text: 'api session set, setting api_session_timer to %ss', level: info} # ziti-sdk-c/library/ziti.c, until 1.0
    capture: [identity]
    meaning: >-
      The identity is logged in, unless `partially authenticated` comes right after it (then it waits for a code or a
      browser login). It ends every complaint about controller and login before it. With an OIDC login `authorization
      successful` comes again at each renewal of the token: that is no new login.

  - id: client-reached-router
    was: [story-edge-router-connected]
    title: The client is connected to an edge router
    category: clients
    severity: info
    program: sdk-c
    attempt: connect to an edge router
    texts:
      - {text: 'connected. EdgeRouter version: %s', level: info} # ziti-sdk-c/library/channel.c
      - (%s) new channel for ztx[%s] identity[%s] # ziti-sdk-c/library/channel.c
      - ztx[%s] added edge router %s@%s # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_tunnel_ctrl.c, from 0.17.14
      - ztx[%s] router %s connected # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_tunnel_ctrl.c, from 0.17.14
    capture: [channel, router, ctx, identity]
    meaning: >-
      The client connects to an edge router. `new channel` is the line that joins ch[N], the router's name, ztx[N] and the
      identity's name.

  - id: client-logged-in-by-browser
    title: The login through the browser succeeded
    category: clients
    severity: info
    program: edge-tunnel
    attempt: log in through an identity provider
    texts:
      - {text: 'authorization successful: %s', level: info} # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_tunnel_ctrl.c
    meaning: The identity provider let the person in.

  - id: client-certificate-renewed
    title: The client's certificate was renewed
    category: clients
    severity: info
    program: sdk-c
    attempt: renew a certificate
    texts:
      - {text: successfully verified extended cert, level: info} # ziti-sdk-c/library/ziti.c
    meaning: The client uses a new certificate.

  - id: client-buffers-free
    title: The tunneler takes data again
    category: clients
    severity: info
    program: edge-tunnel
    attempt: carry data
    texts:
      - {text: pbufs are now available, level: info} # ziti-tunnel-sdk-c/lib/ziti-tunnel/lwip/netif_shim.c
      - {text: 'ziti_write un-stalled: service=%s', level: info} # ziti-tunnel-sdk-c/lib/ziti-tunnel/ziti_tunnel.c
    meaning: The tunneler accepts new packets again.

  - id: windows-monitor-connected
    title: The monitor is connected to the tunneler
    category: clients
    severity: info
    program: edge-tunnel
    attempt: run a tunneler
    texts:
      - {text: successfully connected to service, level: info} # ZitiUpdateService/UpdateService.cs
    meaning: The tunneler runs and answers the Windows client's monitor.
