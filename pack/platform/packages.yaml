# Debian and RPM package installation errors.
version: 1

signatures:
  - id: package-data-moved-by-upgrade
    title: Package upgrade migrated the service's data directory
    category: deployment
    severity: info
    program: deployment
    operation: open or upgrade the database
    texts:
      - 'INFO: detected DynamicUser state layout for %s; migrating...' # dist/dist-packages/linux/openziti-controller/postinstall.bash
      - 'INFO: DynamicUser migration complete for %s' # dist/dist-packages/linux/openziti-controller/postinstall.bash
      - Migrated state from DynamicUser layout to static user %s # dist/dist-packages/linux/openziti-controller/postinstall.bash
      - 'INFO: updated %s paths from /var/lib/private/%s' # dist/dist-packages/linux/openziti-controller/postinstall.bash
      - OpenZiti State Directory Migration # dist/dist-packages/linux/openziti-controller/postinstall.bash
    harmless-note: This is expected once, provided the service starts afterward.
    meaning: >-
      The first 2.x upgrade moves /var/lib/private/ziti-controller (or ziti-router) to /var/lib, assigns it to a
      static user and updates config.yml. Your own scripts and backups are not updated.
    steps:
      - check: Search for remaining references to the old directory.
        command: sudo grep -rIl /var/lib/private/ziti /etc /opt/openziti /usr/local 2>/dev/null
        expect: no output. Any file that is listed still refers to it.
        run-on: the host
      - repair: Remove the directory containing MIGRATED.txt before any downgrade to a 1.x package.
        run-on: the host

  - id: package-data-owner-not-changed
    title: Package upgrade could not change the data directory's owner
    category: deployment
    severity: critical
    program: deployment
    operation: open or upgrade the database
    texts:
      - 'WARN: failed to chown %s to %s' # dist/dist-packages/linux/openziti-controller/postinstall.bash
    capture:
      account: {field: text, regex: ' to (ziti-(?:controller|router)):'}
    meaning: The data was moved, but the service user will not be able to read it.
    causes:
      - cause: The service user does not exist.
        check: run `getent passwd ziti-controller ziti-router`.
      - cause: The data is on a read-only or network file system that does not allow `chown`.
        check: run `findmnt -T` on the directory in the message.
    steps:
      - repair: Rerun the package's setup to create the user if it is missing. With RPM, use `dnf reinstall` instead.
        command: sudo dpkg --configure -a
        run-on: the host
        warning: >-
          decline if prompted to configure the service, and locate the existing data first; setup would create a new
          network.
      - repair: >-
          Once the file system allows it, make the service user the owner of the data and start the service.
        command: '@as-package-root chown -R {account|ziti-controller or ziti-router}:{account|ziti-controller or ziti-router} /var/lib/{account|ziti-controller or ziti-router} && @start {account|ziti-controller or ziti-router}'
        run-on: the host
    see-also: A missing user also causes `status=217/USER` at startup (openziti/ziti#4149, fixed in 2.0.2).

  - id: package-question-without-answer
    title: Package upgrade stopped at a dpkg conffile prompt
    category: deployment
    severity: error
    program: deployment
    texts:
      - end of file on stdin at conffile prompt # dpkg 1.21
    meaning: >-
      dpkg could not ask whether to keep a locally modified file in a non-interactive session. The package is unpacked
      but unconfigured, so the service may be stopped or running the old version.
    causes:
      - cause: >-
          The bootstrap modifies `service.env` in /opt/openziti/etc/controller and /opt/openziti/etc/router, and the
          new package changes it too.
        check: the preceding output names the file.
    steps:
      - repair: Finish the upgrade, keeping your versions of the files.
        upgrades: controller
        command: sudo dpkg --force-confdef --force-confold --configure -a
        run-on: the host
      - check: List the package's new versions of those files, and copy any new settings into yours.
        command: ls -l /opt/openziti/etc/*/*.dpkg-dist /etc/systemd/system/ziti-*.service.d/*.dpkg-dist
        run-on: the host
      - confirm: Confirm that the service is running.
        command: systemctl status ziti-controller ziti-router
        expect: '`active (running)` for the one that is installed. Otherwise, start it.'
        run-on: the host
    see-also: In scripts, use `apt-get -o Dpkg::Options::=--force-confdef -o Dpkg::Options::=--force-confold install …`.

  - id: package-not-configured-by-system
    title: Package post-installation script failed
    category: deployment
    severity: error
    symptom: true
    program: deployment
    texts:
      - installed openziti-%s package post-installation script subprocess returned error exit status # dpkg 1.21
      - installed ziti-edge-tunnel package post-installation script subprocess returned error exit status # dpkg 1.21
    capture:
      unit: {field: text, regex: 'installed (?:open)?(ziti-(?:controller|router|edge-tunnel)) '}
    meaning: >-
      The files are installed, but the package is not configured. The service may not start, and
      apt reports the error on every run until it is fixed.
    causes:
      - cause: The script hit an error, shown just before this message.
        check: 'look for `ERROR: could not stop …`, `chown: invalid user` or a full disk.'
      - {id: tunneler, if: {text: [installed ziti-edge-tunnel]}}
    steps:
      - repair: If the output shows that the service could not be stopped, stop it manually.
        command: '@stop {unit|the systemd unit, such as ziti-router}'
        run-on: the host
        warning: clients cannot use this controller or router while it is stopped.
        impact: stop
        member: '{.another}'
        for: not tunneler
      - repair: Rerun the package configuration.
        command: sudo dpkg --configure -a
        expect: no error. Otherwise, pass the output to zlog for its repair.
        run-on: the host
      - repair: Start the service.
        command: '@start {unit|the systemd unit, such as ziti-router}'
        run-on: the host
      - confirm: Confirm that the service stays up.
        command: '@status {unit|the systemd unit, such as ziti-router}'
        expect: it is still running a minute after its start.
        run-on: the host
    see-also: The same failure causes `Failed to determine user credentials` at the next startup.

  - id: package-source-not-trusted
    title: 'apt cannot verify the OpenZiti repository: GPG error'
    category: deployment
    severity: warning
    program: deployment
    texts:
      - 'GPG error: https://packages.openziti.org/%s' # apt 2.6
    meaning: Without a valid signing key, apt offers no OpenZiti upgrades. Installed packages still work.
    causes:
      - cause: The keyring file is missing or unreadable.
        check: run `ls -l /usr/share/keyrings/openziti.gpg`.
      - cause: The repository's signing key has changed.
    steps:
      - repair: Download the current signing key.
        command: |-
          @curl -sSLf https://get.openziti.io/tun/package-repos.gpg |
            sudo gpg --batch --yes --dearmor --output /usr/share/keyrings/openziti.gpg &&
          sudo chmod a+r /usr/share/keyrings/openziti.gpg
        run-on: the host
        risky: true
        for: any
      - repair: Update the package lists.
        command: sudo apt-get update
        expect: no GPG error.
        run-on: the host
        warning: do not bypass verification with `trusted=yes`; anyone on the network path could then supply packages.

  - id: package-source-entered-twice
    title: OpenZiti apt repository has conflicting Signed-By entries
    category: deployment
    severity: warning
    program: deployment
    texts:
      - Conflicting values set for option Signed-By regarding source https://packages.openziti.org # apt
    meaning: >-
      The repository is listed twice with different keys, which blocks all apt installs and upgrades on this host.
    causes:
      - cause: The install script added one entry, and the other was added manually or from the zrok instructions.
        check: run `grep -rn packages.openziti.org /etc/apt/sources.list.d /etc/apt/sources.list`.
    steps:
      - check: Find both entries.
        command: grep -rn packages.openziti.org /etc/apt/sources.list.d /etc/apt/sources.list
        run-on: the host
      - repair: Move the file that does not use /usr/share/keyrings/openziti.gpg out of the directory.
        command: '@on-host sudo mv /etc/apt/sources.list.d/{.file|the file with the entry} /root/'
        run-on: the host
        warning: do not move a file that lists other repositories; they would stop receiving updates.
      - repair: Update the package lists.
        command: sudo apt-get update
        run-on: the host

  - id: package-not-found
    title: apt cannot locate the OpenZiti package
    category: deployment
    severity: warning
    program: deployment
    texts:
      - Unable to locate package openziti # apt 2.6
      - Unable to locate package ziti-edge-tunnel # apt 2.6
    capture:
      package: [{field: text, regex: 'Unable to locate package (openziti[a-z-]*)'}]
    meaning: No configured repository provides the package, or the package lists are out of date.
    causes:
      - cause: The OpenZiti repository has not been added.
        check: run `ls /etc/apt/sources.list.d/`.
      - cause: The package is not built for this architecture.
        check: run `dpkg --print-architecture`.
      - {id: package-ziti-edge, if: {text: [package ziti-edge-tunnel]}}
    steps:
      - repair: Run the install script to add the repository and install the package.
        command: '@curl -sS -m 10 https://get.openziti.io/install.bash | sudo bash -s {package|the package that apt could not locate}'
        run-on: the host
        for: not package-ziti-edge
      - repair: >-
          On Ubuntu, run the tunneler's install script. On Debian, add its repository with an Ubuntu suite such as
          `jammy`; the `debian` suite is for the other packages.
        command: '@curl -sSLf https://get.openziti.io/tun/scripts/install-ubuntu.bash | bash'
        run-on: the host
        for: package-ziti-edge

  - id: install-script-refuses
    title: OpenZiti install script failed its prerequisite checks
    category: deployment
    severity: warning
    program: deployment
    texts:
      - 'ERROR: Unsupported Linux distribution family' # dist/dist-packages/linux/install.bash
      - 'ERROR: No GnuPG CLI found. Tried commands ''gpg''' # dist/dist-packages/linux/install.bash
      - 'ERROR: No http client found. Tried ''wget'', ''curl''' # dist/dist-packages/linux/install.bash
      - 'ERROR: No package manager found. Tried ''dnf'', ''yum''' # dist/dist-packages/linux/install.bash
      - 'ERROR: No arguments provided. Please provide a space-separated list of packages' # dist/dist-packages/linux/install.bash
    meaning: The script exited without installing anything.
    causes:
      - id: unsupported-linux-distribution
        cause: The distribution is not in the Debian or Red Hat family.
        check: run `cat /etc/os-release`.
        if: {text: [Unsupported Linux distribution family, No package manager found]}
      - id: no-gnu-pg
        cause: The system is missing `gpg`, or both `curl` and `wget`.
        if: {text: [No GnuPG CLI found, No http client found]}
      - id: no-arguments-provided
        cause: No package name was given.
        if: {text: [No arguments provided]}
    steps:
      - repair: Install the missing tools and rerun the script.
        command: sudo apt-get install -y gnupg curl
        run-on: the host
        for: no-gnu-pg
      - repair: Pass the package name as an argument.
        command: '@curl -sS -m 10 https://get.openziti.io/install.bash | sudo bash -s openziti'
        run-on: the host
        for: no-arguments-provided
      - repair: Use the container images or release binaries on this distribution.
        run-on: the host
        for: unsupported-linux-distribution

  - id: tunneler-package-needs-restart
    title: Tunneler needs a restart to finish its upgrade
    category: deployment
    severity: info
    program: deployment
    operation: run a tunneler
    texts:
      - Completed configuration of ziti-edge-tunnel # package/deb/postinst.in
    meaning: On Debian and Ubuntu, the package leaves the old version running to avoid dropping connections.
    steps:
      - repair: Restart the tunneler at a quiet time.
        command: '@restart ziti-edge-tunnel'
        run-on: the client
        warning: >-
          this drops all OpenZiti connections on the host. If your own session uses OpenZiti, you are locked out
          unless the new version starts.
      - confirm: Confirm that the tunneler is running the new version.
        command: '@status ziti-edge-tunnel; @tunneler version'
        run-on: the client
    see-also: On Red Hat and Fedora, the upgrade restarts the service.

  - id: tunneler-runs-as-root
    title: Tunneler will run as root because polkit is too old
    category: deployment
    severity: info
    program: deployment
    operation: run a tunneler
    texts:
      - will run as root, since policykit cannot be configured to authorize set-llmnr # package/deb/postinst.in
    harmless-note: This is expected on older distributions.
    meaning: >-
      This OS cannot authorize an unprivileged user to configure DNS. The tunneler works, but without privilege
      separation until the OS is upgraded.

  - id: tunneler-token-skipped
    title: Tunneler skipped an empty or unreadable enrollment JWT
    category: deployment
    severity: warning
    program: deployment
    operation: enroll an identity
    texts:
      - 'WARN: skipping unreadable JWT file in %s' # package/systemd/ziti-edge-tunnel.sh.in
      - 'WARN: skipping empty JWT file in %s' # package/systemd/ziti-edge-tunnel.sh.in
    capture: # chown must not get a path outside the package's directory
      file: {field: msg, regex: 'JWT file in (/opt/openziti/etc/identities/[^/]+\.jwt)$'}
      enrollee: {field: msg, regex: '([^/]+\.)jwt$'}
    meaning: That identity was not enrolled, but other identities are unaffected.
    causes:
      - id: unreadable
        cause: The tunneler's user cannot read the file.
        check: run `sudo ls -l /opt/openziti/etc/identities`.
        if: {text: [unreadable]}
      - id: skipping-empty
        cause: The token was never written to the file, as happens when a download or a copy fails.
        if: {text: [skipping empty]}
    steps:
      - repair: Make `ziti` the owner of the JWT file, and restart the tunneler.
        command: '@give-to-tunneler {file|the path of the JWT file} && @restart ziti-edge-tunnel'
        run-on: the client
        warning: >-
          the restart drops all OpenZiti connections on the host. To avoid it, pass the file's contents to
          `ziti-edge-tunnel add --identity <name> --jwt`.
        for: unreadable
      - repair: Download the identity's JWT again and add it to the running tunneler.
        command: '@add-identity "${JWT:?the contents of the JWT file}" {.name|a name for the identity}'
        run-on: the client
        for: skipping-empty
