import { nothing, svg, type SVGTemplateResult } from 'lit';
import { colourOf, glyphAt } from '../glyphs/glyphs.js';
import { coin, condensed, firstThatFits, fit, onTwoLines, sans, textWidth } from './draw.js';
import type { Brush } from './host.js';
import { riser, type HostBox, type Layout, type PartBox } from './layout.js';
import { drawPoolVolume } from './pool.js';
import { traffic } from './traffic.js';
import { seen, type VolumeView } from './view.js';
import type { VolumeBox } from './volume-layout.js';
import { drawVolumeTile } from './volume-tile.js';

/** Name, state and a line about the cluster, top left. */
export function drawTitle(b: Brush, l: Layout): SVGTemplateResult {
  const { title, note, state } = b.view;
  if (!title) return svg``;
  const after = l.left + textWidth(title, sans(20, 600)) + 16;
  const noteAt = state ? after + 36 + textWidth(state.word, sans(14, 600)) : after;
  const room = l.right - (b.view.witness ? 190 : 0) - noteAt;
  const short = note?.split(', ').slice(0, -1).join(', ');
  return svg`<text class="n1" x=${l.left} y=${l.top + 28} style="font-size:20px">${title}</text>
    ${state ? svg`${glyphAt(state.mark, after, l.top + 15, 14)}
      <text x=${after + 20} y=${l.top + 27} class="w" style="font-size:14px;fill:${colourOf(state.mark)}">${state.word}</text>` : nothing}
    <text class="c" x=${noteAt} y=${l.top + 27}>${[note, short].find((text) => text && textWidth(text, sans(13)) <= room)}</text>`;
}

const witnessShape = {
  share: svg`<path class="gl-s" d="M14 13h7l2 2.5h9v15h-18z"/>`,
  disk: svg`<path class="gl-s" d="M14 17c0-4.5 18-4.5 18 0v12c0 4.5-18 4.5-18 0zM14 17c0 4.5 18 4.5 18 0"/>`,
  cloud: svg`<path class="gl-s" d="M18 30a5 5 0 0 1 0-10 6 6 0 0 1 11.5 1.500A4.3 4.3 0 0 1 29 30z"/>`,
} as const;

export function drawWitness(b: Brush, l: Layout): SVGTemplateResult {
  const w = b.view.witness;
  if (!w) return svg``;
  const [x, net] = [l.right - 180, l.networks[0]?.y];
  return svg`
    ${net ? svg`<path class="wire thin" d="M${l.right - 5} ${l.top + 41}V${net + (l.parts.at(-1)?.slip ?? 0)}"/>` : nothing}
    <rect class="frame" x=${x} y=${l.top + 2} width="180" height="39" rx="4"/>
    <g transform="translate(${x - 3} ${l.top})" style="color:var(--fl-ink)">${witnessShape[w.kind]}</g>
    <text class="n2" x=${x + 36} y=${l.top + 18}>${fit(w.name, 112, condensed(14))}</text>
    <text class="cd" x=${x + 36} y=${l.top + 34}>${firstThatFits([w.note, w.note.split(', ').at(-1)!], 114)}</text>${coin(w.vote, x + 163, l.top + 21)}
    ${b.selected === `witness:${w.name}` ? svg`<rect class="chosen" x=${x} y=${l.top + 2} width="180" height="39" rx="4"/>` : nothing}`;
}

