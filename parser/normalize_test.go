package parser

import "testing"

// Web pages and chats drop the escape character of a color code and keep the rest.
func TestNormalize_StripsBareColorCodes(t *testing.T) {
	events, _ := readText(t, "[34m[ 171.042][39m [31m  ERROR[39m [36mrouter.run[39m: link [l/7] failed [2m\n", Options{})
	if len(events) != 1 || events[0].Msg != "link [l/7] failed" || events[0].Func != "router.run" {
		t.Errorf("read as %+v", events)
	}
}
