package parser

import (
	"path"
	"strings"

	"zlog/internal/base/textutil"
)

var (
	// pathRoot matches the start of /a, ~/a, $HOME/a and C:/a.
	pathRoot = textutil.LazyRegexp(`^(?:~|\$\w+|\w:)?/`)
	// homeDirectory matches what ~ may stand for.
	homeDirectory = textutil.LazyRegexp(`^(?:/root|/(?:home|Users)/[^/]+)$`)
	// pathSpellings removes differences between paths of one file. systemd links /var/lib/NAME into /var/lib/private.
	pathSpellings = strings.NewReplacer(`\`, "/", "${HOME}/", "~/", "$HOME/", "~/", "{", "", "}", "",
		"/var/lib/private/", "/var/lib/")
)

// A typedPath is a path in a command line, whose directory and variables are unknown.
type typedPath struct {
	root string // "" for a relative path
	rest string // with a leading slash
}

// parseTypedPath drops the extension .json, because an identity is also known by the name of its file without it.
func parseTypedPath(file string) typedPath {
	file = strings.TrimSuffix(pathSpellings.Replace(file), ".json")
	root := pathRoot().FindString(file)
	return typedPath{strings.ToLower(root), path.Join("/", file[len(root):])}
}

// mayNameSameFile reports whether two paths are equal, or one completes the other.
func mayNameSameFile(a, b string) bool {
	first, second := parseTypedPath(a), parseTypedPath(b)
	return first == second || first.completes(second) || second.completes(first)
}

// completes reports whether p spells out what part leaves open, as /etc/ids/anna.json does for ./anna.json.
func (p typedPath) completes(part typedPath) bool {
	directory, endsAlike := strings.CutSuffix(p.rest, part.rest)
	switch {
	case !endsAlike || p.root == "":
		return false
	case part.root == "~/":
		return homeDirectory().MatchString(directory)
	case part.beginsWithVariable():
		return !p.beginsWithVariable()
	}
	return part.root == ""
}

func (p typedPath) beginsWithVariable() bool { return strings.HasPrefix(p.root, "$") }
