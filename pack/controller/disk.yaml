version: 1

signatures:
  - id: disk-full
    title: Disk full
    category: storage
    severity: critical
    when:
      - {error: no space left on device}
      - {msg: no space left on device}
    unless:
      - {msg: could not enable file watching}
    capture:
      path: [{field: error, regex: '(?:write|create|open|mkdir) (\S+): no space'}]
    meaning: >-
      A write failed because the volume has no free space or no free inodes. On a controller it affects the raft log, the
      model database, snapshots or the event log. A change that cannot be applied on a full disk still counts as applied
      on this node, so its data then differs from that of the others.
    causes:
      - raft log, snapshots or database grew - `du -sh <dataDir>/*`
      - event or log files fill the same volume - they are the largest files
      - another program on the volume - the data directory itself is small
    remedy: >-
      See with `df -h` what is full, and move event and log files to another volume; delete nothing in the data
      directory. If `applying log resulted in error` was among the failures, the member lacks changes: give it fresh
      data; `zlog rules show recipe-rejoin-node` tells the steps.
    references: ["https://netfoundry.io/docs/openziti/reference/ha/monitoring-and-troubleshooting"]
    samples:
      match:
        - '{"error":"write /etc/ziti/small/ctrl3/ctrl-ha.db: no space left on device","file":"github.com/openziti/ziti/controller/raft/fsm.go:269","func":"github.com/openziti/ziti/controller/raft.(*BoltDbFsm).Apply","index":108,"level":"error","msg":"applying log resulted in error","time":"2026-11-22T19:42:35.888Z"}'
        - '{"error":"failed to create snapshot: write /etc/ziti/small/ctrl3/snapshots/2-286-1795376586851.tmp/meta.json: no space left on device","file":"github.com/hashicorp/raft@v1.7.3/replication.go","func":"github.com/hashicorp/raft.(*Raft).sendLatestSnapshot","id":"2-286-1795376582331","level":"error","msg":"failed to install snapshot","peer":"ctrl3","time":"2026-11-22T19:43:06.856Z"}'
        - |-
          panic: write /var/lib/ziti/ctrl3/ctrl-ha.db: no space left on device

          goroutine 1 [running]:
          github.com/openziti/ziti/controller/raft.(*BoltDbFsm).Apply(0x15f006b64000)
      other:
        - '{"error":"no space left on device","file":"github.com/openziti/ziti/controller/config/config.go:202","func":"github.com/openziti/ziti/controller/config.LoadConfig","level":"warning","msg":"could not enable file watching on identity","time":"2026-11-22T20:04:17.355Z"}'
        - '{"error":"open /etc/ziti/vol/ctrl3/raft.db: read-only file system","file":"github.com/openziti/ziti/controller/raft/raft.go:565","func":"github.com/openziti/ziti/controller/raft.(*Controller).Init","level":"error","msg":"failed to initialize raft bolt storage","time":"2026-11-22T20:00:03.276Z"}'

  - id: disk-io-error
    title: Disk error or read-only volume
    category: storage
    severity: critical
    when:
      - {error: input/output error}
      - {error: read-only file system}
      - {msg: input/output error}
      - {msg: read-only file system}
    meaning: >-
      The system refused a file operation because the disk fails or the volume is mounted read-only. A volume often
      becomes read-only after its first disk error.
    causes:
      - failing disk or lost network storage - errors in `dmesg`
      - mounted read-only on purpose or by a container setting - it fails from the first start on
    remedy: >-
      Look at `dmesg`, and move the node to a healthy volume. A member gets fresh data there; `zlog rules show
      recipe-rejoin-node` tells the steps.
    samples:
      match:
        - '{"error":"open /etc/ziti/vol/ctrl3/raft.db: read-only file system","file":"github.com/openziti/ziti/controller/controller.go:283","func":"github.com/openziti/ziti/controller.NewController","level":"panic","msg":"error starting raft","time":"2026-11-22T20:00:03.276Z"}'
        - '{"error":"write /var/lib/ziti/ctrl1/raft.db: input/output error","file":"github.com/hashicorp/raft@v1.7.3/raft.go","func":"github.com/hashicorp/raft.(*Raft).dispatchLogs","level":"error","msg":"failed to commit logs","time":"2026-11-22T19:42:35.955Z"}'
        - |-
          panic: write /var/lib/ziti/ctrl3/ctrl-ha.db: input/output error

          goroutine 1 [running]:
          github.com/openziti/ziti/controller/raft.(*BoltDbFsm).Apply(0x15f006b64000)
        - |-
          panic: open /var/lib/ziti/ctrl.db: read-only file system

          goroutine 1 [running]:
          github.com/openziti/ziti/ziti/run.(*ControllerAction).Run(0xfcd39ba80f0)
      other:
        - '{"error":"write /etc/ziti/small/ctrl3/raft.db: no space left on device","file":"github.com/hashicorp/raft@v1.7.3/raft.go","func":"github.com/hashicorp/raft.(*Raft).appendEntries","level":"error","msg":"failed to append to logs","time":"2026-11-22T19:42:35.955Z"}'

