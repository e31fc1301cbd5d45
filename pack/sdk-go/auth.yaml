# Go SDK authentication and API session errors.
version: 1

signatures:
  - id: go-login-fails
    title: Go SDK client failed to authenticate
    category: tunnel
    severity: error
    program: sdk
    operation: authenticate
    logged-by: dialer
    texts:
      - {text: failed to authenticate, file: sdk-golang/ziti/ziti.go, level: error}
      - {text: failed to authenticate, file: ziti/tunnel/root.go, level: error}
      - 'no apiSession, authentication attempt failed: %s' # sdk-golang/ziti/ziti.go
      - {text: 'failed to get service: %s', distinctive: false} # sdk-golang/ziti/ziti.go
      - could not refresh api session, current api session is nil, authenticating # sdk-golang/ziti/ziti.go, from 0.23.38
      - unable to re-authenticate during service list refresh # sdk-golang/ziti/ziti.go, from 1.2.0
      - unable to re-authenticate during services refresh # sdk-golang/ziti/ziti.go, from 0.20.145
      - unable to re-authenticate during service refresh # sdk-golang/ziti/ziti.go, from 0.20.145
      - {text: 'failure to post auth %s', distinctive: false} # sdk-golang/ziti/edge/api/client.go, older releases
      - unable to re-authenticate during session refresh # sdk-golang/ziti/ziti.go, older releases
    capture: [error]
    harmless-note: A few failures are expected while controllers restart or after sleep.
    retried: {limit: 10m}
    meaning: The identity has no API session, so it has no services.
    resolved-meaning: The identity had no API session, so it had no services.
    causes:
      - cause: The controller is unreachable, or its certificate is not trusted.
        check: run `curl -k https://CONTROLLER/edge/client/v1/version`.
        if: {not-text: [UNAUTHORIZED, INVALID_AUTH]}
      - cause: >-
          The identity was deleted, disabled or re-enrolled elsewhere, its certificate has expired, or its credentials
          are wrong or not allowed by its auth policy.
        check: >-
          run `ziti edge list identities 'name="<identity>"' -j`, and `openssl x509 -noout -enddate` on the identity's
          certificate.
        confirmed-by: [INVALID_AUTH, 401]
      - cause: The cluster has no leader, or the controller is rate limiting authentication.
        check: run `ziti agent cluster list` on a controller.
        confirmed-by: [controller unavailable]
        if: {not-text: [UNAUTHORIZED, INVALID_AUTH]}
      - cause: The client's clock is wrong.
        check: run `timedatectl`.
      - {id: invalid-auth, if: {text: [INVALID_AUTH, '401']}}
    steps:
      - check: Check that the controller is reachable.
        command: '@curl -k -m 10 https://{.controller|the controller hostname and port}/edge/client/v1/version'
        expect: the controller's version. Otherwise, start the controller or restore the path to it.
        run-on: the affected host
        for: [not invalid-auth, connect-fails]
      - check: Check the certificate's expiry date.
        command: sudo jq -r '.id.cert | ltrimstr("pem:")' {.file|the identity file} | openssl x509 -noout -enddate
        expect: a future date.
        run-on: the affected host
      - check: Check that the identity exists and is enabled.
        command: ziti edge list identities 'name="{.identity}"' -j
        expect: one identity, with `disabled` false.
      - case: the identity was disabled by mistake
        repair: Enable it in the console, or through the management API.
        command: zlog rules show recipe-enable-identity
        warning: this also restores access for a deliberately blocked user.
        risky: true
      - case: the identity was deleted by mistake
        repair: Recreate and enroll it, and start the client with the new `.json` file.
        command: |-
          ziti edge create identity {.identity} -a "${ATTRIBUTES:?its role attributes}" -o new.jwt &&
          @enroll-to-new-file
        run-on: any host with the ziti CLI
        risky: true
      - case: only this identity fails and its certificate has expired or is no longer on record
        recipe: recipe-enroll-application
      - case: otherwise
        check: Analyze the controller's log, which has the reason.
        command: '@log-recent ziti-controller 1h | zlog'
        run-on: the controller's host
    see-also: >-
      The controller logs the failure with the identity's name or certificate fingerprint. `ziti tunnel` names the
      file in a preceding `loading identity:` message.

  - id: go-oidc-login-not-served
    title: Go SDK client cannot start OIDC authentication
    category: tunnel
    severity: error
    program: sdk
    operation: authenticate
    texts:
      - {text: 'failed to initiate authorization flow: %s', distinctive: false} # sdk-golang/edge-apis/clients_shared.go, from 1.3.0
      - 'authentication request start failed with status %s, either a misconfigured request was sent or the expected redirect URL (%s) is not allowed: %s' # sdk-golang/edge-apis/clients_shared.go, from 1.3.0
    capture: [error]
    meaning: The controller advertises OIDC, but the authorization request failed or was rejected.
    causes:
      - cause: The `edge-oidc` API is bound to a different listener in the controller's `web` section.
        check: '`curl -sSki https://CONTROLLER/oidc/.well-known/openid-configuration | head -1` should return 200.'
        if: {text: [404]}
      - cause: A proxy in front of the controller does not forward `/oidc`.
        check: the discovery URL returns 200 when requested directly on the controller's host.
        if: {text: [404]}
      - cause: The controller does not serve OIDC for the hostname or port that the client uses.
        check: the discovery URL returns 200 at the listener's `address` in the `web` section.
        if: {text: [404]}
      - id: status-400
        cause: >-
          The controller rejected the request as invalid, as it does if the redirect URL is missing from the
          `redirectURIs` of `edge-oidc`.
        check: review the controller's `web` section.
        if: {text: [status 400]}
      - {id: no-server-error, if: {text: ['404', dial tcp, x509]}}
    steps:
      - check: Request the OIDC discovery document.
        command: '@curl -sSki -m 10 https://{.controller|the controller hostname and port}/oidc/.well-known/openid-configuration | head -1'
        expect: status 200 if the controller serves OIDC at this address.
        run-on: the affected host
      - case: it returns 404, and this hostname is not in the listener's `address`
        repair: Point the client at that `address`.
      - case: it returns 404
        repair: >-
          Make any proxy forward `/oidc`, or add `- binding: edge-oidc` to this listener's `apis` under `web`, and
          restart the controllers one at a time.
        command: '@edit-config ziti-controller'
        run-on: the controller's host
        warning: restarting a standalone controller interrupts authentication and new dials.
      - case: '`redirectURIs` of `edge-oidc` does not allow the logged redirect URL'
        repair: >-
          Add the logged redirect URL to `redirectURIs` of `edge-oidc`, and restart the controllers one at a time.
        command: '@change-config'
        run-on: each controller's host
        warning: >-
          setting `redirectURIs` replaces the defaults, which locks out standard clients. Also list
          `openziti://auth/callback` and the `http` and `https` forms of `127.0.0.1:*/auth/callback` and
          `localhost:*/auth/callback`. Restarting a standalone controller interrupts authentication.
        for: status-400
      - case: the request failed with a server error
        investigate: Find the reason in the log of the controller or its proxy.
        for: not no-server-error
    see-also: >-
      This error is wrapped in `failed to authenticate` and is also printed by `ziti login`. The controller adds
      `edge-oidc` automatically only if no listener has it (openziti/ziti#4185, reported in 2.0.0 and open as of
      August 2026).

  - id: go-news-not-fetched
    title: Go SDK client failed to refresh services or sessions
    category: tunnel
    severity: warning
    logged-by: dialer
    program: sdk
    operation: refresh the service list
    texts:
      - failed to load service updates # sdk-golang/ziti/ziti.go
      - controller unavailable checking for service updates, will retry # sdk-golang/ziti/ziti.go, from 1.5.2
      - failed to check if service list update is available # sdk-golang/ziti/ziti.go
      - {text: 'failed to refresh session for %s', distinctive: false} # sdk-golang/ziti/ziti.go
      - failed to refresh edge routers for service %s # sdk-golang/ziti/ziti.go, from 2.0.0-pre1
      - failed to refresh services after push unsubscribe # sdk-golang/ziti/subscription.go, from 2.0.0-pre3
      - failed to load controller information, trying again in 5s # sdk-golang/edge-apis/client_edge_client.go, from 1.4.0
    capture: [error]
    harmless-note: This is expected for a minute or two after sleep or a controller restart.
    retried: {limit: 10m}
    meaning: The client may miss service, policy or edge router changes until a retry succeeds.
    resolved-meaning: >-
      Each failed refresh may have delayed service, policy or edge router changes until a retry succeeded.
    causes:
      - cause: The controller is restarting or unreachable, or the cluster has no leader.
        check: read the controller's log at that time.
      - cause: The API session expired while the host was asleep.
        check: the preceding timestamps show a gap.
      - cause: The request that failed was for one service's session.
        check: run `ziti edge policy-advisor identities <identity> <service> -q`.
        if: {text: [failed to refresh session for …]}
    steps:
      - check: If the errors last more than a few minutes, check that the controller is reachable.
        command: '@curl -k -m 10 https://{.controller|the controller hostname and port}/edge/client/v1/version'
        expect: the controller's version. Otherwise, start the controller or restore the path to it.
        run-on: the affected host
        for: connect-fails
      - repair: If the controller responds and the errors persist, restart the application.
        run-on: the affected host
        warning: restarting drops the application's connections.
    see-also: openziti/sdk-golang#394 describes a failure to re-authenticate after sleep.

  - id: go-router-updates-failed
    title: Go SDK client could not get updates from an edge router
    category: tunnel
    severity: warning
    logged-by: dialer
    program: sdk
    operation: refresh the service list
    texts:
      - 'subscribeOne: subscribe to [%s] failed' # sdk-golang/ziti/subscription.go, from 2.0.0-pre3
      - 'ensureRouterSubscribed: subscribe to [%s] failed' # sdk-golang/ziti/subscription.go, from 2.0.0-pre3
      - failed to resubscribe router [%s] after changeset gap # sdk-golang/ziti/subscription.go, from 2.0.0-pre3
      - failed to request posture resync from router [%s] # sdk-golang/ziti/subscription.go, from 2.0.0-pre3
      - failed to unmarshal ServiceChangeSet # sdk-golang/ziti/subscription.go, from 2.0.0-pre3
      - failed to unmarshal PostureStateChange # sdk-golang/ziti/subscription.go, from 2.0.0-pre3
    capture: [error]
    harmless-note: This is expected when a router restarts.
    retried: {limit: 10m}
    meaning: The client may miss service or posture changes that this router pushes.
    causes:
      - cause: The connection to the router closed or stalled.
        if: {not-text: [failed to unmarshal]}
      - id: failed-unmarshal
        cause: The router sent an update that this SDK version cannot decode.
        if: {text: [failed to unmarshal]}
    steps:
      - repair: Rebuild the application with a Go SDK version that matches the router.
        for: failed-unmarshal
      - check: Check that the router is online.
        command: ziti edge list edge-routers 'true limit none'
        expect: true in the ONLINE column.
        for: router-offline
      - repair: If the errors persist, start the router or restore the network path to it.
    samples:
      match:
        - '{"error":"channel closed","file":"github.com/openziti/sdk-golang/ziti/subscription.go:265","level":"error","msg":"subscribeOne: subscribe to [tls:er1.example.com:3022] failed","time":"2026-11-22T20:02:53.424Z"}'

  - id: go-login-not-renewed
    title: Go SDK client could not refresh its API session
    category: tunnel
    severity: warning
    program: sdk
    operation: refresh an API session
    logged-by: dialer
    retried: {limit: 10m}
    texts:
      - {text: 'unable to refresh apiSession, error type %s, will retry', level: info} # sdk-golang/ziti/ziti.go, from 1.2.0
      - {text: 'unable to refresh apiSession, will retry', level: info} # sdk-golang/ziti/ziti.go, until 1.1.2
      - {text: 'session is invalid, trying to login again: %s', distinctive: false} # sdk-golang/ziti/edge/api/client.go, older releases
      - 'failed to get current apiSession %s, trying to login again' # sdk-golang/ziti/ziti.go, until 0.14
      - 'could not re-authenticate, session lost' # tunnel, until 0.15
      - 'could not refresh apiSession: %s' # sdk-golang/ziti/ziti.go
    capture: [error]
    meaning: >-
      The client loses its services if its API session expires before a refresh succeeds. It retries unless it logs
      `session lost`, but after an `*oidc.Error` no retry can succeed (openziti/sdk-golang#777).
    resolved-meaning: >-
      Requests to refresh the API session failed, so the client risked losing its services when the session expired.
    causes:
      - {id: session-lost, if: {text: [session lost]}}
      - {id: oidc-error, if: {text: [oidc.Error]}}
    steps:
      - repair: Restart the tunneler, which has stopped polling for services.
        warning: restarting drops the tunneler's connections.
        for: session-lost
      - repair: Restart the application so that it re-authenticates, and rebuild it with a newer Go SDK.
        for: oidc-error
      - check: Check that the controller is reachable.
        command: '@curl -k -m 10 https://{.controller|the controller hostname and port}/edge/client/v1/version'
        expect: the controller's version, as JSON.
        run-on: the affected host
        for: [not oidc-error or session-lost, connect-fails]
      - case: the controller does not respond
        repair: Start the controller or restore the network path to it.
        for: not oidc-error or session-lost
      - case: the controller responds and the errors persist
        repair: Restart the application.
        warning: restarting drops the application's connections.
        for: not oidc-error or session-lost

  - id: go-router-has-old-login
    title: Client could not update its API session token on an edge router
    category: tunnel
    severity: warning
    program: sdk
    operation: refresh an API session
    texts:
      - error updating current api session token on edge routers # sdk-golang/ziti/ziti.go, from 1.2.6
      - errors during api session token update on all connected edge routers # sdk-golang/ziti/ziti.go, from 1.2.6
      - 'failed to update token on ER %s: %s' # sdk-golang/ziti/ziti.go, from 1.2.6
      - error updating apiSession token to connected ER # sdk-golang/ziti/ziti.go, older releases
    capture: [error]
    harmless-note: One occurrence is expected when a router has just stopped.
    retried: {}
    meaning: >-
      The routers named in the line rejected the refreshed token or did not acknowledge it within 10 seconds. A router
      closes the client's connections when it rejects the token or the old one expires, and the client then reconnects.
    resolved-meaning: An edge router rejected the refreshed token, or did not acknowledge it within 10 seconds.
    causes:
      - cause: The router is overloaded, or the connection to it is dead.
        check: look for `latency timeout` nearby.
        if: {not-text: [could not update token for router]}
      - cause: The router cannot verify the token, because it lacks the controller's signing key or its clock is wrong.
        check: the client's error has `invalid signature`. The router does not log the rejection.
        confirmed-by: [invalid signature]
      - cause: The client re-authenticated, so the token belongs to a different API session.
        if: {text: [API session id does not match]}
      - {id: could-not-update, if: {text: [could not update token for router]}}
    steps:
      - check: If the error has `invalid signature`, check the router's clock and controller connection, and fix either.
        command: '@show-clock'
        expect: the real time, to within a few seconds.
        run-on: the router's host
      - check: Check the router's load and the network path to it.
        command: '@show-load'
        expect: a load average below the number of CPU cores. A higher one means that the host is overloaded.
        run-on: the router's host
        for: not could-not-update
      - repair: If the client does not reconnect, restart the application.

  - id: go-edge-router-silent
    title: Edge router latency probe timed out
    category: tunnel
    severity: warning
    program: sdk
    operation: maintain an edge router connection
    texts:
      - latency timeout after [%s] # sdk-golang/ziti/ziti.go
      - no read traffic on channel since before latency probe was sent, closing channel # sdk-golang/ziti/ziti.go
    harmless-note: This is expected after sleep or a network change.
    retried: {noise: 3}
    meaning: >-
      The client's probe of a router got no response in time. If it logs `closing channel`, all connections through
      that router were dropped and must be redialed.
    resolved-meaning: The client's probes of an edge router got no response in time.
    causes:
      - cause: A network change, NAT timeout or VPN interrupted the connection.
        check: other applications on this host also lost connections.
      - cause: The host was asleep.
        check: the timestamps show a gap.
      - cause: The router is hung or overloaded.
        check: its other clients log the same error.
    steps:
      - check: Measure packet loss to the edge router.
        command: '@ping 20 {.router-address|the address of an edge router}'
        expect: no lost packets on a healthy path. No reply at all may only mean that ping is blocked.
        run-on: the affected host
      - case: some packets are lost, or several routers failed together
        repair: 'Repair the client''s own network connection: its Wi-Fi, VPN or uplink.'
      - case: the failures come at regular intervals
        repair: Raise the idle timeout of the firewall or NAT device on the path.
      - case: otherwise
        check: Check the router's load.
        command: '@show-load'
        expect: a load average below the number of CPU cores. A higher one means that the host is overloaded.
        run-on: the router's host
      - confirm: >-
          Confirm that the client stays connected, with no new error, for longer than the usual time between the
          failures.

  - id: go-login-over
    title: Client's API session is no longer valid
    category: tunnel
    severity: warning
    program: sdk
    operation: dial a service
    texts:
      - 'UNAUTHORIZED: The request could not be completed. The session is not authorized or the credentials are invalid' # edge-api/rest_util, foundation/errorz/messages.go
    harmless-note: One occurrence is expected during re-authentication.
    retried: {}
    meaning: The controller returned UNAUTHORIZED, which makes the client re-authenticate automatically.
    resolved-meaning: The controller returned UNAUTHORIZED, so the client had to re-authenticate.
    causes:
      - cause: The API session expired while the device was asleep or offline.
        check: the log's timestamps show a gap.
      - cause: >-
          The application uses OIDC with a Go SDK older than 1.2.1, which fails to re-authenticate after such a gap.
        check: the error repeats every few seconds.
    steps:
      - repair: If the error persists for more than a minute, restart the application.
        run-on: the affected host
      - prevent: If the application uses a Go SDK older than 1.2.1, rebuild it with 1.2.1 or later.
    see-also: Go SDK 1.2.0 and 1.2.1 each fix a re-authentication bug (openziti/sdk-golang#757, #777).

  - id: go-session-not-given
    title: Go SDK client could not create a service session
    category: tunnel
    severity: warning
    program: sdk
    operation: dial a service
    texts:
      - {text: 'failure creating %s session to service %s', values: [_, service]} # sdk-golang/ziti/ziti.go, from 0.20.7
      - session create failure not recoverable, not retrying # sdk-golang/ziti/ziti.go, older releases
    capture: [errorType, error]
    harmless-note: One occurrence is harmless if no failed dial follows.
    retried: {}
    meaning: The request for a service session failed. The dial or bind fails unless a retry succeeds.
    resolved-meaning: >-
      Requests for a service session failed, which delayed or prevented the dials and binds that needed one.
    causes:
      - cause: The identity has no Dial or Bind policy for the service, or the service was recreated.
        check: run `ziti edge policy-advisor identities` with the identity and the logged service.
        confirmed-by: [404, NOT_FOUND]
      - cause: The controller no longer accepted the API session, which makes the client re-authenticate.
        if: {text: [401, UNAUTHORIZED]}
      - cause: The policies give the identity and the service no edge router in common.
        check: run `ziti edge policy-advisor identities` with the identity and the logged service.
        if: {text: [NO_EDGE_ROUTERS_AVAILABLE]}
      - id: invalid-posture
        cause: The device fails a posture check.
        check: run `ziti edge list posture-checks`.
        if: {text: [INVALID_POSTURE]}
      - cause: The controller is down or unreachable.
        check: run `curl -k https://CONTROLLER/edge/client/v1/version`.
        if: {state: connect-fails}
    steps:
      - check: Check the identity's permissions and routers for the service.
        command: ziti edge policy-advisor identities {.identity} {.service} -q
        expect: 'OKAY, with `Dial: Y` for a client or `Bind: Y` for a host. An ERROR row says what is missing.'
        for: no-service-policy or no-router-policy or router-offline
      - case: the identity should have access but has none
        repair: Create a policy. For a host, use `Bind` instead of `Dial`.
        command: '@create-service-policy {.identity}-{.service}-dial Dial @{.identity} @{.service}'
        warning: this grants access immediately, so confirm first that the identity is meant to have it.
        risky: true
      - case: the advisor reports an error about routers
        check: Run the policy advisor again with `| zlog` added, to get the repair.
        for: no-router-policy or router-offline
      - case: the error is `INVALID_POSTURE`
        recipe: recipe-meet-posture-check
        with: {service: '{.service}'}
        for: invalid-posture
      - case: otherwise
        check: Analyze the controller's log for the reason.
        command: '@log-recent ziti-controller 1h | zlog'
        run-on: the controller's host

  - id: no-edge-router-for-identity
    title: No edge router is assigned to the identity and service
    layer: edge
    headline: 'No policy gives {subject} an edge router for {services|the requested service}'
    resolved-headline: 'No edge router was available to {subject} for {duration}'
    category: tunnel
    severity: error
    program: sdk
    operation: dial a service
    texts:
      - No edge routers are assigned and online to handle the requested connection # controller/apierror/messages.go
    when:
      - {msg: {is: NO_EDGE_ROUTERS_AVAILABLE}}
    # IsSharedEdgeRouterPresent in controller/model/edge_router_manager.go reads only the policies' links.
    meaning: >-
      An identity can dial or host a service only through an edge router that the policies assign to both of
      them. Despite its wording, this error does not depend on whether a router is online.
    resolved-meaning: The policies gave the identity and the service no edge router in common.
    causes:
      - cause: No edge router policy gives the identity one of the service's routers.
        check: run `ziti edge list identity edge-routers <identity>`.
      - cause: No service edge router policy gives the service one of the identity's routers.
        check: run `ziti edge list service edge-routers <service>`.
    steps:
      - check: Find out whether the identity or the service is missing a router.
        command: ziti edge policy-advisor identities {.identity} {.service} -q
        expect: >-
          the number of routers after the identity's name and after the service's. A 0 shows which one has none, and
          `Common Routers: (0/0)` that they share none.
        for: no-router-policy or router-offline
      - case: the identity has no routers
        repair: >-
          Create an edge router policy for each affected identity, including those that host the service. To cover a
          group, use its `#attribute` instead of a name.
        command: |-
          ziti edge create edge-router-policy {.identity}-routers \
            --identity-roles @{.identity} --edge-router-roles @{.router|the name of an edge router}
        warning: every identity that the policy matches gains access to that router.
        risky: true
      - case: the service has none of the identity's routers
        repair: Create a service edge router policy for each affected service.
        command: |-
          ziti edge create service-edge-router-policy {.service}-routers \
            --service-roles @{.service} --edge-router-roles @{.router|the name of an edge router}
        risky: true
      - confirm: Confirm that every identity that dials or hosts the service has a router.
        command: ziti edge policy-advisor services {.service} -q
        expect: OKAY in every row. Otherwise, repeat the repair for the identity in that row.
      - investigate: If it recurs, find out whether the identity or the service is missing a router.
        command: ziti edge policy-advisor identities {.identity} {.service} -q
        expect: a router count after each name. A 0 shows which one needs a router policy.
        for: resolved
    samples:
      match: ['{"level":"error","msg":"NO_EDGE_ROUTERS_AVAILABLE"}']
      no-match: ['{"level":"error","msg":"NO_EDGE_ROUTERS_AVAILABLE is not handled"}']

  - id: posture-refuses-session
    title: 'Controller denied a session: posture data is missing or invalid'
    category: tunnel
    severity: warning
    program: sdk
    operation: dial a service
    texts:
      - Posture response data is missing or wrong # controller/apierror/messages.go
    meaning: The service policy has a posture check that the device has not answered or does not pass.
    resolved-meaning: The service policy has a posture check that the device had not answered or did not pass.
    causes:
      - cause: The device does not meet a requirement, such as a running process or a minimum OS version.
        check: run `ziti edge list posture-checks`.
      - cause: The application does not support posture responses.
    steps:
      - recipe: recipe-meet-posture-check
        with: {service: '{.service}'}

recipes:
  - id: recipe-rerun-exited-command # the planner puts it in place of the confirmation
    title: Run a command that has exited again
    steps:
      - confirm: Run the command again, because it exited with this error, and confirm that it now works.
