import { CibError } from '../../../cib/result/error.js';
import { shadowFile } from '../../../lib/clients/cib/shadow.js';
import { shadowNames } from '../../complete/shadows.js';
import { checkDraftFormat, dropDraft, findDraft } from '../../drafts/draft.js';
import { choice, optional } from '../../grammar/argument.js';
import { command } from '../../level.js';
import { remarks } from '../../result.js';

export const RESUME = command({
  name: 'resume',
  later: true,
  summary: 'Resume the edits that were left uncommitted',
  help: 'Uncommitted edits are saved for each user on leaving the configure level. `drop` discards them.',
  effect: 'local',
  grammar: optional(choice('drop')),
  async run(drop, session) {
    const { location } = await session.cib();
    checkDraftFormat(location, session.env);
    const draft = findDraft(location, session.env);
    if (!draft) {
      const copies = shadowNames(session.env).filter((name) => findDraft(shadowFile(name, session.env), session.env));
      const hints = copies.map((name) => `shadow copy ${name} has saved edits: run \`cib use ${name}\` first`);
      throw new CibError('ENXIO', 'no saved edits to resume', {}, hints);
    }
    if (drop) {
      dropDraft(location, session.env);
      return remarks('saved edits discarded');
    }
    if ((await session.workspace()).isChanged) throw new CibError('EBUSY', 'commit or discard the staged edits first');
    await session.resume(draft);
    return remarks('`diff` shows the edits, `refresh` discards them');
  },
});
