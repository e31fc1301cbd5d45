version: 1

signatures:
  - id: log-options-invalid
    title: An option for the log is wrong, so the program ended
    category: controllers
    severity: critical
    program: common
    attempt: read the configuration
    texts:
      - invalid --log-* flags # ziti/run/root.go, from 2.1.0-pre1
      - unable to build log handler # ziti/run/root.go, from 2.1.0-pre1
    meaning: >-
      One of the options `--log-formatter`, `--log-queue-size`, `--log-block-threshold` and `--log-summary-interval` has a
      value that the program does not accept, so it ends before anything else. It is the same for controller, router and
      tunneler.
    causes:
      - cause: a typing mistake in the command line or in `ZITI_ARGS` of the package
        check: systemctl cat ziti-controller (or ziti-router); cat /opt/openziti/etc/controller/service.env (or router)
    steps:
      - do: 'Find the option: in the command of the service, or in `ZITI_ARGS`.'
        command: systemctl cat ziti-controller; cat /opt/openziti/etc/controller/service.env
        machine: on the host; with `router` for a router
      - do: Correct or remove it, and start again.
        command: sudo systemctl start ziti-controller
        machine: on the host

  - id: package-not-configured
    title: The controller is installed, but not configured
    category: controllers
    severity: critical
    program: controller
    attempt: start a controller
    texts:
      - 'ERROR: %s does not exist' # 1.6.8
    meaning: >-
      The service is installed and started, but there is no `config.yml` in /var/lib/ziti-controller yet. The check runs
      before the program itself, so there is no line from the controller.
    causes:
      - cause: 'a new installation: the bootstrap script was never run, or did not finish'
        check: ls -la /var/lib/ziti-controller/
      - cause: this host had a controller, and its directory was moved, not mounted or not restored
        check: >-
          readlink -f /var/lib/ziti-controller; findmnt -T /var/lib/ziti-controller; ls -la /var/lib/private/ziti-controller
    steps:
      - do: First find out whether this host had a controller before.
        command: ls -la /var/lib/ziti-controller/ /var/lib/private/ziti-controller/; findmnt -T /var/lib/ziti-controller
        machine: on the controller's host, as root
      - do: 'If it had, restore its directory: mount it, or restore the backup.'
        machine: on the controller's host
        danger: >-
          Do not run the bootstrap script in that case: it would make a new network, with certificates that no router or
          client trusts.
      - do: Only on a new installation run the script that creates certificates and configuration.
        command: sudo /opt/openziti/etc/controller/bootstrap.bash
        machine: on the controller's host
    beside: '2.x has no such check: there `error starting ziti-controller` says `open config.yml: no such file or directory`.'

  - id: package-check-refuses-clustered
    title: The package's own check stops the controller
    category: controllers
    severity: critical
    program: controller
    attempt: start a controller
    texts:
      - 'ERROR: database file ''%s'' is not writable' # 1.6.8, from 1.1.6, until 1.7.2
      - 'realpath: missing operand' # coreutils
    meaning: >-
      The 1.x package looks for a line `db:` in config.yml before it starts the controller, and gives up if that file
      cannot be written. A cluster's configuration has no such line: then the name between the quotes is empty, `realpath:
      missing operand` comes before it, and the service can never start this way.
    causes:
      - cause: the configuration is for a cluster (`cluster:` or `raft:`, no `db:`)
        check: grep -nE "^(db|cluster|raft):" /var/lib/ziti-controller/config.yml
      - cause: 'a name is between the quotes: the database is missing, or belongs to another user'
        check: ls -l FILE
    steps:
      - do: Look between the quotes of the text, and see whether the configuration is for a cluster.
        command: sudo grep -nE '^(db|cluster|raft):' /var/lib/ziti-controller/config.yml
        machine: on the controller's host
      - do: >-
          With a name between the quotes the controller is standalone. If that file exists, give it the owner of its
          directory, and start.
        command: sudo chown --reference={.dir|the directory} {.file} && sudo systemctl restart ziti-controller
        machine: on the controller's host
        danger: If the file is missing, find it or restore the last backup. Do not start without it.
        takes: stop
      - do: >-
          With nothing between the quotes the check does not fit a cluster's configuration. Use the 2.x package, or leave
          out the check: `[Service]` and an empty `ExecStartPre=`.
        command: sudo systemctl edit ziti-controller
        machine: on the controller's host
        danger: >-
          Do not add `db:` to a cluster's configuration: a node without raft data would found a new cluster from that
          file.
      - do: >-
          Without this check nothing renews the certificates. See when they expire, and renew them by hand before that,
          with `--spiffe-id controller/NODE_ID`.
        command: openssl x509 -noout -enddate -in {.server-cert|the server certificate}
        machine: on the controller's host

  - id: package-service-user-missing
    title: The user of the service does not exist
    category: controllers
    severity: critical
    program: controller
    attempt: start a controller
    texts:
      - 'Failed to determine user credentials: No such process' # systemd
      - 'Failed at step USER spawning %s: No such process' # systemd
      - code=exited, status=217/USER # systemd
      - 'ERROR: could not stop %s.service; aborting upgrade' # dist/dist-packages/linux/openziti-controller/postinstall.bash, from 2.0.2
    meaning: >-
      systemd cannot start the service because the user `ziti-controller` (or `ziti-router`) does not exist. The program
      itself never ran.
    causes:
      - cause: the package was upgraded from 1.x to 2.0.0 or 2.0.1 while the service was running
        check: getent passwd ziti-controller
    steps:
      - do: Make sure that the data is there. It is in one of these two places.
        command: sudo ls -la /var/lib/ziti-controller/ /var/lib/private/ziti-controller/
        machine: on the host; with `router` for a router
      - do: Copy it while the service is stopped. If one of the two places is missing, tar says so and keeps the other.
        command: sudo tar -C /var/lib -czf {.safe-dir|a directory on another disk}/ziti-controller.tgz ziti-controller private/ziti-controller
        machine: on the host
      - do: Install the package again, if possible 2.0.2 or later. This creates the user and moves the data to its new place.
        command: sudo apt install --reinstall openziti-controller
        machine: on the host; with dnf it is `reinstall`; for a router the package is openziti-router
        danger: >-
          If it asks whether to configure the controller now, say no and look for the data: it asks only when there is no
          `config.yml`.
      - do: After `could not stop …; aborting upgrade` stop the service by hand, and install again.
        command: sudo systemctl stop ziti-controller
        machine: on the host
        danger: Nobody can log in at this controller until it runs again.
        takes: stop
      - do: Start the service.
        command: sudo systemctl start ziti-controller
        machine: on the host
    beside: 'Known defect: openziti/ziti#4149, fixed in 2.0.2'

  - id: package-bootstrap-input-missing
    title: The setup of a new controller lacks an answer
    category: controllers
    severity: critical
    program: controller
    attempt: set up a new controller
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
      The script that creates certificates and configuration for a new controller has no value for one of its questions
      and stops. In a container this ends the container, which starts again and fails in the same way.
    causes:
      - cause: the variable in the text is not set for the container or in the answers file
        check: docker compose config; the file given to bootstrap.bash
      - cause: a joining node was not given the directory with the root certificate and key of the first node
        check: ls DIR/root/certs DIR/root/keys
    steps:
      - do: Set the variable that the text names, for the container or in the answer file, and run it again.
        danger: >-
          Choose `ZITI_CTRL_ADVERTISED_ADDRESS` carefully and do not change it later: certificates, routers and clients
          depend on it.
      - do: >-
          On a node that should join an existing cluster set `ZITI_BOOTSTRAP_CLUSTER=false`, and `ZITI_CLUSTER_NODE_PKI`
          to a copy of the directory with the certificates of the first node.
        danger: >-
          With `true` the script makes a separate network with its own certificates. The copy contains the key of the root
          CA: keep it as safe as the original.
        versions: '>=2.0'

  - id: package-cluster-init-failed
    title: The new controller has no administrator yet
    category: controllers
    severity: error
    program: controller
    attempt: set up a new controller
    texts:
      - 'ERROR: cluster initialization failed (exit %s): %s' # dist/dist-packages/linux/openziti-controller/bootstrap.bash, from 2.0.0
      - 'ERROR: cluster initialization timed out after all retries' # dist/dist-packages/linux/openziti-controller/bootstrap.bash, from 2.0.0
      - 'ERROR: controller agent did not become available' # dist/dist-packages/linux/openziti-controller/bootstrap.bash, from 2.0.0
      - 'ERROR: unable to determine controller MainPID for cluster init' # dist/dist-packages/linux/openziti-controller/bootstrap.bash, from 2.0.0
      - 'ERROR: ZITI_PWD must be set to initialize the cluster with a default admin' # dist/dist-packages/linux/openziti-controller/bootstrap.bash, from 2.0.0
      - 'WARN: systemd not available, skipping cluster initialization' # dist/dist-packages/linux/openziti-controller/bootstrap.bash, from 2.0.0
    meaning: >-
      The controller was configured and runs, but the first administrator was not created, so nobody can log in and the
      cluster has no members.
    causes:
      - cause: the controller did not come up in time, often because of its configuration
        check: journalctl -u ziti-controller
      - cause: no password was given
        check: '`ZITI_PWD` in the answers'
      - cause: 'a container without systemd: its entrypoint has to do this step'
        check: the last text
    steps:
      - do: Make sure that the controller runs. If not, its log says why.
        command: systemctl status ziti-controller; journalctl -u ziti-controller -n 50 --no-pager
        machine: on the controller's host
      - do: 'Only on the first node of a new cluster: create the administrator. `already initialized` means that it was done.'
        command: ziti agent cluster init {.user|the user name} {.password} {.name}
        machine: on its host, as root or as the user of the service
        danger: >-
          On a node that should join a cluster do not run this: it would found a second one. The password stays in the
          history of your shell.
        versions: '>=1.4'
      - do: 'On a node that should join a cluster: add it, with the address of a member.'
        command: ziti agent cluster add tls:{.host}:{.port}
        machine: on the new node, as root
    beside: >-
      The controller writes `has not yet been initialized, no default admin exists`. A 2.x container whose `ZITI_PWD` is
      empty skips the step without a message. `INFO: cluster initialized successfully` proves little: `cluster init`
      reports success to the script even when the controller refused. See whether you can log in.
