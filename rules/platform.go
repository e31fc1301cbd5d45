package rules

import (
	"cmp"
	"slices"
	"strings"

	"go.yaml.in/yaml/v4"

	"zlog/internal/base/textutil"
)

// A platform is an operating system or an installation type. Only the pack lists the types.

// operatingSystems maps each operating system to its name in a sentence.
var operatingSystems = map[string]string{"linux": "Linux", "windows": "Windows", "macos": "macOS"}

// platformName returns the name of a platform in a sentence.
func platformName(platform string) string {
	if platform == PackageInstallation {
		return "a Linux package"
	}
	return cmp.Or(operatingSystems[platform], Capitalize(platform))
}

// setInstallations replaces the installation types. The earlier ones remain valid in the rules that name them.
func (s *Set) setInstallations(in installations) {
	s.installations = in
	for _, typ := range in.Types {
		textutil.AppendUnique(&s.installationIDs, typ.ID)
	}
}

// isInstallationType reports whether a rule may name a type. Without the pack, it may name any.
func (s *Set) isInstallationType(id string) bool {
	return len(s.installationIDs) == 0 || slices.Contains(s.installationIDs, id)
}

func (s *Set) isPlatform(name string) bool {
	return operatingSystems[name] != "" || s.isInstallationType(name)
}

// listPlatforms returns the valid platforms, for an error message.
func (s *Set) listPlatforms() string {
	names := textutil.SortedKeys(operatingSystems)
	for _, id := range s.installationIDs {
		textutil.AppendUnique(&names, id)
	}
	return textutil.Or(names)
}

// runsOnLinux reports whether a platform is a way to install OpenZiti on Linux.
func (s *Set) runsOnLinux(platform string) bool {
	isDesktop := func(t InstallationType) bool { return t.ID == platform && t.Desktop }
	return operatingSystems[platform] == "" && !slices.ContainsFunc(s.installations.Types, isDesktop)
}

// compatiblePlatform reports whether a program known to run on some platforms may also run on another.
func (s *Set) compatiblePlatform(known []string, platform string) bool {
	if len(known) == 0 || slices.Contains(known, platform) {
		return true
	}
	// Knowing only that it is Linux rules out none of the platforms that run on Linux.
	return s.runsOnLinux(platform) && slices.Equal(known, []string{"linux"})
}

// containerShownBy returns the type of container that a line shows, or "".
func (s *Set) containerShownBy(text string) string {
	if text == "" {
		return ""
	}

	detector := s.InstallationDetector()
	in := detector.ByText(text)
	if in.ID() == "" {
		in = detector.ByLookup(text)
	}
	if in.ID() == "" || len(in.typ.Envelopes) == 0 {
		return ""
	}
	return in.ID()
}

// A typeReference is a place where an action names an installation type.
type typeReference struct {
	at         position
	action, id string
}

// noteTypeReferences records the types that the actions of a rule file name. A later file may define them.
func (d *decoder) noteTypeReferences(actions *yaml.Node) {
	for _, action := range elementsOf(actions) {
		names := slices.Clone(elementsOf(mappingValue(action, "also")))
		for _, form := range elementsOf(mappingValue(action, "forms")) {
			names = append(names, mappingValue(form, "in"))
		}

		for _, name := range names {
			if actionName := mappingValue(action, "name"); name != nil && actionName != nil {
				d.typeReferences = append(d.typeReferences, typeReference{d.at(name), actionName.Value, name.Value})
			}
		}
	}
}

// elementsOf returns the elements of a list, which may be nil or written as its only element.
func elementsOf(n *yaml.Node) []*yaml.Node {
	switch {
	case n == nil:
		return nil
	case n.Kind == yaml.SequenceNode:
		return n.Content
	}
	return []*yaml.Node{n}
}

// warnOfUnknownTypes warns of each form of an action that no installation would use.
func (s *Set) warnOfUnknownTypes(d *decoder) {
	for _, ref := range d.typeReferences {
		if !s.isInstallationType(ref.id) {
			d.warnings.add(ref.at, "", "action %q: unknown installation type %q; use one of %s",
				ref.action, ref.id, strings.Join(s.installationIDs, ", "))
		}
	}
}
