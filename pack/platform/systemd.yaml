version: 1

signatures:
  - id: service-start-limit
    title: The service was restarted too often and gave up
    category: deployment
    severity: critical
    vague: true
    program: deployment
    attempt: keep a program running
    texts:
      - Start request repeated too quickly. # systemd 252
      - Failed with result 'start-limit-hit' # systemd 252
    meaning: >-
      The service ended at once after each of its last starts. So systemd gave up and no longer starts it, even when the
      cause is gone. The cause is further up, in the lines of the first of these starts.
    causes:
      - cause: 'the service file was made by hand, without `RestartSec`: the limit is 5 starts in 10 seconds'
        check: systemctl show SERVICE -p RestartUSec -p StartLimitBurst
      - cause: somebody or a script started it several times in a row
        check: the packages of controller, router and tunneler wait 3 seconds between starts, and never get here by themselves
    steps:
      - do: 'Read why the program ended: the reason is in its own last lines, before those of systemd.'
        command: sudo journalctl -u {.service} -n 50 --no-pager
        machine: on the host
      - do: Fix that cause.
        machine: on the host
      - do: Let systemd forget the failures, and start the service.
        command: sudo systemctl reset-failed {.service} && sudo systemctl start {.service}
        machine: on the host
        danger: 'Do not raise the limit instead: the program would only fail more often.'

  - id: service-restarts-endlessly
    title: The service ends again and again
    category: deployment
    severity: error
    vague: true
    program: deployment
    attempt: keep a program running
    texts:
      - Scheduled restart job, restart counter is at %s # systemd 252
    normal: 'Once, when a member of a cluster has got a copy of the data: it ends on purpose and must be started again.'
    harmless:
      - {when: {text: {regex: 'restart counter is at [12]\b'}}}
    meaning: >-
      The program ended, and systemd starts it again. The number counts the restarts: one that grows every few seconds means
      that the program cannot start.
    causes:
      - cause: 'an error at each start: configuration, certificates, a port in use, rights'
        check: the last lines of the program before each `Main process exited`
      - cause: a single crash, or an end that the program wanted
        check: the number stays the same
    steps:
      - do: 'See whether the number still grows: run this twice, some seconds apart.'
        command: systemctl show {.service} -p NRestarts -p SubState
        machine: on the host
      - do: If it grows, read the last lines of the program before it ended.
        command: sudo journalctl -u {.service} -n 50 --no-pager
        machine: on the host
      - do: If they do not help and you have just upgraded or downgraded this controller, stop it until the cause is clear.
        command: sudo systemctl stop {.service}
        machine: on the host
        danger: >-
          Nobody can log in to this controller until then. If it keeps running, an old program on a newer database writes
          a full copy of it at each start, until the disk is full.

  - id: service-ended-with-error
    title: The program of the service ended with an error
    category: deployment
    severity: error
    vague: true
    program: deployment
    attempt: keep a program running
    texts:
      - Main process exited, code=exited, status=1/FAILURE # systemd 252
    harmless: # ziti-edge-tunnel ends with status 1 whenever it is stopped
      - {restart: 1m}
      - {stop: 10s}
    meaning: >-
      The program itself gave up. systemd does not know why; the reason is in the last lines that the program wrote before
      this one.
    causes:
      - cause: the last line of the program at level fatal, error or panic has the reason
    steps:
      - do: Read the last lines of the program.
        command: sudo journalctl -u {.service} -n 50 --no-pager
        machine: on the host

  - id: service-not-running
    title: The service did not start, or ended
    category: deployment
    severity: error
    vague: true
    program: deployment
    attempt: keep a program running
    texts:
      - Failed with result 'exit-code' # systemd 252
      - Failed to start ziti-%s.service # systemd 252
      - Failed to start OpenZiti # systemd before 249, with the units of the packages
      - Failed to start Ziti # systemd before 249, with the units of the packages
    harmless: # ziti-edge-tunnel ends with status 1 whenever it is stopped
      - {restart: 1m}
      - {stop: 10s}
    meaning: systemd only says that the program ended. Why is in the last lines that the program wrote before.
    steps:
      - do: Read the last lines of the program.
        command: sudo journalctl -u {.service} -n 50 --no-pager
        machine: on the host

  - id: service-ended-with-panic
    title: The program crashed (status 2 is no wrong argument)
    category: deployment
    severity: critical
    vague: true
    program: deployment
    attempt: keep a program running
    texts:
      - Main process exited, code=exited, status=2/INVALIDARGUMENT # systemd 252
    meaning: >-
      Controller, router or another Go program ended with a panic. systemd calls the number 2 INVALIDARGUMENT, which misleads:
      nothing is wrong with the arguments of the service.
    causes:
      - cause: >-
          an error in the configuration that makes the program panic: a wrong address, a missing certificate, a port that
          it may not use
        check: the line that begins with `panic:`
      - cause: a defect in the program
        check: '`nil pointer dereference`, `concurrent map`, and the functions below it'
    steps:
      - do: >-
          Find the line that begins with `panic:` or `fatal error:`. It has the reason; the lines below it only show the
          place in the program.
        command: sudo journalctl -u {.service} --no-pager -o cat | grep -nE '^(panic|fatal error):' | tail -5
        machine: on the host
      - do: If that line names a setting, a file or a port, correct it, and start again.
        command: sudo systemctl start {.service}
        machine: on the host
      - do: Otherwise save the log with all lines of the crash, and report it to github.com/openziti/ziti.
        command: sudo journalctl -u {.service} -o cat --since '1 hour ago' > crash.log
        machine: on the host
        danger: 'Read the log before you publish it: it names services, users and addresses.'

  - id: service-program-killed
    title: The program was killed from outside
    category: deployment
    severity: critical
    program: deployment
    attempt: keep a program running
    texts:
      - Main process exited, code=killed, status=9/KILL # systemd 252
    harmless:
      - {after: [service-did-not-stop-in-time, host-out-of-memory], within: 10s}
    meaning: Something killed the program; it could not save or close anything. Usually the system was out of memory.
    causes:
      - cause: the host was out of memory
        check: sudo journalctl -k | grep -i 'out of memory'
      - cause: it did not stop in time when the service was stopped or the host shut down
        check: '`timed out. Killing.` just before'
      - cause: somebody used `kill -9`
    steps:
      - do: See whether the system killed it because memory was short.
        command: sudo journalctl -k --since '1 day ago' | grep -iE 'out of memory|oom-kill'
        machine: on the host
      - do: See whether it runs again.
        command: systemctl status {.service}
        machine: on the host
    beside: '`A process of this unit has been killed by the OOM killer` proves the lack of memory.'

  - id: service-started
    title: The service was started
    category: deployment
    severity: info
    program: deployment
    attempt: keep a program running
    texts:
      - 'Started ziti-%s.service - %s' # systemd 252
      - Started OpenZiti Controller # systemd before 249, with the units of the packages
      - Started OpenZiti Router
    meaning: systemd started the program, for the first time or again.

  - id: host-out-of-memory
    title: The host was out of memory and killed the program
    category: deployment
    severity: critical
    program: deployment
    attempt: keep a program running
    texts:
      - A process of this unit has been killed by the OOM killer # systemd 252
      - Failed with result 'oom-kill' # systemd 252
      - 'Out of memory: Killed process %s (ziti' # Linux kernel
      - 'Memory cgroup out of memory: Killed process %s (ziti' # Linux kernel
    meaning: >-
      The memory of the host, or the limit set for the service or container, was used up, and the kernel killed the program.
      All connections through it are gone; the packages start it again after 3 seconds.
    causes:
      - cause: the host has too little memory, or another program takes it
        check: ps -eo pid,rss,comm --sort=-rss | head
      - cause: a limit on the service or container is too low
        check: '`Memory cgroup out of memory`; systemctl show SERVICE -p MemoryMax'
      - cause: the program needs more and more over days
        check: compare its memory over time
    steps:
      - do: Make sure that the program runs again, and see which programs use the memory.
        command: systemctl status {.service}; free -m; ps -eo pid,rss,comm --sort=-rss | head
        machine: on the host
      - do: If it was the limit of the service, raise `MemoryMax` below `[Service]`, and restart it.
        command: sudo systemctl edit {.service}
        machine: on the host
        danger: The restart cuts off the connections that run through this program.
      - do: Otherwise give the host more memory, or move the other program to another host.
        machine: on the host
      - do: >-
          If the memory of a controller or router grows by itself, save a memory profile of it before the next crash, and
          report it.
        command: ziti agent pprof-heap -o heap.pprof
        machine: on the host, as root; with several programs add `-t controller` or `-t router`

  - id: security-module-denied-selinux
    title: SELinux has stopped the program from doing something
    category: deployment
    severity: error
    program: deployment
    texts:
      - 'avc:  denied  { %s } for  pid=%s comm="ziti' # Linux audit
    normal: 'With `permissive=1`: then it was only logged, not forbidden.'
    harmless:
      - {when: {text: permissive=1}}
    meaning: >-
      The security rules of this system (SELinux) denied the program an access. The program itself then says `permission
      denied`, although owner and rights of the file are right.
    causes:
      - cause: a program or data in a home directory, which services may not use
        check: '`tcontext=` with user_home or admin_home'
      - cause: files that were moved there with `mv` and kept their old label
        check: ls -Z FILE
      - cause: a directory mounted into a container without `:Z`
        check: '`tcontext=` without container_file'
    steps:
      - do: 'See what was denied: `path` or `name` is the file, `tcontext` its label.'
        command: sudo ausearch -m avc -c ziti -ts today
        machine: on the host
      - do: Give the files of the package their proper labels.
        command: sudo restorecon -Rv /var/lib/ziti-controller /var/lib/ziti-router /opt/openziti /usr/bin/ziti
        machine: on the host
      - do: With a container add `:Z` to the volume, and create it again.
        command: docker compose up -d
        machine: on the host of the containers
        danger: '`:Z` relabels the whole directory for this one container: never use it on a home or system directory.'
    beside: Do not switch SELinux off for this.

  - id: security-module-denied-apparmor
    title: AppArmor has stopped the program from doing something
    category: deployment
    severity: error
    program: deployment
    texts:
      - apparmor="DENIED" operation="%s" %s comm="ziti # Linux audit
    normal: With `apparmor="ALLOWED"`.
    meaning: >-
      The security rules of this system (AppArmor) denied the program an access. The program itself then says `permission
      denied`.
    causes:
      - cause: it runs in a container with the standard profile
        check: '`profile="docker-default"`'
      - cause: it runs under a profile of its own, as with snap
        check: '`profile=` in the line'
    steps:
      - do: See what was denied, and by which profile.
        command: sudo journalctl -k | grep apparmor= | grep ziti | tail
        machine: on the host
      - do: >-
          If it is `docker-default`, see whether the container lacks a right that the vendor's compose file gives, such as
          NET_ADMIN or `privileged`.
        machine: on the host of the containers
        danger: Give such rights to the tunneler or router only, not to other containers.
