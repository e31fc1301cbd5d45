package health

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"zlog/internal/data/event"
)

// A setup adds to the retries of a case. By default, the log covers ten days, and the node retries on its own.
type setup = func(*Retries)

// parseMinutes parses times such as "5 10-20 30-60/10": once, every minute, and every ten minutes.
func parseMinutes(spec string) (all []float64) {
	for part := range strings.FieldsSeq(spec) {
		from, to, step := 0.0, 0.0, 1.0
		fmt.Sscanf(part, "%f-%f/%f", &from, &to, &step)
		for to = max(from, to); from <= to; from += step {
			all = append(all, from)
		}
	}
	slices.Sort(all)
	return all
}

func timesAt(spec string) []time.Time { return minutes(parseMinutes(spec)...) }

func between(from, last float64) Outage { return Outage{From: minute(from), Last: minute(last)} }

func showPeriods(all []Outage) []any {
	return each(all, func(o Outage) any { return since(o.From) + "-" + since(o.Last) })
}

// otherLogs is what the other nodes logged: the times at which the service worked, and when a router was back.
type otherLogs struct {
	successes      []time.Time
	routerReturned bool
}

func (l otherLogs) Recovery(o *Outage) time.Time { return o.NextSuccess(l.successes) }

func (l otherLogs) Takeover(m *event.Match) time.Time {
	return l.Recovery(&Outage{From: m.At, Last: m.At})
}

func (l otherLogs) RouterReturned(Outage) bool { return l.routerReturned }

func (l otherLogs) RouteSuccesses([]*event.Match) ([]time.Time, bool) {
	return l.successes, l.successes != nil
}

func (l otherLogs) HostSuccesses(string, string, time.Time) ([]time.Time, bool) {
	return l.RouteSuccesses(nil)
}

// newRetries returns the failures at some minutes. Semicolons separate those of different subjects.
func newRetries(failures string, setups ...setup) Retries {
	r := Retries{
		Limit: DefaultLimit, Log: &Log{Begin: minute(0), End: minute(14400)}, NeverSucceeds: true, Dials: otherLogs{},
		Isolated: func(*event.Match) bool { return false }, Stray: func() Periods { return nil }, Expected: func(*Outage) bool { return false },
	}
	for spec := range strings.SplitSeq(failures, ";") {
		lines := linesAt(parseMinutes(spec)...)
		for _, m := range lines {
			m.Count = 1
		}
		r.Subjects, r.Lines = append(r.Subjects, Target{Lines: lines}), append(r.Lines, lines...)
	}
	slices.SortFunc(r.Lines, event.ByTime)
	for _, apply := range setups {
		apply(&r)
	}
	return r
}

// alarmed prints the row, the status and the minutes of each problem.
func alarmed(failures string, setups ...setup) string {
	problems, _, _ := newRetries(failures, setups...).Judge()
	var out []string
	for _, p := range slices.Concat(problems...) {
		if out = append(out, show(p.DecidedBy.Name, showOccurrence(p.Occurrence()))); p.Provisional {
			out[len(out)-1] += " provisional"
		}
	}
	return strings.Join(out, "; ")
}

func loggedOnce(r *Retries)   { r.Once = true }
func onDemand(r *Retries)     { r.OnDemand = true }
func provable(r *Retries)     { r.OnDemand, r.Provable = true, true }
func atHost(r *Retries)       { r.OnDemand, r.AtHost = true, true }
func clientDials(r *Retries)  { r.OnDemand, r.IsDial = true, true }
func lostAccess(r *Retries)   { r.Once, r.Granted = true, true }
func warningsOnly(r *Retries) { r.Log.HidesSuccesses = true }
func othersLogOn(r *Retries)  { r.Log.NetworkEnd = minute(600) }

func logEnds(at float64) setup { return func(r *Retries) { r.Log.End = minute(at) } }

func idle(from, to float64) setup {
	return func(r *Retries) { r.Log.AddIdle(minute(from), minute(to)) }
}

func succeeds(at string) setup {
	return func(r *Retries) { r.Subjects[0].Successes, r.NeverSucceeds = timesAt(at), false }
}

func worksElsewhere(at string) setup {
	return func(r *Retries) { r.Dials = otherLogs{successes: timesAt(at)} }
}

