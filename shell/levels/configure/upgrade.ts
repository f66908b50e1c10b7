import { CibError } from '../../../cib/result/error.js';
import { committingCib, isAtPrompt } from '../../change/immediate.js';
import { cancelled } from '../../change/review.js';
import { withOptions } from '../../grammar/options.js';
import { command } from '../../level.js';
import { forceOption } from '../shared-options.js';

/** Schemas whose configurations have to be upgraded before anything else can be done. */
const OBSOLETE_SCHEMAS = /^(pacemaker-)?0\.6/;

export const UPGRADE = command({
  name: 'upgrade',
  summary: 'Upgrade the configuration to the newest schema',
  help: 'Upgrades the CIB immediately, without staging. If the current schema is still supported, `force` is required.',
  effect: 'edits',
  grammar: withOptions({ force: forceOption('also upgrade a schema that is still supported') }, undefined, '[force]'),
  skill: 'administrator',
  async run({ options: { force } }, session) {
    const workspace = await session.workspace();
    const current = workspace.cib.get('validate-with') ?? '';
    if (!force && !session.options.force && current !== '' && !OBSOLETE_SCHEMAS.test(current)) {
      throw new CibError('ECANCELED', `${current} is still supported: use force to upgrade anyway`);
    }
    if (workspace.isChanged) throw new CibError('EBUSY', 'commit or discard the staged edits first');
    const isLive = (await session.cib()).backend === 'live';
    const question = '`upgrade` is not staged. Do you want to upgrade the CIB now?';
    if (isLive && isAtPrompt(session) && !(await session.ask(question))) throw cancelled();
    await (await committingCib(session, { settings: { checks: 'none' } })).call({ operation: 'upgrade' });
    session.dropWorkspace();
    const { cib } = await session.workspace();
    return { messages: [{ level: 'info', text: `the schema is now ${cib.get('validate-with')}` }] };
  },
});
