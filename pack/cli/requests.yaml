# Failed API requests from the ziti CLI and curl.
version: 1

signatures:
  - id: cli-request-fails
    title: Request to the controller's API failed
    category: commands
    severity: warning
    program: cli
    operation: call the controller's API
    texts:
      - 'ERROR RESTY %s, Attempt %s' # go-resty/resty/v2, which ziti edge login and router enrollment use
      - 'RESTY %s ERROR %s, Attempt %s' # gopkg.in/resty.v1
      - 'Get "%s/edge/client/v1/%s": %s' # also printed by commands
      - 'Get "%s/edge/management/v1/%s": %s'
      - 'Post "%s/edge/client/v1/%s": %s'
      - 'Post "%s/edge/management/v1/%s": %s'
      - 'Get "%s/.well-known/est/cacerts": %s'
    meaning: The connection failed before the controller's API could respond.
    causes:
      - cause: The controller is down, or the address or port is wrong.
        check: test the address in the error with `nc -vz -w 5`.
        if: {state: connect-fails}
      - id: unknown-authority
        cause: The server's certificate is not from a CA that the CLI uses for this controller.
        check: the first login prompts you to trust the CA.
        if: {text: [unknown authority], state: tls-fails}
    steps:
      - check: Check who issued the certificate.
        command: '@inspect-certificate {.host} {.port}'
        run-on: the host that runs the CLI
        expect: a public CA or your network's CA as the issuer. Any other suggests a proxy.
        for: unknown-authority
      - case: it is a public CA
        repair: Log in with the system's bundle, such as `--ca /etc/ssl/certs/ca-certificates.crt`.
        for: unknown-authority
      - case: it is your own CA
        repair: Get the current CA file from the controller's administrator and log in with `--ca <file>`.
        for: unknown-authority
      - case: a proxy or another server responds
        repair: Correct the address, or exempt it from TLS inspection.
        for: unknown-authority
      - check: Test the connection to the controller's port.
        command: '@test-port {.host} {.port}'
        expect: a successful connection.
        for: connect-fails
      - repair: If that fails, correct the address, start the controller, or restore the path to it.
        for: connect-fails

  - id: curl-distrusts-certificate
    title: curl cannot verify the server's TLS certificate
    category: commands
    severity: warning
    program: cli
    operation: call the controller's API
    texts:
      - 'SSL certificate problem: %s'
    meaning: curl trusts only the system's CAs by default, and it checks the certificate's dates. It sent no request.
    causes:
      - cause: The server is a controller with a private CA, which hosts do not trust by default.
        if: {not-text: [has expired, not yet valid]}
      - cause: >-
          For a public site, such as a download, a proxy or antivirus software is intercepting TLS, or this host's
          clock is wrong.
      - {id: expired, if: {text: [has expired, not yet valid]}}
    steps:
      - case: the server is your own controller
        repair: >-
          Add `--cacert <file>` with a copy of its `identity.ca` file. For a quick test, skip verification with `-k`.
        command: '@curl -k -m 10 https://{.host}:{.port}/edge/client/v1/version'
        warning: never send a password or token with `-k`, because the server is not verified.
        for: not expired
      - case: it is a public site
        repair: Update the `ca-certificates` package, and exempt the site from any TLS inspection.
        for: not expired
      - repair: >-
          If this host's clock is wrong, correct it. Otherwise, ask the server's operator to renew its certificate.
        for: expired

  - id: cli-resty-directory-noise
    title: CLI logs a harmless RESTY "is a directory" error
    category: commands
    severity: info
    program: cli
    operation: call the controller's API
    texts:
      - 'RESTY %s ERROR read %s: is a directory' # gopkg.in/resty.v1
    harmless-note: This message is always harmless.
    meaning: Older CLI versions try to read a certificate file even when none is needed. The command still succeeds.
    see-also: This is a known bug, openziti/ziti#1003, seen in versions from early 2023.

  - id: cli-login-answered-by-health-check
    title: 'CLI login failed: no session token returned'
    category: commands
    severity: error
    program: cli
    operation: authenticate
    texts:
      - 'no session token returned from login request to %s. Received: %s' # ziti/cmd/edge/login.go, until 1.7.2
    meaning: >-
      The login request reached something other than the controller's authentication endpoint, such as its health
      check.
    causes:
      - cause: >-
          The URL has no path, and the listener serves the health check or console as its first API, with no client
          API.
        check: review the controller's `web` configuration.
        confirmed-by: ['"checks"']
      - cause: A proxy responded instead of the controller.
        check: read the response after `Received:`.
    steps:
      - repair: Log in using the full management API path.
        command: ziti edge login https://{.host}:{.port}/edge/management/v1
      - confirm: Confirm that the CLI is logged in.
        command: ziti edge list identities
        expect: a table of identities.
    see-also: This is a known bug, openziti/ziti#2523, seen in 1.1.15.

  - id: cli-login-second-factor-crash
    title: CLI login cannot prompt for an MFA (TOTP) code
    category: commands
    severity: error
    program: cli
    operation: authenticate
    texts:
      - edge-apis.NewTotpCodeProviderFromChStringFunc # sdk-golang/edge-apis/totp.go, in the stack trace, from 2.0.0
      - totp enrollment is required but no totp enrollment provider was configured # sdk-golang/edge-apis/clients_shared.go, from 2.0.0
    meaning: >-
      The credentials were accepted, but the identity also requires MFA. `ziti edge login` cannot prompt for a code, so it
      panics or exits.
    causes:
      - cause: The identity is enrolled in MFA, or its auth policy requires it.
        check: look at `isMfaEnabled` in `ziti edge list identities -j 'name="<name>"'`.
      - {id: totp-enrollment-required, if: {text: [totp enrollment is required]}}
    steps:
      - repair: >-
          To keep using this identity, enroll it in MFA from another client first. The console cannot do this during
          login.
        for: totp-enrollment-required
      - case: to work with MFA
        repair: Use the admin console, which prompts for the code in 4.3 and later.
      - case: to use the CLI
        repair: Log in with the identity file of an administrator that does not require MFA.
        command: ziti edge login {.host}:{.port} -f {.identity}.json
        warning: protect the identity file like a password. Anyone who has it has administrator access.
      - confirm: Confirm that you can log in with the console or the identity file.

  - id: cli-identity-file-not-read
    title: CLI cannot load the identity file
    category: commands
    severity: warning
    program: cli
    operation: load an identity
    texts:
      - 'could not read file %s: config file (%s) is not found' # ziti/cmd/edge/login.go
      - 'could not read file %s: failed to load ziti configuration (%s)' # ziti/cmd/edge/login.go
      - could not parse ztAPI '%s' as a URL # ziti/cmd/edge/login.go
    capture:
      jwtFile: {field: msg, regex: 'could not read file (\S+\.jwt): failed to load'}
    meaning: The file passed with `--file` could not be loaded as an identity.
    causes:
      - cause: The file does not exist at that path, or this user cannot read it.
        confirmed-by: [is not found]
        if: {not-text: [could not parse ztAPI, failed to load ziti configuration]}
      - cause: The file is an enrollment token (`.jwt`) that has not been enrolled yet.
        check: an identity file starts with `{`, and a token with `eyJ`.
        if: {not-text: [could not parse ztAPI]}
      - {id: not-found, if: {text: [is not found]}}
      - id: bad-url
        cause: The controller URL in the file's `ztAPI` or `ztAPIs` is malformed.
        if: {text: [could not parse ztAPI]}
    steps:
      - repair: Correct that URL in the identity file.
        command: '@change-file'
        for: bad-url
      - check: Check the path given to `--file` and the file's permissions.
        for: not-found
      - repair: >-
          If you have a `.jwt` file, enroll it to create the identity file. Enrollment consumes and deletes the token.
        command: ziti edge enroll {jwtFile|the token file}
        warning: this overwrites any `.json` file of the same name, with its private key, so rename that first.
      - repair: Log in with the identity file.
        command: ziti edge login {.host}:{.port} -f {.identity}.json

  - id: cli-controller-not-reached
    title: CLI cannot reach the controller
    category: commands
    severity: error
    program: cli
    operation: call the controller's API
    texts:
      - 'unable to list entities at %s in Ziti Controller at %s. Error: %s' # ziti/util/rest.go
      - 'unable to list entities at %s in Ziti Edge Controller at %s. Error: %s' # ziti/util/rest.go
      - 'unable to create %s instance in Ziti Edge Controller at %s. Error: %s' # ziti/util/rest.go
      - 'unable to update %s instance in Ziti Edge Controller at %s. Error: %s' # ziti/util/rest.go
      - 'unable to delete %s instance in Ziti Edge Controller at %s. Error: %s' # ziti/util/rest.go
      - 'unable to authenticate to %s. Error: %s' # ziti/cmd/edge/login.go, until 1.7.2
    meaning: The request got no response from the address that was given to `ziti edge login`.
    causes:
      - cause: The controller is down or blocked by a firewall.
        check: request the URL in the error with `curl -sSk`.
        if: {state: connect-fails}
      - cause: The saved login points to a different controller or an outdated address.
        check: run `ziti edge use`.
      - cause: The response took longer than the CLI's 5-second timeout.
        confirmed-by: [Client.Timeout]
      - {id: connection-refused, if: {text: [connection refused, no such host, x509]}}
    steps:
      - check: Check which controller the CLI is using.
        command: ziti edge use
        expect: the intended URL in the row of the current login. Otherwise, log in again with `ziti edge login`.
      - check: Test the controller's management API.
        command: '@curl -sSk -m 10 https://{.host}:{.port}/edge/management/v1/version'
        expect: JSON with the version of the controller.
      - repair: If the controller responds slowly, add `--timeout 60` to your command.
        for: not connection-refused
      - check: If there is no response, check that the controller is running.
        command: '@status ziti-controller'
        expect: it is running, in which case a firewall is probably blocking its port. Otherwise, start it.
        run-on: the controller's host
        for: connect-fails
    see-also: A change that timed out may still have been applied, so check before you retry it.

  - id: cli-answer-is-no-json
    title: CLI cannot parse the controller's response
    category: commands
    severity: warning
    program: cli
    operation: call the controller's API
    texts:
      - 'unable to parse response from %s. Server returned: %s' # ziti/util/rest.go
    meaning: The request returned a success status, but the body was not a controller API response.
    causes:
      - cause: A proxy returned a web page, or a wrong path led to the console.
        confirmed-by: [html]
      - cause: The saved login URL has a trailing slash or an extra path.
        check: the URL in `ziti edge use` should end in `/edge/management/v1`.
    steps:
      - check: Check the saved controller URL.
        command: ziti edge use
        expect: the controller's address, followed by `/edge/management/v1` and nothing else.
      - repair: Log in again with only the host and port.
        command: ziti edge login {.host}:{.port}

  - id: cli-name-not-found
    title: No entity found with that name or ID
    category: commands
    severity: warning
    program: cli
    operation: call the controller's API
    texts:
      - no %s found with id or name %s # ziti/cmd/edge/common.go, until 2.0.8
      - no %s with id or name matching %s # ziti/cmd/edge/common.go, from 0.32.2, until 2.0.8
      - Found 0 %s with id or name matching %s # ziti/cmd/edge/common.go, until 2.0.8
      - no %s found for id %s # ziti/cmd/edge/common.go
      - authentication policy id or name '%s' is not found # ziti/cmd/edge/create_identity.go
      - no %s found matching %s # ziti/cmd/api/list.go
    capture:
      entities: {field: msg, regex: '\b(?:no|Found 0) ([a-z-]+s) (?:found|with id)'}
    harmless-note: This is harmless when you delete something that no longer exists.
    meaning: The controller has no matching entity of this type.
    causes:
      - cause: The name is misspelled or has the wrong case.
        check: list the entities, for example with `ziti edge list services`.
      - cause: The CLI is logged in to a different network.
        check: run `ziti edge use`.
      - cause: A policy role attribute has `@`, which names one entity, instead of `#`.
        check: write the role as `'#<name>'`.
    steps:
      - check: Look for a similar name or ID among the entities of that type.
        command: ziti edge list {entities|the entity type} 'true limit none'
        expect: the entity that you meant. Names are case-sensitive.
      - check: >-
          Repeat the command with the listed name, or create the entity first. In a policy, write `#` before an
          attribute and `@` before a name. If the list is another network's, switch with `ziti edge use`.
    samples:
      match: ['{"level":"error","msg":"error: no services found matching wikki"}']

  - id: cli-name-ambiguous
    title: Entity name or ID is ambiguous
    category: commands
    severity: warning
    program: cli
    operation: call the controller's API
    texts:
      - {text: 'multiple %s found for name %s, please use id instead', values: [_, name]} # ziti/cmd/edge/common.go, until 2.0.8
      - {text: 'ambiguous if %s is id or name', values: [name]} # ziti/cmd/edge/common.go, from 0.32.2, until 2.0.8
      - 'Please specify which you want by prefixing with id: or name:' # ziti/cmd/edge/common.go, until 2.0.8
      - {text: 'multiple %s match %s, prefix it with id: or name: to choose', values: [_, name]} # ziti/cmd/api/list.go, from 2.0.9
    meaning: The value matches more than one entity, so the CLI made no change.
    causes:
      - {id: please-use-id, confirmed-by: [please use id instead]}
      - {id: please-use-id-instead, if: {text: [please use id instead]}}
    steps:
      - check: List both matches, as in this example for services.
        command: ziti edge list services 'id="{.name}" or name="{.name}"'
        expect: two rows, one with that ID and one with that name.
        for: please-use-id
      - repair: Retry with `id:<id>` or `name:<name>`. In a policy, use `@<id>`.
        for: not please-use-id-instead
      - repair: Retry with the ID in place of the name.
        for: please-use-id-instead

  - id: cli-nothing-to-change
    title: CLI update specifies no changes
    category: commands
    severity: warning
    program: cli
    operation: call the controller's API
    texts:
      - no change specified. must specify at least one attribute to change # ziti/cmd/edge/update_identity.go
      - no values changed # ziti/cmd/edge/update_authpolicy.go
    meaning: An `update` command needs at least one attribute to change. No update was sent.
    steps:
      - repair: Add the option for the attribute that you want to change. Your command with `--help` lists them.

  - id: cli-command-unknown
    title: Unknown ziti CLI command
    category: commands
    severity: warning
    program: cli
    texts:
      - unknown command "%s" for "ziti%s" # github.com/spf13/cobra
    meaning: The installed CLI does not recognize the command.
    causes:
      - cause: The instructions were written for a different version.
        check: run `ziti version`.
      - cause: The instructions use the other of the CLI's two command layouts.
        check: run `ziti cli get layout` (2.0 and later).
      - cause: The command is misspelled.
        check: run `ziti --help`.
    steps:
      - check: Compare the command's spelling with the list in `ziti --help`.
      - repair: Retry with `ZITI_CLI_LAYOUT=1` set. It selects the original command layout, which most guides use.
        versions: '>=1.5'
      - repair: >-
          If the command is still unknown, compare the CLI's version with the controller's, and install the matching
          CLI.
        command: ziti version; ziti edge version

  - id: cli-flag-unknown
    title: Unknown command-line flag
    category: commands
    severity: warning
    program: cli
    texts:
      - 'unknown flag: --%s' # github.com/spf13/pflag
      - 'Error: unknown flag: --%s' # pasted without its command
      - 'unknown shorthand flag: %s in -%s' # github.com/spf13/pflag
    meaning: The installed version of the command does not have this flag, so it did nothing.
    causes:
      - cause: The flag is misspelled, or belongs to another command.
        check: run the command with `--help`.
      - cause: The instructions were written for a different version.
        check: run `ziti version`.
    steps:
      - check: Run the same command with `--help`, and compare the flag with those that it lists.
      - check: If the flag is from a guide, compare the version that the guide was written for with yours.
        command: ziti version
      - repair: Repeat the command with one of the listed flags.
    samples:
      match:
        - 'Error: unknown flag: --attributes'
        - "Error: unknown shorthand flag: 'z' in -z"
      no-match:
        - 'Error: unknown command "lsit" for "ziti edge"'

  - id: cli-flag-missing
    title: Required command-line flag or value is missing
    category: commands
    severity: warning
    program: cli
    texts:
      - required flag(s) "%s" not set # github.com/spf13/cobra
      - 'flag needs an argument: %s' # github.com/spf13/pflag
    meaning: The command did nothing, because it needs the flag that the error names, with a value.
    steps:
      - check: Run the same command with `--help` to see what the flag takes.
      - repair: Repeat the command with the flag and its value.
      - check: If a guide omits the flag, compare the version that the guide was written for with yours.
        command: ziti version
    samples:
      match:
        - 'Error: required flag(s) "config-file" not set'
        - 'Error: flag needs an argument: --role-attributes'
      no-match:
        - 'Error: unknown flag: --attributes'

  - id: api-unhandled-error
    title: Controller API returned an unhandled error
    category: commands
    severity: warning
    symptom: true
    program: cli
    operation: call the controller's API
    texts:
      - An unhandled error occurred # foundation/errorz/messages.go
    meaning: The request failed with an internal error. The response's cause or the controller's log has the details.
    causes:
      - cause: The database or cluster is unhealthy.
        check: other requests fail the same way.
      - cause: This particular request contains something unexpected.
        check: read the cause in the response.
    steps:
      - investigate: Review the controller's log at the time of the failure.
        command: '@log-recent ziti-controller 10m'
        expect: an error at the time of the attempt. Pass that line to `zlog explain` for its repair.
        run-on: the controller's host
      - check: If the controller is clustered, check that there is a leader.
        command: '@cluster list'
        expect: one row with true in the LEADER column.
        run-on: the controller's host
        if: {text: [leader, leadership, raft, timeout, timed out]} # only a write needs one, and its error says so
    see-also: The change may still have been applied, so check before you retry it.

  - id: cli-wrong-number-of-words
    title: CLI command has the wrong number of arguments
    category: commands
    severity: warning
    program: cli
    texts:
      - requires at least %s arg(s), only received %s # github.com/spf13/cobra
      - accepts %s arg(s), received %s # github.com/spf13/cobra
      - accepts at most %s arg(s), received %s # github.com/spf13/cobra
    meaning: The CLI rejected the command without running it.
    causes:
      - cause: A name that contains spaces is unquoted.
        if: {not-text: [requires at least, received 0]}
      - cause: >-
          The command includes an identity type, as in `create identity device <name>`, which 2.0 and later do not
          accept.
        check: run `ziti version`.
        if: {not-text: [requires at least, received 0]}
      - cause: An option is missing its value, or a list has a space after a comma.
      - id: too-few
        cause: A required argument is missing.
        if: {text: [requires at least, received 0]}
    steps:
      - check: Check the command's usage by repeating it with `--help`.
      - repair: Add the arguments that `--help` lists, and check that no variable in the command is empty.
        for: too-few
      - repair: 'Quote names that contain spaces, and remove spaces from lists: `-a <role1>,<role2>`.'
