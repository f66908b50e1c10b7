import { statSync } from 'node:fs';
import { renamesIn } from '../../../cib/merge/recorded.js';
import { CibError } from '../../../cib/result/error.js';
import type { Element } from '../../../cib/xml/element.js';
import type { CibClient } from '../../../lib/clients/cib/client.js';
import { changesSince, revisionIn } from '../../../lib/editing/journal.js';
import { changedObjects } from '../../../lib/editing/objects.js';
import { Branch, ShadowStore } from '../../../lib/editing/shadow.js';
import { Workspace } from '../../../lib/editing/workspace.js';
import { list, maybe, object, oneOf, text, type ValueOf } from '../../../lib/shape/shape.js';
import { shadowNames } from '../../complete/shadows.js';
import { nothing, optional, word } from '../../grammar/argument.js';
import { command } from '../../level.js';
import { PLANNED_CHANGE, type PlannedChange, planOf, planText } from '../../plan/plan.js';
import type { Session } from '../../session.js';
import { loadTables, table } from '../../terminal/table.js';
import { secretNames } from '../secrets.js';
import { editsOfCommit } from './present.js';
import { readShadow, SHADOW, withCluster } from './shadow.js';

const STATUS_OUTPUT = object({
  shadow: text(),
  base: maybe(text('Revision that the copy was made from or rebased on')),
  committed: maybe(text("Revision of the copy's last commit since then; the base includes its edits")),
  author: maybe(text('User who created or reset the copy, as the copy records it')),
  unverifiedSudoUser: maybe(text('Caller of sudo, as the client reported it')),
  cluster: text('Current revision of the cluster'),
  commit: oneOf(['merge', 'replace'], 'What a plain commit does'),
  mine: list('change', PLANNED_CHANGE, "The copy's changes; without a base, its differences from the cluster"),
  theirs: list('change', PLANNED_CHANGE, "The cluster's changes since the base"),
  conflicts: list('conflict', text()),
});
type Status = ValueOf<typeof STATUS_OUTPUT>;

async function statusOf(session: Session, name: string | undefined): Promise<Status> {
  const shadow = await readShadow(session, name);
  const secret = await secretNames(session);
  return withCluster(session, async (client) => {
    const branch = await Branch.open(shadow, client);
    const { base: current } = await Workspace.open(client);
    const base = branch?.base.cib ?? current;
    const later = branch ? await changesSince(client, revisionIn(base)) : [];
    // The base includes the copy's own commits.
    const renames = renamesIn(later.filter((entry) => entry.shadow !== shadow.store.name));
    return {
      shadow: shadow.store.name,
      ...(branch && { base: revisionIn(base) }),
      committed: branch?.base.committed,
      author: shadow.base?.author,
      unverifiedSudoUser: shadow.base?.sudoUser,
      cluster: revisionIn(current),
      commit: !branch || branch.isBackup ? 'replace' : 'merge',
      mine: await planOf(base, shadow.cib, secret, branch?.base.renames),
      theirs: await planOf(base, current, secret, renames),
      conflicts: branch?.hasEdits ? await branch.reconciler({ secret }).conflicts(current) : [],
    };
  });
}

/** An imported copy can have any text here, which must not control the terminal. */
export const authorText = (author: string, sudoUser: string | undefined): string =>
  `by ${author}${sudoUser ? ` (sudo: ${sudoUser}, unverified)` : ''}`.replace(/\p{C}/gu, ' ');

