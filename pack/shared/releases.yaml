# The releases that the pack was last compared with: the latest of each line, oldest first. Upgrade steps advise them,
# and "zlog version" prints them. docs/design/pack.md has the procedure for a new one.
version: 1

clues:
  releases:
    - {product: OpenZiti, latest: [1.1.20, 1.6.23, 2.0.9, 2.1.0-pre4]}
    - {product: ziti-edge-tunnel, latest: [1.23.3]}
    - {product: C SDK, latest: [1.26.0]}
    - {product: Go SDK, latest: [1.8.5, 2.0.0-pre7]}
    - {product: ziti-controller chart, latest: [3.4.2]}
    - {product: ziti-router chart, latest: [3.0.6]}
    - {product: systemd, latest: ['263']}
