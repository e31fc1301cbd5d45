package evidence

import (
	"cmp"
	"slices"
	"strings"
)

// Kind is a type of evidence. It appears as a source's format in reports.
type Kind string

// The kinds of evidence, each of which has a row in kinds.
const (
	KindConfig       Kind = "configuration"
	KindCertificates Kind = "certificates"
	KindMembers      Kind = "member-list"
	KindCollection   Kind = "collection"
	KindSummary      Kind = "evidence-summary"
	KindSecret       Kind = "secret"       // a private key, an identity or an environment file
	KindUnknownForm  Kind = "unknown-form" // evidence that cannot be extracted

	KindTerminators     Kind = "terminator-list"
	KindRouters         Kind = "edge-router-list"
	KindLinks           Kind = "link-list"
	KindServiceConfigs  Kind = "service-configuration"
	KindEmptyList       Kind = "empty-list" // has no complete row from which to tell its type
	KindOtherList       Kind = "other-list" // of entities that no check uses, such as identities
	KindTerminatorTable Kind = "terminator-table"
	KindRouterTable     Kind = "router-table"
	KindLinkTable       Kind = "link-table"
	KindOtherTable      Kind = "other-table"
	KindAdvice          Kind = "policy-advice"
	KindValidation      Kind = "terminator-validation"
	KindWrappedMembers  Kind = "wrapped-member-list" // its names may be split, so it cannot be redacted

	KindIdentityDump  Kind = "identity-dump"
	KindTunnelStatus  Kind = "tunnel-status"
	KindHostNetwork   Kind = "host-network" // routes and adapters
	KindSupportFile   Kind = "support-file" // a standard file of a support archive that zlog does not need
	KindStackSample   Kind = "stack-sample"
	KindInspectOutput Kind = "inspect-output"
	KindMemoryDump    Kind = "memory-dump"
)

// kindSpec says how one kind of evidence is detected, parsed, scrubbed and limited. The zero value of each field is the
// safe one: nothing is read and nothing is copied.
type kindSpec struct {
	kind Kind

	// A JSON value is of the first kind whose isJSON accepts it, and a table of the first whose columns it starts with.
	// Kinds that have neither are found by the splitter or by layouts.yaml.
	isJSON  func(jsonValue) bool
	columns []string // without spaces
	markers []string // every file of the kind has one of these, so that most logs need not be split
	inLogs  bool     // it is also taken from a short log, such as a terminal session with errors

	parse    func(*Set, part) error
	maxBytes int64  // if it is parsed
	isWhole  bool   // parse takes the whole file, not its parts
	unused   Reason // why it is not parsed
	notice   string // the same, as the source's notice

	scrub     func([]byte) ([]byte, error) // removes secrets
	notCopied string                       // why "zlog redact" does not copy it, if it has no notice

	showsHealth bool // checks run on it, so it is enough for a healthy verdict
	ofClient    bool // it describes a client's device
}

// Why a file is not copied. The redactor works on lines, and cannot tell which words of a table or a row are names.
const (
	inSummary     = " cannot be redacted; zlog bundle includes a summary of it"
	cliNotCopied  = "skipped: this output of the ziti CLI" + inSummary
	notRedactable = "skipped: this type of file cannot be redacted"
)

// kinds is set by init, because its parsers refer to it.
var kinds []kindSpec

