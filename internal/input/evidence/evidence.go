// Package evidence reads the files that accompany OpenZiti logs (configurations, certificates, cluster member lists,
// entity lists and the state of clients) and checks them against each other.
//
// Detect recognizes a file by its content, Set.Add parses it, and Set.Check returns one Outcome for each check that
// had the input it needs. A check that lacks input has a Skip instead: missing evidence is unknown, never faulty. The
// wording of both is in pack/evidence.
//
// A Set keeps only the values that the checks use, so a secret in a file cannot reach a report through it.
package evidence

import (
	"errors"
	"fmt"
	"time"

	"zlog/internal/data/diagnosis"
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
	configs        []*Config
	certificates   []*certificateFile
	memberLists    []*MemberList
	terminators    entityList[Terminator]
	routers        entityList[Router]
	collections    []*Collection
	hasEmptyList   bool
	skipped        []Skip
	configsByDir   map[string][]*Config
	collectionDirs map[string]bool
	files          int
	linked         bool // link has run since the last Add

	clients       []*clientFile
	captures      map[string]diagnosis.Device // by directory; see AssignDevices
	deviceLogs    []deviceLog
	sharedClients []clientResult // from summaries
	sharedLogs    []deviceLog    // likewise
}

// Add parses the configurations, certificates and lists in a UTF-8 file, for which Detect or KindByName returned kind.
// It stops at the first one that is malformed.
func (s *Set) Add(name string, kind Kind, data []byte) error {
	if reason, ok := notAnalyzed[kind]; ok {
		s.skipped = append(s.skipped, Skip{name, reason})
	}
	if kind == KindSupportFile {
		return nil
	}
	s.files++
	if s.files > maxFiles+1 {
		return ErrFull
	} else if s.files > maxFiles {
		return fmt.Errorf("%s: more than %d configurations, certificates and lists; provide those of one network", name,
			maxFiles)
	}
	s.linked = false
	if !kind.IsParsed() {
		return nil
	}
	if kind.IsClientState() {
		return s.addClientFile(name, kind, data)
	}
	for _, p := range partsOf(name, kind, data) {
		err := s.addPart(p)
		switch located, isLocated := errors.AsType[*lineError](err); {
		case err == nil:
		case p.kind == KindConfig && originalName(name) != name: // a backup, perhaps replaced because it is malformed
			s.skipped = append(s.skipped, Skip{name, ConfigCopy})
		case isLocated:
			return fmt.Errorf("%s:%d: %s", name, p.at(located.line).Line, located.message)
		default:
			return fmt.Errorf("%s: %w", name, err)
		}
	}
	return nil
}

func (s *Set) addPart(p part) error {
	switch p.kind {
	case KindConfig:
		return s.addConfig(p)
	case KindCertificates:
		return s.addCertificates(p)
	case KindMembers:
		return s.addMembers(p)
	case KindTerminators:
		return s.addTerminators(p)
	case KindRouters:
		return s.addRouters(p)
	case KindEmptyList:
		s.hasEmptyList = true
		_, err := firstJSONValue(p.text)
		return err
	case KindCollection:
		return s.addCollection(p.Source, p.text)
	case KindSummary:
		return s.addSummary(p.text)
	case KindUnknownForm:
		s.skipped = append(s.skipped, Skip{p.Source, UnknownForm})
	}
	return nil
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
