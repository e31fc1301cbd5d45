package parser

import (
	"cmp"
	_ "embed"
	"regexp"
	"slices"
	"strings"
	"sync"

	"go.yaml.in/yaml/v3"

	"zlog/internal/base/generic"
	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
)

//go:embed listings.yaml
var listingsYAML []byte

// listingForms is listings.yaml, which explains its fields.
type listingForms struct {
	Lists                          map[string]listingForm
	Certain, Foreign, Likely, Task *regexp.Regexp
	Kinds                          map[string]*regexp.Regexp
}

type listingForm struct {
	Installation                  string
	Row, Healthy, Finished, Other *regexp.Regexp
}

var listings = sync.OnceValue(func() (forms listingForms) {
	if err := yaml.Unmarshal(listingsYAML, &forms); err != nil {
		panic(err) // the file is embedded, and tests load it
	}
	return forms
})

var (
	containerID   = textutil.LazyRegexp(`^[0-9a-f]{12,64}$`)
	containerName = textutil.LazyRegexp(`^[a-zA-Z0-9][\w.-]+$`)
)

// startListing adds an empty listing to the source, if one of the commands that were just typed prints one.
func (a *recordAssembler) startListing(chain []invocation) {
	s := &a.session
	listers := generic.Filter(chain, func(c invocation) bool { return c.kind.Lists != "" })
	if s.kind == nil || s.open || len(listers) == 0 {
		return
	}

	namespace := ""
	if len(listers) == 1 {
		namespace = podOfCommand(strings.Join(listers[0].words, " ")).namespace
	}
	s.listing = listers[0].kind
	s.listsOnly = generic.Every(chain, func(c invocation) bool { return c.kind.Lists != "" })
	a.source.Listings = append(a.source.Listings, diagnosis.Listing{
		Installation: listings().Lists[s.listing.Lists].Installation, Namespace: namespace,
		IsElsewhere: namespace != "" && !listings().suggestsOpenZiti(namespace),
	})
}

// addToListing notes a line that may belong to the last listing. A log record ends the listing.
func (a *recordAssembler) addToListing(p []byte, shape *lineShape, info *lineInfo) {
	s := &a.session
	if s.listing == nil || !s.owns(info.line) || shape.kind == kindBlank || len(p) == 0 {
		return
	}
	if shape.kind != kindUnknown {
		s.listing = nil
		s.kind = nil
		return
	}

	list := &a.source.Listings[len(a.source.Listings)-1]
	form := listings().Lists[s.listing.Lists]
	state := form.Row.FindSubmatch(p)
	switch {
	case form.Other.Match(p):
	case state == nil:
		list.HasUnread = list.HasUnread || s.listsOnly
	default:
		row := listings().readRow(form, string(p), info.pod, list.Namespace)
		row.Line = info.line
		row.State = strings.Join(strings.Fields(string(state[1])), " ")
		list.Rows = append(list.Rows, row)
	}
}

// readRow returns what a row says about its program. pod is empty for a container.
func (f listingForms) readRow(form listingForm, text string, pod podRef, namespace string) diagnosis.ListedProgram {
	row := diagnosis.ListedProgram{Name: pod.name}
	about := pod.name // the wide form also names the Kubernetes node
	if pod.name == "" {
		row.ContainerID, row.Name = identifyContainer(form, text)
		about = text
	}

	isInOwnNamespace := f.suggestsOpenZiti(namespace) || f.suggestsOpenZiti(pod.namespace)
	row.IsOpenZiti = f.suggestsOpenZiti(about) || isInOwnNamespace && !f.Foreign.MatchString(about)

	hasFinished := form.Finished.MatchString(text) && f.Task.MatchString(row.Name)
	row.IsHealthy = form.Healthy.MatchString(text) || hasFinished
	for _, kind := range textutil.SortedKeys(f.Kinds) {
		if row.IsOpenZiti && !hasFinished && f.Kinds[kind].MatchString(about) {
			row.Kinds = append(row.Kinds, diagnosis.Kind(kind))
		}
	}
	return row
}

// identifyContainer returns the ID and the name in a row. docker ps has the name last, and Compose has it first.
func identifyContainer(form listingForm, text string) (id, name string) {
	state := form.Row.FindStringIndex(text)
	before, after := strings.Fields(text[:state[0]]), strings.Fields(text[state[1]:])
	if len(before) > 0 && containerID().MatchString(before[0]) {
		id, before = before[0], before[1:]
	}

	candidates := slices.Concat(after[max(0, len(after)-1):], before)
	if i := slices.IndexFunc(candidates, containerName().MatchString); i >= 0 {
		return id, candidates[i]
	}
	return id, cmp.Or(id, "a container")
}

func (f listingForms) suggestsOpenZiti(text string) bool {
	return f.Certain.MatchString(text) || f.Likely.MatchString(text) && !f.Foreign.MatchString(text)
}
