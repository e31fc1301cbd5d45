package report

import (
	"cmp"
	"math"
	"time"

	"zlog/internal/base/textutil"
	"zlog/internal/base/timefmt"
	"zlog/internal/data/diagnosis"
)

// addTicks adds the time labels that fit without touching, and the duration of each folded gap. A label has its date
// if the day differs from that of the label before it.
func (c *chart) addTicks() {
	const gap = 12
	taken := 0.0
	day := ""
	add := func(t time.Time, x float64, anchor, layout string) {
		at := diagnosis.Time{Time: t}
		date := c.spec.clock.Date(at)
		text := c.spec.clock.Zone.Format(t, layout)
		switch {
		case date == "":
			text = c.spec.clock.At(at)
		case layout == "":
			text = date
		case date != day && c.spec.clock.Days:
			text = date + " " + text
		}

		width := float64(len(text)) * charWidth
		left := x - map[string]float64{"middle": width / 2}[anchor]
		if left >= taken && left+width <= float64(c.W) {
			c.Ticks = append(c.Ticks, chartText{Text: text, Anchor: anchor, X: x, Y: 12})
			taken = left + width + gap
			day = cmp.Or(date, day)
		}
	}

	for i, s := range c.axis.segments {
		if i > 0 {
			c.addFold(c.axis.segments[i-1], s)
		}

		step := tickStep(s, 90)
		layout := timefmt.Second
		if step >= 24*time.Hour {
			layout = ""
		} else if step >= time.Minute {
			layout = timefmt.Minute
		}
		start := layout
		date := c.spec.clock.Date(diagnosis.Time{Time: s.from})
		if i < len(c.axis.segments)-1 && date != day && c.spec.clock.Days &&
			c.axis.segments[i+1].left-s.left < float64(len(date+" "+layout))*charWidth+gap {
			start = "" // with its time, the label would take the place of the next segment's
		}

		add(s.from, math.Round(s.left), "start", start)
		for t := s.from.Truncate(step).Add(step); t.Before(s.to); t = t.Add(step) {
			if x := c.axis.position(t); i == len(c.axis.segments)-1 || x < s.right-gap {
				add(t, x, "middle", layout)
			}
		}
	}

	if len(c.Folds) > 0 {
		c.H += foldLabelHeight
	}
}

// addFold marks the gap between two segments. It has its duration if that fits beside the label of the gap before it.
func (c *chart) addFold(before, after axisSegment) {
	gap := after.from.Sub(before.to)
	f := chartText{Text: textutil.Duration(gap), X: math.Round(before.right+after.left) / 2, Y: 28}

	half := func(f chartText) float64 { return float64(len(f.Text)+2) * smallCharWidth / 2 }
	taken := 0.0
	if n := len(c.Folds); n > 0 {
		taken = c.Folds[n-1].X + half(c.Folds[n-1])
	}
	if f.X-half(f) < taken || f.X+half(f) > float64(c.W) {
		f.Text = ""
	}

	c.Folds = append(c.Folds, f)
}

// tickStep returns the smallest round interval that spans at least the given number of pixels in s.
func tickStep(s axisSegment, pixels float64) time.Duration {
	return RoundInterval(time.Duration(float64(s.to.Sub(s.from)) * pixels / (s.right - s.left)))
}

// RoundInterval returns the smallest interval between the labels of a time axis that is at least minStep.
func RoundInterval(minStep time.Duration) time.Duration {
	for _, d := range []time.Duration{time.Second, 2 * time.Second, 5 * time.Second, 10 * time.Second, 15 * time.Second,
		30 * time.Second, time.Minute,
		2 * time.Minute, 5 * time.Minute, 10 * time.Minute, 15 * time.Minute, 30 * time.Minute, time.Hour,
		2 * time.Hour, 3 * time.Hour, 6 * time.Hour,
		12 * time.Hour, 24 * time.Hour, 48 * time.Hour, 168 * time.Hour} {
		if d >= minStep {
			return d
		}
	}
	return max(minStep, 168*time.Hour)
}
