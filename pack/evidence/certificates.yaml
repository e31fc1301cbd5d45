# Findings from certificate files. See members.yaml.
version: 1

diagnoses:
  - id: controllers-share-id
    title: Two controllers have certificates with the same ID
    headline: "{f.node} and {f.other} have the same controller ID, {f.shared}"
    kind: fault
    severity: critical
    summary: >-
      The certificates of {f.other} ({f.other-address}) and {f.node} ({f.address}) both have the ID {f.shared}.
    cause: >-
      Raft identifies a member by this ID, so adding one of the two controllers removes the other from the cluster.
      The certificates were probably copied from one host to the other.
    remedy:
      - check: "List the members to see which address currently holds the ID."
        command: '@cluster list'
        run-on: the leader
      - repair: Issue new client and server certificates for the other controller, with a new, unique ID.
        command: zlog rules show recipe-controller-certificate
        with: {duplicate: 'yes', reset-follows: 'yes'}
        warning: Use the same root CA, or the other controllers will reject the certificates.
      - repair: Reset that controller and add it to the cluster under its new ID.
        command: zlog rules show recipe-fresh-data
        warning: >-
          Anything that exists only on it will be lost. Do not remove the shared ID from the cluster; that would remove
          the working member.
        risky: true
        for: any
    confirm:
      - command: '@check-stored-pem "${CERT:?the identity.cert path}" x509 -noout -subject'
        expect: the same common name on both controllers
    alternatives: [{cause: The two configurations belong to different networks, check: their member lists have no address in common}]
    references: ["https://netfoundry.io/docs/openziti/reference/ha/bootstrapping/certificates"]
    explains: [duplicate-controller-id, duplicate-controller-name, advertise-address-changed, removed-member-still-running, not-initialized]
    when: [{confidence: certain, steps: [{see: "fact:controllers-share-id", as: f}]}]

  - id: certificate-file-expired
    title: A certificate has expired
    headline: "The {f.role} certificate of {f.node} has expired"
    kind: fault
    severity: critical
    summary: >-
      The {f.role} certificate of {f.node} in {f.file} expired on {f.date}, before {f.when} ({f.time}).
    cause: >-
      Peers reject new TLS connections that depend on it. Established connections stay up, which can hide the problem
      until a restart.
    causes:
      - {id: role-ca, if: {text: [role=CA]}}
      - {id: kind-router, if: {text: [kind=router]}}
      - {id: kind-controller, if: {text: [kind=controller]}}
    remedy:
      - repair: >-
          Renew the CA certificate with its existing key and subject. Update the chain files and CA bundles that
          contain it.
        command: '@change-file'
        warning: Do not give the CA a new key. Every router and identity enrolled under it would have to re-enroll.
        for: role-ca
      - case: the controller's package, image or chart issued it
        repair: Renew the certificate of {f.node}.
        command: zlog rules show recipe-renew-certificates
        with: {node: '{f.node}'}
        warning: Keep the same root CA, SANs and SPIFFE ID, or peers will reject the new certificate.
        for: not kind-router
      - case: you issued it for a controller
        repair: Reissue the certificate of {f.node}.
        command: zlog rules show recipe-controller-certificate
        with: {node: '{f.node}'}
        warning: Keep the same root CA, SANs and SPIFFE ID, or peers will reject the new certificate.
        for: not kind-router
      - repair: "Re-enroll the router. If the file is in `alt_server_certs`, renew it at its issuer instead."
        command: zlog rules show recipe-enrol-router
        with: {host: '{f.node}', expired: 'yes'}
        warning: Re-enrolling invalidates the current certificates, and the router is offline until it completes.
        for: [not kind-controller, any]
        risky: true
      - repair: Unless that procedure restarted {f.node}, restart it to load the new certificate.
        warning: restarting drops its connections.
        cluster-warning: Restart one controller at a time, to preserve quorum.
    confirm:
      - command: '@check-stored-pem {f.path|the path of the certificate} x509 -noout -dates'
        expect: notAfter is in the past
    alternatives: [{cause: The file is an old copy, check: the file on the host has a later notAfter}]
    references: ["https://netfoundry.io/docs/openziti/reference/ha/bootstrapping/certificates"]
    explains: [certificate-expired, router-certificate-expired, certificate-refused-by-many, join-unreachable, voter-not-connected, member-list-has-no-leader, terminators-on-offline-routers]
    evidence: [cert-bad-remote, cert-remote-expired, cert-expired, peer-cert-expired]
    when:
      - confidence: certain
        steps: [{see: "fact:certificate-file-expired", as: f, where: {role: "!CA"}}]
      - confidence: certain
        headline: "A CA certificate in the chain of {f.node} has expired"
        summary: >-
          The CA certificate "{f.subject}" in {f.file} expired on {f.date}, before {f.when} ({f.time}). The chain of
          {f.node} depends on this intermediate or root.
        steps: [{see: "fact:certificate-file-expired", as: f, where: {role: CA}}]

  - id: certificate-file-not-yet-valid
    title: A certificate is not yet valid
    headline: "The {f.role} certificate of {f.node} is not yet valid"
    kind: fault
    severity: error
    summary: >-
      The {f.role} certificate of {f.node} in {f.file} is not valid before {f.date}, which is after {f.when}
      ({f.time}).
    cause: >-
      Peers reject it until then. If the certificate was issued after the logs were written, they do not show its
      effect.
    causes:
      - {id: kind-router, if: {text: [kind=router]}}
    remedy:
      - check: Check the clock.
        command: '@show-clock'
        expect: the real time on both. If the clock of {f.node} is behind, correcting it is enough.
        run-on: '{f.node} and the host that issued the certificate'
      - repair: "If the issuing host's clock was ahead, correct it and reissue the certificate."
        command: zlog rules show recipe-controller-certificate
        with: {node: '{f.node}'}
        warning: Keep the same root CA, SANs and SPIFFE ID, or peers will reject the new certificate.
        for: not kind-router
      - repair: If the controller's clock was ahead, correct it and re-enroll the router.
        command: zlog rules show recipe-enrol-router
        with: {host: '{f.node}', invalid: 'yes'}
        warning: Re-enrolling invalidates the current certificates, and the router is offline until it completes.
        for: kind-router
        risky: true
    confirm:
      - command: '@check-stored-pem {f.path|the path of the certificate} x509 -noout -dates'
        expect: notBefore is in the future
    alternatives: [{cause: The certificate was replaced after the logs ended, check: notBefore is now in the past}]
    references: ["https://netfoundry.io/docs/openziti/reference/ha/bootstrapping/certificates"]
    explains: [certificate-not-yet-valid, certificate-refused-by-many, join-unreachable, voter-not-connected]
    evidence: [cert-bad-remote]
    when: [{confidence: certain, steps: [{see: "fact:certificate-file-not-yet-valid", as: f}]}]

  - id: certificate-file-spiffe-id-invalid
    title: A controller's certificate has no valid SPIFFE ID
    kind: fault
    severity: critical
    summary: "The {f.role} certificate in {f.file} has no SPIFFE ID among its URI SANs, so it does not identify {f.node}."
    cause: >-
      A clustered controller needs spiffe://DOMAIN/controller/ID in both its client and server certificates, where ID
      is the common name of identity.cert. Otherwise it fails at startup or its peers reject it.
    remedy:
      - repair: "Reissue the {f.role} certificate with --spiffe-id controller/{f.id|ID} and replace {f.file}."
        command: zlog rules show recipe-controller-certificate
        warning: Keep the same root CA and SANs. An existing member must also keep the ID that the member list shows.
        impact: stop
        member: '{f.node}'
    confirm:
      - command: '@check-stored-pem "${CERT:?the path of the certificate}" x509 -noout -subject -ext subjectAltName'
        expect: no URI of the form spiffe://DOMAIN/controller/ID that matches the common name
    alternatives: [{cause: The file is an old copy, check: the file on the host has the SPIFFE ID}]
    references: ["https://netfoundry.io/docs/openziti/reference/ha/bootstrapping/certificates"]
    explains: [certificate-no-spiffe-id, certificate-id-mismatch, controller-panic, restart-loop, join-unreachable, voter-not-connected]
    evidence: [no-spiffe-peer, no-spiffe-self, spiffe-bad-path, spiffe-subject-mismatch]
    when:
      - confidence: certain
        headline: "The {f.role} certificate of {f.node} is missing its SPIFFE ID"
        steps: [{see: "fact:certificate-file-spiffe-id-invalid", as: f, where: {problem: missing}}]
      - confidence: certain
        headline: "The {f.role} certificate of {f.node} has a malformed SPIFFE ID"
        summary: "The {f.role} certificate of {f.node} in {f.file} has {f.spiffe}, which is not a single controller SPIFFE ID."
        steps: [{see: "fact:certificate-file-spiffe-id-invalid", as: f, where: {problem: malformed}}]
      - confidence: certain
        headline: "The SPIFFE ID of {f.node} does not match its common name"
        summary: >-
          The {f.role} certificate of {f.node} in {f.file} has the SPIFFE ID {f.spiffe}, which does not match the common
          name of its identity.cert, {f.id}.
        steps: [{see: "fact:certificate-file-spiffe-id-invalid", as: f, where: {problem: mismatch}}]

  - id: certificate-chain-untrusted
    title: A certificate chain does not lead to a trusted CA
    headline: "The {f.role} certificate of {f.node} is not trusted by {f.verifiers}"
    kind: fault
    severity: critical
    summary: >-
      The chain of {f.node} in {f.file} is not signed by any CA in the identity.ca bundle of {f.verifiers}.
    cause: >-
      TLS connections between them fail. Either the certificate was issued under a different root CA, or the file is
      missing an intermediate certificate.
    remedy:
      - check: Set CERT to a copy of {f.file} and CA to the identity.ca path, and check which issuer is missing.
        command: openssl verify -partial_chain -CAfile "${CA:?}" -untrusted "${CERT:?}" "$CERT"
        expect: an error under the name of the certificate whose issuer is missing.
        run-on: '{f.verifier}'
      - case: it is an intermediate CA
        repair: Append that certificate to {f.file} and restart {f.node}.
        command: '@change-file'
        warning: restarting drops the node's connections.
      - case: the certificates are already under the network's root CA
        repair: Correct the identity.ca bundle of {f.verifiers}.
        command: '@change-file'
      - case: otherwise
        repair: Reissue the certificates under the network's root CA.
        command: zlog rules show recipe-change-ca
        warning: Do not replace the root CA of a working network. Every router and identity would have to re-enroll.
    confirm:
      - command: 'openssl verify -partial_chain -CAfile "${CA:?the CA bundle}" -untrusted "${CERT:?the chain file}" "$CERT"'
        expect: unable to get local issuer certificate
    alternatives: [{cause: The two nodes belong to different networks, check: they are not meant to connect}]
    references: ["https://netfoundry.io/docs/openziti/reference/ha/bootstrapping/certificates"]
    explains: [certificate-wrong-ca, certificate-refused-by-many, join-unreachable, not-initialized, voter-not-connected, trust-domains-differ]
    evidence: [cert-bad-remote, cert-unknown-authority, peer-cert-unknown-authority]
    when:
      - confidence: certain
        steps: [{see: "fact:certificate-chain-untrusted", as: f, where: {domain: ""}}]
      - confidence: certain
        summary: >-
          The chain of {f.node} in {f.file} is not signed by any CA in the identity.ca bundle of {f.verifiers}. The
          trust domains also differ ({f.domain} and {f.other-domain}), which suggests a separately created PKI.
        steps: [{see: "fact:certificate-chain-untrusted", as: f, where: {domain: "!"}}]

  - id: advertised-host-not-in-sans
    title: An advertised hostname is not in the server certificate's SANs
    headline: "{f.node} advertises {f.host}, which is not in its certificate's SANs"
    kind: fault
    severity: error
    summary: "{f.node} advertises {f.host}, but the SANs of its server certificate in {f.file} cover {f.sans|no hosts}."
    cause: >-
      Peers and clients that dial the advertised address reject the certificate. In 1.4.0 and later, the {f.kind} also
      refuses to start.
    causes:
      - {id: kind-router, if: {text: [kind=router]}}
      - {id: kind-controller, if: {text: [kind=controller]}}
    remedy:
      - case: the advertised address is a mistake
        repair: Change it in {f.config} to a name that the certificate covers, and restart the process.
        command: '@change-config'
        run-on: '{f.node}'
        warning: >-
          a member with a new address is unreachable until Raft has stored it, and enrolled clients may keep the old one.
          Restarting drops its connections.
      - case: the controller needs that address
        repair: Reissue the server certificate with {f.host} added to its SANs.
        command: zlog rules show recipe-controller-certificate
        with: {node: '{f.node}'}
        warning: Keep the existing SANs, or nodes and clients that still use them will be unable to connect.
        for: not kind-router
      - case: the router needs that address
        repair: Add {f.host} under edge.csr.sans and re-enroll the router.
        command: zlog rules show recipe-enrol-router
        with: {host: '{f.node}', invalid: 'yes'}
        warning: Re-enrolling invalidates the current certificates, and the router is offline until it completes.
        for: [not kind-controller, any]
        risky: true
    confirm:
      - command: '@check-stored-pem {f.path|the identity.server_cert path} x509 -noout -ext subjectAltName'
        expect: "{f.host} is not listed"
    alternatives: [{cause: A proxy terminates TLS for this name, check: the name resolves to a proxy with its own certificate}]
    references: ["https://netfoundry.io/docs/openziti/reference/ha/bootstrapping/certificates"]
    explains: [certificate-hostname-mismatch, certificate-refused-by-many, join-unreachable, restart-loop, voter-not-connected]
    evidence: [cert-bad-remote, cert-name-mismatch, peer-cert-wrong-name, web-address-not-in-certificate, router-address-not-in-certificate]
    when: [{confidence: certain, steps: [{see: "fact:advertised-host-not-in-sans", as: f}]}]

  - id: trust-domains-differ
    title: Controllers are in different trust domains
    kind: fault
    severity: info
    summary: "{f.node} is in the trust domain {f.domain}, and {f.other} is in {f.other-domain}."
    cause: OpenZiti's documentation asks for one trust domain per cluster, but controllers do not enforce it.
    remedy: [{prevent: Use one trust domain the next time you issue controller certificates.}]
    confirm:
      - command: '@check-stored-pem "${CERT:?the identity.server_cert path}" x509 -noout -ext subjectAltName'
        expect: different domains after spiffe:// on the two controllers
    alternatives: [{cause: A migration to a new trust domain is in progress, check: additionalTrustDomains is set}]
    references: ["https://netfoundry.io/docs/openziti/reference/ha/bootstrapping/certificates"]
    when: [{confidence: certain, steps: [{see: "fact:trust-domains-differ", as: f}]}]
