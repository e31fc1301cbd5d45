package cmd

import (
	"zlog/internal/input/fileio"
	"zlog/rules"
)

// Size limits for files that are read into memory.
const (
	maxRuleFileBytes   = rules.MaxFileBytes
	maxIgnoreFileBytes = 8 << 20
	maxReportBytes     = 256 << 20
)

// readRuleFiles returns the contents of the named rule files.
func readRuleFiles(names []string) ([]rules.File, error) {
	var files []rules.File
	for _, n := range names {
		data, err := fileio.ReadText(n, maxRuleFileBytes)
		if err != nil {
			return nil, err
		}
		files = append(files, rules.File{Name: n, Text: string(data)})
	}
	return files, nil
}
