package parser

import (
	"fmt"
	"slices"
	"strings"
	"testing"
)

// outcomesOf returns the name and the outcome of each command in a terminal session.
func outcomesOf(t *testing.T, session string) string {
	t.Helper()
	var outcomes []string
	readText(t, session, Options{Commands: func(_ string, commands []Command) {
		for _, c := range commands {
			outcomes = append(outcomes, fmt.Sprintf("%s: failed=%v succeeded=%v", c.Name, c.Failed, c.Succeeded))
		}
	}})
	return strings.Join(outcomes, "\n")
}

const timedOut = "timeout waiting for message reply: context deadline exceeded\n"

func TestSession_FindsCommandBehindPromptAndLauncher(t *testing.T) {
	const command = "ziti agent cluster remove ctrl3"
	prompts := []string{
		"", "$ ", "# ", "    ", "    $ ", "ops@ctrl1:~$ ", "[root@ctrl1 ~]# ", "ops@ctrl1 ~> ", "ops@ctrl1 ~/pki (main) [1]> ",
		"➜  ~ ", "➜  pki git:(main) ✗ ", "/ # ", "~ $ ", "ctrl1:~ # ", "ops@ctrl1:~> ", "bash-5.1$ ", `PS C:\Users\ops> `,
	}
	forms := []string{
		command,
		"sudo -u ziti /opt/openziti/bin/" + command + " 2>&1 | tee out",
		"ssh ops@ctrl1 " + command,
		"ssh -t ctrl1 'cd /tmp && sudo " + command + "'",
		"sudo docker exec -it ziti " + command,
		"kubectl -n ziti exec ctrl-0 -- \\\n>   " + command,
		"ziti agent cluster -i ctrl1 remove 'ctrl3'",
	}
	for _, prompt := range prompts {
		indent := prompt[:indentOf([]byte(prompt))]
		for _, form := range forms {
			session := prompt + form + "\n" + indent + timedOut + prompt + form + "\n" + indent + "success\n"
			want := command + ": failed=true succeeded=false\n" + command + ": failed=false succeeded=true"
			if got := outcomesOf(t, session); got != want {
				t.Errorf("%s\ngot %q", session, got)
			}
		}
	}
}

func TestSession_CommandThatDidNotRun(t *testing.T) {
	for _, session := range []string{
		"$ history | grep ziti agent cluster add\n",
		"$ ssh ctrl1 grep 'ziti agent cluster add' notes\n",
		"$ echo ziti agent cluster add\n",
		"please run ziti agent cluster add\n",
		"Usage:\n  ziti agent cluster add <addr> [flags]\n",
		"$ kubectl exec ctrl-0 -- cat ziti.log\n",
	} {
		if got := outcomesOf(t, session); got != "" {
			t.Errorf("%s\ngot %q", session, got)
		}
	}
}

func TestSession_ChainedCommandsHaveTheirOwnOutput(t *testing.T) {
	got := outcomesOf(t, "$ ziti agent cluster remove \"${ID:?the listed ID}\" &&\n> ziti agent \\\n> c init admin plumtart x\n"+
		"success, removed ctrl3 from cluster\n"+timedOut)

	want := "ziti agent cluster remove: failed=false succeeded=true\nziti agent controller init: failed=true succeeded=false"
	if got != want {
		t.Errorf("got\n%s\nwant\n%s", got, want)
	}
}

func TestSession_LaunchersErrorIsNoOutcome(t *testing.T) {
	got := outcomesOf(t, "$ kubectl exec ctrl-0 -- ziti agent cluster remove a\n"+
		"error: unable to upgrade connection: container not found\n$\n")

	if want := "ziti agent cluster remove a: failed=false succeeded=false"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestSplitCommands_PlainTextSplitsLikeAnyOther(t *testing.T) {
	for _, text := range []string{"", "ziti  agent\tlist > out", " a=1 (b) {c "} {
		if got, want := splitCommands(text)[0], splitCommands(text + ";")[0]; !slices.Equal(got, want) {
			t.Errorf("%q: got %q, want %q", text, got, want)
		}
	}
}

func TestSession_TellsPlacesApart(t *testing.T) {
	tests := []struct {
		first, second string
		isSame        bool
	}{
		{"a@c1:~$ %s", "[root@c1 x]# %s", true},
		{"a@c1:~$ %s", "c2:~ # %s", false},
		{"a@c1:~$ %s", "a@b:~$ ssh -i key root@c1.example '%s'", true},
		{"$ ssh -p 22 192.0.2.1 %s", "$ ssh -p 22 192.0.2.2 %s", false},
		{"$ %s", "$ docker exec c1 %s", true},
		{"$ docker exec c1 %s", "$ sudo docker exec -it -u root c1 %s", true},
		{"$ ssh h 'docker exec c1 %s'", "$ ssh h docker exec c2 %s", false},
		{"$ kubectl exec c1-7d9f8b6c5d-x2k4q -- %s", "$ kubectl exec -c ziti deploy/c1 -- %s", true},
		{"$ kubectl -n a exec c-0 -- %s", "$ kubectl exec --namespace=b c-0 -- %s", false},
		{"$ %s -i c1", "$ %s \\\n> --app-id c2", false},
		{"$ %s --pid 1", "$ %s --pid 2", true},
	}
	for _, x := range tests {
		session := strings.ReplaceAll(x.first+"\n"+timedOut+x.second+"\n", "%s", "ziti agent controller snapshot-db")
		var runs []Command
		readText(t, session, Options{Commands: func(_ string, commands []Command) { runs = commands }})

		if len(runs) != 2 || (runs[0].Place == runs[1].Place) != x.isSame {
			t.Errorf("%sgot %+v", session, runs)
		}
	}
}

func TestSession_ConcludingCommand(t *testing.T) {
	for name, c := range map[string]struct {
		output     string
		end        int
		isAnswered bool
	}{
		"it is silent":     {"$\n", 1, false},
		"it is cut off":    {"loaded csr info\n", 2, false},
		"a log follows it": {"registration complete\nstarting\n", 2, true},
	} {
		var runs []Command
		options := Options{Commands: func(_ string, commands []Command) { runs = commands }}

		readText(t, "$ ziti router enroll config.yml\n"+c.output, options)

		if len(runs) != 1 || runs[0].End != c.end || runs[0].Answered != c.isAnswered {
			t.Errorf("%s: got %+v", name, runs)
		}
	}
}

func TestSession_InterruptEndsOnlyAServerNormally(t *testing.T) {
	for command, isAnswered := range map[string]bool{
		"share public 80\nworking":  true,
		"access private a\nworking": true,
		"share public 80":           false,
		"enable a\nworking":         false,
	} {
		var runs []Command
		options := Options{Commands: func(_ string, commands []Command) { runs = commands }}

		readText(t, "$ zrok "+command+"\n^C\n$\n", options)

		if len(runs) != 1 || runs[0].Answered != isAnswered {
			t.Errorf("%s: got %+v", command, runs)
		}
	}
}

func TestSession_HelpIsAnotherCommand(t *testing.T) {
	for _, command := range []string{"ziti edge login", "ziti-edge-tunnel enroll", "zrok enable", "helm install"} {
		for _, option := range []string{" --help", " -h"} {
			var runs []Command
			options := Options{Commands: func(_ string, commands []Command) { runs = commands }}

			readText(t, "$ "+command+"\nError: no\n$ "+command+option+"\nUsage:\n$\n", options)

			if len(runs) != 2 || runs[0].Name == runs[1].Name || !runs[1].Shows {
				t.Errorf("%s%s: got %+v", command, option, runs)
			}
		}
	}
}
