package evidence

import (
	"cmp"
	"maps"
	"slices"
	"strconv"
	"strings"
	"time"

	"zlog/internal/base/textutil"
	"zlog/internal/base/timefmt"
	"zlog/internal/data/diagnosis"
)

// presentedChain is a certificate chain that a node presents to others.
type presentedChain struct {
	*PEMSetting
	role string // "server" or "client"
	ca   []*Certificate
}

// chains returns the provided chains of an identity, server certificates first.
func (id *Identity) chains() []presentedChain {
	var chains []presentedChain
	for _, l := range append([]*PEMSetting{id.Server}, id.Alternates...) {
		if l.leaf() != nil {
			chains = append(chains, presentedChain{l, "server", id.CA.certificates()})
		}
	}
	if leaf := id.Client.leaf(); leaf != nil &&
		(id.Server.leaf() == nil || id.Server.leaf().Fingerprint != leaf.Fingerprint) {
		chains = append(chains, presentedChain{id.Client, "client", id.CA.certificates()})
	}
	return chains
}

// meshChains returns the provided chains that a controller presents to its peers.
func (n *Node) meshChains() []presentedChain {
	id := n.Identities[0]
	return slices.DeleteFunc(id.chains(), func(p presentedChain) bool {
		return slices.Contains(id.Alternates, p.PEMSetting)
	})
}

func citeCertificate(c *Certificate, node, detail string) Citation {
	return Citation{c.Position, KindCertificates, node, "CN=" + c.CommonName + " " + detail}
}

func (c *Certificate) baseFileName() string { return baseName(c.Source) }

func (r *Report) checkCertificates(n *Node) {
	checked := map[string]bool{}
	for _, id := range n.Identities {
		for _, chain := range id.chains() {
			if leaf := chain.leaf(); !checked[leaf.Fingerprint] {
				checked[leaf.Fingerprint] = true
				o := n.newOutcome(Expired)
				o.addValues("path", chain.absolutePath())
				r.checkDates(o, chain, n.renewalOf(id, chain))
			}
		}
		r.checkSANs(n, id)
	}

	if slices.ContainsFunc(n.pemSettings(), func(l *PEMSetting) bool { return l.Certificates == nil }) {
		r.skip(n.Source, CertificatesMissing)
	}
	if n.clustered() {
		r.checkSPIFFEID(n)
	}
}

func (n *Node) renewalOf(id *Identity, chain presentedChain) Renewal {
	switch {
	case slices.Contains(id.Alternates, chain.PEMSetting):
	case n.Kind == diagnosis.Controller:
		return renewController
	case id == n.Identities[0]:
		return renewRouter
	}
	return renewAtIssuer
}

// checkDates checks a leaf and the CA certificates that it needs. Other certificates in a bundle do not matter.
func (r *Report) checkDates(o Outcome, chain presentedChain, renewal Renewal) {
	valid := func(cert *Certificate) bool { return cert.validAt(r.Time) }
	leaf := chain.leaf()
	needed := pathToAnchor(leaf, chain.Certificates, chain.ca, valid)
	if needed == nil {
		needed = pathToAnchor(leaf, chain.Certificates, chain.ca, anyCertificate)
	}
	if needed == nil { // without an anchor, only the leaf and its direct issuer are known to be needed
		needed = []*Certificate{leaf}
		issuers := slices.DeleteFunc(slices.Clone(chain.Certificates), func(cert *Certificate) bool {
			return cert.KeyID != leaf.SignedBy || cert.SignedBy == cert.KeyID
		})
		if len(issuers) > 0 && !slices.ContainsFunc(issuers, valid) {
			needed = append(needed, issuers[0])
		}
	}
	r.noteExpiries(needed, renewal)

	invalid := slices.IndexFunc(needed, func(cert *Certificate) bool { return !valid(cert) })
	cert := needed[max(invalid, 0)]
	date := cert.NotAfter.UTC()
	detail := "notAfter="
	if r.Time.Before(cert.NotBefore) {
		o.Check = NotYetValid
		date = cert.NotBefore.UTC()
		detail = "notBefore="
	}
	o.Cited = []Citation{citeCertificate(cert, o.Nodes[0], detail+date.Format(time.RFC3339))}

	if invalid < 0 {
		r.add(o)
		o.Check = NotYetValid
		r.add(o)
		return
	}

	role := chain.role
	if invalid > 0 {
		role = "CA"
	}
	when := map[string]string{
		"logs": "the end of the logs", "collection": "the time of collection", "clock": "the current time",
	}[r.TimeSource]
	o.fail("role", role, "subject", cert.CommonName, "file", cert.baseFileName(), "date", timefmt.UTC.Labeled(date),
		"when", when, "time", timefmt.UTC.Labeled(r.Time))
	r.add(o)
}

