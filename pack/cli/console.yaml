version: 1

signatures:
  - id: console-page-blank
    title: The console's page stays blank
    category: commands
    severity: warning
    program: cli
    texts:
      - module script but the server responded with a MIME type of "text/html" # Chrome, Edge
      - because its MIME type ('text/html') is not executable # Chrome, Edge
      - was blocked because of a disallowed MIME type (“text/html”) # Firefox
    meaning: >-
      The browser asked for the console's scripts and got a web page instead. The network itself is not affected, and the
      command line works.
    causes:
      - cause: the browser still has the start page of an older release
        check: it works in a private window
      - cause: the console is served under another path than `/zac`, which older releases need
        check: '`path` or `binding` in the `web` section of the controller''s configuration'
      - cause: a proxy changes the path
        check: it works at the controller's own address
      - cause: files are missing after an upgrade
        check: ls /opt/openziti/share/console
    steps:
      - do: >-
          Open the console with this path, and load the page again without the browser's cache (Ctrl+Shift+R):
          `https://HOST:PORT/zac/`.
        machine: the browser
      - do: 'If it stays blank, see whether its files are complete: `index.html` and several `.js` files.'
        command: ls -l /opt/openziti/share/console
        machine: the controller's host
      - do: If not, install them again.
        command: sudo apt install --reinstall openziti-console
        machine: the controller's host
    beside: These messages are in the browser's developer tools (F12), under Console.

  - id: console-not-served
    title: There is no page at this address
    category: commands
    severity: warning
    program: cli
    texts:
      - '404 page not found' # Go's net/http
    meaning: >-
      A program of OpenZiti answers, but it has no page there. If you wanted the console: its files are missing, or the
      address is another one. The network itself is not affected.
    causes:
      - cause: the console is not in the `web` section of the controller's configuration
        check: 'grep -nE ''binding: (zac|spa)'' /var/lib/ziti-controller/config.yml'
      - cause: its files are not installed, or are not where `location` says
        check: ls LOCATION/index.html
      - cause: the path `/zac` is missing in the address, or the console is on another port
    steps:
      - do: 'Open the console with its path: `https://HOST:PORT/zac/`.'
        machine: the browser
      - do: See whether the console is configured, and where its files should be.
        command: 'sudo grep -nE -A4 ''binding: (zac|spa)'' /var/lib/ziti-controller/config.yml'
        machine: the controller's host
      - do: If its files are missing, install them.
        command: sudo apt install openziti-console
        machine: the controller's host
      - do: If it is not configured, add it, then restart the controller.
        command: sudo cp -pn /var/lib/ziti-controller/config.yml /var/lib/ziti-controller/config.yml.old && sudo ziti ops console configure /var/lib/ziti-controller/config.yml --all --location /opt/openziti/share/console && sudo chown --reference=/var/lib/ziti-controller/config.yml.old /var/lib/ziti-controller/config.yml
        machine: the controller's host
        danger: >-
          The end of the line gives the file back to the user of the service, which could not read it otherwise. Logins and
          new connections through this controller wait until it is back; in a cluster restart only one at a time.
        versions: '>=2.1'

  - id: console-login-failed
    title: The console cannot log you in
    category: commands
    severity: error
    program: cli
    attempt: log in
    texts:
      - Unable to login to selected edge controller - %s. Please make sure the selected controller is online and accessible # app-ziti-console/src/app/login/controller-login.service.ts
      - Unable to login to selected edge controller # app-ziti-console/src/app/login/controller-login.service.ts
      - Server Not Accessible. Please make sure controller is online. # app-ziti-console/src/app/login/controller-login.service.ts
    meaning: >-
      Either the controller refused the login, or the browser got no answer that it may read. The message is the same for
      both.
    causes:
      - cause: the user name or password is wrong, or the identity is locked
        check: the controller's log names the reason
      - cause: the browser does not trust the controller's certificate
        check: open the controller's address in a new tab
      - cause: the controller is down, or its address is known only in its own network, such as a container's name
        check: the developer tools (F12), Network
    steps:
      - do: >-
          Open this address in a new tab. If the browser warns about the certificate or shows nothing, that is the reason:
          `https://HOST:PORT/edge/management/v1/version`.
        machine: the browser
      - do: 'If it answers, the login itself was refused: try it at the command line, which asks for the password.'
        command: ziti edge login {.host}:{.port} -u {.username|the user name}
        machine: your computer
      - do: Read the reason in the controller's log.
        command: sudo journalctl -u ziti-controller --since '10 minutes ago'
        machine: the controller's host

  - id: second-factor-code-refused
    title: The MFA code was not accepted
    category: commands
    severity: error
    program: cli
    attempt: give a second factor
    texts:
      - An invalid token/code was provided # controller/apierror/messages.go
      - Invalid code. Please try again. # app-ziti-console/src/app/login/login.component.ts
      - totp code did not verify # sdk-golang/edge-apis/clients_shared.go, from 2.0.0
    meaning: The six digits from the authenticator app do not fit this identity at this moment.
    causes:
      - cause: 'the code changed while you typed it: each is valid for 30 seconds'
      - cause: the phone's or the controller's clock is wrong
        check: date -u, on the controller's host; the phone's time must be set automatically
      - cause: the app shows the code of another identity, or of an MFA set-up that was replaced since
        check: the name in the app
    steps:
      - do: Wait for the next code and type it at once.
      - do: Compare the clocks.
        command: date -u
        machine: the controller's host
      - do: >-
          If the phone is lost, use one of the recovery codes from the set-up, or let an administrator reset MFA in the
          console, under Identities.
        machine: the browser of an administrator
        danger: >-
          Make sure that it is really this person who asks. Until MFA is set up again, the password alone is enough, or
          the login does not work at all if the policy requires MFA.

  - id: second-factor-not-as-asked
    title: The second login step is not set up as the request expects
    category: commands
    severity: warning
    program: cli
    attempt: give a second factor
    texts:
      - An MFA record already exists, try removing it # controller/apierror/messages.go
      - MFA enrollment has not be started # controller/apierror/messages.go
      - The current identity is not enrolled in MFA # controller/apierror/messages.go
      - The backing token type is invalid # controller/apierror/messages.go, from 2.0.0
    meaning: The controller can do nothing with this code or request, because MFA is in another state for this identity.
    causes:
      - cause: '`already exists`: MFA was set up earlier, or somebody began to'
        check: ziti edge list identities 'name="IDENTITY"' -j (`isMfaEnabled`)
      - cause: '`has not be started`, `not enrolled`: it was never set up, or an administrator removed it'
        check: ziti edge list identities 'name="IDENTITY"' -j (`isMfaEnabled`)
      - cause: '`backing token`: the login is of the older kind, without OIDC'
    steps:
      - do: Set up MFA for the identity anew, in the program in which it logs in.
      - do: If that says `already exists`, let an administrator remove the identity's MFA in the console (`Reset MFA`) first.
        danger: 'Make sure who asks: without MFA the device alone is enough to log in.'

  - id: console-controller-not-accepted
    title: The console does not accept this controller
    category: commands
    severity: error
    program: cli
    attempt: log in
    texts:
      - 'Invalid Edge Controller: %s' # ziti-console-lib/src/lib/services/settings.service.ts
      - 'Edge Controller not Online: %s' # ziti-console-lib/src/lib/services/settings.service.ts
      - 'Failed to connect to Edge Controller: %s' # ziti-console-lib/src/lib/services/settings.service.ts
      - Unable to connect - please make sure the URL is correct and the controller is online # app-ziti-console/src/app/services/node-settings.service.ts
    meaning: The console asked the address for its version, as only a controller can answer, and got another answer.
    causes:
      - cause: 'the address is wrong: a router''s port, a missing port, or `http` instead of `https`'
        check: curl -sk https://HOST:PORT/edge/management/v1/version
      - cause: the browser, or the server of a console that runs by itself, does not reach or trust the controller
        check: 'open the address in a new tab; in a container: the name must be known there'
      - cause: the management API is on another port than the client API
        check: the `web` section of the controller's configuration
    steps:
      - do: See whether a controller answers at this address.
        command: curl -sk https://{.host}:{.port}/edge/management/v1/version
        machine: your computer
      - do: 'Enter the address in this form, without anything after the port: `https://HOST:PORT`.'
        machine: the browser
      - do: 'If the console runs by itself, ask from its own host: it must reach the controller under the same name.'
        command: curl -sk https://{.host}:{.port}/edge/management/v1/version
        machine: the console's host

  - id: console-without-controllers
    title: The console was started without a controller
    category: commands
    severity: error
    program: cli
    attempt: log in
    texts:
      - You must set at least one controller URL, prior to starting the ZAC node server # app-ziti-console/src/app/login/login.component.html
      - No Controllers Available # app-ziti-console/src/app/login/login.component.html
    meaning: A console that runs by itself reads its controllers from the variable `ZAC_CONTROLLER_URLS`, and that is empty.
    causes:
      - cause: the console was upgraded from a release that did not need the variable
      - cause: the variable is set for another user, or not passed into the container
        check: docker inspect CONTAINER | grep ZAC_
    steps:
      - do: >-
          Set the variable and start the console again; with Docker like this: `-e ZAC_CONTROLLER_URLS=https://HOST:PORT`.
        machine: the console's host
      - do: 'Or use the console that the controller serves itself: `https://HOST:PORT/zac/`.'
        machine: the browser

  - id: console-session-over
    title: The console sends you back to the login page
    category: commands
    severity: warning
    program: cli
    attempt: keep a login alive
    texts:
      - Your current session is invalid. Returning to the login page. # app-ziti-console/src/app/services/simple-ziti-domain-controller.service.ts
      - Session Expired%sPlease log in again. # app-ziti-console/src/app/interceptors/ziti-api.interceptor.ts
    meaning: >-
      The controller answered 401 to the console. It does so when a login has expired, and also when somebody is logged in who
      is no administrator.
    causes:
      - cause: nobody used the console for a while (30 minutes, if nothing else is set)
        check: it works after a new login
      - cause: 'it comes directly after each login: the identity is no administrator'
        check: ziti edge list identities -j 'name="NAME"' (`isAdmin`)
      - cause: 'it comes directly after each login of an administrator: a proxy drops the header `zt-session` or `Authorization`'
        check: it works at the controller's own address
    steps:
      - do: Log in again.
        machine: the browser
      - do: >-
          If the login page comes back at once, log in at the controller's own address, without a proxy:
          `https://HOST:PORT/zac/`.
        machine: the browser
      - do: If it still comes, use an administrator's login. This shows whether the identity is an administrator.
        command: ziti edge list identities -j 'name="{.name}"'
        machine: your computer

  - id: console-cluster-notice
    title: The console uses only one controller of the cluster
    category: commands
    severity: info
    program: cli
    attempt: log in
    texts:
      - controllers in HA cluster but was unable to authenticate with all of them. Reverting to standard zt-session authentication # app-ziti-console/src/app/login/controller-login.service.ts
      - controller(s) unreachable (possibly cert issues) # app-ziti-console/src/app/login/controller-login.service.ts
      - Failed to connect to peer controllers in HA cluster # app-ziti-console/src/app/login/controller-login.service.ts
    normal: >-
      Nearly always: those addresses are seldom open to browsers. If you are not sure that all controllers are up, see
      `ziti agent cluster list` on a controller's host.
    meaning: >-
      You are logged in and can work. The browser did not reach the other controllers of the cluster at the addresses that
      they use among themselves.
    beside: 'Known defect: openziti/ziti-console#933 (open in August 2026): the message names the login as the cause'

  - id: console-second-factor-first
    title: This login needs an MFA code first
    category: commands
    severity: error
    program: cli
    attempt: give a second factor
    texts:
      - This identity requires MFA but is not yet enrolled. Complete TOTP enrollment with another client before logging in to the console # app-ziti-console/src/app/login/controller-login.service.ts
    meaning: >-
      The auth policy requires an MFA code, and this identity has not set up MFA. The console cannot do that at the login.
    steps:
      - do: Set it up with a desktop or mobile client that has this identity.
      - do: Or let another administrator give the identity a policy without MFA until it is set up.
        command: ziti edge update identity {.name|the name of the identity} -P {.policy}
        machine: your computer
        danger: Until then the password alone is enough for the console. Give the old policy back afterwards.

  - id: console-provider-login-not-started
    title: The login through the identity provider does not start
    category: commands
    severity: error
    program: cli
    attempt: log in through an identity provider
    texts:
      - Unable to initialize OAuth login # ziti-console-lib/src/lib/services/auth.service.ts
    meaning: The console could not begin the login at the identity provider.
    causes:
      - cause: the entry of the provider lacks its address or client id
        check: ziti edge list ext-jwt-signers -j
      - cause: the provider does not know the console's address
        check: it must allow `https://HOST:PORT/zac/callback`
      - cause: the browser does not reach the provider, or the provider forbids requests from other pages
        check: the developer tools (F12), Console
    steps:
      - do: See the provider's address and client id.
        command: ziti edge list ext-jwt-signers -j
        machine: your computer
      - do: Test the whole login from the command line. The output names what fails.
        command: ziti ops verify ext-jwt-signer oidc {.name} --controller-url https://{.host}:{.port} --authenticate
        machine: your computer
        versions: '>=1.5'
      - do: 'At the provider, allow this address as redirect URI: `https://HOST:PORT/zac/callback`.'
        machine: the provider's settings

  - id: browser-cross-origin-refused
    title: The browser blocks the controller's answer
    category: commands
    severity: warning
    program: cli
    attempt: call the controller's API
    texts:
      - has been blocked by CORS policy # Chrome, Edge
      - Cross-Origin Request Blocked # Firefox
    meaning: >-
      A page may read answers of another address only if that address allows it. The controller's APIs allow every page by
      themselves; here the permission was missing or came twice.
    causes:
      - cause: 'the answer did not come from the controller: a proxy''s error page, or no answer at all'
        check: the status of the request in the developer tools (F12), Network
      - cause: a proxy adds the header `Access-Control-Allow-Origin` a second time
        check: '`multiple values` in the text'
      - cause: the browser does not trust the controller's certificate
        check: open the controller's address in a new tab
      - cause: the address in the text is the identity provider's, not the controller's
        check: then the provider must allow the console's address
    steps:
      - do: 'Open this address in a new tab: it must answer without a warning: `https://HOST:PORT/edge/management/v1/version`.'
        machine: the browser
      - do: 'See which CORS header arrives: it must be exactly one line.'
        command: 'curl -sk -D - -o /dev/null -H ''Origin: https://example.com'' https://{.host}:{.port}/edge/management/v1/version | grep -i access-control-allow-origin'
        machine: your computer
      - do: If there are two, take the line for this header out of the proxy's configuration.
        machine: the proxy
      - do: 'Or use the console that the controller serves itself, which needs no such permission: `https://HOST:PORT/zac/`.'
        machine: the browser

  - id: browser-certificate-warning
    title: The browser does not know the controller's CA
    category: commands
    severity: info
    program: cli
    attempt: open a TLS connection
    texts:
      - ERR_CERT_AUTHORITY_INVALID # Chrome, Edge
      - SEC_ERROR_UNKNOWN_ISSUER # Firefox
      - MOZILLA_PKIX_ERROR_SELF_SIGNED_CERT # Firefox
      - ERR_CERT_COMMON_NAME_INVALID # Chrome, Edge
    normal: In a new network, for people who know the certificate.
    meaning: A controller normally has a certificate of its own CA, which no browser knows. Devices and routers do know it.
    causes:
      - cause: the normal state of a new network
        check: >-
          openssl s_client -connect HOST:PORT </dev/null 2>/dev/null | openssl x509 -noout -subject -issuer -dates (the issuer
          is your own)
      - cause: 'the address in the browser is not among the names in the certificate: `COMMON_NAME`'
        check: openssl s_client -connect HOST:PORT </dev/null 2>/dev/null | openssl x509 -noout -ext subjectAltName
      - cause: another server answers
        check: the issuer is not yours
    steps:
      - do: See whether the certificate is the controller's own.
        command: openssl s_client -connect {.host}:{.port} </dev/null 2>/dev/null | openssl x509 -noout -subject -issuer -dates
        machine: your computer
      - do: >-
          As a lasting solution, give the controller a second certificate that browsers trust: `alt_server_certs` in the
          `identity` section, for another host name. Then restart it.
        machine: the controller's host
        danger: 'Leave `server_cert` as it is: devices and routers trust that one. Copy the configuration first.'
      - do: In a lab you can accept the browser's warning.
        machine: the browser
        danger: 'Only after you have seen that the certificate is yours: you are about to type the administrator''s password.'

  - id: openssl-saw-no-certificate
    title: The server ended the test before it showed a certificate
    category: commands
    severity: warning
    program: cli
    attempt: open a TLS connection
    texts:
      - no peer certificate available # openssl s_client
    meaning: >-
      `openssl s_client` reached the port, and the server refused the handshake. The ports of controllers and routers answer
      only those who name a protocol that they have, so without `-alpn` this says nothing about certificates.
    causes:
      - cause: the test named no protocol (ALPN)
        check: whether the command had `-alpn`
      - cause: the port does not use TLS, or belongs to another program
        check: sudo ss -ltnp
    steps:
      - do: 'Ask again with the protocol: `ziti-edge` for clients at a router, `ziti-ctrl` for the control channel, `ziti-link` for links.'
        command: openssl s_client -connect {.host}:{.port} -alpn ziti-edge -showcerts </dev/null
        machine: your computer
