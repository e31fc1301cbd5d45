package redact

import (
	"slices"
	"strconv"
	"strings"
)

// An earlier line can say what a number is: the header of its table, or the command that printed it.

var (
	// cellBorderPattern matches what separates the cells of a row.
	cellBorderPattern = newLazyRegexp(`\s*[|│\t]\s*| {2,}`)
	// secretHeaderPattern matches the header of a column of secrets.
	secretHeaderPattern = newLazyRegexp(`(?i)^(?:(?:[a-z]+[ _-])?(?:pass(?:word|wd|code|phrase)?|pwd?|pin|secret|` +
		`token|t?otp|mfa|2fa)|(?:(?:mfa|t?otp|2fa|recovery|backup|access)[ _-])?code)s?:?$`)

	// listsPIDsPattern and printsCountPattern match a command that prints nothing but PIDs, or one count.
	listsPIDsPattern   = newLazyRegexp(`^(?:sudo )?(?:pgrep|pidof) [^;&|]*$`)
	printsCountPattern = newLazyRegexp(`^[^;&]*\| *(?:wc -l|grep -c [^;&|]*)$|^(?:sudo )?(?:ulimit -\w+|` +
		`(?:wc -l|grep -c) [^;&|]*|cat /proc/sys/fs/[\w-]+|systemctl show [^;&|]*MainPID[^;&|]*)$`)
	bareNumbersPattern = newLazyRegexp(`^\s*\d+(?:\s+\d+)*\s*$`)
)

const maxPID = 1 << 22 // on Linux

// numberContext is what a Stream remembers of the lines that explain later numbers.
type numberContext struct {
	headerCells   int
	secretColumns []int // of the current table

	explainedLine int  // the line on which a command's numbers are expected
	isList        bool // more may follow on the next line
}

// findColumnSecrets returns the cells of line that have digits and are below the header of a secret. If the row does
// not have the header's columns, any long number may be that secret.
func (c *numberContext) findColumnSecrets(line string) (secrets []string) {
	const minLength = 4
	if c.secretColumns == nil && !mayBeSecretHeader(line) {
		return nil
	}
	if !strings.ContainsFunc(line, func(r rune) bool { return !strings.ContainsRune("-=+:|─┼├┤ ", r) }) {
		return nil // a rule below the header
	}

	cells := cellBorderPattern.get().Split(strings.Trim(line, " \t\r|│"), -1)
	if len(cells) < 2 || startsRecord(line) {
		c.secretColumns = nil
		return nil
	}

	var columns []int
	for i, cell := range cells {
		hasDigit := strings.ContainsAny(cell, "0123456789")
		isSecret := slices.Contains(c.secretColumns, i) && len(cell) >= minLength && hasDigit
		if len(cells) != c.headerCells {
			isSecret = c.secretColumns != nil && isDigits(cell) && len(cell) >= minUnknownDigits
		}
		if isSecret {
			secrets = append(secrets, strings.Clone(cell))
		}
		if secretHeaderPattern.get().MatchString(cell) {
			columns = append(columns, i)
		}
	}

	if columns != nil && mayBeSecretHeader(line) {
		c.headerCells = len(cells)
		c.secretColumns = columns
	}
	return secrets
}

// mayBeSecretHeader rules out most lines of a log cheaply: a header has no digits, and a record has a time.
func mayBeSecretHeader(line string) bool { return !strings.ContainsAny(line, "0123456789") }

// isExplainedByCommand reports whether a line has only the PIDs or the count that the command above it prints.
func (c *numberContext) isExplainedByCommand(line string, number int) bool {
	if number == c.explainedLine && bareNumbersPattern.get().MatchString(line) {
		if !c.isList {
			return len(strings.Fields(line)) == 1
		}
		c.explainedLine++
		return arePIDs(strings.Fields(line))
	}

	if end := promptEnd(line); end > 0 {
		command := strings.TrimSpace(line[end:])
		c.isList = listsPIDsPattern.get().MatchString(command)
		if c.isList || printsCountPattern.get().MatchString(command) {
			c.explainedLine = number + 1
		}
	}
	return false
}

// arePIDs reports whether some numbers can all be the IDs of different processes.
func arePIDs(numbers []string) bool {
	isOther := func(s string) bool {
		n, err := strconv.Atoi(s)
		return err != nil || s[0] == '0' || n > maxPID
	}
	distinct := slices.Compact(slices.Sorted(slices.Values(numbers)))
	return len(distinct) == len(numbers) && !slices.ContainsFunc(numbers, isOther)
}
