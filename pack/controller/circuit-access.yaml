version: 1

signatures:
  - id: dial-certificate-not-of-session
    title: The client changed its certificate after its login
    category: circuits
    severity: error
    program: controller
    attempt: dial a service
    texts:
      - matching fingerprint not found for connect # controller/handler_edge_ctrl/common.go, until 1.4.2
    capture: [sessionId, operation, apiSessionFingerprints, clientFingerprints]
    harmless:
      - {lasts: 1m, same: [sessionId]}
    meaning: The certificate with which the client connected to the router is not one of those its login was made with.
    causes:
      - cause: the client renewed its certificate after it had logged in
        check: clientFingerprints differs from apiSessionFingerprints
      - cause: a login of the new kind with a session certificate (1.4.0 to 1.4.2)
        check: the controller's release
    steps:
      - do: Restart the client, so that it logs in with the certificate that it uses.
        machine: the client's machine
        danger: Its open connections end.
      - do: If it comes back with a controller of 1.4.0 to 1.4.2, upgrade the controller to 1.4.3 or later.
        machine: the controller's machine
        danger: >-
          Nobody can log in or open a connection while the controller restarts. Save its data first: ziti agent controller
          snapshot-db FILE
        versions: '>=1.4.0 <1.4.3'
    beside: >-
      Next line: `responded with error` with `invalid api session`. Known defect: openziti/ziti#2865: connections with
      session certificates fail to dial; fixed in 1.4.3, which removed the check

  - id: dial-session-of-wrong-type
    title: A client program uses a Dial session to host, or the reverse
    category: circuits
    severity: warning
    program: controller
    attempt: dial a service
    texts:
      - wrong session type # controller/handler_edge_ctrl/common.go
      - incorrect session type # controller/handler_edge_ctrl/errors.go
    capture: [sessionId, operation, error]
    meaning: A dial came with a session for hosting, or the reverse.
    causes:
      - cause: a program built on an SDK mixes up its sessions
        check: find out which application owns the session
    steps:
      - do: Find out which application it is, and report it to its author. Nothing in the network has to be changed.

  - id: dial-router-not-allowed
    was: [edge-router-not-allowed]
    title: The policies forbid this router for the service
    category: circuits
    severity: error
    program: controller
    attempt: dial a service
    texts:
      - invalid edge router for session # controller/handler_edge_ctrl/errors.go
      - 'edge router %s may not be used for service %s by identity %s: %s' # controller/handler_edge_ctrl/common.go, from 2.1.0-pre2
    capture: [routerId, operation, error]
    normal: For a moment while policies are being created; a router's tunneler tries again after 2 to 3 minutes.
    harmless:
      - {lasts: 5m, same: [error]}
    meaning: >-
      The policies do not let this identity use this service over this very router. From 2.1.0 the text names the missing
      policy where no session is involved. `session` in the old text misleads: no session is the cause.
    causes:
      - cause: no service edge router policy joins the service and this router
        check: ziti edge list service service-edge-router-policies SERVICE
      - cause: no edge router policy joins the identity and this router
        check: ziti edge list identity edge-router-policies IDENTITY
      - cause: >-
          operation begins with `tunnel.`: a router's own tunneler can use no other router than its own, so the service must
          be allowed on just that router; the policy advisor does not see this
        check: ziti edge list service edge-routers SERVICE (the router must be listed)
    steps:
      - do: >-
          See whether the service may use this router: it must be in the list. If `operation` begins with `tunnel.`, no other
          router will do.
        command: ziti edge list service edge-routers {.service}
      - do: If it is missing, allow it.
        command: ziti edge create service-edge-router-policy {.policy} --service-roles @{.service} --edge-router-roles @{routerId}
        machine: where you are logged in
      - do: See whether the client or host may use this router.
        command: ziti edge list identity edge-routers {.identity}
      - do: If it is missing, allow it.
        command: ziti edge create edge-router-policy {.policy} --identity-roles @{.identity} --edge-router-roles @{routerId}
        machine: where you are logged in
      - do: >-
          Or allow all services on all routers, as many networks do. The service policies still decide who may use a
          service.
        command: ziti edge create service-edge-router-policy {.policy} --service-roles '#all' --edge-router-roles '#all'
        machine: where you are logged in
        danger: Services that were limited to certain routers lose that limit.
    beside: >-
      Router: `failed to dial fabric` / `tunnel failed` with the same text; for hosting, before 2.1.0, nothing at all.
      Known defect: openziti/ziti#4193: the text does not name the missing policy, and the router logs nothing; fixed in
      2.1.0

  - id: dial-encryption-key-missing
    title: One side cannot encrypt, but the service requires it
    category: circuits
    severity: error
    program: controller
    attempt: dial a service
    texts:
      - encryption required on service, initiator did not send public header # controller/handler_edge_ctrl/common.go
      - encryption required on service, terminator did not send public header # controller/handler_edge_ctrl/common.go
    capture: [routerId, operation, token, error]
    meaning: >-
      The service requires end-to-end encryption and one side sent no key: `initiator` is the client, `terminator` the
      host.
    causes:
      - cause: '`terminator`: the terminator was made by hand with binding transport, which cannot encrypt'
        check: ziti edge list service terminators NAME (column Binding)
      - cause: '`terminator`: the host registered while the service was still set to unencrypted'
        check: see whether encryption was enabled after the host's start
      - cause: '`initiator`: the client learned of the service while it was still set to unencrypted'
        check: restart the client
    steps:
      - do: If the text says `terminator`, look at the column Binding.
        command: ziti edge list service terminators {.service}
      - do: >-
          If Binding is not `transport`, restart the side that sent no key: the host for `terminator`, the client for
          `initiator`.
        danger: Its open connections end.
      - do: >-
          If Binding is `transport`, somebody made this terminator by hand, and it cannot encrypt. Make one that can, to
          the same address.
        command: ziti fabric create terminator {.service} {.router} tcp:{.host}:{.port}
        machine: where you are logged in
      - do: Test the service. Some attempts still fail, because they use the old terminator.
      - do: Delete the old terminator by its id. Encryption can stay on.
        command: ziti fabric delete terminator {.id|the ID of the terminator}
        machine: where you are logged in
        danger: A deleted terminator does not come back by itself. Make sure that ID is the one with Binding `transport`.
    beside: The client gets the same text. With `terminator` a circuit had been made and is removed again.

  - id: router-tunneler-not-enabled
    title: The router may not act as a tunneler
    category: circuits
    severity: error
    program: controller
    attempt: run a router's tunneler
    texts:
      - tunneling not enabled # controller/handler_edge_ctrl/errors.go
    capture: [routerId, operation, error]
    meaning: A router's own tunneler wants to dial or host, but the controller does not allow this router to be a tunneler.
    causes:
      - cause: the router was created without --tunneler-enabled while its configuration has a binding `tunnel`
        check: ziti edge list edge-routers 'name="ROUTER"' -j (isTunnelerEnabled)
    steps:
      - do: 'Make sure that it should be one: its configuration has a listener with binding `tunnel`.'
        machine: the router's machine
      - do: Allow it.
        command: ziti edge update edge-router {routerId} --tunneler-enabled
        machine: where you are logged in
        danger: The router gets its own identity. Policies for `#all` identities then apply to it, too.
      - do: If it still does not work after some minutes, restart the router.
        command: sudo systemctl restart ziti-router
        machine: the router's machine
        danger: This cuts the connections that run over the router.
    beside: The router's log has `failed to dial fabric` or `failed to authenticate` with the same text.

  - id: router-ended-as-no-tunneler
    title: The router ended, since it may not be a tunneler
    category: circuits
    severity: critical
    program: router
    attempt: run a router's tunneler
    texts:
      - xgress_edge_tunnel unable to authenticate to controller. ensure tunneler mode is enabled for this router or disable tunnel listener. exiting # router/xgress_edge_tunnel/servicepoll.go
    capture: [error]
    meaning: >-
      The router's configuration has a listener with binding `tunnel`, but the controller does not allow this router to be a
      tunneler. The router ends on purpose, and does so at every start.
    causes:
      - cause: the router was created without --tunneler-enabled
        check: ziti edge list edge-routers 'name="ROUTER"' -j (isTunnelerEnabled)
      - cause: its configuration was taken from a router that is a tunneler
        check: the entry `tunnel` under `listeners` in its configuration
    steps:
      - do: If it should be a tunneler, allow it. The service manager then starts it again.
        command: ziti edge update edge-router {.router|the name of the router} --tunneler-enabled
        machine: where you are logged in
        danger: The router gets its own identity. Policies for `#all` identities then apply to it, too.
      - do: If not, take the entry with binding `tunnel` out of the listeners in its configuration, and start it.
        command: sudo systemctl start ziti-router
        machine: the router's machine

  - id: router-tunneler-switched-off
    title: A router's own tunneler was disabled
    category: circuits
    severity: error
    program: router
    attempt: run a router's tunneler
    texts:
      - {text: 'identity deleted or disabled %s, eventType: %s', level: info} # router/xgress_edge_tunnel/tunneler.go, from 1.4.0
    normal: If the router should no longer be a tunneler.
    meaning: >-
      The identity of this router's own tunneler was deleted or disabled. The tunneler stops intercepting and hosting at once;
      the router works on for its other clients. The id in the line is the router's.
    causes:
      - cause: '`identity.deleted`: the router may no longer be a tunneler, or it was deleted'
        check: ziti edge list edge-routers 'id="ROUTERID"' -j (isTunnelerEnabled)
      - cause: 'another event type: the identity was disabled'
        check: ziti edge list identities 'id="ROUTERID"' -j (disabled)
    steps:
      - do: Ask whether somebody did it on purpose.
      - do: If not, and the identity is gone, allow the tunneler again.
        command: ziti edge update edge-router {.routerid} --tunneler-enabled
        machine: where you are logged in
        danger: The new identity has no role attributes, and policies that named the old one directly do not know it.
      - do: If the identity is only disabled, enable it through the management API (identities/ROUTERID/enable).
      - do: If it still does not work after some minutes, restart the router.
        command: sudo systemctl restart ziti-router
        machine: the router's machine
        danger: This cuts the connections that run over the router.
    beside: >-
      `identity updated` with the same id: it is on again. The controller refuses what the tunneler still asks for with
      `tunneling not enabled`.

  - id: dial-v2-refused-by-controller
    title: The client may no longer use the service
    category: circuits
    severity: error
    program: controller
    attempt: dial a service
    texts:
      - no api session token provided in create circuit v3 request # controller/handler_edge_ctrl/create_circuit_v3.go, from 2.0.3
      - invalid api session token in create circuit v3 request # controller/handler_edge_ctrl/create_circuit_v3.go, from 2.0.3
      - create circuit v3 request identity does not match api session identity # controller/handler_edge_ctrl/create_circuit_v3.go, from 2.0.3
      - identity does not have dial access to service # controller/handler_edge_ctrl/create_circuit_v3.go, from 2.0.0-pre8
    capture: [routerId, requestedIdentityId, apiSessionIdentityId, identityId, serviceId, operation, error]
    normal: For seconds after a policy change.
    harmless:
      - {lasts: 2m, same: [identityId, serviceId]}
    meaning: >-
      The router had allowed a dial of the new kind (connect-v2) by itself, and the controller's check of the login or of
      the Dial policy refuses it.
    causes:
      - cause: the policy was taken away a moment ago and the router has not heard of it
        check: ziti edge policy-advisor identities IDENTITY SERVICE -q
      - cause: the client's token expired or was revoked
        check: '`error` says which'
    steps:
      - do: 'See whether the client may use the service: Dial must be Y.'
        command: ziti edge policy-advisor identities {identityId} {serviceId} -q
      - do: If it is N and that was a mistake, give it the policy again.
        command: ziti edge create service-policy {.policy} Dial --service-roles @{serviceId} --identity-roles @{identityId}
        machine: where you are logged in
      - do: 'If it is Y, the login has ended: restart the client, so that it logs in again.'
        machine: the client's machine
        danger: Its open connections end.
    beside: Followed by `responded with error` with `invalid service` or `invalid api session`.

  - id: controller-cannot-check-access
    title: The controller could not read its database
    category: circuits
    severity: error
    program: controller
    attempt: dial a service
    texts:
      - unable to verify edge router access # controller/handler_edge_ctrl/common.go
      - unable to verify edge router access to bind service # controller/handler_edge_ctrl/common.go, from 1.1.8
      - unable to verify dial access to service # controller/handler_edge_ctrl/create_circuit_v3.go, from 2.0.0-pre8
    capture: [routerId, identityId, serviceId, operation, error]
    normal: During the controller's shutdown.
    harmless:
      - {stop: 30s}
      - {lasts: 1m}
    meaning: The controller could not read its database to check a policy; the dial or bind is refused.
    causes:
      - cause: 'the controller''s database is closed: the controller is stopping, or is just replacing its data with a snapshot'
        check: '`error`; the controller''s other lines at the same second'
    steps:
      - do: See whether the controller is stopping, or has just got other data. The policies are not the cause.
        command: systemctl status ziti-controller
        machine: the controller's machine
      - do: Let the client try again once the controller runs.
