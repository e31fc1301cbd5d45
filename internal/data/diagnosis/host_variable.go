package diagnosis

import (
	"fmt"
	"strings"
	"unicode"

	"zlog/internal/base/textutil"
)

// HostMarker separates a variable from the host that it is for: MY_COMPOSE_ON_CTRL2.
const HostMarker = "_ON_"

var hostVariable = textutil.LazyRegexp(`(\$\{MY_[A-Z]+)` + HostMarker + `[A-Z0-9_]+`)

// HostSuffix returns what makes a shell variable that of one host, or "" if the host has no name.
func HostSuffix(host string) string {
	words := strings.FieldsFunc(host, func(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsDigit(r) })
	if len(words) == 0 {
		return ""
	}

	var suffix strings.Builder
	for _, r := range strings.ToUpper(strings.Join(words, "_")) {
		if r > unicode.MaxASCII { // not allowed in the name of a variable
			fmt.Fprintf(&suffix, "%X", r)
		} else {
			suffix.WriteRune(r)
		}
	}
	return HostMarker + suffix.String()
}

// RenameHostVariables names the variables of a command that belong to a host after another one.
func RenameHostVariables(command, host string) string {
	if !strings.Contains(command, HostMarker) {
		return command
	}
	return hostVariable().ReplaceAllString(command, "${1}"+HostSuffix(host))
}
