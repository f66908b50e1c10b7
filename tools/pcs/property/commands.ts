import { clusterOptions } from '../../../cib/view/view.js';
import type { Element } from '../../../cib/xml/element.js';
import { otherNameOf, watchdogProblems } from '../../../lib/editing/checks.js';
import { type ParameterData, parameterLines } from '../agents/describe.js';
import { type Noun, type PcsCommand, type PcsResult, withoutArguments } from '../cli/command.js';
import type { PcsContext } from '../cli/context.js';
import { CommandLineError } from '../cli/errors.js';
import { deprecatedAlias } from '../cli/older.js';
import { exclusive } from '../cli/parse.js';
import { pairs, rejectDuplicates } from '../cli/words.js';
import { exportedValues, warnOmitted } from '../editing/export.js';
import { setData, setLines } from '../editing/nvset-text.js';
import { warnOfOverrides } from '../editing/overrides.js';
import { jsonText } from '../output/json.js';
import type { Reports } from '../output/reports.js';
import { byCharacters, indented, listed, pairText, plural, shellWord, sortedPairs } from '../output/text.js';
import { skipEvaluation } from '../rules/data.js';
import { checkProperties } from './check.js';
import { OPTIONS, propertySet, propertySets, setProperties } from './edit.js';
import { definition, PROPERTIES, READ_ONLY } from './parameters.js';

async function changeProperties(context: PcsContext, changes: ReadonlyMap<string, string>): Promise<void> {
  const workspace = await context.workspace();
  const set = propertySet(workspace.cib);
  const names = set ? setData(set, skipEvaluation).nvpairs.map(({ name }) => name) : [];
  await checkProperties(
    context,
    changes,
    set?.id ?? OPTIONS,
    names.flatMap((name) => [name, otherNameOf(name) ?? name]),
  );
  context.reports.check();
  const now = context.world.now().getTime();
  const known = watchdogProblems(workspace.cib, now);
  workspace.edit((editor) => setProperties(editor, changes));
  for (const text of watchdogProblems(workspace.cib, now))
    if (!known.includes(text)) context.reports.forceableError(text);
  await context.commit(workspace);
  await warnOfOverrides(context, [{ element: propertySet(workspace.cib)?.parent }], 'cluster_property_set', changes);
}

const set: PcsCommand = {
  syntax: '[--force] <property>=[<value>] ...',
  help: 'Set cluster properties. An empty value resets a property to its default.',
  options: ['f', 'force'],
  async run(words, context) {
    if (words.length === 0) throw new CommandLineError();
    await changeProperties(context, pairs(words));
  },
};

const unset: PcsCommand = {
  syntax: '<property> ...',
  help: 'Reset cluster properties to their defaults.',
  options: ['f', 'force'],
  async run(words, context) {
    if (words.length === 0) throw new CommandLineError();
    if (!context.has('force')) rejectDuplicates(words);
    await changeProperties(context, new Map(words.map((name) => [name, ''])));
  },
};

const defaultsOf = (parameters: readonly ParameterData[]): [string, string][] =>
  parameters.flatMap((parameter) => (parameter.default === null ? [] : [[parameter.name, parameter.default]]));

/** The named properties. Without names: the basic ones, or all if `advanced` is set. */
const selectProperties = (names: readonly string[], advanced: boolean): readonly ParameterData[] =>
  PROPERTIES.filter((property) => (names.length > 0 ? names.includes(property.name) : advanced || !property.advanced));

/**
 * Commands that recreate the properties. Only known cluster options are exported from sets other than the main set:
 * their remaining attributes are agent state, which must not move to the main set.
 */
function propertyCommands(cib: Element, reports: Reports): string[] {
  const main = propertySet(cib);
  const sets = propertySets(cib).map((element) => {
    const set = setData(element, skipEvaluation);
    if (element === main) return set;
    const others = set.nvpairs.filter(({ name }) => !PROPERTIES.some((property) => property.name === name));
    for (const { name } of others) warnOmitted(reports, `property '${name}' in set '${set.id}'`);
    return { ...set, nvpairs: set.nvpairs.filter((pair) => !others.includes(pair)) };
  });
  const values = exportedValues(sets, reports, OPTIONS).filter(([name]) => !READ_ONLY.includes(name));
  const words = values.map((pair) => shellWord(pair.join('=')));
  return words.length === 0 ? [] : [['pcs property set --force --', ...indented(words)].join(' \\\n')];
}

