package rules

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"zlog/internal/base/fastre"
	"zlog/internal/data/diagnosis"
)

// An OtherTool is a program that takes the place of an installation type's tool, as Podman does Docker's. It shares
// the type's forms, notes and preconditions.
type OtherTool struct {
	ID      string `yaml:"id"`      // its name, which --installation accepts like that of a type
	Replace Terms  `yaml:"replace"` // per pattern in a command or a sentence, in order, its replacement
}

// Names returns the values of --installation: each type, followed by its other tools.
func (d *InstallationDetector) Names() []string {
	var names []string
	for _, in := range d.config.Types {
		names = append(names, in.ID)
		for _, tool := range in.OtherTools {
			names = append(names, tool.ID)
		}
	}
	return names
}

// ServerNames returns those of Names that a controller or a router can have.
func (d *InstallationDetector) ServerNames() []string {
	return slices.DeleteFunc(d.Names(), func(name string) bool {
		in, _ := d.ByID(name)
		return in.IsDesktop()
	})
}

// ByID returns the installation that one of Names stands for.
func (d *InstallationDetector) ByID(id string) (DetectedInstallation, error) {
	for i := range d.config.Types {
		in := d.usual(&d.config.Types[i])
		if in.ID() == id {
			return in, nil
		}

		tools := in.typ.OtherTools
		if at := slices.IndexFunc(tools, func(t OtherTool) bool { return t.ID == id }); at >= 0 {
			in.other = &tools[at]
			return in, nil
		}
	}

	known := strings.Join(d.Names(), ", ")
	return DetectedInstallation{}, fmt.Errorf("unknown installation type %q; use one of %s", id, known)
}

// Name is the inverse of ByID. It returns "" if the installation is unknown.
func (i DetectedInstallation) Name() string { return cmp.Or(i.OtherTool(), i.ID()) }

// OtherTool returns the program that replaces the usual tool, or "".
func (i DetectedInstallation) OtherTool() string {
	if i.other == nil {
		return ""
	}
	return i.other.ID
}

// Overruling returns i in place of what was detected before. If both are of one type, the names that the logs have
// supplied remain.
func (i DetectedInstallation) Overruling(detected DetectedInstallation) DetectedInstallation {
	if i.ID() != detected.ID() {
		return i
	}

	detected.other = i.other
	detected.Assumed = i.Assumed
	detected.Collected = detected.Collected || i.Collected
	return detected
}

// UseOtherTool rewrites the commands in a text for the other tool, if there is one. Call it last, because the patterns
// of the pack know only the usual tool.
func (i DetectedInstallation) UseOtherTool(text string) string {
	if i.other == nil {
		return text
	}

	for _, t := range i.other.Replace {
		text = fastre.Cached(t.Name).Regexp().ReplaceAllString(text, t.Value)
	}
	return text
}

// UseOtherToolInStep applies UseOtherTool to all that a step says.
func (i DetectedInstallation) UseOtherToolInStep(st *diagnosis.Step) {
	for _, text := range []*string{&st.Do, &st.Command, &st.Danger, &st.Expect, &st.Summary, &st.Risk} {
		*text = i.UseOtherTool(*text)
	}
}

// GivenInstallations are the installations that the user has stated.
type GivenInstallations struct {
	All    DetectedInstallation
	ByNode map[string]DetectedInstallation
}

// Parse reads values of the form TYPE or NODE=TYPE.
func (d *InstallationDetector) Parse(values []string) (GivenInstallations, error) {
	byNode := map[string]DetectedInstallation{}
	for _, value := range values {
		at := strings.LastIndexByte(value, '=')
		node := value[:max(at, 0)]
		in, err := d.ByID(value[at+1:])
		switch earlier := byNode[node].Name(); {
		case err != nil:
			return GivenInstallations{}, fmt.Errorf("%s: %w", value, err)
		case at == 0:
			return GivenInstallations{}, fmt.Errorf("%s: want TYPE or NODE=TYPE", value)
		case earlier != "" && earlier != in.Name():
			return GivenInstallations{}, fmt.Errorf("%s: conflicts with %s; give each node one type, as NODE=TYPE",
				value, earlier)
		}
		byNode[node] = in
	}

	all := byNode[""]
	delete(byNode, "")
	return GivenInstallations{All: all, ByNode: byNode}, nil
}
