package event

// ShipperPodFields is the number of leading entries in ShipperNodeFields that name a pod. The rest name a host, on
// which several programs may be logging.
const ShipperPodFields = 7

// Field names used by log shippers, log stores and their tools, in order of preference. A dotted name is a path into
// nested objects. Each field may itself be nested in other objects.
var (
	// ShipperNodeFields lists the fields and labels that name a pod or host. Pods come first, because a host may run
	// several.
	ShipperNodeFields = []string{
		"kubernetes.pod.name", // Filebeat
		"kubernetes.pod_name", // VictoriaLogs' collector, Fluent Bit, Vector
		"pod_name",            // Google Cloud
		"podName",             // stern
		"pod",                 // Alloy, Promtail
		"k8s.pod.name",        // OpenTelemetry
		"k8s_pod_name",        // OpenTelemetry in Loki
		"node",
		"_HOSTNAME", // journald
		"host.name", // Filebeat, OpenTelemetry
		"hostname",
		"host",          // Vector, Logstash, Datadog
		"logStreamName", // CloudWatch
		"@logStream",    // CloudWatch Logs Insights
		"source_name",   // Papertrail
		"host_name",     // OpenTelemetry in Loki
		"instance",
	}
	// ShipperLineFields lists the fields that hold the original, unparsed log line.
	ShipperLineFields = []string{
		"_msg",           // VictoriaLogs
		"message",        // Filebeat, Logstash, Vector, Elastic Agent, stern, CloudWatch
		"log",            // Fluent Bit, Docker
		"MESSAGE",        // journald
		"event.original", // Elastic ingest pipelines
		"textPayload",    // Google Cloud
		"line",           // logcli
		"body", "Body",   // OpenTelemetry
		"body.text",     // OpenTelemetry in Elasticsearch
		"short_message", // GELF
		"LogMessage",    // Azure
		"_raw",          // Splunk
	}
)
