// task.js starts the worker in which the program wasm/worker does one task. ../export.js sends it the program and the task, and ends
// the worker after its answer: ../globals.d.ts describes these messages. The build puts wasm_exec.js in front of this script, because
// the workers of the single-file page can load no other.
"use strict";

/** @param {{program: WebAssembly.Module, kind: string, input: unknown}} message */
const run = async ({ program, kind, input }) => {
  /** @type {{kind: string, input: unknown, content?: Uint8Array, error?: string}} */
  const task = { kind, input };
  Reflect.set(globalThis, "glassraftTask", task); // The program adds its answer.
  const go = new Go();
  let fault = "";
  go.exit = (status) => {
    fault = `exit status ${status}`;
  };
  try {
    await go.run(await WebAssembly.instantiate(program, go.importObject));
  } catch (error) {
    fault = /** @type {Error} */ (error).message;
  }
  postMessage({ content: task.content, error: task.error, fault });
};

addEventListener("message", (/** @type {MessageEvent<Parameters<typeof run>[0]>} */ { data }) => void run(data));
