package evidence

import (
	"encoding/json"
	"errors"
	"slices"

	"zlog/internal/data/diagnosis"
)

// summarySchema identifies the reduced form of a Set that a bundle contains.
const summarySchema = "zlog.evidence/v1"

// reducedSet is a Set without the files: only the values that the checks use, with the relations between the files
// already resolved. Real certificates cannot be redacted, because changing a name breaks the signature.
type reducedSet struct {
	Schema         string             `json:"schema"`
	Configs        []*Config          `json:"configurations,omitempty"`
	Certificates   []*certificateFile `json:"certificates,omitempty"`
	MemberLists    []*MemberList      `json:"member_lists,omitempty"`
	Terminators    storedTerminators  `json:"terminators,omitzero"`
	Routers        []Router           `json:"routers,omitempty"`
	RouterTotal    int                `json:"router_total,omitempty"` // only in summaries without listings
	Links          []Link             `json:"links,omitempty"`
	Advice         []Advice           `json:"policy_advice,omitempty"`
	ServiceConfigs []ServiceConfig    `json:"service_configurations,omitempty"`
	Validations    []Validation       `json:"terminator_validations,omitempty"`
	Listings       []listing          `json:"listings,omitempty"`
	Collections    []*Collection      `json:"collections,omitempty"`
	Clients        []clientResult     `json:"clients,omitempty"`
	Devices        []deviceLog        `json:"devices,omitempty"`
	LeftOut        bool               `json:"left_out,omitempty"`
}

type storedTerminators struct {
	Rows  []Terminator `json:"rows"`
	Total int          `json:"total,omitempty"` // only in summaries without listings
}

// AliasFuncs holds one function per kind of private value, which returns the alias that replaces it. Each function must
// return the same alias for the same value, and "" for "".
type AliasFuncs struct {
	File, Node, Host, Service, Router, Identity, Name, ID, Fingerprint, Text func(string) string
}

// Names returns the names and IDs of the nodes that the files describe.
func (r *Report) Names() []string {
	var names []string
	for _, n := range r.Nodes {
		names = append(names, diagnosis.Unmarked(n.Name))
		if n.Clustered() {
			names = append(names, n.ID)
		}
	}
	for _, list := range r.set.memberLists {
		for _, m := range list.Members {
			names = append(names, m.ID)
		}
	}
	return names
}

// RedactedJSON returns a JSON file from which the same checks yield the same outcomes, or nil if there is no evidence.
// leftOut records that unrecognized files were not shared, so that the rest does not pass for the whole input.
func (r *Report) RedactedJSON(leftOut bool, alias AliasFuncs) []byte {
	s := r.set
	rows := len(s.terminators.Rows) + len(s.routers.Rows) + len(r.clients) + len(s.deviceLogs) +
		len(s.advice.Rows) + len(s.serviceConfigs) + len(s.listings.Rows)
	if len(s.configs)+len(s.certificates)+len(s.memberLists)+len(s.collections)+rows == 0 && !leftOut {
		return nil
	}

	a := &aliaser{AliasFuncs: alias, keys: map[string]string{"": ""}}
	for _, c := range s.configs {
		for _, id := range c.Identities {
			for _, address := range id.Addresses {
				a.advertised = append(a.advertised, address.host())
			}
		}
	}

	var configs []*Config
	for i, c := range s.configs {
		configs = append(configs, a.config(c, r.Nodes[i].Name, r.Nodes[i].Version))
	}
	out := reducedSet{
		Schema:         summarySchema,
		Configs:        configs,
		Certificates:   copyEach(s.certificates, a.certificateFile),
		MemberLists:    copyEach(s.memberLists, a.memberList),
		Routers:        copyEach(s.routers.Rows, a.router),
		Terminators:    storedTerminators{Rows: copyEach(s.terminators.Rows, a.terminator)},
		Links:          copyEach(s.links.Rows, a.link),
		Validations:    copyEach(s.validations.Rows, a.validation),
		Listings:       copyEach(s.listings.Rows, a.listing),
		Advice:         copyEach(s.advice.Rows, a.advice),
		ServiceConfigs: copyEach(s.serviceConfigs, a.serviceConfig),
		Clients:        copyEach(r.clients, a.clientResult),
		Devices:        copyEach(s.deviceLogs, a.deviceLog),
		Collections:    copyEach(s.collections, a.collection),
		LeftOut:        leftOut,
	}

	data, _ := json.MarshalIndent(out, "", "  ")
	return append(data, '\n')
}

func (s *Set) addSummary(p part) error {
	data, err := firstJSONValue(p.text)
	if err != nil {
		return err
	}
	var in reducedSet
	if err := json.Unmarshal(data, &in); err != nil || !in.valid() {
		return errors.New("invalid evidence summary; create the bundle again")
	}

	for _, list := range in.MemberLists {
		list.summarized = true
	}
	s.configs = append(s.configs, in.Configs...)
	s.certificates = append(s.certificates, in.Certificates...)
	s.memberLists = append(s.memberLists, in.MemberLists...)
	s.collections = append(s.collections, in.Collections...)
	s.sharedClients = append(s.sharedClients, in.Clients...)
	s.sharedLogs = append(s.sharedLogs, in.Devices...)
	if in.LeftOut {
		s.skipped = append(s.skipped, Skip{Reason: LeftOut})
	}
	s.addSummarizedLists(&in)
	return nil
}

func (s *Set) addSummarizedLists(in *reducedSet) {
	if rows := in.Terminators.Rows; len(in.Listings) == 0 && len(rows) > 0 {
		s.addTerminatorPage(part{Position: rows[0].Position}, rows, totalOf(in.Terminators.Total, len(rows)))
	}
	if rows := in.Routers; len(in.Listings) == 0 && len(rows) > 0 {
		s.addRouterPage(part{Position: rows[0].Position}, rows, totalOf(in.RouterTotal, len(rows)))
	}

	for _, t := range in.Terminators.Rows {
		s.mergeTerminator(t)
	}
	for _, r := range in.Routers {
		s.mergeRouter(r)
	}
	for _, l := range in.Links {
		s.mergeLink(l)
	}
	for _, row := range in.Validations {
		s.mergeValidation(row)
	}
	for _, row := range in.Advice {
		s.mergeAdvice(row)
	}
	s.serviceConfigs = append(s.serviceConfigs, in.ServiceConfigs...)
	s.listings.Rows = append(s.listings.Rows, in.Listings...)
}

// valid reports whether a decoded summary meets the invariants that parsing guarantees for the original files.
func (s *reducedSet) valid() bool {
	if slices.Contains(s.MemberLists, nil) || slices.Contains(s.Collections, nil) {
		return false
	}
	if slices.ContainsFunc(s.Clients, func(c clientResult) bool { return len(c.Quotes) == 0 }) {
		return false
	}

	for _, c := range s.Configs {
		if c == nil || len(c.Identities) == 0 || slices.Contains(c.Identities, nil) {
			return false
		}
		for _, l := range c.pemSettings() {
			if slices.Contains(l.Certificates, nil) || l.Certificates != nil && len(l.Certificates) == 0 {
				return false
			}
		}
	}
	return !slices.ContainsFunc(s.Certificates, func(file *certificateFile) bool {
		return file == nil || len(file.Certificates) == 0 || slices.Contains(file.Certificates, nil)
	})
}
