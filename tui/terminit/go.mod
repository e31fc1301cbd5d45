module a.zlog/terminit

go 1.26

require github.com/charmbracelet/lipgloss v1.1.0