func init() {
	const small, medium, large = 1 << 20, 16 << 20, 64 << 20
	table := func(kind Kind, parse func(*Set, part) error, columns ...string) kindSpec {
		return kindSpec{kind: kind, columns: columns, markers: tableMarkers, inLogs: true, parse: parse,
			maxBytes: large, notCopied: cliNotCopied, showsHealth: true}
	}
	client := func(kind Kind, showsHealth bool) kindSpec {
		parse := func(s *Set, p part) error { return s.addClientFile(p.Source, p.kind, p.text) }
		return kindSpec{kind: kind, parse: parse, isWhole: true, maxBytes: medium, showsHealth: showsHealth,
			ofClient: true, notCopied: "skipped: the state of a client" + inSummary}
	}
	lists := []string{`"data"`, `"id"`, `"_links"`}
	kinds = []kindSpec{
		{kind: KindConfig, markers: []string{"v:", `v":`, "v':", "ctrl:"},
			parse: (*Set).addConfig, maxBytes: small, scrub: scrubConfig, showsHealth: true},
		{kind: KindCertificates, markers: []string{"-----BEGIN", encodedPEMStart},
			parse: (*Set).addCertificates, maxBytes: small, scrub: scrubCertificates, showsHealth: true,
			notCopied: "skipped: a certificate" + inSummary},
		{kind: KindCollection, isJSON: hasSchema(CollectionSchema), markers: []string{`"schema"`},
			parse: func(s *Set, p part) error { return s.addCollection(p.Source, p.text) }, maxBytes: small,
			scrub: keepAll},
		{kind: KindSummary, isJSON: hasSchema(summarySchema), markers: []string{`"schema"`},
			parse: (*Set).addSummary, maxBytes: large, scrub: keepAll, showsHealth: true},
		{kind: KindSecret, isJSON: isIdentityFile, markers: []string{`"ztAPI`, `"edgeIdentities"`, `"id"`},
			notice: "skipped: private keys, identity files and environment files are never used or copied"},
		{kind: KindUnknownForm, unused: UnknownForm,
			notCopied: "skipped: a configuration or certificate inside other text cannot be redacted"},

		{kind: KindMembers, isJSON: isMemberList, markers: []string{"VOTER", `"data"`, `"id"`},
			parse: (*Set).addMembers, maxBytes: small, scrub: keepAll, showsHealth: true},
		{kind: KindServiceConfigs, isJSON: isServiceConfig, inLogs: true,
			markers: []string{`"configTypeId"`, `"portRanges"`, `"protocol"`, `"forwardProtocol"`},
			parse:   (*Set).addServiceConfigs, maxBytes: medium, notCopied: cliNotCopied, showsHealth: true},
		{kind: KindTerminators, isJSON: isTerminatorList, markers: lists, inLogs: true,
			parse: (*Set).addTerminators, maxBytes: large, scrub: scrubList, showsHealth: true},
		{kind: KindLinks, isJSON: isLinkList, markers: lists, inLogs: true,
			parse: (*Set).addLinks, maxBytes: large, scrub: scrubList, showsHealth: true},
		{kind: KindRouters, isJSON: isRouterList, markers: lists, inLogs: true,
			parse: (*Set).addRouters, maxBytes: large, scrub: scrubList, showsHealth: true},
		{kind: KindEmptyList, isJSON: isEmptyList, markers: lists,
			parse: (*Set).addEmptyList, maxBytes: small, scrub: keepAll},
		{kind: KindOtherList, isJSON: isOtherList, markers: lists,
			notice: "skipped: only lists of cluster members, terminators, routers, links and service configs are used"},

		// ziti/cmd/edge/list.go and ziti/cmd/fabric/list.go in 1.6 and 2.0
		table(KindTerminatorTable, (*Set).addTerminatorTable, "ID", "SERVICE", "ROUTER", "BINDING"),
		table(KindRouterTable, (*Set).addRouterTable, "ID", "NAME", "ONLINE"),
		table(KindLinkTable, (*Set).addLinkTable, "ID", "DIALER", "ACCEPTOR"),
		table(KindWrappedMembers, (*Set).addMembers, "ID", "ADDRESS", "VOTER"),
		{kind: KindValidation, markers: []string{validationStart, ", fixed: "}, inLogs: true,
			parse: (*Set).addValidations, maxBytes: large, notCopied: cliNotCopied, showsHealth: true},
		{kind: KindOtherTable, columns: []string{"ID"}, markers: tableMarkers, inLogs: true, unused: OutputUnused,
			notCopied: notRedactable},
		{kind: KindAdvice, markers: []string{"Dial: ", "Adjust service", adviceGuideStart}, inLogs: true,
			parse: (*Set).addAdvice, maxBytes: large, scrub: keepAll, notCopied: cliNotCopied, showsHealth: true},

		client(KindIdentityDump, true),
		client(KindTunnelStatus, true),
		client(KindHostNetwork, false),
		{kind: KindSupportFile},
		{kind: KindStackSample, unused: "skipped-stack-sample", notCopied: notRedactable},
		{kind: KindInspectOutput, unused: "skipped-inspect-output", notCopied: notRedactable},
		{kind: KindMemoryDump, unused: "skipped-memory-dump", notCopied: notRedactable},
	}
}

// spec returns the row of k, which is zero for an unknown kind.
func (k Kind) spec() *kindSpec {
	for i := range kinds {
		if kinds[i].kind == k {
			return &kinds[i]
		}
	}
	return &kindSpec{}
}

// IsParsed reports whether the content of a file of this kind is used.
func (k Kind) IsParsed() bool { return k.spec().parse != nil }

// IsUnused reports whether zlog recognizes a file of this kind, but has no use for it.
func (k Kind) IsUnused() bool { return k == KindSupportFile || k.spec().unused != "" }

// CanShowHealth reports whether a file of this kind is enough for a healthy verdict.
func (k Kind) CanShowHealth() bool { return k.spec().showsHealth }

// IsClientState reports whether a file of this kind describes a client's device.
func (k Kind) IsClientState() bool { return k.spec().ofClient }

// MaxBytes returns the size limit for a file of this kind.
func (k Kind) MaxBytes() int64 { return k.spec().maxBytes }

// Notice returns what the user is told about a file of this kind that is refused, or "".
func (k Kind) Notice() string { return k.spec().notice }

// CanCopy reports whether a scrubbed file of this kind can be redacted line by line. If not, notice says why, unless
// nobody would miss the file.
func (k Kind) CanCopy() (ok bool, notice string) {
	spec := k.spec()
	return spec.scrub != nil && spec.notCopied == "", cmp.Or(spec.notice, spec.notCopied)
}

// kindOfJSON returns the kind of a JSON value that starts with head, or "".
func kindOfJSON(head []byte) Kind {
	v := newJSONValue(head)
	for _, spec := range kinds {
		if spec.isJSON != nil && spec.isJSON(v) {
			return spec.kind
		}
	}
	return ""
}

// kindOfTable returns the kind of a table with the given header, or "".
func kindOfTable(header []string) Kind {
	if strings.Join(header, "") != strings.ToUpper(strings.Join(header, "")) {
		return ""
	}
	for _, spec := range kinds {
		if n := len(spec.columns); n > 0 && len(header) >= max(n, 2) && slices.Equal(header[:n], spec.columns) {
			return spec.kind
		}
	}
	return ""
}
