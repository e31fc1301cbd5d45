# The lines that the fixtures of this directory are made of, without their timestamps. See README.md.

# Any Go program
fatal: '{"level":"fatal","msg":"cannot sweep the spool"}'
handshake-fails: '{"level":"error","msg":"handshake failed","_context":"tls:0.0.0.0:6262","remote":"192.0.2.20:$N","error":"$1"}'
unknown-error: '{"level":"error","msg":"gatekeeper dismissed the caller"}'

# Cluster members
peer-connected: '{"level":"info","msg":"peer connected","peerAddr":"tls:$1.test:6262","peerId":"$1"}'
peer-leaves: '{"level":"info","msg":"peer disconnected","peerAddr":"tls:$1.test:6262","peerId":"$1"}'
peer-fails: '{"level":"error","msg":"failed to heartbeat to","peer":"tls:$1.test:6262","error":"error dialing peer tls:$1.test:6262: $2"}'
peer-dial-error: '{"level":"error","msg":"unable to get or connect raft peer channel","address":"tls:$1.test:6262","error":"error dialing peer tls:$1.test:6262: $2"}'
join-error: '{"level":"error","msg":"agent error performing cluster.add-peer: (unable to dial tls:$1.test:6262: $2)","operation":"cluster.add-peer"}'
peer-dial-fails: '{"level":"error","msg":"unable to get or connect raft peer channel","address":"tls:$1.test:6262","error":"error dialing peer tls:$1.test:6262: i/o timeout"}'
elected: '{"level":"info","msg":"entering leader state"}'
peer-connected-at: '{"level":"info","msg":"peer connected","peerAddr":"tls:$2:6262","peerId":"$1"}'
follows: '{"level":"info","msg":"entering follower state","leader-address":"tls:$1.test:6262","leader-id":"$1"}'
campaigns: '{"level":"info","msg":"entering candidate state","term":"$N"}'
read-only: '{"level":"info","msg":"peer $1 has version $2, not matching local version {}, entering read-only mode"}'
leaderless: '{"level":"warning","msg":"cluster running without leader for longer than configured threshold","timeSinceLeader":"60s"}'
other-cluster: '{"level":"error","msg":"agent error performing cluster.add-peer: (unable to dial tls:$1.test:6262: local cluster id aaaa1111 doesn''t match peer cluster id bbbb2222)"}'
peer-dials-in: |
  {"level":"info","msg":"peer connected","peerAddr":"tls:$1.test:6262","peerId":"$1"}
  {"func":"github.com/openziti/ziti/controller/raft/mesh.(*impl).AcceptUnderlay","level":"info","msg":"connected peer $1 at tls:$1.test:6262"}
peer-expired: '{"level":"error","msg":"unable to get or connect raft peer channel","address":"tls:$1.test:6262","error":"error dialing peer tls:$1.test:6262: tls: failed to verify certificate: x509: certificate has expired or is not yet valid: current time 2026-11-22T09:00:00Z is after 2026-11-22T08:00:00Z"}'

# The data of a cluster in which ctrl1 leads
starts-as-member: |
  {"level":"info","msg":"starting ziti-controller","nodeId":"$1","version":"v1.6.8"}
  {"level":"info","msg":"initial configuration","index":5,"servers":"[[{Suffrage:Voter ID:ctrl1 Address:tls:ctrl1.test:6262} {Suffrage:Nonvoter ID:ctrl2 Address:tls:ctrl2.test:6262}]]"}
  {"level":"info","msg":"edge datastore is up to date at version 41"}
starts-as-voter: |
  {"level":"info","msg":"starting ziti-controller","nodeId":"$1","version":"v1.6.8"}
  {"level":"info","msg":"initial configuration","index":5,"servers":"[[{Suffrage:Voter ID:ctrl1 Address:tls:ctrl1.test:6262} {Suffrage:Voter ID:ctrl2 Address:tls:ctrl2.test:6262}]]"}
starts-in-three: |
  {"level":"info","msg":"starting ziti-controller","nodeId":"$1","version":"v1.6.8"}
  {"level":"info","msg":"initial configuration","index":5,"servers":"[[{Suffrage:Voter ID:ctrl1 Address:tls:ctrl1.test:6262} {Suffrage:Voter ID:ctrl2 Address:tls:ctrl2.test:6262} {Suffrage:Voter ID:ctrl3 Address:tls:ctrl3.test:6262}]]"}
