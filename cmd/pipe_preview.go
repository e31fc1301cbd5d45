package cmd

import (
	"bytes"
	"context"
	"sync"
	"time"

	"zlog/internal/input/fileio"
	"zlog/internal/pipeline/analysis"
	"zlog/internal/report"
	"zlog/internal/report/summary"
	"zlog/parser"
)

// maxPreviewBytes limits the piped input that is kept in memory for a preview.
const maxPreviewBytes = 16 << 20

// A pipePreview diagnoses what an open pipe has delivered so far.
type pipePreview struct {
	analyzer analysis.Analyzer
	options  report.TextOptions
	seen     int    // bytes at the last check
	analyzed int    // bytes in the last analysis
	headline string // the last one shown
}

// check returns the answer so far, if the input has paused since the last check and the headline has changed.
func (p *pipePreview) check(ctx context.Context, input []byte) string {
	paused := len(input) == p.seen
	p.seen = len(input)
	input = input[:bytes.LastIndexByte(input, '\n')+1]
	if !paused || len(input) <= p.analyzed {
		return ""
	}
	p.analyzed = len(input)

	a := p.analyzer
	a.Limits.Calendar = parser.NewCalendar(a.LatestStart(time.Now()))
	sources, _ := parser.Expand([]string{"-"}, bytes.NewReader(input), a.Limits)
	o, err := a.Analyze(ctx, sources, nil)
	if err != nil || ctx.Err() != nil { // the analysis of the whole input reports errors
		return ""
	}

	answer := summary.ForResult(o.Result.ForPeople())
	if answer.Headline == p.headline {
		return ""
	}
	p.headline = answer.Headline

	var b bytes.Buffer
	_ = report.WriteCurrentState(&b, o.Result, "This is the answer so far. To follow an open pipe, add -f.", p.options)
	return b.String()
}

// previewPipe shows the answer so far above the meter whenever the pipe pauses, until stop is called.
func (e *env) previewPipe(ctx context.Context, a analysis.Analyzer, pipe *fileio.Pipe, m *progressMeter) (stop func()) {
	p := pipePreview{analyzer: a, options: report.TextOptions{
		Width: m.width, Color: e.enableColorIfWanted(e.err), ASCII: asciiLocale(), Zone: e.zone,
	}}

	ctx, cancel := context.WithCancel(ctx)
	var running sync.WaitGroup
	running.Go(func() {
		for {
			select {
			case <-ctx.Done():
				return
			case <-time.After(openPipeDelay / 2):
				if text := p.check(ctx, pipe.Copy()); text != "" {
					m.printAbove(text)
				}
			}
		}
	})

	return func() {
		cancel()
		running.Wait()
	}
}
