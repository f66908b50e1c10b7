import { existsSync } from 'node:fs';
import { CibError } from '../../cib/result/error.js';
import { configuredPrimitives } from '../../cib/view/view.js';
import type { Element } from '../../cib/xml/element.js';
import { parseLeniently, type Section, valuesAt } from '../corosync/document.js';
import type { SetupContext } from './context.js';
import { nodeSections } from './corosync/edit.js';
import { configurationFile, configurationText, readConfiguration } from './corosync/file.js';
import { labelsOf } from './corosync/nodes.js';
import { withUnrecordedNodes } from './corosync/unrecorded.js';

/**
 * The nodes that SSH can reach by name: the CIB's nodes, except remote nodes with a `server` parameter.
 * Falls back to corosync.conf if the CIB is unavailable.
 * @throws CibError `ENXIO` if there are none
 */
export async function clusterNodes(context: SetupContext, includesRemote = true): Promise<string[]> {
  const names = (await namesInCib(context, includesRemote)) ?? namesInConfiguration(context);
  if (names.length === 0) throw new CibError('ENXIO', 'Cannot get the node list from cluster');
  return names;
}

/** `clusterNodes` without the local node. */
export const otherNodes = async (context: SetupContext): Promise<string[]> =>
  (await clusterNodes(context)).filter((name) => name !== context.host);

/**
 * The nodes that run Corosync. The CIB can lack one that has never started.
 * @throws CibError as `clusterNodes`
 */
export async function corosyncNodes(context: SetupContext): Promise<string[]> {
  const { env } = context;
  const recorded = await clusterNodes(context, false);
  const text = existsSync(configurationFile(env)) ? configurationText(env) : '';
  const listed = valuesAt(parseLeniently(text), 'nodelist.node.name');
  // With a CIB file, this host's corosync.conf may describe another cluster.
  return listed.some((name) => recorded.includes(name)) ? [...new Set([...recorded, ...listed])] : recorded;
}

async function namesInCib(context: SetupContext, includesRemote: boolean): Promise<string[] | undefined> {
  let cib: Element | undefined;
  try {
    const client = await context.cib();
    cib = (await client.call({ operation: 'query' })).output;
    if (cib && client.backend === 'live') cib = withUnrecordedNodes(cib, context.env);
  } catch (error) {
    if (error instanceof CibError) return undefined;
    throw error;
  }
  const configuration = cib?.child('configuration');
  const connections = new Set(
    (configuration ? configuredPrimitives(configuration) : [])
      .filter(({ parameters }) => parameters.get('server').kind !== 'unset')
      .map(({ id }) => id),
  );
  return [...(configuration?.child('nodes')?.elements('node') ?? [])].flatMap((node) => {
    const name = node.get('uname') ?? node.id ?? '';
    return name === '' || (node.get('type') === 'remote' && (!includesRemote || connections.has(name))) ? [] : [name];
  });
}

export function namesInConfiguration({ env }: SetupContext): string[] {
  if (!existsSync(configurationFile(env))) return [];
  return namesIn(readConfiguration(env));
}

export const namesIn = (root: Section): string[] => nodeSections(root).flatMap((node) => labelsOf(node)[0] ?? []);
