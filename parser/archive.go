package parser

import (
	"archive/tar"
	"bufio"
	"bytes"
	"errors"
	"fmt"
	"io"
	"path"
	"strconv"
	"strings"

	"zlog/internal/input/evidence"

	"github.com/klauspost/compress/gzip"
	"github.com/klauspost/compress/zstd"
)

// Size limits for decompression and format detection.
const (
	ratioExemptBytes = 64 << 20 // output up to this size is exempt from the compression ratio limit
	minProbeBytes    = 1 << 20  // output up to this size is parsed whatever its ratio; see limitedDecompressor
	headBytes        = 8 << 10  // bytes inspected to detect the type of an input
	maxZstdWindow    = 32 << 20 // zstd -19 uses 8 MiB; --long asks for 128 MiB
)

// containerKind is the compression or archive format of an input, according to its magic number.
type containerKind uint8

const (
	containerNone containerKind = iota
	containerGzip
	containerZstd
	containerTar
	containerZip
	containerUnsupported // an unsupported compression format
	containerCpio
	containerJournal // a binary systemd journal
	containerEventLog
	containerDocument // in a format other than zip
)

// unsupportedFormatMessages holds the error message for each container format that cannot be read.
var unsupportedFormatMessages = map[containerKind]string{
	containerUnsupported: "unsupported compression (gzip, zstd, tar and zip are supported); unpack it first",
	containerCpio:        "cpio archives are not supported; unpack it first",
	containerJournal:     "binary systemd journal; export it with: journalctl -o json --all --file FILE > journal.json",
	containerEventLog:    "binary Windows event log; save it as CSV in Event Viewer",
	containerDocument:    documentRemedy,
}

func detectContainer(head []byte) containerKind {
	switch {
	case bytes.HasPrefix(head, []byte("\x1f\x8b")):
		return containerGzip
	case bytes.HasPrefix(head, []byte("\x28\xb5\x2f\xfd")),
		len(head) > 4 && head[0]&0xf0 == 0x50 && bytes.HasPrefix(head[1:], []byte("\x2a\x4d\x18")):
		return containerZstd
	case bytes.HasPrefix(head, []byte("PK\x03\x04")), bytes.HasPrefix(head, []byte("PK\x05\x06")):
		return containerZip
	case bytes.HasPrefix(head, []byte("\xfd7zXZ\x00")),
		bytes.HasPrefix(head, []byte("BZh")) && len(head) > 3 && isDigit(head[3]),
		bytes.HasPrefix(head, []byte("Rar!\x1a\x07")),
		bytes.HasPrefix(head, []byte("7z\xbc\xaf\x27\x1c")),
		bytes.HasPrefix(head, []byte("\x04\x22\x4d\x18")):
		return containerUnsupported
	case len(head) > 6 && bytes.HasPrefix(head, []byte("07070")) && strings.IndexByte("127", head[5]) >= 0,
		bytes.HasPrefix(head, []byte("\xc7\x71")):
		return containerCpio
	case bytes.HasPrefix(head, []byte("LPKSHHRH")):
		return containerJournal
	case bytes.HasPrefix(head, []byte("ElfFile\x00")):
		return containerEventLog
	case bytes.HasPrefix(head, []byte(`{\rtf1`)), bytes.HasPrefix(head, []byte("%PDF-")),
		bytes.HasPrefix(head, []byte("\xd0\xcf\x11\xe0\xa1\xb1\x1a\xe1")): // Word and Excel before 2007, and Outlook
		return containerDocument
	case isTar(head):
		return containerTar
	}
	return containerNone
}

// isTar reports whether head starts with a tar header. It verifies the checksum, because old tar formats have no magic
// number.
func isTar(head []byte) bool {
	if len(head) < 512 || head[0] == 0 {
		return false
	}
	want, err := strconv.ParseInt(string(bytes.Trim(head[148:156], " \x00")), 8, 64)
	if err != nil {
		return false
	}

	sum := int64(0)
	for i, c := range head[:512] {
		if i >= 148 && i < 156 {
			c = ' '
		}
		sum += int64(c)
	}
	return sum == want
}

