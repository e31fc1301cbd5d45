// Package evidence reads the files that accompany OpenZiti logs (configurations, certificates, cluster member lists
// and entity lists) and checks them against each other.
//
// Detect recognizes a file by its content, Set.Add parses it, and Set.Check returns one Outcome for each check that
// had the input it needs. A check that lacks input has no outcome: missing evidence is unknown, never faulty. The
// wording of a failed check is in pack/evidence.
//
// A Set keeps only the values that the checks use, so a secret in a file cannot reach a report through it.
package evidence

import (
	"errors"
	"fmt"
	"time"
)

// maxFiles bounds the memory of a Set.
const maxFiles = 2000

// ErrUnrelated is returned for a well-formed file of another type, such as a Compose file or a public key.
var ErrUnrelated = errors.New("not a controller or router configuration, or a certificate")

// ErrFull is returned for each file after the one whose error said that the set has too many.
var ErrFull = errors.New("too many files")

// Position is a line of an input file.
type Position struct {
	Source string `json:"source"`
	Line   int    `json:"line"`
}

// Set holds the evidence of one run. The zero value is empty and ready to use.
type Set struct {
	configs      []*Config
	certificates []*certificateFile
	memberLists  []*MemberList
	terminators  entityList[Terminator]
	routers      entityList[Router]
	services     map[string]string // name by ID
	collections  []*Collection
	files        int
	linked       bool // link has run since the last Add
}

// Add parses a UTF-8 file of the given kind. If it returns an error, the set is unchanged.
func (s *Set) Add(name string, kind Kind, data []byte) error {
	if s.files++; s.files > maxFiles+1 {
		return ErrFull
	} else if s.files > maxFiles {
		return fmt.Errorf("%s: more than %d configurations, certificates and lists; provide those of one network", name,
			maxFiles)
	}
	s.linked = false
	var err error
	switch kind {
	case KindConfig:
		err = s.addConfig(name, data)
	case KindCertificates:
		err = s.addCertificates(name, data)
	case KindMembers:
		err = s.addMembers(name, data)
	case KindTerminators:
		err = s.addTerminators(name, data)
	case KindRouters:
		err = s.addRouters(name, data)
	case KindEmptyList:
		_, err = firstJSONValue(data)
	case KindCollection:
		err = s.addCollection(name, data)
	case KindSummary:
		err = s.addSummary(data)
	}
	if err == nil {
		return nil
	}
	if located, ok := errors.AsType[*lineError](err); ok {
		return fmt.Errorf("%s:%d: %s", name, located.line, located.message)
	}
	return fmt.Errorf("%s: %w", name, err)
}

// ServiceName returns the name of a service, or "" if no terminator list has the ID.
func (s *Set) ServiceName(id string) string { return s.services[id] }

// RouterName returns the name of a router, or "" if no list has the ID.
func (s *Set) RouterName(id string) string {
	if router, ok := s.routers.get(id); ok {
		return router.Name
	}
	for _, t := range s.terminators.Rows {
		if t.RouterID == id {
			return t.RouterName
		}
	}
	return ""
}

// Terminators returns the rows of all terminator lists, without duplicates.
func (s *Set) Terminators() []Terminator { return s.terminators.Rows }

// Routers returns the rows of all edge router lists, without duplicates.
func (s *Set) Routers() []Router { return s.routers.Rows }

// Collections returns the manifests that "zlog collect" wrote.
func (s *Set) Collections() []*Collection { return s.collections }

// latestCollectionTime returns the time of the latest collection, or the zero time if there is none.
func (s *Set) latestCollectionTime() time.Time {
	var latest time.Time
	for _, c := range s.collections {
		if c.Time.After(latest) {
			latest = c.Time
		}
	}
	return latest
}

// lineError is a parse error at a known line.
type lineError struct {
	line    int
	message string
}

func (e *lineError) Error() string { return fmt.Sprintf("line %d: %s", e.line, e.message) }
