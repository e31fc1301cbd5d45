version: 1

signatures:
  - id: router-cannot-reach-controller
    was: [router-side-connect-failed]
    title: The router cannot connect to its controller
    category: routers
    severity: error
    program: router
    attempt: connect to a controller
    texts:
      - unable to connect controller # router/env/ctrls.go
      - error connecting ctrl (%s) # router/env/ctrls.go
      - 'reconnection attempt [#%s] failed (%s)' # channel/reconnecting_dialer.go
      - 'hello attempt [#%s] failed (%s)' # channel/reconnecting_dialer.go
    capture: [endpoint, ctrlId, detail, error, _context]
    normal: >-
      While a controller restarts. In a cluster it matters if it goes on: another controller keeps the router in use, but
      connections that the missing one sets up cannot use this router.
    harmless:
      - {works: 10m, lasts: 10m}
      - {lasts: 5m, same: [_context]} # one controller after the other is updated
    meaning: >-
      The router tried to connect to a controller and failed. It tries again by itself, with pauses that grow up to 5
      minutes. Without any controller, existing connections go on, but no new ones can be made over this router.
    causes:
      - cause: 'the controller is down, restarting, or not reachable: refused, timed out, no such host'
        check: the text in `error`; `endpoint` says where
      - cause: >-
          `EOF` or `connection reset by peer`: usually the controller closed the connection on purpose, without saying
          why: it does not know the router, has it disabled, or does not accept its certificate (expired, or not the
          enrolled one)
        check: >-
          the controller's log at the same second: `connection handler error`, `unknown/unenrolled router`, `router
          fingerprint mismatch`, `router disabled`
      - cause: '`x509:` in `error`: the router does not accept the controller''s certificate (this is not about the router''s own)'
        check: openssl s_client -connect HOST:PORT -showcerts </dev/null
      - cause: '`already connected on another channel` or `duplicate channel`: two attempts met; the connection is up'
        check: no further line for this endpoint
      - cause: >-
          `does not support JWT format legacy sessions`: a router of 2.x meets a controller of 1.x; controllers have to be
          upgraded first
        check: ziti version on both hosts
    steps:
      - do: See whether the controller's port answers.
        command: nc -vz {.host} {.port}
        machine: the router's host
      - do: If it answers, read the controller's reason, written in the same second.
        command: journalctl -u ziti-controller | grep -E 'connection handler error|fingerprint mismatch|router disabled|enrollment incomplete|unenrolled router' | tail
        machine: the controller's host
      - do: See which controllers the router is connected to.
        command: ziti agent inspect router-controllers
        machine: the router's host
        versions: '>=2.0'
      - do: >-
          Only if the controller refuses this router's certificate, because it has expired or is not the enrolled one, get
          a new token.
        command: ziti edge re-enroll edge-router {.router} -o {.file|a name for the token file}.jwt
        machine: any machine where you are logged in
        danger: >-
          The router's present certificate is no longer valid at once. An open connection goes on. Once it breaks, the
          router is locked out until it is enrolled with the new token, which is valid for 3 hours. Name, id and policies
          stay. It does not help if a connection is refused or times out.
      - do: Take the token to the router's host and enrol the router with it.
        command: sudo sh -c 'cd /var/lib/ziti-router && ziti router enroll config.yml --jwt /{.path|the directory of the token file}/{.file|the token file without .jwt}.jwt'
        machine: the router's host
        danger: >-
          It overwrites the router's certificate files. Run it in the directory where the service runs, here that of the
          Linux package. In another directory the new certificate may be written to a wrong place, and the token is used
          up.
      - do: Give new files to the service's user, and restart the router.
        command: sudo chown -R --reference=/var/lib/ziti-router/ /var/lib/ziti-router/ && sudo systemctl restart ziti-router
        machine: the router's host
        danger: All connections over this router end; clients connect again.
    beside: >-
      It is over with `successfully connected to controller`. For the present state: ziti agent inspect router-controllers
      (on the router's host, from 2.0), or ziti fabric inspect router-controllers (from 1.1.6).

  - id: router-controller-address-unusable
    title: The router was told an unusable controller address
    category: routers
    severity: error
    program: router
    attempt: connect to a controller
    texts:
      - controller has no endpoints, unable to connect # router/env/ctrls.go, from 2.0.0-pre4
      - unable to parse endpoint address, trying next # router/env/ctrls.go, from 2.0.0-pre4
      - unable to parse endpoint address, ignoring # router/env/ctrls.go, until 2.0.0-pre3
    capture: [ctrlId, endpoint, detail, error]
    meaning: >-
      The router got the address of a controller, and it is empty or cannot be read. So the router cannot connect to that
      controller, and connections that this controller sets up cannot use this router, even if others do.
    causes:
      - cause: a controller of the cluster is listed with an address that cannot be read
        check: ziti agent cluster list (on a controller's host, column Address)
      - cause: the saved list of controllers was edited by hand
        check: the endpoints file named in `loading controller endpoints from`
    steps:
      - do: See which address is wrong in the cluster's own list.
        command: ziti agent cluster list
        machine: the controller's host
      - do: If it is wrong there, correct the cluster's list. You cannot correct it on the router.
        machine: the controller's host
      - do: Make sure that `ctrl.endpoint` is in the router's configuration and is right.
        command: sudo grep -n -A4 '^ctrl' {.config|its configuration file}
        machine: the router's host
      - do: If only the router's saved list is wrong, move it aside and restart the router.
        command: sudo systemctl stop ziti-router; sudo mv --backup=numbered /var/lib/ziti-router/endpoints.yml /var/lib/ziti-router/endpoints.yml.old; sudo systemctl start ziti-router
        machine: the router's host
        danger: >-
          Do it only if `ctrl.endpoint` is in the configuration and is right: some configurations have none, and then the
          router knows no controller at all. All connections over this router end.

  - id: controller-stopped-answering
    title: A controller has stopped answering the router
    category: routers
    severity: warning
    program: router
    attempt: keep a connection to a controller
    texts:
      - no heartbeat response from controller in time, closing control channel # router/env/ctrl.go, from 2.1.0-pre2
      - error closing unresponsive control channel # router/env/ctrl.go, from 2.1.0-pre2
    capture: [address, timeSinceLastResponse, error]
    normal: Once, when a controller's machine goes down.
    harmless:
      - {works: 10m, lasts: 10m}
    meaning: >-
      A controller has not answered this router for 30 seconds (`ctrl.heartbeats.closeUnresponsiveTimeout`). The router
      closes the connection and connects again. Without another controller, no new connections can be made over this
      router until then.
    causes:
      - cause: the controller's machine or the network between is down or suspended
        check: the lines of `unable to connect controller` that follow
      - cause: the controller is overloaded or frozen
        check: many routers write it in the same second
      - cause: a firewall or NAT silently dropped the connection
        check: always after the same time
    steps:
      - do: See whether that controller runs.
        command: systemctl status ziti-controller
        machine: the controller's host
      - do: If it runs, see whether the router can reach it. The router reconnects by itself.
        command: nc -vz {.host} {.port}
        machine: the router's host
    beside: >-
      It is over with `successfully connected to controller`. Known defect: openziti/ziti#4247: before 2.1.0 the router
      does not close such a connection, and may keep it for some 15 minutes without this line

  - id: saved-controller-list-unusable
    was: [router-side-endpoints-file]
    title: The router cannot read its saved list of controllers
    category: routers
    severity: warning
    program: router
    attempt: keep the list of controllers
    texts:
      - unable to read endpoints file, falling back to initial endpoints from config # router/router.go, from 1.3.2
      - unable to unmarshall endpoints file, falling back to initial endpoints from config # router/router.go, from 1.3.2
      - no controller endpoints found in [%s], consider deleting file # router/router.go, until 1.3.1
      - failed to initialize directory for endpoints file # router/router.go, from 1.4.0
      - {text: failed to initialize data directory, file: router/router.go, level: error} # until 1.3.3
    capture: [dir, error]
    meaning: >-
      The router keeps the list of controllers in a file, normally endpoints.yml next to its configuration. It cannot read
      that file and uses the addresses in its configuration instead. If its directory cannot be created (`failed to
      initialize`), or the file exists but is empty (up to 1.3), the router ends.
    causes:
      - cause: the file is empty or cut, for example after a full disk
        check: the path in `loading controller endpoints from`
      - cause: the service's user may not read the file or make the directory
        check: ls -l on the path
    steps:
      - do: Make sure that `ctrl.endpoint` is in the router's configuration and is right.
        command: sudo grep -n -A4 '^ctrl' {.config|its configuration file}
        machine: the router's host
      - do: Give the directory and the file to the service's user.
        command: sudo chown -R --reference=/var/lib/ziti-router/ /var/lib/ziti-router/
        machine: the router's host
      - do: >-
          If the file is damaged, move it aside and restart the router. It writes a new one when a controller sends it the
          list.
        command: sudo systemctl stop ziti-router; sudo mv --backup=numbered /var/lib/ziti-router/endpoints.yml /var/lib/ziti-router/endpoints.yml.old; sudo systemctl start ziti-router
        machine: the router's host
        danger: >-
          Do it only if `ctrl.endpoint` is in the configuration and is right: some configurations have none, and then the
          router knows no controller at all. All connections over this router end.

  - id: controller-list-not-saved
    was: [router-side-endpoints-file]
    title: The router could not save its list of controllers
    category: routers
    severity: warning
    program: router
    attempt: keep the list of controllers
    texts:
      - unable to save updated controller details # router/router.go, from 2.0.0-pre4
      - unable to save updated endpoints file # router/router.go, from 1.4.0, until 2.0.0-pre3
      - unable to marshal updated controller endpoints to yaml # router/router.go, until 1.3.3
      - unable to write updated controller endpoints to file # router/router.go, until 1.3.3
    capture: [error]
    meaning: >-
      The router got a new list of controllers but could not save it. It uses the list now. After a restart it asks the
      old addresses, and finds no controller if all of those are gone.
    causes:
      - cause: >-
          the service's user may not write the endpoints file, or the disk is full or read-only (a container with a
          read-only configuration directory)
        check: the path in `error`; ls -l; df -h
    steps:
      - do: 'Make the file that `error` names writable: check its rights and the disk.'
        command: df -h; ls -ld /var/lib/ziti-router
        machine: the router's host
      - do: Or set `ctrl.endpointsFile` to a place that is writable, and restart the router.
        command: sudo systemctl restart ziti-router
        machine: the router's host
        danger: >-
          All connections over this router end; clients connect again. First copy the present file to another place, if
          the configuration has no `ctrl.endpoint`.
        versions: '>=1.4'
      - do: Or set `ctrl.dataDir` to a place that is writable, and restart the router.
        command: sudo systemctl restart ziti-router
        machine: the router's host
        danger: >-
          All connections over this router end; clients connect again. First copy the present file to another place, if
          the configuration has no `ctrl.endpoint`.
        versions: '<1.4'
