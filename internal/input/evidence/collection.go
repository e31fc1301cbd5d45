package evidence

import (
	"encoding/json"
	"fmt"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"time"
)

// CollectionSchema identifies the manifest of an archive written by "zlog collect".
const CollectionSchema = "zlog.collection/v1"

// Collection is the manifest of an archive written by "zlog collect".
type Collection struct {
	Schema string    `json:"schema"`
	Time   time.Time `json:"time"`
	// Versions maps the directory of each instance, relative to the manifest, to its OpenZiti version.
	Versions map[string]string `json:"versions,omitempty"`
	// Units maps the directory of each systemd unit to its ActiveState, such as "active" or "failed".
	Units map[string]string `json:"units,omitempty"`
	// Pods maps the directory of each pod to its names.
	Pods map[string]Pod `json:"pods,omitempty"`
	// ComposeServices maps the directory of each container that Compose created to its service.
	ComposeServices map[string]string `json:"compose_services,omitempty"`

	Files  []CollectedFile     `json:"files,omitempty"`
	Missed []CollectionFailure `json:"missed,omitempty"`

	dir string
}

// Pod holds the names by which kubectl addresses a pod.
type Pod struct {
	Name       string `json:"name"`
	Namespace  string `json:"namespace"`
	Deployment string `json:"deployment,omitempty"`
	Context    string `json:"context,omitempty"` // unless it was kubectl's default
}

// CollectedFile records the command that produced a file.
type CollectedFile struct {
	Name    string `json:"name"`
	Command string `json:"command"`
}

// CollectionFailure records something that could not be collected, or only in part.
type CollectionFailure struct {
	Target  string `json:"target"` // a host, a pod, or host/instance
	What    string `json:"what"`
	Reason  string `json:"reason"`
	Command string `json:"command,omitempty"`
	// Required is set for hosts and logs. Without them, finding no problem does not show that there is none.
	Required bool `json:"required,omitempty"`
}

func (s *Set) addCollection(name string, data []byte) error {
	data, err := firstJSONValue(data)
	if err != nil {
		return err
	}
	c := &Collection{dir: dirOf(name)}
	if err := json.Unmarshal(data, c); err != nil {
		return fmt.Errorf("invalid collection manifest: %w", err)
	}
	for i, m := range c.Missed {
		// Archives from 009a0f0 do not mark the missing log of a systemd unit as required.
		c.Missed[i].Required = m.Required || m.Reason == "the journal returned no messages"
	}
	s.collections = append(s.collections, c)
	return nil
}

// PodOf returns the pod from which "zlog collect" read a source, and whether there is one.
func (r *Report) PodOf(source string) (Pod, bool) {
	for _, c := range r.set.collections {
		if pod, ok := c.Pods[strings.TrimPrefix(dirOf(source), c.dir+"/")]; ok {
			return pod, true
		}
	}
	return Pod{}, false
}

// A Container is a container as "zlog collect" found it.
type Container struct {
	Engine  string // the program that read its log, such as docker
	Name    string
	Service string // its Compose service, if any
}

// ContainerOf returns the container from which "zlog collect" read a source, and whether there is one. Its files are in
// the directory HOST/ENGINE/NAME.
func (r *Report) ContainerOf(source string) (Container, bool) {
	for _, c := range r.set.collections {
		dir := strings.TrimPrefix(dirOf(source), c.dir+"/")
		found := Container{Engine: path.Base(path.Dir(dir)), Name: path.Base(dir), Service: c.ComposeServices[dir]}
		isItsLog := func(f CollectedFile) bool {
			return path.Dir(f.Name) == dir && strings.Contains(f.Command, found.Engine+" logs ")
		}
		if slices.ContainsFunc(c.Files, isItsLog) {
			return found, true
		}
	}
	return Container{}, false
}

// A Unit is a systemd unit as "zlog collect" found it.
type Unit struct{ Name, State string }

// IsStopped reports whether the unit had no process, and was not about to get one.
func (u Unit) IsStopped() bool { return u.State == "inactive" || u.State == "failed" }

// UnitOf returns the unit from which "zlog collect" read a source, if it was either running or stopped. A unit that is
// starting may be in a restart loop.
func (r *Report) UnitOf(source string) (Unit, bool) {
	for _, c := range r.set.collections {
		dir := strings.TrimPrefix(dirOf(source), c.dir+"/")
		if u := (Unit{path.Base(dir), c.Units[dir]}); u.IsStopped() || u.State == "active" {
			return u, true
		}
	}
	return Unit{}, false
}

func dirOf(source string) string { return path.Dir(filepath.ToSlash(source)) }
