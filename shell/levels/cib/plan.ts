import { command } from '../../level.js';
import { PREVIEW } from '../../plan/preview.js';
import { PLAN_AT_HELP } from '../rule-time.js';
import { nameAndOptions, withItsStaged } from './commit.js';
import { readShadow } from './shadow.js';

export const PLAN = command({
  name: 'plan',
  later: true,
  summary: 'Preview the commit of a shadow copy: its diff, findings and actions',
  help:
    "Merges the copy (by default the one in use, with its staged edits) with the cluster's present configuration, verifies the result, and lists what the cluster would start, stop or move in its present state. It also warns of a new single point of failure. Nothing is changed, so anyone can review a colleague's copy. The options are those of `commit`.\n\nThe exit status is 0 without changes, 2 with changes, and 1 if the commit would be refused.\n\n" +
    PLAN_AT_HELP,
  examples: ['plan', 'plan test', 'plan test theirs'],
  effect: 'reads',
  grammar: nameAndOptions(['merge', 'replace', 'mine', 'theirs', 'force', 'test', 'at']),
  async run(words, session) {
    const { planOfCopy, planResult, planStaged } = await import('../../change/plans.js');
    if (!words.name && !session.env['CIB_shadow'] && session.openWorkspace?.isChanged)
      return planStaged(session, words);
    const shadow = await withItsStaged(session, await readShadow(session, words.name));
    return planResult(session, await planOfCopy(session, shadow, words), words.at);
  },
  ...PREVIEW,
});
