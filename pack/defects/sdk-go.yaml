# Known bugs in the Go SDK. See "Known bugs" in docs/rules.md.
# `fixed` and `since` are the OpenZiti releases that include the SDK version, which the steps name.
version: 1

signatures:
  - id: defect-sdk-golang-431
    title: Go SDK panics refreshing a missing API session
    category: defects
    severity: critical
    program: sdk
    frames:
      - ziti.(*ContextImpl).runSessionRefresh
    panic: invalid memory address or nil pointer dereference
    bug: {issue: openziti/sdk-golang#431, product: OpenZiti, fixed: [0.30.4]}
    meaning: The refresh ran while authentication had failed or was being repeated.
    steps:
      - repair: Restart the application.
      - prevent: >-
          Rebuild the application with sdk-golang 0.20.116 or later. For a router or `ziti tunnel`, upgrade to
          OpenZiti 0.30.4 or later.

  - id: defect-sdk-golang-486
    title: Go SDK panics on a controller request without an API session
    category: defects
    severity: critical
    program: sdk
    frames:
      - edge-apis.(*ApiSession).GetAccessHeader
    panic: invalid memory address or nil pointer dereference
    bug: {issue: openziti/sdk-golang#486, product: OpenZiti, fixed: [0.34.0]}
    meaning: The SDK made a request, such as listing services, while unauthenticated.
    steps:
      - repair: Restart the application.
      - prevent: >-
          Rebuild the application with sdk-golang 0.23.0 or later. For a router or `ziti tunnel`, upgrade to OpenZiti
          0.34.0 or later.

  - id: defect-ziti-4116-3
    same-as: defect-ziti-4116
    severity: error
    title: SDK sessions are rejected after a controller certificate renewal
    program: sdk
    texts:
      - {text: public key not found, distinctive: false}
    meaning: >-
      Routers do not learn the signing key of a certificate renewed at runtime, so they reject all new sessions.
      Hosting applications retry without backoff.

  - id: defect-sdk-golang-887-2
    same-as: defect-sdk-golang-887
    severity: error
    title: Go SDK stops trying to bind a service after a controller outage
    program: sdk
    texts:
      - timed out trying to create session to bind service
    meaning: >-
      In sdk-golang 1.2.8 to 1.5.1, hosting fails permanently if the controller is unreachable for too long during the
      bind.
    steps:
      - repair: Restart the application once the controller is reachable.
      - prevent: >-
          Rebuild the application with sdk-golang 1.5.2 or later. For a router or `ziti tunnel`, upgrade to OpenZiti
          2.0.0 or later.
        upgrades: router
      - confirm: Confirm that the service is hosted again.
        command: ziti edge list terminators 'limit none'
        expect: a row for the service.

  - id: defect-sdk-golang-999
    title: Dial to a closed SDK listener hangs until it times out
    category: defects
    severity: error
    program: sdk
    texts:
      - unable to dispatch msg received for unknown edge conn id
    bug: {issue: openziti/sdk-golang#999, product: OpenZiti, fixed: [1.6.21, 2.0.6, 2.1.0], conclusive: false}
    meaning: >-
      The hosting application drops the dial instead of rejecting it. Late data for a closed connection logs the same
      info or debug message, so only `zlog explain` recognizes it. The fix is in sdk-golang 2.0.0-pre4, and in the
      1.8 releases after 1.8.1, but not in 1.9.0.
    steps:
      - repair: Retry the dial.
      - prevent: Unless `ziti tunnel` or a router hosts the service, rebuild the hosting application with a fixed sdk-golang.
      - prevent: Host the service on more than one instance.

  - id: defect-sdk-golang-1031
    title: Go SDK panics when it retries a service refresh
    category: defects
    severity: critical
    program: sdk
    frames:
      - rand.Int63n
      - ziti.(*ContextImpl).runRefreshes
    panic: invalid argument to Int63n
    bug: {issue: openziti/sdk-golang#1031, product: OpenZiti, fixed: [1.6.23, 2.0.9, 2.1.0]}
    meaning: >-
      The controller was unavailable, and the service refresh interval is 10 seconds or less. The fix is in sdk-golang
      1.8.3 and 2.0.0-pre6.
    steps:
      - repair: Set the refresh interval (`RefreshInterval`, or `--svcPollRate` for `ziti tunnel`) above 10 seconds, and restart.

  - id: defect-sdk-golang-906
    title: Go SDK panics when a refreshed session no longer exists
    category: defects
    severity: critical
    program: sdk
    frames:
      - ziti.(*ContextImpl).getEdgeRouterConn
    panic: invalid memory address or nil pointer dereference
    bug: {issue: openziti/sdk-golang#906, product: OpenZiti, fixed: [1.6.21, 2.0.0], conclusive: false}
    meaning: The controller did not find the session, and the SDK's record of it has no service.
    steps:
      - repair: Restart the application.
      - prevent: >-
          Rebuild the application with sdk-golang 1.7.0 or later. For a router or `ziti tunnel`, upgrade to OpenZiti
          2.0.0 or later.
        upgrades: router

  - id: defect-sdk-golang-817
    title: Go SDK request hangs when no HA controller responds
    category: defects
    severity: error
    program: sdk
    frames:
      - edge-apis.(*ClientTransportPoolRandom).TryTransportForF
    panic: chan receive
    bug: {issue: openziti/sdk-golang#817, product: OpenZiti, fixed: [1.6.16, 1.7.0]}
    meaning: >-
      A request made while all controllers are briefly unreachable blocks indefinitely, along with its callers. The
      hang is visible in a goroutine dump.
    steps:
      - repair: Restart the application.
      - prevent: >-
          Rebuild the application with sdk-golang 1.2.9 or later. For a router or `ziti tunnel`, upgrade to OpenZiti
          1.6.16 or a later 1.6 release, or 1.7.0 or later.

  - id: defect-sdk-golang-784
    title: Go SDK logs a spurious payload dropped error
    category: defects
    severity: info
    program: sdk
    texts:
      - payload dropped # until sdk-golang 1.6.0
    bug: {issue: openziti/sdk-golang#784, product: OpenZiti, fixed: [1.6.7], since: '1.6.6'}
    meaning: The channel was busy during a retransmission, and the payload is resent later.
    steps:
      - repair: Ignore this message.

  - id: defect-sdk-golang-777
    title: Go SDK keeps retrying the refresh of an expired OIDC token
    category: defects
    severity: error
    program: sdk
    texts:
      - {text: 'unable to refresh apiSession, error type *oidc.Error, will retry', level: info}
    bug: {issue: openziti/sdk-golang#777, product: OpenZiti, fixed: [1.6.6]}
    meaning: >-
      After sleep or a long outage, sdk-golang 1.2.0 retries the refresh for up to 24 hours before it
      re-authenticates.
    steps:
      - repair: Restart the application.
      - prevent: >-
          Rebuild the application with sdk-golang 1.2.1 or later. For a router or `ziti tunnel`, upgrade to OpenZiti
          1.6.6 or later.

  - id: defect-sdk-golang-659
    title: Concurrent writes break an encrypted Go SDK connection
    category: defects
    severity: error
    program: sdk
    texts:
      - crypto failed on msg of size=
    bug: {issue: openziti/sdk-golang#659, product: OpenZiti, fixed: [1.4.0], conclusive: false}
    meaning: When several threads write to one connection, the peer cannot decrypt the data and the connection closes.
    steps:
      - prevent: Serialize the writes to each connection in the sending application.
      - prevent: >-
          Rebuild that application with sdk-golang 0.23.45 or later. For a router or `ziti tunnel`, upgrade to
          OpenZiti 1.4.0 or later.
