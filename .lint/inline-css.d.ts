// Vaadin's build turns a style sheet imported with ?inline into a value for Lit.
declare module '*.css?inline' {
  const styles: import('lit').CSSResultGroup;
  export default styles;
}
