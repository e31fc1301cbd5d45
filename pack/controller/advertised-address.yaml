# The advertised address of a cluster's only member. This relies on this behavior of OpenZiti:
# - Bootstrap stores `ctrl.options.advertiseAddress` in Raft, and only from 2.0.9 does a restart store a later edit
#   (raft/advertise_address.go).
# - A controller sends the stored addresses to each router that connects (settings.go).
# - The router saves them in its endpoints file, which overrides `ctrl.endpoint` at startup. A 1.x router also closes
#   the channels to all other addresses at once, whereas a 2.0 router keeps its channel until it breaks (env/ctrls.go).
version: 1

signatures:
  - id: only-address-sent
    title: Controller sent a router the address of its cluster's only member
    category: routers
    severity: info
    program: controller
    when:
      - msg: {is: 'router connected, syncing ctrl addresses'}
        text: {regex: 'addresses"?[:=] ?"?\[[^, ]+\][", }]'} # a list of one
    capture:
      routerId: routerId
      only: {field: addresses, regex: '(\w+:[\w.:%\[\]-]+:\d+)'}
      loopback: {field: addresses, regex: ':(localhost|127(?:\.\d+){3}|\[::1\]):\d'}
    meaning: The router replaces its controller endpoints with this address, which is the one stored in Raft.
    samples:
      match:
        - '{"addresses":["tls:localhost:6262"],"channel":"f82d7f6c2","index":1,"level":"info","msg":"router connected, syncing ctrl addresses","routerId":"f82d7f6c2","time":"2026-09-11T16:17:34.000Z"}'
      no-match:
        - '{"addresses":["tls:ctrl1:6262","tls:ctrl2:6262"],"channel":"f82d7f6c2","index":7,"level":"info","msg":"router connected, syncing ctrl addresses","routerId":"f82d7f6c2","time":"2026-09-11T16:17:34.000Z"}'

  - id: only-address-received
    title: Router received the address of the cluster's only member
    category: routers
    severity: info
    program: router
    when:
      - msg: {is: update ctrl endpoints message received}
        text: {regex: 'endpoints"?[:=] ?"?\[[^, ]+\][", }]'} # a list of one
    capture:
      ctrlId: ctrlId
      only: {field: endpoints, regex: '(\w+:[\w.:%\[\]-]+:\d+)'}
      loopback: {field: endpoints, regex: ':(localhost|127(?:\.\d+){3}|\[::1\]):\d'}
    meaning: The router saves this address in its endpoints file, which overrides `ctrl.endpoint`.
    samples:
      match:
        - '{"ctrlId":"ctrl1","endpoints":["tls:localhost:6262"],"isLeader":true,"level":"info","localVersion":0,"msg":"update ctrl endpoints message received","remoteVersion":6,"time":"2026-09-11T16:17:34.005Z"}'
      no-match:
        - '{"ctrlId":"ctrl1","endpoints":["tls:ctrl1:6262","tls:ctrl2:6262"],"isLeader":true,"level":"info","localVersion":0,"msg":"update ctrl endpoints message received","remoteVersion":7,"time":"2026-09-11T16:17:34.005Z"}'

  - id: router-endpoints-saved
    title: Router is saving a changed list of controller endpoints
    category: routers
    severity: info
    program: router
    when:
      - {msg: {is: Attempting to save file}, endpoints: {exists: true}}
    meaning: The list that a controller sent differs from the endpoints that the router was using.
    samples:
      match:
        - '{"endpoints":["tls:localhost:6262"],"filepath":"/var/lib/ziti-router/endpoints.yml","level":"info","msg":"Attempting to save file","time":"2026-09-11T16:17:34.007Z"}'
      no-match:
        - '{"level":"info","msg":"Attempting to save file","time":"2026-09-11T16:17:34.007Z"}'

