package nodes

import (
	"cmp"
	"path"
	"strings"

	"zlog/internal/input/inventory"
	"zlog/internal/model/intake"
	"zlog/rules/fill"
)

// hostOrFile returns the host that the lines of s name, or else the name of its file without the extension.
func hostOrFile(s *intake.Stream) string {
	file := path.Base(s.Path())
	return cmp.Or(s.Log().Host, strings.TrimSuffix(file, path.Ext(file)))
}

// directory returns the name of the directory that holds the file of s.
func directory(s *intake.Stream) string { return path.Base(path.Dir(s.Path())) }

// isHostOf reports whether a name is that of the host in an address such as tls:ctrl1.corp.example:6262. Either may
// lack the domain, and clouds name a host after its IP address, as in ip-10-0-1-111.
func isHostOf(name, address string) bool {
	host, _ := fill.SplitEndpoint(strings.ToLower(address))
	if host == "" || inventory.IsLoopback(host) {
		return false
	}

	name = strings.ToLower(name)
	if isIP := strings.Trim(host, digits+".") == ""; isIP {
		return hasWord(name, host)
	}
	return name == host || strings.HasPrefix(host, name+".") || strings.HasPrefix(name, host+".")
}

const digits = "0123456789"

// hasIDInName reports whether a Raft ID is among the words of a name, apart from its domain. The chart makes one
// deployment for each member, named after the Helm release.
//
//	ziti-ctrl1-controller-7d9f8b6c5-x4q2b
//	ziti-ctrl1.corp.example
func hasIDInName(name, id string) bool {
	if strings.Trim(id, digits) == "" { // any address has a number
		return false
	}

	label, _, _ := strings.Cut(name, ".")
	_, rest, found := strings.Cut("-"+separatorsToDashes.Replace(label)+"-", "-"+separatorsToDashes.Replace(id)+"-")
	next, _, _ := strings.Cut(rest, "-")
	isNumberedNamesake := next != "" && strings.Trim(next, digits) == "" && strings.TrimRight(id, digits) == id
	return found && !isNumberedNamesake // ctrl-2 is not ctrl
}

var separatorsToDashes = strings.NewReplacer("_", "-", ".", "-")

// hasWord reports whether name contains word, delimited by dashes, underscores or dots.
func hasWord(name, word string) bool {
	name = separatorsToDashes.Replace(name)
	word = separatorsToDashes.Replace(word)
	return word != "" && strings.Contains("-"+name+"-", "-"+word+"-")
}
