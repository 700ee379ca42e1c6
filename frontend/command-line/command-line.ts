import { html, nothing, type PropertyValues } from 'lit';
import { customElement, property, query, state } from 'lit/decorators.js';
import { guard } from 'lit/directives/guard.js';
import { repeat } from 'lit/directives/repeat.js';
import { LiveElement, calm } from '../live/live-element.js';
import { unbroken } from '../live/unbroken.js';
import { sheet } from './command-line.sheet';
import { asText, entry, simulatorOnly } from './entry.js';
import { LineHistory } from './history.js';
import type { ConsoleView } from './view.js';

/** Characters of a line that the server takes. */
const LONGEST = 40_000;

/** The console: types and echoes by itself, and asks the server what a line means and how a word may end. */
@customElement('command-line')
export class CommandLine extends LiveElement<ConsoleView> {
  static styles = sheet;

  /** A confirmation is open: the next line, also an empty one, is its answer. */
  @property({ attribute: false }) asking = false;
  /** What the command that holds the prompt is doing. It changes every second, so it is not announced. */
  @property({ attribute: false }) progress = '';
  /** The commands that wait for the prompt, one on each line. */
  @property({ attribute: false }) queued = '';
  @state() private text = '';
  /** Echoed at once, until the server has its own record of the line. */
  @state() private waiting: string[] = [];
  @state() private choices: string[] = [];
  /** The latest completions that name a simulator-only command, in lowercase. */
  @state() private marked: string[] = [];
  @state() private chosen = -1;
  @state() private ghost = '';
  @query('textarea') private input!: HTMLTextAreaElement;
  @query('.scroll') private log!: HTMLElement;
  @query('form') private form!: HTMLElement;
  private readonly lines = new LineHistory();
  private asked = 0;
  /** The text a question was about: where the word begins, what stood before and after it. */
  private question: { id: number; text: string; caret: number; show: boolean } | undefined;
  private cleared = 0; // entries up to this number were cleared away with Ctrl+L
  private timer = 0;
  /** Lines that have come since the output was last put in its place. */
  private fresh = 0;
  private begins = false;
  /** Where the output was put, and in which room; another place in the same room is the reader's choice. */
  private put = { top: 0, room: '' };
  private elsewhere = false;
  /** The answer goes on under the edge. */
  @state() private below = false;
  private readonly room = new ResizeObserver(() => this.settle());

  connectedCallback(): void {
    super.connectedCallback();
    this.room.observe(this);
    // A larger font changes the room for the output, but not the size of the element.
    void this.updateComplete.then(() => this.isConnected && this.log && this.room.observe(this.log));
    this.addEventListener('click', this.onBackgroundClick);
  }

  disconnectedCallback(): void {
    super.disconnectedCallback();
    this.room.disconnect();
  }

  focus(): void {
    this.input?.focus();
  }

  protected show(next: ConsoleView, follows: boolean): void {
    const had = follows ? (this.view?.entries ?? {}) : {};
    const fresh = Object.entries(next.entries ?? {}).filter(([key, e]) => e.kind === 'line' && !(key in had));
    if (follows) for (const [, e] of fresh) this.waiting = without(this.waiting, e.text);
    else this.waiting = [];
    this.fresh = follows ? fresh.length : 0;
    this.begins = !follows && fresh.length > 0;
    this.lines.hear(next.history ?? []);
    super.show(next, follows);
  }

  /** The server's answer to `fl-complete`: whole texts of the line, best first, and those that are simulator-only. */
  completions(id: number, list: string[], marked: string[]): void {
    if (!this.question || id !== this.question.id || this.question.text !== this.text) return;
    this.marked = marked.map((line) => line.toLowerCase());
    if (!this.question.show) {
      const best = list[0] ?? '';
      this.ghost = this.text && best.toLowerCase().startsWith(this.text.toLowerCase()) ? best.slice(this.text.length) : '';
    } else if (list.length === 1) {
      this.take(list[0]!);
    } else if (list.length) {
      this.choices = list;
      this.choose(0);
    }
  }

