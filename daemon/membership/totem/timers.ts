/** The named timers of a state machine. The earliest is its deadline. */
export class Timers<Name extends string> {
  private readonly times = new Map<Name, number>();

  set(name: Name, at: number): void {
    this.times.set(name, at);
  }

  cancel(...names: readonly Name[]): void {
    for (const name of names) this.times.delete(name);
  }

  /** Whether any of these timers is set. */
  has(...names: readonly Name[]): boolean {
    return names.some((name) => this.times.has(name));
  }

  clear(): void {
    this.times.clear();
  }

  get deadline(): number | undefined {
    let first: number | undefined;
    for (const at of this.times.values()) if (first === undefined || at < first) first = at;
    return first;
  }

  /** Remove and return the earliest expired timer. */
  due(now: number): Name | undefined {
    let found: Name | undefined;
    let first = now;
    for (const [name, at] of this.times) {
      if (at > first || (at === first && found !== undefined)) continue;
      found = name;
      first = at;
    }
    if (found !== undefined) this.times.delete(found);
    return found;
  }
}
