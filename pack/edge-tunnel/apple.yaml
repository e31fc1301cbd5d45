# Ziti Desktop Edge for macOS and Ziti Mobile Edge for iOS.
version: 1

signatures:
  - id: apple-no-fallback-dns
    title: No fallback DNS server is configured
    category: clients
    severity: info
    texts:
      - 'No fallback DNS configured. Setting to first resolver' # ziti-tunnel-apple/PacketTunnelProvider/PacketTunnelProvider.swift
    harmless-note: This is the default on macOS.
    meaning: The tunnel forwards the queries that it does not answer to the system's first resolver.
    samples:
      match: ['[2026-05-04T08:00:00.000Z]    WARN PacketTunnelProvider:PacketTunnelProvider.swift:9 getUpstreamDns() No fallback DNS configured. Setting to first resolver: 10.0.0.1']
