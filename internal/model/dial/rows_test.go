package dial

import (
	"testing"

	"zlog/internal/base/table/tabletest"
)

func TestMain(m *testing.M) { tabletest.Main(m) }

func TestRows_EachHasACase(t *testing.T) {
	tabletest.RequireCases(t, origins, "TestOrigins")
}
