# Connections between peer controllers, and network partitions.
version: 1

signatures:
  - id: channel-hello-failed
    title: Connection closed or timed out during the hello exchange
    category: mesh
    severity: warning
    when:
      - {msg: {is: error initiating channel with hello}}
      - {msg: {prefix: "Retrying dial with protocol version "}} # until 2.1.0-pre2
      - {msg: {is: retrying dial with protocol version}}
      - {msg: {prefix: 'error initiating channel with hello, retrying with protocol version'}}
    harmless-note: The dialer retries once and logs a separate error if that fails.
    meaning: >-
      The remote end disconnected or did not respond to the hello. The local error is usually `EOF`, and the reason is
      in the remote log.
    causes:
      - The connection was interrupted, or the remote process is shutting down.
      - If every attempt fails, the remote end rejects the certificate, node ID or cluster ID, and logs the reason.
    remedy: If it recurs, check the log of the remote end at the same timestamp.
    samples:
      match:
        - '{"_context":"tls:127.0.2.1:6262","error":"EOF","level":"warning","msg":"error initiating channel with hello","time":"2026-11-22T20:02:53.476Z"}'
        - '{"_context":"tls:127.0.2.1:6262","level":"warning","msg":"Retrying dial with protocol version 2","time":"2026-11-22T20:02:53.476Z"}'
        - '{"level":"warning","msg":"retrying dial with protocol version","version":2}'
        - '{"error":"EOF","level":"warning","msg":"error initiating channel with hello, retrying with protocol version","retryVersion":2}'
      no-match:
        - '{"level":"warning","msg":"an error initiating channel with hello there","time":"2026-11-22T20:02:53.476Z"}'
        - '{"level":"warning","msg":"not Retrying dial with protocol version 2","time":"2026-11-22T20:02:53.476Z"}'

  - id: peer-connected
    aliases: [cluster-peers-come-and-go]
    title: Peer controller connected
    category: mesh
    severity: info
    when:
      - msg: {is: peer connected}
    effect: peer-connected
    capture:
      peer: {shared: peer}
      address: {shared: address}
    meaning: >-
      The mesh connection carries Raft and other controller traffic. It does not imply membership, because join checks
      and controllers from other clusters also connect.
    causes:
      - A peer started or reconnected, which is expected once per peer after each startup.
      - The connection is flapping, if one peer connects and disconnects many times within minutes.
    references: ["https://netfoundry.io/docs/openziti/reference/ha/monitoring-and-troubleshooting"]
    samples:
      match:
        - '{"file":"github.com/openziti/ziti/controller/raft/mesh/mesh.go:500","func":"github.com/openziti/ziti/controller/raft/mesh.(*impl).PeerConnected","level":"info","msg":"peer connected","peerAddr":"tls:127.0.1.2:6262","peerId":"ctrl2","time":"2026-11-22T19:45:00.391Z"}'
        - 'time="2026-11-22T19:54:57Z" level=info msg="peer connected" func="github.com/openziti/ziti/controller/raft/mesh.(*impl).PeerConnected" file="github.com/openziti/ziti/controller/raft/mesh/mesh.go:500" peerAddr="tls:127.0.1.2:6262" peerId=ctrl2'
      no-match:
        - '{"file":"github.com/openziti/ziti/controller/raft/mesh/mesh.go:140","func":"github.com/openziti/ziti/controller/raft/mesh.(*Peer).handleReceiveConnect","level":"info","msg":"raft peer connected","peerId":"ctrl2","time":"2026-11-22T19:45:33.551Z"}'
        - '{"file":"github.com/openziti/ziti/controller/raft/mesh/mesh.go:534","func":"github.com/openziti/ziti/controller/raft/mesh.(*impl).PeerDisconnected","level":"info","msg":"peer disconnected","peerAddr":"tls:127.0.1.1:6262","peerId":"ctrl1","time":"2026-11-22T19:45:00.375Z"}'

  # Both ends log `peer connected`, so only this line shows who dialed. In 1.1, Peer.Connect logs the same text.
  - id: peer-accepted
    title: Controller accepted a connection from a peer
    category: mesh
    severity: info
    when:
      - msg: {prefix: 'connected peer '}
        func: AcceptUnderlay
    effect: peer-accepted
    capture:
      peer: {field: msg, regex: '^connected peer (\S+) at '}
    meaning: The peer reached this controller's control port. This does not show that the peer's own port is reachable.
    samples:
      match:
        - '{"file":"github.com/openziti/ziti/controller/raft/mesh/mesh.go:856","func":"github.com/openziti/ziti/controller/raft/mesh.(*impl).AcceptUnderlay","level":"info","msg":"connected peer ctrl1 at tls:127.0.2.1:6262","time":"2026-11-22T19:40:01.660Z"}'
      no-match:
        - '{"file":"github.com/openziti/ziti/controller/raft/mesh/mesh.go:143","func":"github.com/openziti/ziti/controller/raft/mesh.(*Peer).Connect","level":"info","msg":"connected peer ctrl2 at tls:127.0.1.2:6262","time":"2026-11-22T19:40:01.689Z"}'

  - id: peer-disconnected
    aliases: [cluster-peers-come-and-go]
    title: Peer controller disconnected
    category: mesh
    severity: info
    when:
      - msg: {is: peer disconnected}
    effect: peer-disconnected
    capture:
      peer: {shared: peer}
      address: {shared: address}
    harmless-note: >-
      This is expected when a controller stops or restarts, and during the brief check before a join. Controllers
      reconnect automatically.
    meaning: >-
      No Raft traffic or other messages reach the peer until it reconnects. This matters even though it is logged at
      info level.
    causes:
      - The peer was stopped or restarted, in which case it logs `shutting down` or `starting ziti-controller`.
      - The peer was killed or its host failed, in which case its log ends with no shutdown messages.
      - >-
        The network failed or the peer stalled, in which case this controller logs `heartbeat not received in time,
        closing link` or I/O timeouts.
      - A `ziti agent cluster add` check connected and disconnected once, within milliseconds.
    remedy: >-
      Check the peer's log at the same timestamp. Start the peer if it is down, or test the network between the
      control ports if it is up.
    references: ["https://netfoundry.io/docs/openziti/reference/ha/monitoring-and-troubleshooting"]
    samples:
      match:
        - '{"file":"github.com/openziti/ziti/controller/raft/mesh/mesh.go:534","func":"github.com/openziti/ziti/controller/raft/mesh.(*impl).PeerDisconnected","level":"info","msg":"peer disconnected","peerAddr":"tls:127.0.1.1:6262","peerId":"ctrl1","time":"2026-11-22T19:45:00.375Z"}'
        - '{"file":"github.com/openziti/ziti/controller/raft/mesh/mesh.go:721","func":"github.com/openziti/ziti/controller/raft/mesh.(*impl).PeerDisconnected","level":"info","msg":"peer disconnected","peerAddr":"tls:127.0.2.1:6262","peerId":"ctrl1","time":"2026-11-22T20:04:10.421Z"}'
      no-match:
        - '{"file":"github.com/openziti/ziti/controller/raft/mesh/mesh.go:168","func":"github.com/openziti/ziti/controller/raft/mesh.(*Peer).closeRaftConn","level":"info","msg":"disconnected peer ctrl1 at tls:127.0.1.1:6262","time":"2026-11-22T20:12:01.903Z"}'

  - id: peer-already-present
    title: Controller closed a duplicate peer connection
    category: mesh
    severity: info
    when:
      - error: {regex: 'connection from peer .* already present'}
        hint: already present
      - msg: {prefix: duplicate peer connection}
    capture:
      duplicate: {field: error, regex: '^connection from peer (\S+) @'}
    harmless-note: >-
      This is expected when two controllers dial each other simultaneously after a restart, election or network
      recovery. One connection is kept.
    meaning: >-
      The peer was already connected, so one of the two connections was closed. This can surface in Raft errors such as
      `failed to heartbeat to`, even though the peer is reachable.
    causes:
      - Both controllers dialed simultaneously, which causes a few messages within seconds.
      - >-
        The old connection is dead but not yet detected, which lasts up to about 30 seconds until the heartbeat closes
        it.
      - Two processes share a controller ID or advertise address, in which case the messages never stop.
    remedy: If the messages continue for minutes, look for a second process with a copied identity or advertise address.
    samples:
      match:
        - '{"error":"connection from peer ctrl1 @ tls:127.0.3.1:6262 already present","file":"github.com/openziti/channel/v3@v3.0.5/accept_dispatcher.go:83","func":"github.com/openziti/channel/v3.(*UnderlayDispatcher).Run","level":"error","msg":"error handling incoming connection, closing connection","time":"2026-11-22T19:54:46.022Z"}'
        - '{"address":"tls:10.99.2.1:6262","error":"error dialing peer tls:10.99.2.1:6262: connection from peer ctrl1 @ tls:10.99.2.1:6262 already present","file":"github.com/openziti/ziti/controller/raft/mesh/mesh.go:402","func":"github.com/openziti/ziti/controller/raft/mesh.(*impl).Dial","level":"error","msg":"unable to get or connect raft peer channel","time":"2026-11-22T19:39:43.429Z"}'
        - '{"file":"github.com/openziti/ziti/v2/controller/raft/mesh/mesh.go:898","func":"github.com/openziti/ziti/v2/controller/raft/mesh.(*impl).PeerConnected","level":"info","msg":"duplicate peer connection, local ID wins tie-break, closing accepted connection","peerId":"ctrl3","time":"2026-11-22T19:39:43.429Z"}'
      no-match:
        - '{"file":"github.com/openziti/ziti/router/link/link_registry.go:668","func":"github.com/openziti/ziti/router/link.(*linkRegistryImpl).DialSucceeded","level":"info","msg":"link already present, attempting to mark established","time":"2026-11-22T19:39:43.429Z"}'
        - '{"error":"local cluster id 667898f7-d99a-4c9b-8206-4a32a0c4dfab doesn''t match peer cluster id c8297388-d397-4580-bc22-6844e5e36efe","file":"github.com/openziti/channel/v4@v4.2.28/accept_dispatcher.go:83","func":"github.com/openziti/channel/v4.(*UnderlayDispatcher).Run","level":"error","msg":"error handling incoming connection, closing connection","time":"2026-11-22T19:36:28.437Z"}'

  - id: mesh-dial-wrap
    title: Controller could not dial a peer
    category: mesh
    severity: warning
    logged-by: dialer
    when:
      - {error: "error dialing peer "}
      - {error: "unable to dial tls:"}
      - {msg: "unable to dial tls:"}
    capture: [error]
    harmless-note: This is expected while a member restarts, and Raft retries automatically.
    meaning: >-
      A Raft heartbeat, vote request or `ziti agent cluster add` failed because the peer was unreachable. The cause
      follows the address in the error.
    causes:
      - The peer is down, stalled or has the wrong certificate, if every controller fails to reach it.
      - This controller's network, certificate or CA bundle is at fault, if it fails to reach every peer.
    remedy: >-
      Resolve the error that follows the address, such as a refused connection, timeout, x509 error, DNS failure or
      cluster ID mismatch.
    samples:
      match:
        - '{"backoff time":10000000,"error":"error dialing peer tls:127.0.1.3:6262: dial tcp 127.0.1.3:6262: connect: connection refused","file":"github.com/hashicorp/raft@v1.7.1/replication.go","func":"github.com/hashicorp/raft.(*Raft).heartbeat","level":"error","msg":"failed to heartbeat to","peer":"tls:127.0.1.3:6262","time":"2026-11-22T19:38:00.334Z"}'
        - '{"_context":"ch{agent}-\u003eu{existing}-\u003ei{wRgZ}","file":"github.com/openziti/ziti/common/handler_common/common.go:34","func":"github.com/openziti/ziti/common/handler_common.SendOpResult","level":"error","msg":"agent error performing cluster.add-peer: (unable to dial tls:127.0.3.3:6262: dial tcp 127.0.3.3:6262: connect: connection refused)","operation":"cluster.add-peer","time":"2026-11-22T20:03:11.901Z"}'
        - '{"error":"unable to dial tls:127.0.3.3:6262: dial tcp 127.0.3.3:6262: connect: connection refused","file":"github.com/openziti/ziti/controller/raft/raft.go:700","func":"github.com/openziti/ziti/controller/raft.(*Controller).Join","level":"error","msg":"unable to add peer","time":"2026-11-22T20:03:11.901Z"}'
      no-match:
        - '{"backoff time":10000000,"error":"connection closed","file":"github.com/hashicorp/raft@v1.7.3/replication.go","func":"github.com/hashicorp/raft.(*Raft).heartbeat","level":"error","msg":"failed to heartbeat to","peer":"tls:127.0.3.3:6262","time":"2026-11-22T19:50:22.448Z"}'
        - '{"file":"github.com/openziti/ziti/controller/events/amqp_logger.go:130","func":"github.com/openziti/ziti/controller/events.(*AMQPWriteCloser).connect","level":"error","msg":"unable to dial amqp server at amqp://localhost:5672: dial tcp 127.0.0.1:5672: connect: connection refused","time":"2026-11-22T20:03:11.901Z"}'

  - id: peer-dial-closed
    title: Dial to a peer controller ended before it responded
    category: mesh
    severity: warning
    when:
      - {error: "error dialing peer "}
    unless: # these have signatures of their own, or say nothing about the path to the peer
      - error: {regex: 'connection refused|timeout|deadline exceeded|no route to host|network is unreachable|no such host|x509: |tls: |cluster id|already present|bindHandler'}
    effect: unreachable
    capture:
      peer: {shared: peer}
      address: {shared: address}
      suffrage: {shared: suffrage}
      error-name: {field: error, regex: '(EOF|connection reset by peer)$'}
    harmless-note: This is expected while a member behind a proxy restarts, and Raft retries automatically.
    meaning: >-
      The connection failed without a response from the peer. A TLS passthrough proxy or a load balancer accepts
      connections even if the controller behind it is down, and then closes them.
    causes:
      - The peer is down behind a proxy, in which case its log ends or shows a shutdown.
      - The proxy has no route for the peer's hostname, if the peer is running and logs nothing about these dials.
      - The peer rejected this controller, in which case its log gives the reason.
    remedy: Check that the peer is running. If it is, read its log and the proxy's log for the same time.
    samples:
      match:
        - '{"backoff time":10000000,"error":"error dialing peer tls:ctrl3.ziti.example.com:6262: EOF","file":"github.com/hashicorp/raft@v1.7.3/replication.go","func":"github.com/hashicorp/raft.(*Raft).heartbeat","level":"error","msg":"failed to heartbeat to","peer":"tls:ctrl3.ziti.example.com:6262","time":"2026-06-12T14:09:29.823Z"}'
      no-match:
        - '{"error":"error dialing peer tls:127.0.1.3:6262: dial tcp 127.0.1.3:6262: connect: connection refused","level":"error","msg":"failed to heartbeat to","time":"2026-11-22T19:33:06.328Z"}'

  - id: peer-conn-refused
    title: Connection refused on the peer's control port
    category: mesh
    severity: warning
    when:
      - {error: connection refused}
    unless:
      - error: {regex: 'error dialing peer .*dial tcp: lookup '} # the DNS server refused
      - func: {regex: 'ziti/(v2/)?(router|tunnel)[/.]|openziti/(zrok|sdk-golang)'}
      - underlayType: {exists: true} # a router or an SDK redials
      - error: '"http' # an HTTP request, such as to an identity provider
      - error: amqp
    effect: unreachable
    capture:
      peer: {shared: peer}
      address: {shared: address}
      suffrage: {shared: suffrage}
      why: {text: refused}
    harmless-note: A planned restart typically causes 10 to 20 of these messages over a few seconds.
    meaning: No process is listening on that port, or a firewall rejected the connection.
    causes:
      - The peer is stopped, crashed or still starting, in which case its log ends or shows `starting ziti-controller`.
      - The peer's `ctrl.options.advertiseAddress` has the wrong port, if every dial has failed while the peer is up.
      - The peer's `ctrl.listener` is bound to a different interface, as `ss -ltn` on its host would show.
    remedy: >-
      Run `systemctl status ziti-controller` on the peer's host and start it if needed. If it is running, compare
      `ctrl.listener` and `ctrl.options.advertiseAddress` with the address in the error.
    samples:
      match:
        - '{"error":"error dialing peer tls:127.0.3.2:6262: dial tcp 127.0.3.2:6262: connect: connection refused","file":"github.com/hashicorp/raft@v1.7.1/raft.go","func":"github.com/hashicorp/raft.(*Raft).preElectSelf.(*Raft).preElectSelf.func1.func2","level":"error","msg":"failed to make requestVote RPC","target":{"Suffrage":0,"ID":"ctrl2","Address":"tls:127.0.3.2:6262"},"term":3,"time":"2026-11-22T20:15:34.263Z"}'
      no-match:
        - '{"_context":"ch{agent}-\u003eu{existing}-\u003ei{wRgZ}","file":"github.com/openziti/ziti/common/handler_common/common.go:34","func":"github.com/openziti/ziti/common/handler_common.SendOpResult","level":"error","msg":"agent error performing cluster.add-peer: (unable to dial tls:127.0.3.3:6262: dial tcp 127.0.3.3:6262: connect: connection refused)","operation":"cluster.add-peer","time":"2026-11-22T20:03:11.901Z"}'
        - '{"error":"Get \"https://idp.example.com/keys\": dial tcp 10.0.0.1:443: connect: connection refused","level":"error","msg":"request failed","time":"2026-11-22T19:35:05.123Z"}'
        - '{"endpoint":"tls:127.0.3.3:6262","error":"error connecting ctrl (dial tcp 127.0.3.3:6262: connect: connection refused)","file":"github.com/openziti/ziti/router/env/ctrls.go:129","func":"github.com/openziti/ziti/router/env.(*networkControllers).connectToControllerWithBackoff.func2","level":"error","msg":"unable to connect controller","time":"2026-11-22T19:49:38.087Z"}'
        - '{"address":"tls:10.99.2.3:6262","error":"error dialing peer tls:10.99.2.3:6262: dial tcp 10.99.2.3:6262: connect: no route to host","file":"github.com/openziti/ziti/controller/raft/mesh/mesh.go:402","func":"github.com/openziti/ziti/controller/raft/mesh.(*impl).Dial","level":"error","msg":"unable to get or connect raft peer channel","time":"2026-11-22T20:13:14.807Z"}'

  - id: peer-timeout
    title: Connection to a peer controller timed out
    category: mesh
    severity: warning
    retried: {limit: 10m, subject: [address], success: [peer-connected]}
    when:
      - error: {regex: 'error dialing peer .*(i/o timeout|deadline exceeded)'}
        hint: "error dialing peer "
      - {error: timeout waiting for message, func: hashicorp/raft}
      - {error: timeout waiting for message, func: raft/mesh}
    unless:
      - error: 'dial tcp: lookup '
    effect: unreachable
    capture:
      peer: {shared: peer}
      address: {shared: address}
      suffrage: {shared: suffrage}
      why: [{field: error, regex: 'dial \w+ \S+: (connect: )?i/o timeout|connection timed out', text: timeout}, {field: msg, regex: 'dial \w+ \S+: (connect: )?i/o timeout|connection timed out', text: timeout}, {text: silent}]
    meaning: >-
      The peer neither accepted nor refused the request in time, which means that packets were dropped or that the peer
      stalled.
    causes:
      - >-
        A firewall or network fault is dropping traffic, if only some pairs of controllers fail and the peer keeps
        logging.
      - A VM pause, swapping or a hung disk stalled the peer, if all controllers fail to reach it and its log has a gap.
      - Packets are being lost in one direction, if this controller still receives traffic from the peer.
    remedy: >-
      Test the control port in both directions with `nc -vz`. Check firewall rules for pairs that fail,
      and CPU, memory and disk on a controller that no peer can reach.
    references: ["https://netfoundry.io/docs/openziti/reference/ha/monitoring-and-troubleshooting"]
    samples:
      match:
        - '{"error":"error dialing peer tls:10.99.1.1:6262: context deadline exceeded","level":"error","msg":"failed to heartbeat to","time":"2026-11-22T19:33:06.328Z"}'
        - '{"error":"error dialing peer tls:10.99.1.1:6262: dial tcp 10.99.1.1:6262: i/o timeout","file":"github.com/hashicorp/raft@v1.7.1/raft.go","func":"github.com/hashicorp/raft.(*Raft).preElectSelf.(*Raft).preElectSelf.func1.func2","level":"error","msg":"failed to make requestVote RPC","target":{"Suffrage":0,"ID":"ctrl1","Address":"tls:10.99.1.1:6262"},"term":3,"time":"2026-11-22T19:36:50.743Z"}'
        - '{"backoff time":10000000,"error":"timeout waiting for message reply: context deadline exceeded","file":"github.com/hashicorp/raft@v1.7.1/replication.go","func":"github.com/hashicorp/raft.(*Raft).heartbeat","level":"error","msg":"failed to heartbeat to","peer":"tls:10.99.1.3:6262","time":"2026-11-22T19:36:45.855Z"}'
        - '{"address":"tls:10.99.2.1:6262","error":"timeout waiting for message reply: context deadline exceeded","file":"github.com/openziti/ziti/controller/raft/mesh/mesh.go:199","func":"github.com/openziti/ziti/controller/raft/mesh.(*Peer).Connect","level":"error","msg":"failed to send connect message to raft peer, closing channel","peerId":"ctrl1","time":"2026-11-22T19:51:29.888Z"}'
      no-match:
        - '{"_context":"ch{agent}-\u003eu{existing}-\u003ei{PKoP}","file":"github.com/openziti/ziti/v2/common/handler_common/common.go:35","func":"github.com/openziti/ziti/v2/common/handler_common.SendOpResult","level":"error","msg":"agent error performing cluster.add-peer: (unable to dial tls:10.99.1.3:6262: context deadline exceeded)","operation":"cluster.add-peer","time":"2026-11-22T19:33:06.328Z"}'
        - '{"_context":"tls:127.0.1.1:1280","error":"read tcp 127.0.1.1:1280-\u003e127.0.0.1:56638: i/o timeout","file":"github.com/openziti/transport/v2@v2.0.146/tls/listener.go:257","func":"github.com/openziti/transport/v2/tls.(*sharedListener).processConn","level":"error","msg":"handshake failed","remote":"127.0.0.1:56638","time":"2026-11-22T19:45:08.693Z"}'
        - '{"error":"error dialing peer tls:127.0.1.3:6262: dial tcp 127.0.1.3:6262: connect: connection refused","file":"github.com/hashicorp/raft@v1.7.1/replication.go","func":"github.com/hashicorp/raft.(*Raft).replicateTo","level":"error","msg":"failed to appendEntries to","peer":{"Suffrage":0,"ID":"ctrl3","Address":"tls:127.0.1.3:6262"},"time":"2026-11-22T19:38:00.096Z"}'

  - id: peer-awaited
    title: Raft timed out waiting for a peer connection
    category: mesh
    severity: warning
    versions: ">=2.1.0"
    when:
      - {error: timeout waiting for peer at}
      - {msg: timeout waiting for peer at}
    effect: unreachable
    capture:
      address: [address, {field: error, regex: 'peer at ([^\s)]+)'}, {field: msg, regex: 'peer at ([^\s)]+)'}]
      why: {text: awaited}
      caller: [{field: msg, regex: 'connect (raft) peer channel'}]
    harmless-note: This is expected for a few seconds while a peer restarts. The controller keeps dialing it.
    meaning: >-
      In 2.1 and later, the controller maintains peer connections and Raft waits up to ten seconds for one. The reason
      is logged separately in `peer dial attempt failed`.
    causes:
      - The peer is down, partitioned or rejecting the connection.
      - The peer was just added, and the controller has not dialed it yet.
    remedy: Read the `peer dial attempt failed` message for the same address.
    samples:
      match:
        - '{"time":"2026-11-22T19:20:36.279513Z","level":"error","msg":"unable to get or connect raft peer channel","file":"github.com/openziti/ziti/v2/controller/raft/mesh/mesh.go:460","func":"github.com/openziti/ziti/v2/controller/raft/mesh.(*impl).Dial","address":"tls:10.99.2.3:6262","error":"timeout waiting for peer at tls:10.99.2.3:6262"}'
        - '{"time":"2026-11-22T19:20:36.279513Z","level":"error","msg":"agent error performing cluster.add-peer: (timeout waiting for peer at tls:10.99.2.3:6262)","operation":"cluster.add-peer"}'
      no-match:
        - '{"address":"tls:10.99.2.1:6262","error":"timeout waiting for message reply: context deadline exceeded","level":"error","msg":"failed to send connect message to raft peer, closing channel","time":"2026-11-22T19:36:45.855Z"}'

  - id: peer-no-route
    title: No route to the peer controller's host
    category: mesh
    severity: warning
    retried: {limit: 10m, subject: [address], success: [peer-connected]}
    when:
      - {error: no route to host}
      - {error: network is unreachable}
    unless:
      - error: {regex: 'error dialing peer .*dial tcp: lookup '} # the DNS server is unreachable
      - func: {regex: 'ziti/(v2/)?(router|tunnel)[/.]|openziti/(zrok|sdk-golang)'}
      - underlayType: {exists: true} # a router or an SDK redials
      - error: '"http' # an HTTP request, such as to an identity provider
    effect: unreachable
    capture:
      peer: {shared: peer}
      address: {shared: address}
      suffrage: {shared: suffrage}
      why: {text: timeout}
      error-name: [{field: error, regex: '(no route to host|network is unreachable)'}, {field: msg, regex: '(no route to host|network is unreachable)'}]
    meaning: The local kernel or a gateway reports that the address is unreachable. This is a network or host problem.
    causes:
      - The peer's host is down or partitioned, if every other controller reports it too.
      - This host has lost network connectivity, if it reports the error for every peer.
      - A firewall is rejecting the connection, if only some pairs fail and other traffic reaches the host.
    remedy: Check the local route to the logged address with `ip route get`, then check the peer's host.
    samples:
      match:
        - '{"backoff time":160000000,"error":"error dialing peer tls:10.99.1.3:6262: dial tcp 10.99.1.3:6262: connect: no route to host","file":"github.com/hashicorp/raft@v1.7.1/replication.go","func":"github.com/hashicorp/raft.(*Raft).heartbeat","level":"error","msg":"failed to heartbeat to","peer":"tls:10.99.1.3:6262","time":"2026-11-22T19:37:08.137Z"}'
        - '{"address":"tls:10.99.2.3:6262","error":"error dialing peer tls:10.99.2.3:6262: dial tcp 10.99.2.3:6262: connect: network is unreachable","file":"github.com/openziti/ziti/controller/raft/mesh/mesh.go:402","func":"github.com/openziti/ziti/controller/raft/mesh.(*impl).Dial","level":"error","msg":"unable to get or connect raft peer channel","time":"2026-11-22T20:13:14.807Z"}'
      no-match:
        - '{"_context":"ch{agent}-\u003eu{existing}-\u003ei{PKoP}","file":"github.com/openziti/ziti/v2/common/handler_common/common.go:35","func":"github.com/openziti/ziti/v2/common/handler_common.SendOpResult","level":"error","msg":"agent error performing cluster.add-peer: (unable to dial tls:10.99.1.3:6262: dial tcp 10.99.1.3:6262: connect: network is unreachable)","operation":"cluster.add-peer","time":"2026-11-22T19:33:06.328Z"}'
        - '{"error":"Get \"https://idp.example.com/keys\": dial tcp 10.0.0.1:443: connect: no route to host","level":"error","msg":"request failed","time":"2026-11-22T19:35:05.123Z"}'
        - '{"address":"tls:10.99.2.2:6262","error":"error dialing peer tls:10.99.2.2:6262: dial tcp 10.99.2.2:6262: i/o timeout","file":"github.com/openziti/ziti/controller/raft/mesh/mesh.go:402","func":"github.com/openziti/ziti/controller/raft/mesh.(*impl).Dial","level":"error","msg":"unable to get or connect raft peer channel","time":"2026-11-22T19:51:36.073Z"}'

  - id: peer-dns
    title: Peer controller's hostname does not resolve
    category: mesh
    severity: warning
    retried: {limit: 10m, subject: [address], success: [peer-connected]}
    when:
      - {error: no such host}
      - error: {regex: 'error dialing peer .*dial tcp: lookup '}
        hint: "error dialing peer "
    unless:
      - func: {regex: 'ziti/(v2/)?(router|tunnel)[/.]|openziti/(zrok|sdk-golang)'}
      - underlayType: {exists: true} # a router or an SDK redials
      - error: '"http' # an HTTP request, such as to an identity provider
      - error: amqp
    effect: unreachable
    capture:
      peer: {shared: peer}
      address: {shared: address}
      why: {text: name}
      docker-dns: {shared: docker-dns}
    meaning: >-
      DNS resolution failed for a member's advertise address. Raft stores that address, so a renamed host keeps its
      old name in the member list.
    causes:
      - DNS is down on this host, if all lookups fail.
      - The peer was renamed or its DNS record was removed, if the name fails on every controller.
      - The address passed to `cluster add` has a typo, if it has never resolved.
    remedy: >-
      Test the logged name with `getent hosts` and restore its DNS record. To change the address instead, see `zlog
      rules show advertise-address-changed`.
    samples:
      match:
        - '{"backoff time":10000000,"error":"error dialing peer tls:ctrl3.example.com:6262: dial tcp: lookup ctrl3.example.com: no such host","file":"github.com/hashicorp/raft@v1.7.1/replication.go","func":"github.com/hashicorp/raft.(*Raft).heartbeat","level":"error","msg":"failed to heartbeat to","peer":"tls:ctrl3.example.com:6262","time":"2026-11-22T19:38:00.334Z"}'
        - '{"address":"tls:ctrl3.example.com:6262","error":"error dialing peer tls:ctrl3.example.com:6262: dial tcp: lookup ctrl3.example.com on 10.0.0.2:53: no such host","file":"github.com/openziti/ziti/v2/controller/raft/mesh/mesh.go:460","func":"github.com/openziti/ziti/v2/controller/raft/mesh.(*impl).Dial","level":"error","msg":"unable to get or connect raft peer channel","time":"2026-11-22T19:46:23.390Z"}'
      no-match:
        - '{"_context":"ch{agent}-\u003eu{existing}-\u003ei{wRgZ}","file":"github.com/openziti/ziti/common/handler_common/common.go:34","func":"github.com/openziti/ziti/common/handler_common.SendOpResult","level":"error","msg":"agent error performing cluster.add-peer: (unable to dial tls:ctrl3.example.com:6262: dial tcp: lookup ctrl3.example.com: no such host)","operation":"cluster.add-peer","time":"2026-11-22T20:03:11.901Z"}'
        - '{"error":"Get \"https://idp.example.com/keys\": dial tcp: lookup idp.example.com: no such host","level":"error","msg":"request failed","time":"2026-11-22T19:35:05.123Z"}'
        - '{"address":"tls:10.99.2.3:6262","error":"error dialing peer tls:10.99.2.3:6262: dial tcp 10.99.2.3:6262: connect: no route to host","file":"github.com/openziti/ziti/controller/raft/mesh/mesh.go:402","func":"github.com/openziti/ziti/controller/raft/mesh.(*impl).Dial","level":"error","msg":"unable to get or connect raft peer channel","time":"2026-11-22T20:13:14.807Z"}'

  - id: mesh-raft-stream-asked
    title: Peer opened a Raft connection
    category: mesh
    severity: info
    when:
      - msg: {is: received connect request from raft peer}
    meaning: The peer considers this controller a member of its cluster and is sending log entries or requesting a vote.
    samples:
      match:
        - '{"file":"github.com/openziti/ziti/controller/raft/mesh/mesh.go:112","func":"github.com/openziti/ziti/controller/raft/mesh.(*Peer).handleReceiveConnect.func1","level":"info","msg":"received connect request from raft peer","peerId":"ctrl1","time":"2026-11-22T19:46:23.270Z"}'
      no-match:
        - '{"file":"github.com/openziti/ziti/controller/raft/mesh/mesh.go:144","func":"github.com/openziti/ziti/controller/raft/mesh.(*Peer).handleReceiveConnect.func1","level":"info","msg":"raft peer connection sent to listener","peerId":"ctrl1","time":"2026-11-22T19:46:23.271Z"}'

  - id: mesh-closing-raft-conn
    title: Raft peer stream closed
    category: mesh
    severity: info
    when:
      - msg: {is: closing raft peer connection}
      - msg: {is: close called on peer connection}
    meaning: Raft keeps several streams per peer and closes unused ones. The underlying connection may remain open.
    causes:
      - Raft closed it routinely around an election, snapshot or leadership transfer.
      - The peer disconnected, in which case `peer disconnected` is also logged.
    samples:
      match:
        - '{"file":"github.com/openziti/ziti/controller/raft/mesh/peerconn.go:131","func":"github.com/openziti/ziti/controller/raft/mesh.(*raftPeerConn).close","level":"info","msg":"closing raft peer connection","peerId":"ctrl2","time":"2026-11-22T19:46:23.270Z"}'
        - '{"file":"github.com/openziti/ziti/controller/raft/mesh/peerconn.go:125","func":"github.com/openziti/ziti/controller/raft/mesh.(*raftPeerConn).Close","level":"info","msg":"close called on peer connection","peerId":"ctrl2","time":"2026-11-22T19:46:23.289Z"}'
      no-match:
        - '{"file":"github.com/openziti/ziti/controller/raft/mesh/mesh.go:721","func":"github.com/openziti/ziti/controller/raft/mesh.(*impl).PeerDisconnected","level":"info","msg":"peer disconnected","peerAddr":"tls:127.0.2.1:6262","peerId":"ctrl1","time":"2026-11-22T20:04:10.421Z"}'

  - id: mesh-accept-exited
    title: Controller finished handling an incoming peer connection
    category: mesh
    severity: info
    when:
      - msg: {is: exited}
        func: AcceptUnderlay
    harmless-note: This warning is logged even on success. The controller itself did not exit.
    meaning: The `exited` message refers to the accept handler, whether the connection was accepted or rejected.
    causes:
      - A peer connected.
    samples:
      match:
        - '{"file":"github.com/openziti/ziti/controller/raft/mesh/mesh.go:653","func":"github.com/openziti/ziti/controller/raft/mesh.(*impl).AcceptUnderlay","level":"warning","msg":"exited","time":"2026-11-22T19:45:00.335Z"}'
        - 'time="2026-11-22T19:55:33Z" level=warning msg=exited func="github.com/openziti/ziti/controller/raft/mesh.(*impl).AcceptUnderlay" file="github.com/openziti/ziti/controller/raft/mesh/mesh.go:653"'
      no-match:
        - '{"file":"github.com/openziti/channel/v3@v3.0.5/accept_dispatcher.go:65","func":"github.com/openziti/channel/v3.(*UnderlayDispatcher).Run","level":"warning","msg":"exited","time":"2026-11-22T19:45:54.216Z"}'
        - '{"file":"github.com/openziti/ziti/controller/raft/mesh/mesh.go:759","func":"github.com/openziti/ziti/controller/raft/mesh.(*impl).AcceptUnderlay","level":"info","msg":"started","time":"2026-11-22T20:04:10.438Z"}'

  - id: dispatcher-exited
    title: Controller's control listener stopped accepting connections
    category: mesh
    severity: info
    when:
      - msg: {is: exited}
        func: UnderlayDispatcher
    harmless-note: Every controller shutdown logs this `exited` warning.
    meaning: >-
      Routers and peers can no longer connect. Outside a shutdown, the controller may appear healthy despite this.
    causes:
      - The controller is stopping, in which case shutdown messages appear just before.
      - An error closed the listener, in which case the process keeps running with no shutdown messages.
    remedy: If the controller was not shutting down, restart it.
    samples:
      match:
        - '{"file":"github.com/openziti/channel/v3@v3.0.5/accept_dispatcher.go:65","func":"github.com/openziti/channel/v3.(*UnderlayDispatcher).Run","level":"warning","msg":"exited","time":"2026-11-22T19:45:54.216Z"}'
      no-match:
        - '{"file":"github.com/openziti/ziti/controller/raft/mesh/mesh.go:653","func":"github.com/openziti/ziti/controller/raft/mesh.(*impl).AcceptUnderlay","level":"warning","msg":"exited","time":"2026-11-22T19:45:00.335Z"}'
        - '{"error":"closed","file":"github.com/openziti/channel/v4@v4.2.28/accept_dispatcher.go:63","func":"github.com/openziti/channel/v4.(*UnderlayDispatcher).Run","level":"error","msg":"error accepting connection","time":"2026-11-22T20:03:41.726Z"}'
