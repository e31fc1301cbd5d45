# Event handler errors and cluster events.
version: 1

signatures:
  - id: event-type-invalid
    title: Controller ignored an invalid event subscription type
    category: events
    severity: warning
    when:
      - {msg: invalid event type. valid types are}
    meaning: >-
      This version does not recognize a `type` under `events`, so those events are not emitted. The message lists the
      valid types.
    causes:
      - >-
        The configuration is from another version. Names such as `circuit` and `session` need 1.4 or later, and
        `fabric.cluster` became `cluster` in 1.3.
      - The type is misspelled.
    steps:
      - repair: >-
          Under `events` in the configuration, change each subscription's `type` to a value that the message lists.
        command: '@edit-config ziti-controller'
        run-on: the controller's host
      - recipe: recipe-restart-controller
      - confirm: Confirm that the controller starts without this warning.
    samples:
      match:
        - '{"file":"github.com/openziti/ziti/controller/events/dispatcher.go:304","func":"github.com/openziti/ziti/controller/events.(*Dispatcher).ProcessSubscriptions","level":"warning","msg":"invalid event type. valid types are fabric.cluster,fabric.circuits,edge.sessions,services,metrics","time":"2026-11-22T19:43:15.356Z","type":"cluster"}'
      no-match:
        - '{"file":"github.com/openziti/ziti/controller/events/dispatcher.go:310","func":"github.com/openziti/ziti/controller/events.(*Dispatcher).ProcessSubscriptions","level":"info","msg":"Registration of event handler succeeded","time":"2026-11-22T19:43:15.356Z","type":"cluster"}'

  - id: event-handler-failed
    title: Controller could not create an event handler
    category: events
    severity: critical
    when:
      - {msg: Unable to create event handler}
      - {msg: Unable to process subscription for event handler}
      - {text: invalid service bus} # controller/events/servicebus_logger.go, from 1.7.0
    meaning: A handler or subscription under `events` is invalid, so the controller panics at startup.
    causes:
      - cause: The Service Bus handler's `connectionString`, `topic` or `queue` is not a string.
        if: {text: [invalid service bus]}
      - cause: A type, format or subscription option is invalid, or a setting is missing.
        if: {not-text: [invalid service bus, cannot write to log file path]}
      - id: unwritable
        cause: The output file cannot be opened.
        if: {text: [cannot write to log file path]}
    steps:
      - repair: >-
          Correct the option that the error names under `events` in the configuration. To start without those events,
          comment out their entry.
        command: '@edit-config ziti-controller'
        run-on: the controller's host
        for: not unwritable
      - repair: >-
          Set the handler's `path` under `events` to a file that the service user can write. For the Linux package, use
          one in /var/lib/ziti-controller.
        command: '@edit-config ziti-controller'
        run-on: the controller's host
        for: unwritable
      - recipe: recipe-start
    samples:
      match:
        - '{"file":"github.com/openziti/ziti/controller/events/dispatcher.go:220","func":"github.com/openziti/ziti/controller/events.(*Dispatcher).WireEventHandlers","level":"error","msg":"Unable to create event handler: invalid handler type","time":"2026-11-22T19:43:15.356Z"}'
        - '{"file":"github.com/openziti/ziti/controller/events/dispatcher.go:224","func":"github.com/openziti/ziti/controller/events.(*Dispatcher).WireEventHandlers","level":"error","msg":"Unable to process subscription for event handler: invalid metric filter","time":"2026-11-22T19:43:15.356Z"}'
        - 'panic: unable to parse service bus config: invalid service bus topic name'
      no-match:
        - '{"file":"github.com/openziti/ziti/controller/events/dispatcher.go:304","func":"github.com/openziti/ziti/controller/events.(*Dispatcher).ProcessSubscriptions","level":"warning","msg":"invalid event type. valid types are fabric.cluster","time":"2026-11-22T19:43:15.356Z","type":"cluster"}'

  - id: event-queue-full
    title: 'Controller dropped events: message broker queue is full'
    resolved-headline: Controller dropped events while its message broker queue was full
    category: events
    severity: warning
    when:
      - {msg: amqp queue full. Message}
      - {error: amqp queue full. Message}
      - {msg: service bus queue full. Message}
      - {error: service bus queue full. Message}
    meaning: >-
      Events arrive faster than the controller can send them, so its buffer overflows. The dropped events are missing
      from metrics and usage records, and survive only in these messages.
    resolved-meaning: >-
      Events arrived faster than the controller could send them. The dropped ones survive only in these messages.
    causes:
      - The broker is down, in which case connection errors appear nearby.
      - The broker or the network cannot keep up with the event rate.
    steps:
      - case: the broker is down or unreachable
        repair: Start it, or restore the network to it. The controller reconnects automatically.
      - case: otherwise
        repair: Under `events` in the configuration, remove unneeded subscriptions or enlarge the buffer (default 50).
        command: '@edit-config ziti-controller'
        write: |
          handler:
            bufferSize: 1000
        run-on: the controller's host
      - case: otherwise
        recipe: recipe-restart-controller
      - confirm: Confirm that new events reach the broker, and that the controller logs no more `queue full`.
    samples:
      match:
        - '{"level":"error","msg":"amqp queue full. Message: {\"namespace\":\"metrics\"}","time":"2026-11-22T19:43:15.356Z"}'
        - '{"error":"amqp queue full. Message: {\"namespace\":\"metrics\"}","level":"error","msg":"error writing event","time":"2026-11-22T19:43:15.356Z"}'
        - '{"level":"error","msg":"service bus queue full. Message: {\"namespace\":\"metrics\"}","time":"2026-11-22T19:43:15.356Z"}'
        - '{"error":"service bus queue full. Message: {\"namespace\":\"metrics\"}","level":"error","msg":"error writing event","time":"2026-11-22T19:43:15.356Z"}'
      no-match:
        - '{"body":"{}","file":"github.com/openziti/ziti/controller/events/amqp_logger.go:112","func":"github.com/openziti/ziti/controller/events.(*AMQPWriteCloser).handleAMQPMessages","level":"error","msg":"error sending message to amqp","time":"2026-11-22T19:43:15.356Z"}'

  - id: event-amqp-failed
    title: Controller cannot deliver events to the AMQP broker
    category: events
    severity: warning
    when:
      - {msg: amqp connection failed after exponential backoff}
      - {msg: error sending message to amqp}
    meaning: >-
      The controller retries the event indefinitely, and drops later events once its buffer fills.
    causes:
      - The connection to the broker failed while an event was being sent.
    steps:
      - repair: If the broker is down, start it. Otherwise, find the reason for the failure in its log.
        run-on: the broker's host
      - repair: If the message keeps repeating after the broker has recovered, restart the controller.
        command: '@restart ziti-controller'
        run-on: the controller's host
        warning: buffered events are lost, and logins pause until it is back.
        impact: stop
      - confirm: Confirm that new events reach the broker.
    samples:
      match:
        - '{"file":"github.com/openziti/ziti/controller/events/amqp_logger.go:149","func":"github.com/openziti/ziti/controller/events.(*AMQPWriteCloser).connect","level":"error","msg":"amqp connection failed after exponential backoff: dial tcp 127.0.0.1:5672: connect: connection refused","time":"2026-11-22T19:43:15.356Z"}'
        - '{"body":"{}","file":"github.com/openziti/ziti/controller/events/amqp_logger.go:112","func":"github.com/openziti/ziti/controller/events.(*AMQPWriteCloser).handleAMQPMessages","level":"error","msg":"error sending message to amqp","time":"2026-11-22T19:43:15.356Z"}'
      no-match:
        - '{"level":"error","msg":"amqp queue full. Message: {\"namespace\":\"metrics\"}","time":"2026-11-22T19:43:15.356Z"}'

  - id: metrics-decode
    title: Controller could not update a metric
    category: events
    severity: error
    when:
      - {msg: could not update metrics for}
    harmless-note: This is harmless, although one metric may be off by one.
    meaning: An internal event was missing a value that a gauge needs.
    causes:
      - This is an OpenZiti bug.
    remedy: Ignore the message. The metric may be inaccurate until the next restart.
    samples:
      match:
        - '{"file":"github.com/openziti/ziti/controller/env/appenv.go:975","func":"github.com/openziti/ziti/controller/env.(*AppEnv).addEventualEventMetrics","level":"error","msg":"could not update metrics for eventual.events gauge on add, event argument length was 0","time":"2026-11-22T19:43:15.356Z"}'
      no-match:
        - '{"file":"github.com/openziti/ziti/controller/events/dispatcher.go:224","func":"github.com/openziti/ziti/controller/events.(*Dispatcher).WireEventHandlers","level":"error","msg":"Unable to process subscription for event handler: invalid metric filter","time":"2026-11-22T19:43:15.356Z"}'

  - id: event-leadership-gained
    title: 'Cluster event: controller gained leadership'
    category: events
    severity: info
    when:
      - {eventType: {is: leadership.gained}, namespace: cluster}
    effect: became-leader
    meaning: This controller is now the Raft leader.
    samples:
      match: ['{"namespace":"cluster","event_src_id":"ctrl1","timestamp":"2026-11-22T19:22:42.208449Z","eventType":"leadership.gained"}', '{"namespace":"fabric.cluster","timestamp":"2026-11-22T19:22:42.208449Z","eventType":"leadership.gained"}']
      no-match: ['{"namespace":"cluster","event_src_id":"ctrl1","timestamp":"2026-11-22T19:22:42.208449Z","eventType":"leadership.lost"}', '{"namespace":"service","event_src_id":"ctrl1","timestamp":"2026-11-22T19:22:42.208449Z","eventType":"leadership.gained"}']

  - id: event-leadership-lost
    title: 'Cluster event: controller lost leadership'
    category: events
    severity: info
    when:
      - {eventType: {is: leadership.lost}, namespace: cluster}
    effect: became-follower # for whatever reason
    meaning: This controller is no longer the Raft leader.
    samples:
      match: ['{"namespace":"cluster","event_src_id":"ctrl1","timestamp":"2026-11-22T19:22:42.208449Z","eventType":"leadership.lost"}']
      no-match: ['{"namespace":"cluster","event_src_id":"ctrl1","timestamp":"2026-11-22T19:22:42.208449Z","eventType":"leadership.gained"}']

  - id: event-leaderless
    title: 'Cluster event: no leader'
    category: events
    severity: warning
    when:
      - {eventType: {is: state.is_leaderless}, namespace: cluster}
    effect: leaderless
    harmless-note: This is expected at every startup and on a controller that is waiting to be initialized or joined.
    meaning: This controller does not currently know of a Raft leader.
    causes:
      - >-
        The controller just started or is waiting to join, in which case the event occurs once, within seconds of
        startup.
      - The leader was lost, in which case `event-has-leader` follows within seconds.
      - The cluster lost quorum, in which case no leader event follows.
    remedy: Wait for an election. If no leader emerges, check how many voters are running.
    samples:
      match: ['{"namespace":"cluster","event_src_id":"ctrl1","timestamp":"2026-11-22T19:22:33.979082604Z","eventType":"state.is_leaderless"}']
      no-match: ['{"namespace":"cluster","event_src_id":"ctrl1","timestamp":"2026-11-22T19:22:42.208486814Z","eventType":"state.has_leader","leaderId":"ctrl1"}']

  - id: event-has-leader
    title: 'Cluster event: leader available'
    category: events
    severity: info
    when:
      - {eventType: {is: state.has_leader}, namespace: cluster}
    effect: sees-leader
    capture:
      leader: leaderId
    meaning: This controller recognizes {leader|a member} as the Raft leader.
    samples:
      match: ['{"namespace":"cluster","event_src_id":"ctrl1","timestamp":"2026-11-22T19:22:42.208486814Z","eventType":"state.has_leader","leaderId":"ctrl1"}']
      no-match: ['{"namespace":"cluster","event_src_id":"ctrl1","timestamp":"2026-11-22T19:22:33.979082604Z","eventType":"state.is_leaderless"}']

  - id: event-members-changed
    title: 'Cluster event: membership changed'
    category: events
    severity: info
    when:
      - {eventType: {is: members.changed}, namespace: cluster}
    effect: named
    capture:
      id: event_src_id
    meaning: The event lists the current members and identifies the controller that emitted it.
    samples:
      match: ['{"namespace":"cluster","event_src_id":"ctrl1","timestamp":"2026-11-22T19:23:14.759926378Z","eventType":"members.changed","index":7,"peers":[{"id":"ctrl1","addr":"tls:localhost:27362","apiAddresses":null}]}']
      no-match: ['{"namespace":"cluster","event_src_id":"ctrl1","timestamp":"2026-11-22T19:23:14.759926378Z","eventType":"peer.connected","peers":[{"id":"ctrl1","addr":"tls:localhost:27362","apiAddresses":null}]}']

  - id: event-peer-connected
    title: 'Cluster event: peer connected'
    category: events
    severity: info
    when:
      - {eventType: {is: peer.connected}, namespace: cluster}
    effect: peer-connected
    capture:
      peer: peers.0.id
      address: peers.0.addr
    meaning: A connection to another controller was established.
    samples:
      match: ['{"namespace":"cluster","event_src_id":"ctrl1","timestamp":"2026-11-22T19:23:14.759926378Z","eventType":"peer.connected","peers":[{"id":"ctrl2","addr":"tls:localhost:27362","apiAddresses":null}]}']
      no-match: ['{"namespace":"cluster","event_src_id":"ctrl1","timestamp":"2026-11-22T19:23:14.759926378Z","eventType":"peer.disconnected","peers":[{"id":"ctrl2","addr":"tls:localhost:27362","apiAddresses":null}]}']

  - id: event-peer-disconnected
    title: 'Cluster event: peer disconnected'
    category: events
    severity: info
    when:
      - {eventType: {is: peer.disconnected}, namespace: cluster}
    effect: peer-disconnected
    capture:
      peer: peers.0.id
      address: peers.0.addr
    harmless-note: A single peer disconnect is harmless while the cluster has quorum.
    meaning: A connection to another controller closed.
    samples:
      match: ['{"namespace":"cluster","event_src_id":"ctrl1","timestamp":"2026-11-22T19:23:14.759926378Z","eventType":"peer.disconnected","peers":[{"id":"ctrl2","addr":"tls:localhost:27362","apiAddresses":null}]}']
      no-match: ['{"namespace":"cluster","event_src_id":"ctrl1","timestamp":"2026-11-22T19:23:14.759926378Z","eventType":"peer.connected","peers":[{"id":"ctrl2","addr":"tls:localhost:27362","apiAddresses":null}]}']

  - id: event-broker-unreachable
    title: Controller cannot connect to the event message broker
    resolved-headline: Controller could not connect to the event message broker
    category: controllers
    severity: warning
    program: controller
    operation: write events
    texts:
      - 'unable to dial amqp server at %s: %s' # controller/events/amqp_logger.go
      - 'error getting amqp channel: %s' # controller/events/amqp_logger.go
      - 'error declaring queue: %s' # controller/events/amqp_logger.go
      - 'unable to create service bus client: %s' # controller/events/servicebus_logger.go, from 1.7.0
      - 'error creating service bus sender: %s' # controller/events/servicebus_logger.go, from 1.7.0
      - 'service bus connection failed after exponential backoff: %s' # controller/events/servicebus_logger.go, from 1.7.0
    retried: {limit: 10m, once: true, success: [events-sender-created]}
    meaning: >-
      The controller keeps retrying, and drops events once its small buffer fills. That leaves a gap in metrics and
      usage records.
    resolved-meaning: >-
      The controller kept retrying. Any events that did not fit its small buffer in the meantime were dropped.
    causes:
      - id: broker-down
        cause: The broker is down, or its address is wrong.
        check: read the end of the error.
        if: {not-text: [service bus, error declaring queue, error getting amqp channel], state: connect-fails}
      - cause: The Service Bus `connectionString`, `topic` or `queue` is invalid.
        if: {text: [service bus]}
      - cause: The broker credentials are wrong.
        confirmed-by: [username or password not allowed]
        if: {not-text: [error declaring queue, error getting amqp channel, dial tcp]}
      - cause: The queue already exists with different properties.
        check: compare `durable`, `autoDelete` and `exclusive` under `events` with the queue.
        if: {text: [PRECONDITION_FAILED]}
      - {id: password-logged, if: {text: [unable to dial amqp server at …@]}}
    steps:
      - check: Test the broker's port.
        command: '@test-port {.host} {.port}'
        expect: >-
          a connection if the broker is back. A refusal means that nothing listens there, and a timeout suggests a
          firewall.
        run-on: the controller's host
        for: broker-down
      - case: the address is right but the test fails
        repair: Start the broker, and make sure that it does not listen only on 127.0.0.1 or behind a closed firewall.
        run-on: the broker's host
        for: broker-down
      - case: the broker is at another address
        repair: Correct the handler's `url` under `events` in the configuration, and restart the controller.
        command: '@edit-config ziti-controller && @restart ziti-controller'
        run-on: the controller's host
        warning: restarting interrupts logins and new dials through this controller.
        impact: stop
        if: {text: [amqp server at …dial tcp]}
      - case: the handler under `events` has the wrong address, credentials or queue settings
        repair: Correct them in the configuration, and restart the controller.
        command: '@edit-config ziti-controller && @restart ziti-controller'
        run-on: the controller's host
        warning: restarting interrupts logins and new dials through this controller.
        impact: stop
        if: {not-text: [amqp server at …dial tcp]}
      - confirm: Confirm that new events reach the broker. The controller reconnects automatically within 5 minutes.
      - prevent: Restrict access to the log, which shows the broker password on every connection, then rotate it.
        warning: events can be lost until you put the new password in the configuration and restart the controller.
        for: [password-logged, any]
    see-also: On recovery, the controller logs `connected to` and the broker. The network is unaffected.

  - id: event-not-written
    title: Controller failed to write an event
    category: controllers
    severity: warning
    program: controller
    operation: write events
    texts:
      - failed to output event # controller/events/formatter.go
      - failed to output event of type %s # controller/events/formatter.go
    capture:
      error: error
      dir: {field: error, regex: '(?:write|open) (/\S+)/[^/\s]+: '}
    harmless:
      - {stop: 30s}
    meaning: >-
      The event never reached its file or broker and is lost, leaving a gap in metrics, usage accounting or alerts.
    causes:
      - cause: The disk is full. Old event files are kept indefinitely unless `maxbackups` is set.
        check: run `ls -lh` on the directory configured under `events`.
        confirmed-by: [no space left on device]
        if: {not-text: [failed to output event of type]}
      - id: queue-full
        cause: The handler's buffer is full because the broker is unreachable or slow (see `event-queue-full`).
        if: {text: [queue full]}
      - id: not-formatted
        cause: The controller could not format the event, which is an OpenZiti bug.
        if: {text: [failed to output event of type]}
    steps:
      - check: Check the free space in the directory set in `events`.
        command: '@df -h {dir|the directory}; @in-data ls -lh {dir|the directory}'
        expect: free space. If there is none, the listing shows the largest event files.
        run-on: the controller's host
        for: not queue-full or not-formatted
      - repair: >-
          If the event file's disk is full, move old event files off it, and limit their number with the handler's
          `maxbackups` under `events`. Otherwise, make the file writable for the service user.
        command: '@change-config'
        warning: archive old event files before deleting them. They may be your only usage records.
        for: not not-formatted or queue-full
      - repair: >-
          Start the broker if it is down. Otherwise, raise the handler's `bufferSize` (default 50, no maximum) under
          `events` and restart.
        command: '@change-config'
        for: queue-full
      - repair: Report the message to OpenZiti, with its `error` field and the version.
        for: not-formatted
      - confirm: Confirm that new events reach the file or broker.
    see-also: The network is unaffected.
