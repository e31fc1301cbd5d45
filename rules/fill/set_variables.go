package fill

import (
	"cmp"
	"strings"

	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
)

// unknownValue matches the forms in which a command has a value that was not known: "${MY_POD:?the pod}" and <pod>.
// Within a longer quoted text, such as a command substitution, the variable has no quotes of its own.
var unknownValue = textutil.LazyRegexp(`"\$\{MY_([A-Z0-9_]+)(?::\?[^}]*)?\}"|<([a-z]+)>|` +
	`\$\{MY_([A-Z0-9_]+)(?::\?[^}]*)?\}|\$MY_([A-Z0-9_]+)`)

// SetVariables completes a command with values that became known after it was written. They are keyed by names such as
// POD, and must need no quoting.
func SetVariables(command string, values map[string]string) string {
	valueOf := func(variable string) string {
		name := unknownValue().FindStringSubmatch(variable)
		withoutHost, _, _ := strings.Cut(name[1]+name[3]+name[4], diagnosis.HostMarker)
		return values[strings.ToUpper(withoutHost+name[2])]
	}

	check := VariableCheck().FindString(command)
	command = unknownValue().ReplaceAllStringFunc(command[len(check):], func(variable string) string {
		return cmp.Or(valueOf(variable), variable)
	})

	for _, variable := range unknownValue().FindAllString(check, -1) {
		if valueOf(variable) != "" {
			check = strings.Replace(check, " "+variable, "", 1)
		}
	}
	return strings.TrimPrefix(check, ": && ") + command
}

// VariableCheck matches the command with which Command tests the variables of a compound command.
var VariableCheck = textutil.LazyRegexp(`^:(?: "\$\{[^}]*\}")+ && `)
