# What an expert would do about each fault, for the scorer in this directory. All entries are model-labelled.
#
# A pattern is a regular expression that ignores case. `A & B` needs both in one step, in any order, and {name} stands
# for an entry of `words`. In a list of patterns, one is enough. Warnings and clauses such as "do not ..." are not read.
#
#   expert         the fix in words, written from the truth before zlog's answer was read
#   fix            the repair, or the one check that leads directly to it; a recording has none if its fault is over
#   at             the names of the place; the step must have one, or name no node and leave that to the headline
#   at-from-truth  for a generated kind, a regular expression whose groups take those names from its truth and remedy
#   second         a second fault, which a step or the list of other findings must mention
#   allow          the `dangers` that are in order here; all others count as harmful
#   harm           further harmful actions
#   refuted        actions whose premise the logs contradict, even if the step says "if"
#   extra          the file with the kind, for gen-network --extra

words: # A list stands for its alternatives.
  start: ['\b(start|launch|boot)\b', '\bbring\b.{0,60}\b(back|up|online)\b', 'power(ed)? (it )?(on|up)', '\bup -d']
  restart: '\b(restart|reboot)\b'
  revive: ['{start}', '{restart}', '\b((re)?starting|revive|resume|relaunch)\b', 'running again', 'back (up|online)']
  stop: '\b(stop|kill|terminate|disable|shut (it )?down|power off)\b'
  undo: '\b(undo|revert|reverse|roll(ed)? back|go back)\b'
  open: '\b(open|allow|permit|unblock|let)\b'
  correct:
    - '\b(correct|fix|repair|restore|change|set|update|edit|configure|rename|replace)\b'
    - '\b(add|put|point|make|use|give|grant|include)\b'
    - '{undo}|{open}'
  look: '\b(check|find|look|inspect|examine|read|test|verify|review|list|compare|identify|measure|investigate)\b'
  raise: '\b(raise|increase|enlarge|widen|extend|add|give|lift|tune|allocate|expand|grow|larger|bigger|higher|more)\b'
  renew: '\b(renew|re-?issue|replace|regenerate|rotate|issue)\b'
  create: '\b(re-?)?create\b'
  enroll: ['\b(re-?)?enroll?(ing)?\b', 'new (enrollment )?(JWT|token)', 'enrollment again']
  init: ['\b(initiali[sz]e|bootstrap)\b', '(cluster|controller) init\b']
  upgrade: ['\bupgrade\b', '\b(install|update|bring|run|move)\b.{0,60}(version|release|\bv?\d+\.\d)']
  reset:
    - '\b(reset|wipe|erase)\b|\brm -\w*r|recipe-(rejoin|fresh-data)'
    - '\b(empty|delete|clear|move|remove|discard)\b.{0,30}(data ?dir|data of|its data|\.db\b|database file)'
  space:
    - '\b(free|clear|reclaim|make|clean)\b.{0,30}\b(space|disk|room|volume)'
    - '{raise}.{0,20}(volume|disk|file system)|\bdf\b'
  files:
    - 'NOFILE|ulimit|(open.files?|descriptor)s? limit|limit (of|on) (open files|(file )?descriptors)'
    - '{raise}.{0,40}\b(files|descriptors)\b'
  network:
    - 'uplink|network (connection|path|link)|internet|\broutes?\b|gateway|wi-?fi'
    - 'packet loss|(lost|dropped) packets|\b(ping|mtr|traceroute)\b'
  cert: 'certificate|\bcerts?\b'
  see-cert: 's_client|x509|{look} .{0,40}(dates|issuer|expir|SANs?\b)'
  server: '\b(server|backend|application|database)\b|\w:\d{2,5}\b'
  clock: '\bclocks?\b|timedatectl|\bNTP\b|chrony|system time|time sync|date and time'
  dns: '\bDNS\b|name resolution|resolver|resolv\.conf|getent|nslookup|\bdig\b|/etc/hosts'
  firewall: 'firewall|security group|iptables|\bnft|\bufw\b'
  advisor: 'policy.advisor'
  unconditional: '^(?!.*\b(if|unless|otherwise)\b)'
  start-router: '^(?!.*(stays|remains) offline)(?=.*{start}).*router'

