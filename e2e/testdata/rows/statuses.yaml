# A fixture for each row of internal/model/health/status.go. See README.md.

# A router's clock is a year ahead until it is set right.
works-again/clock-corrected:
  logs:
    ctrl1: [07:00 controller-starts ctrl1, 12:00 controller-runs]
    er2: [07:00 router-starts er2, 12:00 router-runs]
    er1:
      - 07:00 router-starts er1
      - 8769:00..8769:20/20s control-fails ctrl1 x509:_certificate_has_expired_or_is_not_yet_valid
      - clock set back
      - 09:20:10 control-back ctrl1
      - 12:00 router-runs
  with: [router-cannot-reach-controller over 09:00:10-09:20:10]
  without: [router-cannot-reach-controller unknown 09:00:10-09:20]

# A router boots with its clock six weeks behind.
state-lasts/clock-behind:
  logs:
    ctrl1: [1000:00 controller-starts ctrl1, 1001:30 controller-runs]
    er1:
      - 1000:00 router-starts-alone er1 8
      - 1000:01 router-reaches-alone er1
      - clock set back
      - 09:00 router-starts-alone er1 9
      - 09:00:01..09:20/20s router-dials-alone er1 x509:_certificate_has_expired_or_is_not_yet_valid
  with: [router-cannot-reach-controller ongoing 09:00:01-]
  without: [router-cannot-reach-controller unknown 09:00:01-09:19:41]

# A router reconnects to ctrl2, but not to ctrl3.
state-lasts:
  logs:
    er1:
      - 07:00 router-starts er1
      - 09:00 control-lost ctrl3
      - 09:00:05..09:15/5s control-fails ctrl3 connect:_connection_refused
      - 09:15:01 control-back ctrl2
  with: [router-cannot-reach-controller ongoing 09:00:05-]
  without: [router-cannot-reach-controller over 09:00:05-09:15:01]

# A router that has lost ctrl3 is restarted. It connects to ctrl2 and ctrl1, and fails to reach ctrl3 as before.
still-failing/futile-restart:
  logs:
    er1:
      - 09:00:05..09:15/5s control-fails ctrl3 connect:_connection_refused
      - 09:15:01 router-stops
      - 09:15:04 router-starts er1
      - 09:15:04 control-dialed ctrl1
      - 09:15:04 control-dialed ctrl2
      - 09:15:05..09:15:25/4s control-dial-fails ctrl3 connect:_connection_refused
  with: [router-cannot-reach-controller ongoing 09:00:05-]
  without: [router-cannot-reach-controller unknown 09:00:05-09:15:25]

# Quorum returns at 19:35, and requests still fail five minutes later.
works-again/cluster:
  recording: testdata/logs/quorum-loss
  logs:
    anna: [19:35..19:40/20s tunnel-fails wiki]
  with: [quorum-loss over 19:34:41-19:35:31, '> dial-nobody-hosts over 19:35-19:40 (asks for a log)']
  without: [quorum-loss ongoing 19:34:41-, '> dial-nobody-hosts ongoing 19:35- (asks for a log)']

# No controller has been initialized. Dials fail for some minutes, and then work again.
state-lasts/cluster:
  recording: testdata/logs/never-initialized
  logs:
    anna: [19:43..19:50/20s tunnel-fails wiki, 19:51..20:20/5m tunnel-works wiki]
  with: [not-initialized ongoing 19:42:51-, '> dial-service-no-terminators over 19:43-19:50']
  without: [not-initialized over 19:42:51-19:50, '> dial-service-no-terminators over 19:43-19:50']

# A tunneler loses its router, retries for ten minutes, and never logs a reconnect.
state-lasts/never-reconnected:
  logs:
    anna:
      - 07:00 tunneler-starts anna er1
      - 09:00 edge-lost er1
      - 09:00:20..09:10/20s edge-fails er1 -111/connection_refused
      - 12:00 tunneler-runs
  with: [client-edge-router-unreachable ongoing 09:00-, '> client-edge-router-lost unknown 09:00-09:00']
  without: [client-edge-router-unreachable unknown 09:00-09:10, '> client-edge-router-lost unknown 09:00-09:00']

