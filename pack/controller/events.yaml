version: 1

signatures:
  - id: event-type-invalid
    title: An event subscription names an unknown type
    category: events
    severity: warning
    when:
      - {msg: invalid event type. valid types are}
    meaning: >-
      A subscription under `events` has a `type` that this release does not know. The controller goes on without it, so
      these events are missing without a message. The text lists the types that it knows.
    causes:
      - "a configuration copied between releases: 1.1 calls them `fabric.cluster`, `fabric.circuits`, `edge.sessions`; later releases `cluster`, `circuit`, `session`"
      - "a mistyped type"
    remedy: >-
      Replace `type` by one of the listed names and restart the controller.
    samples:
      match:
        - '{"file":"github.com/openziti/ziti/controller/events/dispatcher.go:304","func":"github.com/openziti/ziti/controller/events.(*Dispatcher).ProcessSubscriptions","level":"warning","msg":"invalid event type. valid types are fabric.cluster,fabric.circuits,edge.sessions,services,metrics","time":"2026-11-22T19:43:15.356Z","type":"cluster"}'
      other:
        - '{"file":"github.com/openziti/ziti/controller/events/dispatcher.go:310","func":"github.com/openziti/ziti/controller/events.(*Dispatcher).ProcessSubscriptions","level":"info","msg":"Registration of event handler succeeded","time":"2026-11-22T19:43:15.356Z","type":"cluster"}'

  - id: event-handler-failed
    title: An event output could not be set up
    category: events
    severity: critical
    when:
      - {msg: Unable to create event handler}
      - {msg: Unable to process subscription for event handler}
    meaning: >-
      One output or subscription under `events` is not usable, so the controller gives up its start and ends with a
      panic. The text after the colon says what is wrong.
    causes:
      - "unknown handler type or format, or a missing setting"
      - "the output file cannot be opened, or the broker's address is not valid"
    remedy: >-
      Correct the `events` section and restart the controller.
    samples:
      match:
        - '{"file":"github.com/openziti/ziti/controller/events/dispatcher.go:220","func":"github.com/openziti/ziti/controller/events.(*Dispatcher).WireEventHandlers","level":"error","msg":"Unable to create event handler: invalid handler type","time":"2026-11-22T19:43:15.356Z"}'
        - '{"file":"github.com/openziti/ziti/controller/events/dispatcher.go:224","func":"github.com/openziti/ziti/controller/events.(*Dispatcher).WireEventHandlers","level":"error","msg":"Unable to process subscription for event handler: invalid metric filter","time":"2026-11-22T19:43:15.356Z"}'
      other:
        - '{"file":"github.com/openziti/ziti/controller/events/dispatcher.go:304","func":"github.com/openziti/ziti/controller/events.(*Dispatcher).ProcessSubscriptions","level":"warning","msg":"invalid event type. valid types are fabric.cluster","time":"2026-11-22T19:43:15.356Z","type":"cluster"}'

  - id: event-queue-full
    title: Events were dropped because the message broker is too slow
    category: events
    severity: warning
    when:
      - {msg: amqp queue full. Message}
      - {error: amqp queue full. Message}
      - {msg: service bus queue full. Message}
      - {error: service bus queue full. Message}
    meaning: >-
      The queue in front of the broker is full and an event was dropped; the text contains the event. The cluster itself
      is not affected.
    causes:
      - "the broker is down: connection errors next to it"
      - "the broker or the network to it is slower than the events come"
    remedy: >-
      Restore the broker; raise the handler's buffer or subscribe to fewer events.
    samples:
      match:
        - '{"level":"error","msg":"amqp queue full. Message: {\"namespace\":\"metrics\"}","time":"2026-11-22T19:43:15.356Z"}'
        - '{"error":"amqp queue full. Message: {\"namespace\":\"metrics\"}","level":"error","msg":"error writing event","time":"2026-11-22T19:43:15.356Z"}'
        - '{"level":"error","msg":"service bus queue full. Message: {\"namespace\":\"metrics\"}","time":"2026-11-22T19:43:15.356Z"}'
        - '{"error":"service bus queue full. Message: {\"namespace\":\"metrics\"}","level":"error","msg":"error writing event","time":"2026-11-22T19:43:15.356Z"}'
      other:
        - '{"body":"{}","file":"github.com/openziti/ziti/controller/events/amqp_logger.go:112","func":"github.com/openziti/ziti/controller/events.(*AMQPWriteCloser).handleAMQPMessages","level":"error","msg":"error sending message to amqp","time":"2026-11-22T19:43:15.356Z"}'

  - id: event-amqp-failed
    title: The message broker for events cannot be reached
    category: events
    severity: warning
    when:
      - {msg: amqp connection failed after exponential backoff}
      - {msg: error sending message to amqp}
    meaning: >-
      The controller cannot deliver events to the AMQP broker. Monitoring that uses these events sees nothing; the cluster
      itself is not affected.
    causes:
      - "the broker is down or its address, name or password is wrong"
      - "the broker refused a message or closed the channel"
    remedy: >-
      Check the broker and the handler's `url`.
    samples:
      match:
        - '{"file":"github.com/openziti/ziti/controller/events/amqp_logger.go:149","func":"github.com/openziti/ziti/controller/events.(*AMQPWriteCloser).connect","level":"error","msg":"amqp connection failed after exponential backoff: dial tcp 127.0.0.1:5672: connect: connection refused","time":"2026-11-22T19:43:15.356Z"}'
        - '{"body":"{}","file":"github.com/openziti/ziti/controller/events/amqp_logger.go:112","func":"github.com/openziti/ziti/controller/events.(*AMQPWriteCloser).handleAMQPMessages","level":"error","msg":"error sending message to amqp","time":"2026-11-22T19:43:15.356Z"}'
      other:
        - '{"level":"error","msg":"amqp queue full. Message: {\"namespace\":\"metrics\"}","time":"2026-11-22T19:43:15.356Z"}'

  - id: metrics-decode
    title: A counter was not updated
    category: events
    severity: error
    when:
      - {msg: could not update metrics for}
    normal: >-
      A single internal counter missed a step. Only a graph can be off by one.
    meaning: >-
      An internal event came without the value that a gauge needed.
    causes:
      - "a defect in the release"
    remedy: Nothing. That one graph may be wrong until the next start.
    samples:
      match:
        - '{"file":"github.com/openziti/ziti/controller/env/appenv.go:975","func":"github.com/openziti/ziti/controller/env.(*AppEnv).addEventualEventMetrics","level":"error","msg":"could not update metrics for eventual.events gauge on add, event argument length was 0","time":"2026-11-22T19:43:15.356Z"}'
      other:
        - '{"file":"github.com/openziti/ziti/controller/events/dispatcher.go:224","func":"github.com/openziti/ziti/controller/events.(*Dispatcher).WireEventHandlers","level":"error","msg":"Unable to process subscription for event handler: invalid metric filter","time":"2026-11-22T19:43:15.356Z"}'

  - id: event-leadership-gained
    title: "Event: the controller became leader"
    category: events
    severity: info
    when:
      - {eventType: {is: leadership.gained}, namespace: cluster}
    effect: became-leader
    meaning: "The controller's event stream says that it leads."
    samples:
      match: ['{"namespace":"cluster","event_src_id":"ctrl1","timestamp":"2026-11-22T19:22:42.208449Z","eventType":"leadership.gained"}', '{"namespace":"fabric.cluster","timestamp":"2026-11-22T19:22:42.208449Z","eventType":"leadership.gained"}']
      other: ['{"namespace":"cluster","event_src_id":"ctrl1","timestamp":"2026-11-22T19:22:42.208449Z","eventType":"leadership.lost"}', '{"namespace":"service","event_src_id":"ctrl1","timestamp":"2026-11-22T19:22:42.208449Z","eventType":"leadership.gained"}']

  - id: event-leadership-lost
    title: "Event: the controller lost leadership"
    category: events
    severity: info
    when:
      - {eventType: {is: leadership.lost}, namespace: cluster}
    effect: became-follower # for whatever reason
    meaning: "The controller's event stream says that it is no longer the leader."
    samples:
      match: ['{"namespace":"cluster","event_src_id":"ctrl1","timestamp":"2026-11-22T19:22:42.208449Z","eventType":"leadership.lost"}']
      other: ['{"namespace":"cluster","event_src_id":"ctrl1","timestamp":"2026-11-22T19:22:42.208449Z","eventType":"leadership.gained"}']

  - id: event-leaderless
    title: "Event: the cluster has no leader"
    category: events
    severity: warning
    when:
      - {eventType: {is: state.is_leaderless}, namespace: cluster}
    effect: leaderless
    normal: "Right after a start, and on a node that waits to be initialised or joined, there is no leader yet."
    meaning: "The controller sees no leader. It says so at every start, too."
    causes:
      - 'a start, or a node that waits to be joined - it comes once, seconds after the start'
      - 'the leader was lost - `event-has-leader` follows within seconds'
      - 'no majority is left - none follows'
    remedy: 'Wait for the next leader; if none comes, see how many voters run.'
    samples:
      match: ['{"namespace":"cluster","event_src_id":"ctrl1","timestamp":"2026-11-22T19:22:33.979082604Z","eventType":"state.is_leaderless"}']
      other: ['{"namespace":"cluster","event_src_id":"ctrl1","timestamp":"2026-11-22T19:22:42.208486814Z","eventType":"state.has_leader","leaderId":"ctrl1"}']

  - id: event-has-leader
    title: "Event: the cluster has a leader"
    category: events
    severity: info
    when:
      - {eventType: {is: state.has_leader}, namespace: cluster}
    effect: sees-leader
    capture:
      leader: leaderId
    meaning: "The controller knows a leader again; leaderId names it."
    samples:
      match: ['{"namespace":"cluster","event_src_id":"ctrl1","timestamp":"2026-11-22T19:22:42.208486814Z","eventType":"state.has_leader","leaderId":"ctrl1"}']
      other: ['{"namespace":"cluster","event_src_id":"ctrl1","timestamp":"2026-11-22T19:22:33.979082604Z","eventType":"state.is_leaderless"}']

  - id: event-members-changed
    title: "Event: the members of the cluster changed"
    category: events
    severity: info
    when:
      - {eventType: {is: members.changed}, namespace: cluster}
    effect: named
    capture:
      id: event_src_id
    meaning: "The event lists the members, and names the controller whose events these are."
    samples:
      match: ['{"namespace":"cluster","event_src_id":"ctrl1","timestamp":"2026-11-22T19:23:14.759926378Z","eventType":"members.changed","index":7,"peers":[{"id":"ctrl1","addr":"tls:localhost:27362","apiAddresses":null}]}']
      other: ['{"namespace":"cluster","event_src_id":"ctrl1","timestamp":"2026-11-22T19:23:14.759926378Z","eventType":"peer.connected","peers":[{"id":"ctrl1","addr":"tls:localhost:27362","apiAddresses":null}]}']

  - id: event-peer-connected
    title: "Event: a peer connected"
    category: events
    severity: info
    when:
      - {eventType: {is: peer.connected}, namespace: cluster}
    effect: peer-connected
    capture:
      peer: peers.0.id
      address: peers.0.addr
    meaning: "There is a connection to another controller."
    samples:
      match: ['{"namespace":"cluster","event_src_id":"ctrl1","timestamp":"2026-11-22T19:23:14.759926378Z","eventType":"peer.connected","peers":[{"id":"ctrl2","addr":"tls:localhost:27362","apiAddresses":null}]}']
      other: ['{"namespace":"cluster","event_src_id":"ctrl1","timestamp":"2026-11-22T19:23:14.759926378Z","eventType":"peer.disconnected","peers":[{"id":"ctrl2","addr":"tls:localhost:27362","apiAddresses":null}]}']

  - id: event-peer-disconnected
    title: "Event: a peer disconnected"
    category: events
    severity: info
    when:
      - {eventType: {is: peer.disconnected}, namespace: cluster}
    effect: peer-disconnected
    capture:
      peer: peers.0.id
      address: peers.0.addr
    normal: "One disconnect of one peer is no problem; raft works with the majority."
    meaning: "The connection to another controller ended."
    samples:
      match: ['{"namespace":"cluster","event_src_id":"ctrl1","timestamp":"2026-11-22T19:23:14.759926378Z","eventType":"peer.disconnected","peers":[{"id":"ctrl2","addr":"tls:localhost:27362","apiAddresses":null}]}']
      other: ['{"namespace":"cluster","event_src_id":"ctrl1","timestamp":"2026-11-22T19:23:14.759926378Z","eventType":"peer.connected","peers":[{"id":"ctrl2","addr":"tls:localhost:27362","apiAddresses":null}]}']

  - id: event-broker-unreachable
    title: The message broker for events cannot be used
    category: controllers
    severity: warning
    program: controller
    attempt: write events
    texts:
      - 'unable to dial amqp server at %s: %s' # controller/events/amqp_logger.go
      - 'error getting amqp channel: %s' # controller/events/amqp_logger.go
      - 'error declaring queue: %s' # controller/events/amqp_logger.go
      - 'unable to create service bus client: %s' # controller/events/servicebus_logger.go, from 1.7.0
      - 'error creating service bus sender: %s' # controller/events/servicebus_logger.go, from 1.7.0
      - 'service bus connection failed after exponential backoff: %s' # controller/events/servicebus_logger.go, from 1.7.0
    harmless:
      - {works: 10m}
    meaning: >-
      The message broker for events cannot be used. The controller tries again forever, with pauses of 1 second to 5
      minutes; a small number of events waits, and all later ones are lost. The first text contains the address with user
      and password in plain text.
    causes:
      - cause: the broker is down or its address is wrong
        check: the end of the text
      - cause: wrong user or password
        check: '`username or password not allowed` (AMQP)'
      - cause: '`error declaring queue`: the queue exists with other properties'
        check: '`durable`, `autoDelete` and `exclusive` in `events` against the queue, `PRECONDITION_FAILED` in the text'
    steps:
      - do: Start the broker again, or correct its address, user or queue.
        machine: at the broker, or in the configuration, section `events`
      - do: 'Change the password of the broker: it is in the log, so everyone who reads the log has seen it.'
        danger: >-
          Soon after that enter the new one in the configuration and restart the controller: until then events can be
          lost.
    beside: '`connected to amqp server at` ends it. The network itself is not affected.'

  - id: event-not-written
    title: An event could not be written and is lost
    category: controllers
    severity: warning
    program: controller
    attempt: write events
    texts:
      - failed to output event # controller/events/formatter.go
      - failed to output event of type %s # controller/events/formatter.go
    capture: [error]
    harmless:
      - {stop: 30s}
    meaning: >-
      An event could not be written to its file or sent to its broker, and is lost. Metrics, accounting or alarms that use
      events have a gap.
    causes:
      - cause: >-
          the disk with the event file is full, often by its own old files: they are kept forever unless `maxbackups` is
          set
        check: ls -lh of the directory in `events`
      - cause: the queue to the broker is full
        check: '`queue full` in `error`; see `event-broker-unreachable`'
    steps:
      - do: See whether the disk is full.
        command: df -h {.dir|the directory}; ls -lh {.dir|the directory}
        machine: on the controller's host, the directory in `events`
      - do: Free some space, and set `maxbackups` in the file handler, or start the broker again.
        machine: in the configuration, section `events`
        danger: 'Old event files may be your only record for accounting: copy them before you delete them.'
    beside: The network itself is not affected.
