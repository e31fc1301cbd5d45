version: 1

signatures:
  - id: identity-load-failed
    title: Certificate or key files cannot be loaded
    category: certificates
    severity: critical
    when:
      - {error: unable to load identity}
      - {msg: unable to load identity}
    capture:
      error: [error, {field: msg, regex: '^panic: (.*)'}]
    meaning: >-
      A file of the `identity` section is missing, unreadable or not valid, so the process ends. The reason is in
      parentheses. The controller has not named itself in the log yet at this point.
    causes:
      - no such file - a wrong path, or a relative one that a service manager resolves in another directory
      - permission denied - the service user may not read the file
      - a PEM or key text - the file is truncated, of another kind, or the key does not fit
    remedy: >-
      Use absolute paths in the `identity` section, give the service user read access, and check the file with
      `openssl x509 -noout -text -in <file>` or `openssl pkey -noout -in <file>`. Then start again.
    references: ["https://netfoundry.io/docs/openziti/reference/ha/bootstrapping/certificates"]
    samples:
      match:
        - '{"arch":"amd64","build-date":"2020-01-01 01:01:01","error":"unable to load identity (open /etc/ziti/server.chain.pem: no such file or directory)","file":"github.com/openziti/ziti/ziti/run/run_controller.go:68","func":"github.com/openziti/ziti/ziti/run.(*ControllerAction).Run","go-version":"go1.26.8","level":"error","msg":"error starting ziti-controller","os":"linux","revision":"local","time":"2026-11-22T20:07:40.388Z","version":"v0.0.0"}'
        - |-
          panic: unable to load identity (open /etc/ziti/server.chain.pem: no such file or directory)

          goroutine 1 [running]:
          github.com/openziti/ziti/ziti/run.(*ControllerAction).Run(0xfcd39ba80f0, 0xfcd3a3f9b78?, {0xfcd39ba85a0, 0x1, 0x0?})
          	github.com/openziti/ziti/ziti/run/run_controller.go:69 +0xd73
      other:
        - '{"arch":"amd64","build-date":"2020-01-01 01:01:01","error":"open /etc/ziti/ctrl1.yml: no such file or directory","file":"github.com/openziti/ziti/ziti/run/run_controller.go:68","func":"github.com/openziti/ziti/ziti/run.(*ControllerAction).Run","go-version":"go1.26.8","level":"error","msg":"error starting ziti-controller","os":"linux","revision":"local","time":"2026-11-22T20:07:35.837Z","version":"v0.0.0"}'

  - id: identity-reload
    title: Certificate files changed and are reloaded
    category: certificates
    severity: info
    when:
      - msg: {is: reloading identity configuration}
    meaning: >-
      The process watches its certificate files and loads them again one second after a change. New connections use the
      new certificate; existing ones keep the old.
    causes:
      - a renewal - expected
      - somebody replaced the files - compare with your change log
    samples:
      match:
        - '{"file":"github.com/openziti/identity@v1.0.111/identity.go:635","func":"github.com/openziti/identity.(*ID).queueReload.func1","level":"info","msg":"reloading identity configuration","time":"2026-11-22T20:04:17.355Z"}'
      other:
        - '{"file":"github.com/openziti/identity@v1.0.111/identity.go:637","func":"github.com/openziti/identity.(*ID).queueReload.func1","level":"error","msg":"could not reload identity configuration: tls: private key does not match public key","time":"2026-11-22T20:04:17.355Z"}'

  - id: identity-reload-failed
    title: New certificate files could not be loaded
    category: certificates
    severity: error
    when:
      - {msg: could not reload identity configuration}
    meaning: >-
      The files changed but cannot be used, so the process keeps the certificate in memory. That one will expire, and the
      next restart will fail.
    causes:
      - the key does not belong to the new certificate - the text says so
      - the renewal replaced the files one after another - a successful reload follows the line
      - truncated file or missing permission - the text names the file
    remedy: >-
      Repair the files, then touch them or restart the process, and watch for the line `reloading identity configuration`
      without an error.
    samples:
      match:
        - '{"file":"github.com/openziti/identity@v1.0.111/identity.go:637","func":"github.com/openziti/identity.(*ID).queueReload.func1","level":"error","msg":"could not reload identity configuration: tls: private key does not match public key","time":"2026-11-22T20:04:17.355Z"}'
      other:
        - '{"file":"github.com/openziti/identity@v1.0.111/identity.go:635","func":"github.com/openziti/identity.(*ID).queueReload.func1","level":"info","msg":"reloading identity configuration","time":"2026-11-22T20:04:17.355Z"}'

  - id: identity-watch-failed
    was: [router-certificate-files-not-watched]
    title: Certificate files are not watched for changes
    category: certificates
    severity: info
    program: common
    attempt: renew a certificate
    texts:
      - 'could not enable file watching on identity: %s' # router/env/config.go, from 1.1.5
      - 'could not enable file watching on edge router identity: %s' # router/env/config_edge.go, from 1.1.5
    normal: If the program renews its certificate itself, as routers do, nothing is missing.
    meaning: >-
      The process cannot watch the file. A renewed certificate is used only after a restart, so an automatic renewal
      without restart leads to an expired certificate in use.
    causes:
      - cause: the host has run out of file watches
        check: '`too many open files` or `no space left on device`; sysctl fs.inotify'
      - cause: the file system cannot report changes
        check: mount
    remedy: >-
      Restart the program after each change of its certificate files. To solve it permanently, raise `fs.inotify.max_user_instances`
      and `fs.inotify.max_user_watches` with `sysctl`, and restart it once.

  - id: enrollment-signer-missing
    title: No server certificate covers the host name of the API
    category: certificates
    severity: error
    when:
      - {error: could not find a configured server certificate that matches hostname}
      - {msg: could not find a configured server certificate that matches hostname}
    texts:
      - 'could not find a configured server certificate that matches hostname [%s]' # controller/env/appenv.go; clients repeat it
    meaning: >-
      To sign enrollment tokens the controller needs a server certificate whose names cover `edge.api.address`. Without it,
      creating enrollments fails with an internal error, while everything else works.
    causes:
      - "`edge.api.address` was changed - it worked before the last restart"
      - the server certificate was renewed without that name - show its subject alternative names
    remedy: >-
      Issue the server certificate with the host of `edge.api.address` among its names
      (`ziti pki create server ... --dns <name>`), or correct `edge.api.address`. Restart.
    references: ["https://github.com/openziti/ziti/issues/2468"]
    samples:
      match:
        - '{"error":"could not find a configured server certificate that matches hostname [ctrl.example.com] in root controller identity nor in xweb identities","file":"github.com/openziti/ziti/controller/model/enrollment_manager.go:120","func":"github.com/openziti/ziti/controller/model.(*EnrollmentManager).Create","level":"error","msg":"could not create enrollment","time":"2026-11-22T20:04:17.355Z"}'
        - '{"file":"github.com/openziti/ziti/v2/controller/env/appenv.go:467","func":"github.com/openziti/ziti/v2/controller/env.(*AppEnv).GetServerCert","level":"error","msg":"could not find a configured server certificate that matches hostname [ctrl.example.com]","time":"2026-11-22T20:04:17.355Z"}'
      other:
        - '{"error":"could not find [edge.api.address] value [ctrl.example.com:1280] as a bind point any instance of ApiConfig [edge-client]","file":"github.com/openziti/ziti/ziti/run/run_controller.go:76","func":"github.com/openziti/ziti/ziti/run.(*ControllerAction).Run","level":"error","msg":"unable to create fabric controller","time":"2026-11-22T20:04:17.355Z"}'

  - id: identity-file-unreadable
    title: "A file of the identity could not be read"
    category: startup
    severity: critical
    when:
      - {error: {regex: 'unable to load identity \(.*no such file or directory'}, hint: unable to load identity}
      - {error: {regex: 'unable to load identity \(.*permission denied'}, hint: unable to load identity}
      - {error: {regex: 'unable to load identity \(.*is a directory'}, hint: unable to load identity}
      - {msg: {regex: 'unable to load identity \(.*no such file or directory'}, hint: unable to load identity}
      - {msg: {regex: 'unable to load identity \(.*permission denied'}, hint: unable to load identity}
      - {msg: {regex: 'unable to load identity \(.*is a directory'}, hint: unable to load identity}
      - {error: {regex: 'unable to load identity \(no file found at '}, hint: unable to load identity}
      - {msg: {regex: 'unable to load identity \(no file found at '}, hint: unable to load identity}
      - {msg: 'unable to read [edge.enrollment.cert]'}
      - {error: 'could not read file CA file from [edge.enrollment.signingCert'}
      - {error: {regex: 'error loading \[edge\.enrollment\.signingCert\]: .*(no such file or directory|no file found at|permission denied|is a directory)'}, hint: 'error loading [edge.enrollment.signingCert'}
    capture:
      path: [{field: error, regex: 'open (\S+):'}, {field: msg, regex: 'open (\S+):'}, {field: error, regex: 'no file found at \[([^\]]+)\]'}]
    meaning: "A certificate, key or CA file that the identity section names does not exist or may not be read."
    causes:
      - 'the path in the identity section is wrong, or relative to another directory'
      - 'the file belongs to another user - `ls -l`'
      - 'the secret or volume is not mounted'
    remedy: Correct the path that the text names, or allow the service's user to read the file.
    samples:
      match:
        - '{"error":"unable to load identity (open /etc/ziti/server.chain.pem: no such file or directory)","level":"error","msg":"error starting ziti-controller","time":"2026-11-22T19:32:15.525Z"}'
        - '{"error":"unable to load identity (open /etc/ziti/server.chain.pem: permission denied)","level":"error","msg":"error starting ziti-controller","time":"2026-11-22T19:32:15.525Z"}'
        - '{"error":"unable to load identity (open /etc/ziti/server.chain.pem: is a directory)","level":"error","msg":"error starting ziti-controller","time":"2026-11-22T19:32:15.525Z"}'
        - 'panic: unable to load identity (open /etc/ziti/server.chain.pem: no such file or directory)'
        - 'panic: unable to load identity (open /etc/ziti/server.chain.pem: permission denied)'
        - 'panic: unable to load identity (open /etc/ziti/server.chain.pem: is a directory)'
        - '{"error":"unable to load identity (no file found at [/etc/ziti/server.key] but a new key spec was not provided)","level":"error","msg":"error starting ziti-controller","time":"2026-11-22T19:32:15.525Z"}'
        - 'panic: unable to load identity (no file found at [/etc/ziti/server.key] but a new key spec was not provided)'
        - '{"error":"open /etc/ziti/signer.pem: no such file or directory","level":"panic","msg":"unable to read [edge.enrollment.cert]","time":"2026-11-22T19:32:15.525Z"}'
        - '{"error":"could not read file CA file from [edge.enrollment.signingCert.ca]","level":"error","msg":"error starting ziti-controller","time":"2026-11-22T19:32:15.525Z"}'
        - '{"error":"error loading [edge.enrollment.signingCert]: no file found at [/etc/ziti/signer.key] but a new key spec was not provided","level":"error","msg":"error starting ziti-controller","time":"2026-11-22T19:32:15.525Z"}'
        - '{"error":"error loading [edge.enrollment.signingCert]: open /etc/ziti/signer.key: no such file or directory","level":"error","msg":"error starting ziti-controller","time":"2026-11-22T19:32:15.525Z"}'
        - '{"error":"error loading [edge.enrollment.signingCert]: open /etc/ziti/signer.key: permission denied","level":"error","msg":"error starting ziti-controller","time":"2026-11-22T19:32:15.525Z"}'
        - '{"error":"error loading [edge.enrollment.signingCert]: read /etc/ziti/signer.key: is a directory","level":"error","msg":"error starting ziti-controller","time":"2026-11-22T19:32:15.525Z"}'
      other:
        - '{"error":"open /etc/ziti/ctrl1.yml: no such file or directory","level":"error","msg":"error starting ziti-controller","time":"2026-11-22T19:32:15.525Z"}'
        - '{"error":"unable to load identity (tls: private key does not match public key)","level":"error","msg":"error starting ziti-controller","time":"2026-11-22T19:32:15.525Z"}'
        - '{"error":"error loading [edge.enrollment.signingCert]: tls: private key does not match public key","level":"error","msg":"error starting ziti-controller","time":"2026-11-22T19:32:15.525Z"}'
        - 'panic: unable to load identity (no certificate found)'

  - id: identity-key-wrong
    title: "The private key does not match the certificate"
    category: startup
    severity: critical
    when:
      - {error: private key does not match public key}
      - {error: private key type does not match public key type}
      - {msg: private key does not match public key}
      - {msg: private key type does not match public key type}
    meaning: "Go refuses a certificate and a key that do not belong together."
    causes:
      - 'a renewal replaced only the key or only the certificate'
      - 'the identity section names files of two different nodes'
    remedy: Use a key and a certificate that were issued together, and start again.
    samples:
      match:
        - '{"error":"unable to load identity (tls: private key does not match public key)","level":"error","msg":"error starting ziti-controller","time":"2026-11-22T19:32:15.525Z"}'
        - '{"error":"unable to load identity (tls: private key type does not match public key type)","level":"error","msg":"error starting ziti-controller","time":"2026-11-22T19:32:15.525Z"}'
        - 'panic: unable to load identity (tls: private key does not match public key)'
        - 'panic: unable to load identity (tls: private key type does not match public key type)'
      other:
        - '{"error":"unable to load identity (open /etc/ziti/server.chain.pem: no such file or directory)","level":"error","msg":"error starting ziti-controller","time":"2026-11-22T19:32:15.525Z"}'