asks-in-vain: '{"level":"error","msg":"failed to make requestVote RPC","target":{"Suffrage":0,"ID":"$1","Address":"tls:$1.test:6262"},"error":"error dialing peer tls:$1.test:6262: dial tcp 192.0.2.4:6262: i/o timeout"}'
starts-alone: |
  {"level":"info","msg":"starting ziti-controller","nodeId":"$1","version":"v1.6.8"}
  {"level":"info","msg":"initial configuration","index":1,"servers":"[[{Suffrage:Voter ID:$1 Address:tls:$1.test:6262}]]"}
  {"level":"info","msg":"entering leader state"}
starts-standalone: |
  {"level":"info","msg":"starting ziti-controller","nodeId":"$1","version":"v1.6.8"}
  {"level":"info","msg":"edge datastore is up to date at version 41"}
starts-without-database: |
  {"level":"info","msg":"starting ziti-controller","nodeId":"$1","version":"v1.6.8"}
  {"level":"info","msg":"Migrated edge datastore from 0 to 41"}
uses-root-ca: '$TIME Using CA name:  root'
awaits-admin: '{"level":"warning","msg":"the controller has not been initialized, no default admin exists. Add this node to a cluster using ''ziti agent cluster add tls:$1.test:6262'' against an existing cluster member"}'
creates-database: '{"level":"info","msg":"Migrated edge datastore from 0 to 41"}'
router-is-connected: '{"level":"error","msg":"connection handler error for [tls:$2:40112] (router already connected id: $1, name: $1)"}'
router-is-unknown: |
  {"level":"error","msg":"unknown/unenrolled router","routerId":"$1"}
refuses-database: |
  {"level":"info","msg":"starting ziti-controller","nodeId":"$1","version":"v1.6.8"}
  {"level":"panic","msg":"Unsupported edge datastore version: 44"}
starts-empty: |
  {"level":"info","msg":"starting ziti-controller","nodeId":"$1","version":"v1.6.8"}
  {"level":"info","msg":"initial configuration","index":0,"servers":"[[]]"}
  {"level":"info","msg":"Migrated edge datastore from 0 to 41"}
  {"level":"info","msg":"edge datastore is up to date at version 41"}
starts-without-raft-log: |
  {"level":"info","msg":"starting ziti-controller","nodeId":"$1","version":"v1.6.8"}
  {"level":"info","msg":"initial configuration","index":0,"servers":"[[]]"}
  {"level":"info","msg":"edge datastore is up to date at version 41"}
waits: '{"level":"warning","msg":"no known peers, aborting election"}'
bootstraps: |
  {"level":"info","msg":"raft cluster bootstrap complete"}
  {"level":"info","msg":"entering leader state"}
wins-alone: '{"level":"info","msg":"election won","tally":1,"term":2}'
catches-up: '{"level":"warning","msg":"failed to get previous log","last-index":0,"previous-index":40,"error":"log not found"}'
lacks-entries: '{"level":"warning","msg":"failed to get previous log","last-index":$1,"previous-index":900,"error":"log not found"}'
restores-ahead: |
  {"level":"info","index":"5","msg":"apply log with type *command.SyncSnapshotCommand"}
  {"level":"info","msg":"restored snapshot to initialized system, restart required, exiting in 5s"}
loads-index: '{"level":"info","index":$1,"msg":"initialized router data model from db"}'
peer-unresolved: '{"level":"error","msg":"failed to heartbeat to","peer":"tls:$1.test:6262","error":"error dialing peer tls:$1.test:6262: dial tcp: lookup $1.test: no such host"}'
applies: '{"level":"info","index":"$1","msg":"apply log with type *model.$2"}'
imports: '{"level":"info","index":"$N","msg":"apply log with type *command.SyncSnapshotCommand"}'
removes: |
  {"level":"info","msg":"updating configuration","command":3,"server-id":"$1","servers":"[[{Suffrage:Voter ID:ctrl1 Address:tls:ctrl1.test:6262}]]"}
  {"level":"info","msg":"removed peer, stopping replication","peer":"$1"}
adds: '{"level":"info","msg":"updating configuration","command":1,"server-id":"$1","server-addr":"tls:$2.test:6262","servers":"[[{Suffrage:Voter ID:ctrl1 Address:tls:ctrl1.test:6262} {Suffrage:Nonvoter ID:$1 Address:tls:$2.test:6262}]]"}'
adds-voter: '{"level":"info","msg":"updating configuration","command":0,"server-id":"$1","server-addr":"tls:$1.test:6262","servers":"[[{Suffrage:Voter ID:ctrl1 Address:tls:ctrl1.test:6262} {Suffrage:Voter ID:$1 Address:tls:$1.test:6262}]]"}'
skips-write: '{"level":"error","msg":"failed to create command","index":"$N","error":"no decoder for command type 42"}'
finds-corruption: |
  {"level":"info","msg":"starting ziti-controller","nodeId":"$1","version":"v1.6.8"}
  {"level":"panic","msg":"error starting raft","error":"failed to init FSM (unable to open controller database [/data/ctrl-ha.db] (invalid database))"}