  /** The server's answer to `fl-line` when a bracket, a text or a pipe is still open: the text goes on in its next line. */
  goOn(text: string): void {
    this.waiting = without(this.waiting, text);
    this.lines.drop(text);
    this.set(`${text}\n${this.text}`);
  }

  /** All that is shown, as text. */
  transcript(): string {
    return this.entries().map(([, e]) => asText(e, this.view!.prompt)).join('\n');
  }

  /** Whether the completions fit below the prompt, which a page can place directly after the output. */
  private hasRoomBelow(): boolean {
    return this.clientHeight - this.form.offsetTop - this.form.offsetHeight > 154;
  }

  private entries() {
    return Object.entries(this.view?.entries ?? {}).map(([k, e]) => [Number(k), e] as const).filter(([k]) => k > this.cleared).sort(([a], [b]) => a - b);
  }

  render() {
    const v = this.view;
    if (!v) return nothing;
    // What waits stands outside of the log: it is heard once, when its entry comes.
    return html`
      <div class="scroll" tabindex="0" role="group" aria-label="Console output" @click=${this.onScrollClick} @scroll=${this.look}>
        <div class="log" role="log" aria-label="Commands and output">${repeat(this.entries(), ([k]) => k, ([, e]) => guard([e], () => entry(e, v.prompt)))}</div>
        ${this.progress ? html`<pre class="progress">${this.progress}</pre>` : nothing}
        ${this.queued ? this.queued.split('\n').map((line) => html`<div class="queued"><pre>${unbroken(line)}</pre><span class="note">Queued</span></div>`) : nothing}
        <div aria-hidden="true" ?hidden=${this.queued !== ''}>${this.waiting.map((line) => html`<div class="line"><pre><span class="p">${v.prompt} </span>${unbroken(line)}</pre><span class="note">…</span></div>`)}</div>
      </div>
      <form @submit=${(e: Event) => e.preventDefault()}>
        ${this.choices.length ? html`<ul class="choices" ?data-below=${this.hasRoomBelow()} id="choices" role="listbox" aria-label="Completions">
          ${this.choices.map((c, i) => html`<li role="option" id="choice-${i}" aria-selected=${i === this.chosen ? 'true' : 'false'}
            @mousedown=${(e: Event) => { e.preventDefault(); this.take(c); }}>${this.tail(c)}${this.isMarked(c) ? simulatorOnly : nothing}</li>`)}</ul>` : nothing}
        <span class="p" id="place">${v.waits ? '' : v.prompt} </span>
        <div class="field">
          <div class="ghost" aria-hidden="true"><span>${this.text}</span><i>${this.ghost}</i>&#8203;</div>
          <textarea rows="1" aria-label="Command line" aria-describedby="place" aria-controls=${this.choices.length ? 'choices' : nothing}
            aria-autocomplete="both" aria-activedescendant=${this.choices.length ? `choice-${this.chosen}` : nothing}
            autocomplete="off" autocapitalize="off" spellcheck="false" enterkeyhint="send" ?disabled=${v.locked}
            .value=${this.text} @input=${this.onInput} @keydown=${this.onKey} @blur=${this.dismiss}></textarea></div>
        ${this.isTooLong()
          ? html`<span class="over" role="alert">Too long: ${this.text.trim().length.toLocaleString('en')} characters, limit ${LONGEST.toLocaleString('en')}</span>`
          : v.locked || v.waits ? html`<span class="says" role="status">${v.locked ? 'Read-only' : v.waits}</span>`
          : this.isMarked(this.text + this.ghost) ? simulatorOnly
          : this.isScript() ? html`<span class="hints last" aria-hidden="true"><kbd>Enter</kbd> runs all&ensp;<kbd>Shift Enter</kbd> new line</span>`
          : html`<span class="hints" aria-hidden="true"><kbd>Tab</kbd> completes&ensp;<kbd>Up</kbd> history</span>`}
        ${this.below ? html`<button type="button" class="below" tabindex="-1" aria-hidden="true" @click=${this.onMore}>More below</button>` : nothing}
      </form>`;
  }

