version: 1

signatures:
  - id: second-factor-token-refused
    was: [ext-jwt-failed]
    title: The second login step was refused
    category: access
    severity: error
    program: controller
    attempt: give a second factor
    texts:
      - token verification failed # controller/model/authenticator_mod_ext_jwt.go, from 2.0.0
      - token claim verification failed # controller/model/authenticator_mod_ext_jwt.go, from 2.0.0
      - encountered a candidate but no verification result was found # controller/model/authenticator_mod_ext_jwt.go, from 2.0.0
      - encountered a candidate but no token issuer was found # controller/model/authenticator_mod_ext_jwt.go, from 2.0.0
    capture: [authMethod]
    harmless:
      - {lasts: 10m}
    meaning: >-
      The first login step succeeded, but the controller did not accept the second token that the auth policy requires.
    causes:
      - cause: the token has expired, or is signed with an unknown key
        check: '`error`'
      - cause: no identity has the external id in the token
        check: '`identity not found by externalId` next to it'
      - cause: audience or issuer differ from the signer's
        check: '`error` shows both values'
    steps:
      - do: Read `error`; `identity not found by externalId` next to it means that no identity has the person's id.
      - do: If the token has expired, let the person log in at the provider again.
      - do: If the external id is missing or wrong, set it.
        command: ziti edge update identity {.name|the name of the identity} -x {.externalid|the external id}
        machine: where you are logged in
        danger: 'Anyone who has this id at the provider can then log in as this identity: make sure who it is.'
      - do: Only if nobody can log in, correct the signer; `--help` lists its options.
        command: ziti edge update ext-jwt-signer --help
        machine: where you are logged in
        danger: >-
          It applies to everybody who logs in with this provider. Every change of the signer deletes the keys that the
          controller knows: if the provider cannot be reached at that moment, nobody can log in with it until it answers
          again.

  - id: second-factor-of-another-person
    title: Certificate and token belong to different identities
    category: access
    severity: error
    program: controller
    attempt: give a second factor
    texts:
      - identity mismatch, the primary identity did not match the secondary # controller/model/authenticator_mod_ext_jwt.go, from 2.0.0
    capture: [authMethod]
    harmless:
      - {lasts: 10m}
    meaning: The device belongs to one identity, and the person who logged in at the provider to another.
    causes:
      - cause: the person is logged in at the provider with another account
        check: one person; logging out there helps
      - cause: the external id was given to the wrong identity
        check: ziti edge list identities 'externalId="EXTERNALID"'
    steps:
      - do: Let the person log out at the provider and log in with the right account.
        machine: the device
      - do: If the account is right, see which identity has its external id.
        command: ziti edge list identities 'externalId="{.externalid|the external id}"'
      - do: If it is the wrong one, take the id from there, then give it to the right one. Two identities cannot have it.
        command: ziti edge update identity {.wrong} -x '' && ziti edge update identity {.right} -x {.externalid|the external id}
        machine: where you are logged in
        danger: >-
          The first identity can no longer log in with the provider. Anyone who has this id at the provider can then log
          in as this identity: make sure who it is.
    beside: >-
      1.3 to 1.7: `jwt mapped to identity [x], which does not match the current sessions identity [y]` in the `error` of a
      candidate line; it names both.

  - id: controller-key-not-known
    title: A controller does not trust another one's logins
    category: access
    severity: error
    program: controller
    attempt: accept logins of another controller
    texts:
      - could not add controller token issuer, no certificates found # controller/model/token_provider_cache.go, from 2.0.0
      - error on controller update, could not update controller token issuer # controller/model/token_provider_cache.go, from 2.0.0
      - error loading controllers as token issuers # controller/model/token_provider_cache.go, from 2.0.0
    capture: [id, name]
    harmless:
      - {lasts: 2m}
    meaning: >-
      This controller does not have the certificate of the other controller named here, so it refuses sessions that the
      other one issued. Clients that change controllers must log in again or fail.
    causes:
      - cause: the record of that controller is incomplete since it joined
        check: '`peer … has no certificate` in the leader''s log'
      - cause: the database could not be read
        check: '`error`'
    steps:
      - do: See whether there is a leader and whether all controllers are connected.
        command: ziti agent cluster list
        machine: the controller's host
      - do: Restart the controller that the record names, so that it announces itself again.
        command: systemctl restart ziti-controller
        machine: the host of the controller that the record names
        danger: >-
          Only one controller at a time, and only while the cluster has a leader. Logins and new connections through it wait
          until it is back.
        takes: stop
        member: "{.another}"
    beside: >-
      Known defect: openziti/ziti#4116 (open): if a controller's certificate is renewed while it runs, the others do not
      learn it until a restart; the routers then say `public key not found`

  - id: oidc-request-refused
    title: The controller refused a login request
    category: access
    severity: warning
    program: controller
    attempt: renew a login
    texts:
      - ERROR request error oidc_error.%s # github.com/zitadel/oidc/v3/pkg/op/error.go, from 1.6.3
      - ERROR auth request oidc_error.%s # github.com/zitadel/oidc/v3/pkg/op/error.go, from 1.6.3
      - WARN request error oidc_error.%s # github.com/zitadel/oidc/v3/pkg/op/error.go, from 1.6.3
      - WARN auth request oidc_error.%s # github.com/zitadel/oidc/v3/pkg/op/error.go, from 1.6.3
    capture: [oidc_error.description, oidc_error.type, status_code]
    normal: Expired and revoked refresh tokens, and scanners.
    harmless:
      - {when: {text: expired}}
      - {when: {text: revoked}}
      - {lasts: 10m}
    meaning: >-
      The controller's own OIDC server refused a request. These lines are not JSON: `2026/11/22 20:00:40 ERROR request
      error oidc_error…`. They do not say whose request it was.
    causes:
      - cause: '`refresh token expired` or `revoked`: the client was away too long or logged out, and must log in again'
        check: one line, then a new login
      - cause: >-
          `peer certificate fingerprint does not match token` (2.x): the client renewed its certificate, or a copied token is
          used elsewhere
        check: the same device again and again
      - cause: '`client not found`, `auth request is missing redirect_uri`: not a Ziti client'
        check: scripts, scanners, a wrong OIDC client configuration
      - cause: >-
          `redirect_uri` refused: your own application uses an address that is not in `redirectURIs` of the `edge-oidc`
          API
        check: the configuration's `web` section
    steps:
      - do: >-
          Read the reason at the end of the line. For `expired` and `revoked` nothing needs to be done: the client logs in
          again.
      - do: >-
          For an application of your own, add its address to `redirectURIs` of the `edge-oidc` API in the `web` section, and
          restart the controllers one after the other.
        machine: each controller's host
        danger: >-
          The setting replaces the default addresses. Write them down too (`openziti://auth/callback`, and `http` and
          `https` for `127.0.0.1:*/auth/callback` and `localhost:*/auth/callback`), or the usual clients cannot log in.

  - id: oidc-name-not-served
    title: Logins do not work under this controller name
    category: access
    severity: warning
    program: controller
    attempt: log in
    texts:
      - a server certificate has a wildcard DNS SAN but no edge-oidc 'allowedHostnames' are configured; the wildcard will not be used as an OIDC issuer # controller/webapis/oidc-api.go, from 2.1.0
      - edge-oidc allowedHostnames entry "%s" is not covered by any active server certificate SAN; ignoring # controller/webapis/oidc-api.go, from 2.1.0
    normal: When clients use another name that the certificate has in full.
    meaning: >-
      Logins by OIDC work only under names that the controller knows for sure. It does not know a name that only a
      `*.example.com` certificate covers, nor one that no certificate covers. A client that uses such a name gets `404` for
      `/oidc` and cannot log in.
    causes:
      - cause: the public certificate is a wildcard one and `allowedHostnames` of the `edge-oidc` API is empty
        check: >-
          `curl -k https://NAME:PORT/oidc/.well-known/openid-configuration` answers 404; openssl x509 -noout -ext
          subjectAltName -in SERVER_CERT
      - cause: an entry of `allowedHostnames` is mistyped or belongs to a certificate that is not loaded
        check: the text names it
    steps:
      - do: 'See whether this is about the name that the clients use: then the answer is 404.'
        command: curl -ski https://{.name}:{.port}/oidc/.well-known/openid-configuration | head -1
      - do: >-
          List the exact names that clients use under `allowedHostnames` in the options of the `edge-oidc` API in the `web`
          section, and restart the controllers one after the other.
        command: systemctl restart ziti-controller
        machine: each controller's host
        danger: Logins and new connections through a controller wait until it is back.
        takes: stop
    beside: >-
      The controller logs nothing for the 404s. Known defect: openziti/ziti#3891: in 2.0 logins under a wildcard certificate's
      names fail without any line; fixed in 2.1.0-pre1

  - id: oidc-controller-key-not-published
    title: A controller's key type is not supported for logins
    category: access
    severity: warning
    program: controller
    attempt: accept logins of another controller
    texts:
      - could not convert cert to JWKS key, unknown signing method # controller/oidc_auth/storage.go
    capture: [subject, issuer, kid, publicKeyType]
    meaning: >-
      The key type of another controller's certificate is not supported in the published key list. Programs that check
      tokens against that list refuse the tokens of that controller.
    causes:
      - cause: the certificate has neither an RSA key nor an elliptic-curve key of 256, 384 or 521 bits
        check: '`publicKeyType`'
    steps:
      - do: >-
          Issue that controller a certificate with an RSA key or an elliptic-curve key of 256, 384 or 521 bits, from the
          same CA and with all its old names.
        machine: the host of the controller that `subject` names
        danger: >-
          Keep a copy of the old certificate and key. Restart that controller afterwards, or the others do not learn its new
          certificate.

  - id: oidc-revocation-lost
    was: [revocation-dropped]
    title: A used login token was not revoked
    category: access
    severity: warning
    program: controller
    attempt: renew a login
    texts:
      - revocation batcher queue full, dropping revocation # controller/oidc_auth/revocation_batcher.go, from 1.6.15
      - failed to flush %s batched revocations # controller/oidc_auth/revocation_batcher.go, from 1.6.15
    capture: [tokenId]
    normal: A few during a change of leader.
    harmless:
      - {lasts: 2m}
      - {stop: 30s}
    meaning: A refresh token that was exchanged for a new one was not marked as used. It stays valid until it expires by itself.
    causes:
      - cause: no cluster leader, or the database refuses writes
        check: '`error`'
      - cause: more logins are renewed than written; the queue holds 25,000 by default
        check: '`edge.oidc.revocationMaxQueued`'
    steps:
      - do: See whether the cluster has a leader; if not, restore it first.
        command: ziti agent cluster list
        machine: the controller's host
      - do: Revoke the token of the record by hand; the client has a newer one.
        command: ziti edge create revocation jti {tokenId}
        machine: where you are logged in
        versions: '>=2.0'
      - do: If you fear that somebody has copied tokens, end all sessions of that identity.
        command: ziti edge create revocation identity {.identityid}
        machine: where you are logged in
        danger: >-
          Its clients are cut off until they log in again. It does not lock anybody out: for that, disable the identity.
        versions: '>=2.0'

  - id: oidc-certificate-does-not-fit-session
    was: [oidc-pop-failed, api-token-refused]
    title: The certificate does not fit this login
    category: access
    severity: error
    program: controller
    attempt: call the controller's API
    texts:
      - 'OIDC cert PoP failed: no client certificate presented' # controller/env/security_ctx.go, from 2.0.0
      - 'OIDC cert PoP failed: client certificate not issued by a trusted CA' # controller/env/security_ctx.go, from 2.0.0
      - 'OIDC cert PoP failed: API session certificate is expired' # controller/env/security_ctx.go, from 2.0.0
      - 'OIDC cert PoP failed: client certificate is expired and auth policy does not allow expired certs' # controller/env/security_ctx.go, from 2.0.0
      - 'OIDC cert PoP failed: client certificate does not match any bound fingerprint or SPIFFE ID' # controller/env/security_ctx.go, from 2.0.0
    capture: [fingerprint]
    normal: Once, if the client logs in again by itself.
    harmless:
      - {lasts: 5m, same: [fingerprint]}
    meaning: The session is bound to a certificate, and the request came with none or with another. It is answered `401`.
    causes:
      - cause: 'a proxy in front of the controller ends TLS: `no client certificate presented` for everybody'
        check: the certificate seen from outside is not the controller's
      - cause: >-
          the client's certificate was renewed or the token copied to another machine: `does not match any bound fingerprint`
        check: one `fingerprint`; a new login solves it
      - cause: the certificate expired during the session
        check: '`is expired` in the text'
      - cause: 'the CA was removed or disabled: `not issued by a trusted CA`'
        check: ziti edge list cas
    steps:
      - do: 'Let the client log in again: after a renewed certificate that is enough.'
        machine: the device
      - do: >-
          If everybody fails with `no client certificate presented`, see who answers at the clients' address: it must be the
          controller's certificate.
        command: openssl s_client -connect {.host}:{.port} </dev/null 2>/dev/null | openssl x509 -noout -subject -issuer
        machine: a device, or any machine outside
      - do: If a proxy answers, let it pass TLS through unopened.
        machine: the proxy
        danger: Connections through the proxy break for a moment.
      - do: >-
          If the certificate has expired, see `login-cert-expired`. If its CA was removed or disabled, ask whether that
          was on purpose.
        command: ziti edge list cas
