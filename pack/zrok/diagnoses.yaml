# What several errors of a zrok client mean together.
version: 1

diagnoses:
  - id: zrok-enable-refused-before-use
    title: zrok has no environment because zrok enable was refused
    layer: process
    program: any
    kind: fault
    severity: error
    summary: The zrok controller refused to create an environment, so the next command found none.
    remedy:
      - check: Check that the API endpoint is the account's instance (`zrok status` before 2.0).
        command: zrok2 status
        expect: the instance where you have your account. Otherwise, run `zrok2 config set apiEndpoint <url>`.
        run-on: the zrok host
      - check: In the zrok web console, copy the account token, and check whether the environment limit is reached.
      - repair: If the limit is reached, delete unused environments.
        warning: deleting an environment removes all of its shares.
        risky: true
      - repair: Enable zrok with that token (`zrok enable <token>` before 2.0).
        command: zrok2 enable {.token|the account token}
        run-on: the zrok host
      - confirm: Confirm that the environment is enabled.
        command: zrok2 status
        expect: an `Environment` table.
        run-on: the zrok host
    confirm:
      - {command: ls ~/.zrok2 ~/.zrok, expect: no `environment.json`}
    alternatives:
      - cause: The account token is wrong or belongs to a different instance.
        check: compare it with the token in the web console.
      - cause: The account has reached its environment limit.
        check: count its environments in the web console.
      - cause: The second command ran as a different user.
        check: that user's home directory would have no `.zrok2` or `.zrok` even after `zrok enable` succeeds.
    references: ["https://github.com/openziti/zrok"]
    evidence: [zrok-enable-failed]
    resolved-by:
      - {see: zrok-started, at: node}
    when:
      - confidence: likely
        steps:
          - {see: zrok-enable-refused, at: node, as: refusal}
          - {see: zrok-not-enabled, at: node, after: refusal}

  # A symptom, so that the error with which zrok exits is reported instead, if it is known.
  - id: zrok-restart-loop
    title: zrok is in a restart loop
    layer: process
    program: any
    symptom: true
    kind: fault
    severity: error
    summary: zrok exited soon after each startup and was restarted automatically.
    resolved-summary: >-
      zrok exited soon after each startup and was restarted automatically. Its share was unavailable meanwhile.
    cause: A share is unavailable while zrok is down, and quick retries can trigger the instance's rate limit.
    remedy:
      - repair: Fix the error that zrok prints before each exit.
        recipe: inner-error
      - prevent: Delay each restart by a minute, or let `zrok2 agent` run the share.
    confirm:
      - {command: "systemctl status 'zrok*'", expect: 'a recent start, if systemd runs zrok'}
    alternatives:
      - cause: The restarts were planned.
        check: zrok would print no error before each of them.
    references: ["https://github.com/openziti/zrok"]
    suppresses: [restart-loop, killed-without-trace]
    evidence: [service-restarts-endlessly, service-start-limit, service-ended-with-error, service-not-running]
    resolved-by:
      - {see: zrok-started, at: node}
    when:
      - confidence: certain
        steps:
          - {see: fact:restart-loop, at: node, as: loop}
          - {see: [zrok-start-failed, zrok-no-terminal, zrok-reserved-share-missing, zrok-starting, zrok-started], at: node}
