import { listedConstraints, sectionEntries } from '../../../cib/view/view.js';
import type { Element } from '../../../cib/xml/element.js';
import type { Noun, PcsCommand, PcsResult } from '../cli/command.js';
import type { PcsContext } from '../cli/context.js';
import { constraintLines } from '../constraint/show.js';
import { optionOf } from '../corosync/facts.js';
import { hasConfiguration, readCorosync } from '../corosync/file.js';
import { setData, setLines } from '../editing/nvset-text.js';
import { indented } from '../output/text.js';
import { showConfiguration as quorum } from '../quorum/quorum.js';
import { configuredResources } from '../resource/config/config.js';
import { skipEvaluation } from '../rules/data.js';
import { nodeStatus } from '../status/nodes.js';
import { levelLines, levelsData } from '../stonith/topology.js';

/** The text output of a noun's `config` command. */
const configOutput = async (noun: Noun, context: PcsContext): Promise<readonly string[]> =>
  ((await (noun.commands['config'] as PcsCommand).run([], context)) as PcsResult).text();

const defaultLines = (cib: Element, section: 'rsc_defaults' | 'op_defaults'): string[] =>
  sectionEntries(cib, section, 'meta_attributes').flatMap((set) =>
    setLines(setData(set, skipEvaluation), 'Meta Attrs', true),
  );

type Part = readonly [title: string, lines: readonly string[]];

/** The non-empty sections, each preceded by an empty line. */
const joinSections = (parts: readonly Part[]): string[] =>
  parts
    .filter(([, lines]) => lines.length > 0)
    .flatMap(([title, lines]) => ['', ...(title === '' ? [] : [title]), ...lines]);

/** The CIB's sections of `pcs config`. */
export async function cibLines(context: PcsContext): Promise<readonly string[]> {
  const { cib } = await context.workspace();
  const [{ ALERT }, { PROPERTY }, { TAG }] = await Promise.all([
    import('../alert/commands.js'),
    import('../property/commands.js'),
    import('../tag/commands.js'),
  ]);
  return joinSections([
    ['Resources:', indented((await configuredResources('resource', [], context)).text())],
    ['Stonith Devices:', indented((await configuredResources('stonith', [], context)).text())],
    ['Fencing Levels:', indented(levelLines(levelsData(cib)))],
    ['', constraintLines(listedConstraints(cib), { ids: true, evaluate: skipEvaluation })],
    ['Alerts:', indented(await configOutput(ALERT, context))],
    ['Resources Defaults:', indented(defaultLines(cib, 'rsc_defaults'))],
    ['Operations Defaults:', indented(defaultLines(cib, 'op_defaults'))],
    ['', await configOutput(PROPERTY, context)],
    ['Tags:', indented(await configOutput(TAG, context), 1)],
  ]);
}

const CLUSTER_NAME_PREFIX = '  cluster-name=';

/** `pcs config` */
export async function show(context: PcsContext): Promise<PcsResult> {
  const root = hasConfiguration(context) ? readCorosync(context) : undefined;
  const lines = await cibLines(context);
  const nodes = await nodeStatus(['config'], context);
  const quorumLines = joinSections([['Quorum:', root ? indented(quorum(context).text()) : []]]);
  const nameInCib = lines.find((line) => line.startsWith(CLUSTER_NAME_PREFIX))?.slice(CLUSTER_NAME_PREFIX.length);
  const name = (root && optionOf(root, 'totem', 'cluster_name')) || nameInCib || '';
  return { text: () => [`Cluster Name: ${name}`, ...nodes.text(), ...lines, ...quorumLines] };
}
