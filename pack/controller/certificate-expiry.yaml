version: 1

signatures:
  - id: cert-expired
    title: Certificate expired or not yet valid
    category: certificates
    severity: critical
    when:
      - {error: certificate has expired or is not yet valid}
      - {msg: certificate has expired or is not yet valid}
    meaning: >-
      A certificate was checked outside its validity. The end of the text says how: `is after` means expired, `is before`
      means not yet valid. Open connections are not cut, so members and routers drop off one by one as they reconnect.
      Between controllers the side that dials checks the other's server certificate; the affected node can often still
      dial out.
    causes:
      - "expired certificate or intermediate - `current time ... is after ...`, and it does not end by itself"
      - new certificate or a clock that is behind - `is before`; compare the clock of this host with the others
      - "a router's own certificate - the line comes from the router's connection: `connection handler error for`"
    remedy: >-
      Find whose certificate it is: the address that was dialled, or the remote of the refused connection. Check
      certificate and intermediate with `openssl x509 -noout -subject -dates -in <file>` and the clocks with
      `timedatectl`. Issue a new one with `ziti pki create server` or `ziti pki create client` and `--spiffe-id
      controller/<id>` for a controller; re-enroll a router. Restart the process, so that it uses the new file.
    references: ["https://netfoundry.io/docs/openziti/reference/ha/bootstrapping/certificates"]
    samples:
      match:
        - '{"error":"error dialing peer tls:127.0.1.3:6262: tls: failed to verify certificate: x509: certificate has expired or is not yet valid: current time 2026-11-22T19:38:01Z is after 2026-11-20T19:37:59Z","file":"github.com/hashicorp/raft@v1.7.1/replication.go","func":"github.com/hashicorp/raft.(*Raft).replicateTo","level":"error","msg":"failed to appendEntries to","peer":{"Suffrage":0,"ID":"ctrl3","Address":"tls:127.0.1.3:6262"},"time":"2026-11-22T19:38:01.401Z"}'
        - '{"backoff time":500000000,"error":"error dialing peer tls:127.0.1.3:6262: tls: failed to verify certificate: x509: certificate has expired or is not yet valid: current time 2026-11-22T20:09:12Z is before 2026-11-23T01:09:09Z","file":"github.com/hashicorp/raft@v1.7.1/replication.go","func":"github.com/hashicorp/raft.(*Raft).heartbeat","level":"error","msg":"failed to heartbeat to","peer":"tls:127.0.1.3:6262","time":"2026-11-22T20:09:12.202Z"}'
        - '{"_context":"tls:127.0.2.1:6262","file":"github.com/openziti/channel/v4@v4.2.28/classic_listener.go:213","func":"github.com/openziti/channel/v4.(*classicListener).acceptConnection.func1","level":"error","msg":"connection handler error for [tls:127.0.0.1:52034] (x509: certificate has expired or is not yet valid: current time 2026-11-22T20:02:53Z is after 2026-11-17T20:02:53Z)","time":"2026-11-22T20:02:53.476Z"}'
      other:
        - '{"error":"could not determine enrollent extension wait time: client certificate has expired","file":"github.com/openziti/ziti/router/state/certchecker.go:82","func":"github.com/openziti/ziti/router/state.NewCertExpirationChecker.func1","level":"error","msg":"error while running certchecker","time":"2026-11-22T20:02:53.424Z"}'
        - '{"error":"error dialing peer tls:127.0.3.3:6262: tls: failed to verify certificate: x509: certificate is valid for 192.0.2.10, not 127.0.3.3","file":"github.com/hashicorp/raft@v1.7.1/replication.go","func":"github.com/hashicorp/raft.(*Raft).replicateTo","level":"error","msg":"failed to appendEntries to","peer":{"Suffrage":0,"ID":"ctrl3","Address":"tls:127.0.3.3:6262"},"time":"2026-11-22T19:48:06.972Z"}'

  - id: cert-remote-expired
    title: The other side says that our certificate has expired
    category: certificates
    severity: critical
    when:
      - {error: "remote error: tls: expired certificate"}
      - {msg: "remote error: tls: expired certificate"}
    meaning: >-
      The other side of a connection told this process that its certificate is not valid at this time. If this process
      dialled, that is its client certificate. If the line is about an incoming connection (`handshake failed`, with
      `remote`), it is the server certificate of that port, and a client that is not written in Go said so. The same
      message comes if the clock of the other side is wrong.
    causes:
      - "this node's client certificate (`identity.cert`) expired - its own dials fail, at several servers"
      - >-
        the server certificate of a port (`identity.server_cert`, or the `identity` of a web section) expired - the port
        is in `_context`, and many clients say so
      - "the clock of the other side is wrong - only that one says so"
    remedy: >-
      Check `openssl x509 -noout -dates -in <file>` for `identity.cert` and `identity.server_cert` on this host and
      `timedatectl` on both. Issue a new certificate with `ziti pki create client` or `ziti pki create server` (a
      router: re-enroll it) and restart.
    samples:
      match:
        - '{"address":"tls:127.0.2.3:6262","error":"error dialing peer tls:127.0.2.3:6262: remote error: tls: expired certificate","file":"github.com/openziti/ziti/controller/raft/mesh/mesh.go:402","func":"github.com/openziti/ziti/controller/raft/mesh.(*impl).Dial","level":"error","msg":"unable to get or connect raft peer channel","time":"2026-11-22T19:46:39.501Z"}'
        - '{"file":"github.com/openziti/xweb/v2@v2.3.4/server.go:180","func":"github.com/openziti/xweb/v2.(*Server).Write","level":"warning","msg":"http: TLS handshake error from 127.0.0.1:58894: remote error: tls: expired certificate","time":"2026-11-22T19:46:08.011Z"}'
      other:
        - '{"_context":"tls:127.0.1.3:6262","error":"remote error: tls: bad certificate","file":"github.com/openziti/transport/v2@v2.0.146/tls/listener.go:257","func":"github.com/openziti/transport/v2/tls.(*sharedListener).processConn","level":"error","msg":"handshake failed","remote":"127.0.0.1:39074","time":"2026-11-22T19:38:01.356Z"}'

  - id: peer-cert-expired
    title: "A controller refuses a peer whose certificate has expired"
    category: certificates
    severity: critical
    when:
      - {error: {regex: 'error dialing peer .*x509: certificate has expired or is not yet valid'}, hint: certificate has expired or is not yet valid}
      - {error: {regex: 'unable to validate peer connection.*x509: certificate has expired or is not yet valid'}, hint: certificate has expired or is not yet valid}
      - {msg: {regex: 'unable to dial .*x509: certificate has expired or is not yet valid'}, hint: certificate has expired or is not yet valid}
    effect: unreachable
    capture:
      peer: {shared: peer}
      address: {shared: address}
      why: {text: certificate}
      until: [{field: error, regex: 'is after (\S+?)\)*$'}, {field: msg, regex: 'is after (\S+?)\)*$'}]
      until-start: [{field: error, regex: 'is before (\S+?)\)*$'}, {field: msg, regex: 'is before (\S+?)\)*$'}]
    meaning: >-
      The controller that dials checks the certificate of the one it dials. From 2.0 on the one that is dialled checks,
      too, so such a controller stays out. Go has one text for expired and for not yet valid; the words after it say
      which.
    causes:
      - 'the certificate was not renewed in time - `openssl x509 -noout -enddate` shows a date in the past'
      - 'it was renewed on disk, and the process still shows the old one - it started before the renewal'
      - 'this node''s clock is wrong - the current time in the text differs from the peers'' log times'
    remedy: 'Renew the peer''s certificate from the same CA and restart that peer; if the times in the text are wrong, set this node''s clock first.'
    samples:
      match:
        - '{"error":"error dialing peer tls:127.0.1.3:6262: tls: failed to verify certificate: x509: certificate has expired or is not yet valid: current time 2026-11-22T19:38:01Z is after 2026-11-20T19:37:59Z","file":"github.com/hashicorp/raft@v1.7.1/replication.go","level":"error","msg":"failed to appendEntries to","peer":{"Suffrage":0,"ID":"ctrl3","Address":"tls:127.0.1.3:6262"},"time":"2026-11-22T19:32:15.525Z"}'
        - '{"level":"error","msg":"agent error performing cluster.add-peer: (unable to dial tls:127.0.1.3:6262: tls: failed to verify certificate: x509: certificate has expired or is not yet valid: current time 2026-11-22T19:38:01Z is after 2026-11-20T19:37:59Z)","operation":"cluster.add-peer","time":"2026-11-22T19:32:15.525Z"}'
        - '{"error":"unable to validate peer connection: leaf certificate not trusted: x509: certificate has expired or is not yet valid: current time 2026-11-22T19:38:01Z is after 2026-11-20T19:37:59Z","level":"error","msg":"error handling incoming connection, closing connection","time":"2026-11-22T19:32:15.525Z"}'
      other:
        - '{"error":"unable to validate peer connection: leaf certificate not trusted: x509: certificate signed by unknown authority","level":"error","msg":"error handling incoming connection, closing connection","time":"2026-11-22T19:32:15.525Z"}'
        - '{"error":"error dialing peer tls:127.0.1.3:6262: tls: failed to verify certificate: x509: certificate signed by unknown authority","level":"error","msg":"failed to appendEntries to","peer":{"Suffrage":0,"ID":"ctrl3","Address":"tls:127.0.1.3:6262"},"time":"2026-11-22T19:32:15.525Z"}'
        - '{"level":"error","msg":"connection handler error for [tls:127.0.0.1:36244] (x509: certificate has expired or is not yet valid: current time 2026-11-22T19:38:01Z is after 2026-11-20T19:37:59Z)","time":"2026-11-22T19:32:15.525Z"}'

  - id: dialer-cert-early
    title: "A peer's or router's certificate is not valid yet, and its connection was refused"
    category: certificates
    severity: error
    when:
      - {"msg": {"regex": "connection handler error for .*certificate has expired.* is before "}, "hint": "connection handler error for"}
      - {msg: {is: connection handler error}, error: {regex: 'certificate has expired.* is before '}}
    capture:
      address: [{field: msg, regex: 'error for \[([^\]]+)\]'}, address]
      until-start: [{field: msg, regex: ' is before ([^\s)]+)'}, {field: error, regex: ' is before ([^\s)]+)'}]
    meaning: >-
      The certificate of the router or controller that dialled starts in the future, or this controller's clock is behind.
    causes:
      - 'this node''s clock is behind - the current time in the text is earlier than the peers'' log times'
      - 'the host that issued the certificate was ahead'
    remedy: >-
      Compare `timedatectl` on both hosts; once the clocks agree, wait for the start of the certificate or issue it again.
    samples:
      match:
        - '{"level":"error","msg":"connection handler error for [tls:127.0.0.1:36244] (x509: certificate has expired or is not yet valid: current time 2026-11-22T20:03:01Z is before 2026-11-23T20:02:59Z)","time":"2026-11-22T20:03:01.000Z"}'
        - '{"address":"tls:127.0.0.1:36244","error":"unable to verify dialer, routerId: PY79yLmzs: x509: certificate has expired or is not yet valid: current time 2026-11-22T20:03:01Z is before 2026-11-23T20:02:59Z","level":"ERROR","msg":"connection handler error","time":"2026-11-22T20:03:01.000Z"}'
      other:
        - '{"level":"error","msg":"connection handler error for [tls:127.0.0.1:36244] (x509: certificate has expired or is not yet valid: current time 2026-11-22T20:03:01Z is after 2026-11-20T20:02:59Z)","time":"2026-11-22T20:03:01.000Z"}'

