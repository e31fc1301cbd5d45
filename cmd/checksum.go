package cmd

import (
	"crypto/sha256"
	"encoding/hex"
)

// sum returns the SHA-256 of data in hexadecimal.
func sum(data []byte) string {
	s := sha256.Sum256(data)
	return hex.EncodeToString(s[:])
}
