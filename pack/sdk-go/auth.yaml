version: 1

signatures:
  - id: go-login-fails
    title: An identity cannot log in
    category: tunnel
    severity: error
    program: sdk
    attempt: log in
    texts:
      - {text: failed to authenticate, file: sdk-golang/ziti/ziti.go, level: error}
      - {text: failed to authenticate, file: ziti/tunnel/root.go, level: error}
      - 'no apiSession, authentication attempt failed: %s' # sdk-golang/ziti/ziti.go
      - 'failed to get service: %s' # sdk-golang/ziti/ziti.go
      - could not refresh api session, current api session is nil, authenticating # sdk-golang/ziti/ziti.go, from 0.23.38
      - unable to re-authenticate during service list refresh # sdk-golang/ziti/ziti.go, from 1.2.0
      - unable to re-authenticate during services refresh # sdk-golang/ziti/ziti.go, from 0.20.145
      - unable to re-authenticate during service refresh # sdk-golang/ziti/ziti.go, from 0.20.145
      - disconnected for longer than configured connect timeout. closing # sdk-golang/ziti/ziti.go, older releases
      - failure to post auth %s # sdk-golang/ziti/edge/api/client.go, older releases
      - session create failure not recoverable, not retrying # sdk-golang/ziti/ziti.go, older releases
    capture: [error]
    normal: A few times while controllers restart, and after the machine slept.
    harmless:
      - {works: 10m}
      - {lasts: 10m}
    meaning: >-
      The identity cannot log in to the controller. Without a login it gets no services and makes no new connections.
      Before the program logs in again it closes its connections to the edge routers, so the connections over them have
      ended too. It tries again by itself; `ziti tunnel` every 30 seconds until the first success.
    causes:
      - cause: the controller cannot be reached or its certificate is not trusted
        check: curl -k https://CONTROLLER/edge/client/v1/version
      - cause: >-
          `INVALID_AUTH`, 401: the identity was deleted, disabled or enrolled again elsewhere, or its certificate has
          expired
        check: >-
          ziti edge list identities 'name="IDENTITY"' -j; openssl x509 -noout -enddate on the certificate in the identity file
      - cause: '503 or `controller unavailable`: the cluster has no leader, or the controller limits logins'
        check: ziti agent cluster list on a controller
      - cause: the clock of this host is wrong
        check: timedatectl
    steps:
      - do: 'See whether the controller answers. If not, fix that: the program then logs in by itself.'
        command: curl -k https://{.controller|the host of the controller}/edge/client/v1/version
        machine: the program's host
      - do: >-
          See whether the identity exists and is not `disabled`. If it is disabled, enable it on the controller. Nothing
          else is needed.
        command: ziti edge list identities 'name="{.identity}"' -j
        machine: any machine where you are logged in
      - do: See when its certificate expires.
        command: jq -r .id.cert {.identity}.json | sed 's/^pem://' | openssl x509 -noout -enddate
        machine: the program's host
      - do: >-
          Only if this identity is refused while others log in, and its certificate has expired or is no longer on record:
          make a new enrolment token. It is valid for 30 minutes.
        command: ziti edge create enrollment ott {.identity} -o {.identity}.jwt
        machine: any machine where you are logged in
        danger: The first one who uses this file gets the identity. Send it in a safe way.
      - do: Enrol to a new file name, and start the program with it.
        command: ziti edge enroll --jwt {.identity}.jwt --out {.identity}-new.json
        machine: the program's host
        danger: 'Keep the old file until the new one works: it holds the only copy of its key.'
    beside: >-
      The controller's log has the refused login with the identity's name or the fingerprint of its certificate. `ziti tunnel`
      names the identity's file in `loading identity:` before.

  - id: go-oidc-login-not-served
    title: The controller announces a way to log in that does not work
    category: tunnel
    severity: error
    program: sdk
    attempt: log in
    texts:
      - 'failed to initiate authorization flow: %s' # sdk-golang/edge-apis/clients_shared.go, from 1.3.0
      - 'authentication request start failed with status %s, either a misconfigured request was sent or the expected redirect URL (%s) is not allowed: %s' # sdk-golang/edge-apis/clients_shared.go, from 1.3.0
    capture: [error]
    meaning: >-
      The controller says that it has the OIDC login, but refuses it at this address. `status 404`: the login does not
      exist at this address.
    causes:
      - cause: '404: the API `edge-oidc` is bound to another listener in the controller''s `web` section'
        check: curl -ski https://CONTROLLER/oidc/.well-known/openid-configuration | head -1 (must be 200)
      - cause: '404: a proxy in front of the controller does not pass `/oidc` on'
        check: the same command on the controller's host
      - cause: 'another status: `redirectURIs` of `edge-oidc` do not hold the URL in the text'
        check: the `web` section of the controller's configuration
    steps:
      - do: See whether OIDC logins work at the address.
        command: curl -ski https://{.controller|the host of the controller}/oidc/.well-known/openid-configuration | head -1
        machine: the program's host
      - do: >-
          If not, add `- binding: edge-oidc` to the `apis` of that listener in the `web` section, and restart the controllers
          one after the other.
        machine: the controller's host
    beside: >-
      The text is in the `error` of `failed to authenticate`, and on the terminal after `ziti login`. Known defect:
      openziti/ziti#4185: the controller adds `edge-oidc` by itself only if no listener has it; reported with 2.0.0, open
      in August 2026

  - id: go-news-not-fetched
    title: The program gets no news from the controller
    category: tunnel
    severity: warning
    program: sdk
    attempt: follow the list of services
    texts:
      - failed to load service updates # sdk-golang/ziti/ziti.go
      - 'could not refresh apiSession: %s' # sdk-golang/ziti/ziti.go
      - controller unavailable checking for service updates, will retry # sdk-golang/ziti/ziti.go, from 1.5.2
      - failed to check if service list update is available # sdk-golang/ziti/ziti.go
      - failed to refresh session for %s # sdk-golang/ziti/ziti.go
      - failed to refresh edge routers for service %s # sdk-golang/ziti/ziti.go, from 2.0.0-pre1
      - failed to refresh services after push unsubscribe # sdk-golang/ziti/subscription.go, from 2.0.0-pre3
      - 'subscribeOne: subscribe to [%s] failed' # sdk-golang/ziti/subscription.go, from 2.0.0-pre3
      - 'ensureRouterSubscribed: subscribe to [%s] failed' # sdk-golang/ziti/subscription.go, from 2.0.0-pre3
      - failed to resubscribe router [%s] after changeset gap # sdk-golang/ziti/subscription.go, from 2.0.0-pre3
      - failed to request posture resync from router [%s] # sdk-golang/ziti/subscription.go, from 2.0.0-pre3
      - failed to unmarshal ServiceChangeSet # sdk-golang/ziti/subscription.go, from 2.0.0-pre3
      - failed to unmarshal PostureStateChange # sdk-golang/ziti/subscription.go, from 2.0.0-pre3
      - failed to load controller information, trying again in 5s # sdk-golang/edge-apis/client_edge_client.go, from 1.4.0
    capture: [error]
    normal: For a minute or two after sleep or a controller's restart.
    harmless:
      - {lasts: 10m}
    meaning: >-
      The program could not get changes from the controller (services, edge routers, a renewed login) or from a router.
      Open connections go on while the login lasts; new services and changed policies arrive later. It tries again by
      itself.
    causes:
      - cause: the controller restarts, has no leader or cannot be reached
        check: the controller's log at that time
      - cause: the machine slept, and the login ended meanwhile
        check: a gap in the times of the lines before
      - cause: '`failed to refresh session for …`: the service was deleted or the permission taken away'
        check: ziti edge policy-advisor identities IDENTITY SERVICE -q
    steps:
      - do: If it does not end within minutes, see whether the controller answers.
        command: curl -k https://{.controller|the host of the controller}/edge/client/v1/version
        machine: the program's host
      - do: If it answers and the lines go on, restart the program.
        machine: the program's host
        danger: Connections through this program end and must be made again.
    beside: 'Known defect: openziti/sdk-golang#394 describes a login that did not come back after the machine slept.'

  - id: go-login-not-renewed
    title: The program could not renew its login
    category: tunnel
    severity: warning
    program: sdk
    attempt: renew a login
    harmless:
      - {lasts: 10m}
      - {works: 10m}
    texts:
      - {text: 'unable to refresh apiSession, error type %s, will retry', level: info} # sdk-golang/ziti/ziti.go, from 1.2.0
      - {text: 'unable to refresh apiSession, will retry', level: info} # sdk-golang/ziti/ziti.go, until 1.1.2
      - error updating apiSession token to connected ER # sdk-golang/ziti/ziti.go, older releases
      - 'session is invalid, trying to login again: %s' # sdk-golang/ziti/edge/api/client.go, older releases
      - unable to re-authenticate during session refresh # sdk-golang/ziti/ziti.go, older releases
      - 'failed to get current apiSession %s, trying to login again' # sdk-golang/ziti/ziti.go, until 0.14
      - 'could not re-authenticate, session lost' # tunnel, until 0.15
    capture: [error]
    meaning: >-
      The program could not renew its login and tries again, at first after seconds, later every few minutes. That is
      normal while no controller can be reached. `error type *oidc.Error` is different: the login has ended, and trying
      again does not help (openziti/sdk-golang#777).

  - id: go-router-has-old-login
    title: An edge router did not take the renewed login
    category: tunnel
    severity: warning
    program: sdk
    attempt: renew a login
    texts:
      - error updating current api session token on edge routers # sdk-golang/ziti/ziti.go, from 1.2.6
      - errors during api session token update on all connected edge routers # sdk-golang/ziti/ziti.go, from 1.2.6
      - 'failed to update token on ER %s: %s' # sdk-golang/ziti/ziti.go, from 1.2.6
    capture: [error]
    normal: Once, when a router was just stopped.
    harmless:
      - {lasts: 2m}
    meaning: >-
      The login was renewed, but the edge routers named in `error` did not confirm the new one within 10 seconds. If a
      router keeps the old one, it closes the connection when that runs out, with everything that runs over it; the
      program then connects again.
    causes:
      - cause: the router is overloaded, or the connection to it is dead and not yet noticed
        check: '`latency timeout` next to it'
      - cause: the router does not accept the new login, for example because it does not know the controller's signing key yet
        check: the router's log at that time
    steps:
      - do: >-
          If connections break at regular intervals, look into the log of the router named in `error`. A single line needs
          nothing.
        command: sudo journalctl -u ziti-router --since '1 hour ago'
        machine: the router's host

  - id: go-edge-router-silent
    title: An edge router stopped answering
    category: tunnel
    severity: warning
    program: sdk
    attempt: keep a connection to an edge router
    texts:
      - latency timeout after [%s] # sdk-golang/ziti/ziti.go
      - no read traffic on channel since before latency probe was sent, closing channel # sdk-golang/ziti/ziti.go
    normal: After sleep or a change of network.
    harmless:
      - {times: 3, in: 1h}
      - {lasts: 2m}
    meaning: >-
      An edge router did not answer the regular test. With the second line the program closed the connection: all
      connections over it break and must be dialled again.
    causes:
      - cause: 'the network was interrupted: change of network, NAT that dropped the idle connection, VPN'
        check: other programs on this host lost connections too
      - cause: the machine slept
        check: a gap in the times
      - cause: the router hangs or is overloaded
        check: other clients of this router say the same
    steps:
      - do: If it happens again although the network is stable, see whether the router's host is overloaded.
        command: uptime
        machine: the router's host
      - do: Then look for firewalls between the two that close idle connections.

  - id: go-login-over
    title: The program's login has ended
    category: tunnel
    severity: warning
    program: sdk
    attempt: dial a service
    texts:
      - 'UNAUTHORIZED: The request could not be completed. The session is not authorized or the credentials are invalid' # edge-api/rest_util, foundation/errorz/messages.go
    normal: Once, when the login is renewed.
    harmless:
      - {lasts: 1m}
    meaning: The controller does not accept the program's login any more. The program logs in again by itself.
    causes:
      - cause: the device slept, or had no network, for longer than the login lasts
        check: a gap in the times of its log
      - cause: the program has a Go SDK below 1.2.0, which does not log in again after such a gap if it uses OIDC
        check: the same line every few seconds
    steps:
      - do: If the line goes on for more than a minute, restart the program.
        machine: the program's host
        danger: The restart ends the connections that run through this program.
      - do: If the program has a Go SDK below 1.2.0, build it with a newer one.
    beside: 'Known defect: openziti/sdk-golang#757, fixed in Go SDK 1.2.0'

  - id: go-session-not-given
    title: The controller gave no access to a service
    category: tunnel
    severity: warning
    program: sdk
    attempt: dial a service
    texts:
      - failure creating %s session to service %s # sdk-golang/ziti/ziti.go, from 0.20.7
    capture: [errorType, error]
    normal: Once, if no failed dial follows.
    harmless:
      - {without: [tunnel-dial-failed], within: 1m}
      - {lasts: 1m}
    meaning: >-
      The controller gave no session for the service: `Dial` to reach it, `Bind` to host it. The SDK tries again for a while
      before the dial or the hosting fails.
    causes:
      - cause: '404, `NOT_FOUND`: no Dial or Bind policy (any more), or the service was made again'
        check: ziti edge policy-advisor identities IDENTITY SERVICE -q
      - cause: '401: the login had ended; it is renewed'
      - cause: '`NO_EDGE_ROUTERS_AVAILABLE`: the policies leave no online edge router'
        check: ziti edge policy-advisor identities IDENTITY SERVICE -q
      - cause: '`INVALID_POSTURE`: the device does not meet the posture checks'
        check: ziti edge list posture-checks
      - cause: 'no answer: the controller is down or cannot be reached from here'
        check: curl -k https://CONTROLLER/edge/client/v1/version
    steps:
      - do: 'If a failed connection follows, read `error`: its code tells the causes apart.'
      - do: See whether this identity may use the service, and over which routers.
        command: ziti edge policy-advisor identities {.identity} {.service} -q
        machine: any machine where you are logged in

  - id: no-edge-router-for-identity
    title: No edge router that is online may carry this service
    category: tunnel
    severity: error
    program: sdk
    attempt: dial a service
    texts:
      - No edge routers are assigned and online to handle the requested connection # controller/apierror/messages.go
    meaning: >-
      The identity may use the service, but no edge router is allowed for both of them and connected to the controller, so
      there is no way in.
    causes:
      - cause: the routers that the policies allow are off or cut off
        check: ziti edge list edge-routers (column Online)
      - cause: no edge router policy names this identity, or no service edge router policy names the service
        check: ziti edge policy-advisor identities IDENTITY SERVICE -q
    steps:
      - do: See which routers this identity may use for the service, and whether one of them is online.
        command: ziti edge policy-advisor identities {.identity} {.service} -q
        machine: any machine where you are logged in
      - do: Start a router that both policies allow.
        command: sudo systemctl start ziti-router
        machine: on the router's host
        danger: First ask whether somebody stopped it on purpose.
      - do: If none is allowed, add one to the policy that lacks it.
        command: ziti edge list edge-router-policies; ziti edge list service-edge-router-policies
        machine: any machine where you are logged in
        danger: A wider policy lets more clients use that router.

  - id: posture-refuses-session
    title: The device does not pass a posture check
    category: tunnel
    severity: warning
    program: sdk
    attempt: dial a service
    texts:
      - Posture response data is missing or wrong # controller/apierror/messages.go
    meaning: A policy of the service asks something of the device, and the controller has no answer, or one that does not pass.
    causes:
      - cause: the device really lacks what is asked for, such as a running process or a newer system
        check: ziti edge list posture-checks
      - cause: the program cannot answer such questions
    steps:
      - do: See which checks the service's policies ask for.
        command: ziti edge list posture-checks; ziti edge list service-policies
        machine: any machine where you are logged in
