# Scenarios for "lab/run aftermath". The operations are the public methods of World, in operations.py.
# All labels are model-labelled.
#
#   base      a case in one of the lab's archives. Those in controllers/ are recorded, and those in membership/ composed.
#   until     cut the recording at this step of its case.md, and `earlier` seconds before it
#   leader    the controller whose cluster the operator keeps (default ctrl1)
#   fault     operations that compose the fault, if the base has none
#   noisy     its errors would go on, so the repair begins at once. Otherwise it begins after 15 to 40 minutes.
#   leads     the finding that should lead before the repair
#   node      whose journal is read alone; if it has been retired, that of the first running node
#   repairs   ways to end the fault; `plan` is the usual one, mostly zlog's steps
#   unproven  the repairs that ten minutes of new logs cannot prove
#   silent    futile attempts after which the logs look normal
#   loud      futile attempts that are graded at once, mostly because the errors return
#   needs-peers  the node's own journal cannot show that an attempt was futile
#   routine   operations on a healthy base

- name: healthy-1.6
  base: controllers/healthy-v1.6.8
  routine:
    restarts: restart ctrl3 ctrl2 ctrl1
    rejoin: rejoin ctrl3
    replace: replace ctrl3
    restore: restore ctrl1
    rebuild: wipe ctrl1 ctrl2 ctrl3; start ctrl1; restore ctrl1; start ctrl2 ctrl3; add ctrl2; add ctrl3

- name: healthy-1.1
  base: controllers/storage-v1.1.15-ctrl-db-deleted
  until: send SIGTERM to ctrl3
  routine:
    restarts: restart ctrl3 ctrl2 ctrl1
    rejoin: rejoin ctrl3
    replace: replace ctrl3

- name: healthy-standalone
  fault: new ctrl1 standalone; start ctrl1; work 3600
  routine:
    restart: restart ctrl1
    migrate: stop ctrl1; migrate ctrl1; new ctrl2; start ctrl2; add ctrl2

- name: healthy-router
  base: controllers/routers-v1.6.8-expired-cert
  until: client certificate replaced
  earlier: 1
  routine:
    enroll: router-stop; router-enroll; router-start

- name: founding-demo
  base: controllers/bootstrapped-node-joins-cluster-v1.1.15
  leader: ctrl2
  leads: two-bootstrapped-clusters-joined
  node: ctrl3
  repairs:
    plan: rejoin ctrl3
    replace: replace ctrl3
  silent:
    added-again: add-voter ctrl3

- name: founding-still-member
  base: controllers/two-bootstrapped-join-v1.1.15
  until: cluster remove ctrl2
  leads: two-bootstrapped-clusters-joined
  node: ctrl2
  repairs:
    plan: rejoin ctrl2
    fumbled: restart ctrl2; work 600; remove ctrl2; add-voter ctrl2; work 600; rejoin ctrl2
  silent:
    restart: restart ctrl2 ctrl1
    third-added: new ctrl3; start ctrl3; add ctrl3

- name: founding-keep-joiner
  base: controllers/two-bootstrapped-join-v1.1.15-joiner-longer-log
  leads: two-bootstrapped-clusters-joined
  node: ctrl2
  repairs:
    plan: wipe ctrl1 ctrl2; start ctrl2; restore ctrl2; start ctrl1; check empty ctrl1; add ctrl1
  silent:
    restart: restart ctrl1 ctrl2

- name: cluster-id
  base: controllers/two-bootstrapped-join-v1.6.8
  leads: cluster-id-mismatch
  node: ctrl2
  repairs:
    plan: rejoin ctrl2
    other-way: use ctrl2; rejoin ctrl1
  silent:
    restart: restart ctrl2

- name: corrupt-pages
  base: controllers/storage-v1.1.15-ctrl-db-corrupt-pages
  leads: database-corrupt
  node: ctrl3
  repairs:
    plan: rejoin ctrl3
    replace: replace ctrl3
  loud:
    restart: relapse ctrl3

