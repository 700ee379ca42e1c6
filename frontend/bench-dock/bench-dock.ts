import { LitElement, html, nothing, svg, type PropertyValues } from 'lit';
import { customElement, property, state } from 'lit/decorators.js';
import type { CommandLine } from '../command-line/command-line.js';
import { sheet } from './bench-dock.sheet';
import { copy } from './copy.js';
import { loadMapHeight, saveMapHeight } from './map-height.js';
import { WayBack, type Pane } from './way-back.js';

/** The smallest heights in pixels: of the map, and of the dock with its panel closed and open. */
const [MIN_MAP, MIN_CLOSED, MIN_OPEN] = [160, 170, 340];

const PANES: Array<[Pane, string]> = [['text', 'Text'], ['map', 'Map'], ['console', 'Console'], ['panels', 'Events']];

/** The lower part of the lab page: the console with the clock, and below it the row of tabs. */
@customElement('bench-dock')
export class BenchDock extends LitElement {
  static styles = sheet;

  /** Reflected for the page's grid: the dock has all of the height. */
  @property({ type: Boolean, reflect: true }) whole = false;
  /** Reflected for the page's grid: the only pane that a phone shows; nothing on a larger screen. */
  @property({ reflect: true }) pane: Pane | undefined;
  /** Set by the server while one of the tabs is open. */
  @property({ type: Boolean }) open = false;

  /** Set by the server: the console leaves more to the map, and is as low as it can be until its first output. */
  @property({ type: Boolean }) small = false;
  @state() private mapHeight = loadMapHeight();
  @state() private available = 720;
  @state() private hasOutput = false;
  /** On a phone, the commands that were answered while another pane was shown. */
  @state() private unread = 0;
  @state() private status = '';
  private readonly way = new WayBack(this);
  private readonly phone = matchMedia('(max-width: 860px), (max-height: 440px)');
  private readonly watch = new ResizeObserver(([entry]) => (this.available = entry!.contentRect.height));

