# C SDK enrollment errors.
version: 1

signatures:
  - id: enroll-token-signature-wrong
    title: 'Enrollment failed: JWT signature does not match the server'
    category: clients
    severity: error
    program: sdk-c
    operation: enroll an identity
    texts:
      - failed to verify JWT signature # ziti-sdk-c/library/ziti_enroll.c
    meaning: >-
      The token's signature could not be verified with the certificate served at the controller's address, so the client
      stopped before using the token.
    causes:
      - cause: A proxy, antivirus product or load balancer is presenting its own certificate.
        check: run `openssl s_client -connect <host>:<port> -showcerts`.
      - cause: The token was truncated when it was copied.
      - cause: The controller serves a public certificate from `alt_server_certs` under the name in the token.
        check: the issuer is a public CA.
      - cause: The key of the controller's server certificate was replaced after the token was issued.
        check: run `ziti edge list enrollments`.
      - cause: An old client reached a different member of an HA cluster.
    steps:
      - {recipe: recipe-check-token-server, with: {at: the client}, if: {only-for: [linux, macos]}}
      - check: >-
          Check that your network's own CA issued the certificate at the controller's address. Open the address in a
          browser, or run `openssl s_client -connect <host>:<port>`.
        run-on: the client
        if: {except-for: [linux, macos]}
      - case: it is from `alt_server_certs`
        repair: Give it another hostname than that in `edge.api.address`, and restart the controller.
        command: '@change-config'
      - case: a proxy or load balancer presents the certificate
        repair: Pass TLS through to the controller.
      - case: the token is shorter than the original
        repair: Copy the whole token again.
      - case: the controller's certificate or address changed
        repair: Enroll with a new token.
        command: zlog rules show recipe-enroll-expired-token
        with: {tunneler: 'yes'}
        warning: this invalidates the old token.
        replaces: repair
      - case: otherwise
        repair: Upgrade the client. An HA cluster needs C SDK 1.3.5 or later.
        run-on: the client
      - {recipe: recipe-enroll-valid-token, for: any}
    see-also: '`failed to fetch CA bundle` and error -103 or -4079 follow from the same cause.'

  - id: enroll-controller-unreachable
    title: Client cannot reach the controller to enroll
    category: clients
    severity: error
    program: sdk-c
    operation: enroll an identity
    texts:
      - failed to fetch CA bundle # ziti-sdk-c/library/ziti_enroll.c, from 1.2.0
      - 'enrollment failed: CONTROLLER_UNAVAILABLE(%s)' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/process_cmd.c
      - 'failed to enroll with controller: https://%s CONTROLLER_UNAVAILABLE' # ziti-sdk-c/library/ziti_enroll.c
    capture: [reason]
    meaning: >-
      An enrollment request got no usable response. The token is still valid unless the controller accepted it.
    causes:
      - id: name-unknown
        cause: The token names a host that this client cannot resolve.
        if: {text: [unknown node or service, temporary failure]}
      - id: untrusted
        cause: The client verifies this connection with its own clock and the controller's CA bundle.
        headline: 'Enrollment failed: the TLS handshake with the controller was aborted'
        if: {text: [failed to enroll with controller…connection abort]}
      - id: no-connection
        cause: The controller is down, its port is blocked or the token has the wrong address.
        if: {text: [connection refused, timed out, unreachable]}
      - {id: resolves, if: {text: [CONTROLLER_UNAVAILABLE], not-text: [unknown node or service, temporary failure]}}
    steps:
      - {check: Check the client's clock., command: date -u, expect: the correct time in UTC., run-on: the client, for: untrusted}
      - {recipe: recipe-verify-token-address, with: {at: the client}, for: untrusted}
      - case: the clock is wrong
        repair: Correct it.
        for: untrusted
      - case: the issuer is a public CA, or another that is not in the controller's CA bundle
        repair: >-
          Serve your network's own certificate there, and move the other to `alt_server_certs` under a different
          hostname.
        command: '@change-config'
        for: untrusted
      - case: the issuer is a public CA, or another that is not in the controller's CA bundle
        repair: Enroll with a new token.
        command: zlog rules show recipe-enroll-expired-token
        with: {tunneler: 'yes'}
        warning: this invalidates the old token.
        replaces: repair
        for: untrusted
      - case: the certificate has expired or lacks the hostname
        repair: Reissue it.
        command: zlog rules show recipe-controller-certificate
        warning: keep the CA and all existing SANs, or enrolled routers and clients will reject it.
        for: untrusted
      - check: Test the controller address in the token.
        command: '@curl -k -m 10 https://{.host,.controller.host}:{.port,.controller.port}/edge/client/v1/version'
        expect: the controller's version, as JSON.
        run-on: the client
        for: [not untrusted or name-unknown, any]
      - check: Look up the hostname in the token.
        command: '@resolve {.host,.controller.host}'
        expect: no address. If you get one, DNS has recovered, so skip the next step.
        run-on: the client
        for: name-unknown
      - case: the hostname is right but does not resolve
        repair: Fix the client's DNS or VPN, or add the name to DNS. The client also needs it after enrollment.
        for: [any, not untrusted or resolves or no-connection]
      - case: the address is right but does not respond
        repair: Start the controller if it is down, and allow its port in any firewall on the path.
        risky: true
        for: [not name-unknown or untrusted, any]
      - {case: the controller advertises the wrong address, recipe: recipe-correct-token-address, for: [not untrusted, any]}
      - case: the controller advertises the wrong address
        repair: Enroll with a new token.
        command: zlog rules show recipe-enroll-expired-token
        with: {tunneler: 'yes'}
        warning: this invalidates the old token.
        replaces: repair
        for: [not untrusted, any]
      - {recipe: recipe-enroll-valid-token, for: any}

  - id: enroll-refused
    title: Client enrollment failed
    category: clients
    severity: error
    symptom: true
    program: sdk-c
    operation: enroll an identity
    texts:
      - 'failed to enroll with controller: %s' # ziti-sdk-c/library/ziti_enroll.c
      - 'enrollment failed: %s(%s)' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/process_cmd.c
      - 'failed to enroll with controller: %s CLUSTER_NO_LEADER[Cluster has no leader' # ziti-sdk-c/library/ziti_enroll.c
    capture: [controller, code]
    meaning: The client did not receive an identity.
    causes:
      - cause: The controller has no pending enrollment for this token, which can be used only once.
        check: run `ziti edge list enrollments`.
        if: {text: [INVALID_ENROLLMENT_TOKEN, JWT not accepted by controller]}
      - id: expired
        cause: The enrollment token has expired.
        check: run `ziti edge list enrollments`.
        if: {text: [ENROLLMENT_EXPIRED]}
      - id: cert-in-use
        cause: Another identity already uses this key and certificate.
        check: run `ziti edge list authenticators`.
        if: {text: [CERT_IN_USE]}
      - id: cert-failed-validation
        cause: The controller could not validate the client's certificate against a registered CA.
        check: run `ziti edge list cas`.
        if: {text: [CERT_FAILED_VALIDATION]}
      - id: certificate-failed-validation
        cause: The client's certificate did not reach the controller, has expired or is not from the token's CA.
        if: {text: [CERTIFICATE_FAILED_VALIDATION]}
      - id: missing-cert-claim
        cause: The certificate does not match its CA's `externalIdClaim`.
        if: {text: [MISSING_CERT_CLAIM]}
      - id: no-leader
        cause: The controller could not store the enrollment, so the token was not used.
        headline: 'Enrollment failed: the cluster has no leader'
        if: {text: [CLUSTER_NO_LEADER]}
      - {id: invalid-enrollment-token, if: {text: [INVALID_ENROLLMENT_TOKEN, not accepted]}}
    steps:
      - check: Check whether the cluster has a leader again.
        command: '@cluster list'
        expect: a member with LEADER true. Otherwise, start or reconnect the disconnected voters.
        run-on: the controller's host
        for: no-leader
      - repair: Enroll with a valid certificate from the token's CA, and pass TLS through any proxy to the controller.
        for: certificate-failed-validation
      - check: Compare the certificate with the CA's claim.
        command: zlog rules show sdk-code-missing-cert-claim
        for: missing-cert-claim
      - check: Look for an identity file from an earlier attempt that consumed the token, and use it.
        command: '@list-identities'
        expect: a `.json` file for this identity if it is already enrolled. In that case, stop here.
        run-on: the client (Linux package)
        for: invalid-enrollment-token
      - check: Check that the certificate's CA is registered and verified.
        command: ziti edge list cas
        expect: a row for the CA, with V (verified) among its flags.
        for: cert-failed-validation
      - repair: If it is not, and you trust that CA, register and verify it, and enable it for enrollment.
        warning: with automatic enrollment (`--autoca`), anyone with a certificate from that CA can create an identity.
        for: cert-failed-validation
        risky: true
      - repair: Issue a separate key and certificate for this device, and enroll with them.
        for: cert-in-use
      - {recipe: recipe-enroll-consumed-token, for: invalid-enrollment-token}
      - {recipe: recipe-enroll-expired-token, for: expired}
      - investigate: Look for the reason in the lines before this one, and in the controller's log.
        for: not no-leader or expired or invalid-enrollment-token
      - {recipe: recipe-enroll-valid-token, for: [not invalid-enrollment-token or expired, any]}

  - id: enroll-input-unusable
    title: 'Enrollment failed: invalid token, key or option'
    category: clients
    severity: error
    program: sdk-c
    operation: enroll an identity
    texts:
      - jwt input lacks a dot # ziti-sdk-c/library/ziti_enroll.c, from 0.26.13
      - jwt input lacks a second dot # ziti-sdk-c/library/ziti_enroll.c
      - key is required # ziti-sdk-c/library/ziti_enroll.c, from 1.2.0
      - controller %s does not support enrollToCert/enrollToToken (requires v2.0+) # ziti-sdk-c/library/external_auth.c, from 1.14.2
      - controller %s does not support enrollToCert (requires v2.0+) # ziti-sdk-c/library/external_auth.c, older releases
      - enrollment JWT or verifiable controller URL is required # ziti-sdk-c/library/ziti_enroll.c
      - failed to load provided key # ziti-sdk-c/library/ziti_enroll.c
      - unknown enrollment method # ziti-sdk-c/library/ziti_enroll.c
      - unsupported signature algo # ziti-sdk-c/library/ziti_enroll.c
      - unsupported signature algo `%s' # ziti-sdk-c/library/ziti_enroll.c, older releases
      - 'failed to identity file: %s%s%s.json, The file name is longer than the max allowed: %s' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/process_cmd.c
      - failed to create file %s%s%s.json, The length of the file name is longer than %s # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/ziti-edge-tunnel.c
      - failed to create file %s/%s.json, The length of the file name is longer than %s # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/ziti-edge-tunnel.c
    meaning: The client stopped before it used the token.
    causes:
      - id: lacks-dot
        cause: The value of `--jwt` is not a whole JWT. A path that the client does not open is parsed as the token.
        headline: 'Enrollment failed: the token is malformed, empty or only a file name'
        if: {text: [lacks a dot, lacks a second dot]}
      - id: key-required
        cause: The token is for a third-party CA and requires your own key and certificate.
        if: {text: [key is required]}
      - id: requires-v2-0
        cause: Creating an identity through an identity provider requires controller 2.0 or later.
        if: {text: [requires v2.0+]}
      - id: controller-url-required
        cause: Neither a token nor a controller URL was given.
        if: {text: [controller URL is required]}
      - id: provided-key
        cause: The private key given for enrollment is missing, unreadable or not a key.
        if: {text: [provided key]}
      - id: unknown-enrollment-method
        cause: A tunneler cannot use the token of a router, or one for a password (`updb`).
        headline: 'Enrollment failed: the token has an unknown enrollment method'
        if: {text: [unknown enrollment method]}
      - id: unknown-algorithm
        cause: The client does not support the token's signature algorithm.
        if: {text: [signature algo]}
      - id: file-name-longer
        cause: The path of the new identity file is too long.
        if: {text: [file name is longer]}
    steps:
      - case: you ran `add`
        repair: Pass the token's content, as in `--jwt "$(cat FILE)"`, instead of its path.
        for: lacks-dot
      - case: you ran `enroll`, and no file is at that path
        repair: Correct the path.
        for: lacks-dot
      - case: otherwise
        repair: Download or copy the token again. A JWT is one line containing two dots.
        for: lacks-dot
      - repair: Add `--cert=<file> --key=<file>` to the command, with the certificate from that CA and its key.
        run-on: the client
        for: key-required
      - {recipe: recipe-enroll-consumed-token, for: requires-v2-0}
      - repair: Enroll again with `--jwt=<file>` or `--url=<url>`.
        for: controller-url-required
      - repair: Set `--key` to a readable private key.
        for: provided-key
      - case: the token is a router's
        repair: Keep it for that router, and enroll again with the token of an identity.
        for: unknown-enrollment-method
      - case: it is for a password
        repair: Enroll with `ziti edge enroll`.
        for: unknown-enrollment-method
      - repair: Enroll with `ziti edge enroll`, which supports more algorithms.
        for: unknown-algorithm
      - repair: Choose a shorter identity name.
        for: file-name-longer
      - {recipe: recipe-enroll-valid-token, for: lacks-dot or key-required or provided-key or file-name-longer}
      - confirm: Confirm that the enrollment writes an identity file.
        for: controller-url-required or unknown-enrollment-method or unknown-algorithm

  - id: client-enrolment-trouble
    title: Client could not complete enrollment
    category: clients
    severity: error
    symptom: true
    program: sdk-c
    operation: enroll an identity
    texts:
      - 'enrollToCert failed: %s' # ziti-sdk-c/library/external_auth.c, older releases
      - 'enrollToCert: authentication failed: %s' # ziti-sdk-c/library/zitilib/zitilib.c, older releases
      - 'enrollment failed: %s' # ziti-sdk-c/library/external_auth.c
      - 'enrollment: authentication failed: %s' # ziti-sdk-c/library/zitilib/zitilib.c
      - 'failed to enroll: %s' # ziti-sdk-c/library/external_auth.c, older releases
      - 'cannot start enrollment: %s' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/process_cmd.c
      - {text: 'removing failed identity file: %s', quote: identity-file-removed} # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/process_cmd.c
      - 'failed to load enrolled certificate' # ziti-sdk-c/library/external_auth.c
      - 'cannot enroll: %s' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/process_cmd.c
      - 'failed to set enrolled certificate: %s' # ziti-sdk-c/library/external_auth.c, from 1.22.1
      - failed to load controller CA bundle # ziti-sdk-c/library/ziti_enroll.c, from 1.20.0
    meaning: The client did not obtain a usable identity.
    causes:
      - cause: The controller rejected the request or the identity provider's token, or did not respond.
      - cause: The token, key or URL is invalid.
        check: read the preceding lines.
      - id: consumed
        cause: The controller issued a certificate, which the client could not load.
        if: {text: [failed to load enrolled certificate]}
    steps:
      - {repair: Correct what the enrollment's first error reports., for: any}
      - {recipe: recipe-enroll-consumed-token, for: consumed}
      - {recipe: recipe-enroll-valid-token, for: not consumed}

  - id: client-enrollment-not-saved
    title: Tunneler could not save a newly enrolled identity
    category: clients
    severity: error
    program: edge-tunnel
    operation: enroll an identity
    texts:
      - failed to write identity config file # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/process_cmd.c, from 1.15.2
      - failed to write config file # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/process_cmd.c
      - 'failed to open identity file %s: %s' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel
    meaning: Enrollment succeeded, but the identity file could not be written. A one-time token cannot be used again.
    causes:
      - cause: The disk is full.
      - cause: The tunneler's user cannot write to the identity directory.
    steps:
      - repair: Free disk space, or make the identity directory writable by the tunneler.
        recipe: inner-error
      - {recipe: recipe-enroll-consumed-token, for: any, resumes: true}
    samples:
      match:
        - '(77)[        1.250]   ERROR ziti-edge-tunnel:process_cmd.c:90 tunnel_enroll_cb() failed to write config file'

  - id: client-enrollment-signer-missing
    title: No external JWT signer allows this enrollment mode
    category: clients
    severity: error
    program: sdk-c
    operation: enroll through an identity provider
    texts:
      - 'available: %s (enrollToCert=%s, enrollToToken=%s)' # ziti-sdk-c/library/zitilib/zitilib.c
      - 'enrollToCert: no signer with enrollToCertEnabled found' # ziti-sdk-c/library/zitilib/zitilib.c, older releases
      - no signer with enrollToCertEnabled found # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/ziti-edge-tunnel.c, older releases
      - no compatible signer found for enroll_mode=%s%s%s # ziti-sdk-c/library/zitilib/zitilib.c
      - no compatible ext JWT signer available for enrollMode # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/process_cmd.c
      - no compatible provider found for --enroll-to mode # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/ziti-edge-tunnel.c
      - provider '%s' not found or does not support enrollToCert # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/ziti-edge-tunnel.c, older releases
      - provider '%s' not found or incompatible with --enroll-to mode # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/ziti-edge-tunnel.c
      - provider '%s' not found or incompatible with enrollMode # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/process_cmd.c
    meaning: >-
      The controller offers no matching signer that can create identities, so enrollment stopped before the login.
    causes:
      - cause: The provider name is wrong, or the signer is disabled.
      - cause: The signer does not have `enrollToCertEnabled` or `enrollToTokenEnabled` set.
    steps:
      - check: Check the names and enrollment settings of the signers.
        command: ziti edge list ext-jwt-signers -j
        expect: a signer with `enrollToCertEnabled` or `enrollToTokenEnabled` set to true.
      - repair: >-
          Retry with a provider and mode that are enabled, or create an identity and enroll with its token instead.
    samples:
      match:
        - '(7)[       12.000]   ERROR ziti-edge-tunnel:process_cmd.c:230 enroll_oidc_event_cb() no compatible ext JWT signer available for enrollMode'
