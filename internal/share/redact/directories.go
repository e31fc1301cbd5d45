package redact

import "strings"

// At level Strict, a directory has one alias, whatever characters its name has.

// directoryPattern captures an absolute path in free text, up to its last slash.
var directoryPattern = newLazyRegexp(`(?:^|[\s\["'=(])(/[^\s"':?/\\][^\s"':?\\]*)/`)

// learnIrregularDirectories learns the directories in s of which pathPattern would leave a part.
func (r *Redactor) learnIrregularDirectories(s string) {
	if !r.learning {
		return
	}
	for _, m := range directoryPattern.findAll(s) {
		dir := strings.TrimRight(s[m[2]:m[3]], "/")
		isPublic := apiPathPattern.get().MatchString(dir) || goSourceDirPattern.get().MatchString(dir)
		if !isPublic && isIrregularDirectory(dir) {
			r.Declare(Path, dir)
		}
	}
}

// isIrregularDirectory reports whether pathPattern could replace a part of dir and leave the rest.
func isIrregularDirectory(dir string) bool {
	separator := "/"
	if strings.Contains(dir, `\`) {
		separator = `\`
	}
	match := pathPattern.get().FindString(dir + separator)
	return match != "" && match != dir+separator
}

// appendWholeDirectory appends path, which must have a directory, with one alias for all of that directory.
func (r *Redactor) appendWholeDirectory(dst []byte, path string) []byte {
	i := strings.LastIndexAny(path, `/\`)
	dir := strings.TrimRight(path[:i], `/\`)
	return r.appendPath(append(dst, "/"+r.replaceValue(Path, dir)+"/"...), path[i+1:])
}
