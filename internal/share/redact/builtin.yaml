# Built-in redaction rules: the fields whose values are private, and the values that are never replaced. Field names
# are compared without case, dots, dashes, underscores and spaces. The values of unlisted fields are still searched for
# patterns and for private values that were learned elsewhere.
version: 1
keys:
  host: [host, hosts, hostnames, hostname, fqdn, domain, domainname, sni, servername, dnsname, dnsnames, machine, nodename, node_name,
    computer, workstation, remotehost, clienthost, serverhost, dbhost, _hostname, logsource, "host.name", "kubernetes.host",
    hosthostname, vhost, authority, upstream, proxy, gateway, san, sans, endpointhost, advertisehost]
  user: [user, users, username, "user.name", login, loginname, account, accountname, upn, preferredusername, useridentity,
    owner, phone, telephone, mobile, fax, createdby, updatedby, requestedby, principal, subject_name, displayname, fullname, givenname, firstname, lastname, surname, actor,
    familyname, middlename, nickname]
  email: [email, emailaddress, mail]
  identity: [identity, identities, identityname, cn, commonname, o, ou, organization, organizationalunit, endpointname, devicename,
    clientname, dialeridentity, hostingidentity, terminatoridentity, callerid,
    externalid, requestedname, determinedname, subject]
  service: [servicename, service, services, servicenames]
  router: [router, routers, edgerouters, routername, edgerouter, edgeroutername, ingressrouter, egressrouter, srcrouter, dstrouter]
  device: [mac, macs, macaddr, hwaddr, hardwareaddr, hardwareaddress, physicaladdress, bssid]
  node: [nodeid, eventsrcid, leaderid, lastleaderid, serverid, peerid, ctrlid, controllerid, prevctrlid]
  # Kubernetes, in strict mode only. A plain "namespace" field is an OpenZiti event's, unless a pod field is beside it.
  pod: [pod, podname, "kubernetes.pod_name", "kubernetes.pod.name", "k8s.pod.name", "kubernetes.pod"]
  namespace: [namespacename, "kubernetes.namespace_name", "kubernetes.namespace.name", "kubernetes.namespace", "k8s.namespace.name", podnamespace]
# Commands that take a secret without a telling flag name. A flag that is not listed under switches takes a value.
commands:
  - {name: agent cluster init, argument: 2}      # USER PASSWORD NAME
  - {name: agent controller init, argument: 2}
  - {name: agent c init, argument: 2}
  - {name: db add-debug-admin, argument: 3}      # FILE USER PASSWORD
  - {name: create authenticator updb, argument: 3, switches: [-j, --output-json, --output-request-json, --verbose]}
  - {name: update authenticator updb, flags: [-c, -n]}
  - {name: edge login, flags: [-p, --password, -t, --token]}
  - {name: edge init, flags: [-p, --password]}
  - {name: edge quickstart, flags: [-p, --password]}
  - {name: zrok enable, argument: 1, switches: [--headless, -v, --verbose, -p, --panic]}
  - {name: zrok2 enable, argument: 1, switches: [--headless, -v, --verbose, -p, --panic]}
  - {name: zrok admin create account, argument: 2, switches: [-v, --verbose, -p, --panic]}   # EMAIL PASSWORD
  - {name: verify_mfa, flags: [-c, --authcode]}
  - {name: submit_mfa, flags: [-c, --authcode]}
  - {name: remove_mfa, flags: [-c, --authcode]}
  - {name: generate_mfa_codes, flags: [-c, --authcode]}
  - {name: get_mfa_codes, flags: [-c, --authcode]}
