version: 1

signatures:
  - id: incoming-conn-error
    was: [defect-foundation-238]
    title: Incoming peer or router connection rejected
    category: mesh
    severity: warning
    when:
      - msg: {is: "error handling incoming connection, closing connection"}
    unless:
      - {error: already present}
    meaning: >-
      A peer or router connected to the control port with valid TLS, and this controller then refused it. The `error` field
      holds the reason. The other side only sees a closed connection.
    causes:
      - cluster id mismatch - the dialling controller belongs to another cluster
      - no SPIFFE id or no matching CA - the dialling controller's certificate is wrong
      - bindHandler not initialized - this node is still starting, and the peer tries again
      - "`router with id X not found`, and X is a controller's id - a controller of a cluster dials this one, which runs without a `cluster` section (before 1.4 `raft`) and takes it for a router"
    remedy: Act on `error`. Do not look for the reason in the log of the side that dialled.
    samples:
      match:
        - '{"error":"local cluster id 667898f7-d99a-4c9b-8206-4a32a0c4dfab doesn''t match peer cluster id c8297388-d397-4580-bc22-6844e5e36efe","file":"github.com/openziti/channel/v4@v4.2.28/accept_dispatcher.go:83","func":"github.com/openziti/channel/v4.(*UnderlayDispatcher).Run","level":"error","msg":"error handling incoming connection, closing connection","time":"2026-11-22T19:36:28.437Z"}'
      other:
        - '{"error":"connection from peer ctrl1 @ tls:127.0.3.1:6262 already present","file":"github.com/openziti/channel/v3@v3.0.5/accept_dispatcher.go:83","func":"github.com/openziti/channel/v3.(*UnderlayDispatcher).Run","level":"error","msg":"error handling incoming connection, closing connection","time":"2026-11-22T19:54:46.022Z"}'
        - '{"error":"closed","file":"github.com/openziti/channel/v4@v4.2.28/accept_dispatcher.go:63","func":"github.com/openziti/channel/v4.(*UnderlayDispatcher).Run","level":"error","msg":"error accepting connection","time":"2026-11-22T20:03:41.726Z"}'

  - id: no-type-header
    title: Connection of an unknown kind on the control port
    category: mesh
    severity: warning
    when:
      - {msg: "t have type header, and no default acceptor defined"}
      - {msg: "t have a recognized type header, and no default acceptor defined"}
    meaning: >-
      A client with valid TLS opened the control port, but this controller has no handler for its kind of connection. The
      text names the type header, but it also comes when the header exists and its type is not supported. In the releases
      up to 2.0 the routers' handler takes every connection that no other one takes, so the line means a changed build.
    causes:
      - "a build in which the routers' handler is not the default one - `version` and `revision` in the start line"
      - "a controller that dials a node without a `cluster` section (before 1.4 `raft`) - in released versions that node says `router with id <the controller's id> not found`, or `unknown/unenrolled router` (2.x)"
    remedy: >-
      Find the client by the connections of the control port (`ss -tn`). If it is a peer controller, compare the
      `cluster` section of the two configurations.
    samples:
      match:
        - '{"file":"github.com/openziti/channel/v4@v4.2.28/accept_dispatcher.go:80","func":"github.com/openziti/channel/v4.(*UnderlayDispatcher).Run","level":"warning","msg":"incoming request didn''t have type header, and no default acceptor defined. closing connection","time":"2026-11-22T19:36:28.437Z"}'
        - '{"file":"github.com/openziti/channel/v4@v4.3.11/accept_dispatcher.go:83","func":"github.com/openziti/channel/v4.(*UnderlayDispatcher).Run","level":"warning","msg":"incoming request didn''t have a recognized type header, and no default acceptor defined. closing connection","time":"2026-11-22T19:36:45.411Z"}'
      other:
        - '{"error":"local cluster id 667898f7-d99a-4c9b-8206-4a32a0c4dfab doesn''t match peer cluster id c8297388-d397-4580-bc22-6844e5e36efe","file":"github.com/openziti/channel/v4@v4.2.28/accept_dispatcher.go:83","func":"github.com/openziti/channel/v4.(*UnderlayDispatcher).Run","level":"error","msg":"error handling incoming connection, closing connection","time":"2026-11-22T19:36:28.437Z"}'

  - id: bindhandler-not-initialized
    title: Mesh was used before start-up finished
    category: mesh
    severity: info
    when:
      - {error: bindHandler not initialized}
    normal: >-
      In the first seconds after a start raft already dials or is dialled while the controller is not ready for
      connections. The attempt is refused and repeated shortly after.
    meaning: A connection to or from another controller was refused because this controller has not finished its own start.
    causes:
      - it is still starting - within seconds after `starting ziti-controller`
      - the start hangs - it repeats for a minute or more; look for what the start waits for
    samples:
      match:
        - '{"address":"tls:127.0.2.1:6262","error":"error dialing peer tls:127.0.2.1:6262: bindHandler not initialized, cannot initialize new channels","file":"github.com/openziti/ziti/controller/raft/mesh/mesh.go:402","func":"github.com/openziti/ziti/controller/raft/mesh.(*impl).Dial","level":"error","msg":"unable to get or connect raft peer channel","time":"2026-11-22T19:46:27.053Z"}'
        - '{"error":"error dialing peer tls:127.0.3.1:6262: bindHandler not initialized, cannot initialize new channels","file":"github.com/hashicorp/raft@v1.7.1/raft.go","func":"github.com/hashicorp/raft.(*Raft).preElectSelf.(*Raft).preElectSelf.func1.func2","level":"error","msg":"failed to make requestVote RPC","target":{"Suffrage":0,"ID":"ctrl1","Address":"tls:127.0.3.1:6262"},"term":3,"time":"2026-11-22T19:48:06.751Z"}'
      other:
        - '{"address":"tls:127.0.2.1:6262","error":"error dialing peer tls:127.0.2.1:6262: dial tcp 127.0.2.1:6262: connect: connection refused","file":"github.com/openziti/ziti/controller/raft/mesh/mesh.go:402","func":"github.com/openziti/ziti/controller/raft/mesh.(*impl).Dial","level":"error","msg":"unable to get or connect raft peer channel","time":"2026-11-22T19:46:23.390Z"}'

  - id: peer-no-version
    title: Peer sent no version
    category: mesh
    severity: error
    when:
      - {error: no version header supplied in hello}
    meaning: The other controller did not send its version, so its connection was refused. A controller always sends it.
    causes:
      - the address belongs to something that is not a controller - for example a router's listener
      - a much too old controller - its start line shows the version
    remedy: >-
      Check the address in the member list (`ziti agent cluster list`), and the version on that host.
    samples:
      match:
        - '{"address":"tls:127.0.2.2:6262","error":"error dialing peer tls:127.0.2.2:6262: no version header supplied in hello, can''t bind peer","file":"github.com/openziti/ziti/controller/raft/mesh/mesh.go:402","func":"github.com/openziti/ziti/controller/raft/mesh.(*impl).Dial","level":"error","msg":"unable to get or connect raft peer channel","time":"2026-11-22T19:46:27.053Z"}'
        - '{"address":"tls:127.0.2.2:6262","error":"error dialing peer tls:127.0.2.2:6262: no version header supplied in hello response, can''t bind peer","file":"github.com/openziti/ziti/v2/controller/raft/mesh/mesh.go:460","func":"github.com/openziti/ziti/v2/controller/raft/mesh.(*impl).Dial","level":"error","msg":"unable to get or connect raft peer channel","time":"2026-11-22T19:46:27.053Z"}'
      other:
        - '{"address":"tls:127.0.2.1:6262","error":"error dialing peer tls:127.0.2.1:6262: bindHandler not initialized, cannot initialize new channels","file":"github.com/openziti/ziti/controller/raft/mesh/mesh.go:402","func":"github.com/openziti/ziti/controller/raft/mesh.(*impl).Dial","level":"error","msg":"unable to get or connect raft peer channel","time":"2026-11-22T19:46:27.053Z"}'

  - id: hello-too-big
    title: Greeting of a peer or router exceeds the size limit
    category: mesh
    severity: error
    when:
      - {error: hello message too big}
      - {msg: hello message too big}
    meaning: >-
      The first message of a connection was larger than this side allows, so the connection was refused. Older versions
      have a small limit, and newer ones send more in their hello, such as API addresses and certificates.
    causes:
      - mixed versions - a 2.x controller sends its hello to an older one; 2.x retries without the extra part
      - very many API addresses or very large certificate headers - also between equal versions
      - something that does not use this protocol uses the port - absurd lengths in the text
    remedy: >-
      Upgrade the older node. Shorten the list of API addresses if all nodes have the same version.
    samples:
      match:
        - '{"address":"tls:127.0.2.2:6262","error":"error dialing peer tls:127.0.2.2:6262: hello message too big. header len: 5230, body len: 0","file":"github.com/openziti/ziti/controller/raft/mesh/mesh.go:402","func":"github.com/openziti/ziti/controller/raft/mesh.(*impl).Dial","level":"error","msg":"unable to get or connect raft peer channel","time":"2026-11-22T19:46:27.053Z"}'
        - '{"_context":"tls:127.0.2.2:6262","file":"github.com/openziti/channel/v4@v4.2.28/classic_listener.go:180","func":"github.com/openziti/channel/v4.(*classicListener).acceptConnection.func1","level":"error","msg":"error receiving hello from [tls:127.0.0.1:36244] (receive error (hello message too big. header len: 5230, body len: 0))","time":"2026-11-22T19:46:27.053Z"}'
      other:
        - '{"file":"github.com/openziti/channel/v3@v3.0.5/reconnecting_dialer.go:120","func":"github.com/openziti/channel/v3.(*reconnectingDialer).Reconnect","level":"error","msg":"hello attempt [#1] failed (EOF)","time":"2026-11-22T19:49:38.087Z"}'

  - id: hello-not-received
    title: A connection ended, or broke, before its greeting was whole
    category: mesh
    severity: info
    when:
      - {msg: {prefix: error receiving hello}}
    unless:
      - {text: hello message too big}
    normal: This line comes when the dialling side gives up, or is stopped, between its TLS handshake and its hello.
    meaning: >-
      Something connected to the control port and passed the TLS handshake, but its first message never came, or came
      damaged. The text in brackets says how it ended.
    causes:
      - the dialling side was stopped or gave up - `EOF` or `i/o timeout`
      - something between the two changes the data - `bad record MAC`
    remedy: Nothing for single lines. If they repeat with `bad record MAC`, look at what is between the two hosts.
    samples:
      match:
        - '{"_context":"tls:127.0.1.1:6262","file":"github.com/openziti/channel/v4@v4.3.11/classic_listener.go:202","func":"github.com/openziti/channel/v4.(*classicListener).acceptConnection.func1","level":"error","msg":"error receiving hello from [tls:127.0.0.1:34470] (receive error (local error: tls: bad record MAC))","time":"2026-11-22T19:44:14.298Z"}'
        - '{"address":"tls:127.0.0.1:34470","context":"tls:127.0.1.1:6262","error":"receive error (EOF)","level":"ERROR","msg":"error receiving hello","time":"2026-11-22T19:46:27.053Z"}'
      other:
        - '{"_context":"tls:127.0.2.2:6262","file":"github.com/openziti/channel/v4@v4.2.28/classic_listener.go:180","func":"github.com/openziti/channel/v4.(*classicListener).acceptConnection.func1","level":"error","msg":"error receiving hello from [tls:127.0.0.1:36244] (receive error (hello message too big. header len: 5230, body len: 0))","time":"2026-11-22T19:46:27.053Z"}'
        - '{"level":"error","msg":"error receiving handshake from [tls:127.0.0.1:36244]","time":"2026-11-22T19:46:27.053Z"}'

  - id: conn-reset-writing
    title: Connection broke while writing
    category: mesh
    severity: info
    when:
      - {msg: {is: write error}, func: channelImpl, level: [warning, error, fatal, panic]}
      - {msg: [write error, tx error], func: multiChannelImpl, level: [warning, error, fatal, panic]}
      - {msg: {is: error closing underlay}, error: failed to send closeNotify alert}
    normal: >-
      When the other side of a connection ends, the next write to it fails. A disconnect of that peer or router follows.
    meaning: >-
      A control channel of a peer or a router ended while this side wrote to it, usually with `connection reset by peer`.
      It says that the other side has gone, not why. `_context` names the kind of channel.
    samples:
      match:
        - '{"_context":"ch{ctrl.mesh}-\u003eu{classic}-\u003ei{ctrl1/lvBl}","error":"write tcp 127.0.0.1:47766-\u003e127.0.1.1:6262: write: connection reset by peer","file":"github.com/openziti/channel/v4@v4.2.28/impl.go:469","func":"github.com/openziti/channel/v4.(*channelImpl).tx","level":"error","msg":"write error","time":"2026-11-22T19:46:02.018Z"}'
        - '{"_context":"ch{Aen036VcVE}-\u003eu{classic}-\u003ei{Aen036VcVE/y7mP-1}","error":"underlay closed","file":"github.com/openziti/channel/v4@v4.3.11/multi.go:405","func":"github.com/openziti/channel/v4.(*multiChannelImpl).Tx","level":"error","msg":"write error","time":"2026-11-22T21:39:22.780Z"}'
        - '{"_context":"ch{Aen036VcVE}-\u003eu{classic}-\u003ei{Aen036VcVE/y7mP-1}","error":"underlay closed","file":"github.com/openziti/channel/v4@v4.3.11/multi.go:486","func":"github.com/openziti/channel/v4.(*multiChannelImpl).Txer","level":"error","msg":"tx error","time":"2026-11-22T21:39:22.780Z"}'
        - '{"context":"ch{ctrl/zt2.prod}-\u003eu{classic}-\u003ei{zt2.prod/x5Jq-3}","error":"tls: failed to send closeNotify alert (but connection was closed anyway): write tcp 127.0.0.1:57566-\u003e127.231.136.3:6262: write: broken pipe","file":"github.com/openziti/channel/v4@v4.3.11/multi.go:433","func":"github.com/openziti/channel/v4.(*multiChannelImpl).closeUnderlay","level":"error","msg":"error closing underlay","time":"2026-11-22T21:52:29.413Z"}'
      other:
        - '{"error":"file already closed","level":"error","msg":"error closing underlay","time":"2026-11-22T21:52:29.413Z"}'
        - '{"error":"tls: failed to send closeNotify alert (but connection was closed anyway)","level":"error","msg":"unable to close","time":"2026-11-22T21:52:29.413Z"}'
        - '{"_context":"ch{Aen036VcVE}-\u003eu{classic}-\u003ei{Aen036VcVE/y7mP-1}","func":"github.com/openziti/channel/v4.(*multiChannelImpl).Txer","level":"debug","msg":"tx error","time":"2026-11-22T21:39:22.780Z"}'
        - '{"func":"github.com/openziti/channel/v4.(*multiChannelImpl).Txer","level":"error","msg":"exited","time":"2026-11-22T21:39:22.780Z"}'
        - '{"error":"EOF","func":"example.com/app.(*sink).tx","level":"error","msg":"tx error","time":"2026-11-22T19:46:02.018Z"}'
        - '{"_context":"ch{ctrl.mesh}-\u003eu{classic}-\u003ei{2a92}","error":"read tcp 127.0.0.1:55224-\u003e127.0.1.3:6262: read: connection reset by peer","file":"github.com/openziti/channel/v3@v3.0.5/impl.go:320","func":"github.com/openziti/channel/v3.(*channelImpl).rxer","level":"error","msg":"rx error","time":"2026-11-22T20:09:09.714Z"}'
        - '{"error":"EOF","func":"example.com/app.(*sink).tx","level":"error","msg":"write error","time":"2026-11-22T19:46:02.018Z"}'

  - id: conn-reset
    title: Connection broke while reading
    category: mesh
    severity: info
    when:
      - {msg: {is: rx error}, level: [warning, error, fatal, panic]}
    effect: connection-broke
    normal: >-
      When the other side of a connection ends, its host resets the connection and this read fails. It is printed as an
      error next to the disconnect of that peer or router.
    meaning: >-
      A control channel of a peer or a router ended while reading, usually with `connection reset by peer` or EOF. It says
      that the other side has gone, not why. `_context` names the kind of channel.
    causes:
      - the other side exited or was killed - a disconnect line follows in the same second
      - a firewall or load balancer reset the connection - the other side's process goes on
    samples:
      match:
        - '{"_context":"ch{ctrl.mesh}-\u003eu{classic}-\u003ei{2a92}","error":"read tcp 127.0.0.1:55224-\u003e127.0.1.3:6262: read: connection reset by peer","file":"github.com/openziti/channel/v3@v3.0.5/impl.go:320","func":"github.com/openziti/channel/v3.(*channelImpl).rxer","level":"error","msg":"rx error","time":"2026-11-22T20:09:09.714Z"}'
      other:
        - '{"error":"EOF","file":"github.com/openziti/channel/v3@v3.0.5/reconnecting_impl.go:80","func":"github.com/openziti/channel/v3.(*reconnectingImpl).Rx","level":"error","msg":"rx error. closed peer and starting reconnection process","time":"2026-11-22T19:49:38.087Z"}'

  - id: broken-pipe
    title: Answer could not be written because the other side had gone
    category: mesh
    severity: info
    when:
      - {error: broken pipe, level: [warning, error, fatal, panic]}
    unless:
      - {msg: error encountered during shutdown}
    effect: connection-broke
    normal: >-
      A client that gives up before it gets its answer leaves a connection that can no longer be written to.
    meaning: >-
      This process wrote to a connection that the other side had already closed. Many within one second mean that this
      process was frozen and now answers clients that gave up long ago.
    causes:
      - a client timed out or was stopped - single lines
      - this process was paused - many at once with `handshake failed`, right after a gap in this log
    remedy: >-
      Nothing for single lines. If many come at once, find out what froze the process: a VM pause, swapping, or a stopped
      process.
    samples:
      match:
        - '{"_context":"tls:127.0.2.1:6262","error":"write tcp 127.0.2.1:6262-\u003e127.0.0.1:55858: write: broken pipe","file":"github.com/openziti/transport/v2@v2.0.188/tls/listener.go:260","func":"github.com/openziti/transport/v2/tls.(*sharedListener).processConn","level":"error","msg":"handshake failed","remote":"127.0.0.1:55858","time":"2026-11-22T20:07:17.344Z"}'
      other:
        - '{"error":"multiple errors occurred 0: tls: failed to send closeNotify alert (but connection was closed anyway): write tcp 127.0.0.1:33148-\u003e127.0.3.1:6262: write: broken pipe\n","file":"github.com/openziti/ziti/ziti/router/run.go:148","func":"github.com/openziti/ziti/ziti/router.waitForShutdown","level":"info","msg":"error encountered during shutdown","time":"2026-11-22T19:49:12.919Z"}'
        - '{"_context":"ch{ctrl.mesh}-\u003eu{classic}-\u003ei{2a92}","error":"read tcp 127.0.0.1:55224-\u003e127.0.1.3:6262: read: connection reset by peer","file":"github.com/openziti/channel/v3@v3.0.5/impl.go:320","func":"github.com/openziti/channel/v3.(*channelImpl).rxer","level":"error","msg":"rx error","time":"2026-11-22T20:09:09.714Z"}'

  - id: mesh-deadline-not-cleared
    title: Accepted connection was closed again at once
    category: mesh
    severity: info
    when:
      - msg: {prefix: could not clear connection deadline for}
    normal: >-
      The connection was refused or closed right after it was accepted, and this line is only the echo. If it matters, the
      reason is in another line of the same moment.
    meaning: >-
      After the hello the listener wanted to remove the time limit of a connection that was already closed. It comes with
      a connection that the handler refused, such as a router with an unknown certificate or a peer that ended.
    causes:
      - the handler refused the connection - an error with the reason is next to it
      - the other side closed at once - a `peer disconnected` is next to it
    samples:
      match:
        - '{"_context":"tls:127.0.2.2:6262","file":"github.com/openziti/channel/v4@v4.2.28/classic_listener.go:193","func":"github.com/openziti/channel/v4.(*classicListener).acceptConnection.func1.1","level":"error","msg":"could not clear connection deadline for [tls:127.0.0.1:36244] (set tcp 127.0.2.2:6262: use of closed network connection)","time":"2026-11-22T20:02:53.446Z"}'
      other:
        - '{"_context":"tls:127.0.2.2:6262","file":"github.com/openziti/channel/v4@v4.2.28/classic_listener.go:213","func":"github.com/openziti/channel/v4.(*classicListener).acceptConnection.func1","level":"error","msg":"connection handler error for [tls:127.0.0.1:36244] (x509: certificate has expired or is not yet valid: current time 2026-11-22T20:02:53Z is after 2026-11-17T20:02:53Z)","time":"2026-11-22T20:02:53.446Z"}'
