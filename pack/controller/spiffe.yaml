version: 1

signatures:
  - id: no-spiffe-peer
    title: The peer's certificate has no SPIFFE id of a controller
    category: certificates
    severity: error
    when:
      - {error: "invalid controller certificate, no controller SPIFFE ID in cert"}
    unless:
      - {msg: controller cert must have Subject Alternative Name}
    meaning: >-
      The peer's certificate is trusted but has no URI of the form `spiffe://<trust domain>/controller/<id>`. The
      controller reads the peer's id from it, so the connection is refused.
    causes:
      - the peer's certificate was issued without `--spiffe-id` - often after a renewal
      - the connecting side is not a controller - for example a router certificate used by mistake
    remedy: >-
      Show it with `openssl x509 -noout -ext subjectAltName -in <identity.cert>` on the peer. Issue it again with
      `--spiffe-id controller/<id>` and restart the peer.
    references: ["https://netfoundry.io/docs/openziti/reference/ha/bootstrapping/certificates"]
    samples:
      match:
        - '{"error":"invalid controller certificate, no controller SPIFFE ID in cert","file":"github.com/openziti/channel/v4@v4.2.28/accept_dispatcher.go:83","func":"github.com/openziti/channel/v4.(*UnderlayDispatcher).Run","level":"error","msg":"error handling incoming connection, closing connection","time":"2026-11-22T19:36:28.437Z"}'
      other:
        - '{"error":"invalid controller certificate, no controller SPIFFE ID in cert","file":"github.com/openziti/ziti/controller/raft/raft.go:634","func":"github.com/openziti/ziti/controller/raft.(*Controller).validateCert","level":"fatal","msg":"controller cert must have Subject Alternative Name URI of form spiffe://\u003ctrust domain\u003e/controller/\u003ccontroller id\u003e","time":"2026-11-22T19:50:22.448Z"}'
        - '{"error":"invalid SPIFFE id path: , should have /controller/ prefix","file":"github.com/openziti/ziti/v2/ziti/run/run_controller.go:117","func":"github.com/openziti/ziti/v2/ziti/run.(*ControllerAction).Run","level":"error","msg":"error starting ziti-controller","time":"2026-11-22T20:07:40.388Z"}'

  - id: no-spiffe-self
    title: The certificate does not name this controller
    category: certificates
    severity: critical
    program: controller
    attempt: load certificates
    when:
      - {msg: controller cert must have Subject Alternative Name URI of form}
    capture: [error]
    meaning: >-
      In a cluster each controller names itself by an address of the form spiffe://DOMAIN/controller/NODE_ID in its server
      certificate. This certificate has none, and the controller ends.
    causes:
      - cause: the certificate was issued again without it
        check: openssl x509 -noout -ext subjectAltName -in SERVER_CERT
      - cause: a standalone controller was given a `cluster` section, but keeps its old certificate
        check: the same
    steps:
      - do: Look for an older certificate file that has such an address and is still valid, and put it back.
        command: openssl x509 -noout -enddate -ext subjectAltName -in {.file|the certificate file}
        machine: on the controller's host
      - do: If there is none, look up the id by which the cluster knows this node.
        command: ziti agent cluster list
        machine: on another member, as root
      - do: Copy the certificate file that is there.
        command: sudo cp -an {.server-cert|the server certificate} {.server-cert|the server certificate}.old
        machine: on the controller's host
      - do: Issue the server certificate again, with all its names and that id, give the file to the service user, and start.
        command: ziti pki create server --pki-root {.dir|the directory} --ca-name {.ca|the CA} --key-file {.key} --server-file {.name} --dns {.names} --ip {.addresses} --allow-overwrite --spiffe-id controller/{.node-id|the id of the node}
        machine: on the controller's host
        danger: >-
          Use the CA that signed the old one: nobody trusts another. With a wrong id the cluster does not accept this node
          as its member.
    references: ["https://netfoundry.io/docs/openziti/reference/ha/bootstrapping/certificates"]
    samples:
      match:
        - '{"error":"invalid controller certificate, no controller SPIFFE ID in cert","file":"github.com/openziti/ziti/controller/raft/raft.go:634","func":"github.com/openziti/ziti/controller/raft.(*Controller).validateCert","level":"fatal","msg":"controller cert must have Subject Alternative Name URI of form spiffe://\u003ctrust domain\u003e/controller/\u003ccontroller id\u003e","time":"2026-11-22T19:50:22.448Z"}'
      other:
        - '{"error":"invalid controller certificate, no controller SPIFFE ID in cert","file":"github.com/openziti/channel/v4@v4.2.28/accept_dispatcher.go:83","func":"github.com/openziti/channel/v4.(*UnderlayDispatcher).Run","level":"error","msg":"error handling incoming connection, closing connection","time":"2026-11-22T19:36:28.437Z"}'

  - id: spiffe-subject-mismatch
    title: SPIFFE id and common name of the certificate differ
    category: certificates
    severity: critical
    when:
      - {msg: does not match subject identifier}
      - {error: does not match subject identifier}
    meaning: >-
      The common name of `identity.cert` is the controller's id, and it must equal the id in the SPIFFE URI. The text has
      the two the wrong way round: the value called spiffe id is the common name, and the other is the id from the URI.
      1.x ends with only a panic and no log line.
    causes:
      - "certificate issued with different values for `--client-name` and `--spiffe-id`"
      - files of another controller are used - both values belong to that one or to two different nodes
    remedy: >-
      Issue the certificate again with `--client-name <id>` and `--spiffe-id controller/<id>` of the same id. Do not change the id
      of a node that is already a member.
    references: ["https://netfoundry.io/docs/openziti/reference/ha/bootstrapping/certificates"]
    samples:
      match:
        - |-
          panic: spiffe id 'ctrl3', does not match subject identifier 'ctrl2'

          goroutine 1 [running]:
          github.com/openziti/ziti/controller/config.LoadConfig({0x7ffc3edc5d84?, 0x32753a95d860?})
          	github.com/openziti/ziti/controller/config/config.go:420 +0x49e8
        - '{"error":"spiffe id ''ctrl3'', does not match subject identifier ''ctrl2''","file":"github.com/openziti/ziti/v2/ziti/run/run_controller.go:117","func":"github.com/openziti/ziti/v2/ziti/run.(*ControllerAction).Run","level":"error","msg":"error starting ziti-controller","time":"2026-11-22T20:07:40.388Z"}'
      other:
        - |-
          panic: invalid SPIFFE id path: , should have /controller/ prefix

          goroutine 1 [running]:
          github.com/openziti/ziti/controller/config.LoadConfig({0x7ffc3edc5d84?, 0x32753a95d860?})
          	github.com/openziti/ziti/controller/config/config.go:420 +0x49e8

  - id: spiffe-bad-path
    title: SPIFFE id of the certificate is not that of a controller
    category: certificates
    severity: critical
    when:
      - {msg: "should have /controller/ prefix", hint: "invalid SPIFFE id path: "}
      - {error: "should have /controller/ prefix", hint: "invalid SPIFFE id path: "}
    meaning: >-
      A clustered controller needs `spiffe://<trust domain>/controller/<id>` in its certificate. The text has the path
      that was found; an empty path means that only the CA has a SPIFFE URI and the certificate itself has none. 1.x ends
      with only a panic, before it logs its name.
    causes:
      - certificate issued without `--spiffe-id` - the path in the text is empty
      - wrong value for `--spiffe-id` - the text shows it, for example `/router/x`
    remedy: >-
      Issue the controller's certificates again with `--spiffe-id controller/<id>` and start it.
    references: ["https://netfoundry.io/docs/openziti/reference/ha/bootstrapping/certificates"]
    samples:
      match:
        - |-
          panic: invalid SPIFFE id path: , should have /controller/ prefix

          goroutine 1 [running]:
          github.com/openziti/ziti/controller/config.LoadConfig({0x7ffc3edc5d84?, 0x32753a95d860?})
          	github.com/openziti/ziti/controller/config/config.go:420 +0x49e8
        - '{"error":"invalid SPIFFE id path: /router/r1, should have /controller/ prefix","file":"github.com/openziti/ziti/v2/ziti/run/run_controller.go:117","func":"github.com/openziti/ziti/v2/ziti/run.(*ControllerAction).Run","level":"error","msg":"error starting ziti-controller","time":"2026-11-22T20:07:40.388Z"}'
      other:
        - '{"error":"spiffe id ''ctrl3'', does not match subject identifier ''ctrl2''","file":"github.com/openziti/ziti/v2/ziti/run/run_controller.go:117","func":"github.com/openziti/ziti/v2/ziti/run.(*ControllerAction).Run","level":"error","msg":"error starting ziti-controller","time":"2026-11-22T20:07:40.388Z"}'

  - id: default-trust-domain
    title: The certificates have no trust domain, so one was made up
    category: certificates
    severity: warning
    when:
      - {msg: this environment is using a default generated trust domain}
    normal: >-
      A standalone controller works with a generated trust domain. It matters only before a move to a cluster, or when the
      root CA is replaced.
    meaning: >-
      Neither certificates nor configuration name a trust domain, so one was derived from the root CA. Only a standalone
      controller prints this; a clustered one does not start without a trust domain.
    causes:
      - certificates were made without `--trust-domain` - usual in older standalone networks
      - the `cluster` section of a clustered controller is missing or misnamed - it starts standalone
    remedy: >-
      Before you change to a cluster, issue CA and controller certificates with a trust domain (`ziti pki create ca
      --trust-domain <name>`) and list the generated one under `additionalTrustDomains`.
    references: ["https://netfoundry.io/docs/openziti/reference/ha/bootstrapping/certificates"]
    samples:
      match:
        - '{"file":"github.com/openziti/ziti/controller/config/config.go:405","func":"github.com/openziti/ziti/controller/config.LoadConfig","level":"warning","msg":"this environment is using a default generated trust domain [spiffe://d561decf63d227d66b07de627dbbde9e93228925], it is recommended that a trust domain is specified in configuration via URI SANs or the ''trustDomain'' field","time":"2026-11-22T20:04:17.355Z"}'
      other:
        - |-
          panic: error determining a trust domain from a SPIFFE id in the root identity for HA configuration, must have a spiffe:// URI SANs in the server certificate or along the signing CAs chain: SPIFFE id not found in identity

          goroutine 1 [running]:
          github.com/openziti/ziti/controller/config.LoadConfig({0x7ffc3edc5d84?, 0x32753a95d860?})

  - id: trust-domain-panic
    title: The certificates have no trust domain, so the controller ends
    category: certificates
    severity: critical
    when:
      - {msg: trust domain from a SPIFFE id in the root identity}
      - {msg: unable to determine trust domain from SPIFFE id}
      - {error: trust domain from a SPIFFE id in the root identity}
    meaning: >-
      A clustered controller reads its trust domain from a `spiffe://` URI in its server certificate or in a CA of its
      chain. It found none, and ends with only a panic before it logs its name.
    causes:
      - the CA was made without `--trust-domain` - no certificate of the chain has a URI
      - the server certificate is given without its chain - the URI is in a CA that the controller does not see
      - several or malformed SPIFFE URIs - the end of the text says so
    remedy: >-
      Issue the CA with `ziti pki create ca --trust-domain <name>` and the controller's certificates from it, with
      `--spiffe-id controller/<id>`. Use the chain files in `identity`.
    references: ["https://netfoundry.io/docs/openziti/reference/ha/bootstrapping/certificates"]
    samples:
      match:
        - |-
          panic: error determining a trust domain from a SPIFFE id in the root identity for HA configuration, must have a spiffe:// URI SANs in the server certificate or along the signing CAs chain: SPIFFE id not found in identity

          goroutine 1 [running]:
          github.com/openziti/ziti/controller/config.LoadConfig({0x7ffc3edc5d84?, 0x32753a95d860?})
        - |-
          panic: unable to determine trust domain from SPIFFE id: hostname was empty

          goroutine 1 [running]:
          github.com/openziti/ziti/controller/config.LoadConfig({0x7ffc3edc5d84?, 0x32753a95d860?})
        - '{"error":"unable to determine a trust domain from a SPIFFE id in the root identity for HA configuration, must have a spiffe:// URI SANs in the server certificate or along the signing CAs chain","file":"github.com/openziti/ziti/v2/ziti/run/run_controller.go:134","func":"github.com/openziti/ziti/v2/ziti/run.(*ControllerAction).Run","level":"error","msg":"error starting ziti-controller","time":"2026-11-22T20:07:40.388Z"}'
      other:
        - '{"file":"github.com/openziti/ziti/controller/config/config.go:405","func":"github.com/openziti/ziti/controller/config.LoadConfig","level":"warning","msg":"this environment is using a default generated trust domain [spiffe://d561decf63d227d66b07de627dbbde9e93228925], it is recommended that a trust domain is specified in configuration via URI SANs or the ''trustDomain'' field","time":"2026-11-22T20:04:17.355Z"}'
        - |-
          panic: invalid SPIFFE id path: , should have /controller/ prefix

          goroutine 1 [running]:
          github.com/openziti/ziti/controller/config.LoadConfig({0x7ffc3edc5d84?, 0x32753a95d860?})

  - id: spiffe-multiple-uris
    title: Certificate has more than one SPIFFE URI
    category: certificates
    severity: error
    when:
      - {error: "ids encountered, must only have one"}
      - {msg: "ids encountered, must only have one"}
    meaning: >-
      A certificate may have exactly one `spiffe://` URI. With two, neither the id nor the trust domain is clear, and the
      certificate is refused. If it is the certificate of this clustered controller itself, the process ends.
    causes:
      - hand-made certificate or a template with two URIs - the text shows both
    remedy: >-
      Issue the certificate again with a single URI, `spiffe://<trust domain>/controller/<id>` for a controller.
    references: ["https://netfoundry.io/docs/openziti/reference/ha/bootstrapping/certificates"]
    samples:
      match:
        - '{"error":"multiple URI SAN spiffe:// ids encountered, must only have one, encountered at least two: [spiffe://a.example/controller/ctrl1] and [spiffe://b.example/controller/ctrl1]","file":"github.com/openziti/channel/v4@v4.2.28/accept_dispatcher.go:83","func":"github.com/openziti/channel/v4.(*UnderlayDispatcher).Run","level":"error","msg":"error handling incoming connection, closing connection","time":"2026-11-22T19:36:28.437Z"}'
        - |-
          panic: error determining a trust domain from a SPIFFE id in the root identity for HA configuration, must have a spiffe:// URI SANs in the server certificate or along the signing CAs chain: multiple URI SAN spiffe:// ids encountered, must only have one, encountered at least two: [spiffe://a.example/controller/ctrl1] and [spiffe://b.example/controller/ctrl1]

          goroutine 1 [running]:
          github.com/openziti/ziti/controller/config.LoadConfig({0x7ffc3edc5d84?, 0x32753a95d860?})
      other:
        - '{"error":"invalid controller certificate, no controller SPIFFE ID in cert","file":"github.com/openziti/channel/v4@v4.2.28/accept_dispatcher.go:83","func":"github.com/openziti/channel/v4.(*UnderlayDispatcher).Run","level":"error","msg":"error handling incoming connection, closing connection","time":"2026-11-22T19:36:28.437Z"}'

