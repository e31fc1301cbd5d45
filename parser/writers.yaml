# Tells OpenZiti's lines from those of other programs; see writers.go. All text but systemd's is in lower case.

# Syslog tags and containers that are OpenZiti's although they have none of the names in programs.yaml.
own: [entrypoint.bash, bootstrap.bash, browzer]

# Source code locations that show a writer to be, or to embed, an OpenZiti program.
locations: [github.com/openziti/, '@openziti/', org.openziti., ziti/controller, ziti/router/, ziti/tunnel/, ziti/ziti/,
            sdk-golang, 'ziti-sdk:', 'tunnel-sdk:', 'tunnel-cbs:', '"github.com/hashicorp/raft', file=github.com/hashicorp/raft]

# OpenZiti's nouns, which show that an application uses an SDK even in a message that no rule has. Do not list messages
# here: the distinctive texts of the rules show that too.
terms: [terminator, edge router, api session, api-session, apisession, /edge/client/, /edge/management/, ziti context,
        ziti identity, ziti service, ziti network, ziti sdk, ziti dial, ziticontext, dial service, posture check,
        xgress, browzer, 'peer=tls:']

# Libraries that OpenZiti shares with other programs. An unfamiliar program that crashes in one may be OpenZiti's.
shared-frames: [github.com/hashicorp/raft.]

# Names of files, tags and containers, without a final number, that may well be OpenZiti's. They are never ignored.
roles: [ctrl, controller, router, edge-router, er, tunneler]

# Programs that run or watch others. Their plain messages count if they name an OpenZiti program.
supervisors: [systemd, init, kernel, audit, auditd, setroubleshoot, earlyoom, dockerd, containerd, crio, kubelet, k3s]

# systemd's words before a unit, and after one that it skips; see units.go.
unit-verbs: ['Starting ', 'Started ', 'Stopping ', 'Stopped ', 'Finished ', 'Failed to start ', 'Dependency failed for ',
             'Assertion failed for ', 'Condition check resulted in ']
unit-skips: [' was skipped because', ' skipped, ', ' being skipped']
# Its words after the name of a unit in a line that the next, which may have only a description, continues.
unit-results: [Failed with result, Deactivated successfully, Succeeded, Scheduled restart job]
# Its words from which on the lines about a unit of any name are kept, in case the unit turns out to run OpenZiti.
unit-failures: [process exited, Failed, OOM killer]

# Units, and descriptions of units, that may run any program.
launchers: '^(?:docker|containerd|podman|libcontainer|cri-?o|kubelet|k3s|rke2|atd|ssh|supervisord?|rc-local|pm2|user|session|cloud|systemd)(?:$|[-@])'

# The control groups of users' commands and of jobs.
commands: '/session-[^/]*\.scope|/(?:vte|tmux)-spawn|/(?:crond?|atd|sshd?)\.service'

# Common programs, without a final number. Only a location makes their lines count. This list need not be complete:
# other programs are ignored too, but only beside an OpenZiti log, and at the cost of reading the input twice.
others: [apache2, avahi-daemon, chronyd, consul, coredns, cron, crond, dbus-daemon, dhclient, etcd, grafana, haproxy,
         httpd, istio-proxy, mariadb, mysql, mysqld, networkmanager, nginx, nomad, polkitd, postgres, postgresql, redis,
         redis-server, snapd, sshd, su, sudo, tailscaled, vault]

# Loggers and packages by which Vault, Consul and Nomad are known under any name. They use the same Raft library.
other-locations: [storage.raft, agent.server.raft, nomad.raft, hashicorp/vault/physical/, hashicorp/consul/agent/]

# Files of /var/log that are skipped in directories and archives. Names that a user might choose count only there.
system-files: ['apt/{eipp,history,term}.log*', '{dpkg,alternatives,fontconfig,yum,hawkey,cloud-init}.log*',
               'dnf*.log*', 'xorg.*.log*', 'ubuntu-advantage*.log*', 'dmesg.[0-9]*', 'log/{dmesg,boot.log*,bootstrap.log}',
               'log/{unattended-upgrades,dist-upgrade,landscape,sysstat,anaconda}/*', 'log/installer/**',
               '{wtmp,btmp,lastlog,faillog,tallylog}*']
