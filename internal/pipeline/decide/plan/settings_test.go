package plan

import "testing"

func TestFillSettings(t *testing.T) {
	const command = `cp "${CERT:?the identity.cert path}" "$CERT.old" && ls "${CERT_DIR:?a directory}"`
	for path, want := range map[string]string{
		"/etc/ziti/c.pem": `cp "/etc/ziti/c.pem" "/etc/ziti/c.pem.old" && ls "${CERT_DIR:?a directory}"`,
		"pki/c.pem":       command,
		"/etc/$(reboot)":  command,
		"":                command,
	} {
		if got := fillSettings(command, map[string]string{"identity.cert": path}); got != want {
			t.Errorf("%q: got %s", path, got)
		}
	}
}
