version: 1

signatures:
  - id: client-login-impossible
    title: The client has nothing to log in with
    category: clients
    severity: error
    program: sdk-c
    attempt: log in
    texts:
      - no primary x509 or JWT credentials available for authentication # ziti-sdk-c/library/legacy_auth.c
      - 'external JWT[%s] is expired: skipped' # ziti-sdk-c/library/ziti.c
      - token callback is not set # ziti-sdk-c/library/oidc.c
    meaning: >-
      The identity has no certificate, and no token of a login provider that still counts. Nothing works until somebody logs in.
    causes:
      - cause: the login in the browser was never finished, or its token has expired
      - cause: an identity that was added by the controller's address alone, which always needs a login in the browser
    steps:
      - do: Log in again in the browser. Desktop clients have a button for it beside the identity.
        machine: on the client

  - id: client-login-provider-refused
    title: The client does not take this login provider
    category: clients
    severity: error
    program: sdk-c
    attempt: log in through an identity provider
    texts:
      - {text: invalid provider, file: ziti_tunnel_ctrl.c} # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_tunnel_ctrl.c
      - OIDC is already configured # ziti-sdk-c/library/ziti.c, until 1.2
    meaning: >-
      Somebody wanted to log in through a provider. The controller offers none of that name, or the client still holds on to an earlier
      try, for instance one with settings that have been corrected since.
    causes:
      - cause: the settings of the provider were changed after the first try
        check: '`OIDC is already configured` before it'
      - cause: the name of the provider is wrong
        check: ziti edge list ext-jwt-signers
    steps:
      - do: Switch the identity off and on, and log in again.
        machine: on the client
      - do: If it does not help, compare the name of the provider with the list.
        command: ziti edge list ext-jwt-signers
        machine: any machine where you are logged in

  - id: client-identity-not-saved
    title: The client cannot save its identity file
    category: clients
    severity: error
    program: sdk-c
    attempt: load an identity
    texts:
      - failed to persist updated ziti config to # ziti-sdk-c/programs/ziti-prox-c/proxy.c
      - 'failed to open %s for writing: %s' # ziti-sdk-c/programs/ziti-prox-c/proxy.c
      - 'failed to create config dir[%s]: %s' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/ziti-edge-tunnel.c
      - identity configuration is not writable, not subscribing to config events # ziti-sdk-c/programs/ziti-prox-c/proxy.c
    capture: [error]
    meaning: >-
      The client has a new certificate or a new list of controllers, and cannot write it into its file. It goes on until it is restarted.
      Then it has the old file, and a certificate that may have expired.
    causes:
      - cause: the file or its directory is mounted read-only, as with secrets in Kubernetes
      - cause: the file belongs to another user
        check: ls -l on the file
      - cause: the disk is full
        check: df -h
    steps:
      - do: See whose file it is, and whether the program's user may write it.
        command: ls -l {.path|the identity file}; df -h {.path|the identity file}
        machine: on the client

  - id: client-key-in-hardware-not-found
    title: The hardware key of the identity cannot be used
    category: clients
    severity: error
    program: sdk-c
    attempt: load an identity
    texts:
      - 'key not found with following attributes: id[%s] label[%s]' # tlsuv/src/p11.c
      - cannot query private without id or label # tlsuv/src/p11.c
      - did not find suitable key generation mechanism # tlsuv/src/p11.c
      - 'failed to sign: %s' # tlsuv/src/win32_keychain.c
    capture: [error]
    meaning: The identity's private key is in a token, a TPM or the system's key store, and the program does not find it there or cannot sign with it.
    causes:
      - cause: the token is not plugged in, or another one is
      - cause: the key was removed, or the system was installed anew
      - cause: 'the TPM does not support this kind of key: some take no signatures of TLS 1.3'
    steps:
      - do: See whether the token is plugged in, and whether the key is listed.
        machine: on the client
      - do: If the key is gone, enrol this device again with a new token.
        machine: on the client
        danger: The old identity file does not work any more after that. Keep it until the new one works.

  - id: client-address-of-no-service
    title: No service has the address that the program asked for
    category: clients
    severity: error
    program: sdk-c
    attempt: dial a service
    texts:
      - no service for address[tcp:%s:%s] # ziti-sdk-c/library/ziti_src.c
      - no service found for HTTP CONNECT to %s # ziti-sdk-c/programs/ziti-prox-c/http_proxy.c
    meaning: The program connects by address. None of the services that its identity may use has this name and port in its intercept.v1 settings.
    causes:
      - cause: no Dial policy joins the identity and the service
        check: ziti edge policy-advisor identities IDENTITY SERVICE -q
      - cause: the service's intercept.v1 settings have another name or port
    steps:
      - do: 'See whether this identity may use the service (`Dial: Y`).'
        command: ziti edge policy-advisor identities {.identity} {.service} -q
        machine: any machine where you are logged in

  - id: tunneler-diverter-missing
    title: The tunneler ended, for its packet filter is missing
    category: clients
    severity: critical
    program: edge-tunnel
    attempt: start a tunneler
    texts:
      - Diverter binary not found # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/linux/diverter.c
      - No valid diverter interfaces found # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/linux/diverter.c
    meaning: >-
      The tunneler was started with `--diverter`, which needs the program zfw on this machine and the name of a network interface. One of
      them is missing, and the tunneler ends.
    steps:
      - do: See whether zfw is installed, and which interfaces there are.
        command: ls /opt/openziti/bin/zfw; ip -br link
        machine: on the client
      - do: Install zfw or correct the interface; or start the tunneler without `--diverter`.
        machine: on the client

  - id: tunneler-upstream-dns-not-opened
    title: The tunneler cannot pass name questions on
    category: clients
    severity: warning
    program: edge-tunnel
    attempt: resolve names
    texts:
      - 'failed to bind upstream socket to IPv4 address: %s' # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_dns.c
    capture: [error]
    meaning: The tunneler cannot open a socket to the upstream name server. Names of services are found; other names that are asked through the tunneler are not.
    steps:
      - do: Read the reason at the end of the line. Restart the tunneler when it is gone.
        command: sudo systemctl restart ziti-edge-tunnel
        machine: on the client
        danger: All connections over the tunneler break.

  - id: posture-data-not-at-router
    title: The router knows nothing about the client's device
    category: clients
    severity: error
    attempt: dial a service
    texts:
      - posture state was nil, no posture data has been sent # router/posture/errors.go
    capture: [identityId, serviceId]
    normal: For seconds after the client has connected to the router.
    harmless:
      - {lasts: 1m}
    meaning: >-
      A policy of the service has a posture check. From 2.0 on routers do these checks, and this one never got what the client says about
      its device. So it refuses, whatever the device is like. The check itself need not be wrong.
    causes:
      - cause: the client is of a release that does not send it to routers, or sent it before it reached this router
        check: ziti-edge-tunnel version
      - cause: the router was restarted after the client had sent it, and MFA is asked for
        check: 'known defect: openziti/ziti#4375'
    steps:
      - do: Restart the client, so that it sends everything again.
        command: sudo systemctl restart ziti-edge-tunnel
        machine: on the client (Linux package)
        danger: All connections through this tunneler are cut.
      - do: If that does not help, upgrade the client, then the router.
      - do: Until then, take the posture check off the service's policy, if your rules allow that.
        command: ziti edge list service-policies
        machine: any machine where you are logged in
        danger: Devices that do not pass the check get in.
    references: [https://github.com/openziti/ziti-sdk-c/issues/1147]

  - id: posture-check-not-passed
    title: The device does not pass a posture check
    category: clients
    severity: error
    attempt: dial a service
    texts:
      - 'posture check %s failed due to error(s): %s' # router/posture/errors.go, from 2.0
    capture: [identityId, serviceId]
    meaning: >-
      A policy would let the identity use the service, but it asks something of the device, and what the device said does
      not pass. The words at the end say what.
    causes:
      - cause: '`MFA`: the code of the authenticator app was never entered, or must be entered again'
      - cause: '`process`: the program that the check asks for does not run there, or not from that path'
      - cause: '`hash` or `signer`: the program was updated, and the check still has the old file'
      - cause: '`none of the given values`: the network card, domain or system is not on the list'
      - cause: '`state did not match`: the release of the operating system is not one that the check allows'
    steps:
      - do: See what the check asks for; the line has its name.
        command: ziti edge list posture-checks
        machine: any machine where you are logged in
      - do: 'With `MFA`: enter the code in the client.'
        machine: on the client
      - do: If the device is what it should be, add what it says (`given`) to the check.
        machine: any machine where you are logged in
        danger: All devices that say the same get in.

  - id: client-second-factor-not-asked
    title: The client gave a code that no login had asked for
    category: clients
    severity: warning
    program: sdk-c
    attempt: give a second factor
    texts:
      - no auth request in progress # ziti-sdk-c/library/oidc.c
    harmless:
      - {works: 5m}
    meaning: >-
      Somebody entered a code of the authenticator app, and the client had no login that waits for one. With a posture check of type MFA the
      code then never reaches the router, and the service stays closed.
    causes:
      - cause: the login had run out, or was complete, when the code was entered
      - cause: the client asks for a code because of a posture check, and its release cannot hand it on
        check: 'known defect: openziti/ziti-sdk-c#1087'
    steps:
      - do: Switch the identity off and on, and enter the next code when it asks for one.
        machine: on the client
      - do: If it asks again and again, upgrade the client.
        machine: on the client

  - id: client-address-malformed
    title: An address that the client was given is none
    category: clients
    severity: error
    program: sdk-c
    texts:
      - 'invalid address host[%s]' # ziti-sdk-c/library/ziti.c
      - 'URL[%s] is invalid' # ziti-sdk-c/library/ziti_enroll.c
      - 'failed to parse controller URL(%s)' # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_tunnel_ctrl.c
      - 'invalid hostname[%s]' # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_dns.c
    meaning: The client cannot read the address in brackets, and leaves it out or gives up.
    causes:
      - cause: it is misspelt in the identity file, the command, or the `intercept.v1` configuration of a service
        check: the text in brackets
    steps:
      - do: Correct the address where it stands. The controller's is `https://HOST:PORT`.

  - id: client-join-by-address-failed
    title: The client could not join by the controller's address
    category: clients
    severity: error
    program: edge-tunnel
    attempt: enrol through an identity provider
    texts:
      - 'failed to fetch controller config: %s(%s)' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/ziti-edge-tunnel.c
      - 'failed to set context options: %s' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/ziti-edge-tunnel.c
      - 'failed to run context: %s' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/ziti-edge-tunnel.c
      - 'authentication failed: %s' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/ziti-edge-tunnel.c
      - 'cannot enroll: %s' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/process_cmd.c
    meaning: The client was given a controller's address instead of an enrolment file, and got no identity there.
    causes:
      - cause: '`failed to fetch`: nothing answers at this address, or the machine does not trust its certificate'
        check: curl https://HOST:PORT/edge/client/v1/version
      - cause: the login in the browser was refused, or never finished
    steps:
      - do: See whether the machine reaches and trusts the controller.
        command: curl https://{.host}:{.port}/edge/client/v1/version
        machine: on the client
      - do: Join with an enrolment file instead, which needs no trusted certificate.

  - id: client-login-window-trouble
    title: The client cannot take the answer of the login page
    category: clients
    severity: error
    program: sdk-c
    attempt: log in through an identity provider
    texts:
      - 'failed to accept callback connection: %s' # ziti-sdk-c/library/ext_oidc.c
      - 'failed to set socket to blocking: %s' # ziti-sdk-c/library/ext_oidc.c
      - 'failed to write HTTP resp: %s' # ziti-sdk-c/library/ext_oidc.c
    harmless:
      - {works: 10m}
    meaning: After the login the browser hands its result to the client, at port 20314 of the same machine. That did not arrive.
    causes:
      - cause: another program has port 20314, or a filter on the machine closes it
        check: ss -ltnp | grep 20314
      - cause: the login was done in the browser of another machine
    steps:
      - do: Log in again, in a browser on the same machine.
        machine: on the client

  - id: client-application-socket-trouble
    title: An application with the C SDK did not get its connection
    category: clients
    severity: warning
    program: sdk-c
    attempt: dial a service
    texts:
      - 'no service[%s]' # ziti-sdk-c/library/zitilib/zl_connect.c
      - client not connected in time # ziti-sdk-c/library/zitilib/zl_connect.c
      - failed to init/dial connection # ziti-sdk-c/library/zitilib/zl_connect.c
      - failed to init bridge handle # ziti-sdk-c/library/zitilib/zl_connect.c
      - 'ziti handle[%s] not found' # ziti-sdk-c/library/zitilib/zl_connect.c
    harmless:
      - {lasts: 2m}
    meaning: An application, such as one in Python or Node.js, wanted a service, and the SDK in it could not connect the two.
    causes:
      - cause: '`no service[`: its identity may not dial a service of that name, or there is none'
        check: ziti edge policy-advisor identities IDENTITY SERVICE -q
      - cause: '`ziti handle[`: the identity was not loaded, or was closed already'
    steps:
      - do: See whether the identity may dial the service.
        command: ziti edge policy-advisor identities {.identity} {.service} -q
        machine: any machine where you are logged in

  - id: client-application-hung-up
    title: The application at the client ended a connection
    category: clients
    severity: info
    program: sdk-c
    texts:
      - {text: 'write failed: %s(%s)', file: conn_bridge.c} # ziti-sdk-c/library/conn_bridge.c
      - {text: 'shutdown failed: %s/%s', file: conn_bridge.c} # ziti-sdk-c/library/conn_bridge.c
      - 'failed to start reading handle: %s/%s' # ziti-sdk-c/library/conn_bridge.c
      - 'cannot bridge unconnected socket: %s/%s' # ziti-sdk-c/library/conn_bridge.c
    normal: Whenever a program closes a connection before all has arrived, as browsers do.
    meaning: The program that used the connection was gone when the SDK wanted to hand it data.

  - id: router-without-posture-updates
    title: The router takes no reports about devices
    category: clients
    severity: info
    program: sdk-c
    texts:
      - edge router does not support posture updates # ziti-sdk-c/library/channel.c
    normal: With routers before 2.0. The controller checks devices then.
    meaning: The client reports the state of its device to the controller instead.

  - id: client-layer-two-interface
    title: The tunneler cannot use this interface for whole Ethernet frames
    category: clients
    severity: error
    program: edge-tunnel
    attempt: set up interception
    texts:
      - 'failed to open pcap interface ''%s'': %s' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/ziti-edge-tunnel.c
      - 'pcap: pcap_open_live failed: %s' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/netif_driver/linux/pcap.c
      - 'pcap: could not read hwaddr for ''%s''' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/netif_driver/linux/pcap.c
      - l2 tunneling is not supported on this operating system # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/ziti-edge-tunnel.c
    meaning: The tunneler was asked to carry whole Ethernet frames (layer 2) over an interface of this machine, and cannot open it.
    causes:
      - cause: there is no interface of this name
        check: ip -br link
      - cause: the tunneler may not read the interface; it needs root, or the right CAP_NET_RAW
    steps:
      - do: See which interfaces there are.
        command: ip -br link
        machine: on the client (Linux)

  - id: crash-on-small-processor
    title: The program crashes on 32-bit processors
    category: clients
    severity: critical
    texts:
      - unaligned 64-bit atomic operation # go, runtime/internal/atomic/unaligned.go
    meaning: >-
      This release does something that 32-bit processors, such as those of older Raspberry Pis, cannot do. It works on 64-bit ones, and
      nothing in its configuration is wrong.
    steps:
      - do: See whether the processor could run a 64-bit system.
        command: uname -m; grep -m1 -i 'model name' /proc/cpuinfo
        machine: on that machine
      - do: Install a 64-bit system and the arm64 build, or go back to the release before.
        machine: on that machine
