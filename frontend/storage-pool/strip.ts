import { html, nothing, type TemplateResult } from 'lit';
import { inOrder } from '../live/merge-patch.js';
import { many, named, size } from './words.js';
import type { PoolView } from './view.js';

/** All drives of the pool as one bar in scale: footprints, what is free, and the reserve with one brick a drive. */
export function strip(v: PoolView): TemplateResult {
  const volumes = inOrder(v.volumes);
  const planned = volumes.filter(([, s]) => s.planned).reduce((sum, [, s]) => sum + s.footprint, 0);
  const taken = volumes.reduce((sum, [, s]) => sum + s.footprint, 0) - planned;
  const out = Math.max(0, v.raw - taken - v.free); // on drives that take nothing now
  const left = v.free - planned;
  const reserve = Math.max(0, Math.min(left, v.reserve));
  const free = Math.max(0, left - reserve);
  const drives = Object.values(v.servers).flatMap((s) => Object.values(s.drives)).filter((d) => !d.cache).length;
  const brick = v.reserve / Math.max(1, v.bricks);
  const bricks = Math.ceil(reserve / Math.max(1, brick) - 0.01);
  const part = (gb: number) => `flex-grow:${Math.max(gb, 0.001 * v.raw)}`;
  const words = [...volumes.map(([name, s]) => `${name} ${size(s.footprint)}`), `free ${size(free)}`, `reserve ${size(reserve)}`, ...(out ? [`unavailable ${size(out)}`] : [])];
  return html`<div class="capacity">
    <p class="cap"><span><b>${size(v.raw)}</b> in ${many(drives, 'drive')}</span>
      <span><b>Reserve</b> ${reserve < v.reserve * 0.995 ? `${size(reserve)} left of ${size(v.reserve)}` : size(v.reserve)}</span></p>
    <div class="strip" role="img" aria-label="Capacity: ${words.join(', ')}">
      ${volumes.map(([name, s]) => html`<i class="vol ${s.planned ? 'planned' : name === v.chosen?.name ? 'mine' : ''}" style=${part(s.footprint)} title="${name}, ${size(s.footprint)}"><b>${named(name)}</b><span>${size(s.footprint)}</span></i>`)}
      ${free > 0 ? html`<i class="free" style=${part(free)} title="Free, ${size(free)}"><b>Free</b><span>${size(free)}</span></i>` : nothing}
      ${Array.from({ length: bricks }, (_, i) => html`<i class="kept" style=${part(Math.min(brick, reserve - i * brick))}></i>`)}
      ${out > v.raw * 0.001 ? html`<i class="out" style=${part(out)} title="Unavailable, ${size(out)}"></i>` : nothing}
    </div></div>`;
}
