version: 1

signatures:
  - id: cert-name-mismatch
    title: The certificate does not cover the dialled address
    category: certificates
    severity: error
    when:
      - {error: certificate is valid for}
      - {error: cannot validate certificate for}
      - {error: certificate is not valid for any names}
      - {msg: "x509: certificate is valid for"}
    meaning: >-
      The certificate of the other side is trusted, but the name or IP that was dialled is not among its subject
      alternative names. Between controllers the dialled address is the member's advertise address.
    causes:
      - the advertise address was changed, or an IP is used where the certificate has names - the text lists both
      - the certificate was issued without `--dns` or `--ip` - `doesn't contain any IP SANs` or `not valid for any names`
      - the address leads to another host - the names in the text are those of some other server
    remedy: >-
      Show the names with `openssl x509 -noout -ext subjectAltName -in <server cert>`. Issue the certificate again with
      `ziti pki create server ... --dns <name> --ip <ip>`, or put the advertise address back to a covered name.
    references: ["https://netfoundry.io/docs/openziti/reference/ha/bootstrapping/certificates"]
    samples:
      match:
        - '{"error":"error dialing peer tls:127.0.3.3:6262: tls: failed to verify certificate: x509: certificate is valid for 192.0.2.10, not 127.0.3.3","file":"github.com/hashicorp/raft@v1.7.1/replication.go","func":"github.com/hashicorp/raft.(*Raft).replicateTo","level":"error","msg":"failed to appendEntries to","peer":{"Suffrage":0,"ID":"ctrl3","Address":"tls:127.0.3.3:6262"},"time":"2026-11-22T19:48:06.972Z"}'
        - '{"address":"tls:10.0.0.3:6262","error":"error dialing peer tls:10.0.0.3:6262: tls: failed to verify certificate: x509: cannot validate certificate for 10.0.0.3 because it doesn''t contain any IP SANs","file":"github.com/openziti/ziti/controller/raft/mesh/mesh.go:402","func":"github.com/openziti/ziti/controller/raft/mesh.(*impl).Dial","level":"error","msg":"unable to get or connect raft peer channel","time":"2026-11-22T19:46:39.501Z"}'
        - '{"address":"tls:ctrl3.example.com:6262","error":"error dialing peer tls:ctrl3.example.com:6262: tls: failed to verify certificate: x509: certificate is not valid for any names, but wanted to match ctrl3.example.com","file":"github.com/openziti/ziti/v2/controller/raft/mesh/mesh.go:460","func":"github.com/openziti/ziti/v2/controller/raft/mesh.(*impl).Dial","level":"error","msg":"unable to get or connect raft peer channel","time":"2026-11-22T19:46:39.501Z"}'
        - '{"_context":"ch{agent}-\u003eu{existing}-\u003ei{wRgZ}","file":"github.com/openziti/ziti/common/handler_common/common.go:34","func":"github.com/openziti/ziti/common/handler_common.SendOpResult","level":"error","msg":"agent error performing cluster.add-peer: (unable to dial tls:127.0.3.3:6262: tls: failed to verify certificate: x509: certificate is valid for 192.0.2.10, not 127.0.3.3)","operation":"cluster.add-peer","time":"2026-11-22T20:03:11.901Z"}'
      other:
        - '{"file":"github.com/openziti/ziti/controller/config/config.go:588","func":"github.com/openziti/ziti/controller/config.LoadConfig","level":"fatal","msg":"provided value for ctrl/options/advertiseAddress is invalid (identity is not valid for provided host: [127.0.2.3]. is valid for: [192.0.2.10, ctrl3.example.com])","time":"2026-11-22T20:04:17.355Z"}'

  - id: tls-decrypt-error
    title: The other side says that our key does not fit our certificate
    category: certificates
    severity: error
    when:
      - {error: "remote error: tls: error decrypting message"}
      - {msg: "remote error: tls: error decrypting message"}
    meaning: >-
      The other side could not verify the signature that this process made with its private key. The text is about
      decryption, but in nearly all cases the certificate and the key of this process do not belong together.
    causes:
      - "`identity.cert` was issued for another key than `identity.key` - client connections of this node fail everywhere"
      - "`identity.server_cert` needs `identity.server_key` - only connections to this node's listeners fail"
    remedy: >-
      Compare `openssl x509 -noout -pubkey -in <cert>` with `openssl pkey -pubout -in <key>`; they must be equal. Give
      each certificate its own key (`cert` and `key`, `server_cert` and `server_key`), or issue it again for the key
      that is there (`ziti pki create client --key-file <name>`). Restart.
    references: ["https://netfoundry.io/docs/openziti/reference/ha/bootstrapping/certificates"]
    samples:
      match:
        - '{"address":"tls:127.0.2.3:6262","error":"error dialing peer tls:127.0.2.3:6262: remote error: tls: error decrypting message","file":"github.com/openziti/ziti/controller/raft/mesh/mesh.go:402","func":"github.com/openziti/ziti/controller/raft/mesh.(*impl).Dial","level":"error","msg":"unable to get or connect raft peer channel","time":"2026-11-22T19:46:39.501Z"}'
        - '{"file":"github.com/openziti/xweb/v2@v2.3.4/server.go:180","func":"github.com/openziti/xweb/v2.(*Server).Write","level":"warning","msg":"http: TLS handshake error from 127.0.0.1:58894: remote error: tls: error decrypting message","time":"2026-11-22T19:46:08.011Z"}'
      other:
        - '{"_context":"tls:127.0.1.3:6262","error":"remote error: tls: bad certificate","file":"github.com/openziti/transport/v2@v2.0.146/tls/listener.go:257","func":"github.com/openziti/transport/v2/tls.(*sharedListener).processConn","level":"error","msg":"handshake failed","remote":"127.0.0.1:39074","time":"2026-11-22T19:38:01.356Z"}'

  - id: tls-invalid-client-signature
    title: The client's key does not fit its certificate
    category: certificates
    severity: error
    when:
      - {error: invalid signature by the client certificate}
      - {msg: invalid signature by the client certificate}
    meaning: >-
      A client or peer that connected here could not prove that it has the key of the certificate it showed. The error is
      in the identity files of the other side, which logs `error decrypting message`.
    causes:
      - certificate and key of the dialling side do not belong together - all servers refuse it
    remedy: >-
      Find the host in `remote` and compare the public keys of its `identity.cert` and `identity.key` there.
    references: ["https://netfoundry.io/docs/openziti/reference/ha/bootstrapping/certificates"]
    samples:
      match:
        - '{"_context":"tls:127.0.2.1:6262","error":"tls: invalid signature by the client certificate: ECDSA verification failure","file":"github.com/openziti/transport/v2@v2.0.188/tls/listener.go:260","func":"github.com/openziti/transport/v2/tls.(*sharedListener).processConn","level":"error","msg":"handshake failed","remote":"127.0.0.1:55858","time":"2026-11-22T20:07:17.344Z"}'
        - '{"file":"github.com/openziti/xweb/v2@v2.3.4/server.go:180","func":"github.com/openziti/xweb/v2.(*Server).Write","level":"warning","msg":"http: TLS handshake error from 127.0.0.1:58894: tls: invalid signature by the client certificate: ECDSA verification failure","time":"2026-11-22T19:46:08.011Z"}'
      other:
        - '{"_context":"tls:127.0.1.1:6262","error":"tls: client didn''t provide a certificate","file":"github.com/openziti/transport/v2@v2.0.146/tls/listener.go:257","func":"github.com/openziti/transport/v2/tls.(*sharedListener).processConn","level":"error","msg":"handshake failed","remote":"127.0.0.1:57856","time":"2026-11-22T19:45:08.696Z"}'

  - id: tls-handshake-failed
    title: Incoming TLS handshake failed
    category: certificates
    severity: warning
    when:
      - msg: {is: handshake failed}
      - {msg: "http: TLS handshake error from"}
    normal: >-
      Port scans, health checks, clients that give up, and the first login of a client without the CA all leave such
      lines. The listener itself is not affected.
    meaning: >-
      Someone connected to one of this node's TLS ports and the handshake did not complete. `remote` is the client,
      `_context` the port, and `error` the reason.
    causes:
      - "`EOF` or `connection reset by peer` - the client closed the connection: a TCP health check or a scan"
      - "`first record does not look like a TLS handshake` - the client uses plain HTTP or another protocol"
      - "`bad certificate` - the client refused this node's certificate"
      - "`client didn't provide a certificate` - a client without identity on the control port"
      - "`unknown authority` or `expired` - this node refused the client's certificate"
      - many at once with `broken pipe` - this process was frozen, and its clients gave up
    remedy: Sort the lines by `remote`. Act only if it is a controller, a router or a client that you know, or if it repeats.
    samples:
      match:
        - '{"_context":"tls:127.0.1.1:6262","error":"EOF","file":"github.com/openziti/transport/v2@v2.0.146/tls/listener.go:257","func":"github.com/openziti/transport/v2/tls.(*sharedListener).processConn","level":"error","msg":"handshake failed","remote":"127.0.0.1:57840","time":"2026-11-22T19:45:08.694Z"}'
        - '[71624.666]   ERROR transport/v2/tls.(*sharedListener).processConn [tls:127.0.3.1:1280]: {remote=[127.0.0.1:33588] error=[remote error: tls: bad certificate]} handshake failed'
        - '{"file":"github.com/openziti/xweb/v2@v2.3.4/server.go:180","func":"github.com/openziti/xweb/v2.(*Server).Write","level":"warning","msg":"http: TLS handshake error from 127.0.0.1:58894: EOF","time":"2026-11-22T19:46:08.011Z"}'
      other:
        - '{"error":"websocket handshake failed","file":"github.com/openziti/channel/v4@v4.2.28/impl.go:329","func":"github.com/openziti/channel/v4.(*channelImpl).rxer","level":"error","msg":"unable to upgrade: websocket handshake failed","time":"2026-11-22T19:46:08.011Z"}'

  - id: tls-not-tls
    title: Plain text on a TLS port
    category: certificates
    severity: info
    when:
      - {error: first record does not look like a TLS handshake}
      - {msg: first record does not look like a TLS handshake}
    normal: A client or a health check uses another protocol than TLS on this port. It is refused, and nothing else happens.
    meaning: >-
      The first bytes on the connection were not a TLS handshake: usually HTTP, or the PROXY header of a load balancer.
    causes:
      - health check or browser with http instead of https - one fixed `remote`, at fixed intervals
      - load balancer with PROXY protocol - every connection through it fails
      - port scan - changing remotes
    remedy: Let the client use https, or switch off the PROXY protocol for this port.
    samples:
      match:
        - '{"_context":"tls:127.0.1.1:1280","error":"tls: first record does not look like a TLS handshake","file":"github.com/openziti/transport/v2@v2.0.146/tls/listener.go:257","func":"github.com/openziti/transport/v2/tls.(*sharedListener).processConn","level":"error","msg":"handshake failed","remote":"127.0.0.1:56638","time":"2026-11-22T19:45:08.693Z"}'
        - '{"file":"github.com/openziti/xweb/v2@v2.3.4/server.go:180","func":"github.com/openziti/xweb/v2.(*Server).Write","level":"warning","msg":"http: TLS handshake error from 127.0.0.1:58894: tls: first record does not look like a TLS handshake","time":"2026-11-22T19:46:08.011Z"}'
      other:
        - '{"_context":"tls:127.0.1.1:6262","error":"EOF","file":"github.com/openziti/transport/v2@v2.0.146/tls/listener.go:257","func":"github.com/openziti/transport/v2/tls.(*sharedListener).processConn","level":"error","msg":"handshake failed","remote":"127.0.0.1:57840","time":"2026-11-22T19:45:08.694Z"}'

  - id: alpn-no-handler
    title: Protocol not served on this port
    category: certificates
    severity: warning
    when:
      - {error: not handler for requested protocols}
      - {msg: not handler for requested protocols}
    harmless:
      - {lasts: 10m}
      - {when: {text: 'protocols [h2'}}
    meaning: >-
      A client asked in its TLS handshake for a protocol that no listener on this port offers; the list at the end of the
      text is what it asked for. `ziti-ctrl` is the control channel of routers and peers; `h2` and `http/1.1` are API
      clients.
    causes:
      - a router or peer uses the port of the web APIs - the list has `ziti-ctrl`
      - an API client uses the control port - the list has `h2` or `http/1.1`
      - two listeners share one port and one of them did not start - it worked before the last restart
    remedy: >-
      Compare `ctrl.listener` and `web[].bindPoints` of this controller with the address that the client uses.
    references: ["https://netfoundry.io/docs/openziti/reference/ha/bootstrapping/certificates"]
    samples:
      match:
        - '{"_context":"tls:127.0.2.1:1280","error":"not handler for requested protocols [ziti-ctrl]","file":"github.com/openziti/transport/v2@v2.0.188/tls/listener.go:260","func":"github.com/openziti/transport/v2/tls.(*sharedListener).processConn","level":"error","msg":"handshake failed","remote":"127.0.0.1:55858","time":"2026-11-22T20:07:17.344Z"}'
        - '{"file":"github.com/openziti/xweb/v2@v2.3.4/server.go:180","func":"github.com/openziti/xweb/v2.(*Server).Write","level":"warning","msg":"http: TLS handshake error from 127.0.0.1:58894: not handler for requested protocols [ziti-ctrl]","time":"2026-11-22T19:46:08.011Z"}'
      other:
        - '{"_context":"tls:127.0.1.1:1280","error":"tls: first record does not look like a TLS handshake","file":"github.com/openziti/transport/v2@v2.0.146/tls/listener.go:257","func":"github.com/openziti/transport/v2/tls.(*sharedListener).processConn","level":"error","msg":"handshake failed","remote":"127.0.0.1:56638","time":"2026-11-22T19:45:08.693Z"}'

