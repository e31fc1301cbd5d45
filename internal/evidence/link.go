package evidence

import (
	"cmp"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"zlog/internal/diagnosis"
)

// resolveFileRelations matches certificates to their issuers and configurations, collected versions to configurations,
// and member lists to the controllers that produced them. It needs all files, so it runs once, before the first check.
func (s *Set) resolveFileRelations() {
	if s.linked {
		return
	}
	s.linked = true
	s.verifySignatures()
	s.assignCertificates()
	for _, collection := range s.collections {
		for dir, version := range collection.Versions {
			if c := s.configIn(path.Join(collection.dir, dir)); c != nil {
				c.Version = version
			}
		}
	}
	names, perFile := s.controllerNames(), map[string]int{}
	for _, list := range s.memberLists {
		perFile[list.Source]++
	}
	for _, list := range s.memberLists {
		if !list.summarized && perFile[list.Source] == 1 {
			list.Owner = s.listProducerID(list, names)
		}
	}
}

// maxIssuerCandidates bounds the signature checks for one certificate, as crypto/x509 does.
const maxIssuerCandidates = 100

// verifySignatures sets SignedBy on every certificate whose issuer was provided.
func (s *Set) verifySignatures() {
	var all []*Certificate
	for _, file := range s.certificates {
		all = append(all, file.Certificates...)
	}
	for _, c := range s.configs {
		for _, l := range c.pemSettings() {
			if l.Value == "" {
				all = append(all, l.Certificates...)
			}
		}
	}
	all = slices.DeleteFunc(all, func(c *Certificate) bool { return c.parsed == nil })
	issuers, seen := map[string][]*Certificate{}, map[string]bool{}
	for _, c := range all {
		if c.CA && !seen[c.KeyID] {
			seen[c.KeyID] = true
			issuers[string(c.parsed.RawSubject)] = append(issuers[string(c.parsed.RawSubject)], c)
		}
	}
	signedBy := map[string]string{} // by fingerprint
	for _, c := range all {
		if _, done := signedBy[c.Fingerprint]; !done {
			candidates := issuers[string(c.parsed.RawIssuer)]
			signedBy[c.Fingerprint] = ""
			for _, issuer := range candidates[:min(len(candidates), maxIssuerCandidates)] {
				if c.parsed.CheckSignatureFrom(issuer.parsed) == nil {
					signedBy[c.Fingerprint] = issuer.KeyID
					break
				}
			}
		}
		c.SignedBy = signedBy[c.Fingerprint]
	}
}

// certPathRef is a path in a configuration that may refer to a provided file.
type certPathRef struct {
	config *Config
	path   string
}

// assignCertificates matches PEM files to the paths in configurations by their longest common suffix, which must
// include the base name. Ambiguous matches are skipped.
func (s *Set) assignCertificates() {
	byBase := map[string][]certPathRef{}
	for _, c := range s.configs {
		paths, keys := c.CertificatePaths()
		for _, p := range append(paths, keys...) {
			base := last(splitPath(p))
			byBase[base] = append(byBase[base], certPathRef{c, p})
		}
	}
	candidates := map[certPathRef][]*certificateFile{}
	for _, file := range s.certificates {
		if file.Certificates[0].parsed == nil { // from a summary, which is already linked
			continue
		}
		file.Used = false
		for _, c := range s.bestRefsForFile(file, byBase[last(splitPath(file.Source))]) {
			candidates[c] = append(candidates[c], file)
		}
	}
	for _, c := range s.configs {
		for _, l := range c.pemSettings() {
			if l.Value == "" {
				continue
			}
			files := highestScoring(candidates[certPathRef{c, l.Value}],
				func(f *certificateFile) int { return countCommonPathSuffix(f.Source, l.Value) })
			files = highestScoring(files, func(f *certificateFile) int {
				return countCommonLeadingDirs(f.Source,
					c.Source)
			})
			l.Certificates = nil
			if len(files) == 1 {
				l.Certificates, files[0].Used = files[0].Certificates, true
			}
		}
	}
}

// bestRefsForFile returns the configured paths in claims that most likely refer to file, judged by directory and by
// longest common path suffix. Every path in claims must have the file's base name.
func (s *Set) bestRefsForFile(file *certificateFile, claims []certPathRef) []certPathRef {
	// A file in one node's directory says nothing about another node.
	nearest := 0
	for _, c := range s.configs {
		nearest = max(nearest, countCommonLeadingDirs(file.Source, c.Source))
	}
	claims = slices.DeleteFunc(slices.Clone(claims), func(c certPathRef) bool {
		return countCommonLeadingDirs(file.Source, c.config.Source) < nearest
	})
	claims = highestScoring(claims, func(c certPathRef) int { return countCommonPathSuffix(file.Source, c.path) })
	perConfig := map[*Config]int{}
	for _, c := range claims {
		perConfig[c.config]++
	}
	claims = slices.DeleteFunc(claims, func(c certPathRef) bool { return perConfig[c.config] > 1 })

	// Nodes share CA bundles. They share a leaf only if its path names its subject; a generic name such as
	// server.pem is a different file on each host.
	leaf := leafOf(file.Certificates)
	if len(claims) < 2 || leaf.CA {
		return claims
	}
	return slices.DeleteFunc(claims, func(c certPathRef) bool {
		host := c.config.host()
		named := ContainsWord(c.path, leaf.CommonName) && !genericName().MatchString(leaf.CommonName)
		return !named && !leaf.matchesSAN(host) && firstLabel(host) != leaf.CommonName &&
			stem(c.config.Source) != leaf.CommonName
	})
}

