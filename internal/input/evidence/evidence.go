package evidence

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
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
	links          entityList[Link]
	advice         entityList[Advice]
	serviceConfigs []ServiceConfig
	listings       entityList[listing]
	validations    entityList[Validation]
	latest         map[listingKey]Position // see noteComplete
	newest         map[listingKey]Position // the same among all files with a date
	dates          map[string][]stamp      // by file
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
	sharedLogs    []deviceLog    // from summaries
}

// Add parses the configurations, certificates and lists in a UTF-8 file, for which Detect or KindByName returned kind.
// It stops at the first one that is malformed.
func (s *Set) Add(name string, kind Kind, data []byte) error {
	spec := kind.spec()
	if spec.unused != "" {
		s.skipped = append(s.skipped, Skip{name, spec.unused})
	}
	if kind == KindSupportFile {
		return nil
	}
	if err := s.countFile(name); err != nil || spec.parse == nil {
		return err
	}

	if spec.isWhole {
		return spec.parse(s, part{Position: Position{name, 1}, kind: kind, text: data})
	}

	s.noteDates(name, data)
	found := partsOf(name, kind, data)
	if found.hasOtherOutput {
		s.skipped = append(s.skipped, Skip{name, OutputUnused})
	}
	return s.addParts(name, found.parts)
}

// AddFromLog parses the output of the ziti CLI that CutFromLog removes from a log. Malformed output is skipped.
func (s *Set) AddFromLog(name string, log []byte) {
	err := s.countFile(name)
	if err == nil && WithoutStatuses(log) != nil {
		err = s.addClientFile(name, KindTunnelStatus, log)
	} else if err == nil {
		s.noteDates(name, log)
		err = s.addParts(name, slices.DeleteFunc(split(name, log).parts, isLeftInLog))
	}
	if err != nil {
		s.skipped = append(s.skipped, Skip{name, InsideLog})
	}
}

func (s *Set) countFile(name string) error {
	s.linked = false
	s.files++
	if s.files > maxFiles+1 {
		return ErrFull
	}
	if s.files > maxFiles {
		return fmt.Errorf("%s: more than %d configurations, certificates and lists; provide those of one network", name,
			maxFiles)
	}
	return nil
}

func (s *Set) addParts(name string, parts []part) error {
	if len(parts) > 1 || len(s.dates[name]) > 0 {
		defer s.dropOutdated()
	}
	for _, p := range parts {
		var err error
		switch spec := p.kind.spec(); {
		case spec.parse != nil:
			err = spec.parse(s, p)
		case p.kind != KindSecret:
			s.skipped = append(s.skipped, Skip{name, cmp.Or(spec.unused, OutputUnused)})
		}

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
