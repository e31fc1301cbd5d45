# API session and service session errors.
version: 1

signatures:
  - id: mfa-result-not-saved
    title: Controller could not save a successful MFA verification
    category: access
    severity: error
    program: controller
    operation: complete MFA
    texts:
      - 'could not update MFA with new MFA status: %s' # controller/model/mfa_manager.go
      - 'could not update API Session with new MFA status: %s' # controller/model/api_session_manager.go
    meaning: >-
      The code was valid, but the write failed. `could not update MFA` leaves MFA enrollment incomplete; `could not
      update API Session` leaves the user partially authenticated, without access.
    causes:
      - cause: The database is rejecting writes or, for MFA enrollment, the cluster has no leader.
        check: read the error at the end of the message.
    steps:
      - check: In a cluster, check that there is a leader, which MFA enrollment needs.
        command: '@cluster list'
        expect: one leader. Otherwise, start the disconnected voters, or restore the network to them.
        run-on: the controller's host
        for: clustered
      - repair: Submit a new TOTP code.
        run-on: the device

  - id: session-not-usable-after-login
    title: Controller could not load a newly created API session
    category: access
    severity: error
    program: controller
    operation: authenticate
    texts:
      - loading session by id resulted in an error # controller/internal/routes/authenticate_router.go
      - failed to create security token # controller/internal/routes/authenticate_router.go, from 2.0.0
    capture: [cause]
    retried: {}
    meaning: Authentication succeeded, but the API session could not be read back, so the client receives HTTP 401.
    causes:
      - cause: The database is failing.
        check: read `cause`, and look for other database errors.
    steps:
      - repair: Re-authenticate, in case the API session was deleted at that moment.
        run-on: the device
      - check: If the error recurs, check the database's disk.
        command: '@df -h; journalctl -k --since -1h'
        expect: free space, and no I/O errors.
        run-on: the controller's host

  - id: sessions-not-expired
    aliases: [api-session-enforcer]
    title: Controller failed to remove expired API sessions
    category: access
    severity: warning
    program: controller
    operation: clean up expired API sessions
    texts:
      - 'encountered error querying for API sessions to remove: %s' # controller/internal/policy/api_session_enforcer.go
      - failure while batch deleting expired api sessions # controller/internal/policy/api_session_enforcer.go
      - 'failure while deleting expired api session: %s' # controller/internal/policy/api_session_enforcer.go
    harmless-note: A `database not open` error is expected during shutdown or a snapshot install.
    harmless:
      - {when: {text: database not open}}
      - {stop: 30s}
    retried: {}
    meaning: Idle API sessions remain valid until the cleanup, which runs every 5 seconds, succeeds.
    causes:
      - cause: The database is closed or rejecting writes.
        check: read `error` or the end of the message.
    steps:
      - check: Check the free disk space. The cleanup is local and needs no leader.
        command: '@df -h'
        expect: free space on the database's file system.
        run-on: the controller's host
      - repair: If the volume is full or read-only, free up space or remount it. The next cleanup removes the sessions.
      - confirm: Confirm that the controller has stopped logging this message.

  - id: session-without-routers
    title: Controller could not list edge routers for a session
    category: access
    severity: error
    program: controller
    operation: dial a service
    texts:
      - 'could not render edge routers for jwt session: %s' # controller/internal/routes/session_router.go, from 0.34.0
    meaning: The client received a session token but no edge routers to use it with.
    causes:
      - cause: A database read failed.
        check: read the error at the end of the message.
    steps:
      - investigate: Check the database's disk.
        command: '@df -h; journalctl -k --since -1h'
        expect: free space, and no I/O errors. Otherwise, enlarge or replace the volume.
        run-on: the controller's host
      - repair: Retry the dial from the client.

  - id: posture-os-version-unreadable
    title: Posture check cannot parse a device's OS version
    category: access
    severity: error
    program: controller
    operation: complete a posture check
    texts:
      - {text: 'could not parse versions %s: %s', values: [version]} # controller/model/posture_check_model_os.go
    meaning: >-
      The reported version is not in 1.2.3 format. The device fails every OS posture check that specifies a version
      and loses access to those services.
    causes:
      - cause: The client reports a two-part version or one with leading zeros, such as `22.04.1`.
        check: compare the logged version with `os` in `GET /edge/management/v1/identities/<id>/posture-data`.
    steps:
      - check: Find the identities that report the logged version. For Go SDK clients, read their posture data instead.
        command: ziti edge list identities -j 'limit none' | jq -r '.data[] | select(.envInfo.osRelease=="{.version}") | .name'
      - repair: >-
          If those devices should have access, create a separate service policy for them with a different posture check.
        command: ziti edge create service-policy {.name|a name for the policy} Dial --service-roles '#{.services|a role attribute of the services}' --identity-roles '#{.devices|a role attribute of only those identities}' --posture-check-roles '@{.check|the name of that posture check}'
        warning: >-
          those devices then bypass the original policy's checks. Do not remove the version from the existing check,
          which would allow any version on every device it covers.
        risky: true
      - confirm: >-
          Confirm that those devices can dial the services. The original check may still log this message for them.
    see-also: >-
      The message names no device and repeats for the life of the session. Ordinary posture failures are not logged;
      see `GET …/identities/<id>/failed-service-requests`. Routers evaluate posture for OIDC clients.

  - id: posture-check-version-wrong
    title: OS posture check has an invalid version constraint
    category: access
    severity: warning
    program: controller
    operation: complete a posture check
    texts:
      - 'could not parse version %s: %s' # controller/model/posture_check_model_os.go
    unless:
      - {text: could not parse version info}
    meaning: The controller skips the constraint. If it is the only one for that OS, every version passes the check.
    causes:
      - cause: The check was saved before the API began validating constraints.
        check: find the logged constraint in `ziti edge list posture-checks`.
    steps:
      - check: Find the posture check with the logged constraint, and note every OS and version it allows.
        command: ziti edge list posture-checks -j 'limit none'
      - repair: Set the corrected OS list, in a form such as `Windows:>=10.0.19041,Linux`.
        command: ziti edge update posture-check os {.name|the name of the check} -o "${OS_LIST:?every allowed OS with its constraints}"
        warning: >-
          this replaces the entire OS list. Devices lose access if their OS is omitted or fails the corrected
          constraint.
      - confirm: Confirm that a device with an allowed version has access, and that one with an older version has none.

  - id: posture-not-enforced
    title: Controller failed to enforce posture checks
    category: access
    severity: warning
    program: controller
    operation: complete a posture check
    texts:
      - 'error during posture timeout enforcement: %s' # controller/model/posture_response_model.go
      - 'error removing session [%s] due to posture check failure, delete error: %s' # controller/model/posture_response_model.go
      - 'could not process posture data update: %s' # controller/model/posture_response_manager.go
    harmless-note: This is harmless if the error is `not found`.
    harmless:
      - {when: {text: not found}}
      - {stop: 30s}
    retried: {}
    meaning: Devices that no longer pass a posture check kept their sessions during this enforcement run.
    causes:
      - id: not-found
        cause: The session had already ended.
        if: {text: [not found]}
      - cause: The database is closed or rejecting writes.
      - cause: The controller hit a bug.
        confirmed-by: [nil pointer]
    steps:
      - repair: 'Ignore this message: the session no longer exists.'
        for: not-found
      - check: Check for free disk space, and free some if the database volume is full.
        command: '@df -h'
        expect: free space on the database's file system.
        run-on: the controller's host
      - prevent: If the message contains a Go runtime error, report it with the controller version.

  - id: mfa-prompt-checks-not-read
    title: Controller could not read MFA posture checks after a wake or unlock
    category: access
    severity: warning
    program: controller
    operation: complete a posture check
    texts:
      - 'error querying for onWake/onUnlock posture checks: %s' # controller/model/posture_response_manager.go
      - 'error querying for onWake/onUnlock posture checks by id: %s' # controller/model/posture_response_manager.go
      - error querying for onWake/onUnlock posture by id # controller/model/posture_response_manager.go
    harmless-note: This is harmless if the error is `not found`.
    harmless:
      - {when: {text: not found}}
      - {stop: 30s}
    retried: {}
    meaning: >-
      A device reported a wake or unlock, but the response may omit services that now require MFA. The user may lose
      access to those services without being prompted.
    causes:
      - cause: The database is closed or unreadable.
        check: read `error` or the end of the message.
    steps:
      - investigate: Analyze the controller's whole log for the database error behind this one.
        command: '@log ziti-controller | zlog'
        run-on: the controller's host
      - repair: If the user has lost access, submit a new TOTP code.
        run-on: the device
    samples:
      match: ['{"error":"database not open","level":"error","msg":"error querying for onWake/onUnlock posture by id","time":"2026-04-02T08:00:00.000Z"}']

  - id: posture-process-check-damaged
    title: Invalid process posture check blocks posture enforcement
    category: access
    severity: warning
    program: controller
    operation: complete a posture check
    texts:
      - {text: 'invalid semantic, expected %s or %s got [%s]', file: controller/model/posture_check_model_process_multi.go, level: panic}
    meaning: >-
      A process check's `semantic` is neither `AllOf` nor `AnyOf`. Evaluating it aborts periodic enforcement for all
      devices, so noncompliant devices keep their sessions.
    causes:
      - cause: The check was written manually or by an old version.
        check: run `ziti edge list posture-checks -j`.
    steps:
      - check: Find the check with the invalid `semantic`, and note its processes, hashes, signers and role attributes.
        command: ziti edge list posture-checks -j 'limit none'
      - repair: >-
          Create a replacement check with those values, omitting any option that has none. In `-s` and `-f`, separate
          processes with commas and one process's values with `|`.
        warning: a process without its hashes and signers accepts any binary at that path.
        command: ziti edge create posture-check process-multi {.newname|a new name} {.semantic|AllOf or AnyOf} {.systems|the OS of each process, separated by commas} {.paths|their paths, separated by commas} -s {.hashes} -f {.signers} -a {.attributes}
      - check: Find the service policies that reference the old check directly, and point them to the replacement.
        command: ziti edge list service-policies 'limit none'
        warning: "`--posture-check-roles` replaces a policy's list. Include its other checks, or they stop applying."
      - repair: Delete the invalid check.
        command: ziti edge delete posture-check {.oldid|the old ID}
        warning: >-
          update the policies first, or they will admit devices that fail the check. Do not PATCH only `semantic`: that
          clears the process list, and an empty `AllOf` always passes.
        risky: true
      - confirm: Confirm that the controller has stopped logging this message.

  - id: mfa-code-malformed
    title: TOTP code is malformed
    category: access
    severity: info
    program: controller
    operation: complete MFA
    texts:
      - could not verify TOTP code # controller/model/mfa_manager.go, from 0.34.0
    meaning: A user submitted an MFA code that is not six digits. Incorrect six-digit codes are not logged.

  - id: session-activity-not-saved
    aliases: [heartbeat-flush-overlap]
    title: Controller failed to flush API session heartbeats
    category: access
    severity: info
    program: controller
    operation: keep an API session alive
    texts:
      - 'could not flush heartbeat activity for api session id %s: %s' # controller/model/api_session_manager.go
      - 'could not flush heartbeat activity: %s' # controller/model/api_session_manager.go
      - attempting to flush heartbeats from collector, a flush is already in progress, skipping # controller/model/api_session_heartbeats.go
    harmless-note: This is harmless if the error is `not found`.
    meaning: >-
      Last-activity times were not saved. The affected clients may have to re-authenticate if the controller restarts.
    causes:
      - cause: The API session had just ended.
        if: {text: [not found]}
      - cause: The database is slow.
        confirmed-by: [a flush is already in progress]

  - id: revocations-not-purged
    title: Controller failed to delete expired revocations
    category: access
    severity: info
    program: controller
    operation: clean up expired API sessions
    texts:
      - failed to delete expired revocations # controller/internal/policy/revocation_enforcer.go, from 1.6.15
    meaning: The revocation list keeps growing, but access is unaffected.

  - id: access-loss-not-applied-at-once
    title: Session removal was delayed after an access change
    category: access
    severity: info
    program: controller
    operation: revoke access
    texts:
      - 'error while processing event: %s' # controller/internal/policy/service_policy_enforcer.go
    capture: [event]
    meaning: >-
      An identity lost access to a service, but its sessions could not be looked up. Policy enforcement rechecks all
      sessions a second later.
