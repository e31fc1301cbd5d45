package change

import (
	"cmp"
	"encoding/json"
	"fmt"
	"reflect"
	"slices"
	"strings"
)

// An Edit is what an entityChange event of the controller says about the entity that changed.
type Edit struct {
	ID     string
	Fields []string // the fields that an update changed, in order
	// IsBookkeeping is set if an update changed only what OpenZiti maintains itself, such as the SDK's version.
	IsBookkeeping bool

	mentions   []string // the names, IDs and addresses in the entity, before and after
	selectsAll bool     // a policy for all services or, if it has no service roles, for all identities
}

// A state is the JSON of an entity of OpenZiti's package controller/db.
type state = map[string]any

var bookkeepingFields = []string{"updatedAt", "sdkInfo", "envInfo", "interfaces"}

// ParseEdit returns the edit of a named entity, given the line of its event. If the line is incomplete, the edit
// mentions only that name.
func ParseEdit(name, line string) *Edit {
	e := &Edit{mentions: []string{name}}
	var states struct{ InitialState, FinalState state }
	record := line[max(0, strings.IndexByte(line, '{')):]
	if json.NewDecoder(strings.NewReader(record)).Decode(&states) != nil {
		return e
	}

	before, after := states.InitialState, states.FinalState
	e.addState(before)
	e.addState(after)

	if before != nil && after != nil {
		changed := changedFields(before, after)
		e.Fields = slices.DeleteFunc(changed, func(key string) bool { return slices.Contains(bookkeepingFields, key) })
		e.IsBookkeeping = len(e.Fields) == 0 && len(changed) > 0
	}
	return e
}

// Concerns reports whether the edited entity is, or refers to, one of some names, IDs and addresses.
func (e *Edit) Concerns(involved map[string]bool) bool {
	return e.selectsAll || slices.ContainsFunc(e.mentions, func(s string) bool { return s != "" && involved[s] })
}

func (e *Edit) addState(s state) {
	id, _ := s["id"].(string)
	e.ID = cmp.Or(e.ID, id)

	// Events do not say who has a role attribute, so an attribute counts only for the entity that it is named after.
	for _, word := range stringsIn(id, s["name"], s["identityRoles"], s["serviceRoles"], s["edgeRouterRoles"]) {
		e.mentions = append(e.mentions, strings.TrimLeft(word, "@#"))
	}

	roles, hasServices := s["serviceRoles"]
	if !hasServices {
		roles = s["identityRoles"]
	}
	e.selectsAll = e.selectsAll || slices.Contains(stringsIn(roles), "#all")

	e.addAddresses(s["data"])
}

// addAddresses adds the addresses in the data of a config. Many services share a host, so a fixed port is included.
func (e *Edit) addAddresses(data any) {
	config, _ := data.(state)
	for _, address := range stringsIn(config["address"], config["hostname"], config["addresses"]) {
		if port := config["port"]; port != nil {
			if strings.Contains(address, ":") { // IPv6
				address = "[" + address + "]"
			}
			address += ":" + fmt.Sprint(port)
		}
		e.mentions = append(e.mentions, address)
	}
	e.mentions = append(e.mentions, stringsIn(config["allowedAddresses"])...)

	terminators, _ := config["terminators"].([]any) // host.v2
	for _, t := range terminators {
		e.addAddresses(t)
	}
}

// changedFields returns the sorted keys whose values differ. The settings of a host or intercept config count as its
// fields. Those of other types have names that the user chose, which redaction would not know.
func changedFields(before, after state) (keys []string) {
	for key, is := range after {
		if data, ok := is.(state); ok && key == "data" && isTunnelerConfig(data) {
			was, _ := before[key].(state)
			keys = append(keys, changedFields(was, data)...)
		} else if !reflect.DeepEqual(before[key], is) {
			keys = append(keys, key)
		}
	}

	for key := range before {
		if _, isKept := after[key]; !isKept {
			keys = append(keys, key)
		}
	}

	slices.Sort(keys)
	return keys
}

func isTunnelerConfig(data state) bool {
	return slices.ContainsFunc([]string{"address", "addresses", "forwardAddress", "terminators"},
		func(key string) bool { return data[key] != nil })
}

// stringsIn returns the strings among some JSON values and their elements.
func stringsIn(values ...any) (all []string) {
	for _, value := range values {
		switch v := value.(type) {
		case string:
			all = append(all, v)
		case []any:
			all = append(all, stringsIn(v...)...)
		}
	}
	return all
}
