version: 1

signatures:
  - id: defect-go-m1cpu-25
    title: ziti crashes on Macs with an M5 processor
    category: defects
    severity: critical
    program: cli
    frames:
      - go-m1cpu._Cfunc_initialize
      - go-m1cpu.init.0
    panic: 'SIGSEGV: segmentation violation'
    defect: {issue: shoenig/go-m1cpu#25, fixed: [1.6.15, 2.0.0], sure: false}
    meaning: It happens with any ziti command on a Mac with an M5 processor, before the command does anything.
    steps:
      - do: Upgrade the ziti program on that Mac.

  - id: defect-ziti-4185
    title: ziti login fails where the login has its own listener
    category: defects
    severity: error
    program: cli
    texts:
      - authentication request start failed with status 404
    defect: {issue: openziti/ziti#4185, fixed: [], since: '2.0.0', sure: false}
    meaning: >-
      The controller's web section has edge-oidc on one listener and edge-management on another. ziti login needs both at
      one address and fails at either.
    steps:
      - do: Add the binding edge-oidc to the listener that has edge-management, restart the controller, and log in there.

  - id: defect-ziti-4039
    title: ziti login trusts an outdated saved CA
    category: defects
    severity: error
    program: cli
    texts:
      - 'x509: certificate signed by unknown authority'
    defect: {issue: openziti/ziti#4039, fixed: [2.1.0], sure: false}
    meaning: >-
      The controller has a new CA, for example after a new set-up, and `ziti edge login` still uses the one that it saved
      before. From 2.1.0 on it says so (the cached certificate authority at … no longer trusts the server) and offers to
      fetch the new one.
    steps:
      - do: >-
          Make sure that it is the right controller, then move away the saved file, certs/CONTROLLER in ~/.config/ziti (macOS
          and Windows: ~/.ziti), and log in again.

  - id: defect-ziti-3059
    title: Renewed enrolment token does not work
    category: defects
    severity: error
    program: cli
    texts:
      - INVALID_ENROLLMENT_TOKEN
    defect: {issue: openziti/ziti#3059, fixed: [1.6.2], sure: false}
    meaning: >-
      Somebody enrols with a JWT that was renewed: it still has the old secret. A JWT that was used already gives the same
      answer.
    steps:
      - do: Create a new enrolment instead of renewing the old one.

  - id: defect-ziti-3736
    title: ziti ops verify ext-jwt-signer crashes on a missing setting
    category: defects
    severity: critical
    program: cli
    frames:
      - ziti/cmd/ops/verify/ext-jwt-signer/oidc.NewOidcVerificationCmd.func1
    panic: invalid memory address or nil pointer dereference
    defect: {issue: openziti/ziti#3736, fixed: [2.0.0]}
    meaning: It happens with `ziti ops verify ext-jwt-signer oidc` if the signer has no external auth URL or client id.
    steps:
      - do: First set both on the signer.

  - id: defect-ziti-3008
    title: ziti edge enroll crashes with controllers up to 1.5.0
    category: defects
    severity: critical
    program: cli
    frames:
      - ziti/enroll.enrollUpdb
    panic: 'interface conversion: interface {} is nil, not string'
    defect: {issue: openziti/ziti#3008, fixed: [1.6.2], since: '1.5.1'}
    meaning: It happens with `ziti edge enroll` for user name and password with a controller of 1.5.0 or older.
    steps:
      - do: Enrol with a ziti of the controller's release.

  - id: defect-ziti-1304
    title: ziti edge list enrollments crashes
    category: defects
    severity: critical
    program: cli
    frames:
      - ziti/cmd/edge.outputEnrollments
    panic: 'interface conversion: interface {} is nil, not string'
    defect: {issue: openziti/ziti#1304, fixed: [0.30.4]}
    meaning: It happens with `ziti edge list enrollments` while there is an enrolment without identity, such as a router's.
    steps:
      - do: Add -j to the command.

  - id: defect-ziti-1144
    title: ziti ops db explore crashes without a path
    category: defects
    severity: critical
    program: cli
    frames:
      - ziti/cmd/database.NewCmdDb.func1
    panic: index out of range [0] with length 0
    defect: {issue: openziti/ziti#1144, fixed: [0.28.2]}
    meaning: It happens with `ziti ops db explore` without the path of a database.
    steps:
      - do: Give the path.
