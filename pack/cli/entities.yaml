# ziti CLI errors when creating, updating or deleting entities.
version: 1

signatures:
  - id: cli-role-attribute-with-prefix
    title: 'Role attribute must not start with # or @'
    category: commands
    severity: warning
    program: cli
    operation: call the controller's API
    texts:
      - 'role attributes may not be prefixed with #' # controller/db/policy_common.go
      - role attributes may not be prefixed with @ # controller/db/policy_common.go
    meaning: >-
      Role attributes on identities, services and routers are plain words. The `#` and `@` prefixes belong only in
      policies. Nothing was changed.
    steps:
      - repair: Remove the prefix from each attribute in your command, as in `-a sales,laptops`.
        warning: >-
          an update replaces the whole attribute list. Include every attribute the entity needs, or it will lose access.

  - id: cli-policy-role-without-prefix
    title: 'Policy role is missing its # or @ prefix'
    category: commands
    severity: warning
    program: cli
    operation: call the controller's API
    texts:
      - 'is neither role attribute (prefixed with #) or an entity id or name (prefixed with @)' # controller/db/util.go
    meaning: Policy roles need `#` for a role attribute or `@` for a single entity. Nothing was changed.
    causes:
      - cause: The prefix was omitted.
    steps:
      - repair: Add the prefix in your command and quote each role, as in `--identity-roles '#sales'` or `'@laptop-1'`.
        warning: do not use `#all` unless you mean to grant access to every identity or service.
        risky: true
        for: any

  - id: cli-policy-type-unknown
    title: 'Invalid service policy type: must be Dial or Bind'
    category: commands
    severity: warning
    program: cli
    operation: call the controller's API
    texts:
      - 'Invalid policy type ''%s''. Valid values: [Bind, Dial]' # ziti/cmd/edge/create_service_policy.go
    meaning: The second argument must be `Dial` to access a service or `Bind` to host it. No policy was created.
    steps:
      - repair: In your command, put `Dial` or `Bind` directly after the policy's name.
        for: any

  - id: cli-data-is-no-json
    title: Config JSON is invalid, missing or specified twice
    category: commands
    severity: warning
    program: cli
    operation: call the controller's API
    texts:
      - 'unable to parse data as json: %s' # ziti/cmd/edge/create_config.go
      - 'Failing parsing JSON: %s' # ziti/cmd/edge/create_config.go
      - no config json specified # ziti/cmd/edge/create_config.go
      - config json specified both in file and on command line. please pick one # ziti/cmd/edge/create_config.go
    meaning: The CLI needs exactly one JSON document, either inline or in a file. It sent nothing to the controller.
    causes:
      - cause: The shell stripped the quotes, as PowerShell and cmd do.
        check: the `Attempted to parse:` line shows what the CLI received.
        if: {not-text: [no config json specified, specified both]}
      - cause: The JSON has a missing or extra comma or bracket.
        check: run `jq . <file>.json`.
        if: {not-text: [no config json specified, specified both]}
    steps:
      - repair: Save the JSON to a file and validate it.
        command: jq . {.file|the file with the settings}
        expect: the JSON, formatted. Otherwise, correct it at the line and column that jq reports.
      - repair: Pass only the file, with `-f`, as in this example for a new config.
        command: ziti edge create config {.name|a name for the configuration} {.type} -f {.file|the file with the settings}

  - id: cli-document-not-valid
    title: Controller rejected an invalid API request
    category: commands
    severity: warning
    symptom: true
    program: cli
    operation: call the controller's API
    texts:
      - The supplied request contains an invalid document or no valid accept content were available, see cause # foundation/errorz/messages.go
      - The body of the request could not be parsed # controller/apierror/messages.go
      - The request body exceeds the maximum accepted size # controller/apierror/messages.go, from 2.1.0
      - The supplied UUID is invalid # controller/apierror/messages.go
      - The content type supplied is not acceptable # controller/apierror/messages.go
      - The properties supplied did not match the authenticator method # controller/apierror/messages.go
      - The pagination properties provided are invalid # foundation/errorz/messages.go
    capture:
      collection: {field: text, regex: '\berror (?:creat|updat)ing ([a-z-]+s) instance'}
      name: {field: text, regex: 'name must be unique",\s*"value":\s*"([^"\\]+)"'}
    meaning: The request failed validation, and nothing was changed.
    causes:
      - id: name-taken
        cause: Another entity of this type already has that name.
        headline: 'Controller rejected a name that is already in use: {name}'
        if: {text: [name must be unique]}
      - id: jwks-endpoint-in
        cause: >-
          Its `jwksEndpoint` was empty. Before 1.6.1, `ziti edge update ext-jwt-signer` drops the value of
          `--jwks-endpoint` (openziti/ziti#3035).
        if: {text: ['jwksEndpoint in body must be of type uri: ""']}
      - id: must-validate-then
        cause: The config lacks a property that its type's schema requires in combination with the others.
        if: {text: [Must validate "then" as "if" was valid, Must validate "else" as "if" was not valid]}
      - cause: The data lacks the required property that the error names.
        if: {text: [' is required'], not-text: [as "if" was]}
      - cause: The data violates the schema, for example because a property has the wrong type.
        check: look at `schema` in `ziti edge list config-types -j 'name="<type>"'`.
        if:
          not-text: [jwksEndpoint, as "if" was, exceeds the maximum accepted size, pagination, content type supplied,
            supplied UUID, authenticator method, request could not be parsed, name must be unique]
      - id: exceeds-maximum-accepted
        cause: The request body is larger than the controller's limit.
        check: look at the size of the file or data you supplied.
        if: {text: [exceeds the maximum accepted size]}
      - {id: content-type, if: {text: [content type supplied]}}
      - {id: unparsed, if: {text: [request could not be parsed]}}
      - {id: paging, if: {text: [pagination properties]}}
    steps:
      - check: Look up the entity that has the name. An earlier run of the same command may have created it.
        command: ziti edge list {.type,collection|its type, such as services or identities} 'name="{name}"'
        expect: one row.
        for: name-taken
      - case: it is the one that you need
        repair: Reuse it, and skip the command that creates it.
        for: name-taken
      - case: otherwise
        repair: Repeat the command with another name.
        for: name-taken
      - confirm: Confirm that the entity that you need is listed.
        command: ziti edge list {.type,collection|its type, such as services or identities} 'limit none'
        expect: a row for it.
        for: name-taken
      - repair: Set the endpoint with CLI 1.6.1 or later, or in the console.
        command: ziti edge update ext-jwt-signer {.name|the signer name} --jwks-endpoint {.url|the JWKS URL}
        warning: a wrong URL locks out every user of this signer.
        for: jwks-endpoint-in
      - repair: >-
          Add the property, or correct its name. In `host.v1` and `host.v2`, `forwardPort` needs `allowedPortRanges`,
          `forwardAddress` needs `allowedAddresses`, and `forwardProtocol` needs `allowedProtocols`. Without them, set
          `port`, `address` and `protocol`.
        for: must-validate-then
      - repair: Send less data in one request.
        for: exceeds-maximum-accepted
      - repair: Send the `Content-Type` that the endpoint accepts, usually `application/json`.
        for: content-type
      - repair: Correct the body's syntax and value types. It must be JSON, or a PEM certificate to verify a CA.
        for: unparsed
      - repair: Set `limit` and `offset` in the request's URL to integers.
        for: paging
      - repair: Correct the field named in the error. For a config, compare it with its type's schema.
        command: ziti edge list config-types -j 'name="{.type}"'
        for: not name-taken or content-type or unparsed or paging
      - repair: If you did not set that field, switch to the CLI version that matches the controller.
        command: ziti version; ziti edge version
        for: not name-taken or content-type or unparsed or paging

  - id: api-request-body-not-read
    title: Controller could not read the API request body
    category: commands
    severity: warning
    program: cli
    operation: call the controller's API
    texts:
      - The body of the request could not be read # controller/apierror/messages.go
    meaning: Reading the request failed before its content was validated. Nothing was changed.
    causes:
      - cause: The connection was dropped or timed out while the request was being sent.
        check: read `cause` in the response.
    steps:
      - repair: >-
          If a proxy is in front of the controller and the error recurs, raise its timeouts and request size limit.
      - confirm: Repeat the request, and confirm that it succeeds.
    samples:
      match:
        - '{"level":"error","msg":"COULD_NOT_READ_BODY - The body of the request could not be read"}'

  - id: cli-filter-not-valid
    title: Controller rejected an invalid filter or sort order
    category: commands
    severity: warning
    program: cli
    operation: call the controller's API
    texts:
      - The filter query supplied is invalid # foundation/errorz/messages.go
      - The sort order supplied is invalid # foundation/errorz/messages.go
    meaning: The query has a syntax error or refers to an unknown field.
    causes:
      - cause: A string value is unquoted, or the shell stripped its quotes.
        check: strings inside a filter must be in double quotes.
        if: {not-text: [sort order supplied]}
      - cause: A field name is wrong.
        check: list the field names with `ziti edge list identities -j 'true limit 1'`.
      - {id: sort-order, if: {text: [sort order supplied]}}
    steps:
      - repair: Set the `sort` parameter to a field of the entity, optionally followed by `asc` or `desc`.
        for: sort-order
      - repair: Wrap the filter in single quotes and each value in double quotes.
        command: ziti edge list identities 'name contains "{.part}"'
        for: not sort-order
      - repair: If you use cmd or PowerShell before 7.3, escape each inner quote with a backslash.
        for: not sort-order

  - id: cli-delete-system-entity
    title: A system entity cannot be deleted
    category: commands
    severity: warning
    program: cli
    texts:
      - cannot delete system %s in a non-system context
    meaning: >-
      The controller maintains this entity itself, and nothing was deleted. It creates a system edge router policy for
      each router whose tunneler is enabled.
    steps:
      - repair: Leave it in place. It is removed when its router is deleted or the router's tunneler is disabled.
      - confirm: Confirm that any script that deletes entities skips those with `isSystem` set.
    samples:
      match: ['{"level":"error","msg":"request failed","error":"cannot delete system edgeRouterPolicy in a non-system context (id=k3Xa)"}']

  - id: cli-delete-protected
    title: Default admin, router identity or system entity cannot be deleted
    category: commands
    severity: warning
    program: cli
    operation: call the controller's API
    texts:
      - The entity requested for delete can not be deleted # foundation/errorz/messages.go
      - cannot delete router identity %s until associated router is deleted # controller/db/identity_store.go
    meaning: >-
      The controller protects the default administrator, router identities and system entities. Nothing was deleted.
    causes:
      - id: system-entity
        cause: The controller maintains this entity itself, such as a router's system edge router policy.
        if: {text: [cannot delete system]}
      - cause: The identity is the default administrator.
        check: look at `isDefaultAdmin` in `ziti edge list identities -j 'name="<name>"'`.
        if: {not-text: [cannot delete router identity, cannot delete system]}
      - id: router-identity
        cause: The identity belongs to a router of the same name.
        check: look for that name in `ziti edge list edge-routers 'limit none'`.
        confirmed-by: [cannot delete router identity]
        if: {not-text: [cannot delete system]}
    steps:
      - repair: Leave the system entity in place.
        for: system-entity
      - check: Check for a router with this name.
        command: ziti edge list edge-routers 'name="{.name}"'
        expect: a row if the identity is a router's. Otherwise, it is the default administrator.
        for: not system-entity or router-identity
      - repair: If the router of that name is no longer needed, delete the router instead.
        command: ziti edge delete edge-router {.name|the router name}
        warning: deleting a router drops every connection through it, and it must re-enroll to return.
        for: router-identity
        risky: true
      - repair: >-
          If you want to retire the default administrator, give it a long random password and use another administrator.
        command: ziti edge update authenticator updb --identity {.name|the identity name}
        warning: confirm first that another administrator can log in, or you may be locked out.
        for: not system-entity or router-identity
      - confirm: Confirm that no script still tries to delete the protected entity directly.

  - id: cli-delete-still-used
    title: Entity cannot be deleted while it is still referenced
    category: commands
    severity: warning
    program: cli
    operation: call the controller's API
    texts:
      - the entity cannot be deleted because it is referenced by another entity, see cause # controller/apierror/messages.go
      - 'entity type %s referenced by %s: %s' # controller/apierror/helpers.go
      - {text: 'cannot delete config type %s, as configs of that type exist', values: [typeid]} # controller/db/config_type_store.go
      - {text: 'config is in use by identity %s for service %s', values: [identity, service]} # controller/db/config_store.go
    meaning: Other entities depend on it, and the error gives their type. Nothing was deleted.
    causes:
      - cause: The entity is still in use, such as an auth policy with identities or a config type with configs.
        check: look up the IDs in the error.
      - {id: about-config, if: {text: [configs of that type, config is in use]}}
      - {id: type-in-use, if: {text: [configs of that type]}}
      - {id: config-in-use, if: {text: [config is in use]}}
    steps:
      - check: List the referencing entities. This example finds the identities that use an auth policy.
        command: ziti edge list identities 'authPolicyId="{.id}"'
        for: not about-config
      - repair: Reassign those entities, then retry the deletion. This example changes an identity's auth policy.
        command: ziti edge update identity {.name|the identity name} -P default
        warning: do not assign `default` without reviewing it. It may be less strict than the current policy.
        for: not about-config
      - check: Find the configs of this type, and the services that use them.
        command: ziti edge list configs 'type="{.typeid|the config type ID}" limit none'
        for: type-in-use
      - repair: If no service needs those configs, delete them, then retry.
        for: type-in-use
        risky: true
      - repair: Remove the identity's config override for that service, then retry the deletion.
        command: ziti edge update identity-configs {.identity} {.service} {.config|the config name} --remove
        for: config-in-use

  - id: cli-router-identity-protected
    title: Router identity cannot be modified directly
    category: commands
    severity: warning
    program: cli
    operation: call the controller's API
    texts:
      - may not change name of router identities # controller/model/identity_model.go
      - may not change type of router identities # controller/model/identity_model.go
      - may not change type to router # controller/model/identity_model.go
      - may not create identities with given typeId # controller/model/identity_model.go
      - may not create authenticators for router identities # controller/db/authenticator_store.go
      - cannot change type of router identity # controller/db/identity_store.go
    meaning: >-
      The controller manages the identity of a tunneler-enabled router, including its name, type and authenticators.
      Nothing was changed.
    causes:
      - {id: may-not-change, if: {text: [may not change name]}}
    steps:
      - repair: Rename the router to rename its identity.
        command: ziti edge update edge-router {.name|the router name} -n {.newname|a new name}
        warning: >-
          dials to the old name will fail for services that use `bindUsingEdgeIdentity` or `$tunneler_id.name`.
        for: may-not-change
      - repair: Create a separate identity instead. For a router's identity, enable the router's tunneler with `-t`.
        for: not may-not-change
      - confirm: Confirm the result with `ziti edge list identities`.

  - id: cli-enrollment-exists
    title: Identity already has a pending enrollment
    category: commands
    severity: warning
    program: cli
    operation: enroll an identity
    texts:
      - ENROLLMENT_EXISTS # controller/apierror/messages.go
    meaning: An unused enrollment of this type, even an expired one, prevents the controller from creating another.
    steps:
      - {case: you have its token and that has not expired, repair: Use that token.}
      - {case: otherwise, recipe: recipe-replace-enrollment}
      - confirm: Confirm that the device enrolls with the token.

  - id: cli-password-login-exists
    title: Identity already has a password (updb) authenticator
    category: commands
    severity: warning
    program: cli
    operation: call the controller's API
    texts:
      - updb authenticator already exists, update or remove it instead # ziti/cmd/edge/create_authenticator_updb.go, from 0.32.2
    meaning: An identity is limited to one password authenticator. Nothing was changed.
    steps:
      - repair: Update the existing password instead. The command prompts for it.
        command: ziti edge update authenticator updb --identity {.name|the identity name}
        warning: any client or script that stores the old password will fail to authenticate.
      - confirm: Confirm that the identity can authenticate with the new password.

  - id: authenticator-method-exists
    title: Identity already has an authenticator of this method
    category: commands
    severity: warning
    program: cli
    operation: call the controller's API
    texts:
      - The identity already has the maximum authenticators of the specified method # controller/apierror/messages.go
    meaning: The controller refused to create a second password or certificate authenticator. Nothing was changed.
    steps:
      - check: List the identity's authenticators.
        command: ziti edge list authenticators 'identity="{.identityid|the identity ID}"'
        expect: the method `updb` for a password, and `cert` for a certificate.
      - case: to change the password
        repair: Update the existing authenticator. The command prompts for the password.
        command: ziti edge update authenticator updb --identity {.name|the identity name}
        warning: any client or script that stores the old password will fail to authenticate.
      - case: to replace the certificate
        repair: Delete its authenticator once no device needs it, and repeat the request.
        command: ziti edge delete authenticator {.id|the ID of the authenticator}
        warning: this locks out the device that uses the old certificate.
        risky: true
      - confirm: Confirm that the identity can authenticate with the new password or certificate.
    samples:
      match:
        - '{"level":"error","msg":"MAX_AUTHENTICATOR_METHODS_REACHED - The identity already has the maximum authenticators of the specified method"}'

  - id: cli-password-login-missing
    title: Identity has no password (updb) authenticator
    category: commands
    severity: warning
    program: cli
    operation: call the controller's API
    texts:
      - incorrect number of results, expected 1, got %s # ziti/cmd/edge/update_authenticator_updb.go
      - no updb authenticator found for the current identity # ziti/cmd/edge/update_authenticator_updb.go
    meaning: There is no password to change.
    steps:
      - repair: If the identity needs a password, create one. The command prompts for it.
        command: ziti edge create authenticator updb {.name|the identity name} {.username|the username}
        warning: if the auth policy allows passwords, this password alone will grant access as the identity.
      - confirm: Confirm that the identity can authenticate with the new password.

  - id: cli-authenticator-not-changeable
    title: Authenticator cannot be updated or extended this way
    category: commands
    severity: warning
    program: cli
    operation: renew a certificate
    texts:
      - The authenticator cannot be updated in this fashion # controller/apierror/messages.go
      - The provided client certificate is invalid # controller/apierror/messages.go
    meaning: >-
      The controller extends only certificates that it issued, and the client must then confirm the new certificate.
      Password authenticators cannot be extended.
    causes:
      - id: third-party
        cause: A third-party CA issued the certificate.
        check: '`1st Party` is false in `ziti edge list authenticators ''identity="<identity-id>"''`.'
        if: {not-text: [client certificate is invalid]}
      - cause: The client confirmed a certificate with no extension pending.
        if: {not-text: [client certificate is invalid]}
      - cause: The client confirmed a certificate other than the one from its latest extension request.
        confirmed-by: [client certificate is invalid]
    steps:
      - check: List the identity's authenticators.
        command: ziti edge list authenticators -j 'identity="{.identityid|the identity ID}"'
        expect: '`isIssuedByNetwork` true if the controller issued the certificate.'
        for: third-party
      - repair: If a third-party CA issued the certificate, renew it with that CA.
        for: third-party
      - repair: >-
          If the controller issued the certificate, request the extension again from one client, and confirm the
          certificate that it returns.