func excusedFrom(at float64) setup {
	return func(r *Retries) { r.Expected = func(o *Outage) bool { return !o.From.Before(minute(at)) } }
}

func strayRequests(r *Retries) { r.Stray = func() Periods { return Periods{between(0, 14400)} } }

func harmless(times int, in time.Duration) setup {
	together := func(lines []*event.Match) map[string][]*event.Match { return map[string][]*event.Match{"": lines} }
	return func(r *Retries) { r.Noise = &Noise{Times: times, In: in, Groups: together} }
}

func TestAlarms_Duration(t *testing.T) {
	restarts := func(r *Retries) { r.Log.Starts = minutes(2) }
	control := func(r *Retries) { r.IsControl = true }
	isolatedFrom20 := func(r *Retries) { r.Isolated = func(m *event.Match) bool { return !m.At.Before(minute(20)) } }
	check(t, []row{
		{"five minutes", alarmed("0-5"), ""},
		{"longer", alarmed("0-6"), "lasts-too-long over 0-6"},
		{"a neighbor joins the outage", alarmed("0-6 20"), "lasts-too-long over 0-20"},
		{"not after a success", alarmed("0-6 20", succeeds("7")), "lasts-too-long over 0-7"},
		{"nor if it is isolated", alarmed("0-6 20", isolatedFrom20), "lasts-too-long over 0-6"},
		{"isolated failures can last too", alarmed("20-26", isolatedFrom20), "lasts-too-long over 20-26"},
		{"requests within an hour are one outage", alarmed("0-6 55", onDemand), "lasts-too-long over 0-55"},
		{"retries are not", alarmed("0-6 55"), "lasts-too-long over 0-6"},
		{"logged once, and awaiting a success", alarmed("1", loggedOnce, succeeds("0")), "lasts-too-long ongoing 1-"},
		{"in a log that has none", alarmed("1", loggedOnce), "lasts-too-long unknown 1-"},
		{"in a log that hides them", alarmed("1", loggedOnce, warningsOnly), ""},
		{"a restart clears it", alarmed("1", loggedOnce, restarts, succeeds("0")), ""},
		{"unless the router would log its reconnect", alarmed("1", loggedOnce, restarts, control, succeeds("0")), "lasts-too-long ongoing 1-"},
		{"downtime does not count", alarmed("1", loggedOnce, idle(2, 30), succeeds("31")), ""},
		{"except for lost access", alarmed("1", lostAccess, idle(2, 30), succeeds("31")), "lasts-too-long over 1-31"},
		{"another host takes over", alarmed("1", lostAccess, worksElsewhere("3")), ""},
		{"that restores no connection", alarmed("1", loggedOnce, worksElsewhere("3")), "lasts-too-long unknown 1-"},
		{"retries continue across sleep", alarmed("0-3 200-203", idle(3, 200)), "lasts-too-long over 0-203"},
		{"requests do not", alarmed("0-3 200-203", idle(3, 200), onDemand), ""},
		{"a planned event excuses it", alarmed("0-6", excusedFrom(0)), ""},
		{"but not an outage that resumes", alarmed("0-6 12", excusedFrom(10)), "lasts-too-long over 0-12"},
		{"that outage was long before", alarmed("0-6 20", excusedFrom(10)), "lasts-too-long over 0-6"},
		{"the resumed failure recovers", alarmed("0-6 12", excusedFrom(10), succeeds("13")), "lasts-too-long over 0-6"},
	})
}

func TestAlarms_EndOfLog(t *testing.T) {
	const open = "logs-end-failing ongoing 1- provisional"
	restarted := func(isController bool) setup {
		return func(r *Retries) {
			r.IsAPI, r.Log.IsController, r.Dials = true, isController, otherLogs{routerReturned: true}
		}
	}
	check(t, []row{
		{"open at the end", alarmed("1", logEnds(5)), open},
		{"silent for its limit", alarmed("1", logEnds(6)), ""},
		{"it recovered twice before", alarmed("0 60 120", logEnds(120)), ""},
		{"only once", alarmed("0 60", logEnds(60)), "logs-end-failing ongoing 60- provisional"},
		{"stray requests", alarmed("1", logEnds(3), strayRequests), ""},
		{"a log of requests lasts as long as the others", alarmed("1", logEnds(3), othersLogOn, onDemand), ""},
		{"a log of retries does not", alarmed("1", logEnds(3), othersLogOn), open},
		{"a log of warnings would show a retry", alarmed("1", logEnds(3), othersLogOn, warningsOnly), ""},
		{"an excerpt would not", alarmed("1", logEnds(3), warningsOnly), open},
		{"requests failed while a controller restarted", alarmed("1-2", logEnds(4), restarted(false)), ""},
		{"for longer than a burst", alarmed("1-4", logEnds(4), restarted(false)), open},
		{"the controller logs them itself", alarmed("1-2", logEnds(4), restarted(true)), open},
	})
}