// listProducerID returns the ID of the controller that produced a list, or "" if it is unknown.
func (s *Set) listProducerID(list *MemberList, names map[string][]string) string {
	if c := s.configIn(dirOf(list.Source)); c != nil && s.inCollection(list.Source) {
		if row := list.find(func(m Member) bool { return m.Address == c.Advertise.Value }); row != nil {
			return row.ID
		}
		return cmp.Or(c.id(), defaultName(c))
	}
	for _, part := range []string{last(splitPath(list.Source)), path.Base(dirOf(list.Source))} {
		var matches []string
		for id, aliases := range names {
			if slices.ContainsFunc(aliases, func(alias string) bool { return ContainsWord(part, alias) }) {
				matches = append(matches, id)
			}
		}
		// In "ctrl-2.txt", the ID ctrl-2 wins over the ID ctrl.
		longest := highestScoring(matches, func(id string) int { return len(id) })
		if len(longest) == 1 && !slices.ContainsFunc(matches,
			func(id string) bool { return !strings.Contains(longest[0], id) }) {
			return longest[0]
		}
		if len(matches) > 0 {
			break
		}
	}
	return ""
}

// controllerNames returns the names that each controller goes by, keyed by its ID.
func (s *Set) controllerNames() map[string][]string {
	names := map[string][]string{}
	idAt := map[string]string{}
	for _, l := range s.memberLists {
		for _, m := range l.Members {
			if m.Address != "" && idAt[m.Address] != m.ID {
				idAt[m.Address] = m.ID
				names[m.ID] = append(names[m.ID], m.ID, firstLabel(hostOf(m.Address)), hostOf(m.Address))
			}
		}
	}
	for _, c := range s.configs {
		if c.Kind != diagnosis.Controller {
			continue
		}
		id := cmp.Or(idAt[c.Advertise.Value], c.id(), defaultName(c))
		names[id] = append(names[id], defaultName(c), firstLabel(c.host()))
	}
	return names
}

// configIn returns the configuration in a directory, or nil unless there is exactly one.
func (s *Set) configIn(dir string) *Config {
	return uniqueMatch(s.configs, func(c *Config) bool { return dirOf(c.Source) == dir })
}

func (s *Set) inCollection(source string) bool {
	return slices.ContainsFunc(s.collections, func(c *Collection) bool {
		return c.dir == "." || strings.HasPrefix(filepath.ToSlash(source), c.dir+"/")
	})
}

// id returns the node's ID, which is the common name of its client certificate, or "" if that was not provided.
func (c *Config) id() string {
	if leaf := c.Identities[0].Client.leaf(); leaf != nil {
		return leaf.CommonName
	}
	_, id := c.Identities[0].Server.leaf().trustDomainAndID()
	return id
}

// host returns the first host that the node advertises, or "".
func (c *Config) host() string {
	for _, address := range c.Identities[0].Addresses {
		if host := address.host(); host != "" {
			return host
		}
	}
	return ""
}

// genericName matches the names of files and certificates that do not identify a node.
var genericName = lazyRegexp(
	`(?i)^(ziti[-_])?(edge[-_])?(config|controller|ctrl|router|server|client|journal)([-_]config)?$`)

// ContainsWord reports whether text contains word, delimited by anything but letters and digits.
func ContainsWord(text, word string) bool {
	alphanumeric := func(r rune, _ int) bool { return unicode.IsLetter(r) || unicode.IsDigit(r) }
	for from := 0; word != ""; from++ {
		i := strings.Index(text[from:], word)
		if i < 0 {
			break
		}
		from += i
		if !alphanumeric(utf8.DecodeLastRuneInString(text[:from])) &&
			!alphanumeric(utf8.DecodeRuneInString(text[from+len(word):])) {
			return true
		}
	}
	return false
}

// firstLabel returns the first label of a DNS name. It returns an IP address unchanged.
func firstLabel(host string) string {
	if label, _, _ := strings.Cut(host, "."); strings.Trim(label, "0123456789") != "" {
		return label
	}
	return host
}

// stem returns a file's base name up to its first dot.
func stem(source string) string {
	name, _, _ := strings.Cut(last(splitPath(source)), ".")
	return name
}

func splitPath(p string) []string {
	return strings.Split(path.Clean(strings.ReplaceAll(p, `\`, "/")), "/")
}

// countCommonPathSuffix returns the number of trailing path elements that a and b share.
func countCommonPathSuffix(a, b string) int {
	x, y := splitPath(a), splitPath(b)
	slices.Reverse(x)
	slices.Reverse(y)
	return commonPrefix(x, y)
}

// countCommonLeadingDirs returns the number of leading directories that two files share.
func countCommonLeadingDirs(a, b string) int {
	x, y := splitPath(a), splitPath(b)
	return commonPrefix(x[:len(x)-1], y[:len(y)-1])
}

func commonPrefix(x, y []string) int {
	n := 0
	for n < len(x) && n < len(y) && x[n] == y[n] {
		n++
	}
	return n
}

// highestScoring returns the elements that have the highest score.
func highestScoring[T any](list []T, score func(T) int) []T {
	var winners []T
	highest := 0
	for _, element := range list {
		switch n := score(element); {
		case len(winners) == 0 || n > highest:
			winners, highest = []T{element}, n
		case n == highest:
			winners = append(winners, element)
		}
	}
	return winners
}

// uniqueMatch returns the element that matches, or nil unless there is exactly one.
func uniqueMatch[T any](list []*T, match func(*T) bool) *T {
	var found *T
	for _, element := range list {
		if match(element) {
			if found != nil {
				return nil
			}
			found = element
		}
	}
	return found
}

func last(list []string) string { return list[len(list)-1] }
