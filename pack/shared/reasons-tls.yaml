version: 1

reasons:
  - id: unknown-authority
    because: it does not trust the other side's certificate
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
    meaning: This side does not trust the CA that issued the certificate of the other side.
    beside: >-
      `remote error: tls: unknown certificate authority` is the reverse: the other side does not trust ours. `certificate
      verify failed` alone can also mean the date or the name: see the words after it. `openssl s_client` shows no
      certificate: add `-alpn ziti-ctrl` for a controller, `-alpn ziti-edge` or `-alpn ziti-link` for a router.
    causes:
      - cause: an identity or CA file from before the CA was changed
        check: openssl s_client -connect HOST:PORT -showcerts against the `ca` of the identity
      - cause: the server does not send its intermediate certificate
        check: '`openssl s_client -showcerts` shows only one certificate'
      - cause: a proxy or virus protection opens the connection
        check: the issuer in that output is a company product
      - cause: the address leads to another server, such as a web page with a public certificate
        check: the subject in that output
    steps:
      - do: See who answers at this address, and who issued its certificate.
        command: openssl s_client -connect {.host}:{.port} -showcerts </dev/null
        machine: on {.at|the host that wrote the line}
      - do: >-
          If it is not the right server, correct the address, or let the proxy or virus protection pass this connection
          unopened.
      - do: >-
          If the right server shows only one certificate, add the certificate of its issuer to the end of its certificate
          file, and restart it.
        machine: on the server
        danger: Copy the file first. The restart cuts off the connections that run through it.
      - do: If the CA itself is new, copy its certificate to this side, and add it to the `ca` file of the identity.
        machine: on {.at|the host that wrote the line}
        danger: >-
          Copy it from the server's own files, not from the output above: a stranger between you and the server could have
          sent that. Add it, and do not remove the old one yet.

  - id: certificate-expired
    because: the other side's certificate has expired
    whose: pki
    texts:
      - 'x509: certificate has expired or is not yet valid: current time %s is after %s'
      - certificate has expired
      - The certificate validity has expired
    meaning: The certificate of the other side, or one in its chain, has expired.
    beside: '`is before` is `certificate-not-yet-valid`, although the text begins in the same way.'
    causes:
      - cause: it was not renewed
        check: openssl s_client -connect HOST:PORT </dev/null | openssl x509 -noout -dates
      - cause: >-
          it was renewed, but the process still has the old one; a controller before 2.0.0 never reloads a web listener with
          an identity of its own
        check: the file is newer than the start of the process
      - cause: an intermediate or root certificate has expired
        check: the dates of the whole chain with -showcerts
      - cause: the clock of this host is ahead
        check: '`current time` in the text; timedatectl'
    steps:
      - do: See whether the clock of this host is right, and correct it if it is ahead.
        command: timedatectl
        machine: on {.at|the host that wrote the line}
        danger: A large jump of the clock can end logins on this host.
      - do: Compare the last day in the certificate file with the one in the line.
        command: openssl x509 -noout -subject -dates -in {.cert-file}
        machine: on the other side's host
      - do: 'If the file is newer, restart the process there: it still uses the old one.'
        command: sudo systemctl restart {.service}
        machine: on the other side's host
        danger: The connections that run through it are cut off and come back by themselves.
      - do: If the file has expired, too, renew the certificate with the same CA, and restart the process.
        machine: on the other side's host
        danger: 'Copy the old files first, the key above all. Do not make a new CA: nobody would trust it.'

  - id: certificate-not-yet-valid
    because: by this clock the certificate is not valid yet
    whose: clock
    texts:
      - 'x509: certificate has expired or is not yet valid: current time %s is before %s'
      - certificate is not yet valid
      - The certificate validity starts in the future
    meaning: The certificate starts later than the time on this host. Nearly always the clock is wrong.
    causes:
      - cause: the clock of this host is behind, as after a long time off or on a device without a battery
        check: '`current time` in the text; timedatectl'
      - cause: the clock of the issuer was ahead when it issued the certificate
        check: the first day in the text is in the real future
    steps:
      - do: See whether the clock of this host is right.
        command: timedatectl
        machine: on {.at|the host that wrote the line}
      - do: If it is behind, let a time server (NTP) set it.
        command: sudo timedatectl set-ntp true
        machine: on {.at|the host that wrote the line}
        danger: A large jump of the clock can end logins on this host.
      - do: >-
          If it is right, wait until the first day of the certificate, or correct the issuer's clock and issue the
          certificate again.

  - id: certificate-withdrawn
    because: the other side's certificate was revoked
    whose: pki
    texts:
      - {text: certificate revoked, end: true}
      - The certificate has been revoked (is on a CRL)
    meaning: The CA has revoked the certificate of the other side before its last day.
    beside: >-
      `remote error: tls: revoked certificate` and `alert certificate revoked` are about the certificate of this side: see
      `our-certificate-expired`.
    causes:
      - cause: its key was lost or stolen, or it was replaced
        check: ask the administrator of the CA
    steps:
      - do: Ask the administrator of the CA why the certificate was revoked.
        danger: 'Do not bypass the check: somebody else may have the key.'
      - do: Then issue a new certificate with a new key for that side.
        machine: on the other side's host

  - id: name-mismatch
    because: the server's certificate is for another name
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
    meaning: The certificate is genuine but belongs to other names than the one that was dialled.
    beside: >-
      `openssl s_client` shows no certificate: add `-alpn ziti-ctrl` for a controller, `-alpn ziti-edge` or `-alpn ziti-link`
      for a router.
    causes:
      - cause: the server is addressed by its IP or an alias
        check: the two names in the text
      - cause: the advertised address was changed after the certificate was issued
        check: the configuration of the server
      - cause: the address leads to another server or a proxy
        check: openssl s_client -connect HOST:PORT </dev/null | openssl x509 -noout -subject -ext subjectAltName
    steps:
      - do: See for which names the certificate was issued.
        command: openssl s_client -connect {.host}:{.port} </dev/null | openssl x509 -noout -subject -ext subjectAltName
        machine: on {.at|the host that wrote the line}
      - do: If one of them leads to this server, use that name in the configuration of the side that dials.
        machine: on {.at|the host that wrote the line}
      - do: Otherwise issue the server's certificate again, with the name that was dialled, and restart the server.
        machine: on the server
        danger: >-
          Keep all old names in the new certificate: others use them. Copy the old files first. The restart cuts off
          connections.

  - id: own-certificate-lacks-address
    because: its own certificate does not have this address
    whose: operator
    texts:
      - identity is not valid for provided host
    meaning: >-
      The certificate of this program itself does not name an address that its configuration listens on or advertises. With an
      advertised address the program does not start; with others the clients refuse it.
    causes:
      - cause: the address in the configuration was changed after the certificate was issued
        check: the address in the text
      - cause: a typing mistake in the configuration
        check: the same
    steps:
      - do: See for which names the server certificate was issued (`server_cert` in the section `identity`).
        command: openssl x509 -noout -ext subjectAltName -in {.server-cert|the server certificate}
        machine: on {.at|the host that wrote the line}
      - do: If the address in the configuration is wrong, correct it and start the program.
        machine: on {.at|the host that wrote the line}
      - do: If it is right, issue the certificate again with this address.
        machine: on {.at|the host that wrote the line}
        danger: 'Keep all old names in it: others use them. Copy the old certificate and key first.'

  - id: certificate-wrong-purpose
    because: the certificate is not meant for this use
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
    meaning: The certificate is genuine but may not be used for this.
    causes:
      - cause: a client certificate serves as a server certificate, or the reverse
        check: openssl x509 -noout -ext extendedKeyUsage,keyUsage,basicConstraints -in FILE
      - cause: a normal certificate signed another one
        check: '`CA:FALSE` in that output'
      - cause: one intermediate CA too many
        check: '`pathlen` in that output'
    steps:
      - do: See what the certificate of the other side may be used for.
        command: openssl x509 -noout -ext extendedKeyUsage,keyUsage,basicConstraints -in {.file|the certificate file}
        machine: on the other side's host
      - do: If the configuration there names the wrong file, name the right one, and restart the program.
        machine: on the other side's host
        danger: The restart cuts off the connections that run through it.
      - do: Otherwise issue the certificate again for its purpose.
        danger: Copy the old certificate and key first.

  - id: certificate-too-weak
    because: the certificate uses an outdated method
    whose: pki
    texts:
      - 'x509: cannot verify signature: insecure algorithm %s'
      - EE certificate key too weak
      - CA certificate key too weak
      - CA signature digest algorithm too weak
      - ca md too weak
      - ee key too small
    meaning: The certificate was signed with an old method such as SHA-1, or has a short key. Newer systems refuse that.
    causes:
      - cause: an old certificate or CA
        check: 'openssl x509 -noout -text -in FILE: the lines `Signature Algorithm` and `Public-Key`'
    steps:
      - do: See which certificate in the chain is the weak one.
        command: openssl x509 -noout -text -in {.file|the certificate file}
      - do: Issue it again, with SHA-256 and an RSA key of 2048 bits or more, or an EC key.
        danger: >-
          If it is the CA, everything that it signed has to be issued again: copy the new one to all sides before you
          remove the old one.

  - id: our-certificate-refused
    because: its own certificate was refused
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
    meaning: The other side does not accept the certificate of this side. Only its log has the reason.
    causes:
      - cause: this side is the server, and a browser, scanner or client does not trust it
        check: the remote address; the log of a client says `unknown authority`, an old date or a name mismatch
      - cause: this side was enrolled in another network, or before the CA was changed
        check: openssl x509 -noout -issuer -enddate on the certificate of this side
      - cause: our certificate has expired
        check: the same output
    steps:
      - do: >-
          Look at the remote address: if it is unknown and this side is a server, it is a browser or scanner, and nothing is
          broken.
      - do: 'Otherwise read the log of the other side at that second: only that log has the reason.'
        command: sudo journalctl -u {.service} --since "{.time}"
        machine: on the other side's host
      - do: See who issued the certificate of this side, and until when it is valid.
        command: openssl x509 -noout -subject -issuer -dates -in {.cert-file}
        machine: on {.at|the host that wrote the line}

  - id: our-certificate-expired
    because: its own certificate has expired or was revoked
    whose: self
    texts:
      - 'remote error: tls: expired certificate'
      - 'remote error: tls: revoked certificate'
      - alert certificate expired
      - alert certificate revoked
    meaning: The other side says that the certificate of this side has expired or was revoked.
    causes:
      - cause: the certificate was not renewed in time, as after a long time off
        check: openssl x509 -noout -dates on the certificate of this side
      - cause: the clock of the other side is ahead
        check: timedatectl there
    steps:
      - do: See until when the certificate of this side is valid.
        command: openssl x509 -noout -subject -dates -in {.cert-file}
        machine: on {.at|the host that wrote the line}
      - do: If it is still valid, see whether the clock of the other side is ahead, and correct it.
        command: timedatectl
        machine: on the other side's host
      - do: If it was revoked, first ask who did it and why.
        danger: 'Do not enrol again before you know the reason: the device may have been stolen.'
      - do: If it has expired and a router can no longer log in to renew it, get a new enrolment token for the router.
        command: ziti edge re-enroll edge-router {.name|the name of the router} -o {.file|a name for the token file}.jwt
        machine: any machine where you are logged in
        danger: >-
          The router's present certificate is no longer valid at once. An open connection goes on. Once it breaks, the
          router is locked out until it is enrolled with the new token, which is valid for 3 hours. Name, id and policies
          stay.
      - do: Copy the router's directory, with its certificates and its key.
        command: sudo cp -a /var/lib/ziti-router/. /var/lib/ziti-router-$(date +%F-%H%M)
        machine: on the router's host
      - do: Enrol the router with that token.
        command: sudo sh -c 'cd /var/lib/ziti-router && ziti router enroll config.yml --jwt /{.path|the directory of the token file}/{.file|the token file without .jwt}.jwt'
        machine: on the router's host
        danger: >-
          Run it in the directory where the service runs; this one is that of the Linux package. The old certificates are
          overwritten.
      - do: Give the new files to the user of the service, and restart the router.
        command: sudo chown -R --reference=/var/lib/ziti-router/ /var/lib/ziti-router/ && sudo systemctl restart ziti-router
        machine: on the router's host
        danger: All connections over this router end; clients connect again.

  - id: client-certificate-missing
    because: the client sent no certificate
    whose: target
    texts:
      - 'tls: client didn''t provide a certificate'
      - 'remote error: tls: certificate required'
      - alert certificate required
      - peer did not return a certificate
    meaning: The server wants a certificate, and the client sent none.
    causes:
      - cause: a browser, health check, scanner or curl on a port for routers and clients
        check: the remote address
      - cause: a load balancer or proxy that ends TLS itself
        check: the remote address is that device
      - cause: the identity of the client has no certificate
        check: the client file
    steps:
      - do: 'Look at the remote address: if it is unknown or a health check, nothing is broken.'
      - do: If it is a load balancer or proxy, let it pass TLS through unopened (TCP or "passthrough" mode).
        machine: on that device
        danger: The change cuts off everybody who is connected through it.
      - do: Send health checks to a port that is meant for them.

  - id: key-mismatch
    because: certificate and key do not belong together
    whose: pki
    texts:
      - 'tls: private key does not match public key'
      - 'tls: private key type does not match public key type'
      - 'remote error: tls: error decrypting message'
      - 'tls: invalid signature by the client certificate'
      - 'tls: invalid signature by the server certificate'
      - the active certificate and key could not be set, invalid pair, or could not parse
      - key values mismatch
    meaning: The certificate and the private key do not belong together.
    causes:
      - cause: only one of the two files was renewed or restored
        check: openssl x509 -noout -pubkey -in CERT and openssl pkey -pubout -in KEY must print the same
      - cause: the certificate file begins with another certificate, such as the CA
        check: the first certificate must be its own
    steps:
      - do: 'Compare the two: both sums must be the same.'
        command: openssl x509 -noout -pubkey -in {.cert|the certificate} | sha256sum; openssl pkey -pubout -in {.key} | sha256sum
        machine: on the host whose pair it is
      - do: If they differ, restore the matching file from a backup or from the last renewal, and restart the program.
        machine: on the host whose pair it is
        danger: >-
          Move the old key to another place, do not overwrite it: it may be the only one for another certificate. The
          restart cuts off connections.

  - id: not-tls
    because: only one of the two sides uses TLS
    whose: operator
    texts:
      - 'tls: first record does not look like a TLS handshake'
      - 'http: server gave HTTP response to HTTPS client'
      - malformed HTTP response
      - wrong version number
      - packet length too long
      - {text: http request, end: true}
      - client sent an HTTP request to an HTTPS server
    meaning: One side uses TLS, and the other does not.
    causes:
      - cause: '`http://` instead of `https://`, or the reverse'
        check: the address in the configuration
      - cause: the wrong port
        check: openssl s_client -connect HOST:PORT
      - cause: a scanner, a health check, or a proxy that answers in plain text
        check: the remote address
    steps:
      - do: >-
          If this side is the server, look at the remote address: if it is unknown, it is a scanner, and nothing needs to
          be done.
      - do: If this side is the client, see whether that port uses TLS.
        command: openssl s_client -connect {.host}:{.port} </dev/null
        machine: on {.at|the host that wrote the line}
      - do: Correct the address or port in the configuration of the side that dials.

  - id: no-common-tls
    because: they have no TLS version or cipher in common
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
    meaning: Both use TLS, but have no version or cipher in common.
    causes:
      - cause: an old client or system without TLS 1.2
        check: openssl s_client -connect HOST:PORT -tls1_2
      - cause: '`minTLSVersion` or `maxTLSVersion` in the `web` section is too narrow'
        check: the configuration
      - cause: '`handshake failure`: also a certificate with a kind of key that the client does not know'
        check: the key of the server certificate
      - cause: '`handshake failure` with TLS 1.2: also a client that sent no certificate'
        check: 'the log of the server: `client didn''t provide a certificate`'
    steps:
      - do: 'See which version the server accepts: one of the two must work.'
        command: openssl s_client -connect {.host}:{.port} -tls1_2 </dev/null; openssl s_client -connect {.host}:{.port} -tls1_3 </dev/null
        machine: on the host that wrote the line, if it is the client
      - do: Update the old side.
      - do: >-
          If the server accepts too few versions, set `minTLSVersion` to `TLS1.2` and remove `maxTLSVersion`, and restart
          it.
        machine: on the server
        danger: 'Allow nothing older than TLS 1.2: it can be broken. The restart cuts off connections.'

  - id: tls-error-there
    because: the other side failed in the TLS handshake
    whose: target
    texts:
      - 'remote error: tls: internal error'
      - tlsv1 alert internal error
      - 'remote error: tls: unrecognized name'
      - tlsv1 unrecognized name
      - A fatal alert message was received from our peer
    meaning: The TLS handshake failed on the other side. Only its log has the reason.
    causes:
      - cause: 'nothing there answers this protocol: a wrong port'
        check: its log says `not handler for requested protocols`
      - cause: the server has no certificate for the name that was dialled, as a shared web server or proxy
        check: openssl s_client -connect HOST:PORT -servername HOST
      - cause: its certificate or key cannot be used
        check: its log at that second
    steps:
      - do: Read the log of the other side at that second.
        command: sudo journalctl -u {.service} --since "{.time}"
        machine: on the other side's host
      - do: 'If there is nothing, another program or a proxy answered: check the address and port.'
        command: openssl s_client -connect {.host}:{.port} -servername {.host} </dev/null
        machine: on {.at|the host that wrote the line}

  - id: no-common-application-protocol
    because: that port is for another protocol
    whose: operator
    texts:
      - not handler for requested protocols
      - 'tls: no application protocol'
      - 'tls: client requested unsupported application protocols'
      - alert no application protocol
    meaning: >-
      The port uses TLS, but not the protocol that the client wants (ALPN): control channel, link, client channel and web
      each have their own.
    causes:
      - cause: a router or client dials the wrong port of the controller or router
        check: 'the ports in the configuration: `ctrl`, `web`, `link`, `edge`'
      - cause: a browser, scanner or health check, or an `openssl s_client` without `-alpn`
        check: the remote address; the brackets after the text are empty
      - cause: a proxy or load balancer does not pass ALPN on
        check: openssl s_client -alpn ziti-ctrl -connect HOST:PORT straight and through it
    steps:
      - do: >-
          If this side is the server, look at the remote address: if it is unknown, it is a scanner, and nothing needs to
          be done.
      - do: >-
          Otherwise try the port by hand, with `ziti-ctrl` for a controller, `ziti-link` for a link, `ziti-edge` for a client
          at a router, `h2` for the API.
        command: openssl s_client -alpn ziti-ctrl -connect {.host}:{.port} </dev/null
        machine: on the host that dials
      - do: Correct the port on the side that dials, or let the proxy pass TLS through unopened.
        danger: A change at a load balancer cuts off everybody who is connected through it.

  - id: data-damaged
    because: the data arrived damaged
    whose: network
    texts:
      - bad record MAC
      - 'tls: oversized record received with length'
      - decryption failed or bad record mac
    meaning: Encrypted data arrived changed.
    causes:
      - cause: a proxy, VPN or network card that changes packets
        check: it happens only on this path
      - cause: another protocol began in the middle of the connection
        check: the remote address
    steps:
      - do: 'Try another path through the network: another cable, without the VPN, past the proxy.'
      - do: To test the network card, switch off its packet functions (offloading) for a while.
        command: sudo ethtool -K {.interface} gro off tso off
        machine: on {.at|the host that wrote the line}
        danger: >-
          It costs processor time, and can interrupt the network for a moment. Switch it on again afterwards (`gro on tso
          on`).

  - id: identity-file-unusable
    because: its certificate or key cannot be read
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
    meaning: The identity was found, but its certificate or key cannot be read out of it.
    beside: A key file without any PEM block ends the program with a nil pointer in `certtools.LoadPrivateKey`.
    causes:
      - cause: the key is protected by a password, or the file contains no key
        check: 'head -1 KEY: it must not say `ENCRYPTED`'
      - cause: certificate and key are exchanged in the configuration
        check: head -1 of both files
      - cause: the path has a prefix other than `file:`, `pem:` or an engine that is built in
        check: the setting
    steps:
      - do: >-
          Look at the first lines: they must say `CERTIFICATE` in the one file, and `PRIVATE KEY` without `ENCRYPTED` in the
          other.
        command: sudo head -1 {.cert|the certificate} {.key}
        machine: on {.at|the host that wrote the line}
      - do: If they are exchanged, or the path is wrong, correct the configuration and start the program.
        machine: on {.at|the host that wrote the line}
      - do: If the key has a password, write a copy without one, and name that in the configuration.
        command: 'sudo sh -c ''umask 077; openssl pkey -in {.key} -out {.key}.plain''; sudo chown {.user|the user name}: {.key}.plain'
        machine: on {.at|the host that wrote the line}
        danger: >-
          Anyone who reads the copy can pretend to be this program: only the user of the service may read it. Keep the
          original.

  - id: peer-too-slow
    because: a message did not get through in time
    whose: target
    texts:
      - timeout waiting for message reply
      - timeout waiting for message to be written to wire
      - timeout waiting to put message in send queue
      - timeout waiting for dial
    meaning: >-
      The connection between two parts of the network is open, but a message did not get through in time. `reply`: the
      other side did not answer. `wire` and `send queue`: this side could not send it.
    causes:
      - cause: the other side is overloaded
        check: its load and its lines in the same seconds
      - cause: the network is full or loses packets, or the connection was lost without a message
        check: the metrics of the link; a `closed` line follows
      - cause: one large transfer holds up the small messages
        check: it goes away when the transfer ends
    steps:
      - do: Look at the load of the other side, and at its log of the same seconds.
        command: uptime; sudo journalctl -u {.service} --since "{.time}"
        machine: on the other side's host
      - do: If the load is low, see whether packets are lost in the network.
        command: ping -c 50 -i 0.2 {.host}
        machine: on {.at|the host that wrote the line}
      - do: 'Reduce the load of what is full: the host or the network.'
        danger: 'Do not restart the other side just for this: all its clients would come back at once.'

  - id: tls-failed-in-c-client
    because: no TLS connection could be made
    whose: pki
    texts: # tlsuv gives this code for a failed TLS greeting
      - '[-103/software caused connection abort]'
      - '[-4079/software caused connection abort]'
      - '[-53/software caused connection abort]'
    meaning: >-
      The other side answered, but the TLS handshake failed. The code for this is `software caused connection abort`; the
      reason is in a line just before, if the log has it.
    causes:
      - cause: the client does not trust the server's certificate, or it has expired
        check: openssl s_client -connect HOST:PORT -showcerts
      - cause: a proxy or virus scanner replaces the certificate with its own
        check: the issuer of that certificate
      - cause: the clock of this machine is wrong
        check: date -u
      - cause: 'it worked until the machine slept or changed its network, and works again after a minute: nothing to do'
    steps:
      - do: See who issued the server's certificate, and until when it is valid.
        command: openssl s_client -connect {.host}:{.port} </dev/null 2>/dev/null | openssl x509 -noout -subject -issuer -dates
        machine: on the client
      - do: If it has expired, renew it. If a proxy or virus scanner issued it, exempt this address there.

  - id: connect-timed-out-in-c-client
    because: no connection could be made in time
    whose: network
    texts: # ziti-sdk-c closes the connection itself when its time is up
      - '[-125/operation canceled]'
      - '[-4081/operation canceled]'
      - '[-89/operation canceled]'
    meaning: The client waited for the connection until its time limit, and gave up.
    causes:
      - cause: a firewall drops the packets, or the address cannot be reached from here
        check: nc -vz HOST PORT
      - cause: the other side is overloaded, or the network very slow
    steps:
      - do: See whether the address and port can be reached from this machine.
        command: nc -vz {.host} {.port}
        machine: on the client
      - do: If not, open that port in the firewalls between them, or correct the address that the other side advertises.

  - id: certificate-refused-by-macos
    because: macOS does not accept the server's certificate
    whose: pki
    texts: # Go asks the system on a Mac, and these are the system's words
      - certificate is not standards compliant
      - certificate is not trusted
    meaning: >-
      On a Mac the system itself checks certificates, and more strictly than other systems. `not standards compliant`: the
      certificate is valid for more than 825 days, does not have the name as an alternative name (SAN), or is not made for
      servers.
    causes:
      - cause: the certificate was made by hand or with an old tool
        check: openssl x509 -noout -text -in FILE
      - cause: the CA is not known to this Mac
    steps:
      - do: See how long the server's certificate is valid, and for which names.
        command: openssl s_client -connect {.host}:{.port} </dev/null 2>/dev/null | openssl x509 -noout -dates -ext subjectAltName,extendedKeyUsage
        machine: the Mac
      - do: >-
          Give the server a certificate that is valid for at most 825 days, names it as SAN and is made for servers
          (`serverAuth`).
        machine: the controller's host
