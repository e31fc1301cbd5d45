package rules

import "reflect"

// Lazy holds an encoded field that Get decodes on demand, which keeps startup fast. Samples, explanations and steps
// make up three quarters of the pack, but a run needs them only for the rules that it reports.
type Lazy[T any] struct {
	data string // in the encoding of the compiled pack; "" if unset
}

// lazyField is implemented by every Lazy.
type lazyField interface{ valueType() reflect.Type }

// Get decodes the value. Each call returns a new copy, which the caller may modify.
func (l *Lazy[T]) Get() (value T) {
	if l.data != "" {
		decode(&unpacker{l.data}, &value)
	}
	return value
}

func (l *Lazy[T]) set(value T) {
	var p packer
	encode(&p, &value)
	l.data = string(p.b)
}

func (*Lazy[T]) valueType() reflect.Type { return reflect.TypeFor[T]() }

func (l *Lazy[T]) pack(p *packer) { p.writeStrings(l.data) }

func (l *Lazy[T]) unpack(u *unpacker) { l.data = u.readString() }
