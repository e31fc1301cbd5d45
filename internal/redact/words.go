package redact

import (
	_ "embed"
	"iter"
	"strings"
	"unicode"
)

// plainWords are words of plain English and of the trade that OpenZiti's own texts lack.
//
//go:embed words.txt
var plainWords string

// words replaces the words of a text that zlog does not know: all of them, or those that have a token or are written as names are. The
// others are counted, for a person to look at.
func (r *Redactor) words(s string, all bool) string {
	var b *strings.Builder
	last := 0
	for from, to := range r.unknownWords(s) {
		if all && r.mode < Strict && drawn(s[from:to]) && (hash(s[from:to]) || classBefore(s[:from], holdsPrivate) == ID) {
			continue // circuit=1gW.Bb0aI, a commit
		}
		if v := r.book.find(s[from:to]); !all && (v == nil || v.token == "") && !r.likeAName(s[from:to]) {
			r.note(s[from:to])
			continue
		}
		if b == nil {
			b = &strings.Builder{}
		}
		b.WriteString(s[last:from])
		b.WriteString(r.put(Word, s[from:to]))
		last = to
	}
	if b == nil {
		return s
	}
	b.WriteString(s[last:])
	return b.String()
}

// likeAName says whether a word is written as names are: Lucia, hera-2, kappa_crm, Zürich. Ids that a program drew, versions and
// SYSLOG_IDENTIFIER are not.
func (r *Redactor) likeAName(word string) bool {
	if first := strings.TrimPrefix(word, "v")[:1]; first >= "0" && first <= "9" || strings.ToUpper(word) == word || drawn(word) {
		return false
	}
	is := word[0] >= 'A' && word[0] <= 'Z'
	for i := range len(word) {
		if word[i] == '-' && r.isToken(word[i+1:]) { // cust-customer-1
			return false
		}
		is = is || word[i] >= 0x80 || i > 0 && i < len(word)-1 && (word[i] == '-' || word[i] == '_')
	}
	return is
}

// unknownWords gives where the words stand that zlog does not know. Names of functions and files of source code are none.
func (r *Redactor) unknownWords(s string) iter.Seq2[int, int] {
	return func(yield func(from, to int) bool) {
		code := 0 // until there
		for i := 0; i < len(s); i++ {
			if i >= code && (i == 0 || s[i-1] <= ' ') {
				end := i
				for end < len(s) && s[end] > ' ' {
					end++
				}
				if ofSource(s[i:end]) || strings.HasSuffix(s[:i], "created by ") {
					i, code = end, end
					continue
				}
				code = end
			}
			from := i
			for i < len(s) && !partsWords(s[i]) {
				i++
			}
			word := strings.TrimLeftFunc(s[from:i], frame)
			from = i - len(word)
			word = strings.TrimRight(strings.TrimRightFunc(word, frame), ".!?-_")
			if sourceFile(word) && !program[word[strings.LastIndexByte(word, '.')+1:]] { // petra.yml
				word = word[:strings.LastIndexByte(word, '.')]
			}
			if len(word) < 2 || strings.IndexFunc(word, letterOrDigit) < 0 || figure(word) || r.knows(word) || r.isToken(word) || r.keeps(word) || sourceFile(word) {
				continue
			}
			if !yield(from, from+len(word)) {
				return
			}
		}
	}
}

// program holds the endings of files whose names programmers chose.
var program = set(`go c h s py js ts rs java sh so dll exe service sock pid lock tmp`)

// frame: a sign beyond ASCII that is in no word, such as those that a program draws boxes with.
func frame(c rune) bool { return c >= 0x80 && !letterOrDigit(c) }

func letterOrDigit(c rune) bool { return unicode.IsLetter(c) || unicode.IsDigit(c) }

// ofSource says whether what stands between two blanks names a place in source code, as dumps of a stack do:
//
//	github.com/openziti/ziti/controller/raft.(*BoltDbFsm).Apply(0xc0001b2000,    /src/controller/raft/fsm.go:201    main.main()
func ofSource(s string) bool {
	if strings.Contains(s, ".go:") || strings.Contains(s, "(*") || strings.HasPrefix(s, "*") && strings.Contains(s, ".") {
		return true
	}
	call := strings.IndexByte(s, '(')
	if call < 0 {
		call = len(s)
	}
	dot := strings.IndexByte(s[strings.LastIndexByte(s[:call], '/')+1:call], '.')
	return dot > 0 && (call < len(s) || strings.HasPrefix(s, "github.com/"))
}

// quoted replaces what stands in brackets or quotes behind a word that tells whose it is: client[max], identity 'west'.
func (r *Redactor) quoted(s string, depth int) string {
	var out []byte
	last := 0
	for i := 1; i < len(s); i++ {
		if s[i] != '[' && s[i] != '\'' && s[i] != '"' {
			continue
		}
		closing := s[i]
		if closing == '[' {
			closing = ']'
		}
		end := strings.IndexByte(s[i+1:], closing)
		if end < 0 {
			break
		}
		if c := classBefore(s[:i], holdsPrivate); c != Name && c != ID && classOfLast(s[:i]) {
			out = r.private(append(out, s[last:i+1]...), c, s[i+1:i+1+end], depth+1)
			last = i + 1 + end
		}
		i += end + 1
	}
	if out == nil {
		return s
	}
	return string(append(out, s[last:]...))
}

// classOfLast says whether the word that a text ends in tells whose it is what follows.
func classOfLast(s string) bool {
	s = strings.TrimRight(s, " =:")
	_, ok := wordClasses[strings.ToLower(s[strings.LastIndexFunc(s, func(c rune) bool { return c|0x20 < 'a' || c|0x20 > 'z' })+1:])]
	return ok
}

// partsWords: a sign that is in no word.
func partsWords(c byte) bool {
	return c <= ' ' || strings.IndexByte("\"'`()[]{}<>,;:=|/\\@&%#*!?", c) >= 0
}

// note counts a word that was left although it may be a name.
func (r *Redactor) note(word string) {
	r.noted++
	if !r.learn && r.now != nil {
		r.leave(word, 1)
	}
}

func (r *Redactor) leave(word string, times int) {
	if _, there := r.left[word]; there || len(r.left) < mostLeft {
		r.left[strings.Clone(word)] += times
	}
}

const mostLeft = 1 << 14
