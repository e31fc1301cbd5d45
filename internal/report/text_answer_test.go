package report

import (
	"slices"
	"strings"
	"testing"
	"time"

	"zlog/internal/data/diagnosis"
)

func newFinding(id string, status diagnosis.Status, minute int) diagnosis.Diagnosis {
	at := diagnosis.Time{Time: time.Date(2026, 3, 4, 9, minute, 0, 0, time.UTC)}
	return diagnosis.Diagnosis{
		ID: id, Title: "Title of " + id, Role: diagnosis.RootCause, Severity: diagnosis.Error, Status: status,
		First: at, Last: at, Count: 2, Summary: "Summary of " + id + ".",
	}
}

func TestText_CurrentFindingLeads(t *testing.T) {
	r := &diagnosis.Result{Verdict: diagnosis.Problem, Diagnoses: []diagnosis.Diagnosis{
		newFinding("earlier", diagnosis.Resolved, 1), newFinding("current", diagnosis.Ongoing, 2),
	}}
	got := renderText(t, r, TextOptions{})
	if !strings.HasPrefix(got, "✘ Title of current\n") || !strings.Contains(got, "2. ● 09:01:00  Title of earlier") {
		t.Errorf("got:\n%s", got)
	}
	r.Diagnoses[1].Status = diagnosis.Resolved
	if got := renderText(t, r, TextOptions{}); !strings.HasPrefix(got, "● No current problems; 2 earlier incidents\n") {
		t.Errorf("got:\n%s", got)
	}
}

func TestText_ListCoversAllOccurrences(t *testing.T) {
	recurring := newFinding("recurring", diagnosis.Resolved, 1)
	recurring.Title, recurring.SharedTitle = "Refresh failed: timed out", "Refresh failed"
	recurring.Occurrences = make([]diagnosis.Occurrence, 5)
	got := renderText(t, &diagnosis.Result{Verdict: diagnosis.Problem, Diagnoses: []diagnosis.Diagnosis{
		recurring, newFinding("single", diagnosis.Resolved, 2),
	}}, TextOptions{})
	if !strings.Contains(got, "2 earlier incidents (6 occurrences)\n") ||
		!strings.Contains(got, "Refresh failed (5 times)") {
		t.Errorf("got:\n%s", got)
	}
}

func TestText_LongRecipeIsSummarizedWithItsWarning(t *testing.T) {
	recipe := &diagnosis.Recipe{ID: "recipe-reset", Title: "Reset the member"}
	d := newFinding("diverged", diagnosis.Ongoing, 0)
	d.Remediation = diagnosis.HeadRecipes([]diagnosis.Step{
		{Do: "Stop it.", Command: "stop-it", Danger: "it goes offline", Impact: diagnosis.ImpactStop, Recipe: recipe},
		{Do: "Wipe it.", Command: "wipe-it", Danger: "its data is lost", Impact: diagnosis.ImpactReset, Recipe: recipe},
		{Do: "Start it.", Command: "start-it", Recipe: recipe},
		{Do: "Add it.", Command: "add-it", Recipe: recipe},
	})
	r := &diagnosis.Result{Verdict: diagnosis.Problem, Diagnoses: []diagnosis.Diagnosis{d}}
	short, long := renderText(t, r, TextOptions{}), renderText(t, r, TextOptions{Verbose: true})
	if !strings.Contains(short, "(4 steps, which --verbose shows).\n     Warning: this procedure replaces") ||
		strings.Contains(short, "stop-it") {
		t.Errorf("default answer:\n%s", short)
	}
	if !strings.Contains(long, "Warning: its data is lost.\n           wipe-it") {
		t.Errorf("verbose answer:\n%s", long)
	}
}

func TestShortenVariables(t *testing.T) {
	defined := map[string]bool{}
	const command = `openssl x509 -in "${CERT:?the certificate}"`
	short, definitions := shortenVariables(command, defined)
	if short != `openssl x509 -in "${CERT:?}"` || !slices.Equal(definitions, []string{"CERT to the certificate"}) {
		t.Errorf("got %q, %q", short, definitions)
	}
	if _, definitions := shortenVariables(command, defined); len(definitions) > 0 {
		t.Errorf("defined twice: %q", definitions)
	}
}
