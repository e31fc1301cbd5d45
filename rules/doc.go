// Package rules loads and validates YAML rules, matches log records against signatures and explains single records.
// It builds no findings: package solve correlates the matches, and internal/pipeline/decide judges them.
//
//	event ─► Matcher ─► match ─► (cluster history) ─► solve ─► decide
//
// The package does not read files, parse logs or consult the clock. OpenZiti's messages belong in the rule files.
//
// A yaml tag may list several keys. The first is current; the others are former names that are still accepted.
//
// # Files
//
//   - What a rule file declares: rule.go, reason.go, retry.go, harmless.go, bug.go, network.go, version.go,
//     test_case.go.
//   - Loading: load.go, load_rule.go, same_as.go, yaml.go, yaml_file.go, quote.go, quote_condition.go, traits.go,
//     variant_lists.go.
//   - Validation: check.go, check_*.go, samples.go, validation_error.go, hint.go, misplaced.go.
//   - The compiled pack: compiled.go, codec.go.
//   - Files and IDs of earlier versions: former_*.go, aliases.go, moved.go.
//   - Matching a record: matcher.go, conditions.go, capture.go, text.go, message_index.go, message_words.go,
//     wrapper.go, loose.go, truncated.go, ignore_case.go, user_filter.go.
//   - Avoiding that work: prefilter.go, literal.go, match_cache.go.
//   - Records without a rule: unknown.go, unknown_save.go, template.go, failure.go, routine.go, closest.go.
//   - Explaining a line: meaning.go, interpret.go, reading.go, component.go, narrator.go.
//   - The error that a line wraps, and whose steps apply: inner_error.go, error_code.go, relayed.go, owner.go.
//   - Showing why a rule matches: inspect.go, describe.go.
//   - Selecting causes: cause.go, open_causes.go, cause_checks.go.
//   - Selecting steps and expanding recipes: guard.go, step.go, choices.go, remedy.go, procedure.go.
//   - Finding the values that package fill inserts: line_values.go, text_values.go.
//   - Adapting commands to an installation: installation.go, action.go, adaptation.go, host_variables.go, unit.go,
//     custom_unit.go.
//   - Breaking long commands into lines: command_layout.go.
package rules
