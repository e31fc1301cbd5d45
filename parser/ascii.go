package parser

func isDigit(c byte) bool { return c-'0' <= 9 }

func isLetter(c byte) bool { return c|0x20 >= 'a' && c|0x20 <= 'z' }

func isSpaceOrTab(c byte) bool { return c == ' ' || c == '\t' }

// isDigitOrSpace reports whether c can be part of a number that is padded with spaces.
func isDigitOrSpace(c byte) bool { return isDigit(c) || c == ' ' }

// isWordEnd reports whether p[:i] is followed by a space or by nothing.
func isWordEnd(p []byte, i int) bool { return i >= len(p) || p[i] == ' ' }
