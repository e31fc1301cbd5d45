package cmd

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"slices"

	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/internal/pipeline/analysis"
	"zlog/rules"
)

// loadTrustedRules reloads the rules without the untrusted ./zlog.rules.yaml, so that findings hidden by that file can
// be detected. It returns nil if set does not include the file, the file cannot hide findings, or the user named it in
// extra, the values of --rules.
func (e *env) loadTrustedRules(set *rules.Set, extra []string) (*rules.Set, error) {
	if !slices.Contains(set.Files, analysis.LocalRulesFile) || includesFile(extra, analysis.LocalRulesFile) {
		return nil, nil
	}

	without, err := e.loadRulesOptionalLocal(extra, false)
	if _, ok := errors.AsType[rules.ValidationErrors](err); ok { // files in --rules may depend on the local rule file
		without, err = e.loadRulesOptionalLocal(nil, false)
	}
	if err != nil || !mayHideFindings(set, without) {
		return nil, err
	}
	return without, nil
}

// mayHideFindings reports whether the local rule file does more than add findings: whether it changes or disables other
// rules, affects the cluster history, or hides or explains other diagnoses.
func mayHideFindings(set, without *rules.Set) bool {
	changed := func(files []string, enabled *bool) bool {
		return slices.Contains(files, analysis.LocalRulesFile) || enabled != nil && !*enabled
	}

	for _, s := range without.Signatures {
		if now := set.Signature(s.ID); now == nil || changed(now.Files(), now.Enabled) {
			return true
		}
	}
	for _, d := range without.Diagnoses {
		if now := set.Diagnosis(d.ID); now == nil || changed(now.Files(), now.Enabled) {
			return true
		}
	}

	return slices.ContainsFunc(set.Signatures, func(s *rules.Signature) bool {
		return s.Effect != "" && slices.Contains(s.Files(), analysis.LocalRulesFile)
	}) ||
		slices.ContainsFunc(set.Diagnoses, func(d *rules.Diagnosis) bool {
			return len(d.Suppresses)+len(d.Explains) > 0 && slices.Contains(d.Files(), analysis.LocalRulesFile)
		})
}

// warnHiddenFindings lists on standard error the findings that .zlogignore or the local rule file hides. warned holds
// the IDs that were already listed, and is updated.
func (e *env) warnHiddenFindings(r *diagnosis.Result, warned map[string]bool) {
	for _, f := range r.Hidden.Findings {
		if f.File != analysis.LocalRulesFile && f.File != ignoreFile || warned[f.ID] {
			continue
		}
		warned[f.ID] = true

		finding := fmt.Sprintf(`the %s finding "%s"`, f.Severity, f.Title)
		if f.ShownAs == "" {
			e.warn(fmt.Sprintf("./%s hides %s; use --no-ignore to show it", f.File, finding))
		} else {
			e.warn(fmt.Sprintf("./%s downgrades %s to %s; use --no-ignore to restore it", f.File, finding, f.ShownAs))
		}
	}
}

// includesFile reports whether one of paths leads to file, however it is spelled.
func includesFile(paths []string, file string) bool {
	want, err := os.Stat(file)
	return err == nil && slices.ContainsFunc(paths, func(path string) bool {
		info, err := os.Stat(path)
		return err == nil && os.SameFile(info, want)
	})
}

// ruleSection tells zlog's rules from those of other tools, such as Prometheus.
var ruleSection = textutil.LazyRegexp(`(?m)^(?:signatures|diagnoses|disable):`)

// warnUnloadedRules says how to load ./rules.yaml, unless it is built in or loaded. extra holds the values of --rules.
func (e *env) warnUnloadedRules(extra []string) {
	const name = "rules.yaml"
	if info, err := os.Stat(name); err != nil || !info.Mode().IsRegular() {
		return
	}
	if loaded, err := findRuleFiles(extra, true); err != nil || includesFile(loaded, name) {
		return
	}

	local, err := readRuleFiles([]string{name})
	if err != nil || !ruleSection().MatchString(local[0].Text) {
		return
	}
	if embedded, err := fs.ReadFile(e.pack, name); err == nil && string(embedded) != local[0].Text {
		e.warn("./rules.yaml was not loaded; add --rules rules.yaml to use it")
	}
}