router-cannot-renew: '{"level":"error","msg":"client cert has expired, cannot renew via enrollment extension"}'

# Controllers
controller-starts: '{"level":"info","msg":"starting ziti-controller","nodeId":"$1","version":"v1.6.8"}'
controller-runs: '{"level":"info","index":"$N","msg":"apply log with type *model.UpdateTerminatorCmd"}'
router-accepted: |
  {"level":"info","msg":"accepted new router connection","routerId":"$1"}
  {"level":"info","msg":"broker detected edge router connecting","routerId":"$1","routerName":"$1"}
router-accepted-as: |
  {"level":"info","msg":"accepted new router connection","routerId":"$2"}
  {"level":"info","msg":"broker detected edge router connecting","routerId":"$2","routerName":"$1"}
identity-is-unknown: '{"level":"error","msg":"failed to find authenticator by fingerprint","fingerprint":"$1"}'
router-disconnected: '{"level":"warning","msg":"disconnected","routerId":"$1"}'
router-silent: '{"level":"error","msg":"heartbeat not received in time, closing control channel connection","channelId":"$1"}'
router-deleted: '{"level":"info","msg":"processing router delete","routerId":"$1"}'
terminator-created: '{"level":"info","msg":"created terminator","routerId":"$1","service":"$2","serviceId":"id-$2"}'
terminator-added: '{"level":"info","msg":"created terminator","routerId":"er1","service":"$1","serviceId":"id-$1","terminatorId":"t-$1"}'
terminator-applied: '{"level":"info","index":"$N","msg":"apply log with type *model.CreateEdgeTerminatorCmd"}'
terminator-removed: '{"level":"info","msg":"removed terminators","routerId":"er1","terminatorIds":["t-$1"]}'
identity-disabled: '{"level":"error","msg":"authentication failed, identity is disabled (disabledAt: 2026-11-22 08:59:00 +0000 UTC, disabledUntil: <nil>)","identityId":"$1"}'
abstains: '{"level":"warning","msg":"not part of stable configuration, aborting election"}'
circuit-fails: '{"level":"error","msg":"responded with error","operation":"create.circuit","error":"service id-$1 has no terminators"}'
circuit-rejected: '{"level":"error","msg":"responded with error","operation":"create.circuit","error":"exceeded maximum [2] retries creating circuit [c/c$N] (error creating route for [s/c$N] on [r/er1] (error creating route for [c/c$N]: failed to establish connection with terminator address t-$1. error: (rejected by application)))"}'
write-refused: '{"level":"error","msg":"responded with error","error":"unable to execute command, cluster has no leader"}'
terminator-refused: '{"level":"error","msg":"responded with error","terminatorId":"t$N","routerId":"$1","error":"invalid edge router for session"}'
circuit-event: '{"namespace":"circuit","timestamp":"$TIME","event_type":"failed","circuit_id":"c$N","service_id":"id-$1","failure_cause":"NO_TERMINATORS"}'
peer-silent: '{"level":"error","msg":"heartbeat not received in time, closing link"}'
jwks-fails: '{"level":"error","msg":"error attempting to resolve extJwtSigner certificate used for signing","error":"i/o timeout"}'
links-ignored: '{"level":"info","msg":"ignoring links message processed from old router connection","routerId":"$1","linkId":"l1"}'
controller-disk-full: |
  {"level":"error","msg":"failed to append to logs","error":"write /var/lib/ziti-controller/raft/raft.db: no space left on device"}
controller-rejected-as-expired: '{"level":"error","msg":"handshake failed","error":"remote error: tls: expired certificate","remote":"192.0.2.20:$N"}'
controller-lacks-san: '{"level":"fatal","msg":"provided value for ctrl/options/advertiseAddress is invalid (identity is not valid for provided host: [ctrl1.test]. is valid for: [localhost])"}'
controller-port-in-use: |
  {"error":"listen tcp 0.0.0.0:1280: bind: address already in use","level":"fatal","msg":"unable to start"}
listener-fails: '{"level":"error","msg":"failed to register with shared listener","error":"listen tcp 0.0.0.0:1280: bind: address already in use"}'
hits-corrupt-page: '{"level":"panic","msg":"assertion failed: Page expected to be: 1187, but self identifies as 0"}'
panics: |
  {"level":"info","msg":"tick"}
  panic: runtime error: index out of range [3] with length 3 at $TIME
