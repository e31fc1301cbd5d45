package dial

// names knows things by their names and by their ids.
type names struct {
	services, routers pairs
	clients           sets // see mark.who
}

// pairs joins names and ids.
type pairs struct{ nameOf, idOf map[string]string }

func newPairs() pairs { return pairs{map[string]string{}, map[string]string{}} }

func (p pairs) join(name, id string) {
	if name != "" && id != "" {
		p.nameOf[id], p.idOf[name] = name, id
	}
}

// name gives the name of what is called by its name or its id.
func (p pairs) name(called string) string {
	if name, known := p.nameOf[called]; known {
		return name
	}
	return called
}

// sets joins what several names stand for. Of each set one name stands for all.
type sets map[string]string

func (s sets) find(x string) string {
	for s[x] != "" && s[x] != x {
		x = s[x]
	}
	return x
}

func (s sets) join(a, b string) {
	if a, b = s.find(a), s.find(b); a != b {
		s[max(a, b)] = min(a, b)
	}
}
