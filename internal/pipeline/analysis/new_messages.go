package analysis

import (
	"cmp"
	"context"
	"maps"
	"regexp"
	"slices"
	"strings"
	"time"

	"zlog/internal/data/diagnosis"
	"zlog/internal/data/event"
	"zlog/internal/input/streams"
	"zlog/internal/model/nodes"
	"zlog/parser"
	"zlog/rules"
)

// A message type is new if it is first logged between newBefore an incident and newAfter it, by a node whose log starts
// at least minBaseline before that.
const (
	newBefore   = 10 * time.Minute
	newAfter    = 5 * time.Minute
	minBaseline = 30 * time.Minute

	maxSurveyedBytes = 32 << 20 // finding them takes another pass that parses every record
	maxMessageTypes  = 20_000
	maxNewMessages   = 15
)

// A messageType is the first line with some call site, or masked text, and innermost error.
type messageType struct {
	diagnosis.Evidence
	at, last time.Time
	level    event.Level
}

// addNewMessages lists, for each incident, the types of message that appeared as it began, at any level and with or
// without a rule.
func (a *Analyzer) addNewMessages(ctx context.Context, sources []*parser.Source, o *Outcome) {
	var incidents []*diagnosis.Diagnosis
	var until time.Time
	for i := range o.Result.Diagnoses {
		d := &o.Result.Diagnoses[i]
		if d.Alarming() && d.Layer != "" && d.From.Sub(o.History.Begin()) > minBaseline+newBefore {
			incidents = append(incidents, d)
			until = event.Later(until, d.From.Add(newAfter))
		}
	}
	var size int64
	isSelection := a.Store != nil
	for _, s := range o.Result.Sources {
		size += s.Bytes
		isSelection = isSelection || s.Copy || s.ReversedLines > 0
	}
	if len(incidents) == 0 || isSelection || o.Result.Excerpt != nil {
		return
	}
	if size > maxSurveyedBytes || slices.ContainsFunc(sources, func(s *parser.Source) bool { return !s.Rewind() }) {
		incidents[0].Reasoning = append(incidents[0].Reasoning, diagnosis.Argument{
			Kind: diagnosis.Unchecked,
			Text: "which messages were new, because the input is too large. `zlog report -o brief` lists them.",
		})
		return
	}
	types := a.surveyMessages(ctx, sources, o.History.Set, until)
	for _, d := range incidents {
		d.NewMessages = newAround(types, d.From.Time, o.History.Set)
	}
}

// surveyMessages returns the types of message up to a time, in order of their first lines.
func (a *Analyzer) surveyMessages(
	ctx context.Context, sources []*parser.Source, logs *nodes.Set, until time.Time,
) []*messageType {
	types := map[string]*messageType{}
	var stream streams.Key
	var offset time.Duration
	for _, src := range sources {
		src.Read(ctx, parser.Options{Limits: a.Limits, ReuseBuffers: true}, func(e *event.Event) {
			if e.Source != stream.Source || e.Stream != stream.Stream {
				stream = streams.Key{Source: e.Source, Stream: strings.Clone(e.Stream)}
				offset = logs.OffsetOf(e.Source, e.Stream)
			}
			at := e.Time.Add(-offset)
			inRange := !e.Time.IsZero() && !at.After(until)
			isShortLine := e.Lines <= 1 && len(e.Text) <= 4<<10
			if !inRange || !isShortLine || e.Program == "" {
				return
			}
			key := MessageType(e)
			known := types[key]
			last := at
			if known != nil {
				last = event.Later(known.last, at)
				known.last = last
			}
			if known != nil && !at.Before(known.at) || len(types) == maxMessageTypes {
				return
			}
			when := diagnosis.Time{Time: e.Time}
			types[strings.Clone(key)] = &messageType{at: at, last: last, level: e.Level, Evidence: diagnosis.Evidence{
				Source: e.Source, Line: e.Line, Node: logs.NodeOf(e.Source, e.Stream), Time: when, Last: when,
				Text: strings.Clone(e.Text), Count: 1,
			}}
		})
	}
	if len(types) == maxMessageTypes { // earlier lines may have been missed
		return nil
	}
	return slices.SortedFunc(maps.Values(types), func(a, b *messageType) int {
		return cmp.Or(a.at.Compare(b.at), cmp.Compare(a.Node, b.Node), a.Line-b.Line, cmp.Compare(a.Text, b.Text))
	})
}

// MessageType returns the key of a message: its function and first words, and the end of its error. The rest of a
// message tends to have names, which would make every service a new type.
func MessageType(e *event.Event) string {
	const keyWords = 3
	words := strings.Fields(values.ReplaceAllString(rules.Template(e), ""))
	key := e.Func[strings.LastIndexByte(e.Func, '/')+1:] + " " + strings.Join(words[:min(len(words), keyWords)], " ")
	if e.Level >= event.LevelWarning {
		key += " " + strings.Join(words[max(0, len(words)-keyWords):], " ")
	}
	return key
}

// values matches what is in brackets or follows an equals sign.
var values = regexp.MustCompile(`\[[^\]]*\]|\([^) ]*\)|=[^\s\[(]+`)

// newAround returns the types that are new at an onset. The routine lines of a restart count as one.
func newAround(types []*messageType, onset time.Time, logs *nodes.Set) (lines []diagnosis.Evidence) {
	starting := map[string]bool{}
	hasBaseline := map[string]bool{}
	for _, n := range logs.Nodes {
		hasBaseline[n.Name] = onset.Sub(n.First) > newBefore+minBaseline
	}
	for _, t := range types {
		nearOnset := onset.Sub(t.at) <= newBefore && t.at.Sub(onset) <= newAfter
		if !nearOnset || len(lines) == maxNewMessages || !hasBaseline[t.Node] {
			continue
		}
		if t.isIncidental(onset, logs) {
			continue
		}
		if t.isPartOfRestart(logs) {
			if starting[t.Node] {
				continue
			}
			starting[t.Node] = true
		}
		lines = append(lines, t.Evidence)
	}
	return lines
}

// isIncidental reports whether a message is a lone error well before the onset, or the passing reaction to another
// node's restart.
func (t *messageType) isIncidental(onset time.Time, logs *nodes.Set) bool {
	const reconnecting = 10 * time.Second
	isError := t.level >= event.LevelWarning
	if isError && t.last.Sub(t.at) > event.Simultaneous {
		return false
	}
	restartsThen := func(n *nodes.Node) bool {
		stop := logs.LastShutdown(n.Name, t.at.Add(event.Simultaneous))
		start := logs.NextStart(n.Name, t.at.Add(-reconnecting))
		stops := stop != nil && t.at.Sub(stop.At) < event.Simultaneous
		starts := !start.IsZero() && start.Sub(t.at) < event.Simultaneous
		isReaction := stops || starts && !isError
		return n.Name != t.Node && isReaction
	}
	return isError && onset.Sub(t.at) > event.Nearby || slices.ContainsFunc(logs.Nodes, restartsThen)
}

func (t *messageType) isPartOfRestart(logs *nodes.Set) bool {
	start := logs.NextStart(t.Node, t.at.Add(-event.Nearby))
	stop := logs.LastShutdown(t.Node, t.at.Add(1))
	starts := !start.IsZero() && start.Sub(t.at) < event.Simultaneous && t.level < event.LevelWarning
	return starts || stop != nil && t.at.Sub(stop.At) < event.Simultaneous
}
