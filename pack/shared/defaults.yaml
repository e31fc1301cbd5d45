# Settings that apply to all rules.
version: 1

programs: # whose lines also stand in the logs of which others; * is all
  common: "*"
  deployment: "*"
  tunnel: router
  sdk: tunnel router zrok cli
  controller: cli # a command repeats what the controller answered
  sdk-c: edge-tunnel
  edge-tunnel: sdk-c
  zrok: cli # a relative path such as cmd/zrok/share.go looks like that of the ziti CLI

told: # what steps may ask for, {host} and the like, and a line's own words tell; in commands that look and change nothing
  looks: [nc, ping, getent, nslookup, openssl, curl, ls, ss, ip, df, findmnt, namei, fuser, grep, head, tail, sort, wc, jq, ziti edge list, ziti fabric list, ziti edge policy-advisor]
  ignore: # the client's end of a connection is never the address to test
    - '\b(?:client_)?src_addr\[[^\]]*\]'
  texts:
    - '\bconnect to (?:tcp:|udp:)?(?P<address>(?P<host>\[[^\]]+\]|[^\s:]+)):(?P<port>\d+) failed'
    - 'creating route for \[s/[^\]]+\] on \[r/(?P<at>[^\]]+)\] \([^()]*: dial ' # the words are that router's, whoever repeats them
    - 'lookup (?P<name>[^\s:]+)(?: on \S+)?: '
    - 'dial (?:tcp|udp)[46]? (?P<host>\[[^\]]+\]|[^\s:]+):(?P<port>\d+)'
    - '\b(?:tls|tcp|dtls|wss?):(?://)?(?P<host>\[[^\]]+\]|[1-9A-Za-z][^\s:\]/]*):(?P<port>\d+)'
    - '\bhttps?://(?P<host>\[[^\]]+\]|[1-9A-Za-z][^\s:\]/"]*):(?P<port>\d+)'
    - 'getaddrinfo\((?:(?:tcp|udp):)?(?P<name>[^\s,:)]+)'
    - '\bctrl\[(?:https?://)?(?P<name>[A-Za-z][^\s:\]/]*)'
    - '\bctrl\[(?:https?://)?(?P<host>[A-Za-z][^\s:\]/]*):(?P<port>\d+)'
    - '\bctrl\[(?:https?://)?(?P<host>[A-Za-z][^\s:\]/]*)'
    - '\bclaim id \[(?P<externalId>[^\]]+)\]'
    - '\bservice(?:Name)?=?\[(?P<service>[^\]]+)\]' # a name may have blanks
    - '\bservice(?:Name)?(?:":|=|: ?)"(?P<service>[^"]+)"'
    - '\bservice(?:Name)?(?:=|:? )''(?P<service>[^'']+)'''
    - '\bservice(?:Name)?(?:=|: )(?P<service>[^\s\[\]",'']+)'
    - '\b(?:open|stat|mkdir|unlink|exec) (?P<path>/[^\s:]+): '
    - '\b(?:open|stat|mkdir|unlink|exec) (?P<file>/[^\s:]+): '

repeated: # what programs try again and again by themselves, and people, too: that it fails now and then is ordinary
  attempts:
    - dial a service
    - host a service
    - log in
    - log in with a password
    - log in with a certificate
    - log in through an identity provider
    - load an identity provider
    - give a second factor
    - renew a login
    - keep a login alive
    - enrol a device
    - enrol a device with its own certificate
    - enrol through an identity provider
    - check the state of a device
    - call the controller's API
    - open a TLS connection
    - connect to a controller
    - keep a connection to a controller
    - connect to another controller
    - accept logins of another controller
    - connect to an edge router
    - keep a connection to an edge router
    - connect to the server behind a service
    - check the server behind a service
    - build a link
    - keep a link
    - keep the network in order
    - report to a controller
    - take settings from a controller
    - keep a router's copy of the policies
    - follow the list of services
    - resolve names
    - carry data
    - end a connection
    - intercept a service
    - answer a request
    - clean up after ended sessions
    - apply a change to the model
  harmless:
    - {restart: 1m}
  retried: {noise: 10}
  on-demand: # silence may only mean that nobody asked, and a failure on a schedule is a job that did not run
    - dial a service
    - connect to the server behind a service
    - log in with a password
    - log in with a certificate
    - log in through an identity provider
    - give a second factor
    - enrol a device
    - enrol a device with its own certificate
    - enrol through an identity provider
  decisive: [pki, clock, operator, dns-failing, our-certificate-expired, disk-full, too-many-open-files, no-memory]
