package summary

import (
	"fmt"
	"slices"
	"strings"

	"zlog/internal/data/diagnosis"
)

// A Branch is a long procedure that only some readers follow. A view that cannot fold it puts it after the plan, so
// that the main path reads from top to bottom.
type Branch struct {
	Title string // such as "If you chose 2b"
	Items []Item
}

// isBranch reports whether the parts of a step are a Branch. Those of "otherwise" are the main path.
func isBranch(st diagnosis.Step, parts []diagnosis.Step, at diagnosis.Position) bool {
	if len(diagnosis.WithoutGuards(parts)) <= diagnosis.MaxInlineSteps || st.Case == diagnosis.Otherwise {
		return false
	}
	return at.Alternative > 0 || st.Replaces != ""
}

// SplitBranches divides steps into the main path and its branches, which refer to each other. No number changes.
func SplitBranches(items []Item) (path []Item, branches []Branch) {
	for i := 0; i < len(items); i++ {
		head := items[i]
		parts := itemParts(items, i)
		if !head.headsBranch || len(parts) == 0 {
			path = append(path, head)
			continue
		}
		i += len(parts)

		title := "If step " + head.Position.Label() + " applies"
		if head.Continues {
			title = "If the rest of step " + head.Position.Label() + " applies"
		} else if head.Alternative > 0 {
			title = "If you chose " + head.Position.Label()
		}
		pointer := fmt.Sprintf("See %q below.", title)
		head.Text = join(" ", strings.TrimSpace(strings.TrimSuffix(head.Text, head.next)), pointer, head.next)
		path = append(path, head)

		own, nested := SplitBranches(parts)
		for k := range own {
			own[k].Level -= head.Level
		}
		if last := &own[len(own)-1]; !strings.HasPrefix(last.next, afterward) {
			last.sayWhereToContinue(head.wayBack())
		}
		branches = slices.Concat(branches, []Branch{{title, own}}, nested)
	}
	return path, branches
}

// afterward opens each sentence that says where to go after a step.
const afterward = "Afterward, "

// wayBack returns the sentence that ends the branch below i.
func (i Item) wayBack() string {
	if i.resumesAt == "" {
		return afterward + "stop here."
	}
	return afterward + "continue with " + i.resumesAt + "."
}

// itemParts returns the parts of items[i], with their own parts.
func itemParts(items []Item, i int) []Item {
	end := i + 1
	for end < len(items) && items[end].Level > items[i].Level {
		end++
	}
	return items[i+1 : end]
}