diagnoses:
  - id: certificate-refused-by-many
    title: Clients refuse this node's certificate
    program: any
    kind: fault
    severity: error
    summary: "Again and again somebody connects to {node}, sees its certificate and hangs up."
    cause: >-
      The certificate has expired, comes from another CA than before, or lacks the name that the clients use. They do not say
      which; their own logs do.
    remedy:
      - {do: "See for which names and until when the certificate is valid, and who issued it.", command: 'openssl s_client -connect "localhost:${PORT:?the port that the clients use}" -showcerts </dev/null 2>/dev/null | openssl x509 -noout -subject -issuer -dates -ext subjectAltName', machine: "{node}"}
      - {do: "If it has expired or lacks the name, issue a new one with the same CA and key, and restart the program.", machine: "{node}", danger: "Keep the old files. With another CA every router and client would have to be enrolled again"}
      - {do: "If it is in order, read the log of one of those who refuse it: `remote` has its address."}
    confirm: [{command: "ziti edge login", expect: "a text with x509 in it"}]
    rivals:
      - {cause: "People who log in for the first time, browsers and scanners", tell: "a few lines an hour, from addresses that do not come back"}
    references: ["https://netfoundry.io/docs/openziti/reference/ha/bootstrapping/certificates"]
    shows: [cert-bad-remote, tls-handshake-failed, incoming-conn-error]
    when:
      - confidence: likely
        steps:
          - {see: cert-bad-remote, at: node, as: one, times: 20, in: 10m}
          - {see: cert-bad-remote, at: node, where: {host: "!$one.host"}} # not only one, which may be of another network
          - {absent: [cert-unknown-authority, cert-expired, cert-name-mismatch, peer-cert-unknown-authority, cert-remote-expired]}
