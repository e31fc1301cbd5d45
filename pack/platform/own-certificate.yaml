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
      - check: Find {host|the address} in the configuration, and correct it if it is a mistake.
      - repair: >-
          If the address is correct and is not a public name, reissue the certificate with it. For a controller, see
          `zlog rules show recipe-controller-certificate`. For a router, add it to `edge.csr.sans` and re-enroll.
        warning: keep all existing SANs, or peers that use them will fail. Back up the old certificate and key first.
        risky: true
      - repair: >-
          If it is a public name, such as that of a WebSocket listener, add a certificate for it to `alt_server_certs`.
    samples:
      match:
        - '{"msg":"identity is not valid for provided host: [edge.test]. is valid for: [localhost]"}'
        - '{"file":"github.com/openziti/ziti/router/env/config.go:9","level":"error","msg":"identity is not valid for provided host: [edge.test]"}'
      no-match:
        - '{"level":"error","msg":"address not valid edge.test:443: identity is not valid for provided host: [edge.test]"}'
