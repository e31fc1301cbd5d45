version: 1

signatures:
  - id: idp-login-not-allowed
    title: The auth policy does not allow this identity provider
    category: access
    severity: error
    program: controller
    attempt: log in through an identity provider
    texts:
      - 'primary external jwt processing failed on authentication policy [%s]: %s' # controller/model/authenticator_mod_ext_jwt.go, until 1.8
      - 'secondary external jwt authentication failed on authentication policy [%s]: %s' # controller/model/authenticator_mod_ext_jwt.go, until 1.8
      - external jwt authentication on auth policy is disabled # controller/model/authenticator_mod_ext_jwt.go, older releases
    capture: [identityId, authPolicyId, extJwtSignerId, issuer]
    meaning: >-
      The token is valid and belongs to an identity, but the identity's auth policy does not allow a login with it: not as
      the first factor, or not with this provider.
    causes:
      - cause: the policy allows no identity provider as the first factor, only certificates or passwords
        check: '`primary external jwt authentication on auth policy is disabled` in the text'
      - cause: the policy allows other providers only
        check: '`allowed signers does not contain` in the text'
    steps:
      - do: See what the identity's auth policy allows.
        command: ziti edge list auth-policies 'id="{authPolicyId}"' -j
      - do: Let the person log in first in a way that the policy allows, such as with the certificate of the device.
      - do: If this person may log in with the provider alone, give the identity a policy that allows it.
        command: ziti edge update identity {identityId} -P {.policy|the name of the policy}
        machine: where you are logged in
        danger: 'All rules of the new policy apply, also those for MFA: take a policy that is as strict as the old one.'
      - do: Only if everybody with this policy may log in this way, allow it in the policy itself.
        command: ziti edge update auth-policy {authPolicyId} --primary-ext-jwt-allowed
        machine: where you are logged in
        danger: It allows this for every identity with this policy.
    beside: 'From 2.0 on the controller gives no reason for a refused login.'

  - id: idp-login-unexplained
    was: [ext-jwt-failed]
    title: The controller accepted no token of a login
    category: access
    severity: warning
    program: controller
    attempt: log in through an identity provider
    texts:
      - {text: 'encountered %s candidate JWTs, none of which were valid for %s authentication', weak: true} # controller/model/authenticator_mod_ext_jwt.go, from 2.0.0
      - {text: encountered %s candidate and all failed to validate for %s authentication, weak: true} # controller/model/authenticator_mod_ext_jwt.go, until 1.8
      - {text: encountered %s candidate JWTs and all failed to validate for %s authentication, weak: true} # controller/model/authenticator_mod_ext_jwt.go, until 1.8
      - authorization failed, jwt did not verify # controller/model/authenticator_mod_ext_jwt.go, older releases
      - encountered unhandled error during authentication # controller/model/authenticator_mod_ext_jwt.go, older releases
      - encountered unhandled nil auth policy during authentication # controller/model/authenticator_mod_ext_jwt.go, older releases
      - encountered unhandled nil identity during authentication # controller/model/authenticator_mod_ext_jwt.go, older releases
    normal: 'In the morning, in large numbers: devices and browsers try yesterday''s token first, and log in again.'
    harmless:
      - {when: {msg: see the following log messages}}
      - {times: 200, in: 1h}
    meaning: >-
      Somebody sent tokens of an identity provider, and none was accepted. From 2.0 on the line says neither who nor
      why.
    causes:
      - cause: the token had expired, or the clocks differ
        check: the same person logs in successfully a moment later
      - cause: no identity has the person's external id
        check: '`identity not found by externalId` directly before, with the id'
      - cause: the audience of the token, or the claim with the person's id, is not what the signer expects
        check: >-
          `ziti ops verify ext-jwt-signer oidc SIGNER --controller-url URL --authenticate` (from 1.5) runs the login in a
          browser and prints what the tokens contain
      - cause: the person's auth policy does not allow this provider
        check: ziti edge list auth-policies
    steps:
      - do: If one person cannot log in, read the lines just before this one, and compare the token with the signer.
        command: ziti edge list ext-jwt-signers -j
      - do: If nobody can log in, see whether the controller reaches the provider, and whether somebody changed the signer.

  - id: idp-login-refused
    was: [ext-jwt-failed]
    title: Login through the identity provider was refused
    category: access
    severity: error
    program: controller
    attempt: log in through an identity provider
    vague: true
    texts:
      - {text: failed to validate candidate JWT at index %s, weak: true} # controller/model/authenticator_mod_ext_jwt.go, from 1.1.8, until 1.7.2
    capture: [identityId, extJwtSignerId, issuer, expectedAudience, tokenAudiences, authPolicyId]
    normal: >-
      `token is malformed` from scripts and scanners. Yesterday's token, if the same client logs in again within a minute.
    harmless:
      - {when: {error: token is expired}}
      - {when: {error: token is malformed}}
      - {lasts: 5m}
    meaning: >-
      The person came back from the identity provider with a token, and the controller did not accept it. `error` says why.
    causes:
      - cause: no identity has the person's external id
        check: >-
          `identity not found by externalId` directly before, with the id; 1.x: `error during authentication policy and
          identity lookup`
      - cause: the claim that should hold the id is not in the token
        check: '1.x: `claims property [x] was not found in the claims`; 2.x: compare the signer''s claims property with the token'
      - cause: the audience of the token is not the signer's
        check: >-
          1.x: `audience validation failed`, see `expectedAudience` and `tokenAudiences`; 2.x: `ziti ops verify
          ext-jwt-signer oidc SIGNER --controller-url URL --authenticate` (from 1.5) runs the login in a browser and
          prints what the tokens contain; the provider must allow `http://localhost:20314/auth/callback`
      - cause: the person's auth policy does not allow this signer, or no identity provider at all
        check: '1.x: `primary external jwt processing failed on authentication policy`; ziti edge list auth-policies'
      - cause: the person's identity is disabled, for instance because of too many wrong passwords
        check: '`disabled` in ziti edge list identities -j ''externalId="EXTERNALID"''; 1.x: `is disabled` in `error`'
      - cause: the provider's keys could not be fetched
        check: a line about resolving cert/jwks or about `kid` next to it
      - cause: no signer has exactly the token's issuer (a trailing slash counts)
        check: ziti edge list ext-jwt-signers
      - cause: the token has expired or the clocks differ
        check: '1.x: `token is expired` or `used before issued`'
    steps:
      - do: 'Read the lines just before this one (2.x) or the `error` of the candidate line below it (1.x): they say why.'
      - do: >-
          Log in with a browser and compare the tokens with the signer. The provider must allow
          `http://localhost:20314/auth/callback`.
        command: ziti ops verify ext-jwt-signer oidc {.signer|the name of the signer} --controller-url {.url|the URL} --authenticate
        machine: a machine with a browser
        versions: '>=1.5'
      - do: 'See what the signer expects: issuer, audience, claims property.'
        command: ziti edge list ext-jwt-signers -j
      - do: If the person's identity has another external id, correct it.
        command: ziti edge update identity {.name|the name of the identity} -x {.externalid|the external id}
        machine: where you are logged in
        danger: 'Anyone who has this id at the provider can then log in as this identity: make sure who it is.'
      - do: If the person's auth policy does not allow this provider, give the person one that does.
        command: ziti edge update identity {.name|the name of the identity} -P {.policy}
        machine: where you are logged in
        danger: 'All rules of the new policy apply, also those for MFA: take a policy that is as strict as the old one.'
      - do: Only if nobody can log in, correct the signer; `--help` lists its options.
        command: ziti edge update ext-jwt-signer --help
        machine: where you are logged in
        danger: >-
          It applies to everybody who logs in with this provider. Every change of the signer deletes the keys that the
          controller knows: if the provider cannot be reached at that moment, nobody can log in with it until it answers
          again.
    beside: >-
      In 2.x the client gets `WWW-Authenticate: … error="expired"`, `"invalid"` or `"missing"`; `missing` also comes for a
      valid token without a matching identity or policy. Known defect: openziti/ziti#4118 (2.0.x): signers that share
      signing keys, such as several Entra tenants, fail now and then for valid tokens; fixed in 2.1.0-pre2.
      openziti/ziti#4170 (open): valid tokens answered with `missing` on 2.0.1

  - id: idp-login-identity-unknown
    title: No identity here belongs to this login
    category: access
    severity: error
    program: controller
    attempt: log in
    texts:
      - identity not found by externalId # controller/model/authenticator_mod_cert.go
      - encountered error during %s auth when looking up authenticator # controller/model/authenticator_mod_cert.go
      - 'error during authentication policy and identity lookup by claims type [%s] and claim id [%s]: %s' # controller/model/authenticator_mod_ext_jwt.go, until 1.8
      - 'no identity found for claims type [%s] and claim id [%s]: %s' # controller/model/authenticator_mod_ext_jwt.go, until 1.8
      - identity not found by identityId # controller/model/authenticator_mod_cert.go
      - claims property on external jwt signer not found in claims # controller/model/authenticator_mod_ext_jwt.go, older releases
      - expected claims id was not a string or was empty # controller/model/authenticator_mod_ext_jwt.go, older releases
    capture: [externalId, identityId, authMethod, authenticatorId]
    normal: Strangers who have an account at the provider but none in the network.
    harmless:
      - {lasts: 10m, same: [externalId]}
    meaning: >-
      The login itself was valid, but no identity belongs to it. With `authMethod` ext-jwt, `externalId` is the provider's
      id of the person.
    causes:
      - cause: the person was not created in the network yet
        check: ziti edge list identities 'externalId="EXTERNALID"'
      - cause: the signer reads another claim than the one used as external id (for example `sub` instead of `email`)
        check: '`externalId` does not look like the ids in ziti edge list identities -j'
      - cause: >-
          the signer compares internal ids although external ids were meant: `looking up authenticator` with `identity with id
          … not found`
        check: '`useExternalId` in ziti edge list ext-jwt-signers -j'
      - cause: '`authMethod` password: the identity of this user name is gone'
        check: ziti edge list identities 'id="ID"'
    steps:
      - do: See whether some identity has this external id.
        command: ziti edge list identities 'externalId="{externalId}"'
      - do: Find out who the person is, and whether he or she should have access.
      - do: If the person has an identity, give it this external id.
        command: ziti edge update identity {.name|the name of the identity} -x '{externalId}'
        machine: where you are logged in
        danger: 'Anyone who has this id at the provider can then log in as this identity: make sure who it is.'
      - do: If not, create one.
        command: ziti edge create identity {.name|a name for the identity} --external-id '{externalId}' -a {.attributes}
        machine: where you are logged in
        danger: 'Anyone who has this id at the provider can then log in as this identity: make sure who it is.'
      - do: Only if nobody can log in, correct the claim that the signer reads.
        command: ziti edge update ext-jwt-signer {.signer|the name of the signer} -c {.claim} -x
        machine: where you are logged in
        danger: >-
          It applies to everybody who logs in with this provider. Every change of the signer deletes the keys that the
          controller knows: if the provider cannot be reached at that moment, nobody can log in with it until it answers
          again.
    beside: '`… candidate JWTs …` follows.'

  - id: idp-keys-not-fetched
    title: The identity provider's keys cannot be fetched
    category: access
    severity: error
    program: controller
    attempt: load an identity provider
    texts:
      - error during routine resolve of external jwt signer cert/jwks, attempting to verify the token with any cached keys # controller/model/token_provider_cache.go, from 2.0.0
      - could not resolve ext jwt token issuer cert/jwks # controller/model/token_provider_cache.go, from 2.0.0
      - error attempting to resolve extJwtSigner certificate used for signing # controller/model/token_provider_cache.go
      - could not resolve signer cert/jwks # controller/model/authenticator_mod_ext_jwt.go, until 1.7.2
    capture: [name, id, jwksEndpoint, issuer, tokenIssuerName, extJwtSignerName]
    normal: >-
      While the provider restarts or its network is down for some minutes: a line for each login in that time, and none
      later.
    harmless:
      - {lasts: 10m}
    meaning: >-
      The controller could not get the public keys of the identity provider. Known keys still work. After a restart, after
      a change of the signer, or once the provider changes its keys, nobody can log in with it.
    causes:
      - cause: the provider is down or the controller cannot reach it (DNS, firewall, proxy)
        check: 'from the controller''s host: curl JWKSENDPOINT'
      - cause: >-
          the controller's host does not trust the provider's TLS certificate; the system's CAs count here, not the
          network's
        check: '`unknown authority` in `error`'
      - cause: '`jwksEndpoint` is wrong and answers an error or a web page'
        check: '`status code was not 200 OK` or `invalid content type` in `error`; ziti edge list ext-jwt-signers -j'
      - cause: the address is forbidden by `edge.externalJwtSigners.jwksFetch` (from 1.6.20, 2.0.3)
        check: '`is not permitted` in `error`'
      - cause: 'a signer with a pasted certificate: the PEM text holds no certificate'
        check: '`did not parse to any certificates` in `error`'
    steps:
      - do: See whether the address of the keys answers from the controller's host.
        command: curl -v '{jwksEndpoint}'
        machine: the controller's host
        danger: >-
          Do not restart the controller before that: it would forget the keys that it knows, and nobody could log in with
          this provider.
      - do: >-
          Fix what blocks it: DNS, firewall, or the provider's CA, which the host's own list must have. Nothing needs a
          restart.
        machine: the controller's host
      - do: Only if the address itself is wrong, correct it; try the new one with curl first.
        command: ziti edge update ext-jwt-signer {.signer|the name of the signer} -u {.url|the URL}
        machine: where you are logged in
        danger: >-
          Every change of the signer deletes the keys that the controller knows: if the provider cannot be reached at that
          moment, nobody can log in with it until it answers again.
    beside: >-
      The warning of 2.x names no signer: find it by `error`, which has the address. Known defect: openziti/ziti#2002 and
      #2397: new keys were not fetched; fixed in 1.1.2 and 1.1.12

  - id: idp-keys-address-forbidden
    title: The address of the identity provider's keys is not allowed here
    category: access
    severity: error
    program: controller
    attempt: load an identity provider
    texts:
      - external jwt signer jwks endpoint is not permitted by the current jwks fetch configuration, its keys cannot be resolved and authentication with this signer will fail # controller/model/token_provider_cache.go, from 1.6.20
    capture: [name, id, jwksEndpoint]
    meaning: >-
      At its start the controller finds a signer whose key address its own configuration forbids. Everybody who logs in
      with this provider is locked out.
    causes:
      - cause: >-
          `deniedHostnames`, `allowedHostnames`, `deniedIPs` or `blockPrivateAddresses` under
          `edge.externalJwtSigners.jwksFetch` excludes it
        check: '`error` names the setting'
      - cause: the address is link-local or a cloud metadata address; that cannot be allowed
        check: '`metadata, link-local or unspecified address` in `error`'
    steps:
      - do: 'Read `error`: it names the setting that forbids the address.'
      - do: >-
          If the address is right, correct that setting under `edge.externalJwtSigners.jwksFetch`, and restart the controllers
          one after the other.
        command: systemctl restart ziti-controller
        machine: each controller's host
        danger: Logins and new connections through a controller wait until it is back.
        takes: stop
      - do: If the address is wrong, give the signer the right one.
        command: ziti edge update ext-jwt-signer '{name}' -u {.url|the URL}
        machine: where you are logged in
        danger: It applies to everybody who logs in with this provider.
    beside: If a name resolves to a forbidden address, that shows only when the keys are fetched.

  - id: idp-issuer-unknown
    was: [api-token-refused]
    title: No signer here knows the issuer of this token
    category: access
    severity: error
    program: controller
    attempt: log in through an identity provider
    texts:
      - issuer not found, kid not found, issuers and kids are compared and must match # controller/model/token_provider_cache.go, from 2.0.0
      - kid matched an external jwt signer but issuer string did not match, rejecting to prevent cross-issuer token acceptance # controller/model/token_provider_cache.go, from 2.0.0
      - unknown signer, attempting to look up by issue, but issuer is empty or not a string # controller/model/token_provider_cache.go
      - unknown signer, attempting to retrieve issuer claim from token failed # controller/model/token_provider_cache.go, from 2.0.0
      - unknown signer, attempting to look up by claims, but claims were nil # controller/model/token_provider_cache.go
      - issuer not found, issuers are bit-for-bit compared, they must match exactly # controller/model/authenticator_mod_ext_jwt.go, until 1.7.2
      - unknown signer, attempting to look up by issue, but issuer is missing # controller/model/authenticator_mod_ext_jwt.go, until 1.7.2
      - {text: "invalid issuer", file: controller/model/authenticator_mod_ext_jwt.go} # older releases
      - issuer in claims was not a string # controller/model/authenticator_mod_ext_jwt.go, older releases
    capture: [issuer, kid, knownIssuers, kids]
    harmless:
      - {lasts: 1m, same: [issuer, kid]}
    meaning: The token names an issuer that no external JWT signer of this network has. The two must be equal to the letter.
    causes:
      - cause: the signer's issuer differs by a trailing slash, http/https, upper case or the realm
        check: compare `issuer` with `knownIssuers` in the record
      - cause: the token comes from another provider or tenant
        check: '`issuer` names it'
      - cause: the signer was never created, or deleted
        check: ziti edge list ext-jwt-signers
    steps:
      - do: 'Compare `issuer` with `knownIssuers` in the record, letter by letter: a slash at the end counts.'
      - do: If the issuer is your own provider and its signer is missing, create one; `--help` lists the options.
        command: ziti edge create ext-jwt-signer --help
        machine: where you are logged in
      - do: If the signer's issuer is only mistyped, give it exactly the issuer from the record.
        command: ziti edge update ext-jwt-signer {.signer|the name of the signer} -l {.issuer}
        machine: where you are logged in
        danger: >-
          Only if it is your own provider's: its tokens open this network. Logins with the old issuer end, at the latest when
          the controller restarts.
    beside: >-
      From 2.0 on the line comes for enrolments only; a login with an unknown issuer just says `none of which were valid`.

  - id: idp-signer-disabled
    was: [api-token-refused]
    title: This identity provider is disabled here
    category: access
    severity: warning
    program: controller
    attempt: log in through an identity provider
    texts:
      - token issuer is disabled # controller/model/token_provider_cache.go, from 2.0.0
      - external jwt is disabled # controller/model/authenticator_mod_ext_jwt.go, until 1.7.2
    capture: [issuer, tokenIssuerName, extJwtSignerName, extJwtSignerId]
    normal: When it was disabled on purpose.
    meaning: The identity provider is known but its signer is disabled in this network.
    causes:
      - cause: an administrator disabled it
        check: ziti edge list ext-jwt-signers
    steps:
      - do: Ask who disabled it, and why.
      - do: If it was a mistake, enable it.
        command: ziti edge update ext-jwt-signer {.signer|the name of the signer} -e
        machine: where you are logged in
        danger: Everybody who logs in with this provider has access again.
    beside: From 2.0 on the line comes for enrolments only; a login just says `none of which were valid`.

  - id: idp-token-audience-wrong
    was: [ext-jwt-failed]
    title: The login token was made for another audience
    category: access
    severity: error
    program: controller
    attempt: log in through an identity provider
    texts:
      - 'audience validation failed: %s' # controller/model/authenticator_mod_ext_jwt.go, until 1.8
      - token audience does not match expected audience, expected %s, got %s # controller/model/token_provider_cache.go, from 2.0.0
      - could not retrieve audience values from token # controller/model/token_provider_cache.go, from 2.0.0
      - {text: "audience is missing", file: controller/model/authenticator_mod_ext_jwt.go} # older releases
      - {text: "invalid audience", file: controller/model/authenticator_mod_ext_jwt.go} # older releases
    capture: [issuer, kid, tokenIssuerName, expectedAudience, tokenAudiences]
    meaning: >-
      The token was made for another audience than the one the signer expects. The text shows both, or
      `expectedAudience` and `tokenAudiences` do.
    causes:
      - cause: the signer's audience is not the provider's client id or API name
        check: compare the two values in the text
      - cause: the client sends the ID token where the access token is meant, or the other way round
        check: '`targetToken` in ziti edge list ext-jwt-signers -j'
    steps:
      - do: Compare the two audiences in the text, and see which token the clients are told to send (`targetToken`).
        command: ziti edge list ext-jwt-signers -j
      - do: Let the provider issue the token for the audience that the signer expects.
        machine: the identity provider
      - do: 'If the clients send the wrong one of the two tokens, say which one is meant: ACCESS or ID.'
        command: ziti edge update ext-jwt-signer {.signer|the name of the signer} --target-token {.access}
        machine: where you are logged in
        danger: It applies to everybody who logs in with this provider. Clients use it when they read the signers again.
        versions: '>=1.4'
      - do: Only if the signer's audience is wrong, correct it.
        command: ziti edge update ext-jwt-signer {.signer|the name of the signer} -a {.audience}
        machine: where you are logged in
        danger: >-
          Do not enter the audience of another application: its tokens would open this network too. It applies to
          everybody who logs in with this provider.
    beside: From 2.0 on the line comes for enrolments only; a refused login then gives no reason.

  - id: idp-token-without-key-id
    was: [api-token-refused]
    title: The login token does not say which key signed it
    category: access
    severity: error
    program: controller
    attempt: log in through an identity provider
    texts:
      - {text: missing kid, file: controller/model/token_provider_cache.go}
      - kid is not a string # controller/model/token_provider_cache.go
      - {text: kid is empty, file: controller/model/token_provider_cache.go} # from 2.0.0
    capture: [method]
    normal: Tokens made by scanners.
    harmless:
      - {lasts: 1m}
    meaning: The token does not say which key signed it (`kid` in its header), so the controller cannot check it.
    causes:
      - cause: the provider, or a self-made signer, leaves `kid` out
        check: decode the first part of a token
    steps:
      - do: 'Decode the first part of such a token: `kid` is missing or empty.'
        command: printf %s {.token|the login token} | cut -d. -f1 | tr '_-' '/+' | base64 -d 2>/dev/null
        danger: 'A token is a password while it is valid: do not paste it into a web page.'
      - do: Let the provider write `kid` into its tokens.
        machine: the identity provider
    beside: From 2.0 on the line comes for enrolments only; a login just says `none of which were valid`.

  - id: idp-signer-without-key-id
    title: A signer has no key id
    category: access
    severity: info
    program: controller
    attempt: log in through an identity provider
    texts:
      - 'external jwt signer does not have a kid, generated: %s' # controller/model/token_provider_cache.go
    capture: [name, id]
    normal: When the tokens do carry that fingerprint.
    meaning: >-
      A signer with a pasted certificate has no key id. The controller takes the certificate's SHA-1 fingerprint, shown in the
      text; tokens with any other `kid` are refused.
    causes:
      - cause: '`kid` was not given when the signer was created'
        check: ziti edge list ext-jwt-signers -j
    steps:
      - do: See which `kid` your tokens carry; if it is the one in the text, nothing needs to be done.
        command: printf %s {.token|the login token} | cut -d. -f1 | tr '_-' '/+' | base64 -d 2>/dev/null
        danger: 'A token is a password while it is valid: do not paste it into a web page.'
      - do: Otherwise give that `kid` to the signer.
        command: ziti edge update ext-jwt-signer '{name}' -k {.kid}
        machine: where you are logged in
        danger: Tokens with another `kid` are refused from then on.
    beside: It repeats at each start and change.

  - id: idp-signer-not-loaded
    title: An identity provider could not be loaded
    category: access
    severity: error
    program: controller
    attempt: load an identity provider
    texts:
      - error loading external jwt as token issuer # controller/model/token_provider_cache.go, from 2.0.0
      - error loading existing external jwt token issuers # controller/model/token_provider_cache.go, from 2.0.0
      - could not add ext jwt token issuer, issuer is nil # controller/model/token_provider_cache.go, from 2.0.0
      - could not remove ext jwt token issuer, issuer is nil # controller/model/token_provider_cache.go, from 2.0.0
      - error on external signature update, could not update ext jwt token issuer # controller/model/token_provider_cache.go, from 2.0.0
      - could not add signer, issuer is nil # controller/model/authenticator_mod_ext_jwt.go, until 1.7.2
      - 'error loading external jwt signerByIssuer: %s' # controller/model/authenticator_mod_ext_jwt.go, until 1.7.2
    capture: [extJwtId, name, id, jwksEndpoint]
    meaning: An external JWT signer could not be loaded. Logins with it fail until the controller has read it again.
    causes:
      - cause: the signer has no issuer (created by an old release)
        check: ziti edge list ext-jwt-signers -j
      - cause: the database could not be read
        check: '`error`'
    steps:
      - do: See whether the signer has an issuer.
        command: ziti edge list ext-jwt-signers -j
      - do: If it has none, set it.
        command: ziti edge update ext-jwt-signer '{name}' -l {.issuer}
        machine: where you are logged in
        danger: 'Only the issuer of your own provider: its tokens open this network.'
      - do: >-
          After a read error, repair the database or its disk first. Then save the signer under its own name, so that the
          controllers read it again.
        command: ziti edge update ext-jwt-signer '{name}' -n '{name}'
        machine: where you are logged in
      - do: If that does not help, restart the controller.
        command: systemctl restart ziti-controller
        machine: the controller's host
        danger: >-
          Logins and new connections through this controller wait until it is back. In a cluster restart only one at a time.
        takes: stop

  - id: idp-no-token-sent
    title: A login came without the identity provider's token
    category: access
    severity: info
    program: controller
    attempt: log in through an identity provider
    texts:
      - encountered 0 candidate JWTs, verification cannot occur # controller/model/authenticator_mod_ext_jwt.go, from 1.1.9
      - authorization header missing Bearer prefix # controller/model/authenticator_mod_ext_jwt.go, older releases
      - no authorization header found # controller/model/authenticator_mod_ext_jwt.go, older releases
    capture: [authMethod]
    normal: When the person logs in successfully right after.
    meaning: A login through an identity provider was asked for, and no token came with it.
    causes:
      - cause: the person has not logged in at the provider yet; with a token as second factor this is the normal first step
        check: the login succeeds within minutes
      - cause: the auth policy wants a token as second factor and the client cannot send one
        check: the same identity never gets access; ziti edge list auth-policies
      - cause: a proxy removes the `Authorization` header
        check: nobody can log in with the provider
    steps:
      - do: 'Wait a few minutes: normally the person is still logging in at the provider.'
      - do: Only if the login never succeeds, update the client.
      - do: If nobody can log in with the provider, see whether a proxy removes the `Authorization` header, and let it pass.
        machine: the proxy
