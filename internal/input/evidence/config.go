package evidence

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"go.yaml.in/yaml/v4"

	"zlog/internal/base/textutil"
	"zlog/internal/base/yamlsyntax"
	"zlog/internal/data/diagnosis"
)

// Config is what the checks need of a controller or router configuration.
type Config struct {
	Source  string         `json:"source"`
	Kind    diagnosis.Kind `json:"kind"`
	Node    string         `json:"node,omitempty"`    // set only in a summary, which has lost the file names
	Version string         `json:"version,omitempty"` // of OpenZiti, if a collection recorded it

	// Identities holds the top-level identity, followed by those of web listeners that override it.
	Identities []*Identity `json:"identities"`

	DB              Setting         `json:"db,omitzero"`
	Cluster         *ClusterSection `json:"cluster,omitempty"` // read by 1.4.0 and later
	Raft            *ClusterSection `json:"raft,omitempty"`    // read by earlier versions
	CtrlLine        int             `json:"ctrl_line,omitempty"`
	Advertise       Setting         `json:"advertise,omitzero"`         // ctrl.options.advertiseAddress
	APIAddress      Setting         `json:"api_address,omitzero"`       // edge.api.address, if there is a web section
	ClientAddresses []Setting       `json:"client_addresses,omitempty"` // of bind points that serve edge-client
	Endpoints       []Setting       `json:"endpoints,omitempty"`        // a router's controllers

	keyPaths []string
	object   string // the Kubernetes object that holds it, if any
}

// Setting is a scalar in a configuration. Line is 0 if it is not set.
type Setting struct {
	Key   string `json:"key"` // dotted path, such as ctrl.options.advertiseAddress
	Value string `json:"value"`
	Line  int    `json:"line"`
}

// ClusterSection is the cluster or raft section of a controller's configuration.
type ClusterSection struct {
	Name           string  `json:"name"`
	Line           int     `json:"line"`
	DataDir        Setting `json:"data_dir,omitzero"`
	MinClusterSize Setting `json:"min_cluster_size,omitzero"`
}

// Identity is a set of certificates, with the addresses at which they are presented.
type Identity struct {
	Client     *PEMSetting   `json:"client,omitempty"`
	Server     *PEMSetting   `json:"server,omitempty"`
	CA         *PEMSetting   `json:"ca,omitempty"`
	Alternates []*PEMSetting `json:"alternates,omitempty"`
	Addresses  []Setting     `json:"addresses,omitempty"`

	hasOneKey bool // the client and server certificates use the same key setting; false in a summary
}

// PEMSetting is a setting that names a PEM file or holds PEM inline. Value is empty for inline PEM.
type PEMSetting struct {
	Setting
	Certificates []*Certificate `json:"certificates,omitempty"` // nil if the file was not provided
}

// ParseConfig parses a controller or router configuration. The format is defined by controller/config/config.go and
// router/env/config.go in OpenZiti 1.1.15 to 2.0.3.
func ParseConfig(name string, data []byte) (*Config, error) {
	doc, err := parseYAML(data)
	if err != nil {
		return nil, err
	}
	return newConfig(name, doc)
}

func newConfig(name string, doc *yaml.Node) (*Config, error) {
	root := yamlNode{node: doc}
	if root.get("v").node == nil && root.get("ctrl").node == nil {
		return nil, ErrUnrelated
	}
	if v := root.get("v").setting(); v.Value != "3" && !v.usesEnvVar() {
		return nil, &lineError{max(v.Line, 1), `unsupported configuration version; OpenZiti requires "v: 3"`}
	}

	c := &Config{Source: name, Kind: diagnosis.Router, CtrlLine: root.get("ctrl").line}
	identity, err := c.addIdentity(root.get("identity"))
	if err != nil {
		return nil, err
	}

	for _, key := range []string{"ctrl.listener", "db", "cluster", "raft"} {
		if root.get(key).node != nil {
			c.Kind = diagnosis.Controller
			return c, c.readController(root, identity)
		}
	}
	c.readRouter(root, identity)
	return c, nil
}

