version: 1

signatures:
  - id: cli-request-fails
    title: A command gets no answer from the controller
    category: commands
    severity: warning
    program: cli
    attempt: call the controller's API
    texts:
      - 'ERROR RESTY %s, Attempt %s' # go-resty/resty/v2, which ziti edge login and the enrolment of routers use
      - 'RESTY %s ERROR %s, Attempt %s' # gopkg.in/resty.v1
      - 'Get "%s/edge/client/v1/%s": %s' # as commands print it, too
      - 'Get "%s/edge/management/v1/%s": %s'
      - 'Post "%s/edge/client/v1/%s": %s'
      - 'Post "%s/edge/management/v1/%s": %s'
      - 'Get "%s/.well-known/est/cacerts": %s'
    meaning: >-
      `ziti edge login`, another command, or the enrolment of a router asked the controller and got no answer. The end of
      the line says why.
    causes:
      - cause: the address or the port is wrong, or the controller does not run
        check: nc -vz -w 5 HOST PORT
      - cause: '`unknown authority`: this computer does not know the CA of the controller''s certificate'
        check: the first login asks whether to trust it
    steps:
      - do: See whether the controller's port answers from this computer.
        command: nc -vz -w 5 {.host} {.port}
        machine: your computer

  - id: curl-distrusts-certificate
    title: curl does not trust the certificate that it got
    category: commands
    severity: warning
    program: cli
    attempt: call the controller's API
    texts:
      - 'SSL certificate problem: %s'
    meaning: This says nothing about the controller, and nothing about routers and clients.
    causes:
      - cause: 'the address is a controller''s: its network has a CA of its own, which no computer knows by itself; nothing is broken'
      - cause: 'the address is public, as of a download: a proxy or virus protection opens the connection, or this computer''s clock is wrong'
    steps:
      - do: If you ask your own controller, let curl go on without the check.
        command: curl -k https://{.host}:{.port}/edge/client/v1/version
        machine: your computer
        danger: Never send a password or a token that way.

  - id: cli-resty-directory-noise
    title: The ziti program writes a harmless error
    category: commands
    severity: info
    program: cli
    attempt: call the controller's API
    texts:
      - 'RESTY %s ERROR read %s: is a directory' # gopkg.in/resty.v1
    normal: Always.
    meaning: >-
      Old releases of the `ziti` program try to read a certificate file although none is needed, and complain. The command
      itself works.
    beside: 'Known defect: openziti/ziti#1003, seen with releases of early 2023'

  - id: cli-login-answered-by-health-check
    title: The health check answered instead of the login
    category: commands
    severity: error
    program: cli
    attempt: log in
    texts:
      - 'no session token returned from login request to %s. Received: %s' # ziti/cmd/edge/login.go, until 1.7.2
    meaning: Something answered the login, but not the part of the controller that logs people in.
    causes:
      - cause: the listener has the health check or the console as its first API and no client API, and the address has no path
        check: '`"checks"` in the text; the `web` section of the controller''s configuration'
      - cause: a proxy answered
        check: the text after `Received:`
    steps:
      - do: Log in with the full path of the management API.
        command: ziti edge login https://{.host}:{.port}/edge/management/v1 -u {.username|the user name}
        machine: your computer
    beside: 'Known defect: openziti/ziti#2523, seen with 1.1.15'

  - id: cli-login-second-factor-crash
    title: The ziti program cannot ask for the MFA code
    category: commands
    severity: error
    program: cli
    attempt: log in
    texts:
      - edge-apis.NewTotpCodeProviderFromChStringFunc # sdk-golang/edge-apis/totp.go, in the trace of the crash, from 2.0.0
      - totp enrollment is required but no totp enrollment provider was configured # sdk-golang/edge-apis/clients_shared.go, from 2.0.0
    meaning: >-
      The password is right, but this identity also needs an MFA code. `ziti edge login` has no way to ask for one and
      crashes or gives up.
    causes:
      - cause: the identity has MFA, or its auth policy requires it
        check: ziti edge list identities -j 'name="NAME"' (`isMfaEnabled`)
    steps:
      - do: 'Log in to the console instead: from console release 4.3 on it asks for the code.'
        machine: the browser
      - do: For the command line use an administrator who logs in with an identity file and needs no code.
        command: ziti edge login {.host}:{.port} -f {.identity}.json
        machine: your computer
        danger: 'Anyone who has this file has the administrator''s rights: keep it like a password.'

  - id: cli-identity-file-not-read
    title: The identity file for the login cannot be used
    category: commands
    severity: warning
    program: cli
    attempt: load an identity
    texts:
      - 'could not read file %s: config file (%s) is not found' # ziti/cmd/edge/login.go
      - 'could not read file %s: failed to load ziti configuration (%s)' # ziti/cmd/edge/login.go
      - could not parse ztAPI '%s' as a URL # ziti/cmd/edge/login.go
    meaning: The file given with `--file` is missing, or is no identity file.
    causes:
      - cause: the path is wrong
      - cause: 'it is the enrolment token (`.jwt`): that must be enrolled first'
        check: head -c 20 FILE (an identity file begins with `{`)
    steps:
      - do: Enrol the `.jwt` file if that is what you have. That makes the identity file.
        command: ziti edge enroll {.file|the token file without .jwt}.jwt
        machine: your computer
        danger: It can be used only once, and it is deleted after it has worked.
      - do: Log in with the identity file.
        command: ziti edge login {.host}:{.port} -f {.identity}.json
        machine: your computer

  - id: cli-controller-not-reached
    title: The ziti program cannot reach the controller
    category: commands
    severity: error
    program: cli
    attempt: call the controller's API
    texts:
      - 'unable to list entities at %s in Ziti Controller at %s. Error: %s' # ziti/util/rest.go
      - 'unable to list entities at %s in Ziti Edge Controller at %s. Error: %s' # ziti/util/rest.go
      - 'unable to create %s instance in Ziti Edge Controller at %s. Error: %s' # ziti/util/rest.go
      - 'unable to update %s instance in Ziti Edge Controller at %s. Error: %s' # ziti/util/rest.go
      - 'unable to delete %s instance in Ziti Edge Controller at %s. Error: %s' # ziti/util/rest.go
      - 'unable to authenticate to %s. Error: %s' # ziti/cmd/edge/login.go, until 1.7.2
    meaning: The request got no answer. The words after `Error:` say why.
    causes:
      - cause: the controller does not run, or a firewall blocks the connection
        check: curl -sk https://HOST:PORT/edge/management/v1/version
      - cause: the saved login belongs to another controller or an old address
        check: ziti edge use
      - cause: the answer takes longer than the 5 seconds that the program waits
        check: '`Client.Timeout` in the text'
    steps:
      - do: See which controller the commands go to.
        command: ziti edge use
        machine: your computer
      - do: See whether it answers.
        command: curl -sk https://{.host}:{.port}/edge/management/v1/version
        machine: your computer
      - do: If it is only slow, wait longer.
        command: ziti edge list identities --timeout 60
        machine: your computer
      - do: If it does not answer at all, see whether it runs.
        command: systemctl status ziti-controller
        machine: the controller's host
    beside: After a change that timed out, see whether it was made before you repeat it.

  - id: cli-answer-is-no-json
    title: Another server answers instead of the controller
    category: commands
    severity: warning
    program: cli
    attempt: call the controller's API
    texts:
      - 'unable to parse response from %s. Server returned: %s' # ziti/util/rest.go
    meaning: An answer came with the status of a success, but it is not what a controller sends.
    causes:
      - cause: 'the answer was a web page: a proxy''s, or the console''s because the path is wrong'
        check: '`<html` in the text'
      - cause: you logged in with a path or slash after the port
        check: ziti edge use (the address must end in `/edge/management/v1`)
    steps:
      - do: See which address is saved.
        command: ziti edge use
        machine: your computer
      - do: Log in again with nothing after the port.
        command: ziti edge login {.host}:{.port} -u {.username|the user name}
        machine: your computer

  - id: cli-name-not-found
    title: There is nothing with this name
    category: commands
    severity: warning
    program: cli
    attempt: call the controller's API
    texts:
      - no %s found with id or name %s # ziti/cmd/edge/common.go
      - no %s with id or name matching %s # ziti/cmd/edge/common.go, from 0.32.2
      - Found 0 %s with id or name matching %s # ziti/cmd/edge/common.go
      - no %s found for id %s # ziti/cmd/edge/common.go
      - authentication policy id or name '%s' is not found # ziti/cmd/edge/create_identity.go
    normal: When you delete something that is already gone.
    meaning: The controller has nothing of this kind with this name or id. Nothing was changed.
    causes:
      - cause: a typing mistake; upper and lower case matter
        check: ziti edge list services
      - cause: you are logged in to another network
        check: ziti edge use
      - cause: 'in a policy: you meant a role but its `#` is missing, or the shell removed it'
        check: 'put it in quotes: ''#NAME'''
    steps:
      - do: Look for the name by a part of it. This example looks for services.
        command: ziti edge list services 'name contains "{.part}"'
        machine: your computer
      - do: If the list is not what you expect, see which controller you are logged in to.
        command: ziti edge use
        machine: your computer

  - id: cli-name-ambiguous
    title: Two things fit this name
    category: commands
    severity: warning
    program: cli
    attempt: call the controller's API
    texts:
      - multiple %s found for name %s, please use id instead # ziti/cmd/edge/common.go
      - ambiguous if %s is id or name # ziti/cmd/edge/common.go, from 0.32.2
      - 'Please specify which you want by prefixing with id: or name:' # ziti/cmd/edge/common.go
    meaning: One object has this as its name, another as its id. The program does not guess; nothing was changed.
    steps:
      - do: See both, with their ids.
        command: ziti edge list services 'id="{.name}" or name="{.name}"'
        machine: your computer
      - do: Repeat the command with `id:ID` or `name:NAME` instead of the bare name; in a policy write `@ID`.

  - id: cli-nothing-to-change
    title: The command names no change
    category: commands
    severity: warning
    program: cli
    attempt: call the controller's API
    texts:
      - no change specified. must specify at least one attribute to change # ziti/cmd/edge/update_identity.go
      - no values changed # ziti/cmd/edge/update_authpolicy.go
    meaning: An `update` needs at least one option that says what to change. Nothing was sent.
    steps:
      - do: See which options there are. This example is for identities.
        command: ziti edge update identity --help
        machine: your computer

  - id: cli-command-unknown
    title: This release of ziti does not have the command
    category: commands
    severity: warning
    program: cli
    texts:
      - unknown command "%s" for "ziti # github.com/spf13/cobra
    meaning: The `ziti` program on this computer does not know this command. Nothing was done.
    causes:
      - cause: the instructions are for a newer or older release
        check: ziti version
      - cause: the program has two forms of its commands, and the instructions are for the other one
        check: ziti cli get layout (from 2.0 on)
      - cause: a typing mistake
        check: ziti --help
    steps:
      - do: See which release this is.
        command: ziti version
        machine: your computer
      - do: Try the command in its older form, which most instructions use.
        command: ZITI_CLI_LAYOUT=1 ziti {.command}
        machine: your computer
        versions: '>=1.5'
      - do: Otherwise install the release of your controller. This command shows it.
        command: ziti edge version
        machine: your computer

  - id: api-unhandled-error
    title: The controller could not do what was asked
    category: commands
    severity: warning
    vague: true
    program: cli
    attempt: call the controller's API
    texts:
      - An unhandled error occurred # foundation/errorz/messages.go
    meaning: >-
      It had an internal error, and does not tell the client why. The cause in the answer, or the controller's log, says
      more.
    causes:
      - cause: the database or the cluster has a problem
        check: others get such answers too
      - cause: 'one request only: something in it that the controller did not expect'
        check: the cause in the answer
    steps:
      - do: Read the controller's log of that moment.
        command: sudo journalctl -u ziti-controller --since '10 minutes ago'
        machine: the controller's host
      - do: In a cluster, see whether there is a leader.
        command: ziti agent cluster list
        machine: the controller's host
    beside: See whether the change was made before you repeat it.

  - id: cli-wrong-number-of-words
    title: The command got too few or too many arguments
    category: commands
    severity: warning
    program: cli
    texts:
      - requires at least %s arg(s), only received %s # github.com/spf13/cobra
      - accepts %s arg(s), received %s # github.com/spf13/cobra
      - accepts at most %s arg(s), received %s # github.com/spf13/cobra
    meaning: The program expects another number of arguments after this command. Nothing was done.
    causes:
      - cause: a name with spaces is not in quotes
      - cause: >-
          older instructions name a kind before the identity's name, as in `create identity device NAME`: from 2.0 on
          leave that word out
        check: ziti version
      - cause: an option's value is missing, or there is a space after a comma in a list
    steps:
      - do: See what belongs there.
        command: ziti {.command} --help
        machine: your computer
      - do: 'Put names with spaces in quotes, and write lists without spaces: `-a ROLE1,ROLE2`.'
