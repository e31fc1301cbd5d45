# A fixture for each row of internal/model/health/alarms.go and internal/model/dial/alarms.go. See README.md.

# A backend refuses the only three dials of a day, which are hours apart.
never-succeeds:
  logs:
    host:
      - 07:00 tunneler-starts db1 er1
      - 07:00 hosts wiki
      - 08:00 dial-arrives wiki
      - 09:00 backend-fails wiki connection_refused
      - 12:00 backend-fails wiki connection_refused
      - 15:30 backend-fails wiki connection_refused
      - 16:30 dial-arrives wiki
      - 18:00 tunneler-runs
  with: [host-server-unreachable over 09:00-15:30]
  without: []

# A dial fails every ten minutes.
keeps-returning:
  logs:
    anna: [07:00 tunneler-starts anna er1, 09:00..09:30/10m no-terminator wiki, 12:00 tunneler-runs]
  with: [client-dial-no-terminators unknown 09:00-09:30]
  without: []

# The rule calls ten of these lines harmless. There are twelve, within two minutes.
above-harmless-rate:
  logs:
    ctrl1: [07:00 controller-starts ctrl1, 09:00..09:01:50/10s links-ignored er1, 12:00 controller-runs]
  with: [defect-ziti-4196 over 09:00-09:01:50]
  without: []

# Dials fail for six minutes.
lasts-too-long:
  logs:
    anna: [07:00 tunneler-starts anna er1, 09:00..09:06/90s no-terminator wiki, 12:00 tunneler-runs]
  with: [client-dial-no-terminators unknown 09:00-09:06]
  without: []

# Dials fail for nine minutes, but for only three on each client.
dials-keep-failing:
  logs:
    anna: [07:00 tunnel-works wiki, 09:00..09:03/30s tunnel-fails wiki, 12:00 tunnel-works wiki]
    ben: [07:00 tunnel-works wiki, 09:03..09:06/30s tunnel-fails wiki, 12:00 tunnel-works wiki]
    carl: [07:00 tunnel-works wiki, 09:06..09:09/30s tunnel-fails wiki, 12:00 tunnel-works wiki]
  with: [dial-service-no-terminators over 09:00-09:09]
  without: []

# The log ends two minutes into the failures.
logs-end-failing:
  logs:
    er1:
      - 07:00 router-starts er1
      - 07:01..08:59 router-runs
      - 09:00..09:02/20s control-fails ctrl1 connect:_connection_refused
  with: [router-cannot-reach-controller ongoing 09:00-]
  without: []

# A client that logs its successful dials fails three times in half an hour.
client-never-succeeds:
  logs:
    anna:
      - 07:00..08:20 tunnel-works wiki
      - 09:00 tunnel-fails wiki
      - 09:12 tunnel-fails wiki
      - 09:30 tunnel-fails wiki
      - 12:00..13:00/1h tunnel-works wiki
  with: [dial-service-no-terminators over 09:00-09:30]
  without: []

# A job fails at 02:00 on five nights.
fails-on-schedule:
  logs:
    job: [07:00 tunnel-works wiki, 74:00..170:00/24h tunnel-fails backup, 175:00 tunnel-works wiki]
  with: [dial-service-no-terminators ongoing 02:00-]
  without: []

# After six quiet days, a router fails to reach its controller once every hour.
rate-rises:
  logs:
    er1:
      - 07:00 router-starts er1
      - 150:00..174:00/1h control-fails ctrl1 connect:_connection_refused
      - 175:00 router-runs
  with: [router-cannot-reach-controller ongoing 06:00-]
  without: []

# A tunneler fails to reach ten backends, one each minute.
many-peers-fail:
  logs:
    db1:
      - 07:00 tunneler-starts db1 er1
      - 09:00 backend-fails app0 connection_refused
      - 09:01 backend-fails app1 connection_refused
      - 09:02 backend-fails app2 connection_refused
      - 09:03 backend-fails app3 connection_refused
      - 09:04 backend-fails app4 connection_refused
      - 09:05 backend-fails app5 connection_refused
      - 09:06 backend-fails app6 connection_refused
      - 09:07 backend-fails app7 connection_refused
      - 09:08 backend-fails app8 connection_refused
      - 09:09 backend-fails app9 connection_refused
      - 12:00 tunneler-runs
  with: [host-server-unreachable unknown 09:00-09:09]
  without: []

