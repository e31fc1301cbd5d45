package redact

import (
	"cmp"
	"net/netip"
	"strings"
)

// appendPrivate appends the redacted form of v, which its context marks as a name, address, ID or secret of class c.
// Class Word means that the kind of value is unknown.
func (r *Redactor) appendPrivate(dst []byte, c Class, v string, depth int) []byte {
	switch {
	case v == "" || isPublicScalar(c, v):
		return append(dst, v...)
	case c == Secret && isBlankSecret(v):
		return append(dst, v...)
	case c == Secret:
		return append(dst, r.replaceValue(Secret, v)...)
	case r.learning && r.mode < Strict && c == ID && isGeneratedID(v) && !isSeparatedMAC(v):
		return r.appendKeptID(dst, v, depth)
	case r.isAllowed(v):
		return append(dst, v...)
	}

	if known := r.aliases.find(v); known != nil && known.class.minMode() <= r.mode && !r.aliases.refines(c, known) {
		r.countReplacement(known.class)
		r.indexForFreeTextSearch(known)
		return append(append(dst, r.aliases.useAlias(known)...), r.keptSuffix(known)...)
	}
	if r.isAlias(strings.TrimSuffix(v, ".")) {
		return append(dst, v...)
	}
	return r.appendUnaliasedValue(dst, c, v, depth)
}

// isPublicScalar reports whether v, a value of class c, is a number, time or other scalar that identifies no one.
func isPublicScalar(c Class, v string) bool {
	if c == Secret || !isScalar(v) {
		return false
	}
	isPersonalNumber := c.isPersonal() && isDigits(v)
	return !isPersonalNumber
}

// appendUnaliasedValue appends the redacted form of a non-empty private value that has no alias, based on its form.
func (r *Redactor) appendUnaliasedValue(dst []byte, c Class, v string, depth int) []byte {
	if strings.Contains(v, "->") && !strings.ContainsAny(v, "{ ") && depth <= maxDepth {
		return r.appendLinkKey(dst, c, v, depth+1)
	}
	if isSeparatedMAC(v) || c == Device && isBareMAC(v) {
		return append(dst, r.replaceValue(Device, v)...)
	}
	switch isID := c.mayBeID() || c == Word && r.knownIDs[v]; {
	case !isID && c != Word, !isGeneratedID(v):
	case !isID: // it stays a Word, so that a later line can still show that it is a secret
		return append(dst, r.replaceValue(Word, v)...)
	case r.mode >= Strict:
		return append(dst, r.replaceValue(ID, v)...)
	default:
		return r.appendKeptID(dst, v, depth)
	}

	isGuess := c == Word || c == ID // nothing but its position makes v a name
	if isGuess && r.isKeptTerm(v) {
		return append(dst, v...)
	}

	if out, ok := r.appendComposite(dst, c, v, depth); ok {
		return out
	}
	if out, ok := r.appendAddress(dst, v, c == Host && (!r.isCommonText(v) || hasDomainSuffix(v))); ok {
		return out
	}
	if v[0] == '/' || c == Path || isWindowsPath(v) { // the name of an identity file also names its client
		return r.appendPath(dst, v)
	}

	// The C SDK logs a name and an ID together: controller[ctrl1/ctrl1].
	if name, id, ok := strings.Cut(v, "/"); ok && couldBeNodeName(name) && couldBeNodeName(id) && depth <= maxDepth {
		dst = r.appendPrivate(dst, c, name, depth+1)
		dst = append(dst, '/')
		if c == Word && len(name) == 1 { // l/ marks the ID of a link
			c = cmp.Or(keywordClasses[name], c)
		}
		return r.appendPrivate(dst, c, id, depth+1)
	}

	r.learnHostOf(v)
	return r.appendName(dst, c, v)
}

// appendKeptID appends a generated ID, which needs no alias.
func (r *Redactor) appendKeptID(dst []byte, v string, depth int) []byte {
	if r.learning && r.mode == Standard {
		r.seenIDs.add(v)
	}
	return append(dst, r.redactBase64OrHex(v, depth)...) // an encoded name or address looks like an ID
}

// mayBeID reports whether OpenZiti logs generated IDs where it logs values of class c.
func (c Class) mayBeID() bool {
	return c == ID || c == Fingerprint || c == Node || c == Router || c == Service
}

// beforeHost lists the prefixes that precede the host in a URL, a transport address or a network error.
var beforeHost = []string{"://", "tls:", "tcp:", "udp:", "dial tcp ", "dial udp "}

