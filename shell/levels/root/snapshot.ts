import { existsSync, realpathSync } from 'node:fs';
import { CibError, onFile } from '../../../cib/result/error.js';
import { maybe, text } from '../../../lib/shape/shape.js';
import { flags, sequence, word } from '../../grammar/argument.js';
import { FILE } from '../../grammar/expectation.js';
import { command } from '../../level.js';

export const SNAPSHOT = command({
  name: 'snapshot',
  later: true,
  summary: 'Save the cluster to a file, for checks on a laptop or in CI',
  help: 'Saves the CIB with its status, the votes, and the metadata of all installed agents; with `configured`, only of those in use. Passwords are masked. - is standard output.\n\nWith CIB_file set to that file, the shell completes, verifies, plans, audits and tests without agents, root or a network. A snapshot is not a backup: never load it into a cluster.',
  examples: ['snapshot cluster.xml', 'snapshot cluster.xml configured'],
  effect: 'local',
  printsData: true,
  grammar: sequence({ file: word(FILE), given: flags('configured') }),
  output: maybe(text('The snapshot, if the file is -')),
  async run({ file, given }, session) {
    const { takeSnapshot } = await import('../../../lib/scenarios/snapshot.js');
    const { serializePretty } = await import('../../../cib/xml/serialize.js');
    const { writeDurably } = await import('../../../lib/os/fs/write.js');
    const source = session.env['CIB_file'];
    if (source && existsSync(file) && realpathSync(source) === realpathSync(file))
      throw new CibError('EINVAL', `${file} is the CIB in use, and would lose its passwords: name another file`);
    const progress = (line: string): void => session.audience.progress?.(line);
    const { cib, agents, masked, warnings } = await takeSnapshot(session, {
      onlyConfigured: given.has('configured'),
      obscurePattern: (await session.preferences()).get('core.obscure_pattern'),
      progress,
    });
    for (const warning of warnings) session.say('warning', warning);
    if (file === '-') return { value: serializePretty(cib) };
    onFile(file, () => writeDurably(file, serializePretty(cib)));
    session.say('info', `saved ${file} (agents: ${agents}, masked values: ${masked})`);
    return undefined;
  },
});
