version: 1

signatures:
  - id: container-killed-for-memory
    title: The container was killed for using too much memory
    category: deployment
    severity: critical
    program: deployment
    attempt: keep a program running
    texts:
      - 'container oom %sopenziti/%s' # moby 27 daemon/monitor.go
    meaning: >-
      The program used more memory than its container may, or than the host has, and the kernel killed it. All connections
      through it are gone.
    causes:
      - cause: the limit of the container is too low
        check: docker inspect CONTAINER | grep '"Memory"'
      - cause: the program needs more and more over days
        check: docker stats --no-stream
    steps:
      - do: See that it runs again, and what it uses.
        command: docker ps; docker stats --no-stream
        machine: on the host
      - do: Raise `mem_limit` of the service, or take it out, and start the container anew.
        command: docker compose up -d
        machine: on the host, in the folder of the compose file
        danger: 'The container is exchanged: connections through it end once more.'

  - id: container-killed
    title: The container was killed from outside
    category: deployment
    severity: error
    program: deployment
    attempt: keep a program running
    texts:
      - 'container die %sexitCode=137, %sopenziti/%s' # moby 27 daemon/monitor.go
    harmless:
      - {stop: 15s}
      - {after: [container-told-to-end, container-killed-for-memory], within: 15s}
    meaning: Something ended the program by force (status 137 is 128 and signal 9, KILL); it could not save or close anything.
    causes:
      - cause: the host was out of memory
        check: sudo journalctl -k | grep -i 'out of memory'
      - cause: it did not end within 10 seconds when it was told to
        check: '`container kill` just before'
    steps:
      - do: Read the last lines of the program.
        command: docker logs --tail 50 {.container}
        machine: on the host
      - do: See whether it runs again.
        command: docker ps -a
        machine: on the host

  - id: container-started
    title: The container was started
    category: deployment
    severity: info
    program: deployment
    attempt: keep a program running
    texts:
      - 'container start %sopenziti/%s' # moby 27 daemon/start.go
    meaning: Docker started the program, for the first time or again.

  - id: container-told-to-end
    title: Somebody stopped the container
    category: deployment
    severity: info
    program: deployment
    texts:
      - 'container kill %sopenziti/%ssignal=%s' # moby 27 daemon/kill.go
    meaning: Docker sent the program a signal, as `docker stop` does.

  - id: container-ended-with-error
    title: The program in the container ended with an error
    category: deployment
    severity: error
    program: deployment
    texts:
      - 'container die %sexitCode=1, %sopenziti/%s' # moby 27 daemon/monitor.go
      - 'container die %sexitCode=2, %sopenziti/%s' # moby 27 daemon/monitor.go
    harmless:
      - {stop: 15s}
      - {after: [container-told-to-end], within: 15s}
    meaning: The program itself gave up (status 1), or crashed (status 2). The reason is in its last lines.
    causes:
      - cause: the last line of the program at level fatal, error or panic has the reason
    steps:
      - do: Read the last lines of the program.
        command: docker logs --tail 50 {.container}
        machine: on the host
