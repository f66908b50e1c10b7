import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { CibError, fromFileError, inFile } from '../../../cib/result/error.js';
import type { Element } from '../../../cib/xml/element.js';
import { parseDocument } from '../../../cib/xml/parse.js';
import { serializePretty } from '../../../cib/xml/serialize.js';
import { queryCib } from '../../../lib/clients/cib/find.js';
import { shadowFile } from '../../../lib/clients/cib/shadow.js';
import { readText } from '../../../lib/os/fs/text.js';
import type { Session } from '../../session.js';
import { runTool } from '../../tool.js';
import { withCluster } from '../cib/shadow.js';

/** A temporary copy of a CIB, whose status is edited for simulations. */
export interface StatusDraft {
  /** `live`, `shadow:NAME`, or a file. */
  readonly origin: string;
  readonly file: string;
  /** A description of each edit, by subject. */
  readonly changes: Map<string, string>;
}

const drafts = new WeakMap<Session, StatusDraft>();

/** The session's draft, by default a copy of the current CIB. */
export async function draftOf(session: Session): Promise<StatusDraft> {
  const shadow = session.env['CIB_shadow'];
  return drafts.get(session) ?? load(session, shadow ? `shadow:${shadow}` : 'live');
}

/** The draft's status section, if there is a draft. */
export async function simulatedStatus(session: Session): Promise<Element | undefined> {
  const draft = drafts.get(session);
  return draft && (await readCib(draft.file)).child('status');
}

export const hasInjectedEvents = (session: Session): boolean => (drafts.get(session)?.changes.size ?? 0) > 0;

export const pathOf = (origin: string, { env }: Session): string =>
  origin.startsWith('shadow:') ? shadowFile(origin.slice('shadow:'.length), env) : origin;

/**
 * Replace the draft with a copy of a CIB.
 * @throws CibError if it cannot be read
 */
export async function load(session: Session, origin: string): Promise<StatusDraft> {
  const cib = origin === 'live' ? await withCluster(session, queryCib) : await readCib(pathOf(origin, session));
  if (!cib.child('status')) throw new CibError('ENXIO', 'the cib contains no status');
  const draft = { origin, file: drafts.get(session)?.file ?? temporaryFile(), changes: new Map<string, string>() };
  writeFileSync(draft.file, serializePretty(cib));
  drafts.set(session, draft);
  return draft;
}

export async function readCib(file: string): Promise<Element> {
  const text = await readText(file).catch((error) => Promise.reject(fromFileError(error, file)));
  return parseCib(text, file);
}

export function parseCib(text: string, file: string): Element {
  const cib = inFile(file, () => parseDocument(text));
  if (cib.name === 'cib') return cib;
  throw new CibError('EINVAL', `${file}: not a CIB`);
}

function temporaryFile(): string {
  const directory = mkdtempSync(join(tmpdir(), 'crm-status-'));
  process.once('exit', () => rmSync(directory, { recursive: true, force: true }));
  return join(directory, 'cib.xml');
}

/**
 * Inject an event with crm_simulate.
 * @throws CibError with its error output
 */
export async function inject(session: Session, args: readonly string[], what: string, change: string): Promise<void> {
  const { file, changes } = await draftOf(session);
  const { status, errorOutput } = await runTool(session, 'crm_simulate', ['-x', file, '-I', file, ...args]);
  if (status !== 0) {
    throw new CibError(
      'error',
      `cannot change the status of ${what}`,
      {},
      errorOutput.trim().split('\n').filter(Boolean),
    );
  }
  changes.set(what, change);
}

export const QUORUM_CHANGE = 'quorum:';

/**
 * Edits the file directly, because crm_simulate ignores `--quorum` unless another event is injected, as upstream does.
 */
export async function setQuorum(session: Session, isQuorate: boolean): Promise<void> {
  const { file, changes } = await draftOf(session);
  const cib = await readCib(file);
  writeFileSync(file, serializePretty(cib.set('have-quorum', isQuorate ? '1' : '0')));
  changes.set(QUORUM_CHANGE, String(isQuorate));
}
