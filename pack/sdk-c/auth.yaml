version: 1

signatures:
  - id: client-identity-refused
    title: The controller does not accept this identity
    category: clients
    severity: error
    program: sdk-c
    attempt: log in
    texts:
      - 'API request[/authenticate%s] failed code[INVALID_AUTH] message[%s]' # ziti-sdk-c/library/ziti_ctrl.c, from 1.3.3
      - failed to login to ctrl[%s] INVALID_AUTH[%s] %s # ziti-sdk-c/library/legacy_auth.c, from 1.1.0, until 1.11.1
      - 'auth error: The authentication request failed' # ziti-sdk-c/library/ziti.c, from 1.1.0
    capture: [controller]
    normal: Once, when the login is renewed.
    harmless:
      - {works: 10m}
    meaning: >-
      The client reached the controller and showed the certificate of its identity, and the controller refused it. On
      purpose it never tells the client why.
    causes:
      - cause: the identity was deleted or disabled
        check: ziti edge list identities 'name="IDENTITY"' -j
      - cause: >-
          the controller has another certificate on record: the identity was enrolled again elsewhere, this file is an old
          copy, or the controller got the database of another day
      - cause: the identity's certificate has expired, or its auth policy does not allow logins by certificate
        check: the controller's log names the reason
    steps:
      - do: 'Read why the controller refused the login: its log of that second says it.'
        command: journalctl -u ziti-controller --since '10 minutes ago'
        machine: on the controller
      - do: See whether the identity still exists and whether it is disabled.
        command: ziti edge list identities 'name="{.identity}"' -j
      - do: If it is disabled, and should not be, enable it. It then logs in by itself.
      - do: If many identities are refused since the same moment, do not enrol them again. First find out whether the controller got an old database.
      - do: Only if its certificate is no longer on record, make a new token; it is good for 30 minutes.
        command: ziti edge create enrollment ott {.identity} -o new.jwt
        machine: where you are logged in
      - do: Enrol with that token under a new file name.
        command: ziti-edge-tunnel add --jwt "$(cat new.jwt)" --identity {.newname|a new name}
        machine: 'on the client, while its tunneler runs (Linux: with sudo)'
        danger: 'Keep the old identity file until the new one works: it may hold the only private key.'
    beside: >-
      Controller: `failed to find authenticator by fingerprint`, `identity is disabled`, `not allowed by auth policy`,
      `failed to verify expiration period`.

  - id: client-login-refused
    vague: true
    title: The client cannot log in
    category: clients
    severity: error
    program: sdk-c
    attempt: log in
    texts:
      - {text: 'auth error: %s', file: ziti-sdk-c/library/ziti.c} # from 1.1.0
      - failed to login to ctrl[%s] %s[%s] %s # ziti-sdk-c/library/legacy_auth.c, from 1.1.0, until 1.11.1
      - identity[%s] cannot authenticate with ctrl[%s] # ziti-sdk-c/library/ziti.c, until 1.0.12
      - 'ziti_ctx controller connections failed: %s' # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_tunnel_ctrl.c
      - ztx[%s] failed to connect to controller due to %s # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/ziti-edge-tunnel.c, from 0.17.17
      - '%s: no api session or error received' # ziti-sdk-c/library/ziti.c, older releases
      - '%s: no session or error received' # ziti-sdk-c/library/ziti.c, older releases
      - 'OIDC authorization failed: %s' # ziti-sdk-c/library/oidc.c
      - api session expiration window is set too small (<%s) and may cause issues with connectivity and api session maintenance, defaulting api session refresh delay [%ss] # ziti-sdk-c/library/ziti.c
      - 'auth provider is not available: %s' # ziti-sdk-c/library/ziti.c
      - 'cannot refresh: auth_method was never set up' # ziti-sdk-c/library/ziti.c
      - 'error refreshing current api session immediately after auth query processing: err[%s]' # ziti-sdk-c/library/ziti.c, older releases
      - failed to get session from ctrl[%s] %s[%s] %s # ziti-sdk-c/library/ziti.c, older releases
      - failed to get api session from ctrl[%s] api_session_state[%s] %s[%s] %s # ziti-sdk-c/library/ziti.c, until 1.0
      - 'forced session refresh did not start: %s/%s' # ziti-sdk-c/library/ziti.c
      - no auth method configured # ziti-sdk-c/library/external_auth.c, older releases
    capture: [identity, ctx, controller]
    normal: >-
      In a burst when a login is renewed, if `ziti_ctx[NAME] connected to controller` follows within seconds; `context is
      disabled` for identities that are disabled.
    harmless:
      - {works: 10m}
      - {when: {text: context is disabled}}
    meaning: The identity is not logged in, so its services cannot be reached until it is.
    causes:
      - cause: '`ziti controller is not available`: the network or the controller, not the identity'
        check: curl -k https://HOST:PORT/edge/client/v1/version
      - cause: '`not authorized`, or `failed to authenticate` once: the login ran out and is being renewed'
      - cause: >-
          `failed to authenticate` again and again: the identity was deleted or disabled, its certificate is not the one on
          record (file restored from an old copy), or its auth policy forbids this login
        check: ziti edge list identities 'name="IDENTITY"' -j
      - cause: '`partially authenticated`: it waits for an MFA code or a browser login'
        check: ziti-edge-tunnel tunnel_status
      - cause: '`ziti context is disabled`: the identity is disabled on this machine'
        check: ziti-edge-tunnel tunnel_status
      - cause: '`configuration is invalid`: the identity file is damaged or its key cannot be read'
    steps:
      - do: >-
          See whether the identity waits for a code or a browser login, or is disabled (`on_off_identity -i FILE -o t`
          enables it).
        command: ziti-edge-tunnel tunnel_status
        machine: 'on the client (Linux: with sudo)'
      - do: See whether the controller answers. If not, repair that first; the client goes on trying.
        command: curl -k https://{.host}:{.port}/edge/client/v1/version
        machine: on the client
      - do: 'Read why the controller refused the login: its log of that second says it.'
        command: journalctl -u ziti-controller --since '10 minutes ago'
        machine: on the controller
      - do: See whether the identity still exists and whether it is disabled.
        command: ziti edge list identities 'name="{.identity}"' -j
      - do: >-
          Enable a disabled identity again (management API: `POST identities/ID/enable`); it needs no enrolment. Create a
          deleted one again, with its roles.
      - do: Only if its certificate is no longer on record, make a new token; it is good for 30 minutes.
        command: ziti edge create enrollment ott {.identity} -o new.jwt
        machine: where you are logged in
      - do: Enrol with that token under a new file name.
        command: ziti-edge-tunnel add --jwt "$(cat new.jwt)" --identity {.newname|a new name}
        machine: 'on the client, while its tunneler runs (Linux: with sudo)'
        danger: 'Keep the old identity file until the new one works: it may hold the only private key.'
    beside: >-
      Controller: `failed to find authenticator by fingerprint`, `identity is disabled`, `not allowed by auth policy`,
      `failed to verify expiration period`. The tunneler names the identity file, the SDK only ztx[N]; `ch[…] new channel
      for ztx[N] identity[NAME]` connects them.

  - id: client-login-lost
    vague: true
    title: The client has lost its login
    category: clients
    severity: warning
    program: sdk-c
    attempt: call the controller's API
    texts:
      - api session is no longer valid. Trying to re-auth # ziti-sdk-c/library/ziti.c, from 0.26.5
      - failed to get service updates err[%s/%s] from ctrl[%s] # ziti-sdk-c/library/ziti.c
      - 'failed to poll service updates: code[%s] err[%s/%s]' # ziti-sdk-c/library/ziti.c, from 0.36.5
      - 'failed to get identity_data: %s[%s]' # ziti-sdk-c/library/ziti.c, from 0.26.12
      - 'failed to get current edge routers: code[%s] %s/%s' # ziti-sdk-c/library/ziti.c, from 0.36.5
      - 'failed to get api session: %s/%s' # ziti-sdk-c/library/ziti.c, from 1.11.7
    capture: [ctx, controller]
    normal: A burst once a night or after sleep.
    harmless:
      - {works: 10m}
      - {lasts: 2m}
    meaning: >-
      A regular question to the controller (services, routers, own identity) failed; with UNAUTHORIZED the login has ended and
      the client logs in again.
    causes:
      - cause: the session expired while the machine slept or had no network
      - cause: the controller was restarted or restored and forgot the session
      - cause: an administrator removed the session or the identity
        check: ziti edge list identities 'name="IDENTITY"'
      - cause: '`CONTROLLER_UNAVAILABLE`: no answer at all'
    steps:
      - do: Wait a minute. If `ziti_ctx[NAME] connected to controller` follows, nothing needs to be done.
      - do: Otherwise see whether the controller answers.
        command: curl -k https://{.host}:{.port}/edge/client/v1/version
        machine: on the client
      - do: If it does, see whether the identity still exists and whether it is disabled.
        command: ziti edge list identities 'name="{.identity}"' -j

  - id: client-stuck-without-login
    title: The client does not log in again
    category: clients
    severity: warning
    vague: true
    program: sdk-c
    attempt: call the controller's API
    texts:
      - no API session # ziti-sdk-c/library/ziti_ctrl.c, from 0.26.17
    capture: [controller]
    normal: A few lines during a login.
    harmless:
      - {works: 5m}
      - {lasts: 1m}
    meaning: >-
      The client asks the controller for something while it is not logged in. Once is normal; if it comes every few
      seconds for long, the client cannot log in again.
    causes:
      - cause: the login is just being renewed
      - cause: the login was refused or waits for a code or a browser
        check: ziti-edge-tunnel tunnel_status
      - cause: 'the renewal hangs after a network fault: a restart helps at once'
    steps:
      - do: See whether the identity waits for a code or a browser login.
        command: ziti-edge-tunnel tunnel_status
        machine: 'on the client (Linux: with sudo)'
      - do: See whether the controller answers.
        command: curl -k https://{.host}:{.port}/edge/client/v1/version
        machine: on the client
      - do: If it answers and the line still comes after minutes, restart the tunneler.
        command: sudo systemctl restart ziti-edge-tunnel
        machine: on the client (Linux package)
        danger: All connections through this tunneler are cut, those of its other identities too.
      - do: Update the tunneler, so that it does not come back.
        machine: on the client
        danger: The new release runs only after a restart, which cuts all connections.
    beside: >-
      `UNAUTHORIZED` and `no api session token set for ziti_controller` in the lines around it. Known defect:
      openziti/ziti-sdk-c#990: with OIDC the client never recovered from a network failure, fixed in C SDK 1.15.0; stuck
      requests fixed in 1.18.5 (#1117). The same with certificate login was still open at 1.18.1 (#1086).

  - id: client-login-renewal-failed
    title: A login could not be renewed
    category: clients
    severity: warning
    program: sdk-c
    attempt: renew a login
    texts:
      - OIDC token refresh failed (%s/%s), attempt %s # ziti-sdk-c/library/ext_oidc.c, from 1.15.0
      - 'OIDC token refresh failed: %s %s [%s] %s' # ziti-sdk-c/library/ext_oidc.c, from 1.15.0
      - access token is expired and refresh token is missing, restarting auth flow # ziti-sdk-c/library/oidc.c, from 1.15.0
      - 'failed[%s] to refresh session: %s %s' # ziti-sdk-c/library/legacy_auth.c, from 1.11.2
      - 'failed[%s] to acquire response: %s %s' # ziti-sdk-c/library/legacy_auth.c, from 1.11.2
      - 'failed to refresh API session: %s/%s, retry in %sms' # ziti-sdk-c/library/legacy_auth.c, from 1.1.0, until 1.11.1
      - canceling stale in-flight token refresh to force a new attempt # ziti-sdk-c/library/ext_oidc.c, from 1.18.5
    capture: [ctx, attempt]
    normal: Single attempts after sleep.
    harmless:
      - {works: 10m}
      - {lasts: 5m}
    meaning: >-
      The login could not be renewed in time. The client tries again with growing pauses and starts a new login when the
      old one ends.
    causes:
      - cause: the controller, or for a browser login the identity provider, cannot be reached (negative code)
      - cause: the refresh token has expired or was revoked (code 400 or 401)
    steps:
      - do: See whether the controller answers, and with a browser login the identity provider too.
        command: curl -k https://{.host}:{.port}/edge/client/v1/version
        machine: on the client
      - do: With a browser login, log in again.
        command: ziti-edge-tunnel ext-jwt-login -i {.file|the full path of the identity file}
        machine: 'on the client (Linux: with sudo)'
        versions: '>=1.2'
    beside: 'Known defect: openziti/ziti-sdk-c#990, fixed in C SDK 1.15.0.'

  - id: client-clock-wrong
    title: The clocks of client and controller differ
    category: clients
    severity: warning
    program: sdk-c
    attempt: log in
    texts:
      - local clock is %s seconds %s UTC (as reported by controller) # ziti-sdk-c/library/legacy_auth.c
      - session expired according to local clock # ziti-sdk-c/library/legacy_auth.c, from 1.11.2
      - api session is already expired according to local clock # ziti-sdk-c/library/legacy_auth.c, from 1.11.2
    capture: [seconds]
    normal: '`session expired according to local clock` after a long sleep is simply true.'
    harmless:
      - {when: {msg: session expired according to local clock}}
      - {when: {msg: api session is already expired according to local clock}}
    meaning: >-
      The machine's clock and the controller's differ. Logins seem to end too early or too late, and certificates may count as
      not yet or no longer valid.
    causes:
      - cause: no time service on the machine, or a clock that stopped during sleep
        check: timedatectl
      - cause: 'the controller''s clock is the wrong one: then every client says so'
    steps:
      - do: See which clock is wrong. If every client complains, it is the controller's.
        command: timedatectl
        machine: on the client and on the controller
      - do: Let a time server set the wrong one.
        command: sudo timedatectl set-ntp true
        machine: on the machine with the wrong clock
        danger: When a controller's clock jumps ahead, logins may end at once; the clients then log in again.

  - id: client-browser-login-needed
    title: Somebody must log in through the browser
    category: clients
    severity: warning
    program: edge-tunnel
    attempt: log in through an identity provider
    texts:
      - {text: 'ztx[%s/%s] ext auth event received', level: info} # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_tunnel_ctrl.c, from 1.2.0
      - 'ztx[%s] ext auth: %s' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/ziti-edge-tunnel.c, from 1.2.0
    capture: [identity]
    normal: 'If `authorization successful` follows at once: the stored token was still valid.'
    harmless:
      - {then: [client-logged-in-by-browser], within: 1h}
    meaning: The identity needs a login with an identity provider in the browser; until somebody does that it has no services.
    causes:
      - cause: first login, or the provider's token has ended and could not be renewed
    steps:
      - do: >-
          Log in from the desktop client, or open the address that this command gives.
        command: ziti-edge-tunnel ext-jwt-login -i {.file|the full path of the identity file}
        machine: 'on the client (Linux: with sudo)'
        versions: '>=1.2'

  - id: client-browser-login-failed
    title: The login through the browser failed
    category: clients
    severity: error
    program: sdk-c
    attempt: log in through an identity provider
    texts:
      - 'failed to get external authentication token: %s/%s' # ziti-sdk-c/library/external_auth.c, from 1.1.0
      - redirect_uri was not called in time # ziti-sdk-c/library/ext_oidc.c, from 1.1.1
      - controller did not respond within %sms; closing browser callback # ziti-sdk-c/library/ext_oidc.c, from 1.16.0
      - 'no code parameter found: %s' # ziti-sdk-c/library/ext_oidc.c, from 1.1.0
      - 'ztx[%s/%s] authorization flow cannot continue: %s' # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_tunnel_ctrl.c, from 1.3.5
    capture: [identity, ctx, provider]
    harmless:
      - {then: [client-logged-in-by-browser], within: 10m}
    meaning: The login through the browser was not completed; the identity stays without services.
    causes:
      - cause: >-
          `redirect_uri was not called in time`: nobody finished the login page, or the browser could not reach the client's
          local port
      - cause: >-
          the provider answered with an error: wrong client id, user not allowed, expired code; `unexpected OIDC response`
          shows its answer
      - cause: >-
          the controller did not accept the token: no identity has this user's external id, or issuer and audience differ from
          the signer
        check: ziti edge list ext-jwt-signers
    steps:
      - do: Log in again, and finish the login page.
        command: ziti-edge-tunnel ext-jwt-login -i {.file|the full path of the identity file}
        machine: 'on the client (Linux: with sudo)'
        versions: '>=1.2'
      - do: If the provider accepts the login, read why the controller refuses the token.
        command: journalctl -u ziti-controller --since '10 minutes ago'
        machine: on the controller
      - do: Compare the signer's issuer, audience and claims property with the token.
        command: ziti edge list ext-jwt-signers -j
      - do: Compare the identity's external id with the user in the token.
        command: ziti edge list identities 'name="{.identity}"' -j
    beside: The controller has the reason when it refuses the token.

  - id: client-signer-unusable
    title: The identity provider is not set up correctly
    category: clients
    severity: error
    program: sdk-c
    attempt: log in through an identity provider
    texts:
      - 'cannot continue auth: signer with id[%s] not found' # ziti-sdk-c/library/ziti.c, from 1.3.4
      - 'failed to configure external signer: %s' # ziti-sdk-c/library/external_auth.c, from 1.9.16
      - 'OIDC provider configuration failed: %s' # ziti-sdk-c/library/ext_oidc.c, from 1.3.4
      - 'invalid OIDC config: %s and %s are required' # ziti-sdk-c/library/ext_oidc.c, from 1.4.0
      - unexpected response code[%s] body=%s # ziti-sdk-c/library/ext_oidc.c
      - 'failed to get external auth providers: %s' # ziti-sdk-c/library/ziti.c, from 1.1.3
      - '%s was not provided by IdP' # ziti-sdk-c/library/oidc.c
      - OIDC configuration is missing `%s' # ziti-sdk-c/library/oidc.c
      - OIDC provider[%s] configuration is missing auth URL # ziti-sdk-c/library/ziti.c
      - OIDC provider[%s] configuration is missing client ID # ziti-sdk-c/library/ziti.c
      - '`expires_in` is missing from response' # ziti-sdk-c/library/oidc.c, older releases
      - 'failed to configure OIDC[%s] client: %s/%s' # ziti-sdk-c/library/ha_auth.c, older releases
      - 'failed to get external signers: %s/%s' # ziti-sdk-c/library/ziti.c, older releases
      - 'failed to get external signers: %s' # ziti-sdk-c/library/external_auth.c
      - 'failed to get signers: %s/%s' # ziti-sdk-c/library/zitilib.c
      - 'failed to initialize OIDC client: %s' # ziti-sdk-c/library/external_auth.c
      - invalid OIDC config `clientId` is missing # ziti-sdk-c/library/ziti.c, older releases
      - invalid OIDC config `externalAuthUrl` is missing # ziti-sdk-c/library/ziti.c, older releases
      - invalid provider URL[%s] # ziti-sdk-c/library/oidc.c
      - issuer is not provided!!! # ziti-sdk-c/library/ext_oidc.c
      - unexpected OIDC response # ziti-sdk-c/library/oidc.c
      - ziti_jwt_signer.provider_url is missing # ziti-sdk-c/library/oidc.c
      - ziti_jwt_signer.provider_url[%s] is invalid # ziti-sdk-c/library/oidc.c
      - 'invalid OIDC config `%s` is missing' # ziti-sdk-c/library/external_auth.c
      - 'failed to configure OIDC[%s] client: %s' # ziti-sdk-c/library/external_auth.c
      - 'no compatible signer found for enroll_mode=%s' # ziti-sdk-c/library/ziti_enroll.c
    capture: [ctx, signer]
    meaning: The controller offers an identity provider for the login that is not set up correctly there.
    causes:
      - cause: the signer on the controller lacks `externalAuthUrl` or `clientId`
        check: ziti edge list ext-jwt-signers
      - cause: the provider's address is wrong or cannot be reached from the client
      - cause: the auth policy asks for a signer that was deleted
        check: ziti edge list auth-policies
    steps:
      - do: See whether the signer has an `externalAuthUrl` and a `clientId`.
        command: ziti edge list ext-jwt-signers -j
      - do: See whether the provider answers the client at that address.
        command: curl https://{.provider}/.well-known/openid-configuration
        machine: on the client
      - do: See whether the auth policy asks for a signer that no longer exists.
        command: ziti edge list auth-policies
      - do: Add what the signer does not have.
        command: ziti edge update ext-jwt-signer {.signer|the name of the signer} --external-auth-url {.url|the URL} --client-id {.clientid}
        machine: where you are logged in
        danger: It changes the login of everybody who uses this signer.

  - id: client-oidc-login-not-served
    title: The controller announces a way to log in that does not work
    category: clients
    severity: error
    program: sdk-c
    attempt: log in
    texts:
      - 'failed to configure OIDC[%s] (no more URLs to try): %s/%s' # ziti-sdk-c/library/oidc.c, from 1.9.14
      - oidc[internal] unexpected response code[%s] body=%s # ziti-sdk-c/library/oidc.c, from 1.9.14
      - 'oidc[internal] invalid OIDC config: %s and %s are required' # ziti-sdk-c/library/oidc.c
    capture: [url, code]
    normal: Once, while a controller restarts.
    harmless:
      - {works: 10m}
    meaning: >-
      The controller says that it has the OIDC login, but it does not work at the address in brackets. The identity cannot
      log in.
    causes:
      - cause: the client cannot reach that address, or a proxy in front of the controller does not pass `/oidc` on
        check: curl -ski https://CONTROLLER/oidc/.well-known/openid-configuration | head -1 (must be 200)
      - cause: 'the controller does not serve it under this name: see `oidc-name-not-served`'
        check: the same command with another name of the controller
    steps:
      - do: Ask the address in brackets by hand.
        command: curl -ski https://{.controller|the host of the controller}/oidc/.well-known/openid-configuration | head -1
        machine: on the client
      - do: >-
          Let proxy and firewall pass it, or correct the `address` of the listener with the API `edge-oidc` in the `web`
          section, and restart the controllers one after the other.
        machine: on the controller
    beside: Before it `using OIDC authentication method`.
