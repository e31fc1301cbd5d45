version: 1

signatures:
  - id: browzer-controller-unreachable
    title: BrowZer cannot reach the controller
    category: browzer
    severity: critical
    attempt: call the controller's API
    texts:
      - cannot contact specified controller # ziti-browzer-bootstrapper/index.js
      - timeout attempting to contact specified controller # ziti-browzer-bootstrapper/index.js
    capture: [controllerHost, controllerPort]
    meaning: The bootstrapper asked the controller for its version, got no answer in 3 seconds or another one than a controller gives, and ended.
    causes:
      - cause: '`ZITI_CONTROLLER_HOST` or `ZITI_CONTROLLER_PORT` is wrong, or the name leads elsewhere inside the container'
      - cause: the controller does not run, or a firewall is between
      - cause: a proxy answers instead of the controller
    steps:
      - do: Ask for the version yourself, from the host or container of the bootstrapper.
        command: curl -k https://{controllerHost}:{controllerPort}/version
        machine: on the bootstrapper's host
      - do: If nobody answers, correct the two settings, or start the controller. Then start the bootstrapper again.
        machine: on the bootstrapper's host

  - id: browzer-controller-incompatible
    title: This BrowZer does not work with the controller's release
    category: browzer
    severity: critical
    attempt: call the controller's API
    texts:
      - incompatible controller version # ziti-browzer-bootstrapper/index.js
    capture: [controllerVersion, compatibleControllerVersion]
    meaning: The bootstrapper ended, because the controller is of a release that it was not made for. The line has both.
    steps:
      - do: Upgrade the side that is older.
        danger: Read the notes of the releases between first, if that is the controller.

  - id: browzer-certificate-expires
    title: BrowZer's certificate expires within a week
    category: browzer
    severity: warning
    attempt: renew a certificate
    texts:
      - certificate expiration warning # ziti-browzer-bootstrapper/index.js
    capture: [certificate, remainingDays]
    meaning: Browsers refuse all its applications from that day on.
    steps:
      - do: See until when it is valid, and renew it where it came from.
        command: openssl x509 -noout -subject -enddate -in {certificate}
        machine: on the bootstrapper's host

  - id: browzer-certificate-refused
    title: BrowZer does not trust the controller's certificate, or cannot use its own
    category: browzer
    severity: error
    attempt: open a TLS connection
    texts:
      - 'uncaughtException: unable to verify the first certificate' # Node.js
      - 'uncaughtException: self-signed certificate in certificate chain' # Node.js
      - 'uncaughtException: self signed certificate in certificate chain' # Node.js
      - 'uncaughtException: unable to get local issuer certificate' # Node.js
      - 'uncaughtException: certificate has expired' # Node.js
    meaning: Browsers and the bootstrapper trust only certificates of public CAs, so the controller needs one for the address that they use.
    causes:
      - cause: 'the controller shows the certificate of its own CA there: it has no `alt_server_certs`'
      - cause: the certificate expired, or is sent without its intermediate certificate
    steps:
      - do: See which certificate the controller shows at that address.
        command: openssl s_client -connect {.host}:{.port} -servername {.host} </dev/null 2>/dev/null | openssl x509 -noout -subject -issuer -dates
        machine: on the bootstrapper's host
      - do: If it is of the network's own CA, add one of a public CA to the controller, under `alt_server_certs` of its web listener, and restart it.
        machine: on the controller
        danger: 'Leave its other certificates as they are: routers and clients trust these.'

  - id: browzer-login-to-controller-failed
    title: BrowZer cannot log in to the controller
    category: browzer
    severity: error
    attempt: log in
    texts:
      - 'ZitiContext.getFreshAPISession(): Bootstrapper-to-Controller authentication failed' # ziti-browzer-bootstrapper/lib/edge/context.js
    meaning: The bootstrapper has an identity of its own, and the controller did not accept the token that it showed.
    causes:
      - cause: no identity has the id that the token names, or its auth policy does not allow the identity provider
        check: ziti edge list ext-jwt-signers
      - cause: '`audience`, `issuer` or the claim of the external JWT signer do not fit the token'
    steps:
      - do: 'Read why the controller refused the token: its log of that second says it.'
        command: journalctl -u ziti-controller --since '10 minutes ago'
        machine: on the controller
      - do: Correct the signer, the identity's external id or its auth policy.
        machine: any machine where you are logged in

  - id: browzer-identity-provider-unreachable
    title: BrowZer cannot reach the identity provider
    category: browzer
    severity: error
    attempt: load an identity provider
    texts:
      - 'error attempting to access IdP [%s] - %s' # ziti-browzer-bootstrapper/lib/oidc/utils.js
    meaning: Nobody can log in to the applications until it answers.
    causes:
      - cause: '`idp_issuer_base_url` of the target is wrong: it must be the address below which `/.well-known/openid-configuration` is'
      - cause: the provider is down, or its name does not resolve inside the container
    steps:
      - do: Ask the provider yourself.
        command: curl -sS {.issuer|the address in brackets}/.well-known/openid-configuration
        machine: on the bootstrapper's host

  - id: browzer-host-without-target
    title: BrowZer has no application for this host name
    category: browzer
    severity: warning
    texts:
      - Host header has no match in targets array # ziti-browzer-bootstrapper/lib/http-proxy/common.js
      - req terminate; vhost unknown # ziti-browzer-bootstrapper/lib/http-proxy/passes/web-incoming-zitified.js
    capture: [host, vhost]
    normal: From scanners, which ask for any name.
    harmless:
      - {times: 20, in: 1h}
    meaning: A browser came with a host name that no entry in `ZITI_BROWZER_BOOTSTRAPPER_TARGETS` has as its `vhost`.
    steps:
      - do: If the name is one of yours, add it as `vhost` to the targets, and restart the bootstrapper.
        machine: on the bootstrapper's host

  - id: browzer-targets-wrong
    title: The list of BrowZer's applications is not valid
    category: browzer
    severity: critical
    attempt: read the configuration
    texts:
      - targets specification error # ziti-browzer-bootstrapper/index.js
      - idp_authorization_endpoint_parms does not valid URL search parms # ziti-browzer-bootstrapper/index.js
    capture: [error]
    meaning: '`ZITI_BROWZER_BOOTSTRAPPER_TARGETS` is no valid JSON, or an entry lacks something. `error` says what.'
    steps:
      - do: See whether it is valid JSON, and compare the entries with the documentation.
        command: printf %s "$ZITI_BROWZER_BOOTSTRAPPER_TARGETS" | jq .
        machine: in the bootstrapper's environment

  - id: browzer-port-refused
    title: BrowZer cannot open its port
    category: browzer
    severity: critical
    attempt: open a port
    texts:
      - 'listen EACCES: permission denied %s' # Node.js
      - 'listen EADDRINUSE: address already in use %s' # Node.js
    meaning: The bootstrapper could not listen at the address that the line names, and ended.
    causes:
      - cause: '`EACCES`: ports below 1024 are for root, and the container runs as another user'
      - cause: '`EADDRINUSE`: another program has the port'
        check: sudo ss -ltnp
    steps:
      - do: 'With `EACCES`, let it listen at a port above 1023, and publish that as 443.'
        machine: on the bootstrapper's host
      - do: 'With `EADDRINUSE`, see which program has the port.'
        command: sudo ss -ltnp
        machine: on the bootstrapper's host
