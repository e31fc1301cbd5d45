version: 1

signatures:
  - id: sdk-code-authentication-failed
    title: The controller refuses the login
    category: clients
    severity: error
    vague: true
    program: sdk-c
    texts:
      - {text: failed to authenticate, file: ziti-sdk-c/library/errors.c} # from 0.33.0
    normal: 'In a burst, with `ziti_ctx[NAME] connected to controller` right after: a login was renewed.'
    harmless:
      - {then: [client-reached-controller], within: 5m}
    meaning: >-
      ZITI_AUTHENTICATION_FAILED: The controller does not accept the login, or the login has ended (INVALID_AUTH,
      UNAUTHORIZED, REQUIRES_CERT_AUTH). Its number is -14.
    causes:
      - cause: the login has ended and is being renewed
      - cause: >-
          the identity was deleted or disabled, its certificate is not the one on record, or its auth policy forbids this
          login
        check: ziti edge list identities 'name="IDENTITY"' -j
    steps:
      - do: 'If it stays, read why the controller refused: its log of that second says it.'
        command: journalctl -u ziti-controller --since '10 minutes ago'
        machine: on the controller
      - do: See whether the identity still exists, is disabled, and which auth policy it has.
        command: ziti edge list identities 'name="{.identity}"' -j
        machine: wherever you are logged in as an administrator
      - do: 'Enable a disabled identity again (management API: `POST identities/ID/enable`): it needs no enrolment.'
        machine: wherever you are logged in as an administrator
        danger: First ask who disabled it, and why.
      - do: Only if its certificate is no longer on record, make a new token. It is valid for 30 minutes.
        command: ziti edge create enrollment ott {.identity} -o new.jwt
        machine: wherever you are logged in as an administrator
      - do: Enrol with that token under a new file name.
        command: ziti-edge-tunnel add --jwt "$(cat new.jwt)" --identity {.newname|a new name}
        machine: 'on the client, while its tunneler runs (Linux: with sudo)'
        danger: 'Keep the old identity file until the new one works: it may hold the only private key.'

  - id: sdk-code-not-authorized
    title: The client is not logged in
    category: clients
    severity: warning
    vague: true
    program: sdk-c
    texts:
      - not authorized # ziti-sdk-c/library/errors.c, from 0.33.0
      - Not Authorized # ziti-sdk-c/includes/ziti/error_defs.h, until 0.32.8
    normal: In a burst when a login is renewed.
    harmless:
      - {then: [client-reached-controller], within: 5m}
      - {lasts: 2m}
    meaning: >-
      ZITI_NOT_AUTHORIZED: The client has no valid login at the moment. Its connections to edge routers are closed until it
      has one. Its number is -15.
    causes:
      - cause: the login has ended and is being renewed
      - cause: >-
          `COULD_NOT_VALIDATE` in the line: the controller did not understand the request; client and controller are of very
          different releases
    steps:
      - do: 'Wait some seconds: if `connected to controller` follows for this identity, nothing needs to be done.'
      - do: If it stays, read the lines about the login just before it.
        command: journalctl -u ziti-edge-tunnel -o cat -n 50
        machine: on the client (Linux package)
    beside: Before 0.33.0 it also stood for every refused login.

  - id: sdk-code-invalid-posture
    title: The device does not pass the posture checks
    category: clients
    severity: error
    vague: true
    program: sdk-c
    texts:
      - failed posture check # ziti-sdk-c/library/errors.c
    normal: For a minute after sleep, until the device has reported again.
    harmless:
      - {lasts: 5m}
    meaning: 'ZITI_INVALID_POSTURE: The device does not pass a posture check of the policies. Its number is -25.'
    causes:
      - cause: MFA, process, OS version, domain or MAC address
        check: ziti edge list posture-checks
    steps:
      - do: See what the policy requires of the device.
        command: ziti edge list posture-checks
        machine: wherever you are logged in as an administrator
      - do: 'Fulfil it on the device: give the MFA code, start the program, update the system.'
        machine: on the client

  - id: sdk-code-mfa-exists
    title: MFA is already set up
    category: clients
    severity: info
    vague: true
    program: sdk-c
    texts:
      - an MFA enrollment already exists # ziti-sdk-c/library/errors.c, from 0.22.0
    meaning: >-
      ZITI_MFA_EXISTS: MFA is already set up, or its set-up has begun; or a code was given while no login waited for one.
      Its number is -26.

  - id: sdk-code-mfa-invalid-token
    title: The MFA code is wrong
    category: clients
    severity: warning
    vague: true
    program: sdk-c
    texts:
      - the token provided was invalid # ziti-sdk-c/library/errors.c, from 0.22.0
    meaning: 'ZITI_MFA_INVALID_TOKEN: The MFA code is wrong or too old. Its number is -27.'
    causes:
      - cause: mistyped, or the clock of the phone is wrong
    steps:
      - do: Wait for the next code and enter that.
        command: ziti-edge-tunnel submit_mfa -i {.file|the full path of the identity file} -c {.code}
        machine: 'on the client (Linux: with sudo)'
      - do: If no code is accepted, let a time server set the clock of the phone.
        machine: on the phone that shows the codes

  - id: sdk-code-mfa-not-enrolled
    title: MFA was not set up completely
    category: clients
    severity: warning
    vague: true
    program: sdk-c
    texts:
      - the current identity has not completed MFA enrollment # ziti-sdk-c/library/errors.c, from 0.22.0
    meaning: 'ZITI_MFA_NOT_ENROLLED: MFA has not been set up completely for this identity. Its number is -28.'
    causes:
      - cause: '`enable_mfa` without `verify_mfa`'
      - cause: '`TOTP enroll request failed` before it: the controller did not answer'
    steps:
      - do: Begin the set-up, and save the shown key in the authenticator app.
        command: ziti-edge-tunnel enable_mfa -i {.file|the full path of the identity file}
        machine: 'on the client (Linux: with sudo)'
      - do: Finish it with the first code.
        command: ziti-edge-tunnel verify_mfa -i {.file|the full path of the identity file} -c {.code}
        machine: 'on the client (Linux: with sudo)'
        danger: 'Keep the recovery codes safe: without them and the phone, only an administrator can let you in again.'

  - id: sdk-code-not-found
    title: The service or login is gone
    category: clients
    severity: error
    vague: true
    program: sdk-c
    texts:
      - entity no longer exists or is no longer accessible # ziti-sdk-c/library/errors.c, from 0.22.4
    normal: 'Once after a policy change: the client asks again.'
    harmless:
      - {lasts: 2m}
    meaning: >-
      ZITI_NOT_FOUND: The service, session or identity is gone, or the identity may not see it any more. Its number is -29.
    causes:
      - cause: it was deleted or made again, or a policy changed
        check: ziti edge policy-advisor identities IDENTITY SERVICE -q
    steps:
      - do: See whether the identity may still use the service.
        command: ziti edge policy-advisor identities {.identity} {.service} -q
        machine: wherever you are logged in as an administrator
      - do: If it may and the line stays, switch the identity off and on; the file is the full path of its file.
        command: ziti-edge-tunnel on_off_identity -i {.file|the full path of the identity file} -o f && ziti-edge-tunnel on_off_identity -i {.file|the full path of the identity file} -o t
        machine: 'on the client (Linux: with sudo)'
        danger: All connections of this identity are cut. If it uses MFA or a browser login, somebody must log in again.
      - do: Only if that does not help, restart the client.
        command: sudo systemctl restart ziti-edge-tunnel
        machine: on the client (Linux package)
        danger: All connections through this tunneler are cut, those of its other identities too.

  - id: sdk-code-disabled
    title: The identity is disabled on this machine
    category: clients
    severity: info
    vague: true
    program: sdk-c
    texts:
      - ziti context is disabled # ziti-sdk-c/library/errors.c, from 0.26.0
    meaning: 'ZITI_DISABLED: The identity is disabled on this machine, or the client is stopping. Its number is -30.'

  - id: sdk-code-partially-authenticated
    title: The login needs an MFA code
    category: clients
    severity: error
    vague: true
    program: sdk-c
    texts:
      - api session is partially authenticated, waiting for auth query resolution # ziti-sdk-c/library/errors.c, from 0.26.5
    meaning: >-
      ZITI_PARTIALLY_AUTHENTICATED: The login waits for a second step: an MFA code or a login in the browser. Its number
      is -31.
    causes:
      - cause: the auth policy requires it
    steps:
      - do: See whether it waits for an MFA code or a login in the browser.
        command: ziti-edge-tunnel tunnel_status
        machine: 'on the client (Linux: with sudo)'
      - do: Give the code.
        command: ziti-edge-tunnel submit_mfa -i {.file|the full path of the identity file} -c {.code}
        machine: 'on the client (Linux: with sudo)'
      - do: 'Or log in with the identity provider: the answer shows the address to open.'
        command: ziti-edge-tunnel ext-jwt-login -i {.file|the full path of the identity file}
        machine: 'on the client (Linux: with sudo)'
        versions: '>=1.2'

  - id: sdk-code-invalid-authenticator-type
    title: This certificate is not renewed by the controller
    category: clients
    severity: info
    vague: true
    program: sdk-c
    texts:
      - the authenticator could not be extended as it is the incorrect type # ziti-sdk-c/library/errors.c, from 0.28.3
    meaning: >-
      ZITI_INVALID_AUTHENTICATOR_TYPE: The certificate cannot be renewed by the controller: it is from a third-party CA, or
      the identity logs in by password. Its number is -32.

  - id: sdk-code-invalid-authenticator-cert
    title: The certificate is not the one on record
    category: clients
    severity: warning
    vague: true
    program: sdk-c
    texts:
      - the authenticator could not be extended as the current client certificate does not match # ziti-sdk-c/library/errors.c, from 0.28.3
    meaning: >-
      ZITI_INVALID_AUTHENTICATOR_CERT: At an enrolment: the certificate that was given cannot be read. At a renewal: the
      controller has another certificate on record. Its number is -33.
    causes:
      - cause: '`--cert` names a file that is no certificate'
        check: openssl x509 -in FILE -noout -subject
      - cause: the application renews with an old certificate
    steps:
      - do: See whether the file is a certificate, and whose.
        command: openssl x509 -in {.file|the certificate file} -noout -subject -dates
        machine: on the client
      - do: Give the right certificate.
        machine: on the client

  - id: sdk-code-invalid-cert-key-pair
    title: Certificate and key do not belong together
    category: clients
    severity: error
    vague: true
    program: sdk-c
    texts:
      - the active certificate and key could not be set, invalid pair, or could not parse # ziti-sdk-c/library/errors.c, from 0.28.3
    meaning: >-
      ZITI_INVALID_CERT_KEY_PAIR: Certificate and private key do not belong together, or the key is missing. Its number is
      -34.
    causes:
      - cause: 'at an enrolment with a third-party CA: `--key` is missing, or key and certificate are from two pairs'
      - cause: an application was given a wrong pair
    steps:
      - do: 'Compare the two: both sums must be the same.'
        command: openssl x509 -noout -pubkey -in {.cert|the certificate} | sha256sum; openssl pkey -pubout -in {.key} | sha256sum
        machine: on the client
      - do: Enrol again with the key that belongs to the certificate, and a new file name after `-i`.
        command: ziti-edge-tunnel enroll -j {.token|the token file without .jwt}.jwt -i {.new|a name for the identity file}.json -k {.key|the key file without .pem}.pem -c {.cert|the certificate file without .pem}.pem
        machine: on the client

  - id: sdk-code-cert-in-use
    title: Another identity already uses this certificate
    category: clients
    severity: error
    vague: true
    program: sdk-c
    texts:
      - the provided certificate already in use # ziti-sdk-c/library/errors.c, from 1.2.1
    meaning: 'ZITI_CERT_IN_USE: Another identity is enrolled with this certificate. Its number is -35.'
    causes:
      - cause: the same key and certificate were used twice
    steps:
      - do: Find out whose it is, by its fingerprint in lower case without colons.
        command: openssl x509 -in {.cert|the certificate} -noout -fingerprint -sha1; ziti edge list authenticators 'certFingerprint="{.fingerprint}"'
        machine: wherever you are logged in as an administrator
      - do: Issue a key and certificate of its own for this device, and enrol with them.
        machine: on the client
        danger: 'Do not delete the other identity to free the certificate: its device would be locked out.'

  - id: sdk-code-cert-failed-validation
    title: The controller does not know the CA of the certificate
    category: clients
    severity: error
    vague: true
    program: sdk-c
    texts:
      - the provided key/cert are invalid # ziti-sdk-c/library/errors.c, from 1.2.1
    meaning: >-
      ZITI_CERT_FAILED_VALIDATION: The certificate is from no CA that the controller accepts for enrolment. Its number is -36.
    causes:
      - cause: the CA is not registered, not verified or not enabled for it
        check: ziti edge list cas
      - cause: 'no certificate arrived: a load balancer or proxy ends TLS before the controller'
        check: the controller writes `no client certificates presented`
    steps:
      - do: See whether the CA is registered, verified and enabled for enrolment.
        command: ziti edge list cas
        machine: wherever you are logged in as an administrator
      - do: If it is not verified, verify it with a certificate and key of that CA.
        command: ziti edge verify ca {.name|the name of the CA} --cacert {.ca|the CA}.pem --cakey {.ca|the CA}.key
        machine: where the key of that CA lies
        danger: Do not copy the key of the CA to another machine for this.

  - id: sdk-code-missing-cert-claim
    title: The certificate lacks the value that names its owner
    category: clients
    severity: error
    vague: true
    program: sdk-c
    texts:
      - the certificate is expected to contain an externalId but none was not found # ziti-sdk-c/library/errors.c, from 1.3.0
    meaning: >-
      ZITI_MISSING_CERT_CLAIM: The CA is set to find the identity by a value in the certificate, and the certificate does
      not contain it. Its number is -37.
    causes:
      - cause: the CA's external id claim and the certificates differ
        check: ziti edge list cas
    steps:
      - do: See which value the CA is set to look for.
        command: ziti edge list cas
        machine: wherever you are logged in as an administrator
      - do: Correct that setting, or issue the certificate again with the value.
        machine: wherever you are logged in as an administrator
        danger: 'The setting applies to all identities of this CA: change it only if it is wrong for all.'

  - id: sdk-code-external-login-required
    title: The identity must log in with its identity provider first
    category: clients
    severity: error
    vague: true
    program: sdk-c
    texts:
      - identity required external login # ziti-sdk-c/library/errors.c, from 1.8.0
    meaning: 'ZITI_EXTERNAL_LOGIN_REQUIRED: The identity must log in with its identity provider first. Its number is -39.'
    causes:
      - cause: first login, or the provider's token has ended
    steps:
      - do: Log in through the application's own login.
        machine: on the client
    beside: Applications with the C library write it; ziti-edge-tunnel says `ext auth event received`.

  - id: sdk-code-already-enrolled
    title: This person has an identity already
    category: clients
    severity: warning
    vague: true
    program: sdk-c
    texts:
      - identity already enrolled # ziti-sdk-c/library/errors.c, from 1.9.19
    meaning: >-
      ZITI_ALREADY_ENROLLED: The login that was used for the enrolment belongs to an existing identity. Its number is -40.
    causes:
      - cause: the person enrolled before, on this or another machine, or an administrator made the identity
        check: ziti edge list identities 'externalId="USER"'
    steps:
      - do: 'Do not enrol again: use the identity file that exists.'
        command: sudo ls -l /opt/openziti/etc/identities
        machine: on the client (Linux package)
      - do: Without such a file add the controller without enrolment, and log in with the identity provider.
        command: ziti-edge-tunnel add -i {.newname|a new name} -u https://{.host}:{.port}
        machine: 'on the client, while its tunneler runs (Linux: with sudo)'

  - id: sdk-code-enrollment-not-allowed
    title: This login may not be used to enrol
    category: clients
    severity: error
    vague: true
    program: sdk-c
    texts:
      - identity enrollment not allowed # ziti-sdk-c/library/errors.c, from 1.9.19
    meaning: 'ZITI_ENROLLMENT_NOT_ALLOWED: The controller does not let people enrol with this login. Its number is -41.'
    causes:
      - cause: enrolment is not enabled for the identity provider
        check: ziti edge list ext-jwt-signers
      - cause: it is enabled, but the auth policy for new identities does not allow this kind of login
        check: '`Enroll AuthPolicy` in that output; ziti edge list auth-policies'
    steps:
      - do: Enrol with a token from an administrator instead.
        command: ziti edge create identity {.name|a name for the identity} -o {.file|a name for the token file}.jwt
        machine: wherever you are logged in as an administrator
      - do: Allow enrolment through the identity provider only if everybody there may have an identity.
        command: ziti edge update ext-jwt-signer {.name|the name of the signer} --enroll-to-cert
        machine: wherever you are logged in as an administrator
        danger: >-
          From then on everybody who can log in there can create an identity: decide that with the administrator of the
          network.
        versions: '>=2.0'

  - id: sdk-code-api-session-invalid
    title: An edge router did not accept the renewed login
    category: clients
    severity: warning
    vague: true
    program: sdk-c
    texts:
      - API session is invalid # ziti-sdk-c/library/errors.c, from 1.11.8
    normal: Once after sleep, after a controller's restart, or when a login was renewed.
    harmless:
      - {then: [client-reached-controller, client-reached-router], within: 5m}
      - {lasts: 2m}
    meaning: >-
      ZITI_API_SESSION_INVALID: The edge router did not accept the renewed login. The client ends that connection and
      makes a new one with the present login. Its number is -42.
    causes:
      - cause: >-
          the router has not heard of the renewed login yet, or the login has ended: the reason is before it, after
          `failed to update token`
    steps:
      - do: 'Wait some seconds: if the client is connected again, nothing needs to be done.'
      - do: If it stays, see whether only this router refuses, and whether it is online.
        command: ziti edge list edge-routers
        machine: wherever you are logged in as an administrator
