package redact

import "fmt"

// Mode is a redaction level.
type Mode uint8

// The redaction levels. Each removes everything that the previous one does.
const (
	Off      Mode = iota // nothing
	Secrets              // passwords, tokens, keys, PEM blocks and credentials in URLs
	Standard             // also addresses, hosts, and the names of users, identities, services and routers
	Strict               // also IDs, fingerprints, paths, and the names of nodes, pods and namespaces
)

var modeNames = [...]string{"off", "secrets", "standard", "strict"}

// String returns the name of the mode.
func (m Mode) String() string { return modeNames[m] }

// ParseMode returns the mode with the given name.
func ParseMode(s string) (Mode, error) {
	for i, n := range modeNames {
		if s == n {
			return Mode(i), nil
		}
	}
	return Off, fmt.Errorf("%q: want off, secrets, standard or strict", s)
}

// Class is a kind of private value. It is the prefix of the value's alias.
type Class string

// The built-in classes. A Config can define more.
const (
	Secret      Class = "secret"
	IP          Class = "ip"
	Host        Class = "host"
	Email       Class = "email"
	User        Class = "user"
	Identity    Class = "identity"
	Service     Class = "service"
	Router      Class = "router"
	Name        Class = "name" // the name of an entity of unknown type
	ID          Class = "id"
	Fingerprint Class = "fingerprint"
	Path        Class = "path"
	Node        Class = "node"
	Pod         Class = "pod"
	Namespace   Class = "namespace" // a Kubernetes namespace
	Word        Class = "word"      // an unknown word that may be a name
	Phone       Class = "phone"
	Device      Class = "device" // a MAC address or device ID
	Controller  Class = "controller"
	Tunneler    Class = "tunneler"
	Client      Class = "client"
)

var builtinClasses = []Class{
	Secret, IP, Host, Email, User, Identity, Service, Router, Name, ID, Fingerprint, Path, Node, Pod, Namespace, Word,
	Phone, Device, Controller, Tunneler, Client,
}

// isPersonal reports whether values of class c identify a person or a person's device.
func (c Class) isPersonal() bool { return c == User || c == Identity || c == Email }

// aliasPrefix returns the word that begins the aliases of class c. Clients and tunnelers are identities, whether they
// are known from a log of their own, from a finding or from a field in another node's log.
func (c Class) aliasPrefix() Class {
	if c == Tunneler || c == Client {
		return Identity
	}
	return c
}

// minMode returns the lowest mode that redacts values of class c.
func (c Class) minMode() Mode {
	switch c {
	case Secret:
		return Secrets
	case ID, Fingerprint, Path, Pod, Namespace:
		return Strict
	}
	return Standard
}
