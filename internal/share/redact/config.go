package redact

import (
	"bytes"
	_ "embed"
	"errors"
	"fmt"
	"io"
	"maps"
	"regexp"
	"slices"
	"strings"

	"go.yaml.in/yaml/v4"

	"zlog/internal/base/yamlsyntax"
)

// Config extends the built-in redaction rules with a user's patterns, keys and exceptions.
//
//	version: 1
//	patterns:
//	  - {class: customer, regex: 'cust-(\d{6})', mode: standard}   # replaces the first group, or the whole match
//	keys:                                                           # field names, by the class of their values
//	  secret: [vaultPass]
//	  host: [siteName]
//	allow:
//	  values: [lab-gw]             # never replaced, except as a secret
//	  hosts: [docs.example.org]    # includes subdomains
type Config struct {
	Version  int                `yaml:"version"`
	Patterns []Pattern          `yaml:"patterns"`
	Keys     map[Class][]string `yaml:"keys"`
	Allow    Allow              `yaml:"allow"`
	Names    []string           `yaml:"names"`  // replaced wherever they appear
	Common   []string           `yaml:"common"` // words that are not private
	Own      []string           `yaml:"own"`    // fields in which a node logs its own name
	Commands []SecretCommand    `yaml:"commands"`

	statements *statementIndex
}

// Pattern is a user-defined regular expression whose matches are redacted.
type Pattern struct {
	Class Class  `yaml:"class"`
	Regex string `yaml:"regex"`
	Mode  string `yaml:"mode"` // lowest mode that applies it; the default is standard

	compiled *lazyRegexp
	minMode  Mode
}

// Allow lists the values and domains that are exempt from redaction.
type Allow struct {
	Values []string `yaml:"values"`
	Hosts  []string `yaml:"hosts"`
}

//go:embed builtin.yaml
var builtinYAML []byte

var classNamePattern = newLazyRegexp(`^[a-z]{2,20}$`)

// plainYAMLError removes the YAML library's own terms from its errors.
var plainYAMLError = strings.NewReplacer("yaml: ", "", "construct errors: ", "", "cannot construct", "cannot read")

// Load parses a redaction configuration and reports all of its errors. The name is used in error messages.
func Load(name string, data []byte) (*Config, error) {
	config := &Config{}
	decoder := yaml.NewDecoder(bytes.NewReader(data))
	decoder.KnownFields(true)
	if err := decoder.Decode(config); err != nil && !errors.Is(err, io.EOF) {
		if line, problem := yamlsyntax.Locate(string(data)); line > 0 {
			return nil, fmt.Errorf("%s: line %d: %s", name, line, problem)
		}
		return nil, fmt.Errorf("%s: %s", name, plainYAMLError.Replace(err.Error()))
	}

	var errs []error
	if config.Version > 1 {
		errs = append(errs, fmt.Errorf("%s: version %d requires a newer zlog", name, config.Version))
	}

	for i := range config.Patterns {
		p := &config.Patterns[i]
		if !classNamePattern.get().MatchString(string(p.Class)) {
			errs = append(errs,
				fmt.Errorf("%s: pattern %d: class %q: want 2 to 20 lower-case letters", name, i+1, p.Class))
		}

		p.compiled = &lazyRegexp{text: p.Regex}
		re, err := regexp.Compile(p.Regex)
		if err != nil {
			errs = append(errs, fmt.Errorf("%s: pattern %d: %w", name, i+1, err))
		} else if re.MatchString("") {
			errs = append(errs, fmt.Errorf("%s: pattern %d: regex %q matches the empty string", name, i+1, p.Regex))
		}

		p.minMode = Standard
		if p.Mode != "" {
			if p.minMode, err = ParseMode(p.Mode); err != nil {
				errs = append(errs, fmt.Errorf("%s: pattern %d: mode %w", name, i+1, err))
			}
		}
	}

	for i, command := range config.Commands {
		if strings.TrimSpace(command.Name) == "" {
			errs = append(errs, fmt.Errorf("%s: command %d has no name", name, i+1))
		}
	}

	for class := range config.Keys {
		if !classNamePattern.get().MatchString(string(class)) {
			errs = append(errs, fmt.Errorf("%s: keys: class %q: want 2 to 20 lower-case letters", name, class))
		}
	}
	return config, errors.Join(errs...)
}

// Warnings returns a message for each name that a configuration lists, but that will not be replaced everywhere.
func (r *Redactor) Warnings() (warnings []string) {
	for _, name := range slices.Sorted(maps.Values(r.listedNames)) {
		entry := r.aliases.find(name)
		switch {
		case r.mode < Name.minMode():
			return []string{fmt.Sprintf("names are not removed at level %s; use --level standard", r.mode)}
		case r.isAllowed(name):
			warnings = append(warnings, fmt.Sprintf("the name %q will not be removed, because it is allowed", name))
		case entry == nil || !entry.searchable:
			warnings = append(warnings,
				fmt.Sprintf("the name %q will not be removed from free text; list it under patterns", name))
		case entry.matchCase:
			warnings = append(warnings,
				fmt.Sprintf("the name %q will be removed only with this capitalization; list it under patterns", name))
		}
	}
	return warnings
}

// isKeptByUser reports whether a user's configuration keeps the word s[from:to]: it is an allowed host, a part of an
// allowed value, a listed key, or what a pattern left around its value.
func (r *Redactor) isKeptByUser(s string, from, to int) bool {
	word := s[from:to]
	isAllowedHost := func(host string) bool { return strings.HasSuffix("."+lowerASCII(word), "."+lowerASCII(host)) }
	isInAllowedValue := func(value string) bool {
		around := s[max(0, min(from, to-len(value))):min(len(s), from+len(value))]
		return len(value) >= len(word) && strings.Contains(strings.ToLower(around), strings.ToLower(value))
	}
	isAroundValue := func(p Pattern) bool {
		at := strings.LastIndex(word, string(p.Class)+"-")
		return at > 0 && r.isAlias(word[at:]) && strings.Contains(p.Regex, word[:at])
	}

	for _, config := range r.userConfigs {
		switch {
		case slices.ContainsFunc(config.Allow.Hosts, isAllowedHost),
			slices.ContainsFunc(config.Allow.Values, isInAllowedValue),
			slices.ContainsFunc(config.Patterns, isAroundValue):
			return true
		}
	}
	return r.configuredKeys[normalizeKey(word)] != ""
}
