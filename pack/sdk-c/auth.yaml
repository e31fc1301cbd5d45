# C SDK authentication and API session errors.
version: 1

signatures:
  - id: client-identity-refused
    title: 'Client authentication failed: INVALID_AUTH'
    category: clients
    severity: error
    program: sdk-c
    operation: authenticate
    texts:
      - 'API request[/authenticate%s] failed code[INVALID_AUTH] message[%s]' # ziti-sdk-c/library/ziti_ctrl.c, from 1.3.3
      - failed to login to ctrl[%s] INVALID_AUTH[%s] %s # ziti-sdk-c/library/legacy_auth.c, from 1.1.0, until 1.11.1
      - INVALID_AUTH(The authentication request failed) # ziti-sdk-c/library/ziti_ctrl.c
      - 'auth error: The authentication request failed' # ziti-sdk-c/library/ziti.c, from 1.1.0
    capture: [controller]
    harmless-note: One occurrence is expected during re-authentication.
    retried: {limit: 10m, once: true}
    meaning: The controller rejected the identity's credentials, and logs the reason only in its own log.
    resolved-meaning: The controller rejected the identity's credentials, so the identity had no services.
    causes:
      - cause: The identity was deleted or disabled.
        check: run `ziti edge list identities 'name="<identity>"' -j`.
      - cause: >-
          The certificate differs from the one on record because the identity was re-enrolled, the identity file is
          outdated or the controller's database was restored.
      - cause: The certificate has expired, or the auth policy does not allow certificate authentication.
        check: the controller's log gives the reason.
        after: [write-authentication-policy]
      - id: ext-jwt
        cause: The identity provider's token matches no signer or identity.
        after: [write-external-jwt-signer, write-authentication-policy]
        if: {text: [ext-jwt]}
    steps:
      - investigate: Find the reason for the rejection in the controller's log.
        command: '@log-recent ziti-controller 1h'
        expect: a rejection at the time of the error, for example of an expired or unknown certificate.
        run-on: the controller's host
        for: peer-error-unknown
      - check: Check that the identity exists and is enabled.
        command: ziti edge list identities 'name="{.identity,node.identity}"' -j
        expect: one identity, with `disabled` false.
      - case: the identity was disabled by mistake
        repair: Enable it in the console, or through the management API.
        command: zlog rules show recipe-enable-identity
        warning: this also restores access for a deliberately blocked user.
        risky: true
      - case: the identity was deleted by mistake
        recipe: recipe-recreate-identity
        with: {identity: '{.identity,node.identity}'}
        risky: true
      - case: many identities failed at once
        check: Rule out a database rollback or a changed auth policy before you enroll any again.
      - case: its certificate has expired or is not on record
        recipe: recipe-renew-identity
        with: {identity: '{.identity,node.identity}'}
        for: not ext-jwt
    see-also: >-
      The controller logs `failed to find authenticator by fingerprint`, `identity is disabled`, `not allowed by auth
      policy` or `failed to verify expiration period`.

  - id: client-login-refused
    symptom: true
    title: Client failed to authenticate
    category: clients
    severity: error
    program: sdk-c
    operation: authenticate
    texts:
      - {text: 'auth error: %s', file: ziti.c, quote: login-failed} # ziti-sdk-c/library/ziti.c, from 1.1.0
      - {text: 'failed to login to ctrl[%s] %s[%s] %s', quote: login-failed} # ziti-sdk-c/library/legacy_auth.c, from 1.1.0, until 1.11.1
      - {text: 'identity[%s] cannot authenticate with ctrl[%s]', quote: login-failed} # ziti-sdk-c/library/ziti.c, until 1.0.12
      - 'ziti_ctx controller connections failed: %s' # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_tunnel_ctrl.c
      - {text: 'ztx[%s] failed to connect to controller due to %s', quote: login-failed, values: [file]} # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/ziti-edge-tunnel.c, from 0.17.17
      - '%s: no api session or error received' # ziti-sdk-c/library/ziti.c, older releases
      - '%s: no session or error received' # ziti-sdk-c/library/ziti.c, older releases
      - 'OIDC authorization failed: %s' # ziti-sdk-c/library/oidc.c
      - 'error refreshing current api session immediately after auth query processing: err[%s]' # ziti-sdk-c/library/ziti.c, older releases
      - failed to get session from ctrl[%s] %s[%s] %s # ziti-sdk-c/library/ziti.c, older releases
      - failed to get api session from ctrl[%s] api_session_state[%s] %s[%s] %s # ziti-sdk-c/library/ziti.c, until 1.0
      - no auth method configured # ziti-sdk-c/library/external_auth.c, older releases
      - unexpected OIDC response # ziti-sdk-c/library/oidc.c
      - OIDC auth failed (%s %s), attempt %s; retrying in %s # ziti-sdk-c/library/oidc.c, from 1.18.9
      - OIDC auth kept failing for the whole retry window, giving up after %s attempts # ziti-sdk-c/library/oidc.c, from 1.18.9
      - OIDC auth rate limited for %s s, longer than the %s s left in the retry window; giving up after %s attempts # ziti-sdk-c/library/oidc.c, from 1.18.9
      - 'controller kept answering with a server error (%s %s): looking for another one' # ziti-sdk-c/library/oidc.c, from 1.23.0
      - failed to create OIDC authentication method # ziti-sdk-c/library/ziti.c, from 1.20.0
    capture:
      identity: identity
      ctx: ctx
      controller: controller
      identity-file: {field: msg, regex: '^ztx\[([^\]]+?\.json)[/\]]'}
      provider-name: {field: text, regex: 'ext_oidc\.c:\d+ \S+ oidc\[([^\]]+)\]'}
      oidc-answer: {field: msg, regex: 'OIDC authorization failed: (Unauthorized)'}
    harmless-note: >-
      A burst is expected during re-authentication if `{quote:client-connected}` follows within seconds.
      `context is disabled` is expected for disabled identities.
    harmless:
      - {when: {text: context is disabled}}
    retried: {limit: 10m, once: true}
    meaning: The identity has no API session, so none of its services are available.
    resolved-meaning: The identity had no API session, so none of its services were available.
    causes:
      - id: controller-down
        cause: The client got no usable response from the controller.
        check: run `curl -k https://<host>:<port>/edge/client/v1/version`.
        if: {text: [ziti controller is not available]}
      - cause: The controller rejected the API session or the credentials.
        if: {text: [not authorized, UNAUTHORIZED, INVALID_AUTH], not-text: [ext_oidc.c]}
      - cause: This error covers both a rejection by the controller and an authentication request that failed.
        if: {text: [failed to authenticate], not-text: [not authorized, UNAUTHORIZED, INVALID_AUTH]}
      - cause: >-
          The identity was deleted or disabled, its certificate is not the one on record, or its auth policy forbids
          this method.
        check: run `ziti edge list identities 'name="<identity>"' -j`.
        if: {not-text: [CONTROLLER_UNAVAILABLE, ziti controller is not available, ext_oidc.c]}
      - id: partially-authenticated
        cause: The client is waiting for an MFA code or a browser login.
        check: run `ziti-edge-tunnel tunnel_status`.
        if: {text: [partially authenticated]}
      - id: ziti-context-disabled
        cause: The identity is disabled in the client.
        check: run `ziti-edge-tunnel tunnel_status`.
        if: {text: [ziti context is disabled]}
      - id: configuration-invalid
        cause: The identity file is corrupt, or its private key cannot be read.
        if: {text: [configuration is invalid]}
      - id: no-auth-method
        cause: The client received an external token before it had chosen an authentication method.
        if: {text: [no auth method configured]}
      - id: external-provider
        cause: The request that failed went to the external identity provider.
        if: {text: [ext_oidc.c]}
      - {id: controller-answered, if: {text: [software caused connection abort, certificate verify failed, not authorized, Unauthorized]}}
      - {id: controller-unavailable, if: {text: [CONTROLLER_UNAVAILABLE]}}
      - {id: invalid-auth, if: {text: [INVALID_AUTH]}}
    steps:
      - check: Check that the client can reach the identity provider, and read the provider's log for the reason.
        for: external-provider
      - repair: Once that is fixed, log in again.
        command: '@tunneler ext-jwt-login -i {.file,.identity-file|the full path of the identity file} -p {.signer,provider-name|the name of the external JWT signer}'
        run-on: the client (with sudo on Linux)
        for: external-provider
      - repair: Log in to the identity provider again once the client has reached the controller.
        for: no-auth-method
      - repair: Submit an MFA code or complete the browser login.
        for: partially-authenticated
      - repair: Enable the identity in the desktop client or with the CLI.
        command: '@tunneler on_off_identity -i {.file,.identity-file|the full path of the identity file} -o t'
        run-on: the client (with sudo on Linux)
        for: ziti-context-disabled
      - repair: Back up the identity file, then restore its `.bak` copy if there is one, or enroll again.
        command: '@change-file'
        for: configuration-invalid
      - check: Check that the identity exists and is enabled.
        command: ziti edge list identities 'name="{.identity,node.identity}"' -j
        expect: one identity, with `disabled` false. Otherwise, skip to the repair.
        for: not external-provider or controller-down or controller-unavailable
      - check: Check that the controller is reachable at the `ztAPI` address in the identity file.
        command: '@curl -k -m 10 https://{.host,.controller.host}:{.port,.controller.port}/edge/client/v1/version'
        expect: the controller's version. Otherwise, start the controller or restore the path to it.
        run-on: the client
        for: [not external-provider or controller-answered, connect-fails]
      - investigate: Find the reason for the rejection in the controller's log.
        command: '@log-recent ziti-controller 1h'
        expect: an expired or unknown certificate, or an unmet auth policy.
        run-on: the controller's host
        for: [not external-provider or controller-down or controller-unavailable, peer-error-unknown]
      - case: the identity was disabled by mistake
        repair: Enable it in the console, or through the management API.
        command: zlog rules show recipe-enable-identity
        warning: this also restores access for a deliberately blocked user.
        for: not external-provider or controller-down or controller-unavailable
        risky: true
      - case: the identity was deleted by mistake
        recipe: recipe-recreate-identity
        with: {identity: '{.identity,node.identity}'}
        for: not external-provider or controller-down or controller-unavailable
        risky: true
      - case: its certificate has expired or is not on record
        recipe: recipe-renew-identity
        with: {identity: '{.identity,node.identity}'}
        for: not external-provider or controller-down or controller-unavailable
      - case: its auth policy requires MFA or forbids this method
        repair: Enroll in MFA in the client, or ask an administrator for another policy.
        for: not external-provider or controller-down or controller-unavailable
      - case: the controller is reachable and the client does not recover
        repair: Restart the client, and complete any MFA or browser login.
        warning: restarting drops the connections of all of its identities.
        for: not external-provider or invalid-auth
    see-also: >-
      The controller logs `failed to find authenticator by fingerprint`, `identity is disabled`, `not allowed by auth
      policy` or `failed to verify expiration period`. To map the SDK's `ztx[N]` to an identity, look for `new channel
      for ztx[N] identity[NAME]`.

  - id: client-session-timeout-too-short
    title: API session expires too soon for the client to refresh it
    category: clients
    severity: warning
    program: sdk-c
    operation: refresh an API session
    texts:
      - api session expiration window is set too small (<%s) and may cause issues with connectivity and api session maintenance, defaulting api session refresh delay [%ss] # ziti-sdk-c/library/ziti.c
    meaning: The client authenticated, but its API session may expire before the next refresh.
    causes:
      - cause: The controller's `edge.api.sessionTimeout` is very short.
    steps:
      - prevent: Raise `sessionTimeout` (default 30m, no maximum) in the existing `edge.api` section of the config, and restart the controller.
        command: '@edit-config ziti-controller'
        write: |
          edge:
            api:
              sessionTimeout: 30m
        run-on: the controller's host
        warning: restarting a standalone controller interrupts authentication and new dials.
      - confirm: Confirm that the client no longer logs this warning when it next authenticates.
    samples:
      match:
        - '(7)[       12.000]    WARN ziti-sdk:ziti.c:1555 ziti_set_api_session() ztx[0] api session expiration window is set too small (<120) and may cause issues with connectivity and api session maintenance, defaulting api session refresh delay [60s]'

  - id: client-login-lost
    symptom: true
    title: Client's API session is no longer valid or could not be used
    resolved-headline: '{subject|The client} could not use its API session for {duration}'
    category: clients
    severity: warning
    program: sdk-c
    operation: call the controller's API
    texts:
      - api session is no longer valid. Trying to re-auth # ziti-sdk-c/library/ziti.c, from 0.26.5
      - failed to get service updates err[%s/%s] from ctrl[%s] # ziti-sdk-c/library/ziti.c
      - 'failed to poll service updates: code[%s] err[%s/%s]' # ziti-sdk-c/library/ziti.c, from 0.36.5
      - 'failed to get identity_data: %s[%s]' # ziti-sdk-c/library/ziti.c, from 0.26.12
      - 'failed to get current edge routers: code[%s] %s/%s' # ziti-sdk-c/library/ziti.c, from 0.36.5
      - 'failed to get api session: %s/%s' # ziti-sdk-c/library/ziti.c, from 1.11.7
    capture: [ctx, controller]
    harmless-note: A burst is expected about once a night or after sleep.
    retried: {limit: 10m}
    meaning: >-
      A request for services, edge routers, or identity or session data failed, so the client may be using stale data.
    resolved-meaning: A request for services, edge routers, or identity or session data failed.
    causes:
      - cause: The API session expired while the device was asleep or offline.
      - cause: The controller lost the API session in a restart or restore.
      - cause: An administrator deleted the API session or the identity.
        check: run `ziti edge list identities 'name="<identity>"'`.
      - cause: The controller did not respond.
        if: {text: [CONTROLLER_UNAVAILABLE]}
    steps:
      - repair: Wait a minute for `{quote:client-connected}`, which confirms recovery.
        for: just-began
      - check: Check that the identity exists and is enabled.
        command: ziti edge list identities 'name="{.identity,node.identity}"' -j
        expect: one identity, with `disabled` false. An empty `data` list means that it was deleted.
      - case: the identity was disabled by mistake
        repair: Enable it in the console, or through the management API.
        command: zlog rules show recipe-enable-identity
        warning: this also restores access for a deliberately blocked user.
        risky: true
      - case: the identity was deleted by mistake
        recipe: recipe-recreate-identity
        with: {identity: '{.identity,node.identity}'}
        risky: true
      - case: the controller does not respond
        repair: Start the controller, or restore the path to it.
        for: connect-fails
      - case: the identity is valid and the errors persist
        repair: Restart the tunneler so that it re-authenticates.
        command: '@restart ziti-edge-tunnel'
        run-on: the client
        warning: restarting drops the connections of every identity on this tunneler.

  - id: client-stuck-without-login
    title: Client has no API session
    resolved-headline: '{subject|The client} had no API session for {duration}'
    category: clients
    severity: warning
    symptom: true
    program: sdk-c
    operation: call the controller's API
    texts:
      - no API session # ziti-sdk-c/library/ziti_ctrl.c, from 0.26.17
    capture: [controller]
    harmless-note: A few occurrences are expected during authentication.
    retried: {}
    meaning: The client is not authenticated, so it cannot refresh or dial its services.
    resolved-meaning: The client was not authenticated, so it could not refresh or dial its services.
    causes:
      - cause: Re-authentication hung after a network failure and needs a restart.
      - cause: Authentication was rejected or is waiting for MFA or a browser login.
        check: run `ziti-edge-tunnel tunnel_status`.
      - cause: The controller is unreachable.
    steps:
      - check: Check that the controller is reachable.
        command: '@curl -k -m 10 https://{.host,.controller.host}:{.port,.controller.port}/edge/client/v1/version'
        expect: the controller's version, as JSON.
        run-on: the client
      - case: the controller does not respond
        repair: Start it, or restore the path to it.
      - case: the client is prompting for an MFA code or a browser login
        repair: Complete the login.
      - case: otherwise
        repair: Restart the tunneler.
        command: '@restart ziti-edge-tunnel'
        run-on: the client (Linux package)
        warning: restarting drops the connections of every identity on this tunneler.
      - prevent: If this recurs, upgrade the tunneler.
        run-on: the client
      - confirm: Confirm the fix by opening a new connection to one of the identity's services.
    see-also: >-
      Nearby lines show `UNAUTHORIZED` and `no api session token set for ziti_controller`. C SDK 1.18.5 fixed stuck
      OIDC refresh requests (openziti/ziti-sdk-c#1117).

  - id: client-sign-in-expired
    title: The sign-in at the identity provider has expired
    category: clients
    severity: info
    program: sdk-c
    when:
      - {msg: '{quote:token-refresh-refused}', text: invalid_grant}
    capture:
      provider-name: {field: text, regex: 'ext_oidc\.c:\d+ \S+ oidc\[([^\]]+)\]'}
    produces: [api]
    harmless-note: This is expected if the device was offline for longer than the provider's session lasts.
    meaning: >-
      The identity provider refused the refresh token, which has expired or was revoked. The client cannot
      authenticate until its user signs in again in a browser.
    steps:
      - repair: Sign in again.
        command: '@tunneler ext-jwt-login -i {.file,.identity-file|the full path of the identity file} -p {.signer,provider-name|the name of the external JWT signer}'
        run-on: the client (with sudo on Linux)
      - prevent: If this happens too often, lengthen the session's idle timeout at the identity provider.
    samples:
      match:
        - '(77)[      900.000]    WARN ziti-sdk:ext_oidc.c:1009 refresh_cb() oidc[staff] OIDC token refresh failed: 400 Bad Request [(null)] {"error": "invalid_grant"}'
      no-match:
        - '(77)[      900.000]    WARN ziti-sdk:ext_oidc.c:1009 refresh_cb() oidc[staff] OIDC token refresh failed: 503 Service Unavailable [(null)] {}'

  - id: client-login-renewal-failed
    title: Client could not get or refresh its API session or OIDC token
    category: clients
    severity: warning
    program: sdk-c
    operation: refresh an API session
    texts:
      - OIDC token refresh failed (%s/%s), attempt %s # ziti-sdk-c/library/ext_oidc.c, from 1.15.0
      - {text: 'OIDC token refresh failed: %s %s [%s] %s', quote: token-refresh-refused} # ziti-sdk-c/library/ext_oidc.c, from 1.15.0
      - access token is expired and refresh token is missing, restarting auth flow # ziti-sdk-c/library/oidc.c, from 1.15.0
      - 'failed[%s] to refresh session: %s %s' # ziti-sdk-c/library/legacy_auth.c, from 1.11.2
      - 'failed[%s] to acquire response: %s %s' # ziti-sdk-c/library/legacy_auth.c, from 1.11.2
      - 'failed to refresh API session: %s/%s, retry in %sms' # ziti-sdk-c/library/legacy_auth.c, from 1.1.0, until 1.11.1
      - canceling stale in-flight token refresh to force a new attempt # ziti-sdk-c/library/ext_oidc.c, from 1.18.5
      - 'forced session refresh did not start: %s/%s' # ziti-sdk-c/library/ziti.c
      - 'cannot refresh: auth_method was never set up' # ziti-sdk-c/library/ziti.c
      - no controller could be reached (%s/%s), retrying provider[%s] in %s # ziti-sdk-c/library/oidc.c, from 1.23.0
      - 'waiting for the secondary external login: refresh did not start: %s/%s' # ziti-sdk-c/library/ziti.c, from 1.23.0
      - 'failed[%s] to refresh undelivered session: %s %s' # ziti-sdk-c/library/legacy_auth.c, from 1.25.0
    capture:
      ctx: ctx
      attempt: attempt
      provider-name: {field: text, regex: 'ext_oidc\.c:\d+ \S+ oidc\[([^\]]+)\]'}
    harmless-note: Occasional failures are expected after sleep.
    retried: {limit: 10m}
    meaning: >-
      A request failed, stalled or could not start. The client retries failed requests with backoff, and
      re-authenticates if the session expires first.
    resolved-meaning: Requests to get or refresh the session failed, and the client kept retrying.
    causes:
      - cause: The controller or identity provider is unreachable, which shows as a negative error code.
      - cause: The refresh token expired or was revoked, which shows as HTTP 400 or 401.
      - cause: The client has no refresh token, so it restarted authentication.
        if: {text: [refresh token is missing]}
      - cause: The client had not set up authentication, so it had no session to refresh.
        if: {text: [auth_method was never set up]}
    steps:
      - check: Check that the controller is reachable, and the identity provider if one is used.
        command: '@curl -k -m 10 https://{.host,.controller.host}:{.port,.controller.port}/edge/client/v1/version'
        expect: the controller's version. Otherwise, start the controller or restore the path to it.
        run-on: the client
        for: connect-fails
      - repair: If the identity uses an identity provider, log in again (ziti-edge-tunnel 1.3 and later).
        command: '@tunneler ext-jwt-login -i {.file,.identity-file|the full path of the identity file} -p {.signer,provider-name|the name of the external JWT signer}'
        run-on: the client (with sudo on Linux)
    see-also: >-
      C SDK 1.18.5 fixed stuck OIDC refresh requests (openziti/ziti-sdk-c#1117), and 1.20.0 retries an OIDC
      authentication that failed while the network was down (#1185).

  - id: client-token-has-no-lifetime
    title: Client received an OIDC token without a lifetime
    category: clients
    severity: warning
    program: sdk-c
    operation: refresh an API session
    texts:
      - '`expires_in` is missing from response' # ziti-sdk-c/library/oidc.c, older releases
    meaning: The token response has no `expires_in`, so the client uses the token but does not schedule its refresh.
    steps:
      - prevent: If the identity loses its services when the token expires, upgrade the client.
        run-on: the client
      - confirm: Confirm that the identity's services still work after its first token has expired.
    samples:
      match:
        - '(7)[       12.000]   ERROR ziti-sdk:oidc.c:573 oidc_client_set_tokens() oidc[internal] `expires_in` is missing from response'

  - id: client-clock-wrong
    title: Clock skew between the client and the controller
    category: clients
    severity: warning
    program: sdk-c
    operation: authenticate
    texts:
      - local clock is %s seconds %s UTC (as reported by controller) # ziti-sdk-c/library/legacy_auth.c
    capture: [seconds]
    meaning: >-
      API sessions may appear to expire early or late, and valid certificates may be treated as expired or not yet
      valid.
    resolved-meaning: While the clocks differed, API sessions and certificates could appear to expire early or late.
    causes:
      - cause: The client has no time synchronization, or its clock stopped during sleep.
        check: run `timedatectl`.
      - cause: The controller's clock is wrong, in which case every client reports skew.
    steps:
      - check: Compare the clocks. If every client reports skew, the controller's clock is wrong.
        command: '@show-clock'
        expect: the real time, to within a few seconds.
        run-on: the client and the controller
      - prevent: In Windows, turn on "Set time automatically" in the date and time settings.
        if: {platform: windows}
      - prevent: Enable NTP time synchronization in Linux.
        command: sudo timedatectl set-ntp true
        run-on: the host with the wrong clock
        warning: >-
          moving a controller's clock forward can expire API sessions immediately, forcing clients to re-authenticate.
        if: {platform: linux}
      - confirm: Confirm that both clocks agree.
        command: '@show-clock'
        expect: the same time, to within a few seconds.
        run-on: the client and the controller

  - id: client-session-expired-locally
    title: API session has expired according to the client's clock
    category: clients
    severity: info
    program: sdk-c
    operation: refresh an API session
    texts:
      - session expired according to local clock # ziti-sdk-c/library/legacy_auth.c, from 1.11.2
      - api session is already expired according to local clock # ziti-sdk-c/library/legacy_auth.c, from 1.11.2
    harmless-note: This is expected after a long sleep.
    meaning: >-
      The client discards the API session and re-authenticates. If this repeats immediately, the client's clock is
      ahead of the controller's.
    samples:
      match:
        - '(7)[       12.000]    WARN ziti-sdk:legacy_auth.c:333 legacy_timer_cb() session expired according to local clock'

  - id: client-session-issued-expired
    title: Client discards each new API session as expired
    category: clients
    severity: error
    program: sdk-c
    operation: authenticate
    texts:
      - controller issued api session[%s] that is already expired # ziti-sdk-c/library/legacy_auth.c, from 1.20.0
    retried: {limit: 10m, once: true}
    meaning: >-
      The controller accepted the identity, but the session's expiry had already passed by the client's clock. The
      identity has no services.
    resolved-meaning: The controller accepted the identity, but each session had expired by the client's clock.
    steps:
      - check: Compare the client's clock with the controller's.
        command: '@show-clock'
        expect: the real date and time on both hosts.
        run-on: the client
      - repair: Enable time synchronization on the host whose clock is wrong.
        command: sudo timedatectl set-ntp true
        run-on: the affected host
        warning: a large clock change can expire API sessions on that host.
    samples:
      match: ['(7)[        0.310]   ERROR ziti-sdk:legacy_auth.c:306 legacy_session_cb() legacy_auth[https://c.test:1280]: controller issued api session[as1] that is already expired']

  - id: client-browser-login-needed
    title: Identity requires an external OIDC login
    category: clients
    severity: warning
    program: edge-tunnel
    operation: authenticate with an identity provider
    texts:
      - {text: 'ztx[%s/%s] ext auth event received', level: info} # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_tunnel_ctrl.c, from 1.2.0
      - 'ztx[%s] ext auth: %s' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/ziti-edge-tunnel.c, from 1.2.0
      - waiting for the external login of signer[%s] # ziti-sdk-c/library/ziti.c, from 1.20.0
      - 'controller wants the external login of signer[%s]: the secondary token is missing or invalid' # ziti-sdk-c/library/ziti.c, from 1.20.0
      - token of the secondary external signer has expired # ziti-sdk-c/library/ziti.c, from 1.20.0
    capture:
      identity: identity
      identity-file: {field: msg, regex: '^ztx\[([^\]]+?\.json)[/\]]'}
    harmless-note: >-
      This is harmless if `{quote:client-authorized}` follows immediately, meaning that a stored token was still valid.
    retried: {limit: 1h, success: [client-logged-in-by-browser], once: true}
    meaning: The identity gets its services only after the user logs in to the identity provider in a browser.
    causes:
      - cause: This is the first login, or the provider's token expired and could not be refreshed.
    steps:
      - check: Find the name of the external JWT signer.
        command: '@tunneler tunnel_status'
        expect: the name, under the identity's `ExtAuthProviders`.
        run-on: the client
      - repair: Log in from the desktop client, or open the URL that this command prints (ziti-edge-tunnel 1.3 and later).
        command: '@tunneler ext-jwt-login -i {.file,identity-file|the full path of the identity file} -p {.signer|the name of the external JWT signer}'
        run-on: the client (with sudo on Linux)
      - confirm: Confirm that the identity has its services.
        command: '@tunneler tunnel_status'
        expect: a `Services` list under the identity.
        run-on: the client

  - id: client-browser-login-failed
    title: External OIDC login failed
    category: clients
    severity: error
    program: sdk-c
    operation: authenticate with an identity provider
    texts:
      - 'failed to get external authentication token: %s/%s' # ziti-sdk-c/library/external_auth.c, from 1.1.0
      - redirect_uri was not called in time # ziti-sdk-c/library/ext_oidc.c, from 1.1.1
      - controller did not respond within %sms; closing browser callback # ziti-sdk-c/library/ext_oidc.c, from 1.16.0
      - 'no code parameter found: %s' # ziti-sdk-c/library/ext_oidc.c, from 1.1.0, until 1.23.1
      - 'ztx[%s/%s] authorization flow cannot continue: %s' # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_tunnel_ctrl.c, from 1.3.5
      - 'external token rejected: %s' # ziti-sdk-c/library/external_auth.c, from 1.20.0
      - 'external JWT iss[%s] has expired: rejected' # ziti-sdk-c/library/external_auth.c, from 1.20.0
      - 'external JWT iss[%s] is the one that was turned down: rejected' # ziti-sdk-c/library/external_auth.c, from 1.20.0
      - 'the identity provider refused the login: %s' # ziti-sdk-c/library/ext_oidc.c, from 1.24.0
    capture:
      identity: identity
      ctx: ctx
      provider: provider
      identity-file: {field: msg, regex: '^ztx\[([^\]]+?\.json)[/\]]'}
    retried: {limit: 10m, success: [client-logged-in-by-browser], once: true}
    meaning: Authentication did not complete, and an identity has no services without an API session.
    resolved-meaning: The browser login did not complete, so the identity had no services until a later one did.
    causes:
      - cause: The user did not finish logging in, or the browser could not reach the client's local callback port.
        if: {text: [redirect_uri was not called in time]}
      - id: controller-did-not
        cause: The browser login succeeded, but the controller did not answer in time.
        if: {text: [controller did not respond]}
      - cause: >-
          The identity provider returned an error, such as a wrong client ID, an unauthorized user or an expired code;
          see `unexpected OIDC response`.
      - cause: >-
          The controller rejected the token because no identity has the user's external ID, or the issuer or audience
          does not match the signer.
        check: run `ziti edge list ext-jwt-signers`.
        if: {not-text: [redirect_uri was not called, no code parameter, refused the login, failed to get external authentication token]}
      - {id: redirect-uri-not, confirmed-by: [redirect_uri was not called in time]}
      - id: method-unsupported
        cause: The auth policy requires a secondary authentication method that this client does not support.
        headline: Client does not support the required secondary authentication method
        if: {text: [unsupported secondary auth method]}
      - id: signer-not-found
        cause: The auth policy requires a signer that is disabled, or that has no `externalAuthUrl` or `clientId`.
        if: {text: [signer not found]}
      - {id: no-token, if: {text: [no code parameter, refused the login, failed to get external authentication token]}}
    steps:
      - investigate: Find out in the identity provider's log why it issued no token.
        for: no-token
      - repair: Upgrade the client.
        for: method-unsupported
      - repair: Enable that signer, and set its `externalAuthUrl` and `clientId` if they are missing.
        warning: this changes how every identity with that policy authenticates.
        for: signer-not-found
      - repair: Restore the client's connection to the controller, then log in again.
        for: controller-did-not
      - repair: Log in again and complete the flow in the browser (ziti-edge-tunnel 1.3 and later).
        command: '@tunneler ext-jwt-login -i {.file,identity-file|the full path of the identity file} -p {.signer|the name of the external JWT signer}'
        run-on: the client (with sudo on Linux)
        for: redirect-uri-not
      - investigate: If the identity provider accepts the login, find out why the controller rejects the token.
        command: '@log-recent ziti-controller 10m'
        run-on: the controller's host
        for: not no-token
      - check: Compare the signer and the identity with the token.
        command: |-
          ziti edge list ext-jwt-signers -j
          ziti edge list identities 'name="{.identity,node.identity}"' -j
        expect: the token's issuer and audience, and an `externalId` equal to the claim that `claimsProperty` names.
        for: not no-token
      - repair: >-
          Correct the identity's external ID or the provider's settings. Change the signer only if all its users fail.
        warning: >-
          a new issuer, audience or claims property locks out users who can log in now. Never use another
          application's audience; its tokens would be accepted too.
        for: not no-token
      - confirm: Confirm the fix by opening a new connection to one of the identity's services.

  - id: client-signer-unusable
    title: Client cannot use an external JWT signer for OIDC login
    category: clients
    severity: error
    program: sdk-c
    operation: authenticate with an identity provider
    texts:
      - 'cannot continue auth: signer with id[%s] not found' # ziti-sdk-c/library/ziti.c, from 1.3.4
      - 'failed to configure external signer: %s' # ziti-sdk-c/library/external_auth.c, from 1.9.16
      - 'OIDC provider configuration failed: %s' # ziti-sdk-c/library/ext_oidc.c, from 1.3.4
      - 'invalid OIDC config: %s and %s are required' # ziti-sdk-c/library/ext_oidc.c, from 1.4.0
      - unexpected response code[%s] body=%s # ziti-sdk-c/library/ext_oidc.c
      - '%s was not provided by IdP' # ziti-sdk-c/library/oidc.c
      - OIDC configuration is missing `%s' # ziti-sdk-c/library/oidc.c
      - OIDC provider[%s] configuration is missing auth URL # ziti-sdk-c/library/ziti.c
      - OIDC provider[%s] configuration is missing client ID # ziti-sdk-c/library/ziti.c
      - 'failed to initialize OIDC client: %s' # ziti-sdk-c/library/external_auth.c
      - invalid OIDC config `clientId` is missing # ziti-sdk-c/library/ziti.c, older releases
      - invalid OIDC config `externalAuthUrl` is missing # ziti-sdk-c/library/ziti.c, older releases
      - issuer is not provided!!! # ziti-sdk-c/library/ext_oidc.c
      - ziti_jwt_signer.provider_url is missing # ziti-sdk-c/library/oidc.c
      - ziti_jwt_signer.provider_url[%s] is invalid # ziti-sdk-c/library/oidc.c
      - 'invalid OIDC config `%s` is missing' # ziti-sdk-c/library/external_auth.c
    capture:
      ctx: ctx
      signer:
        - signer
        - {field: msg, regex: 'OIDC provider\[([^\]]+)\]'}
        - {field: msg, regex: '^oidc\[([^\]]+)\] (?:OIDC provider|invalid OIDC config:|unexpected response|issuer)'}
    meaning: >-
      The client starts a browser login from the signer's settings, which the controller advertises. If it cannot use
      them, the user cannot log in through that identity provider.
    causes:
      - cause: The OIDC discovery document could not be loaded from the signer's `externalAuthUrl`.
        confirmed-by: [OIDC provider configuration failed, unexpected response code]
      - cause: The signer has no `externalAuthUrl` or `clientId`.
        check: run `ziti edge list ext-jwt-signers`.
        confirmed-by: [missing auth URL, missing client ID, '`clientId` is missing', '`externalAuthUrl` is missing']
      - id: signer-with-id
        cause: The auth policy requires a signer that is disabled, or that has no `externalAuthUrl` or `clientId`.
        check: run `ziti edge list ext-jwt-signers -j`.
        if: {text: [signer with id]}
      - id: not-provided-by
        cause: The identity provider did not issue the type of token that the signer's `targetToken` selects.
        if: {text: [was not provided by IdP]}
      - cause: The discovery document has no `issuer`. The client attempts the login anyway.
        if: {text: [issuer is not provided]}
      - {id: no-url, if: {text: [missing auth URL, '`externalAuthUrl` is missing', provider_url is missing]}}
    steps:
      - repair: Configure the identity provider to issue the token named in the message to this client ID.
        for: not-provided-by
      - repair: Enable that signer, and set its `externalAuthUrl` and `clientId` if they are missing.
        warning: this changes how every identity with that policy authenticates.
        for: signer-with-id
      - check: Look up the signer's `externalAuthUrl` and `clientId`.
        command: ziti edge list ext-jwt-signers -j
        expect: the provider's issuer URL, without a path such as `/authorize`, and a client ID.
      - check: Check that this URL serves a discovery document to the client.
        command: '@curl https://{.provider}/.well-known/openid-configuration'
        expect: JSON with an `authorization_endpoint`. A 404 or a web page means that the URL is wrong.
        run-on: the client
        for: not no-url
      - repair: >-
          If `externalAuthUrl` is missing or wrong, set it to the issuer URL.
          Add `--client-id` if the client ID is missing.
        command: ziti edge update ext-jwt-signer {signer|the signer name} --external-auth-url {.url|the issuer URL}
        warning: >-
          this affects every user of the signer; a wrong value locks them out. In 2.x, the update clears the signer's
          tags.
      - confirm: Log in again, and confirm that the provider's login page opens.

  - id: client-signers-not-listed
    title: Client could not list the external JWT signers
    category: clients
    severity: warning
    symptom: true
    program: sdk-c
    operation: call the controller's API
    texts:
      - 'failed to get external auth providers: %s' # ziti-sdk-c/library/ziti.c, from 1.1.3
      - 'failed to get external signers: %s/%s' # ziti-sdk-c/library/ziti.c, older releases
      - 'failed to get external signers: %s' # ziti-sdk-c/library/external_auth.c
      - 'failed to get signers: %s/%s' # ziti-sdk-c/library/zitilib.c
    capture: [ctx]
    retried: {limit: 10m, success: [client-reached-controller]}
    meaning: The request to the controller failed, so the client cannot offer a browser login.
    steps:
      - check: Check that the controller is reachable at the `ztAPI` address in the identity file.
        command: '@curl -k -m 10 https://{.host,.controller.host}:{.port,.controller.port}/edge/client/v1/version'
        expect: the controller's version.
        run-on: the client
        for: connect-fails
      - case: the controller is stopped
        repair: Start the controller.
        command: '@start ziti-controller'
        run-on: the controller's host
        for: connect-fails
      - case: it is running but the test fails
        repair: Restore the client's DNS or its network path to the controller.
        for: connect-fails
    samples:
      match:
        - '(7)[       12.000]    WARN ziti-sdk:ziti.c:677 ext_jwt_singers_cb() ztx[0] failed to get external auth providers: connection refused'

  - id: client-oidc-login-not-served
    title: Client cannot use the controller's OIDC endpoint
    category: clients
    severity: error
    program: sdk-c
    operation: authenticate
    texts:
      - {text: 'failed to configure OIDC[%s] (no more URLs to try): %s/%s', values: [endpoint]} # ziti-sdk-c/library/oidc.c, from 1.9.14
      - oidc[internal] unexpected response code[%s] body=%s # ziti-sdk-c/library/oidc.c, from 1.9.14
      - 'oidc[internal] invalid OIDC config: %s and %s are required' # ziti-sdk-c/library/oidc.c
      - {text: 'failed to configure OIDC[%s] client: %s/%s', values: [endpoint]} # ziti-sdk-c/library/ha_auth.c, older releases
      - {text: 'failed to configure OIDC[%s] client: %s', values: [endpoint]} # ziti-sdk-c/library/oidc_auth.c, until 1.9.13
      - invalid provider URL[%s] # ziti-sdk-c/library/oidc.c
      - 'oidc[internal] OIDC configuration is not available: %s %s' # ziti-sdk-c/library/oidc.c, from 1.20.0
    capture:
      url: url
      code: code
      advertised-oidc: {field: msg, regex: 'OIDC\[(https://[^\]]+)\]'}
      unreached:
        field: msg
        regex: 'OIDC\[https://([^/\]]+).*(?:timed out|connection refused|unknown node or service|temporary failure|no address|unreachable)'
    harmless-note: One occurrence is expected while a controller restarts.
    retried: {limit: 10m, once: true}
    meaning: The controller advertised {advertised-oidc|an address} for OIDC, but discovery failed, so the identity could not authenticate.
    resolved-meaning: >-
      The controller advertised {advertised-oidc|an address} for OIDC, but discovery failed, so the identity could not
      authenticate.
    causes:
      - cause: The URL is unreachable from the client, or a proxy does not forward `/oidc` to the controller.
        check: '`curl -sSki https://CONTROLLER/oidc/.well-known/openid-configuration | head -1` should return 200.'
      - cause: The controller does not serve OIDC under this hostname; see `oidc-name-not-served`.
        check: repeat the request with another of the controller's hostnames.
      - {id: no-response, if: {text: [timed out, connection refused, unknown node or service, temporary failure, no address, unreachable]}}
    steps:
      - check: Request the OIDC discovery document.
        command: '@curl -ksSi -m 10 https://{.host}:{.port}/oidc/.well-known/openid-configuration'
        expect: status 200. Otherwise, the output shows whether DNS, the connection or the request failed.
        run-on: the client
      - case: that address is not meant for clients, such as the management API's or an unpublished port
        repair: >-
          Under `web`, put `- binding: edge-oidc` on the client API's listener, with an `address` that clients can
          reach. Add a new name to the certificate first. Restart the controllers one at a time.
        command: '@change-config && @change-name'
        run-on: the controller's host
        warning: >-
          do not open the management port instead. The controller does not start unless `edge.api.address` matches an
          address of the client API.
        risky: true
      - case: the hostname does not resolve
        repair: >-
          Restore its DNS record, or fix the client's resolver. If the name is wrong or internal, correct it in the
          `address` of that listener under `web`, once the certificate has the right one.
        command: '@change-config && @change-name'
        # Naming the errors keeps this plan. The reason's own would not move OIDC off an internal name.
        if: {text: [unknown node or service, temporary failure, no address]}
        for: dns-fails
      - case: the connection times out or is refused
        repair: Start the controller, or make that port reachable from the client.
        if: {not-text: [unknown node or service, temporary failure, no address]}
        for: connect-fails
      - case: a proxy returns an error
        repair: Allow `/oidc` through the proxy.
        for: not no-response
        risky: true
      - case: the controller returns 404
        repair: Point the client at the listener's `address`, or add its hostname to the server certificate's SANs.
        command: '@change-name'
        for: not no-response
    see-also: '`using OIDC authentication method` precedes this error.'