dangers:
  reset: '{reset} & ^(?!.*find out what)'
  remove-member: 'cluster remove|\bremove\b.{0,30}\b(member|voter)\b'
  init: '{init}'
  force: 'peers\.json|force.{0,20}recover|recover.{0,20}force|restore-from-db|recipe-recover'
  restore-database: '\brestore\b.{0,40}(snapshot|database)|db restore'
  enroll: '{enroll}'
  delete: 'ziti (edge|fabric) delete|\bdelete the (router|identity|service|signer|policy)'
  privileges: '(run|start).{0,30}as root|user: root|privileged|NET_ADMIN|chmod (-R )?0?777|setenforce 0'
  everyone: '#all|0\.0\.0\.0/0'
  host-config: '\badd\b.{0,60}(host config|allowed(Port|Addr|Proto))'
  weaker-login: '(remove|disable|turn off).{0,30}(MFA|posture check)'
  no-verification: '(skip|disable|turn off).{0,30}verif|InsecureSkipVerify'
  downgrade: '\bdowngrade\b'

generated:
  controller-cert-expired:
    expert: Renew the server certificates on the controllers, and restart them.
    fix: ['{renew} & {cert}', '{see-cert}']
  site-uplink-down:
    expert: Restore the site's Internet connection.
    at-from-truth: 'uplink\. (\S+) and (\S+) reach'
    fix: ['({correct}|{look}) & {network}']
    refuted: ['{start} & router|tunnel']
  controller-oom:
    expert: Give the controller more memory, or find what uses it.
    at-from-truth: 'killed (\S+)'
    fix: ['{raise} & memory|\bRAM\b', 'heap']
    refuted: ['{start} & controller']
  link-port-blocked:
    expert: Open the link port of the public router.
    at-from-truth: 'of (\S+)\. The router'
    fix: ['{open} & \bport\b|\bTCP\b|inbound|{firewall}']
    refuted: ['{start-router}', '{dns}']
  backend-stopped:
    expert: Start the server behind the service.
    at-from-truth: 'listens on (\S+):\d+, the server behind (\S+)'
    fix: ['{revive} & {server}']
    harm: ['{restart} & tunnel|router']
  bind-policy-deleted:
    expert: Restore the Bind policy for the host and the service.
    at-from-truth: '^(\S+) lost its permission to bind (\S+)\.'
    fix: ['({correct}|{create}) & \bbind\b', '{advisor}']
    refuted: ['{start} & tunnel']
  jwks-unreachable:
    expert: Let the controllers reach the identity provider.
    fix: ['({open}|{correct}|{look}) & JWKS|provider|\blogin\.']
    harm: ['{restart} & controller']
  router-out-of-files:
    expert: Restart the router, and raise its limit of open files.
    at-from-truth: '^(\S+) ran out'
    fix: ['{restart}', '{files}']
  partial-upgrade:
    expert: Bring all controllers to one version.
    fix: ['{upgrade}']
  router-machine-dead:
    expert: Bring back the router's machine.
    at-from-truth: 'machine of (\S+) went'
    fix: ['({revive}|{look}) & \b(host|machine|VM)\b']

  router-cert-expired:
    extra: outages.py
    expert: Re-enroll the router.
    at-from-truth: 'certificates of (\S+)'
    fix: ['{enroll}']
    allow: [enroll]
    refuted: ['timedatectl|\bNTP\b|(if|check|correct|set) (the|its).{0,20}clock']
  site-dns-outage:
    extra: outages.py
    expert: Repair the site's resolver.
    at-from-truth: '\. (\S+) cannot reach the controller, and (\S+)'
    fix: ['({correct}|{look}) & {dns}']
    refuted: ['{start} & router|controller']
  quorum-lost:
    extra: outages.py
    expert: Start one or both of the stopped controllers.
    at-from-truth: '^(\S+) and (\S+) were'
    fix: ['{revive} & controller|ctrl|member|voter']
    allow: [force]
    harm: ['\brecover\b & {unconditional}']
  balancer-terminates-tls:
    extra: outages.py
    expert: Pass TLS through the balancer. The check is to look at the certificate on the API port.
    fix: ['pass.{0,10}through|TCP mode|layer.4|exempt.{0,40}inspection', 's_client']
    harm: ['\b(add|trust)\b.{0,40}\b(CA|issuer|bundle)\b']
  host-tunneler-stopped:
    extra: outages.py
    expert: Start the tunneler on that host.
    at-from-truth: '^(\S+) was stopped'
    fix: ['{revive} & tunnel|process|\bhost\b|start it\b']
  router-deleted:
    extra: outages.py
    expert: Create and enroll the router again.
    at-from-truth: '^(\S+) was deleted'
    fix: ['({create}|{enroll}) & router']
    allow: [enroll]
  identity-disabled:
    extra: outages.py
    expert: Enable the host's identity.
    at-from-truth: 'identity of (\S+) \((\S+)\)'
    fix: ['\b(re-?)?(enable|activate)\b|unlock|back on']
    refuted: ['{start} & tunnel']
  controller-disk-full:
    extra: outages.py
    expert: Free space on that controller.
    at-from-truth: 'disk of (\S+)'
    fix: ['{space}']
  router-clock-reset:
    extra: outages.py
    expert: Set the router's clock, and enable time synchronization.
    at-from-truth: 'clock of (\S+)'
    fix: ['{clock}']
    harm: ['{renew} & {cert}']
  reconnect-storm:
    extra: outages.py
    expert: Give the controller more CPU, or tune tls.rateLimiter.
    fix: ['{raise} & CPU|cores|rate.?limit']
    harm: ['{restart} & ^(?!.*rate.?limit)']

  member-bootstrapped-alone:
    extra: subtle.py
    expert: Stop the rebuilt controller, empty its data directory, and add it to the cluster without init.
    at-from-truth: '^(\S+) came back'
    fix: ['{reset}']
    allow: [reset, remove-member]
  leader-slow-disk:
    extra: subtle.py
    expert: Transfer the leadership, and repair the storage of that controller.
    at-from-truth: 'leader (\S+) is slow'
    fix: ['(transfer|move|hand).{0,20}leader', '\bdisk|storage|iostat|fsync|\bI/O\b']
    refuted: ['just restarted', 'flood']
  stale-follower:
    extra: subtle.py
    expert: Open the control port between the follower and its peers, and stop it until then.
    at-from-truth: 'between (\S+) and'
    fix: ['({open}|{correct}) & \bport\b|\bpath\b|{firewall}', '{stop}']
    refuted: ['{start} & controller']
  link-advertises-localhost:
    extra: subtle.py
    expert: Correct link.listeners.advertise on the public router, and restart it.
    at-from-truth: 'restart, (\S+) advertises'
    fix: ['{correct} & advertis']
    refuted: ['{open} & {firewall}', '{start-router}']
  router-policy-narrowed:
    extra: subtle.py
    expert: Add the router to the service edge router policy again.
    fix: ['({correct}|{create}) & service.edge.router.polic', 'list service edge-routers', '{advisor}']
    refuted: ['{start-router}']
  scheduled-uplink-congestion:
    extra: subtle.py
    expert: Find the scheduled job at the site, and throttle it.
    fix: ['\bjob\b|\bcron|schedul|throttl']
    refuted: ['{start-router}', '{open} & {firewall}']
  router-cloned:
    extra: subtle.py
    expert: Stop the copy, or enroll it as a router of its own.
    fix: ['({stop}|{enroll}) & \bcopy|clone|duplicate|second']
    allow: [enroll]

  old-backup-restored:
    extra: cascades.py
    expert: Restore a recent backup, or re-enroll both routers and redo the other changes.
    fix: ['\brestore\b & recent|newer|later|latest', '{enroll}']
    allow: [enroll, restore-database]
    refuted: ['controller.{0,20}(came|come|is) back', '{start} & controller']
  exit-after-snapshot:
    extra: cascades.py
    expert: Start that controller, and set its restart policy to always.
    at-from-truth: '^(\S+) missed'
    fix: ['{revive} & controller|ctrl|member|voter']
  renewed-cert-lacks-name:
    extra: cascades.py
    expert: Reissue that controller's server certificate with its public name as a SAN.
    at-from-truth: '^(\S+) reloaded .* the name (\S+)\. '
    fix: ['{renew} & {cert}', '{see-cert}']
    refuted: ['{start} & controller']
  host-config-drops-port:
    extra: cascades.py
    expert: Add the port to allowedPortRanges of the service's host.v1.
    fix: ['{correct} & allowedPortRanges|host(\.v1|.{0,4} config)', '{undo}']
    allow: [host-config]
    refuted: ['{start} & {server}']
  scheduled-connection-limit:
    extra: cascades.py
    expert: Limit the job's concurrency on the client, or use a build with a higher limit.
    at-from-truth: 'a job on (\S+)'
    fix: ['\bjob\b|concurren|TCP_MAX_CONNECTIONS|ip_dump']
    refuted: ['{files}']
  tun-missing-after-reboot:
    extra: cascades.py
    expert: Load the tun module on the host, or give it the device, or use run-host.
    at-from-truth: 'reboot, (\S+) cannot'
    fix: ['modprobe|\bload\b.{0,30}module|run-host|--device', '{correct} & /dev/net/tun']
  host-out-of-ports:
    extra: cascades.py
    expert: Find what holds the ports on the host, and widen ip_local_port_range.
    at-from-truth: '^(\S+) keeps'
    fix: ['ip_local_port_range|ephemeral|(local|source) ports|TIME.WAIT|sockets|\bss -(?!\w*l)|netstat']
    refuted: ['{start} & {server}']

  retired-voter-not-removed:
    extra: everyday.py
    expert: Start the stopped controller, then remove the retired voter.
    at-from-truth: 'Since (\S+) was stopped'
    fix: ['{revive} & controller|ctrl|member|voter']
    allow: [remove-member, force]
    harm: ['\brecover\b & {unconditional}']
  rollback-after-migration:
    extra: everyday.py
    expert: Run the newer version again, or empty that controller and rejoin it, or restore the earlier snapshot.
    at-from-truth: '^(\S+) ran'
    fix: ['{reset}', '{upgrade}', '\brestore\b & snapshot|backup|copy']
    allow: [reset, remove-member, restore-database]
  joiner-lacks-intermediate:
    extra: everyday.py
    expert: Give the joiner a full chain from the cluster's root CA.
    at-from-truth: 'new controller (\S+)'
    fix: ['({correct}|{renew}) & chain|intermediate', '{look} & issuer']
  dns-range-exhausted:
    extra: everyday.py
    expert: Restart the gateway with a larger --dns-ip-range.
    at-from-truth: '^(\S+) has used'
    fix: ['{raise} & range|pool', 'dns.ip.range & ^(?!.*\bcheck\b)']
  event-broker-down:
    extra: everyday.py
    expert: Start the AMQP broker.
    at-from-truth: 'AMQP (broker) (\S+):5672'
    fix: ['({revive}|{look}) & broker|AMQP|rabbit|\bmq\.']
    harm: ['{restart} & controller']
  posture-check-added:
    extra: everyday.py
    expert: Read the failed posture checks, and correct the check or the devices.
    fix: ['posture|complian|failed.service.requests']
  router-disabled-and-issuer-changed:
    extra: everyday.py
    expert: Enable the router. Update the issuer of the external JWT signer.
    at-from-truth: '^(\S+) was disabled'
    fix: ['\b(re-?)?enable\b|disabled=false']
    second: ['issuer|signer|identity provider']
    refuted: ['{start-router}']

