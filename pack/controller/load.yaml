# Rate limits and timeouts on an overloaded controller.
version: 1

signatures:
  - id: raft-enqueue-timeout
    title: Raft leader timed out enqueuing a write
    resolved-headline: Raft leader could not keep up with writes
    category: load
    severity: error
    when:
      - {error: timed out enqueuing operation}
      - {cause: timed out enqueuing operation}
      - {msg: timed out enqueuing operation}
    meaning: >-
      Earlier writes are committing too slowly, so the leader's queue is full. In 2.x, and in 1.6 from 1.6.15, clients
      see `Too many requests to alter state`.
    resolved-meaning: Earlier writes committed too slowly, so the leader's queue filled and new writes timed out.
    causes:
      - The leader's disk is slow to fsync, in which case disk latency is high while the CPU is idle.
      - Slow followers or high network latency are delaying the quorum.
      - A bulk import or mass terminator creation after an outage is flooding the leader.
    steps:
      - recipe: recipe-relieve-writes
      - confirm: Confirm that the write that failed now succeeds under the usual load.
    samples:
      match:
        - '{"error":"timed out enqueuing operation","level":"error","msg":"could not create identity","time":"2026-11-22T19:43:15.356Z"}'
        - '{"cause":"timed out enqueuing operation","error":"Too many requests to alter state have been issued. Please slow your request rate or try again later.","level":"error","msg":"unable to execute command","time":"2026-11-22T19:43:15.356Z"}'
        - '{"level":"error","msg":"could not create identity: timed out enqueuing operation","time":"2026-11-22T19:43:15.356Z"}'
      no-match:
        - '{"error":"timed out","file":"github.com/openziti/ziti/controller/model/controller_manager.go:379","func":"github.com/openziti/ziti/controller/model.(*ControllerManager).UpdateSelfOnNewLeader","level":"error","msg":"could not update self","time":"2026-11-22T19:43:15.356Z"}'

  - id: index-wait-timeout
    title: Cluster member timed out waiting to apply a change
    category: load
    severity: warning
    when:
      - {error: {is: timed out}, level: [warning, error, fatal, panic]}
    unless:
      - {func: /router/}
    meaning: >-
      The leader committed the change, but this member had not applied it within 5 seconds, so the client received
      `timed out`. The change is not lost.
    causes:
      - This member has a slow or full disk or too little CPU, in which case no other member logs the error.
      - This member is loading a snapshot, in which case snapshot messages appear nearby.
      - This member stalled, in which case its log has a gap just before.
    remedy: Check this member's disk and CPU. Before retrying a create request, check whether it succeeded.
    samples:
      match:
        - '{"error":"timed out","file":"github.com/openziti/ziti/controller/model/controller_manager.go:379","func":"github.com/openziti/ziti/controller/model.(*ControllerManager).UpdateSelfOnNewLeader","level":"error","msg":"could not update self","time":"2026-11-22T19:43:15.356Z"}'
      no-match:
        - '{"error":"timed out enqueuing operation","level":"error","msg":"could not create identity","time":"2026-11-22T19:43:15.356Z"}'
        - '{"error":"timed out","file":"github.com/openziti/ziti/router/xgress_edge/hosted.go:369","func":"github.com/openziti/ziti/router/xgress_edge.(*hostedServiceRegistry).establishTerminator","level":"error","msg":"error establishing terminator","time":"2026-11-22T19:43:15.356Z"}'

  - id: rest-timeout
    title: Controller API request timed out with 503
    resolved-headline: Controller API requests timed out with 503
    category: load
    severity: error
    program: controller
    operation: call the controller's API
    when:
      - {msg: 'timeout for request hit, returning Service Unavailable 503'}
    texts:
      - The requested operation took too much time to reply # controller/apierror/messages.go; also logged by clients
    capture: [url, method]
    harmless-note: >-
      A few among thousands of requests are expected, because a client that disconnects early also triggers the
      message.
    meaning: >-
      The controller did not complete the request within 10 seconds. Authentication and service list requests can fail
      the same way.
    resolved-meaning: The controller did not complete those requests within 10 seconds.
    causes:
      - cause: The controller is overloaded, or a query is too broad.
        check: many different URLs time out, and CPU load is high.
      - cause: Writes are waiting on a leader election or a slow disk.
        check: only POST, PUT, PATCH and DELETE requests time out.
      - cause: An identity provider is not responding to a JWKS fetch, which has no timeout before 1.6.20 and 2.0.3.
        check: only authenticate, login or enroll URLs time out.
    steps:
      - check: Check the host's load and disk.
        command: '@show-load; @show-activity; @df -h'
        expect: a load below the CPU count, `wa` (disk wait) near 0 and free space on a healthy host.
        run-on: the controller's host
      - case: the load is high
        repair: Stop scripts that request very large lists, or add CPUs to the host.
      - case: the disk is busy or full
        repair: Move other work and old logs off it, or give the controller a faster or larger volume.
      - case: only writes fail
        check: Check that the cluster has a leader.
        command: '@cluster list'
        expect: one leader. Otherwise, start the missing voters.
        run-on: the controller's host
      - case: only authentication fails
        check: Test the identity provider's JWKS endpoint.
        command: '@curl -v -m 10 {.jwksendpoint|the JWKS endpoint}'
        expect: a prompt response with a `keys` list. Otherwise, restore this host's access to the provider.
        run-on: the controller's host
      - case: otherwise
        check: Capture a stack dump for a bug report.
        command: '@agent stack --app-type controller > /var/tmp/stack.txt'
        run-on: the controller's host
    see-also: The client receives the code `TIMEOUT`, but the controller may still complete the request.
    samples:
      match:
        - '{"file":"github.com/openziti/ziti/controller/api/timeouts.go:127","func":"github.com/openziti/ziti/controller/api.(*timeoutHandler).ServeHTTP","level":"error","method":"GET","msg":"timeout for request hit, returning Service Unavailable 503","time":"2026-11-22T19:43:15.356Z","url":"/edge/management/v1/identities"}'
      no-match:
        - '{"file":"github.com/openziti/ziti/controller/api/timeouts.go:92","func":"github.com/openziti/ziti/controller/api.(*timeoutHandler).ServeHTTP.func1.1","level":"error","msg":"panic caught by timeout next: runtime error: index out of range\ngoroutine 77 [running]:","time":"2026-11-22T19:43:15.356Z"}'

  - id: too-many-updates
    title: 'Controller rate-limited a write: too many requests'
    resolved-headline: 'Controller rate-limited writes: too many requests'
    category: load
    severity: error
    when:
      - {error: Too many requests to alter state have been issued}
      - {msg: Too many requests to alter state have been issued}
    texts:
      - Too many requests to alter state have been issued # controller/apierror/messages.go; also logged by clients
    unless:
      - {msg: {is: handshake failed}} # see tls-handshake-rate-limited
    capture:
      refused-login: {field: text, regex: '(?i)/authenticate|(?:failed|unable) to (?:login|authenticate)', text: 'yes'}
    meaning: >-
      The write was rejected, which API clients see as HTTP 429. In 2.0 and later, the same error can mean that the
      leader was unreachable or did not respond within 5 seconds.
    resolved-meaning: >-
      The write was rejected, which API clients saw as HTTP 429. In 2.0 and later, the same error can mean that the
      leader was unreachable or did not respond within 5 seconds.
    causes:
      - >-
        A bulk import or mass terminator creation after an outage is flooding the controller, in which case there is
        no `cause`.
      - cause: The leader's disk or quorum is slow.
        confirmed-by: [timed out enqueuing operation]
      - This member cannot reach the leader, in which case `cause` is a dial error.
      - id: login
        cause: Many clients are authenticating at once, which `edge.authRateLimiter` limits.
        confirmed-by: [/authenticate, failed to login, failed to authenticate, unable to authenticate]
    steps:
      - {recipe: recipe-relieve-logins, if: {known: refused-login}, for: login}
      - {recipe: recipe-relieve-writes, for: not login}
      - repair: >-
          If short bursts still fail with CPU and disk to spare, raise the limit in the configuration, and restart the
          controllers one at a time. A cluster on 2.x, or on 1.6 from 1.6.15, uses `cluster.rateLimiter.maxSize` (default 250).
          Others use the top-level `commandRateLimiter.maxQueued` (default 100), which `command.rateLimiter` overrides
          in 2.x. Neither has a maximum.
        command: '@edit-config ziti-controller'
        for: not login
      - confirm: Confirm that the request that failed now succeeds under the usual load.
    references: ["https://github.com/openziti/ziti/issues/4156"]
    samples:
      match:
        - '{"error":"Too many requests to alter state have been issued. Please slow your request rate or try again later.","level":"error","msg":"could not create terminator","time":"2026-11-22T19:43:15.356Z"}'
        - '{"level":"error","msg":"ch{ctrl} error performing create.terminator: (Too many requests to alter state have been issued. Please slow your request rate or try again later.)","time":"2026-11-22T19:43:15.356Z"}'
      no-match:
        - '{"_context":"tls:0.0.0.0:1280","error":"Too many requests to alter state have been issued. Please slow your request rate or try again later.","func":"github.com/openziti/transport/v2/tls.(*sharedListener).processConn","level":"error","msg":"handshake failed","remote":"192.0.2.7:40112","time":"2026-11-22T19:43:15.356Z"}'
        - '{"error":"The requested operation is rate limited and the rate limit has been exceeded. Please try again later","level":"error","msg":"login failed","time":"2026-11-22T19:43:15.356Z"}'

  - id: tls-handshake-rate-limited
    title: Controller is rate-limiting TLS handshakes
    resolved-headline: '{nodes} rate-limited TLS handshakes'
    category: load
    severity: error
    program: controller
    when:
      - {msg: {is: '{quote:tls-handshake-failed}'}, error: Too many requests to alter state have been issued}
    finding: true
    harmless-note: This is expected for a few minutes after a restart, while clients and routers reconnect.
    retried: {limit: 10m}
    meaning: >-
      Too many handshakes were in progress, so `tls.rateLimiter`, which is off by default, closed the connection. No
      write was involved, despite the wording of the error.
    resolved-meaning: >-
      Too many handshakes were in progress, so `tls.rateLimiter` closed new connections. No write was involved, despite
      the wording of the error.
    causes:
      - Many clients or routers are connecting at once.
      - The host has too little CPU to complete handshakes, so the limiter has lowered its limit.
    steps:
      - check: Check the host's CPU load.
        command: '@show-cpu-load'
        expect: a load average above the number of CPUs if the host is overloaded. Otherwise, the limit is too low.
        run-on: the controller's host
      - case: clients are reconnecting after an outage, and the errors are becoming rarer
        repair: Wait for them to finish.
      - case: the load is high
        repair: Add CPUs.
      - case: otherwise
        repair: >-
          Raise `tls.rateLimiter.maxSize` (default 1000, or 2500 in 2.0; at most 10000) in the configuration, and restart
          the controller.
        command: '@edit-config ziti-controller && @restart ziti-controller'
        run-on: the controller's host
        warning: restarting makes all of its clients and routers reconnect.
        impact: stop
      - confirm: Confirm that clients connect, and that the controller logs no more `Too many requests`.
      - prevent: >-
          Restart controllers at quiet times, because all their clients reconnect together. To shorten the backlog, add
          CPUs or raise `tls.rateLimiter.maxSize` (default 1000, or 2500 in 2.0; at most 10000).
        command: '@change-config'
        for: resolved
    samples:
      match:
        - '{"_context":"tls:0.0.0.0:1280","error":"Too many requests to alter state have been issued. Please slow your request rate or try again later.","func":"github.com/openziti/transport/v2/tls.(*sharedListener).processConn","level":"error","msg":"handshake failed","remote":"192.0.2.7:40112","time":"2026-11-22T19:43:15.356Z"}'
      no-match:
        - '{"error":"Too many requests to alter state have been issued. Please slow your request rate or try again later.","level":"error","msg":"could not create terminator","time":"2026-11-22T19:43:15.356Z"}'

  - id: rate-limited-auth
    title: Controller rejected a repeated database snapshot or integrity check
    category: load
    severity: warning
    when:
      - {error: the rate limit has been exceeded}
      - {msg: the rate limit has been exceeded}
    texts:
      - The requested operation is rate limited and the rate limit has been exceeded # controller/apierror/messages.go; also logged by clients
    harmless-note: This is expected when two snapshots are requested within a minute.
    meaning: >-
      The controller allows one database snapshot per minute and one integrity check at a time. Authentication limits
      produce `Too many requests to alter state` instead.
    causes:
      - Backup jobs overlap, or a script retried a snapshot immediately.
      - An integrity check is still running, as shown by `ziti fabric db check-integrity-status`.
    remedy: Wait a minute and retry. If the error recurs, schedule the backup jobs further apart.
    samples:
      match:
        - '{"error":"The requested operation is rate limited and the rate limit has been exceeded. Please try again later","level":"error","msg":"snapshot failed","time":"2026-11-22T19:43:15.356Z"}'
        - '{"level":"error","msg":"snapshot failed: The requested operation is rate limited and the rate limit has been exceeded. Please try again later","time":"2026-11-22T19:43:15.356Z"}'
      no-match:
        - '{"error":"rate limiter shutting down","file":"github.com/openziti/ziti/controller/model/controller_manager.go:341","func":"github.com/openziti/ziti/controller/model.(*ControllerManager).PeersDisconnected","level":"error","msg":"could not update controller during peer(s) disconnection","time":"2026-11-22T20:03:23.225Z"}'

  - id: server-busy
    title: 'Controller rejected a router request: server too busy'
    resolved-headline: Controller was too busy to accept routers' requests
    category: load
    severity: warning
    when:
      - {msg: (server too busy)}
    harmless: [{start: 10m}]
    retried: {}
    meaning: The controller could not accept a change to terminators, and asked the router to retry.
    resolved-meaning: The controller could not accept changes to terminators, and asked the routers to retry.
    causes:
      - Many routers are creating and removing terminators after a restart or outage, which resolves automatically.
      - Writes are slow on the leader, in which case `Too many requests` errors with a `cause` appear nearby.
      - The cluster has no leader, which 2.0.3 and later report in the same way.
    steps:
      - check: Give the routers a few minutes to retry. If the errors persist in a cluster, check that it has a leader.
        command: '@cluster list'
        expect: one leader. Otherwise, start the disconnected voters, or restore the network to them.
        run-on: the controller's host
      - recipe: recipe-relieve-writes
      - confirm: Confirm that the routers have created their terminators.
        command: ziti edge list terminators 'limit none'
        expect: a row for each hosted service, and no new `server too busy` in the controller's log.
    samples:
      match:
        - '{"_context":"ch{ctrl}-\u003eu{classic}-\u003ei{RvY8}","file":"github.com/openziti/ziti/common/handler_common/common.go:46","func":"github.com/openziti/ziti/common/handler_common.SendServerBusy","level":"error","msg":"SNF8BGSQV error performing create.terminator: (server too busy)","operation":"create.terminator","time":"2026-11-22T19:43:15.356Z"}'
      no-match:
        - '{"level":"error","msg":"ch{ctrl} error performing create.terminator: (Too many requests to alter state have been issued. Please slow your request rate or try again later.)","time":"2026-11-22T19:43:15.356Z"}'

  - id: command-queue-full
    title: Leader's command queue is full
    category: load
    severity: error
    versions: "<2.0"
    when:
      - {msg: unable to queue command for processing}
    meaning: The leader could not queue a write forwarded by another member, so that write failed.
    causes:
      - The write rate is too high.
      - A slow disk or quorum is keeping the leader's queue full.
    steps:
      - recipe: recipe-relieve-writes
      - repair: >-
          If the errors continue, raise the top-level `commandHandler.maxQueueSize` (default 250, or 1000 in 1.1; at most
          65535) in each controller's configuration, and restart them one at a time.
        command: '@edit-config ziti-controller'
        run-on: the controller's host
      - confirm: Confirm that a write through a follower now succeeds under the usual load.
    samples:
      match:
        - '{"error":"timeout","file":"github.com/openziti/ziti/controller/handler_peer_ctrl/command.go:80","func":"github.com/openziti/ziti/controller/handler_peer_ctrl.(*commandHandler).HandleReceive","level":"error","msg":"unable to queue command for processing","time":"2026-11-22T19:43:15.356Z"}'
      no-match:
        - '{"error":"pool full","level":"warning","msg":"unable to queue dial, pool full","time":"2026-11-22T19:43:15.356Z"}'

