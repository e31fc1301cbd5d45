version: 1

signatures:
  - id: container-overwrites-identity
    title: The identity in the settings replaces the one on disk
    category: deployment
    severity: info
    program: deployment
    attempt: load an identity
    texts:
      - 'WARN: clobbering non-empty Ziti identity file %s with contents of env var ZITI_IDENTITY_JSON' # dist/docker-images/ziti-tunnel/entrypoint.sh
    normal: As long as the identity is still the same.
    meaning: >-
      At every start the image openziti/ziti-tunnel writes the identity from its settings over the file in its volume.
      This does no harm while both are the same. If the file was renewed or replaced since, the newer one is lost.
    causes:
      - cause: '`ZITI_IDENTITY_JSON` is still set after the first start'
        check: docker compose config
    steps:
      - do: >-
          If the container has a volume at /netfoundry, take `ZITI_IDENTITY_JSON` out of the settings, keep
          `ZITI_IDENTITY_BASENAME`, and create the container again.
        command: docker compose up -d
        machine: on the host of the container
        danger: 'Without such a volume the identity exists only in these settings: do not change them then.'

  - id: container-keeps-its-identity
    title: The container ignores the identity in its settings
    category: deployment
    severity: info
    program: deployment
    attempt: load an identity
    texts:
      - 'WARN: not clobbering existing identity file %s with contents of env var ZITI_IDENTITY_JSON' # ziti-tunnel-sdk-c/docker/docker-entrypoint.sh
    normal: At every start but the first.
    meaning: >-
      The volume already has an identity file, so the one in the settings is not used. This is right if it is the same
      identity: the file in the volume may have a renewed certificate.
    causes:
      - cause: the container should get another identity
        check: compare the names
    steps:
      - do: >-
          Only to change to another identity: give it another name with `ZITI_IDENTITY_BASENAME`, and create the container
          again.
        command: docker compose up -d
        machine: on the host of the container

  - id: container-old-variable-names
    title: The container uses old names of its settings
    category: deployment
    severity: info
    program: deployment
    attempt: start a tunneler
    texts:
      - 'WARN: replacing deprecated %s with ZITI_' # ziti-tunnel-sdk-c/docker/docker-entrypoint.sh
      - 'WARN: replacing deprecated var %s with ZITI_' # ziti-tunnel-sdk-c/docker/docker-entrypoint.sh
    meaning: >-
      The settings have old names (`NF_REG_…`). They still work. The text can show the token in the log: a used token is
      worth nothing, an unused one is a secret.

  - id: container-port-taken
    title: The port of the container is already taken
    category: deployment
    severity: critical
    program: deployment
    attempt: open a port
    texts:
      - 'Bind for %s failed: port is already allocated' # dockerd 27
      - failed to bind host port for %s # dockerd 28
      - failed to bind port %s/tcp # dockerd 27
      - 'Error starting userland proxy: listen tcp4 %s: bind: address already in use' # dockerd
    meaning: >-
      Docker could not open the port of the container on this host: another container or program has it. The container was not
      started.
    causes:
      - cause: '`port is already allocated`: another container, often an earlier quickstart or a second copy of the same one'
        check: docker ps
      - cause: '`address already in use`: a program on the host itself, such as the controller or router of a package'
        check: sudo ss -ltnp 'sport = :1280'
    steps:
      - do: See which program uses the port that the text names.
        command: docker ps; sudo ss -ltnp 'sport = :{.port}'
        machine: on the host of the containers
      - do: If it is left over from an earlier try, stop that one.
        command: docker stop {.container}
        machine: on the host of the containers
        danger: 'Make sure that nobody uses it: a controller or router that works must keep its port.'
      - do: Otherwise give the new one another port, with `ZITI_CTRL_ADVERTISED_PORT` or `ZITI_ROUTER_PORT`, and start it.
        command: docker compose up -d
        machine: on the host of the containers
        danger: 'Only at the first start: later, routers and clients know the old port.'

  - id: container-volume-not-writable
    title: The container may not write into its volume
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
    meaning: >-
      The directory with the data belongs to another user than the one that the container runs as. The images of
      controller and router run as user 2171, ziti-host as user 65534, not as root.
    causes:
      - cause: a directory of the host was mounted, which Docker made as root
        check: ls -ldn FOLDER
      - cause: a volume made by an older image, or used with another `user:`
        check: docker inspect CONTAINER | grep -E '"(User|Source|Destination)"'
      - cause: 'SELinux: the owner is right, and still it fails'
        check: sudo ausearch -m avc -ts recent
      - cause: in Kubernetes the storage does not follow `fsGroup`, as with NFS or hostPath
        check: kubectl -n NAMESPACE exec POD -- ls -ldn /persistent
    steps:
      - do: See which user the container runs as, and which volume it has.
        command: docker inspect {.container} | grep -E '"(User|Source|Destination)"'
        machine: on the host of the containers
      - do: Stop it, and give the volume to that user.
        command: docker compose stop && docker run --rm -v {.volume}:/data busybox chown -R 2171:2171 /data
        machine: on the host of the containers; 65534 instead of 2171 for ziti-host
        danger: >-
          The volume is the `Source` of the step before. Everything in it changes its owner: it must be a directory for
          this container alone.
      - do: Start it again.
        command: docker compose up -d
        machine: on the host of the containers
      - do: If SELinux is the cause, add `:Z` to the volume in the compose file, and create the container again.
        command: docker compose up -d
        machine: on the host of the containers
        danger: '`:Z` relabels the whole directory for this one container: never use it on a home or system directory.'

  - id: container-mounts-folder-for-file
    title: Docker found a directory where a file should be
    category: deployment
    severity: critical
    program: deployment
    texts:
      - Are you trying to mount a directory onto a file (or vice-versa) # dockerd 27
    meaning: >-
      The compose file mounts a single file of the host. That file was missing when the container was first started, so
      Docker made an empty directory with its name, and now the two do not fit.
    causes:
      - cause: a file next to the compose file was not downloaded or was moved
        check: ls -ld on the path in the text
    steps:
      - do: Stop the container, and remove the empty directory.
        command: docker compose down; sudo rmdir {.path|the path in the line}
        machine: on the host of the containers
        danger: Without `-v`, which would delete the data. `rmdir` removes only an empty directory.
      - do: Put the right file in its place, and start again.
        command: docker compose up -d
        machine: on the host of the containers

  - id: container-without-tun-device
    title: The container gets no network device
    category: deployment
    severity: critical
    program: deployment
    attempt: start a tunneler
    texts:
      - error gathering device information while adding custom device "/dev/net/tun" # dockerd 27
    meaning: The tunneler needs the device /dev/net/tun of the host, and the host has none. The container was not started.
    causes:
      - cause: the kernel module is not loaded
        check: lsmod | grep tun
      - cause: the host is itself a container (LXC) or a small NAS
        check: systemd-detect-virt
    steps:
      - do: Load the module, and start the container.
        command: sudo modprobe tun && docker compose up -d
        machine: on the host of the containers
      - do: Load it at every boot, too.
        command: echo tun | sudo tee /etc/modules-load.d/tun.conf
        machine: on the host of the containers
      - do: 'If the container only hosts services, use the image openziti/ziti-host: it needs no device.'
        machine: on the host of the containers

  - id: container-unhealthy-blocks-others
    title: A container waits for one that is not healthy
    category: deployment
    severity: critical
    program: deployment
    texts:
      - 'dependency failed to start: container %s is unhealthy' # docker compose 2.32
    meaning: >-
      Docker Compose did not start the next containers, because the controller or router before them did not become healthy in
      time. Healthy means that `ziti agent stats` gets an answer inside that container.
    causes:
      - cause: the program in it ends again and again
        check: docker ps says Restarting
      - cause: it only needed longer, on a slow host
        check: a moment later docker ps says healthy
    steps:
      - do: See its state, and read the last lines of the unhealthy one.
        command: docker compose ps; docker logs --tail 50 {.container}
        machine: on the host of the containers
      - do: If it is healthy by then, let Compose go on. Otherwise first fix what its lines name.
        command: docker compose up -d
        machine: on the host of the containers
        danger: 'Do not use `docker compose down -v`: it deletes the data with all certificates.'

  - id: container-preparation-failed
    title: A preparing container failed
    category: deployment
    severity: critical
    vague: true
    program: deployment
    texts:
      - 'service "%s" didn''t complete successfully: exit %s' # docker compose 2.32
    meaning: >-
      A short container that has to run first, such as the one that gives the volume to the right user, ended with an error.
      Docker Compose did not start the others.
    causes:
      - cause: the image busybox could not be loaded, or the volume is read-only
        check: the lines of that container
    steps:
      - do: Read the lines of the container that the text names.
        command: docker compose logs {.service}
        machine: on the host of the containers
      - do: Fix that, and start again.
        command: docker compose up -d
        machine: on the host of the containers

  - id: docker-not-reachable
    title: Docker does not run, or you may not use it
    category: deployment
    severity: warning
    program: deployment
    texts:
      - Cannot connect to the Docker daemon at %s. Is the docker daemon running # docker
      - permission denied while trying to connect to the Docker daemon socket # docker
      - permission denied while trying to connect to the docker API # docker 28
    meaning: 'The command could not talk to Docker. It says nothing about the containers: they may run.'
    causes:
      - cause: your user is not in the group docker
        check: id
      - cause: the service is stopped
        check: systemctl status docker
    steps:
      - do: Try it with sudo.
        command: sudo docker ps
        machine: on the host of the containers
      - do: If that says that the daemon does not run, start it.
        command: sudo systemctl start docker
        machine: on the host of the containers

  - id: container-name-taken
    title: A container of this name exists already
    category: deployment
    severity: warning
    program: deployment
    texts:
      - Conflict. The container name %s is already in use by container # dockerd 27
    meaning: An earlier container has this name, running or stopped. Docker does not start a second one.
    causes:
      - cause: it was stopped, not removed
        check: docker ps -a
    steps:
      - do: See whether the old one still runs.
        command: docker ps -a --filter name={.name}
        machine: on the host of the containers
      - do: If it is stopped and only needs to run again, start it.
        command: docker start {.name}
        machine: on the host of the containers
      - do: 'Only to replace it: first make sure that its data is in a volume.'
        command: docker inspect {.name} | grep -E '"(Source|Destination)"'
        machine: on the host of the containers
        danger: >-
          If this prints nothing, the data is in the container itself: copy it out with `docker cp` before you remove
          anything.
      - do: Then remove the old one, and start the new one with the same volume.
        command: docker rm {.name}
        machine: on the host of the containers

  - id: image-source-limits-downloads
    title: The image source allows no more downloads for now
    category: deployment
    severity: error
    program: deployment
    texts:
      - You have reached your pull rate limit # Docker Hub
      - You have reached your unauthenticated pull rate limit # Docker Hub
    meaning: >-
      Docker Hub limits the downloads of each address. Running containers are not affected; new ones cannot start until
      the limit ends, within hours.
    causes:
      - cause: many hosts share one address, or a pod fails and loads its image again and again
    steps:
      - do: Log in to Docker Hub, which raises the limit, and try again.
        command: docker login
        machine: on the host of the containers
      - do: >-
          In Kubernetes name the login in `image.pullSecrets` of the chart, and take an image that the nodes have already,
          with a fixed `image.tag`.
        machine: in the values of the chart

  - id: image-not-found
    title: The image does not exist or may not be loaded
    category: deployment
    severity: critical
    program: deployment
    texts:
      - pull access denied for %s, repository does not exist or may require 'docker login' # dockerd 27
      - 'manifest for openziti/%s not found: manifest unknown' # dockerd
    meaning: The name or the release of the image is wrong. The container was not started.
    causes:
      - cause: a typing mistake, or a release that has no image
        check: docker compose config --images
      - cause: a private copy of the images that needs a login
        check: the name before the first slash
    steps:
      - do: See which images are asked for.
        command: docker compose config --images
        machine: on the host of the containers
      - do: >-
          Correct the name and the release: openziti/ziti-controller, openziti/ziti-router, openziti/ziti-edge-tunnel or
          openziti/ziti-host. Then start.
        command: docker compose up -d
        machine: on the host of the containers
        danger: >-
          For a controller do not use an older release than the one that ran before: it does not open the newer database.

  - id: docker-networks-used-up
    title: Docker has no free network left
    category: deployment
    severity: critical
    program: deployment
    texts:
      - all predefined address pools have been fully subnetted # dockerd 27
      - could not find an available, non-overlapping IPv4 address pool among the # dockerd
    meaning: >-
      Docker could not make the network of the compose file: all its address ranges are in use, by old networks or by routes
      of the host. The containers were not started.
    causes:
      - cause: networks of earlier projects
        check: docker network ls
      - cause: a VPN or tunneler routes all private addresses
        check: ip route
    steps:
      - do: See which networks there are, and which routes.
        command: docker network ls; ip route
        machine: on the host of the containers
      - do: Remove the networks that no container uses.
        command: docker network prune
        machine: on the host of the containers
        danger: >-
          Containers that are stopped lose their network, too; start them later with `docker compose up -d --force-recreate`,
          which keeps their volumes.
      - do: If a VPN uses the addresses, start the containers first, or name a free `subnet` in the compose file.
        machine: on the host of the containers

  - id: quickstart-containers-failed
    title: The setup of the trial containers failed
    category: deployment
    severity: error
    program: deployment
    attempt: run a quickstart
    texts:
      - '--- There was an error while initializing the controller' # quickstart/docker/image/run-controller.sh
      - 'ERROR: failed to create edge-router %s after retries' # quickstart/docker/image/run-router.sh
      - 'ERROR: failed to create access control policies after retries' # quickstart/docker/image/access-control.sh
      - 'ERROR: timed out waiting for https://%s' # quickstart/docker/image/ziti-cli-functions.sh
    meaning: >-
      A step of the older Docker quickstart failed permanently: making the database, a router or the first policies. Its
      network is incomplete.
    causes:
      - cause: the controller does not run or has no leader
        check: docker compose logs ziti-controller
      - cause: a volume of an earlier try, half set up
        check: docker volume ls
    steps:
      - do: Read the lines before it, and those of the controller.
        command: docker compose logs --tail 100
        machine: on the host of the containers
      - do: 'Start the containers again: steps that are done are left out.'
        command: docker compose up -d
        machine: on the host of the containers
      - do: If it fails again and nobody needs this network, delete it with its data, and start from the beginning.
        command: docker compose down -v && docker compose up -d
        machine: on the host of the containers
        danger: '`-v` deletes the whole network: certificates, identities and services.'

  - id: quickstart-already-set-up
    title: The trial containers were already set up
    category: deployment
    severity: info
    program: deployment
    attempt: run a quickstart
    texts:
      - docker-compose init file has been detected, the initialization # quickstart/docker/image/run-with-ziti-cli.sh
    meaning: >-
      This volume was set up by an earlier start, so the setup container has nothing to do and ends. This is normal at every
      start but the first.
