version: 1

signatures:
  - id: db-open-failed
    title: Model database cannot be opened
    category: storage
    severity: critical
    when:
      - {error: "unable to open controller database ["}
      - {msg: "unable to open controller database ["}
    capture:
      path: [{field: error, regex: 'database \[([^\]]+)\]'}]
    meaning: >-
      The controller could not open its model database and ends. The reason is in the last pair of parentheses in the
      text.
    causes:
      - "`(timeout)` - another process has the file open; this one waits one second for the lock"
      - "`(invalid database)` - the file is damaged or is not a database"
      - "`permission denied` - the service user may not write it, often after a start as root"
      - "`no space left on device` or `read-only file system` - the volume"
    remedy: >-
      If `fuser -v` on the file shows another process, stop the one that should not run. Give file and directory to the
      service user. A damaged file on a member: give it fresh data; `zlog rules show recipe-rejoin-node` tells the steps.
      If it is the only node, it needs its last backup; see `zlog rules show recipe-restore-alone`.
    references: ["https://netfoundry.io/docs/openziti/reference/ha/operations"]
    samples:
      match:
        - '{"error":"failed to init FSM (unable to open controller database [/var/lib/ziti/ctrl3/ctrl-ha.db] (invalid database))","file":"github.com/openziti/ziti/controller/controller.go:283","func":"github.com/openziti/ziti/controller.NewController","level":"panic","msg":"error starting raft","time":"2026-11-22T19:59:41.447Z"}'
        - |-
          panic: unable to open controller database [/var/lib/ziti/ctrl.db] (open /var/lib/ziti/ctrl.db: permission denied)

          goroutine 1 [running]:
          github.com/openziti/ziti/ziti/run.(*ControllerAction).Run(0xfcd39ba80f0, 0xfcd3a3f9b78?, {0xfcd39ba85a0, 0x1, 0x0?})
      other:
        - '{"error":"open /etc/ziti/vol/ctrl3/raft.db: read-only file system","file":"github.com/openziti/ziti/controller/raft/raft.go:565","func":"github.com/openziti/ziti/controller/raft.(*Controller).Init","level":"error","msg":"failed to initialize raft bolt storage","time":"2026-11-22T20:00:03.276Z"}'

  - id: db-folder-missing
    title: The directory of the model database is missing
    category: storage
    severity: critical
    when:
      - error: {regex: 'unable to open controller database \[.*no such file or directory'}
        hint: "unable to open controller database ["
      - msg: {regex: 'unable to open controller database \[.*no such file or directory'}
        hint: "unable to open controller database ["
    capture:
      path: [{field: error, regex: 'database \[([^\]]+)\]'}, {field: msg, regex: 'database \[([^\]]+)\]'}]
    meaning: >-
      A controller makes a new database file where there is none, but no directory. So the directory that the configuration
      names is not there.
    causes:
      - the volume with the data was not mounted when the controller started
      - the path is relative, and the service starts in another directory
      - "`db` or `dataDir` was changed or mistyped"
    remedy: >-
      Find the old file and let the controller have it where it was. In an empty directory the controller would start
      without its data.
    samples:
      match:
        - '{"error":"unable to open controller database [/persistent/ctrl.db] (open /persistent/ctrl.db: no such file or directory)","level":"error","msg":"error starting ziti-controller","time":"2026-11-22T19:32:15.525Z"}'
        - 'panic: unable to open controller database [/persistent/ctrl.db] (open /persistent/ctrl.db: no such file or directory)'
      other:
        - '{"error":"open /etc/ziti/ctrl1.yml: no such file or directory","level":"error","msg":"error starting ziti-controller","time":"2026-11-22T19:32:15.525Z"}'
        - 'panic: unable to open controller database [/persistent/ctrl.db] (timeout)'

  - id: db-lock-timeout
    title: Model database is locked by another process
    category: storage
    severity: critical
    when:
      - error: {regex: 'unable to open controller database \[.*\] \(timeout\)'}
        hint: "unable to open controller database ["
      - msg: {regex: 'unable to open controller database \[.*\] \(timeout\)'}
        hint: "unable to open controller database ["
    meaning: >-
      Another process has the model database open. On a clustered controller this text is rare: there `raft.db` is opened
      first and waits for its lock forever, so a second process hangs without a message after `starting ziti-controller`.
    causes:
      - a second controller process on the same data directory - `fuser -v <file>` shows both
      - the old process is still shutting down - it works some seconds later
      - a backup or inspection tool has the file open
    remedy: >-
      Find the program with `fuser -v <dataDir>/raft.db <dataDir>/ctrl-ha.db`, stop the extra process, and start one
      controller only.
    samples:
      match:
        - '{"error":"failed to init FSM (unable to open controller database [/var/lib/ziti/ctrl3/ctrl-ha.db] (timeout))","file":"github.com/openziti/ziti/controller/controller.go:283","func":"github.com/openziti/ziti/controller.NewController","level":"panic","msg":"error starting raft","time":"2026-11-22T19:59:41.447Z"}'
        - |-
          panic: unable to open controller database [/var/lib/ziti/ctrl.db] (timeout)

          goroutine 1 [running]:
          github.com/openziti/ziti/ziti/run.(*ControllerAction).Run(0xfcd39ba80f0, 0xfcd3a3f9b78?, {0xfcd39ba85a0, 0x1, 0x0?})
      other:
        - '{"error":"failed to init FSM (unable to open controller database [/var/lib/ziti/ctrl3/ctrl-ha.db] (invalid database))","file":"github.com/openziti/ziti/controller/controller.go:283","func":"github.com/openziti/ziti/controller.NewController","level":"panic","msg":"error starting raft","time":"2026-11-22T19:59:41.447Z"}'
        - '{"error":"msgpack decode error [pos 0]: timeout","file":"github.com/hashicorp/raft@v1.7.1/replication.go","func":"github.com/hashicorp/raft.(*Raft).heartbeat","level":"error","msg":"failed to heartbeat to","peer":"tls:127.0.3.3:6262","time":"2026-11-22T19:50:22.448Z"}'

  - id: storage-opened
    title: Controller opens its model database
    category: storage
    severity: info
    when:
      - msg: {is: initializing fsm}
    effect: storage-opened
    meaning: >-
      A clustered controller has the lock on `raft.db` and opens its model database (`dbPath`). The line normally follows
      `starting ziti-controller` within a second. If it never comes, another process has `raft.db` open, and this one
      waits for it forever and without a message.
    causes:
      - every start of a clustered controller - expected
    samples:
      match:
        - '{"dbPath":"/var/lib/ziti/ctrl2/ctrl-ha.db","file":"github.com/openziti/ziti/controller/raft/fsm.go:58","func":"github.com/openziti/ziti/controller/raft.(*BoltDbFsm).Init","level":"info","msg":"initializing fsm","time":"2026-11-22T19:54:37.563Z"}'
      other:
        - '{"error":"failed to init FSM (unable to open controller database [/var/lib/ziti/ctrl3/ctrl-ha.db] (invalid database))","file":"github.com/openziti/ziti/controller/controller.go:283","func":"github.com/openziti/ziti/controller.NewController","level":"panic","msg":"error starting raft","time":"2026-11-22T19:59:41.447Z"}'

  - id: migration-source-empty
    title: Database to migrate from is empty
    category: storage
    severity: error
    versions: ">=2.0"
    when:
      - {error: source db has no default admin identity}
      - {msg: source db has no default admin identity}
    meaning: >-
      The file given for the migration to a cluster has no initialised controller, so it was refused and nothing was
      changed. Opening a wrong path creates an empty database there, so the file may be new. Older versions migrate it
      without a message.
    causes:
      - wrong path in `db:` or on the command line - the file is small and new
      - the path inside a container or service differs from the path in your shell
    remedy: >-
      Let `db:` name the database of the old controller (look at size and date), delete the empty file, and start again.
    references: ["https://github.com/openziti/ziti/issues/4104"]
    samples:
      match:
        - '{"error":"source db has no default admin identity; it is empty or was never a fully initialized controller","file":"github.com/openziti/ziti/v2/controller/controller.go:325","func":"github.com/openziti/ziti/v2/controller.NewController","level":"panic","msg":"error bootstrapping raft","time":"2026-11-22T20:00:03.276Z"}'
        - '{"_context":"ch{agent}-\u003eu{existing}-\u003ei{wRgZ}","file":"github.com/openziti/ziti/v2/common/handler_common/common.go:34","func":"github.com/openziti/ziti/v2/common/handler_common.SendOpResult","level":"error","msg":"agent error performing init.from.db: (source db has no default admin identity; it is empty or was never a fully initialized controller)","operation":"init.from.db","time":"2026-11-22T20:03:11.901Z"}'
      other:
        - '{"error":"source db not found at [/var/lib/ziti/ctrl.db], either remove ''db'' config setting or fix path : stat /var/lib/ziti/ctrl.db: no such file or directory","file":"github.com/openziti/ziti/controller/controller.go:314","func":"github.com/openziti/ziti/controller.NewController","level":"panic","msg":"error bootstrapping raft","time":"2026-11-22T20:00:03.276Z"}'

  - id: migration-source-missing
    title: Database to migrate or restore from not found
    category: storage
    severity: error
    when:
      - {error: "source db not found at ["}
      - {msg: "source db not found at ["}
    meaning: >-
      The controller process opens the path, not the command that you typed. A relative path, a path of another container,
      or the temporary directory of a service with private directories do not exist there.
    causes:
      - relative path - the controller looks for it in its own working directory
      - container or private temporary directory - the file exists in your shell only
      - left-over `db:` setting - the text asks to remove it, and the old file is gone
    remedy: >-
      Copy the file to a directory that the controller can read, such as its data directory, and give the absolute path. Remove
      `db:` from the configuration once the migration is done.
    references: ["https://netfoundry.io/docs/openziti/reference/ha/operations"]
    samples:
      match:
        - '{"error":"source db not found at [/var/lib/ziti/ctrl.db], either remove ''db'' config setting or fix path : stat /var/lib/ziti/ctrl.db: no such file or directory","file":"github.com/openziti/ziti/controller/controller.go:314","func":"github.com/openziti/ziti/controller.NewController","level":"panic","msg":"error bootstrapping raft","time":"2026-11-22T20:00:03.276Z"}'
        - '{"_context":"ch{agent}-\u003eu{existing}-\u003ei{wRgZ}","file":"github.com/openziti/ziti/common/handler_common/common.go:34","func":"github.com/openziti/ziti/common/handler_common.SendOpResult","level":"error","msg":"agent error performing cluster.restore-from-db: (source db not found at [snap.db]: stat snap.db: no such file or directory)","operation":"cluster.restore-from-db","time":"2026-11-22T20:03:11.901Z"}'
      other:
        - '{"error":"source db has no default admin identity; it is empty or was never a fully initialized controller","file":"github.com/openziti/ziti/v2/controller/controller.go:325","func":"github.com/openziti/ziti/v2/controller.NewController","level":"panic","msg":"error bootstrapping raft","time":"2026-11-22T20:00:03.276Z"}'