- name: corrupt-only-member
  fault: >-
    new ctrl1; start ctrl1; init ctrl1; work 7200;
    crash-loop ctrl1 'failed to init FSM (unable to open controller database [/var/lib/ziti/ctrl1/ctrl-ha.db] (invalid database))' 'error starting raft'
  leads: database-corrupt
  node: ctrl1
  repairs:
    plan: wipe ctrl1; start ctrl1; check empty ctrl1; restore ctrl1
  silent:
    empty-network: wipe ctrl1; start ctrl1; init ctrl1

- name: disk-full-follower
  base: controllers/storage-v1.6.8-disk-full-follower
  noisy: true
  leads: disk-full
  node: ctrl3
  repairs:
    plan: rejoin ctrl3
    replace: replace ctrl3

- name: disk-full-skipped-writes
  base: controllers/healthy-v1.6.8
  fault: "repeat 6 5 \"fail-write ctrl2 'write /var/lib/ziti/ctrl2/ctrl-ha.db: no space left on device'\""
  noisy: true
  leads: disk-full
  node: ctrl2
  repairs:
    plan: rejoin ctrl2
  silent:
    space-freed: work 300; restart ctrl2

- name: disk-full-standalone
  fault: >-
    new ctrl1 standalone; start ctrl1; work 7200;
    crash-loop ctrl1 'write /var/lib/ziti-controller/bbolt.db: no space left on device'
  leads: disk-full
  node: ctrl1
  repairs:
    plan: start ctrl1
  loud:
    restart: relapse ctrl1

- name: database-deleted
  base: controllers/storage-v1.1.15-ctrl-db-deleted
  leads: model-database-lost
  node: ctrl3
  repairs:
    plan: rejoin ctrl3

- name: data-lost-only-member
  fault: new ctrl1; start ctrl1; init ctrl1; work 7200; wipe ctrl1; start ctrl1; wait 300
  leads: data-dir-lost
  node: ctrl1
  repairs:
    plan: restore ctrl1
    fumbled: init ctrl1; wait 600; restore ctrl1
  silent:
    empty-network: init ctrl1

- name: diverged
  base: controllers/healthy-v1.6.8
  fault: "repeat 3 20 \"fail-write ctrl3 'service with id 4kX9aQ2 not found'\"; work 60"
  leads: divergent-state
  needs-peers: true
  node: ctrl3
  repairs:
    plan: rejoin ctrl3
    replace: replace ctrl3
  silent:
    restart: restart ctrl3
    wrong-node-reset: rejoin ctrl2

- name: too-new
  base: controllers/healthy-v1.6.8
  fault: "crash-loop ctrl3 'failed to init FSM (Unsupported edge datastore version: 45)' 'error starting raft'"
  leads: database-too-new
  node: ctrl3
  repairs:
    plan: rejoin ctrl3

- name: snapshot-loop
  base: controllers/snapshot-restore-v1.1.15-follower-far-behind
  noisy: true
  leads: snapshot-install-loop
  node: ctrl3
  repairs:
    plan: >-
      stop ctrl1 ctrl2 ctrl3; set ctrl1 version v1.6.8; set ctrl2 version v1.6.8; set ctrl3 version v1.6.8;
      start ctrl1 ctrl2; remove ctrl3; wipe ctrl3; start ctrl3; add ctrl3

- name: restore-drops-writes
  fault: new ctrl1 cluster v2.0.3; start ctrl1; restore ctrl1 90000; wait 120
  leads: restore-drops-writes
  node: ctrl1
  repairs:
    plan: wipe ctrl1; set ctrl1 version v2.0.2; start ctrl1; restore ctrl1; set ctrl1 version v2.0.3; restart ctrl1
  silent:
    restart: restart ctrl1

- name: migration-without-db
  base: membership/migration-without-db
  leads: migration-without-database
  node: ctrl1
  repairs:
    plan: stop ctrl1; migrate ctrl1
    rolled-back: stop ctrl1; set ctrl1 standalone true; start ctrl1
    fumbled: init ctrl1; wait 600; wipe ctrl1; migrate ctrl1
  silent:
    empty-network: init ctrl1

- name: migration-not-restarted
  base: membership/migration-not-restarted
  leads: exited-for-snapshot
  node: ctrl1
  repairs:
    plan: start ctrl1

