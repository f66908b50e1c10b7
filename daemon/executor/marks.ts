/** What the executor remembers of a resource for the rest of this boot: see `started.ts` and `uncertain.ts`. */
export type Mark = 'started' | 'uncertain';

/** The resources that have one mark. */
export class Marked {
  private readonly ids: Set<string>;

  constructor(
    known: Iterable<string>,
    private readonly onChange: (resource: string, isSet: boolean) => void,
  ) {
    this.ids = new Set(known);
  }

  has(resource: string): boolean {
    return this.ids.has(resource);
  }

  set(resource: string, isSet: boolean): void {
    if (this.ids.has(resource) === isSet) return;
    if (isSet) this.ids.add(resource);
    else this.ids.delete(resource);
    this.onChange(resource, isSet);
  }
}
