# ziti-edge-tunnel startup, shutdown and service changes.
version: 1

signatures:
  - id: story-service-replaced
    title: Tunneler dropped its copy of a service
    category: clients
    severity: info
    program: edge-tunnel
    texts:
      - {text: service event (removed) - %s:%s, level: info, quote: service-removed} # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/ziti-edge-tunnel.c, from 0.18.0
    meaning: >-
      Every edit of a service is logged as `(removed)` and then `(added)`. An actual removal also logs
      `{quote:service-unavailable}`.
    samples:
      match: ['(7)[      121.539]    INFO ziti-edge-tunnel:ziti-edge-tunnel.c:608 on_event() =============== service event (removed) - billing:sv1 ===============']

  - id: identity-awaited
    title: Tunneler is about to load an identity
    category: clients
    severity: info
    when: [{msg: '{quote:identity-not-loaded-yet}'}]
    capture: {file: {field: msg, regex: 'ztx\[(.*)\] is not'}}
    harmless-note: Every start logs this just before the identity loads.
    harmless: [{then: [identity-loaded, client-reached-controller], within: 1m}]
    meaning: The tunneler found an identity file that it has not loaded yet.
    samples:
      match: ['(7)[        0.011]    WARN ziti-edge-tunnel:instance.c:39 find_tunnel_identity() Identity ztx[/etc/ids/till.json] is not loaded yet or already removed.']
      no-match: ['(7)[        0.012]    INFO ziti-edge-tunnel:ziti-edge-tunnel.c:424 load_id_cb() identity[/etc/ids/till.json] loaded']

  - id: identity-link-skipped
    title: Tunneler skips an identity file that is a symbolic link
    category: clients
    severity: warning # the link may be another name for a file that does load
    program: edge-tunnel
    when: # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/ziti-edge-tunnel.c, at debug level. Type 3 is UV_DIRENT_LINK.
      - {msg: {regex: '^skipping file in config dir as it''s not the proper type\. type: 3\. file: .*\.json$'}, hint: not the proper type}
    unless: [{msg: {suffix: 'file: config.json'}}] # the tunneler's own settings
    finding: true
    capture: {file-name: {field: msg, regex: 'file: (.*)'}}
    harmless:
      - {then: [identity-loaded], within: 1m, same: [file-name]}
    retried: {once: true, subject: [file-name], success: [identity-loaded]}
    meaning: >-
      The tunneler loads only regular files from its identity directory, so it skipped {file-name|the link}. That
      identity is missing, unless the link points to a file that the tunneler did load.
    resolved-meaning: The tunneler loads only regular files from its identity directory, so it skipped {file-name|the link}.
    steps:
      - repair: >-
          Replace the link {file-name|in the identity directory} with the file itself, or pass its path with `--identity`.
          In a container, mount the file at that path; a Secret needs `subPath`.
        run-on: the tunneler's host
        warning: the file holds the identity's private key, so let only the tunneler's user read it.
      - repair: Restart the tunneler.
        command: '@restart ziti-edge-tunnel'
        run-on: the tunneler's host
        warning: restarting drops the connections of the tunneler's other identities.
      - confirm: Confirm that the identity has its services.
        command: '@tunneler tunnel_status'
        expect: a `Services` list under the identity.
        run-on: the tunneler's host
    samples:
      match: ['(7)[        0.010]   DEBUG ziti-edge-tunnel:ziti-edge-tunnel.c:412 load_identities() skipping file in config dir as it''s not the proper type. type: 3. file: till.json']
      no-match:
        - '(7)[        0.010]   DEBUG ziti-edge-tunnel:ziti-edge-tunnel.c:412 load_identities() skipping file in config dir as it''s not the proper type. type: 2. file: old.json'
        - '(7)[        0.010]   DEBUG ziti-edge-tunnel:ziti-edge-tunnel.c:412 load_identities() skipping file in config dir as it''s not the proper type. type: 3. file: config.json'

  - id: identity-file-found
    title: Tunneler found an identity file
    category: clients
    severity: info
    when: [{msg: '{quote:identity-file-found}'}]
    capture: {name: {field: msg, regex: 'file: (.*)'}}
    harmless-note: This is a routine message.
    meaning: The file is in the tunneler's identity directory, and has not been read yet.
    samples:
      match: ['(7)[        0.010]    INFO ziti-edge-tunnel:ziti-edge-tunnel.c:429 load_identities() loading identity file: till.json']
      no-match: ['(7)[        0.012]    INFO ziti-edge-tunnel:ziti-edge-tunnel.c:424 load_id_cb() identity[/etc/ids/till.json] loaded']

  - id: identity-loaded
    title: Tunneler loaded an identity
    category: clients
    severity: info
    when: [{msg: '{quote:identity-loaded}', hint: load_id_cb()}]
    capture:
      loaded-identity: {field: msg, regex: '^identity\[(.+)\] loaded'}
      file-name: {field: msg, regex: '([^/\\\[]+)\] loaded'}
    harmless-note: This is a routine message.
    meaning: The identity file is valid. Authentication follows.
    samples:
      match: ['(7)[        0.012]    INFO ziti-edge-tunnel:ziti-edge-tunnel.c:424 load_id_cb() identity[/etc/ids/till.json] loaded']
      no-match: ['(7)[        0.011]    WARN ziti-edge-tunnel:instance.c:39 find_tunnel_identity() Identity ztx[/etc/ids/till.json] is not loaded yet or already removed.']

  - id: client-names-answering-controller
    title: Client read the version of a controller
    category: clients
    severity: info
    when: [{msg: '{quote:controller-version-read}', text: {regex: 'controller https://'}}]
    capture: {answered-by: {field: msg, regex: 'controller https://([\w.-]+)'}}
    harmless-note: This is a routine message.
    meaning: That controller is reachable. Authentication comes next and can still fail.
    samples:
      match: ['(7)[        0.212]    INFO ziti-sdk:ziti.c:2219 version_pre_auth_cb() ztx[1] connected to controller https://ctrl.example.net:443 version v1.6.8(91ac0de 2026-06-01T10:00:00Z)']
      no-match: ['(7)[        1.000]    INFO tunnel-cbs:ziti_tunnel_ctrl.c:1042 on_ziti_event() ziti_ctx[anna] connected to controller']

  - id: identity-names-controller
    title: Client read the controller's address from its identity
    category: clients
    severity: info
    when: [{msg: 'Loading ziti context with controller['}] # ziti-sdk-c/library/ziti.c
    capture: {controller-api: {field: msg, regex: 'controller\[https://([\w.-]+:\d+)'}}
    harmless-note: This is a routine message.
    meaning: The client will authenticate at this address.
    samples:
      match: ['(7)[        0.147]    INFO ziti-sdk:ziti.c:646 ztx_init_controller() ztx[1] Loading ziti context with controller[https://ctrl.example.com:1280]']
      no-match: ['(7)[        0.049]    INFO ziti-sdk:ziti.c:545 ziti_start_internal() ztx[1] enabling Ziti Context']

  - id: tunneler-sdk-initialized
    title: Tunneler initialized its SDK
    category: process
    severity: info
    when: [{msg: {prefix: Ziti Tunneler SDK (}}] # ziti-tunnel-sdk-c/lib/ziti-tunnel/ziti_tunnel.c
    harmless-note: This is a routine message.
    meaning: Every tunneler logs this at startup, before it loads its identities.
    samples:
      match: ['(7)[        0.003]    INFO tunnel-sdk:ziti_tunnel.c:63 create_tunneler_ctx() Ziti Tunneler SDK (v1.18.7)']
      no-match: ['(7)[        0.000]    INFO ziti-sdk:utils.c:200 ziti_log_set_level() set log level: root=3/INFO']

  - id: tunneler-dns-range-set
    title: Tunneler set its DNS range
    category: process
    severity: info
    when: [{msg: {prefix: DNS configured with range}}] # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_dns.c
    harmless-note: This is a routine message.
    meaning: Intercepted hostnames get their addresses from this range. A tunneler in run-host mode has none.
    samples:
      match: ['(7)[        0.005]    INFO tunnel-cbs:ziti_dns.c:173 seed_dns() DNS configured with range 100.64.0.0 - 100.127.255.255 (4194302 ips)']
      no-match: ['(7)[        0.003]    INFO tunnel-sdk:ziti_tunnel.c:63 create_tunneler_ctx() Ziti Tunneler SDK (v1.18.7)']

  - id: client-uses-proxy
    title: Tunneler connects through an HTTP proxy
    category: clients
    severity: info
    program: edge-tunnel
    texts:
      - {text: "connecting to OpenZiti controller and edge routers through proxy '%s'", level: info} # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/ziti-edge-tunnel.c
    capture: {proxy: {field: msg, regex: "through proxy '(?:.*@)?(.*)'"}}
    meaning: The errors of all later connections may be those of the proxy, although they name the controller or a router.
    samples:
      match: ["(7)[        0.000]    INFO ziti-edge-tunnel:ziti-edge-tunnel.c:1271 init_proxy_connector() connecting to OpenZiti controller and edge routers through proxy 'proxy.example:3128'"]

  - id: service-withdrawn
    title: Service is no longer available to the identity
    headline: '{subject} has lost access to {services}'
    resolved-headline: '{subject} lost access to {services} for {duration}'
    layer: bind
    category: clients
    severity: warning
    program: edge-tunnel
    operation: refresh the service list
    texts:
      - {text: 'service unavailable: %s', level: info, quote: service-unavailable} # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_tunnel_cbs.c
    capture: {service: {field: msg, regex: 'service unavailable: (.+)$'}}
    harmless-note: This is expected when the identity is disabled or the tunneler stops.
    harmless:
      - {stop: 10s} # a later stop is more likely an attempt to get the service back
    retried: {subject: [service], success: [story-service-hosted, story-service-intercepted], once: true}
    meaning: >-
      The service left the list of those that the identity's policies allow, so the tunneler stopped intercepting or
      hosting it.
    resolved-meaning: >-
      The service was removed from the identity's service list, so the tunneler did not intercept or host it until it
      was listed again.
    causes:
      - cause: A policy or role attribute changed.
        check: run `ziti edge policy-advisor identities <identity> -q`, and look for the service.
      - cause: The service was deleted.
        check: look for it in `ziti edge list services 'limit none'`.
      - cause: The identity was disabled or the tunneler was stopping, if all services disappeared together.
    steps:
      - check: If the identity should have access, run the policy advisor.
        command: ziti edge policy-advisor identities {.identity} {service} -q
        expect: >-
          `Dial: N` if a client lost its access, `Bind: N` if a host did, or an error if the service was deleted.
        for: no-service-policy
      - case: the advisor shows N, and the identity should have access
        repair: >-
          Restore the service policy or role attribute that granted it, or create a policy. For a host, use `Bind`
          instead of `Dial`.
        command: '@create-service-policy {.identity,node.identity}-{service}-dial Dial @{.identity,node.identity} @{service}'
        warning: >-
          this grants access immediately. On an AllOf policy, adding a role narrows it and revokes access for others.
        risky: true
      - case: the service was deleted by mistake
        repair: Recreate it with its configs and role attributes.
      - case: it shows Y
        repair: Start the tunneler, and enable the identity.
      - recipe: recipe-find-policy-change
        for: resolved
    see-also: '`service event (removed)` follows, but is also logged when a service is merely updated.'

  - id: story-tunneler-started
    title: Tunneler started
    category: clients
    severity: info
    program: edge-tunnel
    operation: start a tunneler
    texts:
      - {text: Ziti C SDK version %s @%s(%s) starting at (%s.%s), quote: tunneler-starting} # ziti-sdk-c/library/utils.c
      - {text: 'loading identity file: %s', quote: identity-file-found} # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/ziti-edge-tunnel.c, from 0.19.2
      - {text: 'identity[%s] loaded', quote: identity-loaded} # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/ziti-edge-tunnel.c, from 0.12.0
    capture: [version, identity]
    meaning: The tunneler is loading an identity. In the middle of a log, this indicates a restart.

  - id: story-service-intercepted
    aliases: [client-service-offered]
    title: Tunneler is intercepting a service
    category: clients
    severity: info
    program: edge-tunnel
    operation: intercept a service
    texts:
      - {text: 'starting intercepting for service[%s]', level: info, quote: intercept-started} # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_tunnel_ctrl.c
      - {text: '%s intercept for service[%s] with %s = %s', quote: intercept-config} # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_tunnel_cbs.c, from 0.17.15
      - {text: service event (added) - %s:%s, quote: service-added} # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/ziti-edge-tunnel.c, from 0.18.0
    capture: {service: [{field: msg, regex: 'service\[([^\]]+)\]'}, {field: msg, regex: '\(added\) - (.*):[^: ]+ =*$'}]}
    meaning: >-
      Local applications can now reach the service. A lone `service event (added)` means that the service is Bind-only
      or has no intercept config.

  - id: host-config-changed
    title: A hosted service got a new host config
    headline: '{subject} got a new host config'
    category: clients
    severity: info
    program: edge-tunnel
    when:
      - {msg: '{quote:host-configured}', text: ' changing host '}
    produces: [bind, backend]
    harmless-note: This is expected when an administrator edits the config.
    meaning: The line has the new config, which decides the addresses and ports that the tunneler connects to.
    resolved-meaning: The line has the config that was in force during the failures.
    steps:
      - check: Find the service's host config.
        command: ziti edge list service configs {.service} -j
        expect: one of type host.v1 or host.v2, with its `name` and the edited `data`.
      - repair: >-
          Undo the edit, or correct what it allows (`allowedPortRanges`, `allowedAddresses`,
          `allowedProtocols`) or dials (`address`, `port`).
        command: '@edit-service-config {.config|the config name}'
        run-on: any host with the ziti CLI
        warning: this changes every service that uses the config.
    samples:
      match:
        - '(77)[      900.000]    INFO tunnel-cbs:ziti_tunnel_cbs.c:483 new_ziti_host() changing host for service[billing] with host.v1 = {"address":"10.1.1.5","port":5432,"protocol":"tcp"}'
      no-match:
        - '(77)[        1.000]    INFO tunnel-cbs:ziti_tunnel_cbs.c:483 new_ziti_host() creating host for service[billing] with host.v1 = {"address":"10.1.1.5","port":5432,"protocol":"tcp"}'

  - id: host-intercept-only
    title: Tunneler is set to host no services
    category: clients
    severity: info
    program: edge-tunnel
    texts:
      - {text: 'not hosting service[%s]: tunneler is intercept-only', level: info} # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_tunnel_cbs.c, from 1.23.0
      - {text: 'stopping host for service[%s]: tunneler is intercept-only', level: info} # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_tunnel_cbs.c, from 1.23.0
    capture: {service: {shared: conn-service}}
    harmless-note: This is expected on a device that is not meant to host.
    meaning: In intercept-only mode, the tunneler creates no terminator although its identity may bind the service.
    samples:
      match: ['(7)[      900.000]    INFO tunnel-cbs:ziti_tunnel_cbs.c:770 apply_intercept_only() stopping host for service[billing]: tunneler is intercept-only']

  - id: story-service-hosted
    aliases: [client-service-offered]
    title: Tunneler started hosting a service
    category: clients
    severity: info
    program: edge-tunnel
    operation: host a service
    texts:
      - {text: 'hosting server_address[%s] service[%s]', level: info, quote: hosting-started} # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_tunnel_ctrl.c
      - {text: '%s host for service[%s] with %s = %s', quote: host-configured} # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_tunnel_cbs.c, from 1.9.8
    capture: {service: {field: msg, regex: 'service\[([^\]]+)\]'}}
    meaning: Successful binds are not logged at INFO, so confirm with `ziti edge list terminators`.

  - id: story-connection
    title: Hosting tunneler received a connection
    category: clients
    severity: info
    program: edge-tunnel
    operation: forward data
    texts:
      - ']: incoming connection' # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_hosting.c, from 0.15.0
    capture: [service, client]
    meaning: >-
      A client dialed a hosted service. On the client side, `ziti-edge-tunnel` does not log successful dials at INFO.

  - id: story-name-resolved
    title: Tunneler registered or resolved a service hostname
    category: clients
    severity: info
    program: edge-tunnel
    operation: resolve DNS names
    texts:
      - {text: 'registered DNS entry %s -> %s', quote: name-registered} # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_dns.c, from 0.17.17
      - {text: 'found record[%s] for query[%s:%s]', level: info} # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_dns.c, from 0.17.25
    capture: [name, address]
    meaning: >-
      The name has an intercept address. A logged query also shows that local DNS reaches the tunneler, so any failure
      is further along the path.

  - id: story-certificate-renewed
    title: Identity certificate is being renewed
    category: clients
    severity: info
    program: sdk-c
    operation: renew a certificate
    texts:
      - renewing identity certificate exp[%s-%s-%s %s:%s] # ziti-sdk-c/library/ziti.c, from 1.5.0
    capture: [ctx, date]
    meaning: The certificate expires soon. `{quote:client-renewed}` follows if the renewal succeeds.

  - id: story-woke-up
    title: Host resumed from sleep
    category: clients
    severity: info
    program: edge-tunnel
    operation: run a tunneler
    texts:
      - Received power resume event # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/ziti-edge-tunnel.c, from 0.18.0
    meaning: Router disconnects, expired API sessions and failed requests are expected for the next minute or two.

  - id: story-dns-set
    title: Tunneler selected a method of configuring DNS
    category: clients
    severity: info
    program: edge-tunnel
    operation: resolve DNS names
    texts:
      - {text: systemd-resolved selected as DNS resolver manager, level: info} # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/netif_driver/linux/resolvers.c, from 0.22.0
      - NRPT policies are effective in this system # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/windows-scripts.c, from 0.18.0
    meaning: >-
      The tunneler will use systemd-resolved or, on Windows, NRPT rules. Registering its nameserver can still fail.

  - id: tunneler-settings-not-saved
    title: Tunneler could not read or save its config file
    category: clients
    severity: info
    program: edge-tunnel
    operation: run a tunneler
    texts:
      - Could not open config file %s to store the tunnel status data # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/instance-config.c, from 0.18.0
      - Could not copy config file [%s] to backup config file, the config might not exists at the moment # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/instance-config.c, from 0.18.0
      - Could not save the config file [%s] due to semaphore lock not initialized error. # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/instance-config.c, from 0.18.0
      - Config file %s cannot be read, will be overwritten # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/instance-config.c
      - Config files %s and the backup file cannot be read or they do not exist, will create a new config file or the old one will be overwritten # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/instance-config.c, older releases
      - Could not clean instance config. The semaphore is not initialized. # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/instance-config.c
      - Could not initialize lock for the config, config file may not be updated # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/instance-config.c
      - Could not read tunnel status from config data # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/instance.c
    capture: [file]
    meaning: >-
      The log level and the list of disabled identities may be lost on restart. Identities and keys are stored
      separately.

  - id: tunneler-directory-unusable
    title: Tunneler cannot read or create a directory
    category: clients
    severity: warning
    program: edge-tunnel
    operation: start a tunneler
    capture: {directory: {field: msg, regex: 'dir\[([^\]]+)\]'}}
    texts:
      - 'failed to scan dir[%s]: %s' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/ziti-edge-tunnel.c
      - 'failed to create config dir[%s]: %s' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/ziti-edge-tunnel.c
    meaning: If this is the identity directory, the tunneler runs without the identities in it.
    causes:
      - cause: The tunneler's user has no access to the directory or one of its parents.
        if: {text: [permission denied]}
    steps:
      - check: Check the owner and mode of the directory and its parents.
        command: '@trace-path {directory|the directory}'
        expect: access at each level for the tunneler's user, which is `ziti` in the Linux package.
        run-on: the client
      - repair: Create the directory if it is missing, or give that user access to it.
        run-on: the client
      - repair: Restart the tunneler.
        command: '@restart ziti-edge-tunnel'
        run-on: the client
        warning: this drops all connections through the tunneler, for every identity.
        for: any
      - confirm: Confirm that the identity has its services.
        command: '@tunneler tunnel_status'
        expect: a `Services` list under the identity.
        run-on: the client
    samples:
      match:
        - '(7)[       12.000]   ERROR ziti-edge-tunnel:ziti-edge-tunnel.c:403 load_identities() failed to scan dir[/opt/openziti/etc/identities]: -13/permission denied'

  - id: story-controller-answered
    title: Client connected to the controller
    category: clients
    severity: info
    program: sdk-c
    operation: call the controller's API
    texts:
      - {text: 'connected to controller %s version %s(%s %s)', quote: controller-version-read} # ziti-sdk-c/library/ziti.c
      - connected to %s controller %s version %s(%s %s) # ziti-sdk-c/library/ziti.c, from 1.1.0, until 1.9.4
      - using %s authentication method # ziti-sdk-c/library/ziti.c, from 1.9.5
    capture: [controller, ctx]
    meaning: DNS, connectivity and the server certificate are working. Authentication comes next and can still fail.
    see-also: If the tunneler crashes right after `using OIDC authentication method`, see `defect-ziti-sdk-c-961`.

diagnoses:
  - id: identity-never-loads
    title: Tunneler starts, but never loads its identity
    layer: process
    headline: 'Tunneler {node} starts, but never loads its identity'
    resolved-headline: 'Tunneler {node} started without loading its identity for {duration}'
    program: any
    kind: fault
    severity: error
    summary: >-
      The tunneler found {wait.file|its identity file}, but did not log that it loaded. Without an
      identity, a tunneler cannot dial or host services.
    resolved-summary: The tunneler found its identity file, but could not dial or host services until it had loaded it.
    remedy:
      - check: Check that the identity file is complete, and that the tunneler's user can read it.
        command: sudo --user=ziti jq .ztAPI {wait.file|the identity file}
        expect: the controller's URL if the file is intact. A parse error or no output means that it is damaged.
        run-on: '{node}'
      - case: permission is denied
        repair: Make the tunneler's user, which is `ziti` in the Linux package, the file's owner.
        command: '@give-to-tunneler {wait.file|the path of the identity file}'
        run-on: '{node}'
      - case: the file is damaged and has a `.bak` copy or another backup
        repair: Restore that copy, keeping the damaged file.
        command: '@in-identities cp -p --backup=numbered {wait.file|the path of the identity file}.bak {wait.file|the path of the identity file}'
        run-on: '{node}'
        risky: true
      - {case: it is damaged and has no backup, recipe: recipe-issue-token, risky: true}
      - case: it is damaged and has no backup
        repair: Enroll with the ziti CLI, which needs no running tunneler, in a directory without a new.json.
        command: test ! -e new.json && ziti edge enroll --jwt new.jwt --out new.json
        run-on: a host with new.jwt
        risky: true
      - case: it is damaged and has no backup
        repair: Replace the damaged file with new.json, keeping a backup.
        command: |-
          sudo install --backup=numbered --mode=600 new.json {wait.file|the path of the identity file} &&
          sudo chown ziti:ziti {wait.file|the path of the identity file}
        run-on: '{node}'
        warning: new.json holds the private key, so delete its other copies.
        risky: true
      - repair: If you changed the file or its owner, restart the tunneler.
        command: '@restart ziti-edge-tunnel'
        run-on: '{node}'
        warning: restarting drops the connections of the tunneler's other identities.
        for: any
      - confirm: Confirm that the identity has its services.
        command: '@tunneler tunnel_status'
        expect: a `Services` list under the identity.
        run-on: '{node}'
    confirm:
      - command: '@in-identities ls -l {wait.file|the identity file}'
        expect: a file that is empty, much smaller than 5 kB or unreadable for the tunneler's user
    alternatives:
      - cause: The file is unreadable, truncated or not valid JSON.
        check: parse it as the tunneler's user.
      - cause: The log was cut off during startup.
        check: the full log would show that the identity was loaded.
    references: ["https://github.com/openziti/ziti-tunnel-sdk-c"]
    suppresses: [exits-silently-in-loop]
    resolved-by:
      - {see: [identity-loaded, client-reached-controller, tunneler-identity-enrolled, client-reached-router], at: node}
    labels:
      identity-awaited: no line shows that it loads
      identity-file-found: no line shows that it loads
    when:
      - confidence: likely
        blame: [node]
        steps:
          - {see: identity-awaited, at: node, as: wait}
          - {see: tunneler-starts, at: node, as: start, within: {of: wait, from: -10s, to: 0s}}
          - {absent: [identity-loaded, identity-not-loaded, client-reached-controller, tunneler-identity-enrolled, client-reached-router], at: node, after: start, before: wait}
          - {absent: [identity-loaded, identity-not-loaded, client-reached-controller, tunneler-identity-enrolled, client-reached-router], at: node, within: {of: wait, from: 0s, to: 10s}}
      # A tunneler that knows the identity from an earlier run does not log that it awaits it.
      - name: identity known from an earlier run
        confidence: likely
        summary: >-
          The tunneler found {found.name|its identity file}, but did not log that it loaded. Without an
          identity, a tunneler cannot dial or host services.
        blame: [node]
        steps:
          - {see: identity-file-found, at: node, as: found}
          - {see: [story-dns-set, tunneler-dns-fallback], at: node, after: found, within: {of: found, from: 0s, to: 10s}}
          - {absent: [identity-awaited, identity-loaded, identity-not-loaded, client-reached-controller, client-reached-router], at: node, within: {of: found, from: -1s, to: 1m}}
      - name: stopped without having loaded it
        confidence: likely
        summary: >-
          The tunneler found {found.name|its identity file}, but did not log that it loaded. Without an
          identity, a tunneler cannot dial or host services.
        blame: [node]
        steps:
          - {see: identity-file-found, at: node, as: found}
          - {absent: [identity-awaited, identity-loaded, identity-not-loaded, client-reached-controller, client-reached-router, tunneler-stopped], at: node, within: {of: found, from: -1s, to: 1m}}
          - {see: tunneler-stopped, at: node, as: stop, within: {of: found, from: 1m, to: 24h}}
          - {absent: [identity-loaded, identity-not-loaded, client-reached-controller, tunneler-identity-enrolled, client-reached-router], at: node, after: found, before: stop}
      # Without an identity the tunneler logs nothing more, so its log ends within a second. Configuring DNS is its last
      # step, by which time it has normally loaded its identities.
      - name: log ends after startup
        confidence: possible
        headline: '{node|The tunneler} may have failed to load its identity'
        summary: 'The tunneler found {wait.file,wait.name|its identity file}, but the log ends before it is loaded.'
        blame: [node]
        steps:
          - {see: [identity-awaited, identity-file-found], at: node, as: wait}
          - {see: tunneler-starts, at: node, within: {of: wait, from: -10s, to: 0s}}
          - {see: [story-dns-set, tunneler-dns-fallback], at: node, after: wait, within: {of: wait, from: 0s, to: 10s}}
          - {absent: [identity-loaded, identity-not-loaded, client-reached-controller, tunneler-identity-enrolled, client-reached-router], at: node, after: wait}
      # In run-host mode there is no DNS, so loading the identities is the last step.
      - name: log ends after startup in run-host mode
        confidence: possible
        headline: '{node|The tunneler} may have failed to load its identity'
        summary: 'The tunneler found {wait.file,wait.name|its identity file}, but the log ends before it is loaded.'
        blame: [node]
        steps:
          - {see: [identity-awaited, identity-file-found], at: node, as: wait}
          - {see: tunneler-sdk-initialized, at: node, as: sdk, before: wait, within: {of: wait, from: -10s, to: 0s}}
          - {absent: tunneler-dns-range-set, at: node, after: sdk}
          - {absent: [identity-loaded, identity-not-loaded, client-reached-controller, tunneler-identity-enrolled, client-reached-router], at: node, after: sdk}
          # Only a loaded identity sends requests.
          - {absent: [client-controller-unreachable, client-login-lost], at: node, after: wait}
