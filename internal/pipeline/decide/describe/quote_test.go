package describe

import "testing"

func TestTrimAdvice_EndsTruncatedErrorAtFirstLine(t *testing.T) {
	const first = "lookup a.example: no such host"
	for _, x := range []struct{ text, record, want string }{
		{first + " To fix this, edit …", "ERROR " + first + "\nTo fix this, edit the file", first},
		{first + " or address", "ERROR " + first + "\nor address", first + " or address"},
		{first + " and so …", "ERROR " + first + " and so on", first + " and so …"},
	} {
		if got := trimAdvice(x.text, x.record); got != x.want {
			t.Errorf("trimAdvice(%q) = %q, want %q", x.text, got, x.want)
		}
	}
}

func TestDecisivePart_KeepsNamedErrorAndDates(t *testing.T) {
	const both = "x509: certificate has expired or is not yet valid"
	for text, want := range map[string]string{
		both + ": current time B is after A":  "x509: certificate has expired … current time B is after A",
		both + ": current time A is before B": "x509: certificate … is not yet valid: current time A is before B",
		both:                                  both,
	} {
		if got := decisivePart(text); got != want {
			t.Errorf("decisivePart(%q) = %q, want %q", text, got, want)
		}
	}
}
