# OIDC and MFA failures on the controller.
version: 1

signatures:
  - id: second-factor-token-refused
    aliases: [ext-jwt-failed]
    title: Secondary JWT authentication failed
    category: access
    severity: error
    program: controller
    operation: complete MFA
    texts:
      - token verification failed # controller/model/authenticator_mod_ext_jwt.go, from 2.0.0
      - token claim verification failed # controller/model/authenticator_mod_ext_jwt.go, from 2.0.0
      - encountered a candidate but no verification result was found # controller/model/authenticator_mod_ext_jwt.go, from 2.0.0
      - encountered a candidate but no token issuer was found # controller/model/authenticator_mod_ext_jwt.go, from 2.0.0
    capture:
      authMethod: authMethod
      externalid: {field: error, regex: '\[external id\] and claim id \[([^\]]+)\]'}
    retried: {limit: 10m}
    meaning: >-
      Primary authentication succeeded, but the controller rejected the additional token that the auth policy
      requires.
    causes:
      - cause: The token has expired or was signed with an unknown key.
        check: read the `error` field.
        if: {not-text: [token claim verification failed]}
      - cause: No identity has the token's external ID.
        check: '`identity not found by externalId` appears nearby.'
        if: {known: externalid}
      - cause: The token's audience or issuer does not match the signer.
        check: compare the token's `aud` and `iss` claims with the expected value in `error`.
      - {id: claims, if: {text: [token claim verification failed]}}
      - {id: no-error, if: {text: [encountered a candidate but]}}
    steps:
      - recipe: recipe-compare-token
        if: {unknown: externalid}
      - case: the token has expired
        repair: Ask the user to log in at the provider again.
        for: not claims
      - case: the user's identity should have the external ID {externalid|in the error}
        repair: Give it that ID.
        command: ziti edge update identity {.name|the identity name} -x {externalid|the external ID}
        warning: >-
          verify who owns this ID; they gain this identity's access. A device whose certificate maps to the old external
          ID is locked out.
        if: {known: externalid}
      - case: all users are affected, because a setting of the signer is wrong
        recipe: recipe-correct-signer

  - id: second-factor-of-another-person
    title: 'Secondary JWT authentication failed: identity mismatch'
    category: access
    severity: error
    program: controller
    operation: complete MFA
    texts:
      - identity mismatch, the primary identity did not match the secondary # controller/model/authenticator_mod_ext_jwt.go, from 2.0.0
    capture: [authMethod]
    retried: {limit: 10m}
    meaning: The device authenticated as one identity, but the user's token maps to another.
    causes:
      - cause: The user is logged in to the wrong account at the provider.
        check: only one user is affected, and logging out at the provider fixes it.
      - cause: The external ID is assigned to the wrong identity.
        check: run `ziti edge list identities 'externalId="<external-id>"'`.
    steps:
      - repair: Log out at the provider and log in with the correct account.
        run-on: the device
      - check: If the account is correct, find the identity that has its external ID.
        command: ziti edge list identities 'externalId="{.externalid|the external ID}"'
        expect: one row, with the identity's name.
      - repair: If the wrong identity has the external ID, move it to the right one. External IDs must be unique.
        command: >-
          ziti edge update identity {.wrong|the wrong identity} -x '' &&
          ziti edge update identity {.right|the right identity} -x {.externalid|the external ID}
        warning: >-
          both identities lose their current external IDs, which locks out any certificate or provider that maps to
          them. Verify who owns this ID, because they will be able to authenticate as the second identity.
    see-also: >-
      Versions 1.3 to 1.7 log both identities in a candidate JWT's error: `jwt mapped to identity [x], which does not
      match the current sessions identity [y]`.

  - id: controller-key-not-known
    title: Controller cannot verify tokens issued by a peer controller
    category: access
    severity: error
    program: controller
    operation: validate a peer controller's tokens
    texts:
      - could not add controller token issuer, no certificates found # controller/model/token_provider_cache.go, from 2.0.0
      - error on controller update, could not update controller token issuer # controller/model/token_provider_cache.go, from 2.0.0
      - error loading controllers as token issuers # controller/model/token_provider_cache.go, from 2.0.0
    capture: [id, name]
    retried: {}
    meaning: >-
      This controller could not load a peer's current certificate, so it may reject that peer's API sessions. Clients
      that switch controllers must then re-authenticate or will fail.
    causes:
      - cause: The peer's controller record has been incomplete since it joined.
        check: the leader logs `peer … has no certificate`.
      - cause: The database was unreadable.
        check: read the `error` field.
        if: {not-text: [no certificates found]}
      - {id: no-certificates-found, if: {text: [no certificates found]}}
    steps:
      - check: Check that the cluster has a leader and that all members are connected.
        command: '@cluster list'
        expect: one leader. Otherwise, start the disconnected voters, or restore the network to them.
        run-on: the controller's host
      - repair: Restart the controller, so that it republishes its certificate.
        command: '@restart ziti-controller'
        run-on: '{name,id|the peer that the message names}'
        warning: >-
          restart only one controller at a time, and only while there is a leader. Authentication and new connections
          through it pause until it is back.
        impact: stop
        member: '{.another}'
        for: no-certificates-found
      - repair: Fix the database problem reported in `error`, then restart the controller that logged it.
        warning: authentication and new connections through this controller pause during the restart.
        for: not no-certificates-found
      - confirm: Confirm that a client that logged in through the peer can use this controller without logging in again.
    see-also: >-
      Peers do not learn a renewed certificate until its controller restarts, and routers then log `public key not
      found`. This is a known bug, openziti/ziti#4116 (open).

  - id: oidc-request-refused
    title: Controller's OIDC server rejected a request
    category: access
    severity: warning
    program: controller
    operation: refresh an API session
    texts:
      - ERROR request error oidc_error.%s # github.com/zitadel/oidc/v3/pkg/op/error.go, from 1.6.3
      - ERROR auth request oidc_error.%s # github.com/zitadel/oidc/v3/pkg/op/error.go, from 1.6.3
      - WARN request error oidc_error.%s # github.com/zitadel/oidc/v3/pkg/op/error.go, from 1.6.3
      - WARN auth request oidc_error.%s # github.com/zitadel/oidc/v3/pkg/op/error.go, from 1.6.3
    capture: [oidc_error.description, oidc_error.type, status_code]
    harmless-note: This is expected for scanners and for expired or revoked refresh tokens.
    harmless:
      - {when: {text: expired}}
      - {when: {text: revoked}}
    retried: {limit: 10m}
    meaning: A client's login or token refresh failed, so it got no new token. The message does not identify the client.
    causes:
      - cause: The client's refresh token had expired or been revoked, so the client must re-authenticate.
        check: a successful authentication follows a single error.
        if: {text: [refresh token expired, revoked]}
      - cause: >-
          The client presented a different certificate from the one that its token is bound to, as it does after a
          renewal.
        check: the same device fails repeatedly.
        if: {text: [peer certificate fingerprint does not match token]}
      - cause: The request lacked the client ID or redirect URI that a Ziti client sends.
        if: {text: [client not found, auth request is missing redirect_uri]}
      - id: redirect-uri
        cause: A custom application uses a redirect URI that is not in the `edge-oidc` API's `redirectURIs`.
        check: review the controller's `web` configuration.
        if: {not-text: [request error oidc_error, client not found, missing redirect_uri]}
    steps:
      - repair: >-
          If a client stays disconnected, restart it so that it logs in again. After an expired or revoked token, a
          client normally does that automatically.
      - repair: >-
          If a custom application is affected, add its URI to the `edge-oidc` API's `redirectURIs` option under `web`,
          then restart the controllers one at a time.
        command: '@edit-config ziti-controller'
        run-on: each controller's host
        warning: >-
          setting `redirectURIs` replaces the defaults, which locks out standard clients. Also list
          `openziti://auth/callback` and the `http` and `https` forms of `127.0.0.1:*/auth/callback` and
          `localhost:*/auth/callback`.
        for: redirect-uri
      - confirm: Confirm that the affected client can log in and list its services.

  - id: oidc-name-not-served
    title: Controller does not serve OIDC for a hostname
    category: access
    severity: warning
    program: controller
    operation: authenticate
    texts:
      - a server certificate has a wildcard DNS SAN but no edge-oidc 'allowedHostnames' are configured; the wildcard will not be used as an OIDC issuer # controller/webapis/oidc-api.go, from 2.1.0
      - {text: 'edge-oidc allowedHostnames entry "%s" is not covered by any active server certificate SAN; ignoring', values: [entry]} # controller/webapis/oidc-api.go, from 2.1.0
    harmless-note: This is harmless if clients use the listener's `address`, as tunnelers do, or an exact SAN.
    meaning: >-
      OIDC is served for the listener's `address`, which tunnelers use, and for exact SANs, but not for a wildcard SAN
      alone. Only clients that use another hostname get `404` for `/oidc` and cannot authenticate.
    causes:
      - cause: The certificate is a wildcard and the `edge-oidc` API has no `allowedHostnames`.
        check: >-
          `curl -k https://<name>:<port>/oidc/.well-known/openid-configuration` returns 404. List the SANs with
          `openssl x509 -noout -ext subjectAltName -in SERVER_CERT`.
        if: {text: [wildcard DNS SAN]}
      - id: not-covered
        cause: An `allowedHostnames` entry is misspelled, or its certificate is not loaded.
        if: {text: [not covered by any active server certificate SAN]}
    steps:
      - repair: Add the hostnames that clients use to the `edge-oidc` API under `web`, keeping existing entries.
        command: '@edit-config ziti-controller'
        write: |
          - binding: edge-oidc
            options:
              allowedHostnames: [<hostname>]
        run-on: each controller's host
        for: not not-covered
      - repair: Restart the controllers one at a time.
        command: '@restart ziti-controller'
        run-on: each controller's host
        warning: authentication and new connections through each controller pause while it restarts.
        impact: stop
        for: not not-covered
      - repair: >-
          Correct {entry|the logged entry} in the `edge-oidc` API's `allowedHostnames`, or configure a server
          certificate that covers it. Then restart the controller.
        command: '@edit-config ziti-controller && @restart ziti-controller'
        run-on: the controller's host
        warning: authentication and new connections through this controller pause during the restart.
        impact: stop
        for: not-covered
      - confirm: Confirm that OIDC discovery works for the hostname that clients use.
        command: '@curl -sSki -m 10 https://{.name}:{.port}/oidc/.well-known/openid-configuration | head -1'
        expect: status 200. A 404 means that the hostname is still not served.
    see-also: >-
      The controller does not log the 404 responses. In 2.0.0 to 2.0.3, authentication through a wildcard hostname fails silently
      (openziti/ziti#3891).

  - id: oidc-controller-key-not-published
    title: Controller certificate's key type cannot be published in the JWKS
    category: access
    severity: warning
    program: controller
    operation: validate a peer controller's tokens
    texts:
      - could not convert cert to JWKS key, unknown signing method # controller/oidc_auth/storage.go
    capture: [subject, issuer, kid, publicKeyType]
    meaning: >-
      A peer controller's key type is unsupported, so anything that validates tokens against the JWKS rejects that
      peer's tokens.
    causes:
      - cause: The key is neither RSA nor a 256-, 384- or 521-bit elliptic-curve key.
        check: read the `publicKeyType` field.
    steps:
      - repair: >-
          Reissue the certificate of {subject|that peer} with a new RSA key, or a 256-, 384- or 521-bit elliptic-curve
          key. Treat the old key as lost.
        command: zlog rules show recipe-controller-certificate
        warning: >-
          keep the same CA, SANs and SPIFFE ID, or peers will reject it. Back up the old certificate and key first.
      - confirm: Confirm that the controller has stopped logging this message.

  - id: oidc-revocation-lost
    aliases: [revocation-dropped]
    title: Controller failed to revoke a used OIDC refresh token
    category: access
    severity: warning
    program: controller
    operation: refresh an API session
    texts:
      - revocation batcher queue full, dropping revocation # controller/oidc_auth/revocation_batcher.go, from 1.6.15
      - failed to flush %s batched revocations # controller/oidc_auth/revocation_batcher.go, from 1.6.15
    capture: [tokenId]
    harmless-note: A few messages are expected during a leader change.
    harmless:
      - {stop: 30s}
    retried: {}
    meaning: The token was exchanged for a new one, but its revocation was not saved. It remains valid until it expires.
    causes:
      - cause: The cluster has no leader, or the database is rejecting writes.
        check: read the `error` field.
      - cause: Tokens are being refreshed faster than revocations can be written.
        check: review `edge.oidc.revocationMaxQueued`, which defaults to 25,000.
        confirmed-by: [queue full]
      - {id: queue-full, if: {text: [queue full]}}
    steps:
      - check: In a cluster, check that there is a leader to save the revocations.
        command: '@cluster list'
        expect: one leader, and every voter connected.
        run-on: the controller's host
        for: clustered
      - repair: If there is no leader, start the disconnected voters, or restore the network to them.
      - repair: Revoke the logged token manually. The client already has its replacement.
        command: ziti edge create revocation jti {tokenId}
        versions: '>=2.0'
        for: queue-full
        risky: true
      - repair: If an identity's tokens may have been stolen, for example from a lost device, revoke all its sessions.
        command: ziti edge create revocation identity {.identityid|the identity ID}
        warning: >-
          this disconnects the identity's clients until they re-authenticate. To block access, you must also disable
          the identity.
        versions: '>=2.0'
        risky: true
        for: any
      - confirm: Confirm that the controller has stopped logging this message.

  - id: oidc-certificate-does-not-fit-session
    aliases: [oidc-pop-failed, api-token-refused]
    title: OIDC certificate proof of possession (PoP) failed
    category: access
    severity: error
    program: controller
    operation: call the controller's API
    texts:
      - 'OIDC cert PoP failed: no client certificate presented' # controller/env/security_ctx.go, from 2.0.0
      - 'OIDC cert PoP failed: client certificate not issued by a trusted CA' # controller/env/security_ctx.go, from 2.0.0
      - 'OIDC cert PoP failed: API session certificate is expired' # controller/env/security_ctx.go, from 2.0.0
      - 'OIDC cert PoP failed: client certificate is expired and auth policy does not allow expired certs' # controller/env/security_ctx.go, from 2.0.0
      - 'OIDC cert PoP failed: client certificate does not match any bound fingerprint or SPIFFE ID' # controller/env/security_ctx.go, from 2.0.0
    capture: [fingerprint]
    harmless-note: A single failure is harmless if the client re-authenticates automatically.
    retried: {subject: [fingerprint]}
    meaning: >-
      The API session is bound to a certificate, but the request presented no valid matching one, so the controller
      returned `401`.
    causes:
      - id: no-client-certificate
        cause: A proxy in front of the controller terminates TLS.
        check: all clients fail, and they do not see the controller's own certificate.
        if: {text: [no client certificate presented]}
      - cause: The client sends its token without the certificate that it authenticated with.
        check: other clients succeed through the same address.
        if: {text: [no client certificate presented]}
      - cause: The client renewed its certificate, or its token was copied to another host.
        check: only one `fingerprint` is affected, and re-authenticating fixes it.
        if: {text: [does not match any bound fingerprint]}
      - cause: The certificate that the client presented has expired.
        if: {text: [is expired]}
      - id: not-issued-by
        cause: The issuing CA was removed or disabled.
        check: run `ziti edge list cas`.
        if: {text: [not issued by a trusted CA]}
      - {id: identity-expired, if: {text: [client certificate is expired]}}
    steps:
      - repair: Restart the client so that it re-authenticates, which is enough after a certificate renewal.
        run-on: the device
      - check: If all clients fail, check that their address presents the controller's own certificate.
        command: '@inspect-certificate {.host} {.port}'
        expect: the controller's issuer. Another issuer means that a proxy terminates TLS.
        run-on: an external host
        for: no-client-certificate
      - repair: If the certificate is a proxy's, switch the proxy to TLS passthrough.
        run-on: the proxy
        warning: the change briefly drops connections through the proxy.
        for: no-client-certificate
      - repair: >-
          If only this client fails, have it present its login certificate with every request. The ziti CLI can log in
          with a password instead.
        for: no-client-certificate
      - check: Check whether the CA was deliberately removed or disabled.
        command: ziti edge list cas
        expect: >-
          the flags V (verified) and E (authentication enabled) on a CA that is in use. Otherwise, follow `zlog rules
          show login-cert-not-trusted`.
        for: not-issued-by
      - repair: Replace the identity's expired certificate.
        command: zlog rules show login-cert-expired
        warning: do not use `--re-enroll`, which immediately deletes the authenticator and prints no usable JWT.
        for: identity-expired
