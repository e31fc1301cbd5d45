# Captures that any signature can use as {shared: NAME}.
version: 1

captures:
  peer: [peerId, peer.ID, target.ID, server-id, {field: peer, regex: '^\{\w+ (\S+) \S+\}$'}, {field: target, regex: '^\{\w+ (\S+) \S+\}$'}, {field: peer, regex: '^([^{}: ]+)$'}]
  address: [address, peerAddr, peer.Address, target.Address, {field: error, regex: 'dialing peer (\S+?): '}, {field: error, regex: 'unable to dial (\S+?): '}, {field: msg, regex: 'unable to dial (\S+?): '}, {field: peer, regex: '((?:tls|tcp|dtls|ws|wss|transport):[^\s}]+)'}, {field: target, regex: '((?:tls|tcp|dtls|ws|wss|transport):[^\s}]+)'}]
  suffrage: [peer.Suffrage, target.Suffrage, {field: peer, regex: '^\{(\w+) \S+ \S+\}$'}, {field: target, regex: '^\{(\w+) \S+ \S+\}$'}]
  # How Docker answers for a stopped container. It passes a bare name on, and that resolver may fail.
  docker-dns: [{field: text, regex: '( on 127\.0\.0\.11:53: no such host|lookup [^\s.]+ on 127\.0\.0\.11:53: server misb)'}]
  # The C SDK's prefix, as in conn[0.4/-/Connecting](billing) or server[0.1](billing). From 1.19.2, only it has the service.
  # A name may have parentheses of its own.
  conn-service: [{field: msg, regex: '^(?:conn|server)\[[^\]]*\]\(([^(](?:[^()]|\([^()]*\))*|[^(].*?)\) '}, {field: msg, regex: '\bservice\[(.*?)\]'}]
  # A listener's bind address, which moved to `endpoint` in 1.6.21 and 2.0.6 (transport, tls/listener.go), and its port.
  listener: [{field: _context, regex: '^(\S+:\d+)$'}, {field: endpoint, regex: '^(\S+:\d+)$'}]
  listener-port: [{field: _context, regex: '^tls:.*:(\d+)$'}, {field: endpoint, regex: '^tls:.*:(\d+)$'}]
  management-api: [{field: text, regex: '\bhttps://([\w.:-]+)/(?:edge/management|fabric)/v1\b'}] # that the CLI called
  crash: # the innermost OpenZiti functions in a stack trace, skipping the code that recovered the panic but no unnamed frame
    - {field: frames, regex: '(?s)^(?:(?:.*\n)?(?:panic|runtime\.[^\n]*)\n)?(?:[^?\n][^\n]*\n)*?(github\.com/(?:openziti|netfoundry)/[^\n]+(?:\ngithub\.com/(?:openziti|netfoundry)/[^\n]+)?)'}
    - {field: msg, regex: '(?s)^.*\n(?:panic|runtime\.\w+)\([^\n]*\n[^\n]*\n(?:[^\n]*\n)*?(github\.com/(?:openziti|netfoundry)/[^\n]+)\('}
    - {field: frames, regex: '(?m)^([a-tv-z][a-z0-9]*_\w+|u[a-uw-z][a-z0-9]*_\w+)$'} # C functions, except libuv's
    - {field: frames, regex: '(?m)^(main\.\S+)$'} # a program whose own code is all in its main package
  waiting-in: # the innermost OpenZiti function of a goroutine, or else the one that it started in
    - {field: frames, regex: '(?m)^(github\.com/(?:openziti|netfoundry)/.+)$'}
    - {field: frames, regex: '([^\n]+)$'}
  why: # the panic value
    - {field: msg, regex: '^(?:panic|fatal error): (?:runtime error: )?([^\n]{1,200})'}
  # The unit of a process that logged nothing but a panic, taken from its stack trace.
  crashed-unit:
    - {field: text, regex: '/controller\.\(\*Controller\)', text: ziti-controller}
    - {field: text, regex: '/router\.\(\*Router\)', text: ziti-router}
