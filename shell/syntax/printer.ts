import { MEMBERS } from '../../cib/document/elements.js';
import { maskedCopy, secretFields } from '../../cib/options/secrets.js';
import { namesOf, ownId } from '../../cib/references/names.js';
import { CibError } from '../../cib/result/error.js';
import type { Element } from '../../cib/xml/element.js';
import {
  areCompeting,
  assignIds,
  type CompareObjects,
  type ConfiguredObject,
  commentsOf,
  inDisplayOrder,
  isValidId,
  NODE,
  normalized,
  OPTION_KINDS,
  objectsOf,
  REFERENCE,
  resolveReferences,
} from '../../lib/editing/objects.js';
import { splitWords } from '../grammar/words.js';
import { isShowable, shownComment } from './comment.js';
import { equivalenceKey } from './equivalence.js';
import type { ParseContext } from './kind.js';
import { syntaxOf } from './kinds.js';
import { type Paint, PLAIN } from './paint.js';
import { kindOfDefaults, readObject } from './read.js';
import { sameMeaning } from './sameness.js';
import type { PrintOptions } from './text.js';
import { vocabularyOf } from './vocabulary.js';
import { xmlLines } from './xml_text.js';

/** A line continuation. */
const BREAK = ' \\\n\t';
const XML_BREAK = ' \\\n';

/**
 * A CIB as crm syntax; valid as long as the CIB does not change.
 */
export class ConfigurationPrinter {
  readonly objects: readonly ConfiguredObject[];
  private readonly cib: Element;
  private readonly byId = new Map<string, ConfiguredObject>();
  private references: ReadonlySet<string> | undefined;
  private readonly context: ParseContext;
  private readonly nodes: readonly string[];
  /** Results of the round-trip check, by equivalence key. */
  private readonly roundTripCache = new Map<string, boolean>();

  constructor(
    cib: Element,
    /** Names of attributes whose values are not shown. */
    private readonly secret?: RegExp,
  ) {
    this.cib = normalized(cib);
    this.objects = objectsOf(this.cib);
    for (const object of this.objects) {
      if (object.kind !== NODE && !this.byId.has(object.id)) this.byId.set(object.id, object);
    }
    this.nodes = this.objects
      .flatMap(({ kind, element }) => (kind === NODE ? [element.get('uname') ?? ''] : []))
      .sort();
    this.context = {
      vocabulary: vocabularyOf(cib.get('validate-with')),
      provider: () => 'heartbeat',
      nodes: () => this.nodes,
      isOperationDefaults: () => false,
    };
  }

  /** Sorts by kind, then by id or `compare`. Option sets whose order decides precedence keep their CIB order. */
  sorted(objects: readonly ConfiguredObject[] = this.objects, compare?: CompareObjects): ConfiguredObject[] {
    const sorted = inDisplayOrder(objects, compare);
    for (const sets of this.competingSets) {
      const chosen = new Set(sorted);
      const inOrder = sets.filter((set) => chosen.has(set));
      const first = sorted.findIndex(({ kind }) => kind === sets[0]?.kind);
      for (const [at, set] of inOrder.entries()) sorted[first + at] = set;
    }
    return sorted;
  }

  /** For each kind of option set whose order matters: its sets, in that order. */
  get competingSets(): ConfiguredObject[][] {
    return OPTION_KINDS.map((each) => this.objects.filter(({ kind }) => kind === each)).filter((sets) =>
      areCompeting(sets.map(({ element }) => element)),
    );
  }

  /** The text of an object of the original CIB. */
  textOf(original: ConfiguredObject): string {
    const known = this.byId.get(original.id);
    return this.text(known?.kind === original.kind ? known : { ...original, element: normalized(original.element) });
  }

  /** An object's statement, in XML if crm syntax cannot express all of it. */
  text(object: ConfiguredObject, paint: Paint = PLAIN): string {
    if (secretFields(object.element, this.secret).length === 0) return this.render(object, object, paint);
    const element = maskedCopy(object.element, this.secret);
    // XML is indented by its depth.
    element.parent = object.element.parent;
    return this.render({ ...object, element }, object, paint);
  }

  private render(object: ConfiguredObject, original: ConfiguredObject, paint: Paint): string {
    const plain = this.expressibleParts(original);
    const lines = plain && (paint !== PLAIN || object !== original) ? this.parts(object, paint) : plain;
    if (!lines) return `${paint.keyword('xml')} ${this.inSection(object, xmlLines(object.element)).join(XML_BREAK)}`;
    return [...commentsOf(object.element).map(shownComment), lines.join(BREAK)].join('\n');
  }

  /** Wraps a defaults set in its section if the parser would otherwise confuse rsc_defaults and op_defaults. */
  private inSection({ kind, element }: ConfiguredObject, lines: string[]): string[] {
    if ((kindOfDefaults(element, this.context) ?? kind) === kind) return lines;
    return [`<${kind.section}>`, ...lines, `</${kind.section}>`];
  }

