/** Moves shadow copies to and from files. */
import { existsSync } from 'node:fs';
import { basename } from 'node:path';
import { isSameConfiguration } from '../../../cib/merge/configuration.js';
import { CibError, fromFileError, ignoreCibError } from '../../../cib/result/error.js';
import type { Element } from '../../../cib/xml/element.js';
import { queryCib } from '../../../lib/clients/cib/find.js';
import { formatExport, isExport, otherCluster, parseExport, ShadowStore } from '../../../lib/editing/shadow.js';
import { readText } from '../../../lib/os/fs/text.js';
import { writeDurably } from '../../../lib/os/fs/write.js';
import { optional, sequence, word } from '../../grammar/argument.js';
import { FILE, free } from '../../grammar/expectation.js';
import { command } from '../../level.js';
import type { Session } from '../../session.js';
import { checkNewName, hasEdits, readShadow, SHADOW, switchCib, withCluster } from './shadow.js';

export const EXPORT = command({
  name: 'export',
  later: true,
  summary: 'Export a shadow copy with its base to one file',
  help: 'After `import` on another node, a commit still merges the edits. The file includes passwords, so only you can read it. `-` writes to standard output.',
  examples: ['export test test.draft'],
  effect: 'local',
  printsData: true,
  grammar: sequence({ name: word(SHADOW), file: word(FILE) }),
  async run({ name, file }, session) {
    const shadow = await readShadow(session, name);
    const text = formatExport(shadow);
    try {
      if (file === '-') session.console.out(text);
      else writeDurably(file, text, 0o600);
    } catch (error) {
      throw fromFileError(error, file);
    }
    if (!shadow.base)
      session.say('warning', `shadow copy ${name} has no base, so its commit replaces the configuration`);
    if (session.env['CIB_shadow'] === name && session.openWorkspace?.isChanged)
      session.say('warning', 'the staged edits are not exported: `configure commit` saves them in the copy');
  },
});

export const IMPORT = command({
  name: 'import',
  summary: 'Import a CIB file or an export as a shadow copy and switch to it',
  help: 'A file from `export` keeps its base, so that a commit merges; one from another cluster needs --force. The file may be compressed. The name defaults to that of the file. A copy that has been edited is overwritten only if crm runs with --force.',
  examples: ['import /var/lib/pacemaker/pengine/pe-input-12.bz2 problem'],
  effect: 'local',
  grammar: sequence({
    file: word(FILE),
    name: optional(word(free('<shadow>'))),
  }),
  async run({ file, name }, session) {
    const shadow = checkNewName(name ?? basename(file).replace(/\.(bz2|gz|xz|xml|draft)$/, ''));
    const { parseCib } = await import('../cibstatus/draft.js');
    const { serializePretty } = await import('../../../cib/xml/serialize.js');
    if (/^\d+$/.test(file) && !existsSync(file))
      throw new CibError(
        'ENOENT',
        `${file}: No such file or directory; for the scheduler input with that number, use \`history transition save ${file} ${name ?? `pe-input-${file}`}\``,
      );
    const text = await readText(file).catch((error) => Promise.reject(fromFileError(error, file)));
    const { cib, base } = isExport(text) ? parseExport(text, file) : { cib: parseCib(text, file), base: undefined };
    if (base) await checkCluster(session, base.cib, file);
    const store = new ShadowStore(shadow, session.env);
    if (!session.options.force && (await wouldLoseEdits(store, cib))) {
      throw new CibError(
        'ECANCELED',
        `shadow copy ${shadow} has been edited: choose another name, or run crm with --force`,
      );
    }
    await store.write(serializePretty(cib), base);
    await switchCib(session, shadow);
    session.temporaryShadow = false;
  },
});

async function wouldLoseEdits(store: ShadowStore, imported: Element): Promise<boolean> {
  // A copy that is missing or unreadable has nothing to lose.
  const copy = await store.read().catch(() => undefined);
  return copy !== undefined && !isSameConfiguration(copy.cib, imported) && hasEdits(copy);
}

async function checkCluster(session: Session, base: Element, file: string): Promise<void> {
  const current = await withCluster(session, (client) => queryCib(client)).catch(ignoreCibError);
  const problem = current
    ? otherCluster(base, current)
    : 'cannot read the live CIB to check that the copy is from this cluster';
  if (!problem) return;
  if (current && !session.options.force)
    throw new CibError('ECANCELED', `${problem}; to import it anyway, run crm with --force`, { file });
  session.say('warning', `${file}: ${problem}`);
}
