package wholly

import (
	"fmt"
	"testing"

	"glassraft/tools/suite"
)

func TestMain(m *testing.M) {
	suite.FullOnlyPackage(m, "it is an example")
	fmt.Println("preparing")
	m.Run()
}

func TestCostly(*testing.T) {}
