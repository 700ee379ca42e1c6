import { LitElement, html, nothing, svg, type PropertyValues } from 'lit';
import { customElement, property, query, state } from 'lit/decorators.js';
import type { CommandLine } from '../command-line/command-line.js';
import { sheet } from './bench-dock.sheet';
import { copy } from './copy.js';
import { FRESH, keep, recall, type Face, type Kept, type Pane } from './kept.js';
import { WayBack } from './way-back.js';

const HEAD = 46; // with the grip's line
const LEAST = HEAD + 128;
/** The range of the automatic height. It depends only on the window, so that output never moves the clock or the map. */
const [AUTO_LEAST, AUTO_MOST] = [HEAD + 180, HEAD + 340];
/** What the map keeps: when somebody sets the height, and when the dock takes room by itself, so that all hosts stay in sight. */
const MAP = 300;
const HOSTS = 450;

const FACES: Array<[Face, string]> = [['time', 'Timeline'], ['both', 'Both'], ['console', 'Console']];
const PANES: Array<[Pane, string]> = [['text', 'Text'], ['map', 'Map'], ['inspector', 'Inspector'], ['console', 'Console'], ['time', 'Timeline']];

/** The lower part of the bench: the clock, and below it the timeline, the console or both. */
@customElement('bench-dock')
export class BenchDock extends LitElement {
  static styles = sheet;

  /** Reflected for the page's grid: the dock has all of the height. */
  @property({ type: Boolean, reflect: true }) whole = false;
  /** Reflected for the page's grid: the only pane that a phone shows; nothing on a larger screen. */
  @property({ reflect: true }) pane: Pane | undefined;

  @state() private kept: Kept = recall();
  /** Whether the timeline has something to show. Until then, the console has its space. */
  @state() private eventful = false;
  /** Whether the user is working in the console with the pointer, so that its text must not move. */
  private pointing = false;
  @state() private room = 600;
  @state() private unread = 0;
  @state() private told = '';
  @query('.body') private body!: HTMLElement;
  private opened = false;
  /** The console was closed again after it had opened by itself: then a count tells of output. */
  private firm = false;
  private readonly way = new WayBack(this);
  private readonly phone = matchMedia('(max-width: 700px), (max-height: 440px)');
  private readonly watch = new ResizeObserver(([entry]) => (this.room = entry!.contentRect.height));

  connectedCallback(): void {
    super.connectedCallback();
    this.watch.observe(this.parentElement!);
    this.way.listen(true);
    this.addEventListener('fl-eventful', this.revealTimeline);
    this.revealTimeline();
    this.phone.addEventListener('change', this.fit);
    this.fit();
  }

  disconnectedCallback(): void {
    super.disconnectedCallback();
    this.watch.disconnect();
    this.way.listen(false);
    this.phone.removeEventListener('change', this.fit);
  }

  private fit = (): void => {
    this.pane = this.phone.matches ? (this.pane ?? 'text') : undefined;
  };

  /** Shows a pane and gives it the focus; `dock` is the choice of what is shown here. */
  go(to: Pane | 'dock'): void {
    if (to !== 'dock') {
      if (this.pane) this.turn(to);
      else if (to === 'time' && this.face === 'console') this.show('both');
      if (to !== 'time' && to !== 'console') this.whole = false;
    }
    void this.updateComplete.then(() => {
      if (to === 'dock') this.renderRoot.querySelector<HTMLElement>('[aria-pressed="true"]')?.focus();
      else this.way.to(to);
    });
  }

  private get face(): Face {
    return this.kept.face ?? (this.eventful ? 'both' : 'console');
  }

  private revealTimeline = (): void => {
    if (!this.pointing && this.querySelector('fault-lanes[eventful]')) this.eventful = true;
  };

  private point(pointing: boolean): void {
    this.pointing = pointing;
    this.revealTimeline();
  }

  private get most(): number {
    return Math.max(LEAST, this.room - MAP);
  }

  private get height(): number {
    const { height } = this.kept;
    if (height) return Math.min(this.most, Math.max(LEAST, height));
    return Math.round(Math.max(LEAST, Math.min(AUTO_MOST, this.room * 0.4, Math.max(AUTO_LEAST, this.room - HOSTS))));
  }

  /** The console says how high its latest output is; `fresh` counts lines that have just been answered. */
  private onRoom = (event: CustomEvent<{ height: number; fresh?: number }>): void => {
    const { height, fresh } = event.detail;
    if (!fresh) return;
    if (this.pane) {
      if (this.pane !== 'console') this.unread += fresh;
      return;
    }
    if (this.kept.face === 'time' && !this.firm) {
      this.kept = { ...this.kept, face: 'both' };
      this.opened = true;
      this.told = 'New output';
    }
    const cut = this.kept.face === 'time' || (this.kept.height !== undefined && HEAD + height > this.height);
    if (cut && !this.querySelector('command-line')?.matches(':focus-within')) this.unread += fresh;
  };

  private show(face: Face): void {
    this.firm = face === 'time' && this.opened;
    this.told = '';
    if (face !== 'time') this.unread = 0;
    this.set({ face });
  }

  private turn(pane: Pane): void {
    this.pane = pane;
    if (pane === 'console') this.unread = 0;
  }

