# Router enrollment errors.
version: 1

signatures:
  - id: router-enrolment-token-refused
    title: Router enrollment token could not be verified
    category: routers
    severity: critical
    program: router
    operation: enroll a router
    texts:
      - {text: failed to parse JWT, quote: jwt-unparsable} # router/enroll/enroll.go
      - 'could not retrieve token URL certificate: %s' # sdk-golang ziti/enroll/enroll.go:129
    capture: [cause]
    meaning: '`ziti router enroll` exited without making changes.'
    causes:
      - id: token-expired
        cause: Enrollment tokens expire after 3 hours by default.
        if: {text: [token is expired]}
      - id: url-unreachable
        cause: The controller URL in the token is unreachable because of an outage, a firewall or DNS.
        if: {text: [could not retrieve token URL certificate]}
      - cause: >-
          The URL now points to a different server or a TLS-terminating proxy, or the controller's server key changed
          after the token was issued.
        confirmed-by: [signature is invalid]
      - cause: The file is empty, truncated or an identity file rather than a JWT.
        check: the file should contain a single line starting with `ey`.
        confirmed-by: [token is malformed]
      - cause: The clock on the router's host is wrong.
        check: run `timedatectl`.
        if: {state: clock-wrong}
      - {id: signature-invalid, if: {text: [signature is invalid]}}
      - {id: token-malformed, if: {text: [token is malformed]}}
    steps:
      - repair: Issue a new enrollment token.
        command: ziti edge re-enroll edge-router {.router} -o router.jwt
        warning: re-enrolling invalidates all of this router's certificates. Do not do it to a working router.
        for: token-expired
        risky: true
      - repair: >-
          Make any proxy or load balancer at the token's URL pass TLS through, so that the router receives the
          controller's own certificate.
        for: signature-invalid
      - repair: If there is no proxy, issue a new token, which the controller signs with its current key.
        command: ziti edge re-enroll edge-router {.router} -o router.jwt
        warning: re-enrolling invalidates all of this router's certificates. Do not do it to a working router.
        for: signature-invalid
        risky: true
      - repair: Copy the token file again; it must hold a single line that starts with `ey`.
        for: token-malformed
      - check: Check that the controller URL in the token is reachable, and restore access if it is not.
        command: '@curl -k https://{.host}:{.port}/version'
        run-on: the router's host
        for: [not token-expired or signature-invalid or token-malformed, connect-fails]
      - check: Check the system clock.
        command: '@show-clock'
        run-on: the router's host
        for: [not token-expired or signature-invalid or token-malformed or url-unreachable, clock-wrong]
      - repair: Enroll the router.
        command: '@enroll-router {.jwt|the absolute path of the token file}'
        run-on: the router's host
        warning: >-
          this overwrites the router's certificates. Run it only in the service's working directory (shown for the
          Linux package), or the certificate may be saved in the wrong place and the token spent.
        for: any
      - repair: After enrolling as root, give the files to the service account.
        command: '@restore-owner ziti-router'
        run-on: the router's host
        for: any

  - id: router-enrolment-no-ca
    title: Router enrollment could not fetch the root CAs
    category: routers
    severity: critical
    program: router
    operation: enroll a router
    texts:
      - no valid root CAs were found # router/enroll/enroll.go
    meaning: >-
      The controller responded, but the router did not receive a valid CA bundle. Nothing was changed, and the token
      is still usable.
    causes:
      - cause: The connection dropped, or a proxy sits between the router and the controller's API port.
        check: '`curl -k https://<host>:<port>/.well-known/est/cacerts` should return a long base64 string.'
      - cause: The controller's API certificate has expired, or its SANs do not include the address in the token.
        check: >-
          run `openssl s_client -connect <host>:<port> </dev/null | openssl x509 -noout -dates -ext subjectAltName`.
        if: {state: tls-fails}
    steps:
      - check: Check that the controller returns its CA bundle as a long base64 string.
        command: '@curl -k https://{.host}:{.port}/.well-known/est/cacerts'
        run-on: the router's host
      - check: Check the dates and SANs of the controller's API certificate.
        command: '@inspect-certificate {.host} {.port}'
        run-on: the router's host
        for: tls-fails
      - repair: Fix the problem, then retry enrollment with the same token.
        command: '@enroll-router {.jwt|the absolute path of the token file}'
        run-on: the router's host
        warning: >-
          this overwrites the router's certificates. Run it only in the service's working directory (shown for the
          Linux package), or the certificate may be saved in the wrong place and the token spent.
      - repair: After enrolling as root, give the files to the service account.
        command: '@restore-owner ziti-router'
        run-on: the router's host

  - id: router-enrolment-failed
    symptom: true
    title: Router enrollment failed
    category: routers
    severity: critical
    program: router
    operation: enroll a router
    texts:
      - {text: 'enrollment failure: (%s)', quote: enrollment-failure} # ziti/enroll/enroll_edge_router.go
      - 'enrollment failed received HTTP status [%s]: %s' # router/enroll/enroll.go, from 0.32.0
      - 'enrollment failed recieved HTTP status [%s]: %s' # router/enroll/enroll.go, until 0.31.4
      - enrollment response did not contain a cert # router/enroll/enroll.go
      - enrollment response did not contain a server cert # router/enroll/enroll.go
      - enrollment response did not contain a CA chain # router/enroll/enroll.go
      - 'could not obtain private key: %s' # router/enroll/enroll.go
      - 'failed to generate server CSR: %s' # router/enroll/enroll.go
      - 'failed to generate client CSR: %s' # router/enroll/enroll.go
      - 'could not parse engine string: %s' # router/enroll/enroll.go
    meaning: The router did not obtain its certificates.
    causes:
      - id: token-used
        cause: The token has already been used or was replaced by a newer one.
        check: >-
          the router is already enrolled if `ziti edge list edge-routers 'name="<router>"' -j` shows `isVerified` as
          true.
        confirmed-by: [INVALID_ENROLLMENT_TOKEN]
      - cause: An existing private key does not match the requested key type.
        if: {text: [wrong type, wrong bit size, wrong curve type]}
      - cause: The existing key file is corrupt or is not a private key.
        if: {text: [failed to load it], not-text: [permission denied]}
      - cause: The controller cannot sign or store the certificate, for example because the cluster has no leader.
        check: read the controller's log.
      - id: permission-denied
        cause: The user running the command lacks write permission on the key file or its directory.
        if: {text: [permission denied]}
      - {id: detected-existing-key, if: {text: [detected existing key … wrong type]}}
      - {id: wrong-bit-size, if: {text: [wrong bit size, wrong curve type, failed to load it]}}
      - {id: detected-existing-key-2, if: {text: [detected existing key]}}
      - {id: could-not-parse, if: {text: [could not parse engine string]}}
      - {id: http-status-500, if: {text: ['HTTP status [500', 'HTTP status [503']}}
    steps:
      - check: >-
          Check whether the router is already enrolled (`isVerified` is true). If so and it works, no action is
          needed.
        command: ziti edge list edge-routers 'name="{.router}"' -j
      - repair: Enroll again with `-a EC` or `-a RSA` to match the existing key.
        command: sudo env -C /var/lib/ziti-router ziti router enroll config.yml --jwt {.jwt|the absolute path of the token file} -a EC
        run-on: the router's host
        warning: >-
          this overwrites the router's certificates. Run it only in the service's working directory (shown for the
          Linux package), or the certificate may be saved in the wrong place and the token spent.
        for: detected-existing-key
      - repair: Move the key file aside, then enroll again to generate a new key.
        command: sudo mv -n {.keyfile|the key file} {.keyfile|the key file}.old
        run-on: the router's host
        warning: do not delete the old key; the router's current certificate needs it until enrollment succeeds.
        for: [wrong-bit-size, not permission-denied]
      - repair: After enrolling as root, give the files to the service account.
        command: '@restore-owner ziti-router'
        run-on: the router's host
        for: [detected-existing-key-2, not permission-denied]
      - repair: Give that user write access to the key's directory, and enroll again with the same token.
        run-on: the router's host
        for: permission-denied
      - repair: Correct the `--engine` value, and enroll again with the same token.
        run-on: the router's host
        for: could-not-parse
      - investigate: Find this request's error in the controller's log, fix it, and enroll again with the same token.
        for: http-status-500
      - repair: If the token was used or replaced and the router is not enrolled, issue a new one and enroll with it.
        command: ziti edge re-enroll edge-router {.router} -o router.jwt
        warning: re-enrolling invalidates all of this router's certificates. Do not do it to a working router.
        for: token-used
        risky: true

  - id: router-enrolment-with-identity-token
    title: Router enrollment used an identity's token
    category: routers
    severity: critical
    program: router
    operation: enroll a router
    texts:
      - 'enrollment failed received HTTP status [%s]: %scsrPem must not be null or empty' # router/enroll/enroll.go, from 0.32.0
      - 'enrollment failed recieved HTTP status [%s]: %scsrPem must not be null or empty' # router/enroll/enroll.go, until 0.31.4
      - csrPem must not be null or empty # common/cert/cert.go
    meaning: >-
      The token was issued for an identity, so the controller rejected the router's request for having no identity
      CSR. Nothing was changed.
    causes:
      - cause: The `--jwt` file came from `ziti edge create identity` instead of `ziti edge create edge-router`.
        check: the token's `em` claim is `ott` instead of `erott`.
    steps:
      - check: Check whether the edge router already exists.
        command: ziti edge list edge-routers 'name="{.router}"'
      - repair: If it exists and is not enrolled, get a token by re-enrolling it.
        command: ziti edge re-enroll edge-router {.router} -o router.jwt
        warning: re-enrolling invalidates all of this router's certificates. Do not do it to a working router.
        risky: true
      - repair: If it does not exist, create it to get a router token. Add `-t` if it has a tunnel listener.
        command: ziti edge create edge-router {.router} -o router.jwt
      - repair: Enroll the router with that token.
        command: '@enroll-router {.jwt|the absolute path of the token file}'
        run-on: the router's host
        warning: >-
          this overwrites the router's certificates. Run it only in the service's working directory (shown for the
          Linux package), or the certificate may be saved in the wrong place and the token spent.
      - repair: After enrolling as root, give the files to the service account.
        command: '@restore-owner ziti-router'
        run-on: the router's host
    see-also: This error is the `cause` of a `COULD_NOT_PROCESS_CSR` response, wrapped in `enrollment failure`.

  - id: router-enrolled-but-files-not-written
    title: Router enrolled but could not save its certificates
    category: routers
    severity: critical
    program: router
    operation: enroll a router
    texts:
      - 'unable to write client cert to [%s]: %s' # router/enroll/enroll.go
      - 'unable to write server cert to [%s]: %s' # router/enroll/enroll.go
      - 'unable to write CA certs to [%s]: %s' # router/enroll/enroll.go
    meaning: >-
      The controller completed the enrollment, which consumed the token and invalidated any previous certificate. The
      router cannot connect until it is re-enrolled.
    causes:
      - cause: The user running the command lacks write permission on the certificate files.
        check: run `ls -l` on the logged path.
        confirmed-by: [permission denied]
      - cause: The disk is full or read-only.
        check: run `df -h` and `mount`.
        confirmed-by: [no space left on device, read-only file system]
    steps:
      - check: Check disk space and permissions, and make the logged path writable.
        command: 'df -h; @list-data ziti-router'
        run-on: the router's host
      - repair: Issue a new enrollment token, which is valid for 3 hours.
        command: ziti edge re-enroll edge-router {.router} -o router.jwt
        warning: re-enrolling invalidates all of this router's certificates.
        for: any
        risky: true
      - repair: Enroll the router with the new token.
        command: '@enroll-router {.jwt|the absolute path of the token file}'
        run-on: the router's host
        warning: >-
          this overwrites the router's certificates. Run it only in the service's working directory (shown for the
          Linux package), or the certificate may be saved in the wrong place and the token spent.
      - repair: Restore ownership of the files to the service account and restart the router.
        command: '@restore-owner ziti-router && @restart ziti-router'
        run-on: the router's host
        warning: restarting drops all connections through this router.
    see-also: This error is wrapped in `enrollment failure`.

  - id: router-enrolment-input-missing
    title: Router cannot read the enrollment JWT file
    category: routers
    severity: critical
    program: router
    operation: enroll a router
    texts:
      - could not load JWT file from path [%s] # ziti/enroll/enroll_edge_router.go
    meaning: The file passed with `--jwt` could not be opened, so enrollment did not start.
    causes:
      - cause: The path is wrong, or the user lacks permission to read the file.
        check: run `ls -l` on the logged path.
      - cause: The `--jwt` flag was omitted.
        check: the logged path is empty.
    steps:
      - repair: Enroll again, passing the correct path to `--jwt`.
        command: '@enroll-router {.jwt|the absolute path of the token file}'
        run-on: the router's host
        warning: >-
          this overwrites the router's certificates. Run it only in the service's working directory (shown for the
          Linux package), or the certificate may be saved in the wrong place and the token spent.
      - repair: After enrolling as root, give the files to the service account.
        command: '@restore-owner ziti-router'
        run-on: the router's host

  - id: router-enrolment-side-notes
    title: Non-fatal notice during router enrollment
    category: routers
    severity: info
    program: router
    operation: enroll a router
    texts:
      - identity detected, note that any identity information will be overwritten when enrolling # router/enroll/enroll.go
      - 'failed to parse JWT for custom claims: %s' # router/enroll/enroll.go, from 1.8.0-pre1
      - failed to delete existing router data model save file # router/enroll/enroll.go, from 2.0.0-pre1
    meaning: >-
      Enrollment continues, and overwrites any existing certificates. If the token's custom claims could not be
      parsed, the configuration must set `ctrl.endpoint`. A leftover router data model file is replaced once the
      router connects.

  - id: quickstart-waits-for-controller
    title: Quickstart router container is waiting for the controller
    category: routers
    severity: error
    program: router
    operation: enroll a router
    texts:
      - waiting for https://%s # quickstart/docker/image/ziti-cli-functions.sh
    harmless-note: This is expected for about a minute on first startup, provided that an address is shown.
    retried: {}
    meaning: The entrypoint script does not enroll or start the router until the controller responds.
    causes:
      - cause: >-
          No address follows `https://`, so the variable for it is unset: `ziti.env` or `.env` is empty, missing or
          not writable by the controller's container.
        check: inspect `/persistent/ziti.env` in the controller's container.
        if: {text: [waiting for], not-text: ['https://…:']}
      - cause: No hostname follows `https://`, so the variable for it is unset in `ziti.env` or `.env`.
        if: {text: ['https://:']}
      - id: https
        cause: The controller's container is not running, or its hostname does not resolve in the router's container.
        check: run `docker compose ps` and `docker compose logs`.
        if: {text: ['https://…:'], not-text: ['https://:']}
    steps:
      - check: Check that the controller's container is running, and start it if it is not.
        command: docker ps -a
        run-on: the container host
        for: https
      - check: Check the environment file's owner and whether it sets the controller's address.
        command: >-
          docker exec {.container|the controller container}
          sh -c 'ls -l /persistent/ziti.env; grep ADVERTISED /persistent/ziti.env'
        run-on: the container host
      - repair: With Compose, set any missing address in `.env`, in the Compose file's directory.
        run-on: the container host
      - repair: >-
          If `ziti.env` is empty and bind-mounted from the host, give it to the container's user: 2171, or 1000 in older
          images.
        command: sudo chown {.uid|the user ID} ziti.env
        run-on: the container host, in the directory that holds the file
      - repair: >-
          Recreate the controller's container and then the router's, keeping their volumes. The controller writes
          `ziti.env` only until it is initialized; after that, correct the file by hand first.
        run-on: the container host

