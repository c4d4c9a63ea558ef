package machine

import (
	"fmt"
	"slices"

	"glassraft/core/internal/session"
	"glassraft/fsm"
)

// Rejection is a request to which the machine has responded with fsm.StatusError.
type Rejection struct {
	Request  string
	Response fsm.Response
}

func (r Rejection) String() string { return fmt.Sprintf("%q with %v", r.Request, r.Response) }

// IsListed reports whether a list has a request, with or without its session.
func IsListed(list []string, request string) bool {
	_, command := session.Cut(request)
	return slices.Contains(list, command) || slices.Contains(list, request)
}

// Rejections returns the requests that the machine has rejected, in the order of the log.
func (m *Checker) Rejections() (list []Rejection) {
	if m == nil {
		return nil
	}
	for _, r := range m.log {
		if r.response.Status == fsm.StatusError {
			list = append(list, Rejection{r.text, r.response})
		}
	}
	return list
}

// CheckAccepted returns an error if the machine has rejected requests and accepted none, apart from "get KEY". If there
// are Spec.Requests, no others count. The error quotes a rejected request, preferably a write.
func (m *Checker) CheckAccepted() (err error) {
	if m == nil {
		return nil
	}
	for _, r := range slices.Backward(m.log) {
		if len(m.Requests) > 0 && !IsListed(m.Requests, r.text) {
			continue
		}
		_, command := session.Cut(r.text)
		_, isRead := KeyOfRead(command)
		if r.response.Status == fsm.StatusError && (!isRead || err == nil) {
			err = fmt.Errorf("the state machine rejected every request that could change it, such as %v", Rejection{r.text, r.response})
		} else if !isRead {
			return nil
		}
	}
	return err
}

// AlwaysRejected returns the entries of Spec.Requests that the machine has received and never accepted. The checker must
// not be nil.
func (m *Checker) AlwaysRejected() (list []Rejection) {
	for _, request := range m.Requests {
		isSame := func(r appliedRequest) bool { return IsListed([]string{request}, r.text) }
		isAccepted := func(r appliedRequest) bool { return r.response.Status != fsm.StatusError && isSame(r) }
		if i := slices.IndexFunc(m.log, isSame); i >= 0 && !slices.ContainsFunc(m.log, isAccepted) {
			list = append(list, Rejection{request, m.log[i].response})
		}
	}
	return list
}
