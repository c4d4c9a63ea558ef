package main

import (
	"glassraft/core/logs"
	"glassraft/core/logs/recording"
)

// explainLogs explains the logs of real clusters, in the form that package wasm/app/incident reads.
func explainLogs(sources []logs.Source) ([]byte, error) {
	accounts, err := logs.Accounts(sources)
	if err != nil {
		return nil, err
	}
	return recording.Encode(accounts), nil
}
