package serve_test

import (
	"net/http"
	"net/http/httptest"
	"testing"
	"testing/synctest"

	"github.com/stretchr/testify/require"

	"glassraft/tools/site/internal/dist"
	"glassraft/tools/site/internal/fakesite"
	"glassraft/tools/site/serve"
)

func TestADraftIsServedUntilTheSiteIsBuilt(t *testing.T) {
	t.Parallel()
	whole := fakesite.New(t)
	report, err := dist.ReadReport(whole.Dir)
	require.NoError(t, err)
	script, program := dist.Hashed("boot.js", []byte("draft")), dist.Hashed("glassraft.wasm", nil)
	builder := dist.NewMemoryBuilder(dist.BrotliQuick)
	require.NoError(t, builder.Add(t.Context(), script, program, dist.Fixed(dist.IndexName, []byte("draft"))))

	synctest.Test(t, func(t *testing.T) {
		handler := serve.NewDraftHandler(dist.Draft{Report: builder.Report(), Contents: builder.Contents()})
		get := func(name string) *httptest.ResponseRecorder {
			answer := httptest.NewRecorder()
			handler.ServeHTTP(answer, httptest.NewRequest(http.MethodGet, "/"+name, nil))
			return answer
		}
		require.Equal(t, "draft", get("").Body.String())
		waiting := make(chan *httptest.ResponseRecorder, 1)
		go func() { waiting <- get(program.Name) }()
		synctest.Wait()
		require.Empty(t, waiting)

		require.NoError(t, handler.Finish(whole.Dir, report))
		require.Equal(t, "/"+whole.Name(t, "glassraft.wasm"), (<-waiting).Header().Get("Location"))
		require.NotEqual(t, "draft", get("").Body.String())
		require.Equal(t, "draft", get(script.Name).Body.String(), "an open page may still need it")
		require.Equal(t, http.StatusNotFound, get("absent").Code)
	})
}
