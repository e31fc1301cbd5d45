package rules

import (
	"strings"

	"zlog/internal/data/diagnosis"
	"zlog/rules/fill"
)

// A NameFunc is a fill.KnownFunc that may know nothing about a value.
type NameFunc func(entity fill.Entity, placeholder, value string) (known fill.Known, ok bool)

// lookups holds the sentences that say how to find a name which a command needs, and no line states.
type lookups struct {
	Identity string `yaml:"identity"`
	Router   string `yaml:"router"`
	Member   string `yaml:"member"`
}

func (all *lookups) of(entity fill.Entity) string {
	return map[fill.Entity]string{fill.Identity: all.Identity, fill.Router: all.Router, fill.Member: all.Member}[entity]
}

// FillCommand fills in the script of a step and sets its command. Every value from a log enters a command here.
func (s *Set) FillCommand(st *diagnosis.Step, script string, value fill.ValueFunc, at *LineContext) {
	known := func(entity fill.Entity, placeholder, v string) fill.Known {
		if at.Names != nil {
			if known, ok := at.Names(entity, placeholder, v); ok {
				return known
			}
		}
		return s.knownFromLines(at.Text, entity, placeholder, v)
	}

	script, withheld := fill.CommandFor(script, value, known)
	st.Script = script
	st.Command = s.DefaultCommand(script)
	st.Lookup = s.lineValues.Lookups.of(withheld)
}

// knownFromLines takes a value for a name, unless its placeholder or one of some lines says that it is an ID.
func (s *Set) knownFromLines(lines string, entity fill.Entity, placeholder, value string) fill.Known {
	if entity == fill.NoEntity {
		return fill.Known{Name: value}
	}
	if strings.HasSuffix(placeholder, "Id") || strings.HasSuffix(placeholder, "-id") {
		return fill.Known{ID: value}
	}

	isID := false
	for line := range strings.Lines(lines) {
		if !strings.Contains(line, value) {
			continue
		}
		for _, ref := range s.References(strings.TrimSpace(line)) {
			if ref.Name == value || ref.ID == value && ref.Name != "" {
				return fill.Known{Name: ref.Name, ID: ref.ID}
			}
			isID = isID || ref.ID == value
		}
	}

	if isID {
		return fill.Known{ID: value}
	}
	return fill.Known{Name: value}
}