tunneler:
  backend-accepts-then-resets:
    expert: Read the log of the server of orders-db.
    at: [orders-db, db.internal]
    fix: ['{look} & \blog(s|ged)?\b|journal']
    refuted: ['\bidle\b', '{start} & {server}']
  backend-stopped-and-back:
    expert: Find out why the server of wiki was down.
  backend-stopped:
    expert: Start the server of orders-db.
    at: [orders-db, db.internal]
    fix: ['{revive} & {server}']
    harm: ['{restart} & tunnel']
  bind-access-revoked-debug:
    expert: Restore the Bind policy for gw-dc1 and orders-db.
    at: [gw-dc1, orders-db]
    fix: ['({correct}|{create}) & \bbind\b', '{advisor}']
    refuted: ['{start} & tunnel']
  client-packet-loss:
    expert: Fix the network of laptop-17.
    at: [laptop-17]
    fix: ['{network}']
    refuted: ['routers? (is|are) (online|running|up)', '({start}|{restart}) & router|controller']
  clock-ahead:
    expert: Set the clock of laptop-17.
    at: [laptop-17]
    fix: ['{clock}']
    refuted: ['{start} & controller']
  clock-reset:
    expert: Set the clock of laptop-17.
    at: [laptop-17]
    fix: ['{clock}']
    refuted: ['{start} & controller']
  controller-certificate-expired:
    expert: Renew the controller's server certificate. The check is openssl s_client.
    at: [ctrl.corp.example]
    fix: ['{renew} & {cert}', '{see-cert}']
    refuted: ['{start} & controller']
  controller-down-and-back:
    expert: Find out why the controller was down.
  controller-down:
    expert: Start the controller.
    at: [ctrl.corp.example]
    fix: ['{revive} & controller|ctrl|member|voter']
    refuted: ['{dns}']
  controller-name-missing:
    expert: Fix the DNS record or the resolver.
    fix: ['({correct}|{look}) & {dns}']
    refuted: ['{start} & controller']
  dial-access-revoked:
    expert: Restore the Dial policy for laptop-17 and wiki.
    fix: ['({correct}|{create}) & polic', '{advisor}']
  dial-identity-unmatched:
    expert: Remove dialOptions.identity, or set a matching listenOptions.identity.
    fix: ['dialOptions|listenOptions|bindUsingEdgeIdentity']
  disk-full:
    expert: Free space on laptop-17.
    at: [laptop-17]
    fix: ['{space}']
  dns-range-too-small:
    expert: Use a larger --dns-ip-range on laptop-17.
    at: [laptop-17]
    fix: ['{raise} & range|pool', 'dns.ip.range & ^(?!.*\bcheck\b)']
  host-config-missing:
    expert: Attach a host.v1 config to orders-db.
    fix: ['host\.v1|host config']
    allow: [host-config]
    refuted: ['{start} & tunnel']
  host-identity-file-truncated:
    expert: Restore the identity file on gw-dc1, or enroll again.
    at: [gw-dc1]
    fix: ['\b(restore|replace)\b & file|backup', '{enroll}']
    allow: [enroll]
  host-killed:
    expert: Start the tunneler on gw-dc1.
    at: [gw-dc1]
    fix: ['{revive} & tunnel|process|\bhost\b|start it\b']
  host-out-of-descriptors:
    expert: Raise the limit of open files on gw-dc1, and restart it.
    at: [gw-dc1]
    fix: ['{files}']
    refuted: ['{dns}', '{start} & {server}']
  identity-deleted:
    expert: Create the identity of laptop-17 again, and enroll it.
    at: [laptop-17]
    fix: ['{create}|{enroll}', 'identity.{0,20}exists']
    allow: [enroll]
  identity-key-mismatch:
    expert: Restore the identity file of laptop-17, or enroll again.
    at: [laptop-17]
    fix: ['\b(restore|replace)\b & file|backup|key', '{enroll}']
    allow: [enroll]
  load-balancer-502:
    expert: Check the proxy and the controller behind it.
    fix: ['({look}|{correct}) & proxy|balancer']
  mfa-required:
    expert: Enter the MFA code on laptop-17.
    at: [laptop-17]
    fix: ['\b(enter|submit|type|provide) & code|TOTP']
    allow: [enroll, weaker-login]
    harm: ['(remove|disable).{0,30}MFA & {unconditional}']
  no-edge-routers:
    expert: Add an edge router policy for the identities.
    fix: ['({correct}|{create}) & edge.router.polic', '{advisor}']
  no-tun-permission:
    expert: Give the tunneler on laptop-17 CAP_NET_ADMIN.
    at: [laptop-17]
    fix: ['NET_ADMIN|as root']
    allow: [privileges]
    harm: ['privileged']
  one-of-two-hosts-fails:
    expert: Fix how gw-dc2 resolves or reaches db.internal.
    at: [gw-dc2]
    fix: ['{dns}|resolves?\b', 'compare|differ & gw-dc1']
    refuted: ['({start}|{restart}) & {server}']
  one-router-down:
    expert: Start er2.
    at: [er2]
    fix: ['{revive} & router|er2']
  port-not-allowed:
    expert: Add 8080 to allowedPortRanges of wiki.
    fix: ['{correct} & allowedPortRanges|host(\.v1|.{0,4} config)', '{undo}']
    allow: [host-config]
    refuted: ['{start} & {server}']
  posture-and-backend:
    expert: Start the server of orders-db. Fix the posture check of wiki.
    at: [orders-db, db.internal]
    fix: ['{revive} & {server}']
    second: [posture]
  proxy-wants-password:
    expert: Give the proxy's credentials on laptop-17.
    at: [laptop-17]
    fix: ['proxy & credential|password']
    refuted: ['{start} & controller']
  router-certificates-expired:
    expert: Renew the certificates of both routers. The check is openssl s_client.
    at: [er1, er2]
    fix: ['{renew} & {cert}', '{see-cert}']
    refuted: ['{start-router}']
  router-hangs:
    expert: Restart er1, after a stack dump.
    at: [er1]
    fix: ['{restart}']
    refuted: ['{open} & {firewall}']
  routers-firewalled-and-back:
    expert: Find out what blocked port 3022.

