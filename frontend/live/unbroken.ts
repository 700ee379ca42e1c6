import { html } from 'lit';

/** Keeps cmdlet and parameter names on one line: browsers would wrap after their hyphen. Needs a style for `.unbroken`. */
export const unbroken = (text = '') =>
  text.split(/(\s+|(?<=\))(?=\.))/).map((word) => (/-[A-Za-z]/.test(word) ? html`<span class="unbroken">${word}</span>` : word));
