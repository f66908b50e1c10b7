import { createHash } from 'node:crypto';
import { CibError } from '../../cib/result/error.js';
import { HostError } from '../os/processes/host-error.js';
import type { SetupContext } from './context.js';
import { nodeError, onEach } from './fanout.js';
import { clusterNodes } from './members.js';

/** How a file differs between nodes. */
export interface Comparison {
  readonly path: string;
  /** A unified diff, or a table of checksums. */
  readonly text: string;
  readonly same: boolean;
}

interface Version {
  readonly node: string;
  readonly content: Buffer;
}

/**
 * Compares a local file with its copies on other nodes. If only other nodes are named, compares the first two.
 * @param nodes all cluster nodes if empty
 * @throws CibError if a node lacks the file, or a Runner request fails
 */
export async function compareFile(context: SetupContext, path: string, nodes: readonly string[], checksum: boolean) {
  const wanted = [...new Set(nodes.length > 0 ? nodes : await clusterNodes(context))];
  const others = wanted.filter((node) => node !== context.host);
  const includesLocal = wanted.length === 1 || others.length < wanted.length || checksum;
  const versions = [...(includesLocal ? [await versionOf(context, path, context.host)] : [])];
  versions.push(...(await fetchVersions(context, path, others)));
  return checksum ? checksums(path, versions) : differences(path, versions, context.host);
}

async function fetchVersions(context: SetupContext, path: string, nodes: readonly string[]): Promise<Version[]> {
  const results = await onEach(nodes, (node) => versionOf(context, path, node));
  return results.map((result) => {
    if (result.ok) return result.value;
    throw new CibError('EIO', nodeError(result.node, result.error));
  });
}

async function versionOf(context: SetupContext, path: string, node: string): Promise<Version> {
  const content = await (await context.runner()).read(node === context.host ? undefined : node, path);
  if (!content) throw new HostError('ENOENT', node, `${path}: No such file`);
  return { node, content };
}

function checksums(path: string, versions: readonly Version[]): Comparison {
  const sums = versions.map(({ content }) => createHash('sha1').update(content).digest('hex'));
  const lines = [
    `${'Host'.padEnd(16)}  SHA1 checksum of ${path}`,
    ...versions.map(({ node }, at) => `${node.padEnd(16)}: ${sums[at]}`),
  ];
  return { path, text: lines.map((line) => `${line}\n`).join(''), same: new Set(sums).size < 2 };
}

async function differences(path: string, versions: readonly Version[], self: string): Promise<Comparison> {
  const [first, ...rest] = versions;
  const includesLocal = first?.node === self;
  const pairs = includesLocal
    ? rest.map((other) => [other, first] as const)
    : rest[0] && first
      ? [[first, rest[0]] as const]
      : [];
  const { createTwoFilesPatch, FILE_HEADERS_ONLY } = await import('diff');
  const texts = pairs.map(([one, other]) => {
    const [a, b] = [one, other].map(({ content }) => content.toString('utf8')) as [string, string];
    if (a === b)
      return one.content.equals(other.content) ? '' : `Binary files on ${one.node} and ${other.node} differ\n`;
    const options = { context: 0, headerOptions: FILE_HEADERS_ONLY };
    return createTwoFilesPatch(one.node, other.node, a, b, undefined, undefined, options);
  });
  return { path, text: texts.join(''), same: texts.every((text) => text === '') };
}
