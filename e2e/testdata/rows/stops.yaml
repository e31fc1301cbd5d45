# Fixtures of the table harmlessStops, in internal/pipeline/decide/link/stops.go. See README.md.

# A router is shut down, and deleted eight minutes later. The logs show no dials.
router-retired:
  logs:
    ctrl1: [07:00 controller-starts ctrl1, 07:01 router-accepted er2, 09:00 router-disconnected er2, 09:08 router-deleted er2,
      12:00 controller-runs]
    er2: [07:01 router-starts er2, 09:00 router-stops]
  with: []
  without: [dial-router-disconnected unknown 09:00-09:00]

# A router is shut down for good, and dials keep working.
stop-without-victim:
  logs:
    ctrl1: [07:00 controller-starts ctrl1, 07:01 router-accepted er2, 09:00 router-disconnected er2, 12:00 controller-runs]
    er2: [07:01 router-starts er2, 09:00 router-stops]
    anna: [08:00..12:00/5m tunnel-works wiki]
  with: []
  without: [dial-router-disconnected unknown 09:00-09:00]

# A client loses access to a service, whose only router is then shut down and deleted.
service-retired:
  logs:
    ctrl1: [07:00 controller-starts ctrl1, 07:01 router-accepted er2, 07:02 terminator-created er2 wiki,
      09:00 router-disconnected er2, 09:08 router-deleted er2, 12:00 controller-runs]
    er2: [07:01 router-starts er2, 09:00 router-stops]
    anna: [07:00 tunneler-starts anna er1, 07:03 intercepts wiki, 08:55 service-unavailable wiki, 12:00 tunneler-runs]
  with: []
  without: [service-withdrawn unknown 08:55-08:55]
