// Package testscope keeps "go test ./..." quick. By default, a test of many combinations tries a fixed sample of them,
// and a test that is slow even then, or needs a server, a browser or huge input, is skipped. With
// ZLOG_TEST_EXHAUSTIVE=1, everything runs.
package testscope

import (
	"hash/crc32"
	"maps"
	"os"
	"slices"
	"testing"
)

const exhaustiveEnv = "ZLOG_TEST_EXHAUSTIVE"

// Exhaustive reports whether every case is to be tested. It is false with -short.
func Exhaustive() bool { return os.Getenv(exhaustiveEnv) == "1" && !testing.Short() }

// SkipUnlessExhaustive skips the test in an ordinary run.
func SkipUnlessExhaustive(t testing.TB) {
	t.Helper()
	if !Exhaustive() {
		t.Skipf("NOT RUN: set %s=1, without -short", exhaustiveEnv)
	}
}

// SkipUnlessExhaustiveOrRace skips a slow test of concurrent code in an ordinary run. It ignores -short, so that the
// test also runs in "./check.sh race".
func SkipUnlessExhaustiveOrRace(t testing.TB) {
	t.Helper()
	if os.Getenv(exhaustiveEnv) != "1" {
		t.Skipf("NOT RUN: set %s=1", exhaustiveEnv)
	}
}

// Sample returns n evenly spaced cases, or all cases in an exhaustive run. The choice depends on the test's name, so
// it is the same in every run, and tests that share a list cover different parts of it.
func Sample[T any](t testing.TB, cases []T, n int) []T {
	if Exhaustive() || len(cases) <= n {
		return cases
	}
	offset := int(crc32.ChecksumIEEE([]byte(t.Name())) % uint32(len(cases)))
	sample := make([]T, n)
	for i := range sample {
		sample[i] = cases[(offset+i*len(cases))/n]
	}
	return sample
}

// SampleMap is like Sample, for cases that have names.
func SampleMap[T any](t testing.TB, cases map[string]T, n int) map[string]T {
	sample := map[string]T{}
	for _, name := range Sample(t, slices.Sorted(maps.Keys(cases)), n) {
		sample[name] = cases[name]
	}
	return sample
}

// Choose returns the value for the kind of run, such as a number of rounds.
func Choose[T any](ordinary, exhaustive T) T {
	if Exhaustive() {
		return exhaustive
	}
	return ordinary
}
