# What support may ask for besides a bundle.

# The command that saves a log, by the node's role. {window} stands for the time range of the other logs.
logs:
  controller: journalctl -u ziti-controller -o short-iso{window} > controller.log
  router: journalctl -u ziti-router -o short-iso{window} > router.log
  host: &tunneler journalctl -u ziti-edge-tunnel -o short-iso{window} > tunneler.log
  client: *tunneler

# The command that prints a node's version, by its kind.
versions:
  controller: ziti version
  router: ziti version
  tunneler: ziti-edge-tunnel version

# An item applies to an incident that began in one of its `layers`, or whose finding has one of the `findings` in its ID.
# It is present if the input has a file of that `format`, or a message with one of the `signatures` in its ID.
items:
  - what: the cluster member list
    layers: [raft]
    format: member-list
    command: 'ziti agent cluster list   # on the leader'
  - what: certificate details
    findings: [cert, tls, sans]
    format: certificates
    command: 'openssl x509 -in <cert-file> -noout -issuer -subject -dates -ext subjectAltName   # never send a private key'
  - what: a stack dump, taken while the process hangs
    findings: [process-frozen, goroutine-stuck, deadlock]
    signatures: [dump, sigquit]
    command: ziti agent stack > stack.txt
