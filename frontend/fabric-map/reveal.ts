import { type MapView, type Seen, type SeenBy, seen } from './view.js';

const MARGIN = 8;

/** Returns the key of the first host, or else volume, whose displayed state has changed. */
export function changedItem(before: MapView, next: MapView, by: SeenBy): string | undefined {
  const changed = (kind: string, was: Record<string, Seen> = {}, is: Record<string, Seen> = {}) =>
    Object.entries(is).filter(([name, item]) => seen(was[name] ?? item, by).mark !== seen(item, by).mark).map(([name]) => `${kind}:${name}`);
  return changed('host', before.hosts, next.hosts)[0] ?? changed('volume', before.volumes, next.volumes)[0];
}

/** Scrolls the pane just far enough to show the item. Unlike scrollIntoView, this never scrolls the page. */
export function reveal(pane: Element, item: Element): void {
  const [frame, box] = [pane.getBoundingClientRect(), item.getBoundingClientRect()];
  if (box.top >= frame.top && box.bottom <= frame.bottom) return;
  pane.scrollTop += Math.min(box.top - frame.top - MARGIN, Math.max(0, box.bottom - frame.bottom + MARGIN));
}
