version: 1
signatures:
  - id: router-unknown
    capture:
      router: routerId
disable: [apply-error]
