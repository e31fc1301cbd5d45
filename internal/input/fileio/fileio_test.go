package fileio

import (
	"errors"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestWriteFile(t *testing.T) {
	dir := t.TempDir()
	file := filepath.Join(dir, "report.json")
	for _, content := range []string{"first", "second, longer"} {
		if err := WriteFile(file, []byte(content)); err != nil {
			t.Fatal(err)
		}
		if got, err := os.ReadFile(file); err != nil || string(got) != content {
			t.Errorf("the file has %q (%v), want %q", got, err, content)
		}
	}
	if info, err := os.Stat(file); err != nil || info.Mode().Perm() != 0o644 {
		t.Errorf("mode %v (%v), want 0644", info.Mode(), err)
	}
	t.Run("a link's target is replaced, and the link stays", func(t *testing.T) {
		link := filepath.Join(dir, "link")
		if err := os.Symlink(file, link); err != nil {
			t.Skip(err)
		}
		if err := WriteFile(link, []byte("third")); err != nil {
			t.Fatal(err)
		}
		if got, _ := os.ReadFile(file); string(got) != "third" {
			t.Errorf("the target has %q", got)
		}
		if info, err := os.Lstat(link); err != nil || info.Mode()&os.ModeSymlink == 0 {
			t.Errorf("the link is gone: %v %v", info, err)
		}
		os.Remove(link)
	})
	t.Run("a failure names the file and leaves nothing", func(t *testing.T) {
		err := WriteFile(filepath.Join(dir, "none", "x"), nil)
		if err == nil || !errors.Is(err, os.ErrNotExist) || strings.Contains(err.Error(), ".zlog-") {
			t.Errorf("error %v", err)
		}
		if err := os.Mkdir(filepath.Join(dir, "folder"), 0o755); err != nil {
			t.Fatal(err)
		}
		if err := WriteFile(filepath.Join(dir, "folder"), []byte("x")); err == nil {
			t.Error("a folder was overwritten")
		}
		if entries, _ := os.ReadDir(dir); len(entries) != 2 {
			t.Errorf("left behind: %v", entries)
		}
	})
}

func TestBuffer_LongInputGoesToDisk(t *testing.T) {
	for _, size := range []int{0, 1, maxMemoryBytes, maxMemoryBytes + 1, 3 * maxMemoryBytes} {
		var temp TempFiles
		in := strings.Repeat("0123456789\n", size/11+1)[:size]
		held, err := temp.Buffer(strings.NewReader(in))
		if err != nil {
			t.Fatal(err)
		}
		for range 2 {
			got, err := io.ReadAll(io.NewSectionReader(held, 0, held.Size()))
			if err != nil || string(got) != in {
				t.Errorf("%d bytes: %d came back: %v", size, len(got), err)
			}
		}
		if spooled := len(temp.files) > 0; spooled != (size > maxMemoryBytes) {
			t.Errorf("%d bytes: on disk: %v", size, spooled)
		}
		temp.RemoveAll()
	}
}
