version: 1

signatures:
  - id: cli-not-clustered
    title: This controller is not in a cluster
    category: commands
    severity: info
    finding: true
    program: cli
    attempt: check or watch the network
    texts:
      - controller not running in clustered mode # controller/agent.go
      - The server is not running in HA mode. HA operations are not permitted # controller/apierror/messages.go, from 0.32.2
    normal: Always, if the controller should run alone.
    meaning: >-
      The command is for clusters. This controller runs alone, with a `db` and without a `cluster` section in its
      configuration. Nothing was changed.

  - id: cli-router-not-of-the-edge
    title: This router cannot be changed here
    category: commands
    severity: warning
    program: cli
    attempt: change a router
    texts:
      - The router was not added via the Edge API and cannot be updated # controller/apierror/messages.go
    meaning: It was made with `ziti fabric create router`, so the commands of `ziti edge` do not change it.
    steps:
      - do: Change it where it was made.
        command: ziti fabric update router {.id} --help
        machine: your computer

  - id: controller-without-administrator
    was: [standalone-not-initialized]
    title: 'The controller is empty: it has no administrator'
    category: commands
    severity: critical
    program: controller
    attempt: set up a new controller
    texts:
      - the Ziti Edge has not been initialized via 'ziti controller edge init', no default admin exists # controller/server/controller.go
    harmless: [{works: 10m}]
    meaning: The database holds no administrator. A controller that runs alone stops here. Nobody can log in.
    causes:
      - cause: it is new, and its set-up was not finished
      - cause: >-
          it was in use before, and has now started with another, empty database: a changed path, a missing disk or container
          volume
        check: '`db` or `dataDir` in the configuration; the file is only minutes old'
    steps:
      - do: If this controller was in use before, do not initialise it. See which path it uses, and look for the old data.
        command: sudo grep -nE '^ *(db|dataDir):' /var/lib/ziti-controller/config.yml
        machine: the controller's host
        danger: If you initialise it, you found a second, empty network next to your data.
      - do: >-
          If the old data is somewhere else, stop the controller, correct the path or mount the disk or volume again, and
          start it.
        machine: the controller's host
      - do: If it is new and runs alone, stop its service and create the administrator. Then start it.
        command: sudo sh -c 'cd /var/lib/ziti-controller && { ziti controller edge init config.yml -u {.username|the user name} -p {.password}; chown -R --reference=. .; }'
        machine: the controller's host
        danger: >-
          Not if its configuration has a section `cluster` or `raft`. The end of the line gives the files back to the user of
          the service.
      - do: If it is the first member of a new cluster, create the administrator while it runs.
        command: ziti agent cluster init {.username|the user name} {.password} 'Default Admin'
        machine: the controller's host
        danger: 'Not on a node that should join a cluster: it would found a second one.'
        versions: '>=1.4'
      - do: If it should join a cluster, add it, with the address of a member.
        command: ziti agent cluster add tls:{.host}:{.port}
        machine: the new node, as root
    beside: The controller writes these lines itself, so they are in its log.

  - id: cli-admin-exists
    title: The controller already has its administrator
    category: commands
    severity: info
    program: cli
    attempt: set up a new controller
    texts:
      - 'already initialized: Ziti Edge default admin already defined' # controller/model/identity_manager.go
    normal: When a set-up script runs a second time.
    meaning: >-
      The first administrator is created only once, and this database has one. Nothing was changed; the first user name
      and password are still valid.
    causes:
      - cause: the controller was set up before, or the set-up was run twice
      - cause: the command hit the data of another controller
        check: '`db` or `cluster`, `dataDir` in the configuration'
    steps:
      - do: Log in with the user name and password of the first set-up.
        command: ziti edge login {.host}:{.port} -u {.username|the user name}
        machine: your computer
      - do: If nobody knows them any more, stop the controller, copy its database file and add a second administrator to it.
        command: ziti ops db add-debug-admin {.dbfile|the database file} {.username|the user name} {.password}
        machine: the host of the only controller, as the service's user
        danger: >-
          Not in a cluster: its controllers would differ afterwards. Do not delete the database to start again: all
          identities, services and policies are in it.
      - do: Then set the first administrator's password again and delete the identity `debug-admin`.
        command: ziti edge update authenticator updb --identity {.name|the name of the identity}
        machine: your computer

  - id: cli-admin-name-or-password-too-short
    title: Name or password of the administrator is too short
    category: commands
    severity: warning
    program: cli
    attempt: set up a new controller
    texts:
      - username must be 4 or more characters # controller/subcmd/init.go
      - password must be 5 or more characters # controller/subcmd/init.go
      - username must be at least 4 characters # controller/model/identity_manager.go
      - password must be at least 5 characters # controller/model/identity_manager.go
    meaning: >-
      The user name needs 4 to 100 characters, the password 5 to 100. The administrator was not created, and nobody can
      log in yet.
    causes:
      - cause: the variable with the password is empty
        check: echo ${#ZITI_PWD} (its length)
    steps:
      - do: Repeat the command with longer values. For a controller that runs alone, with the service stopped, it is this one.
        command: sudo sh -c 'cd /var/lib/ziti-controller && { ziti controller edge init config.yml -u {.username|the user name} -p {.password}; chown -R --reference=. .; }'
        machine: the controller's host
        danger: >-
          Not if its configuration has a section `cluster` or `raft`. The end of the line gives the files back to the user of
          the service.
      - do: For the first member of a new cluster use this one, while the controller runs.
        command: ziti agent cluster init {.username|the user name} {.password} 'Default Admin'
        machine: the controller's host
        danger: 'Only on the first member of a new cluster: elsewhere it founds a second network.'
        versions: '>=1.4'

  - id: cli-join-node-not-empty
    was: [already-initialized-join]
    title: Only an empty controller can join a cluster
    category: commands
    severity: warning
    program: cli
    attempt: connect to another controller
    texts:
      - Local instance is already initialized. Only uninitialized nodes may be joined to a cluster # controller/agent.go, from 1.2.2
    meaning: This controller has its own data, so it cannot join a cluster. Nothing was changed.
    causes:
      - cause: it is a member already
        check: ziti agent cluster list
      - cause: it was initialised by itself, as if it were the first
        check: the list shows only this one
    steps:
      - do: See whether it is already a member.
        command: ziti agent cluster list
        machine: the controller's host
      - do: If it was initialised by mistake, make sure that this is not the controller with your identities and services.
        command: ziti edge list identities
        machine: your computer
        danger: Log in to exactly this controller for it. Its own data is lost with the next steps.
      - {recipe: recipe-rejoin-node}
    references: ["https://github.com/openziti/ziti/issues/2221"]
