package evidence

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/tidwall/gjson"
)

// The types of service config that zlog reads: tunnel/entities/host.v1.json, host.v2.json and intercept.v1.json.
const (
	hostV1      = "host.v1"
	hostV2      = "host.v2" // a list of host.v1, each of which becomes a ServiceConfig
	interceptV1 = "intercept.v1"
)

// ServiceConfig says where a tunneler sends a service's connections (host.v1), or which ones it intercepts
// (intercept.v1). If a host.v1 forwards the client's address, port or protocol, it has those that are allowed.
type ServiceConfig struct {
	Position
	Type      string      `json:"type"`
	Name      string      `json:"name,omitempty"`
	Service   string      `json:"service,omitempty"` // "" unless the command line names it
	Addresses []string    `json:"addresses,omitempty"`
	Ports     []PortRange `json:"ports,omitempty"`
	Protocols []string    `json:"protocols,omitempty"`

	ForwardsAddress bool `json:"forwards_address,omitempty"`
	ForwardsPort    bool `json:"forwards_port,omitempty"`
}

// PortRange includes both of its ends.
type PortRange struct {
	Low  int `json:"low"`
	High int `json:"high"`
}

// String returns "443" or "8000-8099".
func (r PortRange) String() string {
	if r.Low == r.High {
		return fmt.Sprint(r.Low)
	}
	return fmt.Sprintf("%d-%d", r.Low, r.High)
}

func (c *ServiceConfig) hasPort(port int) bool {
	return slices.ContainsFunc(c.Ports, func(r PortRange) bool { return r.Low <= port && port <= r.High })
}

// serviceConfigKeys are the top-level keys of all types.
var serviceConfigKeys = []string{
	"address", "allowedAddresses", "allowedPortRanges", "allowedProtocols", "allowedSourceAddresses", "forwardAddress",
	"forwardAddressTranslations", "forwardPort", "forwardProtocol", "httpChecks", "listenOptions", "port", "portChecks",
	"protocol", "proxy", "addresses", "dialOptions", "portRanges", "protocols", "sourceIp", "terminators",
}

// isServiceConfig accepts "ziti edge list [service] configs -j" and "ziti edge show config", with or without -j.
func isServiceConfig(v jsonValue) bool {
	if v.hasFields("configTypeId") { // a list of configs
		return true
	}
	if v.key == "data" && v.has(`"configTypeId"`) { // one config in the API's envelope
		return true
	}
	// Without -j, "show config" prints only the config's data.
	return slices.Contains(serviceConfigKeys, v.key) && typeOfConfig(gjson.ParseBytes(v.head)) != ""
}

// typeOfConfig tells the type of a config from its keys, or returns "".
func typeOfConfig(data gjson.Result) string {
	has := func(key, other string) bool { return data.Get(key).Exists() || data.Get(other).Exists() }
	switch {
	case slices.ContainsFunc(data.Get("@keys").Array(),
		func(key gjson.Result) bool { return !slices.Contains(serviceConfigKeys, key.Str) }):
	case data.Get("addresses").IsArray() && data.Get("portRanges").IsArray():
		return interceptV1
	case has("address", "forwardAddress") && has("port", "forwardPort") && has("protocol", "forwardProtocol"):
		return hostV1
	case has("terminators.0.protocol", "terminators.0.forwardProtocol"):
		return hostV2
	}
	return ""
}

func (s *Set) addServiceConfigs(p part) error {
	text, err := firstJSONValue(p.text)
	if err != nil {
		return err
	}

	if p.command.entity != configEntity {
		p.command = command{}
	}

	before := len(s.serviceConfigs)
	used := map[string]string{}
	addRow := func(row gjson.Result, line int) {
		if s.addServiceConfig(p, line, fieldText(row, "configType.name"), fieldText(row, "name"), row.Get("data")) {
			used[fieldText(row, "id")] = ""
		}
	}

	switch value := gjson.ParseBytes(text); {
	case value.IsArray() || value.Get("data").IsArray():
		var total int
		if total, err = eachRow(text, []string{"id", "data"}, addRow); err == nil {
			s.addPage(p, configEntity, used, total) // incomplete if it has another type, which may do the same job
		}
	case value.Get("data").IsObject():
		addRow(value.Get("data"), 1)
	default:
		s.addServiceConfig(p, 1, typeOfConfig(value), p.command.config, value)
	}

	if len(s.serviceConfigs) == before {
		s.skipped = append(s.skipped, Skip{p.Source, OutputUnused})
	}
	return err
}

// addServiceConfig adds a config, and reports whether its type is one that zlog reads.
func (s *Set) addServiceConfig(p part, line int, configType, name string, data gjson.Result) bool {
	switch configType {
	case hostV1, interceptV1:
		s.addDestination(p, line, configType, name, data)
	case hostV2:
		for _, terminator := range data.Get("terminators").Array() {
			s.addDestination(p, line, configType, name, terminator)
		}
	default:
		return false
	}
	return true
}

func (s *Set) addDestination(p part, line int, configType, name string, data gjson.Result) {
	c := ServiceConfig{Position: p.at(line), Type: configType, Name: name, Service: p.command.service}

	addresses := "addresses"
	ports := "portRanges"
	protocols := "protocols"
	if configType != interceptV1 {
		c.ForwardsAddress = data.Get("forwardAddress").Bool()
		c.ForwardsPort = data.Get("forwardPort").Bool()
		addresses = "address"
		ports = "port"
		protocols = "protocol"
		if c.ForwardsAddress {
			addresses = "allowedAddresses"
		}
		if c.ForwardsPort {
			ports = "allowedPortRanges"
		}
		if data.Get("forwardProtocol").Bool() {
			protocols = "allowedProtocols"
		}
	}

	for _, address := range data.Get(addresses).Array() {
		c.Addresses = append(c.Addresses, strings.Clone(address.Str))
	}
	for _, r := range data.Get(ports).Array() {
		c.Ports = append(c.Ports,
			PortRange{int(cmp.Or(r.Get("low").Int(), r.Int())), int(cmp.Or(r.Get("high").Int(), r.Int()))})
	}
	for _, protocol := range []string{"tcp", "udp"} {
		if slices.ContainsFunc(data.Get(protocols).Array(), func(r gjson.Result) bool { return r.Str == protocol }) {
			c.Protocols = append(c.Protocols, protocol)
		}
	}

	s.serviceConfigs = append(s.serviceConfigs, c)
}

func (c *ServiceConfig) cite() Citation {
	var ports []string
	for _, r := range c.Ports {
		ports = append(ports, r.String())
	}
	text := fmt.Sprintf("%s address=%s port=%s protocol=%s", c.Type, strings.Join(c.Addresses, ","),
		strings.Join(ports, ","), strings.Join(c.Protocols, ","))
	return Citation{Position: c.Position, Kind: KindServiceConfigs, Text: text}
}
