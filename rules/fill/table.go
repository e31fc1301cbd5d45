package fill

// A Table declares the placeholders that zlog supplies in one context. C is what their values are taken from.
type Table[C any] struct {
	Context string // where they apply, as a heading of the reference
	Prefix  string // what a rule writes before each name, if they are properties of another value
	Rows    []Row[C]
}

// A Row declares one placeholder.
type Row[C any] struct {
	Name  string
	Says  string // what it stands for, for the reference
	Value func(C) string
	List  func(C) []string // the nodes behind Value; nil unless it lists nodes
}

// Values returns the values of the table's placeholders for c. Other names are left to rest, which may be nil.
func (t *Table[C]) Values(c C, rest ValueFunc) ValueFunc {
	return func(name string) string {
		if value := t.find(name).Value; value != nil {
			return value(c)
		}
		if rest == nil {
			return ""
		}
		return rest(name)
	}
}

// Lists returns the lists that go with Values.
func (t *Table[C]) Lists(c C, rest ListFunc) ListFunc {
	return func(name string) []string {
		if list := t.find(name).List; list != nil {
			return list(c)
		}
		return rest.Of(name)
	}
}

// A Reference describes the placeholders of a Table.
type Reference struct {
	Context string
	Entries []Entry
}

// An Entry describes one placeholder, under the name that a rule writes.
type Entry struct{ Name, Says string }

// Reference returns the table without its functions.
func (t *Table[C]) Reference() Reference {
	ref := Reference{Context: t.Context}
	for _, row := range t.Rows {
		ref.Entries = append(ref.Entries, Entry{t.Prefix + row.Name, row.Says})
	}
	return ref
}

// find returns the row with the given name, or an empty row.
func (t *Table[C]) find(name string) Row[C] {
	for _, row := range t.Rows {
		if row.Name == name {
			return row
		}
	}
	return Row[C]{}
}