# Circuit events report three failures within 20 seconds.
circuits-keep-failing:
  logs:
    events: [09:00..09:00:20/10s circuit-event wiki]
  with: [dial-nobody-hosts ongoing 09:00- (asks for a log)]
  without: []

# A client's dials fail three times in six minutes.
service-stays-down:
  logs:
    anna: [07:00 tunneler-starts anna er1, 09:00..09:06/3m no-terminator wiki, 09:10 tunneler-runs]
  with: [dial-nobody-hosts ongoing 09:00- (asks for a log)]
  without: [client-dial-no-terminators ongoing 09:00-]

# A rarely dialed service has no terminator on three occasions, and the controller creates none.
no-terminator-since:
  logs:
    ctrl1: [07:00 controller-starts ctrl1, 09:00..15:00/3h circuit-fails wiki, 23:00 controller-runs]
  with: [dial-nobody-hosts ongoing 09:00- (asks for a log)]
  without: []

# Its only terminator is removed, and one dial fails.
no-terminator-since/removed:
  logs:
    ctrl1:
      - 07:00 controller-starts ctrl1
      - 07:01 terminator-added wiki
      - 09:00 terminator-removed wiki
      - 09:30 circuit-fails wiki
      - 12:00 controller-runs
  with: [dial-nobody-hosts ongoing 09:30- (asks for a log)]
  without: []

dials-hang-at-host:
  logs:
    anna: [07:00 tunneler-starts anna er1, 09:00:40..09:02/10s dial-abandoned-from 4001]
    gw1: [07:00 tunneler-starts gw1 er1, 07:00:01 hosts wiki, 09:00..09:02/10s dial-arrives-from wiki 4001]
  with: [dial-server-silent unknown 09:00:40-09:02]
  without: [client-dial-unanswered unknown 09:00:40-09:02]

# A wait of less than an hour is routine, unless the host's service fails meanwhile.
hosted-service-fails:
  logs:
    gw1: [07:00 tunneler-starts gw1 er1, 07:00:01 hosts wiki, 09:00..09:30/10m mfa-awaited gw1, 09:40 file-connected gw1, 12:00 tunneler-runs]
    anna: [07:00 tunnel-works wiki, 09:01..09:39 tunnel-fails wiki, 09:41 tunnel-works wiki, 12:00 tunnel-works wiki]
  with: [client-mfa-code-needed over 09:00-09:40, '> dial-service-no-terminators over 09:01-09:39']
  without: [dial-service-no-terminators over 09:01-09:39]

# A router exits every 30 seconds while it cannot reach its controller.
effect-is-reported:
  logs:
    er1:
      - 09:00..09:04/30s router-starts-alone er1 7
      - 09:00:01..09:03:56/5s unit-logs er1 error unable_to_connect_controller error_connecting_ctrl_(i/o_timeout)
      - 09:00:29..09:03:59/30s router-finds-no-controller er1
      - 09:04:01..12:00/30m unit-logs er1 info successfully_connected_to_controller none
  with:
    - router-cannot-reach-controller over 09:00:01-09:04:01
    - "> router-side-no-controller-at-start over 09:00:29-09:04"
    - "> service-ended-with-error over 09:00:29-09:04"
  without:
    - router-side-no-controller-at-start over 09:00:29-09:04
    - "> service-ended-with-error over 09:00:29-09:04"

# A router's subscriptions time out while its control channel is down.
effect-is-reported/requests:
  logs:
    er1:
      - 07:00 router-starts er1
      - 09:00 control-lost ctrl1
      - 09:00:01..09:07:01/5s control-fails ctrl1 i/o_timeout
      - 09:00:05..09:07/30s subscription-fails ctrl1
      - 09:07:05 control-back ctrl1
      - 09:10..12:00/5m router-runs
  with: [router-cannot-reach-controller over 09:00:01-09:07:05, '> policy-copy-behind over 09:00:05-09:06:35']
  without: [policy-copy-behind over 09:00:05-09:07:05]
