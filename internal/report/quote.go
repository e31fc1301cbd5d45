package report

// Quote returns a log record as the text answer quotes it: the message, its error, and the fields whose values appear
// in context.
func Quote(record, context string) string { return read(record).withDecisiveFields(context) }
