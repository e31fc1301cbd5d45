# Steps that several rules about a controller's logins, database and load share.
version: 1

recipes:
  - id: recipe-restart-controller
    title: Restart a controller to apply a change
    purpose: repair
    steps:
      - do: Restart the controller to apply the change.
        command: '@restart ziti-controller'
        run-on: the controller's host
        warning: logins and new dials through this controller pause until it is back.
        impact: stop

  - id: recipe-enable-identity
    title: Enable a disabled or locked identity
    purpose: repair
    summary: Use the management API, because the ziti CLI has no command for this.
    steps:
      - do: Get an administrator's session token from the management API, whose port is usually 1280.
        command: |-
          @curl -sSk -m 10 "https://localhost:${PORT:?the port of that API}/edge/management/v1/authenticate?method=password" \
            -H 'Content-Type: application/json' \
            -d '{"username":"{admin|the username}","password":"{password|the password}"}'
        expect: JSON with a `token`.
        run-on: the controller's host
      - do: Enable the identity through that API, because the CLI has no command for it.
        command: |-
          @curl -sSk -m 10 -X POST -H "zt-session: ${TOKEN:?that token}" \
            https://localhost:"${PORT:?the port of that API}"/edge/management/v1/identities/{identity|the identity ID}/enable
        expect: JSON without an `error`.
        run-on: the controller's host
        warning: this restores access for a deliberately blocked user and allows any password-guessing attack to resume.

  # In 1.6.14 and 2.0.3, `update -f` sends the file's name instead of its contents.
  - id: recipe-replace-signer-key
    title: Give an external JWT signer its provider's current certificate
    inline: true
    steps:
      - repair: Give the signer the provider's current certificate and key ID.
        command: |-
          PEM=$(cat "${CERT:?the certificate file}") &&
          ziti edge update ext-jwt-signer {signer|the signer name} \
            --cert-pem "$PEM" --kid "${KID:?the current key ID}"
        run-on: any host with the ziti CLI
        warning: >-
          this replaces the signer's only key. Get the certificate from the provider itself, because whoever has its key
          can log in as any user. In 2.x, the update clears the signer's tags.

  - id: recipe-compare-token
    title: Compare an identity provider's token with its external JWT signer
    purpose: check
    steps:
      - do: Get a token for an affected user from the provider's token preview or the application, and decode it.
        command: |-
          printf %s {token|the JWT from the provider} | cut -d. -f1 | tr '_-' '/+' | base64 -d 2>/dev/null;
          printf %s {token|the JWT from the provider} | cut -d. -f2 | tr '_-' '/+' | base64 -d 2>/dev/null
        expect: JSON with `kid`, `iss`, `aud` and `exp`. The token has expired if `exp` is less than `date +%s`.
      - do: Compare the token with the signer.
        command: ziti edge list ext-jwt-signers -j
        expect: >-
          an enabled signer whose `issuer`, `audience`, `claimsProperty` and any `kid` match the token's `iss`, `aud`,
          claims and `kid`. Any difference is a fault.

  - id: recipe-correct-signer
    title: Correct a setting of an external JWT signer
    purpose: repair
    steps:
      - do: Update the signer, repeating the values that are already correct.
        command: |-
          ziti edge update ext-jwt-signer {signer|the signer name} -l {issuer|the issuer} \
            -a {audience|the audience} -c {claim|the claim that identifies the user}
        warning: >-
          never use another application's values. This clears the signer's tags (2.x) and cached keys, which locks all its
          users out while the provider is unreachable.

  - id: recipe-repair-integrity
    title: Find and repair inconsistent data in a controller's database
    purpose: repair
    steps:
      - check: Run a read-only integrity check.
        command: ziti fabric db start-check-integrity && sleep 30 && ziti fabric db check-integrity-status
        expect: >-
          "no data integrity errors found", or an `Issue` line for each. Neither counts while `In Progress` is true, so
          repeat the last command.
      - repair: If it finds errors, repair them during a quiet period. The controller backs up its database first.
        command: ziti fabric db start-check-integrity -f
        warning: >-
          this deletes or rewrites dangling references, and only on the controller you are logged in to. Log in to each
          cluster member and repeat it, or their databases will diverge.

  - id: recipe-relieve-writes
    title: Relieve a controller that cannot keep up with writes
    purpose: repair
    steps:
      - check: Check whether the CPU limits writes.
        command: '@show-cpu-load'
        expect: a load below the number of cores. A container can reach its CPU limit on an idle host.
        run-on: the leader or the standalone controller
      - check: Check whether the disk limits writes.
        command: '@show-disk-latency'
        expect: a `w_await` of a few milliseconds on a healthy data disk. Much more means that the disk is slow.
        run-on: the leader or the standalone controller
      - case: a script, a bulk import or a rollout of hosting tunnelers is making many changes
        repair: Pause it or slow it down, and have a script retry the writes that failed.
      - case: the controller is short of CPU
        repair: Stop other work on its host, or give it more cores or a higher CPU limit.
      - case: the leader's disk is slow and another voter's is faster
        repair: Make that voter the leader.
        command: '@cluster transfer-leadership {voter|the ID of that voter}'
        run-on: the leader
        warning: writes fail for a few seconds.
      - case: every controller's disk is slow
        repair: Stop other work on those disks, or give the controllers faster volumes.

  - id: recipe-relieve-logins
    title: Relieve a controller that cannot keep up with logins
    purpose: repair
    inline: true
    steps:
      - check: Check whether the CPU limits logins, which `edge.authRateLimiter` rejects while the controller is behind.
        command: '@show-cpu-load'
        expect: a load below the number of cores. A container can reach its CPU limit on an idle host.
        run-on: the controller's host
      - case: many clients are starting or reconnecting at once
        repair: Let them retry, and start any others in small groups. Restarting the controller adds more logins.
      - case: the controller is short of CPU, or its disk is slow
        repair: Stop other work on its host, or give it more CPU or a faster volume.
      - case: only short bursts fail, with CPU and disk to spare
        repair: Raise `edge.authRateLimiter.maxSize` (default 250, at most 1000), and restart the controllers one at a time.
        command: '@edit-config ziti-controller'
        run-on: each controller's host
        warning: restarting drops the controller's connections. Do not disable the limiter, which prevents an overload.
