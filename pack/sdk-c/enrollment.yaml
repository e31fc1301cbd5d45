version: 1

signatures:
  - id: enroll-token-signature-wrong
    title: Another server answers for the controller
    category: clients
    severity: error
    program: sdk-c
    attempt: enrol a device
    texts:
      - failed to verify JWT signature # ziti-sdk-c/library/ziti_enroll.c
    meaning: >-
      The server that answered at the controller's address is not the one that signed the token, so the client refuses to
      enrol. The token is still unused.
    causes:
      - cause: another server between the two answers with its own certificate (proxy, virus scanner, load balancer)
        check: openssl s_client -connect HOST:PORT -showcerts
      - cause: the controller's server certificate was replaced after the token was made
        check: ziti edge list enrollments
      - cause: another member of a controller cluster answered an old client
    steps:
      - do: See whose certificate is shown at the controller's address.
        command: openssl s_client -connect {.host}:{.port} </dev/null 2>/dev/null | openssl x509 -noout -subject -issuer -dates
        machine: on the client
      - do: If it is that of a proxy or a virus scanner, exempt the address and use the same token.
      - do: If the controller's certificate was changed after the token was made, delete the old token.
        command: ziti edge delete enrollment {.id|the ID of the enrolment}
        machine: where you are logged in
        danger: >-
          A deleted token is no longer valid. Delete only one of this identity that nobody is about to use. `ziti edge
          list enrollments` shows its ID.
      - do: Make a new one. It is valid for 30 minutes.
        command: ziti edge create enrollment ott {.identity} -o new.jwt
        machine: where you are logged in
      - do: If there are several controllers and the client's C SDK is older than 1.3.5, update the client.
        machine: on the client
        danger: An update restarts the tunneler and cuts its connections.
    beside: '`failed to fetch CA bundle` and code -103 or -4079 follow and mean the same.'

  - id: enroll-controller-unreachable
    title: The controller could not be reached for enrolment
    category: clients
    severity: error
    program: sdk-c
    attempt: enrol a device
    texts:
      - failed to fetch CA bundle # ziti-sdk-c/library/ziti_enroll.c, from 1.2.0
      - 'enrollment failed: CONTROLLER_UNAVAILABLE(%s)' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/process_cmd.c
    capture: [reason]
    meaning: >-
      The client could not get the network's certificates from the controller; the enrolment did not begin and the token
      is still valid.
    causes:
      - cause: 'the address in the token cannot be reached from here: name, port, firewall, proxy'
        check: curl -k https://HOST:PORT/edge/client/v1/version
      - cause: 'after `failed to verify JWT signature`: another server answered'
    steps:
      - do: Try the controller's address from that machine. The token has the address.
        command: curl -k https://{.host}:{.port}/edge/client/v1/version
        machine: on the client
      - do: 'Correct name, port, firewall or proxy, and use the same token again: it is still valid.'

  - id: enroll-refused
    title: The enrolment was refused
    category: clients
    severity: error
    vague: true
    program: sdk-c
    attempt: enrol a device
    texts:
      - 'failed to enroll with controller: %s' # ziti-sdk-c/library/ziti_enroll.c
      - 'enrollment failed: %s(%s)' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/process_cmd.c
    capture: [controller, code]
    meaning: The enrolment failed; code and reason are in the line.
    causes:
      - cause: >-
          `INVALID_ENROLLMENT_TOKEN`, `JWT not accepted by controller`: the token was used before, or the identity was deleted
          or given a new token
        check: ziti edge list enrollments
      - cause: '`ENROLLMENT_EXPIRED`, `WTF: programming error`: the token is too old'
        check: ziti edge list enrollments
      - cause: '`CERT_IN_USE`: this key and certificate belong to another identity already'
        check: ziti edge list authenticators
      - cause: '`CERT_FAILED_VALIDATION`: the certificate is from no CA that the controller knows, or the CA is not verified'
        check: ziti edge list cas
    steps:
      - do: >-
          With `INVALID_ENROLLMENT_TOKEN` or `not accepted`, look for an identity file of an earlier try, and use that: it
          used up the token.
        command: sudo ls -l /opt/openziti/etc/identities
        machine: on the client (Linux package)
      - do: See whether the token still exists and until when it is valid.
        command: ziti edge list enrollments
      - do: 'If it has expired or is lost, delete it: an identity can have only one.'
        command: ziti edge delete enrollment {.id|the ID of the enrolment}
        machine: where you are logged in
        danger: A deleted token is no longer valid. Delete only one of this identity that nobody is about to use.
      - do: Make a new one. It is valid for 30 minutes.
        command: ziti edge create enrollment ott {.identity} -o new.jwt
        machine: where you are logged in
      - do: With `CERT_FAILED_VALIDATION`, see whether the controller knows the certificate's CA and whether it is verified.
        command: ziti edge list cas
    beside: The controller has the refusal in the same second.

  - id: enroll-input-unusable
    vague: true
    title: The enrolment got the wrong input
    category: clients
    severity: error
    program: sdk-c
    attempt: enrol a device
    texts:
      - jwt input lacks a dot # ziti-sdk-c/library/ziti_enroll.c, from 0.26.13
      - key is required # ziti-sdk-c/library/ziti_enroll.c, from 1.2.0
      - controller %s does not support enrollToCert/enrollToToken (requires v2.0+) # ziti-sdk-c/library/external_auth.c, from 1.14.2
    meaning: The enrolment got a wrong token, file or option.
    causes:
      - cause: '`lacks a dot`: the file is not an enrolment token, or was cut short'
      - cause: '`key is required`: the token belongs to a third-party CA and needs your own key and certificate'
      - cause: '`requires v2.0+`: enrolment by login or URL needs a controller 2.0'
    steps:
      - do: Give the whole token file.
        command: ziti-edge-tunnel enroll -j {.token|the token file without .jwt}.jwt -i {.new|a name for the identity file}.json
        machine: on the client
      - do: If the token is of a third-party CA, add your own key and certificate.
        command: ziti-edge-tunnel enroll -j {.token|the token file without .jwt}.jwt -i {.new|a name for the identity file}.json -k {.key|the key file without .pem}.pem -c {.cert|the certificate file without .pem}.pem
        machine: on the client
      - do: 'For `requires v2.0+`, enrol with a token: this controller is too old for a login or an address.'
        command: ziti edge create enrollment ott {.identity} -o new.jwt
        machine: where you are logged in

  - id: client-enrolment-trouble
    title: The client could not enrol
    category: clients
    severity: error
    program: sdk-c
    attempt: enrol a device
    texts:
      - 'available: %s (enrollToCert=%s, enrollToToken=%s)' # ziti-sdk-c/library/zitilib/zitilib.c
      - controller %s does not support enrollToCert (requires v2.0+) # ziti-sdk-c/library/external_auth.c, older releases
      - 'enrollToCert failed: %s' # ziti-sdk-c/library/external_auth.c, older releases
      - 'enrollToCert: authentication failed: %s' # ziti-sdk-c/library/zitilib/zitilib.c, older releases
      - 'enrollToCert: no signer with enrollToCertEnabled found' # ziti-sdk-c/library/zitilib/zitilib.c, older releases
      - enroll_key_cb failed to provide private key # ziti-sdk-c/library/external_auth.c
      - enrollment JWT or verifiable controller URL is required # ziti-sdk-c/library/ziti_enroll.c
      - 'enrollment failed: %s' # ziti-sdk-c/library/external_auth.c
      - 'enrollment: authentication failed: %s' # ziti-sdk-c/library/zitilib/zitilib.c
      - 'failed to enroll: %s' # ziti-sdk-c/library/external_auth.c, older releases
      - failed to generate CSR for enrollToCert # ziti-sdk-c/library/external_auth.c
      - failed to generate private key for enrollToCert # ziti-sdk-c/library/external_auth.c
      - 'failed to load or generate pkcs11 key: %s' # ziti-sdk-c/library/ziti_enroll.c
      - failed to load private key from enroll_key_cb # ziti-sdk-c/library/external_auth.c
      - failed to load provided key # ziti-sdk-c/library/ziti_enroll.c
      - no compatible signer found for enroll_mode=%s%s%s # ziti-sdk-c/library/zitilib/zitilib.c
      - unknown enroll_mode=%s # ziti-sdk-c/library/external_auth.c
      - unknown enrollment method # ziti-sdk-c/library/ziti_enroll.c
      - unsupported signature algo # ziti-sdk-c/library/ziti_enroll.c
      - unsupported signature algo `%s' # ziti-sdk-c/library/ziti_enroll.c, older releases
      - 'cannot start enrollment: %s' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/process_cmd.c
      - 'failed to identity file: %s%s%s.json, The file name is longer than the max allowed: %s' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/process_cmd.c
      - multiple enrollToCert providers available, using '%s' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/ziti-edge-tunnel.c, older releases
      - no compatible ext JWT signer available for enrollMode # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/process_cmd.c
      - no compatible provider found for --enroll-to mode # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/ziti-edge-tunnel.c
      - no signer with enrollToCertEnabled found # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/ziti-edge-tunnel.c, older releases
      - provider '%s' not found or does not support enrollToCert # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/ziti-edge-tunnel.c, older releases
      - provider '%s' not found or incompatible with --enroll-to mode # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/ziti-edge-tunnel.c
      - provider '%s' not found or incompatible with enrollMode # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/process_cmd.c
      - 'removing failed identity file: %s' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/process_cmd.c
      - ztx[%s] MFA enrollment could not authenticate; treating identity as enrolled and requesting a code # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/ziti-edge-tunnel.c
      - 'failed to bootstrap from %s: %s' # ziti-sdk-c/library/ziti_enroll.c
      - 'failed to load enrolled certificate' # ziti-sdk-c/library/external_auth.c
    meaning: >-
      This machine should get an identity of the network and did not. The text says where it failed: the input, the key,
      the identity provider or the controller.
    causes:
      - cause: neither a token nor a controller's address was given, or the token is damaged
        check: the token is one long line with two dots
      - cause: the controller has no identity provider that may enrol devices
        check: ziti edge list ext-jwt-signers
      - cause: the key could not be made or read
        check: the line before names the key store or the file
    steps:
      - do: Read the lines before and after this one, which say more, and try again with a new token.
        command: ziti edge create enrollment ott {.identity} -d 1440 -o {.file|a name for the token file}.jwt
        machine: where you are logged in
