import { nothing, svg, type SVGTemplateResult } from 'lit';
import { glyphAt } from '../glyphs/glyphs.js';
import { condensed, fit, paint, type Place } from './draw.js';
import type { Brush } from './host.js';
import { seen, type VolumeView } from './view.js';

/** Draws one of many volumes: its name, how full it is, and a glyph unless it is online and reached directly. */
export function drawVolumeTile(b: Brush, name: string, volume: VolumeView, { x, y, w, h }: Place): SVGTemplateResult {
  const state = seen(volume, b.by).mark;
  const mark = state === 'up' && Object.values(volume.paths).includes('redirected') ? 'isolated' : state;
  const { fill, stroke, dash } = paint(mark);
  const indent = mark === 'up' ? 7 : 21;
  const used = Math.min(1, volume.disks.reduce((sum, disk) => sum + disk.size, 0) / Math.max(1, volume.capacity));
  return svg`
    <rect class="frame" x=${x} y=${y} width=${w} height=${h} rx="4" style="fill:${fill};stroke:${stroke};stroke-dasharray:${dash}"/>
    ${b.selected === `volume:${name}` ? svg`<rect class="chosen" x=${x} y=${y} width=${w} height=${h} rx="4"/>` : nothing}
    ${mark === 'up' ? nothing : glyphAt(mark, x + 7, y + 6, 10)}
    <text class="cd ink" x=${x + indent} y=${y + 15}>${fit(name, w - indent - 6, condensed(13))}</text>
    <rect x=${x + 7} y=${y + h - 8} width=${w - 14} height="3" fill="var(--fl-track)"/>
    <rect x=${x + 7} y=${y + h - 8} width=${(w - 14) * used} height="3" fill="var(--fl-ink-3)"/>`;
}