// learnHostOf learns the host in a value that is replaced as a whole, because other lines may name it alone. The
// address may no longer parse: in tls:secrets:6262, the port has been taken for a secret.
func (r *Redactor) learnHostOf(v string) {
	for _, prefix := range beforeHost {
		_, host, _ := strings.Cut(v, prefix)
		if end := strings.IndexAny(host, ":/?"); end >= 0 {
			host = host[:end]
		}
		if couldBeNodeName(host) && !isDigits(strings.ReplaceAll(host, ".", "")) && !r.isAllowedHost(host) {
			r.addKnownValue(Host, host)
		}
	}
}

// appendComposite appends the redacted form of v and returns true if v has parts: a bracketed address, a value printed
// by fmt, a quoted value, a known statement or a list.
func (r *Redactor) appendComposite(dst []byte, c Class, v string, depth int) ([]byte, bool) {
	if v[0] == '[' { // [fd00::53]:53
		if out, ok := r.appendAddress(dst, v, false); ok {
			return out, true
		}
	}
	if len(v) > 2 && v[0] == '\'' && strings.IndexByte(v[1:], '\'') == len(v)-2 { // the quotes belong to the message
		dst = append(dst, '\'')
		dst = r.appendPrivate(dst, c, v[1:len(v)-1], depth+1)
		return append(dst, '\''), true
	}
	if v[0] == '{' && c == Service { // the parts of a service's configuration are not services
		c = Name
	}
	if strings.IndexByte("{[&(", v[0]) >= 0 || strings.HasPrefix(v, "map[") {
		return r.appendGoValue(dst, c, v, depth+1), true
	}

	if mayBeStatement(v) {
		if out, ok := r.appendMessage(dst, v, depth+1); ok {
			return out, true
		}
	}

	if n := strings.Count(v, ", "); n > 0 && n == strings.Count(v, " ") { // a comma-separated list
		for i, item := range strings.Split(v, ", ") {
			if i > 0 {
				dst = append(dst, ", "...)
			}
			dst = r.appendPrivate(dst, c, item, depth+1)
		}
		return dst, true
	}
	return dst, false
}

// mayBeStatement reports whether the value v has the punctuation of a statement with values of its own.
func mayBeStatement(v string) bool {
	if strings.IndexByte(v, '{') > 0 { // ch{ctrl}->u{classic}->i{x/y}
		return true
	}
	if strings.HasSuffix(v, "]") || strings.Contains(v, "]@") { // ziti-sdk-c[0]@pc7
		return true
	}
	return strings.Contains(v, "=") && strings.Contains(v, " ") // zitiConn connId=1 svcId=wiki sourceIdentity=
}

// appendName appends the alias for v. If v looks like a state or type, it replaces only the addresses in v, unless
// class c marks it as the name of a person, device or OpenZiti entity.
func (r *Redactor) appendName(dst []byte, c Class, v string) []byte {
	isConstant := strings.Contains(v, "_") && strings.ToUpper(v) == v // CONTROLLER_UNAVAILABLE
	isEntityClass := c == Node || c == Service || c == Router || c == Name
	isEntityName := isEntityClass && couldBeNodeName(v) && !isConstant

	if !c.isPersonal() && !isEntityName && r.isStateOrType(v) {
		return append(dst, r.searchCommonText(v)...)
	}

	if c == ID || c == Fingerprint || c == Path || c == Word { // not generated, so a person chose it
		c = Name
	}
	return append(dst, r.replaceValue(c, v)...)
}

// appendLinkKey appends a redacted link key, which contains the ID of the remote router:
// default->tls:3waMmq7w7->default.
func (r *Redactor) appendLinkKey(dst []byte, c Class, v string, depth int) []byte {
	for i, part := range strings.Split(v, "->") {
		class := Word
		if c.mayBeID() {
			class = ID
		}
		if i > 0 {
			dst = append(dst, "->"...)
		}
		if scheme, id, ok := strings.Cut(part, ":"); ok && isScheme(scheme) && !strings.Contains(id, ":") {
			dst = append(dst, scheme...)
			dst = append(dst, ':')
			part = id
			class = ID
		}
		dst = r.appendPrivate(dst, class, part, depth)
	}
	return dst
}

// configTypePattern matches the name of an OpenZiti config type, such as host.v1.
var configTypePattern = newLazyRegexp(`^[a-z.\-]+\.v\d$`)

