package cmd

import (
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestFollow_StateFileHasOneFollower(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	args := []string{"diagnose", "-f", "--resume", filepath.Join(dir, "state.json")}

	stdin, w := io.Pipe()
	ended := make(chan int)
	go func() { ended <- newEnv(stdin, io.Discard, io.Discard, builtinPack).run(t.Context(), args) }()
	fmt.Fprint(w, numberedRecords("", 1, 3)) // it returns once the first follower reads

	_, errOut, code := zlog(t, numberedRecords("", 1, 3), args...)
	if code != exitError || !strings.Contains(errOut, fmt.Sprint("in use by another zlog (PID ", os.Getpid())) {
		t.Errorf("the second follower ends with status %d: %s", code, errOut)
	}

	w.Close()
	<-ended
	if _, errOut, _ := zlog(t, numberedRecords("", 1, 3), args...); strings.Contains(errOut, "in use") {
		t.Errorf("after the first has ended: %s", errOut)
	}
	if entries, _ := os.ReadDir(dir); len(entries) != 1 {
		t.Errorf("the directory has %v", entries)
	}
}
