version: 1
signatures:
  - id: t-plain
    title: A text, on one line
    category: raft
    severity: warning
    when: [{msg: 'say "hi" to C:\dir*?'}]
    meaning: What it means, {{ with braces }}.
    remedy: What to do.
    normal: Why it may be harmless.
    references: ["https://example.org/b", "https://example.org/a"]
  - id: t-fields
    title: "Tests of every kind"
    category: raft
    severity: error
    capture: {peer: peerId, who: [peer.ID, name], until: {field: error, regex: 'after (\S+)$'}}
    when:
      - {msg: {is: "it is this"}, level: [warning, error], last-index: {gt: 5}, cmd: {exists: true}, kind: [one, two]}
      - {error: {regex: '^open (\S+|\d{2,3}): no [^a-c]file'}, hint: open the, func: {prefix: "ziti/"}, peer.ID: {suffix: "-x"}, node2: {not: {is: gone}}}
      - {text: {contains: "\"whole\":\"line\""}}
    unless:
      - {msg: benchmark, func: router}
    meaning: Meaning.
  - id: t-crash
    title: A crash
    category: process
    severity: critical
    when:
      - {msg: {prefix: "panic: "}}
      - {msg: database is gone}
    meaning: Meaning.
    samples: {match: ["panic: database is gone"]}
  - id: t-stack
    title: A crash at a place
    category: process
    severity: critical
    when: [{msg: {prefix: "panic: "}, frames: store.Open}]
    meaning: Meaning.
  - id: t-two-fields
    title: One number above another
    category: raft
    severity: info
    when: [{msg: numbers differ, a: {gt: $b}}]
    meaning: Meaning.
  - id: t-array
    title: Inside an array
    category: raft
    severity: info
    when: [{msg: peers are, peers.0.id: {is: me}}]
    meaning: Meaning.
  - id: t-word
    title: A pattern with a border
    category: raft
    severity: info
    when: [{msg: {regex: '\bword\b'}, hint: word}]
    meaning: Meaning.
diagnoses:
  - id: d-once
    title: Seen once
    kind: fault
    severity: critical
    summary: "{node} refuses {it.peer}."
    cause: Why.
    remedy: [{do: "Do this.", command: "ziti agent cluster list", danger: "loses data", versions: ">=1.2"}, {do: "Then that."}]
    when:
      - {confidence: certain, steps: [{see: t-fields, at: node, as: it, where: {until: "!"}}, {maybe: t-plain, at: node}]}
      - {confidence: likely, steps: [{see: t-fields, at: node, as: it, where: {who: "a|b", peer: "!~x"}}]}
  - id: d-often
    title: Seen often
    kind: client
    severity: info
    summary: "{node} said so {count} times."
    cause: Why.
    when:
      - {confidence: possible, steps: [{see: [t-plain, t-crash], at: node, times: 8, in: 5m}]}
      - {confidence: possible, steps: [{see: t-fields, at: node, times: 4, bind: {peer: p}}]}
      - {confidence: possible, steps: [{see: t-plain, times: 2, nodes: 2, in: 90s}]}
  - id: d-then
    title: One after the other
    kind: fault
    severity: error
    summary: "{node} did both."
    cause: Why.
    when:
      - {confidence: likely, steps: [{see: [t-plain, t-crash], at: node, as: a}, {see: t-word, at: node, within: {of: a, from: 0s, to: 90s}}]}
  - id: d-absent
    title: One without the other
    kind: fault
    severity: error
    summary: "{node} did one."
    cause: Why.
    when:
      - {confidence: likely, steps: [{see: t-plain, at: node, as: a}, {absent: t-crash, at: node, after: a}, {see: fact:killed, at: node}]}
