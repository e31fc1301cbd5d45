version: 1

signatures:
  - id: sdk-code-config-not-found
    title: The identity file is missing or cannot be read
    category: clients
    severity: error
    vague: true
    program: sdk-c
    texts:
      - configuration not found # ziti-sdk-c/library/errors.c, from 0.33.0
      - Configuration not found # ziti-sdk-c/includes/ziti/error_defs.h, until 0.32.8
    meaning: 'ZITI_CONFIG_NOT_FOUND: The identity file was not found or cannot be read. Its number is -1.'
    causes:
      - cause: the path is wrong, the file was moved or deleted, or the user may not read it
        check: ls -l FILE
    steps:
      - do: See whether the file exists, and who owns it.
        command: sudo ls -l {.file|the full path of the identity file}
        machine: on the client
      - do: If it is somewhere else, or the user of the client may not read it, correct the path or the rights.
        machine: on the client
      - do: 'If it is gone, look for a backup, also `FILE.bak`: the file held the only private key.'
        machine: on the client
      - do: Only if there is no backup, make a new token. It is valid for 30 minutes.
        command: ziti edge create enrollment ott {.identity} -o new.jwt
        machine: wherever you are logged in as an administrator
      - do: Enrol with that token under a new file name.
        command: ziti-edge-tunnel add --jwt "$(cat new.jwt)" --identity {.newname|a new name}
        machine: 'on the client, while its tunneler runs (Linux: with sudo)'
        danger: 'Keep the old identity file until the new one works: it may hold the only private key.'

  - id: sdk-code-jwt-not-found
    title: The enrolment token was not found
    category: clients
    severity: error
    vague: true
    program: sdk-c
    texts:
      - {text: JWT not found, file: ziti-sdk-c/library/errors.c} # until 1.1.5
    meaning: 'ZITI_JWT_NOT_FOUND: The enrolment token was not found. Its number is -2.'
    causes:
      - cause: the path is wrong
    steps:
      - do: Correct the path of the token file.
        command: ls -l {.file|the full path of the token file}
        machine: on the client

  - id: sdk-code-jwt-invalid
    title: The enrolment token is not accepted
    category: clients
    severity: error
    vague: true
    program: sdk-c
    texts:
      - JWT not accepted by controller # ziti-sdk-c/library/errors.c
    meaning: >-
      ZITI_JWT_INVALID: The enrolment token is not valid: the controller refused it (INVALID_ENROLLMENT_TOKEN), or the
      client could not read it. Its number is -3.
    causes:
      - cause: it was used before, or the identity was deleted or got a new token
        check: ziti edge list enrollments
      - cause: '`jwt input lacks a dot` before it: the file is no token, or was cut short'
    steps:
      - do: 'See whether an earlier try worked after all: if its identity file exists, use that.'
        command: sudo ls -l /opt/openziti/etc/identities
        machine: on the client (Linux package)
      - do: See whether an unused token is left, and whether the identity still exists.
        command: ziti edge list enrollments; ziti edge list identities 'name="{.identity}"'
        machine: wherever you are logged in as an administrator
      - do: If the new token below is refused with ENROLLMENT_EXISTS, delete the unused one first.
        command: ziti edge delete enrollment {.id|the ID of the enrolment}
        machine: wherever you are logged in as an administrator
        danger: >-
          A deleted token is no longer valid: delete only the one of this identity, and only if nobody is about to use it.
      - do: Make a new token for the identity. It is valid for 30 minutes.
        command: ziti edge create enrollment ott {.identity} -o new.jwt
        machine: wherever you are logged in as an administrator
      - do: Enrol with that token under a new file name.
        command: ziti-edge-tunnel add --jwt "$(cat new.jwt)" --identity {.newname|a new name}
        machine: 'on the client, while its tunneler runs (Linux: with sudo)'
        danger: 'Keep the old identity file until the new one works: it may hold the only private key.'

  - id: sdk-code-jwt-invalid-format
    title: This is no enrolment token
    category: clients
    severity: error
    vague: true
    program: sdk-c
    texts:
      - JWT has invalid format # ziti-sdk-c/library/errors.c, until 1.1.5
    meaning: 'ZITI_JWT_INVALID_FORMAT: What was given is no enrolment token. Its number is -4.'
    causes:
      - cause: the file was cut short, or is another file
    steps:
      - do: 'Give the whole token file: one line with two dots in it.'
        command: cat {.file|the full path of the token file}
        machine: on the client
        danger: 'Show it to nobody: anyone who has the token can enrol in your place.'

  - id: sdk-code-pkcs7-asn1-parsing-failed
    title: The controller's certificates cannot be read
    category: clients
    severity: error
    vague: true
    program: sdk-c
    texts:
      - PKCS7/ASN.1 parsing failed # ziti-sdk-c/library/errors.c
    meaning: >-
      ZITI_PKCS7_ASN1_PARSING_FAILED: The certificates that the controller sent at the enrolment could not be read. Its number
      is -5.
    causes:
      - cause: another server answered instead of the controller
    steps:
      - do: 'See what answers at the controller''s address: a long text without brackets is right, a web page is not.'
        command: curl -k https://{.host}:{.port}/.well-known/est/cacerts
        machine: on the client

  - id: sdk-code-jwt-verification-failed
    title: The token could not be checked
    category: clients
    severity: error
    vague: true
    program: sdk-c
    texts:
      - JWT verification failed # ziti-sdk-c/library/errors.c, until 1.1.5
    meaning: >-
      ZITI_JWT_VERIFICATION_FAILED: The client could not get the network's certificates from the controller at an
      enrolment, for whatever reason; this says nothing about the token itself. Its number is -7.
    causes:
      - cause: the controller cannot be reached
      - cause: 'another server answered than the one that signed the token: `failed to verify JWT signature` before it'
        check: openssl s_client -connect HOST:PORT -showcerts
    steps:
      - do: 'Read the line just before it: it says what failed.'
        command: journalctl -u ziti-edge-tunnel -o cat -n 50
        machine: on the client (Linux package)
      - do: See who answers at the controller's address.
        command: openssl s_client -connect {.host}:{.port} -showcerts </dev/null
        machine: on the client
      - do: 'Try the enrolment again with the same token when the controller can be reached: it is valid until it expires.'
        machine: on the client

  - id: sdk-code-enrollment-method-unsupported
    title: This token is not for a client
    category: clients
    severity: error
    vague: true
    program: sdk-c
    texts:
      - unsupported enrollment method # ziti-sdk-c/library/errors.c, from 1.2.0, until 1.5.7
    meaning: 'ZITI_ENROLLMENT_METHOD_UNSUPPORTED: The client does not know this kind of enrolment. Its number is -8.'
    causes:
      - cause: the token is for a router, or for a password login
    steps:
      - do: 'Use a token of an identity. Make one: it is valid for 30 minutes.'
        command: ziti edge create enrollment ott {.identity} -o new.jwt
        machine: wherever you are logged in as an administrator
      - do: Enrol with that token.
        command: ziti-edge-tunnel add --jwt "$(cat new.jwt)" --identity {.newname|a new name}
        machine: 'on the client, while its tunneler runs (Linux: with sudo)'
        danger: 'Keep the old identity file until the new one works: it may hold the only private key.'

  - id: sdk-code-enrollment-certificate-required
    title: This token needs a certificate of your own
    category: clients
    severity: error
    vague: true
    program: sdk-c
    texts:
      - enrollment method requires certificate # ziti-sdk-c/library/errors.c
    meaning: >-
      ZITI_ENROLLMENT_CERTIFICATE_REQUIRED: This token needs a certificate of your own, from the CA that the controller knows.
      Its number is -9.
    causes:
      - cause: '`--cert` is missing'
    steps:
      - do: Enrol again with your own key and certificate, and a new file name after `-i`.
        command: ziti-edge-tunnel enroll -j {.token|the token file without .jwt}.jwt -i {.new|a name for the identity file}.json -k {.key|the key file without .pem}.pem -c {.cert|the certificate file without .pem}.pem
        machine: on the client

  - id: sdk-code-key-generation-failed
    title: No private key could be made
    category: clients
    severity: error
    vague: true
    program: sdk-c
    texts:
      - error generating private key # ziti-sdk-c/library/errors.c
    meaning: 'ZITI_KEY_GENERATION_FAILED: No private key could be made. Its number is -10.'
    causes:
      - cause: the key store or security module refused
    steps:
      - do: 'Read the lines of `tlsuv` just before it: they say why the key store or security module refused.'
        command: journalctl -u ziti-edge-tunnel -o cat -n 50
        machine: on the client (Linux package)

  - id: sdk-code-key-load-failed
    title: The private key cannot be read
    category: clients
    severity: error
    vague: true
    program: sdk-c
    texts:
      - error loading TLS key # ziti-sdk-c/library/errors.c
    meaning: >-
      ZITI_KEY_LOAD_FAILED: The private key that was given for an enrolment or a login could not be read. Its number is -11.
    causes:
      - cause: the key file is not readable, or is no key
        check: ls -l FILE
      - cause: the key is in a security module or key store that does not answer, or in another machine's
    steps:
      - do: See whether the file exists, whether the user of the client can read it, and whether it is a key.
        command: sudo ls -l {.file|the full path of the key file}; sudo head -1 {.file|the full path of the key file}
        machine: on the client
      - do: Correct the path, the rights or the PIN of the security module.
        machine: on the client
        danger: 'Do not delete the key: nobody can make it again. Too many wrong PINs can lock a security module.'

  - id: sdk-code-csr-generation-failed
    title: No certificate request could be made
    category: clients
    severity: error
    vague: true
    program: sdk-c
    texts:
      - error generating a CSR # ziti-sdk-c/library/errors.c
    meaning: 'ZITI_CSR_GENERATION_FAILED: No certificate request could be made. Its number is -12.'
    causes:
      - cause: the key cannot be used for signing
    steps:
      - do: 'Read the lines of `tlsuv` just before it: they say why the key cannot sign.'
        command: journalctl -u ziti-edge-tunnel -o cat -n 50
        machine: on the client (Linux package)

  - id: sdk-code-invalid-config
    title: The identity file cannot be used
    category: clients
    severity: error
    vague: true
    program: sdk-c
    texts:
      - configuration is invalid # ziti-sdk-c/library/errors.c, from 0.33.0
      - Configuration is invalid # ziti-sdk-c/includes/ziti/error_defs.h, until 0.32.8
    meaning: 'ZITI_INVALID_CONFIG: The identity file cannot be used. Its number is -13.'
    causes:
      - cause: it is damaged or empty, or names no controller
      - cause: its key cannot be loaded, for instance from another machine's key store
    steps:
      - do: Copy the file away before anything else.
        command: sudo cp -pn {.file|the full path of the identity file} {.file|the full path of the identity file}.damaged
        machine: on the client
        danger: 'Do not delete it: it may hold the only private key.'
      - do: Put a newer copy in its place; the tunneler keeps one next to it.
        command: sudo test -s {.file|the full path of the identity file}.bak && sudo systemctl stop ziti-edge-tunnel && sudo cp -p {.file|the full path of the identity file}.bak {.file|the full path of the identity file}; sudo systemctl start ziti-edge-tunnel
        machine: on the client (Linux package)
        danger: >-
          All connections through this tunneler are cut, those of its other identities too. A copy from before the last
          renewal of the certificate is refused at login.
        versions: '>=1.5'
      - do: If there is no good copy, make a new token. It is valid for 30 minutes.
        command: ziti edge create enrollment ott {.identity} -o new.jwt
        machine: wherever you are logged in as an administrator
      - do: Enrol with that token under a new file name.
        command: ziti-edge-tunnel add --jwt "$(cat new.jwt)" --identity {.newname|a new name}
        machine: 'on the client, while its tunneler runs (Linux: with sudo)'
        danger: 'Keep the old identity file until the new one works: it may hold the only private key.'
