import { basename } from 'node:path';
import { CibError } from '../../../cib/result/error.js';
import type { Element } from '../../../cib/xml/element.js';
import { ShadowStore } from '../../../lib/editing/shadow.js';
import { choice, many, optional, sequence, word } from '../../grammar/argument.js';
import { type Expectation, FILE, free } from '../../grammar/expectation.js';
import { type CommandResult, command } from '../../level.js';
import { remarks } from '../../result.js';
import type { Session } from '../../session.js';
import { checkName, checkNewName, crmShadow, requireShadow, SHADOW, SHADOW_OR_LIVE, switchCib } from './shadow.js';

const info = ({ command }: Session, text: string): CommandResult<never> => remarks(`${command}: ${text}`);

const OPTIONS = ['withstatus', 'force', '--force', 'empty'];
const NAME_OR_OPTION: Expectation = {
  title: '<shadow>',
  options: OPTIONS,
  complete: () => OPTIONS.map((text) => ({ text })),
};

export const NEW = command({
  name: 'new',
  summary: 'Create a shadow copy and switch to it',
  help:
    'Copies the configuration of the cluster, or creates an empty one with `empty`. Without a name the copy is ' +
    'temporary, and is deleted when you commit it, switch to another CIB, or exit without having edited it. An existing copy is ' +
    'overwritten only with `force`.',
  examples: ['new test', 'new test empty', 'new'],
  grammar: {
    usage: '[<shadow>] [withstatus] [force] [empty]',
    read: (reader, session) => many(word(NAME_OR_OPTION)).read(reader, session),
  },
  async run(words: string[], session) {
    const [name, ...more] = words.filter((text) => !OPTIONS.includes(text));
    if (more.length > 0) throw new CibError('EINVAL', `Unexpected argument(s): ${more.join(' ')}`);
    const force = session.options.force || words.includes('force') || words.includes('--force') || name === undefined;
    const shadow = name === undefined ? `crmsh_${process.pid}_${session.now().getTime()}` : checkNewName(name);
    const createFlag = words.includes('empty') ? '--create-empty' : '--create';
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
  previews: true,
  grammar: sequence({ name: optional(word(SHADOW_OR_LIVE)), withstatus: optional(choice('withstatus')) }),
  async run({ name }, session) {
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

export const RESET = command({
  name: 'reset',
  summary: 'Reset a shadow copy to the cluster, discarding its edits',
  grammar: word(SHADOW),
  async run(name, session) {
    requireShadow(checkName(name), session);
    await crmShadow(session, ['--reset', name, '--force'], `failed to copy live CIB to ${name}`);
    if (session.env['CIB_shadow'] === name) await session.useShadow(name);
    return info(session, `copied live CIB to ${name}`);
  },
});

export const DELETE = command({
  name: 'delete',
  summary: 'Delete a shadow copy',
  grammar: word(SHADOW),
  async run(name, session) {
    if (session.env['CIB_shadow'] === checkName(name)) throw new CibError('EINVAL', `${name} shadow CIB is in use`);
    requireShadow(name, session);
    await crmShadow(session, ['--delete', name, '--force'], `failed to delete ${name} shadow CIB`);
    return info(session, `${name} shadow CIB deleted`);
  },
});

export const IMPORT = command({
  name: 'import',
  summary: 'Import a CIB file as a shadow copy and switch to it',
  help: 'The file may be compressed. The name defaults to that of the file. A copy that has been edited is overwritten only if crm runs with --force.',
  examples: ['import /var/lib/pacemaker/pengine/pe-input-12.bz2 problem'],
  grammar: sequence({
    file: word(FILE),
    name: optional(word(free('<shadow>'))),
  }),
  async run({ file, name }, session) {
    const shadow = checkNewName(name ?? basename(file).replace(/\.(bz2|gz|xz|xml)$/, ''));
    const { readCib } = await import('../cibstatus/draft.js');
    const { serializePretty } = await import('../../../cib/xml/serialize.js');
    const cib = await readCib(file);
    const store = new ShadowStore(shadow, session.env);
    if (!session.options.force && (await wouldLoseEdits(store, cib))) {
      throw new CibError(
        'EEXIST',
        `shadow copy ${shadow} has been edited: choose another name, or run crm with --force`,
      );
    }
    await store.write(serializePretty(cib), undefined);
    await switchCib(session, shadow);
    session.temporaryShadow = false;
  },
});

async function wouldLoseEdits(store: ShadowStore, imported: Element): Promise<boolean> {
  // A copy that is missing or unreadable has nothing to lose.
  const copy = await store.read().catch(() => undefined);
  const { isSameConfiguration } = await import('../../../cib/merge/configuration.js');
  if (!copy || isSameConfiguration(copy.cib, imported)) return false;
  return copy.base ? !isSameConfiguration(copy.base.cib, copy.cib) : copy.isMarked;
}
