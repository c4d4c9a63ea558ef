package whatif

import (
	"cmp"
	"fmt"
	"strconv"
	"strings"

	"glassraft/core"
	"glassraft/core/compare"
	"glassraft/core/say"
	"glassraft/core/script"
	"glassraft/wasm/app/action"
	"glassraft/wasm/dialogs/setup"
)

// timeFields gives the setting for each field that holds a time.
var timeFields = []struct {
	field, setting string
	label          say.Text
}{
	{setup.FieldTimeoutMin, "election-tick", "Election timeout"},
	{FieldHeartbeat, "heartbeat-tick", "Heartbeat"},
	{setup.FieldLatencyMin, "latency-min-us", "Network delay"},
	{setup.FieldLatencyMax, "latency-max-us", "Network delay"},
	{FieldWriteMin, "write-min-us", "Disk write"},
	{FieldWriteMax, "write-max-us", "Disk write"},
}

// valuesOf returns a script's settings as the values of the fields.
func valuesOf(f *script.File) action.Values {
	c := compare.StartingConfig(f)
	values := setup.OptionValues(c)
	values[FieldLeaseReads] = strconv.FormatBool(c.Options.LeaseReads)
	values[FieldHeartbeat] = setup.FormatMs(core.Time(c.Options.HeartbeatTick) * c.TickInterval)
	values[FieldWriteMin], values[FieldWriteMax] = setup.FormatMs(c.Disk.WriteMin), setup.FormatMs(c.Disk.WriteMax)
	values[setup.FieldNodes] = ""
	if nodes := compare.Nodes(f); nodes > 0 {
		values[setup.FieldNodes] = strconv.Itoa(nodes)
	}
	return values
}

// isChanged reports whether the user has changed a field. A box that was cleared is "".
func (m *Model) isChanged(field string) bool {
	return cmp.Or(m.Values[field], "false") != cmp.Or(m.unchanged[field], "false")
}

// startFrom lets the fields show the settings of script A, except for those that the user has changed.
func (m *Model) startFrom(a *script.File) {
	values := valuesOf(a)
	values[FieldClientTimeout] = ""
	if timeout, _ := compare.ClientTimeouts(a); timeout > 0 {
		values[FieldClientTimeout] = setup.FormatMs(timeout)
	}
	for field, value := range values {
		if !m.isChanged(field) {
			m.Values[field] = value
		}
	}
	m.unchanged, m.SettingsOfA = values, compare.SettingsOfA(a)
}

// withClientTimeout returns script A with the timeout in FieldClientTimeout. Unlike the other fields, that one changes
// both sides, because it decides what counts as an outage.
func (m *Model) withClientTimeout(a *script.File) (*script.File, setup.Problem) {
	timeout, problem := setup.ParseMs(m.Values, "Clients’ timeout", FieldClientTimeout)
	switch {
	case m.unchanged[FieldClientTimeout] == "":
		problem = setup.Problem{Field: FieldClientTimeout, Text: say.Text("Script A has no clients. Add some with “add-clients 3”, or clear their timeout.")}
	case problem.Field == "" && timeout < core.Millisecond:
		problem = setup.Problem{Field: FieldClientTimeout, Text: say.Text("The clients’ timeout must be at least 1 ms.")}
	}
	return compare.WithClientTimeout(a, timeout), problem
}

// changes returns the fields that the user has changed, as compare.With takes them.
func (m *Model) changes(tick core.Time) (string, setup.Problem) {
	var list []string
	add := func(field, setting string, value any) {
		if m.isChanged(field) {
			list = append(list, fmt.Sprint(setting, "=", value))
		}
	}
	add(setup.FieldNodes, "nodes", strings.TrimSpace(m.Values[setup.FieldNodes]))
	add(setup.FieldPreVote, "prevote", m.Values[setup.FieldPreVote] == "true")
	add(setup.FieldCheckQuorum, "checkquorum", m.Values[setup.FieldCheckQuorum] == "true")
	add(FieldLeaseReads, "read-only", map[bool]string{false: "safe", true: "lease-based"}[m.Values[FieldLeaseReads] == "true"])
	times := map[string]core.Time{}
	for _, f := range timeFields {
		t, problem := setup.ParseMs(m.Values, f.label, f.field)
		if problem.Field != "" {
			return "", problem
		}
		times[f.field] = t
		if strings.HasSuffix(f.setting, "-tick") {
			if t%tick != 0 {
				return "", setup.Problem{Field: f.field, Text: say.Fill("{name} must be a multiple of {time} ms, the length of a tick.", f.label, setup.FormatMs(tick))}
			}
			t /= tick
		}
		add(f.field, f.setting, int64(t))
	}
	more := m.Values[setup.FieldMore]
	if times[FieldHeartbeat] >= times[setup.FieldTimeoutMin] && !strings.Contains(more, "-tick=") {
		return "", setup.Problem{Field: FieldHeartbeat, Text: say.Text("The heartbeat must be shorter than the election timeout.")}
	}
	return strings.Join(append(list, more), " "), setup.Problem{}
}
