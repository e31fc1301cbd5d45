version: 1

signatures:
  - id: client-never-came-to-its-circuit
    title: A client gave up before its connection was ready
    category: circuits
    severity: warning
    program: router
    attempt: dial a service
    texts:
      - xgress circuit not started in time, closing # sdk-golang/xgress/xgress.go, from 1.6.0
    capture: [xgress]
    normal: Single lines.
    harmless:
      - {times: 10, in: 1h}
      - {lasts: 5m}
    meaning: The hosting side of a connection was ready for 3 minutes and no first message of the client arrived.
    causes:
      - cause: the client gave up or died while the dial was under way; slow dials make this frequent
        check: 'controller: `late` answers, `timeout creating routes`'
      - cause: payload does not get through the links between the two routers
        check: forwarding errors in the routers' logs
    steps:
      - do: Wait, if these are single lines.
      - do: 'If there are many, find out why connecting is slow: look for timeouts in the log of the controller.'
        command: journalctl -u ziti-controller -o cat --since '1 hour ago' | grep 'timeout creating routes'
        machine: the controller's machine
    beside: '`xgress` has the form {c/CIRCUIT|@/ADDRESS}<Terminator>: the circuit id connects it with the other logs.'

  - id: client-dial-failed-at-router
    title: A client could not reach its service
    category: circuits
    severity: error
    vague: true
    program: router
    attempt: dial a service
    texts:
      - {text: failed to dial fabric, weak: true} # router/xgress_edge/listener.go
    capture: [connId, identityId, token, service, ctrlId, src, error]
    normal: Single lines while hosts restart.
    harmless:
      - {lasts: 5m, same: [service, token]}
    meaning: >-
      A client connected to this router (fields connId, type) or the router's own tunneler (field service) dialled a
      service, and the controller refused or could not do it. `error` is the reason, exactly as the client gets it.
    causes:
      - cause: >-
          `timeout waiting for message reply`: the controller did not answer in time, or the router has lost it (30 s for
          clients; for the router's tunneler `dialOptions.connectTimeoutSeconds` of intercept.v1, 5 s unless set)
        check: controller's log at that time; dialOptions.connectTimeoutSeconds of 0 fails within a millisecond
    steps:
      - do: Read the reason in `error` and act on that one. The client got the same words.
      - do: 'If it is `timeout waiting for message reply`, look at the controller: it did not answer in time.'
        command: journalctl -u ziti-controller --since '10 min ago'
        machine: the controller's machine
    beside: >-
      Which client: `_context` ends in i{CLIENT/…} from 1.3 on, where CLIENT is the identity's id (Go) or
      ziti-sdk-c[N]@HOSTNAME (C); from 2.0 identityId. Which service: only in the text (an id) or in the controller's line.
      connId is the number in the C client's conn[CONTEXT.CONNID/…]. From 2.1.0 `error` begins with `code: N, message:`.

  - id: router-has-no-controller-for-dial
    title: The router has no controller to ask
    category: circuits
    severity: error
    program: router
    attempt: dial a service
    texts:
      - no controller available, cannot create circuit # router/xgress_edge/listener.go
    capture: [connId, identityId, token, service]
    normal: For seconds after the router's start, and on 2.x while its only controller restarts.
    harmless:
      - {start: 1m}
      - {then: [router-reached-controller], within: 10m}
      - {lasts: 2m}
    meaning: >-
      A client dials a service and this router has no controller to ask: since its start it has reached none, or not the
      one where the client logged in.
    causes:
      - cause: >-
          the controller has been down or unreachable since the router's start; from 2.1 on also one that has been silent for
          30 seconds
        check: 'router: `unable to connect controller`; controller: ziti edge list edge-routers (column Online)'
      - cause: the controller was restarted and the router did not recover (1.6.14 and before, after long uptime)
        check: the router says that it is reconnected, the line goes on for every new client
      - cause: 'cluster: logins of the old kind only work with the controller that made them, and that one is offline'
        check: ctrlId of other lines
    steps:
      - do: See whether the controller runs, and start it if not.
        command: systemctl status ziti-controller
        machine: the controller's machine
      - do: See whether the controller shows the router as online (column Online).
        command: ziti edge list edge-routers
      - do: If it does, and the line goes on for new clients, restart the router.
        command: sudo systemctl restart ziti-router
        machine: the router's machine
        danger: This cuts the connections that run over the router.
      - do: 'Upgrade that router: up to 1.6.15 it can lose its controller permanently when the controller restarts.'
        machine: the router's machine
        danger: >-
          The upgrade restarts the router and cuts the connections that run over it. Do not go to 2.x before all controllers
          are 2.x.
        versions: '<1.6.16'
    beside: >-
      Existing connections still work; only new ones fail. Up to 2.0 a controller that is lost later does not give this
      line, but `failed to dial fabric` with `timeout waiting for message reply` after 30 seconds. Known defect:
      openziti/ziti#3769, reported with 1.6.14; 1.6.16 and 2.0.0 keep the channel's id over a reconnect
      (openziti/channel#242)

  - id: router-denied-access
    title: The client may not use the service
    category: circuits
    severity: error
    program: router
    attempt: dial a service
    texts:
      - {text: access denied, file: router/xgress_edge/listener.go} # from 2.0.0-pre1
      - no policies provide access # router/posture/errors.go, from 0.32.0-alpha-1
      - 'policy %s [%s] failed due to %s error(s): %s' # router/posture/errors.go, from 0.32.0-alpha-1
      - no access to service, failed %s access check # router/xgress_edge/listener.go, from 1.7.0
      - identity not found by id # common/router_data_model.go
      - {text: service not found by id, file: common/router_data_model.go} # from 0.32.0-alpha-1
    capture: [connId, identityId, error]
    normal: For seconds after the identity, the service or the policy was made.
    harmless:
      - {lasts: 5m, same: [identityId]}
    meaning: >-
      From 2.0 the router itself checks whether a client (with a login of the new kind, OIDC) may dial or host a service,
      and refused it.
    causes:
      - cause: '`no policies provide access`: no service policy of the right type joins identity and service'
        check: ziti edge policy-advisor identities IDENTITY SERVICE -q
      - cause: '`policy … failed due to … posture check …`: a posture check is not met; the text names it'
        check: ziti edge list posture-checks; see whether the client's MFA or process is up to date
      - cause: '`identity not found by id`, `service not found by id`: the router''s copy of the model is behind or empty'
        check: ziti fabric validate router-data-model 'name="ROUTER"'; router's lines about the data model
    steps:
      - do: 'See whether the client may use the service: Dial must be Y, or Bind for a host.'
        command: ziti edge policy-advisor identities {identityId} {.service} -q
      - do: If it is N and should be Y, give it the policy.
        command: ziti edge create service-policy {.policy} Dial --service-roles @{.service} --identity-roles @{identityId}
        machine: where you are logged in
      - do: If the text names a posture check, let the user fulfil it (MFA, program, operating system).
        command: ziti edge list posture-checks
      - do: If all that is right, the router's copy of the policies may be old. Compare it.
        command: ziti fabric validate router-data-model 'name="{.router}"'
      - do: Then give the router the controller's state. Connections that are allowed go on.
        command: ziti fabric validate router-data-model 'name="{.router}"' --fix
        versions: '>=1.3'
        machine: where you are logged in
        danger: Connections that the policies no longer allow end.
    beside: 'The controller''s log has nothing: nobody asked it. Client: `failed to connect, reason=` with the same text.'

  - id: service-token-refused-by-router
    title: The client's session for the service is outdated
    category: circuits
    severity: error
    program: router
    attempt: dial a service
    texts:
      - 'failed to create service token from JWT: %s' # router/state/manager.go, from 1.7.0
      - api session id (%s) does not match service session api session id (%s) # router/state/token.go, from 1.7.0
      - unable to get service token either by JWT parsing or id lookup # router/state/manager.go, from 1.7.0
      - no such service session token # router/xgress_edge/listener.go, from 1.7.0
    capture: [connId, identityId]
    normal: Once for each client after an upgrade.
    harmless:
      - {lasts: 5m, same: [identityId]}
    meaning: From 2.0 the router checks the client's token for the service and cannot use it. The message itself is this text.
    causes:
      - cause: the client renewed its login and went on with the old service token (ids do not match)
        check: openziti/ziti-tunnel-sdk-c#1215
      - cause: the token expired
        check: text ends in `token is expired`
      - cause: >-
          the client still has a session from before the controller's upgrade to 2.0 (`unable to get service token either by
          …`)
        check: 'restart the client: it works'
      - cause: the router does not have the key that signed the token
        check: text has `unable to find key` or `signature is invalid`
    steps:
      - do: Restart the client.
        machine: the client's machine
        danger: Its open connections end.
      - do: If it comes back, upgrade the client.
        machine: the client's machine
        danger: Its open connections end.
      - do: If all clients of one router fail, its copy of the controller's keys may be old. Compare it.
        command: ziti fabric validate router-data-model 'name="{.router}"'
      - do: Then give the router the controller's state.
        command: ziti fabric validate router-data-model 'name="{.router}"' --fix
        versions: '>=1.3'
        machine: where you are logged in
        danger: Connections that the policies no longer allow end.
    beside: 'Client: `failed to connect, reason=` with the same text. Known defect: openziti/ziti-tunnel-sdk-c#1215'

  - id: connect-v2-refused-by-router
    title: The client dials in a way that this router does not support
    category: circuits
    severity: error
    program: router
    attempt: dial a service
    texts:
      - connect-v2 requires an OIDC API session; legacy sessions must use the V1 dial path # router/xgress_edge/listener.go, from 2.1.0-pre1
      - service header not set in ConnectV2 request # router/xgress_edge/listener.go, from 2.1.0-pre1
      - service not found by name # router/xgress_edge/listener.go, from 2.1.0-pre1
    capture: [connId, identityId, serviceName]
    meaning: A client used the new kind of dial (connect-v2) and the router cannot serve it.
    causes:
      - cause: the client logged in the old way
        check: the client's SDK settings for OIDC
      - cause: '`service not found by name`: a mistyped or brand-new service'
        check: ziti edge list services 'name="NAME"'
    steps:
      - do: If the text says `service not found by name`, see whether the service exists and has exactly this name.
        command: ziti edge list services 'name="{serviceName}"'
      - do: 'Otherwise change the client program''s settings: it must log in with OIDC, or dial in the old way.'

  - id: client-login-unknown-to-router
    title: The router does not know the client's login
    category: circuits
    severity: error
    program: router
    attempt: connect to an edge router
    texts:
      - {text: failure accepting edge channel %s with underlay, weak: true} # router/xgress_edge/accept.go, from 1.6.0
      - {text: failure accepting edge channel %s with mult-underlay, weak: true} # router/xgress_edge/accept.go, from 1.6.0
      - error accepting (%s) # router/xgress_edge/accept.go, until 2.0.3
      - 'no api session found for token [%s], fingerprint: [%s], subjects [%s]' # router/xgress_edge/connections.go
    capture: [error]
    normal: A burst after a restart of the controller or the router.
    harmless:
      - {lasts: 5m, same: [error]}
    meaning: >-
      A client tried to connect to this router and was refused: the router does not know its login. The text may quote the
      login's token: a secret.
    causes:
      - cause: the login has expired or was removed; the client comes back with an old one
        check: subjects in the text name the client; ziti edge list api-sessions shows logins of the old kind
      - cause: 'the router does not know the logins yet: it has just started, or lost the controller'
        check: router's lines about `sync` and the ctrl channel
      - cause: 'in a cluster: the client logged in to a controller that this router is not connected to'
        check: ziti fabric inspect connected-routers
    steps:
      - do: 'Wait a minute: clients log in again by themselves.'
      - do: If one client is still refused, restart it.
        machine: the client's machine
        danger: Its open connections end.
      - do: If all are refused, first look at the router's connection to the controller (column Online).
        command: ziti edge list edge-routers
      - do: Only if that connection is good, restart the router.
        command: sudo systemctl restart ziti-router
        machine: the router's machine
        danger: This cuts the connections that run over the router.
    beside: >-
      The C client writes `connect rejected:` with the same text. In 1.x `error accepting (…)` is also written for broken TLS
      handshakes and, with `closed`, at shutdown.

  - id: client-certificate-not-of-its-login
    title: The router refuses the certificate of a client's login
    category: circuits
    severity: error
    program: router
    attempt: connect to an edge router
    texts:
      - invalid client certificate for api session # router/xgress_edge/connections.go
    capture: [error]
    meaning: >-
      The router knows the client's login, but cannot confirm that the client's certificate belongs to it, and refuses the
      client.
    causes:
      - cause: >-
          in a cluster, another controller issued the certificate, with an intermediate certificate or a CA that this router
          leaves out of its check: a defect of releases before 2.0.4
        check: it affects only clients that logged in to one of the controllers, or all whose CA is not the controllers' own
      - cause: the client renewed or replaced its certificate after it had logged in
        check: it is over when the client is restarted
      - cause: the client has no certificate of its own, and the router is older than 1.5.1
        check: clients that were enrolled with a token are accepted
    steps:
      - do: See how many clients are affected, and which release the router has.
        command: ziti edge list edge-routers -j
        machine: where you are logged in
      - do: If it is one, restart that client, so that it logs in again.
        machine: the client's machine
        danger: Its open connections end.
      - do: If there are more, upgrade the routers, one after the other.
        danger: All connections over a router end when it restarts.
    beside: The C client writes `connect rejected:` with the same text.

  - id: client-certificate-expired-at-router
    title: A client's certificate has expired
    category: circuits
    severity: error
    program: router
    attempt: connect to an edge router
    texts:
      - client certificate is expired and auth policy does not allow expired certs # router/xgress_edge/connections.go, from 2.0.0-pre12
      - API session certificate is expired # router/xgress_edge/connections.go, from 2.0.0-pre12
    capture: [error]
    meaning: The client's certificate has expired, or is not valid yet, by the clock of this router.
    causes:
      - cause: the client's certificate was not renewed in time
        check: openssl x509 -noout -enddate -in CERTIFICATE
      - cause: the router's clock is wrong
        check: date -u
    steps:
      - do: See whether the router's clock is right, and set it if not.
        command: date -u
        machine: the router's machine
      - do: If it is, make a new enrolment token, and enrol the device with it. Its identity and its policies stay.
        command: ziti edge create enrollment ott {.identity} -d 1440 -o {.file|a name for the token file}.jwt
        machine: where you are logged in

  - id: router-listener-dial-failed
    title: A port of the router could not reach its service
    category: circuits
    severity: error
    program: router
    attempt: dial a service
    texts:
      - error creating circuit (%s) # router/xgress_proxy/listener.go
      - error creating session (%s) # router/xgress_proxy_udp/listener.go
      - failure creating circuit # router/xgress_router/request.go
      - failed to send CircuitRequest message (%s) # router/xgress_router/request.go
      - unexpected controller response to circuit request, response content type [%s] # router/xgress_router/request.go
    harmless:
      - {lasts: 5m}
    meaning: >-
      Somebody connected to a port that the router's configuration maps to a service (listener of binding proxy,
      proxy_udp, transport), and the router could not dial the service.
    causes:
      - cause: the reason is in the brackets of `error creating circuit (…)`
      - cause: '`ctrl not ready`: the router has no controller'
        check: router's lines about the ctrl channel
      - cause: the service's name in the listener's options is wrong
        check: '`service:` of that listener'
    steps:
      - do: Read the reason in the brackets of `error creating circuit (…)` and act on it.
      - do: See whether `service:` of that listener in the router's configuration names a service that exists.
        command: ziti edge list services 'name="{.service}"'
      - do: If it is wrong, correct it and restart the router.
        command: sudo systemctl restart ziti-router
        machine: the router's machine
        danger: This cuts the connections that run over the router.
    beside: >-
      `failure creating circuit` itself has no reason (its error is empty); the next line or the controller has it. The
      controller writes `route attempt for circuit failed`, but no `responded with error`, for these dials.
