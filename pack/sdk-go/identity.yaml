# Go SDK enrollment and identity errors.
version: 1

signatures:
  - id: go-enrolment-failed
    title: Identity enrollment failed
    category: clients
    severity: error
    symptom: true
    operation: enroll an identity
    texts:
      - {text: 'enroll error: %s - code: %s - message: %s', distinctive: true} # sdk-golang/ziti/enroll/enroll.go
      - 'enroll error: %s: %s' # sdk-golang/ziti/enroll/enroll.go
      - {text: 'unable to enroll after fetching server certs: %s', distinctive: true} # sdk-golang/ziti/enroll/enroll.go
    meaning: The enrollment request failed with the logged error.
    causes:
      - id: enrollment-expired
        cause: The enrollment token has expired or was already used.
        check: run `ziti edge list enrollments`.
        if: {text: [ENROLLMENT_EXPIRED, INVALID_ENROLLMENT_TOKEN]}
      - {id: expired, if: {text: [ENROLLMENT_EXPIRED]}}
      - {id: consumed, if: {text: [INVALID_ENROLLMENT_TOKEN]}}
    steps:
      - {recipe: recipe-enroll-expired-token, for: expired}
      - {recipe: recipe-enroll-consumed-token, for: consumed}
      - {repair: Fix the error in the message., for: not enrollment-expired}
      - {recipe: recipe-enroll-valid-token, for: not enrollment-expired}

  - id: go-enrolment-file-unusable
    title: Enrollment token or key cannot be used
    category: clients
    severity: error
    operation: enroll an identity
    texts:
      - {text: 'could not validate token, issuer [%s] is not a valid url', distinctive: true} # sdk-golang/ziti/enroll/enroll.go
      - {text: "enrollment method '%s' is not supported", distinctive: true} # sdk-golang/ziti/enroll/enroll.go
      - 'specified key is a directory (%s)' # sdk-golang/ziti/enroll/enroll.go
    meaning: Enrollment stopped before the token was used.
    causes:
      - id: not-supported
        cause: The client does not support the token's enrollment method.
        check: run `ziti version`.
        if: {text: [is not supported]}
      - id: not-valid-url
        cause: The controller's `edge.api.address` is invalid.
        if: {text: [is not a valid url]}
      - {id: directory, if: {text: [is a directory]}}
    steps:
      - check: Decode the token to check its issuer and enrollment method.
        command: cut -d. -f2 {.token|the .jwt file} | tr '_-' '/+' | base64 -d 2>/dev/null
        expect: the controller's URL in `iss`, and the method in `em`.
        run-on: the host that has the file
        for: not directory
      - prevent: Upgrade the client, or enroll with a one-time token.
        for: not-supported
      - {recipe: recipe-correct-token-address, for: not-valid-url}
      - {recipe: recipe-enroll-expired-token, for: not-valid-url}
      - repair: Give the path of the key file, not of its directory.
        for: directory
      - {recipe: recipe-enroll-valid-token, for: directory}

  - id: go-identity-file-missing
    title: Application cannot find or parse its identity file
    category: clients
    severity: error
    program: sdk
    operation: load an identity
    texts:
      - {text: 'config file (%s) is not found', values: [path], distinctive: false} # sdk-golang/ziti/config.go
      - could not parse ZtAPI from configuration as URI # sdk-golang/ziti/contexts.go
    meaning: >-
      The configured path does not contain a valid, enrolled identity file. The SDK also reports an unreadable file as
      `not found`.
    causes:
      - {id: could-not-parse, if: {text: [could not parse ZtAPI]}}
      - id: no-token
        cause: In the `ziti-tunnel` image, the file is missing if the container has neither an identity nor an enrollment token.
        check: the entrypoint logs `looking for` with each path at which it expects a token.
        if: {text: [netfoundry/%s.json) is not found]}
    steps:
      - case: the identity was enrolled before
        repair: Mount the volume that holds its file at /netfoundry, readable by the container's user, and recreate the container.
        warning: files that are not in a volume are lost.
        for: no-token
      - case: otherwise
        repair: >-
          Set `ZITI_ENROLL_TOKEN` to the identity's enrollment token, or mount the token's `.jwt` file at a path that
          the log lists. Then recreate the container.
        warning: keep /netfoundry on a volume, because a token enrolls only once.
        for: no-token
      - check: Check that the file exists and that the application's user can read it.
        command: ls -l {.path|the path in the message}
        expect: a file of several kilobytes that this user can read.
        run-on: the application's host
        for: not could-not-parse or no-token
      - repair: >-
          Correct the path or the permissions, or enroll the identity to that path. The `ziti-tunnel` image enrolls it
          if you set `ZITI_ENROLL_TOKEN`.
        for: not could-not-parse or no-token
      - repair: Back up the identity file, then correct the controller URL in `ztAPI` and `ztAPIs`.
        command: '@change-file'
        for: could-not-parse
      - confirm: Start the application, and confirm that it loads the identity without this error.

  - id: go-login-failed
    title: Application could not establish an API session
    category: clients
    severity: error
    symptom: true
    program: sdk
    operation: authenticate
    texts:
      - 'failed to establish api session (%s)' # sdk-golang/ziti/ziti.go
      - 'unable to establish API session (%s)' # sdk-golang/ziti/ziti.go
      - 'authentication failed, expected a 302, got %s' # sdk-golang/edge-apis/clients_shared.go
      - {text: 'failed to exchange authorization code', distinctive: false} # sdk-golang/edge-apis/clients_shared.go
      - {text: 'token exchange failed with status %s', distinctive: false} # sdk-golang/edge-apis/clients_shared.go
      - {text: 'failed to refresh services: %s', distinctive: false} # sdk-golang/ziti/ziti.go
    capture: [error]
    retried: {once: true}
    meaning: The controller rejected the identity or was unreachable.
    resolved-meaning: The controller rejected the identity or was unreachable.
    steps:
      - check: Check that the controller is reachable.
        command: '@curl -k -m 10 https://{.controller|the controller hostname and port}/edge/client/v1/version'
        expect: the controller's version, as JSON.
        run-on: the affected host
        for: connect-fails
      - case: the controller does not respond
        repair: Start it, or restore the network path to it.
        for: connect-fails
      - case: otherwise
        check: Analyze the controller's log to find out why it rejects the identity.
        command: '@log-recent ziti-controller 1h | zlog'
        run-on: the controller's host

  - id: go-no-credentials
    title: Go SDK client has no credentials to authenticate with
    category: clients
    severity: error
    program: sdk
    operation: authenticate
    texts:
      - 'auth method %s cannot be used for authentication' # sdk-golang/edge-apis/clients_shared.go
    meaning: The application was given no certificate, password or JWT, so it did not try to authenticate.
    steps:
      - repair: >-
          Give the application an enrolled identity file, or have it supply a password or JWT before it authenticates.
    samples:
      match:
        - '{"error":"auth method empty cannot be used for authentication, please provide alternate credentials","file":"github.com/openziti/sdk-golang/ziti/ziti.go:1221","level":"error","msg":"failed to authenticate","time":"2026-11-22T20:02:53.424Z"}'

  - id: go-second-factor-missing
    title: Application could not complete TOTP verification
    category: clients
    severity: error
    program: sdk
    operation: complete MFA
    texts:
      - timeout waiting for totp code provider # sdk-golang/edge-apis/clients_shared.go
      - {text: 'error getting totp code: %s', distinctive: false} # sdk-golang/edge-apis/totp.go
      - 'could not request totp token: %s' # sdk-golang/ziti/client.go
      - 'unexpected response code %s from TOTP verification' # sdk-golang/edge-apis/clients_shared.go
      - {text: 'totp enrollment start failed', distinctive: false} # sdk-golang/edge-apis/clients_shared.go
      - {text: 'totp enrollment verification failed', distinctive: false} # sdk-golang/edge-apis/clients_shared.go
    meaning: An auth policy or posture check requires MFA, but no code was entered or it could not be verified.
    causes:
      - cause: The application runs unattended, with no user to enter a code.
        if: {not-text: [could not request totp token]}
      - cause: The application has no MFA handler (`AddMfaTotpCodeListener`).
        if: {not-text: [could not request totp token]}
      - cause: The code was wrong.
        if: {not-text: [totp code provider, error getting totp code]}
      - id: unexpected-response-code
        cause: The request to the controller failed.
        if: {text: [unexpected response code, enrollment start failed, enrollment verification failed]}
    steps:
      - repair: Fix the controller or connection error in the message, then authenticate again.
        for: unexpected-response-code
      - case: a user runs the application
        repair: Authenticate again and enter a current code.
      - case: the application runs unattended
        repair: >-
          Give it an identity of its own, with an auth policy that does not require MFA. This command lists the
          policies.
        command: ziti edge list auth-policies

  - id: go-posture-sending-stopped
    title: Posture reporting crashed in the Go SDK
    category: tunnel
    severity: error
    program: sdk
    operation: complete a posture check
    texts:
      - 'error during posture response streaming: %s' # sdk-golang/ziti/edge/posture/cache.go
    meaning: >-
      Posture reporting does not restart automatically. The application appears healthy, but will eventually lose
      access to services that have posture checks.
    causes:
      - cause: The SDK has a bug.
    steps:
      - repair: Restart the application.
        run-on: the affected host
        warning: restarting drops the application's connections.
        for: any
      - prevent: If the error recurs, report it with this message at https://github.com/openziti/sdk-golang/issues.
      - confirm: Confirm the fix by connecting from this device to a service that has a posture check.
    see-also: Later dials fail with `posture check failed` or `access denied`.

  - id: go-posture-not-sent
    title: Client could not send posture responses
    category: tunnel
    severity: warning
    program: sdk
    operation: complete a posture check
    texts:
      - failed to send posture responses to router [%s] # sdk-golang/ziti/edge/posture/cache.go, from 2.0.0-pre3
      - 'unable to initialize posture on edge router %s: %s' # sdk-golang/ziti/ziti.go, from 1.2.9
      - 'failed to send posture response to controller: ' # sdk-golang/ziti/edge/posture/submitter.go, from 1.2.9
      - 'failed to send posture response to %s routers: %s' # sdk-golang/ziti/edge/posture/submitter.go, from 1.2.9
      - 'error requesting totp token: %s' # sdk-golang/ziti/edge/posture/cache.go, from 1.2.9
      - error while creating totp token after authenticate # sdk-golang/ziti/ziti.go, from 1.2.9
    capture: [error]
    harmless-note: Isolated occurrences are expected during restarts.
    retried: {}
    meaning: Services with posture checks may be denied until the controller or router receives the data.
    causes:
      - cause: The controller or router was temporarily unreachable.
        check: look for connection errors nearby.
      - id: totp-token
        cause: The client could not obtain a TOTP token, which requires a valid MFA code.
        check: look at the application's MFA prompt.
        if: {text: [totp token]}
    steps:
      - repair: Enter a new MFA code in the application.
        run-on: the user's device
        for: totp-token
      - repair: If the errors persist, restore the client's connection to the controller or router in the message.
        for: not totp-token
      - confirm: Confirm the fix by connecting from this device to a service that has a posture check.

  - id: go-posture-process-unreadable
    title: Process posture check cannot inspect the executable
    category: tunnel
    severity: warning
    program: sdk
    operation: complete a posture check
    texts:
      - {text: 'could not read process executable file: %s', distinctive: false} # sdk-golang/ziti/edge/posture/process_notjs.go
      - 'could not read process signatures: %s' # sdk-golang/ziti/edge/posture/process_notjs.go
      - total processes found was zero, this is unexpected # sdk-golang/ziti/edge/posture/process_notjs.go
    meaning: >-
      The client could not list processes, or could not read the required process's executable or signature. Posture
      checks that need this data fail.
    causes:
      - id: unreadable
        cause: The client's user lacks permission to read the executable.
        check: read the executable as the client's user.
        if: {not-text: [total processes found was zero, could not read process signatures]}
        confirmed-by: [permission denied, Access is denied]
      - id: bad-signature
        cause: On Windows, the executable's signature could not be parsed.
        if: {text: [could not read process signatures]}
      - id: total-processes-found
        cause: The process list was empty, as it can be in a container or when /proc is hidden.
        check: run `ps aux` as the same user.
        if: {text: [total processes found was zero]}
    steps:
      - check: Check that the client's user can read the executable.
        command: ls -l {.file}
        run-on: the affected host
        for: unreadable
      - repair: If it cannot, grant read access, or remove the hash and signer requirements from the posture check.
        run-on: the affected host
        warning: without a hash or signer, any executable at that path passes the check.
        for: unreadable
        risky: true
      - repair: Reinstall the program that the posture check requires from a correctly signed package.
        run-on: the affected host
        for: bad-signature
      - repair: Run the client where it can see the host's processes.
        run-on: the affected host
        for: total-processes-found
      - confirm: Confirm the fix by connecting from this device to a service that has a posture check.

  - id: go-mfa-nobody-asked
    title: Application has no MFA handler, or its handler failed
    category: tunnel
    severity: error
    program: sdk
    operation: complete MFA
    texts:
      - no MFA TOTP code providers have been added via zitiContext.Events().AddMfaTotpCodeListener() # sdk-golang/ziti/ziti.go, from 1.2.9
      - error while handling TOTP MFA handler added through AddZitiMfaHandler # sdk-golang/ziti/ziti.go, from 1.2.9
    capture: [error]
    meaning: >-
      The controller requires MFA, but no TOTP handler of the application gave a valid code, so the client cannot
      authenticate or pass MFA posture checks.
    causes:
      - cause: An unattended application is using a person's identity.
        check: run `ziti edge list identities 'name="<identity>"'`.
      - cause: The application's identity has an auth policy that requires MFA.
        check: run `ziti edge list auth-policies`.
      - id: handler-failed
        cause: The application's MFA handler returned an error.
        if: {text: [error while handling TOTP MFA handler]}
    steps:
      - repair: Fix the error in the message, then authenticate again with a current code.
        for: handler-failed
      - case: the application is interactive
        repair: Add an MFA prompt to it.
      - case: otherwise
        repair: Create a separate identity for the application, with a certificate-only auth policy.
        command: ziti edge create identity {.name|a name for the identity} --auth-policy {.policy} -o {.name|a name for the identity}.jwt
        warning: do not remove MFA from the policy that people use; all of them could then authenticate without it.
      - case: otherwise
        repair: Give the new identity the role attributes that the application needs, and enroll it with that token.

  - id: go-posture-event-listener-failed
    title: Client cannot detect wake or unlock events
    category: tunnel
    severity: info
    program: sdk
    operation: complete a posture check
    texts:
      - error starting wake listener for posture # sdk-golang/ziti/edge/posture/cache.go, from 1.2.9
      - error starting unlock listener for posture # sdk-golang/ziti/edge/posture/cache.go, from 1.2.9
    capture: [error]
    meaning: These events will not trigger an MFA prompt, which matters only if a posture check requires one.
    samples:
      match:
        - '{"error":"not supported","file":"github.com/openziti/sdk-golang/ziti/edge/posture/cache.go:610","level":"error","msg":"error starting wake listener for posture","time":"2026-11-22T20:02:53.424Z"}'

  - id: go-config-unreadable
    title: Client cannot parse a service config
    category: tunnel
    severity: warning
    program: sdk
    operation: refresh the service list
    texts:
      - failed to parse config[%s] for service[%s] # sdk-golang/ziti/ziti.go
      - {text: 'failed to parse config data for service %s type %s', values: [service, _]} # sdk-golang/ziti/subscription.go, from 2.0.0-pre3
    capture: [error]
    meaning: >-
      The client ignores this config. Without `intercept.v1`, applications cannot dial the service by address, but
      dialing by name still works.
    causes:
      - cause: The config named in the message has a value of the wrong type.
        check: run `ziti edge list service configs <service> -j`.
    steps:
      - check: Inspect the config named in the message.
        command: ziti edge list service configs {.service} -j
        expect: its `name`, and under `data` a value of the wrong type, such as a port in quotes.
      - repair: Correct the invalid config; clients pick up the change automatically.
        command: '@edit-service-config {.config|the config name}'
        run-on: any host with the ziti CLI
        warning: this changes every service that uses the config.
      - confirm: Confirm that the client no longer logs this error after it next refreshes its services.

  - id: go-identity-file-unusable
    title: Go SDK client cannot load an identity file
    category: tunnel
    severity: critical
    program: sdk
    operation: load an identity
    texts:
      - {text: "failed to load config from file '%s'", values: [file], distinctive: false} # sdk-golang/ziti/collection.go, from 0.20.7
      - {text: "failed to create context from '%s'", values: [file]} # sdk-golang/ziti/collection.go, from 0.20.7
      - {text: 'failed to load ziti configuration from %s: %s', values: [file, _]} # ziti/tunnel/root.go
      - could not create ziti sdk context # ziti/tunnel/root.go
      - {text: 'failed to scan directory %s: %s', distinctive: false} # ziti/tunnel/root.go
    capture: [error]
    meaning: >-
      `ziti tunnel` exits, taking all of its other identities offline. An application that loads identities from an
      environment variable skips this one.
    causes:
      - cause: The path is wrong, or the user lacks permission to read the file or its key.
        check: read the file as the application's user.
      - id: corrupt
        cause: The file is empty, truncated or not an identity file.
        check: the file should start with `{` and contain `ztAPI` and `id`.
        confirmed-by: [unexpected end of JSON input, invalid character]
      - id: failed-scan-directory
        cause: The identity directory does not exist or cannot be listed.
        if: {text: [failed to scan directory]}
    steps:
      - repair: Set `--identity-dir` to a directory that the tunneler's user can list, and start the tunneler.
        command: '@change-unit'
        for: failed-scan-directory
      - check: Check that the application's user can read the file and any key file that it references.
        command: ls -l {.file|the identity file}
        run-on: the affected host
        for: not corrupt or failed-scan-directory
      - check: Check that the file starts with `{` and contains `ztAPI` and `id`.
        command: head -c 200 {.file|the identity file}
        run-on: the affected host
        warning: do not share the output; it may contain a private key.
        for: [corrupt, not failed-scan-directory]
      - case: the path or the permissions are wrong
        repair: Correct them and start the application.
        run-on: the affected host
        for: not corrupt or failed-scan-directory
      - case: the file is corrupt or lost and you have a backup
        repair: Restore the backup, and start the application.
        run-on: the affected host
        for: [corrupt, not failed-scan-directory]
      - {case: there is no backup, recipe: recipe-enroll-application, for: [corrupt, not failed-scan-directory]}
      - repair: >-
          If a corrupt file remains in an identity directory, move it out and restart so that the other identities
          load.
        command: '@move-identity {.corrupt-file|the corrupt identity file} {.other-folder|another directory}/'
        run-on: the affected host
        warning: do not delete the file; it may hold the only copy of the private key.
        for: [corrupt, not failed-scan-directory]
    see-also: '`ziti tunnel` names each file in a preceding `loading identity:` message.'

  - id: go-enrol-trouble
    title: Go SDK reported a problem during enrollment
    category: tunnel
    severity: warning
    program: sdk
    operation: enroll an identity
    texts:
      - {text: could not parse issuer as URL, distinctive: false} # sdk-golang/ziti/token.go
      - 'could not parse url root: %s' # sdk-golang/ziti/enroll/enroll.go
      - could not parse certificates. no certificates added from %s # sdk-golang/ziti/enroll/enroll.go
      - could not parse base url to retrieve CA store # sdk-golang/ziti/enroll/enroll.go, older releases
      - could not read response. no certificates added from %s # sdk-golang/ziti/enroll/enroll.go, older releases
      - unable to retrieve certificates from server at %s. %s # sdk-golang/ziti/enroll/enroll.go, older releases
    capture: [url, error]
    meaning: The client could not parse the token's controller URL or get the CA bundle from it, so enrollment may fail.
    causes:
      - id: certificates
        cause: The client got no usable certificates from the controller's address.
        check: run `curl -k https://CONTROLLER/.well-known/est/cacerts`.
        if: {text: [certificates]}
      - cause: The token's issuer is not a valid URL, because the controller's `edge.api.address` is invalid.
        if: {not-text: [certificates]}
    steps:
      - check: Request the CA bundle from the controller's address.
        command: '@curl -k -m 10 https://{.controller|the controller hostname and port}/.well-known/est/cacerts'
        expect: a long base64 string. A web page or an error means that the request did not reach the controller.
        run-on: the affected host
        for: certificates
      - repair: If the request fails, start the controller or route that address directly to it.
        for: certificates
      - {recipe: recipe-correct-token-address, for: not certificates}
      - {recipe: recipe-enroll-expired-token, for: not certificates}
      - {recipe: recipe-enroll-valid-token, for: certificates}

  - id: go-enrollment-notice
    title: Go SDK continued an enrollment after a minor problem
    category: tunnel
    severity: info
    program: sdk
    operation: enroll an identity
    texts:
      - 'more than one content-type detected. Using response as pem. content-types: %s' # sdk-golang/ziti/enroll/enroll.go
      - 'problem converting name to json. Using the default name: %s' # sdk-golang/ziti/enroll/enroll.go
      - could not close response body during certificate lookup # sdk-golang/ziti/enroll/enroll.go, older releases
    meaning: Enrollment continued. Its result is logged last.
    samples:
      match:
        - '{"file":"github.com/openziti/sdk-golang/ziti/enroll/enroll.go:411","level":"warning","msg":"more than one content-type detected. Using response as pem. content-types: text/plain, text/html","time":"2026-11-22T20:02:53.424Z"}'

  - id: go-listener-of-wrong-kind
    title: 'Application exited: unexpected SDK event argument'
    category: tunnel
    severity: critical
    program: sdk
    operation: handle an SDK event
    texts:
      - could not convert args[0] to %s was %s # sdk-golang/ziti/ziti.go, from 0.20.50
      - expected arg[0] was nil, unexpected # sdk-golang/ziti/ziti.go, from 0.20.50
      - could not convert args[1] to %s was %s # sdk-golang/ziti/ziti.go, from 0.20.50
      - could not convert args[0] to string was %s # sdk-golang/ziti/ziti.go, from 1.5.3
      - expected args[1] was nil, unexpected # sdk-golang/ziti/ziti.go, from 1.5.3
    meaning: >-
      An event's arguments did not match the types that its listener expects. This is a bug in the application or the
      SDK.
    causes:
      - cause: The application emits its own events under SDK event names.
    steps:
      - repair: Restart the application.
        run-on: the affected host
      - prevent: Report this message to the application's developers.
      - confirm: Confirm that the application stays up.

  - id: go-router-connection-noise
    title: Routine Go SDK connection or session event
    category: tunnel
    severity: info
    program: sdk
    texts:
      - connection to %s already established, closing duplicate connection # sdk-golang/ziti/ziti.go, from 0.20.131
      - previous apiSession refreshed # sdk-golang/ziti/ziti.go
      - slowing dials, waiting %s # sdk-golang/ziti/edge/channel.go, from 1.2.2, until 1.8.1
    meaning: The SDK closed a duplicate router connection, refreshed its API session or delayed a router dial.

  - id: go-internal-messages
    title: Go SDK hit an internal error
    category: tunnel
    severity: info
    program: sdk
    texts:
      - incorrect public key type. expected rsa.PublicKey, but was %s # sdk-golang/ziti/signing/signing.go
      - incorrect public key type. expected dsa.PublicKey, but was %s # sdk-golang/ziti/signing/signing.go
      - incorrect public key type. expected ecdsa.PublicKey, but was %s # sdk-golang/ziti/signing/signing.go
      - failed to get OS version # sdk-golang/ziti/sdkinfo/host.go
      - 'error adding message sink %s[%s]: %s' # sdk-golang/ziti/edge/network/factory.go
      - failed to cleanup listener for service after failed bind # sdk-golang/ziti/edge/network/factory.go, from 0.20.131
      - failed to send legacy FIN half-close # sdk-golang/ziti/edge/network/conn_xgress.go, from 2.0.0-pre1
      - failed to send xgress trace route response # sdk-golang/ziti/edge/network/conn_xgress.go, from 2.0.0-pre1
      - {text: error unmarshalling payload, file: sdk-golang/ziti/edge/network/conn_xgress.go, level: error} # from 1.1.0
      - error accepting payload # sdk-golang/ziti/edge/network/conn_xgress.go, from 1.2.0
      - error unmarshalling acknowledgement # sdk-golang/ziti/edge/network/conn_xgress.go, from 1.2.0
      - error accepting acknowledgement # sdk-golang/ziti/edge/network/conn_xgress.go, from 1.2.0
      - failed to unmarshal xgress control # sdk-golang/ziti/edge/network/conn_xgress.go, from 2.0.0-pre1
      - {text: failed to send inspect response, file: sdk-golang/ziti/edge/network/hosting_conn.go, level: error} # from 0.20.139
      - unable to marshal inspect result # sdk-golang/ziti/edge/network/hosting_conn.go, from 0.20.139
      - failed to send reply to dial request # sdk-golang/ziti/edge/network/hosting_conn.go
      - error closing connection # sdk-golang/ziti/edge/network/hosting_conn.go, from 1.4.0
      - unable to unbind session for conn # sdk-golang/ziti/edge/network/hosting_conn.go
      - failed to send close message # sdk-golang/ziti/edge/network/hosting_conn.go
      - unable to send unbind msg for conn # sdk-golang/ziti/edge/network/hosting_conn.go, from 0.20.139
      - multi-listener expects only listeners created by the SDK, not %s # sdk-golang/ziti/edge/network/listener.go
      - error closing listener added after multi-listener was closed # sdk-golang/ziti/edge/network/listener.go, from 1.5.2
      - 'failure closing edge listener: (%s)' # sdk-golang/ziti/edge/network/listener.go
      - error closing edge listener # sdk-golang/ziti/edge/network/listener.go, from 1.2.8
      - failed to send close xg close message # sdk-golang/ziti/edge/network/xg_adapter.go, from 1.1.0
      - failed to send payload # sdk-golang/ziti/edge/network/xg_adapter.go, from 1.1.0
      - failed to forward control message # sdk-golang/ziti/edge/network/xg_adapter.go, from 1.1.0
      - failed to send acknowledgement # sdk-golang/ziti/edge/network/xg_adapter.go, from 1.1.0
      - {text: failed to send inspect response, file: sdk-golang/ziti/edge/network/conn_base.go, level: error} # from 0.20.139
      - failed to create inspect response # sdk-golang/ziti/edge/network/conn_base.go, from 1.1.0
      - unexpected message in read # sdk-golang/ziti/edge/network/conn_legacy.go, from 2.0.0-pre1
      - error pushing edge message to sequencer # sdk-golang/ziti/edge/network/conn_legacy.go, until 2.0.0-pre4
      - failed to send trace route response # sdk-golang/ziti/edge/network/conn_legacy.go
      - Failed to send reply to dial request # sdk-golang/ziti/edge/network/conn_legacy.go
      - failed to receive start after dial. got %s # sdk-golang/ziti/edge/network/conn_legacy.go
      - 'unknown posture response type: %s' # sdk-golang/ziti/edge/messages.go, from 1.2.9
      - failed to unmarshal structured error message # sdk-golang/ziti/edge/messages.go, from 1.4.0
      - 'received edge message with no connId header. content type: %s' # sdk-golang/ziti/edge/msg_mux.go
      - failed to refuse dial for unknown edge conn id # sdk-golang/ziti/edge/msg_mux.go, from 2.0.0-pre4
      - {text: failed to send inspect response, file: sdk-golang/ziti/edge/msg_mux.go, level: error} # from 0.20.139
      - error while closing message sink # sdk-golang/ziti/edge/msg_mux.go
      - error while closing edge router connection # sdk-golang/ziti/ziti.go, from 0.20.50
      - 'could not parse hello version header: %s' # sdk-golang/ziti/ziti.go
      - unable to close router connection (%s) # sdk-golang/ziti/ziti.go
      - failed to close listener # sdk-golang/ziti/ziti.go
      - sdk context closed # sdk-golang/ziti/ziti.go, from 1.5.0
      - timed out sending listener established event # sdk-golang/ziti/ziti.go, from 1.5.0
      - timed out sending listener start-over event # sdk-golang/ziti/ziti.go, from 1.5.0
      - timed out sending listener not-retriable event # sdk-golang/ziti/ziti.go, from 1.5.0
      - can't accept ack, xgress adapter not present # sdk-golang/ziti/edge/network/conn.go, older releases
      - can't accept payload, xgress adapter not present # sdk-golang/ziti/edge/network/conn.go, older releases
      - closing while buffer contains unacked payloads # sdk-golang/xgress/link_send_buffer.go
      - error while closing connection # sdk-golang/ziti/ziti.go, older releases
      - error while closing xgress peer # sdk-golang/xgress/xgress.go
      - failed to cleanup connection for service '%s' (%s) # sdk-golang/ziti/edge/impl/factory.go, older releases
      - failed to cleanup listenet for service '%s' (%s) # sdk-golang/ziti/edge/impl/factory.go, older releases
      - failure to buffer payload # sdk-golang/xgress/xgress.go
      - 'invalid connection type: %s' # sdk-golang/ziti/edge/impl/conn.go, older releases
      - {text: "no close handler", file: sdk-golang/xgress/xgress.go}
      - ouroboros (circuit cycle) detected, dropping payload # sdk-golang/xgress/xgress.go
      - payload encoding error, closing # sdk-golang/xgress/xgress.go
      - {text: "read failed (%s)", file: sdk-golang/xgress/xgress.go}
      - unable to close conn # sdk-golang/ziti/edge/impl/listener.go, older releases
      - unable to send listener established event # sdk-golang/ziti/edge/network/conn.go, older releases
      - unexpected error while retransmitting payload from [@/%s] # sdk-golang/xgress/retransmitter.go
      - write failed (%s), closing xgress # sdk-golang/xgress/xgress.go
      - failed to unmarshal xgress acknowledgement # router/xgress_edge/listener.go
      - 'unexpected error while retransmitting payload from [%s]' # sdk-golang/xgress
      - failed to close refused connection # sdk-golang/ziti/edge/network/hosting_conn.go
      - failed to send end of circuit # sdk-golang/ziti/edge/network/xg_adapter.go
    meaning: >-
      A message was lost while its connection was closing, or an internal check failed. Investigate only if
      connections drop at the same time.
