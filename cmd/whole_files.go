package cmd

import (
	"zlog/internal/fileio"
	"zlog/rules"
)

// Bounds of files that are read whole.
const (
	mostRules    = rules.MaxFile
	mostConfig   = 8 << 20
	mostBaseline = 256 << 20
)

// readRules reads rule files.
func readRules(names []string) ([]rules.File, error) {
	var files []rules.File
	for _, n := range names {
		data, err := fileio.ReadText(n, mostRules)
		if err != nil {
			return nil, err
		}
		files = append(files, rules.File{Name: n, Text: string(data)})
	}
	return files, nil
}
