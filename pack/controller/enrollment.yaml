# Enrollment failures logged by the controller.
version: 1

signatures:
  - id: enroll-ca-none-exists
    title: 'Enrollment failed: no third-party CA is registered'
    category: access
    severity: error
    program: controller
    operation: enroll an identity with a third-party CA
    texts:
      - attempting enrollment with no CAs present in the system # controller/model/enrollment_mod_ca.go
    capture: [method]
    meaning: A device tried to enroll with its own certificate, but this network has no third-party CAs.
    causes:
      - cause: The CA was deleted, or the device is contacting the wrong network.
        check: run `ziti edge list cas`.
    steps:
      - check: Confirm that the device's enrollment token is from this network. Otherwise, give it the right one.
      - repair: If the network is correct, register the CA.
        command: ziti edge create ca {.name|a name for the CA} {.certfile|the certificate file} --autoca --auth
        warning: anyone holding a certificate from this CA can then create an identity.
        risky: true
      - repair: Verify the CA, which is required before it can enroll devices.
        command: ziti edge verify ca {.name|the CA name} --cacert {.certfile|the certificate file} --cakey {.key|the key file of the CA}
    see-also: >-
      The client receives `ENROLLMENT_NO_VALID_CAS`. The controller does not log expired, used or unknown one-time
      tokens. Only the client reports those, as `ENROLLMENT_EXPIRED` or `INVALID_ENROLLMENT_TOKEN`.

  - id: enroll-ca-certificate-not-shown
    title: 'CA enrollment failed: no client certificate presented'
    category: access
    severity: error
    program: controller
    operation: enroll an identity with a third-party CA
    texts:
      - attempting enrollment with no client certificates presented # controller/model/enrollment_mod_ca.go
    capture: [method]
    meaning: The device requested third-party CA enrollment, but no certificate reached the controller.
    causes:
      - cause: A proxy in front of the controller terminates TLS.
        check: certificate authentication also fails, with `no client certificates found`.
      - cause: The enroll command was run without a certificate or key.
        check: only one device is affected.
    steps:
      - recipe: recipe-check-token-server
      - case: it is the controller's own
        repair: Pass the certificate and key to the enroll command.
        command: '@tunneler enroll --jwt {.file|the token file without .jwt}.jwt --cert {.cert|the certificate} --key {.key} --identity {.file|the token file without .jwt}.json'
        run-on: the device
      - case: it presents a proxy's certificate
        repair: Switch the proxy to TLS passthrough, which briefly drops connections.
        run-on: the proxy
    see-also: The client receives `CERT_FAILED_VALIDATION`.

  - id: enroll-ca-external-id-missing
    title: 'CA enrollment failed: certificate has no external ID'
    category: access
    severity: error
    program: controller
    operation: enroll an identity with a third-party CA
    texts:
      - error retrieving externalId from clientCert # controller/model/enrollment_mod_ca.go
    capture: [method, intermediateCount]
    meaning: The CA has an external ID claim, but nothing in the device's certificate matches it.
    causes:
      - cause: The certificate does not contain the field that the claim expects.
        check: compare `externalIdClaim` in `ziti edge list cas -j` with `openssl x509 -in cert.pem -noout -text`.
      - cause: In 1.6.17 and earlier, 1.7 and 2.0.0, `ziti edge update ca` adds an empty claim to a CA that had none.
        check: '`externalIdClaim` has an empty `location`, and every new device of this CA fails.'
    steps:
      - check: Compare the CA's `externalIdClaim` with the certificate.
        command: ziti edge list cas -j; openssl x509 -in {.cert-file|the certificate file} -noout -text
        expect: a claim whose `location` and `matcher` select a field that the certificate has.
      - case: the claim's `location` is empty
        repair: Upgrade the controller or clear the claim with CLI 1.6.18 or 2.0.1 and later.
        upgrades: controller
        command: ziti edge update ca {.name|the CA name} --clear-external-id-claim
      - case: the claim is correct
        repair: Reissue the certificate with the required field.
      - case: the claim is wrong
        repair: Correct it. Add `--matcher-criteria` and `--parser-criteria` if they are needed.
        command: |-
          ziti edge update ca {.name|the CA name} --location {.location|COMMON_NAME or SAN_URI or SAN_EMAIL} \
            --matcher {.matcher|ALL or PREFIX or SUFFIX or SCHEME} --parser {.parser|NONE or SPLIT}
        warning: >-
          first set `--external-id` on every identity of this CA to its new claim value, or its device will be locked
          out, even if it now authenticates by fingerprint.
    see-also: >-
      The client receives `MISSING_CERT_CLAIM`. The empty claim is a known bug, openziti/ziti#3952, fixed in 1.6.18,
      2.0.1 and 2.1.0.

  - id: enroll-ca-certificate-in-use
    title: 'Enrollment failed: certificate fingerprint already in use'
    category: access
    severity: warning
    program: controller
    operation: enroll an identity with a third-party CA
    texts:
      - enrollment failed, fingerprint already in use # controller/model/enrollment_mod_ca.go
    capture: [fingerprint, subMethod]
    harmless-note: This is harmless if the device is working.
    retried: {}
    meaning: An existing identity is already enrolled with this certificate.
    causes:
      - cause: The device enrolled a second time.
        check: the authenticator with the logged `fingerprint` belongs to its identity.
      - cause: The same certificate was copied to several devices.
        check: the identity belongs to a different device.
    steps:
      - check: Find the identity that uses the certificate.
        command: ziti edge list authenticators 'certFingerprint="{fingerprint}"'
        expect: one row, with the identity's name.
      - case: the identity is this device's
        repair: Use the identity file from its first enrollment, and stop any script that enrolls it again.
      - case: otherwise
        repair: Have the CA issue a separate certificate for this device, and enroll with that.
      - confirm: Confirm that the device authenticates and lists its services.
    see-also: The client receives `CERT_IN_USE`.

  - id: enroll-identity-not-created
    title: Controller failed to create an identity during enrollment
    category: access
    severity: error
    program: controller
    operation: enroll an identity
    texts:
      - could not read identity by external id to check for duplicate identities # controller/model/enrollment_mod_token.go, from 2.0.0
      - failed to create identity with authenticator # controller/model/enrollment_mod_ca.go
      - failed to create identity, enrollment failed # controller/model/enrollment_mod_ca.go
      - failed to create identity # controller/model/enrollment_mod_token.go
    capture:
      fingerprint: fingerprint
      externalId: externalId
      requestedName: requestedName
      determinedName: determinedName
      identityId: identityId
      duplicate: {field: error, regex: "value '([^']+)'"}
    harmless: [{restart: 1m}]
    retried: {noise: 10}
    meaning: The certificate or token was accepted, but the new identity could not be saved.
    causes:
      - id: duplicate-value
        cause: Another identity has the same name or external ID.
        if: {text: [duplicate value, must be unique]}
      - cause: The cluster has no leader or is read-only.
        check: other writes also fail.
        if: {not-text: [duplicate value, must be unique, could not read identity]}
      - id: could-not-read
        cause: The database is closed or corrupt.
        if: {text: [could not read identity]}
    steps:
      - check: In a cluster, check that it can accept writes.
        command: '@cluster list'
        run-on: the controller's host
        expect: one leader and one version. Otherwise, start the disconnected voters or finish the upgrade.
        for: not duplicate-value or could-not-read
      - recipe: recipe-repair-integrity
        for: could-not-read
      - check: Find the identity with the conflicting name or external ID.
        command: ziti edge list identities 'name="{duplicate,determinedName|the name}" or externalId="{externalId,duplicate|the external ID}"'
        expect: one row.
        for: duplicate-value
      - {case: it is the same device or user, recipe: recipe-enroll-consumed-token, for: duplicate-value}
      - case: it is unrelated
        repair: Rename it and retry. A duplicate external ID needs a new certificate instead.
        command: ziti edge update identity {.old|the identity name} -n {.newname|a new name}
        warning: >-
          renaming breaks dials that address the identity by name. Do not delete it instead, which also deletes its
          authenticators and access.
        for: duplicate-value

  - id: enroll-token-refused
    aliases: [enroll-token-failed, api-token-refused]
    title: 'External JWT enrollment failed: token verification error'
    category: access
    severity: error
    program: controller
    operation: enroll through an identity provider
    symptom: true
    texts:
      - could not verify token # controller/model/enrollment_mod_token.go, from 2.0.0
      - token failed verification # controller/model/enrollment_mod_token.go, from 2.0.0
      - no valid candidate tokens were found # controller/model/enrollment_mod_token.go, from 2.0.0
    capture: [knownIssuers]
    meaning: The controller rejected the identity provider's token, so no identity was created.
    causes:
      - cause: No signer exactly matches the token's issuer.
        check: '`issuer not found, kid not found…` appears just before, with both values.'
      - cause: The token has the wrong audience or signing key, or has expired.
        check: '`token audience does not match…` appears just before. Otherwise, check the token''s `exp` and `kid`.'
      - cause: The token is missing a claim that the signer requires.
        check: in 2.0.0 to 2.0.2, this includes the attribute claim (openziti/ziti#4063).
    steps:
      - recipe: recipe-compare-token
      - case: the token has expired, or lacks a claim or audience that it should have
        repair: Add anything missing at the provider, and log in there again.
      - case: a setting of the signer is wrong
        recipe: recipe-correct-signer
      - prevent: If some tokens omit the signer's attribute claim, upgrade to the latest 2.0 patch release.
        versions: '>=2.0.0 <2.0.3'
    see-also: >-
      The client receives `INVALID_ENROLLMENT_TOKEN`, and `seenIssuers` is always empty. The attribute claim bug,
      openziti/ziti#4063, is fixed in 2.0.3 and 2.1.0-pre2.

  - id: enroll-token-claims-empty
    title: 'External JWT enrollment failed: name or ID claim is empty'
    category: access
    severity: error
    program: controller
    operation: enroll through an identity provider
    texts:
      - token verified but name claim value was empty, cannot create identities with a blank name # controller/model/enrollment_mod_token.go, from 2.0.0
      - token verified but identity id claim value was empty, cannot check for identities with a blank value # controller/model/enrollment_mod_token.go, from 2.0.0
    meaning: The token is valid, but the controller cannot create an identity without a name and an external ID.
    causes:
      - cause: The signer reads a claim that this provider sends as an empty string.
        check: >-
          compare the token with `enrollNameClaimsSelector` and `claimsProperty` in `ziti edge list ext-jwt-signers
          -j`.
      - cause: >-
          The request selects the signer with a `ziti-token-issuer-id` header, in which case the name claim is never
          read.
        check: only custom clients send this header.
        if: {not-text: [identity id claim value was empty]}
      - {id: name-claim-value, if: {text: [name claim value was empty]}}
      - {id: identity-id-claim, if: {text: [identity id claim value was empty]}}
    steps:
      - check: Compare a token with the signer's `enrollNameClaimsSelector` and `claimsProperty`.
        command: ziti edge list ext-jwt-signers -j
        expect: claims that the token has, with values.
      - repair: Select a different name claim. If the client sends `ziti-token-issuer-id`, remove that header instead.
        command: ziti edge update ext-jwt-signer {.signer|the signer name} --enroll-name-claims-selector {.claim}
        versions: '>=1.8'
        warning: in 2.x, the update clears the signer's tags.
        for: name-claim-value
      - case: the signer already has users
        repair: Configure the provider to fill in the claim that `claimsProperty` names.
        for: identity-id-claim
      - case: otherwise
        repair: Select a claim that has a value.
        command: ziti edge update ext-jwt-signer {.signer|the signer name} -c {.claim}
        warning: >-
          this claim is also used for authentication. All users of the provider are locked out until their identities
          have the new external IDs. In 2.x, the update clears the signer's tags.
        for: identity-id-claim
    see-also: The client receives `INVALID_ENROLLMENT_TOKEN`.

  - id: enroll-token-not-enabled
    title: External JWT signer does not allow enrollment
    category: access
    severity: error
    program: controller
    operation: enroll through an identity provider
    texts:
      - {text: 'token enrollment attempted but issuer %s - %s does not allow cert enrollment', values: [_, issuerId]} # controller/model/enrollment_mod_token.go, from 2.0.0
      - {text: 'token enrollment attempted but issuer %s - %s does not allow token enrollment', values: [_, issuerId]} # controller/model/enrollment_mod_token.go, from 2.0.0
    capture:
      issuerName: issuerName
      issuerId: issuerId
      mode: {field: msg, regex: 'does not allow (cert|token) enrollment'}
    harmless-note: This is expected if users are not meant to enroll themselves.
    meaning: >-
      A user with no identity tried to enroll through the identity provider, but the signer does not allow this type
      of enrollment.
    causes:
      - cause: Enrollment is disabled on the signer, which is the default.
        check: look at `enrollToCertEnabled` and `enrollToTokenEnabled` in `ziti edge list ext-jwt-signers -j`.
    steps:
      - check: Confirm who the user is and whether they should have an identity.
      - case: to admit only this user
        repair: Create the identity manually.
        command: ziti edge create identity {.name|a name for the identity} --external-id {.externalId|the external ID} -a {.attributes}
        risky: true
      - case: to let all of the provider's users enroll
        repair: Enable enrollment on the signer.
        command: ziti edge update ext-jwt-signer {issuerId|the signer ID} --enroll-to-{mode|cert or token}
        warning: anyone with an account at the provider can then create an identity. This also clears the signer's tags.
        versions: '>=1.8'
        risky: true
    see-also: The client receives `INVALID_ENROLLMENT_NOT_ALLOWED`.

  - id: enroll-token-auth-policy-forbids
    title: External JWT enrollment blocked by the auth policy
    category: access
    severity: error
    program: controller
    operation: enroll through an identity provider
    texts:
      - {text: 'token enrollment attempted but auth policy %s does not allow cert authentication', values: [policyid]} # controller/model/enrollment_mod_token.go, from 2.0.0
      - {text: 'token enrollment attempted but auth policy %s does not allow ext-jwt authentication', values: [policyid]} # controller/model/enrollment_mod_token.go, from 2.0.0
      - {text: 'token enrollment attempted but auth policy %s does not allow ext-jwt authentication from the matching token issue limited to %s given %s', values: [policyid, _, signer]} # controller/model/enrollment_mod_token.go, from 2.0.0
      - {text: 'could not read auth policy %s', values: [policyid]} # controller/model/enrollment_mod_token.go, from 2.0.0
    meaning: >-
      The auth policy shown in the error is unreadable or would never let the new identity authenticate, so the
      controller did not create it.
    causes:
      - cause: >-
          The signer's enrollment auth policy, or `default` if none is set, does not allow certificates or this
          signer.
        check: look for the logged policy in `ziti edge list auth-policies 'limit none'`.
        if: {text: [does not allow]}
      - id: could-not-read
        cause: The auth policy is missing, or the database could not be read.
        if: {text: [could not read auth policy]}
      - {id: does-not-allow, if: {text: [does not allow ext-jwt]}}
      - {id: does-not-allow-cert, if: {text: [does not allow cert, limited to]}}
      - {id: limited, if: {text: [limited to]}}
    steps:
      - check: Review the auth policy shown in the error.
        command: ziti edge list auth-policies 'id="{.policyid|the policy ID}"' -j
        expect: the methods and signers that it allows under `primary`. An empty list means that it was deleted.
      - case: to admit the provider's users without changing this policy
        repair: Assign the signer an enrollment auth policy that allows their method.
        command: ziti edge update ext-jwt-signer {.signer|the signer ID} --enroll-auth-policy {.replacement|the name of that policy}
        versions: '>=1.8'
        warning: this policy applies to every identity that enrolls afterward. The signer's tags are cleared.
        risky: true
      - case: to allow certificates for everyone with this policy
        repair: Update it.
        command: ziti edge update auth-policy {.policyid|the policy ID} --primary-cert-allowed
        warning: this allows certificates for every identity with the policy, and clears its tags.
        for: not could-not-read or does-not-allow
        risky: true
      - case: to allow external JWTs for everyone with this policy
        repair: Update it.
        command: ziti edge update auth-policy {.policyid|the policy ID} --primary-ext-jwt-allowed
        warning: >-
          this allows external JWTs for every identity with the policy, from any signer unless it lists some. It also
          clears its tags.
        for: not could-not-read or does-not-allow-cert
        risky: true
      - case: to allow this signer for everyone with this policy
        repair: Add it. Repeat the flag for each ID after `limited to`.
        command: ziti edge update auth-policy {.policyid|the policy ID} --primary-ext-jwt-allowed-signers {.allowed-id|an ID that is already allowed} --primary-ext-jwt-allowed-signers {.signer|the signer ID}
        warning: this replaces the list and clears the policy's tags. Include every signer, or its users are locked out.
        for: limited
        risky: true

  - id: enroll-token-already-enrolled
    title: 'External JWT enrollment failed: identity already exists'
    category: access
    severity: warning
    program: controller
    operation: enroll through an identity provider
    texts:
      - {text: 'duplicate identity found for external id %s', values: [externalid]} # controller/model/enrollment_mod_token.go, from 2.0.0
    harmless-note: This is harmless if the user can authenticate.
    retried: {limit: 10m}
    meaning: The user tried to enroll again, but an identity already has the external ID {externalid|in the token}.
    causes:
      - cause: The user is setting up a second device or has reinstalled the client.
        check: the identity with the logged external ID is that user's.
    steps:
      - check: Find the existing identity.
        command: ziti edge list identities 'externalId="{externalid|the external ID}"'
        expect: one row, with the identity's name.
      - case: the device needs no certificate of its own
        repair: Log in through the provider instead of enrolling.
        run-on: the device
      - {case: otherwise, recipe: recipe-enroll-consumed-token}
      - confirm: Confirm that the device authenticates and lists its services.
    see-also: The client receives `ENROLLMENT_IDENTITY_ALREADY_ENROLLED`.

  - id: enroll-token-without-attributes
    title: Identity enrolled with no role attributes
    category: access
    severity: info
    program: controller
    operation: enroll through an identity provider
    texts:
      - attribute claim selector resolved to a null claim, enrolling with no role attributes # controller/model/token_provider_cache.go, from 2.0.3
    capture: [selector]
    harmless-note: This is harmless if your policies do not use role attributes.
    meaning: The token's attribute claim was null. The identity can authenticate but usually has no services.
    causes:
      - cause: The user has no groups at the provider, or the provider omits them from tokens.
        check: decode a token and inspect the claim named in `selector`.
    steps:
      - check: List recent identities that have no role attributes.
        command: ziti edge list identities 'isEmpty(roleAttributes) sort by createdAt desc limit 10'
      - repair: Configure the provider to send groups, or set the attributes manually.
        command: ziti edge update identity {.name|the identity name} -a {.attributes}
        warning: >-
          this replaces the whole attribute list. Include any existing attributes, or the identity will lose access.
    see-also: A missing claim has the same effect but is logged only at debug level.

  - id: enroll-certificate-chain-not-built
    title: 'Enrollment failed: controller cannot parse the issued certificate'
    category: access
    severity: error
    program: controller
    operation: enroll an identity
    texts:
      - error parsing cert raw during enrollment, attempting to assemble chain # controller/model/enrollment_manager.go, from 1.1.1
      - error parsing client cert raw during enrollment # controller/model/enrollment_manager.go, until 1.1.0
    harmless: [{restart: 1m}]
    retried: {noise: 10}
    meaning: The controller signed a certificate for the device but could not parse it to build the chain.
    causes:
      - cause: The device's CSR has a malformed subject or SAN.
        check: only that device fails. Read `error`.
      - cause: The signing certificate or key is faulty.
        check: every enrollment fails. Read `error` and review `edge.enrollment.signingCert`.
    steps:
      - check: Check the signing certificate's validity and whether all enrollments fail.
        command: '@check-pem {.signingcert|the signing certificate} x509 -noout -subject -issuer -dates'
        expect: a future notAfter date if the certificate is valid.
        run-on: the controller's host
      - case: they all fail
        repair: Restore the correct certificate and key in `edge.enrollment.signingCert`, then restart the controller.
        command: '@restart-with-files ziti-controller'
        run-on: the controller's host
        warning: >-
          back up both files first. If the signing certificate changes, keep the old one in that section's `ca` file, or
          enrolled devices will be locked out. The restart pauses authentication and new connections.
        impact: stop
      - case: otherwise
        repair: Enroll that device with a current ziti CLI or tunneler, which creates a new certificate request.

  - id: enroll-by-url-not-possible
    title: Controller cannot sign the network JWT for enrollment
    category: access
    severity: error
    program: controller
    operation: enroll an identity
    texts:
      - could not get enrollment signer to generate a network JWT # controller/internal/routes/network-jwt_router.go, from 1.2.0
      - could not sign network JWT # controller/internal/routes/network-jwt_router.go, from 1.2.0
    harmless: [{restart: 1m}]
    retried: {noise: 10}
    meaning: Clients cannot join the network by URL without this token.
    causes:
      - cause: No server certificate has the `edge.api.address` host in its SANs.
        check: '`could not find a server certificate for the edge.api.address host` appears nearby.'
        if: {not-text: [could not sign network JWT]}
      - id: signing-failed
        cause: The controller found a matching server certificate, but could not sign with its key.
        if: {text: [could not sign network JWT]}
    steps:
      - repair: Reissue the server certificate with a new RSA key. Treat the old key as lost.
        command: zlog rules show recipe-controller-certificate
        for: signing-failed
        warning: keep the same CA, SPIFFE ID and all existing SANs, or clients and peers will reject it.
      - check: Check that the server certificate's SANs include the host in `edge.api.address`.
        command: '@check-pem {.servercert|the server certificate} x509 -noout -ext subjectAltName'
        expect: that host among the names.
        run-on: the controller's host
        for: not signing-failed
      - case: '`edge.api.address` is wrong'
        repair: Correct it and the matching `web` bind point's `address`, then restart.
        command: '@restart-reconfigured ziti-controller'
        run-on: the controller's host
        warning: the controller will not start if the two differ. The restart pauses authentication and new connections.
        impact: stop
        for: not signing-failed
      - case: the address is correct
        repair: Reissue the client API's server certificate with that host added to its SANs.
        command: zlog rules show recipe-controller-certificate
        warning: keep the same CA, SPIFFE ID and all existing SANs, or clients and peers will reject it.
        for: not signing-failed
    see-also: One-time tokens are also affected, so `ziti edge create identity` and `create enrollment ott` fail.

  - id: router-re-enrollment-failed
    title: Controller could not re-enroll an edge router
    category: access
    severity: warning
    program: controller
    operation: update a router
    texts:
      - unable to update re-enrolling edge router # controller/model/enrollment_manager.go, from 0.32.1
      - unable to patch re-enrolling edge router # controller/model/edge_router_manager.go, older releases
    capture: [routerId]
    meaning: The `ziti edge re-enroll edge-router` command failed. The router's current certificate remains valid.
    causes:
      - cause: The database rejected the write.
        check: read the `error` field.
    steps:
      - repair: Resolve the problem reported in the `error` field.
        recipe: inner-error
      - repair: Confirm that you can access the router's host, then re-enroll the router.
        recipe: recipe-enrol-router
        with: {router: '{routerId}'}
        warning: this invalidates the router's certificate immediately.
        risky: true
        for: any

  - id: enroll-ca-succeeded
    title: Device enrolled with a third-party CA certificate
    category: access
    severity: info
    program: controller
    operation: enroll an identity with a third-party CA
    texts:
      - identity and authenticator created, enrollment success # controller/model/enrollment_mod_ca.go
      - identity created, enrollment success # controller/model/enrollment_mod_ca.go
    capture: [determinedName, requestedName, fingerprint, externalId, authenticatorId, identityId]
    meaning: The new identity's name is {determinedName|in the message}. Other enrollment methods do not log success.
