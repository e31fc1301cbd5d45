package acceptance

import (
	"bytes"
	"compress/gzip"
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"zlog/internal/base/testscope"
	"zlog/internal/data/diagnosis"
	"zlog/internal/input/evidence"
	"zlog/internal/report/summary"
)

func TestSkipped_FileIsNamedWithTheRemedy(t *testing.T) {
	east, down := controller("east"), members("east leader", "west", "north down")
	offline, page := entityList(1, edgeRouter("pier", false)), entityList(11, terminator("payroll", "pier"))
	var rows []string
	for i := range 10 {
		rows = append(rows, terminator(fmt.Sprint("service", i), "pier"))
	}
	moved := strings.ReplaceAll(east["east.yml"], "east.quarry.example", "elsewhere")
	for _, test := range []struct {
		want    evidence.Reason
		healthy bool
		file    string
		input   files
	}{
		{evidence.NotRecognized, false, "list.txt", files{"list.txt": "ID,ADDRESS,VOTER\neast,tls:east:6262,true\n"}},
		{evidence.NotRecognized, false, "list.json", files{"list.json": "{\n  \"rows\": 1\n}\n"}},
		{evidence.UnknownForm, false, "play.yml", files{"play.yml": "- copy:\n    content: |\n" + eachLine("      ", east["east.yml"])}},
		{evidence.InsideLog, false, "tty.txt", files{"tty.txt": "$ list\n" + down + "$ tail\n" + strings.Repeat(dated["other.log"], 9)}},
		{evidence.ListOriginUnknown, false, "members.txt", files{"members.txt": down}},
		{evidence.ListIncomplete, false, "t.json", files{"r.json": offline, "t.json": page}},
		{evidence.ListIncomplete, false, "t.json", files{"r.json": offline, "t.json": "[" + strings.Join(rows, ",\n") + "]"}},
		{evidence.ListIncomplete, false, "r.json", files{
			"r.json": entityList(11, edgeRouter("quay", true)), "t.json": entityList(1, terminator("payroll", "pier"))}},
		{evidence.ListFromFollower, true, "west.txt", files{"west.txt": down}},
		{evidence.RoutersMissing, true, "t.json", files{"t.json": page}},
		{evidence.TerminatorsMissing, true, "r.json", files{"r.json": offline}},
		{evidence.CertificatesMissing, true, "east.yml", east.with(files{"east-server.pem": ""})},
		{evidence.AddressIsVariable, true, "east.yml", east.edit("east.yml", "east.quarry.example", "$HOST")},
		{evidence.UnusedCertificate, true, "user.cert", east.with(files{"user.cert": issue(otherRoot, "jdoe", "", expired).pem()})},
		{evidence.ConfigCopy, true, "east.yml.old", east.with(files{"east.yml.old": moved})},
		{evidence.ConfigCopy, true, "east.yml~", east.with(files{"east.yml~": moved + "x: [\n"})},
		{evidence.ConfigCopy, true, "east.yml.20260504120000.old", east.with(files{"east.yml.20260504120000.old": moved})},
		{evidence.ConfigCopy, true, "east.bak.yml", east.with(files{"east.bak.yml": moved})},
		{evidence.ConfigCopy, true, "east-draft.yml", east.with(files{"east-draft.yml": moved})},
	} {
		t.Run(string(test.want)+"/"+test.file, func(t *testing.T) {
			outcome := analyze(t, test.input.with(dated).write(t))
			result := outcome.Result
			if (result.Verdict == diagnosis.Healthy) != test.healthy || len(result.Diagnoses) > 0 || outcome.ReadFailed ||
				outcome.Result.Reason.Inconclusive() == test.healthy {
				t.Errorf("verdict = %s, undecided = %t, diagnoses = %+v", result.Verdict, outcome.Result.Reason.Inconclusive(), result.Diagnoses)
			}
			for _, s := range result.Sources {
				if isFile := filepath.Base(s.Name) == test.file; isFile != (len(s.Skipped) > 0) ||
					isFile && !slices.Equal(s.Skipped, []evidence.Reason{test.want}) {
					t.Errorf("%s: skipped = %v", s.Name, s.Skipped)
				}
			}
			recipe := outcome.Rules.Recipe(string(test.want))
			named := map[evidence.Reason]string{evidence.ListOriginUnknown: " (north)", evidence.TerminatorsMissing: " (pier)"}
			want := test.file + ": " + recipe.Title + named[test.want] + ". " + recipe.Steps.Get()[0].Do
			if got := summary.ForResult(result).Limitations; !slices.Contains(got, want) {
				t.Errorf("notes = %q, want %q", got, want)
			}
		})
	}
}

