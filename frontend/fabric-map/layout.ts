import { inOrder } from '../live/merge-patch.js';
import { ARROW_HEIGHT, LANE_HEIGHT } from './replica-arrows.js';
import { POOL_ROW, drivesHeight, worstFirst } from './pool.js';
import type { HostView, MapView, VmView } from './view.js';
import { TILE_HEIGHT, isCrowded, placeVolumes, volumeAreas, type VolumeBox } from './volume-layout.js';

/** 3: everything. 2: VMs as named bricks. 1: VMs as thin bricks and a count. 0: a bar. By width of a host. */
/** 0.5: a tile, when there are so many hosts that each has only room for what is most needed. */
export type Level = 0 | 0.5 | 1 | 2 | 3;

export interface Row {
  name: string;
  vm: VmView;
  /** Memory held on the destination of a migration. */
  held: boolean;
  x: number;
  y: number;
  w: number;
  h: number;
}

export interface HostBox {
  name: string;
  host: HostView;
  level: Level;
  line: number;
  /** How far its part of the broken ground has slipped down. */
  slip: number;
  x: number;
  y: number;
  w: number;
  h: number;
  /** From its top to its first VM row. */
  head: number;
  /** The height of its drives, at its bottom. */
  drives: number;
  /** Whether it has a line for its storage paths, above the drives. */
  port: boolean;
  rows: Row[];
  /** VMs for which there is no row. */
  more: Array<[string, VmView]>;
}

/** One part of a cut network, as ground that is broken off. */
export interface PartBox {
  name: string;
  x: number;
  w: number;
  top: number;
  bottom: number;
  slip: number;
  shelf: number;
  first: boolean;
  last: boolean;
  /** Room between two parts. */
  gap: number;
  /** Whether the ground goes on to the part before, and to the next. */
  joins: [boolean, boolean];
}

export interface Layout {
  scale: number;
  width: number;
  height: number;
  top: number;
  left: number;
  right: number;
  networks: Array<{ name: string; y: number }>;
  hosts: HostBox[];
  parts: PartBox[];
  hostsBottom: number;
  plates: VolumeBox[];
  /** There are so many volumes that they are small tiles in rows, without wires to the hosts. */
  volumeTiles: boolean;
  /** Where the replication arrows begin if they are below everything else, instead of between the hosts. */
  lanesTop: number | undefined;
  lines: number;
}

const EDGE = 16;
const ROW = 31;
const CLOSE_ROW = 26; // before rows become bricks they move together
const BRICK = 21;
const MAX_ROWS = 6; // more VMs than that are bricks in two columns
const ALWAYS_LISTED = 10; // VMs of one host
const MAX_LISTED = 18;
const FEW_VMS = 24; // as in a lab, which tells the learner to click them
const MIN_SCALE = 0.8;
const PORT = 20;
export const SWITCH_HEIGHT = 40;
export const MAX_SWITCHES = 3;

const FEW = 4; // so many hosts get narrower before their labels get smaller
const DENSE = 24; // more hosts than that are tiles
const DENSE_IN_CROWD = 8; // the same where VMs are only counted, so that a large frame would be mostly empty
const MOST_PLATES = 6; // more volumes than that are tiles

const switchesHeight = (host: HostView) => Math.min(MAX_SWITCHES, host.switches?.length ?? 0) * SWITCH_HEIGHT;

const levelOf = (w: number): Level => (w >= 160 ? 3 : w >= 96 ? 2 : w >= 48 ? 1 : 0);

/** Places everything for a pane of the given size. Pure: the same view and size give the same picture. */
export function layOut(view: MapView, paneWidth: number, paneHeight: number): Layout {
  const usual = place(view, paneWidth, paneHeight, Infinity, ALWAYS_LISTED);
  const overflows = (layout: Layout) => layout.height * layout.scale > paneHeight + 1;
  if (Object.keys(view.vms).length <= FEW_VMS || !overflows(usual)) return usual;
  // A crowded map gets smaller, and then counts its running VMs, before it scrolls.
  const scale = Math.max(MIN_SCALE, paneHeight / usual.height);
  const smaller = place(view, paneWidth, paneHeight, scale, ALWAYS_LISTED);
  return overflows(smaller) ? place(view, paneWidth, paneHeight, scale, 2) : smaller;
}