// checkUnreferencedLeafDates checks the validity dates of leaf certificates that no configuration refers to. It skips a
// leaf if another with the same common name and role (client or server) is in use or valid. If there are
// configurations, a leaf that belongs to no node, such as a user's, is only noted.
func (r *Report) checkUnreferencedLeafDates() {
	type use struct {
		name   string
		server bool
	}
	useOf := func(c *Certificate) use { return use{c.CommonName, len(c.Hosts) > 0} }

	// Find the leaf that is current for each use.
	authorities := authoritiesByKey{}
	current := map[use]*Certificate{}
	inUse := map[use]bool{}
	for _, file := range r.set.certificates {
		leaf := leafOf(file.Certificates)
		if leaf.CA {
			authorities.add(file.Certificates)
			continue
		}
		known := current[useOf(leaf)]
		lastsLonger := known == nil || !inUse[useOf(leaf)] && !leaf.NotAfter.Before(known.NotAfter)
		if file.Used || leaf.validAt(r.Time) && lastsLonger {
			current[useOf(leaf)] = leaf
			inUse[useOf(leaf)] = file.Used
		}
	}

	belongsToNode := r.nodeCertificateTest()
	for _, file := range r.set.certificates {
		leaf := leafOf(file.Certificates)
		newer := current[useOf(leaf)]
		superseded := newer != nil && newer != leaf
		if file.Used || leaf.CA || superseded {
			continue
		}

		if len(r.Nodes) > 0 && !belongsToNode(leaf) {
			if !leaf.validAt(r.Time) {
				r.skip(file.Source, UnusedCertificate)
			}
			continue
		}

		o := Outcome{Check: Expired, Nodes: []string{r.subjectName(leaf)}}
		o.Mentions = append([]string{leaf.CommonName}, leaf.Hosts...)
		o.addValues("node", o.Nodes[0])

		renewal := renewAtIssuer
		if _, isRouter := r.set.routers.get(leaf.CommonName); isRouter {
			renewal = renewRouter
		}
		if _, id := leaf.trustDomainAndID(); id != "" {
			renewal = renewController
			o.addValues("kind", string(diagnosis.Controller))
		}

		issuers := authorities.issuersOf(file.Certificates)
		chain := presentedChain{&PEMSetting{Certificates: file.Certificates}, "client", issuers}
		if useOf(leaf).server {
			chain.role = "server"
		}
		r.checkDates(o, chain, renewal)
	}
}

// nodeCertificateTest returns a function that reports whether a leaf was issued to a controller, to a node that the
// logs or lists have, or for the host of a configuration whose own server certificate is missing.
func (r *Report) nodeCertificateTest() func(*Certificate) bool {
	hosts := map[string]bool{}
	for _, n := range r.Nodes {
		for _, id := range n.Identities {
			for _, address := range id.Addresses {
				if host := address.host(); host != "" && id.Server.leaf() == nil {
					_, parent, _ := strings.Cut(host, ".")
					hosts[host] = true
					hosts["*."+parent] = true
				}
			}
		}
	}
	return func(leaf *Certificate) bool {
		_, id := leaf.trustDomainAndID()
		_, isRouter := r.set.routers.get(leaf.CommonName)
		namesNode := id != "" || isRouter || r.logs.Inventory.WithID(leaf.CommonName) != nil
		return namesNode ||
			slices.ContainsFunc(leaf.Hosts, func(san string) bool { return hosts[strings.ToLower(san)] })
	}
}

