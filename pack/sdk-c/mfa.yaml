version: 1

signatures:
  - id: client-mfa-not-set-up
    title: MFA cannot be set up without a login
    category: clients
    severity: error
    program: sdk-c
    attempt: give a second factor
    texts:
      - 'error during enroll MFA call: %s - UNAUTHORIZED - %s' # ziti-sdk-c/library/auth_queries.c, from 0.22.0
      - cannot enroll MFA without an authentication method # ziti-sdk-c/library/auth_queries.c
      - 'TOTP enroll request failed: %s' # ziti-sdk-c/library/oidc.c, from 2.0
      - 'error during create MFA call: %s' # ziti-sdk-c/library/auth_queries.c
      - 'error during enroll MFA call: %s' # ziti-sdk-c/library/auth_queries.c
      - 'error during remove MFA call: %s' # ziti-sdk-c/library/auth_queries.c
      - 'error during get recovery codes MFA call: %s' # ziti-sdk-c/library/auth_queries.c
      - 'error during create recovery codes MFA call: %s' # ziti-sdk-c/library/auth_queries.c
    capture: [ctx]
    meaning: >-
      Somebody wants to set up MFA for this identity, but the client is not logged in. If the auth policy requires a code
      for the login, the two wait for each other.
    causes:
      - cause: the policy requires an MFA code, and this identity has none yet
        check: ziti edge list auth-policies
      - cause: the login has just ended for another reason
        check: other lines of the client at this time
    steps:
      - do: See whether the identity's policy requires an MFA code (`requireTotp`).
        command: ziti edge list auth-policies -j
        machine: where you are logged in
      - do: If it does, give the identity a policy without it, let the person set up the code, and give it the strict policy back.
        command: ziti edge update identity {.identity} --auth-policy {.policy}
        machine: where you are logged in
        danger: Until then a certificate or password is enough for this identity.
      - do: 'Or update the client: newer ones set MFA up during the login.'
        machine: on the client
        danger: The update restarts the client and cuts its connections.
    beside: The controller refuses nothing here; nobody asked it.

  - id: client-mfa-code-needed
    title: The identity waits for an MFA code
    category: clients
    severity: warning
    program: edge-tunnel
    attempt: give a second factor
    texts:
      - {text: 'ztx[%s] is requesting MFA code. Identity needs MFA', level: info} # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/ziti-edge-tunnel.c, from 1.0.4
      - {text: 'ztx[%s/%s] Mfa auth event received', level: info} # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_tunnel_ctrl.c, from 1.18.0
      - {text: 'ztx[%s/%s] Mfa enroll event received', level: info} # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_tunnel_ctrl.c, from 1.18.0
      - {text: 'ztx[%s] partially authenticated', level: info} # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/ziti-edge-tunnel.c, from 1.18.4
    capture: [identity]
    normal: >-
      Expected after every start where MFA is in use; on a machine without a user the identity has an auth policy that was
      made for people.
    harmless:
      - {works: 1h}
    meaning: >-
      The identity is half logged in and waits for an MFA code, or has to set up MFA first; until then it has no services.
    causes:
      - cause: the auth policy requires a code at each login
      - cause: '`enroll event`: MFA is required but was never set up'
    steps:
      - do: Give the code in the desktop client or here.
        command: ziti-edge-tunnel submit_mfa -i {.file|the full path of the identity file} -c {.code}
        machine: 'on the client (Linux: with sudo)'
      - do: If MFA was never set up, begin here and add the secret to an authenticator app.
        command: ziti-edge-tunnel enable_mfa -i {.file|the full path of the identity file}
        machine: 'on the client (Linux: with sudo)'
      - do: Finish with the first code from the app.
        command: ziti-edge-tunnel verify_mfa -i {.file|the full path of the identity file} -c {.code}
        machine: 'on the client (Linux: with sudo)'
      - do: On a machine without a user, give the identity an auth policy that requires no code.
        danger: Anyone who copies the identity file can then log in without a code.

  - id: client-mfa-code-refused
    title: An MFA code was not accepted
    category: clients
    severity: warning
    program: sdk-c
    attempt: give a second factor
    texts:
      - 'failed to submit MFA code: %s/%s' # ziti-sdk-c/library/auth_queries.c, from 1.1.0
      - 'error during verify MFA call: %s - %s - %s' # ziti-sdk-c/library/auth_queries.c, from 0.22.0
      - 'error during enroll MFA call: %s - %s - %s' # ziti-sdk-c/library/auth_queries.c, from 0.22.0
      - {text: 'totp failed: %s', file: ziti-sdk-c/library/oidc.c} # from 1.1.0
      - 'TOTP verify failed: %s %s [%s] %s' # ziti-sdk-c/library/oidc.c, from 1.18.0
      - TOTP is not required or completed # ziti-sdk-c/library/oidc.c
      - cannot submit MFA code without an active session # ziti-sdk-c/library/legacy_auth.c
      - cannot verify MFA without an authentication method # ziti-sdk-c/library/auth_queries.c
      - 'error during MFA auth call: %s - %s - %s' # ziti-sdk-c/library/auth_queries.c, older releases
      - 'error during create MFA call: %s - %s - %s' # ziti-sdk-c/library/auth_queries.c
      - 'error during create recovery codes MFA call: %s - %s - %s' # ziti-sdk-c/library/auth_queries.c
      - 'error during get recovery codes MFA call: %s - %s - %s' # ziti-sdk-c/library/auth_queries.c
      - 'error during remove MFA call: %s - %s - %s' # ziti-sdk-c/library/auth_queries.c
      - error initiating MFA enroll # ziti-sdk-c/library/auth_queries.c
      - error initiating MFA verify # ziti-sdk-c/library/auth_queries.c
      - 'failed to parse TOTP enroll response: %s' # ziti-sdk-c/library/oidc.c
      - 'no mfa status callback provided, mfa failed, status was: %s' # ziti-sdk-c/library/auth_queries.c, older releases
      - 'no mfa status callback provided, mfa was a success, status was: %s' # ziti-sdk-c/library/auth_queries.c, older releases
      - 'totp request failed: %s' # ziti-sdk-c/library/oidc.c
      - unexpected NULL MFA code # ziti-sdk-c/library/auth_queries.c
      - 'ztx[%s] MFA unknown status : %s' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/ziti-edge-tunnel.c
      - 'error during MFA auth call: %s' # ziti-sdk-c/library/auth_queries.c
      - 'failed to submit MFA code: %s' # ziti-sdk-c/library/auth_queries.c
      - failed to submit MFA code # ziti-sdk-c/library/oidc.c, from 1.17.1
      - 'invalid MFA token provided, exiting' # ziti-sdk-c/programs/ziti-prox-c/proxy.c
      - 'no mfa token provided, exiting' # ziti-sdk-c/programs/ziti-prox-c/proxy.c
    capture: [ctx, code]
    harmless:
      - {works: 10m}
      - {lasts: 5m}
    meaning: An MFA code was not accepted, or MFA could not be set up.
    causes:
      - cause: a mistyped or old code, or the phone's clock is wrong
      - cause: MFA was removed or set up again on the controller
      - cause: 'a negative code: the controller did not answer'
    steps:
      - do: Try the next code, then a recovery code.
        command: ziti-edge-tunnel submit_mfa -i {.file|the full path of the identity file} -c {.code}
        machine: 'on the client (Linux: with sudo)'
      - do: If codes fail again and again, correct the phone's clock.
      - do: >-
          If both the app and the recovery codes are lost, let an administrator remove the identity's MFA in the console
          (`Reset MFA`).
        danger: 'Make sure who asks: without MFA the device alone is enough to log in. The user must then set it up again.'
