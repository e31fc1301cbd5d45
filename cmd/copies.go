package cmd

import (
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"zlog/internal/fileio"
	"zlog/internal/follow"
	"zlog/internal/report"
	"zlog/parser"
)

// copiesFile lists, in a folder of redacted copies, which files these are: they may be renewed, and nothing else.
const copiesFile = ".zlog-copies"

// sparesLogs refuses to write copies over a log that is read, or over anything else that was there before. names are those of the
// copies, by source.
func sparesLogs(sources []*parser.Source, names map[string][]string, dir string) error {
	type file struct{ dev, ino uint64 } // 0 where files have none: then all are compared
	read := map[file][]fs.FileInfo{}
	called := map[fs.FileInfo]string{}
	for _, s := range sources {
		if info, err := os.Stat(s.Name); err == nil {
			dev, ino := follow.Inode(info)
			read[file{dev, ino}] = append(read[file{dev, ino}], info)
			called[info] = s.Name
		}
	}
	before := map[string]bool{}
	for _, name := range knownCopies(dir) {
		before[name] = true
	}
	for _, s := range sources {
		for _, name := range names[s.Name] {
			path := filepath.Join(dir, name)
			info, err := os.Stat(path)
			if err != nil {
				continue
			}
			dev, ino := follow.Inode(info)
			for _, log := range read[file{dev, ino}] {
				if os.SameFile(log, info) {
					return fmt.Errorf("redact: the copy %s would replace the log %s: write to a folder of its own, such as -o redacted/", report.Safe(path), report.Safe(called[log]))
				}
			}
			if info.Size() > 0 && !before[name] {
				return fmt.Errorf("redact: %s is there already, and is no copy that zlog knows of: write to a folder of its own, such as -o redacted/", report.Safe(path))
			}
		}
	}
	return nil
}

// knownCopies reads which files of a folder are redacted copies.
func knownCopies(dir string) []string {
	data, err := fileio.ReadText(filepath.Join(dir, copiesFile), mostConfig)
	if err != nil {
		return nil
	}
	return strings.Split(string(data), "\n")
}

// noteCopies adds to the list which copies are about to be put in place.
func noteCopies(dir string, names map[string][]string) error {
	if dir == "-" {
		return nil
	}
	all := knownCopies(dir)
	for _, list := range names {
		all = append(all, list...)
	}
	slices.Sort(all)
	all = slices.DeleteFunc(slices.Compact(all), func(name string) bool { return name == "" })
	return fileio.WritePrivate(filepath.Join(dir, copiesFile), strings.NewReader(strings.Join(all, "\n")+"\n"))
}

// isCopy says whether a file is a redacted copy that zlog wrote.
func isCopy(name string) bool {
	return slices.Contains(knownCopies(filepath.Dir(name)), filepath.Base(name))
}
