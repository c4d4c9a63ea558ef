package timeline

// previousItem goes to the last item of the story that is before the current event.
func (m *Model) previousItem() error {
	story := m.session.Story()
	if n := story.CountUpTo(m.session.Frame.Event - 1); n > 0 {
		return m.session.SeekIndex(story.Item(n - 1).Event)
	}
	return nil
}

// nextItem goes to the first item of the story that is after the current event.
func (m *Model) nextItem() error {
	story := m.session.Story()
	if n := story.CountUpTo(m.session.Frame.Event); n < story.Len() {
		return m.session.SeekIndex(story.Item(n).Event)
	}
	return nil
}