// CertificatePaths returns the certificate files that the configuration names. A file that it also names as a
// private key is returned in keys instead.
func (c *Config) CertificatePaths() (paths, keys []string) {
	for _, l := range c.pemSettings() {
		switch {
		case l.Value == "" || slices.Contains(paths, l.Value) || slices.Contains(keys, l.Value):
		case slices.Contains(c.keyPaths, l.Value) || strings.HasSuffix(l.Value, ".key"):
			keys = append(keys, l.Value)
		default:
			paths = append(paths, l.Value)
		}
	}
	return paths, keys
}

// Paths returns the files and directories that the configuration names, by the dotted key of their setting.
func (c *Config) Paths() map[string]string {
	paths := map[string]string{}
	for _, s := range c.pemSettings() {
		paths[s.Key] = s.Value
	}
	if section := cmp.Or(c.Cluster, c.Raft); section != nil {
		paths["cluster.dataDir"] = section.DataDir.Value
	}
	return paths
}

// Clustered reports whether the configuration has a cluster section under either name.
func (c *Config) Clustered() bool { return c.Cluster != nil || c.Raft != nil }

func (s *Set) addConfig(p part) error {
	doc, err := parseYAML(p.text)
	if err != nil {
		return err
	}

	moveLines(doc, p)
	c, err := newConfig(p.Source, doc)
	if located, ok := errors.AsType[*lineError](err); ok {
		located.line = max(1, located.line-p.Line+1) // as in all errors, relative to the part
	}
	if err == nil {
		c.object, _, _ = strings.Cut(p.name, "/")
		s.configs = append(s.configs, c)
	}
	return err
}

// moveLines converts the line numbers of a part's nodes to those of its file.
func moveLines(n *yaml.Node, p part) {
	n.Line = p.at(n.Line).Line
	for _, child := range n.Content {
		moveLines(child, p)
	}
}

func (c *Config) readController(root yamlNode, identity *Identity) error {
	c.DB = root.get("db").setting()
	c.Cluster = readClusterSection(root.get("cluster"))
	c.Raft = readClusterSection(root.get("raft"))
	c.Advertise = root.get("ctrl.options.advertiseAddress").setting()
	identity.Server = cmp.Or(identity.Server, identity.Client)
	identity.addAdvertisedAddress(c.Advertise)

	for _, listener := range root.get("web").items() {
		c.APIAddress = root.get("edge.api.address").setting()
		served := identity
		if override := listener.get("identity"); override.node != nil {
			var err error
			if served, err = c.addIdentity(override); err != nil {
				return err
			}
			served.Server = cmp.Or(served.Server, served.Client)
		}

		clientAPI := slices.ContainsFunc(listener.get("apis").items(), func(api yamlNode) bool {
			binding := api.get("binding").setting()
			return binding.Value == "edge-client" || binding.usesEnvVar()
		})
		for _, point := range listener.get("bindPoints").items() {
			address := point.get("address").setting()
			served.addAdvertisedAddress(address)
			if clientAPI && address.Line > 0 {
				c.ClientAddresses = append(c.ClientAddresses, address)
			}
		}
	}
	return nil
}

func (c *Config) readRouter(root yamlNode, identity *Identity) {
	if endpoint := root.get("ctrl.endpoint").setting(); endpoint.Line > 0 {
		c.Endpoints = []Setting{endpoint}
	} else {
		for _, item := range root.get("ctrl.endpoints").items() {
			c.Endpoints = append(c.Endpoints, item.setting())
		}
	}

	for _, listener := range root.get("link.listeners").items() {
		identity.addAdvertisedAddress(listener.get("advertise").setting())
	}
	for _, listener := range root.get("listeners").items() {
		identity.addAdvertisedAddress(listener.get("options.advertise").setting())
	}
}

