package script

import "glassraft/core/internal/condition"

// Condition is a statement about a cluster that holds or doesn't hold at a given
// moment. It is immutable. The zero Condition states nothing and never holds.
//
//	condition  = all { "or" all } .
//	all        = one { "and" one } .
//	one        = { "not" } ( "(" condition ")" | comparison ) .
//	comparison = subject [ operator ( value | subject ) ] .
//	operator   = "=" | "!=" | "<" | "<=" | ">" | ">=" | "is" .
//	subject    = [ node "." ] word [ "(" argument ")" ] .
//	node       = "S1" ... "S25" | "every" | "any" | "leader" .
//	value      = 3 | S1 | none | true | word | "text" | [1 1 2] | 1.5s .
//
// A subject is a variable of the cluster or of a node, such as S1.term. docs/language.md lists the subjects and
// their possible values. "is" means "=". Only numbers and times can be compared with < and >, and only true-or-false
// subjects can be used without an operator.
//
//	leader = S2 and S2.term >= 3
//	every.commit >= leader.commit and safe
//	S1.log = [1 1 2] or not any.value(x) = "5 apples"
//
// The prefix before the dot selects nodes. "leader" is the leader with the highest term. With "every", the comparison
// must hold for all nodes that are up, and with "any", for at least one of them. (For panic, for up, and for role
// compared with down, they also include the nodes that are down.) If both sides have such a quantifier, the left one is the outer one: any.commit >=
// every.last means that some node's commit index is at least the last index of every node, and every.log = every.log
// means that all logs are equal.
//
// A comparison with a missing value is always false. A value is missing if there is no leader, if no node is up for
// "every" or "any", or if the node has no such value. For example, a node that is down has no applied index, and only a
// leader has match indexes. So while S1 is down, "S1.applied != 3" is false, but "not S1.applied = 3" is true. In
// contrast, none is an ordinary value, such as the vote of a node that has not voted, or the value of a key that is not
// set.
//
// Some comparisons can't be checked: one about a node that doesn't exist, recovery if it can't be simulated, recovers
// also if Raft doesn't promise a recovery, violated(P) if the run doesn't check the property P, and value(KEY) if the
// state machine can't supply it. If the result of a condition depends on such a comparison, neither the condition nor
// its negation holds.
//
// A Condition has a String method, whose result ParseCondition parses back. It also implements encoding.TextMarshaler and
// encoding.TextUnmarshaler, so it can be saved, for example with encoding/json.
type Condition = condition.Condition

// ParseCondition parses a condition. Its errors name the offending word, and say what to write instead.
func ParseCondition(text string) (Condition, error) { return condition.Parse(text) }

// Situation is the cluster state against which Condition.Holds evaluates a condition. Its field Frame takes the result of
// view.Capture.
type Situation = condition.Situation

// Required is a comparison that must hold, or must not hold, for a condition to hold.
type Required = condition.Required
