# A fixture for each row of internal/model/dial/origin.go. See README.md.

# The hosting tunneler shuts down.
host-stopped:
  logs:
    anna:
      - 07:00 tunneler-starts anna er1
      - 07:00 intercepts wiki
      - 07:00 service-added wiki
      - 09:01..09:20/2m no-terminator wiki
    db1: [07:00 tunneler-starts db1 er2, 07:00 hosts wiki, 07:00 service-added wiki, 09:00 tunneler-stops]
  with: [dial-host-stopped ongoing 09:00-]
  without: [dial-nobody-hosts ongoing 09:01-]

# The hosting tunneler loses its API session.
host-logged-out:
  logs:
    anna:
      - 07:00 tunneler-starts anna er1
      - 07:00 intercepts wiki
      - 07:00 service-added wiki
      - 09:01..09:20/2m no-terminator wiki
    db1: [07:00 tunneler-starts db1 er2, 07:00 hosts wiki, 07:00 service-added wiki, 09:00 login-fails]
  with: [dial-host-not-logged-in ongoing 09:00-]
  without: [dial-nobody-hosts ongoing 09:01-]

# The only terminating router disconnects.
terminating-routers-offline:
  logs:
    anna:
      - 07:00 tunneler-starts anna er1
      - 07:00 intercepts wiki
      - 07:00 service-added wiki
      - 09:01..09:20/2m no-terminator wiki
    ctrl1:
      - 07:00 controller-starts ctrl1
      - 07:00 router-accepted er2
      - 07:00 terminator-created er2 wiki
      - 09:00 router-disconnected er2
      - 09:20 controller-runs
  with: [dial-egress-offline ongoing 09:00- (asks for a log)]
  without: [dial-router-disconnected ongoing 09:00-, '> dial-nobody-hosts ongoing 09:01- (asks for a log)']

# The hosting tunneler loses its only edge router.
host-lost-routers:
  logs:
    anna:
      - 07:00 tunneler-starts anna er1
      - 07:00 intercepts wiki
      - 07:00 service-added wiki
      - 09:01..09:20/2m no-terminator wiki
    db1: [07:00 tunneler-starts db1 er2, 07:00 hosts wiki, 07:00 service-added wiki, 09:00 edge-lost er2]
  with: [dial-host-lost-router ongoing 09:00- (asks for a log)]
  without: [dial-nobody-hosts ongoing 09:01-]

# The hosting tunneler may no longer bind the service.
bind-rejected:
  logs:
    anna:
      - 07:00 tunneler-starts anna er1
      - 07:00 intercepts wiki
      - 07:00 service-added wiki
      - 09:01..09:20/2m no-terminator wiki
    db1: [07:00 tunneler-starts db1 er2, 07:00 hosts wiki, 07:00 service-added wiki, 09:00 bind-rejected wiki]
  with: [dial-host-barred ongoing 09:00-]
  without: [host-cannot-offer-service ongoing 09:00-, '> dial-nobody-hosts ongoing 09:01-']

# The service is removed from the hosting tunneler.
host-lost-access:
  logs:
    anna:
      - 07:00 tunneler-starts anna er1
      - 07:00 intercepts wiki
      - 07:00 service-added wiki
      - 09:01..09:20/2m no-terminator wiki
    db1: [07:00 tunneler-starts db1 er2, 07:00 hosts wiki, 07:00 service-added wiki, 09:00 service-removed wiki]
  with: [dial-host-barred ongoing 09:00-]
  without: [dial-nobody-hosts ongoing 09:01-]

# The log of the other tunneler has only failed logins.
likely-host-logged-out:
  logs:
    anna:
      - 07:00 tunneler-starts anna er1
      - 07:00 intercepts wiki
      - 07:00 service-added wiki
      - 09:01..09:20/2m no-terminator wiki
    db1: [09:00..09:20 login-fails]
  with: [dial-host-not-logged-in ongoing 09:00-]
  without: [dial-nobody-hosts ongoing 09:01- (asks for a log)]

# The tunneler that hosts crm intercepts wiki.
host-intercepts-instead:
  logs:
    anna:
      - 07:00 tunneler-starts anna er1
      - 07:00 intercepts wiki
      - 07:00 service-added wiki
      - 09:01..09:20/2m no-terminator wiki
    db1: [07:00 tunneler-starts db1 er2, 07:00 hosts crm, 07:00 intercepts wiki, 07:00 service-added wiki]
  with: [dial-host-lacks-policy ongoing 07:00-]
  without: [dial-nobody-hosts ongoing 09:01- (asks for a log)]

