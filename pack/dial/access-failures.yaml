# Diagnoses of dials that fail on a policy, a posture check or MFA.
version: 1

diagnoses:
  - id: dial-posture-refused
    title: Dial denied by a posture check
    layer: bind
    headline: "Dials to {dial.services} are denied by a posture check"
    resolved-headline: "Dials to {dial.services} were denied by a posture check"
    program: any
    kind: fault
    severity: error
    summary: >-
      Posture check {dial.check|on the service policy} accepts {dial.valid|specific values}, but the client reports
      {dial.given|something else}. {dial.whom}
    resolved-summary: The client's device failed a posture check on the policy for {dial.services}. {dial.changed| }
    cause: Dials are denied until the device passes the check.
    remedy:
      - investigate: Review the posture check's requirements.
        command: ziti edge list posture-checks 'name="{dial.check|the name}"'
        expect: the values that the device must report.
        if: {known: dial.check}
      - investigate: Find the posture checks of the service's Dial policy, and review their requirements.
        command: |-
          ziti edge list service service-policies {dial.service|the service}
          ziti edge list posture-checks 'limit none'
        expect: the values that the device must report.
        if: {unknown: dial.check}
      - case: the requirement is intended
        repair: Bring the device into compliance.
      - case: otherwise
        repair: >-
          Allow the device's values in the check, or remove the check from the policy in the console. For an OS check,
          use `ziti edge update posture-check os`; `mac`, `domain` and `process` have their own subcommands.
        warning: >-
          a relaxed check applies to every policy that uses it. An update replaces its list of values, so include the
          current ones, or other devices lose access.
      - confirm: Confirm that {dial.client|the client} can connect to {dial.service|the service}.
    confirm:
      - command: ziti edge list posture-checks 'true limit none'
        expect: the client's value is not among the allowed values
    alternatives:
      - cause: No Dial policy grants access.
        check: the error would not name a posture check.
    references: ["https://netfoundry.io/docs/openziti/learn/core-concepts/security/authorization/posture-checks/overview"]
    evidence: [router-denied-access, sdk-code-service-unavailable, client-dial-failed, sdk-code-conn-closed]
    when:
      - {confidence: certain, steps: [{see: "fact:dial-fails", as: dial, where: {why: posture, given: "!"}}]}
      - name: reported value not logged
        confidence: certain
        summary: "The client's device fails a posture check on the service policy. {dial.whom}"
        steps: [{see: "fact:dial-fails", as: dial, where: {why: posture}}]

  - id: dial-second-factor-missing
    title: Dial denied by an MFA posture check
    layer: api
    headline: "Dials to {dial.services} are denied by an MFA posture check"
    resolved-headline: "Dials to {dial.services} were denied by an MFA posture check"
    program: any
    kind: fault
    severity: error
    summary: The client has not passed MFA, or its MFA has timed out. {dial.whom}
    resolved-summary: The client had not passed MFA, or its MFA had timed out. {dial.changed| }
    cause: MFA applies to one API session, and the check can require it again after a timeout, wake or unlock.
    remedy:
      - repair: Submit a new TOTP code for the identity, in the desktop app or with the CLI.
        command: '@tunneler submit_mfa -i {dial.file|the identity file} -c {dial.code|the TOTP code}'
        run-on: the client
      - prevent: If MFA prompts are too frequent, review the posture check's timeout.
        command: ziti edge list posture-checks 'true limit none'
      - confirm: Confirm that {dial.client|the client} can connect to {dial.service|the service}.
    confirm:
      - command: ziti edge list posture-checks 'true limit none'
        expect: a posture check of type MFA
    alternatives:
      - cause: The identity has not enrolled in MFA, which the tunneler's `enable_mfa` and `verify_mfa` commands do.
        check: '`ziti edge list identities -j` would show `isMfaEnabled` as false.'
      - cause: A different posture check is failing.
        check: the error would name a process, OS or domain.
    references: ["https://netfoundry.io/docs/openziti/learn/core-concepts/security/authorization/posture-checks/overview"]
    evidence: [client-dial-failed, sdk-code-conn-closed]
    when: [{confidence: certain, steps: [{see: "fact:dial-fails", as: dial, where: {why: mfa}}]}]

  - id: dial-not-offered
    title: Client has no Dial access to the service
    layer: bind
    headline: "{dial.client} has no Dial access to service {dial.service}"
    resolved-headline: "{dial.client} had no Dial access to service {dial.service}"
    program: any
    kind: fault
    severity: error
    summary: >-
      {dial.service} is not among the services that {dial.client|the client} may dial. A client can dial a service only
      if a Dial policy matches both its identity and that service.
    resolved-summary: "{dial.service} was not among the services that {dial.client|the client} could dial."
    remedy:
      - check: Run the policy advisor to find any missing policy.
        command: ziti edge policy-advisor identities {dial.client|the client identity} {dial.service|the service} -q
        expect: '`Dial: N`. If the service is not found, it was deleted or its name is misspelled.'
        for: no-service-policy
      - repair: 'If it shows `Dial: N` and the client should have access, create a Dial policy.'
        command: '@create-service-policy {dial.service}-dial Dial @{dial.client|the client identity} @{dial.service}'
        for: no-service-policy
        risky: true
      - confirm: Confirm that {dial.client|the client} can connect to {dial.service|the service}.
      - {recipe: recipe-find-policy-change, for: resolved}
    confirm:
      - command: ziti edge policy-advisor identities {dial.client|the client identity} {dial.service|the service}
        expect: '`Dial: N`'
    alternatives:
      - cause: No Dial policy grants the identity access.
        check: "the policy advisor shows `Dial: N`."
      - cause: The service was deleted, or its name is misspelled.
        check: the policy advisor does not find it.
      - cause: The client has not refreshed its services since the policy was added.
        check: 'the policy advisor would show `Dial: Y`.'
    references: ["https://netfoundry.io/docs/openziti/learn/core-concepts/security/authorization/policies/overview"]
    evidence: [client-dial-failed, sdk-code-conn-closed]
    when: [{confidence: likely, steps: [{see: "fact:dial-fails", as: dial, where: {why: "not-offered|not-permitted"}}]}]

  - id: client-not-offered-service
    title: Client has no access to a service that other identities use
    layer: bind
    program: any
    kind: client
    severity: info
    summary: '{lack.client|The client} has access to {lack.gets} but not to {lack.service}, which may be intentional.'
    cause: >-
      A tunneler intercepts only the services that a Dial policy grants to its identity. Connections to other services
      fail without being logged.
    remedy:
      - check: Run the policy advisor to find any missing policy.
        command: ziti edge policy-advisor identities {lack.client|the client identity} {lack.one|the service} -q
        expect: '`Dial: N`.'
        for: no-service-policy
      - repair: If the client needs the service, create a Dial policy.
        command: >-
          @create-service-policy {policy|a name for the policy} Dial
          @{lack.client|the client identity} @{lack.one|the service}
        risky: true
    confirm:
      - command: ziti edge policy-advisor identities {lack.client|the client identity} {lack.one|the service}
        expect: '`Dial: N`'
    alternatives:
      - cause: The client is not meant to have access.
        check: its users do not need the service.
    references: ["https://netfoundry.io/docs/openziti/learn/core-concepts/security/authorization/policies/overview"]
    when: [{confidence: possible, headline: 'A client may be missing access to a service that other identities use', steps: [{see: "fact:service-not-offered", as: lack}]}]

  - id: dial-no-policy
    title: Dial denied by service policy
    layer: bind
    headline: "Dials to {dial.services} are denied by service policy"
    resolved-headline: "Dials to {dial.services} were denied by service policy"
    program: any
    kind: fault
    severity: error
    summary: >-
      The access check found no policy that allows the client to dial {dial.services}, so the dials never reach the
      hosting side. {dial.whom}
    resolved-summary: >-
      The access check found no policy that allowed the client to dial {dial.services}. {dial.changed| }
    remedy:
      - check: Run the policy advisor to find any missing policy.
        command: ziti edge policy-advisor identities {dial.client|the client identity} {dial.service|the service} -q
        expect: '`Dial: N` if a policy is missing. The advisor ignores posture checks.'
        for: no-service-policy
      - case: 'it shows `Dial: N` and the client should have access'
        repair: Create a Dial policy.
        command: '@create-service-policy {dial.service}-dial Dial @{dial.client|the client identity} @{dial.service}'
        for: no-service-policy
        risky: true
      - case: 'the advisor shows `Dial: Y`'
        repair: Bring the device into compliance with the policy's posture checks, which this command lists.
        command: ziti edge list posture-checks 'true limit none'
      - confirm: Confirm that {dial.client|the client} can connect to {dial.service|the service}.
      - {recipe: recipe-find-policy-change, for: resolved}
    confirm:
      - command: ziti edge policy-advisor identities {dial.client|the client identity} {dial.service|the service}
        expect: '`Dial: N`'
    alternatives:
      - cause: No Dial policy covers the identity and the service.
        check: the policy advisor reports no Dial access.
      - cause: The client fails a posture check.
        check: the policy that covers it has posture checks.
      - cause: The router has not received the policy yet.
        check: 'the policy advisor would show `Dial: Y`, and dials would soon succeed.'
    references: ["https://netfoundry.io/docs/openziti/learn/core-concepts/security/authorization/policies/overview"]
    evidence: [router-denied-access, client-dial-failed, sdk-code-conn-closed]
    when: [{confidence: certain, steps: [{see: "fact:dial-fails", as: dial, where: {why: no-policy}}]}]

  - id: dial-no-router
    title: Client has no usable edge router for the service
    layer: edge
    headline: "Dials to {dial.services} fail: the client has no usable edge router"
    resolved-headline: "Dials to {dial.services} failed: the client had no usable edge router"
    program: any
    kind: fault
    severity: error
    depends-on: [connect to an edge router, call the controller's API]
    summary: >-
      {dial.client|The client} is not connected to an edge router that it can use for {dial.services}, so the dials
      never leave the client. {dial.whom}
    resolved-summary: >-
      {dial.client|The client} was not connected to an edge router that it could use for {dial.services}.
      {dial.changed| }
    remedy:
      - check: List the edge routers of the identity and of the service.
        command: |-
          ziti edge list identity edge-routers {dial.client|the client identity} 'limit none'
          ziti edge list service edge-routers {dial.service} 'limit none'
        expect: an online router that is in both lists. A dial needs one.
        for: no-router-policy or router-offline
      - case: the identity has none of the service's routers
        repair: Create an edge router policy.
        command: |-
          ziti edge create edge-router-policy {dial.client|the client identity}-routers \
            --identity-roles @{dial.client|the client identity} \
            --edge-router-roles @{dial.router|the name of the edge router}
        for: no-router-policy
        risky: true
      - case: the service has no routers
        repair: Create a service edge router policy.
        command: |-
          ziti edge create service-edge-router-policy {dial.service}-routers \
            --service-roles @{dial.service} --edge-router-roles @{dial.router|the name of the edge router}
        for: no-router-policy
        risky: true
      - case: the common routers are offline
        repair: Start the router, or restore its connection to the controller.
        command: '@start ziti-router'
        run-on: each of those routers
        for: router-offline
      - case: a common router is online
        check: Test its advertised edge address, which `-j` on those lists shows under `supportedProtocols`.
        command: '@test-port {router-host|the advertised hostname} {port|the edge listener port}'
        expect: a successful connection. Otherwise, correct that address or the firewall.
        run-on: the client
      - confirm: Confirm that {dial.client|the client} can connect to {dial.service|the service}.
    confirm:
      - command: ziti edge policy-advisor identities {dial.client|the client identity} {dial.service|the service}
        expect: no common routers, or none that are online
    alternatives:
      - cause: The routers are down.
        check: they are listed as offline.
      - cause: The edge router policies and service edge router policies have no router in common.
        check: the policy advisor reports no common router.
      - cause: The client's network blocks access to the routers.
        check: the policy advisor would show common routers online.
    references: ["https://netfoundry.io/docs/openziti/learn/core-concepts/security/authorization/policies/overview"]
    evidence: [sdk-code-gateway-unavailable, client-edge-router-lost, client-edge-router-unreachable, client-dial-failed, sdk-code-conn-closed]
    when: [{confidence: certain, steps: [{see: "fact:dial-fails", as: dial, where: {why: no-router}}]}]

  - id: dial-no-session
    title: Client cannot create a session for the service
    layer: bind
    headline: "Dials to {dial.services} fail: the client cannot create a session"
    resolved-headline: "Dials to {dial.services} failed: the client could not create a session"
    program: any
    kind: fault
    severity: error
    summary: >-
      {dial.client|The client} requested a session for {dial.services}, and got none: {dial.error|see the evidence}.
      {dial.whom}
    resolved-summary: >-
      {dial.client|The client} requested a session for {dial.services}, and got none: {dial.error|see the evidence}.
      {dial.changed| }
    causes:
      - id: no-common-router
        cause: The policies give the identity and the service no edge router in common.
        if: {text: [NO_EDGE_ROUTERS_AVAILABLE]}
    remedy:
      - check: Run the policy advisor to find any missing policy.
        command: ziti edge policy-advisor identities {dial.client|the client identity} {dial.service|the service} -q
        expect: '`Dial: Y` and at least one common router. A session needs both.'
        for: no-service-policy or no-router-policy or router-offline
      - case: 'it shows `Dial: N` and the client should have access'
        repair: Create a Dial policy.
        command: '@create-service-policy {dial.service}-dial Dial @{dial.client|the client identity} @{dial.service}'
        for: not no-common-router
        risky: true
      - case: the identity has no edge routers
        repair: Create an edge router policy.
        command: |-
          ziti edge create edge-router-policy {dial.client|the client identity}-routers \
            --identity-roles @{dial.client|the client identity} \
            --edge-router-roles @{dial.router|the name of the edge router}
        for: no-router-policy
        risky: true
      - case: the service has none of the identity's routers
        repair: Create a service edge router policy.
        command: |-
          ziti edge create service-edge-router-policy {dial.service}-routers \
            --service-roles @{dial.service} --edge-router-roles @{dial.router|the name of the edge router}
        for: no-router-policy
        risky: true
      - case: the advisor shows OKAY
        repair: Bring the device into compliance with the policy's posture checks, which this command lists.
        command: ziti edge list posture-checks 'true limit none'
        for: not no-common-router
      - confirm: Confirm that {dial.client|the client} can connect to {dial.service|the service}.
    confirm:
      - command: ziti edge policy-advisor identities {dial.client|the client identity} {dial.service|the service}
        expect: '`Dial: N`'
    alternatives:
      - cause: No Dial policy covers the identity and the service.
        check: the policy advisor reports no Dial access.
      - cause: A posture check is failing.
        check: 'the policy advisor would show `Dial: Y`.'
      - cause: The identity and the service have no edge router in common.
        check: the policy advisor would show no common routers.
      - cause: The request did not reach a controller, or the API session had ended.
        check: the error is about a connection, or says UNAUTHORIZED.
    references: ["https://netfoundry.io/docs/openziti/learn/core-concepts/security/authorization/policies/overview"]
    evidence: [sdk-code-service-unavailable, client-dial-failed, sdk-code-conn-closed]
    when: [{confidence: certain, steps: [{see: "fact:dial-fails", as: dial, where: {step: client-session, why: no-session}}]}]

  - id: dial-not-logged-in
    title: Dials fail because the client is not authenticated
    layer: api
    headline: "Dials to {dial.services} fail: the client is not authenticated"
    resolved-headline: "Dials to {dial.services} failed: the client was not authenticated"
    program: any
    kind: fault
    severity: error
    summary: "{dial.client|The client} has no fully authenticated API session. {dial.whom}"
    resolved-summary: "{dial.client|The client} had no fully authenticated API session. {dial.changed| }"
    cause: Without an API session, a client cannot dial any service.
    remedy:
      - recipe: recipe-reach-login-address
        with: {tunneler: '{dial.client}', host: '{dial.unanswered.host}', port: '{dial.unanswered.port}'}
        if: {known: dial.unanswered}
      - check: Check whether the identity exists and is enabled.
        if: {unknown: dial.unanswered}
        command: ziti edge list identities 'name="{dial.client|the name}"' -j
        expect: one identity, with `disabled` false. An empty list means that it was deleted.
      - case: it is disabled and should have access
        if: {unknown: dial.unanswered}
        repair: Wait until its `disabledUntil` time, or enable it.
        command: zlog rules show recipe-enable-identity
        risky: true
      - case: it was deleted by mistake
        if: {unknown: dial.unanswered}
        repair: Create it again, with a token to enroll the tunneler.
        command: ziti edge create identity {dial.client|the name} -a "${ATTRIBUTES:?its role attributes}" -o new.jwt
        risky: true
      - case: it was deleted by mistake
        if: {unknown: dial.unanswered}
        recipe: recipe-replace-identity
        risky: true
      - case: otherwise
        if: {unknown: dial.unanswered}
        check: Analyze the controller's log for the reason of the rejection.
        command: '@log-recent ziti-controller 1h | zlog'
        expect: a failed authentication. Otherwise, look for a certificate or connection error in the tunneler's log.
        run-on: the controller's host
      - confirm: Confirm that {dial.client|the client} can connect to {dial.service|the service}.
    confirm:
      - command: ziti edge list identities 'true limit none'
        expect: the identity is missing or disabled
    alternatives:
      - cause: The client cannot reach the controller.
        check: the client's log would show connection errors, and the identity would be valid.
    references: ["https://netfoundry.io/docs/openziti/learn/core-concepts/security/authentication/authentication-policies"]
    evidence: [client-login-refused, login-identity-disabled, client-dial-failed, sdk-code-conn-closed]
    when:
      - name: identity disabled
        confidence: certain
        summary: '{dial.client|The client} has no API session, because its identity is disabled. {dial.whom}'
        steps: [{see: "fact:dial-fails", as: dial, where: {step: client-login}}, {see: client-login-refused, at: client, as: refused}, {see: login-identity-disabled, at: controller, not-at: [client], within: {of: refused, from: -3s, to: 3s}}]
      - name: no response
        confidence: certain
        summary: '{dial.client|The client} has no API session, because it could not connect to {dial.unanswered} to authenticate. {dial.whom}'
        steps: [{see: "fact:dial-fails", as: dial, where: {step: client-login, unanswered: "!"}}]
      - {confidence: certain, steps: [{see: "fact:dial-fails", as: dial, where: {step: client-login, unanswered: ""}}]}

  - id: dial-session-stale
    title: Dials fail with an invalid session
    layer: bind
    headline: "Dials to {dial.services} fail with an invalid session"
    resolved-headline: "Dials to {dial.services} failed with an invalid session"
    program: any
    kind: fault
    severity: error
    summary: >-
      The client's session or API session is rejected as invalid, so no circuit is created until the client gets a new
      one. {dial.whom}
    resolved-summary: The client's session or API session was rejected as invalid. {dial.changed| }
    remedy:
      - repair: Restart the client so that it creates a new session.
        warning: restarting drops the client's connections.
      - check: If dials still fail, check whether the client has lost its Dial access.
        command: ziti edge policy-advisor identities {dial.client|the client identity} {dial.service|the service}
        expect: '`Dial: Y` and a common router. Otherwise, restore the policy that the advisor names.'
        for: no-service-policy or no-router-policy
    confirm:
      - command: ziti edge policy-advisor identities {dial.client|the client identity} {dial.service|the service}
        expect: '`Dial: Y`'
    alternatives:
      - cause: The session expired, was deleted or belongs to an earlier API session.
        check: dials succeed once the client has replaced it, which most do automatically.
      - cause: The client's Dial access was revoked.
        check: 'the policy advisor would show `Dial: N`.'
    references: ["https://netfoundry.io/docs/openziti/support/circuit-create-error-codes"]
    evidence: [client-dial-failed, sdk-code-conn-closed]
    when: [{confidence: certain, steps: [{see: "fact:dial-fails", as: dial, where: {why: stale-session}}]}]

  - id: dial-router-not-allowed
    title: Client is not allowed to use its edge router for the service
    layer: bind
    headline: "Dials to {dial.services} fail: the client is not allowed to use its edge router"
    resolved-headline: "Dials to {dial.services} failed: the client was not allowed to use its edge router"
    program: any
    kind: fault
    severity: error
    summary: Policy does not allow these dials through {dial.router|the client's router}. {dial.whom}
    resolved-summary: Policy did not allow these dials through {dial.router|the client's router}. {dial.changed| }
    cause: >-
      The router must be in both an edge router policy for the identity and a service edge router policy for the
      service.
    remedy:
      - check: List the edge routers of the identity and of the service.
        command: |-
          ziti edge list identity edge-routers {dial.client|the client identity} 'limit none'
          ziti edge list service edge-routers {dial.service} 'limit none'
        expect: an online router that is in both lists. A dial needs one.
        for: no-router-policy
      - case: the identity is missing the router
        repair: Create an edge router policy.
        command: |-
          ziti edge create edge-router-policy {dial.client|the client identity}-routers \
            --identity-roles @{dial.client|the client identity} \
            --edge-router-roles @{dial.router|the name of the edge router}
        risky: true
      - case: the service is missing the router
        repair: Create a service edge router policy.
        command: |-
          ziti edge create service-edge-router-policy {dial.service}-routers \
            --service-roles @{dial.service} --edge-router-roles @{dial.router|the name of the edge router}
        risky: true
      - confirm: Confirm that {dial.client|the client} can connect to {dial.service|the service}.
      - investigate: Find out who changed an edge router policy, a service edge router policy or a role attribute.
        for: resolved
    confirm:
      - command: ziti edge list identity edge-routers {dial.client|the client identity} 'limit none'; ziti edge list service edge-routers {dial.service|the service} 'limit none'
        expect: the router is missing from one of the lists
    alternatives:
      - cause: The client's session predates a policy change.
        check: dials would succeed after restarting the client.
    references: ["https://netfoundry.io/docs/openziti/learn/core-concepts/security/authorization/policies/overview"]
    evidence: [client-dial-failed, sdk-code-conn-closed]
    when: [{confidence: certain, steps: [{see: "fact:dial-fails", as: dial, where: {why: router-not-allowed}}]}]

  - id: dial-intercepts-overlap
    title: Two services intercept the same address
    layer: bind
    headline: "Service {dial.service} has no terminators, and intercepts the same address as {dial.other}"
    resolved-headline: "Service {dial.service} had no terminators, and intercepted the same address as {dial.other}"
    program: any
    kind: fault
    severity: error
    summary: >-
      {dial.client|The client} has intercepts with the same addresses and ports for {dial.service} and {dial.other}. The
      logs show a host only for {dial.other}.
    cause: A tunneler gives such a connection to only one service, so these dials were probably meant for {dial.other}.
    remedy:
      - check: Compare the intercept configs of {dial.service} and {dial.other}.
        command: |-
          ziti edge list service configs {dial.service} -j
          ziti edge list service configs {dial.other} -j
        expect: the same `addresses` and `portRanges` in both.
      - case: the connections are meant for {dial.other}
        repair: Change the address in the intercept config of {dial.service}, or remove the client from its Dial policy.
        command: '@edit-service-config {.config|the config name}'
        run-on: any host with the ziti CLI
        warning: if both services share one config, create a new one. An edit would change both.
      - case: otherwise
        check: Check that an identity may host {dial.service}.
        command: ziti edge policy-advisor services {dial.service} -q
        expect: '`Bind: Y` for an identity whose tunneler is running.'
      - confirm: >-
          Confirm the fix by connecting to the address of {dial.other} from {dial.client|an affected client}. The
          intended service should respond.
    confirm:
      - command: ziti edge list configs 'limit none' -j
        expect: the same addresses and port ranges as in the intercept config of the other service
    alternatives:
      - cause: The overlap is intended, as during a migration, and the new service has no host yet.
        check: ask whoever created the service.
    references: ["https://netfoundry.io/docs/openziti/support/circuit-create-error-codes"]
    evidence: [client-dial-failed, sdk-code-conn-closed, dial-service-no-terminators]
    when: [{confidence: likely, steps: [{see: "fact:dial-fails", as: dial, where: {why: overlaps}}]}]

  - id: dial-never-left-client
    title: Client's tunneler intercepted no connections to the service
    layer: bind
    program: any
    kind: fault
    severity: error
    summary: >-
      {dial.client|The client} has an intercept for {dial.service}, which other clients reach. None of these logs has a
      dial from it, but a tunneler logs its own successful dials only at debug level.
    remedy:
      - check: Read the service's intercept config.
        command: ziti edge list service configs {dial.service|the service} -j
        expect: the hostname and port that the application uses, in `addresses` and `portRanges`.
      - check: Look up that hostname.
        command: '@resolve {dial.name|the hostname being dialed}'
        expect: a tunneler address, usually starting with 100.64.
        run-on: the client
      - case: the application uses another name or port
        repair: Correct the application, or add them to the intercept config.
      - case: the name resolves elsewhere or not at all
        repair: >-
          Make the client use the tunneler's DNS server. A hosts file, another VPN or a browser's secure DNS can bypass
          it.
      - confirm: Confirm that {dial.client|the client} can connect to {dial.service|the service}.
    confirm:
      - command: '@resolve {dial.name|the hostname being dialed}'
        expect: no address starting with 100.64 on the client
    alternatives:
      - cause: DNS bypasses the tunneler.
        check: the hostname does not resolve to a tunneler address.
      - cause: The application uses a hostname, address or port outside the intercept config.
        check: compare them.
      - cause: No user has tried to connect.
        check: ask the device's users.
    references: ["https://netfoundry.io/docs/openziti/how-to-guides/tunnelers/linux/linux-tunnel-troubleshooting"]
    when: [{confidence: possible, headline: '{dial.client|The client} may not be intercepting connections to service {dial.service}', steps: [{see: "fact:dial-fails", as: dial, where: {why: not-caught}}]}]

  - id: dial-key-unknown-to-router
    title: Router does not have the controller's signing key
    layer: control
    headline: "Dials to {dial.services} fail: the router is missing the controller's signing key"
    resolved-headline: "Dials to {dial.services} failed: the router was missing the controller's signing key"
    program: any
    kind: fault
    severity: error
    summary: >-
      The initiating router cannot verify session tokens (public key not found), so it rejects even valid ones.
      {dial.whom}
    resolved-summary: The initiating router could not verify session tokens (public key not found). {dial.changed| }
    remedy:
      - repair: Restart the controllers one at a time, waiting for each to rejoin.
        command: '@restart ziti-controller'
        run-on: each controller's host
        warning: with one controller, new dials pause.
        cluster-warning: In a cluster, never restart two at once, or quorum may be lost.
        impact: stop
      - prevent: Check when the next renewal is due, and repeat the restarts after each one until a fix is released.
        command: systemctl list-timers 'ziti*'
        run-on: each controller's host
    confirm:
      - command: "@log ziti-controller | @search 'reloading identity configuration'"
        expect: a controller logs the reload shortly before the first failed dial
    alternatives:
      - cause: >-
          A controller's certificate was renewed at runtime, and routers learn the new key only when it restarts
          (openziti/ziti#4116).
        check: the certificate is newer than the controller's process.
      - cause: A controller has just joined the cluster.
        check: the errors would stop within a minute.
    references: ["https://github.com/openziti/ziti/issues/4116"]
    evidence: [client-dial-failed, sdk-code-conn-closed, defect-ziti-4116]
    when: [{confidence: certain, steps: [{see: "fact:dial-fails", as: dial, where: {why: key-unknown}}]}]
