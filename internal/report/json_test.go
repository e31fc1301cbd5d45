package report

import (
	"bytes"
	"encoding/json"
	"strings"
	"testing"

	"zlog/internal/base/textutil"
)

func TestJSON_EscapesHiddenCharacters(t *testing.T) {
	const text = "a\x1b[2J\x7f\u009b31m\u202eb\u200b\U000e0041ü日😀<&>\"\\"
	for _, indent := range []string{"", "  "} {
		var b bytes.Buffer
		if err := EncodeJSON(&b, map[string]any{text: []string{text, "plain"}}, indent); err != nil {
			t.Fatal(err)
		}
		got := b.String()
		if strings.ContainsFunc(strings.ReplaceAll(got, "\n", ""), textutil.IsHidden) {
			t.Errorf("contains a hidden character: %q", got)
		}
		if !strings.Contains(got, "ü日😀<&>") {
			t.Errorf("harmless characters were changed: %s", got)
		}
		var back map[string][]string
		if err := json.Unmarshal(b.Bytes(), &back); err != nil || back[text][0] != text {
			t.Errorf("decodes to %q (%v)", back, err)
		}
	}
	var b bytes.Buffer
	if err := JSON(&b, loadResult(t, "hostile")); err != nil || strings.ContainsFunc(strings.ReplaceAll(b.String(), "\n", ""), textutil.IsHidden) {
		t.Errorf("the report contains a hidden character (%v)", err)
	}
}
