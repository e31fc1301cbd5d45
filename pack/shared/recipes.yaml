# Procedures that several remedies share. They rely on this behavior of OpenZiti 1.1 to 2.1.0-pre2 and hashicorp/raft 1.7:
# - ctrl-ha.db (the data model), raft.db (the Raft log) and the snapshots are valid only as a set from one moment. At
#   startup, a controller neither loads its snapshot into ctrl-ha.db nor fills gaps, and it does not report them.
# - A write needs a majority of the voters, and a leader without one steps down. In a cluster of two, a member must
#   therefore keep running until it has been removed.
# - Removing an ID that is not a member reports success.
# - A controller without data bootstraps a cluster from the file named in `db:`. In 1.1 it also bootstraps without that
#   file, unless minClusterSize is above 1.
# - A controller that installs a snapshot exits with status 0 and must be restarted.
# - Before 1.2.1, `cluster add` on an uninitialized controller bootstraps a cluster there, and adding a non-voter again
#   does not make it a voter.
# - Before 2.1, followers need not be connected to each other, so only the leader's member list shows who is connected.
version: 1

recipes:
  - id: recipe-agent
    title: Connect to a controller that ziti agent cannot find
    once: true
    steps:
      - do: >-
          If `ziti agent` finds no process, open a shell in the service's mount namespace and continue there; the 1.x
          package uses a private /tmp.
        command: sudo nsenter --target "$(systemctl show -p MainPID --value ziti-controller)" --mount
        run-on: the controller's host
        versions: <2.0

  - id: recipe-after-crash
    title: Recover from a crash caused by a bug
    steps:
      - do: Check whether the process has restarted, and start it if not.
        command: systemctl status 'ziti*'
        run-on: the affected host
      - do: If it crashes again, upgrade to the latest version, which may fix the bug.
      - do: >-
          Search the OpenZiti issues for `{function|the first OpenZiti function in the stack trace}` to find a
          workaround. If there is no issue, open one with the full stack trace.

  - id: recipe-copy-model
    title: Back up a running controller's database
    steps:
      - do: >-
          Back up the database. The command prints the snapshot's path; do not specify one, because it could overwrite
          an existing file.
        command: ziti agent controller snapshot-db
        run-on: '{node|the affected host}, as root'
      - recipe: recipe-agent

  - id: recipe-copy-data
    title: Back up all of a controller's data
    summary: >-
      Take an online database snapshot and, optionally, an offline copy from which the whole node can be restored.
    requires:
      - Have space for a copy of the data directory on another disk.
    steps:
      - recipe: recipe-copy-model
        with: {node: '{node|the affected host}'}
      - do: >-
          Copy the snapshot to another host, along with the configuration, certificates and keys, which the database
          does not contain.
        warning: >-
          anyone with the keys can create identities on your network, so protect the backup as carefully as the
          controller.
      - do: For a full node backup, stop the controller and confirm that `pgrep` prints nothing.
        command: sudo systemctl stop ziti-controller; pgrep -af 'ziti (run )?controller'
        run-on: '{node|the affected host}'
        warning: >-
          confirm first that the remaining voters have quorum, or the cluster cannot accept writes. Files copied from
          a running controller may be unusable.
        impact: stop
        member: '{node}'
      - do: >-
          Copy ctrl-ha.db, raft.db and snapshots together, then start the controller. For a standalone controller,
          copy the file named in `db:` instead.
        command: sudo mkdir "${SAFE_DIR:?a new directory on another disk}" && sudo cp -a "${DATADIR:?the cluster.dataDir path}/ctrl-ha.db" "$DATADIR/raft.db" "$DATADIR/snapshots" "$SAFE_DIR/"; sudo systemctl start ziti-controller
        run-on: '{node|the affected host}'
        warning: all three must come from the same moment, or the backup cannot be restored.

  - id: recipe-fresh-data
    title: Reset a controller that is not a cluster member and add it
    summary: >-
      Stop the controller, move its data aside, start it uninitialized and add it to the cluster, which sends it the
      current data. Anything that exists only on this controller will be lost.
    requires:
      - >-
        Confirm that the cluster has a leader, and that `ziti agent cluster list` does not list this controller. If it
        is listed, use `zlog rules show recipe-rejoin-node` instead.
    steps:
      - do: '{do|Stop the controller.}'
        command: sudo systemctl stop ziti-controller
        run-on: '{node|the affected host}'
        warning: routers and clients that know only this controller cannot authenticate until it is back.
        impact: stop
        member: '{node}'
      - recipe: recipe-start-fresh
        with: {node: '{node|the affected host}', address: "{address|its advertised address, such as tls:host:6262}", other: '{other|a healthy member}'}

  - id: recipe-start-fresh
    title: Reset a stopped, non-member controller and add it to the cluster
    summary: >-
      Move the controller's data aside, start it uninitialized and add it to the cluster, which sends it the current
      data.
    requires:
      - Confirm that the controller is stopped, and that `ziti agent cluster list` on the leader does not list it.
    steps:
      - do: If the configuration has a `db:` line, remove it.
        command: sudo grep -n '^db:' "${CONFIG:?the configuration file}"
        run-on: '{node|the affected host}'
        warning: if `db:` remains, the empty controller will bootstrap its own cluster from that file.
      - do: Set `raft.minClusterSize` to 2, so that an empty 1.1 controller does not bootstrap its own cluster.
        run-on: '{node|the affected host}'
        warning: >-
          add it from an existing member, never from this controller, which would bootstrap a second cluster. A member
          added with `--voter=false` must be removed before it can be added as a voter.
        versions: <1.2.1
      - do: >-
          Move ctrl-ha.db, raft.db and snapshots out of the data directory. The command does nothing while a
          controller has them open, or if `fuser` (package psmisc) is not installed.
        command: test -n "${DATADIR:?the cluster.dataDir path}" && sudo fuser -V && test -z "$(sudo fuser "$DATADIR/raft.db" "$DATADIR/ctrl-ha.db")" && sudo mkdir "$DATADIR/old" && sudo mv "$DATADIR/ctrl-ha.db" "$DATADIR/raft.db" "$DATADIR/snapshots" "$DATADIR/old/"
        run-on: '{node|the affected host}'
        warning: >-
          move all three, but do not delete them; they are your only backup. Leave any certificates in place, and use
          a different directory name if `old` exists.
        impact: reset
        member: '{node}'
      - do: Start the controller, which waits uninitialized until it is added.
        command: sudo systemctl enable --now ziti-controller
        run-on: '{node|the affected host}'
        warning: do not initialize it, even though its log suggests that; this would bootstrap a second cluster.
      - recipe: recipe-add-member
        with: {address: "{address|its advertised address, such as tls:host:6262}", other: '{other|a healthy member}'}

  - id: recipe-add-member
    title: Add an uninitialized controller to a cluster
    summary: Add the controller from an existing member, which sends it the current data.
    requires:
      - >-
        Confirm that the new controller is running and has never been initialized. `zlog preflight` checks this from its
        log.
    steps:
      - do: '{do|Add the controller to the cluster.}'
        command: ziti agent cluster add {address|its advertised address, such as tls:host:6262}
        run-on: '{other|a healthy member}, as root'
        warning: >-
          if the cluster has only one voter, add the controller with `--voter=false` first and repeat without the flag
          once it connects. Otherwise, writes fail until the new voter responds.
      - do: >-
          Wait for the controller to show as connected. It usually exits once after loading the data, and systemd
          restarts it.
        command: ziti agent cluster list
        run-on: the leader, as root

  - id: recipe-rejoin-node
    title: Reset a cluster member and rejoin it
    summary: >-
      Remove the controller from the cluster, move its data aside, start it uninitialized and add it back. It then
      receives the current data from the leader. Anything that exists only on this controller will be lost.
    requires:
      - Back up the database on this controller and on the leader with `ziti agent controller snapshot-db`.
      - Find the data directory, which is `cluster.dataDir` (`raft.dataDir` in older versions) in the configuration.
      - >-
        Note the controller's ID and address in `ziti agent cluster list`, because they are no longer listed after its
        removal.
    steps:
      - do: >-
          Remove {node|the controller} from the cluster, after confirming with `ziti agent cluster list` that another
          member leads and a majority of the other voters are connected. If {node|the controller} is the leader, run
          `ziti agent cluster transfer-leadership` first.
        command: ziti agent cluster remove {id|the listed ID}
        run-on: '{other|another member}, as root'
        warning: >-
          without that majority, {node|this controller} may hold the only copy of the data. A wrong ID removes a
          healthy member.
        impact: remove
        member: '{node}'
      - recipe: recipe-agent
      - recipe: recipe-fresh-data
        with: {do: Stop the controller once it is no longer listed as a voter., node: '{node|the affected host}', address: "{address|the address that was listed for it}", other: '{other|a healthy member}'}

  - id: recipe-restore-cluster
    title: Restore a backup to a cluster that has a leader
    summary: Restore the backup on the leader, which replaces the data on every member and restarts each one.
    requires:
      - >-
        Confirm that the cluster has a leader. If it does not, use `zlog rules show recipe-recover-without-quorum`
        instead.
      - Copy the backup to the leader.
    steps:
      - recipe: recipe-copy-model
        with: {node: the leader}
      - recipe: recipe-place-copy
        with: {node: the leader}
      - do: Restore the backup. Each controller applies it, exits after a few seconds and is restarted by systemd.
        command: ziti agent cluster restore-from-db "${DATADIR:?the cluster.dataDir path}/restore.db" --timeout 2m
        run-on: the leader, as root
        warning: >-
          all members lose every change since the backup, and access revoked since then is restored. Run this only
          once; after a timeout, check first whether the controllers are restarting.
        versions: '>=1.4'
      - recipe: recipe-test-changes

  - id: recipe-place-copy
    title: Stage a database backup for a restore
    steps:
      - do: >-
          Confirm that the backup is from this cluster and from the running version or an older one, then copy it to a
          path that the controller can read and write.
        command: sudo install -m 600 "${COPY:?the backup to restore}" "${DATADIR:?the cluster.dataDir path}/restore.db" && sudo chown --reference="$DATADIR" "$DATADIR/restore.db"
        run-on: '{node|the affected host}'
        warning: >-
          the version is not validated, and a backup from a newer version leaves every controller unable to start. The
          restore modifies the file, so keep the original.

  - id: recipe-test-changes
    title: Verify that writes persist after a restore
    steps:
      - do: Create a test identity, confirm that it is listed, then delete it.
        command: ziti edge create identity restore-test; ziti edge list identities 'name="restore-test"'
        warning: if it is not listed, the cluster is dropping writes. Stop and make no further changes.
        versions: '>=2.0.3'

  - id: recipe-restore-alone
    title: Restore a backup when no cluster member is usable
    summary: >-
      Stop every member, reset one controller and restore the backup to it, which creates a cluster of one. Afterward,
      add each of the others with `zlog rules show recipe-fresh-data`.
    requires:
      - Copy a database backup of this cluster to the controller that you will restore first.
      - >-
        Plan for an outage: clients cannot authenticate until the restore is complete.
    steps:
      - do: Stop and disable the controller so that it cannot start with its old data, even after a reboot.
        command: sudo systemctl disable --now ziti-controller
        run-on: every member
        warning: >-
          clients cannot authenticate until the restore is complete. An old member that restarts will form a second
          cluster.
        impact: stop
        member: '{.another}'
      - do: >-
          Move ctrl-ha.db, raft.db and snapshots out of the data directory. The command does nothing while a
          controller has them open, or if `fuser` (package psmisc) is not installed.
        command: test -n "${DATADIR:?the cluster.dataDir path}" && sudo fuser -V && test -z "$(sudo fuser "$DATADIR/raft.db" "$DATADIR/ctrl-ha.db")" && sudo mkdir "$DATADIR/old" && sudo mv "$DATADIR/ctrl-ha.db" "$DATADIR/raft.db" "$DATADIR/snapshots" "$DATADIR/old/"
        run-on: '{node|the first controller}'
        warning: >-
          move all three, but do not delete them; they are all you have if the backup is unusable. Keep the
          configuration, certificates and address unchanged, and use a different directory name if `old` exists.
        impact: reset
        member: '{node}'
      - recipe: recipe-place-copy
        with: {node: '{node|the first controller}'}
      - do: Start the empty controller and restore the backup. In 1.1, `raft.minClusterSize` must not exceed 1.
        command: ls "${DATADIR:?the cluster.dataDir path}/restore.db" && sudo systemctl enable --now ziti-controller && sleep 20 && ziti agent controller init-from-db "$DATADIR/restore.db"
        run-on: '{node|the first controller}, as root'
        warning: changes since the backup will be lost. Do not initialize the controller first.
        versions: <1.4
      - do: Start the empty controller and restore the backup.
        command: ls "${DATADIR:?the cluster.dataDir path}/restore.db" && sudo systemctl enable --now ziti-controller && sleep 20 && ziti agent cluster restore-from-db "$DATADIR/restore.db" --timeout 2m
        run-on: '{node|the first controller}, as root'
        warning: changes since the backup will be lost. Do not initialize the controller first.
        versions: '>=1.4 <2.0.3'
      - do: >-
          Install 2.0.2, start the empty controller and restore the backup, then upgrade. For 2.1.0-pre2, only a full
          node backup can be restored.
        command: ls "${DATADIR:?the cluster.dataDir path}/restore.db" && sudo systemctl enable --now ziti-controller && sleep 20 && ziti agent cluster restore-from-db "$DATADIR/restore.db" --timeout 2m
        run-on: '{node|the first controller}, as root'
        warning: >-
          do not restore into a new cluster on 2.0.3, which silently drops later writes. Changes since the backup will
          be lost. Do not initialize the controller first.
        versions: '>=2.0.3'
      - recipe: recipe-test-changes

  - id: recipe-recover-without-quorum
    title: Recover a cluster that has permanently lost quorum
    summary: >-
      Rebuild the cluster from the surviving member that has the newest data, then reset the other controllers and add
      them back.
    requires:
      - >-
        Confirm that a majority of the voters cannot be brought back. Restarting them restores quorum without losing
        data.
      - >-
        Plan for an outage: clients cannot authenticate until recovery is complete.
    steps:
      - do: >-
          If the missing members cannot be recovered, back up each surviving member. Type `DB_DIR` and `RAFT_INDEX`
          literally; the controller expands them, and the highest index has the newest data.
        command: ziti agent controller snapshot-db DB_DIR/save-RAFT_INDEX.db
        run-on: each remaining member, as root
        warning: >-
          if the missing members can be brought back, do that instead. The following steps lose any writes that had
          not reached the survivors.
      - recipe: recipe-agent
      - do: Stop and disable the controller so that it cannot start with its old data, even after a reboot.
        command: sudo systemctl disable --now ziti-controller
        run-on: every member, including those that may return
        warning: >-
          clients cannot authenticate until recovery is complete. Old members that restart can form a second cluster.
        versions: '>=2.1'
        impact: stop
        member: '{.another}'
      - do: Back up the stopped controller's data, using a different directory name if `before` exists.
        command: sudo mkdir "${DATADIR:?the cluster.dataDir path}/before" && sudo cp -a "$DATADIR/ctrl-ha.db" "$DATADIR/raft.db" "$DATADIR/snapshots" "$DATADIR/before/"
        run-on: the member with the highest index
        warning: >-
          confirm that all three of ctrl-ha.db, raft.db and snapshots exist. Without ctrl-ha.db, the next step loses
          changes.
        versions: '>=2.1'
      - do: >-
          Recover this controller as the only member, answering `y` at the prompt. If the command hangs, a controller
          is still running; if it fails with `database not open`, run it again.
        command: sudo -u ziti-controller sh -c 'cd /var/lib/ziti-controller && ziti ops cluster recover config.yml'
        run-on: only the member with the highest index
        warning: >-
          recovering more than one member creates separate clusters. Do not run `ziti` as root here, or the service
          will be unable to open its files.
        versions: '>=2.1'
      - do: Start the controller and confirm that it is listed as the only member and the leader.
        command: sudo systemctl enable --now ziti-controller; sleep 20; ziti agent cluster list
        run-on: the same member, as root
        versions: '>=2.1'
      - recipe: recipe-restore-alone
        versions: <2.1
        with: {node: the member with the highest index}
      - do: "Reset and rejoin the other controllers one at a time:"
      - recipe: recipe-fresh-data
        with: {node: each of the other members}

  - id: recipe-model-from-snapshot
    title: Recover a single controller's database from a Raft snapshot
    summary: >-
      Replace a lost ctrl-ha.db with the newest Raft snapshot. The controller then replays the Raft log from that point.
    requires:
      - Confirm that the data directory still contains raft.db and the snapshots directory.
    steps:
      - do: List the snapshots with their dates, and stop the controller.
        command: sudo ls -lR "${DATADIR:?the cluster.dataDir path}/snapshots" && sudo systemctl stop ziti-controller
        run-on: '{node|the affected host}'
        warning: >-
          do not delete anything or initialize the controller, even though its log suggests that; you could lose the
          data permanently.
        impact: stop
        member: '{node}'
      - do: Set the empty database aside and replace it with the newest snapshot.
        command: sudo sh -c 'gzip -dc "$1/snapshots/$2/state.bin" > "$1/ctrl-ha.db.new" && chown --reference="$1" "$1/ctrl-ha.db.new" && mv -n "$1/ctrl-ha.db" "$1/ctrl-ha.db.empty" && mv -n "$1/ctrl-ha.db.new" "$1/ctrl-ha.db"' sh "${DATADIR:?the cluster.dataDir path}" "${SNAPSHOT:?the snapshot directory}"
        run-on: '{node|the affected host}'
        warning: >-
          do this only if every snapshot predates the loss; a later one contains the empty database. Unpacking any but
          the newest snapshot loses changes, so restore an older one with `zlog rules show recipe-restore-alone`
          instead.
      - do: Start the controller, which replays the changes made since the snapshot.
        command: sudo systemctl start ziti-controller
        run-on: '{node|the affected host}'

  - id: recipe-start
    title: Start a controller after a failed startup
    steps:
      - do: Start the controller and confirm that it stays up.
        command: sudo systemctl restart ziti-controller; sleep 10; systemctl status ziti-controller
        run-on: '{node|the affected host}'
        warning: if it exits again, read its log. Do not delete or replace its data to make it start.
        impact: stop
        member: '{node}'

  - id: recipe-restart-each
    title: Perform a rolling restart of a cluster
    summary: Restart one controller at a time so that the cluster keeps quorum.
    requires:
      - >-
        Confirm that `ziti agent cluster list` on the leader shows every voter as connected. With fewer than three
        voters, writes fail during each restart.
    steps:
      - do: Restart the controllers one at a time, leaving the leader until last.
        command: sudo systemctl restart ziti-controller
        run-on: each controller's host
        warning: never restart two at once, or the cluster may lose quorum.
        impact: stop
      - do: Wait for each controller to show as connected before restarting the next.
        command: ziti agent cluster list
        run-on: the leader, as root
      - recipe: recipe-agent

  - id: recipe-controller-certificate
    title: Reissue a controller's server certificate
    summary: Issue a new server certificate from the same CA, install it and restart the controller.
    requires:
      - Locate the CA that signed the current certificate, including its private key.
      - Note the current SANs and SPIFFE ID, which `openssl x509 -noout -ext subjectAltName -in FILE` prints.
    steps:
      - do: Back up the current certificate.
        command: sudo cp -an "${CERT:?the identity.server_cert path}" "$CERT.old"
        run-on: '{node|the affected host}'
      - do: Reissue the certificate with the same CA, SANs and SPIFFE ID.
        command: ziti pki create server --pki-root "${PKI_ROOT:?the PKI directory}" --ca-name "${CA_NAME:?the CA that signed the old certificate}" --key-file "${KEY_NAME:?the name of the server key under that CA}" --dns "${DNS_NAMES:?its comma-separated hostnames}" --ip "${IP_ADDRESSES:?its comma-separated addresses}" --spiffe-id controller/{id|the ID shown by ziti agent cluster list} --allow-overwrite
        run-on: the host that holds the CA
        warning: >-
          peers will reject a certificate with a new CA or a different SPIFFE ID. This overwrites any server.cert and
          server.chain.pem under that CA, so back them up first.
      - do: Replace the old certificate with the full chain file, and restart the controller.
        command: sudo systemctl restart ziti-controller
        run-on: '{node|the affected host}'
        warning: >-
          restart one controller at a time to preserve quorum. Its routers and clients must fail over or wait until it
          is back.
        impact: stop
        member: '{node}'

  - id: recipe-enrol-router
    title: Re-enroll a router
    summary: >-
      Issue a new enrollment token and use it to replace the certificates of the router, which keeps its ID and
      policies.
    requires:
      - Log in as an administrator with `ziti edge login`.
      - Confirm that you have root access to the router's host that does not depend on this router.
    steps:
      - do: Issue a new enrollment token for the router.
        command: ziti edge re-enroll edge-router {router|the ID or name} -o router.jwt
        warning: >-
          this invalidates the router's certificate immediately. Once its control channel drops, the router is locked
          out until you enroll it with the new token, which expires in a few hours.
      - do: Back up the router's directory, including its certificates and key.
        command: sudo cp -a /var/lib/ziti-router/. "/var/lib/ziti-router-$(date +%F-%H%M%S)"
        run-on: "{host|the router's host}"
      - do: Enroll the router with the new token.
        command: sudo sh -c 'cd /var/lib/ziti-router && ziti router enroll config.yml --jwt "$1"' sh "${TOKEN:?the absolute path of router.jwt}"
        run-on: "{host|the router's host}"
        warning: >-
          this overwrites the router's certificates. Run it only in the service's working directory (shown for the
          Linux package), or the certificate may be saved in the wrong place and the token spent.
      - do: Restore ownership of the files to the service account and restart the router.
        command: sudo chown -R --reference=/var/lib/ziti-router/ /var/lib/ziti-router/ && sudo systemctl restart ziti-router
        run-on: "{host|the router's host}"
        warning: restarting drops all connections through this router.

  - id: recipe-unknown-error
    title: Investigate an error that matches no known problem
    steps:
      - do: Read the lines before the first occurrence, and the other components' logs from the same time.
      - do: Search for the error text at https://github.com/openziti/ziti/issues and https://openziti.discourse.group.
