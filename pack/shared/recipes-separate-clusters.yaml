# The steps that precede and follow the reset when two separately bootstrapped clusters are to become one. `keep` is the
# controller whose data survives, `node` the one that is reset first, and `rest` any others that must be reset.
version: 1

recipes:
  - id: recipe-compare-clusters
    title: Back up the controllers and compare their data
    purpose: repair
    summary: Find out what exists on only one of two controllers, to choose which one's data to keep.
    clustered: true
    requires:
      - Confirm that the controllers are running. With more than two, repeat these steps for each before any reset.
      - Have the administrator's password of each controller, and `jq`.
    steps:
      - do: Start the controller, which has stopped.
        command: '@start ziti-controller'
        run-on: '{keep}'
        if: {known: keep.stopped}
      - do: Start the controller, which has stopped.
        command: '@start ziti-controller'
        run-on: '{node}'
        if: {known: node.stopped}
      - do: Start the controller, which has stopped.
        command: '@start ziti-controller'
        run-on: '{stopped-rest}'
        if: {known: stopped-rest}
      - do: Start the controller, which has stopped and is needed for quorum.
        command: '@start ziti-controller'
        run-on: '{stopped}'
        if: {known: stopped}
      - recipe: recipe-agent
      - do: Back up the database.
        command: '@controller snapshot-db'
        run-on: '{keep|the first controller}, as root'
      - do: Back up the database.
        command: '@controller snapshot-db'
        run-on: '{node|the second controller}, as root'
      - do: Back up the database.
        command: '@controller snapshot-db'
        run-on: '{rest}, as root'
        if: {known: rest}
      - do: Export the entities on {keep|the first controller} as JSON.
        command: ziti edge login {first-host,keep.address.host|the hostname of the first controller}:{port|the management API port} && (for type in identities authenticators services edge-routers transit-routers terminators config-types configs service-policies edge-router-policies service-edge-router-policies posture-checks auth-policies cas ext-jwt-signers; do ziti edge list $type 'true limit none' -j > first-$type.json || ! echo "the export of $type failed" || exit; done)
      - do: Export the same from {node|the second controller}.
        command: ziti edge login {second-host,node.address.host|the hostname of the second controller}:{port|the management API port} && (for type in identities authenticators services edge-routers transit-routers terminators config-types configs service-policies edge-router-policies service-edge-router-policies posture-checks auth-policies cas ext-jwt-signers; do ziti edge list $type 'true limit none' -j > second-$type.json || ! echo "the export of $type failed" || exit; done)
      - do: >-
          Compare the exports. Lines with `<` show what only {keep|the first controller}
          has, and lines with `>` what only {node|the second} has: a whole entity, or one field's value. Changed passwords
          are not shown. After the repair, repeat the changes that you need, or revoked access will return. Routers and
          identities whose certificate only the discarded controller has must enroll again.
        command: '@compare-exports'
        if: {unknown: [kept-writes, lost-writes]}
      - do: >-
          Compare the exports. Lines with `<` show what only {keep|the first controller}
          has, and lines with `>` what only {node|the second} has: a whole entity, or one field's value. Changed passwords
          are not shown. After the repair, repeat the changes that you need, or revoked access will return. Routers and
          identities whose certificate only the discarded controller has must enroll again.
          From before any join, the logs show {kept-writes|an unknown number of writes} on {keep|the first controller},
          and {lost-writes|an unknown number} on {node|the second}. One write can import a whole database.
        command: '@compare-exports'
        if: {known: [kept-writes, lost-writes]}
      - do: >-
          Repeat both exports and the comparison in a new directory, with the hostname of {rest} in the second export.
        if: {known: rest}
      # After a join, neither configuration can be trusted to elect the other controller, so its data must be restored.
      - do: >-
          Choose which data to keep. The remaining steps keep only {keep}'s. To keep another controller's data instead,
          stop here and follow `zlog rules show recipe-restore-alone` on that controller, with its new backup.
        if: {known: joined}
      - do: >-
          Choose which data to keep. The remaining steps keep only {keep}'s. To keep {node}'s data instead, stop here
          and follow `zlog rules show recipe-fresh-data` on {keep}, adding it from {node}. Either way, stop any other
          members of the discarded cluster first, and reset each in turn.
        if: {known: refused}

  - id: recipe-confirm-repair
    title: Confirm a repair from the new logs
    purpose: confirm
    steps:
      - do: >-
          Export each controller's log again into a new directory, `after/`, next to the old logs, and confirm that the
          finding is resolved.
        command: zlog -o before.json "${LOGS:?the path of these logs}"; zlog --after before.json after/
