/**
 * Sets or removes an attribute of the root of a CIB that we have serialised, without the cost of parsing it. The CIB
 * may have the attribute already, as after a restore from a scheduler input.
 */
export const withRootAttribute = (cib: string, name: string, value: number | undefined): string =>
  cib.replace(/(?<=<cib)\s[^>]*/, (attributes) => {
    const others = attributes.replace(/\s([^\s=]+)="[^"]*"/g, (pair, found) => (found === name ? '' : pair));
    return value === undefined ? others : ` ${name}="${value}"${others}`;
  });
