# A fixture for each row of internal/pipeline/decide/link/causal_pairs.go. See README.md.

# A router's clock is a year ahead, and the controller logs its loss today.
wrong-clock:
  logs:
    ctrl1:
      - 07:00 controller-starts ctrl1
      - 07:00 router-accepted er1
      - 09:00 router-disconnected er1
      - 12:00 controller-runs
    er2: [07:00 router-starts er2, 12:00 router-runs]
    er3: [07:00 router-starts er3, 12:00 router-runs]
    er1:
      - 8769:00 router-starts er1
      - 8769:00..8772:00/1m control-fails ctrl1 x509:_certificate_has_expired_or_is_not_yet_valid
  with: [router-cannot-reach-controller ongoing 09:00-, '> dial-router-disconnected ongoing 09:00-']
  without: [router-cannot-reach-controller ongoing 09:01-, dial-router-disconnected over 09:00-09:00]

# A backend refuses a dial every three hours, and then one every minute.
same-request:
  logs:
    db1:
      - 07:00 tunneler-starts db1 er1
      - 07:00 hosts wiki
      - 08:00 dial-arrives wiki
      - 08:30..14:30/3h backend-fails wiki connection_refused
      - 17:30 tunneler-runs
    anna: ['17:00..17:30 dial-fails wiki dial_tcp_192.0.2.5:80:_connect:_connection_refused']
  with: [dial-server-refuses ongoing 08:30-, '> host-server-unreachable ongoing 08:30-']
  without: [dial-server-refuses ongoing 17:00-, host-server-unreachable ongoing 08:30-]

# A router's control channel is back long before its link fails. A backend's outage spans both.
apart-in-time:
  logs:
    er1:
      - 07:00 router-starts er1
      - 09:00..09:15/20s control-fails ctrl1 i/o_timeout
      - 09:15:10 control-back ctrl1
      - 10:00..10:10/20s link-fails er2 i/o_timeout
      - 12:00 router-runs
    db1: [07:00 tunneler-starts db1 er1, 08:00..12:00 backend-fails wiki connection_refused, 12:00 tunneler-runs]
  with:
    - host-server-unreachable ongoing 08:00-
    - router-cannot-reach-controller over 09:00-09:15:10
    - link-dial-fails over 10:00-10:10
  without:
    - host-server-unreachable ongoing 08:00-
    - router-cannot-reach-controller over 09:00-10:10
    - '> link-dial-fails over 10:00-10:10'

# Quorum returns at 19:35, and a router still cannot reach ctrl3 at 20:00.
apart-in-time/outlasts-cluster:
  recording: testdata/logs/quorum-loss
  logs:
    er1: [19:34:45..20:00/20s control-fails ctrl3 connect:_connection_refused]
  with: [router-cannot-reach-controller ongoing 19:34:45-, quorum-loss over 19:34:41-19:35:31]
  without: [quorum-loss over 19:34:41-19:35:31, '> router-cannot-reach-controller over 19:34:45-19:59:45']

# A controller dies and costs the cluster its quorum. Once it is back, it reports that its disk is full.
declared:
  recording: testdata/logs/quorum-loss
  logs:
    ctrl2: [19:36..19:38 controller-disk-full]
  with: [disk-full ongoing 19:34:41-, '> quorum-loss over 19:34:41-19:35:31']
  without: [disk-full ongoing 19:36-, '> quorum-loss over 19:34:41-19:35:31']

# A controller's disk is full, and another program has taken its port.
cluster-history:
  logs:
    ctrl1: [07:00 controller-starts ctrl1, 09:00..09:02 controller-disk-full, 09:02:30 controller-port-in-use]
  with: [disk-full ongoing 09:00-, port-in-use ongoing 09:02:30-]
  without: [disk-full ongoing 09:00-, '> port-in-use ongoing 09:02:30-']

# A router's disk fills up as the cluster loses quorum.
names-own-cause:
  recording: testdata/logs/quorum-loss
  logs:
    er1: [19:34:30..19:36/10s router-disk-full]
  with: [disk-full ongoing 19:34:30-, quorum-loss over 19:34:41-19:35:31]
  without: [disk-full ongoing 19:34:30-, '> quorum-loss over 19:34:41-19:35:31']

# A link has failed for an hour when its router loses the controller.
earlier-explains-later:
  logs:
    er1:
      - 07:00 router-starts er1
      - 08:00..10:00/20s link-fails er2 i/o_timeout
      - 09:00..10:00/20s control-fails ctrl1 connect:_connection_refused
  with: [link-dial-fails ongoing 08:00-, router-cannot-reach-controller ongoing 09:00-]
  without: [link-dial-fails ongoing 08:00-, '> router-cannot-reach-controller ongoing 09:00-']