/** Places everything at no more than a scale, and lists at least so many VMs of each host. */
function place(view: MapView, paneWidth: number, paneHeight: number, maxScale: number, listed: number): Layout {
  const all = inOrder(view.hosts);
  const groups = groupsOf(view, all);
  const torn = groups.filter((g) => g.part).length > 1;
  const dense = all.length > (all.some(([, host]) => host.counts) ? DENSE_IN_CROWD : DENSE);
  const networkNames = inOrder(view.networks).map(([name]) => name);
  const volumes = worstFirst(view, inOrder(view.volumes));
  const manyVolumes = volumes.length > (dense ? 4 : MOST_PLATES);
  if (manyVolumes) volumes.sort(([one], [other]) => one.localeCompare(other, 'en', { numeric: true }));
  const abreast = dense ? columnsOf(all.length, paneWidth, paneHeight - (manyVolumes ? 130 : 190) - 28 * networkNames.length) : 8;
  const { shelves, lines: perShelf } = shelve(groups, abreast, torn);
  const lines = shelves.length * perShelf;
  const perLine = Math.max(...shelves.map(columns));
  const gap = dense ? 6 : perLine > 6 ? 8 : 14;
  const inner = torn ? 10 : 0; // from a plate's edge to its hosts
  const arrows = Object.values(view.replicas ?? {});
  const groupOf = (host: string) => groups.findIndex((g) => g.hosts.some(([name]) => name === host));
  const spare = paneWidth - 2 * (EDGE + inner) - perLine * (162 + gap);
  const arrowGap = Math.min(280, Math.max(200, spare / Math.max(1, groups.length - 1)));
  const abreastArrows = arrows.length > 0 && !dense && lines === 1 && arrows.every(({ from, to }) => Math.abs(groupOf(from) - groupOf(to)) === 1)
    && spare + perLine * 50 >= arrowGap * (groups.length - 1);
  const between = abreastArrows ? arrowGap : torn ? (dense || groups.length > 3 ? 34 : 46) : 22;
  const gaps = (shelf: Group[]) => (columns(shelf) - 1) * gap + (shelf.length - 1) * (between - gap);
  const widest = Math.max(...shelves.map(gaps));
  const need = (w: number) => perLine * w + widest + 2 * (EDGE + inner);
  const scale = dense ? 1 : Math.min(maxScale, zoom(paneWidth, paneHeight, need, all.length <= FEW));
  const [width, height] = [paneWidth / scale, paneHeight / scale];

  const span = Math.min(width - 2 * EDGE, Math.max(600, perLine * 290 + widest));
  const left = (width - span) / 2;
  const w = Math.min(dense ? 200 : 300, (span - 2 * inner - widest) / perLine);
  const level = dense ? 0.5 : all.length <= FEW && w >= 135 ? 3 : levelOf(w);

  const placed = shelves.map((shelf) => {
    let next = left + (span - (columns(shelf) * w + gaps(shelf))) / 2;
    return shelf.map((group) => {
      const column = { ...group, x: next, w: group.columns * (w + gap) - gap };
      next += column.w + between;
      return column;
    });
  });
  const sideBySide = torn && shelves.length === 1;
  const firstShelf = placed[0]!;
  const pooledOnly = volumes.length > 0 && volumes.every(([name]) => view.pooled?.[name]);
  const whole = pooledOnly && shelves.length === 1 ? firstShelf : [{ x: left, w: span, hosts: all }];
  const areas = volumeAreas(volumes, sideBySide || abreastArrows ? firstShelf : whole);
  const volumeTiles = manyVolumes || (sideBySide && !pooledOnly && areas.some(isCrowded));
  const framed = sideBySide && areas.length > 0 && areas.every((area) => area.first === area.last); // no volume is shared by sites
  const lineGap = dense ? 6 : 34;
  const heading = view.title || view.witness || dense ? 44 : 8;
  const labels = !torn ? 0 : placed.flat().some((group) => group.w < 230) ? 58 : 44; // a narrow label takes three lines
  const networks = networkNames.map((name, i) => ({ name, y: heading + labels + 19 + 25 * i }));
  const hostsTop = networks.length ? networks[networks.length - 1]!.y + 18 : heading + labels + 8;
  const joined = (group: Group | undefined) => !!(group?.part && view.parts?.[group.part]?.joined);
  const broken = torn && groups.some((g, i) => g.part && i < groups.length - 1 && !joined(g));
  const slips = broken ? 24 : 0;
  const silent = volumes.every(([, volume]) => !volume.say);
  const [gapBelow, plate] = volumeTiles ? [30, TILE_HEIGHT] : pooledOnly ? [6, POOL_ROW] : [28, silent && !dense ? 62 : framed || volumes.length > 1 ? 90 : 80];
  const volumeBoxes = areas.flatMap((area) => placeVolumes(area, volumeTiles, plate, pooledOnly));
  const emptyPool = !view.pooled && Object.values(view.drives ?? {}).some((drives) => drives.pool);
  const storage = volumes.length ? gapBelow + Math.max(...volumeBoxes.map((box) => box.y + box.h)) : emptyPool ? 30 : 4;
  const lanes = abreastArrows ? 0 : arrows.length * LANE_HEIGHT;
  const below = slips + storage + (torn ? 14 : 8) + lanes;
  const shelfGap = labels ? 98 : lineGap;
  const breaks = (shelves.length - 1) * shelfGap + (lines - shelves.length) * lineGap;
  const card = measureCard(view, all, level, w, (height - hostsTop - below - breaks) / lines, listed);
  const h = Math.max(card.h, abreastArrows ? Math.min(2, arrows.length) * ARROW_HEIGHT : 0);
  const used = hostsTop + lines * h + breaks + below;
  const down = Math.max(0, Math.min(48, (height - used) / 2 - 4));
  networks.forEach((n) => (n.y += down));

  const step = groups.length > 4 ? 24 / (groups.length - 1) : 8;
  const hosts: HostBox[] = [];
  const parts: PartBox[] = [];
  placed.forEach((shelf, row) => {
    const shelfTop = down + hostsTop + row * (perShelf * h + (perShelf - 1) * lineGap + shelfGap);
    shelf.forEach((group, i) => {
      const { x } = group;
      const slip = broken ? i * step : 0;
      const line = row * perShelf;
      group.hosts.forEach(([name, host], k) => {
        const [column, across] = [k % group.columns, Math.floor(k / group.columns)];
        const box: HostBox = {
          name, host, level, slip, line: line + across, x: x + column * (w + gap), y: shelfTop + across * (h + lineGap) + slip, w, h, rows: [], more: [],
          head: card.head + switchesHeight(host), drives: card.drives, port: card.port,
        };
        if (!host.counts) fill(box, on(view, name), card);
        hosts.push(box);
      });
      if (torn && group.part) {
        const top = row === 0 ? down + heading : shelfTop - 66;
        const bottom = shelfTop + perShelf * h + (perShelf - 1) * lineGap + (framed ? slips - slip + storage + 8 : 10);
        parts.push({ name: group.part, x, w: group.w, slip, top, bottom, first: i === 0, last: i === shelf.length - 1, shelf: row, gap: between, joins: [joined(shelf[i - 1]), joined(group)] });
      }
    });
  });
  const hostsBottom = down + hostsTop + lines * h + breaks + slips;
  const plates = volumeBoxes.map((box) => ({ ...box, y: box.y + hostsBottom + gapBelow }));
  return {
    scale, width, height: Math.max(height, used), top: down, left, right: left + span, networks, hosts, parts, hostsBottom, plates, volumeTiles, lines,
    lanesTop: lanes ? down + used - lanes : undefined,
  };
}

