version: 1

signatures:
  - id: login-cert-not-trusted
    was: [cert-auth-no-authenticator]
    title: The device's certificate is not trusted here
    category: access
    severity: error
    program: controller
    attempt: log in with a certificate
    texts:
      - failed to verify client via all pools, no valid roots # controller/model/authenticator_mod_cert.go, from 1.6.2
      - error verifying client certificate via third party anchor pool # controller/model/authenticator_mod_cert.go, from 1.6.2
      - failed to verify client, no valid roots # controller/model/authenticator_mod_cert.go, until 1.6.1
      - error verifying client certificate # controller/model/authenticator_mod_cert.go, until 1.6.1
    capture: [changeContext]
    normal: 'Unknown clients on a public API address: the address is none of your devices''.'
    harmless:
      - {lasts: 10m}
    meaning: >-
      The device's certificate does not lead to any CA that this controller accepts for logins. The device's own expiry
      plays no part here: an `expired` in `error` means the CA, whose name is at the end of the text.
    causes:
      - cause: the identity file belongs to another network, or this controller was set up again since the device enrolled
        check: '`openssl x509 -in cert.pem -noout -issuer` names no CA of this controller'
      - cause: the controller's PKI was renewed and the old root or signing certificate left its trust list
        check: >-
          all devices enrolled before a date fail; compare `identity.ca`, `edge.enrollment.signingCert.cert` and `.ca` in the
          configuration with the issuer of a device
      - cause: the certificate comes from your own CA that is not verified or not enabled for login
        check: ziti edge list cas (the flags must show V, verified, and E, enabled for login)
      - cause: the CA itself has expired
        check: '`possibly because of … expired … candidate authority certificate` in `error` of the line before'
    steps:
      - do: See who issued the device's certificate.
        command: jq -r .id.cert {.file|the identity file without .json}.json | sed 's/^pem://' | openssl x509 -noout -subject -issuer -dates
        machine: the device
      - do: 'For a CA of your own see its flags: V means verified, E means enabled for login. Both must be there.'
        command: ziti edge list cas
      - do: If your own CA is not verified, prove that it is yours.
        command: ziti edge verify ca {.name|the name of the CA} --cacert {.ca|the CA} --cakey {.key}
        machine: where you are logged in
      - do: If it is not enabled for login, enable it.
        command: ziti edge update ca {.name|the name of the CA} --auth
        machine: where you are logged in
        danger: >-
          On controllers up to 1.6.17, in 1.7 and in 2.0.0 this leaves an empty external-id rule on a CA that had none, and
          new devices cannot enrol. `ziti edge update ca NAME --clear-external-id-claim` clears it (CLI from 1.6.18 or
          2.0.1).
      - do: >-
          If the controller's own PKI was renewed, add the old root and signing certificates to the file named in
          `edge.enrollment.signingCert.ca`, next to the new ones, and restart the controllers one after the other. Nobody
          has to enrol again.
        machine: each controller's host
        danger: >-
          Not if the old PKI was replaced because a key had leaked: then every device must enrol again. Keep a copy of the
          file.
      - do: If the identity file belongs to another network, enrol the device in this one.
        command: ziti edge create identity {.name|a name for the identity} -o {.file|a name for the token file}.jwt
        machine: where you are logged in
    beside: >-
      The record names no fingerprint; `src.remote` in `changeContext` is the client's address (from 1.6.2). The C SDK
      (ziti-edge-tunnel, desktop and mobile) writes `API request[/authenticate] failed code[INVALID_AUTH]`. Known defect:
      openziti/ziti#1603 (open): nothing says that the CA is known but not enabled for login

  - id: login-cert-unknown
    title: No identity has this certificate
    category: access
    severity: warning
    program: controller
    attempt: log in with a certificate
    texts:
      - failed to find authenticator by fingerprint # controller/model/authenticator_mod_cert.go
    capture: [fingerprint, changeContext]
    normal: 'When the identity was removed on purpose: the device keeps trying for as long as it has the file.'
    harmless:
      - {lasts: 10m, same: [fingerprint]}
    meaning: >-
      The certificate is genuine, but no identity in this network has it. `fingerprint` is the SHA-1 of the certificate,
      in lower case without colons.
    causes:
      - cause: the identity was deleted, or enrolled again elsewhere, and an old copy of its file is still in use
        check: >-
          ziti edge list authenticators 'certFingerprint="FINGERPRINT"' finds nothing; on the device `openssl x509 -in
          cert.pem -noout -fingerprint -sha1`
      - cause: the certificate was renewed, then the device was restored from an older backup
        check: 'the identity has a newer certificate: ziti edge list authenticators ''identity="ID"'''
      - cause: the controller's database was restored from before the enrolment
        check: many devices at once, all enrolled after the date of the backup
      - cause: 'your own CA without external-id rule: its certificates must enrol first'
        check: ziti edge list cas
    steps:
      - do: See whether the certificate is really unknown, and whether the identity still exists.
        command: ziti edge list authenticators 'certFingerprint="{fingerprint}"'; ziti edge list identities 'name="{.name}"'
      - do: If the identity was removed on purpose, take its file from the device.
      - do: >-
          If many devices fail since a database was restored, look for a newer copy of the database before you enrol them
          again.
      - do: >-
          If the identity exists, make a new enrolment token for the device, valid for a day. Its roles and policies stay.
          If the answer is `ENROLLMENT_EXISTS`, an unused token already exists: `ziti edge list enrollments
          'identity="IDENTITYID"'` shows it, `ziti edge delete enrollment ID` removes it.
        command: ziti edge create enrollment ott {.name|the name of the identity} -d 1440 -o {.file|a name for the token file}.jwt
        machine: where you are logged in
      - do: If the identity was deleted by mistake, create it again and enrol the device with the token.
        command: ziti edge create identity {.name|a name for the identity} -a {.attributes} -o {.file|a name for the token file}.jwt
        machine: where you are logged in
        danger: 'It gets a new id: add it again to policies that named the old one directly.'
    beside: >-
      The C SDK (ziti-edge-tunnel, desktop and mobile) writes `API request[/authenticate] failed code[INVALID_AUTH]`. From
      1.6.2 on the controller also writes an `authentication` event (type fail, remote address, reason) if its `events`
      section subscribes to them.

  - id: login-cert-external-id-unknown
    title: No identity has the id in this certificate
    category: access
    severity: error
    program: controller
    attempt: log in with a certificate
    texts:
      - failed to find identity by externalId # controller/model/authenticator_mod_cert.go
    capture: [externalId, changeContext]
    harmless:
      - {lasts: 10m, same: [externalId]}
    meaning: The certificate comes from your own CA and has the external id shown, and no identity has that external id.
    causes:
      - cause: the identity was never created or enrolled
        check: ziti edge list identities 'externalId="EXTERNALID"'
      - cause: the CA's rule takes the wrong part of the certificate
        check: '`externalId` does not look like the ids you gave out; ziti edge list cas -j'
    steps:
      - do: >-
          See whether the id looks like those that you gave out. If not, the CA's rule reads the wrong part of the
          certificate.
        command: ziti edge list cas -j
      - do: If the identity exists without this id, set it.
        command: ziti edge update identity {.name|the name of the identity} -x '{externalId}'
        machine: where you are logged in
        danger: 'Anyone who has a certificate with this id can then log in as this identity: make sure whose it is.'
      - do: If there is no identity yet, create it.
        command: ziti edge create identity {.name|a name for the identity} --external-id '{externalId}' -a {.attributes}
        machine: where you are logged in
    beside: The C SDK (ziti-edge-tunnel, desktop and mobile) writes `API request[/authenticate] failed code[INVALID_AUTH]`.

  - id: login-cert-external-id-not-in-certificate
    title: The certificate does not have the external id that its CA asks for
    category: access
    severity: error
    program: controller
    attempt: log in with a certificate
    texts:
      - encountered an error getting externalId from x509.Certificate # controller/model/authenticator_mod_cert.go
    capture: [changeContext]
    normal: 'When no `failed to find authenticator by fingerprint` follows: the device was enrolled by certificate.'
    harmless:
      - {without: [login-cert-unknown], within: 5s}
    meaning: >-
      The CA has a rule that finds an external id in its certificates, but this certificate does not fit the rule. The
      controller goes on and looks for the certificate itself.
    causes:
      - cause: the certificate lacks the field (URI, e-mail or common name) that the rule reads
        check: '`openssl x509 -in cert.pem -noout -text` against `externalIdClaim` in ziti edge list cas -j'
      - cause: 'up to 1.6.17, in 1.7 and in 2.0.0: `ziti edge update ca` left an empty rule on a CA that had none'
        check: '`externalIdClaim` with an empty `location`; harmless for logins, but new devices cannot enrol'
    steps:
      - do: Compare the CA's rule (`externalIdClaim`) with the certificate.
        command: ziti edge list cas -j; openssl x509 -in cert.pem -noout -text
      - do: >-
          If the rule is empty (`location` is ""), remove it, or upgrade the controller; the CLI must be 1.6.18, 2.0.1 or
          newer.
        command: ziti edge update ca {.name|the name of the CA} --clear-external-id-claim
        versions: '>=1.6.18'
        machine: where you are logged in
      - do: Otherwise issue certificates that have the field.
      - do: Only if the rule itself is wrong, correct it.
        command: ziti edge update ca {.name|the name of the CA} --location {.location} --matcher {.matcher} --parser {.parser}
        machine: where you are logged in
        danger: 'The rule applies to all devices of this CA: a device that fits only the old rule is locked out.'
    beside: 'Known defect: openziti/ziti#3952, fixed in 1.6.18, 2.0.1 and 2.1.0'

  - id: login-cert-expired
    title: The device's certificate has expired
    category: access
    severity: error
    program: controller
    attempt: log in with a certificate
    texts:
      - failed to verify expiration period of client certificate # controller/model/authenticator_mod_cert.go
    capture: [identityId, fingerprint, authenticatorId, authPolicyId]
    meaning: The device's own certificate has expired or is not valid yet, and its auth policy does not accept that.
    causes:
      - cause: the device was off, or its client did not renew, until the certificate had run out
        check: '`openssl x509 -in cert.pem -noout -dates`; one device'
      - cause: the certificate comes from your own CA and was not replaced in time
        check: the column `1st Party` is false in ziti edge list authenticators 'id="AUTHENTICATORID"'
      - cause: the controller's clock is wrong
        check: many devices at once; `date -u` on the controller's host
    steps:
      - do: 'Check the controller''s clock first: if it is wrong, correct it, and nobody needs a new certificate.'
        command: date -u
        machine: the controller's host
      - do: 'See whose certificate it is: `1st Party` false means that your own CA issued it.'
        command: ziti edge list authenticators 'id="{authenticatorId}"'
      - do: 'Own CA: issue a new certificate. It must be enrolled too, unless the CA finds its devices by external id.'
      - do: >-
          Otherwise make a new enrolment token, valid for a day, and enrol the device with it. The identity and its
          policies stay. If the answer is `ENROLLMENT_EXISTS`, an unused token already exists: `ziti edge list enrollments
          'identity="IDENTITYID"'` shows it, `ziti edge delete enrollment ID` removes it.
        command: ziti edge create enrollment ott {identityId} -d 1440 -o {.file|a name for the token file}.jwt
        machine: where you are logged in
        danger: >-
          Do not use `ziti edge update authenticator cert ID --re-enroll` for it: it deletes the old login at once and
          prints only a token instead of the file that the device needs.
      - do: >-
          If nobody can get to the device, give it for some hours an auth policy that accepts expired certificates:
          ziti-edge-tunnel and the desktop and mobile clients then renew by themselves.
        command: ziti edge create auth-policy expired-for-now --primary-cert-allowed --primary-cert-expired-allowed && ziti edge update identity {identityId} -P expired-for-now
        machine: where you are logged in
        danger: >-
          Anyone who has a copy of the old certificate can log in too, and the MFA code that the old policy required is
          not asked for. Note the old policy and give it back as soon as the device has renewed.
    beside: >-
      The controller first checks whether it trusts the certificate, and ignores its dates; an expired CA writes other
      lines. ziti-edge-tunnel and the desktop and mobile clients renew by themselves while they can log in.

  - id: login-cert-through-router-refused
    title: A login that came through a router was refused
    category: access
    severity: error
    program: controller
    attempt: log in with a certificate
    texts:
      - error obtaining client certificates # controller/model/authenticator_mod_cert.go
      - could not read edge router by fingerprint %s # controller/model/authenticator_mod_cert.go
    capture: [changeContext]
    harmless:
      - {lasts: 5m}
    meaning: >-
      A login came through an edge router's API proxy (`edge.apiProxy` in the router's configuration), but the controller
      did not accept the router, or the certificate that it forwarded.
    causes:
      - cause: the caller is not an enrolled router of this network, or sends the proxy's headers without being one
        check: 'ziti edge list edge-routers: is the router online? then its certificate is known'
      - cause: the passed certificate cannot be read
        check: '`error` names COULD_NOT_PARSE_PROXY_CERT or COULD_NOT_PARSE_x509_FROM_DER'
    steps:
      - do: 'See whether the router is online: then its certificate is known.'
        command: ziti edge list edge-routers
      - do: If the router is offline, look at its own lines first.
      - do: Otherwise let the devices reach the controller directly, not through the router's API proxy.

  - id: login-cert-owner-missing
    title: The owner of this certificate no longer exists
    category: access
    severity: error
    program: controller
    attempt: log in with a certificate
    texts:
      - failed to find a valid identity for authentication # controller/model/authenticator_mod_cert.go
      - failed to convert authenticator to cert auth # controller/model/authenticator_mod_cert.go, from 1.6.2
    capture: [fingerprint, authenticatorId, identityId]
    meaning: >-
      The certificate is on record, but its owner cannot be read, or the record is not one of a certificate. The database
      contradicts itself.
    causes:
      - cause: the identity is gone and its login was left behind
        check: >-
          ziti edge list authenticators 'certFingerprint="FINGERPRINT"' -j names the identity; ziti edge list identities
          'id="IDENTITYID"' does not find it
    steps:
      - do: See whom the certificate belongs to, and whether this identity still exists.
        command: ziti edge list authenticators 'certFingerprint="{fingerprint}"' -j
      - do: See whether the database has other errors. This only reads.
        command: ziti fabric db start-check-integrity && sleep 30 && ziti fabric db check-integrity-status
        machine: where you are logged in
      - do: Create the identity again with its roles, and enrol the device with the token. The old record does no harm.
        command: ziti edge create identity {.name|a name for the identity} -a {.attributes} -o {.file|a name for the token file}.jwt
        machine: where you are logged in
        danger: 'It gets a new id: add it again to policies that named the old one directly.'

  - id: own-cas-not-refreshed
    title: Some CAs are not accepted yet
    category: access
    severity: error
    program: controller
    attempt: load certificates
    texts:
      - error refreshing active auth cas on mutate # controller/model/ca_manager.go, from 1.6.0
    meaning: >-
      Your own (third-party) CA was changed, and only a part of the list of accepted CAs was read. Devices of the missing
      CAs cannot log in.
    causes:
      - cause: the database could not be read, or one CA's record is damaged
        check: '`error`'
    steps:
      - do: Read `error`, and repair the database or its disk if it names them.
      - do: Restart the controller, so that it reads the list again.
        command: systemctl restart ziti-controller
        machine: the controller's host
        danger: >-
          Logins and new connections through this controller wait until it is back. In a cluster restart only one at a time.
        takes: stop
    beside: '`failed to verify client via all pools` for those devices.'

  - id: login-cert-other-pool-tried
    was: [cert-auth-no-authenticator]
    title: The controller tried several lists of CAs
    category: access
    severity: info
    program: controller
    attempt: log in with a certificate
    texts:
      - error verifying client certificate via static root pool, trying other pools # controller/model/authenticator_mod_cert.go, from 1.6.2
      - error verifying client certificate via static trust anchor pool, trying other pools # controller/model/authenticator_mod_cert.go, from 1.6.2
    capture: [changeContext]
    normal: Always, unless `failed to verify client via all pools` follows.
    meaning: >-
      The controller tries its lists of CAs one after the other and logs each miss as an error. Such a line alone means
      nothing: a device without intermediate certificates in its file writes one at every successful login, a device of
      your own (third-party) CA two.
    beside: 'The refusal itself has its own line: `failed to verify client via all pools, no valid roots`.'

  - id: login-cert-record-not-refreshed
    title: A login succeeded; its certificate copy is old
    category: access
    severity: info
    program: controller
    attempt: log in with a certificate
    texts:
      - error during cert auth update attempt # controller/model/authenticator_mod_cert.go, from 1.6.2
      - system too busy, unable to queue authenticator for synchronization update # controller/model/authenticator_mod_cert.go, from 2.0.0
      - error during cert auth attempting to update PEM # controller/model/authenticator_mod_cert.go, until 1.6.1
    capture: [authenticatorId]
    normal: Single lines.
    meaning: >-
      The login succeeded. Only the copy of the certificate in the database was not updated. The controller tries it again
      at the next login.
    causes:
      - cause: no cluster leader, or too many updates waiting
        check: '`error`; other write errors at the same time'
    steps:
      - do: >-
          Do nothing for single lines. If there are many, see whether the cluster has a leader and whether the controller is
          overloaded.
        command: ziti agent cluster list; uptime
        machine: the controller's host

  - id: login-device-details-not-saved
    was: [identity-update-dropped]
    title: A login succeeded; the device's details were not saved
    category: access
    severity: info
    program: controller
    attempt: log in
    texts:
      - 'unable to update identity %s sdk/env info: %s' # controller/model/identity_manager.go, from 2.0.0
      - background update queue is full, dropping identity env/sdk update # controller/model/identity_manager.go, from 2.0.0
      - 'failed to update sdk and env info: %s, continuining to process authentication' # controller/internal/routes/authenticate_router.go, from 1.6.7
      - cannot update sdk env info, continuing with authentication # controller/oidc_auth/login.go, from 1.6.7
      - unable to parse sdk and env info, continuing with authentication processing but sdk and env info will not be updated # controller/model/authenticator.go, from 1.6.7
    capture: [identityId]
    normal: Single lines.
    meaning: >-
      The login succeeded; the device's version and operating system, which `ziti edge list identities -j` shows, were not
      saved.
    causes:
      - cause: no cluster leader, or the background queue (`command.background`) is full
        check: '`error` or the word `dropping`; many lines mean an overloaded controller'
