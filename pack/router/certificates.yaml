version: 1

signatures:
  - id: router-certificate-expired
    was: [router-side-cert-renewal-failed]
    title: The router's certificate has expired
    category: routers
    severity: critical
    program: router
    attempt: renew a certificate
    texts:
      - error while running certchecker # router/state/certchecker.go
      - client certificate has expired # router/state/certchecker.go
    capture: [error]
    meaning: >-
      The router's own certificate has expired. The router has given up renewing it. An open connection to a controller
      goes on; the next one is refused, and then nobody can use this router.
    causes:
      - cause: >-
          the router was off or cut off from its controllers during the last week of the certificate, in which it renews by
          itself
        check: openssl x509 -noout -dates -in the file named in `identity.cert`
      - cause: renewing failed all that week
        check: '`could not extend enrollment` in older logs'
      - cause: this host's clock is ahead
        check: timedatectl
    steps:
      - do: 'Check the clock. If it is wrong, correct it and restart the router: the certificate may be valid.'
        command: timedatectl
        machine: the router's host
        danger: >-
          Do not restart for any other reason before you have a new token: a connection that is still open would be lost.
      - do: Get a new enrolment token for the router.
        command: ziti edge re-enroll edge-router {.router} -o {.file|a name for the token file}.jwt
        machine: any machine where you are logged in
        danger: >-
          The router's present certificate is no longer valid at once. An open connection goes on. Once it breaks, the
          router is locked out until it is enrolled with the new token, which is valid for 3 hours. Name, id and policies
          stay.
      - do: Copy the router's directory, with its certificates and its key.
        command: sudo cp -a /var/lib/ziti-router/. /var/lib/ziti-router-$(date +%F-%H%M)
        machine: the router's host
      - do: Take the token to the router's host and enrol the router with it.
        command: sudo sh -c 'cd /var/lib/ziti-router && ziti router enroll config.yml --jwt /{.path|the directory of the token file}/{.file|the token file without .jwt}.jwt'
        machine: the router's host
        danger: >-
          It overwrites the router's certificate files. Run it in the directory where the service runs, here that of the
          Linux package. In another directory the new certificate may be written to a wrong place, and the token is used
          up.
      - do: Give new files to the service's user, and restart the router.
        command: sudo chown -R --reference=/var/lib/ziti-router/ /var/lib/ziti-router/ && sudo systemctl restart ziti-router
        machine: the router's host
        danger: All connections over this router end; clients connect again.
      - do: 'A transit router cannot get a new token: create it again under another name, enrol it, and delete the old one.'
        command: ziti edge create transit-router {.newname|a new name} -o {.file|a name for the token file}.jwt
        machine: any machine where you are logged in
        danger: It gets a new id; everything that named the old one has to be set up again.
    beside: >-
      Controller: `connection handler error` with `certificate has expired`. The router itself only sees `EOF` in `unable to
      connect controller`. A router that is started with `--extend`, as by the Linux package, does not write this line when
      its certificate has expired already: it writes `no controller is available`. Clients may refuse the router too, since
      its server certificate usually ends at the same time.

  - id: router-certificate-not-renewed-here
    was: [router-side-cert-renewal-failed]
    title: The router could not ask for a new certificate
    category: routers
    severity: error
    program: router
    attempt: renew a certificate
    texts:
      - 'could not extend enrollment: %s' # router/state/certchecker.go
      - 'cannot set ''cert'' certificate, cannot extend enrollment: %s' # router/state/certchecker.go, from 1.6.0
      - 'cannot set server certificate, cannot extend enrollment: %s' # router/state/certchecker.go, from 1.6.0
      - 'could not create client CSR for enrollment extension: %s' # router/state/certchecker.go
      - 'could not create server CSR for enrollment extension: %s' # router/state/certchecker.go
      - 'could not send enrollment extension request, error: %s' # router/state/certchecker.go
      - cannot send enrollment extension request, no controller is available, waited %s for a control channel, waiting %s to try again # router/state/certchecker.go
    normal: '`no controller is available` while the only controller restarts.'
    harmless:
      - {works: 1h}
    meaning: >-
      The router wanted a new certificate and could not ask for it. It does so in the last week of the old one. With
      `--extend`, as in the Linux package, it also does so at each start, when the old one may still be valid for months.
      If this does not change before the last day, the router is locked out and must be enrolled again.
    causes:
      - cause: '`cannot set`: the certificate files may not be written by the service''s user (read-only mount, files of root)'
        check: ls -l on the path in the text
      - cause: '`cannot set … pem storage`: the certificate is in the configuration itself, where it cannot be replaced'
        check: '`identity` in the configuration'
      - cause: '`no controller is available`: the router is cut off'
        check: '`unable to connect controller`'
    steps:
      - do: See when the certificate expires. The certificate is the file named in `identity.cert`.
        command: sudo openssl x509 -noout -enddate -in {.cert|the certificate}
        machine: the router's host
      - do: For `cannot set`, make the certificate files writable for the service's user.
        command: sudo chown -R --reference=/var/lib/ziti-router/ /var/lib/ziti-router/
        machine: the router's host
      - do: For `pem storage`, put the certificate into a file of its own, and name that file in `identity`.
        machine: the router's host
      - do: >-
          For `no controller is available`, repair the connection. The lines `unable to connect controller` have the
          reason.
        machine: the router's host
      - do: >-
          If these lines fill the disk before you can correct the rights, silence the log, and set it back to `info`
          afterwards.
        command: sudo nsenter --target $(systemctl show -p MainPID --value ziti-router) --mount -- ziti agent set-log-level fatal -t router
        machine: the router's host
        danger: Until then the router writes no other errors either.
    beside: >-
      The router tries again by itself, in the last week at once; `enrollment extension done` says that it worked. With
      `cannot set` in that week, this line and `waiting 0s to renew certificates` follow each other without a pause and
      can fill the disk: correct the rights soon, or stop the lines with a higher log level.

  - id: router-certificate-renewal-refused
    was: [router-side-cert-renewal-failed]
    title: The router got no usable new certificate
    category: routers
    severity: error
    program: router
    attempt: renew a certificate
    texts:
      - expected enrollment certs response to contain a client cert # router/state/extendEnrollmentCerts.go
      - expected enrollment certs response to contain a server cert # router/state/extendEnrollmentCerts.go
      - could not parse client certificate during enrollment extension # router/state/extendEnrollmentCerts.go
      - error during enrollment extension, could not sign client certificate # router/state/extendEnrollmentCerts.go
      - could not convert message as enrollment certs response # router/state/extendEnrollmentCerts.go
      - error during enrollment extension, verification reply resulted in an error # router/state/extendEnrollmentCerts.go
    capture: [channel, fingerprint, replyCode, replyMessage, error]
    normal: Single lines, if `enrollment extension done` follows.
    harmless:
      - {works: 1h}
    meaning: >-
      The router asked for a new certificate and could not use the controller's answer, or the controller did not confirm
      the new one. The old certificate stays in use until its last day.
    causes:
      - cause: the controller could not store the new certificate
        check: '`replyMessage`; the controller''s log at that second'
    steps:
      - do: Read the reason in the controller's log, and fix it there.
        command: journalctl -u ziti-controller | grep 'enrollment failed' | tail
        machine: the controller's host
      - do: >-
          Wait for `enrollment extension done`: it proves that it worked. In the last week of the old certificate the
          router asks again every half minute.
        command: journalctl -u ziti-router -n 50 -f
        machine: the router's host
    beside: 'Controller: `request to extend edge router enrollment failed`.'

  - id: router-new-certificate-not-in-use
    was: [router-side-cert-renewal-failed]
    title: The router does not use its new certificate
    category: routers
    severity: error
    program: router
    attempt: renew a certificate
    texts:
      - enrollment extension could not set client pem # router/state/extendEnrollmentCerts.go
      - enrollment extension could not set server pem # router/state/extendEnrollmentCerts.go
      - could not reload extended certificates, please manually restart the router # router/state/extendEnrollmentCerts.go
      - error during enrollment extension, verification reply produced an error # router/state/extendEnrollmentCerts.go
    capture: [channel, fingerprint, error]
    normal: '`verification reply` alone, if `enrollment extension done` follows within minutes.'
    harmless:
      - {when: {msg: verification reply}, works: 10m}
    meaning: >-
      The controller has switched, or may have switched, to the router's new certificate, but the router did not save or load
      it. The present connection goes on. The next one can be refused with `router fingerprint mismatch`.
    causes:
      - cause: 'the certificate files could not be written: disk full, rights'
        check: '`error`; df -h; ls -l on the files named in `identity`'
      - cause: '`reload`: the files were written, but the running program still has the old ones'
        check: date of the files
      - cause: '`verification reply`: the controller''s answer got lost or came too late'
        check: '`error` has `timeout`'
    steps:
      - do: Check the disk and the rights of the files named in `identity`, and correct them.
        command: df -h; sudo ls -l /var/lib/ziti-router/
        machine: the router's host
        danger: 'Do not restart the router yet: it may be locked out.'
      - do: Read the fingerprint of the saved certificate. The certificate is the file named in `identity.cert`.
        command: sudo openssl x509 -noout -fingerprint -sha1 -in {.cert|the certificate}
        machine: the router's host
      - do: Compare it with `fingerprint` in the controller's record, which has the same digits without colons.
        command: ziti edge list edge-routers 'name="{.router}"' -j
        machine: any machine where you are logged in
      - do: If they are equal, restart the router.
        command: sudo systemctl restart ziti-router
        machine: the router's host
        danger: All connections over this router end; clients connect again.
      - do: If they differ, or the file is empty, get a new token before the connection breaks.
        command: ziti edge re-enroll edge-router {.router} -o {.file|a name for the token file}.jwt
        machine: any machine where you are logged in
        danger: >-
          Every older certificate of this router is no longer valid. The token is valid for 3 hours. Id and policies stay.
      - do: Enrol the router with it.
        command: sudo sh -c 'cd /var/lib/ziti-router && ziti router enroll config.yml --jwt /{.path|the directory of the token file}/{.file|the token file without .jwt}.jwt'
        machine: the router's host
        danger: >-
          It overwrites the router's certificate files. Run it in the directory where the service runs, here that of the
          Linux package. In another directory the new certificate may be written to a wrong place, and the token is used
          up.
      - do: Give new files to the service's user, and restart the router.
        command: sudo chown -R --reference=/var/lib/ziti-router/ /var/lib/ziti-router/ && sudo systemctl restart ziti-router
        machine: the router's host
        danger: All connections over this router end; clients connect again.
    beside: '`enrollment extension done` follows these lines even when saving failed; then it proves nothing.'

  - id: router-certificate-expired-for-renewal
    title: The router's certificate has expired and cannot renew itself
    category: routers
    severity: critical
    program: router
    attempt: renew a certificate
    texts:
      - 'client cert has expired, cannot renew via enrollment extension' # router/internal/edgerouter, until 0.22
    meaning: >-
      A router renews its certificate by itself while the old one is valid. This one was off, or without its controller,
      until it had expired, and ends at its start.
    steps:
      - do: Make a new enrolment token for the router.
        command: ziti edge re-enroll edge-router {.router} -o {.file|a name for the token file}.jwt
        machine: where you are logged in
        danger: The router's old certificate is no longer valid from then on. Do it only for this router.
      - do: Enrol the router with it, and start it.
        command: sudo ziti router enroll {.config}.yml --jwt {.file|the token file without .jwt}.jwt
        machine: on the router's host
        danger: The old certificate and key are replaced. Copy the router's directory first.
