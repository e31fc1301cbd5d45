version: 1

reasons:
  - id: unknown-authority
    because: certificate signed by unknown authority
    whose: pki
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
      - certificate verify failed
      - The certificate is not correctly signed by the trusted CA
      - Certificate verification failed, e.g. CRL, CA or signature check failed
      - The certificate chain was issued by an authority that is not trusted.
    meaning: The peer's certificate does not chain to a CA that this node trusts.
    beside: >-
      `remote error: tls: unknown certificate authority` is the reverse case, where the peer distrusts this node. A
      bare `certificate verify failed` can also mean a date or hostname problem. If `openssl s_client` shows no
      certificate, add `-alpn ziti-ctrl` for a controller, or `-alpn ziti-edge` or `-alpn ziti-link` for a router.
    causes:
      - cause: The identity or CA bundle predates a CA change.
        check: compare `openssl s_client -connect HOST:PORT -showcerts` with the identity's `ca`.
        stage: tls
      - cause: The server does not send its intermediate certificate.
        check: '`openssl s_client -showcerts` shows only one certificate.'
        stage: tls
      - cause: A proxy or antivirus product is intercepting TLS.
        check: the certificate's issuer is a corporate CA or security product.
        stage: tls
      - cause: The address points to a different server, such as a public website.
        check: look at the certificate's subject.
        stage: tls
    steps:
      - do: Inspect the certificate chain served at this address.
        command: openssl s_client -connect {.host}:{.port} -showcerts </dev/null
        machine: '{.at|the affected host}'
        stage: tls
      - do: If the wrong server responds, correct the address or exempt it from TLS inspection.
        stage: tls
      - do: >-
          If the server sends only its leaf certificate, append the intermediate to its certificate file and restart
          it.
        machine: the server
        danger: back up the file first. Restarting drops the server's connections.
        stage: tls
      - do: If the CA has changed, append the new CA certificate to the identity's `ca` file.
        machine: '{.at|the affected host}'
        danger: >-
          copy the CA from the server's own files, not from the openssl output, which an attacker could have supplied.
          Do not remove the old CA yet.
        stage: tls

  - id: certificate-expired
    because: peer's certificate has expired
    whose: pki
    texts:
      - 'x509: certificate has expired or is not yet valid: current time %s is after %s'
      - certificate has expired
      - The certificate validity has expired
    meaning: The peer's certificate, or a CA certificate in its chain, is past its expiry date.
    beside: A similar message containing `is before` is covered by `certificate-not-yet-valid`.
    causes:
      - cause: The certificate was not renewed.
        check: run `openssl s_client -connect HOST:PORT </dev/null | openssl x509 -noout -dates`.
        stage: tls
      - cause: >-
          The certificate was renewed, but the process has not reloaded it. Before 2.0.0, a controller never reloads a
          web listener's own identity.
        check: the file is newer than the process's start time.
        stage: tls
      - cause: An intermediate or root CA has expired.
        check: review the dates of the whole chain with `-showcerts`.
        stage: tls
      - cause: The local clock is ahead.
        check: compare `current time` in the error with the real time.
    steps:
      - do: Check the local clock, and correct it if it is ahead.
        command: timedatectl
        machine: '{.at|the affected host}'
        danger: a large clock change can expire API sessions on that host.
      - do: Compare the certificate file's expiry date with the one in the error.
        command: openssl x509 -noout -subject -dates -in {.cert-file|the certificate file}
        machine: the peer's host
        stage: tls
      - do: If the file has already been renewed, restart the process to load it.
        command: sudo systemctl restart {.service}
        machine: the peer's host
        danger: restarting drops all connections through this process.
        stage: tls
      - do: If the file has expired too, renew it with the same CA and restart the process.
        machine: the peer's host
        danger: back up the old certificate and key first. Do not create a new CA; no peer would trust it.
        stage: tls

  - id: certificate-not-yet-valid
    because: certificate is not yet valid
    whose: clock
    texts:
      - 'x509: certificate has expired or is not yet valid: current time %s is before %s'
      - certificate is not yet valid
      - The certificate validity starts in the future
    meaning: >-
      The certificate's start date is in the future according to this host, which almost always means that a clock is
      wrong.
    causes:
      - cause: The local clock is behind, for example after a long power-off or on a device with no clock battery.
        check: run `timedatectl`.
      - cause: The issuer's clock was ahead when it signed the certificate.
        check: the start date in the error really is in the future.
    steps:
      - do: Check the local clock.
        command: timedatectl
        machine: '{.at|the affected host}'
      - do: If it is behind, enable NTP time synchronization.
        command: sudo timedatectl set-ntp true
        machine: '{.at|the affected host}'
        danger: a large clock change can expire API sessions on that host.
      - do: If it is correct, wait for the start date, or fix the issuer's clock and reissue the certificate.

  - id: certificate-withdrawn
    because: peer's certificate was revoked
    whose: pki
    texts:
      - {text: certificate revoked, end: true}
      - The certificate has been revoked (is on a CRL)
    meaning: The issuing CA has revoked the certificate that the peer presented.
    beside: >-
      `remote error: tls: revoked certificate` and `alert certificate revoked` refer to this node's own certificate;
      see `our-certificate-expired`.
    causes:
      - cause: The certificate was replaced, or its key was lost or compromised.
    steps:
      - do: Ask the CA's administrator why the certificate was revoked.
        danger: do not bypass the revocation check; an attacker may have the key.
      - do: Issue the peer a new certificate with a new key.
        machine: the peer's host

  - id: name-mismatch
    because: hostname is not in the certificate's SANs
    whose: pki
    texts:
      - 'x509: certificate is valid for %s, not %s'
      - 'x509: cannot validate certificate for %s because it doesn''t contain any IP SANs'
      - 'x509: certificate is not valid for any names, but wanted to match %s'
      - 'x509: certificate relies on legacy Common Name field, use SANs instead'
      - hostname mismatch
      - IP address mismatch
      - The certificate Common Name (CN) does not match with the expected CN
      - The target principal name is incorrect.
    meaning: The server's certificate is not valid for the hostname or IP address that was dialed.
    beside: >-
      If `openssl s_client` shows no certificate, add `-alpn ziti-ctrl` for a controller, or `-alpn ziti-edge` or
      `-alpn ziti-link` for a router.
    causes:
      - cause: The client dials the server by an IP address or alias.
        check: compare the names in the error.
        stage: tls
      - cause: The advertised address changed after the certificate was issued.
        check: review the server's configuration.
        stage: tls
      - cause: The address points to a different server or a proxy.
        check: run `openssl s_client -connect HOST:PORT </dev/null | openssl x509 -noout -subject -ext subjectAltName`.
        stage: tls
    steps:
      - do: List the certificate's SANs.
        command: openssl s_client -connect {.host}:{.port} </dev/null | openssl x509 -noout -subject -ext subjectAltName
        machine: '{.at|the affected host}'
        stage: tls
      - do: If one of them resolves to this server, configure the client to dial that name.
        machine: '{.at|the affected host}'
        stage: tls
      - do: If none does, reissue the server's certificate with the dialed name and restart the server.
        machine: the server
        danger: >-
          keep all existing SANs, or other clients will reject the server. Back up the old files first; restarting
          drops the server's connections.
        stage: tls

  - id: own-certificate-lacks-address
    because: configured address is not in its own certificate's SANs
    whose: operator
    texts:
      - identity is not valid for provided host
    meaning: >-
      The server certificate is missing an address that this node advertises or listens on. A missing advertised
      address prevents startup; any other makes clients reject the certificate.
    causes:
      - cause: The configured address changed after the certificate was issued.
      - cause: The address is mistyped in the configuration.
    steps:
      - do: List the SANs of the certificate in `identity.server_cert`.
        command: openssl x509 -noout -ext subjectAltName -in {.server-cert|the server certificate}
        machine: '{.at|the affected host}'
      - do: If the configured address is wrong, correct it and start the process.
        machine: '{.at|the affected host}'
      - do: If the address is correct, reissue the certificate to include it.
        machine: '{.at|the affected host}'
        danger: keep all existing SANs, or peers that use them will fail. Back up the old certificate and key first.

  - id: certificate-wrong-purpose
    because: certificate has an incompatible key usage or constraint
    whose: pki
    texts:
      - 'x509: certificate specifies an incompatible key usage'
      - 'x509: certificate is not authorized to sign other certificates'
      - 'x509: too many intermediates for path length constraint'
      - 'x509: a root or intermediate certificate is not authorized to sign for this name'
      - unsuitable certificate purpose
      - unsupported certificate purpose
      - {text: invalid CA certificate, end: true}
      - path length constraint exceeded
    meaning: The certificate's key usage or CA constraints do not permit this use.
    causes:
      - cause: A client certificate is being used as a server certificate, or the reverse.
        check: run `openssl x509 -noout -ext extendedKeyUsage,keyUsage,basicConstraints -in FILE`.
        stage: tls
      - cause: The certificate was signed by one that is not a CA.
        check: the issuer's certificate shows `CA:FALSE`.
        stage: tls
        confirmed-by: [not authorized to sign other certificates, invalid CA certificate]
      - cause: The chain has more intermediates than the CA's path length allows.
        check: look at `pathlen` in the CA certificates.
        stage: tls
        confirmed-by: [path length constraint]
    steps:
      - do: Check the key usage and constraints of the peer's certificate.
        command: openssl x509 -noout -ext extendedKeyUsage,keyUsage,basicConstraints -in {.file|the certificate file}
        machine: the peer's host
        stage: tls
      - do: If the peer is configured with the wrong file, correct the path and restart it.
        machine: the peer's host
        danger: restarting drops all connections through this process.
      - do: If the file is the intended one, reissue the certificate with the correct usage.
        danger: back up the old certificate and key before replacing them.

  - id: certificate-too-weak
    because: certificate uses an insecure algorithm or a weak key
    whose: pki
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
        check: read `Signature Algorithm` and `Public-Key` in `openssl x509 -noout -text -in FILE`.
        stage: tls
    steps:
      - do: Find the weak certificate in the chain.
        command: openssl x509 -noout -text -in {.file|the certificate file}
        stage: tls
      - do: Reissue it with SHA-256 and either an EC key or an RSA key of at least 2048 bits.
        danger: >-
          replacing a CA means reissuing everything that it signed. Distribute the new CA everywhere before removing
          the old one, or peers will be locked out.
        stage: tls

  - id: our-certificate-refused
    because: peer rejected its certificate
    whose: pki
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
    causes:
      - cause: This node is the server, and a browser, scanner or client does not trust it.
        check: identify the remote address; a client logs `unknown authority`, an expiry or a hostname mismatch.
        stage: tls
      - cause: This node was enrolled in a different network or before a CA change.
        check: run `openssl x509 -noout -issuer` on this node's certificate.
        stage: tls
      - cause: This node's certificate has expired.
        check: run `openssl x509 -noout -enddate` on it.
        stage: tls
    steps:
      - do: Check the remote address; an unknown client is probably a browser or scanner and can be ignored.
      - do: If the peer is one of yours, find the reason in its log.
        command: sudo journalctl -u {.service} --since "{.time}"
        machine: the peer's host
      - do: Check the issuer and dates of this node's certificate.
        command: openssl x509 -noout -subject -issuer -dates -in {.cert-file|the certificate file}
        machine: '{.at|the affected host}'
        stage: tls

  - id: our-certificate-expired
    because: peer rejected its certificate as expired or revoked
    whose: self
    texts:
      - 'remote error: tls: expired certificate'
      - 'remote error: tls: revoked certificate'
      - alert certificate expired
      - alert certificate revoked
    meaning: The peer sent a TLS alert saying that this node's certificate is no longer valid.
    causes:
      - cause: The certificate was not renewed in time, for example because the node was offline.
        check: run `openssl x509 -noout -dates` on this node's certificate.
        stage: tls
      - cause: The peer's clock is ahead.
        check: run `timedatectl` on the peer.
        if: {text: [expired]}
    steps:
      - do: Check the expiry date of this node's certificate.
        command: openssl x509 -noout -subject -dates -in {.cert-file|the certificate file}
        machine: '{.at|the affected host}'
        stage: tls
      - do: If it is still valid, check the peer's clock.
        command: timedatectl
        machine: the peer's host
        if: {text: [expired]}
      - do: Find out who revoked the certificate and why.
        danger: do not re-enroll until you know the reason; the device may have been stolen.
        if: {text: [revoked]}
      - do: If a router's certificate has expired and it cannot connect to renew it, issue a new enrollment token.
        command: ziti edge re-enroll edge-router {.name|the router name} -o {.file|a name for the token file}.jwt
        danger: >-
          this invalidates the router's certificate immediately. Once its control channel drops, the router is locked
          out until you enroll it with the new token, valid for 3 hours.
      - do: Back up the router's directory, including its certificates and key.
        command: sudo cp -a /var/lib/ziti-router/. /var/lib/ziti-router-$(date +%F-%H%M)
        machine: the router's host
      - do: Enroll the router with the new token.
        command: sudo sh -c 'cd /var/lib/ziti-router && ziti router enroll config.yml --jwt /{.path|the directory of the token file}/{.file|the token file without .jwt}.jwt'
        machine: the router's host
        danger: >-
          this overwrites the router's certificates. Run it only in the service's working directory (shown for the
          Linux package), or the certificate may be saved in the wrong place and the token spent.
      - do: Restore ownership of the files to the service account and restart the router.
        command: sudo chown -R --reference=/var/lib/ziti-router/ /var/lib/ziti-router/ && sudo systemctl restart ziti-router
        machine: the router's host
        danger: restarting drops all connections through this router.

  - id: client-certificate-missing
    because: client did not provide a certificate
    whose: target
    texts:
      - 'tls: client didn''t provide a certificate'
      - 'remote error: tls: certificate required'
      - alert certificate required
      - peer did not return a certificate
    meaning: The server requires mutual TLS, but received no client certificate.
    causes:
      - cause: A browser, health check, scanner or curl connected to an OpenZiti port.
        check: look at the remote address.
      - cause: A load balancer or proxy is terminating TLS.
        check: the remote address belongs to that device.
        stage: tls
      - cause: The client's identity has no certificate.
        check: inspect its identity file.
        stage: tls
    steps:
      - do: Check the remote address; scanners and health checks can be ignored.
      - do: If it is a load balancer or proxy, switch it to TCP mode or TLS passthrough.
        machine: that device
        danger: this change drops every connection through that device.
      - do: Point health checks at a dedicated health check port.

  - id: key-mismatch
    because: private key does not match the certificate
    whose: pki
    texts:
      - 'tls: private key does not match public key'
      - 'tls: private key type does not match public key type'
      - 'remote error: tls: error decrypting message'
      - 'tls: invalid signature by the client certificate'
      - 'tls: invalid signature by the server certificate'
      - the active certificate and key could not be set, invalid pair, or could not parse
      - key values mismatch
    meaning: The certificate's public key belongs to a different private key.
    causes:
      - cause: Only one of the two files was renewed or restored.
        check: '`openssl x509 -noout -pubkey -in CERT` and `openssl pkey -pubout -in KEY` should print the same key.'
      - cause: The chain file starts with a different certificate, such as the CA.
        check: the leaf certificate must come first.
    steps:
      - do: Compare the public key hashes, which must be identical.
        command: openssl x509 -noout -pubkey -in {.cert|the certificate} | sha256sum; openssl pkey -pubout -in {.key} | sha256sum
        machine: the host that owns the key pair
      - do: If they differ, restore the matching file from a backup or the last renewal, and restart the process.
        machine: the host that owns the key pair
        danger: >-
          move the old key aside instead of overwriting it; another certificate may depend on it. Restarting drops the
          process's connections.

  - id: not-tls
    because: TLS and plaintext protocol mismatch
    whose: operator
    texts:
      - 'tls: first record does not look like a TLS handshake'
      - 'http: server gave HTTP response to HTTPS client'
      - malformed HTTP response
      - wrong version number
      - packet length too long
      - {text: http request, end: true}
      - client sent an HTTP request to an HTTPS server
    meaning: One end of the connection is using TLS and the other is not.
    causes:
      - cause: The URL uses `http://` instead of `https://`, or the reverse.
        check: review the configured URL.
      - cause: The port is wrong.
        check: run `openssl s_client -connect HOST:PORT`.
      - cause: A scanner, health check or proxy is sending plaintext.
        check: look at the remote address.
    steps:
      - do: On a server, check the remote address; an unknown one is probably a scanner and can be ignored.
      - do: On a client, check whether the target port serves TLS.
        command: openssl s_client -connect {.host}:{.port} </dev/null
        machine: '{.at|the affected host}'
      - do: Correct the scheme or port in the client's configuration.

  - id: no-common-tls
    because: no common TLS version or cipher suite
    whose: operator
    texts:
      - protocol version not supported
      - 'remote error: tls: handshake failure'
      - 'tls: client offered only unsupported versions'
      - 'tls: no cipher suite supported by both client and server'
      - 'tls: server selected unsupported protocol version'
      - tlsv1 alert protocol version
      - alert handshake failure
      - no shared cipher
      - {text: unsupported protocol, end: true}
    meaning: The client and server could not agree on TLS parameters.
    causes:
      - cause: An old client or operating system does not support TLS 1.2.
        check: run `openssl s_client -connect HOST:PORT -tls1_2`.
        stage: tls
      - cause: The range set by `minTLSVersion` and `maxTLSVersion` is too narrow.
        check: review the `web` section of the configuration.
        stage: tls
      - cause: The client does not support the server certificate's key type.
        check: inspect the server certificate's public key algorithm.
        if: {text: [handshake failure]}
        stage: tls
      - cause: With TLS 1.2, the client sent no certificate.
        check: the server logs `client didn't provide a certificate`.
        if: {text: [handshake failure]}
        stage: tls
    steps:
      - do: Check that the server accepts TLS 1.2 or TLS 1.3.
        command: openssl s_client -connect {.host}:{.port} -tls1_2 </dev/null; openssl s_client -connect {.host}:{.port} -tls1_3 </dev/null
        machine: the affected host, if it is the client
        stage: tls
      - do: Upgrade the older client or server.
      - do: If the server is too restrictive, set `minTLSVersion` to `TLS1.2`, remove `maxTLSVersion` and restart it.
        machine: the server
        danger: do not allow versions older than TLS 1.2, which are insecure. Restarting drops the server's connections.

  - id: tls-error-there
    because: peer aborted the TLS handshake
    whose: target
    texts:
      - 'remote error: tls: internal error'
      - tlsv1 alert internal error
      - 'remote error: tls: unrecognized name'
      - tlsv1 unrecognized name
      - A fatal alert message was received from our peer
    meaning: The peer sent a fatal TLS alert. Only its log records why.
    causes:
      - cause: The port is wrong, and the peer has no handler for the requested protocol.
        check: the peer logs `not handler for requested protocols`.
        stage: tls
      - cause: A shared web server or proxy has no certificate for the requested hostname (SNI).
        check: run `openssl s_client -connect HOST:PORT -servername HOST`.
        stage: tls
        confirmed-by: [unrecognized name]
      - cause: The peer cannot use its own certificate or key.
        check: read its log at that time.
        stage: tls
    steps:
      - do: Find the reason in the peer's log at that time.
        command: sudo journalctl -u {.service} --since "{.time}"
        machine: the peer's host
      - do: If the peer logged nothing, check whether a proxy or another server is responding at that address.
        command: openssl s_client -connect {.host}:{.port} -servername {.host} </dev/null
        machine: '{.at|the affected host}'
        stage: tls

  - id: no-common-application-protocol
    because: no matching ALPN protocol
    whose: operator
    texts:
      - not handler for requested protocols
      - 'tls: no application protocol'
      - 'tls: client requested unsupported application protocols'
      - alert no application protocol
    meaning: >-
      The port serves TLS but not the protocol that the client requested. Control channels, links, edge connections
      and web APIs each use their own ALPN identifier.
    causes:
      - cause: A router or client is dialing the wrong port.
        check: compare the `ctrl`, `web`, `link` and `edge` ports in the configuration.
      - cause: A browser, scanner, health check or `openssl s_client` without `-alpn` connected.
        check: the remote address is unfamiliar, or the logged protocol list is empty.
      - cause: A proxy or load balancer does not pass ALPN through.
        check: run `openssl s_client -alpn ziti-ctrl -connect HOST:PORT` both directly and through it.
        stage: tls
    steps:
      - do: On a server, check the remote address; an unknown one is probably a scanner and can be ignored.
      - do: >-
          Test the port with the expected protocol: `ziti-ctrl` for a control channel, `ziti-link` for a link,
          `ziti-edge` for an SDK client or `h2` for the API.
        command: openssl s_client -alpn ziti-ctrl -connect {.host}:{.port} </dev/null
        machine: the dialing host
        stage: tls
      - do: Correct the port on the dialing node, or switch the proxy to TLS passthrough.
        danger: reconfiguring a load balancer drops every connection through it.

  - id: data-damaged
    because: corrupt TLS record
    whose: network
    texts:
      - bad record MAC
      - 'tls: oversized record received with length'
      - decryption failed or bad record mac
    meaning: Encrypted data was altered in transit.
    causes:
      - cause: A proxy, VPN or network adapter is corrupting packets.
        check: the error occurs only on this network path.
      - cause: The peer switched to a different protocol mid-connection.
        check: look at the remote address.
    steps:
      - do: Test an alternate path, using a different cable or bypassing the VPN or proxy.
      - do: Temporarily disable offloading to test the network adapter.
        command: sudo ethtool -K {.interface} gro off tso off
        machine: '{.at|the affected host}'
        danger: this can briefly interrupt the network and raises CPU use. Restore it afterward with `gro on tso on`.

  - id: identity-file-unusable
    because: certificate or key cannot be parsed
    whose: operator
    texts:
      - no certificate found
      - no key found
      - no key specified for identity cert
      - no corresponding key specified for identity server_cert
      - location scheme not supported
      - 'tls: failed to find any PEM data in certificate input'
      - 'tls: failed to find any PEM data in key input'
      - 'tls: failed to find certificate PEM data in certificate input, but did find a private key'
      - 'tls: found a certificate rather than a key in the PEM for the private key'
      - 'tls: failed to parse private key'
      - {text: no start line, end: true}
    meaning: The identity configuration exists, but does not yield a usable certificate and private key.
    beside: A key file with no PEM block causes a nil pointer panic in `certtools.LoadPrivateKey`.
    causes:
      - cause: The key is password-protected, or the file contains no key.
        check: '`head -1 KEY` must not show `ENCRYPTED`.'
      - cause: The certificate and key paths are swapped.
        check: run `head -1` on both files.
      - cause: The path has a scheme other than `file:`, `pem:` or a built-in engine.
        if: {text: [location scheme not supported]}
    steps:
      - do: Check that one file starts with `CERTIFICATE` and the other with `PRIVATE KEY`, without `ENCRYPTED`.
        command: sudo head -1 {.cert|the certificate} {.key}
        machine: '{.at|the affected host}'
      - do: If the paths are swapped or wrong, correct the configuration and start the process.
        machine: '{.at|the affected host}'
      - do: If the key is encrypted, create a decrypted copy and point the configuration at it.
        command: "sudo sh -c 'umask 077; openssl pkey -in {.key} -out {.key}.plain'; sudo chown {.user|the username}: {.key}.plain"
        machine: '{.at|the affected host}'
        danger: >-
          anyone who can read the copy can impersonate this node, so restrict it to the service account. Keep the
          original.

  - id: peer-too-slow
    because: channel message timed out
    whose: target
    texts:
      - timeout waiting for message reply
      - timeout waiting for message to be written to wire
      - timeout waiting to put message in send queue
      - timeout waiting for dial
    meaning: >-
      The channel is open, but a message did not complete in time. `reply` means that the peer did not respond; `wire`
      and `send queue` mean that this node could not send it.
    causes:
      - cause: The peer is overloaded.
        check: review its load and its log at that time.
      - cause: The network is congested or lossy, or the connection silently died.
        check: review the link metrics, and look for a later `closed` message.
      - cause: A large transfer is blocking smaller messages.
        check: the errors stop when the transfer ends.
    steps:
      - do: Check the peer's load and its log at that time.
        command: uptime; sudo journalctl -u {.service} --since "{.time}"
        machine: the peer's host
      - do: If the load is low, test for packet loss.
        command: ping -c 50 -i 0.2 {.host}
        machine: '{.at|the affected host}'
      - do: Reduce the load on the saturated host or network.
        danger: do not restart the peer just for this; all of its clients would reconnect at once.

  - id: tls-failed-in-c-client
    because: TLS handshake failed
    whose: pki
    texts: # tlsuv gives this code for a failed TLS greeting
      - '[-103/software caused connection abort]'
      - '[-4079/software caused connection abort]'
      - '[-53/software caused connection abort]'
    meaning: >-
      The C SDK reports a failed handshake as `software caused connection abort`. A preceding line may give the real
      reason.
    causes:
      - cause: The server's certificate is untrusted or has expired.
        check: run `openssl s_client -connect HOST:PORT -showcerts`.
        stage: tls
      - cause: A proxy or antivirus product is intercepting TLS.
        check: look at the certificate's issuer.
        stage: tls
      - cause: The client's clock is wrong.
        check: run `date -u`.
      - cause: The device slept or changed networks, in which case it recovers within a minute.
    steps:
      - do: Check the issuer and dates of the server's certificate.
        command: openssl s_client -connect {.host}:{.port} </dev/null 2>/dev/null | openssl x509 -noout -subject -issuer -dates
        machine: the client
        stage: tls
      - do: >-
          If it has expired, renew it. If a proxy or antivirus product issued it, exempt the address from TLS
          inspection.
        stage: tls

  - id: connect-timed-out-in-c-client
    because: connection attempt timed out
    whose: network
    texts: # ziti-sdk-c closes the connection itself when its time is up
      - '[-125/operation canceled]'
      - '[-4081/operation canceled]'
      - '[-89/operation canceled]'
    meaning: The C SDK canceled the connection attempt when its timeout expired.
    causes:
      - cause: A firewall is dropping the packets, or the address is unreachable from the client.
        check: run `nc -vz HOST PORT`.
        stage: connect
      - cause: The peer is overloaded, or the network is very slow.
    steps:
      - do: Check that the address and port are reachable.
        command: nc -vz {.host} {.port}
        machine: the client
        stage: connect
      - do: If they are not, open the port in the firewalls on the path or correct the peer's advertised address.
        stage: connect

  - id: certificate-refused-by-macos
    because: macOS rejected the server's certificate
    whose: pki
    texts: # Go asks the system on a Mac, and these are the system's words
      - certificate is not standards compliant
      - certificate is not trusted
    meaning: >-
      macOS applies stricter certificate rules than other systems. `not standards compliant` means that the
      certificate is valid for more than 825 days, or is missing the SAN or the `serverAuth` usage.
    causes:
      - cause: The certificate was created manually or with an outdated tool.
        check: run `openssl x509 -noout -text -in FILE`.
        stage: tls
      - cause: The Mac does not trust the issuing CA.
        stage: tls
        confirmed-by: [certificate is not trusted]
    steps:
      - do: Check the certificate's validity period, SANs and extended key usage.
        command: openssl s_client -connect {.host}:{.port} </dev/null 2>/dev/null | openssl x509 -noout -dates -ext subjectAltName,extendedKeyUsage
        machine: the Mac
        stage: tls
      - do: >-
          Reissue the server's certificate with a validity of at most 825 days, the hostname as a SAN and `serverAuth`
          usage.
        machine: the controller's host
        stage: tls
