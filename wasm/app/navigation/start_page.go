package navigation

import "glassraft/wasm/app/session"

// startPage is free play on the cluster of the start page, before the user has done anything. It offers the introduction.
type startPage struct{ session.FreePlay }

// OffersIntro reports whether the page offers the introduction.
func (m *Model) OffersIntro() bool {
	_, is := m.session.Mode().(*startPage)
	return is
}

// WithdrawOffer stops offering the introduction.
func (m *Model) WithdrawOffer() {
	if m.OffersIntro() {
		m.session.SetMode(&session.FreePlay{})
	}
}