- name: restore-wrong-path
  base: controllers/healthy-v1.6.8
  fault: "refuse ctrl1 cluster.restore-from-db 'source db not found at [backup.db]: stat backup.db: no such file or directory'"
  leads: database-restore-failed
  node: ctrl1
  repairs:
    plan: restore ctrl1

- name: quorum
  base: membership/remove-without-quorum
  leads: quorum-loss
  node: ctrl1
  repairs:
    plan: start ctrl2; remove ctrl2; stop ctrl2
    rebuilt: wipe ctrl1; start ctrl1; check empty ctrl1; restore ctrl1
  loud:
    restart: restart ctrl1; wait 300

- name: member-dead
  base: controllers/healthy-v1.6.8
  fault: stop ctrl3; work 1800
  leads: member-down
  node: ctrl1
  repairs:
    plan: start ctrl3
    replace: replace ctrl3
  loud:
    leader-restarted: restart ctrl1; work 600

- name: removed-by-address
  base: membership/remove-by-address
  leads: member-removal-without-effect
  node: ctrl1
  repairs:
    plan: remove ctrl2

- name: removed-still-running
  base: membership/remove-left-running
  noisy: true
  leads: removed-member-still-running
  node: ctrl2
  repairs:
    plan: stop ctrl2
    rejoin: rejoin ctrl2

- name: join-unreachable
  base: controllers/startup-v1.1.15-advertise-connection-refused
  noisy: true
  leads: join-unreachable
  node: ctrl1
  repairs:
    plan: remove ctrl3; restart ctrl3; add ctrl3

- name: join-other-ca
  base: membership/add-other-ca
  leads: cluster-join-failed
  node: ctrl1
  repairs:
    plan: restart ctrl2; add ctrl2
  silent:
    own-cluster: init ctrl2; use ctrl1

- name: duplicate-id
  base: controllers/duplicate-controller-id-v1.1.15
  noisy: true
  leads: duplicate-controller-id
  node: ctrl1
  repairs:
    plan: stop ctrl2dup; remove ctrl2; add-voter ctrl2

- name: certificate-expired
  base: controllers/certificates-v1.6.8-expires-mid-run
  noisy: true
  leads: certificate-expired
  needs-peers: true
  node: ctrl3
  repairs:
    plan: restart ctrl3
    replace: replace ctrl3
  loud:
    left-alone: work 600  # As recorded, it keeps applying entries over the connection that it opened.
    restart: relapse ctrl3

- name: no-spiffe-id
  base: controllers/certificates-v1.6.8-no-spiffe-id
  leads: certificate-no-spiffe-id
  node: ctrl3
  repairs:
    plan: start ctrl3

- name: wrong-key
  base: controllers/healthy-v1.6.8
  fault: "crash-loop ctrl3 'tls: private key does not match public key'"
  leads: identity-key-mismatch
  node: ctrl3
  repairs:
    plan: start ctrl3

- name: never-initialized
  base: controllers/cluster-never-initialized-v1.6.8
  leads: not-initialized
  node: ctrl1
  repairs:
    plan: init ctrl1; add ctrl2; add ctrl3
  loud:
    restart: restart ctrl1 ctrl2 ctrl3; wait 600

- name: port-in-use
  base: controllers/startup-v1.6.8-ctrl-port-in-use
  leads: port-in-use
  node: ctrl1
  repairs:
    plan: relapse ctrl1; start ctrl1; init ctrl1
  loud:
    restart: relapse ctrl1

- name: unresolvable
  base: membership/add-advertises-private-name
  noisy: true
  leads: advertise-address-unresolvable
  node: ctrl1
  repairs:
    plan: set ctrl2 address tls:ctrl2.internal:6262; restart ctrl2

- name: router-deleted
  base: controllers/routers-v1.1.15-unknown-fingerprint
  noisy: true
  leads: router-unknown
  node: ctrl1
  unproven: [retired]
  repairs:
    plan: router-stop; router-enroll Qm7xT2bLd; router-start
    retired: router-stop
  loud:
    restart: relapse router1

