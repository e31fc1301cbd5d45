version: 1

diagnoses:
  - id: dial-posture-refused
    title: A posture check refuses the client
    program: any
    kind: fault
    severity: error
    summary: "Dials of {dial.service} fail since {dial.since|the logs begin}: the posture check {dial.check|of its policy} accepts {dial.valid|other values}, and the client has {dial.given|another}. {dial.whom}"
    cause: "The service's policy asks for a state of the client's machine that it does not have: another release of its system after an update, a process that does not run, a domain, or MFA."
    remedy:
      - {do: "See what the check asks for.", command: "ziti edge list posture-checks 'name=\"{dial.check|its name}\"'", machine: "where you are logged in to the controller"}
      - {do: "Bring the client to that state, or let the check allow the new one."}
    confirm: [{command: "ziti edge list posture-checks", expect: "the values that the check accepts lack the client's"}]
    rivals: [{cause: "No Dial policy", tell: "the line would name no posture check"}]
    references: ["https://netfoundry.io/docs/openziti/learn/core-concepts/security/authorization/posture-checks/overview"]
    shows: [router-denied-access, sdk-code-service-unavailable, client-dial-failed, sdk-code-conn-closed]
    when:
      - {confidence: certain, steps: [{see: "fact:dial-fails", as: dial, where: {why: posture, given: "!"}}]}
      - name: which state it has is not told
        confidence: certain
        summary: "Dials of {dial.service} fail since {dial.since|the logs begin}: a posture check of its policy does not accept the client's machine. {dial.whom}"
        steps: [{see: "fact:dial-fails", as: dial, where: {why: posture}}]

  - id: dial-second-factor-missing
    title: The client must give its MFA code again
    program: any
    kind: fault
    severity: error
    summary: "Dials of {dial.service} fail since {dial.since|the logs begin}: the policy asks for MFA, and the client's login has not passed it, or no longer. {dial.whom}"
    cause: "The policy's posture check wants a second factor. It counts for one login and, as the check is set, only for some time, or until the machine sleeps or is locked."
    remedy:
      - {do: "Enter the code again in the client: in the desktop app on its identity, or with this command.", command: "ziti-edge-tunnel submit_mfa -i {dial.file|the file of the identity} -c {dial.code|the code of the authenticator app}", machine: "the client"}
      - {do: "If it is asked for too often, let the check allow more time.", command: "ziti edge list posture-checks", machine: "where you are logged in to the controller"}
    confirm: [{command: "ziti edge list posture-checks", expect: "a check of type MFA"}]
    rivals: [{cause: "Another check fails", tell: "the line would name a process, a system or a domain"}]
    references: ["https://netfoundry.io/docs/openziti/learn/core-concepts/security/authorization/posture-checks/overview"]
    shows: [client-dial-failed, sdk-code-conn-closed]
    when: [{confidence: certain, steps: [{see: "fact:dial-fails", as: dial, where: {why: mfa}}]}]

  - id: dial-not-offered
    title: The client may not dial the service
    program: any
    kind: fault
    severity: error
    summary: "{dial.client|The client} is not offered {dial.service}: no Dial policy joins the two, so its tunneler does not listen for the service."
    cause: "A tunneler gets the services that a service policy of type Dial gives to its identity, and catches connections to these alone. Whoever dials another gets no answer, and no log has a line about it."
    remedy:
      - {recipe: recipe-see-access, with: {client: "{dial.client}", service: "{dial.service}"}}
      - {do: "Add the identity, or one of its roles, to a Dial policy of the service. The client gets the service within seconds.", command: "ziti edge list service-policies", machine: "where you are logged in to the controller"}
    confirm: [{command: "ziti edge policy-advisor identities {dial.client|the client's identity} {dial.service|the service}", expect: "Dial: N"}]
    rivals: [{cause: "The client has not asked for its services since the policy came", tell: "the answer would be Dial: Y"}]
    references: ["https://netfoundry.io/docs/openziti/learn/core-concepts/security/authorization/policies/overview"]
    shows: [client-dial-failed, sdk-code-conn-closed]
    when: [{confidence: likely, steps: [{see: "fact:dial-fails", as: dial, where: {why: "not-offered|not-permitted"}}]}]

  - id: client-not-offered-service
    title: A service that others use is not offered to the client
    program: any
    kind: client
    severity: info
    summary: "{lack.client|The client} is offered {lack.gets}, and not {lack.service}, which others use. That is right if it is not meant to."
    cause: "A tunneler gets the services that a service policy of type Dial gives to its identity, and catches connections to these alone. Whoever dials another gets no answer, and no log has a line about it."
    remedy:
      - {recipe: recipe-see-access, with: {client: "{lack.client}", service: "{lack.one}"}}
      - {do: "If it should reach the service, add the identity, or one of its roles, to a Dial policy of it.", command: "ziti edge list service-policies", machine: "where you are logged in to the controller"}
    confirm: [{command: "ziti edge policy-advisor identities {lack.client|the client's identity} {lack.one|the service}", expect: "Dial: N"}]
    rivals: [{cause: "It is not meant to reach the service", tell: "nobody there misses it"}]
    references: ["https://netfoundry.io/docs/openziti/learn/core-concepts/security/authorization/policies/overview"]
    when: [{confidence: possible, steps: [{see: "fact:service-not-offered", as: lack}]}]

  - id: dial-no-policy
    title: A policy refuses the client
    program: any
    kind: fault
    severity: error
    summary: "Dials of {dial.service} fail since {dial.since|the logs begin}: the client's router says that no policy lets it dial the service. {dial.whom}"
    cause: "No service policy of type Dial joins the client's identity and the service, or what it demands of the client is not met."
    remedy:
      - {recipe: recipe-see-access, with: {client: "{dial.client}", service: "{dial.service}"}}
    confirm: [{command: "ziti edge policy-advisor identities {dial.client|the client's identity} {dial.service|the service}", expect: "Dial: N"}]
    rivals: [{cause: "The router has not received the policy yet", tell: "the answer would be Dial: Y, and the dial soon work"}]
    references: ["https://netfoundry.io/docs/openziti/learn/core-concepts/security/authorization/policies/overview"]
    shows: [router-denied-access, client-dial-failed, sdk-code-conn-closed]
    when: [{confidence: certain, steps: [{see: "fact:dial-fails", as: dial, where: {why: no-policy}}]}]

  - id: dial-no-router
    title: The client has no router for the service
    program: any
    kind: fault
    severity: error
    summary: "Dials of {dial.service} fail since {dial.since|the logs begin}: {dial.client|the client} is connected to no router that it may use for the service. {dial.whom}"
    cause: "The routers are down, the client's network does not let it reach them, or no edge router policy and service edge router policy give it one."
    remedy:
      - {do: "See which routers it may use, and whether they are online.", command: "ziti edge policy-advisor identities {dial.client|the client's identity} {dial.service}", machine: "where you are logged in to the controller"}
      - {do: "Try the port of such a router from the client.", command: "nc -vz -w 5 {dial.ingress|the router} 3022", machine: "the client"}
    confirm: [{command: "ziti edge policy-advisor identities {dial.client|the client's identity} {dial.service|the service}", expect: "no common routers, or none online"}]
    rivals: [{cause: "The client's network blocks the routers", tell: "some of the common routers would be online"}]
    references: ["https://netfoundry.io/docs/openziti/learn/core-concepts/security/authorization/policies/overview"]
    shows: [sdk-code-gateway-unavailable, client-edge-router-lost, client-edge-router-unreachable, client-dial-failed, sdk-code-conn-closed]
    when: [{confidence: certain, steps: [{see: "fact:dial-fails", as: dial, where: {why: no-router}}]}]

  - id: dial-no-session
    title: The controller gives the client no session
    program: any
    kind: fault
    severity: error
    summary: "Dials of {dial.service} fail since {dial.since|the logs begin}: the controller gives {dial.client|the client} no session for it: {dial.error|see the line}. {dial.whom}"
    cause: "A client needs a session for each service that it dials. Without one the dial never leaves the client. A Dial policy lacks, or a posture check is not met."
    remedy:
      - {recipe: recipe-see-access, with: {client: "{dial.client}", service: "{dial.service}"}}
    confirm: [{command: "ziti edge policy-advisor identities {dial.client|the client's identity} {dial.service|the service}", expect: "Dial: N"}]
    rivals: [{cause: "A posture check is not met", tell: "the answer would be Dial: Y"}]
    references: ["https://netfoundry.io/docs/openziti/learn/core-concepts/security/authorization/policies/overview"]
    shows: [sdk-code-service-unavailable, client-dial-failed, sdk-code-conn-closed]
    when: [{confidence: certain, steps: [{see: "fact:dial-fails", as: dial, where: {step: client-session, why: no-session}}]}]

  - id: dial-not-logged-in
    title: The client is not logged in
    program: any
    kind: fault
    severity: error
    summary: "Dials of {dial.service} fail since {dial.since|the logs begin}: {dial.client|the client} has no login at a controller. {dial.whom}"
    cause: "Without a login a client can ask for nothing. Mostly its certificate was refused, its identity disabled or deleted, or it does not reach the controller. The log of the controller has the reason."
    remedy:
      - {do: "See whether the identity is there, enabled and enrolled.", command: "ziti edge list identities 'name=\"{dial.client|its name}\"'", machine: "where you are logged in to the controller"}
    confirm: [{command: "ziti edge list identities", expect: "the identity is missing, or disabled"}]
    rivals: [{cause: "The client does not reach the controller", tell: "its log would say so, and the identity be in order"}]
    references: ["https://netfoundry.io/docs/openziti/learn/core-concepts/security/authentication/authentication-policies"]
    shows: [client-login-refused, login-identity-disabled, client-dial-failed, sdk-code-conn-closed]
    when:
      - name: its identity is disabled
        confidence: certain
        summary: "Dials of {dial.service} fail since {dial.since|the logs begin}: {dial.client|the client} cannot log in, for its identity is disabled. {dial.whom}"
        steps: [{see: "fact:dial-fails", as: dial, where: {step: client-login}}, {see: client-login-refused, at: client, as: refused}, {see: login-identity-disabled, at: controller, not-at: [client], within: {of: refused, from: -3s, to: 3s}}]
      - {confidence: certain, steps: [{see: "fact:dial-fails", as: dial, where: {step: client-login}}]}

  - id: dial-session-stale
    title: The controller does not know the client's session
    program: any
    kind: fault
    severity: error
    summary: "Dials of {dial.service} fail since {dial.since|the logs begin}: the controller does not know the session or login with which they come. {dial.whom}"
    cause: "The session was deleted or ran out, or the controller lost it, while the client still uses it. Clients mostly get a new one by themselves."
    remedy:
      - {do: "If it does not pass within a minute, restart the client."}
    confirm: [{command: "ziti edge policy-advisor identities {dial.client|the client's identity} {dial.service|the service}", expect: "Dial: Y"}]
    rivals: [{cause: "The client may no longer dial the service", tell: "the answer would be Dial: N"}]
    references: ["https://netfoundry.io/docs/openziti/support/circuit-create-error-codes"]
    shows: [client-dial-failed, sdk-code-conn-closed]
    when: [{confidence: certain, steps: [{see: "fact:dial-fails", as: dial, where: {why: stale-session}}]}]

  - id: dial-router-not-allowed
    title: The client may not use its router for the service
    program: any
    kind: fault
    severity: error
    summary: "Dials of {dial.service} fail since {dial.since|the logs begin}: the controller does not let this client use {dial.router|its router} for the service. {dial.whom}"
    cause: "An edge router policy must join the client and the router, and a service edge router policy the service and the router."
    remedy:
      - {do: "See which routers they have in common.", command: "ziti edge policy-advisor identities {dial.client|the client's identity} {dial.service}", machine: "where you are logged in to the controller"}
    confirm: [{command: "ziti edge policy-advisor identities {dial.client|the client's identity} {dial.service|the service}", expect: "the router is not among the common ones"}]
    rivals: [{cause: "The client's session is from before a change of the policies", tell: "the dial would work after a restart of the client"}]
    references: ["https://netfoundry.io/docs/openziti/learn/core-concepts/security/authorization/policies/overview"]
    shows: [client-dial-failed, sdk-code-conn-closed]
    when: [{confidence: certain, steps: [{see: "fact:dial-fails", as: dial, where: {why: router-not-allowed}}]}]

  - id: dial-never-left-client
    title: No dial of the service came from the client
    program: any
    kind: fault
    severity: error
    summary: "{dial.client|The client} is offered {dial.service} and listens for it, and these logs have no dial of it from there. Others reach it. If somebody did try, the tunneler never saw it."
    cause: "Then the program that dials does not come to the tunneler: the name of the service is not resolved by the tunneler's DNS server, or the program uses another name, address or port than the service's intercept configuration has."
    remedy:
      - {do: "See what the name resolves to. It should be an address of the tunneler's, mostly one that begins with 100.64.", command: "nslookup {dial.name|the host name that is dialled}", machine: "the client"}
      - {do: "Compare name and port with the service's intercept configuration.", command: "ziti edge list configs", machine: "where you are logged in to the controller"}
    confirm: [{command: "getent hosts {dial.name|the host name that is dialled}", expect: "on the client: no address that begins with 100.64."}]
    rivals: [{cause: "Nobody has tried", tell: "the people at that machine would know"}]
    references: ["https://netfoundry.io/docs/openziti/how-to-guides/tunnelers/linux/linux-tunnel-troubleshooting"]
    when: [{confidence: possible, steps: [{see: "fact:dial-fails", as: dial, where: {why: not-caught}}]}]

  - id: dial-key-unknown-to-router
    title: The client's router does not know the key of a controller
    program: any
    kind: fault
    severity: error
    summary: "Dials of {dial.service} fail since {dial.since|the logs begin}: the controller signs sessions with a key that the client's router does not know. {dial.whom}"
    cause: "A controller's certificate was renewed while it ran. It signs with the new key at once, and routers learn of that key only when the controller starts (openziti/ziti#4116)."
    remedy:
      - {do: "Restart the controllers, one after the other, and wait until each is back.", command: "sudo systemctl restart ziti-controller", machine: "each controller's host", danger: "never two at a time: more than half of the voters must run", takes: stop}
      - {do: "Do so after each renewal, until there is a release that has the repair. This shows when the next one is.", command: "systemctl list-timers 'ziti*'", machine: "each controller's host"}
    confirm: [{command: "sudo journalctl -u ziti-controller | grep 'reloading identity configuration'", expect: "on a controller: a line shortly before the first dial that failed"}]
    rivals: [{cause: "A controller was added a moment ago", tell: "it would pass within a minute"}]
    references: ["https://github.com/openziti/ziti/issues/4116"]
    shows: [client-dial-failed, sdk-code-conn-closed, defect-ziti-4116]
    when: [{confidence: certain, steps: [{see: "fact:dial-fails", as: dial, where: {why: key-unknown}}]}]
