import { nothing, svg } from 'lit';
import { colourOf, glyphAt } from '../glyphs/glyphs.js';
import { firstThatFits, fit, sans } from './draw.js';
import type { Brush } from './host.js';
import type { HostBox, Layout } from './layout.js';
import type { ReplicaArrowView } from './view.js';

/** The height of an arrow with its labels: between two groups of hosts, or below the whole drawing. */
export const ARROW_HEIGHT = 84;
export const LANE_HEIGHT = 58;

const HEAD = 12;
const MIN_LENGTH = 160;

/** Draws an arrow from each primary side to its replica side. */
export function drawReplicaArrows(b: Brush, l: Layout) {
  const drawn: number[] = [];
  return Object.entries(b.view.replicas ?? {}).map(([sides, arrow], i) => {
    const [from, to] = [arrow.from, arrow.to].map((name) => l.hosts.find((box) => box.name === name));
    if (!from || !to) return nothing;
    if (l.lanesTop !== undefined) return drawLane(sides, arrow, from, to, l, l.lanesTop + i * LANE_HEIGHT);
    const [start, end] = gapBetween(from, to, l);
    const above = drawn.filter((x) => x === Math.min(start, end)).length;
    drawn.push(Math.min(start, end));
    return drawBetween(arrow, start, end, Math.max(from.y, to.y) + 30 + above * ARROW_HEIGHT);
  });
}

/** Returns the edges of the widest gap between the hosts from one to the other, in that direction. */
function gapBetween(from: HostBox, to: HostBox, l: Layout): [number, number] {
  const [low, high] = [Math.min(from.x, to.x), Math.max(from.x, to.x)];
  const row = l.hosts.filter((box) => box.x >= low && box.x <= high).sort((one, other) => one.x - other.x);
  const gaps = row.slice(1).map((box, i): [number, number] => [(row[i]?.x ?? 0) + box.w, box.x]);
  const [left, right] = gaps.reduce((widest, gap) => (gap[1] - gap[0] > widest[1] - widest[0] ? gap : widest));
  return from.x < to.x ? [left, right] : [right, left];
}

function drawBetween(arrow: ReplicaArrowView, start: number, end: number, y: number) {
  const [middle, room] = [(start + end) / 2, Math.abs(end - start) - 28];
  const { vms, health, details } = arrow;
  const title = firstThatFits([`${vms}: ${health.word}`, health.word], room, sans(14, 600));
  return svg`${drawLine(arrow, start, end, y)}
    <text class="mid" x=${middle} y=${y - 14} style="font-size:14px;font-weight:600;fill:${colourOf(health.mark)}">${title}</text>
    ${details.map((text, i) => svg`<text class="mid" x=${middle} y=${y + 26 + i * 17}>${firstThatFits([text, text.split(': ').at(-1) ?? ''], room, sans(13))}</text>`)}`;
}

function drawLane(sides: string, arrow: ReplicaArrowView, from: HostBox, to: HostBox, l: Layout, y: number) {
  const [start, end] = [from.x + from.w / 2, to.x + to.w / 2];
  const underHosts = l.lines === 1 && Math.abs(end - start) >= MIN_LENGTH;
  const { vms, health, details } = arrow;
  const room = l.right - l.left;
  return svg`<text x=${l.left} y=${y + 14} style="font-weight:600;fill:${colourOf(health.mark)}">${fit(`Replica, ${sides}, ${vms}: ${health.word}`, room, sans(13, 600))}</text>
    <text x=${l.left} y=${y + 31}>${fit(details.join('. '), room, sans(13))}</text>
    ${underHosts ? drawLine(arrow, start, end, y + 45) : drawLine(arrow, l.left, l.left + MIN_LENGTH, y + 45)}`;
}

function drawLine({ health }: ReplicaArrowView, start: number, end: number, y: number) {
  const back = end - Math.sign(end - start) * HEAD;
  const middle = (start + end) / 2;
  return svg`<g style="color:${colourOf(health.mark)}">
    <path class="arrow ${health.cut ? 'broken' : ''}" d="M${start} ${y}H${back}"/>
    <path d="M${end} ${y}L${back} ${y - 7}v14z" fill="currentColor"/>
    ${health.cut ? svg`<circle cx=${middle} cy=${y} r="10" fill="var(--fl-down-tint)" stroke="var(--fl-down)"/>${glyphAt('down', middle - 5, y - 5, 10)}` : nothing}</g>`;
}
