package evidence

import (
	"encoding/json"
	"errors"
	"fmt"
	"net/netip"
	"slices"
	"strings"

	"zlog/internal/base/textutil"
)

// summarySchema identifies the reduced form of a Set that a bundle contains.
const summarySchema = "zlog.evidence/v1"

// reducedSet is a Set without the files: only the values that the checks use, with the relations between the files
// already resolved. Real certificates cannot be redacted, because changing a name breaks the signature.
type reducedSet struct {
	Schema         string             `json:"schema"`
	Configs        []*Config          `json:"configurations,omitempty"`
	Certificates   []*certificateFile `json:"certificates,omitempty"`
	MemberLists    []*MemberList      `json:"member_lists,omitempty"`
	Terminators    storedTerminators  `json:"terminators,omitzero"`
	Routers        []Router           `json:"routers,omitempty"`
	RouterTotal    int                `json:"router_total,omitempty"` // only in summaries without listings
	Links          []Link             `json:"links,omitempty"`
	Advice         []Advice           `json:"policy_advice,omitempty"`
	ServiceConfigs []ServiceConfig    `json:"service_configurations,omitempty"`
	Validations    []Validation       `json:"terminator_validations,omitempty"`
	Listings       []listing          `json:"listings,omitempty"`
	Collections    []*Collection      `json:"collections,omitempty"`
	Clients        []clientResult     `json:"clients,omitempty"`
	Devices        []deviceLog        `json:"devices,omitempty"`
	LeftOut        bool               `json:"left_out,omitempty"`
}

type storedTerminators struct {
	Rows  []Terminator `json:"rows"`
	Total int          `json:"total,omitempty"` // only in summaries without listings
}

// AliasFuncs holds one function per kind of private value, which returns the alias that replaces it. Each function must
// return the same alias for the same value.
type AliasFuncs struct {
	File, Node, Host, Service, Router, Identity, Name, ID, Fingerprint, Text func(string) string
}

// Names returns the names and IDs of the nodes that the files describe.
func (r *Report) Names() []string {
	var names []string
	for _, n := range r.Nodes {
		names = append(names, n.Name)
		if n.Clustered() {
			names = append(names, n.ID)
		}
	}
	for _, list := range r.set.memberLists {
		for _, m := range list.Members {
			names = append(names, m.ID)
		}
	}
	return names
}

// RedactedJSON returns a JSON file from which the same checks yield the same outcomes, or nil if there is no evidence.
// leftOut records that unrecognized files were not shared, so that the rest does not pass for the whole input.
func (r *Report) RedactedJSON(leftOut bool, alias AliasFuncs) []byte {
	s := r.set
	rows := len(s.terminators.Rows) + len(s.routers.Rows) + len(r.clients) + len(s.deviceLogs) +
		len(s.advice.Rows) + len(s.serviceConfigs) + len(s.listings.Rows)
	if len(s.configs)+len(s.certificates)+len(s.memberLists)+len(s.collections)+rows == 0 && !leftOut {
		return nil
	}

	// Encoding and decoding makes a deep copy that has none of the unexported fields.
	var out reducedSet
	data, _ := json.Marshal(reducedSet{
		Schema:         summarySchema,
		Configs:        s.configs,
		Certificates:   s.certificates,
		MemberLists:    s.memberLists,
		Terminators:    storedTerminators{Rows: s.terminators.Rows},
		Routers:        s.routers.Rows,
		Links:          s.links.Rows,
		Advice:         s.advice.Rows,
		ServiceConfigs: s.serviceConfigs,
		Listings:       s.listings.Rows,
		Validations:    s.validations.Rows,
		Collections:    s.collections,
		Clients:        r.clients,
		Devices:        s.deviceLogs,
		LeftOut:        leftOut,
	})
	_ = json.Unmarshal(data, &out)

	a := &aliaser{AliasFuncs: alias, keys: map[string]string{"": ""}}
	for _, c := range s.configs {
		for _, id := range c.Identities {
			for _, address := range id.Addresses {
				a.advertised = append(a.advertised, address.host())
			}
		}
	}

	for i, c := range out.Configs {
		c.Node = a.Node(r.Nodes[i].Name)
		c.Version = a.version(r.Nodes[i].Version)
		a.config(c)
	}
	for _, file := range out.Certificates {
		file.Source = a.File(file.Source)
		a.certificates(file.Certificates)
	}
	a.lists(&out)
	a.policies(&out)
	a.clients(out.Clients)
	a.devices(out.Devices)

	for _, c := range out.Collections {
		c.Versions = nil
		c.Units = nil
		c.Pods = nil
		c.Files = nil
		for i, m := range c.Missed {
			c.Missed[i] = CollectionFailure{Target: a.Text(m.Target), What: a.Text(m.What), Reason: a.Text(m.Reason),
				Required: m.Required}
		}
	}

	data, _ = json.MarshalIndent(out, "", "  ")
	return append(data, '\n')
}

