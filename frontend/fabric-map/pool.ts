import { nothing, svg } from 'lit';
import { colourOf, glyphAt } from '../glyphs/glyphs.js';
import { condensed, firstThatFits, fit, type Place, paint, sans, textWidth } from './draw.js';
import type { Brush } from './host.js';
import type { HostBox, Layout } from './layout.js';
import type { HostDrivesView, MapView, StateView } from './view.js';
import type { VolumeBox } from './volume-layout.js';

/** The height of a volume below the hosts of its pool. */
export const POOL_ROW = 42;

const PAD = 12;
const GAP = 3;
const MIN_SLOT = 14;
const LINE = 19;
const BAR = 9;
const MARGIN = 7;

type Slot = HostDrivesView['slots'][number] & Place;

function grid(count: number, hostWidth: number) {
  const rows = Math.ceil(count / Math.floor((hostWidth - 2 * PAD + GAP) / (MIN_SLOT + GAP)));
  return { rows, columns: Math.ceil(count / rows), h: rows > 1 ? 16 : 24 };
}

/** Without slots, the summary takes their place. */
function slotsHeight({ slots, data }: HostDrivesView, hostWidth: number): number {
  const { rows, h } = grid(slots.length, hostWidth);
  return slots.length ? rows * (h + GAP) : data ? LINE : 0;
}

/** Returns the height that the drives take at the bottom of their host. */
export const drivesHeight = (drives: HostDrivesView | undefined, hostWidth: number): number =>
  drives ? 7 + slotsHeight(drives, hostWidth) + LINE + (drives.data ? BAR : 0) + 3 : 0;

/** Places the drives of a host. */
export function slotsOf(view: MapView, box: HostBox): Slot[] {
  const slots = box.drives ? (view.drives?.[box.name]?.slots ?? []) : [];
  const { columns, h } = grid(slots.length, box.w);
  const w = Math.min(64, (box.w - 2 * PAD + GAP) / columns - GAP);
  const top = box.y + box.h - box.drives + 7;
  return slots.map((slot, i) => ({
    ...slot,
    x: box.x + PAD + (i % columns) * (w + GAP),
    y: top + Math.floor(i / columns) * (h + GAP),
    w,
    h,
  }));
}

/** Puts the offline and then the degraded volumes of pools first, because the last rows may need scrolling. */
export function worstFirst<T>(view: MapView, volumes: [string, T][]): [string, T][] {
  const rank = (name: string) => ['booting', 'down'].indexOf(view.pooled?.[name]?.status.mark ?? '');
  return [...volumes].sort(([a], [b]) => rank(b) - rank(a));
}

const colorOfData = ({ mark }: StateView): string => (mark === 'up' ? 'var(--fl-motion)' : colourOf(mark));

/** Draws each pool as a band across the drives of its hosts, with its volumes below them. */
export function drawPools(b: Brush, l: Layout) {
  const pools = new Set(Object.values(b.view.drives ?? {}).flatMap(({ pool }) => (pool ? [pool] : [])));
  return svg`${[...pools].map((pool) => drawBand(b, l, pool))}${l.hosts.map((box) => drawDrives(b, box))}`;
}

function drawBand(b: Brush, l: Layout, pool: string) {
  const hosts = l.hosts.filter((box) => b.view.drives?.[box.name]?.pool === pool);
  const volumes = l.plates.filter((plate) => b.view.pooled?.[plate.name]?.pool === pool);
  const spansHosts = hosts.every((box) => box.drives && box.line === l.lines - 1);
  const covered: Place[] = [
    ...(spansHosts ? hosts.map((box) => ({ ...box, y: box.y + box.h - box.drives, h: box.drives })) : []),
    ...volumes,
  ];
  if (!covered.length) return nothing;
  const x = Math.min(...covered.map((place) => place.x)) - MARGIN;
  const y = Math.min(...covered.map((place) => place.y));
  const right = Math.max(...covered.map((place) => place.x + place.w)) + MARGIN;
  const bottom = Math.max(...covered.map((place) => place.y + place.h)) + (volumes.length ? 2 : 28);
  return svg`<rect class="pool" x=${x} y=${y} width=${right - x} height=${bottom - y} rx="6"/>
    ${volumes.length ? nothing : svg`<text class="c" x=${x + MARGIN + 4} y=${bottom - 9}>${fit(`Storage pool ${pool}, without volumes`, right - x - 22, sans(13))}</text>`}`;
}

