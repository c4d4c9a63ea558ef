package say

import "reflect"

// copyOf copies the values of a template, so that the originals don't escape to the heap. That saves each caller a call of the
// allocator for each value, and the page's program would have over a thousand such calls. A value that can't be copied is replaced
// with the name of its type.
func copyOf(values []any) []any {
	copies := make([]any, len(values), len(values)+1) // Count appends its number.
	for i, v := range values {
		if text, is := v.(string); is {
			copies[i] = text
		} else if v != nil {
			to := reflect.New(reflect.TypeOf(v)).Elem()
			if copyValue(to, reflect.ValueOf(v)) {
				copies[i] = to.Interface()
			} else {
				copies[i] = "%!v(" + to.Type().String() + ")"
			}
		}
	}
	return copies
}

// copyValue copies a value, and reports whether Fill supports its type. It avoids reflect.Value.Set, which makes the original escape.
func copyValue(to, from reflect.Value) bool {
	switch {
	case !to.CanSet():
		return false
	case to.CanInt():
		to.SetInt(from.Int())
	case to.CanUint():
		to.SetUint(from.Uint())
	case to.CanFloat():
		to.SetFloat(from.Float())
	case to.Kind() == reflect.String:
		to.SetString(from.String())
	case to.Kind() == reflect.Bool:
		to.SetBool(from.Bool())
	case to.Kind() == reflect.Struct:
		for i := range to.NumField() {
			if !copyValue(to.Field(i), from.Field(i)) {
				return false
			}
		}
	default:
		return false
	}
	return true
}
