# Known bugs in the controller, 1.0 to 1.5. See "Known bugs" in docs/rules.md.
version: 1

signatures:
  - id: defect-ziti-2865
    title: 'Dials fail after 12 hours: matching fingerprint not found'
    category: defects
    severity: error
    program: controller
    texts:
      - matching fingerprint not found for connect
    bug: {issue: openziti/ziti#2865, fixed: [1.4.3, 1.5.0], conclusive: false}
    meaning: >-
      A connection that uses an API session certificate can no longer dial or bind after 12 hours. Presenting another
      identity's certificate causes the same error.
    steps:
      - repair: Reconnect or restart the client.

  - id: defect-ziti-2455
    title: External JWT authentication fails when the JWKS contains x5c
    category: defects
    severity: error
    program: controller
    texts:
      - 'could not parse JWKS keys: %v'
    bug: {issue: openziti/ziti#2455, fixed: [1.1.14], since: '1.1.12', conclusive: false}
    meaning: The controller decodes `x5c` certificates incorrectly, so no client can authenticate with this signer.
    steps:
      - prevent: Upgrade the controller to 1.1.14 or a later patch release.
        upgrades: controller

  - id: defect-ziti-2397
    title: External JWT authentication fails after signing key rotation
    category: defects
    severity: error
    program: controller
    texts:
      - kid [%s] not found for issuer [%s]
    bug: {issue: openziti/ziti#2397, fixed: [1.1.12], conclusive: false}
    meaning: >-
      The controller does not always fetch the identity provider's new keys. The error is legitimate if the signer has
      no key with that ID.
    steps:
      - repair: Restart the controller. If the error persists, check the signer's JWKS endpoint or `kid`.
        warning: restarting interrupts logins and new dials through this controller.
        cluster-warning: In a cluster, restart one at a time, to keep quorum.
      - prevent: >-
          Upgrade the controller to 1.1.14 or later. Versions 1.1.12 and 1.1.13 have this fix, but fail on a JWKS that
          contains `x5c`.
        upgrades: controller

  - id: defect-ziti-2891
    title: Cluster restore panics on a controller that already has a database
    category: defects
    severity: critical
    program: controller
    frames:
      - controller/env.(*AppEnv).InitTimelineId
      - controller.(*Controller).InitializeRaftFromBoltDb
    panic: timelineId initialization attempted after startup
    bug: {issue: openziti/ziti#2891, fixed: [1.5.0]}
    meaning: The panic occurs before anything is restored from the backup.
    steps:
      - prevent: >-
          Upgrade the controller to 1.5.0 or later, then retry the restore. Do not delete the data directory as a
          workaround.
        upgrades: controller

  - id: defect-ziti-2682
    title: Migrating a standalone database to a cluster fails at startup
    category: defects
    severity: critical
    program: controller
    frames:
      - controller.NewController
    texts:
      - error bootstrapping raft
      - node did not bootstrap in time
    bug: {issue: openziti/ziti#2682, fixed: [1.3.1], since: '1.3.0', conclusive: false}
    meaning: The Raft bootstrap fails when `db:` points to an existing database.
    steps:
      - repair: Upgrade the controller to 1.3.1 or a later patch release, and start it.
        upgrades: controller
      - repair: >-
          If the cluster then starts without the data, import the database as `zlog rules show raft-bootstrap-panic`
          describes.

  - id: defect-ziti-2683
    title: New cluster fails to store its Raft configuration
    category: defects
    severity: error
    program: controller
    texts:
      - failed to store current raft configuration
    bug: {issue: openziti/ziti#2683, fixed: [1.3.1], since: '1.3.0', conclusive: false}
    meaning: >-
      The member list is not saved at first startup. In fixed versions, this message indicates a database problem.
    steps:
      - prevent: Upgrade the controller to 1.3.1 or a later patch release.
        upgrades: controller

  - id: defect-ziti-2659
    title: OIDC authentication panics on an unsupported content type
    category: defects
    severity: error
    program: controller
    frames:
      - controller/oidc_auth.renderJsonError
      - controller/oidc_auth.(*login).authenticate
    panic: invalid memory address or nil pointer dereference
    bug: {issue: openziti/ziti#2659, fixed: [1.3.0]}
    meaning: The request's content type is neither form data nor JSON, or its body cannot be parsed.
    steps:
      - prevent: Configure the client to send valid JSON as `application/json`.

  - id: defect-ziti-2506
    title: Stale service config override blocks deleting a config
    category: defects
    severity: error
    program: controller
    texts:
      - config is in use by identity %s for service %s
    bug: {issue: openziti/ziti#2506, fixed: [1.2.0], conclusive: false}
    meaning: >-
      An override still references the config after its identity or service was deleted. The error is legitimate if
      both still exist.
    steps:
      - repair: >-
          If the identity and the service whose IDs are in the error both exist, remove the override with `ziti edge
          update identity-configs <identity> <service> <config> --remove`. Otherwise, upgrade to 1.2.0 or later.
        upgrades: controller
      - confirm: Confirm that the config can now be deleted.

  - id: defect-ziti-2460
    title: OIDC token refresh panics on an expired or invalid token
    category: defects
    severity: error
    program: controller
    frames:
      - controller/oidc_auth.(*HybridStorage).TokenRequestByRefreshToken
    panic: invalid memory address or nil pointer dereference
    bug: {issue: openziti/ziti#2460, fixed: [1.1.15]}
    meaning: >-
      A client sent a refresh token that the controller cannot use. The request failed, and the controller kept
      running.
    steps:
      - repair: Restart the client that sent the token, so that it authenticates again.

  - id: defect-ziti-2429
    title: Controller exits if a web listener has no edge-client API
    category: defects
    severity: critical
    program: controller
    texts:
      - no default handlers found
    bug: {issue: openziti/ziti#2429, fixed: [1.1.13], since: '1.1.12'}
    meaning: Startup fails when a listener serves only other APIs, such as the management API.
    steps:
      - repair: >-
          Add `edge-client` to that listener, if exposing the client API there is acceptable, and start the
          controller.
        command: '@change-config'

  - id: defect-ziti-2343
    title: Raft leadership transfer fails intermittently
    category: defects
    severity: error
    program: controller
    texts:
      - error transferring leadership
    bug: {issue: openziti/ziti#2343, fixed: [1.1.9], conclusive: false}
    meaning: The attempt to move leadership to another controller did not complete.
    steps:
      - repair: Retry the transfer.

  - id: defect-ziti-2173
    title: Controller panics when a peer joins without a certificate
    category: defects
    severity: critical
    program: controller
    frames:
      - controller/model.(*ControllerManager).PeersConnected
      - controller/env.(*Broker).AcceptClusterEvent
    panic: index out of range [0] with length 0
    bug: {issue: openziti/ziti#2173, fixed: [1.1.5]}
    meaning: The joining controller's hello message contains no server certificate.
    steps:
      - prevent: Upgrade every controller to 1.1.5 or a later patch release.
        upgrades: controller

  - id: defect-ziti-2055
    title: ziti agent cluster commands crash a standalone controller
    category: defects
    severity: critical
    program: controller
    frames:
      - controller/raft.(*Controller).GetRaft
      - controller/raft.(*Controller).ListMembers
      - controller.(*Controller).agentOpRaftList
    panic: invalid memory address or nil pointer dereference
    bug: {issue: openziti/ziti#2055, fixed: [1.1.3]}
    meaning: Any `ziti agent cluster` subcommand triggers a panic on a controller that is not clustered.
    steps:
      - prevent: Avoid `ziti agent cluster` commands on standalone controllers.

  - id: defect-ziti-1983
    title: Follower returns HTTP 500 for a write that the leader rejected
    category: defects
    severity: error
    program: controller
    frames:
      - controller/response.EdgeResponseMapper.toRestModel
      - controller/response.EdgeResponseMapper.MapApiError
    panic: invalid memory address or nil pointer dereference
    bug: {issue: openziti/ziti#1983, fixed: [1.1.2]}
    meaning: >-
      The API handler panics instead of reporting the leader's error, for example that the entity to delete was not
      found.
    steps:
      - repair: Send the request to the leader to see the real error.

  - id: defect-ziti-1973
    title: Wrong db path leaves a migrated cluster empty
    category: defects
    severity: critical
    program: controller
    texts:
      - source db not found at
    bug: {issue: openziti/ziti#1973, fixed: [1.1.1], conclusive: false}
    meaning: >-
      The first startup fails because the `db:` file does not exist; the second ignores `db:` and starts an empty
      cluster. Fixed versions log the same error but do not start until the path is corrected.
    steps:
      - repair: >-
          Set `db:` in the controller's configuration to the path of the existing database, and start the controller.
        command: '@edit-config ziti-controller'
        run-on: the controller's host
      - repair: >-
          If an empty cluster has already started (1.1.0 and earlier), restore the old database to it.
        command: zlog rules show recipe-restore-cluster
        warning: the import overwrites everything in the cluster.

  - id: defect-ziti-1931
    title: 'HA controllers intermittently reject tokens: invalid kid'
    category: defects
    severity: error
    program: controller
    texts:
      - 'invalid kid: '
    bug: {issue: openziti/ziti#1931, fixed: [1.1.0], conclusive: false}
    meaning: >-
      The token was signed by a peer that this controller has not connected to yet, so the signing key is unknown.
    steps:
      - repair: Re-authenticate, or restart the controllers one at a time.
        warning: restarting interrupts logins and new dials through each controller.
