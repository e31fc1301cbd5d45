# A fixture for each row of internal/model/health/bursts.go. See README.md.

# One more dial fails eight minutes after the outage.
burst-within-pace:
  logs:
    ctrl1:
      - 07:00 controller-starts ctrl1
      - 09:00..09:30 circuit-fails wiki
      - 09:38 circuit-fails wiki
      - 09:38:30 terminator-created er1 wiki
      - 13:00 controller-runs
  with: [dial-service-no-terminators over 09:00-09:38:30]
  without: [dial-service-no-terminators over 09:00-09:30]

# Single connections are rejected, three times after an outage.
burst-of-strangers:
  logs:
    er1: [07:00 router-starts er1, 09:00..09:30 session-rejected, 10:00..10:40/20m session-rejected, 10:45 router-runs]
  with: [client-login-unknown-to-router over 09:00-09:30]
  without: [client-login-unknown-to-router ongoing 09:00-]

# Dials to another service fail three times after the outage.
burst-recurs:
  logs:
    anna:
      - 07:00 tunneler-starts anna er1
      - 09:00..09:30 no-terminator wiki
      - 09:50..10:22/16m no-terminator crm
      - 13:00 tunneler-runs
  with: [client-dial-no-terminators unknown 09:00-10:22]
  without: [client-dial-no-terminators unknown 09:00-09:30]

# Eight dials to another service fail just before the logs end.
burst-ends-logs:
  logs:
    ctrl1:
      - 07:00 controller-starts ctrl1
      - 09:00..09:30 circuit-fails wiki
      - 09:30:30 terminator-created er1 wiki
      - 10:30..10:31:10/10s circuit-fails crm
      - 10:33 controller-runs
  with: [dial-service-no-terminators ongoing 10:30-]
  without: [dial-service-no-terminators over 09:00-09:30:30]

# A router fails to reach its controller 17 minutes before the steady retries begin.
burst-of-retries:
  logs:
    er1:
      - 07:00 router-starts er1
      - 08:43 control-fails ctrl1 connect:_connection_refused
      - 09:00..09:30 control-fails ctrl1 connect:_connection_refused
      - 13:00 router-runs
    er2: [07:00 router-starts er2, 09:00..09:30 control-fails ctrl1 connect:_connection_refused, 13:00 router-runs]
  with: [router-cannot-reach-controller over 08:43-09:30]
  without: [router-cannot-reach-controller over 09:00-09:30]

# Half an hour after the outage, the only client fails to dial another service.
burst-differs:
  logs:
    anna:
      - 07:00 tunneler-starts anna er1
      - 09:00..09:30 no-terminator wiki
      - 10:00 no-terminator crm
      - 13:00 tunneler-runs
  with: [client-dial-no-terminators unknown 09:00-09:30]
  without: [client-dial-no-terminators unknown 09:00-10:00]

# The same dial fails an hour after the outage, shortly before the logs end.
burst-may-go-on:
  logs:
    anna: [07:00 tunneler-starts anna er1, 09:00..09:30 no-terminator wiki, 10:35 tunneler-runs]
    ben: [07:00 tunneler-starts ben er1, 10:30 no-terminator wiki, 10:35 tunneler-runs]
  with: [dial-nobody-hosts ongoing 09:00- (asks for a log)]
  without: [client-dial-no-terminators unknown 09:00-09:30]

# The only client tries again after half an hour.
burst-after-pause:
  logs:
    anna:
      - 07:00 tunneler-starts anna er1
      - 09:00..09:30 no-terminator wiki
      - 10:00 no-terminator wiki
      - 13:00 tunneler-runs
  with: [client-dial-no-terminators unknown 09:00-10:00]
  without: [client-dial-no-terminators unknown 09:00-09:30]
