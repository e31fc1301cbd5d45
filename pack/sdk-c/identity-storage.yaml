# C SDK errors in key storage, identity files and external authentication.
version: 1

signatures:
  - id: client-login-impossible
    title: Client has no credentials to authenticate with
    resolved-headline: '{subject|The client} had no credentials to authenticate with for {duration}'
    category: clients
    severity: error
    program: sdk-c
    operation: authenticate
    texts:
      - no primary x509 or JWT credentials available for authentication # ziti-sdk-c/library/legacy_auth.c
    meaning: >-
      The identity had neither a certificate nor a valid external JWT. Such an identity gets its services only after the
      user logs in.
    resolved-meaning: >-
      The identity had neither a certificate nor a valid external JWT, so it received no services until it could
      authenticate.
    causes:
      - cause: The browser login was never completed, or its token expired.
      - cause: The identity was added by controller URL, so it always requires a browser login.
    steps:
      - recipe: recipe-log-in-externally
      - prevent: Log in as soon as the client asks. If it must run unattended, give it an identity with a certificate.
        for: resolved
      - confirm: Confirm the fix by opening a new connection to one of the identity's services.

  - id: client-external-token-expired
    title: Client's identity provider token has expired
    resolved-headline: '{subject|The client} had an expired identity provider token for {duration}'
    category: clients
    severity: warning
    program: sdk-c
    operation: authenticate with an identity provider
    texts:
      - 'external JWT[%s] is expired: skipped' # ziti-sdk-c/library/ziti.c
      - dropping expired token iss[%s] # ziti-sdk-c/library/oidc.c
    meaning: The client no longer sends this token. Requests fail if its auth policy requires the token.
    resolved-meaning: The client stopped sending the token, so any request that required it failed.
    steps:
      - recipe: recipe-log-in-externally
      - confirm: Confirm the fix by opening a new connection to one of the identity's services.
    samples:
      match:
        - '(7)[       12.000]    WARN ziti-sdk:ziti.c:417 ztx_set_fully_authenticated() ztx[0] external JWT[https://idp.example.com] is expired: skipped'

  - id: client-login-provider-refused
    title: Client rejected the selected identity provider
    category: clients
    severity: error
    program: sdk-c
    operation: authenticate with an identity provider
    texts:
      - {text: invalid provider, file: ziti_tunnel_ctrl.c} # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_tunnel_ctrl.c
      - OIDC is already configured # ziti-sdk-c/library/ziti.c, until 1.2
    meaning: The browser login did not start.
    causes:
      - cause: A provider was already selected, and this client version cannot select one again.
        check: '`OIDC is already configured` precedes `invalid provider`.'
        confirmed-by: [OIDC is already configured]
      - cause: The provider name is wrong, or its signer has no `externalAuthUrl` or `clientId`.
        check: run `ziti edge list ext-jwt-signers`.
    steps:
      - repair: Turn the identity off and on, then log in again.
        command: |-
          @tunneler on_off_identity -i {.file,.identity-file|the full path of the identity file} -o f &&
          @tunneler on_off_identity -i {.file,.identity-file|the full path of the identity file} -o t
        run-on: the client
        warning: this drops its connections, including SSH over it, and the user must repeat any MFA or browser login.
      - check: If that fails, compare the provider name with the external JWT signers.
        command: ziti edge list ext-jwt-signers
        expect: a signer with exactly the name that you selected. Otherwise, log in with one that is listed.
      - confirm: Confirm the fix by opening a new connection to one of the identity's services.

  - id: client-identity-not-saved
    title: Client cannot save its identity file
    category: clients
    severity: error
    program: sdk-c
    operation: load an identity
    texts:
      - failed to persist updated ziti config to # ziti-sdk-c/programs/ziti-prox-c/proxy.c
      - 'failed to open %s for writing: %s' # ziti-sdk-c/programs/ziti-prox-c/proxy.c
      - failed to parse config file[%s] # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/config-utils.c
    capture:
      error: error
      path: [{field: msg, regex: 'ziti config to (.+)$'}, {field: msg, regex: 'failed to open (.+)\.tmp for writing'}]
    meaning: >-
      A renewed certificate or updated controller list is held only in memory. After a restart, the client reverts to
      the old file, whose certificate may no longer be valid.
    causes:
      - cause: The file or directory is mounted read-only, as Kubernetes secrets are.
      - cause: Another user owns the file.
        check: run `ls -l` on the file.
      - cause: The disk is full.
        check: run `df -h`.
      - id: failed-parse
        cause: The existing file is missing, unreadable or corrupt, so the tunneler cannot update it.
        if: {text: [failed to parse]}
    steps:
      - repair: >-
          Make the identity file readable by the tunneler or, if it is missing or corrupt, restore its `.bak` copy.
        command: '@change-file'
        warning: >-
          do not restart the tunneler until it logs `updated config file`; a renewed certificate exists only in
          memory.
        for: failed-parse
      - check: Check the file's owner, permissions and free disk space. Do not restart the client yet.
        command: '@in-identities ls -l {path|the identity file}; @in-identities df -h {path|the identity file}'
        expect: write access for the user that runs the process, and a file system below 100%.
        run-on: the client
      - repair: Make the file and its directory writable by the client, or free disk space.
        command: '@change-file'
        warning: do not restart the client until the file is saved; a renewed certificate exists only in memory.
      - confirm: Before any restart, confirm that the identity file was saved.
        command: ls -l {path|the identity file}
        expect: >-
          a modification time after the last error. The client does not retry, but saves the file when the identity's
          configuration next changes.
        run-on: the client

  - id: client-identity-updates-disabled
    title: ziti-prox-c will not update its identity file
    category: clients
    severity: warning
    program: sdk-c
    operation: load an identity
    texts:
      - identity configuration is not writable, not subscribing to config events # ziti-sdk-c/programs/ziti-prox-c/proxy.c
    meaning: The proxy could not access its identity file at startup, so it does not renew or save the identity.
    steps:
      - repair: Give the proxy the path of an identity file that its user can write.
      - repair: Restart the proxy.
        warning: restarting drops the proxy's connections.
      - confirm: Confirm that the next startup no longer logs this warning.
    samples:
      match:
        - '(77)[        1.250]    WARN ziti-prox-c:proxy.c:955 run_proxy() identity configuration is not writable, not subscribing to config events'

  - id: client-key-in-hardware-not-found
    title: Client cannot use its hardware-backed private key
    category: clients
    severity: error
    program: sdk-c
    operation: load an identity
    texts:
      - 'key not found with following attributes: id[%s] label[%s]' # tlsuv/src/p11.c
      - cannot query private without id or label # tlsuv/src/p11.c
      - {text: 'failed to init pkcs#11 token driver[%s] slot[%s]: %s/%s', values: [driver]} # tlsuv/src/openssl/keys.c
      - {text: 'failed to init pkcs#11 token driver[%s] slot[%s]: %s', values: [driver]} # tlsuv/src/openssl/keys.c
      - 'failed to init sign op: %s' # tlsuv/src/p11.c
      - 'failed to perform sign op: %s' # tlsuv/src/p11.c
      - 'failed to load EC parameters for key id[%s] label[%s]: %s/%s' # tlsuv/src/openssl/keys.c
      - 'failed to load EC point for key id[%s] label[%s]: %s/%s' # tlsuv/src/openssl/keys.c
      - 'failed to load pkcs#11 key id[%s] label[%s]: %s/%s' # tlsuv/src/openssl/keys.c
      - 'failed to load pkcs#11 key id[%s] label[%s]: %s' # tlsuv/src/openssl/keys.c
      - 'failed to set EC parameters for key id[%s] label[%s]: %s/%s' # tlsuv/src/openssl/keys.c
      - 'unsupported pkcs11 key type: %s' # tlsuv/src/openssl/keys.c
      - invalid pkcs11 key URI, `pkcs11:///C:/...` format expected # ziti-sdk-c/library/utils.c
      - 'failed to login to pkcs#11 token: %s' # tlsuv/src/p11.c
    capture: [error]
    harmless-note: '`key not found` is expected during an enrollment that goes on to generate the key.'
    meaning: The client cannot open its PKCS#11 token, find the key on it or sign with that key.
    causes:
      - cause: The token is unplugged, or a different one is inserted.
      - cause: The `pkcs11://` key URI has the wrong driver, slot, PIN, ID or label.
      - cause: The key was deleted, or is neither an RSA nor an EC key.
      - id: uri-invalid
        cause: The key URI is malformed or incomplete.
        if: {text: [invalid pkcs11 key URI, without id or label]}
    steps:
      - repair: >-
          Correct the `pkcs11://` URI in the identity file or the `--key` option. It needs an `id` or a `label` and, on
          Windows, the form `pkcs11:///C:/...`.
        command: '@change-file'
        warning: a wrong PIN in the URI can lock the token, because every start retries it.
        for: uri-invalid
      - check: >-
          Check that the token is connected and contains the key. Use {driver|the driver in the key URI} only if you
          installed it, because this command runs its code.
        command: pkcs11-tool --module {.module|the PKCS11 driver library} --login --list-objects
        run-on: the client
        warning: repeated attempts with a wrong PIN can lock the token.
      - case: the key is there
        repair: Correct the `pkcs11://` URI in the identity file or the `--key` option.
        command: '@change-file'
        warning: a wrong PIN in the URI can lock the token, because every start retries it.
      - case: the key is no longer on the token
        repair: Re-enroll the device with a new enrollment token.
        command: zlog rules show recipe-enroll-identity
        run-on: the client
        risky: true

  - id: client-address-of-no-service
    same-as: client-address-without-service
    severity: error
    title: No service matches the dialed address
    program: sdk-c
    operation: dial a service
    texts:
      - no service for address[tcp:%s:%s] # ziti-sdk-c/library/ziti_src.c
      - no service found for HTTP CONNECT to %s # ziti-sdk-c/programs/ziti-prox-c/http_proxy.c

  - id: tunneler-diverter-missing
    title: 'Tunneler exited: diverter binary or interface not found'
    category: clients
    severity: critical
    program: edge-tunnel
    operation: start a tunneler
    texts:
      - Diverter binary not found # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/linux/diverter.c
      - No valid diverter interfaces found # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/linux/diverter.c
    meaning: The `--diverter` and `--diverter-fw` options require zfw and a valid network interface name.
    steps:
      - check: Check that zfw is installed, and list the interfaces.
        command: ls /opt/openziti/bin/zfw; ip -br link
        expect: the file's path, and the diverter's interface among those listed.
        run-on: the client
      - repair: >-
          Install zfw or correct the interface name. If you do not need the diverter, remove `--diverter` or
          `ZITI_DIVERTER`.
        command: '@change-unit'
        run-on: the client

  - id: tunneler-upstream-dns-not-opened
    title: Tunneler cannot forward DNS queries upstream
    category: clients
    severity: warning
    program: edge-tunnel
    operation: resolve DNS names
    texts:
      - 'failed to bind upstream socket to IPv4 address: %s' # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_dns.c
    capture: [error]
    meaning: >-
      The upstream DNS socket could not be bound. Service names still resolve, but other queries sent to the tunneler
      fail.
    steps:
      - recipe: inner-error
      - repair: Restart the tunneler, which opens the socket again.
        command: '@restart ziti-edge-tunnel'
        run-on: the client
        warning: restarting drops all connections through the tunneler.
      - confirm: >-
          Confirm that a hostname outside OpenZiti resolves through the tunneler, whose nameserver is 100.64.0.2 by
          default.
        command: nslookup {.other-name|a hostname outside OpenZiti} {.nameserver|the nameserver of the tunneler}
        expect: an address, rather than a timeout or REFUSED.
        run-on: the client

  - id: posture-data-not-at-router
    title: Router has no posture data for the client
    category: clients
    severity: error
    operation: dial a service
    texts:
      - posture state was nil, no posture data has been sent # router/posture/errors.go
    unless: [{text: router does not have dial access}]
    capture: [identityId, serviceId]
    harmless-note: This is expected for a few seconds after the client connects to the router.
    retried: {}
    meaning: >-
      In 2.0 and later, routers evaluate posture checks themselves. This router never received the client's posture
      data, so it denies access even if the device complies.
    causes:
      - cause: The client version does not send posture data to routers, or sent it before connecting to this one.
        check: run `ziti-edge-tunnel version`.
      - cause: >-
          The policy requires MFA, and the router restarted after the client sent its posture data
          (openziti/ziti#4375, fixed in 2.0.9).
    steps:
      - repair: Restart the client so that it resends its posture data.
        command: '@restart ziti-edge-tunnel'
        run-on: the client (Linux package)
        warning: restarting drops all connections through the tunneler.
      - repair: If the error persists, upgrade the client and then the router to their latest releases.
      - check: If the error remains, check whether your security policy allows access without this posture check.
      - repair: >-
          If it does, remove the posture check from the service policy, and restore it once the client sends its
          posture data.
        warning: this admits devices that would fail the check.
        risky: true
    references: [https://github.com/openziti/ziti-sdk-c/issues/1147]

  - id: posture-check-not-passed
    title: Device failed a posture check
    category: clients
    severity: error
    operation: dial a service
    texts:
      - 'posture check %s failed due to error(s): %s' # router/posture/errors.go, from 2.0
    capture: [identityId, serviceId]
    meaning: A policy grants the identity access, but one of its posture checks fails.
    resolved-meaning: A policy granted the identity access, but one of its posture checks failed.
    causes:
      - id: mfa-never-been
        cause: The router has no current record of an MFA code, as happens after a timeout or a router restart.
        if: {text: [MFA has never been passed, last MFA check exceeded, MFA not resupplied]}
      - cause: The required process is not running, or runs from a different path.
        if: {text: [no matching process, reported as not running, the process path, paths do not match]}
      - cause: The required executable was updated, so its hash or signer no longer matches.
        if: {text: [hash is not valid, valid signer not found]}
      - cause: The device's MAC address, operating system or OS version is not on the allowed list.
        if: {text: [none of the given values]}
      - cause: The device's domain is not on the allowed list.
        if: {text: [the values were not equal]}
    steps:
      - repair: >-
          Enter a new MFA code in the desktop client or with the CLI. If there is no prompt, turn the identity off and
          on.
        command: '@tunneler submit_mfa -i {.file,.identity-file|the full path of the identity file} -c {.code|the current TOTP code}'
        run-on: the client
        for: mfa-never-been
      - check: Look up the requirements of the posture check named in the message.
        command: ziti edge list posture-checks 'true limit none'
      - case: the check is outdated, and should accept this device as it is
        repair: Add its reported value (`given`) to the posture check.
        warning: >-
          this admits every device that reports the same value. The CLI replaces the whole list, so repeat the
          existing values, or other devices lose access.
        for: not mfa-never-been
        risky: true
      - case: otherwise
        repair: >-
          Bring the device into compliance, for example by starting the required process or updating the operating
          system.

  - id: client-second-factor-not-asked
    title: MFA code was submitted with no authentication in progress
    category: clients
    severity: warning
    program: sdk-c
    operation: complete MFA
    texts:
      - no auth request in progress # ziti-sdk-c/library/oidc.c
    harmless-note: This is expected when an authenticated identity verifies a new MFA enrollment.
    retried: {once: true}
    meaning: >-
      The client sent the code to the controller as an MFA enrollment verification. That does not satisfy an MFA
      posture check, so a service that needs one stays blocked.
    causes:
      - cause: Authentication had already completed or timed out when the code was entered.
      - cause: Before C SDK 1.21.0, a client cannot forward a code requested by a posture check (openziti/ziti-sdk-c#1087).
    steps:
      - repair: Turn the identity off and on, and enter a code when prompted.
        command: |-
          @tunneler on_off_identity -i {.file,.identity-file|the full path of the identity file} -o f &&
          @tunneler on_off_identity -i {.file,.identity-file|the full path of the identity file} -o t
        run-on: the client
        warning: this drops its connections, including SSH over it, and the user must repeat any MFA or browser login.
      - prevent: If the prompt keeps returning, upgrade the client.
        run-on: the client
      - confirm: Confirm the fix by connecting from this device to a service that has a posture check.

  - id: client-address-malformed
    title: Client cannot parse a hostname or URL
    category: clients
    severity: error
    program: sdk-c
    texts:
      - 'invalid address host[%s]' # ziti-sdk-c/library/ziti.c
      - 'URL[%s] is invalid' # ziti-sdk-c/library/ziti_enroll.c
      - 'failed to parse controller URL(%s)' # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_tunnel_ctrl.c
      - 'invalid hostname[%s]' # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_dns.c
    meaning: The address is malformed, so the operation or service that needs it may fail.
    causes:
      - cause: The address is mistyped in the identity file, the command or a service's `intercept.v1` config.
    steps:
      - repair: Correct the logged address at its source. A controller URL has the form `https://<host>:<port>`.

  - id: client-join-by-address-failed
    title: Enrollment by controller URL failed
    category: clients
    severity: error
    program: edge-tunnel
    operation: enroll through an identity provider
    texts:
      - 'failed to fetch controller config: %s(%s)' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/ziti-edge-tunnel.c
      - 'failed to set context options: %s' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/ziti-edge-tunnel.c
      - 'failed to run context: %s' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/ziti-edge-tunnel.c
      - 'authentication failed: %s' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/ziti-edge-tunnel.c
      - 'failed to bootstrap from %s: %s' # ziti-sdk-c/library/zitilib/zitilib.c
      - 'failed to init identity context: %s' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel
    meaning: The client was given a URL instead of an enrollment token, and could not obtain an identity from it.
    causes:
      - cause: >-
          The client could not fetch the network's enrollment data, which requires a reachable URL and a certificate
          that the host trusts.
        check: run `curl https://<host>:<port>/edge/client/v1/version`.
        if: {text: [failed to fetch, failed to bootstrap]}
      - id: authentication-failed
        cause: The browser login was rejected or not completed.
        if: {text: [authentication failed]}
    steps:
      - check: Check that the host can reach the controller and trusts its certificate.
        command: '@curl https://{.host,.controller.host}:{.port,.controller.port}/edge/client/v1/version'
        expect: the controller's version, as JSON, with no certificate error.
        run-on: the client
      - case: the controller does not respond
        repair: Correct the URL, or restore the path to the controller.
        for: not authentication-failed
      - case: the certificate is not trusted
        repair: Enroll with a JWT instead.
      - case: the browser login failed
        repair: Enroll again and complete the browser login.
        for: authentication-failed

  - id: client-login-window-trouble
    title: Client's OIDC callback connection failed
    category: clients
    severity: error
    program: sdk-c
    operation: authenticate with an identity provider
    texts:
      - 'failed to accept callback connection: %s' # ziti-sdk-c/library/ext_oidc.c
      - 'failed to set socket to blocking: %s' # ziti-sdk-c/library/ext_oidc.c
      - 'failed to write HTTP resp: %s' # ziti-sdk-c/library/ext_oidc.c
    retried: {limit: 10m, once: true}
    meaning: The browser's connection to the client's callback port, 20314, failed. The login may not have completed.
    causes:
      - cause: The browser or security software closed the connection early.
    steps:
      - repair: If the identity has no services, log in again and leave the browser tab open until it shows the result.
        run-on: the client
      - confirm: Confirm the fix by opening a new connection to one of the identity's services.

  - id: client-application-socket-trouble
    title: C SDK application could not dial or bind a service
    category: clients
    severity: warning
    program: sdk-c
    operation: dial a service
    texts:
      - 'no service[%s]' # ziti-sdk-c/library/zitilib/zl_connect.c
      - client not connected in time # ziti-sdk-c/library/zitilib/zl_connect.c
      - failed to init/dial connection # ziti-sdk-c/library/zitilib/zl_connect.c
      - failed to init bridge handle # ziti-sdk-c/library/zitilib/zl_connect.c
      - 'ziti handle[%s] not found' # ziti-sdk-c/library/zitilib/zl_connect.c
    retried: {}
    meaning: The SDK embedded in an application, such as a Python or Node.js one, could not set up the connection.
    causes:
      - id: no-service
        cause: The service does not exist, or the identity is not allowed to dial it.
        check: run `ziti edge policy-advisor identities` with the identity and the logged service.
        if: {text: ['no service[']}
      - id: ziti-handle
        cause: The identity was never loaded, or has been closed or disabled.
        if: {text: ['ziti handle[', init/dial]}
      - id: not-connected-in
        cause: The SDK could not attach the application's local socket to the connection.
        if: {text: [not connected in time, bridge handle]}
    steps:
      - check: Check that the identity has Dial permission for the service.
        command: ziti edge policy-advisor identities {.identity} {.service} -q
        expect: 'OKAY and `Dial: Y`. An ERROR row says what is missing.'
        for: no-service
      - repair: If it does not but should, create a Dial policy for the service.
        command: '@create-service-policy {.identity}-{.service}-dial Dial @{.identity} @{.service}'
        warning: this grants access immediately, so confirm first that the identity is meant to have it.
        for: no-service
        risky: true
      - repair: Make the application load its identity before it connects, and keep that identity open and enabled.
        for: ziti-handle
      - repair: Retry the connection, and report the error to the application's developers if it recurs.
        for: not-connected-in

  - id: client-application-hung-up
    title: Local application closed its connection
    category: clients
    severity: info
    program: sdk-c
    texts:
      - {text: 'write failed: %s(%s)', file: conn_bridge.c} # ziti-sdk-c/library/conn_bridge.c
      - {text: 'shutdown failed: %s/%s', file: conn_bridge.c} # ziti-sdk-c/library/conn_bridge.c
      - 'failed to start reading handle: %s/%s' # ziti-sdk-c/library/conn_bridge.c
    harmless-note: This is expected when an application, such as a browser, closes a connection mid-transfer.
    meaning: The SDK could not use the application's socket, usually because the application had already closed it.

  - id: router-without-posture-updates
    title: Edge router does not support posture updates
    category: clients
    severity: info
    program: sdk-c
    texts:
      - edge router does not support posture updates # ziti-sdk-c/library/channel.c
    harmless-note: This is expected with routers older than 2.0, where the controller evaluates posture checks.
    meaning: The client sends its posture data to the controller instead.

  - id: client-layer-two-interface
    title: Tunneler cannot open the interface for layer 2 tunneling
    category: clients
    severity: error
    program: edge-tunnel
    operation: set up interception
    texts:
      - 'failed to open pcap interface ''%s'': %s' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/ziti-edge-tunnel.c
      - 'pcap: pcap_open_live failed: %s' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/netif_driver/linux/pcap.c
      - l2 tunneling is not supported on this operating system # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/ziti-edge-tunnel.c
    meaning: The tunneler cannot capture Ethernet frames on the requested interface, so it does not start.
    causes:
      - cause: The interface does not exist.
        check: run `ip -br link`.
      - cause: The tunneler is not running as root and does not have CAP_NET_RAW.
        if: {only-for: [linux]}
      - id: not-supported-on
        cause: Layer 2 tunneling is available only on Linux and Windows.
        if: {text: [not supported on this operating system]}
    steps:
      - repair: Start the tunneler without `--l2` and `--pcap-iface`.
        command: '@change-unit'
        for: not-supported-on
      - check: List the network interfaces.
        command: ip -br link
        run-on: the client (Linux)
        for: not not-supported-on
      - repair: If the interface is not listed, correct its name with `--pcap-iface`.
        command: '@change-unit'
        for: not not-supported-on
      - check: If the interface exists, check the tunneler's user and capabilities.
        if: {only-for: [linux]}
        command: '@show-unit ziti-edge-tunnel -p User -p AmbientCapabilities'
        expect: the user, which is root if empty, and the capabilities that systemd grants it.
        run-on: the client (Linux package)
        for: not not-supported-on
      - repair: If it has neither root nor CAP_NET_RAW, grant it that capability.
        if: {only-for: [linux]}
        for: not not-supported-on
        risky: true
      - confirm: Confirm that the tunneler starts and stays up.
        command: '@tunneler tunnel_status'
        expect: its status, with a list of identities.
        run-on: the client

  - id: client-layer-two-address-unknown
    title: Tunneler cannot read the MAC address of its layer 2 interface
    category: clients
    severity: warning
    program: edge-tunnel
    operation: set up interception
    texts:
      - 'pcap: could not read hwaddr for ''%s''' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/netif_driver/linux/pcap.c
    meaning: The tunneler opened the interface and continues, but layer 2 tunneling may not work without its address.
    steps:
      - check: List the interfaces and their MAC addresses.
        command: ip -br link
        run-on: the client (Linux)
      - repair: Start the tunneler with `--pcap-iface` set to an Ethernet interface that has a MAC address.
        command: '@change-unit'
      - confirm: Confirm that the tunneler starts without this warning.
    samples:
      match:
        - '(77)[        1.250]    WARN ziti-edge-tunnel:pcap.c:223 ziti_pcap_open() pcap: could not read hwaddr for ''any'' -- L2 may not work'

  - id: crash-on-small-processor
    title: 'Panic on a 32-bit system: unaligned 64-bit atomic operation'
    category: clients
    severity: critical
    texts:
      - unaligned 64-bit atomic operation # go, runtime/internal/atomic/unaligned.go
    meaning: This version has a bug that affects only 32-bit builds.
    steps:
      - repair: Upgrade to the latest release. Avoid OpenZiti 1.1.13 to 1.6.5, which have a similar crash.
        upgrades: affected-node
      - repair: If you cannot upgrade and the CPU supports it, install a 64-bit operating system and build.
      - confirm: Start the process, and confirm that it stays up.
      - prevent: Upgrade to the latest release. Avoid OpenZiti 1.1.13 to 1.6.5, which have a similar crash.
        upgrades: affected-node
        for: resolved