diagnoses:
  - id: disk-full
    title: The disk with a controller's data is full
    kind: fault
    severity: critical
    summary: "{node} has no space left for {full.path}."
    cause: "Raft cannot store entries or snapshots. A leader steps down again and again; a change that failed to apply may be recorded as applied, and then it is lost on this member."
    remedy:
      - {do: "See which file system is full, and what fills it.", command: "df -h", machine: "{node}"}
      - {do: "Free some space, and restart the controller.", command: "sudo systemctl restart ziti-controller", machine: "{node}", danger: "Delete nothing in its data directory to free space. Copies named DATABASE-DATE-TIME next to the database are your only way back: keep at least the newest intact one", takes: stop, member: "{node}"}
      - {do: "Only if 'applying log resulted in error' has the same cause: this member lacks a change. If others have it, give it fresh data. This tells the steps.", command: "zlog rules show recipe-rejoin-node"}
    confirm: [{command: "df -h", expect: "100% in use"}]
    rivals:
      - {cause: "A file system mounted read-only", tell: "the error would say so"}
      - {cause: "A quota of the service's user", tell: "df shows free space"}
    references: ["https://netfoundry.io/docs/openziti/reference/ha/operations"]
    explains: [divergent-state, leadership-flapping, quorum-loss]
    hides: [failover, controller-panic, restart-loop, snapshot-install-loop, join-unreachable]
    shows: [raft-commit-logs-failed, raft-take-snapshot-failed, disk-full, raft-install-snapshot-failed, index-wait-timeout]
    when:
      - {confidence: certain, steps: [{see: disk-full, at: node, as: full}]}

  - id: storage-unwritable
    title: The data directory cannot be written
    kind: fault
    severity: critical
    summary: "{node} cannot write to its data directory."
    cause: "The file system is mounted read-only (often after an I/O error), or the service's user may not write there."
    remedy:
      - {do: "See how the data directory is mounted, and who owns it.", command: 'findmnt -T "${DATADIR:?the directory of cluster.dataDir}"; sudo ls -la "$DATADIR"', machine: "{node}"}
      - {do: "If it is mounted read-only, look for disk errors. Copy the data to another disk before anything else.", command: "sudo dmesg | grep -iE 'remount|i/o error'", machine: "{node}", danger: "Do not make it writable again before the copy is safe"}
      - {do: "If files belong to another user, usually after a command that was run as root: give them back, and restart the controller.", command: 'sudo chown -R --reference="${DATADIR:?the directory of cluster.dataDir}" "$DATADIR" && sudo systemctl restart ziti-controller', machine: "{node}", danger: "First make sure that the directory itself belongs to the user of the service", takes: stop, member: "{node}"}
    confirm:
      - {command: 'findmnt -T "${DATADIR:?the directory of cluster.dataDir}"', expect: "ro among the options"}
    rivals:
      - {cause: "A full disk", tell: "the error would be 'no space left on device'"}
    references: ["https://netfoundry.io/docs/openziti/reference/ha/operations"]
    hides: [controller-panic, restart-loop, database-corrupt]
    shows: [cluster-log-not-opened, disk-io-error, raft-start-failed, db-open-failed, panic-logged, peer-conn-refused]
    over:
      - {see: fact:came-up, at: node}
    when:
      - {confidence: certain, steps: [{see: disk-io-error, at: node}]}
      - {confidence: certain, steps: [{see: storage-denied, at: node}]}
