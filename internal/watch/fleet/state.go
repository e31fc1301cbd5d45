package fleet

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"slices"
	"strings"

	"zlog/internal/base/generic"
	"zlog/internal/input/fileio"
	"zlog/internal/report/summary"
)

const (
	stateSchema   = "zlog.fleet-seen/v1"
	maxStateBytes = 64 << 20
)

// Conditions that State records in addition to rule IDs.
const (
	conditionSilent        = "silent"
	conditionNotAssessable = "not-assessable"
)

// serviceSeparator precedes the service in a condition such as "dial-server-refuses wiki".
const serviceSeparator = " "

// ReportedConditions records the conditions that earlier runs have reported for each cluster. A condition that
// disappears is forgotten, so it is reported again if it returns.
type ReportedConditions struct {
	Schema   string              `json:"schema"`
	Clusters map[string][]string `json:"clusters"`
}

// ReadState reads a state file. A file that does not exist yields an empty State.
func ReadState(name string) (*ReportedConditions, error) {
	r := &ReportedConditions{}
	data, err := fileio.ReadText(name, maxStateBytes)
	switch {
	case errors.Is(err, fs.ErrNotExist):
	case err != nil:
		return nil, err
	case json.Unmarshal(data, r) != nil || r.Schema != stateSchema:
		return nil, fmt.Errorf("%s is not a zlog fleet state file; remove it or use another path", name)
	}
	return r, nil
}

// RenameIDs replaces each recorded rule ID with the IDs that current returns for it, if there are any.
func (r *ReportedConditions) RenameIDs(current func(id string) []string) {
	for cluster, conditions := range r.Clusters {
		var renamed []string
		for _, condition := range conditions {
			id, _, _ := strings.Cut(condition, serviceSeparator)
			ids := current(id)
			if ids == nil {
				ids = []string{id}
			}
			renamed = append(renamed, generic.Map(ids, func(now string) string { return now + condition[len(id):] })...)
		}
		r.Clusters[cluster] = renamed
	}
}

// MarkNew sets New for each cluster with a condition that s does not record, and returns those clusters.
func (r *ReportedConditions) MarkNew(clusters []Cluster) []Cluster {
	var changed []Cluster
	for i := range clusters {
		c := &clusters[i]
		c.New = slices.ContainsFunc(c.reportableConditionIDs(), func(condition string) bool {
			id, service, _ := strings.Cut(condition, serviceSeparator)
			return !r.records(c.Name, id, service)
		})
		if c.New {
			changed = append(changed, *c)
		}
	}
	return changed
}

// records reports whether a rule was reported for a cluster and, unless it is "", for a service. Earlier versions
// recorded no services, so their entries stand for all.
func (r *ReportedConditions) records(cluster, id, service string) bool {
	known := r.Clusters[cluster]
	prefix := id + serviceSeparator
	if service != "" && slices.ContainsFunc(known, func(c string) bool { return strings.HasPrefix(c, prefix) }) {
		return slices.Contains(known, prefix+service)
	}
	return slices.Contains(known, id)
}

// Save writes the state that results from reporting clusters. A cluster whose logs are unavailable keeps its earlier
// findings, because nothing shows that they have been resolved.
func (r *ReportedConditions) Save(name string, clusters []Cluster) error {
	next := ReportedConditions{stateSchema, map[string][]string{}}
	for i := range clusters {
		c := &clusters[i]
		ids := c.reportableConditionIDs()
		if c.Error != "" || c.Silent != nil {
			for _, id := range r.Clusters[c.Name] {
				if id != conditionSilent && id != conditionNotAssessable && !slices.Contains(ids, id) {
					ids = append(ids, id)
				}
			}
		}
		if len(ids) > 0 {
			next.Clusters[c.Name] = ids
		}
	}

	data, err := json.MarshalIndent(next, "", "  ")
	if err != nil {
		return err
	}
	return fileio.WritePrivate(name, bytes.NewReader(append(data, '\n')))
}

// reportableConditionIDs returns everything about c that is worth reporting.
func (c *Cluster) reportableConditionIDs() []string {
	var ids []string
	if c.mark == summary.StatusProblem || c.mark == summary.StatusResolved {
		ids = append(ids, c.findings...)
	}
	switch {
	case c.Silent != nil:
		ids = append(ids, conditionSilent)
	case c.Error != "", c.mark == summary.StatusInconclusive:
		ids = append(ids, conditionNotAssessable)
	}
	return ids
}