export function drawNetworks(b: Brush, l: Layout): SVGTemplateResult {
  const { pills } = traffic(b.view, l);
  const label = (name: string, i: number, y: number) => {
    const network = b.view.networks[name]!;
    const widest = l.parts.filter((p) => p.shelf === 0).sort((p, q) => q.w - p.w)[0]; // where it has room
    const [from, to] = widest ? [widest.x, widest.x + widest.w] : [l.left, l.right];
    const at = y - 7 + (widest?.slip ?? 0);
    const covered = (right: boolean, width: number) =>
      pills.some((p) => p.fits && p.y - 14 < at + 3 && p.y + 14 > at - 11
        && (right ? p.x + p.w > to - width - 6 : p.x < from + width + 6) && (right ? p.x < to + 6 : p.x + p.w > from - 6));
    const whole = textWidth(`${name} ${network.note}`, sans(13));
    const usual = i % 2 === 1;
    // On the side where no pill lies on it; the note goes before the name does.
    const ways = [{ right: usual, note: true }, { right: !usual, note: true }, { right: usual, note: false }, { right: !usual, note: false }];
    const chosen = ways.find(({ right, note }) => (!note || whole <= to - from) && !covered(right, note ? whole : textWidth(name, sans(13)))) ?? ways[2]!;
    return svg`<text class="c halo ${on(b, widest)}" x=${chosen.right ? to : from} y=${at} text-anchor=${chosen.right ? 'end' : 'start'}>${name}
      ${chosen.note ? svg`<tspan class="f">${network.note}</tspan>` : nothing}</text>`;
  };
  return svg`
    ${l.networks.map(({ y }) => strata(l).map((s) => svg`<path class="wire" d="M${s.from} ${y + s.slip}H${s.to}"/>`))}
    ${l.networks.map(({ name, y }, i) => l.hosts.map((box) => {
      const carries = box.host.links[name];
      if (carries === undefined || (box.level === 0.5 && box.line > 0)) return nothing;
      const x = riser(box, i);
      const thin = b.view.networks[name]!.kind === 'cluster';
      if (carries) {
        return svg`<path class="wire ${thin ? 'thin' : ''}" d="M${x} ${y + box.slip}V${box.y}"/><circle cx=${x} cy=${y + box.slip} r="3" fill="var(--fl-ink-2)"/>`;
      }
      return svg`<path class="wire gone" d="M${x} ${y + box.slip}V${box.y}"/>
        ${i === 0 ? svg`<path class="cut" d="M${x + 1.9} ${y + box.slip + 5}l-3.83 14"/>` : nothing}`;
    }))}
    ${l.networks.map(({ name, y }, i) => label(name, i, y))}`;
}

/** What a label stands on: solid ground, or a part that has faded to an outline. */
const on = (b: Brush, box: PartBox | undefined): string => {
  const part = box && b.view.parts?.[box.name];
  return part && part.state.mark !== 'down' ? 'on-ground' : '';
};

/** How far a network reaches: from edge to edge, or as far as the part that it still joins. */
function strata(l: Layout): Array<{ from: number; to: number; slip: number }> {
  const top = l.parts.filter((p) => p.shelf === 0);
  if (!top.length) return [{ from: l.left, to: l.right, slip: 0 }];
  return top.map((p) => ({ from: p.first ? l.left : p.x - 4, to: p.last ? l.right : p.x + p.w + (p.joins[1] ? p.gap : 4), slip: p.slip }));
}

export function drawRisers(b: Brush, l: Layout): SVGTemplateResult {
  if (l.volumeTiles) return svg``;
  return svg`${l.hosts.map((box) => l.plates.map((plate) => {
    const volume = b.view.volumes[plate.name]!;
    const path = volume.paths[box.name];
    if (!path || box.level === 0.5 || b.view.pooled?.[plate.name]) return nothing;
    const x = foot(box, plate);
    const y = box.y + box.h;
    const on = x >= plate.x && x <= plate.x + plate.w ? '' : `M${x} ${plate.y - 14}H${x < plate.x ? plate.x + 10 : plate.x + plate.w - 10}V${plate.y}`;
    const end = on ? plate.y - 14 : plate.y;
    if (path === 'none') {
      return svg`<path class="wire gone" d="M${x} ${y + 6}V${end}"/>${plate.index === 0 ? svg`<path class="cut" d="M${x + 2.2} ${y + 10}l-4.38 16"/>` : nothing}`;
    }
    const doubled = path !== 'direct';
    const tone = path === 'redirected' ? 'amber' : '';
    return svg`<path class="wire ${tone}" d="M${doubled ? x - 2 : x} ${y}V${end}${on}"/>
      ${doubled ? svg`<path class="wire ${tone}" d="M${x + 2} ${y}V${end}"/>` : nothing}`;
  }))}`;
}

/** The plugs, over the frames' edges. */
export function drawPlugs(b: Brush, l: Layout): SVGTemplateResult {
  if (l.volumeTiles) return svg``;
  return svg`<g aria-hidden="true">${l.hosts.map((box) => l.plates.map((plate) => {
    const path = b.view.volumes[plate.name]!.paths[box.name];
    if (!path || path === 'none' || box.level === 0.5 || b.view.pooled?.[plate.name]) return nothing;
    return svg`<rect x=${foot(box, plate) - 4} y=${box.y + box.h - 4} width="8" height="8"
      fill=${path === 'redirected' ? 'var(--fl-isolated-fill)' : 'var(--fl-ink-2)'}/>`;
  }))}</g>`;
}

