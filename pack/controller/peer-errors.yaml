version: 1

signatures:
  - id: api-over-the-network-itself
    title: The API cannot be offered over the network itself
    category: controllers
    severity: critical
    program: controller
    attempt: open a port
    texts:
      - 'error listening on overlay: %s' # common/bindpoints/overlay.go, from 2.0.0
      - 'no identity configured: file or env required' # common/bindpoints/overlay.go, from 2.0.0
      - service must be supplied when using an identity binding # common/bindpoints/overlay.go, from 2.0.0
      - The configured certificate verification method [%s] will not support mutual TLS # common/bindpoints/overlay.go, from 2.0.0
    meaning: >-
      A bind point of the `web` section offers the API as a service of the network itself (`identity:` instead of
      `interface:`), and that failed. The controller ends: with the text about the configuration, or with the nil pointer
      of `web-port-not-opened`.
    causes:
      - cause: the network that carries the service is not up, for example because the controller needs itself for it
        check: the end of the text
      - cause: the service does not exist, or the identity has no Bind policy for it
        check: ziti edge policy-advisor identities IDENTITY SERVICE
      - cause: '`file` (or `env`) or `service` is missing'
        check: the settings under `identity:` of the bind point
    steps:
      - do: See whether the service exists, and whether the identity may host it.
        command: ziti edge policy-advisor identities {.identity} {.service}
        machine: where you are logged in to the network that carries the service
      - do: Correct the settings under `identity:` of the bind point, and start again.
        machine: in the configuration, section `web`
      - do: To start the controller before that is fixed, remove this bind point.
        machine: in the configuration, section `web`
        danger: >-
          Nobody can reach the API through that service then. Keep one bind point on a normal port: without it nobody can
          repair the network when this one fails.
    beside: >-
      The text about the verification method cannot come with xweb 3.0.4, which always asks for a certificate; the option
      `tlsClientAuthenticationPolicy` is read and not used.

  - id: peer-of-another-cluster
    was: [cluster-id-mismatch, cluster-id-revalidate-drop]
    title: Another controller belongs to another cluster
    category: controllers
    severity: critical
    program: controller
    attempt: connect to another controller
    when:
      - {error: "match peer cluster id"}
      - {msg: "match peer cluster id"}
      - {error: does not match local cluster id}
      - {msg: does not match local cluster id}
      - {msg: dropping peer connection with mismatched cluster id}
    effect: refused-cluster
    texts:
      - dropping peer connection with mismatched cluster id # controller/raft/mesh/mesh.go, from 2.0.3
      - local cluster id %s doesn't match peer cluster id %s # controller/raft/mesh/mesh.go, from 1.2.1
    capture:
      ours: [localClusterId, {field: error, regex: 'local cluster id ([^\s)]+)'}, {field: msg, regex: 'local cluster id ([^\s)]+)'}]
      theirs: [peerClusterId, {field: error, regex: 'peer (?:\S+ )?cluster id ([^\s)]+)'}, {field: msg, regex: 'peer (?:\S+ )?cluster id ([^\s)]+)'}]
      peer: {shared: peer}
      address: {shared: address}
    meaning: >-
      The other controller belongs to another cluster, so the connection was cut. The two do not share their data and will
      not join by themselves.
    causes:
      - cause: both were initialised (`cluster init`) instead of adding one to the other
        check: compare with the id that the other members have
      - cause: one of them runs with the data of another or former cluster
        check: when its data directory was last restored or copied
    steps:
      - do: Find out which of the two clusters has the real data.
        command: ziti edge list identities
        machine: logged in to each of the two controllers, one after the other
        danger: Change nothing in that one.
      - do: Let the other one write a backup of its data, and see whether you need anything in it.
        command: ziti agent controller snapshot-db
        machine: on the controller that has not the real data, as root
        danger: 'After the next steps its data is no longer used: everything that was made only there is missing.'
      - do: 'Only if you need nothing in it, empty that controller and add it to the real cluster:'
      - {recipe: recipe-rejoin-node}
    beside: >-
      Only the node that had no cluster until just before writes `dropping peer connection …`; usually it is the one that
      was founded or joined by mistake. `local cluster id … doesn't match …` comes at each later attempt, on both sides:
      for an incoming connection it is in `error handling incoming connection`, and the first id is that of the controller
      that wrote the line.
    references: ["https://github.com/openziti/fabric/issues/576", "https://github.com/openziti/ziti/issues/2221", "https://github.com/openziti/ziti/issues/4104"]
    samples:
      match:
        - '{"_context":"ch{agent}-\u003eu{existing}-\u003ei{PKoP}","file":"github.com/openziti/ziti/v2/common/handler_common/common.go:35","func":"github.com/openziti/ziti/v2/common/handler_common.SendOpResult","level":"error","msg":"agent error performing cluster.join: (peer ctrl2 cluster id 667898f7-d99a-4c9b-8206-4a32a0c4dfab does not match local cluster id c8297388-d397-4580-bc22-6844e5e36efe)","operation":"cluster.join","time":"2026-11-22T19:33:06.328Z"}'
        - '{"error":"local cluster id 667898f7-d99a-4c9b-8206-4a32a0c4dfab doesn''t match peer cluster id c8297388-d397-4580-bc22-6844e5e36efe","file":"github.com/openziti/channel/v4@v4.2.28/accept_dispatcher.go:83","func":"github.com/openziti/channel/v4.(*UnderlayDispatcher).Run","level":"error","msg":"error handling incoming connection, closing connection","time":"2026-11-22T19:36:28.437Z"}'
        - '{"_context":"ch{agent}-\u003eu{existing}-\u003ei{9O79}","file":"github.com/openziti/ziti/common/handler_common/common.go:34","func":"github.com/openziti/ziti/common/handler_common.SendOpResult","level":"error","msg":"agent error performing cluster.add-peer: (unable to dial tls:127.0.3.2:6262: local cluster id c8297388-d397-4580-bc22-6844e5e36efe doesn''t match peer cluster id 667898f7-d99a-4c9b-8206-4a32a0c4dfab)","operation":"cluster.add-peer","time":"2026-11-22T19:36:28.397Z"}'
        - '{"error":"peer ctrl2 cluster id 667898f7-d99a-4c9b-8206-4a32a0c4dfab does not match local cluster id c8297388-d397-4580-bc22-6844e5e36efe","level":"error","msg":"error handling incoming connection, closing connection","time":"2026-11-22T19:36:28.437Z"}'
        - '{"file":"github.com/openziti/ziti/v2/controller/raft/mesh/mesh.go:698","func":"github.com/openziti/ziti/v2/controller/raft/mesh.(*impl).RevalidatePeerClusterIds","level":"error","localClusterId":"c8297388-d397-4580-bc22-6844e5e36efe","msg":"dropping peer connection with mismatched cluster id","peerAddress":"tls:127.0.3.2:6262","peerClusterId":"667898f7-d99a-4c9b-8206-4a32a0c4dfab","peerId":"ctrl2","time":"2026-11-22T19:36:28.437Z"}'
      other:
        - '{"error":"connection from peer ctrl1 @ tls:127.0.3.1:6262 already present","file":"github.com/openziti/channel/v3@v3.0.5/accept_dispatcher.go:83","func":"github.com/openziti/channel/v3.(*UnderlayDispatcher).Run","level":"error","msg":"error handling incoming connection, closing connection","time":"2026-11-22T19:54:46.022Z"}'

  - id: cluster-peer-not-connected
    was: [mesh-send-response-failed, mesh-dial-failed, mesh-connect-failed]
    title: Another controller cannot be reached
    category: controllers
    severity: warning
    program: controller
    attempt: connect to another controller
    texts:
      - unable to get or connect raft peer channel # controller/raft/mesh/mesh.go, from 1.2.1
      - failed to send connect message to raft peer, closing channel # controller/raft/mesh/mesh.go, from 1.2.1
      - non-success response to raft peer connect message, closing channel # controller/raft/mesh/mesh.go, from 1.2.1
      - failed to send disconnect msg response, closing channel # controller/raft/mesh/mesh.go, from 1.2.1
    capture: [address, peerId, error]
    normal: 'While a member restarts: some 10 to 20 lines are normal, if they then end.'
    harmless:
      - {when: {error: already present}}
      - {when: {error: channel closed}}
      - {works: 10m, lasts: 10m, same: [address]}
      - {lasts: 5m, same: [address]}
    meaning: >-
      This controller wants to exchange data with another member of the cluster and has no working connection to it. It tries
      again and again by itself.
    causes:
      - cause: the other controller is stopped or starts
        check: ziti agent cluster list (column Connected)
      - cause: its control port cannot be reached from here
        check: nc -vz HOST PORT
      - cause: one of the two does not accept the other's certificate, or belongs to another cluster
        check: lines about the same address or peerId just before
    steps:
      - do: See which members are missing.
        command: ziti agent cluster list
        machine: on this member, as root
      - do: Start the other controller, or repair the network to it.
        command: sudo systemctl start ziti-controller
        machine: on the other host
      - do: 'Only if it is gone forever, and the cluster has a leader: remove it.'
        command: ziti agent cluster remove {.node-id|the id of the node}
        machine: on any member, as root
        danger: >-
          Copy the id from the list: a wrong one removes a healthy member. To return, the removed one needs fresh data
          (`recipe-rejoin-node`).

  - id: cluster-id-not-added
    was: [cluster-id-backfill-failed, raft-config-store-failed]
    title: The list of members or the cluster id was not saved
    category: controllers
    severity: warning
    program: controller
    attempt: apply a change to the model
    texts:
      - failed to backfill cluster id # controller/raft/raft.go, from 2.0.3
      - failed to store current raft configuration # controller/raft/fsm.go, from 1.3.0
    capture: [clusterId, index, servers, error]
    normal: >-
      Once, during an election. At the first start of a new cluster, with `bucket not found`, the database is still being
      created.
    harmless:
      - {when: {error: bucket not found, index: 1}}
      - {lasts: 2m}
    meaning: >-
      The id of the cluster, or the list of its members, could not be written to the database. The cluster works; the id is
      tried again with the next change of leader, the list with the next change of members. Until then this controller goes
      back to the old list when it restarts.
    causes:
      - cause: no leader any more at that moment, or no space on the disk
        check: '`error`; df -h DATADIR'
    steps:
      - do: Free some space if the disk is full. After `failed to backfill cluster id` nothing else needs to be done.
        command: df -h {.datadir|the directory of cluster.dataDir}
        machine: on this controller's host
      - do: >-
          After `failed to store current raft configuration` the list must be written again. For that, remove an id that
          no member has.
        command: ziti agent cluster remove none
        machine: on any member, as root
        danger: 'Type no id that is in `ziti agent cluster list`: that member would be removed.'
    references: ["https://github.com/openziti/ziti/issues/2683", "https://github.com/openziti/ziti/issues/3501"]

  - id: peer-dial-failed
    title: Another controller cannot be reached
    category: controllers
    severity: warning
    program: controller
    attempt: connect to another controller
    texts:
      - peer dial attempt failed, will retry with backoff # controller/raft/mesh/peer_dial_events.go, from 2.1.0-pre1
    capture: [address, error, retryDelay, nextDial]
    normal: >-
      While a member restarts, or when `error` says that the peer is already present: both dialled at once and one of the two
      connections won.
    harmless:
      - {when: {error: already present}}
      - {works: 10m, lasts: 10m}
      - {lasts: 5m, same: [address]}
    meaning: >-
      The controller cannot reach another member of the cluster at `address`. It tries again after 1 second, then with
      growing pauses of up to 1 minute.
    causes:
      - cause: that controller is stopped or starts
        check: see whether every other controller has a line with the same `address`
      - cause: its control port is not reachable from here
        check: nc -vz HOST PORT from this host
      - cause: the cluster still lists a member that is gone forever
        check: ziti agent cluster list
    steps:
      - do: 'Act on `error`: start the other controller, or open its port.'
        command: nc -vz {.host} {.port}
        machine: on this controller's host
      - do: 'Only if it is gone forever, and the cluster has a leader: remove it.'
        command: ziti agent cluster remove {.node-id|the id of the node}
        machine: on any member, as root
        danger: >-
          Copy the id from `ziti agent cluster list`: a wrong one removes a healthy member. To return, the removed one
          needs fresh data (`recipe-rejoin-node`).
    beside: >-
      `successfully connected to peer` with the same `address` ends it. `ziti fabric inspect ctrl-peer-dialer` shows the
      present state.

  - id: other-controller-silent
    was: [peer-heartbeat-timeout]
    title: Another controller stopped answering
    category: controllers
    severity: warning
    program: controller
    attempt: connect to another controller
    when:
      - msg: {is: "heartbeat not received in time, closing link"}
    effect: connection-broke
    texts:
      - heartbeat not received in time, closing link # controller/handler_peer_ctrl/bind.go
      - {text: error while closing link, file: controller/handler_peer_ctrl/bind.go, level: error}
    capture:
      channelId: channelId
      channelType: channelType
      peer: [channelId, {shared: peer}]
      address: {shared: address}
    normal: When it restarts.
    harmless:
      - {works: 10m, lasts: 10m}
    meaning: Another controller of the cluster has not answered for too long; the connection is closed and made again.
    causes:
      - cause: that controller or the network between is down or frozen
        check: its log at that time
    steps:
      - do: Look at the log of the controller named in `channelId`, at that time.
        command: journalctl -u ziti-controller --no-pager -o cat | tail -n 100
        machine: on the host of that controller
    beside: >-
      `link` here is the connection between two controllers, not one between routers. Raft lines about the same member follow.
    references: ["https://netfoundry.io/docs/openziti/reference/ha/monitoring-and-troubleshooting"]
    samples:
      match:
        - '{"channelId":"ctrl3","channelType":"router","file":"github.com/openziti/ziti/controller/handler_peer_ctrl/bind.go:91","func":"github.com/openziti/ziti/controller/handler_peer_ctrl.(*heartbeatCallback).CheckHeartBeat","level":"error","msg":"heartbeat not received in time, closing link","time":"2026-11-22T19:36:45.411Z"}'
      other:
        - '{"channelId":"er1","channelType":"router","file":"github.com/openziti/ziti/controller/handler_ctrl/bind.go:153","func":"github.com/openziti/ziti/controller/handler_ctrl.(*heartbeatCallback).CheckHeartBeat","level":"error","msg":"heartbeat not received in time, closing control channel connection","time":"2026-11-22T19:36:45.411Z"}'
        - '{"channelType":"link","file":"github.com/openziti/ziti/router/handler_link/bind.go:196","func":"github.com/openziti/ziti/router/handler_link.(*heartbeatCallback).checkHeartBeat","level":"error","msg":"heartbeat not received in time, closing router link connection","time":"2026-11-22T19:36:45.411Z"}'

  - id: peer-did-not-say-who
    title: A connection did not say which controller it is
    category: controllers
    severity: warning
    program: controller
    attempt: connect to another controller
    texts:
      - connection didn't provide id '%s' or address '%s', closing connection # controller/raft/mesh/mesh.go
      - can't decode version from returned from dialing peer # controller/raft/mesh/mesh.go
    harmless:
      - {lasts: 1m}
    meaning: A connection for the cluster came without the name, address or version that every controller sends, and was closed.
    causes:
      - cause: a controller of a much older release
        check: '`version` in the start line of the other controller'
      - cause: another program with a certificate of this network
        check: the remote address in the line
    steps:
      - do: Compare the releases of the members.
        command: ziti agent cluster list
        machine: on any member, as root
      - do: Upgrade them to the newest release.
        danger: 'One after the other: more than half of the voters must run.'

  - id: router-on-blank-controller
    title: A router met a controller without a cluster
    category: controllers
    severity: warning
    program: controller
    attempt: keep the list of controllers
    texts:
      - no addresses to send # controller/settings.go, from 1.3.2
    capture: [routerId, channel]
    normal: In the seconds before the first initialisation.
    harmless:
      - {start: 10m}
      - {lasts: 10m}
    meaning: >-
      A router connected to a clustered controller that has no members yet, or asked it for the list of controllers, and
      got no addresses from it.
    causes:
      - cause: this controller was not initialised and did not join a cluster
        check: ziti agent cluster list
    steps:
      - do: >-
          First see whether this controller had data before: old dates, or anything in `snapshots`. The files alone prove
          nothing, because the first start makes them.
        command: sudo ls -lR {.datadir|the directory of cluster.dataDir}
        machine: on the controller's host
        danger: If it had, change nothing here, and see `member-with-new-empty-database`.
      - do: If it is new and there is a cluster, add it, with its address.
        command: ziti agent cluster add tls:{.host}:{.port}
        machine: on a member of the cluster, as root
      - do: 'Only if it is the first controller of a new network: found the cluster.'
        command: ziti agent cluster init {.user|the user name} {.password} {.name}
        machine: on the controller's host, as root
        danger: Anywhere else this founds a second cluster, which cannot be merged with the first.
        versions: '>=1.4'
    beside: '`has not yet been initialized, no default admin exists` on the same controller.'
