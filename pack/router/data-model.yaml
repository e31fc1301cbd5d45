# Router data model and API session synchronization.
version: 1

signatures:
  - id: policy-copy-behind
    aliases: [router-model-unsent]
    title: Router data model is out of sync
    category: routers
    severity: warning
    program: router
    operation: maintain the router data model
    texts:
      - gap detected in data model events, triggering resubscribe # router/state/dataStateChangeSetEvent.go, from 2.0.0-pre1
      - could not queue processing data state change set message, resyncing full router data model # router/state/dataStateChangeSetEvent.go, from 1.8.0-pre3
      - could not queue processing data state change set message # router/state/dataStateChangeSetEvent.go, from 1.3.0, until 1.8.0-pre2
      - could not queue processing of full router data model state, requesting re-sync # router/state/dataState.go, from 2.0.0-pre1
      - could not queue processing of full router data model state # router/state/dataState.go, from 1.3.0, until 1.8.0-pre5
      - could not unmarshal data state event message # router/state/dataState.go, from 2.0.0-pre1
      - could not unmarshal data state change set message # router/state/dataStateChangeSetEvent.go, from 1.3.0
      - error to subscribing to router data model changes # router/state/manager.go, from 1.3.0
      - could not marshal data state change set message # router/state/dataStateChangeSetEvent.go, older releases
      - could not marshal data state event message # router/handler_edge_ctrl/dataState.go, older releases
    capture: [ctrlId, subscribedCtrlId, subscriptionId, index, error]
    harmless-note: >-
      Isolated occurrences are harmless. In 1.8 and earlier, the two `could not queue` variants ending in `message` and
      `state` appear only during shutdown.
    retried: {noise: 5}
    meaning: >-
      The router missed an update to services, identities or policies, or could not subscribe to updates. While a router
      is out of sync, its clients may not see new services or may keep access that was revoked.
    causes:
      - cause: A burst of changes filled the router's queue.
        check: a script or bulk update ran at that time.
        confirmed-by: [resyncing full router data model, requesting re-sync]
      - cause: An update was lost during a reconnect.
        confirmed-by: [gap detected]
      - cause: The control channel dropped or stalled while the router was subscribing to updates.
        check: the router also logs `unable to connect controller`.
        confirmed-by: [error to subscribing]
      - cause: The router and controller versions may be too far apart.
        check: compare the Version column of `ziti fabric list routers 'limit none'` with the controller's version.
        confirmed-by: [could not unmarshal, could not marshal]
    steps:
      - repair: Wait 30 seconds for the router to resync.
        for: just-began
      - recipe: recipe-resync-router-model
        with: {router: '{node.routerId}'}
      - confirm: After five minutes, confirm that the router has not logged this error again.
    see-also: With `gap detected`, the `error` field shows the indexes involved.

  - id: router-skipped-known-keys
    title: Router skipped public keys that it already has
    category: routers
    severity: info
    program: router
    when:
      - {type: DataState_Event_PublicKey, error: 'receivedIndex: 0,'}
    harmless-note: This is expected before 1.6.0 (openziti/ziti#2932).
    meaning: After each sync, the controller sends its signing keys once more, without an index. Nothing is lost.
    samples:
      match:
        - '{"error":"out of order event detected, currentIndex: 7, receivedIndex: 0, type :*common.ForgetfulEventCache","level":"error","msg":"could not apply change set","type":"*edge_ctrl_pb.DataState_Event_PublicKey"}'
      no-match:
        - '{"error":"out of order event detected, currentIndex: 7, receivedIndex: 5, type :*common.ForgetfulEventCache","level":"error","msg":"could not apply change set","type":"*edge_ctrl_pb.DataState_Event_PublicKey"}'

  - id: policy-copy-file-unreadable
    title: Router cannot load its saved router data model
    category: routers
    severity: warning
    program: router
    operation: maintain the router data model
    texts:
      - could not load router model from file [%s] # router/state/manager.go, from 0.32.0-alpha-1
    capture:
      error: error
    harmless-note: This is harmless if `{quote:data-model-loaded}` follows. A new router has no such file yet.
    harmless:
      - {when: {error: no such file or directory}} # logged as an error until 1.1.5
      - {when: {error: The system cannot find the file}}
    retried: {limit: 10m, once: true}
    meaning: >-
      The router started with an empty data model. A router serves clients only after a controller has sent it the full
      model.
    causes:
      - cause: The file is truncated or corrupt, as it can be after a crash or a full disk.
        check: check its size with `ls -l`.
        confirmed-by: [unexpected EOF, 'gzip: invalid header']
      - id: permission-denied
        cause: The service account lacks permission to read the file.
        if: {text: [permission denied]}
    steps:
      - check: Check that the router is connected to a controller, which resends the model automatically.
        command: ziti fabric inspect connected-routers
        expect: the router in at least one controller's list. Otherwise, restore its control channel first.
      - repair: Restore ownership of the file to the service account.
        command: '@repair-owner ziti-router'
        run-on: the router's host
        for: permission-denied
        if: {unknown: .denied-file}
      - recipe: recipe-give-router-file
        with: {file: '{.denied-file}'}
        if: {known: .denied-file}
        for: permission-denied
      - confirm: Confirm that a client can connect to a service through this router.

  - id: client-token-refused-by-router
    title: Router rejected a client's API session token
    resolved-headline: '{subject|The router} rejected API session tokens for {duration}'
    category: routers
    severity: error
    states-cause: true
    program: router
    operation: connect to an edge router
    texts:
      - failed to create api session from JWT # router/state/manager.go, from 1.2.0
      - JWT validation failed # router/state/manager.go, from 0.34.0, until 1.6.20
      - 'provided an api session token with invalid audience ''%s'' of type [%s], expected: %s or %s' # router/state/manager.go, from 1.7.0
      - provided an api session token with invalid type '%s' # router/state/manager.go, from 1.7.0
      - {text: public key not found, quote: key-not-found} # router/state/manager.go, from 0.32.0-alpha-1
      - provided a token with invalid type '%s' # router/fabric/manager.go, older releases
    capture: [error]
    harmless-note: Occasional bursts are expected when clients return after being offline.
    harmless:
      - {when: {error: token is expired}}
    retried: {}
    meaning: JWT validation failed, so the router rejected the client's connection or request.
    resolved-meaning: JWT validation failed, so those clients could not use the router.
    causes:
      - cause: The token expired, for example while the device was asleep.
        confirmed-by: [token is expired]
      - id: key-missing
        cause: >-
          The router is missing the issuing controller's signing key.
        check: only tokens from one controller fail.
        if: {text: [public key not found]}
      - cause: There is clock skew between the router and the controller.
        check: compare `timedatectl` on both hosts.
        confirmed-by: [used before issued, not valid yet]
      - id: invalid-audience
        cause: The client presented a token that is not an OpenZiti access token.
        if: {text: [invalid audience, invalid type]}
    steps:
      - repair: Configure the client to send the access token that the controller issued.
        run-on: the client's host
        for: invalid-audience
      - check: Check the clocks for skew.
        command: '@show-clock'
        expect: the same time everywhere. Otherwise, enable NTP on the host that is wrong.
        run-on: the router's host and the controllers' hosts
        for: [not key-missing or invalid-audience, clock-wrong]
      - recipe: recipe-resync-router-model
        with: {router: '{node.routerId}'}
        for: key-missing
      - repair: >-
          If a controller's certificate was renewed while it was running, restart the controllers one at a time, so that
          routers learn the new key (openziti/ziti#4116).
        command: '@restart ziti-controller'
        run-on: each controller's host
        warning: with one controller, authentication and dials pause.
        cluster-warning: In a cluster, wait for each controller to rejoin, to preserve quorum.
        for: key-missing
        impact: stop
      - repair: If one client keeps failing instead of re-authenticating, restart it.
        run-on: the client's host
      - confirm: >-
          Connect to a service from a client that was rejected, and confirm that the router does not log this error
          again.
    see-also: '`failure accepting edge channel` follows, with `no api session found for token`.'

  - id: router-login-list-not-synchronized
    title: Router failed to synchronize API sessions
    category: routers
    severity: warning
    program: router
    operation: connect to an edge router
    texts:
      - failed to synchronize api sessions # router/state/apiSessionAdded.go
      - failed to send request client re-sync message # router/state/apiSessionAdded.go
      - all failed to have all update sequences # router/state/apiSessionAdded.go
      - using legacy sync logic some connections may be dropped # router/state/apiSessionAdded.go
      - syncStrategy is not specified, old controller? # router/state/apiSessionAdded.go
      - syncStrategy [%s] is not supported # router/state/apiSessionAdded.go
      - 'sync headers not present (old controller) or only partial present(error), treating as legacy: %s' # router/state/apiSessionAdded.go
    capture: [error, strategy]
    harmless-note: One occurrence after a reconnect is harmless if `finished synchronizing api sessions` follows.
    retried: {limit: 10m, success: [router-got-logins]}
    meaning: >-
      The controller's list of legacy API sessions did not arrive in full within 20 seconds, or used an unsupported
      format. Without that list, a router may reject clients with legacy API sessions.
    causes:
      - cause: There may be too many API sessions for a slow network or an overloaded controller.
        confirmed-by: [timeout]
      - cause: The controller and router versions may be too far apart.
        check: compare the Version column of `ziti fabric list routers 'limit none'` with the controller's version.
        confirmed-by: [syncStrategy, sync headers, legacy sync logic]
      - {id: sync-strategy, if: {text: [syncStrategy, sync headers, legacy sync logic]}}
    steps:
      - repair: Wait for the automatic retry to log `finished synchronizing api sessions`.
        command: "@log ziti-router | @search 'synchronizing api sessions' | tail -3"
        run-on: the router's host
        for: [just-began, not sync-strategy]
      - check: If the sync never finishes, check the controller's load and the network path to it.
        command: '@show-load'
        expect: a load average below the number of CPU cores. A higher one means that the host is overloaded.
        run-on: the controller's host
        for: not sync-strategy
      - prevent: Upgrade the controller or the router, whichever is older.
        upgrades: controller
        warning: back up the controller's database first. Restarting a router drops all of its connections.
        for: sync-strategy
      - confirm: Confirm that the router has logged `finished synchronizing api sessions` since the last error.

  - id: router-crashed-on-message
    title: Router panicked while handling a controller message
    category: routers
    severity: critical
    program: router
    operation: run a router
    texts:
      - could not convert message as api session added # router/state/apiSessionAdded.go
      - syncState is empty, cannot continue # router/state/apiSessionAdded.go
      - syncState id is empty, cannot continue # router/state/apiSessionAdded.go
      - 'could not parse sync state [%s], error: %s' # router/state/apiSessionAdded.go
      - could not convert message as session removed # router/state/apiSessionRemoved.go
      - could not convert message as network session updated # router/state/apiSessionUpdated.go
      - could not convert message as network session removed # router/state/sessionRemoved.go
    capture: [error, strategy, msgContentType]
    meaning: The router could not parse a message from a controller. It exited, dropping all of its connections.
    causes:
      - cause: The controller and router versions are incompatible.
        check: compare the Version column of `ziti fabric list routers 'limit none'` with the controller's version.
      - cause: The router has a bug.
        check: the panic recurs when the versions match.
    steps:
      - restore: Start the router if it has not restarted automatically.
        command: '@start ziti-router'
        run-on: the router's host
        for: stopped
      - check: Compare the routers' Version column with the controllers' version.
        command: ziti fabric list routers 'true limit none'
        expect: the same minor version on routers and controllers.
      - repair: If they differ, upgrade everything to the same minor version, starting with the controllers.
        upgrades: controller
        warning: back up the controller databases first. Restarting a router drops all of its connections.
      - prevent: If the panic recurs with matching versions, report it with the panic message.
    see-also: '`starting ziti router` follows once the router has been restarted.'

  - id: router-heartbeat-runner-panic
    title: Router panicked while starting its API session heartbeats
    category: routers
    severity: critical
    program: router
    operation: start a router
    texts:
      - could not create heartbeat runner # router/state/manager.go
      - could not add heartbeat operation to runner # router/state/manager.go
      - could not start heartbeat runner # router/state/manager.go
    capture: [error]
    meaning: The router exited at startup. This is a bug, because an invalid interval falls back to the default.
    steps:
      - repair: Upgrade the router to the latest version that its controllers support.
      - repair: Start the router.
        command: '@start ziti-router'
        run-on: the router's host
        for: any
      - prevent: If the panic recurs, report it with `error` and the stack trace.
    samples:
      match:
        - '{"error":"already running","file":"github.com/openziti/ziti/v2/router/state/manager.go:1363","level":"panic","msg":"could not start heartbeat runner","time":"2026-11-22T20:02:53.424Z"}'

  - id: client-ca-unreadable-for-router
    title: Router cannot parse a trusted client CA certificate
    category: routers
    severity: error
    program: router
    operation: load certificates
    texts:
      - could not parse x509 certificate data # router/state/manager.go, from 0.32.0-alpha-1
      - could not parse x509 certificate data for TLS client verification # router/state/cert_validating_identity.go, from 2.0.0-pre12, until 2.0.3
      - could not parse intermediate certificate data for %s # router/state/cert_origin.go, from 2.0.4
    capture: [kid, error]
    meaning: >-
      The router skips this CA and rejects client certificates that it issued. The error is logged whenever any client
      connects.
    causes:
      - cause: The certificate uses an encoding that Go rejects, such as a negative serial number in Go 1.23 and later.
        check: list the CAs with `ziti edge list cas`.
        confirmed-by: [negative serial number]
    steps:
      - check: Find the CA whose `fingerprint` is {kid|the logged kid}.
        command: ziti edge list cas 'limit none' -j
        expect: one match if it is a third-party CA.
      - case: a CA matches
        repair: Reissue its certificate with the same subject and key, so that its client certificates stay valid.
        run-on: the host that holds the CA
      - case: a CA matches
        repair: >-
          Register the reissued certificate as a second CA, adding the old CA's enrollment and external ID options.
        command: ziti edge create ca {.newname|a new name} {.cafile|the CA file} --auth
        warning: do not delete the old CA until its clients work with the new one, or they will be locked out.
      - case: a CA matches
        repair: Verify the new CA.
        command: ziti edge verify ca {.newname|a new name} --cacert {.cafile|the CA file} --cakey {.cakey|the CA key}
      - case: otherwise
        repair: >-
          Find that SHA-1 fingerprint among the controllers' certificates and CA bundles. Reissue that certificate
          with the same subject, key and SANs.
        run-on: the controller's host
        warning: a root CA with a different subject or key locks out every router and client.
      - confirm: Confirm that a client with a certificate from that CA can connect to a service.
    see-also: Affected clients are rejected with `client certificate not issued by a trusted CA`.

  - id: router-ca-of-controller-unknown
    title: Router cannot verify a client certificate without a controller
    category: routers
    severity: warning
    program: router
    operation: connect to an edge router
    texts:
      - no ctrl channel available to determine controller root CA # router/state/cert_origin.go, from 2.0.0-pre12
      - ctrl channel has no certificates # router/state/cert_origin.go, from 2.0.0-pre12
    harmless-note: This is expected for a few seconds after startup or while a controller restarts.
    harmless:
      - {start: 1m}
    retried: {}
    meaning: >-
      The router could not determine the network's root CA, which it reads from a control channel's certificates. The
      client may be rejected with `invalid client certificate for api session`.
    causes:
      - cause: The router cannot reach any controller.
        check: the router also logs `unable to connect controller`.
        if: {not-text: [has no certificates]}
      - id: no-certificates
        cause: A control channel exists, but it has no controller certificates.
        if: {text: [has no certificates]}
    steps:
      - recipe: recipe-reach-controller
        for: not no-certificates
      - check: Check that the router's controller endpoints start with `tls:`. If they do, report the message as a bug.
        for: no-certificates
      - confirm: >-
          Connect to a service from a client that was rejected, and confirm that the router does not log this error
          again.

  - id: posture-check-crashed-at-router
    title: Posture check evaluation panicked on the router
    category: routers
    severity: error
    program: router
    operation: complete a posture check
    texts:
      - "posture check evaluation panicked, treating as failed: %s\n%s" # router/posture/errors.go, from 1.6.20
      - {text: 'invalid semantic, expected %s or %s got [%s]', file: router/posture/process.go, level: panic} # from 0.32.0-alpha-1
      - panic during posture re-evaluation # router/state/manager.go, from 2.0.9
    capture: [postureCheckId, postureCheckName]
    meaning: >-
      Evaluating a posture check caused a panic. In 1.6.20, and in 2.0.3 and later, the router keeps running and denies
      any access that depends on the check; older versions crash.
    causes:
      - id: invalid-semantic
        cause: A multi-process posture check has a semantic other than AllOf or AnyOf.
        check: read its `semantic` in `ziti edge list posture-checks 'limit none' -j`.
        if: {text: [invalid semantic]}
      - id: mac-check
        cause: The client has not reported the MAC address or domain that the check requires.
        if: {text: [MacCheck, DomainCheck]}
        headline: 'Router denied access: the client has not reported the MAC address or domain for a posture check'
      - cause: A particular posture response from a client triggers a bug.
        check: read the logged stack trace.
    steps:
      - repair: >-
          Upgrade and restart the denied client, so that it sends its posture data again. An SDK application may have
          to supply the MAC address or domain through the SDK's posture callbacks.
        warning: restarting drops the client's connections.
        for: mac-check
      - prevent: >-
          To stop the stack traces, upgrade the router to the latest 2.0 patch release (openziti/ziti#4318, fixed in 2.0.5). The denial is correct.
        upgrades: router
        for: mac-check
      - check: Inspect the posture check for missing fields.
        command: ziti edge list posture-checks 'id="{postureCheckId}"' -j
        expect: a value for each of its requirements. Fill in any that is empty.
      - repair: >-
          Recreate the posture check with `ziti edge create posture-check process-multi`, using AllOf or AnyOf and the
          same paths, `--hash-sigs`, `--signer-fingerprints` and `--role-attributes`. Then swap it into the policies.
        warning: >-
          without the hashes and signers, any binary at that path passes. Add the new check before removing the old
          one, or the policies will admit devices that they should block.
        for: invalid-semantic
      - prevent: Upgrade the routers. If they already run the latest version, report the bug with the stack trace.
        upgrades: router
        run-on: the router's host
        warning: >-
          upgrading restarts the router and drops its connections. Do not remove the check from the policy to silence
          the error; that opens the service to unchecked devices.
        for: not invalid-semantic
      - confirm: Confirm that the denied client can connect to the service.
    see-also: The client's dial fails with a posture check error.

  - id: mfa-answer-not-counted-by-router
    title: Router rejected an MFA token or posture response
    category: routers
    severity: warning
    program: router
    operation: complete a posture check
    texts:
      - received empty totp token for posture response # router/posture/checks.go, from 1.7.0
      - error parsing totp token # router/posture/checks.go, from 1.7.0
      - received totp token with no issued at time # router/posture/checks.go, from 1.7.0
      - received totp token for api session %s, but instance is for %s # router/posture/checks.go, from 1.7.0
      - 'received unknown posture response type: no fields updated, type: %s' # router/posture/checks.go, from 1.7.0
    capture: [error]
    harmless-note: Isolated occurrences are harmless if the user can reach the service.
    retried: {}
    meaning: >-
      The router ignored a client's TOTP token or other posture response. Unless it was a repeat, the client may fail
      that posture check on this router.
    causes:
      - cause: The TOTP token has expired or belongs to an earlier API session.
        confirmed-by: [token is expired, but instance is for]
        if: {not-text: [no issued at time, empty totp token, unknown posture response type]}
      - cause: The router does not have the issuing controller's signing key yet.
        confirmed-by: [public key not found]
        if: {not-text: [no issued at time, empty totp token, unknown posture response type]}
      - cause: The client sent an empty or unchanged process list, which is harmless.
        if: {text: [unknown posture response type … ProcessList]}
      - cause: The client sent a posture response type that this router version does not evaluate.
        if: {text: [unknown posture response type], not-text: [ProcessList]}
      - {id: unknown-posture-response, if: {text: [unknown posture response type]}}
    steps:
      - repair: Ask the user to enter the MFA code again.
        for: not unknown-posture-response
      - check: If many users are affected, check the router's connections to the controllers.
        command: ziti fabric inspect router-controllers
        expect: a connection to each controller. Without one, the router may lack that controller's signing key.
        for: not unknown-posture-response
      - repair: Take no action unless a posture check fails. If one does and the client is newer, upgrade the router.
        upgrades: router
        warning: upgrading restarts the router and drops its connections.
        for: unknown-posture-response
      - confirm: Confirm that the user can connect to a service that requires the posture check.

  - id: token-key-unreadable
    title: Router cannot parse a JWT signing key or CA certificate
    category: routers
    severity: error
    program: router
    operation: maintain the router data model
    texts:
      - error parsing x509 certificate DER # common/router_data_model.go, from 0.34.2
      - error parsing PKIX public key DER # common/router_data_model.go, from 0.34.2
      - unknown public key format # common/router_data_model.go, from 0.34.2
    capture: [kid, format, error]
    meaning: >-
      The router ignores the key, which belongs to a controller or a trusted CA. Clients whose tokens or certificates
      were signed with it cannot connect.
    causes:
      - cause: The certificate uses an encoding that Go rejects, such as a negative serial number in Go 1.23 and later.
        confirmed-by: [negative serial number]
        if: {not-text: [PKIX public key DER, unknown public key format]}
      - id: unknown-format
        cause: The key is in a format that this version does not support.
        if: {text: [unknown public key format]}
    steps:
      - repair: Upgrade the router to the controllers' version.
        run-on: the router's host
        warning: upgrading restarts the router and drops its connections.
        for: unknown-format
      - check: Find the controller whose server certificate fingerprint matches the logged `kid`.
        command: '@check-pem {.server-cert|the server certificate} x509 -noout -fingerprint -sha1'
        expect: the `kid` on one controller, ignoring colons and case.
        run-on: each controller's host
      - repair: If one matches, reissue that controller's certificates.
        recipe: recipe-controller-certificate
        warning: routers and clients will reject the controller if the CA changes or a SAN is missing.
      - confirm: >-
          Connect to a service from a client that was rejected, and confirm that the router does not log this error
          again.
    see-also: >-
      If no controller matches, `kid` is a CA's fingerprint; see `client-ca-unreadable-for-router`. Controllers log the
      same error for other cluster members' keys.

  - id: policy-copy-incomplete
    title: Router data model is inconsistent
    category: routers
    severity: warning
    program: router
    operation: maintain the router data model
    texts:
      - could not apply change set # common/router_data_model.go, from 1.3.0
      - 'gap detected: router index %s, event previousIndex %s, event index %s' # common/router_data_model.go, from 2.0.0
      # Shortened so that, outside this file, the full text in router-denied-access wins.
      - {text: service not found by, file: common/router_data_model.go, level: error} # from 0.34.0
      - posture check referenced but not found by id # common/router_data_model.go, from 2.0.0
      - could not find service policy # common/router_data_model.go, from 1.1.8
      - could not find service # common/router_data_model.go
      - could not find posture check # common/router_data_model.go, from 1.1.8
      - could not find config # common/router_data_model.go
      - could not find config type # common/router_data_model.go, from 1.1.8
      - config not found when adding config references to identity # common/router_data_model.go, from 2.0.0
      - config not found when adding config references to service # common/router_data_model.go, from 2.0.0
      - service policy not present in router data model # common/router_data_model.go, from 2.0.0
      - service policy not found when updating model # common/router_data_model.go, from 2.0.0
      - posture check not found when updating model # common/router_data_model.go, from 2.0.0
      - identity not found when updating service policy # common/router_data_model.go, from 2.0.0
      - identity not found while checking for subscription initialization # common/router_data_model.go, from 2.0.0
    capture: [identityId, serviceId, policyId, servicePolicyId, postureCheckId, configId]
    unless:
      - {type: DataState_Event_PublicKey, error: 'receivedIndex: 0,'} # router-skipped-known-keys
    harmless-note: Isolated occurrences are expected while services, policies or configs are being deleted.
    retried: {noise: 5}
    meaning: >-
      The model references an entity that it does not contain, or an update arrived out of order. Clients on this
      router may be missing a service or its configs.
    causes:
      - cause: An update was lost, and the router is resubscribing to get it.
        check: '`gap detected in data model events, triggering resubscribe` follows.'
        if: {text: [gap detected]}
      - cause: The entity was being deleted at the time.
        check: the logged ID no longer exists, for example in `ziti edge list services 'limit none'`.
      - cause: The controller's database has a dangling reference.
        check: run `ziti fabric db start-check-integrity`, then `ziti fabric db check-integrity-status`.
    steps:
      - recipe: recipe-resync-router-model
        with: {router: '{node.routerId}'}
        if: {except-for: [controller]}
      - repair: If the errors continue, restart the controller, which rebuilds the model from its database.
        command: '@restart ziti-controller'
        run-on: the controller's host
        warning: this interrupts logins and new dials through this controller.
        impact: stop
        if: {only-for: [controller]}
      - repair: If they return, look for dangling references in the controller's database.
        command: zlog rules show recipe-repair-integrity
      - confirm: After five minutes, confirm that this error has not been logged again.
    see-also: On a controller, `could not apply change set` means that the change was not sent to its routers.
    samples:
      match:
        - '{"serviceId":"ZUa5ACoOF","file":"github.com/openziti/ziti/v2/common/router_data_model.go:2056","level":"error","msg":"service not found by id","time":"2026-11-22T20:02:53.424Z"}'
      no-match:
        - '{"error":"service not found by id","file":"github.com/openziti/ziti/v2/router/xgress_edge/listener.go:904","level":"error","msg":"access denied","time":"2026-11-22T20:02:53.424Z"}'

  - id: policy-copy-not-saved
    title: Router cannot save the router data model to disk
    category: routers
    severity: warning
    program: router
    operation: maintain the router data model
    texts:
      - could not marshal router data model, could not create file # common/router_data_model.go, from 0.34.0
      - could not marshal router data model, could not compress and write # common/router_data_model.go, from 0.34.0
      - could not marshal router data model # common/router_data_model.go, from 0.34.0
    capture:
      error: error
    meaning: >-
      There is no immediate impact. If the router restarts while no controller is reachable, it will load a stale or
      empty model and be unable to serve clients.
    causes:
      - cause: The service account lacks permission to write the file or its directory.
        if: {text: [permission denied], known: .denied-file, unknown: .denied-file.packaged}
      - cause: The service account lacks write permission on the directory, or the disk is full.
        check: run `ls -ld` and `df -h` on the directory in `error`.
        if: {not-text: [invalid UTF-8]}
      - id: not-serialized
        cause: The model contains a value that cannot be serialized.
        if: {text: [invalid UTF-8]}
    steps:
      - check: Check for free space, and who owns the router's files.
        command: '@df -h; @list-data ziti-router'
        expect: >-
          free space, and files that belong to the service account. If the disk is full, make room. If the directory is
          read-only, mount it read-write.
        run-on: the router's host
        for: not not-serialized
        if: {unknown: .denied-file}
      - check: Check who has access to the file.
        command: '@trace-path {.denied-file}'
        expect: the owner and mode of the file, and of each directory above it.
        run-on: the router's host
        if: {known: .denied-file}
      - repair: If another user owns the files, give them back to the service account.
        command: '@repair-owner ziti-router'
        run-on: the router's host
        for: not not-serialized
        if: {unknown: .denied-file}
      - recipe: recipe-give-router-file
        with: {file: '{.denied-file}'}
        if: {known: .denied-file}
        for: not not-serialized
      - repair: If the router runs in a container, mount its volume read-write, and let the container's user write to it.
        if: {only-for: [docker, kubernetes]}
        for: not not-serialized
      - investigate: Report the error as a bug.
        for: not-serialized
      - confirm: Confirm that the router no longer logs this error. It retries every 30 seconds by default.

  - id: router-restarts-for-data-model
    title: Router is restarting to switch data model mode
    category: routers
    severity: info
    program: router
    operation: run a router
    texts:
      - 'controller has moved from legacy mode to router data model mode, restarting so the router can work with router data model' # router/env, 1.4 to 1.6
      - 'controller no longer supports the router data model, restarting so the router can work in legacy mode' # router/env, 1.4 to 1.6
    meaning: >-
      A controller upgrade or downgrade switched between legacy mode and the router data model. The router exits once
      and must be restarted, normally by systemd, to use the new mode.
