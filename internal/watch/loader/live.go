package loader

import (
	"context"
	"io"

	"zlog/internal/data/diagnosis"
	"zlog/internal/pipeline/analysis"
	"zlog/parser"
)

// A liveAnalysis sees each line of a followed input once, so that names and clocks outlast the lines that showed them.
type liveAnalysis struct {
	session *analysis.Session
	whole   map[*input][]diagnosis.Source // the inputs that cannot grow
	growing map[*input]*liveSource
}

type liveSource struct {
	parser *parser.LiveReader
	offset int64 // of the next byte to parse
}

// feedAnalysis passes to the live analysis what the index has gained since the last call.
func (b *Batch) feedAnalysis(ctx context.Context) {
	if b.live == nil {
		b.live = &liveAnalysis{
			session: b.analysis.NewSession(), whole: map[*input][]diagnosis.Source{}, growing: map[*input]*liveSource{},
		}
	}
	session := b.live.session

	for _, in := range b.allInputs() {
		switch g := b.growing[in]; {
		case b.live.whole[in] != nil:
		case in.spooler == nil:
			b.live.whole[in] = in.src.Read(ctx, session.Options, session.AddEvent)
		case g != nil && g.isUnpacked:
			b.live.whole[in] = b.read(ctx, in.src.Name, in.spooler.newReader(), session.Options, session.AddEvent)
		case g != nil && g.file != nil && !g.isRejected:
			b.live.feed(in, g.file.End())
		}
	}
	session.TrimMatches(func(string, int) bool { return false })
}

// feed parses a growing input up to an offset.
func (a *liveAnalysis) feed(in *input, end int64) {
	if a.growing[in] == nil {
		a.growing[in] = &liveSource{parser: parser.NewLiveReader(in.src.Name, a.session.Options, a.session.AddEvent)}
	}
	src := a.growing[in]
	_, _ = io.Copy(src.parser, io.NewSectionReader(in.spooler, src.offset, end-src.offset)) // the index has read it
	src.parser.Flush(true)
	src.offset = end
}

// diagnoseLive returns the outcome for all that has been indexed.
func (b *Batch) diagnoseLive(ctx context.Context) *analysis.Outcome {
	b.feedAnalysis(ctx)

	sources := []diagnosis.Source{}
	for _, in := range b.allInputs() {
		switch src := b.live.growing[in]; {
		case src == nil:
			sources = append(sources, b.live.whole[in]...)
		case b.ended:
			sources = append(sources, src.parser.End())
		default:
			sources = append(sources, src.parser.Summary())
		}
	}

	return b.live.session.DiagnoseFollowed(sources, b.Unreadable(), !b.ended)
}
