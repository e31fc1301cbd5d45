# systemd units that cannot start their process.
version: 1

signatures:
  - id: service-program-not-executable
    title: systemd cannot execute the service's binary (203/EXEC)
    category: deployment
    severity: critical
    program: deployment
    operation: stay running
    texts:
      - status=203/EXEC # systemd 252
      - Main process exited, code=exited, status=203/EXEC
      - Failed at step EXEC spawning %s # systemd 252
      - Failed to locate executable %s # systemd 252
      - Unable to locate executable %s # systemd 256
    capture:
      binary: {field: text, regex: "(?:spawning|locate executable) '?(/[^\\s:']+)"}
    meaning: The process never started, so it logged nothing.
    causes:
      - id: no-such-file
        cause: The `ExecStart` binary or its interpreter does not exist.
        check: run `ls -l` on the unit's `ExecStart` path.
        if: {text: [No such file or directory]}
      - id: permission-denied
        cause: The service user lacks execute permission on the binary or a parent directory.
        check: run `namei -l` on the binary.
        if: {text: [Permission denied]}
      - cause: SELinux blocks the binary, as it does in a home directory.
        check: run `ls -lZ` on the binary and `sudo ausearch -m avc -ts recent`.
        if: {text: [Permission denied]}
      - id: exec-format-error
        cause: The binary was built for a different CPU architecture.
        check: compare `uname -m` with `file` on the binary.
        if: {text: [Exec format error]}
    steps:
      - check: Check the mode, owner and SELinux label of the binary.
        command: ls -lLZ {binary|the ExecStart path}
        expect: '`x` for the service user, and a label without `home`.'
        run-on: the affected host
        for: permission-denied
      - repair: If the mode is wrong, make the binary executable for the service user.
        for: permission-denied
      - repair: Install the build for this host's CPU architecture.
        for: exec-format-error
      - check: Look up the `ExecStart` path, and check with `ls -l` that it exists.
        command: systemctl cat {.unit|the systemd unit, such as ziti-router} | @search ExecStart
        run-on: the host
        for: not permission-denied or exec-format-error
      - case: /usr/bin/ziti or /opt/openziti/bin/ziti is missing
        repair: Reinstall the same version of the `openziti` package. With dnf, run `sudo dnf reinstall openziti`.
        command: sudo apt install --reinstall "$(dpkg-query -W openziti | tr '\t' =)"
        run-on: the host
        for: not permission-denied or exec-format-error
      - case: the path is outdated
        repair: Correct `ExecStart` in the unit.
        command: '@edit-unit {.unit|the systemd unit, such as ziti-router}'
        run-on: the host
        for: not permission-denied or exec-format-error
      - repair: >-
          If SELinux blocks the binary, copy it to /usr/local/bin, because `mv` keeps its label. Then update `ExecStart`
          with `sudo systemctl edit --full <unit>`.
        run-on: the host
        warning: do not disable SELinux; that weakens the whole host.
        for: [not no-such-file or exec-format-error, any]
      - repair: Start the service.
        command: '@start {.unit|the systemd unit, such as ziti-router}'
        run-on: the host
        for: any
      - confirm: Confirm that the service stays up.
        command: '@status {.unit|the systemd unit, such as ziti-router}'
        expect: it is still running a minute after its start.
        run-on: the host

  - id: program-for-another-processor
    title: Binary or image does not match the host's CPU architecture
    category: deployment
    severity: critical
    program: deployment
    texts:
      - 'exec %s: exec format error' # runc
      - Exec format error # libc
      - The requested image's platform (%s) does not match the detected host platform (%s) # dockerd 27
      - no matching manifest for %s in the manifest list entries # dockerd 27
    harmless-note: >-
      A platform mismatch is only a warning on hosts with emulation, such as Docker Desktop, where the image runs
      slowly.
    harmless:
      - {when: {text: does not match the detected host platform}}
    capture:
      arch: {field: text, regex: 'detected host platform \(linux/(amd64|arm64)'}
    meaning: The host cannot natively run this build, for example amd64 on an arm64 host.
    causes:
      - cause: The image came from a different host, or `--platform` or `DOCKER_DEFAULT_PLATFORM` is set.
        check: compare `docker image inspect <image> | grep Architecture` with `uname -m`.
      - cause: The host is 32-bit ARM, and images exist only for amd64 and arm64.
        check: '`uname -m` shows `armv7l` or `armv6l`.'
      - cause: The wrong binary was downloaded.
        check: run `file <binary>`.
    steps:
      - check: "Check the host's architecture: `x86_64` is amd64, and `aarch64` is arm64."
        command: uname -m
        run-on: the host
      - case: this is a container on amd64 or arm64
        repair: Remove any platform override, pull the image for this architecture and recreate it.
        command: docker pull --platform linux/{arch|amd64 or arm64} {.image} && docker compose up -d
        run-on: the container host
        warning: data outside a volume is lost. Pin the version, because pulling `latest` can upgrade a controller.
      - case: otherwise
        repair: Install the package or binary for this architecture.
        run-on: the host

  - id: service-folder-missing
    title: Service's working directory is inaccessible (200/CHDIR)
    category: deployment
    severity: critical
    program: deployment
    texts:
      - Changing to the requested working directory failed # systemd 252
      - status=200/CHDIR # systemd 252
      - Main process exited, code=exited, status=200/CHDIR
    meaning: systemd could not change to the directory, so the process did not start.
    causes:
      - cause: The directory was moved or deleted, or its volume is not mounted.
        check: run `systemctl show -p WorkingDirectory` on the unit and `findmnt -T <dir>`.
        if: {not-text: [Permission denied]}
      - cause: The directory is inside a home directory that the service user cannot enter.
        check: run `sudo namei -l <dir>`.
        if: {not-text: [No such file or directory]}
      - {id: denied, if: {text: [Permission denied]}}
      - {id: missing, if: {text: [No such file or directory]}}
    steps:
      - check: Look up the working directory and check that it exists.
        command: '@show-unit {.unit|the systemd unit, such as ziti-router} -p WorkingDirectory -p User'
        expect: the directory, and the user that must be able to enter it.
        run-on: the host
      - case: the directory is missing
        repair: Mount its volume or move it back.
        run-on: the host
        warning: do not replace it with an empty directory; a controller's database and certificates were stored there.
        for: not denied
      - case: the directory exists
        repair: Allow the service user to enter it and its parents.
        run-on: the host
        for: not missing
      - repair: Start the service.
        command: '@start {.unit|the systemd unit, such as ziti-router}'
        run-on: the host
        for: any
      - confirm: Confirm that the service stays up.
        command: '@status {.unit|the systemd unit, such as ziti-router}'
        expect: it is still running a minute after its start.
        run-on: the host

  - id: service-data-folder-in-the-way
    title: systemd cannot set up the state directory (238/STATE_DIRECTORY)
    category: deployment
    severity: critical
    program: deployment
    texts:
      - Failed to set up special execution directory in %s # systemd 252
      - status=238/STATE_DIRECTORY # systemd 252
      - Main process exited, code=exited, status=238/STATE_DIRECTORY
      - Failed to set up ExecDirectories symlinks inside mount namespace # systemd 252
    meaning: >-
      The 1.x packages symlink /var/lib/ziti-controller or /var/lib/ziti-router into /var/lib/private, while 2.x uses
      a plain directory. The service did not start, and its data is intact.
    causes:
      - id: file-exists
        cause: >-
          A directory already exists where systemd needs to create or move one, as happens after a downgrade from 2.x to
          1.x.
        check: run `sudo ls -la /var/lib/private/ziti-controller`.
        if: {text: [File exists]}
      - id: mount-point
        cause: The data directory is a mount point and cannot be moved.
        check: run `findmnt -T /var/lib/ziti-controller`.
        if: {text: [Device or resource busy]}
      - cause: /var/lib is full or read-only.
        check: run `df -h /var/lib; findmnt -T /var/lib`.
        if: {not-text: [File exists, Device or resource busy]}
    steps:
      - check: Find out which directory holds the data.
        command: '@as-package-root ls -la /var/lib/{.unit|ziti-controller or ziti-router}/ /var/lib/private/{.unit|ziti-controller or ziti-router}/'
        run-on: the host
      - case: the directory in /var/lib/private contains only MIGRATED.txt
        repair: Remove it. The next startup moves the data automatically.
        command: sudo rm /var/lib/private/{.unit|ziti-controller or ziti-router}/MIGRATED.txt && sudo rmdir /var/lib/private/{.unit|ziti-controller or ziti-router}
        run-on: the host
        warning: if it contains other files, both directories hold data. Back up both before removing anything.
        for: not mount-point
        risky: true
      - case: the data is on its own volume
        repair: Mount it under the same name in /var/lib/private instead and remove the empty mount point.
        command: '@as-package-root rmdir /var/lib/{.unit|ziti-controller or ziti-router}'
        run-on: the host
        warning: update /etc/fstab too, or the service will fail again after a reboot.
        versions: <2.0
        for: not file-exists
      - case: /var/lib is full or read-only
        repair: Free some space or make it writable.
        for: not file-exists or mount-point
      - repair: Start the service.
        command: '@start {.unit|ziti-controller or ziti-router}'
        run-on: the host
        for: any
      - confirm: Confirm that the service stays up.
        command: '@status {.unit|the systemd unit, such as ziti-router}'
        expect: it is still running a minute after its start.
        run-on: the host
    see-also: >-
      An older controller cannot open a database that 2.x has migrated (`database-too-new`). In that
      case, reinstall the 2.x package.

  - id: service-settings-file-missing
    title: Service's environment file is missing
    category: deployment
    severity: critical
    program: deployment
    texts:
      - 'Failed to load environment files: No such file or directory' # systemd 252
      - 'Failed to run ''start'' task: No such file or directory' # systemd 252
      - 'Failed to spawn ''start'' task: No such file or directory' # systemd
    capture:
      package:
        - {field: text, regex: 'ziti-controller\.service', text: openziti-controller}
        - {field: text, regex: 'ziti-router\.service', text: openziti-router}
    meaning: >-
      systemd did not start the process. The packages use /opt/openziti/etc/controller/service.env or
      /opt/openziti/etc/router/service.env.
    causes:
      - cause: The file was deleted or moved, and upgrades do not restore it.
        check: run `systemctl show -p EnvironmentFiles` on the unit.
    steps:
      - check: Identify the missing file.
        command: '@show-unit {.unit|the systemd unit, such as ziti-router} -p EnvironmentFiles'
        expect: a list of paths. Each with `ignore_errors=no` must exist.
        run-on: the host
      - repair: >-
          Reinstall the same version of the package to restore the default file. With dnf, use `dnf reinstall`.
        command: >-
          sudo apt install --reinstall -o Dpkg::Options::=--force-confmiss
          "$(dpkg-query -W {package|openziti-controller or openziti-router} | tr '\t' =)"
        run-on: the host
        warning: back up the unit's override.conf in /etc/systemd/system first; 1.x packages can overwrite it.
      - repair: Restore your own settings in the file, and start the service.
        command: '@start {.unit|the systemd unit, such as ziti-router}'
        run-on: the host
      - confirm: Confirm that the service stays up.
        command: '@status {.unit|the systemd unit, such as ziti-router}'
        expect: it is still running a minute after its start.
        run-on: the host
    see-also: >-
      A 1.x controller renews its generated certificates at startup only with `ZITI_BOOTSTRAP=true`, which the default
      file does not set.

  - id: service-in-restricted-container
    title: systemd cannot set up the service's namespace (226/NAMESPACE)
    category: deployment
    severity: critical
    program: deployment
    texts:
      - status=226/NAMESPACE # systemd 252
      - Main process exited, code=exited, status=226/NAMESPACE
      - Failed to set up mount namespacing%s # systemd 252
      - Failed at step NAMESPACE spawning %s # systemd 252
    meaning: The unit's file system sandbox could not be created, so the process did not start.
    causes:
      - cause: The host is an LXC container, such as on Proxmox, without nesting enabled.
        check: '`systemd-detect-virt` prints `lxc`.'
      - cause: A directory in the unit's sandbox settings does not exist.
        check: the error names the path.
    steps:
      - check: Check whether the host is a container.
        command: systemd-detect-virt
        expect: a name such as `lxc` or `docker` in a container.
        run-on: the host
      - check: If it is a Proxmox LXC container, list its features.
        command: pct config {.ctid|the container ID}
        expect: '`nesting=1` under `features` if nesting is enabled.'
        run-on: the Proxmox host
      - repair: If `nesting` is not among them, enable it, then restart the container.
        command: pct set {.ctid|the container ID} -features {.features|nesting=1 and the existing features}
        run-on: the Proxmox host
        warning: >-
          this replaces all features, so repeat the existing ones (`nesting=1,keyctl=1`). Nesting exposes more of the
          host, and the restart stops everything in the container.
        risky: true
      - repair: If the error names a missing path, create it, or remove it from the unit.
        command: '@edit-unit {.unit|the systemd unit, such as ziti-router}'
        run-on: the host
      - confirm: Start the service, and confirm that it stays up.
    see-also: If `ExecDirectories symlinks` comes just before, see `service-data-folder-in-the-way`.

  - id: service-may-not-get-privilege
    title: systemd cannot grant the service's capabilities (218/CAPABILITIES)
    category: deployment
    severity: critical
    program: deployment
    texts:
      - status=218/CAPABILITIES # systemd 252
      - Main process exited, code=exited, status=218/CAPABILITIES
      - Failed at step CAPABILITIES spawning %s # systemd 252
    meaning: >-
      The service needs a capability that its host or container does not have, such as managing the network or binding
      a port below 1024.
    causes:
      - cause: The host is a container without `NET_ADMIN`.
        check: run `systemd-detect-virt; grep CapBnd /proc/1/status`.
    steps:
      - check: Check which capabilities the unit needs and whether the host is a container.
        command: '@show-unit {.unit|the systemd unit, such as ziti-router} -p AmbientCapabilities; systemd-detect-virt'
        expect: the capabilities, and then a name such as `lxc` or `docker` in a container.
        run-on: the host
      - case: the tunneler only hosts services
        repair: Override the unit to use `ziti-edge-tunnel run-host` and an empty `AmbientCapabilities=`.
        run-on: the host
        if: {only-for: [edge-tunnel]}
      - case: the host is a container without one of them
        repair: Grant it that capability, or move the service to a VM or physical host.
        run-on: the container host
        warning: '`NET_ADMIN` lets a container reconfigure its network, so grant it only to this one.'
        risky: true
      - repair: Start the service.
        command: '@start {.unit|the systemd unit, such as ziti-router}'
        run-on: the host
        for: any
      - confirm: Confirm that the service stays up.
        command: '@status {.unit|the systemd unit, such as ziti-router}'
        expect: it is still running a minute after its start.
        run-on: the host

  - id: service-with-two-start-commands
    title: systemd unit has a second ExecStart or another invalid setting
    category: deployment
    severity: critical
    program: deployment
    texts:
      - Service has more than one ExecStart= setting # systemd 252
      - Unit %s has a bad unit file setting # systemd 252
    meaning: >-
      The unit is invalid, typically because an override added a second `ExecStart=`. The service cannot be started,
      although a running process is unaffected.
    causes:
      - cause: The override does not clear the original command with an empty `ExecStart=`.
        check: run `systemctl cat` on the unit.
      - cause: systemd rejected a setting, which its preceding message names.
        check: run `systemd-analyze verify` on the unit.
        if: {text: [bad unit file setting]}
    steps:
      - check: Review the unit and its overrides.
        command: systemctl cat {.unit|the systemd unit, such as ziti-router}
        expect: >-
          two `ExecStart` commands with no empty one between them. Otherwise, the journal names the invalid setting.
        run-on: the host
      - repair: Correct the override. To replace the command, clear the original first.
        command: '@override-unit {.unit|the systemd unit, such as ziti-router}'
        write: |
          [Service]
          ExecStart=
          ExecStart=<your-command>
        run-on: the host
      - repair: Start the service.
        command: '@start {.unit|the systemd unit, such as ziti-router}'
        run-on: the host
        for: any
      - confirm: Confirm that the service stays up.
        command: '@status {.unit|the systemd unit, such as ziti-router}'
        expect: it is still running a minute after its start.
        run-on: the host

  - id: service-file-not-reloaded
    title: systemd unit changed on disk and needs a daemon-reload
    category: deployment
    severity: warning
    program: deployment
    texts:
      - changed on disk. Run 'systemctl daemon-reload' to reload units # systemd
      - changed on disk, the version systemd has loaded is outdated # systemd 252
    harmless-note: This is expected during a package upgrade, which reloads systemd when it finishes.
    retried: {}
    meaning: systemd is still using the previously loaded version of the unit.
    causes:
      - cause: A package upgrade or manual edit changed the unit.
        check: run `systemctl show -p NeedDaemonReload` on the unit.
    steps:
      - repair: Reload the systemd configuration.
        command: sudo systemctl daemon-reload
        run-on: the host
      - repair: Restart the service at a quiet time to apply the change.
        command: '@restart {.unit|the systemd unit, such as ziti-router}'
        run-on: the host
        warning: this drops the service's connections.
        for: any

  - id: service-preparation-failed
    title: Service's pre-start script failed
    category: deployment
    severity: critical
    symptom: true
    program: deployment
    effect: service-exited
    texts:
      - Control process exited, code=exited, status=%s # systemd 252
      - failed because the control process exited with error code # systemctl
    meaning: >-
      The main process was not started. The script enrolls new JWTs for `ziti-edge-tunnel`, and checks the config in the
      1.x controller and router packages.
    causes:
      - cause: The tunneler's identities directory contains an invalid, expired or used JWT.
        check: '`ERROR: failed to enroll` comes just before.'
        if: {only-for: [edge-tunnel]}
      - cause: A 1.x controller's or router's config is missing, or the controller's database is not writable.
        check: an ERROR message comes just before.
        if: {only-for: [controller, router]}
    steps:
      - investigate: Read the preceding ERROR and WARN messages.
        command: '@log-last {.unit|the systemd unit, such as ziti-router} 50'
        expect: the script's error. Pass those lines to zlog for its repair.
        run-on: the host
      - repair: If enrollment failed, move that `.jwt` file out of /opt/openziti/etc/identities and start the tunneler.
        run-on: the host (ziti-edge-tunnel)
        if: {only-for: [edge-tunnel]}
      - repair: >-
          If the messages do not explain the failure, add `DEBUG=1` to the service.env under /opt/openziti/etc, start
          the service and read them again.
        command: '@start {.unit|the systemd unit, such as ziti-router}'
        run-on: the host
        warning: debug output can contain passwords and tokens.
        if: {only-for: [controller, router]}
      - repair: If you added `DEBUG=1`, remove it afterward.
        run-on: the host
        if: {only-for: [controller, router]}

  - id: service-does-not-exist
    title: systemd unit not found
    category: deployment
    severity: error
    program: deployment
    texts:
      - Unit ziti-%s.service could not be found # systemd 252
      - Unit ziti-%s.service not found # systemd 252
      - Unit file ziti-%s.service does not exist # systemd 252
    capture:
      package:
        - {field: text, regex: 'ziti-controller\.service', text: openziti-controller}
        - {field: text, regex: 'ziti-router\.service', text: openziti-router}
        - {field: text, regex: '(ziti-edge-tunnel)\.service'}
    meaning: No service with this name is installed on the host.
    causes:
      - cause: The service's package is not installed; `openziti` provides only the `ziti` CLI.
        check: run `dpkg -l | grep ziti` or `rpm -qa | grep ziti`.
      - cause: The unit has a different name, as in quickstart installations.
        check: run `systemctl list-unit-files '*ziti*'`.
      - cause: The component runs in a container instead.
        check: run `docker ps`.
    steps:
      - check: List the OpenZiti units and containers.
        command: systemctl list-unit-files '*ziti*'; docker ps
        expect: the component under another name, which you can use instead. Otherwise, its package is missing.
        run-on: the host
      - repair: >-
          If the package is missing, install `openziti-controller`, `openziti-router` or `ziti-edge-tunnel`. Use `dnf`
          on an RPM host.
        command: sudo apt install {package|the name of the missing package}
        run-on: the host
        warning: >-
          if this host has run a controller before, find its data first; the package's bootstrap creates a new
          network.

  - id: service-masked
    title: systemd unit is masked
    category: deployment
    severity: error
    program: deployment
    texts:
      - Unit ziti-%s.service is masked # systemd 252
    meaning: The service cannot be started until it is unmasked.
    causes:
      - cause: The `ziti-edge-tunnel` Debian package was removed, which masks its unit.
        check: run `systemctl status` on the unit.
      - cause: An administrator masked the unit to keep it stopped.
    steps:
      - check: Confirm that the unit was not masked deliberately, and reinstall its package if that was removed.
        run-on: the host
      - repair: Unmask and start the service.
        command: sudo systemctl unmask {.unit|the systemd unit, such as ziti-router} && @enable {.unit|the systemd unit, such as ziti-router}
        run-on: the host
        warning: do not start an old cluster member that has been restored elsewhere; it could form a second cluster.
      - confirm: Confirm that the service stays up.
        command: '@status {.unit|the systemd unit, such as ziti-router}'
        expect: it is still running a minute after its start.
        run-on: the host

  - id: service-did-not-stop-in-time
    title: systemd killed the service after its stop timeout
    category: deployment
    severity: warning
    program: deployment
    operation: shut down
    texts:
      - State 'stop-sigterm' timed out. Killing. # systemd 252
    harmless-note: One occurrence is harmless, and a controller's database survives it.
    retried: {}
    meaning: The process was still running when the timeout, usually 90 seconds, expired.
    causes:
      - cause: The process was busy or hung.
        check: read its last messages before the kill.
    steps:
      - check: Check that the service has restarted, if it should have.
        command: '@status {.unit|the systemd unit, such as ziti-router}'
        expect: it is running. Otherwise, start it.
        run-on: the host
      - investigate: >-
          If every stop times out, save the log for a bug report, and run `zlog redact` on it before publishing.
        command: '@log-recent {.unit|the systemd unit, such as ziti-router} 1h > stop.log'
        run-on: the host
