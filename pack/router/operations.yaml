version: 1

signatures:
  - id: router-api-proxy-not-started
    title: The router cannot open its port for API calls
    category: routers
    severity: critical
    program: router
    attempt: open a port
    texts:
      - 'API proxy server error: %s' # router/internal/apiproxy/proxy.go
      - API server disrupted, attempting to restart # router/internal/apiproxy/proxy.go
    capture: [cause]
    meaning: >-
      The router should forward calls of clients to the controller's API (`edge.apiProxy`), but could not open the port
      for it, and ends.
    causes:
      - cause: another process has the port, or the address is not on this host
        check: '`cause`; sudo ss -ltnp; ip addr'
    steps:
      - do: See which program uses the port.
        command: sudo ss -ltnp 'sport = :{.port}'
        machine: the router's host
      - do: Free the port or correct `edge.apiProxy.listener`.
        machine: the router's host
        danger: Before you stop another program, find out who needs it.
      - do: If nobody uses it, remove `edge.apiProxy`.
        machine: the router's host
        danger: Clients that reach the controller's API only over this router are cut off.
      - do: Start the router, unless its service manager does so by itself.
        command: sudo systemctl start ziti-router
        machine: the router's host

  - id: router-inner-start-failed
    title: An inner part of the router could not start
    category: routers
    severity: critical
    program: router
    attempt: start a router
    texts:
      - {text: failed to create health checker, file: router/router.go, level: fatal}
      - failed to create health checks api factory # router/router.go
      - unable to display options (%s) # router/router.go
      - error creating listener # router/xgress_edge_tunnel/factory_wrapper.go, older releases
      - error registering state manager in framework # ziti/router/run.go, older releases
      - timeout waiting for start to be called on listener # router/xgress_edge_tunnel/factory_wrapper.go, older releases
    capture: [error]
    meaning: An internal part of the router could not be set up, and the router ends.
    causes:
      - cause: a value under `healthChecks` that makes no sense, such as an interval of 0
        check: '`error`; grep -n -A10 healthChecks CONFIG'
    steps:
      - do: Remove `healthChecks` from the configuration to get the defaults.
        command: sudo grep -n -A10 healthChecks {.config|its configuration file}
        machine: the router's host
      - do: Start the router, unless its service manager does so by itself.
        command: sudo systemctl start ziti-router
        machine: the router's host
      - do: If the line stays, report it.

  - id: router-proxy-setting-ignored
    title: The router goes on without its proxy
    category: routers
    severity: error
    program: router
    attempt: read the configuration
    texts:
      - invalid proxy configuration, must be map # router/env/config.go
    meaning: >-
      The section `proxy` cannot be read, and the router goes on without a proxy. If the network requires the proxy, the
      router then reaches neither controllers nor other routers.
    causes:
      - cause: '`proxy` is a plain address instead of a section with `type` and `address`'
        check: grep -n -A4 '^proxy' CONFIG
    steps:
      - do: Write `type` and `address` on lines of their own below `proxy:`.
        command: sudo grep -n -A4 '^proxy' {.config|its configuration file}
        machine: the router's host
      - do: Restart the router.
        command: sudo systemctl restart ziti-router
        machine: the router's host
        danger: All connections over this router end; clients connect again.
    beside: '`unable to connect controller` follows if the proxy is needed.'

  - id: controller-could-not-connect-to-router
    title: The router did not accept a controller's connection
    category: routers
    severity: warning
    program: router
    attempt: connect to a controller
    texts:
      - {text: failure accepting ctrl channel %s with multi-underlay, file: router/accepter.go, level: error} # from 2.0.0-pre4
      - error generating ctrl listener hello headers # router/router.go, from 2.0.0-pre4
    capture: [error]
    normal: Once after a broken connection.
    harmless:
      - {works: 10m}
      - {lasts: 2m}
    meaning: A controller opened the connection to this router (`ctrl.listeners`, from 2.0), and the router did not accept it.
    causes:
      - cause: the two are connected already, over a connection that the router opened
        check: '`already connected on another channel`'
      - cause: the controller is of a 1.x release
        check: '`does not support JWT format legacy sessions`'
    steps:
      - do: See whether the router is connected anyway. Then you need to do nothing.
        command: ziti fabric inspect connected-routers
        machine: any machine where you are logged in

  - id: router-greeting-not-sent
    title: A controller was not told the router's addresses
    category: routers
    severity: warning
    program: router
    attempt: connect to a controller
    texts:
      - could not send client hello # router/state/hello.go
      - could not unmarshal server hello # router/state/hello.go
    capture: [error]
    normal: If the connection broke at that moment and `received server hello, replying` follows.
    harmless:
      - {works: 2m}
      - {lasts: 1m}
    meaning: >-
      After connecting, the router has to tell the controller at which addresses clients reach it. That message did not
      arrive. The controller may then not offer this router to clients.
    causes:
      - cause: the connection broke again at once
        check: '`unable to connect controller` or a new connection right after'
      - cause: controller and router of very different releases
        check: '`unmarshal`; ziti fabric list routers (column Version)'
    steps:
      - do: See whether the router is connected again. Then you need to do nothing.
        command: ziti fabric inspect connected-routers
        machine: any machine where you are logged in
      - do: If clients still do not get this router, restart it.
        command: sudo systemctl restart ziti-router
        machine: the router's host
        danger: All connections over this router end; clients connect again.
    beside: Clients then find no edge router for their services.

  - id: router-sent-settings-not-applied
    title: The router cannot apply settings from a controller
    category: routers
    severity: warning
    program: router
    attempt: take settings from a controller
    texts:
      - registry rejected ApplyController # router/state/router_config_subscriber.go, from 2.1.0-pre1
      - registry rejected RemoveController # router/state/router_config_subscriber.go, from 2.1.0-pre1
      - local config at unsupported version; nothing applied (likely a programming error in the YAML translator) # router/managedconfig/registry.go, from 2.1.0-pre1
    capture: [configType, baseType, version, supported, error]
    meaning: >-
      The controller sent this router a configuration that the router does not know how to apply. The router keeps its present
      settings.
    causes:
      - cause: the configuration is of a type that this release of the router does not have
        check: configType; ziti edge list edge-routers 'name="ROUTER"' -j (configs)
    steps:
      - do: See which configurations the router has got (`configs`).
        command: ziti edge list edge-routers 'name="{.router}"' -j
        machine: any machine where you are logged in
      - do: 'Remove the one of the type in `configType` from the router: name only those that should stay.'
        command: ziti edge update edge-router {.router} --config {.config-to-keep}
        versions: '>=2.1'
        machine: any machine where you are logged in
        danger: >-
          It replaces the whole list. The vendor says that in 2.1 settings from the controller are not ready for
          production.
      - do: Or upgrade the router to a release that knows this type.
        machine: the router's host
        danger: An upgrade restarts the router, and all connections over it end.
    beside: >-
      Settings that were tried and failed are not in the router's log: the controller has an alert event `managed config
      […]`.

  - id: router-settings-ignored
    title: A setting of the router was ignored
    category: routers
    severity: info
    program: router
    attempt: read the configuration
    texts:
      - invalid or empty 'forwarder' stanza # router/env/config.go
      - invalid [healthChecks.ctrlPingCheck] stanza # router/env/config.go
      - invalid [healthChecks.linkCheck] stanza # router/env/config.go
      - invalid [healthChecks] stanza # router/env/config.go
      - 'invalid plugin value: ''%s''' # router/env/config.go
      - invalid plugins value # router/env/config.go
      - 'invalid xgress edge listener options value: connectEvents value should be map' # router/env/config.go, from 1.2.0
      - 'invalid value: connectEvents.batchInterval value should be a valid duration' # router/env/config.go, from 1.2.0
      - 'invalid value: connectEvents.batchInterval value should be a string representing a duration' # router/env/config.go, from 1.2.0
      - 'invalid value: connectEvents.fullSyncInterval value should be a valid duration' # router/env/config.go, from 1.2.0
      - 'invalid value: connectEvents.fullSyncInterval value should be a string representing a duration' # router/env/config.go, from 1.2.0
      - 'invalid value: connectEvents.fullSyncInterval should be a positive integer value' # router/env/config.go, from 1.2.0
      - connectEvents.batchInterval less than allowed minimum of %s # router/env/config.go, from 1.2.0
      - connectEvents.batchInterval greater than allowed maximum of %s # router/env/config.go, from 1.2.0
      - connectEvents.fullSyncInterval less than allowed minimum of %s # router/env/config.go, from 1.2.0
      - connectEvents.fullSyncInterval greater than allowed maximum of %s # router/env/config.go, from 1.2.0
      - connectEvents.maxQueuedEvents less than allowed minimum of %s # router/env/config.go, from 1.2.0
      - connectEvents.maxQueuedEvents greater than allowed maximum of %s # router/env/config.go, from 1.2.0
    meaning: >-
      A setting of the router cannot be read or is out of range. The router goes on with the default or the nearest
      allowed value. The text names the setting; the one that is about `fullSyncInterval` and a `positive integer` means
      `maxQueuedEvents`.
    beside: 'Known defect: openziti/ziti#2424: before 1.1.14 `invalid [healthChecks] stanza` comes with every valid section too'

  - id: router-health-port-name
    title: The health check's address is not in the certificate
    category: routers
    severity: info
    program: router
    attempt: read the configuration
    texts:
      - 'unable to validate XWeb configuration. %s may be unstable: %s' # router/router.go, from 1.8.0-pre4
      - 'unable to validate XWeb configuration. Router may be unstable: %s' # router/router.go, from 1.4.1, until 1.8.0-pre3
    meaning: >-
      The address of a port in the section `web` (usually the health checks) is not in the router's certificate. The port
      works, but clients that verify the name will complain. Use an address that the certificate names.
    beside: 'Known defect: openziti/ziti#2860: in 1.4.0 and 1.4.1 the health checks do not run then'

  - id: router-interfaces-not-reported
    was: [router-model-unsent, router-side-no-controller-yet]
    title: The controller's list of network interfaces is old
    category: routers
    severity: info
    program: router
    attempt: report to a controller
    texts:
      - failed to list network interfaces # router/interfaces/interfaces.go, from 1.6.3
      - failed to list interface addresses # router/interfaces/interfaces.go, from 1.6.3
      - no controller available, unable to report updated interfaces # router/interfaces/interfaces.go, from 1.6.3
      - failed to send update router interfaces request to controller # router/interfaces/interfaces.go, from 1.6.3
      - failed to update router interfaces on controller # router/interfaces/interfaces.go, from 1.6.3
      - failed to check version # router/env/ctrls.go, from 1.6.8
    capture: [interface, error]
    meaning: >-
      The list of network interfaces that the controller shows for this router is out of date. The router tries again every
      minute; connections do not depend on it.

  - id: router-metrics-not-sent
    title: A controller did not get the router's metrics
    category: routers
    severity: info
    program: router
    attempt: report to a controller
    texts:
      - failed to send metrics message # router/ctrl_reporter.go
      - Failed to encode metrics message # router/ctrl_reporter.go
    capture: [ctrlId, error]
    meaning: >-
      A controller did not get this router's metrics. Another controller gets them, or they are sent later. Many of these
      lines for one controller mean that its connection is slow or dead.

  - id: router-login-upkeep
    title: The router could not report which clients are active
    category: routers
    severity: info
    program: router
    attempt: keep a login alive
    texts:
      - could not send heartbeats on control channel # router/state/heartbeat.go
      - could not marshal SessionHeartbeat type # router/state/heartbeat.go, from 1.7.0
      - error during heartbeat runner # router/state/manager.go
      - failed to marshal validate sessions request # router/state/manager.go
      - {text: failed to send validate sessions request, file: router/state/manager.go, level: error}
      - failed to close conn # router/state/manager.go, from 1.7.0
      - api session not found in channel user data # router/state/manager.go, from 1.8.0-pre4
      - api session claims not found in channel user data for OIDC api session type # router/state/manager.go, from 1.8.0-pre4
      - older syncId [%s], ignoring # router/state/apiSessionAdded.go
    capture: [identityId, connId, error]
    meaning: >-
      The router could not tell a controller which clients are active, ask whether their permissions are still valid, or
      end a login. It tries again the next time. If `heartbeats` goes on for half an hour, clients with logins of the old
      kind may have to log in again.

  - id: alert-not-delivered
    title: An alert did not reach the controllers
    category: routers
    severity: info
    program: router
    attempt: report to a controller
    texts:
      - dropped oldest alert from queue due to capacity limit # common/alert/reporter.go, from 1.7.0
      - failed to send alert batch after all retries # common/alert/reporter.go, from 1.7.0
      - failed to send alerts batch to controller # common/alert/reporter.go, from 1.7.0
    meaning: The router could not send an alert to its controllers. The fields of the first text repeat the alert itself.

  - id: router-news-to-controller-not-sent
    title: A controller did not hear of changed link addresses
    category: routers
    severity: info
    program: router
    attempt: report to a controller
    texts:
      - unable to marshal Listeners for UpdateLinkListeners # router/router.go, from 2.1.0-pre2
      - failed to send UpdateLinkListeners to controller # router/router.go, from 2.1.0-pre2
      - unable to request service list update, no controllers connected # router/xgress_edge_tunnel/servicepoll.go, older releases
    capture: [ctrlId, error]
    meaning: A controller was not told that this router's link addresses changed. It learns them at the next connect.

  - id: controller-connection-leftovers
    title: A connection was gone before it could be closed
    category: routers
    severity: info
    program: router
    attempt: connect to a controller
    texts:
      - unable to close underlay # router/env/ctrls.go, from 2.0.0-pre1
      - error closing displaced control channel # router/env/ctrls.go, from 2.1.0-pre2
      - error closing control channel # router/env/ctrls.go, from 2.0.0-pre4, until 2.1.0-pre1
      - error closing channel to controller # router/env/ctrls.go
      - error encountered during shutdown # router/router.go
      - timed out draining managed-config reconcile pool during close # router/managedconfig/registry.go, from 2.1.0-pre1
      - timed out waiting for managed-config reconcile pool to become idle # router/managedconfig/registry.go, from 2.1.0-pre1
    capture: [ctrlId, displacedCh, error]
    meaning: A connection that should be closed was already gone, or the router stopped without waiting for the last task.

  - id: router-default-used
    was: [router-side-heartbeat-default, router-side-no-controller-yet]
    title: The router uses the default of some settings
    category: routers
    severity: info
    program: router
    attempt: read the configuration
    texts:
      - unable to get interface for address # router/xlink_transport/config.go
      - unable to get interface for ctrl listener bind address # router/env/config.go, from 2.0.0-pre4
      - 'the db property was not set, using default for cached data model: %s' # router/env/config_edge.go, from 0.32.0-alpha-1
      - 'Invalid heartbeat interval [%s] (min: %s, max: %s), setting to default [%s]' # router/env/config_edge.go
      - this router is configured to use different hostnames for different edge listeners. If the controller is v0.26.3 or earlier this is not supported. Advertise %s will be used for all protocols # router/state/hello.go, from 0.32.0
    capture: [addr, error]
    meaning: >-
      Normal at every start: the router listens on all interfaces (0.0.0.0 belongs to none), or an optional setting is not
      set, and the default is used. `Invalid heartbeat interval [0]` means: not set.

  - id: router-debug-commands
    title: Somebody changed the router with `ziti agent router`
    category: routers
    severity: info
    program: router
    attempt: answer a request
    texts:
      - 'control channel: failed to reconnect' # router/agent.go
      - 'control channel: reconnected' # router/agent.go
      - 'control channel: failed to close' # router/agent.go
      - 'control channel: closed' # router/agent.go
      - 'control channel: not toggleable' # router/agent.go
      - control channel can't be checked to see if it's connected # router/agent.go, from 0.31.3
      - control channel still connected after decomission # router/agent.go, from 0.31.3
      - received debug operation to update routes # router/agent.go
      - {text: 'route added: %s', file: router/agent.go}
      - received debug operation to unroute a circuit # router/agent.go
      - 'circuit unrouted: %s' # router/agent.go
    capture: [ctrlId, error]
    meaning: >-
      Somebody on the router's host used a `ziti agent router` command: cut or restored the connection to a controller,
      changed a route, or decommissioned the router. If something broke in that second, this is the reason.

  - id: controller-connection-lost
    title: The connection to a controller was lost
    category: routers
    severity: warning
    program: router
    attempt: keep a connection to a controller
    texts:
      - {text: 'control channel closed, controller unregistered', level: info} # router/env/ctrls.go, from 2.1.0-pre2
      - {text: 'currently subscribed controller has changed, resubscribing', level: info} # router/state/manager.go, from 1.3.0
    capture: [ctrlId, ch, change]
    normal: With every restart of a controller.
    harmless:
      - {when: {msg: currently subscribed controller has changed}}
      - {works: 10m, lasts: 10m}
    meaning: >-
      The connection between this router and the controller `ctrlId` has ended, or changed. The router connects again by
      itself. Without another controller, no new connections can be made over this router until then.
    causes:
      - cause: the controller was stopped or restarted, or closed the connection
        check: 'the controller''s log at that second: `disconnected` with this router''s id'
      - cause: the network between broke
        check: the lines of `unable to connect controller` that follow
    steps:
      - do: See whether the router is connected again. It reconnects by itself.
        command: journalctl -u ziti-router | grep -E 'successfully connected to controller|unable to connect controller' | tail -3
        machine: the router's host
    beside: '`change` of the second text says what happened: Disconnected, Reconnected, Removed or Added.'

  - id: tunnel-geneve-not-started
    title: The router takes no traffic from the load balancer
    category: routers
    severity: error
    program: router
    attempt: open a port
    texts:
      - failed to open geneve interface - udp # router/xgress_geneve/listener_linux.go
      - failed to open geneve interface - fd # router/xgress_geneve/listener_linux.go
    capture: [error]
    meaning: >-
      The router should take traffic from a gateway load balancer (`binding: geneve`, UDP port 6081) but cannot. It runs
      without that; everything that the load balancer sends here is lost until the router is restarted.
    causes:
      - cause: '`- udp`, `address already in use`: another program or the kernel''s own geneve interface has port 6081'
        check: sudo ss -lunp 'sport = :6081'; ip -d link show type geneve
      - cause: '`- fd`, `operation not permitted`: CAP_NET_RAW is missing'
        check: systemctl show ziti-router -p AmbientCapabilities
    steps:
      - do: See which program or interface uses UDP port 6081.
        command: sudo ss -lunp 'sport = :6081'; ip -d link show type geneve
        machine: the router's host
      - do: If one has it, free the port.
        machine: the router's host
        danger: Before you stop another program, find out who needs it.
      - do: >-
          For `operation not permitted`, put `AmbientCapabilities=CAP_NET_RAW` under `[Service]`, in addition to the
          rights that are there.
        command: sudo systemctl edit ziti-router
        machine: the router's host
      - do: 'If there is no such load balancer, remove the listener with `binding: geneve`.'
        machine: the router's host
      - do: Restart the router.
        command: sudo systemctl restart ziti-router
        machine: the router's host
        danger: All connections over this router end; clients connect again.

  - id: tunnel-geneve-packet-lost
    title: A packet from the load balancer was lost
    category: routers
    severity: info
    program: router
    attempt: take traffic from a load balancer
    texts:
      - error reading from geneve interface - udp # router/xgress_geneve/listener_linux.go
      - Error decoding some part of the packet # router/xgress_geneve/listener_linux.go
      - failed to send modified packet to geneve interface - fd # router/xgress_geneve/listener_linux.go
      - Packet is not an IP Packet # router/xgress_geneve/listener_linux.go
    capture: [error]
    meaning: >-
      One packet from the gateway load balancer could not be read or forwarded to this host. Now and then it does not
      matter. If it is every packet, something other than a gateway load balancer sends to UDP port 6081, or the host
      refuses the packets (`error`).
