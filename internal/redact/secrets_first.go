package redact

// withoutSecrets returns s as level Secrets would leave it. The higher levels start from this text, so that they
// remove at least what level Secrets removes, even inside values that they otherwise keep, such as IDs, numbers and
// URL paths.
func (r *Redactor) withoutSecrets(s string) string {
	mode := r.mode
	r.mode, r.secretsPass = Secrets, true
	r.seen, r.seenSecrets = r.seenSecrets, r.seen // cached results depend on the level
	s = r.settled(s, 0)
	r.seen, r.seenSecrets = r.seenSecrets, r.seen
	r.mode, r.secretsPass = mode, false
	return s
}
