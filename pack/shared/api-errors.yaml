# Errors of the controller's API that the CLI, the SDKs, zrok and applications all print in the same words. These rules
# apply if nothing else on the line shows which of them did.
version: 1

signatures:
  - id: api-credentials-rejected
    title: Controller rejected a client's credentials
    category: clients
    severity: error
    operation: authenticate
    symptom: true
    texts:
      - {text: The authentication request failed, generic: true, distinctive: true} # controller/apierror/messages.go
    harmless-note: One occurrence is expected during re-authentication.
    harmless:
      - {after: [cli-login-refused, cli-session-over], within: 1s} # the CLI prints the response after its own error
    retried: {limit: 10m, once: true}
    meaning: >-
      The client's error does not say why authentication failed. The controller reports the reason only in its own
      log.
    resolved-meaning: The client could not authenticate. Only the controller's log from that time has the reason.
    causes:
      - cause: The identity was deleted, disabled or re-enrolled elsewhere.
        check: run `ziti edge list identities 'name="IDENTITY"' -j`.
      - cause: The certificate, token or password is invalid or expired, or the auth policy does not allow it.
        check: the controller's log gives the reason.
    steps:
      - investigate: Find the reason in the controller's log.
        command: '@log-recent ziti-controller 1h'
        expect: an authentication error that names the identity, certificate or token.
        run-on: the controller's host
        for: peer-error-unknown
      - check: Check that the identity exists and is enabled.
        command: ziti edge list identities 'name="{.identity}"' -j
        expect: one identity, with `disabled` false. An empty list means that it was deleted.
      - case: the client is zrok
        repair: Run `zrok disable`, then `zrok enable` with your account token. In 2.x, the command is `zrok2`.
        warning: disabling a zrok environment deletes its shares, including reserved ones.
        risky: true
      - case: the identity was deleted by mistake
        repair: Create a new one, and enroll the client with new.jwt.
        command: ziti edge create identity {.identity} -a {.attributes|its role attributes} -o new.jwt
        risky: true
      - case: it is disabled and should have access
        repair: Wait for its lockout to end, or enable it.
        command: zlog rules show recipe-enable-identity
        warning: this also restores access for a deliberately blocked user.
      - case: the controller rejects its password or token
        repair: Correct that credential, or the auth policy that forbids it.
      - {case: its certificate has expired or was replaced, recipe: recipe-enroll-application, with: {host: the client}}
    samples:
      match: ['{"level":"error","msg":"startup: The authentication request failed","time":"2026-04-02T08:00:00.000Z"}']

  - id: api-session-rejected
    title: Controller rejected a client's request as unauthorized
    resolved-headline: Controller rejected a client's requests as unauthorized
    category: clients
    severity: warning
    operation: call the controller's API
    symptom: true
    texts:
      - {text: The request could not be completed. The session is not authorized or the credentials are invalid, generic: true, distinctive: true} # foundation/errorz/messages.go
      - {text: '[GET /controllers][401] listControllersUnauthorized', generic: true, distinctive: true} # edge-api, rest_client_api_client
    harmless-note: One occurrence is expected when an API session expires, provided that the client re-authenticates.
    harmless:
      - {after: [cli-login-refused, cli-session-over], within: 1s} # the CLI prints the response after its own error
    retried: {limit: 10m, once: true}
    meaning: The controller returns the same error for an invalid API session and for an identity that lacks permission.
    resolved-meaning: >-
      The client's API session was no longer valid, or its identity lacked permission. The error is the same for both.
    causes:
      - cause: The API session expired, or the controller removed it.
        check: the error stops once the client has re-authenticated.
      - cause: The identity is not allowed to make this request.
        check: the error recurs immediately after it re-authenticates.
    steps:
      - repair: 'If the error persists, make the client authenticate again: log in, or restart it.'
      - check: If the error returns immediately, find the rejected request in the controller's log.
        command: '@log-recent ziti-controller 10m'
        expect: a request that the identity is not allowed to make. The management API needs an administrator.
        run-on: the controller's host
        for: peer-error-unknown
    samples:
      match:
        - '{"level":"error","msg":"sync: [GET /controllers][401] listControllersUnauthorized","time":"2026-04-02T08:00:00.000Z"}'
