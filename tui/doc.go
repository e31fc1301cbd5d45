// Package tui is the interactive terminal interface for browsing findings and the logs behind them.
//
//	Update (result, progress) ─┐
//	keys, mouse, size ─────────┼─► Model.Update ─► Model.View ─► screen
//	scans of the log ──────────┘
//
// It follows the Elm architecture: only messages change the Model, and the screen is drawn from the Model alone. Every
// key binding is an action in one table, from which the footer, the help and the palette take their keys. The package
// does not read or parse logs: results arrive as Updates, and lines come from a Log.
//
// # Files
//
//   - The entry point and the state: tui.go, model.go, page.go, navigate.go. Package loader supplies the Updates.
//   - Keys and dialogs: action.go, help.go, prompt.go, menu.go, line_list.go.
//   - Page 1, Answer: answer_*.go, incidents.go, steps.go, step_marks.go, command_wrap.go, why.go, ignore.go.
//   - Page 2, Log: log_*.go, record.go, explain.go, clock.go.
//   - Pages 3 and 4, Time and Files: time_page.go, files_page.go.
//   - The timeline above the pages: time_strip.go, strip_rows.go, lanes.go, lane_order.go, service_lane.go.
//   - Finding lines: scan.go, search.go, query_preview.go, names.go, focus.go, go_to.go, changes.go.
//   - Comparing incidents: compare.go, compare_incidents.go.
//   - Copying and saving: copy.go, save.go, saving.go, ticket.go, receipt.go.
//   - Drawing: frame.go, style.go, list.go, text.go, labeled_text.go, sanitize.go.
//   - The line-oriented interface for screen readers: plain*.go.
package tui