/** The measures that all hosts share. */
interface Card {
  h: number;
  head: number;
  drives: number;
  port: boolean;
  /** From one VM to the one below it. */
  step: number;
  /** How many VMs have a place. */
  slots: number;
  columns: number;
}

/** Makes the hosts as tall as the fullest one. A low pane scrolls before it leaves out a listed VM, or one in trouble. */
function measureCard(view: MapView, all: Array<[string, HostView]>, level: Level, w: number, room: number, listed: number): Card {
  if (level < 2) {
    const h = level === 0.5 ? Math.max(46, Math.min(76, room)) : Math.max(level === 1 ? 132 : 120, Math.min(150, room));
    return { h, head: 60, drives: 0, port: false, step: BRICK, slots: 0, columns: 1 };
  }
  const hosts = all.map(([, host]) => host);
  const head = level === 2 ? 60 : 58 + (hosts.some((host) => host.fuse) ? 30 : hosts.some((host) => host.processor) ? 17 : 0);
  const drives = Math.max(0, ...all.map(([name]) => drivesHeight(view.drives?.[name], w)));
  // Direct paths need no words where the map does not name coordinators.
  const wired = Object.entries(view.volumes).filter(([name]) => !view.pooled?.[name]).map(([, volume]) => volume);
  const port = level === 3 && ((!drives && hosts.some((host) => host.storage))
    || wired.some((volume) => volume.coordinator || Object.values(volume.paths).some((path) => path !== 'direct')));
  const fixed = head + Math.max(0, ...hosts.map(switchesHeight)) + drives + (port ? PORT : 0) + 6;
  const most = Math.max(1, ...all.map(([name, host]) => host.counts?.belief.length ?? on(view, name).length));
  if (hosts.some((host) => host.counts) || (level === 3 && most <= MAX_ROWS)) {
    const step = fixed + most * ROW <= room ? ROW : CLOSE_ROW;
    return { h: fixed + most * step, head, drives, port, step, slots: most, columns: 1 };
  }
  const columns = level === 3 ? 2 : 1;
  const troubled = Math.max(...all.map(([name]) => on(view, name).filter((thing) => !isCalm(thing)).length));
  const slots = Math.min(most, Math.max(listed, troubled, Math.min(MAX_LISTED, Math.floor((room - fixed - 18) / BRICK) * columns)));
  return { h: fixed + Math.ceil(slots / columns) * BRICK + (slots < most ? 18 : 0), head, drives, port, step: BRICK, slots, columns };
}

