# ziti-edge-tunnel crashes and control socket errors.
version: 1

signatures:
  - id: tunneler-control-folder-of-another-user
    title: Tunneler cannot set the owner or mode of its IPC socket directory
    category: clients
    severity: warning
    program: edge-tunnel
    texts: # no operation: the inner error adds nothing
      - 'failed to set ownership of %s to %s:%s: %s (errno=%s)' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/ziti-edge-tunnel.c, from 0.21.0
      - 'failed to set permissions of %s to %s: %s (%s)' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/ziti-edge-tunnel.c, from 0.21.0
      - IPC socket path '%s' is not a directory # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/ziti-edge-tunnel.c, from 0.21.0
    capture:
      folder: {field: msg, regex: "(?:ownership of|permissions of|socket path) '?(/[^ ']+)"}
      sockets: {field: msg, regex: '(?:ownership|permissions) of (/\S*\.ziti/?) to '} # chown must get no other directory
      owner: {field: msg, regex: 'ownership of \S+ to (\d+:\d+)'}
    harmless-note: This is harmless in a container that does not use IPC commands.
    meaning: >-
      The desktop UI and commands such as `ziti-edge-tunnel tunnel_status` cannot connect to the tunneler. Service
      traffic does not use these sockets.
    causes:
      - cause: The tunneler's user is not allowed to change the directory, as happens after an earlier run as root.
        check: run `ls -ld` on the path in the message.
        if: {not-text: [is not a directory]}
        confirmed-by: [Operation not permitted]
      - id: not-directory
        cause: A file is in the place of the directory.
        headline: Tunneler's IPC socket path is not a directory
        if: {text: [is not a directory]}
    steps:
      - repair: Move {folder|that file} out of the way.
        command: '@change-file'
        for: not-directory
      - repair: Make the tunneler's user the owner.
        command: '@give-socket-directory {owner|the user that runs the tunneler} {sockets|the socket directory}'
        run-on: the client
        for: not not-directory
      - repair: Restart the tunneler as a service, not manually as root.
        command: '@restart ziti-edge-tunnel'
        run-on: the client (Linux package)
        warning: this drops all connections through the tunneler, for every identity.
        for: any
      - confirm: Confirm that the tunneler responds on its IPC socket.
        command: '@tunneler tunnel_status'
        expect: its status, with a list of identities.
        run-on: the client

  - id: tunneler-no-control-socket
    title: Tunneler cannot open its IPC socket
    category: clients
    severity: warning
    symptom: true
    program: edge-tunnel
    operation: start a tunneler
    texts:
      - local '%s' group not found. # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/ziti-edge-tunnel.c, from 0.21.0
      - One or more socket servers did not properly start. # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/ziti-edge-tunnel.c, from 0.21.0
      - {text: 'Cannot create socket directory ''%s'': %s (%s)', values: [directory]} # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/ziti-edge-tunnel.c, from 0.21.0
      - failed to open IPC socket op=[%s] err=%s[%s] # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/include/instance-config.h, from 0.17.7
      - 'failed setting effective group to ''ziti'': %s (errno=%s)' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/ziti-edge-tunnel.c, from 0.21.0
      - 'please create the ''%s'' group by running these commands:' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/ziti-edge-tunnel.c
      - sudo dscl . -append /groups/%s GroupMembership <USER> # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/ziti-edge-tunnel.c
      - sudo dseditgroup -o create %s # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/ziti-edge-tunnel.c
      - sudo groupadd --system %s # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/ziti-edge-tunnel.c
      - sudo usermod --append --groups %s <USER> # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/ziti-edge-tunnel.c
      - 'users can then be added to the ''%s'' group with:' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/ziti-edge-tunnel.c
    harmless-note: This is harmless in a container that does not use IPC commands.
    meaning: >-
      The desktop UI and commands such as `ziti-edge-tunnel tunnel_status` cannot connect to the tunneler. Service
      traffic does not use these sockets.
    causes:
      - id: no-group
        cause: The `ziti` group does not exist.
        check: run `getent group ziti`.
        confirmed-by: [group not found, please create the, can then be added, groupadd, usermod, dseditgroup, dscl]
        if: {not-text: [effective group, socket directory, IPC socket op]}
      - id: wrong-user
        cause: The tunneler is not running as root or as its service user.
        confirmed-by: [failed setting effective group]
      - cause: On Windows, another tunneler process already owns the named pipe.
        if: {platform: windows}
      - id: no-directory
        cause: The tunneler could not create the directory for its sockets.
        if: {text: [Cannot create socket directory]}
      - {id: group-exists, if: {text: [effective group, socket directory, IPC socket op]}}
      - {id: macos-group, if: {text: [dseditgroup, dscl]}}
    steps:
      - repair: Create the group, then restart the tunneler.
        command: sudo dseditgroup -o create ziti
        run-on: the client
        for: macos-group
      - repair: Stop this process, and start the tunneler as a service or with `sudo`.
        run-on: the client
        for: wrong-user
        risky: true
      - repair: Make the parent of {directory|the socket directory} writable for the tunneler, then restart the tunneler.
        run-on: the client
        for: no-directory
      - check: Check that the `ziti` group exists.
        command: getent group ziti
        expect: one line. No output means that it does not exist.
        run-on: the client
        for: not group-exists or macos-group
      - repair: If a second tunneler process is running, stop it.
        run-on: the client
        warning: the other tunneler may be in use, and stopping it drops its connections.
        if: {platform: windows}
        for: not no-group or wrong-user or no-directory
      - repair: If the group is missing, create it.
        command: sudo groupadd --system ziti
        run-on: the client (Linux)
        for: not group-exists or macos-group
      - repair: Restart the tunneler service.
        command: '@restart ziti-edge-tunnel'
        run-on: the client (Linux package)
        warning: this drops all connections through the tunneler, for every identity.
        for: [not no-directory, any]
      - confirm: Confirm that the tunneler responds on its IPC socket.
        command: '@tunneler tunnel_status'
        expect: its status, with a list of identities.
        run-on: the client

  - id: tunneler-crashed
    title: Tunneler crashed
    resolved-headline: '{subject|The tunneler} crashed and has restarted'
    category: clients
    severity: critical
    program: edge-tunnel
    operation: run a tunneler
    texts:
      - {text: 'received signal: %s', file: ziti-edge-tunnel.c, level: error, quote: signal-received} # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/ziti-edge-tunnel.c, from 1.5.9
      - '/opt/openziti/bin/ziti-edge-tunnel(+0x%s) [0x%s]' # a glibc backtrace
      - '/usr/bin/ziti-edge-tunnel(+0x%s) [0x%s]'
      - '/usr/local/bin/ziti-edge-tunnel(+0x%s) [0x%s]'
      - Process terminating with default action of signal 11 # valgrind
    effect: crashed
    capture: [signal]
    meaning: The tunneler exited, and all of its connections dropped.
    resolved-meaning: >-
      All connections through the tunneler were dropped, and its services were unavailable until it restarted.
    causes:
      - cause: The tunneler hit a bug.
      - cause: The process aborted, as it does when an internal consistency check fails.
        check: run `free -m`.
        if: {text: [Aborted]}
    steps:
      - restore: If the tunneler has not restarted, start it.
        command: '@start ziti-edge-tunnel'
        run-on: the client (Linux package)
        for: stopped
      - investigate: Save the log and stack trace before they are rotated.
        command: '@log-recent ziti-edge-tunnel 1h > crash.log'
        run-on: the client (Linux package)
      - prevent: If the crash recurs, upgrade the tunneler, or roll back if it began after an upgrade.
        run-on: the client
      - prevent: Report the crash with its log at github.com/openziti/ziti-tunnel-sdk-c.
        warning: the log contains service and user names, so review it before publishing.
    see-also: >-
      At WARN level, `received signal` (`Interrupt`, `Terminated`) is a normal shutdown. In 1.18.7 and later, a
      crashing command such as `enroll` logs the same message without affecting the running tunneler.

  - id: tunneler-stopped
    title: Tunneler was stopped
    category: clients
    severity: info
    program: edge-tunnel
    texts:
      - {text: 'received signal: %s', file: ziti-edge-tunnel.c, level: warning, quote: signal-received} # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/ziti-edge-tunnel.c, from 1.2.0
    meaning: A user or the system requested a normal shutdown.

  - id: tunneler-proxy-setting-unusable
    title: Tunneler cannot start with an invalid proxy setting
    category: clients
    severity: critical
    program: edge-tunnel
    operation: load the configuration
    texts:
      - failed to parse '%s' as 'type://[username[:password]@]hostname:port' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/ziti-edge-tunnel.c, from 0.22.31
      - proxy type '%s' is not supported. 'http' is currently the only supported type # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/ziti-edge-tunnel.c, from 0.22.31
    capture: [url]
    meaning: The proxy URL is malformed or has an unsupported type, so the tunneler exited.
    causes:
      - cause: The service's `HTTP_PROXY` or `http_proxy` is not in `http://<host>:<port>` form.
        check: run `systemctl show ziti-edge-tunnel -p Environment -p EnvironmentFiles`.
      - cause: The `--proxy` value is not in `http://<host>:<port>` form.
    steps:
      - check: Check the service's environment.
        command: '@show-unit ziti-edge-tunnel -p Environment -p EnvironmentFiles'
        expect: '`HTTP_PROXY` or `http_proxy`, or a file that sets it.'
        run-on: the client (Linux package)
      - case: you need a proxy
        repair: >-
          Set the variable or `--proxy` to `http://<host>:<port>`. The proxy must allow CONNECT to the controller and
          router ports. For a container, do that in its Compose file or Helm values, and apply them.
        run-on: the client
      - case: you need no proxy
        repair: Unset the variables. An empty value still counts as a proxy.
        command: '@unset-proxy ziti-edge-tunnel'
        run-on: the client (Linux package)
      - repair: Start the tunneler.
        command: '@start ziti-edge-tunnel'
        run-on: the client (Linux package)
        for: any
      - confirm: Confirm that the tunneler stays up.
        command: '@tunneler tunnel_status'
        expect: its status, with a list of identities.
        run-on: the client

  - id: tunneler-settings-restored-after-update
    title: Windows upgrade moved the tunneler's identity files
    category: clients
    severity: warning
    program: edge-tunnel
    operation: start a tunneler
    texts:
      - {text: Restored old identity from the backup path - %s to new path - %s, level: info} # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/ziti-edge-tunnel.c, from 0.18.0
      - keeping existing file %s, backup file left at %s # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/ziti-edge-tunnel.c, from 1.18.6
      - 'failed to copy backup identity file[%s]: %s/%s' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/ziti-edge-tunnel.c, from 0.18.0
    capture: [file]
    harmless-note: The `Restored` and `keeping existing file` messages are harmless.
    harmless:
      - {when: {msg: Restored old identity}}
      - {when: {msg: keeping existing file}}
    meaning: >-
      The tunneler found its files in the previous installation's directory and tried to copy them back. An identity
      that cannot be copied is not loaded, so its services are unavailable.
    causes:
      - cause: A Windows feature update moved the service's profile.
        if: {not-text: [no such file or directory]}
      - cause: The backup is intact, but the destination directory does not exist.
        if: {text: [no such file or directory]}
        headline: 'Tunneler cannot restore its identities after a Windows upgrade: the destination directory is missing'
      - {id: failed-copy, if: {text: [failed to copy]}}
    steps:
      - repair: If every message is `Restored` or `keeping existing file`, ignore them.
        for: not failed-copy
      - repair: If a copy failed, back up the named file's whole directory immediately, for example to C:\ziti-saved.
        run-on: the client, as administrator
        warning: Windows deletes Windows.old after a few days, and it holds the only copy of the key.
      - repair: >-
          Copy all files of that directory, with their original names, to
          C:\Windows\System32\config\systemprofile\AppData\Roaming\NetFoundry. Create that directory if it is missing.
        run-on: the client, as administrator
        warning: do not overwrite an existing file there; it is newer.
      - repair: Restart the tunneler.
        command: Restart-Service ziti
        run-on: the client (PowerShell as administrator)
        warning: this drops all connections through the tunneler, for every identity.
      - confirm: Confirm that the identity has its services.
        command: '@tunneler tunnel_status'
        expect: a `Services` list under the identity.
        run-on: the client
    see-also: >-
      The related bug openziti/ziti-tunnel-sdk-c#1392, which lost settings after such an update, is fixed in 1.18.7.

  - id: tunneler-first-start
    title: Tunneler has no config or identities yet
    category: clients
    severity: info
    program: edge-tunnel
    texts:
      - The config file %s cannot be opened due to %s. This is normal if this is a new install or if the config file was removed manually # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/instance-config.c, from 0.18.0
      - 'Config files could not be loaded: %s' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/instance-config.c, from 1.3.2
      - {text: 'Identity ztx[%s] is not loaded yet or already removed.', quote: identity-not-loaded-yet} # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/instance.c, from 0.18.0
      - 'NOTICE: no new JWT files in %s' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/package/systemd/ziti-edge-tunnel.sh.in
      - 'NOTICE: no identity files in %s' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/package/systemd/ziti-edge-tunnel.sh.in
    meaning: This is expected on first startup and while identities are being added or removed.

  - id: posture-answer-not-delivered
    title: Client failed to submit posture data
    category: clients
    severity: warning
    program: sdk-c
    operation: complete a posture check
    texts:
      - error during bulk posture response submission (%s) %s # ziti-sdk-c/library/posture.c
      - 'error during endpoint state posture response submission: %s - %s' # ziti-sdk-c/library/posture.c, from 0.25.0
      - 'error during individual posture response submission (%s) %s - object: %s' # ziti-sdk-c/library/posture.c, older releases
      - 'failed to update posture: %s' # ziti-sdk-c/library/channel.c, until 1.9
      - 'error during individual posture response submission (%s) %s' # ziti-sdk-c/library/posture.c, until 1.3
    capture: [ctx, code]
    harmless-note: This is expected around sleep and re-authentication.
    retried: {limit: 10m, success: [client-reached-controller]}
    meaning: >-
      The device's current process, domain, MAC address or wake data was not delivered, so posture checks use older
      data.
    resolved-meaning: The device's posture data was not delivered, so posture checks used older data.
    causes:
      - cause: The controller did not respond, or the API session had ended.
        if: {not-text: [failed to update posture]}
      - id: failed-update-posture
        cause: The edge router connection dropped before the router replied.
        if: {text: [failed to update posture]}
    steps:
      - repair: Wait for the client to resubmit its data. It does not resend the report of a wake or an unlock.
        for: just-began
      - check: If the error persists, check that the controller responds.
        command: '@curl -k -m 10 https://{.host}:{.port}/edge/client/v1/version'
        expect: the controller's version. Otherwise, start the controller or restore the path to it.
        run-on: the client
        for: not failed-update-posture
      - check: Check that the edge router is online.
        command: ziti edge list edge-routers 'true limit none'
        expect: true in the ONLINE column.
        for: failed-update-posture
      - confirm: Confirm the fix by connecting from this device to a service that has a posture check.
    see-also: Affected dials report `failed posture check`.

  - id: posture-data-not-collected
    title: Client cannot inspect a process for a posture check
    category: clients
    severity: warning
    program: sdk-c
    operation: complete a posture check
    texts:
      - failed hashing op[ # ziti-sdk-c/library/posture.c, older releases
      - failed hashing path[%s] op[ # ziti-sdk-c/library/posture.c
      - 'failed hashing path[%s] op[%s' # ziti-sdk-c/library/posture.c
      - 'failed to get cert[%s] sig: %s' # ziti-sdk-c/library/posture.c, until 1.18.9
      - 'failed to get process list: %s' # ziti-sdk-c/library/posture.c, older releases
      - '%s: failed to get cert sig: %s' # ziti-sdk-c/library/posture.c, from 1.18.10
    capture: [ctx]
    retried: {limit: 10m}
    meaning: The client could not inspect the process list or an executable, so a process posture check may fail.
    causes:
      - id: hash-failed
        cause: The client opened the executable, but its crypto library could not compute the hash.
        if: {text: [failed hashing]}
      - id: windows-call-failed
        cause: A Windows API call failed, with the error code that ends the message.
        if: {text: [failed to get cert, failed to get process list]}
    steps:
      - repair: If a service is denied, upgrade the client, and report the error if it persists.
        for: hash-failed or windows-call-failed
      - check: Look up the path in the process posture check.
        command: ziti edge list posture-checks 'limit none' -j
        for: not windows-call-failed
      - case: a service is denied and the path is right
        repair: Install the executable at that path or give the client's user read access to it.
        for: not windows-call-failed
      - case: the path is wrong for every device
        repair: Correct the posture check.
        warning: devices that pass with the old path lose access to every service that requires this check.
        for: not windows-call-failed
      - confirm: Confirm the fix by connecting from this device to a service that has a posture check.
    samples:
      match:
        - '(7)[       12.000]   ERROR ziti-sdk:posture.c:1105 hash_sha512() failed hashing path[/opt/agent/bin/agent] op[crypto_hash_sha512_final(&sha512, digest)]: -1'

  - id: tunneler-start-blocked-by-token
    title: Failed enrollment is blocking tunneler startup
    category: clients
    severity: critical
    program: edge-tunnel
    operation: load or enroll an identity
    texts:
      - 'ERROR: failed to enroll %s in %s' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/package/systemd/ziti-edge-tunnel.sh.in
    capture:
      file: {field: msg, regex: 'failed to enroll (\S+) in '}
      folder: {field: msg, regex: failed to enroll \S+ in (/\S+)}
      stem: {field: msg, regex: 'failed to enroll ([^\s/]+)\.jwt in '}
    meaning: The startup script aborts because it cannot enroll {file|a `.jwt` file}, so none of the identities load.
    resolved-meaning: >-
      The startup script aborted because it could not enroll {file|a `.jwt` file}, so none of the identities loaded.
      If you only moved that token away, its identity has still not enrolled.
    causes:
      - id: expired
        cause: The controller rejected the token as expired.
        headline: An expired enrollment token is blocking tunneler startup
        if: {text: [ENROLLMENT_EXPIRED]}
      - id: consumed
        cause: The controller has no pending enrollment for the token.
        headline: A used or invalid enrollment token is blocking tunneler startup
        if: {text: [INVALID_ENROLLMENT_TOKEN, JWT not accepted]}
      - id: empty-file
        cause: An interrupted enrollment leaves an empty identity file, which the tunneler does not overwrite.
        headline: An existing identity file is blocking enrollment and tunneler startup
        if: {text: [File exists]}
      - cause: The JWT is used or expired, or its identity was deleted.
        check: run `ziti edge list enrollments`.
        if: {not-text: [ziti-sdk, config file, open file]}
      - cause: The controller is not reachable yet, and a later retry will succeed.
        if: {not-text: [ziti-sdk, config file, open file]}
      - {id: unsaved, if: {text: [failed to write config file]}}
    steps:
      - repair: Move the identity file away if it is empty, and start the tunneler, which enrolls with the same token.
        command: |-
          @in-identities test ! -s {folder|the identities directory}/{stem|the name of the JWT file without .jwt}.json &&
          @move-identity {folder|the identities directory}/{stem|the name of the JWT file without .jwt}.json /var/tmp/ &&
          @start ziti-edge-tunnel
        run-on: the client (Linux package)
        expect: that the file is gone. Otherwise, it may hold the only private key, so move the JWT away instead.
        for: empty-file
      - repair: Move the JWT out of the directory. The tunneler then starts with its existing identities.
        command: '@move-identity {folder|the identities directory}/{file|the name of the JWT file} /root/'
        run-on: the client (Linux package)
        warning: do not remove the `.json` files, which hold the private keys.
        for: [not empty-file, any]
      - check: Check whether the JWT is still needed.
        command: '@tunneler tunnel_status'
        expect: no such identity. If it is listed with its services, stop here.
        run-on: the client
        for: consumed
      - repair: Pass the first error that `enroll` logged to `zlog explain`, and correct its cause.
        recipe: inner-error
        for: [not empty-file or consumed or expired, any]
      - {recipe: recipe-enroll-expired-token, with: {newname: '{stem}'}, for: expired}
      - {recipe: recipe-enroll-consumed-token, with: {newname: '{stem}'}, for: consumed or unsaved}
      - repair: Enroll again with the same token, unless the repair gave you a new one.
        command: '@add-identity "${JWT:?the contents of the JWT file}" {stem|a name for the identity file}'
        run-on: the client
        for: [not empty-file or consumed or expired or unsaved, any]
      - confirm: Confirm that the identity has its services.
        command: '@tunneler tunnel_status'
        expect: a `Services` list under the identity.
        run-on: the client
    see-also: The preceding `enroll` output gives the reason.

  - id: tunneler-container-without-identity
    title: Tunneler exited because it has no usable identity
    category: clients
    severity: critical
    program: edge-tunnel
    operation: load or enroll an identity
    texts:
      - 'ERROR: ZITI_IDENTITY_BASENAME not set and zero identities found in %s' # ziti-tunnel-sdk-c/docker/docker-entrypoint.sh
      - 'ERROR: failed to enroll with token from %s (%sB)' # ziti-tunnel-sdk-c/docker/docker-entrypoint.sh
      - 'ERROR: need directory %s to find tokens and identities' # ziti-tunnel-sdk-c/docker/docker-entrypoint.sh
    capture: [directory]
    meaning: The entrypoint found no readable identity and could not enroll one.
    causes:
      - cause: The identity volume is not mounted, or the wrong volume is.
        check: run `docker inspect <container>` or `kubectl describe pod <pod>`. Both can print a private key.
      - cause: The identity was stored in an earlier container with no volume, and its JWT is already used.
        check: run `docker ps -a`.
      - cause: The enrollment JWT is empty, used or expired.
        check: run `ziti edge list enrollments`.
      - cause: Enrollment could not reach the controller or write to the volume.
        check: read the preceding `enroll` error.
      - cause: The volume holds only a JWT, which is ignored unless `ZITI_IDENTITY_BASENAME` names it.
      - id: expired
        cause: The controller rejected the token as expired.
        headline: Tunneler exited because its enrollment token has expired
        if: {text: [ENROLLMENT_EXPIRED]}
      - id: enroll-failed
        cause: The preceding `enroll` error has the reason.
        if: {text: [ziti_enroll.c, config file, open file], not-text: [ENROLLMENT_EXPIRED, INVALID_ENROLLMENT_TOKEN]}
      - {id: unsaved, if: {text: [failed to write config file]}}
      - {id: not-attempted, if: {text: [zero identities found, need directory]}}
      - {id: attempted, if: {text: [failed to enroll with token]}}
    steps:
      - check: Check the container's volume mounts.
        command: '@show-volumes'
        expect: a volume at /ziti-edge-tunnel under `Mounts`. If the identity's volume is missing, mount it there.
        run-on: the affected host
        for: not enroll-failed
      - case: '`enroll` logged a connection or file error'
        repair: Fix it and retry with the same JWT.
        for: not enroll-failed or not-attempted or expired
      - case: the volume holds only a JWT
        repair: Set `ZITI_IDENTITY_BASENAME` to its file name without `.jwt`.
        command: '@change-unit'
        for: not enroll-failed or attempted
      - case: the old container still exists
        repair: Copy its identity out.
        command: docker cp {.oldcontainer|the old container}:/ziti-edge-tunnel .
        run-on: the container host
        warning: do not remove the old container first; it may hold the only copy of the identity.
        if: {only-for: [package, docker, macos, windows]}
        for: not enroll-failed
      - case: the old container still exists
        repair: Mount a volume containing the identity at /ziti-edge-tunnel, and start the container.
        if: {only-for: [package, docker, macos, windows]}
        for: not enroll-failed
      - {case: the identity is lost or its JWT was rejected, recipe: recipe-replace-enrollment, for: not enroll-failed}
      - case: the identity is lost or its JWT was rejected
        repair: Start the container with the JWT, and with a volume at /ziti-edge-tunnel.
        command: '@start-tunneler-with-token "$(cat new.jwt)"'
        run-on: the affected host
        warning: without a volume, the new identity is lost when the container is removed.
        for: not enroll-failed
      - {repair: Correct the error that `enroll` logged., recipe: inner-error, for: enroll-failed}
      - {recipe: recipe-enroll-consumed-token, with: {newname: ziti_id}, for: unsaved}
      - repair: Start the container, which enrolls again with the same token.
        command: '@start ziti-edge-tunnel'
        for: [enroll-failed, not unsaved]
    see-also: >-
      A container with no volume warns on its first run: `is not a mounted volume; identity renewals and updates will
      NOT be preserved`.

  - id: tunneler-identity-directory-unreadable
    title: Tunneler cannot start because its identity directory is unreadable
    category: clients
    severity: critical
    program: edge-tunnel
    operation: load an identity
    texts:
      - {text: 'ERROR: identity directory ''%s'' is not readable or executable (listable)', values: [directory]} # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/package/systemd/ziti-edge-tunnel.sh.in
    capture: [directory]
    meaning: The package's startup script exited because the directory is missing or the `ziti` user cannot list it.
    causes:
      - {id: default-directory, if: {text: [opt/openziti/etc/identities]}}
    steps:
      - repair: Restore the package's ownership and permissions. The service then starts automatically.
        command: sudo sh -c 'mkdir -p /opt/openziti/etc/identities && cd /opt/openziti/etc/identities && chown root:ziti . && chmod 0770 . && chown ziti:ziti *.json && chmod 0660 *.json'
        run-on: the client (Linux package)
        risky: true
        for: default-directory
      - repair: >-
          Create {directory|the directory in `ZITI_IDENTITY_DIR`} if it is missing, and make the `ziti` user its owner.
          The service then starts automatically.
        command: |-
          sudo mkdir -p "${IDENTITY_DIR:?that directory}" &&
          sudo chown ziti:ziti "${IDENTITY_DIR:?that directory}"
        run-on: the client (Linux package)
        warning: if other software uses that directory, set `ZITI_IDENTITY_DIR` to a new one instead.
        for: not default-directory
      - confirm: Confirm that the identity has its services.
        command: '@tunneler tunnel_status'
        expect: a `Services` list under the identity.
        run-on: the client
    samples:
      match:
        - '{"level":"error","msg":"ERROR: identity directory ''/opt/openziti/etc/identities'' is not readable or executable (listable)"}'

  - id: tunneler-option-wrong
    title: Tunneler has a missing or invalid command-line option
    category: clients
    severity: error
    program: edge-tunnel
    operation: start a tunneler
    texts:
      - 'Invalid IP range specification: n.n.n.n/m format is expected' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/ziti-edge-tunnel.c
      - JWT file option(-j|--jwt) is required # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/ziti-edge-tunnel.c, older releases
      - Unknown option '%s' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/ziti-edge-tunnel.c
      - enrollment token option(-j|--jwt) or controller URL(-u|--url) is required # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/ziti-edge-tunnel.c
      - output file option(-i|--identity) is required # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/ziti-edge-tunnel.c
      - DNS dnsmasq option should be `--dns=dnsmasq:<hosts-dir> # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/ziti-edge-tunnel.c, older releases
      - DNS setting '%s' is not supported # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/ziti-edge-tunnel.c, older releases
    meaning: >-
      `ziti-edge-tunnel` rejected an argument. It exits, except that it may keep running without a DNS IP pool if a
      number in the IP range is too large.
    causes:
      - {id: invalid-ip-range, if: {text: [Invalid IP range]}}
    steps:
      - repair: Set `--dns-ip-range` (`ZITI_DNS_IP_RANGE` in the Linux package) to a range such as 100.64.0.1/10.
        command: '@change-unit'
        for: invalid-ip-range
      - check: Review the usage help and correct the option named in the error. Append a subcommand to see its options.
        command: '@tunneler help'
        run-on: the client
      - confirm: Run the command again, and confirm that it accepts its options.
