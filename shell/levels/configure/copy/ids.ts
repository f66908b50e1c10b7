/** Derives the ids of a copy from those of the original. */

/** Replaces names where no letter adjoins them, longest first. An id without any of them gets the prefix. */
export function idReplacer(names: ReadonlyMap<string, string>, prefix: string): (id: string) => string {
  const sources = [...names.keys()].sort((a, b) => b.length - a.length).map((name) => name.replace(/\W/g, '\\$&'));
  const pattern = new RegExp(`(?<![a-zA-Z])(?:${sources.join('|')})(?![a-zA-Z])`, 'g');
  return (id) => {
    const replaced = id.replace(pattern, (name) => names.get(name) ?? name);
    return replaced === id ? `${prefix}-${id}` : replaced;
  };
}

/** The words in which two ids differ: `shop` and `blog` for `g-shop` and `g-blog`. */
export function stemsOf(from: string, to: string): [from: string, to: string] {
  let [old, fresh] = [from.split(/([-_.])/), to.split(/([-_.])/)];
  const share = (at: number): boolean => old.length > 1 && fresh.length > 1 && old.at(at) === fresh.at(at);
  while (share(0)) [old, fresh] = [old.slice(1), fresh.slice(1)];
  while (share(-1)) [old, fresh] = [old.slice(0, -1), fresh.slice(0, -1)];
  const stems: [string, string] = [old.join(''), fresh.join('')];
  return stems.every((stem) => /^[a-z]/i.test(stem)) ? stems : [from, to];
}
