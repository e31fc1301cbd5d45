version: 1

signatures:
  - id: package-data-moved-by-upgrade
    title: The upgrade moved the data of the service
    category: deployment
    severity: info
    program: deployment
    attempt: open or upgrade the database
    texts:
      - 'INFO: detected DynamicUser state layout for %s; migrating...' # dist/dist-packages/linux/openziti-controller/postinstall.bash
      - 'INFO: DynamicUser migration complete for %s' # dist/dist-packages/linux/openziti-controller/postinstall.bash
      - Migrated state from DynamicUser layout to static user %s # dist/dist-packages/linux/openziti-controller/postinstall.bash
      - 'INFO: updated %s paths from /var/lib/private/%s' # dist/dist-packages/linux/openziti-controller/postinstall.bash
      - OpenZiti State Directory Migration # dist/dist-packages/linux/openziti-controller/postinstall.bash
    normal: Always, if the service runs afterwards.
    meaning: >-
      The first upgrade to a 2.x package moved the data from /var/lib/private/ziti-controller (or ziti-router) to
      /var/lib/ziti-controller, gave it to a fixed user, and corrected the paths in config.yml. This is right, and happens
      once. You must correct your own scripts, backups and other files that name the old directory.
    steps:
      - do: See whether something else still names the old directory.
        command: sudo grep -rIl /var/lib/private/ziti /etc /opt/openziti /usr/local 2>/dev/null
        machine: on the host
      - do: Leave the directory with MIGRATED.txt where it is. Remove it only before you go back to a 1.x package.
        machine: on the host

  - id: package-data-owner-not-changed
    title: The data could not be given to the service's user
    category: deployment
    severity: critical
    program: deployment
    attempt: open or upgrade the database
    texts:
      - 'WARN: failed to chown %s to %s' # dist/dist-packages/linux/openziti-controller/postinstall.bash
    meaning: >-
      The upgrade moved the data, but could not give it to the user of the service. The service will not be able to read it.
    causes:
      - cause: the user does not exist
        check: getent passwd ziti-controller ziti-router
      - cause: the data lies on a network disk that allows no change of owner, or on a read-only one
        check: findmnt -T /var/lib/ziti-controller
    steps:
      - do: See whether the user exists. If not, install the package again; this makes the user.
        command: getent passwd ziti-controller || sudo apt install --reinstall openziti-controller
        machine: on the host; with `router` for a router
        danger: If it asks whether to configure the service now, say no, and look for the data.
      - do: Give the data to the user, and start.
        command: sudo chown -R ziti-controller:ziti-controller /var/lib/ziti-controller && sudo systemctl start ziti-controller
        machine: on the host; with `router` for a router
    beside: '`status=217/USER` is the same error at the start. Known defect: openziti/ziti#4149, fixed in 2.0.2'

  - id: package-question-without-answer
    title: The upgrade stopped at a question about a changed file
    category: deployment
    severity: error
    program: deployment
    texts:
      - end of file on stdin at conffile prompt # dpkg 1.21
    meaning: >-
      A file with settings was changed on this host and also differs in the new package. dpkg wanted to ask which one to keep,
      but nobody could answer, as in a script. The package is unpacked, but not set up; the service may be stopped or run the
      old program.
    causes:
      - cause: >-
          the setup itself changes /opt/openziti/etc/controller/service.env and router/service.env, so these differ on most
          hosts
        check: the text before names the file
    steps:
      - do: Finish the upgrade and keep your own files.
        command: sudo dpkg --force-confdef --force-confold --configure -a
        machine: on the host
      - do: Make sure that the service runs.
        command: systemctl status ziti-controller ziti-router
        machine: on the host
      - do: Compare your file with the new one next to it, which ends in .dpkg-dist.
        command: ls -l /opt/openziti/etc/*/*.dpkg-dist /etc/systemd/system/ziti-*.service.d/*.dpkg-dist
        machine: on the host
    beside: 'In scripts: `apt-get -o Dpkg::Options::=--force-confdef -o Dpkg::Options::=--force-confold install …`.'

  - id: package-not-configured-by-system
    title: The last step of the package's installation failed
    category: deployment
    severity: error
    vague: true
    program: deployment
    texts:
      - installed openziti-%s package post-installation script subprocess returned error exit status # dpkg 1.21
      - installed ziti-edge-tunnel package post-installation script subprocess returned error exit status # dpkg 1.21
    meaning: >-
      The files of the package are in place, but the script that makes the user and moves data ended with an error. The
      service may not start. Until this is fixed, apt complains at every other installation, too.
    causes:
      - cause: the line before has the reason
        check: '`ERROR: could not stop …`, `chown: invalid user`, no space left'
    steps:
      - do: Read the lines before. If the service could not be stopped, stop it.
        command: sudo systemctl stop ziti-controller
        machine: on the host; with `router` for a router
        danger: Nobody can log in at this controller until it runs again.
        takes: stop
        member: "{.another}"
      - do: Run the last step again.
        command: sudo dpkg --configure -a
        machine: on the host
      - do: Start the service, and make sure that it runs.
        command: sudo systemctl start ziti-controller; systemctl status ziti-controller
        machine: on the host; with `router` for a router
    beside: '`Failed to determine user credentials` at the next start has the same cause.'

  - id: package-source-not-trusted
    title: The package source cannot be verified
    category: deployment
    severity: warning
    program: deployment
    texts:
      - 'GPG error: https://packages.openziti.org/%s' # apt 2.6
    meaning: >-
      apt has no valid key for the OpenZiti packages, and does not update them: there are no upgrades. Installed programs
      still work.
    causes:
      - cause: the key file is missing or not readable for apt
        check: ls -l /usr/share/keyrings/openziti.gpg
      - cause: the key has changed since then
    steps:
      - do: Fetch the key again.
        command: curl -sSLf https://get.openziti.io/tun/package-repos.gpg | sudo gpg --batch --yes --dearmor --output /usr/share/keyrings/openziti.gpg && sudo chmod a+r /usr/share/keyrings/openziti.gpg
        machine: on the host
      - do: Read the lists again.
        command: sudo apt-get update
        machine: on the host
        danger: >-
          Do not switch the check off with `trusted=yes`: anyone between you and the server could then give you other
          packages.

  - id: package-source-entered-twice
    title: The package source is entered twice
    category: deployment
    severity: warning
    program: deployment
    texts:
      - Conflicting values set for option Signed-By regarding source https://packages.openziti.org # apt
    meaning: >-
      Two files name the OpenZiti package source with different keys. apt refuses to read any list, so nothing on this host
      can be upgraded or installed.
    causes:
      - cause: one entry was made by hand or by the zrok instructions, one by the install script
        check: grep -rn packages.openziti.org /etc/apt/sources.list.d /etc/apt/sources.list
    steps:
      - do: Find the two entries.
        command: grep -rn packages.openziti.org /etc/apt/sources.list.d /etc/apt/sources.list
        machine: on the host
      - do: Move away the one that does not name /usr/share/keyrings/openziti.gpg.
        command: sudo mv /etc/apt/sources.list.d/{.file|the file with the entry} /root/
        machine: on the host
        danger: Only if the file has no other package sources in it.
      - do: Read the lists again.
        command: sudo apt-get update
        machine: on the host

  - id: package-not-found
    title: The system does not know the OpenZiti packages
    category: deployment
    severity: warning
    program: deployment
    texts:
      - Unable to locate package openziti # apt 2.6
      - Unable to locate package ziti-edge-tunnel # apt 2.6
    meaning: This host has no package source with that package, or its lists have not been read since the source was added.
    causes:
      - cause: the package source was never added
        check: ls /etc/apt/sources.list.d/
      - cause: there is no package for this processor
        check: dpkg --print-architecture
    steps:
      - do: Let the install script add the source and install the package.
        command: curl -sS https://get.openziti.io/install.bash | sudo bash -s openziti-router
        machine: on the host; name the package that you want

  - id: install-script-refuses
    title: The install script cannot work on this system
    category: deployment
    severity: warning
    program: deployment
    texts:
      - 'ERROR: Unsupported Linux distribution family' # dist/dist-packages/linux/install.bash
      - 'ERROR: No GnuPG CLI found. Tried commands ''gpg''' # dist/dist-packages/linux/install.bash
      - 'ERROR: No http client found. Tried ''wget'', ''curl''' # dist/dist-packages/linux/install.bash
      - 'ERROR: No package manager found. Tried ''dnf'', ''yum''' # dist/dist-packages/linux/install.bash
      - 'ERROR: No arguments provided. Please provide a space-separated list of packages' # dist/dist-packages/linux/install.bash
    meaning: The script that adds the package source and installs the packages stopped. Nothing was installed.
    causes:
      - cause: a distribution outside the Debian and Red Hat families
        check: cat /etc/os-release
      - cause: a small system without gpg or curl
        check: the text names what is missing
      - cause: no package was named
    steps:
      - do: Install what the text names as missing, and run the script again.
        command: sudo apt-get install -y gnupg curl
        machine: on the host
      - do: Add the name of the package at the end.
        command: curl -sS https://get.openziti.io/install.bash | sudo bash -s openziti
        machine: on the host
      - do: On another distribution use the container images or the released programs.
        machine: on the host

  - id: tunneler-package-needs-restart
    title: The upgraded tunneler still runs the old program
    category: deployment
    severity: info
    program: deployment
    attempt: run a tunneler
    texts:
      - Completed configuration of ziti-edge-tunnel # package/deb/postinst.in
    meaning: >-
      The package of the tunneler was upgraded. On Debian and Ubuntu it does not restart the service, to keep connections
      open: the old program runs until you restart it.
    steps:
      - do: Restart it when few people work.
        command: sudo systemctl restart ziti-edge-tunnel
        machine: on the client
        danger: >-
          All connections over OpenZiti on this machine are cut. If you work on it through OpenZiti, yours is cut too: it
          comes back only if the new program starts.
      - do: Make sure that it runs.
        command: systemctl status ziti-edge-tunnel; ziti-edge-tunnel version
        machine: on the client
    beside: On Red Hat and Fedora the service is restarted by the upgrade.

  - id: tunneler-runs-as-root
    title: The tunneler runs as root on this old system
    category: deployment
    severity: info
    program: deployment
    attempt: run a tunneler
    texts:
      - will run as root, since policykit cannot be configured to authorize set-llmnr # package/deb/postinst.in
    normal: On old systems always.
    meaning: >-
      This system is too old to let an ordinary user set the DNS server, so the package lets the tunneler run as root. It
      works, but without the protection of a separate user, until the system is upgraded.

  - id: tunneler-token-skipped
    title: A token in the identities directory was not used
    category: deployment
    severity: warning
    program: deployment
    attempt: enrol a device
    texts:
      - 'WARN: skipping unreadable JWT file in %s' # package/systemd/ziti-edge-tunnel.sh.in
      - 'WARN: skipping empty JWT file in %s' # package/systemd/ziti-edge-tunnel.sh.in
    meaning: >-
      The start script found a token that it cannot read or that is empty, and goes on without it. This identity is missing;
      the others work.
    causes:
      - cause: the file was copied as root and only root may read it
        check: sudo ls -l /opt/openziti/etc/identities
      - cause: it was saved without content
        check: '`skipping empty`'
    steps:
      - do: Give the token to the tunneler's user, and restart the tunneler.
        command: sudo chown ziti:ziti /opt/openziti/etc/identities/{.file|the token file without .jwt}.jwt && sudo systemctl restart ziti-edge-tunnel
        machine: on the client
        danger: >-
          The restart cuts all connections over OpenZiti on this machine. Without a restart: `ziti-edge-tunnel add --jwt
          "$(sudo cat the file.jwt)" --identity NAME`.