function statusText(status: Status, { console }: Session, namesAuthor = false): string {
  const { shadow, base, committed, author, unverifiedSudoUser, cluster, commit, mine, theirs, conflicts } = status;
  const section = (title: string, changes: readonly PlannedChange[]): string =>
    changes.length === 0 ? `${title}: none\n` : `${title}:\n${planText(changes, console.paint)}`;
  if (base === undefined) {
    const heading = `Shadow copy '${shadow}' has no base: committing it replaces the cluster's configuration.\n`;
    return heading + section('Differences from the cluster', mine);
  }
  return [
    `Shadow copy '${shadow}' is based on revision ${base}${committed ? ` and its own commit ${committed}` : ''}; the cluster is at ${cluster}.\n`,
    namesAuthor && author ? `Created ${authorText(author, unverifiedSudoUser)}.\n` : '',
    section('Changes in the copy', mine),
    section('Changes in the cluster', theirs),
    ...conflicts.map((conflict) => `${console.paint.state.warn('Conflict')} in ${conflict}\n`),
    commit === 'replace' ? "The copy is a backup: committing it reverts the cluster's changes.\n" : '',
  ].join('');
}

export const STATUS = command({
  name: 'status',
  later: true,
  summary: 'Show what changed in a shadow copy, and in the cluster, since the copy was made',
  help: 'Defaults to the copy in use. Also lists the conflicts that `commit` or `rebase` would report.',
  examples: ['status', 'status test'],
  effect: 'reads',
  grammar: optional(word(SHADOW)),
  async run(name, session) {
    const value = await statusOf(session, name);
    return { value, onTerminal: () => statusText(value, session, true) };
  },
  output: STATUS_OUTPUT,
  render: { text: statusText },
});

/** What committing the copy in use would change in the cluster, in crm syntax. In conflicts the copy wins. */
export async function commitPreview(session: Session): Promise<string> {
  const shadow = await readShadow(session, undefined);
  const { base, cib, renames } = await withCluster(session, async (client) =>
    editsOfCommit(session, client, shadow, await Branch.open(shadow, client)),
  );
  return planText(await planOf(base, cib, await secretNames(session), renames), session.console.paint);
}

export const LIST = command({
  name: 'list',
  summary: 'List the shadow copies',
  help: 'On a terminal, with the age and author of each copy and the number of objects changed in it (ahead) and in the cluster (behind).',
  effect: 'reads',
  grammar: nothing,
  run(_, session) {
    const names = shadowNames(session.env);
    return { value: names, onTerminal: () => (names.length > 0 ? shadowTable(session, names) : '') };
  },
  output: list('shadow', text()),
});

async function shadowTable(session: Session, names: readonly string[]): Promise<string> {
  await loadTables(session);
  const unknown = (name: string, error: unknown): string[] => {
    if (!(error instanceof CibError)) throw error;
    return [name, '?', '?', '?', error.message];
  };
  const rows = await withCluster(session, async (client) => {
    const { base: current } = await Workspace.open(client);
    return Promise.all(
      names.map((name) => rowOf(session, name, client, current).catch((error) => unknown(name, error))),
    );
  }).catch((error) => names.map((name) => unknown(name, error)));
  return table(['NAME', 'AGE', 'AHEAD', 'BEHIND', 'NOTE'], rows);
}

async function rowOf(session: Session, name: string, client: CibClient, current: Element): Promise<string[]> {
  const shadow = await new ShadowStore(name, session.env).read();
  const branch = await Branch.open(shadow, client);
  const created = Date.parse(shadow.base?.created ?? '') || statSync(shadow.store.file).mtimeMs;
  const count = (cib: Element): string => (branch ? String(changedObjects(branch.base.cib, cib).length) : '-');
  const notes = [
    session.env['CIB_shadow'] === name && 'in use',
    !branch && 'no base',
    branch?.isBackup && 'backup',
    shadow.base?.author && authorText(shadow.base.author, shadow.base.sudoUser),
  ];
  return [
    name,
    ageText(session.now().getTime() - created),
    count(shadow.cib),
    count(current),
    notes.filter(Boolean).join(', '),
  ];
}

const UNITS = [
  ['d', 86_400_000],
  ['h', 3_600_000],
  ['m', 60_000],
] as const;

function ageText(milliseconds: number): string {
  const [unit, size] = UNITS.find(([, size]) => milliseconds >= size) ?? ['s', 1000];
  return `${Math.max(0, Math.floor(milliseconds / size))}${unit}`;
}
