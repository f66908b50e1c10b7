import { compareSchemas } from '../../../cib/schema/versions.js';
import { sectionEntries, sectionIn } from '../../../cib/view/view.js';
import { Element } from '../../../cib/xml/element.js';
import type { ConfigurationEditor } from '../../../lib/editing/workspace.js';
import type { PcsCommand } from '../cli/command.js';
import type { PcsContext } from '../cli/context.js';
import { CommandLineError, Refused } from '../cli/errors.js';
import { warnOfOlderWords } from '../cli/older.js';
import { finderIn } from '../editing/elements.js';
import { freeId, sanitizeId } from '../editing/nvset.js';
import { exclusiveOptions } from '../output/messages.js';
import { capitalized } from '../output/text.js';
import { checkRule } from '../rules/check.js';
import { appendRule } from '../rules/make.js';
import { type CompoundCondition, parseRule } from '../rules/parse.js';
import { ruleText } from '../rules/text.js';
import { quotedValuesIn, ruleIn } from '../rules/words.js';
import { checkValue, oneOf } from '../validation/checks.js';
import { checkScore, warnIfInvalidPattern } from '../validation/forms.js';
import { checkNewId } from '../validation/ids.js';
import { translateRole } from '../validation/roles.js';
import { roleIn, withSchema } from '../validation/schema.js';
import { reportDuplicates } from './duplicates.js';
import { DISCOVERIES } from './location.js';
import { findConstrainable, parseTarget, type Target } from './resources.js';

/** This schema supports all location rule features, and every supported Pacemaker has it. */
const RULE_SCHEMA = '3.7';

const RULE_OPTIONS = ['id', 'role', 'score', 'score-attribute'];
const CONSTRAINT_OPTIONS = ['constraint-id', 'resource-discovery'];

type Options = ReadonlyMap<string, string>;

/** Split the leading options from the rule expression. */
function splitOptions(
  { reports }: PcsContext,
  words: readonly string[],
  known: readonly string[],
): { options: Options; rest: readonly string[] } {
  const end = words.findIndex((word) => !word.includes('=') || !known.includes(word.split('=')[0] as string));
  const typed = end < 0 ? words : words.slice(0, end);
  // pcs 0.10 read every invalid score as this attribute. Any other is more likely a mistake.
  const leading = typed.map((word) => (word === 'score=pingd' ? 'score-attribute=pingd' : word));
  if (typed.includes('score=pingd')) warnOfOlderWords(reports, typed, leading);
  const pairs = leading.map((word) => [word.split('=')[0] as string, word.slice(word.indexOf('=') + 1)] as const);
  return { options: new Map(pairs), rest: words.slice(leading.length) };
}

/**
 * Parse and validate a rule and its options.
 * @throws Refused after reporting the errors
 */
function checkedRule(
  { reports }: PcsContext,
  cib: Element,
  options: Options,
  text: string,
  values: readonly string[],
): CompoundCondition {
  if (options.has('score') && options.has('score-attribute')) {
    reports.error(exclusiveOptions(['score', 'score-attribute'], 'rule'));
  }
  checkNewId(reports, cib, options.get('id'), 'rule id');
  checkScore(reports, options.get('score'));
  const role = options.get('role');
  const roles = new Map(role === undefined ? [] : [['role', capitalized(translateRole(reports, role))]]);
  checkValue(reports, roles, 'role', oneOf(['Promoted', 'Unpromoted']), { typed: role });
  if (text.trim() === '') reports.error('No rule expression was specified');
  const rule = text.trim() === '' ? undefined : parseRule(text, reports, values);
  if (rule) checkRule(reports, rule, ['attribute']);
  reports.check();
  return rule as CompoundCondition;
}

function putRule(editor: ConfigurationEditor, constraint: Element, rule: CompoundCondition, options: Options): void {
  const element = appendRule(editor, constraint, rule, options.get('id'));
  const role = options.get('role');
  const attribute = options.get('score-attribute');
  if (role) element.set('role', roleIn(editor.cib, capitalized(role)));
  if (attribute) element.set('score-attribute', attribute);
  else element.set('score', options.get('score') || 'INFINITY');
}

