package grade

import (
	"path"
	"slices"

	"glassraft/core/say"
	"glassraft/wasm/grade/internal/mail"
)

// addMail adds the results in a saved email or mailbox, and reports whether content is in such a format.
func (c *collector) addMail(content []byte, depth int) (isMail bool, err error) {
	if depth > archiveDepthMax {
		return false, nil
	}
	messages, isWhole := mail.Read(content)
	for i, m := range messages {
		sub := c.template
		sub.student = student{name: m.Name, mail: m.Address}
		if len(messages) > 1 {
			sub.source = say.Fill("{file}, message {number}", say.Verbatim(sub.path), i+1)
		}
		c.addMessage(sub, m, depth)
	}
	if !isWhole {
		err = say.Error("it has too many parts, and the last ones were not read")
	}
	return len(messages) > 0, err
}

// addMessage adds the results in one message, including damaged ones. Other attachments are listed only if the whole
// message has no result.
func (c *collector) addMessage(sub submission, m *mail.Message, depth int) {
	var texts []string
	var attached []submission
	for _, part := range m.Parts {
		switch {
		case part.FileName != "":
			attached = append(attached, c.collect(Text(sub.path+"/"+path.Base(part.FileName), string(part.Content)), depth+1)...)
		case part.IsHTML:
			texts = append(texts, markupText(validUTF8(string(part.Content))))
		default:
			texts = append(texts, validUTF8(string(part.Content)))
		}
	}
	hasResult := slices.ContainsFunc(attached, submission.isResult) || slices.ContainsFunc(texts, isResultCell)
	// A reply may quote the link to the challenge, so if there are attachments, use the body only if it has a result.
	hasSubmission := false
	if len(attached) == 0 || slices.ContainsFunc(texts, isResultCell) {
		hasSubmission = c.addTexts(sub, texts...)
	}
	for _, each := range attached {
		each.student, each.mailPath = sub.student, sub.path
		if each.isResult() || each.isDamaged || !hasResult {
			c.submissions = append(c.submissions, each)
		}
	}
	if !hasSubmission && len(attached) == 0 {
		c.addProblem(sub, "The mail holds no result, and no link to one.")
	}
}
