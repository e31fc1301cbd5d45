version: 1

diagnoses:
  - id: dial-no-path
    title: There is no way between the client's router and the host's
    program: any
    kind: fault
    severity: error
    summary: "Dials of {dial.service} fail since {dial.since|the logs begin}: no link leads from {dial.from|the client's router} to {dial.to|the host's router}. {dial.whom}"
    cause: "The link between the two routers is down, and there is no way around it. Clients of other routers may still come through."
    remedy:
      - {do: "See which links there are.", command: "ziti fabric list links", machine: "where you are logged in to the controller"}
      - {do: "See why the link cannot be built: a firewall, a VPN that is down, an address that has changed.", machine: "{dial.from|the client's router}"}
    confirm: [{command: "ziti fabric list links", expect: "none between the two routers"}]
    rivals: [{cause: "The controller has forgotten a link that stands", tell: "the log of a router would have the link, and nothing about its end"}]
    references: ["https://netfoundry.io/docs/openziti/support/circuit-create-error-codes"]
    shows: [client-dial-failed, sdk-code-conn-closed, dial-no-path-between-routers]
    when: [{confidence: certain, steps: [{see: "fact:dial-fails", as: dial, where: {why: no-path}}]}]

  - id: dial-router-without-controller
    title: The client's router does not reach a controller
    program: any
    kind: fault
    severity: error
    summary: "Dials of {dial.service} fail since {dial.since|the logs begin}: {dial.router|the client's router} asks the controllers and gets no answer. {dial.whom}"
    cause: "The router takes dials, but its control channel to the controllers is dead, so that nobody can give it a way to the host. Clients of other routers may still come through."
    remedy:
      - {do: "Try the controller's control port from the router.", command: "nc -vz -w 5 {dial.controller|the controller} 6262", machine: "{dial.router|the client's router}"}
      - {do: "Open the way to that port again (firewall, provider). If the router does not come back by itself, restart it.", command: "sudo systemctl restart ziti-router", machine: "{dial.router|the client's router}", danger: "connections through this router break"}
    confirm: [{command: "ziti edge list edge-routers", expect: "the client's router is not online"}]
    rivals: [{cause: "The controllers hang", tell: "routers elsewhere would miss them, too"}]
    references: ["https://netfoundry.io/docs/openziti/support/circuit-create-error-codes"]
    shows: [client-dial-failed, sdk-code-conn-closed, sdk-code-timeout, client-dial-failed-at-router, client-dial-no-answer]
    when: [{confidence: certain, steps: [{see: "fact:dial-fails", as: dial, where: {step: controller, why: "no-answer|no-controller"}}]}]

  - id: dial-routers-silent
    title: A router on the way does not answer
    program: any
    kind: fault
    severity: error
    summary: "Dials of {dial.service} fail since {dial.since|the logs begin}: a router on the way does not do its part in time. {dial.whom}"
    cause: "It is overloaded or hangs, or its control channel is slow."
    remedy:
      - {do: "See which routers answer, and how long they take.", command: "ziti fabric list routers", machine: "where you are logged in to the controller"}
    confirm: [{command: "ziti fabric list routers", expect: "a router on the way is missing or not online"}]
    rivals: [{cause: "The host does not answer", tell: "the line would name a terminator"}]
    references: ["https://netfoundry.io/docs/openziti/support/circuit-create-error-codes"]
    shows: [client-dial-failed, sdk-code-conn-closed]
    when: [{confidence: likely, steps: [{see: "fact:dial-fails", as: dial, where: {why: "routers-silent|link-gone"}}]}]

  - id: dial-egress-misconfigured
    title: The host's router cannot dial the server
    program: any
    kind: fault
    severity: error
    summary: "Dials of {dial.service} fail since {dial.since|the logs begin}: the router that should connect to the server is not configured for it. {dial.whom}"
    cause: "The service's terminator names a way of dialling, or an address, that the router does not have."
    remedy:
      - {recipe: recipe-see-hosts, with: {service: "{dial.service}"}}
    confirm: [{command: "ziti edge list terminators", expect: "a binding that the router's configuration does not have"}]
    rivals: [{cause: "The server refuses", tell: "the line would name a connection that failed"}]
    references: ["https://netfoundry.io/docs/openziti/support/circuit-create-error-codes"]
    shows: [client-dial-failed, sdk-code-conn-closed]
    when: [{confidence: certain, steps: [{see: "fact:dial-fails", as: dial, where: {why: misconfigured}}]}]

  - id: dial-link-forgotten-by-controller
    title: The controller has forgotten a link that still stands
    program: any
    kind: fault
    severity: error
    summary: "Dials of {dial.service} fail since {dial.since|the logs begin}: the controller knows no way from {dial.from|the client's router} to {dial.to|the host's router}, though their link stands. {dial.whom}"
    cause: "The control connection of the router broke and was replaced at once. When the controller noticed the end of the old one it took the router's links out of its books (openziti/ziti#4196, #4198)."
    remedy:
      - {do: "Restart this router: it reports its links anew.", command: "sudo systemctl restart ziti-router", machine: "{dial.router|the client's router}", danger: "connections through this router break"}
      - {do: "Upgrade the controller and the routers to a release that has the repair."}
    confirm: [{command: "ziti fabric list links", expect: "none between the two routers, though both have it in their logs"}]
    rivals: [{cause: "The link is down", tell: "a router would say that it lost it"}]
    references: ["https://github.com/openziti/ziti/issues/4196", "https://github.com/openziti/ziti/issues/4198"]
    shows: [client-dial-failed, sdk-code-conn-closed, dial-no-path-between-routers]
    when: [{confidence: likely, steps: [{see: "fact:dial-fails", as: dial, where: {why: link-forgotten}}]}]

  - id: link-unsteady
    title: A link between routers is lost again and again
    program: any
    kind: fault
    severity: warning
    summary: "The link from {link.from|one router} to {link.to|another} was lost {link.times} times since {link.since}, and came back each time. {link.cut| }"
    cause: "Each loss breaks the connections that go over the link, or sends them another way. The network between the two routers loses packets, or something on the way, such as a firewall, ends connections after some time."
    remedy:
      - {do: "Watch the network between the two routers for some minutes.", command: "mtr --report {link.to|the other router}", machine: "{link.from|one of the routers}"}
      - {do: "Look at time limits for connections in firewalls, VPNs and load balancers between them."}
    confirm: [{command: "ziti fabric list links", expect: "the link stands at the moment"}]
    rivals: [{cause: "One of the routers restarts again and again", tell: "its log would have a start at each loss"}]
    references: ["https://netfoundry.io/docs/openziti/reference/ha/monitoring-and-troubleshooting"]
    shows: [link-heartbeat-missing, link-broken-off, link-dial-fails, circuit-cut-for-lack-of-path, dial-no-path-between-routers]
    when: [{confidence: likely, steps: [{see: "fact:link-unsteady", as: link}]}]

  - id: link-down
    title: A link between routers is down
    program: any
    kind: fault
    severity: error
    summary: "The link from {link.from|one router} to {link.to|another} was lost at {link.since}, and cannot be built again. {link.cut| }"
    cause: "What goes from one of the two routers to the other needs another way, through a third router. Without one, clients of the one do not reach what is hosted behind the other."
    remedy:
      - {do: "Try the port of the other router.", command: "nc -vz -w 5 {fails.address.host|the other router} {fails.address.port|its port}", machine: "{link.from|the router that builds the link}"}
      - {do: "If it does not answer, look at firewalls, VPNs and routes between the two, and whether the other router runs. The link comes back by itself within five minutes."}
    confirm: [{command: "ziti fabric list links", expect: "no link between the two"}]
    rivals: [{cause: "The other router was taken away for good", tell: "it would not be in the list of routers"}]
    references: ["https://netfoundry.io/docs/openziti/reference/ha/monitoring-and-troubleshooting"]
    explains: [dial-no-path]
    shows: [link-heartbeat-missing, link-broken-off, link-dial-fails, circuit-cut-for-lack-of-path]
    when:
      - name: dials need it
        confidence: certain
        summary: "Dials of {dial.service} fail since {dial.since}: the link from {link.from} to {link.to} was lost at {link.since}, and cannot be built again. {dial.whom}"
        steps: [{see: "fact:link-lost", as: link, where: {now: "yes"}}, {see: link-dial-fails, at: node, as: fails, within: {of: link, from: 2m, to: 10000h}}, {see: "fact:dial-fails", as: dial, where: {why: no-path, from: $link.from, to: $link.to}}]
      - name: dials need it the other way
        confidence: certain
        summary: "Dials of {dial.service} fail since {dial.since}: the link from {link.from} to {link.to} was lost at {link.since}, and cannot be built again. {dial.whom}"
        steps: [{see: "fact:link-lost", as: link, where: {now: "yes"}}, {see: link-dial-fails, at: node, as: fails, within: {of: link, from: 2m, to: 10000h}}, {see: "fact:dial-fails", as: dial, where: {why: no-path, from: $link.to, to: $link.from}}]
      - {name: by itself, confidence: certain, steps: [{see: "fact:link-lost", as: link, where: {now: "yes"}}, {see: link-dial-fails, at: node, as: fails, within: {of: link, from: 2m, to: 10000h}}]}

  - id: link-was-down
    title: A link between routers was down
    program: any
    kind: transient
    severity: info
    summary: "The link from {link.from|one router} to {link.to|another} was lost at {link.since} and was back at {link.until}. {link.cut| }"
    cause: "A router or the network between the two was away for that time."
    remedy: [{do: "Nothing. If somebody asks why their connection broke at that time: this is why."}]
    confirm: [{command: "ziti fabric list links", expect: "the link stands"}]
    rivals: [{cause: "One of the two routers was restarted", tell: "its log has a start at that time"}]
    references: ["https://netfoundry.io/docs/openziti/reference/ha/monitoring-and-troubleshooting"]
    when: [{confidence: certain, steps: [{see: "fact:link-lost", as: link, where: {now: "no"}}]}]
