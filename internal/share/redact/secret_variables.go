package redact

import "strings"

// Kubernetes prints the name and the value of an environment variable on separate lines, in YAML or JSON:
//
//   - name: ZITI_PWD          "name": "ZITI_PWD",
//     value: …                "value": "…"
var variableValuePattern = newLazyRegexp(`(?:^|\s)"?value"?: +(?:"((?:[^"\\]|\\.)+)"|'(.+)'|([^\s"'].*?)\s*$)`)

// endsInSecretName reports whether line ends in the name of a variable that holds a secret.
func endsInSecretName(line string) bool {
	line = strings.TrimRight(line, " \t\r,\"'")
	start := len(line)
	for start > 0 && isHostByte(line[start-1]) {
		start--
	}

	before, variable := line[:start], line[start:] // - name: ZITI_PWD
	if !strings.HasSuffix(strings.TrimRight(before, " \"':"), "name") {
		return false
	}
	followsColon := strings.Contains(before[max(0, start-3):], ":")
	return followsColon && secretClass(variable) == Secret
}

// redactVariableValue replaces the value in a line that follows the name of a secret variable.
func (r *Redactor) redactVariableValue(line string) string {
	return r.replaceMatches(line, variableValuePattern, func(v string) string {
		if isBlankSecret(v) {
			return v
		}
		return r.replaceValue(Secret, v)
	})
}