/** Where a volume's riser leaves a host; rows and volumes keep clear of each other. */
function foot(box: HostBox, { index, count }: VolumeBox): number {
  return box.x + box.w / 2 + (index - (count - 1) / 2) * 18 + (box.line === 0 ? 0 : 9);
}

export function drawPlates(b: Brush, l: Layout): SVGTemplateResult {
  if (l.volumeTiles) {
    return svg`${l.plates.filter((p) => p.index === 0).map((p) => svg`<text class="c" x=${p.x} y=${p.y - 7}>${p.count} ${p.count === 1 ? 'volume' : 'volumes'}</text>`)}
      ${l.plates.map((plate) => drawVolumeTile(b, plate.name, b.view.volumes[plate.name]!, plate))}`;
  }
  return svg`${l.plates.map((plate) => (b.view.pooled?.[plate.name] ? drawPoolVolume(b, plate) : drawPlate(b, l, plate.name, b.view.volumes[plate.name]!, plate)))}${drawFlags(b, l)}`;
}

/** One flag for each coordinator node. It names the volumes unless the node coordinates all of them. */
function drawFlags(b: Brush, l: Layout): SVGTemplateResult[] {
  const holders = l.hosts.flatMap((box) => {
    const plates = box.level === 0.5 ? [] : l.plates.filter((plate) => !b.view.pooled?.[plate.name] && b.view.volumes[plate.name]!.coordinator === box.name);
    const feet = plates.map((plate) => foot(box, plate));
    return plates.length ? [{ plates, first: Math.min(...feet), last: Math.max(...feet) }] : [];
  }).sort((one, other) => one.last - other.last);
  let taken = 0;
  return holders.flatMap(({ plates, first, last }, i) => {
    const named = plates.length < l.plates.length ? [`coordinator of ${plates.map((plate) => plate.name).join(', ')}`] : [];
    const limit = holders[i + 1]?.first ?? l.right;
    const place = [...named, 'coordinator']
      .flatMap((text) => [{ text, x: last, back: false }, { text, x: first, back: true }])
      .map((way) => ({ ...way, w: textWidth(way.text, sans(13, 500)) + 22 }))
      .find(({ x, w, back }) => (back ? x - w >= taken : x >= taken && x + w <= limit));
    if (!place) return []; // the volume's card and its accessible name still give the coordinator
    taken = place.back ? last : place.x + place.w;
    return [flag(place, (plates[0]!.y + l.hostsBottom) / 2 - 10)];
  });
}

function flag({ text, x, w, back }: { text: string; x: number; w: number; back: boolean }, y: number): SVGTemplateResult {
  return svg`<g class="flag" aria-hidden="true" style="transform:translate(${x}px,${y}px)">
    <path d=${back ? `M-12 20H${-w}V0H-12L-5 10z` : `M12 20H${w}V0H12l-7 10z`} fill="var(--fl-ink)"/>
    <text x=${back ? 5 - w : 17} y="14" style="fill:var(--fl-ground);font-size:13px;font-weight:500">${text}</text></g>`;
}

/** "Cluster Shared Volume on SAN, NTFS", and shorter ways to say it. */
const noteWays = (note: string): string[] => {
  const kind = note.replace('Cluster Shared Volume', 'CSV').replace('Single-owner disk', 'Disk');
  return [note, kind, note.slice(note.lastIndexOf(', ') + 2), ''];
};