# The tunneler that hosts crm receives wiki, and does nothing with it.
host-lacks-config:
  logs:
    anna:
      - 07:00 tunneler-starts anna er1
      - 07:00 intercepts wiki
      - 07:00 service-added wiki
      - 09:01..09:20/2m no-terminator wiki
    db1: [07:00 tunneler-starts db1 er2, 07:00 hosts crm, 07:00 service-added wiki]
  with: [dial-host-config-missing ongoing 07:00-]
  without: [dial-nobody-hosts ongoing 09:01-]

# Only the client's log is provided.
host-log-missing:
  logs:
    anna:
      - 07:00 tunneler-starts anna er1
      - 07:00 intercepts wiki
      - 07:00 service-added wiki
      - 09:01..09:20/2m no-terminator wiki
  with: [dial-nobody-hosts ongoing 09:01- (asks for a log)]
  without: [dial-nobody-hosts ongoing 09:01-]

# The client loses its API session, and its dials find no edge router.
client-logged-out:
  logs:
    anna:
      - 07:00 tunneler-starts anna er1
      - 07:00 intercepts wiki
      - 07:00 service-added wiki
      - 09:00 login-fails
      - 09:01..09:20/2m no-edge-router wiki
  with: [dial-not-logged-in ongoing 09:00-]
  without: [dial-no-router ongoing 09:01-]

# The router loses its controller, and its circuit requests time out.
router-without-controller:
  logs:
    er1:
      - 07:00 router-starts er1
      - 07:00 control-back ctrl1
      - 09:00 control-lost ctrl1
      - 09:00:10..09:20/2m control-fails ctrl1 connect:_connection_refused
      - 09:01..09:20/2m router-dial-fails timeout_waiting_for_message_reply
    laptop:
      - 07:00 tunneler-starts anna er1
      - 07:00 intercepts wiki
      - 07:00 service-added wiki
      - 09:01..09:20/2m dial-fails wiki timeout_waiting_for_message_reply
  with: [dial-router-without-controller ongoing 09:00-, '> router-cannot-reach-controller ongoing 09:00:10-']
  without: [dial-router-without-controller ongoing 09:01-, router-cannot-reach-controller ongoing 09:00:10-]

# The client's router shuts down, and its dials get no answer.
client-router-offline:
  logs:
    anna:
      - 07:00 tunneler-starts anna er1
      - 07:00 intercepts wiki
      - 07:00 service-added wiki
      - 09:01..09:20/2m dial-unanswered wiki
    er1: [07:00 router-starts er1, 09:00 router-stops]
  with: [dial-no-router ongoing 09:00-]
  without: [client-dial-no-answer ongoing 09:01-]

intercepts-overlap:
  logs:
    anna:
      - 07:00 tunneler-starts anna er1
      - 07:00 intercepts-at wiki wiki.test
      - 07:00 intercepts wiki
      - 09:00 intercepts-at staging wiki.test
      - 09:00 intercepts staging
      - 09:01..09:20/2m no-terminator staging
    web1: [07:00 tunneler-starts web1 er1, 07:00 hosts wiki, 09:20 tunneler-runs]
  with: [dial-intercepts-overlap ongoing 09:00-]
  without: [dial-nobody-hosts ongoing 09:01- (asks for a log)]

# The host's router is restarted 20 minutes into the outage, which changes neither the cause nor the status.
host-lost-access/futile-restart:
  logs:
    anna: [07:00 tunneler-starts anna er1, 09:01..09:19/2m no-terminator wiki, 09:20:02 no-terminator wiki]
    ctrl1:
      - 07:00 controller-starts ctrl1
      - 07:00 router-accepted er2
      - 07:00 terminator-created er2 wiki
      - 09:20 router-disconnected er2
      - 09:20:04 router-accepted er2
    db1: [07:00 tunneler-starts db1 er2, 07:00 hosts wiki, 07:00 service-added wiki, 09:00 service-removed wiki]
  with: [dial-host-barred ongoing 09:00-]
  without: [dial-nobody-hosts ongoing 09:01-]
