version: 1

signatures:
  - id: router-enrolment-token-refused
    title: The enrolment token was not accepted
    category: routers
    severity: critical
    program: router
    attempt: enrol a router
    texts:
      - failed to parse JWT # router/enroll/enroll.go
      - 'could not retrieve token URL certificate: %s' # sdk-golang ziti/enroll/enroll.go:129
    capture: [cause]
    meaning: >-
      `ziti router enroll` could not accept the enrolment token, and ends before it changed anything. `cause` has the
      reason. It also asks the controller named in the token for its certificate, so it also ends here if the controller
      cannot be reached.
    causes:
      - cause: the token has expired
        check: '`token is expired`'
      - cause: 'the controller''s web address in the token is not reachable from this host: down, firewall, DNS'
        check: '`could not retrieve token URL certificate` with the reason'
      - cause: >-
          the address in the token now leads to another server or a proxy that ends TLS itself, or the controller has a new
          server key since the token was made
        check: '`signature is invalid`'
      - cause: 'the file is not the token: empty, cut at a line break, or an identity file'
        check: '`token is malformed`; the file must have one line that begins with `ey`'
      - cause: this host's clock is wrong
        check: timedatectl
    steps:
      - do: See whether the controller named in the token can be reached from here.
        command: curl -k https://{.host}:{.port}/version
        machine: the router's host
      - do: Check the clock.
        command: timedatectl
        machine: the router's host
      - do: 'Fix the connection, the clock or the file, and run the enrolment again: the token is still unused.'
        command: sudo sh -c 'cd /var/lib/ziti-router && ziti router enroll config.yml --jwt /{.path|the directory of the token file}/{.file|the token file without .jwt}.jwt'
        machine: the router's host
        danger: >-
          It overwrites the router's certificate files. Run it in the directory where the service runs, here that of the
          Linux package. In another directory the new certificate may be written to a wrong place, and the token is used
          up.
      - do: If the token has expired, get a new one.
        command: ziti edge re-enroll edge-router {.router} -o {.file|a name for the token file}.jwt
        machine: any machine where you are logged in
        danger: >-
          After that, every certificate that this router has is no longer valid: do not use it on a router that works.

  - id: router-enrolment-no-ca
    title: The network's certificates could not be fetched
    category: routers
    severity: critical
    program: router
    attempt: enrol a router
    texts:
      - no valid root CAs were found # router/enroll/enroll.go
    meaning: >-
      The controller answered, but the router could not get the list of CAs that it has to trust, and ends. Nothing was
      changed, the token can be used again.
    causes:
      - cause: the connection broke in between, or a proxy is between the router and the controller's web port
        check: curl -k https://HOST:PORT/.well-known/est/cacerts (must give a long line of letters)
      - cause: the web server certificate of the controller does not name the address in the token, or has expired
        check: openssl s_client -connect HOST:PORT </dev/null | openssl x509 -noout -dates -ext subjectAltName
    steps:
      - do: See whether the controller sends them. The answer must be one long text of letters.
        command: curl -k https://{.host}:{.port}/.well-known/est/cacerts
        machine: the router's host
      - do: See whether the controller's web certificate is valid and names this address.
        command: openssl s_client -connect {.host}:{.port} </dev/null | openssl x509 -noout -dates -ext subjectAltName
        machine: the router's host
      - do: Fix the reason, and run the enrolment again with the same token.
        command: sudo sh -c 'cd /var/lib/ziti-router && ziti router enroll config.yml --jwt /{.path|the directory of the token file}/{.file|the token file without .jwt}.jwt'
        machine: the router's host
        danger: >-
          It overwrites the router's certificate files. Run it in the directory where the service runs, here that of the
          Linux package. In another directory the new certificate may be written to a wrong place, and the token is used
          up.

  - id: router-enrolment-failed
    vague: true
    title: The enrolment of the router failed
    category: routers
    severity: critical
    program: router
    attempt: enrol a router
    texts:
      - 'enrollment failure: (%s)' # ziti/enroll/enroll_edge_router.go
      - 'enrollment failed received HTTP status [%s]: %s' # router/enroll/enroll.go, from 0.32.0
      - 'enrollment failed recieved HTTP status [%s]: %s' # router/enroll/enroll.go, until 0.31.4
      - enrollment response did not contain a cert # router/enroll/enroll.go
      - enrollment response did not contain a server cert # router/enroll/enroll.go
      - enrollment response did not contain a CA chain # router/enroll/enroll.go
      - 'could not obtain private key: %s' # router/enroll/enroll.go
      - 'failed to generate server CSR: %s' # router/enroll/enroll.go
      - 'failed to generate client CSR: %s' # router/enroll/enroll.go
      - 'could not parse engine string: %s' # router/enroll/enroll.go
    meaning: The enrolment of the router failed; the reason is in the round brackets.
    causes:
      - cause: the token was used before, or replaced by a newer one
        check: >-
          HTTP status 400 or 404 with `INVALID_ENROLLMENT_TOKEN`; ziti edge list edge-routers 'name="ROUTER"' -j (isVerified
          true: it is enrolled already)
      - cause: the key file is there already and of another type than asked for
        check: '`detected existing key`; it names the kind that was expected'
      - cause: the controller cannot sign or store, for example a cluster without leader
        check: HTTP status 500 or 503; the controller's log
      - cause: the service's user may not write the key file or its directory
        check: '`permission denied`'
    steps:
      - do: See whether the router is already enrolled (`isVerified` is true). If it works, there is nothing to do.
        command: ziti edge list edge-routers 'name="{.router}"' -j
        machine: any machine where you are logged in
      - do: For `detected existing key … wrong type`, enrol again with `-a EC` if the key is an EC key, or `-a RSA`.
        command: sudo sh -c 'cd /var/lib/ziti-router && ziti router enroll config.yml --jwt /{.path|the directory of the token file}/{.file|the token file without .jwt}.jwt -a EC'
        machine: the router's host
        danger: >-
          It overwrites the router's certificate files. Run it in the directory where the service runs, here that of the
          Linux package. In another directory the new certificate may be written to a wrong place, and the token is used
          up.
      - do: For `wrong bit size` or `wrong curve type`, move the key file aside and enrol again. That makes a new key.
        command: sudo mv -n {.keyfile} {.keyfile}.old
        machine: the router's host
        danger: 'Keep the old file: until the router is enrolled, its old certificate works with this key only.'
      - do: If the token was used or replaced, get a new one.
        command: ziti edge re-enroll edge-router {.router} -o {.file|a name for the token file}.jwt
        machine: any machine where you are logged in
        danger: >-
          After that, every certificate that this router has is no longer valid: do not use it on a router that works.

  - id: router-enrolment-with-identity-token
    title: The token is for an identity, not for a router
    category: routers
    severity: critical
    program: router
    attempt: enrol a router
    texts:
      - 'enrollment failed received HTTP status [%s]: %scsrPem must not be null or empty' # router/enroll/enroll.go, from 0.32.0
      - 'enrollment failed recieved HTTP status [%s]: %scsrPem must not be null or empty' # router/enroll/enroll.go, until 0.31.4
      - csrPem must not be null or empty # common/cert/cert.go
    meaning: >-
      The router was enrolled with the token of an identity (a client). For such a token the controller expects an
      identity's request, finds no certificate request in it, and refuses. Nothing was changed, the token is still unused.
    causes:
      - cause: the file given with `--jwt` came from `ziti edge create identity`, not from `ziti edge create edge-router`
        check: '`em` in the token: `erott` is for an edge router, `ott` for an identity'
    steps:
      - do: 'See for whom the token is: `erott` is an edge router, `ott` an identity.'
        command: cut -d. -f2 {.file|the token file without .jwt}.jwt | tr '_-' '/+' | base64 -d 2>/dev/null | grep -o '"em":"[a-z]*"'
        machine: the router's host
      - do: >-
          Create an edge router, which gives the right token. If it is in the list already, get a new token with `ziti edge
          re-enroll edge-router ROUTER -o FILE.jwt`.
        command: ziti edge create edge-router {.router} -o {.file|a name for the token file}.jwt
        machine: any machine where you are logged in
        danger: >-
          After `re-enroll` every certificate that this router has is no longer valid: do not use it on a router that
          works.
      - do: Enrol the router with it.
        command: sudo sh -c 'cd /var/lib/ziti-router && ziti router enroll config.yml --jwt /{.path|the directory of the token file}/{.file|the token file without .jwt}.jwt'
        machine: the router's host
        danger: >-
          It overwrites the router's certificate files. Run it in the directory where the service runs, here that of the
          Linux package. In another directory the new certificate may be written to a wrong place, and the token is used
          up.
    beside: The text is `cause` in the answer `COULD_NOT_PROCESS_CSR`, in the round brackets of `enrollment failure`.

  - id: router-enrolled-but-files-not-written
    title: The router's new certificate could not be saved
    category: routers
    severity: critical
    program: router
    attempt: enrol a router
    texts:
      - 'unable to write client cert to [%s]: %s' # router/enroll/enroll.go
      - 'unable to write server cert to [%s]: %s' # router/enroll/enroll.go
      - 'unable to write CA certs to [%s]: %s' # router/enroll/enroll.go
    meaning: >-
      The controller has enrolled the router, but the router could not save its new certificate. The token is used up and
      any older certificate is no longer valid, so the router cannot connect.
    causes:
      - cause: the user that runs the command may not write these files
        check: ls -l on the path in the text
      - cause: the disk is full or read-only
        check: df -h; mount
    steps:
      - do: 'Make the place that the text names writable: check its rights and the disk.'
        command: df -h; ls -ld /var/lib/ziti-router
        machine: the router's host
      - do: Get a new token, which is valid for 3 hours. The old one is used up.
        command: ziti edge re-enroll edge-router {.router} -o {.file|a name for the token file}.jwt
        machine: any machine where you are logged in
        danger: After that, every certificate that this router has is no longer valid.
      - do: Enrol the router again with it.
        command: sudo sh -c 'cd /var/lib/ziti-router && ziti router enroll config.yml --jwt /{.path|the directory of the token file}/{.file|the token file without .jwt}.jwt'
        machine: the router's host
        danger: >-
          It overwrites the router's certificate files. Run it in the directory where the service runs, here that of the
          Linux package. In another directory the new certificate may be written to a wrong place, and the token is used
          up.
      - do: Give new files to the service's user, and restart the router.
        command: sudo chown -R --reference=/var/lib/ziti-router/ /var/lib/ziti-router/ && sudo systemctl restart ziti-router
        machine: the router's host
        danger: All connections over this router end; clients connect again.
    beside: The text is in the round brackets of `enrollment failure`.

  - id: router-enrolment-input-missing
    title: The token file cannot be read
    category: routers
    severity: critical
    program: router
    attempt: enrol a router
    texts:
      - could not load JWT file from path [%s] # ziti/enroll/enroll_edge_router.go
    meaning: The token file given with `--jwt` cannot be read. Nothing was changed.
    causes:
      - cause: wrong path, or no right to read it
        check: ls -l on the path in the text
      - cause: '`--jwt` was left out'
        check: the brackets are empty
    steps:
      - do: Give the right path of the token file after `--jwt`.
        command: sudo sh -c 'cd /var/lib/ziti-router && ziti router enroll config.yml --jwt /{.path|the directory of the token file}/{.file|the token file without .jwt}.jwt'
        machine: the router's host
        danger: >-
          It overwrites the router's certificate files. Run it in the directory where the service runs, here that of the
          Linux package. In another directory the new certificate may be written to a wrong place, and the token is used
          up.

  - id: router-enrolment-side-notes
    title: Notes of an enrolment that goes on
    category: routers
    severity: info
    program: router
    attempt: enrol a router
    texts:
      - identity detected, note that any identity information will be overwritten when enrolling # router/enroll/enroll.go
      - 'failed to parse JWT for custom claims: %s' # router/enroll/enroll.go, from 1.8.0-pre1
      - failed to delete existing router data model save file # router/enroll/enroll.go, from 2.0.0-pre1
    meaning: >-
      These are notes of an enrolment that goes on: existing certificate files will be replaced; the list of controllers
      could not be read from the token (then `ctrl.endpoint` must be in the configuration); or the old copy of the
      policies could not be deleted (the router replaces it when it is connected).

  - id: quickstart-waits-for-controller
    title: The container waits for the controller
    category: routers
    severity: error
    program: router
    attempt: enrol a router
    texts:
      - waiting for https://%s # quickstart/docker/image/ziti-cli-functions.sh
    normal: For a minute at the first start, with an address.
    harmless:
      - {lasts: 5m}
    meaning: >-
      The start script of the quickstart's container asks this address every few seconds until a controller answers;
      before that the router is neither enrolled nor started. With no address after `https://`, the variable for it is
      empty, and the script waits forever.
    causes:
      - cause: >-
          no address: the variable with the controller's address is not set, because the file with the variables (`ziti.env`,
          `.env`) is empty, missing or was not writable for the controller's container
        check: ls -l and cat on that file
      - cause: 'an address: the controller''s container does not run, or the name does not resolve in this container'
        check: docker compose ps; docker compose logs
    steps:
      - do: See whether the file with the variables names the controller's address, and who owns it.
        command: ls -l ziti.env .env; grep -i ADVERTISED ziti.env .env
        machine: the host of the containers, beside the compose file
      - do: >-
          If it is empty, make it writable for the container's user, and start the controller's container again so that it
          fills the file.
        command: sudo chown {.uid} ziti.env
        machine: >-
          the host of the containers, beside the compose file; UID is 1000 in old images, 2171 in later ones (docker compose
          run --rm SERVICE id -u)
      - do: Then start the router's container again.
        machine: the host of the containers