function drawPlate(b: Brush, l: Layout, name: string, volume: VolumeView, p: VolumeBox): SVGTemplateResult {
  const state = seen(volume, b.by);
  const room = p.w - 24;
  const dense = l.hosts[0]?.level === 0.5; // no flags between so many risers: the coordinator is named
  const say = dense && volume.coordinator ? `coordinator ${volume.coordinator}` : volume.say;
  const said = say ? onTwoLines(say, room, sans(13)) : [];
  const used = volume.disks.reduce((sum, d) => sum + d.size, 0);
  const unit = room / Math.max(volume.capacity, used, 1);
  const gap = volume.disks.length * 6 > used * unit ? 0.4 : 2; // many small disks stand close, and stay in scale
  let x = p.x + 12;
  const blocks = volume.disks.map((d) => {
    const w = Math.max(gap, d.size * unit - gap);
    const block = { ...d, x, w };
    x += w + gap;
    return block;
  });
  const copied = new Set(Object.values(b.view.volumes).flatMap((v) => v.disks.filter((d) => d.copied !== undefined).map((d) => d.vm)));
  const noteAt = p.x + 12 + textWidth(name, condensed(15, 600)) + 10;
  const free = p.x + p.w - 12 - noteAt - (state.mark === 'up' ? 0 : 24 + textWidth(state.word, sans(13, 500)));
  const usedText = [volume.usedText, volume.usedText.replace(' used', '')].find((text) => text.length * 7.6 <= free) ?? '';
  const usedW = usedText.length * 7.6;
  return svg`
    <rect class="frame" x=${p.x} y=${p.y} width=${p.w} height=${p.h} rx="4"/>
    ${b.selected === `volume:${name}` ? svg`<rect class="chosen" x=${p.x} y=${p.y} width=${p.w} height=${p.h} rx="4"/>` : nothing}
    <text class="n2" x=${p.x + 12} y=${p.y + 25} style="font-size:15px;font-weight:600">${fit(name, room, condensed(15, 600))}</text>
    ${state.mark === 'up' ? svg`<text class="c" x=${noteAt} y=${p.y + 25}>${dense ? '' : firstThatFits(noteWays(volume.note), p.x + p.w - noteAt - usedW - 24, sans(13))}</text>`
      : svg`${glyphAt(state.mark, noteAt, p.y + 14.5, 12)}<text class="c w" x=${noteAt + 18} y=${p.y + 25} style="fill:${colourOf(state.mark)}">${state.word}</text>`}
    <text class="m e" x=${p.x + p.w - 12} y=${p.y + 25}>${usedText}</text>
    <rect x=${x} y=${p.y + 35} width=${Math.max(0, p.x + p.w - 12 - x)} height="17" fill="url(#free)" stroke="var(--fl-hair)"/>
    ${blocks.map((d) => {
      const vm = b.view.vms[d.vm];
      const mark = d.mark ?? (vm ? vm.belief.mark : 'off');
      const tone = mark === 'moving' || copied.has(d.vm) || b.view.migrations[d.vm] ? 'motion' : mark === 'unmonitored' || mark === 'booting' ? 'isolated' : mark === 'down' ? 'down' : '';
      const paint = tone ? `fill:var(--fl-${tone}-tint);stroke:var(--fl-${tone}-fill)` : 'fill:var(--fl-sunken);stroke:var(--fl-line)';
      const chosen = b.selected === `vm:${d.vm}` ? ';stroke:var(--fl-ink);stroke-width:2' : '';
      if (d.copied !== undefined) {
        return svg`<rect class="disk" x=${d.x} y=${p.y + 35} width=${d.w} height="17" stroke-dasharray="3 2"
            style="fill:var(--fl-surface);stroke:var(--fl-motion-fill)${chosen}"><title>${`Disk of ${d.vm}, being copied here`}</title></rect>
          <rect x=${d.x} y=${p.y + 35} width=${d.w * d.copied} height="17" style="fill:var(--fl-motion-fill);opacity:.45;pointer-events:none"/>
          ${d.w > 60 ? svg`<text class="cd" x=${d.x + 5} y=${p.y + 48.5} style="pointer-events:none">${firstThatFits([d.vm], d.w - 10)}</text>` : nothing}`;
      }
      return svg`<rect class="disk" x=${d.x} y=${p.y + 35} width=${d.w} height="17" style="${paint}${chosen}"><title>${`${d.mark ? 'Disks' : 'Disk'} of ${d.vm}`}</title></rect>
        ${d.w > 60 ? svg`<text class="cd" x=${d.x + 5} y=${p.y + 48.5} style="pointer-events:none">${firstThatFits([d.vm, d.vm.split(',')[0]!], d.w - 10)}</text>` : nothing}`;
    })}
    ${said.map((line, i) => svg`<text class="c" x=${p.x + 12} y=${p.y + (said.length > 1 ? 68 + i * 15 : 71)}>${line}</text>`)}`;
}