diagnoses:
  - id: certificate-expired
    title: A controller's certificate has expired
    kind: fault
    severity: critical
    summary: "The certificate of the controller at {refusal.address} expired at {refusal.until}; {node} refuses it."
    cause: >-
      A peer checks a controller's certificate when it dials it, from 2.0 on also when it is dialled, and refuses an
      expired one. Open connections go on, so the problem starts with the next restart.
    remedy:
      - {do: "See until when the certificate in the file is valid.", command: 'sudo openssl x509 -noout -subject -dates -in "${CERT:?the file of identity.server_cert}"', machine: "{refusal.address.name,refusal.address|the controller that is refused}"}
      - {do: "If it is valid, restart that controller: it still uses the old one.", command: "sudo systemctl restart ziti-controller", machine: "{refusal.address.name,refusal.address|the controller that is refused}", danger: "Not if it has expired: the controller would not start again; one controller at a time; its routers and clients use another member, or wait", takes: stop, member: "{refusal.address.name,refusal.address}"}
      - {do: "If not, issue it again, as follows."}
      - {recipe: recipe-controller-certificate, with: {node: "{refusal.address.name,refusal.address|the controller that is refused}", id: "{refusal.address.id}"}}
      - {do: "See until when the certificates of the others are valid, before they expire too.", command: 'sudo openssl x509 -noout -subject -dates -in "${CERT:?the file of identity.server_cert}"', machine: "every other controller"}
    prevention: "Check the end dates, and renew early; a running connection gives no warning."
    confirm:
      - {command: "openssl s_client -alpn ziti-ctrl -connect {refusal.address.host|its host}:{refusal.address.port|its port} </dev/null | openssl x509 -noout -dates", expect: "notAfter is in the past"}
    rivals:
      - {cause: "The clock of the refusing node is wrong", tell: "compare the 'current time' in the text with the real time"}
    explains: [quorum-loss, not-initialized]
    hides: [join-unreachable]
    shows: [cert-expired, cert-bad-remote, cert-remote-expired, cluster-peer-not-connected, incoming-conn-error]
    references: ["https://netfoundry.io/docs/openziti/reference/ha/bootstrapping/certificates"]
    when:
      - {confidence: certain, blame: [refusal.address], steps: [{see: peer-cert-expired, at: node, as: refusal, where: {until: "!", address: "!"}}]}
      - name: seen by a controller that it dials, and in its own log
        confidence: certain
        blame: [owner]
        summary: "The certificate of {owner} expired at {refusal.until}; {node}, which it dials, refuses it."
        steps:
          - {see: peer-cert-expired, at: node, as: refusal, where: {until: "!", address: ""}}
          - {see: [cert-remote-expired, cert-bad-remote], at: owner, not-at: [node], within: {of: refusal, from: -2s, to: 2s}}
      - {name: seen by a controller that it dials, confidence: certain, summary: "A controller whose certificate expired at {refusal.until} dials {node}, which refuses it.", steps: [{see: peer-cert-expired, at: node, as: refusal, where: {until: "!", address: ""}}]}

  - id: certificate-not-yet-valid
    title: A controller's certificate is not valid yet
    kind: fault
    severity: critical
    summary: "The certificate of the controller at {refusal.address} is valid only from {refusal.until-start}; {node} refuses it."
    cause: >-
      The certificate starts in the future, or the clock of the node that issued it or of the one that checks it is wrong.
      Go's text is the same as for an expired one; only 'is before' shows the difference.
    remedy:
      - {do: "See whether the clocks are right.", command: "timedatectl", machine: "{node}, and where the certificate was issued"}
      - {do: "Let a wrong clock be set by a time server.", command: "sudo timedatectl set-ntp true", machine: "the host whose clock is wrong", danger: "A large jump of the clock can end logins on this host"}
      - {do: "If the clocks are right, wait until the certificate is valid, or issue it again. This tells the steps.", command: "zlog rules show recipe-controller-certificate"}
    confirm:
      - {command: "openssl s_client -alpn ziti-ctrl -connect {refusal.address.host|its host}:{refusal.address.port|its port} </dev/null | openssl x509 -noout -dates", expect: "notBefore is in the future"}
    rivals:
      - {cause: "An expired certificate", tell: "the text says 'is after', not 'is before'"}
      - {cause: "A wrong clock on the node that checks", tell: "its 'current time' differs from its peers' log times"}
    references: ["https://netfoundry.io/docs/openziti/reference/ha/bootstrapping/certificates"]
    explains: [quorum-loss, clock-skew, not-initialized]
    hides: [join-unreachable]
    shows: [cert-expired, cert-bad-remote]
    when:
      - {confidence: certain, blame: [refusal.address], steps: [{see: peer-cert-expired, at: node, as: refusal, where: {until-start: "!", address: "!"}}]}
      - name: seen by a controller that it dials, and in its own log
        confidence: certain
        blame: [owner]
        summary: "The certificate of {owner} is valid only from {refusal.until-start}; {node}, which it dials, refuses it."
        steps:
          - {see: peer-cert-expired, at: node, as: refusal, where: {until-start: "!", address: ""}}
          - {see: [cert-remote-expired, cert-bad-remote], at: owner, not-at: [node], within: {of: refusal, from: -2s, to: 2s}}
      - {name: seen by a controller that it dials, confidence: certain, summary: "A controller whose certificate is valid only from {refusal.until-start} dials {node}, which refuses it.", steps: [{see: peer-cert-expired, at: node, as: refusal, where: {until-start: "!", address: ""}}]}
      - {name: the certificate of a router, confidence: likely, summary: "{node} refuses {refusal.address}, whose certificate is valid only from {refusal.until-start}.", steps: [{see: dialer-cert-early, at: node, as: refusal, times: 2}, {absent: peer-cert-expired, during: refusal}]}

  - id: clock-skew
    title: The clocks of the controllers differ
    program: any
    kind: fault
    severity: warning
    summary: "The clock of {node} differs by {skew.offset} from its peers' clocks."
    cause: >-
      Events that two nodes wrote at the same moment have times that always differ by the same amount. It is not a time
      zone: those differ by whole quarters of an hour.
    remedy:
      - {do: "See whether a time server sets the clock.", command: "timedatectl", machine: "{node}, and its peers"}
      - {do: "If not, let one set it.", command: "sudo timedatectl set-ntp true", machine: "the host whose clock is wrong", danger: "A large jump of the clock can end logins on this host"}
    confirm: [{command: "timedatectl", expect: "System clock synchronized: no"}]
    rivals:
      - {cause: "Another time zone", tell: "the difference would be whole quarters of an hour"}
    references: ["https://netfoundry.io/docs/openziti/reference/ha/bootstrapping/certificates"]
    when:
      - {name: set while the node ran, confidence: likely, summary: "The clock of {node} was changed by {skew.offset} while it ran, at line {skew.line}, or its peers' clocks were changed by as much in the other direction.", steps: [{see: fact:clock-skew, at: node, as: skew, where: {line: "!"}}]}
      - {confidence: likely, steps: [{see: fact:clock-skew, at: node, as: skew}]}
