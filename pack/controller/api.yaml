version: 1

signatures:
  - id: rest-unhandled
    title: A request failed inside the controller
    category: api
    severity: error
    program: controller
    attempt: call the controller's API
    versions: ">=1.2"
    when:
      - {msg: unhandled error returned to REST API}
    unless:
      - {error: In a readonly state} # readonly-write-refused says so
    capture: [uri]
    normal: 'With `In a readonly state`: during a rolling upgrade, until all members run one release.'
    meaning: >-
      A request failed for a reason that the API has no code for; the client got status 500 `UNHANDLED`. `uri` says what was
      asked, `error` why.
    causes:
      - cause: 'the controllers of the cluster run different releases: it is read-only'
        check: '`readonly state: different versions detected in cluster`; finish the upgrade'
      - cause: the database refuses writes or is being replaced
        check: '`database not open`, `no space left`'
      - cause: the request itself cannot be carried out
        check: one `uri`, always the same `error`
    steps:
      - do: 'Read `error`: it says why; `uri` says what was asked.'
      - do: If it is about different versions, finish the upgrade of all controllers.
        command: ziti agent cluster list
        machine: the controller's host
      - do: If it is about the database or of space, look at the disk.
        command: df -h
        machine: the controller's host
      - do: If it is always the same request, correct the script or program that sends it.
    beside: Refusals with a code of their own (wrong password, expired enrolment, not found) leave no such line.
    samples:
      match:
        - '{"error":"leadership lost while committing log","file":"github.com/openziti/ziti/controller/api/responder.go:133","func":"github.com/openziti/ziti/controller/api.(*ResponderImpl).RespondWithError.func1","level":"error","msg":"unhandled error returned to REST API","time":"2026-11-22T19:33:56.880Z","uri":"/edge/management/v1/identities"}'
      other:
        - '{"error":"unable to execute command. In a readonly state: different versions detected in cluster","file":"github.com/openziti/ziti/controller/api/responder.go:133","func":"github.com/openziti/ziti/controller/api.(*ResponderImpl).RespondWithError.func1","level":"error","msg":"unhandled error returned to REST API","time":"2026-11-22T19:33:56.880Z","uri":"/edge/management/v1/identities"}'
        - '{"error":"write: broken pipe","file":"github.com/openziti/ziti/controller/api/responder.go:155","func":"github.com/openziti/ziti/controller/api.(*ResponderImpl).RespondWithApiError","level":"error","msg":"could not respond with error, producer errored","requestId":"z0s0","time":"2026-11-22T19:33:56.880Z"}'

  - id: cert-auth-no-cert
    title: A login by certificate came without a certificate
    category: api
    severity: error
    program: controller
    attempt: log in with a certificate
    when:
      - {msg: no client certificates found}
    capture: [changeContext]
    normal: Single lines from scripts or scanners.
    meaning: Somebody wanted to log in by certificate and showed no certificate.
    causes:
      - cause: a proxy, load balancer or CDN in front of the controller ends TLS and drops the certificates
        check: >-
          all devices fail; `src.remote` in `changeContext` is always the proxy; the certificate seen from outside is not the
          controller's
      - cause: a browser, script or scanner called the address
        check: few lines from one address
    steps:
      - do: 'See who answers at the address that the devices use: it must be the controller''s certificate, not that of a proxy.'
        command: openssl s_client -connect {.host}:{.port} </dev/null 2>/dev/null | openssl x509 -noout -subject -issuer
        machine: a device, or any machine outside
      - do: >-
          If a proxy, load balancer or CDN answers, let it pass TLS through to the client API (layer 4, without opening
          it).
        machine: the proxy
        danger: >-
          Connections through the proxy break for a moment. If the proxy also serves browsers with a public certificate,
          the controller must show that certificate from then on.
    beside: >-
      `src.remote` in `changeContext` is the address (from 1.6.2). The C SDK (ziti-edge-tunnel, desktop and mobile) writes
      `API request[/authenticate] failed code[INVALID_AUTH]`.
    samples:
      match:
        - '{"authMethod":"cert","file":"github.com/openziti/ziti/controller/model/authenticator_mod_cert.go:128","func":"github.com/openziti/ziti/controller/model.(*AuthModuleCert).Process","level":"error","msg":"no client certificates found","time":"2026-11-22T19:45:08.870Z"}'
      other:
        - '{"error":"x509: certificate signed by unknown authority","file":"github.com/openziti/ziti/controller/model/authenticator_mod_cert.go:154","func":"github.com/openziti/ziti/controller/model.(*AuthModuleCert).verifyClientCerts","level":"error","msg":"error verifying client certificate via static root pool, trying other pools","time":"2026-11-22T20:00:39.842Z"}'

  - id: api-jwt-rejected
    title: A token could not be read (1.1 and older)
    category: api
    severity: error
    program: controller
    attempt: call the controller's API
    when:
      - {msg: error during JWT parsing during API request}
    normal: Whenever people can work.
    meaning: >-
      1.1 and older only: a request had a token that this controller did not sign or that has expired. The error comes
      before the controller looks whether it is the token of an identity provider.
    causes:
      - cause: 'tokens of an identity provider, as BrowZer and MFA send them: harmless'
        check: '`key is of invalid type` or `signature is invalid`; people can work'
      - cause: a session of a cluster login has expired
        check: '`token is expired`; the client logs in again'
    remedy: >-
      If valid clients are refused on one controller only, check that it is a member and up to date (`ziti agent cluster
      list`).
    beside: 'Known defect: openziti/ziti#1690'
    samples:
      match:
        - '{"error":"token signature is invalid: token is unverifiable: ''none'' signature type is not allowed","file":"github.com/openziti/ziti/controller/env/appenv.go:862","func":"github.com/openziti/ziti/controller/env.(*AppEnv).getJwtTokenFromRequest","level":"error","msg":"error during JWT parsing during API request","time":"2026-11-22T19:45:08.837Z"}'
      other:
        - '{"audience":"","authMethod":"ext-jwt","error":"jwt failed to parse: token is malformed: could not base64 decode header: illegal base64 data at input byte 0","file":"github.com/openziti/ziti/controller/model/authenticator_mod_ext_jwt.go:86","func":"github.com/openziti/ziti/controller/model.(*candidateResult).LogResult","issuer":"","level":"error","msg":"failed to validate candidate JWT at index 0","time":"2026-11-22T19:45:08.899Z"}'

  - id: oidc-request-error
    title: An OIDC request was refused
    category: api
    severity: error
    when:
      - {oidc_error.type: {exists: true}, hint: oidc_error, level: [warning, error, fatal, panic]}
    normal: >-
      A client sent a login request that OIDC does not allow, for instance without a redirect address or for an unknown
      client. It was refused.
    meaning: >-
      The OIDC part of the API writes its own lines, with their own date and time and not as JSON. It calls every bad
      request an error.
    causes:
      - "'client not found' or 'missing redirect_uri': a wrong client, a scanner or a test"
      - "'request not found': the login was started on another controller or before a restart"
    remedy: None, unless real users cannot log in; then see which text comes with their attempts.
    samples:
      match:
        - '2026/11/22 20:00:40 ERROR auth request oidc_error.parent="auth request is missing redirect_uri" oidc_error.description="auth request is missing redirect_uri" oidc_error.type=server_error'
        - '2026/11/22 20:00:40 ERROR request error oidc_error.parent="client not found" oidc_error.description="client not found" oidc_error.type=server_error'
        - '{"time":"2026-11-22T20:00:40.120Z","level":"ERROR","msg":"request error","oidc_error":{"parent":"client not found","description":"client not found","type":"server_error"}}'
      other:
        - '{"file":"github.com/openziti/ziti/controller/env/security_ctx.go:480","func":"github.com/openziti/ziti/controller/env.(*SecurityCtx).verifyOidcCertPoP","level":"warning","msg":"OIDC cert PoP failed: no client certificate presented","time":"2026-11-22T20:00:39.842Z"}'

  - id: oidc-request-not-found
    title: A login continued on a controller that did not start it
    category: api
    severity: warning
    when:
      - {error: {is: request not found}, level: [warning, error, fatal, panic]}
      - {oidc_error.parent: request not found, level: [warning, error, fatal, panic]}
    harmless:
      - {lasts: 10m}
    meaning: >-
      One controller keeps the steps of an OIDC login in its memory. The browser or SDK came to another controller with
      the next step, or that controller was restarted in between.
    causes:
      - >-
        a load balancer without affinity in front of several controllers: it happens at random, only with more than one
        member behind it
      - "a controller restart during the login: once, right after a start"
    remedy: >-
      Give the OIDC path session affinity on the load balancer.
    samples:
      match:
        - '{"error":"request not found","file":"github.com/openziti/ziti/controller/oidc_auth/login.go:120","func":"github.com/openziti/ziti/controller/oidc_auth.(*login).authenticate","level":"error","msg":"could not load auth request","time":"2026-11-22T20:00:39.842Z"}'
        - '2026/11/22 20:00:40 ERROR request error oidc_error.parent="request not found" oidc_error.description="request not found" oidc_error.type=server_error'
        - '{"time":"2026-11-22T20:00:40.120Z","level":"ERROR","msg":"request error","oidc_error":{"parent":"request not found","description":"request not found","type":"server_error"}}'
      other:
        - '{"error":"invalid entity. No entity with id abc: not found","level":"error","msg":"request failed","time":"2026-11-22T20:00:39.842Z"}'
        - '2026/11/22 20:00:40 ERROR request error oidc_error.parent="client not found" oidc_error.description="client not found" oidc_error.type=server_error'

  - id: enroll-ca-failed
    title: No CA here lets this device enrol itself
    category: api
    severity: error
    program: controller
    attempt: enrol a device with its own certificate
    when:
      - {msg: 'failed enrollment, no matching CA found'}
      - {msg: 'enrollment failed, fingerprint already in use'}
    capture: [method, caCheckCount, intermediateCount]
    meaning: >-
      The device's certificate comes from no CA that may enrol devices automatically. `caCheckCount` says how many such
      CAs there are.
    causes:
      - cause: '`caCheckCount` 0: the CA is not verified, or automatic enrolment is off'
        check: ziti edge list cas
      - cause: the certificate has expired, or may not be used for client login (extended key usage)
        check: '`openssl x509 -in cert.pem -noout -dates -ext extendedKeyUsage`'
      - cause: an intermediate certificate is missing in the device's file
        check: '`intermediateCount` 0 and an issuer that is not the CA itself'
    steps:
      - do: >-
          See whether the flags of the CA show V (verified) and A (its devices may enrol by themselves); `caCheckCount` 0
          means that no CA has both.
        command: ziti edge list cas
      - do: See whether the device's certificate is valid today and made for clients.
        command: openssl x509 -in cert.pem -noout -issuer -dates -ext extendedKeyUsage
        machine: the device
      - do: If the certificate is wrong, issue a new one, or let the device send the whole chain.
      - do: If the CA is not verified, prove that it is yours.
        command: ziti edge verify ca {.name|the name of the CA} --cacert {.ca|the CA} --cakey {.key}
        machine: where you are logged in
      - do: If the CA may not enrol devices, allow it.
        command: ziti edge update ca {.name|the name of the CA} --autoca
        machine: where you are logged in
        danger: >-
          Anyone who holds a certificate of this CA can then create an identity. On controllers up to 1.6.17, in 1.7 and
          in 2.0.0 this leaves an empty external-id rule on a CA that had none, and enrolment still fails. `ziti edge
          update ca NAME --clear-external-id-claim` clears it (CLI from 1.6.18 or 2.0.1).
    beside: The client gets CERT_FAILED_VALIDATION.
    samples:
      match:
        - '{"caCheckCount":1,"file":"github.com/openziti/ziti/controller/model/enrollment_mod_ca.go:117","func":"github.com/openziti/ziti/controller/model.(*EnrollModuleCa).Process","level":"error","msg":"failed enrollment, no matching CA found","time":"2026-11-22T20:00:39.842Z"}'
        - '{"file":"github.com/openziti/ziti/controller/model/enrollment_mod_ca.go:153","func":"github.com/openziti/ziti/controller/model.(*EnrollModuleCa).Process","level":"error","msg":"enrollment failed, fingerprint already in use","time":"2026-11-22T20:00:39.842Z"}'
      other:
        - '{"error":"token is expired","level":"error","msg":"could not verify token","time":"2026-11-22T20:00:39.842Z"}'

  - id: jwt-audience-type
    title: A token of the wrong kind was presented
    category: api
    severity: warning
    when:
      - {error: 'invalid audience, expected an instance of'}
      - {error: 'invalid token type, expected'}
      - {msg: 'invalid audience, expected an instance of'}
      - {msg: 'invalid token type, expected'}
    normal: >-
      One client used a token that is not meant for this call, for example a refresh token, and was refused.
    harmless:
      - {lasts: 10m}
    meaning: >-
      The token is signed by this cluster, but its audience or type does not fit.
    causes:
      - "a client that uses a refresh or service token instead of an access token"
      - "client and controllers of very different releases"
    remedy: >-
      Let the client log in again; update an SDK that keeps doing it.
    samples:
      match:
        - '{"error":"invalid audience, expected an instance of openziti or legacy, got [native]","level":"error","msg":"could not validate token","time":"2026-11-22T20:00:39.842Z"}'
        - '{"error":"invalid token type, expected a, got r","level":"error","msg":"could not validate token","time":"2026-11-22T20:00:39.842Z"}'
        - '{"level":"error","msg":"could not validate token: invalid audience, expected an instance of openziti or legacy, got [native]","time":"2026-11-22T20:00:39.842Z"}'
        - '{"level":"error","msg":"could not validate token: invalid token type, expected a, got r","time":"2026-11-22T20:00:39.842Z"}'
      other:
        - '{"error":"token audience [x] does not match expected audience [openziti]","level":"error","msg":"token verification failed","time":"2026-11-22T19:45:08.899Z"}'

  - id: jwt-issuer-host
    title: No certificate covers the API's advertised address
    category: api
    severity: error
    versions: ">=1.2"
    when:
      - {msg: 'could not find a server certificate for the edge.api.address host ['}
    meaning: >-
      Enrolment tokens are signed with the certificate of the address in `edge.api.address`, and no server certificate of
      this controller names that host. Enrolments cannot be created here.
    causes:
      - "the address was changed and the certificate was not"
      - "the certificate was renewed without that name"
    remedy: >-
      Issue a server certificate whose names include the host in brackets, or correct `edge.api.address`.
    samples:
      match:
        - '{"file":"github.com/openziti/ziti/controller/env/appenv.go:378","func":"github.com/openziti/ziti/controller/env.(*AppEnv).getEnrollmentTlsCert","hostnameErrors":[{}],"level":"error","msg":"could not find a server certificate for the edge.api.address host [ctrl.example.com]","time":"2026-11-22T20:00:39.842Z"}'
      other:
        - '{"error":"could not find [edge.api.address] value [ctrl.example.com:1280] in any server","level":"error","msg":"error starting ziti-controller","time":"2026-11-22T20:00:39.842Z"}'

  - id: totp-auth-lock
    title: Too many wrong passwords, but the identity could not be locked
    category: api
    severity: error
    program: controller
    attempt: log in with a password
    when:
      - {msg: 'could not lock identity, unhandled error'}
    capture: [username, identityId]
    normal: On 1.x successful logins count too, so it need not be an attack.
    meaning: 'The limit of wrong passwords was reached, but the identity could not be locked: guessing can go on.'
    causes:
      - cause: the cluster had no leader, or the database refused the write
        check: '`error` of the record'
    steps:
      - do: Fix what `error` names. In a cluster, first see whether there is a leader.
        command: ziti agent cluster list
        machine: the controller's host
      - do: >-
          See whether the attempts go on and whether somebody is attacking. Only then lock the identity by hand, with the
          next two steps.
      - do: 'Get a token for the API: it is the `token` in the answer.'
        command: 'curl -sk ''https://localhost:{.port}/edge/management/v1/authenticate?method=password'' -H ''Content-Type: application/json'' -d ''{"username":"{.admin}","password":"{.password}"}'''
        machine: the controller's host
      - do: Disable the identity for an hour.
        command: 'curl -sk -X POST -H ''zt-session: {.token|your session token}'' -H ''Content-Type: application/json'' -d ''{"durationMinutes": 60}'' https://localhost:{.port}/edge/management/v1/identities/{identityId}/disable'
        machine: the controller's host
        danger: >-
          Its sessions end at once, and with them every service that it uses or hosts. With 0 minutes it stays disabled
          until somebody enables it.
    beside: '`max attempts exceeded` comes directly before it.'
    samples:
      match:
        - '{"authMethod":"password","error":"Cluster has no leader, unable to make model updates.","file":"github.com/openziti/ziti/controller/model/authenticator_mod_updb.go:175","func":"github.com/openziti/ziti/controller/model.(*AuthModuleUpdb).Process","level":"error","msg":"could not lock identity, unhandled error","time":"2026-11-22T20:00:39.842Z","username":"admin"}'
      other:
        - '{"authMethod":"password","authPolicyId":"default","authenticatorId":"eZz6x9OwOW","file":"github.com/openziti/ziti/controller/model/authenticator_mod_updb.go:202","func":"github.com/openziti/ziti/controller/model.(*AuthModuleUpdb).Process","identityId":"n28R9x5a5","level":"error","msg":"could not authenticate, password does not match","time":"2026-11-22T20:00:39.842Z","username":"admin"}'

  - id: api-answer-not-delivered
    was: [rest-producer-error]
    title: A client did not wait for its answer
    category: access
    severity: info
    program: controller
    attempt: call the controller's API
    texts:
      - could not respond, producer errored # controller/api/responder.go
      - could not respond with producer error # controller/api/responder.go
      - could not respond, writing to response failed # controller/api/responder.go
      - could not respond with error, producer errored # controller/api/responder.go
      - 'http: superfluous response.WriteHeader call from %s (%s:%s)' # controller/api/timeouts.go
      - failure encoding health check results # controller/webapis/controller-health.go
      - 'unexpected issue creating pkcs7 degenerate: %s' # controller/internal/routes/enroll_router.go
      - could not marshal data payload, attempting to respond with a marshalling error # controller/oidc_auth/render.go, from 0.34.0
      - could not write marshaling error, failed to marshal internal error, writing '{}' # controller/oidc_auth/render.go, from 0.34.0
      - could not write the internal error payload, giving up # controller/oidc_auth/render.go, from 0.34.0
      - error writing payload # controller/oidc_auth/render.go, from 0.34.0
      - 'error serving logged out page: %s' # controller/oidc_auth/provider.go
    capture: [path, requestId]
    normal: Always, if there are few.
    meaning: >-
      The client had left or gave up before the answer was written, or it used a method that the address does not support.

  - id: admin-stream-not-opened
    title: A WebSocket connection to the controller failed
    category: access
    severity: info
    program: controller
    attempt: check or watch the network
    texts:
      - unable to upgrade request to websocket # controller/webapis/fabric-management-api.go
      - unable to create channel over websocket # controller/webapis/fabric-management-api.go
    normal: Single lines.
    meaning: '`ziti fabric stream …` or `ziti fabric validate …` could not open its WebSocket connection to the controller.'
    causes:
      - cause: a proxy in between does not pass WebSocket connections
        check: it works from the controller's own host
      - cause: something other than the CLI called the address
        check: single lines
    steps:
      - do: See whether the same command works on the controller's own host. Single lines need nothing.
        command: ziti fabric stream events --routers
        machine: the controller's host
      - do: If it does, let the proxy in between pass `Upgrade` and `Connection`, or pass TLS through unopened.
        machine: the proxy

  - id: api-entity-refused
    title: The controller refused to save something that is not allowed
    category: access
    severity: info
    program: controller
    attempt: apply a change to the model
    texts:
      - could not create %s in bolt storage # controller/model/base_manager.go
      - could not update %s entity # controller/model/base_manager.go
      - 'batch: could not update %s entity' # controller/model/base_manager.go
    normal: Always for the network. In a cluster each controller writes the line for the same request.
    meaning: Somebody tried to save something that is not allowed, and was told so.
    causes:
      - cause: the name exists already
        check: '`duplicate value` or `must be unique` in `error`'
      - cause: a policy names things that do not exist
        check: '`no identities found with the given ids` and the like'
    steps:
      - do: Correct the script or the request; `error` says what is wrong with it.

  - id: api-query-refused
    title: A list was asked for with a wrong filter
    category: access
    severity: info
    program: controller
    attempt: call the controller's API
    texts:
      - could not build query options # controller/internal/routes/base_router.go
      - could not convert list # controller/internal/routes/base_router.go
      - 'error executing list query: %s' # controller/internal/routes/current_identity_authenticator_router.go
    capture: [cause]
    meaning: A list could not be made, usually because the filter in the request is wrong.
    causes:
      - cause: a typing mistake in a filter
        check: '`cause` names the place'
    steps:
      - do: Correct the filter; `cause` names the place.

  - id: api-entity-not-shown
    title: One item could not be shown
    category: access
    severity: info
    program: controller
    attempt: call the controller's API
    texts:
      - could not load entity by id # controller/internal/routes/base_router.go
      - 'error streaming cas for authentication: %ss' # controller/model/authenticator_manager.go
      - could not load associations by id # controller/internal/routes/base_router.go
      - could not convert to API entity # controller/internal/routes/base_router.go
      - 'could not convert to API entity "%s": %s' # controller/internal/routes/current_identity_api_model.go
      - 'could not find id property: %s' # controller/internal/routes/base_router.go
      - 'could not find subId property: %s' # controller/internal/routes/identity_router.go
      - 'could not load identity by id [%s]: %s' # controller/internal/routes/ca_router.go
      - 'could not load identity by id "%s": %s' # controller/internal/routes/ca_router.go
      - 'error could not convert apiSession to rest model: %s' # controller/internal/routes/current_api_session_api_model.go
      - entity is not a Mfa "%s" # controller/internal/routes/current_identity_api_model.go
      - attempting to render API response for policy type [%s] for policy id [%s], unknown type expected dial/bind # controller/internal/routes/service_api_model.go
      - 'error attempting to determine identity id''s [%s] API session existence: %s' # controller/internal/routes/identity_api_model.go
    capture: [id, entityId, entityType, cause]
    meaning: One entity could not be read or shown for a request; everything else works.

  - id: reference-to-missing-entity
    title: Something refers to an item that is gone
    category: access
    severity: info
    program: controller
    attempt: call the controller's API
    texts:
      - 'error converting edgeRouter role [%s] to a named role: %s' # controller/internal/routes/edge_router_api_model.go
      - 'error converting identity role [%s] to a named role: %s' # controller/internal/routes/identity_api_model.go
      - 'error converting posture check role [%s] to a named role: %s' # controller/internal/routes/posture_check_api_model.go
      - 'error converting service role [%s] to a named role: %s' # controller/internal/routes/service_api_model.go
      - could not read CA [%s] to render ottca enrollment for identity [%s] # controller/internal/routes/identity_api_model.go
      - could not render service [%s] for Session [%s] - should not be possible # controller/internal/routes/session_api_model.go
      - 'could not render edge routers for Session [%s]: %s' # controller/internal/routes/session_api_model.go
      - could not render API Session [%s] for Session [%s], orphaned session - should not be possible # controller/internal/routes/session_api_model.go
    normal: '`Session` lines while sessions end.'
    meaning: >-
      A policy, enrolment or session refers to something that no longer exists. The text names it (`@ID`). It is left out of
      the answer.
    causes:
      - cause: it was deleted a moment ago
        check: gone when you look again
      - cause: the database contradicts itself
        check: repeats for the same id
    steps:
      - do: Only if the line repeats for the same id, check the database. This only reads.
        command: ziti fabric db start-check-integrity && sleep 30 && ziti fabric db check-integrity-status
        machine: where you are logged in

  - id: web-setting-outdated
    title: A setting should be written in the newer form
    category: access
    severity: info
    program: controller
    attempt: read the configuration
    texts:
      - 'the "%s" binding is deprecated; switch to `binding: spa` with `path: zac` in your controller config' # controller/webapis/zac.go, from 2.0.0
      - edge-oidc allowedHostnames entry "%s" contains uppercase characters; normalizing to "%s" (OIDC issuer hostnames are case-sensitive per RFC 8414) # controller/webapis/oidc-api.go, from 2.1.0
    meaning: >-
      A setting in the controller's `web` section should be written in another form: the admin console as `binding: spa`
      with `path: zac`, names under `allowedHostnames` in lower case. It works as it is.

