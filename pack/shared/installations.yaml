# How steps are done where programs are not installed from the packages of Debian and RPM, for which all steps are written. Read in
# openziti/ziti (dist/), openziti/helm-charts, openziti/ziti-tunnel-sdk-c and openziti/desktop-edge-win:
# - The units of 1.x have DynamicUser=yes, and so a /tmp of their own, where `ziti agent` finds the program.
# - The images keep configuration and data in /ziti-controller, /ziti-router and /ziti-edge-tunnel; the charts in /etc/ziti and /persistent.
# - In its cluster modes, the controller chart serves the agent on a TCP port instead of a socket in /tmp. The flag for
#   that is --app-addr in 1.6.8 and later, and --tcp-addr before.
# - On Windows the tunneler is the service ziti.
version: 1

installed:
  whose:
    - {machine: "the affected host|this host|the host that wrote the line|this computer|the host of the program|where the program runs"}
    - {of: controller, machine: "(?:the|this) controller's (?:host|machine)", commands: 'ziti-controller|ziti agent (?:cluster|controller)|DATADIR'}
    - {of: router, machine: "the router's (?:host|machine)", commands: ziti-router}
    - {of: tunneler, machine: "the (?:client|tunneler's (?:host|machine)|client's machine)(?: \\(.*\\))?", commands: ziti-edge-tunnel|-Service ziti}
  in:
    - id: package
      others: PowerShell|Windows
      wrappers: {journald-short: "", journald-iso: "", journald-json: "", journald-export: "", syslog-3164: "", syslog-5424: ""}
      texts: '/var/lib/(?:private/)?ziti-(?:controller|router)/|/opt/openziti/etc/'
      calls:
        - {call: 'sudo nsenter --target "\$\(systemctl show -p MainPID --value ziti-controller\)" --mount', versions: "<2.0"}
        - call: '(?:sudo )?(?P<agent>ziti agent (?:cluster|controller) .*)'
          is: 'sudo nsenter --target "$$(systemctl show -p MainPID --value ziti-controller)" --mount -- ${agent}'
          versions: "<2.0"

    - id: docker
      others: PowerShell|Windows
      wrappers: {compose: docker compose, docker-json: docker}
      texts: '(?:^|[\s"\[=:(])/ziti-(?:controller|router|edge-tunnel)/'
      tool: docker
      names: {container: '^(.+?)(?:[-_]\d+)?$'}
      lacks: '(?:systemctl|journalctl) [^;|&]*ziti|nsenter|/var/lib/(?:private/)?ziti|/opt/openziti| exec [^;|&]*\$\{?(?:DATADIR|THE_COPY)|ziti-edge-tunnel run'
      calls:
        - {call: 'sudo nsenter --target .* --mount'}
        - {call: "sudo sh -c 'cd /var/lib/ziti-router && ziti router enroll config.yml --jwt (?P<file>.*\\.jwt)'", is: "{tool} cp '${file}' {container|the container name}:/ziti-router/new.jwt && {tool} exec {container|the container name} ziti router enroll config.yml --jwt new.jwt"}
        - {call: 'sudo chown -R --reference=/var/lib/ziti-router/ /var/lib/ziti-router/', is: ":"}
        - {call: '(?:sudo )?systemctl (?P<does>start|stop|restart) ziti-[a-z-]+', is: "{tool} ${does} {container|the container name}"}
        - {call: '(?:sudo )?systemctl disable --now ziti-[a-z-]+', is: "{tool} stop {container|the container name}"}
        - {call: '(?:sudo )?systemctl enable --now ziti-[a-z-]+', is: "{tool} start {container|the container name}"}
        - {call: 'systemctl status ziti-[a-z-]+', is: "{tool} ps -a"}
        - {call: "(?:sudo )?journalctl -u ziti-[a-z-]+(?: -o cat| --no-pager)* --since [-']?(?P<n>\\d+) ?(?P<unit>[mh])[a-z]*(?: ago')?(?: -o cat| --no-pager)*", is: "{tool} logs --since ${n}${unit} {container|the container name} 2>&1"}
        - {call: '(?:sudo )?journalctl -u ziti-[a-z-]+(?: -o cat| --no-pager)* --since ["''](?P<day>[\d-]+)[ T](?P<time>[\d:]+)Z?["''](?: -o cat| --no-pager)*', is: "{tool} logs --since ${day}T${time}Z {container|the container name} 2>&1"}
        - {call: '(?:sudo )?journalctl -u ziti-[a-z-]+(?: -o cat| --no-pager)* -n (?P<n>\d+)(?P<go> -f)?(?: -o cat| --no-pager)*', is: "{tool} logs --tail ${n}${go} {container|the container name} 2>&1"}
        - {call: '(?:sudo )?journalctl -u ziti-[a-z-]+(?P<go> -f)?(?: -o cat| --no-pager)*', is: "{tool} logs${go} {container|the container name} 2>&1"}
        - {call: '(?:sudo )?(?P<does>ziti agent .*|ziti-edge-tunnel (?:[a-qs-z]|re).*)', is: "{tool} exec {container|the container name} ${does}"}
        - {call: '(?:sudo )?(?P<looks>(?:ls|cat|df|grep|openssl x509) [^>]*)/var/lib/(?P<in>ziti-(?:controller|router)(?:/\S*)?)', is: "{tool} exec {container|the container name} ${looks}/${in}"}

    - id: kubernetes
      others: PowerShell|Windows
      wrappers: {cri: "", kubectl: "", stern: ""}
      texts: '/etc/ziti/config/ziti-router\.yaml|/etc/ziti/ziti-controller\.yaml|/persistent/(?:raft|ctrl)'
      names: {deployment: '^(.+?)(?:-[a-z0-9]{6,10}-[a-z0-9]{5})?$'}
      machine: with kubectl
      lacks: 'sudo |systemctl|journalctl|nsenter|DATADIR|/var/lib/|/opt/openziti|(?:^|[;|&] *)ss '
      calls:
        - {call: 'sudo nsenter --target .* --mount'}
        - {call: "sudo sh -c 'cd /var/lib/ziti-router && ziti router enroll config.yml --jwt (?P<file>.*\\.jwt)'", is: "kubectl -n {namespace|the namespace} exec -i deployment/{deployment|the deployment name} -- sh -c 'cat > /etc/ziti/config/new.jwt && ziti router enroll /etc/ziti/config/ziti-router.yaml --jwt /etc/ziti/config/new.jwt' < '${file}'"}
        - {call: 'sudo chown -R --reference=/var/lib/ziti-router/ /var/lib/ziti-router/', is: ":"}
        - {call: '(?:sudo )?systemctl restart ziti-[a-z-]+', is: "kubectl -n {namespace|the namespace} rollout restart deployment/{deployment|the deployment name}"}
        - {call: '(?:sudo )?systemctl (?:stop|disable --now) ziti-[a-z-]+', is: "kubectl -n {namespace|the namespace} scale --replicas=0 deployment/{deployment|the deployment name}"}
        - {call: '(?:sudo )?systemctl (?:start|enable --now) ziti-[a-z-]+', is: "kubectl -n {namespace|the namespace} scale --replicas=1 deployment/{deployment|the deployment name}"}
        - {call: 'systemctl status ziti-[a-z-]+', is: "kubectl -n {namespace|the namespace} get pods"}
        - {call: "(?:sudo )?journalctl -u ziti-[a-z-]+(?: -o cat| --no-pager)* --since [-']?(?P<n>\\d+) ?(?P<unit>[mh])[a-z]*(?: ago')?(?: -o cat| --no-pager)*", is: "kubectl -n {namespace|the namespace} logs --since=${n}${unit} deployment/{deployment|the deployment name}"}
        - {call: '(?:sudo )?journalctl -u ziti-[a-z-]+(?: -o cat| --no-pager)* -n (?P<n>\d+)(?P<go> -f)?(?: -o cat| --no-pager)*', is: "kubectl -n {namespace|the namespace} logs --tail=${n}${go} deployment/{deployment|the deployment name}"}
        - {call: '(?:sudo )?journalctl -u ziti-[a-z-]+(?P<go> -f)?(?: --since ["''][^"'']*["''])?(?: -o cat| --no-pager)*', is: "kubectl -n {namespace|the namespace} logs${go} deployment/{deployment|the deployment name}"}
        - {call: '(?:sudo )?ziti agent list', is: "kubectl -n {namespace|the namespace} exec deployment/{deployment|the deployment name} -- ziti agent list"}
        - {call: '(?:sudo )?(?P<does>ziti agent cluster .*)', versions: "<1.6.8", is: "kubectl -n {namespace|the namespace} exec deployment/{deployment|the deployment name} -- ${does} --tcp-addr 127.0.0.1:10001"}
        - {call: '(?:sudo )?(?P<does>ziti agent cluster .*)', is: "kubectl -n {namespace|the namespace} exec deployment/{deployment|the deployment name} -- ${does} --app-addr tcp:127.0.0.1:10001"}
        - {call: '(?:sudo )?(?P<does>ziti agent [^>]*?)(?P<redirect> >.*)?', clustered: true, versions: "<1.6.8", is: "kubectl -n {namespace|the namespace} exec deployment/{deployment|the deployment name} -- ${does} --tcp-addr 127.0.0.1:10001${redirect}"}
        - {call: '(?:sudo )?(?P<does>ziti agent [^>]*?)(?P<redirect> >.*)?', clustered: true, is: "kubectl -n {namespace|the namespace} exec deployment/{deployment|the deployment name} -- ${does} --app-addr tcp:127.0.0.1:10001${redirect}"}
        - {call: '(?:sudo )?(?P<does>ziti agent .*)', is: "kubectl -n {namespace|the namespace} exec deployment/{deployment|the deployment name} -- ${does}"}
        - {call: '(?:sudo )?(?P<looks>(?:ls|cat|df|grep) [^>]*)/var/lib/ziti-router(?P<in>/\S*)?', is: "kubectl -n {namespace|the namespace} exec deployment/{deployment|the deployment name} -- ${looks}/etc/ziti/config${in}"}
        - {call: '(?P<looks>nc -vz .*)', is: "kubectl -n {namespace|the namespace} run try --rm -it --restart=Never --image=busybox -- ${looks}"}

    - id: windows
      texts: '\b[A-Z]:\\\\?(?:Windows|Program Files|ProgramData|Users)\b'
      machine: in PowerShell as administrator
      lacks: 'sudo |systemctl|journalctl|nsenter|&&|\|\||\$[{(]|''\\''''|(?:^|[;|] *)(?:ls|cat|grep|ss|df|date|openssl|getent|timedatectl|ip|env) |/opt/|/var/|/etc/'
      calls:
        - {call: '(?:sudo )?systemctl (?:re)?start ziti-edge-tunnel', is: "Restart-Service ziti"}
        - {call: '(?:sudo )?systemctl stop ziti-edge-tunnel', is: "Stop-Service ziti"}
        - {call: 'systemctl status ziti-edge-tunnel', is: "Get-Service ziti"}
        - {call: '(?:sudo )?journalctl -u ziti-edge-tunnel(?: -o cat| --no-pager)* -n (?P<n>\d+)(?: -o cat| --no-pager)*', is: 'Get-Content "C:\Program Files (x86)\NetFoundry Inc\Ziti Desktop Edge\logs\service\ziti-tunneler.log*" -Tail ${n}'}
        - {call: "(?:sudo )?journalctl -u ziti-edge-tunnel(?: -o cat| --no-pager)*(?: --since '[^']*')?(?: -o cat| --no-pager)*", is: 'Get-Content "C:\Program Files (x86)\NetFoundry Inc\Ziti Desktop Edge\logs\service\ziti-tunneler.log*" -Tail 5000'}
        - {call: "grep (?:-F )?(?:-e )?(?P<words>'[^']*'|\\w+)", is: "Select-String -SimpleMatch ${words}"}
        - {call: "grep -E (?P<words>'[^']*')", is: "Select-String ${words}"}
        - {call: 'tail(?: -n)? ?-?(?P<n>\d+)', is: "Select-Object -Last ${n}"}
        - {call: '(?:sudo )?ziti-edge-tunnel (?P<does>.*)', is: '& "C:\Program Files (x86)\NetFoundry Inc\Ziti Desktop Edge\ziti-edge-tunnel.exe" ${does}'}
        - {call: 'nc -vz (?:-w ?\d+ )?(?P<host>\S+) (?P<port>\S+)', is: "Test-NetConnection ${host} -Port ${port}"}
        - {call: '(?:sudo )?ss -l?[tun]+l?p? ''[sd]port = :(?P<port>\d+)''', is: "netstat -ano | findstr :${port}"}
        - {call: 'getent hosts (?P<host>\S+)', is: "Resolve-DnsName ${host}"}
        - {call: 'timedatectl|date -u', is: "w32tm /query /status"}
        - {call: 'curl (?P<rest>.*)', is: "curl.exe ${rest}"}

    # The desktop app has no commands: what it is to do is done in its window.
    - id: macos
      others: PowerShell|Windows
      texts: '/Library/(?:Group Containers|Application Support)/|"/Users/|\[/Users/'
      lacks: 'systemctl|journalctl|nsenter|/var/lib/|/opt/openziti|ziti-edge-tunnel|apt |modprobe|iptables'
      calls:
        - {call: '(?:sudo )?ss -l?[tun]+l?p? ''[sd]port = :(?P<port>\d+)''', is: "sudo lsof -nP -i :${port}"}
        - {call: 'getent hosts (?P<host>\S+)', is: "dscacheutil -q host -a name ${host}"}
        - {call: 'timedatectl', is: "date -u"}

signatures:
  - id: router-files-named
    title: Router logged its data file locations
    category: process
    severity: info
    program: router
    when:
      - {msg: {prefix: "loading controller endpoints from ["}}
      - {msg: {prefix: "cached data model file set to: "}}
      - {msg: loaded router model from file}
    samples:
      match:
        - '{"file":"github.com/openziti/ziti/router/router.go:940","level":"info","msg":"loading controller endpoints from [/ziti-router/endpoints.yml]","time":"2026-02-11T07:00:01.204Z"}'
        - '{"file":"github.com/openziti/ziti/router/router.go:612","level":"info","msg":"cached data model file set to: /etc/ziti/config/router.yml.json.gzip","time":"2026-02-11T07:00:01.201Z"}'
        - '{"file":"github.com/openziti/ziti/v2/router/state/manager.go:822","index":12,"level":"info","msg":"loaded router model from file","path":"/ziti-router/config.yml.proto.gzip","time":"2026-02-11T07:00:01.203Z"}'
      other: ['{"file":"github.com/openziti/ziti/router/router.go:931","level":"info","msg":"controller endpoints file [/ziti-router/endpoints.yml] doesn''t exist. Using initial endpoints from config","time":"2026-02-11T07:00:01.204Z"}']
