import { CibError } from '../../../cib/result/error.js';
import { nodeDirectories } from '../../../lib/os/fs/directories.js';
import { isStopped, servicesBy } from '../../../lib/os/processes/services.js';
import { word } from '../../grammar/argument.js';
import { free } from '../../grammar/expectation.js';
import { optionsAnd } from '../../grammar/options.js';
import { command } from '../../level.js';
import { remarks } from '../../result.js';
import { actsUnlessDry, DRY_RUN } from '../shared-options.js';

export const DOWNGRADE = command({
  name: 'downgrade',
  later: true,
  summary: "Convert a stopped node's CIB for a Pacemaker release",
  help: 'Run it on every node before Pacemaker replaces metronome. It lowers the schema and the feature set, gives cluster properties the names that the release knows, and deletes the journal of `cib log`. --dry-run only checks, also on a running node. If Pacemaker is installed beside metronome, `migrate --back` avoids the stop.',
  examples: ['downgrade --dry-run 2.1.5', 'downgrade 3.0'],
  effect: actsUnlessDry,
  grammar: optionsAnd({ dryRun: DRY_RUN }, word(free('<version>'))),
  skill: 'administrator',
  async run({ input: version, options: { dryRun } }, session) {
    if (!dryRun && !isStopped(await servicesBy(await session.runner()).state(undefined, 'pacemaker')))
      throw new CibError('EBUSY', "The cluster is running on this node: run 'crm cluster stop --all' first");
    const { downgradeStoredCib, ORIGINAL_FILE } = await import('../../../lib/setup/migration/downgrade.js');
    const { cib: directory } = nodeDirectories(session.env);
    for (const warning of await downgradeStoredCib(directory, version, dryRun, session.env))
      session.say('warning', warning);
    return remarks(
      dryRun
        ? `The CIB can be converted for Pacemaker ${version}`
        : `Converted the CIB for Pacemaker ${version}; the original is ${directory}/${ORIGINAL_FILE}`,
    );
  },
});
