# C SDK errors when loading an identity or renewing its certificate.
version: 1

signatures:
  - id: identity-not-loaded
    title: Tunneler failed to load an identity
    layer: process
    category: clients
    severity: error
    program: edge-tunnel
    operation: load an identity
    when:
      - {func: load_config_file, level: error} # ziti-sdk-c/library/config.c: the path, and why it cannot be read
    texts:
      - 'identity[%s] failed to load: %s' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/ziti-edge-tunnel.c, from 0.12.0
      - 'tls->set_own_cert(tls, pk, c) => %s' # ziti-sdk-c/library/ziti.c
      - 'invalid TLS config: %s' # ziti-sdk-c/library/ziti.c, from 1.1.0
      - failed to load keychain key[%s] # ziti-sdk-c/library/utils.c, from 1.1.0
      - keychain is not supported and config appears to be copied from a system that supports it # ziti-sdk-c/library/utils.c, from 1.6.5
      - identity was in config, but file no longer exists. identifier=%s # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/instance.c, from 1.3.2
      - invalid CA bundle reference[] # ziti-sdk-c/library/ziti.c
      - 'failed to create channel TLS context: %s' # ziti-sdk-c/library/ziti.c, from 1.11.4
      - 'ziti_context_set_options failed: %s' # ziti-tunnel-sdk-c/lib
    capture:
      identity: identity
      ctx: ctx
      path:
        - {field: msg, regex: 'identity\[([^\]]*[/\\][^\]]+)\] failed to load'}
        - {field: msg, regex: identifier=(.+)$}
        - {field: text, regex: 'load_config_file\(\) ([^{].*) - '}
      # chown must not get a path outside the package's directory.
      file: {field: msg, regex: 'identity\[(/opt/openziti/etc/identities/[^/\]]+\.json)\] failed to load'}
    harmless-note: '`file no longer exists` is expected after you remove an identity.'
    meaning: A tunneler cannot intercept or host the services of an identity that is not loaded.
    resolved-meaning: 'The identity was not loaded, so the tunneler ran without its services.'
    causes:
      - id: no-such-file
        cause: The file does not exist.
        headline: 'Identity file {path} does not exist'
        if: {text: [No such file or directory, file no longer exists]}
      - cause: The identity file was deleted or is not readable by the service account.
        check: run `sudo ls -l /opt/openziti/etc/identities`.
      - cause: The file is corrupt, empty or not an identity file.
      - cause: The file is intact, but the key that it refers to cannot be loaded.
      - id: set-own-cert
        cause: The private key does not match the certificate.
        headline: '{subject|Tunneler} cannot load an identity: private key does not match the certificate'
        if: {text: [set_own_cert]}
      - id: keychain
        cause: The private key cannot be loaded from a keychain, for example because another host or user holds it.
        if: {text: [keychain]}
      - id: ca-reference
        cause: The `file://` URL in `id.ca` of the identity file is malformed.
        if: {text: [invalid CA bundle reference]}
      - {id: was-removed, if: {text: [file no longer exists]}}
    steps:
      - repair: Correct `id.ca` in the identity file.
        warning: back up the current file first; it may hold the only copy of the private key.
        for: ca-reference
      - repair: >-
          Correct the path given to `--identity`. If the identity has not been enrolled yet, create the file with
          `ziti-edge-tunnel enroll --jwt <token-file> --identity <path>`.
        for: [no-such-file, not was-removed]
        if: {only-for: [package, macos, windows]}
      - repair: >-
          In the Compose file, mount the identity's volume, or correct `ZITI_IDENTITY_DIR` and `ZITI_IDENTITY_BASENAME`,
          from which the image builds the path. If the identity has not been enrolled yet, set `ZITI_ENROLL_TOKEN`.
        for: [no-such-file, not was-removed]
        if: {only-for: [docker], except-for: [package, macos, windows]}
      - repair: >-
          In the next step, name the identity's Secret in `secret.existingSecretName` or, if it has not been enrolled
          yet, set `zitiEnrollToken`. Remove any `--identity` from `image.args`.
        for: [no-such-file, not was-removed]
        if: {except-for: [package, docker, macos, windows]}
      - case: you still need the identity and have a backup of its file
        repair: Restore the file.
        for: [no-such-file, was-removed]
      - case: you still need the identity and have no backup
        repair: Re-enroll it.
        command: zlog rules show recipe-enroll-identity
        risky: true
        for: [no-such-file, was-removed]
      - repair: Restart the tunneler so that it loads the file.
        warning: restarting drops the connections of every identity on this tunneler.
        for: no-such-file
        if: {only-for: [package, macos, windows]}
      - repair: Replace the container so that it loads the file.
        command: '@recreate ziti-edge-tunnel'
        run-on: the client
        warning: this drops the connections of every identity on this tunneler.
        for: no-such-file
        if: {except-for: [package, macos, windows]}
      - case: the identity file has a `.bak` copy or another backup
        repair: Restore that copy, and restart the tunneler. For another backup, replace the `.bak` path.
        command: |-
          sudo test -s {file|the full path of the identity file}.bak &&
          sudo cp -p --backup=numbered {file|the full path of the identity file}.bak {file|the full path of the identity file} &&
          @restart ziti-edge-tunnel
        run-on: the client
        warning: >-
          keep the numbered backup that this leaves; it may hold the only copy of the private key. Restarting drops all
          connections.
        for: set-own-cert
        risky: true
      - case: otherwise
        recipe: recipe-enroll-identity
        with: {identity: '{.identity}'}
        for: set-own-cert
      - repair: >-
          Enroll the identity again on this host, as the user that runs the tunneler. A keychain key cannot be copied.
        command: zlog rules show recipe-enroll-identity
        for: keychain
      - check: Check the identity file's owner, permissions and size.
        command: '@list-identities'
        expect: a file of several kilobytes that the user `ziti` can read, and possibly a `.bak` copy.
        run-on: the client (Linux package)
        for: not set-own-cert
      - case: the owner or permissions are wrong
        repair: Correct them.
        command: |-
          @give-to-tunneler {file|the full path of the identity file} &&
          @in-identities chmod 0660 {file|the full path of the identity file}
        run-on: the client (Linux package)
        warning: do not delete the file; it may hold the only copy of the private key.
        for: not set-own-cert
        risky: true
      - case: the owner or permissions are wrong
        repair: Restart the tunneler to reload the file.
        command: '@restart ziti-edge-tunnel'
        run-on: the client (Linux package)
        warning: restarting drops the connections of every identity on this tunneler.
        for: not set-own-cert
      - case: the file is corrupt and has a `.bak` copy
        repair: Restore that copy.
        command: |-
          sudo test -s {file|the full path of the identity file}.bak &&
          @stop ziti-edge-tunnel &&
          sudo cp -pn {file|the full path of the identity file} {file|the full path of the identity file}.damaged &&
          sudo cp -p {file|the full path of the identity file}.bak {file|the full path of the identity file};
          @start ziti-edge-tunnel
        run-on: the client (Linux package)
        warning: >-
          this restarts the tunneler and drops every identity's connections. A copy that predates the last certificate
          renewal will fail to authenticate.
        for: not set-own-cert
      - case: the file is corrupt or no identity, and has no backup
        recipe: recipe-enroll-identity
        with: {identity: '{.identity}'}
        for: not set-own-cert
      - case: otherwise
        repair: >-
          Restore access to the key that `id.key` names, such as a PKCS#11 token, and restart the tunneler. The
          error just before has the reason.
        warning: restarting drops the connections of every identity on this tunneler.
        for: not set-own-cert
      - repair: Restart the tunneler to reload the file.
        command: '@restart ziti-edge-tunnel'
        run-on: the client (Linux package)
        warning: restarting drops the connections of every identity on this tunneler.
        for: ca-reference
      - confirm: Confirm that the identity has its services.
        command: '@tunneler tunnel_status'
        expect: a `Services` list under the identity.
        run-on: the client
    samples:
      match:
        - '(77)[        0.007]   ERROR ziti-sdk:config.c:37 load_config_file() /var/lib/ziti/gw.json - no such file or directory'
        - '(77)[        0.020]   ERROR ziti-sdk:ziti.c:563 ziti_start_internal() ztx[1] failed to create channel TLS context: configuration is invalid'
      no-match:
        - '(77)[        0.007]   DEBUG ziti-sdk:config.c:69 ziti_load_config() trying to load config from file[/var/lib/ziti/gw.json]'

  - id: client-certificate-not-renewed
    title: Client failed to renew its certificate
    category: clients
    severity: warning
    program: sdk-c
    operation: renew a certificate
    texts:
      - 'failed to extend identity certificate: %s' # ziti-sdk-c/library/ziti.c, from 1.5.0
      - 'failed to verify extended identity certificate: %s' # ziti-sdk-c/library/ziti.c, from 1.5.0
      - extended certificate did not match key # ziti-sdk-c/library/ziti.c, from 1.5.0
      - failed to parse new certificate # ziti-sdk-c/library/ziti.c, from 1.5.0
      - identity certificate needs to be renewed but application is not handling ZitiConfigEvent # ziti-sdk-c/library/ziti.c, from 1.5.0
      - 'error response returned when attempting to extend authenticator: %s %s: %s, calling cb' # ziti-sdk-c/library/authenticators.c, until 1.20.1
      - 'error response returned when attempting to verify extended authenticator: %s %s: %s' # ziti-sdk-c/library/authenticators.c, until 1.20.1
    capture: [ctx]
    harmless-note: One failure is harmless if `{quote:client-renewed}` appears after a later authentication.
    retried: {limit: 24h, once: true}
    meaning: >-
      The tunneler renews 30 days before expiry or at the controller's request, and this attempt failed. The identity
      is locked out if the certificate expires first.
    causes:
      - cause: The controller rejected the request or did not respond. The client retries when it next authenticates.
        if: {not-text: [failed to parse new certificate]}
      - id: not-handling-ziti
        cause: The application does not handle `ZitiConfigEvent`, so it cannot save a new certificate.
        if: {text: [not handling ZitiConfigEvent]}
      - id: did-not-match
        cause: The controller has already switched to the new certificate, which the client could not load.
        if: {text: [did not match key]}
      - {id: not-parsed, if: {text: [failed to parse new certificate]}}
    steps:
      - {recipe: recipe-issue-token, with: {identity: '{.identity,node.identity}'}, for: did-not-match}
      - repair: Enroll with it under a new file name; the controller no longer accepts the old certificate.
        for: did-not-match
      - repair: Update the application to handle `ZitiConfigEvent` and save the configuration that it receives.
        for: not-handling-ziti
      - repair: Fix the error at the end of the message. The controller logs only unexpected errors, not rejections.
        for: not not-handling-ziti or not-parsed
      - case: the certificate is still valid
        repair: Turn the identity off and on to retry the renewal.
        command: |-
          @tunneler on_off_identity -i {.file,.identity-file|the full path of the identity file} -o f &&
          @tunneler on_off_identity -i {.file,.identity-file|the full path of the identity file} -o t
        run-on: the client (with sudo on Linux)
        warning: >-
          this drops all of the identity's connections, and the user must repeat any MFA or browser login. With an
          expired certificate, the identity may be locked out.
      - case: the certificate has expired and authentication fails
        recipe: recipe-renew-identity
        with: {identity: '{.identity,node.identity}'}
      - confirm: Confirm that the identity file has a new certificate.
        command: sudo jq -r '.id.cert | ltrimstr("pem:")' {.file|the full path of the identity file} | openssl x509 -noout -enddate
        expect: a date more than 30 days away.
        run-on: the client

  - id: client-ca-bundle-not-updated
    title: Client could not update its CA bundle
    category: clients
    severity: warning
    program: sdk-c
    operation: call the controller's API
    texts:
      - failed to parse updated CA bundle # ziti-sdk-c/library/ziti.c
      - failed to format new CA bundle # ziti-sdk-c/library/ziti.c
      - failed to create TLS context with updated CA bundle # ziti-sdk-c/library/ziti.c
      - failed to apply updated CA bundle # ziti-sdk-c/library/ziti.c, from 1.20.0
    capture: [ctx]
    retried: {limit: 24h, once: true}
    meaning: >-
      The client keeps its current CA bundle and tries again when it next authenticates. Until then, it does not trust
      a newly added CA.
    steps:
      - check: Request the CA bundle from the controller's address.
        command: '@curl -k -m 10 https://{.host}:{.port}/.well-known/est/cacerts'
        expect: a long base64 string. A web page or an error means that the request did not reach the controller.
        run-on: the client
      - repair: If another server responds, route the address directly to the controller.
      - confirm: Confirm that the client no longer logs this error when it next authenticates.
    samples:
      match: ['(77)[        1.250]   ERROR ziti-sdk:ziti.c:1792 ca_bundle_cb() ztx[1] failed to parse updated CA bundle']

  - id: client-ca-bundle-missing
    title: Identity file has no CA bundle
    category: clients
    severity: info
    program: sdk-c
    operation: load an identity
    texts:
      - config is missing CA bundle # ziti-sdk-c/library/ziti.c
    meaning: The identity has no `id.ca`. The client fetches the network's CA bundle after it authenticates.
    samples:
      match: ['(77)[        0.020]    WARN ziti-sdk:ziti.c:2099 ziti_context_init() config is missing CA bundle']

  - id: identity-file-not-saved
    title: Tunneler could not save an updated identity file
    category: clients
    severity: error
    program: edge-tunnel
    operation: renew a certificate
    texts:
      - {text: 'failed to update config file[%s]: %s(%s)', values: [file]} # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/config-utils.c, from 1.3.0
    capture: [identity, file]
    meaning: >-
      If the certificate was just renewed, the only valid copy is in memory, and a restart will lock the identity out.
    causes:
      - cause: The service account lacks write permission on the file or its directory.
        check: run `ls -ld /opt/openziti/etc/identities`.
      - cause: The container's volume is read-only.
      - cause: The disk is full.
        check: run `df -h`.
      - {id: not-parsed, if: {text: [failed to parse existing config]}}
    steps:
      - check: Check permissions and free disk space. Do not restart the tunneler yet.
        command: '@inspect-identities'
        expect: write access for the user that runs the process, and a file system below 100%.
        run-on: the client (Linux package)
      - repair: Free disk space if needed, and restore the tunneler's ownership of the identity files.
        command: sudo sh -c 'cd /opt/openziti/etc/identities && chown root:ziti . && chmod 0770 . && chown ziti:ziti *.json && chmod 0660 *.json'
        run-on: the client (Linux package)
        risky: true
      - repair: If the identity file is missing or corrupt, restore its `.bak` copy.
        command: '@change-file'
        warning: back up the current file first; it may hold the only copy of the private key.
        for: not-parsed
      - case: the tunneler has not restarted since the error
        repair: >-
          Request another certificate renewal (controller and CLI 1.6.2 and later). `ziti edge list authenticators`
          shows the ID.
        command: ziti edge update authenticator cert {.id|the ID of the authenticator} --request-extend
      - case: the tunneler has not restarted since the error
        repair: Turn the identity off and on so that it renews and saves the certificate.
        command: |-
          @tunneler on_off_identity -i {.file,.identity-file|the full path of the identity file} -o f &&
          @tunneler on_off_identity -i {.file,.identity-file|the full path of the identity file} -o t
        run-on: the client (with sudo on Linux)
        warning: >-
          do not restart the tunneler instead; the only valid certificate is in its memory. Toggling drops the
          identity's connections, and the user must repeat any MFA or browser login.
      - case: a restart has already locked the identity out
        recipe: recipe-renew-identity
        with: {identity: '{.identity,node.identity}'}
      - confirm: Before any restart, confirm that the identity file was saved.
        command: '@in-identities ls -l {.file|the full path of the identity file}'
        expect: a new modification time.
        run-on: the client (Linux package)
    see-also: >-
      The startup scripts warn about this with `not writable so it cannot be renewed` or `renewals and updates will
      NOT be preserved`.

  - id: client-session-certificate-failed
    title: Client could not obtain an API session certificate
    category: clients
    severity: warning
    program: sdk-c
    operation: authenticate
    texts:
      - 'failed to create session cert: %s/%s' # ziti-sdk-c/library/session_certs.c, from 0.34.0
      - failed to generate key for session cert # ziti-sdk-c/library/session_certs.c, from 1.11.7
      - failed to set session cert # ziti-sdk-c/library/session_certs.c, from 0.34.0
      - current session cert already expired # ziti-sdk-c/library/session_certs.c, from 1.11.4
      - failed to parse supplied session cert # ziti-sdk-c/library/ziti.c
      - failed to generate CSR for session cert # ziti-sdk-c/library/ziti.c
      - not requesting session cert, auth_state is %s # ziti-sdk-c/library/session_certs.c
      - 'the request for a session certificate failed: %s %s [%s]' # ziti-sdk-c/library/legacy_auth.c, from 1.25.0
      - failed to generate the key or the CSR for the session certificate # ziti-sdk-c/library/legacy_auth.c, from 1.25.0
    capture: [ctx]
    retried: {limit: 10m, once: true}
    meaning: >-
      An identity without its own certificate needs a short-lived one to connect to edge routers. After a failed
      request, it can connect only while an earlier one is valid.
    causes:
      - cause: The controller rejected the request or did not respond.
        if: {not-text: [failed to generate, failed to set, failed to parse, not requesting]}
      - cause: The client was not fully authenticated, so it sent no request.
        if: {text: [not requesting session cert]}
      - cause: The client could not generate a key or CSR, so it sent no request.
        if: {text: [failed to generate]}
      - cause: The controller issued a certificate, which the client could not load.
        if: {text: [failed to set session cert, failed to parse supplied]}
      - {id: local-failure, if: {text: [failed to generate, failed to set, failed to parse, not requesting]}}
    steps:
      - repair: If the controller does not respond, restore the client's connection to it.
        for: not local-failure
      - repair: Turn the identity off and on to request a new certificate.
        command: '@tunneler on_off_identity -i {.file,.identity-file|the full path of the identity file} -o f && @tunneler on_off_identity -i {.file,.identity-file|the full path of the identity file} -o t'
        run-on: the client (with sudo on Linux)
        warning: this drops all of the identity's connections, and the user must repeat any MFA or browser login.
      - confirm: Confirm the fix by opening a new connection to one of the identity's services.
    see-also: '`is not fully authenticated (auth_state[…]), delaying re-connect` follows for each router.'

  - id: tunneler-identity-cannot-be-renewed
    title: Identity file is not writable or not persistent
    category: clients
    severity: warning
    program: edge-tunnel
    operation: load an identity
    texts:
      - 'WARN: identity file ''%s'' is not writable so it cannot be renewed' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/package/systemd/ziti-edge-tunnel.sh.in, from 1.6.0
      - 'WARN: identity directory ''%s'' is not writable so identities cannot be added via IPC' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/package/systemd/ziti-edge-tunnel.sh.in
      - {text: 'WARN: %s is not a mounted volume; identity renewals and updates will NOT be preserved across container restarts', values: [dir]} # ziti-tunnel-sdk-c/docker/docker-entrypoint.sh, from 1.6.0
      - {text: 'WARN: %s is not writable; identity renewals and updates will NOT be preserved across container restarts', values: [dir]} # ziti-tunnel-sdk-c/docker/docker-entrypoint.sh, from 1.6.0
    capture: [file]
    harmless-note: This is harmless in a short-lived container.
    meaning: >-
      In 1.5 and later, the tunneler renews its certificate 30 days before expiry. If it cannot save the new one, the
      next restart locks the identity out. Without a volume, removing the container also destroys the identity.
    causes:
      - cause: The service account lacks write permission on the file or its directory.
        check: run `sudo ls -la /opt/openziti/etc/identities`.
        if: {not-text: [not a mounted volume]}
      - cause: The container has no volume or a read-only one.
        check: run `docker inspect <container>`.
        if: {not-text: [cannot be renewed, added via IPC]}
      - {id: container, if: {text: [across container restarts]}}
    steps:
      - check: Check who owns the identity directory and files.
        command: '@inspect-identities'
        expect: write access for the user `ziti`, to the directory and to each `.json` file.
        run-on: the client (Linux package)
        for: not container
      - repair: If the tunneler's user cannot write them, restore its ownership of the directory and files.
        command: sudo sh -c 'cd /opt/openziti/etc/identities && chown root:ziti . && chmod 0770 . && chown ziti:ziti *.json && chmod 0660 *.json'
        run-on: the client (Linux package)
        for: not container
        risky: true
      - repair: Copy the identity out of the container.
        command: docker cp {.container}:{.dir|the identity directory, by default /ziti-edge-tunnel} .
        run-on: the container host
        for: container
        warning: do not remove or replace the container until this is done; it may hold the only copy of the identity.
        if: {only-for: [package, docker, macos, windows]}
      - repair: >-
          Put the copy in a writable volume, stop the old container, and start a new one with that volume and your
          existing options.
        command: docker run -v {.volume}:{.dir|the identity directory, by default /ziti-edge-tunnel} {.image}
        run-on: the container host
        for: container
        warning: replacing the container drops its connections.
        if: {only-for: [package, docker, macos, windows]}
      - repair: >-
          Move the identity from its read-only Secret to the chart's volume. Save it as identity.json, and give the
          release that file. Charts before ziti-host 1.1.0 and ziti-edge-tunnel 1.2.0 have no volume.
        command: '@set-values ziti-edge-tunnel --set secret.existingSecretName= --set-file zitiIdentity=identity.json'
        run-on: the affected host
        for: container
        warning: replacing the pod drops its connections. Keep the Secret until the new pod works.
        if: {except-for: [package, docker, macos, windows]}
      - confirm: Confirm that the next startup no longer logs this warning.
    see-also: The problem is urgent once the tunneler logs `failed to update config file`.

  - id: client-signer-skipped
    title: Client skipped an external JWT signer
    category: clients
    severity: info
    program: sdk-c
    operation: authenticate with an identity provider
    texts:
      - 'ext signer[%s] cannot be used: provider_url and client_id are required' # ziti-sdk-c/library/ziti.c, from 1.3.3
    capture: [ctx, signer]
    meaning: >-
      The signer has no `externalAuthUrl` or `clientId`, so it cannot be used for browser login. This is expected for
      signers used only by applications.

  - id: client-key-trouble
    title: Client cannot use its private key
    category: clients
    severity: error
    program: sdk-c
    operation: load an identity
    texts:
      - 'failed to load key: %s/%s' # tlsuv/src/openssl/keys.c
      - failed to load public key from keychain # tlsuv/src/openssl/keys.c
      - 'failed to set EC pubkey for key id[%s] label[%s]: %s/%s' # tlsuv/src/openssl/keys.c
      - 'failed to sign data: %s' # tlsuv/src/apple/keychain.c
      - failed to sign digest %s/%s # tlsuv/src/openssl/keys.c, until tlsuv 0.42.4
      - failed to load private key[%s] # ziti-sdk-c/library/ziti_enroll.c, older releases
      - 'failed to load key[%s]: %s' # tlsuv/src/apple/keychain.c
      - 'failed to find key[%s] in any provider' # tlsuv/src/win32crypto/keys.c
      - 'failed to initialize Windows keychain: %s' # tlsuv/src/win32/win32_keychain.c
      - 'failed to retrieve public key: %s' # tlsuv/src/apple/keychain.c
      - 'failed to sign: %s' # tlsuv/src/win32_keychain.c
    meaning: The key could not be loaded or used for signing, so the identity cannot enroll or authenticate.
    causes:
      - cause: The client runs as a different user from the one who enrolled it, and cannot access that user's keychain.
        check: compare the service account with the enrolling user.
      - cause: The key file is missing, unreadable or not a PEM private key.
        if: {text: ['failed to load key:', failed to load private key]}
      - cause: The key was deleted.
        check: the identity previously worked on this host.
      - id: tpm-size
        cause: This TPM cannot sign with the key, a known problem on some Windows hosts (openziti/desktop-edge-win#821).
        if: {text: ['TPM 2.0: Structure is wrong size']}
    steps:
      - repair: Enroll the identity again, with a new JWT and without the key store.
        warning: the private key is then stored in the identity file, and anyone who copies it can use the identity.
        for: tpm-size
        risky: true
      - check: Check that the user running the client can access the key.
        run-on: the client
      - case: it cannot
        repair: Run the client as the user who enrolled it, or grant read access to the key file.
        risky: true
      - {case: the key is lost, recipe: recipe-enroll-identity, with: {identity: '{.identity,node.identity}'}, risky: true}

  - id: client-key-not-created
    title: Client could not create a private key
    category: clients
    severity: error
    program: sdk-c
    operation: enroll an identity
    texts:
      - 'failed to generate key pair mech[%s], keytype[%s], size[%s]: %s/%s' # tlsuv/src/p11.c
      - key[%s] already exists # tlsuv/src/apple/keychain.c
      - pkcs11 key generation is not supported by TLS driver[%s] # ziti-sdk-c/library/utils.c
      - 'failed to generate key[%s]: %s' # tlsuv/src/win32crypto/keys.c
      - 'failed to open a supported key storage provider' # tlsuv/src/win32crypto/keys.c
      - 'failed to open supported provider: %s' # tlsuv/src/win32crypto/keys.c
      - did not find suitable key generation mechanism # tlsuv/src/p11.c
      - enroll_key_cb failed to provide private key # ziti-sdk-c/library/external_auth.c
      - failed to load private key from enroll_key_cb # ziti-sdk-c/library/external_auth.c
      - failed to generate CSR for enrollToCert # ziti-sdk-c/library/external_auth.c
      - failed to generate private key for enrollToCert # ziti-sdk-c/library/external_auth.c
      - 'failed to load or generate pkcs11 key: %s' # ziti-sdk-c/library/ziti_enroll.c
      - unsupported EC key size[2048] # tlsuv/src/openssl/keys.c
    harmless-note: '`already exists` is expected when an identity is re-enrolled; the client reuses its key.'
    harmless:
      - {when: {msg: '] already exists'}}
    meaning: The client could not obtain a key, or generate a CSR for it, so enrollment stopped.
    causes:
      - cause: The keychain, TPM or PKCS#11 token is locked or unavailable, or does not support the key type.
        if: {not-text: [enroll_key_cb, already exists, not supported by TLS driver]}
      - id: callback
        cause: The application's `enroll_key_cb` callback returned no usable key.
        if: {text: [enroll_key_cb]}
      - cause: A key with that name already exists.
        if: {text: [already exists]}
      - id: unsupported
        cause: This build's TLS library cannot generate PKCS#11 keys.
        if: {text: [not supported by TLS driver]}
      - id: windows-key-store
        cause: The key store cannot hold the key, a known problem on some Windows hosts (openziti/desktop-edge-win#852).
        if: {text: ['unsupported EC key size[2048]', ']: The parameter is incorrect']}
    steps:
      - repair: >-
          Upgrade Desktop Edge to 2.7.1.7 or later, and add the identity again. These versions enroll without the key
          store.
        warning: the private key is then stored in the identity file, and anyone who copies it can use the identity.
        for: windows-key-store
        if: {only-for: [package, macos, windows]}
      - repair: Update the image, remove any `--use-keychain` or `--key` option, and enroll again.
        warning: the private key is then stored in the identity file, and anyone who copies it can use the identity.
        for: windows-key-store
        if: {except-for: [package, macos, windows]}
      - repair: Fix the application's `enroll_key_cb` so that it returns a private key, and enroll again.
        for: callback
      - repair: Generate the key on the token with `pkcs11-tool`, and enroll again.
        for: unsupported
      - repair: Unlock the keychain or token for the user that runs the client, and enroll again.
        run-on: the client
      - repair: If that fails, enroll without the keychain or token.
        warning: the private key is then stored in the identity file, and anyone who copies it can use the identity.
    samples:
      match:
        - '(77)[        1.000]   ERROR tlsuv:keys.c:573 unsupported EC key size[2048]'
        - '(77)[        1.250]   ERROR tlsuv:keys.c:493 failed to open a supported key storage provider'
      no-match: ['(77)[        1.000]   ERROR tlsuv:keys.c:573 unsupported EC key size[224]']

  - id: client-key-not-removed
    title: Client could not delete a key from the keychain
    category: clients
    severity: info
    program: sdk-c
    texts:
      - 'failed to delete key[%s]: %s' # tlsuv/src/win32/win32_keychain.c
      - failed to remove keychain key for identity %s # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/instance.c
      - 'failed to open key[%s]: %s' # tlsuv/src/win32/win32_keychain.c
    meaning: The key of a removed identity may remain in the keychain. Other identities are unaffected.
    samples:
      match: ['(77)[      120.250]    WARN ziti-edge-tunnel:instance.c:874 delete_identity_from_instance() failed to remove keychain key for identity /ids/laptop.json']
