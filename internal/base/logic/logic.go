// Package logic has the three-valued answer to a question that the input may leave open.
package logic

// Truth is yes, no or unknown. The zero value is Unknown.
type Truth int8

// The values ascend, so that max is "or", min is "and", and negation is "not".
const (
	No Truth = iota - 1
	Unknown
	Yes
)

// String returns "no", "unknown" or "yes".
func (t Truth) String() string { return [...]string{"no", "unknown", "yes"}[t-No] }

// Of returns Yes or No.
func Of(holds bool) Truth {
	if holds {
		return Yes
	}
	return No
}
