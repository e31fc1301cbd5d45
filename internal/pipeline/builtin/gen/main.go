// Command gen validates the rule pack in the current directory and writes its compiled form. "go generate" runs it.
package main

import (
	"fmt"
	"os"

	"zlog/internal/pipeline/builtin"
)

func main() {
	data, err := builtin.Compile(os.DirFS("."))
	if err == nil {
		err = os.WriteFile(builtin.CompiledFile, data, 0o644)
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}
