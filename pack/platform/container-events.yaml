# Container starts, stops and kills in Docker's events, and the status that zlog collect and docs/collecting.md ask for.
version: 1

signatures:
  - id: container-killed-for-memory
    title: Container was OOM-killed
    headline: "{subject} was OOM-killed in its container"
    resolved-headline: "{subject} was OOM-killed in its container, and has restarted"
    class: resource
    category: deployment
    severity: critical
    program: deployment
    operation: stay running
    texts:
      - 'container oom %sopenziti/%s' # moby 27 daemon/monitor.go
      - '"OOMKilled": true' # docker inspect
      - container was OOM-killed # earlier versions of zlog collect
      - 'container has status %s (oomKilled=true %s)'
    capture:
      last-status: {field: msg, regex: 'has status (\w+) '}
      running: {field: msg, regex: 'has status (running) '}
    meaning: >-
      The kernel killed {.unit|the process}, which exceeded the container's memory limit or the host's memory. All of its
      connections dropped.
    resolved-meaning: >-
      The kernel killed {.unit|the process}, which exceeded the container's memory limit or the host's memory. Its
      connections dropped.
    causes:
      - cause: The container's memory limit is too low.
        check: see its limit in `docker stats --no-stream`.
      - cause: The process is leaking memory.
        check: track `docker stats --no-stream` over several days.
      - {id: down, if: {text: ['has status exited']}}
      - {id: dead, if: {text: ['has status dead']}}
    steps:
      - restore: Start the container.
        command: docker start {.container}
        run-on: the host
        for: down
      - restore: Remove the container and create it again, because Docker cannot start a dead one.
        run-on: the host
        warning: removing the container deletes any data that is not in a volume.
        for: dead
      - check: Check the container's memory use and limit.
        command: docker stats --no-stream
        expect: a LIMIT below the host's memory if the container has its own. Usage that only grows suggests a leak.
        run-on: the host
      - prevent: >-
          Raise the service's `mem_limit` or, if it has none, add memory to the host. Then recreate the container.
        command: docker compose up -d
        run-on: the host, in the Compose file's directory
        warning: recreating the container drops its connections and deletes any data that is not in a volume.
      - confirm: Confirm that the container stays up.
        command: docker ps -a
        expect: a STATUS of `Up`, with a time that keeps growing.
        run-on: the host

  # Docker 24 and later clear the flag at each start (moby container/state.go), so the main process has survived.
  - id: container-process-killed-for-memory
    title: A process in a running container was OOM-killed
    category: deployment
    severity: warning
    program: deployment
    texts:
      - 'container has status running (oomKilled=true exitCode=0 restarts=0'
    capture:
      last-status: {field: msg, regex: 'has status (\w+) '}
    meaning: >-
      The container reached its memory limit, or the host ran out of memory. Docker does not record when, or which process
      the kernel killed. Its restart policy has not restarted the container.
    steps:
      - investigate: Find the process in the kernel log.
        command: sudo journalctl _TRANSPORT=kernel | grep -i 'out of memory'
        expect: a `Killed process` line with its name.
        run-on: the host
      - prevent: Raise the service's `mem_limit` in the Compose file, or add memory to the host.
    samples:
      match: ['{"level":"error","msg":"container has status running (oomKilled=true exitCode=0 restarts=0)"}']
      no-match: ['{"level":"error","msg":"container has status running (oomKilled=true exitCode=0 restarts=3)"}']

  - id: container-killed
    title: Container was killed with SIGKILL (exit code 137)
    resolved-headline: Container was killed with SIGKILL (exit code 137) and has restarted
    category: deployment
    severity: error
    program: deployment
    operation: stay running
    texts:
      - 'container die %sexitCode=137, %sopenziti/%s' # moby 27 daemon/monitor.go
    harmless:
      - {stop: 15s}
      - {after: [container-told-to-end, container-killed-for-memory], within: 15s}
    capture:
      container: {field: msg, regex: '[ (]name=([\w.-]+)'}
    meaning: The process was terminated externally, with no chance to shut down cleanly.
    resolved-meaning: The process was terminated externally, and its connections dropped without a clean shutdown.
    causes:
      - cause: The host ran out of memory.
        check: run `sudo journalctl -k | grep -i 'out of memory'`.
      - cause: The process did not exit within 10 seconds of a stop request.
        check: a `container kill` event comes just before.
    steps:
      - investigate: Check the kernel log for an OOM kill.
        command: sudo journalctl _TRANSPORT=kernel | grep -i 'out of memory'
        expect: a `Killed process` line at that time. Without one, a user or a stop timeout probably sent the signal.
        run-on: the host
      - case: the OOM killer ended the process
        prevent: Raise the service's `mem_limit` in the Compose file, or add memory to the host.
      - case: the container was being stopped
        prevent: Raise the service's `stop_grace_period` in the Compose file.
      - confirm: Confirm that the container is running again.
        command: docker ps -a
        expect: a STATUS of `Up`. Otherwise, start it with `docker start <container>`.
        run-on: the host

  - id: container-not-running
    title: Container exited and is not running
    headline: "{subject} is not running: its container has exited"
    resolved-headline: "{subject} was not running after its container exited"
    category: deployment
    severity: critical
    symptom: true
    program: deployment
    operation: stay running
    effect: service-exited
    texts:
      - 'container has status exited (oomKilled=false %s)'
      - 'container has status restarting (oomKilled=false %s)'
      - 'container has status restarting (oomKilled=false exitCode=0 restarts=%s)' # outranks container-restarted
      - 'container has status dead (oomKilled=false %s)'
    capture:
      last-status: {field: msg, regex: 'has status (\w+) '}
      code: {field: msg, regex: 'exitCode=(\d+)'}
    harmless: [{stop: 2m}] # a stop may run past its grace period
    meaning: Docker reports exit code {code}.
    resolved-meaning: Docker reported exit code {code}.
    causes:
      - cause: A user, a script or the OOM killer sent SIGKILL.
        check: run `sudo journalctl -k | grep -i 'out of memory'`.
        if: {text: [exitCode=137]}
      - cause: '`docker stop` timed out, as it does if the 2.0 controller image has `ZITI_PWD` set.'
        if: {text: [exitCode=137]}
      - cause: The process failed for the reason in its last messages.
        if: {not-text: [exitCode=137]}
      - cause: The host or Docker stopped abruptly.
        if: {text: [exitCode=255]}
      - {id: down, if: {text: ['has status exited']}}
      - {id: dead, if: {text: ['has status dead']}}
    steps:
      - investigate: Read the end of the container's log.
        command: docker logs --tail 50 {.container}
        expect: an error just before the exit, unless the process was killed.
        run-on: the host
      - repair: Start the container, unless it is meant to stay down.
        command: docker start {.container}
        run-on: the host
        warning: a controller that was removed from its cluster must stay stopped.
        for: down
      - repair: Remove the container and create it again, because Docker cannot start a dead one.
        run-on: the host
        warning: removing the container deletes any data that is not in a volume.
        for: dead
      - confirm: Confirm that the container stays up.
        command: docker ps -a
        expect: a STATUS of `Up`, with a time that keeps growing.
        run-on: the host
    samples:
      match: ['{"level":"error","msg":"container has status exited (oomKilled=false exitCode=137 restarts=0)"}']
      no-match: ['{"level":"error","msg":"container has status running (oomKilled=false exitCode=0 restarts=3)"}']

  - id: container-never-started
    title: Container was created, but failed to start
    category: deployment
    severity: critical
    symptom: true
    program: deployment
    operation: stay running
    texts:
      - 'container has status created (oomKilled=false %s)'
    unless:
      - {msg: 'exitCode=0 '}
    capture:
      last-status: {field: msg, regex: 'has status (\w+) '}
    meaning: Docker could not start the process, so the container has no log.
    causes:
      - cause: A published port is taken, or a mount, a device or the command is missing.
        check: read the error that Docker recorded.
    steps:
      - check: Read the error that Docker recorded.
        command: docker inspect {.container} | @search Error
        expect: the reason. Pass it to `zlog explain` for its repair.
        run-on: the host
      - repair: Correct that in the Compose file or on the host, and start the container.
        command: docker compose up -d
        run-on: the host, in the Compose file's directory
      - confirm: Confirm that the container stays up.
        command: docker ps -a
        expect: a STATUS of `Up`, with a time that keeps growing.
        run-on: the host
    samples:
      match: ['{"level":"error","msg":"container has status created (oomKilled=false exitCode=128 restarts=0)"}']
      no-match: ['{"level":"error","msg":"container has status created (oomKilled=false exitCode=0 restarts=0)"}']

  - id: container-stopped
    title: Container was stopped
    category: deployment
    severity: info
    program: deployment
    effect: stopped
    texts:
      - 'container has status %s (oomKilled=false exitCode=130 restarts=%s)'
      - 'container has status %s (oomKilled=false exitCode=143 restarts=%s)'
    capture:
      last-status: {field: msg, regex: 'has status (\w+) '}
    meaning: Exit codes 130 and 143 follow SIGINT and SIGTERM, with which a process is asked to stop.
    samples:
      match: ['{"level":"error","msg":"container has status exited (oomKilled=false exitCode=143 restarts=0)"}']

  # The count has no age, so it only corroborates exits that the log shows.
  - id: container-restarted
    title: Docker restarted the container after it exited
    category: deployment
    severity: info
    program: deployment
    texts:
      - 'container has status running (oomKilled=false %s)'
      - 'container has status %s (oomKilled=false exitCode=0 restarts=%s)'
    capture:
      last-status: {field: msg, regex: 'has status (\w+) '}
      restarts: {field: msg, regex: 'restarts=(\d+)'}
    meaning: Docker counts only the restarts by its restart policy, and not those by a command.
    samples:
      match: ['{"level":"error","msg":"container has status running (oomKilled=false exitCode=0 restarts=3)"}']

  - id: container-started
    title: Container started
    category: deployment
    severity: info
    program: deployment
    operation: stay running
    texts:
      - 'container start %sopenziti/%s' # moby 27 daemon/start.go
    meaning: Docker started or restarted the container.

  - id: container-told-to-end
    title: Container received a stop signal
    category: deployment
    severity: info
    program: deployment
    texts:
      - 'container kill %sopenziti/%ssignal=%s' # moby 27 daemon/kill.go
    meaning: Docker signaled the process, as it does for `docker stop`.

  - id: container-ended-with-error
    title: Container exited with an error
    category: deployment
    severity: error
    program: deployment
    texts:
      - 'container die %sexitCode=1, %sopenziti/%s' # moby 27 daemon/monitor.go
      - 'container die %sexitCode=2, %sopenziti/%s' # moby 27 daemon/monitor.go
    harmless:
      - {stop: 15s}
      - {after: [container-told-to-end], within: 15s}
    capture:
      container: {field: msg, regex: '[ (]name=([\w.-]+)'}
    meaning: Exit code 1 indicates a fatal error, and 2 a crash.
    causes:
      - cause: The process failed for the reason in its last fatal, error or panic message.
    steps:
      - investigate: Read the end of the container's log.
        command: docker logs --tail 50 {container}
        expect: an error just before the exit. Pass those lines to zlog for its repair.
        run-on: the host
      - confirm: After that repair, confirm that the container stays up.
        command: docker ps -a
        expect: the status `Up` after a minute.
        run-on: the host
