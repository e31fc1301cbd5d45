# Admin console and browser errors.
version: 1

signatures:
  - id: console-page-blank
    title: Admin console (ZAC) shows a blank page
    category: commands
    severity: warning
    program: cli
    texts:
      - module script but the server responded with a MIME type of "text/html" # Chrome, Edge
      - because its MIME type ('text/html') is not executable # Chrome, Edge
      - was blocked because of a disallowed MIME type (%stext/html%s) # Firefox
    meaning: The browser received HTML when it requested the console's scripts. The network and the CLI are unaffected.
    causes:
      - cause: The browser cached the index page of an older console version.
        check: the console loads in a private window.
      - cause: The console is not served at `/zac`, which older versions require.
        check: review `path` or `binding` in the controller's `web` configuration.
      - cause: A proxy is rewriting the path.
        check: the console loads directly from the controller's address.
      - cause: Console files are missing after an upgrade.
        check: run `ls /opt/openziti/share/console`.
    steps:
      - repair: Open `/zac/` at the controller's address and force a reload with Ctrl+Shift+R.
        run-on: in the browser
      - check: If the page is still blank, check that `index.html` and several `.js` files are installed.
        command: ls -l /opt/openziti/share/console
        run-on: the controller's host
      - repair: If files are missing, reinstall the console.
        command: sudo apt install --reinstall "$(dpkg-query -W openziti-console | tr '\t' =)"
        run-on: the controller's host
      - confirm: Confirm that the console loads.
    see-also: These messages appear on the Console tab of the browser's developer tools (F12).

  - id: console-not-served
    title: Requested page returns 404 page not found
    category: commands
    severity: warning
    program: cli
    texts:
      - '404 page not found' # Go's net/http
    meaning: >-
      A server responded but has nothing at this path. For the admin console, this means that its files are missing or
      that a proxy responded instead.
    causes:
      - cause: The console files are not installed at the configured `location`.
        check: run `ls <location>/index.html`.
      - cause: A reverse proxy or ingress, such as Traefik, has no route for this hostname.
        check: the console loads directly from the controller's address.
    steps:
      - check: Check the console binding and its file location.
        command: "@read-config ziti-controller | grep -nE -A4 'binding: (zac|spa)'"
        expect: a `location` directory, which must contain index.html.
        run-on: the controller's host
      - case: the files are missing
        repair: Install the console.
        command: sudo apt install openziti-console
        run-on: the controller's host
      - case: the files are present
        repair: Route the hostname to the controller with TLS passthrough.
        run-on: the proxy
      - confirm: Confirm that the page loads.

  - id: console-login-failed
    title: Admin console login failed
    category: commands
    severity: error
    program: cli
    operation: authenticate
    texts:
      - Unable to login to selected edge controller - %s. Please make sure the selected controller is online and accessible # app-ziti-console/src/app/login/controller-login.service.ts
      - Unable to login to selected edge controller # app-ziti-console/src/app/login/controller-login.service.ts
      - Server Not Accessible. Please make sure controller is online. # app-ziti-console/src/app/login/controller-login.service.ts
    meaning: The console received no API session from the controller.
    causes:
      - cause: The username or password is wrong, or the identity is locked.
        check: look for the rejection reason in the controller's log.
        if: {not-text: [Server Not Accessible]}
      - cause: The controller's certificate is not trusted by the browser.
        check: open the controller's URL in a new tab.
        if: {not-text: [Server Not Accessible]}
      - cause: The controller is down or uses an internal address, such as a container name.
        check: inspect the request on the Network tab of the developer tools (F12).
      - {id: refused, if: {text: [Server Not Accessible]}}
    steps:
      - check: >-
          Open `https://<host>:<port>/edge/management/v1/version` in a new tab. A certificate warning or no response
          explains the failure.
        run-on: in the browser
      - repair: If there is no response, start the controller or correct its URL in the console.
      - check: If the controller responds, test the credentials with the CLI, which prompts for the password.
        command: ziti edge login {.host}:{.port} -u {.username|the username}
        expect: a token if the credentials are valid.
        for: not refused
      - investigate: If the CLI is rejected too, find the rejection reason in the controller's log.
        command: '@log-recent ziti-controller 10m'
        expect: an error at the time of the attempt. Pass that line to `zlog explain` for its repair.
        run-on: the controller's host
        for: [not refused, peer-error-unknown]
      - confirm: Confirm that you can log in to the console.

  - id: second-factor-code-refused
    title: MFA (TOTP) code was rejected
    category: commands
    severity: error
    program: common
    operation: complete MFA
    texts:
      - An invalid token/code was provided # controller/apierror/messages.go
      - Invalid code. Please try again. # app-ziti-console/src/app/login/login.component.ts
      - totp code did not verify # sdk-golang/edge-apis/clients_shared.go, from 2.0.0
    meaning: The six-digit code is not currently valid for this identity.
    causes:
      - cause: The clock on the phone or the controller is wrong.
        check: run `date -u` on the controller's host, and confirm that the phone sets its time automatically.
      - cause: The code belongs to a different identity or to an MFA enrollment that has been replaced.
        check: compare the account name in the authenticator app.
      - cause: The code was mistyped, or is more than about a minute old.
    steps:
      - repair: Enter the next code as soon as it appears.
      - check: If that code is rejected too, compare the controller's clock with the phone's.
        command: '@show-clock'
        expect: the same time, to within a few seconds. Otherwise, turn on automatic time on the one that is wrong.
        run-on: the controller's host
      - check: If the clocks agree or the phone is lost, try a recovery code in place of the TOTP code.
      - repair: If no code works, ask an administrator to reset MFA under Identities in the console.
        warning: >-
          verify who is asking before you reset MFA. Until the user re-enrolls, the password alone grants access, or
          login fails entirely if the policy requires MFA.
        risky: true

  - id: second-factor-not-as-asked
    title: MFA request does not match the identity's enrollment state
    category: commands
    severity: warning
    program: common
    operation: complete MFA
    texts:
      - An MFA record already exists, try removing it # controller/apierror/messages.go
      - MFA enrollment has not be started # controller/apierror/messages.go
      - The current identity is not enrolled in MFA # controller/apierror/messages.go
    meaning: The controller rejected the code or request because the identity's MFA state does not allow it.
    causes:
      - id: already-enrolled
        cause: MFA enrollment was already started or completed.
        check: look at `isMfaEnabled` in `ziti edge list identities 'name="<identity>"' -j`.
        if: {text: [already exists]}
      - id: not-enrolled
        cause: The identity never enrolled in MFA, or an administrator removed the enrollment.
        check: look at `isMfaEnabled` in `ziti edge list identities 'name="<identity>"' -j`.
        if: {text: [has not be started, not enrolled]}
    steps:
      - repair: Enroll the identity in MFA from the client that uses it.
        for: not-enrolled
      - check: Check whether the user's authenticator app already has this identity. If it does, use its code.
        for: already-enrolled
      - repair: If it does not, ask an administrator to use `Reset MFA` in the console, then enroll again.
        warning: verify who is asking before you reset MFA. Without it, the device alone can authenticate.
        for: already-enrolled
        risky: true

  - id: totp-token-needs-oidc
    title: TOTP token request requires an OIDC API session
    category: commands
    severity: warning
    program: common
    operation: complete MFA
    texts:
      - The backing token type is invalid # controller/apierror/messages.go, from 2.0.0
    meaning: >-
      The client requested a TOTP token for MFA posture checks, but it has a legacy API session. Its MFA enrollment is
      unaffected.
    steps:
      - repair: Authenticate the client with OIDC, or submit the code to `/edge/client/v1/authenticate/mfa` instead.
    samples:
      match:
        - '{"level":"error","msg":"INVALID_BACKING_TOKEN_TYPE - The backing token type is invalid"}'

  - id: console-controller-not-accepted
    title: Admin console rejects the controller URL
    category: commands
    severity: error
    program: cli
    operation: authenticate
    texts:
      - 'Invalid Edge Controller: %s' # ziti-console-lib/src/lib/services/settings.service.ts
      - 'Edge Controller not Online: %s' # ziti-console-lib/src/lib/services/settings.service.ts
      - 'Failed to connect to Edge Controller: %s' # ziti-console-lib/src/lib/services/settings.service.ts
      - Unable to connect - please make sure the URL is correct and the controller is online # app-ziti-console/src/app/services/node-settings.service.ts
    meaning: The console's version request did not return a valid controller response.
    causes:
      - cause: The URL has a router's port, no port, or `http` instead of `https`.
        check: request `/edge/management/v1/version` at that address with `curl -sSk`.
      - cause: The browser or the standalone console server cannot reach or does not trust the controller.
        check: open the URL in a new tab, and confirm that the hostname resolves inside the console's container.
      - cause: The management API and the client API use different ports.
        check: review the controller's `web` configuration.
    steps:
      - check: Check whether a controller responds at this address. For a standalone console, run this on its host.
        command: '@curl -sSk -m 10 https://{.host}:{.port}/edge/management/v1/version'
        expect: JSON with the version of the controller.
      - case: the controller responds
        repair: Enter its URL in the console as `https://<host>:<port>`, with no trailing path.
      - case: otherwise
        repair: >-
          Start the controller if it is down. In its configuration, find the `web` entry that lists `edge-management`,
          and enter that entry's `address` in the console.
      - confirm: Confirm that you can log in to the console.

  - id: console-without-controllers
    title: Admin console has no controller URL configured
    category: commands
    severity: error
    program: cli
    operation: authenticate
    texts:
      - You must set at least one controller URL, prior to starting the ZAC node server # app-ziti-console/src/app/login/login.component.html
      - No Controllers Available # app-ziti-console/src/app/login/login.component.html
    meaning: A standalone console reads its controllers from `ZAC_CONTROLLER_URLS`, which is empty.
    causes:
      - cause: The console was upgraded from a version that did not require the variable.
      - cause: The variable is set for a different user or is not passed to the container.
        check: run `docker inspect <container> | grep ZAC_`.
    steps:
      - case: you do not need a standalone console
        repair: Use the controller's at `https://<host>:<port>/zac/`.
        run-on: in the browser
      - case: otherwise
        repair: >-
          Set the variable and restart the console. With Docker, pass `-e ZAC_CONTROLLER_URLS=https://<host>:<port>`.
        run-on: the console's host
      - confirm: Confirm that you can log in to the console.

  - id: console-session-over
    title: Admin console session is invalid or expired
    category: commands
    severity: warning
    program: cli
    operation: keep an API session alive
    texts:
      - Your current session is invalid. Returning to the login page. # app-ziti-console/src/app/services/simple-ziti-domain-controller.service.ts
      - Session Expired%sPlease log in again. # app-ziti-console/src/app/interceptors/ziti-api.interceptor.ts
    meaning: >-
      The controller returned 401, so the console redirects to the login page. This happens when the API session
      expires or the identity is not an administrator.
    causes:
      - cause: The API session timed out while idle (30 minutes by default).
        check: logging in again fixes it.
      - cause: The identity is not an administrator, so the error follows every login.
        check: look at `isAdmin` in `ziti edge list identities -j 'name="<name>"'`.
      - cause: >-
          A proxy strips the `zt-session` or `Authorization` header, so the error follows every login, even for
          administrators.
        check: the console works directly at the controller's address.
    steps:
      - repair: Log in again.
        run-on: in the browser
      - repair: If the login page returns immediately, bypass any proxy and log in at `https://<host>:<port>/zac/`.
        run-on: in the browser
      - check: If the error persists, check whether the identity is an administrator, and switch to one that is.
        command: ziti edge list identities -j 'name="{.name}"'
        expect: '`isAdmin` true for an administrator.'
      - confirm: Confirm that the console keeps you logged in.

  - id: console-cluster-notice
    title: Admin console cannot reach all HA controllers
    category: commands
    severity: info
    program: cli
    operation: authenticate
    texts:
      - controllers in HA cluster but was unable to authenticate with all of them. Reverting to standard zt-session authentication # app-ziti-console/src/app/login/controller-login.service.ts
      - controller(s) unreachable (possibly cert issues) # app-ziti-console/src/app/login/controller-login.service.ts
      - Failed to connect to peer controllers in HA cluster # app-ziti-console/src/app/login/controller-login.service.ts
    harmless-note: >-
      This is almost always harmless, because browsers rarely have access to those addresses. To confirm that all
      controllers are up, run `ziti agent cluster list` on a controller's host.
    meaning: >-
      The login succeeded and the console works through at least one controller. The browser could not reach every
      other member at its internal cluster address.
    see-also: >-
      The message wrongly blames authentication. This is a known bug, openziti/ziti-console#933 (open as of August
      2026).

  - id: console-second-factor-first
    title: Admin console login requires MFA enrollment
    category: commands
    severity: error
    program: cli
    operation: complete MFA
    texts:
      - This identity requires MFA but is not yet enrolled. Complete TOTP enrollment with another client before logging in to the console # app-ziti-console/src/app/login/controller-login.service.ts
    meaning: >-
      The auth policy requires MFA, but the identity has not enrolled in TOTP. The console cannot enroll it during
      login.
    steps:
      - case: a desktop or mobile client has this identity
        repair: Enroll in MFA from that client.
      - case: no client has it
        repair: >-
          Use the API under `/edge/client/v1`, which allows enrollment before MFA is complete. POST to
          `/authenticate`, then to `/current-identity/mfa` with the returned token in the `zt-session` header.
      - case: no client has it
        repair: >-
          GET `/current-identity/mfa`, add its `provisioningUrl` to an authenticator app, and POST a `code` to
          `/current-identity/mfa/verify`.
      - confirm: Confirm that you can log in to the console.

  - id: console-provider-login-not-started
    title: Admin console cannot initialize OAuth login
    category: commands
    severity: error
    program: cli
    operation: authenticate with an identity provider
    texts:
      - Unable to initialize OAuth login # ziti-console-lib/src/lib/services/auth.service.ts
    meaning: The login through the identity provider did not complete.
    causes:
      - cause: The external JWT signer is missing the provider's URL or client ID.
        check: run `ziti edge list ext-jwt-signers -j`.
      - id: token-rejected
        cause: The controller rejected the token, for example because no identity has a matching external ID.
        check: look for the rejection reason in the controller's log.
        confirmed-by: [Failed to get ziti session ID]
      - cause: The provider is unreachable from the browser or blocks cross-origin requests.
        check: look at the Console tab of the developer tools (F12).
    steps:
      - investigate: If the provider accepted the login, find the rejection reason in the controller's log.
        command: '@log-recent ziti-controller 10m'
        expect: an error at the time of the attempt. Pass that line to `zlog explain` for its repair.
        run-on: the controller's host
        for: token-rejected
      - check: Check the signer's provider URL and client ID.
        command: ziti edge list ext-jwt-signers -j
        expect: >-
          values for `externalAuthUrl` and `clientId` that match the provider. Otherwise, follow `zlog rules show
          verify-signer-incomplete`.
        for: not token-rejected
      - repair: Allow the console's origin, and `https://<host>:<port>/zac/callback` as a redirect URI.
        run-on: in the identity provider's settings
        for: not token-rejected
      - check: Test the OIDC flow with the CLI. The provider must allow the redirect URI that the command prints.
        command: ziti ops verify ext-jwt-signer oidc {.name|the signer name} --controller-url https://{.host}:{.port} --authenticate
        versions: '>=1.5'
      - confirm: Confirm that you can log in to the console.

  - id: browser-cross-origin-refused
    title: 'Browser blocked a request: CORS policy'
    category: commands
    severity: warning
    program: cli
    operation: call the controller's API
    texts:
      - has been blocked by CORS policy # Chrome, Edge
      - Cross-Origin Request Blocked # Firefox
    capture:
      blockedUrl: {field: msg, regex: '\bat ''?(https?://[^\s''?]*[^\s''?.])'}
    meaning: >-
      The browser received no response whose CORS headers allow the request. The controller's APIs allow all origins by
      default.
    causes:
      - cause: The browser received a proxy's error page or no response at all.
        check: look at the request's status on the Network tab of the developer tools (F12).
      - cause: A proxy adds a second `Access-Control-Allow-Origin` header.
        confirmed-by: [multiple values]
      - cause: The controller's certificate is not trusted by the browser.
        check: open the controller's URL in a new tab.
      - cause: The blocked request went to the identity provider instead of the controller.
        check: if the URL in the error is the provider's, the provider must allow the console's origin.
    steps:
      - check: Check that {blockedUrl|the blocked URL} opens in a new tab without a certificate warning.
        run-on: in the browser
      - check: Check that the response has exactly one CORS header.
        command: "@curl -sSk -m 10 -D - -o /dev/null -H 'Origin: https://example.com' {blockedUrl|the blocked URL} | grep -i access-control-allow-origin"
      - case: the header appears twice
        repair: Remove it from the proxy's configuration.
        run-on: the proxy
      - case: the URL is the identity provider's
        repair: Allow the console's origin in the provider's settings.
      - case: it is the controller's
        repair: Use the console that the controller serves at `/zac/` to avoid CORS.
        run-on: in the browser
      - confirm: Reload the page, and confirm that the browser no longer blocks the request.

  - id: browser-certificate-warning
    title: Browser does not trust the controller's certificate
    category: commands
    severity: info
    program: cli
    operation: open a TLS connection
    texts:
      - ERR_CERT_AUTHORITY_INVALID # Chrome, Edge
      - SEC_ERROR_UNKNOWN_ISSUER # Firefox
      - MOZILLA_PKIX_ERROR_SELF_SIGNED_CERT # Firefox
      - ERR_CERT_COMMON_NAME_INVALID # Chrome, Edge
    harmless-note: This is expected on a new network, provided that you recognize the certificate.
    meaning: >-
      By default, the controller's certificate comes from a private CA that devices and routers trust but browsers do
      not.
    causes:
      - cause: The network is new and still uses its private CA.
        check: >-
          `openssl s_client -connect <host>:<port> </dev/null | openssl x509 -noout -subject -issuer
          -dates` shows your CA as the issuer.
      - cause: The hostname in the URL is not in the certificate's SANs.
        check: >-
          run `openssl s_client -connect <host>:<port> </dev/null | openssl x509 -noout -ext
          subjectAltName`.
        confirmed-by: [ERR_CERT_COMMON_NAME_INVALID]
      - cause: A different server is responding.
        check: the issuer is not your CA.
    steps:
      - check: Verify that the certificate belongs to the controller.
        command: '@inspect-certificate {.host} {.port}'
        expect: your network's CA as the issuer. Otherwise, another server is responding, so do not log in.
      - case: to remove the warning for every user
        repair: >-
          Add a browser-trusted certificate for a separate hostname under `identity.alt_server_certs`, then restart
          the controller.
        command: '@edit-config ziti-controller'
        write: |
          alt_server_certs:
            - server_cert: <fullchain-file>
              server_key: <key-file>
        run-on: the controller's host
        warning: do not change `server_cert`, which devices and routers need to connect. Back up the configuration first.
      - case: to continue in a lab
        repair: Accept the browser's warning.
        warning: >-
          do not continue until you have verified the certificate. The server will receive the administrator's
          password.
      - confirm: Confirm that the page loads.

  - id: openssl-saw-no-certificate
    title: TLS test with openssl returned no peer certificate
    category: commands
    severity: warning
    program: cli
    operation: open a TLS connection
    texts:
      - no peer certificate available # openssl s_client
    meaning: >-
      `openssl s_client` connected, but the server sent no certificate. A port that serves several protocols, as a
      router's usually does, can reject a test that has no `-alpn` even though its certificate is valid.
    causes:
      - cause: The test did not specify an ALPN protocol.
        check: the command has no `-alpn` option.
      - cause: The port does not use TLS or belongs to another process.
        check: run `sudo ss -ltnp`.
    steps:
      - repair: >-
          Retry with the right ALPN protocol: `ziti-edge` for a router's edge listener, `ziti-ctrl` for the control
          channel or `ziti-link` for links.
        command: timeout 10 openssl s_client -connect {.host}:{.port} -alpn ziti-edge -showcerts </dev/null
      - confirm: Confirm that the output now includes a certificate.
