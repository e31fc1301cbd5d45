package e2e

import (
	"bytes"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"zlog/cmd"
	"zlog/e2e/zlogtest"
)

// The test covers the sources of credentials and their precedence, and checks that no credential is printed. The server
// returns no logs and only records the Authorization header.
func TestStore_Credentials(t *testing.T) {
	dir := t.TempDir()
	write := func(name, text string, mode os.FileMode) string {
		file := filepath.Join(dir, name)
		if err := os.WriteFile(file, []byte(text), mode); err != nil {
			t.Fatal(err)
		}
		return file
	}
	netrc := write("netrc", "machine 127.0.0.1 login zlog password n3trc\n", 0o600)
	open := write("open", "machine 127.0.0.1 token s3cret\n", 0o644)
	other := write("other", "machine logs.example token s3cret\n", 0o600)
	two := write("two", "s3cret\ns3cret\n", 0o600)
	for name, c := range map[string]struct {
		args []string
		env  map[string]string
		want string // the Authorization header, or else part of the error
	}{
		"nothing":                       {},
		"a command's token":             {args: []string{"--store-command", "printf s3cret"}, want: "Bearer s3cret"},
		"a command's name and password": {args: []string{"--store-command", "echo zlog:s3cret"}, want: "Basic emxvZzpzM2NyZXQ="},
		"a command overrides a file":    {args: []string{"--store-command", "printf s3cret", "--store-netrc", netrc}, want: "Bearer s3cret"},
		"a file overrides the environment": {args: []string{"--store-netrc", netrc}, env: map[string]string{"ZLOG_STORE_TOKEN": "s3cret"},
			want: "Basic emxvZzpuM3RyYw=="},
		"the environment's token":         {env: map[string]string{"ZLOG_STORE_TOKEN": "s3cret", "ZLOG_STORE_USER": "zlog"}, want: "Bearer s3cret"},
		"the environment's password":      {env: map[string]string{"ZLOG_STORE_USER": "zlog", "ZLOG_STORE_PASSWORD": "s3cret"}, want: "Basic emxvZzpzM2NyZXQ="},
		"no shell":                        {args: []string{"--store-command", "printf $HOME;id"}, want: "Bearer $HOME;id"},
		"a command that fails":            {args: []string{"--store-command", "false"}, want: "--store-command: false: exit status 1"},
		"a missing command":               {args: []string{"--store-command", "no-such-command-here"}, want: "no-such-command-here"},
		"a command without output":        {args: []string{"--store-command", "true"}, want: "expected one line with a token"},
		"a command that prints two lines": {args: []string{"--store-command", "cat " + two}, want: "expected one line with a token"},
		"a file that others can read":     {args: []string{"--store-netrc", open}, want: "restrict it with chmod 600"},
		"a file without the machine":      {args: []string{"--store-netrc", other}, want: "no entry for machine 127.0.0.1"},
	} {
		t.Run(name, func(t *testing.T) {
			for _, v := range []string{"ZLOG_STORE_TOKEN", "ZLOG_STORE_USER", "ZLOG_STORE_PASSWORD"} {
				t.Setenv(v, c.env[v])
			}
			shown, asked := "", 0
			srv := httptest.NewServer(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
				asked++
				shown = r.Header.Get("Authorization")
			}))
			defer srv.Close()
			var out, output bytes.Buffer
			code := cmd.Main(append([]string{"diagnose", "--from", "victorialogs+" + srv.URL}, c.args...), strings.NewReader(""), &out, &output, zlogtest.Pack)
			text := out.String() + output.String()
			if code != 2 || strings.Contains(text, "s3cret") || strings.Contains(text, "n3trc") {
				t.Errorf("exit status %d, stderr: %s", code, text)
			}
			switch header := strings.HasPrefix(c.want, "Bearer ") || strings.HasPrefix(c.want, "Basic "); {
			case header && shown != c.want:
				t.Errorf("header %q, want %q; output: %s", shown, c.want, text)
			case !header && c.want != "" && (asked > 0 || !strings.Contains(text, c.want)):
				t.Errorf("%d requests, output: %s; want %q", asked, text, c.want)
			case c.want == "" && (shown != "" || !strings.Contains(text, "has no logs with the label")):
				t.Errorf("header %q, output: %s", shown, text)
			}
		})
	}
}
