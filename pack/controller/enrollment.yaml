version: 1

signatures:
  - id: enroll-ca-none-exists
    title: No CA of your own is set up
    category: access
    severity: error
    program: controller
    attempt: enrol a device with its own certificate
    texts:
      - attempting enrollment with no CAs present in the system # controller/model/enrollment_mod_ca.go
    capture: [method]
    meaning: A device wants to enrol with its own certificate, and no third-party CA is registered in this network.
    causes:
      - cause: the CA was deleted, or the device asks the wrong network
        check: ziti edge list cas
    steps:
      - do: Make sure that the device asks the right network. A deleted CA is missing in this list.
        command: ziti edge list cas
      - do: If this is the right network, add the CA.
        command: ziti edge create ca {.name|a name for the CA} {.certfile} --autoca --auth
        machine: where you are logged in
        danger: Anyone who holds a certificate of this CA can then create an identity here.
      - do: Prove that the CA is yours; before that it cannot enrol anybody.
        command: ziti edge verify ca {.name|the name of the CA} --cacert {.ca|the CA} --cakey {.key}
        machine: where you are logged in
    beside: >-
      The client gets ENROLLMENT_NO_VALID_CAS. An expired, used or unknown one-time token (the usual enrolment token)
      leaves no line in the controller's log; only the client says ENROLLMENT_EXPIRED or INVALID_ENROLLMENT_TOKEN.

  - id: enroll-ca-certificate-not-shown
    title: A device tried to enrol without showing its certificate
    category: access
    severity: error
    program: controller
    attempt: enrol a device with its own certificate
    texts:
      - attempting enrollment with no client certificates presented # controller/model/enrollment_mod_ca.go
    capture: [method]
    meaning: The device asked to enrol with its certificate and did not show one.
    causes:
      - cause: a proxy in front of the controller ends TLS
        check: certificate logins fail too, with `no client certificates found`
      - cause: certificate or key were not given to the enrolment command
        check: one device
    steps:
      - do: 'See who answers at the address that the device uses: it must be the controller''s certificate, not that of a proxy.'
        command: openssl s_client -connect {.host}:{.port} </dev/null 2>/dev/null | openssl x509 -noout -subject -issuer
        machine: the device
      - do: If it is the controller, give certificate and key to the client when it enrols.
        command: ziti-edge-tunnel enroll --jwt {.file|the token file without .jwt}.jwt --cert {.cert|the certificate} --key {.key} --identity {.file|the name of the token file}.json
        machine: the device
      - do: If a proxy answers, let it pass TLS through unopened.
        machine: the proxy
        danger: Connections through the proxy break for a moment.
    beside: The client gets CERT_FAILED_VALIDATION.

  - id: enroll-ca-external-id-missing
    title: The new device's certificate lacks its external id
    category: access
    severity: error
    program: controller
    attempt: enrol a device with its own certificate
    texts:
      - error retrieving externalId from clientCert # controller/model/enrollment_mod_ca.go
    capture: [method, intermediateCount]
    meaning: The CA has a rule that reads an external id from the certificate, and this certificate has none that fits.
    causes:
      - cause: certificate and rule differ
        check: '`externalIdClaim` in ziti edge list cas -j against `openssl x509 -in cert.pem -noout -text`'
      - cause: 'up to 1.6.17, in 1.7 and in 2.0.0: the CA never had a rule, but `ziti edge update ca` left an empty one behind'
        check: '`externalIdClaim` with an empty `location`; every new device of this CA fails'
    steps:
      - do: Compare the CA's rule (`externalIdClaim`) with the certificate.
        command: ziti edge list cas -j; openssl x509 -in cert.pem -noout -text
      - do: >-
          If the rule is empty (`location` is ""), remove it, or upgrade the controller; the CLI must be 1.6.18, 2.0.1 or
          newer.
        command: ziti edge update ca {.name|the name of the CA} --clear-external-id-claim
        versions: '>=1.6.18'
        machine: where you are logged in
      - do: Otherwise issue a certificate that has the field.
      - do: Only if the rule itself is wrong, correct it.
        command: ziti edge update ca {.name|the name of the CA} --location {.location} --matcher {.matcher} --parser {.parser}
        machine: where you are logged in
        danger: 'The rule applies to all devices of this CA: a device that fits only the old rule is locked out.'
    beside: 'The client gets MISSING_CERT_CLAIM. Known defect: openziti/ziti#3952, fixed in 1.6.18, 2.0.1 and 2.1.0'

  - id: enroll-ca-certificate-in-use
    title: This certificate is enrolled already
    category: access
    severity: warning
    program: controller
    attempt: enrol a device with its own certificate
    texts:
      - enrollment failed, fingerprint already in use # controller/model/enrollment_mod_ca.go
    capture: [fingerprint, subMethod]
    normal: When the device works.
    harmless:
      - {lasts: 1m}
    meaning: This very certificate is enrolled already.
    causes:
      - cause: the enrolment was repeated
        check: ziti edge list authenticators 'certFingerprint="FINGERPRINT"' names the identity
      - cause: one certificate was copied to several devices
        check: the identity belongs to another device
    steps:
      - do: See which identity has it.
        command: ziti edge list authenticators 'certFingerprint="{fingerprint}"'
      - do: If it is this device, use that identity; if it is another one, give each device a certificate of its own.
    beside: The client gets CERT_IN_USE.

  - id: enroll-identity-not-created
    title: The new identity could not be saved
    category: access
    severity: error
    program: controller
    attempt: enrol a device
    texts:
      - could not read identity by external id to check for duplicate identities # controller/model/enrollment_mod_token.go, from 2.0.0
      - failed to create identity with authenticator # controller/model/enrollment_mod_ca.go
      - failed to create identity, enrollment failed # controller/model/enrollment_mod_ca.go
      - failed to create identity # controller/model/enrollment_mod_token.go
    capture: [fingerprint, externalId, requestedName, determinedName, identityId]
    meaning: Certificate or token were accepted, but the new identity could not be saved.
    causes:
      - cause: an identity with the same name or external id exists
        check: '`duplicate value` or `must be unique` in `error`'
      - cause: the cluster has no leader or is read-only
        check: '`error`; other writes fail too'
    steps:
      - do: >-
          Read `error`. `must be unique` or `duplicate value` means that another identity has the name or the external id.
          Otherwise see whether the cluster has a leader.
      - do: Find the identity that has the name or external id.
        command: ziti edge list identities 'name="{.name}" or externalId="{.externalid|the external id}"'
      - do: 'If it is the same device or person, use that identity: make a new enrolment token, valid for a day.'
        command: ziti edge create enrollment ott {.identity} -d 1440 -o {.file|a name for the token file}.jwt
        machine: where you are logged in
      - do: If it is another one, rename one of the two and enrol again.
        command: ziti edge update identity {.old|the name of the identity} -n {.newname|a new name}
        machine: where you are logged in
        danger: >-
          Do not delete an identity to free its name, unless nobody uses it: its logins and its access are deleted too.

  - id: enroll-token-refused
    was: [enroll-token-failed, api-token-refused]
    title: The identity provider's token was refused
    category: access
    severity: error
    program: controller
    attempt: enrol through an identity provider
    vague: true
    texts:
      - could not verify token # controller/model/enrollment_mod_token.go, from 2.0.0
      - token failed verification # controller/model/enrollment_mod_token.go, from 2.0.0
      - no valid candidate tokens were found # controller/model/enrollment_mod_token.go, from 2.0.0
    capture: [knownIssuers]
    meaning: The identity provider's token was not accepted for enrolment.
    causes:
      - cause: no signer has exactly the token's issuer
        check: '`issuer not found, kid not found…` directly before, with both values'
      - cause: audience, key or expiry are wrong
        check: '`token audience does not match…` or a line about cert/jwks before it'
      - cause: a claim that the signer needs is missing
        check: '2.0.0 to 2.0.2: also a missing attribute claim (openziti/ziti#4063)'
    steps:
      - do: 'Read the lines directly before this one: they name the issuer, the audience or the key that does not fit.'
      - do: Compare them with the signer.
        command: ziti edge list ext-jwt-signers -j
      - do: Correct the signer as those lines say; `--help` lists its options.
        command: ziti edge update ext-jwt-signer --help
        machine: where you are logged in
        danger: >-
          It applies to everybody who logs in with this provider. Every change of the signer deletes the keys that the
          controller knows: if the provider cannot be reached at that moment, nobody can log in with it until it answers
          again.
      - do: If the signer reads attributes from a claim that some tokens lack, upgrade to 2.0.3.
        versions: '>=2.0.0 <2.0.3'
    beside: >-
      `seenIssuers` is always empty. The client gets INVALID_ENROLLMENT_TOKEN. Known defect: openziti/ziti#4063: a token
      without the attribute claim could not enrol; fixed in 2.0.3 and 2.1.0-pre2

  - id: enroll-token-claims-empty
    title: The provider sends no name or id for the new user
    category: access
    severity: error
    program: controller
    attempt: enrol through an identity provider
    texts:
      - token verified but name claim value was empty, cannot create identities with a blank name # controller/model/enrollment_mod_token.go, from 2.0.0
      - token verified but identity id claim value was empty, cannot check for identities with a blank value # controller/model/enrollment_mod_token.go, from 2.0.0
    meaning: The token is valid, but the claim that should give the new identity its name or external id is empty.
    causes:
      - cause: the signer reads a claim that this provider does not fill
        check: '`enrollNameClaimsSelector` and `claimsProperty` in ziti edge list ext-jwt-signers -j against the token'
      - cause: 'the request names the signer in a `ziti-token-issuer-id` header: in this case the name claim is never read'
        check: your own clients only; the usual ones do not send it
    steps:
      - do: See which claims the signer reads (`enrollNameClaimsSelector`, `claimsProperty`), and compare them with a token.
        command: ziti edge list ext-jwt-signers -j
      - do: If the name is missing, read it from another claim.
        command: ziti edge update ext-jwt-signer {.signer|the name of the signer} --enroll-name-claims-selector {.claim}
        versions: '>=1.8'
        machine: where you are logged in
      - do: If the id is missing, let the provider fill the claim. Only if nobody uses the signer yet, read another one.
        command: ziti edge update ext-jwt-signer {.signer|the name of the signer} -c {.claim}
        machine: where you are logged in
        danger: >-
          It changes the external id for logins too: everybody who logs in with this provider is locked out until the
          identities have the new ids.
    beside: The client gets INVALID_ENROLLMENT_TOKEN.

  - id: enroll-token-not-enabled
    title: New identities may not enrol through this identity provider
    category: access
    severity: error
    program: controller
    attempt: enrol through an identity provider
    texts:
      - token enrollment attempted but issuer %s - %s does not allow cert enrollment # controller/model/enrollment_mod_token.go, from 2.0.0
      - token enrollment attempted but issuer %s - %s does not allow token enrollment # controller/model/enrollment_mod_token.go, from 2.0.0
    capture: [issuerName, issuerId]
    normal: When strangers should not get access.
    meaning: >-
      Somebody who has no identity yet wants to enrol through the identity provider, and its signer does not create
      identities (or not of this kind).
    causes:
      - cause: the flag is off, as it is by default
        check: '`enrollToCertEnabled`, `enrollToTokenEnabled` in ziti edge list ext-jwt-signers -j'
    steps:
      - do: Find out who the person is, and whether he or she should get an identity.
      - do: If so, create the identity by hand.
        command: ziti edge create identity {.name|a name for the identity} --external-id {.externalid|the external id} -a {.attributes}
        machine: where you are logged in
      - do: >-
          Only if everybody with an account there may enrol, allow it for the provider; `--enroll-to-token` is for clients
          that keep no certificate.
        command: ziti edge update ext-jwt-signer {.signer|the name of the signer} --enroll-to-cert
        versions: '>=1.8'
        machine: where you are logged in
        danger: Everybody who has an account at the provider can then get an identity here, without asking you.
    beside: The client gets INVALID_ENROLLMENT_NOT_ALLOWED.

  - id: enroll-token-auth-policy-forbids
    title: 'A new user was refused: the auth policy does not allow the login'
    category: access
    severity: error
    program: controller
    attempt: enrol through an identity provider
    texts:
      - token enrollment attempted but auth policy %s does not allow cert authentication # controller/model/enrollment_mod_token.go, from 2.0.0
      - token enrollment attempted but auth policy %s does not allow ext-jwt authentication # controller/model/enrollment_mod_token.go, from 2.0.0
      - token enrollment attempted but auth policy %s does not allow ext-jwt authentication from the matching token issue limited to %s given %s # controller/model/enrollment_mod_token.go, from 2.0.0
      - could not read auth policy %s # controller/model/enrollment_mod_token.go, from 2.0.0
    meaning: >-
      The new identity would get an auth policy with which it could never log in, so the controller does not create it. The
      text names the policy.
    causes:
      - cause: the signer's enrolment policy, or `default` if it has none, forbids certificates or this identity provider
        check: ziti edge list auth-policies 'id="ID"'
      - cause: the policy was deleted
        check: '`could not read auth policy`'
    steps:
      - do: See what the policy named in the text allows.
        command: ziti edge list auth-policies 'id="{.policyid}"'
      - do: Give the signer a policy that fits.
        command: ziti edge update ext-jwt-signer {.signer|the name of the signer} --enroll-auth-policy {.policy}
        versions: '>=1.8'
        machine: where you are logged in
        danger: Everybody who enrols from then on gets the rules of that policy.
      - do: Or allow this way to log in where it is forbidden; for certificates it is `--primary-cert-allowed`.
        command: ziti edge update auth-policy {.policy} --primary-ext-jwt-allowed
        machine: where you are logged in
        danger: It applies to all identities with this policy.
      - do: If the text says `limited to`, add the signer to those that the policy names.
        command: ziti edge update auth-policy {.policy} --primary-ext-jwt-allowed-signers {.oldid} --primary-ext-jwt-allowed-signers {.newid}
        machine: where you are logged in
        danger: 'This replaces the whole list: name every signer, or the people who use the missing ones are locked out.'

  - id: enroll-token-already-enrolled
    title: This person has an identity already
    category: access
    severity: warning
    program: controller
    attempt: enrol through an identity provider
    texts:
      - duplicate identity found for external id %s # controller/model/enrollment_mod_token.go, from 2.0.0
    normal: When the person can log in.
    harmless:
      - {lasts: 10m}
    meaning: The person already has an identity and enrols again. The text has the external id.
    causes:
      - cause: a second device, or a new installation
        check: ziti edge list identities 'externalId="ID"'
    steps:
      - do: Log in instead of enrolling.
        machine: the device
      - do: If a second device needs a certificate of its own, make an enrolment token for the same identity.
        command: ziti edge create enrollment ott {.identity} -d 1440 -o {.file|a name for the token file}.jwt
        machine: where you are logged in
    beside: The client gets ENROLLMENT_IDENTITY_ALREADY_ENROLLED.

  - id: enroll-token-without-attributes
    title: A new identity was created without any roles
    category: access
    severity: info
    program: controller
    attempt: enrol through an identity provider
    texts:
      - attribute claim selector resolved to a null claim, enrolling with no role attributes # controller/model/token_provider_cache.go, from 2.0.3
    capture: [selector]
    normal: When policies do not use role attributes.
    meaning: The new identity got no role attributes, because the claim is null. It can log in and usually sees no services.
    causes:
      - cause: the person has no groups at the provider, or the provider does not send them
        check: decode a token; look at the claim in `selector`
    steps:
      - do: See which identity is new and lacks its attributes.
        command: ziti edge list identities 'isEmpty(roleAttributes) sort by createdAt desc limit 10'
      - do: Let the provider send the groups, or set them by hand.
        command: ziti edge update identity {.name|the name of the identity} -a {.attributes}
        machine: where you are logged in
        danger: 'This replaces the whole list of attributes: name the old ones too.'
    beside: A missing claim has the same effect and leaves only a debug line.

  - id: enroll-certificate-chain-not-built
    title: New certificates cannot be read back
    category: access
    severity: error
    program: controller
    attempt: enrol a device
    texts:
      - error parsing cert raw during enrollment, attempting to assemble chain # controller/model/enrollment_manager.go, from 1.1.1
    meaning: The certificate just signed for the device cannot be read back; the enrolment fails.
    causes:
      - cause: something is wrong with the signing certificate or key
        check: '`error`; every enrolment fails; `edge.enrollment.signingCert` in the configuration'
    steps:
      - do: See whether every enrolment fails, and whether the signing certificate is still valid.
        command: openssl x509 -in {.signingcert} -noout -subject -issuer -dates
        machine: the controller's host
      - do: Put the right certificate and key back in `edge.enrollment.signingCert`, and restart the controller.
        command: systemctl restart ziti-controller
        machine: the controller's host
        danger: >-
          Keep copies of both files. With a new signing certificate the old one must stay in the file named as `ca` there, or
          enrolled devices cannot log in. Logins and new connections through this controller wait until it is back. In a
          cluster restart only one at a time.
        takes: stop

  - id: enroll-by-url-not-possible
    title: The controller cannot make enrolment tokens
    category: access
    severity: error
    program: controller
    attempt: enrol a device
    texts:
      - could not get enrollment signer to generate a network JWT # controller/internal/routes/network-jwt_router.go, from 1.2.0
      - could not sign network JWT # controller/internal/routes/network-jwt_router.go, from 1.2.0
    meaning: The controller cannot sign the token with which clients join a network by its address.
    causes:
      - cause: no server certificate fits the host in `edge.api.address`
        check: '`could not find a server certificate for the edge.api.address host` next to it'
    steps:
      - do: See which names the server certificate has; the host in `edge.api.address` must be one of them.
        command: openssl x509 -in {.servercert} -noout -ext subjectAltName
        machine: the controller's host
      - do: If `edge.api.address` is mistyped, correct it and restart the controller.
        command: systemctl restart ziti-controller
        machine: the controller's host
        danger: >-
          New clients go to this address: it must be reachable for them. Logins and new connections through this controller
          wait until it is back. In a cluster restart only one at a time.
        takes: stop
      - do: Otherwise put a certificate with that name into the `web` section or `identity.server_cert`, and restart.
        command: systemctl restart ziti-controller
        machine: the controller's host
        danger: >-
          Keep a copy of the old one. The new one must have all its other names too, and come from the same CA. Logins and
          new connections through this controller wait until it is back. In a cluster restart only one at a time.
        takes: stop
    beside: >-
      One-time enrolment tokens cannot be made either: `ziti edge create identity` and `create enrollment ott` answer an
      error.

  - id: router-re-enrollment-failed
    title: A router could not be prepared for a new enrolment
    category: access
    severity: warning
    program: controller
    attempt: change a router
    texts:
      - unable to update re-enrolling edge router # controller/model/enrollment_manager.go, from 0.32.1
    capture: [routerId]
    meaning: '`ziti edge re-enroll edge-router` did not succeed; nothing was changed and the router keeps its old certificate.'
    causes:
      - cause: the database refused the write
        check: '`error`'
    steps:
      - do: Read `error` and fix what it names. The router keeps working with its old certificate.
      - do: Make sure that you can get to the router's host, then repeat the command.
        command: ziti edge re-enroll edge-router {routerId} -o {.file|a name for the token file}.jwt
        machine: where you are logged in
        danger: >-
          When it succeeds, the router's present certificate is no longer valid: when the router connects the next time,
          it is refused until it is enrolled with the new file.

  - id: enroll-ca-succeeded
    title: A device has enrolled with its own certificate
    category: access
    severity: info
    program: controller
    attempt: enrol a device with its own certificate
    texts:
      - identity and authenticator created, enrollment success # controller/model/enrollment_mod_ca.go
      - identity created, enrollment success # controller/model/enrollment_mod_ca.go
    capture: [determinedName, requestedName, fingerprint, externalId, authenticatorId, identityId]
    meaning: >-
      A device has enrolled with a certificate of your own CA; `determinedName` is its identity. Other ways to enrol write
      no line when they succeed.
