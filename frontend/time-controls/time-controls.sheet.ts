import { css } from 'lit';

// A sheet of the shadow root only: as a .css file the build would also put it into the page.
export const sheet = css`
:host { display: block; container-type: inline-size; color: var(--fl-ink); font: 400 var(--fl-text-s) var(--fl-sans); }
.bar { display: flex; align-items: center; gap: 8px; min-width: 0; }
time { flex: none; box-sizing: border-box; height: 30px; padding: 0 6px; border: 1px solid var(--past-line, var(--fl-line)); border-radius: var(--fl-radius-s); background: var(--past-tint, var(--fl-raised)); font: 500 20px/28px var(--fl-mono); letter-spacing: -.04em; }
.day { flex: none; font-weight: 600; white-space: nowrap; }
time small { font-size: 14px; font-weight: 400; color: var(--fl-ink-3); }
.state { flex: 0 1 auto; min-width: 12px; display: inline-flex; align-items: center; gap: 5px; font-weight: 500; white-space: nowrap; overflow: hidden; }
.state > span { overflow: hidden; text-overflow: ellipsis; }
.state svg { flex: none; width: 12px; height: 12px; }
button { font: inherit; color: inherit; cursor: pointer; }
button:focus-visible { outline: 2px solid var(--fl-focus); outline-offset: 2px; }
.btn { flex: none; display: inline-flex; align-items: center; justify-content: center; gap: 5px; height: 30px; min-width: 30px; padding: 0 6px; border: 1px solid var(--fl-line); border-radius: var(--fl-radius-m); background: var(--fl-raised); font-weight: 500; transition: border-color var(--fl-fast); white-space: nowrap; }
.btn:hover:enabled { border-color: var(--fl-line-strong); }
.btn.primary { background: var(--fl-ink); border-color: var(--fl-ink); color: var(--fl-ground); }
.btn + .btn { margin-left: -4px; }
.word { display: none; }
button:disabled { opacity: .45; cursor: default; }
svg.ic { flex: none; width: 16px; height: 16px; fill: none; stroke: currentColor; stroke-width: 1.5; stroke-linecap: round; stroke-linejoin: round; }
.seg { flex: none; display: inline-flex; padding: 1px; gap: 1px; border: 1px solid var(--fl-line); border-radius: var(--fl-radius-m); background: var(--fl-sunken); }
.seg button { border: 0; background: none; height: 26px; padding: 0 8px; border-radius: 3px; font-size: var(--fl-text-xs); color: var(--fl-ink-2); }
.seg button[aria-pressed='true'] { background: var(--fl-raised); color: var(--fl-ink); font-weight: 500; box-shadow: 0 0 0 1px var(--fl-line); }
.next { flex: 1 0 130px; min-width: 0; display: -webkit-box; -webkit-box-orient: vertical; -webkit-line-clamp: 3; font-size: var(--fl-text-xs); line-height: 14px; color: var(--fl-ink-2); overflow: hidden; }
.next .when { font-family: var(--fl-mono); letter-spacing: -.03em; word-spacing: -.3em; }
/* With a fixed size, a tick of the clock lays out only this bar and not the whole page. */
@container (min-width: 521px) { .bar { contain: size layout; height: 44px; } }
@container (min-width: 860px) { .word { display: inline; } .btn { padding: 0 9px 0 7px; } }
@container (max-width: 520px) { .next { display: none; } }
@container (max-width: 580px) { .day + time small, .day ~ .state > span { display: none; } }
@container (max-width: 400px) { .day { width: min-content; font-size: 11px; line-height: 12px; text-align: center; white-space: normal; } .state > span, time small { display: none; } }
@media (pointer: coarse) { time { height: 44px; line-height: 42px; } .btn, .seg button { height: 44px; min-width: 44px; } .seg { padding: 0; } }
@container (max-width: 370px) { .bar { gap: 6px; } .seg { flex: 1; min-width: 0; } .seg button { flex: 1 1 0; min-width: 0; padding: 0 4px; } }
@media (forced-colors: active) { .btn.primary { border-width: 2px; } .seg button[aria-pressed='true'] { outline: 2px solid Highlight; outline-offset: -2px; } }
`;