/** Returns the baseline of the last line above a host's drives and storage paths. */
export const lastLine = (box: HostBox): number => box.y + box.h - box.drives - (box.port ? PORT : 0) - 9;

interface Group {
  part?: string;
  hosts: Array<[string, HostView]>;
  columns: number;
}

const columns = (shelf: Group[]) => shelf.reduce((sum, g) => sum + g.columns, 0);

/** The parts of a cut network in their order, or all members together; hosts outside of the cluster stand to the side. */
function groupsOf(view: MapView, all: Array<[string, HostView]>): Group[] {
  const group = (hosts: Array<[string, HostView]>, part?: string): Group => ({ hosts, columns: Math.max(1, hosts.length), ...(part ? { part } : {}) });
  const members = all.filter(([, h]) => h.clustered);
  const parts = inOrder(view.parts);
  const inPart = (host: HostView) => parts.some(([name]) => name === host.part);
  const inParts = parts.map(([name]) => group(all.filter(([, h]) => h.part === name), name));
  const rest = members.filter(([, h]) => !inPart(h));
  const outside = all.filter(([, h]) => !h.clustered && !inPart(h));
  const apart = view.replicas && outside.length === 2 ? outside.map((host) => [host]) : [outside]; // an arrow runs between them
  return [...inParts, ...[...bySite(rest), ...apart].map((hosts) => group(hosts))].filter((g) => g.hosts.length || g.part);
}

/** Hosts of one site stand together; in place of them all when there is but one site. */
function bySite(hosts: Array<[string, HostView]>): Array<Array<[string, HostView]>> {
  const sites = [...new Set(hosts.map(([, h]) => h.site))];
  return sites.map((site) => hosts.filter(([, h]) => h.site === site));
}

/** Groups side by side, in as few lines as will do; what does not fit beside the others begins a shelf below. */
function shelve(groups: Group[], most: number, torn: boolean): { shelves: Group[][]; lines: number } {
  const total = groups.reduce((sum, g) => sum + g.columns, 0);
  if (!torn) {
    const lines = Math.max(1, Math.ceil(total / most));
    const perLine = Math.ceil(total / lines);
    if (lines === 1) return { shelves: [groups], lines };
    return { shelves: [[{ hosts: groups.flatMap((g) => g.hosts), columns: perLine }]], lines };
  }
  let best: { shelves: Group[][]; lines: number } | undefined;
  for (let lines = 1; lines <= Math.ceil(total / most) + 1; lines++) {
    const sized = groups.map((g) => ({ ...g, columns: Math.ceil(g.columns / lines) }));
    if (sized.some((g) => g.columns > most)) continue;
    const shelves: Group[][] = [[]];
    for (const g of sized) {
      const last = shelves[shelves.length - 1]!;
      if (last.length && columns(last) + g.columns > most) shelves.push([g]);
      else last.push(g);
    }
    const taken = { shelves, lines };
    const cost = (s: typeof taken) => s.shelves.length * s.lines + (s.shelves.length - 1) * 0.6;
    if (!best || cost(taken) < cost(best)) best = taken;
  }
  return best ?? { shelves: [groups], lines: 1 };
}