const config: PcsCommand = {
  syntax: '[<property>... | --all | --defaults | --output-format text|cmd|json]',
  help: 'Show the configured properties. With names or --all, also show the defaults of unset ones.',
  options: ['f', 'all', 'defaults'],
  formats: ['cmd', 'json'],
  async run(words, context): Promise<PcsResult> {
    const { given, reports } = context;
    const others = ['all', 'defaults', 'output-format'] as const;
    if (words.length > 0 && others.some((name) => given.has(name))) {
      throw new CommandLineError(`cannot specify properties when using ${listed(others.map((name) => `--${name}`))}`);
    }
    exclusive(given, ...others);
    if (given.has('defaults')) {
      reports.deprecation(
        "Option --defaults is deprecated and will be removed. Please use command 'pcs property defaults' instead.",
      );
      return { text: () => sortedPairs(defaultsOf(PROPERTIES)).map(pairText) };
    }
    const { cib } = await context.workspace();
    const element = propertySet(cib);
    const data = element && setData(element, skipEvaluation);
    const values = data?.nvpairs.map(({ name, value }): [string, string] => [name, value]) ?? [];
    const text = (): string[] => {
      if (words.length === 0 && !given.has('all')) return data ? setLines(data, 'Cluster Properties') : [];
      const options = clusterOptions(cib);
      const known = new Map(values);
      for (const name of PROPERTIES.flatMap(({ name }) => [name, otherNameOf(name) ?? name])) {
        const value = options.usual(name);
        if (value !== undefined) known.set(name, value);
      }
      const unset = defaultsOf(PROPERTIES).filter(([name]) => !known.has(name));
      const lines = [
        ...[...known].map((pair) => [pair[0], pairText(pair)] as const),
        ...unset.map((pair) => [pair[0], `${pairText(pair)} (default)`] as const),
      ].filter(([name]) => words.length === 0 || words.includes(name));
      const heading = `Cluster Properties:${data ? ` ${data.id}` : ''}`;
      return [heading, ...indented(sortedPairs(lines).map(([, line]) => line))];
    };
    return { text, cmd: () => propertyCommands(cib, reports), json: () => ({ nvsets: data ? [data] : [] }) };
  },
};

/** @throws CommandLineError if a name is missing from `found` */
function checkFound(names: readonly string[], found: readonly string[], what: string): void {
  const missing = new Set(names.filter((name) => !found.includes(name)));
  if (missing.size === 0) return;
  throw new CommandLineError(`No ${what} for ${plural(missing.size, 'property')}: ${listed(missing)}`);
}

const defaults: PcsCommand = {
  syntax: '[<property>... | --full]',
  help: 'Show the default values of properties. --full includes advanced ones.',
  options: ['full'],
  run(words, context): PcsResult {
    if (words.length > 0 && context.has('full')) {
      throw new CommandLineError("cannot specify properties when using '--full'");
    }
    const found = sortedPairs(defaultsOf(selectProperties(words, context.has('full'))));
    checkFound(
      words,
      found.map(([name]) => name),
      'default value',
    );
    return { text: () => found.map(pairText) };
  },
};

const describe: PcsCommand = {
  syntax: '[<property>... | --full] [--output-format text|json]',
  help: 'Describe cluster properties. --full includes advanced ones.',
  options: ['full'],
  formats: ['json'],
  run(words, context): PcsResult {
    const full = context.has('full');
    if (words.length > 0 && full) throw new CommandLineError("cannot specify properties when using '--full'");
    if (context.value('output-format') === 'json' && (words.length > 0 || full)) {
      throw new CommandLineError('property filtering is not supported with --output-format=json');
    }
    const found = [...selectProperties(words, full)].sort((a, b) => byCharacters(a.name, b.name));
    checkFound(
      words,
      found.map(({ name }) => name),
      'description',
    );
    return {
      text: () => found.flatMap(parameterLines),
      json: () => ({ properties_metadata: PROPERTIES, readonly_properties: READ_ONLY }),
    };
  },
};

export const PROPERTY: Noun = {
  otherwise: 'config',
  commands: {
    config,
    list: deprecatedAlias('property config', config),
    show: deprecatedAlias('property config', config),
    defaults,
    describe,
    set,
    unset,
    get_cluster_properties_definition: {
      help: 'Describe properties as JSON, in the legacy format.',
      hidden: true,
      run: withoutArguments((): PcsResult => {
        return { text: () => [jsonText(definition())] };
      }),
    },
  },
};