- name: router-unenrolled
  base: controllers/routers-v1.6.8-expired-cert
  until: client certificate replaced
  fault: >-
    router-start fails; repeat 12 15 "log ctrl1 error 'router enrollment incomplete' routerId=SNF8BGSQV"
    "log router1 error 'unable to connect controller' endpoint=tls:127.0.2.1:6262 'error=error connecting ctrl (EOF)'"
  noisy: true
  leads: router-enroll-incomplete
  node: router1
  repairs:
    plan: router-stop; router-enroll; router-start

- name: router-renewal
  base: controllers/routers-v1.6.8-expired-cert
  until: client certificate replaced
  earlier: 1
  fault: repeat 20 35 "log router1 info 'waiting 0s to renew certificates'"
  noisy: true
  leads: router-renewal-unanswered
  node: router1
  repairs:
    plan: router-stop; router-enroll; router-start

- name: raft-log-corrupt
  base: controllers/healthy-v1.6.8
  fault: crash-loop ctrl2 'failed to load any existing snapshots' 'error starting raft'
  leads: raft-start-failed
  node: ctrl2
  repairs:
    plan: rejoin ctrl2

- name: undecodable-write
  base: controllers/healthy-v1.6.8
  fault: repeat 3 20 "fail-write ctrl3 'no decoder for command type 42' 'failed to create command'"
  leads: apply-decode-failed
  node: ctrl3
  repairs:
    plan: rejoin ctrl3
  silent:
    restart: work 300; restart ctrl3

- name: first-setup
  fault: new ctrl1; start ctrl1; init ctrl1; work 300
  noisy: true
  routine:
    starts-over: wipe ctrl1; start ctrl1; init ctrl1
    cluster-starts-over: new ctrl2; start ctrl2; add ctrl2; wipe ctrl1 ctrl2; start ctrl1 ctrl2; init ctrl1; add ctrl2
    restore: work 7200; wipe ctrl1; start ctrl1; restore ctrl1

- name: all-wiped
  base: controllers/healthy-v1.6.8
  fault: work 7200; wipe ctrl1 ctrl2 ctrl3; start ctrl1 ctrl2 ctrl3; init ctrl1; add ctrl2; add ctrl3
  leads: network-initialized-again
  node: ctrl1
  repairs:
    plan: restore ctrl1
  silent:
    once-more: wipe ctrl1 ctrl2 ctrl3; start ctrl1; init ctrl1

- name: diverged-twice
  base: controllers/healthy-v1.6.8
  fault: "fail-write ctrl3 'service with id 4kX9aQ2 not found'; work 600; rejoin ctrl3; work 7200; fail-write ctrl3 'identity with id 7hQ2 not found'; work 60"
  leads: divergent-state
  needs-peers: true
  node: ctrl3
  repairs:
    plan: rejoin ctrl3
    restore: restore ctrl1
  silent:
    left-running: remove ctrl3; new ctrl9; start ctrl9; add ctrl9
  loud:
    pause: remove ctrl3; stop ctrl3; work 14400

- name: corrupt-standalone
  fault: >-
    new ctrl1 standalone; start ctrl1; work 7200;
    crash-loop ctrl1 'unable to open controller database [/var/lib/ziti-controller/bbolt.db] (invalid database)'
  leads: database-corrupt
  node: ctrl1
  repairs:
    plan: start ctrl1

- name: founding-wrong-side
  base: controllers/bootstrapped-node-joins-cluster-v1.1.15
  leader: ctrl2
  leads: two-bootstrapped-clusters-joined
  node: ctrl3
  silent:
    healthy-member-reset: add-voter ctrl3; rejoin ctrl1
    only-raft-log-moved: wipe ctrl3; set ctrl3 has_database true; start ctrl3; add ctrl3
    initialized: wipe ctrl3; start ctrl3; init ctrl3; use ctrl2

- name: config-broken
  base: controllers/healthy-v1.6.8
  fault: "crash-loop ctrl3 'yaml: line 12: did not find expected key'"
  leads: config-malformed
  node: ctrl3
  repairs:
    rejoin: rejoin ctrl3
    replace: replace ctrl3

- name: router-expired
  base: controllers/routers-v1.6.8-expired-cert
  noisy: true
  leads: router-certificate-expired
  node: router1
  needs-peers: true
  repairs:
    plan: router-stop; router-enroll; router-start
  loud:
    restart: relapse router1
