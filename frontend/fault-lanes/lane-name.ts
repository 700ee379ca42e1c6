import { html, type TemplateResult } from 'lit';

/** The number of characters from which a name may not fit. */
const LONG_NAME = 13;

const TAIL = 4;

/** Renders a name that loses its middle if it does not fit, because numbered names differ at their end. */
export function laneName(name: string): TemplateResult {
  if (name.length < LONG_NAME) return html`<b title=${name}>${name}</b>`;
  const letters = Array.from(name);
  return html`<b class="long" title=${name}><span class="sr">${name}</span
    ><span aria-hidden="true" class="start">${letters.slice(0, -TAIL).join('')}</span
    ><span aria-hidden="true">${letters.slice(-TAIL).join('')}</span></b>`;
}
