// Package parser turns OpenZiti logs into events. It opens files, directories, archives and pipes, removes the wrappers
// that log collectors add, detects the format and accounts for every line.
//
//	path ─► Expand ─► Source ─► layers (gz, zst, tar, zip) ─► blocks of 256 KB ─► line
//	                                                                              │
//	     emit ◄─ parse ◄─ wanted? ◄─ record (held for continuations) ◄─ classify ◄─ unwrap
//
// Each physical line is counted as exactly one of: the first line of a record, a continuation, blank, unparsed, or
// another program's. That depends on the line's shape and writer, so the counts are the same with and without a filter.
// A record that the filter rejects is not parsed; only its ends and its timestamp are read.
//
// The package knows formats and wrappers, but not what any message means.
//
// A source is one input: a file, an archive member or standard input. A stream is the lines in a source that one
// program wrote on one host, in order of time.
//
// It owns these facts:
//
//   - How a journal's prefixes differ from its records: Stream.Prefix (prefix_clock.go).
//   - Whether a line is OpenZiti's or another program's: Source.Ignored and Source.Unfamiliar (writer_filter.go).
//   - Whether pasted output is understood: Source.UnreadOutputs (command_output.go, untyped_output.go).
//
// # Files
//
//   - Entry points, for whole, growing and raw input: parser.go, source.go, live.go, raw.go.
//   - Finding and unpacking files: expand.go, log_files.go, archive.go, tar_entries.go, zip.go, encoding.go.
//   - Input that is no log: evidence.go, document.go, office.go, detect_own_output.go.
//   - Restoring one record per line: reshape.go, csv*.go, json_list.go, json_split.go, journal_export.go,
//     joined_records.go, columns.go, reverse.go, unfold.go, word_wrap.go, normalize.go, substitutions.go, pager.go.
//   - Reading and emitting: line_reader.go, read_ahead.go, buffer_pool.go, event_queue.go.
//   - Removing wrappers: unwrap.go, layers.go, journal.go, syslog.go, docker.go, container_*.go, shipper_output.go,
//     envelope.go, properties.go, prefix.go, fragments.go.
//   - Telling the writers of one source apart: stream.go, stream_cache.go, pieces.go, processes.go, pods.go,
//     program.go.
//   - Ignoring other programs' lines: writer_filter.go, writers.go, writer_signs.go, ignored_record.go, unfamiliar.go,
//     retries.go.
//   - Turning lines into records, with package format: assembler.go, classify*.go, unstructured.go, ascii.go.
//   - Terminal sessions: session.go, command_line.go, command_output.go, listing.go.
//   - JSON records: json_record.go, json_event.go, json_scanner.go, json_fields.go, json_values.go, unescape.go.
//   - Crashes and stacks: dump.go, split_dump.go, prefixed_crash.go, goroutines.go, stack_sample.go, last_words.go.
//   - Time: timestamp.go, clock.go, dates.go, calendar.go, uptime.go, time_range.go.
//   - What is noted about records without parsing them: format_counts.go, fingerprint.go, novelty.go, warning_level.go.
package parser
