version: 1

signatures:
  - id: defect-ziti-tunnel-sdk-c-1378
    title: Large downloads fill the tunneler's memory
    category: defects
    severity: critical
    program: edge-tunnel
    texts:
      - bytes of undelivered data
    defect: {issue: openziti/ziti-tunnel-sdk-c#1378, fixed: [], sure: false}
    meaning: >-
      A large download or video comes faster than its receiver takes it. The tunneler keeps the rest in memory without
      limit and uses a whole core; in the end the system kills it. The line comes when such a connection closes: hundreds
      of millions of bytes mean the defect, small numbers only that the receiver closed the connection.
    steps:
      - do: Give the tunneler's service or container a memory limit, so that only the tunneler is restarted.

  - id: defect-ziti-sdk-c-1120
    title: Tunneler crashes if it starts within a minute of the machine
    category: defects
    severity: critical
    program: edge-tunnel
    panic: Segmentation fault
    texts:
      - no controllers are online
    defect: {issue: openziti/ziti-sdk-c#1120, fixed: [1.18.7], since: '1.18.6', sure: false}
    meaning: It happens when the tunneler starts within the first minute after the machine was switched on.
    steps:
      - do: 'Let the service manager start it again: from the second minute on it works.'

  - id: defect-ziti-tunnel-sdk-c-1403
    title: A full disk can destroy an identity file
    category: defects
    severity: error
    program: edge-tunnel
    texts:
      - op[open new config] failed
      - op[write new config] failed
    defect: {issue: openziti/ziti-tunnel-sdk-c#1403, fixed: [1.18.7], since: '0.17.24'}
    meaning: >-
      A changed identity file cannot be saved, for instance because the disk is full. The old file was already renamed,
      and the new one is missing or incomplete. After the next restart the identity is gone.
    steps:
      - do: Free the disk or correct the rights. Then copy the identity's file that ends in .bak back to its old name.

  - id: defect-ziti-sdk-c-1114
    title: One failed request after the login is never repeated
    category: defects
    severity: error
    program: edge-tunnel
    texts:
      - failed to get api session
      - failed to get CA bundle from controller
    defect: {issue: openziti/ziti-sdk-c#1114, fixed: [1.18.6], since: '1.11.2', sure: false}
    meaning: >-
      One request right after the login fails and is not repeated. The controller does not get the device's posture data,
      and an identity without its own certificate does not reach the routers. Harmless if the identity logs in again
      afterwards.
    steps:
      - do: Switch the identity off and on, or restart the tunneler.

  - id: defect-ziti-sdk-c-1111
    title: Tunneler crashes after it has renewed a certificate
    category: defects
    severity: critical
    program: edge-tunnel
    panic: double free detected
    texts:
      - successfully generated extended cert
      - successfully verified extended cert
    defect: {issue: openziti/ziti-sdk-c#1111, fixed: [1.18.5], since: '1.11.2', sure: false}
    meaning: >-
      The certificate of an identity has just been renewed. The tunneler uses freed memory again later, at the latest when
      the identity logs in again.
    steps:
      - do: Let the service manager start it again.

  - id: defect-ziti-sdk-c-1106
    title: Tunneler switches endlessly between two ways to log in
    category: defects
    severity: error
    program: edge-tunnel
    texts:
      - controller reported OIDC_AUTH capability without OIDC API version
    defect: {issue: openziti/ziti-sdk-c#1106, fixed: [1.18.5], since: '1.9.7', sure: false}
    meaning: >-
      A controller older than 1.4.0 announces OIDC but does not say where. The client changes its way to log in endlessly
      and uses a whole core. A single line is harmless.
    steps:
      - do: Upgrade the controller to 1.4.0 or later.

  - id: defect-ziti-tunnel-android-484
    title: Android app crashes on 32-bit ARM
    category: defects
    severity: critical
    program: edge-tunnel
    texts:
      - BUS_ADRALN
    defect: {issue: openziti/ziti-tunnel-android#484, fixed: [1.17.1]}
    meaning: >-
      It happens in the Android app on a 32-bit ARM device, when the tunnel starts or an identity is added. The number is
      that of ziti-tunnel, which the app shows next to its own.
    steps:
      - do: Update the app.

  - id: defect-ziti-sdk-c-1024
    title: Connections break after a router refused a new token
    category: defects
    severity: error
    program: edge-tunnel
    texts:
      - failed to update token
    defect: {issue: openziti/ziti-sdk-c#1024, fixed: [1.14.4], since: '1.2.0', sure: false}
    meaning: >-
      A router refuses the renewed token and the client keeps using the old one. When that expires, its connections break.
    steps:
      - do: Restart the tunneler.

  - id: defect-ziti-sdk-c-1005
    title: Tunneler crashes when an identity is disabled
    category: defects
    severity: critical
    program: edge-tunnel
    texts:
      - double free detected
    defect: {issue: openziti/ziti-sdk-c#1005, fixed: [1.11.1], since: '1.11.0', sure: false}
    meaning: >-
      An identity with the older kind of login is disabled or removed, or the tunneler stops; the same memory is freed
      twice.
    steps:
      - do: Upgrade to 1.11.1 or later.

  - id: defect-ziti-sdk-c-986
    title: Harmless error about an invalid JWT
    category: defects
    severity: info
    program: edge-tunnel
    texts:
      - invalid JWT provided
    defect: {issue: openziti/ziti-sdk-c#986, fixed: [1.10.7], since: '1.9.8'}
    meaning: >-
      At log level DEBUG, or when the tunneler's state is dumped, the program takes an old kind of token for a broken new
      one. Nothing is wrong with it.
    steps:
      - do: Ignore it.

  - id: defect-ziti-sdk-c-980
    title: Hosted service stays without a terminator on a router
    category: defects
    severity: error
    program: edge-tunnel
    texts:
      - failed to bind on router
    defect: {issue: openziti/ziti-sdk-c#980, fixed: [1.10.5], sure: false}
    meaning: >-
      A router refuses to host a service because the session for it has ended. The tunneler asks again with the same
      session forever, and the service stays without terminator on that router (written at debug level).
    steps:
      - do: Restart the hosting tunneler.

  - id: defect-ziti-sdk-c-972
    title: Requests are refused after a login to an older controller
    category: defects
    severity: error
    program: edge-tunnel
    panic: UNAUTHORIZED
    texts:
      - controller reported OIDC_AUTH capability without OIDC API version
    defect: {issue: openziti/ziti-sdk-c#972, fixed: [1.10.1], since: '1.9.7', sure: false}
    meaning: >-
      With a controller older than 1.4.0 that has OIDC enabled, the login succeeds but every request after it is refused.
    steps:
      - do: Upgrade the controller to 1.4.0 or later, or the tunneler.

  - id: defect-ziti-tunnel-sdk-c-1253
    title: Host refuses a name because of upper and lower case letters
    category: defects
    severity: error
    program: edge-tunnel
    texts:
      - is not in allowedAddresses
    defect: {issue: openziti/ziti-tunnel-sdk-c#1253, fixed: [1.10.0], sure: false}
    meaning: >-
      A program asks for a host name with other upper and lower case letters than allowedAddresses has, and the host
      refuses the connection. If the name really is not in the list, the line is right.
    steps:
      - do: Write the name in allowedAddresses as the programs use it.

  - id: defect-ziti-tunnel-sdk-c-1244
    title: Hosting tunneler crashes when a service is taken away
    category: defects
    severity: critical
    program: edge-tunnel
    panic: Segmentation fault
    texts:
      - 'incoming connection failed: service not available'
    defect: {issue: openziti/ziti-tunnel-sdk-c#1244, fixed: [1.9.9], since: '1.4.5', sure: false}
    meaning: It happens when a service that the tunneler hosts is deleted, or when the permission to host it is removed.
    steps:
      - do: Let the service manager start it again.

  - id: defect-ziti-sdk-c-961
    title: Tunneler crashes at start with an older OIDC controller
    category: defects
    severity: critical
    program: edge-tunnel
    panic: Segmentation fault
    texts:
      - using OIDC authentication method
    defect: {issue: openziti/ziti-sdk-c#961, fixed: [1.9.7], since: '1.7.15', sure: false}
    meaning: It happens at every start with a controller older than 1.4.0 that has OIDC enabled (seen with 1.1.15).
    steps:
      - do: Upgrade the tunneler to 1.10.1 or later, or the controller to 1.4.0 or later.

  - id: defect-ziti-sdk-c-939
    title: Tunneler crashes when an identity is removed
    category: defects
    severity: critical
    program: edge-tunnel
    frames:
      - on_ziti_event
      - free_ztx
    defect: {issue: openziti/ziti-sdk-c#939, fixed: [1.7.19], sure: false}
    meaning: >-
      It happens when an identity is removed or the tunneler stops: its name is written to the log after the memory was
      freed.
    steps:
      - do: Let the service manager start it again.

  - id: defect-ziti-sdk-c-905
    title: Dials fail after a permission was removed and given back
    category: defects
    severity: error
    program: edge-tunnel
    texts:
      - failed to connect, reason=invalid session
    defect: {issue: openziti/ziti-sdk-c#905, fixed: [1.7.11], sure: false}
    meaning: >-
      The permission to dial a service was removed and given back. The client keeps its old session, and every dial fails.
      A single line after a change of policies is normal.
    steps:
      - do: Switch the identity off and on, or restart the tunneler.

  - id: defect-ziti-sdk-c-861
    title: Terminators are gone after controllers were restarted
    category: defects
    severity: error
    program: edge-tunnel
    texts:
      - failed to bind on router
      - failed to bind over ch
    defect: {issue: openziti/ziti-sdk-c#861, fixed: [1.6.0], sure: false}
    meaning: >-
      The controllers of a cluster are restarted one after the other. A failed attempt to host a service is not repeated,
      and its terminators are gone (written at debug level).
    steps:
      - do: Restart the hosting tunneler; leave some minutes between the restarts of controllers.

  - id: defect-ziti-sdk-c-872
    title: Tunneler crashes on an identity copied from another machine
    category: defects
    severity: critical
    program: edge-tunnel
    frames:
      - load_key_internal
    panic: Segmentation fault
    defect: {issue: openziti/ziti-sdk-c#872, fixed: [1.6.0], since: '1.2.0'}
    meaning: The identity file comes from a Windows or macOS machine and names a key in that machine's key store.
    steps:
      - do: Do not copy identities. Enrol this machine with its own token.

  - id: defect-desktop-edge-win-824
    title: Identity cannot be enrolled again under its old name
    category: defects
    severity: error
    program: edge-tunnel
    texts:
      - ']: Object already exists'
    defect: {issue: openziti/desktop-edge-win#824, fixed: [1.6.0], sure: false}
    meaning: >-
      On Windows an identity was forgotten and is enrolled again with the same name: its old key is still in the key
      store.
    steps:
      - do: Enrol it under another file name, or without the key store.

  - id: defect-ziti-sdk-c-920
    title: Enrolment with an outdated network JWT crashes
    category: defects
    severity: critical
    program: edge-tunnel
    frames:
      - link_close_cb
      - enroll
    panic: Segmentation fault
    defect: {issue: openziti/ziti-sdk-c#920, fixed: []}
    meaning: Somebody enrols by URL or network JWT with a controller whose certificate no longer fits the JWT.
    steps:
      - do: Get a new network JWT from the controller.

  - id: defect-ziti-sdk-c-1117
    title: Login is no longer renewed after a lost request
    category: defects
    severity: error
    program: edge-tunnel
    texts:
      - refresh is already in progress
    defect: {issue: openziti/ziti-sdk-c#1117, fixed: [1.18.6], sure: false}
    meaning: >-
      A request to renew an OIDC token was lost with its connection. Every later one is skipped and the identity stays
      without access (written at debug level; now and then it is normal).
    steps:
      - do: Restart the tunneler.

  - id: defect-ziti-sdk-c-1065
    title: Tunneler crashes on 32-bit ARM
    category: defects
    severity: critical
    program: edge-tunnel
    frames:
      - read_int32
    panic: Bus error
    defect: {issue: openziti/ziti-sdk-c#1065, fixed: [1.17.1]}
    meaning: It happens when a message arrives on 32-bit ARM.
    steps:
      - do: Upgrade, or use a 64-bit system.

  - id: defect-ziti-sdk-c-1025
    title: Tunneler crashes when a router is found too early
    category: defects
    severity: critical
    program: edge-tunnel
    frames:
      - new_ziti_channel
    panic: Segmentation fault
    defect: {issue: openziti/ziti-sdk-c#1025, fixed: [1.15.0]}
    meaning: An edge router is found before the controller has sent the identity's details, because that request timed out.
    steps:
      - do: Let the service manager start it again.

  - id: defect-ziti-sdk-c-1025-2
    title: Login is no longer renewed after a short outage
    category: defects
    severity: error
    program: edge-tunnel
    texts:
      - OIDC token refresh failed (trying again)
    defect: {issue: openziti/ziti-sdk-c#1025, fixed: [1.15.0], sure: false}
    meaning: >-
      A short network outage breaks the connection to the identity provider permanently. The token cannot be renewed until
      it expires and the identity loses access. A few such lines during an outage are normal.
    steps:
      - do: Restart the tunneler.

  - id: defect-ziti-sdk-c-977
    title: Tunneler crashes when an identity without a controller is refreshed
    category: defects
    severity: critical
    program: edge-tunnel
    frames:
      - ziti_force_api_session_refresh
    panic: Segmentation fault
    defect: {issue: openziti/ziti-sdk-c#977, fixed: [1.10.3]}
    meaning: It happens when an identity is refreshed that has never reached its controller.
    steps:
      - do: Do not refresh it before the controller answers.

  - id: defect-ziti-sdk-c-928
    title: Tunneler uses a whole core and serves nothing
    category: defects
    severity: error
    program: edge-tunnel
    frames:
      - ztx_process_deadlines
    defect: {issue: openziti/ziti-sdk-c#928, fixed: [1.7.15], sure: false}
    meaning: >-
      A timer sets itself again with no delay. The tunneler uses a whole core and serves nothing else (an idle tunneler is
      in this function only for moments).
    steps:
      - do: Restart the tunneler.
