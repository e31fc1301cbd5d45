# Lines that a released version reported under another ID. Ignore entries, baselines, overrides, --only and --skip for
# that ID still apply to them. Never remove an entry. TestReleased_SplitRulesNameTheirOrigin and
# TestReleased_FiltersFollowFindings report missing ones.
#
#   texts         Only the lines that contain one of these have moved. Without texts, every finding of `to` has.
#                 With `was`, the finding's error must contain one.
#   was: cause    `to` now quotes the lines of `from`, which led the answer. Filters for `from` select and hide it.
#   was: symptom  The same, but `from` was reported beside the cause. --only selects `to`, and nothing hides it.
#   quotes        With `was`: the signature that the finding must quote, if `from` is a diagnosis. A failed cluster
#                 command needs none for a diagnosis that it has absorbed.
#   members       With `was`: one member is `away`, `crashed`, `unreachable` or `cut-off`, or they are `all-connected`.
#   unless        With `was`: a finding that also quotes one of these signatures was not reported as `from`.
version: 1

moved:
  - {from: raft-node-not-leader, to: advertise-address-not-updated, texts: ['update advertise address']}
  - {from: addr-in-use, to: browzer-port-refused, texts: ['address already in use']}
  - {from: addr-in-use, to: container-port-taken, texts: ['address already in use']}
  - {from: addr-in-use, to: controller-did-not-start, texts: ['address already in use']}
  - {from: addr-in-use, to: router-client-port-not-opened, texts: ['address already in use']}
  - {from: addr-in-use, to: router-link-port-not-opened, texts: ['address already in use']}
  - {from: addr-in-use, to: router-not-started, texts: ['address already in use']}
  - {from: addr-in-use, to: tunnel-cannot-start, texts: ['address already in use']}
  - {from: addr-in-use, to: zrok-oauth-listener-failed, texts: ['address already in use']}
  - from: advertise-unparsable
    to: controller-did-not-start
    texts:
      - 'error loading advertiseAddress for [ctrl/options'
      - 'for [ctrl/options/advertiseAddress'
  - {from: identity-never-loads, to: identity-not-loaded, texts: ['load_config_file']}
  - {from: advisor-common-routers-offline, to: common-edge-routers-offline}
  - {from: advisor-identity-without-router, to: policies-assign-no-common-router, texts: ['problem=identity']}
  - {from: advisor-no-common-router, to: policies-assign-no-common-router, texts: ['problem=pair']}
  - {from: advisor-no-service-policy, to: policies-grant-no-access}
  - {from: advisor-service-without-router, to: policies-assign-no-common-router, texts: ['problem=service']}
  - {from: agent-op-failed, to: cli-join-node-not-empty, texts: ['error performing cluster']}
  - {from: add-peer-failed, to: cluster-command-failed, texts: ['error: error removing existing node', 'error: add peer failed']}
  - {from: mesh-dial-wrap, to: cluster-command-failed, texts: ['error: id not supplied', 'unable to add cluster member', 'cluster add failed']}
  - {from: migration-source-missing, to: cluster-command-failed, texts: ['error: source db not found']}
  - {from: raft-transfer-timeout, to: cluster-command-failed, texts: ['error: cluster node', 'error: error transferring leadership']}
  - {from: add-peer-failed, to: cluster-join-failed, was: cause}
  - {from: add-peer-failed, to: member-removal-failed, was: cause}
  - {from: join-member-unreachable, to: cluster-join-failed, was: cause}
  - {from: join-peer-unreachable, to: cluster-join-failed, was: cause}
  - {from: join-target-not-member, to: cluster-join-failed, was: cause}
  - {from: no-advertise-address, to: cluster-join-failed, was: cause}
  - {from: unsupported-peer-address, to: cluster-join-failed, was: cause}
  - {from: agent-op-failed, to: cluster-command-on-standalone, was: cause}
  - {from: agent-op-failed, to: cluster-init-failed, was: cause}
  - {from: agent-op-failed, to: cluster-init-incomplete, was: cause}
  - {from: agent-op-failed, to: cluster-join-failed, was: cause}
  - {from: agent-op-failed, to: database-restore-failed, was: cause}
  - {from: agent-op-failed, to: leader-removed-itself, was: cause}
  - {from: agent-op-failed, to: leadership-transfer-failed, was: cause}
  - {from: agent-op-failed, to: member-removal-failed, was: cause}
  - {from: cluster-command-failed, to: cluster-join-failed, was: cause}
  - {from: db-snapshot-failed, to: database-backup-failed, was: cause}
  - {from: advertise-address-unresolvable, to: cluster-join-failed, was: cause, quotes: agent-op-failed, texts: [no such host]}
  - {from: peer-dns, to: cluster-join-failed, was: symptom, quotes: agent-op-failed, texts: [no such host]}
  - {from: certificate-expired, to: cluster-join-failed, was: cause}
  - {from: certificate-hostname-mismatch, to: cluster-join-failed, was: cause}
  - {from: certificate-wrong-ca, to: cluster-join-failed, was: cause}
  - {from: identity-key-mismatch, to: cluster-join-failed, was: cause}
  - {from: join-unreachable, to: cluster-join-failed, was: cause, quotes: agent-op-failed}
  - {from: raft-transfer-timeout, to: leadership-transfer-failed, was: cause, quotes: agent-op-failed}
  - {from: agent-op-failed, to: cli-not-clustered, texts: ['error performing init.edge']}
  - {from: alpn-no-handler, to: client-tls-handshake-failed, texts: ['not handler for requested protocols']}
  - {from: api-factory-fatal, to: router-inner-start-failed, texts: ['failed to create health checks api factory']}
  - {from: api-token-refused, to: idp-token-audience-wrong, texts: ['could not retrieve audience values from token']}
  - {from: apply-error, to: snapshot-swap-failed, texts: ['applying log resulted in error']}
  - {from: bg-panic, to: panic-in-a-controller-worker, texts: ['panic during command processing']}
  - from: ca-file-not-an-authority
    to: signer-certificate-file-invalid
    texts:
      - 'the supplied certificate PEM is either invalid or contains the incorrect number of certificates'
  - {from: cert-bad-remote, to: client-tls-handshake-failed, texts: ['remote error: tls: bad certificate']}
  - {from: cert-bad-remote, to: cluster-peer-not-connected, texts: ['remote error: tls: unknown certificate authority']}
  - {from: cert-expired, to: router-cannot-reach-controller, texts: ['certificate has expired or is not yet valid']}
  - {from: cert-expired, to: router-refused-certificate-expired, texts: ['certificate has expired or is not yet valid']}
  - from: cert-name-mismatch
    to: cluster-peer-not-connected
    texts:
      - 'cannot validate certificate for'
      - 'certificate is not valid for any names'
  - {from: cert-remote-expired, to: client-tls-handshake-failed, texts: ['remote error: tls: expired certificate']}
  - {from: cert-remote-expired, to: cluster-peer-not-connected, texts: ['remote error: tls: expired certificate']}
  - from: cert-unknown-authority
    to: cli-login-old-authority-saved
    texts:
      - 'certificate signed by unknown authority'
  - from: cert-unknown-authority
    to: router-cannot-reach-controller
    texts:
      - 'certificate signed by unknown authority'
  - {from: circuit-retries-exceeded, to: client-dial-circuit-failed, texts: ['retries creating circuit']}
  - {from: circuit-retries-exceeded, to: controller-refused-request, texts: ['retries creating circuit']}
  - {from: circuit-retries-exceeded, to: request-refused, texts: ['retries creating circuit']}
  - from: cleaner-failed
    to: enforcer-not-started
    texts:
      - 'could not add revocation enforcer'
      - 'could not add session enforcer'
  - from: cli-address-with-wrong-ending
    to: api-method-not-allowed
    texts:
      - 'The resource requested does not support this HTTP verb'
  - {from: cli-document-not-valid, to: api-request-body-not-read, texts: ['The body of the request could not be read']}
  - {from: cli-login-refused, to: client-identity-refused, texts: ['The authentication request failed']}
  - from: cli-password-login-exists
    to: authenticator-method-exists
    texts:
      - 'The identity already has the maximum authenticators of the specified method'
  - from: client-certificate-expired-at-router
    to: api-session-certificate-expired-at-router
    texts:
      - 'API session certificate is expired'
  - {from: client-certificate-not-renewed, to: client-ca-bundle-missing, texts: ['config is missing CA bundle']}
  - from: client-certificate-not-renewed
    to: client-ca-bundle-not-updated
    texts:
      - 'failed to create TLS context with updated CA bundle'
      - 'failed to format new CA bundle'
      - 'failed to parse updated CA bundle'
  - from: client-certificate-not-renewed
    to: client-session-certificate-failed
    texts:
      - 'failed to generate CSR for session cert'
      - 'failed to parse supplied session cert'
      - 'not requesting session cert, auth_state is'
  - {from: client-certificate-not-renewed, to: identity-not-loaded, texts: ['invalid CA bundle reference']}
  - from: client-clock-wrong
    to: client-session-expired-locally
    texts:
      - 'api session is already expired according to local clock'
      - 'session expired according to local clock'
  - {from: client-controller-unreachable, to: client-controller-address-invalid, texts: ['Ziti controller init failed']}
  - from: client-controller-unreachable
    to: client-controller-list-not-updated
    texts:
      - 'empty new controller list'
      - 'failed to get list of HA controllers'
      - 'failed to list HA controllers'
  - {from: client-controller-unreachable, to: client-no-endpoint-to-switch-to, texts: ['empty endpoints map']}
  - {from: client-dial-failed, to: sdk-application-dial-failed, texts: ['failed to establish ziti connection']}
  - {from: client-dial-no-edge-router, to: client-bind-no-edge-router, texts: ['bind timeout: no suitable edge router']}
  - {from: client-edge-router-refuses, to: client-edge-router-lost, texts: ['failed to update token']}
  - from: client-edge-router-refuses
    to: client-waits-for-login-before-routers
    texts:
      - 'api session invalidated, while connecting'
  - {from: client-edge-router-unreachable, to: client-edge-router-refuses, texts: ['connect rejected']}
  - from: client-edge-router-unreachable
    to: client-waits-for-login-before-routers
    texts:
      - 'ziti context is not authenticated, delaying re-connect'
  - from: client-enrolment-trouble
    to: client-enrollment-signer-missing
    texts:
      - 'available: %s (enrollToCert=%s, enrollToToken'
      - 'no compatible ext JWT signer available for enrollMode'
      - 'no compatible provider found for --enroll-to mode'
      - 'no compatible signer found for enroll_mode'
      - 'no signer with enrollToCertEnabled found'
      - 'provider ''%s'' not found or does not support enrollToCert'
      - 'provider ''%s'' not found or incompatible with --enroll-to mode'
      - 'provider ''%s'' not found or incompatible with enrollMode'
  - {from: client-enrolment-trouble, to: client-join-by-address-failed, texts: ['failed to bootstrap from']}
  - from: client-enrolment-trouble
    to: client-key-not-created
    texts:
      - 'enroll_key_cb failed to provide private key'
      - 'failed to generate CSR for enrollToCert'
      - 'failed to generate private key for enrollToCert'
      - 'failed to load or generate pkcs11 key'
      - 'failed to load private key from enroll_key_cb'
  - from: client-enrolment-trouble
    to: client-mfa-code-needed
    texts:
      - 'ztx[%s] MFA enrollment could not authenticate; treating identity as enrolled and requesting a code'
  - from: client-enrolment-trouble
    to: client-routine-notice
    texts:
      - 'multiple enrollToCert providers available, using'
  - {from: client-enrolment-trouble, to: client-sdk-call-invalid, texts: ['unknown enroll_mode']}
  - from: client-enrolment-trouble
    to: enroll-input-unusable
    texts:
      - 'controller %s does not support enrollToCert (requires v2.0'
      - 'enrollment JWT or verifiable controller URL is required'
      - 'failed to identity file: %s.json, The file name is longer than the max allowed'
      - 'failed to load provided key'
      - 'unknown enrollment method'
      - 'unsupported signature algo'
  - {from: client-identity-files-unusable, to: client-enrollment-not-saved, texts: ['failed to open identity file']}
  - from: client-identity-files-unusable
    to: client-internal-messages
    texts:
      - 'unable to parse ''%s'' as ziti_config'
  - from: client-identity-files-unusable
    to: client-join-by-address-failed
    texts:
      - 'failed to init identity context'
  - {from: client-identity-files-unusable, to: identity-not-loaded, texts: ['ziti_context_set_options failed']}
  - from: client-identity-not-saved
    to: client-identity-updates-disabled
    texts:
      - 'identity configuration is not writable, not subscribing to config events'
  - {from: client-identity-not-saved, to: tunneler-directory-unusable, texts: ['failed to create config dir']}
  - {from: client-internal-messages, to: client-edge-router-hung-up, texts: ['unexpected Hello response ct']}
  - {from: client-internal-messages, to: client-edge-router-lost, texts: ['unhandled error on_data']}
  - {from: client-internal-messages, to: client-external-token-expired, texts: ['dropping expired token iss']}
  - from: client-internal-messages
    to: client-out-of-memory
    texts:
      - 'pcap: OOM dropping frame of %s bytes'
      - 'tap: OOM dropping frame of %s bytes'
  - from: client-internal-messages
    to: client-requirement-unsupported
    texts:
      - 'unknown auth query type'
      - 'unknown posture query type for id'
  - from: client-internal-messages
    to: enroll-input-unusable
    texts:
      - 'failed to create file %s.json, The length of the file name is longer than'
      - 'failed to create file %s/%s.json, The length of the file name is longer than'
  - {from: client-internal-messages, to: tun-device-poll-failed, texts: ['not sure why status is']}
  - {from: client-join-by-address-failed, to: client-enrolment-trouble, texts: ['cannot enroll']}
  - from: client-key-in-hardware-not-found
    to: client-key-not-created
    texts:
      - 'did not find suitable key generation mechanism'
  - {from: client-key-in-hardware-not-found, to: client-key-trouble, texts: ['failed to sign']}
  - {from: client-key-trouble, to: client-ca-not-loaded, texts: ['failed to create Trust object']}
  - {from: client-key-trouble, to: client-identity-files-unusable, texts: ['no leaf cert found']}
  - from: client-key-trouble
    to: client-internal-messages
    texts:
      - 'failed to generate PEM for private key'
      - 'failed to store cert to pkcs#11 token'
      - 'failed to store pubkey to keychain'
  - from: client-key-trouble
    to: client-key-in-hardware-not-found
    texts:
      - 'failed to init pkcs#11 token driver[%s] slot'
      - 'failed to init sign op'
      - 'failed to load EC parameters for key id[%s] label'
      - 'failed to load EC point for key id[%s] label'
      - 'failed to load pkcs#11 key id[%s] label'
      - 'failed to login to pkcs#11 token'
      - 'failed to perform sign op'
      - 'failed to set EC parameters for key id[%s] label'
      - 'invalid pkcs11 key URI, `pkcs11:///C:/...` format expected'
      - 'unsupported pkcs11 key type'
  - from: client-key-trouble
    to: client-key-not-created
    texts:
      - 'failed to generate key'
      - 'failed to open a supported key storage provider'
      - 'failed to open supported provider'
      - 'key[%s] already exists'
      - 'pkcs11 key generation is not supported by TLS driver'
  - from: client-key-trouble
    to: client-key-not-removed
    texts:
      - 'failed to delete key'
      - 'failed to open key'
      - 'failed to remove keychain key for identity'
  - {from: client-layer-two-interface, to: client-layer-two-address-unknown, texts: ['pcap: could not read hwaddr for']}
  - {from: client-login-impossible, to: client-external-token-expired, texts: ['external JWT[%s] is expired: skipped']}
  - {from: client-login-impossible, to: client-internal-messages, texts: ['token callback is not set']}
  - from: client-login-refused
    to: client-controller-unreachable
    texts:
      - 'auth provider is not available'
      - 'ziti_ctx controller connections failed'
      - 'ztx[%s] failed to connect to controller due to'
  - from: client-login-refused
    to: client-login-renewal-failed
    texts:
      - 'cannot refresh: auth_method was never set up'
      - 'forced session refresh did not start'
  - from: client-login-refused
    to: client-session-timeout-too-short
    texts:
      - 'api session expiration window is set too small (%s) and may cause issues with connectivity and api s'
  - from: client-login-unknown-to-router
    to: client-connection-not-accepted
    texts:
      - 'error accepting'
      - 'failure accepting edge channel %s with mult-underlay'
      - 'failure accepting edge channel %s with underlay'
  - {from: client-mfa-code-refused, to: client-internal-messages, texts: ['ztx[%s] MFA unknown status']}
  - from: client-mfa-code-refused
    to: client-mfa-not-set-up
    texts:
      - 'error during create MFA call'
      - 'error during enroll MFA call'
      - 'error initiating MFA enroll'
      - 'failed to parse TOTP enroll response'
  - from: client-mfa-code-refused
    to: client-routine-notice
    texts:
      - 'no mfa status callback provided, mfa was a success, status was'
  - {from: client-mfa-code-refused, to: client-sdk-call-invalid, texts: ['unexpected NULL MFA code']}
  - from: client-mfa-not-set-up
    to: client-mfa-code-refused
    texts:
      - 'error during create recovery codes MFA call'
      - 'error during get recovery codes MFA call'
      - 'error during remove MFA call'
  - from: client-no-controller-online
    to: client-controller-address-invalid
    texts:
      - 'no valid controllers found'
      - 'no ziti controller endpoints'
  - {from: client-signer-unusable, to: client-login-refused, texts: ['unexpected OIDC response']}
  - from: client-signer-unusable
    to: client-oidc-login-not-served
    texts:
      - 'failed to configure OIDC[%s] client'
      - 'invalid provider URL'
  - from: client-signer-unusable
    to: client-signers-not-listed
    texts:
      - 'failed to get external auth providers'
      - 'failed to get external signers'
      - 'failed to get signers'
  - {from: client-signer-unusable, to: client-token-has-no-lifetime, texts: ['expires_in` is missing from response']}
  - {from: client-strange-controller-answer, to: client-edge-router-lost, texts: ['failed to parse incoming message']}
  - from: client-tls-handshake-failed
    to: client-ca-not-loaded
    texts:
      - 'failed to find any of the system CA bundles'
      - 'failed to load CA from file or memory'
  - from: client-tls-handshake-failed
    to: client-tls-connection-broke
    texts:
      - 'TLS write error'
      - 'aborting after TLS engine error'
      - 'openssl read'
      - 'openssl: write error'
      - 'openssl: write[%s] error'
      - 'tls connection error'
  - {from: cluster-id-not-added, to: cluster-members-not-stored, texts: ['failed to store current raft configuration']}
  - {from: config-file-unreadable, to: controller-did-not-start, texts: ['error starting ziti-controller']}
  - from: config-section-missing
    to: controller-did-not-start
    texts:
      - 'required configuration section'
      - 'required value'
  - {from: config-section-missing, to: enrollment-signer-not-loaded, texts: ['required configuration value']}
  - {from: config-value-wrong, to: controller-did-not-start, texts: ['error starting ziti-controller']}
  - {from: config-yaml-invalid, to: controller-did-not-start, texts: ['error starting ziti-controller']}
  - {from: tunnel-dial-failed, to: go-no-edge-router, texts: ['no edge routers connected in time']}
  - {from: tunneler-dns-addresses-used-up, to: tunneler-has-no-dns-pool}
  - {from: client-dial-unanswered, to: dial-server-silent, was: cause}
  - {from: connection-leftovers, to: client-dial-unanswered, texts: ['err=-13, terminating connection']}
  - from: connection-encryption-failed
    to: connection-crypto-library-failed
    texts:
      - 'AES-GCM decryption counter overflow'
      - 'AES-GCM encryption counter overflow'
      - 'BCryptDeriveKey(RAW_SECRET) failed: 0x%s (written'
      - 'BCryptExportKey(ECCPUBLIC_BLOB) failed: 0x%s (blob_len'
      - 'BCryptFinalizeKeyPair(P-256) failed: 0x'
      - 'BCryptGenerateKeyPair(P-256) failed: 0x'
      - 'BCryptGenerateSymmetricKey(HKDF IKM) failed: 0x'
      - 'BCryptGenerateSymmetricKey(rx) failed: 0x'
      - 'BCryptGenerateSymmetricKey(tx) failed: 0x'
      - 'BCryptImportKeyPair(peer pub) failed: 0x'
      - 'BCryptKeyDerivation failed: 0x'
      - 'BCryptSecretAgreement failed: 0x'
      - 'BCryptSetProperty(SALT_AND_FINALIZE) failed: 0x'
      - 'BCryptSetProperty(SHA-256) failed: 0x'
      - 'Failed to allocate AES-GCM cipher contexts'
      - 'Failed to derive session keys'
      - 'Failed to initialize AES-GCM cipher contexts'
      - 'cannot clone aes-gcm e2ee after init was called'
      - 'encryption failed'
      - 'failed to allocate aes-gcm e2ee: out of memory'
      - 'failed to allocate libsodium e2ee: out of memory'
      - 'failed to allocate plaintext buffer'
      - 'failed to duplicate aes-gcm keypair'
      - 'failed to generate P-256 keypair'
      - 'failed to get public key from P-256 keypair'
      - 'failed to init P-256 keygen'
      - 'failed to initialize e2ee for mode'
      - 'failed to initialize libsodium e2ee: crypto error'
      - 'failed to set P-256 curve'
      - 'invalid peer P-256 public key (len=%s, first byte=0x'
  - from: connection-encryption-failed
    to: connection-data-corrupt
    texts:
      - 'crypto failed'
      - 'message/state corruption hash'
  - from: connection-encryption-failed
    to: connection-leftovers
    texts:
      - 'cannot establish crypto in state'
      - 'crypto header write failed with status'
  - from: controller-cannot-dial-router
    to: controller-router-dialer-failed
    texts:
      - 'error listing routers for ctrl dialer scan'
      - 'error loading router'
      - 'failed to create dial pool'
  - {from: controller-cannot-dial-router, to: dial-pool-full, texts: ['unable to queue dial, pool full']}
  - from: controller-cannot-read-message
    to: connect-events-pool-not-created
    texts:
      - 'failed to create connect events pool'
  - from: controller-create-failed
    to: controller-without-certificate
    texts:
      - 'could not create controller during peer(s) connection'
  - {from: controller-refused-request, to: controller-certificate-renewed-without-restart}
  - {from: data-dir-failed, to: saved-controller-list-unusable, texts: ['failed to initialize data directory']}
  - from: database-entry-of-newer-release
    to: authenticator-type-mismatch
    texts:
      - 'type conversion error setting values for AuthenticatorCert'
      - 'type conversion error setting values for AuthenticatorUpdb'
  - {from: db-not-open, to: cluster-change-failed-here, texts: ['database not open']}
  - {from: db-not-open, to: controller-router-dialer-failed, texts: ['database not open']}
  - {from: db-not-open, to: database-record-not-read, texts: ['database not open']}
  - {from: db-not-open, to: mfa-prompt-checks-not-read, texts: ['database not open']}
  - {from: db-not-open, to: restore-index-not-stored, texts: ['database not open']}
  - {from: db-not-open, to: router-cache-not-refreshed, texts: ['database not open']}
  - {from: tunnel-may-not-change-network, to: tunnel-diverter-failed, texts: ['tproxy initialization failed']}
  - {from: tunnel-may-not-change-network, to: tunnel-iptables-unusable, texts: ['tproxy initialization failed']}
  - {from: tunnel-may-not-change-network, to: tunnel-lan-interface-unknown, texts: ['tproxy initialization failed']}
  - {from: db-open-failed, to: container-volume-not-writable, texts: ['unable to open controller database']}
  - {from: db-open-failed, to: controller-did-not-start, texts: ['unable to open controller database']}
  - {from: db-open-failed, to: database-corrupt, texts: ['checksum error', 'version mismatch']}
  - {from: db-open-failed, to: db-invalid, texts: ['checksum error', 'version mismatch']}
  - {from: db-open-failed, to: db-folder-missing, texts: ['unable to open controller database']}
  - {from: db-open-failed, to: router-not-started, texts: ['unable to open controller database']}
  - from: delayed-cleanup-repeats
    to: cleanup-task-failed
    texts:
      - 'error adding event for EventualEventerBbolt'
      - 'error could not load event id'
      - 'event records were queried and only %s events were loaded'
  - {from: dial-server-silent, to: dial-server-unreachable}
  - {from: dial-service-unknown-to-controller, to: event-handler-failed, texts: ['invalid service']}
  - {from: dial-service-unknown-to-controller, to: policy-copy-incomplete, texts: ['service not found']}
  - {from: disk-full, to: cluster-change-failed-here, texts: ['no space left on device']}
  - {from: disk-full, to: cluster-members-not-stored, texts: ['no space left on device']}
  - {from: disk-io-error, to: cluster-log-not-opened, texts: ['read-only file system']}
  - {from: disk-io-error, to: controller-list-not-saved, texts: ['read-only file system']}
  - {from: disk-io-error, to: tunneler-routes-file-failed, texts: ['read-only file system']}
  - {from: edge-address-not-found, to: controller-did-not-start, texts: ['could not find [edge.api.address] value']}
  - from: edge-router-taken-for-plain
    to: router-without-fingerprint
    texts:
      - 'router without fingerprints connecting [id: %s], ignoring'
  - from: edge-start-gave-up
    to: import-without-leader
    texts:
      - 'cannot sync raft to database as cluster has not settled within timeout'
  - {from: enroll-refused, to: enroll-controller-unreachable, texts: ['failed to enroll with controller']}
  - {from: cluster-no-leader, to: enroll-refused, texts: ['CLUSTER_NO_LEADER']}
  - {from: tunneler-command-failed, to: enroll-name-taken}
  - {from: tunneler-first-start, to: tunneler-token-beside-identity}
  - {from: client-login-refused, to: tunneler-new-token-skipped, was: cause}
  - {from: client-no-controller-online, to: enroll-controller-unreachable, was: cause}
  - {from: client-enrolment-trouble, to: enrol-token-expired, was: cause}
  - {from: client-enrolment-trouble, to: enroll-input-unusable, was: cause}
  - {from: sdk-code-jwt-invalid-format, to: enroll-input-unusable, was: cause}
  - {from: enroll-ca-failed, to: enroll-ca-certificate-in-use, texts: ['enrollment failed, fingerprint already in use']}
  - {from: entity-not-found, to: cli-address-with-wrong-ending, texts: ['not found']}
  - {from: entity-not-found, to: go-hosted-service-gone, texts: ['not found']}
  - {from: entity-not-found, to: go-service-not-found, texts: ['not found']}
  - {from: fd-exhausted, to: certificate-renewal-not-noticed, texts: ['too many open files']}
  - {from: fd-exhausted, to: router-cannot-reach-controller, texts: ['too many open files']}
  - from: go-enrol-trouble
    to: go-enrollment-notice
    texts:
      - 'could not close response body during certificate lookup'
      - 'more than one content-type detected. Using response as pem. content-types'
      - 'problem converting name to json. Using the default name'
  - from: go-internal-messages
    to: go-host-refused-dial
    texts:
      - 'failed to start flow control'
      - 'listener not found'
  - {from: go-login-failed, to: go-no-credentials, texts: ['auth method %s cannot be used for authentication']}
  - from: go-login-fails
    to: go-host-lost-permission
    texts:
      - 'disconnected for longer than configured connect timeout. closing'
  - {from: go-login-fails, to: go-no-credentials, texts: ['failed to authenticate']}
  - {from: go-login-fails, to: go-session-not-given, texts: ['session create failure not recoverable, not retrying']}
  - {from: go-login-not-renewed, to: go-login-fails, texts: ['unable to re-authenticate during session refresh']}
  - from: go-login-not-renewed
    to: go-router-has-old-login
    texts:
      - 'error updating apiSession token to connected ER'
  - from: go-mfa-nobody-asked
    to: go-posture-event-listener-failed
    texts:
      - 'error starting unlock listener for posture'
      - 'error starting wake listener for posture'
  - {from: go-news-not-fetched, to: go-login-not-renewed, texts: ['could not refresh apiSession']}
  - from: go-news-not-fetched
    to: go-router-updates-failed
    texts:
      - 'ensureRouterSubscribed: subscribe to [%s] failed'
      - 'failed to request posture resync from router'
      - 'failed to resubscribe router [%s] after changeset gap'
      - 'failed to unmarshal PostureStateChange'
      - 'failed to unmarshal ServiceChangeSet'
      - 'subscribeOne: subscribe to [%s] failed'
  - {from: go-no-edge-router, to: go-edge-router-url-invalid, texts: ['failed to parse url']}
  - {from: go-service-not-found, to: go-hosted-service-gone, texts: ['service %s not found']}
  - {from: go-service-not-found, to: router-listener-dial-failed, texts: ['service %s not found']}
  - {from: go-service-not-found, to: zrok-frontend-does-not-see-names, texts: ['service ''%s'' not found']}
  - {from: go-session-not-given, to: go-host-offer-trouble, texts: ['failure creating %s session to service']}
  - {from: hello-too-big, to: defect-ziti-3658, texts: ['hello message too big']}
  - from: host-config-invalid
    to: intercept-dial-option-invalid
    texts:
      - 'dial_options.connect_timeout_seconds has non-numeric type'
      - 'dial_options.identity has non-string type'
  - from: host-config-invalid
    to: tunnel-no-host-config
    texts:
      - 'service %s is hostable but no server config of type %s is available'
  - from: host-connection-trouble
    to: host-cannot-offer-service
    texts:
      - 'closing server fd[%s]: failed to accept client'
      - 'incoming connection to service[%s] failed'
  - from: host-connection-trouble
    to: host-dial-data-invalid
    texts:
      - 'hosted_service[%s] client[%s]: failed to parse app_data_json'
      - 'hosted_service[%s], client[%s]: failed to parse app_data_json'
  - from: host-connection-trouble
    to: host-socket-option-failed
    texts:
      - 'hosted_service[%s], client[%s]: failed to set TCP keepalive'
      - 'hosted_service[%s], client[%s]: failed to set TCP nodelay'
      - 'uv_tcp_getsockname failed'
      - 'uv_udp_getsockname failed'
  - from: host-connection-trouble
    to: host-source-address-failed
    texts:
      - 'hosted_service[%s] client[%s] unsupported protocol %s when binding source address'
  - from: host-server-name-unknown
    to: host-socket-option-failed
    texts:
      - 'hosted_service[%s] client[%s] getnameinfo failed'
  - from: host-server-name-unknown
    to: host-source-address-failed
    texts:
      - 'hosted_service[%s], client[%s]: getaddrinfo(%s) failed'
  - from: host-server-unreachable
    to: host-client-gave-up
    texts:
      - 'client failed to connect to hosted service'
      - 'connect failed'
  - from: host-server-unreachable
    to: host-connection-trouble
    texts:
      - 'hosted_service[%s] client[%s] dst[%s:%s:%s] failed to initialize underlay handle'
      - 'hosted_service[%s] client[%s] dst[%s] failed to initialize underlay handle'
  - from: identity-file-not-saved
    to: client-enrollment-not-saved
    texts:
      - 'failed to write config file'
      - 'failed to write identity config file'
  - from: identity-file-unreadable
    to: enrollment-signer-not-loaded
    texts:
      - 'could not read file CA file from [edge.enrollment.signingCert'
      - 'error loading [edge.enrollment.signingCert]'
      - 'unable to read [edge.enrollment.cert'
  - from: identity-file-unreadable
    to: router-identity-not-loaded
    texts:
      - 'unable to load identity (%sis a directory'
      - 'unable to load identity (%sno such file or directory'
      - 'unable to load identity (%spermission denied'
      - 'unable to load identity %s(no file found at'
  - from: identity-key-wrong
    to: router-identity-not-loaded
    texts:
      - 'private key does not match public key'
      - 'private key type does not match public key type'
  - {from: identity-load-failed, to: router-identity-not-loaded, texts: ['unable to load identity']}
  - from: identity-watch-failed
    to: certificate-renewal-not-noticed
    texts:
      - 'could not enable file watching on identity'
  - from: idp-issuer-unknown
    to: idp-token-without-issuer
    texts:
      - 'issuer in claims was not a string'
      - 'unknown signer, attempting to look up by claims, but claims were nil'
      - 'unknown signer, attempting to look up by issue, but issuer is empty or not a string'
      - 'unknown signer, attempting to look up by issue, but issuer is missing'
      - 'unknown signer, attempting to retrieve issuer claim from token failed'
  - from: idp-login-identity-unknown
    to: idp-token-without-identity-claim
    texts:
      - 'claims property on external jwt signer not found in claims'
      - 'expected claims id was not a string or was empty'
  - {from: idp-token-audience-wrong, to: defect-ziti-2374, texts: ['invalid audience']}
  - {from: index-wait-timeout, to: router-terminator-validation-incomplete, texts: ['timed out']}
  - {from: internal-consistency-messages, to: backup-file-not-closed, texts: ['failed to close backup database file']}
  - from: internal-consistency-messages
    to: controller-record-not-updated
    texts:
      - 'could not handle new peer(s) connection, existing controller could not be read'
      - 'could not list controllers to handle new peer(s) connection'
  - from: internal-consistency-messages
    to: enroll-certificate-chain-not-built
    texts:
      - 'error parsing client cert raw during enrollment'
  - {from: internal-consistency-messages, to: restore-index-not-stored, texts: ['failed to set index after restore']}
  - from: internal-consistency-messages
    to: router-re-enrollment-failed
    texts:
      - 'unable to patch re-enrolling edge router'
  - {from: invalid-auth, to: api-credentials-rejected}
  - {from: cli-login-refused, to: api-credentials-rejected}
  - {from: cli-session-over, to: api-session-rejected, texts: ['The request could not be completed']}
  - {from: tunnel-may-not-change-network, to: tunnel-iptables-unusable, texts: ['tproxy initialization failed']}
  - {from: tunnel-cannot-start, to: tunnel-iptables-unusable, texts: ['tproxy initialization failed']}
  - {from: tunnel-cannot-start, to: tunnel-lan-interface-unknown, texts: ['tproxy initialization failed']}
  - {from: tunnel-cannot-start, to: tunnel-diverter-failed, texts: ['tproxy initialization failed']}
  - {from: zrok-command-failed, to: zrok-name-limit-reached, texts: ['names limit reached']}
  - {from: invalid-auth, to: client-identity-refused, texts: ['The authentication request failed']}
  - {from: invalid-field, to: api-entity-refused, texts: ['is invalid']}
  - {from: jwt-audience-type, to: idp-token-audience-wrong, texts: ['invalid audience, expected an instance of']}
  - {from: link-not-accepted, to: link-bookkeeping, texts: ['error closing link after accept error']}
  - {from: migration-source-empty, to: request-refused, texts: ['source db has no default admin identity']}
  - {from: network-stanza-invalid, to: router-settings-ignored, texts: ['invalid [healthChecks']}
  - from: no-advertise-config
    to: controller-did-not-start
    texts:
      - 'ctrl/options/advertiseAddress] is required when raft is enabled'
  - {from: no-datadir, to: controller-did-not-start, texts: ['dataDir configuration missing']}
  - from: old-router-tunneler-trouble
    to: terminator-removal-failing
    texts:
      - 'error while removing tunnel terminator'
      - 'failed to remove terminator after edge session was removed'
  - {from: own-key-wrong, to: cluster-peer-not-connected, texts: ['tls: error decrypting message']}
  - from: package-service-user-missing
    to: package-upgrade-aborted
    texts:
      - 'ERROR: could not stop %s.service; aborting upgrade'
  - {from: peer-cert-wrong-name, to: web-address-not-in-certificate, texts: ['identity is not valid for provided host']}
  - {from: peer-conn-refused, to: tunnel-hosted-server-dial-failed, texts: ['connection refused']}
  - from: peer-conn-refused
    to: router-cannot-reach-controller
    texts:
      - 'dial of new underlay failed%sconnection refused'
      - 'connection refused%sdial of new underlay failed'
  - {from: peer-conn-refused, to: peer-dns, texts: ['dial tcp: lookup ']}
  - {from: peer-no-route, to: peer-dns, texts: ['dial tcp: lookup ']}
  - {from: peer-timeout, to: peer-dns, texts: ['dial tcp: lookup ']}
  - {from: dial-router-not-allowed, to: bind-router-not-allowed}
  - {from: edge-router-not-allowed, to: bind-router-not-allowed}
  - from: peer-dns
    to: router-cannot-reach-controller
    texts:
      - 'dial of new underlay failed%sno such host'
      - 'no such host%sdial of new underlay failed'
  - {from: peer-no-certificate, to: controller-without-certificate, texts: ['has no certificate']}
  - from: peer-no-route
    to: router-cannot-reach-controller
    texts:
      - 'dial of new underlay failed%sno route to host'
      - 'no route to host%sdial of new underlay failed'
      - 'dial of new underlay failed%snetwork is unreachable'
      - 'network is unreachable%sdial of new underlay failed'
  - {from: peer-no-version, to: cluster-peer-not-connected, texts: ['no version header supplied in hello']}
  - {from: peer-timeout, to: cluster-peer-not-connected, texts: ['timeout waiting for message']}
  - {from: pod-killed-for-memory, to: container-killed-for-memory, texts: ['OOMKilled%s: true']}
  - {from: policy-copy-incomplete, to: router-denied-access, texts: ['service not found by id']}
  - from: posture-answer-not-delivered
    to: posture-data-not-collected
    texts:
      - 'failed hashing op'
      - 'failed hashing path[%s] op'
      - 'failed to get cert[%s] sig'
      - 'failed to get process list'
  - from: posture-not-enforced
    to: mfa-prompt-checks-not-read
    texts:
      - 'error querying for onWake/onUnlock posture by id'
      - 'error querying for onWake/onUnlock posture checks'
  - from: program-inconsistency
    to: internal-assertion-panicked
    texts:
      - 'MaxQueuedClientHellos for InstantStrategy cannot be less than 1, got'
      - 'MaxQueuedRouterConnects for InstantStrategy cannot be less than 1, got'
      - 'RouterConnectWorkerCount for InstantStrategy cannot be less than 1, got'
      - 'RouterTxBufferSize for InstantStrategy cannot be less than 0, got'
      - 'SessionChunkSize for InstantStrategy cannot be less than 1, got'
      - 'SyncWorkerCount for InstantStrategy cannot be less than 1, got'
      - 'could not create background command worker pool'
      - 'could not parse edge client server JSON spec'
      - 'could not parse edge management server JSON spec'
      - 'sessionTimeout can not be less than 60 seconds'
      - 'unexpected type %s when converting to bolt model authenticator'
      - 'unexpected type %s when filling model'
      - 'unexpected type assertion failure to cert authenticator conversion to bolt model for type'
      - 'unexpected type assertion failure to updb authenticator conversion to bolt model for type'
  - from: quickstart-failed
    to: quickstart-address-not-read
    texts:
      - 'could not read persisted controller address from ''%s'', using flag/default values'
      - 'could not read persisted router address from ''%s'', using flag/default values'
  - from: quickstart-failed
    to: quickstart-stop-timed-out
    texts:
      - 'not all nodes stopped within %s, leaving the environment in place rather than deleting it under a ru'
  - from: raft-leadership-lost-committing
    to: controller-record-not-updated
    texts:
      - 'leadership lost while committing log'
  - {from: raft-restore-snapshot-failed, to: snapshot-swap-failed, texts: ['failed to restore snapshot']}
  - {from: raft-transport-incompatible, to: host-client-gave-up, texts: ['no conn id in connect request']}
  - {from: rdm-out-of-order, to: policy-copy-incomplete, texts: ['out of order event detected, currentIndex']}
  - from: readonly-write-refused
    to: controller-record-not-updated
    texts:
      - 'In a readonly state: different versions detected in cluster'
  - {from: reference-exists, to: cli-delete-system-entity, texts: ['cannot delete']}
  - {from: route-over-lost-link, to: link-report-not-delivered, texts: ['failed to notify of invalid link']}
  - {from: router-cannot-reach-owning-controller, to: link-report-not-delivered, texts: ['error sending link fault']}
  - from: router-certificate-not-renewed
    to: router-renewal-not-confirmed
    texts:
      - 'could not send enrollment verification response, channel error'
  - from: router-crashed-on-message
    to: router-heartbeat-runner-panic
    texts:
      - 'could not add heartbeat operation to runner'
      - 'could not create heartbeat runner'
      - 'could not start heartbeat runner'
  - {from: router-disabled, to: dial-router-disabled, texts: ['ConnectHandler).HandleConnection']}
  - {from: router-disconnected, to: dial-router-disconnected, texts: ['handler_ctrl.(*closeHandler).HandleClose']}
  - from: router-edge-listener-config-invalid
    to: router-config-section-malformed
    texts:
      - 'expected map as edge configuration'
      - 'expected map as transport configuration'
      - 'listener] must provide [binding'
  - {from: router-enrolment-token-refused, to: enrol-file-not-usable, texts: ['failed to parse JWT']}
  - {from: router-inner-start-failed, to: router-tunnel-listener-options-invalid, texts: ['error creating listener']}
  - {from: router-link-config-invalid, to: router-controller-address-invalid, texts: ['no network interface found for']}
  - {from: router-listener-client-trouble, to: router-listener-dial-failed, texts: ['dropping']}
  - {from: router-not-started, to: router-enroll-config-not-loaded, texts: ['could not load config']}
  - from: router-sent-settings-not-applied
    to: router-local-config-not-applied
    texts:
      - 'local config at unsupported version; nothing applied (likely a programming error in the YAML transla'
  - {from: router-side-cert-expired, to: router-certificate-expired, texts: ['error while running certchecker']}
  - {from: router-side-config-invalid, to: router-config-section-malformed, texts: ['error loading ziti router config']}
  - {from: router-side-config-panic, to: config-no-version, texts: ['router/env.LoadConfig', 'ziti/router.LoadConfig']}
  - {from: router-side-enroll-failed, to: enrol-token-not-known, texts: ['enrollment failure']}
  - {from: router-side-enroll-failed, to: router-enrolment-failed, texts: ['enrollment failure']}
  - {from: router-side-enroll-failed, to: router-enrolment-input-missing, texts: ['could not load JWT file from path']}
  - {from: router-side-enroll-failed, to: router-enrolment-no-ca, texts: ['no valid root CAs were found']}
  - {from: router-side-enroll-failed, to: router-enrolment-token-refused, texts: ['failed to parse JWT']}
  - from: router-side-hello-refused
    to: router-cannot-reach-controller
    texts:
      - 'hello attempt'
      - 'unable to connect controller'
  - {from: router-side-link-failed, to: link-heartbeat-missing, texts: ['heartbeat not received in time']}
  - {from: router-side-no-forwarder, to: defect-ziti-3337, texts: ['no xgress edge forwarder for circuit']}
  - from: router-side-reconnect-failed
    to: router-cannot-reach-controller
    texts:
      - 'hello attempt'
      - 'reconnection attempt'
  - from: router-side-retries-stopped
    to: router-cannot-reach-controller
    texts:
      - 'unable to connect controller, stopping retries'
  - {from: router-side-start-failed, to: router-not-started, texts: ['error starting', 'ziti/router.run']}
  - {from: router-side-stopped, to: client-connection-not-accepted, texts: ['xgress_edge.(*Acceptor).Run']}
  - {from: router-side-stopped, to: router-scanner-ended, texts: ['router/forwarder']}
  - {from: router-side-stopped, to: story-router-stopped, texts: ['shutting down ziti router']}
  - from: router-side-tls-failed
    to: router-cannot-reach-controller
    texts:
      - 'reconnection attempt'
      - 'unable to connect controller'
  - {from: router-side-underlay-late, to: router-cannot-reach-controller, texts: ['dial of new underlay failed']}
  - {from: router-unknown, to: router-connection-refused-by-controller, texts: ['with multi-underlay']}
  - {from: sdk-code-already-enrolled, to: client-mfa-code-needed, texts: ['identity already enrolled']}
  - {from: sdk-code-invalid-config, to: identity-not-loaded, texts: ['configuration is invalid']}
  - {from: second-factor-not-as-asked, to: totp-token-needs-oidc, texts: ['The backing token type is invalid']}
  - {from: server-busy, to: request-refused, texts: ['server too busy']}
  - {from: request-refused, to: server-busy}
  - from: shared-internal-messages
    to: internal-assertion-panicked
    texts:
      - 'initialized marked complete more than once'
  - from: shared-library-too-old
    to: shared-library-symbol-missing
    texts:
      - 'Error relocating %s: symbol not found'
      - 'symbol lookup error: %s: undefined symbol'
  - {from: shutdown-begin, to: tunneler-crashed, texts: ['received signal']}
  - from: snapshot-swap-failed
    to: restore-swap-failed
    texts:
      - 'unable to rename current db file [%s] to'
      - 'unable to rename new db snapshot file [%s] to'
      - 'unable to write snapshot data to file'
  - {from: spiffe-bad-path, to: controller-did-not-start, texts: ['should have /controller/ prefix']}
  - {from: spiffe-subject-mismatch, to: controller-did-not-start, texts: ['does not match subject identifier']}
  - {from: start-failed-config, to: controller-did-not-start, texts: ['error starting ziti-controller']}
  - {from: tls-decrypt-error, to: client-tls-handshake-failed, texts: ['remote error: tls: error decrypting message']}
  - {from: tls-handshake-failed, to: client-tls-handshake-failed, texts: ['http: TLS handshake error from']}
  - from: tls-invalid-client-signature
    to: client-tls-handshake-failed
    texts:
      - 'invalid signature by the client certificate'
  - from: too-many-updates
    to: tls-handshake-rate-limited
    texts:
      - 'Too many requests to alter state have been issued'
  - {from: tunnel-cannot-start, to: tunnel-may-not-change-network, texts: ['tproxy initialization failed']}
  - {from: tunnel-dns-server-not-started, to: tunnel-cannot-start, texts: ['failed to start DNS resolver']}
  - from: tunnel-hosted-server-dial-failed
    to: tunnel-hosted-dial-not-confirmed
    texts:
      - 'complete accept success failed'
  - {from: tunnel-internal-messages, to: client-token-refused-by-router, texts: ['provided a token with invalid type']}
  - from: tunnel-internal-messages
    to: policy-copy-behind
    texts:
      - 'could not marshal data state change set message'
      - 'could not marshal data state event message'
  - from: tunnel-internal-messages
    to: tunnel-hosts-file-not-updated
    texts:
      - 'failed to add host/ip mapping to resolver'
  - {from: tunnel-internal-messages, to: tunnel-working-directory-missing, texts: ['failed to listing file']}
  - from: tunneler-container-without-identity
    to: tunneler-identity-directory-unreadable
    texts:
      - 'ERROR: identity directory ''%s'' is not readable or executable (listable'
  - from: tunneler-dns-not-set
    to: tunneler-dns-address-invalid
    texts:
      - 'Failed to translate DNS address. Received'
      - 'Failed to translate dns address. Received'
  - {from: tunneler-dns-not-set, to: tunneler-dns-option-skipped, texts: ['Failed running command']}
  - from: tunneler-dns-not-set
    to: tunneler-option-wrong
    texts:
      - 'DNS dnsmasq option should be `--dns=dnsmasq:%shosts-dir'
      - 'DNS setting ''%s'' is not supported'
  - {from: tunneler-dns-not-set, to: tunneler-resolv-conf-not-copied, texts: ['could not create copy']}
  - from: tunneler-dns-refused-by-system
    to: tunneler-dns-fallback
    texts:
      - 'Could not read DBus reply'
      - 'Could not retrieve DBus bus names'
      - 'Did not find DBus acquired bus name: %s. Falling back to legacy resolvers'
  - from: tunneler-dns-refused-by-system
    to: tunneler-dns-option-skipped
    texts:
      - 'Attempted to call unknown method: %s for link'
  - from: tunneler-dns-upstream-failed
    to: tunneler-dns-answer-dropped
    texts:
      - 'got response for unknown query[%s] (rc'
      - 'query[%s] is stale'
      - 'unexpected DNS response: too large'
  - from: tunneler-dns-upstream-failed
    to: tunneler-dns-upstream-invalid
    texts:
      - 'cannot set non-IPv4 upstream on IPv4 only socket'
      - 'invalid upstream DNS server port'
      - 'upstream address[%s] is not IP format'
  - {from: tunneler-nrpt-not-effective, to: windows-name-rules-not-set, texts: ['Add domains NRPT script: %s(err']}
  - from: tunneler-option-wrong
    to: client-identity-files-unusable
    texts:
      - 'config or controller/tls has to be set'
      - 'controller URL should be provided'
  - {from: tunneler-routes-failed, to: tunneler-dns-not-set, texts: ['cmd{%s} failed']}
  - {from: tunneler-routes-failed, to: tunneler-dns-refused-by-system, texts: ['Could not find interface index for']}
  - from: tunneler-routes-failed
    to: tunneler-routes-file-failed
    texts:
      - 'failed to create temp file for route updates'
      - 'route updates failed'
  - {from: tunneler-settings-not-saved, to: client-identity-not-saved, texts: ['failed to parse config file']}
  - {from: tunneler-settings-not-saved, to: tunneler-directory-unusable, texts: ['failed to scan dir']}
  - from: tunneler-settings-not-saved
    to: tunneler-routes-file-failed
    texts:
      - 'failed to create temp file for route updates'
  - from: web-address-not-in-certificate
    to: web-section-invalid
    texts:
      - 'could not validate server at'
      - 'invalid bindPoint at index'
  - from: windows-name-rules-not-set
    to: windows-housekeeping-failed
    texts:
      - 'DnsFlushResolverCache failed'
      - 'Failed loading DnsFlushResolverCache function'
      - 'Update symlink script: %s(err'
  - from: windows-update-not-installed
    to: windows-update-not-loaded
    texts:
      - 'StageInstallForRestart: unexpected error staging installer'
  - from: windows-update-not-installed
    to: windows-upgrade-sentinel-not-started
    texts:
      - 'cannot start sentinel service'
  - {from: xweb-panic-fatal, to: router-not-started, texts: ['error starting xweb server for']}
  - {from: zrok-agent-command-failed, to: zrok-cannot-use-openziti, texts: ['error creating agent']}
  - {from: zrok-agent-command-failed, to: zrok-command-failed, texts: ['error enrolling agent']}
  - {from: zrok-command-failed, to: zrok-service-data-trouble, texts: ['error creating share']}
  - {from: zrok-command-failed, to: zrok-share-stopped-working, texts: ['error running http proxy backend']}
  - {from: zrok-frontend-not-started, to: zrok-agent-console-not-started, texts: ['unable to create a listener']}
  - from: zrok-service-data-trouble
    to: zrok-cannot-use-openziti
    texts:
      - 'error getting automation client'
      - 'error getting edge client'
  - from: zrok-service-refused
    to: zrok-command-failed
    texts:
      - 'unable to create private access'
      - 'unable to create share'
      - 'unable to create access'
      - 'the zrok service returned an error'
  - from: zrok-service-refused
    to: zrok-controller-unreachable
    texts: ['unable to create share', 'unable to create access', 'the zrok service returned an error']
  - from: zrok-service-refused
    to: zrok-service-busy
    texts: ['unable to create share', 'unable to create access', 'the zrok service returned an error']
  - from: zrok-service-refused
    to: zrok-service-failed-inside
    texts: ['the zrok controller answered']
  - {from: zrok-service-refused, to: zrok-name-in-use}
  - {from: zrok-service-refused, to: zrok-name-unusable}
  - {from: zrok-request-not-allowed, to: zrok-name-in-use, texts: ['is already in use by another share']}
  - {from: zrok-not-enabled, to: zrok-enable-refused-before-use}
  - {from: zrok-enable-refused, to: zrok-enable-refused-before-use}
  - {from: policy-copy-incomplete, to: router-skipped-known-keys}
  - {from: rdm-out-of-order, to: router-skipped-known-keys}
  - {from: zrok-request-not-allowed, to: zrok-name-unusable, texts: ['is not granted access to namespace']}
  - {from: defect-ziti-sdk-c-1005, to: native-abort, texts: ['double free detected']}
  - {from: disk-io-error, to: pki-not-saved, texts: ['read-only file system', 'input/output error']}
  - {from: restart-loop, to: zrok-restart-loop}
  - {from: dial-session-unknown-to-controller, to: go-host-session-invalid}
  - {from: go-host-offer-trouble, to: go-host-session-invalid}
  - {from: peer-cert-wrong-name, to: address-not-in-own-certificate}
  - {from: certificate-hostname-mismatch, to: address-not-in-own-certificate}
  - {from: web-address-not-in-certificate, to: address-not-in-own-certificate}
  - {from: defect-ziti-4260, to: posture-check-crashed-at-router, texts: ['MacCheck.Evaluate']}
  - {from: zrok-visitor-login-failed, to: zrok-oauth-listener-failed, texts: ['oauth server error']}
  - {from: zrok-visitor-login-failed, to: zrok-share-asked-for-not-open, texts: ['no auth scheme for']}
  - {from: router-certificate-expired, to: router-certificate-not-renewed-here, texts: ['error while running certchecker']}
  - {from: router-certificate-not-renewed-here, to: router-renewal-awaits-controller}
  - {from: router-unknown, to: router-cannot-reach-controller, texts: ['unknown authority']}
  - {from: router-unknown, to: router-side-no-controller-at-start, texts: ['before timeout']}
  - {from: router-unknown, to: router-side-tls-failed, texts: ['unknown authority']}
  - {from: circuit-attempt-failed, to: host-rejected-by-application, texts: ['route attempt for circuit failed']}
  - {from: client-dial-circuit-failed, to: host-rejected-by-application, texts: ['failed to connect, reason=']}

  # Diagnoses that were split from another.
  - {from: dial-nobody-hosts, to: dial-host-config-missing}
  - {from: dial-nobody-hosts, to: dial-instance-not-hosted}
  - {from: dial-nobody-hosts, to: dial-intercepts-overlap}

  # Signatures that are now the evidence of a diagnosis.
  - {from: cluster-peer-not-connected, to: member-down, was: cause}
  - {from: client-token-refused-by-router, to: controller-certificate-renewed-without-restart, was: cause}
  - from: leaderless-threshold
    to: quorum-loss
    was: cause
    unless: [raft-entering-candidate, raft-election-timeout, raft-requestvote-failed, raft-stepping-down-quorum]
  - from: leaderless-threshold
    to: removed-member-still-running
    was: cause
    unless: [raft-reject-vote-not-in-config]
  - {from: cluster-no-leader, to: cluster-id-mismatch, was: symptom}
  - {from: cluster-peer-not-connected, to: advertise-address-changed, was: symptom}
  - {from: cluster-peer-not-connected, to: quorum-loss, was: symptom}
  - {from: killed-without-trace, to: quorum-loss, was: symptom, quotes: peer-conn-refused, unless: [shutdown-begin]}
  - {from: other-controller-silent, to: member-down, was: symptom}
  - {from: peer-dial-failed, to: member-down, was: symptom}
  - {from: router-unknown, to: migration-without-database, was: symptom}
  - {from: leaderless-threshold, to: advertise-address-changed, was: symptom}
  - {from: peer-timeout, to: advertise-address-changed, was: symptom}
  - {from: peer-timeout, to: member-down, was: symptom}
  - {from: peer-timeout, to: quorum-loss, was: symptom}
  - {from: raft-leadership-lost-committing, to: network-partition, was: symptom}
  - {from: non-member-disconnect, to: removed-member-still-running, was: symptom}

  # Findings about one member or link that are now part of a finding about the cluster. Whoever accepted the loss of a
  # member has not accepted the loss of quorum, so most of these only select.
  - {from: leaderless-threshold, to: quorum-loss, was: cause, quotes: leaderless-threshold, members: all-connected}
  - {from: network-partition, to: quorum-loss, was: cause, members: cut-off}
  - {from: killed-without-trace, to: member-down, was: cause, quotes: raft-updating-config, members: crashed}
  - {from: killed-without-trace, to: quorum-loss, was: symptom, members: crashed}
  - {from: leaderless-threshold, to: quorum-loss, was: symptom}
  - {from: member-down, to: quorum-loss, was: symptom, members: away}
  - {from: network-partition, to: quorum-loss, was: symptom, members: unreachable}
  - {from: go-panic, to: defect-ziti-3992, texts: [onceCloseListener]}
  - {from: zrok-service-refused, to: zrok-enable-refused, texts: [enableUnauthorized]}
  - {from: helm-failed, to: helm-rolled-back-by-itself, texts: ['due to atomic being set']}
  - {from: oidc-request-error, to: oidc-request-not-found, texts: ['request not found']}
  - {from: defect-desktop-edge-win-852, to: client-key-not-created, texts: [unsupported EC key size]}
  - {from: defect-ziti-sdk-c-456, to: client-session-refused, texts: [failed to get session for service]}
  - {from: timed-out, to: udp-timed-out}
  - {from: dial-server-refuses, to: host-server-unreachable, texts: ['connection refused']}
  - {from: dial-server-silent, to: host-server-unreachable, texts: ['connection timed out']}
  - {from: dial-server-unreachable, to: host-server-unreachable, texts: ['no route to host', 'is unreachable']}
  - {from: dial-server-name-unknown, to: host-server-unreachable, texts: ['unknown node or service']}
  - {from: dial-server-name-unknown, to: host-server-name-unknown, was: cause}
  - {from: service-withdrawn, to: identity-turned-off, was: cause}
  - {from: client-controller-unreachable, to: intercept-captures-controller, was: cause}
  - {from: client-controller-tls-failed, to: intercept-captures-controller, was: cause}
  - {from: client-dial-no-terminators, to: all-edge-routers-removed, was: cause}
  - {from: config-malformed, to: trust-domain-missing}
  - {from: dial-login-unknown-to-controller, to: router-older-than-controller, was: symptom}
  - {from: dial-login-unknown-to-controller, to: router-older-than-controller, was: cause, unless: [dial-service-no-terminators]}
  - {from: dial-nobody-hosts, to: router-older-than-controller, was: cause, quotes: dial-service-no-terminators}
  - {from: go-panic, to: trust-domain-not-generated, texts: ['could not generate default trust domain']}
  - {from: router-unknown, to: router-cannot-reach-controller, was: cause, quotes: router-cannot-reach-controller, texts: ['unknown authority']}
  - {from: router-unknown, to: raft-section-ignored, was: symptom, quotes: router-unknown-to-controller}
  - {from: raft-bootstrap-panic, to: import-failed-runs-empty, was: symptom}
  - {from: not-initialized, to: import-failed-runs-empty, was: symptom, quotes: not-initialized}
  - {from: router-unknown, to: import-failed-runs-empty, was: symptom, quotes: router-unknown-to-controller}
  - {from: router-unknown, to: router-certificate-outdated}
  - {from: controller-without-administrator, to: standalone-database-lost, was: symptom}
  - {from: router-certificate-expired, to: signing-ca-expired, was: cause, quotes: router-refused-certificate-expired}
  - {from: login-cert-not-trusted, to: signing-ca-expired, was: symptom}
  - {from: login-cert-not-trusted, to: login-ca-expired, was: cause}
  - {from: login-cert-not-trusted, to: login-from-stale-device, was: cause}
  - {from: login-cert-other-pool-tried, to: login-cert-not-trusted, texts: ['via static trust anchor pool']}
  - {from: cert-expired, to: login-cert-not-trusted, texts: ['via static trust anchor pool']}