# One router has had no controller for two days when another rejects dials for half an hour.
came-and-went:
  logs:
    er1: [07:00 router-starts er1, 09:00..80:00/2m control-fails ctrl1 connect:_connection_refused]
    er2: [07:00 router-starts er2, 58:00..58:30 router-dial-fails invalid_session, 80:00 router-runs]
  with: [router-cannot-reach-controller ongoing 09:00-, dial-session-unknown-to-controller unknown 10:00-10:30]
  without: [router-cannot-reach-controller ongoing 09:00-, '> dial-session-unknown-to-controller over 10:00-10:30']

# A tunneler's router and its backend refuse connections at the same time.
only-host-reaches-backend:
  logs:
    db1:
      - 07:00 tunneler-starts db1 er1
      - 09:00..10:00/20s edge-fails er1 -111/connection_refused
      - 09:00..10:00/20s backend-fails wiki connection_refused
      - 10:00 tunneler-runs
  with: [host-server-unreachable ongoing 09:00-, client-edge-router-unreachable ongoing 09:00-]
  without: [client-edge-router-unreachable ongoing 09:00-, '> host-server-unreachable ongoing 09:00-']

# A router's link fails from 09:00, and a client cannot reach that router from 09:30.
no-dependency:
  logs:
    er1: [07:00 router-starts er1, 09:00..10:00/20s link-fails er2 connect:_connection_refused]
    anna:
      - 07:00 tunneler-starts anna er1
      - 09:30..10:00/20s edge-fails er1 -110/connection_timed_out
      - 10:00 tunneler-runs
  with: [link-dial-fails ongoing 09:00-, client-edge-router-unreachable ongoing 09:30-]
  without: [link-dial-fails ongoing 09:00-, '> client-edge-router-unreachable ongoing 09:30-']

# A router loses its controller and a link at once.
entity-or-onset:
  logs:
    er1:
      - 07:00 router-starts er1
      - 09:00..10:00/20s control-fails ctrl1 i/o_timeout
      - 09:00..10:00/20s link-fails er2 connect:_connection_refused
  with: [router-cannot-reach-controller ongoing 09:00-, '> link-dial-fails ongoing 09:00-']
  without: [link-dial-fails ongoing 09:00-, router-cannot-reach-controller ongoing 09:00-]

# A router has no controller from 09:00, and a client's dials fail from 09:40.
fits:
  logs:
    er1: [07:00 router-starts er1, 09:00..10:00/20s control-fails ctrl1 connect:_connection_refused]
    anna: [09:40..10:00/20s tunnel-fails wiki]
  with: [router-cannot-reach-controller ongoing 09:00-, '> dial-nobody-hosts ongoing 09:40- (asks for a log)']
  without: [dial-nobody-hosts ongoing 09:40- (asks for a log), router-cannot-reach-controller ongoing 09:00-]

# A controller's certificate expires, and its replacement lacks the controller's hostname.
later-defect:
  logs:
    ctrl1:
      - 07:00 controller-runs
      - 09:00..09:39 controller-rejected-as-expired
      - 09:40..09:50 controller-lacks-san
  with: [certificate-hostname-mismatch ongoing 09:40-, cert-remote-expired over 09:00-09:39]
  without: [certificate-hostname-mismatch ongoing 09:00-, '> cert-remote-expired ongoing 09:00-']

separate-attempts:
  logs:
    anna: [07:00 tunneler-starts anna er1, 09:00 token-unverified, 09:02 token-used]
  with: [enrol-token-not-known unknown 09:02-09:02, enroll-token-signature-wrong unknown 09:00-09:00]
  without: [enroll-token-signature-wrong unknown 09:00-09:02, '> enrol-token-not-known unknown 09:02-09:02']

later-backend-error:
  logs:
    gw1:
      - 07:00 tunneler-starts gw1 er1
      - 09:00..09:10/20s backend-fails wiki connection_refused
      - 09:10:20..09:20/10s dial-arrives wiki
      - 09:10:20..09:20/10s backend-resets
  with: [host-server-breaks-connections ongoing 09:10:20-, host-server-unreachable over 09:00-09:10]
  without: [host-server-unreachable unknown 09:00-09:20, '> host-server-breaks-connections unknown 09:10:20-09:20']

# A service has no host for 20 minutes. The host returns, and cannot reach the backend server.
other-reach:
  logs:
    ctrl1:
      - 07:00 controller-starts ctrl1
      - 07:01 terminator-added wiki
      - 09:00 terminator-removed wiki
      - 09:00:05..09:19:45/20s circuit-fails wiki
      - 09:20 terminator-added wiki
      - 09:20:05..09:59:45/20s circuit-rejected wiki
      - 10:00 controller-runs
  with: [host-rejected-by-application ongoing 09:20:05-, dial-nobody-hosts over 09:00:05-09:20 (asks for a log)]
  without: [dial-nobody-hosts ongoing 09:00:05- (asks for a log), '> host-rejected-by-application ongoing 09:20:05-']