  private onInput = (): void => {
    this.text = this.input.value;
    this.dismiss();
    clearTimeout(this.timer);
    if (this.text.trim().length > 2 && this.input.selectionStart === this.text.length) {
      this.timer = window.setTimeout(() => this.ask(false), 120);
    }
  };

  private onKey = (event: KeyboardEvent): void => {
    if (this.press(event)) {
      event.preventDefault();
      event.stopPropagation();
    }
  };

  /** True when the key was ours. */
  private press(event: KeyboardEvent): boolean {
    const { key } = event;
    const open = this.choices.length > 0;
    if (event.ctrlKey && !event.altKey && !event.metaKey) return this.control(key.toLowerCase());
    if (key === 'Tab') {
      if (open) this.choose((this.chosen + (event.shiftKey ? this.choices.length - 1 : 1)) % this.choices.length);
      else if (event.shiftKey || !this.text.trim()) return false; // an empty line lets Tab go on through the page
      else this.ask(true);
      return true;
    }
    if (open && (key === 'ArrowDown' || key === 'ArrowUp')) {
      this.choose((this.chosen + (key === 'ArrowDown' ? 1 : this.choices.length - 1)) % this.choices.length);
      return true;
    }
    if (key === 'Enter' && event.shiftKey) return false; // the next line of a script
    if (open && key === 'Enter') return this.take(this.choices[this.chosen] ?? this.text);
    if (key === 'Escape') {
      if (!open && !this.text) return false;
      if (open) this.dismiss();
      else this.set('');
      return true;
    }
    if (key === 'Enter') return this.send();
    if (key === 'ArrowUp') return !this.text.slice(0, this.input.selectionStart).includes('\n') && this.set(this.lines.older(this.text));
    if (key === 'ArrowDown') return !this.text.slice(this.input.selectionEnd).includes('\n') && this.set(this.lines.newer());
    if ((key === 'ArrowRight' || key === 'End') && this.ghost && this.input.selectionStart === this.text.length) {
      return this.take(this.text + this.ghost);
    }
    return false;
  }

  private control(key: string): boolean {
    if (key === 'l') {
      this.cleared = Math.max(0, ...Object.keys(this.view?.entries ?? {}).map(Number));
      this.requestUpdate();
      return true;
    }
    const marked = this.input.selectionStart !== this.input.selectionEnd || String(getSelection());
    // With a selection Ctrl+C copies, as in a terminal.
    if (key === 'c' && !marked) {
      if (this.queued) this.waiting = [];
      return this.set('');
    }
    if (key === ' ') {
      this.ask(true);
      return true;
    }
    return false;
  }

  private send(): boolean {
    const text = this.text.trim();
    if (this.isTooLong()) return true;
    if (this.asking) {
      this.emit('fl-line', { text });
      return this.set('');
    }
    if (!text) return true;
    this.lines.add(text);
    this.waiting = [...this.waiting, text];
    const last = this.text.trimStart().endsWith('\n') ? '\n' : ''; // who adds nothing to an open script wants to hear why it is open
    this.set('');
    this.emit('fl-line', { text: text + last });
    return true;
  }

  private isMarked(line: string): boolean {
    return this.marked.includes(line.toLowerCase());
  }

  private isScript(): boolean {
    return this.text.includes('\n');
  }

  private isTooLong(): boolean {
    return this.text.trim().length > LONGEST;
  }

  private ask(show: boolean): void {
    clearTimeout(this.timer); // of two questions only the last is answered
    if (this.isTooLong()) return;
    const caret = this.input.selectionStart;
    this.question = { id: ++this.asked, text: this.text, caret, show };
    this.emit('fl-complete', { text: this.text, caret, id: this.asked });
  }

  private choose(i: number): void {
    this.chosen = i;
    void this.updateComplete.then(() => this.renderRoot.querySelector('[aria-selected="true"]')?.scrollIntoView({ block: 'nearest' }));
  }

