# Circuit requests that the controller rejects for lack of access.
version: 1

signatures:
  - id: dial-certificate-not-of-session
    title: 'Dial failed: client certificate does not match the API session'
    category: circuits
    severity: error
    program: controller
    operation: dial a service
    texts:
      - matching fingerprint not found for connect # controller/handler_edge_ctrl/common.go, until 1.4.2
    capture: [sessionId, operation, apiSessionFingerprints, clientFingerprints]
    retried: {subject: [sessionId]}
    meaning: The client connected to the router with a certificate that is not associated with its API session.
    causes:
      - cause: The client renewed its certificate after authenticating.
        check: '`clientFingerprints` differs from `apiSessionFingerprints`.'
      - cause: Controllers 1.4.0 to 1.4.2 reject OIDC API sessions that use a session certificate.
        check: confirm the controller's version.
        if: {versions: '>=1.4.0 <1.4.3'}
    steps:
      - repair: Restart the client so that it re-authenticates with its current certificate. This drops its connections.
        run-on: the client's host
      - prevent: If the error recurs on 1.4.0 to 1.4.2, upgrade the controller to 1.4.3 or later.
        run-on: the controller's host
        warning: >-
          authentication and new connections fail while the controller restarts. Back up first with `ziti agent
          controller snapshot-db <file>`.
        versions: '>=1.4.0 <1.4.3'
    see-also: >-
      The controller then logs `responded with error` with `invalid api session`. The session certificate bug is
      openziti/ziti#2865, fixed in 1.4.3 by removing this check.

  - id: dial-session-of-wrong-type
    title: Client used the wrong session type for a dial or bind
    category: circuits
    severity: warning
    program: controller
    operation: dial a service
    texts:
      - wrong session type # controller/handler_edge_ctrl/common.go
      - incorrect session type # controller/handler_edge_ctrl/errors.go
    capture: [sessionId, operation, error]
    meaning: The client dialed with a Bind session or tried to host with a Dial session.
    causes:
      - cause: An SDK application is mixing up its sessions.
        check: identify the application that owns the session.
    steps:
      - investigate: Identify the application and report the bug to its developer. No network change is needed.

  - id: dial-router-not-allowed
    aliases: [edge-router-not-allowed]
    title: Policies do not allow this edge router for the service
    resolved-headline: Policies did not allow an edge router for the service, and dials failed for {duration}
    category: circuits
    severity: error
    program: controller
    operation: dial a service
    texts:
      - {text: invalid edge router for session, quote: router-not-allowed} # controller/handler_edge_ctrl/errors.go
      - {text: 'edge router %s may not be used for service %s by identity %s: %s', values: [router-name, service, identity], quote: router-not-usable} # controller/handler_edge_ctrl/common.go, from 2.1.0-pre2
    unless: [{terminatorId: {exists: true}}, {operation: terminator}]
    capture:
      routerId: routerId
      operation: operation
      error: error
      hosted-service: service
    harmless-note: This is expected briefly while policies are being created. A router's tunneler retries after 2 to 3 minutes.
    retried: {subject: [error]}
    meaning: >-
      The router must be in both a service edge router policy for the service and an edge router policy for the
      identity.
    resolved-meaning: >-
      The router was missing from the service's service edge router policies, or from the identity's edge router
      policies.
    causes:
      - cause: No service edge router policy assigns this router to the service.
        check: run `ziti edge list service service-edge-router-policies SERVICE`.
        confirmed-by: [no service edge router policy links]
      - cause: No edge router policy assigns this router to the identity.
        check: run `ziti edge list identity edge-router-policies IDENTITY`.
        confirmed-by: [no edge router policy links]
        if: {not-text: [': no service edge router policy links']}
      - cause: A router's tunneler can use only its own router, which is not assigned to the service.
        check: >-
          the router's tunneler hosts or intercepts the service, and the router is missing from `ziti edge list service
          edge-routers SERVICE`.
        confirmed-by: [tunnel.create, createTunnelTerminatorV2Handler, xgress_edge_tunnel, controller rejected create terminator]
      - {id: tunnel-create, if: {text: [tunnel.create, createTunnelTerminatorV2Handler, xgress_edge_tunnel, controller rejected create terminator]}}
      - {id: service-has-router, if: {text: [policy links the], not-text: [no service edge router policy links]}}
      - {id: identity-has-router, if: {text: [policy links the], not-text: [no edge router policy links]}}
      - {id: rejected-terminator, if: {text: [controller rejected create terminator]}}
    steps:
      - check: Check which of the two lists is missing the router.
        command: |-
          ziti edge list service edge-routers {.service} 'limit none'
          ziti edge list identity edge-routers {.identity} 'limit none'
        expect: the router in both. Each list that lacks it needs a policy.
        for: [not tunnel-create, no-router-policy]
      - repair: If the service does not have the router, create a service edge router policy.
        command: |-
          ziti edge create service-edge-router-policy {.policy|a name for the new policy} \
            --service-roles @{.service,hosted-service} --edge-router-roles @{routerId,router-name|the name or ID of the router}
        risky: true
        for: [tunnel-create or any, not service-has-router]
      - repair: If the identity does not have the router, create an edge router policy.
        command: |-
          ziti edge create edge-router-policy {.policy|a name for the new policy} \
            --identity-roles @{.identity} --edge-router-roles @{routerId,router-name|the name or ID of the router}
        for: not tunnel-create or identity-has-router
        risky: true
      - investigate: Find out who changed an edge router policy, a service edge router policy or a role attribute.
        for: resolved
      - confirm: After 3 minutes, confirm that the router has a terminator for the service.
        command: ziti edge list terminators 'service.name="{.service,hosted-service}"'
        expect: a row with this router.
        for: rejected-terminator
    see-also: >-
      The router logs the same error in `failed to dial fabric` or `tunnel failed`. Before 2.1.0, it logs nothing for
      hosting and the error omits the missing policy (openziti/ziti#4193).

  - id: bind-router-not-allowed
    same-as: dial-router-not-allowed
    title: Policies do not allow this edge router to host the service
    headline: Policies do not allow an edge router to host {services|a service}
    resolved-headline: Policies did not allow an edge router to host the service for {duration}
    category: circuits
    severity: error
    program: controller
    operation: host a service
    finding: true
    when:
      - {text: '{quote:router-not-allowed}', terminatorId: {exists: true}}
      - {text: '{quote:router-not-allowed}', operation: terminator}
      - {text: '{quote:router-not-usable}', terminatorId: {exists: true}}
      - {text: '{quote:router-not-usable}', operation: terminator}
    capture:
      routerId: routerId
      operation: operation
      error: error
      hosted-service: [service, {field: error, regex: 'used for service (.+?) by identity '}]
      # A retry may have a new ID. In a subject, the ID therefore selects the successes but splits no outage.
      retried-terminator: terminatorId
    retried: {subject: [routerId, retried-terminator], success: [tunnel-terminator-created]}
    samples:
      match:
        - '{"error":"invalid edge router for session","level":"error","msg":"responded with error","routerId":"ra","terminatorId":"t1","time":"2026-04-02T08:00:00.000Z"}'
        - '{"error":"edge router ra may not be used for service wiki by identity gw: no service edge router policy links the service to the edge router","level":"error","msg":"responded with error","operation":"create.terminator","routerId":"ra","terminatorId":"t1","time":"2026-04-02T08:00:00.000Z"}'
      no-match: ['{"error":"invalid edge router for session","level":"error","msg":"responded with error","operation":"create.circuit","routerId":"ra","time":"2026-04-02T08:00:00.000Z"}']

  - id: dial-encryption-key-missing
    title: 'Dial failed: service requires end-to-end encryption'
    category: circuits
    severity: error
    program: controller
    operation: dial a service
    texts:
      - encryption required on service, initiator did not send public header # controller/handler_edge_ctrl/common.go
      - encryption required on service, terminator did not send public header # controller/handler_edge_ctrl/common.go
    capture: [routerId, operation, token, error]
    meaning: >-
      One end of the circuit sent no public key. In the error, `initiator` is the client and `terminator` is the host.
    causes:
      - id: terminator-did-not
        cause: The terminator was created manually with the `transport` binding, which cannot encrypt.
        check: look at the Binding column in `ziti edge list service terminators <name>`.
        if: {text: [terminator did not send]}
      - cause: The host bound the service before encryption was enabled.
        check: encryption was enabled after the host started.
        if: {text: [terminator did not send]}
      - cause: The client cached the service before encryption was enabled.
        check: restarting the client fixes it.
        if: {not-text: [terminator did not send]}
    steps:
      - check: Check the terminator's Binding column.
        command: ziti edge list service terminators {.service}
        expect: '`edge`, `tunnel` or `edge_transport`. `transport` cannot encrypt.'
        for: terminator-did-not
      - repair: Restart the client, so that it learns that the service requires encryption.
        run-on: the client's host
        warning: restarting drops its open connections.
        for: not terminator-did-not
      - case: the binding is `transport`
        repair: >-
          Create a terminator that supports encryption at the same address. Add any `--instance-id`, `--cost` and
          `--precedence` of the old one.
        command: ziti fabric create terminator {.service} {.router} tcp:{.host}:{.port}
        for: terminator-did-not
      - case: the binding is `transport`
        repair: Delete the old one, leaving encryption enabled.
        command: ziti fabric delete terminator {.id|the ID of the terminator}
        warning: >-
          confirm that the ID belongs to the `transport` terminator. A deleted terminator is not recreated
          automatically.
        for: terminator-did-not
        risky: true
      - case: otherwise
        repair: Restart the hosting tunneler or application, so that it binds the service with a key.
        warning: restarting drops its open connections.
        for: terminator-did-not
    see-also: >-
      The client receives the same error. When the terminator is at fault, the controller creates the circuit and then
      removes it.

  - id: router-tunneler-not-enabled
    title: Tunneling is not enabled for the router
    category: circuits
    severity: error
    program: controller
    operation: run a router's tunneler
    texts:
      - tunneling not enabled # controller/handler_edge_ctrl/errors.go
    capture:
      routerId: routerId
      operation: operation
      error: error
      router-name: router
    meaning: The controller rejected the router's built-in tunneler, so it could not intercept or host services.
    causes:
      - cause: The router has a `tunnel` binding, but `--tunneler-enabled` was never set or has been turned off.
        check: look at `isTunnelerEnabled` in `ziti edge list edge-routers 'name="ROUTER"' -j`.
        confirmed-by: [tunneling not enabled]
    steps:
      - case: the router should be a tunneler
        repair: Enable tunneling.
        command: ziti edge update edge-router {routerId,router-name|the router name} --tunneler-enabled
        warning: >-
          this creates an identity for the router, which gains access from every policy that matches `#all`
          identities.
        risky: true
        for: any
      - case: otherwise
        repair: 'Remove the entry with `binding: tunnel` from `listeners` in the configuration.'
        command: '@edit-config ziti-router'
        run-on: the router's host
      - repair: Restart the router if it has exited or the error persists.
        command: '@restart ziti-router'
        run-on: the router's host
        warning: restarting drops all connections through the router.
        for: any
      - confirm: After five minutes, confirm that the router is running and is no longer rejected.
        command: '@log-recent ziti-router 5m'
        expect: no exit and no `tunneling not enabled` since the repair.
        run-on: the router's host
        for: any
    see-also: The router logs the same error in `failed to dial fabric` or `failed to authenticate`.

  - id: router-ended-as-no-tunneler
    title: Router exited because its tunneler could not authenticate
    category: circuits
    severity: critical
    program: router
    operation: run a router's tunneler
    texts:
      - xgress_edge_tunnel unable to authenticate to controller. ensure tunneler mode is enabled for this router or disable tunnel listener. exiting # router/xgress_edge_tunnel/servicepoll.go
    capture: [error]
    meaning: >-
      The router's tunneler could not authenticate to a controller, so the router exited. With `tunneling not enabled`,
      it exits at every startup until tunneling is enabled or its `tunnel` listener is removed.
    causes:
      - cause: The router was created without `--tunneler-enabled`.
        check: look at `isTunnelerEnabled` in `ziti edge list edge-routers 'name="ROUTER"' -j`.
        if: {not-text: [timeout, channel closed]}
      - cause: The configuration was copied from a tunneler-enabled router.
        check: look for a `tunnel` binding under `listeners`.
        if: {not-text: [timeout, channel closed]}
      - id: timeout
        cause: The controller did not respond within 30 seconds, or the control channel closed.
        if: {text: [timeout, channel closed]}
    steps:
      - case: the router should be a tunneler
        repair: Enable tunneling. systemd then restarts it automatically.
        command: ziti edge update edge-router {node.routerId|the ID that ziti fabric list routers shows} --tunneler-enabled
        warning: >-
          this creates an identity for the router, which gains access from every policy that matches `#all`
          identities.
        for: [not timeout, any]
        risky: true
      - case: it should not be a tunneler
        repair: Remove the `tunnel` listener from its configuration and start it.
        command: '@edit-config ziti-router && @start ziti-router'
        run-on: the router's host
        for: not timeout
      - repair: Check that the controller is running and responsive, then start the router.
        command: '@start ziti-router'
        run-on: the router's host
        for: timeout
      - confirm: After a few minutes, confirm that the router has stayed up.
        command: '@status ziti-router'
        expect: running, with no restart since the repair.
        run-on: the router's host

  - id: router-tunneler-switched-off
    title: Router's tunneler identity was deleted or disabled
    category: circuits
    severity: error
    program: router
    operation: run a router's tunneler
    texts:
      - {text: 'identity deleted or disabled %s, eventType: %s', level: info, values: [routerid]} # router/xgress_edge_tunnel/tunneler.go, from 1.4.0
    harmless-note: This is expected if you deliberately turned off tunneling for the router.
    meaning: >-
      The built-in tunneler immediately stops intercepting and hosting, but the router keeps serving other clients.
      The logged ID is the router's.
    causes:
      - id: deleted
        cause: Tunneling was turned off for the router, or the router was deleted.
        check: look at `isTunnelerEnabled` in `ziti edge list edge-routers 'limit none' -j` for the logged ID.
        if: {text: [identity.deleted]}
      - cause: The router's identity was disabled.
        check: look at `disabled` in `ziti edge list identities 'limit none' -j` for the logged ID.
        if: {not-text: [identity.deleted]}
    steps:
      - investigate: Find out who made the change, and whether it was intentional.
      - repair: >-
          If the identity was deleted by mistake, re-enable tunneling. The new identity needs its role attributes and
          direct policy references restored.
        command: ziti edge update edge-router {.routerid|the router ID} --tunneler-enabled
        risky: true
        for: deleted
      - repair: >-
          If the identity was disabled by mistake, enable it in the console, or with the management API's
          `identities/{routerid|ID}/enable` endpoint.
        risky: true
        for: not deleted
      - repair: If the tunneler does not recover within a few minutes, restart the router.
        command: '@restart ziti-router'
        run-on: the router's host
        warning: restarting drops all connections through the router.
      - confirm: Confirm the fix by connecting to a service that this router intercepts or hosts.
    see-also: >-
      The router logs `identity updated` with the same ID on recovery. While the identity is deleted, the controller
      rejects the tunneler's requests with `tunneling not enabled`.

  - id: router-tunneler-fails-posture
    title: Router's own dials are denied by a posture check
    headline: 'Dials of {subject} to {services} are denied: a router cannot pass a posture check'
    category: circuits
    severity: error
    program: router
    operation: dial a service
    when: # router/xgress_common/router_access.go, from 2.0.9
      - {text: {regex: 'router does not have dial access to service .*posture state was nil'}, hint: router does not have dial access}
    capture: [service]
    retried: {subject: [service]}
    meaning: >-
      The router's built-in tunneler dials as the router's identity, and every Dial policy that grants it
      {service|the service} has a posture check. {change:router-posture}
    resolved-meaning: >-
      Every Dial policy that granted the router's identity {service|the service} had a posture check, and routers send no
      posture data.
    steps:
      - repair: If the router should reach the service, give its identity a Dial policy of its own, without posture checks.
        command: '@create-service-policy {node.routerId|the ID of the router}-{service}-dial Dial @{node.routerId|the ID of the router} @{service}'
        warning: every host that sends traffic through this router's tunneler can then reach the service.
        risky: true
        for: any
      - confirm: Confirm the fix by connecting to the service through this router.
    samples:
      match: ['{"error":"router does not have dial access to service ''sv1'' (1 policies failed: policy web-dial [p1] failed due to 1 error(s): posture check os [c1] failed due to error(s): posture state was nil, no posture data has been sent)","level":"error","msg":"tunnel failed","service":"web"}']
      no-match: ['{"error":"1 policies failed: policy web-dial [p1] failed due to 1 error(s): posture check os [c1] failed due to error(s): posture state was nil, no posture data has been sent","level":"error","msg":"access denied"}']

  - id: router-tunneler-has-no-access
    title: Router's identity is not authorized for the service
    category: circuits
    severity: error
    operation: dial a service
    texts:
      - edge router does not have dial access to service # controller/handler_edge_ctrl/common.go, from 1.6.23 and 2.0.9
      - edge router does not have bind access to service # controller/handler_edge_ctrl/common.go, from 1.6.23 and 2.0.9
      - edge router identity is disabled # controller/handler_edge_ctrl/common_tunnel.go, from 1.6.23 and 2.0.9
      - "router does not have dial access to service '%s' (%s)" # router/xgress_common/router_access.go, from 2.0.9
      - router identity '%s' is disabled # router/xgress_common/router_access.go, from 2.0.9
    unless: [{text: posture state was nil}]
    capture:
      routerId: routerId
      service: [service, serviceId]
      permission: [{field: msg, regex: bind access, text: Bind}, {text: Dial}]
    harmless-note: This is expected just after a policy change.
    retried: {subject: [service]}
    meaning: The router's built-in tunneler acts as the router's identity, and was denied access.
    resolved-meaning: The router's built-in tunneler acted as the router's identity, and was denied access.
    causes:
      - id: no-policy
        cause: No {permission} policy grants the router's identity the service.
        if: {text: [does not have]}
      - id: disabled
        cause: The router's identity is disabled.
        if: {text: [is disabled]}
    steps:
      - check: Check the permissions of the router's identity.
        command: ziti edge policy-advisor identities {routerId,node.routerId|the ID of the router} {service} -q
        expect: 'OKAY and `{permission}: Y`. An error says what is missing.'
        for: no-policy
      - repair: If the router should have that access, create a policy for its identity.
        command: '@create-service-policy {.policy} {permission} @{routerId,node.routerId|the ID of the router} @{service}'
        risky: true
        for: no-policy
      - repair: If the identity was disabled by mistake, enable it in the console.
        risky: true
        for: disabled
      - confirm: Confirm the fix by connecting to the service through this router.
    samples:
      match:
        - '{"identityId":"r1","level":"warning","msg":"edge router does not have dial access to service","routerId":"r1","serviceId":"sv1"}'
        - '{"error":"router identity ''r1'' is disabled","level":"error","msg":"tunnel failed","service":"web"}'

  - id: dial-v2-refused-by-controller
    title: Controller denied a connect-v2 dial
    category: circuits
    severity: error
    program: controller
    operation: dial a service
    texts:
      - no api session token provided in create circuit v3 request # controller/handler_edge_ctrl/create_circuit_v3.go, from 2.0.3
      - invalid api session token in create circuit v3 request # controller/handler_edge_ctrl/create_circuit_v3.go, from 2.0.3
      - create circuit v3 request identity does not match api session identity # controller/handler_edge_ctrl/create_circuit_v3.go, from 2.0.3
      - identity does not have dial access to service # controller/handler_edge_ctrl/create_circuit_v3.go, from 2.0.0-pre8
    capture: [routerId, requestedIdentityId, apiSessionIdentityId, identityId, serviceId, operation, error]
    harmless-note: This is expected for a few seconds after a policy change.
    retried: {subject: [identityId, serviceId]}
    meaning: >-
      The router authorized the dial locally, but the controller rejected the API session or found no Dial policy.
    causes:
      - cause: Dial access was just removed, and the router has not received the update.
        check: run `ziti edge policy-advisor identities IDENTITY SERVICE -q`.
        if: {not-text: [api session token, does not match api session identity]}
      - cause: The client's API session token expired or was revoked.
        check: read the `error` field.
        if: {not-text: [does not have dial access, no api session token, does not match api session identity]}
      - cause: The router sent no API session token, or one that belongs to another identity.
        if: {text: [no api session token, does not match api session identity]}
      - {id: api-session, if: {text: [api session token, does not match api session identity]}}
    steps:
      - check: Check the client's access.
        command: ziti edge policy-advisor identities {identityId} {serviceId} -q
        expect: '"Dial: Y".'
        for: [no-service-policy, not api-session]
      - case: Dial is N and access was removed by mistake
        repair: Recreate the Dial policy.
        command: '@create-service-policy {identityId}-{serviceId}-dial Dial @{identityId} @{serviceId}'
        risky: true
        for: not api-session
      - case: Dial is Y
        repair: Restart the client to get a new API session. This drops its connections.
        run-on: the client's host
        for: not api-session
      - repair: Restart the client to get a new API session. This drops its connections.
        run-on: the client's host
        for: api-session
    see-also: The controller then logs `responded with error` with `invalid service` or `invalid api session`.

  - id: controller-cannot-check-access
    title: Controller could not read its database to verify access
    category: circuits
    severity: error
    program: controller
    operation: dial a service
    texts:
      - unable to verify edge router access # controller/handler_edge_ctrl/common.go
      - unable to verify edge router access to bind service # controller/handler_edge_ctrl/common.go, from 1.1.8
      - unable to verify dial access to service # controller/handler_edge_ctrl/create_circuit_v3.go, from 2.0.0-pre8
    capture: [routerId, identityId, serviceId, operation, error]
    harmless-note: This is expected while the controller shuts down.
    harmless:
      - {stop: 30s}
    retried: {}
    meaning: The policy lookup failed, so the controller rejected the dial or bind without evaluating the policies.
    causes:
      - cause: The database is closed for a shutdown or snapshot restore.
        check: read `error` and the controller's other messages from the same second.
    steps:
      - check: Check whether the controller is stopping or has just restored a snapshot.
        command: '@status ziti-controller'
        expect: stopped, or restarted since the errors. Otherwise, its database or disk is failing.
        run-on: the controller's host
      - repair: If the controller is stopped, start it.
        command: '@start ziti-controller'
        run-on: the controller's host
