# Networks that an upgrade has taken across a breaking change; pack/shared/upgrades.yaml lists those changes.
version: 1

signatures:
  - id: trust-domain-not-generated
    title: Controller has no trust domain and cannot generate one
    category: certificates
    severity: critical
    program: controller
    when:
      - {msg: could not generate default trust domain} # controller/config/config.go
    meaning: >-
      Without `trustDomain` or a SPIFFE ID, a standalone controller derives its trust domain from the root CA. It exits
      if `identity.cert` and `identity.ca` do not form a chain to that root.
    remedy: Set `trustDomain` in the configuration, and start the controller.
    references: ["https://github.com/openziti/ziti/issues/2321"]
    samples:
      match:
        - 'panic: could not generate default trust domain: error generating default trust domain from root CA: no root CA detected after chain assembly from the root identity server cert and ca bundle'
      no-match:
        - 'panic: unable to determine trust domain from SPIFFE id: hostname was empty'

  - id: bind-without-api-session
    title: Controller rejected a router's bind for its API session
    category: circuits
    severity: info
    program: controller
    when:
      - {msg: {is: '{quote:controller-refused-request}'}, error: {is: invalid api session}, terminatorId: {exists: true}}
    capture: [routerId]
    meaning: The router's request to create a terminator had no valid API session token.
    samples:
      match: ['{"error":"invalid api session","level":"error","msg":"responded with error","routerId":"ra","terminatorId":"t1","time":"2026-12-08T11:27:46.310Z"}']
      no-match: ['{"error":"invalid api session","level":"error","msg":"responded with error","operation":"create.circuit","routerId":"ra","time":"2026-12-08T11:27:46.310Z"}']

