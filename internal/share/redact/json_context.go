package redact

import "strings"

// wrapperKeys holds the keys whose object describes the same entity as the enclosing object.
var wrapperKeys = newStringSet(`initialstate finalstate entity data attributes state`)

// classFromEntityType returns the class of the entity named by the entityType or entity member of the JSON object s,
// whose members are given. If they imply no class, it returns fallback.
func classFromEntityType(s string, members []jsonMember, fallback Class) Class {
	for _, m := range members {
		if key := m.info.normalized; key == "entitytype" || key == "entity" && s[m.from] == '"' {
			if c := entityClass(unquoteJSON(s[m.from:m.to])); c != "" {
				return c
			}
		}
	}
	return fallback
}

// entityClass returns the class for the names of an entity type such as "identities", or "" if the type is unknown.
func entityClass(kind string) Class {
	switch k := strings.ToLower(kind); {
	case strings.HasPrefix(k, "identit"):
		return Identity
	case strings.HasPrefix(k, "service") && !strings.Contains(k, "polic"):
		return Service
	case strings.HasSuffix(k, "router") || strings.HasSuffix(k, "routers"):
		return Router
	case k == "user" || k == "users":
		return User
	case k == "host" || k == "hosts":
		return Host
	}
	return ""
}

// classesFromSiblings returns each member's class as implied by the other members, as in
// {"name":"password","value":"…"} and {"entityType":"services","name":"…"}. It returns nil if the object has neither
// form.
func classesFromSiblings(s string, members []jsonMember) []Class {
	// The positions of the members that give a name, an entity type and a value.
	name := -1
	kind := -1
	value := -1
	for i, m := range members {
		switch m.info.normalized {
		case "name", "key", "k", "header", "field", "option", "param":
			if name < 0 {
				name = i
			}
		case "entitytype", "entity", "kind", "type":
			kind = i
		case "value", "val", "v", "values":
			value = i
		}
	}

	if name < 0 || value < 0 && kind < 0 {
		return nil
	}

	classes := make([]Class, len(members))
	if value >= 0 {
		classes[value] = secretClass(unquoteJSON(s[members[name].from:members[name].to]))
	}
	if kind >= 0 && members[name].info.normalized == "name" {
		classes[name] = entityClass(unquoteJSON(s[members[kind].from:members[kind].to]))
	}
	return classes
}

// indentedNamePattern matches a name in indented JSON, which is redacted line by line and so has no context:
//
//	"name": "payroll",
var indentedNamePattern = newLazyRegexp(`^\s+"name": +"((?:[^"\\]|\\.)+)",?\s*$`)

// redactIndentedName replaces the name if line matches indentedNamePattern, or the MAC address if it is a list item.
func (r *Redactor) redactIndentedName(line string) string {
	at := indentationStart(line)
	if r.mode < Standard || at < 0 {
		return line
	}
	if at > 0 {
		return line[:at] + r.redactIndentedName(line[at:])
	}

	line = r.replaceMatches(line, listedHostPattern, r.redactHost)
	item := strings.Trim(line, " \t\r,")
	if alias, ok := r.redactListedMAC(item); ok {
		return strings.Replace(line, item, alias, 1)
	}
	return r.replaceMatches(line, indentedNamePattern, func(name string) string {
		return string(r.appendPrivate(nil, Name, name, 0))
	})
}
