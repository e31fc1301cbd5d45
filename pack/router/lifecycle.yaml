version: 1

signatures:
  - id: story-router-started
    title: The router started
    category: routers
    severity: info
    program: router
    attempt: start a router
    texts:
      - starting ziti router # ziti/run/run_router.go, from 1.1.2
      - created xgress listener [%s] at [%s] # router/router.go
      - started Xlink listener # router/link/subsystem.go, from 2.1.0-pre2
      - started Xlink listener with binding [%s] advertising [%s] # router/router.go, until 2.1.0-pre1
      - loading controller endpoints from [%s] # router/router.go
    capture: [version, routerId, configFile]
    meaning: >-
      The router starts; `version` and `routerId` say which. Then one line for each open port: `xgress listener [edge]`
      for clients, `Xlink listener` for links. It can serve clients once it is connected to a controller.

  - id: story-link-ended
    title: A link ended
    category: routers
    severity: info
    program: router
    attempt: keep a link
    texts:
      - {text: link closed, file: router/handler_link/close.go}
      - closing link as link groups no longer align # router/link/link_events.go, from 1.6.3
      - duplicate link detected. closing other link (current link id is < than new link id) # router/link/link_registry.go, from 0.32.1
      - duplicate link detected. closing current link (current link id is >= than new link id) # router/link/link_registry.go, from 0.32.0
    capture: [linkId, routerId, linkKey, currentLinkId, newLinkId]
    meaning: >-
      A link has ended. Normal when a router stops, when two routers had dialled each other at the same time and one link
      is enough, or when link groups changed. Otherwise there is an error line just before.

  - id: story-router-stopped
    title: The router was told to stop
    category: routers
    severity: info
    program: router
    attempt: stop a program
    texts:
      - shutting down ziti router # router/router.go, from 1.1.2
      - {text: 'received signal: %s', file: router/router.go} # from 1.8.0-pre1
      - shutdown complete # router/router.go, from 1.8.0-pre1
      - router decommissioned, shutting down # router/agent.go, from 0.31.3
    meaning: >-
      The router was told to stop and does so in order: errors about closed connections after this line mean nothing.
      `signal` says who asked: terminated is the service manager or `kill`, interrupt is Ctrl-C.

  - id: story-controller-list-changed
    title: The list of controllers or their leader changed
    category: routers
    severity: info
    program: router
    attempt: keep the list of controllers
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
      The router got a new list of controllers, or the cluster has another leader. `removing old ctrl` means that this
      controller is no longer a member.