diagnoses:
  - id: write-rate-limited
    title: Controller is rate-limiting writes
    resolved-headline: '{node} was rate-limiting writes'
    kind: fault
    severity: warning
    ends-with-activity: true
    retried: {}
    summary: '{node} rejected data model updates because its queue was full, and logged {rejected.count} such errors.'
    resolved-summary: >-
      {node} rejected data model updates while its queue was full, and logged {rejected.count} such errors.
    remedy:
      - {recipe: recipe-relieve-logins, if: {known: rejected.refused-login}}
      - {recipe: recipe-relieve-writes, if: {unknown: rejected.refused-login}}
      - case: only short bursts fail, with CPU and disk to spare
        if: {unknown: rejected.refused-login}
        repair: >-
          Raise `commandRateLimiter.maxQueued` (default 100, no maximum) and, in a cluster, `commandHandler.maxQueueSize`
          (default 250, or 1000 in 1.1; at most 65535). A cluster on 1.6 from 1.6.15 uses `cluster.rateLimiter.maxSize`
          (default 250, no maximum) instead of the first.
        command: '@edit-config ziti-controller'
        run-on: each controller's host
        versions: <2.0
      - case: only short bursts fail, with CPU and disk to spare
        if: {unknown: rejected.refused-login}
        repair: >-
          Raise `cluster.rateLimiter.maxSize` (default 250, no maximum) and `cluster.commandHandler.maxQueueSize` (default
          250, at most 65535). On a standalone controller, raise `command.rateLimiter.maxQueued` (default 100, no maximum).
        command: '@edit-config ziti-controller'
        run-on: each controller's host
        versions: '>=2.0'
      - case: only short bursts fail, with CPU and disk to spare
        if: {unknown: rejected.refused-login}
        repair: Restart the controllers one at a time to apply the change.
        recipe: recipe-restart-each
    confirm:
      - command: '@cluster list'
        expect: a stable leader, which confirms that load is filling the queue
    alternatives:
      - cause: A bulk job writes faster than Raft can commit.
        check: the errors stop when the job ends.
      - cause: A disk or a voter is slow.
        check: the errors also appear under light load.
      - cause: The cluster has no leader.
        check: the errors would report that and begin with an election.
    references: ["https://netfoundry.io/docs/openziti/reference/ha/monitoring-and-troubleshooting"]
    evidence: [too-many-updates, server-busy, command-queue-full, raft-enqueue-timeout]
    when:
      - confidence: likely
        steps:
          - {see: [too-many-updates, server-busy, command-queue-full], at: node, as: rejected, times: 5, in: 1m}