// aliaser rewrites a copy of the evidence in place.
type aliaser struct {
	AliasFuncs
	advertised []string          // real hosts, for resolving wildcards
	keys       map[string]string // short replacements for key IDs
}

func (a *aliaser) config(c *Config) {
	c.Source = a.File(c.Source)

	omit := func(s *Setting) {
		if s.Value != "" {
			s.Value = "(omitted)"
		}
	}
	omit(&c.DB)
	for _, section := range []*ClusterSection{c.Cluster, c.Raft} {
		if section != nil {
			omit(&section.DataDir)
			if strings.Trim(section.MinClusterSize.Value, "0123456789") != "" {
				omit(&section.MinClusterSize)
			}
		}
	}

	c.Advertise.Value = a.address(c.Advertise.Value)
	c.APIAddress.Value = a.address(c.APIAddress.Value)
	addresses := [][]Setting{c.ClientAddresses, c.Endpoints}
	for _, id := range c.Identities {
		addresses = append(addresses, id.Addresses)
	}
	for _, list := range addresses {
		for i := range list {
			list[i].Value = a.address(list[i].Value)
		}
	}

	for _, l := range c.pemSettings() {
		l.Value = ""
		a.certificates(l.Certificates)
	}
}

func (a *aliaser) certificates(list []*Certificate) {
	for _, c := range list {
		var hosts []string
		for _, host := range c.Hosts {
			hosts = append(hosts, a.Host(strings.ToLower(host)))
		}
		// A wildcard no longer matches once the names are aliases, so list the advertised hosts that it covers.
		for _, host := range a.advertised {
			if host != "" && c.matchesSAN(host) && !slices.Contains(hosts, a.Host(host)) {
				hosts = append(hosts, a.Host(host))
			}
		}

		for i, id := range c.SPIFFEIDs {
			parts := strings.Split(strings.TrimPrefix(id, "spiffe://"), "/")
			parts[0] = a.Host(parts[0])
			for j := 1; j < len(parts); j++ {
				if parts[j] != "controller" {
					parts[j] = a.Node(parts[j])
				}
			}
			c.SPIFFEIDs[i] = "spiffe://" + strings.Join(parts, "/")
		}

		if c.CA || strings.Contains(c.CommonName, " ") {
			c.CommonName = a.Name(c.CommonName)
		} else {
			c.CommonName = a.Node(c.CommonName)
		}
		c.Source = a.File(c.Source)
		c.Hosts = hosts
		c.Fingerprint = a.Fingerprint(c.Fingerprint)
		c.KeyID = a.key(c.KeyID)
		c.SignedBy = a.key(c.SignedBy)
	}
}

func (a *aliaser) lists(s *reducedSet) {
	for _, list := range s.MemberLists {
		list.Source = a.File(list.Source)
		list.Owner = a.Node(list.Owner)
		for i := range list.Members {
			m := &list.Members[i]
			m.ID = a.Node(m.ID)
			m.Address = a.address(m.Address)
			m.Version = a.version(m.Version)
		}
	}

	for i := range s.Routers {
		r := &s.Routers[i]
		r.Source = a.File(r.Source)
		r.ID = a.Node(r.ID)
		r.Name = a.Router(r.Name)
		for j, fingerprint := range r.Fingerprints {
			r.Fingerprints[j] = a.Fingerprint(fingerprint)
		}
	}

	for i := range s.Terminators.Rows {
		t := &s.Terminators.Rows[i]
		t.Source = a.File(t.Source)
		t.ID = a.ID(t.ID)
		t.ServiceID = a.ID(t.ServiceID)
		t.ServiceName = a.Service(t.ServiceName)
		t.RouterID = a.Node(t.RouterID)
		t.RouterName = a.Router(t.RouterName)
		if t.Instance != nil && *t.Instance != "" {
			t.Instance = new(a.Identity(*t.Instance))
		}
	}

	for i := range s.Links {
		l := &s.Links[i]
		l.Source = a.File(l.Source)
		l.ID = a.ID(l.ID)
		l.Dialer = a.Router(l.Dialer)
		l.Acceptor = a.Router(l.Acceptor)
	}

	for i := range s.Validations {
		v := &s.Validations[i]
		v.Source = a.File(v.Source)
		v.ID = a.ID(v.ID)
		v.RouterID = a.Node(v.RouterID)
	}

	for i := range s.Listings {
		l := &s.Listings[i]
		l.Source = a.File(l.Source)
		l.Service = a.Service(l.Service)
		l.Identity = a.Identity(l.Identity)
		alias := a.Service
		if l.Of == routerEntity {
			alias = a.Router
		}
		for j, name := range l.Names {
			l.Names[j] = alias(name)
		}
	}
}

// policies rewrites the policy advisor's rows and the service configs.
func (a *aliaser) policies(s *reducedSet) {
	for i := range s.Advice {
		row := &s.Advice[i]
		row.Source = a.File(row.Source)
		row.Identity = a.Identity(row.Identity)
		row.Service = a.Service(row.Service)
	}

	for i := range s.ServiceConfigs {
		c := &s.ServiceConfigs[i]
		c.Source = a.File(c.Source)
		c.Service = a.Service(c.Service)
		c.Name = a.Name(c.Name)
		for j, address := range c.Addresses {
			c.Addresses[j] = a.addressPattern(address)
		}
	}
}

