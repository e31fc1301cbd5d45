package diagnosis

import (
	"reflect"
	"slices"
	"time"

	"zlog/internal/base/timefmt"
)

// In returns r for a reader in a zone. ForPeople then converts the times in its sentences. It does not modify r.
func (r *Result) In(zone timefmt.Zone) *Result {
	if r.Zone == zone {
		return r
	}
	zoned := *r
	zoned.Zone = zone
	return &zoned
}

// AssumesZone reports whether some times are in UTC only by assumption.
func (r *Result) AssumesZone() bool {
	return slices.ContainsFunc(r.Nodes, func(n Node) bool { return n.ZoneBasis == AssumedZone })
}

// AssumesZoneOf reports whether the times of d are in UTC only by assumption, because no log that it quotes states a
// zone or is aligned with one that does. If d is nil or quotes no dated log, the logs of all nodes count.
func AssumesZoneOf(d *Diagnosis, nodes []Node) bool {
	var all, quoted []ZoneBasis
	for _, n := range nodes {
		all = append(all, n.ZoneBasis)
		isQuoted := d != nil && slices.ContainsFunc(d.Evidence, func(e Evidence) bool { return e.Node == n.Name })
		if isQuoted && n.ZoneBasis != NoZone {
			quoted = append(quoted, n.ZoneBasis)
		}
	}

	if len(quoted) == 0 {
		quoted = all
	}
	return slices.Contains(quoted, AssumedZone) && !slices.Contains(quoted, StatedZone)
}

// inZoneOf returns a copy of v, which describes r, whose sentences have their times in the zone of r.
func inZoneOf[T any](r *Result, v T) T {
	if r.Zone == timefmt.UTC || r.HasLocalTimes {
		return v
	}

	var whole timefmt.Context
	addToContext(&whole, reflect.ValueOf(v), NameForm)
	return rewritten(v, func(s string, form TextForm, owners []reflect.Value) string {
		if form < PhraseForm {
			return s
		}
		return r.Zone.Convert(s, func() (context timefmt.Context) {
			for i := len(owners) - 1; i >= 0 && len(context.Times) == 0; i-- {
				addToContext(&context, owners[i], Verbatim)
			}
			if len(context.Times) == 0 {
				addToContext(&context, reflect.ValueOf(r.Sources), Verbatim)
			}
			context.Names = whole.Names
			return context
		})
	})
}

// addToContext adds the times, the log text and the names with a time in v, which is in a field of some form.
func addToContext(context *timefmt.Context, v reflect.Value, form TextForm) {
	switch v.Kind() {
	case reflect.String:
		if form < PhraseForm && timefmt.HasTime(v.String()) {
			context.Names = append(context.Names, Unmarked(v.String()))
		}
	case reflect.Pointer:
		addToContext(context, v.Elem(), form)
	case reflect.Slice:
		for i := range v.Len() {
			addToContext(context, v.Index(i), form)
		}
	case reflect.Struct:
		if t, ok := reflect.TypeAssert[time.Time](v); ok && !t.IsZero() {
			context.Times = append(context.Times, t)
		}
		if line, ok := reflect.TypeAssert[Evidence](v); ok {
			context.Quoted = append(context.Quoted, line.Text)
		}
		for i := range v.NumField() {
			if f := v.Type().Field(i); f.IsExported() {
				_, form, _ := TextOf(f)
				addToContext(context, v.Field(i), form)
			}
		}
	}
}
