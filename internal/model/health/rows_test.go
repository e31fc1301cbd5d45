package health

import (
	"testing"

	"zlog/internal/base/table/tabletest"
)

func TestMain(m *testing.M) { tabletest.Main(m) }

func TestRows_EachHasACase(t *testing.T) {
	tabletest.RequireCases(t, bursts, "TestSeries_Isolated")
	tabletest.RequireCases(t, endings, "TestIncident_Outcome")
}
