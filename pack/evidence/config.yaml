# Findings from controller configurations. See members.yaml.
version: 1

diagnoses:
  - id: joining-controller-bootstraps-itself
    title: The joining controller is configured to bootstrap its own cluster
    kind: fault
    severity: critical
    summary: >-
      {f.config} sets db in addition to {f.section}. Whenever {f.node} starts with an empty data directory, it
      bootstraps a separate cluster from that database. Version 1.1 does so only if raft.minClusterSize is met.
    cause: Emptying the directory does not help until the setting is changed.
    causes:
      - {id: setting-db, if: {text: [setting=db]}}
      - {id: setting-min-cluster, if: {text: [setting=minClusterSize]}}
    remedy:
      - repair: >-
          Remove the db setting from {f.config}. The 1.x Linux package then needs the override in
          `package-check-refuses-clustered`.
        command: '@change-config'
        run-on: "{f.node}"
        for: setting-db
      - repair: "Set raft.minClusterSize to 2 or more in {f.config}."
        command: '@change-config'
        run-on: "{f.node}"
        for: setting-min-cluster
      - repair: "Back up the database."
        command: '@controller snapshot-db'
        run-on: "{f.node}"
      - case: the leader does not list {f.node}
        repair: Reset {f.node}, then add it from the leader.
        command: zlog rules show recipe-fresh-data
        warning: >-
          Anything that exists only on {f.node} will be lost. Do not initialize it after the reset; that would bootstrap
          a second cluster again.
        impact: reset
        member: '{f.node}'
        risky: true
        for: any
      - case: the leader already lists {f.node}
        repair: Remove {f.node}, reset it and add it back.
        command: zlog rules show recipe-rejoin-node
        warning: >-
          Anything that exists only on {f.node} will be lost. Do not initialize it after the reset; that would bootstrap
          a second cluster again.
        impact: reset
        member: '{f.node}'
        risky: true
        for: any
      - prevent: Run zlog preflight on the configurations before adding a controller.
    confirm: [{command: '@cluster list', expect: "on {f.node}, it is the only voter and the leader"}]
    alternatives: [{cause: The controller was also initialized manually, check: its shell history has an init command}]
    references: ["https://netfoundry.io/docs/openziti/reference/ha/bootstrapping/configuration"]
    explains: [cluster-id-mismatch, two-bootstrapped-clusters-joined, clusters-never-joined, member-lists-show-separate-clusters]
    when:
      - confidence: certain
        headline: "{f.node} bootstraps its own cluster because its configuration sets db"
        steps: [{see: "fact:joining-controller-bootstraps-itself", as: f, where: {setting: db}}]
      - confidence: certain
        headline: "{f.node} bootstraps its own cluster because minClusterSize is {f.size}"
        summary: >-
          {f.config} sets raft.minClusterSize to {f.size}. With a value below 2, {f.node} bootstraps a separate cluster
          whenever it starts with an empty data directory.
        steps: [{see: "fact:joining-controller-bootstraps-itself", as: f, where: {size: "!"}}]
      - confidence: certain
        headline: "{f.node} bootstraps its own cluster because minClusterSize is not set"
        summary: >-
          {f.config} does not set raft.minClusterSize. Without it, {f.node} bootstraps a separate cluster whenever it
          starts with an empty data directory.
        steps: [{see: "fact:joining-controller-bootstraps-itself", as: f, where: {setting: minClusterSize, size: ""}}]

  - id: cluster-section-ignored
    title: The controller ignores its cluster configuration because the section has the wrong name
    kind: fault
    severity: critical
    summary: >-
      {f.config} has a {f.section} section, but OpenZiti {f.version} reads only {f.expected}. With neither that section
      nor a db setting, {f.node} cannot start.
    cause: The raft section was renamed to cluster in 1.4.0. The other name is ignored without a warning.
    remedy:
      - repair: "Rename the {f.section} section to {f.expected} in {f.config}."
        command: '@change-config'
        run-on: "{f.node}"
        warning: >-
          Changes made while the controller ran standalone exist only in the db file. If the data directory is empty
          and db is set, the controller bootstraps its own cluster; remove db first if it is to join an existing one.
      - repair: Restart the controller.
        command: '@restart ziti-controller'
        run-on: "{f.node}"
        warning: Its routers and clients must reconnect.
        impact: stop
        unguarded: the controller is standalone
        member: "{f.node}"
    confirm: [{command: '@cluster list', expect: an error instead of a member list}]
    alternatives: [{cause: The controller uses a different configuration file, check: "`systemctl cat ziti-controller` names it"}]
    references: ["https://netfoundry.io/docs/openziti/reference/ha/bootstrapping/configuration"]
    explains: [config-wrong-section, restart-loop, voter-not-connected]
    evidence: [no-db-section, cli-not-clustered]
    when:
      - confidence: certain
        headline: "{f.node} cannot start: {f.version} ignores the {f.section} section"
        steps: [{see: "fact:cluster-section-ignored", as: f, where: {db: ""}}]
      - confidence: certain
        headline: "{f.node} runs standalone: {f.version} ignores the {f.section} section"
        summary: >-
          {f.config} has a {f.section} section, but OpenZiti {f.version} reads only {f.expected}. Because db is set,
          {f.node} runs standalone on that database and is not part of the cluster.
        steps: [{see: "fact:cluster-section-ignored", as: f, where: {db: "!"}}]

  - id: cluster-setting-missing
    title: A setting that clustered controllers require is missing
    headline: "The configuration of {f.node} is missing {f.settings}"
    kind: fault
    severity: critical
    summary: "{f.config} has a {f.section} section but does not set {f.missing}, so {f.node} cannot start."
    cause: A clustered controller needs a directory for its Raft data and an address at which its peers can reach it.
    remedy:
      - repair: "Set {f.settings} in {f.config}."
        command: '@change-config'
        run-on: "{f.node}"
        warning: >-
          If the controller has been a member before, use its previous data directory and address, or the cluster will
          not recognize it.
      - repair: Start the controller.
        command: '@start ziti-controller'
        run-on: "{f.node}"
    confirm: [{command: '@status ziti-controller', expect: the service exits at startup}]
    alternatives: [{cause: The file is an excerpt, check: the file on the host has the setting}]
    references: ["https://netfoundry.io/docs/openziti/reference/ha/bootstrapping/configuration"]
    explains: [config-wrong-section, config-missing-advertise-address, config-malformed, controller-panic, restart-loop, voter-not-connected]
    evidence: [no-datadir, no-advertise-config]
    when: [{confidence: certain, steps: [{see: "fact:cluster-setting-missing", as: f}]}]

  - id: edge-api-address-not-bound
    title: edge.api.address does not match any edge-client bind point
    headline: "{f.node} cannot start: edge.api.address matches no edge-client bind point"
    kind: fault
    severity: critical
    summary: >-
      {f.config} sets edge.api.address to {f.address}, but the web listeners that serve edge-client have the address
      {f.bound}.
    cause: The controller requires an exact match of host and port, and exits at startup without one.
    remedy:
      - repair: >-
          Set edge.api.address and the address of an edge-client bind point under web to the same value: the host and
          port that clients use. The host must be in the certificate's SANs.
        run-on: "{f.node}"
      - repair: Start the controller.
        command: '@start ziti-controller'
        run-on: "{f.node}"
    confirm: [{command: '@status ziti-controller', expect: the service exits at startup}]
    alternatives: [{cause: The controller uses a different configuration file, check: "`systemctl cat ziti-controller` names it"}]
    references: ["https://netfoundry.io/docs/openziti/reference/configuration/controller"]
    explains: [config-malformed, controller-panic, restart-loop, voter-not-connected]
    evidence: [edge-address-not-found]
    when:
      - confidence: certain
        steps: [{see: "fact:edge-api-address-not-bound", as: f, where: {bound: "!"}}]
      - confidence: certain
        summary: "{f.config} sets edge.api.address to {f.address}, but no web bind point serves the edge-client API."
        steps: [{see: "fact:edge-api-address-not-bound", as: f, where: {bound: ""}}]
