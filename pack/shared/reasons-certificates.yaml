# Reasons: certificate validation errors.
version: 1

reasons:
  - id: unknown-authority
    summary: certificate signed by unknown authority
    class: trust
    owner: pki
    texts:
      - 'x509: certificate signed by unknown authority'
      - unable to get local issuer certificate
      - unable to get issuer certificate
      - self-signed certificate
      - self signed certificate
      - self-signed certificate in certificate chain
      - self signed certificate in certificate chain
      - unable to verify the first certificate
      - certificate signature failure
      - The certificate is not correctly signed by the trusted CA
      - Certificate verification failed, e.g. CRL, CA or signature check failed
      - The certificate chain was issued by an authority that is not trusted.
    meaning: The peer presented a certificate that did not chain to a CA that this node trusted.
    resolved-meaning: The peer's certificate did not chain to a CA that this node trusted.
    see-also: >-
      `remote error: tls: unknown certificate authority` is the reverse case, where the peer distrusts this node. A
      bare `certificate verify failed` can also mean a date or hostname problem. If `openssl s_client` shows no
      certificate, add `-alpn ziti-ctrl` for a controller, or `-alpn ziti-edge` or `-alpn ziti-link` for a router.
    causes:
      - cause: The identity or CA bundle predates a CA change.
        check: >-
          compare `openssl s_client -connect <host>:<port> -showcerts` with the identity's `ca`.
          For a controller's control port, add `-alpn ziti-ctrl`.
        if: {state: tls-fails}
      - cause: The server does not send its intermediate certificate.
        check: '`openssl s_client -showcerts`, with `-alpn ziti-ctrl` for a control port, shows only one certificate.'
        if: {state: tls-fails}
      - cause: A proxy or antivirus product is intercepting TLS.
        check: the certificate's issuer is a corporate CA or security product.
        if: {state: [tls-fails, proxied]}
      - cause: The address points to a different server, such as a public website.
        check: look at the certificate's subject.
        if: {state: [tls-fails, proxied]}
    steps:
      - recipe: recipe-peer-certificate
        with: {untrusted: 'yes', router-id: '{node.routerId}', port: '{.port}'}
        for: tls-fails
      - investigate: >-
          Find out whether the certificate of {.peer|the peer} was replaced by one from another CA, or lost its
          intermediate.
        for: resolved
      - investigate: If it was not, find out whether a proxy or firewall terminated TLS on the path.
        for: [resolved, proxied]
      - prevent: Alert on the expiry and the issuer of that certificate.
        for: resolved

  - id: certificate-expired
    summary: peer's certificate has expired
    class: trust
    owner: pki
    texts:
      - 'x509: certificate has expired or is not yet valid: current time %s is after %s'
      - certificate has expired
      - The certificate validity has expired
    meaning: The peer presented a certificate, or a CA certificate in its chain, that was past its expiry date.
    resolved-meaning: The peer's certificate, or a CA certificate in its chain, was past its expiry date.
    see-also: A similar message containing `is before` is covered by `certificate-not-yet-valid`.
    causes:
      - cause: The certificate was not renewed.
        check: >-
          run `openssl s_client -connect <host>:<port> </dev/null | openssl x509 -noout -dates`.
          For a controller's control port, give `s_client` the option `-alpn ziti-ctrl`.
        if: {state: tls-fails}
      - cause: >-
          The certificate was renewed, but the process has not reloaded it. Before 2.0.0, a controller never reloads a
          web listener's own identity.
        check: the file is newer than the process's start time.
        if: {state: tls-fails}
      - cause: An intermediate or root CA has expired.
        check: review the dates of the whole chain with `-showcerts`.
        if: {state: tls-fails}
      - cause: The local clock is ahead.
        check: compare the host's clock with the real time.
    steps:
      - recipe: recipe-peer-certificate
        with: {expired: 'yes', port: '{.port}'}
        for: tls-fails
      - investigate: >-
          Find out why the certificate of {.peer|the peer} was not renewed or reloaded in time.
        for: [resolved, not clock-wrong]
      - prevent: Alert on the expiry and the issuer of that certificate.
        for: [resolved, not clock-wrong]

  - id: certificate-not-yet-valid
    summary: certificate is not yet valid
    class: trust
    owner: clock
    texts:
      - 'x509: certificate has expired or is not yet valid: current time %s is before %s'
      - certificate is not yet valid
      - The certificate validity starts in the future
    meaning: By this host's clock, the certificate was presented before its start date.
    resolved-meaning: By this host's clock, the certificate had not reached its start date.
    causes:
      - cause: The local clock is behind, for example after a long power-off or on a device with no clock battery.
        check: run `timedatectl`.
      - cause: The issuer's clock was ahead when it signed the certificate.
        check: the certificate's start date really is in the future.
    steps:
      - check: Check the local clock.
        command: '@show-clock'
        expect: the real date and time.
        run-on: '{.at|the affected host}'
        for: clock-wrong
      - case: the local clock is behind
        repair: Enable NTP time synchronization.
        command: sudo timedatectl set-ntp true
        run-on: '{.at|the affected host}'
        warning: a large clock change can expire API sessions on that host.
        for: clock-wrong
      - case: the local clock is correct
        repair: Wait for the start date, or fix the issuer's clock and reissue the certificate.
        for: not clock-wrong

  - id: certificate-not-verified
    summary: certificate verification failed
    class: trust
    owner: pki
    texts: [{text: certificate verify failed, generic: true}] # OpenSSL, whatever is wrong with the certificate
    meaning: The peer's certificate was rejected. The message does not say why.
    resolved-meaning: The peer's certificate was rejected, and no reason was logged.
    causes:
      - cause: The certificate has expired.
        check: compare its dates with the clock of this node.
        if: {state: tls-fails}
      - cause: The certificate is from a CA that this node does not trust, such as that of a proxy.
        check: look at its issuer.
        if: {state: tls-fails}
      - cause: The hostname is not in the certificate's SANs.
        check: compare the SANs with the advertised address.
        if: {state: tls-fails}
    steps:
      - recipe: recipe-served-certificate
        with: {port: '{.port}'}
        for: tls-fails

  - id: certificate-withdrawn
    summary: peer's certificate was revoked
    class: trust
    owner: pki
    texts:
      - {text: certificate revoked, at-end: true}
      - The certificate has been revoked (is on a CRL)
    meaning: The issuing CA has revoked the certificate that the peer presented.
    see-also: >-
      `remote error: tls: revoked certificate` and `alert certificate revoked` refer to this node's own certificate;
      see `our-certificate-expired`.
    causes:
      - cause: The certificate was replaced, or its key was lost or compromised.
    steps:
      - investigate: Ask the CA's administrator why the certificate was revoked.
        warning: do not bypass the revocation check; an attacker may have the key.
      - repair: Issue the peer a new certificate with a new key.
        run-on: "{.peer|the peer's host}"

  - id: name-mismatch
    summary: hostname is not in the certificate's SANs
    class: trust
    owner: pki
    texts:
      - 'x509: certificate is valid for %s, not %s'
      - 'x509: cannot validate certificate for %s because it doesn''t contain any IP SANs'
      - 'x509: certificate is not valid for any names, but wanted to match %s'
      - 'x509: certificate relies on legacy Common Name field, use SANs instead'
      - hostname mismatch
      - IP address mismatch
      - The certificate Common Name (CN) does not match with the expected CN
      - The target principal name is incorrect.
    meaning: The server presented a certificate that is not valid for the hostname or IP address that was dialed.
    resolved-meaning: The server's certificate was not valid for the hostname or IP address that was dialed.
    see-also: >-
      If `openssl s_client` shows no certificate, add `-alpn ziti-ctrl` for a controller, or `-alpn ziti-edge` or
      `-alpn ziti-link` for a router.
    causes:
      - cause: The client dials the server by an IP address or alias.
        check: compare the names in the error.
        if: {state: tls-fails}
      - cause: The advertised address changed after the certificate was issued.
        check: review the server's configuration.
        if: {state: tls-fails}
      - cause: The address points to a different server or a proxy.
        check: >-
          run `openssl s_client -connect <host>:<port> </dev/null | openssl x509 -noout -subject -ext subjectAltName`.
          For a controller's control port, give `s_client` the option `-alpn ziti-ctrl`.
        if: {state: [tls-fails, proxied]}
    steps:
      - recipe: recipe-served-certificate
        with: {misnamed: 'yes', port: '{.port}'}
        for: tls-fails
      - investigate: >-
          Find out whether the certificate of {.peer|the server} was reissued without the dialed name. The error lists
          the names that it had.
        for: resolved
      - investigate: If it was not, find out whether a proxy or ingress answered with its own.
        for: [resolved, proxied]
      - prevent: Alert on the expiry and the issuer of that certificate.
        for: resolved

  - id: own-certificate-lacks-address
    summary: configured address is not in its own certificate's SANs
    owner: operator
    texts:
      - identity is not valid for provided host
    meaning: >-
      The server certificate is missing an address that this node advertises or listens on. A missing advertised
      address prevents startup; any other makes clients reject the certificate.
    causes:
      - cause: The configured address changed after the certificate was issued.
      - cause: The address is mistyped in the configuration.
    steps:
      - check: List the SANs of the certificate in `identity.server_cert`.
        command: '@check-pem {.server-cert|the server certificate} x509 -noout -ext subjectAltName'
        expect: the only names that the configuration can use.
        run-on: '{.at|the affected host}'
      - case: the configured address is wrong
        repair: Correct it and start the process.
        run-on: '{.at|the affected host}'
      - case: the controller needs that address
        repair: Reissue its certificate to include it.
        command: zlog rules show recipe-controller-certificate
        warning: keep all existing SANs, or peers that use them will fail. Back up the old certificate and key first.
        if: {only-for: [controller]}
        risky: true
      - case: the router needs that address
        repair: Add it to `edge.csr.sans`, and re-enroll the router.
        command: zlog rules show recipe-enrol-router
        with: {router: '{node.routerId}', invalid: 'yes'}
        warning: keep all existing SANs, or peers that use them will fail. Back up the old certificate and key first.
        if: {only-for: [router]}
        risky: true

  - id: certificate-wrong-purpose
    summary: certificate has an incompatible key usage or constraint
    class: trust
    owner: pki
    texts:
      - 'x509: certificate specifies an incompatible key usage'
      - 'x509: certificate is not authorized to sign other certificates'
      - 'x509: too many intermediates for path length constraint'
      - 'x509: a root or intermediate certificate is not authorized to sign for this name'
      - unsuitable certificate purpose
      - unsupported certificate purpose
      - {text: invalid CA certificate, at-end: true}
      - path length constraint exceeded
    meaning: The certificate's key usage or CA constraints do not permit this use.
    causes:
      - cause: A client certificate is being used as a server certificate, or the reverse.
        check: run `openssl x509 -noout -ext extendedKeyUsage,keyUsage,basicConstraints -in <file>`.
        if: {state: tls-fails}
      - cause: The certificate was signed by one that is not a CA.
        check: the issuer's certificate shows `CA:FALSE`.
        confirmed-by: [not authorized to sign other certificates, invalid CA certificate]
        if: {state: tls-fails}
      - cause: The chain has more intermediates than the CA's path length allows.
        check: look at `pathlen` in the CA certificates.
        confirmed-by: [path length constraint]
        if: {state: tls-fails}
    steps:
      - check: Check the key usage and constraints of the peer's certificate.
        command: '@on-host openssl x509 -noout -ext extendedKeyUsage,keyUsage,basicConstraints -in {.file|the certificate file}'
        expect: Server Authentication for a server, Client Authentication for a client, and CA:TRUE for an issuer.
        run-on: "{.peer|the peer's host}"
        for: tls-fails
      - case: the peer is configured with the wrong file
        repair: Correct the path and restart it.
        run-on: "{.peer|the peer's host}"
        warning: restarting drops all connections through this process.
      - case: the file is the intended one, and is a controller's
        repair: Reissue the certificate with the correct usage.
        command: zlog rules show recipe-controller-certificate
        warning: back up the old certificate and key before replacing them.
      - case: the file is the intended one, and is not a controller's
        repair: Reissue the certificate with the correct usage, from the same CA.

  - id: certificate-too-weak
    summary: certificate uses an insecure algorithm or a weak key
    class: trust
    owner: pki
    texts:
      - 'x509: cannot verify signature: insecure algorithm %s'
      - EE certificate key too weak
      - CA certificate key too weak
      - CA signature digest algorithm too weak
      - ca md too weak
      - ee key too small
    meaning: Current TLS libraries reject certificates that have short keys or obsolete signatures such as SHA-1.
    causes:
      - cause: The certificate or its CA was issued with outdated settings.
        check: read `Signature Algorithm` and `Public-Key` in `openssl x509 -noout -text -in <file>`.
        if: {state: tls-fails}
    steps:
      - check: Find the weak certificate in the chain.
        command: '@on-host openssl x509 -noout -text -in {.file|the certificate file}'
        expect: SHA-1 or MD5 under Signature Algorithm, or an RSA key below 2048 bits.
        for: tls-fails
      - repair: Reissue it with SHA-256 and either an EC key or an RSA key of at least 2048 bits.
        warning: >-
          replacing a CA means reissuing everything that it signed. Distribute the new CA everywhere before removing
          the old one, or peers will be locked out.
        for: tls-fails

  - id: our-certificate-refused
    summary: peer rejected its certificate
    class: trust
    owner: pki
    texts:
      - 'remote error: tls: bad certificate'
      - 'remote error: tls: unknown certificate authority'
      - 'remote error: tls: unknown certificate'
      - 'remote error: tls: unsupported certificate'
      - tlsv1 alert unknown ca
      - alert bad certificate
      - alert certificate unknown
      - alert unsupported certificate
    meaning: The peer sent a TLS alert for this node's certificate. Only the peer's log records why.
    resolved-meaning: The peer sent a TLS alert for this node's certificate, and only the peer logged why.
    causes:
      - cause: This node is the server, and a browser, scanner or client does not trust it.
        check: identify the remote address; a client logs `unknown authority`, an expiry or a hostname mismatch.
        if: {only-for: [controller, router], state: tls-fails}
      - cause: This node was enrolled in a different network or before a CA change.
        check: run `openssl x509 -noout -issuer` on this node's certificate.
        if: {state: tls-fails}
      - cause: This node's certificate has expired.
        check: run `openssl x509 -noout -enddate` on it.
        if: {state: tls-fails}
    steps:
      - investigate: If the peer is one of yours, find the reason in its log.
        command: '@log-since {.peer-unit|the systemd unit of the peer} "{.time}"'
        expect: an expiry, an unknown authority or a hostname mismatch. An unknown client can be ignored.
        run-on: "{.peer|the peer's host}"
      - recipe: recipe-own-certificate
        with: {node: '{node.name}', router-id: '{node.routerId}'}
        for: tls-fails

  - id: our-certificate-expired
    summary: peer rejected its certificate as expired or revoked
    class: trust
    owner: self
    texts:
      - 'remote error: tls: expired certificate'
      - 'remote error: tls: revoked certificate'
      - alert certificate expired
      - alert certificate revoked
    meaning: The peer sent a TLS alert saying that this node's certificate is no longer valid.
    resolved-meaning: The peer sent a TLS alert saying that this node's certificate had expired.
    causes:
      - cause: The certificate was not renewed in time, for example because the node was offline.
        check: run `openssl x509 -noout -dates` on this node's certificate.
        if: {state: tls-fails}
      - cause: The peer's clock is ahead.
        check: run `timedatectl` on the peer.
        if: {not-text: [revoked]}
      - {id: revoked, if: {text: [revoked]}}
    steps:
      - investigate: Find out who revoked the certificate and why.
        warning: do not re-enroll until you know the reason; the device may have been stolen.
        for: revoked
      - repair: If the node is still yours, give it a new key and certificate.
        for: revoked
      - recipe: recipe-own-certificate
        with: {expired: 'yes', node: '{node.name}', router-id: '{node.routerId}'}
        for: not revoked

  - id: client-certificate-missing
    summary: client did not provide a certificate
    owner: target
    texts:
      - 'tls: client didn''t provide a certificate'
      - 'remote error: tls: certificate required'
      - alert certificate required
      - peer did not return a certificate
    meaning: The server requires mutual TLS, but received no client certificate.
    causes:
      - cause: A browser, health check, scanner or curl connected to an OpenZiti port.
        check: look at the remote address.
        if: {only-for: [controller, router]}
      - cause: A load balancer or proxy is terminating TLS.
        check: the remote address belongs to that device.
        if: {state: tls-fails}
      - cause: The client's identity has no certificate.
        check: inspect its identity file.
        if: {state: tls-fails}
    steps:
      - check: Find out whose remote address the message shows. Ignore a scanner or a browser.
        if: {only-for: [controller, router]}
      - check: Check that the client dials the intended port, and that it is configured with a certificate.
        if: {except-for: [controller, router]}
      - case: a load balancer or proxy terminates TLS
        repair: Switch it to TLS passthrough (SSL passthrough; in HAProxy, TCP mode without `ssl` on `bind`).
        warning: this change drops every connection through that device.
      - case: the client has no certificate
        repair: Give it the identity file that its enrollment created.
        if: {except-for: [controller, router]}
      - case: it is a health check
        prevent: Point it at a dedicated health check port.
        if: {only-for: [controller, router]}

  - id: certificate-refused-by-macos
    summary: macOS rejected the server's certificate
    class: trust
    owner: pki
    texts: # on macOS, Go uses the system verifier, which returns these errors
      - certificate is not standards compliant
      - certificate is not trusted
    meaning: >-
      macOS applies stricter certificate rules than other systems. `not standards compliant` means that the
      certificate is valid for more than 825 days, or is missing the SAN or the `serverAuth` usage.
    causes:
      - cause: The certificate was created manually or with an outdated tool.
        check: run `openssl x509 -noout -text -in <file>`.
        if: {state: tls-fails}
      - cause: The Mac does not trust the issuing CA.
        confirmed-by: [certificate is not trusted]
        if: {state: tls-fails}
      - {id: certificate-not-trusted, if: {text: [certificate is not trusted]}}
    steps:
      - check: Check the certificate's validity period, SANs and extended key usage.
        command: timeout 10 openssl s_client -connect {.host}:{.port} </dev/null | openssl x509 -noout -dates -ext subjectAltName,extendedKeyUsage
        expect: >-
          a future notAfter date, the dialed name among the SANs, and server authentication among any key usages.
        run-on: the Mac
        for: tls-fails
      - repair: >-
          Reissue the server's certificate with a validity of at most 825 days, its existing SANs plus the hostname,
          and `serverAuth` usage. With Helm, set `cert.duration`, which is ten years by default.
        command: '@change-name'
        run-on: the controller's host
        for: [not certificate-not-trusted, tls-fails]
      - repair: >-
          If the issuer is your network's CA, give the client that CA certificate, copied from the controller's files.
        run-on: the Mac
        for: [certificate-not-trusted, tls-fails]
