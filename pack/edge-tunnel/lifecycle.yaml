version: 1

signatures:
  - id: service-withdrawn
    title: The identity lost a service
    category: clients
    severity: warning
    program: edge-tunnel
    attempt: follow the list of services
    texts:
      - {text: 'service unavailable: %s', level: info} # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_tunnel_cbs.c
    capture: [service]
    normal: When the identity is disabled or the tunneler stops.
    harmless:
      - {stop: 1m}
      - {then: [story-service-hosted, story-service-intercepted], within: 5m, same: [service]}
    meaning: 'The identity lost a service: it is no longer intercepted or hosted here.'
    causes:
      - cause: a policy, role attribute or posture check changed
        check: ziti edge policy-advisor identities IDENTITY SERVICE -q
      - cause: the service was deleted
        check: ziti edge list services 'name="SERVICE"'
      - cause: 'the identity was disabled or the tunneler is stopping: then all go at once'
    steps:
      - do: If that was a mistake, see what is missing.
        command: ziti edge policy-advisor identities {.identity} {service} -q
      - do: See whether the service still exists.
        command: ziti edge list services 'name="{service}"'
    beside: >-
      `service event (removed)` with the service's id follows. Alone, that line proves nothing: it also comes when a
      service was only changed.

  - id: story-tunneler-started
    title: The tunneler started
    category: clients
    severity: info
    program: edge-tunnel
    attempt: start a tunneler
    texts:
      - Ziti C SDK version %s @%s(%s) starting at (%s.%s) # ziti-sdk-c/library/utils.c
      - 'loading identity file: %s' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/ziti-edge-tunnel.c, from 0.19.2
      - identity[%s] loaded # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/ziti-edge-tunnel.c, from 0.12.0
    capture: [version, identity]
    meaning: The program starts and loads an identity. In the middle of a log it means a restart.

  - id: story-service-intercepted
    was: [client-service-offered]
    title: A service can be used from this machine
    category: clients
    severity: info
    program: edge-tunnel
    attempt: intercept a service
    texts:
      - {text: 'starting intercepting for service[%s]', level: info} # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_tunnel_ctrl.c
      - '%s intercept for service[%s] with %s = %s' # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_tunnel_cbs.c, from 0.17.15
      - service event (added) - %s:%s # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/ziti-edge-tunnel.c, from 0.18.0
      - service event (removed) - %s:%s # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/ziti-edge-tunnel.c, from 0.18.0
    capture: {service: {field: msg, regex: 'service\[([^\]]+)\]'}}
    meaning: >-
      The identity may use the service, and the tunneler intercepts its addresses. If `service event (added)` is alone,
      the identity only hosts the service, or it has no intercept config and programs here do not reach it. `service event
      (removed)` and `(added)` at once with the same name: the service was changed. A service that is gone has `service
      unavailable`.

  - id: story-service-hosted
    was: [client-service-offered]
    title: This machine begins to host a service
    category: clients
    severity: info
    program: edge-tunnel
    attempt: host a service
    texts:
      - {text: 'hosting server_address[%s] service[%s]', level: info} # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_tunnel_ctrl.c
      - '%s host for service[%s] with %s = %s' # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_tunnel_cbs.c, from 1.9.8
    capture: {service: {field: msg, regex: 'service\[([^\]]+)\]'}}
    meaning: >-
      This machine starts to host the service. At INFO no line says that the routers accepted it; `ziti edge list
      terminators` shows it.

  - id: story-connection
    title: A connection came in at the host
    category: clients
    severity: info
    program: edge-tunnel
    attempt: carry data
    texts:
      - 'dst_addr[%s:%s:%s]: incoming connection' # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_hosting.c, from 0.15.0
    capture: [service, client]
    meaning: A connection came in at the host. ziti-edge-tunnel writes nothing at INFO for a dial that succeeds.

  - id: story-name-resolved
    title: A service's name was resolved
    category: clients
    severity: info
    program: edge-tunnel
    attempt: resolve names
    texts:
      - registered DNS entry %s -> %s # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_dns.c, from 0.17.17
      - found record[%s] for query[%s:%s] # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_dns.c, from 0.17.25
    capture: [name, address]
    meaning: >-
      A service's host name has an address, or a program has just asked for it: DNS on this machine leads to the tunneler.
      If the service still fails, it fails later.

  - id: story-certificate-renewed
    title: The client's certificate was renewed
    category: clients
    severity: info
    program: sdk-c
    attempt: renew a certificate
    texts:
      - successfully verified extended cert. good until %s-%s-%s %s:%s # ziti-sdk-c/library/ziti.c, from 1.5.0
      - renewing identity certificate exp[%s-%s-%s %s:%s] # ziti-sdk-c/library/ziti.c, from 1.5.0
    capture: [ctx, date]
    meaning: The identity's certificate is renewed; the date says until when the new one is valid.

  - id: story-woke-up
    title: The machine woke from sleep
    category: clients
    severity: info
    program: edge-tunnel
    attempt: run a tunneler
    texts:
      - Received power resume event # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/ziti-edge-tunnel.c, from 0.18.0
    meaning: >-
      The machine woke from sleep. Lost routers, expired logins and failed calls in the next minute or two are caused by
      that.

  - id: story-dns-set
    title: The tunneler set up DNS
    category: clients
    severity: info
    program: edge-tunnel
    attempt: resolve names
    texts:
      - systemd-resolved selected as DNS resolver manager # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/netif_driver/linux/resolvers.c, from 0.22.0
      - NRPT policies are effective in this system # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/windows-scripts.c, from 0.18.0
    meaning: The tunneler registered with the machine's DNS resolver.

  - id: tunneler-settings-not-saved
    title: The tunneler could not save its settings
    category: clients
    severity: info
    program: edge-tunnel
    attempt: run a tunneler
    texts:
      - Could not open config file %s to store the tunnel status data # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/instance-config.c, from 0.18.0
      - Could not copy config file [%s] to backup config file, the config might not exists at the moment # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/instance-config.c, from 0.18.0
      - Could not save the config file [%s] due to semaphore lock not initialized error. # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/instance-config.c, from 0.18.0
      - Config file %s cannot be read, will be overwritten # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/instance-config.c
      - Config files %s and the backup file cannot be read or they do not exist, will create a new config file or the old one will be overwritten # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/instance-config.c, older releases
      - Could not clean instance config. The semaphore is not initialized. # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/instance-config.c
      - Could not initialize lock for the config, config file may not be updated # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/instance-config.c
      - Could not read tunnel status from config data # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/instance.c
      - failed to parse config file[%s] # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_tunnel_ctrl.c
      - updated config file with new URL # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_tunnel_ctrl.c, older releases
      - 'ziti dump to file failed. Unable to Read / Write / Create File' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel
      - 'failed to create temp file for route updates %s' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/netif_driver/linux
      - 'failed to scan dir[%s]: %s' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/ziti-edge-tunnel.c
    capture: [file]
    meaning: >-
      The tunneler's own settings (log level, disabled identities) could not be saved and are lost at a restart.
      Identities and keys are not in this file.

  - id: story-controller-answered
    title: The controller answered the client
    category: clients
    severity: info
    program: sdk-c
    attempt: call the controller's API
    texts:
      - connected to controller %s version %s(%s %s) # ziti-sdk-c/library/ziti.c
      - connected to %s controller %s version %s(%s %s) # ziti-sdk-c/library/ziti.c, from 1.1.0, until 1.9.4
      - using %s authentication method # ziti-sdk-c/library/ziti.c, from 1.9.5
    capture: [controller, ctx]
    meaning: >-
      The controller answered and sent its version. Network, name and certificate are fine; the login comes after this
      line and can still fail.
