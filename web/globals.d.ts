// globals.d.ts declares the globals in which the page's scripts and the Go programs meet, for people and for the checks of
// `make check-js`. The page does not load it.

// --- The page's API -----------------------------------------------------------------------------------------------------

/**
 * The page's API: globalThis.glassraft. A call that cannot do what it was asked throws an Error in the engine's own words,
 * and changes nothing, except that step keeps the steps before the error. boot.js makes the object, with `ready`, and wasm/api.go adds the rest.
 */
interface Glassraft {
  /** Resolves when the API is complete and the first picture is drawn, and rejects if the page cannot start. */
  ready: Promise<void>;
  version: string;
  /** Replaces the run with that of a script, and goes to its end. */
  load(script: string): void;
  /** Does one command of the script language, and returns its output. */
  do(command: string): string;
  /** Goes some events forwards; without a count, one. */
  step(count?: number): void;
  /** Goes some events backwards; without a count, one. */
  back(count?: number): void;
  /** Goes to an event of the run, counted from 1; 0 is before the first. */
  seek(event: number): void;
  /** Returns where the page is in a lesson, or null if none is open. */
  lesson(): LessonPlace | null;
  /** Goes on in the lesson, as Page Down does: to the next step or, from the last one, to the next lesson. */
  lessonNext(): void;
  /** Goes back one step in the lesson, as Page Up does. */
  lessonBack(): void;
  play(): void;
  pause(): void;
  /** Returns all there is to see now. */
  frame(): Frame;
  /** Runs a script apart from the page's run, and compares its outputs with those in its text. */
  check(script: string): Checked;
  /** Returns the run up to here as a trace. */
  trace(): string;
  /** Returns the SHA-256 of the trace in hexadecimal. */
  traceHash(): string;
  /** Returns the run up to here as a script. */
  script(): string;
  /** Calls back with the number of the current event, or with what lesson() returns, whenever that changes. */
  on(...watch: ["change", (event: number) => void] | ["lesson", (place: LessonPlace | null) => void]): void;
}

/** A place in a lesson. While events are played back, it is the step before them. */
interface LessonPlace {
  /** The lesson's name in the course; "" if it is not part of it. */
  name: string;
  title: string;
  step: number;
  /** 0 while the lesson is loading. */
  steps: number;
  /** The last step is reached. */
  ended: boolean;
}

/** A frame of core/view, whose expected JSON says what is in one, and what the page adds to it. */
type Frame = (typeof import("../core/view/testdata/frame.json") | typeof import("../core/view/testdata/frame_faults.json")) & {
  /** How many events the run has. */
  total: number;
  /** What the current event did, in words. */
  sentence: string;
  playing: boolean;
  /** Which of Raft's promises are broken, in words. */
  violations: string[];
};

interface Checked {
  /** The script with the outputs that it really has. */
  text: string;
  /** The commands that did something else than the script says. Without an error, the output differs. */
  differences: { line: number; error?: string }[];
}

declare var glassraft: Glassraft;

// --- boot.js ------------------------------------------------------------------------------------------------------------

/** What a function of Go's returns, which cannot throw; undefined if the program has ended. */
type Outcome = { result: unknown; error?: undefined } | { error: string } | undefined;

/** Turns a function of Go's, which cannot throw, into one that throws its errors. */
declare var glassraftThrowing: (call: (...args: unknown[]) => Outcome) => (...args: unknown[]) => unknown;

/** Go calls it once, when the API is complete and the first picture is drawn. */
declare var glassraftStarted: () => void;

// --- download.js --------------------------------------------------------------------------------------------------------

/** A Go program of the site. */
interface Program {
  /** What a person calls it. */
  name: string;
  url: string;
  bytes: number;
  /** The size of url + ".gz". */
  gzipBytes: number;
}

/**
 * Is told of each piece of a download, in bytes. unpacked says that the browser has undone a compression before we could
 * count, so that the bytes are those of the program, not of the connection.
 */
type Progress = (received: number, total: number, unpacked: boolean) => void;

/** Returns a program, compiled. Its errors are for a person. */
declare var glassraftDownload: (program: Program, show: Progress) => Promise<WebAssembly.Module>;

// --- export.js ----------------------------------------------------------------------------------------------------------

/** What worker/task.js gets: the program wasm/worker, and the task for it. The input is a list of files for logs. */
interface TaskMessage {
  program: WebAssembly.Module;
  kind: string;
  input: Uint8Array | File[];
}

/** What it answers: the content, an error, or how the program ended without either. Numbers before that tell how far it is. */
interface TaskAnswer {
  content?: Uint8Array<ArrayBuffer>;
  error?: string;
  fault: string;
}

/**
 * Lets the program wasm/worker do a task, and returns its answer. tell hears which part of it is done, from 0 to 1,
 * or how many runs a search has done. signal ends the task at once. Errors are for a person, and the page goes on after them.
 */
declare var glassraftExport: (kind: string, input: Uint8Array | File[], tell?: (part: number) => void, signal?: AbortSignal) => Promise<Uint8Array<ArrayBuffer>>;

// --- patch.js -----------------------------------------------------------------------------------------------------------

/**
 * The operations of a patch, and what each takes. In a patch an operation is an array, its name first:
 * ["t", "why", "S1 crashes."].
 */
