# C SDK error codes for authentication and authorization.
version: 1

signatures:
  - id: sdk-code-authentication-failed
    title: Client authentication failed (ZITI_AUTHENTICATION_FAILED)
    category: clients
    severity: error
    symptom: true
    program: sdk-c
    texts:
      - failed to authenticate # ziti-sdk-c/library/errors.c, from 0.33.0
    harmless-note: A burst is expected during re-authentication if `{quote:client-connected}` follows.
    retried: {success: [client-reached-controller], once: true}
    meaning: >-
      The controller rejected the credentials or the API session, or the client could not complete authentication
      (error -14).
    causes:
      - cause: The API session expired, and the client is re-authenticating.
      - cause: >-
          The identity was deleted or disabled, its certificate is not the one on record, or its auth policy forbids
          this method.
        check: run `ziti edge list identities 'name="<identity>"' -j`.
    steps:
      - investigate: Find the reason for the rejection in the controller's log.
        command: '@log-recent ziti-controller 10m'
        expect: a rejection at the time of the error, for example of an expired or unknown certificate.
        run-on: the controller's host
      - check: Check that the identity exists, is enabled and has the right auth policy.
        command: ziti edge list identities 'name="{.identity,node.identity}"' -j
        expect: one identity, with `disabled` false.
      - case: it was disabled by mistake
        repair: Enable it through the management API; re-enrollment is not needed.
        command: zlog rules show recipe-enable-identity
        warning: do not enable it until you know why it was disabled; its access may have been revoked on purpose.
        risky: true
      - case: the identity was deleted by mistake
        recipe: recipe-recreate-identity
        with: {identity: '{.identity,node.identity}'}
        risky: true
      - case: its certificate has expired or is not on record
        recipe: recipe-renew-identity
        with: {identity: '{.identity,node.identity}'}
      - confirm: Confirm the fix by opening a new connection to one of the identity's services.

  - id: sdk-code-not-authorized
    title: Client has no valid API session (ZITI_NOT_AUTHORIZED)
    category: clients
    severity: warning
    symptom: true
    program: sdk-c
    texts:
      - not authorized # ziti-sdk-c/library/errors.c, from 0.33.0
      - Not Authorized # ziti-sdk-c/includes/ziti/error_defs.h, until 0.32.8
    unless:
      - {text: is not authorized to sign} # crypto/x509
    harmless-note: A burst is expected during re-authentication.
    retried: {success: [client-reached-controller]}
    meaning: The client closes its edge router connections until it re-authenticates (error -15).
    causes:
      - cause: The API session expired, and the client is re-authenticating.
      - cause: The controller rejected the request as malformed.
        if: {text: [COULD_NOT_VALIDATE]}
    steps:
      - repair: Wait a few seconds for `{quote:client-connected}`, which confirms that the identity has recovered.
        for: just-began
      - investigate: Analyze the tunneler's full log, whose earlier lines say why it lost its API session.
        command: '@log-recent ziti-edge-tunnel 1h | zlog'
        run-on: the client
    see-also: Before C SDK 0.33.0, this code was also used for every authentication failure.

  - id: sdk-code-invalid-posture
    title: Device failed a posture check (ZITI_INVALID_POSTURE)
    category: clients
    severity: error
    symptom: true
    program: sdk-c
    texts:
      - failed posture check # ziti-sdk-c/library/errors.c
    harmless-note: This is expected for a minute after sleep, until the device reports its posture again.
    retried: {}
    meaning: The service policy requires a posture check that this device does not pass (error -25).
    causes:
      - cause: An MFA, process, OS version, domain or MAC address check failed.
        check: run `ziti edge list posture-checks`.
    steps:
      - recipe: recipe-meet-posture-check
        with: {service: '{.service}'}
      - confirm: Confirm the fix by connecting to the service again from the client.

  - id: sdk-code-mfa-exists
    title: MFA enrollment already exists (ZITI_MFA_EXISTS)
    category: clients
    severity: info
    symptom: true
    program: sdk-c
    texts:
      - an MFA enrollment already exists # ziti-sdk-c/library/errors.c, from 0.22.0
    meaning: >-
      The identity has already started or completed MFA enrollment, or a code was submitted when none was expected
      (error -26).

  - id: sdk-code-mfa-invalid-token
    title: Invalid MFA code (ZITI_MFA_INVALID_TOKEN)
    category: clients
    severity: warning
    symptom: true
    program: sdk-c
    texts:
      - the token provided was invalid # ziti-sdk-c/library/errors.c, from 0.22.0
    meaning: The submitted TOTP code was not accepted (error -27).
    causes:
      - cause: >-
          The code was mistyped or has expired, or the clock of the authenticator device or the controller is wrong.
      - cause: The request failed, as shown by a preceding `totp request failed`.
    steps:
      - repair: Wait for the next code and submit it.
        command: '@tunneler submit_mfa -i {.file,.identity-file|the full path of the identity file} -c {.code}'
        run-on: the client (with sudo on Linux)
      - repair: If every code is rejected, enable automatic time synchronization.
        run-on: the authenticator device and the controller's host
      - confirm: Confirm the fix by opening a new connection to one of the identity's services.

  - id: sdk-code-mfa-not-enrolled
    title: MFA enrollment is incomplete (ZITI_MFA_NOT_ENROLLED)
    category: clients
    severity: warning
    symptom: true
    program: sdk-c
    texts:
      - the current identity has not completed MFA enrollment # ziti-sdk-c/library/errors.c, from 0.22.0
    meaning: The identity cannot use MFA until its enrollment is verified (error -28).
    causes:
      - cause: The auth policy requires MFA, or the user ran `enable_mfa` but not `verify_mfa`.
      - cause: The controller did not respond, as shown by a preceding `TOTP enroll request failed`.
    steps:
      - repair: Start MFA enrollment and add the secret to an authenticator app.
        command: '@tunneler enable_mfa -i {.file,.identity-file|the full path of the identity file}'
        run-on: the client (with sudo on Linux)
      - repair: Verify the enrollment with the first code.
        command: '@tunneler verify_mfa -i {.file,.identity-file|the full path of the identity file} -c {.code}'
        run-on: the client (with sudo on Linux)
        warning: >-
          store the recovery codes safely. If you lose both them and the authenticator, you are locked out until an
          administrator resets MFA.
      - confirm: Confirm that the identity has its services.
        command: '@tunneler tunnel_status'
        expect: a `Services` list under the identity.
        run-on: the client

  - id: sdk-code-not-found
    title: Service, session or identity not found (ZITI_NOT_FOUND)
    category: clients
    severity: error
    symptom: true
    program: sdk-c
    texts:
      - entity no longer exists or is no longer accessible # ziti-sdk-c/library/errors.c, from 0.22.4
    harmless-note: One occurrence is expected after a policy change, and the client retries.
    retried: {}
    meaning: The entity was deleted or is no longer visible to this identity (error -29).
    causes:
      - cause: The entity was deleted or recreated, or a policy changed.
        check: run `ziti edge policy-advisor identities <identity> <service> -q`.
    steps:
      - check: Check that the identity still has access to the service.
        command: ziti edge policy-advisor identities {.identity} {.service} -q
        expect: >-
          OKAY, with `Dial: Y` for a client or `Bind: Y` for a host. For an ERROR row, add `| zlog` to get the repair.
      - repair: If it has access and the error persists, turn the identity off and on.
        command: '@tunneler on_off_identity -i {.file,.identity-file|the full path of the identity file} -o f && @tunneler on_off_identity -i {.file,.identity-file|the full path of the identity file} -o t'
        run-on: the client (with sudo on Linux)
        warning: this drops its connections, including SSH over it, and the user must repeat any MFA or browser login.
      - repair: If the error still persists, restart the tunneler.
        command: '@restart ziti-edge-tunnel'
        run-on: the client (Linux package)
        warning: restarting drops the connections of every identity on this tunneler.
      - confirm: Confirm the fix by opening a new connection to one of the identity's services.

  - id: sdk-code-disabled
    title: Identity is disabled in the client (ZITI_DISABLED)
    category: clients
    severity: info
    symptom: true
    program: sdk-c
    texts:
      - ziti context is disabled # ziti-sdk-c/library/errors.c, from 0.26.0
    meaning: The identity was turned off locally, or the client is shutting down (error -30).

  - id: sdk-code-partially-authenticated
    title: API session is partially authenticated
    category: clients
    severity: error
    symptom: true
    program: sdk-c
    texts:
      - api session is partially authenticated, waiting for auth query resolution # ziti-sdk-c/library/errors.c, from 0.26.5
    meaning: The client is waiting for an MFA code or a browser login (ZITI_PARTIALLY_AUTHENTICATED, error -31).
    causes:
      - cause: The identity's auth policy requires secondary authentication.
    steps:
      - check: Check whether the identity needs an MFA code or a browser login.
        command: '@tunneler tunnel_status'
        expect: '`MfaNeeded` or `NeedsExtAuth` set to true.'
        run-on: the client (with sudo on Linux)
      - case: it needs MFA
        repair: Submit a code.
        command: '@tunneler submit_mfa -i {.file,.identity-file|the full path of the identity file} -c {.code}'
        run-on: the client (with sudo on Linux)
      - case: it needs a browser login
        repair: Open the URL that this command prints (ziti-edge-tunnel 1.3 and later).
        command: '@tunneler ext-jwt-login -i {.file,.identity-file|the full path of the identity file} -p {.signer|the name of the external JWT signer}'
        run-on: the client (with sudo on Linux)
      - confirm: Confirm that the identity has its services.
        command: '@tunneler tunnel_status'
        expect: a `Services` list under the identity.
        run-on: the client

  - id: sdk-code-invalid-authenticator-type
    title: Controller cannot renew this type of authenticator
    category: clients
    severity: info
    symptom: true
    program: sdk-c
    texts:
      - the authenticator could not be extended as it is the incorrect type # ziti-sdk-c/library/errors.c, from 0.28.3
    meaning: >-
      The identity uses a third-party CA certificate or a password, neither of which the controller can extend
      (ZITI_INVALID_AUTHENTICATOR_TYPE, error -32).

  - id: sdk-code-invalid-authenticator-cert
    title: Client certificate is unreadable or does not match its authenticator
    category: clients
    severity: warning
    symptom: true
    program: sdk-c
    texts:
      - the authenticator could not be extended as the current client certificate does not match # ziti-sdk-c/library/errors.c, from 0.28.3
    meaning: >-
      Either the supplied certificate could not be parsed, or the controller rejected a renewal request as
      unauthorized, for example because the certificate differs from the one on record
      (ZITI_INVALID_AUTHENTICATOR_CERT, error -33).
    causes:
      - cause: The `--cert` file is not a certificate.
        check: run `openssl x509 -in <file> -noout -subject`.
      - cause: The application is trying to renew with an outdated certificate.
    steps:
      - check: Check the certificate's subject and dates.
        command: openssl x509 -in {.file|the certificate file} -noout -subject -dates
        expect: a future notAfter date if the certificate is valid.
        run-on: the client
      - repair: Retry with the correct certificate.
        run-on: the client

  - id: sdk-code-invalid-cert-key-pair
    title: Private key is missing or does not match the certificate
    category: clients
    severity: error
    symptom: true
    program: sdk-c
    texts:
      - the active certificate and key could not be set, invalid pair, or could not parse # ziti-sdk-c/library/errors.c, from 0.28.3
    meaning: The client cannot use the certificate without its key (ZITI_INVALID_CERT_KEY_PAIR, error -34).
    causes:
      - cause: A third-party CA enrollment omitted `--key` or used the wrong key.
      - cause: The application was configured with a mismatched pair.
    steps:
      - check: Compare the public keys of the certificate and the private key.
        command: |-
          @check-stored-pem {.cert|the certificate file} x509 -noout -pubkey | sha256sum
          @check-key {.key|the key file} pkey -pubout | sha256sum
        expect: identical hashes for a matching pair. Otherwise, find the key that the certificate was issued for.
        run-on: the client
      - case: the identity is already enrolled
        repair: Set `id.key` in its identity file to `file://` and the matching key's absolute path, and restart the client.
        command: '@change-file'
        run-on: the client
        warning: back up the identity file first; it may hold the only copy of a private key.
      - case: otherwise
        repair: Enroll again with the matching key, which also loads the identity into the running tunneler.
        command: '@tunneler add -j {.token|the contents of the token file} -i {.new|a new name for the identity file} -k {.key|the absolute path of the key file} -c {.cert|the absolute path of the certificate file}'
        run-on: the client
      - confirm: Confirm that the client can dial a service with this identity, and no longer logs this error.

  - id: sdk-code-cert-in-use
    title: 'Enrollment failed: certificate already in use'
    category: clients
    severity: error
    symptom: true
    program: sdk-c
    operation: enroll an identity
    texts:
      - the provided certificate already in use # ziti-sdk-c/library/errors.c, from 1.2.1
    meaning: Another identity is already enrolled with this certificate (ZITI_CERT_IN_USE, error -35).
    causes:
      - cause: The same key and certificate were used for two enrollments.
    steps:
      - check: Find the identity that uses the certificate, giving the fingerprint in lower case without colons.
        command: |-
          openssl x509 -in {.cert|the certificate} -noout -fingerprint -sha1
          ziti edge list authenticators 'certFingerprint="{.fingerprint}"'
        expect: one row. If that identity is this device's, it is already enrolled; use its identity file.
      - repair: Issue a separate key and certificate for this device, and enroll with them.
        run-on: the client
        warning: do not delete the other identity to free the certificate; that locks out its device.
      - confirm: Confirm that the enrollment writes an identity file.

  - id: sdk-code-cert-failed-validation
    title: 'Enrollment failed: certificate is not from a trusted CA'
    category: clients
    severity: error
    symptom: true
    program: sdk-c
    operation: enroll an identity
    texts:
      - the provided key/cert are invalid # ziti-sdk-c/library/errors.c, from 1.2.1
    meaning: >-
      The controller could not validate the certificate against any CA that is enabled for enrollment
      (ZITI_CERT_FAILED_VALIDATION, error -36).
    causes:
      - cause: The CA is not registered, verified or enabled for enrollment.
        check: run `ziti edge list cas`.
      - cause: A load balancer or proxy terminates TLS, so the controller never sees the certificate.
        check: the controller logs `no client certificates presented`.
      - cause: The certificate has expired, is not for client authentication or is missing its intermediate CA.
    steps:
      - check: Check that the CA is registered, verified and enabled for enrollment.
        command: ziti edge list cas
        expect: a row for the CA, with V (verified) among its flags.
      - case: the CA is unverified
        repair: Verify it with its certificate and key.
        command: ziti edge verify ca {.name|the CA name} --cacert {.ca-cert|its certificate file} --cakey {.ca-key|its key file}
        run-on: the host that holds that CA's key
        warning: do not copy the CA's private key to another host to do this.
      - case: you enroll without a one-time token and the CA is not listed or lacks the `A` flag
        repair: Register it or enable its automatic enrollment.
        warning: anyone with a certificate from that CA can then create an identity.
        risky: true
      - case: a proxy or load balancer terminates TLS
        repair: Switch it to TLS passthrough.
      - case: otherwise
        repair: Get an unexpired client certificate from that CA, and append its intermediate CAs to the file.
        command: '@change-file'
      - confirm: Repeat the enrollment, and confirm that it writes an identity file.

  - id: sdk-code-missing-cert-claim
    title: Client certificate is missing the externalId claim
    category: clients
    severity: error
    symptom: true
    program: sdk-c
    operation: enroll an identity
    texts:
      - the certificate is expected to contain an externalId but none was not found # ziti-sdk-c/library/errors.c, from 1.3.0
    meaning: >-
      The CA identifies clients by a certificate claim that this certificate does not contain
      (ZITI_MISSING_CERT_CLAIM, error -37).
    causes:
      - cause: The CA's external ID claim setting does not match the certificates that it issues.
      - cause: In 1.6.17 and earlier, 1.7 and 2.0.0, `ziti edge update ca` added a claim with an empty `location`.
    steps:
      - check: Find the claim that the CA is configured to use.
        command: ziti edge list cas -j
        expect: an `externalIdClaim` that says which part of the certificate must hold the ID.
      - repair: Reissue the certificate with that claim, or correct the CA's setting.
        warning: >-
          a new claim locks out every device of this CA whose identity lacks the matching `externalId`, including
          those enrolled by fingerprint.
      - confirm: Repeat the enrollment, and confirm that it writes an identity file.

  - id: sdk-code-external-login-required
    title: External login required (ZITI_EXTERNAL_LOGIN_REQUIRED)
    category: clients
    severity: error
    symptom: true
    program: sdk-c
    texts:
      - identity required external login # ziti-sdk-c/library/errors.c, from 1.8.0
    meaning: The user must log in to the identity provider before the identity can authenticate (error -39).
    causes:
      - cause: This is the first login, or the provider's token has expired.
    steps:
      - repair: Start the login in the application, and complete it on the identity provider's page in the browser.
        run-on: the client
      - confirm: Confirm the fix by opening a new connection to one of the identity's services.
    see-also: C SDK applications log this error; ziti-edge-tunnel logs `ext auth event received` instead.

  - id: sdk-code-already-enrolled
    title: Identity is already enrolled (ZITI_ALREADY_ENROLLED)
    category: clients
    severity: warning
    symptom: true
    program: sdk-c
    texts:
      - identity already enrolled # ziti-sdk-c/library/errors.c, from 1.9.19
    unless:
      - {msg: already enrolled in MFA}
    meaning: The account used to enroll already maps to an identity (error -40).
    causes:
      - cause: The user enrolled earlier on this or another device, or an administrator created the identity.
        check: run `ziti edge list identities 'externalId="<user>"'`.
    steps:
      - check: Look for the identity file of the earlier enrollment.
        command: '@list-identities'
        expect: a `.json` file for this network. If there is one, use it instead of enrolling again.
        run-on: the client (Linux package)
      - repair: If there is no identity file, add the controller by URL and log in to the identity provider.
        command: '@tunneler add -i {.newname|a new name} -u https://{.host}:{.port}'
        run-on: the client, with the tunneler running (use sudo on Linux)
      - confirm: Confirm that the identity has its services.
        command: '@tunneler tunnel_status'
        expect: a `Services` list under the identity.
        run-on: the client

  - id: sdk-code-enrollment-not-allowed
    title: Enrollment is not allowed (ZITI_ENROLLMENT_NOT_ALLOWED)
    category: clients
    severity: error
    symptom: true
    program: sdk-c
    texts:
      - identity enrollment not allowed # ziti-sdk-c/library/errors.c, from 1.9.19
    meaning: The controller does not permit enrollment through this identity provider (error -41).
    causes:
      - cause: Enrollment is not enabled on the external JWT signer.
        check: run `ziti edge list ext-jwt-signers`.
      - cause: The auth policy for new identities does not allow this authentication method.
        check: look up the signer's `Enroll AuthPolicy` in `ziti edge list auth-policies`.
    steps:
      - check: Check whether the signer allows enrollment.
        command: ziti edge list ext-jwt-signers -j
        expect: '`enrollToCertEnabled` or `enrollToTokenEnabled` set to true.'
      - case: enrollment is already enabled
        repair: Set the signer's `--enroll-auth-policy` to one that allows the method.
      - case: all of the provider's users should get identities
        repair: >-
          Enable enrollment on the signer. Use `--enroll-to-token` instead for clients that enroll without a
          certificate.
        command: ziti edge update ext-jwt-signer {.name|the signer name} --enroll-to-cert
        warning: >-
          anyone who can log in to the provider will be able to create an identity. Get the network administrator's
          approval first. In 2.x, the update clears the signer's tags.
        risky: true
      - case: otherwise
        repair: Create an identity and enroll with its token instead.
        command: ziti edge create identity {.name|a name for the identity} -o new.jwt
      - case: otherwise
        recipe: recipe-use-identity-token
      - confirm: Confirm that the enrollment writes an identity file.

  - id: sdk-code-api-session-invalid
    title: Edge router rejected a refreshed API session
    category: clients
    severity: warning
    symptom: true
    program: sdk-c
    texts:
      - API session is invalid # ziti-sdk-c/library/errors.c, from 1.11.8
    harmless-note: One occurrence is expected after sleep, a controller restart or a session refresh.
    retried: {success: [client-reached-controller, client-reached-router]}
    meaning: >-
      The client closes the connection and reconnects with its current API session (ZITI_API_SESSION_INVALID, error
      -42).
    causes:
      - cause: >-
          The router has not received the new API session, or it has expired. The preceding `failed to update token`
          gives the reason.
    steps:
      - repair: Wait a few seconds for the client to reconnect.
        for: just-began
      - check: Check that the router in the preceding `failed to update token` line is online.
        command: ziti edge list edge-routers 'true limit none'
        expect: ONLINE true. An offline router does not learn of new API sessions.
      - investigate: Analyze the router's log for the reason, such as a lost control channel or a wrong clock.
        command: '@log-recent ziti-router 1h | zlog'
        run-on: that router's host
