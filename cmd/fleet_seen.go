package cmd

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"slices"

	"zlog/internal/fileio"
	"zlog/internal/report/summary"
)

// seen is what the runs before have said of the fleet: of each cluster the ids of its findings, and that it was silent or could not be
// read. What a run does not find any more is forgotten, so that it is said when it comes back.
type seen struct {
	Schema   string              `json:"schema"`
	Clusters map[string][]string `json:"clusters"`
}

const seenSchema = "zlog.fleet-seen/v1"

// readSeen reads what --resume names; a file that is not there yet is empty.
func readSeen(name string) (*seen, error) {
	s := &seen{}
	if name == "" {
		return s, nil
	}
	data, err := os.ReadFile(name)
	if errors.Is(err, fs.ErrNotExist) {
		return s, nil
	}
	if err != nil {
		return nil, fmt.Errorf("--resume: %w", err)
	}
	if json.Unmarshal(data, s) != nil || s.Schema != seenSchema {
		return nil, fmt.Errorf("--resume: %s is no file of zlog fleet; name another, or take it away", name)
	}
	return s, nil
}

// news gives what there is to say of a cluster.
func (r *clusterRow) news() []string {
	out := []string{}
	if r.mark == summary.Wrong || r.mark == summary.Over {
		out = append(out, r.findings...)
	}
	switch {
	case r.Silent != nil:
		out = append(out, "silent")
	case r.Error != "", r.mark == summary.Unclear:
		out = append(out, "not-assessable")
	}
	return out
}

// fresh marks the rows of which there is something that was not said, and gives them; all if nothing is remembered.
func (s *seen) fresh(rows []clusterRow, only bool) []clusterRow {
	var out []clusterRow
	for i := range rows {
		r := &rows[i]
		r.New = slices.ContainsFunc(r.news(), func(id string) bool { return !slices.Contains(s.Clusters[r.Cluster], id) })
		if r.New || !only {
			out = append(out, *r)
		}
	}
	return out
}

// save remembers what was said. Of a cluster that could not be read what was known stays known.
func (s *seen) save(name string, rows []clusterRow) error {
	if name == "" {
		return nil
	}
	next := seen{seenSchema, map[string][]string{}}
	for _, r := range rows {
		ids := r.news()
		if r.Error != "" || r.Silent != nil {
			for _, id := range s.Clusters[r.Cluster] {
				if id != "silent" && id != "not-assessable" && !slices.Contains(ids, id) {
					ids = append(ids, id)
				}
			}
		}
		if len(ids) > 0 {
			next.Clusters[r.Cluster] = ids
		}
	}
	data, err := json.MarshalIndent(next, "", "  ")
	if err != nil {
		return err
	}
	if err := fileio.WritePrivate(name, bytes.NewReader(append(data, '\n'))); err != nil {
		return fmt.Errorf("--resume: %w", err)
	}
	return nil
}
