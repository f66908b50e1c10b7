import { withoutInstance } from '../../cib/cluster/find.js';
import type { PresentCluster } from '../../cib/cluster/model/tense.js';
import { CibError } from '../../cib/result/error.js';
import { remarkText } from '../../cib/upgrade/report.js';
import type { Element } from '../../cib/xml/element.js';
import type { Context } from '../../lib/command/context.js';
import { nearest, unknownIdText } from '../../lib/command/suggest.js';
import type { Args } from '../../lib/os/arguments/parse.js';
import { reduceHistory } from '../../lib/status/fencing.js';
import {
  DETAIL,
  type Names,
  nodesNamed,
  resourcesNamed,
  type Section,
  type Show,
  type View,
} from '../../lib/status/view.js';
import type { Name } from './options.js';
import { chooseSections, type SectionSelection } from './sections.js';

/** The sections and details to show. Keys change them in console mode. */
export interface DisplayOptions extends SectionSelection {
  readonly show: Show;
}

export interface Status {
  readonly cluster: PresentCluster;
  readonly view: View;
}

export function displayOptionsOf(args: Args<Name>, format: 'text' | 'html' | 'xml' | 'none'): DisplayOptions {
  const detail: Show = args.has('show-detail') ? DETAIL : {};
  const show: Show = {
    pending: true,
    ...detail,
    byNode: args.has('group-by-node'),
    brief: args.has('brief'),
    inactive: args.has('inactive') || format === 'xml',
    timing: args.has('timing-details') || format === 'xml',
    description: detail.description === true || args.has('show-description'),
  };
  return { ...chooseSections(args, format), show };
}

/** The CIB could not be upgraded to a supported schema. `lines` are the error messages. */
export class UpgradeError extends Error {
  constructor(readonly lines: readonly string[]) {
    super(lines[0]);
  }
}

/**
 * Unpack a CIB and collect the data to display.
 * @throws UpgradeError
 */
export async function collectStatus(
  cib: Element,
  display: DisplayOptions,
  args: Args<Name>,
  context: Context,
): Promise<Status> {
  const [{ upgradeConfigured }, { unpack }] = await Promise.all([
    import('../../cib/upgrade/configured.js'),
    import('../../cib/cluster/unpack.js'),
  ]);
  let root: Element;
  try {
    ({ root } = await upgradeConfigured(cib, {
      onStep: (step) => context.warn(remarkText(step)),
    }));
  } catch (error) {
    if (!(error instanceof CibError)) throw error;
    const outcome = 'Error outputting status info from the fencer or CIB';
    throw new UpgradeError([error.message, `Upgrade failed: ${error.rc.description}`, outcome]);
  }
  const { sections, show, banPrefix } = display;
  const now = context.now().getTime();
  if (!isFile(args, context) && root.get('have-quorum') === '0')
    root = (await import('../../lib/hosts/corosync/unrecorded.js')).withUnrecordedNodes(root, context.env);
  const cluster = unpack(root, { now });
  if (sections.has('bans') || sections.has('tickets')) {
    const { unpackConstraints } = await import('../../lib/scheduler/constraints/constraints.js');
    unpackConstraints(cluster);
  }
  for (const { level, source, text } of cluster.log) context.log(level, source, text);
  const live = isFile(args, context) ? {} : await (await import('./live.js')).liveFacts(sections, context);
  const view: View = {
    sections: cluster.dc ? sections : new Set<Section>([...sections, 'dc']),
    show,
    onlyNodes: nodesNamed(cluster, args.value('node')),
    onlyResources: resourcesNamed(cluster, args.value('resource')),
    banPrefix,
    now,
    ...live,
    fencing: live.fencing && args.value('fence-history') !== '3' ? reduceHistory(live.fencing) : live.fencing,
  };
  return { cluster, view };
}

/** A filter that matches nothing hides every failure, which a check must not take for health. */
export function unknownFilters({ cluster, view }: Status, args: Args<Name>, context: Context): string[] {
  const problem = (kind: 'node' | 'resource', selected: Names, names: Iterable<string>): string[] => {
    if (selected.length > 0) return [];
    const given = args.value(kind) ?? '';
    const known = [...names, ...cluster.tags.keys()];
    // A script may apply one filter to many files. It gets Pacemaker's exact output, unless the name looks mistyped.
    if (isFile(args, context) && !context.terminal && nearest(given, known) === undefined) return [];
    return [unknownIdText([kind], given, known)];
  };
  return [
    ...problem('node', view.onlyNodes, cluster.nodesByName.keys()),
    ...problem('resource', view.onlyResources, [...cluster.resourcesById.keys()].map(withoutInstance)),
  ];
}

export const isFile = (args: Args<Name>, { env }: Context): boolean =>
  args.has('xml-file') || Boolean(env['CIB_file'] || env['CIB_shadow']);
