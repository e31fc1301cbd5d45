# C SDK error codes for configuration and enrollment.
# errors.c logs nothing, so a text with that `file` matches only when it is pasted alone. Such a text is too short to
# be recognized within a message.
version: 1

signatures:
  - id: sdk-code-config-not-found
    title: Identity file not found (ZITI_CONFIG_NOT_FOUND)
    category: clients
    severity: error
    symptom: true
    program: sdk-c
    texts:
      - configuration not found # ziti-sdk-c/library/errors.c, from 0.33.0
      - Configuration not found # ziti-sdk-c/includes/ziti/error_defs.h, until 0.32.8
    meaning: The client could not find or read the identity file (error -1).
    causes:
      - cause: The path is wrong, the file was moved or deleted, or the user lacks permission to read it.
        check: run `ls -l <file>`.
    steps:
      - check: Check that the file exists and who owns it.
        command: '@in-identities ls -l {.file|the full path of the identity file}'
        expect: a file that the tunneler's user can read.
        run-on: the client
      - case: the file was moved or is unreadable
        repair: Correct the path or its permissions, and start the client again.
        run-on: the client
      - case: it was deleted and you have a backup, such as its `.bak` copy
        repair: Copy the backup to that path, and start the client again.
        command: '@change-file'
        run-on: the client
      - case: otherwise
        recipe: recipe-enroll-identity
        with: {identity: '{.identity}'}
      - confirm: Confirm that the identity has its services.
        command: '@tunneler tunnel_status'
        expect: a `Services` list under the identity.
        run-on: the client
    see-also: '`ziti_service_get_config` returns the same code if a service has no config of the requested type.'

  - id: sdk-code-jwt-not-found
    title: Enrollment token not found (ZITI_JWT_NOT_FOUND)
    category: clients
    severity: error
    symptom: true
    program: sdk-c
    operation: enroll an identity
    texts:
      - {text: JWT not found, file: ziti-sdk-c/library/errors.c} # until 1.1.5
    meaning: The client could not read the JWT file (error -2).
    causes:
      - cause: The path is wrong, or the client lacks permission to read the file.
    steps:
      - repair: Correct the path to the JWT file, or its permissions.
        command: ls -l {.file|the full path of the token file}
        run-on: the client
      - {recipe: recipe-enroll-valid-token, for: any}

  - id: sdk-code-jwt-invalid
    title: Enrollment token is invalid (ZITI_JWT_INVALID)
    category: clients
    severity: error
    symptom: true
    program: sdk-c
    operation: enroll an identity
    texts:
      - JWT not accepted by controller # ziti-sdk-c/library/errors.c
    meaning: >-
      The controller rejected the token with INVALID_ENROLLMENT_TOKEN, or the client could not parse it (error -3).
    causes:
      - cause: The token was already used or replaced, or the identity was deleted.
        check: run `ziti edge list enrollments`.
      - cause: The file is truncated or not a JWT, as shown by a preceding `jwt input lacks a dot`.
      - cause: The controller rejected an identity provider's token; its log gives the reason.
    steps:
      - check: Look for an identity file from an earlier attempt, and use it if it exists.
        command: '@list-identities'
        expect: a `.json` file for this identity if it is already enrolled. In that case, stop here.
        run-on: the client (Linux package)
      - recipe: recipe-enroll-consumed-token

  - id: sdk-code-jwt-invalid-format
    title: Enrollment token is malformed (ZITI_JWT_INVALID_FORMAT)
    category: clients
    severity: error
    symptom: true
    program: sdk-c
    operation: enroll an identity
    texts:
      - JWT has invalid format # ziti-sdk-c/library/errors.c, until 1.1.5
    meaning: The token file is empty, truncated or not a JWT, so enrollment did not start.
    causes:
      - cause: The download was incomplete, or the path names a different file.
    steps:
      - repair: Download or copy the enrollment token again. A JWT is one line containing two dots.
      - {recipe: recipe-enroll-valid-token, for: any}

  - id: sdk-code-pkcs7-asn1-parsing-failed
    title: Client cannot parse the controller's CA bundle
    category: clients
    severity: error
    symptom: true
    program: sdk-c
    operation: enroll an identity
    texts:
      - PKCS7/ASN.1 parsing failed # ziti-sdk-c/library/errors.c
    meaning: >-
      The certificates returned during enrollment are not valid PKCS #7 (ZITI_PKCS7_ASN1_PARSING_FAILED, error -5).
    causes:
      - cause: A proxy that holds the controller's key returned something other than the CA bundle.
    steps:
      - check: Request the CA bundle from the controller's address.
        command: '@curl -k -m 10 https://{.host}:{.port}/.well-known/est/cacerts'
        expect: a long base64 string. A web page or an error means that the request did not reach the controller.
        run-on: the client
      - repair: If a proxy responds, route the address directly to the controller.
      - {recipe: recipe-enroll-valid-token, for: any}

  - id: sdk-code-jwt-verification-failed
    title: Enrollment JWT verification failed
    category: clients
    severity: error
    symptom: true
    program: sdk-c
    operation: enroll an identity
    texts:
      - JWT verification failed # ziti-sdk-c/library/errors.c, until 1.1.5
    meaning: >-
      The client could not fetch the network's CA bundle from the controller (ZITI_JWT_VERIFICATION_FAILED, error -7),
      so the token was not used.
    causes:
      - cause: The controller is unreachable.
      - cause: The responding server did not sign the token, as shown by a preceding `failed to verify JWT signature`.
        check: run `openssl s_client -connect <host>:<port> -showcerts`.
    steps:
      - {recipe: recipe-verify-token-address, with: {at: the client}}
      - case: openssl cannot connect to the controller
        repair: Start it, or restore the client's DNS or its network path to it.
      - case: a proxy or load balancer presents the certificate
        repair: Pass TLS through to the controller.
      - {recipe: recipe-enroll-valid-token, for: any}

  - id: sdk-code-enrollment-method-unsupported
    title: Unsupported enrollment method
    category: clients
    severity: error
    symptom: true
    program: sdk-c
    operation: enroll an identity
    texts:
      - unsupported enrollment method # ziti-sdk-c/library/errors.c, from 1.2.0, until 1.5.7
    meaning: >-
      Enrollment by URL failed because the client could not fetch the network JWT (ZITI_ENROLLMENT_METHOD_UNSUPPORTED,
      error -8).
    causes:
      - cause: The controller is unreachable, or the system trust store does not trust its certificate.
      - cause: The controller is too old to serve a network JWT.
    steps:
      - check: Request the network JWT.
        command: '@curl https://{.host}:{.port}/edge/client/v1/network-jwts'
        expect: JSON with a `token`. If the connection fails, correct the URL or restore the path, and enroll again.
        run-on: the client
      - {case: the certificate is untrusted or the path is not found, recipe: recipe-enroll-consumed-token}
      - confirm: Confirm that the identity has its services.
        command: '@tunneler tunnel_status'
        expect: a `Services` list under the identity.
        run-on: the client

  - id: sdk-code-enrollment-certificate-required
    title: Enrollment requires a client certificate
    category: clients
    severity: error
    symptom: true
    program: sdk-c
    operation: enroll an identity
    texts:
      - enrollment method requires certificate # ziti-sdk-c/library/errors.c
    meaning: This token is for a third-party CA, and the client received no certificate or no key to enroll with.
    causes:
      - cause: '`--cert` or `--key` was omitted.'
      - cause: ziti-edge-tunnel 0.20.4 and earlier ignore `--cert <file>` and `--key <file>` without `=`.
    steps:
      - repair: >-
          Enroll again with the same token and `--cert=<file> --key=<file>`, including the `=`, using the certificate
          from that CA and its key.
      - confirm: Confirm that the enrollment has written an identity file.

  - id: sdk-code-key-generation-failed
    title: Client could not generate a private key
    category: clients
    severity: error
    symptom: true
    program: sdk-c
    texts:
      - error generating private key # ziti-sdk-c/library/errors.c
    meaning: Key generation failed (ZITI_KEY_GENERATION_FAILED, error -10).
    causes:
      - cause: The keychain or hardware security module rejected the request.
    steps:
      - investigate: Look for the reason in the preceding `tlsuv` messages.
      - repair: Unlock the keychain or security module, or enroll without it.
      - {recipe: recipe-enroll-valid-token, for: any}

  - id: sdk-code-key-load-failed
    title: Client cannot load its private key (ZITI_KEY_LOAD_FAILED)
    category: clients
    severity: error
    symptom: true
    program: sdk-c
    texts:
      - error loading TLS key # ziti-sdk-c/library/errors.c
    meaning: The key needed for enrollment or authentication could not be read (error -11).
    causes:
      - cause: The file is unreadable or does not contain a key.
        check: run `ls -l <file>`.
      - cause: The key is in a keychain or hardware security module that is unavailable or belongs to another host.
    steps:
      - check: Check that the file exists, is readable by the client and contains a key.
        command: |-
          @in-identities ls -l {.file|the full path of the key file};
          @in-identities head -c 26 {.file|the full path of the key file}
        expect: a file that the client's user can read, which starts with `-----BEGIN` and names a key.
        run-on: the client
      - repair: Correct the path, the permissions or the security module's PIN.
        run-on: the client
        warning: do not delete the key; it cannot be recreated. Too many wrong PINs can lock a security module.

  - id: sdk-code-csr-generation-failed
    title: Client could not generate a CSR
    category: clients
    severity: error
    symptom: true
    program: sdk-c
    texts:
      - error generating a CSR # ziti-sdk-c/library/errors.c
    meaning: Creating the certificate signing request failed (ZITI_CSR_GENERATION_FAILED, error -12).
    causes:
      - cause: The private key cannot be used for signing.
    steps:
      - investigate: Look for the reason in the preceding `tlsuv` messages.
      - repair: Use a key that can sign, or let the client generate one.
      - {recipe: recipe-enroll-valid-token, for: any}

  - id: sdk-code-invalid-config
    title: Identity file is invalid (ZITI_INVALID_CONFIG)
    category: clients
    severity: error
    symptom: true
    program: sdk-c
    texts:
      - configuration is invalid # ziti-sdk-c/library/errors.c, from 0.33.0
      - Configuration is invalid # ziti-sdk-c/includes/ziti/error_defs.h, until 0.32.8
    meaning: The client cannot load this identity, or a URL that it was given is invalid (error -13).
    causes:
      - cause: The file is empty, corrupt or missing the controller URL.
      - cause: The private key cannot be loaded, for example because it is in another host's keychain.
      - cause: The enrollment URL or an external JWT signer is invalid, and the identity file needs no repair.
        check: look for a preceding `URL[…] is invalid` or OIDC error, and correct that value.
    steps:
      - repair: Back up the identity file.
        command: '@in-identities cp -pn {.file|the full path of the identity file} {.file|the full path of the identity file}.damaged'
        run-on: the client
        warning: do not delete the file; it may hold the only copy of the private key.
      - case: the file is damaged and has a `.bak` copy
        repair: Restore that copy.
        command: |-
          sudo test -s {.file|the full path of the identity file}.bak &&
          @stop ziti-edge-tunnel &&
          sudo cp -p {.file|the full path of the identity file}.bak {.file|the full path of the identity file};
          @start ziti-edge-tunnel
        run-on: the client (Linux package)
        warning: >-
          this restarts the tunneler and drops every identity's connections. A copy that predates the last certificate
          renewal will fail to authenticate.
      - case: there is no usable copy
        recipe: recipe-enroll-identity
        with: {identity: '{.identity}'}
      - confirm: Confirm that the identity has its services.
        command: '@tunneler tunnel_status'
        expect: a `Services` list under the identity.
        run-on: the client