  private parts({ kind, element }: ConfiguredObject, paint: Paint): string[] | undefined {
    const printOptions: PrintOptions = {
      paint,
      isReferredTo: (id) => this.referredIds.has(id),
      nodeCount: this.nodes.length,
    };
    return syntaxOf(kind).write(element, printOptions);
  }

  /** The ids of nested elements that are referenced elsewhere, and so must be printed. */
  private get referredIds(): ReadonlySet<string> {
    if (!this.references) {
      const found = new Set<string>();
      collectReferences(this.cib.child('configuration') ?? this.cib, found);
      this.references = new Set([...found].filter((id) => !this.byId.has(id)));
    }
    return this.references;
  }

  /** The referenced ids within one object, excluding its members. */
  private referencedIdsWithin(element: Element): string[] {
    if (this.referredIds.size === 0) return [];
    const parts = element.elements().flatMap((child) => (MEMBERS.has(child.name) ? [] : [...child.walk()]));
    return parts.flatMap((part) => ownId(part) ?? []).filter((id) => this.referredIds.has(id));
  }

  /** The statement's lines, if parsing them yields the same object. */
  private expressibleParts(object: ConfiguredObject): string[] | undefined {
    const { kind, id, element } = object;
    const parts = this.parts(object, PLAIN);
    if (!parts || (kind !== NODE && !isValidId(id))) return undefined;
    if (!commentsOf(element).every(isShowable)) return undefined;
    const text = parts.join(' ');
    return !text.includes('\n') && !text.endsWith('\\') && this.roundTripsCached(object, text) ? parts : undefined;
  }

  /** Whether a member of this object shares its id with another object. */
  private isAmbiguous({ element }: ConfiguredObject): boolean {
    return element.children.some(
      (child) =>
        child.kind === 'element' && MEMBERS.has(child.name) && this.byId.get(child.id ?? '')?.element !== child,
    );
  }

  /** Runs the round-trip check only once for each equivalence key. */
  private roundTripsCached(object: ConfiguredObject, text: string): boolean {
    const key =
      this.isAmbiguous(object) || this.referencedIdsWithin(object.element).length > 0
        ? undefined
        : equivalenceKey(object.element);
    if (key === undefined) return this.roundTrips(object, text);
    let answer = this.roundTripCache.get(key);
    if (answer === undefined) this.roundTripCache.set(key, (answer = this.roundTrips(object, text)));
    return answer;
  }

  private roundTrips({ kind, element }: ConfiguredObject, text: string): boolean {
    try {
      const draft = readObject(splitWords(text), this.context);
      if (this.referencedIdsWithin(draft.element).length < this.referencedIdsWithin(element).length) return false;
      for (const child of element.children) if (child.kind === 'comment') draft.element.append(child.clone());
      if (kind.element === 'meta_attributes' || kind.element === 'cluster_property_set') {
        if (!draft.element.get('id')) draft.element.set('id', kind.defaultId as string);
      }
      assignIds(draft.element, element, new Set());
      resolveReferences(draft.element, (id) => this.byId.get(id)?.element);
      return sameMeaning(element, draft.element, (child) => {
        if (child.name === 'operations' && child.flat.length + child.children.length === 0) return undefined;
        return child.name === REFERENCE ? this.byId.get(child.get('id') ?? '')?.element : child;
      });
    } catch (error) {
      if (error instanceof CibError) return false;
      throw error;
    }
  }
}

/**
 * A quick test that needs no printer, whose cost follows the size of the CIB. The other objects decide only whether an
 * object is printed as XML, and whether its parts show their ids, which begin with `$`.
 */
export function mayBeTextOf({ kind, element }: ConfiguredObject, statement: string, nodeCount: number): boolean {
  if (statement.startsWith('xml') || statement.includes('$')) return true;
  const options: PrintOptions = { paint: PLAIN, isReferredTo: () => false, nodeCount };
  return syntaxOf(kind).write(normalized(element), options)?.join(' ').trim() === statement;
}

function collectReferences(element: Element, found: Set<string>): void {
  const { name } = element;
  const reference = element.get(name === 'acl_permission' ? 'reference' : name === 'obj_ref' ? 'id' : 'id-ref');
  if (reference) found.add(reference);
  if (name === 'acl_permission') for (const id of namesOf(element, 'id')) found.add(id);
  for (const child of element.children) if (child.kind === 'element') collectReferences(child, found);
}

/** The whole configuration in crm syntax, with a final newline unless it is empty. */
export function showAll(cib: Element, secret?: RegExp, paint: Paint = PLAIN): string {
  const printer = new ConfigurationPrinter(cib, secret);
  return printer
    .sorted()
    .map((object) => `${printer.text(object, paint)}\n`)
    .join('');
}
