// globals.d.ts declares what the build gives to the workers' scripts (tools/site/bundle.go).

/** Go's wasm_exec.js, which defines the global class Go. */
declare module "go:wasm_exec";

/** Identifies the build. */
declare const BUILD_VERSION: string;

/** The start of each file's SHA-256, in hexadecimal, by the file's name in the site. */
declare const BUILD_FILES: Record<string, string>;
