package decide

import (
	"maps"
	"slices"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/pipeline/decide/candidates"
	"zlog/internal/pipeline/decide/divide"
	"zlog/internal/pipeline/decide/finding"
	"zlog/internal/pipeline/decide/judge"
	"zlog/internal/pipeline/decide/link"
)

// linkBySubject links the judged candidates of each cluster, and the checks. If that shows that an incident has several
// independent subjects, it judges those apart and links again, unless they turn out to have the same fault.
func linkBySubject(clusters []*cluster, checks []*finding.Judged) link.Result {
	var whole []*finding.Judged
	for _, c := range clusters {
		whole = append(whole, c.judged...)
	}
	linked := link.Run(append(whole, checks...))

	var bySubject []*finding.Judged
	isDivided := false
	for _, c := range clusters {
		judged := c.judged
		if apart := judgeApart(c.scope, divide.Subjects(c.scope, linked.Found)); apart != nil {
			judged = apart
			isDivided = true
		}
		bySubject = append(bySubject, judged...)
	}
	if !isDivided {
		return linked
	}

	if apart := link.Run(append(bySubject, checks...)); !divide.RepeatsFault(apart.Found) {
		return apart
	}
	return linked
}

// judgeApart judges each subject of a cluster as if nothing else had failed, and the rest of the cluster without them.
// It returns nil if no subject is a problem on its own.
func judgeApart(s *finding.Scope, subjects []divide.Subject) (all []*finding.Judged) {
	apart := map[*event.Match]bool{}
	for _, subject := range subjects {
		lines, shared := setOf(subject.Lines), setOf(subject.Shared)
		part := s.Part(subject.Name, func(m *event.Match) bool {
			sig := s.Rules.Signature(m.Signature)
			isContext := sig != nil && sig.Severity == diagnosis.Info
			return lines[m] || shared[m] || isContext
		})
		part.Phase = subject.Phase

		own := slices.DeleteFunc(judgeScope(part), func(c *finding.Judged) bool {
			return !slices.ContainsFunc(slices.Concat(c.Lines, c.Facts()),
				func(m *event.Match) bool { return lines[m] })
		})
		if slices.ContainsFunc(own, (*finding.Judged).IsProblem) {
			all = append(all, own...)
			maps.Copy(apart, lines)
		}
	}

	if len(all) == 0 {
		return nil
	}
	return append(judgeScope(s.Part("", func(m *event.Match) bool { return !apart[m] })), all...)
}

func judgeScope(s *finding.Scope) []*finding.Judged {
	listed, _ := candidates.FromLogs(s)
	return judge.Run(s, listed).Found
}

func setOf(lines []*event.Match) map[*event.Match]bool {
	set := make(map[*event.Match]bool, len(lines))
	for _, m := range lines {
		set[m] = true
	}
	return set
}
