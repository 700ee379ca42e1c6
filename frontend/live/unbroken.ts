import { html } from 'lit';

/** A name that is wider than its line wraps between the words that it consists of. */
const breakable = (word: string) => (word.length < 28 ? word : word.split(/(?<=[a-z])(?=[A-Z])|(?<=\w[\\,])/).map((part) => html`${part}<wbr>`));

/** Keeps cmdlet and parameter names on one line: browsers would wrap after their hyphen. Needs a style for `.unbroken`. */
export const unbroken = (text = '') =>
  text.split(/(\s+|(?<=\))(?=\.))/).map((word) => (/-[A-Za-z]/.test(word) ? html`<span class="unbroken">${breakable(word)}</span>` : word));
