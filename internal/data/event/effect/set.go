package effect

// SetOf returns the set of the given effects.
func SetOf(effects ...Effect) map[Effect]bool {
	set := make(map[Effect]bool, len(effects))
	for _, e := range effects {
		set[e] = true
	}
	return set
}
