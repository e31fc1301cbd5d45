# zrok controller and frontend errors.
version: 1

signatures:
  - id: zrok-service-failed-inside
    title: zrok API returned 500 Internal Server Error
    category: tunnel
    severity: error
    program: zrok
    operation: share with zrok
    texts:
      - '%s][500] %sInternalServerError' # zrok/rest_client_zrok
      - the zrok controller answered '500 internal server error' # zrok/cmd/zrok2/failure.go, after 2.0.4
      - 'unable to create share: %s (status 500)' # a client that does not list the status
      - 'unable to create access: %s (status 500)'
    meaning: The request reached the zrok controller and failed there.
    causes:
      - cause: The zrok instance is having an outage.
        check: consult its status page or administrator.
      - cause: On a self-hosted instance, the zrok controller cannot reach its database or the OpenZiti controller.
        check: read the zrok controller's log.
      - cause: In zrok 2, a closed share grants access to an email address that has no account.
        check: review `--access-grant` or `AccessGrants`.
        if: {not-text: ['/enable]', '/access]', '[GET ', '[DELETE ']}
    steps:
      - investigate: If you run the instance, read the zrok controller's log.
        command: sudo journalctl -u zrok2-controller --since '10 minutes ago'
        expect: an error at the time of the request. Pass that line to `zlog explain` for its repair.
        run-on: the host of the zrok service
      - repair: If someone else runs the instance, wait a few minutes, and contact them if the error persists.

  - id: zrok-record-exists
    title: zrok controller cannot store a record, because one with that key already exists
    category: zrok
    severity: warning # one request fails, and the database works
    program: zrok
    operation: handle a request
    texts: # zrok/controller/store, with the words of PostgreSQL and SQLite
      - 'frontend_mappings insert statement: pq: duplicate key value violates unique constraint %s'
      - 'frontend_mappings insert statement: UNIQUE constraint failed: %s'
    meaning: The database responded, and rejected the new row, so the request failed.
    causes:
      - cause: The name or token is in use.
        check: look for it in the output of `zrok2 overview`.
      - cause: An earlier share with that name left its row behind (openziti/zrok#1268).
        check: no share has the name.
    steps:
      - check: Look for the existing share or name (use `zrok` before 2.0).
        command: zrok2 overview
        run-on: the zrok host
        expect: what the failed request named, if this account holds it.
      - case: it is listed
        repair: Use that one, or release it before you create it again.
      - case: otherwise
        repair: Choose another name. To free this one, ask the instance's operator to delete the leftover row.
    references: ["https://github.com/openziti/zrok/issues/1268"]
    samples:
      match:
        - '{"level":"error","msg":"error binding frontend mapping to frontend ''f1'': error executing frontend_mappings insert statement: pq: duplicate key value violates unique constraint \"frontend_mappings_key\""}'
      no-match:
        - '{"level":"error","msg":"error committing share record: dial tcp 192.0.2.4:5432: connect: connection refused"}'
        - '{"level":"error","msg":"error executing accounts insert statement: UNIQUE constraint failed: accounts.email"}'

  - id: zrok-service-data-trouble
    title: zrok controller hit a database error
    category: tunnel
    severity: error
    program: zrok
    operation: handle a request
    texts:
      - 'error finding %s: %s' # zrok/controller
      - 'error committing %s: %s' # zrok/controller
      - 'error starting transaction: %s' # zrok/controller
      - 'error starting transaction for %s: %s' # zrok/controller
      - error creating share record # zrok/controller/share.go
      - error creating share name mapping # zrok/controller/share.go
    harmless:
      - {times: 3, in: 1h}
      - {when: {msg: in a failed transaction}, after: [zrok-record-exists], within: 2s} # the commit of that request
    meaning: A lookup or write failed, so the request or task that needed it failed.
    causes:
      - cause: The requested record does not exist, such as a deleted share.
        confirmed-by: [no rows in result set]
      - cause: The database is down, locked or full.
      - {id: no-rows-in, if: {text: [no rows in result set]}}
      - id: openziti-lookup
        cause: The lookup was a request to the OpenZiti management API.
        headline: zrok controller could not look up an OpenZiti entity
        if: {text: ['error finding … for deletion:', 'error finding identity by ', 'error finding service by ']}
    steps:
      - repair: Ignore this unless the record should exist; the client asked for one that is not in the database.
        for: no-rows-in
      - check: Check that the database in the `store` section is available and has free disk space.
        run-on: the host of the zrok service
      - repair: >-
          If it is not, start the database server or free space on its volume. Otherwise, look in its log for the error.
      - repair: Restore access to the OpenZiti controller in the `ziti` section, as the error indicates.
        recipe: inner-error
        run-on: the host of the zrok service
        for: openziti-lookup

  - id: zrok-frontend-not-started
    title: zrok controller cannot start its TLS listener
    category: tunnel
    severity: critical
    program: zrok
    operation: listen on a port
    texts:
      - 'no certificate was configured for TLS' # zrok/rest_server_zrok
      - 'the required flag%s specified' # zrok/rest_server_zrok
    meaning: The controller exited because it has no TLS certificate or key.
    steps:
      - repair: >-
          Set `cert_path` and `key_path` in the `tls` section, or remove that section if a proxy terminates TLS. Then
          start the controller.
        command: '@change-config'
        run-on: the host of the zrok service
      - confirm: Confirm that the zrok controller stays up, and that you can log in to its web console.

  # zrok/endpoints/dynamicProxy/http.go logs only the error of ListenAndServe, and "started" in any case.
  - id: zrok-frontend-listener-failed
    title: zrok frontend's listener failed
    category: zrok
    severity: critical
    program: zrok
    operation: listen on a port
    when:
      - {func: '(*httpListener).Start.func', level: [error]}
    unless: [{msg: 'http: Server closed'}]
    capture:
      error: msg
    meaning: The frontend keeps running and logs that its listener started, but serves no public shares.
    steps:
      - repair: Correct `bind_address`, or the certificate and key under `tls`, as the error indicates.
        recipe: inner-error
      - repair: Restart the frontend, which does not retry.
        command: '@restart {.unit|the systemd unit of the frontend, such as zrok2-frontend}'
        run-on: the zrok frontend's host
        warning: restart only the frontend whose listener failed, because a working one drops its visitors.
        for: any
      - confirm: Confirm that a share opens at its public URL.
    samples:
      match:
        - '{"time":"2026-05-03T07:10:04.202Z","level":"ERROR","source":{"function":"github.com/openziti/zrok/v2/endpoints/dynamicProxy.(*httpListener).Start.func1","file":"/__w/zrok/zrok/endpoints/dynamicProxy/http.go","line":317},"msg":"tls: private key does not match public key"}'
      no-match:
        - '{"time":"2026-05-03T07:10:04.201Z","level":"INFO","source":{"function":"github.com/openziti/zrok/v2/endpoints/dynamicProxy.(*httpListener).Start","file":"/__w/zrok/zrok/endpoints/dynamicProxy/http.go","line":320},"msg":"started TLS listener"}'

  - id: zrok-agent-console-not-started
    title: zrok agent cannot open a port for its console
    category: tunnel
    severity: critical
    program: zrok
    operation: listen on a port
    texts:
      - 'unable to create a listener: %s' # zrok/cmd
    meaning: The agent exited because it could not bind any port in its console's range, so its shares are down.
    steps:
      - repair: >-
          Start the agent with a local `--console-address` and free ports in `--console-start-port` to
          `--console-end-port`.
        run-on: the zrok host
    samples:
      match:
        - '{"level":"fatal","msg":"unable to create a listener: no listener found in range"}'

  - id: zrok-controller-config-version
    title: zrok controller configuration version mismatch
    category: zrok
    severity: critical
    program: zrok
    operation: load the configuration
    texts:
      - expecting configuration version '%s', your configuration is version '%s' # zrok/controller/config/config.go
    meaning: >-
      The controller exited because it does not support the file's `v:` value. Logins and new shares fail until it
      starts.
    causes:
      - cause: zrok was upgraded without updating its configuration.
      - cause: The file was written for a different version, for example copied from a guide.
    steps:
      - check: Check the file's version and compare it with `etc/ctrl.yml` for your version in the zrok repository.
        command: grep -n '^v:' {.ctrl|the zrok controller configuration, such as /etc/zrok/ctrl.yml}
        run-on: the zrok controller's host
      - repair: Back up the file, migrate its settings, set `v:` to the expected version and restart the controller.
        command: '@change-config'
        run-on: the zrok controller's host
        warning: do not change only `v:`; settings in the old format would be silently ignored.
      - confirm: Confirm that the zrok controller stays up, and that you can log in to its web console.

  - id: zrok-frontend-config-version
    title: zrok frontend configuration version mismatch
    category: zrok
    severity: critical
    program: zrok
    operation: load the configuration
    texts:
      - invalid configuration version '%s'; expected '%s' # zrok/endpoints/publicProxy/config.go
    capture:
      frontend: {field: text, regex: 'unable to load configuration ''([^'']+)'''}
    meaning: The frontend does not support the file's `v:` value and cannot start, so all public shares are unreachable.
    causes:
      - cause: zrok was upgraded. Version 4 of the file, used in zrok 1.1.0 and later, changes the OAuth settings.
    steps:
      - check: Check the file's version and compare it with `etc/frontend.yml` for your version in the zrok repository.
        command: grep -n '^v:' {frontend|the frontend configuration, such as /etc/zrok/frontend.yml}
        run-on: the zrok frontend's host
      - repair: >-
          Back up the file, migrate any `oauth` section, set `v:` to the expected version and restart the frontend.
        command: '@change-config'
        run-on: the zrok frontend's host
      - confirm: Confirm that a share opens at its public URL.

  - id: zrok-not-bootstrapped
    title: zrok is not bootstrapped in this OpenZiti network
    category: zrok
    severity: critical
    program: zrok
    operation: start a controller
    texts:
      - expected 1 zrok proxy config type, found '%s' # zrok/controller/startup.go
    meaning: The zrok controller cannot start without the `zrok.proxy.v1` config type.
    causes:
      - cause: '`zrok admin bootstrap` has never been run against this network.'
      - cause: The OpenZiti network was rebuilt, but zrok still has its old data.
      - cause: The configuration's `ziti` section points to a different network.
    steps:
      - check: Log in to the network in the configuration's `ziti` section, and look for the config type.
        command: ziti edge list config-types 'name="zrok.proxy.v1"'
        expect: no row. If this is not the network that zrok should use, correct `api_endpoint` instead.
      - repair: If it is missing, bootstrap zrok as the user who runs it (use `zrok2` in 2.0 and later).
        command: zrok admin bootstrap {.ctrl|the zrok controller configuration}
        run-on: the zrok controller's host
      - repair: Start the zrok controller.
        run-on: the zrok controller's host
      - repair: >-
          If the network was rebuilt, recreate the public frontend with the newly logged ID (`zlog rules show
          zrok-public-frontend-missing`), and enable each environment again. Earlier shares are not recovered.
      - confirm: Confirm that a new share opens.

  - id: zrok-public-frontend-missing
    title: zrok has no public frontend configured
    category: zrok
    severity: warning
    program: zrok
    operation: start a controller
    texts:
      - missing public frontend for ziti id '%s'; please use # zrok/controller/bootstrap.go
      - found frontend entry for ziti identity '%s'; missing either public name or url template # zrok/controller/bootstrap.go
    harmless-note: This is expected on the first `zrok admin bootstrap`.
    meaning: Public shares have no URL until a frontend is defined. Private shares work.
    steps:
      - case: you run zrok 1.x or earlier
        repair: >-
          Run `zrok admin create frontend` with the logged ID and your own domain, or `zrok admin update frontend` if
          an entry was found.
        run-on: the zrok controller's host
        warning: check that `zrok status` shows your API endpoint, or the admin token is sent to zrok.io by default.
      - case: you run zrok 2
        repair: Create the frontend, unless an entry was found. For a `dynamicProxy`, add `--dynamic` before `--`.
        command: zrok2 admin create frontend -- {.ziti-id|the logged ID} public
        run-on: the zrok controller's host
        warning: check that `zrok2 status` shows your API endpoint, or the admin token is sent to zrok.io by default.
      - case: you run zrok 2
        repair: Create a namespace that all accounts can use, and map it to the frontend.
        command: |-
          zrok2 admin create namespace --token public --open {.domain|the domain of the shares} &&
          zrok2 admin create namespace-frontend public {.frontend-token|the token of the frontend} --default
        run-on: the zrok controller's host
        warning: these commands also send the admin token to that API endpoint.
      - confirm: Confirm that a new public share gets a URL.

  - id: zrok-cannot-use-openziti
    title: zrok controller's OpenZiti management API request failed
    category: zrok
    severity: error
    program: zrok
    operation: call the controller's API
    texts:
      - error connecting to the ziti edge management api # zrok/controller/bootstrap.go
      - error getting automation client # zrok/controller/startup.go
      - error creating environment identity for user '%s' # zrok/controller/enable.go
      - error enrolling environment identity for user '%s' # zrok/controller/enable.go
      - error creating edge router policy for user '%s' # zrok/controller/enable.go
      - error allocating share resources # zrok/controller/share.go
      - unable to create dial policy for user '%s' # zrok/controller/access.go
      - error ensuring '%s' config type exists # zrok/controller/bootstrap.go
      - error asserting identity '%s' # zrok/controller/bootstrap.go
      - 'error getting automation client: %s' # zrok/controller, from 1.1
      - 'error getting edge client: %s' # zrok/controller, until 1.1
      - error creating agent remoting # zrok/controller/agentEnroll.go
      - error finding config for share # zrok/controller/skipInterstitialGrant.go
    capture: [error]
    meaning: >-
      zrok could not manage its identities, services or policies, so commands such as `zrok enable` and `zrok share`
      fail.
    causes:
      - cause: The credentials in zrok's `ziti` section are wrong or do not belong to an administrator.
        confirmed-by: [401, UNAUTHORIZED]
        if: {not-text: [connection refused, connection reset, timeout, timed out, deadline exceeded, no such host, server misbehaving, unreachable, no route to host, EOF]}
      - cause: The `api_endpoint` is wrong, or the OpenZiti controller is down.
        if: {state: connect-fails}
      - {id: unanswered, if: {text: [connection refused, connection reset, timeout, timed out, deadline exceeded, no such host, server misbehaving, unreachable, no route to host, EOF, 502 Bad, 503 Service, 504 Gateway]}}
      - cause: zrok refers to an entity that does not exist, as after the OpenZiti network is rebuilt.
        confirmed-by: [404, NOT_FOUND, with id '…' not found]
      - {id: not-found, if: {text: [NOT_FOUND, with id '…' not found]}}
    steps:
      - check: Check whether the OpenZiti controller's management API responds.
        command: '@curl -sSk -m 10 https://{.controller|its hostname and port}/edge/management/v1/version'
        expect: its version, within a second.
        run-on: the zrok controller's host
        for: unanswered
      - investigate: Check whether the OpenZiti controller is running, and its load.
        command: |-
          @status ziti-controller;
          @show-cpu-load
        expect: running, with a load below the number of CPUs.
        run-on: the OpenZiti controller's host
        for: unanswered
      - case: the OpenZiti controller is stopped
        repair: Start it.
        for: unanswered
      - case: it is overloaded or slow to respond
        repair: Run zlog on its log, which may show why, and give it more CPUs or a faster disk.
        for: unanswered
      - case: it runs, but zrok's host cannot reach it
        repair: Restore the DNS record or the path to it, or correct `api_endpoint` and restart the zrok controller.
        command: '@change-config'
        for: unanswered
      - check: Look up the endpoint and username that zrok uses, without exposing the password.
        for: not unanswered
        command: grep -nE 'api_endpoint|username' {.ctrl|the zrok controller configuration, such as /etc/zrok/ctrl.yml}
        expect: the management API of the OpenZiti controller, and the name of an administrator.
        run-on: the zrok controller's host
      - check: Test those credentials with the ziti CLI.
        command: ziti edge login {.api|the api_endpoint} -u {.admin|the username in that configuration}
        expect: a token if the credentials are valid.
        run-on: the zrok controller's host
        for: not unanswered
      - repair: If the login fails, correct the `ziti` section, and restart the zrok controller.
        command: '@change-config'
        for: not not-found or unanswered
      - repair: >-
          If the network was rebuilt, bootstrap zrok again (`zrok-not-bootstrapped`) and re-enable each environment.
        for: not-found

  - id: zrok-frontend-without-identity
    title: zrok cannot find the frontend's identity
    category: zrok
    severity: critical
    program: zrok
    operation: load an identity
    texts:
      - error getting ziti identity '%s' from environment # zrok/endpoints/publicProxy/http.go
      - error opening identity '%s' from environment # zrok/controller/bootstrap.go
    meaning: >-
      zrok could not work out the path of its identity file, because it could not determine the user's home directory.
    causes:
      - cause: '`HOME` is not set, as can happen under a service manager or in a container.'
    steps:
      - repair: >-
          Set `HOME` to the home directory of the user who ran `zrok admin bootstrap` or, for a private access, `zrok
          enable`. Then start the process again.
        command: '@change-unit'
        run-on: the zrok host
    see-also: A missing identity file is reported as `error loading config` instead.

  - id: zrok-share-asked-for-not-open
    title: zrok frontend received a request for an unknown share
    category: zrok
    severity: info
    program: zrok
    operation: share with zrok
    texts:
      - '%s -> service ''%s'' not found' # zrok/endpoints/publicProxy/http.go
      - '%s -> no proxy config for ''%s''' # zrok/endpoints/publicProxy/http.go
      - '%s -> no auth scheme for ''%s''' # zrok/endpoints/dynamicProxy/http.go
    harmless-note: This is constant on an internet-facing frontend, because visitors and crawlers keep using old URLs.
    meaning: >-
      The visitor got a not-found page. If the share is active, the frontend has not discovered it yet or is not
      allowed to dial it.
    steps:
      - check: If the share should be active, check that it is listed and recreate it if not.
        command: zrok overview
        run-on: the sharing host

  - id: zrok-mail-not-sent
    title: zrok controller cannot send email
    category: zrok
    severity: error
    program: zrok
    operation: handle a request
    texts:
      - "error sending verification email for '%s'" # zrok/controller/invite.go
      - error sending reset password email for '%s' # zrok/controller/resetPasswordRequest.go
      - "'email' and 'registration' configuration missing; skipping registration email" # zrok/controller/invite.go
    capture: [error]
    meaning: An invitation or password reset message was not sent, so the user never received the link.
    causes:
      - cause: The `email` or `registration` section is missing.
        if: {text: [configuration missing]}
      - cause: The `email` section has the wrong server, port or credentials.
        if: {not-text: [configuration missing]}
      - cause: The mail server rejects the sender address.
      - {id: password-reset, if: {text: [reset password email]}}
    steps:
      - repair: >-
          Correct `host`, `port`, `username`, `password` and `from` in the `email` section, using a STARTTLS port such
          as 587. Set `registration.registration_url_template` if it is missing, and restart the zrok controller.
        command: '@change-config'
        run-on: the zrok controller's host
      - repair: If a user cannot wait, create the account with `ZROK_ADMIN_TOKEN` set (`zrok2` and `ZROK2_` in 2.x).
        command: zrok admin create account {.email|the email address} {.password|a password}
        run-on: the zrok controller's host
        warning: check that `zrok status` shows your API endpoint, or the admin token is sent to zrok.io by default.
        for: not password-reset
      - confirm: Request the email again, and confirm that it arrives.

  - id: zrok-login-refused
    title: 'zrok console login failed: password mismatch'
    category: zrok
    severity: warning
    program: zrok
    operation: authenticate with a password
    texts:
      - password mismatch for account '%s' # zrok/controller/login.go
    harmless-note: Occasional mistyped passwords are expected.
    retried: {}
    meaning: A login or password change used the wrong password for this account.
    causes:
      - cause: An application is using an old password.
      - cause: An attacker is guessing passwords.
    steps:
      - repair: If the failures persist, contact the account's owner, who can reset the password on the login page.
      - confirm: >-
          Confirm that the owner can log in and that the failures stop. If they continue, an application has the old
          password, or someone is guessing it.

  - id: zrok-account-limited
    title: zrok account limit reached
    category: zrok
    severity: warning
    program: zrok
    operation: share with zrok
    texts:
      - limits error for user '%s' # zrok/controller/enable.go
      - cannot access limited share for '%s' # zrok/controller/access.go
    capture: [error]
    meaning: >-
      The zrok controller refuses such requests until the account's usage falls or its limit is raised. For `cannot
      access limited share`, the account is that of the share's owner, not the logged user.
    causes:
      - {id: limits-error, if: {text: [limits error]}}
      - {id: limited-share, if: {text: [limited share]}}
    steps:
      - check: List the account's shares and environments.
        command: zrok overview
        run-on: the account owner's host
        for: any
      - repair: In the zrok web console, delete the environments that are no longer in use.
        warning: deleting an environment removes all of its shares.
        for: limits-error
        risky: true
      - repair: Close unused accesses to the share or, for a bandwidth limit, wait for its period to end.
        for: limited-share
      - repair: >-
          If the limit is too low, raise it in the account's limit class, or in `limits` and restart the controller.
        command: '@change-config'
        run-on: the zrok controller's host
        for: any

  - id: zrok-command-failed
    title: zrok command failed
    category: zrok
    severity: error
    symptom: true
    program: zrok
    operation: share with zrok
    texts:
      - unable to load configuration '%s' # zrok/cmd/zrok2/accessPublic.go
      - error loading frontend config '%s' # zrok/endpoints/publicProxy/config.go
      - error loading controller config '%s' # zrok/controller/config/config.go
      - unable to create http frontend # zrok/cmd/zrok2/accessPublic.go
      - unable to run http frontend # zrok/cmd/zrok2/accessPublic.go
      - unable to create share # zrok/cmd/zrok2/createShare.go
      - unable to create access # zrok/sdk/golang/sdk/access.go
      - 'the zrok service returned an error: %s' # zrok/cmd/zrok2/enable.go
      - error creating share # zrok/cmd/zrok2/sharePublic.go
      - error creating access # zrok/cmd/zrok2/accessPrivate.go
      - unable to start share # zrok/agent/sharePublic.go
      - unable to start access # zrok/agent/accessPrivate.go
      - unable to get server metadata # zrok/cmd/zrok2/invite.go
      - error creating service client # zrok/cmd/zrok2/enable.go
      - error creating zrok api client # zrok/cmd/zrok2/agentEnroll.go
      - there was an error saving the new environment # zrok/cmd/zrok2/enable.go
      - unable to create name # zrok/cmd/zrok2/createName.go
      - controller config validation failed # zrok/cmd/zrok2/controllerValidate.go
      - unable to create private access # zrok/cmd/zrok2/accessPrivate.go
      - error enrolling agent # zrok/cmd/zrok2/agentEnroll.go
    capture: [error]
    meaning: The command exited with an error.
    causes:
      # A request to hosted zrok got no response.
      - {id: hosted, if: {text: ['.zrok.io/api/…": '], not-text: [x509, proxyconnect]}}
    steps:
      - repair: Correct the file, address or option that the error in parentheses names.
        recipe: inner-error
        for: not hosted
      - repair: >-
          If the command works from another network, allow zrok.io in this one's DNS, firewall, proxy or antivirus
          software. Otherwise, wait for zrok's operator to restore the service.
        for: hosted
        risky: true
      - confirm: Confirm that the command now succeeds.

  - id: zrok-frontend-does-not-see-names
    title: zrok frontend is not receiving the original Host header
    category: zrok
    severity: error
    program: zrok
    operation: share with zrok
    texts:
      - "-> service '127' not found" # zrok/endpoints/publicProxy/http.go
      - "-> service '192' not found" # zrok/endpoints/publicProxy/http.go
      - "-> service '172' not found" # zrok/endpoints/publicProxy/http.go
      - "-> service '10' not found" # zrok/endpoints/publicProxy/http.go
      - "-> service 'localhost' not found" # zrok/endpoints/publicProxy/http.go
      - "-> service 'localhost:8080' not found" # zrok/endpoints/publicProxy/http.go
    meaning: >-
      The frontend reads the share token from the hostname, but the request used an IP address or localhost. The
      visitor gets a not-found page.
    causes:
      - cause: The reverse proxy does not forward the visitor's `Host` header.
      - cause: A user opened the frontend directly by its address.
    steps:
      - repair: >-
          Configure the reverse proxy to forward the header, and reload it. For nginx, add `proxy_set_header Host
          $host;` to the frontend's block.
        run-on: the web server in front of zrok
      - confirm: Confirm that a share opens at its public URL.

  - id: zrok-backend-mode-not-possible
    title: Invalid zrok backend mode or target
    category: zrok
    severity: error
    program: zrok
    operation: share with zrok
    texts:
      - invalid backend mode '%s'; expected {%s} # zrok/cmd/zrok2/util.go
      - unexpected backend mode configuration for '%s' # zrok/cmd/zrok2/util.go
      - the '%s' backend mode expects a <target> # zrok/cmd/zrok2/util.go
      - the '%s' backend mode does not expect a <target> # zrok/cmd/zrok2/util.go
      - invalid target for backend mode '%s' # zrok/cmd/zrok2/util.go
      - '--backend-mode cannot be specified when using --share-token' # zrok/cmd/zrok2/sharePrivate.go
    meaning: The `--backend-mode` value and the target are not valid for this command. No share was created.
    causes:
      - id: mode-tcp-tunnel
        cause: The `tcpTunnel`, `udpTunnel` and `socks` modes support only private shares.
        if: {text: ["mode 'tcpTunnel'; expected", "mode 'udpTunnel'; expected", "mode 'socks'; expected"]}
      - cause: The mode is mistyped, or the target is invalid.
        if: {not-text: [when using --share-token]}
      - {id: when-using-share, if: {text: [when using --share-token]}}
      - id: no-target
        cause: This mode needs a target.
        if: {text: [mode expects a]}
      - id: extra-target
        cause: This mode takes no target.
        if: {text: [mode does not expect a]}
    steps:
      - repair: >-
          Repeat your command with `share private` instead of `share public`. Users open the share with `zrok2 access
          private` (`zrok` before 2.0).
        run-on: the zrok host
        for: mode-tcp-tunnel
      - repair: Remove `--backend-mode`; the existing share already has one.
        for: when-using-share
      - repair: Repeat your command with the address or path to share as its last argument.
        for: no-target
      - repair: Repeat your command without the target.
        for: extra-target
      - check: List the backend modes that the command supports, using `private` for a private share.
        command: zrok2 share public --help
        expect: the valid values beside `--backend-mode`. `proxy` takes a port or a URL, and `web` a directory.
        run-on: the zrok host
        for: not when-using-share

  - id: zrok-environment-not-removed
    title: zrok disable could not remove the environment from the server
    category: zrok
    severity: warning
    program: zrok
    texts:
      - '[POST /disable][401] disableUnauthorized' # zrok, rest_client_zrok
      - '[POST /disable][500] disableInternalServerError' # zrok, rest_client_zrok
      - share cleanup failed (%s); will clean up local environment # zrok/cmd/zrok2/disable.go
    meaning: The local environment may have been deleted, while the zrok instance still lists it and its shares.
    causes:
      - cause: The account token was regenerated, or the environment was already deleted in the web console.
        if: {text: [disableUnauthorized]}
      - cause: The zrok controller had an internal error.
        if: {text: [disableInternalServerError]}
    steps:
      - check: Check whether the zrok web console still lists the environment.
      - repair: If it is still listed, delete it there.
        run-on: in the console
        warning: deleting an environment removes all of its shares.
        risky: true
      - confirm: Confirm that the web console no longer lists the environment.

  - id: zrok-environment-of-other-release
    title: zrok environment version mismatch
    category: zrok
    severity: error
    program: zrok
    operation: share with zrok
    texts:
      - got metadata version '%s', expected '%s' # zrok/environment/env_v0_4/root.go
      - no upgrade path available from version '%s' # zrok/environment/env_v0_4/root.go
    meaning: This user's environment was created by a different zrok version, and this version cannot read it.
    causes:
      - cause: The environment directory, `~/.zrok` or `~/.zrok2`, was created by or copied from another major version.
    steps:
      - check: List the installed versions and use the one that created the environment.
        command: which -a zrok zrok2; ls -d ~/.zrok ~/.zrok2
        expect: the programs and their directories. `zrok2` uses ~/.zrok2, and earlier versions use ~/.zrok.
        run-on: the zrok host

  - id: zrok-agent-command-failed
    title: zrok agent command failed
    category: zrok
    severity: error
    symptom: true
    program: zrok
    operation: share with zrok
    texts:
      - agent aborted # zrok/cmd/zrok2/agentStart.go
      - error creating agent # zrok/cmd/zrok2/agentStart.go
      - unable to connect to agent # zrok/cmd/zrok2/agentShareHttpHealthcheck.go
      - error checking if agent is running # zrok/cmd/zrok2/util.go
      - agent not enrolled; use 'zrok2 agent enroll' to enroll # zrok/cmd/zrok2/agentUnenroll.go
      - agent already enrolled; 'zrok2 agent unenroll' first # zrok/cmd/zrok2/agentEnroll.go
      - error releasing access # zrok/cmd/zrok2/agentReleaseAccess.go
      - error releasing share # zrok/cmd/zrok2/agentReleaseShare.go
      - error performing healthcheck # zrok/cmd/zrok2/agentShareHttpHealthcheck.go
    capture: [error]
    meaning: The background agent that manages shares failed to run, was unreachable or returned the logged error.
    causes:
      - {id: agent-not-enrolled, if: {text: [agent not enrolled]}}
      - {id: agent-already-enrolled, if: {text: [agent already enrolled]}}
      - {id: about-enrollment, if: {text: [agent not enrolled, agent already enrolled]}}
      - {id: agent-reported-version, if: {text: [agent reported version]}}
      - id: address-already-in
        cause: The agent exited without restoring any share.
        headline: 'zrok agent exited: its socket file already exists'
        if: {text: [address already in use]}
      - id: unknown-token
        cause: The agent has no share or access with that token.
        if: {text: [agent has no share, agent has no access]}
    steps:
      - repair: Ignore this message; `zrok2 agent unenroll` found no enrollment to remove.
        for: agent-not-enrolled
      - repair: Keep the existing enrollment, or run `zrok2 agent unenroll` before enrolling again.
        for: agent-already-enrolled
      - repair: Repeat the command with a token from `zrok2 agent status` (`zrok` before 2.0).
        for: unknown-token
      - check: Check whether another agent is running (use `zrok` before 2.0).
        command: zrok2 agent status
        expect: an error, if a killed agent left the file behind. If it lists shares, use that agent, and stop here.
        run-on: the zrok host, as the user who runs zrok
        for: address-already-in
      - check: Check whether the agent is running.
        command: zrok2 agent status
        run-on: the zrok host
        for: not about-enrollment or address-already-in
      - repair: Restart the agent with the same zrok version as this command.
        for: agent-reported-version
      - repair: If no agent is running, remove the stale socket file that the error names, and start the agent.
        for: address-already-in
      - repair: If the agent is not running, start it.
        command: zrok2 agent start
        run-on: the zrok host
        for: not about-enrollment or address-already-in

  - id: zrok-visitor-login-failed
    title: zrok share OAuth login failed
    category: zrok
    severity: warning
    program: zrok
    operation: authenticate with an identity provider
    texts:
      - unauthorized email '%s' # zrok/endpoints/dynamicProxy/authOauth.go
      - '%s -> no oauth cfg for ''%s''' # zrok/endpoints/dynamicProxy/authOauth.go
      - missing oauth configuration for access point # zrok/endpoints/dynamicProxy/authOauth.go
      - 'error getting user info from google: %s' # zrok/endpoints/dynamicProxy/providerGoogle.go
      - 'unable to refresh tokens: %s' # zrok/endpoints/dynamicProxy/providerOidc.go
      - invalid email address pattern glob '%s' # zrok/endpoints/dynamicProxy/authOauth.go
    capture: [error]
    harmless-note: This is expected for a visitor whose email address is not allowed.
    retried: {limit: 10m}
    meaning: A visitor could not authenticate to the share through Google, GitHub or another provider.
    causes:
      - id: unauthorized-email
        cause: The visitor's email address is not on the share's allow list.
        if: {text: [unauthorized email]}
      - id: missing-oauth-configuration
        cause: The frontend has no `oauth` section.
        if: {text: [missing oauth configuration]}
      - id: no-oauth-cfg
        cause: The share's own OAuth settings are missing or have an invalid email pattern.
        if: {text: [no oauth cfg, pattern glob]}
      - id: user-info
        cause: The provider was unreachable or rejected the request.
        if: {text: [user info, refresh tokens]}
    steps:
      - check: Review the share's OAuth provider and allowed email addresses, and recreate it if they are wrong.
        run-on: the sharing host
        for: unauthorized-email or no-oauth-cfg
      - repair: >-
          Add an `oauth` section to the frontend's configuration, following `etc/frontend.yml` for your version in the
          zrok repository, and restart the frontend.
        command: '@change-config'
        run-on: the zrok frontend's host
        for: missing-oauth-configuration
      - check: If no visitor can log in, check that the frontend can reach the provider, and review its `oauth` section.
        run-on: the zrok frontend's host
        for: user-info
      - confirm: Open a share that requires OAuth, and confirm that you can log in.

  - id: zrok-oauth-listener-failed
    title: zrok frontend's OAuth listener failed
    category: zrok
    severity: error
    program: zrok
    operation: listen on a port
    texts:
      - 'oauth server error: %s' # zrok/endpoints/dynamicProxy/authOauthRouter.go
    meaning: The frontend keeps running, but visitors cannot log in to shares that require OAuth.
    steps:
      - repair: Free the port, or change `oauth.bind_address` and point `oauth.endpoint_url` or its reverse proxy there.
        command: '@change-config'
        run-on: the zrok frontend's host
      - repair: Restart the frontend, which does not retry automatically.
        run-on: the zrok frontend's host
        warning: restarting drops all connections to public shares through this frontend.
      - confirm: Open a share that requires OAuth, and confirm that you can log in.
    samples:
      match: ['{"level":"error","msg":"oauth server error: listen tcp :8181: bind: address already in use"}']

  - id: zrok-visitor-logs-in-again
    title: zrok share visitor was redirected to log in
    category: zrok
    severity: info
    program: zrok
    texts:
      - 'oauth session expired; re-login' # zrok/endpoints/dynamicProxy/authOauth.go
      - 'token validation failed; restarting auth flow' # zrok/endpoints/dynamicProxy/authOauth.go
      - 'unable to get ''%s'' cookie: %s' # zrok/endpoints/dynamicProxy/authOauth.go
    harmless-note: This is expected on a first visit and whenever a session expires.
    meaning: The visitor's OAuth session was missing, invalid or expired.

  - id: zrok-share-stopped-working
    title: zrok share backend stopped with an error
    category: zrok
    severity: error
    program: zrok
    operation: share with zrok
    texts:
      - 'error running caddy backend: %s' # zrok/cmd/zrok2/sharePrivate.go
      - 'error running drive backend: %s' # zrok/cmd/zrok2/sharePrivate.go
      - 'error running http web backend: %s' # zrok/cmd/zrok2/sharePrivate.go
      - 'error running socks backend: %s' # zrok/cmd/zrok2/sharePrivate.go
      - 'error running tcpTunnel backend: %s' # zrok/cmd/zrok2/sharePrivate.go
      - 'error running udpTunnel backend: %s' # zrok/cmd/zrok2/sharePrivate.go
      - error running http proxy backend # zrok/cmd/zrok2/sharePublic.go
    capture: [error]
    meaning: The command kept running, but the share became unreachable.
    steps:
      - repair: If the error names the share's target or a file, correct that.
        recipe: inner-error
        run-on: the sharing host
      - repair: Stop the `zrok share` command, and run it again.
        for: any
      - confirm: Open the share, and confirm that the backend responds.

  - id: zrok-request-not-allowed
    title: zrok controller rejected a user's request
    category: zrok
    severity: info
    program: zrok
    texts:
      - invalid admin principal # zrok/controller
      - account '%s' is not granted access to namespace '%s' # zrok/controller/createName.go
      - account '%s' does not own name '%s' in namespace '%s' # zrok/controller/deleteName.go
      - user '%s' does not own share '%s' # zrok/controller/updateShare.go
      - requesting account '%s' is not admin of organization '%s' # zrok/controller
      - requested private share token '%s' has invalid unique name # zrok/controller/share.go
      - name '%s' already exists in namespace '%s' # zrok/controller/createName.go
      - name '%s' in namespace '%s' is already in use by another share # zrok/controller/share.go
      - "namespace selection processing failed: name '%s' in namespace '%s' is in use by share '%s'; run 'zrok2 delete share %s' to release it" # zrok/controller/share.go, after 2.0.4
      - environment validation failed for '%s' # zrok/controller/unshare.go
      - not accepting invites; attempt from '%s' # zrok/controller/invite.go
      - password not valid for request '%s' # zrok/controller/register.go
      - missing email or password # zrok/controller/login.go
    harmless-note: This is expected when users request a name that is taken or a resource that they do not own.
    meaning: The controller rejected the request, and the user received an error.

  - id: zrok-no-traffic-measured
    title: zrok has no traffic metrics for an account
    category: zrok
    severity: info
    program: zrok
    texts:
      - 'expected 2 results; got ''0''' # zrok/controller/limits/influxReader.go
      - 'expected 2 results; got ''%s'' (%s)' # zrok/controller/limits/influxReader.go
    harmless-note: A count of 0 is expected for an idle account or share; zrok 0.4.0 and later do not log it.
    meaning: The limits check found no complete traffic data for the period, so it applied no bandwidth limit.
