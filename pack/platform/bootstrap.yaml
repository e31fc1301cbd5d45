version: 1

signatures:
  - id: package-setup-stopped
    title: The setup of the package did not finish
    category: deployment
    severity: error
    program: deployment
    texts:
      - sudo /opt/openziti/etc/controller/bootstrap.bash # dist/dist-packages/linux/openziti-controller/bootstrap.bash
      - sudo /opt/openziti/etc/router/bootstrap.bash # dist/dist-packages/linux/openziti-router/bootstrap.bash
      - Bootstrap exited with code %s. # dist/dist-packages/linux/openziti-controller/postinstall.bash
    meaning: >-
      The script that creates configuration and certificates stopped. The package is installed, but the service has not
      been set up yet. The script names its log and a file with the answers given so far, and prints this command to
      continue with them.
    causes:
      - cause: an answer is missing or was not accepted
        check: the line with ERROR before `Something went wrong.`
      - cause: no token for the router, or the controller cannot be reached
        check: the output file that the script names
    steps:
      - do: Read the line with ERROR, or the output file that the script names.
        command: less {.output-file}
        machine: on the host
      - do: Correct what it names, and run the printed command again.
        command: sudo DEBUG=1 /opt/openziti/etc/router/bootstrap.bash {.answers}
        machine: on the host; `controller` instead of `router` for a controller
      - do: When all works, delete the file with the answers.
        command: sudo rm {.answers}
        machine: on the host
        danger: It can contain the password of the administrator or the token of the router; so can the output with DEBUG=1.
    beside: The script says `Something went wrong.` also when it was only stopped with Ctrl-C.

  - id: router-setup-lacks-answer
    title: The setup of a router lacks an answer
    category: deployment
    severity: error
    program: deployment
    attempt: enrol a router
    texts:
      - 'ERROR: ZITI_ENROLL_TOKEN is required to bootstrap the router' # dist/dist-packages/linux/openziti-router/bootstrap.bash
      - 'ERROR: ZITI_ROUTER_ADVERTISED_ADDRESS is required' # dist/dist-packages/linux/openziti-router/bootstrap.bash
      - 'ERROR: ZITI_ROUTER_ADVERTISED_ADDRESS must be set' # dist/dist-packages/linux/openziti-router/bootstrap.bash
    meaning: >-
      The setup runs without anybody to ask, and did not get the router's own address or its token. Nothing was enrolled.
    causes:
      - cause: the variable that the text names is not in the file of answers, nor in the environment
        check: with sudo, the environment is kept only with `sudo -E`
    steps:
      - do: >-
          Put the address and the token into a file: `ZITI_ROUTER_ADVERTISED_ADDRESS=…` and `ZITI_ENROLL_TOKEN=…`. The token
          may also be the path of the .jwt file.
        machine: on the host
        danger: 'Clients and other routers use this address: choose one that they can reach, and that does not change.'
      - do: Run the setup with that file.
        command: sudo /opt/openziti/etc/router/bootstrap.bash {.answers}
        machine: on the host
      - do: If there is no token yet, create the router in the controller.
        command: ziti edge create edge-router {.name|a name for the router} -t -o {.name|a name for the router}.jwt
        machine: any machine where you are logged in

  - id: router-start-without-identity
    title: The router has no identity and no token to get one
    category: deployment
    severity: critical
    program: deployment
    attempt: enrol a router
    texts:
      - 'ERROR: set ZITI_ENROLL_TOKEN to enrollment token' # dist/dist-packages/linux/openziti-router/bootstrap.bash
    meaning: >-
      The start script found no certificate of the router where it looks for it, and no token to enrol. The router does
      not start. It looks for ROUTERNAME.cert in the data directory (in Kubernetes with the release's name instead of
      ROUTERNAME).
    causes:
      - cause: the volume with the data is missing, empty or another one, so a router that worked is not found
        check: docker inspect CONTAINER; kubectl -n NAMESPACE get pvc
      - cause: '`ZITI_ROUTER_NAME`, or the name of the release, was changed: the old certificate has the old name'
        check: ls the .cert files in the data directory
      - cause: a new router, and no token was given, or the token file is empty
        check: '`ZITI_ENROLL_TOKEN`, in the chart `enrollmentJwt`'
    steps:
      - do: If this router has worked before, restore its volume or its old name, and start it. Then it needs no token.
        machine: on the host of the container, or in Kubernetes
        danger: >-
          Do not enrol it again to save time: after that, the certificate that may still be in the old volume is no longer
          valid.
      - do: For a new router get a token.
        command: ziti edge create edge-router {.name|a name for the router} -t -o {.name|a name for the router}.jwt
        machine: any machine where you are logged in
      - do: If the router exists in the controller, but its certificate is really lost, get a new token.
        command: ziti edge re-enroll edge-router {.router} -o {.file|a name for the token file}.jwt
        machine: any machine where you are logged in
        danger: >-
          After that, every certificate that this router has is no longer valid: do not use it on a router that works.
      - do: Start the container with the token.
        command: ZITI_ENROLL_TOKEN="$(cat {.file|the token file without .jwt}.jwt)" docker compose up -d
        machine: on the host of the container, in the directory of its compose file
      - do: In Kubernetes give the token to the Helm release.
        command: helm -n {.namespace} upgrade {.release|the Helm release} openziti/ziti-router --version {.chart-version|the version of the chart} --reuse-values --set-file enrollmentJwt={.file|the token file without .jwt}.jwt
        machine: where kubectl reaches the cluster

  - id: container-config-missing
    title: The configuration is missing, and making one is off
    category: deployment
    severity: critical
    program: deployment
    texts:
      - 'ERROR: unexpected value in ZITI_BOOTSTRAP_CONFIG=%s' # dist/dist-packages/linux/openziti-controller/bootstrap.bash
    meaning: >-
      The start script found no configuration file, and `ZITI_BOOTSTRAP_CONFIG` has neither the value `true` nor `force`. With
      `false` the text misleads: that value is allowed, but then the file must be there.
    causes:
      - cause: the volume or file with the configuration is not mounted, or is empty
        check: docker inspect CONTAINER; kubectl describe pod POD
      - cause: a wrong value
        check: the text shows it
    steps:
      - do: See whether the configuration is where the service looks for it.
        command: docker inspect {.container} | grep -E '"(Source|Destination)"'
        machine: on the host of the container
      - do: Mount the right volume, and start again.
        command: docker compose up -d
        machine: on the host of the container
      - do: 'Only for a new installation let the script create the file: `ZITI_BOOTSTRAP_CONFIG=true`.'
        danger: On a volume that is empty by mistake a controller would get new certificates that no router or client trusts.

  - id: controller-ca-half-there
    title: Half of the signing certificate is missing
    category: deployment
    severity: critical
    program: deployment
    attempt: set up a new controller
    texts:
      - must both exist or neither exist as non-empty files # dist/dist-packages/linux/openziti-controller/bootstrap.bash
    meaning: >-
      The certificate that signs routers and clients has a key, and only one of the two files exists. The setup stops and
      changes neither.
    causes:
      - cause: the files were copied incompletely, or without the right to read the key
        check: sudo ls -l on the two paths in the text
      - cause: a first setup was cut off, for example by a full disk
        check: df -h
    steps:
      - do: See which of the two files is missing or empty.
        command: sudo ls -l /var/lib/ziti-controller/pki/intermediate/certs /var/lib/ziti-controller/pki/intermediate/keys
        machine: on the controller's host
      - do: If this controller was in use, restore the missing file from the backup.
        machine: on the controller's host
        danger: Without this pair no router or client can be enrolled or renewed; a new pair does not fit the old one.
      - do: >-
          Only if no router and no client was ever enrolled, move the rest of the `pki` directory away, and run the setup
          again.
        command: sudo mv -T /var/lib/ziti-controller/pki /var/lib/ziti-controller/pki.old && sudo /opt/openziti/etc/controller/bootstrap.bash
        machine: on the controller's host
        danger: >-
          Devices that enrolled with the old CA are locked out permanently. Keep `pki.old`; if it already exists, take
          another name.

  - id: router-enrolment-switched-off
    title: The setup does not enrol the router
    category: deployment
    severity: error
    program: deployment
    attempt: enrol a router
    texts:
      - 'WARN: ZITI_BOOTSTRAP_ENROLLMENT is not true in %s, not enrolling' # dist/dist-packages/linux/openziti-router/bootstrap.bash
    normal: If the router brings its own identity, as after a move to another host.
    meaning: >-
      The setup creates only the configuration, because enrolment is disabled in its settings. The router cannot connect
      before it is enrolled.
    causes:
      - cause: '`ZITI_BOOTSTRAP_ENROLLMENT` is not `true`'
        check: grep ENROLLMENT /opt/openziti/etc/router/service.env
    steps:
      - do: Enrol it by hand.
        command: sudo sh -c 'cd /var/lib/ziti-router && ziti router enroll config.yml --jwt /{.path|the directory of the token file}/{.file|the token file without .jwt}.jwt'
        machine: on the router's host
        danger: 'It overwrites the router''s certificate files: do not use it on a router that works.'
      - do: Give the new files to the service's user, and start it.
        command: sudo chown -R --reference=/var/lib/ziti-router/ /var/lib/ziti-router/ && sudo systemctl start ziti-router
        machine: on the router's host

  - id: console-files-missing
    title: The web console was not installed
    category: deployment
    severity: info
    program: deployment
    attempt: set up a new controller
    texts:
      - is missing; install 'openziti-console' to enable the console # dist/dist-packages/linux/openziti-controller/bootstrap.bash
      - 'WARN: install ''openziti-console'' package to provide console assets' # dist/dist-packages/linux/openziti-controller/bootstrap.bash
    meaning: >-
      The configuration has the web console, but its pages are in a package of their own that is not installed. The
      controller works without it; the address /zac/ stays empty.
    steps:
      - do: Install the package if you want the console.
        command: sudo apt install openziti-console
        machine: on the controller's host; with dnf `sudo dnf install openziti-console`

  - id: certificate-renewal-not-enabled
    title: The controller's certificate will not renew itself
    category: deployment
    severity: info
    program: deployment
    attempt: renew a certificate
    texts:
      - {text: 'INFO: cert renewal timer installed but not enabled', level: info} # dist/dist-packages/linux/openziti-controller/bootstrap.bash
    normal: If something else renews them.
    meaning: >-
      The monthly renewal of the controller's certificates was not enabled at the setup. They expire one year after they
      were made, and then no router and no client can connect.
    causes:
      - cause: the question about it was answered with no, or `ZITI_AUTO_RENEW_CERTS` is false
        check: systemctl is-enabled ziti-controller-cert-renewal.timer
    steps:
      - do: Enable the renewal.
        command: sudo systemctl enable --now ziti-controller-cert-renewal.timer
        machine: on the controller's host
      - do: See when the present certificate expires.
        command: sudo openssl x509 -noout -enddate -in /var/lib/ziti-controller/pki/intermediate/certs/server.chain.pem
        machine: on the controller's host

  - id: certificate-renewal-failed
    title: The monthly renewal of the certificates failed
    category: deployment
    severity: error
    program: deployment
    attempt: renew a certificate
    texts:
      - 'ziti-controller-cert-renewal.service: Failed with result' # systemd
      - Failed to start ziti-controller-cert-renewal.service # systemd
      - Failed to start Renew OpenZiti Controller leaf certificates # systemd
    meaning: >-
      The controller's certificates were not renewed. The present ones work until they expire; that is up to eleven months
      after the last successful renewal. At the first setup it means that there is no certificate yet, and the controller
      cannot start.
    causes:
      - cause: the files belong to another user, often after a command as root
        check: sudo find /var/lib/ziti-controller/pki ! -user ziti-controller
      - cause: the key of the signing certificate was moved away or is not readable
        check: the lines of this service
      - cause: the disk is full
        check: df -h /var/lib
    steps:
      - do: Read why it failed.
        command: sudo journalctl -u ziti-controller-cert-renewal -n 50 --no-pager
        machine: on the controller's host
      - do: See when the present certificate expires.
        command: sudo openssl x509 -noout -enddate -in /var/lib/ziti-controller/pki/intermediate/certs/server.chain.pem
        machine: on the controller's host
      - do: If files belong to another user, give them to the service.
        command: sudo chown -R ziti-controller:ziti-controller /var/lib/ziti-controller/pki
        machine: on the controller's host
      - do: Run the renewal again.
        command: sudo systemctl start ziti-controller-cert-renewal.service
        machine: on the controller's host
