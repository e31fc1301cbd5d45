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

// localFields differ between the members of a healthy cluster, so they are not compared.
var localFields = []string{
	// When the member applied a write.
	"createdAt", "updatedAt",

	// The state of its connections and API sessions.
	"isOnline", "syncStatus", "versionInfo", "hostname", "supportedProtocols", "hasApiSession",
	"hasEdgeRouterConnection", "edgeRouterConnectionStatus", "envInfo", "sdkInfo", "interfaces",
	"lastAuthResolvedToRoot", "dynamicCost", "postureQueries",

	// What it generates, dates and signs when it applies a write (enrollment_model.go and ca_model.go in
	// controller/model, 1.1.15 to 2.0.3).
	"enrollment", "enrollmentJwt", "enrollmentToken", "enrollmentCreatedAt", "enrollmentExpiresAt", "verificationToken",
}

// unprintedFields are compared, but hold whole certificates.
var unprintedFields = []string{"certPem", "unverifiedCertPem"}

func (e entity) text(field string) string {
	text, _ := e[field].(string)
	return text
}

// object returns a nested object, such as a reference to another entity, or nil.
func (e entity) object(field string) entity {
	object, _ := e[field].(map[string]any)
	return object
}

// name returns the name of e. An authenticator goes by that of its identity, and a terminator by that of its service.
func (e entity) name() string {
	return cmp.Or(e.text("name"), e.object("identity").text("name"), e.object("service").text("name"), "-")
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

// differingFields returns the sorted names of the compared fields whose values differ.
func (e entity) differingFields(other entity) []string {
	all := maps.Clone(e)
	maps.Copy(all, other)

	return slices.DeleteFunc(textutil.SortedKeys(all), func(field string) bool {
		return slices.Contains(localFields, field) || reflect.DeepEqual(e[field], other[field])
	})
}

// normalize removes the links, and adds the one fact about an enrollment on which all members agree.
func (e entity) normalize() {
	dropLinks(map[string]any(e))
	e["enrollmentPending"] = e.hasPendingEnrollment()
}

// hasPendingEnrollment reports whether e is a router or an identity with an unused token.
func (e entity) hasPendingEnrollment() bool {
	for _, ofMethod := range e.object("enrollment") {
		if ofMethod != nil {
			return true
		}
	}
	return e.text("enrollmentJwt") != "" || e.text("enrollmentToken") != ""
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
