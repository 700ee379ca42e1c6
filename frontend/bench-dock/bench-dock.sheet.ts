import { css } from 'lit';

// A sheet of the shadow root only: as a .css file the build would also put it into the page.
export const sheet = css`
:host { position: relative; display: grid; grid-template-rows: 45px minmax(0, 1fr); box-sizing: border-box; min-width: 0; min-height: 0; border-top: 1px solid var(--fl-line-strong); background: var(--fl-surface); color: var(--fl-ink); font: 400 var(--fl-text-s) var(--fl-sans); }
.head { display: flex; align-items: center; gap: 12px; padding: 0 12px; min-width: 0; border-bottom: 1px solid var(--fl-hair); }
slot[name='clock'] { display: block; flex: 1 1 0; min-width: 0; }
.does { flex: none; min-width: 0; display: flex; align-items: center; justify-content: end; gap: 8px; }
.told { width: 72px; max-height: 42px; overflow: hidden; line-height: 14px; text-align: right; font-size: var(--fl-text-xs); color: var(--fl-ink-2); }

button { font: inherit; color: inherit; cursor: pointer; }
button:focus-visible { outline: 2px solid var(--fl-focus); outline-offset: 2px; }
.btn { flex: none; display: inline-flex; align-items: center; gap: 6px; height: 30px; padding: 0 10px; border: 1px solid var(--fl-line); border-radius: var(--fl-radius-m); background: var(--fl-raised); font-weight: 500; white-space: nowrap; }
.btn:hover { border-color: var(--fl-line-strong); }
.btn[aria-pressed='true'] { background: var(--fl-ink); border-color: var(--fl-ink); color: var(--fl-ground); }
svg { flex: none; width: 16px; height: 16px; fill: none; stroke: currentColor; stroke-width: 1.5; }
.seg { flex: none; display: inline-flex; padding: 1px; gap: 1px; border: 1px solid var(--fl-line); border-radius: var(--fl-radius-m); background: var(--fl-sunken); }
.seg button { display: inline-flex; align-items: center; gap: 6px; border: 0; background: none; height: 26px; padding: 0 12px; border-radius: 3px; color: var(--fl-ink-2); }
.seg button[aria-pressed='true'] { background: var(--fl-raised); color: var(--fl-ink); font-weight: 500; box-shadow: 0 0 0 1px var(--fl-line); }
.count { min-width: 16px; padding: 0 4px; box-sizing: border-box; border-radius: 8px; background: var(--fl-ink); color: var(--fl-ground); font: 500 11px/16px var(--fl-mono); text-align: center; }
.sr { position: absolute; width: 1px; height: 1px; overflow: hidden; clip-path: inset(50%); }

.body { display: grid; min-width: 0; min-height: 0; }
.both { grid-template-columns: minmax(0, var(--share)) 7px minmax(0, 1fr); }
.time { grid-template-rows: minmax(0, 1fr) 34px; } /* what one types stays in sight */
.console slot[name='time'] { display: none; }
::slotted(*) { min-width: 0; min-height: 0; overflow: hidden; }

.grip { touch-action: none; user-select: none; }
.grip::before { content: ""; position: absolute; box-sizing: border-box; border: 1px solid var(--fl-line-strong); border-radius: 5px; background: var(--fl-raised); }
.grip::after { content: ""; position: absolute; background: var(--fl-line-strong); }
.grip:focus-visible { outline: none; }
.grip:is(:hover, :focus-visible)::before { border-color: var(--fl-ink); }
.grip:focus-visible::before { outline: 2px solid var(--fl-focus); outline-offset: 1px; }
.horizontal { position: absolute; z-index: 3; left: 0; right: 0; top: -6px; height: 11px; cursor: row-resize; }
.horizontal::before { left: calc(50% - 27px); top: 1px; width: 54px; height: 9px; }
.horizontal::after { left: calc(50% - 13px); top: 5px; width: 26px; height: 1px; }
.vertical { position: relative; cursor: col-resize; border-inline: 1px solid var(--fl-line); background: var(--fl-ground); }
.vertical::before { left: -2px; top: calc(50% - 20px); width: 9px; height: 40px; }
.vertical::after { left: 2px; top: calc(50% - 10px); width: 1px; height: 20px; }

/* A phone: one pane, the clock below it, and tabs at the thumb. */
:host([pane]) { grid-template-rows: minmax(0, 1fr) auto auto; }
:host([pane]) .body { order: -1; }
:host([pane]) :is(.seg, .does) { display: none; }
:host([pane]) .head { padding: 6px 12px; border-top: 1px solid var(--fl-hair); }
:host(:is([pane='text'], [pane='map'], [pane='inspector'])) { grid-template-rows: auto auto; }
:host(:is([pane='text'], [pane='map'], [pane='inspector'])) .body { display: none; }
:host([pane='time']) .body { grid-template-rows: minmax(0, 1fr); }
:host([pane='time']) slot[name='console'] { display: none; }
nav { display: flex; }
nav button { flex: 1 1 0; min-width: 0; height: 48px; padding: 0; border: 0; border-top: 3px solid transparent; background: none; color: var(--fl-ink-2); }
nav button[aria-pressed='true'] { border-color: var(--fl-ink); color: var(--fl-ink); font-weight: 600; }
nav span { display: inline-flex; align-items: center; gap: 4px; }

@media (max-width: 1180px) { .told { display: none; } }
@media (max-width: 1500px) { .btn { font-size: 0; gap: 0; padding: 0 7px; } .seg button { padding: 0 9px; } }
@media (pointer: coarse) { .btn, .seg button { min-height: 44px; min-width: 44px; } :host(:not([pane])) { grid-template-rows: 56px minmax(0, 1fr); } .horizontal { top: -16px; height: 26px; } .horizontal::before { top: 9px; } .horizontal::after { top: 13px; } }
@media (forced-colors: active) { .grip::after { forced-color-adjust: none; background: CanvasText; } :is(.seg button, .btn)[aria-pressed='true'] { outline: 2px solid Highlight; outline-offset: -2px; } nav button[aria-pressed='true'] { border-color: Highlight; } }
`;
