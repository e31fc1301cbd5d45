version: 1

signatures:
  - id: mfa-result-not-saved
    title: The MFA code was right, but the result could not be saved
    category: access
    severity: error
    program: controller
    attempt: give a second factor
    texts:
      - 'could not update MFA with new MFA status: %s' # controller/model/mfa_manager.go
      - 'could not update API Session with new MFA status: %s' # controller/model/api_session_manager.go
    meaning: >-
      The code was right, but the result could not be saved. `MFA`: MFA is not set up. `API Session`: the login is not
      complete, and the person has no access.
    causes:
      - cause: no cluster leader, or the database refuses writes
        check: the reason is at the end of the text
    steps:
      - do: Fix what the end of the text names. In a cluster see whether there is a leader.
        command: ziti agent cluster list
        machine: the controller's host
      - do: Enter a new code.
        machine: the device

  - id: session-not-usable-after-login
    title: A successful login could not be used
    category: access
    severity: error
    program: controller
    attempt: log in
    texts:
      - loading session by id resulted in an error # controller/internal/routes/authenticate_router.go
      - failed to create security token # controller/internal/routes/authenticate_router.go, from 2.0.0
    capture: [cause]
    harmless:
      - {lasts: 1m}
    meaning: The login data was right and the session was made, but it cannot be read back. The client gets `401`.
    causes:
      - cause: the database has a problem
        check: '`cause`; other database errors'
    steps:
      - do: 'Log in again: a session that ended in the same moment looks like this too.'
        machine: the device
      - do: If it happens again, look at the database and its disk.
        command: df -h; journalctl -k --since -1h
        machine: the controller's host

  - id: sessions-not-expired
    was: [api-session-enforcer]
    title: Expired sessions are not being removed
    category: access
    severity: warning
    program: controller
    attempt: clean up after ended sessions
    texts:
      - 'encountered error querying for API sessions to remove: %s' # controller/internal/policy/api_session_enforcer.go
      - failure while batch deleting expired api sessions # controller/internal/policy/api_session_enforcer.go
      - 'failure while deleting expired api session: %s' # controller/internal/policy/api_session_enforcer.go
    normal: '`database not open` while the controller stops or installs a snapshot.'
    harmless:
      - {when: {text: database not open}}
      - {stop: 30s}
      - {lasts: 2m}
    meaning: >-
      Sessions that have been idle too long were not removed. They stay valid until a later run succeeds. It is tried
      every 5 seconds.
    causes:
      - cause: the database is closed or refuses writes
        check: '`error` or the end of the text'
    steps:
      - do: 'See whether the database can be written: disk space, file rights, in a cluster a leader.'
        command: df -h; ziti agent cluster list
        machine: the controller's host
      - do: Fix that. The next run, 5 seconds later, removes the old sessions.

  - id: session-without-routers
    title: A client got access, but no router to go through
    category: access
    severity: error
    program: controller
    attempt: dial a service
    texts:
      - 'could not render edge routers for jwt session: %s' # controller/internal/routes/session_router.go, from 0.34.0
    meaning: The client got its access token but no router to use it with.
    causes:
      - cause: the database could not be read
        check: the reason is at the end of the text
    steps:
      - do: 'Read the reason at the end of the text: the database could not be read.'
      - do: Check the disk with the database.
        command: df -h; journalctl -k --since -1h
        machine: the controller's host
      - do: Let the client dial again.

  - id: posture-os-version-unreadable
    title: A device reports an operating system version that cannot be read
    category: access
    severity: error
    program: controller
    attempt: check the state of a device
    texts:
      - 'could not parse versions %s: %s' # controller/model/posture_check_model_os.go
    meaning: >-
      A device reports an operating system version that is not of the form 1.2.3, so it fails every operating-system check
      that names a version, and loses the services behind it.
    causes:
      - cause: the client reports two numbers only, or leading zeros (`22.04.1`)
        check: the text has the version; `os` in `GET /edge/management/v1/identities/ID/posture-data`
    steps:
      - do: Find the devices with the version in the text.
        command: ziti edge list identities -j 'limit none' | jq -r '.data[] | select(.envInfo.osRelease=="{.version}") | .name'
      - do: Update the client on them.
        machine: the device
      - do: If that does not help, give these devices a service policy of their own with another posture check.
        command: ziti edge create service-policy {.name|a name for the policy} Dial --service-roles '#{.services}' --identity-roles '#{.devices}' --posture-check-roles '#{.checks}'
        machine: where you are logged in
        danger: >-
          Do not remove the version from the present check: it would then allow every version, on all devices that it
          protects.
    beside: >-
      The record names no device. It repeats as long as the session exists. Checks that simply fail leave no line: see
      `GET …/identities/ID/failed-service-requests`. For OIDC logins the routers do these checks.

  - id: posture-check-version-wrong
    title: A posture check has a version rule that cannot be read
    category: access
    severity: warning
    program: controller
    attempt: check the state of a device
    texts:
      - 'could not parse version %s: %s' # controller/model/posture_check_model_os.go
    meaning: >-
      A posture check has a version rule that cannot be read, and the rule is skipped. If it was the only one for that
      system, every version passes.
    causes:
      - cause: the check was saved long ago; today a rule that cannot be read is refused
        check: ziti edge list posture-checks; the text has the rule
    steps:
      - do: Find the check with the rule from the text, and note everything that it allows.
        command: ziti edge list posture-checks -j 'limit none'
      - do: Write the rule again, like `>=10.0.19041`.
        command: ziti edge update posture-check os {.name} -o 'Windows:>=10.0.19041' -o {.othersystem}:{.rule}
        machine: where you are logged in
        danger: 'This replaces the whole list: name every system that the check allows, or its devices lose their services.'

  - id: posture-not-enforced
    title: Devices that fail a check kept their access
    category: access
    severity: warning
    program: controller
    attempt: check the state of a device
    texts:
      - 'error during posture timeout enforcement: %s' # controller/model/posture_response_model.go
      - 'error removing session [%s] due to posture check failure, delete error: %s' # controller/model/posture_response_model.go
      - 'could not process posture data update: %s' # controller/model/posture_response_manager.go
      - 'error querying for onWake/onUnlock posture checks: %s' # controller/model/posture_response_manager.go
      - 'error querying for onWake/onUnlock posture checks by id: %s' # controller/model/posture_response_manager.go
      - error querying for onWake/onUnlock posture by id # controller/model/posture_response_manager.go
    normal: '`not found`.'
    harmless:
      - {when: {text: not found}}
      - {stop: 30s}
      - {lasts: 1m}
    meaning: Devices that no longer pass a posture check kept their sessions in this round.
    causes:
      - cause: the session had ended by itself
        check: '`not found` in the text'
      - cause: no cluster leader, or the database refuses writes
        check: the reason in the text
      - cause: a defect in the program
        check: a Go error such as `nil pointer` in the text
    steps:
      - do: 'Read the end of the text: after `not found` nothing needs to be done.'
      - do: Otherwise see whether the cluster has a leader and the disk has space. The check runs again every 5 seconds.
        command: ziti agent cluster list; df -h
        machine: the controller's host
      - do: If the text shows a Go error, report it with the release.

  - id: posture-process-check-damaged
    title: A damaged posture check stops all checks
    category: access
    severity: warning
    program: controller
    attempt: check the state of a device
    texts:
      - {text: 'invalid semantic, expected %s or %s got [%s]', file: controller/model/posture_check_model_process_multi.go, level: panic}
    meaning: >-
      A process check has neither `AllOf` nor `AnyOf`. Each evaluation of it fails, and with it the regular check of all
      devices: those that no longer pass a posture check keep their sessions.
    causes:
      - cause: the check was written by hand or by an old release
        check: ziti edge list posture-checks -j
    steps:
      - do: >-
          Find the check whose `semantic` is neither `AllOf` nor `AnyOf`, and note its processes, hashes, signers and
          attributes.
        command: ziti edge list posture-checks -j 'limit none'
      - do: Create a new check with the same values.
        command: ziti edge create posture-check process-multi {.newname|a new name} AllOf {.os},{.os} {.path},{.path} -s {.hashes} -f {.signers} -a {.attributes}
        machine: where you are logged in
      - do: If a service policy names the old check directly, name the new one there.
        command: ziti edge list service-policies 'limit none'
      - do: Delete the damaged check.
        command: ziti edge delete posture-check {.oldid}
        machine: where you are logged in
        danger: >-
          Without the new check its policies would let every device in. Do not repair the old one by a PATCH of `semantic`
          alone: that empties its list of processes, and `AllOf` with nothing in it lets everybody pass.

  - id: mfa-code-malformed
    title: Somebody entered an MFA code that is not six digits
    category: access
    severity: info
    program: controller
    attempt: give a second factor
    texts:
      - could not verify TOTP code # controller/model/mfa_manager.go, from 0.34.0
    meaning: The text that somebody entered is not a six-digit code. A wrong code of six digits leaves no line.

  - id: session-activity-not-saved
    was: [heartbeat-flush-overlap]
    title: The time of last use was not saved
    category: access
    severity: info
    program: controller
    attempt: keep a login alive
    texts:
      - 'could not flush heartbeat activity for api session id %s: %s' # controller/model/api_session_manager.go
      - 'could not flush heartbeat activity: %s' # controller/model/api_session_manager.go
      - attempting to flush heartbeats from collector, a flush is already in progress, skipping # controller/model/api_session_heartbeats.go
    normal: '`not found`.'
    meaning: >-
      The time of last activity was not saved. It only matters after a restart of the controller, when such clients may
      have to log in again.
    causes:
      - cause: the session has just ended
        check: '`not found` in the text'
      - cause: the database is slow
        check: '`a flush is already in progress`'

  - id: revocations-not-purged
    title: The list of revoked tokens was not cleaned up
    category: access
    severity: info
    program: controller
    attempt: clean up after ended sessions
    texts:
      - failed to delete expired revocations # controller/internal/policy/revocation_enforcer.go, from 1.6.15
    meaning: Old entries of the list of invalid tokens were not removed. The list grows; nobody gets access by it.

  - id: access-loss-not-applied-at-once
    title: Access ends a second later than it should
    category: access
    severity: info
    program: controller
    attempt: take access away
    texts:
      - 'error while processing event: %s' # controller/internal/policy/service_policy_enforcer.go
    capture: [event]
    meaning: >-
      Somebody lost access to a service, and the sessions could not be looked up. The controller compares all sessions with
      the policies a second later.
