# Findings from cluster member lists. Each diagnosis describes the check of the same name in package evidence, which
# supplies the values. A log finding under "explains" or "evidence" becomes its consequence. A step's "if" sees
# the values as name=value. See docs/evidence.md.
version: 1

diagnoses:
  - id: member-lists-show-separate-clusters
    title: "Split brain: the controllers are in two separate clusters"
    headline: "Split brain: {f.leader} and {f.other} each lead a separate cluster"
    kind: fault
    severity: critical
    summary: >-
      The member lists disagree: {f.leader} is the leader of one cluster (voters: {f.voters}), and {f.other} is the
      leader of another (voters: {f.other-voters}).
    cause: >-
      Each side bootstrapped its own Raft cluster and has its own database. Raft cannot merge them, so a change made
      on one side never reaches the other.
    remedy:
      - repair: "Back up the database."
        command: '@controller snapshot-db'
        run-on: every controller of both clusters
      - repair: Choose which cluster's data to keep. Log in to each leader, and compare the data.
        command: |-
          ziti edge login {.first-api|the API address of one leader} -i first &&
          ziti edge login {.second-api|the API address of the other} -i second &&
          @compare-exports
        expect: what only each cluster has.
        run-on: any host with the ziti CLI
      - repair: "Reset each controller of the other cluster, then add it to the cluster that you keep."
        command: zlog rules show recipe-fresh-data
        warning: >-
          Anything that exists only in the other cluster will be lost. Do not initialize a controller after the reset;
          that would bootstrap a second cluster again.
        risky: true
        for: any
      - prevent: When you next build a cluster, initialize only one controller, and add the others uninitialized.
    confirm: [{command: '@cluster list', expect: the two controllers still report different leaders}]
    alternatives:
      - cause: The lists were saved before and after a membership change
        check: lists saved at the same time agree
    references: ["https://netfoundry.io/docs/openziti/reference/ha/monitoring-and-troubleshooting"]
    explains: [cluster-id-mismatch, clusters-never-joined]
    when: [{confidence: certain, steps: [{see: "fact:member-lists-show-separate-clusters", as: f}]}]

  - id: member-list-has-no-leader
    title: The cluster has no leader
    kind: fault
    severity: critical
    summary: >-
      No member is the leader in {f.list}, and the controller that produced it is not connected to {f.disconnected}.
      Electing a leader takes a quorum of {f.needed} of the {f.voters} voters.
    cause: Without a leader, the cluster cannot accept writes.
    remedy:
      - repair: If the controller is stopped, start it.
        command: '@start ziti-controller'
        run-on: '{f.disconnected|each voter}'
        for: stopped
      - check: List the members again. An election normally takes a few seconds.
        command: '@cluster list'
        expect: one member with true under Leader.
        run-on: any controller's host
      - repair: "If there is still no leader, collect and analyze the logs from all controllers."
        command: 'zlog collect --sudo --ssh "${HOSTS:?the controller hosts, separated by commas}"'
        run-on: a host with SSH access to the controllers
    confirm: [{command: '@cluster list', expect: LEADER is false in every row}]
    alternatives: [{cause: The list was saved during an election, check: a list saved a minute later has a leader}]
    references: ["https://netfoundry.io/docs/openziti/reference/ha/monitoring-and-troubleshooting"]
    when:
      - confidence: certain
        steps: [{see: "fact:member-list-has-no-leader", as: f, where: {disconnected: "!"}}]
      - confidence: likely
        summary: No member is the leader in {f.list}, although all voters are connected.
        steps: [{see: "fact:member-list-has-no-leader", as: f, where: {disconnected: ""}}]

  - id: member-list-has-mixed-versions
    title: The cluster is read-only because the controller versions differ
    kind: fault
    severity: error
    summary: "In {f.list}, {f.versions}."
    cause: >-
      The cluster rejects writes until all connected controllers run the same version. This is expected during a
      rolling upgrade.
    remedy:
      - repair: "Upgrade the controllers that run the older version, one at a time and the leader last."
        upgrades: older-controller
        warning: Do not downgrade a controller. An older version cannot open a database that has been migrated.
      - confirm: "Confirm that all members report the same version."
        command: '@cluster list'
        run-on: the leader
    confirm: [{command: '@cluster list', expect: different values under VERSION}]
    alternatives: [{cause: The list was saved during an upgrade that has finished, check: a new list shows one version}]
    references: ["https://netfoundry.io/docs/openziti/reference/ha/upgrading"]
    explains: [version-mismatch-read-only]
    evidence: [readonly-write-refused, entering-readonly]
    when: [{confidence: certain, steps: [{see: "fact:member-list-has-mixed-versions", as: f}]}]

  - id: voter-not-connected
    title: A voter is not connected to the cluster leader
    headline: "Voter {f.node} is not connected to the cluster leader"
    kind: fault
    severity: warning
    summary: >-
      The leader, {f.leader}, is not connected to {f.node} at {f.address}. Of {f.voters} voters, {f.connected} remain
      connected, and the cluster needs {f.needed} to accept writes.
    cause: A disconnected voter receives no updates, and the cluster tolerates one failure fewer.
    remedy:
      - case: the controller is stopped
        repair: Start the controller.
        command: '@start ziti-controller'
        run-on: '{f.node}'
        for: stopped
      - case: it is running
        check: Check that the leader can reach it.
        command: '@test-port {f.address.host|its host} {f.address.port|its port}'
        expect: a successful connection. Otherwise, correct the firewall or the DNS record.
        run-on: '{f.leader}'
        warning: do not restart another voter until this one is back, or the cluster may lose quorum.
      - confirm: Confirm that {f.node} is back.
        command: '@cluster list'
        expect: true under Connected.
        run-on: '{f.leader}'
    confirm: [{command: '@cluster list', expect: "on the leader, CONNECTED is false for {f.node}"}]
    alternatives: [{cause: The list was saved while the voter was restarting, check: a new list shows it as connected}]
    references: ["https://netfoundry.io/docs/openziti/reference/ha/monitoring-and-troubleshooting"]
    when: [{confidence: certain, steps: [{see: "fact:voter-not-connected", as: f}]}]
