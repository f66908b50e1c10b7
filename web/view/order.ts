interface Timed {
  readonly time?: number | undefined;
}

export const newestFirst = (a: Timed, b: Timed): number => (b.time ?? 0) - (a.time ?? 0);
