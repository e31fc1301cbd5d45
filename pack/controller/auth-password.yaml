version: 1

signatures:
  - id: login-wrong-password
    was: [invalid-auth]
    title: Somebody gave a wrong password
    category: access
    severity: error
    program: controller
    attempt: log in with a password
    texts:
      - could not authenticate, password does not match # controller/model/authenticator_mod_updb.go, from 1.6.2
    capture: [username, identityId, authenticatorId, authPolicyId]
    normal: One or two lines for a person who logs in successfully right after.
    harmless:
      - {lasts: 10m, same: [username]}
    meaning: >-
      The user name exists, the password is wrong. Each such line counts for the lock, if the auth policy has a limit
      (`default` has none).
    causes:
      - cause: the person mistyped or forgot the password
        check: a few lines for one `username`, then none
      - cause: a script or saved CLI login still has an old password
        check: lines for one `username` at a steady pace
      - cause: somebody is guessing passwords
        check: many lines a minute, or many different `username`s; the `authentication` events have the address
    steps:
      - do: >-
          See who fails. One user name with a few lines: a person mistypes. One user name at a steady pace: a script has
          an old password. Many names: somebody is guessing.
      - do: Correct the password in the script or the saved login that still has the old one.
      - do: If the person has forgotten the password, set a new one; the command asks for it.
        command: ziti edge update authenticator updb --identity {identityId}
        machine: where you are logged in
        danger: Wherever the old password is still saved, logins fail from then on, and these attempts can lock the identity.
    beside: >-
      Before 1.6.2 a wrong password leaves no line at all. The C SDK (ziti-edge-tunnel, desktop and mobile) writes `API
      request[/authenticate] failed code[INVALID_AUTH]`. From 1.6.2 on the controller also writes an `authentication` event
      (type fail, remote address, reason) if its `events` section subscribes to them.

  - id: login-unknown-username
    was: [invalid-auth]
    title: Nobody has this user name
    category: access
    severity: warning
    program: controller
    attempt: log in with a password
    texts:
      - could not authenticate, authenticator lookup returned nil # controller/model/authenticator_mod_updb.go
    capture: [username]
    normal: Guessed names from scanners on a public API address.
    harmless:
      - {times: 20, in: 1h, same: [username]}
      - {lasts: 10m, same: [username]}
    meaning: Nobody in this network has that user name. The `error` of the record is always null here.
    causes:
      - cause: the name is mistyped, or the login belongs to another network
        check: ziti edge list authenticators 'updbUsername="NAME"'
      - cause: the identity has only a certificate
        check: ziti edge list authenticators 'identity="ID"'
      - cause: >-
          this node of a cluster has no data: it was never initialised or joined, or started with another `dataDir`; then even
          `admin` is unknown
        check: its start-up lines say `the controller has not yet been initialized`
    steps:
      - do: Look for the right user name among those that exist.
        command: ziti edge list authenticators 'method="updb" limit none'
      - do: If the identity has no password login yet, give it one; the command asks for the password.
        command: ziti edge create authenticator updb {.identity} {.username|the user name}
        machine: where you are logged in
      - do: 'If even `admin` is unknown, this node has no data: read the controller''s start-up lines.'
        machine: the controller's host
        danger: 'Do not initialise the node if the network has other controllers: it would found a second network.'

  - id: login-locked-after-failures
    title: 'Too many failed logins: the identity is locked'
    category: access
    severity: error
    program: controller
    attempt: log in with a password
    texts:
      - 'updb auth failed, max attempts exceeded, attempts: %s, maxAttempts: %s' # controller/model/authenticator_mod_updb.go, from 1.6.2
      - updb auth failed, max attempts exceeded # controller/model/authenticator_mod_updb.go, until 1.6.1
    capture: [username, identityId, attempts, maxAttempts, authPolicyId]
    meaning: >-
      The controller locks the identity now, for as many minutes as its auth policy says (0, the default, means until
      somebody unlocks it), and ends its sessions: services that worked until this moment stop too.
    causes:
      - cause: too many wrong passwords
        check: '`password does not match` lines for the same `username` just before (from 1.6.2)'
      - cause: '1.x only, a defect: every login counts, successful ones too, until that controller restarts'
        check: release below 2.0.0 and no wrong passwords before; often a script that logs in again and again
    steps:
      - do: 'Make sure that nobody is guessing passwords: look for many different user names, or many lines in a minute.'
      - do: 'On 1.x restart this controller first: it keeps counting, and the next login would lock the identity again.'
        command: systemctl restart ziti-controller
        machine: the host of the controller that wrote the line
        danger: >-
          Logins and new connections through this controller wait until it is back. In a cluster restart only one at a time,
          and only while there is a leader.
        versions: '<2.0'
        takes: stop
      - do: 'Get a token for the API: it is the `token` in the answer.'
        command: 'curl -sk ''https://localhost:{.port}/edge/management/v1/authenticate?method=password'' -H ''Content-Type: application/json'' -d ''{"username":"{.admin}","password":"{.password}"}'''
        machine: the controller's host
      - do: >-
          Unlock the identity; no CLI command does it. Waiting helps only if the auth policy sets an end to the lock: by
          default it sets none.
        command: 'curl -sk -X POST -H ''zt-session: {.token|your session token}'' https://localhost:{.port}/edge/management/v1/identities/{identityId}/enable'
        machine: the controller's host
        danger: If somebody is guessing passwords, they can go on.
      - do: Until the upgrade to 2.0, which fixes it, raise the limit for scripts that log in often.
        command: ziti edge update auth-policy {.name|the name of the auth policy} --primary-updb-max-attempts {.number}
        machine: where you are logged in
        danger: It applies to every identity with this policy. 0 would switch the protection off.
        versions: '<2.0'
      - do: >-
          If the only administrator is locked, stop the controller, copy its database file and add a second administrator to
          it.
        command: ziti ops db add-debug-admin {.dbfile|the database file} {.username|the user name} {.password}
        machine: the host of the only controller, as the service's user
        danger: >-
          Not in a cluster: its controllers would differ afterwards. Start the controller, unlock the first administrator,
          then delete the identity `debug-admin`.
      - do: >-
          In a cluster whose only administrator is locked, add the second one to a fresh snapshot instead, and restore
          that as `recipe-restore-cluster` says.
        command: ziti agent controller snapshot-db {.copy|the file of the copy} && ziti ops db add-debug-admin {.copy|the file of the copy} {.username|the user name} {.password}
        machine: the leader's host, as the service's user
        danger: Nobody has tried this yet. All controllers restart, and changes made since the snapshot are lost.
    beside: >-
      Afterwards each login of that identity writes `identity is disabled`, with a certificate too. `admin` can be locked
      in the same way if its policy has a limit (`default` has none); on a public address strangers can do it too. Known
      defect: openziti/ziti#3333, fixed in 2.0.0

  - id: login-identity-disabled
    title: This identity is disabled
    category: access
    severity: warning
    program: controller
    attempt: log in
    texts:
      - 'the identity [%s] is disabled, disabledAt %s, disabledUntil: %s' # controller/model/authenticator_mod_ext_jwt.go, until 1.8
      - 'identity is disabled, disabledAt: %s, disabledUntil: %s' # controller/model/authenticator_mod_updb.go, from 1.6.2
      - 'authentication failed, identity is disabled (disabledAt: %s, disabledUntil: %s)' # controller/model/authenticator_mod_cert.go, from 1.6.2
      - authentication failed, identity is disabled # controller/model/authenticator_mod_cert.go, until 1.6.1
    capture: [identityId, username, fingerprint, externalId, disabledAt, disabledUntil, authPolicyId]
    normal: When it was disabled on purpose; a device goes on trying.
    meaning: >-
      The login data is right, but the identity is disabled until `disabledUntil`; `forever` or null means until somebody
      enables it.
    causes:
      - cause: locked after too many wrong passwords
        check: '`max attempts exceeded` for the same `identityId` at `disabledAt`'
      - cause: an administrator disabled it
        check: no such line at `disabledAt`; the entity-change events say who did it
    steps:
      - do: See since when and until when it is disabled.
        command: ziti edge list identities -j 'id="{identityId}"'
      - do: Wait for `disabledUntil`. If it is null or `forever`, ask who disabled the identity, and why.
      - do: If it was locked after failed logins, restart that controller first, or the next login locks it again.
        command: systemctl restart ziti-controller
        machine: the host of the controller that wrote `max attempts exceeded`
        danger: >-
          Logins and new connections through this controller wait until it is back. In a cluster restart only one at a time,
          and only while there is a leader.
        versions: '<2.0'
        takes: stop
      - do: 'Get a token for the API: it is the `token` in the answer.'
        command: 'curl -sk ''https://localhost:{.port}/edge/management/v1/authenticate?method=password'' -H ''Content-Type: application/json'' -d ''{"username":"{.admin}","password":"{.password}"}'''
        machine: the controller's host
      - do: Enable the identity again; no CLI command does it.
        command: 'curl -sk -X POST -H ''zt-session: {.token|your session token}'' https://localhost:{.port}/edge/management/v1/identities/{identityId}/enable'
        machine: the controller's host
        danger: Somebody who was locked out on purpose, or who guesses passwords, can log in again.
    beside: '`ziti edge list identities -j ''id="ID"''` shows `disabled`, `disabledAt`, `disabledUntil`.'

  - id: login-method-not-allowed
    title: This way to log in is not allowed
    category: access
    severity: error
    program: controller
    attempt: log in
    texts:
      - invalid certificate authentication, not allowed by auth policy # controller/model/authenticator_mod_cert.go
      - 'auth policy does not allow updb authentication, authPolicyId: %s' # controller/model/authenticator_mod_updb.go, from 1.6.2
      - auth policy does not allow updb authentication # controller/model/authenticator_mod_updb.go, until 1.6.1
    capture: [identityId, authPolicyId, username, fingerprint]
    meaning: The identity is known, but its auth policy forbids this way to log in (certificate or password).
    causes:
      - cause: the identity was moved to a stricter policy, or the policy was changed
        check: ziti edge list auth-policies 'id="AUTHPOLICYID"'
      - cause: a person who should log in through the identity provider uses an old identity file or password
        check: the policy allows only ext-jwt
    steps:
      - do: See which ways to log in the identity's auth policy allows.
        command: ziti edge list auth-policies 'id="{authPolicyId}"'
      - do: Let the person or device log in in an allowed way, for instance through the identity provider.
      - do: If this way is right for this identity, give it a policy that allows it.
        command: ziti edge update identity {identityId} -P {.policy}
        machine: where you are logged in
        danger: 'All rules of the new policy apply, also those for MFA: take a policy that is as strict as the old one.'
      - do: >-
          Only if everybody with this policy may log in this way, allow it in the policy itself; for passwords it is
          `--primary-updb-allowed`.
        command: ziti edge update auth-policy {authPolicyId} --primary-cert-allowed
        machine: where you are logged in
        danger: It allows this for every identity with this policy.
    beside: The C SDK (ziti-edge-tunnel, desktop and mobile) writes `API request[/authenticate] failed code[INVALID_AUTH]`.

  - id: login-auth-policy-missing
    title: The auth policy of this login cannot be read
    category: access
    severity: error
    program: controller
    attempt: log in
    texts:
      - auth policy look up returned nil # controller/model/authenticator_mod_updb.go
      - could not look up auth policy by identity id # controller/model/authenticator_mod_updb.go
      - failed to obtain authPolicy by id # controller/model/authenticator_mod_cert.go
      - encountered error during %s auth when looking up auth policy # controller/model/authenticator_mod_cert.go
      - reading identity, detected auth policy id but failed to find it # controller/internal/routes/identity_api_model.go
    capture: [identityId, authPolicyId, authenticatorId, username]
    meaning: >-
      The login is known, but its auth policy cannot be read, so the controller cannot decide whether it is allowed. The
      database contradicts itself.
    causes:
      - cause: the auth policy is gone while the identity still refers to it
        check: ziti edge list auth-policies 'id="AUTHPOLICYID"'
      - cause: the database could not be read
        check: '`error` of the record; other database errors at the same time'
    steps:
      - do: See whether the policy that the record names still exists.
        command: ziti edge list auth-policies 'id="{authPolicyId}"'
      - do: If more than one identity is affected, check the whole database. This only reads.
        command: ziti fabric db start-check-integrity && sleep 30 && ziti fabric db check-integrity-status
        machine: where you are logged in
      - do: Give the identity a policy that exists.
        command: ziti edge update identity {identityId} -P default
        machine: where you are logged in
        danger: >-
          `default` usually allows passwords, certificates and every identity provider. If the lost policy was stricter,
          choose another one.

  - id: login-password-record-unreadable
    was: [invalid-auth]
    title: The stored password of this user cannot be read
    category: access
    severity: error
    program: controller
    attempt: log in with a password
    texts:
      - could not decode salt # controller/model/authenticator_mod_updb.go, from 1.6.2
      - could not authenticate, authenticator lookup by username errored # controller/model/authenticator_mod_updb.go
    capture: [username, identityId, authenticatorId]
    meaning: The stored password record of this user cannot be read; the right password does not help.
    causes:
      - cause: the record is damaged or was edited by hand
        check: only this `username` is affected
      - cause: the database could not be read
        check: '`error`; others fail too'
    steps:
      - do: 'See whether others fail too. If they do, the database has a problem: read its own lines first.'
      - do: If it is only this user, write the password again; the command asks for it.
        command: ziti edge update authenticator updb --identity {identityId}
        machine: where you are logged in
        danger: Wherever another password is still saved, logins fail from then on.