patterns:
  # The quickstart's ziti-cli-functions.sh, and the prompt of the package's bootstrap.bash, whose default is a password too.
  - {class: secret, mode: secrets, regex: 'ZITI_PWD overridden: +(\S.*?)(?:(?:\\n)?"[ ,}]|"$|: |\]\} |\]? [\w.-]+=|\s*(?m:$))'}
  - {class: secret, mode: secrets, regex: 'Set password for ''[^'']*'' \[([^\]]+)\]:'}
  - {class: secret, mode: secrets, regex: 'Set password for ''[^'']*''(?: \[[^\]]*\])?: +(\S+?)(?:(?:\\n)?"[ ,}]|"$|\s*(?m:$))'}
  - {class: user, regex: 'ssh-(?:rsa|ed25519|dss) [A-Za-z0-9+/=]+ (\S+@[\w.\-]+)'}
  # A tunneler's message that a shipper has separated from its header.
  - {class: identity, regex: ' client\[(\pL[^\[\]:"\\]*)\]'}
  - {class: identity, regex: 'identity\[(\pL[^\[\]:"\\]*)\]'}
  # The C SDK's ziti_dump, which the Apple tunneler writes to its log, and hostnamectl.
  - {class: device, regex: '(?:Device|Machine) ID: +([\w\-]{8,})'}
  - {class: host, regex: 'Hostname: +([\w.\-]+)/'}
  - {class: host, regex: 'Hostname: +[\w.\-]+/([\w.\-]+)'}
  - {class: word, regex: '\] claims(\{ .*\})'}
  # An IP address as Go prints its bytes, and as FTP sends it.
  - {class: host, regex: ' 0 255 255 (\d{1,3}(?: \d{1,3}){3})\]'}
  - {class: host, regex: '\[(10(?: \d{1,3}){3})\]'}
  - {class: host, regex: '\[(172 (?:1[6-9]|2\d|3[01])(?: \d{1,3}){2})\]'}
  - {class: host, regex: '\[(192 168(?: \d{1,3}){2})\]'}
  - {class: host, regex: 'PORT (\d{1,3}(?:,\d{1,3}){3}),\d'}
  - {class: host, regex: 'Passive Mode \((\d{1,3}(?:,\d{1,3}){3}),\d'}
  # The ziti CLI: a login, a filter, a row of the policy advisor, and a service's config.
  - {class: user, regex: ' login (?:[^|;&"]* )?(?:-u|--username)[ =]+["'']?(\w[\w.@\-]*)'}
  - {class: name, regex: '[''" .(]name (?:=|!=|i?contains) \\?"([^"\\$<]+)'}
  - {class: identity, regex: '(?:OKAY |ERROR): ([^:]+?) \(\d+\) -> '}
  - {class: service, regex: '\) -> (.+?) \(\d+\) Common Routers'}
  - {class: host, regex: '"address(?:es)?\\*": [\[ ]*\\*"((?:[\w\-]+\.)+[a-z]+)\\*"'}
allow:
  # These identify no one, and a diagnosis may depend on them. OpenZiti's packages create the users and the chain.
  values: [admin, localhost, 127.0.0.1, 0.0.0.0, "::1", "::", 255.255.255.255,
    "ziti-controller:ziti-controller", "ziti-router:ziti-router", NF-INTERCEPT,
    kubernetes.io, app.kubernetes.io, node.kubernetes.io, node-role.kubernetes.io, topology.kubernetes.io, helm.sh,
    cert-manager.io, docker.io, registry-1.docker.io, ghcr.io, quay.io,
    netfoundry.io] # for links to the documentation; its subdomains are the controllers and routers of customers
  # Hosts of the source code that logs and stack traces refer to, and of the documentation that reports link to.
  hosts: [github.com, gopkg.in, golang.org, go.dev, google.golang.org, cloud.google.com, etcd.io, go.yaml.in, openziti.io,
    k8s.io, go.uber.org, opentelemetry.io, honnef.co, filippo.io, rsc.io, gitlab.com, bitbucket.org, nhooyr.io,
    modernc.org, dario.cat, zgo.at, gotest.tools, mvdan.cc, sigs.k8s.io, openziti.org, letsencrypt.org, json-schema.org, sarifweb.azurewebsites.net]
# Fields in which a node logs its own name.
own: [nodeid, eventsrcid]
