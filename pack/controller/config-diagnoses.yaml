version: 1

diagnoses:
  - id: config-malformed
    title: The configuration file cannot be parsed
    kind: fault
    severity: critical
    summary: "{node} did not start: its configuration is not valid: {bad.error}"
    cause: "The file is not valid YAML, or a value has the wrong kind."
    remedy:
      - {do: "Correct the file at the place that the message names. Tabs and missing colons are the usual cause.", machine: "{node}", danger: "Leave db and dataDir as they were: with other values it starts without its data"}
      - {recipe: recipe-start, with: {node: "{node}"}}
    confirm:
      - {command: "sudo python3 -c 'import sys,yaml; yaml.safe_load(open(sys.argv[1]))' \"${CONFIG:?its configuration file}\"", expect: "the same complaint"}
    rivals:
      - {cause: "A section with another release's name", tell: "the file would parse, and the section be missing"}
    references: ["https://netfoundry.io/docs/openziti/reference/ha/bootstrapping/configuration"]
    hides: [controller-panic, restart-loop, killed-without-trace]
    shows: [start-failed-config, go-panic, panic-config, panic-at-start, panic-logged, raft-start-failed, controller-did-not-start, raft-timing-invalid, edge-address-not-found, peer-conn-refused]
    over:
      - {see: fact:came-up, at: node}
    when:
      - {confidence: certain, steps: [{see: config-yaml-invalid, at: node, as: bad}]}
      - {confidence: likely, steps: [{see: config-value-wrong, at: node, as: bad}]}
      - {name: raft refuses the timing, confidence: certain, steps: [{see: raft-timing-invalid, at: node, as: bad}]}
      - {name: settings that do not fit together, confidence: certain, steps: [{see: [edge-address-not-found, advertise-unparsable, xweb-binding-unknown], at: node, as: bad}]}
      - {name: a panic while the configuration is loaded, confidence: possible, steps: [{see: panic-config, at: node, as: bad, where: {error: "!~x509: "}}, {absent: [spiffe-bad-path, no-spiffe-self, spiffe-subject-mismatch, spiffe-multiple-uris, trust-domain-panic, identity-load-failed, identity-file-unreadable, no-db-section, no-datadir, no-advertise-config, config-nil-text, config-section-missing, config-file-unreadable, db-open-failed], at: node}]}
      - {name: a setting that the start gives up for, confidence: possible, steps: [{see: start-failed-config, at: node, as: bad, where: {error: "!~x509: "}}, {absent: [spiffe-bad-path, no-spiffe-self, spiffe-subject-mismatch, spiffe-multiple-uris, trust-domain-panic, identity-load-failed, identity-file-unreadable, no-db-section, no-datadir, no-advertise-config, config-nil-text, config-section-missing, config-file-unreadable, db-open-failed, config-yaml-invalid, config-value-wrong, peer-cert-wrong-name], at: node}]}

  - id: config-wrong-section
    title: A required section of the configuration is missing or has the name of another release
    kind: fault
    severity: critical
    summary: "{node} did not start: its configuration has no section for its database or cluster."
    cause: >-
      The section was called raft up to 1.3 and cluster later; db is for a controller that stands alone. A release ignores
      a name that it does not know, and then nothing is left.
    remedy:
      - {do: "See which sections the configuration has.", command: "sudo grep -nE '^(db|raft|cluster):' \"${CONFIG:?its configuration file}\"", machine: "{node}"}
      - {do: "Add the section that this release knows: raft, with the dataDir that it had.", versions: "<1.4", machine: "{node}", danger: "With another dataDir it starts without its data; a controller that stands alone needs db instead, with the file that it had"}
      - {do: "Add the section that this release knows: cluster, with the dataDir that it had.", versions: ">=1.4", machine: "{node}", danger: "With another dataDir it starts without its data; a controller that stands alone needs db instead, with the file that it had"}
      - {recipe: recipe-start, with: {node: "{node}"}}
    confirm:
      - {command: "sudo grep -nE '^(db|raft|cluster):' \"${CONFIG:?its configuration file}\"", expect: "none, or one that this release does not know"}
    rivals:
      - {cause: "A file that does not parse", tell: "the message would begin with yaml:"}
    references: ["https://netfoundry.io/docs/openziti/reference/ha/bootstrapping/configuration"]
    hides: [controller-panic, restart-loop, config-malformed]
    shows: [no-db-section, no-datadir, config-section-missing, start-failed-config, panic-config, panic-at-start, peer-conn-refused]
    over:
      - {see: fact:came-up, at: node}
    when:
      - {confidence: certain, steps: [{see: [no-db-section, no-datadir], at: node}]}
      - {name: another section, confidence: certain, summary: "{node} did not start: {lacks.error}", steps: [{see: config-section-missing, at: node, as: lacks}]}

  - id: config-missing-advertise-address
    title: No advertise address is configured
    kind: fault
    severity: critical
    summary: "{node} did not start: ctrl.options.advertiseAddress is missing."
    cause: "A controller in a cluster must say at which address the other controllers reach it."
    remedy:
      - {do: "Set ctrl.options.advertiseAddress to the address under which the other controllers reach it, such as tls:host:6262. Its certificate must cover that host.", machine: "{node}", danger: "A member keeps the address that it has in `ziti agent cluster list`"}
      - {recipe: recipe-start, with: {node: "{node}"}}
    confirm:
      - {command: 'sudo grep -n advertiseAddress "${CONFIG:?its configuration file}"', expect: "nothing"}
    rivals:
      - {cause: "An address that the certificate does not cover", tell: "the message would name the host"}
      - {cause: "Another key with nothing after it, where 1.x panics", tell: "advertiseAddress is there, and dataDir, db or listener is empty"}
    references: ["https://netfoundry.io/docs/openziti/reference/ha/bootstrapping/configuration"]
    hides: [controller-panic, restart-loop, config-malformed]
    shows: [no-advertise-config, config-nil-text, start-failed-config, panic-config, panic-at-start, peer-conn-refused]
    over:
      - {see: fact:came-up, at: node}
    when:
      - {confidence: certain, steps: [{see: no-advertise-config, at: node}]}
      - {name: a release that panics, confidence: likely, steps: [{see: config-nil-text, at: node}]}

  - id: config-file-missing
    title: The configuration file does not exist
    kind: fault
    severity: critical
    summary: "{node} did not start: its configuration file could not be read."
    cause: "The path on the command line or in the unit is wrong, or the service's user may not read the file."
    remedy:
      - {do: "See which file the service starts with, and in which directory.", command: "systemctl cat ziti-controller", machine: "{node}"}
      - {do: "Correct the path there, or restore the file and allow the user of the service to read it.", machine: "{node}", danger: "Do not make a new configuration for a controller that had one: with another dataDir it starts without its data"}
      - {recipe: recipe-start, with: {node: "{node}"}}
    confirm:
      - {command: 'sudo ls -l "${CONFIG:?the file in that command}"', expect: "no such file, or no permission"}
    rivals:
      - {cause: "A file of the identity is missing", tell: "the message would be about loading an identity"}
    references: ["https://netfoundry.io/docs/openziti/reference/ha/bootstrapping/configuration"]
    hides: [controller-panic, restart-loop]
    shows: [start-failed-config, go-panic, panic-config, panic-at-start, peer-conn-refused]
    over:
      - {see: fact:came-up, at: node}
    when:
      - {confidence: certain, steps: [{see: config-file-unreadable, at: node}]}

  - id: port-in-use
    title: A port is already in use
    kind: fault
    severity: critical
    summary: "{node} cannot listen on {taken.address}: another process uses the port."
    cause: "Another controller, an old process that did not end, or another service has the port; or the address is not this host's. Without its control port the controller ends; without its web port it may run on without the API."
    remedy:
      - {do: "See which process has the port {taken.address.port|of the listener}.", command: "sudo ss -ltnp", machine: "{node}"}
      - {do: "If it is another controller, find out which of the two has the right configuration and data before you stop one.", command: "systemctl status ziti-controller", machine: "{node}", danger: "If you stop the wrong one, you cut off the network that works"}
      - {do: "If it is another program that you need, give the listener another port.", machine: "{node}", danger: "Routers, clients and the other controllers know the old port"}
      - {do: "If the address is not this host's, give it back to the host, or correct the address on which the listener binds.", command: "ip addr", machine: "{node}", danger: "Leave the advertised address as it is: the others know it"}
      - {recipe: recipe-start, with: {node: "{node}"}}
    confirm: [{command: "ss -ltnp", expect: "another process on {taken.address}"}]
    rivals:
      - {cause: "An address that is not this host's", tell: "the error is 'cannot assign requested address', and ip addr does not list it"}
    references: ["https://netfoundry.io/docs/openziti/reference/ha/bootstrapping/configuration"]
    hides: [controller-panic, restart-loop]
    shows: [addr-in-use, addr-not-local, listener-register-failed, panic-at-start, controller-did-not-start, xweb-start-error, web-listener-absent, peer-conn-refused]
    over:
      - {see: fact:came-up, at: node}
    when:
      - {confidence: certain, steps: [{see: addr-in-use, at: node, as: taken}]}
      - {name: the line that says why is lost, confidence: likely, summary: "{node} could not listen for its web API: the port is in use, or the address is not its host's. The line that says which is not in its log.", steps: [{see: web-listener-absent, at: node}]}
      - {name: the address is not this host's, confidence: certain, summary: "{node} cannot listen on {taken.address}: that is no address of its host.", steps: [{see: addr-not-local, at: node, as: taken}]}

  - id: advertise-address-unresolvable
    title: A controller's host name does not resolve
    kind: fault
    severity: error
    summary: "{node} cannot resolve the host of {dial.address}."
    cause: "The resolver of the host that dials does not know the advertised name."
    remedy:
      - {do: "Look up the name by hand.", command: "getent hosts {dial.address.host|the host in that address}", machine: "{node}"}
      - {do: "Add the name to DNS again, or to the hosts file of each member. Then nothing else is needed.", danger: "If you change the advertised address too, it has to be added to the cluster again"}
    confirm:
      - {command: "getent hosts {dial.address.host|the host in that address}", expect: "nothing"}
    rivals:
      - {cause: "A host that is down", tell: "the name would resolve and the dial be refused or time out"}
    references: ["https://netfoundry.io/docs/openziti/reference/ha/bootstrapping/configuration"]
    explains: [quorum-loss]
    hides: [join-unreachable]
    shows: [peer-dns]
    over:
      - {see: [peer-connected, raft-pipelining], at: node, where: {address: $dial.address}}
    when:
      - {confidence: certain, steps: [{see: peer-dns, at: node, as: dial, where: {address: "!"}, times: 2}]}

  - id: advertise-address-changed
    title: A controller's address differs from the one stored in the cluster
    kind: fault
    severity: error
    summary: "{change.member} is stored as {change.old} but is now at {change.new}."
    cause: >-
      Raft dials the stored address. While that still leads to the node nobody notices; when it does not, the member is
      cut off.
    remedy:
      - {do: "Let {change.old} lead to it again, by DNS or as a second address of its host. Then nothing else is needed.", danger: "If half of the voters have moved there is no leader, and this is the only way: make the old addresses work, then move one after another"}
      - {recipe: recipe-add-member, with: {do: "Or add it under its new address, which its certificate must cover. Its data stays.", address: "{change.new}"}}
      - {recipe: recipe-agent}
    confirm: [{command: "ziti agent cluster list", expect: "the ADDRESS column has the old address"}]
    rivals:
      - {cause: "Two controllers of one id", tell: "the old address would still answer"}
    references: ["https://github.com/openziti/fabric/issues/606"]
    explains: [quorum-loss]
    when:
      - {confidence: likely, steps: [{see: fact:address-changed, at: node, as: change}]}
      - name: it runs, and nothing answers where the cluster has it
        confidence: likely
        summary: "{change.member} runs, but for {change.for} nothing listens at {change.old}, where {node} and the cluster have it."
        steps:
          - {see: fact:address-left, at: node, as: change}
          - {absent: [addr-in-use, addr-not-local], during: change}
