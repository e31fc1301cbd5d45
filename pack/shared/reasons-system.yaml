# Reasons: file system and operating system errors.
version: 1

reasons:
  - id: permission-denied
    summary: permission denied
    owner: self
    texts:
      - permission denied
      - operation not permitted
      - Access is denied.
    meaning: The operating system denied the operation to the user that the process runs as.
    resolved-meaning: The operating system denied the operation to the user that the process ran as.
    see-also: On Linux, this error on `connect` or a UDP `write` comes from a local firewall rule.
    causes:
      - cause: The process lacks permission for the file or a parent directory.
        check: run `namei -l <path>` and `systemctl show <unit> -p User`.
        if: {text: [open, mkdir], only-for: [linux, macos]}
      - cause: The process lacks the capability to bind a port below 1024.
        check: run `systemctl show <unit> -p AmbientCapabilities`.
        if: {text: [listen], only-for: [linux]}
      - cause: Configuring a tun device, routes or DNS requires administrator privileges.
        check: >-
          it works when started as a service. Avoid running it manually as root, which leaves files that the service
          cannot read.
        if: {not-text: [mkdir, stat, chdir, directory, listen], only-for: [tunneler]}
      - cause: The user has no access to a file or directory that the process needs.
        if: {not-text: [open, mkdir, listen, dial tcp, write udp]}
      - cause: SELinux or AppArmor blocked the operation.
        check: run `ausearch -m avc -ts recent` and `journalctl -k | grep -i apparmor`.
        if: {only-for: [linux]}
      - id: outbound
        cause: A firewall rule or security policy on that host blocked the outgoing traffic.
        if: {text: [dial tcp, write udp]}
      - {id: listen-tcp, if: {text: [listen tcp, listen udp]}}
      - {id: access-denied, if: {text: [Access is denied]}}
      - {id: not-a-file, if: {text: [listen tcp, listen udp, dial tcp, dial unix, write udp, /dev/, tun device]}}
      - {id: listen, if: {text: [listen, bind], not-text: [listen unix]}}
      - id: not-created # in a package's directory, it is enough to restore the owners
        if: {text: [mkdir /], not-text: [/var/lib/…ziti-controller/, /var/lib/…ziti-router/]}
      - {id: no-path, if: {text: [tun device]}}
    steps:
      - check: Check the outbound firewall rules, and any SELinux, AppArmor or systemd restrictions on the process.
        run-on: '{.at|the affected host}'
        for: outbound
      - repair: If one of them blocks this connection by mistake, exempt its destination and port.
        for: outbound
        risky: true
      - check: Check who has access to the path.
        command: '@trace-path {.path,.denied-file}'
        expect: the process's user can enter each directory and use the file. If so, suspect SELinux or AppArmor.
        run-on: '{.at|the affected host}'
        if: {only-for: [linux, macos]}
        for: not listen-tcp or outbound or no-path
      - check: Check the service's user and capabilities.
        command: '@show-unit {.unit|the systemd unit of the process} -p User -p AmbientCapabilities'
        expect: the user that needs access. An empty `User=` means root.
        run-on: '{.at|the affected host}'
        if: {only-for: [linux, macos]}
        for: not listen-tcp or outbound
      - check: Check that the user who runs the process has access to the path, or run the command as administrator.
        if: {platform: windows}
        for: access-denied
      - recipe: recipe-give-file
        with: {file: '{.denied-file}', unit: '{.unit}', datadir: '{.datadir}', node: '{.at}', any-file: 'yes'}
        if: {only-for: [linux, macos]}
        for: not not-a-file or not-created
      - repair: >-
          If the configuration names this path, copy {.denied-file} to the service's own directory, with its key if it
          is a certificate. Make the copies readable only by its user, configure them, and repeat that after each
          renewal. Otherwise, restore the path's usual mode, or lift the restriction on the service.
        command: '@change-file'
        run-on: '{.at|the affected host}'
        warning: do not change the owner of the original, which the system or other software may use.
        if: {known: [.denied-file.shared, .denied-file.well-known], only-for: [linux, macos]}
        for: not not-a-file or not-created
      - repair: >-
          Create {.denied-file|the directory} for the process's user, and let that user enter the directories above it.
          In a container, it must be on a writable volume.
        command: '@create-directory {.user|the name or ID of that user} {.denied-file|the directory}'
        run-on: '{.at|the affected host}'
        warning: if the directory used to hold data, find that data first. Do not change the owner of a shared directory.
        for: not-created
      - repair: If the port is below 1024, add this capability to the service, and restart it.
        command: |-
          @allow-low-ports {.unit|the systemd unit of the process} &&
          @restart {.unit|the systemd unit of the process}
        run-on: '{.at|the affected host}'
        warning: restarting drops all connections through this process.
        if: {only-for: [linux]}
        for: listen
        risky: true

  - id: no-such-file
    summary: no such file or directory
    owner: operator
    texts:
      - no such file or directory
      - The system cannot find the file specified.
      - The system cannot find the path specified.
      - file does not exist
    meaning: The path does not exist.
    resolved-meaning: The path did not exist.
    see-also: With `dial unix PATH`, the missing file is a socket whose process is not running.
    causes:
      - cause: The path is relative, and the service runs in a different working directory.
        check: run `systemctl show <unit> -p WorkingDirectory`.
        if: {not-text: [open /, stat /, mkdir /]}
      - cause: The file was never created because enrollment or bootstrap did not finish.
        check: run `ls -l <dir>`.
      - cause: In a container, the volume is not mounted at that path.
        check: run `docker inspect <container>`.
        if: {only-for: [docker, kubernetes]}
    steps:
      - check: List the directory.
        command: '@in-data ls -laH {.dir|the directory}'
        expect: the file, perhaps under another name. A relative path starts at the process's working directory.
        run-on: '{.at|the affected host}'
      - case: the file is elsewhere
        repair: Put its absolute path in the configuration or the command.
        command: '@change-config'
      - case: it exists only outside the container
        repair: Mount it at that path, under `volumes` in the Compose file or `additionalVolumes` in the release's values.
        if: {only-for: [docker, kubernetes]}
      - case: the file was deleted
        repair: Restore it from a backup. A private key cannot be recreated.
        command: '@change-file'
      - case: the file never existed
        repair: Complete the enrollment or bootstrap rather than creating an empty one.

  - id: home-not-set
    summary: HOME is not set
    owner: operator
    texts:
      - $HOME is not defined
      - neither $XDG_CONFIG_HOME nor $HOME are defined
    meaning: The process does not know its home directory.
    steps:
      - repair: Set HOME in its environment, and start it again. In a system unit, `User=` does that.
        command: '@change-unit'
        run-on: '{.at|the affected host}'

  - id: wrong-kind-of-path
    summary: path is the wrong file type
    owner: operator
    texts:
      - {text: is a directory, at-end: true}
      - illegal operation on a directory
      - {text: not a directory, at-end: true}
    meaning: The path has a directory where a file was expected, or the reverse.
    see-also: >-
      `is a directory` means that a file was expected. `not a directory` means that a component of the path is a
      regular file.
    causes:
      - cause: Docker created an empty directory because the bind-mounted file did not exist on the host.
        check: run `ls -ld <path>` on the Docker host.
        if: {only-for: [docker, kubernetes]}
      - cause: The setting names a directory instead of a file inside it.
    steps:
      - check: Check what exists at the path, on the host itself.
        command: ls -ld {.path}
        expect: a line that starts with `d` for a directory, or `-` for a file.
        run-on: the affected host
      - case: the setting is wrong
        repair: Correct the path in the configuration.
        command: '@change-config'
      - case: Docker created an empty directory
        repair: Stop the container, replace the directory with the file and recreate the container.
        command: rmdir {.path}
        run-on: the container host
        warning: >-
          use `rmdir`, not `rm -r`, so that only an empty directory is removed. Recreating the container destroys any
          data outside its volumes.
        if: {only-for: [docker, kubernetes]}

  - id: already-exists
    summary: file already exists
    owner: self
    texts:
      - {text: file exists, at-end: true}
      - file already exists
      - Cannot create a file when that file already exists.
    meaning: The process tried to create a file, directory, route or network device that is already there.
    causes:
      - cause: A second instance is running.
        check: run `pgrep -af ziti`.
      - cause: A previous run was killed before it could clean up.
        check: look at the file's timestamp or `ip route`.
    steps:
      - check: Check for a second instance.
        command: pgrep -af ziti
        expect: each process once. If one runs twice, keep only the service's.
        run-on: '{.at|the affected host}'
      - case: the path is a nonempty identity file from an earlier enrollment of the same identity
        repair: Use it.
      - case: it is a leftover file
        repair: Move it aside and retry.
        command: mv -n {.path} {.path}.old
        run-on: '{.at|the affected host}'
        warning: do not delete or overwrite it; it may be the only copy of a private key or of other data.

  - id: program-missing
    summary: executable not found in PATH
    owner: self
    texts:
      - executable file not found in $PATH
      - executable file not found in %PATH%
    meaning: A required helper command is not installed or is not on the service's PATH.
    causes:
      - cause: The command is not installed.
        check: run `command -v <name>`.
      - cause: The service's PATH is shorter than your shell's.
        check: run `systemctl show <unit> -p Environment`.
    steps:
      - check: Check whether the command quoted after `exec:` is installed.
        command: command -v {.name}
        expect: its path. If it is installed, add its directory to the service's PATH.
        run-on: the affected host
      - repair: If it is missing, install its package and restart the process.
        warning: restarting drops all connections through this process.

  - id: file-in-use
    summary: file or device is busy
    owner: self
    texts:
      - The process cannot access the file because it is being used by another process.
      - The process cannot access the file because another process has locked a portion of the file.
      - resource busy or locked
      - device or resource busy
      - text file busy
    meaning: Another process has the file or device open or locked.
    causes:
      - cause: A second instance is running.
        check: run `fuser -v <path>`, or `tasklist` on Windows.
      - cause: Backup or antivirus software has locked the file.
        check: the error clears without intervention.
      - cause: An executable was being overwritten while it was running. Stop it before replacing it.
        if: {text: [text file busy]}
    steps:
      - repair: Wait a minute for any backup or antivirus scan to finish, then retry.
        for: just-began
      - check: Find the process that is using the file.
        command: '@find-holder {.path}'
        expect: its name and PID. No output means that the file is free again.
        run-on: '{.at|the affected host}'
      - repair: If that process is not needed, stop it.
        warning: if it is the live instance, its connections will drop. Stop it cleanly, not with `kill -9`.

  - id: disk-full
    summary: no space left on device
    class: resource
    owner: self
    texts:
      - no space left on device
      - disk quota exceeded
      - disc quota exceeded
      - There is not enough space on the disk.
      - The disk is full.
    meaning: Writes fail while the file system is full, or the user's disk quota is exhausted.
    resolved-meaning: The file system was full, or the user's disk quota was exhausted.
    see-also: For file watches, this error refers to `fs.inotify.max_user_watches`, not disk space.
    causes:
      - cause: Logs, event files or database snapshots have filled the disk.
        check: run `df -h <dir>` and `du -xsh <dir>/* | sort -h`.
        if: {only-for: [controller]}
      - cause: Logs or other files have filled the disk.
        check: run `df -h <dir>` and `du -xsh <dir>/* | sort -h`.
        if: {except-for: [controller]}
      - cause: The file system has run out of inodes.
        check: run `df -i <path>`.
        if: {only-for: [linux]}
    steps:
      - check: Find the full file system and its largest directories.
        command: |-
          @df -h {.dir,.path}
          @df -i {.dir,.path}
          @du {.dir|the directory} | sort -h | tail -15
        expect: >-
          100% of the space or the inodes in use. Otherwise, a disk quota is exhausted. Without a path, `df -h` lists
          every file system.
        run-on: '{.at|the affected host}'
      - case: logs or database snapshots fill the disk
        repair: Trim old logs and move old snapshots to another host.
        command: sudo journalctl --vacuum-size=500M
        run-on: '{.at|the affected host}'
        warning: >-
          never delete the database or the Raft directory. Trimming deletes the oldest log entries, so first export
          any that you need.
        if: {only-for: [controller]}
        risky: true
      - case: logs or other files that you no longer need fill the disk
        repair: Delete them.
        run-on: '{.at|the affected host}'
        warning: never delete an identity file, a private key or a .db file.
        if: {except-for: [controller]}
        risky: true
      - case: otherwise
        repair: Enlarge the volume or the quota.
      - confirm: Confirm that the process has recovered.
        command: '@log-last {.unit|the systemd unit of the process} 50'
        expect: no new errors about space or corrupt files. If the process has exited, start it.
        run-on: '{.at|the affected host}'
      - prevent: Rotate the logs, and alert on low disk space.

  - id: read-only
    summary: read-only file system
    class: resource
    owner: self
    texts:
      - read-only file system
      - The media is write protected.
    meaning: The path is on a volume that cannot be written to.
    resolved-meaning: The path was on a volume that could not be written to.
    causes:
      - cause: A container mount or systemd sandbox makes the path read-only.
        check: run `findmnt -O ro` and `systemctl show <unit> -p ProtectSystem -p ReadWritePaths`.
        if: {only-for: [linux]}
      - cause: The kernel remounted the volume read-only after disk errors.
        check: run `dmesg | grep -i 'remounting filesystem'`.
        if: {only-for: [linux]}
    steps:
      - investigate: Check the kernel log for disk errors, and list the read-only mounts.
        command: |-
          @show-disk-errors;
          findmnt -O ro
        expect: no disk errors if a mount option or a systemd sandbox is the cause.
        run-on: '{.at|the affected host}'
        if: {only-for: [linux]}
      - case: there are disk errors
        repair: Stop the process, copy its data elsewhere, replace the disk and start it again.
        command: '@stop {.unit|the systemd unit of the process}'
        run-on: '{.at|the affected host}'
        warning: >-
          stopping drops the process's connections. Do not remount the volume read-write until the data is safely
          copied.
        if: {only-for: [controller, router]}
      - case: there are disk errors
        repair: Copy the identity files elsewhere, and then repair or replace the disk.
        if: {except-for: [controller, router]}
      - case: there are no disk errors
        repair: >-
          Configure a writable path, mount this one read-write, or add it to the unit's `ReadWritePaths`. Then restart
          the process.
        command: '@change-unit'
        run-on: '{.at|the affected host}'
        warning: restarting drops its connections.

  - id: disk-error
    summary: disk I/O error
    class: resource
    owner: self
    texts:
      - input/output error
      - i/o error
      - structure needs cleaning
      - Data error (cyclic redundancy check).
      - stale NFS file handle
      - stale file handle
    meaning: A read or write failed on a disk or network file system.
    see-also: '`i/o timeout` is a network error; see `timed-out`.'
    causes:
      - cause: A physical or virtual disk is failing.
        check: run `dmesg` and `smartctl -a <device>`.
      - cause: A network file system was disconnected or remounted.
        check: run `findmnt -T <path>`.
    steps:
      - investigate: Check the system log for disk errors.
        command: |-
          sudo dmesg | tail -50
          @show-mount {.path}
        expect: errors that name the disk or the network file system of that path.
        run-on: '{.at|the affected host}'
      - repair: Stop the process, and copy its data to a healthy disk.
        command: |-
          @stop {.unit|the systemd unit of the process} &&
          @back-up-data {.datadir|the data directory} {.other-disk}
        run-on: '{.at|the affected host}'
        warning: >-
          stopping drops the controller's connections. Do not repair the file system before making this copy; a repair
          can delete corrupt files.
        cluster-warning: In a cluster, confirm first that the remaining voters have quorum.
        if: {only-for: [controller]}
      - repair: Stop the process, and copy its data to a healthy disk.
        command: |- # not @back-up-data, whose form for Kubernetes mounts a controller's volume
          @stop {.unit|the systemd unit of the process} &&
          sudo cp -aHv {.datadir|the data directory} {.other-disk}/
        run-on: '{.at|the affected host}'
        warning: >-
          stopping drops its connections. Do not repair the file system before making this copy; a repair can delete
          corrupt files.
        if: {except-for: [controller]}
      - repair: >-
          Test the disk and replace it if it is failing. Then start the process, keeping its data off network file
          systems.

  - id: too-many-open-files
    summary: too many open files
    class: resource
    owner: self
    texts:
      - too many open files
      - too many open files in system
      - file table overflow
      - Too many open sockets.
    meaning: The process reached its file descriptor limit, at which it cannot open or accept connections.
    resolved-meaning: The process reached its file descriptor limit, so it could not open or accept connections.
    see-also: '`in system` and `file table overflow` refer to the host-wide limit; see `sysctl fs.file-nr`.'
    causes:
      - cause: The limit is too low for the number of clients.
        check: compare `grep "open files" /proc/<pid>/limits` with `ls /proc/<pid>/fd | wc -l`.
      - cause: Connections are leaking, so the count only grows.
        check: run `ss -tnp | grep <pid>`.
      - cause: If the error is about file watches, `fs.inotify.max_user_instances` is too low.
        check: run `sysctl fs.inotify`.
        if: {only-for: [linux]}
    steps:
      - repair: Raise the limit. For a container, set its `nofile` ulimit instead.
        command: '@set-open-files {.unit|the systemd unit of the process} 262144'
        run-on: '{.at|the affected host}'
        if: {only-for: [linux]}
      - repair: Restart the process, which frees its descriptors and applies any new limit.
        command: '@restart {.unit|the systemd unit of the process}'
        run-on: '{.at|the affected host}'
        warning: restarting drops all of its connections.
      - confirm: >-
          Confirm that the connections that failed now succeed. Then count the descriptors, now and in a few hours.
          `pgrep -a ziti` shows the PID.
        command: sudo ls /proc/{.pid|the process ID}/fd | wc -l
        expect: a number that levels off. If it only grows, connections are leaking.
        run-on: '{.at|the affected host}'
      - prevent: Raise the limit. For a container, set its `nofile` ulimit instead.
        command: '@set-open-files {.unit|the systemd unit of the process} 262144'
        run-on: '{.at|the affected host}'
        if: {only-for: [linux]}
        for: resolved

  - id: file-watch-limit
    summary: inotify limit reached
    class: resource
    owner: self
    texts:
      - could not enable file watching%stoo many open files
      - could not enable file watching%sno space left on device
    meaning: The kernel limits the inotify instances and watches of each user.
    steps:
      - prevent: Check the inotify limits, and raise them with `sysctl -w`.
        command: sysctl fs.inotify.max_user_instances fs.inotify.max_user_watches
        run-on: '{.at|the affected host}'
        if: {only-for: [linux]}

  - id: no-memory
    summary: out of memory or system resources
    class: resource
    owner: self
    texts:
      - cannot allocate memory
      - no buffer space available
      - not enough memory
      - resource temporarily unavailable
      - Not enough memory resources are available to process this command.
      - Not enough storage is available to process this command.
      - An operation on a socket could not be performed because the system lacked sufficient buffer space or because a queue was full.
    meaning: The system ran out of memory, network buffers or process slots.
    resolved-meaning: The system ran out of memory, network buffers or process slots.
    causes:
      - cause: The host is low on memory, or the process has reached its memory limit.
        check: run `free -m` and `journalctl -k | grep -i 'out of memory'`.
      - cause: A network buffer or table was full, as when traffic exceeds what an interface or tun device can queue.
        check: the errors come in bursts.
        if: {text: [buffer space]}
      - cause: Windows also reports this error when its ephemeral ports are exhausted.
        check: run `netstat -ano | find /c "TCP"`.
        if: {text: [connectex], only-for: [windows]}
      - cause: The user or container has reached its process limit.
        check: run `systemctl show <unit> -p TasksMax -p TasksCurrent`.
        if: {text: [fork/exec … resource temporarily unavailable], only-for: [linux]}
    steps:
      - investigate: Check free memory, the largest processes and any OOM kills.
        command: |-
          free -m
          ps aux --sort=-rss | head
          sudo journalctl -k | grep -i 'out of memory'
        expect: little available memory if the host is short of it. Otherwise, the process reached a limit of its own.
        run-on: '{.at|the affected host}'
        if: {only-for: [linux]}
      - repair: Add memory or stop unneeded processes.
        warning: stopping a process disconnects its users. Do not stop a process just because it is large.
      - repair: If the host has enough, raise the service's `MemoryMax` or `TasksMax`, or the container's limit.
        if: {only-for: [linux]}

  - id: message-too-long
    summary: UDP message too long
    owner: network
    texts:
      - {text: message too long, at-end: true}
      - A message sent on a datagram socket was larger than the internal message buffer or some other network limit, or the buffer used to receive a datagram into was smaller than the datagram itself.
    meaning: A datagram exceeded the maximum size and was dropped. The connection is still open.
    causes:
      - cause: A VPN has reduced the path MTU.
        check: run `ping -M do -s 1472 <host>`.
      - cause: An application is sending oversized datagrams.
        check: only one service is affected.
    steps:
      - check: Find the largest packet that gets through, working down from 1472 bytes.
        command: ping -M do -s 1472 {.host}
        expect: >-
          replies at 1472 if the path carries full-size packets. The largest size that works, plus 28, is its MTU.
        run-on: '{.at|the affected host}'
      - repair: Configure the application to send smaller datagrams.
