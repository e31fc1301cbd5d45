# Diagnoses of controller configuration errors.
version: 1

diagnoses:
  - id: config-malformed
    title: Controller configuration file is invalid
    layer: process
    headline: '{node} cannot start: its configuration file is invalid'
    resolved-headline: '{node} failed to start with an invalid configuration file'
    kind: fault
    severity: critical
    summary: '{node} could not load its configuration and did not start ({bad.error}).'
    cause: >-
      A controller exits on a YAML syntax error or a missing or invalid value, so restarting does not help until the
      file is corrected.
    resolved-summary: '{node} could not load its configuration ({bad.error}).'
    causes:
      - {id: nil-not-string, if: {text: ['is nil, not string']}}
      - id: no-version
        cause: "The file has no top-level `v: 3`."
        resolved-meaning: "The file had no top-level `v: 3`."
        if: {text: [config version]}
      - {id: wrong-type, if: {text: ['interface conversion: '], not-text: ['is nil, not string']}}
      - {id: syntax, if: {text: ['yaml: ']}}
      - {id: address-format, if: {text: ['error parsing value … [ctrl/options/advertiseAddress]']}}
      - {id: api-address, if: {text: [as a bind point any instance]}}
      - {id: timeouts, if: {text: [than heartbeat timeout, than Heartbeat Timeout, Timeout is too low]}}
      - {id: binding, if: {text: [has no associated factory]}}
    remedy:
      - repair: 'If this is the right file and it is complete, set an unindented `v: 3` at the top.'
        run-on: '{node}'
        for: no-version
      - repair: >-
          Correct the line that the error names in the configuration file. Check the indentation, quotes and brackets
          there and just above it, and use spaces instead of tabs.
        command: '@open-config ziti-controller'
        run-on: '{node}'
        warning: do not change `db` or `dataDir`, or the controller will start without its data.
        for: syntax
      - repair: Write the address in the configuration with its protocol and port.
        command: '@set-advertised-address'
        write: |
          ctrl:
            options:
              advertiseAddress: tls:<host>:<port>
        run-on: '{node}'
        for: address-format
      - repair: >-
          In the configuration, give `edge.api.address` and the `web` entry that serves `edge-client` the same address,
          the one that clients use.
        command: '@set-advertised-address'
        write: |
          edge:
            api:
              address: <host>:<port>
          web:
            - bindPoints:
                - address: <host>:<port>
        run-on: '{node}'
        for: api-address
      - repair: >-
          In the `cluster` section (`raft` before 1.4), make `electionTimeout` >= `heartbeatTimeout` >=
          `leaderLeaseTimeout`, as on the other members, or remove all three to use the defaults.
        run-on: '{node}'
        for: timeouts
      - repair: >-
          Correct or remove that `binding` under `web` in the configuration. The usual ones are `edge-client`,
          `edge-management`, `edge-oidc`, `fabric` and `health-checks`.
        command: '@edit-config ziti-controller'
        run-on: '{node}'
        for: binding
      - repair: Correct the setting that the error names, or undo the last edit of the configuration.
        command: '@open-config ziti-controller'
        run-on: '{node}'
        warning: do not change `db` or `dataDir`, or the controller will start without its data.
        for: not nil-not-string or no-version or wrong-type or syntax or address-format or api-address or timeouts or binding
      - repair: >-
          Correct the setting that is empty or of the wrong type, such as `30` for the duration `30s`. The panic names
          none, so review recent edits.
        command: '@edit-config ziti-controller'
        run-on: '{node}'
        warning: do not change `db` or `dataDir`, or the controller will start without its data.
        for: wrong-type
      - repair: Fill in the setting that has no value.
        run-on: '{node}'
        warning: for `db` or `dataDir`, use the previous path, or the controller will start without its data.
        for: nil-not-string
      - recipe: recipe-start
        with: {node: '{node}'}
      - confirm: After a minute, confirm that the controller has stayed up.
        command: '@status ziti-controller'
        expect: running, with no restart since yours. In a cluster, changes work again once most voters are up.
        run-on: each host that you corrected
      - prevent: >-
          After a configuration change, restart one controller, and confirm that it stays up before you change the next.
        for: resolved
    confirm:
      - command: sudo python3 -c 'import sys,yaml; yaml.safe_load(open(sys.argv[1]))' "${CONFIG:?the configuration file}"
        expect: a parse error, unless the fault is an invalid value
    alternatives:
      - cause: A section uses a name from a different version.
        check: the file would parse, and the error would report a missing section.
    references: ["https://netfoundry.io/docs/openziti/reference/ha/bootstrapping/configuration"]
    suppresses: [controller-panic, restart-loop, killed-without-trace]
    evidence: [start-failed-config, go-panic, panic-config, panic-at-start, panic-logged, raft-start-failed, controller-did-not-start, raft-timing-invalid, edge-address-not-found, peer-conn-refused]
    claim: cannot-start
    when:
      - {confidence: certain, steps: [{see: config-yaml-invalid, at: node, as: bad}]}
      - {confidence: likely, steps: [{see: config-value-wrong, at: node, as: bad}]}
      - name: empty setting in 2.0 or later
        confidence: certain
        summary: '{node} did not start because a setting such as `dataDir`, `db` or `ctrl.listener` has no value.'
        steps: [{see: config-nil-text, at: node, as: bad, where: {major: "!"}}]
      - name: wrong config version
        confidence: certain
        summary: '{node} could not load its configuration and did not start.'
        steps: [{see: start-failed-config, at: node, as: bad, where: {error: "~config version"}}]
      - {name: invalid Raft timeouts, confidence: certain, steps: [{see: raft-timing-invalid, at: node, as: bad}]}
      - {name: conflicting settings, confidence: certain, steps: [{see: [edge-address-not-found, advertise-unparsable, xweb-binding-unknown], at: node, as: bad}]}
      - {name: panic while loading the configuration, confidence: possible, headline: '{node|This controller} failed to start: the cause may be its configuration file', summary: '{node} did not start ({bad.error}).', steps: [{see: panic-config, at: node, as: bad, where: {error: "!~x509: "}}, {absent: [spiffe-bad-path, no-spiffe-self, spiffe-subject-mismatch, spiffe-multiple-uris, trust-domain-panic, identity-load-failed, identity-file-unreadable, no-db-section, no-datadir, no-advertise-config, config-nil-text, config-section-missing, config-file-unreadable, db-open-failed], at: node}]}
      - {name: setting rejected at startup, confidence: possible, headline: '{node|This controller} failed to start: the cause may be its configuration file', summary: '{node} did not start ({bad.error}).', steps: [{see: start-failed-config, at: node, as: bad, where: {error: "!~x509: "}}, {absent: [spiffe-bad-path, no-spiffe-self, spiffe-subject-mismatch, spiffe-multiple-uris, trust-domain-panic, identity-load-failed, identity-file-unreadable, no-db-section, no-datadir, no-advertise-config, config-nil-text, config-section-missing, config-file-unreadable, db-open-failed, config-yaml-invalid, config-value-wrong, peer-cert-wrong-name], at: node}]}

  - id: config-wrong-section
    title: Controller configuration is missing a required section
    resolved-headline: '{node} failed to start with an incomplete configuration'
    layer: process
    kind: fault
    severity: critical
    summary: '{node} did not start because it found no `db` or `dataDir` setting.'
    cause: The controller ignores a setting that is misspelled, incorrectly indented or named for a different version.
    resolved-summary: '{node} did not start because a required setting was missing.'
    causes:
      - id: required-configuration
        if: {text: [required configuration, required value, identity section not found, 'must provide [ctrl']}
      - {id: data-dir, if: {text: [dataDir configuration missing]}}
      - {id: signing-cert, if: {text: ['[edge.enrollment.cert]', '[edge.enrollment.key]']}}
    remedy:
      - check: Find the section that says where the data is.
        command: '@read-config ziti-controller | grep -nE ''^(db|raft|cluster):'''
        expect: '`cluster:` in 1.4 and later, `raft:` before 1.4, or `db:` on a standalone controller.'
        run-on: '{node}'
        for: not required-configuration or data-dir
      - case: the section has the other version's name
        repair: Rename it to `cluster`, or to `raft` before 1.4, and keep its settings.
        command: '@edit-config ziti-controller'
        warning: >-
          if this follows an upgrade, back up the data first, which the next start migrates. The cluster is then
          read-only until you upgrade the other members to the same version.
        run-on: '{node}'
        for: not required-configuration or data-dir
      - case: the controller is a cluster member
        repair: Add the section, named `raft` before 1.4.
        command: '@edit-config ziti-controller'
        write: |
          cluster:
            dataDir: <original-directory>
        run-on: '{node}'
        warning: do not use a different path, or the controller will start without its data.
        for: not required-configuration or data-dir
      - case: otherwise
        repair: Add the database file.
        command: '@edit-config ziti-controller'
        write: |
          db: <original-file>
        run-on: '{node}'
        warning: with any other file, the controller starts without its data.
        for: not required-configuration or data-dir
      - repair: Add the original `dataDir`, which holds raft.db, to the existing `cluster` section (`raft` before 1.4).
        command: '@edit-config ziti-controller'
        write: |
          cluster:
            dataDir: <original-directory>
        run-on: '{node}'
        warning: do not use a different path, or the controller will start without its data.
        for: data-dir
      - repair: >-
          Add the setting that the error names, copying it from a backup or a working controller. Each dot or slash in
          its name is one level of indentation.
        command: '@edit-config ziti-controller'
        run-on: '{node}'
        for: [required-configuration, not signing-cert]
      - repair: Set `cert` and `key` under `edge.enrollment.signingCert`. The error omits `signingCert` from the path.
        command: '@edit-config ziti-controller'
        write: |
          edge:
            enrollment:
              signingCert:
                cert: <signing-ca-certificate>
                key: <signing-ca-key>
        run-on: '{node}'
        for: signing-cert
        warning: use the original signing CA; existing router and client certificates depend on it.
      - recipe: recipe-start
        with: {node: '{node}'}
    confirm:
      - command: '@search-config "${CONFIG:?the configuration file}" -nE ''^(db|raft|cluster):'''
        expect: no section, or one that this version does not recognize
    alternatives:
      - cause: The file is not valid YAML.
        check: the error would start with `yaml:`.
        unless-certain: true
    references: ["https://netfoundry.io/docs/openziti/reference/ha/bootstrapping/configuration"]
    suppresses: [controller-panic, restart-loop, config-malformed, killed-without-trace]
    evidence: [no-db-section, no-datadir, config-section-missing, start-failed-config, panic-config, panic-at-start, peer-conn-refused]
    claim: cannot-start
    when:
      - {confidence: certain, steps: [{see: [no-db-section, no-datadir], at: node}]}
      - {name: different section missing, confidence: certain, summary: '{node} did not start because its configuration is incomplete ({lacks.error}).', steps: [{see: config-section-missing, at: node, as: lacks}]}

  - id: config-missing-advertise-address
    title: Controller has no advertise address configured
    layer: process
    headline: '{node} cannot start: ctrl.options.advertiseAddress is missing'
    resolved-headline: '{node} failed to start without ctrl.options.advertiseAddress'
    kind: fault
    severity: critical
    summary: '{node} did not start because `ctrl.options.advertiseAddress` is missing.'
    cause: >-
      Every clustered controller needs this setting, as does any controller with `ctrl.options` in versions 1.4 to 1.8.
    resolved-summary: '{node} did not start because `ctrl.options.advertiseAddress` was missing.'
    remedy:
      - repair: >-
          Add `advertiseAddress` to the configuration's `ctrl` section. Use the port of `ctrl.listener`, and a host
          that peers can reach and that is in the certificate's SANs.
        command: '@set-advertised-address'
        write: |
          ctrl:
            options:
              advertiseAddress: tls:<host>:<port>
        run-on: '{node}'
        warning: >-
          for an existing member, use the address in `ziti agent cluster list`, or its peers will be unable to reach
          it.
      - recipe: recipe-start
        with: {node: '{node}'}
    confirm:
      - command: '@search-config "${CONFIG:?the configuration file}" -n advertiseAddress'
        expect: no output
    alternatives:
      - cause: The advertised hostname is not in the certificate's SANs.
        check: the error would include the hostname.
      - cause: A different setting is empty, which causes the same panic in any version.
        check: '`advertiseAddress` is set, but `dataDir`, `db` or `listener` has no value.'
    references: ["https://netfoundry.io/docs/openziti/reference/ha/bootstrapping/configuration"]
    suppresses: [controller-panic, restart-loop, config-malformed]
    evidence: [no-advertise-config, config-nil-text, start-failed-config, panic-config, panic-at-start, peer-conn-refused]
    claim: cannot-start
    when:
      - {confidence: certain, steps: [{see: no-advertise-config, at: node}]}
      - name: version that panics
        confidence: likely
        headline: '{node} cannot start: ctrl.options.advertiseAddress is probably missing'
        resolved-headline: '{node} failed to start, probably without ctrl.options.advertiseAddress'
        resolved-summary: '{node} panicked on a setting without a value.'
        summary: '{node} panicked on a setting without a value, which is usually `ctrl.options.advertiseAddress`.'
        steps: [{see: config-nil-text, at: node, where: {major: ""}}]

  - id: config-file-missing
    title: Controller configuration file is missing or unreadable
    layer: process
    headline: '{node} cannot start: it cannot read its configuration file ({bad.problem})'
    resolved-headline: '{node} failed to start with an unreadable configuration file'
    kind: fault
    severity: critical
    summary: '{node} did not start because it could not open {bad.path|the file}.'
    cause: The path comes from the command line or the systemd unit.
    resolved-summary: >-
      {node} did not start because it could not open {bad.path|its configuration file}.
    causes:
      - {id: permission-denied, if: {text: [permission denied]}}
      - {id: absent, if: {text: [no such file]}}
    remedy:
      - check: Check the service's configuration path and working directory.
        command: systemctl cat ziti-controller
        expect: the file's path in `ExecStart`. A relative path starts at `WorkingDirectory`.
        run-on: '{node}'
        for: not permission-denied
      - case: a container mounts the file
        repair: Correct the mount's source path. Docker mounts an empty directory if that path does not exist.
        for: not permission-denied or absent
      - case: the file is elsewhere
        repair: Correct the path in the service's command line.
        command: '@edit-unit ziti-controller'
        run-on: '{node}'
        for: not permission-denied
      - case: otherwise
        repair: Restore the configuration file from a backup, or mount the volume that holds it.
        run-on: '{node}'
        warning: >-
          do not generate a new configuration for an existing controller. A different `dataDir` would start it without
          its data.
        for: not permission-denied
      - check: Find the file or directory that the service user cannot read.
        command: '@trace-path {bad.path|the file}'
        expect: a part of the path that another user, typically root, owns and has closed to others.
        run-on: '{node}'
        for: permission-denied
      - recipe: recipe-give-file
        with: {file: '{bad.path}', unit: ziti-controller, datadir: /var/lib/ziti-controller, node: '{node}'}
        for: permission-denied
      - recipe: recipe-start
        with: {node: '{node}'}
    confirm:
      - command: '@in-data ls -l "${CONFIG:?the file in that command}"'
        expect: a missing file, or permissions that exclude the service user
    alternatives:
      - cause: A certificate or key file is missing.
        check: the error would mention loading an identity.
    references: ["https://netfoundry.io/docs/openziti/reference/ha/bootstrapping/configuration"]
    suppresses: [controller-panic, restart-loop]
    evidence: [start-failed-config, go-panic, panic-config, panic-at-start, peer-conn-refused]
    claim: cannot-start
    when:
      - {confidence: certain, steps: [{see: config-file-unreadable, at: node, as: bad}]}

  - id: port-in-use
    title: 'Controller cannot listen: address already in use'
    layer: process
    headline: '{node} cannot listen on {taken.address}: address already in use'
    resolved-headline: '{node} could not listen on {taken.address}'
    kind: fault
    severity: critical
    summary: Another process on {node} is already listening on {taken.address|the port}.
    cause: The controller cannot accept connections there until it is restarted with the address available.
    resolved-summary: Another process held the port when {node} started.
    causes:
      - {id: cannot-assign-requested, if: {text: [cannot assign requested address]}}
      - {id: address-already-in, if: {text: [address already in use]}}
      - {id: permission-denied, if: {text: [permission denied]}}
    remedy:
      - check: Find the process that is using {taken.address|the port}.
        command: '@show-port {taken.address.port|the port}'
        expect: its name and PID. No row means that the port is free now, so there is no process to stop.
        run-on: '{node}'
        for: not cannot-assign-requested or permission-denied
      - case: nothing depends on that process
        repair: Stop it, and disable any service that starts it.
        command: sudo kill "${PID:?its PID}"
        run-on: '{node}'
        warning: if it is another controller, it may be the one that serves the network.
        for: not cannot-assign-requested or permission-denied
        impact: stop
        member: '{.another}'
      - case: that process is needed
        repair: Move that process, or the controller's listener, to another port.
        run-on: '{node}'
        warning: a new controller port cuts off every router, client and peer that uses the old one.
        for: not cannot-assign-requested or permission-denied
      - case: '`ip addr` does not list the address'
        repair: >-
          Assign it to the host again, or replace it with `0.0.0.0` (every interface) in `ctrl.listener` or in the
          `interface` under `web`.
        command: '@change-config'
        run-on: '{node}'
        warning: do not change the advertised address, which other nodes use to connect.
        for: not address-already-in or permission-denied
      - case: the port is below 1024
        repair: Give the service the capability to bind it.
        command: '@allow-low-ports ziti-controller'
        run-on: '{node}'
        for: [not address-already-in or cannot-assign-requested, any]
        risky: true
      - recipe: recipe-start
        with: {node: '{node}'}
      - confirm: Confirm that the controller now listens on the port.
        command: '@show-port {taken.address.port|the port}'
        expect: >-
          a row for the controller that you just started, or for its container runtime. If it moved, use the new port.
        run-on: '{node}'
      - prevent: Keep other services on this host off the controller's ports. They can take one whenever it restarts.
        for: [resolved, not cannot-assign-requested or permission-denied]
    confirm:
      - command: '@show-ports'
        expect: another process listening on {taken.address}
    alternatives:
      - cause: The bind address is not assigned to this host.
        check: the error is `cannot assign requested address`, and `ip addr` does not list the address.
        unless-certain: true
    references: ["https://netfoundry.io/docs/openziti/reference/ha/bootstrapping/configuration"]
    suppresses: [controller-panic, restart-loop]
    evidence: [addr-in-use, addr-not-local, listener-register-failed, panic-at-start, controller-did-not-start, xweb-start-error, web-listener-absent, peer-conn-refused]
    claim: cannot-start
    when:
      - {confidence: certain, steps: [{see: addr-in-use, at: node, as: taken}]}
      - {name: bind error not logged, title: Controller cannot open its web listener, confidence: likely, summary: '{node} could not open its web listener. The port may be in use or privileged, or the address may not be assigned to the host.', resolved-headline: '{node} could not open its web listener', resolved-summary: '{node} could not bind its web port at startup.', steps: [{see: web-listener-absent, at: node}]}
      - {name: address not assigned to the host, title: Controller cannot listen on an address that its host does not have, confidence: certain, headline: '{node} cannot listen on {taken.address}: cannot assign requested address', summary: '{node} cannot listen on {taken.address} because that address is not assigned to its host.', resolved-headline: '{node} could not listen on {taken.address}', resolved-summary: 'That address was not assigned to the host when {node} started.', steps: [{see: addr-not-local, at: node, as: taken}]}

  - id: advertise-address-unresolvable
    title: Controller's advertised hostname does not resolve
    headline: "{node} cannot resolve a peer's advertise address"
    resolved-headline: "{node} could not resolve a peer's advertise address"
    kind: fault
    severity: error
    summary: DNS resolution of {dial.address} fails on {node}.
    cause: The peer is unreachable from that host until the name resolves.
    resolved-summary: '{node} could not reach the peer at {dial.address} while its name did not resolve.'
    remedy:
      - check: Test DNS resolution of the hostname.
        command: '@resolve {dial.address.host|the host in that address}'
        expect: the member's IP address. No output means that the name still does not resolve.
        run-on: '{node}'
      - repair: >-
          Create or restore the DNS record, or add the name to the hosts file of each member and router. Routers are
          sent the same address.
        command: '@change-resolver'
        warning: do not change the advertised address instead. Raft keeps the old one until a leader stores another.
      - confirm: Confirm that every member has connected.
        command: '@cluster list'
        expect: one leader, and true in every row of the CONNECTED column.
        run-on: the leader
    confirm:
      - command: '@resolve {dial.address.host|the host in that address}'
        expect: no output
    alternatives:
      - cause: The peer's host is down.
        check: the name would resolve, and the dial would be refused or time out.
    references: ["https://netfoundry.io/docs/openziti/reference/ha/bootstrapping/configuration"]
    explains: [quorum-loss, member-down]
    suppresses: [join-unreachable]
    evidence: [peer-dns]
    claim: unreachable
    claim-about: ['{dial.peer,dial.address}']
    when:
      - confidence: certain
        steps:
          - {see: peer-dns, at: node, as: dial, where: {address: "!", docker-dns: ""}, times: 2}
          # Docker and Kubernetes stop resolving the name of a container that has exited.
          - {absent: fact:dialed-while-down, at: node, where: {address: $dial.address}, during: dial}
      - confidence: certain
        steps: # with Docker's resolver, only the peer's own log can exclude that
          - {see: peer-dns, at: node, as: dial, where: {address: "!", docker-dns: "!"}, times: 2}
          - {see: fact:link-down, at: node, where: {address: $dial.address, peer-state: "up|down"}, during: dial}
          - {absent: fact:dialed-while-down, at: node, where: {address: $dial.address}, during: dial}

  - id: advertise-address-changed
    title: Controller's address does not match the Raft configuration
    headline: '{change.member} is not at the address that the cluster has for it'
    resolved-headline: '{change.member} was not at its listed address for {duration}'
    kind: fault
    routine: true
    severity: error
    ends-with-activity: true
    summary: The cluster lists {change.member} at {change.old}, but it is now at {change.new}.
    cause: Raft dials the stored address, so the member is unreachable unless that address still reaches it.
    resolved-summary: The cluster kept dialing {change.member} at {change.old}, where it could no longer be reached.
    remedy:
      - repair: >-
          Restore the old address, {change.stored}, in `ctrl.listener` and `ctrl.options.advertiseAddress`, and restart
          the controller. If the host cannot have that address, forward it to the new one.
        command: '@restart ziti-controller'
        run-on: '{change.displaced}'
        warning: do not reset or initialize a member. Its data is intact.
        impact: stop
        member: '{.another}'
        if: {known: change.displaced, unknown: change.several}
      - repair: >-
          Restore the old addresses in `ctrl.listener` and `ctrl.options.advertiseAddress`, and restart each controller.
          If a host cannot have its old address, forward that to the new one.
        command: '@restart-reconfigured ziti-controller'
        run-on: '{change.displaced}'
        warning: do not reset or initialize a member. Its data is intact.
        impact: stop
        member: '{.another}'
        if: {known: change.several}
      - repair: >-
          Once there is a leader, move one controller at a time. Only a leader can store a new address and send it to
          the routers.
        command: zlog rules show recipe-move-member
        warning: do not add a member again while it leads. It would remove itself from the cluster.
        if: {known: change.displaced}
      - repair: Restore the old address, {change.old}, and restart the controller.
        run-on: '{change.member}'
        warning: >-
          do not add {change.member} again at its new address. It is the leader, so that fails and can shut down its
          Raft. It cannot transfer leadership either, because no other voter can be elected without it.
        if: {known: change.irreplaceable}
      - repair: >-
          To move {change.member} later, first start or add voters until the others are a majority without it, which
          takes at least three voters in all. Then move it.
        command: zlog rules show recipe-move-member
        if: {known: change.irreplaceable}
      - case: the move was a mistake
        repair: Restore the old address, {change.old}, restart the controller and stop here.
        run-on: '{change.member}'
        if: {known: change.leader, unknown: [change.irreplaceable, change.displaced]}
      - case: to keep the old address
        repair: Point {change.old} back to the controller, using DNS or a secondary IP address. Keep it in the SANs.
        if: {unknown: [change.leader, change.displaced]}
      - repair: Transfer leadership to another voter, because a leader cannot add itself again.
        command: '@cluster transfer-leadership'
        run-on: '{change.member}'
        warning: writes fail for a few seconds.
        if: {known: change.leads}
      - recipe: recipe-move-member
        with:
          do: Add {change.member} again at its new address, which its certificate's SANs must include. It keeps its data.
          node: '{change.member}'
          address: '{change.new}'
          other: '{change.other}'
          voter: '{change.voter}'
          non-voter: '{change.non-voter}'
        if: {known: change.leader, unknown: [change.irreplaceable, change.displaced]}
      - case: to use the new address
        recipe: recipe-move-member
        with:
          do: >-
            Add {change.member} again with that address, which its certificate's SANs must include. It keeps its data.
          node: '{change.member}'
          address: '{change.new}'
          other: '{change.other}'
          voter: '{change.voter}'
          non-voter: '{change.non-voter}'
        warning: >-
          if several voters have moved, the cluster may have no leader, and re-adding then fails. Restore the old
          addresses, then move one controller at a time.
        if: {unknown: [change.leader, change.displaced]}
      - prevent: When you move a controller, add it again with its new address as soon as it has started.
        command: zlog rules show recipe-move-member
        for: resolved
    confirm:
      - command: '@cluster list'
        expect: the old address in the ADDRESS column
    alternatives:
      - cause: Two controllers share an ID.
        check: the old address would still respond.
    references: ["https://github.com/openziti/fabric/issues/606"]
    explains: [quorum-loss, member-down]
    evidence: [leaderless-threshold, cluster-no-leader, cluster-peer-not-connected, raft-failed-to-contact]
    resolved-by:
      - {see: fact:recovered, where: {trouble: $change.trouble}}
    when:
      - name: several voters have moved
        confidence: likely
        headline: '{change.displaced} have left their stored addresses'
        summary: These voters are running, but cannot be reached at {change.stored}.
        steps:
          - {see: [fact:address-changed, fact:address-left], at: node, as: change, where: {several: "yes"}}
          - {absent: [addr-in-use, addr-not-local], during: change}
      - {confidence: likely, steps: [{see: fact:address-changed, at: node, as: change}]}
      - name: running but unreachable at the stored address
        confidence: likely
        summary: >-
          {change.member} is running, but connections from {node} to its stored address, {change.old}, were refused for
          at least {change.for}.
        steps:
          - {see: fact:address-left, at: node, as: change}
          - {absent: [addr-in-use, addr-not-local], during: change}
