import { html, nothing, svg, unsafeCSS } from 'lit';
import { customElement, state } from 'lit/decorators.js';
import { colourOf, glyphCss, shape } from '../glyphs/glyphs.js';
import { RunningClock, dayLabel, span, timeOfDay } from '../live/clock.js';
import { LiveElement } from '../live/live-element.js';
import { sheet } from './time-controls.sheet';
import type { TimeView } from './view.js';

const PACES = [1, 10, 60];

/** The clock and what moves it. */
@customElement('time-controls')
export class TimeControls extends LiveElement<TimeView> {
  static styles = [unsafeCSS(glyphCss), sheet];

  @state() private now = 0;
  private readonly clock = new RunningClock(this, (now) => (this.now = now), 100);

  protected show(next: TimeView, follows: boolean): void {
    super.show(next, follows);
    this.clock.hear(next.clock);
    this.now = next.clock.at;
  }

  render() {
    const v = this.view;
    if (!v) return nothing;
    const { time, tenth } = timeOfDay(this.now, v.clock.origin);
    const day = dayLabel(this.now, v.clock.origin);
    const mark = v.playing ? 'running' : 'paused';
    const toggle = v.playing ? 'Pause' : 'Play';
    return html`<div class="bar">
      ${day ? html`<b class="day">${day}</b>` : nothing}
      <time>${time}<small>.${tenth}</small></time>
      <span class="state" title=${v.note} style="color:${colourOf(mark)}"><svg viewBox="0 0 12 12" aria-hidden="true">${shape(mark)}</svg><span>${v.note}</span></span>
      <button class="btn primary" ?disabled=${v.locked} aria-label=${toggle} title="${toggle} (Space)" @click=${() => this.emit('fl-play', { playing: !v.playing })}>
        <svg class="ic" viewBox="0 0 16 16" aria-hidden="true">${v.playing ? pause : play}</svg><span class="word">${toggle}</span></button>
      <button class="btn" ?disabled=${v.locked || v.nextAt === undefined} aria-label="Step to the next event" title="Step to the next event (.)" @click=${() => this.emit('fl-step', {})}>
        <svg class="ic" viewBox="0 0 16 16" aria-hidden="true">${step}</svg><span class="word">Step</span></button>
      <div class="seg" role="group" aria-label="Speed">${PACES.map((p) => html`<button aria-pressed=${v.pace === p ? 'true' : 'false'}
        aria-label="${p} times real time" title="Run at ${p} times real time" ?disabled=${v.locked} @click=${() => this.emit('fl-pace', { pace: p })}>×${p}</button>`)}</div>
      <div class="next" title=${v.next ?? ''}>${v.next === undefined ? 'No pending events' : html`Next${this.wait(v.nextAt)}: ${v.next}`}</div>
    </div>`;
  }

  /** First, so that a long name is what gets cut. */
  private wait(at: number | undefined) {
    if (at === undefined) return nothing;
    return at <= this.now ? ', now' : html` in <span class="when">${span(at - this.now)}</span>`;
  }
}

const play = svg`<path d="M5 3.2v9.6L12.5 8z" fill="currentColor"/>`;
const pause = svg`<path d="M5.5 3.5v9M10.5 3.5v9" stroke-width="2.5"/>`;
const step = svg`<path d="M5 3.5L10.5 8 5 12.5zM12.5 3.5v9"/>`;
