version: 1

signatures:
  - id: raft-enqueue-timeout
    title: The leader's raft queue is full
    category: load
    severity: error
    when:
      - {error: timed out enqueuing operation}
      - {cause: timed out enqueuing operation}
      - {msg: timed out enqueuing operation}
    meaning: >-
      A change could not even be queued on the leader in time, because the changes before it are not written fast enough.
      From 2.0 on the client sees it as 'Too many requests to alter state'.
    causes:
      - "slow disk on the leader: every write waits for fsync; disk latency is high while CPU is idle"
      - "slow followers or network: the leader waits for the quorum; peer latency is high"
      - "too many writes: bulk import, terminators of many clients after an outage"
    remedy: >-
      Slow down the writers. Put the data directory on a faster disk, or move leadership to a better host:
      `ziti agent cluster transfer-leadership <id>`.
    samples:
      match:
        - '{"error":"timed out enqueuing operation","level":"error","msg":"could not create identity","time":"2026-11-22T19:43:15.356Z"}'
        - '{"cause":"timed out enqueuing operation","error":"Too many requests to alter state have been issued. Please slow your request rate or try again later.","level":"error","msg":"unable to execute command","time":"2026-11-22T19:43:15.356Z"}'
        - '{"level":"error","msg":"could not create identity: timed out enqueuing operation","time":"2026-11-22T19:43:15.356Z"}'
      other:
        - '{"error":"timed out","file":"github.com/openziti/ziti/controller/model/controller_manager.go:379","func":"github.com/openziti/ziti/controller/model.(*ControllerManager).UpdateSelfOnNewLeader","level":"error","msg":"could not update self","time":"2026-11-22T19:43:15.356Z"}'

  - id: index-wait-timeout
    title: This member is slow to carry out committed changes
    category: load
    severity: warning
    when:
      - {error: {is: timed out}, level: [warning, error, fatal, panic]}
    unless:
      - {func: /router/}
    meaning: >-
      The leader committed a change, but this member had not applied it after 5 seconds, so the client was told 'timed
      out'. The change is not lost.
    causes:
      - "slow or full disk, or too little CPU, on this member: only this one has the line"
      - "this member is loading a snapshot: snapshot lines next to it"
      - "it was frozen for a while: a gap in its log just before"
    remedy: Check disk and CPU of this member. Before you repeat a create, see whether it has worked after all.
    samples:
      match:
        - '{"error":"timed out","file":"github.com/openziti/ziti/controller/model/controller_manager.go:379","func":"github.com/openziti/ziti/controller/model.(*ControllerManager).UpdateSelfOnNewLeader","level":"error","msg":"could not update self","time":"2026-11-22T19:43:15.356Z"}'
      other:
        - '{"error":"timed out enqueuing operation","level":"error","msg":"could not create identity","time":"2026-11-22T19:43:15.356Z"}'
        - '{"error":"timed out","file":"github.com/openziti/ziti/router/xgress_edge/hosted.go:369","func":"github.com/openziti/ziti/router/xgress_edge.(*hostedServiceRegistry).establishTerminator","level":"error","msg":"error establishing terminator","time":"2026-11-22T19:43:15.356Z"}'

  - id: rest-timeout
    title: The controller is too slow to answer
    category: load
    severity: error
    program: controller
    attempt: call the controller's API
    when:
      - {msg: 'timeout for request hit, returning Service Unavailable 503'}
    texts:
      - The requested operation took too much time to reply # controller/apierror/messages.go; clients repeat it
    capture: [url, method]
    normal: It also comes when the client closes the connection first. A few among thousands of requests are normal.
    meaning: >-
      The controller did not finish a request within its 10 seconds and answered `503`. Logins and service lists fail in the
      same way.
    causes:
      - cause: the controller is overloaded, or a query is too broad
        check: many different `url`s; processor load
      - cause: 'the cluster is losing its leader, or the disk is slow: writes wait'
        check: only POST, PUT, PATCH, DELETE in `method`
      - cause: an identity provider does not answer while its keys are fetched
        check: '`url` has authenticate, login or enroll in it; before 1.6.20 and 2.0.3 the fetch has no time limit of its own'
    steps:
      - do: See whether the host is overloaded or its disk is slow.
        command: uptime; vmstat 1 5; df -h
        machine: the controller's host
      - do: If only changes fail (`method` is POST, PUT, PATCH or DELETE), see whether the cluster has a leader.
        command: ziti agent cluster list
        machine: the controller's host
      - do: If only logins fail, see whether the identity provider answers from here.
        command: curl -v {.jwksendpoint}
        machine: the controller's host
      - do: Save what the controller is doing, for a report.
        command: ziti agent stack > /var/tmp/stack.txt
        machine: the controller's host
      - do: Stop scripts that ask for very long lists, or give the host more processors.
    beside: The client gets the code TIMEOUT. The controller may still finish the request after the answer.
    samples:
      match:
        - '{"file":"github.com/openziti/ziti/controller/api/timeouts.go:127","func":"github.com/openziti/ziti/controller/api.(*timeoutHandler).ServeHTTP","level":"error","method":"GET","msg":"timeout for request hit, returning Service Unavailable 503","time":"2026-11-22T19:43:15.356Z","url":"/edge/management/v1/identities"}'
      other:
        - '{"file":"github.com/openziti/ziti/controller/api/timeouts.go:92","func":"github.com/openziti/ziti/controller/api.(*timeoutHandler).ServeHTTP.func1.1","level":"error","msg":"panic caught by timeout next: runtime error: index out of range\ngoroutine 77 [running]:","time":"2026-11-22T19:43:15.356Z"}'

  - id: too-many-updates
    title: A change was refused because too many are waiting
    category: load
    severity: error
    when:
      - {error: Too many requests to alter state have been issued}
      - {msg: Too many requests to alter state have been issued}
    texts:
      - Too many requests to alter state have been issued # controller/apierror/messages.go; clients repeat it
    meaning: >-
      The limiter for writes refused a change (HTTP 429). From 2.0 on the same words also come if the leader could not be
      reached or did not answer in 5 seconds; then `cause` says so and load is not the problem.
    causes:
      - "very many writes: bulk import, terminators of many clients after an outage; no `cause`"
      - "slow disk or quorum on the leader: `cause` 'timed out enqueuing operation'"
      - "the leader cannot be reached from this member: `cause` is a dial error"
    remedy: >-
      Let clients wait and repeat. For bursts raise, in 1.x, `commandRateLimiter.maxQueued` (100 by default) and
      `commandHandler.maxQueueSize`, which limits only what other members send to the leader; both are sections of their
      own. In 2.x it is `rateLimiter.maxSize` and `commandHandler.maxQueueSize` under `cluster`. Move leadership off a
      slow host: `ziti agent cluster transfer-leadership <id>`.
    references: ["https://github.com/openziti/ziti/issues/4156"]
    samples:
      match:
        - '{"error":"Too many requests to alter state have been issued. Please slow your request rate or try again later.","level":"error","msg":"could not create terminator","time":"2026-11-22T19:43:15.356Z"}'
        - '{"level":"error","msg":"ch{ctrl} error performing create.terminator: (Too many requests to alter state have been issued. Please slow your request rate or try again later.)","time":"2026-11-22T19:43:15.356Z"}'
      other:
        - '{"error":"The requested operation is rate limited and the rate limit has been exceeded. Please try again later","level":"error","msg":"login failed","time":"2026-11-22T19:43:15.356Z"}'

  - id: rate-limited-auth
    title: Logins are being slowed down
    category: load
    severity: warning
    when:
      - {error: the rate limit has been exceeded}
      - {msg: the rate limit has been exceeded}
    texts:
      - The requested operation is rate limited and the rate limit has been exceeded # controller/apierror/messages.go; clients repeat it
    normal: The controller protects itself against more logins than it can handle; clients try again a little later.
    meaning: The limiter for logins (or for another limited call) refused a request.
    causes:
      - "all clients log in again after an outage: ends within minutes"
      - "one client logs in again and again: the same identity each time"
    remedy: Wait. If it stays, find the client that logs in again and again, or change `edge.authRateLimiter`.
    samples:
      match:
        - '{"error":"The requested operation is rate limited and the rate limit has been exceeded. Please try again later","level":"error","msg":"login failed","time":"2026-11-22T19:43:15.356Z"}'
        - '{"level":"error","msg":"login failed: The requested operation is rate limited and the rate limit has been exceeded. Please try again later","time":"2026-11-22T19:43:15.356Z"}'
      other:
        - '{"error":"rate limiter shutting down","file":"github.com/openziti/ziti/controller/model/controller_manager.go:341","func":"github.com/openziti/ziti/controller/model.(*ControllerManager).PeersDisconnected","level":"error","msg":"could not update controller during peer(s) disconnection","time":"2026-11-22T20:03:23.225Z"}'

  - id: server-busy
    title: A router's request was refused because the controller is busy
    category: load
    severity: warning
    when:
      - {msg: (server too busy)}
    meaning: A router asked for something (`operation`, usually a new terminator) and was told to come back later.
    causes:
      - "many routers create terminators at once, usually after a restart or an outage: it ends by itself"
      - "writes are slow on the leader: 'Too many requests' lines with a `cause` next to it"
    remedy: Routers repeat by themselves. If it does not end, look for slow disks or a leader that cannot be reached.
    samples:
      match:
        - '{"_context":"ch{ctrl}-\u003eu{classic}-\u003ei{RvY8}","file":"github.com/openziti/ziti/common/handler_common/common.go:46","func":"github.com/openziti/ziti/common/handler_common.SendServerBusy","level":"error","msg":"SNF8BGSQV error performing create.terminator: (server too busy)","operation":"create.terminator","time":"2026-11-22T19:43:15.356Z"}'
      other:
        - '{"level":"error","msg":"ch{ctrl} error performing create.terminator: (Too many requests to alter state have been issued. Please slow your request rate or try again later.)","time":"2026-11-22T19:43:15.356Z"}'

  - id: command-queue-full
    title: The leader cannot take another member's change
    category: load
    severity: error
    versions: "<2.0"
    when:
      - {msg: unable to queue command for processing}
    meaning: >-
      A member sent a change to this leader, and the workers and their queue were full. The member's client gets 'Too many
      requests to alter state'.
    causes:
      - "very many writes"
      - "slow disk or quorum on this leader, so that the queue stays full"
    remedy: >-
      Slow down the writers; raise `commandHandler.maxQueueSize` (at the top of the configuration, not under `cluster`);
      move leadership off a slow host with `ziti agent cluster transfer-leadership <id>`.
    samples:
      match:
        - '{"error":"timeout","file":"github.com/openziti/ziti/controller/handler_peer_ctrl/command.go:80","func":"github.com/openziti/ziti/controller/handler_peer_ctrl.(*commandHandler).HandleReceive","level":"error","msg":"unable to queue command for processing","time":"2026-11-22T19:43:15.356Z"}'
      other:
        - '{"error":"pool full","level":"warning","msg":"unable to queue dial, pool full","time":"2026-11-22T19:43:15.356Z"}'

