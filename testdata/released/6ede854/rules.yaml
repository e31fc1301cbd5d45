version: 1
signatures:
  - id: site-the-sidecar-failed-to-start
    title: 'TODO what it says, in plain words: the sidecar failed to start'
    category: site
    severity: error
    when:
      - {msg: the sidecar failed to start}
    capture:
      sidecar: sidecar
    meaning: 'TODO the mechanism behind the line, and what to look at next.'
    samples:
      match:
        - '{"level":"error","msg":"the sidecar failed to start","sidecar":"envoy","time":"2026-11-22T03:00:04.000Z"}'
      other:
        - '{"level":"info","msg":"another line","time":"2026-01-01T00:00:00.000Z"}'
