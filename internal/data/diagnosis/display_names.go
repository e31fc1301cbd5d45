package diagnosis

import (
	"cmp"
	"path"
	"slices"
	"strings"

	"zlog/internal/base/generic"
	"zlog/internal/base/textutil"
)

// theController is what a controller is called if the input shows no name for it.
const theController = "the controller"

var (
	// podName matches the name of a pod in a Kubernetes deployment: the deployment name, a template hash and a random
	// suffix, the last two without vowels, unless a long hash is in hex. A replacement pod has a new name but is the
	// same node.
	//
	//	ziti-router-6c9f7d5b8-4xk2p
	podName = textutil.LazyRegexp(
		`^(.+)-(?:[b-df-hj-np-tv-xz24-9]{6,10}-[b-df-hj-np-tv-xz24-9]{5}|([0-9a-f]{9,10})-[a-z0-9]{5})$`)
	// chartID matches the ID that the Helm chart gives a standalone controller.
	//
	//	ziti-controller1-ctrl-plane-client-identity
	chartID = textutil.LazyRegexp(`^(.+)-ctrl-plane-(?:client-)?identity$`)
	// composeContainer matches the first container of one of OpenZiti's Compose services, if its project is "ziti" or
	// its service has a number. An operator may well have chosen the name ziti-router-1.
	//
	//	ziti-ziti-controller-1, ziti-controller1-1
	composeContainer = textutil.LazyRegexp(
		`^(?:ziti-(ziti-(?:controller|router)\d*)|(ziti-(?:controller|router)\d+))-1$`)
	// stockName matches a name that every Compose project has.
	stockName = textutil.LazyRegexp(`^(?:ziti-)?ziti-(?:controller|router)\d*(?:-1)?$`)
	// genericStem matches the name of a file that would misname a controller.
	genericStem = textutil.LazyRegexp(`(?i)^(?:ziti-)?(?:router\d*|tunnel(?:er)?|client|host|logs?|output|` +
		`errors?|warnings?|info|debug|std(?:err|out))$`)

	// certificateNames are the names in default client certificates, which a standalone controller takes as its ID.
	certificateNames = []string{"client", strings.TrimSpace(RunIDPrefix)}
	// toolNames are the names of files that hold the output of commands, and say nothing about whose it is.
	toolNames = []string{"terminal", "kubectl"}
)

// DeploymentOf returns the deployment in the name of a pod, or "".
func DeploymentOf(name string) string {
	if n := len(name) - 6; n < 0 || name[n] != '-' { // fast path
		return ""
	}

	found := podName().FindStringSubmatch(name)
	if found == nil || found[2] != "" && !strings.ContainsAny(found[2], "abcdef") { // that is a timestamp
		return ""
	}
	return found[1]
}

// ShortName returns the deployment or Compose service in a generated name. Any other name is returned unchanged.
func ShortName(name string) string {
	if deployment := DeploymentOf(name); deployment != "" {
		return deployment
	}
	if !strings.HasSuffix(name, "-identity") && !strings.HasSuffix(name, "-1") { // fast path
		return name
	}

	if found := chartID().FindStringSubmatch(name); found != nil {
		return found[1]
	}
	if found := composeContainer().FindStringSubmatch(name); found != nil {
		return found[1] + found[2]
	}
	return name
}

// HasDefaultID reports whether the ID of n is that of a certificate which its installation generated.
func (n *Node) HasDefaultID() bool {
	return n.Address == "" && (slices.Contains(certificateNames, n.ID) || chartID().MatchString(n.ID))
}

// IsDefaultName reports whether an installation gave a node its name, which a view may replace by a file or a role.
func IsDefaultName(name, id string) bool {
	base, _, isQualified := strings.Cut(name, " (")
	return base == id && slices.Contains(certificateNames, id) || isQualified && stockName().MatchString(base)
}

// DisplayNames maps the default or accidental names of nodes, without marks, to what text for people calls them.
type DisplayNames map[string]string

