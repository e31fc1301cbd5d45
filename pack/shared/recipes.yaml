# Recipes: steps that several remedies share. What they rest on was read in OpenZiti 1.1 to 2.1.0-pre2 and hashicorp/raft 1.7:
# - ctrl-ha.db (the model), raft.db (the log of changes) and snapshots are only good together and from one moment. At its start a
#   controller neither loads its snapshot into ctrl-ha.db nor fills a gap: what is missing stays missing, without a word.
# - A majority of the voters commits a change. A leader without one stands down, so that of two members the one that goes must run
#   until it is taken out.
# - The removal of an id that no member has is answered with success.
# - A controller without data founds a cluster of its own from the file that db: names; one of 1.1 also from nothing, unless
#   minClusterSize is above 1.
# - A controller that takes over a snapshot ends, with status 0, and must be started again.
# - Before 1.2.1 `cluster add` on a controller without data founds a cluster there, and a member without a vote gets none by being
#   added again.
# - Before 2.1 followers need not be connected with each other: only the leader's list tells who is connected.
version: 1

recipes:
  - id: recipe-agent
    title: How to reach a controller that ziti agent does not find
    once: true
    steps:
      - do: "Only if `ziti agent` finds no process: the service of the 1.x package has a /tmp of its own. This opens a shell that sees it; work on there."
        command: 'sudo nsenter --target "$(systemctl show -p MainPID --value ziti-controller)" --mount'
        machine: "the same host"
        versions: "<2.0"

  - id: recipe-after-crash
    title: What to do after a crash that is a defect
    steps:
      - do: See whether it runs again. If not, start it.
        command: systemctl status 'ziti*'
        machine: its host
      - do: If it crashes again, upgrade it to the latest release, where many such defects are fixed.
      - do: "Search OpenZiti's issues for `{function|the first function of OpenZiti's in the stack}`: they may name a way around it. If there is none, report it with the whole stack."

  - id: recipe-copy-model
    title: How to copy the model of a running controller
    steps:
      - do: "Let the controller write a copy of its model. It says where. Name no file yourself: one that exists may be overwritten."
        command: "ziti agent controller snapshot-db"
        machine: "{node|its host}, as root"
      - {recipe: recipe-agent}

  - id: recipe-copy-data
    title: How to copy the data of a controller
    steps:
      - {recipe: recipe-copy-model, with: {node: "{node|its host}"}}
      - do: "Bring the copy to another machine, with the configuration, the certificates and the keys: the model does not hold them."
        danger: "who has the keys can make identities for your network; keep the copy as safe as the host"
      - do: "For a copy of the whole node, stop it. The second command must print nothing."
        command: "sudo systemctl stop ziti-controller; pgrep -af 'ziti (run )?controller'"
        machine: "{node|its host}"
        danger: "without it more than half of the voters must run, or nothing can be changed; a copy of files that a controller has open may be useless"
        takes: stop
        member: "{node}"
      - do: "Copy the three parts of its data together, and start it again."
        command: 'sudo mkdir "${SAFE_DIR:?a new folder on another disk}" && sudo cp -a "${DATADIR:?the folder of cluster.dataDir}/ctrl-ha.db" "$DATADIR/raft.db" "$DATADIR/snapshots" "$SAFE_DIR/"; sudo systemctl start ziti-controller'
        machine: "{node|its host}"
        danger: "they are only good together and from one moment; a controller that stands alone has one file instead, which db: names"

  - id: recipe-fresh-data
    title: How to give fresh data to a controller that is no member
    steps:
      - do: "{do|Stop the controller.}"
        command: "sudo systemctl stop ziti-controller"
        machine: "{node|its host}"
        danger: "routers and clients that know only this controller cannot log in until it is back"
        takes: stop
        member: "{node}"
      - {recipe: recipe-start-fresh, with: {node: "{node|its host}", address: "{address|its address, such as tls:host:6262}", other: "{other|a member that works}"}}

  - id: recipe-start-fresh
    title: How to start a controller that stands still, and is no member, with fresh data
    steps:
      - do: "Take a line `db:` out of its configuration, if this finds one."
        command: "sudo grep -n '^db:' \"${CONFIG:?its configuration file}\""
        machine: "{node|its host}"
        danger: "without data it would found a cluster of its own from that file"
      - do: "Set raft.minClusterSize to 2 in its configuration: without data a controller of 1.1 founds a cluster of its own."
        machine: "{node|its host}"
        danger: "add it from a member, never from here: that founds a second cluster, too. One added with --voter=false must be taken out before it is added as a voter"
        versions: "<1.2.1"
      - do: "Move ctrl-ha.db, raft.db and snapshots out of its data directory, and nothing else. This does nothing while a controller uses them."
        command: 'test -n "${DATADIR:?the folder of cluster.dataDir}" -a -z "$(sudo fuser "$DATADIR/raft.db")" && sudo mkdir "$DATADIR/old" && sudo mv "$DATADIR/ctrl-ha.db" "$DATADIR/raft.db" "$DATADIR/snapshots" "$DATADIR/old/"'
        machine: "{node|its host}"
        danger: "move, do not delete: this is your copy of it. Certificates beside them must stay. None of the three may be left; if old exists, take another name"
        takes: empty
        member: "{node}"
      - do: "Start it. It waits, without data, to be added."
        command: "sudo systemctl enable --now ziti-controller"
        machine: "{node|its host}"
        danger: "do not initialise it, though its log proposes that: it would found a second cluster"
      - {recipe: recipe-add-member, with: {address: "{address|its address, such as tls:host:6262}", other: "{other|a member that works}"}}

  - id: recipe-add-member
    title: How to add a controller that waits without data
    steps:
      - do: "{do|Add it to the cluster.}"
        command: "ziti agent cluster add {address|its address, such as tls:host:6262}"
        machine: "{other|a member that works}, as root"
        danger: "with only one other voter add it with --voter=false first, and without that once it is connected: until a new voter answers, nothing can be changed"
      - do: "Wait until the list shows it as connected. It loads the data, mostly ends once, and is started again by systemd."
        command: "ziti agent cluster list"
        machine: "the leader, as root"

  - id: recipe-rejoin-node
    title: How to give a member of a cluster fresh data
    steps:
      - do: "Take {node|the node} out. See first in `ziti agent cluster list` that another member leads, and has more than half of the other voters. If {node|the node} leads, `ziti agent cluster transfer-leadership` changes that."
        command: "ziti agent cluster remove {id|its id in the list}"
        machine: "{other|another member}, as root"
        danger: "without that majority {node|the node} may hold the only data; a wrong id takes out a sound member"
        takes: remove
        member: "{node}"
      - {recipe: recipe-agent}
      - {recipe: recipe-fresh-data, with: {do: "When the list no longer has it as a voter, stop it.", node: "{node|the node}", address: "{address|its address in that list}", other: "{other|a member that works}"}}

  - id: recipe-restore-cluster
    title: How to put a cluster that has a leader back to a copy
    steps:
      - {recipe: recipe-copy-model, with: {node: "the leader"}}
      - {recipe: recipe-place-copy, with: {node: "the leader"}}
      - do: "Restore it. All controllers take it over, end after some seconds, and are started again by systemd."
        command: 'ziti agent cluster restore-from-db "${DATADIR:?the folder of cluster.dataDir}/restore.db" --timeout 2m'
        machine: "the leader, as root"
        danger: "every change since that copy is lost on all members, and access that was taken away since comes back. Run it once: after a time-out see first whether the controllers restart"
        versions: ">=1.4"
      - {recipe: recipe-test-changes}

  - id: recipe-place-copy
    title: How to bring a copy of the model to where it is restored
    steps:
      - do: "See that the copy is of this cluster, and of the release that runs or an older one. Put a duplicate of it where the controller may read and write."
        command: 'sudo install -m 600 "${COPY:?the copy to restore}" "${DATADIR:?the folder of cluster.dataDir}/restore.db" && sudo chown --reference="$DATADIR" "$DATADIR/restore.db"'
        machine: "{node|its host}"
        danger: "nothing checks the release for you: with the copy of a newer one every controller ends, and cannot start again. The restore changes the file; keep the original"

  - id: recipe-test-changes
    title: How to see that changes are kept after a restore
    steps:
      - do: "Create an identity, and see that the list has it. Then delete it again."
        command: "ziti edge create identity restore-test; ziti edge list identities 'name=\"restore-test\"'"
        machine: "where you are logged in"
        danger: "if the list lacks it, stop and change nothing more: changes are being dropped"
        versions: ">=2.0.3"

  - id: recipe-restore-alone
    title: How to restore a copy where no member is left
    steps:
      - do: "Stop it, and keep it from starting again with its old data, after a reboot too."
        command: "sudo systemctl disable --now ziti-controller"
        machine: "every member"
        danger: "nobody can log in until this is done; an old member that starts again forms a second cluster"
        takes: stop
        member: "{.another}"
      - do: "Move ctrl-ha.db, raft.db and snapshots out of its data directory, and nothing else. This does nothing while a controller uses them."
        command: 'test -n "${DATADIR:?the folder of cluster.dataDir}" -a -z "$(sudo fuser "$DATADIR/raft.db")" && sudo mkdir "$DATADIR/old" && sudo mv "$DATADIR/ctrl-ha.db" "$DATADIR/raft.db" "$DATADIR/snapshots" "$DATADIR/old/"'
        machine: "{node|the first controller}"
        danger: "move, do not delete: if the copy turns out to be useless, this is all that there is. Configuration, certificates and address stay. None of the three may be left; if old exists, take another name"
        takes: empty
        member: "{node}"
      - {recipe: recipe-place-copy, with: {node: "{node|the first controller}"}}
      - do: "Start it, without data, and restore the copy there."
        command: 'ls "${DATADIR:?the folder of cluster.dataDir}/restore.db" && sudo systemctl enable --now ziti-controller && sleep 20 && ziti agent controller init-from-db "$DATADIR/restore.db"'
        machine: "{node|the first controller}, as root"
        danger: "changes since the copy are lost; do not initialise it before. With 1.1 raft.minClusterSize must not be above 1"
        versions: "<1.4"
      - do: "Start it, without data, and restore the copy there."
        command: 'ls "${DATADIR:?the folder of cluster.dataDir}/restore.db" && sudo systemctl enable --now ziti-controller && sleep 20 && ziti agent cluster restore-from-db "$DATADIR/restore.db" --timeout 2m'
        machine: "{node|the first controller}, as root"
        danger: "changes since the copy are lost; do not initialise it before"
        versions: ">=1.4 <2.0.3"
      # 2.0.3 and 2.1.0-pre2 keep the copy's raft index, and pass over every change until the new log is as long as the old one was
      - do: "Install 2.0.2, start it without data, restore the copy there, and upgrade when it is done: 2.0.3 drops changes after a restore into a new cluster, without a word. For 2.1.0-pre2 only the copy of a whole node helps."
        command: 'ls "${DATADIR:?the folder of cluster.dataDir}/restore.db" && sudo systemctl enable --now ziti-controller && sleep 20 && ziti agent cluster restore-from-db "$DATADIR/restore.db" --timeout 2m'
        machine: "{node|the first controller}, as root"
        danger: "changes since the copy are lost; do not initialise it before"
        versions: ">=2.0.3"
      - {recipe: recipe-test-changes}

  - id: recipe-recover-without-quorum
    title: How to bring back a cluster that lost its majority for good
    steps:
      - do: "Only if the missing members are gone for good: let every member that is left write a copy. Type the capitals as they stand: the controller puts its folder and a number there, and the highest number has the newest data."
        command: "ziti agent controller snapshot-db DB_DIR/save-RAFT_INDEX.db"
        machine: "each member that is left, as root"
        danger: "if the missing members can come back, bring them back instead: then nothing is lost. With the next steps it is what had not reached those that are left"
      - {recipe: recipe-agent}
      - do: "Stop it, and keep it from starting again with its old data, after a reboot too."
        command: "sudo systemctl disable --now ziti-controller"
        machine: "every member, also those that may come back"
        danger: "nobody can log in until this is done; old members that start again can form a second cluster"
        versions: ">=2.1"
        takes: stop
        member: "{.another}"
      - do: "Copy its data, while it stands still."
        command: 'sudo mkdir "${DATADIR:?the folder of cluster.dataDir}/before" && sudo cp -a "$DATADIR/ctrl-ha.db" "$DATADIR/raft.db" "$DATADIR/snapshots" "$DATADIR/before/"'
        machine: "the member with the highest number"
        danger: "all three must be there: without ctrl-ha.db the next step loses changes. If before exists, take another name"
        versions: ">=2.1"
      - do: "Make it the only member, and answer y."
        command: "sudo -u ziti-controller sh -c 'cd /var/lib/ziti-controller && ziti ops cluster recover config.yml'"
        machine: "the member with the highest number, and no other"
        danger: "two recovered members are two clusters; run as root it leaves files that the service cannot open. If it hangs, a controller still runs there; if it ends with 'database not open', run it once more"
        versions: ">=2.1"
      - do: "Start it. After some seconds the list must show one member, which leads."
        command: "sudo systemctl enable --now ziti-controller; sleep 20; ziti agent cluster list"
        machine: "the same member, as root"
        versions: ">=2.1"
      - {recipe: recipe-restore-alone, versions: "<2.1", with: {node: "the member with the highest number"}}
      - do: "Bring the others in with fresh data, one after the other, as follows."
      - {recipe: recipe-fresh-data, with: {node: "each of the others"}}

  - id: recipe-model-from-snapshot
    title: How to take the model of a sole controller from its snapshots
    steps:
      - do: "Stop the controller, and see when its snapshots were made."
        command: 'sudo ls -lR "${DATADIR:?the folder of cluster.dataDir}/snapshots" && sudo systemctl stop ziti-controller'
        machine: "{node|its host}"
        danger: "delete nothing, and do not initialise it, though its log proposes that"
        takes: stop
        member: "{node}"
      - do: "Unpack the newest snapshot, keep the empty database under another name, and put the unpacked one in its place."
        command: |-
          sudo sh -c 'gzip -dc "$1/snapshots/$2/state.bin" > "$1/ctrl-ha.db.new" && chown --reference="$1" "$1/ctrl-ha.db.new" && mv -n "$1/ctrl-ha.db" "$1/ctrl-ha.db.empty" && mv -n "$1/ctrl-ha.db.new" "$1/ctrl-ha.db"' sh "${DATADIR:?the folder of cluster.dataDir}" "${SNAPSHOT:?the folder of the snapshot}"
        machine: "{node|its host}"
        danger: "only if no snapshot is younger than the loss: a younger one holds the empty model. With an older one changes are missing; restore it instead; `zlog rules show recipe-restore-alone` tells how"
      - do: "Start it. It makes the changes since the snapshot by itself."
        command: "sudo systemctl start ziti-controller"
        machine: "{node|its host}"

  - id: recipe-start
    title: How to start a controller that did not start
    steps:
      - do: "Start the controller, and see that it stays up."
        command: "sudo systemctl restart ziti-controller; sleep 10; systemctl status ziti-controller"
        machine: "{node|its host}"
        danger: "if it ends again, read why; do not replace or delete its data to get it up"
        takes: stop
        member: "{node}"

  - id: recipe-restart-each
    title: How to restart the controllers of a cluster
    steps:
      - do: "Restart the controllers, one after the other, the leader last."
        command: "sudo systemctl restart ziti-controller"
        machine: "each controller's host"
        danger: "never two at a time: more than half of the voters must run"
        takes: stop
      - do: "After each, wait until the list shows it as connected."
        command: "ziti agent cluster list"
        machine: "the leader, as root"
      - {recipe: recipe-agent}

  - id: recipe-controller-certificate
    title: How to issue a controller's certificate anew
    steps:
      - do: "Copy the certificate that it has."
        command: 'sudo cp -an "${CERT:?the file of identity.server_cert}" "$CERT.old"'
        machine: "{node|its host}"
      - do: "Issue it anew: by the CA that signed the old one, with all its names and addresses, and with its id."
        command: 'ziti pki create server --pki-root "${PKI_ROOT:?the folder of the CAs}" --ca-name "${CA_NAME:?the CA that signed the old one}" --key-file "${KEY_NAME:?the name of its key there}" --dns "${DNS_NAMES:?all its host names, with commas}" --ip "${IP_ADDRESSES:?all its addresses, with commas}" --spiffe-id controller/{id|its id in ziti agent cluster list} --allow-overwrite'
        machine: "where the CA is kept"
        danger: "make no new CA: nobody would trust it; with another id the cluster takes the controller for a stranger. It writes over server.cert and server.chain.pem of that CA, if they are there: copy them first"
      - do: "Put the file with the whole chain in the place of the old one, and restart the controller."
        command: "sudo systemctl restart ziti-controller"
        machine: "{node|its host}"
        danger: "one controller at a time; its routers and clients go to another member, or wait until it is back"
        takes: stop
        member: "{node}"

  - id: recipe-enrol-router
    title: How to enrol a router again
    steps:
      - do: "Get a new token for the router."
        command: "ziti edge re-enroll edge-router {router|its id or name} -o router.jwt"
        machine: "where you are logged in"
        danger: "its certificate becomes void at once: a connection that stands goes on, and once it breaks the router is locked out until it is enrolled with this token, which is good for some hours"
      - do: "Copy the router's folder, with its certificates and its key."
        command: 'sudo cp -a /var/lib/ziti-router/. "/var/lib/ziti-router-$(date +%F-%H%M%S)"'
        machine: "{host|the router's host}"
      - do: "Enrol the router with the token."
        command: |-
          sudo sh -c 'cd /var/lib/ziti-router && ziti router enroll config.yml --jwt "$1"' sh "${TOKEN:?the path of router.jwt, from the root on}"
        machine: "{host|the router's host}"
        danger: "it overwrites the certificates; the folder is that of the Linux package, and from another one they would land in a wrong place and the token be used up"
      - do: "Give the new files to the user of the service, and restart the router."
        command: "sudo chown -R --reference=/var/lib/ziti-router/ /var/lib/ziti-router/ && sudo systemctl restart ziti-router"
        machine: "{host|the router's host}"
        danger: "all connections over this router end; clients make them anew"

  - id: recipe-unknown-error
    title: Investigate an error that matches no known problem
    steps:
      - do: Read the lines before the first occurrence, and the other components' logs from the same time.
      - do: Search for the error text at https://github.com/openziti/ziti/issues and https://openziti.discourse.group.
