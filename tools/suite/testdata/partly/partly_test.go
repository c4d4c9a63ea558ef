package partly

import (
	"testing"

	"glassraft/tools/suite"
)

func TestCostly(t *testing.T) {
	suite.FullOnly(t, "it is an example")
	suite.LongOnly(t, "it is an example")
}
