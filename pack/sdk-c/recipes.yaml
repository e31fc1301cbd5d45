# Procedures that the rules for tunnelers share.
version: 1

recipes:
  - id: recipe-enroll-identity
    title: Re-enroll a tunneler's identity
    purpose: repair
    summary: Give an identity a new key and certificate. It keeps its ID and policies.
    requires:
      - For an SDK application, enroll new.jwt with the ziti CLI instead of adding it to a tunneler.
    steps:
      - {recipe: recipe-issue-token, with: {identity: '{identity}'}}
      - recipe: recipe-use-identity-token
        with: {host: '{host}', token: '{token}', newname: '{newname}'}
      - confirm: Confirm that the identity has its services.
        command: '@tunneler tunnel_status'
        expect: a `Services` list under the identity.
        run-on: '{host|the client}'

  - id: recipe-renew-identity
    title: Re-enroll an identity that a tunneler still has loaded
    purpose: repair
    summary: Give an identity a new key and certificate, and turn its old file off. It keeps its ID and policies.
    requires:
      - For an SDK application, enroll new.jwt with the ziti CLI instead of adding it to a tunneler.
    steps:
      - {recipe: recipe-issue-token, with: {identity: '{identity}'}}
      - recipe: recipe-replace-identity
        with: {host: '{host}'}
      - confirm: Confirm that the identity has its services.
        command: '@tunneler tunnel_status'
        expect: a `Services` list under the identity.
        run-on: '{host|the client}'

  # Both files may be the same identity on the controller, so deleting the old one there would delete the new one too.
  - id: recipe-replace-identity
    title: Replace a tunneler's identity file
    purpose: repair
    steps:
      - recipe: recipe-use-identity-token
        with: {host: '{host}'}
      - do: Once it works, turn the old identity off.
        command: '@turn-off-identity {.identity-file|its full path}'
        run-on: '{host|the client}'

  - id: recipe-use-identity-token
    title: Enroll a tunneler with a new token
    purpose: repair
    steps:
      - do: Add the identity to the running tunneler.
        command: '@add-identity {token|the contents of new.jwt} {newname|a new file name}'
        run-on: '{host|the client}'
        warning: >-
          do not delete the old identity file until the new one works; it may hold the only copy of the private key.
        if: {only-for: [tunneler]}
      - do: Add the identity to the running tunneler. For an SDK application, enroll new.jwt with the ziti CLI instead.
        command: '@add-identity {token|the contents of new.jwt} {newname|a new file name}'
        run-on: '{host|the client}'
        warning: >-
          do not delete the old identity file until the new one works; it may hold the only copy of the private key.
        if: {except-for: [tunneler]}

  - id: recipe-log-in-externally
    title: Log a tunneler in to an identity provider
    purpose: repair
    steps:
      - do: Look up the identity's file and its provider.
        command: '@tunneler tunnel_status'
        expect: >-
          the file under `Identifier`, and the provider under `ExtAuthProviders`. Without a provider, this identity has
          no browser login.
        run-on: the client
      - do: Log in from the desktop client, or open the URL that this command prints (ziti-edge-tunnel 1.3 and later).
        command: '@tunneler ext-jwt-login -i {file|that file} -p {signer|that provider}'
        run-on: the client

  - id: recipe-recreate-identity
    title: Recreate a deleted identity, and enroll its client
    purpose: repair
    steps:
      - do: Recreate the identity. Its ID is new, so also update any policy that named it directly.
        command: ziti edge create identity {identity|the identity name} -a "${ATTRIBUTES:?its role attributes}" -o new.jwt
      - recipe: recipe-replace-identity

  - id: recipe-meet-posture-check
    title: Bring a device into compliance with a service's posture checks
    purpose: repair
    steps:
      - do: Find the posture checks that the service's policies require, and what each demands.
        command: |-
          ziti edge list service service-policies {service|the service}
          ziti edge list posture-checks 'limit none'
        expect: the checks under POSTURE CHECK ROLES in the first table, and their requirements in the second.
      - do: 'Meet the requirement: enter an MFA code, start the required process or update the operating system.'
        run-on: the user's device
