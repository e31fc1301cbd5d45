# zrok client errors.
version: 1

signatures:
  - id: zrok-enable-refused
    title: 'zrok enable failed: unauthorized'
    category: commands
    severity: error
    program: zrok
    operation: share with zrok
    texts:
      - '[POST /enable][401] enableUnauthorized' # zrok, rest_client_zrok
      - 'the zrok service returned an error: [POST /enable][401] enableUnauthorized' # zrok/cmd/zrok2/enable.go
      - 'the zrok service returned an error: %s(status 401)' # a status that the client does not list
    meaning: The zrok controller refused to create an environment. Nothing was changed locally.
    causes:
      - cause: The account token is mistyped or was regenerated, or the account has reached its environment limit.
        check: review the token and environments in the zrok web console.
      - cause: The account belongs to a different zrok instance.
        check: look at the API endpoint in the error.
    steps:
      - repair: If the instance is self-hosted, set the API endpoint first (`zrok config set` before 2.0).
        command: zrok2 config set apiEndpoint {.apiurl|the URL of the API endpoint}
        run-on: the zrok host
      - check: In the zrok web console, copy the account token, and check whether the environment limit is reached.
      - repair: If the limit is reached, delete unused environments.
        warning: deleting an environment removes all of its shares.
        risky: true
      - repair: Retry with that account token, not a share token.
        command: zrok2 enable {.token|the account token}
        run-on: the zrok host
      - confirm: Confirm that the environment is enabled.
        command: zrok2 status
        expect: an `Environment` table.
        run-on: the zrok host

  - id: zrok-enable-failed
    title: zrok enable failed
    category: commands
    severity: error
    symptom: true
    program: zrok
    operation: share with zrok
    texts:
      - there was a problem enabling your environment! # zrok/cmd/zrok2/enable.go
    meaning: No environment was created, and nothing was changed locally.
    steps:
      - check: Check which API endpoint zrok is using (`zrok status` before 2.0).
        command: zrok2 status
        expect: the instance where you have your account. Otherwise, run `zrok2 config set apiEndpoint <url>`.
        run-on: the zrok host

  - id: zrok-enabled-already
    title: zrok environment is already enabled
    category: commands
    severity: info
    program: zrok
    operation: share with zrok
    texts:
      - you already have an enabled environment # zrok/cmd/zrok2/enable.go
    harmless-note: This is expected when a setup script runs twice.
    meaning: This user already has an environment and can create shares.
    causes:
      - cause: A script or another application ran `enable` again.
      - cause: The environment was deleted in the web console but still exists locally.
        check: shares fail with 401.
    steps:
      - check: Check that the environment works.
        command: zrok2 status; zrok2 overview
        run-on: the zrok host
      - repair: If the zrok instance no longer lists it, disable it locally and enable it again.
        command: zrok2 disable && zrok2 enable {.token|the account token}
        run-on: the zrok host
        warning: this deletes all of the environment's shares and accesses. Have the account token ready first.
        risky: true

  - id: zrok-client-not-accepted
    title: zrok client version check failed
    category: commands
    severity: error
    program: zrok
    operation: share with zrok
    texts:
      - client version error accessing api endpoint '%s' # zrok/environment/env_v0_4/api.go, from 1.0.1
      - does not match any accepted patterns; please visit # zrok/controller/version.go
      - 'expected a ''%s'' version, received: ''%s''' # zrok, 0.4 to 1.0
    meaning: zrok checks its version with the API before it sends a request, and stops if that check fails.
    causes:
      - cause: >-
          The client version does not match the instance. zrok 2 uses `api-v2.zrok.io`, and zrok 1 uses
          `api-v1.zrok.io`.
        check: run `zrok2 version` and `zrok2 status`.
        confirmed-by: [does not match any accepted patterns, 'version, received']
        if: {not-text: [connection refused, connection reset, timeout, timed out, deadline exceeded, no such host, server misbehaving, unreachable, no route to host, EOF, x509, "tls: "]}
      - cause: The connection to the API endpoint failed, so the version itself was never checked.
        confirmed-by: [connection refused, connection reset, i/o timeout, timed out, deadline exceeded]
        if: {not-text: [does not match any accepted patterns, 'version, received']}
      - id: connection-refused
        if: {text: [connection refused, connection reset, timeout, timed out, deadline exceeded, no such host, server misbehaving, unreachable, no route to host, EOF, x509, "tls: "]}
      - {id: does-not-match, if: {text: [does not match any accepted patterns, 'version, received']}}
    steps:
      - check: Check the client version and API endpoint (use `zrok` before 2.0).
        command: zrok2 version; zrok2 status
        expect: the instance where you have your account. Otherwise, run `zrok2 config set apiEndpoint <url>`.
        run-on: the zrok host
        for: not connection-refused
      - repair: >-
          Install the latest client with the instance's major version, from https://github.com/openziti/zrok/releases.
        for: does-not-match
      - check: Check that the API is reachable.
        command: '@curl -sSI -m 10 {.apiurl|the URL of the API endpoint}'
        expect: an HTTP status line. A reset or a timeout means that the API is down or blocked.
        run-on: the zrok host
        for: not does-not-match
      - case: the endpoint is not your instance's
        repair: Correct it with `zrok2 config set apiEndpoint <url>` (`zrok` before 2.0).
        for: not does-not-match
      - case: the API responds here, and rejects this version
        repair: Install the latest client with its major version, from https://github.com/openziti/zrok/releases.
        for: not does-not-match or connection-refused
      - case: the API responds only from another network
        repair: Allow its hostname in this network's firewall, proxy or antivirus software.
        for: not does-not-match
        risky: true
      - case: you run the instance, and this client runs on its server
        repair: Use the local address in the zrok controller's `endpoint` section, such as http://127.0.0.1:18080.
        command: zrok2 config set apiEndpoint {.local-url|that URL}
        run-on: the zrok host
        if: {text: [no route to host, i/o timeout, timed out], not-text: [zrok.io]}
        for: not does-not-match
      - case: you run the instance, and it responds only on its server
        repair: Open the API's port in the server's own firewall, and in its cloud provider's.
        run-on: the zrok controller's host
        warning: open only this port.
        if: {text: [no route to host, i/o timeout, timed out], not-text: [zrok.io]}
        for: not does-not-match
        risky: true
      - case: it responds nowhere
        repair: Start the zrok controller, or contact its operator.
        for: not does-not-match

  - id: zrok-agent-not-running
    title: zrok agent is not running
    category: commands
    severity: warning
    program: zrok
    operation: share with zrok
    texts:
      - error connecting to agent # zrok/cmd/zrok2/agentStatus.go, from 1.0.1
      - error getting agent version # zrok/cmd/zrok2/agentVersion.go, from 1.0.1
    meaning: The command could not connect to the background agent that manages shares.
    causes:
      - cause: The agent was not started, or runs as a different user.
        check: run `ps -ef | grep 'zrok2* agent'`.
    steps:
      - repair: Start the agent as the user who owns the shares, and leave it running (`zrok agent start` before 2.0).
        command: zrok2 agent start
        run-on: the zrok host

  - id: zrok-invitation-refused
    title: zrok invitation request failed
    category: commands
    severity: warning
    program: zrok
    operation: share with zrok
    texts:
      - is not currently accepting new users # zrok/cmd/zrok2/invite.go
      - there was a problem creating an invitation! # zrok/cmd/zrok2/invite.go
    meaning: >-
      The instance is closed to new users, or the request failed, for example because it needs an invite token or went
      to the wrong API endpoint.
    steps:
      - check: Check which instance the request went to.
        command: zrok2 status
        expect: the URL of your instance as `apiEndpoint`.
        run-on: the zrok host
      - case: the endpoint is wrong
        repair: Correct it, and request the invitation again.
        command: zrok2 config set apiEndpoint {.api-endpoint|the URL of the instance}
        run-on: the zrok host
      - case: you run the instance
        repair: Set `ZROK2_ADMIN_TOKEN` and create the account directly.
        command: zrok2 admin create account {.email} {.password}
        run-on: the zrok controller's host
        warning: check that `zrok2 status` shows your API endpoint, or the admin token is sent to zrok.io by default.
      - case: otherwise
        repair: Ask the instance's administrator for an account or an invite token.
      - confirm: Confirm that the new account can log in to the zrok web console.

  - id: zrok-target-not-readable
    title: zrok share target is missing or invalid
    category: commands
    severity: warning
    program: zrok
    operation: share with zrok
    texts:
      - invalid target endpoint URL # zrok/cmd/zrok2/util.go
      - backend mode expects a <target> # zrok/cmd/zrok2/util.go
    meaning: The command's last argument must be the target to share. No share was created.
    steps:
      - case: to share a web server
        repair: Repeat your command with its port or URL, such as `8080`.
        run-on: the zrok host
        warning: a public share is open to anyone who has its URL.
      - case: to share a directory
        repair: Give its path and add `--backend-mode web`.
        run-on: the zrok host
        warning: anyone who can open the share can read every file in the directory.

  - id: zrok-no-terminal
    title: 'zrok exited: its terminal interface cannot open /dev/tty'
    category: commands
    layer: process
    severity: error
    program: zrok
    operation: start zrok
    effect: start-failed
    texts:
      - 'An error occurred (open /dev/tty: no such device or address)'
      - 'An error occurred (could not open a new TTY: open /dev/tty'
    meaning: >-
      zrok was started without a terminal, as under a service manager or in a container, so the share or access ended.
    steps:
      - repair: Add `--headless` to the `zrok share` or `zrok access` command.
      - confirm: Run the command again, and confirm that it logs the address and keeps running.
    samples:
      match:
        - '{"level":"error","msg":"An error occurred (open /dev/tty: no such device or address)"}'
        - '{"level":"error","msg":"An error occurred (could not open a new TTY: open /dev/tty: no such file or directory)"}'

  - id: zrok-starting
    title: zrok began to start a reserved share
    category: process
    severity: info
    program: zrok
    when:
      - {msg: {prefix: "sharing target: '"}} # zrok/cmd/zrok/shareReserved.go, until 1.1.11
    effect: launched
    meaning: This is the first line that `zrok share reserved` logs.
    samples:
      match: ['{"level":"info","msg":"sharing target: ''http://127.0.0.1:3000''","time":"2026-04-02T08:00:00.000Z"}']
      no-match: ['{"level":"info","msg":"using existing backend target: http://127.0.0.1:3000","time":"2026-04-02T08:00:00.000Z"}']

  - id: zrok-start-failed
    title: zrok exited before its share was ready
    category: process
    severity: info
    program: zrok
    texts: # zrok/tui/error.go exits after it prints the label
      - '[ERROR]: unable to create share'
      - '[ERROR]: unable to create private access'
    effect: start-failed
    meaning: The error in parentheses is the reason.
    samples:
      match: ['{"level":"error","msg":"[ERROR]: unable to create share (invalid backend mode)"}']

  - id: zrok-stopping
    title: zrok share was shutting down
    category: process
    severity: info
    program: zrok
    when: # zrok/cmd/zrok2/sharePublic.go and sharePrivate.go; a shutdown without an error is logged at debug level
      - {func: {prefix: 'main.(*share'}, msg: {prefix: "error shutting down '"}}
      - {func: {prefix: 'main.(*share'}, msg: {prefix: "shutting down '"}}
    effect: router-stopping
    meaning: zrok deletes its share and exits.
    samples:
      match:
        - '{"func":"main.(*sharePublicCommand).shutdown","level":"error","msg":"error shutting down ''demo'': EOF","time":"2026-04-02T08:00:00.000Z"}'
        - '{"func":"main.(*sharePublicCommand).shutdown","level":"debug","msg":"shutting down ''demo''","time":"2026-04-02T08:00:00.000Z"}'
      no-match: ['{"func":"main.(*sharePublicCommand).shutdown","level":"debug","msg":"shutdown complete","time":"2026-04-02T08:00:00.000Z"}']

  - id: zrok-started
    title: zrok share or access started
    category: process
    severity: info
    program: zrok
    when: # zrok/cmd/zrok/sharePublic.go, shareReserved.go and accessPrivate.go
      - {msg: {prefix: access your zrok share}}
      - {msg: {prefix: use this command to access your zrok share}}
      - {msg: {prefix: allow other to access your share}}
      - {msg: {prefix: access the zrok share at}}
    effect: router-starting
    meaning: With `--headless`, zrok logs this once, when it is ready for requests.
    samples:
      match:
        - '{"level":"info","msg":"access your zrok share: https://demo.share.example.com","time":"2026-04-02T08:00:00.000Z"}'
        - '{"level":"info","msg":"use this command to access your zrok share: zrok access private demo","time":"2026-04-02T08:00:00.000Z"}'
        - '{"level":"info","msg":"allow other to access your share with the following command: zrok access private demo","time":"2026-04-02T08:00:00.000Z"}'
        - '{"level":"info","msg":"access the zrok share at the following endpoint: http://127.0.0.1:9191","time":"2026-04-02T08:00:00.000Z"}'
      no-match:
        - '{"level":"info","msg":"using existing backend target: http://127.0.0.1:3000","time":"2026-04-02T08:00:00.000Z"}'

  - id: zrok-not-enabled
    title: zrok environment is not enabled
    category: commands
    severity: error
    program: zrok
    operation: share with zrok
    texts:
      - unable to load environment; did you 'zrok2 enable'? # zrok/agent/agent.go, from 2.0.0
      - unable to load environment; did you 'zrok enable'? # zrok/cmd/zrok/accessPrivate.go, until 1.1.11
    meaning: This user has no zrok environment on this host, and cannot create or access shares.
    causes:
      - cause: The environment was never enabled or has been disabled.
      - cause: >-
          zrok is running as a different user, for example under systemd or sudo, and looks in that user's home
          directory.
        check: run `ls ~/.zrok2 ~/.zrok`.
    steps:
      - check: Check whether this user has a zrok environment directory.
        command: ls -d ~/.zrok2 ~/.zrok
        expect: neither exists, or only that of another major version.
        run-on: the zrok host, as the user who runs zrok
      - case: you enabled zrok as another user, with another HOME or with another major version
        repair: Run it in the same way, for example with `User=` and `Environment=HOME=` in its unit.
        command: '@change-unit'
      - case: otherwise
        repair: >-
          Enable zrok as this user, with the account token from the web console (`zrok enable <token>` before 2.0).
        command: zrok2 enable {.token|the account token}
        run-on: the zrok host

  - id: zrok-home-not-set
    title: 'zrok exited: HOME is not set'
    category: commands
    layer: process
    severity: error
    program: zrok
    operation: start zrok
    effect: start-failed
    texts: # Go's os.UserHomeDir, in zrok/environment/env_v0_4/dirs.go
      - error loading environment ($HOME is not defined)
      - error loading root ($HOME is not defined)
      - error loading zrokdir ($HOME is not defined)
      - unable to load environment ($HOME is not defined)
    meaning: >-
      zrok keeps its environment in the user's home directory. systemd sets HOME only for a unit that has `User=`.
    steps:
      - repair: >-
          Run zrok as the user who ran `zrok enable`. In its unit, set `User=` under `[Service]`. Elsewhere, set HOME to
          that user's home directory.
        command: '@edit-unit {.unit|the systemd unit that runs zrok}'
        run-on: the zrok host
      - confirm: Start zrok again, and confirm that it keeps running.
    samples:
      match:
        - '{"level":"error","msg":"[ERROR]: error loading environment ($HOME is not defined)"}'
        - '{"level":"error","msg":"[ERROR]: error loading zrokdir ($HOME is not defined)"}'
        - '{"level":"error","msg":"[ERROR]: unable to load environment ($HOME is not defined)"}'
      no-match: ['{"level":"error","msg":"[ERROR]: error loading environment (permission denied)"}']

  - id: zrok-service-refused
    title: zrok controller rejected the request
    category: commands
    severity: error
    program: zrok
    operation: share with zrok
    texts:
      - retrying will not change the answer # zrok/cmd/zrok2/failure.go, after 2.0.4
      - the zrok controller answered '400 bad request' # zrok/cmd/zrok2/failure.go
      - the zrok controller answered '401 unauthorized' # zrok/cmd/zrok2/failure.go
      - the zrok controller answered '404 not found' # zrok/cmd/zrok2/failure.go
      - the zrok controller answered '409 conflict' # zrok/cmd/zrok2/failure.go
      - the zrok controller answered '422 unprocessable entity' # zrok/cmd/zrok2/failure.go
      - '[POST /share][422] shareUnprocessableEntity' # zrok/rest_client_zrok
      - '[POST /access][401] accessUnauthorized' # zrok/rest_client_zrok
      - '[POST /access][404] accessNotFound' # zrok/rest_client_zrok
      - '[POST /share][401] shareUnauthorized' # zrok/rest_client_zrok
      - '[POST /share][409] shareConflict' # zrok/rest_client_zrok
      - '[DELETE /unshare][404] unshareNotFound' # zrok/rest_client_zrok
      # A client that does not list the status prints it in the words of go-openapi.
      - 'unable to create share: %s (status 401)'
      - 'unable to create share: %s (status 409)'
      - 'unable to create share: %s (status 422)'
      - 'unable to create access: %s (status 401)'
      - 'unable to create access: %s (status 404)'
    capture: [error]
    meaning: The zrok controller received the request, and responded with an error.
    causes:
      - id: instance-older
        cause: >-
          The request has a value that the instance does not accept, such as an invalid unique name or a newer backend
          mode.
        check: run `zrok2 version`.
        if: {text: ['[422]', 422 unprocessable, status 422]}
      - id: unauthorized
        cause: >-
          Status 401 means that the account token or the environment was not accepted, or that the account has reached
          a limit.
        check: run `zrok2 overview`.
        if: {text: ['[401]', Unauthorized, status 401]}
      - id: access-unauthorized
        cause: >-
          This account or environment is not authorized to access the share. A closed share requires an access grant.
        check: ask the share's owner.
        if: {text: [accessUnauthorized, create access…status 401]}
      - id: name-conflict
        cause: The name is taken or invalid or, in 2.x, the name or its namespace does not exist.
        if: {text: ['[409]', Conflict, status 409]}
      - id: access-not-found
        cause: The share token does not exist, or the share has exceeded a limit.
        if: {text: [accessNotFound, create access…status 404]}
      - cause: The share was already deleted, or belongs to a different environment.
        if: {text: [unshareNotFound]}
      - cause: The share, name or environment in the request does not exist, or belongs to a different account.
        if: {text: [404 not found]}
    steps:
      - repair: If you set `--unique-name`, use 4 to 32 lowercase letters and digits, with no profanity.
        for: instance-older
      - check: Check the client version (`zrok version` before 2.0), and use one that matches the instance.
        command: zrok2 version
        run-on: the zrok host
        for: instance-older
      - repair: Ask the share's owner to grant your account access (`zrok modify share` before 2.0).
        command: zrok2 modify share {.share|the share token} --add-access-grant {.your-email|your email address}
        run-on: the share owner's host
        for: access-unauthorized
        risky: true
      - repair: If the name is taken or invalid, choose another. If it does not exist, run `zrok2 create name` first.
        for: name-conflict
      - check: Confirm the share token with the share's owner, and that the share is still running.
        for: access-not-found
      - check: Check that this environment is still listed (use `zrok` for `zrok2` before 2.0).
        command: zrok2 overview
        expect: this host among the environments. Another 401 means that the account token is no longer valid.
        run-on: the zrok host
        for: unauthorized
      - case: the account token was regenerated
        repair: Switch to the current token from the web console.
        command: zrok2 rebase accountToken {.token|the account token}
        run-on: the zrok host
        for: unauthorized
      - case: the environment is not listed
        repair: Enable it again, with the account token from the web console.
        command: zrok2 disable && zrok2 enable {.token|the account token}
        run-on: the zrok host
        warning: >-
          this deletes all of the environment's shares and accesses, on the server too. Have the account token ready
          first.
        for: unauthorized
        risky: true
      - case: the account has reached a limit
        repair: Delete unused shares in the web console.
        for: unauthorized
        risky: true
      - check: Check the API endpoint, the environment and its shares (use `zrok` before 2.0).
        command: zrok2 status; zrok2 overview
        expect: what your command names, under this environment. If another environment has it, run the command there.
        run-on: the zrok host
        for: not unauthorized

  - id: zrok-name-in-use
    title: zrok name is in use by another share
    category: commands
    severity: error
    program: zrok
    operation: share with zrok
    texts: # the controller logs the same words; see zrok-request-not-allowed
      - name '%s' in namespace '%s' is in use by share '%s'; run 'zrok2 delete share %s' to release it # zrok/controller, after 2.0.4
      - unable to create share (name '%s' in namespace '%s' is already in use by another share) # zrok/cmd/zrok2/failure.go
      - shareConflict "name '%s' in namespace '%s' is already in use by another share # zrok/rest_client_zrok
    unless:
      - {func: controller.}
    capture:
      name: {field: text, regex: 'name ''([^'']+)'' in namespace'}
      share: {field: text, regex: "in use by share '([^']+)'"}
    meaning: A name can belong to only one share at a time, so this request for {name|the name} failed.
    causes:
      - cause: An earlier zrok process was killed or lost its connection, and did not delete its share.
        check: '`zrok2 list shares` shows the share, but no zrok process is serving it.'
      - cause: The share is still running, in a container, on another host, or under an agent that has saved it twice.
        check: run `zrok2 agent status`.
    steps:
      - check: Check whether the agent has saved this share twice.
        command: zrok2 agent status
        expect: one row that is active with this name, and one that retries with a token such as `err_…`, if it has.
        run-on: the zrok host
        if: {text: [failed to restart]}
      - repair: If it has, the share works. Release the duplicate entry, and stop here.
        command: zrok2 agent release share {.failed-token|the token that starts with err_}
        run-on: the zrok host
        if: {text: [failed to restart]}
      - check: Find the share that holds the name, and its environment.
        command: zrok2 list names; zrok2 list shares
        expect: a share token beside the name. The share is stale if no zrok process in its environment serves it.
        run-on: the zrok host
      - case: that share is stale
        repair: Delete it from the environment that created it.
        command: zrok2 delete share {share|the share token}
        run-on: the zrok host
        warning: if the share is running, its visitors lose access.
        risky: true
      - case: it is in use or cannot be deleted
        repair: Use a different name, or ask the instance's operator to release this one.
    samples:
      match:
        - '{"level":"error","msg":"unable to create share (name ''shop'' in namespace ''public'' is in use by share ''a1b2c3''; run ''zrok2 delete share a1b2c3'' to release it)"}'
        - '{"level":"error","msg":"unable to create share (name ''shop'' in namespace ''public'' is already in use by another share); retrying will not change the answer"}'
      no-match:
        - '{"level":"error","msg":"namespace selection processing failed: name ''shop'' in namespace ''public'' is already in use by another share"}'

  - id: zrok-name-unusable
    title: zrok name does not exist or is not available to this account
    category: commands
    severity: error
    program: zrok
    operation: share with zrok
    texts: # zrok/controller/share.go, as the client prints them
      - unable to create share (%sname '%s' not found in namespace '%s'
      - unable to create share (%serror finding name '%s' in namespace '%s'
      - unable to create share (%serror finding namespace with token '%s'
      - unable to create share (%suser '%s' does not own name '%s' in namespace '%s'
      - unable to create share (%saccount '%s' is not granted access to namespace '%s'
      - '[409] shareConflict "name ''%s'' not found in namespace ''%s'''
      - '[409] shareConflict "error finding name ''%s'' in namespace ''%s'''
      - '[409] shareConflict "error finding namespace with token ''%s'''
      - '[409] shareConflict "user ''%s'' does not own name ''%s'' in namespace ''%s'''
      - '[409] shareConflict "account ''%s'' is not granted access to namespace ''%s'''
    capture:
      name: {field: text, regex: "name '([^']+)'"}
      namespace: {field: text, regex: 'in namespace ''([^'']+)'''}
    meaning: In zrok 2, an account must create a name, in a namespace that it has access to, before a share can use it.
    causes:
      - id: no-namespace
        cause: The namespace does not exist, or this account has no grant for it.
        if: {text: [error finding namespace, not granted access]}
    steps:
      - check: List the account's names and namespaces, and compare them with the command's `-n` option.
        command: zrok2 list names; zrok2 list namespaces
        run-on: the zrok host
      - repair: If the name is not listed, create it. If another account owns it, choose a different name.
        command: zrok2 create name -n {namespace|the namespace} {name|the name}
        run-on: the zrok host
        for: not no-namespace
      - repair: >-
          Use a namespace from `zrok2 list namespaces`, as in `-n public:NAME`, or ask the instance's operator for a
          grant.
        for: no-namespace
    samples:
      match:
        - '[ERROR]: unable to create share (unable to create share: [POST /share][409] shareConflict "error finding namespace with token ''shop'': sql: no rows in result set")'
        - '{"level":"error","msg":"unable to create share (name ''shop'' not found in namespace ''public''); retrying will not change the answer"}'

  - id: zrok-name-limit-reached
    title: zrok account has reached its limit of reserved names
    category: commands
    severity: error
    program: zrok
    operation: share with zrok
    texts:
      - names limit reached; cannot reserve additional names # zrok/controller/createShareName.go, updateShareName.go
    meaning: The zrok controller rejects every further reservation, so choosing a different name does not help.
    steps:
      - check: List the account's names.
        command: zrok2 list names
        run-on: the zrok host
      - case: you no longer need one of the reserved names
        repair: Delete it.
        command: zrok2 delete name -n {.namespace-token|the namespace} {.unused-name|the name to release}
        run-on: the zrok host
        warning: its URL stops working, and another account can then reserve the name.
        risky: true
      - case: otherwise
        repair: Ask the instance's operator to raise the limit.
    samples:
      match:
        - '{"level":"error","msg":"unable to create name (names limit reached; cannot reserve additional names)"}'

  - id: zrok-service-busy
    title: zrok service is busy or is rate limiting this client
    category: commands
    severity: error
    program: zrok
    operation: share with zrok
    texts:
      - the zrok service is busy, retry in %s second # zrok/cmd/zrok2/failure.go, after 2.0.4
      - the zrok service is busy, retry in %s seconds # zrok/cmd/zrok2/failure.go
      - the zrok service is busy, retry shortly # zrok/cmd/zrok2/failure.go
    meaning: The zrok controller responded with status 429 or 503, and the command exited. A later attempt may succeed.
    causes:
      - cause: A supervisor or script restarts the command too quickly, which keeps the rate limit in effect.
        check: the same error repeats every few seconds.
      - cause: The zrok instance is overloaded or is being restarted.
    steps:
      - repair: >-
          If a supervisor or script keeps restarting the command, stop it. Delay each restart by a minute, or let
          `zrok2 agent` run the share.
      - repair: Wait at least as long as the message says, or a minute.
      - confirm: >-
          Repeat the command, and confirm that it succeeds. If the error persists, contact the instance's operator.
    samples:
      match: ['{"level":"error","msg":"unable to create share (the zrok service is busy, retry in 7 seconds)"}']

  - id: zrok-controller-unreachable
    title: zrok cannot reach the zrok controller
    category: commands
    severity: error
    program: zrok
    operation: share with zrok
    texts:
      - 'unable to reach the zrok controller: %s' # zrok/cmd/zrok2/failure.go, after 2.0.4
      - '"https://api-v2.zrok.io/api/v2/%s": %s' # Go's net/http, for a request to hosted zrok that got no response
      - '"https://api-v1.zrok.io/api/v1/%s": %s'
      - '"https://api.zrok.io/api/v1/%s": %s'
    capture: [error]
    meaning: The request got no response, and the command exited.
    causes:
      - cause: The instance is down, the API endpoint is wrong, or this network blocks the connection.
        if: {text: [connection refused, connection reset, i/o timeout, timed out, deadline exceeded]}
    steps:
      - check: Check which API endpoint zrok is using (`zrok status` before 2.0).
        command: zrok2 status
        expect: the instance where you have your account.
        run-on: the zrok host
      - check: Request that endpoint from another network.
        command: '@curl -sSI -m 10 {.apiurl|the URL of the API endpoint}'
        expect: an HTTP status line if the instance is up.
      - case: the endpoint is not your instance's
        repair: Correct it with `zrok2 config set apiEndpoint <url>`.
      - case: the API responds there
        repair: Allow its hostname in this network's firewall, proxy or antivirus software.
        risky: true
      - case: you run the instance, and this client runs on its server
        repair: Use the local address in the zrok controller's `endpoint` section, such as http://127.0.0.1:18080.
        command: zrok2 config set apiEndpoint {.local-url|that URL}
        run-on: the zrok host
        if: {text: [no route to host, i/o timeout, timed out], not-text: [zrok.io]}
      - case: you run the instance, and it responds only on its server
        repair: Open the API's port in the server's own firewall, and in its cloud provider's.
        run-on: the zrok controller's host
        warning: open only this port.
        if: {text: [no route to host, i/o timeout, timed out], not-text: [zrok.io]}
        risky: true
      - case: otherwise
        repair: Start the zrok controller if you run the instance, or else contact its operator.
    samples:
      match:
        - '{"level":"error","msg":"unable to create share (unable to reach the zrok controller: dial tcp 192.0.2.8:443: i/o timeout)"}'
        - '{"level":"error","msg":"Get \"https://api-v2.zrok.io/api/v2/detail/account\": context deadline exceeded"}'
      no-match:
        - '{"level":"error","msg":"Get \"https://docs.zrok.io/\": context deadline exceeded"}'

  - id: zrok-nothing-to-disable
    title: zrok had no environment to disable
    category: commands
    severity: info
    program: zrok
    texts:
      - no environment found; nothing to disable! # zrok/cmd/zrok2/disable.go
    harmless-note: This is expected when a setup script runs `zrok disable` before `zrok enable`.
    meaning: This user has no zrok environment on this host, so nothing was changed.
    samples:
      match: ['{"level":"error","msg":"no environment found; nothing to disable!"}']

  - id: zrok-reserved-share-missing
    title: 'zrok exited: the reserved share does not exist'
    category: commands
    layer: process
    severity: error
    program: zrok
    operation: look up a reserved zrok share
    effect: start-failed
    texts:
      - 'unable to retrieve reserved share ([GET /detail/share/{shareToken}][404] getShareDetailNotFound' # zrok/cmd/zrok/shareReserved.go, until 1.1.11
    meaning: This account has no share with the token that was given to `zrok share reserved`.
    causes:
      - cause: The token is mistyped, or the share was released.
        check: run `zrok overview`.
      - cause: The share belongs to another account.
    steps:
      - check: List the account's shares, and compare their tokens with the one in the command.
        command: zrok overview
        run-on: the zrok host
      - repair: >-
          If the share is not listed, run `zrok reserve <public|private> <target>`, and use the token that it prints.
        run-on: the zrok host
    samples:
      match: ['{"level":"error","msg":"unable to retrieve reserved share ([GET /detail/share/{shareToken}][404] getShareDetailNotFound)"}']

  - id: zrok-share-without-frontend
    title: 'zrok share creation failed: frontend or account not found'
    category: tunnel
    severity: error
    program: zrok
    operation: share with zrok
    texts:
      - '[POST /share][404] shareNotFound' # zrok/rest_client_zrok/share (v1.1.11), until 1.1.11
      - 'unable to create share: %s (status 404)' # a client that does not list the status
    capture: [error]
    meaning: >-
      Despite its name, `shareNotFound` means that the request refers to something that does not exist, usually a
      frontend.
    causes:
      - cause: A public share names no frontend, as when an SDK application leaves `Frontends` empty.
        check: review the application's share request.
      - cause: The frontend does not exist on this instance or is not available to this account.
        check: run `zrok overview public-frontends`.
      - cause: A closed share grants access to an email address that has no account.
        check: review `--access-grant` or `AccessGrants`.
    steps:
      - case: the share is public and names no valid frontend
        repair: >-
          Name one with `--frontend <name>`, or `Frontends: []string{"<name>"}` in the SDK. The hosted service's is
          `public`, and `zrok overview public-frontends` lists yours.
      - case: the share is closed
        repair: Correct the email addresses in its access grants.

  - id: zrok-compose-file-missing
    title: 'zrok container exited: a bind-mounted file is missing'
    category: tunnel
    severity: critical
    program: zrok
    operation: share with zrok
    texts:
      - 'line %s: source: %s: is a directory' # zrok/docker/compose/zrok2-instance/entrypoint-init.bash, from 2.0.0
    capture:
      script: {field: msg, regex: 'source: (?:\S*/)?([^/\s:]+): is a directory'}
    meaning: >-
      The startup script needs {script|a file} from the Docker host. That file does not exist, so Docker mounted an
      empty directory in its place.
    steps:
      - repair: Stop the containers.
        command: docker compose down
        run-on: the container host
        warning: do not add `-v`, which deletes the data volumes.
      - repair: Remove the empty directory that Docker created.
        command: '@on-host sudo rmdir {.path|the left-hand path of this mount in compose.yml}'
        run-on: the container host
      - repair: >-
          Copy {script|the file} to that path from the openziti/zrok repository (zrok2-bootstrap.bash is in nfpm/),
          and start the containers.
        command: docker compose up -d
        run-on: the container host
      - confirm: Confirm that the containers are running.
        command: docker compose ps
        expect: the status `Up` for the controller and the frontend.
        run-on: the container host
    see-also: Compose also reports `service "…" didn't complete successfully`. See openziti/zrok#1260.

  - id: zrok-target-unreachable
    title: zrok cannot reach the share's target
    category: tunnel
    severity: error
    program: zrok
    operation: connect to a backend server
    texts:
      - {text: 'error proxying: %s', quote: proxy-failed} # zrok/endpoints/proxy/backend.go
      - 'error dialing ''%s'': %s' # zrok/endpoints/tcpTunnel/backend.go
    unless:
      - {text: unable to dial service} # the frontend's dial over the overlay
    capture:
      address: address
      error: error
      server: {field: msg, regex: 'dial (?:tcp|udp) (\S+:\d+): '}
    harmless-note: 'Only `context canceled` is harmless: it means that the visitor disconnected first.'
    harmless:
      - {when: {text: context canceled}}
    retried: {}
    meaning: >-
      The connection to {server|the backend} fails. If that is a share's target, visitors get `502 Bad Gateway` or a
      closed connection.
    resolved-meaning: >-
      The connection to {server|the backend} failed. If that is a share's target, visitors got `502 Bad Gateway` or a
      closed connection.
    causes:
      - id: terminators
        cause: This is a frontend or `zrok access`, and the share is not running.
        if: {text: [terminators]}
      - id: dialing-amqp
        cause: This is the metrics bridge, and it cannot connect to its AMQP broker.
        headline: zrok's metrics bridge cannot connect to its AMQP broker
        if: {text: ["dialing 'amqp"]}
      - id: connection-refused
        cause: Nothing accepted connections on that port.
        check: run `ss -ltn`.
        if: {text: [connection refused, actively refused], not-text: [dialing 'amqp], state: connect-fails}
      - cause: The target is `localhost`, which refers to zrok's own host or container.
        if: {state: connect-fails}
    steps:
      - repair: Start the share on its host.
        for: terminators
      - repair: Start the AMQP broker, or correct its URL in the `bridge` section of the controller's configuration.
        command: '@change-config'
        for: dialing-amqp
      - check: Check that a process is listening on {server|the target port}.
        command: '@show-ports'
        expect: a row with that port.
        run-on: the backend's host
        for: connection-refused
      - repair: If none is, find out from the backend's own log why it stopped, and start it.
        for: connection-refused
      - repair: >-
          If the backend has a different address, share that one. In a container, `localhost` is the container itself.
        run-on: the zrok host
        for: not terminators or dialing-amqp
      - confirm: Confirm that the metrics bridge no longer logs this error.
        for: dialing-amqp
      - confirm: Open the share, and confirm that the backend responds.
        for: not dialing-amqp

  - id: zrok-agent-share-not-restored
    title: zrok agent failed to restart a share
    category: tunnel
    severity: warning
    program: zrok
    operation: share with zrok
    texts:
      - 'failed to restart public share ''%s'': %s (will retry)' # zrok/agent/agent.go, from 1.1.9
      - 'failed to restart private share ''%s'': %s (will retry)' # zrok/agent/agent.go, from 1.1.9
      - 'failed to restart private access ''%s'': %s (will retry)' # zrok/agent/agent.go, from 1.1.9
    capture: [target, error]
    harmless-note: This is expected at boot, before the network is up.
    harmless:
      - {start: 5m}
    retried: {}
    meaning: The agent could not restore a saved share or access at startup. It retries automatically.
    causes:
      - cause: The network is not up yet, or the zrok instance is down.
      - cause: For an access, the share that it connects to was deleted.
        check: run `zrok2 agent status`.
    steps:
      - check: Wait a few minutes, then check whether the share is back (`zrok agent status` before 2.0).
        command: zrok2 agent status
        expect: the share listed as active, in which case you are done.
        run-on: the zrok host
      - repair: >-
          If it is no longer needed, stop the retries: pass the ID in the status's token column to `zrok2 agent release
          share` or `zrok2 agent release access`. Otherwise, pass its error to `zlog explain` for the repair.
        run-on: the zrok host
      - confirm: Confirm that you can open each remaining share.
