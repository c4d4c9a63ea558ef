/** A player's position in its lesson. */
export interface Place {
  /** The lesson's name in the course; "" if it is not part of it. */
  lesson: string;
  /** The title of a lesson of the course; otherwise "". */
  title: string;
  /** The current step, from 1; 0 without a lesson. */
  step: number;
  steps: number;
  /** True if there is no next step. */
  ended: boolean;
}

/** How a reader has solved a challenge. It comes from their browser: check `result` with `glassraft grade` if it counts. */
export interface Solution {
  /** The challenge's name in the course; "" if it is not part of it. */
  challenge: string;
  title: string;
  /** The number of moves. */
  moves: number;
  /** The challenge and the moves as a script, without a player's name. */
  result: string;
  /** A link that shows the result; "" if it is too long for one. */
  link: string;
}

/** A message from embed.html: an answer to the call with this id, or an event. */
export interface Message extends Place {
  glassraft: 1;
  id?: number;
  event?: "loading" | "ready" | "step" | "end" | "solved" | "error" | "leave";
  /** With the event ready: the name of the open challenge, if it is part of the course. */
  challenge?: string;
  /** With the event solved. */
  solution?: Solution;
  error?: string;
}

export interface PlayerEvents {
  /** The player has loaded. */
  ready: CustomEvent<Place>;
  /** Another step of the lesson is shown. */
  step: CustomEvent<Place>;
  /** The last step is shown. */
  end: CustomEvent<Place>;
  /** The reader has solved the challenge. It comes again if they take moves back and solve it again. */
  solved: CustomEvent<Solution>;
  /** The page, the lesson or the challenge failed to load. */
  error: ErrorEvent;
}

/**
 * A lesson or a challenge of Glassraft. Its attributes are:
 *
 * - lesson: the name of a lesson of the course, such as first-election
 * - step: the number or the name of the step to open
 * - challenge: in place of these two, the name of a challenge of the course, such as just-enough-votes
 * - link: in place of these three, a link that Share on the page has made, such as one to your own challenge
 * - theme: light or dark; without it, that of the surrounding page
 * - title: what screen readers call the player
 * - src: the address of embed.html, if the folder "site" is not next to player.js
 */
export class GlassraftPlayer extends HTMLElement {
  /** The current position; null until it is ready. */
  readonly place: Place | null;
  /** Goes to the next step; after the last one, it stays. Without a lesson, it goes to the next event. */
  next(): Promise<Place>;
  /** Is like next, but first opens a step's try and plays its options, one for each call. */
  advance(): Promise<Place>;
  /** Goes back one step. */
  back(): Promise<Place>;
  /** Lets time pass in the cluster. */
  play(): Promise<Place>;
  pause(): Promise<Place>;
  addEventListener<Name extends keyof PlayerEvents>(
    name: Name, listener: (this: GlassraftPlayer, event: PlayerEvents[Name]) => void, options?: boolean | AddEventListenerOptions,
  ): void;
  addEventListener(name: string, listener: EventListenerOrEventListenerObject, options?: boolean | AddEventListenerOptions): void;
}

declare global {
  interface HTMLElementTagNameMap {
    "glassraft-player": GlassraftPlayer;
  }
}
