# How to recognize each installation type, and which component a step acts on. pack/shared/actions.yaml has the commands.
# A command that is not an action is omitted where it matches `unsupported`. If it changes something, the steps that
# depend on it go too, unless a note says that it can be done `by-hand`. Never say that of a backup or a stop.
# The notes are only for users' rules, which may spell their commands out. Built-in rules call an action instead.
version: 1

installations:
  # e2e/pack/testdata/run-on.yaml lists the role that these patterns give each run-on of the pack. The other spellings
  # are for users' rules.
  targets:
    - {run-on: "the affected host|this host|its host|the host that wrote the line|this computer|the host of the program|where the program runs"}
    - {component: controller, run-on: "(?:the|this) controller's (?:host|machine)|the controller(?: that logged the message)?", commands: 'ziti-controller|ziti agent (?:cluster|controller)|DATADIR|@pki |@set-(?:advertised-address|api-host|controller-sans|spiffe-id|root-issuer)|-chart-certificate|@back-up-secrets'}
    - {component: router, run-on: "the router(?:'s (?:host|machine))?", commands: 'ziti-router|@set-router-sans|@set-link-listener|@set-controller-endpoint|@restart-at-endpoint'}
    - {component: tunneler, run-on: "the (?:client|tunneler|tunneler's (?:host|machine)|client's machine)(?: \\(.*\\))?", commands: ziti-edge-tunnel|-Service ziti}
  local: "(?:the (?:client|device|host|zrok host|sharing host|dialing host|(?:tunneler|application)'s host|host that runs the \\w+|host with the PKI directory)(?: \\(.*\\))?)?"
  # A dial's error travels from the host through the routers and the controller. The node that dials writes no file.
  relayed: '\[r/|reason=|message\[|\[s/|creat\w+ circuit|circuit failed|connection with terminator|dial fabric|dial service|no space left|quota exceeded|read-only file system|input/output error'
  # Only a controller has these databases, or answers with this code.
  from-controller: '\b(?:write|read|sync|truncate) \S*(?:bbolt|ctrl|ctrl-ha|raft|ziti-controller/\S+)\.db: |\bUNHANDLED\b'
  packaged: '(?:systemctl|journalctl) [^;|&]*ziti|/var/lib/(?:private/)?ziti|/opt/openziti|sudo ziti-edge-tunnel |(?:^|&& |sudo )ziti agent |@(?:in-data|inside|df|show-mount|trace-path|check-(?:stored-)?pem|check-key|verify-chain|search-config|edit-config) |@show-(?:listeners|disk-latency)|@set-advertised-address|@set-link-listener|@change-'
  types:
    - id: package
      excludes: PowerShell|Windows
      wrappers: {journald-short: "", journald-iso: "", journald-json: "", journald-export: "", syslog-3164: "", syslog-5424: ""}
      pattern: '/var/lib/(?:private/)?ziti-(?:controller|router)/|/opt/openziti/etc/'

    - id: docker
      excludes: PowerShell|Windows
      wrappers: {compose: docker compose, docker-json: docker}
      borrows: package # the journald and syslog drivers
      # The quickstart image keeps its configuration in /persistent.
      pattern: '(?:^|[\s"\[=:(])(?:/ziti-(?:controller|router|edge-tunnel)/|/persistent/[\w.-]+\.yaml|/(?:bootstrap\.bash|entrypoint\.bash|docker-entrypoint\.sh): )|configuration in ''/ziti-(?:controller|router)'''
      lookups: 'lookup \S+ on 127\.0\.0\.11:53'
      envelopes: [runtime-timestamp, container-field]
      tool: docker
      other-tools:
        - id: podman
          replace:
            '\bdocker cp -L ': 'podman cp ' # it has no such option
            '\bdocker (compose|container|cp|create|exec|images?|info|inspect|kill|login|logs|network|pause|port|ps|pull|restart|rm|run|start|stats|stop|system|top|update|volume)\b': podman ${1}
      orchestrator: {tool: docker compose, names: {container: '{compose|the Compose service}'}}
      names:
        container: '^(.+?)(?:[-_]\d+)?$'
        compose: '^(.+?)(?:[-_]\d+)?$'
        file: '^.+-(ziti-(?:controller|router)\d*-\d+)$' # Compose calls a container PROJECT-SERVICE-1
      unsupported: '(?:systemctl|journalctl) [^;|&]*(?:ziti|MY_UNIT)|nsenter|/var/lib/(?:private/)?ziti|/opt/openziti| exec [^;|&]*\$\{?(?:DATADIR|MY_COPY)|ziti-edge-tunnel run|sudo (?:apt|dpkg) .*openziti|sudo ziti tunnel '
      notes:
        - match: '^sudo systemctl edit '
          by-hand: true
          text: Make this change in the Compose file, and apply it with `docker compose up -d`.
        - {match: '^systemctl show .*-p (?:User|Ambient|Env|Restart)', text: Use `docker inspect` to see the container's settings.}
        - {match: '^sudo (?:chown|mount) ', by-hand: true}
        - match: '^sudo (?:chown|cp -[ap]\w*|fuser|grep -n\w*|head|ls -l\w*|mv|namei|openssl|rmdir) '
          text: For a file in the container, use its path on the host; `docker inspect` lists both under Mounts.

    - id: kubernetes
      excludes: PowerShell|Windows
      wrappers: {cri: "", kubectl: "", stern: ""}
      labeled: [kubectl] # a timestamp alone may be from `docker logs -t`
      envelopes: [runtime-timestamp, container-field, pod-field]
      borrows: docker # the same images, and the same log files where Docker is the runtime
      # What shows the controller's chart in any log: the names of its Services, which are in its certificates and which
      # other nodes dial, the common names of those certificates, and the lines of its init containers.
      certificates: '(?:valid for:? \[?(?:[\w.*:-]+,? )*|lookup |tls:)[\w-]+-(?:ctrl|client|mgmt)\.[\w-]+\.svc\b|(?:^|[^\w./-])[\w-]*(?:\w-ctrl-plane-(?:root|intermediate|(?:client-)?identity)|ziti-controller[\w-]*-(?:(?:edge|web)-root|web-(?:intermediate|identity)|edge-signer))(?:[^\w./-]|$)|INFO: (?:noop because BoltDB exists|initializing Ziti (?:Controller|Cluster)|cluster already initialized - marker|already joined cluster - marker)'
      hostnames: '[\w-]\.[\w-]+\.svc(?:\.cluster\.local)?\.?(?::\d+)?$'
      # A tunneler's identity file is named after the release and the chart.
      pattern: '\bnodeId\W{1,3}[\w-]+-ctrl-plane-(?:client-)?identity\b|/etc/ziti/config/(?:ziti-router\.yaml|endpoints|[\w.-]+\.(?:cert|cas|key)\b)|/etc/ziti/(?:ziti-controller\.yaml|ctrl-plane-|edge-signer/|web-(?:client-)?identity/)|/persistent/(?:raft|ctrl|cluster\.)|/ziti-edge-tunnel/[\w.-]*ziti-(?:host|edge-tunnel)[\w.-]*-identity\.|\b(?:Liveness|Readiness|Startup) probe failed: |Back-off restarting failed container|Error: (?:INSTALLATION|UPGRADE) FAILED: '
      # A host outside the cluster may be given such a name too, but neither asks the cluster's DNS nor gets an address.
      lookups: 'lookup \S+\.svc(?:\.cluster\.local)?\.? on [\d.]+\.0\.10:53|\.svc\.cluster\.local\b.*dial tcp \d|dial tcp \d.*\.svc\.cluster\.local\b'
      # Only a deployment's pod has a hash, which has no vowels. The chart names the volume claim after the deployment.
      names:
        pod: '^(.+)$'
        file: '^(.+-[^aeiou.-]{6,10}-[a-z0-9]{5})$'
        deployment: '^(.+)-[^aeiou.-]{6,10}-[a-z0-9]{5}$'
        claim: '^(.+)-[^aeiou.-]{6,10}-[a-z0-9]{5}$'
        release: '^()$' # no label shows these two, but each node has its own
        chart-version: '^()$'
      run-on: with kubectl
      # The deployment already asks for one replica, so scaling it changes nothing.
      after-crash:
        replaces: '@start ziti-controller'
        command: '@explain-exit ziti-controller'
        note: Kubernetes restarts a crashed pod automatically, so find out what keeps it from running.
      # Only kubectl can reach the data directory.
      unsupported: 'sudo |systemctl|journalctl|nsenter|^(?:[^k].*)?DATADIR|/var/lib/|/opt/openziti|(?:^|[;|&] *)ss '
      notes:
        - match: '^sudo systemctl edit '
          by-hand: true
          text: Make this change in the release's values, and run `helm upgrade`.
        - match: '^sudo chown '
          by-hand: true
          text: In a pod, `podSecurityContext.fsGroup` gives the process access to its volumes.
        - {match: '^sudo mount ', by-hand: true, text: "Check `readOnly` in the pod's volumes and mounts."}
        - {match: '^systemctl show .*-p (?:User|Ambient|Env|Restart)', text: Use `kubectl get pod -o yaml` to see the pod's settings.}
        - match: '^sudo (?:head|ls -l\w*|mv|namei) '
          text: To reach the files, use `kubectl exec` or, if the pod is down, a temporary pod that mounts its volumes.

    - id: windows
      desktop: true
      # "No such host is known" is Winsock's wording. Other nodes may relay it, so match only the tunneler's own line.
      # Go prints a Windows exception as signal 0xc0000005, and libuv's errors on Windows are numbered from -4095.
      pattern: '\b[A-Za-z]:\\\\?(?i:Windows|Program Files|ProgramData|Users)\b|\]: getaddrinfo\([^)]*\) failed: No such host is known|\[signal 0xc0000\w{3} code=|request(?:\[[^\]]*\])? failed: -40(?:39|7[3789])\('
      run-on: in PowerShell as administrator
      powershell: true
      # Git for Windows has these programs. No argument may be a path of Linux.
      fallback:
        run-on: in Git Bash
        commands: '(?::|base64|cat|cp|curl|cut|df|file|grep|head|ls|mv|(?:timeout 10 )?openssl|printenv|printf|sha256sum|tail|tr|uname|which|ziti (?:edge|fabric|ops|pki)|zlog|zrok2?)(?:\s+(?:[^/\s]\S*|/dev/null))*'
      # Only the commands of ziti, zrok and zlog may have variables.
      unsupported: 'sudo |systemctl|journalctl|nsenter|\|\||\$\(|"\$[A-Z]|(?s:^[^z].*)\$\{|(?:^|[;|] *)(?:ls|cat|head|tail|grep|ss|df|date|timeout|openssl|getent|timedatectl|ip|env|du|mv|command|pgrep|fuser|findmnt|namei|sysctl|ausearch|free|ps|top|cut|printf|file|uname|iostat|vmstat|mtr) |^\w+=|\b(?:dmesg|uptime|resolvectl|firewall-cmd|systemd-detect-virt)\b|ping -[cM] |/proc/|/opt/|/var/|/etc/'

    - id: macos
      desktop: true
      excludes: PowerShell|Windows
      pattern: '/Library/(?:Group Containers|Application Support)/|"/Users/|\[/Users/'
      unsupported: 'systemctl|journalctl|nsenter|/var/lib/|/opt/openziti|ziti-edge-tunnel|apt |modprobe|iptables|dmesg|findmnt|namei|/proc/|free -m'

# A local build reports v0.0.0, so its steps are chosen by what only some versions log.
clues:
  versions:
    <1.2: adding bootstrap server|min cluster member count met
    '>=1.2.1': cluster id initialized|match peer cluster id
    <2.0: 'ziti/controller/raft\.\('
    '>=2.0': 'ziti/v2[/@]|openziti/xweb/v3|openziti/channel/v5'
    # The modules in a stack trace, from go.mod at each release.
    '>=0.26.9': openziti/channel/v2
    '>=1.1.12': openziti/channel/v3
    '>=1.6': openziti/channel/v4

signatures:
  - id: router-files-named
    title: Router logged its data file locations
    category: process
    severity: info
    program: router
    when:
      - {msg: {prefix: '{quote:endpoints-loading}'}}
      - {msg: {prefix: "cached data model file set to: "}}
      - {msg: '{quote:model-cache-loaded}'}
    capture:
      endpointsFile: {field: msg, regex: 'endpoints from \[(.+)\]'}
    samples:
      match:
        - '{"file":"github.com/openziti/ziti/router/router.go:940","level":"info","msg":"loading controller endpoints from [/ziti-router/endpoints.yml]","time":"2026-02-11T07:00:01.204Z"}'
        - '{"file":"github.com/openziti/ziti/router/router.go:612","level":"info","msg":"cached data model file set to: /etc/ziti/config/router.yml.json.gzip","time":"2026-02-11T07:00:01.201Z"}'
        - '{"file":"github.com/openziti/ziti/v2/router/state/manager.go:822","index":12,"level":"info","msg":"loaded router model from file","path":"/ziti-router/config.yml.proto.gzip","time":"2026-02-11T07:00:01.203Z"}'
      no-match: ['{"file":"github.com/openziti/ziti/router/router.go:931","level":"info","msg":"controller endpoints file [/ziti-router/endpoints.yml] doesn''t exist. Using initial endpoints from config","time":"2026-02-11T07:00:01.204Z"}']

  - id: entrypoint-config-found
    title: Entrypoint found an existing configuration file
    category: deployment
    severity: info
    program: deployment
    texts:
      - {text: 'INFO: config file exists in %s', level: info} # dist/dist-packages/linux/openziti-router/bootstrap.bash
    meaning: The startup script left the configuration unchanged. This is expected on every startup after the first.
    samples:
      match: ['INFO: config file exists in /ziti-router/config.yml']

  - id: entrypoint-data-found
    title: Entrypoint found an existing database or identity
    category: deployment
    severity: info
    program: deployment
    texts:
      - {text: 'INFO: database file exists: %s', level: info} # dist/dist-packages/linux/openziti-controller/bootstrap.bash
      - {text: 'INFO: found identity file %s', level: info} # ziti-tunnel-sdk-c/docker/docker-entrypoint.sh
    meaning: The startup script left the file unchanged. This is expected on every startup after the first.
    samples:
      match: ['INFO: found identity file /ziti-edge-tunnel/ziti_id.json']
