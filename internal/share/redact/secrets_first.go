package redact

// redactSecretsOnly returns s as level Secrets would leave it. The higher levels start from this text, so that they
// remove at least what level Secrets removes, even inside values that they otherwise keep, such as IDs, numbers and
// URL paths.
func (r *Redactor) redactSecretsOnly(s string) string {
	mode := r.mode
	r.mode = Secrets
	r.secretsPass = true
	r.textCache, r.secretsCache = r.secretsCache, r.textCache // cached results depend on the level

	s = r.redactUntilStable(s, 0)

	r.textCache, r.secretsCache = r.secretsCache, r.textCache
	r.mode = mode
	r.secretsPass = false
	return s
}