// detectAndRead detects whether r is compressed, an archive, an evidence file or a log, and reads it accordingly. depth
// is the number of enclosing layers; a compressed tar counts as one.
func (sr *sourceReader) detectAndRead(name string, r io.Reader, depth int) {
	peeker := getPeekReader(r)
	defer putPeekReader(peeker)

	head, err := peeker.Peek(headBytes)
	if len(head) == 0 && err != nil && err != io.EOF {
		sr.fail(name, fmt.Errorf("read %s: %w", name, err))
		return
	}

	kind := detectContainer(head)
	if kind != containerNone && supportKind(name, nil) == evidence.KindSupportFile { // such as a compressed profile
		kind = containerNone
	}
	if kind != containerNone && unsupportedFormatMessages[kind] == "" && depth >= sr.opt.Limits.Depth {
		sr.fail(name, fmt.Errorf("%s: more than %d nested archives or compression layers; raise --max-depth",
			name, sr.opt.Limits.Depth))
		return
	}

	mayHoldTar := kind == containerGzip || kind == containerZstd || kind == containerTar
	if depth == 0 && mayHoldTar {
		tooMany, rest := sr.checkEntries(peeker, kind)
		if tooMany {
			sr.fail(name, tooManyEntriesError(name, sr.opt.Limits.Entries+1, sr.opt.Limits))
			return
		}
		peeker = bufio.NewReader(rest)
	}

	switch kind {
	case containerGzip, containerZstd:
		compressed := &countingReader{r: peeker}
		decompressor, err := newDecompressor(compressed, kind)
		if err != nil {
			sr.fail(name, fmt.Errorf("read %s: %w", name, err))
			return
		}
		defer decompressor.Close()

		limited := &limitedDecompressor{name: name, r: decompressor, in: &compressed.n, lim: sr.opt.Limits}
		sr.readDecompressed(name, limited, depth)
	case containerTar:
		sr.readTar(name, peeker, depth+1)
	case containerZip:
		sr.readZip(name, peeker, depth+1)
	case containerUnsupported, containerCpio, containerJournal, containerEventLog, containerDocument:
		sr.fail(name, fmt.Errorf("%s: %s", name, unsupportedFormatMessages[kind]))
	default:
		sr.readLogOrEvidence(name, peeker)
	}
}

func newDecompressor(r io.Reader, kind containerKind) (io.ReadCloser, error) {
	if kind == containerGzip {
		return gzip.NewReader(r)
	}
	z, err := zstd.NewReader(
		r,
		zstd.WithDecoderConcurrency(1),
		zstd.WithDecoderLowmem(true),
		zstd.WithDecoderMaxWindow(maxZstdWindow),
	)
	if err != nil {
		return nil, err
	}
	return z.IOReadCloser(), nil
}

// readDecompressed reads the output of a decompressor. A tar directly inside does not count as another layer.
func (sr *sourceReader) readDecompressed(name string, r io.Reader, depth int) {
	br := bufio.NewReaderSize(r, headBytes)
	head, err := br.Peek(headBytes)
	if isTar(head) {
		sr.readTar(name, br, depth+1)
		return
	}

	// A file that the user named is always read, and so is a damaged one, whose error must be reported.
	damaged := err != nil && err != io.EOF
	if sr.isNamedByUser(name) || damaged || !isOtherData(name, head) {
		sr.detectAndRead(name, br, depth+1)
	}
}

// isNamedByUser reports whether an input was given as an argument, rather than found in a directory or an archive.
func (sr *sourceReader) isNamedByUser(name string) bool { return !sr.inDirectory && name == sr.root }

// limitedDecompressor wraps a decompressor and fails when its output exceeds the size or ratio limit.
//
// Parsing the exempt 64 MiB takes many seconds if the lines are tiny, whereas decompressing them takes milliseconds. So
// output that nears the ratio limit is held back until it is known whether the limit will be exceeded.
type limitedDecompressor struct {
	name     string
	r        io.Reader
	in       *int64 // compressed bytes: read so far or, in a zip archive, in total
	out      int64
	declared int64 // the size of the whole output according to a zip archive, or 0
	lim      Limits
	held     [][]byte // decompressed, but not yet returned
	err      error    // returned once held is empty
}

func (d *limitedDecompressor) Read(p []byte) (int, error) {
	if len(d.held) == 0 && d.err == nil && d.nearsRatioLimit() {
		d.holdBack()
	}

	if len(d.held) > 0 {
		n := copy(p, d.held[0])
		d.held[0] = d.held[0][n:]
		if len(d.held[0]) == 0 {
			d.held[0] = nil
			d.held = d.held[1:]
		}
		return n, nil
	}

	if d.err != nil {
		return 0, d.err
	}
	return d.decompress(p)
}

// holdBack decompresses for as long as the output nears the ratio limit. If it then exceeds the limit, what was held
// back is dropped.
func (d *limitedDecompressor) holdBack() {
	var previous []byte
	buf := make([]byte, 32<<10)

	for d.err == nil && d.nearsRatioLimit() {
		var n int
		n, d.err = d.decompress(buf)
		if n == 0 {
			continue
		}

		if !bytes.Equal(buf[:n], previous) { // such output mostly repeats, and then needs no more memory
			previous = bytes.Clone(buf[:n])
		}
		d.held = append(d.held, previous)
	}

	if d.out > ratioExemptBytes && checkExpansion(d.name, d.out, *d.in, d.lim) != nil {
		d.held = nil
	}
}

// nearsRatioLimit reports whether the output is still exempt from the ratio limit, but exceeds half of it. The margin
// is needed because a decompressor reads its input ahead.
func (d *limitedDecompressor) nearsRatioLimit() bool {
	return d.out >= minProbeBytes && d.out <= ratioExemptBytes && max(d.out, d.declared)/int64(d.lim.Ratio) > *d.in/2
}

