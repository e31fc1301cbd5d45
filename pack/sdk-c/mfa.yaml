# C SDK MFA errors.
version: 1

signatures:
  - id: client-mfa-not-set-up
    title: Client's MFA enrollment request failed
    category: clients
    severity: error
    program: sdk-c
    operation: complete MFA
    texts:
      - 'error during enroll MFA call: %s - UNAUTHORIZED - %s' # ziti-sdk-c/library/auth_queries.c, from 0.22.0
      - cannot enroll MFA without an authentication method # ziti-sdk-c/library/auth_queries.c
      - 'TOTP enroll request failed: %s' # ziti-sdk-c/library/oidc.c, from 2.0
      - 'error during create MFA call: %s' # ziti-sdk-c/library/auth_queries.c
      - 'error during enroll MFA call: %s' # ziti-sdk-c/library/auth_queries.c
      - 'error during enroll MFA call: %s - %s - %s' # ziti-sdk-c/library/auth_queries.c, from 0.22.0
      - 'error during create MFA call: %s - %s - %s' # ziti-sdk-c/library/auth_queries.c
      - error initiating MFA enroll # ziti-sdk-c/library/auth_queries.c
      - 'failed to parse TOTP enroll response: %s' # ziti-sdk-c/library/oidc.c
    capture: [ctx]
    meaning: >-
      The client received no TOTP secret. Without one, the user cannot satisfy an auth policy or posture check that
      requires MFA.
    causes:
      - id: unauthorized
        cause: >-
          The client had no valid API session. Older clients cannot get one if the auth policy already requires MFA.
        check: run `ziti edge list auth-policies`.
        if: {text: [UNAUTHORIZED]}
    steps:
      - check: Check whether the identity's auth policy sets `requireTotp`.
        command: ziti edge list auth-policies -j
        expect: '`requireTotp` true, which keeps an older client from enrolling in MFA.'
        for: unauthorized
      - case: you can upgrade the client
        repair: Upgrade it; newer versions enroll in MFA during authentication.
        run-on: the client
        for: unauthorized
      - case: you cannot upgrade it
        repair: Note the current policy, assign one without MFA and have the user enroll in MFA.
        command: ziti edge update identity {.identity,node.identity} --auth-policy {.policy}
        warning: until you restore the policy, a certificate or password alone authenticates this identity.
        for: unauthorized
        risky: true
      - case: you cannot upgrade it
        repair: Restore the original policy after the user has enrolled.
        command: ziti edge update identity {.identity,node.identity} --auth-policy {.original|the original auth policy}
        for: unauthorized
      - check: Check that the identity is connected to the controller.
        command: '@tunneler tunnel_status'
        expect: '`Active` and `Loaded` true for the identity. Otherwise, its earlier errors say why it cannot connect.'
        run-on: the client (with sudo on Linux)
        for: not unauthorized
      - repair: Once it is connected, retry the MFA enrollment.
        command: '@tunneler enable_mfa -i {.file,.identity-file|the full path of the identity file}'
        run-on: the client
        for: not unauthorized
      - confirm: >-
          Add the secret that the enrollment shows to an authenticator app, and confirm that the desktop client or
          `ziti-edge-tunnel verify_mfa` accepts its first code.
    see-also: With `no api session token set`, the request never reached the controller.

  # An event with the action auth_challenge is a prompt, and is never successful.
  - id: client-mfa-event-failed
    title: Tunneler reported a failed MFA operation
    category: clients
    severity: warning
    program: edge-tunnel
    operation: complete MFA
    finding: true
    when: # desktop-edge-win/ZitiDesktopEdge.Client/ServiceClient/DataClient.cs logs each event at trace level
      - msg: UI-DataClient-read-event
        text: {regex: '"Op":"mfa","Action":"(?:enrollment_\w+|mfa_auth_status)".*"Successful":false.*"Error":"[^"]'}
    capture:
      action: {field: text, regex: '"Action":"(\w+)"'}
      why: {field: text, regex: '"Error":"([^"]+)"'}
    retried: {once: true, subject: [action], success: [client-mfa-event-succeeded]}
    meaning: The MFA operation {action|that the user requested} failed with "{why|an error}".
    steps:
      - repair: Check in the app that the identity is connected, and repeat the operation with a current code.
        run-on: the client
      - investigate: If it fails again, run zlog on the tunneler's own log, which has the controller's reply.
        command: '@log ziti-edge-tunnel | zlog'
        run-on: the client
    samples:
      match:
        - "[2026-03-03T10:00:00.000Z] TRACE\tZitiDesktopEdge.ServiceClient.DataClient\tUI-DataClient-read-event: {\"Op\":\"mfa\",\"Action\":\"mfa_auth_status\",\"Successful\":false,\"Error\":\"the token provided was invalid\"}"
        - "[2026-03-03T10:00:00.000Z] TRACE\tZitiDesktopEdge.ServiceClient.DataClient\tUI-DataClient-read-event: {\"Op\":\"mfa\",\"Action\":\"enrollment_remove\",\"Successful\":false,\"Error\":\"not authorized\"}"
      no-match:
        - "[2026-03-03T10:00:00.000Z] TRACE\tZitiDesktopEdge.ServiceClient.DataClient\tUI-DataClient-read-event: {\"Op\":\"mfa\",\"Action\":\"auth_challenge\",\"Successful\":false}"

  - id: client-mfa-event-succeeded
    title: Tunneler reported a successful MFA operation
    category: clients
    severity: info
    program: edge-tunnel
    when:
      - {msg: UI-DataClient-read-event, text: {regex: '"Op":"mfa".*"Successful":true'}}
    capture:
      action: {field: text, regex: '"Action":"(\w+)"'}
    meaning: An MFA enrollment, verification or removal succeeded.
    samples:
      match:
        - "[2026-03-03T10:00:00.000Z] TRACE\tZitiDesktopEdge.ServiceClient.DataClient\tUI-DataClient-read-event: {\"Op\":\"mfa\",\"Action\":\"mfa_auth_status\",\"Successful\":true}"
      no-match:
        - "[2026-03-03T10:00:00.000Z] TRACE\tZitiDesktopEdge.ServiceClient.DataClient\tUI-DataClient-read-event: {\"Op\":\"mfa\",\"Action\":\"auth_challenge\",\"Successful\":false}"

  - id: client-mfa-code-needed
    title: Identity is waiting for an MFA code
    category: clients
    severity: warning
    program: edge-tunnel
    operation: complete MFA
    texts:
      - {text: 'ztx[%s] is requesting MFA code. Identity needs MFA', level: info} # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/ziti-edge-tunnel.c, from 1.0.4
      - {text: 'ztx[%s/%s] Mfa auth event received', level: info} # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_tunnel_ctrl.c, from 1.18.0
      - {text: 'ztx[%s/%s] Mfa enroll event received', level: info} # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_tunnel_ctrl.c, from 1.18.0
      - ztx[%s] MFA enrollment could not authenticate; treating identity as enrolled and requesting a code # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/ziti-edge-tunnel.c
      - ztx[%s] enrollment requested for an identity already enrolled in MFA; requesting a code instead # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/ziti-edge-tunnel.c, from 1.18.7
    capture: {identity: identity, file: {field: msg, regex: 'ztx\[([^\]]+\.json)'}}
    harmless-note: >-
      This is expected at every startup when MFA is enabled. On an unattended host, it means that the identity has
      MFA settings meant for people.
    retried: {limit: 1h, once: true}
    meaning: >-
      The identity gets its services only after the user submits a code. A user who has not enrolled in MFA must do that
      first.
    resolved-meaning: The identity had no services until its authentication was completed.
    causes:
      - cause: The identity is enrolled in MFA, so every authentication requires a TOTP code.
        confirmed-by: [Mfa auth event]
      - cause: MFA is required, but the identity has not enrolled.
        if: {not-text: [Mfa auth event, already enrolled]}
        confirmed-by: [enroll event]
      - {id: enroll-event, if: {text: [enroll event]}}
      - {id: already-enrolled, if: {text: [already enrolled]}}
    steps:
      - repair: Start MFA enrollment, and add the secret to an authenticator app.
        command: '@tunneler enable_mfa -i {file|the full path of the identity file}'
        run-on: the client (with sudo on Linux)
        for: enroll-event
      - repair: Verify the enrollment with the app's first code.
        command: '@tunneler verify_mfa -i {file|the full path of the identity file} -c {.code|the current TOTP code}'
        run-on: the client (with sudo on Linux)
        for: enroll-event
      - case: the user has an authenticator app for this identity
        repair: Submit a code in the desktop client or with the CLI.
        command: '@tunneler submit_mfa -i {file|the full path of the identity file} -c {.code|the current TOTP code}'
        run-on: the client (with sudo on Linux)
        for: not enroll-event
      - case: a person uses the host and has not set one up
        repair: Start MFA enrollment, and add the secret to an authenticator app.
        command: '@tunneler enable_mfa -i {file|the full path of the identity file}'
        run-on: the client (with sudo on Linux)
        for: not enroll-event or already-enrolled
      - case: a person uses the host and has not set one up
        repair: Verify the enrollment with the app's first code.
        command: '@tunneler verify_mfa -i {file|the full path of the identity file} -c {.code|the current TOTP code}'
        run-on: the client (with sudo on Linux)
        for: not enroll-event or already-enrolled
      - case: the host runs unattended
        repair: >-
          Assign an auth policy without MFA; `ziti edge list auth-policies` shows them. If the identity has enrolled in
          MFA, also use `Reset MFA` in the console.
        command: ziti edge update identity {.identity,node.identity|the identity name} -P {.policy}
        warning: anyone who copies the identity file can then authenticate without a code.
        for: [not enroll-event, any]
        risky: true
      - case: the host runs unattended
        repair: Restart the tunneler.
        command: '@restart ziti-edge-tunnel'
        run-on: the client
        warning: this drops all connections through the tunneler, for every identity.
        for: [not enroll-event, any]
      - confirm: Confirm that the identity has its services.
        command: '@tunneler tunnel_status'
        expect: a `Services` list under the identity.
        run-on: the client
    samples:
      match:
        - '(77)[        1.250]    WARN ziti-edge-tunnel:ziti-edge-tunnel.c:727 on_event() ztx[/ids/laptop.json] enrollment requested for an identity already enrolled in MFA; requesting a code instead'

  - id: client-mfa-code-refused
    title: MFA code verification failed
    category: clients
    severity: warning
    program: sdk-c
    operation: complete MFA
    texts:
      - 'failed to submit MFA code: %s/%s' # ziti-sdk-c/library/auth_queries.c, from 1.1.0
      - 'error during verify MFA call: %s - %s - %s' # ziti-sdk-c/library/auth_queries.c, from 0.22.0
      - 'totp failed: %s' # ziti-sdk-c/library/oidc.c, from 1.1.0
      - 'oidc[internal] totp failed: %s' # ziti-sdk-c/library/oidc.c, newer releases
      - 'TOTP verify failed: %s %s [%s] %s' # ziti-sdk-c/library/oidc.c, from 1.18.0
      - TOTP is not required or completed # ziti-sdk-c/library/oidc.c
      - cannot submit MFA code without an active session # ziti-sdk-c/library/legacy_auth.c
      - cannot verify MFA without an authentication method # ziti-sdk-c/library/auth_queries.c
      - 'error during MFA auth call: %s - %s - %s' # ziti-sdk-c/library/auth_queries.c, older releases
      - 'error during create recovery codes MFA call: %s - %s - %s' # ziti-sdk-c/library/auth_queries.c
      - 'error during get recovery codes MFA call: %s - %s - %s' # ziti-sdk-c/library/auth_queries.c
      - 'error during remove MFA call: %s - %s - %s' # ziti-sdk-c/library/auth_queries.c
      - error initiating MFA verify # ziti-sdk-c/library/auth_queries.c
      - 'no mfa status callback provided, mfa failed, status was: %s' # ziti-sdk-c/library/auth_queries.c, older releases
      - 'totp request failed: %s' # ziti-sdk-c/library/oidc.c
      - 'error during MFA auth call: %s' # ziti-sdk-c/library/auth_queries.c
      - 'failed to submit MFA code: %s' # ziti-sdk-c/library/auth_queries.c
      - failed to submit MFA code # ziti-sdk-c/library/oidc.c, from 1.17.1
      - 'invalid MFA token provided, exiting' # ziti-sdk-c/programs/ziti-prox-c/proxy.c
      - 'no mfa token provided, exiting' # ziti-sdk-c/programs/ziti-prox-c/proxy.c
      - 'error during remove MFA call: %s' # ziti-sdk-c/library/auth_queries.c
      - 'error during get recovery codes MFA call: %s' # ziti-sdk-c/library/auth_queries.c
      - 'error during create recovery codes MFA call: %s' # ziti-sdk-c/library/auth_queries.c
      - 'failed to get a TOTP token: %s/%s' # ziti-sdk-c/library/auth_queries.c, from 1.21.0
      - the controller did not issue a TOTP token # ziti-sdk-c/library/auth_queries.c, from 1.21.0
      - 'the TOTP token of the controller is unusable: %s/%s' # ziti-sdk-c/library/auth_queries.c, from 1.21.0
      - 'cannot ask for a TOTP token: the context is not fully authenticated' # ziti-sdk-c/library/auth_queries.c, from 1.21.0
      - TOTP token is not a JWT # ziti-sdk-c/library/posture.c, from 1.21.0
      - TOTP token is not scoped to an api session # ziti-sdk-c/library/posture.c, from 1.21.0
    capture: [ctx, code]
    retried: {limit: 10m}
    meaning: A TOTP code could not be verified, so the authentication or MFA change that needed it failed.
    resolved-meaning: A TOTP code could not be verified, so the authentication or MFA change that needed it failed.
    causes:
      - cause: The code was mistyped or has expired, or the authenticator device's clock is wrong.
      - cause: The identity's MFA enrollment was removed or reset on the controller.
      - cause: The controller did not respond.
      - id: not-required-or
        cause: The client was not waiting for a code.
        if: {text: [not required or completed, without an active session, without an authentication method]}
      - {id: provided-exiting, if: {text: ['provided, exiting']}}
      - {id: verify, if: {text: [verify, remove MFA call, recovery codes, 'provided, exiting']}}
      - {id: verify-2, if: {text: [verify, remove MFA call, recovery codes]}}
      - id: request-failed
        cause: The request to the controller failed, so the code may be correct.
        if:
          text: [totp request failed, CONTROLLER_UNAVAILABLE, connection refused, connection timed out,
            unknown node or service]
      - id: no-code
        cause: No code was entered, so the proxy exited.
        if: {text: [no mfa token provided]}
    steps:
      - repair: Restore the controller or the client's connection to it, then try again with a current code.
        for: request-failed
      - repair: Wait until the client prompts for a code, then submit one.
        for: not-required-or
      - repair: Restart `ziti-prox-c` and enter a current code.
        for: no-code or provided-exiting
      - repair: Try the next code, then a recovery code.
        command: '@tunneler submit_mfa -i {.file,.identity-file|the full path of the identity file} -c {.code|the current TOTP code}'
        run-on: the client (with sudo on Linux)
        for: not verify or request-failed
      - repair: Repeat the request with the next code.
        for: [verify-2, not request-failed]
      - repair: If codes keep failing, correct the authenticator device's clock.
        for: not request-failed
      - repair: If both the app and the recovery codes are lost, ask an administrator to use `Reset MFA` in the console.
        warning: verify who is asking first. Until the user enrolls again, the device alone is enough to authenticate.
        for: not request-failed
    samples:
      match:
        - '(77)[       20.250]    WARN ziti-sdk:oidc.c:536 on_totp() oidc[internal] totp failed: Bad Request'
        - '(77)[       20.250]    WARN ziti-sdk:oidc.c:536 on_totp() totp failed: Bad Request'