diagnoses:
  - id: identity-file-missing
    title: A certificate or key file is missing
    kind: fault
    severity: critical
    summary: "{node} did not start: it could not read {lost.path|a file with a certificate or key}."
    cause: "A path in the identity section is wrong, or the service's user may not read the file."
    remedy:
      - {do: "See whether the files under identity in the configuration exist, and who owns them.", command: "sudo namei -l {lost.path|the file that the message names}; systemctl show -p User ziti-controller", machine: "{node}"}
      - {do: "Correct the path, or allow the user of the service to read the file.", machine: "{node}", danger: "Do not make a key readable for everybody"}
      - {do: "If the file is gone, restore it from a backup of the host. Only if there is none, issue the certificate again. This tells the steps.", command: "zlog rules show recipe-controller-certificate"}
      - {recipe: recipe-start, with: {node: "{node}"}}
    confirm:
      - {command: "sudo ls -l {lost.path|the file that the message names}", expect: "no such file, or no permission"}
    rivals:
      - {cause: "The configuration file itself is missing", tell: "the message would not name an identity"}
    references: ["https://netfoundry.io/docs/openziti/reference/ha/bootstrapping/configuration"]
    hides: [controller-panic, restart-loop, config-file-missing, config-malformed]
    shows: [identity-load-failed, start-failed-config, panic-config, panic-at-start, panic-logged, peer-conn-refused]
    over:
      - {see: fact:came-up, at: node}
    when:
      - {confidence: certain, steps: [{see: identity-file-unreadable, at: node, as: lost}]}
      - {name: the file holds something else, confidence: likely, summary: "{node} did not start: {bad.error}", steps: [{see: identity-load-failed, at: node, as: bad}, {absent: [identity-file-unreadable, identity-key-wrong], at: node}]}

  - id: start-certificate-not-valid
    title: A certificate keeps the controller from starting
    kind: fault
    severity: critical
    summary: "{node} did not start: a certificate that its configuration names is not valid: {bad.error}"
    cause: >-
      The certificate has expired, comes from a CA that is not in the CA file, or its file is damaged. The message says
      which. A running controller does not notice that its certificate has expired; the next start fails.
    remedy:
      - {do: "See whether the clock is right: with a wrong clock a valid certificate is refused.", command: "timedatectl", machine: "{node}"}
      - {do: "See whose certificate it is, who issued it and until when it is valid. Look at those of the web section, too.", command: 'sudo openssl x509 -noout -subject -issuer -dates -in "${CERT:?the file of identity.server_cert}"', machine: "{node}"}
      - {do: "Issue the one that is not valid again, as follows."}
      - {recipe: recipe-controller-certificate, with: {node: "{node}"}}
    confirm:
      - {command: 'sudo openssl verify -CAfile "${CA:?the file of identity.ca}" -untrusted "${CERT:?the file of identity.server_cert}" "$CERT"', expect: "the same complaint"}
    rivals:
      - {cause: "A wrong clock on this host", tell: "the 'current time' in the message would differ from the real time"}
    references: ["https://netfoundry.io/docs/openziti/reference/ha/bootstrapping/certificates"]
    explains: [quorum-loss]
    hides: [controller-panic, restart-loop, killed-without-trace]
    shows: [start-failed-config, controller-did-not-start, go-panic, panic-config, panic-at-start, panic-logged, cert-expired, cert-unknown-authority, cert-name-mismatch, peer-conn-refused]
    over:
      - {see: fact:came-up, at: node}
    when:
      - {confidence: certain, steps: [{see: [start-failed-config, panic-config], at: node, as: bad, where: {error: "~x509: "}}, {absent: [identity-load-failed, peer-cert-wrong-name], at: node}]}

  - id: identity-key-mismatch
    title: The private key does not belong to the certificate
    kind: fault
    severity: critical
    summary: "{node} cannot use its identity: key and certificate do not belong together."
    cause: "The key file belongs to another certificate, often after a renewal that replaced only one of the two."
    remedy:
      - do: "Find the key that belongs to the certificate: both have the same sum."
        command: 'sudo openssl x509 -noout -pubkey -in "${CERT:?the certificate file}" | openssl sha256; sudo openssl pkey -pubout -in "${KEY:?the key file}" | openssl sha256'
        machine: "{refusal.address.name,refusal.address,node|the controller with the wrong key}"
      - {do: "Use a key and a certificate that were issued together.", machine: "{refusal.address.name,refusal.address,node|the controller with the wrong key}", danger: "Copy both old files first: a key that is lost cannot be made again"}
      - {do: "Only if no such pair is left, issue the certificate again. This tells the steps.", command: "zlog rules show recipe-controller-certificate"}
      - {recipe: recipe-start, with: {node: "{refusal.address.name,refusal.address,node|the controller with the wrong key}"}}
    confirm:
      - {command: 'sudo openssl x509 -noout -pubkey -in "${CERT:?the certificate file}" | openssl sha256; sudo openssl pkey -pubout -in "${KEY:?the key file}" | openssl sha256', expect: "the two differ"}
    rivals:
      - {cause: "A missing file", tell: "the message would name a path"}
    references: ["https://netfoundry.io/docs/openziti/reference/ha/bootstrapping/certificates"]
    explains: [quorum-loss]
    hides: [controller-panic, restart-loop, identity-file-missing, config-malformed, join-unreachable]
    shows: [tls-decrypt-error, tls-invalid-client-signature, channel-hello-failed, start-failed-config, panic-at-start, panic-config, peer-conn-refused]
    over:
      - {see: fact:came-up, at: node}
    when:
      - {confidence: certain, steps: [{see: identity-key-wrong, at: node}]}
      - {name: seen by a peer that dials it, confidence: certain, summary: "The key of the controller at {refusal.address} does not belong to its certificate; {node} refuses it.", blame: [refusal.address], steps: [{see: peer-key-wrong, at: node, as: refusal}]}
      - {name: its peers tell it, confidence: likely, summary: "The peers of {node} refuse it: its key does not belong to the certificate that it shows.", steps: [{see: own-key-wrong, at: node, times: 2}]}
      - {name: seen by a peer that it dials, confidence: likely, summary: "Somebody dials {dialled} again and again with a certificate that its key does not belong to.", steps: [{see: tls-invalid-client-signature, at: dialled, times: 4, in: 5m}]}
