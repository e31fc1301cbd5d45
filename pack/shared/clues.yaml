# Patterns from which zlog infers how far a request got and on which platform it ran. They decide the causes such as
# `connect-fails`, and `if: {platform: …}`. Others say which lines are routine, and which steps are risky.
version: 1

clues:
  unknown-error: recipe-unknown-error # the steps for an error that no rule matches
  trackers: # where to search for an unknown error of a program; the recipe has the default
    edge-tunnel: https://github.com/openziti/ziti-tunnel-sdk-c/issues
    sdk-c: https://github.com/openziti/ziti-sdk-c/issues
    sdk: https://github.com/openziti/sdk-golang/issues
    desktop-win: https://github.com/openziti/desktop-edge-win/issues
    zrok: https://github.com/openziti/zrok/issues
  stages: # a match proves that this stage and all earlier stages succeeded
    dns: '(?i)dial (?:tcp|udp)[46]? (?:[\d.]+|\[[\da-f:.]+\]):\d+: |connect: connection refused|actively refused|(?:read|write) tcp '
    connect: '(?i)x509: |\btls: [a-z]|TLS handshake|certificate verif(?:y|ication) failed|alert (?:bad |unknown |certificate )|malformed HTTP response|HTTP response to HTTPS client|connection reset by peer|hello rejected'
    response: '\[(?:GET|POST|PUT|PATCH|DELETE) /[^\]]*\]\[\d{3}\]|\b[Ss]tatus ?[Cc]ode\W{1,4}[45]\d\d\b|\b[45]\d\d (?:Bad|Unauthorized|Forbidden|Not Found|Conflict|Too Many|Internal|Service|Gateway)|the zrok controller answered|\b(?:INVALID_AUTH|UNAUTHORIZED|COULD_NOT_VALIDATE|INVALID_ENROLLMENT_TOKEN|ENROLLMENT_EXPIRED)\b'
  rejections: # responses of a running controller, so that a short excerpt with one is no brief disruption
    credentials: '\bINVALID_AUTH\b|\b401 Unauthorized\b|authorization failed: Unauthorized|\[401\] authenticate'
    request: '\bMETHOD_NOT_ALLOWED\b|does not allow this enrollment|exceeds the maximum accepted size'
  wrappers: # messages whose rule keeps its usual causes for an inner error that it does not mention
    connection: '(?i)connect|\bdial|reach|\bproxy|probe|handshake|upstream|resolv|\bDNS\b|\bTLS\b|circuit|\broute\b' # for a network error
    verdict: '(?i)pars(?:e|ing)|valid|decod|decrypt|unmarshal|verif' # for an unknown error, which only says where the input is wrong
    # A panic whose value names a path, an address, a URL, a user or a setting gets the steps of its error.
    repairable: '(?i)(?:^|[\s"''\[(=])(?:\.{0,2}/[\w.-]|[a-z]:\\)|\b(?:open|stat|mkdir|exec:|address) \S+: |\b(?:dial|listen) (?:tcp|udp|unix)|\b(?:get|post|put|patch|delete) "https?://|\buser|config|\byaml\b|certificate|\bkey\b|invalid database|\b(?:tty|terminal|duration)\b'
  errnos: # lower numbers are left out, because lwIP and the C SDK have codes of their own there
    "98": EADDRINUSE (address already in use)
    "99": EADDRNOTAVAIL (address not available)
    "101": ENETUNREACH (network is unreachable)
    "103": ECONNABORTED (connection aborted)
    "104": ECONNRESET (connection reset by peer)
    "105": ENOBUFS (no buffer space available)
    "107": ENOTCONN (socket is not connected)
    "110": ETIMEDOUT (connection timed out)
    "111": ECONNREFUSED (connection refused)
    "113": EHOSTUNREACH (no route to host)
  routine: # functions and messages that are no clue to an incident, although they are rare and have no rule
    raft-housekeeping: 'raft already bootstrapped|pre-vote successful|acting as leader|\(\*Raft\)\.(?:takeSnapshot|compactLogs)|\(\*FileSnapshot(?:Store|Sink)\)|\(\*BoltDbFsm\)\.Snapshot'
    raft-mesh: '(?:establish\w+ new|connect msg to|connect request from) raft peer|invoking raft connect|raft peer connection (?:sent|return)|(?:closed|close called on|closing raft) peer connection'
    connections: '(?i)\bdialing\b|\breconnect|\bconnecting\b| (?:dis)?connected$|\] connected to controller|status is OK$|attempting to switch endpoint|switching to endpoint'
    defaults: ', setting to default \['
    router-sync: 'edge router (?:connected, adding to sync|sync starting|sent hello)|sending edge router hello|started synchronizing edge router|exiting synchronization, final status: SYNC_DONE'
    posture: first run or potential controller restart detected
    terminators: '(?i)\bterminator (?:\w+ )?(?:succeeded|established|created)|[Tt]erminator\S* updated state$|sending create terminator'
    goroutines: ' (?:started|exited|exiting)$'
    systemd: '^ (?:Starting|Started|Stopping|Stopped) .*(?:\.service|Ziti)|\.service: (?:Deactivated successfully|Succeeded|Consumed |Scheduled restart job)'
  risks: # a step of the pack that matches one needs `risky: true`
    grants-privileges: '(?i)\b(?:add|give|grant|set)\b[^.]*(?:CAP_|capabilit|NET_ADMIN)|\b(?:run|start)\b[^.,]* as (?:root|an? administrator)|--privileged|\bsetcap\b|\bchmod\b'
    widens-access: '(?i)ziti edge (?:create|update) [\w-]*polic|@create-[\w-]*policy|\b(?:create|add|assign|widen)\b[^.,]*(?:\bpolicy\b|\ballowed[APS])|(?:^|[.,] |\b(?:and|or) )(?:open|allow) [^.,`]*(?:port|firewall|connections)|(?:^|[.,] )grant\b|disabled=false'
    deletes-something: '(?i)ziti \w+ (?:delete|re-enroll)|\brm -|\bprune\b|--vacuum|(?:^|[.,] |\b(?:and|or|then) )(?:delete|re-enroll|forget|wipe|revoke)\b|recipe-(?:rejoin|fresh-data|recover|enrol-router)'
  platforms:
    linux: '/var/lib/|/opt/openziti/|/etc/(?:systemd|resolv\.conf)|systemd(?:\[\d+\]|-resolved)|/dev/net/tun|\biptables\b|\.so\.\d'
    windows: '\b[A-Za-z]:\\\\?(?i:Windows|Program Files|ProgramData|Users)\b|\b(?:connectex|wsarecv|wsasend): |(?i:wintun)|ZitiDesktopEdge|ZitiUpdateService'
    macos: '/Library/(?:Group Containers|Application Support)/|\butun\d|PacketTunnelProvider|CZiti'
  programs: # identifies the source of an unlabeled line, such as a stack trace; the first match counts
    - {program: deployment, pattern: '/templates/[\w./-]+\.(?:ya?ml|tpl|txt)'} # a chart is named after what it deploys
    - {program: zrok, pattern: 'openziti/zrok|/zrok/cmd/|\bzrok2?\b'}
    - {program: router, pattern: 'openziti/(?:ziti|edge|fabric)/(?:v\d+/)?(?:ziti/)?router[/.]|\bziti-router\d*\b|\(\*RouterAction\)'}
    - {program: controller, pattern: 'openziti/(?:ziti|edge|fabric)/(?:v\d+/)?(?:ziti/)?controller[/.]|\bziti-controller\d*\b|\(\*ControllerAction\)'}
    - {program: tunnel, pattern: 'openziti/(?:ziti|edge)/(?:v\d+/)?(?:ziti/)?(?:ziti-)?tunnel[/.]'}
    - {program: edge-tunnel, pattern: '\bziti-edge-tunnel\b'}
    - {program: sdk, pattern: 'openziti/sdk-golang[/@]'}
    - {program: cli, pattern: 'openziti/ziti/(?:v\d+/)?ziti/cmd[/.]|^RESTY |^error: .*(?:Ziti Edge Controller|/edge/management/| - The supplied )'}
