# Rewrites commands for other installation types; steps are written for the Debian and RPM packages. Sources:
# openziti/ziti (dist/), openziti/helm-charts, openziti/ziti-tunnel-sdk-c and openziti/desktop-edge-win.
# - The 1.x units set DynamicUser=yes, so the socket that `ziti agent` needs is in a private /tmp.
# - The images keep configuration and data in /ziti-controller, /ziti-router and /ziti-edge-tunnel. The charts use
#   /etc/ziti and /persistent.
# - In the chart, a clustered controller's agent listens on a TCP port instead of a socket in /tmp.
# - On Windows, the tunneler is the service "ziti".
version: 1

installations:
  targets:
    - {run-on: "the affected host|this host|the host that wrote the line|this computer|the host of the program|where the program runs"}
    - {component: controller, run-on: "(?:the|this) controller's (?:host|machine)", commands: 'ziti-controller|ziti agent (?:cluster|controller)|DATADIR'}
    - {component: router, run-on: "the router's (?:host|machine)", commands: ziti-router}
    - {component: tunneler, run-on: "the (?:client|tunneler's (?:host|machine)|client's machine)(?: \\(.*\\))?", commands: ziti-edge-tunnel|-Service ziti}
  types:
    - id: package
      excludes: PowerShell|Windows
      wrappers: {journald-short: "", journald-iso: "", journald-json: "", journald-export: "", syslog-3164: "", syslog-5424: ""}
      pattern: '/var/lib/(?:private/)?ziti-(?:controller|router)/|/opt/openziti/etc/'
      rewrites:
        - {match: 'sudo nsenter --target "\$\(systemctl show -p MainPID --value ziti-controller\)" --mount', versions: "<2.0"}
        - match: '(?:sudo )?(?P<agent>ziti agent (?:cluster|controller) .*)'
          replace: 'sudo nsenter --target "$$(systemctl show -p MainPID --value ziti-controller)" --mount -- ${agent}'
          versions: "<2.0"

    - id: docker
      excludes: PowerShell|Windows
      wrappers: {compose: docker compose, docker-json: docker}
      pattern: '(?:^|[\s"\[=:(])/ziti-(?:controller|router|edge-tunnel)/'
      tool: docker
      names: {container: '^(.+?)(?:[-_]\d+)?$'}
      unsupported: '(?:systemctl|journalctl) [^;|&]*ziti|nsenter|/var/lib/(?:private/)?ziti|/opt/openziti| exec [^;|&]*\$\{?(?:DATADIR|MY_COPY)|ziti-edge-tunnel run'
      rewrites:
        - {match: 'sudo nsenter --target .* --mount'}
        - {match: "sudo sh -c 'cd /var/lib/ziti-router && ziti router enroll config.yml --jwt (?P<file>.*\\.jwt)'", replace: "{tool} exec -i {container|the container name} sh -c 'cat > new.jwt && ziti router enroll config.yml --jwt new.jwt' < '${file}'"}
        - {match: 'sudo cp -a /var/lib/ziti-router/\. .*', replace: '{tool} cp {container|the container name}:/ziti-router "ziti-router-$$(date +%F-%H%M%S)"'}
        - {match: 'sudo chown -R --reference=/var/lib/ziti-router/ /var/lib/ziti-router/', replace: ":"}
        - {match: '(?:sudo )?systemctl (?P<does>start|stop|restart) ziti-[a-z-]+', replace: "{tool} ${does} {container|the container name}"}
        - {match: '(?:sudo )?systemctl disable --now ziti-[a-z-]+', replace: "{tool} stop {container|the container name}"}
        - {match: '(?:sudo )?systemctl enable --now ziti-[a-z-]+', replace: "{tool} start {container|the container name}"}
        - {match: 'systemctl status ziti-[a-z-]+', replace: "{tool} ps -a"}
        - {match: "(?:sudo )?journalctl -u ziti-[a-z-]+(?: -o cat| --no-pager)* --since [-']?(?P<n>\\d+) ?(?P<unit>[mh])[a-z]*(?: ago')?(?: -o cat| --no-pager)*", replace: "{tool} logs --since ${n}${unit} {container|the container name} 2>&1"}
        - {match: '(?:sudo )?journalctl -u ziti-[a-z-]+(?: -o cat| --no-pager)* --since ["''](?P<day>[\d-]+)[ T](?P<time>[\d:]+)Z?["''](?: -o cat| --no-pager)*', replace: "{tool} logs --since ${day}T${time}Z {container|the container name} 2>&1"}
        - {match: '(?:sudo )?journalctl -u ziti-[a-z-]+(?: -o cat| --no-pager)* -n (?P<n>\d+)(?P<go> -f)?(?: -o cat| --no-pager)*', replace: "{tool} logs --tail ${n}${go} {container|the container name} 2>&1"}
        - {match: '(?:sudo )?journalctl -u ziti-[a-z-]+(?P<go> -f)?(?: -o cat| --no-pager)*', replace: "{tool} logs${go} {container|the container name} 2>&1"}
        - {match: '(?:sudo )?(?P<does>ziti agent .*|ziti-edge-tunnel (?:[a-qs-z]|re).*)', replace: "{tool} exec {container|the container name} ${does}"}
        - {match: '(?:sudo )?(?P<looks>(?:ls|cat|df|grep|openssl x509) [^>]*)/var/lib/(?P<in>ziti-(?:controller|router)(?:/\S*)?)', replace: "{tool} exec {container|the container name} ${looks}/${in}"}

    - id: kubernetes
      excludes: PowerShell|Windows
      wrappers: {cri: "", kubectl: "", stern: ""}
      labeled: [kubectl] # a timestamp alone may be from `docker logs -t`
      pattern: '/etc/ziti/config/ziti-router\.yaml|/etc/ziti/ziti-controller\.yaml|/persistent/(?:raft|ctrl)'
      names: {deployment: '^(.+?)(?:-[a-z0-9]{6,10}-[a-z0-9]{5})?$'}
      run-on: with kubectl
      unsupported: 'sudo |systemctl|journalctl|nsenter|DATADIR|/var/lib/|/opt/openziti|(?:^|[;|&] *)ss '
      rewrites:
        - {match: 'sudo nsenter --target .* --mount'}
        - {match: "sudo sh -c 'cd /var/lib/ziti-router && ziti router enroll config.yml --jwt (?P<file>.*\\.jwt)'", replace: "kubectl -n {namespace|the namespace} exec -i deployment/{deployment|the deployment name} -- sh -c 'cat > /etc/ziti/config/new.jwt && ziti router enroll /etc/ziti/config/ziti-router.yaml --jwt /etc/ziti/config/new.jwt' < '${file}'"}
        - {match: 'sudo cp -a /var/lib/ziti-router/\. .*', replace: 'kubectl -n {namespace|the namespace} exec deployment/{deployment|the deployment name} -- sh -c ''cd /etc/ziti/config && mkdir old && cp -a *.cert *.key old/'''}
        - {match: 'sudo chown -R --reference=/var/lib/ziti-router/ /var/lib/ziti-router/', replace: ":"}
        - {match: '(?:sudo )?systemctl restart ziti-[a-z-]+', replace: "kubectl -n {namespace|the namespace} rollout restart deployment/{deployment|the deployment name}"}
        - {match: '(?:sudo )?systemctl (?:stop|disable --now) ziti-[a-z-]+', replace: "kubectl -n {namespace|the namespace} scale --replicas=0 deployment/{deployment|the deployment name}"}
        - {match: '(?:sudo )?systemctl (?:start|enable --now) ziti-[a-z-]+', replace: "kubectl -n {namespace|the namespace} scale --replicas=1 deployment/{deployment|the deployment name}"}
        - {match: 'systemctl status ziti-[a-z-]+', replace: "kubectl -n {namespace|the namespace} get pods"}
        - {match: "(?:sudo )?journalctl -u ziti-[a-z-]+(?: -o cat| --no-pager)* --since [-']?(?P<n>\\d+) ?(?P<unit>[mh])[a-z]*(?: ago')?(?: -o cat| --no-pager)*", replace: "kubectl -n {namespace|the namespace} logs --since=${n}${unit} deployment/{deployment|the deployment name}"}
        - {match: '(?:sudo )?journalctl -u ziti-[a-z-]+(?: -o cat| --no-pager)* -n (?P<n>\d+)(?P<go> -f)?(?: -o cat| --no-pager)*', replace: "kubectl -n {namespace|the namespace} logs --tail=${n}${go} deployment/{deployment|the deployment name}"}
        - {match: '(?:sudo )?journalctl -u ziti-[a-z-]+(?P<go> -f)?(?: --since ["''][^"'']*["''])?(?: -o cat| --no-pager)*', replace: "kubectl -n {namespace|the namespace} logs${go} deployment/{deployment|the deployment name}"}
        - {match: '(?:sudo )?ziti agent list', replace: "kubectl -n {namespace|the namespace} exec deployment/{deployment|the deployment name} -- ziti agent list"}
        - {match: '(?:sudo )?(?P<does>ziti agent cluster .*)', versions: "<1.6.8", replace: "kubectl -n {namespace|the namespace} exec deployment/{deployment|the deployment name} -- ${does} --tcp-addr 127.0.0.1:10001"}
        - {match: '(?:sudo )?(?P<does>ziti agent cluster .*)', replace: "kubectl -n {namespace|the namespace} exec deployment/{deployment|the deployment name} -- ${does} --app-addr tcp:127.0.0.1:10001"}
        - {match: '(?:sudo )?(?P<does>ziti agent [^>]*?)(?P<redirect> >.*)?', clustered: true, versions: "<1.6.8", replace: "kubectl -n {namespace|the namespace} exec deployment/{deployment|the deployment name} -- ${does} --tcp-addr 127.0.0.1:10001${redirect}"}
        - {match: '(?:sudo )?(?P<does>ziti agent [^>]*?)(?P<redirect> >.*)?', clustered: true, replace: "kubectl -n {namespace|the namespace} exec deployment/{deployment|the deployment name} -- ${does} --app-addr tcp:127.0.0.1:10001${redirect}"}
        - {match: '(?:sudo )?(?P<does>ziti agent .*)', replace: "kubectl -n {namespace|the namespace} exec deployment/{deployment|the deployment name} -- ${does}"}
        - {match: '(?:sudo )?(?P<looks>(?:ls|cat|df|grep) [^>]*)/var/lib/ziti-router(?P<in>/\S*)?', replace: "kubectl -n {namespace|the namespace} exec deployment/{deployment|the deployment name} -- ${looks}/etc/ziti/config${in}"}
        - {match: '(?P<looks>nc -vz .*)', replace: "kubectl -n {namespace|the namespace} run try --rm -it --restart=Never --image=busybox -- ${looks}"}

    - id: windows
      # "No such host is known" is Winsock's wording. Other nodes may relay it, so match only the tunneler's own line.
      pattern: '\b[A-Z]:\\\\?(?:Windows|Program Files|ProgramData|Users)\b|\]: getaddrinfo\([^)]*\) failed: No such host is known'
      run-on: in PowerShell as administrator
      unsupported: 'sudo |systemctl|journalctl|nsenter|&&|\|\||\$[{(]|''\\''''|(?:^|[;|] *)(?:ls|cat|grep|ss|df|date|openssl|getent|timedatectl|ip|env) |/opt/|/var/|/etc/'
      rewrites:
        - {match: '(?:sudo )?systemctl (?:re)?start ziti-edge-tunnel', replace: "Restart-Service ziti"}
        - {match: '(?:sudo )?systemctl stop ziti-edge-tunnel', replace: "Stop-Service ziti"}
        - {match: 'systemctl status ziti-edge-tunnel', replace: "Get-Service ziti"}
        - {match: '(?:sudo )?journalctl -u ziti-edge-tunnel(?: -o cat| --no-pager)* -n (?P<n>\d+)(?: -o cat| --no-pager)*', replace: 'Get-Content "C:\Program Files (x86)\NetFoundry Inc\Ziti Desktop Edge\logs\service\ziti-tunneler.log*" -Tail ${n}'}
        - {match: "(?:sudo )?journalctl -u ziti-edge-tunnel(?: -o cat| --no-pager)*(?: --since '[^']*')?(?: -o cat| --no-pager)*", replace: 'Get-Content "C:\Program Files (x86)\NetFoundry Inc\Ziti Desktop Edge\logs\service\ziti-tunneler.log*" -Tail 5000'}
        - {match: "grep (?:-F )?(?:-e )?(?P<words>'[^']*'|\\w+)", replace: "Select-String -SimpleMatch ${words}"}
        - {match: "grep -E (?P<words>'[^']*')", replace: "Select-String ${words}"}
        - {match: 'tail(?: -n)? ?-?(?P<n>\d+)', replace: "Select-Object -Last ${n}"}
        - {match: '(?:sudo )?ziti-edge-tunnel (?P<does>.*)', replace: '& "C:\Program Files (x86)\NetFoundry Inc\Ziti Desktop Edge\ziti-edge-tunnel.exe" ${does}'}
        - {match: 'nc -vz (?:-w ?\d+ )?(?P<host>\S+) (?P<port>\S+)', replace: "Test-NetConnection ${host} -Port ${port}"}
        - {match: '(?:sudo )?ss -l?[tun]+l?p? ''[sd]port = :(?P<port>\d+)''', replace: "netstat -ano | findstr :${port}"}
        - {match: 'getent hosts (?P<host>\S+)', replace: "Resolve-DnsName ${host}"}
        - {match: 'timedatectl|date -u', replace: "w32tm /query /status"}
        - {match: 'curl (?P<rest>.*)', replace: "curl.exe ${rest}"}

    # The desktop app has no CLI.
    - id: macos
      excludes: PowerShell|Windows
      pattern: '/Library/(?:Group Containers|Application Support)/|"/Users/|\[/Users/'
      unsupported: 'systemctl|journalctl|nsenter|/var/lib/|/opt/openziti|ziti-edge-tunnel|apt |modprobe|iptables'
      rewrites:
        - {match: '(?:sudo )?ss -l?[tun]+l?p? ''[sd]port = :(?P<port>\d+)''', replace: "sudo lsof -nP -i :${port}"}
        - {match: 'getent hosts (?P<host>\S+)', replace: "dscacheutil -q host -a name ${host}"}
        - {match: 'timedatectl', replace: "date -u"}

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
      no-match: ['{"file":"github.com/openziti/ziti/router/router.go:931","level":"info","msg":"controller endpoints file [/ziti-router/endpoints.yml] doesn''t exist. Using initial endpoints from config","time":"2026-02-11T07:00:01.204Z"}']
