import { RESOURCES } from '../../../cib/document/elements.js';
import { configuredPrimitives, sectionEntries } from '../../../cib/view/view.js';
import { USE_FORCE } from '../../../lib/pcsd/report-text.js';
import type { PcsCommand } from '../cli/command.js';
import type { PcsContext } from '../cli/context.js';
import { CommandLineError, Refused } from '../cli/errors.js';
import { idAndPairs } from '../cli/words.js';
import { findElement, notOfType, typeWithArticle } from '../editing/elements.js';
import { restartOptions, runCrmResource, runTool } from '../system/tool.js';
import { secondsIn } from '../validation/values.js';
import { cloneOrBundleOf, isClone, warnOfFenceDevices } from './find.js';

/** Commands that act on running resources through crm_resource. */

export const restart: PcsCommand = {
  syntax: '<resource id> [node] [--wait=n]',
  help: 'Restart a resource, or the clone or bundle instance on one node.',
  options: ['wait'],
  async run([id, node, ...more], context) {
    if (id === undefined) throw new CommandLineError('You must specify a resource to restart', { usage: true });
    if (more.length > 0) throw new CommandLineError();
    const { reports } = context;
    const { cib } = await context.workspace();
    let resource = findElement(cib, id);
    if (resource && !RESOURCES.has(resource.name)) reports.error(notOfType(id, 'resource'));
    warnOfFenceDevices(context, cib, [id]);
    reports.check();
    const outer = resource && cloneOrBundleOf(resource);
    if (outer) {
      reports.warning(
        `Restarting '${outer.id}' instead...\n(If a resource is a clone or bundle, you must use the clone or bundle instead)`,
      );
      resource = outer;
    }
    if (node !== undefined && resource && !isClone(resource) && resource.name !== 'bundle') {
      reports.error(
        `Can only restart on a specific node for a clone or bundle, '${resource.id}' is ${typeWithArticle(resource.name)}`,
      );
    }
    const timeout = context.value('wait') || undefined;
    if (timeout !== undefined && secondsIn(timeout) === undefined) {
      reports.error(`'${timeout}' is not a valid timeout value, use time interval (e.g. 1, 2s, 3m, 4h, ...)`);
    }
    reports.check();
    const name = resource?.id ?? id;
    const extraArgs = [...(node === undefined ? [] : ['--node', node]), ...(timeout ? ['--timeout', timeout] : [])];
    const text = await runCrmResource(
      context,
      [...restartOptions(context), '--resource', name, ...extraArgs],
      `Unable to restart resource '${name}':`,
    );
    for (const [, warning = ''] of text.matchAll(/^warning: (.*)/gm)) reports.warning(warning);
    reports.info(`${id} successfully restarted`);
  },
};

/** `[<resource id>] [node=<node>] …` */
function parseFilter(words: readonly string[], names: readonly string[]) {
  const { id, options } = idAndPairs(words, names);
  return {
    id,
    args: [...(id ? ['--resource', id] : []), ...[...options].flatMap(([name, value]) => [`--${name}`, value])],
  };
}

async function clearHistory(context: PcsContext, id: string | undefined, args: string[], problem: string) {
  const what = id === undefined ? 'resources' : `resource: ${id}`;
  const strict = context.has('strict') ? ['--force'] : [];
  context.reports.info(await runCrmResource(context, [...args, ...strict], `${problem} of ${what}`));
}

export const cleanup: PcsCommand = {
  syntax: '[<resource id | stonith id>] [node=<node>] [operation=<operation> [interval=<interval>]] [--strict]',
  help:
    'Clean up the failures of a resource (default: all). Includes its parent group, clone or bundle unless ' +
    '--strict is given.',
  options: ['strict'],
  hasPlan: true,
  async run(words, context) {
    const { id, args } = parseFilter(words, ['node', 'operation', 'interval']);
    await clearHistory(context, id, ['--cleanup', ...args], 'Unable to forget failed operations');
  },
};

/** A full refresh with more operations than this requires --force, because it slows the cluster down. */
const MAX_REFRESH_OPERATIONS = 100;

export const refresh: PcsCommand = {
  syntax: '[<resource id | stonith id>] [node=<node>] [--strict]',
  help: 'Clear the operation history of a resource (default: all) and probe it again.',
  options: ['force', 'strict'],
  hasPlan: true,
  async run(words, context) {
    const { id, args } = parseFilter(words, ['node']);
    if (args.length === 0 && !context.has('force')) {
      const { cib } = await context.workspace();
      const nodes = sectionEntries(cib, 'nodes', 'node').length;
      if (nodes * configuredPrimitives(cib).length > MAX_REFRESH_OPERATIONS) {
        throw new Refused(
          `Deleting history of all resources on all nodes will execute more than ${MAX_REFRESH_OPERATIONS} operations in the cluster, which may negatively impact the responsiveness of the cluster. Consider specifying resource and/or node, ${USE_FORCE}`,
        );
      }
    }
    await clearHistory(context, id, ['--refresh', ...args], 'Unable to delete history');
  },
};

const DEBUG_ACTIONS: Readonly<Record<string, string>> = {
  'debug-demote': 'demote',
  'debug-monitor': 'check',
  'debug-promote': 'promote',
  'debug-start': 'start',
  'debug-stop': 'stop',
};

const debugCommand = (action: string, operation: string): PcsCommand => ({
  syntax: '<resource id> [--full]',
  help:
    `Run the ${operation} action of a resource on this node, bypassing the cluster, and show the output. --full ` +
    'adds a trace.',
  options: ['force', 'full'],
  actsLive: operation !== 'check',
  async run([id, ...more], context) {
    if (id === undefined) throw new Refused(`You must specify a resource to ${action}`);
    if (more.length > 0) throw new CommandLineError();
    const { cib } = await context.workspace();
    warnOfFenceDevices(context, cib, [id]);
    const resource = findElement(cib, id);
    if (!resource || !RESOURCES.has(resource.name)) {
      throw new Refused(`unable to find a resource/clone/group/bundle: ${id}`);
    }
    if (resource.name !== 'primitive') {
      const inside = resource.elements().filter(({ name }) => RESOURCES.has(name));
      const names = inside.map((member) => member.id).join(',');
      const type = isClone(resource) ? 'clone' : resource.name;
      const hint = type === 'group' ? `one of the group's resource(s) (${names})` : `the ${type}'s resource: ${names}`;
      throw new Refused(`unable to ${action} a ${type}${inside.length === 0 ? '' : `, try ${hint}`}`);
    }
    const verbose = context.has('full') ? ['--verbose', '--verbose'] : [];
    const args = ['-r', id, `--force-${operation}`, ...verbose, ...(context.has('force') ? ['--force'] : [])];
    const { status, output, errorOutput } = await runTool(context, 'crm_resource', args);
    return { text: () => [`${output}${errorOutput}`.trimEnd()], exit: status };
  },
});

export const DEBUG_COMMANDS = Object.fromEntries(
  Object.entries(DEBUG_ACTIONS).map(([action, operation]) => [action, debugCommand(action, operation)]),
);