diagnoses:
  - id: router-enrolment-unfinished
    title: Router re-enrollment was started but not completed
    headline: Re-enrollment of router {router} was started but not completed
    resolved-headline: Router {router} was rejected until its re-enrollment was completed
    layer: control
    program: any
    kind: fault
    severity: error
    summary: >-
      {node} rejects router {unknown.router} because it has no certificate on record; {router} sees only a closed
      connection.
    resolved-summary: >-
      {node} rejected router {unknown.router} between the time when a new enrollment token invalidated its certificate
      and the time when the token was used.
    cause: Issuing a new enrollment token invalidated the old certificate, and the token has not been used yet.
    remedy:
      - check: >-
          Check whether the token is still valid (`enrollmentExpiresAt`) and whether another administrator is already
          enrolling the router.
        command: ziti edge list edge-routers 'limit none' -j
      - repair: 'If not, re-enroll the router:'
        warning: a new token replaces the one that was issued.
        risky: true
      - recipe: recipe-enrol-router
        with: {router: '{unknown.router}'}
        risky: true
    confirm:
      - command: ziti edge list edge-routers 'limit none' -j
        expect: '`isVerified` is false for the router'
    alternatives:
      - cause: The router was deleted.
        check: it is missing from the list of edge routers.
    suppresses: [router-unknown, router-reconnect-storm]
    evidence: [router-enroll-incomplete, router-cannot-reach-controller, router-side-no-controller-at-start]
    references: ["https://netfoundry.io/docs/openziti/reference/ha/routers"]
    when:
      - confidence: certain
        blame: [router]
        steps:
          - {see: router-enroll-incomplete, at: node, as: unknown}
          - {see: [router-cannot-reach-controller], at: router, not-at: [node], within: {of: unknown, from: -2s, to: 5s}}
          - {absent: router-accepted, at: node, where: {routerId: $unknown.router}, within: {of: unknown, from: 0s, to: 10m}}
    resolved-by:
      - {see: router-accepted, at: node, where: {routerId: $unknown.router}}
