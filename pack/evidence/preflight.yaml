# Advice for "zlog preflight". {node} is the joining controller and {address} is its advertised address.
version: 1

recipes:
  - id: preflight-keep-data
    title: Decide which cluster to keep before joining
    purpose: repair
    clustered: true
    steps:
      - do: "Back up the database."
        command: '@controller snapshot-db'
        run-on: each controller
      - do: "Choose which cluster's data to keep. Only an uninitialized controller can join it."
      - do: "Add a new controller instead, or reset the one whose data you do not need."
        command: zlog rules show recipe-fresh-data
        warning: >-
          Do not reset a controller before you have chosen. The input does not show that any other controller has its
          data.

  - id: preflight-reset-member
    title: Reset a former member before it rejoins
    purpose: repair
    steps:
      - do: "Reset {node|the controller} and add it back. The leader has every entry that it applied."
        command: zlog rules show recipe-rejoin-node
        with: {node: '{node}'}
        warning: Keep a copy of its data until it has rejoined.

  - id: preflight-list-joiner
    title: Check that a controller is uninitialized
    purpose: check
    steps:
      - do: "List the members. An uninitialized controller prints only the header."
        command: '@cluster list'
        run-on: "{node|the joining controller}"
        warning: Do not add a controller that lists itself as a voter. It already has its own cluster.

  - id: preflight-list-members
    title: Provide the leader's member list
    purpose: repair
    clustered: true
    steps:
      - do: "Save the member list, and add the file to the input."
        command: '@agent cluster list --app-type controller > "${LEADER:?the ID of the leader}-members.txt"'
        run-on: the leader

  - id: preflight-provide-files
    title: Provide configurations and certificates
    purpose: repair
    steps:
      - do: "Collect the configurations and certificates, and run preflight on the archive."
        command: 'zlog collect --sudo --ssh "${HOSTS:?the controller hosts, separated by commas}"'
        run-on: a host with SSH access to the controllers

  - id: preflight-name-joiner
    title: Name the joining controller
    purpose: repair
    steps:
      - do: "Name the joining controller with --joiner, or add its log or configuration to the input."

  - id: preflight-new-id
    title: Give the joining controller a unique ID
    purpose: repair
    steps:
      - do: >-
          Issue new certificates for {node|the joining controller}, with a unique common name and a matching SPIFFE ID.
        command: zlog rules show recipe-controller-certificate
        with: {node: '{node}', duplicate: 'yes'}
        warning: Use the cluster's root CA, or the members will reject the certificates.

  - id: preflight-new-address
    title: Give the joining controller its own address
    purpose: repair
    steps:
      - do: "Set ctrl.options.advertiseAddress to an address that is in its SANs and that no other controller uses."
        command: '@change-config'
        run-on: "{node|the joining controller}"

  - id: preflight-routable-address
    title: Advertise an address that the members can reach
    purpose: repair
    steps:
      - do: >-
          Set ctrl.options.advertiseAddress to an address that the members and routers can reach and that is in its
          SANs, and restart the controller.
        command: '@change-config'
        run-on: "{node|the joining controller}"
        warning: >-
          Do not add it before that. The cluster would store an address that it cannot dial, and a sole voter would lose
          quorum.

  - id: preflight-member-address
    title: Give a member an address that the joining controller can reach
    purpose: repair
    clustered: true
    steps:
      - do: >-
          Unless both run on one host, choose an address for that member that {node|the joining controller} and the
          routers can reach. It must be in the member's SANs.
        warning: Changing ctrl.options.advertiseAddress is not enough, because Raft stores the old address.
      - do: If the other voters are a majority without that member, set the new address and move it there.
        command: zlog rules show recipe-move-member
      - do: If it is the only member, back up its database, set the new address and restore the backup to a new cluster.
        command: zlog rules show recipe-restore-alone
        warning: The controller is down during the restore, and changes after the backup are lost.

  - id: preflight-match-keys
    title: Give each certificate its own key
    purpose: repair
    steps:
      - do: >-
          Set identity.key to the key of identity.cert, and identity.server_key to the key of identity.server_cert. Then
          restart the controller.
        run-on: "{node|the joining controller}"
      - do: If either key is lost, reissue its certificate.
        command: zlog rules show recipe-controller-certificate
        warning: Use the cluster's root CA, or the members will reject the certificates.

  - id: preflight-test-port
    title: Check that the members can reach the joining controller
    purpose: check
    steps:
      - do: "Check that the advertised address is reachable."
        command: '@test-port {address.host|the advertised host} {address.port|the advertised port}'
        run-on: every member

  - id: preflight-compare-versions
    title: Compare the controllers' versions
    purpose: check
    steps:
      - do: "Check that the version is the same."
        command: ziti --version
        run-on: "{node|the joining controller} and the leader"

  - id: preflight-same-version
    title: Install the cluster's version
    purpose: repair
    steps:
      - do: >-
          Install the version that the cluster runs. Its section is named cluster in 1.4.0 and later, and raft before.
        run-on: "{node|the joining controller}"

  - id: preflight-min-cluster-size
    title: Keep a 1.1 controller from bootstrapping
    purpose: repair
    steps:
      - do: "Set raft.minClusterSize to 2 or more before the first start."
        run-on: "{node|the joining controller}"

  - id: preflight-enable-clustering
    title: Configure a controller for clustering
    purpose: repair
    steps:
      - do: >-
          Replace the db setting with cluster.dataDir (raft.dataDir before 1.4.0). The 1.x Linux package then needs
          the override in `package-check-refuses-clustered`.
        command: '@change-config'
        run-on: "{node|the joining controller}"
        warning: The data in the db file is not carried over. Keep the file if you may still need it.

  - id: preflight-initialize-one
    title: Initialize the first controller
    purpose: repair
    steps:
      - do: "Initialize exactly one controller, then add the others from it."
        warning: Initializing a second controller creates a separate cluster that cannot be merged with the first.

  - id: preflight-diagnose
    title: Diagnose the cluster before joining
    purpose: repair
    steps:
      - do: "Run zlog diagnose on the same input, and fix what it finds before adding {node|the controller}."
