import { html, nothing } from 'lit';
import { unbroken } from '../live/unbroken.js';
import type { MarkView, PastCommandView } from './view.js';

/** A point on the timeline that the user has selected: a mark, or a plain time on the axis. */
export type Moment = Pick<MarkView, 'at'> & Partial<MarkView>;

export interface MomentActions {
  /** Formats a virtual time, in microseconds. */
  format: (at: number) => string;
  /** Opens the history, which shows the state at the end of the given second. */
  open: (second: number) => void;
  select: (moment: Moment | undefined) => void;
}

export const secondOf = (at: number): number => Math.floor(at / 1e6);

/** The history has no moment before the end of the first second. */
function justBefore(moment: Moment, actions: MomentActions) {
  const second = secondOf(moment.at) - 1;
  return second < 0
    ? html`<small>At the start</small>`
    : html`<button class="go before" aria-label="Go to just before this: ${moment.text}, ${actions.format(moment.at)}"
        @click=${() => actions.open(second)}>Go to just before this</button>`;
}

/** Offers to open the history at the selected moment. */
export function momentBar(moment: Moment, actions: MomentActions) {
  return html`<div class="moment" role="group" aria-label="Selected moment">
    <span role="status"><time>${actions.format(moment.at)}</time> ${moment.text}</span>
    ${moment.kind === 'fault' || moment.kind === 'command' ? justBefore(moment, actions) : nothing}
    <button class="go" @click=${() => actions.open(secondOf(moment.at))}>Go to this moment</button>
    <button class="go" aria-label="Clear the selected moment" @click=${() => actions.select(undefined)}>×</button></div>`;
}

/** Reaches the whole attempt, of which the lanes show only the latest events: a slider, and the latest commands. */
export function momentList(commands: PastCommandView[], selected: number, now: number, actions: MomentActions) {
  const second = secondOf(selected);
  const slide = (event: Event) => actions.select({ at: (event.target as HTMLInputElement).valueAsNumber * 1e6 });
  const enter = (event: KeyboardEvent) => {
    if (event.key === 'Enter') actions.open(second);
  };
  return html`<section class="moments" aria-label="History">
    <div class="slider"><input type="range" min="0" max=${secondOf(now)} .value=${String(second)} aria-label="Moment in the history"
        aria-valuetext=${actions.format(selected)} @input=${slide} @keydown=${enter}>
      <button class="go" @click=${() => actions.open(second)}>Go to <time>${actions.format(selected)}</time></button></div>
    ${commands.length
      ? html`<ol>${commands.map((command) => html`<li><code>${unbroken(command.text)}
          ${command.simulatorOnly ? html`<small class="simulator-only">Simulator only</small>` : nothing}</code>
          <time>${actions.format(command.at)}</time>${justBefore(command, actions)}</li>`)}</ol>`
      : html`<p>No commands or faults yet.</p>`}</section>`;
}