panics-without-spiffe-id: '$TIME ctrl1 ziti[$N]: panic: invalid SPIFFE id path: , should have /controller/ prefix'
panics-with-other-id: "$TIME ctrl1 ziti[$N]: panic: spiffe id 'ctrl1', does not match subject identifier 'ctrl2'"
killed-for-memory: |
  $TIME ctrl1 systemd[1]: ziti-controller.service: Main process exited, code=killed, status=9/KILL
  $TIME ctrl1 systemd[1]: ziti-controller.service: Failed with result 'oom-kill'.
restarted-by-systemd: '$TIME ctrl1 ziti[$N]: {"level":"info","msg":"starting ziti-controller","nodeId":"ctrl1","time":"$TIME"}'
killed-and-restarted: |
  $TIME ctrl1 systemd[1]: ziti-controller.service: A process of this unit has been killed by the OOM killer.
  $TIME ctrl1 systemd[1]: Started ziti-controller.service - OpenZiti Controller.
  $TIME ctrl1 ziti[$N]: {"level":"info","msg":"starting ziti-controller","nodeId":"ctrl1","time":"$TIME"}

# Routers
router-starts: |
  {"level":"info","msg":"starting ziti router","routerId":"$1","version":"v1.6.8"}
  {"level":"info","msg":"successfully connected to controller"}
router-finds-no-controller: |
  $TIME $1 ziti[7]: {"level":"fatal","msg":"unable to connect to any controllers before timeout","time":"$TIME"}
  $TIME $1 systemd[1]: ziti-router.service: Main process exited, code=exited, status=1/FAILURE
router-starts-alone: '$TIME $1 ziti[$2]: {"level":"info","msg":"starting ziti router","routerId":"$1","version":"v1.6.8","time":"$TIME"}'
router-dials-alone: '$TIME $1 ziti[9]: {"level":"error","endpoint":"tls:ctrl1.test:6262","msg":"unable to connect controller","error":"error connecting ctrl ($2)","time":"$TIME"}'
router-reaches-alone: '$TIME $1 ziti[8]: {"level":"info","msg":"successfully connected to controller","time":"$TIME"}'
entrypoint-finds-config: '$TIME INFO: config file exists in /ziti-router/config.yml'
router-gives-up: '{"level":"fatal","msg":"unable to connect to any controllers before timeout"}'
router-loads-endpoints: '{"level":"info","msg":"loading controller endpoints from [$1/endpoints.yml]"}'
router-boots: '{"level":"info","msg":"starting ziti router","routerId":"$1","version":"$2"}'
router-reaches: '{"level":"info","msg":"successfully connected to controller","endpoint":"tls:$1:6262"}'
router-dials: '{"level":"error","endpoint":"tls:$1:6262","msg":"unable to connect controller","error":"error connecting ctrl ($2)"}'
router-advertises: '{"level":"info","msg":"started Xlink listener with binding [transport] advertising [tls:$1:3022]"}'
router-token-used: '{"level":"fatal","msg":"enrollment failure: (enrollment failed received HTTP status [400 Bad Request]: INVALID_ENROLLMENT_TOKEN)"}'
router-renewal-sent: '{"level":"info","msg":"enrollment certificate response sent","routerId":"$1","routerName":"$1","fingerprint":"$2"}'
router-presents: '{"level":"error","msg":"router fingerprint mismatch","routerId":"$1","givenFp":"$2"}'
generates-domain: '{"level":"warning","msg":"this environment is using a default generated trust domain [spiffe://$1], it is recommended"}'
backend-error: 'ERROR tunnel-cbs:ziti_hosting.c:275 on_hosted_tcp_connector_connect() hosted_service[wiki] client[anna]: connect to $1:80 failed: $2'
router-lacks-resolver: '{"level":"error","msg":"failed to start DNS resolver. using dummy resolver","error":"listen udp 127.0.0.1:53: bind: permission denied"}'
unit-logs: '$TIME $1 ziti[7]: {"level":"$2","msg":"$3","error":"$4","endpoint":"tls:ctrl1.test:6262","time":"$TIME"}'
subscription-fails: '{"level":"error","msg":"error to subscribing to router data model changes","ctrlId":"$1","error":"timeout waiting for message to be written to wire: context deadline exceeded"}'
router-stops: '{"level":"info","msg":"shutting down ziti router"}'
router-runs: '{"level":"info","func":"github.com/openziti/ziti/router/link.(*linkDestUpdate).ApplyListenerChanges","msg":"link already known","routerId":"er9"}'
control-lost: '{"level":"error","_context":"u{reconnecting}->i{$1/a1} @tls:$1.test:6262","msg":"rx error. closed peer and starting reconnection process","error":"EOF"}'
control-fails: '{"level":"error","_context":"u{reconnecting}->i{$1/a1} @tls:$1.test:6262","msg":"reconnection attempt [#1] failed (dial tcp 192.0.2.3:6262: $2)"}'
control-error: '{"level":"error","_context":"u{reconnecting}->i{$1/a1} @tls:$1.test:6262","msg":"reconnection attempt [#1] failed ($2)"}'
metrics-not-sent: '{"level":"error","ctrlId":"$1","msg":"failed to send metrics message","error":"timeout waiting to put message in send queue: context deadline exceeded"}'
control-dial-fails: '{"level":"error","endpoint":"tls:$1.test:6262","msg":"unable to connect controller","error":"error connecting ctrl (dial tcp 192.0.2.3:6262: $2)"}'
control-dialed: |
  {"level":"info","endpoint":"tls:$1.test:6262","msg":"successfully connected to controller"}
  {"level":"info","msg":"resending link states after reconnect","ctrlId":"$1"}
  {"level":"info","msg":"received server hello, replying"}
