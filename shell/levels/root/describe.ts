import { oneOrList, oneOrListOf } from '../../answer/several.js';
import type { Description } from '../../describe/description.js';
import { DESCRIPTION } from '../../describe/shape.js';
import type { Question } from '../../describe/subjects.js';
import type { Grammar } from '../../grammar/argument.js';
import { many, mapGrammar, word } from '../../grammar/argument.js';
import { type Expectation, existingId } from '../../grammar/expectation.js';
import { optionsAnd } from '../../grammar/options.js';
import { command } from '../../level.js';
import { AT, AT_HELP } from '../rule-time.js';
import { stagedCib, wholeCib } from '../schedule.js';
import { SELECTOR_SYNTAX } from '../selector.js';
import { clusterFor } from './get.js';

const SUBJECT: Expectation = {
  ...existingId('<id>', (sources) => [...new Set([...sources.ids(), ...sources.nodes()])]),
  unlisted: SELECTOR_SYNTAX,
};

const OPTIONS = {
  node: { flags: ['--node'], summary: 'select a remote node instead of its connection resource' },
  at: AT,
} as const;

const GRAMMAR: Grammar<Question> = mapGrammar(optionsAnd(OPTIONS, many(word(SUBJECT), 1)), ({ options, input }) => ({
  words: input,
  at: options.at,
  isNode: options.node,
}));

export const DESCRIBE = command({
  name: 'describe',
  readsStatus: true,
  later: true,
  summary: 'Describe resources, nodes and constraints: state, settings, dependencies',
  help: `Shows the state, each configured setting that is in effect with its origin (own, template, group, clone, defaults, rule, or scheduler if that overrides the value), the location scores and the rules that match no node, the fencing levels, what the resource needs and what needs it, and its last failures. "Also stops" lists what may stop with it, through any number of mandatory dependencies, but not through node attributes. A running cluster adds the last fencing of a node, and the last changes, from its latest 100; \`cib log\` has more. For a tag or template, it lists the members or users; \`tag:TAG\` or a pattern describes each object that it selects. For a constraint, it shows the definition, the resources and the effect. Any other object has only its definition and changes.

Secrets are masked. With staged edits, it describes the configuration that they would give, in the present state. Rules on node attributes are evaluated for the first node that runs the resource. --node selects a remote node instead of its connection resource.

${AT_HELP} The state and the failures remain the present ones.`,
  examples: ['describe vip', 'describe vip --at "Saturday 02:00"'],
  effect: 'reads',
  grammar: GRAMMAR,
  output: oneOrListOf('description', DESCRIPTION),
  async run(question, session): Promise<{ value: Description | Description[] | string }> {
    const { describeAll } = await import('../../describe/subjects.js');
    const { lastFencing, recentChanges } = await import('../../describe/changes.js');
    const secret = await (await import('../secrets.js')).secretNames(session);
    const committed = await wholeCib(session);
    const staging = session.stagingSession;
    const stored = staging ? await stagedCib(staging) : committed;
    const descriptions: Description[] = [];
    for (const found of await describeAll(
      await clusterFor(session, true, stored),
      stored,
      question,
      session.env,
      secret,
    ))
      descriptions.push({
        ...found,
        ...(staging && { staged: true }),
        lastFencing: await lastFencing(session, found),
        changes: await recentChanges(await session.cib(), committed, found.id, secret),
      });
    if (session.options.format !== 'text') return { value: oneOrList(descriptions) };
    const { descriptionText } = await import('../../describe/text.js');
    return { value: descriptions.map(descriptionText).join('\n') };
  },
});
