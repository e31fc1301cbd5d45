package redact

import (
	"strings"
	"testing"
)

func TestPrintedSecrets(t *testing.T) {
	const (
		get     = "ops@jump:~$ kubectl -n ziti get secret login "
		decoded = get + "-o jsonpath='{.data.db}' | base64 -d"
		record  = `{"binding":"edge","error":"dial tcp 127.0.0.1:6262: connection refused","level":"error","msg":"failed"}`
	)
	for _, c := range []struct{ name, text, kept string }{
		{"one value", decoded + "; echo\nsame old house\nops@jump:~$ ls\nfirst second", "first second"},
		{"one common word", decoded + "\nhouse\n" + record, "connection refused"},
		{"prompt on the same line", decoded + "\nold house!ops@jump:~$ kubectl get pods\nnothing here", "nothing here"},
		{"zsh", "➜  ~ k get secret/login --template={{.data.db}} | base64 -D\nold-house%", "%"},
		{"no prompt", "kubectl get secret login -o json | jq -r .data.db | base64 -d\nold-house", "jq -r"},
		{"continued command", get + "\\\n>  -o go-template='{{index .data \"db\" | base64decode}}'\nold-house", "index"},
		{"trace", "+ kubectl get secret login -o 'jsonpath={.data.db}'\n+ base64 -d\nold-house\n+ sleep 5\ndone", "done"},
		{"variable", "$ PW=$(kubectl get secret login -o jsonpath={.data.db} | base64 -d)\n$ echo $PW\nold-house", "$PW"},
		{"all values", get + "-o go-template='{{range $k,$v := .data}}{{$k}}: {{$v|base64decode}}{{end}}'\n" +
			"db: old house\n\nlogin: new house\n\nThen it fails", "login: secret-2\n\nThen it fails"},
		{"JSON", get + "-o json | jq '.data | map_values(@base64d)'\n{\n  \"db\": \"old house\"\n}", `"db": "secret-1"`},
		{"plugin", "$ kubectl view-secret login --all\ndb='old-house'\nmode=new-house", "mode=secret-2"},
		{"decoded later", get + "-o jsonpath={.data}\n{\"db\":\"b2xkLWhvdXNl\"}\n$ base64 -d file\nold-house", `{"db":`},
		{"manifest", get + "-o yaml\ndata:\n  db: b2xkLWhvdXNl\nmetadata:\n  annotations:\n    applied: |\n" +
			`      {"kind":"Secret","stringData":{"db":"new-house"}}` + "\n  name: login", "name: login"},
		{"part of a manifest", get + "-o yaml | grep -e db: -e name:\n  db: b2xkLWhvdXNl\n  name: login", "name: login"},
		{"table of another command", decoded + "; kubectl get pods\nold-house\nziti-router-0   0/1   Error   4", "Error"},
		{"setting", get + "-o json | jq '.data | map_values(@base64d)'\n\"mode\": \"edge\",\n" + record, `"binding":"edge"`},
		{"values without keys", get + "-o json | jq -r '.data[] | @base64d'\nadmin\nold-house=yes", "jq -r"},
		{"other programs", "Oct 02 07:00:01 box sh[7]: + kubectl get secret a -o jsonpath={.data.db}\n" +
			"Oct 02 07:00:02 box systemd[1]: Stopping it\nOct 02 07:00:02 box sh[9]: old-house", "Stopping it"},
		{"logged command", "Oct 02 07:00:01 box sh[7]: try kubectl get secret a -o jsonpath={.data.db}\n" +
			"Oct 02 07:00:02 box sh[7]: Stopping it", "Stopping it"},
		{"another program", decoded + "; echo; ziti edge enroll a.jwt\nold house\ndb: new-house\ntoken is expired", "expired"},
		{"instructions", "Read it with:\n  kubectl get secret a -o jsonpath={.data.db}\nThen log in again", "log in again"},
		{"login", decoded + " | docker login --password-stdin\nLogin Succeeded", "Succeeded"},
		{"xargs", decoded + " | xargs -rl ziti edge login -u admin -p\nerror: {\n\"code\": \"NO\"", `"code": "NO"`},
		{"launchers", decoded + " | sudo -u ziti xargs -I {} ./ziti edge login -p {}\nSaving it", "Saving it"},
		{"in a pod", decoded + " | kubectl -n ziti exec -i ziti-0 -- sh -c 'ziti edge login'\nSaving it", "Saving it"},
		{"xargs alone", decoded + " | xargs\nold house", "xargs"},
		{"xargs echo", decoded + " | xargs echo ziti\nziti old house", "xargs"},
		{"xargs that traces", decoded + " | xargs -t zrok status\nzrok status old house", "xargs"},
		{"decoded in a pod", decoded + " | kubectl -n ziti exec -i ziti-0 -- base64 -d\nold house", "exec"},
		{"copied to the terminal", decoded + " | tee /dev/tty | wc -c\nold house", "tee"},
		{"error", decoded + "\nError from server (NotFound): secrets \"login\" not found", "not found"},
		{"certificate", decoded + " | openssl x509 -noout -enddate\nnotAfter=Jan  1 00:00:00 2027 GMT", "2027 GMT"},
		{"keys", get + "-o json | jq -r '.data | keys[]'\nfirst-key", "first-key"},
		{"names", "$ kubectl get secrets -o jsonpath='{.items[*].metadata.name}'\nfirst second", "first second"},
		{"file", decoded + " > out.txt; ls\nfirst.txt", "first.txt"},
		{"argument", "$ ziti edge login --ca <(kubectl get secret ca -o jsonpath={.data.ca})\nSaving it", "Saving it"},
	} {
		for _, mode := range []Mode{Secrets, Standard} {
			got := strings.Join(redactLines(t, mode, strings.Split(c.text, "\n")), "\n")
			if strings.Contains(got, "house") || strings.Contains(got, "b2xk") || !strings.Contains(got, c.kept) {
				t.Errorf("%s at %s: got %q, want %q and no value", c.name, mode, got, c.kept)
			}
		}
	}
}

func TestPrintedSecrets_NamesAreLearned(t *testing.T) {
	got := redactLines(t, Standard, []string{
		"$ kubectl get secret app -o jsonpath={.data.config} | base64 -d", "username: build-agent",
		failedRecord + `"error":"no login for build-agent"}`,
	})
	if strings.Contains(got[2], "build-agent") {
		t.Errorf("got %s", got[2])
	}
}
