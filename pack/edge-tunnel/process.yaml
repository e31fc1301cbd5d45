version: 1

signatures:
  - id: tunneler-control-folder-of-another-user
    title: The directory of the tunneler's sockets belongs to another user
    category: clients
    severity: warning
    program: edge-tunnel
    texts: # no attempt: why this user lacks the right to do it says nothing
      - 'failed to set ownership of %s to %s:%s: %s (errno=%s)' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/ziti-edge-tunnel.c, from 0.21.0
      - 'failed to set permissions of %s to %s: %s (%s)' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/ziti-edge-tunnel.c, from 0.21.0
      - IPC socket path '%s' is not a directory # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/ziti-edge-tunnel.c, from 0.21.0
    capture:
      folder: {field: msg, regex: "(?:ownership of|permissions of|socket path) '?(/[^ ']+)"}
      owner: {field: msg, regex: 'ownership of \S+ to (\d+:\d+)'}
    normal: In a container where nobody uses the commands.
    meaning: >-
      Another user created the directory for the tunneler's sockets, and the tunneler cannot use it. Services work, but
      commands like `ziti-edge-tunnel tunnel_status` and the desktop client cannot connect to it.
    causes:
      - cause: 'somebody started the tunneler by hand as root: the directory now belongs to root'
        check: ls -ld {folder}
    steps:
      - do: See whom the directory belongs to.
        command: ls -ld {folder}
        machine: on the client
      - do: Give it to the tunneler's own user.
        command: sudo chown -R {owner} {folder}
        machine: on the client
        danger: This directory only. It contains nothing but sockets.
      - do: Restart the tunneler through its service, and do not start it by hand as root.
        command: sudo systemctl restart ziti-edge-tunnel
        machine: on the client (Linux package)
        danger: All connections through this tunneler are cut, those of its other identities too.

  - id: tunneler-no-control-socket
    title: Commands and the desktop client cannot reach the tunneler
    category: clients
    severity: warning
    vague: true
    program: edge-tunnel
    attempt: start a tunneler
    texts:
      - local '%s' group not found. # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/ziti-edge-tunnel.c, from 0.21.0
      - One or more socket servers did not properly start. # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/ziti-edge-tunnel.c, from 0.21.0
      - 'Cannot create socket directory ''%s'': %s (%s)' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/ziti-edge-tunnel.c, from 0.21.0
      - failed to open IPC socket op=[%s] err=%s[%s] # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/include/instance-config.h, from 0.17.7
      - 'failed setting effective group to ''ziti'': %s (errno=%s)' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/ziti-edge-tunnel.c, from 0.21.0
      - 'please create the ''%s'' group by running these commands:' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/ziti-edge-tunnel.c
      - sudo dscl . -append /groups/%s GroupMembership <USER> # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/ziti-edge-tunnel.c
      - sudo dseditgroup -o create %s # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/ziti-edge-tunnel.c
      - sudo groupadd --system %s # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/ziti-edge-tunnel.c
      - sudo usermod --append --groups %s <USER> # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/ziti-edge-tunnel.c
      - 'users can then be added to the ''%s'' group with:' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/ziti-edge-tunnel.c
    normal: In a container where nobody uses the commands.
    meaning: >-
      The tunneler works, but commands like `ziti-edge-tunnel tunnel_status` and the desktop client cannot connect to it.
    causes:
      - cause: the group `ziti` does not exist
        check: getent group ziti
      - cause: the tunneler was not started as root or as its own user
      - cause: another tunneler runs already and owns the socket
        check: pgrep -af ziti-edge-tunnel
    steps:
      - do: See whether the group `ziti` exists.
        command: getent group ziti
        machine: on the client
      - do: 'See whether a second tunneler runs: it may own the socket.'
        command: pgrep -af ziti-edge-tunnel
        machine: on the client
      - do: If the group is missing, create it.
        command: sudo groupadd --system ziti
        machine: on the client (Linux)
      - do: Restart the tunneler through its service.
        command: sudo systemctl restart ziti-edge-tunnel
        machine: on the client (Linux package)
        danger: All connections through this tunneler are cut, those of its other identities too.

  - id: tunneler-crashed
    title: The tunneler crashed
    category: clients
    severity: critical
    program: edge-tunnel
    attempt: run a tunneler
    texts:
      - {text: 'received signal: %s', file: ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/ziti-edge-tunnel.c, level: error} # from 1.5.9
      - '/opt/openziti/bin/ziti-edge-tunnel(+0x%s) [0x%s]' # a call stack that glibc writes
      - '/usr/bin/ziti-edge-tunnel(+0x%s) [0x%s]'
      - '/usr/local/bin/ziti-edge-tunnel(+0x%s) [0x%s]'
      - Process terminating with default action of signal 11 # valgrind
    capture: [signal]
    meaning: >-
      The tunneler crashed; its call stack follows. Its connections are gone, and services cannot be reached until it runs
      again (the Linux package restarts it after 3 seconds).
    causes:
      - cause: a defect in the program
      - cause: '`Aborted`: the program found an error in its own state, or got no memory'
        check: free -m
    steps:
      - do: See whether it runs again.
        command: systemctl status ziti-edge-tunnel
        machine: on the client (Linux package)
      - do: If not, start it.
        command: sudo systemctl start ziti-edge-tunnel
        machine: on the client (Linux package)
      - do: Save the log with the call stack before it is gone.
        command: journalctl -u ziti-edge-tunnel -o cat --since '1 hour ago' > crash.log
        machine: on the client (Linux package)
      - do: If it crashes again, update it. If it began with an update, go back to the release before.
        machine: on the client
        danger: The other release runs only after a restart, which cuts all connections.
      - do: Report the crash with that log at github.com/openziti/ziti-tunnel-sdk-c.
        danger: 'Read the log before you publish it: it names services and users.'
    beside: >-
      The same words at level WARN are an ordinary stop (Interrupt, Terminated). The log then starts again with `Ziti C
      SDK version`. From 1.18.7 on a command such as `enroll` writes the same when it crashes; a running tunneler is not
      affected.

  - id: tunneler-stopped
    title: The tunneler was stopped
    category: clients
    severity: info
    program: edge-tunnel
    texts:
      - {text: 'received signal: %s', file: ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/ziti-edge-tunnel.c, level: warning} # from 1.2.0
    meaning: Somebody or the system stopped the tunneler in the ordinary way.

  - id: tunneler-proxy-setting-unusable
    title: The proxy setting keeps the tunneler from starting
    category: clients
    severity: critical
    program: edge-tunnel
    attempt: read the configuration
    texts:
      - failed to parse '%s' as 'type://[username[:password]@]hostname:port' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/ziti-edge-tunnel.c, from 0.22.31
      - proxy type '%s' is not supported. 'http' is currently the only supported type # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/ziti-edge-tunnel.c, from 0.22.31
    capture: [url]
    meaning: The proxy that was set cannot be used, and the tunneler ended at its start.
    causes:
      - cause: HTTP_PROXY (or http_proxy) of the service holds something else than `http://HOST:PORT`
        check: systemctl show ziti-edge-tunnel -p Environment -p EnvironmentFiles
      - cause: the same in `--proxy`
    steps:
      - do: See which value the service gets.
        command: systemctl show ziti-edge-tunnel -p Environment -p EnvironmentFiles
        machine: on the client (Linux package)
      - do: >-
          If you want a proxy, write it as `http://HOST:PORT` there or in `--proxy`. It must allow CONNECT to the ports of
          controller and routers.
        machine: on the client
      - do: >-
          If you want none, remove the variable for this service: add `[Service]` and `UnsetEnvironment=HTTP_PROXY
          http_proxy`.
        command: sudo systemctl edit ziti-edge-tunnel
        machine: on the client (Linux package)
        danger: 'Do not set it to an empty value: that counts as a proxy without a name.'
      - do: Start the tunneler again.
        command: sudo systemctl start ziti-edge-tunnel
        machine: on the client (Linux package)

  - id: tunneler-settings-restored-after-update
    title: Windows moved the identities during an upgrade
    category: clients
    severity: warning
    program: edge-tunnel
    attempt: start a tunneler
    texts:
      - {text: Restored old identity from the backup path - %s to new path - %s, level: info} # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/ziti-edge-tunnel.c, from 0.18.0
      - keeping existing file %s, backup file left at %s # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/ziti-edge-tunnel.c, from 1.18.6
      - 'failed to copy backup identity file[%s]: %s/%s' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/ziti-edge-tunnel.c, from 0.18.0
    capture: [file]
    normal: '`Restored` and `keeping existing file`.'
    harmless:
      - {when: {msg: Restored old identity}}
      - {when: {msg: keeping existing file}}
    meaning: >-
      After a Windows upgrade the tunneler found its files in the old system's folder and copied them back. An ERROR among
      the lines means that an identity is missing now.
    causes:
      - cause: Windows moved the service's profile in a feature update
    steps:
      - do: If all lines say `Restored` or `keeping existing file`, do nothing.
      - do: For an ERROR, copy the file that it names to a safe place at once, such as a new directory C:\ziti-saved.
        machine: on the client, as administrator
        danger: Windows deletes Windows.old after some days, and the key is nowhere else.
      - do: >-
          Copy it under its old name into the tunneler's folder as well:
          C:\Windows\System32\config\systemprofile\AppData\Roaming\NetFoundry
        machine: on the client, as administrator
        danger: 'Do not overwrite a file that is there: it is newer.'
      - do: Restart the tunneler.
        command: Restart-Service ziti
        machine: on the client (PowerShell as administrator)
        danger: All connections through this tunneler are cut, those of its other identities too.
    beside: 'Known defect: openziti/ziti-tunnel-sdk-c#1392: settings lost after such an update, fixed in 1.18.7.'

  - id: tunneler-first-start
    title: The tunneler has no settings or identities yet
    category: clients
    severity: info
    program: edge-tunnel
    texts:
      - The config file %s cannot be opened due to %s. This is normal if this is a new install or if the config file was removed manually # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/instance-config.c, from 0.18.0
      - 'Config files could not be loaded: %s' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/instance-config.c, from 1.3.2
      - Identity ztx[%s] is not loaded yet or already removed. # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/instance.c, from 0.18.0
      - 'NOTICE: no new JWT files in %s' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/package/systemd/ziti-edge-tunnel.sh.in
      - 'NOTICE: no identity files in %s' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/package/systemd/ziti-edge-tunnel.sh.in
      - 'INFO: skipping ''%s'' because ''%s'' already exists' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/package/systemd/ziti-edge-tunnel.sh.in
    meaning: >-
      There are no settings, tokens or identities yet, or an identity is not loaded yet: normal at a first start and when
      identities are added or removed.

  - id: posture-answer-not-delivered
    title: The controller did not get the device's posture data
    category: clients
    severity: warning
    program: sdk-c
    attempt: check the state of a device
    texts:
      - error during bulk posture response submission (%s) %s # ziti-sdk-c/library/posture.c
      - 'error during endpoint state posture response submission: %s - %s' # ziti-sdk-c/library/posture.c, from 0.25.0
      - 'error during individual posture response submission (%s) %s - object: %s' # ziti-sdk-c/library/posture.c, older releases
      - failed hashing op[ # ziti-sdk-c/library/posture.c, older releases
      - failed hashing path[%s] op[ # ziti-sdk-c/library/posture.c
      - 'failed to get cert[%s] sig: %s' # ziti-sdk-c/library/posture.c, older releases
      - 'failed to get process list: %s' # ziti-sdk-c/library/posture.c, older releases
      - 'failed to update posture: %s[%s]' # ziti-sdk-c/library/channel.c, older releases
      - 'failed hashing path[%s] op[%s' # ziti-sdk-c/library/posture.c
      - 'failed to update posture: %s' # ziti-sdk-c/library/channel.c, until 1.9
      - 'error during individual posture response submission (%s) %s' # ziti-sdk-c/library/posture.c, until 1.3
    capture: [ctx, code]
    normal: Around sleep and renewed logins.
    harmless:
      - {then: [client-reached-controller], within: 10m}
      - {lasts: 5m}
    meaning: >-
      The device's posture data (processes, domain, MAC, wake-up) did not reach the controller. Services with posture
      checks may be refused until it does.
    causes:
      - cause: the controller did not answer, or the login had ended
    steps:
      - do: 'Wait: the client sends it again as soon as it is logged in.'
      - do: If it goes on, see whether the controller answers.
        command: curl -k https://{.host}:{.port}/edge/client/v1/version
        machine: on the client
    beside: Dials then end with `failed posture check`.

  - id: tunneler-start-blocked-by-token
    title: A bad enrolment token keeps the tunneler from starting
    category: clients
    severity: critical
    program: edge-tunnel
    attempt: load an identity
    texts:
      - 'ERROR: failed to enroll %s in %s' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/package/systemd/ziti-edge-tunnel.sh.in
    capture: [file]
    meaning: >-
      The start script could not use an enrolment token (.jwt) in the identities directory and stops there. The tunneler
      does not start at all, with none of its identities; systemd tries again every 3 seconds.
    causes:
      - cause: the token was used before, has expired, or its identity was deleted
        check: ziti edge list enrollments
      - cause: 'the controller cannot be reached yet: the problem solves itself'
      - cause: '`File exists`: an interrupted enrolment left an empty .json of the same name'
        check: sudo ls -l /opt/openziti/etc/identities
    steps:
      - do: >-
          Move the token that the line names out of the directory. The tunneler starts within seconds, with the identities
          that are there.
        command: sudo mv /opt/openziti/etc/identities/{file} /root/
        machine: on the client (Linux package)
        danger: >-
          Do not touch the .json files: they hold the private keys. You may remove only one of 0 bytes with the token's
          name.
      - do: Read why the token was refused.
        command: journalctl -u ziti-edge-tunnel -o cat --since '10 minutes ago'
        machine: on the client (Linux package)
      - do: 'If the controller could only not be reached, enrol later with the same token: it is still valid.'
        command: sudo ziti-edge-tunnel add --jwt "$(sudo cat /root/{file})" --identity {.newname|a new name}
        machine: on the client (Linux package), while the tunneler runs
      - do: Otherwise make a new token for the missing identity. It is valid for 30 minutes.
        command: ziti edge create enrollment ott {.identity} -o new.jwt
        machine: where you are logged in
      - do: If that says ENROLLMENT_EXISTS, delete the unused token first and repeat.
        command: ziti edge delete enrollment {.id|the ID of the enrolment}
        machine: where you are logged in
        danger: >-
          A deleted token is no longer valid. Delete only one of this identity that nobody is about to use. `ziti edge
          list enrollments` shows its ID.
      - do: Enrol with the new token.
        command: ziti-edge-tunnel add --jwt "$(cat new.jwt)" --identity {.newname|a new name}
        machine: 'on the client, while its tunneler runs (Linux: with sudo)'
    beside: The lines just before come from `enroll` and have the reason.

  - id: tunneler-container-without-identity
    title: The tunneler has no identity that it can use
    category: clients
    severity: critical
    program: edge-tunnel
    attempt: load an identity
    texts:
      - 'ERROR: ZITI_IDENTITY_BASENAME not set and zero identities found in %s' # ziti-tunnel-sdk-c/docker/docker-entrypoint.sh
      - 'ERROR: failed to enroll with token from %s (%sB)' # ziti-tunnel-sdk-c/docker/docker-entrypoint.sh
      - 'ERROR: need directory %s to find tokens and identities' # ziti-tunnel-sdk-c/docker/docker-entrypoint.sh
      - 'ERROR: identity directory ''%s'' is not readable or executable (listable)' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/package/systemd/ziti-edge-tunnel.sh.in
    capture: [directory]
    meaning: The tunneler has no identity that it can use, and ends.
    causes:
      - cause: the volume with the identity is not mounted, or another one is
        check: docker inspect CONTAINER
      - cause: >-
          there never was a volume: the identity of the first run was lost with the old container, and its token is used
          up
        check: docker ps -a
      - cause: the token is empty, used or expired
        check: ziti edge list enrollments
      - cause: the directory cannot be read by the service's user
        check: ls -ld /opt/openziti/etc/identities
    steps:
      - do: See which volume the container has.
        command: docker inspect {.container}
        machine: on the container's machine
      - do: If the old container still exists, copy the identity out of it.
        command: docker cp {.oldcontainer}:/ziti-edge-tunnel .
        machine: on the container's machine
        danger: 'Do not remove the old container before that: its identity may be the only one.'
      - do: Mount the old volume, or one with that copy, at /ziti-edge-tunnel and start the container.
      - do: If the directory is there but cannot be read, correct owner and rights.
        command: sudo sh -c 'cd /opt/openziti/etc/identities && chown root:ziti . && chmod 0770 . && chown ziti:ziti *.json && chmod 0660 *.json'
        machine: on the client (Linux package)
      - do: Only if the identity is gone, make a new token. It is valid for 30 minutes.
        command: ziti edge create enrollment ott {.identity} -o new.jwt
        machine: where you are logged in
      - do: Start the container with a volume and the token, besides its other options.
        command: docker run -v {.volume}:/ziti-edge-tunnel -e ZITI_ENROLL_TOKEN="$(cat new.jwt)" {.image}
        machine: on the container's machine
        danger: Without the volume the new identity is lost with the container, too.
    beside: '`is not a mounted volume; identity renewals and updates will NOT be preserved` warned of it at the first run.'

  - id: tunneler-option-wrong
    title: The tunneler was started with a wrong option
    category: clients
    severity: error
    program: edge-tunnel
    attempt: start a tunneler
    texts:
      - 'Invalid IP range specification: n.n.n.n/m format is expected' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/ziti-edge-tunnel.c
      - JWT file option(-j|--jwt) is required # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/ziti-edge-tunnel.c, older releases
      - Unknown option '%s' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/ziti-edge-tunnel.c
      - enrollment token option(-j|--jwt) or controller URL(-u|--url) is required # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/ziti-edge-tunnel.c
      - output file option(-i|--identity) is required # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/ziti-edge-tunnel.c
      - 'controller URL should be provided' # ziti-sdk-c/library/ziti.c
      - 'config or controller/tls has to be set' # ziti-sdk-c/library/ziti.c
    meaning: An option on the command line is missing or cannot be read; the text names it. The program ends.
    steps:
      - do: See which options there are, and correct the one that the text names.
        command: ziti-edge-tunnel help
        machine: on the client