// subjectName returns the name of the node that a certificate was issued to.
func (r *Report) subjectName(c *Certificate) string {
	if router, ok := r.set.routers.get(c.CommonName); ok {
		return router.Name
	}
	_, id := c.trustDomainAndID()
	return cmp.Or(id, c.CommonName, stem(c.Source))
}

func (r *Report) checkSANs(n *Node, id *Identity) {
	servers := append([]*PEMSetting{id.Server}, id.Alternates...)
	if slices.ContainsFunc(servers, func(setting *PEMSetting) bool { return setting.leaf() == nil }) {
		return
	}

	var leaves []*Certificate
	for _, setting := range append(servers, id.Client) {
		for _, c := range setting.certificates() {
			if !c.CA || c == setting.leaf() {
				leaves = append(leaves, c)
			}
		}
	}

	leaf := id.Server.leaf()
	o := n.newOutcome(HostNotInSANs)
	var uncovered []string
	hasHost := false
	for _, address := range id.Addresses {
		host := address.host()
		hasHost = hasHost || host != ""
		if host == "" && address.usesEnvVar() {
			r.skip(n.Source, AddressIsVariable)
		}
		if host != "" && !slices.Contains(uncovered, host) &&
			!slices.ContainsFunc(leaves, func(c *Certificate) bool { return c.matchesSAN(host) }) {
			uncovered = append(uncovered, host)
			o.Cited = append(o.Cited, n.cite(address))
		}
	}
	if !hasHost {
		return
	}

	o.Cited = append(o.Cited, citeCertificate(leaf, n.Name, "SANs="+strings.Join(leaf.Hosts, ", ")))
	if len(uncovered) > 0 {
		o.Mentions = append(o.Mentions, uncovered...)
		o.fail("host", textutil.And(uncovered), "file", leaf.baseFileName(), "sans", textutil.And(leaf.Hosts), "path",
			id.Server.absolutePath())
	}
	r.add(o)
}

func (r *Report) checkSPIFFEID(n *Node) {
	client := n.Identities[0].Client.leaf()
	var o Outcome
	for _, chain := range n.meshChains() {
		leaf := chain.leaf()
		ids := strings.Join(leaf.SPIFFEIDs, ",")
		o = n.newOutcome(SPIFFEID, citeCertificate(leaf, n.Name, "URI SANs="+cmp.Or(ids, "none")))
		o.addValues("role", chain.role, "file", leaf.baseFileName(), "spiffe", ids)

		switch _, id := leaf.trustDomainAndID(); {
		case ids == "":
			o.fail("problem", "missing")
		case id == "":
			o.fail("problem", "malformed")
		case client != nil && id != client.CommonName:
			o.fail("problem", "mismatch")
		}
		if o.Failed {
			break
		}
	}
	if o.Failed || client != nil && n.Identities[0].Server.leaf() != nil {
		r.add(o)
	}
}

func (n *Node) citeID() Citation {
	leaf := n.leaf()
	return citeCertificate(leaf, n.Name, "URI SANs="+cmp.Or(strings.Join(leaf.SPIFFEIDs, ","), "none"))
}

// meshID returns the ID by which peers know a controller.
func (n *Node) meshID() string {
	_, id := n.leaf().trustDomainAndID()
	return cmp.Or(id, n.ID)
}

func (r *Report) checkDuplicateIDs() {
	earlier := map[string][]*Node{} // by ID
	for _, n := range r.index.clustered {
		if n.ID == "" || n.Advertise.Value == "" || n.Advertise.usesEnvVar() {
			continue
		}
		others := firstFew(earlier[n.meshID()])
		earlier[n.meshID()] = append(earlier[n.meshID()], n)

		for _, p := range others {
			// Two configurations that name one certificate file are one node.
			if p.Advertise.Value == n.Advertise.Value || p.leaf().Position == n.leaf().Position ||
				r.inSeparateClusters(n, p) {
				continue
			}

			o := n.newOutcome(DuplicateID, p.citeID(), p.cite(p.Advertise), n.citeID(), n.cite(n.Advertise))
			o.Nodes = append(o.Nodes, p.Name)
			o.fail("shared", n.meshID(), "other", p.Name, "address", n.Advertise.Value, "other-address",
				p.Advertise.Value)
			r.add(o)
			break
		}
	}
}

