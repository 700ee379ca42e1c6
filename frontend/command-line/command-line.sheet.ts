import { css } from 'lit';

// A sheet of the shadow root only: as a .css file the build would also put it into the page.
export const sheet = css`
:host { display: grid; grid-template-rows: minmax(0, max-content) max-content; align-content: start; position: relative; min-height: 34px; box-sizing: border-box; container-type: inline-size; --paper: light-dark(#14181a, #0a0d0e); --chalk: #e6e9e7; --chalk-2: #a9b3b5; --rule: #4a5458; background: var(--paper); color: var(--chalk); font: 400 var(--fl-console-size, 13px)/var(--fl-console-line, 20px) var(--fl-mono); letter-spacing: -.01em; }
.scroll { position: relative; overflow: hidden auto; overflow-anchor: none; padding: 0 16px; scrollbar-color: var(--rule) transparent; scrollbar-width: thin; display: flex; flex-direction: column; }
.scroll:focus-visible, .wide:focus-visible { outline: 2px solid #86b6ff; outline-offset: -2px; }
.scroll > :first-child { margin-top: auto; }
pre { margin: 0; font: inherit; white-space: pre-wrap; overflow-wrap: anywhere; }
.unbroken { display: inline-block; max-width: 100%; }
.line, .queued { display: flex; align-items: start; gap: 16px; padding-top: 6px; }
.line pre, .queued pre { flex: 1; min-width: 0; }
.note { flex: none; color: var(--chalk-2); }
.queued { color: var(--chalk-2); }
.progress { padding-top: 6px; color: #d9cb85; }
.p { color: #7fc9bc; white-space: pre; }

.simulator-only { flex: none; padding: 0 5px; border: 1px dotted; border-radius: 3px; color: #d9cb85; font: 400 11px/17px var(--fl-sans); letter-spacing: 0; white-space: nowrap; }
.choices .simulator-only { display: block; width: fit-content; color: inherit; }

/* A styled scrollbar stays visible where the system hides its own. The standard properties would override the style. */
.wide { overflow: auto hidden; scrollbar-color: var(--chalk-2) var(--rule); padding-bottom: 4px; color: #d3d9d8; }
@supports selector(::-webkit-scrollbar) { .wide { scrollbar-color: auto; } }
.wide::-webkit-scrollbar { height: 10px; border-radius: 5px; background: #2a3235; }
.wide::-webkit-scrollbar-thumb { border-radius: 5px; background: var(--chalk-2); }
/* Flipped twice, so that the scrollbar is above the table: the end of a long table is out of sight. */
.wide.table, .wide.table > table { transform: scaleY(-1); }
.wide.table { padding: 4px 0 0; }
table { border-collapse: collapse; }
th { padding: 0 10px 0 0; font-weight: 400; text-align: left; vertical-align: bottom; color: var(--chalk-2); border-bottom: 1px solid var(--rule); }
td { padding: 0 10px 0 0; white-space: pre; vertical-align: top; }
td.long { min-width: 32ch; white-space: pre-wrap; }
.r { text-align: right; }
th:last-child, td:last-child { padding-right: 2px; }
dl { display: grid; grid-template-columns: max-content minmax(0, 1fr); gap: 0 20px; margin: 0 0 8px; }
dt { color: var(--chalk-2); }
dd { margin: 0; overflow-wrap: anywhere; white-space: pre-wrap; }

.box { margin: 2px 0 4px -13px; padding: 0 0 0 10px; border-left: 3px solid; }
.box b { font-weight: 500; }
.box summary { width: fit-content; font: 400 13px/24px var(--fl-sans); letter-spacing: 0; color: var(--chalk-2); cursor: pointer; }
.box p { margin: 1px 0 0; font: 400 13px/19px var(--fl-sans); letter-spacing: 0; color: #d3d9d8; }
.detail [aria-hidden='true'] { white-space: pre; overflow: hidden; }
.detail { padding: 2px 0; font-size: 12px; line-height: 18px; color: #d98e7b; }
/* Whether this button is shown depends on the layout, so it must not change the layout. */
form:has(> .below) > .hints { visibility: hidden; }
.below { position: absolute; right: 16px; top: 3px; height: 24px; padding: 0 10px; border: 1px solid var(--rule); border-radius: 12px; background: #1c2225; color: var(--chalk); font: 500 12px/22px var(--fl-sans); letter-spacing: 0; cursor: pointer; }
.below:hover { border-color: var(--chalk-2); }
.error { border-color: #ff6b43; color: #ff9a83; }
.absent { border-left-style: dotted; border-color: #d2c273; color: #d9cb85; }
.fault { border-color: #8d989c; color: #c3cacb; }

form { position: relative; display: flex; align-items: baseline; padding: 5px 16px 8px; min-width: 0; border-top: 1px solid transparent; }
/* The copy behind the text gives the field its height. */
.field { position: relative; flex: 1; min-width: 0; max-height: min(240px, 40vh); overflow: hidden auto; scrollbar-color: var(--rule) transparent; scrollbar-width: thin; }
textarea, .ghost { white-space: pre-wrap; overflow-wrap: anywhere; }
textarea { position: absolute; inset: 0; width: 100%; height: 100%; box-sizing: border-box; margin: 0; border: 0; padding: 0; overflow: hidden; resize: none; background: none; font: inherit; letter-spacing: inherit; color: var(--chalk); caret-color: var(--chalk); outline: none; }
form:focus-within { box-shadow: inset 3px 0 0 #86b6ff; }
.ghost { min-height: 20px; pointer-events: none; color: #8d999e; }
.ghost span { visibility: hidden; }
.ghost i { position: absolute; font-style: normal; white-space: pre; }
.hints, .says { flex: none; padding-left: 16px; font: 400 12px/20px var(--fl-sans); letter-spacing: 0; color: #9aa5a8; white-space: nowrap; }
.last { position: absolute; right: 16px; bottom: 8px; background: var(--paper); } /* a script needs the width */
.over { flex: none; padding-left: 16px; font: 500 12px/20px var(--fl-sans); letter-spacing: 0; color: #ff9a83; white-space: nowrap; }
kbd { font: 400 11px/16px var(--fl-mono); padding: 0 4px; border: 1px solid var(--rule); border-bottom-width: 2px; border-radius: 3px; color: #c0c8c9; }
.choices { position: absolute; z-index: 1; left: 16px; right: 16px; bottom: 100%; max-height: min(144px, 100cqh); overflow: auto; margin: 0; padding: 4px; list-style: none; display: grid; grid-template-columns: repeat(auto-fill, minmax(26ch, 1fr)); background: #1c2225; border: 1px solid var(--rule); border-radius: 4px; box-shadow: 0 -8px 24px -6px rgb(0 0 0 / .6); }
.choices[data-below] { top: 100%; bottom: auto; box-shadow: none; }
.choices li { padding: 1px 6px; border-radius: 2px; cursor: pointer; overflow: hidden; text-overflow: ellipsis; white-space: nowrap; }
.choices [aria-selected='true'] { background: #e6e9e7; color: #14181a; }
.sr { position: absolute; width: 1px; height: 1px; overflow: hidden; clip-path: inset(50%); }
@container (max-width: 560px) { .hints { display: none; } }
@container (max-width: 480px) { .line:has(> .simulator-only) { flex-wrap: wrap; row-gap: 0; } .line:has(> .simulator-only) > pre { flex-basis: 100%; } }
@media (pointer: coarse) { textarea, .ghost { font-size: 16px; min-height: 32px; } } /* below 16 px a phone zooms the page */
@media (prefers-contrast: more) { :host { --chalk-2: var(--chalk); } .hints, .ghost { color: var(--chalk); } }
@media (forced-colors: active) { form { border-color: CanvasText; } form:focus-within { outline: 2px solid Highlight; outline-offset: -2px; } .choices [aria-selected='true'] { forced-color-adjust: none; background: Highlight; color: HighlightText; } }
`;
