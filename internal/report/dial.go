package report

import (
	"cmp"
	"fmt"
	"io"
	"strings"

	"zlog/internal/diagnosis"
	"zlog/internal/report/summary"
)

// stations are the steps of a dial as people call them: who stands there, and what fails if the dial ends there.
var stations = map[string]struct{ who, at string }{
	"intercept":      {"client", "before it begins: the client does not know the service"},
	"client-login":   {"login", "at the client's login"},
	"client-session": {"session", "at the client's session"},
	"ingress-router": {"client's router", "at the client's router"},
	"controller":     {"controller", "at the controller"},
	"path":           {"links", "on the way between the routers"},
	"egress-router":  {"host's router", "at the host's router"},
	"host":           {"host", "at the host"},
	"server":         {"server", "at the last step: the server"},
}

// Dial writes for people how the dials of a service went.
func Dial(w io.Writer, d *diagnosis.Dial, o TextOptions) error {
	t := dialText{page: page{width: max(o.Width, 40), prose: 100, color: o.Color}, d: d}
	cited := &diagnosis.Result{}
	for _, e := range d.Changed {
		cited.Sources = append(cited.Sources, diagnosis.Source{Name: e.Source})
	}
	for _, s := range d.Steps {
		for _, e := range s.Evidence {
			cited.Sources = append(cited.Sources, diagnosis.Source{Name: e.Source})
		}
	}
	t.folder = summary.Folder(cited)
	t.headline()
	t.steps()
	t.lines()
	t.changed()
	t.why()
	for i, m := range d.Missing {
		if i == 0 {
			t.blank()
		}
		t.para(span{"  Missing: ", yellow}, m, plain)
	}
	return t.write(w, o)
}

func (p *page) write(w io.Writer, o TextOptions) error {
	if o.ASCII {
		_, err := inASCII.WriteString(w, p.buf.String())
		return err
	}
	_, err := w.Write(p.buf.Bytes())
	return err
}

type dialText struct {
	page
	d      *diagnosis.Dial
	folder string // of all logs that lines are cited from
}

// at gives a line's place and time.
func (t *dialText) at(e diagnosis.Evidence) span {
	return span{fmt.Sprintf("  %s:%d  %s  ", strings.TrimPrefix(e.Source, t.folder), e.Line, e.Time.UTC().Format("15:04:05")), dim}
}

func (t *dialText) headline() {
	d := t.d
	since := ""
	if !d.First.IsZero() {
		since = " since " + d.First.UTC().Format("15:04")
	}
	switch {
	case d.Step == diagnosis.StepNone && d.Failed == 0:
		t.para(span{"✔ ", green}, fmt.Sprintf("All %d dials of %s that these logs show work", d.Dials, d.Service), green)
	case d.Step == diagnosis.StepNone:
		t.para(span{"✔ ", green}, fmt.Sprintf("Dials of %s work; %d of %d failed before", d.Service, d.Failed, d.Dials), green)
	case d.Step == "" && d.Trouble == 0:
		t.para(span{"? ", yellow}, fmt.Sprintf("These logs cannot tell why %s cannot be dialled", d.Service), yellow)
	case d.Step == "":
		t.para(span{"? ", yellow}, fmt.Sprintf("%s of %s failed%s, and these logs cannot tell why", count(d.Trouble, "dial", "dials"), d.Service, since), yellow)
	case d.Why == "not-caught":
		t.para(span{"? ", yellow}, fmt.Sprintf("These logs have no dial of %s by %s", d.Service, cmp.Or(d.Steps[0].Node, "the client")), yellow)
	case d.Trouble == 0:
		t.para(span{"✘ ", red}, fmt.Sprintf("%s cannot be dialled: it fails %s", d.Service, stations[d.Step].at), red)
	default:
		t.para(span{"✘ ", red}, fmt.Sprintf("%d of %s of %s failed%s, %s", d.Trouble, count(d.Among, "dial", "dials"), d.Service, since, stations[d.Step].at), red)
	}
	if d.Whom != "" {
		t.para(in(2), d.Whom, plain)
	}
}

// steps writes the way in one row: who stands where, and how far the dial came.
func (t *dialText) steps() {
	var row []string
	told := map[string]bool{}
	for _, s := range t.d.Steps {
		name := s.Node
		if name == "" || s.Step != "intercept" && name == t.d.Steps[0].Node && s.State != diagnosis.StepFailed {
			if name = stations[s.Step].who; s.State != diagnosis.StepFailed && (s.Step == "path" || strings.HasPrefix(s.Step, "client-")) {
				continue
			}
		}
		if told[name] && s.State != diagnosis.StepFailed {
			continue
		}
		told[name] = true
		mark := map[diagnosis.StepState]string{diagnosis.StepOK: "✔", diagnosis.StepFailed: "✘", diagnosis.StepNotSeen: "not seen"}[s.State]
		row = append(row, strings.ReplaceAll(name, " ", " ")+" "+mark)
	}
	t.blank()
	t.para(in(2), strings.Join(row, "  "), plain)
}

// lines writes the lines that show where it failed.
func (t *dialText) lines() {
	for _, s := range t.d.Steps {
		for i, e := range s.Evidence {
			if i == 0 {
				t.blank()
			}
			t.para(t.at(e), read(e.Text).main, plain)
		}
	}
}

// changed writes what happened between the last dial that worked and the first that failed.
func (t *dialText) changed() {
	for i, e := range t.d.Changed {
		if i == 0 {
			t.blank()
			t.para(in(2), "What changed on the way before it failed:", plain)
		}
		t.para(t.at(e), cmp.Or(e.Says, read(e.Text).main), plain)
	}
}

func (t *dialText) why() {
	d := t.d.Diagnosis
	if d == nil {
		return
	}
	t.blank()
	t.para(in(2), d.Summary, plain)
	if d.Cause != "" {
		t.para(in(2), d.Cause, plain)
	}
	for i, st := range d.Remediation {
		lead := "Then"
		if i == 0 {
			lead = "Do first"
			t.blank()
		}
		if on := st.On(); on != "" {
			lead += ", " + on
		}
		t.para(in(2), lead+": "+st.Do, plain)
		if st.Danger != "" {
			t.para(span{"  DANGER: ", red}, sentence(st.Danger), plain)
		}
		if st.Command != "" {
			t.line(in(6), span{st.Command, cyan})
		}
	}
}

// Dialled writes which services were dialled, and how that went.
func Dialled(w io.Writer, all []diagnosis.Dialled, o TextOptions) error {
	p := page{width: max(o.Width, 40), prose: 100, color: o.Color}
	wide := 0
	for _, d := range all {
		wide = max(wide, Width(Safe(d.Service)))
	}
	wide = min(wide, 40)
	for _, d := range all {
		mark := span{"✘ ", red}
		says := fmt.Sprintf("%d of %d dials failed", d.Failed, d.Dials)
		switch {
		case d.Failed == 0:
			mark, says = span{"✔ ", green}, count(d.Dials, "dial", "dials")
		case d.Step == diagnosis.StepNone:
			mark, says = span{"✔ ", green}, says+"; it works again"
		case d.Step == "":
			mark = span{"? ", yellow}
		default:
			says += ", " + stations[d.Step].at
		}
		p.para(span{mark.text + pad(Clip(Safe(d.Service), wide), wide) + "  ", mark.style}, says, plain)
	}
	if len(all) == 0 {
		p.para(span{"? ", yellow}, "No line of these logs is about a dial. Give the logs of the client, the routers, the controllers and the host.", yellow)
	}
	return p.write(w, o)
}
