# The files in OpenZiti's support archives, and the output of its diagnostic commands. The first entry that fits applies.
#
#   paths    globs for the end of a path. What precedes it is the capture, so an archive can be renamed or unpacked.
#   content  a regular expression for the start of a file; with paths, both must fit
#   kind     a Kind in kinds.go, which never applies to a file that starts with log records
#   role     a LogRole in internal/data/diagnosis/stream.go, for a log that belongs to a device

# Ziti Desktop Edge for Windows: CaptureLogs in desktop-edge-win/ZitiUpdateService/UpdateService.cs (2.11)
- {role: main, paths: [service/ziti-tunneler*.log, ziti-tunneler.log, ziti-tunneler.log.*.log]}
- role: companion
  paths: [UI/ZitiDesktopEdge*.log, ZitiMonitorService/ZitiUpdateService*.log, ZitiDesktopEdge*.log, ZitiUpdateService*.log]
- {kind: host-network, paths: [network-routes.txt, ipconfig.all.txt]}
- {kind: memory-dump, paths: [ziti-edge-tunnel.*.dmp]}
- kind: support-file
  paths: ['{systeminfo,tasklist,netstat,dnsCache,externalIP,NrptRule,NrptPolicy}.txt']

# Linux: ziti-tunnel-sdk-c/scripts/ziti-edge-tunnel-debug.bash (1.16). Its backtraces are samples of the live process,
# and its strace can hold user traffic.
- {role: main, paths: [ziti-edge-tunnel-*Z.log]}
- {kind: host-network, paths: [ziti-edge-tunnel-*Z.host]}
- kind: support-file
  paths:
    - ziti-edge-tunnel-*Z.{strace,systemd-resolved,open_files}
    - '*_of_*Z.backtrace'
    - stack/*_of_*/stack
    - stack/*_of_*/task/*.stack
- {kind: support-file, paths: [ziti-*.service], content: '(?m)^\[(Unit|Service)\]'}

# macOS and iOS: ziti-tunnel-apple/Common/Logger.swift
- {role: main, paths: [appex.log, appex.log.*]}
- {role: companion, paths: [app.log, app.log.*]}

# Android: DebugInfo.kt in ziti-tunnel-android. Messages go to both logs, but logcat keeps only the latest.
- {role: main, paths: ['logs/ziti-2???????-????.log']}
- {role: mirror, paths: [log]}
- {kind: support-file, paths: [App Info, Last Exit, Memory, keystore, 'terminations/*-exit-*/{info,dump}']}

# NetFoundry: edge-router-support-bundle/support_bundle.py. It names the output of each command like a log.
- kind: support-file
  paths:
    - tmp?????*/{curl,ifconfig,ip,iptables,journalctl,ls,resolvectl,salt-minion,systemctl,top,uptime,zfw}.log
    - tmp?????*/info_file.json
    - tmp?????*/*-{stack,mem,heap,cpu}-2*.dump
    - '*_{ER,NC}_2*/var/log/{messages,dmesg}'
    - var/log/{auth.log,lastlog,router_registration.log,zfw.log}
    - etc/resolv.conf
    - etc/systemd/resolved.conf
    - etc/salt/minion.d/*
    - opt/netfoundry/ziti/ziti-tunnel/config.json

# `ziti-edge-tunnel dump`, as a file or inside a JSON reply, and `ziti-edge-tunnel tunnel_status`
- {kind: identity-dump, content: '=(\s|\\[rn])+Ziti Context:(\s|\\[rn])+ID:'}
- {kind: tunnel-status, content: '"(Duration|StartTime)":[^{}]*"(Identities|IpInfo)":|"(MfaNeeded|IsAccessible|TunName)":'}
# `route print`, saved under any name
- {kind: host-network, content: '(?m)^IPv4 Route Table\s*$'}
# `ziti fabric inspect` as text, with -j and with -f: ziti/cmd/fabric/inspect.go (1.6)
- {kind: inspect-output, content: '^\s*(.*\n)?Results: \(\d+\)|^\s*\{[^{}]*"values":\s*\[\s*\{\s*"appId"'}
- kind: inspect-output
  paths: ['*.{stackdump,links,cluster-config,connected-peers,connected-routers,router-messaging,router-controllers}',
    '*.{router-data-model,*data-model-index,*-terminators,terminator-costs}']
# `ziti agent stack` has no panic line, and starts with the goroutine that prints it: ziti/common/agent/agent.go (1.6)
- {kind: stack-sample, content: '^\s*(.*agent stack.*\n)?goroutine \d+ \[running\]:\s+runtime/pprof\.writeGoroutineStacks'}
