version: 1

signatures:
  - id: cert-unknown-authority
    title: Certificate of the other side is not trusted
    category: certificates
    severity: error
    when:
      - {error: certificate signed by unknown authority}
      - {msg: certificate signed by unknown authority}
    unless:
      - {msg: {regex: ', Attempt \d+$'}} # a command's, see cli-request-fails
    harmless:
      - {lasts: 10m}
    meaning: >-
      This process could not build a chain from the certificate it was shown to a CA in its own `identity.ca` bundle. The
      refused side only logs `handshake failed` with `remote error: tls: bad certificate`, so the reason is here.
    causes:
      - the other node's certificate comes from another root CA - every node refuses that one node
      - this node's CA bundle is wrong or out of date - this one node refuses all others
      - a leaf file instead of the chain file is configured - the intermediate is missing in what `openssl s_client` shows
      - "a CA was replaced under the same name - the text adds `possibly because of ... verification failure`"
    remedy: >-
      See what is presented with `openssl s_client -connect <host>:<port> -alpn ziti-ctrl -showcerts` (a web port:
      without `-alpn`) and compare the issuers with the `identity.ca` bundle of the node that prints this line. Use
      `.chain.pem` files for `cert` and `server_cert`, a bundle with the common root for `ca`, and absolute paths. Then
      restart the node whose files changed.
    references: ["https://netfoundry.io/docs/openziti/reference/ha/bootstrapping/certificates"]
    samples:
      match:
        - '{"backoff time":500000000,"error":"error dialing peer tls:127.0.3.3:6262: tls: failed to verify certificate: x509: certificate signed by unknown authority (possibly because of \"x509: ECDSA verification failure\" while trying to verify candidate authority certificate \"Example Trust Root\")","file":"github.com/hashicorp/raft@v1.7.1/replication.go","func":"github.com/hashicorp/raft.(*Raft).heartbeat","level":"error","msg":"failed to heartbeat to","peer":"tls:127.0.3.3:6262","time":"2026-11-22T19:47:21.398Z"}'
        - '{"_context":"tls:127.0.2.1:6262","file":"github.com/openziti/channel/v4@v4.2.28/classic_listener.go:213","func":"github.com/openziti/channel/v4.(*classicListener).acceptConnection.func1","level":"error","msg":"connection handler error for [tls:127.0.0.1:52034] (x509: certificate signed by unknown authority)","time":"2026-11-22T20:02:53.476Z"}'
      other:
        - '{"_context":"tls:127.0.1.3:6262","error":"remote error: tls: bad certificate","file":"github.com/openziti/transport/v2@v2.0.146/tls/listener.go:257","func":"github.com/openziti/transport/v2/tls.(*sharedListener).processConn","level":"error","msg":"handshake failed","remote":"127.0.0.1:39074","time":"2026-11-22T19:38:01.356Z"}'

  - id: cert-bad-remote
    title: The other side rejected our certificate
    category: certificates
    severity: warning
    when:
      - {error: "remote error: tls: bad certificate"}
      - {error: "remote error: tls: unknown certificate authority"}
      - {msg: "remote error: tls: bad certificate"}
    capture:
      host: [{field: remote, regex: '^(.+):\d+$'}, {field: msg, regex: 'handshake error from (.+?):\d+: '}, {field: msg, regex: 'hello from \[\w+:(.+?):\d+\]'}, {field: address, regex: '^\w+:(.+):\d+$'}]
    normal: >-
      The first `ziti edge login` of a client that does not know the CA yet ends in exactly one such line on the API port;
      it then fetches the CA and tries again.
    meaning: >-
      The other side looked at this node's certificate and refused it with a TLS alert. The alert carries no detail: the
      reason (unknown authority, expired, wrong name) is only in the log of the side that refused. On a control port
      the side that refused is a peer or a router.
    causes:
      - a client's first login or a browser - on the API port, single, `_context` shows that port
      - this node's certificate is not trusted or not valid on a peer - on the control port, repeated, and the peer's log has an x509 text
    remedy: >-
      Find the host in `remote`, and read its log at the same second. Fix the certificate of this node if the text there
      names it, or the CA bundle there.
    references: ["https://netfoundry.io/docs/openziti/reference/ha/bootstrapping/certificates"]
    samples:
      match:
        - '{"_context":"tls:127.0.1.3:6262","error":"remote error: tls: bad certificate","file":"github.com/openziti/transport/v2@v2.0.146/tls/listener.go:257","func":"github.com/openziti/transport/v2/tls.(*sharedListener).processConn","level":"error","msg":"handshake failed","remote":"127.0.0.1:39074","time":"2026-11-22T19:38:01.356Z"}'
        - 'time="2026-11-22T19:55:03Z" level=error msg="handshake failed" func="github.com/openziti/transport/v2/tls.(*sharedListener).processConn" file="github.com/openziti/transport/v2@v2.0.146/tls/listener.go:257" _context="tls:127.0.1.1:1280" error="remote error: tls: bad certificate" remote="127.0.0.1:42818"'
        - '{"address":"tls:127.0.2.3:6262","error":"error dialing peer tls:127.0.2.3:6262: remote error: tls: unknown certificate authority","file":"github.com/openziti/ziti/controller/raft/mesh/mesh.go:402","func":"github.com/openziti/ziti/controller/raft/mesh.(*impl).Dial","level":"error","msg":"unable to get or connect raft peer channel","time":"2026-11-22T19:46:39.501Z"}'
        - '{"file":"github.com/openziti/xweb/v2@v2.3.4/server.go:180","func":"github.com/openziti/xweb/v2.(*Server).Write","level":"warning","msg":"http: TLS handshake error from 127.0.0.1:58894: remote error: tls: bad certificate","time":"2026-11-22T19:46:08.011Z"}'
      other:
        - '{"_context":"tls:127.0.1.1:6262","error":"tls: client didn''t provide a certificate","file":"github.com/openziti/transport/v2@v2.0.146/tls/listener.go:257","func":"github.com/openziti/transport/v2/tls.(*sharedListener).processConn","level":"error","msg":"handshake failed","remote":"127.0.0.1:57856","time":"2026-11-22T19:45:08.696Z"}'
        - '{"address":"tls:127.0.2.3:6262","error":"error dialing peer tls:127.0.2.3:6262: remote error: tls: expired certificate","file":"github.com/openziti/ziti/controller/raft/mesh/mesh.go:402","func":"github.com/openziti/ziti/controller/raft/mesh.(*impl).Dial","level":"error","msg":"unable to get or connect raft peer channel","time":"2026-11-22T19:46:39.501Z"}'

  - id: mesh-no-certs-matched
    title: Another controller's certificate comes from a different CA
    category: certificates
    severity: error
    program: controller
    attempt: connect to another controller
    when:
      - {error: unable to validate peer connection}
    unless:
      - {error: certificate has expired or is not yet valid}
    capture: [error]
    meaning: >-
      Another controller showed a certificate that does not lead to the CA that the members share, so the connection was
      closed. The two exchange no data, and a new member cannot join.
    causes:
      - cause: the other controller shows only its own certificate, without the intermediate CA that issued it
        check: 'grep -c BEGIN on the file in its `identity.cert`: 1 is too few if an intermediate CA issued it'
      - cause: the two were set up with different CAs
        check: openssl x509 -noout -issuer on both, and the `ca` files
    steps:
      - do: See which certificates the other controller shows, and who issued them.
        command: openssl crl2pkcs7 -nocrl -certfile {.cert-file|the file of identity.cert} | openssl pkcs7 -print_certs -noout
        machine: on the other controller's host
      - do: >-
          If the intermediate CA is missing, name the file with the whole chain in `identity.cert` (and `server_cert`), and
          restart that controller.
        command: sudo systemctl restart ziti-controller
        machine: on the other controller's host
        danger: Its routers and clients use another member, or wait until it is back.
        takes: stop
        member: "{.another}"
      - do: If the CAs differ, issue its certificate again with the CA of the cluster.
        command: ziti pki create server --pki-root {.dir|the directory} --ca-name {.ca|the CA} --key-file {.key} --server-file {.name} --dns {.names} --ip {.addresses} --spiffe-id controller/{.node-id|the id of the node}
        machine: where the CA of the cluster is kept
        danger: 'Do not replace the CA of the cluster itself: routers and clients trust no other.'
    beside: >-
      The text is in `error handling incoming connection`. The other controller only sees a closed connection, in `unable
      to get or connect raft peer channel`. Known defect: openziti/ziti#2825: `ziti create config controller` named the
      file without the chain, fixed in 1.4.1
    references: ["https://netfoundry.io/docs/openziti/reference/ha/bootstrapping/certificates"]
    samples:
      match:
        - '{"error":"unable to validate peer connection, no certs presented matched the CA for this node","file":"github.com/openziti/channel/v4@v4.2.28/accept_dispatcher.go:83","func":"github.com/openziti/channel/v4.(*UnderlayDispatcher).Run","level":"error","msg":"error handling incoming connection, closing connection","time":"2026-11-22T19:36:28.437Z"}'
        - '{"error":"unable to validate peer connection: x509: certificate signed by unknown authority","file":"github.com/openziti/channel/v5@v5.0.27/accept_dispatcher.go:86","func":"github.com/openziti/channel/v5.(*UnderlayDispatcher).Run","level":"error","msg":"error handling incoming connection, closing connection","time":"2026-11-22T19:36:28.437Z"}'
        - '{"error":"unable to validate peer connection: leaf certificate not trusted: x509: certificate signed by unknown authority","file":"github.com/openziti/channel/v4@v4.3.11/accept_dispatcher.go:83","func":"github.com/openziti/channel/v4.(*UnderlayDispatcher).Run","level":"error","msg":"error handling incoming connection, closing connection","time":"2026-11-22T19:36:28.437Z"}'
      other:
        - '{"error":"unable to validate peer connection: leaf certificate not trusted: x509: certificate has expired or is not yet valid: current time 2026-11-22T19:38:01Z is after 2026-11-20T19:37:59Z","level":"error","msg":"error handling incoming connection, closing connection","time":"2026-11-22T19:36:28.437Z"}'
        - '{"error":"local cluster id 667898f7-d99a-4c9b-8206-4a32a0c4dfab doesn''t match peer cluster id c8297388-d397-4580-bc22-6844e5e36efe","file":"github.com/openziti/channel/v4@v4.2.28/accept_dispatcher.go:83","func":"github.com/openziti/channel/v4.(*UnderlayDispatcher).Run","level":"error","msg":"error handling incoming connection, closing connection","time":"2026-11-22T19:36:28.437Z"}'

  - id: client-cert-verify-failed
    title: A client certificate comes from a CA that is not known here
    category: certificates
    severity: warning
    when:
      - {error: did not verify against known CAs}
      - {msg: did not verify against known CAs}
    normal: >-
      The request was refused and nothing changed. It concerns one client, not the cluster.
    meaning: >-
      A certificate was shown for an identity's authenticator, and it leads to none of the CAs that count here: the
      network's own, and the registered ones that are verified.
    causes:
      - the certificate comes from another network or CA
      - the network was created again - all old clients are refused
    remedy: >-
      Enroll the client again, or register its CA with `ziti edge create ca` and verify it with `ziti edge verify ca`.
    samples:
      match:
        - '{"error":"error verifying client certificate [4ad01a2ef1fd4a3b2f1e9c3f4e6a] did not verify against known CAs","file":"github.com/openziti/ziti/controller/model/authenticator_manager.go:166","func":"github.com/openziti/ziti/controller/model.(*AuthenticatorManager).Create","level":"error","msg":"could not create authenticator","time":"2026-11-22T20:04:17.355Z"}'
        - '{"file":"github.com/openziti/ziti/controller/model/authenticator_manager.go:166","func":"github.com/openziti/ziti/controller/model.(*AuthenticatorManager).Create","level":"error","msg":"error verifying client certificate [4ad01a2ef1fd4a3b2f1e9c3f4e6a] did not verify against known CAs","time":"2026-11-22T20:04:17.355Z"}'
      other:
        - '{"file":"github.com/openziti/ziti/controller/model/auth_module_cert.go:170","func":"github.com/openziti/ziti/controller/model.(*AuthModuleCert).Process","level":"error","msg":"no client certificates found","time":"2026-11-22T20:04:17.355Z"}'

  - id: peer-cert-unknown-authority
    title: "A controller does not trust the CA of a peer's certificate"
    category: certificates
    severity: critical
    when:
      - {error: {regex: 'error dialing peer .*x509: certificate signed by unknown authority'}, hint: certificate signed by unknown authority}
      - {msg: {regex: 'unable to dial .*x509: certificate signed by unknown authority'}, hint: certificate signed by unknown authority}
    effect: unreachable
    capture:
      peer: {shared: peer}
      address: {shared: address}
      why: {text: certificate}
    meaning: "The certificate that the peer shows does not lead to a root in the CA bundle of the controller that dials."
    causes:
      - 'the peer has a certificate of another PKI - its issuer is no root in `identity.ca` of this node'
      - >-
        the chain file lacks the intermediate - `openssl s_client -alpn ziti-ctrl -showcerts` shows only the certificate
        itself
      - 'the root was replaced on some nodes only - the CA bundles differ'
    remedy: 'Give the peer the whole chain of a certificate from the common root. To replace a root, add the new one to every CA bundle and restart before any certificate is issued from it.'
    samples:
      match:
        - '{"error":"error dialing peer tls:127.0.1.3:6262: tls: failed to verify certificate: x509: certificate signed by unknown authority","level":"error","msg":"failed to heartbeat to","peer":"tls:127.0.3.3:6262","time":"2026-11-22T19:32:15.525Z"}'
        - '{"level":"error","msg":"agent error performing cluster.add-peer: (unable to dial tls:127.0.1.3:6262: tls: failed to verify certificate: x509: certificate signed by unknown authority)","operation":"cluster.add-peer","time":"2026-11-22T19:32:15.525Z"}'
      other:
        - '{"error":"tls: failed to verify certificate: x509: certificate signed by unknown authority","level":"error","msg":"unable to connect controller","time":"2026-11-22T19:32:15.525Z"}'
        - '{"error":"error dialing peer tls:127.0.1.3:6262: tls: failed to verify certificate: x509: certificate has expired or is not yet valid: current time 2026-11-22T19:38:01Z is after 2026-11-20T19:37:59Z","level":"error","msg":"failed to heartbeat to","time":"2026-11-22T19:32:15.525Z"}'

  - id: peer-key-wrong
    title: "A peer's key does not belong to its certificate"
    category: certificates
    severity: critical
    when:
      - {error: {regex: 'error dialing peer .*tls: invalid signature by the server certificate'}, hint: invalid signature by the server certificate}
      - {msg: {regex: 'unable to dial .*tls: invalid signature by the server certificate'}, hint: invalid signature by the server certificate}
    effect: unreachable
    capture:
      peer: {shared: peer}
      address: {shared: address}
      why: {text: certificate}
    meaning: >-
      The peer signed the handshake with another key than the one in the certificate that it showed. It starts and runs
      without a message of its own about it.
    causes:
      - 'a renewal replaced only the key or only the certificate - the times of the two files differ'
      - '`server_cert` and `server_key` were not issued together'
    remedy: Put a key and a certificate that were issued together on the peer, and restart it.
    samples:
      match:
        - '{"backoff time":1500000000,"error":"error dialing peer tls:127.0.1.3:6262: tls: invalid signature by the server certificate: ECDSA verification failure","level":"error","msg":"failed to heartbeat to","peer":"tls:127.0.1.3:6262","time":"2026-11-22T19:32:15.525Z"}'
        - '{"level":"error","msg":"agent error performing cluster.add-peer: (unable to dial tls:127.0.1.3:6262: tls: invalid signature by the server certificate: crypto/rsa: verification error)","operation":"cluster.add-peer","time":"2026-11-22T19:32:15.525Z"}'
      other:
        - '{"error":"tls: invalid signature by the server certificate: ECDSA verification failure","level":"error","msg":"unable to connect controller","time":"2026-11-22T19:32:15.525Z"}'
        - '{"level":"error","msg":"tls: invalid signature by the server certificate: ECDSA verification failure","time":"2026-11-22T19:32:15.525Z"}'

  - id: own-key-wrong
    title: "A peer says that this controller's key does not fit its certificate"
    category: certificates
    severity: critical
    when:
      - {error: {regex: 'error dialing peer .*remote error: tls: error decrypting message'}, hint: error decrypting message}
    effect: unreachable
    capture:
      peer: {shared: peer}
      address: {shared: address}
      why: {text: certificate}
    meaning: "The peer could not verify this controller's signature with the certificate that this controller showed."
    causes:
      - 'a renewal replaced only the key or only the certificate - the times of the two files differ'
      - '`cert` and `key` in the identity section were not issued together'
    remedy: Put a key and a certificate that were issued together on this node, and restart it.
    samples:
      match:
        - '{"address":"tls:127.0.1.1:6262","error":"error dialing peer tls:127.0.1.1:6262: remote error: tls: error decrypting message","level":"error","msg":"unable to get or connect raft peer channel","time":"2026-11-22T19:32:15.525Z"}'
      other:
        - '{"_context":"tls:127.0.1.1:6262","error":"remote error: tls: error decrypting message","level":"warning","msg":"error initiating channel with hello","time":"2026-11-22T19:32:15.525Z"}'

  - id: peer-cert-wrong-name
    title: "A peer's certificate does not cover the dialled address"
    category: certificates
    severity: error
    when:
      - {error: {regex: 'error dialing peer .*x509: certificate is valid for '}, hint: error dialing peer}
      - {error: {regex: 'error dialing peer .*x509: certificate is not valid for any names'}, hint: error dialing peer}
      - {error: {regex: 'error dialing peer .*x509: cannot validate certificate for '}, hint: error dialing peer}
      - {msg: {regex: 'unable to dial .*x509: (certificate is (valid|not valid) for|cannot validate certificate for) '}, hint: unable to dial tls}
      - {msg: identity is not valid for provided host}
      - {error: identity is not valid for provided host}
    effect: unreachable
    capture:
      peer: {shared: peer}
      address: {shared: address}
      why: {text: certificate}
      names: [{field: error, regex: 'is valid for (.+?), not '}, {field: msg, regex: 'is valid for: \[([^\]]*)\]'}]
      host: [{field: error, regex: 'valid for .+?, not (\S+)'}, {field: msg, regex: 'provided host: \[([^\]]*)\]'}]
    meaning: "The host in the advertised address is not among the certificate's subject alternative names. Releases from 1.4 on check their own address at start and stop there."
    causes:
      - 'the advertised host or address changed, and the certificate did not - the names in the text are the old ones'
      - the certificate was issued for a name, and the advertised address is an IP, or the reverse
      - 'the name leads to another host - the names in the text are those of another node'
    remedy: 'Issue the certificate with the advertised host among its alternative names, or advertise a host that it has.'
    samples:
      match:
        - '{"error":"error dialing peer tls:127.0.1.3:6262: tls: failed to verify certificate: x509: certificate is valid for 192.0.2.10, not 127.0.3.3","level":"error","msg":"failed to appendEntries to","peer":{"Suffrage":0,"ID":"ctrl3","Address":"tls:127.0.1.3:6262"},"time":"2026-11-22T19:32:15.525Z"}'
        - '{"error":"error dialing peer tls:127.0.1.3:6262: tls: failed to verify certificate: x509: certificate is not valid for any names, but wanted to match ctrl3.example","level":"error","msg":"failed to appendEntries to","peer":{"Suffrage":0,"ID":"ctrl3","Address":"tls:127.0.1.3:6262"},"time":"2026-11-22T19:32:15.525Z"}'
        - '{"error":"error dialing peer tls:127.0.1.3:6262: tls: failed to verify certificate: x509: cannot validate certificate for 127.0.3.3 because it doesn''t contain any IP SANs","level":"error","msg":"failed to appendEntries to","peer":{"Suffrage":0,"ID":"ctrl3","Address":"tls:127.0.1.3:6262"},"time":"2026-11-22T19:32:15.525Z"}'
        - '{"level":"error","msg":"agent error performing cluster.add-peer: (unable to dial tls:127.0.1.3:6262: tls: failed to verify certificate: x509: certificate is valid for 192.0.2.10, not 127.0.3.3)","operation":"cluster.add-peer","time":"2026-11-22T19:32:15.525Z"}'
        - '{"level":"error","msg":"agent error performing cluster.add-peer: (unable to dial tls:127.0.1.3:6262: tls: failed to verify certificate: x509: certificate is not valid for names, but wanted to match ctrl3.example)","operation":"cluster.add-peer","time":"2026-11-22T19:32:15.525Z"}'
        - '{"level":"error","msg":"agent error performing cluster.add-peer: (unable to dial tls:127.0.1.3:6262: tls: failed to verify certificate: x509: cannot validate certificate for 127.0.3.3 because it doesn''t contain any IP SANs)","operation":"cluster.add-peer","time":"2026-11-22T19:32:15.525Z"}'
        - '{"level":"fatal","msg":"provided value for ctrl/options/advertiseAddress is invalid (identity is not valid for provided host: [127.0.2.3], is valid for: [192.0.2.10])","time":"2026-11-22T19:32:15.525Z"}'
        - '{"error":"identity is not valid for provided host: [127.0.2.3], is valid for: [192.0.2.10]","level":"error","msg":"error starting ziti-controller","time":"2026-11-22T19:32:15.525Z"}'
      other:
        - '{"error":"error dialing peer tls:127.0.3.3:6262: dial tcp 127.0.3.3:6262: connect: connection refused","level":"error","msg":"failed to appendEntries to","time":"2026-11-22T19:32:15.525Z"}'

  - id: peer-no-certificate
    title: A member without a known certificate was left out of the table
    category: membership
    severity: warning
    versions: ">=1.2.1"
    when:
      - {msg: {suffix: " has no certificate"}, func: ControllerManager, hint: " has no certificate"}
    normal: >-
      The leader knows a member's certificate only while it is connected. A member that is down, or one that is just
      being asked for its id, has none yet; its entry is written when it connects.
    meaning: >-
      The leader wanted to write the member into the table of controllers but does not have its certificate. It does not
      mean that the member's certificate is missing or wrong.
    causes:
      - "The member is not connected, for example right after a failover: the old leader is named."
      - "A node is being added: one line for the short connection that asks for its id."
    remedy: Nothing; it is entered when it connects. If it never does, look at the lines about connections to that peer.
    samples:
      match:
        - '{"file":"github.com/openziti/ziti/controller/model/controller_manager.go:237","func":"github.com/openziti/ziti/controller/model.(*ControllerManager).UpdateControllerState","level":"error","msg":"peer ctrl1 has no certificate","time":"2026-11-22T20:00:49.022Z"}'
      other:
        - '{"error":"root TLS JWT signer has no certificates","file":"github.com/openziti/ziti/v2/controller/model/controller_manager.go:115","func":"github.com/openziti/ziti/v2/controller/model.(*ControllerManager).Read","level":"error","msg":"root TLS JWT signer has no certificates","time":"2026-11-22T20:00:49.022Z"}'
        - '{"file":"github.com/openziti/ziti/v2/router/state/cert_origin.go:108","func":"github.com/openziti/ziti/v2/router/state.init","level":"warning","msg":"ctrl channel has no certificates","time":"2026-11-22T20:00:49.022Z"}'