diagnoses:
  - id: trust-domain-missing
    title: Controller cannot start without a trust domain
    layer: process
    headline: '{node} cannot start without a trust domain'
    resolved-headline: '{node} could not start without a trust domain'
    kind: fault
    severity: critical
    summary: '{node} has no `trustDomain`, and cannot derive one because its certificate chain does not reach a root CA.'
    cause: Early 1.1 releases needed none, so this usually follows an upgrade.
    resolved-summary: '{node} had no `trustDomain`, and could not derive one from its certificate chain.'
    remedy:
      - repair: Set a permanent trust domain, such as the controller's DNS name, at the top level of the configuration.
        command: '@edit-config ziti-controller'
        write: |
          trustDomain: <domain>
        run-on: '{node}'
        warning: >-
          if it has logged `using a default generated trust domain` before, use that one, which enrolled certificates
          contain.
      - recipe: recipe-start
        with: {node: '{node}'}
    confirm:
      - command: '@search-config "${CONFIG:?the configuration file}" -n ''^trustDomain:'''
        expect: no output
    alternatives:
      - cause: The certificate or the CA bundle was replaced with an incomplete one.
        check: the same version started before those files changed.
    references: ["https://github.com/openziti/ziti/issues/2321"]
    suppresses: [controller-panic, restart-loop, config-malformed, killed-without-trace]
    evidence: [trust-domain-not-generated, go-panic, panic-config, panic-at-start]
    claim: cannot-start
    when:
      - {confidence: certain, steps: [{see: trust-domain-not-generated, at: node}]}

  - id: raft-section-ignored
    title: Cluster member runs standalone after an upgrade
    layer: process
    headline: '{node} runs standalone on an old database since its upgrade to {change.to}'
    resolved-headline: '{node} ran standalone on an old database after its upgrade to {change.to}'
    kind: fault
    severity: critical
    summary: '{node} ran Raft on {change.from|its previous version}, but opened the `db` file without Raft on {change.to}.'
    cause: '{change:cluster-section} Routers and identities that were created in the cluster are missing from that file.'
    resolved-summary: '{node} opened the `db` file without Raft, so changes from that time are not in the cluster.'
    remedy:
      - check: Check the name of the section.
        command: '@read-config ziti-controller | grep -nE ''^(db|raft|cluster):'''
        expect: '`raft:` and `db:`. If you removed the section in order to leave the cluster, stop here.'
        run-on: '{node}'
      - repair: Rename the `raft` section to `cluster`, and keep its settings.
        command: '@edit-config ziti-controller'
        run-on: '{node}'
        warning: do not recreate or re-enroll what seems to be missing. It is still in the cluster's data.
      - repair: Restart the controller.
        command: '@restart ziti-controller'
        run-on: '{node}'
        warning: changes made on it since the upgrade stay in the `db` file, so you must repeat them.
        impact: stop
        member: '{.another}'
        unguarded: the controller takes no part in the cluster
      - confirm: Confirm that the controller is a member again.
        command: '@cluster list'
        expect: a leader, and every member connected with the same version.
        run-on: '{node}'
    confirm:
      - command: '@search-config "${CONFIG:?the configuration file}" -nE ''^(db|raft|cluster):'''
        expect: '`raft:` and `db:`'
    alternatives:
      - cause: The controller was made standalone on purpose.
        check: its configuration has no `raft` section.
    references: ["https://netfoundry.io/docs/openziti/reference/ha/upgrading"]
    explains: [router-unknown, member-down, quorum-loss]
    suppresses: [rolling-upgrade]
    evidence: [router-unknown-to-controller]
    needs-repair: true
    resolved-by:
      - {see: storage-opened, at: node}
    when:
      - confidence: likely
        blame: [node]
        starts-at: change
        steps:
          - {see: fact:version-changed, at: node, as: change, where: {left-raft: "yes", from: '{change:cluster-section.before}', to: '{change:cluster-section.since}'}}
          - {see: [router-unknown-to-controller, no-type-header], at: node, after: change} # routers or peers miss the cluster
      - name: it may have left on purpose
        confidence: likely
        severity: error
        blame: [node]
        starts-at: change
        steps:
          - {see: fact:version-changed, at: node, as: change, where: {left-raft: "yes", from: '{change:cluster-section.before}', to: '{change:cluster-section.since}'}}

  - id: router-older-than-controller
    title: Router is too old to host services through a 2.x controller
    layer: control
    headline: 'Router {bound-router,router} ({old.router-version}) is too old to host services through {node} ({start.version})'
    resolved-headline: 'Router {bound-router,router} ({old.router-version}) was too old to host services through {node}'
    kind: fault
    severity: error
    summary: '{node} rejects the binds that arrive through this router, so their services get no terminators.'
    cause: '{change:bind-token}'
    resolved-summary: '{node} rejected the binds that arrived through this router. {change:bind-token}'
    remedy:
      - repair: Upgrade the router.
        recipe: recipe-upgrade
        with: {older: '{old.router-version}', newer: '{start.version}', routers-only: 'yes', routers: '{bound-router,router}'}
      - confirm: Confirm that the services have terminators again.
        command: ziti edge list terminators 'limit none'
        expect: rows with that router.
    confirm:
      - command: ziti fabric list routers 'limit none'
        expect: a version before 1.3
    alternatives:
      - cause: The hosting application's API session has expired.
        check: the errors stop once it re-authenticates.
    references: ["https://github.com/openziti/ziti/issues/4018"]
    explains: [dial-nobody-hosts]
    evidence: [dial-login-unknown-to-controller]
    needs-repair: true
    resolved-by:
      - {see: router-accepted, where: {routerId: $old.routerId, router-version: '{change:bind-token.since}'}}
      - {see: start-controller, at: node, where: {version: '{change:controller-2.before}'}}
    when:
      - confidence: likely
        starts-at: bind
        steps:
          - {see: start-controller, at: node, as: start, where: {version: '{change:controller-2.since}'}}
          - {see: router-accepted, at: node, as: old, after: start, bind: {routerId: router}, where: {router-version: '{change:bind-token.before}'}}
          - {see: bind-without-api-session, at: node, as: bind, after: old, times: 3, where: {routerId: $old.routerId}}
          - {absent: start-controller, at: node, after: start, before: bind, where: {version: '{change:controller-2.before}'}}
          - {absent: router-accepted, at: node, after: old, before: bind, where: {routerId: $old.routerId, router-version: '{change:bind-token.since}'}}
