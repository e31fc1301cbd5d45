version: 1

diagnoses:
  - id: router-restarted
    title: A router or tunneler was stopped cleanly and started again
    program: any
    kind: transient
    severity: info
    summary: "{nodes} stopped cleanly and came back."
    cause: "Somebody or the service manager stopped the program and started it again. The connections through it broke, and clients made new ones."
    remedy: [{do: "Nothing."}]
    confirm: [{command: "ziti fabric list routers", expect: "ONLINE is true"}]
    rivals:
      - {cause: "A crash", tell: "there would be no line of a stop"}
    references: ["https://netfoundry.io/docs/openziti/reference/ha/monitoring-and-troubleshooting"]
    when:
      - {confidence: certain, steps: [{see: fact:returned, at: node}]}

  - id: router-unknown
    title: A router connects that the controllers do not know
    program: any
    kind: fault
    severity: warning
    summary: "Router {unknown.router} is refused by {node}: it is not enrolled here, or with another certificate."
    cause: "The router was deleted or re-created in the model, its certificate was replaced, or it belongs to another network."
    remedy:
      - {do: "See whether the controllers know the router. Add -j to see the fingerprints too.", command: "ziti edge list edge-routers 'limit none'", machine: "where you are logged in"}
      - {do: "If it does not belong here, stop it.", command: "sudo systemctl disable --now ziti-router", machine: "the router's host", danger: "All connections over it end"}
      - {do: "If it was deleted, it cannot enrol again: create a new one, and go on below where its directory is copied.", command: 'ziti edge create edge-router "${ROUTER_NAME:?its name}" -o router.jwt', machine: "where you are logged in", danger: "It gets a new id: everything that named the old one has to be set up again"}
      - {do: "If it is in the list and belongs here, enrol it again, as follows. This also writes its CA file again."}
      - {recipe: recipe-enrol-router, with: {router: "{unknown.router}"}}
    confirm: [{command: "ziti edge list edge-routers 'limit none'", expect: "the id is missing, or with -j its fingerprint differs"}]
    rivals:
      - {cause: "An expired certificate", tell: "the refusal would name two times"}
    hides: [router-reconnect-storm]
    shows: [router-unknown-to-controller, router-fp-mismatch, router-cert-unverified, router-enroll-incomplete, router-side-hello-refused, channel-hello-failed, router-side-no-controller-at-start, cert-unknown-authority]
    references: ["https://netfoundry.io/docs/openziti/reference/ha/routers"]
    when:
      # a controller that was away knows a router of meanwhile only when the leader reaches it again, some ten seconds after its start
      - {confidence: certain, steps: [{see: [router-unknown-to-controller, router-fp-mismatch], at: node, as: unknown}, {absent: start-controller, at: node, within: {of: unknown, from: -20s, to: 0s}}, {see: [router-unknown-to-controller, router-fp-mismatch], at: node, times: 2}]}
      - {name: by several, confidence: certain, summary: "Router {unknown.router} is refused by several controllers: it is not enrolled here, or with another certificate.", steps: [{see: [router-unknown-to-controller, router-fp-mismatch], as: unknown, times: 4, nodes: 2}]}
      - {name: for half a minute, confidence: certain, steps: [{see: [router-unknown-to-controller, router-fp-mismatch], at: node, as: unknown}, {see: [router-unknown-to-controller, router-fp-mismatch], at: node, within: {of: unknown, from: 30s, to: 15m}}]}
      - {name: its certificate is from another CA, confidence: certain, summary: "{node} refuses a router whose certificate comes from a CA that it does not trust.", steps: [{see: router-cert-unverified, at: node, as: unknown, times: 3, where: {error: "~unknown authority"}}]}
      - {name: it does not trust the controllers either, confidence: likely, summary: "The router {node} dials {refused.endpoint} and does not trust the CA of its certificate: the router was enrolled in another network, or its CA file is out of date.", steps: [{see: router-side-tls-failed, at: node, as: refused, times: 8, where: {error: "~unknown authority", endpoint: "!"}}, {absent: [peer-cert-unknown-authority, mesh-no-certs-matched]}]}
      - {name: its enrolment is not finished, confidence: likely, summary: "Router {unknown.router} is refused by {node}: a new enrolment was begun and not finished.", steps: [{see: router-enroll-incomplete, at: node, as: unknown, times: 8}, {absent: router-accepted, at: node, where: {routerId: $unknown.router}, within: {of: unknown, from: 0s, to: 10m}}]}

  - id: router-certificate-expired
    title: A router's certificate has expired
    program: any
    kind: fault
    severity: error
    summary: "{node} refuses a router whose certificate has expired."
    cause: "The router was off, or could not reach a controller, when its certificate should have been renewed."
    remedy:
      - {do: "See whether the clock is right. If it is wrong, set it: the certificate may be valid.", command: "timedatectl", machine: "the router's host", danger: "Do not restart the router before you have a new token: a connection that is still open would be lost"}
      - {do: "Enrol the router again, as follows."}
      - {recipe: recipe-enrol-router}
    confirm:
      - {command: 'sudo openssl x509 -noout -enddate -in "${CERT:?the file of identity.cert}"', expect: "a date in the past"}
    rivals:
      - {cause: "A controller's certificate", tell: "the refused address would be a controller's, and raft would miss it"}
    hides: [certificate-expired, router-reconnect-storm]
    shows: [router-refused-certificate-expired, cert-expired, router-side-cert-expired, router-certificate-expired, router-certificate-not-renewed-here, router-certificate-renewal-refused, router-new-certificate-not-in-use, router-side-hello-refused, router-cert-unverified, channel-hello-failed]
    references: ["https://netfoundry.io/docs/openziti/reference/ha/routers"]
    when:
      - {confidence: likely, steps: [{see: router-refused-certificate-expired, at: node, as: refusal, times: 2}, {absent: peer-cert-expired, during: refusal}]}
      - {confidence: certain, summary: "The certificate of the router {node} has expired.", steps: [{see: router-side-cert-expired, at: node}]}

  - id: link-dialled-at-old-address
    title: A router dials another router's old address
    program: any
    kind: fault
    severity: error
    summary: "{node} dials {dial.dialled} for a link with {told.router}, whose address is {told.ip}."
    cause: >-
      That router has a new address. Up to 1.6.6 the others keep using the address that they learnt first, until they are
      restarted. This is a known defect, openziti/ziti#3199; 1.6.7 has the fix.
    remedy:
      - do: "Restart the router that dials."
        command: "sudo systemctl restart ziti-router"
        machine: "{node}"
        danger: "All connections over it end; clients connect again"
      - {do: "Then upgrade the routers to 1.6.7 or later, one after the other.", danger: "All connections over a router end when it restarts"}
    confirm:
      - {command: "ziti fabric list routers", expect: "the column Listeners shows {told.ip}"}
    rivals:
      - {cause: "The other router has two addresses, and this one is unreachable", tell: "the column Listeners shows both"}
    references: ["https://github.com/openziti/ziti/issues/3199"]
    shows: [link-dial-fails, link-broken-off, link-not-accepted]
    over:
      - {see: link-registered, at: node}
    when:
      - confidence: certain
        steps:
          - {see: link-dial-fails, at: node, as: dial, where: {dialled: "!"}, bind: {key: key}}
          - {see: link-address-told, at: node, as: told, before: dial, where: {key: $key, ip: "!$dial.dialled"}, bind: {ip: address}} # a name has no ip
          - {absent: link-address-told, at: node, where: {key: $key, ip: $dial.dialled}}

  - id: router-connection-unsteady
    title: A router loses its controller again and again
    program: any
    kind: fault
    severity: warning
    summary: "{node} loses its connection to a controller every few minutes, and dials again each time."
    cause: >-
      Something on the way cuts the connection (a firewall, load balancer or VPN that ends what is idle or old), or the network loses
      packets. If another machine runs with the same identity, the two throw each other out.
    remedy:
      - {do: "See whether it breaks at even intervals: then a device on the way ends it. Let that device keep connections to the controller open.", command: "journalctl -u ziti-router -o cat | grep 'starting reconnection process' | tail -20", machine: "{node}"}
      - {do: "See whether the network loses packets, with the host of the controller.", command: 'ping -c 100 -i 0.2 "${HOST:?the host of the controller}"', machine: "{node}"}
      - {do: "Read why the controller ended the connection, if it did: its log of that second says it.", command: "journalctl -u ziti-controller --since '1 hour ago'", machine: "the host of the controller"}
    confirm: [{command: "ziti edge list edge-routers 'limit none'", expect: "the router goes online and offline"}]
    rivals:
      - {cause: "A controller that starts again and again", tell: "all routers lose it at the same moments"}
    references: ["https://netfoundry.io/docs/openziti/reference/ha/monitoring-and-troubleshooting"]
    shows: [router-side-connection-lost]
    when:
      - confidence: likely
        steps: # each loss leaves several lines, so they are told apart by time
          - {see: router-side-connection-lost, at: node, as: one}
          - {see: router-side-connection-lost, at: node, as: two, within: {of: one, from: 2m, to: 20m}}
          - {see: router-side-connection-lost, at: node, as: three, within: {of: two, from: 2m, to: 20m}}
          - {see: router-side-connection-lost, at: node, as: four, within: {of: three, from: 2m, to: 20m}}
          - {see: router-side-connection-lost, at: node, as: five, within: {of: four, from: 2m, to: 20m}}

  - id: router-reconnect-storm
    title: Routers connect again and again, or all at once
    program: any
    kind: fault
    severity: warning
    summary: "Router connections to {node} broke {count} times, at once or again and again."
    cause: >-
      If many do it at once, the cause is the controller or its network. If one router alternates between two addresses,
      its identity was copied.
    remedy:
      - {do: "Look at what {node} did at that moment: a restart, a freeze, a full disk."}
      - {do: "If one router alternates between two addresses, its identity was copied: stop the copy.", command: "sudo systemctl disable --now ziti-router", machine: "the host of the copy", danger: "All connections over it end; the copy is usually the newer installation"}
    confirm: [{command: "ziti edge list edge-routers 'limit none'", expect: "routers go online and offline"}]
    rivals:
      - {cause: "A restart of the controller", tell: "its start would come just before"}
      - {cause: "One copied identity", tell: "the same router id would alternate between two addresses"}
    references: ["https://netfoundry.io/docs/openziti/reference/ha/monitoring-and-troubleshooting"]
    shows: [router-disconnected, router-connects-a-second-time]
    when:
      # a router of 2.0 that starts is told of more controllers, and dials each anew: up to three breaks in as many seconds
      - {confidence: likely, steps: [{see: [router-disconnected, router-replaced], at: node, times: 8, in: 10s, as: broke}, {absent: [shutdown-begin, start-controller], at: node, within: {of: broke, from: -20s, to: 5s}}]}
      - {name: one identity that is used twice, confidence: likely, summary: "{node} refused router {broke.router} {count} times, because there already is a connection with its identity.", steps: [{see: router-connects-a-second-time, at: node, bind: {router: router}, times: 16, in: 10m, as: broke}]}
      - {confidence: possible, steps: [{see: [router-disconnected, router-replaced], at: node, bind: {router: router}, times: 6, in: 10m, as: broke}, {absent: [shutdown-begin, start-controller], at: node, within: {of: broke, from: -20s, to: 5s}}]}
