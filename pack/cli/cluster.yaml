# ziti CLI errors from cluster commands and controller initialization.
version: 1

signatures:
  - id: cli-not-clustered
    title: Controller is not running in clustered (HA) mode
    category: commands
    severity: info
    finding: true
    program: cli
    operation: inspect the network
    texts:
      - controller not running in clustered mode # controller/agent.go
      - The server is not running in HA mode. HA operations are not permitted # controller/apierror/messages.go, from 0.32.2
    harmless-note: This is expected if the controller is meant to be standalone.
    meaning: >-
      This command requires a cluster, but the controller is standalone: its configuration has `db` and no `cluster`
      section. Nothing was changed.

  - id: cli-router-not-of-the-edge
    title: Router cannot be updated as a transit router
    category: commands
    severity: warning
    program: cli
    operation: update a router
    texts:
      - The router was not added via the Edge API and cannot be updated # controller/apierror/messages.go
    meaning: >-
      The request used the transit router API for an edge router or for one created with `ziti fabric create router`.
    steps:
      - case: it is an edge router
        repair: Repeat the change with `ziti edge update edge-router <name>`.
      - case: otherwise
        repair: Repeat the change with `ziti fabric update router <name>`.

  - id: controller-without-administrator
    aliases: [standalone-not-initialized]
    title: 'Controller is not initialized: no default admin exists'
    category: commands
    severity: critical
    program: controller
    operation: initialize a controller
    texts:
      - the Ziti Edge has not been initialized via 'ziti controller edge init', no default admin exists # controller/server/controller.go
    capture: {uninitialized: {text: "yes"}}
    retried: {limit: 10m, once: true}
    meaning: The database has no administrator, so no one can log in. The controller is standalone, so it exits.
    causes:
      - cause: The controller is new and its setup was not completed.
        if: {state: never-used}
      - cause: >-
          An existing controller started with an empty database because a path changed or a disk or container volume
          is missing.
        check: the file at the configured `db` path is only minutes old.
    steps:
      - check: Check that `db` is the intended database path. A wrong path gives the controller an empty database.
        command: "@read-config ziti-controller | grep -nE '^db:'"
        expect: the path that this controller has always used.
        run-on: the controller's host
        warning: >-
          do not initialize an existing controller. That would bootstrap a second, empty network alongside your data.
      - check: >-
          Check that the intended disk or container volume is mounted at that path, and look for an older database.
        command: '@list-data ziti-controller'
        expect: a database that is older and larger than the one in use, if the original data is there.
        run-on: the controller's host
      - case: the original data is elsewhere
        repair: Stop the controller, fix the path, remount the volume or restore a backup, and start the controller.
        run-on: the controller's host
      - case: this standalone controller has never been in use
        repair: Stop the service, create the administrator, then start the service.
        command: |-
          sudo sh -c '
            cd /var/lib/ziti-controller || exit
            ziti controller edge init config.yml -u "$1" -p "$2"
            chown -R --reference=. .' sh {.username|the username} {.password}
        run-on: the controller's host
        warning: >-
          do not run this if the configuration has a `cluster` or `raft` section. Keep the final `chown`, or the
          service cannot open its files.
        for: never-used
        risky: true
      - case: this is a new cluster member
        repair: >-
          Replace `db` with a `cluster` section (`raft` before 1.4) and start it. It then waits to be initialized or
          added to a cluster.
        command: '@change-config'
        run-on: the controller's host
        versions: '>=1.2'
        for: never-used
      - confirm: Confirm that the controller stays up and that you can log in.

  - id: cli-admin-exists
    title: Controller is already initialized with a default admin
    category: commands
    severity: info
    program: cli
    operation: initialize a controller
    texts:
      - 'already initialized: Ziti Edge default admin already defined' # controller/model/identity_manager.go
    harmless-note: This is expected when a setup script runs again.
    meaning: >-
      The default administrator can be created only once. Nothing was changed, and the original credentials remain
      valid.
    causes:
      - cause: The controller was already set up, or setup ran twice.
      - cause: The command used a different controller's data.
        check: review `db` or `cluster.dataDir` in the configuration.
    steps:
      - check: Log in with the username and password from the original setup.
        command: ziti edge login {.host}:{.port} -u {.username|the username}
      - repair: >-
          If the credentials are lost, stop the controller, back up its database file and add a debug administrator.
        command: ziti ops db add-debug-admin {.dbfile|the database file} {.newuser|an unused username} {.password}
        run-on: the sole controller's host, as the service user
        warning: >-
          do not do this in a cluster, because the controllers' databases would diverge. Do not delete the database to
          start over: it holds all identities, services and policies.
        risky: true
      - recipe: recipe-remove-debug-admin

  - id: cli-admin-name-or-password-too-short
    title: Admin username or password is too short
    category: commands
    severity: warning
    program: cli
    operation: initialize a controller
    texts:
      - username must be 4 or more characters # controller/subcmd/init.go
      - password must be 5 or more characters # controller/subcmd/init.go
      - username must be at least 4 characters # controller/model/identity_manager.go
      - password must be at least 5 characters # controller/model/identity_manager.go
    meaning: >-
      The username must be 4 to 100 characters and the password 5 to 100. No administrator was created, so no one can
      log in yet.
    causes:
      - cause: The password is shorter than five characters, or its variable is empty.
        check: print its length with `echo ${#ZITI_PWD}`.
        if: {text: [password must]}
      - cause: The username is shorter than four characters, or its variable is empty.
        if: {text: [username must]}
    steps:
      - case: the controller is standalone
        repair: Stop the service, initialize it with longer values, then start the service.
        command: |-
          sudo sh -c '
            cd /var/lib/ziti-controller || exit
            ziti controller edge init config.yml -u "$1" -p "$2"
            chown -R --reference=. .' sh {.username|the username} {.password}
        run-on: the controller's host
        warning: >-
          do not run this if the configuration has a `cluster` or `raft` section. Keep the final `chown`, or the
          service cannot open its files.
      - case: this is the first member of a new cluster
        repair: Initialize it with longer values while it is running.
        command: "@cluster init {.username|the username} {.password} 'Default Admin'"
        run-on: the controller's host
        warning: do not run this on any other member. It would bootstrap a second cluster.
        versions: '>=1.4'
      - confirm: Confirm that you can log in with `ziti edge login` and the new credentials.
