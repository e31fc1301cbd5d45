version: 1

signatures:
  - id: cli-login-old-authority-saved
    title: The saved CA of this controller is outdated
    category: commands
    severity: error
    program: cli
    attempt: log in
    texts:
      - the cached certificate authority at %s no longer trusts the server at %s # ziti/cmd/edge/login.go, from 2.1.0
      - server supplied certificate authority doesn't match cached certs at %s # ziti/cmd/edge/login.go
      - 'authenticate?method=password": tls: failed to verify certificate: x509: certificate signed by unknown authority' # Go's net/http
    meaning: >-
      At an earlier login the `ziti` program saved this controller's CA. The certificate that the controller shows now
      comes from another one.
    causes:
      - cause: the controller was set up again, or its certificates were made again
        check: >-
          openssl s_client -connect HOST:PORT </dev/null 2>/dev/null | openssl x509 -noout -subject -issuer -dates (the first
          date is recent)
      - cause: the address leads to another server, or a proxy opens the connection
        check: the issuer in the same output is not yours
    steps:
      - do: See who issued the certificate, and since when it is valid.
        command: openssl s_client -connect {.host}:{.port} </dev/null 2>/dev/null | openssl x509 -noout -subject -issuer -dates
        machine: your computer
      - do: >-
          Ask the administrator of the controller whether its certificates were made again. If not, do not log in:
          somebody else may be answering.
      - do: >-
          If they were, forget the saved login and log in again with the address; answer Y to the question about the new
          certificates.
        command: ziti edge logout && ziti edge login {.host}:{.port} -u {.username|the user name}
        machine: your computer
        danger: >-
          If you trust the wrong server, it gets your password. Do not use `-y` here: it says yes without showing you the
          question.
    beside: >-
      The saved CAs are in `~/.config/ziti/certs` (macOS and Windows: `~/.ziti/certs`). This does not help devices that
      enrolled before: they need the new CA too. Known defect: openziti/ziti#4039: up to 2.0 you only see the x509 error;
      2.1.0 says what is wrong and offers the new CA

  - id: cli-login-no-authority-from-server
    title: This address does not answer like a controller
    category: commands
    severity: error
    program: cli
    attempt: log in
    texts:
      - unable to retrieve server certificate authority from %s # ziti/cmd/edge/login.go
    meaning: >-
      Before it logs in, the `ziti` program fetches the controller's CAs from `/.well-known/est/cacerts`. It got none; the
      words after the colon say why.
    causes:
      - cause: 'another server or a proxy answers at this address: `pkcs7: …` or `illegal base64 data`'
        check: curl -sk https://HOST:PORT/.well-known/est/cacerts | head -c 80 (must be one long line of letters and digits)
      - cause: the port belongs to something else, such as a router
        check: the `address` under `web`, `bindPoints` in the controller's configuration
      - cause: the controller does not run or cannot be reached
        check: the network error after the colon
    steps:
      - do: See what answers at this address.
        command: curl -sk https://{.host}:{.port}/.well-known/est/cacerts | head -c 80
        machine: your computer
      - do: >-
          If it is not one long line of letters and digits, log in at the address of the controller's API: it is under
          `web`, `bindPoints`, `address` in the controller's configuration.
        command: ziti edge login {.host}:{.port} -u {.username|the user name}
        machine: your computer
      - do: >-
          If the address is right and a proxy is in front of the controller, let it pass TLS through unopened (TCP or
          `passthrough` mode).
        machine: the proxy

  - id: cli-login-certificate-from-elsewhere
    title: The controller's certificate comes from an unknown CA
    category: commands
    severity: error
    program: cli
    attempt: log in
    texts:
      - server supplied certs not trusted by server, unable to continue # ziti/cmd/edge/login.go
    meaning: >-
      The controller sent its CAs, but the certificate that this address shows comes from none of them. The `ziti` program
      stops.
    causes:
      - cause: a proxy or load balancer in front of the controller ends TLS with a certificate of its own
        check: openssl s_client -connect HOST:PORT </dev/null 2>/dev/null | openssl x509 -noout -subject -issuer -dates
      - cause: the API has a certificate of another CA, which is missing in the `ca` file of the controller's identity
        check: the same issuer, asked on the controller's host
      - cause: >-
          the certificate is one that all browsers trust, and the `ziti` program is of release 2.0: it ignores the CAs
          that this computer trusts
        check: ziti version
    steps:
      - do: See who issued the certificate.
        command: openssl s_client -connect {.host}:{.port} </dev/null 2>/dev/null | openssl x509 -noout -subject -issuer -dates
        machine: your computer
      - do: >-
          If a proxy answers, let it pass TLS through unopened (TCP or `passthrough` mode): logins and enrolments by
          certificate need that anyway.
        machine: the proxy
      - do: >-
          If it is a public certificate and your program is of release 2.0, give it the computer's own list of CAs; on Red
          Hat and Fedora that is `/etc/pki/tls/certs/ca-bundle.crt`.
        command: ziti edge login {.host}:{.port} -u {.username|the user name} --ca /etc/ssl/certs/ca-certificates.crt
        machine: your computer
        versions: '>=2.0 <2.1'
      - do: If the certificate is right and you know its CA, give the CA's file to the login.
        command: ziti edge login {.host}:{.port} -u {.username|the user name} --ca {.authority}.pem
        machine: your computer
        danger: Get the CA's file from the administrator who issued the certificate, not from the connection itself.
    beside: 'Known defect: openziti/ziti#3914, fixed in 2.1.0: public certificates are not accepted'

  - id: cli-login-address-not-usable
    title: The controller's address is mistyped
    category: commands
    severity: error
    program: cli
    attempt: log in
    texts:
      - invalid controller URL supplied # ziti/cmd/edge/login.go, from 2.0.0
      - 'invalid controller URL: %s' # ziti/cmd/edge/login.go, until 1.7.2
    meaning: The `ziti` program cannot read the address of the controller that it was given.
    causes:
      - cause: a space, a missing name, or a colon too many
      - cause: the name itself begins with `http`, so `https://` is not put in front of it
        check: such as `httpd.example.com:1280`
    steps:
      - do: Give the address in full, without anything after the port.
        command: ziti edge login https://{.host}:{.port} -u {.username|the user name}
        machine: your computer

  - id: cli-address-with-wrong-ending
    vague: true
    title: The controller has nothing at this address
    category: commands
    severity: warning
    program: cli
    attempt: call the controller's API
    texts:
      - 'error listing %s in Ziti Edge Controller. Status code: 404 Not Found' # ziti/util/rest.go, until 2.0.2
      - 'error listing %s. Status code: 404 Not Found' # ziti/util/rest.go, from 2.0.3
      - The resource requested was not found or is no longer available # foundation/errorz/messages.go
      - The resource requested does not support this HTTP verb # controller/apierror/messages.go
    meaning: The controller answered, but it has nothing at the address that the `ziti` program asked for.
    causes:
      - cause: you logged in with a slash or another path after the port, and that was saved
        check: ziti edge use (the address must end in `/edge/management/v1`)
      - cause: the object with this id does not exist (any more)
        check: the id at the end of the address in the text
      - cause: the `ziti` program is newer than the controller and asks for something that the controller does not have yet
        check: ziti version; ziti edge version
    steps:
      - do: 'See which address is saved: it must end in `/edge/management/v1`.'
        command: ziti edge use
        machine: your computer
      - do: If it does not, log in again with nothing after the port.
        command: ziti edge login {.host}:{.port} -u {.username|the user name}
        machine: your computer
      - do: If it does, compare the releases of the program and the controller, and use a program of the controller's release.
        command: ziti version; ziti edge version
        machine: your computer
    beside: >-
      Known defect: openziti/ziti#3217 (open in August 2026): the login accepts an address with a slash at its end, the
      commands after it fail

  - id: cli-login-refused
    was: [invalid-auth]
    title: The controller refuses the user name or password
    category: commands
    severity: error
    program: cli
    attempt: log in
    vague: true
    texts:
      - 'unable to authenticate to %s. Status code: 401 Unauthorized, Server returned: %s' # ziti/cmd/edge/login.go, until 1.7.2
      - credential submission failed with status 401 # sdk-golang/edge-apis/clients_shared.go, from 2.0.0
      - '[POST /authenticate][401] authenticateUnauthorized' # edge-api, rest_management_api_client, from 2.0.0
      - {text: The authentication request failed, weak: true} # controller/apierror/messages.go; clients repeat it
    meaning: The controller does not accept this login. On purpose it never tells the client why; its own log does.
    causes:
      - cause: the password is wrong, often because the shell changed `$` or `!` in it
        check: log in without `-p` and type it when you are asked
      - cause: nobody has this user name in this network
        check: see whether the address is that of the right controller
      - cause: the identity is locked or disabled, or its auth policy forbids this kind of login
        check: the controller's log names the reason
      - cause: this node of a cluster has no data yet
        check: its log says `the controller has not yet been initialized`
    steps:
      - do: Log in without `-p` and type the password when you are asked.
        command: ziti edge login {.host}:{.port} -u {.username|the user name}
        machine: your computer
      - do: Read the reason in the controller's log.
        command: sudo journalctl -u ziti-controller --since '10 minutes ago'
        machine: the controller's host
      - do: If another administrator can log in, let them set a new password; the command asks for it.
        command: ziti edge update authenticator updb --identity {.name|the name of the identity}
        machine: your computer
        danger: Wherever the old password is still saved, logins fail from then on.
      - do: If nobody can log in any more, stop the controller, copy its database file and add a second administrator to it.
        command: ziti ops db add-debug-admin {.dbfile|the database file} {.username|the user name} {.password}
        machine: the host of the only controller, as the service's user
        danger: >-
          Not in a cluster: its controllers would differ afterwards. Nobody can open new connections until the controller
          runs again. Set the first administrator's password again, then delete the identity `debug-admin`.
    beside: The controller's own log has the reason, and `zlog explain` explains each.

  - id: cli-login-without-password
    title: The login names no user or no password
    category: commands
    severity: warning
    program: cli
    attempt: log in
    texts:
      - username and password fields are required # controller/model/authenticator_mod_updb.go
    meaning: >-
      The controller was asked for a login by password and got no user name or no password. Nothing is wrong with the
      account.
    causes:
      - cause: '`ziti edge login --token` of a release before 1.1.14 asks for such a login, too (openziti/ziti#2207)'
        check: ziti version
      - cause: a script gives an empty variable
        check: echo "$ZITI_USER"
    steps:
      - do: Log in with user name and password.
        command: ziti edge login {.host}:{.port} -u {.username|the user name}
        machine: your computer
      - do: To log in with a token, use a `ziti` program of 1.1.14 or later.
        command: ziti version
        machine: your computer

  - id: cli-login-kind-unknown
    title: The controller does not know this kind of login
    category: commands
    severity: warning
    program: cli
    attempt: log in
    texts:
      - The supplied authentication method is not valid # controller/apierror/messages.go
    meaning: The request for a login names a method that this controller does not have.
    causes:
      - cause: the program is newer than the controller
        check: ziti version; ziti edge version
      - cause: a hand-made request has a misspelt `method`; there are `password`, `cert` and `ext-jwt`
    steps:
      - do: Compare the releases, and use a program of the controller's release.
        command: ziti version; ziti edge version
        machine: your computer

  - id: cli-login-needs-a-terminal
    title: The login needs an answer, and there is no terminal to ask
    category: commands
    severity: warning
    program: cli
    attempt: log in
    texts:
      - Cannot accept certs - no terminal # ziti/cmd/edge/login.go, from 2.0.0
      - username required but not provided # ziti/cmd/edge/login.go, from 2.0.0
      - password required but not provided # ziti/cmd/edge/login.go, from 2.0.0
    meaning: >-
      The `ziti` program runs without a terminal, as in a script, a service or a pipe, and has no value for something that
      it would ask for.
    causes:
      - cause: user name or password are not given
      - cause: the controller's CA is not known on this computer yet
        check: no file for the controller in ~/.config/ziti/certs
    steps:
      - do: >-
          Give everything on the command line, the controller's CA too. The password comes from a variable, so that it is
          not in the script.
        command: ziti edge login {.host}:{.port} -u {.username|the user name} -p "$ZITI_PWD" --ca {.authority}.pem
        machine: the computer of the script
        danger: Other users of that computer can see the password in the list of processes while the command runs.
      - do: In a lab you can use `-y` instead of `--ca`.
        command: ziti edge login {.host}:{.port} -u {.username|the user name} -p "$ZITI_PWD" -y
        machine: the computer of the script
        danger: '`-y` trusts any server that answers at this address, and sends it the password.'

  - id: cli-not-logged-in
    title: The ziti program is not logged in
    category: commands
    severity: warning
    program: cli
    attempt: call the controller's API
    texts:
      - no identities found in CLI config. Please log in using 'ziti edge login' command # ziti/util/identities.go, from 1.1.15
      - no identity '%s' found in CLI config %s. You can select an existing identity using 'ziti edge use <identity_name>' # ziti/util/identities.go, from 1.1.15
    meaning: This user has no saved login for the controller on this computer.
    causes:
      - cause: nobody has logged in here yet, or somebody logged out
      - cause: 'the command runs as another user, with sudo or in a container: logins are saved for each user'
        check: echo $HOME $ZITI_CONFIG_DIR
      - cause: '`-i NAME` or `ziti edge use NAME` names a login that does not exist'
        check: ziti edge use
    steps:
      - do: See which logins are saved for this user.
        command: ziti edge use
        machine: your computer
      - do: Select one of them.
        command: ziti edge use {.name}
        machine: your computer
      - do: If there is none, log in, as the user who runs the commands.
        command: ziti edge login {.host}:{.port} -u {.username|the user name}
        machine: your computer

  - id: cli-session-over
    title: The login has expired, or lacks the rights
    category: commands
    severity: warning
    program: cli
    attempt: call the controller's API
    texts:
      - 'not authorized: your session is invalid or has expired, please run ''ziti edge login'' again' # ziti/util/rest.go, from 2.0.3
      - the cached access token has expired and the refresh token can no longer be used to re-authenticate, please login again # ziti/util/identities.go, from 2.0.3
      - failed to refresh the access token using the cached refresh token, please login again # ziti/util/identities.go, from 2.0.3
      - 'Status code: 401 Unauthorized, Server returned: %s' # ziti/util/rest.go, until 2.0.2
      - {text: The request could not be completed. The session is not authorized or the credentials are invalid, weak: true} # foundation/errorz/messages.go; clients repeat it
    meaning: >-
      The controller does not accept the login that came with this request. It gives the same answer to somebody who is logged
      in but may not do this.
    causes:
      - cause: the login was not used for a while (30 minutes, if nothing else is set), or the controller dropped it
        check: it works after a new login
      - cause: the identity is no administrator
        check: the same answer directly after a new login
    steps:
      - do: Log in again.
        command: ziti edge login {.host}:{.port} -u {.username|the user name}
        machine: your computer
      - do: 'If the same answer comes directly afterwards, the identity lacks the rights: log in as an administrator, or ask one.'

  - id: cli-request-forbidden-on-the-way
    title: Something in front of the controller forbids this
    category: commands
    severity: warning
    program: cli
    attempt: call the controller's API
    texts:
      - 'not authorized: this identity does not have permission to perform this action (403' # ziti/util/rest.go, from 2.0.3
      - 'Status code: 403 Forbidden, Server returned: %s' # ziti/util/rest.go, until 2.0.2
    meaning: >-
      The answer was `403 Forbidden`. The controller itself answers 401 to somebody without rights, so a proxy or firewall in
      front of it most likely refused.
    causes:
      - cause: a proxy, load balancer or web application firewall allows only some addresses or paths
        check: 'the answer''s headers name it: curl -ski https://HOST:PORT/edge/management/v1/version | head -20'
    steps:
      - do: See who answers.
        command: curl -ski https://{.host}:{.port}/edge/management/v1/version | head -20
        machine: your computer
      - do: Go around it, for instance from the controller's own network, or ask its administrator to let you pass.

  - id: cli-login-is-read-only
    title: This login is read-only
    category: commands
    severity: info
    program: cli
    attempt: call the controller's API
    texts:
      - this login is marked read-only, only GET operations are allowed # ziti/util/identities.go
    normal: When the mark should protect you from changes by mistake.
    meaning: >-
      The saved login is marked as read-only on this computer, so the `ziti` program does not send changes. The controller was
      not asked.
    causes:
      - cause: somebody logged in with `--read-only`, or with `--token`, which sets it by itself
        check: ziti edge use
    steps:
      - do: If you really want to change something, log in again without these options.
        command: ziti edge login {.host}:{.port} -u {.username|the user name}
        machine: your computer

  - id: cli-saved-logins-unreadable
    title: The file with the saved logins cannot be used
    category: commands
    severity: warning
    program: cli
    attempt: log in
    texts:
      - error while parsing JSON config file %s # ziti/util/identities.go
      - error while reading config file %s # ziti/util/identities.go
      - error while writing config file %s # ziti/util/identities.go
      - error while statting config file %s # ziti/util/identities.go
      - couldn't get config dir while loading cli configuration # ziti/util/identities.go
      - unable to create config dir %s # ziti/util/identities.go
    meaning: The `ziti` program keeps its logins in `ziti-cli.json` and cannot read or write that file.
    causes:
      - cause: it belongs to another user, often root after a command with sudo
        check: ls -l ~/.config/ziti
      - cause: 'it is damaged: two programs wrote at once, or the disk was full'
        check: jq . ~/.config/ziti/ziti-cli.json
      - cause: an older program reads what a newer one wrote
        check: ziti version
    steps:
      - do: See who owns the file.
        command: ls -l ~/.config/ziti
        machine: your computer
      - do: If it belongs to root, take it back.
        command: sudo chown -R "$USER" ~/.config/ziti
        machine: your computer
      - do: If it is damaged, move it aside and log in again.
        command: mv --backup=numbered ~/.config/ziti/ziti-cli.json ~/.config/ziti/ziti-cli.json.old && ziti edge login {.host}:{.port} -u {.username|the user name}
        machine: your computer
        danger: Logins to other controllers are removed from the list too; the old file still has them.
    beside: On macOS and Windows it is `~/.ziti/ziti-cli.json`; the variable `ZITI_CONFIG_DIR` names another directory.

  - id: cli-saved-authority-missing
    title: The controller's saved CA file is missing
    category: commands
    severity: warning
    program: cli
    attempt: call the controller's API
    texts:
      - could not read session certificates [%s] # ziti/util/identities.go
      - CA cert not found [%s] # ziti/cmd/edge/login.go
    meaning: The saved login names a file with the controller's CA, and the file does not exist or cannot be read.
    causes:
      - cause: it was given with `--ca` and has been moved or deleted since
        check: ls -l FILE, with the path in the text
      - cause: the command runs as another user who may not read it
        check: the same
    steps:
      - do: >-
          Log in again with the file at its new place, or without `--ca`. Then the program asks whether it should save the
          controller's own CA.
        command: ziti edge login {.host}:{.port} -u {.username|the user name} --ca {.authority}.pem
        machine: your computer
        danger: If it asks, answer Y only if you are sure that this is your controller.
