# Known bugs in the ziti CLI. See "Known bugs" in docs/rules.md.
version: 1

signatures:
  - id: defect-go-m1cpu-25
    title: ziti or zrok CLI crashes with SIGSEGV on Apple M5 Macs
    category: defects
    severity: critical
    program: cli
    frames:
      - go-m1cpu._Cfunc_initialize
      - go-m1cpu.init.0
    panic: 'SIGSEGV: segmentation violation'
    bug: {issue: shoenig/go-m1cpu#25, fixed: [1.5.13, 1.6.15, 2.0.0]}
    meaning: Every command crashes at startup, before doing any work. The stack trace is the same in both programs.
    steps:
      - repair: >-
          Upgrade the `ziti` CLI on the affected Mac to 1.5.13, 1.6.15, 2.0.0 or a later patch release. For `zrok`,
          upgrade to 2.0.3 or later.

  - id: defect-ziti-4185
    title: ziti login fails with 404 when OIDC is on a separate listener
    category: defects
    severity: error
    program: cli
    texts:
      - authentication request start failed with status 404
    bug: {issue: openziti/ziti#4185, fixed: [], since: '2.0.0', conclusive: false}
    meaning: >-
      The CLI needs `edge-oidc` and `edge-management` at one address, but the controller serves them on different
      listeners.
    steps:
      - repair: >-
          List the `edge-oidc` binding on both the `edge-management` and `edge-client` listeners, restart the
          controller, and log in at the management address.
        warning: >-
          if only the management listener lists it, clients lose OIDC authentication. Do not instead add
          `edge-management` to the client listener, which would expose the management API to every client.

  - id: defect-ziti-4039
    title: ziti edge login fails with a stale cached CA
    category: defects
    severity: error
    program: cli
    texts:
      - 'x509: certificate signed by unknown authority'
    bug: {issue: openziti/ziti#4039, fixed: [2.0.4, 2.1.0], conclusive: false}
    meaning: >-
      The controller's certificate is not from a CA that the CLI trusts. After a reinstall or a new PKI, the CLI keeps
      using the CA that it cached at an earlier login.
    steps:
      - repair: >-
          Log in with the new CA in `--ca <file>`, or run `ziti edge logout`, log in again and accept the new
          certificates.
        warning: confirm first that the controller's CA changed. An impostor that you trust would receive your password.

  - id: defect-ziti-3059
    title: Refreshed enrollment JWT is rejected as invalid
    category: defects
    severity: error
    program: cli
    texts:
      - INVALID_ENROLLMENT_TOKEN
    bug: {issue: openziti/ziti#3059, fixed: [1.6.2], conclusive: false}
    meaning: >-
      Controllers 1.2.2 to 1.6.1 put the old secret in a refreshed JWT, so the fix is in the controller. An already
      used JWT causes the same error.
    steps:
      - check: Check whether the identity still has a pending enrollment. If it has none, the JWT was already used.
      - repair: >-
          If it has one, replace that enrollment instead of refreshing it, as `zlog rules show cli-enrollment-exists`
          describes.
        risky: true

  - id: defect-ziti-3736
    title: ziti ops verify ext-jwt-signer panics on an incomplete signer
    category: defects
    severity: critical
    program: cli
    frames:
      - ziti/cmd/ops/verify/ext-jwt-signer/oidc.NewOidcVerificationCmd.func1
    panic: invalid memory address or nil pointer dereference
    bug: {issue: openziti/ziti#3736, fixed: [2.0.0]}
    meaning: The `oidc` subcommand panics if the signer has no external auth URL or client ID.
    steps:
      - repair: >-
          Set the signer's external auth URL and client ID, as `zlog rules show verify-signer-incomplete` describes.
          No upgrade is needed, because 2.0.0 only reports the missing value instead of panicking.

  - id: defect-ziti-3008
    title: ziti edge enroll panics against controllers 1.5.0 and earlier
    category: defects
    severity: critical
    program: cli
    frames:
      - ziti/enroll.enrollUpdb
    panic: 'interface conversion: interface {} is nil, not string'
    bug: {issue: openziti/ziti#3008, fixed: [1.6.0], since: '1.5.1'}
    meaning: >-
      Username and password (UPDB) enrollment with a newer CLI triggers the panic after the controller has set the
      password, so the JWT cannot be used again.
    steps:
      - repair: Use a `ziti` CLI that matches the controller's version for further enrollments.
      - confirm: Confirm that the identity can log in with its username and the new password.

  - id: defect-ziti-1304
    title: ziti edge list enrollments panics
    category: defects
    severity: critical
    program: cli
    frames:
      - ziti/cmd/edge.outputEnrollments
    panic: 'interface conversion: interface {} is nil, not string'
    bug: {issue: openziti/ziti#1304, fixed: [0.30.4]}
    meaning: The command cannot display an enrollment that has no identity, such as a router's.
    steps:
      - repair: Add `-j` to get JSON output.

  - id: defect-ziti-1144
    title: ziti ops db explore panics without a database path
    category: defects
    severity: critical
    program: cli
    frames:
      - ziti/cmd/database.NewCmdDb.func1
    panic: index out of range [0] with length 0
    bug: {issue: openziti/ziti#1144, fixed: [0.28.2]}
    meaning: The command does not check for its required argument.
    steps:
      - repair: Pass the path to the database file.
