package multimatch

import (
	"cmp"
	"math"
	"math/bits"
	"slices"
)

// A BlockFinder finds many literals in a large block of bytes, using Wu and Manber's algorithm (TR-94-17, 1994) on
// four-byte sequences. Long and short literals have separate tables, so that a few short ones do not slow down the
// rest.
//
// A BlockFinder is immutable and safe for concurrent use.
type BlockFinder struct {
	long, short *wuManber
}

// A Literal is a string to search for, with the index of whatever it belongs to.
type Literal struct {
	Text  string
	Owner int
}

// A Hit is the offset at which a literal starts, with the literal's owner.
type Hit struct{ At, Owner int }

// GramCounts counts how often each four-byte sequence occurs in ordinary log lines, indexed by its hash.
type GramCounts [1 << hashBits]uint16

// CountGrams adds the four-byte sequences of lines to c.
func CountGrams[T string | []byte](c *GramCounts, lines T) {
	for end := 4; end <= len(lines); end++ {
		if n := &c[hash4(load4(lines, end))]; *n < math.MaxUint16 {
			*n++
		}
	}
}

// MinLongLiteral is the length from which a literal goes into the long table.
const MinLongLiteral = 12

// MinLiteral is the length of the shortest literal that can be searched for.
const MinLiteral = 4

// NewBlockFinder returns a finder for ls. It uses lines, which may be nil, to choose the rarest part of each literal.
func NewBlockFinder(ls []Literal, lines *GramCounts) *BlockFinder {
	var long, short []Literal
	for _, l := range ls {
		if len(l.Text) >= MinLongLiteral {
			long = append(long, l)
		} else {
			short = append(short, l)
		}
	}
	return &BlockFinder{newWuManber(long, lines), newWuManber(short, lines)}
}

// Find appends every occurrence of every literal to out, in no particular order.
func (f *BlockFinder) Find(block []byte, out []Hit) []Hit {
	return f.short.find(block, f.long.find(block, out))
}

// wuManber slides a window, as long as the shortest literal, over the input. The window's last four bytes determine how
// far it can shift without missing a literal. If the shift is zero, the window stops and is compared with the literals'
// own windows.
//
//	literal    …controller/raft/mesh…
//	window            [ler/raft/mes]       the m bytes that reduce shifts the least
type wuManber struct {
	m     int                        // length of the shortest literal, and of every window
	shift *[1 << hashBits]uint8      // by hash of the window's last four bytes
	tags  *[1 << tagBits / 64]uint64 // bit set of the tags of all windows
	slots int                        // number of tag bits that select a slot
	start []int32                    // slot i is all[start[i]:start[i+1]]
	all   []window                   // ordered by slot
	texts []Literal                  // parallel to all
}

// A window is the offset and hash of the part of a literal that the search looks for. It is kept small so that all
// windows stay in the CPU cache.
type window struct {
	tag uint64 // see windowTag
	at  int32
}

// windowTag hashes the m-byte window that ends at end, using its first four and up to its last eight bytes. The upper
// bits are the best distributed.
func windowTag[T string | []byte](b T, end, m int) uint64 {
	v := uint64(load4(b, end))
	if m >= 8 {
		v = load8(b, end)
	}
	return (v ^ uint64(load4(b, end-m+4))*0xC2B2AE3D27D4EB4F) * 0x9E3779B97F4A7C15
}

const (
	hashBits = 15 // 32 KB of shifts, which fit in the L1 cache
	tagBits  = 16 // a few hundred of the 65,536 bits are set
)

func hash4(v uint32) uint32 { return v * 0x9E3779B1 >> (32 - hashBits) }

func newWuManber(literals []Literal, lines *GramCounts) *wuManber {
	if len(literals) == 0 {
		return nil
	}

	w := &wuManber{m: math.MaxUint8, shift: new([1 << hashBits]uint8), tags: new([1 << tagBits / 64]uint64)}
	for _, l := range literals {
		w.m = min(w.m, len(l.Text))
	}

	for i := range w.shift {
		w.shift[i] = uint8(w.m - 3)
	}

	order := make([]*Literal, len(literals))
	for i := range literals {
		order[i] = &literals[i]
	}
	slices.SortStableFunc(order, func(a, b *Literal) int { return cmp.Compare(len(a.Text), len(b.Text)) })

	w.slots = bits.Len(uint(len(literals)))
	w.start = make([]int32, 1<<w.slots+2)
	windows := make([]window, len(literals))
	for i, l := range order {
		at := w.cheapestWindow(l.Text, lines)
		for end := 4; end <= w.m; end++ {
			h := hash4(load4(l.Text, at+end))
			w.shift[h] = min(w.shift[h], uint8(w.m-end))
		}
		tag := windowTag(l.Text, at+w.m, w.m)
		windows[i] = window{tag, int32(at)}
		bit := tag >> (64 - tagBits)
		w.tags[bit/64] |= 1 << (bit % 64)
		w.start[w.slot(tag)+2]++
	}

	for i := range w.start[1:] {
		w.start[i+1] += w.start[i]
	}

	w.all = make([]window, len(literals))
	w.texts = make([]Literal, len(literals))
	for i, l := range order { // start[slot+1] is the slot's insertion point, and finally its end
		next := &w.start[w.slot(windows[i].tag)+1]
		w.all[*next] = windows[i]
		w.texts[*next] = *l
		*next++
	}
	return w
}

// slot returns the hash slot of a tag.
func (w *wuManber) slot(tag uint64) int {
	return int(tag >> (64 - w.slots))
}

