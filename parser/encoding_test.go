package parser

import (
	"bytes"
	"context"
	"encoding/binary"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"testing/iotest"
	"unicode/utf16"

	"zlog/internal/data/event"
)

// encodeUTF16 encodes s with a byte order mark, as PowerShell's > operator does.
func encodeUTF16(order binary.ByteOrder, s string) []byte {
	var out []byte
	for _, u := range utf16.Encode([]rune("\ufeff" + s)) {
		b := make([]byte, 2)
		order.PutUint16(b, u)
		out = append(out, b...)
	}
	return out
}

func TestUTF8Reader_ConvertsUTF16(t *testing.T) {
	const text = "plain\r\nümläut 日本 \U0001f600 end\n"
	for name, order := range map[string]binary.ByteOrder{"little": binary.LittleEndian, "big": binary.BigEndian} {
		for in, want := range map[string]string{
			string(encodeUTF16(order, text)):                                                  text,
			string(encodeUTF16(order, "odd")) + "x":                                           "odd\ufffd",
			string(append(encodeUTF16(order, ""), encodeUnits(order, 0xd83d, 'a')...)):        "\ufffda",
			string(append(encodeUTF16(order, "half"), encodeUnits(order, 0xde00, 0xd83d)...)): "half\ufffd\ufffd",
		} {
			for _, r := range []io.Reader{bytes.NewReader([]byte(in)), iotest.OneByteReader(bytes.NewReader([]byte(in))), iotest.DataErrReader(bytes.NewReader([]byte(in)))} {
				got, err := io.ReadAll(NewUTF8Reader(r))
				if err != nil || string(got) != want {
					t.Errorf("%s: %q is %q, want %q (%v)", name, in, got, want, err)
				}
			}
		}
	}
}

func encodeUnits(order binary.ByteOrder, a, b uint16) []byte {
	out := make([]byte, 4)
	order.PutUint16(out, a)
	order.PutUint16(out[2:], b)
	return out
}

func TestRead_UTF16(t *testing.T) {
	file := filepath.Join(t.TempDir(), "ctrl1.log")
	const line = `{"level":"info","msg":"peer connected","peerId":"ctrl2","time":"2026-11-22T03:00:04.000Z"}`
	if err := os.WriteFile(file, encodeUTF16(binary.LittleEndian, line+"\r\n"+line+"\r\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	sources, errs := Expand([]string{file}, nil, DefaultLimits())
	if len(errs) > 0 || len(sources) != 1 {
		t.Fatal(sources, errs)
	}
	events := 0
	got := sources[0].Read(context.Background(), Options{}, func(*event.Event) { events++ })
	if len(got) != 1 || got[0].Error != "" || got[0].Events != 2 || events != 2 || got[0].Unparsed != 0 {
		t.Errorf("%+v, %d events", got, events)
	}
}

func TestToUTF8(t *testing.T) {
	for name, text := range map[string][]byte{
		"plain": []byte("id\r\n"), "with a BOM": []byte("\xef\xbb\xbfid\r\n"),
		"little": encodeUTF16(binary.LittleEndian, "id\r\n"), "big": encodeUTF16(binary.BigEndian, "id\r\n"),
	} {
		if got := string(ToUTF8(text)); got != "id\r\n" {
			t.Errorf("%s: %q", name, got)
		}
	}
}

func TestRead_RefusesUTF16WithoutMark(t *testing.T) {
	text := encodeUTF16(binary.LittleEndian, `{"level":"error","msg":"failed to commit logs"}`+"\r\n")[2:]
	if _, source := readText(t, string(text), Options{}); !strings.Contains(source.Error, "iconv -f UTF-16") {
		t.Errorf("error %q", source.Error)
	}
}
