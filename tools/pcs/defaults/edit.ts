import { overridesOfSet, sectionIn } from '../../../cib/view/view.js';
import { Element } from '../../../cib/xml/element.js';
import type { PcsContext } from '../cli/context.js';
import { findElement } from '../editing/elements.js';
import { freeId, sanitizeId, setValue, shortLabel } from '../editing/nvset.js';
import { warnOfOverrides } from '../editing/overrides.js';
import { checkMeta, warnOfTypos } from '../resource/meta.js';
import { checkRule, type ExpressionKind } from '../rules/check.js';
import { appendRule } from '../rules/make.js';
import { type CompoundCondition, parseRule } from '../rules/parse.js';
import { ruleIn } from '../rules/words.js';
import { checkNames } from '../validation/checks.js';
import { checkScore } from '../validation/forms.js';
import { checkNewId } from '../validation/ids.js';
import { withSchema } from '../validation/schema.js';

/** Describes resource defaults or operation defaults. */
export interface Defaults {
  readonly section: 'rsc_defaults' | 'op_defaults';
  /** The command prefix. */
  readonly command: string;
  readonly subject: string;
  /** Expression types that its rules allow, besides dates. */
  readonly allowed: readonly ExpressionKind[];
}

export const RESOURCE_DEFAULTS: Defaults = {
  section: 'rsc_defaults',
  command: 'resource defaults',
  subject: 'resources',
  allowed: ['resource'],
};

export const OPERATION_DEFAULTS: Defaults = {
  section: 'op_defaults',
  command: 'resource op defaults',
  subject: 'operations',
  allowed: ['resource', 'operation', 'attribute'],
};

type Values = ReadonlyMap<string, string>;

const warnOfPrecedence = ({ reports }: PcsContext): void =>
  reports.warning('Defaults do not apply to resources which override them with their own defined values');

/** Meta-attributes are known only for primitives, so they are validated only if the rule selects agents. */
function checkValues({ reports }: PcsContext, { section }: Defaults, values: Values, selectsAgents: boolean): void {
  if (section !== 'rsc_defaults' || values.size === 0) return;
  if (selectsAgents) checkMeta(reports, values, 'resource / stonith');
  else {
    reports.warning('Meta attributes of bundle / clone / group / resource are not validated');
    warnOfTypos(reports, values);
  }
}

const conditionSelectsAgents = ({ conditions }: CompoundCondition): boolean =>
  conditions.every((part) => part.kind === 'resource' || ('conditions' in part && conditionSelectsAgents(part)));

const ruleSelectsAgents = (rule: Element | undefined): boolean =>
  rule
    ?.elements()
    .every((part) => part.name === 'rsc_expression' || (part.name === 'rule' && ruleSelectsAgents(part))) === true;

interface NewSet {
  readonly values: Values;
  readonly options: Values;
  /** The rule's arguments; empty without a rule. */
  readonly rule: readonly string[];
}

export async function createSet(
  context: PcsContext,
  defaults: Defaults,
  { values, options, rule: words }: NewSet,
): Promise<void> {
  const { reports } = context;
  const text = ruleIn(words, context);
  const opened = await context.workspace();
  const workspace = text === '' ? opened : await withSchema(opened, '3.9', reports);
  checkNames(reports, options, ['id', 'score'], { forceable: true });
  checkNewId(reports, workspace.cib, options.get('id'), 'id');
  checkScore(reports, options.get('score'));
  const rule = text === '' ? undefined : parseRule(text, reports);
  if (rule) checkRule(reports, rule, defaults.allowed);
  checkValues(context, defaults, values, rule !== undefined && conditionSelectsAgents(rule));
  reports.check();
  workspace.edit((editor) => {
    const set = newSet(editor.section(defaults.section), options.get('id') || newSetId(editor, defaults));
    for (const [name, value] of options) if (value !== '') set.set(name, value);
    if (rule) appendRule(editor, set, rule);
    for (const [name, value] of values) setValue(editor, set, name, value, shortLabel(name));
    for (const text of overridesOfSet(set, values)) reports.warning(text);
    return [set.id ?? ''];
  });
  warnOfPrecedence(context);
  await context.commit(workspace);
}

const newSetId = (editor: Parameters<typeof freeId>[0], { section }: Defaults): string =>
  freeId(editor, sanitizeId(`${section}-meta_attributes`));

const newSet = (section: Element, id: string): Element => section.append(new Element('meta_attributes', { id }));

const SETS = ['instance_attributes', 'meta_attributes'];

/** Find a set by id, or report an error. */
function findSet({ reports }: PcsContext, cib: Element, { section }: Defaults, id: string): Element | undefined {
  const parent = sectionIn(cib, section);
  const set = SETS.map((name) => parent?.child(name, id)).find(Boolean);
  if (set) return set;
  const found = findElement(cib, id);
  reports.error(
    !found
      ? `options set '${id}' does not exist`
      : SETS.includes(found.name)
        ? `${found.name} '${id}' exists but does not belong to '${section}'`
        : `'${id}' is not an options set`,
  );
  return undefined;
}

export async function removeSets(context: PcsContext, defaults: Defaults, ids: readonly string[]): Promise<void> {
  if (ids.length === 0) return;
  await context.edit((editor) => {
    const sets = ids.map((id) => findSet(context, editor.cib, defaults, id));
    context.reports.check();
    for (const set of sets) set?.remove();
  });
}

export async function updateSet(context: PcsContext, defaults: Defaults, id: string, values: Values): Promise<void> {
  const workspace = await context.workspace();
  workspace.edit((editor) => {
    const set = findSet(context, editor.cib, defaults, id);
    context.reports.check();
    if (!set) return [];
    checkValues(context, defaults, values, ruleSelectsAgents(set.child('rule')));
    for (const [name, value] of values) setValue(editor, set, name, value, shortLabel(name));
    for (const text of overridesOfSet(set, values)) context.reports.warning(text);
    return [id];
  });
  warnOfPrecedence(context);
  await context.commit(workspace);
}

const ownSets = (section: Element | undefined): Element[] =>
  section?.elements('meta_attributes').filter((set) => !set.has('id-ref')) ?? [];

/** Update the only set, creating it if there is none. */
export async function updateOnly(context: PcsContext, defaults: Defaults, values: Values): Promise<void> {
  if (values.size === 0) return;
  const { reports } = context;
  const workspace = await context.workspace();
  const sets = ownSets(sectionIn(workspace.cib, defaults.section));
  if (sets.length > 1) {
    reports.fatal(
      `Several options sets exist, please use the 'pcs ${defaults.command} set update' command and specify an option set ID`,
    );
  }
  warnOfPrecedence(context);
  if (sets.length === 0 && [...values.values()].every((value) => value === '')) return;
  checkValues(context, defaults, values, ruleSelectsAgents(sets[0]?.child('rule')));
  await context.commitEdit(workspace, (editor) => {
    const section = editor.section(defaults.section);
    const set = ownSets(section)[0] ?? newSet(section, newSetId(editor, defaults));
    for (const [name, value] of values) setValue(editor, set, name, value, shortLabel(name));
    return [set.id ?? ''];
  });
  const element = sectionIn(workspace.cib, defaults.section);
  await warnOfOverrides(context, [{ element }], 'meta_attributes', values);
}
