version: 1

reasons:
  - id: not-a-ziti-peer
    because: the other side does not use OpenZiti's protocol
    whose: operator
    texts:
      - could not negotiate connection with %v, invalid header
      - channel synchronization
      - magic mismatch
      - {text: short read, end: true}
      - unexpected content type
    meaning: Something connected that does not use the protocol of OpenZiti, or closed the connection at once.
    causes:
      - cause: a scanner, health check or browser on a port for routers or clients
        check: the remote address
      - cause: a router or client that was sent to the wrong port
        check: the ports in the configuration
    steps:
      - do: 'Look at the remote address: if it is unknown, it is a scanner, and nothing needs to be done.'
      - do: If it is one of your routers or clients, correct the port in its configuration, and restart it.
        machine: on the side that dials
        danger: The restart cuts off the connections that run through it.

  - id: peer-said-no
    because: the other side refused
    whose: target
    texts:
      - hello rejected
      - 'hello rejected: busy'
      - 'hello rejected: not-permitted'
      - server did not support requested channel version
      - new underlay for '%s' not accepted
    meaning: >-
      The other side understood the hello and refused the connection. `busy`: it accepts no more at the moment.
      `not-permitted`: it will not accept this client until something about it changes. `new underlay`: a further
      connection for a channel that no longer exists or is another one.
    beside: '`hello rejected` is new with the library of 2.1. In 2.1.0-pre2 nothing sends `busy` or `not-permitted` yet.'
    causes:
      - cause: the channel that the connection was to join has ended in the meantime
        check: '`channel is closed` or `incorrect group secret` after it; the dialling side begins again by itself'
      - cause: the releases are too far apart
        check: '`channel version`; the versions of both'
      - cause: anything else
        check: the log of the other side at that second
    steps:
      - do: 'Read the log of the other side at that second: it says why.'
        command: sudo journalctl -u {.service} --since "{.time}"
        machine: on the other side's host

  - id: address-malformed
    because: the address cannot be read
    whose: operator
    texts:
      - address (%v) not parsed
      - missing port in address
      - too many colons in address
      - unknown port
      - invalid port
      - unsupported protocol scheme
    meaning: The address itself cannot be understood; nothing was sent.
    causes:
      - cause: the port is missing, or there is `https://` where `tls:` belongs
        check: the text repeats the address
      - cause: an IPv6 address without brackets
        check: write [2001:db8::1]:443
      - cause: a variable in a template stayed empty
        check: an address such as `tls::1280`
    steps:
      - do: Find the address in the configuration.
        command: grep -n "{.address}" {.file|the configuration file}
        machine: on {.at|the host that wrote the line}
      - do: Correct it (`tls:HOST:PORT` for routers and controllers, `https://HOST:PORT` for the API), and start the program.
        machine: on {.at|the host that wrote the line}

  - id: proxy-refused
    because: the HTTP proxy refused it
    whose: network
    texts:
      - unable to connect to proxy server at %s
      - received %v instead of 200 OK in response to connect request to proxy server at %s
      - proxyconnect tcp
      - Proxy Authentication Required
    meaning: The connection goes through an HTTP proxy, and the proxy refused it.
    causes:
      - cause: the proxy requires a name and password (407)
        check: the number in the text
      - cause: the proxy does not allow this host or port (403)
        check: its log
      - cause: a forgotten proxy setting
        check: env | grep -i proxy; systemctl show SERVICE -p Environment; `proxy` in the configuration
    steps:
      - do: See where the proxy is set.
        command: env | grep -i proxy; systemctl show {.service} -p Environment -p EnvironmentFiles; grep -n -A4 proxy {.config|its configuration file}
        machine: on {.at|the host that wrote the line}
      - do: If this network needs the proxy, ask its administrator to allow the host and port.
      - do: If not, remove the setting, and restart the program.
        machine: on {.at|the host that wrote the line}
        danger: First try whether the host can be reached without it (`nc -vz HOST PORT`). The restart cuts off connections.

  - id: gateway-error
    because: a proxy in front of the server got no answer
    whose: target
    texts:
      - '502 Bad Gateway'
      - '504 Gateway Timeout'
    meaning: A proxy or load balancer answered instead of the server, because the server did not.
    causes:
      - cause: the server behind the proxy is down or restarts
        check: systemctl status SERVICE on the server
      - cause: the proxy looks for it at the wrong address or port
        check: its configuration and log
    steps:
      - do: See whether the server runs.
        command: systemctl status {.service}
        machine: on the server behind the proxy
      - do: 'If it runs, read the log of the proxy: it says which address it tried.'
        machine: on the proxy

  - id: server-unavailable
    because: the server accepts no requests at the moment
    whose: target
    texts:
      - '503 Service Unavailable'
    meaning: The server, or a load balancer in front of it, says that it cannot answer requests at the moment.
    causes:
      - cause: a clustered controller has no leader, so nothing can be changed
        check: ziti agent cluster list on a controller
      - cause: a controller is overloaded and took too long
        check: 'its log: `timeout for request hit`'
      - cause: a load balancer finds no healthy server
        check: its own page or log
    steps:
      - do: See whether the controllers have a leader and are connected.
        command: ziti agent cluster list
        machine: on a controller's host
      - do: If they have one, look at the load of the controller, and at its log of that second.
        command: uptime; sudo journalctl -u ziti-controller --since "{.time}"
        machine: on the controller's host

  - id: token-expired
    because: its login has expired
    whose: self
    texts:
      - token is expired
      - token has expired
    meaning: The token of the login has expired. Programs renew it by themselves.
    causes:
      - cause: the device slept, or had no network when it should have renewed the login
        check: it works again within a minute
      - cause: the clocks of the two sides differ
        check: timedatectl on both
      - cause: a person or script uses an old login
        check: the time of the last login
    steps:
      - do: 'Wait a minute: if it works again, nothing needs to be done.'
      - do: If it stays, compare the clocks of both sides.
        command: timedatectl
        machine: on both hosts
      - do: If you see it at the command line, log in again.
        command: ziti edge login {.host}:{.port} -u {.user|the user name}
        machine: where you work

  - id: token-from-the-future
    because: the clocks of the two sides differ
    whose: clock
    texts:
      - token used before issued
      - token is not valid yet
    meaning: The token of the login starts later than the time on the side that checks it. The clocks differ.
    causes:
      - cause: the clock of the side that checks is behind, or that of the issuer ahead
        check: timedatectl on both
    steps:
      - do: Compare the clocks of both sides, and let a time server (NTP) set both.
        command: timedatectl; sudo timedatectl set-ntp true
        machine: on both hosts
        danger: A large jump of the clock can end logins on that host.

  - id: token-not-trusted
    because: its login is not from a trusted issuer
    whose: operator
    texts:
      - token is unverifiable
      - token has invalid issuer
      - token has invalid audience
      - token is malformed
    meaning: >-
      The side that checks the token of the login does not know the key that signed it, or the token was made for another
      audience, or it is no token.
    beside: '`token signature is invalid` is `token-signed-with-another-key`.'
    causes:
      - cause: the controller or identity provider that signed it has a new key, and this side does not have it yet
        check: it ends after some minutes
      - cause: the token is from another network or an old installation
        check: the address at which the client logged in
      - cause: '`malformed`: what came is no such token, as from a client with an older kind of login, or a script'
        check: the address or identity in the record
      - cause: '`issuer`, `audience`: the settings of the identity provider and of the controller differ'
        check: ziti edge list ext-jwt-signers
    steps:
      - do: 'Log in again: this gets a token signed with the present key.'
      - do: If it stays, compare issuer and audience at the identity provider with the controller's settings.
        command: ziti edge list ext-jwt-signers
        machine: wherever you are logged in as an administrator

  - id: token-signed-with-another-key
    because: the token was signed with another key
    whose: operator
    texts:
      - token signature is invalid
    meaning: The signature of the token does not fit the key or certificate with which this side checks it.
    causes:
      - cause: >-
          the address in the enrolment token leads to another server, or to a proxy that ends TLS itself: the certificate
          there is not the one that signed the token
        check: openssl s_client -connect HOST:PORT </dev/null | openssl x509 -noout -subject -issuer
      - cause: the signer has a new key or certificate since the token was made
        check: a new token works
      - cause: the token is from another network or an old installation
        check: the address at which it was made
    steps:
      - do: >-
          With an enrolment token, see which certificate is shown at the address in the token: it must be the controller's
          own.
        command: openssl s_client -connect {.host}:{.port} </dev/null | openssl x509 -noout -subject -issuer
        machine: on {.at|the host that wrote the line}
      - do: If a proxy or load balancer answers, let it pass TLS through unopened.
      - do: Then get a new token; with a login, log in again.

  - id: second-factor-due
    because: a new MFA code is needed
    whose: operator
    texts:
      - MFA has never been passed
      - last MFA check exceeded timeout of %s
      - MFA not resupplied during grace period
    meaning: A policy requires MFA, and the router has no valid proof of it.
    beside: No policy and no certificate is the cause.
    causes:
      - cause: nobody has entered a code since the login, or the time that the policy allows has run out
        check: 'the words: `never`, `exceeded timeout`, `grace period` (after sleep or unlocking)'
      - cause: >-
          the router was restarted: up to 2.0 it forgets the codes that were given before, and does not read them from the
          login
        check: the client lost this router shortly before
    steps:
      - do: >-
          Enter a new code on the device. If it does not ask for one, disable the identity and enable it again, or log in
          again.
        machine: on the client

  - id: command-failed
    because: a command that it called has failed
    whose: self
    texts:
      - exit status %d
      - 'signal: killed'
    meaning: This program called another one, such as `iptables` or `resolvectl`, and that ended with an error.
    causes:
      - cause: it lacks the right, for example without root or in a container
        check: the words after the number or in the line before
      - cause: it does not fit this system
        check: run it by hand
      - cause: '`signal: killed`: the system ended it, usually for lack of memory'
        check: sudo journalctl -k | grep -i oom
    steps:
      - do: 'Read the words after the number and the line before: they say what the command is missing.'
      - do: If they say nothing, see what rights the service has.
        command: systemctl show {.service} -p User -p AmbientCapabilities
        machine: on {.at|the host that wrote the line}

  - id: json-malformed
    because: what it read is not valid JSON
    whose: operator
    texts:
      - invalid character '%s' looking for beginning of value
      - unexpected end of JSON input
      - 'json: cannot unmarshal'
      - invalid character '%s' after
      - invalid character '%s' in
    meaning: The program expected JSON and got something else.
    causes:
      - cause: '`''<''`: a web page came, from a proxy, a login page or the wrong server'
        check: curl -i on the same URL
      - cause: '`unexpected end`: the file or answer is empty or cut, as after a full disk'
        check: ls -l FILE
      - cause: 'a file edited by hand: a comma or quote too many or too few'
        check: jq . FILE
    steps:
      - do: With an address in the line, see what answers there.
        command: curl -ki {.url|the URL}
        machine: on {.at|the host that wrote the line}
      - do: With a file in the line, see whether it is empty, and where it fails.
        command: ls -l {.file}; jq . {.file} >/dev/null
        machine: on {.at|the host that wrote the line}
      - do: Correct the address, or restore the file from a backup.
        danger: 'Copy the damaged file away first: an identity file may hold the only private key.'

  - id: yaml-malformed
    because: the configuration is not valid YAML
    whose: operator
    texts:
      - 'yaml: line %d: mapping values are not allowed in this context'
      - 'yaml: line %d: found character that cannot start any token'
      - found a tab character that violates indentation
      - could not find expected ':'
      - did not find expected key
      - 'yaml: unmarshal errors'
    meaning: The configuration file is not valid YAML.
    causes:
      - cause: wrong indentation, or a tab
        check: the line in the text and the one before it
      - cause: 'a value with `: `, `#`, `@` or `%` without quotes'
        check: the same
      - cause: a placeholder of a template that was not replaced
        check: grep -n "{{\|\${" FILE
    steps:
      - do: Look at the line that the text names and at the one before it, and for tabs and placeholders.
        command: grep -nP "\t|\{\{|\$\{" {.file|the configuration file}
        machine: on {.at|the host that wrote the line}
      - do: Correct the line, indented with spaces only, and start the program.
        machine: on {.at|the host that wrote the line}

  - id: value-of-wrong-type
    because: a setting has the wrong kind of value
    whose: operator
    texts:
      - 'interface conversion: interface {} is %s, not %s'
      - 'interface conversion: interface {} is nil, not %s'
    meaning: A setting has the wrong kind of value, and the program ended in a panic instead of saying which.
    beside: In a request of a client, and not at the start, it is a defect of the program.
    causes:
      - cause: 'a number or word without or with quotes: `is int, not string`'
        check: 'the function below the panic names the section: `loadApiSection`, `loadCtrl…`'
      - cause: 'a heading with nothing below it: `is nil`'
        check: headings whose lines are commented out
    steps:
      - do: 'Find the section: its name is in the functions in the lines below the panic.'
      - do: >-
          Correct the setting there (quotes around words, none around numbers, something below each heading), and start the
          program.
        machine: on {.at|the host that wrote the line}

  - id: time-or-number-unreadable
    because: a time or number cannot be read
    whose: operator
    texts:
      - 'time: missing unit in duration'
      - 'time: unknown unit'
      - 'time: invalid duration'
      - 'strconv.Atoi: parsing'
      - 'strconv.ParseInt: parsing'
      - 'strconv.ParseBool: parsing'
    meaning: A time or number cannot be read.
    causes:
      - cause: a time without a unit
        check: 'write 30s, 5m or 12h; days do not exist: 24h'
      - cause: a word, an empty value or a space where a number belongs
        check: the text repeats the value
    steps:
      - do: 'Find the value in the configuration: the text repeats it in quotes.'
        command: grep -n "{.value}" {.file|the configuration file}
        machine: on {.at|the host that wrote the line}
      - do: Correct it (times as 30s, 5m or 24h, numbers without words or spaces), and start the program.
        machine: on {.at|the host that wrote the line}
