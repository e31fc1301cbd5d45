package fill

import (
	"regexp"
	"strings"
	"unicode"
	"unicode/utf8"

	"zlog/internal/base/textutil"
)

// A valueForm is what a value must look like to be put into a command. It applies to the placeholders that have one of
// its names, or that follow one of its texts.
type valueForm struct {
	names, after, form func() *regexp.Regexp
}

const hostPattern = `[\p{L}\p{N}_:][\p{L}\p{N}_.:%-]*` // a hostname or an IP address

// valueForms lists the forms. A value must have every one that applies.
var valueForms = []valueForm{
	{ // {dial.host} is not among these, because it is the name of an identity
		names: textutil.LazyRegexp(`^\.?host$|(?:-h|[a-z]H|(?:address|server|member)\.h)ost$`),
		after: textutil.LazyRegexp(`(?:^|[\s;|&])(?:@resolve|@test-port|@inspect-[a-z-]+|getent a?hosts|dig|nc|` +
			`ping|nslookup|resolvectl query|Resolve-DnsName|Test-NetConnection) [^;|&]*$|@verify-server $`),
		form: textutil.LazyRegexp(`^` + hostPattern + `$`),
	},
	{
		names: textutil.LazyRegexp(`(?:^p|[.-]p|[a-z]P)ort$`),
		form:  textutil.LazyRegexp(`^\d{1,5}$`),
	},
	{ // tls:host:6262, host:6262 or [::1]:6262
		names: textutil.LazyRegexp(`(?:^a|[.-]a|[a-z]A)ddress$`),
		after: textutil.LazyRegexp(`://$`),
		form:  textutil.LazyRegexp(`^(?:[a-z]+://)?[\p{L}\p{N}_:\[][\p{L}\p{N}_.:%\[\]-]*$`),
	},
	{
		names: textutil.LazyRegexp(`(?i)(?:url|jwksEndpoint)$`),
		after: textutil.LazyRegexp(`(?:^|[\s;|&@])curl(?: -[ikLsSIv]+| -m \d+)* $`),
		form:  textutil.LazyRegexp(`^https?://[\p{L}\p{N}_.:%/?&=~+@,\[\]-]+$`),
	},
	{ // systemctl and kubectl would take a wildcard or a slash for other targets
		names: textutil.LazyRegexp(`(?:^|[.-])(?:unit|container|compose|pod|deployment|namespace)$|^claim$`),
		form:  textutil.LazyRegexp(`^\w[\w.@:-]*$`),
	},
	{ // a log never chooses the program
		after: textutil.LazyRegexp(`(?:^|[;|&\n]|\$\(|\bsudo) *$`),
		form:  textutil.LazyRegexp(`^$`),
	},
}

// hasExpectedForm reports whether v can stand for a placeholder with the given comma-separated names. before is the
// command up to the placeholder.
func hasExpectedForm(v, names, before string) bool {
	for _, f := range valueForms {
		if f.form().MatchString(v) {
			continue
		}

		if f.after != nil && f.after().MatchString(WithoutPlaceholders(before)) {
			return false
		}
		for name := range strings.SplitSeq(names, ",") {
			if f.names != nil && f.names().MatchString(name) {
				return false
			}
		}
	}
	return true
}

// SafeWord matches a value that needs no quoting. safeQuoted matches one that is inert inside quotes, both to a shell
// and to a ziti filter. innerShell matches a command that evaluates its arguments again.
var (
	SafeWord   = textutil.LazyRegexp(`^[A-Za-z0-9_./:][A-Za-z0-9_./:@%+=-]*$`)
	safeQuoted = textutil.LazyRegexp(`^[\p{L}\p{N} _./:%+,=-][\p{L}\p{N} _./:@%+,=-]*$`)
	innerShell = textutil.LazyRegexp("sh -c|eval|\\$\\(|`")
)

// safeInQuotes reports whether v can be inserted into a quoted part of command, which a filter or an inner shell may
// interpret.
func safeInQuotes(v, command string) bool {
	return safeQuoted().MatchString(v) && !(strings.Contains(v, " ") && innerShell().MatchString(command))
}

// PowerShell takes typographic quotes for plain ones.
const (
	singleQuotes = `'‘’‚‛`
	doubleQuotes = `"“”„`
)

// ShellQuote returns v as one word that a POSIX shell and PowerShell both take literally, or "" if there is none. The
// logs do not always show which shell will run a command, and the two share no way to escape a character.
func ShellQuote(v string) string {
	switch {
	case SafeWord().MatchString(v):
		return v
	// Windows PowerShell does not escape a double quote or a final backslash for the program that it starts. A dollar
	// sign could be mistaken for one of the variables that are filled in later.
	case v == "" || !isPrintable(v) || strings.ContainsAny(v, doubleQuotes+"$`") || strings.HasSuffix(v, `\`):
		return ""
	case !strings.ContainsAny(v, singleQuotes):
		return "'" + v + "'"
	case !strings.ContainsAny(v, `\!`):
		return `"` + v + `"`
	}
	return ""
}

// isPrintable reports whether v is valid UTF-8 without control or invisible characters.
func isPrintable(v string) bool {
	return utf8.ValidString(v) && strings.IndexFunc(v, func(r rune) bool { return !unicode.IsPrint(r) }) < 0
}
