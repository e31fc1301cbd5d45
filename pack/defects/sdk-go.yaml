version: 1

signatures:
  - id: defect-sdk-golang-431
    title: SDK application crashes when it has no session
    category: defects
    severity: critical
    program: sdk
    frames:
      - ziti.(*ContextImpl).runSessionRefresh
    panic: invalid memory address or nil pointer dereference
    defect: {issue: openziti/sdk-golang#431, fixed: [0.30.4]}
    meaning: >-
      The application starts to refresh its session while it has none, for instance because the login has just failed or
      starts again.
    steps:
      - do: Restart the application; fixed in sdk-golang 0.20.116.

  - id: defect-sdk-golang-486
    title: Program crashes when it asks for its services without a login
    category: defects
    severity: critical
    program: sdk
    frames:
      - edge-apis.(*ApiSession).GetAccessHeader
    panic: invalid memory address or nil pointer dereference
    defect: {issue: openziti/sdk-golang#486, fixed: [0.34.0]}
    meaning: The program asks the controller for its services while it has no login, and crashes.
    steps:
      - do: Start the program again. If you build it yourself, use Go SDK 0.23.0 or later.

  - id: defect-ziti-4116-3
    title: Sessions are refused after a controller renewed its certificate
    category: defects
    severity: error
    program: sdk
    texts:
      - public key not found
    defect: {issue: openziti/ziti#4116, fixed: [], sure: false}
    meaning: >-
      A controller's certificate was renewed while it ran. Routers do not know the new key and refuse every new session.
      An application that hosts tries again without a pause, until memory or disk is full.
    steps:
      - do: Restart the controllers one after the other, now and after each renewal.

  - id: defect-sdk-golang-887-2
    title: Service stays without its host after a controller was down
    category: defects
    severity: error
    program: sdk
    texts:
      - timed out trying to create session to bind service
    defect: {issue: openziti/sdk-golang#887, fixed: [2.0.0], since: '1.7.0'}
    meaning: >-
      The controller cannot be reached for a while when the application starts to host a service. The application gives up
      permanently (sdk-golang 1.2.8 to 1.5.1).
    steps:
      - do: Restart the application once the controller can be reached.

  - id: defect-sdk-golang-999
    title: Dial to a host that has just stopped waits until its timeout
    category: defects
    severity: error
    program: sdk
    texts:
      - unable to dispatch msg received for unknown edge conn id
    defect: {issue: openziti/sdk-golang#999, fixed: [2.1.0], sure: false}
    meaning: >-
      A dial reaches a host whose listener has just closed. The host does not refuse it, so the client waits for its whole
      connect timeout.
    steps:
      - do: Dial again. Keep more than one host. Hosts with sdk-golang 2.0 refuse at once.

  - id: defect-sdk-golang-906
    title: SDK application crashes when its session is gone
    category: defects
    severity: critical
    program: sdk
    frames:
      - ziti.(*ContextImpl).getEdgeRouterConn
    panic: invalid memory address or nil pointer dereference
    defect: {issue: openziti/sdk-golang#906, fixed: [2.0.0], sure: false}
    meaning: A session is refreshed, the controller no longer knows it, and its record names no service.
    steps:
      - do: Restart the application; fixed in sdk-golang 1.7.0.

  - id: defect-sdk-golang-817
    title: SDK request hangs forever when no controller answers
    category: defects
    severity: error
    program: sdk
    frames:
      - edge-apis.(*ClientTransportPoolRandom).TryTransportForF
    panic: chan receive
    defect: {issue: openziti/sdk-golang#817, fixed: [1.6.16, 1.7.0]}
    meaning: >-
      The network has several controllers and for a moment none of them answers. The request that was under way waits
      forever, and everything that waits for it too (seen in a goroutine dump).
    steps:
      - do: Restart the application; fixed in sdk-golang 1.2.9.

  - id: defect-sdk-golang-784
    title: Harmless error about a dropped payload
    category: defects
    severity: info
    program: sdk
    texts:
      - payload dropped
    defect: {issue: openziti/sdk-golang#784, fixed: [1.6.7], since: '1.6.6'}
    meaning: A retransmission finds its channel busy; the data is sent again later.
    steps:
      - do: Ignore it.

  - id: defect-sdk-golang-777
    title: Program does not log in again after its token has expired
    category: defects
    severity: error
    program: sdk
    texts:
      - {text: 'unable to refresh apiSession, error type *oidc.Error, will retry', level: info}
    defect: {issue: openziti/sdk-golang#777, fixed: [1.6.6]}
    meaning: >-
      The login (an OIDC token) has expired, for instance after sleep or a long network outage. The program tries to renew
      it forever instead of logging in again. Only Go SDK 1.2.0 writes this line with *oidc.Error; 1.2.1 fixes it.
    steps:
      - do: Restart the program. If you build it yourself, use Go SDK 1.2.1 or later; `ziti` has it from 1.6.6 on.

  - id: defect-sdk-golang-659
    title: Encrypted connection breaks when several threads write
    category: defects
    severity: error
    program: sdk
    texts:
      - crypto failed on msg of size=
    defect: {issue: openziti/sdk-golang#659, fixed: [1.4.0], sure: false}
    meaning: >-
      An application writes to one encrypted connection from several threads. The other end cannot decrypt the data and
      the connection ends.
    steps:
      - do: Let only one thread write to a connection, or build the writing application with sdk-golang 0.23.45 or later.
