// Package evidence reads the files that accompany OpenZiti logs (configurations, certificates, cluster member lists,
// the output of the ziti CLI and the state of clients) and checks them against each other.
//
// Detect recognizes a file by its content, Set.Add parses it, and Set.Check returns one Outcome for each check that
// had the input it needs. A check that lacks input has a Skip instead: missing evidence is unknown, never faulty. The
// wording of both is in pack/evidence. The table in kinds.go declares each kind of file, and LiveNetwork answers
// questions about the output of the ziti CLI.
//
// A Set keeps only the values that the checks use, so a secret in a file cannot reach a report through it.
//
// # Files
//
//   - The Set and the kinds of file: evidence.go, kinds.go.
//   - Recognizing and dividing a file: detect.go, detect_json.go, normalize.go, split.go, manifest.go.
//   - Archives: collection.go, layout.go.
//   - Controllers and routers: config.go, certificate.go, expiry.go, members.go, member_table.go.
//   - The output of the ziti CLI: session.go, command.go, table.go, listing.go, lists.go, advice.go, service_config.go,
//     validation.go, outdated.go, dates.go.
//   - Clients: client_state.go, identity_dump.go, routes.go, devices.go.
//   - Relating files to each other and to nodes: link.go, index.go, copies.go.
//   - Checks: check.go, check_*.go, join.go, recheck.go, skipped.go.
//   - Questions about the network: state.go.
//   - Sharing: scrub.go, summary.go, entity_names.go, hidden_rows.go.
package evidence
