version: 1

signatures:
  - id: ca-not-proved
    title: The proof that the CA is yours was refused
    category: commands
    severity: warning
    program: cli
    attempt: enrol a device with its own certificate
    texts:
      - The common name of the supplied certificate is invalid # controller/apierror/messages.go
      - The supplied certificate failed to validate against the CA's certificate chain # controller/apierror/messages.go
      - could not obtain verification token for ca [%s] # ziti/cmd/edge/verify_ca.go
      - 'could not generate validation cert: %s' # ziti/cmd/edge/verify_ca.go
      - expected either (--cert <pemCertFile) or (--cacert <signingCaCert> --cakey <signingCaKey>), some options were missing # ziti/cmd/edge/verify_ca.go
    meaning: >-
      To prove that a CA is yours, you use its key to sign a certificate whose name is the token from the controller. This
      proof does not fit.
    causes:
      - cause: the key does not belong to the certificate of this CA
        check: >-
          openssl x509 -in CA.pem -noout -pubkey | sha256sum; openssl pkey -in CAKEY.pem -pubout | sha256sum (must be equal)
      - cause: the certificate was made for another token
        check: ziti edge list cas (`Token`)
      - cause: the CA is verified already
        check: ziti edge list cas (flag V)
    steps:
      - do: 'See whether it is already verified: flag V.'
        command: ziti edge list cas
        machine: your computer
      - do: If not, let the program make the proof itself.
        command: ziti edge verify ca {.name|the name of the CA} --cacert {.ca|the CA}.pem --cakey {.cakey}.pem
        machine: your computer
        danger: The CA's key stays on this computer. Run the command where the key already is, instead of copying the key.

  - id: ca-verified-already
    title: This CA is already verified
    category: commands
    severity: info
    finding: true
    program: cli
    attempt: enrol a device with its own certificate
    texts:
      - CA has already been verified # controller/apierror/messages.go
    normal: Always.
    meaning: 'Nothing needs to be done: the CA was verified earlier.'

  - id: ca-file-not-an-authority
    title: This certificate is not the certificate of a CA
    category: commands
    severity: warning
    program: cli
    attempt: enrol a device with its own certificate
    texts:
      - Leading certificate is not a CA # controller/apierror/messages.go
      - expected PEM block type 'CERTIFICATE' # controller/apierror/messages.go
      - The certificate's PEM block could not be parsed # controller/apierror/messages.go
      - The certificate's DER block could not be parsed # controller/apierror/messages.go
      - the supplied certificate PEM is either invalid or contains the incorrect number of certificates # controller/apierror/messages.go
      - could not parse x509 from DER # controller/apierror/messages.go
    meaning: The controller cannot use the certificate file that it got. Nothing was changed.
    causes:
      - cause: the file holds a server's or device's certificate, or that is before the CA's
        check: openssl x509 -in FILE.pem -noout -subject -ext basicConstraints (must say `CA:TRUE`)
      - cause: it holds a key, or is in another format than PEM
        check: head -1 FILE.pem (must be `-----BEGIN CERTIFICATE-----`)
    steps:
      - do: See what the first certificate in the file is.
        command: openssl x509 -in {.file|the certificate file}.pem -noout -subject -ext basicConstraints
        machine: your computer
      - do: Give a file that has the CA's certificate first. Convert another format to PEM.
        command: openssl x509 -inform DER -in {.file|the certificate file}.cer -out {.ca|the CA}.pem
        machine: your computer

  - id: pki-signer-missing
    title: The CA that should sign does not exist
    category: commands
    severity: warning
    program: cli
    attempt: set up a new controller
    texts:
      - 'cannot locate signer: failed fetching bundle %s within CA %s' # ziti/cmd/pki/pki_create_server.go
      - 'cannot locate signer: %s' # ziti/cmd/pki/pki_create_server.go
    meaning: >-
      `ziti pki` looks for the CA in a directory of that name below the PKI directory, and does not find its key and
      certificate. Nothing was made.
    causes:
      - cause: '`--ca-name` is not the directory''s name, or `--pki-root` leads elsewhere'
        check: the path at the end of the text
      - cause: you may not read the key
        check: ls -l PKIROOT/NAME/keys
    steps:
      - do: See which CAs there are.
        command: ls {.pkiroot|the directory of the PKI} {.pkiroot|the directory of the PKI}/*/certs
        machine: your computer
      - do: Repeat the command and name both.
        command: ziti pki create server --pki-root {.pkiroot|the directory of the PKI} --ca-name {.name|the name of the CA} --server-file {.file|a name for the certificate file} --dns {.host}
        machine: your computer

  - id: pki-name-exists
    title: A certificate or key with this name already exists
    category: commands
    severity: info
    program: cli
    attempt: set up a new controller
    texts:
      - a bundle already exists for the name %s within CA %s # ziti/pki/store/local.go
      - a key already exists for the key name %s within CA %s # ziti/pki/store/local.go
      - a CSR already exists for the name %s within CA %s # ziti/pki/store/local.go
    meaning: '`ziti pki` does not overwrite files. Nothing was changed.'
    causes:
      - cause: the certificate was made earlier
      - cause: 'only the key was made before, with `ziti pki create key`: that counts too'
        check: ls PKIROOT/NAME/keys PKIROOT/NAME/certs
    steps:
      - do: See what is there, and how long it is valid.
        command: openssl x509 -in {.pkiroot|the directory of the PKI}/{.name}/certs/{.file}.cert -noout -subject -dates
        machine: your computer
      - do: Choose another file name for the new one.
      - do: 'Only to replace a server''s or client''s certificate: copy the directory, then allow it.'
        command: cp -an {.pkiroot|the directory of the PKI} {.pkiroot|the directory of the PKI}.old && ziti pki create server --pki-root {.pkiroot|the directory of the PKI} --ca-name {.name|the name of the CA} --server-file {.file|a name for the certificate file} --dns {.host} --allow-overwrite
        machine: your computer
        danger: >-
          It also makes a new key unless `--key-file` names the old one: with a new key, existing enrolment tokens no
          longer work. Never make a CA again with its old name: every device would have to enrol again.
    beside: 'Known defect: openziti/ziti#1893 (open): with `--key-file` it always needs `--allow-overwrite`'

  - id: pki-key-missing
    title: The key for the certificate is missing
    category: commands
    severity: warning
    program: cli
    attempt: set up a new controller
    texts:
      - 'cannot sign: failed fetching private key: %s' # ziti/pki/pki/pki.go
    meaning: '`--key-file` names a key that does not exist in the CA''s directory. Nothing was made.'
    steps:
      - do: Leave `--key-file` out, and a key is made along with the certificate.
      - do: Or make the key first.
        command: ziti pki create key --pki-root {.pkiroot|the directory of the PKI} --ca-name {.name|the name of the CA} --key-file {.file|a name for the key file}
        machine: your computer

  - id: pki-no-names
    title: A server certificate needs a name or an address
    category: commands
    severity: warning
    program: cli
    attempt: set up a new controller
    texts:
      - neither --ip or --dns were specified # ziti/cmd/pki/pki_create.go
    meaning: The certificate must say for which names or addresses it is valid. Nothing was made.
    steps:
      - do: Name every address that devices and routers use to reach the server.
        command: ziti pki create server --pki-root {.pkiroot|the directory of the PKI} --ca-name {.name|the name of the CA} --server-file {.file|a name for the certificate file} --dns {.host},localhost --ip 127.0.0.1
        machine: your computer

  - id: pki-authority-may-not-sign-authorities
    title: This CA may not sign other CAs
    category: commands
    severity: warning
    program: cli
    attempt: set up a new controller
    texts:
      - 'cannot sign: max path len reached' # ziti/pki/pki/pki.go
    meaning: A CA says how many other CAs may be below it, and this one says none. Nothing was made.
    steps:
      - do: Make the new CA directly below the root, and allow it to have one CA below itself.
        command: ziti pki create intermediate --pki-root {.pkiroot|the directory of the PKI} --ca-name {.rootname} --intermediate-file {.newname|a new name} --intermediate-name {.newname|a new name} --max-path-len 1
        machine: your computer
