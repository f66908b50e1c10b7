/** All that a commit of source files would report, each finding at its place. `check` and `lsp` share this. */

import { dcVersionOf } from '../../cib/document/release.js';
import { canonicalValue } from '../../cib/merge/equivalence.js';
import { CibError, errorsIn } from '../../cib/result/error.js';
import { configuredPrimitives, type ResourceView } from '../../cib/view/view.js';
import type { Element } from '../../cib/xml/element.js';
import type { CibClient } from '../../lib/clients/cib/client.js';
import { ignoredAdvice } from '../../lib/command/crm-conf.js';
import { nearest } from '../../lib/command/suggest.js';
import {
  blocks,
  type CheckFinding,
  defaultChecks,
  FINDING_CODES,
  type FindingCode,
  isIgnored,
} from '../../lib/editing/checks.js';
import { idOf, NODE, PROPERTY } from '../../lib/editing/objects.js';
import { Transaction } from '../../lib/editing/transaction.js';
import type { Workspace } from '../../lib/editing/workspace.js';
import { lostBackslashesOf, misjoinsOf } from '../syntax/continuations.js';
import { typographicQuotesOf } from '../syntax/quotes.js';
import { byPlace, type Diagnostic, diagnosticAt, diagnosticOf } from './diagnostic.js';
import { type Entries, type Entry, isMonitor, isXml, type Source } from './entries.js';
import { keyOf, type Loaded, load } from './load.js';
import { parameterMistakes } from './parameters.js';
import { PLACEHOLDER_TYPE } from './placeholders.js';
import { culpritSpan, pointAt, type Span } from './places.js';
import type { Surroundings } from './surroundings.js';
import { uncheckedAgents } from './unchecked.js';
import { unreplacedVariables } from './unreplaced.js';

interface Blamed {
  readonly entry: Entry;
  /** Undefined if the statement as a whole is at fault. */
  readonly span: Span | undefined;
}

/** Finds the statement and the word that a finding is about. */
class Blame {
  /** The statements without an id of their own, such as `property`. */
  private readonly options: readonly Entry[];

  constructor(private readonly entries: Entries) {
    this.options = entries.all.filter(({ kind }) => kind?.defaultId !== undefined);
  }

  objectsOf({ object, resources = [] }: CheckFinding): readonly string[] {
    return object === undefined ? resources : [object];
  }

  /** @returns undefined if no statement is at fault in particular */
  of(finding: CheckFinding): Blamed | undefined {
    const { entries, options } = this;
    const { object, constraints } = finding;
    const last = constraints && entries.all.findLast(({ ids }) => ids.some((id) => constraints.includes(id)));
    if (last) return { entry: last, span: undefined };
    const own = this.objectsOf(finding).flatMap((id) => entries.of(id));
    const named = own.toSorted((a, b) => rankOf(a) - rankOf(b));
    for (const entry of object === undefined || isInheritable(finding) ? [...named, ...options] : named) {
      const span = culpritSpan(entry, finding);
      if (span) return { entry, span };
    }
    const [entry] = named.length > 0 || object !== undefined ? named : options.filter(({ kind }) => kind === PROPERTY);
    return entry && { entry, span: undefined };
  }
}

/** The scheduler reports these on a resource, even if the value comes from the defaults. */
const INHERITABLE: readonly CheckFinding['code'][] = ['setting-ignored', 'fencing-disabled', 'deprecated'];

const isInheritable = ({ code }: CheckFinding): boolean => INHERITABLE.includes(code);

/** A resource may share its id with a node, and a primitive's own statement counts before its monitors. */
const rankOf = (entry: Entry): number => Number(entry.kind === NODE || isMonitor(entry));

export interface Diagnosis {
  /** Sorted by place. */
  readonly diagnostics: readonly Diagnostic[];
  readonly entries: Entries;
  /** The configuration that the statements give, with placeholders for the unusable ones. */
  readonly workspace: Workspace;
}

/** The validator may report a violation only once those that it can explain are gone. */
const MAX_PASSES = 4;
/** Each suggestion costs a pass over all ids. */
const MAX_SUGGESTIONS = 20;

const unavailable = (): Promise<never> => Promise.reject(new CibError('ENOTCONN'));

/** Verification asks its client only for the state of a cluster. */
const NO_CLUSTER: CibClient = {
  backend: 'file',
  location: '',
  call: unavailable,
  queryText: unavailable,
  close: async () => {},
};

