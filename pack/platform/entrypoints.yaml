# Exits of the container images' entrypoints. The container restarts, so its whole log may be one repeated error.
# Sources: dist/dist-packages/linux and dist/docker-images at 1.6.8 and 2.0.3. bootstrap.yaml has the errors that the
# packages' interactive setup prints too.
version: 1

signatures:
  - id: container-image-moved-to-2
    title: Controller container exits because its 2.x image has the environment of 1.x
    category: deployment
    severity: critical
    program: controller
    operation: start a controller
    texts:
      - 'bootstrap.bash: line %d: ZITI_CLUSTER_NODE_NAME: unbound variable' # bash, from 2.0.0
      - 'bootstrap.bash: line %d: ZITI_BOOTSTRAP_CLUSTER: unbound variable' # bash, from 2.0.0
    meaning: >-
      The entrypoint of 2.0 and later needs a variable that the Compose file of 1.x does not set, and exits before it
      starts the controller. That file names the image without a tag, so pulling it moves to the newest version.
    causes:
      - {id: has-config, if: {text: [ZITI_CLUSTER_NODE_NAME]}}
      - {id: no-config, if: {text: [ZITI_BOOTSTRAP_CLUSTER]}}
    steps:
      - check: If this controller has run before, check that its volume is mounted, because config.yml is missing.
        command: |-
          docker inspect {.container} | @search-pattern '"(Source|Destination)"'
        expect: the controller's volume as the `Source` of /ziti-controller. Otherwise, mount it before you continue.
        run-on: the affected host
        warning: with an empty volume, the controller starts as a new network that no router or client trusts.
        for: no-config
      - case: you did not mean to upgrade
        repair: Pin the image to the version that last ran, in the `.env` file beside the Compose file.
        write: ZITI_CONTROLLER_IMAGE=openziti/ziti-controller:<version>
        run-on: the affected host
        warning: if a 2.x controller has ever started on this volume, it has migrated the database, and 1.x cannot open it.
      - case: you want to upgrade
        recipe: recipe-name-container-node
        for: not no-config
      - case: this is a new 2.x controller
        repair: Add these to the service's `environment` in the Compose file, to bootstrap a new cluster.
        write: |
          ZITI_BOOTSTRAP_CLUSTER: "true"
          ZITI_CLUSTER_NODE_NAME: <name>
          ZITI_CLUSTER_TRUST_DOMAIN: <domain>
        run-on: the affected host
        warning: do not do this on a controller that should join a cluster, because it would bootstrap a second one.
        for: not has-config
      - {recipe: recipe-recreate-after-entrypoint, for: any}
    samples:
      match:
        - '/bootstrap.bash: line 143: ZITI_CLUSTER_NODE_NAME: unbound variable'
        - '/bootstrap.bash: line 20: ZITI_BOOTSTRAP_CLUSTER: unbound variable'
      no-match: ['/bootstrap.bash: line 141: ZITI_CTRL_ADVERTISED_ADDRESS: unbound variable']

  - id: entrypoint-variable-unset
    title: Entrypoint exited because a variable is not set
    category: deployment
    severity: critical
    program: deployment
    texts:
      - 'bootstrap.bash: line %d: ZITI_%s: unbound variable' # bash
      - 'entrypoint.sh: line %d: ZITI_%s: unbound variable' # bash
      - 'ERROR: ZITI_CTRL_ADVERTISED_ADDRESS and ZITI_ROUTER_ADVERTISED_ADDRESS must be set' # dist/dist-packages/linux/openziti-router/bootstrap.bash, until 1.1.15
    meaning: The startup script needs the variable that the error names, so it did not start the process.
    steps:
      - repair: Set the variable in the container's environment or, for a package, in bootstrap.env.
        run-on: the affected host
        warning: >-
          if the node has run before, use the value that it had. Certificates, routers and clients depend on its
          advertised address.
      - {recipe: recipe-recreate-after-entrypoint, for: any}
    samples:
      match: ['/bootstrap.bash: line 141: ZITI_CTRL_ADVERTISED_ADDRESS: unbound variable']
      no-match: ['/usr/local/bin/backup.sh: line 3: TARGET: unbound variable']

  - id: entrypoint-variable-invalid
    title: Entrypoint exited because a variable has an invalid value
    category: deployment
    severity: critical
    program: deployment
    texts:
      - 'ERROR: ZITI_CA_FILE and ZITI_INTERMEDIATE_FILE must be different' # dist/dist-packages/linux/openziti-controller/bootstrap.bash
      - 'ERROR: ZITI_SERVER_FILE and ZITI_CLIENT_FILE must be different' # dist/dist-packages/linux/openziti-controller/bootstrap.bash
      - 'ERROR: failed to cd to ''%s''' # dist/dist-packages/linux/openziti-controller/bootstrap.bash
      - 'ERROR: need integer for ZITI_IDENTITY_WAIT' # dist/docker-images/ziti-tunnel/entrypoint.sh
      - 'ERROR: ZITI_IDENTITY_WAIT must be an integer (seconds to wait)' # ziti-tunnel-sdk-c/docker/docker-entrypoint.sh
    meaning: The startup script rejected its environment, so it did not start the process.
    causes:
      - id: home
        cause: '`ZITI_HOME` is not a directory that the process can enter.'
        if: {text: [failed to cd]}
    steps:
      - repair: Set `ZITI_HOME` to the path at which the data volume is mounted, or mount the volume there.
        command: '@change-unit'
        run-on: the affected host
        warning: with an empty directory, a controller starts as a new network that no router or client trusts.
        for: home
      - repair: Correct the variable that the error names, or remove it to use the default.
        command: '@change-unit'
        run-on: the affected host
        for: not home
      - {recipe: recipe-recreate-after-entrypoint, for: any}
    samples:
      match: ['ERROR: ZITI_SERVER_FILE and ZITI_CLIENT_FILE must be different']
      no-match: ['INFO: edge signer CA exists in /ziti-controller/pki/intermediate/certs/intermediate.cert']

  - id: entrypoint-database-not-created
    title: Controller has no database, and its bootstrap could not create one
    category: deployment
    severity: critical
    program: controller
    operation: initialize a controller
    texts:
      - 'ERROR: unable to create default admin in database because ZITI_USER and ZITI_PWD must both be set' # dist/dist-packages/linux/openziti-controller/bootstrap.bash
      - 'ERROR: failed to create default admin in database' # dist/dist-packages/linux/openziti-controller/bootstrap.bash
    meaning: >-
      The startup script of 1.x creates a database and its default administrator if the `db` file is missing or empty.
      That failed, so the controller did not start.
    causes:
      - id: no-password
        cause: '`ZITI_PWD` or `ZITI_USER` is empty.'
        if: {text: [must both be set]}
      - id: init-failed
        cause: '`ziti controller edge init` failed, and its error is printed before this message.'
        if: {text: [failed to create default admin]}
    steps:
      - case: this controller has run before
        repair: Mount its original volume, or restore its database from a backup.
        run-on: the affected host
        warning: do not let the script create a database. The controller would start without any identity or service.
      - case: this is a new controller
        repair: >-
          Set `ZITI_PWD` to the administrator's password, in the `.env` file beside the Compose file or, for a package,
          in bootstrap.env.
        run-on: the affected host
        for: not init-failed
      - case: this is a new controller
        repair: Fix the error that `ziti controller edge init` printed before this message.
        for: not no-password
      - {recipe: recipe-recreate-after-entrypoint, for: any}
    samples:
      match: ['ERROR: failed to create default admin in database']
      no-match: ['INFO: database file exists: /ziti-controller/bbolt.db']

  - id: entrypoint-command-failed
    title: A command in the startup script failed
    category: deployment
    severity: error
    program: deployment
    texts:
      - '/bootstrap.bash: line %d: %s' # bash
      - '/entrypoint.bash: line %d: %s' # bash
    meaning: The startup script stops at the first command that fails, before it starts the process.
    causes:
      - cause: The environment or a volume differs from what the image expects.
        check: compare them with the Compose file for the image's version.
    steps:
      - investigate: >-
          To see the command that failed, set `DEBUG=1` in the script's environment, run it again and read its output.
        run-on: the affected host
        warning: the output can contain the admin password or the router's JWT, so do not share it.
      - repair: Correct the variable or the volume that the command uses, and remove `DEBUG`.
        command: '@change-unit'
        run-on: the affected host
      - {recipe: recipe-recreate-after-entrypoint, for: any}
    samples:
      match: ['/entrypoint.bash: line 29: /scripts/bootstrap.bash: No such file or directory']
      no-match: ['/usr/local/bin/backup.sh: line 3: tar: command not found']

recipes:
  - id: recipe-recreate-after-entrypoint
    title: Apply a changed environment to a container
    purpose: repair
    steps:
      - do: Recreate the container, because a restart keeps the old environment.
        command: docker compose up -d
        run-on: the affected host, in the Compose file's directory
        if: {only-for: [docker]}
        for: any
      - do: Make that change in the release's values, and run `helm upgrade`.
        if: {platform: [kubernetes]}
        for: any
      - do: Run the bootstrap script again.
        run-on: the affected host
        if: {platform: [package]}
        for: any
      - confirm: After a minute, confirm that the container has stayed up.
        command: docker compose ps -a
        expect: the status `Up`, and not `Restarting`.
        run-on: the affected host
        if: {only-for: [docker]}
