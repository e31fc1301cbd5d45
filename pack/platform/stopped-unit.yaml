# The steps that replace one with `finds: running` if zlog collect found the unit stopped.
version: 1

recipes:
  - id: recipe-stopped-unit
    title: Start a stopped systemd unit
    steps:
      - do: Find out why {unit|the unit} stopped. Its state was {state|inactive or failed} when the logs were collected.
        command: '@log-last {unit|the systemd unit, such as ziti-router} 50'
        run-on: the host
      - do: Start {unit|the unit}, unless it is meant to stay down.
        command: '@start {unit|the systemd unit, such as ziti-router}'
        run-on: the host
