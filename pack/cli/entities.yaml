version: 1

signatures:
  - id: cli-role-attribute-with-prefix
    title: 'A role attribute is written with a #'
    category: commands
    severity: warning
    program: cli
    attempt: call the controller's API
    texts:
      - 'role attributes may not be prefixed with #' # controller/db/policy_common.go
      - role attributes may not be prefixed with @ # controller/db/policy_common.go
    meaning: >-
      Identities, services and routers get their roles as plain words. Only policies write `#` before a role and `@`
      before a name. Nothing was changed.
    steps:
      - do: Leave out the `#`. This example is for an identity.
        command: ziti edge update identity {.name|the name of the identity} -a {.role1},{.role2}
        machine: your computer
        danger: 'The list replaces the old one: name every role that the identity should keep, or it loses access.'

  - id: cli-policy-role-without-prefix
    title: 'A role in the policy lacks its # or @'
    category: commands
    severity: warning
    program: cli
    attempt: call the controller's API
    texts:
      - 'is neither role attribute (prefixed with #) or an entity id or name (prefixed with @)' # controller/db/util.go
    meaning: In a policy a role begins with `#` and a single object with `@`. This entry has neither. Nothing was changed.
    causes:
      - cause: the shell took `#` for the start of a comment
        check: the role is missing in the text
      - cause: the sign was forgotten
    steps:
      - do: Put the role in quotes, with its sign.
        command: ziti edge create service-policy {.policy} Dial --service-roles '#{.role}' --identity-roles '#{.role}'
        machine: your computer
        danger: '`#all` means everybody and everything: use it only if you want that.'

  - id: cli-policy-type-unknown
    title: A service policy is for Dial or for Bind
    category: commands
    severity: warning
    program: cli
    attempt: call the controller's API
    texts:
      - 'Invalid policy type ''%s''. Valid values: [Bind, Dial]' # ziti/cmd/edge/create_service_policy.go
    meaning: The second word of the command must be `Dial` (use the service) or `Bind` (host it). Nothing was created.
    steps:
      - do: Repeat the command with one of them.
        command: ziti edge create service-policy {.policy} Dial --service-roles '@{.service}' --identity-roles '@{.identity}'
        machine: your computer

  - id: cli-data-is-no-json
    title: The data of the configuration is no valid JSON
    category: commands
    severity: warning
    program: cli
    attempt: call the controller's API
    texts:
      - 'unable to parse data as json: %s' # ziti/cmd/edge/create_config.go
      - 'Failing parsing JSON: %s' # ziti/cmd/edge/create_config.go
      - no config json specified # ziti/cmd/edge/create_config.go
      - config json specified both in file and on command line. please pick one # ziti/cmd/edge/create_config.go
    meaning: The command needs exactly one JSON text. Nothing was sent to the controller.
    causes:
      - cause: the shell removed the quotation marks, as PowerShell and cmd do
        check: the line `Attempted to parse:` shows what arrived
      - cause: a comma or bracket is missing or there is one too many
        check: jq . FILE.json
    steps:
      - do: Write the JSON into a file and test it.
        command: jq . {.file|the JSON file without .json}.json
        machine: your computer
      - do: Give the command the file.
        command: ziti edge create config {.name|a name for the configuration} {.type} -f {.file|the file with the settings}.json
        machine: your computer

  - id: cli-document-not-valid
    title: The controller refuses the form of the request
    category: commands
    severity: warning
    vague: true
    program: cli
    attempt: call the controller's API
    texts:
      - The supplied request contains an invalid document or no valid accept content were available, see cause # foundation/errorz/messages.go
      - The body of the request could not be parsed # controller/apierror/messages.go
      - The body of the request could not be read # controller/apierror/messages.go
      - The request body exceeds the maximum accepted size # controller/apierror/messages.go, from 2.1.0
      - The supplied UUID is invalid # controller/apierror/messages.go
      - The content type supplied is not acceptable # controller/apierror/messages.go
      - The properties supplied did not match the authenticator method # controller/apierror/messages.go
      - The pagination properties provided are invalid # foundation/errorz/messages.go
    meaning: >-
      A field is missing, has the wrong kind of value, or does not fit the type of the configuration. The cause in the
      answer names the field. Nothing was changed.
    causes:
      - cause: the data does not fit its type, such as `port` as text instead of a number in `intercept.v1`
        check: ziti edge list config-types -j 'name="TYPE"' (`schema`)
      - cause: the `ziti` program or the console is newer than the controller and sends a field that it does not know
        check: ziti version; ziti edge version
      - cause: '`exceeds the maximum accepted size`: more was sent at once than the controller takes'
        check: the size of the file or text that you gave
    steps:
      - do: Read the field in the cause, and see which values the type allows for it.
        command: ziti edge list config-types -j 'name="{.type}"'
        machine: your computer
      - do: If you did not write this field, use a `ziti` program of the controller's release.
        command: ziti version; ziti edge version
        machine: your computer

  - id: cli-filter-not-valid
    title: The filter of the list cannot be read
    category: commands
    severity: warning
    program: cli
    attempt: call the controller's API
    texts:
      - The filter query supplied is invalid # foundation/errorz/messages.go
      - The sort order supplied is invalid # foundation/errorz/messages.go
    meaning: The controller does not understand the filter, or does not know a field in it.
    causes:
      - cause: the quotation marks around the value are missing, or the shell removed them
        check: text values need "…" inside the filter
      - cause: a wrong field name
        check: ziti edge list identities -j 'true limit 1' (the names of the fields)
    steps:
      - do: Put the whole filter in single quotes, and the value in double ones.
        command: ziti edge list identities 'name contains "{.part}"'
        machine: your computer
      - do: In PowerShell and cmd write a backslash before each inner quotation mark.

  - id: cli-delete-protected
    title: This identity cannot be deleted
    category: commands
    severity: warning
    program: cli
    attempt: call the controller's API
    texts:
      - The entity requested for delete can not be deleted # foundation/errorz/messages.go
      - cannot delete router identity %s until associated router is deleted # controller/db/identity_store.go
    meaning: >-
      The controller protects two kinds of identities: the default administrator, and the identity that belongs to a router.
      Nothing was deleted.
    causes:
      - cause: it is the default administrator
        check: '`isDefaultAdmin` in: ziti edge list identities -j ''name="NAME"'''
      - cause: it belongs to a router with the same name
        check: ziti edge list edge-routers 'name="NAME"'
    steps:
      - do: See whether a router has this name.
        command: ziti edge list edge-routers 'name="{.name}"'
        machine: your computer
      - do: If so, the identity belongs to the router. Delete the router only if nobody needs it.
        command: ziti edge delete edge-router {.name|the name of the router}
        machine: your computer
        danger: Every connection through this router ends, and the router must be enrolled again to come back.
      - do: >-
          Leave the default administrator. If nobody should use it, give it a long random password and keep another
          administrator.
        command: ziti edge update authenticator updb --identity {.name|the name of the identity}
        machine: your computer
        danger: Make sure first that another administrator can log in.

  - id: cli-delete-still-used
    title: Something else still uses it
    category: commands
    severity: warning
    program: cli
    attempt: call the controller's API
    texts:
      - the entity cannot be deleted because it is referenced by another entity, see cause # controller/apierror/messages.go
      - 'entity type %s referenced by %s: %s' # controller/apierror/helpers.go
      - cannot delete config type %s, as configs of that type exist # controller/db/config_type_store.go
      - config is in use by identity %s for service %s # controller/db/config_store.go
    meaning: Other objects refer to what you want to delete; the cause names their kind and ids. Nothing was deleted.
    causes:
      - cause: an auth policy still has identities, a config type still has configurations, or the like
        check: the ids in the cause
    steps:
      - do: See what still refers to it. This example looks for identities with an auth policy.
        command: ziti edge list identities 'authPolicyId="{.id}"'
        machine: your computer
      - do: Give these another one first, then delete.
        command: ziti edge update identity {.name|the name of the identity} -P default
        machine: your computer
        danger: '`default` may be less strict than the old policy: choose one that fits.'

  - id: cli-router-identity-protected
    title: A router's identity is changed with its router
    category: commands
    severity: warning
    program: cli
    attempt: call the controller's API
    texts:
      - may not change name of router identities # controller/model/identity_model.go
      - may not change type of router identities # controller/model/identity_model.go
      - may not change type to router # controller/model/identity_model.go
      - may not create identities with given typeId # controller/model/identity_model.go
      - may not create authenticators for router identities # controller/db/authenticator_store.go
      - cannot change type of router identity # controller/db/identity_store.go
    meaning: >-
      A router with a tunneler has its own identity, which the controller created and named. Its name, type and login
      cannot be changed directly. Nothing was changed.
    steps:
      - do: To rename it, rename the router.
        command: ziti edge update edge-router {.name|the name of the router} -n {.newname|a new name}
        machine: your computer
        danger: Policies that name the router by its role stay as they are; scripts that use the name must be changed.

  - id: cli-enrollment-exists
    title: An unused enrolment already exists
    category: commands
    severity: warning
    program: cli
    attempt: enrol a device
    texts:
      - ENROLLMENT_EXISTS # controller/apierror/messages.go
    meaning: >-
      The identity already has an enrolment of this kind that nobody has used. An expired one counts too. No new one was made.
    steps:
      - do: Find it by the identity's id.
        command: ziti edge list enrollments 'identity="{.identityid}"'
        machine: your computer
      - do: Remove it.
        command: ziti edge delete enrollment {.enrollmentid}
        machine: your computer
        danger: The enrolment token that somebody got for it no longer works.
      - do: Make a new one, valid for a day.
        command: ziti edge create enrollment ott {.name|the name of the identity} -d 1440 -o {.file|a name for the token file}.jwt
        machine: your computer

  - id: cli-password-login-exists
    title: The identity has a password login already
    category: commands
    severity: warning
    program: cli
    attempt: call the controller's API
    texts:
      - updb authenticator already exists, update or remove it instead # ziti/cmd/edge/create_authenticator_updb.go, from 0.32.2
      - The identity already has the maximum authenticators of the specified method # controller/apierror/messages.go
    meaning: An identity can have one login of each kind only. Nothing was changed.
    steps:
      - do: Set a new password instead; the command asks for it.
        command: ziti edge update authenticator updb --identity {.name|the name of the identity}
        machine: your computer
        danger: Wherever the old password is still saved, logins fail from then on.

  - id: cli-password-login-missing
    title: The identity has no password yet
    category: commands
    severity: warning
    program: cli
    attempt: call the controller's API
    texts:
      - incorrect number of results, expected 1, got %s # ziti/cmd/edge/update_authenticator_updb.go
      - no updb authenticator found for the current identity # ziti/cmd/edge/update_authenticator_updb.go
    meaning: 'There is no password to change: this identity logs in with a certificate or through an identity provider.'
    steps:
      - do: If it should have a password too, give it one; the command asks for it.
        command: ziti edge create authenticator updb {.name} {.username|the user name}
        machine: your computer
        danger: From then on the password alone is enough to log in as this identity, if its auth policy allows it.

  - id: cli-authenticator-not-changeable
    title: This login cannot be changed like that
    category: commands
    severity: warning
    program: cli
    attempt: renew a certificate
    texts:
      - The authenticator cannot be updated in this fashion # controller/apierror/messages.go
      - The provided client certificate is invalid # controller/apierror/messages.go
    meaning: >-
      The request does not fit the kind of login: a password cannot be renewed like a certificate, a certificate of your
      own CA is not renewed by the controller, and only the certificate in use can renew itself.
    causes:
      - cause: the certificate comes from a CA of your own
        check: 'the column `1st Party` is false in: ziti edge list authenticators ''identity="IDENTITYID"'''
      - cause: an old copy of the identity file is in use
        check: the certificate's fingerprint differs from the one in the same list
    steps:
      - do: See which authenticators the identity has.
        command: ziti edge list authenticators 'identity="{.identityid}"'
        machine: your computer
      - do: For a certificate of your own CA, issue a new one there.
      - do: >-
          If an old copy of the file is in use, put the newest one back, or enrol the device again. If the answer is
          `ENROLLMENT_EXISTS`, an unused token already exists: `ziti edge list enrollments 'identity="IDENTITYID"'` shows
          it, `ziti edge delete enrollment ID` removes it.
        command: ziti edge create enrollment ott {.name|the name of the identity} -d 1440 -o {.file|a name for the token file}.jwt
        machine: your computer
