import { css } from 'lit';

// A sheet of the shadow root only: as a .css file the build would also put it into the page.
export const sheet = css`
:host { display: block; container-type: inline-size; overflow: hidden auto; scrollbar-width: thin; background: var(--fl-ground); color: var(--fl-ink); font: 400 var(--fl-text-s)/1.4 var(--fl-sans); }
:host([hidden]) { display: none; }
.page { box-sizing: border-box; min-height: 100%; display: flex; flex-direction: column; padding-top: 10px; }
.page > :not(.low) { margin-inline: 16px; }
h2, h3, p, ul { margin: 0; padding: 0; }
ul { list-style: none; }
b { font-weight: 600; }
.dim { color: var(--fl-ink-2); }
.motion { color: var(--fl-motion); }
.num, .n { font-family: var(--fl-mono); font-variant-numeric: tabular-nums; letter-spacing: -.015em; }
.gl { flex: none; width: 12px; height: 12px; }
.st { display: inline-flex; align-items: baseline; gap: 6px; font-weight: 500; white-space: nowrap; }
.st .gl { transform: translateY(1px); }
.long { display: inline-flex; max-width: 100%; vertical-align: bottom; }
.long > span { flex: none; white-space: pre; }
.long > :first-child { flex: 0 1 auto; min-width: 0; overflow: hidden; text-overflow: ellipsis; }
.sr { position: absolute; width: 1px; height: 1px; overflow: hidden; clip-path: inset(50%); white-space: nowrap; }
:focus-visible { outline: 2px solid var(--fl-focus); outline-offset: 1px; border-radius: var(--fl-radius-s); }
.btn { height: 26px; padding: 0 9px; border: 1px solid var(--fl-line); border-radius: var(--fl-radius-m); background: var(--fl-raised); color: var(--fl-ink); font: 500 var(--fl-text-xs) var(--fl-sans); cursor: pointer; white-space: nowrap; }
.btn:hover { border-color: var(--fl-line-strong); }

header { display: flex; flex-wrap: wrap; align-items: center; gap: 4px 12px; min-height: 32px; }
h2 { min-width: 0; max-width: 50%; font-size: var(--fl-text-xl); line-height: 1.2; overflow: hidden; text-overflow: ellipsis; white-space: nowrap; }
slot[name='act'] { display: flex; gap: 8px; margin-left: auto; }

/* The bar of all drives, in scale */
.cap { display: flex; justify-content: space-between; gap: 12px; color: var(--fl-ink-2); font-size: var(--fl-text-xs); }
.cap b { color: var(--fl-ink); }
.capacity { margin-top: 6px; }
.strip { display: flex; gap: 2px; height: 38px; margin-top: 4px; }
.strip i { flex: 0 1 0; min-width: 0; box-sizing: border-box; padding: 2px 0 0 8px; overflow: hidden; border: 1px solid var(--fl-line-strong); background: var(--fl-sunken); font-style: normal; white-space: nowrap; line-height: 1.25; }
.strip .vol, .strip .free { container-type: inline-size; }
@container (max-width: 34px) { .strip b, .strip i > span { visibility: hidden; } }
.strip b, .strip i > span { display: block; overflow: hidden; text-overflow: ellipsis; }
.strip i > span { font: 400 12px/1.25 var(--fl-mono); letter-spacing: -.02em; color: var(--fl-ink-2); }
.strip .mine { border: 2px solid var(--fl-ink); background: var(--fl-raised); padding: 1px 0 0 7px; }
.strip .planned { border: 1px dashed var(--fl-motion-fill); background: var(--fl-motion-tint); color: var(--fl-motion); }
.strip .free { border-color: var(--fl-line); background: var(--fl-surface); }
.strip .kept, .k.kept { padding: 0; color: var(--fl-line); background: var(--fl-hatch); }
.strip .out { padding: 0; border-color: var(--fl-fault); background: linear-gradient(105.3deg, transparent calc(50% - 1px), var(--fl-fault) 0 calc(50% + 1px), transparent 0) var(--fl-down-tint); }

/* Volumes */
.wide { overflow: auto hidden; scrollbar-width: thin; margin-top: 8px; }
table { width: 100%; border-collapse: collapse; }
thead th { padding: 0 12px 3px 0; border-bottom: 1px solid var(--fl-line-strong); font: 400 var(--fl-text-xs) var(--fl-sans); color: var(--fl-ink-2); text-align: left; white-space: nowrap; }
tbody th, td { height: 30px; padding: 0 12px 0 0; border-bottom: 1px solid var(--fl-hair); text-align: left; white-space: nowrap; }
tbody th { font-weight: 600; max-width: 200px; }
th:first-child { padding-left: 10px; }
.n, thead .n { text-align: right; }
thead .n { font-family: var(--fl-sans); letter-spacing: 0; }
tbody button { max-width: 100%; padding: 4px 0; border: 0; background: none; color: inherit; font: inherit; cursor: pointer; }
tbody button:hover, tbody .sel { text-decoration: underline; text-underline-offset: 3px; }
tbody .on > * { background: var(--fl-raised); }
tbody .on > th { box-shadow: inset 3px 0 0 var(--fl-ink); }
tbody .planned > * { color: var(--fl-motion); border-bottom-style: dashed; }
.none { margin-top: 10px; padding: 10px 0; color: var(--fl-ink-2); }

/* Where the chosen volume lies */
.where { display: flex; flex-wrap: wrap; align-items: center; gap: 3px 14px; margin-top: 12px; font-size: var(--fl-text-xs); color: var(--fl-ink-2); }
h3 { font-size: 15px; font-weight: 600; color: var(--fl-ink); }
.where .btn { margin-left: auto; }
.where .btn[aria-pressed='true'] { background: var(--fl-ink); border-color: var(--fl-ink); color: var(--fl-ground); }
.where > span { display: inline-flex; align-items: center; gap: 6px; }
.where .motion { color: var(--fl-motion); }
.k { box-sizing: border-box; width: 16px; height: 12px; border: 1px solid var(--fl-line-strong); background: var(--fl-sunken); }
.k.mine { border: 1.25px solid var(--fl-ink); background: var(--fl-raised); }
.k.solid { background: var(--fl-ink); }
.k.planned { border: 1px dashed var(--fl-motion-fill); background: none; }
.k.coming { border-color: var(--fl-motion-fill); background: var(--fl-motion-fill); }
.k.stale, i.stale { border-color: var(--fl-isolated-fill); background: var(--fl-isolated-tint); }
.k.shared { border: 2px solid var(--fl-motion-fill); background: none; }

.servers { display: grid; grid-template-columns: repeat(var(--columns), minmax(0, 1fr)); gap: 8px; margin-top: 6px; }
.server { min-width: 0; padding: 7px 8px 4px; border: 1px solid var(--fl-line); border-radius: var(--fl-radius-m); background: var(--fl-surface); }
.server.lost { border-color: var(--fl-fault); background: var(--fl-down-tint); }
.name { display: flex; align-items: center; gap: 6px; min-width: 0; white-space: nowrap; }
.name { cursor: pointer; }
.name:hover b, .name.sel b { text-decoration: underline; text-underline-offset: 3px; }
.name svg { flex: none; width: 12px; height: 12px; }
.name b { min-width: 0; font: 600 15px var(--fl-cond); }
.name .note { flex: none; margin-left: auto; font-size: var(--fl-text-xs); color: var(--fl-ink-2); }
.name .short, .lost .name .note { color: var(--fl-down); font-weight: 600; }
.rack { display: flex; gap: 3px; margin-top: 7px; }
.drive { position: relative; flex: 1 1 0; min-width: 0; max-width: 44px; display: flex; flex-direction: column; justify-content: flex-end; cursor: pointer; }
.body { position: relative; box-sizing: border-box; display: flex; flex-direction: column; justify-content: flex-end; gap: 1px; padding: 0 1px; border: 1px solid var(--fl-line); border-bottom: 2px solid var(--fl-ink-2); border-radius: 2px 2px 0 0; background: var(--fl-ground); }
.drive:hover .body { border-color: var(--fl-line-strong); }
.drive[aria-selected='true'] .body { outline: 2px solid var(--fl-ink); outline-offset: 1px; }
.drive:focus-visible { outline-offset: 2px; }
.shared .body { outline: 2px solid var(--fl-motion-fill); outline-offset: 0; }
.body i { position: relative; flex: none; box-sizing: border-box; border: 1px solid var(--fl-line); font-style: normal; }
.body .other { background: var(--fl-sunken); }
.body .mine { border: 1.25px solid var(--fl-ink); background: var(--fl-raised); }
.body .stale { position: absolute; inset: auto 0 0; border: 0; border-top: 1px solid var(--fl-isolated-fill); }
.body .planned { border: 1px dashed var(--fl-motion-fill); }
.body .coming { border-color: var(--fl-motion-fill); background: var(--fl-motion-tint); }
.body b { position: absolute; inset: auto 0 calc(50% - 7px); font: 600 14px/14px var(--fl-cond); text-align: center; word-break: break-all; }
[data-symbol]::before { content: attr(data-symbol); } /* part of the drawing, not of the label */
.body b.above { bottom: 100%; }
.body .coming b { color: var(--fl-motion); }
.slot { height: 17px; font: 400 12px/17px var(--fl-mono); text-align: center; color: var(--fl-ink-2); overflow: hidden; }
.cache { flex-grow: .6; }
.cache + .drive:not(.cache) { margin-left: 3px; }
.cache .body { border-style: dotted; border-color: var(--fl-line-strong); justify-content: center; align-items: center; background: none; }
.cache em { writing-mode: vertical-rl; font: 400 12px/1 var(--fl-cond); color: var(--fl-ink-3); }
.away .body { border-style: dashed; opacity: .55; }
.odd .body { border-color: var(--fl-isolated-fill); background: var(--fl-isolated-tint); }
.cut .body { border: 0; background: none; }
.cut .body > :not(.half, .fault) { opacity: .5; }
.cut .half { position: absolute; inset: 0; border: 1px solid var(--fl-fault); background: var(--fl-down-tint); clip-path: polygon(0 0, calc(50% + 17px) 0, calc(50% - 17px) 100%, 0 100%); }
.cut .half.right { transform: translateY(5px); clip-path: polygon(calc(50% + 19px) 0, 100% 0, 100% 100%, calc(50% - 15px) 100%); }
.cut .fault { position: absolute; inset: 10% auto 4% calc(50% - 1px); width: 2px; border: 0; background: var(--fl-fault); transform: rotate(15.3deg); }
.cut .slot { font: 600 12px/17px var(--fl-cond); color: var(--fl-down); }
.dense .rack { gap: 1px; }
.dense .slot, .dense em { display: none; }
.dense .body { padding: 0; gap: 0; }
.dense .body i { border-width: 0 0 1px; }
.dense .body .mine { background: var(--fl-ink); }

.about { min-height: 26px; margin-top: 8px; display: flex; flex-wrap: wrap; align-items: center; gap: 4px 10px; }

/* What may fail, what runs, how fast */
.low { flex: 1; display: grid; grid-template: auto 1fr / minmax(0, 1.15fr) minmax(0, 1fr); margin-top: 10px; border-top: 1px solid var(--fl-line); background: var(--fl-surface); }
.low section { min-width: 0; padding: 10px 16px 14px; }
.low section + section { border-left: 1px solid var(--fl-hair); }
.may { grid-row: 1 / 3; }
.low h3 { margin-bottom: 5px; }
.may li { display: grid; grid-template-columns: 20px minmax(0, 1fr); padding: 5px 0; border-top: 1px solid var(--fl-hair); }
.may li:first-child { border: 0; }
.may .gl { margin-top: 3px; }
.votes { margin-top: 8px; }
.bricks { position: relative; display: flex; gap: 2px; height: 12px; margin-bottom: 6px; }
.bricks i { flex: 1 1 0; min-width: 0; background: var(--fl-ink); }
.bricks i:last-of-type { border-radius: 6px; }
.bricks .gone { background: none; box-shadow: inset 0 0 0 1px var(--fl-fault); }
.bricks u { position: absolute; inset: -5px auto -5px calc(var(--share) * 100%); width: 2px; background: var(--fl-up-fill); }
.job { display: flex; gap: 8px; align-items: baseline; }
.job span { color: var(--fl-ink-2); }
.job .num { margin-left: auto; color: var(--fl-ink); font-weight: 500; }
.bar { height: 8px; box-sizing: border-box; border: 1px solid var(--fl-motion-fill); background: var(--fl-motion-tint); margin: 4px 0 3px; }
.bar i { display: block; height: 100%; background: var(--fl-motion-fill); transform-origin: 0 0; transition: transform var(--fl-calm) linear; }
.jobs li + li { margin-top: 8px; }

@container (min-width: 940px) { .low { grid-template: auto / 1.15fr 1fr 1fr; } .may { grid-row: auto; } }
@container (max-width: 520px) {
  .page > :not(.low) { margin-inline: 12px; }
  .low { grid-template: auto / minmax(0, 1fr); }
  .may { grid-row: auto; }
  tbody th { max-width: 130px; }
  .low section + section { border: 0; border-top: 1px solid var(--fl-hair); }
  h2 { max-width: 100%; }
  .rack { gap: 2px; }
}
@media (pointer: coarse) { .btn { height: 44px; } tbody th, td { height: 44px; } }
@media (forced-colors: active) { .bricks i, .bar i { background: CanvasText; forced-color-adjust: none; } .bricks .gone { background: none; } }
`;