diagnoses:
  - id: write-rate-limited
    title: Changes are refused because too many are waiting
    kind: fault
    severity: warning
    summary: "{node} refused {count} model updates because its queue was full."
    cause: "Clients write faster than raft commits: a bulk job, or a leader whose disk or quorum is slow."
    remedy:
      - {do: "Let the clients send fewer changes, and see whether the disk is slow.", command: "iostat -x 5 3", machine: "the leader"}
      - {do: "If the load is real, raise commandRateLimiter.maxQueued (in 1.6 from 1.6.15 on cluster.rateLimiter.maxSize), and commandHandler.maxQueueSize for what other members pass on.", versions: "<2.0", machine: "each controller's host"}
      - {do: "If the load is real, raise cluster.rateLimiter.maxSize and cluster.commandHandler.maxQueueSize.", versions: ">=2.0", machine: "each controller's host"}
      - {recipe: recipe-restart-each}
    confirm: [{command: "ziti agent cluster list", expect: "a stable leader: then the load fills the queue, not the cluster"}]
    rivals:
      - {cause: "No leader", tell: "the refusals would say so, and begin with an election"}
    references: ["https://netfoundry.io/docs/openziti/reference/ha/monitoring-and-troubleshooting"]
    shows: [too-many-updates, server-busy, command-queue-full, raft-enqueue-timeout]
    when:
      - confidence: likely
        steps:
          - {see: [too-many-updates, server-busy, command-queue-full], at: node, times: 5, in: 1m}
