package loader

import (
	"bytes"
	"io"
	"testing"
)

func TestTail_KeepsLinesWhole(t *testing.T) {
	p, err := newFileSpooler("x")
	if err != nil {
		t.Fatal(err)
	}
	defer p.close()

	a, b := &lineBuffer{spooler: p}, &lineBuffer{spooler: p}
	for _, w := range []struct {
		t    *lineBuffer
		text string
	}{{a, "old "}, {b, "new 1\nnew"}, {a, "1\nold 2\nold"}, {b, " 2\n"}} {
		if err := w.t.write([]byte(w.text)); err != nil {
			t.Fatal(err)
		}
	}
	if err := a.flush(); err != nil {
		t.Fatal(err)
	}
	p.finish()

	got, _ := io.ReadAll(p.newReader())
	if want := "new 1\nold 1\nold 2\nnew 2\nold"; string(got) != want {
		t.Errorf("%q, want %q", got, want)
	}

	long := &lineBuffer{spooler: p}
	for range 3 {
		if err := long.write(bytes.Repeat([]byte("x"), maxPartialLine)); err != nil {
			t.Fatal(err)
		}
	}
	if len(long.partial) > maxPartialLine {
		t.Errorf("%d bytes wait for the end of their line", len(long.partial))
	}
}
