version: 1

signatures:
  - id: defect-ziti-sdk-c-843
    title: Identity does not log in again after long sleep
    category: defects
    severity: error
    program: edge-tunnel
    texts:
      - 'OIDC token refresh failed: '
    defect: {issue: openziti/ziti-sdk-c#843, fixed: [1.5.5], since: '1.2.0', sure: false}
    meaning: >-
      In a network with several controllers the machine wakes from long sleep. The login cannot be renewed, the session is
      given up, and the identity does not log in again.
    steps:
      - do: Restart the tunneler.

  - id: defect-ziti-sdk-c-840
    title: Log fills with messages for a closed connection
    category: defects
    severity: info
    program: edge-tunnel
    texts:
      - received message without conn_id or for unknown connection
    defect: {issue: openziti/ziti-sdk-c#840, fixed: [1.5.5], sure: false}
    meaning: >-
      A router still sends data for a connection that the client has closed, because nobody tells it so. The line repeats
      for the same conn_id. A few lines at the end of a connection are normal.
    steps:
      - do: Restart the tunneler if the line floods the log.

  - id: defect-ziti-tunnel-sdk-c-1110
    title: Log fills with dropped packets under load
    category: defects
    severity: error
    program: edge-tunnel
    texts:
      - pbuf_alloc failed
    defect: {issue: openziti/ziti-tunnel-sdk-c#1110, fixed: [1.5.3], sure: false}
    meaning: >-
      The log gets a line for each packet dropped under load. The shortage itself is real: connections that do not take
      their data, or too much UDP traffic.
    steps:
      - do: Restart the tunneler if the lines do not stop.

  - id: defect-ziti-sdk-c-819
    title: Hosting tunneler crashes when a service is taken away
    category: defects
    severity: critical
    program: edge-tunnel
    frames:
      - get_service_cb
    panic: Segmentation fault
    defect: {issue: openziti/ziti-sdk-c#819, fixed: [1.4.5]}
    meaning: It happens when a service that the tunneler hosts is deleted, or when the permission to host it is removed.
    steps:
      - do: Let the service manager start it again.

  - id: defect-ziti-sdk-c-816
    title: Tunneler crashes on a cluster member without a client API
    category: defects
    severity: critical
    program: edge-tunnel
    panic: Segmentation fault
    texts:
      - url[<unset>]
    defect: {issue: openziti/ziti-sdk-c#816, fixed: [1.4.2], since: '1.3.0'}
    meaning: The controller lists a member of its cluster that offers no client API.
    steps:
      - do: Let that controller offer edge-client, or upgrade to 1.4.2 or later.

  - id: defect-ziti-sdk-c-814
    title: Tunneler crashes when it renews an expired login
    category: defects
    severity: critical
    program: edge-tunnel
    frames:
      - ziti_channel_update_token
    panic: Segmentation fault
    defect: {issue: openziti/ziti-sdk-c#814, fixed: [1.4.1], since: '1.2.0'}
    meaning: The login is renewed after the old one has already ended.
    steps:
      - do: Let the service manager start it again.

  - id: defect-ziti-sdk-c-810
    title: Client drops router messages with an empty header
    category: defects
    severity: error
    program: edge-tunnel
    texts:
      - misaligned message headers
    defect: {issue: openziti/ziti-sdk-c#810, fixed: [1.3.9], since: '1.3.0', sure: false}
    meaning: >-
      A router sends a message whose last header is empty, which is allowed; the client drops the message, so a dial or the
      data in it is lost. Later releases add lengths to the line; then the message is really damaged.
    steps:
      - do: Upgrade to 1.3.9 or later.

  - id: defect-ziti-sdk-c-804
    title: Enrolment in a cluster fails at random
    category: defects
    severity: error
    program: edge-tunnel
    texts:
      - failed to verify JWT signature
    defect: {issue: openziti/ziti-sdk-c#804, fixed: [1.3.6], since: '1.2.7', sure: false}
    meaning: >-
      The client enrols in a cluster and asks another controller than the one that signed the token. An expired token, or
      one of another network, gives the same line.
    steps:
      - do: Try again; each attempt takes a controller at random.

  - id: defect-ziti-sdk-c-644
    title: Dials fail after the host lost a router and found it again
    category: defects
    severity: error
    program: edge-tunnel
    texts:
      - 'failed to establish encryption: crypto error'
    defect: {issue: openziti/ziti-sdk-c#644, fixed: [1.3.6], sure: false}
    meaning: >-
      The hosting tunneler lost a router and found it again, and now uses a new key, while the router still has the old
      one. Every dial through it fails. Two ends with different encryption settings give the same line.
    steps:
      - do: Restart the hosting tunneler.

  - id: defect-ziti-tunnel-sdk-c-1068
    title: Harmless error about a network adapter at start
    category: defects
    severity: info
    program: edge-tunnel
    texts:
      - 'Failed to find matching adapter name: Element not found'
    defect: {issue: openziti/ziti-tunnel-sdk-c#1068, fixed: [1.3.4]}
    meaning: >-
      On Windows, at each start: the tunneler looks for a network adapter left over from last time and finds none, as it
      should be.
    steps:
      - do: Ignore it.

  - id: defect-ziti-tunnel-sdk-c-1073
    title: New controller address is lost at the next restart
    category: defects
    severity: error
    program: edge-tunnel
    texts:
      - controller supplied new address
    defect: {issue: openziti/ziti-tunnel-sdk-c#1073, fixed: [1.3.3], since: '0.22.11', sure: false}
    meaning: >-
      The controller announces a new address or new CA certificates, and the identity file is not changed. Everything
      works until a restart, when the old address or certificates may no longer work (1.1.4.1 and 1.1.4.2 have the fix
      too).
    steps:
      - do: Before the next restart upgrade the tunneler, and keep the controller's old address alive.

  - id: defect-ziti-sdk-c-762
    title: Tunneler crashes when an identity without a controller is disabled
    category: defects
    severity: critical
    program: edge-tunnel
    frames:
      - ziti_stop_internal
    panic: Segmentation fault
    defect: {issue: openziti/ziti-sdk-c#762, fixed: [1.2.7], since: '1.2.0'}
    meaning: It happens when an identity is disabled or removed while its controller cannot be reached.
    steps:
      - do: Leave it switched on until the controller answers.

  - id: defect-ziti-sdk-c-761
    title: Tunneler crashes after wake-up if an identity is disabled
    category: defects
    severity: critical
    program: edge-tunnel
    panic: Segmentation fault
    texts:
      - 'endpoint state change reported: woken['
    defect: {issue: openziti/ziti-sdk-c#761, fixed: [1.2.5], sure: false}
    meaning: >-
      It happens when the machine wakes up or is unlocked while an identity is disabled (seen on macOS: its log just ends
      there).
    steps:
      - do: Let the service manager start it again, or connect again in the app.

  - id: defect-ziti-tunnel-sdk-c-1023
    title: Hosting tunneler uses a whole core and serves nothing
    category: defects
    severity: error
    program: edge-tunnel
    frames:
      - process_bindings
    defect: {issue: openziti/ziti-tunnel-sdk-c#1023, fixed: [1.2.4], since: '1.2.3', sure: false}
    meaning: >-
      The tunneler wants to host a service before its session has arrived. It tries without pause, uses a whole core and
      serves nothing else.
    steps:
      - do: Upgrade to 1.2.4 or later.

  - id: defect-ziti-tunnel-sdk-c-961
    title: All connections freeze after a program drops one
    category: defects
    severity: error
    program: edge-tunnel
    frames:
      - tcp_slowtmr
    defect: {issue: openziti/ziti-tunnel-sdk-c#961, fixed: [1.1.4, 1.2.0], sure: false}
    meaning: >-
      A program drops its connection while the service is still being dialled. The tunneler's list of connections becomes
      a circle; it uses a whole core and all its connections freeze.
    steps:
      - do: Restart the tunneler.

  - id: defect-ziti-tunnel-sdk-c-883
    title: Tunneler crashes when MFA is set up
    category: defects
    severity: critical
    program: edge-tunnel
    frames:
      - on_enable_mfa
    panic: Segmentation fault
    defect: {issue: openziti/ziti-tunnel-sdk-c#883, fixed: [1.0.4]}
    meaning: It happens when MFA is set up and the controller sends no recovery codes.
    steps:
      - do: Let the service manager start it again.

  - id: defect-ziti-sdk-c-850
    title: Tunneler crashes on a cluster member without an API version
    category: defects
    severity: critical
    program: edge-tunnel
    frames:
      - internal_ctrl_list_cb
    panic: Segmentation fault
    defect: {issue: openziti/ziti-sdk-c#850, fixed: [1.5.8]}
    meaning: The controller lists a member of its cluster whose API has no version.
    steps:
      - do: Let the service manager start it again.

  - id: defect-ziti-sdk-c-781
    title: Tunneler crashes on a login without an external auth URL
    category: defects
    severity: critical
    program: edge-tunnel
    frames:
      - oidc_client_configure
      - ztx_init_external_auth
      - ziti_use_ext_jwt_signer
    panic: Segmentation fault
    defect: {issue: openziti/ziti-sdk-c#781, fixed: [1.3.0]}
    meaning: It happens at a login through an external JWT signer that has no external auth URL.
    steps:
      - do: Set the URL on the signer.

  - id: defect-ziti-tunnel-sdk-c-900
    title: Tunneler crashes at start when a router connects early
    category: defects
    severity: critical
    program: edge-tunnel
    frames:
      - on_ziti_event
    panic: Segmentation fault
    defect: {issue: openziti/ziti-tunnel-sdk-c#900, fixed: [1.2.0]}
    meaning: It happens at the start, when an edge router connects before the identity's details are loaded.
    steps:
      - do: Let the service manager start it again.

  - id: defect-ziti-sdk-c-680
    title: Enrolment with a certificate of your own CA crashes
    category: defects
    severity: critical
    program: edge-tunnel
    frames:
      - enroll_cb
    panic: Segmentation fault
    defect: {issue: openziti/ziti-sdk-c#680, fixed: [1.0.5]}
    meaning: It happens when somebody enrols with a certificate of their own CA (ottca).
    steps:
      - do: 'Enrol with the ziti CLI: ziti edge enroll FILE.jwt --cert CERT --key KEY.'
