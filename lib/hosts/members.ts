import { existsSync } from 'node:fs';
import { CibError } from '../../cib/result/error.js';
import type { Element } from '../../cib/xml/element.js';
import type { Section } from '../corosync/document.js';
import type { SetupContext } from './context.js';
import { nodeSections } from './corosync/edit.js';
import { configurationFile, readConfiguration } from './corosync/file.js';
import { labelsOf } from './corosync/nodes.js';
import { withUnrecordedNodes } from './corosync/unrecorded.js';

/**
 * Names of the nodes of the cluster that can be logged in to: those of the CIB, remote nodes by
 * their own name left out; without a CIB, those of corosync.conf.
 * @throws CibError `ENXIO` if nothing names them
 */
export async function clusterNodes(context: SetupContext): Promise<string[]> {
  const names = (await namesInCib(context)) ?? namesInConfiguration(context);
  if (names.length === 0) throw new CibError('ENXIO', 'Cannot get the node list from cluster');
  return names;
}

/** The same without this node. */
export const otherNodes = async (context: SetupContext): Promise<string[]> =>
  (await clusterNodes(context)).filter((name) => name !== context.host);

async function namesInCib(context: SetupContext): Promise<string[] | undefined> {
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
    [...(configuration?.child('resources')?.walk() ?? [])]
      .filter(({ name }) => name === 'primitive')
      .filter((each) => [...each.walk()].some((pair) => pair.name === 'nvpair' && pair.get('name') === 'server'))
      .map(({ id }) => id),
  );
  return [...(configuration?.child('nodes')?.elements('node') ?? [])].flatMap((node) => {
    const name = node.get('uname') ?? node.id ?? '';
    return name === '' || (node.get('type') === 'remote' && connections.has(name)) ? [] : [name];
  });
}

export function namesInConfiguration({ env }: SetupContext): string[] {
  if (!existsSync(configurationFile(env))) return [];
  return namesIn(readConfiguration(env));
}

export const namesIn = (root: Section): string[] => nodeSections(root).flatMap((node) => labelsOf(node)[0] ?? []);
