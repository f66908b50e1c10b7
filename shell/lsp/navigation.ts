/** Renaming, and the outline. */
import { type DocumentSymbol, SymbolKind } from 'vscode-languageserver';
import { CibError } from '../../cib/result/error.js';
import { isValidId, objectKey } from '../../lib/editing/objects.js';
import { type Entry, isMonitor } from '../source/entries.js';
import { headSpan, placeOf, spansOf } from '../source/places.js';
import { type Name, type Occurrence, occurrencesOf } from './names.js';
import { rangeOf } from './positions.js';
import type { Project } from './projects.js';
import { occurrencesInSteps } from './test-names.js';

const refusal = (name: string, reason: string): CibError => new CibError('EINVAL', `Cannot rename ${name}: ${reason}`);

/**
 * The places that a rename changes.
 * @param steps those of the failover tests
 * @throws CibError if it could miss one
 */
export function renamedPlaces(project: Project, name: Name, steps: readonly Entry[]): Occurrence[] {
  const { entries, workspace, surroundings } = project;
  const broken = [...entries.all, ...steps].find(
    ({ isBroken, statement }) => isBroken && spansOf(statement?.line.text ?? '', name.text).length > 0,
  );
  if (broken) throw refusal(name.text, `correct the syntax error at ${broken.file}:${broken.line} first`);
  const places = occurrencesOf(project, name);
  if (places.every(({ kind }) => kind === 'node')) throw refusal(name.text, 'it is the name of a node');
  if (!places.some(({ defines }) => defines)) throw refusal(name.text, 'these files do not define it');
  const isPartial =
    surroundings.covered.size > 0 &&
    workspace.objects.some(
      (object) => !surroundings.covered.has(objectKey(object)) && entries.of(object.id).length === 0,
    );
  if (isPartial) throw refusal(name.text, 'this file has only a part of the configuration; use `configure rename`');
  return [...places, ...occurrencesInSteps(project, name, steps)];
}

/** @throws CibError if the id is invalid or in use */
export function checkNewId({ workspace, entries }: Project, { text }: Name, id: string): void {
  if (!isValidId(id)) throw refusal(text, `invalid id '${id}': expected a letter, then letters, digits, _, . or -`);
  if (id !== text && (workspace.ids.has(id) || entries.of(id).length > 0))
    throw refusal(text, `${id} is already in use`);
}

const SYMBOLS: Readonly<Record<string, SymbolKind>> = {
  nodes: SymbolKind.Namespace,
  resources: SymbolKind.Object,
  constraints: SymbolKind.Operator,
};

export const outlineOf = ({ entries }: Project, file: string): DocumentSymbol[] =>
  entries.in(file).flatMap((entry) => {
    const { kind, ids, statement } = entry;
    const name = kind?.name === 'node' ? ids.at(-1) : ids[0];
    if (!kind || !name?.trim() || !statement || isMonitor(entry)) return [];
    return {
      name,
      detail: kind.name,
      kind: SYMBOLS[kind.section] ?? SymbolKind.Property,
      range: rangeOf(placeOf(entry, { start: 0, end: statement.line.text.length })),
      selectionRange: rangeOf(placeOf(entry, headSpan(entry))),
    };
  });