control-dialed-at: |
  {"level":"info","endpoint":"tls:$2:6262","msg":"successfully connected to controller"}
  {"level":"info","msg":"resending link states after reconnect","ctrlId":"$1"}
control-back: |
  {"level":"info","_context":"u{reconnecting}->i{$1/a1} @tls:$1.test:6262","msg":"reconnected"}
  {"level":"info","msg":"resending link states after reconnect","ctrlId":"$1"}
  {"level":"info","msg":"received server hello, replying"}
link-fails: '{"level":"error","msg":"error dialing link","key":"default->tls:$1->default","linkId":"l$1","error":"error dialing outgoing link [l/l$1@2]: error dialing link [l/l$1] (dial tcp 198.51.100.2:6000: $2)"}'
link-error: '{"level":"error","msg":"error dialing link","key":"default->tls:$1->default","linkId":"l$1","error":"error dialing link [l/l$1] ($2)"}'
link-misdirected: '{"level":"error","msg":"router id mismatch on incoming link dial, dropping link connection","routerId":"$1","dialedRouterId":"$2"}'
link-unverified: '{"level":"error","msg":"unable to verify link l1, no controller available"}'
link-silent: '{"level":"warning","msg":"heartbeat not received in time, link may be unhealthy","channelId":"ch{l/l1}"}'
link-back: '{"level":"info","msg":"link registered","dest":"$1","newLinkId":"l$1","newLinkIteration":"$N"}'
router-dial-fails: '{"level":"warning","msg":"failed to dial fabric","connId":"$N","error":"$1"}'
session-rejected: '{"level":"error","func":"github.com/openziti/ziti/router/xgress_edge.(*Acceptor).handleAccept","msg":"failure accepting edge channel u{classic}->i{Qx3k} with underlay","error":"no api session found for token [7c1f], fingerprint: [ab12], subjects [[CN=Qx3k]]"}'
handshake-is-not-tls: '{"level":"error","msg":"handshake failed","_context":"tls:0.0.0.0:3022","remote":"192.0.2.20:$N","error":"tls: first record does not look like a TLS handshake"}'
router-disk-full: '{"level":"error","func":"github.com/openziti/ziti/router.(*Router).run","msg":"failed to save endpoints","error":"write /var/lib/ziti/endpoints: no space left on device"}'

# Clients that use the Go SDK
tunnel-works: '{"level":"info","msg":"tunnel started","circuitId":"c$N","dst-local":"zitiConn connId=7 svcId=$1 sourceIdentity="}'
sdk-edge-fails: '{"level":"error","func":"github.com/openziti/sdk-golang/ziti.(*ContextImpl).connectEdgeRouter","router":"$1","msg":"dial tcp 192.0.2.8:3022: i/o timeout"}'
tunnel-lacks-router: '{"level":"error","file":"github.com/openziti/ziti/tunnel/tunnel.go:49","msg":"tunnel failed","service":"$1","error":"unable to dial service ''$1'' (no edge routers connected in time)"}'
refresh-fails: '{"level":"error","msg":"failed to load service updates","error":"Get \"https://ctrl1.test:1280/edge/client/v1/services\": context deadline exceeded","file":"github.com/openziti/sdk-golang@v1.2.3/ziti/ziti.go:849"}'
tunnel-fails: '{"level":"error","msg":"tunnel failed","service":"$1","error":"unable to dial service ''$1'' (dial failed: service id-$1 has no terminators)"}'