// isAllowed reports whether v is on the list of values that are never replaced, ignoring ASCII case.
func (r *Redactor) isAllowed(v string) bool {
	if len(v) > maxAllowedValueBytes {
		return false
	}
	var low [maxAllowedValueBytes]byte
	for i := range len(v) {
		low[i] = lowerByte(v[i])
	}
	return r.allowedValues[string(low[:len(v)])]
}

const maxAllowedValueBytes = 64

// appendAddress appends v with its host replaced, and reports whether v is an address such as tls:ctrl1.acme.com:6262,
// 10.0.0.1:443 or https://hera/edge. If expectHost is set, a single word also counts as a host.
func (r *Redactor) appendAddress(dst []byte, v string, expectHost bool) ([]byte, bool) {
	from := len(dst)
	rest := v
	scheme := strings.IndexByte(v, ':')
	if scheme > 0 && isScheme(v[:scheme]) {
		n := scheme + 1
		if strings.HasPrefix(v[n:], "//") {
			n += 2
		}
		dst = append(dst, v[:n]...)
		rest = v[n:]
		expectHost = true
	}

	slash := strings.LastIndexByte(rest, '/')
	if slash > 0 && isDigits(rest[slash+1:]) && strings.IndexByte(rest[:slash], '/') < 0 { // 10.88.40.2/24
		if addr, err := netip.ParseAddr(rest[:slash]); err == nil {
			if alias := r.aliasForIP(addr, rest[:slash], false); alias != "" {
				return append(append(dst, alias...), rest[slash:]...), true
			}
		}
	}

	host, tail := rest, ""
	if strings.HasPrefix(rest, "[") {
		end := strings.IndexByte(rest, ']')
		if end < 0 {
			return dst[:from], false
		}
		host, tail = rest[1:end], rest[end:]
		dst = append(dst, '[')
	} else if end := strings.IndexAny(rest, ":/"); end >= 0 && strings.Count(rest, ":") < 2 {
		host, tail = rest[:end], rest[end:]
	}

	urlPath := strings.TrimPrefix(tail, "]")
	port, isPort := strings.CutPrefix(urlPath, ":")
	if isPort {
		after := port
		port, _, _ = strings.Cut(after, "/")
		urlPath = after[len(port):]
	}
	if isPort && !isPortNumber(port) {
		return dst[:from], false
	}
	hasPath := urlPath != "" && urlPath != "/"
	if hasPath && !apiPathPattern.get().MatchString(urlPath) {
		return dst[:from], false
	}

	host, ok := r.redactAddressHost(host, expectHost || isPort)
	if !ok {
		return dst[:from], false
	}
	dst = append(dst, host...)
	dst = append(dst, tail[:len(tail)-len(urlPath)]...)
	return r.appendURLPath(dst, urlPath), true
}

func isPortNumber(s string) bool { return len(s) <= len("65535") && isDigits(s) }

// redactAddressHost redacts the host part of an address, and reports whether it is an IP address or a hostname. If
// expectHost is set, a single word also counts as a hostname.
func (r *Redactor) redactAddressHost(host string, expectHost bool) (string, bool) {
	if ip, ok := parseIP(host); ok {
		if alias := r.aliasForIP(ip, host, false); alias != "" {
			return alias, true
		}
		return host, true
	}
	if looksLikeHost(host) && (expectHost || isDomain(host)) {
		return r.redactHost(host), true
	}
	return host, strings.Contains(host, "%") && r.isAlias(host)
}

