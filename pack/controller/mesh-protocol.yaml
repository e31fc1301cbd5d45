# Protocol errors between peer controllers.
version: 1

signatures:
  - id: incoming-conn-error
    aliases: [defect-foundation-238]
    title: Controller rejected an incoming peer or router connection
    category: mesh
    severity: warning
    when:
      - msg: {is: "error handling incoming connection, closing connection"}
    unless:
      - {error: already present}
    meaning: >-
      The TLS handshake succeeded, but the controller then closed the connection. The dialer sees only a closed
      connection.
    causes:
      - The dialing controller belongs to a cluster with a different ID.
      - The dialing controller's certificate has no SPIFFE ID or is from an untrusted CA.
      - cause: This controller is still starting, and the peer will retry.
        if: {text: [bindHandler not initialized]}
      - cause: >-
          This controller has no `cluster` section (`raft` before 1.4) and mistook a peer for a router, if the
          reported ID is a controller's.
        if: {text: [router with id … not found, unknown/unenrolled router]}
    remedy: Resolve the problem reported in `error`. The dialer's log does not contain the reason.
    samples:
      match:
        - '{"error":"local cluster id 667898f7-d99a-4c9b-8206-4a32a0c4dfab doesn''t match peer cluster id c8297388-d397-4580-bc22-6844e5e36efe","file":"github.com/openziti/channel/v4@v4.2.28/accept_dispatcher.go:83","func":"github.com/openziti/channel/v4.(*UnderlayDispatcher).Run","level":"error","msg":"error handling incoming connection, closing connection","time":"2026-11-22T19:36:28.437Z"}'
      no-match:
        - '{"error":"connection from peer ctrl1 @ tls:127.0.3.1:6262 already present","file":"github.com/openziti/channel/v3@v3.0.5/accept_dispatcher.go:83","func":"github.com/openziti/channel/v3.(*UnderlayDispatcher).Run","level":"error","msg":"error handling incoming connection, closing connection","time":"2026-11-22T19:54:46.022Z"}'
        - '{"error":"closed","file":"github.com/openziti/channel/v4@v4.2.28/accept_dispatcher.go:63","func":"github.com/openziti/channel/v4.(*UnderlayDispatcher).Run","level":"error","msg":"error accepting connection","time":"2026-11-22T20:03:41.726Z"}'

  - id: no-type-header
    title: Controller has no handler for an incoming connection type
    category: mesh
    severity: warning
    states-cause: true
    program: controller
    operation: connect to a controller
    when:
      - {msg: "t have type header, and no default acceptor defined"}
      - {msg: "t have a recognized type header, and no default acceptor defined"}
    meaning: >-
      A client completed TLS on the control port, but this controller does not handle its connection type. A 1.x
      controller logs this for 2.x routers, and a standalone one for other controllers.
    causes:
      - cause: A router runs 2.x, because it was upgraded first or the controller was rolled back without it.
        check: the router is offline, and logs `use with controller versions 2.0+`.
        if: {versions: <2.0}
      - A peer controller dialed this one, which has no `cluster` section (`raft` before 1.4).
    steps:
      - check: Look for offline routers, and run `ziti version` on their hosts.
        command: ziti fabric list routers 'limit none'
        expect: ONLINE is false for each 2.x router if the controllers run 1.x.
      - case: an offline router runs 2.x, and the controllers 1.x
        recipe: recipe-roll-back-router
      - case: this controller was added to a cluster, but should stay standalone
        repair: Correct the address that was given to `ziti agent cluster add`.
      - case: it should be a member
        repair: Replace `db:` with a `cluster` section, and start the controller empty.
        command: zlog rules show recipe-leave-standalone
        with: {node: '{node.name}'}
        warning: its standalone data is not copied, and if `db:` remains, it bootstraps a separate cluster.
      - case: it should be a member
        repair: Add the controller.
        command: zlog rules show recipe-add-member
      - confirm: Confirm that the router or member connects, and that this message stops.
    samples:
      match:
        - '{"file":"github.com/openziti/channel/v4@v4.2.28/accept_dispatcher.go:80","func":"github.com/openziti/channel/v4.(*UnderlayDispatcher).Run","level":"warning","msg":"incoming request didn''t have type header, and no default acceptor defined. closing connection","time":"2026-11-22T19:36:28.437Z"}'
        - '{"file":"github.com/openziti/channel/v4@v4.3.11/accept_dispatcher.go:83","func":"github.com/openziti/channel/v4.(*UnderlayDispatcher).Run","level":"warning","msg":"incoming request didn''t have a recognized type header, and no default acceptor defined. closing connection","time":"2026-11-22T19:36:45.411Z"}'
      no-match:
        - '{"error":"local cluster id 667898f7-d99a-4c9b-8206-4a32a0c4dfab doesn''t match peer cluster id c8297388-d397-4580-bc22-6844e5e36efe","file":"github.com/openziti/channel/v4@v4.2.28/accept_dispatcher.go:83","func":"github.com/openziti/channel/v4.(*UnderlayDispatcher).Run","level":"error","msg":"error handling incoming connection, closing connection","time":"2026-11-22T19:36:28.437Z"}'

  - id: bindhandler-not-initialized
    title: Controller rejected a peer connection during startup
    category: mesh
    severity: info
    when:
      - {error: bindHandler not initialized}
    harmless-note: This is expected in the first seconds after startup, and the connection is retried shortly.
    meaning: The controller's mesh was not yet ready to accept or open connections.
    causes:
      - The controller is still starting, if `starting ziti-controller` was logged seconds earlier.
      - Startup is hung, if the message repeats for a minute or more.
    samples:
      match:
        - '{"address":"tls:127.0.2.1:6262","error":"error dialing peer tls:127.0.2.1:6262: bindHandler not initialized, cannot initialize new channels","file":"github.com/openziti/ziti/controller/raft/mesh/mesh.go:402","func":"github.com/openziti/ziti/controller/raft/mesh.(*impl).Dial","level":"error","msg":"unable to get or connect raft peer channel","time":"2026-11-22T19:46:27.053Z"}'
        - '{"error":"error dialing peer tls:127.0.3.1:6262: bindHandler not initialized, cannot initialize new channels","file":"github.com/hashicorp/raft@v1.7.1/raft.go","func":"github.com/hashicorp/raft.(*Raft).preElectSelf.(*Raft).preElectSelf.func1.func2","level":"error","msg":"failed to make requestVote RPC","target":{"Suffrage":0,"ID":"ctrl1","Address":"tls:127.0.3.1:6262"},"term":3,"time":"2026-11-22T19:48:06.751Z"}'
      no-match:
        - '{"address":"tls:127.0.2.1:6262","error":"error dialing peer tls:127.0.2.1:6262: dial tcp 127.0.2.1:6262: connect: connection refused","file":"github.com/openziti/ziti/controller/raft/mesh/mesh.go:402","func":"github.com/openziti/ziti/controller/raft/mesh.(*impl).Dial","level":"error","msg":"unable to get or connect raft peer channel","time":"2026-11-22T19:46:23.390Z"}'

  - id: peer-no-version
    title: Peer's hello message has no version header
    category: mesh
    severity: error
    when:
      - {error: no version header supplied in hello}
    meaning: Controllers always send their version, so the connection was rejected.
    causes:
      - Another program, such as a router, is running with a controller's certificate.
      - The peer runs a very old controller version.
    remedy: Check the address in `ziti agent cluster list` and the version running on that host.
    samples:
      match:
        - '{"address":"tls:127.0.2.2:6262","error":"error dialing peer tls:127.0.2.2:6262: no version header supplied in hello, can''t bind peer","file":"github.com/openziti/ziti/controller/raft/mesh/mesh.go:402","func":"github.com/openziti/ziti/controller/raft/mesh.(*impl).Dial","level":"error","msg":"unable to get or connect raft peer channel","time":"2026-11-22T19:46:27.053Z"}'
        - '{"address":"tls:127.0.2.2:6262","error":"error dialing peer tls:127.0.2.2:6262: no version header supplied in hello response, can''t bind peer","file":"github.com/openziti/ziti/v2/controller/raft/mesh/mesh.go:460","func":"github.com/openziti/ziti/v2/controller/raft/mesh.(*impl).Dial","level":"error","msg":"unable to get or connect raft peer channel","time":"2026-11-22T19:46:27.053Z"}'
      no-match:
        - '{"address":"tls:127.0.2.1:6262","error":"error dialing peer tls:127.0.2.1:6262: bindHandler not initialized, cannot initialize new channels","file":"github.com/openziti/ziti/controller/raft/mesh/mesh.go:402","func":"github.com/openziti/ziti/controller/raft/mesh.(*impl).Dial","level":"error","msg":"unable to get or connect raft peer channel","time":"2026-11-22T19:46:27.053Z"}'

  - id: hello-too-big
    title: 'Peer or router connection rejected: hello message too big'
    category: mesh
    severity: error
    when:
      - {error: hello message too big}
      - {msg: hello message too big}
    meaning: >-
      The hello exceeded the receiver's size limit. Older versions have a small limit, while newer ones add API
      addresses and certificates to their hello.
    causes:
      - A 2.x controller dialed an older version, in which case it retries with a smaller hello.
      - The sender has many API addresses or very large certificate headers, which can affect identical versions too.
    remedy: >-
      Versions 1.6.16 and 2.0.0 raise the header limit from 4,192 to 16,384 bytes, so upgrade any node that is older
      or runs 1.7. Beyond that size, shorten the sender's list of API addresses, keeping those that clients use.
    samples:
      match:
        - '{"address":"tls:127.0.2.2:6262","error":"error dialing peer tls:127.0.2.2:6262: hello message too big. header len: 5230, body len: 0","file":"github.com/openziti/ziti/controller/raft/mesh/mesh.go:402","func":"github.com/openziti/ziti/controller/raft/mesh.(*impl).Dial","level":"error","msg":"unable to get or connect raft peer channel","time":"2026-11-22T19:46:27.053Z"}'
        - '{"_context":"tls:127.0.2.2:6262","file":"github.com/openziti/channel/v4@v4.2.28/classic_listener.go:180","func":"github.com/openziti/channel/v4.(*classicListener).acceptConnection.func1","level":"error","msg":"error receiving hello from [tls:127.0.0.1:36244] (receive error (hello message too big. header len: 5230, body len: 0))","time":"2026-11-22T19:46:27.053Z"}'
      no-match:
        - '{"file":"github.com/openziti/channel/v3@v3.0.5/reconnecting_dialer.go:120","func":"github.com/openziti/channel/v3.(*reconnectingDialer).Reconnect","level":"error","msg":"hello attempt [#1] failed (EOF)","time":"2026-11-22T19:49:38.087Z"}'

  - id: hello-not-received
    title: Controller did not receive a valid hello message
    category: mesh
    severity: info
    logged-by: listener
    when:
      - {msg: {prefix: error receiving hello}}
    unless:
      - {text: hello message too big}
    harmless-note: This is expected when the dialer stops or times out between the TLS handshake and its hello.
    meaning: >-
      A client completed the TLS handshake on the control port, but its hello was missing or malformed. The reason is
      in parentheses.
    causes:
      - cause: The dialer stopped or timed out.
        if: {text: [EOF, i/o timeout]}
      - cause: A TLS record failed its integrity check.
        if: {text: [bad record MAC]}
    remedy: Ignore occasional messages. If `bad record MAC` recurs, investigate the network path between the hosts.
    samples:
      match:
        - '{"_context":"tls:127.0.1.1:6262","file":"github.com/openziti/channel/v4@v4.3.11/classic_listener.go:202","func":"github.com/openziti/channel/v4.(*classicListener).acceptConnection.func1","level":"error","msg":"error receiving hello from [tls:127.0.0.1:34470] (receive error (local error: tls: bad record MAC))","time":"2026-11-22T19:44:14.298Z"}'
        - '{"address":"tls:127.0.0.1:34470","context":"tls:127.0.1.1:6262","error":"receive error (EOF)","level":"ERROR","msg":"error receiving hello","time":"2026-11-22T19:46:27.053Z"}'
      no-match:
        - '{"_context":"tls:127.0.2.2:6262","file":"github.com/openziti/channel/v4@v4.2.28/classic_listener.go:180","func":"github.com/openziti/channel/v4.(*classicListener).acceptConnection.func1","level":"error","msg":"error receiving hello from [tls:127.0.0.1:36244] (receive error (hello message too big. header len: 5230, body len: 0))","time":"2026-11-22T19:46:27.053Z"}'
        - '{"level":"error","msg":"error receiving handshake from [tls:127.0.0.1:36244]","time":"2026-11-22T19:46:27.053Z"}'

  - id: conn-reset-writing
    title: Channel closed with a write error
    category: mesh
    severity: info
    when:
      - {msg: {is: write error}, func: channelImpl, level: [warning, error, fatal, panic]}
      - {msg: [write error, tx error], func: multiChannelImpl, level: [warning, error, fatal, panic]}
      - {msg: {is: error closing underlay}, error: failed to send closeNotify alert}
    harmless-note: This is expected when the remote end closes the connection, and a disconnect message follows.
    meaning: The remote end disconnected, usually with `connection reset by peer`. The message does not show why.
    samples:
      match:
        - '{"_context":"ch{ctrl.mesh}-\u003eu{classic}-\u003ei{ctrl1/lvBl}","error":"write tcp 127.0.0.1:47766-\u003e127.0.1.1:6262: write: connection reset by peer","file":"github.com/openziti/channel/v4@v4.2.28/impl.go:469","func":"github.com/openziti/channel/v4.(*channelImpl).tx","level":"error","msg":"write error","time":"2026-11-22T19:46:02.018Z"}'
        - '{"_context":"ch{Aen036VcVE}-\u003eu{classic}-\u003ei{Aen036VcVE/y7mP-1}","error":"underlay closed","file":"github.com/openziti/channel/v4@v4.3.11/multi.go:405","func":"github.com/openziti/channel/v4.(*multiChannelImpl).Tx","level":"error","msg":"write error","time":"2026-11-22T21:39:22.780Z"}'
        - '{"_context":"ch{Aen036VcVE}-\u003eu{classic}-\u003ei{Aen036VcVE/y7mP-1}","error":"underlay closed","file":"github.com/openziti/channel/v4@v4.3.11/multi.go:486","func":"github.com/openziti/channel/v4.(*multiChannelImpl).Txer","level":"error","msg":"tx error","time":"2026-11-22T21:39:22.780Z"}'
        - '{"context":"ch{ctrl/zt2.prod}-\u003eu{classic}-\u003ei{zt2.prod/x5Jq-3}","error":"tls: failed to send closeNotify alert (but connection was closed anyway): write tcp 127.0.0.1:57566-\u003e127.231.136.3:6262: write: broken pipe","file":"github.com/openziti/channel/v4@v4.3.11/multi.go:433","func":"github.com/openziti/channel/v4.(*multiChannelImpl).closeUnderlay","level":"error","msg":"error closing underlay","time":"2026-11-22T21:52:29.413Z"}'
      no-match:
        - '{"error":"file already closed","level":"error","msg":"error closing underlay","time":"2026-11-22T21:52:29.413Z"}'
        - '{"error":"tls: failed to send closeNotify alert (but connection was closed anyway)","level":"error","msg":"unable to close","time":"2026-11-22T21:52:29.413Z"}'
        - '{"_context":"ch{Aen036VcVE}-\u003eu{classic}-\u003ei{Aen036VcVE/y7mP-1}","func":"github.com/openziti/channel/v4.(*multiChannelImpl).Txer","level":"debug","msg":"tx error","time":"2026-11-22T21:39:22.780Z"}'
        - '{"func":"github.com/openziti/channel/v4.(*multiChannelImpl).Txer","level":"error","msg":"exited","time":"2026-11-22T21:39:22.780Z"}'
        - '{"error":"EOF","func":"example.com/app.(*sink).tx","level":"error","msg":"tx error","time":"2026-11-22T19:46:02.018Z"}'
        - '{"_context":"ch{ctrl.mesh}-\u003eu{classic}-\u003ei{2a92}","error":"read tcp 127.0.0.1:55224-\u003e127.0.1.3:6262: read: connection reset by peer","file":"github.com/openziti/channel/v3@v3.0.5/impl.go:320","func":"github.com/openziti/channel/v3.(*channelImpl).rxer","level":"error","msg":"rx error","time":"2026-11-22T20:09:09.714Z"}'
        - '{"error":"EOF","func":"example.com/app.(*sink).tx","level":"error","msg":"write error","time":"2026-11-22T19:46:02.018Z"}'

  - id: conn-reset
    title: Channel closed with a read error
    category: mesh
    severity: info
    when:
      - {msg: {is: rx error}, level: [warning, error, fatal, panic]}
    effect: connection-broke
    harmless-note: This is expected alongside the disconnect message when a peer or router stops.
    meaning: The remote end disconnected, usually with `connection reset by peer`. The message does not show why.
    causes:
      - The remote process exited or was killed, in which case a disconnect is logged in the same second.
      - A firewall or load balancer reset the connection, in which case the remote process keeps running.
    samples:
      match:
        - '{"_context":"ch{ctrl.mesh}-\u003eu{classic}-\u003ei{2a92}","error":"read tcp 127.0.0.1:55224-\u003e127.0.1.3:6262: read: connection reset by peer","file":"github.com/openziti/channel/v3@v3.0.5/impl.go:320","func":"github.com/openziti/channel/v3.(*channelImpl).rxer","level":"error","msg":"rx error","time":"2026-11-22T20:09:09.714Z"}'
      no-match:
        - '{"error":"EOF","file":"github.com/openziti/channel/v3@v3.0.5/reconnecting_impl.go:80","func":"github.com/openziti/channel/v3.(*reconnectingImpl).Rx","level":"error","msg":"rx error. closed peer and starting reconnection process","time":"2026-11-22T19:49:38.087Z"}'

  - id: broken-pipe
    title: 'Write to a closed connection failed: broken pipe'
    category: mesh
    severity: info
    when:
      - {error: broken pipe, level: [warning, error, fatal, panic]}
    unless:
      - {msg: error encountered during shutdown}
    effect: connection-broke
    harmless-note: This is expected when a client disconnects before receiving its response.
    meaning: >-
      The remote end had already disconnected. A burst within one second suggests that this process stalled and is
      responding to clients that have since timed out.
    causes:
      - A client timed out or stopped, if the messages are occasional.
      - This process stalled, if a burst with `handshake failed` errors follows a gap in the log.
    remedy: Ignore occasional messages. After a burst, check for a VM pause, swapping or a suspended process.
    samples:
      match:
        - '{"_context":"tls:127.0.2.1:6262","error":"write tcp 127.0.2.1:6262-\u003e127.0.0.1:55858: write: broken pipe","file":"github.com/openziti/transport/v2@v2.0.188/tls/listener.go:260","func":"github.com/openziti/transport/v2/tls.(*sharedListener).processConn","level":"error","msg":"handshake failed","remote":"127.0.0.1:55858","time":"2026-11-22T20:07:17.344Z"}'
      no-match:
        - '{"error":"multiple errors occurred 0: tls: failed to send closeNotify alert (but connection was closed anyway): write tcp 127.0.0.1:33148-\u003e127.0.3.1:6262: write: broken pipe\n","file":"github.com/openziti/ziti/ziti/router/run.go:148","func":"github.com/openziti/ziti/ziti/router.waitForShutdown","level":"info","msg":"error encountered during shutdown","time":"2026-11-22T19:49:12.919Z"}'
        - '{"_context":"ch{ctrl.mesh}-\u003eu{classic}-\u003ei{2a92}","error":"read tcp 127.0.0.1:55224-\u003e127.0.1.3:6262: read: connection reset by peer","file":"github.com/openziti/channel/v3@v3.0.5/impl.go:320","func":"github.com/openziti/channel/v3.(*channelImpl).rxer","level":"error","msg":"rx error","time":"2026-11-22T20:09:09.714Z"}'

  - id: mesh-deadline-not-cleared
    title: Controller could not clear a closed connection's deadline
    category: mesh
    severity: info
    when:
      - msg: {prefix: could not clear connection deadline}
    harmless-note: This is a harmless side effect. Any underlying error is logged separately at the same time.
    meaning: >-
      The connection closed right after its hello, for example because a router's certificate was unknown or a peer
      exited.
    causes:
      - The controller rejected the connection, in which case the reason is logged nearby.
      - The peer disconnected immediately, in which case `peer disconnected` appears nearby.
    samples:
      match:
        - '{"_context":"tls:127.0.2.2:6262","file":"github.com/openziti/channel/v4@v4.2.28/classic_listener.go:193","func":"github.com/openziti/channel/v4.(*classicListener).acceptConnection.func1.1","level":"error","msg":"could not clear connection deadline for [tls:127.0.0.1:36244] (set tcp 127.0.2.2:6262: use of closed network connection)","time":"2026-11-22T20:02:53.446Z"}'
      no-match:
        - '{"_context":"tls:127.0.2.2:6262","file":"github.com/openziti/channel/v4@v4.2.28/classic_listener.go:213","func":"github.com/openziti/channel/v4.(*classicListener).acceptConnection.func1","level":"error","msg":"connection handler error for [tls:127.0.0.1:36244] (x509: certificate has expired or is not yet valid: current time 2026-11-22T20:02:53Z is after 2026-11-17T20:02:53Z)","time":"2026-11-22T20:02:53.446Z"}'
