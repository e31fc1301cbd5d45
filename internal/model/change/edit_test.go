package change

import (
	"strings"
	"testing"
)

func TestParseEdit(t *testing.T) {
	involved := map[string]bool{"": true, "anna": true, "sv1": true, "db": true, "db:5432": true}
	for _, c := range []struct {
		name, before, after, fields string
		concerns, isBookkeeping     bool
	}{
		{"a renamed identity", `{"name":"anna"}`, `{"name":"ben"}`, "name", true, false},
		{"a new SDK", `{"name":"anna","sdkInfo":{"v":1}}`, `{"name":"anna","sdkInfo":{"v":2}}`, "", true, true},
		{"a deleted policy", `{"serviceRoles":["@sv1"]}`, `null`, "", true, false},
		{"all services", `{"serviceRoles":["#all"]}`, `{}`, "serviceRoles", true, false},
		{"all users of another service", `null`, `{"identityRoles":["#all"],"serviceRoles":["@sv2"]}`, "", false, false},
		{"a former port", `{"data":{"address":"db","port":5432}}`, `{"data":{"address":"db","port":1}}`, "port", true, false},
		{"another port of the host", `null`, `{"data":{"address":"db","port":22}}`, "", false, false},
		{"a custom type", `{"data":{"acme":1}}`, `{"data":{"acme":2}}`, "data", false, false},
		{"host.v2", `null`, `{"data":{"terminators":[{"address":"db"}]}}`, "", true, false},
		{"a cut line", `{"name":"an`, ``, "", false, false},
	} {
		e := ParseEdit("", `ziti[7]: {"initialState":`+c.before+`,"finalState":`+c.after+`}`)
		if strings.Join(e.Fields, " ") != c.fields || e.Concerns(involved) != c.concerns || e.IsBookkeeping != c.isBookkeeping {
			t.Errorf("%s: %+v", c.name, e)
		}
	}
}