func readClusterSection(n yamlNode) *ClusterSection {
	if n.node == nil {
		return nil
	}
	return &ClusterSection{
		Name: n.path, Line: n.line,
		DataDir: n.get("dataDir").setting(), MinClusterSize: n.get("minClusterSize").setting(),
	}
}

// maxLocations bounds the identities and alternate certificates of one configuration. YAML aliases let a small file
// repeat a large one many times.
const maxLocations = 100

func (c *Config) addIdentity(n yamlNode) (*Identity, error) {
	alternates := n.get("alt_server_certs").items()
	if len(c.pemSettings())+len(alternates) > maxLocations || len(c.Identities) > maxLocations {
		return nil, &lineError{n.line, fmt.Sprintf("more than %d certificate settings", maxLocations)}
	}

	var errs []error
	locate := func(n yamlNode) *PEMSetting {
		l, err := c.readPEMSetting(n.setting())
		errs = append(errs, err)
		return l
	}

	id := &Identity{Client: locate(n.get("cert")), Server: locate(n.get("server_cert")), CA: locate(n.get("ca"))}
	id.hasOneKey = usesOneKey(n.get("key").setting(), n.get("server_key").setting())

	keys := []yamlNode{n.get("key"), n.get("server_key")}
	for _, alternate := range alternates {
		if l := locate(alternate.get("server_cert")); l != nil {
			id.Alternates = append(id.Alternates, l)
		}
		keys = append(keys, alternate.get("server_key"))
	}
	for _, key := range keys {
		if value := key.setting().Value; isFileName(value) {
			c.keyPaths = append(c.keyPaths, filePath(value))
		}
	}

	c.Identities = append(c.Identities, id)
	return id, errors.Join(errs...)
}

// usesOneKey reports whether an identity's server certificate uses its key too, which is the default. Two inline keys
// that were scrubbed look alike.
func usesOneKey(key, serverKey Setting) bool {
	return serverKey.Value == "" || serverKey.Value == key.Value && key.Value != secretPlaceholder
}

func (c *Config) readPEMSetting(s Setting) (*PEMSetting, error) {
	if s.Value == "" {
		return nil, nil
	}

	l := &PEMSetting{Setting: s}
	l.Value = ""
	switch {
	case isFileName(s.Value):
		l.Value = filePath(s.Value)
	case strings.Contains(s.Value, certificateBegin):
		certificates, err := parseCertificates(c.Source, []byte(s.Value))
		if err != nil {
			return nil, &lineError{s.Line, s.Key + " holds a malformed certificate"}
		}
		for _, certificate := range certificates {
			certificate.Line = s.Line
		}
		l.Certificates = certificates
	}
	return l, nil
}

// pemSettings returns every certificate setting once.
func (c *Config) pemSettings() []*PEMSetting {
	var all []*PEMSetting
	for _, id := range c.Identities {
		all = append(append(all, id.Client, id.CA), id.Alternates...)
		if id.Server != id.Client {
			all = append(all, id.Server)
		}
	}
	return slices.DeleteFunc(all, func(l *PEMSetting) bool { return l == nil })
}

func (id *Identity) addAdvertisedAddress(address Setting) {
	if address.Value != "" {
		id.Addresses = append(id.Addresses, address)
	}
}

// isFileName reports whether an identity setting is a path or a file URL, as opposed to inline PEM or an engine URL.
func isFileName(value string) bool {
	scheme, _, found := strings.Cut(value, ":")
	hasScheme := found && len(scheme) > 1 && !strings.ContainsAny(scheme, `/\$`)
	isURL := hasScheme && scheme != "file"
	isInline := strings.Contains(value, "-----") || strings.Contains(value, "\n")
	return value != "" && !isURL && !isInline
}

func filePath(value string) string {
	return strings.TrimPrefix(strings.TrimPrefix(value, "file:"), "//")
}

// usesEnvVar reports whether the value depends on an environment variable and is therefore unknown.
func (s Setting) usesEnvVar() bool { return strings.Contains(s.Value, "$") }