recipes:
  - id: recipe-store-address
    title: Store a member's changed address in the cluster
    purpose: repair
    steps:
      - do: If the advertised address of {member|the member} has changed, also store it in Raft and on the routers.
        command: zlog rules show recipe-move-member

  - id: recipe-move-only-member
    title: Give a cluster's only member a new address
    purpose: repair
    clustered: true
    summary: >-
      Change the advertised address and restart or, before 2.0.9, rebuild the cluster from a backup. Then correct the
      address that each router has saved.
    steps:
      - recipe: recipe-restart-at-address
        with: {node: '{node|the controller}'}
        versions: '>=2.0.9'
      - recipe: recipe-rebuild-at-address
        with: {node: '{node|the controller}'}
        versions: <2.0.9
      - recipe: recipe-correct-endpoints

  - id: recipe-restart-at-address
    title: Restart a cluster of one at a new address
    purpose: repair
    clustered: true
    steps:
      - do: Advertise a name that the routers can reach, and that is in the certificate's SANs.
        command: '@set-advertised-address'
        write: |
          ctrl:
            options:
              advertiseAddress: tls:<host>:<port>
        run-on: '{node|the controller}'
      - do: Restart the controller, which then stores that address in Raft.
        command: '@restart ziti-controller'
        run-on: '{node|the controller}'
        warning: clients cannot authenticate during the restart.
        impact: stop
        member: '{node}'
        unguarded: it is the only member
        expect: '`updated cluster member address` in its log within a minute.'
      - do: On 2.1.0-pre1 or 2.1.0-pre2, a restart does not store the address, so rebuild the cluster from a backup instead.
        command: zlog rules show recipe-rebuild-at-address
        with: {node: '{node}'}
        versions: '>=2.1'

  - id: recipe-rebuild-at-address
    title: Rebuild a cluster of one at a new address
    purpose: repair
    clustered: true
    steps:
      - recipe: recipe-copy-model
        with: {node: '{node|the controller}'}
      - do: Advertise a name that the routers can reach, and that is in the certificate's SANs.
        command: '@set-advertised-address'
        write: |
          ctrl:
            options:
              advertiseAddress: tls:<host>:<port>
        run-on: '{node|the controller}'
      - do: Rebuild the cluster from the backup, because a restart does not change the address stored in Raft.
        command: zlog rules show recipe-restore-alone
        with: {intended: 'yes'}
        warning: changes since the backup will be lost, and clients cannot authenticate until the restore is complete.

  - id: recipe-correct-endpoints
    title: Give the routers a controller's new address
    purpose: repair
    steps:
      - do: >-
          Put the new address in `ctrl.endpoint`, as `tls:HOST:PORT`. Move the saved endpoints file aside, because it
          overrides that, and restart the router. The file is `endpoints.yml` beside the configuration, unless
          `ctrl.endpointsFile` is set.
        command: '@restart-at-endpoint'
        run-on: each router's host
        warning: restarting drops the router's connections.

