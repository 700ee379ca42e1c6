import { html, nothing, type TemplateResult } from 'lit';
import { colourOf, shape } from '../glyphs/glyphs.js';
import { inOrder } from '../live/merge-patch.js';
import { away, driveWords, named, serverNote, type Stop } from './words.js';
import type { DriveView, PoolView, ServerView } from './view.js';

const HIGH = 108; // pixels of the largest drive
const DENSE = 10; // more drives a server than these are drawn without letters
const [LEAST, GAP] = [150, 8];

/** Servers × drives: all drives in one scale, and in each what it holds. */
export function drives(v: PoolView, width: number, selected: string | undefined, stop: Stop): TemplateResult {
  const servers = inOrder(v.servers);
  const all = servers.flatMap(([, s]) => Object.values(s.drives));
  const largest = Math.max(1, ...all.map((d) => d.size));
  const most = Math.max(1, ...servers.map(([, s]) => Object.keys(s.drives).length));
  const dense = most > DENSE;
  return html`<div class="servers ${dense ? 'dense' : ''}" role="grid" aria-label="Drives of ${v.name} by server" style="--columns:${columns(servers.length, width, most * (dense ? 6 : 17) + 20)}">
    ${servers.map(([name, s], row) => html`<div class="server ${s.state.cut ? 'lost' : ''}" role="row">
      ${head(name, s, selected, stop)}
      <div class="rack" role="presentation">${inOrder(s.drives).map(([id, d], i) => {
        const key = `drive:${id}`;
        return html`<div class="drive ${kind(d)}" role="gridcell" data-list="drives" data-key=${key} tabindex=${stop('drives', key, row === 0 && i === 0)}
            aria-selected=${selected === key} aria-label=${driveWords(id, name, d, v.chosen)} title=${driveWords(id, name, d, v.chosen)}>
          ${column(d, largest, dense)}<span class="slot">${d.state.cut ? 'lost' : d.slot}</span></div>`;
      })}</div></div>`)}</div>`;
}

/** As many beside each other as have room, and as many in each row. */
function columns(servers: number, width: number, each: number): number {
  const fit = Math.max(1, Math.floor((width + GAP) / (Math.max(LEAST, each) + GAP)));
  return Math.ceil(servers / Math.ceil(servers / fit));
}

function head(name: string, s: ServerView, selected: string | undefined, stop: Stop): TemplateResult {
  const note = serverNote(s);
  const key = `host:${name}`;
  return html`<div class="name ${selected === key ? 'sel' : ''}" role="rowheader" data-list="drives" data-key=${key} tabindex=${stop('drives', key, false)} aria-label="${name}, ${s.state.mark === 'up' ? `${note.text}, ${s.state.word}` : `${s.state.word}, ${note.text}`}" title="${name}, ${s.state.word}"><svg viewBox="0 0 12 12" aria-hidden="true" style="color:${colourOf(s.state.mark)}">${shape(s.state.mark)}</svg>
    <b>${named(name)}</b><span class="note ${note.short ? 'short' : ''}">${s.state.mark === 'up' ? note.text : s.state.word}</span></div>`;
}

const kind = (d: DriveView) =>
  [d.cache ? 'cache' : '', d.state.cut ? 'cut' : away(d) ? 'away' : d.state.mark === 'up' ? '' : 'odd', d.shared ? 'shared' : ''].join(' ');

function column(d: DriveView, largest: number, dense: boolean): TemplateResult {
  const high = (d.size / largest) * (dense ? HIGH / 2 : HIGH);
  const part = (gb: number | undefined) => ((gb ?? 0) / d.size) * 100;
  const letters = (text: string | undefined, gb: number | undefined) =>
    text && !dense ? html`<b class=${((gb ?? 0) / d.size) * high < 18 ? 'above' : ''} data-symbol=${text}></b>` : nothing;
  const mine = d.mine ?? 0;
  return html`<div class="body" style="height:${d.cache ? Math.max(high, 30) : high}px">
    ${d.state.cut ? html`<i class="half"></i><i class="half right"></i><i class="fault"></i>` : nothing}
    ${d.cache ? html`<em data-symbol="cache"></em>` : html`
      ${d.planned ? html`<i class="planned" style="height:${part(d.planned)}%"></i>` : nothing}
      ${d.coming ? html`<i class="coming" style="height:${part(d.coming)}%">${letters(d.arriving, d.coming)}</i>` : nothing}
      ${mine ? html`<i class="mine" style="height:${part(mine)}%">${d.stale ? html`<i class="stale" style="height:${(d.stale / mine) * 100}%"></i>` : nothing}${letters(d.letters, mine)}</i>` : nothing}
      ${d.used > mine ? html`<i class="other" style="height:${part(d.used - mine)}%"></i>` : nothing}`}
  </div>`;
}
