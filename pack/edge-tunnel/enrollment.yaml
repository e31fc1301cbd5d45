# The identity files that a tunneler enrolls. The capture `enrollee` is a file's name up to its last dot, as in "anna.",
# which a token shares with its identity file but not with a node of the same name.
version: 1

signatures:
  - id: tunneler-enrollment-attempted
    title: Tunneler attempted an enrollment
    category: clients
    severity: info
    program: edge-tunnel
    texts:
      - {text: 'enrollment started. identity file will be written to: %s', level: info, quote: enrollment-started} # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/process_cmd.c
    when:
      - {msg: '{quote:identity-file-removed}'}
    capture:
      enrollee: {field: msg, regex: '([^/\\]+\.)json$'}
      stem: {field: msg, regex: '([^/\\]+)\.json$'}
    harmless-note: This is a routine message.
    meaning: The errors around this line are about the identity file that it names.
    samples:
      match:
        - '(77)[        1.000]   ERROR ziti-edge-tunnel:process_cmd.c:77 tunnel_enroll_cb() removing failed identity file: /ids/anna.json'
        - '(77)[        1.000]    INFO ziti-edge-tunnel:process_cmd.c:416 enroll_ziti_async() enrollment started. identity file will be written to: /ids/anna.json'
      no-match: ['(77)[        1.000]    INFO ziti-edge-tunnel:ziti-edge-tunnel.c:429 load_identities() loading identity file: anna.json']

  - id: tunneler-identity-enrolled
    title: Tunneler has an enrolled identity
    category: clients
    severity: info
    program: edge-tunnel
    texts:
      - {text: 'context event : status is OK', level: info, quote: identity-ok} # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/ziti-edge-tunnel.c
      - {text: 'INFO: enrolled %s.jwt in %s', level: info} # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/package/systemd/ziti-edge-tunnel.sh.in
    capture:
      enrollee: {field: msg, regex: '([^/\\\[]+\.)json(?:\]|$)'}
    harmless-note: This is a routine message.
    meaning: This resolves earlier failures to enroll the same identity file.
    samples:
      match:
        - '(77)[        1.000]    INFO ziti-edge-tunnel:ziti-edge-tunnel.c:504 on_event() ztx[/ids/anna.json] context event : status is OK'
        - 'INFO: enrolled anna.jwt in /ids/anna.json'
      no-match: ['ERROR: failed to enroll anna.jwt in /ids']

  - id: tunneler-token-beside-identity
    title: Tunneler skipped a token whose identity file exists
    category: clients
    severity: info
    program: edge-tunnel
    texts:
      - {text: 'INFO: skipping ''%s'' because ''%s'' already exists', level: info} # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/package/systemd/ziti-edge-tunnel.sh.in
    capture: # mv must not get a path outside the package's directory
      identity-file: {field: msg, regex: 'because ''([^'']+)'' already'}
      enrollee: {field: msg, regex: '([^/]+\.)json'' already'}
      file: {field: msg, regex: 'because ''(/opt/openziti/etc/identities/[^/'']+\.json)'' already'}
    harmless-note: This is harmless while that identity works.
    meaning: The startup script enrolls a token only if the `.json` file of the same name is missing or empty.
    samples:
      match: ['INFO: skipping ''/ids/anna.jwt'' because ''/ids/anna.json'' already exists']
      no-match: ['INFO: enrolled anna.jwt in /ids/anna.json']

  - id: enroll-output-not-created
    title: Tunneler cannot create the identity file to enroll into
    category: clients
    severity: error
    program: edge-tunnel
    operation: enroll an identity
    texts:
      - {text: 'failed to open file %s: %s(%s)', values: [file]} # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/ziti-edge-tunnel.c
    capture:
      enrollee: {field: msg, regex: 'open file (?:.*[/\\])?(.+\.)json: '}
    meaning: The tunneler creates its output first, so this attempt did not use the token.
    causes:
      - id: exists
        cause: An earlier enrollment may have written the file, because a successful one prints no message.
        headline: 'Enrollment failed: the identity file already exists'
        if: {text: [File exists]}
      - id: unwritable
        cause: The file's directory is missing or not writable.
        if: {text: [Permission denied, No such file, Read-only file system]}
    steps:
      - check: Check the size of the file.
        command: '@in-identities ls -l {file|the identity file}'
        expect: several kB if it is enrolled. If that is the identity you want, use the file, and stop here.
        run-on: the client
        for: exists
      - repair: If it is empty, delete it. To enroll another identity, give `--identity` a new file name.
        command: '@change-file'
        warning: keep a file that is not empty; it may hold the only copy of a private key.
        for: exists
        risky: true
      - repair: Create the file's directory if it is missing, and let the user that runs the tunneler write to it.
        command: '@change-file'
        for: unwritable
      - {recipe: recipe-enroll-valid-token, for: any}
    samples:
      match: ['(77)[        0.000]   ERROR ziti-edge-tunnel:ziti-edge-tunnel.c:2271 enroll() failed to open file anna.json: File exists(17)']

  - id: enroll-name-taken
    title: 'Enrollment failed: the tunneler already has an identity file of that name'
    category: commands
    severity: error
    program: edge-tunnel
    operation: enroll an identity
    texts:
      - identity exists with the same name # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/process_cmd.c
    meaning: '`add` does not overwrite a file, and this attempt did not use the token.'
    steps:
      - check: Check whether the existing identity is the one that you meant to add.
        command: '@tunneler tunnel_status'
        expect: its `Name`. If it is that identity and has a `Services` list, stop here.
        run-on: the client
      - repair: Choose another name for `--identity`.
        warning: keep the existing file; it may hold the only copy of a private key.
      - recipe: recipe-enroll-valid-token
    samples:
      match: ['{"Success":false,"Error":"identity exists with the same name: anna","Code":500}']

