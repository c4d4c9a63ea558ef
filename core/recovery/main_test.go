package recovery_test

import (
	"testing"

	"glassraft/core/internal/coretest"
)

func TestMain(m *testing.M) { coretest.Main(m) }
