package diagnosis

import (
	"fmt"
	"slices"
)

// Severity is how serious a finding or message is.
type Severity string

// The severities, from lowest to highest.
const (
	Info     Severity = "info"
	Warning  Severity = "warning"
	Error    Severity = "error"
	Critical Severity = "critical"
)

// Rank returns 0 for info through 3 for critical, and -1 for an invalid severity.
func (s Severity) Rank() int { return slices.Index(severities, s) }

var severities = []Severity{Info, Warning, Error, Critical}

// ParseSeverity returns the severity with the given name.
func ParseSeverity(s string) (Severity, error) {
	if v := Severity(s); v.Rank() >= 0 {
		return v, nil
	}
	return "", fmt.Errorf("severity %q: want info, warning, error or critical", s)
}
