package evidence

import (
	"cmp"
	"path"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
)

// resolveFileRelations matches certificates to their issuers and configurations, collected versions to configurations,
// and member lists to the controllers that produced them. It needs all files, so it runs once, before the first check.
func (s *Set) resolveFileRelations() {
	if s.linked {
		return
	}
	s.linked = true

	s.dropBackups()
	s.verifySignatures()
	s.assignCertificates()
	s.dropVariants()

	s.configsByDir = map[string][]*Config{}
	s.collectionDirs = map[string]bool{}
	for _, c := range s.configs {
		s.configsByDir[dirOf(c.Source)] = append(s.configsByDir[dirOf(c.Source)], c)
	}

	for _, collection := range s.collections {
		s.collectionDirs[collection.dir] = true
		for dir, version := range collection.Versions {
			if c := s.configIn(path.Join(collection.dir, dir)); c != nil {
				c.Version = version
			}
		}
	}

	// Find the controller that produced each member list.
	ids := s.controllerIDs()
	perFile := map[string]int{}
	for _, list := range s.memberLists {
		perFile[list.Source]++
	}
	for _, list := range s.memberLists {
		if list.summarized {
			continue
		}
		list.Owner = controllerNamedIn(ids, list.label)
		if list.Owner == "" && perFile[list.Source] == 1 {
			list.Owner = s.listProducerID(list, ids)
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

	issuers := map[string][]*Certificate{}
	seen := map[string]bool{}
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

// refKey selects the paths that end with suffix, in the configurations below dir.
type refKey struct{ dir, suffix string }

// indexCertificatePaths returns the paths in all configurations under each of their keys. The empty suffix marks a
// directory that has a configuration below it.
func (s *Set) indexCertificatePaths() map[refKey][]certPathRef {
	refs := map[refKey][]certPathRef{}
	for _, c := range s.configs {
		paths, keys := c.CertificatePaths()
		for _, dir := range leadingDirs(c.Source) {
			refs[refKey{dir: dir}] = nil
			for _, p := range slices.Concat(paths, keys) {
				for _, suffix := range pathSuffixes(p) {
					refs[refKey{dir, suffix}] = append(refs[refKey{dir, suffix}], certPathRef{c, p})
				}
			}
		}
	}
	return refs
}

// assignCertificates matches PEM files to the paths in configurations by their longest common suffix, which must
// include the base name. Ambiguous matches are skipped.
func (s *Set) assignCertificates() {
	refs := s.indexCertificatePaths()
	candidates := map[certPathRef][]*certificateFile{}
	for _, file := range s.certificates {
		if file.Certificates[0].parsed == nil { // from a summary, which is already linked
			continue
		}
		file.Used = false
		for _, c := range bestRefsForFile(file, refs) {
			candidates[c] = append(candidates[c], file)
		}
	}

	for _, c := range s.configs {
		for _, setting := range c.pemSettings() {
			if setting.Value == "" {
				continue
			}
			files := highestScoring(candidates[certPathRef{c, setting.Value}],
				func(f *certificateFile) int { return countCommonPathSuffix(f.path, setting.Value) })
			files = highestScoring(files, func(f *certificateFile) int {
				return countCommonLeadingDirs(f.Source, c.Source)
			})

			setting.Certificates = nil
			if len(files) == 1 {
				setting.Certificates = files[0].Certificates
				files[0].Used = true
			}
		}
	}
}

// bestRefsForFile returns the configured paths that most likely refer to file, judged by directory and by longest
// common path suffix.
func bestRefsForFile(file *certificateFile, refs map[refKey][]certPathRef) []certPathRef {
	// A file in one node's directory says nothing about another node.
	nearest := ""
	for _, dir := range leadingDirs(file.Source) {
		if _, ok := refs[refKey{dir: dir}]; ok {
			nearest = dir
		}
	}

	var claims []certPathRef
	for _, suffix := range pathSuffixes(file.path) {
		if longer := refs[refKey{nearest, suffix}]; longer != nil {
			claims = longer
		}
	}
	claims = slices.Clone(claims)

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
		if named || leaf.matchesSAN(host) {
			return false
		}
		return firstLabel(host) != leaf.CommonName && stem(c.config.Source) != leaf.CommonName
	})
}

// listProducerID returns the ID of the controller that produced a list, or "" if it is unknown.
func (s *Set) listProducerID(list *MemberList, ids map[string][]string) string {
	if c := s.configIn(dirOf(list.Source)); c != nil && s.inCollection(list.Source) {
		if row := list.find(func(m Member) bool { return m.Address == c.Advertise.Value }); row != nil {
			return row.ID
		}
		return cmp.Or(c.id(), defaultName(c))
	}
	return controllerNamedIn(ids, baseName(list.Source), path.Base(dirOf(list.Source)))
}

// controllerNamedIn returns the ID of the controller that is named in the first of texts that names any. It returns ""
// if that text names several.
func controllerNamedIn(ids map[string][]string, texts ...string) string {
	for _, text := range texts {
		var matches []string
		for _, phrase := range phrases(text) {
			matches = append(matches, firstFew(ids[phrase])...)
		}
		slices.Sort(matches)
		if len(matches) == 0 {
			continue
		}

		// In "ctrl-2.txt", the ID ctrl-2 wins over the ID ctrl.
		longest := highestScoring(slices.Compact(slices.Clone(matches)), func(id string) int { return len(id) })
		if len(longest) == 1 && !slices.ContainsFunc(matches,
			func(id string) bool { return !strings.Contains(longest[0], id) }) {
			return longest[0]
		}
		break
	}
	return ""
}

// maxNameBytes is the longest file name or DNS name.
const maxNameBytes = 255

// phrases returns each substring of a name for which ContainsWord is true.
func phrases(name string) []string {
	name = name[:min(len(name), maxNameBytes)]
	var all []string
	starts := []int{0}
	for i, r := range name + "." {
		if !unicode.IsLetter(r) && !unicode.IsDigit(r) {
			for _, start := range starts {
				all = append(all, name[min(start, i):i])
			}
			starts = append(starts, i+utf8.RuneLen(r))
		}
	}
	return all
}

// controllerIDs returns the IDs of the controllers that go by each name.
func (s *Set) controllerIDs() map[string][]string {
	ids := map[string][]string{}
	seen := map[[2]string]bool{}
	add := func(id string, names ...string) {
		for _, name := range names {
			if key := [2]string{id, name}; name != "" && !seen[key] {
				seen[key] = true
				ids[name] = append(ids[name], id)
			}
		}
	}

	idAt := map[string]string{}
	for _, l := range s.memberLists {
		for _, m := range l.Members {
			if m.Address != "" && idAt[m.Address] != m.ID {
				idAt[m.Address] = m.ID
				add(m.ID, m.ID, firstLabel(hostOf(m.Address)), hostOf(m.Address))
			}
		}
	}

	for _, c := range s.configs {
		if c.Kind == diagnosis.Controller {
			add(cmp.Or(idAt[c.Advertise.Value], c.id(), defaultName(c)), defaultName(c), firstLabel(c.host()))
		}
	}
	return ids
}

// configIn returns the configuration in a directory, or nil unless there is exactly one.
func (s *Set) configIn(dir string) *Config {
	if configs := s.configsByDir[dir]; len(configs) == 1 {
		return configs[0]
	}
	return nil
}

func (s *Set) inCollection(source string) bool {
	for dir, child := dirOf(source), ""; dir != child; dir, child = path.Dir(dir), dir {
		if s.collectionDirs[dir] {
			return true
		}
	}
	return s.collectionDirs["."]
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
var genericName = textutil.LazyRegexp(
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
	name, _, _ := strings.Cut(baseName(source), ".")
	return name
}

func splitPath(p string) []string {
	return strings.Split(path.Clean(strings.ReplaceAll(p, `\`, "/")), "/")
}

func baseName(p string) string { return last(splitPath(p)) }

// leadingDirs returns the directories that contain a file, outermost first: "", "a/" and "a/b/" for a/b/c.
func leadingDirs(file string) []string {
	elements := splitPath(file)
	dirs := []string{""}
	for _, element := range elements[:len(elements)-1] {
		dirs = append(dirs, last(dirs)+element+"/")
	}
	return dirs
}

// maxSuffixElements bounds the suffixes of a path, which comes from a file and can be of any length.
const maxSuffixElements = 16

// pathSuffixes returns the ends of a path, shortest first: "c", "b/c" and "a/b/c" for a/b/c.
func pathSuffixes(p string) []string {
	elements := splitPath(p)
	var suffixes []string
	for n := 1; n <= min(len(elements), maxSuffixElements); n++ {
		suffixes = append(suffixes, strings.Join(elements[len(elements)-n:], "/"))
	}
	return suffixes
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
			winners = []T{element}
			highest = n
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
