# BrowZer bootstrapper errors.
version: 1

signatures:
  - id: browzer-controller-unreachable
    title: BrowZer cannot reach the controller
    category: browzer
    severity: critical
    operation: call the controller's API
    texts:
      - cannot contact specified controller # ziti-browzer-bootstrapper/index.js
      - timeout attempting to contact specified controller # ziti-browzer-bootstrapper/index.js
    capture: [controllerHost, controllerPort]
    meaning: >-
      The bootstrapper's version request timed out after 3 seconds or returned a status other than 200, so the
      bootstrapper exited.
    causes:
      - cause: >-
          `ZITI_CONTROLLER_HOST` or `ZITI_CONTROLLER_PORT` is wrong, or the hostname resolves differently inside the
          container.
      - cause: The controller's host is down, or a firewall drops the connection.
        if: {not-text: [cannot contact]}
      - cause: A proxy is responding in place of the controller.
        if: {not-text: [timeout attempting]}
    steps:
      - check: Request the controller's version from the bootstrapper's host or container.
        command: '@curl -k -m 10 https://{controllerHost}:{controllerPort}/version'
        expect: JSON with the version of the controller.
        run-on: the bootstrapper's host
      - repair: >-
          If it returns no version, start the controller, unblock its port, or correct `ZITI_CONTROLLER_HOST` and
          `ZITI_CONTROLLER_PORT`.
        command: '@change-unit'
      - repair: Start the bootstrapper.
        run-on: the bootstrapper's host
      - confirm: Confirm that a BrowZer application loads.

  - id: browzer-controller-incompatible
    title: BrowZer is incompatible with the controller version
    category: browzer
    severity: critical
    operation: call the controller's API
    texts:
      - incompatible controller version # ziti-browzer-bootstrapper/index.js
    capture: [controllerVersion, compatibleControllerVersion]
    meaning: >-
      The bootstrapper exited because the controller is older than it supports. The message includes both versions.
    steps:
      - prevent: >-
          Upgrade the controller, after reading the release notes for every intermediate version. Then start the
          bootstrapper.
        upgrades: controller
      - confirm: Confirm that a BrowZer application loads.

  - id: browzer-certificate-expires
    title: BrowZer's certificate expires within a week or has expired
    category: browzer
    severity: warning
    operation: renew a certificate
    texts:
      - certificate expiration warning # ziti-browzer-bootstrapper/index.js
    capture: [certificate, remainingDays]
    meaning: Once it expires, browsers will reject every BrowZer application.
    steps:
      - check: Check the expiration date, then renew the certificate with its issuer.
        command: '@on-host openssl x509 -noout -subject -enddate -in {certificate}'
        expect: a future notAfter date if the certificate is valid.
        run-on: the bootstrapper's host
      - confirm: Confirm that a browser shows the new expiration date.

  - id: browzer-certificate-refused
    title: BrowZer cannot verify the controller's certificate
    category: browzer
    severity: error
    operation: open a TLS connection
    texts:
      - 'uncaughtException: unable to verify the first certificate' # Node.js
      - 'uncaughtException: self-signed certificate in certificate chain' # Node.js
      - 'uncaughtException: self signed certificate in certificate chain' # Node.js
      - 'uncaughtException: unable to get local issuer certificate' # Node.js
      - 'uncaughtException: certificate has expired' # Node.js
    meaning: >-
      By default, browsers and the bootstrapper trust only public CAs, so the controller needs a publicly trusted
      certificate for the address they use.
    causes:
      - cause: The controller has no `alt_server_certs` and presents a certificate from its private CA.
        if: {not-text: [has expired]}
      - cause: The certificate is served without its intermediate.
        if: {not-text: [has expired, in certificate chain]}
      - id: expired
        cause: The certificate has expired.
        if: {text: [has expired]}
    steps:
      - check: Check which certificate the controller presents at that address.
        command: '@verify-server {.host} {.port} -verify_quiet'
        expect: a public CA as the issuer, and no "verify error".
        run-on: the bootstrapper's host
      - repair: >-
          If the network's private CA issued it, add a publicly trusted certificate for a separate name under the web
          listener's `alt_server_certs` and restart the controller.
        command: '@change-config'
        write: |
          alt_server_certs:
            - server_cert: <fullchain-file>
              server_key: <key-file>
        run-on: the controller's host
        warning: do not replace the controller's other certificates. Routers and clients need them to connect.
      - repair: Set `ZITI_CONTROLLER_HOST` to that name and restart the bootstrapper.
        command: '@change-unit'
        for: not expired
      - repair: Renew the certificate.
        for: expired
      - confirm: Confirm that a BrowZer application loads.

  - id: browzer-certificate-not-trusted
    title: BrowZer does not trust the controller's or identity provider's certificate
    category: browzer
    severity: error
    when: # the bootstrapper logs Node's error object, which does not name the server
      - code:
          in:
            - SELF_SIGNED_CERT_IN_CHAIN
            - DEPTH_ZERO_SELF_SIGNED_CERT
            - UNABLE_TO_VERIFY_LEAF_SIGNATURE
            - UNABLE_TO_GET_ISSUER_CERT_LOCALLY
        stack: {contains: TLSSocket.onConnectSecure}
    meaning: >-
      By default, the bootstrapper and browsers trust only public CAs, so the controller needs a publicly trusted
      certificate for the name in `ZITI_CONTROLLER_HOST`.
    causes:
      - cause: The controller presents a certificate from the network's private CA.
      - cause: The identity provider's certificate is private, or is served without its intermediate.
        check: request its `idp_issuer_base_url` with `curl`.
    steps:
      - check: Check who issued the certificate at `ZITI_CONTROLLER_HOST`.
        command: '@verify-server {.host} {.port} -verify_quiet'
        expect: a public CA as the issuer, and no "verify error".
        run-on: the bootstrapper's host
      - case: the network's private CA issued it
        repair: >-
          Add a publicly trusted certificate for a separate name to the web listener's `identity`, and restart the
          controller.
        command: '@change-config'
        write: |
          alt_server_certs:
            - server_cert: <fullchain-file>
              server_key: <key-file>
        run-on: the controller's host
        warning: do not replace the controller's other certificates. Routers and clients need them to connect.
      - case: the network's private CA issued it
        repair: Set `ZITI_CONTROLLER_HOST` to that name and restart the bootstrapper.
        command: '@change-unit'
      - case: otherwise
        repair: >-
          Check the identity provider in the same way. Both servers must present a public certificate with its
          intermediates.
      - confirm: Confirm that a BrowZer application loads.
    samples:
      match:
        - '{"code":"UNABLE_TO_VERIFY_LEAF_SIGNATURE","level":"error","message":"unable to verify the first certificate","stack":"Error: unable to verify the first certificate\n    at TLSSocket.onConnectSecure (node:_tls_wrap:1674:34)","timestamp":"2026-03-03T10:00:01.120Z","version":"0.70.0"}'
      no-match:
        - '{"code":"ECONNRESET","level":"error","message":"socket hang up","stack":"Error: socket hang up\n    at TLSSocket.socketOnEnd (node:_http_client:524:23)","timestamp":"2026-03-03T10:00:01.120Z","version":"0.70.0"}'

  - id: browzer-login-to-controller-failed
    title: BrowZer cannot authenticate to the controller
    category: browzer
    severity: error
    operation: authenticate
    texts:
      - 'ZitiContext.getFreshAPISession(): Bootstrapper-to-Controller authentication failed' # ziti-browzer-bootstrapper/lib/edge/context.js
    meaning: The controller rejected the bootstrapper's attempt to authenticate as its own identity.
    causes:
      - cause: >-
          No identity matches the ID in the token, or the identity's auth policy does not allow this identity
          provider.
        check: look at `externalId` and `authPolicyId` in `ziti edge list identities -j 'name="<name>"'`.
      - cause: The token does not match the external JWT signer's `audience`, `issuer` or claim.
      - cause: The bootstrapper could not reach the identity provider, so it had no token.
        check: '`error attempting to access IdP` precedes the message.'
    steps:
      - investigate: Find the rejection reason in the controller's log at the same timestamp.
        command: '@log-recent ziti-controller 10m'
        expect: an error at the time of the attempt. Pass that line to `zlog explain` for its repair.
        run-on: the controller's host
        for: peer-error-unknown
      - repair: Correct the signer, the identity's external ID or its auth policy, as the reason indicates.
        warning: changing a signer or auth policy can lock out the other identities that use it.
      - confirm: Confirm that a BrowZer application loads.

  - id: browzer-identity-provider-unreachable
    title: BrowZer cannot reach the identity provider
    category: browzer
    severity: error
    operation: load an external JWT signer
    texts:
      - {text: 'error attempting to access IdP [%s] - %s', values: [url]} # ziti-browzer-bootstrapper/lib/oidc/utils.js
    meaning: The bootstrapper cannot get the access token with which it authenticates to the controller.
    causes:
      - cause: >-
          `ZITI_BROWZER_BOOTSTRAPPER_IDP_BASE_URL` is not the base URL that serves
          `/.well-known/openid-configuration`.
      - cause: The provider is down, or its hostname does not resolve inside the container.
    steps:
      - check: Request the provider's OIDC discovery document.
        command: '@curl -sS -m 10 {.url|the address in brackets}/.well-known/openid-configuration'
        expect: JSON with an `issuer` property.
        run-on: the bootstrapper's host
      - repair: If that fails, correct the URL or restore access to the provider, and restart the bootstrapper.
      - confirm: Confirm that a BrowZer application loads, and that the error does not recur.

  - id: browzer-host-without-target
    title: BrowZer has no target for the requested hostname
    category: browzer
    severity: warning
    texts:
      - Host header has no match in targets array # ziti-browzer-bootstrapper/lib/http-proxy/common.js
      - req terminate; vhost unknown # ziti-browzer-bootstrapper/lib/http-proxy/passes/web-incoming-zitified.js
    capture: [host, vhost]
    harmless-note: This is expected from scanners, which request arbitrary hostnames.
    harmless:
      - {times: 20, in: 1h}
    meaning: The request's Host header matches no `vhost` in `ZITI_BROWZER_BOOTSTRAPPER_TARGETS`.
    steps:
      - repair: If the hostname is yours, add a target with that `vhost` and restart the bootstrapper.
        command: '@change-unit'
        run-on: the bootstrapper's host

  - id: browzer-targets-wrong
    title: BrowZer targets configuration is invalid
    category: browzer
    severity: critical
    operation: load the configuration
    texts:
      - targets specification error # ziti-browzer-bootstrapper/index.js
      - idp_authorization_endpoint_parms does not valid URL search parms # ziti-browzer-bootstrapper/index.js
    capture: [error]
    meaning: >-
      The bootstrapper exited because an entry in `ZITI_BROWZER_BOOTSTRAPPER_TARGETS` is invalid.
    steps:
      - check: Review the targets, correct the property that the message names and restart the bootstrapper.
        command: printf %s "$ZITI_BROWZER_BOOTSTRAPPER_TARGETS" | jq .
        run-on: in the bootstrapper's environment
      - confirm: Confirm that a BrowZer application loads.

  - id: browzer-port-refused
    title: BrowZer or another Node.js server cannot listen on its port
    category: browzer
    severity: critical
    operation: listen on a port
    texts:
      - 'listen EACCES: permission denied %s' # Node.js
      - 'listen EADDRINUSE: address already in use %s' # Node.js
    meaning: A Node.js server, such as the BrowZer bootstrapper, failed to bind the logged address.
    causes:
      - id: eacces
        cause: The container runs as a non-root user, which cannot bind ports below 1024.
        if: {text: [EACCES]}
      - id: eaddrinuse
        cause: Another process is using the port.
        check: run `sudo ss -ltnp`.
        if: {text: [EADDRINUSE]}
    steps:
      - repair: Configure a listen port above 1023 and publish it as 443.
        for: eacces
      - check: Find the process that is using the port, and move it or this server to another port.
        command: '@show-ports'
        run-on: the server's host
        for: eaddrinuse
