# Tells OpenZiti's lines from those of other programs; see writers.go. All text is in lower case.

# Syslog tags and containers that are OpenZiti's although they have none of the names in programs.yaml.
own: [entrypoint.bash, bootstrap.bash, browzer]

# Source code locations that show a writer to be, or to embed, an OpenZiti program.
locations: [github.com/openziti/, '@openziti/', org.openziti., ziti/controller, ziti/router/, ziti/tunnel/, ziti/ziti/,
            sdk-golang, 'ziti-sdk:', 'tunnel-sdk:', 'tunnel-cbs:', '"github.com/hashicorp/raft', file=github.com/hashicorp/raft]

# Words by which an application that logs no locations shows that it uses an SDK.
terms: [terminator, edge router, api session, api-session, apisession, /edge/client/, /edge/management/, ziti context,
        ziti identity, ziti service, ziti network, ziti sdk, ziti dial, dial service, "service '", no service for address,
        load service updates, listener for service, session for service, posture check, posture response, xgress,
        end-to-end-encrypted, browzer, any controllers, 'peer=tls:', end-to-end encrypted, bind session, dial session,
        bind service, bind request resulted, hosting error, restart hosting, creating listener failed, edge conn id,
        service access denied, service access lost, service list update, checking for service updates,
        re-authenticate during, load controller information, error listing controllers, latency probe, crypto failed on,
        ziti configuration, ziticontext, ztapi, 'the session is not authorized or the credentials are invalid']

# Names of files, tags and containers, without a final number, that may well be OpenZiti's. They are never ignored.
roles: [ctrl, controller, router, edge-router, er, tunneler]

# Programs that run or watch others. Their plain messages count if they name an OpenZiti program.
supervisors: [systemd, init, kernel, audit, auditd, setroubleshoot, earlyoom, dockerd, containerd, crio, kubelet, k3s]

# Common programs. Only a location makes their lines count. This list need not be complete: other programs are
# ignored too, but only beside an OpenZiti log, and at the cost of reading the input twice.
others: [apache2, avahi-daemon, chronyd, consul, coredns, cron, crond, dbus-daemon, dhclient, etcd, grafana, haproxy,
         httpd, istio-proxy, mariadb, mysql, mysqld, networkmanager, nginx, nomad, polkitd, postgres, postgresql, redis,
         redis-server, snapd, sshd, su, sudo, tailscaled, vault]

# Files of /var/log that are skipped in directories and archives. Names that a user might choose count only there.
system-files: ['apt/{eipp,history,term}.log*', '{dpkg,alternatives,fontconfig,yum,hawkey,cloud-init}.log*',
               'dnf*.log*', 'xorg.*.log*', 'ubuntu-advantage*.log*', 'dmesg.[0-9]*', 'log/{dmesg,boot.log*,bootstrap.log}',
               'log/{unattended-upgrades,dist-upgrade,landscape,sysstat,anaconda}/*', 'log/installer/**',
               '{wtmp,btmp,lastlog,faillog,tallylog}*']
