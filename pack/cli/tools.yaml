version: 1

signatures:
  - id: cli-newer-than-controller
    title: The controller does not know what this program asks for
    category: commands
    severity: error
    program: cli
    attempt: call the controller's API
    texts:
      - 'message": "path %s was not found' # go-openapi/errors, in the answer of controller/apierror/messages.go
      - 'message":"path %s was not found' # go-openapi/errors
    meaning: The controller's API has no such address. The `ziti` program is of a newer release than the controller, or of a much older one.
    steps:
      - do: See which releases both are.
        command: ziti version; ziti edge version
        machine: your computer
      - do: Use a `ziti` program of the controller's release, or upgrade the controller.
        machine: your computer

  - id: cli-filter-not-understood
    title: The controller does not understand the filter
    category: commands
    severity: error
    program: cli
    attempt: call the controller's API
    texts:
      - 'Unexpected symbol: %s at line: %s column: %s' # openziti/storage, zitiql
      - 'Unexpected symbol: %s line: %s, column: %s, symbol: %s' # openziti/storage, zitiql
    meaning: The text behind `list …` is a filter in a language of its own, and a word in it is misspelt. The answer says which, and where.
    causes:
      - cause: it is `skip` and `limit` that choose a part of a list, and names stand in double quotes
    steps:
      - do: Correct the word that the answer names.
        command: ziti edge list services 'name contains "web" sort by name skip 10 limit 10'
        machine: any machine where you are logged in

  - id: cli-authority-file-is-a-directory
    title: The ziti program looked for a list of authorities where there is none
    category: commands
    severity: info
    when:
      - {text: {prefix: 'RESTY '}, msg: {suffix: ': is a directory'}}
    normal: With releases before 0.27.6, whenever the controller's certificate is one that the machine trusts anyway.
    meaning: The program tried to read a folder as a file of certificates, and went on without. What it was asked to do was done.
    samples:
      match: ['RESTY 2026/11/22 19:40:52 ERROR read /home/ada/lab: is a directory']
      other: ['RESTY 2026/11/22 19:40:52 ERROR read /home/ada/lab: permission denied']

  - id: agent-no-process
    title: ziti agent finds no running program
    category: commands
    severity: warning
    program: cli
    attempt: check or watch the network
    texts:
      - no processes found matching filter, use 'ziti agent list' to list candidates # ziti/cmd/agentcli/agent.go
    meaning: >-
      `ziti agent` connects to programs on the same machine through a file in `/tmp`. It found none that it may use; that
      does not mean that the program is down.
    causes:
      - cause: you are not root or the user of the program
        check: it works with sudo
      - cause: the service has a `/tmp` of its own, as with the Linux packages of 1.x
        check: systemctl show -p DynamicUser -p PrivateTmp ziti-controller
      - cause: the program runs in a container
        check: docker ps
      - cause: it does not run, or was started with the agent switched off
        check: systemctl status ziti-controller
      - cause: it is ziti-edge-tunnel, which has no such agent
        check: use `ziti-edge-tunnel dump`
    steps:
      - do: See whether it runs.
        command: systemctl status ziti-controller
        machine: the host of the program
      - do: Run the command as root.
        command: sudo ziti agent list
        machine: the host of the program
      - do: If the service has its own `/tmp`, open a shell that sees it; for a router write `ziti-router`.
        command: sudo nsenter --target $(systemctl show -p MainPID --value ziti-controller) --mount -- ziti agent list
        machine: the host of the program
      - do: In a container run the command inside.
        command: docker exec {.container} ziti agent list
        machine: the host of the program

  - id: agent-several-processes
    title: 'Several programs fit: say which one you mean'
    category: commands
    severity: warning
    program: cli
    attempt: check or watch the network
    texts:
      - 'too many processes found matching filter: [%s] use ''ziti agent list'' for more information' # ziti/cmd/agentcli/agent.go
    meaning: More than one program of OpenZiti runs on this machine. `ziti agent` did nothing.
    steps:
      - do: See which programs run.
        command: sudo ziti agent list
        machine: the host of the program
      - do: Name the kind, `controller` or `router`. If there are two of one kind, give the process number with `-p`.
        command: sudo ziti agent stats -t controller
        machine: the host of the program

  - id: tunneler-command-not-answered
    title: The tunneler gave a command no answer
    category: commands
    severity: error
    program: cli
    attempt: check or watch the network
    texts:
      - 'failed to connect to pipe: %s' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/ziti-edge-tunnel.c
      - 'failed to write to pipe: %s' # likewise
      - 'failed to read from pipe: %s' # likewise
      - 'cmd socket connect: %s' # likewise, on Linux and macOS
    meaning: Commands such as `ziti-edge-tunnel tunnel_status` ask the tunneler that runs on this machine, and it did not answer.
    causes:
      - cause: '`connect`: no tunneler runs here, or you may not ask it (Linux: only root and the group `ziti`)'
        check: 'sudo systemctl status ziti-edge-tunnel, or `Get-Service ziti` on Windows'
      - cause: '`read from pipe`: the tunneler ended over this command'
        check: its log ends at this moment
    steps:
      - do: See whether the tunneler runs.
        command: sudo systemctl status ziti-edge-tunnel
        machine: on the client (Linux package)
      - do: If it does, ask again as root or administrator.
        command: sudo ziti-edge-tunnel tunnel_status
        machine: on the client (Linux package)
      - do: If it ended, start it again, and do not repeat the command before the tunneler is upgraded.
        command: sudo systemctl start ziti-edge-tunnel
        machine: on the client (Linux package)

  - id: create-config-not-written
    title: The new configuration file cannot be written
    category: commands
    severity: warning
    program: cli
    attempt: set up a new controller
    texts:
      - 'unable to create config file: %s' # ziti/cmd/create/create_config_controller.go
      - 'Provided path: [%s] does not exist' # ziti/cmd/create/create_config_environment.go
    meaning: The directory does not exist, or you may not write there.
    steps:
      - do: See whether the directory exists.
        command: ls -ld {.folder|the directory}
        machine: the host of the program
      - do: Create it, or choose another place with `-o`.
        command: ziti create config controller -o {.file|a name for the configuration file}.yml
        machine: the host of the program
        danger: 'An existing file of that name is overwritten: copy it first.'

  - id: create-config-options-clash
    title: These options for a router do not go together
    category: commands
    severity: warning
    program: cli
    attempt: set up a new controller
    texts:
      - Flags for private and wss configs are mutually exclusive # ziti/cmd/create/create_config_router_edge.go
      - Unknown tunneler mode [%s] provided # ziti/cmd/create/create_config_router_edge.go
    meaning: >-
      No configuration was written. A router is either `--private` or has `--wss`; its tunneler mode is none, host, proxy or
      tproxy.
    steps:
      - do: Repeat the command with one of them.
        command: ziti create config router edge --help
        machine: the host of the program

  - id: quickstart-not-initialised
    title: The quickstart could not set up its controller
    category: commands
    severity: warning
    program: cli
    attempt: run a quickstart
    texts:
      - Max retries reached. Failing. # ziti/run/quickstart.go, from 1.4.3
      - 'login failed after %s (%s attempts): %s' # ziti/run/quickstart.go
    meaning: The controller runs, but its administrator could not be made or cannot log in.
    causes:
      - cause: the directory given with `--home` contains an older, half-finished set-up
        check: ls HOME
      - cause: user name or password is too short (4 and 5 characters at least)
      - cause: another controller answers at this address
        check: sudo ss -ltnp | grep :1280
    steps:
      - do: Read the error above this line.
      - do: Start in a new directory.
        command: ziti edge quickstart --home {.newfolder}
        machine: the host of the program
        danger: 'It is a new network: identities of the old one do not work there. The old directory stays as it is.'

  - id: advisor-no-service-policy
    title: No policy lets the identity use the service
    category: commands
    severity: error
    program: cli
    attempt: dial a service
    texts:
      - No access to service. Adjust service policies. # ziti/cmd/edge/policy_advisor.go
      - Identity does not have access to any services. Adjust service policies. # ziti/cmd/edge/policy_advisor.go
      - Service is not accessible by any identities. Adjust service policies. # ziti/cmd/edge/policy_advisor.go
    meaning: The policy advisor found no service policy that joins the two. The service is not even shown to the identity.
    causes:
      - cause: the identity or the service lacks a role that the policy names
        check: ziti edge list identities 'name="IDENTITY"'; ziti edge list services 'name="SERVICE"'
      - cause: there is no policy at all
        check: ziti edge list service-policies
    steps:
      - do: See the roles of both, and what the policies name.
        command: ziti edge list service-policies
        machine: your computer
      - do: If no policy fits, create one. To host the service write `Bind` instead of `Dial`.
        command: ziti edge create service-policy {.name|a name for the policy} Dial --service-roles '@{.service}' --identity-roles '@{.identity}'
        machine: your computer
        danger: Every identity that is named here can reach the service at once.

  - id: advisor-identity-without-router
    title: The identity may not use any edge router
    category: commands
    severity: error
    program: cli
    attempt: dial a service
    texts:
      - Identity has no edge routers assigned. Adjust edge router policies. # ziti/cmd/edge/policy_advisor.go
    meaning: No edge router policy gives this identity a router, so it cannot use or host any service.
    causes:
      - cause: there is no edge router policy for it
        check: ziti edge list edge-router-policies
      - cause: the policy names a role that the identity or the router does not have
        check: ziti edge list edge-routers
    steps:
      - do: See which policies there are.
        command: ziti edge list edge-router-policies
        machine: your computer
      - do: Let the identity use the routers that it needs. This example allows all.
        command: ziti edge create edge-router-policy {.name|a name for the policy} --edge-router-roles '#all' --identity-roles '@{.identity}'
        machine: your computer
        danger: If some routers are reserved for others, name roles instead of `#all`.

  - id: advisor-service-without-router
    title: No edge router may carry the service
    category: commands
    severity: error
    program: cli
    attempt: dial a service
    texts:
      - Service has no edge routers assigned. Adjust service edge router policies. # ziti/cmd/edge/policy_advisor.go
    meaning: No service edge router policy gives this service a router, so nobody can use or host it.
    steps:
      - do: See which policies there are.
        command: ziti edge list service-edge-router-policies
        machine: your computer
      - do: Let the service use the routers that it needs. This example allows all.
        command: ziti edge create service-edge-router-policy {.name|a name for the policy} --edge-router-roles '#all' --service-roles '@{.service}'
        machine: your computer
        danger: If some services must use only certain routers, name roles instead of `#all`.

  - id: advisor-no-common-router
    title: Identity and service have no router in common
    category: commands
    severity: error
    program: cli
    attempt: dial a service
    texts:
      - Identity and services have no edge routers in common. Adjust edge router policies and/or service edge router policies. # ziti/cmd/edge/policy_advisor.go
    meaning: Each of the two may use routers, but not one that both may use.
    steps:
      - do: See the routers of each.
        command: ziti edge list identity edge-routers {.identity}; ziti edge list service edge-routers {.service}
        machine: your computer
      - do: Extend one of the two policies, so that both have at least one router that is online.
        command: ziti edge update edge-router-policy {.name|the name of the policy} --edge-router-roles '#{.role1},#{.role2}'
        machine: your computer
        danger: 'The list replaces the old one: name every role that should stay.'

  - id: advisor-common-routers-offline
    title: All routers for this service are offline
    category: commands
    severity: error
    program: cli
    attempt: dial a service
    texts:
      - Common edge routers are all off-line. # ziti/cmd/edge/policy_advisor.go
    meaning: The policies are right, but none of the routers that both may use is connected to the controller.
    causes:
      - cause: the routers do not run or cannot reach the controller
        check: ziti edge list edge-routers (`Online`)
    steps:
      - do: See which routers are offline.
        command: ziti edge list edge-routers
        machine: your computer
      - do: See whether such a router runs, and what its log says.
        command: systemctl status ziti-router; sudo journalctl -u ziti-router -n 50
        machine: the router's host

  - id: verify-signer-incomplete
    title: The identity provider's entry is incomplete
    category: commands
    severity: warning
    program: cli
    attempt: load an identity provider
    texts:
      - external JWT signer has no externalAuthURL configured # ziti/cmd/ops/verify/ext-jwt-signer/oidc/oidc.go, from 2.0.0
      - external JWT signer has no clientId configured # ziti/cmd/ops/verify/ext-jwt-signer/oidc/oidc.go, from 2.0.0
      - no external JWT signer found with name # ziti/cmd/ops/verify/ext-jwt-signer/oidc/oidc.go
    meaning: Programs can only send people to the identity provider if its entry has the provider's address and a client id.
    steps:
      - do: See the entry.
        command: ziti edge list ext-jwt-signers -j 'name="{.name}"'
        machine: your computer
      - do: Add what is missing.
        command: ziti edge update ext-jwt-signer {.name|the name of the signer} --external-auth-url https://{.provider} --client-id {.clientid}
        machine: your computer
        danger: Both come from the provider's own settings. With a wrong value nobody can log in with this provider.

  - id: verify-traffic-leftovers
    title: An earlier test did not remove its test objects
    category: commands
    severity: info
    program: cli
    attempt: check or watch the network
    texts:
      - exists, remove it before trying again or use --cleanup # ziti/cmd/ops/verify/ops_verify_traffic.go
    meaning: >-
      `ziti ops verify traffic` makes identities, a service and policies for its test. Those of an earlier run are still
      there.
    steps:
      - do: Let it remove them.
        command: ziti ops verify traffic --cleanup
        versions: '>=1.4'
        machine: your computer
        danger: 'It stops a test that still runs. It removes only what such tests made: see the names that it prints.'

  - id: ops-db-not-a-controller-file
    title: This file is no database of a controller
    category: commands
    severity: warning
    program: cli
    attempt: read the database
    texts:
      - root 'ziti' bucket not found # ziti/cmd/ops/database/delete_sessions.go
    meaning: The file can be opened, but it holds no data of a controller.
    causes:
      - cause: the path leads to another file, such as `raft.db` in a cluster; there it is `ctrl-ha.db`
        check: ls -l DATADIR
      - cause: 'a mistyped path: a new, empty file was made'
        check: ls -l FILE
    steps:
      - do: 'Look for the right file: `db` in the configuration, or `ctrl-ha.db` in the `dataDir` of a cluster.'
        command: ls -l {.datadir|the directory of cluster.dataDir}
        machine: the controller's host
