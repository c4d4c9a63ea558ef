package history

import (
	"glassraft/core"
	"glassraft/core/schedule"
)

// Actor says who caused an event.
type Actor uint8

const (
	Unknown     Actor = iota // the caller of History.Do, or anybody in a run that release 1.6 or earlier has saved
	Setup                    // Glassraft, on the user's behalf: a cluster's first nodes, a lesson, a challenge or a search
	FirstLeader              // the setup that elects a leader before the user gets the cluster
	GivenLogs                // the setup that constructs the logs that the user has entered
	User                     // the user, with a click or a command of its own
	UserScript               // the user, as one step of a script or of a longer action
	Scheduler                // nobody: the event was due
	Faults                   // the random faults of a schedule.Weather, or their repairs
)

// IsUser reports whether the actor is the user, directly or through a script.
func (a Actor) IsUser() bool { return a == User || a == UserScript }

// Prepares reports whether the actor works before the user gets the cluster. Even routine events then have this actor,
// so that it is known where the user's part begins.
func (a Actor) Prepares() bool { return a == FirstLeader || a == GivenLogs }

// Origin records how an event came about. It isn't part of the event, so it affects no trace or fingerprint.
type Origin struct {
	Actor Actor
	// Schedule holds the scheduler's settings at the time of the event, whether or not the scheduler caused it. The
	// history doesn't keep Weather.Spares or EndlessBacklogs, and stores calm weather as the zero Weather.
	Schedule schedule.Options
}

// Scheduled returns the origin of an event that o.Next has returned.
func Scheduled(o schedule.Options, e core.Event) Origin {
	if schedule.IsFromWeather(e) {
		return Origin{Faults, o}
	}
	return Origin{Scheduler, o}
}

// Origin returns the origin with which an event was first done. It is zero for Start and unknown ids.
func (h *History) Origin(id EventID) Origin {
	n := h.node(id)
	return Origin{n.actor, n.schedule}
}

// UserFaults returns the faults at the current position that aren't random ones, for schedule.Weather.Spares.
func (h *History) UserFaults() *schedule.UserFaults { return h.tree[h.at].userFaults }

// IsAction reports whether an event interferes with the cluster, as a fault, a repair or a request does, whoever caused
// it. Routine work (schedule.IsRoutine) doesn't, and nor does a snapshot that the scheduler took or may have taken.
func (h *History) IsAction(id EventID) bool {
	n := h.node(id)
	if n.event == nil || n.actor == Scheduler {
		return false
	}
	if n.actor == Unknown {
		return schedule.IsFromWeather(n.event)
	}
	return !schedule.IsRoutine(n.event)
}

// storedSchedule returns the part of the scheduler's settings that a history keeps.
func storedSchedule(o schedule.Options) schedule.Options {
	o.Weather.Spares, o.EndlessBacklogs = nil, false // A saved run has neither.
	if o.Weather.Hostility == schedule.Calm {
		o.Weather = schedule.Weather{}
	}
	return o
}

// Acting is a history in which every new event has the same origin, for callers that only know the method Do.
type Acting struct {
	*History
	Actor Actor
}

// Do calls History.DoAs.
func (a Acting) Do(e core.Event) (core.Effects, error) { return a.DoAs(Origin{Actor: a.Actor}, e) }