  /** Of a completed line only the word that is new. */
  private tail(line: string): string {
    const { text, caret } = this.question ?? { text: this.text, caret: this.text.length };
    return line.slice(text.slice(0, caret).search(/(?<=\)|\$\w+)\.\w*$|(?<!\S)(?!\S*(?:\)|\$\w+)\.\w*$)\S*$/), line.length - (text.length - caret)) || line;
  }

  /** A text that was completed: what stood behind the caret still does. */
  private take(text: string): boolean {
    const behind = this.question?.show ? this.question.text.length - this.question.caret : 0;
    return this.set(text, text.length - behind);
  }

  private set(text: string, caret = text.length): boolean {
    this.text = text;
    this.dismiss();
    void this.updateComplete.then(() => this.input.setSelectionRange(caret, caret));
    return true;
  }

  private dismiss = (): void => {
    this.choices = [];
    this.chosen = -1;
    this.ghost = '';
  };

  private onBackgroundClick = (event: MouseEvent): void => {
    if (event.composedPath()[0] === this) this.onScrollClick();
  };

  private onScrollClick = (): void => {
    if (!String(getSelection())) this.focus(); // a selection is there to be copied
  };

  protected updated(changed: PropertyValues): void {
    super.updated(changed);
    if (!this.log) return;
    const asks = changed.has('asking') && this.asking;
    if (asks) this.focus();
    if (this.fresh || (changed.has('view') && this.entries().length)) this.emit('fl-output', { fresh: this.fresh });
    this.settle(this.fresh > 0 || this.begins || asks || changed.has('waiting') || changed.has('queued'));
    this.fresh = 0;
    this.begins = false;
  }

  private look = (): void => {
    const { scrollHeight, scrollTop, clientHeight } = this.log;
    if (roomOf(this.log) === this.put.room) this.elsewhere = Math.abs(scrollTop - this.put.top) > 2;
    this.below = clientHeight > 60 && scrollHeight - scrollTop - clientHeight > 8;
  };

  private onMore = (): void => {
    this.log.scrollBy({ top: this.log.clientHeight - 30, behavior: calm() ? 'instant' : 'smooth' });
  };

  /** Height of the newest line with all that came of it, or of its error. */
  private newest(): number {
    const log = this.log.querySelector<HTMLElement>('[role=log]')!;
    const last = [...log.querySelectorAll<HTMLElement>('.line')].pop();
    if (!last) return 0;
    // In a low console, the error matters more than the long command above it.
    const error = [...log.querySelectorAll<HTMLElement>('.box.error')].find((box) => box.offsetTop > last.offsetTop);
    const first = error && error.offsetTop - last.offsetTop > this.log.clientHeight / 2 ? error : last;
    return log.offsetTop + log.offsetHeight - first.offsetTop;
  }

  /** Shows the end; of an answer that is longer than the pane its beginning. Who reads elsewhere stays there until there is news. */
  private settle(news = false): void {
    const s = this.log;
    if (!s || (!news && this.elsewhere)) return;
    s.scrollTop = s.scrollHeight - Math.max(s.clientHeight, this.waiting.length || this.asking || this.progress ? 0 : this.newest());
    this.put = { top: s.scrollTop, room: roomOf(s) };
    this.look();
    for (const wide of s.querySelectorAll<HTMLElement>('.wide')) {
      if (wide.scrollWidth > wide.clientWidth) wide.tabIndex = 0; // it scrolls, so the keyboard must reach it
      else wide.removeAttribute('tabindex');
    }
  }
}

const roomOf = (pane: HTMLElement) => [pane.clientWidth, pane.clientHeight, pane.scrollHeight].join();

/** The server echoes a command with U+FFFD in place of the characters that it cannot store. */
const storable = (line: string) => line.replace(/\0|\p{Surrogate}/gu, '\uFFFD');

function without(list: string[], line: string): string[] {
  const i = list.findIndex((sent) => storable(sent) === storable(line.trim()));
  return i < 0 ? list : list.filter((_, at) => at !== i);
}