diagnoses:
  - id: advertised-address-unusable
    title: Routers cannot use the address that the controller advertises
    headline: '{controller|The controller} advertises {list.only}, which its routers cannot use'
    resolved-headline: '{controller|The controller} advertised {list.only}, which its routers could not use'
    program: any
    layer: control
    states-cause: true
    kind: fault
    severity: critical
    summary: >-
      {router} replaced its working controller endpoint with that address, and has failed to connect since.
    cause: >-
      A clustered controller sends every router the address stored in Raft, and routers save it. Without a control
      channel, a router carries no new circuits.
    resolved-summary: >-
      A clustered controller sends every router the address stored in Raft. Routers replaced their working endpoint with
      it, and were offline until they could connect again.
    remedy:
      - case: '{list.only.host} is the intended name'
        repair: >-
          Make it work from the routers: it must resolve, port {list.only.port} must be open, and the name must be in
          the controller's SANs. The routers retry within five minutes.
        if: {unknown: list.loopback}
      - case: otherwise
        repair: Give the controller another address, in Raft and on each router.
        command: zlog rules show recipe-move-only-member
        warning: clients cannot authenticate until the controller is back.
        if: {unknown: list.loopback}
      - recipe: recipe-restart-at-address
        with: {node: '{controller|the controller}'}
        if: {known: list.loopback}
        versions: '>=2.0.9'
      - recipe: recipe-rebuild-at-address
        with: {node: '{controller|the controller}'}
        versions: <2.0.9
        if: {known: list.loopback}
      - recipe: recipe-correct-endpoints
        if: {known: list.loopback}
      - confirm: Confirm that the routers have reconnected.
        command: ziti fabric list routers 'limit none'
        expect: true under Online for each.
      - prevent: Before you migrate or initialize a controller, test its advertised address from a router.
        for: resolved
    confirm:
      - command: '@cluster list'
        expect: '{list.only} in the ADDRESS column'
    alternatives:
      - cause: The controller stopped at the same moment.
        check: its log would show an exit, and the routers would reconnect after its restart.
    references: ["https://netfoundry.io/docs/openziti/reference/ha/bootstrapping/configuration"]
    evidence: [router-cannot-reach-controller, dial-router-disconnected, db-restore-restart]
    resolved-by:
      - {see: router-reached-controller, at: router}
      - {see: router-accepted, at: controller, where: {routerId: $list.routerId}}
    when:
      - name: the router fails to connect to the new address
        confidence: certain
        steps:
          - {see: only-address-received, at: router, as: list, bind: {ctrlId: controller}}
          - {see: router-endpoints-saved, at: router, within: {of: list, from: 0s, to: 2s}}
          - {see: router-cannot-reach-controller, at: router, where: {endpoint: $list.only}, within: {of: list, from: 0s, to: 30s}}
          # A migrated controller exits once, just after it has sent its address.
          - {see: router-cannot-reach-controller, at: router, where: {endpoint: $list.only}, within: {of: list, from: 2m, to: 24h}}
          - {absent: router-reached-controller, at: router, within: {of: list, from: 50ms, to: 2m}}
          - {absent: fact:stayed-down, not-at: [router], within: {of: list, from: 0s, to: 30s}}
      - name: a 2.x router, which keeps its channel until that breaks, dials a loopback address
        confidence: likely
        steps:
          - {see: only-address-received, at: router, as: list, where: {loopback: "!"}, bind: {ctrlId: controller}}
          - {see: router-reached-controller, at: router, where: {remote-address: "!"}, within: {of: list, from: -1m, to: 1s}}
          - {see: router-cannot-reach-controller, at: router, as: failed, where: {endpoint: $list.only}, after: list}
          - {see: router-cannot-reach-controller, at: router, where: {endpoint: $list.only}, within: {of: failed, from: 2m, to: 24h}}
          - {absent: router-reached-controller, at: router, within: {of: failed, from: 0s, to: 2m}}
        starts-at: failed
      - name: routers leave when they are sent a loopback address
        confidence: likely
        summary: A router disconnected as soon as {controller} had sent it that address, and has not returned.
        steps:
          - {see: only-address-sent, at: controller, as: list, where: {loopback: "!"}}
          - {see: dial-router-disconnected, at: controller, where: {routerId: $list.routerId}, within: {of: list, from: 0s, to: 2s}}
          - {absent: router-accepted, at: controller, where: {routerId: $list.routerId}, within: {of: list, from: 10ms, to: 2m}}
          - {absent: shutdown-begin, at: controller, within: {of: list, from: -2s, to: 2m}}
      - name: routers leave when they are sent the address after a migration
        confidence: likely
        summary: A router disconnected as soon as {controller} had sent it that address, and has not returned.
        steps:
          - {see: initializing-from-bolt-db, at: controller, as: import}
          - {see: only-address-sent, at: controller, as: list, within: {of: import, from: 0s, to: 1h}}
          - {see: dial-router-disconnected, at: controller, where: {routerId: $list.routerId}, within: {of: list, from: 0s, to: 2s}}
          - {absent: router-accepted, at: controller, where: {routerId: $list.routerId}, within: {of: list, from: 10ms, to: 2m}}
          - {absent: [shutdown-begin, fact:stayed-down], at: controller, within: {of: list, from: -2s, to: 2m}}
        starts-at: list
