/** The names of an object's maps and sets that hold something. A daemon that leaves an entry per request grows. */
export const nonEmptyCollections = (owner: object): string[] =>
  Object.entries(owner)
    .filter(([, value]) => (value instanceof Map || value instanceof Set) && value.size > 0)
    .map(([name]) => name);
