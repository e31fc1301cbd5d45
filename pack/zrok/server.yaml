version: 1

signatures:
  - id: zrok-service-failed-inside
    title: The zrok service failed inside
    category: tunnel
    severity: error
    program: zrok
    attempt: share with zrok
    texts:
      - '%s][500] %sInternalServerError' # zrok/rest_client_zrok
    meaning: >-
      The request reached the zrok service, and the service could not do it because of an error of its own. Nothing is
      wrong on this machine.
    causes:
      - cause: the service has a problem at the moment
        check: its status page, or the administrator of it
      - cause: 'on an instance of your own: zrok''s controller cannot reach its Ziti network or its database'
        check: the log of zrok's controller
    steps:
      - do: Wait some minutes, and try again.
        machine: the computer with zrok
      - do: If you run the service yourself, read the log of its controller of that moment.
        command: sudo journalctl -u zrok2-controller --since '10 minutes ago'
        machine: the host of the zrok service

  - id: zrok-service-data-trouble
    title: zrok's controller cannot work with its data
    category: tunnel
    severity: error
    program: zrok
    attempt: answer a request
    texts:
      - 'error finding %s: %s' # zrok/controller
      - 'error committing %s: %s' # zrok/controller
      - 'error starting transaction: %s' # zrok/controller
      - 'error starting transaction for %s: %s' # zrok/controller
      - 'error getting automation client: %s' # zrok/controller, from 1.1
      - 'error getting edge client: %s' # zrok/controller, until 1.1
    harmless:
      - {times: 3, in: 1h}
    meaning: >-
      The zrok service could not read or write its database, or reach the Ziti network that it is built on. The client's request fails with 500.
    causes:
      - cause: the object does not exist, such as a share that was removed
      - cause: the database is not running, locked or full
      - cause: the Ziti controller is not reachable, or its login in zrok's configuration is wrong
        check: '`ziti:` in the controller''s configuration'
    steps:
      - do: See whether database and Ziti controller run.
        machine: the host of the zrok service
      - do: If both do, look at the words after the last colon of the line.

  - id: zrok-frontend-not-started
    title: zrok cannot open its own port
    category: tunnel
    severity: critical
    program: zrok
    attempt: open a port
    texts:
      - 'unable to create a listener: %s' # zrok/cmd
      - 'no certificate was configured for TLS' # zrok/rest_server_zrok
      - 'the required flag%s specified' # zrok/rest_server_zrok
    meaning: The frontend or controller of zrok could not listen for requests, and ended.
    steps:
      - do: See which program uses the port.
        command: sudo ss -ltnp
        machine: the host of the zrok service
      - do: Correct address or certificates in the configuration, and start it again.
        machine: the host of the zrok service

  - id: zrok-controller-config-version
    title: zrok's controller wants a newer form of its configuration
    category: zrok
    severity: critical
    program: zrok
    attempt: read the configuration
    texts:
      - expecting configuration version '%s', your configuration is version '%s' # zrok/controller/config/config.go
    meaning: >-
      The configuration file says `v:` and a number that this release of zrok's controller does not take. The controller ends at
      once; shares that are open go on, and nobody can log in or share anew.
    causes:
      - cause: zrok was upgraded, and the configuration file is still the old one
      - cause: the file was written for another release, for instance copied from a guide
    steps:
      - do: See which number the file has, and compare the file with the example of your release, `etc/ctrl.yml` in zrok's repository.
        command: grep -n '^v:' {.ctrl|zrok's controller configuration, such as /etc/zrok/ctrl.yml}
        machine: the host of zrok's controller
      - do: Copy the file, change the settings that the example has in another form, set `v:` to the number that the line expects, and start the controller again.
        machine: the host of zrok's controller
        danger: Only another number does not help, settings would be ignored.

  - id: zrok-frontend-config-version
    title: zrok's public frontend wants a newer form of its configuration
    category: zrok
    severity: critical
    program: zrok
    attempt: read the configuration
    texts:
      - invalid configuration version '%s'; expected '%s' # zrok/endpoints/publicProxy/config.go
    meaning: >-
      The frontend's configuration file says `v:` and a number that this release does not take. The frontend does not start, so no
      public share can be reached.
    causes:
      - cause: zrok was upgraded; version 4 of the file, from 1.1.0 on, has another form for logins by OAuth
    steps:
      - do: See which number the file has, and compare it with the example of your release, `etc/frontend.yml` in zrok's repository.
        command: grep -n '^v:' {.frontend|the frontend's configuration, such as /etc/zrok/frontend.yml}
        machine: the host of zrok's frontend
      - do: Copy the file, bring `oauth` into the new form if it is used, set `v:` to the number that the line expects, and start the frontend again.
        machine: the host of zrok's frontend

  - id: zrok-not-bootstrapped
    title: zrok was not set up in this OpenZiti network
    category: zrok
    severity: critical
    program: zrok
    attempt: start a controller
    texts:
      - expected 1 zrok proxy config type, found '%s' # zrok/controller/startup.go
    meaning: >-
      zrok's controller looks for its config type `zrok.proxy.v1` in the OpenZiti network, and does not find it, or finds it more
      than once. It does not start.
    causes:
      - cause: '`zrok admin bootstrap` was never run against this network'
      - cause: the OpenZiti network was built anew, and zrok still has its old data
      - cause: the `ziti` section of the configuration leads to another network
    steps:
      - do: See whether the config type is there, and whether this is the network that you mean.
        command: ziti edge list config-types 'name="zrok.proxy.v1"'
        machine: any machine where you are logged in
      - do: 'If it is missing, set zrok up in this network. From zrok 2.0 on the command is `zrok2`.'
        command: zrok admin bootstrap {.ctrl|zrok's controller configuration}
        machine: the host of zrok's controller
        danger: It creates identities and policies in the network that the configuration names. Shares of another network stay lost.

  - id: zrok-public-frontend-missing
    title: zrok has no public frontend yet
    category: zrok
    severity: warning
    program: zrok
    attempt: start a controller
    texts:
      - missing public frontend for ziti id '%s'; please use # zrok/controller/bootstrap.go
      - found frontend entry for ziti identity '%s'; missing either public name or url template # zrok/controller/bootstrap.go
    normal: At the first `zrok admin bootstrap`, before the frontend has been created.
    meaning: zrok is set up, but it does not know under which address public shares are to be reached. Private shares work.
    steps:
      - do: Create the frontend, with the id that the line names and your own domain. The line has the whole command.
        machine: the host of zrok's controller

  - id: zrok-cannot-use-openziti
    title: zrok's controller cannot work with the OpenZiti network
    category: zrok
    severity: error
    program: zrok
    attempt: call the controller's API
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
    capture: [error]
    meaning: >-
      zrok makes identities, services and policies in an OpenZiti network. The controller there did not do what it was asked. People
      who run `zrok enable` or `zrok share` at that moment get an error 500.
    causes:
      - cause: the user or the password in the `ziti` section of zrok's configuration is wrong, or not an administrator's
        check: '`401` or `UNAUTHORIZED` after the text'
      - cause: '`api_endpoint` is wrong, or the OpenZiti controller is down'
        check: the reason after the text
      - cause: the OpenZiti network was built anew, and what zrok remembers is no longer there
        check: '`404` or `NOT_FOUND` after the text'
    steps:
      - do: Look up which address and user zrok uses. Do not show the password to anybody.
        command: grep -nE 'api_endpoint|username' {.ctrl|zrok's controller configuration, such as /etc/zrok/ctrl.yml}
        machine: the host of zrok's controller
      - do: Try them by hand.
        command: ziti edge login {.api|the api_endpoint} -u {.user|the username}
        machine: the host of zrok's controller

  - id: zrok-frontend-without-identity
    title: zrok's public frontend does not find its identity
    category: zrok
    severity: critical
    program: zrok
    attempt: load an identity
    texts:
      - error getting ziti identity '%s' from environment # zrok/endpoints/publicProxy/http.go
      - error opening identity '%s' from environment # zrok/controller/bootstrap.go
    meaning: The frontend needs the identity `public` that `zrok admin bootstrap` made, and looks for it in the settings of the user who runs it.
    causes:
      - cause: the frontend runs as another user, or in another container, than the one who ran `zrok admin bootstrap`
      - cause: '`zrok admin bootstrap` was not run, or with `--skip-frontend`'
    steps:
      - do: See whether the identity is there, as the user who runs the frontend.
        command: ls -l ~/.zrok2/identities ~/.zrok/identities
        machine: the host of zrok's frontend
      - do: If another user has it, run the frontend as that user, or copy `public.json` to this user's directory.
        machine: the host of zrok's frontend
        danger: The file holds a private key. Nobody but that user may read it.

  - id: zrok-share-asked-for-not-open
    title: Somebody asked for a share that is not open
    category: zrok
    severity: info
    program: zrok
    attempt: share with zrok
    texts:
      - '%s -> service ''%s'' not found' # zrok/endpoints/publicProxy/http.go
      - '%s -> no proxy config for ''%s''' # zrok/endpoints/publicProxy/http.go
    normal: All the time, on a frontend that the internet can see. Visitors and search engines keep old addresses.
    meaning: >-
      A browser asked the public frontend for a share that is closed, or never was. It got a page that says so. If somebody has this
      share open at the moment, the frontend has not heard of it yet, or is not allowed to dial it.
    steps:
      - do: Only if the share is open, look whether it is listed, and open it again if not.
        command: zrok overview
        machine: the computer that shares

  - id: zrok-mail-not-sent
    title: zrok's controller cannot send mail
    category: zrok
    severity: error
    program: zrok
    attempt: answer a request
    texts:
      - error sending verification email for '%s' # zrok/controller/invite.go
      - error sending reset password email for '%s' # zrok/controller/resetPasswordRequest.go
      - "'email' and 'registration' configuration missing; skipping registration email" # zrok/controller/invite.go
    capture: [error]
    meaning: Somebody was invited or asked for a new password, and the mail with the link did not go out. That person waits for it.
    causes:
      - cause: the `email` section of the configuration has a wrong server, port, user or password, or is missing
      - cause: the mail server refuses the sender's address
        check: the reason after the text
    steps:
      - do: Look at the `email` and `registration` sections of the configuration. Correct them and start the controller again.
        machine: the host of zrok's controller
      - do: 'Until then, make accounts by hand.'
        command: zrok admin create account {.email|the e-mail address} {.password|a password}
        machine: the host of zrok's controller

  - id: zrok-login-refused
    title: Somebody gave zrok a wrong password
    category: zrok
    severity: warning
    program: zrok
    attempt: log in with a password
    texts:
      - password mismatch for account '%s' # zrok/controller/login.go
    normal: Now and then. People mistype passwords.
    harmless:
      - {lasts: 5m}
    meaning: A login to zrok's web console was refused because the password does not belong to this account.
    causes:
      - cause: a program keeps an old password
      - cause: somebody is guessing passwords
    steps:
      - do: If it goes on, ask the owner of the account. A new password can be had on the login page.

  - id: zrok-account-limited
    title: An account has reached its limit in zrok
    category: zrok
    severity: warning
    program: zrok
    attempt: share with zrok
    texts:
      - limits error for user '%s' # zrok/controller/enable.go
      - cannot access limited share for '%s' # zrok/controller/access.go
    capture: [error]
    meaning: >-
      The account has as many environments or shares, or has moved as much data, as the `limits` section of the configuration allows.
      What it asked for was refused.
    steps:
      - do: Wait until the period of the limit has passed, or give up shares and environments that are not needed.
        command: zrok overview
        machine: the account's computer
      - do: If the limit is too low, raise it in the `limits` section of the configuration, and start zrok's controller again.
        machine: the host of zrok's controller

  - id: zrok-command-failed
    title: A zrok command failed
    category: zrok
    severity: error
    vague: true
    program: zrok
    attempt: share with zrok
    texts:
      - unable to load configuration '%s' # zrok/cmd/zrok2/accessPublic.go
      - error loading frontend config '%s' # zrok/endpoints/publicProxy/config.go
      - error loading controller config '%s' # zrok/controller/config/config.go
      - unable to create http frontend # zrok/cmd/zrok2/accessPublic.go
      - unable to run http frontend # zrok/cmd/zrok2/accessPublic.go
      - error running http proxy backend # zrok/cmd/zrok2/sharePublic.go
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
    capture: [error]
    meaning: The command ended with an error. The words behind it, in brackets, say why.
    steps:
      - do: Act on the reason in the brackets.
        machine: the computer with zrok

  - id: zrok-frontend-does-not-see-names
    title: zrok's public frontend does not get the name that visitors ask for
    category: zrok
    severity: error
    program: zrok
    attempt: share with zrok
    texts:
      - "-> service '127' not found" # zrok/endpoints/publicProxy/http.go
      - "-> service '192' not found" # zrok/endpoints/publicProxy/http.go
      - "-> service '172' not found" # zrok/endpoints/publicProxy/http.go
      - "-> service '10' not found" # zrok/endpoints/publicProxy/http.go
      - "-> service 'localhost' not found" # zrok/endpoints/publicProxy/http.go
    meaning: >-
      The frontend takes the share's token from the first part of the name that the browser asked for, and got an address instead of a
      name. So it finds no share, and every visitor gets a page that says "not found".
    causes:
      - cause: the web server in front of it asks by its own address and does not pass on the visitor's name (the `Host` header)
      - cause: somebody opened the frontend by its address, to try it
    steps:
      - do: 'Let the web server pass the name on. For nginx: `proxy_set_header Host $host;` in the section of the frontend.'
        machine: the web server in front of zrok
      - do: Ask the frontend for the share by its name.
        command: 'curl -sI -H "Host: {.share|the share token}.{.domain|the domain of the shares}" http://127.0.0.1:8080'
        machine: the host of zrok's frontend

  - id: zrok-backend-mode-not-possible
    title: zrok cannot share in this way
    category: zrok
    severity: error
    program: zrok
    attempt: share with zrok
    texts:
      - invalid backend mode '%s'; expected {%s} # zrok/cmd/zrok2/util.go
      - unexpected backend mode configuration for '%s' # zrok/cmd/zrok2/util.go
      - the '%s' backend mode expects a <target> # zrok/cmd/zrok2/util.go
      - the '%s' backend mode does not expect a <target> # zrok/cmd/zrok2/util.go
      - invalid target for backend mode '%s' # zrok/cmd/zrok2/util.go
      - '--backend-mode cannot be specified when using --share-token' # zrok/cmd/zrok2/sharePrivate.go
    meaning: The option `--backend-mode`, or what is to be shared, does not go together with this command. Nothing was shared.
    causes:
      - cause: '`tcpTunnel`, `udpTunnel`, `socks`: only private shares can be of this kind'
      - cause: the target is missing, or there are two
    steps:
      - do: 'With `tcpTunnel`, `udpTunnel` or `socks`, make a private share. Whoever uses it opens it with `zrok access private`. With zrok 1.x the command is `zrok`.'
        command: zrok2 share private --backend-mode tcpTunnel {.target|the address of the server, such as 127.0.0.1:25565}
        machine: the computer with zrok
      - do: See which ways this command knows.
        command: zrok2 share public --help
        machine: the computer with zrok

  - id: zrok-environment-not-removed
    title: zrok could not remove this computer's environment from its service
    category: zrok
    severity: warning
    program: zrok
    texts:
      - '[POST /disable][401] disableUnauthorized' # zrok, rest_client_zrok
      - '[POST /disable][500] disableInternalServerError' # zrok, rest_client_zrok
      - share cleanup failed (%s); will clean up local environment # zrok/cmd/zrok2/disable.go
    meaning: The settings on this computer may be gone, and the service still lists the environment with its shares.
    causes:
      - cause: '`disableUnauthorized`: the account token is another one now, or the environment was removed in the web console before'
      - cause: '`disableInternalServerError`: the service has a problem'
    steps:
      - do: Remove the environment in zrok's web console, if it is still there.
        machine: the web console
        danger: All shares of that environment end.

  - id: zrok-environment-of-other-release
    title: zrok's settings are of another release
    category: zrok
    severity: error
    program: zrok
    attempt: share with zrok
    texts:
      - got metadata version '%s', expected '%s' # zrok/environment/env_v0_4/root.go
      - no upgrade path available from version '%s' # zrok/environment/env_v0_4/root.go
    meaning: The settings in this user's home directory were written by another release of zrok, which this one does not read.
    causes:
      - cause: two releases of zrok are installed, for instance `zrok` and `zrok2`
        check: which -a zrok zrok2
    steps:
      - do: See which programs there are, and use the one that wrote the settings.
        command: which -a zrok zrok2; ls -d ~/.zrok ~/.zrok2
        machine: the computer with zrok

  - id: zrok-agent-command-failed
    title: zrok's agent did not do what it was asked
    category: zrok
    severity: error
    vague: true
    program: zrok
    attempt: share with zrok
    texts:
      - agent aborted # zrok/cmd/zrok2/agentStart.go
      - error creating agent # zrok/cmd/zrok2/agentStart.go
      - unable to connect to agent # zrok/cmd/zrok2/agentShareHttpHealthcheck.go
      - error checking if agent is running # zrok/cmd/zrok2/util.go
      - error enrolling agent # zrok/cmd/zrok2/agentEnroll.go
      - agent not enrolled; use 'zrok2 agent enroll' to enroll # zrok/cmd/zrok2/agentUnenroll.go
      - agent already enrolled; 'zrok2 agent unenroll' first # zrok/cmd/zrok2/agentEnroll.go
      - error releasing access # zrok/cmd/zrok2/agentReleaseAccess.go
      - error releasing share # zrok/cmd/zrok2/agentReleaseShare.go
      - error performing healthcheck # zrok/cmd/zrok2/agentShareHttpHealthcheck.go
    capture: [error]
    meaning: The agent keeps shares open in the background. The command reached it or not, and ended with an error; the words behind it say why.
    steps:
      - do: See whether the agent runs.
        command: zrok2 agent status
        machine: the computer with zrok
      - do: If it does not, start it.
        command: zrok2 agent start
        machine: the computer with zrok

  - id: zrok-visitor-login-failed
    title: A visitor could not log in to a share
    category: zrok
    severity: warning
    program: zrok
    attempt: log in through an identity provider
    texts:
      - unauthorized email '%s' # zrok/endpoints/dynamicProxy/authOauth.go
      - '%s -> no oauth cfg for ''%s''' # zrok/endpoints/dynamicProxy/authOauth.go
      - '%s -> no auth scheme for ''%s''' # zrok/endpoints/dynamicProxy/http.go
      - missing oauth configuration for access point # zrok/endpoints/dynamicProxy/authOauth.go
      - 'oauth server error: %s' # zrok/endpoints/dynamicProxy/authOauthRouter.go
      - 'error getting user info from google: %s' # zrok/endpoints/dynamicProxy/providerGoogle.go
      - 'unable to refresh tokens: %s' # zrok/endpoints/dynamicProxy/providerOidc.go
      - invalid email address pattern glob '%s' # zrok/endpoints/dynamicProxy/authOauth.go
    capture: [error]
    normal: One visitor who is not on the list.
    harmless:
      - {lasts: 10m}
    meaning: The share asks visitors to log in through Google, GitHub or another provider, and this login did not lead to the share.
    causes:
      - cause: '`unauthorized email`: the share lets in other addresses only'
      - cause: '`no oauth cfg`, `missing oauth configuration`: the frontend has no `oauth` section, or not for this provider'
      - cause: the provider refuses the frontend's client id or secret
    steps:
      - do: See whom the share lets in, and open it again with the right addresses if need be.
        machine: the computer that shares
      - do: If nobody can log in, look at the `oauth` section of the frontend's configuration.
        machine: the host of zrok's frontend

  - id: zrok-visitor-logs-in-again
    title: A visitor of a share had to log in again
    category: zrok
    severity: info
    program: zrok
    texts:
      - 'oauth session expired; re-login' # zrok/endpoints/dynamicProxy/authOauth.go
      - 'token validation failed; restarting auth flow' # zrok/endpoints/dynamicProxy/authOauth.go
      - 'unable to get ''%s'' cookie: %s' # zrok/endpoints/dynamicProxy/authOauth.go
    normal: At every first visit, and when a login has run out.
    meaning: The visitor has no login for this share, or an old one, and was sent to the login page.

  - id: zrok-share-stopped-working
    title: A share of zrok ended with an error
    category: zrok
    severity: error
    program: zrok
    attempt: share with zrok
    texts:
      - 'error running caddy backend: %s' # zrok/cmd/zrok2/sharePrivate.go
      - 'error running drive backend: %s' # zrok/cmd/zrok2/sharePrivate.go
      - 'error running http web backend: %s' # zrok/cmd/zrok2/sharePrivate.go
      - 'error running socks backend: %s' # zrok/cmd/zrok2/sharePrivate.go
      - 'error running tcpTunnel backend: %s' # zrok/cmd/zrok2/sharePrivate.go
      - 'error running udpTunnel backend: %s' # zrok/cmd/zrok2/sharePrivate.go
    capture: [error]
    meaning: The command still runs, and what it shared can no longer be reached. The words behind it say why.
    steps:
      - do: Act on the reason, and start the share again.
        machine: the computer that shares

  - id: zrok-request-not-allowed
    title: zrok's controller refused what somebody asked for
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
      - environment validation failed for '%s' # zrok/controller/unshare.go
      - not accepting invites; attempt from '%s' # zrok/controller/invite.go
      - password not valid for request '%s' # zrok/controller/register.go
      - missing email or password # zrok/controller/login.go
    normal: Whenever people ask for a name that is taken, or for what is not theirs.
    meaning: Somebody got a refusal, and the service is well. Whoever it was has a message of their own.

  - id: zrok-no-traffic-measured
    title: zrok has not measured any traffic of an account yet
    category: zrok
    severity: info
    program: zrok
    texts:
      - 'expected 2 results; got ''0''' # zrok/controller/limits/influxReader.go
      - 'expected 2 results; got ''%s'' (%s)' # zrok/controller/limits/influxReader.go
    normal: For accounts and shares that were not used in the time that a limit counts.
    meaning: The check of the limits found no figures for an account, and counts its traffic as none.