# ziti-edge-tunnel
tunneler-starts: |
  INFO ziti-sdk:utils.c:169 ziti_log_init() Ziti C SDK version 1.18.7 @abc980ea(HEAD) starting at (2026-11-22T07:00:00.000)
  INFO tunnel-cbs:ziti_tunnel_ctrl.c:1042 on_ziti_event() ziti_ctx[$1] connected to controller
  INFO ziti-sdk:channel.c:356 new_ziti_channel() ch[0] ($2) new channel for ztx[0] identity[$1]
  INFO ziti-sdk:channel.c:846 hello_reply_cb() ch[0] connected. EdgeRouter version: v1.6.8
identity-awaited: |
  INFO ziti-sdk:utils.c:169 ziti_log_init() Ziti C SDK version 1.18.7 @abc980ea(HEAD) starting at (2026-11-22T09:00:00.000)
  WARN ziti-edge-tunnel:instance.c:53 find_tunnel_identity() Identity ztx[$1.json] is not loaded yet or already removed.
identity-loaded: 'INFO ziti-edge-tunnel:ziti-edge-tunnel.c:446 load_id_cb() identity[$1.json] loaded'
dns-set: 'INFO ziti-edge-tunnel:resolvers.c:356 try_libsystemd_resolver() systemd-resolved selected as DNS resolver manager'
dns-fallback: 'WARN ziti-edge-tunnel:tun.c:277 find_dns_updater() Adding ziti resolver to /etc/resolv.conf. Ziti DNS functionality may be impaired'
session-lost: 'ERROR ziti-sdk:ziti.c:1476 update_identity_data() ztx[0] failed to get identity_data: The request could not be completed[UNAUTHORIZED]'
tunneler-stops: 'WARN ziti-edge-tunnel:ziti-edge-tunnel.c:1165 on_exit_signal() received signal: Terminated'
tunneler-runs: 'INFO ziti-sdk:legacy_auth.c:322 legacy_session_cb() legacy_auth[ctrl1.test]: refresh in 600 s'
service-added: 'INFO ziti-edge-tunnel:ziti-edge-tunnel.c:680 on_event() === service event (added) - $1:id-$1 ==='
service-removed: 'INFO ziti-edge-tunnel:ziti-edge-tunnel.c:661 on_event() === service event (removed) - $1:id-$1 ==='
service-unavailable: 'INFO tunnel-cbs:ziti_tunnel_cbs.c:712 ziti_sdk_c_on_service() service unavailable: $1'
intercepts: 'INFO tunnel-cbs:ziti_tunnel_ctrl.c:1003 on_service() starting intercepting for service[$1]'
intercepts-at: 'INFO tunnel-cbs:ziti_tunnel_cbs.c:453 new_ziti_intercept() creating intercept for service[$1] with intercept.v1 = { "protocols": [ "tcp" ], "addresses": [ "$2" ], "portRanges": [ { "low": 80, "high": 80 } ] }'
hosts: 'INFO tunnel-cbs:ziti_tunnel_ctrl.c:1014 on_service() hosting server_address[tcp:$1.test:80] service[$1]'
bind-rejected: 'WARN ziti-sdk:bind.c:321 bind_service() server[0.1]($1) not authorized to Bind service[$1]'
dial-arrives: 'INFO tunnel-cbs:ziti_hosting.c:751 on_hosted_client_connect() hosted_service[$1] client[anna] dst_addr[tcp:$1.test:80]: incoming connection'
source-rejected: 'ERROR tunnel-cbs:ziti_hosting.c:537 on_hosted_client_connect() hosted_service[$1], client[anna] client requested source IP 10.9.9.9 is not allowed'
dial-arrives-from: 'INFO tunnel-cbs:ziti_hosting.c:751 on_hosted_client_connect() hosted_service[$1] client[anna] client_src_addr[tcp:100.64.0.1:$2] dst_addr[tcp:$1.test:80]: incoming connection'
dial-abandoned-from: 'ERROR tunnel-sdk:tunnel_tcp.c:191 on_tcp_client_err() client=tcp:100.64.0.1:$1 err=-13, terminating connection'
backend-fails: 'ERROR tunnel-cbs:ziti_hosting.c:275 on_hosted_tcp_connector_connect() hosted_service[$1] client[anna] client_src_addr[tcp:100.64.0.1:$N]: connect to $1.test:80 failed: $2'
backend-resets: 'WARN ziti-sdk:conn_bridge.c:522 on_input() br[1.$N] err = -104'
dial-fails: 'ERROR ziti-sdk:connect.c:1071 connect_reply_cb() conn[0.$N/x/Connecting]($1) failed to connect, reason=$2'
no-terminator: 'ERROR ziti-sdk:connect.c:1071 connect_reply_cb() conn[0.$N/x/Connecting]($1) failed to connect, reason=service id-$1 has no terminators'
no-edge-router: 'WARN ziti-sdk:connect.c:380 connect_timeout() conn[0.$N/x/Connecting]($1) connect timeout: no suitable edge router for service[$1]'
no-router-assigned: 'ERROR ziti-sdk:ziti_ctrl.c:527 ctrl_body_cb() ctrl[https://ctrl1.test:1280] API request[/sessions] failed code[NO_EDGE_ROUTERS_AVAILABLE] message[No edge routers are assigned and online to handle the requested connection]'
router-unavailable: 'ERROR ziti-sdk:connect.c:420 connect_reply_cb() conn[0.$N/x/Connecting]($1) failed to connect [-17/ziti edge router is not available]'
dial-unanswered: 'WARN ziti-sdk:connect.c:386 connect_timeout() conn[0.$N/x/Connecting]($1) failed to establish connection to service[$1] in 10000ms on ch[0]'
dial-abandoned: 'ERROR tunnel-sdk:tunnel_tcp.c:191 on_tcp_client_err() client=tcp:100.64.0.1:$N err=-13, terminating connection'
api-fails: 'WARN ziti-sdk:ziti_ctrl.c:179 ctrl_resp_cb() ctrl[https://ctrl1.test:1280] request[/current-identity] failed: $1'
login-fails: 'WARN ziti-sdk:ziti.c:236 ziti_set_unauthenticated() ztx[0] auth error: UNAUTHORIZED'
login-refused: 'WARN tunnel-cbs:ziti_tunnel_ctrl.c:1056 on_ziti_event() ziti_ctx controller connections failed: failed to authenticate'
edge-lost: 'WARN ziti-sdk:channel.c:996 on_channel_close() ch[0] disconnected from edge router[$1] -4095(end of file)'
edge-back: 'INFO ziti-sdk:channel.c:846 hello_reply_cb() ch[0] connected. EdgeRouter version: v1.6.8'
edge-back-named: 'INFO tunnel-cbs:ziti_tunnel_ctrl.c:1125 on_ziti_event() ztx[anna] router $1 connected'
tun-missing: |
  INFO ziti-sdk:utils.c:169 ziti_log_init() Ziti C SDK version 1.18.7 @abc980ea(HEAD) starting at (2026-11-22T09:00:00.000)
  ERROR ziti-edge-tunnel:ziti-edge-tunnel.c:1018 run_tunnel() failed to open network interface: open /dev/net/tun failed