export const isTestFile = (file: string): boolean => /\.test$/i.test(file);

/** The files make one configuration, except those with failover tests, of which only the syntax is checked. */
export async function diagnose(sources: readonly Source[], given: Surroundings): Promise<Diagnosis> {
  const configuration = sources.filter(({ file }) => !isTestFile(file));
  const alone = await load(configuration, given);
  const surroundings = given.ofPart && isPart(alone, given.ofPart.base) ? given.ofPart : given;
  const loaded = surroundings === given ? alone : await load(configuration, surroundings);
  const { entries, workspace } = loaded;
  const found = [
    surroundings === given ? [] : [{ ...pointAt(configuration[0]?.file ?? ''), ...PARTIAL }],
    loadErrors(loaded),
    restatedOptions(entries, ignoredAdvice(surroundings.env)),
    configuration.flatMap(punctuationMistakes),
    configuration.flatMap(unreplacedVariables),
    await uncheckedAgents(entries, workspace, surroundings),
    await parameterMistakes(entries, workspace, surroundings.env),
  ];
  // The scheduler needs a valid configuration, so the statements that violate the schema are left out next time.
  const skipped = new Set<string>();
  for (let pass = 0, known = -1; pass < MAX_PASSES && skipped.size > known; pass++) {
    known = skipped.size;
    const current = pass === 0 ? loaded : await load(configuration, surroundings, skipped);
    found.push(await verify(current, surroundings, skipped, configuration[0]?.file ?? ''));
  }
  for (const source of sources.filter(({ file }) => isTestFile(file)))
    found.push(await testErrors(source, surroundings.now()));
  const unique = new Map(
    found.flat().map((each) => [`${each.line}:${each.column} ${each.file} ${each.message}`, each]),
  );
  return { diagnostics: [...unique.values()].sort(byPlace), entries, workspace };
}

/**
 * A whole configuration has a fence device, or a property that does without one. If it has lost those by mistake, it
 * still has most of the cluster's primitives.
 */
function isPart({ entries, workspace }: Loaded, cluster: Element): boolean {
  const fences = ({ isFenceDevice, agent }: ResourceView): boolean => isFenceDevice && agent?.type !== PLACEHOLDER_TYPE;
  const hasProperties = entries.all.some(({ kind }) => kind === PROPERTY);
  if (entries.all.length === 0 || hasProperties || configuredPrimitives(workspace.cib).some(fences)) return false;
  const stated = new Set(entries.all.flatMap(({ ids }) => ids));
  const primitives = configuredPrimitives(cluster).filter(({ isFenceDevice }) => !isFenceDevice);
  return 2 * primitives.filter(({ id }) => stated.has(id)).length <= primitives.length;
}

const PARTIAL = {
  severity: 'note',
  code: 'files-partial',
  message:
    "the files have no property or fence device, so they are checked with the snapshot's other objects; `apply` keeps those only with a selector",
} as const;

function loadErrors({ errors, entries, workspace }: Loaded): Diagnostic[] {
  const ids = errors.length > 0 ? workspace.objects.map(({ id }) => id) : [];
  let suggestions = 0;
  return errors.map((error) => {
    const { word, file, line = 0 } = error.place;
    if (error.code !== 'ENXIO' || !word || suggestions++ >= MAX_SUGGESTIONS) return diagnosticOf(error, entries);
    const own = entries.at(file, line)?.ids[0];
    const others = ids.filter((id) => id !== own);
    return diagnosticOf(error, entries, nearest(word, others));
  });
}

