# Captures shared by the dial signatures.
version: 1

captures:
  # Each component wraps the error that it received, so the patterns for inner errors come first.
  dial-why:
    - {field: text, regex: "service '.*' not found in ziti network|not available for dial", text: intercept not-permitted}
    - {field: text, regex: 'no apiSession|authentication attempt failed|not authenticated', text: client-login not-logged-in}
    - {field: text, regex: 'failure creating \w+ session|unable to (get|create) .{0,20}session', text: client-session no-session}
    - {field: text, regex: 'no edge routers (available|connected)|no suitable edge router', text: ingress-router no-router}
    - {field: text, regex: 'has no terminators for instanceId', text: host no-instance}
    - {field: text, regex: 'has no terminators', text: host nobody-hosts}
    - {field: text, regex: 'has no online terminators|on terminator with id=\S+ for service name=.+ is not online', text: egress-router router-gone}
    - {field: text, regex: 'is not in allowed (addresses|port ranges|protocols)|failed to compute destination|source IP \S+ is not allowed', text: host not-allowed}
    - {field: text, regex: 'no such host|unknown node or service|getaddrinfo\(\S+ failed|server misbehaving', text: server name-unknown}
    - {field: text, regex: 'connection refused|actively refused', text: server refused}
    - {field: text, regex: '(dial (tcp|udp)|connect to \S+ failed:) .*(no route|unreachable|host is down)', text: server unreachable}
    - {field: text, regex: '(dial (tcp|udp)|connect to \S+ failed:) .*(timeout|timed out)', text: server no-answer}
    - {field: text, regex: 'host for terminator address .* not found|terminator for destination .* not found', text: host host-left}
    - {field: text, regex: 'xgress factory \[.*\] not found|cannot dial on invalid address|unable to create dialer for', text: egress-router misconfigured}
    - {field: text, regex: 'invalid link destination|no link from r/', text: path link-gone}
    - {field: text, regex: 'timeout creating routes', text: path routers-silent}
    - {field: text, regex: 'error creating route for .*timeout waiting for message reply', text: unsure host-silent}
    - {field: text, regex: 'failed to establish connection with terminator', text: unsure host-refused}
    - {field: text, regex: 'can.{1,8}t route from|not routable', text: path no-path}
    - {field: text, regex: 'public key not found', text: ingress-router key-unknown}
    - {field: text, regex: 'posture check .*MFA', text: ingress-router mfa}
    - {field: text, regex: 'posture check', text: ingress-router posture}
    - {field: text, regex: 'polic(y|ies) .*failed|no policies provide access|access denied|does not have (dial )?access', text: ingress-router no-policy}
    - {field: text, regex: 'invalid edge router for session|may not be used for service', text: controller router-not-allowed}
    - {field: text, regex: 'invalid (api[ -])?session|session invalid|does not belong to api session', text: controller stale-session}
    - {field: text, regex: 'invalid service|service (with id \S+ )?not found', text: controller service-unknown}
    - {field: text, regex: 'tunneling not enabled', text: controller no-tunneling}
    - {field: text, regex: 'encryption required on service', text: controller no-encryption}
    - {field: text, regex: 'no controller available', text: controller no-controller}
    - {field: text, regex: 'timeout waiting for message', text: controller no-answer}
    - {text: unsure unknown}
  dial-instance: [{field: text, regex: 'has no terminators for instanceId ([^\s"\])]+)'}]
  dial-circuit: [circuitId, {field: text, regex: '\[[cs]/([^\]\s]+)\]'}]
  # The ID has the form INSTANCE@SERVICE if the client dialed a specific instance.
  dial-service-id: [{field: serviceId, regex: '@([^@]+)$'}, serviceId, {field: text, regex: '\bservice (\S+) has no '}, {field: text, regex: '\bservice with id (\S+) not found'}]
  dial-from: [routerId, {field: text, regex: 't route from (\S+) -'}]
  dial-to: [{field: text, regex: 't route from \S+ -(?:>|\\u003e) ([^\s"),\]]+)'}, {field: text, regex: ' on \[r/([^\]]+)\]'}]
  dial-server: [{field: text, regex: 'dial (?:tcp|udp)\d? (\S+:\d+): '}, {field: text, regex: 'dial (?:tcp|udp)\d?: lookup (\S+)'}]
  dial-check: [{field: text, regex: 'posture check ([^"]+?) (?:\[[^\]]*\] )?failed due to'}]
  dial-given: [{field: text, regex: 'given: \[(.*?)\]'}]
  dial-valid: [{field: error, regex: 'valid: \[(.*?)\]'}, {field: msg, regex: 'valid: \[(.*?)\]'}]
  # The client, as in ch{edge}->u{classic}->i{ziti-sdk-c[0]@pc7/Kd3f}. The Go SDK sends the identity ID instead.
  dial-peer: [{field: _context, regex: '@([^/}]+)/'}, {field: _context, regex: 'i\{([^/@}]+)/'}]
