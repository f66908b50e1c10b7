import { existsSync } from 'node:fs';
import { CibError, ignoreCibError } from '../../../cib/result/error.js';
import { shadowFile } from '../../../lib/clients/cib/shadow.js';
import { Branch } from '../../../lib/editing/shadow.js';
import { choice, optional, sequence, word } from '../../grammar/argument.js';
import { free } from '../../grammar/expectation.js';
import { withOptions } from '../../grammar/options.js';
import { type CommandResult, command } from '../../level.js';
import { remarks, stopsAtErrors } from '../../result.js';
import type { Session } from '../../session.js';
import { forceOption } from '../shared-options.js';
import {
  checkName,
  checkNewName,
  crmShadow,
  hasEdits,
  readShadow,
  requireShadow,
  SHADOW,
  SHADOW_OR_LIVE,
  switchCib,
  withCluster,
} from './shadow.js';
import { authorText } from './status.js';

const info = ({ command }: Session, text: string): CommandResult<never> => remarks(`${command}: ${text}`);

const NEW_OPTIONS = {
  withstatus: {
    flags: ['--withstatus'],
    keyword: 'withstatus',
    summary: 'has no effect: a copy always has the status',
  },
  force: forceOption('overwrite an existing copy'),
  empty: { flags: ['--empty'], keyword: 'empty', summary: 'start without a configuration' },
} as const;

export const NEW = command({
  name: 'new',
  summary: 'Create a shadow copy and switch to it',
  help:
    'Copies the configuration of the cluster, or creates an empty one with `empty`. Without a name the copy is ' +
    'temporary, and is deleted when you commit it, switch to another CIB, or exit without having edited it. An existing copy is ' +
    'overwritten only with `force`.',
  examples: ['new test', 'new test empty', 'new'],
  effect: 'local',
  grammar: withOptions(NEW_OPTIONS, free('<shadow>'), '[<shadow>] [withstatus] [force] [empty]'),
  async run({ options, words: [name, ...more] }, session) {
    if (more.length > 0) throw new CibError('EINVAL', `Unexpected argument(s): ${more.join(' ')}`);
    const force = session.options.force || options.force || name === undefined;
    const shadow = name === undefined ? `crmsh_${process.pid}_${session.now().getTime()}` : checkNewName(name);
    const createFlag = options.empty ? '--create-empty' : '--create';
    await crmShadow(
      session,
      [createFlag, shadow, ...(force ? ['--force'] : [])],
      `failed to create ${shadow} shadow CIB`,
    );
    await switchCib(session, shadow);
    session.temporaryShadow = name === undefined;
    return info(session, `${shadow} shadow CIB created`);
  },
});

export const USE = command({
  name: 'use',
  summary: 'Switch to a shadow copy or to the live CIB',
  help: 'Without a name, or with `live`, switches to the live CIB. Staged edits move to the new CIB. When they leave a copy, crm warns; at the prompt, it asks before they move to the live CIB.',
  examples: ['use test', 'use live'],
  effect: 'session',
  grammar: sequence({ name: optional(word(SHADOW_OR_LIVE)), withstatus: optional(choice('withstatus')) }),
  async run({ name }, session) {
    if (session.answer) session.answer.changed ??= false;
    const shadow = name === 'live' ? undefined : name;
    if (shadow !== undefined) requireShadow(checkName(shadow), session);
    else await confirmStagedEdits(session);
    await switchCib(session, shadow);
  },
});

/** The next commit would write a copy's staged edits to the cluster. A script is not asked. */
async function confirmStagedEdits(session: Session): Promise<void> {
  const name = session.env['CIB_shadow'];
  if (!name || !session.prompter || !session.openWorkspace?.isChanged) return;
  if (await session.ask(`Shadow copy ${name} has staged edits. Move them to the live CIB?`)) return;
  throw new CibError(
    'ECANCELED',
    `still using ${name}: \`configure commit\` saves the staged edits there, and \`configure refresh\` discards them`,
  );
}

/** Only the prompt asks, because a shell script may have a terminal too. */
async function confirmDiscard(session: Session, name: string): Promise<void> {
  if (!session.prompter || session.line > 0 || session.options.force) return;
  const copy = await readShadow(session, name).catch(ignoreCibError);
  if (!copy) return;
  // The edits of a trial that the cluster has rolled back are uncommitted again.
  const branch = await withCluster(session, (client) => Branch.open(copy, client)).catch(ignoreCibError);
  if (!(branch?.hasEdits ?? hasEdits(copy))) return;
  const { author, sudoUser } = copy.base ?? {};
  const title = author === undefined ? name : `${name}, ${authorText(author, sudoUser)},`;
  if (await session.ask(`Shadow copy ${title} has uncommitted edits. Discard them?`)) return;
  throw new CibError('ECANCELED', `shadow copy ${name} was kept: \`cib status ${name}\` shows its edits`);
}

const DISCARD_HELP = 'At the prompt, asks first if the copy has uncommitted edits. `export` saves them in a file.';

export const RESET = command({
  name: 'reset',
  summary: 'Reset a shadow copy to the cluster, discarding its edits',
  help: DISCARD_HELP,
  effect: 'local',
  grammar: word(SHADOW),
  async run(name, session) {
    requireShadow(checkName(name), session);
    await confirmDiscard(session, name);
    await crmShadow(session, ['--reset', name, '--force'], `failed to copy live CIB to ${name}`);
    if (session.env['CIB_shadow'] === name) await session.useShadow(name);
    return info(session, `copied live CIB to ${name}`);
  },
});

export const DELETE = command({
  name: 'delete',
  summary: 'Delete a shadow copy',
  help: DISCARD_HELP,
  effect: 'local',
  grammar: word(SHADOW),
  async run(name, session) {
    if (session.env['CIB_shadow'] === checkName(name)) throw new CibError('EBUSY', `${name} shadow CIB is in use`);
    if (stopsAtErrors(session) && !existsSync(shadowFile(name, session.env)))
      return { messages: [{ level: 'warning', text: `${name}: no such shadow CIB` }] };
    requireShadow(name, session);
    await confirmDiscard(session, name);
    await crmShadow(session, ['--delete', name, '--force'], `failed to delete ${name} shadow CIB`);
    return info(session, `${name} shadow CIB deleted`);
  },
});
