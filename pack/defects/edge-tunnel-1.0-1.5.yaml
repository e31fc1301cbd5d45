# Known bugs in ziti-edge-tunnel and the C SDK, 1.0 to 1.5. See "Known bugs" in docs/rules.md.
version: 1

signatures:
  - id: defect-ziti-sdk-c-843
    title: Identity does not re-authenticate after a long sleep
    category: defects
    severity: error
    program: edge-tunnel
    texts:
      - 'OIDC token refresh failed: '
    bug: {issue: openziti/ziti-sdk-c#843, fixed: [1.5.5], since: '1.2.0', conclusive: false}
    meaning: >-
      In an HA network, the OIDC token refresh fails on wake and the tunneler abandons the API session without creating
      a new one. Any controller outage causes the same message.
    steps:
      - repair: Restart the tunneler if the identity stays offline while the controller is reachable.
        command: '@restart ziti-edge-tunnel'
        run-on: "{.at|the tunneler's host}"
        warning: restarting drops all connections through this tunneler.
      - confirm: Confirm that the identity lists its services, and that you can connect to one.

  - id: defect-ziti-sdk-c-840
    title: Tunneler log is flooded with messages for an unknown connection
    category: defects
    severity: info
    program: edge-tunnel
    texts:
      - received message without conn_id or for unknown connection
    bug: {issue: openziti/ziti-sdk-c#840, fixed: [1.5.5], conclusive: false}
    meaning: >-
      The router was not told that the client closed the connection and keeps sending data for that `conn_id`. A few
      messages as a connection closes are normal.
    steps:
      - repair: Restart the tunneler if the flood continues.
        command: '@restart ziti-edge-tunnel'
        run-on: "{.at|the tunneler's host}"
        warning: restarting drops all connections through this tunneler.

  - id: defect-ziti-tunnel-sdk-c-1110
    title: Tunneler floods its log with pbuf_alloc failed under load
    category: defects
    severity: error
    program: edge-tunnel
    texts:
      - pbuf_alloc failed
    bug: {issue: openziti/ziti-tunnel-sdk-c#1110, fixed: [1.5.3], conclusive: false}
    meaning: >-
      Every dropped packet is logged, and the fix only reduces that logging. The buffer shortage is real, caused by
      slow readers or heavy UDP traffic.
    steps:
      - repair: Restart the tunneler if the messages continue.
        command: '@restart ziti-edge-tunnel'
        run-on: "{.at|the tunneler's host}"
        warning: restarting drops all connections through this tunneler.
      - confirm: Confirm that connections work under load. A quieter log after the upgrade does not prove that.

  - id: defect-ziti-sdk-c-819
    title: Hosting tunneler crashes when it loses a service
    category: defects
    severity: critical
    program: edge-tunnel
    frames:
      - get_service_cb
    panic: Segmentation fault
    bug: {issue: openziti/ziti-sdk-c#819, fixed: [1.4.5]}
    meaning: Deleting a hosted service, or revoking all of the identity's access to it, triggers the crash.
    steps:
      - repair: Restart the tunneler if it has not restarted automatically.
        command: '@start ziti-edge-tunnel'
        run-on: "{.at|the tunneler's host}"
        for: stopped

  - id: defect-ziti-sdk-c-816
    title: Tunneler crashes when a cluster member has no client API
    category: defects
    severity: critical
    program: edge-tunnel
    panic: Segmentation fault
    texts:
      - url[<unset>]
    bug: {issue: openziti/ziti-sdk-c#816, fixed: [1.4.2], since: '1.3.0'}
    meaning: The controller list includes a member with no client API URL.
    steps:
      - repair: Enable `edge-client` on that controller, or upgrade the tunneler to 1.4.2 or later.

  - id: defect-ziti-sdk-c-814
    title: Tunneler crashes when refreshing an expired API session
    category: defects
    severity: critical
    program: edge-tunnel
    frames:
      - ziti_channel_update_token
    panic: Segmentation fault
    bug: {issue: openziti/ziti-sdk-c#814, fixed: [1.4.1], since: '1.2.0'}
    meaning: The token update arrives after the previous API session has ended.
    steps:
      - repair: Restart the tunneler if it has not restarted automatically.
        command: '@start ziti-edge-tunnel'
        run-on: "{.at|the tunneler's host}"
        for: stopped

  - id: defect-ziti-sdk-c-810
    title: 'Client drops router messages: misaligned message headers'
    category: defects
    severity: error
    program: edge-tunnel
    texts:
      - misaligned message headers
    bug: {issue: openziti/ziti-sdk-c#810, fixed: [1.3.9], since: '1.3.0', conclusive: false}
    meaning: >-
      The client wrongly rejects a message whose last header is empty, and disconnects from the router, which drops
      the client's connections through that router. If the error includes lengths, as in fixed versions, the message
      really is malformed.
    steps:
      - prevent: Upgrade to ziti-edge-tunnel 1.3.9 or later.

  - id: defect-ziti-sdk-c-804
    title: HA enrollment intermittently fails to verify the JWT signature
    category: defects
    severity: error
    program: edge-tunnel
    texts:
      - failed to verify JWT signature
    bug: {issue: openziti/ziti-sdk-c#804, fixed: [1.3.6], since: '1.2.7', conclusive: false}
    meaning: >-
      The client verifies the token against a controller that did not sign it. A TLS proxy, or a server certificate
      replaced since the token was issued, causes the same error.
    steps:
      - repair: >-
          Retry the enrollment, which picks a controller at random. If it always fails, bypass any TLS proxy and use a
          new token.

  - id: defect-ziti-sdk-c-644
    title: Dials to a hosting tunneler fail with a crypto error
    category: defects
    severity: error
    program: edge-tunnel
    texts:
      - 'failed to establish encryption: crypto error'
    bug: {issue: openziti/ziti-sdk-c#644, fixed: [1.3.6], conclusive: false}
    meaning: The client received an invalid public key for the hosting tunneler, so end-to-end encryption failed.
    steps:
      - repair: Restart the hosting tunneler.
        command: '@restart ziti-edge-tunnel'
        run-on: "{.at|the hosting tunneler's host}"
        warning: restarting drops all connections through this tunneler.

  - id: defect-ziti-tunnel-sdk-c-1068
    title: Tunneler logs a spurious adapter error at startup on Windows
    category: defects
    severity: info
    program: edge-tunnel
    texts:
      - 'Failed to find matching adapter name: Element not found'
    bug: {issue: openziti/ziti-tunnel-sdk-c#1068, fixed: [1.3.4]}
    meaning: The tunneler looks for a leftover network adapter and logs an error when, as expected, there is none.
    steps:
      - repair: Ignore this message.

  - id: defect-ziti-tunnel-sdk-c-1073
    title: Tunneler does not save a new controller address
    category: defects
    severity: error
    program: edge-tunnel
    texts:
      - controller supplied new address
    bug: {issue: openziti/ziti-tunnel-sdk-c#1073, fixed: [1.2.9], since: '0.22.11', conclusive: false}
    meaning: >-
      Address and CA bundle updates are not written to the identity file, so the tunneler may fail to connect after a
      restart. Versions 1.1.4.1 and 1.1.4.2 also include the fix. Healthy logs have the same info message, so zlog
      does not report this bug from a log.
    steps:
      - prevent: >-
          Upgrade the tunneler to 1.2.9 or later before its next restart, and keep the old controller address
          reachable until then.

  - id: defect-ziti-sdk-c-762
    title: Tunneler crashes when disabling an identity that is offline
    category: defects
    severity: critical
    program: edge-tunnel
    frames:
      - ziti_stop_internal
    panic: Segmentation fault
    bug: {issue: openziti/ziti-sdk-c#762, fixed: [1.2.7], since: '1.2.0'}
    meaning: Disabling or removing an identity that has not yet reached its controller triggers the crash.
    steps:
      - prevent: Until you upgrade, leave the identity enabled while the controller is unreachable.

  - id: defect-ziti-sdk-c-761
    title: Tunneler crashes on wake or unlock with a disabled identity
    category: defects
    severity: critical
    program: edge-tunnel
    panic: Segmentation fault
    texts:
      - 'endpoint state change reported: woken['
    bug: {issue: openziti/ziti-sdk-c#761, fixed: [1.2.5], conclusive: false}
    meaning: >-
      The crash has been seen on macOS, where the log ends at the state change message. Every wake or unlock logs that
      info message, so only `zlog explain` recognizes it.
    steps:
      - repair: Restart the tunneler, or reconnect in the app.

  - id: defect-ziti-tunnel-sdk-c-1023
    title: Hosting tunneler binds a service before its session arrives
    category: defects
    severity: error
    program: edge-tunnel
    frames:
      - process_bindings
    bug: {issue: openziti/ziti-tunnel-sdk-c#1023, fixed: [1.2.4], since: '1.2.3', conclusive: false}
    meaning: Without the service's session, the tunneler keeps retrying the bind, or crashes if a router is connected.
    steps:
      - prevent: Upgrade to ziti-edge-tunnel 1.2.4 or later.

  - id: defect-ziti-tunnel-sdk-c-961
    title: Tunneler hangs at 100% CPU after a client aborts a connection
    category: defects
    severity: error
    program: edge-tunnel
    frames:
      - tcp_slowtmr
    bug: {issue: openziti/ziti-tunnel-sdk-c#961, fixed: [1.1.4, 1.2.0], conclusive: false}
    meaning: Closing a connection mid-dial creates a cycle in the TCP connection list, which stalls all connections.
    steps:
      - repair: Restart the tunneler.
        command: '@restart ziti-edge-tunnel'
        run-on: "{.at|the tunneler's host}"
        warning: restarting drops all connections through this tunneler.
      - confirm: Confirm that the tunneler's CPU use is back to normal, and that you can connect to a service.

  - id: defect-ziti-tunnel-sdk-c-883
    title: Tunneler crashes during MFA enrollment
    category: defects
    severity: critical
    program: edge-tunnel
    frames:
      - on_enable_mfa
    panic: Segmentation fault
    bug: {issue: openziti/ziti-tunnel-sdk-c#883, fixed: [1.0.4]}
    meaning: The controller's response contained no recovery codes.
    steps:
      - repair: Restart the tunneler if it has not restarted automatically.
        command: '@start ziti-edge-tunnel'
        run-on: "{.at|the tunneler's host}"
        for: stopped

  - id: defect-ziti-sdk-c-850
    title: Tunneler crashes when a cluster member has no API version
    category: defects
    severity: critical
    program: edge-tunnel
    frames:
      - internal_ctrl_list_cb
    panic: Segmentation fault
    bug: {issue: openziti/ziti-sdk-c#850, fixed: [1.5.8]}
    meaning: The controller list includes a member whose API entry has no version.
    steps:
      - repair: Restart the tunneler if it has not restarted automatically.
        command: '@start ziti-edge-tunnel'
        run-on: "{.at|the tunneler's host}"
        for: stopped

  - id: defect-ziti-sdk-c-781
    title: Tunneler crashes on an external JWT signer with no auth URL
    category: defects
    severity: critical
    program: edge-tunnel
    frames:
      - oidc_client_configure
      - ztx_init_external_auth
      - ziti_use_ext_jwt_signer
    panic: Segmentation fault
    bug: {issue: openziti/ziti-sdk-c#781, fixed: [1.3.0]}
    meaning: Authenticating through the signer triggers the crash.
    steps:
      - prevent: Until you upgrade, give every signer an external auth URL.

  - id: defect-ziti-tunnel-sdk-c-900
    title: Tunneler crashes at startup on an early router connection
    category: defects
    severity: critical
    program: edge-tunnel
    frames:
      - on_ziti_event
    panic: Segmentation fault
    bug: {issue: openziti/ziti-tunnel-sdk-c#900, fixed: [1.2.0], conclusive: false}
    meaning: >-
      An edge router event arrived before the identity's details had loaded. The crash is known only from the
      2.0.0-alpha builds that preceded 1.2.0.
    steps:
      - repair: Restart the tunneler if it has not restarted automatically.
        command: '@start ziti-edge-tunnel'
        run-on: "{.at|the tunneler's host}"
        for: stopped

  - id: defect-ziti-sdk-c-680
    title: Tunneler crashes during third-party CA (ottca) enrollment
    category: defects
    severity: critical
    program: edge-tunnel
    frames:
      - enroll_cb
    panic: Segmentation fault
    bug: {issue: openziti/ziti-sdk-c#680, fixed: [1.0.5]}
    meaning: The crash occurs after the controller has accepted the certificate, so the JWT cannot be used again.
    steps:
      - check: List the identity's authenticators, and find the one that was created at the time of the crash.
        command: ziti edge list authenticators 'identity="{.identityid|the identity ID}"'
      - repair: If that authenticator exists, delete it and create another `ottca` enrollment.
        warning: deleting an authenticator locks out any device that uses it.
        risky: true
      - repair: 'Enroll with the ziti CLI instead: `ziti edge enroll <file>.jwt --cert <cert> --key <key>`.'
      - confirm: Confirm that the enrollment finishes and that the identity file is not empty.