diagnoses:
  - id: tunneler-new-token-skipped
    title: Tunneler skips an enrollment token while its old identity fails to authenticate
    resolved-headline: Tunneler {node} failed to authenticate for {duration}
    layer: api
    program: any
    kind: fault
    severity: error
    summary: >-
      {skip.identity-file} cannot authenticate, so its services are unavailable. The startup script did not enroll the
      token beside it, because the two files have the same name.
    resolved-summary: '{skip.identity-file} could not authenticate, and the token beside it was skipped.'
    remedy:
      - check: Check that the identity is still failing.
        command: '@tunneler tunnel_status'
        expect: no `Services` list under it. Otherwise, it works, so stop here.
        run-on: '{node}'
      - check: Check that the token is unused.
        command: ziti edge list enrollments 'true limit none'
        expect: >-
          an unexpired enrollment of this identity. Otherwise, the token cannot help: stop here, and see `zlog rules
          show client-login-refused`.
      - repair: Rename the old identity file, and restart the tunneler, which then enrolls with the token.
        command: |-
          @on-host sudo mv --backup=numbered {skip.file|the identity file} {skip.file|the identity file}.old &&
          @restart ziti-edge-tunnel
        run-on: '{node}'
        warning: >-
          keep the old file; it holds the only copy of its private key. Restarting drops the connections of all
          identities, and a rejected token blocks the startup until you move it away.
      - confirm: Confirm that the identity has its services.
        command: '@tunneler tunnel_status'
        expect: a `Services` list under the identity.
        run-on: '{node}'
    confirm:
      - command: '@list-identities'
        expect: a `.jwt` file that is newer than the `.json` file of the same name
    alternatives:
      - cause: The token is left over from the first enrollment.
        check: the identity has no pending enrollment.
    evidence: [client-login-refused]
    references: ["https://github.com/openziti/ziti-tunnel-sdk-c"]
    resolved-by:
      - {see: tunneler-identity-enrolled, at: node, where: {enrollee: $skip.enrollee}}
    when:
      - confidence: likely
        blame: [node]
        steps:
          - {see: tunneler-token-beside-identity, at: node, as: skip}
          - {see: client-login-refused, at: node, where: {identity-file: $skip.identity-file}, within: {of: skip, from: 0s, to: 5m}, times: 2}
          - {absent: tunneler-identity-enrolled, at: node, where: {enrollee: $skip.enrollee}, within: {of: skip, from: 0s, to: 1m}}
          - {absent: client-controller-unreachable, at: node, within: {of: skip, from: 0s, to: 1m}}

  - id: enrolled-identity-without-access
    title: Newly enrolled identity has received no edge routers or services
    layer: bind
    program: any
    kind: client
    severity: info
    summary: 'The identity {added.stem} enrolled and authenticated, but {node} has logged no edge router or service since.'
    cause: An identity gets edge routers and services only through the policies that match it.
    remedy:
      - check: Check which policies match the identity.
        command: ziti edge policy-advisor identities {.identity} -q
        expect: OKAY for each of its services. Otherwise, give it the role attributes that your policies select.
    confirm:
      - command: '@tunneler tunnel_status'
        expect: no `Services` list under the identity
    alternatives:
      - cause: The log ends before they arrived.
        check: the tunneler's status lists the services.
    references: ["https://github.com/openziti/ziti-tunnel-sdk-c"]
    when:
      - confidence: likely
        steps:
          - {see: tunneler-enrollment-attempted, at: node, as: added}
          - {see: tunneler-identity-enrolled, at: node, as: login, where: {enrollee: $added.enrollee}, within: {of: added, from: 0s, to: 1m}}
          - {absent: [client-added-router, dial-service-seen], at: node, after: added}
