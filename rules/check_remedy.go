package rules

import "slices"

// mostTodos is how many steps a remedy may have, those of its recipes counted; the longest of the built-in pack has some 20.
const mostTodos = 100

// recipes checks the steps that several remedies share, and that none is part of itself.
func (c *checker) recipes() {
	for _, id := range sortedKeys(c.set.recipes) {
		r := c.set.recipes[id]
		if !isID(id) {
			c.fail(r.pos, id, "an id has lower-case words and digits joined by -")
		}
		if len(r.Steps.Get()) == 0 {
			c.fail(r.pos, id, "a recipe without steps")
		}
		c.todos(r.pos, id, "steps", r.Steps.Get())
	}
}

// todos checks a list of things to do.
func (c *checker) todos(p position, id, key string, list []Todo) {
	for _, t := range list {
		c.guard(p, id, t.If, t.Stage)
		if _, ok := ParseRange(t.Versions); !ok {
			c.fail(p, id, "%s: versions %q: want comparisons such as \">=1.2 <2.1\"", key, t.Versions)
		}
		switch {
		case t.Takes != "" && !slices.Contains(takings, t.Takes):
			c.fail(p, id, "%s: takes %q: want stop, remove or empty", key, t.Takes)
		case t.Takes == "" && t.Member != "":
			c.fail(p, id, "%s: member %q without takes: say what the step takes from it", key, t.Member)
		}
		r := c.set.recipes[t.Recipe]
		switch {
		case t.Recipe == "" && t.Do == "":
			c.fail(p, id, "%s: a step without do", key)
		case t.Recipe == "" && len(t.With) > 0:
			c.fail(p, id, "%s: with is for a recipe", key)
		case t.Recipe == "":
		case t.Do+t.Command+t.Machine+t.Danger+t.Member+string(t.Takes) != "":
			c.fail(p, id, "%s: in the place of a recipe stand its own steps; beside it may be with and versions", key)
		case r == nil:
			c.fail(p, id, "%s: no recipe %q%s", key, t.Recipe, didYouMean(t.Recipe, c.set.recipes))
		default:
			c.given(p, id, r, t.With)
		}
	}
	if c.count(list, 0) > mostTodos {
		c.fail(p, id, "%s: more than %d steps with those of recipes, or a recipe that is part of itself", key, mostTodos)
	}
}

// count gives how many steps a list stands for; of too many it does not look at all.
func (c *checker) count(list []Todo, n int) int {
	for _, t := range list {
		if n++; n > mostTodos {
			break
		}
		if r := c.set.recipes[t.Recipe]; r != nil {
			n = c.count(r.Steps.Get(), n)
		}
	}
	return n
}

// given checks that a recipe names what it is given.
func (c *checker) given(p position, id string, r *Recipe, with Terms) {
	names := map[string]bool{}
	for _, t := range r.Steps.Get() {
		for _, text := range append([]string{t.Do, t.Command, t.Machine, t.Danger, t.Member}, t.With.texts()...) {
			for _, name := range inBraces(text) {
				names[name] = true
			}
		}
	}
	for _, t := range with {
		if !names[t.Name] {
			c.fail(p, id, "with: recipe %s names no {%s}%s", r.ID, t.Name, didYouMean(t.Name, names))
		}
	}
}

func (ts Terms) texts() []string {
	var out []string
	for _, t := range ts {
		out = append(out, t.Of)
	}
	return out
}
