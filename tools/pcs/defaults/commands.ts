import { sectionIn } from '../../../cib/view/view.js';
import type { Element } from '../../../cib/xml/element.js';
import { type Noun, type PcsCommand, type PcsResult, withoutArguments } from '../cli/command.js';
import { CommandLineError } from '../cli/errors.js';
import { deprecatedAlias } from '../cli/older.js';
import { exclusive } from '../cli/parse.js';
import { argsAfter, byUniqueKeyword, pairs } from '../cli/words.js';
import { isExportable, ownPairs, warnOmitted } from '../editing/export.js';
import { type SetData, setData, setLines } from '../editing/nvset-text.js';
import type { Reports } from '../output/reports.js';
import { indented, shellPairs, shellWord, sortedPairs } from '../output/text.js';
import { ruleEvaluator, skipEvaluation } from '../rules/data.js';
import { createSet, type Defaults, removeSets, updateOnly, updateSet } from './edit.js';

const config = (defaults: Defaults): PcsCommand => ({
  syntax: '[--all] [--full] [--no-expire-check] [--output-format text|cmd|json]',
  help: `Show defaults for ${defaults.subject}. --all includes expired sets; --full shows IDs.`,
  options: ['f', 'all', 'full', 'no-expire-check'],
  formats: ['cmd', 'json'],
  run: withoutArguments(async (context): Promise<PcsResult> => {
    exclusive(context.given, 'all', 'no-expire-check');
    const format = context.value('output-format') ?? 'text';
    const full = context.has('full');
    if (full && format !== 'text') {
      throw new CommandLineError(`option '--full' is not compatible with '${format}' output format.`);
    }
    const { cib } = await context.workspace();
    const evaluate = context.has('no-expire-check') ? skipEvaluation : ruleEvaluator(context);
    const section = sectionIn(cib, defaults.section);
    const all = (name: string): SetData[] =>
      (section?.elements(name) ?? [])
        .map((set: Element) => setData(set, evaluate))
        .filter(({ rule }) => context.has('all') || rule?.in_effect !== 'EXPIRED');
    const meta = all('meta_attributes');
    return {
      text: () => meta.flatMap((set) => setLines(set, 'Meta Attrs', full)),
      cmd() {
        for (const { id, options } of all('instance_attributes'))
          warnOmitted(context.reports, `instance_attributes '${options['id-ref'] ?? id}'`);
        const own = new Set(section?.elements().map(({ id }) => id));
        return meta.flatMap((set) => commandsFor(defaults, set, own.delete(set.id), context.reports));
      },
      json: () => ({ instance_attributes: all('instance_attributes'), meta_attributes: meta }),
    };
  }),
});

/** @param ownsId false for a reference, whose id belongs to a set elsewhere */
function commandsFor({ command, allowed }: Defaults, set: SetData, ownsId: boolean, reports: Reports): string[] {
  const { id, options, rule } = set;
  const setOptions = sortedPairs([...(ownsId ? [['id', id] as const] : []), ...Object.entries(options)]);
  const values = ownPairs(set, reports);
  if (options['id-ref']) return [];
  if (rule && !isExportable(rule, allowed)) {
    warnOmitted(reports, `set '${id}' with its rule`);
    return [];
  }
  if (!ownsId) reports.warning(`Set '${id}' is shared, but its command creates a copy with another id`);
  const lines = [
    `pcs -- ${command} set create ${shellPairs(setOptions)}`.trimEnd(),
    ...indented([
      ...(values.length === 0 ? [] : [`meta ${shellPairs(values)}`]),
      ...(rule ? [`rule ${shellWord(rule.as_string)}`] : []),
    ]),
  ];
  return [lines.join(' \\\n')];
}

const create = (defaults: Defaults): PcsCommand => ({
  syntax: '[<set options>] [meta [<name>=<value>]...] [rule [<expression>]]',
  help:
    `Create a set of defaults for ${defaults.subject}. A rule limits where and when it applies. Set options: id, ` +
    'score.',
  options: ['f', 'force'],
  async run(words, context) {
    const groups = byUniqueKeyword(words, ['meta', 'rule']);
    await createSet(context, defaults, {
      values: pairs(argsAfter(groups, 'meta')),
      options: pairs(argsAfter(groups, '')),
      rule: argsAfter(groups, 'rule'),
    });
  },
});

const updateOne = (defaults: Defaults): PcsCommand => ({
  syntax: '<set id> [meta [<name>=<value>]...]',
  help: 'Change values of a set. An empty value removes one.',
  options: ['f'],
  async run([id, ...words], context) {
    if (id === undefined) throw new CommandLineError();
    await updateSet(context, defaults, id, pairs(argsAfter(byUniqueKeyword(words, ['meta'], false), 'meta')));
  },
});

const update = (defaults: Defaults): PcsCommand => ({
  syntax: '<name>=<value>...',
  help: `Update defaults for ${defaults.subject}, if at most one set exists. An empty value removes a default.`,
  options: ['f'],
  run: (words, context) => updateOnly(context, defaults, pairs(words)),
});

/** `pcs resource defaults` or `pcs resource op defaults`. */
export function defaultsNoun(defaults: Defaults): Noun {
  const remove: PcsCommand = {
    syntax: '[<set id>]...',
    help: 'Remove sets of defaults.',
    options: ['f'],
    run: (words, context) => removeSets(context, defaults, words),
  };
  return {
    otherwise: 'config',
    commands: {
      config: config(defaults),
      set: { commands: { create: create(defaults), delete: remove, remove, update: updateOne(defaults) } },
      update: update(defaults),
      '<name>=<value>': deprecatedAlias(`${defaults.command} update`, update(defaults)),
    },
  };
}
