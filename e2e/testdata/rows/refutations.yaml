# The rows of internal/model/status/claim.go. e2e/ending_claims_test.go has their near misses.
started-again:
  logs:
    ctrl1: [09:00 controller-starts ctrl1, 09:00:01 controller-port-in-use, 09:10 starts-alone ctrl1, 09:11..09:30 controller-runs]
  with: [port-in-use over 09:00:01-09:10]
  without: [port-in-use unknown 09:00:01-09:00:01]

data-replaced:
  logs:
    ctrl1: [07:00 starts-alone ctrl1, 09:00 skips-write, 09:30 imports, 09:31..09:50 controller-runs]
  with: [apply-decode-failed over 09:00-09:30]
  without: [apply-decode-failed unknown 09:00-09:00]

data-returned:
  logs:
    ctrl1: [07:00 starts-alone ctrl1, 08:59 controller-stops, 09:00 starts-empty ctrl1, 09:09 controller-stops, 09:10 starts-alone ctrl1, 09:11..09:30 controller-runs]
  with: [data-dir-lost over 09:00-09:10]
  without: [data-dir-lost ongoing 09:00-]

data-returned/initialized:
  logs:
    ctrl1: [05:00 starts-alone ctrl1, 05:01 router-accepted er1, 05:10..08:50/10m controller-runs, 09:00 controller-stops, 09:01 starts-empty ctrl1, 09:02 bootstraps, 09:29 controller-stops, 09:30 starts-quietly ctrl1, 09:31 router-accepted er1, 09:35 renews-subscription er1]
  with: [network-initialized-again over 09:01-09:30]
  without: [network-initialized-again ongoing 09:01-]

serves-again:
  logs:
    ctrl1: [09:00 finds-corruption ctrl1, 09:30 starts-alone ctrl1, 09:31..09:50 controller-runs]
  with: [database-corrupt over 09:00-09:30]
  without: [database-corrupt unknown 09:00-09:00]

stores-again:
  logs:
    ctrl1: [07:00 starts-alone ctrl1, 08:50..09:00 controller-disk-full, 09:20..09:50 controller-runs]
  with: [disk-full over 08:50-09:20]
  without: [disk-full ongoing 08:50-]

one-side-remains:
  logs:
    ctrl1: [07:00 starts-as-member ctrl1, 07:00:05 elected, 09:00 applies 40 CreateA, 09:29 removes ctrl2, 09:30:20 adds ctrl2 ctrl2, 09:31..09:50 controller-runs]
    ctrl2: [07:00 starts-as-member ctrl2, 09:00 applies 40 CreateB, 09:29:10 controller-stops, 09:30 starts-empty ctrl2, 09:30:20 catches-up, 09:31..09:50 controller-runs]
  with: [divergent-state over 09:00-09:30:20]
  without: [divergent-state ongoing 09:00-]

handshake-succeeded:
  logs:
    ctrl1: [07:00 starts-as-member ctrl1, 07:00:05 elected, 08:50..09:00 peer-expired ctrl2, 09:30 peer-connected ctrl2, 09:31..09:50 controller-runs]
  with: [certificate-expired over 08:50-09:30]
  without: [certificate-expired ongoing 08:50-]

id-unique:
  logs:
    ctrl1: [07:00 starts-as-member ctrl1, 07:00:05 elected, 09:00 removes ctrl2, 09:00:01 adds ctrl2 copy, 09:29 removes ctrl2, 09:30 adds ctrl2 ctrl2, 09:31..09:50 controller-runs]
  with: [duplicate-controller-id over 09:00:01-09:30]
  without: [duplicate-controller-id ongoing 09:00:01-]

router-admitted:
  logs:
    er1: [07:00 router-starts er1, 09:00 router-cannot-renew, 09:29 router-stops, 09:30 router-starts er1, 09:50 router-runs]
  with: [router-certificate-expired-for-renewal over 09:00-09:30]
  without: [router-certificate-expired-for-renewal unknown 09:00-09:00]

member-retired:
  logs:
    ctrl1: [07:00 starts-as-member ctrl1, 07:00:05 elected, 09:30 removes ctrl2, 09:35 adds ctrl9 ctrl9, 09:36..09:50 controller-runs]
    ctrl2: [07:00 starts-as-member ctrl2, 09:00 skips-write, 09:29:50 controller-stops]
  with: [apply-decode-failed over 09:00-09:30]
  without: [apply-decode-failed unknown 09:00-09:00]

caught-up:
  logs:
    ctrl2: [07:00 starts-as-member ctrl2, 08:00 applies 900 CreateA, 08:59 controller-stops, 09:00 starts-as-member ctrl2, 09:00:05 lacks-entries 40, 09:01 applies 901 CreateA, 09:30 applies 902 CreateA]
  with: [raft-log-lost over 09:00:05-09:01]
  without: [raft-log-lost unknown 09:00:05-09:00:05]

index-passed:
  logs:
    ctrl1: [07:00 starts-alone ctrl1, 08:59:50 restores-ahead, 09:00 starts-alone ctrl1, 09:00:01 loads-index 900, 11:00 applies 901 CreateA]
  with: [restore-drops-writes over 09:00:01-11:00]
  without: [restore-drops-writes ongoing 09:00:01-]

cluster-id-gone:
  logs:
    ctrl1: [07:00 starts-alone ctrl1, 09:00 other-cluster ctrl2, 09:30 peer-connected ctrl2, 09:31..09:50 controller-runs]
  with: [cluster-id-mismatch over 09:00-09:30]
  without: [cluster-id-mismatch unknown 09:00-09:00]

reached-again:
  logs:
    ctrl1: [07:00 starts-as-member ctrl1, 07:00:05 elected, 08:50..09:00 peer-unresolved ctrl2, 09:01 peer-dials-in ctrl2, 09:02..09:30 controller-runs]
  with: [advertise-address-unresolvable over 08:50-09:01]
  without: [advertise-address-unresolvable ongoing 08:50-]
