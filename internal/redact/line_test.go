package redact

// Line gives a line, which has no line feed in it, with its values replaced. The result has none either; it is good until the next line.
func (s *Stream) Line(line []byte) []byte {
	var out []byte
	s.r.Flush()
	s.Copy(line, false, func(got []byte) { out = got })
	s.r.Flush()
	return out
}
