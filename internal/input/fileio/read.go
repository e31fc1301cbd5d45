package fileio

import (
	"fmt"
	"io"
	"os"

	"zlog/parser"
)

// ReadText reads a whole text file and converts it to UTF-8. It fails if the file is larger than limit, which guards
// against a device or a log that was named by mistake.
func ReadText(name string, limit int64) ([]byte, error) {
	f, err := os.Open(name)
	if err != nil {
		return nil, err
	}
	defer f.Close()
	data, err := io.ReadAll(io.LimitReader(f, limit+1))
	if err == nil && int64(len(data)) > limit {
		err = fmt.Errorf("%s: file exceeds the limit of %d bytes", name, limit)
	}
	return parser.ToUTF8(data), err
}

// Head returns up to the first 8 KB of a file, or nil if the file cannot be opened.
func Head(name string) []byte {
	f, err := os.Open(name)
	if err != nil {
		return nil
	}
	defer f.Close()
	head := make([]byte, 8<<10)
	n, _ := io.ReadFull(f, head)
	return head[:n]
}
