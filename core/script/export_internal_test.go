package script

// DivideOutputLimits lowers the limits on output, so that a test reaches them quickly.
func (r *Runner) DivideOutputLimits(by int) {
	r.commandBytesMax /= by
	r.scriptBytesMax /= by
}
