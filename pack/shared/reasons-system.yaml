version: 1

reasons:
  - id: permission-denied
    because: the program has no right to do this
    whose: self
    texts:
      - permission denied
      - operation not permitted
      - Access is denied.
    meaning: The user that the program runs as may not do this.
    beside: With `connect` or a UDP `write` on Linux it is a rule of the local firewall.
    causes:
      - cause: 'with `open` or `mkdir`: the file or a directory above it belongs to another user, often after a command as root'
        check: namei -l PATH; systemctl show SERVICE -p User
      - cause: 'with `listen` and a port below 1024: the right to it is missing'
        check: systemctl show SERVICE -p AmbientCapabilities
      - cause: 'with tun, routes or DNS: the program needs administrator rights'
        check: it works when the service manager starts it; a start by hand as root leaves files that the service cannot read
      - cause: SELinux or AppArmor
        check: ausearch -m avc -ts recent; journalctl -k | grep -i apparmor
    steps:
      - do: See who owns the file and the directories above it, and under which user the service runs.
        command: sudo namei -l {.path}; systemctl show {.service} -p User -p AmbientCapabilities
        machine: on {.at|the host that wrote the line}
      - do: 'With a file: give it to that user.'
        command: 'sudo chown {.user|the user name}: {.path}'
        machine: on {.at|the host that wrote the line}
        danger: Change only the files of this program, no directory of the system. Do not make a key readable for everybody.
      - do: >-
          With a port below 1024: give the service the right to it, with `AmbientCapabilities=CAP_NET_BIND_SERVICE` below
          `[Service]`, and restart it.
        command: sudo systemctl edit {.service}
        machine: on {.at|the host that wrote the line}
        danger: >-
          If a line `AmbientCapabilities` exists already, keep what it has. The restart cuts off the connections that run
          through this program.

  - id: no-such-file
    because: a file or directory is missing
    whose: operator
    texts:
      - no such file or directory
      - The system cannot find the file specified.
      - The system cannot find the path specified.
      - file does not exist
    meaning: There is nothing at this path.
    beside: '`dial unix PATH: …` is a socket: the program that owns it is not running.'
    causes:
      - cause: a relative path, and the service starts in another directory
        check: systemctl show SERVICE -p WorkingDirectory
      - cause: 'the file was never made: enrolment or bootstrap did not finish'
        check: ls -l DIR
      - cause: 'in a container: the volume is not mounted there'
        check: docker inspect CONTAINER
    steps:
      - do: See which files exist, and in which directory the service looks.
        command: sudo ls -la {.dir|the directory}; systemctl show {.service} -p WorkingDirectory
        machine: on {.at|the host that wrote the line}
      - do: If the file is somewhere else, write its full path into the configuration.
        machine: on {.at|the host that wrote the line}
      - do: If it existed before, restore it from a backup.
        danger: 'A lost private key cannot be made again: look for a copy before you enrol again.'
      - do: 'If it never existed, finish the enrolment or bootstrap: an empty file does not help.'

  - id: wrong-kind-of-path
    because: there is a directory instead of a file
    whose: operator
    texts:
      - {text: is a directory, end: true}
      - illegal operation on a directory
      - {text: not a directory, end: true}
    meaning: >-
      The path leads to a directory, and a file was expected. `not a directory` is the reverse: a part of the path is a file.
    causes:
      - cause: 'in a container: the file to mount did not exist on the host, so Docker made an empty directory of that name'
        check: ls -ld PATH on the host of the container
      - cause: the setting names the directory instead of the file in it
        check: the path in the text
    steps:
      - do: See what is at this path.
        command: ls -ld {.path}; ls -la {.path}
        machine: on the host that wrote the line; with a container on its host
      - do: >-
          If Docker made an empty directory, stop the container, remove the directory, put the file there and create the
          container again.
        command: rmdir {.path}
        machine: on the host of the container
        danger: >-
          Use `rmdir` and not `rm -r`: it removes only an empty directory. Data in the container outside its volumes is
          lost when it is created again.
      - do: Otherwise correct the path in the configuration.

  - id: already-exists
    because: it already exists
    whose: self
    texts:
      - {text: file exists, end: true}
      - file already exists
      - Cannot create a file when that file already exists.
    meaning: 'The program wanted to create something that already exists: a file, a directory, a route or a network device.'
    causes:
      - cause: the program was started twice
        check: pgrep -af ziti
      - cause: left over from a run that was killed
        check: the date of the file; ip route
    steps:
      - do: See whether the program runs twice.
        command: pgrep -af ziti
        machine: on {.at|the host that wrote the line}
      - do: 'If the line is about an identity file, use that file: the enrolment was done before.'
      - do: If it is another file that is left over, move it away, and try again.
        command: mv -n {.path} {.path}.old
        machine: on {.at|the host that wrote the line}
        danger: 'Do not delete or overwrite it: it may hold the only private key of an identity, or a database.'

  - id: program-missing
    because: a program that it needs is not installed
    whose: self
    texts:
      - executable file not found in $PATH
      - executable file not found in %PATH%
    meaning: This program calls another one, and that is not installed or not in the search path of the service.
    causes:
      - cause: it is not installed, as in small containers
        check: command -v NAME
      - cause: the service has a shorter search path than your shell
        check: systemctl show SERVICE -p Environment
    steps:
      - do: 'See whether it is installed: its name is in quotes after `exec:`.'
        command: command -v {.name}
        machine: on the host or in the container that wrote the line
      - do: If not, install the package that has it, and restart this program.
        danger: The restart cuts off the connections that run through this program.

  - id: file-in-use
    because: another program is using the file
    whose: self
    texts:
      - The process cannot access the file because it is being used by another process.
      - The process cannot access the file because another process has locked a portion of the file.
      - resource busy or locked
      - device or resource busy
      - text file busy
    meaning: Another process uses the file or device.
    causes:
      - cause: a second instance of the program
        check: 'tasklist, or: fuser -v PATH'
      - cause: backup or virus protection
        check: it ends after a while
      - cause: '`text file busy`: somebody tried to overwrite a program while it runs'
        check: stop it first
    steps:
      - do: 'Wait a minute and try again: a backup or virus protection releases the file by itself.'
      - do: If it stays, find out which program uses the file.
        command: sudo fuser -v {.path}
        machine: on {.at|the host that wrote the line}
      - do: End that program only if nobody needs it.
        danger: >-
          It may be the instance in service: then its connections are cut off. Stop it in the ordinary way, not with `kill
          -9`.

  - id: disk-full
    because: the disk is full
    whose: self
    texts:
      - no space left on device
      - disk quota exceeded
      - disc quota exceeded
      - There is not enough space on the disk.
      - The disk is full.
    meaning: The volume with this file is full, or the user has used up a quota.
    beside: In lines about watching files it is the limit `fs.inotify.max_user_watches`, not the disk.
    causes:
      - cause: logs, event files, or copies of the database
        check: df -h PATH; du -xsh DIR/* | sort -h
      - cause: 'many small files: no inodes are left'
        check: df -i PATH
    steps:
      - do: See which volume is full, and what fills it.
        command: df -h {.path}; df -i {.path}; sudo du -xh --max-depth=2 {.dir|the directory} | sort -h | tail -15
        machine: on {.at|the host that wrote the line}
      - do: 'Free some space: delete old logs, and move old copies of the database to another machine.'
        command: sudo journalctl --vacuum-size=500M
        machine: on {.at|the host that wrote the line}
        danger: >-
          Never delete the database or the raft directory. The command deletes the oldest log lines: first save those that
          you still need to find the cause.
      - do: See whether the program runs again, and whether the files that it was writing are complete.
        command: systemctl status {.service}; sudo journalctl -u {.service} -n 50
        machine: on {.at|the host that wrote the line}

  - id: read-only
    because: that disk or directory is read-only
    whose: self
    texts:
      - read-only file system
      - The media is write protected.
    meaning: The volume can only be read.
    causes:
      - cause: a container or systemd unit that protects the path
        check: findmnt -T PATH; systemctl show SERVICE -p ProtectSystem -p ReadWritePaths
      - cause: the system made the volume read-only after disk errors
        check: dmesg | grep -i "remount\|i/o error"
    steps:
      - do: See whether the system made the volume read-only after disk errors.
        command: sudo dmesg | grep -i "remount\|i/o error"; findmnt -T {.path}
        machine: on {.at|the host that wrote the line}
      - do: If there are disk errors, stop the program, copy its data to another disk, and replace this one.
        command: sudo systemctl stop {.service}
        machine: on {.at|the host that wrote the line}
        danger: Connections through this program are cut off. Do not make the volume writable again before the copy is safe.
      - do: 'If there are none, the service or container may not write there: let it write to a path that is allowed.'
        command: systemctl show {.service} -p ProtectSystem -p ReadWritePaths
        machine: on {.at|the host that wrote the line}

  - id: disk-error
    because: the disk could not be read or written
    whose: self
    texts:
      - input/output error
      - i/o error
      - structure needs cleaning
      - Data error (cyclic redundancy check).
      - stale NFS file handle
      - stale file handle
    meaning: The disk or network drive could not read or write.
    beside: '`i/o timeout` is the network, see `timed-out`.'
    causes:
      - cause: a failing disk or virtual disk
        check: dmesg; smartctl -a DEVICE
      - cause: a network drive that was lost or mounted again
        check: findmnt -T PATH
    steps:
      - do: See what the system says about the disk.
        command: sudo dmesg | tail -50; findmnt -T {.path}
        machine: on {.at|the host that wrote the line}
      - do: Stop the program.
        command: sudo systemctl stop {.service}
        machine: on {.at|the host that wrote the line}
        danger: >-
          Connections through this program are cut off. If it is a controller in a cluster, more than half of the voters
          must keep running without it.
      - do: Copy its data to another disk before anything else.
        command: sudo cp -a {.datadir|the directory of cluster.dataDir} {.other-disk}/
        machine: on {.at|the host that wrote the line}
        danger: 'Do not repair the file system before this copy is made: a repair can remove damaged files.'
      - do: Then check the disk, and replace it if it is failing. Do not keep the database on network drives.

  - id: too-many-open-files
    because: too many files and connections are open
    whose: self
    texts:
      - too many open files
      - too many open files in system
      - file table overflow
      - Too many open sockets.
    meaning: The process has reached its limit of open files and connections. It can accept no new clients.
    beside: '`in system` and `file table overflow` are about the whole host: `sysctl fs.file-nr`.'
    causes:
      - cause: the limit is low for so many clients
        check: grep "open files" /proc/PID/limits; ls /proc/PID/fd | wc -l
      - cause: 'connections that are never closed: the number only grows'
        check: ss -tnp | grep PID
      - cause: 'in lines about watching files: `fs.inotify.max_user_instances`'
        check: sysctl fs.inotify
    steps:
      - do: Compare the limit with what is open.
        command: sudo grep "open files" /proc/{.pid|the process id}/limits; sudo ls /proc/{.pid|the process id}/fd | wc -l
        machine: on {.at|the host that wrote the line}
      - do: 'Raise the limit of the service: write `LimitNOFILE=262144` below `[Service]`.'
        command: sudo systemctl edit {.service}
        machine: on {.at|the host that wrote the line}
      - do: Restart the service, so that it uses the new limit.
        command: sudo systemctl restart {.service}
        machine: on {.at|the host that wrote the line}
        danger: All connections through this program are cut off and come back at once.
      - do: Count again after some hours. If the number only grows, find out what opens the connections.
        command: sudo ss -tnp | grep pid={.pid|the process id}
        machine: on {.at|the host that wrote the line}

  - id: no-memory
    because: the system has no memory left for it
    whose: self
    texts:
      - cannot allocate memory
      - no buffer space available
      - not enough memory
      - resource temporarily unavailable
      - Not enough memory resources are available to process this command.
      - Not enough storage is available to process this command.
      - An operation on a socket could not be performed because the system lacked sufficient buffer space or because a queue was full.
    meaning: The system has no memory left, or no space for more network data or processes.
    causes:
      - cause: the host or container is short of memory
        check: free -m; journalctl -k | grep -i oom
      - cause: '`buffer space`: more data than the network card or tun device takes'
        check: it comes in bursts
      - cause: '`buffer space` with `connectex` on Windows: no free local port is left'
        check: netstat -ano | find /c "TCP"
      - cause: '`fork/exec … resource temporarily unavailable`: the user or the container may start no more processes'
        check: systemctl show SERVICE -p TasksMax -p TasksCurrent
    steps:
      - do: See how much memory is free, and which programs use it.
        command: free -m; ps aux --sort=-rss | head; sudo journalctl -k | grep -i oom
        machine: on {.at|the host that wrote the line}
      - do: Give the host or container more memory, or end what takes it and is not needed.
        danger: >-
          If you end a program, everybody who uses it is cut off. Do not end a controller or router only because it is
          large.

  - id: message-too-long
    because: a packet was too large for the network
    whose: network
    texts:
      - {text: message too long, end: true}
      - A message sent on a datagram socket was larger than the internal message buffer or some other network limit, or the buffer used to receive a datagram into was smaller than the datagram itself.
    meaning: A UDP packet is larger than the network allows. It was lost; the connection itself is still open.
    causes:
      - cause: a VPN
        check: ping -M do -s 1400 HOST
      - cause: an application sends UDP packets that are too large
        check: it happens with this service only
    steps:
      - do: 'See which size gets through: start with 1400 and go down.'
        command: ping -M do -s 1400 {.host}
        machine: on {.at|the host that wrote the line}
      - do: Let the application send smaller packets.
