// api.d.ts declares the page's public API. wasm/api.go implements it.

/**
 * The page's API: globalThis.glassraft. A call that fails throws an Error with the engine's message and changes nothing,
 * except that step keeps the steps before the error. Only `ready` exists before the program has started.
 */
interface Glassraft {
  /** Resolves when the API is complete and the page has opened and drawn its link. It rejects if the page cannot start. */
  ready: Promise<void>;
  version: string;
  /** Replaces the run with that of a script, and goes to its end. A challenge opens at its start, and a result after its moves. */
  load(script: string): void;
  /** Runs one command of the script language, and returns its output. */
  do(command: string): string;
  /** Goes some events forwards; without a count, one. */
  step(count?: number): void;
  /** Goes some events backwards; without a count, one. */
  back(count?: number): void;
  /** Goes to an event of the run, counted from 1; 0 is before the first. */
  seek(event: number): void;
  /** Returns where the page is in a lesson, or null if none is open. */
  lesson(): LessonPlace | null;
  /** Goes to the next step or, from the last one, to the next lesson. It waits at no stop, move or try, and opens no challenge. */
  lessonNext(): void;
  /** Is like lessonNext, but first opens a step's try and plays its options, one for each call. */
  lessonAdvance(): void;
  /** Goes back one step in the lesson. */
  lessonBack(): void;
  /** Returns how the open challenge stands, or null if none is open. */
  challenge(): ChallengeState | null;
  /** Returns why the link with which the page started didn't open, or "" if it did or there was none. */
  linkError(): string;
  /** Makes a move in the open challenge. It is written as in a solution, such as "deliver 1>2". */
  move(move: string): void;
  play(): void;
  pause(): void;
  /**
   * Returns the current state of the cluster and the page. While a snapshot from the leader is waiting to be written to a node's disk,
   * the result ignores that snapshot and describes the node's previous log.
   */
  frame(): Frame;
  /** Runs a script separately from the page's run, and compares its outputs with those in its text. */
  check(script: string): Checked;
  /** Returns the run up to here as a trace. */
  trace(): string;
  /** Returns the SHA-256 of the trace in hexadecimal. */
  traceHash(): string;
  /** Returns the run up to here as a script. */
  script(): string;
  /** Calls back with the number of the current event, or with what lesson() or challenge() returns, whenever that changes. */
  on(
    ...watch:
      | ["change", (event: number) => void]
      | ["lesson", (place: LessonPlace | null) => void]
      | ["challenge", (state: ChallengeState | null) => void]
  ): void;
}

/** A position in a lesson. While events are played back, it is the step before them. */
interface LessonPlace {
  /** The lesson's name in the course; "" if it is not part of it. While an #ask link loads, the question's id. */
  name: string;
  title: string;
  step: number;
  /** 0 while the lesson is loading. */
  steps: number;
  /** The last step is reached. */
  ended: boolean;
}

/** How a challenge stands. */
interface ChallengeState {
  /** The challenge's name in the course; "" if it is not part of it. */
  name: string;
  title: string;
  /** Eight characters that tell challenges apart; "" while the challenge is loading. */
  code: string;
  /** The number of moves so far. */
  moves: number;
  solved: boolean;
  /** Once it is solved, the result as a script that `glassraft grade` checks. It has no player's name. */
  result: string;
  /** A link to that result; "" if there is no result, or it is too long for a link. */
  link: string;
}

/** A frame of core/view, typed by its golden JSON files, with the fields that the page adds. */
type Frame = (typeof import("../../core/view/testdata/frame.json") | typeof import("../../core/view/testdata/frame_faults.json")) & {
  /** How many events the run has. */
  total: number;
  /** What the current event did, in words. */
  sentence: string;
  /** Also true during the motion to the next stop. */
  playing: boolean;
  /** The safety properties that are violated, in words. */
  violations: string[];
};

interface Checked {
  /** The script with the outputs that it really has. */
  text: string;
  /** The commands that failed or, if there is no error, whose output differs from the script. */
  differences: { line: number; error?: string }[];
}

declare var glassraft: Glassraft;
