// stored-theme.js reads the colours that a returning visitor has chosen, which wasm/app/settings has stored.

/** @returns {{theme?: string, contrast?: boolean}} */
export const storedTheme = () => {
  try {
    return JSON.parse(localStorage.getItem("glassraft.settings") ?? "{}") ?? {};
  } catch {
    return {}; // The page may not use storage.
  }
};
