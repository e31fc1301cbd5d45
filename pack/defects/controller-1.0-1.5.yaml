version: 1

signatures:
  - id: defect-ziti-2865
    title: Dials of a client are refused after half a day
    category: defects
    severity: error
    program: controller
    texts:
      - matching fingerprint not found for connect
    defect: {issue: openziti/ziti#2865, fixed: [1.4.3, 1.5.0], sure: false}
    meaning: >-
      A client is connected with a certificate that was made for its session. After half a day that one is replaced, and
      the controller refuses every further dial over the connection. Somebody else's certificate gives the same line.
    steps:
      - do: Restart the client, or let it connect again.

  - id: defect-ziti-2455
    title: Logins fail if the signer's keys come with certificates
    category: defects
    severity: error
    program: controller
    texts:
      - 'could not parse JWKS keys: %v'
    defect: {issue: openziti/ziti#2455, fixed: [1.1.14], since: '1.1.12', sure: false}
    meaning: >-
      The keys of an external JWT signer come with certificates (x5c). The controller decodes them wrongly, and nobody can
      log in with this signer.
    steps:
      - do: Upgrade to 1.1.14 or later.

  - id: defect-ziti-2397
    title: Logins fail after the identity provider changed its keys
    category: defects
    severity: error
    program: controller
    texts:
      - kid [%s] not found for issuer [%s]
    defect: {issue: openziti/ziti#2397, fixed: [1.1.12], sure: false}
    meaning: >-
      The identity provider has changed its signing keys, and the controller does not always fetch the new ones. A token of
      another provider gives the same line.
    steps:
      - do: Restart the controller.

  - id: defect-ziti-2891
    title: Restoring a cluster crashes if the node has a database
    category: defects
    severity: critical
    program: controller
    frames:
      - controller/env.(*AppEnv).InitTimelineId
      - controller.(*Controller).InitializeRaftFromBoltDb
    panic: timelineId initialization attempted after startup
    defect: {issue: openziti/ziti#2891, fixed: [1.5.0]}
    meaning: >-
      Somebody restores a cluster from a database backup on a node that already has a database. The panic comes before
      anything is restored.
    steps:
      - do: Upgrade to 1.5.0 or later, then restore. Do not delete the data directory for it.

  - id: defect-ziti-2682
    title: Moving a database to a new cluster fails at the start
    category: defects
    severity: critical
    program: controller
    frames:
      - controller.NewController
    texts:
      - error bootstrapping raft
      - node did not bootstrap in time
    defect: {issue: openziti/ziti#2682, fixed: [1.3.1], since: '1.3.0', sure: false}
    meaning: 'It happens when an existing database named by db: in the configuration becomes a cluster.'
    steps:
      - do: Upgrade to 1.3.1 or later.

  - id: defect-ziti-2683
    title: New cluster does not save its list of members
    category: defects
    severity: error
    program: controller
    texts:
      - failed to store current raft configuration
    defect: {issue: openziti/ziti#2683, fixed: [1.3.1], since: '1.3.0', sure: false}
    meaning: >-
      At the first start of a new cluster its list of members is not saved. In later releases the line means a problem
      with the database.
    steps:
      - do: Upgrade to 1.3.1 or later.

  - id: defect-ziti-2659
    title: OIDC login with a wrong content type causes a panic
    category: defects
    severity: error
    program: controller
    frames:
      - controller/oidc_auth.renderJsonError
      - controller/oidc_auth.(*login).authenticate
    panic: invalid memory address or nil pointer dereference
    defect: {issue: openziti/ziti#2659, fixed: [1.3.0]}
    meaning: It happens when an OIDC login is sent with a content type that is neither form nor JSON.
    steps:
      - do: Change the client so that it sends application/json.

  - id: defect-ziti-2506
    title: Config cannot be deleted because of an outdated override
    category: defects
    severity: error
    program: controller
    texts:
      - config is in use by identity %s for service %s
    defect: {issue: openziti/ziti#2506, fixed: [1.2.0], sure: false}
    meaning: >-
      A config cannot be deleted because an override names it, although the identity or the service of that override is gone.
      If both still exist, the line is right.
    steps:
      - do: Leave the old config alone and create a new one.

  - id: defect-ziti-2460
    title: Expired login token causes a panic when it is renewed
    category: defects
    severity: error
    program: controller
    frames:
      - controller/oidc_auth.(*HybridStorage).TokenRequestByRefreshToken
    panic: invalid memory address or nil pointer dereference
    defect: {issue: openziti/ziti#2460, fixed: [1.1.15]}
    meaning: It happens when a client renews its session with a token that is expired or not valid.
    steps:
      - do: Others are not affected. The client has to log in again.

  - id: defect-ziti-2429
    title: Controller stops if a web listener lacks the client API
    category: defects
    severity: critical
    program: controller
    texts:
      - no default handlers found
    defect: {issue: openziti/ziti#2429, fixed: [1.1.13], since: '1.1.12'}
    meaning: >-
      It happens at the start, when a web listener has no edge-client among its APIs, for instance only the management
      API.
    steps:
      - do: Add edge-client to that listener if clients may reach it there.

  - id: defect-ziti-2343
    title: A leadership transfer fails now and then
    category: defects
    severity: error
    program: controller
    texts:
      - error transferring leadership
    defect: {issue: openziti/ziti#2343, fixed: [1.1.9], sure: false}
    meaning: The cluster hands leadership to another controller, which sometimes fails.
    steps:
      - do: Try again.

  - id: defect-ziti-2173
    title: Controller crashes when a peer shows no certificate
    category: defects
    severity: critical
    program: controller
    frames:
      - controller/model.(*ControllerManager).PeersConnected
      - controller/env.(*Broker).AcceptClusterEvent
    panic: index out of range [0] with length 0
    defect: {issue: openziti/ziti#2173, fixed: [1.1.5]}
    meaning: It happens when a controller joins the cluster without a server certificate in its hello message.
    steps:
      - do: Upgrade to 1.1.5 or later on every controller.

  - id: defect-ziti-2055
    title: ziti agent cluster crashes a controller without a cluster
    category: defects
    severity: critical
    program: controller
    frames:
      - controller/raft.(*Controller).GetRaft
      - controller/raft.(*Controller).ListMembers
      - controller.(*Controller).agentOpRaftList
    panic: invalid memory address or nil pointer dereference
    defect: {issue: openziti/ziti#2055, fixed: [1.1.3]}
    meaning: It happens when somebody runs `ziti agent cluster ...` on a controller that is not clustered.
    steps:
      - do: Do not run it there.

  - id: defect-ziti-1983
    title: Deleting what does not exist fails with HTTP 500
    category: defects
    severity: error
    program: controller
    frames:
      - controller/response.EdgeResponseMapper.toRestModel
      - controller/response.EdgeResponseMapper.MapApiError
    panic: invalid memory address or nil pointer dereference
    defect: {issue: openziti/ziti#1983, fixed: [1.1.2]}
    meaning: >-
      Somebody deletes something that does not exist through a controller that is not the leader. The client sees HTTP
      500.
    steps:
      - do: 'Nothing is broken: there was nothing to delete. An upgrade removes the error.'

  - id: defect-ziti-1973
    title: Wrong db path leaves the cluster empty after a restart
    category: defects
    severity: critical
    program: controller
    texts:
      - source db not found at
    defect: {issue: openziti/ziti#1973, fixed: [1.1.1], sure: false}
    meaning: >-
      `db:` in a clustered controller's configuration names a file that does not exist. The first start fails, the second
      one succeeds with an empty cluster, and `db:` is not read any more. Later releases write the line too, and do not
      start until the path is right.
    steps:
      - do: >-
          Do not enter new data. If the cluster is still empty, load the old database into it: ziti agent controller
          init-from-db PATH. This replaces all that the cluster holds; keep a copy of the old file.

  - id: defect-ziti-1931
    title: Clients are refused at random in a cluster
    category: defects
    severity: error
    program: controller
    texts:
      - 'invalid kid: '
    defect: {issue: openziti/ziti#1931, fixed: [1.1.0], sure: false}
    meaning: >-
      In a cluster a controller gets a token that another one signed, and does not know its key because they are not
      connected yet. The client is refused at random.
    steps:
      - do: Restart the controllers one after the other, or log in again.
