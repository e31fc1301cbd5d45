package parser

import "bytes"

// unwrapCRI unwraps the format in which Kubernetes stores logs on a node. P marks a fragment of a long line, and F the
// final one.
//
//	2026-11-22T19:22:42.208486814Z stderr F {"file":…}
func (u *unwrapper) unwrapCRI(line []byte, w *unwrappedLine) bool {
	if len(line) < 30 || line[10] != 'T' {
		return false
	}

	at, n, _, z := u.classifier.parseTimestamp(line)
	if n == 0 || z == zoneNone || n >= len(line) || line[n] != ' ' {
		return false
	}

	out, rest, ok := cutWord(line[n+1:])
	isOutputName := string(out) == "stdout" || string(out) == "stderr"
	if !ok || !isOutputName || len(rest) == 0 {
		return false
	}

	tag, payload := rest[:1], rest[1:]
	if i := bytes.IndexByte(rest, ' '); i > 0 {
		tag, payload = rest[:i], rest[i+1:]
	}
	if tag[0] != 'P' && tag[0] != 'F' {
		return false
	}
	if len(tag) > 1 && tag[1] != ':' { // a colon separates further tags
		return false
	}

	w.at = at
	w.ident = out
	w.payload = payload
	w.partial = tag[0] == 'P'
	return true
}

// unwrapKubectl removes the prefixes added by kubectl logs --prefix and --timestamps. The stream is the pod.
//
//	[pod/ziti-controller-0/ziti-controller] 2026-11-22T19:22:42.208486814Z {"file":…}
func (u *unwrapper) unwrapKubectl(line []byte, w *unwrappedLine) bool {
	const head = "[pod/"
	if !bytes.HasPrefix(line, []byte(head)) {
		return false
	}

	end := bytes.IndexByte(line[:min(len(line), 600)], ']')
	if end < 0 || end+1 < len(line) && line[end+1] != ' ' {
		return false
	}
	pod, container, ok := bytes.Cut(line[len(head):end], []byte("/"))
	if !ok {
		return false
	}

	w.stream = pod
	w.ident = container
	w.payload = line[min(end+2, len(line)):]
	u.cutTimestamp(w)
	return true
}

// unwrapCompose removes the service name that docker compose logs puts before each line, and the time added by
// --timestamps.
//
//	ctrl1-1  | {"file":…}
func (u *unwrapper) unwrapCompose(line []byte, w *unwrappedLine) bool {
	bar := bytes.IndexByte(line[:min(len(line), 300)], '|')
	if bar < 2 || line[bar-1] != ' ' {
		return false
	}

	name := bytes.TrimRight(line[:bar], " ")
	rest := line[bar+1:]
	if !isValidHostOrServiceName(name) || len(rest) > 0 && rest[0] != ' ' {
		return false
	}

	w.stream = name
	w.payload = rest[min(1, len(rest)):]
	u.cutTimestamp(w)
	return true
}
