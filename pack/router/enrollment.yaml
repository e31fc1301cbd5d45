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
        cause: The router could not fetch a certificate from the controller URL in the token.
        if: {text: [could not retrieve token URL certificate, could not contact remote server]}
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
      - {recipe: recipe-check-token-server, with: {at: the router's host}, for: signature-invalid}
      - case: a proxy or load balancer terminates TLS
        repair: Make it pass TLS through.
        for: signature-invalid
      - case: it is from `alt_server_certs`
        repair: Give it another hostname than that in `edge.api.address`, and restart the controller.
        command: '@change-config'
        for: signature-invalid
      - case: your network's own CA issued it
        repair: Issue a new token, which the controller signs with its current key.
        command: ziti edge re-enroll edge-router {.router} -o router.jwt
        warning: re-enrolling invalidates all of this router's certificates. Do not do it to a working router.
        for: signature-invalid
        risky: true
      - repair: Copy the token file again; it must hold a single line that starts with `ey`.
        for: token-malformed
      - check: Check that the controller URL in the token is reachable, and restore access if it is not.
        command: '@curl -k -m 10 https://{.host}:{.port}/version'
        expect: JSON with the controller's version.
        run-on: the router's host
        for: [not token-expired or signature-invalid or token-malformed, connect-fails]
      - check: Check the system clock.
        command: '@show-clock'
        expect: the correct time. Otherwise, enable NTP.
        run-on: the router's host
        for: [not token-expired or signature-invalid or token-malformed or url-unreachable, clock-wrong]
      - {recipe: recipe-enroll-router-valid-token, for: any}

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
      - check: Check that the controller returns its CA bundle.
        command: '@curl -k -m 10 https://{.host}:{.port}/.well-known/est/cacerts'
        expect: a long base64 string. Anything else suggests a proxy, which must pass TLS through instead.
        run-on: the router's host
      - {recipe: recipe-verify-token-address, with: {at: the router's host}, for: tls-fails}
      - repair: If it has expired or lacks the token's hostname, reissue it.
        command: zlog rules show recipe-controller-certificate
        warning: keep the same CA, SANs and SPIFFE ID, or peers will reject the new certificate.
        for: tls-fails
      - {recipe: recipe-enroll-router-valid-token, for: any}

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
    meaning: The router did not obtain its certificates, without which it cannot connect to a controller.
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
      - {id: could-not-parse, if: {text: [could not parse engine string]}}
      - {id: http-status-500, if: {text: ['HTTP status [500', 'HTTP status [503']}}
    steps:
      - repair: Enroll again with the existing key's type, and start the router. For an RSA key, change EC to RSA.
        command: |-
          sudo env -C /var/lib/ziti-router ziti router enroll config.yml \
            --jwt {.jwt|the absolute path of the token file} -a EC &&
          @restore-owner ziti-router &&
          @start ziti-router
        run-on: the router's host
        warning: >-
          this overwrites the router's certificates. Run it only in the service's working directory, or the token is
          wasted.
        for: detected-existing-key
      - repair: Move the key file aside, so that enrollment generates a new key.
        command: '@in-data mv -n {.keyfile|the key file} {.keyfile|the key file}.old'
        run-on: the router's host
        warning: do not delete the old key; the router's current certificate needs it until enrollment succeeds.
        for: [wrong-bit-size, not permission-denied]
      - repair: Give the enrolling user write access to the key's directory, and enroll again with the same token.
        run-on: the router's host
        for: permission-denied
      - repair: Correct the `--engine` value, and enroll again with the same token.
        run-on: the router's host
        for: could-not-parse
      - repair: Diagnose the controller's log, which has the reason, and follow that answer.
        command: '@log-recent ziti-controller 1h | zlog'
        run-on: the controller's host
        for: http-status-500
      - recipe: recipe-enroll-router-valid-token
        with: {which: the same token}
        for: [wrong-bit-size or http-status-500, not permission-denied]
      - check: Check whether the router is already enrolled.
        command: ziti edge list edge-routers 'name="{.router}"' -j
        expect: '`isVerified` is false. If it is true and the router works, stop here.'
        for: [token-used, not http-status-500 or wrong-bit-size]
      - repair: Re-enroll the router.
        recipe: recipe-enrol-router
        with: {router: '{node.routerId}'}
        warning: this invalidates the router's certificate immediately. Do not re-enroll a working router.
        for: [token-used, not http-status-500 or wrong-bit-size]
        risky: true
      - confirm: Confirm that the router is online.
        command: ziti fabric list routers 'limit none'
        expect: true in its ONLINE column.
        for: permission-denied or detected-existing-key or could-not-parse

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
        expect: one row if it exists.
      - case: it exists and is not enrolled
        repair: Get a token by re-enrolling it.
        command: ziti edge re-enroll edge-router {.router} -o router.jwt
        warning: re-enrolling invalidates all of this router's certificates. Do not do it to a working router.
        risky: true
      - case: it does not exist
        repair: Create it to get a router token. Add `-t` if it has a tunnel listener.
        command: ziti edge create edge-router {.newname|the router name} -o router.jwt
      - recipe: recipe-use-router-token
    see-also: This error is the `cause` of a `COULD_NOT_PROCESS_CSR` response, wrapped in `enrollment failure`.

  - id: router-csr-has-spiffe-id
    title: Controller rejects the router's CSR because it has a SPIFFE ID
    resolved-headline: Controller rejected the router's CSR because it had a SPIFFE ID
    category: routers
    severity: critical
    operation: enroll a router
    texts:
      - rejected router CSR that requests a SPIFFE ID # controller/model/enrollment_mod_erott.go, from 1.6.23 and 2.0.9
      - the router %s CSR requests SPIFFE ID %s, router CSRs may not request SPIFFE IDs # controller/model/enrollment_mod_erott.go
      - 'enrollment failed received HTTP status [%s]: %sthe router %s CSR requests SPIFFE ID %s, router CSRs may not request SPIFFE IDs' # router/enroll/enroll.go
    capture:
      routerId: routerId
      uri: [uri, {field: text, regex: 'requests SPIFFE ID ([^\s,]+),'}]
    meaning: >-
      From 1.6.23 and 2.0.9, only the controller may assign a SPIFFE ID. A router that requests one can neither enroll nor
      renew its certificates.
    resolved-meaning: From 1.6.23 and 2.0.9, a router that requests a SPIFFE ID can neither enroll nor renew its certificates.
    steps:
      - repair: Remove {uri|the spiffe entry} from `edge.csr.sans.uri`, or from `csr.sans.uri` if the router has no `edge` section.
        command: '@edit-config ziti-router'
        run-on: the router's host
      - case: the router was enrolling
        repair: Enroll it again with the same token, which the rejection did not use up.
        run-on: the router's host
      - case: otherwise
        repair: Restart it before its certificates expire, so that its next renewal uses the change.
        command: '@restart ziti-router'
        run-on: the router's host
        warning: restarting drops all connections through this router.
      - confirm: Confirm that the router is online.
        command: ziti fabric list routers 'limit none'
        expect: true in its ONLINE column.
    references: ["https://github.com/openziti/ziti/security/advisories/GHSA-5m4x-r6jg-v3wq"]
    samples:
      match:
        - '{"csrType":"server","level":"warning","msg":"rejected router CSR that requests a SPIFFE ID","routerId":"r1","uri":"spiffe://zone.test/router/r1"}'
        - '{"error":"ROUTER_CSR_SPIFFE_ID_NOT_ALLOWED: the router client CSR requests SPIFFE ID spiffe://zone.test/r1, router CSRs may not request SPIFFE IDs","level":"error","msg":"request to extend edge router enrollment failed"}'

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
      - id: no-directory
        cause: Enrollment does not create the directories of the certificate files.
        if: {text: [no such file or directory]}
    steps:
      - repair: Create the directory of the logged path, and that of every other file under `identity`.
        command: '@change-file'
        run-on: the router's host
        for: no-directory
      - repair: Free disk space or correct the permissions, so that the logged path is writable.
        recipe: inner-error
        for: not no-directory
        run-on: the router's host
      - repair: Re-enroll the router, because the token is spent.
        recipe: recipe-enrol-router
        with: {router: '{node.routerId}'}
        warning: this invalidates the router's certificate immediately.
        for: any
        risky: true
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
      - repair: Find the token file, and make sure that it is readable.
      - {recipe: recipe-enroll-router-valid-token, for: any}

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
      - cause: No address follows `https://`, so the variable for it, which comes from `ziti.env` or `.env`, is unset.
        check: inspect `/persistent/ziti.env` in the controller's container.
        if: {text: [waiting for], not-text: ['https://…:']}
      - cause: No hostname follows `https://`, so the variable for it is unset in `ziti.env` or `.env`.
        if: {text: ['https://:']}
      - id: https
        cause: The router's container has had no response from the logged address.
        check: run `docker compose ps` and `docker compose logs`.
        if: {text: ['https://…:'], not-text: ['https://:']}
    steps:
      - check: Check that the controller's container is running, and start it if it is not.
        command: docker ps -a
        expect: '"Up" in its STATUS column.'
        run-on: the container host
        for: https
      - check: Check the environment file's owner and whether it sets the controller's address.
        command: |-
          docker exec {.container|the name of the controller container} \
            sh -c 'id -u; ls -ln /persistent/ziti.env; grep ADVERTISED /persistent/ziti.env'
        expect: the container's user ID, a file with that owner, and a value for each address.
        run-on: the container host
      - case: '`ziti.env` is empty and bind-mounted from the host'
        repair: 'Give the file to the container''s user: 2171, or 1000 in older images.'
        command: '@on-host sudo chown {.uid|the user ID} ziti.env'
        run-on: the container host, in the directory that holds the file
      - case: an address is missing
        repair: Set it in `.env`, beside the Compose file.
        run-on: the container host
      - repair: >-
          Recreate the containers, which keeps their volumes. Only an uninitialized controller fills in `ziti.env`;
          otherwise, correct the file manually first.
        command: docker compose up -d --force-recreate
        run-on: the container host
        warning: this restarts every container in the Compose file, and discards files that are not in a volume.
      - confirm: Confirm that the router is online.
        command: ziti fabric list routers 'limit none'
        expect: true in its ONLINE column.

diagnoses:
  - id: router-enrolment-unfinished
    title: Router re-enrollment was started but not completed
    headline: Re-enrollment of router {router} was started but not completed
    resolved-headline: Router {router} was rejected until its re-enrollment was completed
    layer: control
    program: any
    kind: fault
    severity: error
    states-cause: true
    summary: >-
      {node} rejects router {unknown.router} because it has no certificate on record; {router} sees only a closed
      connection.
    resolved-summary: >-
      {node} rejected router {unknown.router} between the time when a new enrollment token invalidated its certificate
      and the time when the token was used.
    cause: Issuing a new enrollment token invalidated the old certificate, and the token has not been used yet.
    remedy:
      - check: Check whether the router's token is still valid.
        command: ziti edge list edge-routers 'id="{unknown.router}"' -j
        expect: >-
          a past `enrollmentExpiresAt`. Otherwise, ask whether another administrator is enrolling the router, because
          a new token replaces theirs.
      - repair: Re-enroll the router.
        recipe: recipe-enrol-router
        with: {router: '{unknown.router}'}
        warning: a new token replaces the one that was issued.
        risky: true
      - prevent: >-
          Next time, issue a router's new token only when you can use it right away, because issuing it invalidates the
          current certificate.
        for: resolved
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
