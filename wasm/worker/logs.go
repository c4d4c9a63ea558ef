package main

import (
	"glassraft/core/logs"
	"glassraft/core/logs/recording"
)

// explainLogs analyses the logs of real clusters, and encodes the result for wasm/mode/logview.
func explainLogs(sources []logs.Source) ([]byte, error) {
	accounts, err := logs.Accounts(sources)
	if err != nil {
		return nil, err
	}
	return recording.Encode(accounts), nil
}