func TestAlarms_HarmlessRate(t *testing.T) {
	rateOnly := func(r *Retries) { r.RateOnly = true }
	hourly := harmless(2, time.Hour)
	check(t, []row{
		{"two in every hour", alarmed("60-300/40", hourly, rateOnly), ""},
		{"three in one", alarmed("60 80 100", hourly, rateOnly), "above-harmless-rate over 60-100"},
		{"too recent to be called rare", alarmed("599", hourly, rateOnly, logEnds(600)), "above-harmless-rate ongoing 599- provisional"},
		{"old enough", alarmed("590", hourly, rateOnly, logEnds(600)), ""},
		{"a limit for the whole log", alarmed("0 30 60 90", harmless(3, 0), rateOnly), "above-harmless-rate over 0-90"},
		{"a long episode within the rate", alarmed("60-69", harmless(10, time.Hour)), ""},
		{"above it", alarmed("60-70", harmless(10, time.Hour)), "lasts-too-long over 60-70"},
	})
}

func TestAlarms_FailingDials(t *testing.T) {
	dialsFail := func(until float64) setup { return func(r *Retries) { r.Sustained = list(between(10, until)) } }
	hosted := func(from, last float64) setup {
		return func(r *Retries) { r.Limit, r.Hosted = time.Hour, list(between(from, last)) }
	}
	check(t, []row{
		{"requests during their outage", alarmed("11-14 200", onDemand, dialsFail(16)), "dials-keep-failing over 11-14"},
		{"a connection down throughout", alarmed("10.5-15.5", dialsFail(16)), "dials-keep-failing over 10.5-15.5"},
		{"dials outlast it", alarmed("10.5-15.5", dialsFail(19)), "dials-keep-failing over 10.5-15.5"},
		{"a connection lost late", alarmed("12-16", dialsFail(16)), ""},
		{"a connection restored early", alarmed("10-14", dialsFail(16)), ""},
		{"a hosted service fails throughout", alarmed("10-30", hosted(12, 30)), "hosted-service-fails over 10-30"},
		{"it failed before", alarmed("10-30", hosted(5, 30)), ""},
		{"it failed only much later", alarmed("10-30", hosted(25, 30)), ""},
		{"it keeps failing afterward", alarmed("10-30", hosted(12, 40)), ""},
		{"a failure that is logged once lasts to the end", alarmed("10", loggedOnce, logEnds(40), hosted(12, 40)), "hosted-service-fails ongoing 10-"},
	})
}

