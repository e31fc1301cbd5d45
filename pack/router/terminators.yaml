version: 1

signatures:
  - id: host-router-has-no-controller
    title: 'Hosts cannot register: the router has no controller'
    category: circuits
    severity: error
    program: router
    attempt: host a service
    texts:
      - no controller available, cannot create terminator # router/xgress_edge/hosted.go
      - error establishing terminator # router/xgress_edge/hosted.go, from 0.32.2
    capture: [terminatorId, routerId, service, serviceSessionToken, state, error]
    normal: For seconds after a restart of controller or router.
    harmless:
      - {start: 1m}
      - {then: [router-reached-controller], within: 10m}
      - {lasts: 2m}
    meaning: >-
      A client (or the router's own tunneler) wants to host a service, and the router cannot register it: no controller
      connection, or one that is too busy. It tries again by itself. The second text also has `channel too busy`.
    causes:
      - cause: the router has lost the controller
        check: router's lines about the ctrl channel; ziti edge list edge-routers (column Online)
      - cause: thousands of hosts register at once after a restart
        check: '`rate limiter hit, waiting for a slot to open` at info'
    steps:
      - do: See whether the controller runs, and start it if not. Hosts then register by themselves.
        command: systemctl status ziti-controller
        machine: the controller's machine
      - do: If it runs, see whether the router can reach it. The address is under `ctrl:` in the router's configuration.
        command: nc -vz {.controller|the host of the controller} {.port}
        machine: the router's machine
    beside: >-
      Until it succeeds, clients get `service … has no terminators`. Success is: `terminator established` at info with the
      same terminatorId.

  - id: router-tunneler-may-not-host
    title: The router may not host the service
    category: circuits
    severity: error
    program: router
    attempt: host a service
    texts:
      - controller rejected create terminator, will retry on the next scan (in 2-3 minutes) # router/xgress_edge_tunnel/hosted.go, from 2.1.0-pre2
    capture: [routerId, terminatorId, service, result, errorCode, error]
    normal: Once, while policies are just being created.
    harmless:
      - {lasts: 5m, same: [service]}
    meaning: >-
      The router's own tunneler wants to host a service and the controller refuses; `error` has the reason. It tries again
      every 2 to 3 minutes.
    causes:
      - cause: >-
          the service may not use this router: no service edge router policy, or no edge router policy for the router's
          identity
        check: '`error` names the missing policy'
      - cause: the Bind policy was taken away
        check: '`error` is `invalid service`'
    steps:
      - do: 'Read `error`: it names the missing policy.'
      - do: If the service may not use this router, allow it.
        command: ziti edge create service-edge-router-policy {.policy} --service-roles @{service} --edge-router-roles @{.router}
        machine: where you are logged in
      - do: If the router's own identity may not use the router, allow that.
        command: ziti edge create edge-router-policy {.policy} --identity-roles @{.router} --edge-router-roles @{.router}
        machine: where you are logged in
      - do: If `error` is `invalid service`, give the router its Bind policy back, if it should host the service.
        command: ziti edge create service-policy {.policy} Bind --service-roles @{service} --identity-roles @{.router}
        machine: where you are logged in
      - do: 'Wait 3 minutes: the router tries again by itself.'
    beside: >-
      Controller: `responded with error` with routerId and terminatorId. Before 2.1.0 the router wrote nothing at all here.
      Known defect: openziti/ziti#4193, fixed in 2.1.0

  - id: terminator-id-conflict
    title: Two hosts register under the same id
    category: circuits
    severity: error
    program: controller
    attempt: host a service
    texts:
      - selected terminator address conflicts with a terminator for a different binding # controller/handler_edge_ctrl/common.go
      - selected terminator address conflicts with a terminator for a different service # controller/handler_edge_ctrl/common.go
      - selected terminator address conflicts with a terminator for a different router # controller/handler_edge_ctrl/common.go
      - selected terminator address conflicts with a terminator for a different identity # controller/handler_edge_ctrl/common.go
    capture: [routerId, terminatorId, serviceId, service, conflictingBinding, conflictingService, conflictingRouter, conflictingIdentity]
    meaning: >-
      A host, or a router's own tunneler, wants to register with an id that belongs to another terminator. It is refused
      and does not host.
    causes:
      - cause: a router was set up from a copy of another one's files (cloned machine or volume), with its cached data model
        check: conflictingRouter names the other router; see whether it runs
      - cause: a router was replaced by a new one on the same files and the old one still stands in the controller
        check: 'ziti edge list edge-routers: see whether the router in conflictingRouter is one that nobody runs any more'
    steps:
      - do: Find out whose id it is (column Router).
        command: ziti fabric list terminators 'id="{terminatorId}"'
      - do: If that router runs and hosts the service, the refused one is a copy. Stop the refused one.
        command: sudo systemctl stop ziti-router
        machine: the refused router's machine
        danger: This cuts the connections that run over the router.
      - do: >-
          Move the copy's saved policies aside, and start it: it fetches them again. The file is `db` under `edge:` in its
          configuration, or else the configuration's path followed by .proto.gzip.
        command: sudo mv /var/lib/ziti-router/config.yml.proto.gzip /var/tmp/ && sudo systemctl start ziti-router
        machine: the refused router's machine
        danger: >-
          Until it has reached the controller, the router has no policies and serves nobody. Do this while the controller
          runs.
      - do: Only if the owner is a router that is gone forever, delete the terminator.
        command: ziti fabric delete terminator {terminatorId}
        machine: where you are logged in
        danger: If the owner still runs, clients lose this service.
      - do: 'Then wait: the refused router tries again within minutes. A refused client has to be restarted.'
    beside: Followed by `responded with error` with `selected id conflicts with terminator for different …`.

  - id: terminator-request-for-foreign-one
    title: A router tried to change a terminator that is not its own
    category: circuits
    severity: warning
    program: controller
    attempt: host a service
    texts:
      - terminator not found # controller/handler_edge_ctrl/common.go
      - not allowed to operate on terminators on other routers # controller/handler_edge_ctrl/common.go
      - incorrect binding # controller/handler_edge_ctrl/common.go
      - router attempted to remove terminators it does not own; rejected # controller/handler_ctrl/base.go, from 1.6.20
      - router attempted to remove a terminator it does not own; rejected # controller/handler_ctrl/remove_terminator.go, from 1.6.20
      - router attempted to update a terminator it does not own; rejected # controller/handler_ctrl/update_terminator.go, from 1.6.20
    capture: [operation, terminatorId, terminator, sourceRouter, terminatorRouter, terminatorRouterId, routerId, rejected, sessionId, error]
    normal: '`terminator not found`, when a host goes away.'
    harmless:
      - {when: {text: terminator not found}}
      - {lasts: 5m}
    meaning: A router asked to change or delete a terminator that does not exist or is another router's; the controller refused.
    causes:
      - cause: '`terminator not found`: it was deleted already, both sides were cleaning up'
      - cause: '`does not own`, `other routers`: a router with a copy of another one''s state, or a router that misbehaves'
        check: which routerId, and how often
    steps:
      - do: 'For `terminator not found` do nothing: it was deleted already.'
      - do: >-
          For the others, find out which router that is, and whether a second machine runs with its files: no other router
          should change its terminators.
        command: ziti fabric list routers 'id="{.routerid}"'

  - id: terminator-removal-failing
    title: Terminators of hosts that have gone are not removed
    category: circuits
    severity: warning
    program: router
    attempt: host a service
    texts:
      - remove terminator failed # router/xgress_edge/hosted.go, from 0.33.0
      - failure removing terminators (%s) # router/xgress_edge/hosted.go
      - unable to queue remove terminators operation # router/xgress_edge/hosted.go, from 0.33.0
      - failed to send RemoveTerminatorsRequest message # router/xgress_router/request.go
      - failed to remove terminator # router/xgress_edge/fabric.go, until 2.0.0-pre3
      - no controller available, unable to remove terminator # router/xgress_edge/fabric.go, until 2.0.0-pre3
    capture: [terminatorId, ctrlId, error]
    normal: For minutes after many hosts restart.
    harmless:
      - {lasts: 10m}
      - {stop: 30s}
    meaning: >-
      A host has gone and the router cannot tell the controller to remove its terminator; it keeps trying. Until then
      clients are sent to a host that does not exist.
    causes:
      - cause: no controller connection
        check: '`error` is `no controller available`'
      - cause: the controller is overloaded, or the cluster has no leader
        check: '`error` has `too many` or `busy`; controller''s lines about elections'
    steps:
      - do: See whether the controller runs and answers.
        command: systemctl status ziti-controller
        machine: the controller's machine
      - do: In a cluster, see whether there is a leader.
        command: ziti agent cluster list
        machine: a controller's machine
      - do: Start the controller again, or restore the leader. The router goes on trying by itself.
    beside: Clients' dials end with `host for terminator address … not found`.

  - id: host-silent-after-registration
    title: The router dropped a host that gave no answer
    category: circuits
    severity: error
    program: router
    attempt: host a service
    texts:
      - 'post-create inspect: timed out waiting for response, closing terminator' # router/xgress_edge/hosted.go, from 2.0.0-pre4
    capture: [terminatorId, connId]
    meaning: >-
      The router asked a hosting program whether it still hosts, got no answer in 10 minutes, and removes its terminator.
      The program thinks that it still hosts; nobody reaches it.
    causes:
      - cause: the host is built on a Go SDK from 1.1.0 to 1.5.3, whose answer carries a wrong type
        check: the same minute, some 10 to 12 minutes after each (re)start, for all hosts of that kind
      - cause: the host hangs
        check: its log
    steps:
      - do: Restart the hosting program. This helps for 10 minutes.
        machine: the host's machine
        danger: Its open connections end.
      - do: Upgrade the router to 2.0.1 or later.
        machine: the router's machine
        danger: The upgrade restarts the router and cuts the connections that run over it.
        versions: '>=2.0.0 <2.0.1'
      - do: Or upgrade the hosting program, if it is built on a Go SDK from 1.1.0 to 1.5.3.
        machine: the host's machine
        danger: Its open connections end.
    beside: >-
      Info lines: `post-create inspect: sent inspect request`, then `updated state` with reason `post-create inspect timed
      out`. Later the dials fail with `service … has no terminators`. Known defect: openziti/ziti#4011 and #4031: fixed in
      2.1.0 and 2.0.1

  - id: host-lost-bind-access
    title: A host may no longer offer the service
    category: circuits
    severity: warning
    program: router
    attempt: host a service
    texts:
      - bind access lost while terminator setup, closing # router/xgress_edge/listener.go, from 2.0.0-pre1
      - {text: 'bind access to service lost, closing terminator', level: info} # router/xgress_edge/listener.go, from 2.0.1
      - {text: 'bind access lost on posture update, closing terminator', level: info} # router/state/manager.go, from 2.0.1
    capture: [serviceId, serviceName, terminatorId, identityId, connId, error]
    normal: If somebody just removed the access.
    meaning: >-
      A host may no longer host the service; the router removed it and, from 2.0.1, cut the connections that ran over it.
    causes:
      - cause: its Bind policy was changed or removed
        check: ziti edge policy-advisor identities HOST SERVICE -q
      - cause: a posture check of the policy is no longer met
        check: '`error` names the check'
    steps:
      - do: 'See whether the host may host the service: Bind must be Y.'
        command: ziti edge policy-advisor identities {identityId} {serviceId} -q
      - do: If it is N and that was a mistake, give it the policy again.
        command: ziti edge create service-policy {.policy} Bind --service-roles @{serviceId} --identity-roles @{identityId}
        machine: where you are logged in
      - do: If `error` names a posture check, let the host fulfil it.
        command: ziti edge list posture-checks
    beside: 'Host: its listener closes with `bind access lost`.'

  - id: host-token-refused
    title: The host's session for the service is outdated
    category: circuits
    severity: error
    program: router
    attempt: host a service
    texts:
      - unable to verify service session token # router/xgress_edge/listener.go, from 1.7.0
      - rejecting bind, invalid session type. expected %s, got %s # router/xgress_edge/listener.go, from 1.7.0
      - could not find api session for channel, unable to process bind message # router/xgress_edge/hosted.go, from 0.32.0-alpha-1
    capture: [connId, routerId, error]
    normal: Once for each host after an upgrade.
    harmless:
      - {lasts: 5m}
    meaning: A client wants to host a service and the router cannot accept its token for it.
    causes:
      - cause: the token expired, or belongs to an older login
        check: '`error`'
      - cause: the host has a session from before the controller's upgrade to 2.0
        check: 'restart the host: it works'
    steps:
      - do: Restart the hosting program.
        machine: the host's machine
        danger: Its open connections end.
      - do: If it comes back, upgrade that program.
        machine: the host's machine
        danger: Its open connections end.
    beside: 'Host: bind refused with the same text.'

  - id: old-host-could-not-register
    title: A host could not register its service
    category: circuits
    severity: error
    program: router
    attempt: host a service
    texts:
      - edge channel closed while setting up terminator. cleaning up terminator now # router/xgress_edge/listener.go, until 1.8.0-pre5
      - error creating terminator # router/xgress_edge/listener.go, until 1.8.0-pre5
    capture: [connId, token, terminatorId, routerId, error]
    normal: '`edge channel closed…`: the host has left.'
    harmless:
      - {when: {msg: edge channel closed while setting up terminator}}
      - {lasts: 5m}
    meaning: >-
      A host could not register its service and was told the reason in `error`. 1.x routers register this way only with very
      old controllers, which lack the newer way.
    causes:
      - cause: the text in `error` is the controller's reason
        check: 'controller: `responded with error` with operation create.terminator'
    steps:
      - do: 'Read the reason in `error`: it is the controller''s. Act on that one.'
      - do: Upgrade the controller to the routers' release.
        machine: the controller's machine
        danger: >-
          Nobody can log in or open a connection while the controller restarts. Save its data first: ziti agent controller
          snapshot-db FILE

  - id: old-router-tunneler-trouble
    title: The router's own tunneler cannot log in or host
    category: circuits
    severity: error
    program: router
    attempt: run a router's tunneler
    texts:
      - stopping attempts to establish terminator, service not hostable # router/xgress_edge_tunnel/fabric.go, until 1.8.0-pre5
      - timeout waiting for response to create terminator request for terminator %s on service %s # router/xgress_edge_tunnel/fabric.go, until 1.8.0-pre5
      - {text: failed to authenticate, file: router/xgress_edge_tunnel/fabric.go, level: error} # until 1.8.0-pre5
      - failed to remove terminator after edge session was removed # router/xgress_edge_tunnel/fabric.go, until 1.8.0-pre5
      - error while removing tunnel terminator # router/xgress_edge_tunnel/fabric.go, until 1.8.0-pre5
      - failed to send service list request to controller # router/xgress_edge_tunnel/fabric.go, until 1.8.0-pre5
    capture: [service, routerId, terminatorId, ctrlId, error]
    normal: While the controller restarts.
    harmless:
      - {then: [router-reached-controller], within: 10m}
      - {lasts: 5m}
      - {stop: 30s}
    meaning: The router's own tunneler (the kind of 1.x) could not log in, or could not register a hosted service.
    causes:
      - cause: the router may not be a tunneler, or its identity is gone
        check: '`error`: `tunneling not enabled`'
      - cause: policies do not let the service use this router
        check: 'controller: `operation failed` with tunnel.create.terminator and `invalid edge router for session`'
      - cause: no answer of the controller
        check: controller's load; router's ctrl channel
    steps:
      - do: Read the controller's reason in `error`, and act on that one. The router goes on trying, with growing pauses.
      - do: >-
          After `stopping attempts` the router has given up, usually after 15 minutes without success. Restart it once the
          reason is fixed.
        command: sudo systemctl restart ziti-router
        machine: the router's machine
        danger: This cuts the connections that run over the router.

  - id: terminator-change-not-stored
    title: A host's new cost or state was not saved
    category: circuits
    severity: warning
    program: router
    attempt: host a service
    texts:
      - terminator update failed # router/xgress_edge/listener.go
      - failed to update bind, no listener found # router/xgress_edge/listener.go
      - no controller available, cannot update terminator # router/xgress_edge/listener.go
      - no controller available, cannot forward health event # router/xgress_edge/listener.go
      - send of health event failed # router/xgress_edge/listener.go
      - health event send failed # router/xgress_edge_tunnel/fabric.go
    capture: [terminator, precedence, cost, checkPassed, routerId, error]
    normal: >-
      `failed to update bind, no listener found`, if the record's `func` ends in processHealthEvent: always. Up to
      2.1.0-pre2 it comes with each health report of a client that hosts, because the router looks for the wrong key; only
      the controller's health counters miss the report. If `func` ends in processUpdateBind, a new cost or state was lost:
      harmless only while the host leaves.
    harmless:
      - {when: {msg: 'failed to update bind, no listener found', func: processHealthEvent}}
      - {lasts: 5m}
    meaning: >-
      A host reported a new cost, precedence or health state, and it did not reach the controller. Dials still use the old
      values.
    causes:
      - cause: no controller connection, or it is too slow
        check: '`error`, or `no controller available`'
      - cause: the host is just going away
        check: '`terminator removed from router set` (info) next to it'
    steps:
      - do: See which cost and precedence the service has now.
        command: ziti edge list service terminators {.service}
      - do: If they are old, start the controller again. The host's next change updates them.
        command: systemctl status ziti-controller
        machine: the controller's machine
    beside: ziti edge list service terminators NAME shows the present cost and precedence.
