import { html, nothing } from 'lit';
import { customElement, property, state } from 'lit/decorators.js';
import { RunningClock, dayLabel, span, timeOfDay } from '../live/clock.js';
import { LiveElement } from '../live/live-element.js';
import { sheet } from './time-controls.sheet';
import type { TimeView } from './view.js';

const PACES = [1, 10, 60];

/** The simulated clock, with Pause and its speed. While something is pending, it offers to skip the wait. */
@customElement('time-controls')
export class TimeControls extends LiveElement<TimeView> {
  static styles = sheet;

  /** Whether Step and Speed are in the page's menu instead. */
  @property({ type: Boolean }) compact = false;
  /** Whether the page has its own Skip wait button. */
  @property({ type: Boolean }) noSkip = false;

  @state() private now = 0;
  private readonly clock = new RunningClock(this, (now) => (this.now = now), 200);

  protected show(next: TimeView, follows: boolean): void {
    super.show(next, follows);
    this.clock.hear(next.clock);
    this.now = next.clock.at;
  }

  render() {
    const v = this.view;
    if (!v) return nothing;
    const day = dayLabel(this.now, v.clock.origin);
    return html`<div class="bar">
      <div class="next" title=${v.next ?? ''}>${v.next === undefined ? nothing : html`Next${this.wait(v.nextAt)}: ${v.next}`}</div>
      ${v.locked || this.noSkip || v.nextAt === undefined ? nothing : html`
        <button class="skip" title="Advance the clock to the end of the wait" @click=${() => this.advance('fl-skip')}>Skip wait</button>
        ${v.playing || this.compact ? nothing : html`<button aria-label="Step to the next event" title="Step to the next event (.)" @click=${() => this.advance('fl-step')}>Step</button>`}`}
      <span class="state ${v.playing ? 'sr' : ''}" title=${v.note}>${v.note}</span>
      ${v.locked ? nothing : html`
        <button class="play" title="${v.playing ? 'Pause' : 'Play'} (Space)" @click=${() => this.emit('fl-play', { playing: !v.playing })}>${v.playing ? 'Pause' : 'Play'}</button>
        ${this.compact && v.pace === 1 ? nothing : html`<select aria-label="Clock speed" @change=${(event: Event) => this.emit('fl-pace', { pace: Number((event.target as HTMLSelectElement).value) })}>
          ${PACES.map((pace) => html`<option value=${pace} .selected=${v.pace === pace}>Speed ×${pace}</option>`)}
        </select>`}`}
      ${day ? html`<b class="day">${day}</b>` : nothing}
      <time>${timeOfDay(this.now, v.clock.origin)}</time>
    </div>`;
  }

  private advance(event: string): void {
    this.advancing = this.matches(':focus-within');
    this.emit(event, {});
  }

  /** Whether the focus is on a button that disappears when the wait ends. */
  private advancing = false;

  protected updated(): void {
    if (this.advancing && this.view?.nextAt === undefined) {
      this.advancing = false;
      if (document.activeElement === document.body) this.renderRoot.querySelector<HTMLElement>('.play')?.focus();
    }
  }

  /** First, so that a long name is what gets cut. */
  private wait(at: number | undefined) {
    if (at === undefined) return nothing;
    return at <= this.now ? ', now' : html` in <span class="when">${span(at - this.now)}</span>`;
  }
}
