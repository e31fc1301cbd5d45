package redact

// Line redacts one line synchronously. The result is valid until the next call.
func (s *Stream) Line(line []byte) []byte {
	var out []byte
	s.r.Flush()
	s.QueueRedacted(line, false, func(got []byte) { out = got })
	s.r.Flush()
	return out
}