  private set(change: Partial<Kept>): void {
    this.kept = { ...this.kept, ...change };
    keep(this.kept);
  }

  private onKey = (event: KeyboardEvent): void => {
    if (event.key !== 'Escape' || event.defaultPrevented) return;
    event.preventDefault();
    if (this.whole) this.whole = false;
    else this.way.back();
  };

  private onCopy = async (): Promise<void> => {
    const text = this.querySelector<CommandLine>('command-line')?.transcript() ?? '';
    this.told = (await copy(text)) ? 'Console output copied' : 'Blocked. Copy the text manually.';
  };

  render() {
    const { face } = this;
    const { share } = this.kept;
    const shown = this.pane ?? face;
    return html`
      ${this.pane || this.whole ? nothing : this.grip('Height of the bottom panel', 'horizontal', LEAST, this.most, this.height)}
      <div class="head" @keydown=${this.onKey}>
        <slot name="clock"></slot>
        <div class="seg" role="group" aria-label="Bottom panel content">${FACES.map(([name, word]) => html`<button aria-pressed=${face === name ? 'true' : 'false'}
          @click=${() => this.show(name)}>${word}${name === 'console' ? this.count() : nothing}</button>`)}</div>
        <div class="does"><span class="told" role="status">${this.told}</span>
          <button class="btn" @click=${this.onCopy} title="Copy the console output">${icon(copies)}Copy</button>
          <button class="btn" aria-pressed=${this.whole ? 'true' : 'false'} title="Maximize the bottom panel" @click=${() => (this.whole = !this.whole)}>${icon(corners)}Maximize</button></div>
      </div>
      <div class="body ${shown}" style="--share:${(share * 100).toFixed(1)}%" @keydown=${this.onKey} @fl-room=${this.onRoom} @pointerdown=${this.read} @focusin=${this.read}
        @pointermove=${() => this.point(true)} @pointerleave=${() => this.point(false)} @keyup=${() => this.point(false)}>
        <slot name="time"></slot>
        ${shown === 'both' ? this.grip('Width of the timeline', 'vertical', 20, 80, Math.round(share * 100)) : nothing}
        <slot name="console"></slot>
      </div>
      ${this.pane ? html`<nav aria-label="Panes">${PANES.map(([name, word]) => html`<button aria-pressed=${this.pane === name ? 'true' : 'false'}
        @click=${() => this.turn(name)}><span>${word}${name === 'console' ? this.count() : nothing}</span></button>`)}</nav>` : nothing}`;
  }

  private count() {
    return this.unread ? html`<b class="count"><span class="sr">, </span>${this.unread}<span class="sr"> unread</span></b>` : nothing;
  }

  private read = (): void => {
    if (this.kept.face !== 'time' || this.pane === 'console') this.unread = 0;
  };

  /** A separator that is dragged, or moved by arrow keys; a double click gives the choice back to the dock. */
  private grip(label: string, orientation: 'horizontal' | 'vertical', least: number, most: number, now: number) {
    const level = orientation === 'horizontal';
    const put = (to: number) => {
      const value = Math.min(most, Math.max(least, to));
      this.told = '';
      this.set(level ? { height: Math.round(value) } : { share: value / 100, face: 'both' });
    };
    const drag = (down: PointerEvent) => {
      const grip = down.currentTarget as HTMLElement;
      const width = this.body.clientWidth;
      grip.setPointerCapture(down.pointerId);
      grip.onpointermove = (move) => put(level ? now + down.clientY - move.clientY : now + ((move.clientX - down.clientX) / width) * 100);
      grip.onpointerup = grip.onpointercancel = () => (grip.onpointermove = null);
    };
    const key = (event: KeyboardEvent) => {
      const step = level ? 20 : 4;
      const to = { ArrowUp: now + step, ArrowRight: now + step, ArrowDown: now - step, ArrowLeft: now - step, Home: least, End: most }[event.key];
      if (to !== undefined) {
        event.preventDefault();
        put(to);
      } else {
        this.onKey(event);
      }
    };
    return html`<div class="grip ${orientation}" role="separator" tabindex="0" aria-label=${label} aria-orientation=${orientation} title="Drag or use the arrow keys to resize"
      aria-valuemin=${least} aria-valuemax=${Math.round(most)} aria-valuenow=${Math.round(now)} aria-valuetext=${level ? `${Math.round(now)} pixels` : `${Math.round(now)} percent`}
      @pointerdown=${drag} @keydown=${key} @dblclick=${() => this.reset(level)}></div>`;
  }

  private reset(height: boolean): void {
    const { height: _, ...rest } = this.kept;
    this.kept = height ? rest : { ...FRESH, ...(this.kept.height ? { height: this.kept.height } : {}) };
    keep(this.kept);
  }

  protected updated(changed: PropertyValues): void {
    super.updated(changed);
    this.style.height = this.pane || this.whole ? '' : `${this.height}px`;
  }
}

const icon = (shape: unknown) => html`<svg viewBox="0 0 16 16" aria-hidden="true">${shape}</svg>`;
const copies = svg`<path d="M6 5.5h7v8H6zM3.5 10.5H3v-8h7V3"/>`;
const corners = svg`<path d="M2.5 6V2.5H6M10 2.5h3.5V6M13.5 10v3.5H10M6 13.5H2.5V10"/>`;
