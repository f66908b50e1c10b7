/** A configuration as an argument: a revision, a time, a shadow copy or the live CIB. */
import { isDroppedName } from '../../../cib/document/dropped.js';
import { chainRenames, invertRenames, type Renames, renamesIn } from '../../../cib/merge/recorded.js';
import { CibError, ignoreCibError } from '../../../cib/result/error.js';
import { isTime, parseTime } from '../../../cib/time/moment.js';
import type { Element } from '../../../cib/xml/element.js';
import type { CibClient, JournalEntry } from '../../../lib/clients/cib/client.js';
import { queryCib } from '../../../lib/clients/cib/find.js';
import {
  changesSince,
  configurationAt,
  droppedConfiguration,
  entriesAfter,
  entryOf,
  isRevision,
  readJournal,
  renamesAcross,
  revisionIn,
} from '../../../lib/editing/journal.js';
import { shadowNames } from '../../complete/shadows.js';
import { type Expectation, fromSources, orAnyName } from '../../grammar/expectation.js';
import type { Session } from '../../session.js';
import { REVISION, revisionFor } from './revision.js';
import { readShadow, SHADOW_OR_LIVE, withCluster } from './shadow.js';

export const COPY_PREFIX = 'shadow:';

export const OPERAND: Expectation = { ...SHADOW_OR_LIVE, ...REVISION, title: '<config>', unlisted: /./ };

/** An object of such a configuration, which the current one may lack. */
export const OBJECT: Expectation = orAnyName(fromSources('<id>', (sources) => sources.ids()));

export const OPERAND_HELP = `<config> is a revision from \`log\`, a time, a shadow copy, or \`live\`. A time, such as "1 hour ago" or "friday 18:00", stands for the revision that was current then. If this node was down at that time, use another node, or a revision. If the name of a copy is also a revision or a time, write ${COPY_PREFIX}NAME.`;

export interface NamedConfiguration {
  /** The word that names it, with a time resolved to its revision. */
  readonly name: string;
  /** For messages: `revision 0.12.0`, `shadow copy draft`. */
  readonly title: string;
  /** Its status is empty. */
  readonly cib: Element;
  /** The cluster's changes that it lacks, as far as they are known. */
  readonly later: readonly JournalEntry[];
  /** From its ids to those of the live CIB. Undefined if they are unknown. */
  readonly renames: Renames | undefined;
  /** Only for a revision of the cluster's history. */
  readonly past?: { readonly time: number | undefined; renamesTo(revision: string): Renames };
  /** Only for a dropped configuration. */
  readonly markRestored?: () => Promise<unknown>;
}

/** Whether a word names a configuration, though perhaps one that does not exist. */
export const isOperand = (session: Session, text: string): boolean =>
  isInHistory(text, session.now()) || text === 'live' || text.startsWith(COPY_PREFIX) || isCopy(session, text);

const isInHistory = (text: string, now: Date): boolean => isRevision(text) || isDroppedName(text) || isTime(text, now);

export const isCopy = (session: Session, name: string): boolean => shadowNames(session.env).includes(name);

/**
 * @param mayBeDropped a plain revision can also name a dropped configuration
 * @throws CibError if there is no such configuration
 */
export async function configurationNamed(
  session: Session,
  text: string,
  mayBeDropped = false,
): Promise<NamedConfiguration> {
  if (text === 'live') return liveConfiguration(session);
  if (text.startsWith(COPY_PREFIX)) return copyNamed(session, text.slice(COPY_PREFIX.length));
  if (isInHistory(text, session.now())) {
    if (isCopy(session, text))
      throw new CibError(
        'ENOTUNIQ',
        `'${text}' is ambiguous: write ${COPY_PREFIX}${text} for the shadow copy, or another form of the ${isRevision(text) ? 'revision' : 'time'}`,
      );
    return onCluster(session, (client) => pastNamed(session, client, text, mayBeDropped));
  }
  if (isCopy(session, text)) return copyNamed(session, text);
  // This can only be meant as a time, and its parser has the more exact reason.
  if (/\d:\d|\s/.test(text)) parseTime(text, session.now(), 'past');
  throw new CibError(
    'EINVAL',
    `'${text}' is neither a revision from \`cib log\`, a shadow copy from \`cib list\`, nor a time such as "1 hour ago"`,
  );
}

/** The CIB that commands work on: the shadow copy in use, or the live CIB. */
export function configurationInUse(session: Session): Promise<NamedConfiguration> {
  const name = session.env['CIB_shadow'];
  return name ? copyNamed(session, name) : liveConfiguration(session);
}

/** The renames that lead from one configuration to another. */
export function renamesBetween(from: NamedConfiguration, to: NamedConfiguration): Renames | undefined {
  if (from.past && to.past) return from.past.renamesTo(to.name);
  if (!from.renames || !to.renames) return undefined;
  if (from.renames.length === 0) return invertRenames(to.renames);
  // An object that only the live CIB lacks is the same in both.
  const renames = chainRenames([from.renames, invertRenames(to.renames)]);
  const isInBoth = (id: string | undefined): boolean =>
    [from, to].every((each) => each.renames?.some(([own, live]) => own === id && live === undefined));
  return renames.filter(([before, after]) => !isInBoth(before ?? after));
}

/** In a dry run, the session's own client has the edits of earlier lines. */
const onCluster = async <T>(session: Session, use: (client: CibClient) => Promise<T>): Promise<T> =>
  session.env['CIB_shadow'] ? withCluster(session, use) : use(await session.cib());

function withoutStatus(cib: Element): Element {
  for (const element of cib.elements('status')) element.children.length = 0;
  return cib;
}

async function liveConfiguration(session: Session): Promise<NamedConfiguration> {
  const cib = withoutStatus(await onCluster(session, queryCib));
  return { name: 'live', title: 'the live CIB', cib, later: [], renames: [] };
}

async function copyNamed(session: Session, name: string): Promise<NamedConfiguration> {
  if (name === '') throw new CibError('EINVAL', `expected the name of a shadow copy after ${COPY_PREFIX}`);
  const { cib, base } = await readShadow(session, name);
  // A copy can be read without a cluster.
  const changes = await onCluster(session, (client) => changesSince(client, revisionIn(base?.cib ?? cib))).catch(
    ignoreCibError,
  );
  // The base includes the copy's own commits.
  const later = changes?.filter(({ shadow }) => shadow !== name) ?? [];
  return {
    name: `${COPY_PREFIX}${name}`,
    title: `shadow copy ${name}`,
    cib: withoutStatus(cib.clone()),
    later,
    renames: base && chainRenames([invertRenames(base.renames ?? []), renamesIn(later)]),
  };
}

async function pastNamed(
  session: Session,
  client: CibClient,
  text: string,
  mayBeDropped: boolean,
): Promise<NamedConfiguration> {
  const journal = await readJournal(client);
  const dropped = mayBeDropped || isDroppedName(text) ? await droppedConfiguration(client, journal, text) : undefined;
  if (dropped) {
    const { cib, markRestored } = dropped;
    return { name: text, title: `revision ${text}`, cib, later: [], renames: undefined, markRestored };
  }
  const revision = revisionFor(session, journal, text);
  const later = entriesAfter(journal, revision);
  return {
    name: revision,
    title: `revision ${revision}`,
    cib: configurationAt(journal, revision),
    later,
    renames: renamesAcross(journal, revision),
    past: { time: entryOf(journal.entries, revision)?.time, renamesTo: (to) => renamesAcross(journal, revision, to) },
  };
}
