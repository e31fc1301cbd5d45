// Package redact removes secrets and names from logs and diagnoses so that they can be shared. It preserves what a
// diagnosis needs: message text, Raft indexes and terms, versions, times, and which values are equal.
//
// Redaction takes two passes over the input:
//
//	Learn          finds the private values in every line
//	QueueRedacted  replaces them, using field names, known log statements, patterns and the learned values
//
// Each value is replaced by an alias that shows its class, such as host-2 or identity-7. A value has the same alias
// everywhere in a run. Aliases are numbered in order of appearance, and those of servers by name, so the same input
// produces the same output. Only [Redactor.Map] reveals the original values.
//
// # Files
//
//   - The Redactor and its settings: redact.go, mode.go, config.go.
//   - The first pass: entities.go, nodes.go, labels.go, known_values.go.
//   - Aliases: alias.go, alias_table.go, restore.go.
//   - Logs, line by line: stream.go, batch.go, line.go, line_context.go, long_lines.go, wrapped.go,
//     envelopes.go.
//   - Results: result.go, own_words.go, word_names.go, derived.go.
//   - Records and their fields: json.go, json_*.go, text_record.go, key_value.go, keys.go.
//   - Known messages: message.go, statement.go.
//   - Free text: text.go, phrases.go, unknown_words.go, technical_words.go, vocabulary.go, source_locations.go.
//   - Terminal sessions: terminal.go, arguments.go, continued_commands.go, printed_secrets.go.
//   - Encodings: encoded.go, hex_escapes.go, html_quotes.go, url_path.go.
//   - Secrets: secrets.go, labeled_secrets.go, secrets_first.go, secret_commands.go, secret_variables.go, passwords.go.
//   - Other kinds of value: private_values.go, public_values.go, names.go, addresses.go, ipv4.go, domains.go,
//     mac_addresses.go, numbers.go, field_numbers.go, pods.go, chart_pods.go, windows_accounts.go.
//   - Speed: cache.go, line_shapes.go, prefilter.go, keyword_filter.go, pair_set.go, lazy_regexp.go, splicer.go,
//     ascii.go.
package redact
