# ziti pki and third-party CA errors.
version: 1

signatures:
  - id: ca-not-proved
    title: Third-party CA verification failed
    category: commands
    severity: warning
    program: cli
    operation: enroll an identity with a third-party CA
    texts:
      - The common name of the supplied certificate is invalid # controller/apierror/messages.go
      - The supplied certificate failed to validate against the CA's certificate chain # controller/apierror/messages.go
      - {text: 'could not obtain verification token for ca [%s]', values: [name]} # ziti/cmd/edge/verify_ca.go
      - 'could not generate validation cert: %s' # ziti/cmd/edge/verify_ca.go
      - expected either (--cert <pemCertFile) or (--cacert <signingCaCert> --cakey <signingCaKey>), some options were missing # ziti/cmd/edge/verify_ca.go
    meaning: >-
      Verification requires a certificate signed by the CA's key, with the controller's verification token as its
      common name. Enrollment with an `ottca` token also checks the device's certificate against the CA.
    causes:
      - cause: The key cannot be parsed or does not match the CA certificate.
        check: >-
          `openssl x509 -in <ca>.pem -noout -pubkey | sha256sum` and `openssl pkey -in <ca-key>.pem -pubout |
          sha256sum` should print the same hash.
      - cause: The supplied certificate's common name is not this CA's verification token.
        check: compare its common name with `Token` in `ziti edge list cas`.
        confirmed-by: [common name of the supplied certificate is invalid]
      - id: certificate-chain
        cause: The certificate is missing, has expired or does not chain to the CA.
        check: run `openssl x509 -in <cert>.pem -noout -issuer -dates`.
        if: {text: [certificate chain]}
      - cause: The command needs either `--cert`, or both `--cacert` and `--cakey`.
        if: {text: [some options were missing]}
      - cause: The controller returned no verification token for this CA.
        if: {text: [could not obtain verification token]}
    steps:
      - check: Check whether the CA already has the V (verified) flag.
        command: ziti edge list cas
      - repair: If it does not, run the verification with the CA's certificate and key.
        command: ziti edge verify ca {.name|the CA name} --cacert {.cacert|the CA certificate file} --cakey {.cakey|the CA key file}
        warning: >-
          do not copy the CA's private key to another host, which could expose it. Run the command where the key is
          stored.
      - repair: >-
          If enrollment failed, retry with a current client certificate from this CA, followed by its intermediates. Any
          proxy must use TLS passthrough.
        for: certificate-chain

  - id: ca-verified-already
    title: Third-party CA is already verified
    category: commands
    severity: info
    finding: true
    program: cli
    operation: enroll an identity with a third-party CA
    texts:
      - CA has already been verified # controller/apierror/messages.go
    harmless-note: This message is always harmless.
    meaning: The CA passed verification earlier, so no action is needed.

  - id: ca-file-not-an-authority
    title: Supplied certificate file is not usable
    category: commands
    severity: warning
    program: cli
    operation: enroll an identity with a third-party CA
    texts:
      - Leading certificate is not a CA # controller/apierror/messages.go
      - expected PEM block type 'CERTIFICATE' # controller/apierror/messages.go
      - The certificate's PEM block could not be parsed # controller/apierror/messages.go
      - The certificate's DER block could not be parsed # controller/apierror/messages.go
      - could not parse x509 from DER # controller/apierror/messages.go
    meaning: >-
      The controller rejected the certificate supplied for a CA, its verification or an authenticator. Nothing was
      changed.
    causes:
      - id: leading-certificate-not
        cause: The first certificate in the file is a server or client certificate.
        check: '`openssl x509 -in <file>.pem -noout -subject -ext basicConstraints` should show `CA:TRUE`.'
        if: {text: [Leading certificate is not a CA]}
      - cause: The file contains a key or a chain, or is not in PEM format.
        check: '`head -1 <file>.pem` should print `-----BEGIN CERTIFICATE-----`.'
    steps:
      - check: Inspect the first certificate in the file.
        command: openssl x509 -in {.file|the certificate file}.pem -noout -subject -ext basicConstraints
        expect: '`CA:TRUE` for a CA certificate.'
      - repair: Supply a PEM file that starts with the CA certificate.
        for: leading-certificate-not
      - repair: Supply one certificate, without its key, in PEM format. If the file is DER, convert it.
        command: openssl x509 -inform DER -in {.der|the DER file} -out {.newfile|a name for the new file}.pem
        for: not leading-certificate-not

  - id: signer-certificate-file-invalid
    title: External JWT signer's certificate file must contain exactly one certificate
    category: commands
    severity: warning
    program: cli
    operation: call the controller's API
    texts:
      - the supplied certificate PEM is either invalid or contains the incorrect number of certificates # controller/apierror/messages.go
    meaning: The file contains a chain, or no PEM certificate at all, so the controller did not save the signer.
    steps:
      - repair: Extract the certificate that signs the tokens, which is the first in a chain, and retry with that file.
        command: openssl x509 -in {.file|the certificate file} -out {.signer|a name for the new file}.pem
    samples:
      match:
        - '{"level":"error","msg":"INVALID_CERT_PEM - the supplied certificate PEM is either invalid or contains the incorrect number of certificates"}'

  - id: pki-signer-missing
    title: ziti pki cannot load the signing CA
    category: commands
    severity: warning
    program: cli
    operation: initialize a controller
    texts:
      - 'cannot locate signer: failed fetching bundle %s within CA %s' # ziti/cmd/pki/pki_create_server.go
      - 'cannot locate signer: %s' # ziti/cmd/pki/pki_create_server.go
    capture:
      searchedRoot: {field: msg, regex: 'failed reading (?:CA [a-z ]+ from file )?(\S+)/[^/\s]+/(?:keys|certs)/'}
    meaning: >-
      Nothing was created, because signing needs the CA's key and certificate from its directory under the PKI root.
    causes:
      - cause: The CA's files are not where `--pki-root` and `--ca-name` point.
        check: look at the path at the end of the error.
        confirmed-by: [no such file or directory]
        if: {not-text: [failed parsing, no PEM data, permission denied]}
      - id: permission-denied
        cause: You lack permission to read the CA's key.
        check: run `ls -l` on the path in the error.
        if: {text: [permission denied]}
      - cause: The CA's key or certificate is in a format that this version of the CLI cannot parse.
        if: {text: [failed parsing, no PEM data]}
      - {id: failed-parsing-private, if: {text: [failed parsing private key]}}
    steps:
      - repair: >-
          Use the CLI version that created the PKI. If you cannot, convert the CA's key to PKCS#8, back up the
          original and put the new `.pkcs8` file in its place.
        command: openssl pkcs8 -topk8 -nocrypt -in {.cakey|the CA key file} -out {.cakey|the CA key file}.pkcs8
        for: failed-parsing-private
      - repair: Run the command as the user who owns the PKI directory.
        for: permission-denied
      - check: List the available CAs.
        command: ls {searchedRoot|the PKI directory} {searchedRoot|the PKI directory}/*/certs
        expect: one directory per CA. Its name is the value for `--ca-name`.
      - repair: In your command, set `--pki-root` to the directory that holds the CAs, and `--ca-name` to one of them.

  - id: pki-name-exists
    title: ziti pki certificate or key name already exists
    category: commands
    severity: info
    program: cli
    operation: initialize a controller
    texts:
      - a bundle already exists for the name %s within CA %s # ziti/pki/store/local.go
      - a key already exists for the key name %s within CA %s # ziti/pki/store/local.go
      - a CSR already exists for the name %s within CA %s # ziti/pki/store/local.go
    meaning: >-
      `ziti pki` does not overwrite files by default, and a key alone is enough to take a name. Nothing was changed.
    causes:
      - {id: key-already-exists, if: {text: [a key already exists, a CSR already exists]}}
    steps:
      - case: to use the existing key with `--key-file`, or to replace a server or client certificate
        repair: Back up the PKI directory and repeat the command with `--allow-overwrite`.
        warning: >-
          unless `--key-file` names the existing key, this generates a new key and invalidates outstanding enrollment
          tokens. Never overwrite a CA, because every device would have to re-enroll.
        for: not key-already-exists
      - case: to create a separate key and certificate
        repair: Repeat the command with a different file name.
        for: not key-already-exists
      - repair: Use the existing file, or choose a different file name. This command has no option to overwrite it.
        for: key-already-exists
    see-also: Because of a known bug, openziti/ziti#1893 (open), `--key-file` always requires `--allow-overwrite`.

  - id: pki-key-missing
    title: ziti pki cannot load the private key
    category: commands
    severity: warning
    program: cli
    operation: initialize a controller
    texts:
      - 'cannot sign: failed fetching private key: %s' # ziti/pki/pki/pki.go
    capture:
      keyDir: {field: msg, regex: 'failed reading (\S+/keys)/'}
    meaning: The key named by `--key-file` could not be read from the CA's directory, so no certificate was created.
    causes:
      - cause: The CA has no key of that name.
        if: {text: [no such file or directory]}
    steps:
      - check: List the CA's keys, and pass one's name to `--key-file` without its directory or `.key`.
        command: ls -l {keyDir|the keys directory of the CA}
        run-on: the host with the PKI directory
      - repair: If you want a new key, omit `--key-file`.
        warning: >-
          with `--allow-overwrite`, this replaces any key named like the certificate, and other certificates for that
          key stop working.

  - id: pki-not-saved
    title: ziti pki cannot save a certificate
    category: commands
    severity: error
    symptom: true
    program: cli
    operation: initialize a controller
    texts:
      - 'failed writing bundle %s within CA %s to the local filesystem: %s' # ziti/pki/store/local.go
    meaning: The certificate and its key could not be written under the PKI root, so the command exited.
    steps:
      - repair: If the PKI root cannot be made writable, pass a writable copy of it with `--pki-root`.
    samples:
      match: ['{"level":"error","msg":"failed writing bundle web within CA lab to the local filesystem: mkdir /srv/pki: read-only file system"}']

  - id: pki-no-names
    title: ziti pki server certificate requires a DNS or IP SAN
    category: commands
    severity: warning
    program: cli
    operation: initialize a controller
    texts:
      - neither --ip or --dns were specified # ziti/cmd/pki/pki_create.go
    meaning: Neither `--dns` nor `--ip` was specified, so no certificate was created.
    steps:
      - repair: >-
          Add every hostname and IP address that devices and routers use to your command, as in `--dns
          ctrl.example.com,localhost --ip 127.0.0.1`.

  - id: pki-authority-may-not-sign-authorities
    title: 'CA cannot sign an intermediate: max path length reached'
    category: commands
    severity: warning
    program: cli
    operation: initialize a controller
    texts:
      - 'cannot sign: max path len reached' # ziti/pki/pki/pki.go
    meaning: The CA's path length constraint allows no subordinate CAs. Nothing was created.
    steps:
      - repair: Create the intermediate directly under the root, with a path length of 1.
        command: '@on-host ziti pki create intermediate --pki-root {.pkiroot|the PKI directory} --ca-name {.rootname|the root CA name} --intermediate-file {.newname|a new name} --intermediate-name {.newname|a new name} --max-path-len 1'
        run-on: the host with the PKI directory
      - confirm: Confirm that the PKI root has a directory for the new intermediate.