// appendPath appends a redacted path. File extensions, and names that every installation has, are kept.
func (r *Redactor) appendPath(dst []byte, v string) []byte {
	if path, query, ok := strings.Cut(v, "?"); ok && strings.HasPrefix(path, "/") {
		return r.appendURLPath(append(r.appendPath(dst, path), '?'), query)
	}
	if r.mode >= Strict && apiPathPattern.get().MatchString(v) {
		return r.appendURLPath(dst, v)
	}
	if r.mode >= Strict && strings.LastIndexAny(v, `/\`) > 0 && strings.Contains(v, " ") {
		return r.appendWholeDirectory(dst, v)
	}
	if r.mode >= Strict && strings.ContainsAny(v, `/\`) {
		if out := r.redactPodsIDsAndPaths(v); out != v {
			if strings.LastIndexAny(v, `/\`) > 0 && pathPattern.get().FindString(v) != v {
				return r.appendWholeDirectory(dst, v) // the pattern left a part
			}
			return append(dst, r.redactAddresses(out, false)...)
		}
	}

	for i := 0; i < len(v); {
		end := i
		for end < len(v) && v[end] != '/' && v[end] != '\\' {
			end++
		}
		part, extension := v[i:end], ""
		if hasFileExtension(part) {
			dot := strings.LastIndexByte(part, '.')
			part, extension = part[:dot], part[dot:]
		}

		isHome := hasAnySuffix(v[:i], "home/", "Users/")
		switch {
		case hasAnySuffix(v[:i], `Users\`, `Users\\`): // even if it is a common word, such as max
			dst = append(dst, r.replaceValue(User, part)...)
		case part == "", r.isAllowed(part), r.isAlias(part), isScalar(part), r.isIDInPath(v[:i], part),
			!isHome && r.isKeptTerm(part):
			dst = append(dst, part...)
		case r.isCommonText(part) && !isJumble(part):
			dst = append(dst, r.searchCommonText(part)...)
		default:
			c := Name
			if isHome {
				c = User
			}
			dst = append(dst, r.replaceValue(c, part)...)
		}

		dst = append(dst, extension...)
		if end < len(v) {
			dst = append(dst, v[end])
			end++
		}
		i = end
	}
	return dst
}

// isWindowsPath reports whether v starts with a drive letter and a separator.
func isWindowsPath(v string) bool {
	if len(v) <= len(`C:\`) || !isLetter(v[0]) {
		return false
	}
	return v[1:3] == `:\` || v[1:3] == ":/"
}

// appendGoValue appends a redacted struct, map or slice in the format of fmt's %v or %+v:
//
//	{Suffrage:Voter ID:ctrl1 Address:tls:10.0.0.1:6262}    map[a:b c:d]    [a b]    &{v1 x}
//
// A field's value may contain spaces, so it extends to the next field name.
func (r *Redactor) appendGoValue(dst []byte, c Class, v string, depth int) []byte {
	if depth > maxDepth {
		return append(dst, r.replaceValue(Name, v)...)
	}

	for i := 0; i < len(v); {
		if strings.HasPrefix(v[i:], "map[") {
			dst = append(dst, "map["...)
			i += len("map[")
			continue
		}
		switch v[i] {
		case '{', '}', '[', ']', '(', ')', '&', ' ', ',', '\n', '*':
			dst = append(dst, v[i])
			i++
			continue
		}

		key, from := goFieldAt(v, i)
		if key != "" {
			dst = append(dst, v[i:from]...)
		}
		to := goValueEnd(v, from, key != "")

		if inner := v[from:to]; inner != "" && strings.IndexByte("{[&", inner[0]) >= 0 {
			dst = r.appendGoValue(dst, c, inner, depth+1)
		} else if key != "" {
			dst = r.appendField(dst, r.lookupField(key), inner, depth+1)
		} else if v[0] == '[' && isBareMAC(inner) {
			dst = r.appendPrivate(dst, Device, inner, depth+1)
		} else {
			dst = r.appendPrivate(dst, c, inner, depth+1)
		}
		i = to
	}
	return dst
}

// goFieldAt returns the name of the struct field or map key that starts at v[i], and the offset of its value. If there
// is none, it returns "" and i.
func goFieldAt(v string, i int) (string, int) {
	end := i
	for end < len(v) && (isWordByte(v[end]) || v[end] == '-') {
		end++
	}
	name := v[i:end]
	if name == "" || byteAt(v, end) != ':' {
		return "", i
	}

	// These colons belong to a value: 19:32:09, tls:ctrl1, fd00::1.
	if isDigit(name[0]) || isScheme(name) || strings.HasPrefix(v[end:], "::") {
		return "", i
	}
	return name, end + 1
}

// goValueEnd returns the end of the fmt-printed value that starts at v[i]. A named value ends at the next field or the
// enclosing bracket; an unnamed one also ends at a space or comma.
func goValueEnd(v string, i int, named bool) int {
	open := 0
	for j := i; j < len(v); j++ {
		switch v[j] {
		case '{', '[', '(':
			open++
		case '}', ']', ')':
			open--
			if open < 0 {
				return j
			}
			if open == 0 && strings.IndexByte("{[&", v[i]) >= 0 {
				return j + 1
			}
		case ' ', ',':
			if open > 0 {
				continue
			}
			if !named {
				return j
			}
			if key, _ := goFieldAt(v, j+1); key != "" {
				return j
			}
		}
	}
	return len(v)
}
