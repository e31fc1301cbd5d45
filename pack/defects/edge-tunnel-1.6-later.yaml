# Known bugs in ziti-edge-tunnel and the C SDK, 1.6 and later. See "Known bugs" in docs/rules.md.
version: 1

signatures:
  - id: defect-ziti-tunnel-sdk-c-1378
    title: Tunneler runs out of memory during large downloads
    category: defects
    severity: critical
    program: edge-tunnel
    finding: true
    when:
      - {msg: {regex: 'dumping \d{9,} bytes of undelivered data'}, hint: bytes of undelivered data} # 100 MB or more
    bug: {issue: openziti/ziti-tunnel-sdk-c#1378, fixed: []}
    meaning: >-
      A connection closed with at least 100 MB of undelivered data. Data for a slow receiver is buffered without
      limit, pinning a CPU core until the OS kills the tunneler.
    steps:
      - prevent: >-
          Limit the tunneler's memory, so that only the tunneler is restarted. For a service, run `sudo systemctl
          set-property ziti-edge-tunnel MemoryMax=<size>`.
        command: '@change-unit'
    samples:
      match: ['(812)[      431.207]    WARN ziti-sdk:connect.c:231 close_conn_internal() conn[0.7/Qm3x/Closed] dumping 734003200 bytes of undelivered data']
      no-match: ['(812)[      431.207]    WARN ziti-sdk:connect.c:231 close_conn_internal() conn[0.7/Qm3x/Closed] dumping 4096 bytes of undelivered data']

  - id: defect-ziti-sdk-c-1120
    title: Tunneler crashes when started within a minute of boot
    category: defects
    severity: critical
    program: edge-tunnel
    panic: Segmentation fault
    texts:
      - no controllers are online
    bug: {issue: openziti/ziti-sdk-c#1120, fixed: [1.18.7], since: '1.18.6', conclusive: false}
    meaning: The crash occurs only while system uptime is under one minute.
    steps:
      - repair: Restart the tunneler once the host has been up for a minute.

  - id: defect-ziti-tunnel-sdk-c-1403
    title: Tunneler loses an identity file when saving it fails
    category: defects
    severity: error
    program: edge-tunnel
    texts:
      - op[open new config] failed
      - op[write new config] failed
    bug:
      issue: openziti/ziti-tunnel-sdk-c#1403
      fixed: [1.18.7]
      since: '0.17.24'
      unaffected: # 1.18.7 writes to a temporary file (programs/ziti-edge-tunnel/config-utils.c)
        title: Tunneler could not save an update to an identity file
        meaning: The update was not saved. The existing identity file is intact.
        remedy: Free disk space, or give the tunneler permission to write to the identity directory.
    meaning: >-
      The write failed, for example on a full disk. Affected versions rename the old file first, so the identity file is
      then missing or incomplete and will not load after a restart.
    steps:
      - repair: >-
          Free disk space or fix permissions. If the identity file is missing or incomplete, restore it from its `.bak`
          file.
        command: '@change-file'

  - id: defect-ziti-sdk-c-1114
    title: Tunneler does not retry a failed post-authentication request
    category: defects
    severity: error
    program: edge-tunnel
    texts:
      - failed to get api session
      - failed to get CA bundle from controller
    bug: {issue: openziti/ziti-sdk-c#1114, fixed: [1.18.6], since: '1.11.2', conclusive: false}
    meaning: >-
      A request that the tunneler sends only once after authenticating failed. The requests sent with it can fail too,
      which leaves the identity without services.
    causes:
      - id: api-session
        cause: Until it re-authenticates, the identity may send no posture data and be left without services.
        if: {text: [failed to get api session]}
      - id: ca-bundle
        cause: The identity keeps its current CA bundle until it re-authenticates or refreshes its API session.
        if: {text: [failed to get CA bundle]}
    steps:
      - repair: If the identity has no services once the controller is reachable, restart the tunneler.
        command: '@restart ziti-edge-tunnel'
        run-on: "{.at|the tunneler's host}"
        warning: >-
          restarting drops all connections through this tunneler. To avoid that, disable and re-enable the identity.
        for: api-session
      - repair: >-
          If the identity has no services or the network's CA bundle has changed, restart the tunneler once the
          controller is reachable.
        command: '@restart ziti-edge-tunnel'
        run-on: "{.at|the tunneler's host}"
        warning: restarting drops all connections through this tunneler.
        for: ca-bundle
      - confirm: Confirm that the identity lists its services, and that you can connect to one.

  - id: defect-ziti-sdk-c-1111
    title: Tunneler crashes after renewing an identity's certificate
    category: defects
    severity: critical
    program: edge-tunnel
    panic: double free detected
    texts:
      - successfully generated extended cert
      - successfully verified extended cert
    bug: {issue: openziti/ziti-sdk-c#1111, fixed: [1.18.5], since: '1.11.2', conclusive: false}
    meaning: >-
      The renewal causes a use-after-free, which strikes no later than the identity's next authentication. Every
      successful renewal logs the same info messages, so only `zlog explain` recognizes them.
    steps:
      - repair: Restart the tunneler if it has not restarted automatically.
        command: '@start ziti-edge-tunnel'
        run-on: "{.at|the tunneler's host}"
        for: stopped

  - id: defect-ziti-sdk-c-1106
    title: Tunneler loops between OIDC and legacy authentication
    category: defects
    severity: error
    program: edge-tunnel
    texts:
      - controller reported OIDC_AUTH capability without OIDC API version
    bug:
      issue: openziti/ziti-sdk-c#1106
      fixed: [1.18.5]
      since: '1.18.3'
      conclusive: false
      unaffected:
        title: Controller advertises OIDC without an API address
        meaning: Controllers before 1.4.0 do this. The tunneler falls back to legacy authentication.
        remedy: >-
          If the identity cannot authenticate, upgrade the controller. On a cluster member, first back it up and rename
          the `raft` section of its configuration to `cluster`.
    meaning: >-
      The controller advertises OIDC without an API address, as versions before 1.4.0 do. The tunneler can then switch
      methods indefinitely at 100% CPU. A few messages at startup are harmless.
    steps:
      - prevent: Upgrade the tunneler to 1.18.5 or later, or the controller to 1.4.0 or later.
        upgrades: controller
      - confirm: Confirm that the identity lists its services, and that you can connect to one.

  - id: defect-ziti-tunnel-android-484
    title: Android app crashes with BUS_ADRALN on 32-bit ARM
    category: defects
    severity: critical
    program: edge-tunnel
    texts:
      - BUS_ADRALN
      - signal 7 (SIGBUS), code 1 (BUS_ADRALN) # Android's bionic/debuggerd
      - Fatal signal 7 (SIGBUS), code 1 (BUS_ADRALN)
    unless:
      - {text: {regex: 'fault addr 0x[0-9a-f]{9}'}} # a 64-bit address
    bug: {issue: openziti/ziti-tunnel-android#484, fixed: [1.17.1]}
    meaning: >-
      The crash occurs when the tunnel starts or an identity is added. The fixed version refers to ziti-tunnel, whose
      version the app shows next to its own.
    steps:
      - repair: Update the app to a build with ziti-tunnel 1.17.1 or later.
      - confirm: Open the app, start the tunnel, and confirm that it stays connected.
    samples:
      match:
        - '03-02 08:00:01.250  4100  4122 F libc    : Fatal signal 7 (SIGBUS), code 1 (BUS_ADRALN), fault addr 0xd10c4a21 in tid 4122 (worker), pid 4100 (openziti.mobile)'
      no-match:
        - '03-02 08:00:01.250  4100  4122 F libc    : Fatal signal 7 (SIGBUS), code 1 (BUS_ADRALN), fault addr 0x7bd10c4a21 in tid 4122 (worker), pid 4100 (openziti.mobile)'

  - id: defect-ziti-sdk-c-1024
    title: Connections drop after a router rejects a token update
    category: defects
    severity: error
    program: edge-tunnel
    texts:
      - failed to update token
    bug: {issue: openziti/ziti-sdk-c#1024, fixed: [1.11.3, 1.12.1, 1.14.4], since: '1.2.0', conclusive: false}
    meaning: >-
      The client keeps using the old token, and its connections fail when that token expires. A dropped router
      connection causes the same message.
    steps:
      - repair: Restart the tunneler if dials keep failing.
        command: '@restart ziti-edge-tunnel'
        run-on: "{.at|the tunneler's host}"
        warning: restarting drops all connections through this tunneler.

  - id: defect-ziti-sdk-c-1005
    title: Tunneler crashes with a double free when an identity is disabled
    category: defects
    severity: critical
    program: edge-tunnel
    texts:
      - double free detected
    bug: {issue: openziti/ziti-sdk-c#1005, fixed: [1.11.1], since: '1.11.0', conclusive: false}
    meaning: >-
      Disabling or removing an identity that uses legacy authentication, or stopping the tunneler, triggers the crash.
      Any other double free prints the same message.
    steps:
      - prevent: Upgrade to ziti-edge-tunnel 1.11.1 or later.

  - id: defect-ziti-sdk-c-986
    title: Tunneler logs a spurious invalid JWT error
    category: defects
    severity: info
    program: edge-tunnel
    texts:
      - invalid JWT provided
    bug: {issue: openziti/ziti-sdk-c#986, fixed: [1.10.7], since: '1.9.7'}
    meaning: At DEBUG level or during a state dump, the tunneler tries to parse a valid legacy token as a JWT.
    steps:
      - repair: Ignore this message.

  - id: defect-ziti-sdk-c-980
    title: Tunneler keeps retrying a bind with an expired session
    category: defects
    severity: error
    program: edge-tunnel
    texts:
      - failed to bind on router
    bug: {issue: openziti/ziti-sdk-c#980, fixed: [1.10.5], since: '1.6.0', conclusive: false}
    meaning: >-
      The router rejects every attempt, so the service has no terminator there. Any failed bind logs this debug message.
    steps:
      - repair: Restart the hosting tunneler if the terminator is still missing.
        command: '@restart ziti-edge-tunnel'
        run-on: "{.at|the tunneler's host}"
        warning: restarting drops all connections through this tunneler.
      - confirm: Confirm that the service is hosted again.
        command: ziti edge list terminators 'limit none'
        expect: a row for the service on each router where its terminator was missing.

  - id: defect-ziti-sdk-c-972
    title: Requests are rejected after a fallback to legacy authentication
    category: defects
    severity: error
    program: edge-tunnel
    panic: UNAUTHORIZED
    texts:
      - controller reported OIDC_AUTH capability without OIDC API version
    bug: {issue: openziti/ziti-sdk-c#972, fixed: [1.10.1], since: '1.9.7', conclusive: false}
    meaning: With OIDC enabled on a controller before 1.4.0, authentication succeeds but all later requests fail.
    steps:
      - prevent: Upgrade the tunneler to 1.18.5 or later, or the controller to 1.4.0 or later.
        upgrades: controller

  - id: defect-ziti-tunnel-sdk-c-1253
    title: Hosting tunneler rejects an address that is not in allowedAddresses
    category: defects
    severity: error
    program: edge-tunnel
    texts:
      - is not in allowedAddresses
    bug: {issue: openziti/ziti-tunnel-sdk-c#1253, fixed: [1.10.0], conclusive: false}
    meaning: >-
      The service's host config does not list the requested address. Affected versions also reject a listed hostname
      that differs only in case.
    steps:
      - check: >-
          Check whether clients should reach the rejected address, and whether `allowedAddresses` lists it in a
          different case.
      - repair: If clients should reach the address, add it to `allowedAddresses` exactly as the error shows it.
        warning: every client of the service can reach whatever you allow here.
        risky: true

  - id: defect-ziti-tunnel-sdk-c-1244
    title: Hosting tunneler crashes when it regains a service
    category: defects
    severity: critical
    program: edge-tunnel
    panic: Segmentation fault
    texts:
      - 'incoming connection failed: service not available'
    bug: {issue: openziti/ziti-tunnel-sdk-c#1244, fixed: [1.9.9], since: '1.9.8', conclusive: false}
    meaning: >-
      The tunneler keeps a freed connection for a hosted service that it lost. If the service returns with a different
      host config, the tunneler can crash. With the same config, the service is not hosted again.
    steps:
      - repair: Restart the tunneler if it has not restarted automatically.
        command: '@start ziti-edge-tunnel'
        run-on: "{.at|the tunneler's host}"
        for: stopped

  - id: defect-ziti-sdk-c-961
    title: Tunneler crashes at startup with an older OIDC-enabled controller
    category: defects
    severity: critical
    program: edge-tunnel
    panic: Segmentation fault
    texts:
      - using OIDC authentication method
    bug: {issue: openziti/ziti-sdk-c#961, fixed: [1.9.7], since: '1.7.15', conclusive: false}
    meaning: >-
      Every startup fails against a controller before 1.4.0 that has OIDC enabled, as seen with 1.1.15. Healthy logs
      have the same info message, so zlog does not report this bug from a log.
    steps:
      - repair: Upgrade the tunneler to 1.18.5 or later, or the controller to 1.4.0 or later.
        upgrades: controller

  - id: defect-ziti-sdk-c-939
    title: Tunneler crashes when an identity is removed
    category: defects
    severity: critical
    program: edge-tunnel
    frames:
      - on_ziti_event
      - free_ztx
    bug: {issue: openziti/ziti-sdk-c#939, fixed: [1.7.19], conclusive: false}
    meaning: Logging the identity's name during removal or shutdown causes a use-after-free.
    steps:
      - repair: Restart the tunneler if it has not restarted automatically.
        command: '@start ziti-edge-tunnel'
        run-on: "{.at|the tunneler's host}"
        for: stopped

  - id: defect-ziti-sdk-c-905
    title: Dials fail with invalid session after Dial access is restored
    category: defects
    severity: error
    program: edge-tunnel
    texts:
      - failed to connect, reason=invalid session
    bug: {issue: openziti/ziti-sdk-c#905, fixed: [1.7.11], conclusive: false}
    meaning: >-
      The client keeps the session from before its access was revoked, so every dial fails. A single message after a
      policy change is normal.
    steps:
      - repair: Disable and re-enable the identity, or restart the tunneler.
        command: '@restart ziti-edge-tunnel'
        run-on: "{.at|the tunneler's host}"
        warning: restarting drops all connections through this tunneler.

  - id: defect-ziti-sdk-c-861
    title: Terminators disappear after a rolling controller restart
    category: defects
    severity: error
    program: edge-tunnel
    texts:
      - failed to bind on router
      - failed to bind over ch
    bug: {issue: openziti/ziti-sdk-c#861, fixed: [1.6.0], since: '1.2.8', conclusive: false}
    meaning: >-
      The tunneler does not retry a bind that failed during the restarts. Any failed bind logs this debug message.
    steps:
      - repair: Restart the hosting tunneler if terminators are still missing.
        command: '@restart ziti-edge-tunnel'
        run-on: "{.at|the tunneler's host}"
        warning: restarting drops all connections through this tunneler.
      - prevent: Wait a few minutes between controller restarts.
      - confirm: Confirm that the service is hosted again.
        command: ziti edge list terminators 'limit none'
        expect: a row for the service on each router where its terminator was missing.

  - id: defect-ziti-sdk-c-872
    title: Tunneler crashes loading an identity copied from another host
    category: defects
    severity: critical
    program: edge-tunnel
    frames:
      - load_key_internal
    panic: Segmentation fault
    bug: {issue: openziti/ziti-sdk-c#872, fixed: [1.6.0], since: '1.2.0'}
    meaning: The identity file references a key in the original Windows or macOS host's key store.
    steps:
      - repair: >-
          Move the copied identity file out of the identity directory, enroll this host with its own JWT, and start
          the tunneler.
        command: '@change-file'

  - id: defect-desktop-edge-win-824
    title: 'Re-enrolling an identity on Windows fails: Object already exists'
    category: defects
    severity: error
    program: edge-tunnel
    texts:
      - ']: Object already exists'
    bug: {issue: openziti/desktop-edge-win#824, fixed: [1.6.0], conclusive: false}
    meaning: The key store still holds the key from this identity's previous enrollment.
    steps:
      - prevent: >-
          Upgrade the tunneler to 1.6.0 or later, or enroll without the key store, which saves the private key in the
          identity file.

  - id: defect-ziti-sdk-c-920
    title: Tunneler crashes when enrolling with an outdated network JWT
    category: defects
    severity: critical
    program: edge-tunnel
    frames:
      - link_close_cb
      - enroll
    panic: Segmentation fault
    bug: {issue: openziti/ziti-sdk-c#920, fixed: []}
    meaning: The controller's certificate no longer matches the network JWT used for enrollment.
    steps:
      - repair: Download a new network JWT from the controller, and enroll with it.
      - confirm: Confirm that the enrollment finishes and that the identity file is not empty.

  - id: defect-ziti-sdk-c-1123
    title: Tunneler crashes sending posture data to a router
    category: defects
    severity: critical
    program: edge-tunnel
    frames:
      - ziti_send_posture_er
    panic: Segmentation fault
    bug: {issue: openziti/ziti-sdk-c#1123, fixed: [1.18.8]}
    meaning: An edge router connected before one of the posture queries had an answer.
    steps:
      - repair: Restart the tunneler if it has not restarted automatically.
        command: '@start ziti-edge-tunnel'
        run-on: "{.at|the tunneler's host}"
        for: stopped

  - id: defect-ziti-sdk-c-1218
    title: Tunneler crashes when an MFA code is rejected
    category: defects
    severity: critical
    program: edge-tunnel
    frames:
      - legacy_totp_cb
    panic: Segmentation fault
    bug: {issue: openziti/ziti-sdk-c#1218, fixed: [1.22.0], conclusive: false}
    meaning: With legacy authentication, the controller rejected a code that was entered for an MFA posture check.
    steps:
      - repair: Restart the tunneler if it has not restarted automatically.
        command: '@start ziti-edge-tunnel'
        run-on: "{.at|the tunneler's host}"
        for: stopped

  - id: defect-ziti-sdk-c-1205
    title: Tunneler crashes when a hosted service closes during a controller request
    category: defects
    severity: critical
    program: edge-tunnel
    frames:
      - list_routers_cb
    panic: Segmentation fault
    bug: {issue: openziti/ziti-sdk-c#1205, fixed: [1.22.0], conclusive: false}
    meaning: The listener was freed while its request for edge routers was still under way.
    steps:
      - repair: Restart the tunneler if it has not restarted automatically.
        command: '@start ziti-edge-tunnel'
        run-on: "{.at|the tunneler's host}"
        for: stopped

  - id: defect-ziti-sdk-c-1174
    title: Tunneler crashes with SIGFPE as its API session expires
    category: defects
    severity: critical
    program: edge-tunnel
    texts:
      - 'ziti-edge-tunnel.service: Main process exited, code=%s, status=8/FPE'
    bug: {issue: openziti/ziti-sdk-c#1174, fixed: [1.20.0], since: '1.11.2'}
    meaning: >-
      With legacy authentication, the tunneler divides by zero if a refresh fails less than three seconds before the
      session expires, as it can during a controller outage.
    steps:
      - repair: Restart the tunneler if it has not restarted automatically.
        command: '@start ziti-edge-tunnel'
        run-on: "{.at|the tunneler's host}"
        for: stopped
    samples:
      match: ['Oct 20 09:00:00 gw1 systemd[1]: ziti-edge-tunnel.service: Main process exited, code=dumped, status=8/FPE']

  - id: defect-ziti-sdk-c-1117
    title: 'OIDC token refresh is stuck: refresh is already in progress'
    category: defects
    severity: error
    program: edge-tunnel
    texts:
      - refresh is already in progress
    bug: {issue: openziti/ziti-sdk-c#1117, fixed: [1.18.6], conclusive: false}
    meaning: >-
      A refresh request was lost when its connection dropped. All later refreshes are skipped, so the identity loses
      access. The message is logged only at debug level, and an occasional one is normal.
    steps:
      - repair: Restart the tunneler.
        command: '@restart ziti-edge-tunnel'
        run-on: "{.at|the tunneler's host}"
        warning: restarting drops all connections through this tunneler.

  - id: defect-ziti-sdk-c-1065
    title: Tunneler crashes with a bus error on 32-bit ARM
    category: defects
    severity: critical
    program: edge-tunnel
    frames:
      - read_int32
    panic: Bus error
    bug: {issue: openziti/ziti-sdk-c#1065, fixed: [1.17.1]}
    meaning: The crash occurs while reading an incoming message.
    steps:
      - prevent: Upgrade the tunneler to 1.17.1 or later, or run the arm64 build on a 64-bit OS.

  - id: defect-ziti-sdk-c-1025
    title: Tunneler crashes connecting to a router before its identity loads
    category: defects
    severity: critical
    program: edge-tunnel
    frames:
      - new_ziti_channel
    panic: Segmentation fault
    bug: {issue: openziti/ziti-sdk-c#1025, fixed: [1.15.0]}
    meaning: An edge router was discovered before the identity's details had loaded, for example after a timeout.
    steps:
      - repair: Restart the tunneler if it has not restarted automatically.
        command: '@start ziti-edge-tunnel'
        run-on: "{.at|the tunneler's host}"
        for: stopped

  - id: defect-ziti-sdk-c-1025-2
    same-as: defect-ziti-sdk-c-1025
    title: OIDC token refresh does not recover from a network outage
    severity: error
    program: edge-tunnel
    texts:
      - OIDC token refresh failed (trying again)
    bug: {conclusive: false}
    meaning: >-
      An outage can permanently break the connection that refreshes the token, so the identity loses access when its
      token expires.
    steps:
      - repair: Restart the tunneler if the failures continue after the network is back.
        command: '@restart ziti-edge-tunnel'
        run-on: "{.at|the tunneler's host}"
        warning: restarting drops all connections through this tunneler.

  - id: defect-ziti-sdk-c-977
    title: Tunneler crashes refreshing an identity that has never connected
    category: defects
    severity: critical
    program: edge-tunnel
    frames:
      - ziti_force_api_session_refresh
    panic: Segmentation fault
    bug: {issue: openziti/ziti-sdk-c#977, fixed: [1.10.3]}
    meaning: The forced refresh segfaults if the identity has not yet reached its controller.
    steps:
      - prevent: Until you upgrade, refresh the identity only while the controller is reachable.

  - id: defect-ziti-sdk-c-928
    title: Tunneler hangs at 100% CPU processing timers
    category: defects
    severity: error
    program: edge-tunnel
    frames:
      - ztx_process_deadlines
    bug: {issue: openziti/ziti-sdk-c#928, fixed: [1.7.15], conclusive: false}
    meaning: >-
      A timer keeps rescheduling itself with no delay, and all traffic stops. A healthy tunneler is in
      `ztx_process_deadlines` only briefly. The only known trigger is in C SDK 1.9.4, which no tunneler release uses.
    steps:
      - repair: Restart the tunneler.
        command: '@restart ziti-edge-tunnel'
        run-on: "{.at|the tunneler's host}"
        warning: restarting drops all connections through this tunneler.
      - confirm: Confirm that the tunneler's CPU use is back to normal, and that you can connect to a service.
