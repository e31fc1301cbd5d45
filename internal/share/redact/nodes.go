package redact

import (
	"path"
	"slices"
	"strings"
	"unicode"

	"zlog/internal/data/diagnosis"
	"zlog/internal/input/evidence"
)

var roleClasses = map[diagnosis.Kind]Class{
	diagnosis.Controller: Controller, diagnosis.Router: Router, diagnosis.Tunneler: Tunneler, diagnosis.Client: Client,
}

// DeclareNodes decides which names of nodes and files are private, and makes their aliases follow their roles, as in
// router-1 and identity-1. Controllers and routers keep the short names of their logs. Any other log may be named after
// a person. dir is the directory that is omitted from the names of sources. Call DeclareNodes before learning. A name
// that already has an alias from an earlier map keeps it.
func (r *Redactor) DeclareNodes(res *diagnosis.Result, dir string) {
	if r.mode < Standard {
		return
	}

	serverStems := map[string]bool{} // stems of files and directories
	for _, n := range res.Nodes {
		r.avoidAlias(n.Name)
		r.knownIDs[n.ID] = true
		r.knownIDs[n.ClusterID] = true
		r.namedNodes[n.Name] = !n.Unnamed && !n.Nameless && !r.isNamedByRole(&n)
		if !isServer(&n) {
			continue
		}

		r.KeepNodeNames(n.ID)
		r.serverNames = append(r.serverNames, n.Name)
		for _, source := range n.Sources {
			switch {
			case r.isPrivatePod(fileStem(source)):
				r.declarePod(fileStem(source))
			case fileStem(source) == n.Name && r.isChosenWord(&n) && isJournal(res, source):
				r.Declare(roleClasses[n.Kind], n.Name) // Review would not list it among the names that were kept
			default:
				r.KeepNodeNames(fileStem(source))
			}
			r.serverNames = append(r.serverNames, fileStem(source))
			for _, stem := range pathStems(source, dir) {
				serverStems[stem] = true
			}
		}
	}

	// Servers are numbered in the order of their names, which also orders the lines that they logged at the same time.
	byName := func(a, b diagnosis.Node) int { return strings.Compare(a.Name, b.Name) }
	for _, n := range slices.SortedStableFunc(slices.Values(res.Nodes), byName) {
		r.declareNode(&n, dir, serverStems)
	}

	for _, s := range res.Sources {
		r.severalDirs = r.severalDirs || path.Dir(s.Name) != path.Dir(res.Sources[0].Name)

		// The name of a certificate or list tells the checks which node it belongs to.
		stem := fileStem(s.Name)
		ofServer := s.Evidence && !evidence.Kind(s.Format).IsClientState() && !evidence.Kind(s.Format).IsUnused()
		namesOnlyServer := ofServer && !r.hasNameWord(stem)
		isPublic := namesOnlyServer || r.isCommonText(stem)
		mayBeIdentity := !s.Evidence && r.namedNodes[stem] && r.isCommonWord(stem) // if so, a line says it
		if isPublic && !mayBeIdentity && r.aliases.find(stem) == nil {
			r.KeepNodeNames(stem)
		}

		for _, stem := range pathStems(s.Name, dir) {
			if !ofServer && !serverStems[stem] && !r.isCommonText(stem) {
				r.privateStems[stem] = true
			}
		}
	}
}

// isNamedByRole reports whether the name of n is one of zlog's words for a kind of thing, such as "router".
func (r *Redactor) isNamedByRole(n *diagnosis.Node) bool {
	name := lowerASCII(n.Name)
	isOwnRole := keywordClasses[name] != "" && diagnosis.SaysRole(name, n.Kind)
	return isOwnRole || r.classes[Class(name)] || isProgramName(name)
}

// isChosenWord reports whether the name of n is a common word, such as "backup", that says nothing about its role or
// its log.
func (r *Redactor) isChosenWord(n *diagnosis.Node) bool {
	name := lowerASCII(n.Name)
	return r.isCommonWord(name) && !r.isNamedByRole(n) && !logWords[name] && !diagnosis.SaysRole(name, n.Kind)
}

// isJournal reports whether the lines of a source in res name their host.
func isJournal(res *diagnosis.Result, source string) bool {
	return slices.ContainsFunc(res.Sources, func(s diagnosis.Source) bool {
		return s.Name == source && diagnosis.WrapperNamesHost(s.Wrapper)
	})
}

// logWords holds the usual names of logs.
var logWords = newStringSet(`a log logs journal stdin stdout stderr output error errors debug console terminal cli
	status events system kernel docker container app application sdk tunnel edge raft cluster leader follower member
	before after first second old new laptop desktop pc server host linux windows mac macos`)

func isServer(n *diagnosis.Node) bool {
	return n.Kind == diagnosis.Controller || n.Kind == diagnosis.Router
}

