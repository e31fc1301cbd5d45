version: 1

signatures:
  - id: service-program-not-executable
    title: The program of the service cannot be started
    category: deployment
    severity: critical
    program: deployment
    attempt: keep a program running
    texts:
      - status=203/EXEC # systemd 252
      - Failed at step EXEC spawning %s # systemd 252
      - Failed to locate executable %s # systemd 252
    meaning: systemd cannot run the program that the service names. The program wrote no line of its own.
    causes:
      - cause: >-
          `No such file or directory`: the program was removed, or the service still names the directory of an old release
        check: systemctl cat SERVICE | grep ExecStart; ls -l PROGRAM
      - cause: >-
          `Permission denied`: the file lacks the right to be executed, or is in a home directory from which SELinux
          allows no service to start, as with the quickstart installed there
        check: ls -lZ PROGRAM; sudo ausearch -m avc -ts recent
      - cause: '`Exec format error`: it is made for another processor'
        check: uname -m; file PROGRAM
    steps:
      - do: See which program the service starts, and whether it exists.
        command: systemctl cat {.service} | grep ExecStart
        machine: on the host
      - do: If /usr/bin/ziti is missing, install the package that has it.
        command: sudo apt install --reinstall openziti
        machine: on the host; with dnf it is `sudo dnf reinstall openziti`
      - do: If the service names the directory of an old release, correct the path in its file, and start it.
        command: sudo systemctl daemon-reload && sudo systemctl start {.service}
        machine: on the host
      - do: If SELinux forbids it, start the program from /usr/bin or /opt instead of a home directory.
        machine: on the host
        danger: Do not switch SELinux off for this.

  - id: program-for-another-processor
    title: The program is made for another kind of processor
    category: deployment
    severity: critical
    program: deployment
    texts:
      - 'exec %s: exec format error' # runc
      - Exec format error # libc
      - The requested image's platform (%s) does not match the detected host platform (%s) # dockerd 27
      - no matching manifest for %s in the manifest list entries # dockerd 27
    normal: >-
      The line about the platform is only a warning where the host can emulate the other processor, as Docker Desktop does;
      then it is slow, but works.
    harmless:
      - {when: {text: does not match the detected host platform}}
    meaning: >-
      The program or image does not fit the host: for example one for Intel/AMD (amd64) on an ARM host (arm64), or the
      reverse.
    causes:
      - cause: the image was pulled or built on another machine, or `--platform` or `DOCKER_DEFAULT_PLATFORM` is set
        check: docker image inspect IMAGE | grep Architecture; uname -m
      - cause: 'the host is a 32-bit ARM device: the images exist for amd64 and arm64 only'
        check: uname -m says armv7l or armv6l
      - cause: the file was downloaded for the wrong system
        check: file PROGRAM
    steps:
      - do: 'See what the host is: x86_64 is amd64, aarch64 is arm64.'
        command: uname -m
        machine: on the host
      - do: Pull the image once more for this host, and create the container again.
        command: docker pull --platform linux/arm64 {.image} && docker compose up -d
        machine: on the host of the containers; `linux/amd64` for an x86_64 host
        danger: 'The data must be in a volume: data that is only in the old container is lost with it.'
      - do: On a 32-bit ARM device use the package or the program for it instead of the image.
        machine: on the host

  - id: service-folder-missing
    title: The working directory of the service is missing
    category: deployment
    severity: critical
    program: deployment
    texts:
      - Changing to the requested working directory failed # systemd 252
      - status=200/CHDIR # systemd 252
    meaning: >-
      The service should start in a directory that does not exist or that its user may not enter. The program did not
      start.
    causes:
      - cause: the directory was moved or deleted, or its disk is not mounted
        check: systemctl show SERVICE -p WorkingDirectory; findmnt -T FOLDER
      - cause: the directory is in a home directory that the user of the service may not enter
        check: sudo namei -l FOLDER
    steps:
      - do: See which directory it is, and whether it exists.
        command: systemctl show {.service} -p WorkingDirectory -p User
        machine: on the host
      - do: 'Restore it: mount its disk, or move the directory back.'
        machine: on the host
        danger: 'Do not just create an empty one: with a controller it held the database and the certificates.'
      - do: Start the service.
        command: sudo systemctl start {.service}
        machine: on the host

  - id: service-data-folder-in-the-way
    title: The data directory of the service stands in its own way
    category: deployment
    severity: critical
    program: deployment
    texts:
      - Failed to set up special execution directory in %s # systemd 252
      - status=238/STATE_DIRECTORY # systemd 252
      - Failed to set up ExecDirectories symlinks inside mount namespace # systemd 252
    meaning: >-
      systemd could not prepare the data directory, /var/lib/ziti-controller or /var/lib/ziti-router. The 1.x packages
      keep the data in /var/lib/private and put a link in its old place; the 2.x packages have an ordinary directory. The
      program did not start, and the data is unchanged.
    causes:
      - cause: >-
          `File exists`: back from a 2.x package to 1.x; the upgrade had left a directory with only MIGRATED.txt in
          /var/lib/private
        check: sudo ls -la /var/lib/private/ziti-controller
      - cause: '`Device or resource busy`: the data directory is a disk of its own, which cannot be moved'
        check: findmnt -T /var/lib/ziti-controller
      - cause: /var/lib is full or read-only
        check: df -h /var/lib; findmnt -T /var/lib
    steps:
      - do: See where the data is.
        command: sudo ls -la /var/lib/ziti-controller/ /var/lib/private/ziti-controller/
        machine: on the host; with `router` for a router
      - do: >-
          If the directory in `private` holds MIGRATED.txt and nothing else, remove it. The next start moves the data by
          itself.
        command: sudo rm /var/lib/private/ziti-controller/MIGRATED.txt && sudo rmdir /var/lib/private/ziti-controller
        machine: on the host; with `router` for a router
        danger: >-
          Only if it is empty except for that. `rmdir` refuses a directory with other files: then both directories have
          data, so copy both to another place before you decide.
      - do: >-
          If the data has its own disk and the package is 1.x, mount it at /var/lib/private/ziti-controller instead, and
          remove the empty directory that is left.
        command: sudo rmdir /var/lib/ziti-controller
        machine: on the host; with `router` for a router
        danger: Change /etc/fstab, too, or the old place is used again at the next boot.
        versions: '<2.0'
      - do: Start the service.
        command: sudo systemctl start ziti-controller
        machine: on the host
        danger: >-
          An older controller does not open a database that a newer one has upgraded, see `older-program-on-newer-database`.
          Then install the 2.x package again.

  - id: service-settings-file-missing
    title: The file with the settings of the service is missing
    category: deployment
    severity: critical
    program: deployment
    texts:
      - 'Failed to load environment files: No such file or directory' # systemd 252
      - 'Failed to run ''start'' task: No such file or directory' # systemd 252
      - 'Failed to spawn ''start'' task: No such file or directory' # systemd
    meaning: >-
      The service file names a file with settings that does not exist, so systemd did not start the program. For the packages
      it is /opt/openziti/etc/controller/service.env or /opt/openziti/etc/router/service.env.
    causes:
      - cause: the file was deleted or moved; an upgrade does not bring it back by itself
        check: systemctl show SERVICE -p EnvironmentFiles
    steps:
      - do: See which file is missing.
        command: systemctl show {.service} -p EnvironmentFiles
        machine: on the host
      - do: Let the package put its missing files back. Existing ones stay as they are.
        command: sudo apt install --reinstall -o Dpkg::Options::=--force-confmiss openziti-controller
        machine: on the host; openziti-router for a router. With dnf `sudo dnf reinstall openziti-controller`
      - do: Start the service.
        command: sudo systemctl start {.service}
        machine: on the host

  - id: service-in-restricted-container
    title: This container does not let systemd isolate a service
    category: deployment
    severity: critical
    program: deployment
    texts:
      - status=226/NAMESPACE # systemd 252
      - Failed to set up mount namespacing%s # systemd 252
      - Failed at step NAMESPACE spawning %s # systemd 252
    meaning: >-
      The service asks systemd for a protected view of the file system, and systemd could not make it. The program did not
      start.
    causes:
      - cause: the host is an LXC container (Proxmox) without nesting
        check: systemd-detect-virt says lxc
      - cause: a directory that the service wants protected does not exist
        check: the path is in the text
    steps:
      - do: See whether the host is itself a container.
        command: systemd-detect-virt
        machine: on the host
      - do: If it is `lxc` on Proxmox, see which features it has.
        command: pct config {.ctid} | grep features
        machine: on the Proxmox host; CTID is the number of the container
      - do: Add nesting to them, and restart the container.
        command: pct set {.ctid} -features nesting=1
        machine: on the Proxmox host
        danger: >-
          This replaces the whole list: repeat the features that are already there (`nesting=1,keyctl=1`). Nesting lets the
          container see more of the host. A restart ends everything in it.
      - do: If a path is named, create it or remove it from the service file.
        command: systemctl cat {.service}
        machine: on the host
    beside: >-
      With `ExecDirectories symlinks` in the line before it is the data directory, see `service-data-folder-in-the-way`.

  - id: service-may-not-get-privilege
    title: This container may not give the service its rights
    category: deployment
    severity: critical
    program: deployment
    texts:
      - status=218/CAPABILITIES # systemd 252
      - Failed at step CAPABILITIES spawning %s # systemd 252
    meaning: >-
      The service needs a special right, such as changing the network (the tunneler) or using a port below 1024, and the
      host or container does not have that right itself.
    causes:
      - cause: the host is a container without NET_ADMIN
        check: systemd-detect-virt; grep CapBnd /proc/1/status
    steps:
      - do: See which right the service needs, and whether the host is a container.
        command: systemctl show {.service} -p AmbientCapabilities; systemd-detect-virt
        machine: on the host
      - do: Give the container that right on its host, or run the service on a real or virtual machine.
        machine: on the host of the container
        danger: With NET_ADMIN a container can change its network; give it only to this one.
      - do: 'A tunneler that only hosts services needs no such right: run `ziti-edge-tunnel run-host` there.'
        machine: on the host

  - id: service-with-two-start-commands
    title: The service has two start commands
    category: deployment
    severity: critical
    program: deployment
    texts:
      - Service has more than one ExecStart= setting # systemd 252
      - Unit %s has a bad unit file setting # systemd 252
    meaning: >-
      Your own change added a second `ExecStart=` instead of replacing the first. systemd refuses the whole service, so it
      cannot be started; a program that already runs goes on.
    causes:
      - cause: the line `ExecStart=` with nothing behind it is missing above the new one
        check: systemctl cat SERVICE
    steps:
      - do: See all parts of the service file.
        command: systemctl cat {.service}
        machine: on the host
      - do: Put an empty line `ExecStart=` directly above your own one, below `[Service]`.
        command: sudo systemctl edit {.service}
        machine: on the host
      - do: Start the service.
        command: sudo systemctl start {.service}
        machine: on the host

  - id: service-file-not-reloaded
    title: systemd still uses the old service file
    category: deployment
    severity: warning
    program: deployment
    texts:
      - changed on disk. Run 'systemctl daemon-reload' to reload units # systemd
      - changed on disk, the version systemd has loaded is outdated # systemd 252
    normal: 'During an upgrade: the packages reload by themselves at its end.'
    harmless:
      - {lasts: 5m}
    meaning: The service file was changed by an upgrade or by hand, and systemd still works with the old one.
    causes:
      - cause: a new package or your own change
        check: systemctl show SERVICE -p NeedDaemonReload
    steps:
      - do: Let systemd read the files again. This stops nothing.
        command: sudo systemctl daemon-reload
        machine: on the host
      - do: Restart the service when few people work, so that it uses the new file.
        command: sudo systemctl restart {.service}
        machine: on the host
        danger: The restart cuts off the connections that run through this program.

  - id: service-preparation-failed
    title: The step before the start failed
    category: deployment
    severity: critical
    vague: true
    program: deployment
    texts:
      - Control process exited, code=exited, status=%s # systemd 252
      - failed because the control process exited with error code # systemctl
    meaning: >-
      A script that has to run before the program failed, so the program was not started. For ziti-edge-tunnel this script
      enrols new tokens; in the 1.x packages of controller and router it checks and prepares the configuration.
    causes:
      - cause: 'ziti-edge-tunnel: a token in the identities directory is not valid, has expired or was used'
        check: '`ERROR: failed to enroll` just before'
      - cause: 'controller or router 1.x: configuration or database missing or not readable'
        check: a line with ERROR just before
    steps:
      - do: 'Read the lines with ERROR or WARN before this one: they have the reason.'
        command: sudo journalctl -u {.service} -n 50 --no-pager
        machine: on the host
      - do: >-
          If they say nothing more, start it once with more output: add `DEBUG=1` to service.env, start, read, and remove
          it again.
        command: sudo systemctl start {.service}
        machine: on the host; controller and router of the 1.x packages
        danger: The output can hold passwords and tokens.

  - id: service-does-not-exist
    title: There is no service of this name
    category: deployment
    severity: error
    program: deployment
    texts:
      - Unit ziti-%s.service could not be found # systemd 252
      - Unit ziti-%s.service not found # systemd 252
      - Unit file ziti-%s.service does not exist # systemd 252
    meaning: systemd knows no service of this name on this host.
    causes:
      - cause: 'the package is not installed: `openziti` alone has only the command `ziti`'
        check: dpkg -l | grep ziti; rpm -qa | grep ziti
      - cause: the service has another name, as in installations by the quickstart script
        check: systemctl list-unit-files '*ziti*'
      - cause: it runs in a container, not as a service
        check: docker ps
    steps:
      - do: See which services there are.
        command: systemctl list-unit-files '*ziti*'; docker ps
        machine: on the host
      - do: 'If the package is missing, install it: openziti-controller, openziti-router or ziti-edge-tunnel.'
        command: sudo apt install openziti-router
        machine: on the host; with dnf `sudo dnf install openziti-router`
        danger: >-
          If this host had a controller before, first look for its data: the setup that the package offers makes a new
          network.

  - id: service-masked
    title: The service is blocked on purpose
    category: deployment
    severity: error
    program: deployment
    texts:
      - Unit ziti-%s.service is masked # systemd 252
    meaning: >-
      Somebody, or the removal of its package, has masked the service: it cannot be started in any way until it is
      unmasked.
    causes:
      - cause: the Debian package of ziti-edge-tunnel was removed and installed again
        check: systemctl status SERVICE
      - cause: an administrator did it, to keep it from starting
    steps:
      - do: Make sure that nobody masked it for a reason, such as old data that must not start again.
        machine: on the host
      - do: Unmask it, and start it.
        command: sudo systemctl unmask {.service} && sudo systemctl enable --now {.service}
        machine: on the host
        danger: >-
          An old member of a cluster that was restored somewhere else must stay stopped: it could form a second cluster.

  - id: service-did-not-stop-in-time
    title: The program did not stop in time and was killed
    category: deployment
    severity: warning
    program: deployment
    attempt: stop a program
    texts:
      - State 'stop-sigterm' timed out. Killing. # systemd 252
    normal: 'Once: the database of a controller survives this.'
    harmless:
      - {lasts: 1m}
    meaning: >-
      The service was stopped or restarted. After the time limit (usually 90 seconds) the program still ran, and systemd
      killed it.
    causes:
      - cause: it was busy or stuck
        check: its last lines before
    steps:
      - do: Make sure that it runs again, if it should.
        command: systemctl status {.service}
        machine: on the host
      - do: If it happens each time, save the log and report it.
        command: sudo journalctl -u {.service} --since '1 hour ago' -o cat > stop.log
        machine: on the host
        danger: 'Read the log before you publish it: it names services, users and addresses.'
