package parser

import (
	"bytes"
	"cmp"

	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/parser/format"
)

// maxLayers is how many wrappers are removed from one line. Each hop of a log pipeline may add one: the container
// runtime, the node's shipper, a queue, the store's export.
const maxLayers = 4

// innerOrigins is what the wrappers of container runtimes show inside another wrapper. Only the outermost is reported.
var innerOrigins = [wrapCount]diagnosis.Envelope{
	wrapDocker:  diagnosis.ContainerField,
	wrapCompose: diagnosis.ContainerField,
	wrapCRI:     diagnosis.PodField,
	wrapKubectl: diagnosis.PodField,
}

// unwrapNested removes the wrappers inside the payload of w, which u has unwrapped already. It updates w, and fills
// in shape for the final payload.
//
// A layer is removed only if it leads to a record, or if the same writer's last record had that layer too. Other text,
// such as the lines of other programs in a journal, is left as it is.
func (u *unwrapper) unwrapNested(w *unwrappedLine, outer wrapperKind, shape *lineShape) {
	u.classifier.classifyPayload(shape, w)
	for ; u.depth+1 < maxLayers; u = u.inner {
		if shape.kind != kindUnknown && !mayBeEnvelope(w.payload, shape, false) {
			break
		}

		var in unwrappedLine
		k := u.unwrapInner(w, shape, &in)
		if k == wrapNone || w.clusterEvent && !mayBeWarning(in.payload) { // the event only quotes that record
			break
		}

		// The inner wrapper is closer to the program, so its name and time are better, unless it is a mere prefix.
		if len(in.stream) > 0 && (k != wrapPrefix || len(w.stream) == 0) {
			w.stream = in.stream
			w.inContainer = in.inContainer || k == wrapKubectl || k == wrapCompose
		}
		if len(in.ident) > 0 && (len(w.ident) == 0 || outer == wrapPrefix) {
			w.ident = in.ident
		}
		if in.at.clock >= event.ClockLocal || w.at.clock == event.ClockNone {
			w.at = in.at
		}

		w.payload = in.payload
		w.partial = in.partial
		w.omitted = in.omitted
		w.origin = cmp.Or(w.origin, innerOrigins[k], in.origin)
		w.decoded = true
		w.nested = true
		w.bypassFilter = w.bypassFilter || in.bypassFilter || mayBeWarning(in.payload)

		outer = k
		if w.partial {
			*shape = lineShape{}
			return
		}
		u.classifier.classifyPayload(shape, w)
	}
}

// unwrapInner removes one wrapper from the payload of w, which has the given shape, and stores the result in the
// argument in. It returns the kind of wrapper removed, or wrapNone.
func (u *unwrapper) unwrapInner(w *unwrappedLine, shape *lineShape, in *unwrappedLine) wrapperKind {
	if u.inner == nil {
		u.inner = u.newInnerUnwrapper()
	}
	inner := u.inner
	p := trimAfterObject(w.payload)

	switch {
	case shape.kind != kindUnknown:
		if inner.unwrapDocument(p, in) {
			inner.lastKind = wrapDocument
			return wrapDocument
		}
		if inner.unwrapQuoted(p, in) {
			inner.lastKind = wrapQuoted
			return wrapQuoted
		}
		return wrapNone
	case bytes.HasPrefix(p, dockerPrefix) && inner.unwrapDocker(p, in):
		return wrapDocker
	case inner.lastKind != wrapNone && (inner.lastKind != wrapPrefix || bytes.Equal(inner.ident, w.ident)):
		*in = unwrappedLine{}
		if wrappers[inner.lastKind].unwrap(inner, p, in) {
			return inner.lastKind
		}
	}

	if u.recentKind(p) == kindUnknown {
		return wrapNone
	}
	inner.ident = append(inner.ident[:0], w.ident...)
	return inner.unwrap(p, &inner.classifier, in)
}

// recentKind is innermostKind with a cache. A crash loop has the same few lines of systemd, and the same fields.
func (u *unwrapper) recentKind(p []byte) lineKind {
	const minCalls = 100 // for the cache to be worth its memory
	if u.kindCalls++; u.kindCalls < minCalls || len(p) == 0 || len(p) > textutil.MaxCachedBytes {
		return u.innermostKind(p)
	}

	kind, isKnown := u.kinds.Lookup(p)
	if !isKnown {
		*kind = u.innermostKind(p)
	}
	return *kind
}

// innermostKind returns the kind of the record or crash that p is or wraps, or kindUnknown. It does not change what u
// has learned.
func (u *unwrapper) innermostKind(p []byte) lineKind {
	p, _, _ = bytes.Cut(bytes.TrimSpace(stripColors(p)), []byte("\n"))
	switch s := u.classifier.classify(p); {
	case s.kind == kindJSON && event.IsJSONBytes(p),
		s.kind == kindText && s.unambiguous && s.textFormat != &format.APIError:
		return s.kind
	case s.kind == kindDump && (p[0] == 'p' || p[0] == 'f' || p[0] == 'g'): // panic, fatal error, goroutine
		return kindDump
	case s.kind != kindUnknown || len(p) <= minRecordBytes || u.depth+1 >= maxLayers:
		return kindUnknown
	}

	probe := u.newProbeUnwrapper()
	var w unwrappedLine
	if probe.unwrap(p, &probe.classifier, &w) == wrapNone {
		return kindUnknown
	}
	return probe.innermostKind(w.payload)
}

// newProbeUnwrapper returns an unwrapper for the next layer that remembers nothing of earlier lines.
func (u *unwrapper) newProbeUnwrapper() *unwrapper {
	if u.probe == nil {
		u.probe = u.newInnerUnwrapper()
	}
	u.probe.lastKind = wrapNone
	u.probe.prefixes.patterns = nil
	u.probe.envelope.learned = false
	return u.probe
}

// newInnerUnwrapper returns an unwrapper for the next layer.
func (u *unwrapper) newInnerUnwrapper() *unwrapper {
	return &unwrapper{depth: u.depth + 1, classifier: classifier{dateOrder: u.classifier.dateOrder}}
}

// classifyPayload fills in shape for the payload of w, after removing the colors and spaces that a wrapper left in it.
func (c *classifier) classifyPayload(shape *lineShape, w *unwrappedLine) {
	if w.decoded {
		w.payload = stripColors(w.payload)
	}
	w.payload = trimAfterObject(w.payload)

	c.classifyInto(shape, w.payload)
	if shape.kind == kindUnknown && len(w.payload) > 0 && w.payload[0] == ' ' {
		rest := bytes.TrimLeft(w.payload, " ")
		if trimmed := c.classify(rest); trimmed.kind > kindBlank {
			w.payload = rest
			*shape = trimmed
		}
	}
}
