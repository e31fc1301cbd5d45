# Docker and Docker Compose errors.
version: 1

signatures:
  - id: container-overwrites-identity
    title: ZITI_IDENTITY_JSON overwrote the container's identity file
    category: deployment
    severity: info
    program: deployment
    operation: load an identity
    texts:
      - 'WARN: clobbering non-empty Ziti identity file %s with contents of env var ZITI_IDENTITY_JSON' # dist/docker-images/ziti-tunnel/entrypoint.sh
    harmless-note: This is harmless while the variable and the file are identical.
    meaning: >-
      The `openziti/ziti-tunnel` image rewrites the file at every startup, so any renewed certificate or replacement
      in the volume is lost.
    causes:
      - cause: '`ZITI_IDENTITY_JSON` was left set after the first startup.'
        check: run `docker compose config`.
    steps:
      - repair: >-
          If a volume is mounted at /netfoundry, remove `ZITI_IDENTITY_JSON`, keep `ZITI_IDENTITY_BASENAME`, and
          recreate the container.
        command: docker compose up -d
        run-on: the container host
        warning: do not remove the variable if there is no volume; it is then the only copy of the identity.

  - id: container-refuses-to-overwrite-identity
    title: Tunneler container exited because its identity file already exists
    category: deployment
    severity: error
    program: deployment
    operation: load an identity
    texts:
      - refusing to clobber non-empty Ziti identity file %s with contents of env var %s # ziti-tunnel-sdk-c/docker/docker-entrypoint.sh, until 0.22.20
    meaning: >-
      The entrypoint writes `ZITI_IDENTITY_JSON` to a file, and exits if that file is not empty. It therefore fails
      when the same container is restarted.
    steps:
      - repair: Recreate the container instead of restarting it. If the file is in a volume, unset `ZITI_IDENTITY_JSON`.
        command: docker compose up -d --force-recreate {.compose-service|the Compose service}
        run-on: the container host
        warning: files outside the container's volumes are lost.
      - confirm: Confirm that the container stays up.
        command: docker compose ps -a
        expect: the status `Up` after a minute.
        run-on: the container host
      - prevent: Upgrade the image to 0.22.21 or later, which no longer exits.
    samples:
      match: ['ERROR: refusing to clobber non-empty Ziti identity file anna.json with contents of env var ZITI_IDENTITY_JSON!']

  - id: quickstart-script-progress
    title: Output of OpenZiti's quickstart scripts
    category: scripts
    severity: info
    program: deployment
    texts: # quickstart/docker/image/ziti-cli-functions.sh and run-router.sh
      - 'Generating new network with name: %s'
      - 'env file written to: %s'
      - 'Creating server cert from ca: %s for %s'
      - 'Creating client cert from ca: %s for %s'
      - '%s configuration file written to: %s'
      - Enrolling edge-router %s
    harmless-note: These lines report progress. They do not show whether the controller or router then works.
    meaning: The scripts are creating the PKI and the configuration, or enrolling a router.
    samples:
      match: ['Generating new network with name: test']

  - id: container-keeps-its-identity
    title: Container ignored ZITI_IDENTITY_JSON
    category: deployment
    severity: info
    program: deployment
    operation: load an identity
    texts:
      - 'WARN: not clobbering existing identity file %s with contents of env var ZITI_IDENTITY_JSON' # ziti-tunnel-sdk-c/docker/docker-entrypoint.sh
    harmless-note: This is expected on every startup after the first.
    meaning: The existing identity file in the volume takes precedence, which preserves any renewed certificate.
    causes:
      - cause: The variable was changed to switch the container to a different identity.
        check: compare the identity in the variable with the one in the file.
    steps:
      - repair: If you want to switch identities, set a new `ZITI_IDENTITY_BASENAME` and recreate the container.
        command: docker compose up -d
        run-on: the container host

  - id: container-old-variable-names
    title: Container uses deprecated NF_REG environment variables
    category: deployment
    severity: info
    program: deployment
    operation: start a tunneler
    texts:
      - 'WARN: replacing deprecated %s with ZITI_' # ziti-tunnel-sdk-c/docker/docker-entrypoint.sh
      - 'WARN: replacing deprecated var %s with ZITI_' # ziti-tunnel-sdk-c/docker/docker-entrypoint.sh
    meaning: >-
      The old names still work. The warning can expose the enrollment token in the log, which matters only if the
      token is unused.

  - id: container-port-taken
    title: Container's published port is already in use
    category: deployment
    severity: critical
    program: deployment
    operation: listen on a port
    texts:
      - 'Bind for %s failed: port is already allocated' # dockerd 27
      - failed to bind host port for %s # dockerd 28
      - failed to bind port %s/tcp # dockerd 27
      - 'Error starting userland proxy: listen tcp4 %s: bind: address already in use' # dockerd
    capture:
      port: {field: msg, regex: '(?:Bind for|port for|bind port|listen tcp4) (?:\[[^\]]*\]|[\d.]+|::):(\d+)'}
    meaning: Docker could not bind the port on the host, so the container did not start.
    causes:
      - cause: Another container has the port.
        check: run `docker ps`.
        if: {text: [port is already allocated]}
      - id: address-already-in
        cause: A host process has the port, such as a package-installed controller or router.
        check: run `sudo ss -ltnp`.
        if: {text: [address already in use]}
      - id: no-address
        cause: The port is published on an address that this host does not have.
        headline: Container's port is published on an address that the host does not have
        if: {text: [cannot assign requested address]}
    steps:
      - check: Find the container or process using the port.
        command: 'docker ps; @show-port {port}'
        run-on: the container host
        for: [any, not no-address]
      - case: it is a leftover container
        repair: Stop it.
        command: docker stop {.container}
        run-on: the container host
        warning: confirm that it is unused; stopping a working controller or router causes an outage.
        for: not address-already-in or no-address
      - case: it is a leftover host process
        repair: Stop and disable its service.
        run-on: the container host
        warning: confirm that it is unused; stopping a working controller or router causes an outage.
        if: {text: [address already in use]}
      - case: the port is legitimately in use
        repair: Choose another with `ZITI_CTRL_ADVERTISED_PORT` or `ZITI_ROUTER_PORT`.
        run-on: the container host
        warning: >-
          change the port only before the first startup; existing routers and clients would keep dialing the old one.
        for: [any, not no-address]
      - repair: Start the container.
        command: docker compose up -d
        run-on: the container host
        for: [any, not no-address]
      - repair: Correct or remove the host address in the container's `ports` or `-p` option, and start the container.
        run-on: the container host
        for: no-address
      - confirm: Confirm that the container stays up.
        command: docker compose ps -a
        expect: the status `Up` after a minute.
        run-on: the container host

  - id: container-volume-not-writable
    title: 'Container cannot write to its volume: permission denied'
    category: deployment
    severity: critical
    program: deployment
    texts:
      - 'mkdir: cannot create directory %s: Permission denied' # coreutils
      - '/ziti-edge-tunnel/%s: Permission denied' # bash
      - 'open config.yml: permission denied' # ziti/cmd/create/create_config_controller.go
      - 'open /ziti-controller/%s: permission denied' # Go
      - 'open /ziti-router/%s: permission denied' # Go
      - 'open /persistent/%s: permission denied' # Go
      - 'mkdir /ziti%s: permission denied' # Go; /ziti-controller, /ziti-router or a volume at /ziti
      - 'mkdir /persistent/%s: permission denied' # Go
      - 'mkdir /home/ziggy/%s: permission denied' # Go; the images' user
    meaning: >-
      The data directory is not writable by the container's user. The controller and router images run as UID 2171,
      and `ziti-host` as 65534.
    causes:
      - cause: Docker created the bind-mounted host directory as root.
        check: run `ls -ldn <dir>`.
      - cause: The volume was created by an older image or with a different `user:`.
        check: run `docker inspect <container> | grep -E '"(User|Source|Destination)"'`.
      - cause: SELinux is denying access despite correct ownership.
        check: run `sudo ausearch -m avc -ts recent`.
      - cause: In Kubernetes, the storage ignores `fsGroup`, as NFS and hostPath do.
        check: run `kubectl -n <namespace> exec <pod> -- ls -ldn /persistent`.
        if: {platform: kubernetes}
    steps:
      - check: Find the container's user and volume.
        command: |-
          docker inspect {.container} | @search-pattern '"(User|Source|Destination)"'
        expect: a UID, and the volume's host path as `Source`. `sudo ls -ldn` on that path shows its owner.
        run-on: the container host
      - case: that user does not own the volume
        repair: Stop the container and change the owner. For ziti-host, use 65534 instead of 2171.
        command: docker stop {.container} && docker run --rm -v {.volume|the Source path}:/data busybox chown -R 2171:2171 /data
        run-on: the container host
        warning: >-
          this changes the owner of everything in the volume, so use it only on a directory dedicated to this
          container.
        risky: true
      - case: SELinux is denying access
        repair: Add `:Z` to the volume in the Compose file.
        run-on: the container host
        warning: never use `:Z` on a home or system directory; it relabels the whole directory for this one container.
      - case: Kubernetes storage ignores `fsGroup`
        repair: Make UID 2171 the owner of the volume's directory on that storage.
        if: {platform: kubernetes}
      - repair: Start the container.
        command: docker compose up -d
        run-on: the container host
      - confirm: Confirm that the container stays up.
        command: docker compose ps -a
        expect: the status `Up` after a minute.
        run-on: the container host

  - id: container-mounts-folder-for-file
    title: Docker cannot mount a directory onto a file
    category: deployment
    severity: critical
    program: deployment
    texts:
      - Are you trying to mount a directory onto a file (or vice-versa) # dockerd 27
    capture:
      host-path: {field: msg, regex: 'mounting \\*"(?:/host_mnt)?(/[^"\\]+)\\*" to rootfs'}
    meaning: >-
      One side of a bind mount is a directory and the other is a file. Docker creates an empty directory if the host
      path is missing.
    causes:
      - cause: A file that belongs next to the Compose file was moved or never downloaded.
        check: run `ls -ld` on the path in the error.
    steps:
      - repair: If {host-path|the host path} is an empty directory that should be a file, remove it.
        command: '@on-host sudo rmdir {.empty-dir|that directory}'
        run-on: the container host
      - repair: Put the correct file at that path and start the container.
        command: docker compose up -d
        run-on: the container host
      - confirm: Confirm that the container stays up.
        command: docker compose ps -a
        expect: the status `Up` after a minute.
        run-on: the container host

  - id: container-without-tun-device
    title: Tunneler container cannot start without /dev/net/tun
    category: deployment
    severity: critical
    program: deployment
    operation: start a tunneler
    texts:
      - error gathering device information while adding custom device "/dev/net/tun" # dockerd 27
    meaning: Docker could not find the TUN device on the host.
    causes:
      - cause: The `tun` kernel module is not loaded.
        check: run `ls /sys/class/misc/tun`, which fails without it.
      - cause: The host is an LXC container or a NAS without TUN support.
        check: run `systemd-detect-virt`.
    steps:
      - case: the container only hosts services
        repair: Switch to the `openziti/ziti-host` image, and remove /dev/net/tun from the service's `devices`.
        run-on: the container host
      - case: otherwise
        repair: Load the `tun` module, now and at every boot.
        command: |-
          sudo modprobe tun &&
          echo tun | sudo tee /etc/modules-load.d/tun.conf
        expect: '`tun`. An LXC container cannot load modules, so its host must pass /dev/net/tun through instead.'
        run-on: the container host
      - repair: Start the container.
        command: docker compose up -d
        run-on: the container host
      - confirm: Confirm that the container stays up.
        command: docker compose ps -a
        expect: the status `Up` after a minute.
        run-on: the container host

  - id: container-unhealthy-blocks-others
    title: Docker Compose dependency is unhealthy
    category: deployment
    severity: critical
    program: deployment
    texts:
      - {text: 'dependency failed to start: container %s is unhealthy', values: [container]} # docker compose 2.32
    meaning: >-
      A container did not pass its health check (`ziti agent stats` for a controller or router) in time, so the
      containers that depend on it did not start.
    causes:
      - cause: The container is in a restart loop.
        check: '`docker ps` shows `Restarting`.'
      - cause: Startup was just slow.
        check: '`docker ps` shows `healthy` shortly afterward.'
    steps:
      - investigate: Check the unhealthy container's status and log.
        command: docker compose ps; docker logs --tail 50 {.container}
        expect: '`healthy` if startup was only slow. Otherwise, pass the log lines to zlog for their repair.'
        run-on: the container host
      - repair: Once the container is healthy, rerun Compose to start the others.
        command: docker compose up -d
        run-on: the container host
        warning: do not run `docker compose down -v`; it deletes all data and certificates.

  - id: container-preparation-failed
    title: Docker Compose init container failed
    category: deployment
    severity: critical
    symptom: true
    program: deployment
    texts:
      - {text: 'service "%s" didn''t complete successfully: exit %s', values: [service]} # docker compose 2.32
    meaning: >-
      A setup step, such as setting volume ownership, exited with an error, so the remaining containers did not start.
    causes:
      - cause: The volume is read-only, or its file system does not allow `chown`.
        check: read the init container's log.
    steps:
      - investigate: Read the failed service's log.
        command: docker compose logs {.service}
        expect: an error just before the exit. Pass those lines to zlog for its repair.
        run-on: the container host
      - repair: After that repair, rerun Compose.
        command: docker compose up -d
        expect: every container started, with no `didn't complete successfully`.
        run-on: the container host

  - id: docker-not-reachable
    title: Cannot connect to the Docker daemon
    category: deployment
    severity: warning
    program: deployment
    texts:
      - Cannot connect to the Docker daemon at %s. Is the docker daemon running # docker
      - permission denied while trying to connect to the Docker daemon socket # docker
      - permission denied while trying to connect to the docker API # docker 28
    meaning: >-
      The command never reached the Docker daemon, so it says nothing about the containers, which may still be running.
    causes:
      - cause: Your user was denied access to the daemon's socket, which normally requires root or the `docker` group.
        check: run `id`.
        if: {text: [permission denied]}
      - cause: The Docker service is stopped.
        check: run `systemctl status docker`.
        if: {not-text: [permission denied]}
      - {id: denied, if: {text: [permission denied]}}
    steps:
      - repair: Start the Docker daemon.
        command: sudo systemctl start docker
        run-on: the container host
        for: not denied
      - repair: Put `sudo` before your `docker` commands.
        for: denied
      - confirm: Confirm that the daemon responds.
        command: sudo docker ps
        expect: a list of containers.
        run-on: the container host

  - id: container-name-taken
    title: Container name is already in use
    category: deployment
    severity: warning
    program: deployment
    texts:
      - Conflict. The container name %s is already in use by container # dockerd 27
    capture:
      container: {field: msg, regex: 'container name \\?"?/?([\w.-]+)'}
    meaning: A running or stopped container has this name, so Docker did not create the new one.
    causes:
      - cause: The previous container was stopped but not removed.
        check: run `docker ps -a`.
    steps:
      - check: Check the existing container's status.
        command: docker ps -a --filter name={container}
        run-on: the container host
      - check: Check whether its data is in a volume.
        command: |-
          docker inspect {container} | @search-pattern '"(Source|Destination)"'
        expect: the data directory as a `Destination`.
        run-on: the container host
        warning: >-
          if no mount covers the data directory, save it with `docker cp` before removing anything.
      - case: it is stopped and you want to keep it
        repair: Start it.
        command: docker start {container}
        run-on: the container host
      - case: you want to replace it and its data is in a volume
        repair: Remove the old container, then start the new one with the same volume.
        command: docker rm {.old-container|the name of the old container}
        run-on: the container host
        warning: >-
          confirm that the container is your old OpenZiti one. Removing it deletes any data that is not in a volume.
        risky: true

  - id: image-source-limits-downloads
    title: Docker Hub pull rate limit reached
    category: deployment
    severity: error
    program: deployment
    texts:
      - You have reached your pull rate limit # Docker Hub
      - You have reached your unauthenticated pull rate limit # Docker Hub
    meaning: Images cannot be pulled from this IP address until the limit resets, within hours.
    causes:
      - cause: Many hosts share one IP address, or a failing pod keeps pulling its image.
    steps:
      - repair: Log in to Docker Hub for a higher limit, then retry.
        command: docker login
        run-on: the container host
      - repair: >-
          If you use Kubernetes, set a pull secret: `image.pullSecrets` in the controller and router charts, or
          `imagePullSecrets` in ziti-edge-tunnel, ziti-host and zrok.
        run-on: in the chart's values
        if: {platform: kubernetes}

  - id: image-not-found
    title: Container image not found or pull access denied
    category: deployment
    severity: critical
    program: deployment
    texts:
      - pull access denied for %s, repository does not exist or may require 'docker login' # dockerd 27
      - 'manifest for openziti/%s not found: manifest unknown' # dockerd
    meaning: Docker could not pull the image by that name and tag, so the container did not start.
    causes:
      - cause: The name is misspelled, or that version has no image.
        check: run `docker compose config --images`.
      - cause: The image is in a private registry that requires a login.
        check: see the registry name before the first slash.
        if: {not-text: [manifest unknown]}
    steps:
      - check: List the images that the Compose file uses.
        command: docker compose config --images
        expect: names and tags that exist in the registry. A private registry also needs `docker login <registry>`.
        run-on: the container host
      - repair: >-
          Correct the tag and name (`openziti/ziti-controller`, `openziti/ziti-router`, `openziti/ziti-edge-tunnel` or
          `openziti/ziti-host`), then start the container.
        command: docker compose up -d
        run-on: the container host
        warning: do not downgrade a controller; an older version cannot open the newer database.
      - confirm: Confirm that the container stays up.
        command: docker compose ps -a
        expect: the status `Up` after a minute.
        run-on: the container host

  - id: docker-networks-used-up
    title: Docker has run out of network address pools
    category: deployment
    severity: critical
    program: deployment
    texts:
      - all predefined address pools have been fully subnetted # dockerd 27
      - could not find an available, non-overlapping IPv4 address pool among the # dockerd
    meaning: >-
      Existing networks or host routes cover every available range, so Compose could not create its network or start
      the containers.
    causes:
      - cause: Networks from earlier projects are using the ranges.
        check: run `docker network ls`.
      - cause: A VPN or tunneler routes all private address ranges.
        check: run `ip route`.
    steps:
      - check: List Docker networks and host routes.
        command: 'docker network ls; @show-routes'
        expect: about 30 networks if they have used up the ranges, or a VPN's routes that cover 172.16.0.0/12.
        run-on: the container host
      - case: networks from earlier projects are using the ranges
        repair: Remove the unused networks.
        command: docker network prune
        run-on: the container host
        warning: >-
          stopped containers lose their networks too. Start them with `docker compose up -d --force-recreate`, which
          keeps only the data in their volumes.
        risky: true
      - case: a VPN claims the ranges
        repair: Start the containers before it, or set a free `subnet` in the Compose file.
        run-on: the container host
      - confirm: Rerun Compose, and confirm that it creates the network and starts the containers.

  - id: quickstart-containers-failed
    title: Quickstart setup failed
    category: deployment
    severity: error
    program: deployment
    operation: run a quickstart
    texts:
      - '--- There was an error while initializing the controller' # quickstart/docker/image/run-controller.sh
      - 'ERROR: failed to create edge-router %s after retries' # quickstart/docker/image/run-router.sh
      - 'ERROR: failed to create access control policies after retries' # quickstart/docker/image/access-control.sh
      - 'ERROR: timed out waiting for https://%s' # quickstart/docker/image/ziti-cli-functions.sh
    meaning: >-
      A script of the older quickstart failed while setting up the database, the initial policies or a router.
    causes:
      - cause: The controller is not running or has no leader.
        check: run `docker compose logs ziti-controller`.
        if: {not-text: [initializing the controller]}
      - cause: A partially initialized volume remains from an earlier attempt.
        check: run `docker volume ls`.
        if: {not-text: [default admin already defined, access control policies]}
      - cause: The policies already exist. The script creates them at every start while `access-control.init` is missing.
        check: the preceding errors say `must be unique`.
        if: {not-text: [initializing the controller, edge-router, timed out waiting]}
      - id: already-set-up
        cause: >-
          The database already exists. The script repeats its setup at every start while `access-control.init` is
          missing.
        if: {text: [default admin already defined]}
      - cause: The router did not come online before the timeout.
        if: {text: [timed out waiting]}
      - id: on-host
        cause: '`ziti controller edge init` failed.'
        if: {text: [check the logs at]}
    steps:
      - repair: Fix the error in the log file that the message names, and rerun the quickstart.
        for: on-host
      # quickstart/docker/image/run-controller.sh, 2.0.3. The same file makes the script for the policies skip them.
      - repair: >-
          Create the empty file `access-control.init` in the volume, beside the controller's `.yaml` file, and rerun
          Compose. If the quickstart's policies are then missing, create your own.
        command: docker compose up -d
        run-on: the container host
        warning: do not delete the volume, which holds the whole network.
        for: already-set-up
      - investigate: Read the preceding messages and the controller's log.
        command: docker compose logs --tail 100
        run-on: the container host
      - repair: >-
          Rerun Compose. If the errors say `must be unique`, first create the empty file `access-control.init` in the
          volume. Otherwise, first delete that file.
        command: docker compose up -d
        run-on: the container host
        if: {not-text: [initializing the controller, edge-router, timed out waiting]}
      - repair: Rerun Compose. To retry a router, first rename its `.yaml` file in the volume.
        command: docker compose up -d
        run-on: the container host
        if: {not-text: [access control policies]}
      - check: If setup fails again, check whether the network has any identity or service that you need.
        if: {not-text: [access control policies]}
      - repair: If it has none, delete the network and start over.
        command: docker compose down -v && docker compose up -d
        run-on: the container host
        warning: '`-v` deletes the entire network, including its certificates, identities and services.'
        if: {not-text: [access control policies]}
        risky: true
      - confirm: Confirm that the containers stay up.
        command: docker compose ps
        run-on: the container host
        expect: the controller and the routers running after a few minutes.

  - id: quickstart-already-set-up
    title: Docker quickstart is already initialized
    category: deployment
    severity: info
    program: deployment
    operation: run a quickstart
    texts:
      - docker-compose init file has been detected, the initialization # quickstart/docker/image/run-with-ziti-cli.sh
    meaning: >-
      The init container found an existing setup in the volume and exited. This is expected on every startup after the
      first.
