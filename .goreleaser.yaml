# The release: make release, from a tag. Builds are the same bytes wherever they are made (-trimpath, no C, times of the commit);
# check.sh proves that for the machine it runs on. ADDRESS and CONTACT come from public.env.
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
      - CHANGELOG.md
      - DESIGN.md
      - docs/**
      - rules.yaml # the rule docs link to this and the next three
      - pack/shared/*.yaml
      - pack/dial/trace.yaml
      - pack/redaction/statements.txt
      - {src: .release/completions/*, dst: completions, strip_parent: true}
      - {src: .release/man/*, dst: man, strip_parent: true}

# The command is zlog. Homebrew, MacPorts and Nix call a C library so; the packages have a name that is free everywhere.
nfpms:
  - formats: [deb, rpm, apk]
    package_name: ziti-zlog
    description: |-
      root cause of trouble in an OpenZiti cluster
      zlog reads the logs of OpenZiti's controllers and routers, says what is
      wrong, proves it with log lines, and says what to do. It changes nothing.
    homepage: '{{ envOrDefault "ADDRESS" "" }}'
    # A package must name an address; public.env may have an empty one.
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
      - {src: "{README,DESIGN,CHANGELOG}.md", dst: /usr/share/doc/ziti-zlog/}
      - {src: "pack/shared/{attempts,recipes}.yaml", dst: /usr/share/doc/ziti-zlog/pack/shared/}
      - {src: docs, dst: /usr/share/doc/ziti-zlog/docs, type: tree}

checksum:
  name_template: checksums.txt
  algorithm: sha256

sboms: # made by syft; make release does without them where it is not there
  - artifacts: archive
  - id: packages
    artifacts: package

source:
  enabled: true

changelog:
  disable: true # CHANGELOG.md is written by hand, in the words of those who run zlog

release:
  disable: true # dist/ is what is released; where it is put up is for whoever puts it up
