version: 1

signatures:
  - id: go-host-lost-permission
    title: A host stopped offering a service
    category: tunnel
    severity: error
    program: sdk
    attempt: host a service
    texts:
      - service access denied, stopping listener # sdk-golang/ziti/ziti.go, from 1.5.2
      - service access lost, closing service listener # sdk-golang/ziti/ziti.go, from 1.2.8
      - identity does not have permission to bind service '%s', or service does not exist # sdk-golang/ziti/ziti.go, from 1.2.8
      - {text: 'router indicated unfixable hosting error, closing listener', level: info} # sdk-golang/ziti/ziti.go, from 1.4.0
      - closing listener for service # tunnel/provider.go
    capture: [service, error]
    normal: '`closing listener for service` alone, when the program stops or the service was changed.'
    harmless:
      - {when: {msg: closing listener for service, error: listener is closed}}
    meaning: >-
      The host stopped hosting the service permanently. An application does not start again by itself; `ziti tunnel` does
      when the service comes back into its list.
    causes:
      - cause: the Bind permission was removed, or the service was deleted
        check: ziti edge policy-advisor identities IDENTITY SERVICE -q
      - cause: a router said that trying again is useless
        check: '`router reported hosting error` before it has the reason'
      - cause: 'the program stops, or the service was changed: then only `closing listener for service` comes'
        check: '`stopping tunnel for unavailable service` next to it'
    steps:
      - do: 'See whether the identity may still host the service: `Bind: Y`.'
        command: ziti edge policy-advisor identities {.identity} '{service}' -q
        machine: any machine where you are logged in
      - do: If the permission was removed by mistake, give it back.
        command: ziti edge create service-policy {.name|a name for the policy} Bind --identity-roles @{.identity} --service-roles '@{service}'
        machine: any machine where you are logged in
        danger: The identity can then receive the service's traffic at once. First make sure that it should.
      - do: See whether the host hosts it again.
        command: ziti edge list service terminators '{service}'
        machine: any machine where you are logged in
      - do: If not, restart the application.
        machine: the program's host
        danger: Connections through this program end and must be made again.
    beside: Clients get `has no terminators` if no other host is left.

  - id: go-host-offer-trouble
    title: Offering a service over one router failed
    category: tunnel
    severity: warning
    program: sdk
    attempt: host a service
    texts:
      - failed to create session to bind service, will retry # sdk-golang/ziti/ziti.go, from 1.5.2
      - 'creating listener failed after %sms: %s' # sdk-golang/ziti/ziti.go
      - failure refreshing bind session even after re-authenticating api session. service %s # sdk-golang/ziti/ziti.go
      - failed to to refresh session %s # sdk-golang/ziti/ziti.go
      - failed to create bind session for service %s # sdk-golang/ziti/ziti.go
      - 'router reported hosting error: %s' # sdk-golang/ziti/edge/network/hosting_conn.go, from 1.4.0
      - failed to bind # sdk-golang/ziti/edge/network/hosting_conn.go
      - 'bind request resulted in disconnect. msg: (%s)' # sdk-golang/ziti/edge/network/hosting_conn.go
      - 'unexpected response to connect attempt: %s' # sdk-golang/ziti/edge/network/hosting_conn.go
      - failed to establish listener # sdk-golang/ziti/edge/network/factory.go, from 0.20.139
      - listener was not established in time, closing # sdk-golang/ziti/edge/network/listener.go, from 1.5.2
      - {text: router indicated need to restart hosting, level: info} # sdk-golang/ziti/ziti.go, from 1.4.0
    capture: [service, serviceName, router, routerName, connId, errorCode, retryHint, error]
    normal: For a minute around restarts.
    harmless:
      - {lasts: 5m}
    meaning: >-
      One attempt to host the service over one edge router failed. The SDK goes on with this and other routers; if another
      router already has the service, clients notice nothing.
    causes:
      - cause: the router or controller restarts, or is overloaded
        check: ziti edge list edge-routers (column Online)
      - cause: the login or session had ended; new ones are fetched
      - cause: '`NO_EDGE_ROUTERS_AVAILABLE`: the policies leave no online edge router'
        check: ziti edge policy-advisor identities IDENTITY SERVICE -q
      - cause: the Bind permission was removed; then a line about lost access follows
        check: ziti edge policy-advisor identities IDENTITY SERVICE -q
    steps:
      - do: After a minute, see whether the service has its host.
        command: ziti edge list service terminators {.service}
        machine: any machine where you are logged in
      - do: If not, read `error`, and see whether the identity may host the service and over which routers.
        command: ziti edge policy-advisor identities {.identity} {.service} -q
        machine: any machine where you are logged in
    beside: The router's lines have the same `connId`.

  - id: go-host-crashed-without-identity
    title: A program crashed while it began to host a service
    category: tunnel
    severity: critical
    program: sdk
    attempt: host a service
    texts:
      - could not get identity during run # sdk-golang/ziti/ziti.go
    meaning: >-
      The program ended with a panic while it began to host a service with its own name (`bindUsingEdgeIdentity` or
      `identity`).
    causes:
      - cause: >-
          a program that logs in without a certificate (password, token) must fetch one from the controller for this, and the
          controller did not give it at that moment
        check: errors about the controller in the lines before
    steps:
      - do: See whether the controller answers.
        command: curl -k https://{.controller|the host of the controller}/edge/client/v1/version
        machine: the program's host
      - do: Start the program again once it does.
        machine: the program's host
      - do: If it always ends like this, host the service without its own name, or log in with an enrolled identity file.

  - id: go-host-name-unsigned
    title: A host's own name was not signed
    category: tunnel
    severity: info
    program: sdk
    attempt: host a service
    texts:
      - failed to sign identity # sdk-golang/ziti/ziti.go
    capture: [service, error]
    meaning: >-
      The host hosts the service with its own name but could not sign that name with its private key. It hosts the service
      without the signature.
    causes:
      - cause: the key is neither RSA nor ECDSA, or is in a hardware module
        check: '`key` in the identity file'
    steps:
      - do: Only if the router refuses the host, use an identity with an RSA or elliptic curve key in a file.

  - id: go-host-refused-dial
    title: A host turned a connection away
    category: tunnel
    severity: warning
    program: sdk
    attempt: dial a service
    texts:
      - {text: invalid token, file: sdk-golang/ziti/edge/network/hosting_conn.go} # from 1.4.0
      - failed to construct child connection # sdk-golang/ziti/edge/network/hosting_conn.go, from 2.0.0-pre1
      - invalid conn id, already in use # sdk-golang/ziti/edge/network/hosting_conn.go
      - failed to establish crypto session # sdk-golang/ziti/edge/network/hosting_conn.go
      - failed to start connection # sdk-golang/ziti/edge/network/hosting_conn.go, from 1.4.0
      - invalid connection id, already in use # sdk-golang/ziti/edge/network/hosting_conn.go, from 1.4.0
      - Failed to establish connection # sdk-golang/ziti/edge/network/conn_legacy.go
      - no listener for conn id [%s] # sdk-golang/ziti/edge/msg_mux.go, from 2.0.0-pre4
    capture: [connId, parentConnId, circuitId, marker, error]
    normal: For a minute after a restart or a change of permissions.
    harmless:
      - {lasts: 5m}
    meaning: >-
      A dial reached this host, and the host refused it; the client gets the same text. `invalid token` and `no listener`
      mean that the dial was for a terminator that the host has replaced or ended since.
    causes:
      - cause: the controller still has a terminator of a host that has gone
        check: ziti edge list service terminators SERVICE
      - cause: '`Failed to establish connection`: the server behind the service did not accept'
        check: '`dial failed` next to it'
    steps:
      - do: If the lines go on, see which terminators the controller has. Single lines need nothing.
        command: ziti edge list service terminators {.service}
        machine: any machine where you are logged in
      - do: >-
          If `invalid token` goes on for more than a few minutes, restart the host: its old terminators end with its
          connections to the routers, and it makes new ones.
        machine: the program's host
        danger: Connections through this program end and must be made again.

  - id: go-not-end-to-end-encrypted
    title: A connection is not encrypted from end to end
    category: tunnel
    severity: warning
    program: sdk
    attempt: dial a service
    texts:
      - connection is not end-to-end-encrypted # sdk-golang/ziti/edge/network/factory.go
      - client did not send its key. connection is not end-to-end encrypted # sdk-golang/ziti/edge/network/hosting_conn.go
      - unable to setup encryption for service[%s] %s # sdk-golang/ziti/edge/network/factory.go, from 2.0.0-pre1
    capture: [connId, serviceId, circuitId, marker, error]
    meaning: >-
      The service asks for end-to-end encryption, but this connection has none: the other side sent no key. It still
      works; TLS protects the data between the routers, but the routers themselves can read it.
    causes:
      - cause: >-
          the other side is old, or is no SDK program at all: a terminator made by hand that leads from a router straight to
          the server
        check: 'ziti edge list service terminators SERVICE (column Binding: `transport` means a router''s own)'
      - cause: '`unable to setup encryption`: this host could not make a key'
        check: the `error` in the text
    steps:
      - do: See who hosts the service. `transport` in the column Binding means a router itself.
        command: ziti edge list service terminators {.service}
        machine: any machine where you are logged in
      - do: Host the service with a tunneler or an SDK program instead.
      - do: Or switch the requirement off, if the routers may read the data.
        command: ziti edge update service {.service} --encryption OFF
        machine: any machine where you are logged in
        danger: The data of all clients of this service can then be read inside the routers.

  - id: go-encryption-failed
    title: 'A connection broke: its encryption failed'
    category: tunnel
    severity: warning
    program: sdk
    attempt: dial a service
    texts:
      - {text: crypto failure, file: sdk-golang/ziti/edge/network/factory.go, level: error}
      - crypto failed on chunk of size=%s err=(%s) # sdk-golang/ziti/edge/network/chunk_reader.go, from 2.0.0-pre1
      - crypto failed on msg of size=%s, headers=%s err=(%s) # sdk-golang/ziti/edge/network/conn.go, until 1.9.0
      - failed to write crypto header # sdk-golang/ziti/edge/network/conn_legacy.go
    capture: [connId, circuitId, marker, error]
    normal: Single lines when programs are stopped while they connect.
    harmless:
      - {when: {error: connection closed}}
      - {lasts: 1m}
    meaning: >-
      Client and host could not agree on encryption, or a piece of data could not be decrypted. This one connection is
      interrupted.
    causes:
      - cause: data was lost or changed its order on the way
        check: the routers' lines with this circuitId
      - cause: the other side closed the connection while it was being made
        check: '`EOF` or `closed` in the error'
    steps:
      - do: Connect again.
      - do: If it repeats with one service, compare the releases of client, host and routers, and look for a known defect.
        command: ziti version
        machine: client, host and routers