resolver-denied: 'ERROR ziti-edge-tunnel:resolvers.c:523 dns_update_etc_resolv() cannot open /etc/resolv.conf: Permission denied'
name-registered: 'INFO tunnel-cbs:ziti_dns.c:349 new_ipv4_entry() registered DNS entry $1.ziti -> 100.64.0.3'
name-resolved: 'INFO tunnel-cbs:ziti_dns.c:566 format_resp() found record[100.64.0.3] for query[1:$1.ziti]'
edge-fails: 'ERROR ziti-sdk:channel.c:943 on_tls_connect() ch[0] failed to connect to ER[$1] [$2]'
mfa-awaited: 'INFO ziti-edge-tunnel:ziti-edge-tunnel.c:717 on_event() ztx[$1.json] is requesting MFA code. Identity needs MFA'
identity-found: 'INFO ziti-edge-tunnel:ziti-edge-tunnel.c:429 load_identities() loading identity file: $1.json'
file-connected: 'INFO tunnel-cbs:ziti_tunnel_ctrl.c:1042 on_ziti_event() ziti_ctx[/etc/ids/$1.json] connected to controller'
tunneler-launches: 'INFO ziti-sdk:utils.c:169 ziti_log_init() Ziti C SDK version 1.18.7 @abc980ea(HEAD) starting at (2026-11-22T09:00:00.000)'
controller-unavailable: 'ERROR ziti-edge-tunnel:ziti-edge-tunnel.c:563 on_event() ztx[$1.json] failed to connect to controller due to ziti controller is not available'
identity-file-missing: 'ERROR ziti-sdk:config.c:37 load_config_file() /var/lib/ziti/$1.json - no such file or directory'
identity-off: |
  INFO ziti-sdk:ziti.c:469 ziti_stop_internal() ztx[0] disabling Ziti Context
  INFO tunnel-cbs:ziti_tunnel_ctrl.c:1133 on_ziti_event() ztx[anna] router $1 removed
  INFO tunnel-cbs:ziti_tunnel_cbs.c:712 ziti_sdk_c_on_service() service unavailable: $2