func TestAlarms_Patterns(t *testing.T) {
	peers := func(times string) string {
		return strings.ReplaceAll(strings.Trim(fmt.Sprint(parseMinutes(times)), "[]"), " ", ";")
	}
	otherService := func(r *Retries) { r.Lines[2].Captures = list(event.Field{Key: "service", Value: "mail"}) }
	slow := func(r *Retries) { r.Limit = time.Hour }
	noisy := harmless(10, time.Hour)
	check(t, []row{
		{"eight recoveries in an hour", alarmed("100-135/5", succeeds("101-136/5")), "keeps-returning over 100-136"},
		{"whatever the limit", alarmed("100-135/5", succeeds("101-136/5"), slow), "keeps-returning over 100-136"},
		{"seven", alarmed("100-130/5", succeeds("101-131/5")), ""},
		{"eight within five minutes", alarmed("100-104/.5", succeeds("100.25-105/.5")), ""},
		{"four without a success", alarmed("100-130/10"), "keeps-returning over 100-130"},
		{"three", alarmed("100-120/10"), ""},
		{"four within the limit", alarmed("100-130/10", slow), ""},
		{"four within the harmless rate", alarmed("100-130/10", noisy), ""},
		{"five requests in three hours", alarmed("100-260/40", onDemand), "keeps-returning over 100-260"},
		{"four requests", alarmed("100-220/40", onDemand), ""},
		{"a burst that the usual rate explains", alarmed("200-14000/40 100-130/10"), ""},
		{"sixteen, whatever the usual rate", alarmed("200-14000/40 100-145/3"), "keeps-returning over 100-145"},

		{"three requests without a success", alarmed("100 300 500", provable, succeeds("600")), "never-succeeds over 100-600"},
		{"a success in between", alarmed("100 300 500", provable, succeeds("400")), ""},
		{"no success would be logged", alarmed("100 300 500", provable), ""},
		{"a late request does not date a backend's recovery", alarmed("100 300 500", atHost, worksElsewhere("2000")), "never-succeeds over 100-500"},
		{"backends of different services", alarmed("100 300 500", atHost, worksElsewhere("2000"), otherService), ""},
		{"a client's dials up to two hours apart", alarmed("100 220 340", clientDials, worksElsewhere("900")), "client-never-succeeds over 100-340"},
		{"further apart", alarmed("100 220 341", clientDials, worksElsewhere("900")), ""},
		{"it logs no successful dials", alarmed("100 220 340", clientDials), ""},
		{"other requests", alarmed("100 220 340", onDemand, worksElsewhere("900")), ""},

		{"ten subjects in a row", alarmed(peers("100-109")), "many-peers-fail over 100-109"},
		{"nine", alarmed(peers("100-108")), ""},
		{"ten within the limit", alarmed(peers("100-104.5/.5")), ""},
		{"ten without a baseline", alarmed(peers("0-9"), logEnds(15)), ""},

		{"five regular failures", alarmed("100-900/200 990", onDemand), "fails-on-schedule over 100-900"},
		{"four and an irregular one", alarmed("100-700/200 990", onDemand), ""},
		{"only requests are scheduled", alarmed("100-900/200"), ""},
		{"maintenance hits a varying number", alarmed("100-900/200 301", onDemand), ""},
		{"a probe that was always there", alarmed("100-900/200", onDemand, noisy), ""},
		{"a new one", alarmed("1100-1900/200", onDemand, noisy), "fails-on-schedule over 1100-1900"},

		{"twenty at a new rate", alarmed("100 9000-10140/60"), "rate-rises over 9000-10140"},
		{"the rise begins with its first episode", alarmed("9000-10800/60"), "rate-rises over 9000-10800"},
		{"nineteen", alarmed("9000-10080/60"), ""},
		{"too few in a day", alarmed("9000-13000/200"), ""},
		{"twelve requests at a new rate", alarmed("9000-9770/70", onDemand, succeeds("9001-9771/70")), "rate-rises over 9000-9771"},
		{"requests need three days of baseline", alarmed("3000-3770/70", onDemand, succeeds("3001-3771/70")), ""},
	})
}

func TestRetries_Unsettled(t *testing.T) {
	// The result is the number of lines and the status of each episode that is no outage, but has not ended.
	unsettled := func(failures string, setups ...setup) []any {
		_, _, all := newRetries(failures, append(setups, logEnds(100), strayRequests)...).Judge()
		return each(all, func(o Outage) any { return show(len(o.Lines), o.Occurrence().Status) })
	}
	check(t, []row{
		{"a stray request at the end", unsettled("99"), "[1 unknown]"},
		{"a success followed", unsettled("99", succeeds("100")), "[]"},
		{"noise", unsettled("80", harmless(2, time.Hour)), "[]"},
		{"a restart that has not finished", unsettled("99", excusedFrom(0)), "[1 ongoing]"},
		{"the previous ten minutes count", unsettled("80 92 99"), "[2 unknown]"},
		{"not if a success lies in between", unsettled("92 99", succeeds("93")), "[1 unknown]"},
	})
}

func TestRetries_Episodes(t *testing.T) {
	episodes := func(setups ...setup) []any { return showPeriods(newRetries("0 1 10", setups...).Episodes()) }
	check(t, []row{
		{"a pause ends retries", episodes(), "[0-1 10-10]"},
		{"but not a failure that is logged once", episodes(loggedOnce), "[0-10]"},
		{"unless the log hides successes", episodes(loggedOnce, warningsOnly), "[0-1 10-10]"},
	})
}
