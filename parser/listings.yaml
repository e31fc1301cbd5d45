# How to read a pasted list of containers or pods. commands.yaml says which commands print one.
#
#   installation  the type in pack/shared/installations.yaml whose programs it lists
#   row           matches a row, and captures its state
#   healthy       matches the row of a program that is known to work
#   finished      matches the row of a program that ended without an error, which is healthy for a task
#   ended         matches the row of a pod that is gone for good, which is healthy beside a healthy replacement
#   partial       matches a command that asks for only some programs
#   resource      matches the row of something else, which commands.yaml judges
#   other         matches the remaining lines that it may have; any other line makes the list unreadable
lists:
  containers:
    installation: docker
    row: '\s((?:Up|Exited|Created|Restarting|Paused|Dead|Removal)\b(?: \S+)*)'
    healthy: '\sUp (?:\d+|About an?) (?:minute|hour|day|week|month|year)s?(?: \(healthy\))?(?:\s\s|\t|$)'
    finished: '\sExited \(0\) '
    partial: ' (?:-f|--filter)[ =]["'']?(?:name|ancestor|id|label|network|publish|expose)=| ps(?: -[aq]+| --all)* (?:[a-z][\w.-]*|-l|--latest|-n|--last)(?: |$)'
    other: '^(?:NAMES?|CONTAINER ID)\s|^WARN\[|^Emulate Docker CLI|^```'
  pods:
    installation: kubernetes
    row: '\s(\d+/\d+ +[A-Z]\S+(?: +\d+ \(\S+ ago\))?)\s'
    # A pod in a crash loop is ready between its crashes, so its last restart must be ten minutes ago, or two days
    # if it has had ten. Twenty hours suffice for fewer than twenty in 200 days, as a node's reboots give.
    healthy: '\s(?:1/1|2/2|3/3|4/4|5/5|6/6|7/7|8/8|9/9) +Running +(?:\d +\((?:\d\d+m|\d+h)\w* ago\)|1\d +\([2-4]\dh ago\) +(?:[2-9]\d\dd|\d+y)|\d+ +(?:\(\d+[dy]\w* ago\)|\d))'
    finished: '\sCompleted\s'
    ended: '\s(?:Completed +0|Evicted|Terminating|ContainerStatusUnknown)\s'
    partial: ' (?:-l|--selector|--field-selector)| (?:pods?|po)[ /][a-z0-9]'
    other: '^NAME(?:SPACE)?\s|^No resources found|^Warning: |^```'
    resource: '^(?:\S+ +)?(?:service|secret|configmap|persistent\w+|[a-z]+\.[a-z0-9.]+)/'

# A pipe that makes any list partial, and a filter that keeps all of OpenZiti's programs anyway.
filter: '\| *(?:[ef]?grep|rg|head|tail|awk|sed|findstr|Select-String)\b'
broad-filter: '(?:(?:grep|rg)(?: -[iEFe]+)* |name=)["'']?(?i:\^?(?:open)?ziti)[-_/]?["'']?(?:[ |]|$)'
# A filter that removes rows, and so may leave none if all is well.
inverse-filter: '(?:grep|rg)(?: -\w+)* -\w*v'

# Whose row it is. The first of these three that matches the row or its namespace decides.
certain: '(?i)openziti/|ziti-(?:controller|router|host|edge-tunnel|tunnel)'
foreign: '(?i)\b(?:busybox|alpine|nginx|traefik|haproxy|caddy|envoy|istio|metallb|calico|cilium|flannel|coredns|kube-\w+|(?:cert|trust)-manager|argocd|flux|csi|svclb|prometheus|grafana|loki|promtail|fluent\w*|influxdb|postgres\w*|mysql|mariadb|redis|rabbitmq|keycloak|hello-world)\b'
likely: '(?i)ziti|zrok|controller|ctrl|router|tunnel|quickstart'

# The part of `likely` that many other pods have in their names too.
common: '(?i)controller'

# The names of containers and pods that are meant to finish. Those of a CronJob have its time.
task: '(?i)(?:^|[-_])(?:init|chown|wait|login|setup|bootstrap|enroll|job|hook|install|migrate|migration|backup|snapshot|test|\d{8})(?:[-_]|$)'

# The two lines of systemctl status that name an enabled unit and say whether it runs. A failure has a signature instead.
unit: '^\s*Loaded: (?:loaded \(\S*/(ziti-(?:controller|router|edge-tunnel)(?:@|-?\d+)?)\.service; enabled)?'
unit-state: '^\s*Active: (active|inactive.*)'
# A command that outdates them.
unit-start: 'systemctl (?:-\S+ )*(?:start|restart|enable) .*ziti|service ziti\S+ (?:re)?start'

# The programs that a row may run.
kinds:
  controller: '(?i)controller|ctrl|quickstart'
  router: '(?i)router|quickstart'
  tunneler: '(?i)tunnel|ziti-host|router'