identity-enrolls: 'INFO ziti-edge-tunnel:process_cmd.c:416 enroll_ziti_async() enrollment started. identity file will be written to: /etc/ids/$1.json'
token-unverified: 'ERROR ziti-sdk:ziti_enroll.c:93 verify_controller_jwt() failed to verify JWT signature'
token-used: 'ERROR ziti-sdk:ziti_enroll.c:446 enroll_cb() failed to enroll with controller: https://ctrl1.test:1280 INVALID_ENROLLMENT_TOKEN[The supplied token is not valid] reason[]'
identity-works: |
  INFO tunnel-cbs:ziti_tunnel_ctrl.c:1042 on_ziti_event() ziti_ctx[anna] connected to controller
  INFO ziti-edge-tunnel:ziti-edge-tunnel.c:504 on_event() ztx[/etc/ids/$1.json] context event : status is OK
  INFO tunnel-cbs:ziti_tunnel_ctrl.c:1003 on_service() starting intercepting for service[$2]
identity-refused: 'ERROR ziti-edge-tunnel:ziti-edge-tunnel.c:563 on_event() ztx[/etc/ids/$1.json] failed to connect to controller due to failed to authenticate'
identity-is-off: 'ERROR ziti-edge-tunnel:ziti-edge-tunnel.c:563 on_event() ztx[/etc/ids/$1.json] failed to connect to controller due to ziti context is disabled'
dial-unauthenticated: 'ERROR ziti-sdk:connect.c:484 process_connect() conn[1.174/3eAE9m4O/Connecting]($1) ziti context is not authenticated, cannot connect to service[$1]'
edge-unlisted: |
  INFO ziti-sdk:ziti.c:1731 edge_routers_cb() ztx[0] removing channel[$1]: no longer available
  INFO tunnel-cbs:ziti_tunnel_ctrl.c:1133 on_ziti_event() ztx[anna] router $1 removed
host-registered: 'INFO tunnel-cbs:ziti_dns.c:349 new_ipv4_entry() registered DNS entry $1 -> 100.64.0.6'
host-released: 'INFO tunnel-cbs:ziti_dns.c:430 ziti_dns_deregister_intercept() DNS mapping $1 -> 100.64.0.6 is now inactive'
controller-stops: '{"level":"info","msg":"shutting down ziti-controller"}'
controller-lacks-config: '{"level":"error","msg":"error starting ziti-controller","error":"open /etc/ziti/config.yml: no such file or directory"}'
controller-cannot-open-database: '{"level":"error","msg":"error starting ziti-controller","error":"unable to open controller database [/data/bbolt.db] (open /data/bbolt.db: permission denied)"}'
import-fails: |
  {"level":"info","msg":"starting ziti-controller","nodeId":"$1","version":"v2.0.3"}
  {"level":"panic","msg":"error bootstrapping raft","error":"source db not found at [/old/ctrl.db], either remove 'db' config setting or fix path"}
starts-quietly: '{"level":"info","msg":"starting ziti-controller","nodeId":"$1","version":"v2.0.3"}'
is-uninitialized: '{"level":"warning","msg":"the controller has not yet been initialized, no default admin exists"}'
opens-raft-storage: '{"level":"info","msg":"initializing fsm","dbPath":"/data/ctrl-ha.db"}'
renews-subscription: '{"level":"info","msg":"data model subscription started","routerId":"$1"}'
rest-disk-full: '{"level":"error","msg":"unhandled error returned to REST API","error":"write /data/bbolt.db: no space left on device"}'
bind-refused: '{"level":"error","msg":"responded with error","routerId":"er1","terminatorId":"$1","error":"invalid edge router for session"}'
tunnel-terminator-refused: '{"func":"handler_edge_ctrl.(*createTunnelTerminatorV2Handler).returnError","level":"error","msg":"responded with error","routerId":"er1","terminatorId":"$1","error":"invalid edge router for session"}'
tunnel-terminator-created: '{"func":"handler_edge_ctrl.(*createTunnelTerminatorV2Handler).CreateTerminator","level":"info","msg":"created terminator","routerId":"er1","terminatorId":"$1","serviceId":"sv1"}'