/** As many columns as leave a tile room for its name, and as few lines as leave it its height. */
function columnsOf(hosts: number, width: number, height: number): number {
  let best = 4;
  let found = 0;
  for (let c = 4; c <= 20; c++) {
    const w = (width - 2 * EDGE - (c - 1) * 6) / c;
    const h = height / Math.ceil(hosts / c) - 6;
    const worth = Math.min(1, w / 108) * Math.min(1, Math.max(1, h) / 52);
    if (w >= 70 && worth > found) [best, found] = [c, worth];
  }
  return best;
}

/** A little smaller is worth it when every host then shows one level more. */
function zoom(paneWidth: number, paneHeight: number, need: (w: number) => number, few: boolean): number {
  const fit = Math.max(1, Math.min(1.4, paneWidth / 920, paneHeight / 480));
  const full = paneWidth / need(161);
  const named = paneWidth / need(97);
  if (few && named >= 1) return Math.max(1, Math.min(fit, full));
  if (full >= 0.86) return Math.max(0.86, Math.min(fit, full));
  return Math.max(0.8, Math.min(fit, named));
}

/** What lies on a host: its broker role, its VMs, and the memory held for those on their way, each in the place it will have. */
function on(view: MapView, host: string): Array<{ name: string; vm: VmView; held: boolean }> {
  const brokers = inOrder(view.brokers).filter(([, role]) => role.host === host).map(([name, vm]) => ({ name, vm, held: false }));
  const vms = inOrder(view.vms).flatMap(([name, vm]): Array<{ name: string; vm: VmView; held: boolean }> => {
    const move = view.migrations?.[name];
    if (vm.host === host) return [{ name, vm, held: false }];
    return move?.to === host && move.speed > 0 ? [{ name, vm, held: true }] : [];
  });
  return [...brokers, ...vms];
}

function fill(box: HostBox, things: Array<{ name: string; vm: VmView; held: boolean }>, card: Card): void {
  const { level, head, x, y, w } = box;
  const pad = level === 3 ? 12 : 7;
  const few = level === 3 && things.length * CLOSE_ROW <= Math.ceil(card.slots / card.columns) * card.step;
  const [step, columns] = few ? [Math.max(card.step, CLOSE_ROW), 1] : [card.step, card.columns];
  const shown = things.length <= card.slots ? things : byTrouble(things).slice(0, card.slots);
  const each = (w - 2 * pad - (columns - 1) * 5) / columns;
  box.rows = shown.map((t, i) => ({
    ...t,
    x: x + pad + (i % columns) * (each + 5),
    y: y + head + Math.floor(i / columns) * step,
    w: each,
    h: step - (step === BRICK ? 2 : 3),
  }));
  box.more = things.filter((t) => !shown.includes(t) && t.vm.kind !== 'broker').map((t) => [t.name, t.vm]);
}

/** Those that need looking at come first; otherwise the order stays. */
function byTrouble<T extends { vm: VmView; held: boolean }>(things: T[]): T[] {
  return [...things].sort((a, b) => Number(isCalm(a)) - Number(isCalm(b)));
}

const isCalm = ({ vm, held }: { vm: VmView; held: boolean }) => !held && vm.kind !== 'broker' && vm.belief.mark === 'running' && !vm.truth;

/** The key by which a row is selected. */
export const rowKey = ({ name, vm, held }: Row): string => `${held ? 'held' : vm.kind === 'broker' ? 'broker' : 'vm'}:${name}`;

/** Where a network meets a host: the x of its riser. */
export function riser(box: HostBox, network: number): number {
  const step = box.level === 3 ? 30 : box.w / 4;
  return box.x + Math.min(step, 30) * (network + 1) - (box.level === 3 ? 0 : box.w / 12);
}
