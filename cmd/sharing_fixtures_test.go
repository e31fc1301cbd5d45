package cmd

import (
	"crypto/ed25519"
	"crypto/x509"
	"crypto/x509/pkix"
	"encoding/pem"
	"fmt"
	"math/big"
	"os"
	"path/filepath"
	"testing"
	"time"
)

// sharingFixture is a set of files other than logs, with the finding that they give and the private names in them.
type sharingFixture struct {
	files   map[string]string
	finding string
	private []string // at level standard
	strict  []string // at level strict only
}

func (f sharingFixture) write(t *testing.T) string {
	t.Helper()
	dir := t.TempDir()
	for name, content := range f.files {
		must(t, os.MkdirAll(filepath.Dir(filepath.Join(dir, name)), 0o700))
		must(t, os.WriteFile(filepath.Join(dir, name), []byte(content), 0o600))
	}
	return dir
}

func selfSignedPEM(t *testing.T, name string, expires time.Time, hosts ...string) string {
	t.Helper()
	key := ed25519.NewKeyFromSeed(make([]byte, ed25519.SeedSize))
	template := &x509.Certificate{
		SerialNumber: big.NewInt(1), Subject: pkix.Name{CommonName: name}, DNSNames: hosts,
		NotBefore: time.Date(2001, 1, 1, 0, 0, 0, 0, time.UTC), NotAfter: expires,
	}
	der, err := x509.CreateCertificate(nil, template, template, key.Public(), key)
	must(t, err)
	return string(pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: der}))
}

const (
	sharedRouterList = `{
    "data": [
        {
            "id": "Tq7mK2xPa9",
            "name": "wombat-lyon-2",
            "isOnline": false
        },
        {
            "id": "Hb4nR8vLc1",
            "name": "numbat",
            "isOnline": true
        }
    ]
}
`
	sharedTerminatorList = `{
    "data": [
        {
            "id": "5fKx9QmB2wTz7LcV3nHp8d",
            "binding": "edge",
            "serviceId": "2pLw8XcN4vKq6ZtB9mRd3f",
            "service": {
                "name": "ledgerly"
            },
            "routerId": "Tq7mK2xPa9",
            "router": {
                "name": "wombat-lyon-2"
            }
        }
    ]
}
`
	sharedIdentityList = `{
    "data": [
        {
            "id": "Zr5tY1bNq6",
            "name": "odile.marchetti",
            "roleAttributes": ["bandicoots"]
        }
    ]
}
`
	sharedIdentityTable = `$ ziti edge list identities
╭────────────┬───────────┬─────────╮
│ ID         │ NAME      │ TYPE    │
├────────────┼───────────┼─────────┤
│ Zr5tY1bNq6 │ tkowalczyk│ Default │
╰────────────┴───────────┴─────────╯
`
	sharedRouterConfig = `v: 3
identity:
  server_cert: /srv/kowari/server.pem
ctrl:
  endpoint: tls:hub.wallaby.example:6262
listeners:
  - binding: edge
    options:
      advertise: gate.wallaby.example:3022
`
	sharedCollection = `{"schema": "zlog.collection/v1", "time": "2026-03-03T10:00:00Z", "missed": [
  {"target": "far.wallaby.example", "what": "the log", "reason": "connection timed out", "required": true}]}
`
)

func sharedMemberList(leader string, nonVoters ...string) string {
	row := func(id, voter string) string {
		return "│ " + id + " │ tls:" + id + ".wallaby.example:6262 │ " + voter + " │ " + voter + " │ v1.6.8 │ true │\n"
	}
	list := "│ ID │ ADDRESS │ VOTER │ LEADER │ VERSION │ CONNECTED │\n" + row(leader, "true")
	for _, id := range nonVoters {
		list += row(id, "false")
	}
	return list
}

// cliOutputs returns the files of testdata/cli under neutral names, and all of them as one terminal session.
func cliOutputs(t *testing.T) (files map[string]string, session string) {
	t.Helper()
	entries, err := os.ReadDir("../testdata/cli")
	must(t, err)
	files = map[string]string{}
	for i, entry := range entries {
		data, err := os.ReadFile(filepath.Join("../testdata/cli", entry.Name()))
		must(t, err)
		files[fmt.Sprintf("out%d%s", i, filepath.Ext(entry.Name()))] = string(data)
		if entry.Name() != "advisor.txt" && entry.Name() != "edge-routers.txt" { // they would repair the faults
			session += "$\n" + string(data)
		}
	}
	return files, session
}

