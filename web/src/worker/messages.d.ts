// messages.d.ts declares the messages between the page and its workers.

/** A worker's first message. */
export interface Start {
  program: WebAssembly.Module;
  /** The result of packCatalogue in ../translate.js. */
  catalogue: string;
}

/** What there is to grade. class and settings have at most one file; that of settings holds table.Settings as JSON. */
export interface GradeInput {
  challenges: File[];
  results: File[];
  class: File[];
  settings: File[];
  /** The last answer, if there is one. The worker doesn't play its results again. */
  earlier: File[];
}

/** The page sends the compiled program wasm/worker and the task for it. */
export interface TaskRequest extends Start {
  kind: string;
  /** For logs and archives, the files to read; for grading, the teacher's files and the others. */
  input: Uint8Array | File[] | GradeInput;
}

/** The worker's last message. Earlier messages are numbers, which report the progress. */
export interface TaskResult {
  content?: Uint8Array<ArrayBuffer>;
  error?: string;
  /** How the program ended. It matters only if there is neither content nor an error. */
  fault: string;
}

/** What ../source-client.js sends: first the program wasm/source, then a mirror.Update as JSON, or a command with its argument. */
export type SourceMessage = Start | string | [string, string];

/** The answer to each SourceMessage. seek, open and again are those of panel.Request. */
export type SourceAnswer =
  | { fault: string }
  | { fault?: undefined; patch: string; event?: number; seek?: number; open?: Uint8Array; again?: string };
