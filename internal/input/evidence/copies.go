package evidence

import (
	"slices"

	"zlog/internal/base/textutil"
)

// backupMark matches what editors, package managers and people add to the name of a copy:
//
//	config.yml.old    config.yml~    config.yml.20260504120000.old    config.bak.yml    config.yml.rpmsave
var backupMark = textutil.LazyRegexp(`(?i)(?:(\.ya?ml)(?:[-_.]\d[\dT:Z._-]{5,})?` +
	`(?:[-_.]?` + backupSuffix + `[\d._-]*|\.?~[\d~]*)*|[-_.]` + backupSuffix + `\d*(\.ya?ml))$`)

const backupSuffix = `(?:old|bak|backup|orig|save|dpkg-[a-z]+|rpmsave|rpmnew)`

// originalName returns the name of the configuration of which a file is a backup, or else the file's own name.
func originalName(name string) string { return backupMark().ReplaceAllString(name, "$1$2") }

// dropBackups removes the backups of configurations that were also provided.
func (s *Set) dropBackups() {
	provided := map[string]bool{}
	for _, c := range s.configs {
		provided[c.Source] = true
	}
	s.dropConfigs(func(c *Config) bool {
		original := originalName(c.Source)
		return original != c.Source && provided[original]
	})
}

// dropVariants keeps one of the configurations that name the same certificate file and whose names start alike, such as
// config.yml, config-new.yml and old/config.yml. It prefers one whose address is in the SANs, then the shortest name.
func (s *Set) dropVariants() {
	rank := func(c *Config) []int {
		uncovered := 1
		if leaf := c.Identities[0].Server.leaf(); leaf != nil && leaf.matchesSAN(c.host()) {
			uncovered = 0
		}
		return []int{uncovered, len(c.Source)}
	}
	best := map[*Certificate]*Config{}
	for _, c := range s.configs {
		if leaf := c.leaf(); leaf != nil && (best[leaf] == nil || slices.Compare(rank(c), rank(best[leaf])) < 0) {
			best[leaf] = c
		}
	}
	s.dropConfigs(func(c *Config) bool {
		kept := best[c.leaf()]
		if kept == nil || kept.Source == c.Source || kept.Kind != c.Kind {
			return false
		}
		return ContainsWord(baseName(c.Source), stem(kept.Source)) ||
			ContainsWord(baseName(kept.Source), stem(c.Source))
	})
}

func (s *Set) dropConfigs(isCopy func(*Config) bool) {
	s.configs = slices.DeleteFunc(s.configs, func(c *Config) bool {
		if !isCopy(c) {
			return false
		}
		s.skipped = append(s.skipped, Skip{c.Source, ConfigCopy})
		return true
	})
}

// leaf returns the certificate that identifies the node, or nil if it was not provided.
func (c *Config) leaf() *Certificate {
	if leaf := c.Identities[0].Client.leaf(); leaf != nil {
		return leaf
	}
	return c.Identities[0].Server.leaf()
}
