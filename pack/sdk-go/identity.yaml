version: 1

signatures:
  - id: go-enrolment-failed
    title: The enrolment failed
    category: clients
    severity: error
    vague: true
    attempt: enrol a device
    texts:
      - 'enroll error: %s - code: %s - message: %s' # sdk-golang/ziti/enroll/enroll.go
      - 'enroll error: %s: %s' # sdk-golang/ziti/enroll/enroll.go
      - 'unable to enroll after fetching server certs: %s' # sdk-golang/ziti/enroll/enroll.go
    meaning: The controller answered, and gave no identity. Its answer stands behind the words.
    causes:
      - cause: the enrolment file was used already, or has expired
        check: ziti edge list enrollments
    steps:
      - do: Make a new enrolment file, and enrol with it.
        command: ziti edge create enrollment ott {.identity} -o new.jwt
        machine: where you are logged in

  - id: go-enrolment-file-unusable
    title: This enrolment file cannot be used
    category: clients
    severity: error
    attempt: enrol a device
    texts:
      - 'could not validate token, issuer [%s] is not a valid url' # sdk-golang/ziti/enroll/enroll.go
      - enrollment method '%s' is not supported # sdk-golang/ziti/enroll/enroll.go
      - 'specified key is a directory (%s)' # sdk-golang/ziti/enroll/enroll.go
    meaning: The program did not get so far as to ask the controller.
    causes:
      - cause: '`is not supported`: the file is of a kind that this program does not know; it may be older than the controller'
        check: ziti version
      - cause: '`is not a valid url`: the controller has a wrong address in `edge.api.address`'
        check: the address in the text
    steps:
      - do: Read what the file is for.
        command: cut -d. -f2 {.token|the .jwt file} | tr '_-' '/+' | base64 -d 2>/dev/null
        machine: where the file is

  - id: go-identity-file-missing
    title: The application does not find its identity
    category: clients
    severity: error
    program: sdk
    attempt: load an identity
    texts:
      - 'config file (%s) is not found' # sdk-golang/ziti/config.go
      - could not parse ZtAPI from configuration as URI # sdk-golang/ziti/contexts.go
    meaning: The application needs an identity file, as enrolment writes it, and there is none at this path, or it is damaged.
    steps:
      - do: See what is there.
        command: ls -l {.path|the path in the text}
        machine: where the application runs

  - id: go-login-failed
    title: The application could not log in
    category: clients
    severity: error
    vague: true
    program: sdk
    attempt: log in
    texts:
      - 'failed to establish api session (%s)' # sdk-golang/ziti/ziti.go
      - 'unable to establish API session (%s)' # sdk-golang/ziti/ziti.go
      - 'authentication failed, expected a 302, got %s' # sdk-golang/edge-apis/clients_shared.go
      - 'auth method %s cannot be used for authentication' # sdk-golang/edge-apis/clients_shared.go
      - 'failed to exchange authorization code' # sdk-golang/edge-apis/clients_shared.go
      - 'token exchange failed with status %s' # sdk-golang/edge-apis/clients_shared.go
      - 'failed to refresh services: %s' # sdk-golang/ziti/ziti.go
    capture: [error]
    harmless:
      - {works: 5m}
    meaning: The controller did not accept the identity, or was not reached. The words behind it say why.
    steps:
      - do: Act on the reason behind the words. If there is none, look at the controller's log of that moment.
        command: sudo journalctl -u ziti-controller --since '10 minutes ago'
        machine: on the controller's host

  - id: go-second-factor-missing
    title: The application gave no code for the second login step
    category: clients
    severity: error
    program: sdk
    attempt: give a second factor
    texts:
      - timeout waiting for totp code provider # sdk-golang/edge-apis/clients_shared.go
      - 'error getting totp code: %s' # sdk-golang/edge-apis/totp.go
      - 'could not request totp token: %s' # sdk-golang/ziti/client.go
      - 'unexpected response code %s from TOTP verification' # sdk-golang/edge-apis/clients_shared.go
      - 'totp enrollment start failed' # sdk-golang/edge-apis/clients_shared.go
      - 'totp enrollment verification failed' # sdk-golang/edge-apis/clients_shared.go
    meaning: The login policy of this identity asks for a code of an authenticator app, and none came, or a wrong one.
    causes:
      - cause: the application runs without a person who could enter a code
      - cause: the application has no handler for codes (`AddZitiMfaHandler`)
    steps:
      - do: Give an application that runs alone an identity whose login policy asks for no second factor.
        command: ziti edge list auth-policies
        machine: any machine where you are logged in

  - id: go-posture-sending-stopped
    title: The state of this device is no longer reported
    category: tunnel
    severity: error
    program: sdk
    attempt: check the state of a device
    texts:
      - 'error during posture response streaming: %s' # sdk-golang/ziti/edge/posture/cache.go
    meaning: >-
      The part of the program that reports the state of the device (processes, domain, MFA) has crashed and does not start
      again. Its last report gets old; services with posture checks are refused sooner or later, while the program seems
      healthy.
    causes:
      - cause: a defect in the SDK; the text has its words
    steps:
      - do: Restart the program.
        machine: the program's host
        danger: Connections through this program end and must be made again.
      - do: 'If it happens again, report it to OpenZiti with this line: https://github.com/openziti/sdk-golang/issues'
    beside: Later dials fail with `posture check failed` or `access denied`.

  - id: go-posture-not-sent
    title: The state of this device could not be reported
    category: tunnel
    severity: warning
    program: sdk
    attempt: check the state of a device
    texts:
      - failed to send posture responses to router [%s] # sdk-golang/ziti/edge/posture/cache.go, from 2.0.0-pre3
      - 'unable to initialize posture on edge router %s: %s' # sdk-golang/ziti/ziti.go, from 1.2.9
      - 'failed to send posture response to controller: ' # sdk-golang/ziti/edge/posture/submitter.go, from 1.2.9
      - 'failed to send posture response to %s routers: %s' # sdk-golang/ziti/edge/posture/submitter.go, from 1.2.9
      - 'error requesting totp token: %s' # sdk-golang/ziti/edge/posture/cache.go, from 1.2.9
      - error while creating totp token after authenticate # sdk-golang/ziti/ziti.go, from 1.2.9
    capture: [error]
    normal: Single lines around restarts.
    harmless:
      - {lasts: 5m}
    meaning: >-
      The state of the device could not be reported to the controller or to a router. Until it is, services with posture
      checks may be refused there. The program tries again every 10 seconds.
    causes:
      - cause: the controller or router was not reachable at that moment
        check: errors about the connection next to it
      - cause: '`totp token`: the MFA code was wrong or too old, or nobody entered one'
        check: the application's MFA dialogue
    steps:
      - do: With `totp token`, enter a new MFA code in the application. Everything else is sent again every 10 seconds.
        machine: the device of the user

  - id: go-posture-process-unreadable
    title: A program that must run cannot be checked
    category: tunnel
    severity: warning
    program: sdk
    attempt: check the state of a device
    texts:
      - 'could not read process executable file: %s' # sdk-golang/ziti/edge/posture/process_notjs.go
      - 'could not read process signatures: %s' # sdk-golang/ziti/edge/posture/process_notjs.go
      - total processes found was zero, this is unexpected # sdk-golang/ziti/edge/posture/process_notjs.go
    meaning: >-
      A posture check requires a certain running process. The process runs, but its file or signature cannot be read, so
      its hash or signer cannot be proven, and a check that asks for them fails.
    causes:
      - cause: the user of this program may not read that file
        check: ls -l FILE
      - cause: signatures can be read on Windows only
        check: the check asks for signer fingerprints on another system
      - cause: '`total processes found was zero`: the program sees no processes at all, as in a container or with /proc hidden'
        check: ps aux as the same user
    steps:
      - do: See whether this program's user may read the file.
        command: ls -l {.file}
        machine: the program's host
      - do: Let the user read it, or let the posture check require only that the process runs.
        machine: the program's host
        danger: Without hash or signer, any program with this path passes the check.

  - id: go-mfa-nobody-asked
    title: Nobody can be asked for the second login code
    category: tunnel
    severity: error
    program: sdk
    attempt: give a second factor
    texts:
      - no MFA TOTP code providers have been added via zitiContext.Events().AddMfaTotpCodeListener() # sdk-golang/ziti/ziti.go, from 1.2.9
      - error while handling TOTP MFA handler added through AddZitiMfaHandler # sdk-golang/ziti/ziti.go, from 1.2.9
      - error starting wake listener for posture # sdk-golang/ziti/edge/posture/cache.go, from 1.2.9
      - error starting unlock listener for posture # sdk-golang/ziti/edge/posture/cache.go, from 1.2.9
    capture: [error]
    normal: The `wake` and `unlock` lines, where no posture check asks for MFA after them.
    harmless:
      - {when: {msg: listener for posture}}
    meaning: >-
      The controller requires an MFA code, but this program cannot ask anybody for it (or its dialogue failed); the
      identity gets no services. `wake` and `unlock` lines only mean that a new code is not asked for after sleep or
      unlocking.
    causes:
      - cause: a program without a user works with the identity of a person
        check: ziti edge list identities 'name="IDENTITY"'
      - cause: the auth policy that requires MFA from people was given to a program's identity
        check: ziti edge list auth-policies
    steps:
      - do: See which auth policy the identity has.
        command: ziti edge list identities 'name="{.identity}"'
        machine: any machine where you are logged in
      - do: Give the program its own identity, with an auth policy made for programs (login by certificate).
        command: ziti edge create identity {.name|a name for the identity} --auth-policy {.policy} -o {.name|a name for the identity}.jwt
        machine: any machine where you are logged in
        danger: 'Do not remove MFA from the policy that people use: they could then all log in without it.'
      - do: Or let the application ask for the code.

  - id: go-config-unreadable
    title: The settings of a service have a wrong form
    category: tunnel
    severity: warning
    program: sdk
    attempt: follow the list of services
    texts:
      - failed to parse config[%s] for service[%s] # sdk-golang/ziti/ziti.go
      - failed to parse config data for service %s type %s # sdk-golang/ziti/subscription.go, from 2.0.0-pre3
    capture: [error]
    meaning: >-
      A configuration of the service does not have the expected form. The service exists, but programs that dial by
      address instead of by name do not find it, and a tunneler does not intercept or host it.
    causes:
      - cause: a value of the wrong kind in the configuration named in the text
        check: ziti edge list service configs SERVICE -j
    steps:
      - do: See the configuration that the text names.
        command: ziti edge list service configs {.service} -j
        machine: any machine where you are logged in
      - do: Save the configuration that is wrong to a file.
        command: ziti edge show config {.config|the name of the configuration} > config.json
        machine: any machine where you are logged in
      - do: Correct the file and write it back. Programs read the change by themselves.
        command: ziti edge update config {.config|the name of the configuration} -f config.json
        machine: any machine where you are logged in
        danger: The file replaces the whole configuration, for every service that uses it. Keep a copy of the old one.

  - id: go-identity-file-unusable
    title: An identity file cannot be used
    category: tunnel
    severity: critical
    program: sdk
    attempt: load an identity
    texts:
      - failed to load config from file '%s' # sdk-golang/ziti/collection.go, from 0.20.7
      - failed to create context from '%s' # sdk-golang/ziti/collection.go, from 0.20.7
      - 'failed to load ziti configuration from %s: %s' # ziti/tunnel/root.go
      - could not create ziti sdk context # ziti/tunnel/root.go
      - 'failed to scan directory %s: %s' # ziti/tunnel/root.go
    capture: [error]
    meaning: >-
      An identity file cannot be used. `ziti tunnel` ends, with all its other identities; an application that takes its files
      from an environment variable goes on without this one.
    causes:
      - cause: the path is wrong, or the user may not read the file or the key it names
        check: ls -l FILE as the program's user
      - cause: the file is cut off or empty, or another kind of JSON file is in the same directory
        check: head -c 200 FILE (it begins with `{` and has `ztAPI` and `id`)
    steps:
      - do: See whether the file exists and the program's user may read it, and the key file that it may name.
        command: ls -l {.file|the identity file}
        machine: the program's host
      - do: 'See whether it is complete: it begins with `{` and has `ztAPI` and `id`.'
        command: head -c 200 {.file|the identity file}
        machine: the program's host
        danger: It may hold a private key. Do not paste it anywhere.
      - do: 'If one file of a directory is damaged, move it away and start again: the other identities work at once.'
        command: sudo mv {.file|the identity file} {.other-folder|another directory}/
        machine: the program's host
        danger: 'Do not delete it: it may hold the only private key.'
      - do: Put a good copy of the file back.
        machine: the program's host
      - do: If there is none, make a new enrolment token.
        command: ziti edge create enrollment ott {.identity} -o {.identity}.jwt
        machine: any machine where you are logged in
        danger: The first one who uses this file gets the identity. Send it in a safe way.
      - do: Enrol to a new file name, and start the program with it.
        command: ziti edge enroll --jwt {.identity}.jwt --out {.identity}-new.json
        machine: the program's host
    beside: '`ziti tunnel` names the files in `loading identity:` before.'

  - id: go-enrol-trouble
    title: Setting up an identity did not go as expected
    category: tunnel
    severity: warning
    program: sdk
    attempt: enrol a device
    texts:
      - could not parse issuer as URL # sdk-golang/ziti/token.go
      - 'could not parse url root: %s' # sdk-golang/ziti/enroll/enroll.go
      - could not parse certificates. no certificates added from %s # sdk-golang/ziti/enroll/enroll.go
      - 'more than one content-type detected. Using response as pem. content-types: %s' # sdk-golang/ziti/enroll/enroll.go
      - 'problem converting name to json. Using the default name: %s' # sdk-golang/ziti/enroll/enroll.go
      - could not close response body during certificate lookup # sdk-golang/ziti/enroll/enroll.go, older releases
      - could not parse base url to retrieve CA store # sdk-golang/ziti/enroll/enroll.go, older releases
      - could not read response. no certificates added from %s # sdk-golang/ziti/enroll/enroll.go, older releases
      - unable to retrieve certificates from server at %s. %s # sdk-golang/ziti/enroll/enroll.go, older releases
    capture: [url, error]
    meaning: >-
      Something about the enrolment was not as expected. `could not parse issuer as URL` ends it with a panic: the token names
      no usable controller address. After the other lines the enrolment goes on, and its last line says whether it succeeded.
    causes:
      - cause: the token was cut or changed when it was copied
        check: its length; it has two dots
      - cause: a proxy or another server answered instead of the controller
        check: curl -k https://CONTROLLER/edge/client/v1/version
    steps:
      - do: 'Read the last line of the enrolment: it says whether it succeeded. If so, there is nothing to do.'
      - do: 'If it failed, see whether the enrolment still exists: then you can use the token again.'
        command: ziti edge list enrollments 'limit none'
        machine: any machine where you are logged in
      - do: Use the token file as it was written, not a copied text.
        command: ziti edge enroll --jwt {.file|the token file without .jwt}.jwt --out {.identity}.json
        machine: the program's host
        danger: 'Choose a new name for the identity file: an old one of the same name is overwritten, with its key.'

  - id: go-listener-of-wrong-kind
    title: An application ended by a defect of its own
    category: tunnel
    severity: critical
    program: sdk
    attempt: handle an event of the SDK
    texts:
      - could not convert args[0] to %s was %s # sdk-golang/ziti/ziti.go, from 0.20.50
      - expected arg[0] was nil, unexpected # sdk-golang/ziti/ziti.go, from 0.20.50
      - could not convert args[1] to %s was %s # sdk-golang/ziti/ziti.go, from 0.20.50
      - could not convert args[0] to string was %s # sdk-golang/ziti/ziti.go, from 1.5.3
      - expected args[1] was nil, unexpected # sdk-golang/ziti/ziti.go, from 1.5.3
    meaning: >-
      The application ended itself: an event of the SDK had another content than its listener expects. This is a defect in
      the application or the SDK, not in the network.
    causes:
      - cause: the application sends events of the SDK's names itself, or mixes two releases of the SDK
        check: go.mod of the application
    steps:
      - do: Restart the application.
        machine: the program's host
      - do: Report it to its authors with this line.

  - id: go-router-connection-noise
    title: Ordinary changes of connections and logins
    category: tunnel
    severity: info
    program: sdk
    texts:
      - connection to %s already established, closing duplicate connection # sdk-golang/ziti/ziti.go, from 0.20.131
      - previous apiSession refreshed # sdk-golang/ziti/ziti.go
      - slowing dials, waiting %s # sdk-golang/ziti/edge/channel.go, from 1.2.2, until 1.8.1
    meaning: >-
      Two connections to a router were opened at once and one was closed, a login was renewed, or the SDK waits a moment
      before it dials a router again.

  - id: go-internal-messages
    title: A message went astray as a connection ended
    category: tunnel
    severity: info
    program: sdk
    texts:
      - incorrect public key type. expected rsa.PublicKey, but was %s # sdk-golang/ziti/signing/signing.go
      - incorrect public key type. expected dsa.PublicKey, but was %s # sdk-golang/ziti/signing/signing.go
      - incorrect public key type. expected ecdsa.PublicKey, but was %s # sdk-golang/ziti/signing/signing.go
      - failed to get OS version # sdk-golang/ziti/sdkinfo/host.go
      - 'error adding message sink %s[%s]: %s' # sdk-golang/ziti/edge/network/factory.go
      - failed to cleanup listener for service after failed bind # sdk-golang/ziti/edge/network/factory.go, from 0.20.131
      - failed to send legacy FIN half-close # sdk-golang/ziti/edge/network/conn_xgress.go, from 2.0.0-pre1
      - failed to send xgress trace route response # sdk-golang/ziti/edge/network/conn_xgress.go, from 2.0.0-pre1
      - {text: error unmarshalling payload, file: sdk-golang/ziti/edge/network/conn_xgress.go, level: error} # from 1.1.0
      - error accepting payload # sdk-golang/ziti/edge/network/conn_xgress.go, from 1.2.0
      - error unmarshalling acknowledgement # sdk-golang/ziti/edge/network/conn_xgress.go, from 1.2.0
      - error accepting acknowledgement # sdk-golang/ziti/edge/network/conn_xgress.go, from 1.2.0
      - failed to unmarshal xgress control # sdk-golang/ziti/edge/network/conn_xgress.go, from 2.0.0-pre1
      - {text: failed to send inspect response, file: sdk-golang/ziti/edge/network/hosting_conn.go, level: error} # from 0.20.139
      - unable to marshal inspect result # sdk-golang/ziti/edge/network/hosting_conn.go, from 0.20.139
      - failed to send reply to dial request # sdk-golang/ziti/edge/network/hosting_conn.go
      - error closing connection # sdk-golang/ziti/edge/network/hosting_conn.go, from 1.4.0
      - unable to unbind session for conn # sdk-golang/ziti/edge/network/hosting_conn.go
      - failed to send close message # sdk-golang/ziti/edge/network/hosting_conn.go
      - unable to send unbind msg for conn # sdk-golang/ziti/edge/network/hosting_conn.go, from 0.20.139
      - multi-listener expects only listeners created by the SDK, not %s # sdk-golang/ziti/edge/network/listener.go
      - error closing listener added after multi-listener was closed # sdk-golang/ziti/edge/network/listener.go, from 1.5.2
      - 'failure closing edge listener: (%s)' # sdk-golang/ziti/edge/network/listener.go
      - error closing edge listener # sdk-golang/ziti/edge/network/listener.go, from 1.2.8
      - failed to send close xg close message # sdk-golang/ziti/edge/network/xg_adapter.go, from 1.1.0
      - failed to send payload # sdk-golang/ziti/edge/network/xg_adapter.go, from 1.1.0
      - failed to forward control message # sdk-golang/ziti/edge/network/xg_adapter.go, from 1.1.0
      - failed to send acknowledgement # sdk-golang/ziti/edge/network/xg_adapter.go, from 1.1.0
      - {text: failed to send inspect response, file: sdk-golang/ziti/edge/network/conn_base.go, level: error} # from 0.20.139
      - failed to create inspect response # sdk-golang/ziti/edge/network/conn_base.go, from 1.1.0
      - unexpected message in read # sdk-golang/ziti/edge/network/conn_legacy.go, from 2.0.0-pre1
      - error pushing edge message to sequencer # sdk-golang/ziti/edge/network/conn_legacy.go
      - failed to send trace route response # sdk-golang/ziti/edge/network/conn_legacy.go
      - Failed to send reply to dial request # sdk-golang/ziti/edge/network/conn_legacy.go
      - failed to receive start after dial. got %s # sdk-golang/ziti/edge/network/conn_legacy.go
      - 'unknown posture response type: %s' # sdk-golang/ziti/edge/messages.go, from 1.2.9
      - failed to unmarshal structured error message # sdk-golang/ziti/edge/messages.go, from 1.4.0
      - 'received edge message with no connId header. content type: %s' # sdk-golang/ziti/edge/msg_mux.go
      - failed to refuse dial for unknown edge conn id # sdk-golang/ziti/edge/msg_mux.go, from 2.0.0-pre4
      - {text: failed to send inspect response, file: sdk-golang/ziti/edge/msg_mux.go, level: error} # from 0.20.139
      - error while closing message sink # sdk-golang/ziti/edge/msg_mux.go
      - error while closing edge router connection # sdk-golang/ziti/ziti.go, from 0.20.50
      - 'could not parse hello version header: %s' # sdk-golang/ziti/ziti.go
      - unable to close router connection (%s) # sdk-golang/ziti/ziti.go
      - failed to close listener # sdk-golang/ziti/ziti.go
      - sdk context closed # sdk-golang/ziti/ziti.go, from 1.5.0
      - timed out sending listener established event # sdk-golang/ziti/ziti.go, from 1.5.0
      - timed out sending listener start-over event # sdk-golang/ziti/ziti.go, from 1.5.0
      - timed out sending listener not-retriable event # sdk-golang/ziti/ziti.go, from 1.5.0
      - can't accept ack, xgress adapter not present # sdk-golang/ziti/edge/network/conn.go, older releases
      - can't accept payload, xgress adapter not present # sdk-golang/ziti/edge/network/conn.go, older releases
      - closing while buffer contains unacked payloads # sdk-golang/xgress/link_send_buffer.go
      - error while closing connection # sdk-golang/ziti/ziti.go, older releases
      - error while closing xgress peer # sdk-golang/xgress/xgress.go
      - failed to cleanup connection for service '%s' (%s) # sdk-golang/ziti/edge/impl/factory.go, older releases
      - failed to cleanup listenet for service '%s' (%s) # sdk-golang/ziti/edge/impl/factory.go, older releases
      - failed to start flow control # sdk-golang/ziti/edge/network/hosting_conn.go, older releases
      - failure to buffer payload # sdk-golang/xgress/xgress.go
      - 'invalid connection type: %s' # sdk-golang/ziti/edge/impl/conn.go, older releases
      - {text: "listener not found", file: sdk-golang/ziti/edge/impl/conn.go} # older releases
      - {text: "no close handler", file: sdk-golang/xgress/xgress.go}
      - ouroboros (circuit cycle) detected, dropping payload # sdk-golang/xgress/xgress.go
      - payload encoding error, closing # sdk-golang/xgress/xgress.go
      - {text: "read failed (%s)", file: sdk-golang/xgress/xgress.go}
      - unable to close conn # sdk-golang/ziti/edge/impl/listener.go, older releases
      - unable to send listener established event # sdk-golang/ziti/edge/network/conn.go, older releases
      - unexpected error while retransmitting payload from [@/%s] # sdk-golang/xgress/retransmitter.go
      - write failed (%s), closing xgress # sdk-golang/xgress/xgress.go
      - failed to unmarshal xgress acknowledgement # router/xgress_edge/listener.go
      - 'unexpected error while retransmitting payload from [%s]' # sdk-golang/xgress
    meaning: >-
      A message could not be sent or read because its connection was being closed, or it is a check that should never
      fail. Look at it only if connections break at the same time.
