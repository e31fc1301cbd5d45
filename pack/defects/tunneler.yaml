version: 1

signatures:
  - id: defect-sdk-golang-431-2
    title: Tunneler crashes when it has no session
    category: defects
    severity: critical
    program: tunnel
    frames:
      - ziti.(*ContextImpl).runSessionRefresh
    panic: invalid memory address or nil pointer dereference
    defect: {issue: openziti/sdk-golang#431, fixed: [0.30.4]}
    meaning: >-
      The tunneler starts to refresh its session while it has none, for instance because the login has just failed or
      starts again.
    steps:
      - do: Let the service manager restart the tunneler.

  - id: defect-sdk-golang-409
    title: Tunneler complains about a router's old ws:// address
    category: defects
    severity: info
    program: tunnel
    texts:
      - failed to parse url[ws://%s]
    defect: {issue: openziti/sdk-golang#409, fixed: [0.28.1], since: '0.28.0'}
    meaning: >-
      An edge router still announces an address of the old kind ws://. The line comes again and again; connections over
      the router's other address work.
    steps:
      - do: Change the router's listener from ws to wss, or ignore it.

  - id: defect-sdk-golang-393
    title: Tunneler freezes when it logs in again
    category: defects
    severity: error
    program: tunnel
    frames:
      - ziti.(*contextImpl).OnClose
    defect: {issue: openziti/sdk-golang#393, fixed: [0.28.0], since: '0.17.6'}
    meaning: >-
      The session has ended and the tunneler logs in again while it still has a connection to a router. It waits for
      itself and serves nothing new (seen in a goroutine dump as waiting for a lock).
    steps:
      - do: Restart the tunneler.

  - id: defect-fabric-350
    title: Dials fail now and then because encryption is missing
    category: defects
    severity: error
    program: tunnel
    texts:
      - connection is not end-to-end-encrypted
    defect: {issue: openziti/fabric#350, fixed: [0.25.5], since: '0.25.4', sure: false}
    meaning: >-
      A controller of 0.25.4 loses the host's key when the router next to the host is not the last to answer: dials over
      several routers fail now and then. The controller's release counts; a host without encryption gives the same line.
    steps:
      - do: Dial again; upgrade the controller.

  - id: defect-edge-843
    title: Tunneler crashes on a service that is UDP only
    category: defects
    severity: critical
    program: tunnel
    frames:
      - edge/tunnel/intercept/tproxy.(*tProxy).port
    panic: invalid memory address or nil pointer dereference
    defect: {issue: openziti/edge#843, fixed: [0.24.0]}
    meaning: It happens when a service should be intercepted (tproxy) for UDP only.
    steps:
      - do: Add tcp to the protocols of its intercept configuration.

  - id: defect-edge-822
    title: Log has a line for each UDP packet
    category: defects
    severity: info
    program: tunnel
    texts:
      - received %v bytes for conn %v -> %v
    defect: {issue: openziti/edge#822, fixed: [0.22.8], sure: false}
    meaning: >-
      Each datagram of an intercepted UDP service writes a line. Fixed for tproxy; in proxy mode later releases write it
      too.
    steps:
      - do: Ignore it, or log at warning level.

  - id: defect-sdk-golang-155
    title: Tunneler crashes after two failed dials
    category: defects
    severity: critical
    program: tunnel
    frames:
      - edge/tunnel.Run
      - edge/tunnel.(*contextProvider).TunnelService
    panic: invalid memory address or nil pointer dereference
    defect: {issue: openziti/sdk-golang#155, fixed: [0.20.1]}
    meaning: A dial fails twice although a new session was granted each time.
    steps:
      - do: Let the service manager restart the tunneler.

  - id: defect-edge-534
    title: Intercepted UDP traffic uses up the open files
    category: defects
    severity: error
    program: tunnel
    texts:
      - too many open files
    defect: {issue: openziti/edge#534, fixed: [0.19.0], sure: false}
    meaning: >-
      The tunneler intercepts UDP (tproxy), and every conversation leaves a socket open. Otherwise the limit is simply too
      low.
    steps:
      - do: Restart the tunneler.

  - id: defect-edge-517
    title: Tunneler crashes when a service is removed
    category: defects
    severity: critical
    program: tunnel
    frames:
      - edge/tunnel/intercept.(*ServiceListener).removeService
      - edge/tunnel/intercept.(*ServiceListener).HandleServicesChange
    panic: invalid memory address or nil pointer dereference
    defect: {issue: openziti/edge#517, fixed: [0.18.9]}
    meaning: A service that the tunneler intercepts is removed or changed.
    steps:
      - do: Let the service manager restart the tunneler.

  - id: defect-edge-349
    title: Dials to an unencrypted edge_transport service fail
    category: defects
    severity: error
    program: tunnel
    texts:
      - 'failed key exchange: bad point length: 0, expected 32'
    defect: {issue: openziti/edge#349, fixed: [0.17.0]}
    meaning: A service without end-to-end encryption is hosted by a terminator with binding edge_transport; every dial fails.
    steps:
      - do: Upgrade the routers.

  - id: defect-sdk-golang-84
    title: Tunneler's memory grows with each refresh of its sessions
    category: defects
    severity: error
    program: tunnel
    frames:
      - ziti.(*contextImpl).connectEdgeRouter
    panic: chan send (nil chan)
    defect: {issue: openziti/sdk-golang#84, fixed: [0.16.2]}
    meaning: Each refresh of the sessions leaves a goroutine behind and memory grows (seen in a goroutine dump).
    steps:
      - do: Restart the tunneler before memory runs out.

  - id: defect-ziti-4116-2
    title: Sessions are refused after a controller renewed its certificate
    category: defects
    severity: error
    program: tunnel
    texts:
      - public key not found
    defect: {issue: openziti/ziti#4116, fixed: [], sure: false}
    meaning: >-
      A controller's certificate was renewed while it ran. Routers do not know the new key and refuse every new session,
      and the host tries again without a pause.
    steps:
      - do: Restart the controllers one after the other, now and after each renewal.

  - id: defect-ziti-3867-2
    title: 'Two services with one host name: only one is intercepted'
    category: defects
    severity: error
    program: tunnel
    texts:
      - hostname %s already assigned (%s)
    defect: {issue: openziti/ziti#3867, fixed: [1.6.18, 2.0.1, 2.1.0], sure: false}
    meaning: >-
      Two services are intercepted under the same host name. Only the first one gets its iptables rule; connections to the
      other one time out. Fixed releases still write the line; there it is harmless.
    steps:
      - do: Give each service a host name of its own.

  - id: defect-sdk-golang-887
    title: Service stays without its host after a controller was down
    category: defects
    severity: error
    program: tunnel
    texts:
      - timed out trying to create session to bind service
    defect: {issue: openziti/sdk-golang#887, fixed: [2.0.0], since: '1.7.0'}
    meaning: >-
      The controller cannot be reached for a while when the tunneler starts to host a service. The tunneler gives up
      permanently and the service stays without this host.
    steps:
      - do: Restart the tunneler once the controller can be reached.

  - id: defect-ziti-3154-2
    title: Hosting-only tunnel complains about each service
    category: defects
    severity: info
    program: tunnel
    texts:
      - can not intercept services in host mode
    defect: {issue: openziti/ziti#3154, fixed: [1.6.5], sure: false}
    meaning: >-
      `ziti tunnel host` complains about each service, though nothing should be intercepted; later releases do so only for
      services that have an intercept configuration.
    steps:
      - do: Ignore it.

  - id: defect-ziti-3648
    title: Log shows a router's id where the circuit's id belongs
    category: defects
    severity: info
    program: tunnel
    texts:
      - stopping pipe
    defect: {issue: openziti/ziti#3648, fixed: [2.0.0], since: '1.6.6', sure: false}
    meaning: >-
      This is an ordinary line, twice at the end of each connection. In the one with zitiConn in dst-local, circuitId has
      the router's id, so it looks like one circuit that never ends.
    steps:
      - do: Take the circuit id from the other one, with zitiConn in src-local.

  - id: defect-sdk-golang-777-2
    title: Tunneler does not log in again after its token has expired
    category: defects
    severity: error
    program: tunnel
    texts:
      - {text: 'unable to refresh apiSession, will retry', level: info}
    defect: {issue: openziti/sdk-golang#777, fixed: [1.6.6], sure: false}
    meaning: >-
      An OIDC token has expired, for instance after sleep or a long network outage. The client tries to renew it forever
      instead of logging in again. While the controller cannot be reached the line is normal.
    steps:
      - do: Restart the tunneler.

  - id: defect-sdk-golang-689
    title: Tunneler crashes when a service is dialled twice at the same time
    category: defects
    severity: critical
    program: tunnel
    frames:
      - ziti.(*ContextImpl).getEdgeRouterConn
    panic: concurrent map iteration and map write
    defect: {issue: openziti/sdk-golang#689, fixed: [1.6.0]}
    meaning: Several dials or binds of one service start at the same time.
    steps:
      - do: Restart; start the services one after the other.

  - id: defect-sdk-golang-573
    title: Tunneler without a session fills the log
    category: defects
    severity: error
    program: tunnel
    texts:
      - could not refresh api session, current api session is nil
    defect: {issue: openziti/sdk-golang#573, fixed: [1.1.4], sure: false}
    meaning: >-
      The client has no session. The line comes endlessly and the client uses a whole core. Later releases add
      "authenticating" to the line, and log in again.
    steps:
      - do: Restart the tunneler.

  - id: defect-ziti-1873
    title: Host settings with times such as 5s cannot be read
    category: defects
    severity: error
    program: tunnel
    texts:
      - unable to decode service config structure
    defect: {issue: openziti/ziti#1873, fixed: [0.34.2], sure: false}
    meaning: >-
      A host.v1 configuration has health checks whose interval or timeout is written as text, such as 5s. Any other wrong
      value in a service's configuration gives the same text.
    steps:
      - do: Leave the health checks out of host.v1 until the upgrade.

  - id: defect-ziti-1505
    title: ziti tunnel hangs when it is told to stop
    category: defects
    severity: error
    program: tunnel
    frames:
      - tunnel/intercept.(*ServiceListenerGroup).WaitForShutdown
    defect: {issue: openziti/ziti#1505, fixed: [0.31.1], sure: false}
    meaning: >-
      `ziti tunnel` is told to stop and hangs. Service managers kill it after their time limit (seen in a goroutine dump
      as waiting for a lock; waiting for a signal is normal).
    steps:
      - do: Let the service manager end it and start it again.

  - id: defect-ziti-972
    title: ziti tunnel host crashes at start
    category: defects
    severity: critical
    program: tunnel
    frames:
      - ziti/tunnel.runHost
    panic: invalid memory address or nil pointer dereference
    defect: {issue: openziti/ziti#972, fixed: [0.27.3]}
    meaning: It happens with `ziti tunnel host` and `ziti tunnel proxy`, at once.
    steps:
      - do: Upgrade to 0.27.3 or later.

  - id: defect-ziti-972-2
    title: ziti tunnel proxy crashes at start
    category: defects
    severity: critical
    program: tunnel
    frames:
      - ziti/tunnel.runProxy
    panic: invalid memory address or nil pointer dereference
    defect: {issue: openziti/ziti#972, fixed: [0.27.3]}
    meaning: It happens with `ziti tunnel host` and `ziti tunnel proxy`, at once.
    steps:
      - do: Upgrade to 0.27.3 or later.
