# Errors from a running router's background tasks.
version: 1

signatures:
  - id: router-api-proxy-not-started
    title: Router cannot start its API proxy listener
    category: routers
    severity: critical
    program: router
    operation: listen on a port
    texts:
      - 'API proxy server error: %s' # router/internal/apiproxy/proxy.go, until 1.6.22 and 2.0.8
      - API server disrupted, attempting to restart # router/internal/apiproxy/proxy.go, until 1.6.22 and 2.0.8
    capture:
      cause: cause
      listen-port: {field: text, regex: 'listen tcp\d? \S*:(\d+): '}
    meaning: >-
      The router could not bind the `edge.apiProxy` port, which forwards client requests to the controller's API, and
      exited.
    causes:
      - cause: The port is in use, or the bind address does not exist on this host.
        check: run `sudo ss -ltnp` and `ip addr`.
        confirmed-by: [address already in use, cannot assign requested address]
      - {id: no-address, if: {text: [cannot assign requested address]}}
    steps:
      - check: Find the process that is using the port.
        command: '@show-port {listen-port|the port}'
        expect: its name and PID. No row means that the port is free again.
        run-on: the router's host
        for: not no-address
      - case: the proxy is not needed
        repair: Remove `edge.apiProxy`.
        command: '@edit-config ziti-router'
        run-on: the router's host
        warning: clients that can reach the controller's API only through this router will lose access.
      - case: otherwise
        repair: Free the port, or correct `edge.apiProxy.listener`.
        command: '@edit-config ziti-router'
        run-on: the router's host
        warning: do not stop another process until you know what depends on it.
      - repair: Start the router if systemd has not already restarted it.
        command: '@start ziti-router'
        run-on: the router's host
        for: any
      - confirm: Confirm that the router stays up.
        command: '@status ziti-router'
        expect: it is still running a minute after its start.
        run-on: the router's host

  - id: router-api-proxy-removed
    title: Router ignores edge.apiProxy, which was removed
    category: routers
    severity: warning
    program: router
    texts:
      - '[edge.apiProxy] is no longer supported and will be ignored' # router/env/config_edge.go, from 1.6.23 and 2.0.9
    harmless-note: This is harmless if no client used the router to reach the controller's API.
    harmless: [{start: 1m}]
    meaning: The router no longer forwards requests to the controller's API, so clients that used that port cannot connect.
    steps:
      - repair: Point any such client at the controller, directly or through a load balancer that passes TLS through.
      - repair: Remove the `edge.apiProxy` section.
        command: '@edit-config ziti-router'
        run-on: the router's host
    samples:
      match: ['{"level":"warning","msg":"[edge.apiProxy] is no longer supported and will be ignored"}']

  - id: router-inner-start-failed
    title: Router failed to initialize an internal component
    category: routers
    severity: critical
    program: router
    operation: start a router
    texts:
      - {text: failed to create health checker, file: router/router.go, level: fatal}
      - {text: failed to create health checks api factory, quote: health-api-failed} # router/router.go
      - unable to display options (%s) # router/router.go
      - error registering state manager in framework # ziti/router/run.go, older releases
      - timeout waiting for start to be called on listener # router/xgress_edge_tunnel/factory_wrapper.go, older releases
    capture: [error]
    meaning: A component such as the health checker could not be created, so the router exited.
    causes:
      - id: health-checker
        cause: A `healthChecks` setting is invalid, such as an interval of 0.
        check: run `grep -n -A10 healthChecks <configuration>`.
        if: {text: [health checker]}
    steps:
      - check: Find the `healthChecks` section, and remove it to use the defaults.
        command: '@search-config {.configuration|the configuration file} -n -A10 healthChecks'
        run-on: the router's host
        for: health-checker
      - repair: Start the router if systemd has not already restarted it.
        command: '@start ziti-router'
        run-on: the router's host
        for: any
      - prevent: If the error persists, report it as a bug.

  - id: router-tunnel-listener-options-invalid
    title: Router's tunnel listener has an invalid option
    category: routers
    severity: critical
    program: router
    operation: start a router
    texts:
      - {text: error creating listener, file: router/xgress_edge_tunnel/factory_wrapper.go} # older releases
    capture: [error]
    meaning: The router could not load the options of its built-in tunneler, and exited.
    steps:
      - repair: 'Correct the option that `error` names, under `binding: tunnel` in the configuration.'
        command: '@edit-config ziti-router'
        run-on: the router's host
      - repair: Start the router if systemd has not already restarted it.
        command: '@start ziti-router'
        run-on: the router's host
        for: any
      - confirm: Confirm that the router stays up.
        command: '@status ziti-router'
        expect: it is still running a minute after its start.
        run-on: the router's host
    samples:
      match:
        - '{"binding":"tunnel","error":"invalid value ''5'' for lanIf, must be a string value","file":"github.com/openziti/ziti/router/xgress_edge_tunnel/factory_wrapper.go:134","level":"fatal","msg":"error creating listener","time":"2026-11-22T20:02:53.424Z"}'

  - id: router-proxy-setting-ignored
    title: Router ignored an invalid proxy configuration
    category: routers
    severity: error
    program: router
    operation: load the configuration
    texts:
      - invalid proxy configuration, must be map # router/env/config.go
    meaning: >-
      The router is running without a proxy. If the network requires one, the router cannot reach controllers or other
      routers.
    causes:
      - cause: The `proxy` setting is a plain address instead of a map with `type` and `address`.
        check: run `grep -n -A4 '^proxy' <configuration>`.
    steps:
      - repair: Find the `proxy` section of the router's configuration, and correct it.
        command: "@correct-config '^proxy' {.configuration|the configuration file} ziti-router"
        write: |
          proxy:
            type: http
            address: <host>:<port>
        run-on: the router's host
      - repair: Restart the router.
        command: '@restart ziti-router'
        run-on: the router's host
        warning: restarting drops all connections through this router.
        for: any
      - confirm: Confirm that the router started without this error, and is online.
        command: ziti fabric list routers 'limit none'
        expect: true in its ONLINE column.
    see-also: If the proxy is required, `unable to connect controller` follows.

  - id: controller-could-not-connect-to-router
    title: Router could not set up an inbound control channel
    category: routers
    severity: warning
    program: router
    operation: connect to a controller
    texts:
      - {text: failure accepting ctrl channel %s with multi-underlay, file: router/accepter.go, level: error} # from 2.0.0-pre4
      - error generating ctrl listener hello headers # router/router.go, from 2.0.0-pre4
    capture: [error]
    harmless-note: One occurrence is expected after a dropped connection.
    retried: {limit: 10m}
    meaning: >-
      The router could not accept a controller's connection to its `ctrl.listeners` port (2.0 and later), or could not
      build the hello message for it.
    causes:
      - cause: The router already has an outbound control channel to that controller.
        if: {text: [already connected on another channel]}
    steps:
      - check: Check whether the router is connected; if so, no action is needed.
        command: ziti fabric inspect connected-routers
        expect: the router's ID under each controller that it is connected to.
      - repair: If it is not, diagnose the controller's side of the connection, and follow that answer.
        command: '@log-recent ziti-controller 1h | zlog'
        run-on: the controller's host
      - confirm: Repeat the first command, and confirm that every controller lists the router.

  - id: router-greeting-not-sent
    title: Router's edge hello exchange with the controller failed
    category: routers
    severity: warning
    program: router
    operation: connect to a controller
    texts:
      - could not send client hello # router/state/hello.go
      - could not unmarshal server hello # router/state/hello.go
    capture: [error]
    harmless-note: This is harmless if the connection dropped and `{quote:server-hello}` follows.
    retried: {}
    meaning: >-
      The controller did not receive the router's advertised edge addresses, so it may not offer this router to
      clients.
    causes:
      - cause: The control channel dropped immediately after connecting.
        check: '`unable to connect controller` or a reconnect follows.'
        if: {not-text: [could not unmarshal]}
      - cause: The controller and router versions may be too far apart.
        check: compare the Version column of `ziti fabric list routers 'limit none'` with the controller's version.
        confirmed-by: [unmarshal]
      - {id: unreadable-hello, if: {text: [could not unmarshal]}}
      - {id: not-sent, if: {text: [could not send]}}
    steps:
      - check: Compare the router's Version column with the controller's version.
        command: ziti fabric list routers 'true limit none'
        expect: the same minor version.
        for: not not-sent
      - repair: If the versions differ, upgrade the older one.
        upgrades: controller
        warning: back up the controller's database first. Restarting a router drops all of its connections.
        for: not not-sent
      - check: Check whether the router has reconnected.
        command: ziti fabric inspect connected-routers
        expect: the router in every controller's list, which usually ends the fault.
        for: not unreadable-hello
      - repair: If clients are still not offered this router, restart it.
        command: '@restart ziti-router'
        run-on: the router's host
        warning: restarting drops all connections through this router.
      - confirm: Confirm that the router has synchronized with the controller.
        command: ziti edge list edge-routers 'limit none' -j
        expect: '`isOnline` true and `syncStatus` SYNC_DONE for the router.'
    see-also: Affected clients report that no edge routers are available for their services.

  - id: router-sent-settings-not-applied
    title: Router cannot apply a controller-managed config
    category: routers
    severity: warning
    program: router
    operation: apply a controller-managed config
    texts:
      - registry rejected ApplyController # router/state/router_config_subscriber.go, from 2.1.0-pre1
      - registry rejected RemoveController # router/state/router_config_subscriber.go, from 2.1.0-pre1
    capture: [configType, error]
    meaning: The router rejected a config sent by the controller and kept its current settings.
    causes:
      - cause: This router version does not support the config type.
        check: compare `configType` with `configs` in `ziti edge list edge-routers 'name="<router>"' -j`.
      - {id: removal, if: {text: [RemoveController]}}
    steps:
      - repair: Take no action; the controller withdrew a config that this router had never applied.
        for: removal
      - check: List the `configs` assigned to the router.
        command: ziti edge list edge-routers 'id="{node.routerId|the ID that ziti fabric list routers shows}"' -j
        expect: the IDs of its configs.
        for: not removal
      - repair: Remove the config of type {configType|named in the message} by listing only the configs to keep.
        command: ziti edge update edge-router {node.routerId|the ID that ziti fabric list routers shows} --config {.config-to-keep|the config to keep}
        warning: this replaces the whole list, so any config that you omit is removed.
        versions: '>=2.1'
        for: not removal
      - prevent: If the config is needed, upgrade the router to a version that supports its type.
        upgrades: router
        run-on: the router's host
        warning: upgrading restarts the router and drops its connections.
        for: not removal
      - confirm: Confirm that the router no longer logs this error.
    see-also: >-
      Configs that are accepted but fail to apply appear only in the controller's `managed config […]` alert events.

  - id: router-local-config-not-applied
    title: Router cannot apply a section of its local configuration
    category: routers
    severity: warning
    program: router
    operation: load the configuration
    texts:
      - local config at unsupported version; nothing applied (likely a programming error in the YAML translator) # router/managedconfig/registry.go, from 2.1.0-pre1
    capture: [baseType, version, supported]
    meaning: >-
      The router translated the section for {baseType|one config type} to a version that it does not support, which is a
      bug. It applies neither that section nor a controller-managed config of the same type.
    steps:
      - repair: Return to the last router version that worked.
        run-on: the router's host
      - confirm: Confirm that the router starts without this message.
      - prevent: Report the message as a bug, including `baseType`, `version` and `supported`.
    samples:
      match:
        - '{"baseType":"router.link","file":"github.com/openziti/ziti/v2/router/managedconfig/registry.go:542","level":"error","msg":"local config at unsupported version; nothing applied (likely a programming error in the YAML translator)","time":"2026-11-22T20:02:53.424Z","version":2}'

  - id: router-settings-ignored
    title: Router ignored an invalid setting
    category: routers
    severity: info
    program: router
    operation: load the configuration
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
      - ctrl.rateLimiter.timeout is below the terminator establishment timeout # router/env/config.go, from 2.0.7
      - link heartbeat timing in router config is invalid, using the defaults # router/link/local_config.go, from 2.1.0-pre3
    meaning: >-
      The named setting is malformed or out of range, so the router uses the default or the nearest valid value. The
      message about `fullSyncInterval` and a `positive integer` actually refers to `maxQueuedEvents`.
    see-also: Before 1.1.14, `invalid [healthChecks] stanza` is also logged for valid sections (openziti/ziti#2424).

  - id: router-health-port-name
    title: Router's web listener address is not in its certificate's SANs
    category: routers
    severity: info
    program: router
    operation: load the configuration
    texts:
      - 'unable to validate XWeb configuration. %s may be unstable: %s' # router/router.go, from 1.8.0-pre4
      - 'unable to validate XWeb configuration. Router may be unstable: %s' # router/router.go, from 1.4.1, until 1.8.0-pre3
    meaning: >-
      The `web` listener, usually for health checks, works but fails hostname verification. Use an address that the
      certificate includes.
    see-also: In 1.4.0 and 1.4.1, this stops health checks from running (openziti/ziti#2860).

  - id: router-interfaces-not-reported
    aliases: [router-model-unsent, router-side-no-controller-yet]
    title: Router could not report its network interfaces
    category: routers
    severity: info
    program: router
    operation: report to a controller
    texts:
      - failed to list network interfaces # router/interfaces/interfaces.go, from 1.6.3
      - failed to list interface addresses # router/interfaces/interfaces.go, from 1.6.3
      - no controller available, unable to report updated interfaces # router/interfaces/interfaces.go, from 1.6.3
      - failed to send update router interfaces request to controller # router/interfaces/interfaces.go, from 1.6.3
      - failed to update router interfaces on controller # router/interfaces/interfaces.go, from 1.6.3
      - failed to check version # router/env/ctrls.go, from 1.6.8
    capture: [interface, error]
    meaning: >-
      The controller's interface list for this router is stale. The router retries every minute, and traffic is
      unaffected.

  - id: router-metrics-not-sent
    title: Router could not send metrics to a controller
    category: routers
    severity: info
    program: router
    operation: report to a controller
    texts:
      - failed to send metrics message # router/ctrl_reporter.go
      - Failed to encode metrics message # router/ctrl_reporter.go
      - metrics backlog full, dropping oldest undelivered messages # common/metrics/ctrl_reporter.go, from 1.6.23 and 2.0.9
      - no controller accepted metrics message, retrying on next report # common/metrics/ctrl_reporter.go, from 1.6.23 and 2.0.9
      - failed to encode metrics message, dropping it # common/metrics/ctrl_reporter.go, from 1.6.23 and 2.0.9
    capture: [ctrlId, error]
    meaning: >-
      The metrics go to another controller or are sent later. Repeated failures for one controller suggest a slow or
      dead control channel.

  - id: router-login-upkeep
    title: Router could not send an API session heartbeat or validation
    category: routers
    severity: info
    program: router
    operation: keep an API session alive
    texts:
      - could not send heartbeats on control channel # router/state/heartbeat.go
      - could not marshal SessionHeartbeat type # router/state/heartbeat.go, from 1.7.0
      - error during heartbeat runner # router/state/manager.go
      - failed to marshal validate sessions request # router/state/manager.go
      - {text: failed to send validate sessions request, file: router/state/manager.go, level: error}
    capture: [error]
    meaning: >-
      A routine session heartbeat or validation failed. If heartbeats fail for 30 minutes, clients with legacy API
      sessions may have to re-authenticate.

  - id: router-token-update-skipped
    title: Router skipped a connection during a token update
    category: routers
    severity: info
    program: router
    operation: refresh an API session
    texts:
      - api session not found in channel user data # router/state/manager.go, from 1.8.0-pre4
      - api session claims not found in channel user data for OIDC api session type # router/state/manager.go, from 1.8.0-pre4
    capture: [identityId, chId]
    meaning: >-
      One of the identity's connections has no API session data, so the router did not apply the refreshed token to
      it.
    samples:
      match:
        - '{"file":"github.com/openziti/ziti/v2/router/state/manager.go:762","identityId":"Hk2mPq7Ra","level":"error","msg":"api session not found in channel user data","time":"2026-11-22T20:02:53.424Z"}'

  - id: alert-not-delivered
    title: Router could not deliver an alert
    category: routers
    severity: info
    program: router
    operation: report to a controller
    texts:
      - dropped oldest alert from queue due to capacity limit # common/alert/reporter.go, from 1.7.0
      - failed to send alert batch after all retries # common/alert/reporter.go, from 1.7.0
      - failed to send alerts batch to controller # common/alert/reporter.go, from 1.7.0
    meaning: An alert did not reach the controllers. The fields of `dropped oldest alert` contain the alert itself.

  - id: router-news-to-controller-not-sent
    title: Router could not report its updated link listeners
    category: routers
    severity: info
    program: router
    operation: report to a controller
    texts:
      - unable to marshal Listeners for UpdateLinkListeners # router/router.go, from 2.1.0-pre2, until 2.1.0-pre2
      - failed to send UpdateLinkListeners to controller # router/router.go, from 2.1.0-pre2, until 2.1.0-pre2
      - unable to marshal link listeners # router/link/link_registry.go, from 2.1.0-pre3
      - failed to send link listeners to controller, will retry # router/link/link_registry.go, from 2.1.0-pre3
    capture: [ctrlId, error]
    meaning: The controller will receive the new link addresses when the router next connects.

  - id: old-router-service-poll-skipped
    title: Router tunneler could not refresh its services without a controller
    category: routers
    severity: info
    program: router
    operation: refresh the service list
    texts:
      - unable to request service list update, no controllers connected # router/xgress_edge_tunnel/servicepoll.go, older releases
    meaning: >-
      The router has no control channel, so its 1.x built-in tunneler keeps its current services until a later poll
      succeeds.
    samples:
      match:
        - '{"file":"github.com/openziti/ziti/router/xgress_edge_tunnel/servicepoll.go:130","level":"warning","msg":"unable to request service list update, no controllers connected","time":"2026-11-22T20:02:53.424Z"}'

  - id: controller-connection-leftovers
    title: Router hit an error while closing a control channel
    category: routers
    severity: info
    program: router
    operation: connect to a controller
    texts:
      - unable to close underlay # router/env/ctrls.go, from 2.0.0-pre1
      - error closing displaced control channel # router/env/ctrls.go, from 2.1.0-pre2
      - error closing control channel # router/env/ctrls.go, from 2.0.0-pre4, until 2.1.0-pre1
      - error closing channel to controller # router/env/ctrls.go
    capture: [ctrlId, displacedCh, error]
    meaning: The router was discarding a failed, replaced or removed control channel, and closing it returned an error.

  - id: router-shutdown-incomplete
    title: Router did not shut down cleanly
    category: routers
    severity: info
    program: router
    operation: shut down
    texts:
      - error encountered during shutdown # router/router.go
      - timed out draining managed-config reconcile pool during close # router/managedconfig/registry.go, from 2.1.0-pre1
      - timed out waiting for managed-config reconcile pool to become idle # router/managedconfig/registry.go, from 2.1.0-pre1
    capture: [error]
    meaning: >-
      A component returned an error while closing, or the router stopped waiting for a pending managed config change.
    samples:
      match:
        - '{"error":"use of closed network connection","file":"github.com/openziti/ziti/router/router.go:404","level":"error","msg":"error encountered during shutdown","time":"2026-11-22T20:02:53.424Z"}'

  - id: router-default-used
    aliases: [router-side-heartbeat-default, router-side-no-controller-yet]
    title: Router is using a default setting
    category: routers
    severity: info
    program: router
    operation: load the configuration
    texts:
      - unable to get interface for address # router/xlink_transport/config.go
      - unable to get interface for ctrl listener bind address # router/env/config.go, from 2.0.0-pre4
      - 'the db property was not set, using default for cached data model: %s' # router/env/config_edge.go, from 0.32.0-alpha-1
      - 'Invalid heartbeat interval [%s] (min: %s, max: %s), setting to default [%s]' # router/env/config_edge.go
    capture: [addr, error]
    meaning: >-
      These startup messages are expected when an optional setting is omitted or a listener binds 0.0.0.0. `Invalid
      heartbeat interval [0]` means that no interval is set.

  - id: router-edge-hostnames-differ
    title: Router's edge listeners advertise different hostnames
    category: routers
    severity: info
    program: router
    operation: load the configuration
    texts:
      - this router is configured to use different hostnames for different edge listeners. If the controller is v0.26.3 or earlier this is not supported. Advertise %s will be used for all protocols # router/state/hello.go, from 0.32.0
    meaning: This matters only with a controller on 0.26.3 or earlier, which uses one hostname for all of the listeners.
    samples:
      match:
        - '{"file":"github.com/openziti/ziti/router/state/hello.go:54","level":"warning","msg":"this router is configured to use different hostnames for different edge listeners. If the controller is v0.26.3 or earlier this is not supported. Advertise er1.example.com:3022 will be used for all protocols","time":"2026-11-22T20:02:53.424Z"}'

  - id: router-debug-commands
    title: Router state was changed with `ziti agent router`
    category: routers
    severity: info
    program: router
    operation: handle a request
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
      A user on the router's host disconnected or reconnected a control channel, changed a route or decommissioned the
      router. This explains any failure at the same moment.

  - id: controller-connection-lost
    title: Router lost its control channel
    resolved-headline: '{subject|The router} had no control channel to {peers|a controller} for {duration}'
    category: routers
    severity: warning
    program: router
    operation: maintain a control channel
    texts:
      - {text: 'control channel closed, controller unregistered', level: info} # router/env/ctrls.go, from 2.0.4
      - {text: 'currently subscribed controller has changed, resubscribing', level: info} # router/state/manager.go, from 1.3.0
    capture: [ctrlId, ch, change]
    harmless-note: This is expected whenever a controller restarts.
    harmless:
      - {when: {msg: currently subscribed controller has changed}}
    retried: {limit: 10m, once: true}
    meaning: >-
      The connection to {ctrlId|a controller} closed. The router carries no new circuits while it has no controller.
    resolved-meaning: Until the router reconnected, {ctrlId|the controller} could not route new circuits through it.
    causes:
      - cause: The controller stopped, restarted or closed the connection.
        check: at the same time, the controller logs `disconnected` with this router's ID.
      - cause: The network path to the controller failed.
        check: '`unable to connect controller` errors follow.'
    steps:
      - recipe: recipe-reach-controller
    see-also: In the `resubscribing` message, `change` is Disconnected, Reconnected, Removed or Added.

  - id: tunnel-geneve-not-started
    title: Router cannot open its Geneve listener
    category: routers
    severity: error
    program: router
    operation: listen on a port
    texts:
      - failed to open geneve interface - udp # router/xgress_geneve/listener_linux.go
      - failed to open geneve interface - fd # router/xgress_geneve/listener_linux.go
    capture: [error]
    meaning: >-
      The `geneve` binding on UDP port 6081 did not start. The router keeps running, but all gateway load balancer
      traffic is lost until the router is restarted.
    causes:
      - cause: Another process or a kernel Geneve interface is using port 6081.
        check: run `sudo ss -lunp 'sport = :6081'` and `ip -d link show type geneve`.
        if: {text: ['- udp', address already in use]}
      - id: operation-not-permitted
        cause: The router is missing the CAP_NET_RAW capability.
        check: run `systemctl show ziti-router -p AmbientCapabilities`.
        if: {text: ['- fd', operation not permitted]}
    steps:
      - check: Find the process or interface that is using UDP port 6081.
        command: '@show-port 6081; ip -d link show type geneve'
        expect: a process or a Geneve interface. No output means that the port is free again.
        run-on: the router's host
        for: not operation-not-permitted
      - case: you do not use a gateway load balancer
        repair: 'Remove the `binding: geneve` listener.'
        command: '@edit-config ziti-router'
        run-on: the router's host
      - case: the port is in use
        repair: Stop that process, or move the interface to another port.
        run-on: the router's host
        warning: do not stop another process until you know what depends on it.
        for: not operation-not-permitted
      - case: the router is missing CAP_NET_RAW
        repair: >-
          Grant CAP_NET_RAW, keeping the existing capabilities. Without a gateway load balancer, remove the `binding:
          geneve` listener instead.
        command: '@allow-raw-sockets ziti-router'
        run-on: the router's host
        for: operation-not-permitted
        risky: true
      - repair: Restart the router.
        command: '@restart ziti-router'
        run-on: the router's host
        warning: restarting drops all connections through this router.
        for: any
      - confirm: Confirm that the router starts without this error.

  - id: tunnel-geneve-packet-lost
    title: Router dropped a Geneve packet
    category: routers
    severity: info
    program: router
    operation: receive load balancer traffic
    texts:
      - error reading from geneve interface - udp # router/xgress_geneve/listener_linux.go
      - Error decoding some part of the packet # router/xgress_geneve/listener_linux.go
      - failed to send modified packet to geneve interface - fd # router/xgress_geneve/listener_linux.go
      - Packet is not an IP Packet # router/xgress_geneve/listener_linux.go
    capture: [error]
    meaning: >-
      A gateway load balancer packet could not be decoded or forwarded, which is harmless if occasional. If every packet
      fails, something else is sending to UDP port 6081, or the host is rejecting the packets.
