package diagnosis

// BundleSchema identifies the JSON format of a bundle's Manifest.
const BundleSchema = "zlog.bundle/v1"

// Manifest lists the contents of a bundle, so that the recipient can verify it.
type Manifest struct {
	Schema    string          `json:"schema"`
	Zlog      Tool            `json:"zlog"`
	Made      Time            `json:"made"` // the end of the logs, unless the user gave another time
	Verdict   Verdict         `json:"verdict"`
	Diagnoses []string        `json:"diagnoses"`
	Redaction *Redaction      `json:"redaction,omitempty"`
	Logs      string          `json:"logs"` // "excerpts" or "whole"
	Why       string          `json:"why"`  // why whole logs are included although they were not requested
	Rules     []BundleFile    `json:"rules"`
	Files     []BundleFile    `json:"files"`
	LeftOut   []string        `json:"left_out,omitempty"` // input files that are neither logs nor evidence
	Checklist []ChecklistItem `json:"asked"`

	// Difference says how a diagnosis of the whole logs, once redacted, differs from the reports.
	Difference string `json:"difference,omitempty"`
}

// BundleFile is a file in a bundle, or a rule file that was used to create it. An excerpt keeps the log's line numbers:
// omitted lines are blank.
type BundleFile struct {
	Name   string `json:"name"`
	Size   int64  `json:"size"`
	SHA256 string `json:"sha256"`
	Source string `json:"source,omitempty"` // for a log, its name in the reports
	Node   string `json:"node,omitempty"`
	Lines  int    `json:"lines,omitempty"` // lines in the original log
	Kept   int    `json:"kept,omitempty"`  // lines kept in the excerpt
}

// ChecklistItem is information that the recipient of a bundle is likely to request.
type ChecklistItem struct {
	What    string `json:"what"`
	State   string `json:"state"` // present, partly, missing
	Label   string `json:"says"`
	Command string `json:"command"` // a command that collects the information
}