  connectedCallback(): void {
    super.connectedCallback();
    this.watch.observe(this.parentElement!);
    this.way.listen(true);
    this.addEventListener('fl-output', this.onOutput as EventListener);
    this.hasOutput ||= Boolean(this.transcript());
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

  /** Shows a pane and gives it the focus; `tab` opens one of the tabs. */
  go(to: Pane, tab?: string): void {
    if (this.pane) this.turn(to, tab);
    else if (tab) this.openTab(tab);
    if (to === 'map') this.whole = false;
    void this.updateComplete.then(() => this.way.to(to, tab));
  }

  /** Gives the focus to the separator between the map and the console. */
  focusSeparator(): void {
    this.renderRoot.querySelector<HTMLElement>('.grip')?.focus();
  }

  private openTab(tab: string): void {
    this.querySelector<HTMLElement>(`[data-panel=${tab}]`)?.click();
  }

  private turn(pane: Pane, tab?: string): void {
    this.pane = pane;
    if (pane === 'console') this.unread = 0;
    if (pane === 'panels' && (tab || !this.open)) this.openTab(tab ?? 'events');
  }

  private get minHeight(): number {
    return this.open ? MIN_OPEN : MIN_CLOSED;
  }

  private get maxHeight(): number {
    return Math.max(this.minHeight, this.available - MIN_MAP);
  }

  /** Depends only on the window, the tabs and the user's choice, so that only the first output of a small console moves the map. */
  private get height(): number {
    const automatic = this.automaticMapHeight;
    return Math.round(Math.min(this.maxHeight, Math.max(this.minHeight, this.available - (this.mapHeight ?? automatic))));
  }

  private get automaticMapHeight(): number {
    const { available } = this;
    if (this.open) return Math.max(available * 0.46, Math.min(540, available - 400));
    if (this.small && !this.hasOutput) return available - MIN_CLOSED;
    return Math.max(available * 0.6, Math.min(this.small ? 500 : 440, available - 220));
  }

  private onOutput = (event: CustomEvent<{ fresh: number }>): void => {
    this.hasOutput = true;
    this.status = '';
    if (this.pane && this.pane !== 'console') this.unread += event.detail.fresh;
  };

  private onKey = (event: KeyboardEvent): void => {
    if (event.key !== 'Escape' || event.defaultPrevented) return;
    event.preventDefault();
    if (this.whole) this.whole = false;
    else this.way.back();
  };

  private transcript(): string {
    return this.querySelector<CommandLine>('command-line')?.transcript?.() ?? '';
  }

  private onCopy = async (): Promise<void> => {
    this.status = (await copy(this.transcript())) ? 'Copied' : 'Blocked. Copy the text manually.';
  };

  render() {
    return html`
      ${this.pane || this.whole ? nothing : this.grip()}
      <div class="head" @keydown=${this.onKey}>
        <span class="title">PowerShell</span>
        ${this.hasOutput && !this.pane ? html`
          <button class="icon" aria-label="Copy the console output" title="Copy the console output" @click=${this.onCopy}>${icon(copies)}</button>
          <button class="icon" aria-label="Maximize the console" title="Maximize the console" aria-pressed=${this.whole ? 'true' : 'false'}
            @click=${() => (this.whole = !this.whole)}>${icon(corners)}</button>` : nothing}
        <span class="status" role="status">${this.status}</span>
        <slot name="clock"></slot>
      </div>
      <slot name="console" @keydown=${this.onKey}></slot>
      <slot name="panels" @keydown=${this.onKey}></slot>
      ${this.pane ? html`<nav aria-label="Panes">${PANES.map(([name, word]) => html`<button aria-pressed=${this.pane === name ? 'true' : 'false'}
        @click=${() => this.turn(name)}>${word}${name === 'console' ? this.count() : nothing}</button>`)}</nav>` : nothing}`;
  }

  private count() {
    return this.unread ? html`<b class="count"><span class="sr">, </span>${this.unread}<span class="sr"> unread</span></b>` : nothing;
  }

  /** A separator that is dragged or moved by arrow keys; a double click restores the automatic height. */
  private grip() {
    const { height, minHeight, maxHeight } = this;
    const resize = (to: number) => this.setMapHeight(Math.round(this.available - Math.min(maxHeight, Math.max(minHeight, to))));
    const drag = (down: PointerEvent) => {
      const grip = down.currentTarget as HTMLElement;
      grip.setPointerCapture(down.pointerId);
      grip.onpointermove = (move) => resize(height + down.clientY - move.clientY);
      grip.onpointerup = grip.onpointercancel = () => (grip.onpointermove = null);
    };
    const key = (event: KeyboardEvent) => {
      const to = { ArrowUp: height + 20, ArrowDown: height - 20, Home: minHeight, End: maxHeight }[event.key];
      if (to !== undefined) {
        event.preventDefault();
        resize(to);
      } else {
        this.onKey(event);
      }
    };
    return html`<div class="grip" role="separator" tabindex="0" aria-label="Height of the console" aria-orientation="horizontal" title="Drag or use the arrow keys to resize"
      aria-valuemin=${minHeight} aria-valuemax=${Math.round(maxHeight)} aria-valuenow=${height} aria-valuetext="${height} pixels"
      @pointerdown=${drag} @keydown=${key} @dblclick=${() => this.setMapHeight(undefined)}></div>`;
  }

  private setMapHeight(height: number | undefined): void {
    this.mapHeight = height;
    saveMapHeight(height);
  }

  protected updated(changed: PropertyValues): void {
    super.updated(changed);
    this.style.height = this.pane || this.whole ? '' : `${this.height}px`;
  }
}

const icon = (shape: unknown) => html`<svg viewBox="0 0 16 16" aria-hidden="true">${shape}</svg>`;
const copies = svg`<path d="M6 5.5h7v8H6zM3.5 10.5H3v-8h7V3"/>`;
const corners = svg`<path d="M2.5 6V2.5H6M10 2.5h3.5V6M13.5 10v3.5H10M6 13.5H2.5V10"/>`;
