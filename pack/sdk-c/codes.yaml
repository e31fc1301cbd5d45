# The error codes of ziti-sdk-c/includes/ziti/errors.h, for any message that wraps one. Those from -14 to -33 are left
# out: 0.33.0 renumbered them, and most say less than the message around them.
version: 1

clues:
  codes:
    # lwIP and libuv use the same numbers, so the message must be about a call to the SDK.
    - pattern: '(?:enroll(?:ment)?(?: failed)?|fetch controller config|ziti_context_\w+ failed): (?:[^:()]*\()?(-\d+)\)?$'
      rules:
        "-1": sdk-code-config-not-found
        "-2": sdk-code-jwt-not-found
        "-3": sdk-code-jwt-invalid
        "-4": sdk-code-jwt-invalid-format
        "-5": sdk-code-pkcs7-asn1-parsing-failed
        "-7": sdk-code-jwt-verification-failed
        "-8": sdk-code-enrollment-method-unsupported
        "-9": sdk-code-enrollment-certificate-required
        "-10": sdk-code-key-generation-failed
        "-11": sdk-code-key-load-failed
        "-12": sdk-code-csr-generation-failed
        "-13": sdk-code-invalid-config
        "-34": sdk-code-invalid-cert-key-pair
        "-35": sdk-code-cert-in-use
        "-36": sdk-code-cert-failed-validation
        "-37": sdk-code-missing-cert-claim
        "-38": sdk-code-alloc-failed
        "-39": sdk-code-external-login-required
        "-40": sdk-code-already-enrolled
        "-41": sdk-code-enrollment-not-allowed
