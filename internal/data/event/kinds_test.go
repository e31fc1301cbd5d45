package event

import "testing"

func TestHashText_MixesEachWordOnce(t *testing.T) {
	const text = "ziti-sdk:channel.c:297 ziti_channel_close"
	for length := 1; length <= len(text); length++ {
		words := make([]uint64, (length+7)/8)
		for i := range length {
			words[i/8] |= uint64(text[i]) << (i % 8 * 8)
		}
		all, letters := uint64(1), uint64(1)
		for _, word := range words {
			all, letters = mix(all, word), mix(letters, onlyLetters(word))
		}
		if part := text[:length]; HashText(1, part) != all || HashLetters(1, part) != letters {
			t.Errorf("the hashes of %q differ from those of its words", part)
		}
	}
}

func TestHashLetters_IgnoresDigits(t *testing.T) {
	hash := HashLetters(1, "swept item 1000")
	if HashLetters(1, "swept item 27") != hash || HashLetters(1, "swept itex 1000") == hash {
		t.Error("the hash must depend on the letters and on no digit")
	}
}
