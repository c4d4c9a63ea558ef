// login.js removes the parameter that worker/offline.js adds to a page's address so that the browser can ask for a password. With
// that parameter, a bookmark or a shared link would bypass the offline copy.

export const removeLoginParameter = () => {
  const search = location.search.replace(/[?&]glassraft-login$/, "");
  if (search !== location.search) {
    history.replaceState(history.state, "", location.pathname + search + location.hash);
  }
};
