# Errors from the bootstrap scripts of the packages and container images.
version: 1

signatures:
  - id: package-setup-stopped
    title: Package bootstrap script did not finish
    category: deployment
    severity: error
    program: deployment
    texts:
      - sudo /opt/openziti/etc/controller/bootstrap.bash # dist/dist-packages/linux/openziti-controller/bootstrap.bash
      - sudo /opt/openziti/etc/router/bootstrap.bash # dist/dist-packages/linux/openziti-router/bootstrap.bash
      - Bootstrap exited with code %s. # dist/dist-packages/linux/openziti-controller/postinstall.bash
    meaning: >-
      The package is installed, but its config and certificates may be incomplete. The script printed the path to its
      saved answers and a command to resume.
    causes:
      - cause: An answer was missing or invalid.
        check: read the ERROR message before `Something went wrong.`
      - cause: The router has no enrollment JWT, or the controller is unreachable.
        check: read the enrollment error in the terminal.
        if: {not-text: [etc/controller/bootstrap.bash]}
      - {id: controller, if: {text: [etc/controller/bootstrap.bash]}}
      - {id: maybe-router, if: {text: [etc/router/bootstrap.bash, Bootstrap exited]}}
    steps:
      - check: Find the error before `Something went wrong.` in the terminal. The `Output` file does not contain it.
        expect: >-
          an invalid answer, which you can correct in the answers file. Pass any other error to zlog for its repair.
      - repair: >-
          Fix the error and rerun the script with the saved answers. For a controller, replace `router` with
          `controller`. The script keeps an existing config.yml, so correct a wrong address there too.
        command: sudo DEBUG=1 /opt/openziti/etc/router/bootstrap.bash {.answers|the answers file that the script printed}
        run-on: the host
        for: not controller
      - repair: >-
          Fix the error and rerun the controller's script with the saved answers. The script keeps an existing
          config.yml, so correct a wrong address there too.
        command: sudo DEBUG=1 /opt/openziti/etc/controller/bootstrap.bash {.answers|the answers file that the script printed}
        run-on: the host
        for: not maybe-router
      - repair: Delete the answers file once the bootstrap succeeds.
        command: sudo rm {.answers|the answers file that the script printed}
        run-on: the host
        warning: >-
          the answers file and `DEBUG=1` output can contain the admin password or the router's JWT, so do not share
          them.
        risky: true
        for: any
    see-also: The script also prints `Something went wrong.` when interrupted with Ctrl-C.

  - id: router-setup-lacks-answer
    title: Router bootstrap is missing a required variable
    category: deployment
    severity: error
    program: deployment
    operation: enroll a router
    texts:
      - 'ERROR: ZITI_ENROLL_TOKEN is required to bootstrap the router' # dist/dist-packages/linux/openziti-router/bootstrap.bash
      - 'ERROR: ZITI_ROUTER_ADVERTISED_ADDRESS is required' # dist/dist-packages/linux/openziti-router/bootstrap.bash
      - 'ERROR: ZITI_ROUTER_ADVERTISED_ADDRESS must be set' # dist/dist-packages/linux/openziti-router/bootstrap.bash
    meaning: >-
      The non-interactive bootstrap needs the router's advertised address and enrollment JWT. The router was not
      enrolled.
    causes:
      - cause: The named variable is in neither the answers file nor the environment.
        check: '`sudo` drops the environment unless you use `sudo -E`.'
      - {id: ziti-router-advertised, if: {text: [ZITI_ROUTER_ADVERTISED_ADDRESS]}}
      - {id: must-set, if: {text: [must be set]}}
    steps:
      - repair: If you have no JWT yet, create the router in the controller.
        command: ziti edge create edge-router {.name|a name for the router} -t -o {.name|a name for the router}.jwt
        for: not ziti-router-advertised
      - repair: >-
          Set `ZITI_ROUTER_ADVERTISED_ADDRESS` in the container's environment to a stable address that clients and other
          routers can reach, and recreate the container.
        for: must-set
      - repair: Add these lines to an answers file. Use a stable address that clients and other routers can reach.
        write: |
          ZITI_ROUTER_ADVERTISED_ADDRESS=<address>
          ZITI_ENROLL_TOKEN=<absolute-path-of-the-jwt-file>
        run-on: the host
        for: not must-set
      - repair: >-
          Run the bootstrap script with the absolute path to that file; it ignores a path relative to your directory.
        command: sudo /opt/openziti/etc/router/bootstrap.bash {.answers|the answers file}
        run-on: the host
        for: not must-set
      - repair: Enable and start the router.
        command: '@enable ziti-router'
        run-on: the host
        for: not must-set
      - confirm: Confirm that the router is online.
        command: ziti edge list edge-routers 'limit none'
        expect: true in its ONLINE column.

  - id: router-start-without-identity
    title: Router has no identity or enrollment token
    category: deployment
    severity: critical
    program: deployment
    operation: enroll a router
    texts:
      - 'ERROR: set ZITI_ENROLL_TOKEN to enrollment token' # dist/dist-packages/linux/openziti-router/bootstrap.bash
    meaning: >-
      The router cannot start without `ROUTERNAME.cert` in its data directory or a JWT to enroll with. In Kubernetes,
      the file is named after the Helm release.
    causes:
      - cause: The data volume of a previously enrolled router is missing, empty or the wrong one.
        check: run `docker inspect <container>` or `kubectl -n <namespace> get pvc`.
      - cause: "`ZITI_ROUTER_NAME` or the Helm release name changed, so the certificate's file name no longer matches."
        check: list the `.cert` files in the data directory.
      - cause: The router is new, and its JWT is missing or empty.
        check: see `ZITI_ENROLL_TOKEN`, or `enrollmentJwt` in the chart.
    steps:
      - check: If the router has worked before, look for its `.cert` file in the old volumes and in backups.
      - case: you find the certificate
        repair: Restore the router's volume or previous name and start it. No JWT is needed.
        run-on: the container host or in Kubernetes
        warning: do not re-enroll as a shortcut; that invalidates the certificate that may still be in the old volume.
      - case: the router is new
        repair: Create it to get a JWT.
        command: ziti edge create edge-router {.name|a name for the router} -t -o router.jwt
      - case: the certificate is lost
        repair: Create a re-enrollment JWT.
        command: ziti edge re-enroll edge-router {.router} -o router.jwt
        warning: this invalidates all of the router's certificates, so never run it on a working router.
        risky: true
      - repair: If you created a JWT for a router in Docker, start the container with it.
        command: ZITI_ENROLL_TOKEN="$(cat router.jwt)" docker compose up -d
        run-on: the container host, in the Compose file's directory
        if: {only-for: [package, docker]}
      - repair: If you created it for a router in Kubernetes, pass the JWT to its Helm release.
        command: |-
          helm -n {.namespace} upgrade {.release|the Helm release} openziti/ziti-router \
            --version {.chart-version|the chart version} --reuse-values --set-file enrollmentJwt=router.jwt
        if: {only-for: [package, kubernetes]}
      - confirm: Confirm that the router is online.
        command: ziti edge list edge-routers 'limit none'
        expect: true in its ONLINE column.

  - id: container-config-missing
    title: Config file is missing and ZITI_BOOTSTRAP_CONFIG is not enabled
    category: deployment
    severity: critical
    program: deployment
    texts:
      - 'ERROR: unexpected value in ZITI_BOOTSTRAP_CONFIG=%s' # dist/dist-packages/linux/openziti-controller/bootstrap.bash
    meaning: >-
      The entrypoint generates a config file only when the variable is `true` or `force`. Despite the error, `false`
      is valid if the file already exists.
    causes:
      - cause: The config volume or file is empty or not mounted.
        check: run `docker inspect <container>` or `kubectl describe pod <pod>`.
      - cause: The variable has an invalid value.
        check: the error shows the value.
    steps:
      - check: Check where the config is mounted.
        command: |-
          docker inspect {.container} | @search-pattern '"(Source|Destination)"'
        expect: the volume with config.yml as the `Source` of /ziti-controller or /ziti-router.
        run-on: the container host
      - case: the configuration is in another volume
        repair: Name that volume under `volumes` in the Compose file.
      - case: this is a new installation
        repair: Set `ZITI_BOOTSTRAP_CONFIG=true` in the container's environment.
        warning: >-
          do not do this if the volume is empty by mistake; a controller would start as a new, empty network that no
          router or client trusts.
      - repair: Start the container.
        command: docker compose up -d
        run-on: the container host
      - confirm: Confirm that the container stays up.
        command: docker compose ps -a
        expect: the status `Up` after a minute.
        run-on: the container host

  - id: controller-ca-half-there
    title: Controller's signing certificate or its key is missing
    category: deployment
    severity: critical
    program: deployment
    operation: initialize a controller
    texts:
      - must both exist or neither exist as non-empty files # dist/dist-packages/linux/openziti-controller/bootstrap.bash
    meaning: >-
      The bootstrap script found only one of the two files and could not complete the PKI. It creates the PKI only while
      there is no config.yml.
    causes:
      - cause: The PKI was copied incompletely, or by a user who could not read the key.
        check: run `sudo ls -l` on both paths in the error.
      - cause: The first bootstrap was interrupted, for example by a full disk.
        check: run `df -h`.
    steps:
      - check: Find out which file is missing or empty.
        command: '@in-controller-directory ls -l pki/intermediate/certs pki/intermediate/keys'
        run-on: the controller's host
      - case: the controller has been in use
        repair: Restore that file and config.yml from a backup, and start the controller.
        command: '@repair-owner ziti-controller && @start ziti-controller'
        run-on: the controller's host
        warning: >-
          do not generate a replacement. It would not match, and routers and clients cannot enroll or renew without
          the original pair.
      - case: no router or client has ever enrolled
        repair: Move `pki` and any config.yml aside and rerun the bootstrap.
        command: |-
          sudo sh -c '
            cd /var/lib/ziti-controller &&
            mv -T pki pki.old &&
            { [ ! -e config.yml ] || mv -n config.yml pki.old/; }' &&
          sudo /opt/openziti/etc/controller/bootstrap.bash
        run-on: the controller's host
        warning: >-
          this permanently locks out anything enrolled with the old CA. Keep `pki.old`, and choose another name if it
          already exists.

  - id: router-enrolment-switched-off
    title: Router bootstrap skipped enrollment
    category: deployment
    severity: error
    program: deployment
    operation: enroll a router
    texts:
      - 'WARN: ZITI_BOOTSTRAP_ENROLLMENT is not true in %s, not enrolling' # dist/dist-packages/linux/openziti-router/bootstrap.bash
    harmless-note: This is expected if you will supply an existing identity, for example when moving hosts.
    meaning: >-
      Enrollment is disabled, so the script created only the config file. The router cannot connect until it is
      enrolled.
    causes:
      - cause: '`ZITI_BOOTSTRAP_ENROLLMENT` is not `true`.'
        check: run `grep ENROLLMENT /opt/openziti/etc/router/service.env`.
    steps:
      - repair: >-
          Unless `ZITI_BOOTSTRAP_ENROLLMENT` is `force`, which enrolls despite this message, save the router's token as
          router.jwt and enroll with it.
        command: '@enroll-router "$PWD/router.jwt"'
        run-on: the router's host
        warning: this overwrites the router's certificate files, so never run it on a working router.
      - repair: Make the service user the owner of the new files, and start the router.
        command: '@restore-owner ziti-router && @start ziti-router'
        run-on: the router's host
      - confirm: Confirm that the router is online.
        command: ziti edge list edge-routers 'limit none'
        expect: true in its ONLINE column.

  - id: console-files-missing
    title: Ziti Admin Console is not installed
    category: deployment
    severity: info
    program: deployment
    operation: initialize a controller
    texts:
      - is missing; install 'openziti-console' to enable the console # dist/dist-packages/linux/openziti-controller/bootstrap.bash
      - 'WARN: install ''openziti-console'' package to provide console assets' # dist/dist-packages/linux/openziti-controller/bootstrap.bash
    meaning: >-
      The console is configured, but its assets ship in a separate package. The controller works normally, with
      nothing served at /zac/.
    steps:
      - repair: If you want the console, install its package. With dnf, run `sudo dnf install openziti-console`.
        command: sudo apt install openziti-console
        run-on: the controller's host

  - id: certificate-renewal-not-enabled
    title: Controller's certificate renewal timer is not enabled
    category: deployment
    severity: info
    program: deployment
    operation: renew a certificate
    texts:
      - {text: 'INFO: cert renewal timer installed but not enabled', level: info} # dist/dist-packages/linux/openziti-controller/bootstrap.bash
    harmless-note: This is harmless if you renew the certificates another way.
    meaning: >-
      Without the monthly renewal, the certificates expire a year after they were issued, and routers and clients can
      no longer connect.
    causes:
      - cause: Renewal was declined during bootstrap, or `ZITI_AUTO_RENEW_CERTS` is false.
        check: run `systemctl is-enabled ziti-controller-cert-renewal.timer`.
    steps:
      - repair: Enable the renewal timer, and plan to restart the controller after each renewal (openziti/ziti#4116).
        command: sudo systemctl enable --now ziti-controller-cert-renewal.timer
        run-on: the controller's host
      - check: Check when the current certificate expires.
        command: '@read-data ziti-controller pki/intermediate/certs/server.chain.pem | openssl x509 -noout -enddate'
        run-on: the controller's host

  - id: certificate-renewal-failed
    title: Controller's monthly certificate renewal failed
    category: deployment
    severity: error
    program: deployment
    operation: renew a certificate
    texts:
      - 'ziti-controller-cert-renewal.service: Failed with result' # systemd
      - Failed to start ziti-controller-cert-renewal.service # systemd
      - Failed to start Renew OpenZiti Controller leaf certificates # systemd
    meaning: >-
      The current certificates work until they expire, up to eleven months from now. If this happened during the first
      bootstrap, the controller has no certificate and cannot start.
    causes:
      - cause: The PKI files are owned by another user, often because a command was run as root.
        check: run `sudo find /var/lib/ziti-controller/pki ! -user ziti-controller`.
      - cause: The signing key was moved or is unreadable.
        check: read the renewal service's log.
      - cause: The disk is full.
        check: run `df -h /var/lib`.
    steps:
      - investigate: Read the renewal service's log.
        command: sudo journalctl -u ziti-controller-cert-renewal -n 50 --no-pager
        expect: '`permission denied`, a missing file or `no space left on device`.'
        run-on: the controller's host
      - case: permission was denied
        repair: Return the PKI files to the service user.
        command: '@as-package-root chown -R ziti-controller:ziti-controller /var/lib/ziti-controller/pki'
        run-on: the controller's host
      - case: the signing key is missing
        repair: Copy it back to the path in the error, from a backup. A new key would not match.
      - case: the disk is full
        repair: Free space on the volume that holds /var/lib, or enlarge it.
      - repair: Rerun the renewal.
        command: sudo systemctl start ziti-controller-cert-renewal.service
        run-on: the controller's host
      - repair: >-
          Restart the controller, or routers will reject tokens signed with the new certificate (openziti/ziti#4116).
        command: '@restart ziti-controller'
        run-on: the controller's host
        warning: clients cannot authenticate with this controller while it restarts.
        impact: stop
        for: any
      - confirm: Confirm that the certificate was renewed.
        command: '@read-data ziti-controller pki/intermediate/certs/server.chain.pem | openssl x509 -noout -enddate'
        expect: an expiration date many months away.
        run-on: the controller's host
