version: 1

signatures:
  - id: enrol-token-not-known
    title: This enrolment token is not valid any more
    category: commands
    severity: error
    program: cli
    attempt: enrol a device
    texts:
      - The supplied token is not valid # controller/apierror/messages.go
      - INVALID_ENROLLMENT_TOKEN # controller/apierror/messages.go
      - The token provided has already been used to enroll # controller/apierror/messages.go, from 2.0.0
    meaning: The controller does not know the secret in the enrolment token. Each token works only once.
    causes:
      - cause: it was used already, on this device or another
        check: 'the identity has a certificate: ziti edge list authenticators ''identity="IDENTITYID"'''
      - cause: the enrolment was renewed or deleted, and this is the old token
        check: ziti edge list enrollments 'identity="IDENTITYID"'
      - cause: the file belongs to another network, or the controller was set up again
        check: ziti edge list identities 'name="NAME"'
      - cause: 'in a cluster: the token was made a moment ago, and this member does not know it yet'
        check: it works a few seconds later
    steps:
      - do: >-
          See whether the device is already enrolled: then there is an identity file (`.json`), and you need to do
          nothing.
        machine: the device
      - do: >-
          If not, make a new enrolment token, valid for a day. The identity and its policies stay. If the answer is
          `ENROLLMENT_EXISTS`, an unused token already exists: `ziti edge list enrollments 'identity="IDENTITYID"'` shows
          it, `ziti edge delete enrollment ID` removes it.
        command: ziti edge create enrollment ott {.name|the name of the identity} -d 1440 -o {.file|a name for the token file}.jwt
        machine: your computer
      - do: Enrol the device with the new token.
        command: ziti edge enroll {.file|the token file without .jwt}.jwt
        machine: the device
    beside: >-
      If somebody else used the token, that person now has this identity: delete its certificate login (`ziti edge delete
      authenticator ID`) before you enrol again.

  - id: enrol-token-expired
    title: The enrolment token has expired
    category: commands
    severity: error
    program: cli
    attempt: enrol a device
    texts:
      - The window for this enrollment has expired # controller/apierror/messages.go
      - ENROLLMENT_EXPIRED # controller/apierror/messages.go
      - 'failed to parse JWT: token has invalid claims: token is expired' # ziti/enroll/enroll_identity.go
    meaning: >-
      An enrolment token is valid for a limited time: three hours, or half an hour if it was made with `ziti edge create
      enrollment`, unless you set another time.
    causes:
      - cause: nobody used it in time
      - cause: the device's clock is wrong
        check: date -u
    steps:
      - do: Check the device's clock first.
        command: date -u
        machine: the device
      - do: >-
          Make a new enrolment token, valid for a day. If the answer is `ENROLLMENT_EXISTS`, an unused token already
          exists: `ziti edge list enrollments 'identity="IDENTITYID"'` shows it, `ziti edge delete enrollment ID` removes
          it.
        command: ziti edge create enrollment ott {.name|the name of the identity} -d 1440 -o {.file|a name for the token file}.jwt
        machine: your computer
      - do: For a router use this command.
        command: ziti edge re-enroll edge-router {.name|the name of the router} -o {.file|a name for the token file}.jwt
        machine: your computer
        danger: 'A running router loses its certificate at once: use this only for a router that is not enrolled.'
    beside: '`edge.enrollment.edgeIdentity.duration` in the controller''s configuration sets the time for new identities.'

  - id: enrol-token-signed-by-another
    title: The controller's certificate does not fit the enrolment token
    category: commands
    severity: error
    program: cli
    attempt: enrol a device
    texts:
      - 'failed to parse JWT: token signature is invalid: %s' # ziti/enroll/enroll_identity.go
      - 'failed to parse JWT: crypto/rsa: verification error' # ziti/enroll/enroll_identity.go
    meaning: >-
      The enrolment token is signed with the key of the controller's web certificate. The address in the token shows
      another certificate, so the device does not go on.
    causes:
      - cause: a reverse proxy or load balancer ends TLS with a certificate of its own
        check: openssl s_client -connect HOST:PORT </dev/null 2>/dev/null | openssl x509 -noout -subject -issuer -dates
      - cause: the controller got a new web certificate with a new key after the token was made
        check: the first date in that output is later than the file
      - cause: virus protection or a company proxy opens the connection
        check: the issuer in that output is a product of theirs
    steps:
      - do: See whose certificate the device gets.
        command: openssl s_client -connect {.host}:{.port} </dev/null 2>/dev/null | openssl x509 -noout -subject -issuer -dates
        machine: the device
      - do: >-
          If a proxy shows its own, let it pass TLS through unopened (TCP or `passthrough` mode). Logins by certificate need
          that too.
        machine: the proxy
      - do: >-
          If the controller's certificate is new, make a new enrolment token. If the answer is `ENROLLMENT_EXISTS`, an
          unused token already exists: `ziti edge list enrollments 'identity="IDENTITYID"'` shows it, `ziti edge delete
          enrollment ID` removes it.
        command: ziti edge create enrollment ott {.name|the name of the identity} -d 1440 -o {.file|a name for the token file}.jwt
        machine: your computer

  - id: enrol-controller-not-reached
    title: The device cannot reach the controller to enrol
    category: commands
    severity: error
    program: cli
    attempt: enrol a device
    texts:
      - 'failed to parse JWT: token is unverifiable: error while executing keyfunc: could not retrieve token URL certificate: %s' # ziti/enroll/enroll_identity.go
      - 'could not contact remote server [%s]: %s' # sdk-golang/enroll/enroll.go
      - peer certificate information is missing # sdk-golang/enroll/enroll.go
    meaning: The enrolment token names the address of the controller, and this device gets no answer from it.
    causes:
      - cause: the address is known only in the controller's own network, such as a container's or a machine's short name
        check: the address in the text
      - cause: a firewall, or the controller does not run
        check: curl -sk https://HOST:PORT/edge/client/v1/version
    steps:
      - do: See whether the address in the text answers.
        command: curl -sk https://{.host}:{.port}/edge/client/v1/version
        machine: the device
      - do: >-
          If the device cannot resolve the name, make it known there (DNS or the hosts file): the device also needs it
          later.
        machine: the device
      - do: >-
          If the controller itself announces a wrong address, correct `edge.api.address` in its configuration, restart it
          and make a new enrolment token.
        machine: the controller's host
        danger: 'Devices that are already enrolled use the old address: keep it working too.'
    beside: The enrolment token is still unused.

  - id: enrol-no-authorities
    title: The controller did not send its CAs
    category: commands
    severity: error
    program: cli
    attempt: enrol a device
    texts:
      - expected 1 or more CAs from controller, got 0 # sdk-golang/enroll/enroll.go
    meaning: The device asked the controller for its CAs and got none that it could use.
    causes:
      - cause: the controller's certificate is not valid for the name in the enrolment token, or has expired
        check: curl -v https://HOST:PORT/ 2>&1 | grep -iE 'subject|expire|issuer|SSL'
      - cause: a load balancer sends each request to a machine with another certificate
        check: >-
          openssl s_client -connect HOST:PORT </dev/null 2>/dev/null | openssl x509 -noout -subject -issuer -dates (several
          times)
      - cause: a proxy does not pass `/.well-known/est/cacerts` or `/edge/client/v1` on
        check: curl -sk https://HOST:PORT/.well-known/est/cacerts | head -c 80
    steps:
      - do: 'See what the address returns: it must be one long line of letters and digits.'
        command: curl -sk https://{.host}:{.port}/.well-known/est/cacerts | head -c 80
        machine: the device
      - do: See for which names the certificate is valid, and how long.
        command: openssl s_client -connect {.host}:{.port} </dev/null 2>/dev/null | openssl x509 -noout -dates -ext subjectAltName
        machine: the device
      - do: 'Correct the certificate or the proxy, then enrol with the same token: it is still unused.'
    beside: 'Known defect: openziti/ziti#1698 (open): seen with enrolment by your own CA'

  - id: enrol-file-not-usable
    title: This is no enrolment token
    category: commands
    severity: warning
    program: cli
    attempt: enrol a device
    texts:
      - 'the provided jwt file does not exist: %s' # ziti/enroll/enroll_identity.go
      - 'ERROR: no jwt provided' # ziti/enroll/enroll_identity.go
      - 'failed to parse JWT: token is malformed: %s' # ziti/enroll/enroll_identity.go
    meaning: The command needs the enrolment token (`.jwt`) and got none that it can read.
    causes:
      - cause: the path is wrong, or the file was deleted after it had been used
        check: ls -l FILE.jwt
      - cause: the text was cut or broken into lines when it was copied
        check: grep -o '\.' FILE.jwt | wc -l (must be 2)
      - cause: 'it is an identity file (`.json`): the device is already enrolled'
        check: head -c 20 FILE
    steps:
      - do: 'See what the file holds: an enrolment token is one line that begins with `eyJ`.'
        command: head -c 20 {.file|the token file}
        machine: the device
      - do: >-
          If it is gone or broken, ask the person who made it for a new copy, or make a new token. If the answer is
          `ENROLLMENT_EXISTS`, an unused token already exists: `ziti edge list enrollments 'identity="IDENTITYID"'` shows
          it, `ziti edge delete enrollment ID` removes it.
        command: ziti edge create enrollment ott {.name|the name of the identity} -d 1440 -o {.file|a name for the token file}.jwt
        machine: your computer

  - id: enrol-output-is-the-token
    title: The identity file would overwrite the enrolment token
    category: commands
    severity: warning
    program: cli
    attempt: enrol a device
    texts:
      - the output path must not be the same as the jwt path # ziti/enroll/enroll_identity.go
      - unexpected configuration. cannot infer '%s' flag if the jwt file ends in .json # ziti/enroll/enroll_identity.go
    meaning: 'The command stops before it does anything: name another file for the result.'
    steps:
      - do: Name the identity file.
        command: ziti edge enroll {.file|the token file without .jwt}.jwt -o {.identity}.json
        machine: the device

  - id: enrol-result-not-saved
    title: Enrolled, but the identity file was not saved
    category: commands
    severity: error
    program: cli
    attempt: enrol a device
    texts:
      - 'enrollment successful but the identity file was not able to be written to: %s' # ziti/enroll/enroll_identity.go
      - 'failed to open file ''%s'': %s' # ziti/enroll/enroll_identity.go
    meaning: >-
      The controller accepted the device, but the result could not be saved. The key is lost and the enrolment token is
      used up.
    causes:
      - cause: no right to write in that directory, or the directory does not exist
        check: ls -ld FOLDER
      - cause: the disk is full
        check: df -h FOLDER
    steps:
      - do: Choose a directory where you may write, or free some space.
        command: df -h {.folder|the directory}; ls -ld {.folder|the directory}
        machine: the device
      - do: Remove the login without a key.
        command: ziti edge delete authenticator {.id|the ID of the authenticator}
        machine: your computer
        danger: >-
          Take the id from `ziti edge list authenticators 'identity="IDENTITYID"'`. If the identity runs on another device
          too, that one is cut off: compare the date of creation.
      - do: Make a new enrolment token and enrol again.
        command: ziti edge create enrollment ott {.name|the name of the identity} -d 1440 -o {.file|a name for the token file}.jwt
        machine: your computer

  - id: enrol-own-certificate-refused
    vague: true
    title: The controller does not accept this certificate
    category: commands
    severity: error
    program: cli
    attempt: enrol a device with its own certificate
    texts:
      - certificate failed to validate against CA # controller/apierror/messages.go
      - No CAs are valid for this request # controller/apierror/messages.go
      - The CA tied to the supplied token is no longer valid # controller/apierror/messages.go
      - The certificate is expected to contain and externalId, which was not found # controller/apierror/messages.go
    meaning: >-
      The device wants to enrol with a certificate of a CA of your own, and the controller has none that fits and is
      allowed to enrol.
    causes:
      - cause: the CA is not verified, or not enabled for enrolment
        check: 'ziti edge list cas (flags: V verified, A enrolment without a token, O with a token)'
      - cause: the certificate comes from another CA, or its intermediate certificate was not sent along
        check: openssl x509 -in CERT.pem -noout -issuer
      - cause: a proxy ends TLS, so no client certificate arrives
        check: openssl s_client -connect HOST:PORT </dev/null 2>/dev/null | openssl x509 -noout -subject -issuer -dates
      - cause: the CA's rule for the external id does not fit the certificate
        check: ziti edge list cas -j (`externalIdClaim`)
    steps:
      - do: See the CA's flags and who issued the certificate.
        command: ziti edge list cas; openssl x509 -in {.cert|the certificate}.pem -noout -issuer
        machine: your computer
      - do: If it is not verified, prove that it is yours.
        command: ziti edge verify ca {.name|the name of the CA} --cacert {.ca|the CA}.pem --cakey {.cakey}.pem
        machine: your computer
      - do: >-
          If enrolment is not enabled, enable it: `--ottca` for tokens made for one identity, `--autoca` for every
          certificate of this CA.
        command: ziti edge update ca {.name|the name of the CA} --ottca
        machine: your computer
        danger: >-
          With `--autoca` everybody with a certificate of this CA gets an identity. On controllers up to 1.6.17, in 1.7
          and in 2.0.0 the update leaves an empty external-id rule, and new devices cannot enrol;
          `--clear-external-id-claim` (CLI from 1.6.18 or 2.0.1) clears it.
    beside: The controller's log names the exact reason.

  - id: enrol-identity-exists
    title: This identity or certificate is already in use
    category: commands
    severity: warning
    program: cli
    attempt: enrol a device
    texts:
      - the provided identity has already been enrolled # sdk-golang/enroll/enroll.go
      - The certificate supplied is already associated with another identity # controller/apierror/messages.go
      - The token supplied for this enrollment already has a matching identity, cannot enroll a new identity # controller/apierror/messages.go, from 2.0.0
    normal: When a set-up runs a second time.
    meaning: There is already an identity for this certificate or this person. No second one was made.
    causes:
      - cause: the device or person enrolled earlier
        check: ziti edge list authenticators 'certFingerprint="FINGERPRINT"'
      - cause: a certificate was copied from another device
        check: the same; the fingerprint is SHA-1, in lower case without colons
    steps:
      - do: 'Use the identity that exists: for a person, log in instead of enrolling.'
      - do: If two devices share one certificate, issue one of its own for this device.

  - id: enrol-not-allowed
    vague: true
    title: The controller's settings forbid this enrolment
    category: commands
    severity: error
    program: cli
    attempt: enrol through an identity provider
    texts:
      - The configuration does not allow this enrollment # controller/apierror/messages.go, from 2.0.0
      - The supplied enrollment method is not valid # controller/apierror/messages.go
    meaning: >-
      The identity provider or the auth policy is not set up for this kind of enrolment, or the token is for another kind.
    causes:
      - cause: enrolment is not enabled on the external JWT signer
        check: ziti edge list ext-jwt-signers -j
      - cause: the auth policy for new identities forbids the login that would follow
        check: the controller's log names the policy
    steps:
      - do: Read the reason in the controller's log.
        command: sudo journalctl -u ziti-controller --since '10 minutes ago'
        machine: the controller's host
      - do: If only this device is affected, let an administrator create an identity and an enrolment token for it.
        command: ziti edge create identity {.name|a name for the identity} -o {.file|a name for the token file}.jwt
        machine: your computer

  - id: enrol-router-file-for-a-device
    title: This enrolment token is for a router
    category: commands
    severity: warning
    program: cli
    attempt: enrol a device
    texts:
      - enrollment method 'erott' is not supported # sdk-golang/enroll/enroll.go
      - enrollment method 'trott' is not supported # sdk-golang/enroll/enroll.go
    meaning: The token was made for a router, and the command enrols devices and people. The token is still unused.
    steps:
      - do: Enrol the router with it, in the directory where its service runs.
        command: sudo sh -c 'cd /var/lib/ziti-router && ziti router enroll config.yml --jwt /{.path|the directory of the token file}/{.file|the token file without .jwt}.jwt'
        machine: the router's host
        danger: 'It replaces the router''s certificate files: do not use it on a router that works.'
      - do: If you wanted a device, create an identity for it.
        command: ziti edge create identity {.name|a name for the identity} -o {.file|a name for the token file}.jwt
        machine: your computer

  - id: enrol-request-not-signed
    title: The controller could not issue the certificate
    category: commands
    severity: error
    program: cli
    attempt: enrol a device
    texts:
      - The supplied csr could not be processed # controller/apierror/messages.go
      - The supplied enrollment request is missing or contains an invalid CSR # controller/apierror/messages.go
    meaning: >-
      The controller got the request for a certificate, but could not read or sign it. The cause in the answer says why.
    causes:
      - cause: the controller's signing certificate has expired or does not fit its key
        check: '`edge.enrollment.signingCert` in the configuration; openssl x509 -in SIGNER.pem -noout -dates'
      - cause: an identity's file was used for a router or the reverse
    steps:
      - do: See how long the controller's signing certificate is valid.
        command: openssl x509 -in {.signer|the name of the signer}.pem -noout -subject -dates
        machine: the controller's host
      - do: Read the controller's log of that moment.
        command: sudo journalctl -u ziti-controller --since '10 minutes ago'
        machine: the controller's host
    beside: The enrolment token is still unused.
