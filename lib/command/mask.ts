/** Masks the text that leaves a command's process. Secrets are collected only when there is text to print. */

import {
  type IsPublic,
  publicWordsOf,
  type Secret,
  SecretSearch,
  secretsIn,
  type TextMask,
} from '../../cib/options/secret-text.js';
import { tryOrUndefined } from '../../cib/result/error.js';
import type { Element } from '../../cib/xml/element.js';
import type { CibClient } from '../clients/cib/client.js';
import { withCall } from '../clients/cib/forced.js';
import { InputScanner } from './input-scanner.js';

/** What has been collected for one pattern of names. */
interface Collection {
  readonly names: RegExp;
  readonly search: SecretSearch;
  readonly scanner: InputScanner;
  readonly scanned: WeakSet<Element>;
  scannedInputs: number;
}

const CONFIGURATION_PARTS = ['configuration', 'resources', 'nodes', 'alerts', 'crm_config'];

export class Mask {
  private readonly inputs: ((scanner: InputScanner) => void)[] = [];
  private readonly unread = new Map<string, () => Element | undefined>();
  /** The latest part of a configuration from each source. */
  private readonly parts = new Map<string, Element>();
  private collection: Collection | undefined;
  private isInConfiguration: IsPublic | undefined;

  /**
   * @param names of the secret parameters; undefined turns masking off
   * @param keptOutside the values that `cibsecret` stores for a part of the configuration
   */
  constructor(
    private readonly names: () => RegExp | undefined,
    private readonly keptOutside: (part: Element) => readonly Secret[] = () => [],
  ) {}

  addInput(scan: (scanner: InputScanner) => void): this {
    this.inputs.push(scan);
    return this;
  }

  /** @param source replaces the earlier part from there */
  addConfiguration(source: string, read: () => Element | undefined): void {
    this.unread.set(source, read);
  }

  /** Wraps a client, so that the mask knows the configuration that a command has read. It sends no request itself. */
  watching<Client extends CibClient>(client: Client): Client {
    return withCall(client, async (request) => {
      const reply = await client.call(request);
      const part = reply.output?.name === 'cib' ? reply.output.child('configuration') : reply.output;
      if (part && CONFIGURATION_PARTS.includes(part.name)) this.addConfiguration(part.name, () => part);
      return reply;
    });
  }

  /** Masks the secrets of the input and of the configuration. */
  readonly hide: TextMask = (text) => (text === '' ? text : (this.collectAll()?.search.inMessage(text) ?? text));

  /** Masks only the secrets of the input. */
  readonly hideInput: TextMask = (text) => (text === '' ? text : (this.collectInput()?.search.inputIn(text) ?? text));

  private collectInput(): Collection | undefined {
    const names = this.names();
    if (!names) return undefined;
    if (this.unread.size > 0) this.readParts();
    if (this.collection?.names.source !== names.source) this.collection = this.emptyCollection(names);
    const { collection, inputs } = this;
    while (collection.scannedInputs < inputs.length) inputs[collection.scannedInputs++]?.(collection.scanner);
    return collection;
  }

  private collectAll(): Collection | undefined {
    const collection = this.collectInput();
    for (const part of this.parts.values()) {
      if (!collection || collection.scanned.has(part)) continue;
      collection.scanned.add(part);
      collection.search.addStored([...secretsIn(part, collection.names), ...this.keptOutside(part)]);
    }
    return collection;
  }

  private readParts(): void {
    for (const [source, read] of this.unread) {
      const part = tryOrUndefined(read);
      if (part) this.parts.set(source, part);
    }
    this.unread.clear();
    this.isInConfiguration = undefined;
  }

  private emptyCollection(names: RegExp): Collection {
    this.isInConfiguration = undefined;
    const search = new SecretSearch((word, place) => {
      if (scanner.isHeadWord(word)) return true;
      this.isInConfiguration ??= publicWordsOf([...this.parts.values()], names);
      return this.isInConfiguration(word, place);
    });
    const scanner: InputScanner = new InputScanner(names, search);
    return { names, search, scanner, scanned: new WeakSet(), scannedInputs: 0 };
  }
}

const hasJson = (value: unknown): value is { toJSON(): unknown } =>
  typeof value === 'object' && value !== null && 'toJSON' in value && typeof value.toJSON === 'function';

/** The value of a pair. A short secret is recognised only by its name. */
function maskedAfter(name: unknown, value: string, hide: TextMask): string {
  if (typeof name !== 'string') return hide(value);
  const masked = hide(`${name}=${value}`);
  return masked.startsWith(`${name}=`) ? masked.slice(name.length + 1) : hide(value);
}

/** Masks each text of plain data. Searching its JSON instead could break the syntax. */
export function maskedData<Value>(given: Value, hide: TextMask): Value {
  const value = hasJson(given) ? given.toJSON() : given;
  if (typeof value === 'string') return hide(value) as Value;
  if (Array.isArray(value)) return value.map((item) => maskedData(item, hide)) as Value;
  if (typeof value !== 'object' || value === null) return value as Value;
  const name = 'name' in value ? value.name : undefined;
  const entries = Object.entries(value).map(([key, item]) => [
    hide(key),
    key === 'value' && typeof item === 'string' ? maskedAfter(name, item, hide) : maskedData(item, hide),
  ]);
  return Object.fromEntries(entries) as Value;
}

/** A copy with each attribute value and text masked. */
export function maskedElement(element: Element, hide: TextMask): Element {
  const copy = element.clone();
  for (const each of copy.walk()) {
    for (const [name, value] of [...each.attributes()])
      each.set(name, name === 'value' ? maskedAfter(each.get('name'), value, hide) : hide(value));
    for (const child of each.children) if (child.kind !== 'element') child.text = hide(child.text);
  }
  return copy;
}