function drawDrives(b: Brush, box: HostBox) {
  const drives = b.view.drives?.[box.name];
  if (!drives || !box.drives) return nothing;
  const [x, room] = [box.x + PAD, box.w - 2 * PAD];
  const top = box.y + box.h - box.drives + 7;
  const baseline = top + slotsHeight(drives, box.w) + 13;
  const { data } = drives;
  const summary = firstThatFits([drives.summary, drives.summary.split(', ')[0] ?? ''], room);
  return svg`${slotsOf(b.view, box).map((slot) => drawSlot(b, slot))}
    ${data && drives.slots.length ? nothing : svg`<text class="cd" x=${x} y=${data ? top + 13 : baseline}>${summary}</text>`}
    ${data ? drawData(data, drives.complete, x, baseline, room) : nothing}`;
}

function drawData(data: StateView, complete: number, x: number, baseline: number, room: number) {
  const color = colorOfData(data);
  const text = firstThatFits([data.word, data.word.split(': ').at(-1) ?? ''], room, condensed(13, 600));
  return svg`<text class="cd" x=${x} y=${baseline} style="font-weight:600;fill:${color}">${text}</text>
    <rect x=${x} y=${baseline + 6} width=${room} height="5" rx="2.5" fill="var(--fl-line)"/>
    <rect x=${x} y=${baseline + 6} width=${room * complete} height="5" rx="2.5" fill=${color}/>`;
}

function drawSlot(b: Brush, { name, state, used, x, y, w, h }: Slot) {
  const healthy = state.mark === 'up';
  const { fill, stroke } = paint(state.mark);
  const size = Math.min(12, w - 3, h - 4);
  return svg`<rect class="chip" x=${x} y=${y} width=${w} height=${h} rx="3"
      style=${healthy ? 'stroke:var(--fl-line-strong)' : `fill:${fill};stroke:${stroke}`}/>
    ${healthy && used ? svg`<rect x=${x + 3} y=${y + 3} width=${w - 6} height=${h - 6} rx="2" fill="var(--fl-motion-fill)" opacity=".6"/>` : nothing}
    ${healthy && !used ? svg`<path class="wire" d="M${x + 4} ${y + h - 5}h${w - 8}"/>` : nothing}
    ${healthy ? nothing : glyphAt(state.mark === 'off' ? 'down' : state.mark, x + (w - size) / 2, y + (h - size) / 2, size)}
    ${b.selected === `drive:${name}` ? svg`<rect class="chosen" x=${x} y=${y} width=${w} height=${h} rx="3"/>` : nothing}`;
}

/** The width that the menu button takes at the end of a volume's second line. */
const MENU_ROOM = 34;

/** Draws a volume of a pool: what it is and holds on the left, and how safe it is on the right. */
export function drawPoolVolume(b: Brush, { name, x, y, w, h }: VolumeBox) {
  const [volume, pooled] = [b.view.volumes[name], b.view.pooled?.[name]];
  if (!volume || !pooled) return nothing;
  const { status, resiliency } = pooled;
  const title = fit(name, w / 3, sans(15, 600));
  const after = textWidth(title, sans(15, 600)) + 14;
  const state = firstThatFits([status.word, status.word.replace('Online, with ', '')], w - after - 8, sans(13, 600));
  const risk = pooled.tolerance ?? '';
  const tolerance = firstThatFits([risk, risk.replace('Goes offline', 'Offline').replace(' (no quorum)', '')], w - 8 - MENU_ROOM, sans(13));
  const vms = volume.disks.map((disk) => `${b.view.vms[disk.vm]?.title ?? disk.vm}${disk.copied === undefined ? '' : ' (being copied)'}`);
  const fitting = (texts: string[], room: number) => texts.find((text) => textWidth(text, sans(13)) <= room);
  const kind = fitting([`${resiliency}, ${volume.usedText}`, resiliency], w - after - textWidth(state, sans(13, 600)) - 20);
  const holds = vms.length ? [`Holds ${vms.join(', ')}`, `Holds ${vms.length} VMs`] : ['Holds no VM'];
  return svg`${b.selected === `volume:${name}` ? svg`<rect class="chosen" x=${x} y=${y} width=${w} height=${h} rx="4"/>` : nothing}
    <text x=${x + 4} y=${y + 17} style="font-size:15px;font-weight:600">${title}</text>
    <text class="c" x=${x + after} y=${y + 17}>${kind}</text>
    <text class="e" x=${x + w - 4} y=${y + 17} style="font-weight:600;fill:${colourOf(status.mark)}">${state}</text>
    <text class="c" x=${x + 4} y=${y + 34}>${fitting(holds, w - textWidth(tolerance, sans(13)) - 20 - MENU_ROOM)}</text>
    <text class="c e" x=${x + w - 4 - MENU_ROOM} y=${y + 34}>${tolerance}</text>`;
}
