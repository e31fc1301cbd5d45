# A tunneler's replies to the subcommands of ziti-edge-tunnel, and to the desktop apps.
version: 1

signatures:
  - id: tunneler-command-failed
    title: Tunneler rejected a command
    category: commands
    severity: error
    symptom: true
    program: edge-tunnel
    when:
      - {Success: {is: 'false'}, level: [error], hint: Success}
    capture:
      error: msg
    meaning: 'The tunneler is running, and replied with an error: {error|see the evidence}.'
    causes:
      - id: enrollment-not-started
        cause: The enrollment did not start, so the token was not used.
        headline: 'Enrollment failed: the tunneler could not use the token or key'
        if: {text: ['"enrollment failed"']}
    steps:
      - repair: Repeat the `add` command with the token's content, as in `--jwt "$(cat FILE)"`, if you gave it a path.
        for: enrollment-not-started
      - investigate: Read the tunneler's log from that time, which may have the reason.
        for: any
        command: '@log-last ziti-edge-tunnel 50'
        run-on: the tunneler's host
    samples:
      match: ['{"Success":false,"Error":"ip dump failed","Code":500}']
      no-match: ['{"Success":true,"Data":{},"Code":0}']

  - id: tunneler-command-identity-unknown
    title: Tunneler has not loaded the identity that the command names
    category: commands
    severity: error
    program: edge-tunnel
    when: # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_tunnel_ctrl.c
      - {Success: {is: 'false'}, msg: {is: ziti context not found}}
      - {Success: {is: 'false'}, msg: {is: ziti context is not loaded}}
    meaning: The command changed nothing.
    causes:
      - cause: The `-i` option is not the identity's identifier, which is the full path of its file.
      - cause: The identity failed to load.
        check: read the tunneler's log from its startup.
    steps:
      - check: List the identities, and repeat the command with the `Identifier` of one of them.
        command: '@tunneler tunnel_status'
        run-on: the tunneler's host
    samples:
      match:
        - '{"Success":false,"Error":"ziti context not found","Code":500}'
        - '{"Success":false,"Error":"ziti context is not loaded","Code":500}'
      no-match: ['{"Success":false,"Error":"invalid command","Code":500}']

  - id: tunneler-external-login-not-started
    title: Tunneler cannot start the login with an identity provider
    category: commands
    severity: error
    program: edge-tunnel
    texts:
      - failed to start external auth # ziti-tunnel-sdk-c/lib/ziti-tunnel-cbs/ziti_tunnel_ctrl.c
    meaning: The tunneler returned no login URL, and the command changed nothing.
    causes:
      - cause: No provider has been selected. The first `ext-jwt-login` needs the `-p` option.
      - cause: The identity does not authenticate with an external JWT signer.
        check: '`ziti-edge-tunnel tunnel_status` lists no `ExtAuthProviders` for it.'
    steps:
      - recipe: recipe-log-in-externally
      - confirm: Confirm that the identity has its services.
        command: '@tunneler tunnel_status'
        expect: a `Services` list under the identity.
        run-on: the client
    samples:
      match: ['{"Success":false,"Error":"failed to start external auth","Code":500}']
