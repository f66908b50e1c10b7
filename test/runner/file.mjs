/** What test files import in the place of tap: its `t` is the test that the file at hand is. */
import { t as all } from 'tap';

export * from 'tap';

let current = all;

export function begin(t) {
  current = t;
}

export const t = new Proxy(all, {
  get(_, name) {
    const value = current[name];
    return typeof value === 'function' ? value.bind(current) : value;
  },
  set: (_, name, value) => Reflect.set(current, name, value),
});

// biome-ignore lint/style/noDefaultExport: tap has it
export default t;