diagnoses:
  - id: client-auth-noise
    title: Clients fail to log in
    program: any
    kind: client
    severity: info
    summary: "{count} failed logins or connections that are not TLS; the controllers work."
    cause: "Wrong passwords, stale tokens, scanners, health checks that speak the wrong protocol."
    remedy:
      - {do: "If there are many, find the clients by their address in the lines."}
    confirm: [{command: "ziti edge login", expect: "works with the right password"}]
    rivals:
      - {cause: "Controllers that refuse each other", tell: "the lines would name a peer, not a client's address"}
    shows: [tls-not-tls, cli-login-refused, login-password-record-unreadable, login-unknown-username, login-wrong-password, api-jwt-rejected, enroll-token-refused, idp-issuer-unknown, idp-signer-disabled, idp-token-without-key-id, oidc-certificate-does-not-fit-session, cert-auth-no-cert]
    references: ["https://netfoundry.io/docs/openziti/reference/ha/monitoring-and-troubleshooting"]
    when:
      - confidence: certain
        steps:
          - {see: [cli-login-refused, login-password-record-unreadable, login-unknown-username, login-wrong-password, cert-auth-no-cert, api-jwt-rejected, enroll-token-refused, idp-issuer-unknown, idp-signer-disabled, idp-token-without-key-id, oidc-certificate-does-not-fit-session, tls-not-tls, login-cert-not-trusted, login-cert-other-pool-tried], at: node, times: 8, in: 5m}
