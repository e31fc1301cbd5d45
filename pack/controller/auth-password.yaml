# Password authentication failures and lockouts.
version: 1

signatures:
  - id: login-wrong-password
    aliases: [invalid-auth]
    title: 'Authentication failed: password does not match'
    resolved-headline: Logins failed with a wrong password
    category: access
    severity: error
    program: controller
    operation: authenticate with a password
    texts:
      - could not authenticate, password does not match # controller/model/authenticator_mod_updb.go, from 1.6.2
    capture: [username, identityId, authenticatorId, authPolicyId]
    harmless-note: One or two failures followed by a successful login are harmless.
    retried: {limit: 10m, subject: [username]}
    meaning: The username {username|in the request} exists, but the password is wrong.
    resolved-meaning: The username {username|in the request} exists, but the password was wrong.
    causes:
      - cause: A job, a script or a saved CLI login has an outdated password.
        check: one `username` fails at regular intervals.
      - cause: The user mistyped or forgot the password.
        check: one `username` fails a few times, then stops.
      - cause: An attacker is guessing passwords.
        check: there are many failures per minute or many usernames.
    steps:
      - check: >-
          Identify the sender. One username that fails at regular intervals is usually a job with an old password, so
          compare the times with your schedules. The controller's `authentication` events record the source address.
      - case: the sender is one of your jobs, scripts or saved logins
        repair: Give it the current password, or an identity of its own.
      - case: the user forgot the password
        repair: Reset it. Update any client that stores it, or its retries may lock the identity.
        command: ziti edge update authenticator updb --identity {identityId}
      - case: the source address is not one of yours
        repair: Block that address.
        warning: behind a proxy or NAT, legitimate clients may share the address.
      - case: otherwise
        repair: Retry with the correct password.
    see-also: >-
      Versions before 1.6.2 do not log wrong passwords. Later versions also emit a failed `authentication` event with
      the remote address and reason, if subscribed under `events`. C SDK clients (ziti-edge-tunnel, desktop and
      mobile) log `API request[/authenticate] failed code[INVALID_AUTH]`.

  - id: login-unknown-username
    aliases: [invalid-auth]
    title: 'Password authentication failed: unknown username'
    category: access
    severity: warning
    program: controller
    operation: authenticate with a password
    texts:
      - could not authenticate, authenticator lookup returned nil # controller/model/authenticator_mod_updb.go
    capture: {username: username, estranged: {text: "yes"}}
    harmless-note: This is expected when scanners guess usernames on a public API.
    retried: {limit: 10m, subject: [username], noise: 20}
    meaning: This controller has no password login for {username|that username}, so no password can succeed.
    causes:
      - cause: The username is misspelled or belongs to a different network.
        check: look for it in `ziti edge list authenticators 'method="updb" limit none'`.
      - cause: The identity has only a certificate authenticator.
        check: run `ziti edge list authenticators 'identity="<id>"'`.
      - cause: >-
          This controller was never initialized or joined, or started with a different `dataDir`, so even `admin` is
          unknown.
        check: it logs `no default admin exists` at startup.
    steps:
      - check: List the existing usernames.
        command: ziti edge list authenticators 'method="updb" limit none'
        expect: no row with exactly the logged username. Look for a similar spelling.
      - case: even `admin` is unknown
        check: Find out why the database is empty.
        command: '@log ziti-controller | zlog'
        run-on: the controller's host
        warning: do not initialize this controller if the network has others. That would bootstrap a second cluster.
      - case: the username is misspelled
        repair: Log in with the listed spelling, and correct any script that uses the wrong one.
      - case: the identity should have a password but has none
        repair: Create one.
        command: ziti edge create authenticator updb {.identity} {.new-username|the username}

  - id: login-locked-after-failures
    title: 'Identity locked out: max password attempts exceeded'
    resolved-headline: An identity was locked out after too many password attempts
    category: access
    severity: error
    program: controller
    operation: authenticate with a password
    texts:
      - 'updb auth failed, max attempts exceeded, attempts: %s, maxAttempts: %s' # controller/model/authenticator_mod_updb.go, from 1.6.2
      - updb auth failed, max attempts exceeded # controller/model/authenticator_mod_updb.go, until 1.6.1
    capture: [username, identityId, attempts, maxAttempts, authPolicyId]
    meaning: >-
      The controller disabled the identity and terminated its sessions, interrupting active services. The lockout
      lasts as long as the auth policy specifies, and the default of 0 means indefinitely.
    resolved-meaning: >-
      The controller disabled the identity and terminated its sessions when it reached its auth policy's limit.
    causes:
      - cause: Too many attempts used a wrong password.
        check: in 1.6.2 and later, `password does not match` appears just before for the same `username`.
      - cause: A 1.x bug counts successful attempts too, until the controller restarts.
        check: no wrong passwords precede the lockout, and a script typically logs in repeatedly.
        if: {versions: <2.0}
    steps:
      - investigate: >-
          Correct or stop whatever sends a wrong password, or it will cause another lockout. Many usernames or many
          failures per minute suggest password guessing.
      - repair: Restart the controller to reset its 1.x attempt counter, or the next login will lock the identity again.
        command: '@restart ziti-controller'
        run-on: the controller that logged the message
        warning: authentication and new connections through this controller pause during the restart.
        versions: <2.0
        impact: stop
      - case: an administrator can still log in
        recipe: recipe-enable-identity
        with: {identity: '{identityId}'}
        risky: true
        for: any
      - case: the only administrator of a standalone controller is locked out
        repair: >-
          Stop the controller, back up its database file and add a debug administrator with a new username. Then start
          it again.
        command: ziti ops db add-debug-admin {.dbfile|the database file} {.new-username|an unused username} {.password}
        run-on: the sole controller's host, as the service user
        warning: do not do this in a cluster, because the controllers' databases would diverge.
        risky: true
        for: any
      - case: a cluster's only administrator is locked out
        repair: Add the debug administrator to a new snapshot.
        command: '@controller snapshot-db {.copy|the backup file} && ziti ops db add-debug-admin {.copy|the backup file} {.new-username|an unused username} {.password}'
        run-on: the leader, as the service user
        warning: this procedure is untested. Change only the snapshot, and never the database of a member.
        risky: true
        for: any
      - case: a cluster's only administrator is locked out
        repair: Restore that snapshot.
        command: zlog rules show recipe-restore-cluster
        warning: this restarts all controllers and discards any changes made after the snapshot.
        risky: true
        for: any
      - repair: If you added a debug administrator, use it to unlock the original one, then delete it.
        command: ziti edge delete identity debug-admin
        warning: confirm first that the original administrator can log in, or you will be locked out again.
        risky: true
        for: any
      - investigate: >-
          Find out whether a script logs in frequently as this identity, because 1.x also counts successful attempts.
        versions: <2.0
        for: resolved
      - prevent: >-
          Raise the limit for scripts that log in frequently until you can upgrade to 2.0, which fixes the counter.
        command: ziti edge update auth-policy {authPolicyId} --primary-updb-max-attempts {.number}
        warning: >-
          the limit applies to every identity with this policy. Do not set it to 0, which disables lockout protection.
          In 2.x, the update clears the policy's tags.
        versions: <2.0
        risky: true
        for: resolved
      - prevent: Restore the previous limit after the upgrade.
        command: ziti edge update auth-policy {authPolicyId} --primary-updb-max-attempts {.previous-limit|the previous limit}
        warning: in 2.x, the update clears the policy's tags.
        versions: <2.0
        risky: true
        for: resolved
    see-also: >-
      Later attempts log `identity is disabled`, even with a certificate. If the `admin` policy has a limit (`default`
      has none), anyone who can reach the API can lock it out. The 1.x counter bug is openziti/ziti#3333, fixed in
      2.0.0.

  - id: login-identity-disabled
    title: 'Authentication failed: identity is disabled'
    resolved-headline: Authentication failed while an identity was disabled
    category: access
    severity: warning
    program: controller
    operation: authenticate
    texts:
      - {text: 'the identity [%s] is disabled, disabledAt %s, disabledUntil: %s', values: [identityId]} # controller/model/authenticator_mod_ext_jwt.go, until 1.8
      - 'identity is disabled, disabledAt: %s, disabledUntil: %s' # controller/model/authenticator_mod_updb.go, from 1.6.2
      - 'authentication failed, identity is disabled (disabledAt: %s, disabledUntil: %s)' # controller/model/authenticator_mod_cert.go, from 1.6.2
      - authentication failed, identity is disabled # controller/model/authenticator_mod_cert.go, until 1.6.1
    capture: [identityId, username, fingerprint, externalId, disabledAt, disabledUntil, authPolicyId]
    harmless-note: This is expected when a deliberately disabled device keeps retrying.
    meaning: The identity is disabled, so the controller rejects it even with valid credentials.
    resolved-meaning: The identity was disabled, so the controller rejected it.
    causes:
      - cause: The identity was locked out after too many failed passwords.
        check: '`max attempts exceeded` was logged for the same `identityId` at `disabledAt`.'
      - cause: An administrator disabled the identity.
        check: no lockout was logged at `disabledAt`. Entity change events show who made the change.
      - {id: username, if: {field: [username]}}
    steps:
      - investigate: Find out why the identity was disabled. If an administrator meant to block it, leave it disabled.
        command: "@log ziti-controller | @search 'max attempts exceeded'"
        run-on: each controller's host
        expect: >-
          no output if an administrator disabled it. A line for this identity means a lockout, so first correct or stop
          the client that sends the wrong password. A temporary lockout ends at `disabledUntil`.
      - repair: >-
          If failed passwords caused a lockout, restart the controller first, or the next login will lock it again.
        command: '@restart ziti-controller'
        run-on: the controller that logged `max attempts exceeded`
        warning: authentication and new connections through this controller pause during the restart.
        versions: <2.0
        impact: stop
        for: username
      - recipe: recipe-enable-identity
        with: {identity: '{identityId}'}
        risky: true
        for: any

  - id: login-method-not-allowed
    title: Authentication method is not allowed by the auth policy
    resolved-headline: An auth policy did not allow the authentication method that clients used
    category: access
    severity: error
    program: controller
    operation: authenticate
    texts:
      - invalid certificate authentication, not allowed by auth policy # controller/model/authenticator_mod_cert.go
      - {text: 'auth policy does not allow updb authentication, authPolicyId: %s', values: [authPolicyId]} # controller/model/authenticator_mod_updb.go, from 1.6.2
      - auth policy does not allow updb authentication # controller/model/authenticator_mod_updb.go, until 1.6.1
    capture: [identityId, authPolicyId, username, fingerprint]
    meaning: >-
      The identity exists, but its auth policy does not permit the certificate or password authentication it
      attempted.
    resolved-meaning: The identity's auth policy did not permit the certificate or password authentication it attempted.
    causes:
      - cause: The policy was tightened, or the identity was assigned a stricter one.
        check: look for the logged `authPolicyId` in `ziti edge list auth-policies 'limit none'`.
      - cause: A user who should use the identity provider tried an old identity file or password.
        check: the policy allows only ext-jwt.
      - {id: does-not-allow, if: {text: [does not allow updb]}}
      - {id: invalid-certificate-authentication, if: {text: [invalid certificate authentication]}}
    steps:
      - check: Check which methods the auth policy allows.
        command: ziti edge list auth-policies 'id="{authPolicyId}"' -j
        expect: '`allowed` false under `primary` for the rejected method: `cert`, or `updb` for passwords.'
        warning: do not restart hosting tunnelers that use the rejected method. They could not authenticate again.
      - case: every identity with the policy needs certificates
        repair: Allow them.
        command: ziti edge update auth-policy {authPolicyId} --primary-cert-allowed
        warning: this allows certificates for every identity with the policy. In 2.0, it also clears its tags.
        for: not does-not-allow
        risky: true
      - case: every identity with the policy needs passwords
        repair: Allow them.
        command: ziti edge update auth-policy {authPolicyId} --primary-updb-allowed
        warning: this allows passwords for every identity with the policy. In 2.0, it also clears its tags.
        for: not invalid-certificate-authentication
        risky: true
      - case: the user has a method that the policy allows
        repair: Authenticate with that method.
      - case: only this identity needs the rejected method
        repair: Assign a policy that allows it.
        command: ziti edge update identity {identityId} -P {.policy}
        warning: the new policy also replaces the MFA requirements. Do not choose one that is less strict.
        risky: true
      - investigate: Compare each auth policy with the methods that its identities use. `updatedAt` shows its last edit.
        command: ziti edge list auth-policies -j
        for: resolved
      - prevent: Before you tighten a policy, move the identities that still need the method to another one.
        for: resolved
    see-also: >-
      C SDK clients (ziti-edge-tunnel, desktop and mobile) log `API request[/authenticate] failed code[INVALID_AUTH]`.

  - id: login-auth-policy-missing
    title: Controller failed to look up an identity's auth policy
    category: access
    severity: error
    program: controller
    operation: authenticate
    texts:
      - auth policy look up returned nil # controller/model/authenticator_mod_updb.go
      - could not look up auth policy by identity id # controller/model/authenticator_mod_updb.go
      - failed to obtain authPolicy by id # controller/model/authenticator_mod_cert.go
      - encountered error during %s auth when looking up auth policy # controller/model/authenticator_mod_cert.go
      - reading identity, detected auth policy id but failed to find it # controller/internal/routes/identity_api_model.go
    capture: [identityId, authPolicyId, authenticatorId, username]
    meaning: The controller could not read the identity's auth policy, without which the identity cannot authenticate.
    causes:
      - cause: The identity refers to an auth policy that no longer exists.
        check: look for the logged `authPolicyId` in `ziti edge list auth-policies 'limit none'`.
      - cause: The database was unreadable.
        check: read `error` and look for other database errors at the same time.
    steps:
      - check: Check whether the auth policy still exists.
        command: ziti edge list auth-policies 'id="{authPolicyId}"'
        expect: no row if it was deleted.
      - repair: If the policy no longer exists, assign the identity another one.
        command: ziti edge update identity {identityId} -P {.replacement|the name of an equally strict policy}
        warning: >-
          `default` usually allows passwords, certificates and all identity providers. Do not use it to replace a
          stricter policy.
        risky: true
      - repair: If the policy exists, or several identities are affected, check and repair the database.
        command: zlog rules show recipe-repair-integrity
        warning: a repair deletes or rewrites dangling references, and must be repeated on each cluster member.

  - id: login-password-record-unreadable
    aliases: [invalid-auth]
    title: Controller cannot read a password authenticator
    category: access
    severity: error
    program: controller
    operation: authenticate with a password
    texts:
      - could not decode salt # controller/model/authenticator_mod_updb.go, from 1.6.2
      - could not authenticate, authenticator lookup by username errored # controller/model/authenticator_mod_updb.go
    capture: [username, identityId, authenticatorId]
    meaning: The controller could not look up or decode the user's password record, so even the correct password fails.
    causes:
      - cause: The record is corrupt or was edited manually.
        check: only this `username` is affected.
      - cause: The database was unreadable.
        check: other users also fail. Read the `error` field.
        if: {not-text: [could not decode salt]}
    steps:
      - case: only this user is affected
        repair: Reset the password, and update any client that stores it.
        command: ziti edge update authenticator updb --identity {identityId}
      - case: otherwise
        recipe: recipe-repair-integrity
