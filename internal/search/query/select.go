package query

import (
	"context"
	"slices"

	"zlog/internal/search/index"
)

// A Searcher finds records. *index.Index is one.
type Searcher interface {
	Find(source string, line int) (uint32, bool)
	Scan(ctx context.Context, q index.Query, found func(ids []uint32, done, total int64)) error
}

// Select passes the records that satisfy every term of q to found, as index.Index.Scan does. scan must be the result of
// q.Scan. A record needs only one of the rule: terms that are not negated.
func (q *Query) Select(
	ctx context.Context, log Searcher, scan index.Query, lines RuleLines, found func(ids []uint32, done, total int64),
) error {
	var wanted, unwanted idSet
	isRestricted := q.Records != nil
	for _, id := range q.Records {
		wanted.add(id)
	}

	for _, t := range q.Terms {
		if t.rule == "" {
			continue
		}
		set := &unwanted
		if !t.Negated {
			set = &wanted
			isRestricted = true
		}
		err := lines(ctx, t.rule, func(source string, line int) {
			if id, ok := log.Find(source, line); ok {
				set.add(id)
			}
		})
		if err != nil {
			return err
		}
	}

	isExcluded := func(id uint32) bool { return isRestricted && !wanted.has(id) || unwanted.has(id) }
	return log.Scan(ctx, scan, func(ids []uint32, done, total int64) {
		found(slices.DeleteFunc(ids, isExcluded), done, total)
	})
}

// idSet is a set of record IDs, with one bit for each.
type idSet []uint64

func (s *idSet) add(id uint32) {
	word := int(id / 64)
	*s = append(*s, make([]uint64, max(0, word+1-len(*s)))...)
	(*s)[word] |= 1 << (id % 64)
}

func (s *idSet) has(id uint32) bool {
	word := int(id / 64)
	return word < len(*s) && (*s)[word]&(1<<(id%64)) != 0
}
