# Operations that can fail. A headline combines `failure` with the `summary` of a reason (reasons-*.yaml), as in
# "router1 cannot connect to its controller: connection refused". The subject is whoever attempts the operation, even if
# a controller or router logged the failure. `success` lists the signatures that show that the operation works again.
# `layer` is its place in the order of dependency; see network.yaml.
# An operation whose name extends another's, such as "authenticate with a password", is a special case of it.
# docs/rules.schema.json describes the other keys.
version: 1

operations:
  - {name: start a controller, layer: process, failure: cannot start, success: [edge-initialized]}
  - {name: start a router, layer: process, failure: cannot start, success: [router-reached-controller]}
  - {name: start a tunneler, layer: process, failure: cannot start, success: [client-reached-controller, story-tunnel-service-hosted, story-tunnel-service-intercepted]}
  - {name: start zrok, layer: process, failure: cannot start, success: [zrok-started]}
  - {name: look up a reserved zrok share, layer: process, failure: cannot find its reserved share, success: [zrok-starting]}
  - {name: run a router, layer: process, failure: failed while running, success: [router-reached-controller]}
  - {name: run a tunneler, layer: process, failure: failed while running, success: [client-reached-controller, story-tunnel-service-hosted, story-tunnel-service-intercepted]}
  - {name: run a router's tunneler, layer: process, failure: cannot run its built-in tunneler, success: [host-registered]}
  - {name: shut down, layer: process, failure: cannot shut down cleanly}
  - {name: stay running, layer: process, failure: cannot stay running, success: [container-started, pod-container-running], depends-on: [stay running, start a controller, start a router, start a tunneler, load the configuration, load certificates, load an identity, load or enroll an identity, listen on a port, enroll a router, open or upgrade the database]}
  - {name: initialize a controller, layer: process, failure: cannot be initialized, success: [edge-initialized, bootstrap-complete]}
  - {name: run a quickstart, layer: process, failure: cannot run the quickstart}
  - {name: load the configuration, layer: process, failure: cannot load its configuration, success: [start-controller, router-side-started]}
  - {name: load certificates, layer: trust, every-start: true, failure: cannot load its certificates, success: [edge-initialized, router-reached-controller]}
  # A reload logs nothing when it succeeds, so the start of the next one ends a failure.
  - {name: reload certificates, layer: trust, failure: cannot reload its certificates, success: [identity-reload, edge-initialized, router-side-started]}
  - {name: renew a certificate, layer: trust, failure: cannot renew its certificate, success: [router-certificate-renewed, client-certificate-renewed]}
  - {name: load an identity, layer: process, failure: cannot load an identity, success: [client-reached-controller, story-tunnel-service-hosted, story-tunnel-service-intercepted]}
  - {name: load or enroll an identity, layer: process, failure: cannot load an identity, wraps: enroll an identity, success: [tunneler-identity-enrolled, client-reached-controller, story-tunnel-service-hosted, story-tunnel-service-intercepted]}
  - {name: listen on a port, layer: process, failure: cannot listen on a port}
  - {name: write the log, layer: process, failure: cannot write its log}
  - {name: write events, layer: process, failure: cannot write its events, success: [events-broker-reached]}
  - {name: handle a request, layer: dial, failure: cannot handle a request}
  - {name: open or upgrade the database, layer: process, failure: cannot open its database, success: [db-up-to-date]}
  - {name: read the database, layer: process, failure: cannot read its database, success: [db-up-to-date]}
  - {name: load a snapshot, layer: raft, failure: cannot load a snapshot}
  - {name: apply a data model change, layer: raft, failure: cannot apply a data model change}
  - {name: elect a leader, layer: raft, failure: cannot elect a leader, success: [raft-entering-leader, event-has-leader, "fact:leader-found"]}
  - {name: connect to a peer controller, layer: raft, failure: cannot connect to a peer controller, success: [peer-connected, event-peer-connected]}
  - {name: update controller endpoints, layer: control, failure: cannot update its controller endpoints}
  - {name: validate a peer controller's tokens, layer: raft, failure: cannot validate another controller's tokens}
  - {name: clean up expired API sessions, layer: api, failure: cannot clean up expired API sessions}
  - {name: back up the database, layer: raft, failure: cannot back up its database}
  - {name: reset and rejoin a member, layer: raft, failure: cannot reset and rejoin the cluster}
  - {name: restore a backup, layer: raft, failure: cannot restore a backup}
  - {name: recover from quorum loss, layer: raft, failure: cannot recover from quorum loss}
  - {name: authenticate, layer: api, failure: cannot authenticate, success: [client-reached-controller, story-tunnel-service-hosted, story-tunnel-service-intercepted], depends-on: [call the controller's API]}
  - {name: authenticate with a password, layer: api, failure: cannot authenticate with a password}
  - {name: authenticate with a certificate, layer: api, failure: cannot authenticate with its certificate, success: [client-reached-controller, story-tunnel-service-hosted, story-tunnel-service-intercepted]}
  - {name: authenticate with an identity provider, layer: api, failure: cannot authenticate with its identity provider, success: [client-logged-in-by-browser, client-reached-controller, story-tunnel-service-hosted, story-tunnel-service-intercepted]}
  - {name: load an external JWT signer, layer: api, every-start: true, failure: cannot load an external JWT signer's keys}
  - {name: complete MFA, layer: api, failure: cannot complete MFA, success: [client-reached-controller, story-tunnel-service-hosted, story-tunnel-service-intercepted]}
  - {name: refresh an API session, layer: api, failure: cannot refresh its API session, success: [client-reached-controller, story-tunnel-service-hosted, story-tunnel-service-intercepted], depends-on: [call the controller's API]}
  - {name: keep an API session alive, layer: api, failure: cannot keep an API session alive}
  - {name: revoke access, layer: api, failure: cannot revoke access}
  - {name: complete a posture check, layer: bind, failure: cannot complete a posture check}
  - name: enroll an identity
    layer: api
    failure: cannot enroll
    success: [tunneler-identity-enrolled, router-enrolled, router-reached-controller] # routers share some errors
    independent: true
    spoiled-by: [client-enrollment-not-saved]
    subject: enrollee
    named-by: [tunneler-enrollment-attempted]
    echoes: [enroll-controller-unreachable, sdk-code-jwt-verification-failed, sdk-code-jwt-invalid-format,
      sdk-code-jwt-invalid, enroll-refused, client-enrolment-trouble, tunneler-command-failed,
      client-controller-tls-failed, client-controller-unreachable, client-no-controller-online,
      client-unknown-error-code, sdk-code-controller-unavailable, sdk-code-disabled, sdk-code-wtf, disk-full]
  - {name: enroll an identity with a third-party CA, layer: api, failure: cannot enroll with a third-party CA certificate, independent: true}
  - {name: enroll through an identity provider, layer: api, failure: cannot enroll through its identity provider, independent: true}
  - {name: enroll a router, layer: api, failure: cannot enroll, success: [router-enrolled, router-reached-controller], independent: true, spoiled-by: [router-enrolled-but-files-not-written]}
  - {name: call the controller's API, layer: api, failure: cannot call the controller's API, success: [client-reached-controller, story-tunnel-service-hosted, story-tunnel-service-intercepted]}
  - {name: open a TLS connection, layer: api, failure: cannot establish a TLS connection, success: [client-reached-controller, client-reached-router, router-reached-controller]}
  - {name: maintain a TLS connection, layer: api, failure: lost a TLS connection to a controller or router, success: [client-reached-controller, client-reached-router]}
  - {name: connect to a controller, layer: control, failure: cannot connect to its controller, success: [router-accepted, router-reached-controller, router-side-reconnected]}
  - {name: maintain a control channel, layer: control, failure: lost its control channel, success: [router-accepted, router-reached-controller, router-side-reconnected], depends-on: [connect to a controller]}
  - {name: connect to an edge router, layer: edge, failure: cannot connect to an edge router, success: [client-reached-router, router-got-logins]}
  - {name: maintain an edge router connection, layer: edge, failure: lost its edge router connection, success: [client-reached-router], depends-on: [connect to an edge router, authenticate, refresh an API session, keep an API session alive]}
  - {name: establish a link, layer: link, failure: cannot establish a link, success: [link-registered]}
  - {name: maintain a link, layer: link, failure: lost a router link, success: [link-registered], depends-on: [establish a link]}
  - {name: synchronize network state, layer: control, failure: cannot synchronize network state}
  - {name: report to a controller, layer: control, failure: cannot report to its controller, success: [router-reached-controller], depends-on: [connect to a controller, maintain a control channel]}
  - {name: apply a controller-managed config, layer: control, failure: cannot apply a controller-managed config, depends-on: [connect to a controller, maintain a control channel]}
  - {name: maintain the router data model, layer: control, failure: cannot maintain its router data model, success: [router-got-policies], depends-on: [connect to a controller, maintain a control channel]}
  - {name: inspect the network, layer: control, failure: cannot inspect the network}
  - {name: update a router, layer: control, failure: cannot update a router}
  - {name: refresh the service list, layer: api, failure: cannot refresh its service list, success: [story-service-hosted, story-service-intercepted, story-tunnel-service-hosted, story-tunnel-service-intercepted], depends-on: [call the controller's API]}
  - {name: dial a service, layer: dial, failure: cannot dial a service, depends-on: [connect to an edge router, call the controller's API, authenticate]}
  - {name: host a service, layer: bind, failure: cannot host a service, success: [host-registered], depends-on: [connect to an edge router, call the controller's API, authenticate, connect to a controller]}
  - {name: connect to a backend server, layer: backend, failure: cannot reach a service's backend server}
  - {name: run a service health check, layer: backend, failure: cannot run a service health check}
  - {name: forward data, layer: dial, failure: cannot forward data, success: [client-buffers-free]}
  - {name: close a connection, layer: dial, failure: cannot close a connection cleanly}
  - {name: intercept a service, layer: bind, every-start: true, failure: cannot intercept a service}
  - {name: stop intercepting a service, layer: bind, failure: cannot remove a service intercept}
  - {name: set up interception, layer: process, failure: cannot set up interception}
  - {name: resolve DNS names, layer: dial, every-start: true, failure: cannot resolve DNS names}
  - {name: resolve DNS names locally, layer: dial, every-start: true, failure: cannot resolve DNS names, success: [story-tunnel-name-resolved]}
  - {name: receive load balancer traffic, layer: dial, failure: cannot receive load balancer traffic}
  - {name: share with zrok, layer: dial, failure: cannot serve a zrok share, success: [zrok-started]}
  - {name: handle an SDK event, layer: dial, failure: cannot handle an SDK event}
