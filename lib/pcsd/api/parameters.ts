import { isJsonObject } from '../../os/json.js';
import { BadRequest } from '../files.js';

/**
 * The parameters of an API command. Each accessor checks the type.
 * @throws BadRequest
 */
export class Parameters {
  private readonly unread: Set<string>;

  constructor(private readonly given: Readonly<Record<string, unknown>>) {
    this.unread = new Set(Object.keys(given));
  }

  private take<T>(name: string, kind: string, is: (value: unknown) => value is T): T | undefined {
    this.unread.delete(name);
    const value = Object.hasOwn(this.given, name) ? this.given[name] : undefined;
    if (value === undefined || value === null) return undefined;
    if (!is(value)) throw new BadRequest(`'${name}' must be ${kind}`);
    return value;
  }

  text(name: string): string {
    const value = this.optional(name);
    if (value === undefined) throw new BadRequest(`'${name}' is missing`);
    return value;
  }

  optional(name: string): string | undefined {
    const isText = (value: unknown): value is string | number => ['string', 'number'].includes(typeof value);
    return this.take(name, 'a string', isText)?.toString();
  }

  /** @param absent the default */
  flag(name: string, absent = false): boolean {
    return this.take(name, 'a boolean', (value): value is boolean => typeof value === 'boolean') ?? absent;
  }

  requiredFlag(name: string): boolean {
    if ((this.given[name] ?? null) === null) throw new BadRequest(`'${name}' is missing`);
    return this.flag(name);
  }

  list(name: string): readonly string[] {
    const isList = (value: unknown): value is string[] =>
      Array.isArray(value) && value.every((each) => typeof each === 'string');
    return this.take(name, 'a list of strings', isList) ?? [];
  }

  /** `name=value`, as `pcs` takes them. */
  pairs(name: string): string[] {
    return pairsOf(this.take(name, 'an object', isJsonObject) ?? {});
  }

  object(name: string): Parameters {
    return new Parameters(this.take(name, 'an object', isJsonObject) ?? {});
  }

  objects(name: string): readonly Parameters[] {
    const isList = (value: unknown): value is Record<string, unknown>[] =>
      Array.isArray(value) && value.every(isJsonObject);
    return (this.take(name, 'a list of objects', isList) ?? []).map((each) => new Parameters(each));
  }

  /** A list of lists, flattened. */
  lists(name: string): readonly string[] {
    const isLists = (value: unknown): value is string[][] =>
      Array.isArray(value) &&
      value.every((list) => Array.isArray(list) && list.every((each) => typeof each === 'string'));
    return (this.take(name, 'a list of lists', isLists) ?? []).flat();
  }

  /** The unread parameters, as `name=value`. */
  rest(): string[] {
    const names = [...this.unread];
    this.unread.clear();
    return pairsOf(Object.fromEntries(names.map((name) => [name, this.given[name]])));
  }

  /**
   * Rejects unread parameters, which would otherwise be silently ignored.
   * @throws BadRequest
   */
  end(): void {
    if (this.unread.size > 0) throw new BadRequest(`unknown parameters: ${[...this.unread].join(', ')}`);
  }
}

function pairsOf(values: Readonly<Record<string, unknown>>): string[] {
  return Object.entries(values).flatMap(([name, value]) => {
    if (value === null) return [];
    if (typeof value === 'object') throw new BadRequest(`'${name}' must be a string`);
    return [`${name}=${value}`];
  });
}