// chainVerifiers returns the nodes that verify a controller's chain and whose CA bundle was provided. routers is keyed
// by the addresses of their controllers.
func (r *Report) chainVerifiers(n *Node, routers map[string][]*Node) []*Node {
	verifiers := r.peers(n)
	if n.Kind == diagnosis.Controller && n.Advertise.host() != "" {
		verifiers = append(verifiers, routers[n.Advertise.Value]...)
	}
	return slices.DeleteFunc(verifiers, func(v *Node) bool { return v.Identities[0].CA.certificates() == nil })
}

// checkTrust verifies each controller's chains against the CA bundles of its peers and routers.
func (r *Report) checkTrust() {
	routers := map[string][]*Node{} // by the addresses of their controllers
	for _, n := range r.Nodes {
		for _, e := range n.Endpoints {
			if known := routers[e.Value]; len(known) == 0 || known[len(known)-1] != n {
				routers[e.Value] = append(known, n)
			}
		}
	}

	rejectedBy := map[*Node][]*Node{}
	var failures []Outcome
	var owners []*Node // the node of each failure
	for _, n := range r.Nodes {
		verifiers := r.chainVerifiers(n, routers)
		peersUnknown := len(verifiers) == 0 && n.clustered()
		if peersUnknown && n.Source != "" && n.Identities[0].CA.certificates() != nil {
			verifiers = []*Node{n} // peers normally use the same bundle
		}
		if len(verifiers) == 0 || len(n.meshChains()) == 0 {
			continue
		}

		o, rejecting := n.verifyChains(verifiers)
		switch {
		case o.Failed:
			rejectedBy[n] = rejecting
			failures = append(failures, o)
			owners = append(owners, n)
		case verifiers[0] != n:
			r.add(o)
		}
	}

	// When controllers reject each other, report the one that more nodes reject. On a tie, report the one that is
	// not a member, or else the last.
	blame := func(n *Node) []int {
		outsider := 1
		if r.isVoter(n) {
			outsider = 0
		}
		return []int{len(rejectedBy[n]), outsider, n.order}
	}
	for i, n := range owners {
		if slices.ContainsFunc(rejectedBy[n], func(v *Node) bool {
			return !slices.Contains(rejectedBy[v], n) || slices.Compare(blame(n), blame(v)) >= 0
		}) {
			r.add(failures[i])
		}
	}
}