/** @param invalid receives the statements that violate the schema */
async function verify(
  { entries, workspace, placeholders, knowsNodes, errors }: Loaded,
  { env, now, deployed }: Surroundings,
  invalid: Set<string>,
  firstFile: string,
): Promise<Diagnostic[]> {
  const isRepeated = invalid.size > 0;
  const checks = { ...defaultChecks(env), ignoreMissing: true, keepsRepeats: true, deployed };
  // Advice could be wrong while statements are missing. A missing monitor is often intended.
  const advice = errors.length === 0 && { notes: { ignored: [...ignoredAdvice(env), 'resource-unmonitored'] } };
  const settings = isRepeated ? { ...checks, frequency: 'never' as const } : { ...checks, ...advice };
  const transaction = new Transaction(NO_CLUSTER, workspace, { checks: settings, now });
  const { violations, findings, notes = [] } = await transaction.verify();
  const blame = new Blame(entries);
  const refused = new Set(errors.flatMap(({ place }) => entries.at(place.file, place.line ?? 0) ?? []));
  const knowsRelease = dcVersionOf(deployed ?? workspace.base) !== undefined;
  const inherited = new Set<string>();
  const place = (finding: CheckFinding, isViolation: boolean): Diagnostic[] => {
    if (finding.code === 'node-unknown' && !knowsNodes) return [];
    const blamed = blame.of(finding);
    if (!blamed && finding.level === 'note') return [];
    if (blamed && isViolation) invalid.add(keyOf(blamed.entry));
    // A placeholder adds no ordering, so a cycle through it is real.
    const isOnPlaceholder =
      finding.code !== 'ordering-cycle' && blame.objectsOf(finding).some((id) => placeholders.ids.has(id));
    if (isOnPlaceholder || placeholders.mayCause(finding)) return [];
    if (blamed && isViolation && refused.has(blamed.entry)) return [];
    // The scheduler reports an invalid default for each resource that inherits it.
    if (blamed?.span && blamed.entry.kind?.defaultId !== undefined && isInheritable(finding)) {
      const key = `${keyOf(blamed.entry)} ${blamed.span.start} ${finding.code}`;
      if (inherited.has(key)) return [];
      inherited.add(key);
    }
    const problem = {
      severity:
        finding.dependsOnRelease && !knowsRelease ? 'note' : blocks(finding, settings) ? 'error' : finding.level,
      code: finding.code,
      message: finding.text,
    } as const;
    const entry = blamed?.entry ?? entries.all[0];
    return [
      entry ? diagnosticAt(entry, blamed?.span, problem, finding.replacement) : { ...pointAt(firstFile), ...problem },
    ];
  };
  return [
    ...violations.flatMap((each) => place(each, true)),
    ...[...findings, ...notes].flatMap((each) => place(each, false)),
  ];
}

async function testErrors({ text, file }: Source, now: Date): Promise<Diagnostic[]> {
  const { readTestFile } = await import('../scenarios/read.js');
  try {
    readTestFile(text, file, now);
    return [];
  } catch (error) {
    if (!(error instanceof CibError)) throw error;
    return errorsIn(error).map((each) => diagnosticOf(each));
  }
}

/** Marks each backslash that joins lines or is lost by mistake, and each typographic quote that stands for a real one. */
function punctuationMistakes(source: Source): Diagnostic[] {
  if (isXml(source)) return [];
  return [
    ...misjoinsOf(source).map(({ code, error }) => onCharacter(code, error)),
    ...lostBackslashesOf(source, 'error').map((error) => onCharacter('backslash-lost', error)),
    ...typographicQuotesOf(source).map((error) => onCharacter('quote-typographic', error)),
  ];
}

function onCharacter(code: FindingCode, error: CibError): Diagnostic {
  const diagnostic = diagnosticOf(error);
  return { ...diagnostic, endColumn: diagnostic.column + 1, code, severity: FINDING_CODES[code][0] };
}

/**
 * Notes on the options that a later statement of the same file replaces. The configuration keeps no trace of them.
 * @param ignored the advice that the user has turned off
 */
function restatedOptions(entries: Entries, ignored: readonly string[]): Diagnostic[] {
  const code = 'option-repeated';
  const stated = new Map<string, { readonly value: string | undefined; readonly line: number }>();
  return entries.drafts.flatMap(({ kind, element, file, line }) => {
    const set = idOf(kind, element);
    if (kind.defaultId === undefined || isIgnored(ignored, code, set)) return [];
    return element.elements().flatMap((pair) => {
      const word = pair.get('name');
      const value = canonicalValue(pair, 'value');
      const key = JSON.stringify([file, set, word]);
      const earlier = stated.get(key);
      stated.set(key, { value, line });
      const entry =
        word && earlier && earlier.line !== line && earlier.value !== value && entries.at(file, earlier.line);
      if (!entry) return [];
      const message = `${word} has no effect here, because line ${line} gives it another value [${code}]`;
      return diagnosticAt(entry, culpritSpan(entry, { word }), { severity: 'note', code, message });
    });
  });
}