# The dials that a host rejects name no service, and coincide with those of a service without a host.
other-reach/same-second:
  logs:
    ctrl1:
      - 07:00 controller-starts ctrl1
      - 07:01 terminator-added wiki
      - 09:00 terminator-removed wiki
      - 09:00:05..09:59:45/20s circuit-fails wiki
      - 09:10:06..09:20:06/20s circuit-rejected crm
      - 10:00 controller-runs
  with: [dial-nobody-hosts ongoing 09:00:05- (asks for a log), host-rejected-by-application unknown 09:10:06-09:20:06]

# A host whose backend server is down keeps losing its terminator, and has none as the logs end.
other-reach/flapping-host:
  logs:
    ctrl1:
      - 07:00 controller-starts ctrl1
      - 07:01 terminator-added wiki
      - 09:10..09:40/5m terminator-removed wiki
      - 09:12..09:37/5m terminator-added wiki
      - 09:10:20..09:40:20/5m circuit-fails wiki
      - 09:10:50..09:40:50/5m circuit-fails wiki
      - 09:11:20..09:41:20/5m circuit-fails wiki
      - 09:11:50..09:41:50/5m circuit-fails wiki
    gw1:
      - 07:00 tunneler-starts gw1 er1
      - 09:00..09:09/1m backend-fails wiki connection_refused
      - 09:13..09:38/5m backend-fails wiki connection_refused
  with: [host-server-unreachable ongoing 09:00-, dial-service-no-terminators ongoing 09:10:20-]

# A host cannot reach its router. At another site, a service has no terminators for a while.
off-the-path:
  logs:
    gw1:
      - 07:00 tunneler-starts gw1 er1
      - 09:04..10:00/20s edge-fails er1 -111/connection_refused
      - 10:00 tunneler-runs
    gw2:
      - 07:00 tunneler-starts gw2 er2
      - 07:00:01 hosts wiki
      - 08:50..08:59/20s dial-arrives wiki
      - 09:21..10:00/20s dial-arrives wiki
    anna: [07:00 tunneler-starts anna er3, 09:02..09:20/20s no-terminator wiki, 10:00 tunneler-runs]
  with: [client-edge-router-unreachable ongoing 09:04-, client-dial-no-terminators over 09:02-09:20]
  without: [client-edge-router-unreachable ongoing 09:02-, '> client-dial-no-terminators over 09:02-09:20']

# Two of three members are restarted with a configuration that is not valid YAML.
members-cannot-run:
  recording: e2e/testdata/causes/invalid-config
  with: [config-malformed ongoing 22:00:01-, '> quorum-loss ongoing 22:03:01-']
  without: [quorum-loss ongoing 22:03:01-, config-malformed ongoing 22:00:02-]

# A router is restarted half an hour into its outage.
exits-for-outage:
  logs:
    ctrl1:
      - 07:00 controller-starts ctrl1
      - 07:00 router-accepted er1
      - 07:00 terminator-created er1 wiki
      - 09:00 router-disconnected er1
      - 09:01..09:31 circuit-fails wiki
    er1: [09:30 router-starts-alone er1 7, 09:30:30 router-finds-no-controller er1, 09:30:33 router-starts-alone er1 8]
  with: [dial-egress-offline ongoing 09:00-, '> service-ended-with-error unknown 09:30:30-09:30:30']
  without: [dial-egress-offline ongoing 09:00-, service-ended-with-error unknown 09:30:30-09:30:30]

same-handshake:
  logs:
    ctrl1: [07:00 controller-starts ctrl1, 08:10..09:20/50s controller-rejected-as-expired, 09:00..09:20/20s handshake-fails remote_error:_tls:_bad_certificate]
    er1: [07:00 router-starts er1, 09:00..09:20/20s control-error edge tls:_failed_to_verify_certificate:_x509:_certificate_has_expired_or_is_not_yet_valid]
  with: [cert-remote-expired ongoing 08:10-, '> router-cannot-reach-controller ongoing 09:00-']
  without: [cert-remote-expired ongoing 08:10-, router-cannot-reach-controller ongoing 09:00-]

cannot-come-back:
  logs:
    ctrl1: [07:00 controller-starts ctrl1, 07:00 router-accepted er1, 07:01..10:05 controller-runs, 09:00 router-disconnected er1]
    er1: [10:00 router-starts-alone er1 9, 10:00:01..10:05/20s router-dials-alone er1 dial_tcp:_lookup_ctrl1.test:_no_such_host]
  with: [router-cannot-reach-controller ongoing 09:00-, '> dial-router-disconnected ongoing 09:00-']
  without: [router-cannot-reach-controller ongoing 10:00:01-, dial-router-disconnected ongoing 09:00-]

