import { html, type TemplateResult } from 'lit';
import { size as byteSize } from '../live/units.js';
import type { ChosenView, DriveView, PoolView, ServerView } from './view.js';

/** Whether Tab stops at an item of a list; `first`: it does where nothing else had the focus. */
export type Stop = (list: string, key: string, first: boolean) => 0 | -1;

/** 24 TB, 1.5 TB, 800 GB, 512 MB. */
export function size(gb: number): string {
  return byteSize(gb * 2 ** 30);
}

export const many = (n: number, one: string, more = `${one}s`) => `${n.toLocaleString('en-US')} ${n === 1 ? one : more}`;

/** What a screen reader hears of a drive, and what stands below the picture once it is chosen. */
export function driveWords(name: string, server: string, d: DriveView, chosen: ChosenView | undefined): string {
  const parts = [`${name} in ${server}`, `${d.kind} ${size(d.size)}`, d.state.word];
  if (d.cache) parts.push('cache drive');
  else parts.push(`${size(d.used)} used`);
  if (chosen && d.mine) parts.push(`${size(d.mine)} of ${chosen.name}${d.letters ? `, with ${[...d.letters].join(' and ')}` : ''}`);
  if (d.stale) parts.push(`${size(d.stale)} stale`);
  if (d.coming) parts.push(`${size(d.coming)} being copied here`);
  if (d.shared) parts.push(`${many(d.shared, 'extent')} shared with the selected drive`);
  parts.push(d.state.cut ? 'lost' : `slot ${d.slot}`); // the visible label, for voice control
  return parts.join(', ');
}

export function serverNote(server: ServerView): { text: string; short: boolean } {
  const drives = Object.values(server.drives);
  const there = drives.filter((d) => !away(d)).length;
  return { text: there === drives.length ? many(there, 'drive') : `${there} of ${many(drives.length, 'drive')}`, short: there < drives.length };
}

/** Whether the pool does not reach it. */
export const away = (d: DriveView) => d.state.mark === 'down' || d.state.mark === 'off' || d.state.mark === 'paused';

export const votesText = ({ votes: v }: PoolView) => `${v.held} of ${v.total} votes${v.needed ? `, ${v.needed} required` : ''}`;

/** The most that may fail now; where nobody may say so yet, the votes. */
export function prospect(v: PoolView): string {
  const borne = v.outlook.filter((o) => o.mark === 'done').at(-1);
  return borne ? `Can tolerate the loss of ${borne.what.toLowerCase()}` : v.outlook.length ? 'Cannot tolerate another failure' : votesText(v);
}

/** A name that may lose its middle, never its end: ACCOUNT…-HV01 and ACCOUNT…-HV02 are two. */
export const named = (name: string): TemplateResult => {
  const tail = name.length > 12 ? name.slice(-5) : '';
  return html`<span class="long"><span style=${tail ? 'min-width:3ch' : ''}>${name.slice(0, name.length - tail.length)}</span><span>${tail}</span></span>`;
};
