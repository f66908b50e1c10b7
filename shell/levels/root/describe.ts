import type { Description, Question } from '../../describe/description.js';
import { DESCRIPTION } from '../../describe/shape.js';
import type { Grammar } from '../../grammar/argument.js';
import { mapGrammar, word } from '../../grammar/argument.js';
import { existingId } from '../../grammar/expectation.js';
import { optionsAnd } from '../../grammar/options.js';
import { command } from '../../level.js';
import { AT, AT_HELP } from '../rule-time.js';
import { wholeCib } from '../schedule.js';
import { clusterFor } from './get.js';

const SUBJECT = existingId('<id>', (sources) => [...sources.resources(), ...sources.nodes()]);

const OPTIONS = {
  node: { flags: ['--node'], summary: 'select a remote node instead of its connection resource' },
  at: AT,
} as const;

const GRAMMAR: Grammar<Question> = mapGrammar(optionsAnd(OPTIONS, word(SUBJECT)), ({ options, input }) => ({
  id: input,
  at: options.at,
  isNode: options.node,
}));

export const DESCRIBE = command<Question, Description | string>({
  name: 'describe',
  readsStatus: true,
  later: true,
  summary: 'Describe a resource or node: state, settings and dependencies',
  help: `Shows the state, each configured setting that is in effect with its origin (own, template, group, clone, defaults, rule, or scheduler if that overrides the value), the location scores, the fencing levels, what the resource needs and what needs it, and its last failures. "Also stops" lists all that may stop with it, through any number of mandatory dependencies. A running cluster adds the last changes, from its latest 100; \`cib log\` has more. For a tag or template, it lists the members or users.

Secrets are masked, and staged edits are not included. Rules on node attributes are evaluated for the first node that runs the resource. --node selects a remote node instead of its connection resource.

${AT_HELP} The state and the failures remain the present ones.`,
  examples: ['describe vip', 'describe vip --at "Saturday 02:00"'],
  effect: 'reads',
  grammar: GRAMMAR,
  output: DESCRIPTION,
  async run(question, session) {
    const { describe } = await import('../../describe/description.js');
    const { recentChanges } = await import('../../describe/changes.js');
    const secret = await (await import('../secrets.js')).secretNames(session);
    const stored = await wholeCib(session);
    const found = describe(await clusterFor(session, true, stored), question, secret);
    const value = { ...found, changes: await recentChanges(await session.cib(), stored, found.id, secret) };
    if (session.options.format !== 'text') return { value };
    return { value: (await import('../../describe/text.js')).descriptionText(value) };
  },
});
