# Two services that a tunneler in proxy mode offers on one port.
version: 1

signatures:
  - id: tunnel-proxy-listening
    title: Tunneler opened a service's proxy port
    category: tunnel
    severity: info
    program: tunnel
    operation: intercept a service
    when: [{msg: {is: service is listening}, func: handleTCP}] # tunnel/intercept/proxy/proxy.go
    capture: {service: service, address: addr}
    meaning: Local applications can now reach the service at this address.
    samples:
      match: ['{"addr":"0.0.0.0:8080","func":"github.com/openziti/ziti/tunnel/intercept/proxy.(*interceptor).handleTCP","level":"info","msg":"service is listening","service":"wiki","time":"2026-04-02T08:00:00.000Z"}']
      no-match: ['{"addr":"0.0.0.0:8080","func":"github.com/openziti/ziti/tunnel/intercept/proxy.(*interceptor).handleTCP","level":"info","msg":"service stopped","service":"wiki","time":"2026-04-02T08:00:00.000Z"}']

diagnoses:
  - id: tunnel-proxy-port-shared
    title: Two services have the same proxy port
    layer: bind
    headline: '{node} cannot offer {failed.serviceName}, because {holder.service} has its proxy port'
    resolved-headline: '{node} could not offer {failed.serviceName}, because {holder.service} had its proxy port'
    program: any
    states-cause: true
    kind: fault
    severity: error
    summary: >-
      {node} opened {address} for {holder.service}, and then found it in use when it tried to open it for
      {failed.serviceName}. Each service needs a port of its own.
    resolved-summary: >-
      {node} had opened {address} for {holder.service}, so it could not open it for {failed.serviceName}.
    remedy:
      - repair: Give {failed.serviceName} another port in the tunneler's service list, or in its `proxy.v1` config.
        command: '@change-config'
        run-on: '{node}'
      - repair: Restart the tunneler, unless you changed the service's config.
        command: '@restart ziti-router'
        run-on: '{node}'
        warning: restarting drops every connection through the tunneler and, on a router, those of its other clients.
      - confirm: Confirm the fix by connecting to {failed.serviceName} at its new port.
      - prevent: Give each service in the tunneler's list a port of its own.
        for: resolved
    confirm:
      - command: '@show-port {address.port}'
        expect: the tunneler itself
    alternatives:
      - cause: The tunneler had just released the port, and another process took it.
        check: the port would belong to that process.
    references: ["https://netfoundry.io/docs/openziti/reference/configuration/router"]
    evidence: [tunnel-intercept-failed]
    resolved-by:
      - {see: tunnel-proxy-listening, at: node, where: {service: $failed.serviceName}}
      - {see: [tunneler-starts, router-side-started], at: node}
    when:
      - confidence: likely
        blame: [node]
        starts-at: failed
        steps:
          - {see: tunnel-intercept-failed, at: node, as: failed, bind: {taken-address: address}}
          - {see: tunnel-proxy-listening, at: node, as: holder, where: {address: $address, service: '!$failed.serviceName'}, within: {of: failed, from: -5s, to: 1s}}
