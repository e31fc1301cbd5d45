module a.zlog/terminit

go 1.27.0

require github.com/charmbracelet/lipgloss v1.1.1