# A router reconnects at 09:15, and a dial still fails a minute later, as the logs end.
outlasts-cause:
  logs:
    er1:
      - 07:00 router-starts er1
      - 09:00..09:15/20s control-fails ctrl1 i/o_timeout
      - 09:15:10 control-back ctrl1
      - 09:18:30 router-runs
    anna: [09:00..09:18/20s tunnel-fails wiki]
  with: [router-cannot-reach-controller unknown 09:00-09:18, '> dial-nobody-hosts unknown 09:00-09:18 (asks for a log)']
  without: [router-cannot-reach-controller ongoing 09:00-, '> dial-nobody-hosts ongoing 09:00- (asks for a log)']

outlasts-cause/host:
  logs:
    db1:
      - 07:00 tunneler-starts db1 er1
      - 07:01 hosts wiki
      - 09:00 edge-lost er1
      - 09:00:20..09:15/20s edge-fails er1 -111/connection_refused
      - 09:15:10 edge-back er1
      - 09:16:30 tunneler-runs
    anna: [09:00..09:16/20s tunnel-fails wiki]
  with:
    - client-edge-router-unreachable unknown 09:00-09:16
    - '> dial-nobody-hosts unknown 09:00-09:16'
    - '> client-edge-router-lost over 09:00-09:15:10'

works-again/lead:
  logs:
    er1:
      - 07:00 router-starts er1
      - 09:00..09:15/20s control-fails ctrl1 i/o_timeout
      - 09:15:10 control-back ctrl1
      - 09:17 router-runs
    anna: [09:00..09:16/20s tunnel-fails wiki]
  with: [router-cannot-reach-controller over 09:00-09:16, '> dial-nobody-hosts over 09:00-09:16 (asks for a log)']
  without: [router-cannot-reach-controller ongoing 09:00-, '> dial-nobody-hosts ongoing 09:00- (asks for a log)']

# A router reconnects at 09:15, and its two links are back at 09:24 and 09:26.
works-again/all:
  logs:
    er1:
      - 07:00 router-starts er1
      - 09:00..09:15/20s control-fails ctrl1 i/o_timeout
      - 09:15:10 control-back ctrl1
      - 09:00..09:23/20s link-fails er2 i/o_timeout
      - 09:00..09:23/20s link-fails er3 i/o_timeout
      - 09:24 link-back er3
      - 09:26 link-back er2
      - 09:30 router-runs
  with: [router-cannot-reach-controller over 09:00-09:26, '> link-dial-fails over 09:00-09:26']
  without: [router-cannot-reach-controller unknown 09:00-09:23, '> link-dial-fails unknown 09:00-09:23']

# A tunneler runs out of file descriptors, and is restarted.
works-again:
  logs:
    db1:
      - 07:00 tunneler-starts db1 er1
      - 09:00..09:10/2m backend-fails wiki too_many_open_files
      - 09:12 tunneler-starts db1 er1
      - 09:35 tunneler-runs
  with: [host-server-unreachable over 09:00-09:12]
  without: [host-server-unreachable unknown 09:00-09:10]

# Dials fail until their router reconnects, and nobody dials afterward.
works-again/reconnected:
  logs:
    ctrl1:
      - 07:00 controller-starts ctrl1
      - 07:00 router-accepted er1
      - 07:00 terminator-created er1 wiki
      - 09:00 router-disconnected er1
      - 09:00:10..09:10/20s circuit-fails wiki
      - 09:10:10 router-accepted er1
      - 09:16 controller-runs
  with: [dial-egress-offline over 09:00-09:10:10 (asks for a log)]
  without: [dial-egress-offline unknown 09:00-09:09:50 (asks for a log)]

# Dials fail every 20 seconds until 09:10. The controller logs on until 09:30, and creates no terminator.
state-lasts/unhosted:
  logs:
    ctrl1: [07:00 controller-starts ctrl1, 09:00..09:10/20s circuit-fails wiki, 09:30 controller-runs]
  with: [dial-nobody-hosts ongoing 09:00- (asks for a log)]
  without: [dial-nobody-hosts unknown 09:00-09:10 (asks for a log)]

# A tunneler retries a controller every 15 seconds until 09:30. It logs no request that succeeds.
retries-stopped:
  logs:
    anna: [07:00 tunneler-starts anna er1, 09:00..09:30/15s api-fails -111(connection_refused), 09:40 tunneler-runs]
  with: [client-controller-unreachable over 09:00-09:30]
  without: [client-controller-unreachable unknown 09:00-09:30]

# The retries go on until the log ends.
still-failing:
  logs:
    er1: [07:00 router-starts er1, 09:00..09:30/20s control-fails ctrl1 connect:_connection_refused]
  with: [router-cannot-reach-controller ongoing 09:00-]
  without: [router-cannot-reach-controller unknown 09:00-09:30]

