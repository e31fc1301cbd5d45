# Missing or mismatched SPIFFE IDs and trust domains.
version: 1

signatures:
  - id: no-spiffe-peer
    title: Peer certificate has no controller SPIFFE ID
    category: certificates
    severity: error
    when:
      - {error: "invalid controller certificate, no controller SPIFFE ID in cert"}
    unless:
      - {msg: controller cert must have Subject Alternative Name}
    meaning: >-
      The certificate is trusted but has no `spiffe://<trust domain>/controller/<id>` URI SAN. The controller cannot
      identify the peer and rejects the connection.
    causes:
      - The peer's certificate was issued or renewed without `--spiffe-id`.
      - The peer presented a non-controller certificate, such as a router's.
    steps:
      - check: Inspect the SANs of the peer's certificate.
        command: '@check-pem "${CERT:?the identity.cert path}" x509 -noout -ext subjectAltName'
        expect: a URI that begins with `spiffe://` and ends in `/controller/<id>`.
        run-on: the peer's host
      - repair: If the peer is a controller without that URI, reissue its certificates with `--spiffe-id`.
        command: zlog rules show recipe-controller-certificate
        warning: keep the same CA and SANs. Routers and clients trust no other CA.
    references: ["https://netfoundry.io/docs/openziti/reference/ha/bootstrapping/certificates"]
    samples:
      match:
        - '{"error":"invalid controller certificate, no controller SPIFFE ID in cert","file":"github.com/openziti/channel/v4@v4.2.28/accept_dispatcher.go:83","func":"github.com/openziti/channel/v4.(*UnderlayDispatcher).Run","level":"error","msg":"error handling incoming connection, closing connection","time":"2026-11-22T19:36:28.437Z"}'
      no-match:
        - '{"error":"invalid controller certificate, no controller SPIFFE ID in cert","file":"github.com/openziti/ziti/controller/raft/raft.go:634","func":"github.com/openziti/ziti/controller/raft.(*Controller).validateCert","level":"fatal","msg":"controller cert must have Subject Alternative Name URI of form spiffe://\u003ctrust domain\u003e/controller/\u003ccontroller id\u003e","time":"2026-11-22T19:50:22.448Z"}'
        - '{"error":"invalid SPIFFE id path: , should have /controller/ prefix","file":"github.com/openziti/ziti/v2/ziti/run/run_controller.go:117","func":"github.com/openziti/ziti/v2/ziti/run.(*ControllerAction).Run","level":"error","msg":"error starting ziti-controller","time":"2026-11-22T20:07:40.388Z"}'

  - id: no-spiffe-self
    title: Controller certificate is missing its SPIFFE ID
    category: certificates
    severity: critical
    program: controller
    operation: load certificates
    when:
      - {msg: controller cert must have Subject Alternative Name URI of form}
    capture: [error]
    meaning: >-
      A clustered controller takes its ID from a `spiffe://<domain>/controller/<node-id>` URI SAN in its server
      certificate, and exits without one.
    causes:
      - cause: The certificate was reissued without the SPIFFE ID.
        check: run `openssl x509 -noout -ext subjectAltName -in SERVER_CERT`.
      - cause: A `cluster` section was added to a standalone controller without reissuing its certificate.
        check: the certificate predates the move to a cluster and has no `spiffe://` URI.
    steps:
      - check: Look for an earlier, unexpired certificate that has the SPIFFE ID.
        command: '@check-stored-pem {.file|the certificate file} x509 -noout -enddate -ext subjectAltName'
        expect: a future date, and a `spiffe://` URI that names this controller.
        run-on: the controller's host
        if: {only-for: [package, docker, macos, windows]}
      - recipe: recipe-keep-certificates
        if: {only-for: [package, docker, macos, windows]}
      - case: you find one
        repair: Restore that certificate, and restart the controller.
        command: '@recreate ziti-controller'
        run-on: the controller's host
        warning: this interrupts logins and new dials through this controller.
        impact: stop
        if: {only-for: [package, docker, macos, windows]}
      - case: otherwise
        check: Look up this controller's ID in the cluster.
        command: '@cluster list'
        expect: the ID beside this controller's address.
        run-on: another member
      - case: otherwise
        repair: Reissue the certificates with that ID, giving `--spiffe-id` the full URI if the CA has no trust domain.
        recipe: recipe-controller-certificate
        warning: >-
          use the original CA and node ID. Peers and clients trust no other CA, and the cluster rejects a different
          ID.
    references: ["https://netfoundry.io/docs/openziti/reference/ha/bootstrapping/certificates"]
    samples:
      match:
        - '{"error":"invalid controller certificate, no controller SPIFFE ID in cert","file":"github.com/openziti/ziti/controller/raft/raft.go:634","func":"github.com/openziti/ziti/controller/raft.(*Controller).validateCert","level":"fatal","msg":"controller cert must have Subject Alternative Name URI of form spiffe://\u003ctrust domain\u003e/controller/\u003ccontroller id\u003e","time":"2026-11-22T19:50:22.448Z"}'
      no-match:
        - '{"error":"invalid controller certificate, no controller SPIFFE ID in cert","file":"github.com/openziti/channel/v4@v4.2.28/accept_dispatcher.go:83","func":"github.com/openziti/channel/v4.(*UnderlayDispatcher).Run","level":"error","msg":"error handling incoming connection, closing connection","time":"2026-11-22T19:36:28.437Z"}'

  - id: spiffe-subject-mismatch
    title: Controller's SPIFFE ID does not match its certificate's common name
    category: certificates
    severity: critical
    when:
      - {msg: does not match subject identifier}
      - {error: does not match subject identifier}
    capture:
      commonName: {field: text, regex: 'spiffe id ''([^'']+)'', does not match'}
      id: {field: text, regex: 'subject identifier ''([^'']+)'''}
    meaning: >-
      The common name in `identity.cert` must equal the SPIFFE ID in the server certificate. The error swaps the two
      labels: its "spiffe id" is the common name. The controller may panic without a log message.
    causes:
      - The certificate was issued with different IDs in `--client-name` and `--spiffe-id`.
      - The controller is using another controller's certificate files.
    remedy: >-
      Reissue the certificates with the same ID in `--client-name <id>` and `--spiffe-id controller/<id>`. Do not
      change the ID of an existing cluster member. Turn off the automatic renewal of an image or package, which would
      overwrite them.
    references: ["https://netfoundry.io/docs/openziti/reference/ha/bootstrapping/certificates"]
    samples:
      match:
        - |-
          panic: spiffe id 'ctrl3', does not match subject identifier 'ctrl2'

          goroutine 1 [running]:
          github.com/openziti/ziti/controller/config.LoadConfig({0x7ffc3edc5d84?, 0x32753a95d860?})
          	github.com/openziti/ziti/controller/config/config.go:420 +0x49e8
        - '{"error":"spiffe id ''ctrl3'', does not match subject identifier ''ctrl2''","file":"github.com/openziti/ziti/v2/ziti/run/run_controller.go:117","func":"github.com/openziti/ziti/v2/ziti/run.(*ControllerAction).Run","level":"error","msg":"error starting ziti-controller","time":"2026-11-22T20:07:40.388Z"}'
      no-match:
        - |-
          panic: invalid SPIFFE id path: , should have /controller/ prefix

          goroutine 1 [running]:
          github.com/openziti/ziti/controller/config.LoadConfig({0x7ffc3edc5d84?, 0x32753a95d860?})
          	github.com/openziti/ziti/controller/config/config.go:420 +0x49e8

  - id: spiffe-bad-path
    title: Controller certificate has an invalid SPIFFE ID path
    category: certificates
    severity: critical
    when:
      - {msg: "should have /controller/ prefix", hint: "invalid SPIFFE id path: "}
      - {error: "should have /controller/ prefix", hint: "invalid SPIFFE id path: "}
    meaning: >-
      A clustered controller requires `spiffe://<trust domain>/controller/<id>` and cannot start with the path shown.
      It may panic before logging its name.
    causes:
      - The certificate was issued without `--spiffe-id`, so only the CA has a SPIFFE URI and the logged path is empty.
      - The `--spiffe-id` value was wrong, for example `/router/x`.
    steps:
      - repair: Reissue the controller's certificates with `--spiffe-id controller/<id>`.
        command: zlog rules show recipe-controller-certificate
        with: {node: '{node.name}'}
        warning: keep the same CA and SANs. Routers and clients trust no other CA.
    references: ["https://netfoundry.io/docs/openziti/reference/ha/bootstrapping/certificates"]
    samples:
      match:
        - |-
          panic: invalid SPIFFE id path: , should have /controller/ prefix

          goroutine 1 [running]:
          github.com/openziti/ziti/controller/config.LoadConfig({0x7ffc3edc5d84?, 0x32753a95d860?})
          	github.com/openziti/ziti/controller/config/config.go:420 +0x49e8
        - '{"error":"invalid SPIFFE id path: /router/r1, should have /controller/ prefix","file":"github.com/openziti/ziti/v2/ziti/run/run_controller.go:117","func":"github.com/openziti/ziti/v2/ziti/run.(*ControllerAction).Run","level":"error","msg":"error starting ziti-controller","time":"2026-11-22T20:07:40.388Z"}'
      no-match:
        - '{"error":"spiffe id ''ctrl3'', does not match subject identifier ''ctrl2''","file":"github.com/openziti/ziti/v2/ziti/run/run_controller.go:117","func":"github.com/openziti/ziti/v2/ziti/run.(*ControllerAction).Run","level":"error","msg":"error starting ziti-controller","time":"2026-11-22T20:07:40.388Z"}'

  - id: default-trust-domain
    title: Controller is using a generated trust domain
    category: certificates
    severity: warning
    when:
      - {msg: this environment is using a default generated trust domain}
    capture:
      generated-domain: [{field: msg, regex: 'trust domain \[spiffe://([^\]\s]+)\]'}]
    harmless-note: This is harmless on a standalone controller until you move to a cluster or replace the root CA.
    meaning: >-
      No trust domain is set in the certificates or config, so the controller derived one from the root CA. This works
      only in standalone mode.
    causes:
      - The PKI was created without `--trust-domain`, as is common in older standalone networks.
      - The `cluster` section is missing or misnamed, so a clustered controller started standalone.
    remedy: >-
      Before moving to a cluster, reissue the controller's certificates from the existing CA with `--spiffe-id
      spiffe://<domain>/controller/<id>` (CLI 1.2.1 or later). Append the generated domain to `additionalTrustDomains`.
      Turn off the automatic renewal of an image or package, which would drop that ID.
    references: ["https://netfoundry.io/docs/openziti/reference/ha/bootstrapping/certificates"]
    samples:
      match:
        - '{"file":"github.com/openziti/ziti/controller/config/config.go:405","func":"github.com/openziti/ziti/controller/config.LoadConfig","level":"warning","msg":"this environment is using a default generated trust domain [spiffe://d561decf63d227d66b07de627dbbde9e93228925], it is recommended that a trust domain is specified in configuration via URI SANs or the ''trustDomain'' field","time":"2026-11-22T20:04:17.355Z"}'
      no-match:
        - |-
          panic: error determining a trust domain from a SPIFFE id in the root identity for HA configuration, must have a spiffe:// URI SANs in the server certificate or along the signing CAs chain: SPIFFE id not found in identity

          goroutine 1 [running]:
          github.com/openziti/ziti/controller/config.LoadConfig({0x7ffc3edc5d84?, 0x32753a95d860?})

  - id: trust-domain-panic
    title: Controller cannot determine its trust domain
    category: certificates
    severity: critical
    when:
      - {msg: trust domain from a SPIFFE id in the root identity}
      - {msg: unable to determine trust domain from SPIFFE id}
      - {error: trust domain from a SPIFFE id in the root identity}
    meaning: >-
      A clustered controller needs `spiffe://<domain>/controller/<id>` in its server certificate. Without any
      `spiffe://` URI, it panics before logging its name.
    causes:
      - The server certificate was issued without `--spiffe-id`.
      - The certificate has multiple or malformed SPIFFE URIs, as the end of the error reports.
    steps:
      - repair: >-
          Reissue the controller's certificates with `--spiffe-id`. If the CA has no trust domain, give the full URI
          (CLI 1.2.1 or later).
        command: zlog rules show recipe-controller-certificate
        with: {node: '{node.name}'}
        warning: do not replace the CA of an existing network; routers and clients trust no other.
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
      no-match:
        - '{"file":"github.com/openziti/ziti/controller/config/config.go:405","func":"github.com/openziti/ziti/controller/config.LoadConfig","level":"warning","msg":"this environment is using a default generated trust domain [spiffe://d561decf63d227d66b07de627dbbde9e93228925], it is recommended that a trust domain is specified in configuration via URI SANs or the ''trustDomain'' field","time":"2026-11-22T20:04:17.355Z"}'
        - |-
          panic: invalid SPIFFE id path: , should have /controller/ prefix

          goroutine 1 [running]:
          github.com/openziti/ziti/controller/config.LoadConfig({0x7ffc3edc5d84?, 0x32753a95d860?})

  - id: spiffe-multiple-uris
    title: Certificate has multiple SPIFFE IDs
    category: certificates
    severity: error
    when:
      - {error: "ids encountered, must only have one"}
      - {msg: "ids encountered, must only have one"}
    meaning: >-
      Only one `spiffe://` URI is allowed, so the certificate is rejected. A clustered controller exits if the
      certificate is its own.
    causes:
      - The certificate or its template was written with more than one SPIFFE URI.
    remedy: >-
      Reissue the certificate with one SPIFFE URI, keeping its DNS and IP SANs. For a controller, use `spiffe://<trust
      domain>/controller/<id>`.
    references: ["https://netfoundry.io/docs/openziti/reference/ha/bootstrapping/certificates"]
    samples:
      match:
        - '{"error":"multiple URI SAN spiffe:// ids encountered, must only have one, encountered at least two: [spiffe://a.example/controller/ctrl1] and [spiffe://b.example/controller/ctrl1]","file":"github.com/openziti/channel/v4@v4.2.28/accept_dispatcher.go:83","func":"github.com/openziti/channel/v4.(*UnderlayDispatcher).Run","level":"error","msg":"error handling incoming connection, closing connection","time":"2026-11-22T19:36:28.437Z"}'
        - |-
          panic: error determining a trust domain from a SPIFFE id in the root identity for HA configuration, must have a spiffe:// URI SANs in the server certificate or along the signing CAs chain: multiple URI SAN spiffe:// ids encountered, must only have one, encountered at least two: [spiffe://a.example/controller/ctrl1] and [spiffe://b.example/controller/ctrl1]

          goroutine 1 [running]:
          github.com/openziti/ziti/controller/config.LoadConfig({0x7ffc3edc5d84?, 0x32753a95d860?})
      no-match:
        - '{"error":"invalid controller certificate, no controller SPIFFE ID in cert","file":"github.com/openziti/channel/v4@v4.2.28/accept_dispatcher.go:83","func":"github.com/openziti/channel/v4.(*UnderlayDispatcher).Run","level":"error","msg":"error handling incoming connection, closing connection","time":"2026-11-22T19:36:28.437Z"}'