interface PatchOperations {
  /** Creates an element inside parent, before a sibling or last (null). The attributes are names and values in turn. */
  c(key: string, parent: string, tag: string, before: string | null, text?: string, ...attributes: string[]): void;
  /** Sets an attribute. */
  a(key: string, name: string, value: string): void;
  /** Removes an attribute. */
  d(key: string, name: string): void;
  /** Sets the text of an element that holds no elements. */
  t(key: string, text: string): void;
  /** Sets a control's value, if it differs, so that the caret stays. A checkbox is checked by "true". */
  v(key: string, value: string): void;
  /** Moves an element inside parent, before a sibling or to the end (null). */
  m(key: string, parent: string, before: string | null): void;
  /** Removes an element. Its key and those inside it are free again. */
  r(key: string): void;
  /** Makes the page what index.html says, so that it can be filled again after a fault. */
  e(): void;
}

type PatchOperation = { [Name in keyof PatchOperations]: [Name, ...Parameters<PatchOperations[Name]>] }[keyof PatchOperations];

/** Applies a patch: a JSON array of operations. */
declare var glassraftPatch: (patch: string) => void;

/** How many patches have been applied. Tests wait on it. */
declare var glassraftFrames: number;

// --- picture.js ---------------------------------------------------------------------------------------------------------

/** Gives a person a file. */
declare var glassraftOffer: (name: string, content: Blob) => void;

/** Gives a person a picture of a region of the page: as SVG, or as PNG. "handout" is the stage, the logs and the sentence. */
declare var glassraftPicture: (root: string, name: string, png: boolean) => Promise<void>;

// --- shapes.js ----------------------------------------------------------------------------------------------------------

/** What draws parts of the page as SVG. It is there after the first call of glassraftPicture, as glassraftDraw is. */
declare var glassraftShapes: {
  /** Adds an element to a picture. Numbers are rounded. */
  add: (parent: Element, tag: string, attributes: Attributes, text?: string) => Element;
  /** Draws an element of an SVG and what is in it; toPicture leads from the screen to the picture. */
  copy: (element: SVGGraphicsElement, parent: Element, toPicture: DOMMatrix) => void;
  /** Returns the colour behind an element. */
  groundOf: (element: Element | null) => Attributes;
  /** Draws an HTML element and what is in it; origin is where the picture begins on the screen. */
  lay: (element: Element, parent: Element, origin: { left: number; top: number; zoom: number }) => void;
  measure: CanvasRenderingContext2D;
  /** Returns a colour as attributes. */
  paint: (name: "fill" | "stroke", css: string) => Attributes;
  /** Rounds a coordinate. */
  short: (x: number) => number;
};

/** The attributes of an element of a picture. */
type Attributes = Record<string, string | number>;

/** The place of something in a picture. */
type Box = { x: number; y: number; width: number; height: number };

// --- draw.js ------------------------------------------------------------------------------------------------------------

/** Returns such a picture. It is there after the first call of glassraftPicture. */
declare var glassraftDraw: (root: string, png: boolean) => Promise<Blob>;

// --- words.js -----------------------------------------------------------------------------------------------------------

/** Returns a text in the reader's language. What nobody has translated stays as it is. */
declare var glassraftWords: {
  (text: string): string;
  /** The names of the attributes that a person reads. */
  attributes: Set<string>;
  /** Resolves when the translation is there or cannot be had. */
  ready: Promise<void>;
};

// --- workers.js ---------------------------------------------------------------------------------------------------------

/** Returns the address of a worker for `new Worker`. Any other name throws a TypeError. */
declare var glassraftWorker: (name: "offline" | "task") => string | URL;

/**
 * Keeps the page in the browser for use without a network, if that applies. If the user asked, it says what applies and offers to
 * change it. keep.js does the work.
 */
declare var glassraftOffline: (asked: boolean) => Promise<void>;

/** Exists only in the single-file page (single.js). Returns an address for a worker's file in it. */
declare var glassraftHeld: ((file: string) => string) | undefined;

/** Exists only in the single-file page (single.js). Offers the file with the licences to the user. */
declare var glassraftLicences: ((file: string) => void) | undefined;

/** Browsers without trusted types do not have this. */
declare var trustedTypes: { createPolicy<Rules>(name: string, rules: Rules): Rules } | undefined;

// --- The speaker's window -----------------------------------------------------------------------------------------------

/** What the page sends to the speaker's window (wasm/notes.go). */
interface Notes {
  /** Where in the lesson or the run the page is. */
  where: string;
  /** What is being said, or has happened. */
  now: string;
  /** The notes on what comes next. */
  notes: string;
  /** What will be said next. */
  next: string;
}

/**
 * A message of the channel "glassraft.notes": the page's notes, "here", with which a speaker's window asks for them, or a key
 * that was pressed in that window and is meant for the page.
 */
type NotesMessage = Notes | "here" | { key: string };

// --- The browser --------------------------------------------------------------------------------------------------------

// What a text holds is unknown until a script says what it takes it for, where the browser's own types would let it be anything.
interface JSON {
  parse(text: string): unknown;
}
interface Body {
  json(): Promise<unknown>;
}

/** Newer browsers have this. */
interface Uint8ArrayConstructor {
  fromBase64?: (text: string) => Uint8Array<ArrayBuffer>;
}