diagnoses:
  - id: certificate-no-spiffe-id
    title: A controller's certificate has no usable SPIFFE id
    kind: fault
    severity: critical
    summary: "The certificate of {node} has no SPIFFE id of the form spiffe://<trust domain>/controller/<id>."
    cause: "A controller in a cluster takes its id from the SPIFFE URI in its certificate. Without one it does not start, or its peers refuse it."
    remedy:
      - {do: "Look for an older certificate file that has such an address and is still valid, and put it back.", command: 'sudo openssl x509 -noout -enddate -ext subjectAltName -in "${CERT:?a certificate file}"', machine: "{node|the controller that is refused}", danger: "Copy the present file first; the old one must belong to the key, or the controller does not start"}
      - {do: "If there is none, issue the certificate again, with the id by which the cluster knows this controller, as follows."}
      - {recipe: recipe-controller-certificate, with: {node: "{node|the controller that is refused}", id: "{node.id}"}}
    confirm:
      - {command: 'sudo openssl x509 -noout -ext subjectAltName -in "${CERT:?the file of identity.server_cert}"', expect: "no URI:spiffe://"}
    rivals:
      - {cause: "A defect that panics at start", tell: "the first function would not be the loading of the configuration"}
    references: ["https://netfoundry.io/docs/openziti/reference/ha/bootstrapping/certificates"]
    hides: [controller-panic, restart-loop, join-unreachable, config-malformed]
    shows: [no-spiffe-peer, no-spiffe-self, spiffe-bad-path, spiffe-multiple-uris, trust-domain-panic, panic-config, peer-conn-refused]
    over:
      - {see: fact:came-up, at: node}
    when:
      - {confidence: certain, steps: [{see: [no-spiffe-self, spiffe-bad-path, spiffe-multiple-uris], at: node}]}
      - {confidence: likely, steps: [{see: trust-domain-panic, at: node}]}
      - {name: seen by the one that refuses it, confidence: likely, summary: "{refusing} refuses another controller, whose certificate has no SPIFFE id of a controller.", steps: [{see: no-spiffe-peer, at: refusing}]} # no line says whom

  - id: certificate-id-mismatch
    title: A controller's certificate names two different ids
    kind: fault
    severity: critical
    summary: "The certificate of {node} has a common name and a SPIFFE id that differ."
    cause: "Common name and SPIFFE id must name the same controller."
    remedy:
      - {do: "See who the files belong to. If they are another controller's, name the right ones in the section identity.", command: 'sudo openssl x509 -noout -subject -ext subjectAltName -in "${CERT:?the file of identity.cert}"', machine: "{node}"}
      - do: "If not, issue this certificate again, with the same id in both places."
        command: 'ziti pki create client --pki-root "${PKI_ROOT:?the directory of the CAs}" --ca-name "${CA_NAME:?the CA that signed the old one}" --key-file "${KEY_NAME:?the name of its key there}" --client-name "${NODE_ID:?its id}" --spiffe-id "controller/$NODE_ID"'
        machine: "where the CA is kept"
        danger: >-
          A member keeps the id that it has in `ziti agent cluster list`: with another one the cluster does not accept it
      - do: "Copy the old file. Then put the new one, with the whole chain, in its place."
        command: 'sudo cp -an "${CERT:?the file of identity.cert}" "$CERT.old"'
        machine: "{node}"
      - {recipe: recipe-start, with: {node: "{node}"}}
    confirm:
      - {command: 'sudo openssl x509 -noout -subject -ext subjectAltName -in "${CERT:?the file of identity.cert}"', expect: "the CN differs from the end of the SPIFFE URI"}
    rivals:
      - {cause: "No SPIFFE id at all", tell: "the text would ask for a /controller/ path"}
    references: ["https://netfoundry.io/docs/openziti/reference/ha/bootstrapping/certificates"]
    hides: [controller-panic, restart-loop, join-unreachable]
    shows: [spiffe-multiple-uris, panic-config, join-peer-unreachable, peer-conn-refused]
    over:
      - {see: fact:came-up, at: node}
    when:
      - {confidence: certain, steps: [{see: spiffe-subject-mismatch, at: node}]}
