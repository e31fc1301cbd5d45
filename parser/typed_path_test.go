package parser

import "testing"

func TestMayNameSameFile(t *testing.T) {
	tests := map[string]struct {
		a, b string
		want bool
	}{
		"a relative path":        {"./a.yml", "/etc/a.yml", true},
		"a home directory":       {"~/a.yml", "/home/ops/a.yml", true},
		"two spellings of home":  {"~/a.yml", "${HOME}/a.yml", true},
		"a variable spelled out": {"${ER1}/a.yml", "/srv/er1/a.yml", true},
		"systemd's link":         {"/var/lib/z/a.yml", "/var/lib/private/z/a.yml", true},
		"a subdirectory":         {"a.yml", "er2/a.yml", false},
		"no home directory":      {"~/a.yml", "/etc/er2/a.yml", false},
		"two variables":          {"$ER1/a.yml", "$ER2/a.yml", false},
		"two drives":             {`C:\z\a.yml`, `D:\z\a.yml`, false},
		"two absolute paths":     {"/z/a.yml", "/srv/z/a.yml", false},
	}
	for name, tt := range tests {
		if mayNameSameFile(tt.a, tt.b) != tt.want || mayNameSameFile(tt.b, tt.a) != tt.want {
			t.Errorf("%s: want %v for %s and %s, in either order", name, tt.want, tt.a, tt.b)
		}
	}
}
