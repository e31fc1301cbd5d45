# "make release" builds a tagged commit with this configuration. ADDRESS and CONTACT come from public.env.
# Builds are reproducible, because they use -trimpath, no C code and the commit's timestamp. "./check.sh reproducible"
# checks that builds in two directories are identical.
version: 2
project_name: zlog

before:
  hooks:
    - go mod verify
    - sh -c "SOURCE_DATE_EPOCH={{ .CommitTimestamp }} packaging/parts.sh {{ .Version }}"

builds:
  - main: .
    binary: zlog
    env: [CGO_ENABLED=0]
    flags: [-trimpath, -buildvcs=false]
    ldflags: ["-s -w -X zlog/cmd.releaseVersion={{ .Version }}"]
    mod_timestamp: "{{ .CommitTimestamp }}"
    goos: [linux, darwin, windows]
    goarch: [amd64, arm64]

archives:
  - formats: [tar.gz]
    name_template: "zlog_{{ .Version }}_{{ .Os }}_{{ .Arch }}"
    wrap_in_directory: true
    format_overrides:
      - goos: windows
        formats: [zip]
    files:
      - LICENSE
      - README.md
      - DESIGN.md
      - SECURITY.md
      - CHANGELOG.md
      - docs/**
      - packaging/monitoring/* # docs/monitoring.md installs these
      - rules.yaml # the rule docs link to this and the next three
      - pack/shared/*.yaml
      - pack/dial/trace.yaml
      - pack/redaction/statements.txt
      - {src: .release/completions/*, dst: completions, strip_parent: true}
      - {src: .release/man/*, dst: man, strip_parent: true}

# The packages are named ziti-zlog, because Homebrew, MacPorts and Nix already have a C library named zlog.
nfpms:
  - formats: [deb, rpm, apk]
    package_name: ziti-zlog
    description: |-
      diagnose OpenZiti problems from logs
      zlog reads the logs of OpenZiti controllers, routers and tunnelers. It
      reports the root cause of a problem, the log lines that support it and the
      steps to fix it. It works offline and never changes the network.
    homepage: '{{ envOrDefault "ADDRESS" "" }}'
    # A package must have a maintainer's address, so a placeholder is used if CONTACT is empty.
    maintainer: 'The zlog authors <{{ with index .Env "CONTACT" }}{{ . }}{{ else }}zlog@example.org{{ end }}>'
    license: Apache-2.0
    section: admin
    mtime: "{{ .CommitDate }}"
    contents:
      - {dst: /usr/share/doc/ziti-zlog, type: dir}
      - {src: .release/completions/zlog.bash, dst: /usr/share/bash-completion/completions/zlog}
      - {src: .release/completions/_zlog, dst: /usr/share/zsh/vendor-completions/_zlog, packager: deb}
      - {src: .release/completions/_zlog, dst: /usr/share/zsh/site-functions/_zlog, packager: rpm}
      - {src: .release/completions/_zlog, dst: /usr/share/zsh/site-functions/_zlog, packager: apk}
      - {src: .release/completions/zlog.fish, dst: /usr/share/fish/vendor_completions.d/zlog.fish}
      - {src: ".release/man.gz/*.1.gz", dst: /usr/share/man/man1/}
      - {src: packaging/copyright, dst: /usr/share/doc/ziti-zlog/copyright, packager: deb}
      - {src: packaging/lintian, dst: /usr/share/lintian/overrides/ziti-zlog, packager: deb}
      - {src: .release/changelog.gz, dst: /usr/share/doc/ziti-zlog/changelog.gz, packager: deb}
      - {src: LICENSE, dst: /usr/share/doc/ziti-zlog/LICENSE, packager: rpm}
      - {src: LICENSE, dst: /usr/share/doc/ziti-zlog/LICENSE, packager: apk}
      - {src: "{README,DESIGN,SECURITY,CHANGELOG}.md", dst: /usr/share/doc/ziti-zlog/}
      - {src: "pack/shared/{attempts,recipes}.yaml", dst: /usr/share/doc/ziti-zlog/pack/shared/}
      - {src: docs, dst: /usr/share/doc/ziti-zlog/docs, type: tree}
      - {src: packaging/monitoring, dst: /usr/share/doc/ziti-zlog/packaging/monitoring, type: tree}

checksum:
  name_template: checksums.txt
  algorithm: sha256

sboms: # "make release" skips these if syft is not installed
  - artifacts: archive
  - id: packages
    artifacts: package

source:
  enabled: true

changelog:
  disable: true # users read CHANGELOG.md, not a list of commits

release:
  disable: true # nothing is uploaded; publish the files in dist/ yourself