# A router is down until 09:30. Dials then reach the host, whose backend server refuses them.
state-lasts/claim:
  logs:
    ctrl1: [07:00 starts-alone ctrl1, 09:00..09:10/20s skips-write, 09:11..40:00/1h controller-runs]
  with: [apply-decode-failed ongoing 09:00-]
  without: [apply-decode-failed unknown 09:00-09:10]

works-again/next-phase:
  logs:
    gw1:
      - 07:00 tunneler-starts gw1 er1
      - 07:00:01 hosts wiki
      - 08:50..08:59/20s dial-arrives wiki
      - 09:00 edge-lost er1
      - 09:00:05..09:29:45/20s edge-fails er1 -110/connection_timed_out
      - 09:30:20..09:36/20s backend-fails wiki connection_refused
    anna: [07:00 tunneler-starts anna er1, 09:00:20..09:29:40/20s no-terminator wiki, 09:36 tunneler-runs]
  with:
    - host-server-unreachable ongoing 09:30:20-
    - client-edge-router-unreachable over 09:00-09:30:20
    - '> client-dial-no-terminators over 09:00:20-09:30:20'
    - '> client-edge-router-lost over 09:00-09:30:20'
  without:
    - host-server-unreachable ongoing 09:30:20-
    - client-edge-router-unreachable unknown 09:00-09:29:45
    - '> client-dial-no-terminators unknown 09:00:20-09:29:40'
    - '> client-edge-router-lost unknown 09:00-09:00'

state-lasts/superseded:
  logs:
    ctrl1: [09:00..09:14/30s panics-without-spiffe-id, 09:15..09:30/30s panics-with-other-id]
  with: [certificate-id-mismatch ongoing 09:15-, certificate-no-spiffe-id unknown 09:00-09:14]

state-lasts/superseded-with-starts:
  logs:
    ctrl1:
      - 09:00..09:30 controller-starts ctrl1
      - 09:00:01..09:14:01 controller-port-in-use
      - 09:15:01..09:30:01 panics-with-other-id
  with: [certificate-id-mismatch ongoing 09:15:01-, port-in-use unknown 09:00:01-09:14:01]

# A laptop's dials get no answer until it notices that its router connection is dead, and reconnects.
works-again/dead-connection:
  logs:
    anna:
      - 07:00 tunneler-starts anna er1
      - 09:00..09:06/10s dial-abandoned
      - 09:06:05 edge-lost er1
      - 09:06:12 edge-back er1
      - 09:10 tunneler-runs
  with: [client-dial-unanswered over 09:00-09:06:12]
  without: [client-dial-unanswered unknown 09:00-09:06]

# The router is back, but the hosting tunneler is still backing off, so the service has no terminator.
still-failing/host-backs-off:
  logs:
    anna: [07:00 tunneler-starts anna er1, 09:01..09:20 dial-fails wiki service_id-wiki_has_no_online_terminators_for_instanceId]
    ctrl1:
      - 07:00 controller-starts ctrl1
      - 07:00 router-accepted er2
      - 07:00 terminator-created er2 wiki
      - 09:00 router-disconnected er2
      - 09:20:15 router-accepted er2
      - 09:20:45 controller-runs
    db1: [07:00 tunneler-starts db1 er2, 07:00 hosts wiki, 09:00 edge-lost er2, 09:01..09:20 edge-fails er2 -110/connection_timed_out]
  with:
    - dial-egress-offline ongoing 09:00- (asks for a log)
    - '> client-edge-router-unreachable ongoing 09:01-'
    - '> client-edge-router-lost unknown 09:00-09:00'
  without:
    - dial-egress-offline unknown 09:00-09:20 (asks for a log)
    - '> client-edge-router-unreachable unknown 09:01-09:20'
    - '> client-edge-router-lost unknown 09:00-09:00'

