package plan

import (
	"path"
	"slices"
	"strings"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/model/history"
	"zlog/internal/pipeline/decide/finding"
	"zlog/rules"
)

// detectInstallations records in r how each node is installed.
func detectInstallations(found []*finding.Linked, r *diagnosis.Result, whole *finding.Scope) *stepAdapter {
	a := newStepAdapter(whole.Rules, whole.Installations)
	a.nodes, a.runsV2 = r.Nodes, runsV2(r.Nodes, whole)
	a.panicKinds = panicKinds(found)
	a.detectFromWrappers(whole.History)
	a.detectFromMessages(found, whole.History)
	a.detectWindows(found)
	a.applyGiven()
	a.detectUnits(whole.History)
	a.markClustered(whole)
	for _, p := range whole.History.Parts() {
		for _, st := range p.Now().Members {
			if st.State == diagnosis.MemberCrashed {
				a.crashed = append(a.crashed, st.Name)
			}
		}
	}
	for i := range r.Nodes {
		n := &r.Nodes[i]
		if len(n.Sources) == 1 {
			file, _, _ := strings.Cut(path.Base(n.Sources[0]), ".")
			a.installations[n.Name] = a.installations[n.Name].WithFileName(file)
		}
		n.Installation, n.CustomUnit = a.installations[n.Name].ID(), a.installations[n.Name].CustomUnit()
	}
	return a
}

// panicKinds returns the component of each node with a known stack trace. Unlike an error, a trace is never relayed.
func panicKinds(found []*finding.Linked) map[string]diagnosis.Kind {
	kinds := map[string]diagnosis.Kind{}
	for _, c := range found {
		if c.Kind == finding.Signature && len(c.Signature.Frames) > 0 {
			kinds[c.LastLine().Node] = diagnosis.Kind(c.Signature.Program)
		}
	}
	return kinds
}

// markClustered records which nodes have logged Raft messages.
func (a *stepAdapter) markClustered(whole *finding.Scope) {
	for _, id := range whole.IDs() {
		if sig := a.set.Signature(id); sig == nil || sig.Category != "raft" && sig.Category != "mesh" {
			continue
		}
		for _, m := range whole.Of(id) {
			a.logsRaft[m.Node] = true
			if home := a.installations[m.Node]; home.ID() != "" && !home.Clustered {
				home.Clustered = true
				a.installations[m.Node] = home
			}
		}
	}
}

func (a *stepAdapter) detectFromWrappers(history *history.History) {
	for _, p := range history.Plan.Pieces {
		node := history.NodeOf(p.Source, p.ID)
		if _, known := a.installations[node]; node != "" && (p.Kind != "" || !known) {
			a.installations[node] = a.detector.ByWrapper(p.Wrapper, p.Host)
		}
	}
}

// maxDetectionLines is how many of a node's lines are searched for signs of its installation. Startup lines, which show
// it best, come first.
const maxDetectionLines = 200

// maxEvidenceRead is how many lines of each finding are searched before those.
const maxEvidenceRead = 20

func (a *stepAdapter) detectFromMessages(found []*finding.Linked, history *history.History) {
	texts := map[string][]string{} // by node
	add := func(lines []*event.Match, limit int) {
		for _, m := range lines[:min(len(lines), limit)] {
			if len(texts[m.Node]) < maxDetectionLines {
				texts[m.Node] = append(texts[m.Node], m.Text)
			}
		}
	}
	for _, c := range found {
		add(c.AllLines(), maxEvidenceRead)
	}
	for _, n := range history.Nodes {
		add(n.Matches, maxDetectionLines)
	}
	for _, n := range a.nodes {
		shown := firstDetected(texts[n.Name], a.detector.ByText)
		isServer := n.Kind == diagnosis.Controller || n.Kind == diagnosis.Router // clients repeat the errors of others
		if shown.ID() == "" && isServer {
			shown = firstDetected(texts[n.Name], a.detector.ByLookup)
		}
		byWrapper, node := a.installations[n.Name], history.Node(n.Name)
		isWrapperWrong := shown.CanLookLike(byWrapper) && node != nil && !a.showsPackagedUnit(node)
		if byWrapper.ID() == "" || isWrapperWrong {
			a.installations[n.Name] = shown
		}
	}
}

func firstDetected(texts []string, detect func(string) rules.DetectedInstallation) rules.DetectedInstallation {
	for _, text := range texts {
		if in := detect(text); in.ID() != "" {
			return in
		}
	}
	return rules.DetectedInstallation{}
}

// applyGiven lets the user overrule the logs. If both agree, the names that the logs have supplied remain.
func (a *stepAdapter) applyGiven() {
	for _, n := range a.nodes {
		detected := a.installations[n.Name]
		given, isNamed := a.given.ByNode[n.Name]
		if !isNamed && !detected.IsDesktop() {
			given = a.given.All
		}
		if given.ID() != "" && given.ID() != detected.ID() {
			a.installations[n.Name] = given
		}
	}
}

// detectWindows recognizes Windows by the program or the wording of a finding's line, where no path has shown it.
func (a *stepAdapter) detectWindows(found []*finding.Linked) {
	for _, c := range found {
		if c.Kind != finding.Signature {
			continue
		}
		m := c.LastLine()
		if a.installations[m.Node].ID() == "" && slices.Contains(a.set.PlatformsOf(c.Signature, m.Text), "windows") {
			a.installations[m.Node], _ = a.detector.ByID("windows")
		}
	}
}
