# Router startup and shutdown.
version: 1

signatures:
  - id: story-router-started
    title: Router started
    category: routers
    severity: info
    program: router
    operation: start a router
    texts:
      - {text: starting ziti router, quote: router-starting} # ziti/run/run_router.go, from 1.1.2
      - created xgress listener [%s] at [%s] # router/router.go
      - {text: started Xlink listener, quote: link-listener-started} # router/link/subsystem.go, from 2.1.0-pre2
      - started Xlink listener with binding [%s] advertising [%s] # router/router.go, until 2.1.0-pre1
      - {text: 'loading controller endpoints from [%s]', quote: endpoints-loading} # router/router.go
    capture: [version, routerId, configFile]
    meaning: >-
      The router logs its version and ID, then each listener: `xgress listener [edge]` for clients and `Xlink listener`
      for links. It can serve clients once it connects to a controller.

  - id: story-link-ended
    title: Router link closed
    category: routers
    severity: info
    program: router
    operation: maintain a link
    texts:
      - {text: link closed, file: router/handler_link/close.go, quote: link-closed}
      - closing link as link groups no longer align # router/link/link_events.go, from 1.6.3
      - duplicate link detected. closing other link (current link id is < than new link id) # router/link/link_registry.go, from 0.32.1
      - duplicate link detected. closing current link (current link id is >= than new link id) # router/link/link_registry.go, from 0.32.0
    capture: [linkId, routerId, linkKey, currentLinkId, newLinkId]
    meaning: >-
      This is expected when a router stops, link groups change or two routers dial each other and drop the duplicate
      link. Otherwise, a preceding error gives the reason.

  - id: story-router-stopped
    title: Router is shutting down
    category: routers
    severity: info
    program: router
    operation: shut down
    texts:
      - {text: shutting down ziti router, quote: router-stopping} # router/router.go, from 1.1.2
      - {text: 'received signal: %s', file: router/router.go, quote: signal-received} # from 1.8.0-pre1
      - {text: shutdown complete, quote: shutdown-done} # router/router.go, from 1.8.0-pre1
      - router decommissioned, shutting down # router/agent.go, from 0.31.3
    meaning: >-
      The router is stopping cleanly, so any closed-connection errors that follow are harmless. A `signal` of
      `terminated` comes from systemd or `kill`, and `interrupt` from Ctrl-C.
    see-also: '`router decommissioned` means that the router asked the controller to delete it.'

  - id: story-controller-list-changed
    title: Router's controller list or cluster leader changed
    category: routers
    severity: info
    program: router
    operation: update controller endpoints
    texts:
      - updating to newer controller endpoints # router/handler_ctrl/update_ctrl_addresses.go, from 1.3.0
      - updating current leader to %s # router/handler_ctrl/update_ctrl_addresses.go, from 2.0.0-pre1
      - adding new ctrl # router/env/ctrls.go, from 2.0.0-pre4
      - removing old ctrl (was connected) # router/env/ctrls.go, from 2.0.0-pre4
      - removing old ctrl (was being dialed) # router/env/ctrls.go, from 2.0.0-pre4
      - adding new ctrl endpoint # router/env/ctrls.go, until 2.0.0-pre3
      - removing old ctrl endpoint # router/env/ctrls.go, until 2.0.0-pre3
    capture: [ctrlId, endpoints, localVersion, remoteVersion, isLeader]
    meaning: >-
      The router received updated controller endpoints or a new leader. `removing old ctrl` means that a controller
      has left the cluster or changed its address.
    see-also: >-
      If a 1.3.0 or 1.3.1 controller made the router remove every endpoint, see `defect-ziti-2692`. Before 1.6.23 and
      2.0.9, an outdated list can make it drop a controller that is still a member (openziti/ziti#4573 and #4753).
