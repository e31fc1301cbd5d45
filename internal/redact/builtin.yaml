# What zlog takes out by the name of a data key, and what it never takes out. Keys are compared without case, dots,
# dashes, underscores and spaces; a value of a key that is listed nowhere is still searched for patterns and for
# values that were seen elsewhere.
version: 1
keys:
  host: [host, hosts, hostnames, hostname, fqdn, domain, domainname, sni, servername, dnsname, dnsnames, machine, nodename, node_name,
    computer, workstation, remotehost, clienthost, serverhost, dbhost, _hostname, logsource, "host.name", "kubernetes.host",
    hosthostname, vhost, authority, upstream, proxy, gateway, san, sans, endpointhost, advertisehost]
  user: [user, users, username, "user.name", login, loginname, account, accountname, upn, preferredusername, useridentity,
    owner, phone, telephone, mobile, fax, createdby, updatedby, requestedby, principal, subject_name, displayname, fullname, givenname, firstname, lastname, surname, actor]
  email: [email, emailaddress, mail]
  identity: [identity, identities, identityname, cn, commonname, o, ou, organization, organizationalunit, endpointname, devicename,
    clientname, dialeridentity, hostingidentity, terminatoridentity, callerid,
    externalid, requestedname, determinedname, subject]
  service: [servicename, service, services, servicenames]
  router: [router, routers, edgerouters, routername, edgerouter, edgeroutername, ingressrouter, egressrouter, srcrouter, dstrouter]
  node: [nodeid, eventsrcid, leaderid, lastleaderid, serverid, peerid, ctrlid, controllerid, prevctrlid]
  # of Kubernetes; in strict mode only. What is under "namespace" is an event's, unless a pod stands beside it.
  pod: [pod, podname, "kubernetes.pod_name", "kubernetes.pod.name", "k8s.pod.name", "kubernetes.pod"]
  namespace: [namespacename, "kubernetes.namespace_name", "kubernetes.namespace.name", "kubernetes.namespace", "k8s.namespace.name", podnamespace]
patterns:
  # ziti agent cluster init USER PASSWORD NAME
  - {class: secret, regex: '\bagent (?:cluster|controller) init \S+ ([^\s"'']{3,})', mode: secrets}
  - {class: user, regex: 'ssh-(?:rsa|ed25519|dss) [A-Za-z0-9+/=]+ (\S+@[\w.\-]+)'}
allow:
  # whoever has these addresses has told nobody anything, and a diagnosis may rest on them; OpenZiti's packages make the users and the chain
  values: [admin, localhost, 127.0.0.1, 0.0.0.0, "::1", "::", 255.255.255.255,
    "ziti-controller:ziti-controller", "ziti-router:ziti-router", NF-INTERCEPT]
  # homes of the source code that log lines and stack dumps name, and of the documentation that reports refer to
  hosts: [github.com, gopkg.in, golang.org, go.dev, google.golang.org, cloud.google.com, etcd.io, go.yaml.in, openziti.io, netfoundry.io,
    k8s.io, go.uber.org, opentelemetry.io, honnef.co, filippo.io, rsc.io, gitlab.com, bitbucket.org, nhooyr.io,
    modernc.org, dario.cat, zgo.at, gotest.tools, mvdan.cc, sigs.k8s.io, openziti.org, letsencrypt.org, json-schema.org, sarifweb.azurewebsites.net]
# in these a node says what it is called itself
own: [nodeid, eventsrcid]