// decompress reads from the decompressor and checks the limits.
func (d *limitedDecompressor) decompress(p []byte) (int, error) {
	n, err := d.r.Read(p)
	d.out += int64(n)

	if e := checkExpansion(d.name, d.out, *d.in, d.lim); e != nil {
		return n, e
	}
	if errors.Is(err, zstd.ErrWindowSizeExceeded) {
		err = fmt.Errorf("zstd window above %d MiB; unpack it first", maxZstdWindow>>20)
	}
	return n, err
}

// checkExpansion returns an error if expanding in bytes to out bytes exceeds the size or ratio limit.
func checkExpansion(name string, out, in int64, lim Limits) error {
	if out <= ratioExemptBytes && out <= lim.Bytes {
		return nil
	}
	if out > lim.Bytes {
		return fmt.Errorf("%s: decompresses to more than %d bytes; raise --max-bytes", name, lim.Bytes)
	}
	if out/int64(lim.Ratio) > in {
		return fmt.Errorf("%s: decompresses to more than %d times its size; raise --max-ratio", name, lim.Ratio)
	}
	return nil
}

// readTar reads the members of a tar archive in order.
func (sr *sourceReader) readTar(name string, r *bufio.Reader, depth int) {
	archive := tar.NewReader(r)
	for entry := 1; !sr.stopped; entry++ {
		if sr.ctx.Err() != nil {
			sr.fail(name, fmt.Errorf("read %s: %w", name, sr.ctx.Err()))
			return
		}

		header, err := archive.Next()
		if err == io.EOF {
			if !skipToNextTar(r) {
				return
			}
			archive = tar.NewReader(r)
			continue
		}
		if err != nil && !errors.Is(err, tar.ErrInsecurePath) {
			hint := ""
			if errors.Is(err, io.ErrUnexpectedEOF) {
				hint = "; the archive is incomplete, so get a new copy"
			}
			sr.fail(name, fmt.Errorf("read %s: entry %d: %w%s", name, entry, err, hint))
			return
		}

		if entry > sr.opt.Limits.Entries {
			sr.fail(name, tooManyEntriesError(name, entry, sr.opt.Limits))
			return
		}

		switch header.Typeflag {
		case tar.TypeReg, '\x00', tar.TypeGNUSparse:
			sr.readMember(name, header.Name, entry, archive, depth)
		case tar.TypeDir, tar.TypeXGlobalHeader:
		default:
			sr.rejectMember(name, header.Name, entry, "is a "+tarTypeName(header.Typeflag)+", not a file")
		}
	}
}

// skipToNextTar skips the padding after a tar archive and reports whether another one follows, as after cat a.tar
// b.tar.
func skipToNextTar(r *bufio.Reader) bool {
	for {
		block, err := r.Peek(512)
		if err != nil || len(bytes.Trim(block, "\x00")) > 0 {
			return isTar(block)
		}
		if _, err := r.Discard(len(block)); err != nil {
			return false
		}
	}
}

func tarTypeName(flag byte) string {
	switch flag {
	case tar.TypeSymlink, tar.TypeLink:
		return "link"
	case tar.TypeChar, tar.TypeBlock:
		return "device"
	case tar.TypeFifo:
		return "pipe"
	}
	return fmt.Sprintf("entry of type %q", flag)
}

func tooManyEntriesError(name string, entry int, lim Limits) error {
	return fmt.Errorf("%s: entry %d: more than %d files; raise --max-entries", name, entry, lim.Entries)
}

// rejectMember records an error for an archive member that is not read because of its name or type.
func (sr *sourceReader) rejectMember(archive, name string, entry int, why string) {
	sr.fail(archive+"/"+name, fmt.Errorf("%s: entry %d: %q %s", archive, entry, name, why))
}

// readMember reads one file of an archive if it looks like a log.
func (sr *sourceReader) readMember(archive, name string, entry int, r io.Reader, depth int) {
	name = strings.TrimLeft(name, "/") // from tar --absolute-names; harmless, since nothing is extracted
	if !staysInsideArchive(name) {
		sr.rejectMember(archive, name, entry, "has a path outside the archive")
		return
	}

	br := bufio.NewReaderSize(r, headBytes)
	head, err := br.Peek(headBytes)
	if err != nil && err != io.EOF && len(head) == 0 {
		sr.fail(archive+"/"+name, fmt.Errorf("read %s/%s: %w", archive, name, err))
		return
	}

	if path.Base(name) == "manifest.json" && IsOwnOutput(head) {
		sr.isBundle = true // the members that follow are copies of logs
	}

	head, br = extendHead(name, head, br)
	if !looksLikeLog(name, head) {
		if err := checkSkipped(archive+"/"+name, name, head); err != nil {
			sr.fail(archive+"/"+name, err)
		}
		return
	}

	from := len(sr.sources)
	sr.detectAndRead(archive+"/"+name, br, depth)
	for i := from; i < len(sr.sources); i++ {
		sr.sources[i].Copy = sr.isBundle
	}
}
