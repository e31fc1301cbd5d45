package finding

import (
	"zlog/internal/data/diagnosis"
	"zlog/rules"
)

// IsNoiseBeside reports whether c only notes the mistakes of clients, whereas sig, which may be nil, is an error that
// healthy systems do not log. More lines of such an error do not make it noise.
func (c *Judged) IsNoiseBeside(sig *rules.Signature) bool {
	isNoise := c.Rule != nil && c.Rule.Kind == "client" && c.Severity == diagnosis.Info
	if !isNoise || sig == nil {
		return false
	}
	return sig.IsFinding() && sig.HarmlessNote == "" && sig.Severity.Rank() >= diagnosis.Error.Rank()
}