// addressPattern replaces a host, the domain of a wildcard, or the address of a network such as 10.1.0.0/16.
func (a *aliaser) addressPattern(pattern string) string {
	if domain, ok := strings.CutPrefix(pattern, "*."); ok {
		return "*." + a.Host(domain)
	}
	if network, err := netip.ParsePrefix(pattern); err == nil {
		return fmt.Sprintf("%s/%d", a.Host(network.Addr().String()), network.Bits())
	}
	return a.Host(pattern)
}

var plainAddress = textutil.LazyRegexp(
	`^((?:tls|tcp|dtls|wss|ws|udp|transwarp|transwarptls):)?(?:\[[^\]]*\]|[^:]+)(:\d+)$`)

// address replaces the host in an address such as tls:host:6262.
func (a *aliaser) address(address string) string {
	parts := plainAddress().FindStringSubmatch(address)
	switch {
	case address == "":
		return ""
	case strings.Contains(address, "$"):
		if host := (Setting{Value: address}).host(); host != "" {
			return a.Host(host) + ":$PORT"
		}
		return "$VARIABLE"
	case parts == nil:
		return a.Name(address)
	}

	host := a.Host(hostOf(address))
	if strings.Contains(host, ":") {
		host = "[" + host + "]"
	}
	return parts[1] + host + parts[2]
}

var plainVersion = textutil.LazyRegexp(`^v?\d+\.\d+\.\d+(?:-(?:pre|rc)\d+)?$`)

func (a *aliaser) version(version string) string {
	if version == "" || plainVersion().MatchString(version) {
		return version
	}
	return a.Text(version)
}

func (a *aliaser) key(id string) string {
	if _, ok := a.keys[id]; !ok {
		a.keys[id] = fmt.Sprintf("key-%d", len(a.keys))
	}
	return a.keys[id]
}

func (s *Set) addSummary(p part) error {
	data, err := firstJSONValue(p.text)
	if err != nil {
		return err
	}
	var in reducedSet
	if err := json.Unmarshal(data, &in); err != nil || !in.valid() {
		return errors.New("invalid evidence summary; create the bundle again")
	}

	for _, list := range in.MemberLists {
		list.summarized = true
	}
	s.configs = append(s.configs, in.Configs...)
	s.certificates = append(s.certificates, in.Certificates...)
	s.memberLists = append(s.memberLists, in.MemberLists...)
	s.collections = append(s.collections, in.Collections...)
	s.sharedClients = append(s.sharedClients, in.Clients...)
	s.sharedLogs = append(s.sharedLogs, in.Devices...)
	if in.LeftOut {
		s.skipped = append(s.skipped, Skip{Reason: LeftOut})
	}
	s.addSummarizedLists(&in)
	return nil
}

func (s *Set) addSummarizedLists(in *reducedSet) {
	if rows := in.Terminators.Rows; len(in.Listings) == 0 && len(rows) > 0 {
		s.addTerminatorPage(part{Position: rows[0].Position}, rows, totalOf(in.Terminators.Total, len(rows)))
	}
	if rows := in.Routers; len(in.Listings) == 0 && len(rows) > 0 {
		s.addRouterPage(part{Position: rows[0].Position}, rows, totalOf(in.RouterTotal, len(rows)))
	}

	for _, t := range in.Terminators.Rows {
		s.mergeTerminator(t)
	}
	for _, r := range in.Routers {
		s.mergeRouter(r)
	}
	for _, l := range in.Links {
		s.mergeLink(l)
	}
	for _, row := range in.Validations {
		s.mergeValidation(row)
	}
	for _, row := range in.Advice {
		s.mergeAdvice(row)
	}
	s.serviceConfigs = append(s.serviceConfigs, in.ServiceConfigs...)
	s.listings.Rows = append(s.listings.Rows, in.Listings...)
}

// valid reports whether a decoded summary meets the invariants that parsing guarantees for the original files.
func (s *reducedSet) valid() bool {
	if slices.Contains(s.MemberLists, nil) || slices.Contains(s.Collections, nil) {
		return false
	}
	if slices.ContainsFunc(s.Clients, func(c clientResult) bool { return len(c.Quotes) == 0 }) {
		return false
	}

	for _, c := range s.Configs {
		if c == nil || len(c.Identities) == 0 || slices.Contains(c.Identities, nil) {
			return false
		}
		for _, l := range c.pemSettings() {
			if slices.Contains(l.Certificates, nil) || l.Certificates != nil && len(l.Certificates) == 0 {
				return false
			}
		}
	}
	return !slices.ContainsFunc(s.Certificates, func(file *certificateFile) bool {
		return file == nil || len(file.Certificates) == 0 || slices.Contains(file.Certificates, nil)
	})
}