// Of returns what text for people calls a node.
func (names DisplayNames) Of(node string) string {
	return cmp.Or(names[Unmarked(node)], Unmarked(node))
}

// DisplayNames returns the display names of the nodes of r. No two nodes share one. The names come only from r, so
// those of a redacted result are redacted too.
func (r *Result) DisplayNames() DisplayNames {
	nodes := slices.Clone(r.Nodes)
	for i := range nodes {
		nodes[i].Name = Unmarked(nodes[i].Name)
	}

	options := map[string][]string{}
	for i := range r.Diagnoses { // a node whose log was not provided
		for _, name := range r.Diagnoses[i].Place {
			name = Unmarked(name)
			options[name] = nil
			if chartID().MatchString(name) {
				options[name] = []string{ShortName(name)}
			}
		}
	}
	isWanted := map[string]bool{} // by a node that has a name, or by a member without a log
	for _, cluster := range r.Memberships {
		for _, m := range cluster.Table.Members {
			isWanted[Unmarked(m.Name)] = true
		}
	}
	sources := r.indexSources()
	for i := range nodes {
		n := &nodes[i]
		options[n.Name] = sources.betterNames(n)
		for _, option := range options[n.Name] {
			isWanted[option] = isWanted[option] || !n.Unnamed
		}
	}
	for i := range nodes {
		if n := &nodes[i]; n.Unnamed { // it can always fall back on its file
			options[n.Name] = slices.DeleteFunc(options[n.Name], func(option string) bool { return isWanted[option] })
		}
	}

	uses := map[string]int{}
	for name, better := range options {
		uses[name]++
		for _, option := range slices.Compact(slices.Sorted(slices.Values(better))) {
			uses[option]++
		}
	}

	names := DisplayNames{}
	for name, better := range options {
		if i := slices.IndexFunc(better, func(option string) bool { return uses[option] == 1 }); i >= 0 {
			names[name] = better[i]
		}
	}
	return names
}

// betterNames returns what n could be called, best first. It returns nothing if the operator chose its name.
func (x *sourceIndex) betterNames(n *Node) []string {
	base, qualifier, isQualified := strings.Cut(n.Name, " (")
	file := ""
	if len(n.Sources) > 0 && n.Sources[0] != "-" {
		file = path.Base(strings.ReplaceAll(n.Sources[0], `\`, "/"))
	}
	stem := strings.TrimSuffix(file, path.Ext(file))

	var names []string
	switch {
	case n.DisplayName == n.Name: // it has been renamed already
	case n.Unnamed:
		names = append([]string{n.DisplayName, x.onlyHost(n)}, x.fileNames(n)...)
	case n.DisplayName != "": // the name of its identity, or from a saved report
		names = []string{n.DisplayName}
	case base == n.ID && n.Address != "": // a member of a cluster, whose ID the operator sees in its list
	case base == n.ID && slices.Contains(certificateNames, base):
		names = []string{x.onlyHost(n), x.nameFromFile(n, stem), theController}
		if x.sharesFirstSource(n) || slices.Contains(toolNames, stem) || genericStem().MatchString(stem) {
			names[1] = ""
		}
	case isQualified && qualifier == file+")" && stockName().MatchString(base):
		names = []string{x.nameFromFile(n, stem)}
	case isQualified:
		names = []string{ShortName(base) + " (" + qualifier}
	case n.Name != n.ID || n.HasDefaultID():
		names = []string{ShortName(n.Name)}
	}
	return generic.Filter(names, func(name string) bool { return name != "" && name != n.Name })
}

// nameFromFile returns the stem of the file of n if that says what n is, and otherwise the file.
func (x *sourceIndex) nameFromFile(n *Node, stem string) string {
	if stem == "" || SaysRole(stem, n.Kind) {
		return ShortName(stem)
	}
	return x.fileNames(n)[0]
}