// cheapestWindow returns the offset of the window in text that slows the search of ordinary lines the least. Each
// four-byte sequence costs its frequency times the shift that it takes away. The last one costs most, since it causes a
// stop.
func (w *wuManber) cheapestWindow(text string, lines *GramCounts) int {
	best, minCost := 0, -1
	for at := 0; lines != nil && at+w.m <= len(text); at++ {
		cost := 0
		for end := 4; end <= w.m; end++ {
			h := hash4(load4(text, at+end))
			loss := max(0, int(w.shift[h])-(w.m-end))
			if end == w.m && loss > 0 { // otherwise another literal already stops here
				loss += stopCost
			}
			cost += int(lines[h]) * loss
		}
		if minCost < 0 || cost < minCost {
			best, minCost = at, cost
		}
	}
	return best
}

// stopCost is the cost of a stop relative to shifting by one byte. It is high because the comparison waits for memory.
const stopCost = 150

// load4 reads the four bytes before end. The compiler turns this into a single load.
func load4[T string | []byte](b T, end int) uint32 {
	b = b[end-4 : end]
	return uint32(b[0]) | uint32(b[1])<<8 | uint32(b[2])<<16 | uint32(b[3])<<24
}

// load8 reads the eight bytes before end.
func load8[T string | []byte](b T, end int) uint64 {
	return uint64(load4(b, end-4)) | uint64(load4(b, end))<<32
}

const (
	// ScanParts is the number of equal parts of a block that a BlockFinder scans in an interleaved way.
	ScanParts = 6
	// maxStops is the number of stops that are buffered before they are compared.
	maxStops = 1 << 10
)

// find appends every occurrence of a literal in b to out. It alternates between collecting stops and comparing them.
func (w *wuManber) find(b []byte, out []Hit) []Hit {
	const minInterleaved = 4 << 10 // smaller blocks are not worth interleaving
	if w == nil || len(b) < minInterleaved || len(b) > math.MaxInt32 {
		return scanRange(w, b, 0, len(b), out)
	}

	var ends, last [ScanParts]int
	for i := range ends {
		ends[i], last[i] = i*len(b)/ScanParts, (i+1)*len(b)/ScanParts-1
	}
	ends[0], last[ScanParts-1] = w.m, len(b)

	var stops [maxStops]int32
	for {
		n := w.scan(b, &ends, &last, &stops)
		if n == 0 {
			break
		}
		for _, end := range w.filterStops(b, stops[:n]) {
			out = compareWindow(w, b, int(end), out)
		}
	}

	for i, end := range ends {
		out = scanRange(w, b, end, last[i], out)
	}
	return out
}

// scan advances one window in each part of b and records where they stop, until a part is nearly done or stops is full.
// Each table lookup depends on the previous one, so interleaving the parts lets the CPU overlap their latencies. The
// parts are disjoint ranges of window ends, so no stop is missed or recorded twice.
func (w *wuManber) scan(b []byte, ends, last *[ScanParts]int, stops *[maxStops]int32) (n int) {
	shift := w.shift
	for {
		rounds := (maxStops - n) / ScanParts
		for i := range ends {
			rounds = min(rounds, (last[i]-ends[i])/(w.m-3))
		}
		if rounds <= 0 {
			return n
		}

		// Separate variables stay in registers.
		e0 := ends[0]
		e1 := ends[1]
		e2 := ends[2]
		e3 := ends[3]
		e4 := ends[4]
		e5 := ends[5]

		for ; rounds > 0; rounds-- {
			e0, n = advanceWindow(e0, shift[hash4(load4(b, e0))], stops, n)
			e1, n = advanceWindow(e1, shift[hash4(load4(b, e1))], stops, n)
			e2, n = advanceWindow(e2, shift[hash4(load4(b, e2))], stops, n)
			e3, n = advanceWindow(e3, shift[hash4(load4(b, e3))], stops, n)
			e4, n = advanceWindow(e4, shift[hash4(load4(b, e4))], stops, n)
			e5, n = advanceWindow(e5, shift[hash4(load4(b, e5))], stops, n)
		}
		*ends = [ScanParts]int{e0, e1, e2, e3, e4, e5}
	}
}

// advanceWindow shifts the window that ends at end. If shift is zero, it records a stop and advances by one byte.
func advanceWindow(end int, shift uint8, stops *[maxStops]int32, n int) (int, int) {
	if shift == 0 {
		stops[n&(maxStops-1)] = int32(end)
		return end + 1, n + 1
	}
	return end + int(shift), n
}

// filterStops keeps the stops whose tag belongs to some literal. It avoids a branch, which would be unpredictable.
func (w *wuManber) filterStops(b []byte, stops []int32) []int32 {
	n := 0
	for _, end := range stops {
		bit := windowTag(b, int(end), w.m) >> (64 - tagBits)
		stops[n] = end
		n += int(w.tags[bit/64] >> (bit % 64) & 1)
	}
	return stops[:n]
}

// scanRange searches the windows that end between end and last, without interleaving.
func scanRange(w *wuManber, b []byte, end, last int, out []Hit) []Hit {
	if w == nil {
		return out
	}
	for end = max(end, w.m); end <= last; {
		h := hash4(load4(b, end))
		s := w.shift[h]
		if s == 0 {
			out, s = compareWindow(w, b, end, out), 1
		}
		end += int(s)
	}
	return out
}

// compareWindow appends a hit for each literal whose window ends at end.
func compareWindow(w *wuManber, b []byte, end int, out []Hit) []Hit {
	tag := windowTag(b, end, w.m)
	slot := w.slot(tag)
	for i := w.start[slot]; i < w.start[slot+1]; i++ {
		if w.all[i].tag != tag {
			continue
		}
		t := &w.texts[i]
		at := end - w.m - int(w.all[i].at)
		if at >= 0 && len(b)-at >= len(t.Text) && string(b[at:at+len(t.Text)]) == t.Text {
			out = append(out, Hit{at, t.Owner})
		}
	}
	return out
}