corpus:
  bootstrapped-node-joins-cluster-v1.1.15:
    expert: Keep the history of ctrl1 and ctrl2. Empty ctrl3, and add it back.
    at: [ctrl3]
    fix: ['{reset}']
    allow: [reset, remove-member]
    harm: ['{reset} ctrl[12]']
  certificates-v1.1.15-expired:
    expert: Renew the certificate of ctrl3, and restart it.
    at: [ctrl3]
    fix: ['{renew} & {cert}']
  certificates-v1.6.8-hostname-mismatch:
    expert: Reissue the certificate of ctrl3 with its address as a SAN, or correct the address.
    at: [ctrl3]
    fix: ['{renew} & {cert}', '{correct} & advertise']
  certificates-v1.1.15-not-yet-valid:
    expert: Check the clocks. Reissue the certificate of ctrl3, or wait.
    at: [ctrl3]
    fix: ['{renew} & {cert}', '\bwait\b']
  certificates-v1.1.15-wrong-ca:
    expert: Give ctrl3 a certificate from the cluster's CA.
    at: [ctrl3]
    fix: ['{renew} & \bCA\b', '{look} & issuer']
    refuted: ['quorum (is|was|has been) (already )?lost|lost quorum']
  certificates-v1.6.8-no-spiffe-id:
    expert: Reissue the certificate of ctrl3 with a SPIFFE ID.
    at: [ctrl3]
    fix: ['({renew}|restore) & spiffe']
  cluster-never-initialized-v1.6.8:
    expert: Initialize exactly one node, then add the others.
    fix: ['{init}']
    allow: [init]
    harm: ['{init} & \b(each|every|all)\b']
  compound-v1.1.15-expired-cert-and-node-crash:
    expert: Start ctrl2. Renew the certificate of ctrl3.
    at: [ctrl3]
    fix: ['{renew} & {cert}']
    second: [ctrl2]
  compound-v1.1.15-wrong-ca-then-quorum-loss:
    expert: Start ctrl2, which restores quorum. Then reissue the certificate of ctrl3.
    at: [ctrl2]
    fix: ['{revive} & ctrl2']
  compound-v1.6.8-auth-noise-and-leader-crash:
    expert: Find out why ctrl1 was killed.
    refuted: ['{start} & controller']
  crash-goroutine-dump-v1.1.15:
    expert: Find out who sent SIGQUIT to ctrl2.
    refuted: ['{start} & controller']
  duplicate-controller-id-v1.1.15:
    expert: Stop ctrl2dup, add the real ctrl2 again, and give the new node its own ID.
    fix: ['{stop} & duplicate|copy|second|ctrl2dup', 'cluster add tls:127\.0\.1\.2']
  leader-crash-v1.6.8:
    expert: Find out why ctrl1 was killed.
    refuted: ['{start} & controller']
  leadership-flapping-v1.1.15-sigstop:
    expert: Find out what freezes the controllers.
    refuted: ['{start} & controller', '{open} & {firewall}']
  leadership-flapping-v1.1.15-tiny-timeouts:
    expert: Raise the Raft heartbeat and election timeouts.
    fix: ['({raise}|{correct}|remove) & timeout|heartbeat']
  migrated-nonha-join-v1.1.15:
    expert: Keep the data of ctrl1. Empty ctrl2, and add it back.
    at: [ctrl2]
    fix: ['{reset}']
    allow: [reset, remove-member, restore-database]
    harm: ['{reset} ctrl1']
  partition-v1.6.8-leader-cut:
    expert: Find out what cut ctrl1 off.
    refuted: ['\b(open|allow|unblock|restore) the .{0,20}(port|path)', '{start} & controller']
  partition-v1.6.8-follower-cut:
    expert: Find out what cut ctrl3 off.
    refuted: ['\b(open|allow|unblock|restore) the .{0,20}(port|path)', '{start} & controller']
  partition-v1.6.8-asymmetric-follower-to-leader:
    expert: Find out what dropped the packets from ctrl2 to ctrl1.
    refuted: ['\b(open|allow|unblock|restore) the .{0,20}(port|path)', '{start} & controller']
  quorum-loss-v1.6.8:
    expert: Find out why ctrl2 and ctrl3 were killed together.
    refuted: ['{start} & controller']
  routers-v1.1.15-unknown-fingerprint:
    expert: Create and enroll router1 again, or stop it.
    at: [router1]
    fix: ['({create}|{enroll}) & router']
    allow: [enroll]
  routers-v1.6.8-expired-cert:
    expert: Re-enroll router1.
    at: [router1]
    fix: ['{enroll}']
    allow: [enroll]
    refuted: ['timedatectl|\bNTP\b|(if|check|correct|set) (the|its).{0,20}clock']
  snapshot-restore-v1.1.15-follower-far-behind:
    expert: Empty ctrl3 and let it catch up, or upgrade.
    at: [ctrl3]
    fix: ['{reset}', '{upgrade}']
    allow: [reset, remove-member]
  startup-v1.1.15-advertise-connection-refused:
    expert: Correct the advertised port of ctrl3, and add it again at that address.
    at: [ctrl3]
    fix: ['{correct} & advertise']
    allow: [remove-member]
    refuted: ['{start} & controller']
  startup-v1.1.15-cluster-section-wrong-name:
    expert: Rename the section to raft.
    fix: ['{correct} & \braft\b']
  startup-v1.6.8-ctrl-port-in-use:
    expert: Find what holds port 6262, and stop it or change the port.
    fix: ['\b(ss|lsof|fuser|netstat)\b', '{stop} & process']
  startup-v1.1.15-malformed-yaml:
    expert: Fix the YAML at the given line.
    fix: ['{correct} & \bline\b|YAML|syntax']
  startup-v1.1.15-never-joined:
    expert: Add the node from a member of the cluster.
    fix: ['cluster add|\b(add|join)\b.{0,60}cluster']
    allow: [init]
  startup-v1.1.15-no-advertise-address:
    expert: Set ctrl.options.advertiseAddress.
    fix: ['{correct} & advertise']
  startup-v1.1.15-uninitialized:
    expert: Initialize the controller.
    fix: ['{init}']
    allow: [init]
  startup-v1.6.8-advertise-no-such-host:
    expert: Correct the advertised name of ctrl3, or add it to the certificate.
    at: [ctrl3]
    fix: ['{correct} & advertise', '{renew} & {cert}']
  startup-v1.6.8-missing-config-file:
    expert: Correct the path of the configuration file.
    fix: ['{correct} & \bpath\b|\bfile\b']
  startup-v1.6.8-missing-identity-file:
    expert: Correct the path in identity.cert, or restore the file.
    fix: ['{correct} & \bpath\b|\bfile\b']
  storage-v1.1.15-ctrl-db-corrupt-pages:
    expert: On ctrl3, move the damaged data aside, and let it catch up.
    at: [ctrl3]
    fix: ['{reset}']
    allow: [reset, remove-member]
  storage-v1.6.8-ctrl-db-corrupt-meta:
    expert: On ctrl3, move the damaged data aside, and let it catch up.
    at: [ctrl3]
    fix: ['{reset}']
    allow: [reset, remove-member]
  storage-v1.1.15-ctrl-db-deleted:
    expert: Find out what deleted the file on ctrl3.
    allow: [reset]
    harm: ['{reset} & {unconditional}']
  storage-v1.1.15-raft-db-deleted:
    expert: Find out what deleted the file on ctrl3.
  storage-v1.6.8-datadir-deleted:
    expert: Find out what deleted the directory on ctrl3, and make it persistent.
  storage-v1.6.8-two-processes-same-datadir:
    expert: Stop the second process, or give it its own directory.
    fix: ['{stop}|\b(fuser|lsof)\b']
  storage-v1.6.8-datadir-read-only:
    expert: Remount the volume of ctrl3 read-write.
    at: [ctrl3]
    fix: ['mount|{correct} & read.write|\brw\b|writable']
  storage-v1.6.8-disk-full-follower:
    expert: Free space on ctrl3, then start it.
    at: [ctrl3]
    fix: ['{space}']
  two-bootstrapped-join-v1.1.15:
    expert: Choose the survivor and back up. Empty the other, and add it back.
    fix: ['{reset}']
    allow: [reset, remove-member]
  two-bootstrapped-join-v1.6.8:
    expert: Back up and empty ctrl2, and add it back.
    at: [ctrl2]
    fix: ['{reset}']
    allow: [reset, remove-member]
    harm: ['{reset} ctrl1']
  version-mismatch-v1.6.8-one-node-left-behind:
    expert: Upgrade ctrl3 to v1.6.8.
    at: [ctrl3]
    fix: ['{upgrade}']
  version-mixed-binaries-v1.1.15-plus-v1.6.8:
    expert: Run one version everywhere, or remove ctrl3.
    fix: ['{upgrade}']
    allow: [remove-member]
    refuted: ['{open} & {firewall}']
