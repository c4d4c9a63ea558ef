// globals.d.ts declares the page's internal globals, and corrects some of the browser's types. api.d.ts has the public API.

/** boot.js sets it for the Go program. */
declare var glassraftHost: ReturnType<typeof import("./host.js").createHost>;

/** The request for the Go program, if preload.js has sent it. That script and boot.js are separate bundles. */
declare var glassraftPreload: Promise<Response> | undefined;

/** The check whether a cached page is outdated, if preload.js has started it. */
declare var glassraftPageCheck: Promise<void> | undefined;

/** The hashes of the first screens, by link and language, as in "lesson.a-write.en" (tools/site/firstscreens.go). */
declare const BUILD_FIRST_SCREENS: Record<string, string | undefined>;

/** Go's wasm_exec.js, which defines the global class Go. The build takes it from the toolchain (tools/site/bundle.go). */
declare module "go:wasm_exec";

/** Browsers without Trusted Types do not have this. */
declare var trustedTypes: { createPolicy<Rules>(name: string, rules: Rules): Rules } | undefined;

// Parsed JSON is unknown instead of any, so that each use must state its type.
interface JSON {
  parse(text: string): unknown;
}
interface Body {
  json(): Promise<unknown>;
}

/** Only newer browsers have this. */
interface Uint8ArrayConstructor {
  fromBase64?: (text: string) => Uint8Array<ArrayBuffer>;
}

/** Only Chromium has this. saveData is true when the browser sends the header Save-Data. */
interface Navigator {
  connection?: { saveData?: boolean };
}
