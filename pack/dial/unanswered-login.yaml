# A tunneler logs "failed to authenticate" for a timeout as it does for a rejection. Only the line before it differs.
version: 1

signatures:
  - id: dial-login-unanswered
    title: Tunneler's request did not reach a controller
    category: dial
    severity: info
    when:
      - msg: {regex: '^ctrl\[.* failed: -\d+\((?:connection (?:timed out|refused)|unknown node|temporary failure|\w+ is unreachable|no route)'}
        level: [warning, error]
        hint: ' failed: -'
      - msg: '{quote:client-oidc-login-not-served}'
        text: {regex: ' OIDC\[.* -\d+/(?:connection (?:timed out|refused)|unknown node|temporary failure|\w+ is unreachable|no route)'}
        level: [warning, error]
        hint: ' OIDC['
    capture:
      unanswered: {field: msg, regex: '\[(?:https://)?([^\]/]+)'}
    harmless-note: This is expected while the device is offline or the controller restarts.
    meaning: The request got no response, so it says nothing about the identity.
    samples:
      match:
        - '(7)[       10.095]    WARN ziti-sdk:ziti_ctrl.c:180 ctrl_resp_cb() ctrl[https://c.test:1280] request[/version] failed: -111(connection refused)'
        - '(7)[       10.095]   ERROR ziti-sdk:oidc.c:1145 oidc_auth_config_cb() failed to configure OIDC[https://c.test:1280/oidc] (no more URLs to try): -110/connection timed out'
      no-match:
        - '(7)[       10.095]    WARN ziti-sdk:ziti_ctrl.c:180 ctrl_resp_cb() ctrl[https://c.test:1280] request[/version] failed: -103(software caused connection abort)'

recipes:
  - id: recipe-reach-login-address
    title: Reach the address at which a tunneler authenticates
    inline: true
    steps:
      - check: Test the address at which the tunneler tried to authenticate.
        command: '@test-port {host|the controller} {port|its port}'
        expect: a failure while the fault lasts.
        run-on: "{tunneler|the tunneler's host}"
      - case: clients are not meant to use that name or port
        repair: Correct the address that the controller advertises, and restart it. If it has moved, correct the identity file instead.
        command: '@change-config'
        run-on: the controller's host
        warning: the controller's certificate must include a new name first. Restarting it drops its connections.
      - case: otherwise
        repair: Start the controller, or restore the DNS record, route or firewall rule that leads to it.
      - repair: If the tunneler does not retry within a few minutes, restart it. Keep its identity.
        command: '@restart ziti-edge-tunnel'
        run-on: "{tunneler|the tunneler's host}"
        warning: restarting drops the connections of its other identities.