// checkTrustWithoutConfigs checks trust between controllers when their certificates were provided without any
// configuration. A CA bundle is assigned to the controller whose ID is in its path. If there is only one bundle and
// some chain verifies against it, it is assigned to all controllers.
func (r *Report) checkTrustWithoutConfigs() {
	var bundles []*certificateFile
	chains := map[string][]*certificateFile{} // by controller ID
	for _, file := range r.set.certificates {
		leaf := leafOf(file.Certificates)
		if _, id := leaf.trustDomainAndID(); leaf.CA {
			bundles = append(bundles, file)
		} else if id != "" && len(file.Certificates) > 1 {
			chains[id] = append(chains[id], file)
		}
	}
	if len(r.Nodes) > 0 || len(chains) < 2 {
		return
	}

	// A file with only an intermediate is more likely a signing certificate than a bundle.
	bundles = slices.DeleteFunc(bundles, func(file *certificateFile) bool {
		return !slices.ContainsFunc(file.Certificates, func(c *Certificate) bool { return c.SignedBy == c.KeyID })
	})

	anchors := authoritiesByKey{}
	named := map[string][]*certificateFile{} // the bundles, by the phrases in their paths
	for _, bundle := range bundles {
		anchors.add(bundle.Certificates)
		for _, element := range splitPath(bundle.Source) {
			for _, phrase := range phrases(element) {
				if known := named[phrase]; len(known) == 0 || known[len(known)-1] != bundle {
					named[phrase] = append(known, bundle)
				}
			}
		}
	}

	inferred := &Report{set: r.set}
	anchored := false
	for _, id := range slices.Sorted(maps.Keys(chains)) {
		// A controller can also have a web certificate under another root, so prefer a chain that reaches a bundle.
		trusted := slices.IndexFunc(chains[id], func(chain *certificateFile) bool {
			list := chain.Certificates
			return pathToAnchor(leafOf(list), list, anchors.issuersOf(list), anyCertificate) != nil
		})
		anchored = anchored || trusted >= 0

		identity := &Identity{}
		chain := &PEMSetting{Certificates: chains[id][max(trusted, 0)].Certificates}
		identity.Server = chain
		if len(chain.leaf().Hosts) == 0 {
			identity.Server = nil
			identity.Client = chain
		}
		if len(bundles) == 1 {
			identity.CA = &PEMSetting{Certificates: bundles[0].Certificates}
		} else if own := named[id]; len(own) == 1 {
			identity.CA = &PEMSetting{Certificates: own[0].Certificates}
		}

		inferred.Nodes = append(inferred.Nodes, &Node{Name: id, ID: id, Config: &Config{
			Kind: diagnosis.Controller, Cluster: &ClusterSection{}, Advertise: Setting{Value: id},
			Identities: []*Identity{identity},
		}})
	}

	if anchored {
		inferred.indexMembersAndLogs()
		inferred.indexNodes()
		inferred.checkTrust()
		r.Outcomes = append(r.Outcomes, inferred.Outcomes...)
	}
}

func (n *Node) verifyChains(verifiers []*Node) (o Outcome, rejecting []*Node) {
	for _, chain := range n.meshChains() {
		leaf := chain.leaf()
		o = n.newOutcome(Untrusted, citeCertificate(leaf, n.Name, "(leaf)"))
		var names []string
		for _, v := range verifiers {
			bundle := v.Identities[0].CA.certificates()
			if (v.Kind == diagnosis.Controller || chain.role == "server") &&
				pathToAnchor(leaf, chain.Certificates, bundle, anyCertificate) == nil {
				rejecting = append(rejecting, v)
				names = append(names, v.Name)
				o.Cited = append(o.Cited,
					citeCertificate(bundle[0], v.Name, "(first of "+strconv.Itoa(len(bundle))+" in the CA bundle)"))
			}
		}
		if len(rejecting) == 0 {
			continue
		}

		if other := rejecting[0].trustDomain(); other != "" && n.trustDomain() != "" && other != n.trustDomain() {
			o.addValues("domain", n.trustDomain(), "other-domain", other)
		}
		o.Nodes = append(o.Nodes, slices.DeleteFunc(slices.Clone(names), n.HasNameOrAddress)...)
		o.fail("role", chain.role, "file", leaf.baseFileName(), "verifiers", textutil.And(names), "verifier", names[0])
		break
	}
	return o, rejecting
}

func (n *Node) trustDomain() string {
	domain, _ := cmp.Or(n.Identities[0].Server.leaf(), n.Identities[0].Client.leaf()).trustDomainAndID()
	return domain
}

// checkTrustDomains notes controllers in different trust domains. Peers never compare them (controller/raft/mesh).
func (r *Report) checkTrustDomains() {
	for _, n := range r.Nodes {
		for _, p := range r.peers(n) {
			if a, b := n.trustDomain(), p.trustDomain(); a != "" && b != "" && a != b {
				o := n.newOutcome(TrustDomains, n.citeID(), p.citeID())
				o.Nodes = append(o.Nodes, p.Name)
				o.fail("domain", a, "other", p.Name, "other-domain", b)
				r.add(o)
				return
			}
		}
	}
}
