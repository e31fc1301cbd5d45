package query

// TermHelp lists the terms of a filter. Each row holds what to type and what that selects.
var TermHelp = [][2]string{
	{"this|that !word", "Lines with either word; without the word"},
	{`"a b" "a b"|"c"`, "Exact text; either of two texts"},
	{"/regex/ ~ldrshp", "A regular expression; letters in one word"},
	{"wiki node=ctrl2", "About a service or node; a node's own log"},
	{"error", "This level and above"},
	{"key=value key>2", "A field, where * is any text; a number"},
	{"20:00-20:05", "A time range"},
	{"since:10m", "The last ten minutes; also until:19:40"},
	{"rule:raft-*", "Lines that match a rule"},
	{"source:ctrl1*", "Lines from some files"},
}
