package panics

import (
	"errors"
	"io"
	"regexp"
	"testing"
)

func TestCatch_ReturnsOrdinaryError(t *testing.T) {
	if err := Catch(func() error { return io.EOF }); !errors.Is(err, io.EOF) {
		t.Errorf("got %v", err)
	}
}

func TestGroup_PanicReachesCallerWithItsSite(t *testing.T) {
	err := Catch(func() error {
		var g Group
		g.Go(func() {})
		g.Go(func() { panic("first line\nsecond line") })
		g.Wait()
		return nil
	})
	want := regexp.MustCompile(`^internal error at panics/panics_test\.go:\d+: first line; [^\n]*$`)
	if err == nil || !want.MatchString(err.Error()) {
		t.Errorf("got %v", err)
	}
}
