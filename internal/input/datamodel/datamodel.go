// Package datamodel reads the entities of two controllers through the ziti CLI, and shows how they differ.
package datamodel

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"

	"zlog/internal/input/fileio"
)

// kinds are the subcommands of "ziti edge list" that are compared. Every version has them; notCompared has the rest.
var kinds = []string{
	"auth-policies", "authenticators", "cas", "config-types", "configs", "edge-router-policies", "edge-routers",
	"ext-jwt-signers", "identities", "posture-checks", "service-edge-router-policies", "service-policies", "services",
	"terminators", "transit-routers",
}

// maxListBytes limits a saved list.
const maxListBytes = 1 << 30

// A Model has every list of one controller. Each is complete.
type Model struct {
	name    string // the login or the directory
	isLogin bool
	lists   map[string]*list // by kind
}

// IsSaved reports whether an argument names a directory of lists rather than a login. A directory of logs often has
// the same name as a login, so a bare name counts only if it holds lists.
func IsSaved(argument string) bool {
	_, err := os.Stat(listPath(argument, kinds[0]))
	return err == nil || !filepath.IsLocal(argument) || argument == "." || filepath.Base(argument) != argument
}

// Load reads a directory that Save wrote.
func Load(dir string) (*Model, error) {
	m := &Model{name: dir, lists: map[string]*list{}}
	for _, kind := range kinds {
		l, err := loadList(listPath(dir, kind))
		if err != nil {
			return nil, fmt.Errorf("read %s: %w", listPath(dir, kind), fileio.StripPathError(err))
		}
		m.lists[kind] = l
	}
	return m, nil
}

// Save writes the lists into a new directory. Only the user can read it, because the lists have enrollment tokens.
func (m *Model) Save(dir string) error {
	if err := os.Mkdir(dir, 0o700); err != nil {
		return err
	}
	for _, kind := range kinds {
		if err := fileio.WritePrivate(listPath(dir, kind), bytes.NewReader(m.lists[kind].responses)); err != nil {
			return err
		}
	}
	return nil
}

func listPath(dir, kind string) string { return filepath.Join(dir, kind+".json") }

func loadList(path string) (*list, error) {
	responses, err := fileio.ReadText(path, maxListBytes)
	if err != nil {
		return nil, err
	}
	l := &list{}
	if err := l.add(responses); err != nil {
		return nil, err
	}
	return l, l.checkComplete()
}

// A list has the entities of one kind.
type list struct {
	byID      map[string]entity // nil before the first page
	total     int               // how many entities the controller has
	responses []byte            // every page, as the CLI printed it
}

// A page is one response of the management API.
type page struct {
	Data []entity
	Meta struct{ Pagination struct{ TotalCount *int } }
}

var errChanged = errors.New("the list changed while it was being read; try again")

// add reads consecutive responses.
func (l *list) add(responses []byte) error {
	l.responses = append(l.responses, responses...)
	decoder := json.NewDecoder(bytes.NewReader(responses))
	decoder.UseNumber()
	for {
		var p page
		err := decoder.Decode(&p)
		if errors.Is(err, io.EOF) {
			return nil
		}
		if err != nil {
			return fmt.Errorf("invalid response: %w", err)
		}
		if err := l.addPage(p); err != nil {
			return err
		}
	}
}

func (l *list) addPage(p page) error {
	total := p.Meta.Pagination.TotalCount
	if total == nil {
		return errors.New("the response is not a list")
	}
	if l.byID == nil {
		l.byID, l.total = map[string]entity{}, *total
	}
	if l.total != *total {
		return errChanged
	}
	for _, e := range p.Data {
		id := e.text("id")
		if id == "" {
			return errors.New("an entity has no ID")
		}
		if l.byID[id] != nil {
			return errChanged
		}
		e.normalize()
		l.byID[id] = e
	}
	return nil
}

func (l *list) checkComplete() error {
	if l.byID == nil {
		return errors.New("the response is empty")
	}
	if len(l.byID) != l.total {
		return fmt.Errorf("the list is incomplete: it has %d of %d entities", len(l.byID), l.total)
	}
	return nil
}
