version: 1

recipes:
  - id: recipe-see-hosts
    title: How to see who hosts a service
    steps:
      - {do: "See who hosts it. An empty list means nobody.", command: "ziti edge list terminators 'service.name=\"{service|its name}\"'", machine: "where you are logged in to the controller"}

  - id: recipe-see-access
    title: How to see who may dial a service
    steps:
      - {do: "See what its policies lack for this client.", command: "ziti edge policy-advisor identities {client|the client's identity} {service|the service}", machine: "where you are logged in to the controller"}

diagnoses:
  - id: dial-host-stopped
    title: The program that hosts the service was stopped
    program: any
    kind: fault
    severity: error
    summary: "Dials of {dial.service} fail since {dial.since|the logs begin}: {dial.host}, which hosts it, was stopped at {dial.stopped} and has not started again. {dial.whom}"
    cause: "A service works only while a program hosts it. This one ended, and no other hosts the service, so the controller has nobody to connect clients to."
    remedy:
      - {do: "Start the host again.", command: "sudo systemctl start ziti-edge-tunnel", machine: "{dial.host|the host}"}
      - {recipe: recipe-see-hosts, with: {service: "{dial.service}"}}
    confirm: [{command: "ziti edge list terminators", expect: "none of the service"}]
    rivals: [{cause: "The host runs, but has lost its routers", tell: "its log would go on after that time"}]
    references: ["https://netfoundry.io/docs/openziti/support/circuit-create-error-codes"]
    shows: [client-dial-failed, sdk-code-conn-closed, dial-service-no-terminators]
    when: [{confidence: certain, steps: [{see: "fact:dial-fails", as: dial, where: {why: host-stopped}}]}]

  - id: dial-host-lacks-policy
    title: The host may not host the service
    program: any
    kind: fault
    severity: error
    summary: "Nobody hosts {dial.service}. {dial.host} gets it only to dial it: it has a Dial policy for it, and no Bind policy."
    cause: "To host a service an identity needs a service policy of type Bind. With one of type Dial its tunneler listens for clients of the service instead."
    remedy:
      - {do: "See which policy it lacks.", command: "ziti edge policy-advisor identities {dial.host|the host's identity} {dial.service}", machine: "where you are logged in to the controller"}
      - {do: "Give it a Bind policy for the service. It begins to host within seconds.", command: "ziti edge create service-policy {dial.service}-bind Bind --identity-roles @{dial.host|the host's identity} --service-roles @{dial.service}", machine: "where you are logged in to the controller"}
    confirm: [{command: "ziti edge policy-advisor identities {dial.host|the host's identity} {dial.service|the service}", expect: "Bind: N"}]
    rivals: [{cause: "The host has lost its routers", tell: "the answer would be Bind: Y"}]
    references: ["https://netfoundry.io/docs/openziti/learn/core-concepts/security/authorization/policies/overview"]
    shows: [client-dial-failed, sdk-code-conn-closed, dial-service-no-terminators]
    when: [{confidence: likely, steps: [{see: "fact:dial-fails", as: dial, where: {why: host-may-not}}]}]

  - id: dial-nobody-hosts
    title: Nobody hosts the service
    program: any
    kind: fault
    severity: error
    summary: "Dials of {dial.service} fail since {dial.since|the logs begin}: no program hosts it. {dial.whom}"
    cause: "The host is down or not connected, or it has no Bind policy for the service. Its own log tells which."
    remedy:
      - {recipe: recipe-see-hosts, with: {service: "{dial.service}"}}
      - {do: "See whether the program that should host it runs.", command: "systemctl status ziti-edge-tunnel", machine: "{dial.host|the host}"}
      - {do: "If it runs, see whether it may host the service.", command: "ziti edge policy-advisor services {dial.service} -q", machine: "where you are logged in to the controller"}
    confirm: [{command: "ziti edge list terminators", expect: "none of the service"}]
    rivals: [{cause: "The host is there, under a name that the client does not ask for", tell: "the list would have a terminator with an identity"}]
    references: ["https://netfoundry.io/docs/openziti/support/circuit-create-error-codes"]
    shows: [client-dial-failed, sdk-code-conn-closed, dial-service-no-terminators]
    when: [{confidence: certain, steps: [{see: "fact:dial-fails", as: dial, where: {why: nobody-hosts}}]}]

  - id: dial-server-refuses
    title: The server behind the service refuses connections
    program: any
    kind: fault
    severity: error
    summary: "Dials of {dial.service} fail since {dial.since|the logs begin}: nothing listens at {dial.server|the server's address}, to which the host connects. {dial.whom}"
    cause: "The network works: each dial comes to the host, which cannot connect to the server behind it. The server is down, or listens at another address or port."
    remedy:
      - {do: "Try it from the host.", command: "nc -vz {dial.server.host|the server} {dial.server.port|its port}", machine: "{dial.host|the host}"}
      - {do: "Start the server, or correct its address in the service's host configuration."}
    confirm: [{command: "nc -vz -w 5 {dial.server.host|the server} {dial.server.port|its port}", expect: "on the host: connection refused"}]
    rivals: [{cause: "A firewall that rejects", tell: "the same command would work on the server itself"}]
    references: ["https://netfoundry.io/docs/openziti/support/circuit-create-error-codes"]
    shows: [client-dial-failed, sdk-code-conn-closed, host-refused-the-client]
    when: [{confidence: certain, steps: [{see: "fact:dial-fails", as: dial, where: {why: refused}}]}]

  - id: dial-server-name-unknown
    title: The host cannot resolve the name of the server
    program: any
    kind: fault
    severity: error
    summary: "Dials of {dial.service} fail since {dial.since|the logs begin}: the name {dial.server|of the server} cannot be resolved on the host. {dial.whom}"
    cause: "The network works: each dial comes to the host. The host's configuration names the server, and the host's DNS knows no such name."
    remedy:
      - {do: "Look the name up on the host.", command: "getent hosts {dial.server.host,dial.server|the server's name}", machine: "{dial.host|the host}"}
      - {do: "Put the name back into DNS, or correct it in the service's host configuration."}
    confirm: [{command: "getent hosts {dial.server.host,dial.server|the server's name}", expect: "on the host: nothing"}]
    rivals: [{cause: "The host's DNS server was away for a moment", tell: "the name would be found now"}]
    references: ["https://netfoundry.io/docs/openziti/learn/core-concepts/services/overview"]
    shows: [client-dial-failed, sdk-code-conn-closed, host-refused-the-client]
    when: [{confidence: certain, steps: [{see: "fact:dial-fails", as: dial, where: {why: name-unknown}}]}]

  - id: dial-server-silent
    title: The server behind the service does not answer
    program: any
    kind: fault
    severity: error
    summary: "Dials of {dial.service} fail since {dial.since|the logs begin}: {dial.server|the server behind the host} does not answer the host. {dial.whom}"
    cause: "The network works: each dial comes to the host. The server hangs or is off, or a firewall between them drops the packets."
    remedy:
      - {do: "Try it from the host.", command: "nc -vz -w 5 {dial.server.host|the server} {dial.server.port|its port}", machine: "{dial.host|the host}"}
      - {do: "Look at the server, and at firewalls between it and the host."}
    confirm: [{command: "nc -vz -w 5 {dial.server.host|the server} {dial.server.port|its port}", expect: "on the host: it times out"}]
    rivals: [{cause: "The host itself hangs", tell: "its log would have no line about the dial"}]
    references: ["https://netfoundry.io/docs/openziti/support/circuit-create-error-codes"]
    shows: [client-dial-failed, sdk-code-conn-closed, host-refused-the-client]
    when: [{confidence: likely, steps: [{see: "fact:dial-fails", as: dial, where: {step: server, why: no-answer}}]}]

  - id: dial-egress-offline
    title: The host's router has lost the controller
    program: any
    kind: fault
    severity: error
    summary: "Dials of {dial.service} fail since {dial.since|the logs begin}: it has hosts, but their router, {dial.egress|whichever it is}, is not connected to the controller. {dial.whom}"
    cause: "The router is down, or its control channel is. Its own log tells which."
    remedy:
      - {do: "See which routers are online.", command: "ziti edge list edge-routers", machine: "where you are logged in to the controller"}
      - {do: "Start that router, or open its way to the controller's control port.", machine: "{dial.egress|the host's router}"}
    confirm: [{command: "ziti edge list edge-routers", expect: "the host's router is not online"}]
    rivals: [{cause: "The controller was restarted, and its routers come back", tell: "they would be online within a minute"}]
    references: ["https://netfoundry.io/docs/openziti/support/circuit-create-error-codes"]
    shows: [dial-router-disconnected, router-silent, client-dial-failed, sdk-code-conn-closed]
    when: [{confidence: certain, steps: [{see: "fact:dial-fails", as: dial, where: {why: router-gone}}]}]

  - id: dial-host-silent
    title: The host does not answer
    program: any
    kind: fault
    severity: error
    summary: "Dials of {dial.service} fail since {dial.since|the logs begin}: they come to the host's router, and the host does not answer it. {dial.whom}"
    cause: "The machine that hosts the service sleeps or hangs, or its connection to the router is dead."
    remedy:
      - {do: "See whether the hosting program runs, and restart it if it hangs.", machine: "{dial.host|the host}"}
      - {recipe: recipe-see-hosts, with: {service: "{dial.service}"}}
    confirm: [{command: "ziti edge list terminators", expect: "the host is still in the list"}]
    rivals: [{cause: "The server behind the host is slow", tell: "the host's log would have a line about the dial"}]
    references: ["https://netfoundry.io/docs/openziti/support/circuit-create-error-codes"]
    shows: [client-dial-failed, sdk-code-conn-closed]
    when: [{confidence: certain, steps: [{see: "fact:dial-fails", as: dial, where: {why: host-silent}}]}]

  - id: dial-host-refuses
    title: The host refuses the dial
    program: any
    kind: fault
    severity: error
    summary: "Dials of {dial.service} fail since {dial.since|the logs begin}: they come to the host, which refuses them. {dial.whom}"
    cause: "The hosting program could not, or would not, connect to the server behind it. Its own log says why at that moment."
    remedy:
      - {do: "Read the host's log of that time."}
    confirm: [{command: "ziti edge list terminators", expect: "the host is in the list"}]
    rivals: [{cause: "The host has just left", tell: "the router would say that it does not find the host"}]
    references: ["https://netfoundry.io/docs/openziti/support/circuit-create-error-codes"]
    shows: [client-dial-failed, sdk-code-conn-closed, host-refused-the-client]
    when: [{confidence: likely, steps: [{see: "fact:dial-fails", as: dial, where: {why: host-refused}}]}]

  - id: dial-address-not-allowed
    title: The host may not connect to that address
    program: any
    kind: fault
    severity: error
    summary: "Dials of {dial.service} fail since {dial.since|the logs begin}: the service's host configuration does not allow the address, port or protocol that the client asks for. {dial.whom}"
    cause: "Clients catch more than the host forwards: the service's intercept configuration has addresses or ports that its host configuration does not allow."
    remedy:
      - {do: "Compare the addresses and ports of the two configurations.", command: "ziti edge list configs", machine: "where you are logged in to the controller"}
    confirm: [{command: "ziti edge list configs", expect: "intercept.v1 has addresses, ports or protocols that host.v1 does not allow"}]
    rivals: [{cause: "The server refuses", tell: "the host's log would say that it tried to connect"}]
    references: ["https://netfoundry.io/docs/openziti/learn/core-concepts/services/overview"]
    shows: [client-dial-failed, sdk-code-conn-closed]
    when: [{confidence: certain, steps: [{see: "fact:dial-fails", as: dial, where: {why: not-allowed}}]}]

  - id: dial-host-left
    title: The host has just left
    program: any
    kind: fault
    severity: error
    summary: "Dials of {dial.service} fail since {dial.since|the logs begin}: the controller sends them to a host that is no longer connected to its router. {dial.whom}"
    cause: "The host ended, and the controller was not told. It finds out by itself within minutes; a terminator that stays must be deleted."
    remedy:
      - {recipe: recipe-see-hosts, with: {service: "{dial.service}"}}
    confirm: [{command: "ziti edge list terminators", expect: "a terminator of a host that does not run"}]
    rivals: [{cause: "The host is there and hangs", tell: "the dial would time out"}]
    references: ["https://netfoundry.io/docs/openziti/support/circuit-create-error-codes"]
    shows: [client-dial-failed, sdk-code-conn-closed]
    when: [{confidence: certain, steps: [{see: "fact:dial-fails", as: dial, where: {why: host-left}}]}]

  - id: dial-host-not-logged-in
    title: The host is not logged in
    program: any
    kind: fault
    severity: error
    summary: "Dials of {dial.service} fail since {dial.since|the logs begin}: nobody hosts it, and {dial.host|the host} has no login at a controller."
    cause: "Without a login a program can host nothing. Its log says why it has none: a refused certificate, an identity that was disabled or deleted, a controller that it does not reach."
    remedy:
      - {do: "See whether the host's identity is there, enabled and enrolled.", command: "ziti edge list identities 'name=\"{dial.host|its name}\"'", machine: "where you are logged in to the controller"}
      - {recipe: recipe-see-hosts, with: {service: "{dial.service}"}}
    confirm: [{command: "ziti edge list identities", expect: "the identity is missing, or disabled"}]
    rivals: [{cause: "The host does not reach the controller", tell: "its log would say so, and the identity be in order"}]
    references: ["https://netfoundry.io/docs/openziti/support/circuit-create-error-codes"]
    shows: [client-dial-failed, sdk-code-conn-closed, dial-service-no-terminators]
    when: [{confidence: likely, steps: [{see: "fact:dial-fails", as: dial, where: {why: host-not-logged-in}}]}]

  - id: dial-host-barred
    title: The network does not let the host offer the service
    program: any
    kind: fault
    severity: error
    summary: "Dials of {dial.service} fail since {dial.since|the logs begin}: {dial.host|the host} wants to host it, and is refused."
    cause: "The host has no Bind policy for the service any more, or no router that both may use."
    remedy:
      - {do: "See what it lacks.", command: "ziti edge policy-advisor identities {dial.host|the host's identity} {dial.service}", machine: "where you are logged in to the controller"}
    confirm: [{command: "ziti edge policy-advisor identities {dial.host|the host's identity} {dial.service|the service}", expect: "Bind: N, or no common routers"}]
    rivals: [{cause: "The host asked before the policy came", tell: "the answer would be Bind: Y"}]
    references: ["https://netfoundry.io/docs/openziti/learn/core-concepts/security/authorization/policies/overview"]
    shows: [client-dial-failed, sdk-code-conn-closed, dial-service-no-terminators]
    when: [{confidence: certain, steps: [{see: "fact:dial-fails", as: dial, where: {why: host-barred}}]}]
