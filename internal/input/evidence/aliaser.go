package evidence

import (
	"fmt"
	"net/netip"
	"slices"
	"strings"

	"zlog/internal/base/generic"
	"zlog/internal/base/textutil"
)

// aliaser makes the copies of the evidence that may be shared. Each method names the fields that it copies, and never
// copies a whole struct, so that a new field stays private until it is added here.
type aliaser struct {
	AliasFuncs
	advertised []string          // real hosts, for resolving wildcards
	keys       map[string]string // short replacements for key IDs
}

// copyEach returns the copies of the elements of list, or nil if there are none.
func copyEach[T any](list []T, copyOne func(T) T) []T {
	if len(list) == 0 {
		return nil
	}
	return generic.Map(list, copyOne)
}

func (a *aliaser) position(p Position) Position {
	return Position{Source: a.File(p.Source), Line: p.Line}
}

func (a *aliaser) config(c *Config, node, version string) *Config {
	return &Config{
		Node:            a.Node(node),
		Version:         a.version(version),
		Source:          a.File(c.Source),
		Kind:            c.Kind,
		DB:              omitValue(c.DB),
		Cluster:         a.clusterSection(c.Cluster),
		Raft:            a.clusterSection(c.Raft),
		CtrlLine:        c.CtrlLine,
		Advertise:       a.addressSetting(c.Advertise),
		APIAddress:      a.addressSetting(c.APIAddress),
		ClientAddresses: copyEach(c.ClientAddresses, a.addressSetting),
		Endpoints:       copyEach(c.Endpoints, a.addressSetting),
		Identities:      copyEach(c.Identities, a.identity),
	}
}

func (a *aliaser) clusterSection(s *ClusterSection) *ClusterSection {
	if s == nil {
		return nil
	}

	size := omitValue(s.MinClusterSize)
	if strings.Trim(s.MinClusterSize.Value, "0123456789") == "" {
		size.Value = s.MinClusterSize.Value
	}
	return &ClusterSection{Name: s.Name, Line: s.Line, DataDir: omitValue(s.DataDir), MinClusterSize: size}
}

// omitValue returns a copy of s that shows only whether s has a value.
func omitValue(s Setting) Setting {
	out := Setting{Key: s.Key, Line: s.Line}
	if s.Value != "" {
		out.Value = "(omitted)"
	}
	return out
}

func (a *aliaser) addressSetting(s Setting) Setting {
	return Setting{Key: s.Key, Value: a.address(s.Value), Line: s.Line}
}

func (a *aliaser) identity(id *Identity) *Identity {
	return &Identity{
		Addresses:  copyEach(id.Addresses, a.addressSetting),
		Client:     a.pemSetting(id.Client),
		Server:     a.pemSetting(id.Server),
		CA:         a.pemSetting(id.CA),
		Alternates: copyEach(id.Alternates, a.pemSetting),
	}
}

func (a *aliaser) pemSetting(s *PEMSetting) *PEMSetting {
	if s == nil {
		return nil
	}
	return &PEMSetting{
		Key: s.Key, Line: s.Line,
		Certificates: copyEach(s.Certificates, a.certificate),
	}
}

func (a *aliaser) certificateFile(f *certificateFile) *certificateFile {
	return &certificateFile{
		Source:       a.File(f.Source),
		Certificates: copyEach(f.Certificates, a.certificate),
		Used:         f.Used,
	}
}

func (a *aliaser) certificate(c *Certificate) *Certificate {
	hosts := copyEach(c.Hosts, func(host string) string { return a.Host(strings.ToLower(host)) })
	// A wildcard no longer matches once the names are aliases, so list the advertised hosts that it covers.
	for _, host := range a.advertised {
		if host != "" && c.matchesSAN(host) && !slices.Contains(hosts, a.Host(host)) {
			hosts = append(hosts, a.Host(host))
		}
	}

	commonName := a.Node
	if c.CA || strings.Contains(c.CommonName, " ") {
		commonName = a.Name
	}
	return &Certificate{
		Hosts:       hosts,
		SPIFFEIDs:   copyEach(c.SPIFFEIDs, a.spiffeID),
		CommonName:  commonName(c.CommonName),
		Position:    a.position(c.Position),
		NotBefore:   c.NotBefore,
		NotAfter:    c.NotAfter,
		CA:          c.CA,
		Fingerprint: a.Fingerprint(c.Fingerprint),
		KeyID:       a.key(c.KeyID),
		SignedBy:    a.key(c.SignedBy),
	}
}

func (a *aliaser) spiffeID(id string) string {
	parts := strings.Split(strings.TrimPrefix(id, "spiffe://"), "/")
	parts[0] = a.Host(parts[0])
	for i := 1; i < len(parts); i++ {
		if parts[i] != "controller" {
			parts[i] = a.Node(parts[i])
		}
	}
	return "spiffe://" + strings.Join(parts, "/")
}