diagnoses:
  - id: database-folder-missing
    title: The directory of a controller's database is missing
    kind: fault
    severity: critical
    summary: "{node} did not start: there is no directory for {gone.path}."
    cause: >-
      The volume with the data was not mounted yet, or the configuration names another place than before. Where there is only no
      file, a controller makes a new one.
    remedy:
      - {do: "See which part of the path is missing, and which database files the host has.", command: 'sudo namei -l {gone.path}; sudo find / -xdev -name "*.db" -size +32k 2>/dev/null', machine: "{node}"}
      - {do: "If the volume is not mounted, mount it. If the path changed, correct it in the configuration. Then start the controller.", command: "sudo systemctl start ziti-controller", machine: "{node}", danger: "Do not just make the directory: the controller would start with an empty database, without its identities and services"}
    confirm:
      - {command: "sudo ls -ld {gone.path}", expect: "no such file or directory"}
    rivals:
      - {cause: "Another user owns the directory", tell: "the error would be 'permission denied'"}
    references: ["https://netfoundry.io/docs/openziti/reference/ha/operations"]
    hides: [controller-panic, restart-loop]
    shows: [db-folder-missing, db-open-failed, start-failed-config, raft-start-failed, panic-logged, go-panic, panic-at-start, controller-did-not-start, peer-conn-refused]
    over:
      - {see: fact:came-up, at: node}
    when:
      - {confidence: certain, steps: [{see: db-folder-missing, at: node, as: gone}]}

  - id: database-corrupt
    title: A controller's database is damaged
    kind: fault
    severity: critical
    summary: "The database of {node} is damaged and cannot be used."
    cause: >-
      Pages of the file are damaged: a disk error, a copy made while the controller ran, or a file cut off by a full disk.
    remedy:
      - {do: "Check the disk before it is used again.", command: "sudo dmesg | grep -iE 'i/o error|bad sector'", machine: "{node}", danger: "Keep the damaged files as they are: the newest data may be next to them"}
      - {do: "If it is one of several: let it fetch all data again, as follows. If it is one of two voters, leave out the removal: without it nobody leads, and the other one has every change."}
      - {recipe: recipe-rejoin-node, with: {node: "{node}", id: "{node.id}", address: "{node.address}"}}
      - {do: "Only if it is the sole member of a cluster: restore the latest backup. This tells the steps.", command: "zlog rules show recipe-restore-alone", danger: "Changes since that backup are lost"}
      - do: "Only if it stands alone, with db: in its configuration: replace that file with the latest backup."
        command: ': "${DB:?the file that db names}" "${COPY:?its latest sound copy}" && sudo systemctl stop ziti-controller && sudo mv -n "$DB" "$DB.damaged" && sudo cp -an "$COPY" "$DB" && sudo systemctl start ziti-controller'
        machine: "{node}"
        danger: "Changes since that backup are lost"
        takes: stop
        member: "{.another}" # it is in no cluster
    confirm:
      - {command: 'bbolt check "${DATADIR:?the directory of cluster.dataDir}/ctrl-ha.db"', expect: "with the controller stopped: errors are printed, for this file or for raft.db"}
    rivals:
      - {cause: "A database of a newer release", tell: "the error would name a schema version"}
    references: ["https://netfoundry.io/docs/openziti/reference/ha/operations"]
    explains: [divergent-state]
    hides: [controller-panic, restart-loop]
    shows: [db-invalid, raft-start-failed, db-open-failed, raft-crc-failed, go-panic, panic-database, panic-logged, cluster-log-not-opened, peer-conn-refused]
    when:
      - {confidence: certain, steps: [{see: [db-invalid, page-damaged, raft-crc-failed, panic-database], at: node}]}

  - id: database-locked
    title: Two processes use one data directory
    kind: fault
    severity: error
    summary: "A start of {node} never finished opening its storage: another process has it open."
    cause: >-
      A second controller was started on the data directory of a running one. raft.db is opened without a time limit, so
      it waits without a message; a standalone database gives up after a second.
    remedy:
      - {do: "Find the processes that use the files.", command: 'sudo fuser -v "${DATADIR:?the directory of cluster.dataDir}/raft.db"', machine: "{node}"}
      - {do: "See which of them the service started. Stop the other one in the ordinary way. Make sure that only one unit or container uses the directory.", command: "systemctl status ziti-controller", machine: "{node}", danger: "Not the one in service, and none with kill -9"}
    confirm:
      - {command: 'sudo fuser -v "${DATADIR:?the directory of cluster.dataDir}/raft.db"', expect: "two processes"}
    rivals:
      - {cause: "A slow disk", tell: "'initializing fsm' would come, but late"}
    references: ["https://netfoundry.io/docs/openziti/reference/ha/bootstrapping/configuration"]
    hides: [config-file-missing, controller-panic, restart-loop, duplicate-controller-id, killed-without-trace]
    shows: [db-lock-timeout, db-open-failed, peer-conn-refused]
    over:
      - {see: [storage-opened, db-up-to-date], at: node}
    when:
      - {confidence: certain, steps: [{see: db-lock-timeout, at: node}]}
      - {confidence: likely, steps: [{see: fact:start-stuck, at: node}]}

  - id: database-too-new
    title: The database was written by a newer release
    kind: fault
    severity: error
    summary: "{node} runs an older release than its database."
    cause: "A downgrade: the model's schema was migrated by a newer release and cannot be read by this one."
    remedy:
      - {do: "Stop the service: each start leaves another full copy of the database, until the disk is full.", command: "sudo systemctl stop ziti-controller", machine: "{node}", danger: "Delete none of the copies yet: you need one of them to go back", takes: stop, member: "{node}"}
      - {do: "Install the newer release again, and start it. Nothing is lost that way.", command: "sudo systemctl start ziti-controller", machine: "{node}"}
      - {do: "Only to stay with the older release, if the other members run it and one of them leads: give this one fresh data. This tells the steps.", command: "zlog rules show recipe-rejoin-node"}
      - {do: "Only to stay with the older release, if there is no such member: restore the backup that the upgrade made. This tells the steps.", command: "zlog rules show recipe-restore-alone", danger: "All changes since the upgrade are lost, and access that was removed since then comes back; never replace ctrl-ha.db alone"}
    confirm: [{command: "ziti --version", expect: "older than the release that wrote the database"}]
    rivals:
      - {cause: "A damaged database", tell: "the error would not name a version"}
    references: ["https://netfoundry.io/docs/openziti/reference/ha/upgrading"]
    hides: [controller-panic, restart-loop]
    shows: [db-version-unsupported, panic-at-start, peer-conn-refused]
    over:
      - {see: db-up-to-date, at: node}
    when:
      - {confidence: certain, steps: [{see: db-version-unsupported, at: node}]}
