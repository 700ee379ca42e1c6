// The text editor of own labs: a native textarea over a copy of its lines, which carries the line numbers and markers.
// Tab leaves the field as usual. DraftTextEditor.java is the server's side.

const SAVE_DELAY_MS = 800;
const tab = Math.random().toString(36).slice(2);
let current;

// Unsaved text is kept per browser tab, so that one tab cannot erase another's. Storage may be full or disabled.
const backups = {
  list(lab) {
    try {
      return Object.keys(localStorage)
        .filter((key) => key.startsWith(`lab-draft|${lab}|`))
        .map((key) => ({ ...JSON.parse(localStorage.getItem(key)), key }))
        .sort((a, b) => b.at - a.at);
    } catch {
      return [];
    }
  },
  write(key, backup) {
    try {
      if (backup) localStorage.setItem(key, JSON.stringify(backup));
      else localStorage.removeItem(key);
    } catch {
      // The prompt on closing the page still protects the text.
    }
  },
};

function element(tag, className) {
  return Object.assign(document.createElement(tag), { className });
}

class Editor {
  constructor(host, lab, path, text, version) {
    Object.assign(this, { host, path, version, stored: text, sent: text, pending: 0 });
    this.key = `lab-draft|${lab}|${path}|${tab}`;
    this.lines = element('div', 'lines');
    this.lines.ariaHidden = 'true';
    this.field = element('textarea', '');
    Object.assign(this.field, { value: text, spellcheck: false, autocapitalize: 'off', ariaLabel: `Text of ${path}` });
    this.field.setSelectionRange(0, 0);
    this.status = element('p', 'save-state');
    const page = element('div', 'text-page');
    page.append(this.lines, this.field);
    this.scroller = element('div', 'text-scroller');
    this.scroller.append(page);
    host.append(this.scroller, this.status);

    this.field.addEventListener('input', () => this.changed());
    this.field.addEventListener('blur', () => this.saveIfChanged());
    this.field.addEventListener('keydown', (event) => this.pressed(event));
    this.field.addEventListener('scroll', () => this.field.scrollTo(0, 0));

    const backup = backups.list(lab).find((one) => one.path === path);
    if (backup) {
      backups.write(backup.key, null);
      if (backup.text !== text) {
        this.field.value = backup.text;
        this.version = backup.version;
        this.send(host.$server.restore(backup.text, backup.version));
      }
    }
    this.drawLines();
    this.showState();
  }

  get unsaved() {
    return !this.discarded && (this.pending > 0 || this.failed || this.field.value !== this.stored);
  }

  pressed(event) {
    if ((event.ctrlKey || event.metaKey) && event.key === 's') {
      event.preventDefault();
      this.save();
    } else if (event.key === 'Enter' && !event.isComposing) {
      const before = this.field.value.slice(0, this.field.selectionStart);
      const indent = /^ */.exec(before.slice(before.lastIndexOf('\n') + 1))[0];
      // Unlike setRangeText, execCommand keeps the undo history.
      if (indent && document.execCommand('insertText', false, `\n${indent}`)) event.preventDefault();
    }
  }

  changed() {
    this.drawLines();
    this.showState();
    clearTimeout(this.timer);
    this.timer = setTimeout(() => this.saveIfChanged(), SAVE_DELAY_MS);
  }

  saveIfChanged() {
    if (this.field.value !== this.sent) this.save();
  }

  save() {
    if (this.host.isConnected) this.send(this.host.$server.save(this.field.value));
  }

  async send(request) {
    const text = this.field.value;
    this.sent = text;
    this.pending++;
    this.showState();
    const version = await request.catch(() => '');
    this.pending--;
    this.failed = !version;
    if (version) Object.assign(this, { version, stored: text });
    this.showState();
  }

  showState() {
    const { path, version, unsaved } = this;
    backups.write(this.key, unsaved ? { path, version, text: this.field.value, at: Date.now() } : null);
    this.status.textContent = this.failed
      ? 'Not saved. Your text is kept in this browser.'
      : unsaved
        ? 'Saving…'
        : 'Saved';
    this.status.classList.toggle('down', Boolean(this.failed));
  }

  drawLines() {
    const texts = this.field.value.split('\n');
    const rows = [...this.lines.children];
    // Rows before and after the change are kept, so markers move with their lines.
    let start = 0;
    let end = 0;
    const shortest = Math.min(texts.length, rows.length);
    while (start < shortest && rows[start].textContent === texts[start]) start++;
    while (end < shortest - start && rows.at(-1 - end).textContent === texts.at(-1 - end)) end++;
    for (const row of rows.slice(start, rows.length - end)) row.remove();
    const added = document.createDocumentFragment();
    for (const text of texts.slice(start, texts.length - end)) {
      added.append(Object.assign(document.createElement('div'), { textContent: text }));
    }
    this.lines.insertBefore(added, rows[rows.length - end] ?? null);
  }

  mark(markers) {
    for (const row of this.lines.querySelectorAll('.error, .warning')) row.className = '';
    for (const { line, error } of markers) this.row(line).classList.add(error ? 'error' : 'warning');
  }

  row(line) {
    return this.lines.children[Math.min(Math.max(line, 1), this.lines.children.length) - 1];
  }

  goTo(line, value) {
    const row = this.row(line);
    let start = 0;
    for (let before = row.previousSibling; before; before = before.previousSibling) {
      start += before.textContent.length + 1;
    }
    const column = value && line > 0 ? row.textContent.indexOf(value) : -1;
    if (column < 0) this.field.setSelectionRange(start, start);
    else this.field.setSelectionRange(start + column, start + column + value.length);
    this.field.focus({ preventScroll: true });
    this.scroller.scrollTop = row.offsetTop - this.scroller.clientHeight / 3;
    this.scroller.scrollIntoView({ block: 'nearest' });
  }
}

/** Builds the editor of a file in an element. */
export function attach(host, lab, path, text, version) {
  current = new Editor(host, lab, path, text, version);
  host.editor = current;
}

/** Returns the path of a file with unsaved text, or an empty string. */
export function findUnsaved(lab) {
  return backups.list(lab)[0]?.path ?? '';
}

/** Forgets the unsaved text of the file that is open. */
export function discard(path) {
  if (current?.path === path) {
    current.discarded = true;
    current.showState();
  }
}

addEventListener('beforeunload', (event) => {
  if (current?.host.isConnected && current.unsaved) {
    current.saveIfChanged();
    event.preventDefault();
  }
});
