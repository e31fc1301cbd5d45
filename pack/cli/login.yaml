# ziti edge login errors.
version: 1

signatures:
  - id: cli-login-old-authority-saved
    title: CLI's CA bundle does not match the controller's
    category: commands
    severity: error
    program: cli
    operation: authenticate
    texts:
      - the cached certificate authority at %s no longer trusts the server at %s # ziti/cmd/edge/login.go, from 2.1.0
      - server supplied certificate authority doesn't match cached certs at %s # ziti/cmd/edge/login.go
      - 'authenticate?method=password": tls: failed to verify certificate: x509: certificate signed by unknown authority' # Go's net/http
    meaning: >-
      The server uses a different CA bundle from the one that the CLI has for this address, which is normally cached at
      the first login.
    causes:
      - cause: The controller was reinstalled or its PKI was regenerated.
        check: the server's certificate has a recent `notBefore` date.
      - cause: A certificate was added to or removed from the bundle, and the controller's own CA is unchanged.
        if: {not-text: [no longer trusts, unknown authority]}
      - cause: The address points to a different server, or TLS is being intercepted.
        check: the certificate's issuer is not your CA.
    steps:
      - check: Check the certificate's issuer and start date.
        command: '@inspect-certificate {.host} {.port}'
        run-on: the host that runs the CLI
        expect: your network's CA, and a recent `notBefore` date if the certificates were replaced.
      - check: >-
          Confirm with the controller's administrator that its certificates changed. If not, do not log in to a
          possible impostor; correct the address or proxy.
      - repair: If the change is confirmed, log out. Then repeat your login, answering Y to accept the new certificates.
        command: ziti edge logout
        warning: >-
          do not use `-y`, which accepts the certificates without prompting. An impostor that you trust would receive
          your password.
      - confirm: Confirm that the CLI is logged in.
        command: ziti edge list identities
        expect: a table of identities.
    see-also: >-
      The CLI caches CAs in `~/.config/ziti/certs` (`~/.ziti/certs` on macOS and Windows). If the CA was replaced,
      enrolled devices also need the new one. Before 2.0.4, the CLI may show only the x509 error; later ones explain
      it and offer the new CA (openziti/ziti#4039).

  - id: cli-login-no-authority-from-server
    title: CLI cannot retrieve the controller's CA bundle
    category: commands
    severity: error
    program: cli
    operation: authenticate
    texts:
      - {text: 'unable to retrieve server certificate authority from %s', values: [endpoint]} # ziti/cmd/edge/login.go
    meaning: >-
      The CLI fetches `/.well-known/est/cacerts` before logging in, and that request failed.
    causes:
      - id: input-data-empty
        cause: >- # controller/webapis/management-api.go
          The response was empty, so this port does not serve the bundle. Older controllers serve it only with the
          client API; 0.28.2 and later also do with the management API.
        if: {text: [input data is empty]}
      - cause: A proxy or a different server is responding at this address.
        check: '`/.well-known/est/cacerts` at this address should return base64 data.'
        confirmed-by: [illegal base64 data]
        if: {state: response-fails}
      - cause: The port belongs to something else, such as a router.
        check: compare it with `address` under `web`, `bindPoints` in the controller's configuration.
    steps:
      - repair: >-
          Copy the controller's CA bundle (`identity.ca` in its configuration) to this host, and log in with it.
          Adding the `edge-client` binding to that listener also works.
        command: ziti edge login {.host}:{.port} --ca {.authority|the CA file}
        for: input-data-empty
      - check: Check that the CA bundle endpoint returns base64 data.
        command: '@curl -sSk -m 10 https://{.host}:{.port}/.well-known/est/cacerts | head -c 80'
        expect: text that starts with `MII`.
      - case: this is not the `address` under `web`, `bindPoints` in the controller's configuration
        repair: Log in at that address.
        command: ziti edge login {.api-address|that address}
      - case: the address is correct but behind a proxy
        repair: >-
          Switch to TLS passthrough (TCP or `passthrough` mode), which certificate authentication and enrollment also
          require. Then log in again.
        run-on: the proxy
      - confirm: Confirm that the CLI is logged in.
        command: ziti edge list identities
        expect: a table of identities.

  - id: cli-login-certificate-from-elsewhere
    title: 'CLI login failed: server certificate is not trusted'
    category: commands
    severity: error
    program: cli
    operation: authenticate
    texts:
      - server supplied certs not trusted by server, unable to continue # ziti/cmd/edge/login.go
    meaning: >-
      The certificate presented at this address does not chain to any CA in the controller's own bundle, so the CLI
      aborted the login.
    causes:
      - cause: A proxy or load balancer terminates TLS with its own certificate.
        check: >-
          run `openssl s_client -connect <host>:<port> </dev/null | openssl x509 -noout -subject -issuer
          -dates`.
      - cause: The API certificate's CA is missing from the controller identity's `ca` file.
        check: the same issuer appears when you connect from the controller's host.
      - cause: The certificate is publicly trusted, but CLI 2.0 ignores the system trust store.
        check: run `ziti version`.
    steps:
      - check: Check the certificate's issuer.
        command: '@inspect-certificate {.host} {.port}'
        run-on: the host that runs the CLI
        expect: your network's CA. Any other issuer means a proxy, or a certificate from `alt_server_certs`.
      - case: the certificate is a proxy's
        repair: >-
          Switch to TLS passthrough (TCP or `passthrough` mode), which certificate authentication and enrollment also
          require. Then log in again.
        run-on: the proxy
      - case: the certificate is from a public CA
        repair: Pass the system CA bundle. On Red Hat and Fedora, use `/etc/pki/tls/certs/ca-bundle.crt`.
        command: ziti edge login {.host}:{.port} --ca /etc/ssl/certs/ca-certificates.crt
        versions: '>=2.0 <2.0.4'
      - case: the certificate is legitimate
        repair: Pass its CA file with `--ca`.
        command: ziti edge login {.host}:{.port} --ca {.authority|the CA file}
        warning: >-
          do not take the CA from the untrusted connection. Get it from the administrator who issued the certificate.
      - confirm: Confirm that the CLI is logged in.
        command: ziti edge list identities
        expect: a table of identities.
    see-also: Rejection of public certificates is a known bug, openziti/ziti#3914, fixed in 2.0.4.

  - id: cli-login-address-not-usable
    title: 'CLI login failed: invalid controller URL'
    category: commands
    severity: error
    program: cli
    operation: authenticate
    texts:
      - invalid controller URL supplied # ziti/cmd/edge/login.go, from 2.0.0
      - 'invalid controller URL: %s' # ziti/cmd/edge/login.go, until 1.7.2
    meaning: The CLI cannot parse the controller address.
    causes:
      - cause: The address has a space, an extra colon or no hostname.
      - cause: The hostname starts with `http`, so the CLI does not prepend `https://`.
        check: the address looks like `httpd.example.com:1280`.
        if: {not-text: ['controller URL:']}
    steps:
      - repair: Use the full URL, `https://<host>:<port>`, with no path after the port.

  - id: cli-address-with-wrong-ending
    symptom: true
    title: Controller API returned 404 Not Found
    category: commands
    severity: warning
    program: cli
    operation: call the controller's API
    texts:
      - 'error listing %s in Ziti Edge Controller. Status code: 404 Not Found' # ziti/util/rest.go, until 2.0.2
      - 'error listing %s. Status code: 404 Not Found' # ziti/util/rest.go, from 2.0.3
      - The resource requested was not found or is no longer available # foundation/errorz/messages.go
    meaning: The controller is reachable, but the resource that the CLI requested does not exist.
    causes:
      - cause: The saved login URL has a trailing slash or an extra path.
        check: the URL in `ziti edge use` should end in `/edge/management/v1`.
      - cause: The entity does not exist or was deleted.
        check: look up the ID at the end of the URL in the error.
      - cause: The CLI is newer than the controller and called an unsupported endpoint.
        check: compare `ziti version` with `ziti edge version`.
    steps:
      - check: Check that the saved URL ends in `/edge/management/v1`.
        command: ziti edge use
      - case: the URL is wrong
        repair: Log in again with only the host and port.
        command: ziti edge login {.host}:{.port}
      - case: the command names an entity
        repair: Look up its current ID with `ziti edge list <type>`, and use that.
      - case: otherwise
        repair: Compare versions and use the CLI that matches the controller.
        command: ziti version; ziti edge version
    see-also: >-
      Login accepts a trailing slash, but later commands fail. This is a known bug, openziti/ziti#3217 (open as of
      August 2026).

  - id: api-method-not-allowed
    symptom: true
    title: Controller API returned 405 Method Not Allowed
    category: commands
    severity: warning
    program: cli
    operation: call the controller's API
    texts:
      - The resource requested does not support this HTTP verb # controller/apierror/messages.go
    meaning: The path exists, but it does not accept the request's HTTP method. Nothing was changed.
    causes:
      - cause: A script or browser used the wrong method, such as GET for `/authenticate`, which requires POST.
        check: the response's `cause` lists the allowed methods.
      - cause: The request went to the client API instead of the management API.
        check: the URL contains `/edge/client/v1` or has no `/edge` prefix.
    steps:
      - case: the request changes an entity through `/edge/client/v1`
        repair: Send it to `/edge/management/v1` instead.
      - case: otherwise
        repair: Use a method that the response allows.
    samples:
      match:
        - '{"level":"error","msg":"METHOD_NOT_ALLOWED - The resource requested does not support this HTTP verb"}'

  - id: cli-login-refused
    aliases: [invalid-auth]
    title: 'CLI authentication failed: 401 Unauthorized'
    category: commands
    severity: error
    program: cli
    operation: authenticate
    symptom: true
    texts:
      - 'unable to authenticate to %s. Status code: 401 Unauthorized, Server returned: %s' # ziti/cmd/edge/login.go, until 1.7.2
      - 'unable to authenticate to %s. Status code: 401 Unauthorized, Server returned' # the same, before a JSON body
      - credential submission failed with status 401 # sdk-golang/edge-apis/clients_shared.go, from 2.0.0
      - '[POST /authenticate][401] authenticateUnauthorized' # edge-api, rest_management_api_client, from 2.0.0
      - {text: The authentication request failed, generic: true} # controller/apierror/messages.go; also logged by clients
    capture:
      controller-api: {shared: management-api}
    meaning: By design, the controller reports why it rejected the credentials only in its own log.
    causes:
      - cause: The password is wrong, often because the shell expanded `$` or `!`.
        check: omit `-p` and type the password at the prompt.
      - cause: In the Docker quickstart, `ZITI_PWD` is no longer the password of the first start, which the volume keeps.
        if: {platform: docker}
      - cause: The username does not exist on this network.
        check: confirm that you are using the right controller.
      - cause: The identity is locked or disabled, or its auth policy does not allow this method.
        check: look for the rejection reason in the controller's log.
      - cause: This cluster member is uninitialized.
        check: it logs `the controller has not yet been initialized`.
    steps:
      - check: Retry without `-p` and type the password at the prompt.
        command: ziti edge login {controller-api|the host and port of the controller}
        expect: a successful login if the shell or a script was passing the wrong password.
      - repair: >-
          If `ZITI_PWD` has changed since the Docker quickstart first started, set it back and recreate the containers.
        if: {platform: docker}
      - investigate: >-
          If the login still fails, find the reason in the controller's log, such as a lockout, and pass that line to
          `zlog explain` for its repair.
        command: '@log-recent ziti-controller 10m'
        expect: an error at the time of the attempt. Otherwise, log in to the right controller, or to another member.
        run-on: the controller's host
        for: peer-error-unknown
      - case: the password is lost and another administrator can log in
        repair: Ask them to reset the password.
        command: ziti edge update authenticator updb --identity {.name|the identity name}
        warning: any client or script that stores the old password will fail to authenticate.
        risky: true
      - case: all administrators are locked out
        repair: Add a temporary debug administrator.
        recipe: recipe-recover-admin
        warning: >-
          do not do this in a cluster, because the controllers' databases would diverge. New connections fail while
          the controller is stopped.
        risky: true
    see-also: Use `zlog explain` on the reason that the controller logged.

  - id: cli-login-without-password
    title: Authentication request is missing a username or password
    category: commands
    severity: warning
    program: cli
    operation: authenticate
    texts:
      - username and password fields are required # controller/model/authenticator_mod_updb.go
    meaning: >-
      Password authentication needs both fields, so the controller rejected the request without checking any
      credentials.
    causes:
      - cause: Before 1.1.14, `ziti edge login --token` also attempts password authentication (openziti/ziti#2207).
        check: run `ziti version`.
      - cause: A script passed an empty variable.
        check: run `echo "$ZITI_USER"`.
    steps:
      - case: you passed `--token`
        repair: Use CLI 1.1.14 or later.
      - case: otherwise
        repair: Pass a username with `-u`, and check that the variables for it and the password are set.

  - id: cli-login-kind-unknown
    title: Controller does not support the authentication method
    category: commands
    severity: warning
    program: cli
    operation: authenticate
    texts:
      - The supplied authentication method is not valid # controller/apierror/messages.go
    meaning: The controller has no authenticator for the requested method.
    steps:
      - repair: Change the client to use `password`, `cert` or `ext-jwt`.

  - id: cli-login-needs-a-terminal
    title: CLI login cannot prompt without a terminal
    category: commands
    severity: warning
    program: cli
    operation: authenticate
    texts:
      - Cannot accept certs - no terminal # ziti/cmd/edge/login.go, from 2.0.0
      - username required but not provided # ziti/cmd/edge/login.go, from 2.0.0
      - password required but not provided # ziti/cmd/edge/login.go, from 2.0.0
    meaning: >-
      The CLI is running non-interactively, such as in a script, service or pipe, and a required value is missing.
    causes:
      - cause: The username or password was not provided.
        if: {text: [required but not provided]}
      - cause: The controller's CA is not yet cached on this host, or differs from the cached one.
        check: '`~/.config/ziti/certs` has no file for this controller, or a warning about cached certs comes first.'
        confirmed-by: [Cannot accept certs]
    steps:
      - case: to verify the controller
        repair: Pass the username, password and CA as options. Use a variable to keep the password out of the script.
        command: ziti edge login {.host}:{.port} -u {.username|the username} -p "$ZITI_PWD" --ca {.authority|the CA file}
        run-on: the host that runs the script
        warning: other users on the host can see the password in the process list while the command runs.
      - case: to skip verification in a lab
        repair: Use `-y` instead of `--ca`.
        command: ziti edge login {.host}:{.port} -u {.username|the username} -p "$ZITI_PWD" -y
        run-on: the host that runs the script
        warning: '`-y` trusts any server at this address and sends it the password.'

  - id: cli-not-logged-in
    title: CLI is not logged in to a controller
    category: commands
    severity: warning
    program: cli
    operation: call the controller's API
    texts:
      - no identities found in CLI config. Please log in using 'ziti edge login' command # ziti/util/identities.go, from 1.1.15
      - no identity '%s' found in cli config %s # ziti/util/identities.go, in older versions
      - no identity '%s' found in CLI config %s. You can select an existing identity using 'ziti edge use <identity_name>' # ziti/util/identities.go, from 1.1.15
    meaning: >-
      The CLI saves logins for each user and host, and the current user has no matching one here. The command sent
      nothing to the controller.
    causes:
      - cause: The user has not logged in yet or has logged out.
      - cause: Logins are saved per user, and the command ran as a different user, with sudo or in a container.
        check: run `echo $HOME $ZITI_CONFIG_DIR`.
      - cause: The login selected with `-i` or `ziti edge use` does not exist.
        check: run `ziti edge use`.
        confirmed-by: [You can select an existing identity]
        if: {not-text: [no identities found]}
      - {id: no-logins, if: {text: [no identities found]}}
    steps:
      - check: List this user's saved logins.
        command: ziti edge use
        expect: a row with this controller's URL, if you have logged in as this user.
        for: not no-logins
      - case: the controller is listed
        repair: Select its login.
        command: ziti edge use {.name|a login from that list}
        for: not no-logins
      - case: otherwise
        repair: Log in as the user who runs the commands.
        command: ziti edge login {.host}:{.port}

  - id: cli-session-over
    title: CLI API session has expired or is not authorized
    category: commands
    severity: warning
    program: cli
    operation: call the controller's API
    texts:
      - 'not authorized: your session is invalid or has expired, please run ''ziti edge login'' again' # ziti/util/rest.go, from 2.0.3
      - the cached access token has expired and the refresh token can no longer be used to re-authenticate, please login again # ziti/util/identities.go, from 2.0.3
      - failed to refresh the access token using the cached refresh token, please login again # ziti/util/identities.go, from 2.0.3
      - 'Status code: 401 Unauthorized, Server returned: %s' # ziti/util/rest.go, until 2.0.2
      - 'error %s in Ziti Edge Controller%s Status code: 401 Unauthorized, Server returned' # the same, before a JSON body
      - {text: The request could not be completed. The session is not authorized or the credentials are invalid, generic: true} # foundation/errorz/messages.go; also logged by clients
    capture:
      controller-api: {shared: management-api}
    meaning: The controller returns the same error for an invalid API session and for an identity that lacks permission.
    causes:
      - cause: The API session timed out while idle (30 minutes by default) or was removed by the controller.
        check: logging in again fixes it.
      - cause: The identity is not an administrator.
        check: the error recurs immediately after a new login.
        if: {not-text: [refresh token]}
      - cause: The access token expired, and the CLI could not refresh it.
        if: {text: [cached access token has expired, failed to refresh the access token]}
    steps:
      - repair: Log in again.
        command: ziti edge login {controller-api}
        if: {known: [controller-api]}
      - repair: Log in again, to the saved controller.
        command: ziti edge login
        if: {unknown: [controller-api]}
      - repair: If the error recurs immediately, log in as an administrator or ask one to run the command.

  - id: cli-request-forbidden-on-the-way
    title: Controller API request was blocked with 403 Forbidden
    category: commands
    severity: warning
    program: cli
    operation: call the controller's API
    texts:
      - 'not authorized: this identity does not have permission to perform this action (403' # ziti/util/rest.go, from 2.0.3
      - 'Status code: 403 Forbidden, Server returned: %s' # ziti/util/rest.go, until 2.0.2
    meaning: >-
      The controller itself returns 401 for insufficient permissions, so a 403 most likely comes from a proxy or
      firewall in front of it.
    causes:
      - cause: A proxy, load balancer or web application firewall restricts source addresses or paths.
        check: identify it from the response headers.
    steps:
      - check: Check the response headers to identify the server.
        command: '@curl -sSki -m 10 https://{.host}:{.port}/edge/management/v1/version | head -20'
        expect: a `Server` header that names the proxy. The controller's own starts with `ziti-controller`.
      - repair: Connect from the controller's own network, or ask the proxy's administrator for access.

  - id: cli-login-is-read-only
    title: CLI login is read-only
    category: commands
    severity: info
    program: cli
    operation: call the controller's API
    texts:
      - this login is marked read-only, only GET operations are allowed # ziti/util/identities.go
    harmless-note: This is expected if you use a read-only login to prevent accidental changes.
    meaning: The saved login is marked read-only, so the CLI blocked the change without contacting the controller.
    causes:
      - cause: The login used `--read-only`, or `--token`, which implies it.
        check: run `ziti edge use`.
    steps:
      - repair: If you intend to make changes, log in again without `--read-only` or `--token`.
        command: ziti edge login {.host}:{.port}

  - id: cli-saved-logins-unreadable
    title: CLI cannot read or write ziti-cli.json
    category: commands
    severity: warning
    program: cli
    operation: authenticate
    texts:
      - {text: 'error while parsing JSON config file %s', values: [file]} # ziti/util/identities.go
      - error while reading config file %s # ziti/util/identities.go
      - error while writing config file %s # ziti/util/identities.go
      - error while statting config file %s # ziti/util/identities.go
      - couldn't get config dir while loading cli configuration # ziti/util/identities.go
      - unable to create config dir %s # ziti/util/identities.go
    capture:
      configDir: {field: msg, regex: 'config (?:file|dir) (/\S*/\.(?:config/)?ziti)[/:]'}
    meaning: The CLI keeps its logins in this file, so commands that need a login fail. The controller is unaffected.
    causes:
      - cause: Another user owns the file or a parent directory, often root after a sudo command.
        check: run `ls -ld` on the path in the error.
        confirmed-by: [permission denied]
        if: {not-text: [error while parsing]}
      - cause: Concurrent writes or a full disk corrupted the file.
        check: run `jq .` on the file.
        if: {not-text: [permission denied, while reading, while writing, while statting, config dir]}
      - cause: A newer CLI version wrote the file.
        check: run `ziti version`.
        if: {not-text: [permission denied, while reading, while writing, while statting, config dir]}
      - {id: error-while-parsing, if: {text: [error while parsing]}}
    steps:
      - check: Check the file's owner.
        command: ls -la {configDir|the directory of ziti-cli.json}
        for: not error-while-parsing
      - repair: If root owns the file, restore your ownership.
        command: '@on-host sudo chown -R "$USER" {.own-dir|the directory of your own ziti-cli.json}'
        run-on: the host that runs the CLI
        for: not error-while-parsing
      - repair: If the file is corrupt, move it aside and log in again.
        command: mv -n {.file|the path of ziti-cli.json} {.file|the path of ziti-cli.json}.old && ziti edge login {.host}:{.port}
        run-on: the host that runs the CLI
        warning: this also removes saved logins for other controllers. Keep the `.old` file, which still contains them.
        for: error-while-parsing
    see-also: On macOS and Windows, the file is `~/.ziti/ziti-cli.json`. `ZITI_CONFIG_DIR` overrides the directory.

  - id: cli-saved-authority-missing
    title: CLI cannot read the saved CA certificate
    category: commands
    severity: warning
    program: cli
    operation: call the controller's API
    texts:
      - could not read session certificates [%s] # ziti/util/identities.go
      - CA cert not found [%s] # ziti/cmd/edge/login.go
    meaning: The saved login or `--ca` refers to a controller CA file that is missing or unreadable.
    causes:
      - cause: The file is not at that path.
        check: run `ls -l` on the path in the error.
        confirmed-by: [no such file or directory]
      - cause: The current user lacks permission to read the file.
        check: look at the file's owner and mode.
        confirmed-by: [permission denied]
    steps:
      - repair: Log in again with the file's new path, or omit `--ca` to be prompted to save the controller's CA.
        command: ziti edge login {.host}:{.port} --ca {.authority|the CA file}
        warning: do not answer Y to the certificate prompt unless you are sure that the server is your controller.

recipes:
  - id: recipe-recover-admin
    title: Regain access when every administrator is locked out
    purpose: repair
    requires:
      - Confirm that the controller is standalone, and that no other administrator can log in.
    steps:
      - do: Stop the controller.
        command: '@stop ziti-controller'
        run-on: the controller's host
        warning: new connections fail while the controller is stopped.
        impact: stop
        unguarded: the controller is standalone
      - do: Back up the database file, and add a debug administrator.
        command: |-
          cp -p {dbfile|the database file} {dbfile|the database file}."$(date +%F-%H%M%S)" &&
          ziti ops db add-debug-admin {dbfile|the database file} {newuser|an unused username} {password|a new password}
        run-on: the sole controller's host, as the service user
        warning: do not do this in a cluster, because the controllers' databases would diverge.
      - recipe: recipe-remove-debug-admin
