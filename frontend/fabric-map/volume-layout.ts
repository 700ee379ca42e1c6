import type { Place } from './draw.js';
import type { HostView, VolumeView } from './view.js';

/** A site, or another group of hosts, with its horizontal extent. */
export interface Column {
  x: number;
  w: number;
  hosts: Array<[string, HostView]>;
}

/** The space below the columns `first` to `last`, and the volumes that share it. */
export interface VolumeArea {
  first: number;
  last: number;
  x: number;
  w: number;
  names: string[];
}

export interface VolumeBox extends Place {
  name: string;
  /** Its position among the `count` volumes of its area. */
  index: number;
  count: number;
}

export const TILE_HEIGHT = 28;
const TILE_WIDTH = 118;
const TILE_GAP = 6;
const PLATE_GAP = 14;

/** Puts each volume below the columns that have nodes of its cluster. Areas that would overlap are merged. */
export function volumeAreas(volumes: Array<[string, VolumeView]>, columns: Column[]): VolumeArea[] {
  const ranges = volumes.map(([name, { cluster }]) => {
    const using = columns.flatMap(({ hosts }, i) => (hosts.some(([, host]) => !cluster || host.cluster === cluster) ? [i] : []));
    return { name, first: using[0] ?? 0, last: using.at(-1) ?? columns.length - 1 };
  });
  const merged: Array<Omit<VolumeArea, 'x' | 'w'>> = [];
  for (const { name, first, last } of ranges.sort((a, b) => a.first - b.first)) {
    const previous = merged.at(-1);
    if (previous && first <= previous.last) {
      previous.last = Math.max(previous.last, last);
      previous.names.push(name);
    } else {
      merged.push({ first, last, names: [name] });
    }
  }
  return merged.map((area) => {
    const edges = columns.slice(area.first, area.last + 1).flatMap(({ x, w }) => [x, x + w]);
    return { ...area, x: Math.min(...edges), w: Math.max(...edges) - Math.min(...edges) };
  });
}

/** Whether an area is too narrow for its volumes in one row. */
export const isCrowded = ({ w, names }: VolumeArea): boolean => names.length > 1 && w / names.length < TILE_WIDTH;

/** Places the volumes of an area in one row, as tiles in several, or `stacked` one below the other. The first row is at y = 0. */
export function placeVolumes({ x, w: width, names }: VolumeArea, tiles: boolean, h: number, stacked: boolean): VolumeBox[] {
  const gap = tiles ? TILE_GAP : stacked ? 0 : PLATE_GAP;
  const perRow = tiles ? Math.max(1, Math.floor((width + gap) / (TILE_WIDTH + gap))) : stacked ? 1 : names.length;
  const w = (width - (perRow - 1) * gap) / perRow;
  return names.map((name, index) => ({
    name, index, count: names.length, x: x + (index % perRow) * (w + gap), y: Math.floor(index / perRow) * (h + gap), w, h,
  }));
}
