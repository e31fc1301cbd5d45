# Errors from ziti agent, ziti ops, filters and other CLI tools.
version: 1

signatures:
  - id: cli-newer-than-controller
    title: Controller API path not found
    category: commands
    severity: error
    program: cli
    operation: call the controller's API
    texts:
      - 'message": "path %s was not found' # go-openapi/errors, in the response from controller/apierror/messages.go
      - 'message":"path %s was not found' # go-openapi/errors
    meaning: The CLI's version differs from the controller's, or this port does not serve the requested API or path.
    causes:
      - {id: zac, if: {text: [/zac]}}
    steps:
      - repair: >-
          To serve the admin console at `/zac`, install the `openziti-console` package, add this to `apis` under `web`,
          and restart the controller.
        write: |
          - binding: zac
            options:
              location: /opt/openziti/share/console
              indexFile: index.html
        run-on: the controller's host
        warning: restarting interrupts logins and new dials through this controller.
        cluster-warning: In a cluster, restart one at a time, to keep quorum.
        for: zac
      - check: Compare the CLI and controller versions.
        command: ziti version; ziti edge version
        expect: the same major and minor version twice.
      - repair: If they differ, use the matching CLI. Otherwise, check the path and which port serves `edge-management`.

  - id: cli-filter-not-understood
    title: 'Filter syntax error: unexpected symbol'
    category: commands
    severity: error
    program: cli
    operation: call the controller's API
    texts:
      - 'Unexpected symbol: %s at line: %s column: %s' # openziti/storage, zitiql
      - 'Unexpected symbol: %s line: %s, column: %s, symbol: %s' # openziti/storage, zitiql
    meaning: The controller cannot parse the filter passed to `list`. The error gives the symbol and its position.
    causes:
      - cause: >-
          The filter has a wrong keyword or an unquoted name: paging uses `skip` and `limit`, and names need double
          quotes.
    steps:
      - repair: Correct the reported symbol, using this filter as an example.
        command: ziti edge list services 'name contains "web" sort by name skip 10 limit 10'

  - id: cli-authority-file-is-a-directory
    title: CLI tried to read a directory as a CA file
    category: commands
    severity: info
    when:
      - {text: {prefix: 'RESTY '}, msg: {suffix: ': is a directory'}}
    harmless-note: This is expected before 0.27.5 whenever the host already trusts the controller's certificate.
    meaning: The CLI ignored the error and completed the command.
    samples:
      match: ['RESTY 2026/11/22 19:40:52 ERROR read /home/ada/lab: is a directory']
      no-match: ['RESTY 2026/11/22 19:40:52 ERROR read /home/ada/lab: permission denied']

  - id: agent-no-process
    title: ziti agent found no matching process
    category: commands
    severity: warning
    program: cli
    operation: inspect the network
    texts:
      - no processes found matching filter, use 'ziti agent list' to list candidates # ziti/cmd/agentcli/agent.go
    meaning: >-
      `ziti agent` connects to local processes through a socket in `/tmp` and found none that it can access. The
      process may still be running.
    causes:
      - cause: The command was not run as root or as the process's user.
        check: it succeeds with sudo.
      - cause: The service has a private `/tmp`, as in the 1.x Linux packages.
        check: run `systemctl show -p DynamicUser -p PrivateTmp ziti-controller`.
      - cause: The process runs in a container.
        check: run `docker ps`.
      - cause: The process is stopped or was started with the agent disabled.
        check: run `systemctl status ziti-controller`.
      - cause: The process is ziti-edge-tunnel, which has no agent.
        check: use `ziti-edge-tunnel dump` instead.
      - cause: The process is a clustered controller from the Helm chart, whose agent listens on TCP.
        check: add `--app-addr tcp:127.0.0.1:10001` (`--tcp-addr 127.0.0.1:10001` before 1.6.8).
    steps:
      - check: Check that the service is running.
        command: '@status ziti-controller'
        expect: a running process. The agent cannot reach a stopped one, so start it first.
        run-on: the affected host
      - case: the process runs in a container
        repair: Run the agent inside it.
        command: docker exec {.container} ziti agent list
        run-on: the affected host
      - case: the service has a private `/tmp`
        repair: Run the agent in its mount namespace. For a router, substitute `ziti-router`.
        command: sudo nsenter --target $(systemctl show -p MainPID --value ziti-controller) --mount -- ziti agent list
        run-on: the affected host
      - case: otherwise
        repair: Retry as root.
        command: '@list-agents'
        run-on: the affected host
      - confirm: >-
          Once the process is listed, run your `ziti agent` command in the same way, and confirm that it responds.

  - id: agent-several-processes
    title: ziti agent found too many matching processes
    category: commands
    severity: warning
    program: cli
    operation: inspect the network
    texts:
      - 'too many processes found matching filter: [%s] use ''ziti agent list'' for more information' # ziti/cmd/agentcli/agent.go
    meaning: Several OpenZiti processes are running on this host, so the command needs an explicit target.
    steps:
      - check: List the running processes.
        command: '@list-agents'
        run-on: the affected host
      - repair: Select `controller` or `router` with `-t`, or a specific PID with `-p`.
        command: '@agent stats -t controller'
        run-on: the affected host

  - id: tunneler-command-not-answered
    title: Tunneler did not respond to an IPC command
    category: commands
    severity: warning
    symptom: true
    program: edge-tunnel
    operation: inspect the network
    texts:
      - 'failed to connect to pipe: %s' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/ziti-edge-tunnel.c
      - 'failed to write to pipe: %s' # same source
      - 'failed to read from pipe: %s' # same source
      - 'failed to connect: -%d/%s' # same source
      - 'cmd socket connect: %s' # same source, on Linux and macOS
    meaning: >-
      Commands such as `ziti-edge-tunnel tunnel_status` need a response from the tunneler running on the same host.
    causes:
      - cause: The tunneler is stopped, or you lack permission to use its socket (root or the `ziti` group on Linux).
        check: run `sudo systemctl status ziti-edge-tunnel`, or `Get-Service ziti` on Windows.
        if: {text: [connect]}
      - id: taken
        cause: The tunneler closed the pipe after it took the command, as it does if that command crashes it.
        check: its log stops at the same time.
        if: {text: [read from pipe]}
      - {id: windows, if: {text: [to pipe, from pipe]}} # only the Windows build prints these
    steps:
      - check: Check that the tunneler is running.
        command: '@status ziti-edge-tunnel'
        run-on: the client (Linux package)
        for: not windows
      - case: it is running
        repair: Retry as root or an administrator.
        command: '@tunneler tunnel_status'
        run-on: the client (Linux package)
        for: not windows
      - case: it is stopped
        repair: Start it, and avoid any command that made it exit until you have upgraded.
        command: '@start ziti-edge-tunnel'
        run-on: the client (Linux package)
        for: not windows
      - check: >-
          Before you retry, read the end of the tunneler's log, and look for ziti-edge-tunnel.crash.dmp beside it. Both are in
          `logs\service` under the installation directory.
        expect: no new dump and no restart. Otherwise, the command may have crashed the tunneler.
        for: taken
      - check: Check that the tunneler is running, with `Get-Service ziti` in PowerShell.
        for: [windows, not taken]
      - repair: In an elevated PowerShell, run `Start-Service ziti` if it is stopped, and retry the command there.
        for: [windows, not taken]
      - case: it crashed
        repair: >-
          Run `Start-Service ziti` in an elevated PowerShell. Upgrade the tunneler or correct the command's options before
          you repeat it.
        warning: each crash drops all connections through the tunneler.
        for: taken
      - case: otherwise
        repair: Retry the command in an elevated PowerShell.
        for: taken
      - confirm: Confirm that the tunneler now responds to the command.

  - id: create-config-not-written
    title: CLI cannot write the new configuration file
    category: commands
    severity: warning
    program: cli
    operation: initialize a controller
    texts:
      - 'unable to create config file: %s' # ziti/cmd/create/create_config_controller.go
      - 'Provided path: [%s] does not exist' # ziti/cmd/create/create_config_environment.go
    capture:
      folder: {field: msg, regex: '(?:config file: |Provided path: \[)([^\s:\]]+)/'}
    meaning: The CLI needs an existing, writable directory for the file that `-o` names.
    steps:
      - check: Check the output directory.
        command: ls -ld {folder|the directory}
        expect: a directory that your user can write to.
        run-on: the affected host
      - repair: Create the directory or choose another path with `-o`, then rerun the command.
        run-on: the affected host
        warning: this overwrites any existing file at that path, so back it up first.

  - id: create-config-options-clash
    title: Router config options are conflicting or invalid
    category: commands
    severity: warning
    program: cli
    operation: initialize a controller
    texts:
      - Flags for private and wss configs are mutually exclusive # ziti/cmd/create/create_config_router_edge.go
      - Unknown tunneler mode [%s] provided # ziti/cmd/create/create_config_router_edge.go
    meaning: >-
      `--private` and `--wss` are mutually exclusive, and the tunneler mode must be none, host, proxy or tproxy. No
      configuration was written.
    steps:
      - repair: In your command, keep only one of `--private` and `--wss`, and give `--tunnelerMode` one of those modes.

  - id: quickstart-not-initialised
    title: Quickstart could not initialize its controller
    category: commands
    severity: warning
    program: cli
    operation: run a quickstart
    texts:
      - Max retries reached. Failing. # ziti/run/quickstart.go, from 1.4.3
      - 'login failed after %s (%s attempts): %s' # ziti/run/quickstart.go
    meaning: The controller started, but creating the administrator or logging in failed.
    causes:
      - cause: The `--home` directory contains an earlier, incomplete setup.
        check: list the directory's contents.
      - cause: The username is shorter than 4 characters or the password is shorter than 5.
      - cause: Another controller is listening on the same address.
        check: run `sudo ss -ltnp | grep :1280`.
    steps:
      - investigate: Read the error that precedes this message.
      - case: the port is in use
        repair: Stop the earlier quickstart or set `--ctrl-port` and `--router-port`.
        warning: a quickstart started without `--home` deletes its data when it stops.
      - case: otherwise
        repair: Create a new network in a new directory, leaving the old one intact.
        command: ziti edge quickstart --home {.newfolder|the new directory} --password {.password}
        run-on: the affected host
      - confirm: Confirm that the quickstart keeps running and that you can log in.

  - id: advisor-no-service-policy
    title: No service policy grants the identity access to the service
    category: commands
    severity: error
    program: cli
    operation: dial a service
    texts:
      - No access to service. Adjust service policies. # ziti/cmd/edge/policy_advisor.go
      - Identity does not have access to any services. Adjust service policies. # ziti/cmd/edge/policy_advisor.go
      - Service is not accessible by any identities. Adjust service policies. # ziti/cmd/edge/policy_advisor.go
    meaning: The policy advisor found no matching service policy, and an identity cannot see a service without one.
    causes:
      - cause: The identity or service is missing a role attribute that the policy requires.
        check: run `ziti edge list identities 'name="<identity>"'` and `ziti edge list services 'name="<service>"'`.
      - cause: No service policy exists.
        check: run `ziti edge list service-policies`.
    steps:
      - check: Compare the policies' roles with the identity's and service's attributes.
        command: ziti edge list service-policies 'true limit none'
        expect: a policy whose identity roles match the identity, and whose service roles match the service.
      - repair: >-
          If no policy matches and the identity should have access, create one. Use `Bind` instead of `Dial` for
          hosting.
        command: '@create-service-policy {.name|a name for the policy} Dial @{.identity} @{.service}'
        risky: true
      - confirm: Confirm the fix with the policy advisor.
        command: ziti edge policy-advisor identities {.identity} {.service} -q
        expect: 'OKAY, with `Dial: Y` for a client or `Bind: Y` for a host.'

  - id: advisor-identity-without-router
    title: Identity has no edge routers assigned
    category: commands
    severity: error
    program: cli
    operation: dial a service
    texts:
      - Identity has no edge routers assigned. Adjust edge router policies. # ziti/cmd/edge/policy_advisor.go
    meaning: No edge router policy grants this identity a router, so it cannot dial or host any service.
    causes:
      - cause: No edge router policy includes the identity.
        check: run `ziti edge list edge-router-policies`.
      - cause: The identity or router is missing a role attribute that the policy requires.
        check: run `ziti edge list edge-routers 'limit none'`.
    steps:
      - check: >-
          List the edge router policies. If one is meant to include the identity, correct the role attributes instead.
        command: ziti edge list edge-router-policies 'true limit none'
      - repair: If there is no such policy, grant the identity the routers it needs. This example grants all of them.
        command: ziti edge create edge-router-policy {.name|a name for the policy} --edge-router-roles '#all' --identity-roles '@{.identity}'
        warning: do not use `#all` if some routers are restricted. Specify role attributes instead.
        risky: true
      - confirm: Confirm the fix with the policy advisor.
        command: ziti edge policy-advisor identities {.identity} {.service} -q
        expect: a row that starts with OKAY.

  - id: advisor-service-without-router
    title: Service has no edge routers assigned
    category: commands
    severity: error
    program: cli
    operation: dial a service
    texts:
      - Service has no edge routers assigned. Adjust service edge router policies. # ziti/cmd/edge/policy_advisor.go
    meaning: No service edge router policy grants this service a router, so it cannot be dialed or hosted.
    steps:
      - check: >-
          List the service edge router policies. If one is meant to include the service, correct the role attributes
          instead.
        command: ziti edge list service-edge-router-policies 'true limit none'
      - repair: If there is no such policy, assign the service the routers it needs. This example assigns all of them.
        command: ziti edge create service-edge-router-policy {.name|a name for the policy} --edge-router-roles '#all' --service-roles '@{.service}'
        warning: do not use `#all` if the service must stay on specific routers. Specify role attributes instead.
        risky: true
      - confirm: Confirm the fix with the policy advisor.
        command: ziti edge policy-advisor identities {.identity} {.service} -q
        expect: a row that starts with OKAY.

  - id: advisor-no-common-router
    title: Identity and service have no edge routers in common
    category: commands
    severity: error
    program: cli
    operation: dial a service
    texts:
      - Identity and services have no edge routers in common. Adjust edge router policies and/or service edge router policies. # ziti/cmd/edge/policy_advisor.go
    meaning: Policies assign routers to both, but the two sets do not overlap.
    steps:
      - check: List the routers assigned to the identity and to the service.
        command: |-
          ziti edge list identity edge-routers {.identity} 'limit none';
          ziti edge list service edge-routers {.service} 'limit none'
        expect: no router in both lists.
      - repair: >-
          If the identity may use one of the service's online routers, create an edge router policy for that router.
        command: ziti edge create edge-router-policy {.name|a name for the policy} --identity-roles '@{.identity}' --edge-router-roles '@{.router}'
        warning: the identity can then use that router for all of its services that the router carries.
        risky: true
      - confirm: Confirm the fix with the policy advisor.
        command: ziti edge policy-advisor identities {.identity} {.service} -q
        expect: a row that starts with OKAY.

  - id: advisor-common-routers-offline
    title: All edge routers common to the identity and service are offline
    category: commands
    severity: error
    program: cli
    operation: dial a service
    texts:
      - Common edge routers are all off-line. # ziti/cmd/edge/policy_advisor.go
    meaning: The identity and the service share routers, but none of them is connected to the controller.
    causes:
      - cause: The routers are down or cannot reach the controller.
        check: look at `Online` in `ziti edge list edge-routers 'limit none'`.
    steps:
      - check: Find the offline routers.
        command: ziti edge list edge-routers 'true limit none'
        expect: false in their ONLINE column.
      - investigate: Check each offline router's status and log.
        command: '@status ziti-router; @log-last ziti-router 50'
        expect: a stopped router, which you can start, or an error to pass to zlog.
        run-on: the router's host
      - confirm: Confirm the fix with the policy advisor.
        command: ziti edge policy-advisor identities {.identity} {.service} -q
        expect: a row that starts with OKAY.

  - id: verify-signer-incomplete
    title: External JWT signer is missing or incomplete
    category: commands
    severity: warning
    program: cli
    operation: load an external JWT signer
    texts:
      - external JWT signer has no externalAuthURL configured # ziti/cmd/ops/verify/ext-jwt-signer/oidc/oidc.go, from 2.0.0
      - external JWT signer has no clientId configured # ziti/cmd/ops/verify/ext-jwt-signer/oidc/oidc.go, from 2.0.0
      - no external JWT signer found with name # ziti/cmd/ops/verify/ext-jwt-signer/oidc/oidc.go
    meaning: Clients need the signer's external auth URL and client ID to send users to the identity provider.
    causes:
      - id: not-found
        cause: The test found no enabled signer with that name.
        if: {text: [no external JWT signer found]}
    steps:
      - check: Inspect the signer. The test finds it only by its exact name, and only if it is `enabled`.
        command: ziti edge list ext-jwt-signers -j
        expect: values for `externalAuthUrl` and `clientId` that match the provider.
        for: not-found or any
      - repair: Set the missing values from the identity provider's settings.
        command: ziti edge update ext-jwt-signer {.name|the signer name} --external-auth-url {.url|the provider URL} --client-id {.clientid|the client ID}
        warning: a wrong value locks out every user of this provider. In 2.x, the update clears the signer's tags.
        for: not not-found
      - repair: Repeat the test with the exact name of an enabled signer.
        for: not-found

  - id: verify-traffic-leftovers
    title: Traffic verification found leftovers from an earlier run
    category: commands
    severity: info
    program: cli
    operation: inspect the network
    texts:
      - exists, remove it before trying again or use --cleanup # ziti/cmd/ops/verify/ops_verify_traffic.go
    capture:
      prefix: {field: msg, regex: 'identity named (\S+)\.(?:server|client)\S* exists'}
    meaning: The identities, service or policies from a previous `ziti ops verify traffic` test still exist.
    steps:
      - check: Wait until no other traffic test is running with the prefix of the name in the error.
      - repair: Remove the leftover test entities with that prefix.
        command: ziti ops verify traffic --prefix {prefix|the prefix} --cleanup
        warning: this breaks any test that is still using them.
        versions: '>=1.4'
        risky: true
      - repair: Remove the leftover test entities with that prefix.
        command: ziti ops verify-traffic --prefix {prefix|the prefix} --cleanup
        run-on: the host that runs the CLI
        warning: this breaks any test that is still using them.
        versions: <1.4
        risky: true

  - id: verify-traffic-failed
    title: Traffic verification failed
    category: commands
    severity: error
    program: cli
    operation: inspect the network
    texts:
      - {text: 'ext-jwt server error: %s', generic: true} # ziti/cmd/ops/verify/ops_verify_traffic.go, from 2.1.0-pre1
      - {text: 'ext-jwt client error: %s', generic: true} # ziti/cmd/ops/verify/ops_verify_traffic.go, from 2.1.0-pre1
      - {text: 'error reading from connection: %s', generic: true} # ziti/cmd/ops/verify/ops_verify_traffic.go, from 2.1.0-pre1
    meaning: >-
      `ziti ops verify traffic` could not host the test service (`server error`), dial it (`client error`) or read the
      test message.
    steps:
      - check: Check that an edge router is online, and start one if none is.
        command: ziti edge list edge-routers 'limit none'
        expect: true in the ONLINE column of at least one row.
      - repair: >-
          If you passed `--ext-jwt-signer`, repeat the test without it. If that passes, check the signer's settings.
        command: ziti edge list ext-jwt-signers -j
    samples:
      match:
        - '{"file":"github.com/openziti/ziti/v2/ziti/cmd/ops/verify/ops_verify_traffic.go:640","level":"error","msg":"ext-jwt client error: test failed","time":"2026-04-02T08:00:00.000Z"}'
        - '{"file":"github.com/openziti/ziti/v2/ziti/cmd/ops/verify/ops_verify_traffic.go:201","level":"error","msg":"error reading from connection: EOF","time":"2026-04-02T08:00:00.000Z"}'

  - id: ops-db-not-a-controller-file
    title: 'File is not a controller database: ziti bucket not found'
    category: commands
    severity: warning
    program: cli
    operation: read the database
    texts:
      - root 'ziti' bucket not found # ziti/cmd/ops/database/delete_sessions.go
    meaning: The file opened successfully but contains no controller data.
    steps:
      - check: "Locate the database: the configured `db` path, or `ctrl-ha.db` in a cluster's `dataDir`."
        command: ls -l {.datadir|the cluster.dataDir path}
        run-on: the controller's host
      - confirm: Repeat the command with that file, and confirm that it succeeds.

  - id: cli-oidc-issuer-mismatch
    title: External JWT signer's auth URL does not match the identity provider's issuer
    category: commands
    severity: error
    program: cli
    texts:
      - error creating relyingParty issuer does not match # ziti/cmd/ops/verify/ext-jwt-signer/oidc/oidc.go
    meaning: >-
      The issuer in the provider's discovery document must equal the configured URL exactly. The usual difference is a
      trailing slash.
    steps:
      - check: Look up the issuer that the identity provider announces.
        command: '@curl -s {.url|the provider URL}/.well-known/openid-configuration | jq .issuer'
      - repair: Set the signer's external auth URL to exactly that value.
        command: ziti edge update ext-jwt-signer {.name|the signer name} --external-auth-url {.issuer|the announced issuer}
        warning: a wrong value locks out every user of this provider. In 2.x, the update clears the signer's tags.