diagnoses:
  - id: certificate-no-spiffe-id
    title: Controller certificate has no valid SPIFFE ID
    layer: trust
    kind: fault
    severity: critical
    summary: >-
      The certificate of {node} has no URI SAN of the form `spiffe://<trust domain>/controller/<id>` as its only
      SPIFFE ID.
    cause: >-
      A clustered controller is identified by that URI; without it, the controller fails to start or is rejected by
      its peers.
    resolved-summary: >-
      The certificate of {node} had no URI SAN of the form `spiffe://<trust domain>/controller/<id>` as its only
      SPIFFE ID, which a clustered controller needs.
    remedy:
      - check: Look for the SPIFFE ID in `identity.server_cert` and `identity.cert`, and then in earlier copies.
        command: '@check-stored-pem "${CERT:?a certificate file}" x509 -noout -enddate -ext subjectAltName'
        expect: >-
          an earlier copy with a future date, and one URI, which ends in `/controller/{node.id|ID}`. If the installed
          files have that already, stop here, and run zlog on fresh logs.
        run-on: '{node|the rejected controller}'
        if: {only-for: [package, docker, macos, windows]}
      - case: you find one
        repair: Back up the current certificate.
        command: "@stop-renewing &&\n@back-up-certificate"
        run-on: '{node|the rejected controller}'
        if: {only-for: [package, docker, macos, windows]}
      - case: you find one
        repair: Put the earlier one in its place, and restart the controller.
        command: '@restart-keeping-certificates'
        run-on: '{node|the rejected controller}'
        warning: the restored certificate must match the key, and `ZITI_AUTO_RENEW_CERTS=true` overwrites it.
        impact: stop
        member: '{node}'
        if: {only-for: [package, docker, macos, windows]}
      - case: otherwise
        repair: >-
          Reissue the certificate with `--spiffe-id controller/{node.id|ID}`, or with the full URI if the CA has no
          trust domain.
        recipe: recipe-controller-certificate
        with: {node: '{node|the rejected controller}', id: '{node.id}'}
        warning: keep the same CA, SANs and controller ID, or peers will reject the new certificate.
    confirm:
      - command: '@check-stored-pem "${CERT:?the identity.server_cert path}" x509 -noout -ext subjectAltName'
        expect: no `URI:spiffe://` entry
    alternatives:
      - cause: An unrelated bug causes a panic at startup.
        check: its stack trace would not begin in config loading.
        unless-certain: true
    references: ["https://netfoundry.io/docs/openziti/reference/ha/bootstrapping/certificates"]
    suppresses: [controller-panic, restart-loop, join-unreachable, config-malformed]
    evidence: [no-spiffe-peer, no-spiffe-self, spiffe-bad-path, spiffe-multiple-uris, trust-domain-panic, panic-config, peer-conn-refused]
    claim: cannot-start
    when:
      - {confidence: certain, steps: [{see: [no-spiffe-self, spiffe-bad-path, spiffe-multiple-uris], at: node}]}
      - {confidence: likely, steps: [{see: trust-domain-panic, at: node}]}
      - {name: seen by the rejecting peer, confidence: likely, summary: '{refusing} rejected a peer whose certificate has no controller SPIFFE ID.', resolved-summary: '{refusing} rejected a peer whose certificate had no controller SPIFFE ID.', steps: [{see: no-spiffe-peer, at: refusing}]} # the peer is not logged

  - id: certificate-id-mismatch
    title: Controller certificate's common name and SPIFFE ID do not match
    layer: trust
    kind: fault
    severity: critical
    summary: >-
      The certificate in `identity.cert` has the common name "{bad.commonName|unknown}", but the SPIFFE ID in the
      server certificate ends in {bad.id|a different ID}.
    cause: A clustered controller does not start unless they are equal. The error swaps the two labels.
    resolved-summary: >-
      {node} did not start because the common name of its certificate differed from its SPIFFE ID.
    remedy:
      - case: the cluster already knows this controller by the common name, or the SPIFFE ID is a mistake
        repair: Reissue the server certificate, with a SPIFFE ID that ends in that name.
        command: zlog rules show recipe-controller-certificate
        with: {node: '{node}'}
        warning: keep the same CA and all SANs, but not the wrong SPIFFE ID. Do not rename or remove the member.
      - case: the SPIFFE ID is right
        repair: Reissue the client certificate. If the CA has no trust domain, use the full SPIFFE URI.
        command: |-
          @pki create client --pki-root "${PKI_ROOT:?the PKI directory}" --ca-name "${CA_NAME:?its CA}" \
            --key-file "${KEY_NAME:?its key name}" --client-name {bad.id|the controller ID} \
            --client-file reissued --spiffe-id controller/{bad.id|the controller ID}
        run-on: the host that holds the CA
        warning: >-
          an existing member must keep its ID, or the cluster will reject it. If its ID is the common name, reissue
          the server certificate instead.
      - case: the SPIFFE ID is right
        repair: >-
          Point `identity.cert` to reissued.chain.pem, which is in the CA's `certs` directory, and renew it yearly.
        command: '@change-config'
        run-on: '{node}'
      - recipe: recipe-start
        with: {node: '{node}'}
    confirm:
      - command: '@check-stored-pem "${CERT:?the identity.server_cert path}" x509 -noout -ext subjectAltName'
        expect: the last segment of the SPIFFE URI differs from the CN of `identity.cert`
    alternatives:
      - cause: The certificate has no SPIFFE ID.
        check: the error would mention a `/controller/` path.
    references: ["https://netfoundry.io/docs/openziti/reference/ha/bootstrapping/certificates"]
    suppresses: [controller-panic, restart-loop, join-unreachable]
    evidence: [spiffe-multiple-uris, panic-config, agent-op-failed, peer-conn-refused]
    claim: cannot-start
    when:
      - {confidence: certain, steps: [{see: spiffe-subject-mismatch, at: node, as: bad}]}
