package evidence

// summarySchema identifies the reduced form of a Set that a bundle contains.
const summarySchema = "zlog.evidence/v1"
