# A restore after which the controller skips new Raft entries. From 2.0.3, RestoreSnapshot (controller/network/network.go)
# only ever raises the index in the database, and Apply (controller/raft/fsm.go) skips every entry up to that index.
version: 1

signatures:
  - id: model-loaded
    title: Controller loaded its data model
    category: storage
    severity: info
    when:
      - {msg: {is: initialized router data model from db}}
    effect: model-loaded
    capture: [index]
    meaning: In a cluster, the database claims to contain the Raft entries up to {index|the logged index}.
    samples:
      match:
        - '{"index":912,"level":"info","msg":"initialized router data model from db","time":"2026-04-02T08:00:00.000Z"}'
      no-match:
        - '{"level":"info","msg":"initializing fsm","time":"2026-04-02T08:00:00.000Z"}'

diagnoses:
  - id: restore-drops-writes
    title: Controller silently drops writes after a database restore
    headline: '{node} silently drops writes after a database restore'
    resolved-headline: '{node} accepts writes again, but any that followed its database restore were dropped'
    kind: fault
    severity: critical
    summary: >-
      The restored database kept the Raft index of its backup, {ahead.index}, while the cluster's Raft log was at
      {ahead.applied}.
    resolved-summary: >-
      The restored database kept the Raft index of its backup, {ahead.index}, while the cluster's Raft log was at
      {ahead.applied}. The controller skipped the entries in between, so the API reported success for changes that were
      never stored. This is a bug in 2.0.3 and later.
    cause: >-
      The controller skips every entry up to the index in its database, so the API reports success for changes that
      are never stored. This is a bug in 2.0.3 and later.
    labels:
      apply-restored-snapshot: the restore
      model-loaded: the database is ahead of the Raft log
    remedy:
      - restore: Stop making changes and enrolling identities, and keep the backup that you restored.
      - repair: >-
          Restore that backup into a new cluster on 2.0.2, and upgrade again afterward. A restore to the running cluster
          would be dropped like any other write.
        command: zlog rules show recipe-restore-alone
        with: {intended: 'yes'}
        warning: the procedure replaces the data of every controller, and the network is down meanwhile.
        versions: <2.1
      - repair: If the cluster has other members, reset each one and add it back.
        command: zlog rules show recipe-fresh-data
        warning: do not start them with their old data; they would form a second cluster.
        risky: true
        for: any
        versions: <2.1
      - repair: >-
          Put back a member's whole data directory from before the restore, and recover the cluster from that member.
          2.0 cannot read a 2.1 backup, so a downgrade does not help.
        command: zlog rules show recipe-recover-without-quorum
        warning: >-
          stop every member and move its current data aside first. Recovering from that data would keep dropping writes.
        risky: true
        for: any
        versions: '>=2.1'
      - repair: Repeat every change and enrollment that was made since the faulty restore.
      - confirm: Confirm that writes are stored by creating an identity and listing it.
        command: ziti edge list identities 'sort by createdAt desc'
        expect: the new identity in the first row.
    confirm:
      - command: ziti edge list identities
        expect: an identity that was created after the restore is missing
    alternatives:
      - cause: Lines are missing from the log, and the controller did apply the entries in between.
        check: changes that were made after the restore would be listed.
    references: ["https://netfoundry.io/docs/openziti/reference/ha/operations"]
    includes: [operator-snapshot-restore]
    suppresses: [data-dir-lost]
    claim: drops-writes
    when:
      - {confidence: likely, blame: [node], steps: [{see: fact:index-ahead, at: node, as: ahead}]}