# The router's log is that of its last container, and the controller sees it return.
cannot-come-back/repaired:
  logs:
    ctrl1: [07:00 controller-starts ctrl1, 07:00 router-accepted er1, 07:01..11:00 controller-runs, 09:00 router-disconnected er1, 10:05 router-accepted er1]
    er1:
      - 10:00 router-boots er1 v1.6.8
      - 10:00:01..10:00:29/4s router-dials ctrl1.test x509:_certificate_signed_by_unknown_authority
      - 10:00:30 router-gives-up
  with:
    - router-cannot-reach-controller over 09:00-10:05
    - '> router-side-no-controller-at-start over 10:00:30-10:05'
    - '> dial-router-disconnected over 09:00-10:05'
  without:
    - router-cannot-reach-controller ongoing 10:00:01-
    - dial-router-disconnected over 09:00-10:05
    - '> router-side-no-controller-at-start over 10:00:30-10:05'

error-opens-log:
  logs:
    anna: [07:00 tunneler-starts anna er1, 09:00..10:20 edge-fails er1 -103/certificate_verify_failed]
    ctrl1: [07:00 controller-starts ctrl1, 07:00 router-accepted er1, 07:01..10:20 controller-runs]
    er2: [10:00..10:20/30s link-fails er1 x509:_certificate_has_expired_or_is_not_yet_valid]
  with: [link-dial-fails ongoing 09:00-, '> client-edge-router-unreachable ongoing 09:00-']
  without: [client-edge-router-unreachable ongoing 09:00-, link-dial-fails ongoing 10:00-]

cause-opens-log:
  logs:
    anna: [07:00 tunneler-starts anna er1, 09:00..10:20 dial-unanswered wiki]
    gateway: [10:00..10:20 bind-rejected wiki]
  with: [host-cannot-offer-service ongoing 09:00-, '> client-dial-no-answer ongoing 09:00-']
  without: [client-dial-no-answer ongoing 09:00-, host-cannot-offer-service ongoing 10:00-]

just-stopped:
  logs:
    batch: [09:00..09:15/20s sdk-edge-fails er1]
    ctrl1: [07:00 controller-starts ctrl1, 07:00 router-accepted er1, 07:01..09:14 controller-runs, 09:15 router-disconnected er1]
    er1: [07:00 router-starts er1, 09:15 router-stops]
  with: [sdk-edge-router-unreachable ongoing 09:00-, dial-router-disconnected ongoing 09:15-]
  without: [dial-router-disconnected ongoing 09:00-, '> sdk-edge-router-unreachable ongoing 09:00-']

# The Go SDK reports the unreachable router in other words than the lead does.
entity-or-onset/second-sdk:
  logs:
    anna: [07:00 tunneler-starts anna er1, 09:00..09:20/20s edge-fails er1 -110/connection_timed_out, 09:21 edge-back, 10:00 tunneler-runs]
    batch: [09:01..09:20/30s sdk-edge-fails er1, 09:01..09:20/30s tunnel-lacks-router wiki, 09:22..10:00 tunnel-works wiki]
    gw2: [07:00 tunneler-starts gw2 er2, 07:00:01 hosts wiki, 08:50..08:59 dial-arrives wiki, 09:22..10:00 dial-arrives wiki]
  with: [client-edge-router-unreachable over 09:00-09:21, '> go-no-edge-router over 09:01-09:20', '> sdk-edge-router-unreachable over 09:01-09:20']
  without: [sdk-edge-router-unreachable over 09:01-09:20, client-edge-router-unreachable over 09:00-09:21, '> go-no-edge-router over 09:01-09:20']

# er2 is the only way from er1 to er3, and nobody dials in the first five minutes.
fits/no-path:
  logs:
    ctrl1: [07:00 controller-starts ctrl1, 07:00 router-accepted er2, 07:01..09:30 controller-runs, 09:00 router-disconnected er2]
    er1: [07:00 router-starts er1, 09:00..09:30 link-fails er2 i/o_timeout]
    anna: [07:00 tunneler-starts anna er1, 09:05..09:30 dial-fails wiki can't_route_from_er1_->_er3]
  with: [dial-router-disconnected ongoing 09:00-, '> dial-no-path ongoing 09:05-', '> link-dial-fails ongoing 09:00-']
  without: [dial-no-path ongoing 09:05-, dial-router-disconnected ongoing 09:00-, '> link-dial-fails ongoing 09:00-']
