package rules

import (
	"encoding/binary"
	"fmt"
	"hash/crc32"
	"reflect"
	"sync"
)

// The compiled pack is decoded on every run, so its encoding favors decoding speed: values follow each other in the
// order of their types' fields, and strings point into the data instead of being copied. encoding/gob takes four times
// as long.

// A packer encodes values, and an unpacker decodes them.
type (
	packer   struct{ b []byte }
	unpacker struct{ s string }
)

func (p *packer) writeStrings(texts ...string) {
	for _, t := range texts {
		p.b = append(binary.AppendUvarint(p.b, uint64(len(t))), t...)
	}
}

func (p *packer) writeBool(is bool) {
	if is {
		p.writeInt(1)
	} else {
		p.writeInt(0)
	}
}

func (p *packer) writeInt(n int) { p.b = binary.AppendVarint(p.b, int64(n)) }

func (u *unpacker) readString() string {
	n := u.uvarint()
	t := u.s[:n]
	u.s = u.s[n:]
	return t
}

func (u *unpacker) readBool() bool { return u.readInt() == 1 }

func (u *unpacker) readInt() int {
	n := u.uvarint()
	return int(n>>1) ^ -int(n&1)
}

func (u *unpacker) uvarint() (n uint64) {
	for i, shift := 0, 0; ; i, shift = i+1, shift+7 {
		b := u.s[i]
		n |= uint64(b&0x7f) << shift
		if b < 0x80 {
			u.s = u.s[i+1:]
			return n
		}
	}
}

// selfPacker is implemented by types that encode themselves because they have unexported fields.
type selfPacker interface {
	pack(*packer)
	unpack(*unpacker)
}

// selfPackerVersion must be incremented whenever the encoding of a selfPacker changes.
const selfPackerVersion = "4 "

// A codec encodes and decodes values of one type. It ignores unexported struct fields.
type codec struct {
	write func(*packer, reflect.Value)
	read  func(*unpacker, reflect.Value)
}

// A codecSet holds the codecs of all types reachable from one type, and a description of their layout.
type codecSet struct {
	byType map[reflect.Type]*codec
	layout []byte
}

// packCodecs returns the codecs of a compiledPack and of every type in it.
var packCodecs = sync.OnceValue(func() *codecSet {
	c := &codecSet{byType: map[reflect.Type]*codec{}, layout: []byte(selfPackerVersion)}
	c.codecFor(reflect.TypeFor[compiledPack]())
	return c
})

// encode writes a compiledPack, or a value of a type in it.
func encode[T any](p *packer, value *T) {
	packCodecs().byType[reflect.TypeFor[T]()].write(p, reflect.ValueOf(value).Elem())
}

// decode reads what encode wrote.
func decode[T any](u *unpacker, value *T) {
	packCodecs().byType[reflect.TypeFor[T]()].read(u, reflect.ValueOf(value).Elem())
}

// layoutChecksum identifies the layout of the types. Data written for a different layout cannot be decoded.
func (c *codecSet) layoutChecksum() int {
	return int(crc32.Checksum(c.layout, crc32.MakeTable(crc32.Castagnoli)))
}

func (c *codecSet) codecFor(t reflect.Type) *codec {
	c.layout = append(append(c.layout, t.String()...), ' ')
	if made := c.byType[t]; made != nil {
		return made
	}

	made := &codec{}
	c.byType[t] = made // before its elements, since types may be recursive
	if lazy, ok := reflect.New(t).Interface().(lazyField); ok {
		c.codecFor(lazy.valueType())
	}

	switch {
	case reflect.PointerTo(t).Implements(reflect.TypeFor[selfPacker]()):
		made.write = func(p *packer, v reflect.Value) { v.Addr().Interface().(selfPacker).pack(p) }
		made.read = func(u *unpacker, v reflect.Value) { v.Addr().Interface().(selfPacker).unpack(u) }
	case t.Kind() == reflect.String:
		made.write = func(p *packer, v reflect.Value) { p.writeStrings(v.String()) }
		made.read = func(u *unpacker, v reflect.Value) { v.SetString(u.readString()) }
	case t.Kind() == reflect.Bool:
		made.write = func(p *packer, v reflect.Value) { p.writeBool(v.Bool()) }
		made.read = func(u *unpacker, v reflect.Value) { v.SetBool(u.readBool()) }
	case reflect.Zero(t).CanInt():
		made.write = func(p *packer, v reflect.Value) { p.writeInt(int(v.Int())) }
		made.read = func(u *unpacker, v reflect.Value) { v.SetInt(int64(u.readInt())) }
	case t.Kind() == reflect.Slice:
		c.buildSlice(made, t)
	case t.Kind() == reflect.Pointer:
		c.buildPointer(made, t)
	case t.Kind() == reflect.Struct:
		c.buildStruct(made, t)
	default:
		panic(fmt.Sprintf("the compiled pack cannot encode a rule field of type %s", t))
	}
	return made
}

func (c *codecSet) buildSlice(made *codec, t reflect.Type) {
	element := c.codecFor(t.Elem())
	made.write = func(p *packer, v reflect.Value) {
		p.writeInt(v.Len())
		for i := range v.Len() {
			element.write(p, v.Index(i))
		}
	}

	made.read = func(u *unpacker, v reflect.Value) {
		n := u.readInt()
		if n == 0 {
			return
		}

		v.Grow(n)
		v.SetLen(n)
		for i := range n {
			element.read(u, v.Index(i))
		}
	}
}

func (c *codecSet) buildPointer(made *codec, t reflect.Type) {
	element := c.codecFor(t.Elem())
	made.write = func(p *packer, v reflect.Value) {
		if v.IsNil() {
			p.writeInt(0)
			return
		}
		p.writeInt(1)
		element.write(p, v.Elem())
	}

	made.read = func(u *unpacker, v reflect.Value) {
		if u.readInt() == 1 {
			v.Set(reflect.New(t.Elem()))
			element.read(u, v.Elem())
		}
	}
}

// buildStruct fills in a codec that writes each nonzero exported field after its 1-based index, and then a 0.
func (c *codecSet) buildStruct(made *codec, t reflect.Type) {
	fields := make([]*codec, t.NumField())
	for i := range fields {
		if f := t.Field(i); f.IsExported() {
			c.layout = append(append(c.layout, f.Name...), ' ')
			fields[i] = c.codecFor(f.Type)
		}
	}

	made.write = func(p *packer, v reflect.Value) {
		for i, f := range fields {
			if f != nil && !v.Field(i).IsZero() && !(v.Field(i).Kind() == reflect.Slice && v.Field(i).Len() == 0) {
				p.writeInt(i + 1)
				f.write(p, v.Field(i))
			}
		}
		p.writeInt(0)
	}

	made.read = func(u *unpacker, v reflect.Value) {
		for i := u.readInt(); i != 0; i = u.readInt() {
			fields[i-1].read(u, v.Field(i-1))
		}
	}
}
