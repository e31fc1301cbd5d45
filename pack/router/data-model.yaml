version: 1

signatures:
  - id: policy-copy-behind
    was: [router-model-unsent]
    title: The router missed a change of the policies
    category: routers
    severity: warning
    program: router
    attempt: keep a router's copy of the policies
    texts:
      - gap detected in data model events, triggering resubscribe # router/state/dataStateChangeSetEvent.go, from 2.0.0-pre1
      - could not queue processing data state change set message, resyncing full router data model # router/state/dataStateChangeSetEvent.go, from 1.8.0-pre3
      - could not queue processing data state change set message # router/state/dataStateChangeSetEvent.go, from 1.3.0, until 1.8.0-pre2
      - could not queue processing of full router data model state, requesting re-sync # router/state/dataState.go, from 2.0.0-pre1
      - could not queue processing of full router data model state # router/state/dataState.go, from 1.3.0, until 1.8.0-pre5
      - could not unmarshal data state event message # router/state/dataState.go, from 2.0.0-pre1
      - could not unmarshal data state change set message # router/state/dataStateChangeSetEvent.go, from 1.3.0
      - error to subscribing to router data model changes # router/state/manager.go, from 1.3.0
    capture: [ctrlId, subscribedCtrlId, subscriptionId, index, error]
    normal: >-
      Single lines. The two texts that end in `message` and `state` (up to 1.8) come only while the router stops, and mean
      nothing.
    harmless:
      - {times: 5, in: 1h}
      - {lasts: 2m}
    meaning: >-
      The router missed a change of services, identities or policies. Until it has caught up, clients on this router may
      not have a new service yet, or keep one that they should no longer have.
    causes:
      - cause: so many changes at once that the router's queue was full
        check: '`queue`; a script or bulk change at that time'
      - cause: a change was lost around a reconnect
        check: '`gap detected`'
      - cause: the connection to the controller broke while the router asked for changes
        check: '`error to subscribing`; `unable to connect controller`'
      - cause: router and controller of very different releases
        check: '`could not unmarshal`; ziti fabric list routers (column Version)'
    steps:
      - do: See whether the router has caught up. That takes half a minute at most.
        command: ziti fabric validate router-data-model 'name="{.router}"'
        machine: any machine where you are logged in
      - do: If a difference stays, give the router a new copy.
        command: ziti fabric validate router-data-model 'name="{.router}"' --fix
        machine: any machine where you are logged in
        versions: '>=1.3'
    beside: '`gap detected`: the numbers are in `error`.'

  - id: policy-copy-file-unreadable
    title: The router cannot read its saved copy of the policies
    category: routers
    severity: warning
    program: router
    attempt: keep a router's copy of the policies
    texts:
      - could not load router model from file [%s] # router/state/manager.go, from 0.32.0-alpha-1
    capture: [error]
    normal: If `finished processing full router data model state` follows.
    harmless:
      - {works: 10m}
    meaning: >-
      The router could not read its saved copy of the policies and starts with an empty one. As soon as a controller
      answers, it gets the whole copy again. Until then no client can use this router.
    causes:
      - cause: the file is cut, for example after a crash or a full disk
        check: '`unexpected EOF`, `gzip: invalid header`; ls -l on the path'
      - cause: the service's user may not read it
        check: '`permission denied`'
    steps:
      - do: 'See whether the router is connected to a controller: then it gets a new copy by itself.'
        command: ziti fabric inspect connected-routers
        machine: any machine where you are logged in
      - do: For `permission denied`, give the file back to the service's user.
        command: sudo chown -R --reference=/var/lib/ziti-router/ /var/lib/ziti-router/
        machine: the router's host

  - id: client-token-refused-by-router
    title: The router refuses the login of a client
    category: routers
    severity: error
    program: router
    attempt: connect to an edge router
    texts:
      - failed to create api session from JWT # router/state/manager.go, from 1.2.0
      - JWT validation failed # router/state/manager.go, from 0.34.0, until 1.6.20
      - 'provided an api session token with invalid audience ''%s'' of type [%s], expected: %s or %s' # router/state/manager.go, from 1.7.0
      - provided an api session token with invalid type '%s' # router/state/manager.go, from 1.7.0
      - public key not found # router/state/manager.go, from 0.32.0-alpha-1
    capture: [error]
    normal: Single bursts, for clients that come back after a pause.
    harmless:
      - {when: {error: token is expired}}
      - {lasts: 5m}
    meaning: >-
      A client showed a login token that this router does not accept, and is refused. The router looks again for 5
      seconds, so one attempt writes the line a dozen times or more.
    causes:
      - cause: the token has expired, for example after the device slept
        check: '`token is expired`'
      - cause: >-
          `public key not found`: the router does not know the key of the controller that made the token, because its copy of
          the policies is behind or that controller is new
        check: only tokens of one controller; ziti fabric validate router-data-model 'name="ROUTER"'
      - cause: the clocks of router and controller differ
        check: '`used before issued` or `not valid yet`; timedatectl on both'
    steps:
      - do: Check the clock of the router and of the controllers.
        command: timedatectl
        machine: the router's host and the controllers' hosts
      - do: If the clocks agree, see whether the router is missing a key of a controller.
        command: ziti fabric validate router-data-model 'name="{.router}"'
        machine: any machine where you are logged in
      - do: If a difference stays, give the router a new copy.
        command: ziti fabric validate router-data-model 'name="{.router}"' --fix
        machine: any machine where you are logged in
        versions: '>=1.3'
      - do: If only one client is refused again and again, restart that client. Otherwise it gets a new login by itself.
        machine: the client's machine
        danger: The client's own connections end.
    beside: Then `failure accepting edge channel` with `no api session found for token`.

  - id: router-login-list-not-synchronized
    title: The router did not get the whole list of logins
    category: routers
    severity: warning
    program: router
    attempt: connect to an edge router
    texts:
      - failed to synchronize api sessions # router/state/apiSessionAdded.go
      - failed to send request client re-sync message # router/state/apiSessionAdded.go
      - all failed to have all update sequences # router/state/apiSessionAdded.go
      - using legacy sync logic some connections may be dropped # router/state/apiSessionAdded.go
      - syncStrategy is not specified, old controller? # router/state/apiSessionAdded.go
      - syncStrategy [%s] is not supported # router/state/apiSessionAdded.go
      - 'sync headers not present (old controller) or only partial present(error), treating as legacy: %s' # router/state/apiSessionAdded.go
    capture: [error, strategy]
    normal: Once after a reconnect, if `finished synchronizing api sessions` follows.
    harmless:
      - {then: [router-got-logins], within: 10m}
      - {lasts: 5m}
    meaning: >-
      After connecting, a controller sends the router the list of logins (those of the old kind, without their own token).
      It did not arrive completely within 20 seconds, or in a form that the router does not know. This router may refuse
      clients with such a login until the list has come.
    causes:
      - cause: slow network or overloaded controller, with very many logins
        check: '`timeout` in `error`'
      - cause: the controller is much older or newer than the router
        check: '`syncStrategy`, `sync headers`; ziti fabric list routers (column Version)'
    steps:
      - do: 'Wait for `finished synchronizing api sessions`: the router asks for the list again by itself.'
        command: journalctl -u ziti-router | grep 'synchronizing api sessions' | tail -3
        machine: the router's host
      - do: If it does not come, look at the load of the controller and at the network to it.
        command: uptime
        machine: the controller's host

  - id: router-crashed-on-message
    title: The router crashed on a message from a controller
    category: routers
    severity: critical
    program: router
    attempt: run a router
    texts:
      - could not convert message as api session added # router/state/apiSessionAdded.go
      - syncState is empty, cannot continue # router/state/apiSessionAdded.go
      - syncState id is empty, cannot continue # router/state/apiSessionAdded.go
      - 'could not parse sync state [%s], error: %s' # router/state/apiSessionAdded.go
      - could not convert message as session removed # router/state/apiSessionRemoved.go
      - could not convert message as network session updated # router/state/apiSessionUpdated.go
      - could not convert message as network session removed # router/state/sessionRemoved.go
      - could not create heartbeat runner # router/state/manager.go
      - could not add heartbeat operation to runner # router/state/manager.go
      - could not start heartbeat runner # router/state/manager.go
    capture: [error, strategy, msgContentType]
    meaning: >-
      The router got a message from a controller that it cannot read, or could not start an internal part, and ends with a
      panic. All connections over it break; the service manager starts it again.
    causes:
      - cause: the releases of controller and router do not fit together
        check: ziti fabric list routers (column Version)
      - cause: a defect of the product
        check: it repeats with matching releases
    steps:
      - do: See whether the releases of controllers and routers fit together (column Version).
        command: ziti fabric list routers
        machine: any machine where you are logged in
      - do: Upgrade them to the same release line, the controllers first.
        machine: all controllers and routers
        danger: Each restart ends the connections over that router. First copy the controllers' data.
      - do: If it goes on with the same releases, report it with the text of the panic.
    beside: Then `starting ziti router`, once the service manager has started it again.

  - id: client-ca-unreadable-for-router
    title: The router cannot read the CA of some clients
    category: routers
    severity: error
    program: router
    attempt: load certificates
    texts:
      - could not parse x509 certificate data # router/state/manager.go, from 0.32.0-alpha-1
      - could not parse x509 certificate data for TLS client verification # router/state/cert_validating_identity.go, from 2.0.0-pre12
    capture: [kid, error]
    meaning: >-
      A CA certificate that the controllers trust for clients cannot be read by this router and is left out. Clients with
      certificates of that CA are refused here. The line comes with every connection attempt of any client.
    causes:
      - cause: >-
          the certificate has a form that this release's Go does not take, for example a negative serial number (from Go 1.23
          on)
        check: '`error`; ziti edge list cas'
    steps:
      - do: Find the CA whose `fingerprint` is in `kid`.
        command: ziti edge list cas -j
        machine: any machine where you are logged in
      - do: >-
          If there is none, the line means a certificate of the controllers themselves: issue that one again, with the same CA
          and names.
        machine: the controller's host
      - do: >-
          If there is one, have its certificate issued again in a valid form, with the same name and key. Then the
          certificates of its clients stay valid.
        machine: where that CA is kept
      - do: Add it as a further CA with the same settings.
        command: ziti edge create ca {.newname|a new name} {.cafile}
        machine: any machine where you are logged in
        danger: 'Keep the old one until its clients work: without it they are locked out.'
      - do: Verify the new one.
        command: ziti edge verify ca {.newname|a new name} --cacert {.cafile} --cakey {.cakey}
        machine: any machine where you are logged in
    beside: Clients see a refused connection; `client certificate not issued by a trusted CA`.

  - id: router-ca-of-controller-unknown
    title: A client's certificate could not be checked
    category: routers
    severity: warning
    program: router
    attempt: connect to an edge router
    texts:
      - no ctrl channel available to determine controller root CA # router/state/cert_origin.go, from 2.0.0-pre12
      - ctrl channel has no certificates # router/state/cert_origin.go, from 2.0.0-pre12
    normal: For seconds after a start or while a controller restarts.
    harmless:
      - {start: 1m}
      - {lasts: 5m}
    meaning: >-
      A client connected while the router had no connection to any controller, and its certificate could not be compared
      with the network's own CA. The client may be refused with `invalid client certificate for api session`.
    causes:
      - cause: the router is cut off from its controllers
        check: '`unable to connect controller`'
    steps:
      - do: Repair the router's connection to a controller. The client tries again by itself.
        command: journalctl -u ziti-router | grep 'unable to connect controller' | tail -3
        machine: the router's host

  - id: posture-check-crashed-at-router
    title: The router could not check the state of a device
    category: routers
    severity: error
    program: router
    attempt: check the state of a device
    texts:
      - "posture check evaluation panicked, treating as failed: %s\n%s" # router/posture/errors.go, from 1.6.20
      - {text: 'invalid semantic, expected %s or %s got [%s]', file: router/posture/process.go, level: panic} # from 0.32.0-alpha-1
    capture: [postureCheckId, postureCheckName]
    meaning: >-
      The router could not evaluate a posture check. 1.6.20, and 2.0.3 and later, count the check as failed: nobody gets a
      service over this router if only policies with this check grant it. All other releases end with a panic instead, and all
      connections over the router break.
    causes:
      - cause: '`invalid semantic`: the check for several processes has neither AllOf nor AnyOf'
        check: ziti edge list posture-checks 'id="ID"' -j
      - cause: a defect of the product that shows with certain answers of a client
        check: the trace in the text
    steps:
      - do: See which check it is and whether it is complete.
        command: ziti edge list posture-checks 'id="{postureCheckId}"' -j
        machine: any machine where you are logged in
      - do: For `invalid semantic`, create the check again, and put the new one into the policy instead of the old one.
        command: ziti edge create posture-check process-multi {.name} AllOf {.os} {.paths}
        machine: any machine where you are logged in
        danger: >-
          Add the new check before you remove the old one: a policy without its check opens the service to devices that it
          should keep out.
      - do: For any other text, upgrade the routers; if they are new, report it with the trace.
        command: ziti version
        machine: the router's host
        danger: >-
          An upgrade restarts the router, and all connections over it end. Do not remove the check from the policy only to
          silence the line.
    beside: The client's dial fails with a posture check error.

  - id: mfa-answer-not-counted-by-router
    title: The router did not count a second factor
    category: routers
    severity: warning
    program: router
    attempt: check the state of a device
    texts:
      - received empty totp token for posture response # router/posture/checks.go, from 1.7.0
      - error parsing totp token # router/posture/checks.go, from 1.7.0
      - received totp token with no issued at time # router/posture/checks.go, from 1.7.0
      - received totp token for api session %s, but instance is for %s # router/posture/checks.go, from 1.7.0
      - 'received unknown posture response type: no fields updated, type: %s' # router/posture/checks.go, from 1.7.0
    capture: [error]
    normal: Single lines, if the user gets to the service.
    harmless:
      - {lasts: 5m}
    meaning: >-
      A client told the router that its user has entered the MFA code, or answered another posture check, and the router
      could not use the answer. This client cannot use services that need it over this router.
    causes:
      - cause: the proof has expired or was made for an earlier login
        check: '`token is expired`, or two different session ids in the text'
      - cause: the router does not yet know the key of the controller that made the proof
        check: '`public key not found`'
      - cause: the client is newer than the router and reports something unknown to it
        check: '`unknown posture response type`'
    steps:
      - do: Let the user enter the code again.
        machine: the user's device
      - do: If many users are affected, look at the router's connections to its controllers.
        command: ziti fabric inspect router-controllers
        machine: any machine where you are logged in

  - id: token-key-unreadable
    title: A key for checking logins cannot be read
    category: routers
    severity: error
    program: router
    attempt: keep a router's copy of the policies
    texts:
      - error parsing x509 certificate DER # common/router_data_model.go, from 0.34.2
      - error parsing PKIX public key DER # common/router_data_model.go, from 0.34.2
      - unknown public key format # common/router_data_model.go, from 0.34.2
    capture: [kid, format, error]
    meaning: >-
      A key with which a controller signs the tokens of clients cannot be read, and is not used. The router that writes
      the line refuses tokens of this controller, so clients that logged in there cannot work.
    causes:
      - cause: >-
          the certificate has a form that this release's Go does not take, for example a negative serial number (from Go 1.23
          on)
        check: the `error` field
    steps:
      - do: Find the controller whose server certificate has the fingerprint in `kid`.
        command: sudo openssl x509 -noout -fingerprint -sha1 -in {.server-cert|the server certificate}
        machine: each controller's host
      - do: Copy the old certificate file, and issue the certificate again with the same CA and the same names.
        command: ziti pki create server --pki-root {.dir|the directory} --ca-name {.ca|the CA} --key-file {.key} --server-file {.name} --dns {.names} --ip {.addresses} --allow-overwrite
        machine: the host where that CA is kept
        danger: >-
          With another CA, or without one of the old names, routers and clients refuse the controller. In a cluster add
          `--spiffe-id controller/NODE_ID`, or the controller does not start.
      - do: Install the new certificate, and restart that controller.
        command: sudo systemctl restart ziti-controller
        machine: the controller's host
        danger: Without another controller nobody can log in or connect again until it is back.
        takes: stop
        member: "{.another}"
    beside: A controller writes the same text about the keys of other members.

  - id: policy-copy-incomplete
    title: The router's copy of the policies has a gap
    category: routers
    severity: warning
    program: router
    attempt: keep a router's copy of the policies
    texts:
      - could not apply change set # common/router_data_model.go, from 1.3.0
      - 'gap detected: router index %s, event previousIndex %s, event index %s' # common/router_data_model.go, from 2.0.0
      - {text: service not found by id, file: common/router_data_model.go, level: error} # from 0.34.0
      - posture check referenced but not found by id # common/router_data_model.go, from 2.0.0
      - could not find service policy # common/router_data_model.go, from 1.1.8
      - could not find service # common/router_data_model.go
      - could not find posture check # common/router_data_model.go, from 1.1.8
      - could not find config # common/router_data_model.go
      - could not find config type # common/router_data_model.go, from 1.1.8
      - config not found when adding config references to identity # common/router_data_model.go, from 2.0.0
      - config not found when adding config references to service # common/router_data_model.go, from 2.0.0
      - service policy not present in router data model # common/router_data_model.go, from 2.0.0
      - service policy not found when updating model # common/router_data_model.go, from 2.0.0
      - posture check not found when updating model # common/router_data_model.go, from 2.0.0
      - identity not found when updating service policy # common/router_data_model.go, from 2.0.0
      - identity not found while checking for subscription initialization # common/router_data_model.go, from 2.0.0
    capture: [identityId, serviceId, policyId, servicePolicyId, postureCheckId, configId]
    normal: Single lines while services, policies or configs are deleted.
    harmless:
      - {times: 5, in: 1h}
      - {lasts: 2m}
    meaning: >-
      The router uses a copy of the policies to decide which services a client may use. The copy lacks an entry that
      another one refers to, or a change came out of order. Clients on this router may miss a service, or get it without
      its settings.
    causes:
      - cause: '`gap detected`: a change was lost on the way, and the router asks for the whole copy again'
        check: '`gap detected in data model events, triggering resubscribe` follows'
      - cause: entries were deleted at that moment
        check: 'the entry in the field no longer exists: ziti edge list services ''id="ID"'''
      - cause: the database of the controller refers to an entry that is gone
        check: ziti fabric db start-check-integrity, then ziti fabric db check-integrity-status
    steps:
      - do: Compare the router's copy with the controllers' data.
        command: ziti fabric validate router-data-model 'name="{.router}"'
        machine: any machine where you are logged in
      - do: If a difference stays, give the router a new copy.
        command: ziti fabric validate router-data-model 'name="{.router}"' --fix
        machine: any machine where you are logged in
        versions: '>=1.3'
    beside: The same text `could not apply change set` on a controller means that this change was not sent to its routers.

  - id: policy-copy-not-saved
    title: The router could not save its copy of the policies
    category: routers
    severity: warning
    program: router
    attempt: keep a router's copy of the policies
    texts:
      - could not marshal router data model, could not create file # common/router_data_model.go, from 0.34.0
      - could not marshal router data model, could not compress and write # common/router_data_model.go, from 0.34.0
      - could not marshal router data model # common/router_data_model.go, from 0.34.0
    capture: [error]
    meaning: >-
      The router could not save its copy of the policies to its file. Nothing changes now. If the router restarts while no
      controller can be reached, it starts with an old copy or none, and clients cannot work there.
    causes:
      - cause: the service user may not write in that directory, or the disk is full
        check: the path in `error`; ls -ld DIR; df -h DIR
    steps:
      - do: 'Make the directory that `error` names writable: check its rights and the disk. The next change is saved again.'
        command: df -h; ls -ld /var/lib/ziti-router
        machine: the router's host

  - id: router-restarts-for-data-model
    title: The router restarts because its controller works in another way
    category: routers
    severity: info
    program: router
    attempt: run a router
    texts:
      - 'controller has moved from legacy mode to router data model mode, restarting so the router can work with router data model' # router/env, 1.4 to 1.6
      - 'controller no longer supports the router data model, restarting so the router can work in legacy mode' # router/env, 1.4 to 1.6
    meaning: >-
      After an upgrade or downgrade of the controller the router gets policies in another form. It ends, so that the
      service manager starts it again with the right form. It happens once.