func (a *aliaser) memberList(list *MemberList) *MemberList {
	return &MemberList{
		Position: a.position(list.Position),
		Owner:    a.Node(list.Owner),
		Members:  copyEach(list.Members, a.member),
	}
}

func (a *aliaser) member(m Member) Member {
	return Member{
		Line:      m.Line,
		ID:        a.Node(m.ID),
		Address:   a.address(m.Address),
		Version:   a.version(m.Version),
		Voter:     m.Voter,
		Leader:    m.Leader,
		Connected: m.Connected,
	}
}

func (a *aliaser) router(r Router) Router {
	return Router{
		Position:     a.position(r.Position),
		ID:           a.Node(r.ID),
		Name:         a.Router(r.Name),
		Online:       r.Online,
		Fingerprints: copyEach(r.Fingerprints, a.Fingerprint),
	}
}

func (a *aliaser) terminator(t Terminator) Terminator {
	out := Terminator{
		Position:    a.position(t.Position),
		ID:          a.ID(t.ID),
		ServiceID:   a.ID(t.ServiceID),
		ServiceName: a.Service(t.ServiceName),
		RouterID:    a.Node(t.RouterID),
		RouterName:  a.Router(t.RouterName),
	}
	if t.Instance != nil {
		out.Instance = new(a.Identity(*t.Instance))
	}
	return out
}

func (a *aliaser) link(l Link) Link {
	return Link{
		Position: a.position(l.Position),
		ID:       a.ID(l.ID),
		Dialer:   a.Router(l.Dialer),
		Acceptor: a.Router(l.Acceptor),
		Up:       l.Up,
	}
}

func (a *aliaser) validation(v Validation) Validation {
	return Validation{
		Position: a.position(v.Position),
		ID:       a.ID(v.ID),
		RouterID: a.Node(v.RouterID),
		State:    v.State,
		Fixed:    v.Fixed,
	}
}

func (a *aliaser) listing(l listing) listing {
	name := a.Service
	if l.Of == routerEntity {
		name = a.Router
	}
	return listing{
		Position: a.position(l.Position),
		Of:       l.Of,
		Scope:    l.Scope,
		Service:  a.Service(l.Service),
		Identity: a.Identity(l.Identity),
		Complete: l.Complete,
		Names:    copyEach(l.Names, name),
	}
}

func (a *aliaser) advice(row Advice) Advice {
	return Advice{
		Position:        a.position(row.Position),
		Identity:        a.Identity(row.Identity),
		Service:         a.Service(row.Service),
		IdentityRouters: row.IdentityRouters,
		ServiceRouters:  row.ServiceRouters,
		CommonRouters:   row.CommonRouters,
		OnlineRouters:   row.OnlineRouters,
		Dial:            row.Dial,
		Bind:            row.Bind,
		Alone:           row.Alone,
		Asked:           row.Asked,
	}
}

func (a *aliaser) serviceConfig(c ServiceConfig) ServiceConfig {
	return ServiceConfig{
		Position:        a.position(c.Position),
		Type:            c.Type,
		Service:         a.Service(c.Service),
		Name:            a.Name(c.Name),
		Addresses:       copyEach(c.Addresses, a.addressPattern),
		Ports:           copyEach(c.Ports, func(r PortRange) PortRange { return PortRange{Low: r.Low, High: r.High} }),
		Protocols:       c.Protocols,
		ForwardsAddress: c.ForwardsAddress,
		ForwardsPort:    c.ForwardsPort,
	}
}

func (a *aliaser) clientResult(c clientResult) clientResult {
	subject := a.Name
	quoted := a.Name
	switch {
	case c.Check == RouteTaken:
		subject = a.Host
	case c.quotesServices():
		quoted = a.Service
	case c.quotesRouters():
		quoted = a.Router
	}

	copyQuote := func(q quote) quote { return quote{Line: q.Line, Name: quoted(q.Name), State: q.State} }
	return clientResult{
		Check:   c.Check,
		Failed:  c.Failed,
		Kind:    c.Kind,
		Subject: subject(c.Subject),
		Source:  a.File(c.Source),
		Node:    a.Node(c.Node),
		Quotes:  copyEach(c.Quotes, copyQuote),
		Count:   c.Count,
	}
}

func (a *aliaser) deviceLog(l deviceLog) deviceLog {
	return deviceLog{
		Source: a.File(l.Source),
		Key:    a.key(l.Key), Name: a.Name(l.Name), Role: l.Role,
	}
}

func (a *aliaser) collection(c *Collection) *Collection {
	return &Collection{Schema: CollectionSchema, Time: c.Time, Missed: copyEach(c.Missed, a.collectionFailure)}
}

func (a *aliaser) collectionFailure(f CollectionFailure) CollectionFailure {
	return CollectionFailure{
		Target:   a.Text(f.Target),
		What:     a.Text(f.What),
		Reason:   a.Text(f.Reason),
		Required: f.Required,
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
