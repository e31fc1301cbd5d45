# Reasons: HTTP, proxy and channel protocol errors.
version: 1

reasons:
  - id: not-a-ziti-peer
    summary: peer is not speaking the OpenZiti channel protocol
    owner: operator
    texts:
      - could not negotiate connection with %v, invalid header
      - channel synchronization
      - magic mismatch
      - {text: short read, at-end: true}
      - unexpected content type
    meaning: The peer sent an invalid channel header or disconnected immediately.
    causes:
      - cause: A scanner, health check or browser connected to an OpenZiti port.
        check: look at the remote address.
        if: {not-text: [could not negotiate connection]}
      - cause: A router or client is configured with the wrong port.
        check: compare the configured ports.
      - {id: could-not-negotiate, if: {text: [could not negotiate connection]}}
    steps:
      - check: Check the remote address; an unknown one is probably a scanner and can be ignored.
        for: not could-not-negotiate
      - repair: If one of your routers or clients dialed the wrong port, correct its configuration and restart it.
        command: '@change-config'
        run-on: the dialing host
        warning: restarting drops all connections through this process.

  - id: peer-said-no
    summary: peer rejected the channel hello
    owner: target
    texts:
      - hello rejected
      - 'hello rejected: busy'
      - 'hello rejected: not-permitted'
      - server did not support requested channel version
      - new underlay for '%s' not accepted
    meaning: >-
      The peer understood the hello message but declined the connection. `busy` is temporary, `not-permitted` persists
      until the client changes, and `new underlay` means that the channel to be joined was closed or replaced.
    see-also: '`hello rejected` was added in 2.1. So far, nothing sends `busy` or `not-permitted`.'
    causes:
      - cause: The channel closed before the new underlay could join it; the dialer reconnects automatically.
        confirmed-by: [channel is closed, incorrect group secret]
      - cause: The two ends have no channel protocol version in common.
        check: compare the versions at both ends.
        if: {text: [channel version]}
      - cause: The peer rejected the connection for a reason that only it logs.
    steps:
      - investigate: Find the reason in the peer's log at that time.
        command: '@log-since {.peer-unit|the systemd unit of the peer} "{.time}"'
        run-on: "{.peer|the peer's host}"
        for: peer-error-unknown

  - id: address-malformed
    summary: malformed address
    owner: operator
    texts:
      - address (%v) not parsed
      - missing port in address
      - too many colons in address
      - unknown port
      - invalid port
      - unsupported protocol scheme
    meaning: The address could not be parsed, so no connection was attempted.
    causes:
      - cause: The address does not have the form `<protocol>:<host>:<port>`, or its protocol is unknown.
        confirmed-by: [not parsed]
      - cause: The port is missing.
        confirmed-by: [missing port in address]
      - cause: A `<host>:<port>` value has a prefix such as `tls:`, or an IPv6 address is missing its brackets.
        confirmed-by: [too many colons in address]
      - cause: The port is not a number from 1 to 65535.
        if: {text: [unknown port, invalid port]}
      - id: unsupported-protocol-scheme
        cause: The URL does not start with a scheme such as `http://` or `https://`.
        if: {text: [unsupported protocol scheme]}
      - cause: A template variable was empty, producing an address such as `tls::1280`.
      - {id: raft-peer, if: {text: [raft peer, appendEntries]}}
      # The address is that of a terminator or of another router, so it is not in this node's configuration.
      - {id: received, if: {text: [dial on invalid address, parsing link address, ctrl chan listener address]}}
    steps:
      - repair: >-
          Once the cluster has a leader, remove the member with this address if it is still listed, and add it as
          `tls:<host>:<port>`.
        for: raft-peer
      - repair: Write the URL with its scheme, as `http://<host>:<port>` or `https://<host>:<port>`.
        for: unsupported-protocol-scheme
      - check: Find the address in the configuration.
        command: grep -nF "{.address,.value}" {.file,.configuration|the configuration file}
        run-on: '{.at|the affected host}'
        for: not unsupported-protocol-scheme or raft-peer or received
      - repair: >-
          Use `tls:<host>:<port>` for control channels and links, `https://<host>:<port>` for a URL, and
          `<host>:<port>` for an advertised API or edge address. Then start the process.
        run-on: '{.at|the affected host}'
        for: not unsupported-protocol-scheme or raft-peer or received

  - id: value-empty
    summary: the name or path is empty
    owner: operator
    texts:
      - {text: id or name matching, at-end: true}
      - {text: found with id or name, at-end: true}
      - with id  not found
      - with name  not found
      - 'open : no such file or directory'
      - 'lookup : no such host'
    meaning: The message has nothing where the value should be.
    causes:
      - cause: A variable or a setting is not set.
      - cause: A list has a space after a comma, or ends with a comma.
        if: {program: cli}
      - {id: id-or-name, confirmed-by: [id or name]}
    steps:
      - check: Check the command or the configuration for an empty value, and write lists without spaces.
        for: id-or-name

  - id: proxy-refused
    summary: HTTP proxy connection failed
    owner: network
    texts:
      - unable to connect to proxy server at %s
      - received %v instead of 200 OK in response to connect request to proxy server at %s
      - proxyconnect tcp
      - Proxy Authentication Required
    meaning: The connection goes through an HTTP proxy, which rejected it or could not be reached.
    causes:
      - cause: The proxy requires a username and password.
        confirmed-by: [received 407, Proxy Authentication Required]
      - cause: The proxy does not allow this host or port.
        check: read the proxy's log.
        confirmed-by: [received 403]
      - cause: An obsolete proxy setting is still in effect.
        check: >-
          run `env | grep -i proxy` and `systemctl show <unit> -p Environment`, and look for `proxy` in the
          configuration.
      - {id: needs-credentials, if: {text: [received 407, Proxy Authentication Required]}}
    steps:
      - repair: Add the proxy's username and password to the proxy setting.
        command: '@change-unit'
        for: needs-credentials
      - check: Look for the proxy setting in the environment.
        command: printenv | grep -i proxy
        expect: the proxy's address. For a service, look in its unit and its configuration too.
        run-on: '{.at|the affected host}'
        for: not needs-credentials
      - case: the proxy is required
        repair: Correct its address, or ask its administrator to allow the host and port.
        for: not needs-credentials
      - case: it is not required
        repair: Remove the setting and restart the process.
        command: '@change-config'
        run-on: '{.at|the affected host}'
        warning: >-
          restarting drops the process's connections. Confirm first with `nc -vz <host> <port>` that the target is
          reachable without the proxy.
        for: not needs-credentials

  - id: gateway-error
    summary: bad gateway or gateway timeout
    passing: true
    owner: target
    texts:
      - '502 Bad Gateway'
      - 'code[502]' # the C SDK
      - 'code[504]'
      - '504 Gateway Timeout'
    meaning: A proxy or load balancer returned an error because the server behind it did not respond.
    resolved-meaning: A proxy or load balancer returned an error because the server behind it did not respond.
    causes:
      - cause: The server is down or restarting.
        check: run `systemctl status <unit>` on the server.
      - cause: The proxy forwards to the wrong address or port.
        check: review the proxy's configuration and log.
    steps:
      - check: Check the server's status.
        command: '@status {.peer-unit|the systemd unit of the peer}'
        expect: running, in which case the proxy cannot reach it.
        run-on: the server behind the proxy
      - case: the server is stopped
        repair: Start it.
        command: '@start {.peer-unit|the systemd unit of the peer}'
        run-on: the server behind the proxy
      - case: the server is running
        repair: Correct the backend address and port in the proxy's configuration.
        run-on: the proxy

  - id: server-unavailable
    summary: 503 Service Unavailable
    owner: target
    texts:
      - '503 Service Unavailable'
    meaning: The server or its load balancer is temporarily unable to handle requests.
    resolved-meaning: The server or its load balancer was temporarily unable to handle requests.
    causes:
      - cause: The cluster has no leader and cannot accept writes.
        check: run `ziti agent cluster list` on a controller.
        if: {only-for: [controller, router, cli]}
      - cause: The server is overloaded, and the request timed out.
        check: a controller logs `timeout for request hit`.
      - cause: The load balancer has no healthy backend.
        check: review the load balancer's status page or log.
    steps:
      - check: In a cluster, check that there is a leader.
        command: '@cluster list'
        expect: one leader, and every member connected. Otherwise, start the missing controllers.
        run-on: any controller's host
        if: {only-for: [controller, router, cli]}
        for: clustered
      - investigate: Check the controller's load and its log at that time.
        command: |-
          @show-load
          @log-since ziti-controller "{.time}"
        expect: >-
          a load above the number of CPUs, or errors to run zlog on. With neither, correct the load balancer's backend
          address or health check.
        run-on: the controller's host
        if: {only-for: [controller, router, cli]}
      - repair: Retry in a minute. If the error persists, check the server's load and its log, or ask its operator to.
        if: {except-for: [controller, router, cli]}

  - id: rate-limited
    summary: 429 Too Many Requests
    owner: target
    texts:
      - '429 Too Many Requests'
    meaning: The server, or a proxy in front of it, is limiting the rate of requests.
    resolved-meaning: The server, or a proxy in front of it, was limiting the rate of requests.
    steps:
      - repair: Retry in a minute. If the error persists, send fewer requests, or check the server's load and its limits.

  - id: token-expired
    summary: token is expired
    owner: self
    texts:
      - token is expired
      - token has expired
    meaning: The JWT is past its expiry time according to the host that validates it.
    resolved-meaning: The JWT was past its expiry time according to the host that validated it.
    causes:
      - cause: The device was asleep or offline when the token was due for refresh.
        check: the client recovers within a minute.
      - cause: There is clock skew between the two hosts.
        check: compare `timedatectl` on both.
      - cause: A user or script is reusing an old token.
        check: find out when it last logged in.
      - {id: enroll, if: {text: [enroll, enrollment]}}
    steps:
      - repair: Issue a new enrollment token, and enroll with it.
        for: enroll
      - check: Compare the clocks of the two hosts, and correct the one that is wrong.
        command: '@show-clock'
        expect: the same time on both.
        run-on: both hosts
        for: not enroll
      - case: the error came from the ziti CLI
        repair: Log in again.
        command: ziti edge login {.host}:{.port}
        if: {only-for: [cli]}
        for: not enroll
      - case: the clocks agree and the client does not refresh its token within a minute
        repair: Restart the client, so that it re-authenticates.
        warning: restarting drops its connections.
        for: not enroll

  - id: token-from-the-future
    summary: token is not valid yet (clock skew)
    owner: clock
    texts:
      - token used before issued
      - token is not valid yet
    meaning: The token's start time is in the future according to the host that validates it.
    resolved-meaning: The token's start time was in the future according to the host that validated it.
    causes:
      - cause: The validating host's clock is behind, or the issuer's is ahead.
        check: compare `timedatectl` on both.
    steps:
      - repair: Enable NTP time synchronization.
        command: sudo timedatectl set-ntp true
        run-on: both hosts
        warning: a large clock change can expire API sessions on that host.
      - confirm: Confirm that the clocks agree.
        command: '@show-clock'
        expect: the same time on both.
        run-on: both hosts

  - id: token-not-trusted
    summary: token could not be verified
    owner: operator
    texts:
      - token is unverifiable
      - token has invalid issuer
      - token has invalid audience
      - token is malformed
    meaning: The JWT is malformed, is signed with an unknown key, or has the wrong issuer or audience.
    see-also: For `token signature is invalid`, see `token-signed-with-another-key`.
    causes:
      - cause: The controller or identity provider rotated its signing key, and the new key has not propagated yet.
        check: the errors stop within minutes.
      - cause: The token comes from a different network or an earlier installation.
        check: find out which controller the client authenticated with.
      - cause: The value is not a JWT, as happens with a truncated token or that of a legacy API session.
        check: identify the sender from the logged address or identity.
        if: {text: [malformed]}
      - cause: The external JWT signer's issuer or audience does not match the identity provider's.
        check: run `ziti edge list ext-jwt-signers -j`.
        if: {text: [invalid issuer, invalid audience]}
      - {id: token-unverifiable, if: {text: [token is unverifiable, token is malformed]}}
    steps:
      - repair: >-
          Re-authenticate, by logging in again or turning the identity off and on, to get a token signed with the
          current key.
      - repair: >-
          If every token from the identity provider fails, list the external JWT signers, and correct the issuer or
          audience with `ziti edge update ext-jwt-signer`.
        command: ziti edge list ext-jwt-signers -j
        expect: an `issuer` or `audience` that differs from the token's `iss` or `aud` claim.
        warning: if others authenticate through this signer, changing its issuer or audience locks them out.
        for: not token-unverifiable

  - id: token-signed-with-another-key
    summary: token signature is invalid
    owner: operator
    texts:
      - token signature is invalid
    meaning: The JWT was not signed by the key or certificate used to verify it.
    causes:
      - cause: The URL in an enrollment token points to a different server or a TLS-terminating proxy.
        check: run `openssl s_client -connect <host>:<port> </dev/null | openssl x509 -noout -subject -issuer`.
      - cause: The signer's key or certificate changed after the token was issued.
        check: a new token works.
      - cause: The token comes from a different network or an earlier installation.
        check: look at the token's issuer URL.
    steps:
      - check: For an enrollment token, check that its URL serves the controller's own certificate.
        command: '@inspect-certificate {.host} {.port}'
        expect: your network's CA as the issuer.
        run-on: '{.at|the affected host}'
      - case: a proxy or load balancer terminates TLS
        repair: Switch it to TLS passthrough.
      - case: otherwise
        repair: Issue a new enrollment token, or re-authenticate to get a new access token.

  - id: second-factor-due
    summary: MFA posture check requires a new code
    owner: operator
    texts:
      - MFA has never been passed
      - last MFA check exceeded timeout of %s
      - MFA not resupplied during grace period
    meaning: A policy requires MFA, and the router has no current record that the user passed it.
    causes:
      - cause: >-
          No code was entered since authentication, the MFA timeout elapsed, or the grace period after wake or unlock
          ended.
      - cause: The router restarted. In 2.0, it loses its MFA state and does not recover it from the API session.
        check: the client disconnected from this router shortly before.
    steps:
      - repair: Enter a new MFA code. If there is no prompt, turn the identity off and on or re-authenticate.
        run-on: the client

  - id: command-failed
    summary: external command failed
    owner: self
    texts:
      - exit status %d
      - 'signal: killed'
    meaning: A helper command such as `iptables` or `resolvectl` exited with an error.
    causes:
      - cause: The command lacks privileges, for example because it runs without root or a required capability.
        check: read its output after the exit status or in the preceding line.
      - cause: The command is incompatible with this system.
        check: run it manually.
      - cause: The command was killed with SIGKILL before it finished.
        check: run `sudo journalctl -k | grep -i 'out of memory'`.
        if: {text: ['signal: killed']}
    steps:
      - investigate: Read the command's output after the exit status or in the preceding line.
      - check: If there is none, check the service's user and capabilities.
        command: '@show-unit {.unit|the systemd unit, such as ziti-router} -p User -p AmbientCapabilities'
        expect: the user, which is root if empty, and the capabilities that systemd grants it.
        run-on: '{.at|the affected host}'

  - id: template-malformed
    summary: syntax error in a chart's template
    owner: operator
    texts: # helm 3. The second text outranks the EOF of a connection.
      - 'parse error at (%s/templates/%s)'
      - 'parse error at (%s/templates/%s): unexpected EOF'
    meaning: Helm could not parse a template of the chart, so it applied nothing.
    resolved-meaning: Helm could not parse a template of the chart, so it applied nothing.
    causes:
      - cause: That version of the chart has a bug, or the local copy of the template was edited.
    steps:
      - repair: Use another version of the chart. `helm search repo openziti --versions` lists them.
        warning: keep `image.tag`, because an older release may not read what a newer one has stored.

  - id: json-malformed
    summary: invalid JSON
    owner: operator
    texts:
      - invalid character '%s' looking for beginning of value
      - unexpected end of JSON input
      - 'json: cannot unmarshal'
      - invalid character '%s' after
      - invalid character '%s' in
    meaning: A file or response could not be parsed as JSON.
    causes:
      - cause: The parser found `<`, so it was given HTML or XML, such as a proxy's error page.
        check: run `curl -i` on the same URL.
        if: {text: ["'<'"]}
      - cause: The file or response is empty or truncated.
        check: run `ls -l <file>`.
        if: {text: [unexpected end]}
      - cause: A manual edit introduced a syntax error or a value of the wrong type.
        check: run `jq empty <file>`.
    steps:
      - case: the message names a URL
        check: Inspect its response.
        command: '@curl -ki -m 10 {.url|the URL}'
        expect: JSON. An HTML page comes from a proxy or the wrong server.
        run-on: '{.at|the affected host}'
      - case: the message names a file
        check: Check its size and syntax.
        command: |-
          ls -l {.file}
          jq empty {.file}
        expect: a size of 0, or the line of the syntax error.
        run-on: '{.at|the affected host}'
      - repair: Correct the URL or the file, or restore the file from a backup.
        command: '@change-file'
        warning: copy the corrupt file first; an identity file may hold the only copy of a private key.

  - id: yaml-malformed
    summary: invalid YAML
    owner: operator
    texts:
      - 'yaml: line %d: mapping values are not allowed in this context'
      - 'yaml: line %d: found character that cannot start any token'
      - found a tab character that violates indentation
      - could not find expected ':'
      - did not find expected key
      - 'yaml: unmarshal errors'
    meaning: The configuration file could not be parsed.
    causes:
      - cause: A line is indented incorrectly or contains a tab.
        check: inspect the reported line and the one before it.
      - cause: 'A value containing `: `, `#`, `@` or `%` is not quoted.'
        check: inspect the reported line.
      - cause: A template placeholder was not expanded.
        check: run `grep -nF -e '{{' -e '${' <file>`.
    steps:
      - check: Inspect the reported line and the one before it, and search for tabs and unexpanded placeholders.
        command: grep -nP '\t|\{\{|\$\{' {.file|the configuration file}
        expect: any lines that have one. No output points to wrong indentation or a missing quote.
        run-on: '{.at|the affected host}'
      - repair: Fix the line, indenting with spaces only, and retry.
        run-on: '{.at|the affected host}'

  - id: value-of-wrong-type
    summary: setting has the wrong type
    owner: operator
    texts:
      - 'interface conversion: interface {} is %s, not %s'
      - 'interface conversion: interface {} is nil, not %s'
    meaning: The process panicked on a configuration value of an unexpected type, without naming the setting.
    see-also: If this panic occurs while handling a request rather than at startup, it is a bug.
    causes:
      - cause: A value is quoted incorrectly, so a number is read as a string or the reverse.
        check: the stack trace names the section, as in `loadApiSection` or `loadCtrl…`.
        if: {not-text: [is nil]}
      - cause: A key or section has no value.
        check: look for sections whose contents are commented out.
        if: {text: [is nil]}
    steps:
      - check: Identify the configuration section from the function names in the stack trace.
      - repair: Quote strings, leave numbers unquoted and fill in empty sections, then start the process.
        run-on: '{.at|the affected host}'

  - id: time-or-number-unreadable
    summary: invalid duration or number
    owner: operator
    texts:
      - 'time: missing unit in duration'
      - 'time: unknown unit'
      - 'time: invalid duration'
      - 'strconv.Atoi: parsing'
      - 'strconv.ParseInt: parsing'
      - 'strconv.ParseBool: parsing'
    meaning: A setting could not be parsed as a duration, number or boolean.
    causes:
      - cause: A duration has a missing or unsupported unit. Use 30s, 5m or 24h; days are not supported.
        if: {text: [duration, unknown unit]}
      - cause: A numeric or boolean setting is empty or contains stray text or spaces.
        if: {text: [parsing]}
    steps:
      - check: Search the configuration for the value quoted in the message.
        command: grep -nF "{.value}" {.file,.configuration|the configuration file}
        run-on: '{.at|the affected host}'
      - repair: Correct the value, using a plain number, `true`, `false` or a duration such as 30s or 24h, and retry.
        command: '@change-config'
        run-on: '{.at|the affected host}'
