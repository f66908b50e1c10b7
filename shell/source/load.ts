/** Enters statements into a configuration as `apply` does, but goes on after an error. */

import { CibError, errorsIn } from '../../cib/result/error.js';
import type { Element } from '../../cib/xml/element.js';
import { detectRename, keysIn, reviseThrough } from '../../lib/editing/edits.js';
import { assignIds, idOf, NODE, objectKey, type PlacedDraft } from '../../lib/editing/objects.js';
import { Configuration, existingOf, Workspace } from '../../lib/editing/workspace.js';
import { adviseIntervals, findMetadata } from '../agents/complete.js';
import { type Statement, splitStatements } from '../syntax/read.js';
import { Entries, type Entry, type Source } from './entries.js';
import { Placeholders } from './placeholders.js';
import type { Surroundings } from './surroundings.js';

export interface Loaded {
  readonly entries: Entries;
  readonly workspace: Workspace;
  readonly placeholders: Placeholders;
  /** Syntax errors, and the statements that the configuration refuses. */
  readonly errors: readonly CibError[];
  /** The files or the surroundings define nodes, so any other name of a node is a mistake. */
  readonly knowsNodes: boolean;
}

/** Identifies a statement across loads of the same text. */
export const keyOf = ({ file, line }: Entry | PlacedDraft): string => `${line} ${file}`;

/** A fencing topology for all nodes needs one. */
const SOME_NODE = ['node'];

/** @param skipped the statements to replace by placeholders, by `keyOf` */
export async function load(
  sources: readonly Source[],
  { base, covered, context, env, deployed, opened }: Surroundings,
  skipped: ReadonlySet<string> = new Set(),
): Promise<Loaded> {
  const declaresNodes = sources.some(({ text }) => /^[^\S\r\n]*(?:node\s|(?:xml\s+)?<node\s)/im.test(text));
  const mayKnowNodes = declaresNodes || context.nodes().length > 0;
  const entries = new Entries(sources, mayKnowNodes ? context : { ...context, nodes: () => SOME_NODE });
  const drafts = entries.drafts.filter((draft) => !skipped.has(keyOf(draft)));
  if (deployed) adoptReferencedIds(drafts, deployed);
  const workspace = new Workspace(base);
  const placeholders = new Placeholders();
  const errors = [...entries.errors];
  for (const { element } of drafts)
    await adviseIntervals(element, (resource) => findMetadata(resource, { env }), workspace);
  const isUnusable = (entry: Entry): boolean => entry.isBroken || skipped.has(keyOf(entry));
  const isStated = (id: string): boolean => entries.of(id).some((entry) => entry.kind && !isUnusable(entry));
  const isKept = (id: string): boolean => entries.of(id).some(isUnusable);
  const part = workspace.objects.filter((object) => covered.has(objectKey(object)) && !isKept(object.id));
  const draftsIn = (source: Source): PlacedDraft[] =>
    new Entries([source], context).drafts.filter(({ kind, element }) => !isKept(idOf(kind, element)));
  const renaming = opened && (await detectRename(workspace, async () => draftsIn(opened), drafts));
  workspace.edit((editor) => {
    for (const entry of entries.all.filter(isUnusable))
      placeholders.add(editor, { ...entry, ids: entry.ids.filter((id) => !isStated(id)) });
    const refuse = (error: CibError): void => void errors.push(error);
    const onOmitted = ({ kind, element, file, line }: PlacedDraft): void => {
      const entry = entries.at(file, line);
      if (entry) placeholders.add(editor, { ...entry, kind, ids: [idOf(kind, element)] });
    };
    const onDangling = (dangling: readonly CibError[]): void => dangling.forEach(refuse);
    const shown =
      covered.size > 0 ? keysIn(opened && covered.size < workspace.objects.length ? draftsIn(opened) : []) : undefined;
    const options = { refuse, onOmitted, shown, ...(opened && { onDangling }) };
    try {
      return reviseThrough(editor, renaming, drafts, part, options).changed;
    } catch (error) {
      if (!(error instanceof CibError)) throw error;
      errors.push(...errorsIn(error));
      return [];
    }
  });
  // A statement that refers to itself is the cause of its own placeholder.
  const defines = (entry: Entry | undefined, id: string): boolean =>
    entry?.kind !== undefined && entry.ids.includes(id);
  const isFollowUp = ({ code, place: { word = '', file, line = 0 } }: CibError): boolean =>
    code === 'ENXIO' && placeholders.ids.has(word) && !defines(entries.at(file, line), word);
  const knowsNodes = context.nodes().length > 0 || entries.all.some(({ kind }) => kind === NODE);
  const own = errors.filter((error) => !isFollowUp(error));
  return {
    entries,
    workspace,
    placeholders,
    knowsNodes,
    errors: opened ? withoutHidden(own, entries, opened, base) : own,
  };
}

const textOf = ({ comments, line }: Statement): string => [...comments, line.text].join('\n');

/** ACLs can hide an object that a readable statement names. That is no error until the statement is edited. */
function withoutHidden(errors: CibError[], entries: Entries, opened: Source, base: Element): CibError[] {
  if (errors.length === 0) return errors;
  const readable = new Configuration(base);
  const unedited = new Set(splitStatements(opened).map(textOf));
  return errors.filter(({ code, place: { word, file, line = 0 } }) => {
    const isMissing = code === 'ENXIO' && word !== undefined && !readable.findResource(word);
    const statement = entries.at(file, line)?.statement;
    return !(isMissing && statement && unedited.has(textOf(statement)));
  });
}

/**
 * Gives the drafts' elements those ids of the deployed CIB that the drafts refer to.
 * `apply` keeps the ids inside an object that it replaces, so an `id-ref` may name one that only the cluster has.
 */
function adoptReferencedIds(drafts: readonly PlacedDraft[], deployed: Element): void {
  const elements = drafts.flatMap(({ element }) => [...element.walk()]);
  const wanted = new Set(elements.flatMap((element) => element.get('id-ref') ?? []));
  for (const { id = '' } of elements) wanted.delete(id);
  if (wanted.size === 0) return;
  const configuration = new Configuration(deployed);
  for (const draft of drafts) {
    const old = existingOf(configuration, draft)?.element;
    if (!old?.some(({ id = '' }) => wanted.has(id))) continue;
    const replacement = draft.element.clone();
    assignIds(replacement, old, new Set<string>());
    const ids = [...replacement.walk()].map(({ id = '' }) => id);
    for (const [at, element] of [...draft.element.walk()].entries()) {
      const id = ids[at] ?? '';
      if (wanted.has(id)) element.set('id', id);
    }
  }
}
