package grouping

import (
	"cmp"
	"fmt"
	"path"
	"regexp"
	"slices"
	"strings"

	"zlog/internal/base/textutil"
	"zlog/internal/model/intake"
)

// nameClusters names each cluster after the directory or archive that holds only its controllers' logs or, failing
// that, after its controllers.
func nameClusters(all [][]*intake.Stream) []string {
	clusters := make([][]*intake.Stream, len(all))
	for i, streams := range all {
		for _, st := range streams {
			if st.StatedID() != "" {
				clusters[i] = append(clusters[i], st)
			}
		}
		if clusters[i] == nil {
			clusters[i] = streams
		}
	}

	names := nameByDirectory(clusters)
	for i, streams := range clusters {
		if names[i] == "" {
			names[i] = nameByControllers(streams)
		}
	}

	seen := map[string]int{}
	for i, n := range names {
		seen[n]++
		if seen[n] > 1 {
			names[i] = fmt.Sprintf("%s, %d", n, seen[n])
		}
	}
	return names
}

// archiveExtension matches the file extension of an archive.
var archiveExtension = regexp.MustCompile(`(?i)\.(?:tar(?:\.[a-z0-9]{1,4})?|tgz|tzst|tbz2?|txz|zip)$`)

// nameByDirectory names each cluster after the path elements that distinguish it from the others, or "" if its
// directory contains another cluster. For tickets/kappa.tar.gz/logs and tickets/lambda.tar.gz/logs, the names are
// "kappa" and "lambda".
func nameByDirectory(clusters [][]*intake.Stream) []string {
	dirs := make([][]string, len(clusters))
	order := make([]int, len(clusters))
	for i, streams := range clusters {
		dirs[i] = commonDir(streams)
		order[i] = i
	}
	slices.SortFunc(order, func(a, b int) int { return slices.Compare(dirs[a], dirs[b]) })

	from := commonPrefixLen(dirs[order[0]], dirs[order[len(order)-1]])
	names := make([]string, len(clusters))
	for k, i := range order {
		to := from
		for _, o := range []int{k - 1, k + 1} { // its neighbors in sorted order share the longest prefix
			if o >= 0 && o < len(order) {
				to = max(to, commonPrefixLen(dirs[i], dirs[order[o]]))
			}
		}
		if to >= len(dirs[i]) {
			continue
		}

		parts := slices.Clone(dirs[i][from : to+1])
		for n := range parts {
			parts[n] = archiveExtension.ReplaceAllString(parts[n], "")
		}
		names[i] = strings.Join(parts, "/")
		switch names[i] {
		case ".":
			names[i] = "current directory"
		case "..":
			names[i] = "parent directory"
		}
	}
	return names
}

// commonPrefixLen returns the number of leading elements that a and b share.
func commonPrefixLen(a, b []string) int {
	n := 0
	for n < min(len(a), len(b)) && a[n] == b[n] {
		n++
	}
	return n
}

// commonDir returns the path elements of the deepest directory that contains the sources of all streams.
func commonDir(streams []*intake.Stream) []string {
	var all []string
	for i, st := range streams {
		dir := strings.Split(path.Dir(st.Path()), "/")
		if i == 0 {
			all = dir
		}
		all = all[:commonPrefixLen(all, dir)]
	}
	return all
}

// nameByControllers names a cluster after the controllers whose logs were provided.
func nameByControllers(streams []*intake.Stream) string {
	var ids []string
	for _, st := range streams {
		id := st.StatedID()
		if id == intake.AnyRun {
			id = st.Log().Host
		}
		textutil.AppendUnique(&ids, cmp.Or(id, intake.TrimFileSuffixes(path.Base(st.Path()))))
	}
	slices.Sort(ids)
	if limit := 3; len(ids) > limit {
		return fmt.Sprintf("%s and %d more", strings.Join(ids[:limit-1], ", "), len(ids)-limit+1)
	}
	return strings.Join(ids, ", ")
}
