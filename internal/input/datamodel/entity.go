package datamodel

import (
	"cmp"
	"encoding/json"
	"maps"
	"reflect"
	"slices"

	"zlog/internal/base/textutil"
)

// An entity is one element of a list, as the management API describes it.
type entity map[string]any

// volatileFields differ between copies of one entity: the times at which each controller applied a write, and the
// state of connections.
var volatileFields = []string{
	"createdAt", "updatedAt", "isOnline", "syncStatus", "versionInfo", "hostname", "supportedProtocols",
	"hasApiSession", "hasEdgeRouterConnection", "edgeRouterConnectionStatus", "envInfo", "sdkInfo", "interfaces",
	"lastAuthResolvedToRoot", "dynamicCost", "postureQueries",
}

// unprintedFields are compared, but hold tokens or whole certificates.
var unprintedFields = []string{
	"enrollment", "enrollmentJwt", "enrollmentToken", "verificationToken", "certPem", "unverifiedCertPem",
}

func (e entity) text(field string) string {
	text, _ := e[field].(string)
	return text
}

// referenceName returns the name of the entity that a field refers to.
func (e entity) referenceName(field string) string {
	reference, _ := e[field].(map[string]any)
	return entity(reference).text("name")
}

// name returns the name of e. An authenticator goes by that of its identity, and a terminator by that of its service.
func (e entity) name() string {
	return cmp.Or(e.text("name"), e.referenceName("identity"), e.referenceName("service"), "-")
}

// label returns the name and the ID, on one line and without control characters.
func (e entity) label() string { return textutil.Escape(e.name() + " (" + e.text("id") + ")") }

// show returns the value of a field for printing.
func (e entity) show(field string) string {
	if e[field] != nil && slices.Contains(unprintedFields, field) {
		return "(not shown)"
	}
	value, _ := json.Marshal(e[field]) // it was decoded from JSON
	return textutil.Escape(string(value))
}

// differingFields returns the sorted names of the fields whose values differ.
func (e entity) differingFields(other entity) []string {
	all := maps.Clone(e)
	maps.Copy(all, other)
	return slices.DeleteFunc(textutil.SortedKeys(all),
		func(field string) bool { return reflect.DeepEqual(e[field], other[field]) })
}

func (e entity) dropVolatileFields() {
	for _, field := range volatileFields {
		delete(e, field)
	}
	dropLinks(map[string]any(e))
}

func dropLinks(value any) {
	switch value := value.(type) {
	case map[string]any:
		delete(value, "_links")
		for _, inner := range value {
			dropLinks(inner)
		}
	case []any:
		for _, inner := range value {
			dropLinks(inner)
		}
	}
}

// sorted returns the entities of a kind by name.
func (m *Model) sorted(kind string) []entity {
	return slices.SortedFunc(maps.Values(m.lists[kind].byID), func(a, b entity) int {
		return cmp.Or(cmp.Compare(a.name(), b.name()), cmp.Compare(a.text("id"), b.text("id")))
	})
}

// find returns the entity with an ID, or nil.
func (m *Model) find(kind, id string) entity { return m.lists[kind].byID[id] }