# The link from er1 is back and a dial succeeds, but er3 is still backing off.
state-lasts/other-link:
  logs:
    anna: [07:00 tunneler-starts anna er1, 09:01..09:20 dial-fails wiki can't_route_from_er1_->_er2]
    batch: [09:21..09:23 tunnel-works wiki]
    er1: [07:00 router-starts er1, 09:00..09:20 link-fails er2 i/o_timeout, 09:20:30 link-back er2, 09:23 router-runs]
    er3: [07:00 router-starts er3, 09:00..09:18/2m link-fails er2 i/o_timeout]
  with: [dial-no-path ongoing 09:00-, '> link-dial-fails ongoing 09:00-']
  without: [dial-no-path over 09:00-09:21, '> link-dial-fails over 09:00-09:21']

# The router has its control channel and its terminator back, but no link yet.
state-lasts/no-link:
  logs:
    anna: [07:00 tunneler-starts anna er1, 09:01..09:20 dial-fails wiki service_id-wiki_has_no_online_terminators_for_instanceId]
    ctrl1:
      - 07:00 controller-starts ctrl1
      - 07:00 router-accepted er2
      - 07:00 terminator-created er2 wiki
      - 09:00 router-disconnected er2
      - 09:20:15 router-accepted er2
      - 09:20:16 terminator-created er2 wiki
    er2: [07:00 router-starts er2, 09:00..09:19 link-fails er1 i/o_timeout, 09:23 router-runs]
  with: [dial-egress-offline ongoing 09:00-, '> link-dial-fails ongoing 09:00-']
  without: [dial-egress-offline over 09:00-09:20:16, '> link-dial-fails over 09:00-09:20:16']

# A user gives up for nine minutes after ten dials.
still-failing/user-pauses:
  logs:
    anna: [07:00 tunneler-starts anna er1, 09:00..09:06/40s no-terminator wiki, 09:15 tunneler-runs]
  with: [dial-nobody-hosts ongoing 09:00- (asks for a log)]
  without: [dial-nobody-hosts unknown 09:00-09:06 (asks for a log)]

# A client's dials fail every ten seconds, and then not for five minutes.
still-failing/paused:
  logs:
    anna: [07:00 tunneler-starts anna er1, 09:00..09:06/10s no-terminator wiki, 09:11 tunneler-runs]
  with: [dial-nobody-hosts unknown 09:00-09:06 (asks for a log)]

still-failing/retries-paused:
  logs:
    anna: [07:00 tunneler-starts anna er1, 09:00..09:20/10s api-fails -111(connection_refused), 09:27 tunneler-runs]
  with: [client-controller-unreachable unknown 09:00-09:20]

# Two routers are lost. One reconnects, and the other is deleted.
retired:
  logs:
    ctrl1:
      - 07:00 controller-starts ctrl1
      - 07:00 router-accepted er1
      - 07:00 router-accepted er2
      - 07:01..11:00 controller-runs
      - 09:00 router-disconnected er1
      - 09:00:02 router-disconnected er2
      - 09:20 router-accepted er1
      - 09:25 router-deleted er2
  with: [dial-router-disconnected over 09:00-09:25]
  without: [dial-router-disconnected unknown 09:00-09:00:02]

# One of two links is back. The other has not returned hours later.
state-lasts/second-link:
  logs:
    er1:
      - 07:00 router-starts er1
      - 09:00..09:20 link-fails er2 i/o_timeout
      - 09:00..09:20 link-fails er3 i/o_timeout
      - 09:22 link-back er2
      - 13:00 router-runs
  with: [link-dial-fails ongoing 09:00-]

# A router stops dialing a controller, and keeps its others. That controller may have been removed.
state-lasts/no-longer-tried:
  logs:
    er1:
      - 07:00 router-starts er1
      - 09:00 control-lost ctrl3
      - 09:00:05..09:20/15s control-fails ctrl3 connect:_connection_refused
      - 09:21..13:00/10m router-runs
  with: [router-cannot-reach-controller unknown 09:00:05-09:19:50]

# Dials to two backends fail. Only one is dialed again, and it works.
works-again/one-is-dialed:
  logs:
    db1:
      - 07:00 tunneler-starts db1 er1
      - 09:00..09:20/30s backend-fails wiki connection_refused
      - 09:00..09:20/30s backend-fails git connection_refused
      - 09:21..13:00/5m dial-arrives wiki
  with: [host-server-unreachable over 09:00-09:20]

# The new terminator is gone after two minutes, and nobody dials.
state-lasts/terminator-does-not-stay:
  logs:
    ctrl1:
      - 07:00 controller-starts ctrl1
      - 09:00..09:20/20s circuit-fails wiki
      - 09:21 terminator-added wiki
      - 09:23 terminator-removed wiki
      - 09:30..13:00/10m controller-runs
  with: [dial-nobody-hosts ongoing 09:00- (asks for a log)]

# The log begins with the last two failures of an outage, and goes on for nine minutes.
retries-stopped/logs-begin-with-it:
  logs:
    app: [09:00:00 refresh-fails, 09:00:10 refresh-fails, 09:01..09:09:30/30s tunnel-works wiki]
  with: []
