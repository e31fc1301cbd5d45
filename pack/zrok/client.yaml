version: 1

signatures:
  - id: zrok-enable-refused
    title: The zrok service did not accept this computer
    category: commands
    severity: error
    program: cli
    attempt: share with zrok
    texts:
      - '[POST /enable][401] enableUnauthorized' # zrok, rest_client_zrok
    meaning: '`zrok enable` got no environment for this computer. Nothing was changed here.'
    causes:
      - cause: '`401`: the account token is mistyped or was replaced, or the account has reached its limit of environments'
        check: the token and the list of environments in zrok's web console
      - cause: the account belongs to another zrok service
        check: the address in the text
    steps:
      - do: Copy the account token again from zrok's web console. The token of a share does not work.
        command: zrok2 enable {.token|the account token}
        machine: the computer with zrok
      - do: If the account has too many environments, remove those that nobody uses in the web console.
        machine: the web console
        danger: All shares of such an environment end.
      - do: 'If you use your own zrok service, first set its address. With zrok 1.x: `zrok config set …`.'
        command: zrok2 config set apiEndpoint https://{.zrok}
        machine: the computer with zrok

  - id: zrok-enable-failed
    title: zrok could not be set up on this computer
    category: commands
    severity: error
    vague: true
    program: cli
    attempt: share with zrok
    texts:
      - there was a problem enabling your environment! # zrok/cmd/zrok2/enable.go
    meaning: '`zrok enable` got no environment for this computer. Nothing was changed here. The line before says why.'
    steps:
      - do: See which zrok service this computer asks.
        command: zrok2 status
        machine: the computer with zrok

  - id: zrok-enabled-already
    title: zrok is already set up on this computer
    category: commands
    severity: info
    program: cli
    attempt: share with zrok
    texts:
      - you already have an enabled environment # zrok/cmd/zrok2/enable.go
    normal: When a script runs a second time.
    meaning: This user already has an environment and can share at once.
    causes:
      - cause: a second `enable` by a script or another program
      - cause: the environment was removed in the web console, and this computer does not know it
        check: shares fail with 401
    steps:
      - do: See whether it works.
        command: zrok2 status; zrok2 overview
        machine: the computer with zrok
      - do: 'Only if the service no longer knows it: remove it from this computer, then enable it again.'
        command: zrok2 disable && zrok2 enable {.token|the account token}
        machine: the computer with zrok
        danger: It deletes every share and access of this environment. Have the account token ready first.

  - id: zrok-client-not-accepted
    title: zrok cannot work with its service
    category: commands
    severity: error
    program: cli
    attempt: share with zrok
    texts:
      - client version error accessing api endpoint '%s' # zrok/environment/env_v0_4/api.go, from 1.0.1
      - does not match any accepted patterns; please visit # zrok/controller/version.go
      - 'expected a ''%s'' version, received: ''%s''' # zrok, 0.4 to 1.0
    meaning: >-
      Before each command zrok asks the service whether it accepts this release. It said no, or there was no answer; the words
      at the end say which.
    causes:
      - cause: 'the program is too old or too new for the service: zrok 2 speaks to `api-v2.zrok.io`, zrok 1 to `api-v1.zrok.io`'
        check: zrok2 version; zrok2 status
      - cause: 'a network error: a firewall or company proxy'
        check: refused, reset or timed out at the end of the text
    steps:
      - do: See the release and the service's address.
        command: zrok2 version; zrok2 status
        machine: the computer with zrok
      - do: Install the release that your service needs. Your own service needs the same main release as the program.
      - do: If it is a network error, see whether the service can be reached.
        command: curl -sI https://api-v2.zrok.io
        machine: the computer with zrok

  - id: zrok-agent-not-running
    title: The zrok agent does not run
    category: commands
    severity: warning
    program: cli
    attempt: share with zrok
    texts:
      - error connecting to agent # zrok/cmd/zrok2/agentStatus.go, from 1.0.1
      - error getting agent version # zrok/cmd/zrok2/agentVersion.go, from 1.0.1
    meaning: '`zrok agent` commands need the agent, a program that keeps shares running in the background. It did not answer.'
    causes:
      - cause: it was not started, or runs as another user
        check: ps -ef | grep 'zrok2* agent'
      - cause: it belongs to another release of zrok
        check: zrok2 version
    steps:
      - do: 'Start it as the user who wants to share, and leave it running. With zrok 1.x: `zrok agent start`.'
        command: zrok2 agent start
        machine: the computer with zrok

  - id: zrok-invitation-refused
    title: The zrok service sends no invitation
    category: commands
    severity: warning
    program: cli
    attempt: share with zrok
    texts:
      - is not currently accepting new users # zrok/cmd/zrok2/invite.go
      - there was a problem creating an invitation! # zrok/cmd/zrok2/invite.go
    meaning: The service does not let everybody open an account, or requires an invitation token.
    steps:
      - do: Ask the administrator of this service for an account or an invitation token.
      - do: If it is your own service, create the account there.
        command: zrok2 admin create account {.email} {.password}
        machine: the host of the zrok controller

  - id: zrok-target-not-readable
    title: zrok does not understand what to share
    category: commands
    severity: warning
    program: cli
    attempt: share with zrok
    texts:
      - invalid target endpoint URL # zrok/cmd/zrok2/util.go
      - backend mode expects a <target> # zrok/cmd/zrok2/util.go
    meaning: The last word of the command must say what to share. Nothing was shared.
    steps:
      - do: For a web server give its port or address.
        command: zrok2 share public 8080
        machine: the computer with zrok
        danger: Everybody who knows the address can reach it.
      - do: For a directory name the kind too.
        command: zrok2 share public --backend-mode web /{.path|the path to the directory}/{.folder|the directory}
        machine: the computer with zrok
        danger: Everybody who knows the address can read everything in this directory.

  - id: zrok-not-enabled
    title: zrok has no account on this computer
    category: tunnel
    severity: error
    program: zrok
    attempt: share with zrok
    texts:
      - unable to load environment; did you 'zrok2 enable'? # zrok/agent/agent.go, from 2.0.0
      - unable to load environment; did you 'zrok enable'? # zrok/cmd/zrok/accessPrivate.go, until 1.1.11
    meaning: zrok has no account on this machine (for this user), so it can neither share nor access.
    causes:
      - cause: '`enable` was never run here, or `disable` was'
      - cause: 'run as another user, for instance by systemd or sudo: the settings are in that user''s home'
        check: ls ~/.zrok2 ~/.zrok
    steps:
      - do: See whether there are settings under this user.
        command: ls -d ~/.zrok2 ~/.zrok
        machine: the computer with zrok, as the user who runs it
      - do: 'Enable zrok with the account token from its console, as the user who runs it. With zrok 1.x: `zrok enable TOKEN`.'
        command: zrok2 enable {.token|the account token}
        machine: the computer with zrok

  - id: zrok-service-refused
    title: The zrok service refused the request
    category: tunnel
    severity: error
    program: zrok
    attempt: share with zrok
    texts:
      - 'the zrok service returned an error: %s' # zrok/cmd/zrok2/enable.go
      - unable to create share # zrok/cmd/zrok2/createShare.go
      - unable to create private access # zrok/cmd/zrok2/accessPrivate.go
      - unable to create access # zrok/sdk/golang/sdk/access.go
      - '[POST /access][401] accessUnauthorized' # zrok/rest_client_zrok
      - '[POST /access][404] accessNotFound' # zrok/rest_client_zrok
      - '[POST /share][401] shareUnauthorized' # zrok/rest_client_zrok
      - '[POST /share][409] shareConflict' # zrok/rest_client_zrok
      - '[DELETE /unshare][404] unshareNotFound' # zrok/rest_client_zrok
    capture: [error]
    meaning: The zrok service did not enable the machine, or did not allow the share or access; the command ends.
    causes:
      - cause: '`[422]`: the service does not know something that was asked for, such as the backend mode: it is older than this zrok'
        check: zrok2 version
      - cause: >-
          `401`, `Unauthorized`: the environment was removed in the console, the account token is wrong, or a limit of the
          account is reached
        check: zrok2 overview
      - cause: '`accessUnauthorized`: the share is closed, and its owner has not let this account in'
        check: ask the owner of the share
      - cause: '`409`, `Conflict`: the reserved name is taken'
      - cause: '`accessNotFound`: the share token does not exist (any more), or the share is over a limit'
      - cause: 'no answer: `apiEndpoint` is wrong or the service is down'
        check: zrok2 status
    steps:
      - do: 'With `[422]`, see which releases this zrok and the service are, and use the release of the service. With zrok 1.x: `zrok version`.'
        command: zrok2 version
        machine: the computer with zrok
      - do: >-
          See whether the account has reached a limit, and whether this environment is still listed. With zrok 1.x: `zrok
          overview`.
        command: zrok2 overview
        machine: the computer with zrok
      - do: 'If it has reached a limit, give up shares that nobody needs. With zrok 1.x: `zrok release SHARE`.'
        command: zrok2 delete share {.share}
        machine: the computer with zrok
        danger: The share's address no longer works for its visitors.
      - do: 'For somebody else''s closed share, ask its owner to allow your account. With zrok 1.x: `zrok modify share …`.'
        command: zrok2 modify share {.share} --add-access-grant {.your-email}
        machine: the computer of the share's owner
      - do: 'If the account got a new token, enter it. With zrok 1.x: `zrok rebase accountToken TOKEN`.'
        command: zrok2 rebase accountToken {.token|the account token}
        machine: the computer with zrok
      - do: 'Only if the environment is no longer listed: remove it from this computer. With zrok 1.x: `zrok disable`.'
        command: zrok2 disable
        machine: the computer with zrok
        danger: >-
          It deletes every share and access of the environment, on the service too. Have the account token ready first:
          without it you cannot enable zrok again.
      - do: 'Then enable it again. With zrok 1.x: `zrok enable TOKEN`.'
        command: zrok2 enable {.token|the account token}
        machine: the computer with zrok

  - id: zrok-share-without-frontend
    title: The zrok service does not know the share's frontend
    category: tunnel
    severity: error
    program: zrok
    attempt: share with zrok
    texts:
      - '[POST /share][404] shareNotFound' # zrok/rest_client_zrok/share (v1.1.11), until 1.1.11
    capture: [error]
    meaning: >-
      The service refused to make a share, because something that the request names does not exist there, usually the
      frontend. No share is missing, although the answer reads like it.
    causes:
      - cause: a public share that names no frontend, as from a program with the SDK that leaves `Frontends` empty
        check: the share request in the program
      - cause: the frontend is unknown on this instance, or closed to this account
        check: zrok overview public-frontends
      - cause: a closed share that lets in an e-mail address without an account
        check: '`--access-grant`, `AccessGrants`'
    steps:
      - do: See which frontends this account may use.
        command: zrok overview public-frontends
        machine: the computer with zrok
      - do: >-
          Name one of them: `--frontend NAME`, in a program `Frontends: []string{"NAME"}`. On the public service it is
          `public`.
        command: zrok share public --frontend public {.target}
        machine: the computer with zrok
      - do: With a closed share, correct the e-mail addresses that may use it.
        machine: the computer with zrok

  - id: zrok-compose-file-missing
    title: A file for the zrok containers is missing
    category: tunnel
    severity: critical
    program: zrok
    attempt: share with zrok
    texts:
      - 'line %s: source: %s: is a directory' # zrok/docker/compose/zrok2-instance/entrypoint-init.bash, from 2.0.0
    meaning: >-
      The container's start script should read a file that is mounted from the host. The file does not exist there, so
      Docker made an empty directory with that name and mounted it; the container ends.
    causes:
      - cause: only the compose file was downloaded, not the files beside and above it that it mounts
        check: grep -n -A3 volumes compose.yml; ls -ld on the left-hand paths
    steps:
      - do: Stop the containers, and remove the empty directory that Docker made instead of the file.
        command: docker compose down; sudo rmdir {.path|the left-hand path of this mount in compose.yml}
        machine: the host of the containers
        danger: Without `-v`, which would delete the data. `rmdir` removes only an empty directory.
      - do: 'Get all files: clone the repository, and start from the directory of the compose file in it.'
        command: git clone https://github.com/openziti/zrok && cd zrok/docker/compose/zrok2-instance && docker compose up -d
        machine: the host of the containers
        danger: Copy your `.env` too.
    beside: 'Compose adds `service "…" didn''t complete successfully`. Known defect: openziti/zrok#1260'

  - id: zrok-target-unreachable
    title: The shared program does not answer
    category: tunnel
    severity: error
    program: zrok
    attempt: connect to the server behind a service
    texts:
      - 'error proxying: %s' # zrok/endpoints/proxy/backend.go
      - 'error dialing ''%s'': %s' # zrok/endpoints/tcpTunnel/backend.go
    capture: [address, error]
    normal: '`context canceled`: the visitor left first.'
    harmless:
      - {when: {text: context canceled}}
      - {lasts: 5m}
    meaning: >-
      A visitor came through the share, but zrok could not reach the program that is shared. The visitor gets a `502 Bad
      Gateway` or a closed connection.
    causes:
      - cause: the shared program is not running or listens on another port
        check: ss -ltn
      - cause: '`localhost` means the machine or container in which zrok runs'
    steps:
      - do: See whether the program runs, and on which port.
        command: ss -ltn
        machine: the computer with zrok
      - do: Start the program, or share the right address. In a container `localhost` is the container itself.
        machine: the computer with zrok
    beside: '`access` writes the same words when the other side''s share is not running (`has no terminators`).'

  - id: zrok-agent-share-not-restored
    title: A share did not come back after a restart
    category: tunnel
    severity: warning
    program: zrok
    attempt: share with zrok
    texts:
      - 'failed to restart public share ''%s'': %s (will retry)' # zrok/agent/agent.go, from 1.1.9
      - 'failed to restart private share ''%s'': %s (will retry)' # zrok/agent/agent.go, from 1.1.9
      - 'failed to restart private access ''%s'': %s (will retry)' # zrok/agent/agent.go, from 1.1.9
    capture: [target, error]
    normal: At boot, before the network is up.
    harmless:
      - {start: 5m}
      - {lasts: 5m}
    meaning: After its start the zrok agent could not restore a share or access that it had before; it tries again.
    causes:
      - cause: no network yet, or the zrok service is down
      - cause: the share was removed in the console meanwhile
        check: zrok2 agent status
    steps:
      - do: 'Wait some minutes, then see whether the share is back. With zrok 1.x: `zrok agent status`.'
        command: zrok2 agent status
        machine: the computer with zrok
      - do: Otherwise make the share again.
        machine: the computer with zrok
        danger: Unless its name is reserved, it gets a new address.