diagnoses:
  - id: certificate-wrong-ca
    title: A controller's certificate comes from a CA that the others do not trust
    kind: fault
    severity: critical
    summary: "{node} does not trust the CA behind the certificate at {refusal.address}."
    cause: >-
      The certificate does not lead to a root in the other controllers' CA bundle: it comes from another PKI, or an
      intermediate is missing in the chain file. The other side only sees 'bad certificate'.
    remedy:
      - {do: "See which certificates are in the file, and who issued them.", command: 'sudo cat "${CERT:?the file of identity.server_cert}" | openssl crl2pkcs7 -nocrl | openssl pkcs7 -print_certs -noout', machine: "{odd,refusal.address.name,refusal.address|the controller that is refused}"}
      - {do: "If the intermediate CA is missing, name the file with the whole chain in identity.cert and in identity.server_cert, and restart that controller.", command: "sudo systemctl restart ziti-controller", machine: "{odd,refusal.address.name,refusal.address|the controller that is refused}", danger: "One controller at a time; its routers and clients use another member, or wait", takes: stop, member: "{odd,refusal.address.name,refusal.address}"}
      - {do: "If it comes from another CA, issue it again with the cluster's CA. This tells the steps.", command: "zlog rules show recipe-controller-certificate"}
      - {do: "Only if the cluster's root was replaced on purpose: add the new root to identity.ca of every controller first, and restart them, one after the other: they read it only when they start.", machine: "each controller's host", danger: "Add it, and do not remove the old one yet: routers and clients still use it", takes: stop, member: "{.another}"}
    confirm:
      - {command: 'sudo openssl verify -CAfile "${CA:?the file of identity.ca}" -untrusted "${CERT:?the file of identity.server_cert}" "$CERT"', expect: "unable to get local issuer certificate"}
    rivals:
      - {cause: "An expired certificate", tell: "the text would name two times"}
      - {cause: "A client's first login", tell: "it is one 'bad certificate' from an address that is no controller's"}
    references: ["https://netfoundry.io/docs/openziti/reference/ha/bootstrapping/certificates"]
    explains: [not-initialized]
    hides: [join-unreachable]
    shows: [cert-unknown-authority, cert-bad-remote, peer-cert-unknown-authority, cluster-peer-not-connected, incoming-conn-error]
    when:
      # two that refuse each other look alike: the odd one out refuses several, or is refused by several
      - name: it refuses several
        confidence: certain
        blame: [odd]
        summary: >-
          {odd} does not trust the certificates of the other controllers, and they do not trust its certificate: they come
          from different CAs.
        steps:
          - {see: peer-cert-unknown-authority, at: odd, as: refusal, where: {address: "!"}}
          - {see: peer-cert-unknown-authority, at: odd, where: {address: "!$refusal.address"}, during: refusal}
      - name: several refuse it
        confidence: certain
        blame: [refusal.address]
        steps:
          - {see: peer-cert-unknown-authority, at: node, as: refusal, where: {address: "!"}}
          - {see: peer-cert-unknown-authority, at: other, not-at: [node], where: {address: $refusal.address}, during: refusal}
      - name: one refuses it
        confidence: certain
        blame: [refusal.address]
        steps:
          - {see: peer-cert-unknown-authority, at: node, as: refusal}
          - {absent: peer-cert-unknown-authority, at: node, where: {address: "!$refusal.address"}, during: refusal}
          - {absent: peer-cert-unknown-authority, not-at: [node], where: {address: "!$node.address"}, during: refusal}
      - {name: seen by a controller that it dials, confidence: likely, blame: [refusal.peer], summary: "A controller dials {node} with a certificate from a CA that {node} does not trust.", steps: [{see: mesh-no-certs-matched, at: node, as: refusal}]} # no line says who dials

  - id: certificate-hostname-mismatch
    title: A controller's certificate does not cover its address
    kind: fault
    severity: error
    summary: "The certificate is valid for {refusal.names}, not for {refusal.host}, which the controller advertises."
    cause: "The host in the advertised address is not among the certificate's subject alternative names. Older releases start and are refused by their peers; later ones stop at once."
    remedy:
      - {do: "See for which names the certificate is valid.", command: 'sudo openssl x509 -noout -ext subjectAltName -in "${CERT:?the file of identity.server_cert}"', machine: "{refusal.address.name,refusal.address,node|the controller that is refused}"}
      - {do: "If {refusal.host} is wrong, correct ctrl.options.advertiseAddress, and restart the controller.", command: "sudo systemctl restart ziti-controller", machine: "{refusal.address.name,refusal.address,node|the controller that is refused}", danger: "A member that gets another address has to be added again with it", takes: stop, member: "{refusal.address.name,refusal.address,node}"}
      - {do: "If it is right, issue the certificate again, with {refusal.host} and all names that it had. This tells the steps.", command: "zlog rules show recipe-controller-certificate"}
    confirm:
      - {command: 'sudo openssl x509 -noout -ext subjectAltName -in "${CERT:?the file of identity.server_cert}"', expect: "the advertised host is missing"}
    rivals:
      - {cause: "A certificate of another node", tell: "the names in it would be the other node's"}
    references: ["https://netfoundry.io/docs/openziti/reference/ha/bootstrapping/certificates", "https://netfoundry.io/docs/openziti/reference/ha/bootstrapping/configuration"]
    explains: [quorum-loss]
    hides: [controller-panic, restart-loop, join-unreachable]
    shows: [cert-name-mismatch, cert-bad-remote, cluster-peer-not-connected, peer-conn-refused]
    when:
      - {confidence: certain, blame: [refusal.address], steps: [{see: peer-cert-wrong-name, at: node, as: refusal}]}