// declareNode reserves the alias of a server, and declares the name of any other node and the names of its files.
func (r *Redactor) declareNode(n *diagnosis.Node, dir string, serverStems map[string]bool) {
	class, hasRole := roleClasses[n.Kind]
	if isServer(n) {
		if couldBeNodeName(n.Name) && looksLikeHost(n.Name) && !r.isExempt(class, n.Name) && !r.isCommonWord(n.Name) {
			r.aliases.reserveNumber(r.aliases.findOrInsert(class, n.Name))
		}
		return
	}

	if !hasRole {
		class = Node
	}
	name := nameWithoutPath(n)
	if (!r.isGenericName(name, hasRole) || hasRole && r.isChosenWord(n)) && !serverStems[name] {
		r.Declare(class, name)
		if v := r.aliases.find(name); v != nil && hasRole { // before the many identities that only a field names
			r.aliases.reserveNumber(v)
		}
	}

	for _, source := range n.Sources {
		for _, stem := range pathStems(source, dir) {
			if !r.isCommonText(stem) && !serverStems[stem] {
				r.Declare(Name, stem)
			}
		}
	}
}

// nameWithoutPath returns the name of n without the path that tells it from its namesakes: "pc7" for both "a/pc7" and
// "pc7 (a/ziti.log)".
func nameWithoutPath(n *diagnosis.Node) string {
	isPath := func(s string) bool {
		return slices.ContainsFunc(n.Sources, func(source string) bool { return strings.Contains(source, s) })
	}
	if isPath(n.Name) {
		return path.Base(n.Name)
	}
	if at := strings.LastIndex(n.Name, " ("); at > 0 && isPath(strings.TrimSuffix(n.Name[at+2:], ")")) {
		return n.Name[:at]
	}
	return n.Name
}

// isGenericName reports whether the name of a node identifies no one. A client's name may join common words, as in
// max-pc, so it is generic only if it is a single word or names an OpenZiti program.
func (r *Redactor) isGenericName(name string, isClient bool) bool {
	if name == diagnosis.ThisNode || r.isCommonWord(name) {
		return true
	}
	if !r.isCommonText(name) {
		return false
	}
	if isClient {
		return isProgramName(name) || !strings.ContainsFunc(name, unicode.IsLetter)
	}
	return true
}

func isProgramName(name string) bool {
	lower := lowerASCII(name)
	return strings.HasPrefix(lower, "ziti") || strings.HasPrefix(lower, "zrok")
}

// logSuffixPattern splits a file name such as ctrl1.log.2.gz or ctrl1-2026-11-22.json into its stem, which may be a
// hostname, and its date and extensions. A pod's two logs, POD.log and POD-previous.log, have the same stem.
var logSuffixPattern = newLazyRegexp(
	`(?s)^(.*?)((?:[-._]previous)?(?:[-._]20\d\d-?[01]\d-?[0-3]\d)?` +
		`(?:\.(?:log|json|jsonl|ndjson|txt|out|err|gz|zst|zip|tar|tgz|yml|yaml|pem|crt|cert|cas)` +
		`(?:[.-]\d[\dT:_-]{0,24})?)*)$`,
)

func splitFileName(name string) (stem, suffix string) {
	parts := logSuffixPattern.get().FindStringSubmatch(name)
	return parts[1], parts[2]
}

// pathStems returns the stems of the directories, archives and file in the name of a source, below dir.
func pathStems(source, dir string) []string {
	stems := strings.Split(strings.TrimPrefix(source, dir), "/")
	for i := range stems {
		stems[i], _ = splitFileName(stems[i])
	}
	return stems
}

// fileStem returns the base name up to its first dot or its date, which is often a node's name: "ctrl1" for
// "logs/ctrl1.log.2.gz".
func fileStem(name string) string {
	stem, _ := splitFileName(path.Base(name))
	stem, _, _ = strings.Cut(stem, ".")
	return stem
}

// RedactFileName redacts the name of a source or file. Mode Strict omits its directories, unless the sources are in
// several, which may be all that tells their nodes apart.
func (r *Redactor) RedactFileName(name string) string {
	if r.mode < Standard || name == "" {
		return name
	}
	r.finishLearning()

	dir, base := path.Split(name)
	stem, suffix := splitFileName(base)
	out := r.RedactText(r.redactPrivateStem(stem))
	if r.mode >= Strict {
		if out == stem && couldBeNodeName(stem) && stem != "-" {
			out = r.replaceValue(Node, stem)
		}
		if !r.severalDirs || base == "" {
			return out + suffix
		}
	}

	parents := strings.Split(dir, "/")
	for i, parent := range parents {
		parentStem, ext := splitFileName(parent)
		if r.mode >= Strict && !r.isExempt(Node, parentStem) {
			parentStem = r.aliases.aliasFor(Node, parentStem)
		}
		parents[i] = r.redactPrivateStem(parentStem) + ext
	}
	return r.RedactText(strings.Join(parents, "/")) + out + suffix
}

// redactPrivateStem returns the alias of stem if DeclareNodes found it private. That alone is no reason to search for
// it in messages, where the name of a file such as notes.txt is an ordinary word.
func (r *Redactor) redactPrivateStem(stem string) string {
	if !r.privateStems[stem] || r.isExempt(Name, stem) {
		return r.redactWordName(stem)
	}
	return r.aliases.aliasFor(Name, stem) + r.keptSuffix(r.aliases.findOrInsert(Name, abbreviate(stem)))
}
