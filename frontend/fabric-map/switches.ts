import { nothing, svg } from 'lit';
import { glyphAt } from '../glyphs/glyphs.js';
import { condensed, fit, paint, textWidth, wordColour } from './draw.js';
import { type HostBox, MAX_SWITCHES, SWITCH_HEIGHT } from './layout.js';
import type { StateView, SwitchView } from './view.js';

const GAP = 3;

const hasProblem = ({ state }: { state: StateView }): boolean => state.mark !== 'up';

/** Returns at most `limit` items. If some must be left out, those with a problem come first. */
function select<T extends { state: StateView }>(items: T[], limit: number): T[] {
  if (items.length <= limit) return items;
  return [...items].sort((a, b) => Number(hasProblem(b)) - Number(hasProblem(a))).slice(0, limit);
}

/** Draws the virtual switches of a host above its VMs. A small host only gets a mark for a failed uplink. */
export function drawSwitches(box: HostBox) {
  const all = box.host.switches ?? [];
  if (box.level < 2) {
    const failed = all.find(({ state }) => state.mark === 'down' || state.mark === 'isolated');
    return failed ? glyphAt(failed.state.mark, box.x + box.w - 7, box.y - 4, 10) : nothing;
  }
  const pad = box.level === 3 ? 12 : 7;
  const shown = select(all, MAX_SWITCHES);
  return shown.map((each, i) => {
    const y = box.y + box.head - (shown.length - i) * SWITCH_HEIGHT - 4;
    const hidden = i === shown.length - 1 ? all.length - shown.length : 0;
    return drawSwitch(each, box.x + pad, y, box.w - 2 * pad, hidden);
  });
}

/** The uplinks are plugged into the top of the switch. */
function drawSwitch(view: SwitchView, x: number, y: number, width: number, hidden: number) {
  const { state } = view;
  const font = condensed(13);
  const note = [width > 110 ? state.word : '', hidden ? `+${hidden}` : ''].filter(Boolean).join(', ');
  const stroke = hasProblem(view) ? paint(state.mark).stroke : 'var(--fl-line-strong)';
  const noteStyle = hasProblem(view) ? `fill:${wordColour(state.mark)}` : '';
  return svg`<g class="switch">
    ${drawUplinks(view, x, y, width)}
    <rect x=${x} y=${y + 20} width=${width} height="17" rx="8.5" style="fill:var(--fl-sunken);stroke:${stroke}"/>
    <text class="cd ink" x=${x + 7} y=${y + 32.5}>${fit(view.name, width - 18 - textWidth(note, font), font)}</text>
    <text class="cd e" x=${x + width - 7} y=${y + 32.5} style=${noteStyle}>${note}</text>
  </g>`;
}

function drawUplinks({ uplinks }: SwitchView, x: number, y: number, width: number) {
  const each = Math.min(96, (width + GAP) / uplinks.length - GAP);
  const named = each >= 38;
  const start = x + (width - uplinks.length * (each + GAP) + GAP) / 2;
  return uplinks.map((uplink, i) => {
    const left = start + i * (each + GAP);
    const style = hasProblem(uplink) ? `stroke:${paint(uplink.state.mark).stroke}` : '';
    return svg`<g class="uplink" data-state=${uplink.state.word}>
      ${hasProblem(uplink) ? nothing : svg`<path class="wire" d="M${left + each / 2} ${y + 15}v5"/>`}
      <rect class="chip" x=${left} y=${y} width=${each} height="15" rx="2" style=${style}/>
      ${glyphAt(uplink.state.mark, named ? left + 3 : left + each / 2 - 4, y + 3.5, 8)}
      <text class="cd" x=${left + 13} y=${y + 11.8}>${named ? fit(uplink.name, each - 13, condensed(13)) : ''}</text>
    </g>`;
  });
}
