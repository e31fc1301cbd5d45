version: 1

signatures:
  - id: channel-hello-failed
    title: A connection broke before the greeting was done
    category: mesh
    severity: warning
    when:
      - {msg: {is: error initiating channel with hello}}
      - {msg: {prefix: "Retrying dial with protocol version "}}
    normal: The dialling side tries once more with an older protocol, and then reports the failure in its own line.
    meaning: >-
      The other side closed the connection during the handshake or right after it. `error` has what this side saw of it,
      usually `EOF`; the reason is in the log of the other side.
    causes:
      - "the other side refused the certificate, the id or the cluster: its log says so at the same second"
      - "the other side is stopping"
    remedy: >-
      Read the log of the host in `_context` at that second.
    samples:
      match:
        - '{"_context":"tls:127.0.2.1:6262","error":"EOF","level":"warning","msg":"error initiating channel with hello","time":"2026-11-22T20:02:53.476Z"}'
        - '{"_context":"tls:127.0.2.1:6262","level":"warning","msg":"Retrying dial with protocol version 2","time":"2026-11-22T20:02:53.476Z"}'
      other:
        - '{"level":"warning","msg":"an error initiating channel with hello there","time":"2026-11-22T20:02:53.476Z"}'
        - '{"level":"warning","msg":"not Retrying dial with protocol version 2","time":"2026-11-22T20:02:53.476Z"}'

  - id: peer-connected
    was: [cluster-peers-come-and-go]
    title: Mesh connection to a peer is up
    category: mesh
    severity: info
    when:
      - msg: {is: peer connected}
    effect: peer-connected
    capture:
      peer: {shared: peer}
      address: {shared: address}
    meaning: >-
      This controller and another one have a connection, which carries raft traffic and other messages. It says nothing
      about membership: a node that is only being checked or that belongs to another cluster can show it too.
    causes:
      - a peer started, or the controllers reconnected - expected once per peer after each start
      - many of these for one peer in a few minutes, each with a `peer disconnected` - the connection is not stable
    references: ["https://netfoundry.io/docs/openziti/reference/ha/monitoring-and-troubleshooting"]
    samples:
      match:
        - '{"file":"github.com/openziti/ziti/controller/raft/mesh/mesh.go:500","func":"github.com/openziti/ziti/controller/raft/mesh.(*impl).PeerConnected","level":"info","msg":"peer connected","peerAddr":"tls:127.0.1.2:6262","peerId":"ctrl2","time":"2026-11-22T19:45:00.391Z"}'
        - 'time="2026-11-22T19:54:57Z" level=info msg="peer connected" func="github.com/openziti/ziti/controller/raft/mesh.(*impl).PeerConnected" file="github.com/openziti/ziti/controller/raft/mesh/mesh.go:500" peerAddr="tls:127.0.1.2:6262" peerId=ctrl2'
      other:
        - '{"file":"github.com/openziti/ziti/controller/raft/mesh/mesh.go:140","func":"github.com/openziti/ziti/controller/raft/mesh.(*Peer).handleReceiveConnect","level":"info","msg":"raft peer connected","peerId":"ctrl2","time":"2026-11-22T19:45:33.551Z"}'
        - '{"file":"github.com/openziti/ziti/controller/raft/mesh/mesh.go:534","func":"github.com/openziti/ziti/controller/raft/mesh.(*impl).PeerDisconnected","level":"info","msg":"peer disconnected","peerAddr":"tls:127.0.1.1:6262","peerId":"ctrl1","time":"2026-11-22T19:45:00.375Z"}'

  - id: peer-disconnected
    was: [cluster-peers-come-and-go]
    title: Mesh connection to a peer is down
    category: mesh
    severity: info
    when:
      - msg: {is: peer disconnected}
    effect: peer-disconnected
    capture:
      peer: {shared: peer}
      address: {shared: address}
    normal: >-
      A controller that is stopped or restarted closes its connections, and the check before a join connects and
      disconnects within milliseconds. The controllers dial again by themselves.
    meaning: >-
      The connection to this peer ended. The line is important although it is only at info level. Until the connection is
      back, no raft traffic and no messages reach that controller.
    causes:
      - the peer was stopped or restarted - its log has `shutting down` or a new `starting ziti-controller`
      - the peer was killed or its host died - its log ends without shutdown lines
      - network loss or a frozen peer - `heartbeat not received in time, closing link` or i/o timeouts here, and the peer's log goes on
      - >-
        check before a join - connect and disconnect of the same peer within milliseconds, once, during `ziti agent
        cluster add`
    remedy: >-
      Look at the peer's log at the same second. If the peer is down, start it again. If it is up, check the network between
      the two control ports.
    references: ["https://netfoundry.io/docs/openziti/reference/ha/monitoring-and-troubleshooting"]
    samples:
      match:
        - '{"file":"github.com/openziti/ziti/controller/raft/mesh/mesh.go:534","func":"github.com/openziti/ziti/controller/raft/mesh.(*impl).PeerDisconnected","level":"info","msg":"peer disconnected","peerAddr":"tls:127.0.1.1:6262","peerId":"ctrl1","time":"2026-11-22T19:45:00.375Z"}'
        - '{"file":"github.com/openziti/ziti/controller/raft/mesh/mesh.go:721","func":"github.com/openziti/ziti/controller/raft/mesh.(*impl).PeerDisconnected","level":"info","msg":"peer disconnected","peerAddr":"tls:127.0.2.1:6262","peerId":"ctrl1","time":"2026-11-22T20:04:10.421Z"}'
      other:
        - '{"file":"github.com/openziti/ziti/controller/raft/mesh/mesh.go:168","func":"github.com/openziti/ziti/controller/raft/mesh.(*Peer).closeRaftConn","level":"info","msg":"disconnected peer ctrl1 at tls:127.0.1.1:6262","time":"2026-11-22T20:12:01.903Z"}'

  - id: peer-already-present
    title: Second mesh connection to the same peer refused
    category: mesh
    severity: info
    when:
      - error: {regex: 'connection from peer .* already present'}
        hint: already present
      - msg: {prefix: duplicate peer connection}
    normal: >-
      Two controllers dialled each other at the same moment. One of the two connections is kept and the other is closed,
      so nothing is lost. It is normal after restarts, elections and repaired networks.
    meaning: >-
      There already was a connection to this peer, so the newer one was closed. It is printed as an error and also appears
      as the reason of raft errors such as `failed to heartbeat to`, although the peer is connected.
    causes:
      - both sides dialled at once - a handful of lines within a few seconds of a start, an election or a network recovery
      - the old connection is dead but nobody has noticed yet - repeats for up to about 30 s, until the heartbeat closes it
      - two processes run with the same controller id or advertise address - never stops; check for a copied configuration
    remedy: >-
      Nothing, if it stops. If it goes on for minutes, look for a second process with the same identity or advertise address.
    samples:
      match:
        - '{"error":"connection from peer ctrl1 @ tls:127.0.3.1:6262 already present","file":"github.com/openziti/channel/v3@v3.0.5/accept_dispatcher.go:83","func":"github.com/openziti/channel/v3.(*UnderlayDispatcher).Run","level":"error","msg":"error handling incoming connection, closing connection","time":"2026-11-22T19:54:46.022Z"}'
        - '{"address":"tls:10.99.2.1:6262","error":"error dialing peer tls:10.99.2.1:6262: connection from peer ctrl1 @ tls:10.99.2.1:6262 already present","file":"github.com/openziti/ziti/controller/raft/mesh/mesh.go:402","func":"github.com/openziti/ziti/controller/raft/mesh.(*impl).Dial","level":"error","msg":"unable to get or connect raft peer channel","time":"2026-11-22T19:39:43.429Z"}'
        - '{"file":"github.com/openziti/ziti/v2/controller/raft/mesh/mesh.go:898","func":"github.com/openziti/ziti/v2/controller/raft/mesh.(*impl).PeerConnected","level":"info","msg":"duplicate peer connection, local ID wins tie-break, closing accepted connection","peerId":"ctrl3","time":"2026-11-22T19:39:43.429Z"}'
      other:
        - '{"file":"github.com/openziti/ziti/router/link/link_registry.go:668","func":"github.com/openziti/ziti/router/link.(*linkRegistryImpl).DialSucceeded","level":"info","msg":"link already present, attempting to mark established","time":"2026-11-22T19:39:43.429Z"}'
        - '{"error":"local cluster id 667898f7-d99a-4c9b-8206-4a32a0c4dfab doesn''t match peer cluster id c8297388-d397-4580-bc22-6844e5e36efe","file":"github.com/openziti/channel/v4@v4.2.28/accept_dispatcher.go:83","func":"github.com/openziti/channel/v4.(*UnderlayDispatcher).Run","level":"error","msg":"error handling incoming connection, closing connection","time":"2026-11-22T19:36:28.437Z"}'

  - id: mesh-dial-wrap
    title: Raft or agent request failed because a peer could not be dialled
    category: mesh
    severity: warning
    when:
      - {error: "error dialing peer "}
      - {error: "unable to dial tls:"}
      - {msg: "unable to dial tls:"}
    normal: >-
      Each raft request to a member that is restarting fails this way until the member is back. Raft repeats the requests
      by itself.
    meaning: >-
      The text `error dialing peer <address>: <cause>` is the error of a failed dial, as the one who asked got it: a raft
      heartbeat, a vote request, or `ziti agent cluster add` (`unable to dial`). The cause is after the address.
    causes:
      - see the text after the address - refused, timeout, x509, no such host or cluster id
      - one address fails from every node - that controller is down, frozen or has the wrong certificate
      - one node fails with every address - that node's own network, certificate or CA bundle is the cause
    remedy: >-
      Act on the cause after the address.
    samples:
      match:
        - '{"backoff time":10000000,"error":"error dialing peer tls:127.0.1.3:6262: dial tcp 127.0.1.3:6262: connect: connection refused","file":"github.com/hashicorp/raft@v1.7.1/replication.go","func":"github.com/hashicorp/raft.(*Raft).heartbeat","level":"error","msg":"failed to heartbeat to","peer":"tls:127.0.1.3:6262","time":"2026-11-22T19:38:00.334Z"}'
        - '{"_context":"ch{agent}-\u003eu{existing}-\u003ei{wRgZ}","file":"github.com/openziti/ziti/common/handler_common/common.go:34","func":"github.com/openziti/ziti/common/handler_common.SendOpResult","level":"error","msg":"agent error performing cluster.add-peer: (unable to dial tls:127.0.3.3:6262: dial tcp 127.0.3.3:6262: connect: connection refused)","operation":"cluster.add-peer","time":"2026-11-22T20:03:11.901Z"}'
        - '{"error":"unable to dial tls:127.0.3.3:6262: dial tcp 127.0.3.3:6262: connect: connection refused","file":"github.com/openziti/ziti/controller/raft/raft.go:700","func":"github.com/openziti/ziti/controller/raft.(*Controller).Join","level":"error","msg":"unable to add peer","time":"2026-11-22T20:03:11.901Z"}'
      other:
        - '{"backoff time":10000000,"error":"connection closed","file":"github.com/hashicorp/raft@v1.7.3/replication.go","func":"github.com/hashicorp/raft.(*Raft).heartbeat","level":"error","msg":"failed to heartbeat to","peer":"tls:127.0.3.3:6262","time":"2026-11-22T19:50:22.448Z"}'
        - '{"file":"github.com/openziti/ziti/controller/events/amqp_logger.go:130","func":"github.com/openziti/ziti/controller/events.(*AMQPWriteCloser).connect","level":"error","msg":"unable to dial amqp server at amqp://localhost:5672: dial tcp 127.0.0.1:5672: connect: connection refused","time":"2026-11-22T20:03:11.901Z"}'

  - id: peer-conn-refused
    title: Nothing listens on the peer's control port
    category: mesh
    severity: warning
    when:
      - {error: connection refused}
      - msg: {regex: 'unable to dial tls:.*connection refused'}
        hint: "unable to dial tls:"
    unless:
      - func: {regex: 'ziti/(v2/)?router/'}
      - error: amqp
    effect: unreachable
    capture:
      peer: {shared: peer}
      address: {shared: address}
      why: {text: refused}
    normal: >-
      A controller that restarts refuses connections for a few seconds: 10 to 20 such lines per planned restart are usual.
      They end when the peer is back.
    meaning: The host answers, but no process listens on the dialled port. The network between the two hosts works.
    causes:
      - the controller is stopped, crashed or still starting - its log ends, or shows a new `starting ziti-controller`
      - wrong port in the peer's `ctrl.options.advertiseAddress` - refused from the first dial on, while the peer is up
      - the peer listens only on another interface - check `ctrl.listener` on it with `ss -ltn`
    remedy: >-
      On the refused host check the process (`systemctl status ziti-controller`) and start it. If it runs, compare
      `ctrl.listener` and `ctrl.options.advertiseAddress` with the address in the error.
    samples:
      match:
        - '{"error":"error dialing peer tls:127.0.3.2:6262: dial tcp 127.0.3.2:6262: connect: connection refused","file":"github.com/hashicorp/raft@v1.7.1/raft.go","func":"github.com/hashicorp/raft.(*Raft).preElectSelf.(*Raft).preElectSelf.func1.func2","level":"error","msg":"failed to make requestVote RPC","target":{"Suffrage":0,"ID":"ctrl2","Address":"tls:127.0.3.2:6262"},"term":3,"time":"2026-11-22T20:15:34.263Z"}'
        - '{"_context":"ch{agent}-\u003eu{existing}-\u003ei{wRgZ}","file":"github.com/openziti/ziti/common/handler_common/common.go:34","func":"github.com/openziti/ziti/common/handler_common.SendOpResult","level":"error","msg":"agent error performing cluster.add-peer: (unable to dial tls:127.0.3.3:6262: dial tcp 127.0.3.3:6262: connect: connection refused)","operation":"cluster.add-peer","time":"2026-11-22T20:03:11.901Z"}'
      other:
        - '{"endpoint":"tls:127.0.3.3:6262","error":"error connecting ctrl (dial tcp 127.0.3.3:6262: connect: connection refused)","file":"github.com/openziti/ziti/router/env/ctrls.go:129","func":"github.com/openziti/ziti/router/env.(*networkControllers).connectToControllerWithBackoff.func2","level":"error","msg":"unable to connect controller","time":"2026-11-22T19:49:38.087Z"}'
        - '{"address":"tls:10.99.2.3:6262","error":"error dialing peer tls:10.99.2.3:6262: dial tcp 10.99.2.3:6262: connect: no route to host","file":"github.com/openziti/ziti/controller/raft/mesh/mesh.go:402","func":"github.com/openziti/ziti/controller/raft/mesh.(*impl).Dial","level":"error","msg":"unable to get or connect raft peer channel","time":"2026-11-22T20:13:14.807Z"}'

  - id: peer-timeout
    title: Peer does not answer
    category: mesh
    severity: warning
    when:
      - error: {regex: 'error dialing peer .*(i/o timeout|deadline exceeded)'}
        hint: "error dialing peer "
      - msg: {regex: 'unable to dial tls:.*(i/o timeout|deadline exceeded)'}
        hint: "unable to dial tls:"
      - {error: timeout waiting for message, func: hashicorp/raft}
      - {error: timeout waiting for message, func: raft/mesh}
    effect: unreachable
    capture:
      peer: {shared: peer}
      address: {shared: address}
      why: [{field: error, regex: 'dial \w+ \S+: (connect: )?i/o timeout|connection timed out', text: timeout}, {field: msg, regex: 'dial \w+ \S+: (connect: )?i/o timeout|connection timed out', text: timeout}, {text: silent}]
    meaning: >-
      No answer came back within the time limit: neither a refusal nor data. Packets are dropped in the network, or the
      peer's process or host is frozen.
    causes:
      - firewall or broken network - some pairs of nodes fail and others work; the peer's own log goes on
      - frozen process or host (VM pause, swapping, hanging disk) - every node fails with this one, and its log has a gap
      - loss in one direction - only one direction fails; the peer still sends to this node
    remedy: >-
      Find the failing pairs first. Test the control port from both sides (`nc -vz <host> <port>`), then check firewall
      rules between the hosts, and CPU, memory and disk of a node that nobody can reach.
    references: ["https://netfoundry.io/docs/openziti/reference/ha/monitoring-and-troubleshooting"]
    samples:
      match:
        - '{"error":"error dialing peer tls:10.99.1.1:6262: context deadline exceeded","level":"error","msg":"failed to heartbeat to","time":"2026-11-22T19:33:06.328Z"}'
        - '{"_context":"ch{agent}-\u003eu{existing}-\u003ei{PKoP}","file":"github.com/openziti/ziti/v2/common/handler_common/common.go:35","func":"github.com/openziti/ziti/v2/common/handler_common.SendOpResult","level":"error","msg":"agent error performing cluster.add-peer: (unable to dial tls:10.99.1.3:6262: context deadline exceeded)","operation":"cluster.add-peer","time":"2026-11-22T19:33:06.328Z"}'
        - '{"error":"error dialing peer tls:10.99.1.1:6262: dial tcp 10.99.1.1:6262: i/o timeout","file":"github.com/hashicorp/raft@v1.7.1/raft.go","func":"github.com/hashicorp/raft.(*Raft).preElectSelf.(*Raft).preElectSelf.func1.func2","level":"error","msg":"failed to make requestVote RPC","target":{"Suffrage":0,"ID":"ctrl1","Address":"tls:10.99.1.1:6262"},"term":3,"time":"2026-11-22T19:36:50.743Z"}'
        - '{"backoff time":10000000,"error":"timeout waiting for message reply: context deadline exceeded","file":"github.com/hashicorp/raft@v1.7.1/replication.go","func":"github.com/hashicorp/raft.(*Raft).heartbeat","level":"error","msg":"failed to heartbeat to","peer":"tls:10.99.1.3:6262","time":"2026-11-22T19:36:45.855Z"}'
        - '{"address":"tls:10.99.2.1:6262","error":"timeout waiting for message reply: context deadline exceeded","file":"github.com/openziti/ziti/controller/raft/mesh/mesh.go:199","func":"github.com/openziti/ziti/controller/raft/mesh.(*Peer).Connect","level":"error","msg":"failed to send connect message to raft peer, closing channel","peerId":"ctrl1","time":"2026-11-22T19:51:29.888Z"}'
        - '{"_context":"ch{agent}-\u003eu{existing}-\u003ei{wRgZ}","file":"github.com/openziti/ziti/common/handler_common/common.go:34","func":"github.com/openziti/ziti/common/handler_common.SendOpResult","level":"error","msg":"agent error performing cluster.add-peer: (unable to dial tls:10.99.1.3:6262: dial tcp 10.99.1.3:6262: i/o timeout)","operation":"cluster.add-peer","time":"2026-11-22T20:03:11.901Z"}'
      other:
        - '{"_context":"tls:127.0.1.1:1280","error":"read tcp 127.0.1.1:1280-\u003e127.0.0.1:56638: i/o timeout","file":"github.com/openziti/transport/v2@v2.0.146/tls/listener.go:257","func":"github.com/openziti/transport/v2/tls.(*sharedListener).processConn","level":"error","msg":"handshake failed","remote":"127.0.0.1:56638","time":"2026-11-22T19:45:08.693Z"}'
        - '{"error":"error dialing peer tls:127.0.1.3:6262: dial tcp 127.0.1.3:6262: connect: connection refused","file":"github.com/hashicorp/raft@v1.7.1/replication.go","func":"github.com/hashicorp/raft.(*Raft).replicateTo","level":"error","msg":"failed to appendEntries to","peer":{"Suffrage":0,"ID":"ctrl3","Address":"tls:127.0.1.3:6262"},"time":"2026-11-22T19:38:00.096Z"}'

  - id: peer-awaited
    title: Raft waits without success for a connection to a peer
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
    normal: While another controller restarts it cannot be reached for some seconds. The controller keeps dialling it.
    meaning: >-
      From 2.1 on raft does not dial: the controller keeps a connection to every member, and raft waits for it, ten
      seconds at most. This line does not say why there is none; `peer dial attempt failed` does.
    causes:
      - the peer is down, cut off or refused - the error of `peer dial attempt failed` says which
      - the peer was added just now - the controller looks for new members only every five seconds
    remedy: Read the line of the failed dial to the same address.
    samples:
      match:
        - '{"time":"2026-11-22T19:20:36.279513Z","level":"error","msg":"unable to get or connect raft peer channel","file":"github.com/openziti/ziti/v2/controller/raft/mesh/mesh.go:460","func":"github.com/openziti/ziti/v2/controller/raft/mesh.(*impl).Dial","address":"tls:10.99.2.3:6262","error":"timeout waiting for peer at tls:10.99.2.3:6262"}'
        - '{"time":"2026-11-22T19:20:36.279513Z","level":"error","msg":"agent error performing cluster.add-peer: (timeout waiting for peer at tls:10.99.2.3:6262)","operation":"cluster.add-peer"}'
      other:
        - '{"address":"tls:10.99.2.1:6262","error":"timeout waiting for message reply: context deadline exceeded","level":"error","msg":"failed to send connect message to raft peer, closing channel","time":"2026-11-22T19:36:45.855Z"}'

  - id: peer-no-route
    title: No network route to the peer
    category: mesh
    severity: warning
    when:
      - {error: no route to host}
      - {error: network is unreachable}
      - msg: {regex: 'unable to dial tls:.*(no route to host|network is unreachable)'}
        hint: "unable to dial tls:"
    unless:
      - func: {regex: 'ziti/(v2/)?router/'}
    effect: unreachable
    capture:
      peer: {shared: peer}
      address: {shared: address}
      why: {text: timeout}
    meaning: >-
      The kernel of this host, or a gateway in the network, says that the peer's address cannot be reached. It is a
      network or host problem, not a controller problem.
    causes:
      - the peer's host is down or cut off - every other node reports it too
      - this node lost its own network - it reports it for every peer
      - a firewall rejects instead of dropping - only some pairs of nodes, while other traffic to that host works
    remedy: >-
      Check routes and interfaces on this host (`ip route get <address>`), then the peer's host.
    samples:
      match:
        - '{"_context":"ch{agent}-\u003eu{existing}-\u003ei{PKoP}","file":"github.com/openziti/ziti/v2/common/handler_common/common.go:35","func":"github.com/openziti/ziti/v2/common/handler_common.SendOpResult","level":"error","msg":"agent error performing cluster.add-peer: (unable to dial tls:10.99.1.3:6262: dial tcp 10.99.1.3:6262: connect: network is unreachable)","operation":"cluster.add-peer","time":"2026-11-22T19:33:06.328Z"}'
        - '{"backoff time":160000000,"error":"error dialing peer tls:10.99.1.3:6262: dial tcp 10.99.1.3:6262: connect: no route to host","file":"github.com/hashicorp/raft@v1.7.1/replication.go","func":"github.com/hashicorp/raft.(*Raft).heartbeat","level":"error","msg":"failed to heartbeat to","peer":"tls:10.99.1.3:6262","time":"2026-11-22T19:37:08.137Z"}'
        - '{"address":"tls:10.99.2.3:6262","error":"error dialing peer tls:10.99.2.3:6262: dial tcp 10.99.2.3:6262: connect: network is unreachable","file":"github.com/openziti/ziti/controller/raft/mesh/mesh.go:402","func":"github.com/openziti/ziti/controller/raft/mesh.(*impl).Dial","level":"error","msg":"unable to get or connect raft peer channel","time":"2026-11-22T20:13:14.807Z"}'
        - '{"_context":"ch{agent}-\u003eu{existing}-\u003ei{wRgZ}","file":"github.com/openziti/ziti/common/handler_common/common.go:34","func":"github.com/openziti/ziti/common/handler_common.SendOpResult","level":"error","msg":"agent error performing cluster.add-peer: (unable to dial tls:10.99.1.3:6262: dial tcp 10.99.1.3:6262: connect: no route to host)","operation":"cluster.add-peer","time":"2026-11-22T20:03:11.901Z"}'
      other:
        - '{"address":"tls:10.99.2.2:6262","error":"error dialing peer tls:10.99.2.2:6262: dial tcp 10.99.2.2:6262: i/o timeout","file":"github.com/openziti/ziti/controller/raft/mesh/mesh.go:402","func":"github.com/openziti/ziti/controller/raft/mesh.(*impl).Dial","level":"error","msg":"unable to get or connect raft peer channel","time":"2026-11-22T19:51:36.073Z"}'

  - id: peer-dns
    title: Peer name does not resolve
    category: mesh
    severity: warning
    when:
      - {error: no such host}
      - msg: {regex: 'unable to dial tls:.*no such host'}
        hint: "unable to dial tls:"
    unless:
      - func: {regex: 'ziti/(v2/)?router/'}
      - error: amqp
    effect: unreachable
    capture:
      peer: {shared: peer}
      address: {shared: address}
      why: {text: name}
    meaning: >-
      This node cannot resolve the name in a member's advertise address. Raft stores the advertise address of each member,
      so a renamed host keeps its old name in the member list.
    causes:
      - DNS outage on this node - all names fail, not only one
      - the host was renamed or its record was removed - one name fails on every node
      - typing mistake in the address given to `cluster add` - fails from the first dial on
    remedy: >-
      Test with `getent hosts <name>` on this node. Restore the record; or remove the member by its id
      (`ziti agent cluster remove <id>`) and add it with the right address (`ziti agent cluster add tls:<host>:<port>`).
    samples:
      match:
        - '{"backoff time":10000000,"error":"error dialing peer tls:ctrl3.example.com:6262: dial tcp: lookup ctrl3.example.com: no such host","file":"github.com/hashicorp/raft@v1.7.1/replication.go","func":"github.com/hashicorp/raft.(*Raft).heartbeat","level":"error","msg":"failed to heartbeat to","peer":"tls:ctrl3.example.com:6262","time":"2026-11-22T19:38:00.334Z"}'
        - '{"address":"tls:ctrl3.example.com:6262","error":"error dialing peer tls:ctrl3.example.com:6262: dial tcp: lookup ctrl3.example.com on 10.0.0.2:53: no such host","file":"github.com/openziti/ziti/v2/controller/raft/mesh/mesh.go:460","func":"github.com/openziti/ziti/v2/controller/raft/mesh.(*impl).Dial","level":"error","msg":"unable to get or connect raft peer channel","time":"2026-11-22T19:46:23.390Z"}'
        - '{"_context":"ch{agent}-\u003eu{existing}-\u003ei{wRgZ}","file":"github.com/openziti/ziti/common/handler_common/common.go:34","func":"github.com/openziti/ziti/common/handler_common.SendOpResult","level":"error","msg":"agent error performing cluster.add-peer: (unable to dial tls:ctrl3.example.com:6262: dial tcp: lookup ctrl3.example.com: no such host)","operation":"cluster.add-peer","time":"2026-11-22T20:03:11.901Z"}'
      other:
        - '{"address":"tls:10.99.2.3:6262","error":"error dialing peer tls:10.99.2.3:6262: dial tcp 10.99.2.3:6262: connect: no route to host","file":"github.com/openziti/ziti/controller/raft/mesh/mesh.go:402","func":"github.com/openziti/ziti/controller/raft/mesh.(*impl).Dial","level":"error","msg":"unable to get or connect raft peer channel","time":"2026-11-22T20:13:14.807Z"}'

  - id: mesh-raft-stream-asked
    title: Peer asks for a raft stream
    category: mesh
    severity: info
    when:
      - msg: {is: received connect request from raft peer}
    meaning: >-
      A peer opens a raft stream to this node: it counts this node among the members of its cluster, and sends it entries or
      asks for its vote.
    samples:
      match:
        - '{"file":"github.com/openziti/ziti/controller/raft/mesh/mesh.go:112","func":"github.com/openziti/ziti/controller/raft/mesh.(*Peer).handleReceiveConnect.func1","level":"info","msg":"received connect request from raft peer","peerId":"ctrl1","time":"2026-11-22T19:46:23.270Z"}'
      other:
        - '{"file":"github.com/openziti/ziti/controller/raft/mesh/mesh.go:144","func":"github.com/openziti/ziti/controller/raft/mesh.(*Peer).handleReceiveConnect.func1","level":"info","msg":"raft peer connection sent to listener","peerId":"ctrl1","time":"2026-11-22T19:46:23.271Z"}'

  - id: mesh-closing-raft-conn
    title: Raft stream closed
    category: mesh
    severity: info
    when:
      - msg: {is: closing raft peer connection}
      - msg: {is: close called on peer connection}
    meaning: >-
      One raft stream to a peer was closed; the connection below it may stay. Raft keeps a few streams per peer and closes
      those that it no longer needs.
    causes:
      - routine - around elections, snapshots and leadership transfers
      - the peer went away - together with `peer disconnected`
    samples:
      match:
        - '{"file":"github.com/openziti/ziti/controller/raft/mesh/peerconn.go:131","func":"github.com/openziti/ziti/controller/raft/mesh.(*raftPeerConn).close","level":"info","msg":"closing raft peer connection","peerId":"ctrl2","time":"2026-11-22T19:46:23.270Z"}'
        - '{"file":"github.com/openziti/ziti/controller/raft/mesh/peerconn.go:125","func":"github.com/openziti/ziti/controller/raft/mesh.(*raftPeerConn).Close","level":"info","msg":"close called on peer connection","peerId":"ctrl2","time":"2026-11-22T19:46:23.289Z"}'
      other:
        - '{"file":"github.com/openziti/ziti/controller/raft/mesh/mesh.go:721","func":"github.com/openziti/ziti/controller/raft/mesh.(*impl).PeerDisconnected","level":"info","msg":"peer disconnected","peerAddr":"tls:127.0.2.1:6262","peerId":"ctrl1","time":"2026-11-22T20:04:10.421Z"}'

  - id: mesh-accept-exited
    title: Incoming peer connection was handled
    category: mesh
    severity: info
    when:
      - msg: {is: exited}
        func: AcceptUnderlay
    normal: >-
      The function that accepts one peer connection prints `exited` as a warning each time it returns, also after success.
      The controller did not exit.
    meaning: >-
      One incoming connection of a controller was accepted or refused, and its handler ended. The word says nothing about
      the controller or the connection.
    causes:
      - every accepted peer connection - expected
    samples:
      match:
        - '{"file":"github.com/openziti/ziti/controller/raft/mesh/mesh.go:653","func":"github.com/openziti/ziti/controller/raft/mesh.(*impl).AcceptUnderlay","level":"warning","msg":"exited","time":"2026-11-22T19:45:00.335Z"}'
        - 'time="2026-11-22T19:55:33Z" level=warning msg=exited func="github.com/openziti/ziti/controller/raft/mesh.(*impl).AcceptUnderlay" file="github.com/openziti/ziti/controller/raft/mesh/mesh.go:653"'
      other:
        - '{"file":"github.com/openziti/channel/v3@v3.0.5/accept_dispatcher.go:65","func":"github.com/openziti/channel/v3.(*UnderlayDispatcher).Run","level":"warning","msg":"exited","time":"2026-11-22T19:45:54.216Z"}'
        - '{"file":"github.com/openziti/ziti/controller/raft/mesh/mesh.go:759","func":"github.com/openziti/ziti/controller/raft/mesh.(*impl).AcceptUnderlay","level":"info","msg":"started","time":"2026-11-22T20:04:10.438Z"}'

  - id: dispatcher-exited
    title: Control listener stopped accepting connections
    category: mesh
    severity: info
    when:
      - msg: {is: exited}
        func: UnderlayDispatcher
    normal: >-
      At every stop of a controller the control listener is closed first, and its loop prints `exited` as a warning.
    meaning: >-
      The loop that accepts routers and peers on the control port ended, so no new connection is accepted. It is harmless
      at a shutdown. Otherwise the controller seems to work but nobody can connect.
    causes:
      - clean stop - shutdown lines are just before it
      - the listener was closed by an error - no shutdown lines, and the process goes on
    remedy: >-
      If the controller was not being stopped, restart it.
    samples:
      match:
        - '{"file":"github.com/openziti/channel/v3@v3.0.5/accept_dispatcher.go:65","func":"github.com/openziti/channel/v3.(*UnderlayDispatcher).Run","level":"warning","msg":"exited","time":"2026-11-22T19:45:54.216Z"}'
      other:
        - '{"file":"github.com/openziti/ziti/controller/raft/mesh/mesh.go:653","func":"github.com/openziti/ziti/controller/raft/mesh.(*impl).AcceptUnderlay","level":"warning","msg":"exited","time":"2026-11-22T19:45:00.335Z"}'
        - '{"error":"closed","file":"github.com/openziti/channel/v4@v4.2.28/accept_dispatcher.go:63","func":"github.com/openziti/channel/v4.(*UnderlayDispatcher).Run","level":"error","msg":"error accepting connection","time":"2026-11-22T20:03:41.726Z"}'
