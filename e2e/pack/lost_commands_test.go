package pack

import (
	"strings"
	"testing"

	"zlog/e2e/zlogtest"
)

// A step that loses its command in a container must not go on speaking of it.
func TestContainerPlan_MentionsNoLostCommand(t *testing.T) {
	t.Parallel()
	const mention = `(?i)\b(?:this command|these commands)\b|\bThe command\b.* (?:shows|prints|deletes|checks)`
	for _, list := range packStepLists(zlogtest.Rules(t)) {
		for _, written := range list.steps {
			if written.Command == "" || !zlogtest.Matches(mention, written.Do+" "+written.Warning) {
				continue
			}
			for _, typ := range []string{"docker", "kubernetes"} {
				for _, st := range containerPlan(t, typ, append(list.steps[:0:0], written)) {
					saysSo := strings.Contains(st.Do, "zlog has no command")
					if st.Command == "" && !saysSo && zlogtest.Matches(mention, st.Do+" "+st.Danger) {
						t.Errorf("%s, %s: %s %s", list.id, typ, st.Do, st.Danger)
					}
				}
			}
		}
	}
}

func TestFullDisk_IsMeasuredInsideTheContainer(t *testing.T) {
	t.Parallel()
	for file, want := range map[string]string{
		"/persistent/ctrl.db":               `kubectl [^|]* -- df -h /persistent.* -- du [^|]*/persistent \|`,
		"/ziti-controller/bbolt.db":         `df -i /ziti-controller docker compose run [^|]* du [^|]*/ziti-controller \|`,
		"/var/lib/ziti-controller/bbolt.db": `sudo du [^|]*/var/lib/ziti-controller \|.*oldest log entries.*--vacuum`,
	} {
		log := repeated("error", "tunnel failed", "error", "write "+file+": no space left on device", "service", "pay",
			"file", "github.com/openziti/ziti/tunnel/tunnel.go:51")
		_, answer, _ := zlogtest.Run(t, log)
		zlogtest.CheckText(t, strings.ReplaceAll(answer, "\\\n", ""), want, `This command`)
	}
}
