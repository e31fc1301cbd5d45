version: 1

signatures:
  - id: identity-not-loaded
    title: An identity file could not be used
    category: clients
    severity: error
    program: edge-tunnel
    attempt: load an identity
    texts:
      - 'identity[%s] failed to load: %s' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/ziti-edge-tunnel.c, from 0.12.0
      - 'invalid TLS config: %s' # ziti-sdk-c/library/ziti.c, from 1.1.0
      - failed to load keychain key[%s] # ziti-sdk-c/library/utils.c, from 1.1.0
      - keychain is not supported and config appears to be copied from a system that supports it # ziti-sdk-c/library/utils.c, from 1.6.5
      - identity was in config, but file no longer exists. identifier=%s # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/instance.c, from 1.3.2
    capture: [identity, ctx]
    normal: '`file no longer exists` after an identity was removed on purpose.'
    meaning: An identity file could not be used; its services are missing on this machine. Other identities are not affected.
    causes:
      - cause: the file is not readable for the service's user, or was deleted
        check: sudo ls -l /opt/openziti/etc/identities
      - cause: the file is damaged, empty or not an identity file
      - cause: key and certificate in it do not belong together
      - cause: '`keychain`: the key is in the key store of another machine or user; the file was copied'
    steps:
      - do: See whether the file exists, who owns it, and whether it is empty.
        command: sudo ls -l /opt/openziti/etc/identities
        machine: on the client (Linux package)
      - do: If owner or rights are wrong, correct them.
        command: sudo chown ziti:ziti {.file|the full path of the identity file} && sudo chmod 0660 {.file|the full path of the identity file}
        machine: on the client (Linux package)
        danger: 'Never delete the file: it may hold the only private key.'
      - do: Restart the tunneler, so that it reads the file again.
        command: sudo systemctl restart ziti-edge-tunnel
        machine: on the client (Linux package)
        danger: All connections through this tunneler are cut, those of its other identities too.
      - do: If the file is damaged, put the copy from before its last change in its place.
        command: sudo test -s {.file|the full path of the identity file}.bak && sudo systemctl stop ziti-edge-tunnel && sudo cp -pn {.file|the full path of the identity file} {.file|the full path of the identity file}.damaged && sudo cp -p {.file|the full path of the identity file}.bak {.file|the full path of the identity file}; sudo systemctl start ziti-edge-tunnel
        machine: on the client (Linux package)
        danger: >-
          All connections through this tunneler are cut, those of its other identities too. A copy from before the last
          renewal of the certificate is refused at login.
        versions: '>=1.5'
      - do: If nothing helps, make a new token. It is valid for 30 minutes.
        command: ziti edge create enrollment ott {.identity} -o new.jwt
        machine: where you are logged in
      - do: Enrol with that token under a new file name.
        command: ziti-edge-tunnel add --jwt "$(cat new.jwt)" --identity {.newname|a new name}
        machine: 'on the client, while its tunneler runs (Linux: with sudo)'
        danger: 'Keep the old identity file until the new one works: it may hold the only private key.'

  - id: client-certificate-not-renewed
    title: The client's certificate could not be renewed
    category: clients
    severity: warning
    program: sdk-c
    attempt: renew a certificate
    texts:
      - 'failed to extend identity certificate: %s' # ziti-sdk-c/library/ziti.c, from 1.5.0
      - 'failed to verify extended identity certificate: %s' # ziti-sdk-c/library/ziti.c, from 1.5.0
      - extended certificate did not match key # ziti-sdk-c/library/ziti.c, from 1.5.0
      - failed to parse new certificate # ziti-sdk-c/library/ziti.c, from 1.5.0
      - identity certificate needs to be renewed but application is not handling ZitiConfigEvent # ziti-sdk-c/library/ziti.c, from 1.5.0
      - failed to parse supplied session cert # ziti-sdk-c/library/ziti.c
      - failed to generate CSR for session cert # ziti-sdk-c/library/ziti.c
      - failed to parse updated CA bundle # ziti-sdk-c/library/ziti.c
      - failed to format new CA bundle # ziti-sdk-c/library/ziti.c
      - failed to create TLS context with updated CA bundle # ziti-sdk-c/library/ziti.c
      - config is missing CA bundle # ziti-sdk-c/library/ziti.c
      - 'error response returned when attempting to extend authenticator: %s %s: %s, calling cb' # ziti-sdk-c/library/authenticators.c
      - 'error response returned when attempting to verify extended authenticator: %s %s: %s' # ziti-sdk-c/library/authenticators.c
      - invalid CA bundle reference[] # ziti-sdk-c/library/ziti.c
      - not requesting session cert, auth_state is %s # ziti-sdk-c/library/session_certs.c
    capture: [ctx]
    normal: Once, if a later login writes `successfully verified extended cert`.
    harmless:
      - {works: 24h}
    meaning: >-
      The identity's certificate should be renewed (30 days before its end) or the controller asked for a new one, and the
      renewal failed. The old certificate still works.
    causes:
      - cause: the controller refused or did not answer; the next login tries again
      - cause: '`not handling ZitiConfigEvent`: the application must take the new certificate and save it'
    steps:
      - do: 'Read why the controller refused: its log of that second says it.'
        command: journalctl -u ziti-controller --since '10 minutes ago'
        machine: on the controller
      - do: See whether the identity's auth policy accepts expired certificates (`Allowed Expired`), as the default one does.
        command: ziti edge list auth-policies
      - do: >-
          Only while the certificate is still valid, let the client try the renewal again: disable the identity and enable
          it again.
        command: ziti-edge-tunnel on_off_identity -i {.file|the full path of the identity file} -o f && ziti-edge-tunnel on_off_identity -i {.file|the full path of the identity file} -o t
        machine: 'on the client (Linux: with sudo)'
        danger: >-
          All connections of this identity are cut. If it uses MFA or a browser login, somebody must log in again. With an
          expired certificate it may not be able to log in again.
      - do: Only if the certificate has expired and the login is refused, make a new token. It is valid for 30 minutes.
        command: ziti edge create enrollment ott {.identity} -o new.jwt
        machine: where you are logged in
      - do: Enrol with that token under a new file name.
        command: ziti-edge-tunnel add --jwt "$(cat new.jwt)" --identity {.newname|a new name}
        machine: 'on the client, while its tunneler runs (Linux: with sudo)'
        danger: 'Keep the old identity file until the new one works: it may hold the only private key.'
    beside: '`ziti edge list auth-policies` shows `Allowed Expired`.'

  - id: identity-file-not-saved
    title: A changed identity file could not be saved
    category: clients
    severity: error
    program: edge-tunnel
    attempt: renew a certificate
    texts:
      - 'failed to update config file[%s]: %s(%s)' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/config-utils.c, from 1.3.0
      - failed to write identity config file # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/process_cmd.c, from 1.15.2
      - failed to write config file # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/process_cmd.c
    capture: [identity, file]
    meaning: >-
      A changed identity file could not be saved. If the change was a renewed certificate, the controller now accepts only
      the new one, and that exists only in the running process: after a restart the identity cannot log in. `failed to
      write config file` and `identity config file` come from an enrolment that could not be saved: its token is used up.
    causes:
      - cause: directory or file is not writable for the service's user
        check: ls -ld /opt/openziti/etc/identities
      - cause: a container with a read-only volume
      - cause: the disk is full
        check: df -h
    steps:
      - do: Do not restart the tunneler yet. See whether directory and files can be written and whether the disk is full.
        command: sudo ls -la /opt/openziti/etc/identities; df -h /opt/openziti/etc/identities
        machine: on the client (Linux package)
      - do: Free space if the disk is full, and give directory and files back to the tunneler's user.
        command: sudo sh -c 'cd /opt/openziti/etc/identities && chown root:ziti . && chmod 0770 . && chown ziti:ziti *.json && chmod 0660 *.json'
        machine: on the client (Linux package)
      - do: If `successfully verified extended cert` comes shortly before, find the ID of the identity's certificate.
        command: ziti edge list authenticators
      - do: Ask for one more renewal.
        command: ziti edge update authenticator cert {.id|the ID of the authenticator} --request-extend
        machine: where you are logged in
        versions: '>=1.6.1'
      - do: Let the identity log in again, which renews and saves it.
        command: ziti-edge-tunnel on_off_identity -i {.file|the full path of the identity file} -o f && ziti-edge-tunnel on_off_identity -i {.file|the full path of the identity file} -o t
        machine: 'on the client (Linux: with sudo)'
        danger: >-
          All connections of this identity are cut. If it uses MFA or a browser login, somebody must log in again. Do not
          restart the tunneler instead: the only valid certificate is in its memory.
      - do: Restart only after `updated config file` is in the log.
        command: journalctl -u ziti-edge-tunnel -o cat | grep 'updated config file'
        machine: on the client (Linux package)
      - do: >-
          If it was restarted already and the login is refused, or if an enrolment could not be stored, make a new token and
          enrol under a new file name.
        command: ziti edge create enrollment ott {.identity} -o new.jwt
        machine: where you are logged in
        danger: 'Keep the old identity file until the new one works: it may hold the only private key.'
    beside: 'The start scripts warn: `not writable so it cannot be renewed`, `renewals and updates will NOT be preserved`.'

  - id: client-session-certificate-failed
    title: The client got no certificate for the routers
    category: clients
    severity: warning
    program: sdk-c
    attempt: log in
    texts:
      - 'failed to create session cert: %s/%s' # ziti-sdk-c/library/session_certs.c, from 0.34.0
      - failed to generate key for session cert # ziti-sdk-c/library/session_certs.c, from 1.11.7
      - failed to set session cert # ziti-sdk-c/library/session_certs.c, from 0.34.0
      - current session cert already expired # ziti-sdk-c/library/session_certs.c, from 1.11.4
    capture: [ctx]
    harmless:
      - {works: 10m}
    meaning: >-
      An identity that logs in without its own certificate did not get a short-lived one for the edge routers; it is
      logged in, but reaches no service.
    causes:
      - cause: the controller did not answer or refused
    steps:
      - do: 'Read why the controller refused: its log of that second says it.'
        command: journalctl -u ziti-controller --since '10 minutes ago'
        machine: on the controller
      - do: Let the identity log in again, which asks again.
        command: ziti-edge-tunnel on_off_identity -i {.file|the full path of the identity file} -o f && ziti-edge-tunnel on_off_identity -i {.file|the full path of the identity file} -o t
        machine: 'on the client (Linux: with sudo)'
        danger: All connections of this identity are cut. If it uses MFA or a browser login, somebody must log in again.
    beside: '`is not fully authenticated (auth_state[…]), delaying re-connect` for the routers follows.'

  - id: tunneler-identity-cannot-be-renewed
    title: The identity file cannot be updated
    category: clients
    severity: warning
    program: edge-tunnel
    attempt: load an identity
    texts:
      - 'WARN: identity file ''%s'' is not writable so it cannot be renewed' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/package/systemd/ziti-edge-tunnel.sh.in, from 1.6.0
      - 'WARN: identity directory ''%s'' is not writable so identities cannot be added via IPC' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/package/systemd/ziti-edge-tunnel.sh.in
      - 'WARN: %s is not a mounted volume; identity renewals and updates will NOT be preserved across container restarts' # ziti-tunnel-sdk-c/docker/docker-entrypoint.sh, from 1.6.0
      - 'WARN: %s is not writable; identity renewals and updates will NOT be preserved across container restarts' # ziti-tunnel-sdk-c/docker/docker-entrypoint.sh, from 1.6.0
    capture: [file]
    normal: In a container that should exist only for hours.
    meaning: >-
      Everything works now, but the identity cannot be saved. From 1.5 on the tunneler renews its certificate 30 days
      before the end; the controller then accepts only the new one, and after the next restart the identity is locked out.
      Without a volume the identity is lost with the container.
    causes:
      - cause: directory or file is not writable for the service's user
        check: sudo ls -la /opt/openziti/etc/identities
      - cause: a container without a volume, or with a read-only one
        check: docker inspect CONTAINER
    steps:
      - do: See who owns directory and files.
        command: sudo ls -la /opt/openziti/etc/identities
        machine: on the client (Linux package)
      - do: Give them to the tunneler's user.
        command: sudo sh -c 'cd /opt/openziti/etc/identities && chown root:ziti . && chmod 0770 . && chown ziti:ziti *.json && chmod 0660 *.json'
        machine: on the client (Linux package)
      - do: In a container, copy the identity out before anything else.
        command: docker cp {.container}:/ziti-edge-tunnel .
        machine: on the container's machine
        danger: 'Do not remove or replace the container before that: its identity may be the only one.'
      - do: Put the copy into a volume that can be written, and start a container with it, besides its other options.
        command: docker run -v {.volume}:/ziti-edge-tunnel {.image}
        machine: on the container's machine
        danger: The connections of the old container are cut.
    beside: '`failed to update config file` is the moment when it becomes urgent.'

  - id: client-signer-skipped
    title: An identity provider is not meant for people
    category: clients
    severity: info
    program: sdk-c
    attempt: log in through an identity provider
    texts:
      - 'ext signer[%s] cannot be used: provider_url and client_id are required' # ziti-sdk-c/library/ziti.c, from 1.3.3
    capture: [ctx, signer]
    meaning: >-
      The controller has a signer that is not set up for logins of people. Normal for signers that only programs use. If
      people should log in with it, it lacks `externalAuthUrl` or `clientId`.

  - id: client-key-trouble
    title: The client cannot use its private key
    category: clients
    severity: error
    program: sdk-c
    attempt: load an identity
    texts:
      - 'failed to create Trust object: %s' # tlsuv/src/mbedtls/engine.c
      - 'failed to delete key[%s]: %s' # tlsuv/src/win32/win32_keychain.c
      - 'failed to generate PEM for private key: %s/%s' # tlsuv/src/openssl/keys.c
      - 'failed to generate key pair mech[%s], keytype[%s], size[%s]: %s/%s' # tlsuv/src/p11.c
      - 'failed to init pkcs#11 token driver[%s] slot[%s]: %s/%s' # tlsuv/src/openssl/keys.c
      - 'failed to init sign op: %s' # tlsuv/src/p11.c
      - 'failed to load EC parameters for key id[%s] label[%s]: %s/%s' # tlsuv/src/openssl/keys.c
      - 'failed to load EC point for key id[%s] label[%s]: %s/%s' # tlsuv/src/openssl/keys.c
      - 'failed to load key: %s/%s' # tlsuv/src/openssl/keys.c
      - 'failed to load pkcs#11 key id[%s] label[%s]: %s/%s' # tlsuv/src/openssl/keys.c
      - failed to load public key from keychain # tlsuv/src/openssl/keys.c
      - 'failed to open key[%s]: %s' # tlsuv/src/win32/win32_keychain.c
      - 'failed to perform sign op: %s' # tlsuv/src/p11.c
      - 'failed to set EC parameters for key id[%s] label[%s]: %s/%s' # tlsuv/src/openssl/keys.c
      - 'failed to set EC pubkey for key id[%s] label[%s]: %s/%s' # tlsuv/src/openssl/keys.c
      - 'failed to sign data: %s' # tlsuv/src/apple/keychain.c
      - failed to sign digest %s/%s # tlsuv/src/openssl/keys.c
      - 'failed to store cert to pkcs#11 token: %s/%s' # tlsuv/src/p11.c
      - 'failed to store pubkey to keychain: %s' # tlsuv/src/apple/keychain.c
      - key[%s] already exists # tlsuv/src/apple/keychain.c
      - no leaf cert found # tlsuv/src/openssl/keys.c
      - no leaf cert found in store # tlsuv/src/openssl/keys.c
      - 'unsupported pkcs11 key type: %s' # tlsuv/src/openssl/keys.c
      - failed to load private key[%s] # ziti-sdk-c/library/ziti_enroll.c, older releases
      - invalid pkcs11 key URI, `pkcs11:///C:/...` format expected # ziti-sdk-c/library/utils.c
      - pkcs11 key generation is not supported by TLS driver[%s] # ziti-sdk-c/library/utils.c
      - failed to remove keychain key for identity %s # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/instance.c
      - 'failed to generate key[%s]: %s' # tlsuv/src/win32crypto/keys.c
      - 'failed to load key[%s]: %s' # tlsuv/src/apple/keychain.c
      - 'failed to find key[%s] in any provider' # tlsuv/src/win32crypto/keys.c
      - 'failed to open a supported key storage provider' # tlsuv/src/win32crypto/keys.c
      - 'failed to open supported provider: %s' # tlsuv/src/win32crypto/keys.c
      - 'failed to initialize Windows keychain: %s' # tlsuv/src/win32/win32_keychain.c
      - 'failed to retrieve public key: %s' # tlsuv/src/apple/keychain.c
      - 'failed to login to pkcs#11 token: %s' # tlsuv/src/p11.c
      - 'failed to init pkcs#11 token driver[%s] slot[%s]: %s' # tlsuv/src/openssl/keys.c
      - 'failed to load pkcs#11 key id[%s] label[%s]: %s' # tlsuv/src/openssl/keys.c
    meaning: >-
      The key of an identity could not be found, read or used: in a file, in the system's key store (keychain), or on a
      security module (PKCS#11). Without it this identity cannot log in.
    causes:
      - cause: the program runs under another user than the one who enrolled, and does not see that key store
        check: whoami, for the service and for the one who enrolled
      - cause: the security module is locked, missing or has another slot
        check: pkcs11-tool --list-slots
      - cause: the key was deleted
        check: the identity worked on this machine before
    steps:
      - do: See under which user the program runs, and whether that user can read the key.
        machine: on the client
      - do: If the key is gone, enrol the device again, with a new token.
        command: ziti edge create enrollment ott {.identity} -d 1440 -o {.file|a name for the token file}.jwt
        machine: where you are logged in
