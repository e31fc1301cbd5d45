//go:build unix

package builtin

import (
	"bytes"
	"errors"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"testing/fstest"
)

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func TestCached_OnlyAValidCacheIsUsed(t *testing.T) {
	edit := func(old, replacement string) func(string) error {
		return func(file string) error {
			data, err := os.ReadFile(file)
			return errors.Join(err, os.WriteFile(file, bytes.Replace(data, []byte(old), []byte(replacement), 1), 0o600))
		}
	}
	for name, damage := range map[string]func(file string) error{
		"missing":            os.Remove,
		"empty":              func(file string) error { return os.Truncate(file, 0) },
		"truncated":          func(file string) error { return os.Truncate(file, 150) },
		"huge":               func(file string) error { return os.Truncate(file, maxCacheBytes+1) },
		"corrupt":            edit("Cached", "Broken"),
		"other build":        edit("build ", "build 1"),
		"writable by others": func(file string) error { return os.Chmod(file, 0o666) },
		"named pipe":         func(file string) error { return errors.Join(os.Remove(file), syscall.Mkfifo(file, 0o600)) },
	} {
		t.Run(name, func(t *testing.T) {
			pack := Cached(packWithTitle("Source"), t.TempDir()).(*cachedPack)
			checkTitle(t, pack, "Source")

			// A different title in the cache shows where the rules come from.
			contents, err := os.ReadFile(pack.file)
			must(t, err)
			header, data, _ := strings.Cut(string(contents), "\n")
			key, _, _ := strings.Cut(header, "; data")
			must(t, pack.write(key, []byte(strings.Replace(data, "Source", "Cached", 1))))
			checkTitle(t, pack, "Cached")

			must(t, damage(pack.file))
			checkTitle(t, pack, "Source")
			if _, ok := pack.read(key); !ok {
				t.Error("the cache was not rebuilt")
			}
		})
	}
}

func TestCached_FollowsEditedRules(t *testing.T) {
	dir := t.TempDir()
	checkTitle(t, Cached(packWithTitle("Before"), dir), "Before")
	checkTitle(t, Cached(packWithTitle("Edited"), dir), "Edited")
}

func TestCached_UnwritableDirectory(t *testing.T) {
	checkTitle(t, Cached(packWithTitle("Source"), os.DevNull), "Source")
}

func TestCached_KeepsTargetOfSymbolicLink(t *testing.T) {
	dir := t.TempDir()
	pack, target := Cached(packWithTitle("Source"), dir).(*cachedPack), filepath.Join(dir, "notes")
	must(t, os.WriteFile(target, []byte("kept"), 0o600))
	must(t, os.Mkdir(filepath.Dir(pack.file), 0o700))
	must(t, os.Symlink(target, pack.file))
	checkTitle(t, pack, "Source")
	if data, err := os.ReadFile(target); string(data) != "kept" {
		t.Errorf("the target holds %q (%v)", data, err)
	}
}

func TestCached_GeneratedPackWritesNothing(t *testing.T) {
	fsys, dir := packWithTitle("Source"), t.TempDir()
	data, err := Compile(fsys)
	must(t, err)
	fsys[CompiledFile] = &fstest.MapFile{Data: data}
	checkTitle(t, Cached(fsys, dir), "Source")
	if entries, err := os.ReadDir(dir); err != nil || len(entries) > 0 {
		t.Errorf("the cache directory holds %v (%v)", entries, err)
	}
}

func TestCached_WritesNothingInAnotherUsersHome(t *testing.T) {
	for _, existing := range []string{".", ".cache", ".cache/zlog"} {
		home := t.TempDir()
		deepest := filepath.Join(home, existing)
		must(t, os.MkdirAll(deepest, 0o700))
		if os.Chown(home, os.Geteuid()+1, -1) != nil {
			t.Skip("only root can give a directory to another user")
		}
		checkTitle(t, Cached(packWithTitle("Source"), filepath.Join(home, ".cache")), "Source")
		if entries, err := os.ReadDir(deepest); err != nil || len(entries) > 0 {
			t.Errorf("~/%s holds %v (%v)", existing, entries, err)
		}
	}
}

// executableChecksum relies on the linker for this.
func TestExecutable_StartsWithItsBuildID(t *testing.T) {
	name, err := os.Executable()
	must(t, err)
	id, err := exec.CommandContext(t.Context(), "go", "tool", "buildid", name).Output()
	must(t, err)
	data, err := os.ReadFile(name)
	must(t, err)

	if id = bytes.TrimSpace(id); len(id) == 0 || !bytes.Contains(data[:buildIDBytes], id) {
		t.Errorf("the first %d bytes lack the build ID %q", buildIDBytes, id)
	}
}