diagnoses:
  - id: router-enrolment-unfinished
    title: The router's new enrolment was begun and not finished
    program: any
    kind: fault
    severity: error
    summary: "{node} refuses the router {unknown.router}: it has no certificate for it, since a new enrolment was begun and not finished. {router} sees only that the connection is closed."
    cause: "Somebody asked for a new enrolment token for the router. From then on its old certificate is no longer valid, and the token was not used yet."
    remedy:
      - {do: "See whether the token is still valid (enrollmentExpiresAt), and find out whether somebody is enrolling the router at the moment.", command: "ziti edge list edge-routers 'limit none' -j", machine: "where you are logged in"}
      - {recipe: recipe-enrol-router, with: {router: "{unknown.router}"}}
    confirm: [{command: "ziti edge list edge-routers 'limit none' -j", expect: "its isVerified is false"}]
    rivals: [{cause: "The router was deleted", tell: "it would not be in the list"}]
    hides: [router-unknown, router-reconnect-storm]
    shows: [router-enroll-incomplete, router-cannot-reach-controller, router-side-no-controller-at-start]
    references: ["https://netfoundry.io/docs/openziti/reference/ha/routers"]
    when:
      - confidence: certain
        blame: [router]
        steps:
          - {see: router-enroll-incomplete, at: node, as: unknown}
          - {see: [router-cannot-reach-controller], at: router, not-at: [node], within: {of: unknown, from: -2s, to: 5s}}
          - {absent: router-accepted, at: node, where: {routerId: $unknown.router}, within: {of: unknown, from: 0s, to: 10m}}
    over:
      - {see: router-accepted, at: node, where: {routerId: $unknown.router}}
