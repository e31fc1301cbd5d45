package event

// Sign is what the rules can tell from one record about whether its writer is, or embeds, an OpenZiti program.
type Sign uint8

// The signs, from the weakest to the strongest.
const (
	NoSign       Sign = iota
	CommonError       // a rule matches the warning or error, but many programs log it: "no space left on device"
	AmbiguousSDK      // the Go SDK logs the warning or error, and so do other programs: "failed to authenticate"
	ProofOfZiti       // only OpenZiti logs the message: "failed to load service updates"
)
