# An error of the identity library, quoted without the message that says which program and setting it is about.
version: 1

signatures:
  - id: address-not-in-own-certificate
    title: A configured address is not in the server certificate's SANs
    category: certificates
    severity: error
    when:
      - {msg: {prefix: identity is not valid for provided host}, text: /router/}
      - {msg: {prefix: identity is not valid for provided host}, level: {not: [warning, error, fatal, panic]}}
    capture:
      host: {field: msg, regex: 'provided host: \[?([^\s\],]+)'}
    meaning: >-
      A controller or router advertises or listens on {host|an address}, but its own certificate is not valid for that
      name. A missing advertised address prevents startup in 1.4.0 and later.
    steps:
      - check: Find {host|the address} in the configuration.
      - case: the address is a mistake
        repair: Correct it.
      - case: it is a public name, such as that of a WebSocket listener
        repair: Add a certificate for it to the `identity` section.
        command: '@edit-config {.unit|the systemd unit, such as ziti-router}'
        run-on: the affected host
        write: |
          alt_server_certs:
            - server_cert: <fullchain-file>
              server_key: <key-file>
      - case: this is a controller
        repair: Reissue its certificate with the address.
        command: zlog rules show recipe-controller-certificate
        with: {node: '{node.name}'}
        warning: keep all existing SANs, or peers that use them will fail. Back up the old certificate and key first.
        risky: true
      - case: this is a router
        repair: Add the address to `edge.csr.sans` and re-enroll the router.
        command: zlog rules show recipe-enrol-router
        with: {router: '{node.routerId}', host: '{node.name}', invalid: 'yes'}
        warning: keep the other SANs. Re-enrolling invalidates the router's current certificate.
        risky: true
      - confirm: Start the process, and confirm that it no longer logs this error.
    samples:
      match:
        - '{"msg":"identity is not valid for provided host: [edge.test]. is valid for: [localhost]"}'
        - '{"file":"github.com/openziti/ziti/router/env/config.go:9","level":"error","msg":"identity is not valid for provided host: [edge.test]"}'
      no-match:
        - '{"level":"error","msg":"address not valid edge.test:443: identity is not valid for provided host: [edge.test]"}'
