# The statuses of zrok's API, for any message that wraps one. The paths tell it from OpenZiti's API, whose client words
# its errors alike. Older clients print no path for a status that they do not list, so there the command's own words do.
version: 1

clues:
  codes:
    - pattern: '(?:(?:zrok service returned an error|(?:unable to|error) \w+ (?:private |reserved )?(?:share|access|name|agent|environment|overview)\b(?: \(|:)).*swagger spec \(status |\[[A-Z]+ /(?:agent|account|(?:un)?access|(?:un)?share|(?:en|dis)able|detail|environments|members|metrics|sparklines|overview|frontend|namespace|organization|invite|regenerate|clientVersionCheck)[^\] ]*\](?:\[| \w+ \(status ))(\d{3})'
      rules:
        "400": zrok-status-invalid
        "401": zrok-status-unauthorized
        "404": zrok-status-not-found
        "409": zrok-status-conflict
        "422": zrok-status-invalid
        "429": rate-limited
        "500": zrok-service-failed-inside
        "502": zrok-status-unavailable
        "503": zrok-status-unavailable
        "504": zrok-status-unavailable

reasons:
  - id: zrok-status-unauthorized
    summary: 401 Unauthorized
    texts: [{text: '[DELETE /unaccess][401] unaccessUnauthorized', at-end: true}]
    owner: operator
    meaning: The zrok controller is reachable, but does not authorize the request for this token.
    causes:
      - cause: The account token was regenerated, or belongs to a different zrok instance.
        check: compare `zrok status --secrets` with the web console.
      - cause: The environment was deleted, or belongs to a different account.
        check: look for it in the web console.
      - cause: The account has reached a limit, or the request needs the admin token.
        check: read the zrok controller's log, or ask its administrator.
    steps:
      - check: Compare the API endpoint, the account token and the environment with the web console.
        command: zrok status --secrets
        run-on: the affected host
        warning: this prints the account token, so do not share its output.
        expect: the console's address and token, and an environment that the console lists.
      - case: this is a `zrok admin` command
        repair: Use one of the zrok controller's `admin.secrets` as the admin token.
      - case: the token differs or the environment is not listed
        repair: Disable the environment, and enable it with the current account token.
        warning: disabling a zrok environment deletes its shares, including reserved ones.
        risky: true
      - case: otherwise
        repair: Ask the instance's administrator for the reason, which the zrok controller logs.

  - id: zrok-status-not-found
    summary: 404 Not Found
    texts: [{text: '[DELETE /unaccess][404] unaccessNotFound', at-end: true}]
    owner: operator
    meaning: What the request names does not exist, or the zrok controller does not have this API.
    steps:
      - check: List the account's environments and shares.
        command: zrok overview
        run-on: the affected host
        expect: the token or name that the command uses.
      - case: it is not listed
        repair: Correct the token or name, or create it again.
      - case: otherwise
        repair: Use the API endpoint of your zrok instance, and a client of the same major version.

  - id: zrok-status-conflict
    summary: 409 Conflict
    texts: [{text: '[409] createShareNameConflict', at-end: true}]
    owner: operator
    meaning: The request conflicts with something that already exists on this zrok instance, possibly in another account.
    steps:
      - check: List the account's environments and shares.
        command: zrok overview
        run-on: the affected host
        expect: the name that the command uses, if this account holds it.
      - repair: Use the existing entry, or choose a different name.

  - id: zrok-status-invalid
    summary: the request is invalid
    texts: [{text: '[POST /invite][400] inviteBadRequest', at-end: true}]
    owner: operator
    meaning: The zrok controller rejects a value in the request, or the request does not fit the current state.
    steps:
      - investigate: Find the reason in the zrok controller's log, or ask its administrator.
      - repair: Correct the command's arguments accordingly.

  - id: zrok-status-unavailable
    summary: the zrok API is unavailable
    texts: [{text: '[502] pingBadGateway', at-end: true}]
    owner: target
    passing: true
    meaning: >-
      Status 502, 503 or 504 means that a proxy cannot reach the zrok controller, or that the controller cannot reach a
      remote agent.
    steps:
      - case: the request was for a remote agent
        repair: Start the agent in that environment.
      - case: you host this zrok instance
        repair: Start the zrok controller, or correct its address in the proxy's configuration.
      - case: otherwise
        repair: Retry once the instance's status page shows no outage.
