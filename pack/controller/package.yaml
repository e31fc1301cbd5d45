# Errors from the controller's Linux package and its scripts.
version: 1

signatures:
  - id: log-options-invalid
    title: Process exited because of an invalid logging flag
    category: controllers
    severity: critical
    program: common
    operation: load the configuration
    texts:
      - invalid --log-* flags # ziti/run/root.go, from 2.1.0-pre1
      - unable to build log handler # ziti/run/root.go, from 2.1.0-pre1
    meaning: The controller, router or tunneler rejected the value of a `--log-*` flag.
    causes:
      - cause: The command line or the package's `ZITI_ARGS` has a typo.
        check: >-
          run `systemctl cat ziti-controller` and `cat /opt/openziti/etc/controller/service.env`, or the router
          equivalents.
    steps:
      - check: Find the flag in the systemd unit or in `ZITI_ARGS`.
        command: systemctl cat {.unit|the systemd unit, such as ziti-router}; grep ZITI_ARGS /opt/openziti/etc/*/service.env
        expect: a `--log-*` flag with the value that the error rejects.
        run-on: the affected host
      - repair: If you find it, correct or remove it, then start the service.
        command: '@start {.unit|the systemd unit, such as ziti-router}'
        run-on: the affected host

  - id: package-not-configured
    title: Controller package is installed but not configured
    category: controllers
    severity: critical
    program: controller
    operation: start a controller
    texts:
      - 'ERROR: %s.yml does not exist' # entrypoint.bash, 1.1 to 1.6
      - 'ERROR: %s.yaml does not exist'
    meaning: >-
      The service's pre-start check found `config.yml` in /var/lib/ziti-controller missing or empty, so the controller
      did not start.
    causes:
      - cause: This is a new installation, and the bootstrap script was skipped or did not finish.
        check: run `ls -la /var/lib/ziti-controller/`.
      - cause: An existing controller's directory was moved, not mounted or not restored.
        check: >-
          run `readlink -f /var/lib/ziti-controller`, `findmnt -T /var/lib/ziti-controller` and `ls -la
          /var/lib/private/ziti-controller`.
    steps:
      - check: Check whether this host previously ran a controller.
        command: ls -la /var/lib/ziti-controller/ /var/lib/private/ziti-controller/; @show-mount /var/lib/ziti-controller
        expect: no `config.yml`, `pki` or database on a new installation.
        run-on: the controller's host, as root
      - case: it did
        repair: Mount the original directory or restore it from backup.
        run-on: the controller's host
        warning: >-
          do not run the bootstrap script on an existing controller's host. It creates a new network with certificates
          that no router or client trusts.
      - case: this is a new installation
        repair: Run the bootstrap script to generate the PKI and configuration.
        command: sudo /opt/openziti/etc/controller/bootstrap.bash
        run-on: the controller's host
      - recipe: recipe-start
    see-also: >-
      The 2.x package has no such check. Instead, `error starting ziti-controller` reports `open config.yml: no such
      file or directory`.

  - id: package-check-refuses-clustered
    title: Controller's pre-start database check failed
    category: controllers
    severity: critical
    program: controller
    operation: start a controller
    texts:
      - 'ERROR: database file ''%s'' is not writable' # 1.6.8, from 1.1.6, until 1.7.2
      - 'realpath: missing operand' # coreutils
    capture:
      database: {field: text, regex: "database file '(/[^']+)' is"}
      directory: {field: text, regex: "database file '(/[^']+)/[^/']+' is"}
    meaning: >-
      The 1.x package and image look for the `db:` file before they start the controller. A cluster configuration has
      no `db:`, so that check always fails with `realpath: missing operand` and an empty file name.
    causes:
      - cause: The configuration is clustered, with `cluster:` or `raft:` and no `db:`.
        check: run `grep -nE "^(db|cluster|raft):" /var/lib/ziti-controller/config.yml`.
        confirmed-by: ['realpath: missing operand']
      - cause: The database file named in the error is missing or owned by another user.
        check: run `ls -l` on that file.
        if: {not-text: ['realpath: missing operand', "database file '' is"]}
      - {id: no-db, if: {text: ['realpath: missing operand', "database file '' is"]}}
    steps:
      - check: Check whether the configuration is clustered or standalone.
        command: "@read-config ziti-controller | grep -nE '^(db|cluster|raft):'"
        expect: '`cluster:` or `raft:` if it is clustered, and only `db:` if it is standalone.'
        run-on: the controller's host
      - case: the controller is standalone and its database file exists
        repair: Give the file the same owner as its directory.
        command: '@give-file {.dir,directory|the directory} {.file,database|the database file}'
        run-on: the controller's host
        warning: >-
          do not start the controller if the file is missing, or it will have no data. Locate the file or restore the
          latest backup.
        for: not no-db
      - case: the controller is clustered
        repair: Disable the check.
        command: '@override-unit ziti-controller'
        write: |
          [Service]
          ExecStartPre=
        run-on: the controller's host
        warning: >-
          do not add `db:` to a cluster configuration. A controller with no Raft data would bootstrap a new cluster
          from that file.
        if: {only-for: [package]}
      - case: the controller is clustered
        repair: Disable the check in the service's `environment` in the Compose file, and run `docker compose up -d`.
        write: 'ZITI_BOOTSTRAP_DATABASE: "false"'
        run-on: the controller's host
        warning: >-
          do not add `db:` to a cluster configuration. A controller with no Raft data would bootstrap a new cluster
          from that file.
        if: {except-for: [package]}
      - case: the controller is clustered
        if: {only-for: [package]}
        repair: >-
          Note when the certificates expire, because they are no longer renewed automatically. Before then, reissue them
          from the same CA.
        command: '@check-pem {.server-cert|the server certificate} x509 -noout -enddate'
        run-on: the controller's host
      - repair: Start the controller.
        command: '@start ziti-controller'
        run-on: the controller's host
        for: any
      - confirm: After a minute, confirm that the service has stayed up.
        command: '@status ziti-controller'
        expect: running, with no restart since yours.
        run-on: the controller's host

  - id: package-service-user-missing
    title: 'Service failed to start: user does not exist (217/USER)'
    category: controllers
    layer: host
    severity: critical
    program: controller
    operation: start a controller
    texts:
      - 'Failed to determine user credentials: No such process' # systemd
      - "Failed to determine credentials for user 'ziti-%s': Unknown user" # systemd 259
      - 'Failed at step USER spawning %s: No such process' # systemd
      - code=exited, status=217/USER # systemd
    capture:
      package-unit: {field: msg, regex: '(ziti-(?:controller|router))\.service'}
    meaning: systemd cannot start the process because the `ziti-controller` or `ziti-router` user is missing.
    causes:
      - cause: The package was upgraded from 1.x to 2.0.0 or 2.0.1 while the service was running.
        check: run `getent passwd ziti-controller ziti-router`.
    steps:
      - check: Check that the service is still failing before you stop it.
        command: '@status {package-unit|ziti-controller or ziti-router}'
        run-on: the affected host
        expect: '`status=217/USER`. Otherwise, leave that host as it is.'
        guards: stop
      - repair: Stop the service.
        command: '@stop {package-unit|ziti-controller or ziti-router}'
        run-on: the affected host
        warning: if it is still running, its clients lose service until you start it again.
        impact: stop
        member: '{.another}'
      - repair: Back up the two directories that may hold its data and private keys.
        command: sudo sh -c 'umask 077; tar -C /var/lib -czf "$1/$2.tgz" "$2" "private/$2"' sh {.safe-dir|a directory on another disk} {package-unit|ziti-controller or ziti-router}
        expect: a tar error about at most one of them. If both are missing, find the data before you continue.
        run-on: the affected host
      - repair: >-
          Reinstall the package, preferably the latest 2.0 patch release, to create the user and migrate the data. With dnf, use
          `dnf reinstall`.
        command: sudo dpkg --configure open{package-unit|ziti-controller or ziti-router} || sudo apt install --reinstall open{package-unit|ziti-controller or ziti-router}
        run-on: the affected host
        warning: if prompted to configure it, answer no and locate your data, because `config.yml` is missing.
      - repair: Start the service.
        command: '@start {package-unit|ziti-controller or ziti-router}'
        run-on: the affected host
        for: any
      - confirm: Confirm that the service is running.
        command: '@status {package-unit|ziti-controller or ziti-router}'
        expect: active (running).
        run-on: the affected host
    see-also: This is a known bug, openziti/ziti#4149, fixed in 2.0.2.

  - id: package-upgrade-aborted
    title: 'Package upgrade aborted: the service did not stop'
    category: controllers
    severity: critical
    program: controller
    operation: start a controller
    texts:
      - 'ERROR: could not stop %s.service; aborting upgrade' # dist/dist-packages/linux/openziti-controller/postinstall.bash, from 2.0.2
    capture:
      package-unit: {field: msg, regex: '(ziti-(?:controller|router))\.service'}
    meaning: >-
      The 1.x service was still running, so the package did not create the service user or migrate the data. The service
      cannot start again until the upgrade completes.
    steps:
      - repair: Stop the service.
        command: '@stop {package-unit|ziti-controller or ziti-router}'
        run-on: the affected host
        warning: its clients lose service until you start it again. Back up its data directory before you continue.
        impact: stop
        member: '{.another}'
      - repair: Reinstall the package to complete the upgrade. With dnf, use `dnf reinstall`.
        upgrades: controller
        command: sudo dpkg --configure open{package-unit|ziti-controller or ziti-router} || sudo apt install --reinstall open{package-unit|ziti-controller or ziti-router}
        run-on: the affected host
        warning: if prompted to configure it, answer no and locate your data, because `config.yml` is missing.
      - repair: Start the service.
        command: '@start {package-unit|ziti-controller or ziti-router}'
        run-on: the affected host
        for: any
      - confirm: Confirm that the service is running.
        command: '@status {package-unit|ziti-controller or ziti-router}'
        expect: it is running.
        run-on: the affected host
    samples:
      match:
        - '{"level":"error","msg":"ERROR: could not stop ziti-controller.service; aborting upgrade","time":"2026-11-22T19:35:05.123Z"}'

  - id: package-bootstrap-input-missing
    title: Bootstrap script failed or is missing a required input
    category: controllers
    severity: critical
    program: controller
    operation: initialize a controller
    texts:
      - 'ERROR: ZITI_PWD is required' # dist/dist-packages/linux/openziti-controller/bootstrap.bash, from 1.1.6
      - 'ERROR: ZITI_CTRL_ADVERTISED_ADDRESS must be set' # dist/dist-packages/linux/openziti-controller/bootstrap.bash, from 1.1.0
      - 'ERROR: ZITI_CLUSTER_TRUST_DOMAIN must be set' # dist/dist-packages/linux/openziti-controller/bootstrap.bash, from 2.0.0
      - 'ERROR: ZITI_CLUSTER_NODE_NAME must be set for clustered mode' # dist/dist-packages/linux/openziti-controller/bootstrap.bash, from 2.0.0
      - 'ERROR: ZITI_CLUSTER_NODE_PKI is required for joining an existing cluster' # dist/dist-packages/linux/openziti-controller/bootstrap.bash, from 2.0.0
      - 'ERROR: root CA cert not found: %s' # dist/dist-packages/linux/openziti-controller/bootstrap.bash, from 2.0.0
      - 'ERROR: root CA key not found: %s' # dist/dist-packages/linux/openziti-controller/bootstrap.bash, from 2.0.0
      - 'ERROR: something went wrong during bootstrapping' # dist/dist-packages/linux/openziti-controller/bootstrap.bash, from 1.1.6
    meaning: >-
      The script stopped before it finished the setup. In a container, this causes a restart loop.
    causes:
      - id: something-went-wrong
        cause: A setup command failed, and its error is printed before this message.
        if: {text: [something went wrong]}
      - cause: The variable in the error is not set in the container environment or answer file.
        check: run `docker compose config`, or review the file passed to `bootstrap.bash`.
        if: {not-text: [something went wrong, root CA cert not found, root CA key not found]}
      - cause: A joining controller was not given the first controller's root CA certificate and key.
        check: run `ls root/certs root/keys` in the directory that `ZITI_CLUSTER_NODE_PKI` names.
        if: {text: [ZITI_CLUSTER_NODE_PKI is required, root CA cert not found, root CA key not found]}
      - {id: no-address, if: {text: [ZITI_CTRL_ADVERTISED_ADDRESS]}}
      - {id: root-ca-missing, if: {text: [root CA cert not found, root CA key not found]}}
    steps:
      - repair: Fix the error that the script printed before this message.
        for: something-went-wrong
      - repair: To join a cluster, set these in the container environment or answer file.
        write: |
          ZITI_BOOTSTRAP_CLUSTER=false
          ZITI_BOOTSTRAP_DATABASE=false
          ZITI_CLUSTER_NODE_NAME=<unused-name>
          ZITI_CLUSTER_NODE_PKI=<copy-of-first-controllers-pki>
        warning: >-
          if either of the first two is `true`, the script can create a separate cluster. Protect the root CA key in the
          copy.
        versions: '>=2.0'
        for: not something-went-wrong or no-address
      - repair: Set the reported variable in the container environment or answer file.
        warning: >-
          do not change `ZITI_CTRL_ADVERTISED_ADDRESS` after setup. Certificates, routers and clients all depend on
          it.
        for: not something-went-wrong or root-ca-missing
      - confirm: Rerun the script, or recreate the container, and confirm that it finishes without an error.

  - id: package-cluster-init-failed
    title: Controller bootstrap could not initialize the cluster
    category: controllers
    severity: error
    program: controller
    operation: initialize a controller
    texts:
      - 'ERROR: cluster initialization failed (exit %s): %s' # dist/dist-packages/linux/openziti-controller/bootstrap.bash, from 2.0.0
      - 'ERROR: cluster initialization timed out after all retries' # dist/dist-packages/linux/openziti-controller/bootstrap.bash, from 2.0.0
      - 'ERROR: controller agent did not become available' # dist/dist-packages/linux/openziti-controller/bootstrap.bash, from 2.0.0
      - 'ERROR: unable to determine controller MainPID for cluster init' # dist/dist-packages/linux/openziti-controller/bootstrap.bash, from 2.0.0
      - 'ERROR: ZITI_PWD must be set to initialize the cluster with a default admin' # dist/dist-packages/linux/openziti-controller/bootstrap.bash, from 2.0.0
      - 'WARN: systemd not available, skipping cluster initialization' # dist/dist-packages/linux/openziti-controller/bootstrap.bash, from 2.0.0
    meaning: >-
      The controller is configured. Unless it was initialized earlier, it has no default administrator or cluster
      members, so no one can log in.
    causes:
      - cause: The controller's CLI agent did not respond in time.
        check: run `journalctl -u ziti-controller`.
        confirmed-by: [agent did not become available]
      - cause: No administrator password was provided.
        check: look for `ZITI_PWD` in the answer file.
        confirmed-by: [ZITI_PWD must be set]
      - id: no-systemd
        cause: The script ran without systemd, so it did not start the controller.
        if: {text: [systemd not available]}
    steps:
      - repair: Run `ziti controller run config.yml` as the service user, in the controller's working directory.
        run-on: the controller's host
        for: no-systemd
      - investigate: Check that the controller is running, and review its log if it is not.
        command: '@status ziti-controller; @log-last ziti-controller 50'
        expect: a running controller. Otherwise, run zlog on that log and repair the startup first.
        run-on: the controller's host
        for: not no-systemd
      - case: this is the first member of a new cluster
        repair: Initialize it. An `already initialized` error means that this is already done.
        command: '@cluster init {.user|the username} {.password} {.name|a display name}'
        run-on: the controller's host
        warning: >-
          do not run this on a controller that should join a cluster, because it would bootstrap a second one. The
          password will remain in your shell history.
        versions: '>=1.4'
        for: any
      - case: this controller should join an existing cluster
        repair: Add it using a current member's address.
        command: '@cluster add tls:{.host|the host of that member}:{.port|its control port}'
        run-on: the new controller
        for: any
      - confirm: Confirm that the controller belongs to a cluster.
        command: '@cluster list'
        expect: one leader, and this controller among the members.
        run-on: the controller's host
    see-also: >-
      The controller logs `has not yet been initialized, no default admin exists`. A 2.x container silently skips
      initialization if `ZITI_PWD` is empty. The script can print `INFO: cluster initialized successfully` even after
      a failure, so verify by logging in.
