# Failed requests between peer controllers.
version: 1

signatures:
  - id: api-over-the-network-itself
    title: Controller's overlay bind point failed or lacks mutual TLS
    category: controllers
    severity: critical
    program: controller
    operation: listen on a port
    texts:
      - 'error listening on overlay: %s' # common/bindpoints/overlay.go, from 2.0.0
      - 'no identity configured: file or env required' # common/bindpoints/overlay.go, from 2.0.0
      - service must be supplied when using an identity binding # common/bindpoints/overlay.go, from 2.0.0
      - The configured certificate verification method [%s] will not support mutual TLS # common/bindpoints/overlay.go, from 2.0.0
    meaning: >-
      A `web` bind point that uses `identity:` instead of `interface:` serves the API as an OpenZiti service. If it
      cannot host that service, the controller exits.
    causes:
      - cause: The network that carries the service is down, possibly because it depends on this controller.
        check: read the end of the error.
        if: {not-text: [no identity configured, service must be supplied, will not support mutual TLS]}
      - cause: The service does not exist, or the identity has no Bind policy for it.
        check: run `ziti edge policy-advisor identities IDENTITY SERVICE`.
        if: {not-text: [no identity configured, service must be supplied, will not support mutual TLS]}
      - id: setting-missing
        cause: The bind point's `identity:` section is missing `file` (or `env`) or `service`.
        if: {text: [no identity configured, service must be supplied]}
      - id: no-mutual-tls
        cause: The bind point is listening, but does not request client certificates.
        if: {text: [will not support mutual TLS]}
    steps:
      - check: Check that the service exists and that the identity can bind it.
        command: ziti edge policy-advisor identities {.identity} {.service}
        expect: 'OKAY and "Bind: Y".'
        run-on: the network that carries the service
        for: not no-mutual-tls or setting-missing
      - repair: Correct the bind point's `identity:` settings and restart the controller.
        command: '@change-config'
        run-on: in the `web` configuration
        warning: restarting interrupts logins and new dials through this controller.
        cluster-warning: In a cluster, restart one at a time, to keep quorum.
      - repair: If you need the controller running before then, remove the bind point.
        run-on: in the `web` configuration
        warning: >-
          the API will be unreachable through that service. Always keep a bind point on a regular port, or an overlay
          failure will lock you out.
        for: not no-mutual-tls
    see-also: >-
      The mutual TLS error cannot occur with xweb 3.0.4, which always requests a client certificate and ignores
      `tlsClientAuthenticationPolicy`.

  - id: peer-of-another-cluster
    aliases: [cluster-id-mismatch, cluster-id-revalidate-drop]
    title: Peer controller has a mismatched cluster ID
    category: controllers
    severity: critical
    program: controller
    operation: connect to a peer controller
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
      The peer belongs to a different cluster, so the connection was closed. The clusters share no data and will not
      merge.
    causes:
      - cause: Both controllers were initialized with `cluster init` instead of one being added.
        check: compare their cluster IDs with the other members'.
      - cause: One controller is running with data from a different or former cluster.
        check: find out when its data directory was last restored or copied.
    steps:
      - check: Back up both controllers, and compare them to choose whose data to keep. Leave that cluster unchanged.
        command: zlog rules show recipe-compare-clusters
      - repair: Reset the controller whose data you discard, and add it to the surviving cluster.
        command: zlog rules show recipe-fresh-data
        warning: a reset discards anything that exists only on that controller.
        risky: true
      - recipe: recipe-confirm-members
    see-also: >-
      Only a controller that just acquired a cluster ID, usually the one initialized or joined by mistake, logs
      `dropping peer connection …`. Both sides log `local cluster id … doesn't match …` on later attempts, with their
      own ID first. For incoming connections, it appears in `error handling incoming connection`. From 2.0.9, a
      failed join logs it only on the controller that dialed.
    references: ["https://github.com/openziti/fabric/issues/576", "https://github.com/openziti/ziti/issues/2221", "https://github.com/openziti/ziti/issues/4104"]
    samples:
      match:
        - '{"_context":"ch{agent}-\u003eu{existing}-\u003ei{PKoP}","file":"github.com/openziti/ziti/v2/common/handler_common/common.go:35","func":"github.com/openziti/ziti/v2/common/handler_common.SendOpResult","level":"error","msg":"agent error performing cluster.join: (peer ctrl2 cluster id 667898f7-d99a-4c9b-8206-4a32a0c4dfab does not match local cluster id c8297388-d397-4580-bc22-6844e5e36efe)","operation":"cluster.join","time":"2026-11-22T19:33:06.328Z"}'
        - '{"error":"local cluster id 667898f7-d99a-4c9b-8206-4a32a0c4dfab doesn''t match peer cluster id c8297388-d397-4580-bc22-6844e5e36efe","file":"github.com/openziti/channel/v4@v4.2.28/accept_dispatcher.go:83","func":"github.com/openziti/channel/v4.(*UnderlayDispatcher).Run","level":"error","msg":"error handling incoming connection, closing connection","time":"2026-11-22T19:36:28.437Z"}'
        - '{"_context":"ch{agent}-\u003eu{existing}-\u003ei{9O79}","file":"github.com/openziti/ziti/common/handler_common/common.go:34","func":"github.com/openziti/ziti/common/handler_common.SendOpResult","level":"error","msg":"agent error performing cluster.add-peer: (unable to dial tls:127.0.3.2:6262: local cluster id c8297388-d397-4580-bc22-6844e5e36efe doesn''t match peer cluster id 667898f7-d99a-4c9b-8206-4a32a0c4dfab)","operation":"cluster.add-peer","time":"2026-11-22T19:36:28.397Z"}'
        - '{"error":"peer ctrl2 cluster id 667898f7-d99a-4c9b-8206-4a32a0c4dfab does not match local cluster id c8297388-d397-4580-bc22-6844e5e36efe","level":"error","msg":"error handling incoming connection, closing connection","time":"2026-11-22T19:36:28.437Z"}'
        - '{"file":"github.com/openziti/ziti/v2/controller/raft/mesh/mesh.go:698","func":"github.com/openziti/ziti/v2/controller/raft/mesh.(*impl).RevalidatePeerClusterIds","level":"error","localClusterId":"c8297388-d397-4580-bc22-6844e5e36efe","msg":"dropping peer connection with mismatched cluster id","peerAddress":"tls:127.0.3.2:6262","peerClusterId":"667898f7-d99a-4c9b-8206-4a32a0c4dfab","peerId":"ctrl2","time":"2026-11-22T19:36:28.437Z"}'
      no-match:
        - '{"error":"connection from peer ctrl1 @ tls:127.0.3.1:6262 already present","file":"github.com/openziti/channel/v3@v3.0.5/accept_dispatcher.go:83","func":"github.com/openziti/channel/v3.(*UnderlayDispatcher).Run","level":"error","msg":"error handling incoming connection, closing connection","time":"2026-11-22T19:54:46.022Z"}'

  - id: cluster-peer-not-connected
    aliases: [mesh-send-response-failed, mesh-dial-failed, mesh-connect-failed]
    title: Controller cannot open a Raft peer channel
    category: controllers
    severity: warning
    logged-by: dialer
    program: controller
    operation: connect to a peer controller
    texts:
      - unable to get or connect raft peer channel # controller/raft/mesh/mesh.go, from 1.2.1
      - failed to send connect message to raft peer, closing channel # controller/raft/mesh/mesh.go, from 1.2.1
      - non-success response to raft peer connect message, closing channel # controller/raft/mesh/mesh.go, from 1.2.1
      - failed to send disconnect msg response, closing channel # controller/raft/mesh/mesh.go, from 1.2.1
    capture: [address, peerId, error]
    harmless-note: A member restart typically causes 10 to 20 of these messages.
    harmless:
      - {when: {error: already present}}
      - {when: {error: channel closed}}
    retried: {limit: 10m, subject: [address]}
    meaning: This controller could not connect to another cluster member. It retries automatically.
    resolved-meaning: This controller had no working connection to another cluster member.
    causes:
      - cause: The peer is stopped or still starting.
        check: look at the Connected column in `ziti agent cluster list`.
        if: {not-text: [no version header supplied], state: connect-fails}
      - cause: The peer's control port is unreachable from this host.
        check: run `nc -vz` with the host and port in `address`.
        if: {not-text: [no version header supplied], state: connect-fails}
      - cause: The controllers reject each other's certificates or belong to different clusters.
        check: look for earlier messages with the same address or `peerId`.
      - {id: no-version, if: {text: [no version header supplied]}}
      - {id: answered, if: {text: ['remote error: tls', x509, no version header supplied]}}
    steps:
      - check: >-
          Find out which program and version listens at the peer's address. It responded, but without the version
          that a controller sends.
        command: '@show-ports'
        expect: a `ziti` process on the peer's port.
        run-on: the other host
        for: no-version
      - repair: If it is not the controller, free the port or correct the address. Otherwise, upgrade the controller.
        upgrades: older-controller
        for: no-version
      - check: Find the disconnected members.
        command: '@cluster list'
        expect: a leader, and the peer as not connected. If it is connected, it has recovered.
        run-on: this member
      - case: the peer can be brought back
        repair: Start the peer, or restore network connectivity to it.
        command: '@start ziti-controller'
        run-on: the other host
        for: [connect-fails, not answered]
      - case: the peer is permanently lost and the cluster has a leader
        repair: Remove it.
        command: '@cluster remove {.node-id|the node ID}'
        run-on: any member
        warning: >-
          copy the ID from the member list, because a wrong ID removes a healthy member.
        for: not answered
        risky: true
      - recipe: recipe-confirm-members

  - id: advertise-address-updating
    title: Controller is updating its address in the Raft configuration
    category: controllers
    severity: warning
    program: controller
    when:
      - {msg: {prefix: configured advertise address differs from the address stored in the cluster}}
    capture: [storedAddr, configuredAddr]
    harmless-note: This is expected once after a change of `ctrl.options.advertiseAddress`.
    meaning: The controller has a new advertise address, and asks the leader to store it as soon as there is one.
    samples:
      match:
        - '{"configuredAddr":"tls:10.20.0.23:6262","level":"warning","msg":"configured advertise address differs from the address stored in the cluster configuration, the stored address will be updated once the cluster has a leader","storedAddr":"tls:10.20.0.13:6262","time":"2026-06-12T14:09:29.823Z"}'
      no-match:
        - '{"configuredAddr":"tls:10.20.0.23:6262","level":"info","msg":"requested update of advertise address in cluster configuration","storedAddr":"tls:10.20.0.13:6262","time":"2026-06-12T14:09:31.823Z"}'

  - id: advertise-address-not-updated
    title: Controller cannot update its address in the Raft configuration
    category: controllers
    severity: error
    program: controller
    texts:
      - request to update advertise address in cluster configuration timed out # controller/raft/advertise_address.go
      - failed to update advertise address in cluster configuration, will retry # controller/raft/advertise_address.go
      - refusing update peer address request # controller/handler_peer_ctrl/update_peer_address.go, from 2.0.9
    capture: [storedAddr, configuredAddr, error]
    retried: {limit: 5m}
    meaning: >-
      The leader did not store the controller's new advertise address. Members dial the stored address, so they use the
      new one only after a retry succeeds.
    causes:
      - cause: The leader runs a version that cannot update addresses.
        check: the request times out, and the leader logs nothing about it.
      - cause: The cluster has no leader, or the leader rejected the request.
        check: read the error in the message.
    steps:
      - check: Check that the cluster has a leader, and which address it lists for this controller.
        command: '@cluster list'
        expect: one leader, and the address from `ctrl.options.advertiseAddress`.
        run-on: any member
      - repair: If the old address remains, add the member again at its new one.
        command: zlog rules show recipe-move-member
      - confirm: Confirm that the cluster has stored the new address.
        command: '@cluster list'
        expect: one row for this controller, connected at {configuredAddr|its new address}.
        run-on: the leader
    samples:
      match:
        - '{"configuredAddr":"tls:10.20.0.23:6262","error":"timeout waiting for message reply: context deadline exceeded","level":"warning","msg":"request to update advertise address in cluster configuration timed out, will retry. The leader may be running a version that does not support address updates","storedAddr":"tls:10.20.0.13:6262","time":"2026-06-12T14:09:39.823Z"}'
        - '{"configuredAddr":"tls:10.20.0.23:6262","error":"node is not the leader","level":"error","msg":"failed to update advertise address in cluster configuration, will retry","storedAddr":"tls:10.20.0.13:6262","time":"2026-06-12T14:09:39.823Z"}'

  - id: member-address-unconfirmed
    title: Leader stored a member's new address without reaching it
    category: controllers
    severity: warning
    program: controller
    texts:
      - unable to reach member at its new address to confirm it # controller/raft/member.go, from 2.0.9
    capture: [memberId, oldAddr, newAddr, error]
    harmless-note: This is expected for a member that accepts no inbound connections.
    retried: {}
    meaning: The members and routers now use {newAddr|the new address} for {memberId|that member}, although it did not answer there.
    steps:
      - check: Test the new address.
        command: '@test-port {newAddr.host|the host in newAddr} {newAddr.port|its port}'
        expect: a connection, unless that member only dials out.
        run-on: the leader
      - repair: If the address is wrong, correct `ctrl.options.advertiseAddress` on that member to a name in its certificate's SANs, and restart it.
        command: '@change-config'
        warning: restarting interrupts logins and new dials through that controller.
    samples:
      match: ['{"level":"warning","memberId":"ctrl2","msg":"unable to reach member at its new address to confirm it; the address may be wrong, or the member may not accept inbound connections","newAddr":"tls:ctrl2.test:6262"}']

  - id: new-listener-ignored
    title: Clustered controller ignores ctrl.options.newListener
    category: controllers
    severity: warning
    program: controller
    texts:
      - "'ctrl.options.newListener' is set but this controller is clustered; the setting is ignored" # controller/controller.go, from 2.0.9
    harmless: [{start: 1m}]
    harmless-note: This is harmless unless the routers are meant to move to that address.
    meaning: Routers get a cluster's addresses from Raft, so they are not told of that listener.
    steps:
      - repair: To move the routers, change `ctrl.options.advertiseAddress` instead, and restart the controller.
        command: '@change-config'
        warning: restarting interrupts logins and new dials through this controller.
    samples:
      match: ['{"level":"warning","msg":"''ctrl.options.newListener'' is set but this controller is clustered; the setting is ignored, change ''ctrl.options.advertiseAddress'' instead"}']

  - id: cluster-id-not-added
    aliases: [cluster-id-backfill-failed]
    title: Controller failed to store the cluster ID
    category: controllers
    severity: warning
    program: controller
    operation: apply a data model change
    texts:
      - failed to backfill cluster id # controller/raft/raft.go, from 2.0.3
    capture: [clusterId, error]
    harmless-note: A single failure is expected during an election.
    retried: {}
    meaning: The cluster keeps working without an ID, and the next leader tries again.
    causes:
      - cause: The cluster had just lost its leader, or the disk is full.
        check: read `error` and run `df -h DATADIR`.
    steps:
      - check: Check the disk and free up space if it is full. No other action is needed.
        command: '@df -h {.datadir|the cluster.dataDir path}'
        expect: free space on the database's file system.
        run-on: the controller's host
    references: ["https://github.com/openziti/ziti/issues/3501"]

  - id: cluster-members-not-stored
    aliases: [raft-config-store-failed]
    title: Controller failed to store the cluster member list
    category: controllers
    severity: warning
    program: controller
    operation: apply a data model change
    texts:
      - failed to store current raft configuration # controller/raft/fsm.go, from 1.3.0
    capture: [index, servers, error]
    harmless-note: The error `bucket not found` is expected when a new cluster first starts.
    harmless:
      - {when: {error: bucket not found, index: 1}}
    retried: {}
    meaning: >-
      Raft's own membership is unaffected, but the copy in the database is stale until the next membership change. After
      a restart, this controller can send routers the old controller addresses.
    causes:
      - cause: The disk is full or read-only.
        check: read `error` and run `df -h DATADIR`.
    steps:
      - check: Check the disk and free up space if it is full.
        command: '@df -h {.datadir|the cluster.dataDir path}'
        expect: free space on the database's file system.
        run-on: the controller's host
      - repair: Force the member list to be rewritten by removing a nonexistent ID.
        command: '@cluster remove none'
        run-on: any member
        unguarded: no member has that ID
        warning: do not use an ID from `ziti agent cluster list`. That member would be removed.
    references: ["https://github.com/openziti/ziti/issues/2683"]
    samples:
      match:
        - '{"error":"write /var/lib/ziti-controller/raft/ctrl-ha.db: no space left on device","index":42,"level":"error","msg":"failed to store current raft configuration","time":"2026-11-22T19:35:05.123Z"}'

  - id: peer-dial-failed
    title: Controller failed to dial a cluster peer
    category: controllers
    severity: warning
    logged-by: dialer
    program: controller
    operation: connect to a peer controller
    texts:
      - peer dial attempt failed, will retry with backoff # controller/raft/mesh/peer_dial_events.go, from 2.1.0-pre1
    capture: [address, error, retryDelay, nextDial]
    harmless-note: >-
      This is expected while a member restarts. It is also harmless if the peer is `already present`, which means that
      both dialed simultaneously.
    harmless:
      - {when: {error: already present}}
    retried: {limit: 10m, subject: [address]}
    meaning: >-
      No Raft traffic reaches {address|the peer} until a dial succeeds. The controller retries at least once a minute.
    resolved-meaning: No Raft traffic reached {address|the peer} while the dials failed.
    causes:
      - cause: The peer is stopped or still starting.
        check: all other controllers log failures for the same `address`.
        if: {state: connect-fails}
      - cause: The peer's control port is unreachable from this host.
        check: run `nc -vz` on this host, with the host and port in `address`.
        if: {state: connect-fails}
      - cause: The cluster still lists a member that no longer exists.
        check: run `ziti agent cluster list`.
    steps:
      - check: Test the peer's control port.
        command: '@test-port {.host} {.port}'
        expect: a connection. A refusal means that nothing is listening, and a timeout points to a firewall or route.
        run-on: the controller's host
        for: connect-fails
      - case: the peer can be brought back
        repair: Start the controller or, if it is running, restore the network to it.
        command: '@start ziti-controller'
        run-on: the peer's host
        for: connect-fails
      - case: the peer is permanently lost and the cluster has a leader
        repair: Remove it.
        command: '@cluster remove {.node-id|the node ID}'
        run-on: any member
        warning: >-
          copy the ID from `ziti agent cluster list`, because a wrong ID removes a healthy member.
        risky: true
      - recipe: recipe-confirm-members
    see-also: >-
      The controller logs `successfully connected to peer` on recovery. Run `ziti fabric inspect ctrl-peer-dialer` for
      the current state.

  - id: other-controller-silent
    aliases: [peer-heartbeat-timeout]
    title: Peer controller missed its heartbeats
    resolved-headline: '{peer|A peer controller} missed its heartbeats for a time'
    category: controllers
    severity: warning
    program: controller
    operation: connect to a peer controller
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
    harmless-note: This is expected when the peer restarts.
    retried: {limit: 10m, once: true}
    meaning: >-
      {peer|The peer} did not respond within the heartbeat timeout, so this controller closed the connection and will
      reconnect.
    resolved-meaning: >-
      {peer|The peer} did not respond within the heartbeat timeout, so this controller closed the connection.
    causes:
      - cause: The peer is down or stalled, or the network to it has failed.
        check: review the peer's log at that time.
    steps:
      - investigate: Read the peer's log from that time.
        command: '@log-since ziti-controller "{.time}"'
        expect: a log that ends if the peer went down, has a gap if it stalled, or continues if the network failed.
        run-on: >-
          {peer|the peer's host}
      - case: the log ends
        repair: Start the controller.
        command: '@start ziti-controller'
        run-on: >-
          {peer|the peer's host}
      - case: it has a gap
        repair: Stop whatever pauses that host, or give it faster storage or more memory.
      - case: otherwise
        repair: 'Restore the network between the two controllers: check firewalls for the control port, then routes.'
      - recipe: recipe-confirm-members
    see-also: >-
      In this message, `link` means a controller connection instead of a router link. Raft errors for the same member
      follow.
    references: ["https://netfoundry.io/docs/openziti/reference/ha/monitoring-and-troubleshooting"]
    samples:
      match:
        - '{"channelId":"ctrl3","channelType":"router","file":"github.com/openziti/ziti/controller/handler_peer_ctrl/bind.go:91","func":"github.com/openziti/ziti/controller/handler_peer_ctrl.(*heartbeatCallback).CheckHeartBeat","level":"error","msg":"heartbeat not received in time, closing link","time":"2026-11-22T19:36:45.411Z"}'
      no-match:
        - '{"channelId":"er1","channelType":"router","file":"github.com/openziti/ziti/controller/handler_ctrl/bind.go:153","func":"github.com/openziti/ziti/controller/handler_ctrl.(*heartbeatCallback).CheckHeartBeat","level":"error","msg":"heartbeat not received in time, closing control channel connection","time":"2026-11-22T19:36:45.411Z"}'
        - '{"channelType":"link","file":"github.com/openziti/ziti/router/handler_link/bind.go:196","func":"github.com/openziti/ziti/router/handler_link.(*heartbeatCallback).checkHeartBeat","level":"error","msg":"heartbeat not received in time, closing router link connection","time":"2026-11-22T19:36:45.411Z"}'

  - id: peer-did-not-say-who
    title: Peer connection has no valid ID, address or version
    category: controllers
    severity: warning
    program: controller
    operation: connect to a peer controller
    texts:
      - connection didn't provide id '%s' or address '%s', closing connection # controller/raft/mesh/mesh.go
      - can't decode version from returned from dialing peer # controller/raft/mesh/mesh.go
    retried: {}
    meaning: Every controller sends these values when it connects, so the connection was closed.
    causes:
      - cause: The peer runs a much older controller version.
        check: look at `version` in the peer's startup message.
      - cause: A different application connected with a controller's certificate.
        check: all controllers run the same version.
    steps:
      - check: Compare the controllers' versions.
        command: ziti version
        expect: the same version on every controller.
        run-on: each controller's host
      - repair: If they differ, upgrade the older ones. Otherwise, find the other application and stop it.
        upgrades: older-controller
        warning: upgrade one at a time to preserve quorum. The cluster is read-only while versions differ.
      - recipe: recipe-confirm-members

  - id: router-on-blank-controller
    title: Controller has no cluster addresses to send to a router
    category: controllers
    severity: warning
    program: controller
    operation: update controller endpoints
    texts:
      - no addresses to send # controller/settings.go, from 1.3.2
    capture: [routerId, channel]
    harmless-note: This is expected just before a new cluster is initialized.
    harmless:
      - {start: 10m}
    retried: {limit: 10m}
    meaning: A router connected or requested the controller list before this clustered controller had any members.
    causes:
      - cause: The controller has not been initialized or added to a cluster.
        check: run `ziti agent cluster list`.
    steps:
      - check: Check whether the controller had data before.
        command: '@in-data ls -lR {.datadir|the cluster.dataDir path}'
        expect: no file older than its installation, and nothing in `snapshots`, if it is new.
        run-on: the controller's host
        warning: >-
          if it had data, do not continue, or you may lose it. See `zlog rules show member-with-new-empty-database`.
      - case: the controller is new and a cluster exists
        repair: Add it to that cluster.
        command: zlog rules show recipe-add-member
      - case: this is the first controller of a new network
        recipe: recipe-initialize-cluster
      - recipe: recipe-confirm-leader
    see-also: The same controller logs `has not yet been initialized, no default admin exists`.