/** `pcs constraint location <resource> rule` */
export const locationByRule: PcsCommand = {
  syntax:
    '[id=<rule id>] [resource-discovery=<option>] [role=Promoted|Unpromoted] [constraint-id=<id>] [score=<score> | score-attribute=<attribute>] <expression>',
  help:
    "Create a rule-based location constraint; a negative score avoids the matching nodes. Example: '#uname eq " +
    "node1 and date gt 2030-01-01'.",
  options: ['f', 'force'],
  async run([resource = '', ...words], context) {
    if (words.length === 0) throw new CommandLineError();
    const target = parseTarget(resource);
    const { options, rest } = splitOptions(context, words, [...RULE_OPTIONS, ...CONSTRAINT_OPTIONS]);
    const text = ruleIn(rest, context);
    const { reports } = context;
    const workspace = await withSchema(await context.workspace(), RULE_SCHEMA, reports);
    if (target.attribute === 'rsc') findConstrainable(reports, finderIn(workspace.cib), target.value);
    else warnIfInvalidPattern(reports, target.value.replace(/^!/, ''));
    checkNewId(reports, workspace.cib, options.get('constraint-id'));
    checkValue(reports, options, 'resource-discovery', oneOf(DISCOVERIES), { forceable: true });
    const rule = checkedRule(context, workspace.cib, options, text, quotedValuesIn(rest));
    await context.commitEdit(workspace, (editor) => {
      // Reserve the rule's id, so that the generated constraint id cannot collide with it.
      editor.ids.add(options.get('id') ?? '');
      const id = options.get('constraint-id') || freeId(editor, sanitizeId(`location-${target.value}`));
      const created = new Element('rsc_location', { id, [target.attribute]: target.value });
      const discovery = options.get('resource-discovery');
      if (discovery) created.set('resource-discovery', discovery);
      editor.section('constraints').append(created);
      putRule(editor, created, rule, options);
      reportDuplicates(context, findDuplicates(editor.cib, created, target));
      reports.check();
      return [id];
    });
  },
};

/** `pcs constraint rule add` */
export const addRule: PcsCommand = {
  syntax:
    '<constraint id> [id=<rule id>] [role=Promoted|Unpromoted] [score=<score> | score-attribute=<attribute>] <expression>',
  help: 'Add a rule to a location constraint. The first rule replaces its node and score.',
  options: ['f'],
  async run([id, ...words], context) {
    if (id === undefined || words.length === 0) throw new CommandLineError();
    const { options, rest } = splitOptions(context, words, RULE_OPTIONS);
    const text = ruleIn(rest, context);
    const workspace = await withSchema(await context.workspace(), RULE_SCHEMA, context.reports);
    const find = (cib: Element): Element | undefined => sectionIn(cib, 'constraints')?.child('rsc_location', id);
    if (!find(workspace.cib)) throw new Refused(`Unable to find constraint: ${id}`);
    const schema = workspace.cib.get('validate-with');
    if (find(workspace.cib)?.child('rule') && schema !== 'none' && compareSchemas(schema, 'pacemaker-4.0') >= 0)
      throw new Refused(
        `Constraint '${id}' has a rule, and the schema allows only one; create another location constraint`,
      );
    const rule = checkedRule(context, workspace.cib, options, text, quotedValuesIn(rest));
    await context.commitEdit(workspace, (editor) => {
      const constraint = find(editor.cib) as Element;
      for (const name of ['node', 'score']) constraint.unset(name);
      putRule(editor, constraint, rule, options);
      return [id];
    });
  },
};

/** Other constraints on the same resource with an equivalent rule. */
function findDuplicates(cib: Element, created: Element, { attribute, value }: Target): Element[] {
  const wanted = ruleText(created.child('rule') as Element, true);
  const others = sectionEntries(cib, 'constraints', 'rsc_location');
  return others
    .filter((other) => other !== created && !other.child('resource_set') && other.get(attribute) === value)
    .filter((other) => other.elements('rule').some((rule) => ruleText(rule, true) === wanted));
}
