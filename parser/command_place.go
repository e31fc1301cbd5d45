package parser

import (
	"slices"
	"strings"

	"zlog/internal/base/textutil"
)

// A commandPlace is where a command ran. A part is empty if the command line does not show it.
type commandPlace [placeParts]string

const (
	placeHost = iota
	placeContext
	placeNamespace
	placeContainer
	placeProcess
	placeParts
)

var (
	// promptHost matches the host in "ops@ctrl1:~$", "[root@ctrl1 ~]#" or "ctrl1:~ #".
	promptHost = textutil.LazyRegexp(`^\s*(?:\(\S+\) )?(?:\[?[\w.-]+@([\w.-]+)|([\w.-]+):[~/])`)
	// sshValueOption and execValueOption match the options whose value is the next word.
	sshValueOption  = textutil.LazyRegexp(`^-[46AaCfqTtvXxY]*[BbcDEeFIiJLlmOopRSWw]$`)
	execValueOption = textutil.LazyRegexp(
		`^-[dit]*[cenuw]$|^--(?:container|context|env|env-file|index|kubeconfig|namespace|user|workdir)$`)
	// podAffix matches the parts of "deployment/ctrl1" and "ctrl1-7d9f8b6c5d-x2k4q" that are not the workload's name.
	podAffix = textutil.LazyRegexp(`^\w+/|-[b-df-hj-np-tv-z2-9]{8,10}-\w{5}$`)
)

// placeOf returns where a command ran that was typed at a prompt on host, which may be empty.
func placeOf(run invocation, host string) commandPlace {
	if i := slices.Index(run.prefix, "ssh"); i >= 0 {
		target := firstOperand(run.prefix[i+1:], sshValueOption().MatchString)
		host = target[strings.LastIndex(target, "@")+1:]
	}
	if isName := strings.Trim(host, "0123456789.") != ""; isName {
		host, _, _ = strings.Cut(host, ".") // as a prompt shows it
	}

	place := commandPlace{
		placeHost:      strings.ToLower(host),
		placeContext:   optionValue(run.prefix, "--context", "--kubeconfig"),
		placeNamespace: optionValue(run.prefix, "-n", "--namespace"),
		placeProcess:   optionValue(run.words, run.kind.Selects...),
	}
	if file := run.kind.file; file != nil {
		place[placeProcess] = file.FindString(strings.Join(run.words, " "))
	}
	if i := slices.Index(run.prefix, "exec"); i >= 0 {
		target := firstOperand(run.prefix[i+1:], execValueOption().MatchString)
		place[placeContainer] = podAffix().ReplaceAllString(target, "")
	}
	return place
}

// hostOfPrompt returns the host that the prompt of a command line shows, or "".
func hostOfPrompt(line []byte) string {
	found := promptHost().FindSubmatch(line)
	if found == nil {
		return ""
	}
	return string(found[1]) + string(found[2])
}

// firstOperand returns the first of words that is neither an option nor an option's value, or "".
func firstOperand(words []string, takesValue func(option string) bool) string {
	for i, word := range words {
		isValue := i > 0 && takesValue(words[i-1])
		if word[0] != '-' && !isValue {
			return strings.Trim(word, `"'`)
		}
	}
	return ""
}

// optionValue returns the value of the first option in words that has one of the names, or "".
func optionValue(words []string, names ...string) string {
	for i, word := range words {
		name, value, hasValue := strings.Cut(word, "=")
		if !slices.Contains(names, name) {
			continue
		}
		if !hasValue && i+1 < len(words) {
			value = words[i+1]
		}
		return strings.Trim(value, `"'`)
	}
	return ""
}

// merge returns what p and other show together, and reports whether they can be the same place.
func (p commandPlace) merge(other commandPlace) (merged commandPlace, ok bool) {
	for i := range p {
		short, long := p[i], other[i]
		if len(short) > len(long) {
			short, long = long, short
		}

		isSame := short == "" || short == long || i == placeProcess && mayNameSameFile(short, long)
		if !isSame {
			return commandPlace{}, false
		}
		merged[i] = long
	}
	return merged, true
}

// visitedPlaces has the distinct places of a terminal session's commands, in order of first use.
type visitedPlaces []visitedPlace

type visitedPlace struct {
	key   string
	place commandPlace
}

// identify returns a key that place shares with the last visited place that it does not contradict. A retry often
// shows more than the first try did, as when it adds `docker exec`.
func (all *visitedPlaces) identify(place commandPlace) string {
	for i, visited := range slices.Backward(*all) {
		if merged, ok := visited.place.merge(place); ok {
			(*all)[i].place = merged
			return visited.key
		}
	}

	key := strings.Join(place[:], "/")
	*all = append(*all, visitedPlace{key, place})
	return key
}

// shareHost reports whether two visited places differ at most in what the command's own options select.
func (all *visitedPlaces) shareHost(key, otherKey string) bool {
	hostOf := func(key string) commandPlace {
		place := (*all)[slices.IndexFunc(*all, func(v visitedPlace) bool { return v.key == key })].place
		place[placeProcess] = ""
		return place
	}

	_, ok := hostOf(key).merge(hostOf(otherKey))
	return ok
}