func TestSkipped_NothingIsNotedIfItCouldNotMatter(t *testing.T) {
	var snapshot bytes.Buffer
	z := gzip.NewWriter(&snapshot)
	z.Write(bytes.Repeat([]byte("\x00\x00\xed\xda\x0c\xed"), 4000))
	z.Close()
	for name, input := range map[string]files{
		"a controller's directory": controller("east").with(files{
			"raft/raft.db": "\x00\x00\xed\xda", "raft/snapshots/2-8192-1790000000000/state.bin": snapshot.String(),
			"raft/snapshots/2-8192-1790000000000/meta.json": `{"Version":1,"ID":"2-8192-1790000000000"}`,
			"pki/root/index.txt":                            "V\t360504120000Z\t\t01\troot.cert\t/CN=root\n", "pki/root/serial": "01\n",
			"pki/root/crlnumber": "01\n", "pki/root/keys/root.key": root.keyPEM(), "README": "Ask ops.\n",
			"user.cert": issue(root, "jdoe", "").pem(), "endpoints.yml": "endpoints:\n  - tls:east:6262\n",
			"compose.yml": "services:\n  ctrl:\n    image: ziti\n", "rotated.log": "\n",
			"service.yml": "apiVersion: v1\nkind: ConfigMap\ndata:\n  a: b\n",
		}),
		"the leader's list beside another": {
			"a.txt": members("east leader", "west", "north down"), "b.txt": members("east leader", "west", "north")},
		"first page, but all routers online": {
			"r.json": entityList(1, edgeRouter("pier", true)), "t.json": entityList(11, terminator("payroll", "pier"))},
		"no terminators": {"r.json": entityList(1, edgeRouter("pier", false)), "t.json": entityList(0)},
	} {
		result := analyze(t, input.with(dated).write(t)).Result
		if notes := summary.ForResult(result).Limitations; result.Verdict != diagnosis.Healthy || len(notes) > 0 {
			t.Errorf("%s: verdict = %s, notes = %q", name, result.Verdict, notes)
		}
	}
}

func TestChecks_FilesThatLookUnusedButAreNot(t *testing.T) {
	for name, input := range map[string]files{
		"another controller's certificate": controller("east").with(server("west", expired)),
		"renamed server certificate": router().with(files{
			"gate.server.cert": "", "copy.pem": issue(root, "gate", "", sans("gate.quarry.example"), expired).pem()}),
		"backup without its original": controller("east").with(server("east", expired),
			files{"east.yml": "", "east.yml.old": controllerConfig("east")["east.yml"]}),
	} {
		if got := failedIDs(analyze(t, input.with(dated).write(t)).Result); !slices.Equal(got, []string{string(evidence.Expired)}) {
			t.Errorf("%s: got %v", name, got)
		}
	}
}

func TestInput_TooManyFilesIsOneError(t *testing.T) {
	testscope.SkipUnlessExhaustive(t)
	input := files{}
	for i := range 2010 {
		input[fmt.Sprint(i, ".txt")] = members()
	}
	sources := analyze(t, input.write(t)).Result.Sources
	if failed := slices.DeleteFunc(sources, func(s diagnosis.Source) bool { return s.Error == "" }); len(failed) != 1 {
		t.Errorf("%d errors, want 1", len(failed))
	}
}

// Allocations stand in for time, because they do not depend on the load of the host.
func TestCheck_WorkIsLinearInTheNumberOfFiles(t *testing.T) {
	testscope.SkipUnlessExhaustive(t)
	for name, node := range map[string]func(id string) files{
		"controllers": func(id string) files { return controller(id) },
		"directories": func(id string) files {
			return files{id + "/config.yml": strings.ReplaceAll(controllerConfig("east")["east.yml"], "east.q", id+".q"),
				id + "/pki/east-server.pem": server(id)[id+"-server.pem"]}
		},
		"member lists": func(id string) files {
			return controllerConfig(id).with(files{id + ".txt": members(id+" leader", "hub", id+"b down")})
		},
		"certificates": func(id string) files { return controller(id).with(files{id + ".yml": ""}) },
	} {
		allocations := func(nodes int) float64 {
			input := files{}
			for i := range nodes {
				input = input.with(node(fmt.Sprint("c", i)))
			}
			return testing.AllocsPerRun(1, func() {
				var set evidence.Set
				for name, text := range input {
					if err := set.Add(name, evidence.Detect(name, []byte(text)), []byte(text)); err != nil {
						t.Fatal(err)
					}
				}
				set.Check(evidence.Logs{End: logTime}, nil)
			})
		}
		if small, large := allocations(50), allocations(200); large > 5*small {
			t.Errorf("%s: four times the files take %.1f times the allocations", name, large/small)
		}
	}
}