// host returns the host of an address such as tls:host:6262 or host:3022, or "" if it is unknown or unspecified.
func (s Setting) host() string {
	host := hostOf(s.Value)
	if strings.Contains(host, "$") || host == "0.0.0.0" || host == "::" {
		return ""
	}
	return host
}

var addressPattern = textutil.LazyRegexp(`^(?:[a-z]+:)??(\[[^\]]*\]|[^:]+):[^:]+$`)

func hostOf(address string) string {
	if parts := addressPattern().FindStringSubmatch(address); parts != nil {
		return strings.ToLower(strings.Trim(parts[1], "[]"))
	}
	return ""
}

// yamlNode is a node with its path. Looking up a missing key returns a yamlNode whose node is nil.
type yamlNode struct {
	node *yaml.Node
	path string
	line int
}

// beforeQuotedWord matches a message up to its first quoted word, which could be a secret. Quoted punctuation is kept.
var beforeQuotedWord = textutil.LazyRegexp(`^(?:[^'"\x60\n]|'\W')*`)

// parseYAML returns the top-level mapping of a document. Its errors never quote the document.
func parseYAML(data []byte) (*yaml.Node, error) {
	var doc yaml.Node
	if err := yaml.Unmarshal(data, &doc); err != nil {
		line, problem := yamlsyntax.Locate(string(data))
		return nil, &lineError{line, "invalid YAML: " + strings.TrimSpace(beforeQuotedWord().FindString(problem))}
	}
	if len(doc.Content) == 0 || doc.Content[0].Kind != yaml.MappingNode {
		return nil, ErrUnrelated
	}
	return doc.Content[0], nil
}

// get follows a dotted path of keys.
func (n yamlNode) get(path string) yamlNode {
	for name := range strings.SplitSeq(path, ".") {
		key, value := lookup(n.node, name, map[*yaml.Node]bool{})
		if key == nil {
			return yamlNode{}
		}
		n = yamlNode{node: value, path: strings.TrimPrefix(n.path+"."+name, "."), line: key.Line}
	}
	return n
}

// lookup finds a key in a mapping or in the mappings merged into it. As in OpenZiti, the last duplicate wins.
func lookup(n *yaml.Node, name string, visited map[*yaml.Node]bool) (key, value *yaml.Node) {
	n = resolveAlias(n)
	if n == nil || n.Kind != yaml.MappingNode || visited[n] {
		return nil, nil
	}

	visited[n] = true
	var merged []*yaml.Node
	for i := len(n.Content) - 2; i >= 0; i -= 2 {
		switch key, value := n.Content[i], resolveAlias(n.Content[i+1]); {
		case key.Value == name:
			return key, value
		case key.Value == "<<" && value.Kind == yaml.SequenceNode:
			merged = append(merged, value.Content...)
		case key.Value == "<<":
			merged = append(merged, value)
		}
	}

	for _, m := range merged {
		if key, value := lookup(m, name, visited); key != nil {
			return key, value
		}
	}
	return nil, nil
}

func resolveAlias(n *yaml.Node) *yaml.Node {
	if n != nil && n.Kind == yaml.AliasNode {
		return n.Alias
	}
	return n
}

// items returns the distinct elements of a sequence.
func (n yamlNode) items() []yamlNode {
	if n.node == nil || n.node.Kind != yaml.SequenceNode {
		return nil
	}
	var items []yamlNode
	seen := map[*yaml.Node]bool{}
	for _, item := range n.node.Content {
		item = resolveAlias(item)
		if !seen[item] {
			seen[item] = true
			items = append(items, yamlNode{node: item, path: n.path, line: item.Line})
		}
	}
	return items
}

func (n yamlNode) setting() Setting {
	if n.node == nil || n.node.Kind != yaml.ScalarNode || n.node.Tag == "!!null" {
		return Setting{}
	}
	return Setting{Key: n.path, Value: n.node.Value, Line: n.line}
}