// rejectedDials returns a tunneler's log in which dials to quokka-wiki fail for 20 minutes.
func rejectedDials(reason string) (log string) {
	for minute := range 20 {
		log += fmt.Sprintf("[2026-03-03T10:%02d:00.000Z]   ERROR ziti-sdk:connect.c:1071 connect_reply_cb() "+
			"conn[0.%[1]d/x/Connecting](quokka-wiki) failed to connect, reason=%s\n", minute, reason)
	}
	return log
}

func sharingFixtures(t *testing.T) map[string]sharingFixture {
	t.Helper()

	past, future := time.Date(2002, 1, 1, 0, 0, 0, 0, time.UTC), time.Date(2999, 1, 1, 0, 0, 0, 0, time.UTC)
	outputs, session := cliOutputs(t)
	planted := []string{"quokka", "numbat", "bilby", "dunnart", "wombat", "potoroo", "quoll", "kowari", "dibbler",
		"dingo", "wallaby",
		"bettong", "antechinus", "planigale", "phascogale", "172.30.9.41", "172.30.9.42", "172.30.12.0"}
	ids := []string{"Zx4Cv8Bn2M", "4kQw7ZpLm2XcVb9Rt5NyHd", "1vB6nM3kL9pQ2wE5rT8yUi", "Hn5Rt8Lp3W", "echidna", "platypus"}
	const line = `{"file":"a/b.go:1","func":"a.b","level":"info","msg":"started","time":"2026-03-03T10:00:00.000Z"}` + "\n"

	return map[string]sharingFixture{
		"CLI output":          {files: outputs, private: planted, strict: ids},
		"CLI output in a log": {files: map[string]string{"tty.log": line + session + line}, private: planted, strict: ids},
		"a cause that the policy advisor confirms": {
			files: map[string]string{
				"client.log": rejectedDials("service sv1 has no terminators"),
				"out.txt":    "OKAY : gw-dibbler (0) -> quokka-wiki (2) Common Routers: (0/0) Dial: N Bind: Y \n",
			},
			finding: "dial-nobody-hosts", private: planted,
		},
		"instance IDs": {
			files: map[string]string{
				"client.log": rejectedDials("service sv1 has no terminators for instanceId bettong"),
				"out.txt": `$ ziti edge list service terminators quokka-wiki -j
{"data": [{"id": "t1", "serviceId": "sv1", "service": {"name": "quokka-wiki"}, "routerId": "r1", "binding": "edge",
  "identity": "antechinus"}]}`,
			},
			finding: "dial-instance-not-hosted", private: planted,
		},
		"lists": {
			files: map[string]string{
				"edge-routers.json": sharedRouterList, "terminators.json": sharedTerminatorList,
				"identities.json": sharedIdentityList, "people.txt": sharedIdentityTable,
			},
			finding: "terminators-on-offline-routers",
			private: []string{"wombat", "numbat", "ledgerly", "marchetti", "bandicoots", "tkowalczyk"},
			strict:  []string{"Tq7mK2xPa9"},
		},
		"missing SAN": {
			files: map[string]string{
				"edge.yml": sharedRouterConfig, "server.pem": selfSignedPEM(t, "Tq7mK2xPa9", future, "dunnart"),
			},
			finding: "advertised-host-not-in-sans",
			private: []string{"wallaby", "dunnart"},
			strict:  []string{"kowari"},
		},
		"expired certificate": {
			files: map[string]string{
				"edge.yml":   sharedRouterConfig,
				"server.pem": selfSignedPEM(t, "Tq7mK2xPa9", past, "gate.wallaby.example"),
			},
			finding: "certificate-file-expired",
			private: []string{"wallaby"},
		},
		"member lists": {
			files: map[string]string{
				"potoroo-members.txt": sharedMemberList("potoroo", "bettong"),
				"bettong-members.txt": sharedMemberList("bettong"),
			},
			finding: "member-lists-show-separate-clusters",
			private: []string{"wallaby"},
			strict:  []string{"potoroo", "bettong"},
		},
		"failed collection": {
			files:   map[string]string{"collection.json": sharedCollection, "potoroo-members.txt": sharedMemberList("potoroo")},
			private: []string{"wallaby"},
			strict:  []string{"potoroo"},
		},
	}
}
