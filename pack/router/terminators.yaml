# Failures to create or remove terminators.
version: 1

signatures:
  - id: host-router-has-no-controller
    title: 'Router cannot create a terminator: no controller available'
    resolved-headline: '{subject|The router} could not create terminators for {duration}: no controller available'
    category: circuits
    severity: error
    program: router
    operation: host a service
    texts:
      - no controller available, cannot create terminator # router/xgress_edge/hosted.go
      - error establishing terminator # router/xgress_edge/hosted.go, from 0.32.2
    capture: [terminatorId, routerId, service, serviceSessionToken, state, error]
    harmless-note: This is expected for a few seconds after the controller or router restarts.
    harmless:
      - {start: 1m}
    retried: {limit: 10m, success: [router-reached-controller]}
    meaning: >-
      The control channel was down or, with `channel too busy`, congested. A bind takes effect only when it reaches a
      controller, and is retried automatically.
    resolved-meaning: The control channel was down or congested, so binds did not reach a controller until it recovered.
    causes:
      - cause: The router has lost its control channel.
        check: >-
          look for control channel errors in the router's log, and review the Online column of `ziti edge list
          edge-routers`.
      - cause: Thousands of applications are rebinding concurrently after a restart.
        check: the router logs `rate limiter hit, waiting for a slot to open` at info level.
    steps:
      - repair: If the controller is not running, start it.
        command: '@start ziti-controller'
        run-on: the controller's host
        for: stopped
      - check: Check that the controller is reachable at the address under `ctrl:` in the router's configuration.
        command: '@test-port {.controller|the controller hostname} {.port}'
        expect: >-
          a successful connection. If it is refused or times out, restore the route or the firewall rule for that port.
        run-on: the router's host
        for: connect-fails
      - confirm: Confirm that the service is hosted.
        command: ziti edge list terminators 'limit none'
        expect: a row for the service on this router within 3 minutes.
    see-also: >-
      Dials fail with `service … has no terminators` until the router logs `{quote:terminator-up}` with the same
      `terminatorId`.

  - id: router-tunneler-may-not-host
    title: Controller rejected the router tunneler's terminator
    category: circuits
    severity: error
    program: router
    operation: host a service
    texts:
      - controller rejected create terminator, will retry on the next scan (in 2-3 minutes) # router/xgress_edge_tunnel/hosted.go, from 2.1.0-pre2
    capture: [routerId, terminatorId, service, result, errorCode, error]
    harmless-note: One occurrence is expected while policies are being created.
    retried: {subject: [service]}
    meaning: >-
      The router's built-in tunneler cannot host {service|the service} without a terminator. It retries every 2 to 3
      minutes.
    causes:
      - cause: >-
          A service edge router policy for the service, or an edge router policy for the router's identity, is
          missing.
      - id: invalid-service
        cause: The service is not among those that the router's identity may bind.
        if: {text: [invalid service]}
    steps:
      - check: Check whether one of the router's policies for the service is missing.
        command: ziti edge policy-advisor identities {routerId,node.routerId} {service} -q
        expect: 'OKAY and "Bind: Y". An error says which policy is missing.'
        for: no-service-policy or no-router-policy
      - case: the service is not allowed on this router
        repair: Create a service edge router policy.
        command: |-
          ziti edge create service-edge-router-policy {.policy} \
            --service-roles @{service} --edge-router-roles @{routerId,node.routerId}
        for: not invalid-service
        risky: true
      - case: the router's identity is not allowed on this router
        repair: Create an edge router policy.
        command: |-
          ziti edge create edge-router-policy {.policy} \
            --identity-roles @{routerId,node.routerId} --edge-router-roles @{routerId,node.routerId}
        for: not invalid-service
        risky: true
      - repair: If the router should host the service, recreate its Bind policy.
        command: '@create-service-policy {routerId,node.routerId}-{service}-bind Bind @{routerId,node.routerId} @{service}'
        for: invalid-service
        risky: true
      - confirm: Confirm that the service is hosted.
        command: ziti edge list service terminators {.service,serviceId|the service}
        expect: a terminator for this host within 3 minutes.
    see-also: >-
      The controller logs `responded with error` with the `routerId` and `terminatorId`. Before 2.1.0, the router
      logged nothing (openziti/ziti#4193).

  - id: terminator-id-conflict
    title: Terminator ID conflicts with an existing terminator
    category: circuits
    severity: error
    program: controller
    operation: host a service
    texts:
      - selected terminator address conflicts with a terminator for a different binding # controller/handler_edge_ctrl/common.go
      - selected terminator address conflicts with a terminator for a different service # controller/handler_edge_ctrl/common.go
      - selected terminator address conflicts with a terminator for a different router # controller/handler_edge_ctrl/common.go
      - selected terminator address conflicts with a terminator for a different identity # controller/handler_edge_ctrl/common.go
    capture: [routerId, terminatorId, serviceId, service, conflictingBinding, conflictingService, conflictingRouter, conflictingIdentity]
    meaning: >-
      The controller rejected a new terminator whose ID was already in use. Without a terminator, an application or
      router tunneler receives no dials.
    causes:
      - cause: The router was cloned from another router's host or volume, including its cached data model.
        check: the router in `conflictingRouter` is still running.
      - cause: A replacement router reuses the files of an old router that still exists in the controller.
        check: >-
          `ziti edge list edge-routers 'limit none'` shows that the router in `conflictingRouter` is no longer in use.
    steps:
      - check: Find the terminator's owner.
        command: ziti fabric list terminators 'id="{terminatorId}"'
        expect: the owner's name in the Router column.
      - case: the owner has been decommissioned
        repair: Delete the terminator.
        command: ziti fabric delete terminator {terminatorId}
        warning: if the owner is still running, clients will lose the service.
        risky: true
      - case: the owner is a different router and is still running
        repair: Stop the rejected router, which is a clone.
        command: '@stop ziti-router'
        run-on: the rejected router's host
        warning: stopping the router drops all of its connections.
      - case: the owner is a different router and is still running
        repair: >-
          Move its cached data model aside and start it. The file is `edge.db` in the configuration or, by default,
          the configuration path plus `.proto.gzip`.
        command: '@forget-data-model && @start ziti-router'
        run-on: the rejected router's host
        warning: >-
          do not do this while the controller is down; the router cannot serve clients until it downloads a new model.
      - repair: If a hosting application was rejected, restart it. A router retries automatically.
      - confirm: Confirm that the service is hosted.
        command: ziti edge list terminators 'limit none'
        expect: a row for the service on the rejected router within 3 minutes.
    see-also: '`responded with error` follows, with `selected id conflicts with terminator for different …`.'

  - id: terminator-request-for-foreign-one
    title: Controller rejected a router's change to a terminator
    category: circuits
    severity: warning
    program: controller
    operation: host a service
    texts:
      - terminator not found # controller/handler_edge_ctrl/common.go
      - not allowed to operate on terminators on other routers # controller/handler_edge_ctrl/common.go
      - incorrect binding # controller/handler_edge_ctrl/common.go
      - router attempted to remove terminators it does not own; rejected # controller/handler_ctrl/base.go, from 1.6.20
      - router attempted to remove a terminator it does not own; rejected # controller/handler_ctrl/remove_terminator.go, from 1.6.20
      - router attempted to update a terminator it does not own; rejected # controller/handler_ctrl/update_terminator.go, from 1.6.20
    capture: [operation, terminatorId, terminator, sourceRouter, terminatorRouter, terminatorRouterId, routerId, rejected, sessionId, error]
    harmless-note: '`terminator not found` is expected when a hosting application disconnects.'
    harmless:
      - {when: {text: terminator not found}}
    retried: {}
    meaning: >-
      The controller rejected an update or deletion because the terminator does not exist, belongs to another router or
      has a different binding.
    causes:
      - id: terminator-not-found
        cause: The terminator had already been deleted during concurrent cleanup.
        if: {text: [terminator not found]}
      - cause: The router has a copy of another router's state or is misbehaving.
        check: note which `routerId` appears and how often.
        if: {not-text: [terminator not found, incorrect binding]}
    steps:
      - repair: Take no action; the terminator has already been deleted.
        for: terminator-not-found
      - check: Identify the router and check whether its files were copied to or from another host.
        command: ziti fabric list routers 'id="{routerId,sourceRouter|the router ID}"'
        expect: >-
          its name. If its files were copied, see `zlog rules show terminator-id-conflict`. Otherwise, report the
          message as a bug.
        for: not terminator-not-found
      - confirm: After five minutes, confirm that the controller has not logged this error again.

  - id: terminator-removal-failing
    title: Router cannot remove stale terminators
    category: circuits
    severity: warning
    program: router
    operation: host a service
    texts:
      - remove terminator failed # router/xgress_edge/hosted.go, from 0.33.0
      - failure removing terminators (%s) # router/xgress_edge/hosted.go
      - unable to queue remove terminators operation # router/xgress_edge/hosted.go, from 0.33.0
      - failed to send RemoveTerminatorsRequest message # router/xgress_router/request.go
      - failed to remove terminator # router/xgress_edge/fabric.go, until 2.0.0-pre3
      - no controller available, unable to remove terminator # router/xgress_edge/fabric.go, until 2.0.0-pre3
      - failed to remove terminator after edge session was removed # router/xgress_edge_tunnel/fabric.go, until 1.8.0-pre5
      - error while removing tunnel terminator # router/xgress_edge_tunnel/fabric.go, until 1.8.0-pre5
      - failed to send remove terminators v2 request # router/xgress_edge/hosted.go, from 2.0.7
    capture: [terminatorId, ctrlId, error]
    harmless-note: This is expected for a few minutes after many hosting applications restart.
    harmless:
      - {stop: 30s}
    retried: {limit: 10m}
    meaning: >-
      The request to delete the terminator of a service that was no longer hosted failed. As long as a dead terminator
      exists, dials can be routed to it.
    causes:
      - cause: The router is not connected to a controller.
        confirmed-by: [no controller available]
      - cause: The controller is overloaded, or the cluster has no leader.
        check: look for leader elections in the controller's log.
        confirmed-by: [too many, busy]
      - {id: rate-limited, if: {text: [too many, busy]}}
    steps:
      - check: Check the controller's load, and whether many hosting applications are restarting.
        command: '@show-load'
        expect: a load below the number of CPU cores. The router retries, so the errors end when the load drops.
        run-on: the controller's host
        for: rate-limited
      - check: Check that the controller is running.
        command: '@status ziti-controller'
        expect: it is running.
        run-on: the controller's host
        for: [not rate-limited, stopped]
      - check: Check that the HA cluster has a leader, if you run one.
        command: '@cluster list'
        expect: one leader. Otherwise, run zlog on the logs of all controllers.
        run-on: any controller's host
      - repair: If a controller is stopped, start it.
        command: '@start ziti-controller'
        run-on: the controller's host
        for: not rate-limited
      - confirm: Confirm that no stale terminators remain.
        command: ziti fabric validate terminators
        expect: >-
          no state that begins with Invalid. The router does not retry every removal, so delete a leftover with `ziti
          edge delete terminator ID`.
    see-also: >-
      Dials fail with `host for terminator address … not found`. The router retries after `remove terminator failed`
      or `unable to queue`. Otherwise, delete what remains with `ziti fabric validate terminators --fix-invalid`.

  - id: host-silent-after-registration
    title: Router closed a terminator after its post-create inspect timed out
    category: circuits
    severity: error
    program: router
    operation: host a service
    texts:
      - 'post-create inspect: timed out waiting for response, closing terminator' # router/xgress_edge/hosted.go, from 2.0.0-pre4
    capture: [terminatorId, connId]
    meaning: >-
      The router got no valid reply from the hosting application's SDK for 10 minutes. Without the terminator, the
      application receives no dials through this router.
    causes:
      - cause: The hosting application is hung.
        check: read its log.
    steps:
      - case: the application uses a Go SDK before 1.5.4
        repair: Upgrade the router to the latest 2.0 patch release, or rebuild the hosting application with Go SDK 1.5.4 or later.
        upgrades: router
        warning: upgrading restarts the process and drops its connections.
        versions: <2.0.1
      - case: otherwise
        repair: Restart the hosting application so that it binds again.
        warning: restarting drops the application's connections.
      - confirm: Confirm that the service keeps its terminator for 15 minutes.
        command: ziti edge list terminators 'limit none'
        expect: a row for the service on this router.
    see-also: >-
      At info level, `post-create inspect: sent inspect request` precedes `updated state` with reason `post-create
      inspect timed out`. Dials then fail with `service … has no terminators`. Fixed in 2.0.1 and 2.1.0
      (openziti/ziti#4011, #4031).

  - id: host-lost-bind-access
    title: Hosting identity lost bind access to a service
    resolved-headline: Hosting identity lost bind access to {services|a service}
    category: circuits
    severity: warning
    program: router
    operation: host a service
    texts:
      - bind access lost while terminator setup, closing # router/xgress_edge/listener.go, from 2.0.0-pre1
      - {text: 'bind access to service lost, closing terminator', level: info} # router/xgress_edge/listener.go, from 2.0.1
      - {text: 'bind access lost on posture update, closing terminator', level: info} # router/state/manager.go, from 2.0.1
    capture: [serviceId, serviceName, terminatorId, identityId, connId, error]
    harmless-note: This is expected if an administrator just revoked the access.
    meaning: The router closed the terminator and, in 2.0.1 and later, its active circuits.
    resolved-meaning: The router closed the terminator, so the identity stopped receiving dials through it.
    causes:
      - cause: The Bind policy was changed or deleted.
        check: run `ziti edge policy-advisor identities` with the hosting identity and the logged service.
      - cause: The identity no longer passes one of the policy's posture checks.
        confirmed-by: [on posture update, posture check]
        after: [write-posture-check, write-service-policy, dial-check-changed]
    steps:
      - check: Check the hosting identity's access.
        command: ziti edge policy-advisor identities {identityId} {serviceId} -q
        expect: 'OKAY and "Bind: Y".'
        for: no-service-policy
      - case: Bind is N and access was removed by mistake
        repair: Recreate the Bind policy.
        command: '@create-service-policy {identityId}-{serviceId}-bind Bind @{identityId} @{serviceId}'
        risky: true
      - case: Bind is Y
        check: Look up the policy's posture checks, and bring the hosting device into compliance.
        command: ziti edge list posture-checks 'true limit none'
        expect: each check's requirement, such as a process or an operating system version.
      - confirm: Confirm that the service is hosted.
        command: ziti edge list terminators 'limit none'
        expect: a row for the service on this router within 3 minutes.
    see-also: The hosting application's listener closes with `bind access lost`.

  - id: host-token-refused
    title: 'Router rejected a bind: invalid session'
    category: circuits
    severity: error
    program: router
    operation: host a service
    texts:
      - unable to verify service session token # router/xgress_edge/listener.go, from 1.7.0
      - rejecting bind, invalid session type. expected %s, got %s # router/xgress_edge/listener.go, from 1.7.0
      - could not find api session for channel, unable to process bind message # router/xgress_edge/hosted.go, from 0.32.0-alpha-1
    capture: [connId, routerId, error]
    harmless-note: >-
      One occurrence per hosting application is expected after an upgrade. At warning level, the request was an unbind,
      a bind update or a health report.
    retried: {}
    meaning: >-
      The router could not validate the hosting application's session, so it did not create or change the terminator.
    causes:
      - cause: The token has expired or belongs to an earlier API session.
        confirmed-by: [token is expired, does not match service session]
        if: {not-text: [invalid session type, could not find api session]}
      - cause: The application still holds a session from before the controller was upgraded to 2.0.
        check: restarting the application fixes it.
        if: {not-text: [invalid session type, could not find api session]}
      - cause: The application sent a valid service session token that is not of type Bind.
        if: {text: [invalid session type]}
      - id: channel-without-session
        cause: The router had no API session on record for the application's connection.
        if: {text: [could not find api session]}
    steps:
      - repair: Restart the hosting application.
        run-on: the hosting tunneler's host
        warning: restarting drops the application's connections.
      - confirm: Confirm that the service is hosted.
        command: ziti edge list terminators 'limit none'
        expect: a row for the service on this router within 3 minutes.
      - prevent: If the error recurs, upgrade the application.
        run-on: the hosting tunneler's host
        for: not channel-without-session
      - prevent: If the error recurs on a router older than 1.6.2, upgrade the router.
        upgrades: router
        warning: upgrading restarts the router, which drops its connections.
        for: channel-without-session
    see-also: The hosting application's bind fails with the same error.

  - id: old-host-could-not-register
    title: Router failed to create a legacy terminator
    category: circuits
    severity: error
    program: router
    operation: host a service
    texts:
      - edge channel closed while setting up terminator. cleaning up terminator now # router/xgress_edge/listener.go, until 1.8.0-pre5
      - error creating terminator # router/xgress_edge/listener.go, until 1.8.0-pre5
    capture: [connId, token, terminatorId, routerId, error]
    harmless-note: '`edge channel closed` only means that the hosting application disconnected.'
    harmless:
      - {when: {msg: edge channel closed while setting up terminator}}
    retried: {}
    meaning: The bind did not complete. Routers on 1.x use this legacy method only with very old controllers.
    causes:
      - cause: The controller rejected the request.
        check: the controller logs `responded with error` for operation `create.terminator`.
        if: {not-text: [edge channel closed while]}
      - cause: The hosting application disconnected, so the router removed the new terminator.
        if: {text: [edge channel closed while]}
    steps:
      - repair: Diagnose the controller's log, which has the reason, and follow that answer.
        command: '@log-recent ziti-controller 1h | zlog'
        run-on: the controller's host
        for: error-unknown
      - confirm: Confirm that the service is hosted.
        command: ziti edge list terminators 'limit none'
        expect: a row for the service on this router within 3 minutes.
      - prevent: Upgrade the controller to match the routers' version.
        upgrades: controller
        run-on: the controller's host
        warning: >-
          back up the database first with `ziti agent controller snapshot-db <file>`. Clients cannot authenticate or
          dial while the controller restarts.

  - id: old-router-tunneler-trouble
    title: Router tunneler failed to authenticate or host a service
    category: circuits
    severity: error
    program: router
    operation: run a router's tunneler
    texts:
      - stopping attempts to establish terminator, service not hostable # router/xgress_edge_tunnel/fabric.go, until 1.8.0-pre5
      - timeout waiting for response to create terminator request for terminator %s on service %s # router/xgress_edge_tunnel/fabric.go, until 1.8.0-pre5
      - {text: failed to authenticate, file: router/xgress_edge_tunnel/fabric.go, level: error} # until 1.8.0-pre5
      - failed to send service list request to controller # router/xgress_edge_tunnel/fabric.go, until 1.8.0-pre5
    capture: [service, routerId, terminatorId, ctrlId, error]
    harmless-note: This is expected while the controller restarts.
    harmless:
      - {stop: 30s}
    retried: {limit: 10m, success: [router-reached-controller]}
    meaning: The 1.x built-in tunneler's request to the controller failed, so its services may be unavailable.
    causes:
      - cause: Tunneling is not enabled for the router, or its identity was deleted.
        confirmed-by: [tunneling not enabled]
      - cause: No policy allows the service to use this router.
        check: >-
          the controller logs `operation failed` with `tunnel.create.terminator` and `invalid edge router for
          session`.
      - cause: The controller did not respond.
        check: review the controller's load and the router's control channel.
        confirmed-by: [timeout waiting for response]
      - {id: stopping-attempts, if: {text: [stopping attempts]}}
      - {id: no-response, if: {text: [timeout waiting for response]}}
      - {id: not-a-tunneler, if: {text: [tunneling not enabled]}}
    steps:
      - repair: 'If the router should run a tunneler, enable it. Otherwise, remove its `binding: tunnel` listener.'
        command: ziti edge update edge-router {routerId,node.routerId|the router ID} --tunneler-enabled=true
        warning: this gives the router an identity, which gains the access of every policy for `#all`.
        for: not-a-tunneler
      - repair: Diagnose the controller's log for a rejected request, which the router may see only as a timeout.
        command: '@log-recent ziti-controller 1h | zlog'
        run-on: the controller's host
        for: [not not-a-tunneler, any]
      - repair: If the router should still host the service, restart it. It stops retrying after 15 minutes of failures.
        command: '@restart ziti-router'
        run-on: the router's host
        warning: restarting drops all connections through this router.
        for: stopping-attempts
      - confirm: Confirm the fix by connecting to {service|a service that this router hosts or intercepts}.

  - id: terminator-change-not-stored
    title: Router could not update a terminator's cost or health
    category: circuits
    severity: warning
    program: router
    operation: host a service
    texts:
      - terminator update failed # router/xgress_edge/listener.go
      - failed to update bind, no listener found # router/xgress_edge/listener.go
      - no controller available, cannot update terminator # router/xgress_edge/listener.go
      - no controller available, cannot forward health event # router/xgress_edge/listener.go
      - send of health event failed # router/xgress_edge/listener.go
      - health event send failed # router/xgress_edge_tunnel/fabric.go
    capture: [terminator, precedence, cost, checkPassed, routerId, error]
    harmless-note: >-
      `failed to update bind, no listener found` is harmless when `func` ends in `processHealthEvent`: routers
      log it for every health report, and only the controller's health counters are affected. From
      `processUpdateBind`, it is harmless only while the application is disconnecting.
    harmless:
      - {when: {msg: 'failed to update bind, no listener found', func: processHealthEvent}}
    retried: {}
    meaning: >-
      A cost, precedence or health update from a hosting application was not sent, or the controller did not confirm
      it. Dials may still use the previous values.
    causes:
      - cause: The control channel is down or slow.
        if: {not-text: [no listener found]}
        confirmed-by: [no controller available]
      - cause: The hosting application is disconnecting.
        check: the router logs `terminator removed from router set` nearby at info level.
    steps:
      - check: Check the current cost and precedence of the service's terminators.
        command: ziti edge list service terminators {.service}
        expect: the values that the application last set. A healthy host should not have the precedence `failed`.
      - repair: >-
          If they are stale, restore the router's control channel. The application's next update then corrects them.
        command: zlog rules show recipe-reach-controller
      - confirm: List the terminators again, and confirm that their cost and precedence are current.
